//! The cluster from one server's point of view. The picture of the cluster, the logs and the headline show this view instead of the real
//! state.

use std::rc::Rc;
use std::sync::Arc;

use experiment::Heard;
use language::{tr, translated};
use raft::{LogIndex, Message, Reason, ServerId, Term, Time};
use sim::{Host, Moment};

use super::belief::{Belief, Grounds};
use super::decision::{Comparison, Decision, ReceivedMessage, Side};
use super::knowledge::{Knowledge, Peer};
use super::variables::{Change, EntryId};
use crate::Player;
use crate::account::words::Voice;
use crate::account::{Episode, Kind};
use crate::names::entry_name;

/// The cluster from one server's point of view. The picture emphasizes what that server knows, and tones down everything else.
#[derive(PartialEq, Debug)]
pub struct Sight {
    /// What the server knows of the others.
    pub knowledge: Knowledge,
    /// The moment at which the server's details card, which shows this view, was opened.
    pub opened: Moment,
    /// What the server believes, or has decided.
    pub headline: String,
    /// The explanation below the headline.
    pub detail: String,
    /// What a screen reader hears after the headline.
    pub spoken: String,
    /// If the server is a leader: how many voters have an entry, as far as the leader knows.
    pub count: Option<Count>,
    /// The message that triggered the displayed decision.
    pub message: Option<Message>,
    /// The entries of the sender's log that `message` mentions.
    pub quoted: Vec<EntryId>,
    /// The log cells that the displayed decision is about.
    pub cells: Vec<ComparedCell>,
    /// The variables that the displayed decision changed.
    pub changes: Vec<Change>,
}

/// A cell in the table of logs, whose entry a server compared or counted to make a decision.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ComparedCell {
    /// The server whose log has the cell.
    pub server: ServerId,
    /// The log index of the cell.
    pub index: LogIndex,
    /// The label for this cell on the server's details card, such as *my last*. May be empty.
    pub label: String,
}

/// How many voters have an entry.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Count {
    /// The entry's term.
    pub term: Term,
    /// The text in the entry's log cell.
    pub name: String,
    /// The count as a row of dots: `(filled dots, total dots)`.
    pub share: (u32, u32),
    /// The count in words.
    pub words: String,
}

impl Sight {
    /// Describes the cluster from the point of view of the server that runs on `host`. If there is a `decision`, the result shows what the
    /// server compared to make that decision. Otherwise, it shows what the server currently knows.
    pub fn of(host: &Host, decision: Option<&Decision>, opened: Moment, player: &Player) -> Sight {
        let mut knowledge = Knowledge::of(host, &player.run);
        let Some(decision) = decision else {
            let detail = Grounds::of(host, &knowledge).words(host);
            return Sight {
                knowledge,
                opened,
                headline: Belief::of(host, player.world()).words(host.id()),
                spoken: detail.clone(),
                detail,
                count: host
                    .leading()
                    .and_then(|_| count(&Comparison::copies(host, host.log().last_index()), host)),
                message: None,
                quoted: Vec::new(),
                cells: Vec::new(),
                changes: Vec::new(),
            };
        };
        let message = decision.received.as_ref().and_then(|received| received.message());
        // The server has just received this message, so list the sender among the servers that it has heard from, even if the message is
        // from another term.
        if let Some(message) = message.filter(|message| knowledge.peer(message.from).is_none()) {
            let Heard { term, role, .. } = Heard::of(message, Time::ZERO);
            knowledge.heard.push(Peer { id: message.from, term, role });
        }
        let (headline, detail) = handled_message(decision, player).unwrap_or_else(|| decision.sentence());
        Sight {
            knowledge,
            opened,
            headline,
            detail,
            spoken: spoken(decision),
            count: decision.main().checks.iter().find_map(|check| count(&check.comparison, host)),
            message: message.cloned(),
            quoted: decision.received.as_ref().map_or_else(Vec::new, ReceivedMessage::quoted),
            cells: cells(decision),
            changes: decision.changes.clone(),
        }
    }

