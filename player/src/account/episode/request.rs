//! The episodes of client requests. An episode is a stretch of a run that is about one thing. The run's `chronicle` already keeps a
//! `Receipt` with each request's result (`Fate`). The episode adds the steps that led to that result.

use experiment::{Fate, ObservedStep, Receipt};
use raft::{LogIndex, ReadProof, Reason, ServerId, ServerSet};
use sim::{Action, ClusterAction, EventKind, Moment};

use super::actions::Deed;
use super::{Cause, Episode, Kind, Milestone};
use crate::account::{Account, Copies, outlook, reasons};

/// A client that retries automatically can add any number of entries to a log, so a request keeps only this many of its latest retries.
const MAX_RETRIES: usize = 8;

/// A write or a read.
#[derive(Clone, PartialEq, Debug)]
pub struct Request {
    /// The client's request and its result so far.
    pub receipt: Receipt,
    /// The first commit of an entry for this request. A request that was retried can have several entries.
    pub commit: Option<Commit>,
    /// The additional entries that were committed for this request because the client retried it.
    pub retries: Vec<Retry>,
    /// The messages between servers that replicated this request.
    pub copies: Copies,
    /// The followers to which the leader has sent the request's entry.
    pub sent_to: ServerSet,
    /// How many times the leader resent the entry to a follower before the entry was committed.
    pub resends: u32,
    /// The servers that have stored the entry at some time.
    pub stored_by: ServerSet,
    /// The leader that overwrote the request's entry with an entry from its own log.
    pub replaced_by: Option<ServerId>,
    /// For a read, how the leader confirmed that it was still the leader before it answered.
    pub confirmation: Option<Confirmation>,
    /// Whether the request was blocked after the latest step, which means that it couldn't finish without an intervention (see
    /// `Outlook::is_blocked`).
    was_blocked: bool,
}

/// How a leader confirmed that it was still the leader before it answered a read (§8).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Confirmation {
    /// These followers replied to a message that the leader sent after the read had arrived.
    Replies(ServerSet),
    /// The leader's lease was still valid (thesis 6.4.1).
    Lease,
    /// The leader skipped the check because of a flaw (a deliberate bug).
    Skipped,
}

impl Confirmation {
    fn of(proof: ReadProof, leader: &sim::Host) -> Option<Confirmation> {
        Some(match proof {
            ReadProof::Round(round) => {
                let (_, leader) = leader.leading()?;
                let replied = leader.followers().filter(|(_, progress)| progress.round >= round);
                Confirmation::Replies(replied.map(|(follower, _)| follower).collect())
            }
            ReadProof::Lease { .. } => Confirmation::Lease,
            ReadProof::Nothing => Confirmation::Skipped,
        })
    }
}

/// How a write was committed.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Commit {
    /// When the write was committed.
    pub moment: Moment,
    /// The leader that committed the write.
    pub leader: ServerId,
    /// The index of the write's entry.
    pub index: LogIndex,
    /// The voters that had stored the entry, as far as the leader knew.
    pub holders: ServerSet,
    /// The total number of voters.
    pub voters: u32,
}

/// A duplicate log entry that was created by retrying a write. The duplicate is only recorded once some server's state machine gets to it
/// in the log.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Retry {
    /// The first moment at which any server's state machine got to the duplicate entry.
    pub moment: Moment,
    /// The index of the entry.
    pub index: LogIndex,
    /// Whether the write was executed again. With client sessions, the state machine skips the duplicate (§8).
    pub has_run: bool,
}

impl Request {
    /// The duplicate entries of this request that a state machine reached for the first time in this step.
    fn new_retries(&self, step: &ObservedStep) -> Vec<Retry> {
        let mut retries = Vec::new();
        let Some((commit, receipt)) = self.commit.zip(step.chronicle.receipt(self.receipt.number)) else {
            return retries;
        };
        let mut latest = self.retries.last().map_or(commit.index, |retry| retry.index);
        for event in step.happened {
            if let EventKind::Applied { entry, executed, .. } = &event.kind
                && entry.index > latest
                && receipt.entries.iter().any(|own| (own.index, own.term) == (entry.index, entry.term))
            {
                latest = entry.index;
                retries.push(Retry {
                    moment: Moment::of(step.world),
                    index: entry.index,
                    has_run: *executed,
                });
            }
        }
        retries
    }

