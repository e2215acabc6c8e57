//! The playground's settings, which come from the URL's query string or from the attributes of the custom element.
//!
//! Parsing, error messages and the reference in `docs/embedding.md` all use the table [`ATTRIBUTES`].

use homework::Number;
use lessons::Lesson;
use player::{Pin, Place, Player, Speed, StartPosition};
use raft::Duration;
use sim::Setup;

use crate::drafts::Drafts;
use crate::features::Part;
use crate::features::shared::allowed::Allowed;
use crate::features::shared::need::Need;
use crate::features::shared::panels::{Panel, Panels};
use crate::features::shared::route::Route;
use crate::link::SessionLink;
use crate::text::{only_in_docs, short, unknown};

/// The settings of a playground.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Options {
    /// The lesson to open.
    pub scenario: Option<&'static Lesson>,
    /// The page of the site to open.
    pub route: Option<Route>,
    /// The number of the student who does lessons as homework.
    pub student: Option<Number>,
    /// The saved answers of a student who resumes an interrupted lesson: the first answer to each question, in the format that the `answer`
    /// event sends to the host page.
    pub answers: Option<String>,
    /// The text of a scenario to open instead of a lesson. Only the host page can set it; it never comes from a query string.
    pub text: Option<String>,
    /// A cluster plan to show instead of a run, encoded as in a link. It isn't validated until the planner's code has loaded.
    pub plan: Option<String>,
    /// Logs to show in *Draw your own logs* instead of a run, encoded as in a link.
    pub logs: Option<String>,
    /// The URL fragment of a shared link, whose session is opened instead of a lesson.
    pub link: Option<String>,
    /// The starting moment.
    pub start: Option<Place>,
    /// A fingerprint of the starting moment, recorded when the author embedded the playground. It reveals whether a newer version of the
    /// playground simulates the run differently.
    pub pin: Option<Pin>,
    /// Whether playback starts automatically. By default, it does so only if no scenario is open.
    pub autoplay: Option<bool>,
    /// Whether the playground starts as a presentation.
    pub present: bool,
    /// The playback speed.
    pub speed: Speed,
    /// The seed; `None` for a random one.
    pub seed: Option<u64>,
    /// The number of servers.
    pub servers: u8,
    /// The interval between automatic requests; `None` for no such requests.
    pub load: Option<Duration>,
    /// The visible panels.
    pub panels: Panels,
    /// Whether the host page has listed the panels explicitly. If so, the tools are visible from the start.
    pub names_panels: bool,
    /// Whether free play hides its actions until the visitor chooses *Try it yourself*.
    pub shows_moment: bool,
    /// The controls that visitors may use.
    pub controls: Allowed,
    /// Whether the playground is light, is dark, or follows the host page.
    pub theme: Theme,
    /// The drafts from earlier visits. They never come from a query string.
    pub drafts: Drafts,
}

impl Default for Options {
    fn default() -> Options {
        Options {
            drafts: Drafts::default(),
            plan: None,
            logs: None,
            route: None,
            names_panels: false,
            shows_moment: false,
            scenario: None,
            student: None,
            answers: None,
            text: None,
            link: None,
            start: None,
            pin: None,
            autoplay: None,
            present: false,
            speed: Speed::default(),
            seed: None,
            servers: 5,
            load: None,
            panels: Panels::default(),
            controls: Allowed::default(),
            theme: Theme::default(),
        }
    }
}

/// The theme of a playground.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub enum Theme {
    /// The theme of the host page.
    #[default]
    Auto,
    /// Always light, whatever the theme of the host page.
    Light,
    /// Always dark, whatever the theme of the host page.
    Dark,
}

/// A setting: its name, its values and its effect.
pub struct Attribute {
    /// The setting's name, both as an attribute and in a query string.
    pub name: &'static str,
    /// The type of the setting's value.
    pub kind: &'static str,
    /// The value that is used if the setting is missing or invalid.
    pub default: &'static str,
    /// The valid values.
    pub allowed: &'static str,
    /// A one-line description for the table of settings in `docs/embedding.md`.
    pub help: &'static str,
    set: fn(&mut Options, &str) -> Result<(), ValueError>,
}

