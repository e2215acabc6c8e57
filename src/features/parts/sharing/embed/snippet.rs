//! The code that embeds a playground in another page.

use language::{translatable, translated};

use crate::features::shared::local::is_local;
pub use crate::link::query;

/// Web servers reject URLs that are longer than this, and some programs truncate them.
pub(super) const MAX_URL_LENGTH: usize = 7_500;

/// The path of the playground's script in the embedding kit (the folder of files that an author copies to their own site). The path assumes
/// that the author puts this folder next to the host page.
const SCRIPT: &str = "raft-playground/raft-playground.js";

const NEEDS_KIT: &str =
    translatable("This figure needs JavaScript, and the raft-playground folder must be on a web server.");
const NEEDS_SCRIPTS: &str = translatable(
    "This figure needs JavaScript. If it doesn't start, download this file and open it in a browser.",
);

/// Everything that is needed to write the code for an embedded playground.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Snippet {
    /// The URL of the playground's own page.
    pub page: String,
    /// The title, for screen readers and as fallback text where the playground can't be shown.
    pub title: String,
    /// The author's note for the reader. It may be empty.
    pub note: String,
    /// The attributes, as pairs of name and value, that are written regardless of how the starting moment is reproduced.
    pub settings: Vec<AttributeValue>,
    /// How the embedded playground reproduces its starting moment.
    pub reproduction: Reproduction,
    /// The size of the embedded playground.
    pub size: Size,
}

/// The name of a setting, and its value.
pub type AttributeValue = (&'static str, String);

/// How an embedded playground reproduces its starting moment.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Reproduction {
    /// Settings alone, such as a seed or a lesson name, reproduce the moment.
    Settings(Vec<AttributeValue>),
    /// The starting moment is reproduced from the URL fragment of a share link. The fragment encodes all actions.
    Link(String),
    /// The starting moment is reproduced from a scenario text and settings. Embed formats that can't hold a text, such as a URL, use `link`
    /// instead.
    Text {
        /// The scenario text. [`fits`] must be true for it.
        text: String,
        /// The settings that are only written if the embed code includes `text`.
        settings: Vec<AttributeValue>,
        /// The URL fragment of a share link that opens the same moment as `text`.
        link: String,
    },
}

impl Reproduction {
    /// Creates a `Reproduction::Text` for a scenario text. Its `link` is filled in later.
    pub(super) fn of_text(text: String) -> Reproduction {
        Reproduction::Text { text, settings: Vec::new(), link: String::new() }
    }
}

/// The size in CSS pixels.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Size {
    /// The width, or `None` for the full available width.
    pub width: Option<u16>,
    /// The height, or `None` to be as tall as the content requires.
    pub height: Option<u16>,
}

/// The default height of an iframe, which can't resize itself to fit its content. This height is enough at any width.
const FRAME_HEIGHT: u16 = 680;

/// The format of the embed code.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Form {
    /// The `<raft-playground>` element, together with the `<script>` tag that loads the playground.
    Tag,
    /// Only the `<raft-playground>` element, for a site that already loads the playground's script on every page.
    Element,
    /// The lines in `mkdocs.yml` that load the script on every page.
    MkDocsSetting,
    /// An iframe, for pages that don't allow scripts.
    Frame,
    /// A plain URL.
    Link,
    /// A link with a title in Markdown.
    Markdown,
}

impl Form {
    /// Whether this format encodes all settings in a URL of the playground's own page.
    pub fn is_address(self) -> bool {
        matches!(self, Form::Frame | Form::Link | Form::Markdown)
    }
}

