//! The classic experiments.

/// A classic experiment, by what happens when it succeeds.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Feat {
    /// A write is answered as done.
    Commit,
    /// A server wins while the previous leader is down.
    NewLeader,
    /// Two running servers lead.
    TwoLeaders,
    /// A write is overwritten, and a server has deleted its entry.
    Overwritten,
    /// All have voted, and no candidate has a majority (§5.2).
    SplitVote,
    /// So many refuse a candidate for its log that no majority is left (§5.4.1).
    CannotWin,
    /// All servers were down at once, and a later leader has the last committed entry.
    CrashAll,
    /// A leader with a majority steps down for a term that a server began while it was cut off (thesis 9.6).
    Deposed,
    /// One request is executed at two indexes (§8).
    RunsTwice,
    /// An uncommitted entry that a majority had is deleted from a log (Figure 8).
    FigureEight,
    /// A confirmed write is lost.
    LostWrite,
    /// A read misses a confirmed write.
    StaleRead,
}

impl Feat {
    /// All of them, the easiest first.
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

    /// Its name in saved progress.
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

/// A set of experiments.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub struct Feats(u32);

impl Feats {
    /// Whether it has this one.
    #[must_use]
    pub const fn contains(self, feat: Feat) -> bool {
        self.0 & 1 << feat as u32 != 0
    }

    /// Adds one if it has succeeded.
    pub const fn insert_if(&mut self, feat: Feat, has_succeeded: bool) {
        self.0 |= (has_succeeded as u32) << feat as u32;
    }

    /// Those in either set.
    #[must_use]
    pub const fn union(self, other: Feats) -> Feats {
        Feats(self.0 | other.0)
    }

    /// Its experiments, the easiest first.
    pub fn iter(self) -> impl Iterator<Item = Feat> {
        Feat::ALL.iter().copied().filter(move |feat| self.contains(*feat))
    }
}
