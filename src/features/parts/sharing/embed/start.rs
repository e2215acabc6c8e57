//! Finds the starting moment of an embedded playground, and the shortest way to reproduce it.

use experiment::Session;
use player::{Pin, Place, SessionSource};
use scenario::Statement;

use super::settings::StartChoice;
use super::snippet::{AttributeValue, Reproduction, Snippet};
use super::{State, snippet};
use crate::features::prelude::*;
use crate::features::shared::options::Options;
use crate::features::shared::screen::WITHOUT_TOOLS;

/// The progress of the search for the starting moment.
pub(super) enum StartSearch {
    /// A second player is seeking the moment.
    Seeking(Box<Player>, Reproduction),
    /// The moment is found, and its link is being made.
    Packing(StartingMoment),
    /// The moment is found, and its link is ready if it needs one.
    Found(StartingMoment),
    /// There is no such moment, for this reason.
    Failed(String),
}

/// A starting moment.
#[derive(Clone)]
pub(super) struct StartingMoment {
    reproduction: Reproduction,
    pin: String,
    title: String,
}

/// Web servers refuse longer addresses, and some programs cut them.
pub(crate) const MAX_URL_LENGTH: usize = 7_500;

/// A reproduction by a link, whose fragment is filled in later.
const BY_LINK: Reproduction = Reproduction::Link(String::new());

impl State {
    /// Looks for the starting moment that the visitor has chosen.
    pub(super) fn find_start(&mut self, player: &Player, screen: &mut Screen) {
        self.start_search = Some(match &self.settings.start {
            StartChoice::Here => start_here(player, screen),
            StartChoice::Beginning => seek_start(Place::Start, None, player, screen),
            StartChoice::At(text) => match Place::parse(text) {
                Ok(place) => seek_start(place, Some(text.trim()), player, screen),
                Err(why) => StartSearch::Failed(why),
            },
        });
    }

    /// Why there is no code, if so.
    pub(super) fn embed_error(&self) -> Option<String> {
        match self.start_search.as_ref()? {
            StartSearch::Failed(why) => Some(why.clone()),
            StartSearch::Seeking(..) | StartSearch::Packing(..) | StartSearch::Found(_) => {
                self.settings.size().err()
            }
        }
    }

    /// The code; `None` until everything is known.
    pub(super) fn snippet(&self, screen: &Screen) -> Option<Snippet> {
        let StartSearch::Found(StartingMoment { reproduction, pin, title }) = self.start_search.as_ref()?
        else {
            return None;
        };
        // The embedded playground has nothing to compare at first.
        let tab = Some(screen.tab).filter(|tab| *tab != Tab::Compare).unwrap_or_default();
        let mut settings = self.settings.attributes(tab);
        // Without a moment, a lesson opens at its first step, as it does on the site.
        let is_lesson =
            matches!(reproduction, Reproduction::Settings(settings) if settings[0].0 == "scenario");
        if !is_lesson || self.settings.has_tools || self.settings.start != StartChoice::Beginning {
            settings.push(("pin", pin.clone()));
        }
        Some(Snippet {
            page: screen.location.address.clone(),
            title: title.clone(),
            settings,
            reproduction: reproduction.clone(),
            size: self.settings.size().ok()?,
        })
    }

    /// Continues the second player for one frame.
    pub(super) fn continue_seeking(&mut self, screen: &mut Screen) {
        let Some(StartSearch::Seeking(probe, reproduction)) = &mut self.start_search else { return };
        probe.frame(0, &mut |_| {});
        probe.settle();
        if !probe.is_under_way() && !probe.is_opening() {
            self.start_search = Some(match probe.notices.list().first() {
                Some(wrong) => StartSearch::Failed(wrong.text.clone()),
                None => describe_start(reproduction.clone(), probe, screen),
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

fn start_here(player: &Player, screen: &mut Screen) -> StartSearch {
    let now = player.world().now();
    let reproduction = if !player.has_past() {
        reproduction_of(player)
    } else if player.run.next_at().is_none_or(|next| now < next) {
        let at = Statement::At { time: now, event: None }.to_string();
        starting_at(reproduction_of(player), Some(at.trim_start_matches("at").trim()))
    } else {
        // A time means the moment after all events at that time.
        BY_LINK
    };
    describe_start(reproduction, player, screen)
}

/// Starts a second player, as the embedded one will start, and sends it to the chosen place.
fn seek_start(place: Place, words: Option<&str>, player: &Player, screen: &Screen) -> StartSearch {
    let reproduction = reproduction_of(player);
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
    StartSearch::Seeking(Box::new(probe), starting_at(reproduction, words))
}

/// The current moment, with the way to reach it. Asks for a link, if one is needed.
fn describe_start(reproduction: Reproduction, player: &Player, screen: &mut Screen) -> StartSearch {
    let servers = text::count(player.world().hosts().len() as u64, "server", "servers");
    let mut title = player.scenario_title().map_or(format!("Raft cluster with {servers}"), str::to_owned);
    if player.has_past() {
        title += &format!(", at {} s", text::seconds(player.world().now()));
    }
    let start = StartingMoment { pin: Pin::of(player.world()).to_string(), reproduction, title };
    // The settings of the embedded playground decide its panel and its speed.
    match (&start.reproduction, screen.session_with(vec![WITHOUT_TOOLS.to_owned()], player)) {
        (Reproduction::Settings(_), _) => StartSearch::Found(start),
        (_, Ok(session)) => {
            screen.effects.push(SideEffect::Pack(session));
            StartSearch::Packing(start)
        }
        (_, Err(error)) => StartSearch::Failed(error.to_string()),
    }
}

/// Whether the name of a lesson reproduces this run.
pub(super) fn is_unchanged_lesson(player: &Player) -> bool {
    player.lesson().is_some() && matches!(reproduction_of(player), Reproduction::Settings(_))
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
            Reproduction::Text { text: text.to_owned(), settings: Vec::new(), link: String::new() }
        }
        _ => BY_LINK,
    }
}

/// The settings that start the same run without a link.
fn settings_of(player: &Player) -> Vec<AttributeValue> {
    let setup = player.world().setup();
    let seed = ("seed", setup.seed.to_string());
    let Some(name) = player.lesson() else {
        // The load is always written, because the playground's own page has one by default.
        let load = setup.load_interval.map_or(0, Duration::as_millis);
        return vec![seed, ("servers", setup.servers.to_string()), ("load", format!("{load}ms"))];
    };
    [("scenario", name.to_owned())].into_iter().chain((!player.has_lessons_seed()).then_some(seed)).collect()
}

/// Adds a starting moment to a reproduction, if there is one. A link includes its own.
fn starting_at(mut reproduction: Reproduction, moment: Option<&str>) -> Reproduction {
    if let Reproduction::Settings(settings) | Reproduction::Text { settings, .. } = &mut reproduction {
        settings.extend(moment.map(|moment| ("start", moment.to_owned())));
    }
    reproduction
}

/// Parses settings as the page does.
fn parse_settings(settings: &[AttributeValue]) -> Options {
    Options::parse(&snippet::query(settings.iter().map(|(name, value)| (*name, &**value)))).0
}

#[cfg(test)]
mod tests;
