//! The explanation that is currently displayed: the causes and effects of an event, or the evidence that a guarantee was violated.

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

/// The maximum number of events to replay when collecting the evidence for a violation. The history always has a saved copy of the state
/// within this many events, from which the replay can start.
const MAX_EVENTS: u64 = 20_000;

/// The explanation that is currently displayed.
#[derive(Default)]
pub enum Spotlight {
    /// No explanation is displayed.
    #[default]
    Off,
    /// The causes and effects of an event.
    Story(Box<Story>, Collector),
    /// Waits for the run to reach this moment, and then shows the evidence for a violation. The `Option` is the index of the violation, and
    /// `None` means the latest violation.
    Awaited(Moment, Option<usize>, Collector),
    /// Why a guarantee is broken on this branch.
    Evidence(Box<Evidence>, BranchId, Highlight),
}

/// A pointer to the function that collects an explanation. It is stored in the `Spotlight` value so that only the lazy chunks that create
/// explanations include that code.
#[derive(Clone, Copy)]
pub struct Collector(fn(&mut Spotlight, &Experiment));

impl Spotlight {
    /// A spotlight that shows the evidence for a violation as soon as the run reaches `moment`. `index` selects the violation, and `None`
    /// means the latest violation.
    pub fn awaiting(moment: Moment, index: Option<usize>) -> Spotlight {
        Spotlight::Awaited(moment, index, Collector(Spotlight::collect))
    }

    /// The event whose causes and effects are shown.
    pub fn story(&self) -> Option<&Story> {
        if let Spotlight::Story(story, _) = self { Some(story) } else { None }
    }

    /// The evidence that is currently displayed, if any.
    pub fn evidence(&self) -> Option<&Evidence> {
        if let Spotlight::Evidence(found, ..) = self { Some(found) } else { None }
    }

    /// The servers and messages that are involved in the explanation.
    pub fn highlight(&self) -> &Highlight {
        static NOTHING: Highlight = Highlight::NOTHING;
        match self {
            Spotlight::Story(story, _) => &story.highlight,
            Spotlight::Evidence(.., highlight) => highlight,
            Spotlight::Off | Spotlight::Awaited(..) => &NOTHING,
        }
    }

    /// Builds the requested explanation once the run reaches the moment that is to be explained. Hides the explanation if the run has
    /// switched to another branch.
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
    /// Shows the causes and effects of an event. `number` is the event's number in the feed, if known. Call this before rewinding to the
    /// event, because its effects are only known at a later moment.
    pub fn explain(&mut self, moment: Moment, number: Option<u64>) {
        let story = Box::new(Story::new(&self.run, moment, number));
        self.inspection.spotlight = Spotlight::Story(story, Collector(Spotlight::collect));
    }

    /// Shows the causes and effects of an event as a session's sender saw them, without leaving the current moment.
    pub fn reopen_causes(&mut self, moment: Moment, number: Option<u64>) {
        let mut run = self.run.clone();
        run.seek(run.end());
        let mut story = Box::new(Story::new(&run, moment, number));
        run.seek(moment);
        story.visit(&run);
        self.inspection.spotlight = Spotlight::Story(story, Collector(Spotlight::collect));
    }

    /// Shows the evidence that the guarantee with the id `property` breaks at `moment`, without leaving the current moment.
    pub fn reopen_evidence(&mut self, moment: Moment, property: &str) {
        let mut run = self.run.clone();
        run.seek(moment);
        let violations = run.judges().violations();
        if let Some(index) = violations.iter().rposition(|verdict| verdict.property.id() == property) {
            self.inspection.spotlight = Spotlight::awaiting(moment, Some(index));
            self.inspection.spotlight.sync(&run);
        }
    }

    /// Goes to an event, and shows its causes and effects.
    pub fn go_and_explain(&mut self, moment: Moment, number: Option<u64>) {
        self.explain(moment, number);
        self.go_to_moment(moment);
    }

    /// The sentence that is shown above the cluster and describes an event. If the visitor jumped to an event in the event list, that event
    /// takes priority over other events at the same moment.
    pub fn headline(&self) -> Option<&Sentence> {
        let chosen = self.inspection.spotlight.story().filter(|story| story.moment == self.run.moment());
        chosen.and_then(|story| story.sentence.as_ref()).or_else(|| self.caption.shown())
    }
}