/// Starts the definition of a setting, given its name, its type and its default.
const fn attribute(name: &'static str, kind: &'static str, default: &'static str) -> Attribute {
    Attribute { name, kind: only_in_docs(kind), default, allowed: "", help: "", set: |_, _| Err(None) }
}

impl Attribute {
    const fn allowed(self, allowed: &'static str) -> Attribute {
        Attribute { allowed, ..self }
    }

    const fn describe(self, help: &'static str) -> Attribute {
        Attribute { help: only_in_docs(help), ..self }
    }

    const fn read(self, set: fn(&mut Options, &str) -> Result<(), ValueError>) -> Attribute {
        Attribute { set, ..self }
    }
}

/// Why a value is invalid; `None` for the general message, which lists the valid values.
type ValueError = Option<String>;

/// All settings, in the order in which `docs/embedding.md` lists them.
pub const ATTRIBUTES: [Attribute; 21] = [
    attribute("scenario", "name", "free play")
        .allowed("the name of a lesson")
        .describe("The lesson to open. It starts at the first step, with the tools hidden unless you set \
            `panels`. The attribute also accepts the text of a scenario.")
        .read(|options, value| set(&mut options.scenario, read_scenario(value).map(Some))),
    attribute("at", "path", "none")
        .allowed("the path of a page on the site, such as learn/ or tools/world/")
        .describe("The page to open. Use it in builds that have no folders, such as the single file.")
        .read(|options, value| {
            options.route = Some(Route::parse(value).ok_or(None)?);
            if let Some(Route::Lesson(lesson)) = options.route {
                options.scenario = options.scenario.or(Some(lesson));
            }
            Ok(())
        }),
    attribute("for", "text", "none")
        .allowed("a number or a user name: letters, digits and - . _ @")
        .describe("A student's number. Each lesson opens as this student's own variant, and ends with a completion code. `seed` \
             has no effect on it.")
        .read(|options, value| set(&mut options.student, Number::typed(value).map(Some).ok_or(None))),
    attribute("answers", "text", "none")
        .allowed("the answers from an `answer` event")
        .describe("With `for`: restores the variant and the first answers of an interrupted lesson, and whether its solution was \
             shown. The student can't change them.")
        .read(|options, value| set(&mut options.answers, Ok(Some(value.to_owned())))),
    attribute("write", "text", "none")
        .allowed("the number of an exercise, all, all-python, store, or empty for the next one")
        .describe("Shows Write Raft instead of a playground. Only `for` and `theme` apply to it.")
        // www/element/controller.js reads this attribute to choose between *Write Raft* and a playground, so there is nothing to store
        // here.
        .read(|_, _| Ok(())),
    attribute("plan", "text", "none")
        .allowed("a plan from Copy link, or empty for the example")
        .describe("Shows Plan a cluster.")
        .read(|options, value| set(&mut options.plan, Ok(Some(value.to_owned())))),
    attribute("logs", "text", "none")
        .allowed("logs from Copy link, or empty for the example")
        .describe("Shows Draw your own logs.")
        .read(|options, value| set(&mut options.logs, Ok(Some(value.to_owned())))),
    attribute("link", "text", "none")
        .allowed("a link from the Share dialog, or the part after its #")
        .describe("The shared moment to open, instead of a lesson.")
        .read(|options, value| set(&mut options.link, read_link(value).map(Some))),
    attribute("start", "moment", "start")
        .allowed("a moment such as 2.4s or 2400ms, a line of the scenario such as “line 12”, start, first-step or end")
        .describe("The starting moment. The playground starts paused there. `end` is the scenario's last step \
            (a task stays unsolved) or the run's latest moment, whichever is later. In free play, `end` has no \
            effect without `link`.")
        .read(|options, value| set(&mut options.start, Place::parse(value).map(Some).map_err(|_| None))),
    attribute("pin", "text", "none")
        .allowed("a value from the Share dialog")
        .describe("A fingerprint of the starting moment. If a later version of Raft Playground gets a different \
             result, the playground tells the visitor.")
        .read(|options, value| set(&mut options.pin, Pin::parse(value).map(Some).map_err(Some))),
    attribute("autoplay", "boolean", "true in free play, false in a scenario or at a moment")
        .allowed(SWITCH)
        .describe("Whether playback starts automatically. A scenario plays from step to step.")
        .read(|options, value| set(&mut options.autoplay, read_switch(value, "autoplay").map(Some))),
    attribute("paused", "boolean", "false")
        .allowed(SWITCH)
        .describe("The same as autoplay=\"false\".")
        .read(|options, value| {
            let is_paused = read_switch(value, "paused")?;
            options.autoplay = if is_paused { Some(false) } else { options.autoplay };
            Ok(())
        }),
    attribute("present", "boolean", "false")
        .allowed(SWITCH)
        .describe("Whether to start as a presentation for a projector. After a lesson's last step, the next \
            lesson opens. If `play-lesson` is locked, the host page must open one when the `next` event fires.")
        .read(|options, value| set(&mut options.present, read_switch(value, "present"))),
    attribute("speed", "ratio", "auto")
        .allowed("one of auto, 10, 5, 2, 1, 1/2, 1/5, 1/10, 1/20, 1/50, 1/100, 1/200, 1/500, 1/1000")
        .describe("The playback speed: virtual time relative to wall-clock time. `auto` is 1/50, but in free play a wait for a timer takes at most 1.5 s.")
        .read(|options, value| set(&mut options.speed, Speed::parse(value).ok_or(None))),
    attribute("seed", "number", "random")
        .allowed("a whole number from 0 to 18446744073709551615")
        .describe("The seed. The same seed always gives the same run.")
        .read(|options, value| set(&mut options.seed, value.parse().map(Some).map_err(|_| None))),
    attribute("servers", "number", "5")
        .allowed("1 to 9")
        .describe("The number of servers in free play.")
        .read(|options, value| {
            let servers = value.parse().ok().filter(|servers| (1..=Setup::MAX_SERVERS).contains(servers));
            set(&mut options.servers, servers.ok_or(None))
        }),
    attribute("load", "time", "0")
        .allowed("an interval from 100ms to 60s, or 0 for no requests")
        .describe("The interval between automatic requests in free play.")
        .read(|options, value| set(&mut options.load, read_load(value).ok_or(None))),
    attribute("panels", "names", "default")
        .allowed("default, moment, all, none, or panel names, with a - prefix to hide a panel")
        .describe("The panels to show from the start. The first one in the list is open, unless it is `compare`. \
             If the list begins with `default`, the tools stay behind Details: `default -tape` only removes the timeline. \
             `moment` is like `default -header`, but free play hides its actions until the visitor chooses Try it yourself.")
        .read(|options, value| {
            let of_moment = value.strip_prefix("moment");
            options.shows_moment = of_moment.is_some();
            let changes = of_moment.or(value.strip_prefix("default"));
            let base = if options.shows_moment { "all -header" } else { "all" };
            let list = changes.map_or_else(|| value.to_owned(), |changes| format!("{base}{changes}"));
            let result = set_list(&mut options.panels, Panels::read(&list));
            let names_any = !value.is_empty() && result.is_ok() || options.panels != Panels::default();
            options.names_panels = names_any && changes.is_none();
            result
        }),
    attribute("controls", "names", "all")
        .allowed("all, none, or control ids and groups, with a - prefix to lock one")
        .describe("The controls that visitors may use. Locked controls are not shown and cannot be used in any \
             other way.")
        .read(|options, value| set_list(&mut options.controls, Allowed::read(value))),
    attribute("theme", "name", "auto")
        .allowed("auto, light or dark")
        .describe("The theme; auto is the theme of the host page.")
        .read(|options, value| set(&mut options.theme, Theme::named(value).ok_or(None))),
    attribute("lang", "language", "en")
        .allowed("en or zh")
        .describe("The interface language: English or Simplified Chinese. The tools for operators are always in English.")
        .read(|_, value| {
            // Only validate the value. The custom element reads this attribute itself, and starts the instance of the app for that language
            // (www/language/languages.js).
            let language = value.split('-').next().unwrap_or_default().to_ascii_lowercase();
            if matches!(&*language, "en" | "zh") { Ok(()) } else { Err(None) }
        }),
];

