//! What is explained: the causes and effects of an event, or the evidence of a broken guarantee.

mod evidence;
mod highlight;
mod story;

use experiment::{Evidence, Experiment};
use scenario::Sentence;
use sim::{BranchId, Moment};

use crate::Player;

pub use evidence::{broken, broken_later, moment_of};
pub use highlight::Highlight;
pub use story::{Cause, Story};

/// The most events to replay for the evidence. No snapshot of the run is further away.
const MAX_EVENTS: u64 = 20_000;

/// What is explained.
#[derive(Default)]
pub enum Spotlight {
    /// Nothing.
    #[default]
    Off,
    /// An event.
    Story(Box<Story>, Collector),
    /// The guarantee that breaks at this moment, once the cursor is there: the violation with this index, or the latest one.
    Awaited(Moment, Option<usize>, Collector),
    /// Why a guarantee is broken on this branch.
    Evidence(Box<Evidence>, BranchId, Highlight),
}

/// The code that collects an explanation. The value brings it along, so only the parts that explain have it.
#[derive(Clone, Copy)]
pub struct Collector(fn(&mut Spotlight, &Experiment));

impl Spotlight {
    /// The evidence of the guarantee that breaks at this moment, once the cursor is there.
    pub fn awaiting(moment: Moment, index: Option<usize>) -> Spotlight {
        Spotlight::Awaited(moment, index, Collector(Spotlight::collect))
    }

    /// The event whose causes and effects are shown.
    pub fn story(&self) -> Option<&Story> {
        if let Spotlight::Story(story, _) = self { Some(story) } else { None }
    }

    /// The open evidence.
    pub fn evidence(&self) -> Option<&Evidence> {
        if let Spotlight::Evidence(found, ..) = self { Some(found) } else { None }
    }

    /// The servers and messages that take part.
    pub fn highlight(&self) -> &Highlight {
        static NOTHING: Highlight = Highlight::NOTHING;
        match self {
            Spotlight::Story(story, _) => &story.highlight,
            Spotlight::Evidence(.., highlight) => highlight,
            Spotlight::Off | Spotlight::Awaited(..) => &NOTHING,
        }
    }

    /// Collects what is explained when the cursor has reached it, and goes off on another branch.
    pub(crate) fn sync(&mut self, run: &Experiment) {
        match *self {
            Spotlight::Story(_, Collector(collect)) | Spotlight::Awaited(.., Collector(collect)) => {
                collect(self, run)
            }
            Spotlight::Evidence(_, branch, _) if branch != run.branch().id() => *self = Spotlight::Off,
            Spotlight::Evidence(..) | Spotlight::Off => {}
        }
    }

    fn collect(&mut self, run: &Experiment) {
        let here = run.branch().id();
        match self {
            Spotlight::Story(story, _) if story.branch == here => story.visit(run),
            Spotlight::Awaited(moment, ..) if moment.events != run.moment().events => {}
            Spotlight::Awaited(_, index, _) => {
                let violations = run.judges().violations();
                let verdict = index.map_or(violations.last(), |index| violations.get(index));
                *self = verdict.map_or(Spotlight::Off, |verdict| {
                    let found = run.evidence(verdict, MAX_EVENTS);
                    let highlight = evidence::highlight(&found);
                    Spotlight::Evidence(Box::new(found), here, highlight)
                });
            }
            _ => *self = Spotlight::Off,
        }
    }
}

impl Player {
    /// Shows the causes and effects of an event. The number is the one in the feed, if known. The effects are only known
    /// later, so this comes before going there.
    pub fn explain(&mut self, moment: Moment, number: Option<u64>) {
        let story = Box::new(Story::new(&self.run, moment, number));
        self.inspection.spotlight = Spotlight::Story(story, Collector(Spotlight::collect));
    }

    /// Goes to an event, and shows its causes and effects.
    pub fn go_and_explain(&mut self, moment: Moment, number: Option<u64>) {
        self.explain(moment, number);
        self.go_to_moment(moment);
    }

    /// The event above the cluster. If the visitor has gone to one in the list, it is that one, because others may have
    /// happened at the same moment.
    pub fn headline(&self) -> Option<&Sentence> {
        let chosen = self.inspection.spotlight.story().filter(|story| story.moment == self.run.moment());
        chosen.and_then(|story| story.sentence.as_ref()).or_else(|| self.caption.shown())
    }
}
