//! The recipe for each item of *Things to try*: the sequence of visible buttons that achieves it. Each recipe starts from a healthy cluster
//! of five servers in which x = 7.

use experiment::{Fate, Feat};
use raft::{Flaw, LogIndex};
use sim::Status;

use crate::features::prelude::*;

/// Identifies a server by its role in the recipe.
#[derive(Clone, Copy, Debug)]
pub(super) enum Who {
    /// A server identified relative to the demonstration's first leader. `First(0)` is that leader, `First(1)` is the server with the next
    /// higher number, and so on. After S5, the count wraps around to S1.
    First(u8),
    /// The server that became leader after the demonstration's first leader.
    Second,
}

/// A button to press, or something to wait for.
#[derive(Clone, Copy, Debug)]
pub(super) enum Step {
    Send,
    TimeOut,
    CrashLeader,
    Split,
    Heal,
    Pause,
    Play,
    AskAgain,
    RuleOff(Flaw),
    SendHere(Who),
    ReadHere(Who),
    Crash(Who),
    Restart(Who),
    CutOff(Who),
    /// Press *Time out* on the server's card until the server has the highest term.
    Campaign(Who),
    Until(fn(&Player) -> bool),
    /// Press *Pause* as soon as the condition holds, because it only holds briefly.
    PauseWhen(fn(&Player) -> bool),
}

use Step::*;
use Who::*;

pub(super) const NEW_LEADER: Step = Until(has_new_leader);
pub(super) const DONE: Step =
    Until(|player| player.receipts().last().is_some_and(|last| last.fate == Fate::Done));
const STORED: Step = Until(is_stored);

pub(super) fn recipe(feat: Feat) -> &'static [Step] {
    match feat {
        Feat::Commit => &[Send],
        Feat::NewLeader => &[CrashLeader],
        Feat::TwoLeaders => &[Split],
        Feat::Overwritten => &[Split, Send, NEW_LEADER, Send, DONE, Heal],
        Feat::SplitVote => &[Pause, CrashLeader, TimeOut, TimeOut, TimeOut, Play],
        Feat::CannotWin => &[Crash(First(1)), Send, DONE, Pause, Restart(First(1)), Campaign(First(1)), Play],
        #[rustfmt::skip]
        Feat::CrashAll => &[
            Crash(First(1)), Crash(First(2)), Crash(First(3)), Crash(First(4)), CrashLeader,
            Restart(First(0)), Restart(First(1)), Restart(First(2)), Restart(First(3)), Restart(First(4)), NEW_LEADER, Send,
        ],
        Feat::Deposed => &[CutOff(First(1)), Until(has_candidate), Heal],
        Feat::RunsTwice => {
            &[Send, PauseWhen(is_on_majority), CrashLeader, Play, NEW_LEADER, Send, DONE, AskAgain]
        }
        #[rustfmt::skip]
        Feat::FigureEight => &[
            Split, Send, NEW_LEADER, CutOff(Second), SendHere(Second), STORED, Crash(Second), Heal,
            PauseWhen(is_on_majority), CrashLeader, Restart(Second), Campaign(Second), Play,
        ],
        Feat::LostWrite => &[RuleOff(Flaw::CommitWithoutQuorum), Split, Send],
        _ => {
            &[RuleOff(Flaw::ReadWithoutQuorum), Split, NEW_LEADER, SendHere(Second), DONE, ReadHere(First(0))]
        }
    }
}

/// Whether the current leader's term is later than the term of its first log entry.
pub(super) fn has_new_leader(player: &Player) -> bool {
    let leader = player.world().leader().and_then(|leader| player.world().host(leader));
    leader.is_some_and(|leader| leader.log().term_at(LogIndex(1)) < Some(leader.term()))
}

fn has_candidate(player: &Player) -> bool {
    player.world().hosts().iter().any(|host| host.status() == Status::Candidate)
}

fn is_stored(player: &Player) -> bool {
    player.receipts().last().is_some_and(|last| !last.entries.is_empty())
}

/// Whether a majority of the servers have stored the first write that the demonstration sent.
fn is_on_majority(player: &Player) -> bool {
    let has_it = |host: &Host| host.log().term_at(LogIndex(2)) == host.log().term_at(LogIndex(1));
    3 <= player.world().servers_where(&has_it).len()
}
