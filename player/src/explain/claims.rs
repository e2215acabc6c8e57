//! What the narrator can say.

use raft::{Flaw, LogIndex, Reason, ServerId, ServerSet, Term};
use sim::{Moment, Operation, SettingKind};

use crate::Situation;

/// An outcome, and the gray line below it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Narration(pub Headline, pub Why);

/// What was said last.
#[derive(Clone, Copy)]
pub(crate) struct Said {
    pub(crate) narration: Narration,
    pub(crate) since_us: u64,
    /// The visitor's latest action at that time.
    pub(crate) about: Option<Moment>,
}

/// What has happened.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Headline {
    /// How the cluster stands.
    Stands(Situation),
    /// The violation with this index.
    Broken(usize),
    /// Both have won this term.
    TwoWinners(ServerId, ServerId, Term),
    /// It has won this term, and still leads.
    Won(ServerId, Term),
    /// No candidate of this term has a majority.
    SplitVote(Term),
    /// A majority has a newer log than this candidate had.
    Rejected(ServerId),
    /// The leader has stepped down, because the second server has come back with a higher term.
    Deposed(ServerId, ServerId),
    /// A candidate that couldn't hear the leader has deposed it, for the first time since the visitor's action or again.
    #[expect(missing_docs, reason = "the names say all")]
    Disrupted { candidate: ServerId, leader: ServerId, is_repeated: bool },
    /// This former leader has heard of a higher term.
    SteppedDown(ServerId),
    /// These candidates can't reach a majority.
    InVain(ServerSet),
    /// It is down.
    Crashed(ServerId),
    /// It is down, and this is how the cluster stands.
    AfterCrash(ServerId, Situation),
    /// It runs again, and this is how the cluster stands.
    AfterRestart(ServerId, Situation),
    /// It is paused.
    Paused(ServerId),
    /// The first server has timed out, and its term is no higher than that of this leader.
    Outdated(ServerId, ServerId),
    /// It runs again.
    Back(ServerId),
    /// These running servers have no link to this leader.
    CutOff(ServerSet, ServerId),
    /// This leader's messages don't reach these running servers.
    Unreached(ServerSet, ServerId),
    /// These servers hear this leader, and it doesn't hear them.
    Inaudible(ServerSet, ServerId),
    /// Its disk is empty.
    Wiped(ServerId),
    /// It runs again, and has started with an empty disk.
    BackEmpty(ServerId),
    /// This option is on, or off.
    Switched(SettingKind, bool),
    /// This option is on, and this server has led since the latest election.
    LastsWith(SettingKind, ServerId),
    /// The visitor has done something rare to a server at this moment.
    Acted(Moment),
    /// This server has made this decision.
    Decided(ServerId, Reason),
    /// A link is cut, but the leader has all of its own.
    SideLinkCut,
    /// No link is cut.
    Healed,
    /// It is in the leader's configuration, or not.
    Member(ServerId, bool),
    /// A flaw is on.
    RuleOff,
    /// No flaw is on.
    RulesOn,
    /// The visitor has sent this request, as the last of so many in a row.
    Sent(Operation, usize),
    /// This request waits at this server, as the last of so many.
    Waits(Operation, ServerId, usize),
    /// This write is done, as the last of so many in a row.
    Committed(Operation, usize),
    /// The first write is done, and the second still waits at this server.
    CommittedBeside(Operation, Operation, ServerId),
    /// This server has answered a read with this value.
    Read(Operation, ServerId, Option<i64>),
    /// This server has answered a read with this value, after this write was done.
    StaleRead(ServerId, Option<i64>, Operation),
    /// This server has refused the request.
    Refused(Operation, ServerId),
    /// No answer will come.
    NoAnswer(Operation),
    /// The write is committed, and no answer will come.
    Untold(Operation),
    /// The write is gone for good, as one of so many since the visitor's latest action.
    Overwritten(Operation, usize),
    /// A majority had the write, and a server has deleted it.
    LostMajority(Operation),
    /// The write was done, and the leader lacks it.
    Lost(Operation),
    /// The write was executed so many times.
    Repeated(Operation, usize),
}

