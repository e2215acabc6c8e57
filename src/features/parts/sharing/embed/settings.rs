//! The settings of an embedded playground, as the visitor chooses them.

use player::Speed;

use super::snippet::{AttributeValue, Size};
use crate::features::Tab;
use crate::features::shared::options::Theme;
use crate::features::shared::panels::Panels;

/// The settings of an embedded playground.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct EmbedSettings {
    /// The visible panels, in the order of `PANELS`.
    pub panels: Vec<&'static str>,
    /// Which of those panels the reader sees at first.
    pub opening: Opening,
    /// The names of the locked controls and control groups.
    pub locked: Vec<&'static str>,
    /// The starting moment.
    pub start: StartChoice,
    /// Whether the playground starts playing automatically.
    pub autoplay: bool,
    /// The playback speed.
    pub speed: Speed,
    /// The color theme: light, dark, or the same as the host page.
    pub theme: Theme,
    /// The width in pixels, as typed; empty for the full width.
    pub width: String,
    /// The height in pixels, as typed. If empty, the playground is as tall as its content requires.
    pub height: String,
}

/// What an embedded playground shows at first.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Opening {
    /// The headline, the cluster, the logs and the playback. The reader adds the actions with *Try it yourself*.
    Moment,
    /// The default layout. The reader opens the tools with *Details*.
    Usual,
    /// All chosen panels.
    Tools,
}

impl Opening {
    /// The panels that the `panels` setting includes without naming them.
    pub fn panels(self) -> Vec<&'static str> {
        PANELS.into_iter().filter(|name| self != Opening::Moment || *name != "header").collect()
    }
}

/// Where the embedded playground starts.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum StartChoice {
    /// At the current moment.
    Here,
    /// At the beginning.
    Beginning,
    /// At this time or line, as typed.
    At(String),
}

/// The names of all panels.
pub const PANELS: [&str; Panels::ALL.len()] = {
    let mut names = [""; Panels::ALL.len()];
    let mut index = 0;
    while index < names.len() {
        names[index] = Panels::ALL[index].0;
        index += 1;
    }
    names
};

/// Useful sets of panels, each with a name.
pub const PRESETS: [(&str, &[&str]); 5] = [
    ("All panels", &PANELS),
    ("Cluster and explanations", &["caption", "card", "why", "transport"]),
    ("Cluster and playback", &["transport"]),
    ("Cluster only", &[]),
    ("The three roles", &["roles", "transport"]),
];

/// Useful sizes: name, width and height.
pub const SIZES: [(&str, &str, &str); 5] = [
    ("As large as it needs", "", ""),
    ("Small: 320 × 240", "320", "240"),
    ("Medium: 640 × 420", "640", "420"),
    ("Full width × 420", "", "420"),
    ("Full width × 680", "", "680"),
];

const WIDTHS: std::ops::RangeInclusive<u16> = 240..=4000;
const HEIGHTS: std::ops::RangeInclusive<u16> = 160..=4000;

impl Default for EmbedSettings {
    fn default() -> EmbedSettings {
        EmbedSettings {
            panels: PANELS.into(),
            opening: Opening::Usual,
            locked: Vec::new(),
            start: StartChoice::Here,
            autoplay: false,
            speed: Speed::default(),
            theme: Theme::Auto,
            width: String::new(),
            height: String::new(),
        }
    }
}

impl EmbedSettings {
    /// Parses the typed width and height.
    ///
    /// # Errors
    ///
    /// If the typed width or height is invalid.
    pub fn size(&self) -> Result<Size, String> {
        let width = if self.width.is_empty() { None } else { Some(pixels("width", &self.width, WIDTHS)?) };
        let height =
            if self.height.is_empty() { None } else { Some(pixels("height", &self.height, HEIGHTS)?) };
        Ok(Size { width, height })
    }

    /// Whether the tools are shown from the start.
    pub fn has_tools(&self) -> bool {
        self.opening == Opening::Tools
    }

    /// Shows or hides a panel.
    pub fn show(&mut self, name: &'static str, is_shown: bool) {
        let is_wanted = |known: &&str| if *known == name { is_shown } else { self.panels.contains(known) };
        self.panels = PANELS.into_iter().filter(is_wanted).collect();
    }

    /// Locks or unlocks a group or a control.
    pub fn lock(&mut self, name: &'static str, is_locked: bool) {
        self.locked.retain(|known| *known != name);
        self.locked.extend(is_locked.then_some(name));
    }

    /// The attributes for these settings, except the starting moment.
    pub(crate) fn attributes(&self, tab: Tab) -> Vec<AttributeValue> {
        let included = self.opening.panels();
        let change = |name| match (included.contains(&name), self.panels.contains(&name)) {
            (true, false) => format!(" -{name}"),
            (false, true) => format!(" {name}"),
            _ => String::new(),
        };
        let changes = PANELS.map(change).concat();
        let panels = if self.opening == Opening::Moment {
            Some(format!("moment{changes}"))
        } else if self.opening == Opening::Usual {
            (!changes.is_empty()).then(|| format!("default{changes}"))
        } else if self.panels.len() == PANELS.len() {
            Some(if tab == Tab::default() { "all".to_owned() } else { format!("all {}", tab.name()) })
        } else if self.panels.is_empty() {
            Some("none".to_owned())
        } else {
            // List the currently open panel first, so that the embedded playground opens it too.
            let open = self.panels.iter().filter(|name| **name == tab.name());
            let others = self.panels.iter().filter(|name| **name != tab.name());
            Some(open.chain(others).copied().collect::<Vec<_>>().join(" "))
        };
        let locked: Vec<String> = self.locked.iter().map(|name| format!("-{name}")).collect();
        let all = [
            ("panels", panels),
            ("controls", (!locked.is_empty()).then(|| locked.join(" "))),
            ("autoplay", Some(if self.autoplay { String::new() } else { "false".to_owned() })),
            ("speed", Some(self.speed.to_string())),
            ("theme", self.theme.name().map(str::to_owned)),
            ("lang", (language::tag() != "en").then(|| language::tag().to_owned())),
        ];
        all.into_iter().filter_map(|(name, value)| Some((name, value?))).collect()
    }
}

fn pixels(what: &str, typed: &str, range: std::ops::RangeInclusive<u16>) -> Result<u16, String> {
    let pixels = typed.trim().parse().ok().filter(|pixels| range.contains(pixels));
    pixels.ok_or_else(|| {
        let (min, max) = (range.start(), range.end());
        format!("The {what} must be a whole number of pixels from {min} to {max}")
    })
}