    /// The `Sight` for the current step of a figure (a recorded run with captions), if the figure's author chose a server's point of view.
    /// Computing a `Sight` requires a replay, so `earlier` is reused if it is for the same moment and server.
    pub fn of_figure(player: &Player, earlier: Option<Rc<Sight>>) -> Option<Rc<Sight>> {
        let host = player.world().host(player.viewpoint()?)?;
        let now = player.run.moment();
        let kept = earlier.filter(|sight| sight.opened == now && sight.knowledge.server == host.id());
        kept.or_else(|| {
            let decision = Decision::latest(&player.run).filter(|decision| decision.server == host.id());
            Some(Rc::new(Sight::of(host, decision.as_ref(), now, player)))
        })
    }
}

/// If `decision` is about a message that the visitor manipulated, for example by delaying it, returns the headline and the detail line that
/// the run's summary has for that message. This way, the *Step* button shows the same text as the *Play* button.
fn handled_message(decision: &Decision, player: &Player) -> Option<(String, String)> {
    let is_it = |episode: &&Arc<Episode>| {
        matches!(episode.kind, Kind::Message(_)) && episode.end == Some(decision.moment)
    };
    let words = player.account()?.episodes().rfind(is_it)?.words(&player.run, Voice::Visitor);
    Some((words.headline, words.detail))
}

fn count(copies: &Comparison, leader: &Host) -> Option<Count> {
    let Comparison::Copies { index, members, .. } = copies else { return None };
    let entry = leader.log().entry(*index)?;
    let counted = copies.counted();
    let is_quorum = members.is_quorum(counted);
    let is_committed = *index <= leader.last_commit_index();
    // A new leader's matchIndex begins at 0, so it may count too few copies of an entry that it knows to be committed (Figure 2).
    let needs_no_count = is_committed && !is_quorum;
    // A joint configuration needs two majorities. A single row of dots would suggest that one is enough, so show no dots.
    let dots = if members.is_joint() || needs_no_count { 0 } else { members.voters.len() };
    let numbers = tr!("{} counts {}", leader.id(), copies.numbers());
    let words = match () {
        () if needs_no_count => tr!("{} knows that it's committed", leader.id()),
        () if is_committed => numbers + translated(", committed"),
        () if counted.is_empty() && leader.disk().writing() > 0 => tr!("{} is saving it", leader.id()),
        () if entry.term < leader.term() => {
            tr!("{} counts {}", leader.id(), tr!("{} of {}", counted.len(), members.voters.len()))
                + translated(", but its term is old")
        }
        () => numbers,
    };
    Some(Count { term: entry.term, name: entry_name(entry), share: (counted.len(), dots), words })
}

/// The log cells that the server compared or counted. If there are none, the cell of the entry that the decision is about.
fn cells(decision: &Decision) -> Vec<ComparedCell> {
    let ruling = decision.main();
    let plain = |server, index: LogIndex| ComparedCell { server, index, label: String::new() };
    let labeled = |server, side: Side| Some(ComparedCell { label: side.label, ..plain(server, side.index?) });
    let mut cells = Vec::new();
    for comparison in ruling.deciding_checks().into_iter().map(|check| &check.comparison) {
        if let Comparison::Copies { index, .. } = comparison {
            cells.extend(comparison.counted().iter().map(|server| plain(server, *index)));
        } else if let Some((mut pair, sender)) = comparison.pair().zip(decision.sender()) {
            if let Reason::DeletedConflict { .. } = ruling.reason {
                pair.own.label = tr!("replaced");
            }

            cells.extend(labeled(decision.server, pair.own));
            cells.extend(labeled(sender, pair.theirs));
        }
    }
    if cells.is_empty() {
        cells.extend(ruling.entry.as_ref().map(|entry| plain(decision.server, entry.index)));
    }
    cells
}

/// The text for screen readers: the comparisons of a decision, followed by its verdict.
fn spoken(decision: &Decision) -> String {
    let mut sentences = Vec::new();
    for check in decision.main().deciding_checks() {
        sentences.extend([check.comparison.question(), tr!("{}.", check.comparison.numbers())]);
        sentences.extend(check.is_skipped.then(|| tr!("{}.", translated("skipped"))));
    }
    sentences.push(tr!("{}.", decision.main().verdict().1));
    sentences.join(language::gap())
}
