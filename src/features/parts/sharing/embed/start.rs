//! The state of the Embed dialog.

use experiment::Session;
use lessons::Lesson;
use player::{Pin, Place, SessionSource};
use scenario::{Scenario, Statement};

use super::settings::StartChoice;
use super::snippet::{AttributeValue, Reproduction, Snippet};
use super::{State, snippet};
use crate::features::prelude::*;
use crate::features::shared::options::Options;

/// What is known about the starting moment.
pub(super) enum Finding {
    /// A second player is on its way there.
    Underway(Box<Player>, Reproduction),
    /// It has arrived, and its link is being made.
    Packing(StartingMoment),
    /// Everything is known.
    There(StartingMoment),
    /// There is no such moment, for this reason.
    Nowhere(String),
}

/// A starting moment.
#[derive(Clone)]
pub(super) struct StartingMoment {
    way: Reproduction,
    pin: String,
    title: String,
}

/// Web servers refuse longer addresses, and some programs cut them.
pub(crate) const MAX_URL_LENGTH: usize = 7_500;

/// The way by a link, which is made later.
const BY_LINK: Reproduction = Reproduction::Link(String::new());

impl State {
    /// Looks for the starting moment that the visitor wishes.
    pub(super) fn find_start(&mut self, player: &Player, screen: &mut Screen) {
        self.found = Some(match &self.settings.start {
            StartChoice::Here => spot_here(player, screen),
            StartChoice::Beginning => set_out_for_start(Place::Start, None, player, screen),
            StartChoice::At(text) => match Place::parse(text) {
                Ok(place) => set_out_for_start(place, Some(text.trim()), player, screen),
                Err(why) => Finding::Nowhere(why),
            },
        });
    }

    /// Why there is no code, if so.
    pub(super) fn embed_error(&self) -> Option<String> {
        match self.found.as_ref()? {
            Finding::Nowhere(why) => Some(why.clone()),
            Finding::Underway(..) | Finding::Packing(..) | Finding::There(_) => self.settings.size().err(),
        }
    }

    /// The code; `None` until everything is known.
    pub(super) fn snippet(&self, screen: &Screen) -> Option<Snippet> {
        let Finding::There(StartingMoment { way, pin, title }) = self.found.as_ref()? else {
            return None;
        };
        // The embedded playground has nothing to compare at first.
        let tab = Some(screen.tab).filter(|tab| *tab != Tab::Compare).unwrap_or_default();
        let mut settings = self.settings.settings(tab);
        settings.push(("pin", pin.clone()));
        Some(Snippet {
            page: screen.address.clone(),
            title: title.clone(),
            settings,
            way: way.clone(),
            size: self.settings.size().ok()?,
        })
    }

    /// Continues the second player for one frame.
    pub(super) fn go_on_to_start(&mut self, screen: &mut Screen) {
        let Some(Finding::Underway(second, way)) = &mut self.found else { return };
        second.frame(0, &mut |_| {});
        second.settle();
        if !second.is_under_way() && !second.is_opening() {
            self.found = Some(match second.notices.list().first() {
                Some(wrong) => Finding::Nowhere(wrong.text.clone()),
                None => spot(way.clone(), second, screen),
            });
        }
    }

    /// The link is ready.
    pub(super) fn take_link(&mut self, address: &str) {
        let Some(Finding::Packing(spot)) = &mut self.found else { return };
        if let (Reproduction::Link(link) | Reproduction::Text { link, .. }, Some((_, fragment))) =
            (&mut spot.way, address.split_once('#'))
        {
            fragment.clone_into(link);
        }
        self.found = Some(Finding::There(spot.clone()));
    }
}

fn spot_here(player: &Player, screen: &mut Screen) -> Finding {
    let now = player.world().now();
    let way = if !player.has_past() {
        way_of(player)
    } else if player.run.next_at().is_none_or(|next| now < next) {
        let at = Statement::At { time: now, event: None }.to_string();
        starting_at(way_of(player), Some(at.trim_start_matches("at").trim()))
    } else {
        // A time means the moment after all events at that time.
        BY_LINK
    };
    spot(way, player, screen)
}

/// Starts a second player, as the embedded one will start, and sends it to the chosen place.
fn set_out_for_start(place: Place, words: Option<&str>, player: &Player, screen: &Screen) -> Finding {
    let way = way_of(player);
    let mut options = match &way {
        Reproduction::Settings(settings) => read(settings),
        Reproduction::Text { text, .. } => Options { text: Some(text.clone()), ..Options::default() },
        Reproduction::Link(link) => Options { link: Some(link.clone()), ..Options::default() },
    };
    (options.start, options.autoplay) = (Some(place), Some(false));
    let (mut second, _) = options.player(player.seed(), Vec::new());
    if let Reproduction::Link(_) = way {
        match screen.session(player).and_then(|session| Session::parse(&session)) {
            Ok(session) => second.open_session(SessionSource::Reload, session),
            Err(why) => return Finding::Nowhere(why.to_string()),
        }
    }
    Finding::Underway(Box::new(second), starting_at(way, words))
}

/// The current moment, with the way to reach it. Asks for a link, if one is needed.
fn spot(way: Reproduction, player: &Player, screen: &mut Screen) -> Finding {
    let servers = text::count(player.world().hosts().len() as u64, "server", "servers");
    let mut title = player.scenario_title().map_or(format!("Raft cluster with {servers}"), str::to_owned);
    if player.has_past() {
        title += &format!(", at {} s", text::seconds(player.world().now()));
    }
    let spot = StartingMoment { pin: Pin::of(player.world()).to_string(), way, title };
    // The settings of the embedded playground decide its panel and its speed.
    match (&spot.way, screen.session_with(Vec::new(), player)) {
        (Reproduction::Settings(_), _) => Finding::There(spot),
        (_, Ok(session)) => {
            screen.effects.push(SideEffect::Pack(session));
            Finding::Packing(spot)
        }
        (_, Err(error)) => Finding::Nowhere(error.to_string()),
    }
}

/// The shortest way to reproduce this run.
fn way_of(player: &Player) -> Reproduction {
    let [branch] = player.run.history().branches() else { return BY_LINK };
    if branch.actions().iter().any(|timed| !timed.was_wanted) {
        return BY_LINK;
    }
    let is_same = |options: &Options| {
        options.player(player.seed(), Vec::new()).0.run.scenario() == player.run.scenario()
    };
    let settings = settings_of(player);
    if is_same(&read(&settings)) {
        return Reproduction::Settings(settings);
    }
    match player.reading.own_text().filter(|text| snippet::fits(text)) {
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
    let own = Lesson::named(name).and_then(|lesson| Scenario::parse(lesson.text()).ok());
    let has_own_seed = own.is_some_and(|own| own.setup.seed == setup.seed);
    [("scenario", name.to_owned())].into_iter().chain((!has_own_seed).then_some(seed)).collect()
}

/// The same way with a starting moment, if there is one. A link includes its own.
fn starting_at(mut way: Reproduction, moment: Option<&str>) -> Reproduction {
    if let Reproduction::Settings(settings) | Reproduction::Text { settings, .. } = &mut way {
        settings.extend(moment.map(|moment| ("start", moment.to_owned())));
    }
    way
}

/// Parses settings as the page does.
fn read(settings: &[AttributeValue]) -> Options {
    Options::parse(&snippet::query(settings.iter().map(|(name, value)| (*name, &**value)))).0
}

#[cfg(test)]
mod tests;