/// Why it has happened, or what follows.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Why {
    /// What follows from how the cluster stands.
    Follows(Situation),
    /// The details of the violation with this index.
    Evidence(usize),
    /// What follows from the visitor's action at this moment.
    Acted(Moment),
    /// This flaw is on.
    Flawed(Flaw),
    /// Why this server has made this decision.
    Decided(ServerId, Reason),
    /// This option is on, and has just made this server decide so.
    ByOption(SettingKind, ServerId, Reason),
    /// What this option does, which is on.
    Does(SettingKind),
    /// This candidate can't hear this former leader, and its term has come through the third server. Pre-vote is off.
    Disrupts(ServerId, ServerId, ServerId),
    /// The first server has the leader's log, after it has stored the entries from this index on, and deleted its own or not.
    Repaired(ServerId, LogIndex, bool),
    /// This leader hears no majority, has the only copy of this write, and sends no entries until it gets an answer.
    HeldBack(ServerId, Operation),
    /// This leader's messages reach a majority, and too few answers can come back.
    Unanswered(ServerId),
    /// The page has sent this write, and it has no answer yet.
    Example(Operation),
    /// A rule of Raft, where the run shows it.
    Shows(Rule),
    /// This leader has every committed entry.
    HasAll(ServerId),
    /// This leader has every committed entry, in the words of the start page.
    Saved(ServerId),
    /// It leads now.
    Leads(ServerId),
    /// The first server leads now, because the log of the second was too old.
    LeadsInstead(ServerId, ServerId),
    /// This former leader has heard of a higher term, after a timeout by hand or not.
    GaveWay(ServerId, bool),
    /// The link between the leader and this former one is cut.
    Unheard(ServerId, ServerId),
    /// This leader has some of so many writes that are neither committed nor overwritten.
    Unsettled(ServerId, usize, usize),
    /// The vote has split in this earlier term.
    AfterSplit(Term),
    /// This server lacks this committed write.
    Lacks(ServerId, Operation),
    /// This leader has this committed write, and hasn't applied it since its restart.
    OnDisks(ServerId, Operation),
    /// The first server has the same log as the leader.
    CaughtUp(ServerId, ServerId),
    /// This leader reaches only so many servers, and hasn't heard of this later leader, if there is one.
    Outnumbered(ServerId, u32, Option<ServerId>),
    /// It is crashed or paused.
    Down(ServerId),
    /// The first server didn't lead, and has sent the client to the second.
    Redirected(ServerId, ServerId),
    /// A read that had to wait has got this value from this server.
    FreedRead(Operation, ServerId, Option<i64>),
    /// This leader hasn't committed an entry of its term (§8).
    NeedsOwnCommit(ServerId),
    /// This leader has this write from an earlier term, which isn't committed (§5.4.2).
    OldTerm(ServerId, Operation),
    /// This leader lacks this write, which is neither committed nor overwritten.
    Stranded(ServerId, Operation),
    /// This write can't be committed any more, and these servers still have it.
    Doomed(Operation, ServerSet),
    /// This write is committed, and no answer will come.
    Untold(Operation),
    /// These servers have deleted the write, and its client has no answer.
    DeletedBy(ServerSet),
}

/// A rule of Raft. Each variant says what must be true of the run for the rule to explain it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Rule {
    /// This former leader has heard of a higher term.
    GivesWay(ServerId),
    /// A majority has a newer log than this candidate had.
    NeedsNewerLog(ServerId),
    /// The vote has split in this term.
    OneVote(Term),
    /// The cluster has one server.
    Alone,
    /// This leader has stood because its timer ran out.
    TimedOut(ServerId),
    /// This leader was told to stand.
    TookOver(ServerId),
    /// Pre-vote is off, and a running server can't reach a majority.
    Climbing,
    /// No flaw is on.
    HarmStays,
    /// Its term is no higher than the leader's.
    MissedElection(ServerId),
    /// It is paused.
    KeepsMemory(ServerId),
    /// The visitor has dropped a message last.
    Resends,
    /// The leader reaches a majority.
    GoesOn,
    /// This follower is a member, reaches the leader, and has all that it has confirmed.
    CatchesUp(ServerId),
    /// Its disk is empty.
    NeedsDisk(ServerId),
    /// The leader's configuration has it.
    MemberByEntry(ServerId),
    /// It runs, and takes itself for a voter, but the leader's configuration lacks it.
    Disturbs(ServerId),
    /// The leader needs so many of so many voters.
    Majority(u32, u32),
    /// A link between two followers is cut.
    SideLink,
    /// The leader's messages don't reach these servers.
    TimesOut(ServerSet),
    /// The leader's messages reach these servers.
    HeartbeatsArrive(ServerSet),
    /// It doesn't lead, or has refused a request.
    OnlyLeader(ServerId),
    /// No side has a majority.
    NoElection,
    /// This read was sent.
    ReadAddsNothing(Operation),
    /// This write was sent, and no flaw is on.
    Copies(Operation),
    /// Sessions are on, and this write is in no log.
    NeedsSession(Operation),
    /// This write was refused for its session.
    Expired(Operation),
    /// A flaw or a fault of a disk has been at work.
    NeedsAllRules,
    /// This `cas` has found another value.
    Unchanged(Operation),
    /// A majority has this write, the last of so many, and no guarantee is broken.
    Safe(Operation, usize),
    /// This write has run more than once.
    LooksNew(Operation),
    /// A majority had this write, and a server has deleted it.
    OwnTermOnly(Operation),
    /// This write is committed, and no answer will come.
    WouldAskAgain(Operation),
    /// No answer will come.
    CannotKnow(Operation),
}