const SWITCH: &str = "true or false";
/// The maximum number of invalid settings to report individually. A long URL can contain any number of them.
const MAX_NOTICES: usize = 5;
/// The shortest interval between automatic requests. A client waits for each answer, so it couldn't keep up with a shorter interval.
const MIN_LOAD_MS: u64 = 100;
const MAX_LOAD_MS: u64 = 60_000;

/// The number of entries after which the servers compact their logs. The data that the safety checks keep is compacted at the same time.
/// Without compaction, memory use would keep growing if a page stayed open overnight.
const COMPACT_AFTER: Option<u32> = Some(250);

impl Options {
    /// The names of all settings, which are also the attributes of the element.
    pub fn names() -> Vec<&'static str> {
        ATTRIBUTES.iter().map(|setting| setting.name).collect()
    }

    /// The downloads that [`Options::player`] needs.
    pub(crate) fn needs(&self) -> Vec<Need> {
        let scenario = self.text.as_deref().map_or(self.scenario.map(Need::Lesson), Need::of_scenario);
        let students = self.student.as_ref().map(|_| Need::Part(Part::Students));
        [scenario, students, self.route.and_then(Route::need)].into_iter().flatten().collect()
    }

    /// Creates a `Player`, opens the run that these settings describe, and posts a notice for each of the `errors`. The returned flag is
    /// false if the scenario in `text` can't be opened.
    pub(crate) fn player(&self, seed: u64, errors: Vec<String>) -> (Player, bool) {
        let (servers, load_interval) = (self.servers, self.load);
        let mut player = Player::new(Setup {
            servers,
            seed,
            load_interval,
            compact_after: COMPACT_AFTER,
            ..Setup::default()
        });
        player.set_speed(self.speed);
        player.set_playing(self.autoplay.unwrap_or(true));
        player.shows.to_class = self.present;
        player.enroll(self.student.clone(), self.answers.clone());
        self.adapt(&mut player);
        let is_open = self.text.as_ref().is_none_or(|text| player.open_name_or_text(text));
        if let (None, Some(lesson)) = (&self.text, self.scenario) {
            player.open_lesson(lesson);
        }
        if let Some(seed) = self.seed.filter(|_| player.has_scenario() && player.student().is_none()) {
            player.start(seed);
        }
        errors.into_iter().for_each(|notice| player.warn(notice));
        let start = StartPosition { place: self.start, pin: self.pin, plays: self.autoplay == Some(true) };
        // The saved run (session) in a link is unpacked later. So store the start position, and apply it when that run opens.
        if self.link.is_some() {
            player.start_session_at(start)
        } else {
            player.start_at(start)
        }
        let has_moment = self.start.is_some() || self.pin.is_some() || self.link.is_some();
        if !has_moment && player.current_lesson().is_some() && !player.is_playing() && !self.names_panels {
            player.skip_description();
        }
        (player, is_open)
    }

    /// Tells the player what the `panels` setting means for lessons and for free play.
    pub(crate) fn adapt(&self, player: &mut Player) {
        player.shows.steps = self.panels.shows(Panel::Caption);
        player.shows.host_panels = self.names_panels;
        player.shows.moment = self.shows_moment;
    }

    /// Parses a query such as `seed=42&servers=5&speed=1/50&load=250ms&paused`.
    ///
    /// Parsing never fails. An invalid setting keeps its default, and the returned list contains a message about it for the
    /// visitor. Unrelated parameters are ignored, because social media and other platforms append `fbclid` and many others.
    pub fn parse(query: &str) -> (Options, Vec<String>) {
        let mut options = Options::default();
        let mut notices = Vec::new();
        for pair in query.trim_start_matches('?').split('&').filter(|pair| !pair.is_empty()) {
            let (name, value) = pair.split_once('=').unwrap_or((pair, ""));
            if let Err(notice) = options.set(&decode(name), decode(value).trim()) {
                notices.push(notice);
            }
        }
        if MAX_NOTICES < notices.len() {
            let more = notices.len() - MAX_NOTICES;
            notices.truncate(MAX_NOTICES);
            notices.push(format!("{more} more settings are invalid"));
        }
        (options, notices)
    }

    fn set(&mut self, name: &str, value: &str) -> Result<(), String> {
        let Some(setting) = ATTRIBUTES.iter().find(|setting| setting.name == name) else {
            // `origin` isn't in `ATTRIBUTES`, because www/embed/frame.js reads it. Report typos in that name too: without `origin`, any
            // page can send messages to the playground.
            let names = [&Options::names()[..], &["origin"]].concat();
            let is_ours = names.iter().any(|known| is_typo(name, known));
            return if is_ours { Err(unknown(name, "not a setting", &names, "")) } else { Ok(()) };
        };
        (setting.set)(self, value).map_err(|error| {
            let Attribute { default, allowed, .. } = setting;
            let error = error.unwrap_or_else(|| format!("choose {allowed}; using {default}"));
            format!("{name}={}: {error}", short(value))
        })
    }
}