    /// Whether the request went wrong from the client's point of view: it was lost, was overwritten, returned stale data, or ran more than
    /// once.
    pub fn is_harmed(&self) -> bool {
        let receipt = &self.receipt;
        matches!(receipt.fate, Fate::Lost | Fate::Stale | Fate::Overwritten)
            || receipt.runs() > 1
            || self.was_replaced_after_majority()
    }

    /// Whether a leader overwrote the request's entry even though a majority had stored the entry, as in Figure 8.
    pub fn was_replaced_after_majority(&self) -> bool {
        self.receipt.has_lost_majority() && self.receipt.runs() == 0
    }

    /// Whether the request's result is final. A write that got no answer may still be committed, unless it never reached any log.
    fn is_settled(&self) -> bool {
        match self.receipt.fate {
            Fate::Waiting => false,
            Fate::NoAnswer => self.receipt.entries.is_empty(),
            _ => true,
        }
    }

    /// Updates the request with one decision of a server. Returns whether that decision is important enough to be recorded as a `KeyMoment`
    /// of the request.
    fn note(&mut self, server: ServerId, reason: Reason, now: Moment, step: &ObservedStep) -> bool {
        let Some(host) = step.world.host(server) else { return false };
        let entries = || self.receipt.entries.iter();
        let has_among =
            |first, last| entries().any(|entry| (first..=last).contains(&entry.index) && entry.is_in(host));
        let is_uncommitted = self.commit.is_none();
        match reason {
            Reason::AppendedCommand { index, .. } if has_among(index, index) => {
                self.sent_to = ServerSet::EMPTY;
                self.stored_by.insert(server);
                true
            }
            Reason::SentEntries { to, first, last } if has_among(first, last) => {
                let is_new = self.sent_to.insert(to);
                self.resends += u32::from(!is_new && is_uncommitted);
                is_new && self.sent_to.len() == 1 && is_uncommitted
            }
            Reason::AppendedEntries { first, last, .. } if has_among(first, last) => {
                self.stored_by.insert(server) && self.stored_by.len() == 2 && is_uncommitted
            }
            Reason::Committed { index, holders, of: voters, .. } if is_uncommitted => {
                let entry =
                    entries().find(|entry| entry.index <= index && (entry.is_committed || entry.is_in(host)));
                self.commit = entry.map(|entry| Commit {
                    moment: now,
                    leader: server,
                    index: entry.index,
                    holders,
                    voters,
                });
                self.commit.is_some()
            }
            Reason::WithheldCommit { index, .. } => is_uncommitted && has_among(index, index),
            Reason::DeletedConflict { .. } if self.receipt.changed == now && is_uncommitted => {
                let is_first = self.replaced_by.is_none();
                self.replaced_by = host.server().and_then(raft::Server::leader).or(self.replaced_by);
                is_first
            }
            // If the read is answered in the same step in which it began, it never had to wait, so its beginning isn't worth recording.
            Reason::BeganRead { .. }
                if reasons(step).any(|(_, reason)| matches!(reason, Reason::ServedRead { .. })) =>
            {
                false
            }
            Reason::ServedRead { client, proof, .. }
                if client == self.receipt.client && self.receipt.is_open(step.world) =>
            {
                self.confirmation = Confirmation::of(proof, host);
                true
            }
            Reason::RefusedCommand { client, .. }
            | Reason::RefusedInTransfer { client, .. }
            | Reason::DelayedRead { client, .. }
            | Reason::BeganRead { client, .. }
            | Reason::SkippedDuplicate { client, .. } => {
                client == self.receipt.client && self.receipt.is_open(step.world)
            }
            _ => false,
        }
    }
}

impl Account {
    /// The episode (the record of the request's progress) for the request with this [number](Receipt::number).
    pub fn request(&self, number: u64) -> Option<&Episode> {
        self.episodes().rev().map(AsRef::as_ref).find(|episode: &&Episode| {
            episode.request().is_some_and(|request| request.receipt.number == number)
        })
    }

