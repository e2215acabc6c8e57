//! Side effects that features ask for.

use player::{Player, Selected, SessionSource};
use raft::Flaw;
use web_sys::HtmlElement;
use yew::Callback;

use crate::drafts::Drafts;
use crate::link::SessionLink;

/// A side effect; the app carries it out.
#[derive(Clone, PartialEq, Eq, Debug)]
#[allow(unpredictable_function_pointer_comparisons, reason = "only tests compare side effects")]
pub enum SideEffect {
    /// Move the focus after the next rendering.
    Focus(Focus),
    /// Choose a random seed, and start a new run with that seed.
    RandomSeed,
    /// Copy a text to the clipboard and report the result.
    Copy(String),
    /// Save a file.
    Save(Download),
    /// Call the given function, which finishes building the file and saves it. The function's code is in a lazy chunk. It reports a failure
    /// by passing a message to the callback.
    SaveWith(fn(&HtmlElement, &Download, Callback<&'static str>), Download),
    /// Run a function from a lazily loaded chunk, for example to save a picture.
    OfPart(PartEffect),
    /// Build a shareable link that contains this saved run (session).
    Pack(String),
    /// Decompress the saved run (session) in this link, and open it.
    Unpack(SessionSource, SessionLink),
    /// Let the visitor choose a file, and read it.
    PickFile,
    /// Let the visitor choose a progress file, and load it.
    PickProgress,
    /// Remember the visitor's preferences for all playgrounds on this site.
    SavePreferences(String),
    /// Enter (`true`) or leave (`false`) full-screen mode.
    FullScreen(bool),
    /// Save the visitor's learning progress in the browser's storage.
    SaveProgress,
    /// Save the drafts that have changed.
    SaveDrafts,
    /// Call the given function, which stores the given figure and returns whether that has worked. Its code is in a lazy chunk.
    SaveFigure(fn(&Drafts, u32, &str) -> bool, u32, String),
    /// Call the given function, which uses the browser's storage, with the given string. The function is passed as a pointer so that its
    /// code stays in a lazily loaded chunk, out of the main bundle.
    UseStorage(fn(&mut Player, &str) -> Option<SideEffect>, String),
    /// Have the background worker do a piece of work ([`job`](crate::features::experiments::job)). The number identifies the request, and
    /// comes back with the answer.
    Request(u64, String),
    /// Stop the background worker.
    StopWorker,
    /// Reload the host page, and continue the current run after the reload.
    Reload,
    /// Replace the URL in the address bar with this link.
    ReplaceAddress(String),
    /// Apply these scenario statements, at the current moment, to the servers that run a learner's own Raft code.
    ActOnGuests(Vec<String>),
    /// Reply to a request from the host page. Contains the request's id, and either the results or an error.
    Answer(u64, Result<Vec<String>, String>),
}

/// Something that can have the focus.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Focus {
    /// A server or a message.
    On(Selected),
    /// The open menu of a server or a message, as a whole.
    Menu,
    /// The first control in the open menu or card.
    Card,
    /// The field in which the visitor types a request. It is in the card for the visitor's own client, which is labeled *You*.
    Request,
    /// The console's input, with the caret at this offset in UTF-16 code units.
    Console(u32),
    /// The first item in the evidence for a broken guarantee.
    Evidence,
    /// The switch that turns this flaw (a deliberate bug) on or off.
    Flaw(Flaw),
    /// A selection in the scenario editor.
    Text {
        /// The number of the line to scroll to, starting at 1.
        line: u32,
        /// The start of the selection, as an offset into the text in UTF-16 code units.
        from: u32,
        /// The end of the selection, as an offset into the text in UTF-16 code units.
        until: u32,
    },
    /// The playground itself.
    Root,
    /// The element that had the focus before the playground moved the focus.
    Back,
    /// The open dialog. Nothing else can be used while it is open.
    Dialog,
    /// The button of a control, by its id.
    Control(&'static str),
    /// The open panel, or its search field.
    Panel,
    /// The selected tab in the *Details* drawer.
    Drawer,
    /// The possible answers to the open question.
    Answers,
    /// The input in which a presenter enters the votes of a class.
    Votes,
    /// The heading of the lesson library. While the library shows only a search, the search field gets the focus instead.
    Library,
    /// The current step of the lesson.
    Lesson,
    /// The place where the visitor is expected to act next: the open question or task, or else the main button. On a page without a
    /// cluster, the page's heading gets the focus.
    Turn,
}

/// A file for the visitor to save.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Download {
    /// The file name, such as *raft-playground.raft*.
    pub name: String,
    /// The media type, such as *text/plain*.
    pub kind: &'static str,
    /// The contents of the file.
    pub text: String,
}

/// A picture of the page for the visitor to save.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Picture {
    /// The CSS selector of the picture's SVG element. The first match is used.
    pub selector: &'static str,
    /// The file name without its extension, such as *raft-stage*.
    pub name: String,
    /// The file format to save the picture in.
    pub form: PictureFormat,
}

/// A side effect whose code is in a lazy chunk. It receives the playground's root element and a callback for a failure message.
#[derive(Clone, PartialEq, Debug)]
pub struct PartEffect(pub(crate) Callback<(HtmlElement, Callback<&'static str>)>);

impl Eq for PartEffect {}

impl SideEffect {
    pub(crate) fn of_part(run: impl Fn(HtmlElement, Callback<&'static str>) + 'static) -> SideEffect {
        SideEffect::OfPart(PartEffect(Callback::from(move |(root, notify)| run(root, notify))))
    }
}

/// The format of a picture.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum PictureFormat {
    /// A vector image.
    Svg,
    /// A bitmap with a high enough resolution for a slide.
    Png,
    /// A document whose pages are bitmaps with a high enough resolution for printing.
    Pdf,
}

impl PictureFormat {
    pub(crate) fn extension(self) -> &'static str {
        match self {
            PictureFormat::Svg => "svg",
            PictureFormat::Png => "png",
            PictureFormat::Pdf => "pdf",
        }
    }
}

/// The CSS selector of a server or a message in the picture.
pub(crate) fn selector_of(selected: Selected) -> String {
    match selected {
        Selected::Server(server) => format!("[data-server='{}']", server.number()),
        Selected::Message(id) => format!("[data-message='{}']", id.0),
    }
}