impl Theme {
    /// All themes.
    pub const ALL: [Theme; 3] = [Theme::Auto, Theme::Light, Theme::Dark];

    /// The theme's name; `None` for `Auto`, which follows the host page.
    pub fn name(self) -> Option<&'static str> {
        match self {
            Theme::Auto => None,
            Theme::Light => Some("light"),
            Theme::Dark => Some("dark"),
        }
    }

    fn named(name: &str) -> Option<Theme> {
        Theme::ALL.into_iter().find(|theme| theme.name().unwrap_or("auto") == name)
    }
}

/// Whether `parameter` looks like a misspelling of `name`: it has capital letters, or one typo after the first letter. Short names
/// resemble many unrelated parameters (`pid`, `form`, `line`), so for them only two swapped letters count as a typo.
fn is_typo(parameter: &str, name: &str) -> bool {
    let lowercase = parameter.to_ascii_lowercase();
    let (mut found, mut wanted) = (lowercase.as_bytes(), name.as_bytes());
    while !wanted.is_empty() && found.first() == wanted.first() {
        (found, wanted) = (&found[1..], &wanted[1..]);
    }
    let begins_alike = wanted.len() < name.len();
    let is_near = match (found, wanted) {
        ([], []) => parameter != name,
        ([a, b, rest @ ..], [c, d, end @ ..]) if (a, b, rest) == (d, c, end) => true,
        _ if parameter.len().max(name.len()) < 5 => false,
        // A wrong, an extra or a missing letter.
        _ => [(1, 1), (1, 0), (0, 1)].iter().any(|&(i, j)| found.get(i..) == wanted.get(j..)),
    };
    begins_alike && is_near
}

