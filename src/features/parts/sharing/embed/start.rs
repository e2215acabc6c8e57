//! Finds the starting moment of an embedded playground, and the shortest way to reproduce it.

use experiment::Session;
use player::account::RECORDED;
use player::{Pin, Place, SessionSource};
use scenario::Statement;

use super::settings::{EmbedSettings, StartChoice};
use super::snippet::{AttributeValue, Reproduction, Size, Snippet};
use super::{State, snippet};
use crate::features::prelude::*;
use crate::features::shared::options::Options;
use crate::features::shared::screen::WITHOUT_TOOLS;

/// The progress of the search for the starting moment.
pub(super) enum StartSearch {
    /// A separate `Player`, which isn't shown, is seeking to the starting moment. The flag is true if the moment is the scenario's first
    /// step.
    Seeking(Box<Player>, Reproduction, bool),
    /// The starting moment was found, and the browser is still encoding the share link for that moment.
    Packing(StartingMoment),
    /// The moment is found, and its link is ready if it needs one.
    Found(StartingMoment),
    /// The moment can't be reached. The string says why.
    Failed(String),
}

/// The moment at which an embedded playground starts, and how to reproduce that moment.
#[derive(Clone)]
pub(super) struct StartingMoment {
    reproduction: Reproduction,
    /// The `pin` attribute, which identifies the simulation state at this moment. `None` when starting at the first step, because the
    /// author may edit the scenario later, and the pin would then no longer match.
    pin: Option<String>,
    title: String,
}

/// Means that a share link is needed to reproduce the starting moment. The link's URL fragment is filled in later.
const BY_LINK: Reproduction = Reproduction::Link(String::new());

impl State {
    /// Looks for the starting moment that the visitor has chosen.
    pub(super) fn find_start(&mut self, player: &Player, screen: &mut Screen) {
        let run = self.figure.clone().map_or_else(|| reproduction_of(player), Reproduction::of_text);
        let has_steps = self.figure.is_some() || is_unchanged_scenario(player);
        self.start_search = Some(match &self.settings.start {
            StartChoice::Here => start_here(run, player, screen),
            StartChoice::Beginning if has_steps && !self.settings.has_tools() => {
                seek_start(at_first_step(run), Place::FirstStep, player, screen)
            }
            StartChoice::Beginning => seek_start(run, Place::Start, player, screen),
            StartChoice::At(text) => match Place::parse(text) {
                Ok(place) => seek_start(starting_at(run, text.trim()), place, player, screen),
                Err(why) => StartSearch::Failed(why),
            },
        });
    }

    /// The error that prevents generating the embed code, if any.
    pub(super) fn embed_error(&self) -> Option<String> {
        match self.start_search.as_ref()? {
            StartSearch::Failed(why) => Some(why.clone()),
            StartSearch::Seeking(..) | StartSearch::Packing(..) | StartSearch::Found(_) => {
                self.settings.size().err()
            }
        }
    }

    /// The embed code for the current settings. `None` until the starting moment and its share link are ready, or if the size is invalid.
    pub(super) fn snippet(&self, screen: &Screen) -> Option<Snippet> {
        let StartSearch::Found(StartingMoment { reproduction, pin, title }) = self.start_search.as_ref()?
        else {
            return None;
        };
        // Never start on the Compare or Scenario tab: a reader has nothing to compare at first, and the scenario text reveals the answers.
        let tab = Some(screen.tab).filter(|tab| ![Tab::Compare, Tab::Scenario].contains(tab));
        let mut settings = self.settings.attributes(tab.unwrap_or_default());
        settings.extend(pin.clone().map(|pin| ("pin", pin)));
        Some(Snippet {
            page: screen.location.address.clone(),
            title: title.clone(),
            note: self.note.clone(),
            settings,
            reproduction: reproduction.clone(),
            size: self.settings.size().ok()?,
        })
    }

    /// Continues the search for the starting moment, by doing one animation frame's worth of work.
    pub(super) fn continue_seeking(&mut self, screen: &mut Screen) {
        let Some(StartSearch::Seeking(probe, reproduction, is_first_step)) = &mut self.start_search else {
            return;
        };
        probe.frame(0, &mut |_| {});
        probe.settle();
        if !probe.is_under_way() && !probe.is_opening() {
            self.start_search = Some(match probe.notices.list().first() {
                Some(wrong) => StartSearch::Failed(wrong.text.clone()),
                None => describe_start(reproduction.clone(), *is_first_step, probe, screen),
            });
        }
    }

    /// Stores the finished link in the starting moment.
    pub(super) fn take_link(&mut self, address: &str) {
        let Some(StartSearch::Packing(start)) = &mut self.start_search else { return };
        if let (Reproduction::Link(link) | Reproduction::Text { link, .. }, Some((_, fragment))) =
            (&mut start.reproduction, address.split_once('#'))
        {
            fragment.clone_into(link);
        }
        self.start_search = Some(StartSearch::Found(start.clone()));
    }
}

/// The embed code for a figure (a recorded run with captions) whose scenario is `text`. The code uses the default settings, and its share
/// link is left empty.
pub(super) fn figure_snippet(text: String, screen: &Screen) -> Snippet {
    let (probe, _) = Options { text: Some(text.clone()), ..Options::default() }.player(0, Vec::new());
    Snippet {
        page: screen.location.address.clone(),
        title: title_of(&probe),
        note: String::new(),
        settings: EmbedSettings::default().attributes(Tab::default()),
        reproduction: at_first_step(Reproduction::of_text(text)),
        size: Size { width: None, height: None },
    }
}

