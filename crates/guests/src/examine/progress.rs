//! Finds work that a leader leaves undone, although its followers keep replying.

use std::collections::BTreeMap;

use raft::{Duration, LogIndex, Rule, ServerId, Time};
use sim::{Report, Says, SeenRole};

use super::Doubt;
use super::history::{Message, last_index, last_new, term_at};

/// A server may put work off. After this many rounds, it has had its chance.
const PATIENCE: u32 = 8;
/// The shortest pause between two rounds, so that a burst of messages counts once. A program may also drop a reply that takes
/// longer than this.
const ROUND: Duration = Duration::from_millis(50);

/// Counts the exchanges of messages in which something wasn't done.
#[derive(Clone, Copy, Default)]
pub(super) struct Rounds {
    count: u32,
    ended: Option<Time>,
}

impl Rounds {
    pub(super) const UNLESS: &'static str =
        "your program puts this off for more than eight round trips on purpose";

    pub(super) fn add(&mut self, began: Time, ended: Time) {
        if ended.since(began) < ROUND && self.ended.is_none_or(|previous| previous + ROUND <= began) {
            *self = Rounds { count: self.count + 1, ended: Some(ended) };
        }
    }

    pub(super) fn are_enough(self) -> bool {
        PATIENCE < self.count
    }
}

/// What a leader has heard from its followers in its term.
#[derive(Default)]
pub(super) struct Followers {
    all: BTreeMap<ServerId, Follower>,
    /// The leader's `commitIndex` after the previous reply.
    commit: Option<LogIndex>,
}

#[derive(Default)]
struct Follower {
    /// The latest exchange: `prevLogIndex`, whether the request had entries, and whether the follower accepted it.
    latest: (LogIndex, bool, bool),
    confirmed: LogIndex,
    /// Rounds in which that exchange was repeated, although the follower lacks entries.
    stalled: Rounds,
    /// Rounds in which it has confirmed an entry of this term, since `commitIndex` last rose.
    uncommitted: Rounds,
    /// A committed index that the follower has, and the rounds in which it wasn't told so.
    uninformed: Option<(LogIndex, Rounds)>,
}

impl Followers {
    /// Notes a reply that a server has handled in `report`, and checks the rules for leaders (Figure 2).
    pub(super) fn note_reply(
        &mut self,
        report: &Report,
        reply: Message<'_>,
        servers: usize,
    ) -> Option<Doubt> {
        let (Report { server, at, line, after: leader, .. }, peer) = (report, reply.from);
        let (request, handling) = reply.answers?;
        let (
            &Says::AppendEntries { prev_log_index, ref entries, leader_commit, .. },
            &Says::Appended { success, .. },
        ) = (&request.says, &reply.letter.says)
        else {
            return None;
        };
        if leader.role != Some(SeenRole::Leader) || leader.term != Some(request.term) {
            return None;
        }
        if std::mem::replace(&mut self.commit, leader.commit) != leader.commit {
            self.all.values_mut().for_each(|follower| follower.uncommitted = Rounds::default());
        }
        let follower = self.all.entry(peer).or_default();
        let covered = last_new(prev_log_index, entries);
        let exchange = (prev_log_index, prev_log_index < covered, success);
        let is_up_to_date = success && last_index(leader).is_none_or(|last| last <= prev_log_index);
        if std::mem::replace(&mut follower.latest, exchange) != exchange || is_up_to_date {
            follower.stalled = Rounds::default();
        }
        follower.stalled.add(handling.at, *at);
        follower.uninformed.take_if(|(index, _)| *index <= leader_commit);
        if success && let Some(commit) = leader.commit {
            follower.confirmed = follower.confirmed.max(covered);
            if commit < covered && term_at(leader, covered) == leader.term {
                follower.uncommitted.add(handling.at, *at);
            }
            // A leader may name only those committed entries that this follower has, as etcd does.
            let due = commit.min(prev_log_index);
            if leader_commit < due {
                follower.uninformed.get_or_insert((due, Rounds::default())).1.add(handling.at, *at);
            }
        }
        let (kind, rule, what, detail) = follower.lapse(peer).or_else(|| self.uncommitted(servers))?;
        let headline = format!("{server} {what}");
        Some(Doubt { kind, line: Some(*line), headline, detail, rule, unless: Rounds::UNLESS })
    }

    fn uncommitted(&self, servers: usize) -> Option<Lapse> {
        let waiting = self.all.values().filter(|follower| follower.uncommitted.are_enough());
        let index = waiting.clone().map(|follower| follower.confirmed).min()?.0;
        (servers < 2 * (waiting.count() + 1)).then(|| {
            let what = format!("doesn't commit entry {index}, although a majority has confirmed it");
            let detail =
                "A leader commits an entry of its term once a majority has it, including the leader.";
            ("NoCommit", Rule::Leaders4, what, detail)
        })
    }
}

/// The kind of a doubt, its rule, what the leader does, and what it should do.
type Lapse = (&'static str, Rule, String, &'static str);

impl Follower {
    fn lapse(&self, peer: ServerId) -> Option<Lapse> {
        if self.uninformed.is_some_and(|(_, rounds)| rounds.are_enough()) {
            let what = format!("keeps sending {peer} a `leaderCommit` below its own `commitIndex`");
            let detail = "Followers learn from this field which entries are committed.";
            return Some(("LowLeaderCommit", Rule::Leaders3, what, detail));
        }
        if !self.stalled.are_enough() {
            return None;
        }
        let (LogIndex(previous), has_entries, is_accepted) = self.latest;
        let next = previous.saturating_add(1);
        let (what, detail) = match (is_accepted, has_entries) {
            (false, _) => (
                format!("keeps sending `prevLogIndex` {previous}, which {peer} refuses"),
                "After a refusal, a leader lowers the follower's nextIndex, and tries again.",
            ),
            (true, false) => (
                format!("doesn't send entry {next} to {peer}, which keeps replying"),
                "A leader sends each follower the entries from its nextIndex on.",
            ),
            (true, true) => (
                format!("keeps sending entry {next}, which {peer} has confirmed"),
                "After a success, a leader updates the follower's nextIndex and matchIndex.",
            ),
        };
        Some(("Stalled", Rule::Leaders3, what, detail))
    }
}