    /// Begins an episode (the record of a request's progress) for a new request, and updates the episodes of earlier requests. If a leader
    /// sent a request's entry to a follower for the first time in this step, returns that leader.
    pub(crate) fn note_requests(&mut self, deed: Option<&Deed>, step: &ObservedStep) -> Option<ServerId> {
        let now = self.now;
        let latest = step.chronicle.receipts().next_back()?;
        let is_new =
            latest.asked == now && latest.entries.is_empty() && self.request(latest.number).is_none();
        if is_new {
            self.begin_request(latest);
        }
        // If a request action didn't start a new request, it either retries the client's pending request or is queued behind that request.
        let repeater = match deed.map(|deed| &deed.action) {
            Some(Action::Cluster(ClusterAction::Request { client, .. })) if !is_new => Some(*client),
            _ => None,
        };
        let changed: Vec<u64> = step
            .chronicle
            .receipts()
            .filter(|receipt| receipt.changed == now)
            .map(|receipt| receipt.number)
            .collect();
        let may_change = |episode: &Episode| {
            episode
                .request()
                .is_some_and(|request| episode.is_open() || changed.contains(&request.receipt.number))
        };
        let mut sender = None;
        self.update(&may_change, &mut |episode| update_request(episode, deed, repeater, &mut sender, step));
        self.note_retries(step);
        sender
    }

    /// Records the duplicate entries that retries have created. This includes requests whose episode (record of progress) has ended,
    /// because a retry can be committed long after the request was answered.
    fn note_retries(&mut self, step: &ObservedStep) {
        if !step.happened.iter().any(|event| matches!(event.kind, EventKind::Applied { .. })) {
            return;
        }
        let has_retry = |episode: &Episode| {
            episode.request().is_some_and(|request| !request.new_retries(step).is_empty())
        };
        self.update(&has_retry, &mut |episode| {
            if let Kind::Request(request) = &mut episode.kind {
                request.retries.extend(request.new_retries(step));
                let excess = request.retries.len().saturating_sub(MAX_RETRIES);
                request.retries.drain(..excess);
            }
            false
        });
    }

    fn begin_request(&mut self, receipt: &Receipt) {
        let deed = self.actions.latest_request.clone();
        let request = Request {
            receipt: receipt.clone(),
            commit: None,
            retries: Vec::new(),
            copies: Copies::default(),
            sent_to: ServerSet::EMPTY,
            resends: 0,
            stored_by: ServerSet::EMPTY,
            replaced_by: None,
            confirmation: None,
            was_blocked: false,
        };
        let now = self.now;
        let episode = self.begin(Kind::Request(request), deed.map_or(Cause::Timer, Cause::Action));
        let Receipt { client, operation, server, .. } = *receipt;
        episode.mark(
            now,
            Milestone::Acted(Action::Cluster(ClusterAction::Request {
                client,
                via: Some(server),
                operation,
            })),
        );
    }
}

/// Adds the events of a step to a request's episode (the record of its progress). Returns whether the request's result is final.
fn update_request(
    episode: &mut Episode,
    deed: Option<&Deed>,
    repeater: Option<raft::ClientId>,
    sender: &mut Option<ServerId>,
    step: &ObservedStep,
) -> bool {
    let now = Moment::of(step.world);
    let Kind::Request(request) = &mut episode.kind else { return false };
    // If the run has discarded its record of this request, there will be no more updates, so end the episode.
    let Some(receipt) = step.chronicle.receipt(request.receipt.number) else { return true };
    request.receipt.clone_from(receipt);
    let mut milestones = Vec::new();
    for (server, reason) in reasons(step) {
        let sent_before = request.sent_to.len();
        if request.note(server, reason, now, step) {
            milestones.push(Milestone::Decided { server, reason });
        }
        if request.sent_to.len() > sent_before {
            *sender = Some(server);
        }
    }
    let is_settled = request.is_settled();
    let is_blocked =
        !is_settled && outlook::of_request(receipt, step.chronicle.committed(), step.world).is_some();
    let is_unblocked = std::mem::replace(&mut request.was_blocked, is_blocked) && !is_blocked;
    let is_repeated = repeater == Some(receipt.client) && receipt.is_open(step.world);
    for milestone in milestones {
        // A leader reports `WithheldCommit` again for each acknowledgment, so keep only the first report of each leader.
        let is_repetition = |earlier: &Milestone| match (earlier, &milestone) {
            (
                Milestone::Decided { server, reason: Reason::WithheldCommit { .. } },
                Milestone::Decided { server: same, reason: Reason::WithheldCommit { .. } },
            ) => server == same,
            _ => false,
        };
        if !episode.key_moments.iter().any(|key| is_repetition(&key.milestone)) {
            episode.mark(now, milestone);
        }
    }
    if let Some(deed) = deed.filter(|_| is_repeated || is_unblocked) {
        episode.join(deed);
    }
    if !is_settled {
        episode.reopen();
    }
    is_settled
}
