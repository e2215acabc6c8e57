//! The state of the Embed dialog.

use experiment::Session;
use lessons::Lesson;
use player::{Pin, Place, SessionSource};
use scenario::{Scenario, Statement};

use super::snippet::{AttributeValue, Form, Reproduction, Snippet};
use super::wish::StartChoice;
use super::{State, snippet};
use crate::features::prelude::*;
use crate::features::shared::options::Options;

/// What is known about the starting moment.
pub(super) enum Finding {
    /// A second player is on its way there.
    Underway(Box<Player>, Reproduction),
    /// It has arrived, and its link is being made.
    Packing(StartingMoment, String),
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
pub(crate) const LONGEST_ADDRESS: usize = 7_500;

impl State {
    /// Looks for the starting moment that the visitor wishes.
    pub(super) fn find_start(&mut self, player: &Player, screen: &mut Screen) {
        let found = self.set_out_to_start(player, screen);
        self.learn(found, screen);
    }

    /// Why there is no code, if so.
    pub(super) fn embed_error(&self) -> Option<String> {
        match self.found.as_ref()? {
            Finding::Nowhere(why) => Some(why.clone()),
            Finding::Underway(..) | Finding::Packing(..) | Finding::There(_) => self.wish.size().err(),
        }
    }

    /// The code; `None` until everything is known.
    pub(super) fn snippet(&self, screen: &Screen) -> Option<Snippet> {
        let Finding::There(StartingMoment { way, pin, title }) = self.found.as_ref()? else {
            return None;
        };
        // The embedded playground has nothing to compare at first.
        let tab = Some(screen.tab).filter(|tab| *tab != Tab::Compare).unwrap_or_default();
        let mut settings = self.wish.settings(tab);
        settings.push(("pin", pin.clone()));
        Some(Snippet {
            page: screen.address.clone(),
            title: title.clone(),
            settings,
            way: way.clone(),
            size: self.wish.size().ok()?,
        })
    }

    /// Why it cannot be copied, if so.
    pub(super) fn copy_refusal(&self, form: Form, screen: &Screen) -> Option<&'static str> {
        let Some(snippet) = self.snippet(screen) else {
            return Some("The code is not ready");
        };
        let is_long = form != Form::Tag && LONGEST_ADDRESS < snippet.write(Form::Link).len();
        is_long.then_some("The address is too long for web servers. Use the tag instead")
    }

    // ── The starting moment ──

    /// What is known immediately about the starting moment.
    fn set_out_to_start(&self, player: &Player, screen: &Screen) -> Finding {
        match &self.wish.start {
            StartChoice::Here => spot_here(player, screen),
            StartChoice::Beginning => set_out_for_start(Place::Start, None, player, screen),
            StartChoice::At(text) => match Place::parse(text) {
                Ok(place) => set_out_for_start(place, Some(text.trim().to_owned()), player, screen),
                Err(why) => Finding::Nowhere(why),
            },
        }
    }
}

fn spot_here(player: &Player, screen: &Screen) -> Finding {
    let is_beginning = !player.has_past();
    // A time means the moment after all events at that time.
    let is_exact = player.run.next_at().is_none_or(|next| player.world().now() < next);
    let way = match way_of(player) {
        _ if !is_beginning && !is_exact => Reproduction::Link(String::new()),
        way if is_beginning => way,
        way => starting_at(way, time_in_words(player)),
    };
    spot(way, player, screen)
}

/// The current time in the format of the setting `start`.
fn time_in_words(player: &Player) -> String {
    let at = Statement::At { time: player.world().now(), event: None }.to_string();
    at.trim_start_matches("at").trim().to_owned()
}

/// Starts a second player, as the embedded one will start, and sends it to the chosen place.
fn set_out_for_start(place: Place, words: Option<String>, player: &Player, screen: &Screen) -> Finding {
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
    let way = match words {
        Some(words) => starting_at(way, words),
        None => way,
    };
    Finding::Underway(Box::new(second), way)
}

