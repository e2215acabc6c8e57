//! Feats: classic Raft situations that a visitor can try to bring about, such as a split vote.

/// A classic Raft situation that a visitor can try to bring about. Each variant describes what must happen to achieve it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Feat {
    /// A client receives the confirmation of a write.
    Commit,
    /// A server wins an election while the previous leader is down.
    NewLeader,
    /// Two running servers are leaders at the same time.
    TwoLeaders,
    /// A write is overwritten: a server has deleted the write's entry, and the write can never be committed.
    Overwritten,
    /// The votes are split so that no candidate can get a majority (§5.2).
    SplitVote,
    /// A candidate can't get a majority, because too many servers refuse to vote for its out-of-date log (§5.4.1).
    CannotWin,
    /// All servers were down at once, and a later leader has the last committed entry.
    CrashAll,
    /// A leader that can still reach a majority steps down, because another server started a higher term while it was cut off (thesis 9.6).
    Deposed,
    /// One request is executed at two indexes (§8).
    RunsTwice,
    /// An entry that was stored on a majority of servers, but not committed, is deleted from a log (Figure 8).
    FigureEight,
    /// A confirmed write is lost.
    LostWrite,
    /// A read misses a confirmed write.
    StaleRead,
}

impl Feat {
    /// All feats, the easiest first.
    pub const ALL: &[Feat] = &[
        Feat::Commit,
        Feat::NewLeader,
        Feat::TwoLeaders,
        Feat::Overwritten,
        Feat::SplitVote,
        Feat::CannotWin,
        Feat::CrashAll,
        Feat::Deposed,
        Feat::RunsTwice,
        Feat::FigureEight,
        Feat::LostWrite,
        Feat::StaleRead,
    ];

    /// The name under which this feat is stored in the visitor's saved progress.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Feat::Commit => "commit",
            Feat::NewLeader => "new-leader",
            Feat::TwoLeaders => "two-leaders",
            Feat::Overwritten => "overwritten",
            Feat::SplitVote => "split-vote",
            Feat::CannotWin => "cannot-win",
            Feat::CrashAll => "crash-all",
            Feat::Deposed => "deposed",
            Feat::RunsTwice => "runs-twice",
            Feat::FigureEight => "figure-8",
            Feat::LostWrite => "lost-write",
            Feat::StaleRead => "stale-read",
        }
    }
}

/// A set of feats.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub struct Feats(u32);

impl Feats {
    /// Whether the set contains `feat`.
    #[must_use]
    pub const fn contains(self, feat: Feat) -> bool {
        self.0 & 1 << feat as u32 != 0
    }

    /// Adds `feat` to the set if `has_succeeded` is true.
    pub const fn insert_if(&mut self, feat: Feat, has_succeeded: bool) {
        self.0 |= (has_succeeded as u32) << feat as u32;
    }

    /// The feats that are in either set.
    #[must_use]
    pub const fn union(self, other: Feats) -> Feats {
        Feats(self.0 | other.0)
    }

    /// The feats in the set, the easiest first.
    pub fn iter(self) -> impl Iterator<Item = Feat> {
        Feat::ALL.iter().copied().filter(move |feat| self.contains(*feat))
    }
}