fn set<T>(target: &mut T, value: Result<T, ValueError>) -> Result<(), ValueError> {
    *target = value?;
    Ok(())
}

/// Stores a parsed list and passes on its error. The valid names take effect even if the list also contained invalid ones.
fn set_list<T>(target: &mut T, (list, result): (T, Result<(), ValueError>)) -> Result<(), ValueError> {
    *target = list;
    result
}

fn read_scenario(value: &str) -> Result<&'static Lesson, ValueError> {
    Lesson::named(value)
        .or_else(|| Lesson::cut_short(value))
        .ok_or_else(|| Some(lessons::no_such(&short(value))))
}

fn read_link(value: &str) -> Result<String, ValueError> {
    let fragment = value.rsplit('#').next().unwrap_or_default();
    match SessionLink::read(fragment) {
        Some(Ok(_)) => Ok(fragment.to_owned()),
        Some(Err(error)) => Err(Some(error.to_string())),
        None => Err(None),
    }
}

/// Parses a boolean attribute. As in HTML, the attribute is true if its value is empty or is the attribute's own name.
fn read_switch(value: &str, name: &str) -> Result<bool, ValueError> {
    match value {
        "" | "1" | "true" | "yes" => Ok(true),
        "0" | "false" | "no" => Ok(false),
        value if value == name => Ok(true),
        _ => Err(None),
    }
}

