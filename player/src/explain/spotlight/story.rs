//! The causes and effects of an event.

use experiment::{Connection, Experiment};
use language::tr;
use scenario::Sentence;
use sim::{BranchId, Endpoint, MessageId, Moment};

use super::highlight::Highlight;
use crate::explain::caption::{arrived, headline_at, sentence_at};
use crate::text;

/// The causes and effects of an event.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Story {
    /// The moment after the event.
    pub moment: Moment,
    /// The branch of the run on which the event happened.
    pub branch: BranchId,
    /// The event's number in the run's event feed, if known.
    pub number: Option<u64>,
    /// The event's text in the event list; `None` for technical events that have no text.
    pub sentence: Option<Sentence>,
    /// The event's causes, oldest first.
    pub causes: Vec<Cause>,
    /// The event's effects that were known when the visitor asked for the explanation, oldest first.
    consequences: Vec<Cause>,
    /// Whether the run has been at the event's moment since the visitor asked for the explanation.
    visited: bool,
    /// The highlights in the picture of the cluster. Empty until `visited` is set.
    pub(super) highlight: Highlight,
}

/// A cause or an effect.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Cause {
    /// The moment after the cause or effect; `None` for a message that is still in flight.
    pub moment: Option<Moment>,
    /// The message that links the cause to its effect; `None` if the link is a disk write.
    pub message: Option<MessageId>,
    /// The sender and the receiver. For a disk write, both are the same server.
    pub ends: [Endpoint; 2],
    /// A short description.
    pub words: String,
}

impl Story {
    /// The most effects that are shown. A leader's heartbeats go to up to eight servers.
    const MAX_EFFECTS: usize = 8;

    /// The causes and effects that are known at the current moment.
    pub(crate) fn new(run: &Experiment, moment: Moment, number: Option<u64>) -> Story {
        let sentence = match number {
            Some(number) => {
                run.feed().latest(true).find(|item| item.number == number).and_then(text::sentence)
            }
            None => sentence_at(run.feed(), moment, None),
        };
        Story {
            moment,
            branch: run.branch().id(),
            number,
            sentence,
            causes: causes_of(run, moment),
            consequences: effects_of(run, moment),
            visited: false,
            highlight: Highlight::default(),
        }
    }

    /// Collects the causes once the run has reached the event's moment.
    pub(super) fn visit(&mut self, run: &Experiment) {
        if self.visited || run.moment() != self.moment {
            return;
        }
        self.visited = true;
        self.causes = causes_of(run, self.moment);
        self.sentence = self.sentence.take().or_else(|| sentence_at(run.feed(), self.moment, None));
        self.highlight = self.on_stage(run);
    }

    /// The effects that are known by now.
    pub fn consequences(&self, run: &Experiment) -> Vec<Cause> {
        let mut steps = effects_of(run, self.moment);
        for step in &mut steps {
            // After a rewind, a message can be in flight again although its effect is already known. Use the effect that was saved earlier.
            let is_same = |known: &&Cause| known.message == step.message && known.moment.is_some();
            if step.moment.is_none()
                && let Some(known) = self.consequences.iter().find(is_same)
            {
                step.clone_from(known);
            }
        }
        if steps.is_empty() { self.consequences.clone() } else { steps }
    }

    /// The servers and messages to highlight in the picture of the cluster. Each message gets the same number as in the list of causes and
    /// effects.
    fn on_stage(&self, run: &Experiment) -> Highlight {
        let mut highlight = Highlight::default();
        let here = self.causes.len();
        let numbered = self.causes.iter().zip(1..);
        let after = self.consequences(run);
        for (step, number) in numbered.chain(after.iter().zip(here as u32 + 2..)) {
            for end in step.ends {
                if let Endpoint::Server(server) = end {
                    highlight.servers.insert(server);
                }
            }
            match step.message.filter(|id| run.world().flight(*id).is_some()) {
                Some(id) => highlight.messages.push((id, number)),
                None => highlight.arrows.push((step.ends[0], step.ends[1], number)),
            }
        }
        highlight
    }
}

fn causes_of(run: &Experiment, moment: Moment) -> Vec<Cause> {
    let mut was_disk = false;
    let step = |link: Connection| Cause {
        moment: link.moment,
        message: link.message,
        ends: [link.from, link.to],
        words: {
            let from_disk = std::mem::replace(&mut was_disk, link.message.is_none());
            headline_at(run.feed(), link.moment, Some(link.to)).unwrap_or_else(|| sent(&link, from_disk))
        },
    };
    run.chain(moment).into_iter().map(step).collect()
}

fn effects_of(run: &Experiment, moment: Moment) -> Vec<Cause> {
    let step = |link: Connection| {
        let flight = link.message.and_then(|id| run.world().flight(id));
        let words = match (link.moment, flight) {
            (None, Some(flight)) => text::packet(&flight.packet),
            _ => headline_at(run.feed(), link.moment, None).unwrap_or_else(|| arrived(&link)),
        };
        Cause { moment: link.moment, message: link.message, ends: [link.from, link.to], words }
    };
    run.consequences(moment).into_iter().take(Story::MAX_EFFECTS).map(step).collect()
}

/// A fallback description for an event that has no sentence in the event list. An example is the end of a disk write that a message had to
/// wait for.
fn sent(link: &Connection, from_disk: bool) -> String {
    let (from, to) = (text::endpoint(link.from), text::endpoint(link.to));
    match link.message {
        Some(_) if from_disk => tr!("{from} has written this to disk and tells {to}"),
        Some(_) => tr!("{from} sends a message to {to}"),
        None => tr!("{from} starts writing to disk"),
    }
}
