//! The code that embeds a playground in another page.

pub use crate::link::query;

/// An embedded playground.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Snippet {
    /// The address of the playground's own page.
    pub page: String,
    /// Its title, for screen readers and where it cannot be shown.
    pub title: String,
    /// The settings that apply however it reaches its moment: names from the table, and values.
    pub settings: Vec<AttributeValue>,
    /// How it reaches its moment.
    pub reproduction: Reproduction,
    /// Its size.
    pub size: Size,
}

/// The name of a setting, and its value.
pub type AttributeValue = (&'static str, String);

/// How a playground reaches its moment.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Reproduction {
    /// With settings only.
    Settings(Vec<AttributeValue>),
    /// With the fragment of a link, which includes all actions.
    Link(String),
    /// With a scenario text and settings where there is room for a text, and with a link elsewhere.
    Text {
        /// The text; it [`fits`] into a page.
        text: String,
        /// The settings that belong to it.
        settings: Vec<AttributeValue>,
        /// The fragment of the link to the same moment.
        link: String,
    },
}

/// The size in CSS pixels.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Size {
    /// `None` for the full width.
    pub width: Option<u16>,
    /// The height; `None` for what the playground needs.
    pub height: Option<u16>,
}

/// An iframe can't take the height that it needs. This one is enough at any width.
const FRAME_HEIGHT: u16 = 680;

/// The format of the code.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Form {
    /// The custom element and its script.
    Tag,
    /// A frame, for pages without scripts.
    Frame,
    /// An address.
    Link,
    /// A link with a title in Markdown.
    Markdown,
}

impl Form {
    /// All formats, the most useful first.
    pub const ALL: [Form; 4] = [Form::Tag, Form::Frame, Form::Link, Form::Markdown];
}

impl Snippet {
    /// The code for the page.
    pub fn write(&self, form: Form) -> String {
        match form {
            Form::Tag => self.tag(),
            Form::Frame => self.frame(),
            Form::Link => self.address(),
            Form::Markdown => self.markdown(),
        }
    }

    /// The attributes of the element, in order.
    pub fn attributes(&self) -> impl Iterator<Item = (&'static str, &str)> {
        self.all_settings(true)
    }

    fn all_settings(&self, has_text: bool) -> impl Iterator<Item = (&'static str, &str)> {
        let (more, link): (&[AttributeValue], Option<&String>) = match &self.reproduction {
            Reproduction::Settings(settings) => (settings, None),
            Reproduction::Text { settings, .. } if has_text => (settings, None),
            Reproduction::Link(link) | Reproduction::Text { link, .. } => (&[], Some(link)),
        };
        let link = link.map(|link| ("link", &**link));
        link.into_iter().chain(more.iter().chain(&self.settings).map(|(name, value)| (*name, &**value)))
    }

    /// The size as a style.
    pub fn style(&self) -> String {
        let Size { width, height } = self.size;
        let width = width.map_or_else(|| "100%".to_owned(), |width| format!("{width}px"));
        let height = height.map(|height| format!(";height:{height}px")).unwrap_or_default();
        format!("width:{width};max-width:100%{height}")
    }

    fn tag(&self) -> String {
        let folder = self.page.rsplit_once('/').map_or("", |(folder, _)| folder);
        let script = escape_html(&format!("{folder}/raft-playground.js"));
        let mut tag = format!("<script type=\"module\" src=\"{script}\"></script>\n<raft-playground");
        for (name, value) in self.attributes() {
            // In HTML, true needs no value.
            if value.is_empty() {
                tag.extend([" ", name]);
            } else {
                tag.extend([" ", name, "=\"", &escape_html(value), "\""]);
            }
        }
        tag.extend([" style=\"", &self.style(), "\">\n"]);
        if let Reproduction::Text { text, .. } = &self.reproduction {
            tag.extend(["<script type=\"text/raft\">\n", text.trim_end(), "\n</script>\n"]);
        }
        let (address, title) = (escape_html(&self.address()), escape_html(&self.title));
        tag.extend(["<a href=\"", &address, "\">", &title, "</a>\n</raft-playground>\n"]);
        tag
    }

    fn frame(&self) -> String {
        let Size { width, height } = self.size;
        let width = width.map_or_else(|| "100%".to_owned(), |width| width.to_string());
        let height = height.unwrap_or(FRAME_HEIGHT);
        let (address, title) = (escape_html(&self.address()), escape_html(&self.title));
        format!(
            "<iframe src=\"{address}\" title=\"{title}\" width=\"{width}\" height=\"{height}\" \
             style=\"border:0;max-width:100%\" loading=\"lazy\" allow=\"clipboard-write; fullscreen\"></iframe>\n"
        )
    }

    fn markdown(&self) -> String {
        // Brackets would end the address too early.
        let address = self.address().replace('(', "%28").replace(')', "%29");
        format!("[{}]({address})\n", escape_markdown(&self.title))
    }

    fn address(&self) -> String {
        [&*self.page, "?", &query(self.all_settings(false))].concat()
    }
}

/// Whether a text can be placed in a script element, where nothing can be escaped.
pub fn fits(text: &str) -> bool {
    let text = text.to_ascii_lowercase();
    !["</script", "<script", "<!--", "\0"].iter().any(|end| text.contains(end))
}

/// Escapes a text for HTML, between tags or in an attribute.
fn escape_html(text: &str) -> String {
    let entities = [('&', "&amp;"), ('"', "&quot;"), ('<', "&lt;"), ('>', "&gt;")];
    entities.iter().fold(text.to_owned(), |text, (character, code)| text.replace(*character, code))
}

/// Escapes a text for Markdown, within a line.
fn escape_markdown(text: &str) -> String {
    let is_plain = |character: char| !character.is_ascii_punctuation() || ".,:;'\"-/?".contains(character);
    let escaped =
        |character| if is_plain(character) { character.to_string() } else { format!("\\{character}") };
    text.chars().map(escaped).collect()
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
