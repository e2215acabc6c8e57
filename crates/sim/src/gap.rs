//! What a log lacks for a proof.

/// Something that keeps a log from showing all that a server has seen.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Gap {
    /// No event has a number.
    Numbers,
    /// No server handles a RequestVote.
    VoteRequests,
    /// No server handles a reply to RequestVote.
    VoteReplies,
    /// No server handles an AppendEntries without entries.
    Heartbeats,
    /// No server handles a reply to AppendEntries.
    AppendReplies,
    /// The members may change.
    Members,
    /// The server has a term or entries in its first event.
    Beginning,
    /// An event has no number, or isn't understood.
    Unnumbered,
    /// The numbers show that events are missing.
    Skipped,
    /// The state changes in a way that the event doesn't explain.
    Unexplained,
    /// An event lacks the role.
    Role,
    /// An event lacks the term.
    Term,
    /// An event lacks the vote.
    Vote,
    /// An event lacks the terms of the entries, or where they begin.
    Log,
    /// An event lacks the commit index.
    Commit,
    /// A message lacks a field, or a request its reply.
    Message,
    /// A request has only the number of its entries.
    EntryTerms,
    /// The server has got a snapshot that its state doesn't show yet.
    Snapshot,
    /// A decision that counts replies isn't logged with one of them.
    Cause,
}

/// A set of gaps, each with the first line that has it.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Gaps([Option<(Gap, u32)>; Gaps::MAX]);

impl Gaps {
    /// More advice at once wouldn't be read.
    const MAX: usize = 8;

    /// The gaps in the order in which they were found. Those of the whole log have line 0.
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
