//! The kinds of information that another implementation's log file may lack. A replay needs this information to prove a mistake.

/// A reason why a log file doesn't show everything that a server has seen.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Gap {
    /// No event has a sequence number.
    Numbers,
    /// No line shows a server handling a RequestVote.
    VoteRequests,
    /// No line shows a server handling a reply to RequestVote.
    VoteReplies,
    /// No line shows a server handling a heartbeat (an AppendEntries without entries).
    Heartbeats,
    /// No line shows a server handling a reply to AppendEntries.
    AppendReplies,
    /// The log file reports the cluster's membership, so the membership may change during the run.
    Members,
    /// The server already has a term or entries in its first event, so its earlier events are missing.
    Beginning,
    /// An event has no sequence number, or isn't understood.
    Unnumbered,
    /// The sequence numbers show that events are missing.
    Skipped,
    /// The server's state changes in a way that the logged event doesn't explain.
    Unexplained,
    /// An event lacks the role.
    Role,
    /// An event lacks the term.
    Term,
    /// An event lacks the vote.
    Vote,
    /// An event doesn't list the terms of the server's log entries, or doesn't say at which index its list begins.
    Log,
    /// An event lacks the commit index.
    Commit,
    /// A message lacks a field, or the reply to a request is missing.
    Message,
    /// An AppendEntries request shows how many entries it carries, but not their terms.
    EntryTerms,
    /// The server has received a snapshot that its logged state doesn't show yet.
    Snapshot,
    /// A decision that needs a majority of replies isn't logged together with the reply that caused it.
    Cause,
}

/// A set of gaps, each with the first line of the log file where it occurs.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Gaps([Option<(Gap, u32)>; Gaps::MAX]);

impl Gaps {
    /// The maximum number of gaps kept. Each gap becomes advice for the user, who wouldn't read a longer list.
    const MAX: usize = 8;

    /// The gaps and their line numbers, in the order in which they were found. A gap that concerns the whole log file has line 0.
    pub fn iter(&self) -> impl Iterator<Item = (Gap, u32)> {
        self.0.iter().flatten().copied()
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.0[0].is_none()
    }

    pub(crate) fn add(&mut self, gap: Gap, line: u32) {
        if let Some(place) = self.0.iter_mut().find(|place| place.is_none_or(|(known, _)| known == gap)) {
            place.get_or_insert((gap, line));
        }
    }
}