/// If `reproduction` holds the text of a scenario, adds a setting that starts the scenario at its first step. A built-in lesson needs no
/// such setting, because it opens at its first step by default.
fn at_first_step(reproduction: Reproduction) -> Reproduction {
    match reproduction {
        Reproduction::Text { .. } => starting_at(reproduction, "first-step"),
        Reproduction::Settings(_) | Reproduction::Link(_) => reproduction,
    }
}

fn start_here(run: Reproduction, player: &Player, screen: &mut Screen) -> StartSearch {
    let now = player.world().now();
    let reproduction = if !player.has_past() {
        run
    } else if player.run.next_at().is_none_or(|next| now < next) {
        let at = Statement::At { time: now, event: None }.to_string();
        starting_at(run, at.trim_start_matches("at").trim())
    } else {
        // A `start` time refers to the moment after all events at that time. Some of those events are still pending, so only a link can
        // reproduce this moment.
        BY_LINK
    };
    describe_start(reproduction, false, player, screen)
}

/// Creates a hidden `Player` with the same options as the embedded playground, and makes it seek to `place`.
fn seek_start(reproduction: Reproduction, place: Place, player: &Player, screen: &Screen) -> StartSearch {
    let mut options = match &reproduction {
        Reproduction::Settings(settings) => parse_settings(settings),
        Reproduction::Text { text, .. } => Options { text: Some(text.clone()), ..Options::default() },
        Reproduction::Link(link) => Options { link: Some(link.clone()), ..Options::default() },
    };
    (options.start, options.autoplay) = (Some(place), Some(false));
    let (mut probe, _) = options.player(player.seed(), Vec::new());
    if let Reproduction::Link(_) = reproduction {
        match screen.session(player).and_then(|session| Session::parse(&session)) {
            Ok(session) => probe.open_session(SessionSource::Reload, session),
            Err(why) => return StartSearch::Failed(why.to_string()),
        }
    }
    StartSearch::Seeking(Box::new(probe), reproduction, place == Place::FirstStep)
}

fn title_of(player: &Player) -> String {
    let servers = text::count(player.world().hosts().len() as u64, "server", "servers");
    player.scenario_title().map_or(format!("Raft cluster with {servers}"), lesson_line)
}

/// Uses the player's current moment as the starting moment. Unless settings alone can reproduce that moment, asks the browser to create a
/// share link.
fn describe_start(
    reproduction: Reproduction,
    is_first_step: bool,
    player: &Player,
    screen: &mut Screen,
) -> StartSearch {
    let mut title = title_of(player);
    if player.has_past() && !is_first_step {
        title += &format!(", at {} s", text::seconds(player.world().now()));
    }
    let pin = (!is_first_step).then(|| Pin::of(player.world()).to_string());
    let start = StartingMoment { pin, reproduction, title };
    // Don't save the visitor's open panel and playback speed in the session, because the embed settings determine both.
    let mut view = vec![WITHOUT_TOOLS.to_owned()];
    view.extend(player.is_free_play().then(|| RECORDED.to_owned()));
    match (&start.reproduction, screen.session_with(view, player)) {
        (Reproduction::Settings(_), _) => StartSearch::Found(start),
        (_, Ok(session)) => {
            screen.effects.push(SideEffect::Pack(session));
            StartSearch::Packing(start)
        }
        (_, Err(error)) => StartSearch::Failed(error.to_string()),
    }
}

/// Whether the run is an unmodified scenario with steps, so that the scenario's name or text is enough to reproduce it.
pub(super) fn is_unchanged_scenario(player: &Player) -> bool {
    player.stops().next().is_some() && reproduction_of(player) != BY_LINK
}

/// The shortest way to reproduce this run.
fn reproduction_of(player: &Player) -> Reproduction {
    let [branch] = player.run.history().branches() else { return BY_LINK };
    if branch.actions().iter().any(|timed| !timed.was_wanted) {
        return BY_LINK;
    }
    let is_same = |options: &Options| {
        options.player(player.seed(), Vec::new()).0.run.scenario() == player.run.scenario()
    };
    let settings = settings_of(player);
    if is_same(&parse_settings(&settings)) {
        return Reproduction::Settings(settings);
    }
    match player.reading().own_text().filter(|text| snippet::fits(text)) {
        Some(text) if is_same(&Options { text: Some(text.to_owned()), ..Options::default() }) => {
            Reproduction::of_text(text.to_owned())
        }
        _ => BY_LINK,
    }
}

/// The settings that start the same run without a link.
fn settings_of(player: &Player) -> Vec<AttributeValue> {
    let setup = player.world().setup();
    let seed = ("seed", setup.seed.to_string());
    let Some(name) = player.lesson() else {
        // Always include the `load` setting (the interval between automatic client requests), even if it is zero. Without this setting, the
        // playground's own page would send such requests by default.
        let load = setup.load_interval.map_or(0, Duration::as_millis);
        return vec![seed, ("servers", setup.servers.to_string()), ("load", format!("{load}ms"))];
    };
    [("scenario", name.to_owned())].into_iter().chain((!player.has_lessons_seed()).then_some(seed)).collect()
}

/// Adds the setting `start` with the value `moment` to `reproduction`. If `reproduction` is a share link, it is left unchanged, because a
/// link already includes its starting moment.
fn starting_at(mut reproduction: Reproduction, moment: &str) -> Reproduction {
    if let Reproduction::Settings(settings) | Reproduction::Text { settings, .. } = &mut reproduction {
        settings.push(("start", moment.to_owned()));
    }
    reproduction
}

/// Parses settings as the page does.
fn parse_settings(settings: &[AttributeValue]) -> Options {
    Options::parse(&snippet::query(settings.iter().map(|(name, value)| (*name, &**value)))).0
}

#[cfg(test)]
mod tests;