impl Snippet {
    /// Writes the embed code in the given format.
    pub fn write(&self, form: Form) -> String {
        match form {
            Form::Tag => self.block(&format!("<script type=\"module\" src=\"{SCRIPT}\"></script>\n")),
            Form::Element => self.block(""),
            Form::MkDocsSetting => format!("extra_javascript:\n  - path: {SCRIPT}\n    type: module\n"),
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

    /// The size as the value of a `style` attribute.
    pub fn style(&self) -> String {
        let Size { width, height } = self.size;
        let width = width.map_or_else(|| "100%".to_owned(), |width| format!("{width}px"));
        let height = height.map(|height| format!(";height:{height}px")).unwrap_or_default();
        format!("width:{width};max-width:100%{height}")
    }

    /// A complete HTML document that embeds the playground. The playground's own program isn't included yet, and is appended to the
    /// document later.
    pub fn document(&self) -> String {
        let page = if self.has_public_page() { attribute("page", &self.page) } else { String::new() };
        let theme = self.settings.iter().find(|(name, _)| *name == "theme");
        format!(
            "<!doctype html>\n<html lang=\"{}\">\n<meta charset=\"utf-8\">\n<title>{}</title>\n\
             <meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n\
             <meta name=\"color-scheme\" content=\"{}\">\n<link rel=\"icon\" href=\"data:,\">\n\
             <style>body{{margin:0;font-family:system-ui}}main{{display:flex;flex-direction:column;height:100dvh}}\
             raft-playground{{flex:1;min-height:0}}p{{margin:.6em 1em}}</style>\n<main>\n{}</main>\n",
            language::tag(),
            escape_html(&self.title),
            theme.map_or("light dark", |(_, theme)| theme),
            self.element(&(page + " loading=\"eager\""), translated(NEEDS_SCRIPTS)),
        )
    }

    /// Wraps `script` and the `<raft-playground>` element in a `div`. This lets the snippet work in Markdown, which leaves a `div`
    /// unchanged up to the first empty line.
    fn block(&self, script: &str) -> String {
        let (address, mut title) = (self.address(), escape_html(&self.title));
        if self.has_public_page() && address.len() <= MAX_URL_LENGTH {
            title = format!("<a{}>{title}</a>", attribute("href", &address));
        }
        let fallback = format!("{title}<br>{}", translated(NEEDS_KIT));
        format!("<div>\n{script}{}</div>\n", self.element(&attribute("style", &self.style()), &fallback))
    }

    /// The HTML for the note and the custom element. `more` holds extra attributes, and `fallback` is the element's content. Both are
    /// inserted without escaping.
    fn element(&self, more: &str, fallback: &str) -> String {
        let mut attributes: String = self.attributes().map(|(name, value)| attribute(name, value)).collect();
        attributes += more;
        // The text goes in an attribute instead of a `<script>` element, because a script's content can't be escaped and some site
        // generators remove scripts.
        if let Reproduction::Text { text, .. } = &self.reproduction {
            attributes += " scenario=\"";
            for line in text.trim().lines().map(str::trim_end) {
                attributes.extend([if line.is_empty() { "&#10;" } else { "\n" }, &escape_html(line)]);
            }
            attributes += "\"";
        }
        format!("{}<raft-playground{attributes}>\n<p>{fallback}</p>\n</raft-playground>\n", self.note_html())
    }

    fn note_html(&self) -> String {
        if self.note.is_empty() { String::new() } else { format!("<p>{}</p>\n", escape_html(&self.note)) }
    }

    /// Whether `page`, the URL of the playground's own page, is a public web address that other people can open.
    fn has_public_page(&self) -> bool {
        self.page.starts_with("http") && !is_local(&self.page)
    }

    fn frame(&self) -> String {
        let Size { width, height } = self.size;
        let width = width.map_or_else(|| "100%".to_owned(), |width| width.to_string());
        let height = height.unwrap_or(FRAME_HEIGHT);
        let (address, title) = (escape_html(&self.address()), escape_html(&self.title));
        let note = self.note_html();
        format!(
            "{note}<iframe src=\"{address}\" title=\"{title}\" width=\"{width}\" height=\"{height}\" \
             style=\"border:0;max-width:100%\" loading=\"lazy\" allow=\"clipboard-write; fullscreen\"></iframe>\n"
        )
    }

    fn markdown(&self) -> String {
        // A parenthesis would end the URL too early in Markdown.
        let address = self.address().replace('(', "%28").replace(')', "%29");
        let words = if self.note.is_empty() { &self.title } else { &self.note };
        format!("[{}]({address})\n", escape_markdown(words))
    }

    fn address(&self) -> String {
        [&*self.page, "?", &query(self.all_settings(false))].concat()
    }
}

/// Whether this scenario text can be written in the `scenario` attribute. It must have several lines, because in a one-line value a
/// semicolon would end the statement.
pub fn fits(text: &str) -> bool {
    text.trim().contains('\n') && !text.contains('\0')
}

/// Formats an HTML attribute with a leading space. An empty value produces a boolean attribute, which means true.
fn attribute(name: &str, value: &str) -> String {
    if value.is_empty() { format!(" {name}") } else { format!(" {name}=\"{}\"", escape_html(value)) }
}

/// Escapes text for HTML content or an attribute. Also escapes `{`, because site generators would treat it as template syntax. `[` and
/// backticks are escaped because, in an indented block, site generators would treat them as Markdown links and code.
fn escape_html(text: &str) -> String {
    let entities = [
        ('&', "&amp;"),
        ('"', "&quot;"),
        ('<', "&lt;"),
        ('>', "&gt;"),
        ('{', "&#123;"),
        ('[', "&#91;"),
        ('`', "&#96;"),
    ];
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