/// The current moment, with the way to reach it.
fn spot(way: Reproduction, player: &Player, screen: &Screen) -> Finding {
    let servers = text::count(player.world().hosts().len() as u64, "server", "servers");
    let mut title = player.scenario_title().map_or(format!("Raft cluster with {servers}"), str::to_owned);
    if player.has_past() {
        title += &format!(", at {} s", text::seconds(player.world().now()));
    }
    let spot = StartingMoment { pin: Pin::of(player.world()).to_string(), way, title };
    // The settings of the embedded playground decide its panel and its speed.
    match (&spot.way, screen.session_with(Vec::new(), player)) {
        (Reproduction::Settings(_), _) => Finding::There(spot),
        (_, Ok(session)) => Finding::Packing(spot, session),
        (_, Err(error)) => Finding::Nowhere(error.to_string()),
    }
}

/// The shortest way to reproduce this run.
fn way_of(player: &Player) -> Reproduction {
    let experiment = &player.run;
    let [branch] = experiment.history().branches() else {
        return Reproduction::Link(String::new());
    };
    if branch.actions().iter().any(|timed| !timed.was_wanted) {
        return Reproduction::Link(String::new());
    }
    let is_same = |options: &Options| {
        options.player(player.seed(), Vec::new()).0.run.scenario() == experiment.scenario()
    };
    let settings = settings_of(player);
    if is_same(&read(&settings)) {
        return Reproduction::Settings(settings);
    }
    match player.reading.own_text().filter(|text| snippet::fits(text)) {
        Some(text) if is_same(&Options { text: Some(text.to_owned()), ..Options::default() }) => {
            Reproduction::Text { text: text.to_owned(), settings: Vec::new(), link: String::new() }
        }
        _ => Reproduction::Link(String::new()),
    }
}

/// The settings that start the same run without a link.
fn settings_of(player: &Player) -> Vec<AttributeValue> {
    let setup = player.world().setup();
    let seed = ("seed", setup.seed.to_string());
    match player.lesson() {
        Some(name) => {
            let own = Lesson::named(name).and_then(|lesson| Scenario::parse(lesson.text()).ok());
            let has_own_seed = own.is_some_and(|own| own.setup.seed == setup.seed);
            [Some(("scenario", name.to_owned())), (!has_own_seed).then_some(seed)]
                .into_iter()
                .flatten()
                .collect()
        }
        None => {
            // The load is always written, because the playground's own page has one by default.
            let load = setup.load_interval.map_or(0, raft::Duration::as_millis);
            vec![seed, ("servers", setup.servers.to_string()), ("load", format!("{load}ms"))]
        }
    }
}

impl State {
    /// Continues the second player for one frame.
    pub(super) fn go_on_to_start(&mut self, screen: &mut Screen) {
        let Some(Finding::Underway(second, way)) = &mut self.found else { return };
        second.frame(0, &mut |_| {});
        if !second.is_under_way() && !second.is_opening() {
            let found = match second.notices.list().first() {
                Some(wrong) => Finding::Nowhere(wrong.text.clone()),
                None => spot(way.clone(), second, screen),
            };
            self.learn(found, screen);
        }
    }

    /// Asks for a link, if one is needed.
    fn learn(&mut self, found: Finding, screen: &mut Screen) {
        if let Finding::Packing(_, session) = &found {
            screen.effects.push(SideEffect::Pack(session.clone()));
        }
        self.found = Some(found);
    }

    /// The link is ready.
    pub(super) fn take_link(&mut self, address: &str) {
        let Some(Finding::Packing(spot, _)) = &mut self.found else { return };
        if let (Reproduction::Link(link) | Reproduction::Text { link, .. }, Some((_, fragment))) =
            (&mut spot.way, address.split_once('#'))
        {
            fragment.clone_into(link);
        }
        self.found = Some(Finding::There(spot.clone()));
    }
}

/// The same way with a starting moment. A link includes its own.
fn starting_at(mut way: Reproduction, moment: String) -> Reproduction {
    if let Reproduction::Settings(settings) | Reproduction::Text { settings, .. } = &mut way {
        settings.push(("start", moment));
    }
    way
}

/// Parses settings as the page does.
fn read(settings: &[AttributeValue]) -> Options {
    Options::parse(&snippet::query(settings.iter().map(|(name, value)| (*name, &**value)))).0
}

#[cfg(test)]
mod tests;