fn read_load(value: &str) -> Option<Option<Duration>> {
    if matches!(value, "0" | "0ms" | "0s" | "none" | "off") {
        return Some(None);
    }
    let (number, unit_ms) = match (value.strip_suffix("ms"), value.strip_suffix('s')) {
        (Some(number), _) => (number.trim_end(), 1),
        (None, Some(number)) => (number.trim_end(), 1_000),
        (None, None) => (value, 1),
    };
    let millis = number.parse::<u64>().ok()?.checked_mul(unit_ms)?;
    (MIN_LOAD_MS..=MAX_LOAD_MS).contains(&millis).then(|| Some(Duration::from_millis(millis)))
}

/// Decodes percent-encoding. Invalid sequences stay as they are.
fn decode(text: &str) -> String {
    let mut bytes = Vec::with_capacity(text.len());
    let mut rest = text.as_bytes();
    while let [first, tail @ ..] = rest {
        let decoded = match (first, tail) {
            (b'%', [high, low, ..]) => hex(*high).zip(hex(*low)).map(|(high, low)| high << 4 | low),
            _ => None,
        };
        rest = if decoded.is_some() { &tail[2..] } else { tail };
        bytes.push(decoded.unwrap_or(if *first == b'+' { b' ' } else { *first }));
    }
    String::from_utf8_lossy(&bytes).into_owned()
}

fn hex(digit: u8) -> Option<u8> {
    char::from(digit).to_digit(16).map(|value| value as u8)
}

#[cfg(test)]
mod tests {
    use raft::Time;

    use super::*;

    fn options(query: &str) -> Options {
        let (options, notices) = Options::parse(query);
        assert_eq!(notices, [""; 0], "{query}");
        options
    }

    #[test]
    fn every_setting_is_parsed() {
        let check = |query: &str, expected: Options| assert_eq!(options(query), expected, "{query}");
        let default = Options::default;
        let load = |millis| Some(Duration::from_millis(millis));
        check("", default());
        check("?", default());
        check("&&", default());
        check("seed=42", Options { seed: Some(42), ..default() });
        check("?seed=18446744073709551615", Options { seed: Some(u64::MAX), ..default() });
        check("servers=1", Options { servers: 1, ..default() });
        check("servers=%39", Options { servers: 9, ..default() });
        check("speed=1/1000", Options { speed: Speed::parse("1/1000").unwrap(), ..default() });
        check("speed=1%2F20", Options { speed: Speed::parse("1/20").unwrap(), ..default() });
        check("load=250", Options { load: load(250), ..default() });
        check("load=250ms", Options { load: load(250), ..default() });
        check("load=+2+s", Options { load: load(2_000), ..default() });
        check("load=250&load=0", default());
        let still = || Options { autoplay: Some(false), ..default() };
        check("paused", still());
        check("paused=", still());
        check("paused=true", still());
        check("paused=paused", still());
        check("paused=no", default());
        check("autoplay=false", still());
        check("autoplay", Options { autoplay: Some(true), ..default() });
        check("autoplay=autoplay&paused=no", Options { autoplay: Some(true), ..default() });
        check("theme=dark", Options { theme: Theme::Dark, ..default() });
        check("theme=auto", default());
        check("lang=en", default());
        check("lang=en-GB", default());
        check("lang=zh-CN", default());
        check("start=2.4s", Options { start: Some(Place::At(Time::from_micros(2_400_000))), ..default() });
        check("start=line+12", Options { start: Some(Place::Line(12)), ..default() });
        let pin = "1-000000000000001f-S3-t2-c5-e120";
        check(&format!("pin={pin}"), Options { pin: Some(Pin::parse(pin).unwrap()), ..default() });
        let link = || Some("r1t.cmFmdA".to_owned());
        check("for=s-0042", Options { student: Number::read("s-0042"), ..default() });
        check("link=r1t.cmFmdA", Options { link: link(), ..default() });
        check("link=https%3A%2F%2Fexample.org%2F%23r1t.cmFmdA", Options { link: link(), ..default() });
        let all = "seed=7&servers=3&speed=1&load=1s&paused";
        let speed = Speed::parse("1").unwrap();
        let seven = Options { seed: Some(7), servers: 3, speed, load: load(1_000), ..still() };
        check(all, seven);
        check("scenario=basics-3-lea", Options { scenario: Lesson::named("basics-3-leader"), ..default() });
        check("scenario=log-figure-8", Options { scenario: Lesson::named("log-figure-8"), ..default() });
    }

