//! Side effects that features ask for.

use player::{Player, Selected, SessionSource};
use raft::Flaw;
use web_sys::HtmlElement;
use yew::Callback;

use crate::link::SessionLink;

/// A side effect; the app carries it out.
#[derive(Clone, PartialEq, Eq, Debug)]
#[allow(unpredictable_function_pointer_comparisons, reason = "only tests compare side effects")]
pub enum SideEffect {
    /// Move the focus after the next rendering.
    Focus(Focus),
    /// Choose a random seed and start with it.
    RandomSeed,
    /// Copy a text to the clipboard and report the result.
    Copy(String),
    /// Save a file.
    Save(Download),
    /// Complete a file and save it with this function, which reports a failure as a sentence. A part brings it.
    SaveWith(fn(&HtmlElement, &Download, Callback<&'static str>), Download),
    /// Run code of a part, such as saving a picture.
    OfPart(PartEffect),
    /// Make a link for a session.
    Pack(String),
    /// Unpack the session of a link.
    Unpack(SessionSource, SessionLink),
    /// Let the visitor choose a file, and read it.
    PickFile,
    /// Let the visitor choose a progress file, and load it.
    PickProgress,
    /// Remember the visitor's preferences for all playgrounds on this site.
    SavePreferences(String),
    /// Fill the screen, or stop doing so.
    FullScreen(bool),
    /// Remember what the visitor has learned.
    SaveProgress,
    /// Call a function that uses the browser's storage, with this text. A part brings it, so the main bundle doesn't have its code.
    UseStorage(fn(&mut Player, &str) -> Option<SideEffect>, String),
    /// Let the background worker do a piece of work ([`job`](crate::features::experiments::job)), and pass on its answer
    /// with this number.
    Request(u64, String),
    /// Stop the background worker.
    StopWorker,
    /// Reload the host page, and continue the run there.
    Reload,
    /// Replace the address in the address bar.
    ReplaceAddress(String),
    /// Let these statements happen to a learner's servers, now.
    ActOnGuests(Vec<String>),
    /// Reply to the host request with this number, with its results or an error.
    Answer(u64, Result<Vec<String>, String>),
}

/// Something that can have the focus.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Focus {
    /// A server or a message.
    On(Selected),
    /// The first control in the open card.
    Card,
    /// The field in the card of *You*.
    Request,
    /// The console, at this position in UTF-16 units.
    Console(u32),
    /// The first part of the evidence of a broken guarantee.
    Evidence,
    /// The switch of a flaw.
    Flaw(Flaw),
    /// A part of the scenario text, in UTF-16 units.
    Text {
        /// Its line number, from 1.
        line: u32,
        /// Where it begins.
        from: u32,
        /// Where it ends.
        until: u32,
    },
    /// The playground itself.
    Root,
    /// What had the focus before the playground moved it.
    Back,
    /// The open dialog. Nothing else can be used while it is open.
    Dialog,
    /// The button of a control, by its id.
    Control(&'static str),
    /// The open panel, or its search field.
    Panel,
    /// The open tab of the drawer.
    Drawer,
    /// The possible answers to the open question.
    Answers,
    /// The field for the votes of a class.
    Votes,
    /// The heading of the library, or its search field if it has nothing else.
    Library,
    /// The current step of the lesson.
    Lesson,
    /// What the visitor can do next, or the heading of a page without a cluster.
    Turn,
}

/// A file for the visitor to save.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Download {
    /// Its name: *raft-playground.raft*.
    pub name: String,
    /// Its media type: *text/plain*.
    pub kind: &'static str,
    /// Its contents.
    pub text: String,
}

/// A picture of the page for the visitor to save.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Picture {
    /// Selects its SVG element. The first match is used.
    pub selector: &'static str,
    /// Its file name without the extension: *raft-stage*.
    pub name: String,
    /// Its format.
    pub form: PictureFormat,
}

/// A side effect that a part brings. It gets the root of the playground, and reports a failure as a sentence.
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
    /// A bitmap that is fine enough for a slide.
    Png,
    /// Pages with bitmaps that are fine enough for print.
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