    #[test]
    fn invalid_settings_are_reported_and_the_others_are_used() {
        let check = |query: &str, expected: &[&str]| {
            let (options, notices) = Options::parse(query);
            assert_eq!(notices, expected, "{query}");
            assert_eq!(options, Options::default(), "{query}");
        };
        check("servers=12", &["servers=12: choose 1 to 9; using 5"]);
        check("servers=0", &["servers=0: choose 1 to 9; using 5"]);
        check("servers=five", &["servers=five: choose 1 to 9; using 5"]);
        check(
            "speed=3",
            &[
                "speed=3: choose one of auto, 10, 5, 2, 1, 1/2, 1/5, 1/10, 1/20, 1/50, 1/100, 1/200, 1/500, 1/1000; using auto",
            ],
        );
        check("seed=-1", &["seed=-1: choose a whole number from 0 to 18446744073709551615; using random"]);
        let load = "choose an interval from 100ms to 60s, or 0 for no requests; using 0";
        check(
            "for=Ada+L",
            &["for=Ada L: choose a number or a user name: letters, digits and - . _ @; using none"],
        );
        check("load=99", &[&format!("load=99: {load}")]);
        check("load=18446744073709551615s", &[&format!("load=18446744073709551615s: {load}")]);
        check(
            "scenario=log-figur-8",
            &["scenario=log-figur-8: there is no lesson “log-figur-8”. Did you mean “log-figure-8”?"],
        );
        check("scenario=", &["scenario=: there is no lesson “”. Choose one such as “story-1-one-server”"]);
        let (long, start) = ("x".repeat(99), "x".repeat(40));
        check(
            &format!("scenario={long}"),
            &[&format!(
                "scenario={start}…: there is no lesson “{start}…”. Choose one such as “story-1-one-server”"
            )],
        );
        check("paused=maybe", &["paused=maybe: choose true or false; using false"]);
        check("paused=autoplay", &["paused=autoplay: choose true or false; using false"]);
        check("theme=Dark", &["theme=Dark: choose auto, light or dark; using auto"]);
        check("lang=de", &["lang=de: choose en or zh; using en"]);
        check(
            "start=soon",
            &["start=soon: choose a moment such as 2.4s or 2400ms, a line of the scenario such as \
                “line 12”, start, first-step or end; using start"],
        );
        check("pin=1-x", &["pin=1-x: it is damaged. Copy it again"]);
        check(
            "link=x",
            &["link=x: choose a link from the Share dialog, or the part after its #; using none"],
        );
        check(
            "link=r9z.AAAA",
            &[
                "link=r9z.AAAA: it is from a different version of Raft Playground: its format is 9, but this page reads format 1. \
                Open it where it was created",
            ],
        );
        check("panels=tapee", &["panels=tapee: “tapee” is unknown. Did you mean “tape”?"]);
        check("controls=-crassh", &["controls=-crassh: “crassh” is unknown. Did you mean “crash”?"]);
    }

    #[test]
    fn the_parameters_that_platforms_append_are_ignored() {
        let names = "fbclid gclid gbraid wbraid gad_source dclid msclkid twclid ttclid yclid srsltid li_fat_id mc_cid mc_eid \
            igshid igsh mibextid utm_source utm_medium utm_campaign utm_content utm_term utm_id ref ref_src ref_url referrer \
            source src s t si v id sid pid cid aid uid from form FORM spm scm scene srcid sharer isappinstalled vd_source _ga _gl \
            _hsenc _hsmi __hstc mkt_tok trk trackingId usp share state code session_state scope lti_message_hint lti_storage_target \
            authuser hl gl lng tlang ulang locale language lan long lat page amp amp;seed amp;controls amp;utm_source a ad as att \
            ct mt pt st ts fr fo pn ping feed lead line list like loc login play plat preload reload upload parent preview print \
            service sender session site scheme channel content context chart status step stream embed module_item_id forceview";
        for name in names.split(' ') {
            assert_eq!(options(&format!("{name}=1&seed=7")), Options { seed: Some(7), ..Options::default() });
        }
    }

    #[test]
    fn a_near_miss_of_a_setting_is_reported() {
        let check = |typo: &str, name: &str| {
            let notice = format!("“{typo}” is not a setting. Did you mean “{name}”?");
            assert_eq!(Options::parse(&format!("{typo}=1")), (Options::default(), vec![notice]));
        };
        Options::names().into_iter().for_each(|name| check(&name.to_uppercase(), name));
        let typos = "senario:scenario scenarios:scenario At:at fro:for answer:answers wirte:write paln:plan lgos:logs links:link \
            strat:start pni:pin auto-play:autoplay autoPlay:autoplay pause:paused presnt:present speeed:speed Seed:seed \
            sede:seed server:servers laod:load panel:panels controlls:controls thema:theme lnag:lang origins:origin";
        for (typo, name) in typos.split(' ').filter_map(|pair| pair.split_once(':')) {
            check(typo, name);
        }
    }

    #[test]
    fn the_table_matches_the_parser() {
        let of = |name| ATTRIBUTES.iter().find(|setting| setting.name == name).expect(name);
        let speeds = Speed::choices().map(|speed| speed.to_string()).collect::<Vec<_>>().join(", ");
        assert_eq!(of("speed").allowed, format!("one of {speeds}"));
        assert_eq!(of("speed").default, Speed::default().to_string());
        assert_eq!(of("seed").allowed, format!("a whole number from 0 to {}", u64::MAX));
        assert_eq!(of("servers").allowed, format!("1 to {}", Setup::MAX_SERVERS));
        for name in ["speed", "servers", "load", "controls", "theme", "lang", "paused"] {
            let query = format!("{name}={}", of(name).default);
            assert_eq!(Options::parse(&query), (Options::default(), Vec::new()), "{query}");
        }
        for (index, setting) in ATTRIBUTES.iter().enumerate() {
            assert!(ATTRIBUTES[..index].iter().all(|other| other.name != setting.name), "{}", setting.name);
            assert!(!setting.help.is_empty() && !setting.kind.is_empty(), "{}", setting.name);
        }
    }

    #[test]
    fn broken_encodings_and_endless_queries_are_survived() {
        let check = |query: &str, notices| assert_eq!(Options::parse(query).1.len(), notices, "{query}");
        check("%&%zz=%&%ff%fe=%c3&=&==&=1", 0);
        check("seed=%", 1);
        check(&"seed=x&".repeat(100_000), MAX_NOTICES + 1);
        check(&"ü".repeat(100_000), 0);
    }

    #[test]
    fn an_invalid_setting_does_not_affect_the_others() {
        let (options, notices) = Options::parse("servers=99&seed=5&them=dark");
        assert_eq!((options.servers, options.seed, notices.len()), (5, Some(5), 2));
    }
}
