//! The words for what happens to a server. Parsing, printing, completion and narration all read them here.

use raft::{DiskWrite, Duration, LogIndex, ServerId};
use sim::{EventKind, ServerAction};

use crate::narrate::words::list;

/// An action that needs nothing but servers, and at most one value.
pub(crate) struct Verb {
    pub(crate) operand: Operand,
    /// The statement: the word before the servers, and the one after them, if any. The value comes last.
    pub(crate) words: [&'static str; 2],
    /// The headline after the server's name, and the detail. The value follows the headline.
    pub(crate) sentence: [&'static str; 2],
}

/// The value that an action needs, with the action's constructor.
pub(crate) enum Operand {
    None(ServerAction),
    Duration(fn(Duration) -> ServerAction),
    /// `entry 3`, or nothing for the last one.
    Entry(fn(Option<LogIndex>) -> ServerAction),
}

/// The value that an action has.
#[derive(Clone, Copy)]
pub(crate) enum OperandValue {
    None,
    Duration(Duration),
    Entry(Option<LogIndex>),
}

macro_rules! verbs {
    ($($action:ident $(($kind:ident))? = $words:expr, $sentence:expr;)*) => {
        pub(crate) static VERBS: &[Verb] =
            &[$(Verb { operand: verbs!(@operand $action $($kind)?), words: $words, sentence: $sentence }),*];

        impl Verb {
            /// The row of an action, and its value. None if the action has a parser and a printer of its own.
            pub(crate) fn of(action: &ServerAction) -> Option<(&'static Verb, OperandValue)> {
                use ServerAction::*;
                let (words, value): ([&str; 2], _) = match action {
                    $(verbs!(@pattern $action value $($kind)?) => ($words, verbs!(@value value $($kind)?)),)*
                    SetDiskLatency(_) | SetClock(_) | SetState(_) | Set(_) => return None,
                };
                Some((VERBS.iter().find(|verb| verb.words == words)?, value))
            }
        }
    };
    (@operand $action:ident) => { Operand::None(ServerAction::$action) };
    (@operand $action:ident $kind:ident) => { Operand::$kind(ServerAction::$action) };
    (@pattern $action:ident $value:ident) => { $action };
    (@pattern $action:ident $value:ident $kind:ident) => { $action($value) };
    (@value $value:ident) => { OperandValue::None };
    (@value $value:ident $kind:ident) => { OperandValue::$kind(*$value) };
}

/// The warning about a cluster that is started by force.
pub(crate) const NO_MAJORITY: &str = "No majority has agreed to this, so Raft guarantees nothing. If the other servers still run or return, there are two clusters.";

verbs! {
    TimeOut = ["timeout", ""], ["'s election timer expires", ""];
    Campaign = ["campaign", ""], [" is told to start an election", ""];
    Crash = ["crash", ""], [" crashes",
        "It keeps what its disk holds of its term, vote and log. Its commit index and timers are lost."];
    CrashSynced = ["crash", "synced"], [" crashes", "Its disk finishes the pending writes first."];
    CrashTorn = ["crash", "torn"], [" crashes", "Its disk finished half of the pending writes, and tore the next one."];
    CrashLossy = ["crash", "lossy"], [" crashes",
        "Its disk loses the last write that it had already reported as durable. Raft assumes that this never happens."];
    Restart = ["restart", ""], [" restarts", ""];
    Pause = ["pause", ""], [" is paused", "It does nothing until it resumes, but keeps its memory."];
    Resume = ["resume", ""], [" resumes", ""];
    WipeDisk = ["wipe", ""], ["'s disk is wiped",
        "It forgets its vote and the entries that it acknowledged. Raft assumes that this never happens."];
    Compact = ["compact", ""], [" is told to compact its log", ""];
    FillDisk = ["disk", "full"], ["'s disk is full", "It can still read, but its next write will fail."];
    FreeDisk = ["disk", "free"], ["'s disk has room again", ""];
    ForceNewCluster = ["force-new-cluster", ""], [" is forced to start a new cluster", NO_MAJORITY];
    BackUp = ["backup", ""], ["'s data is backed up", "The backup has what it has applied so far. Restoring it loses every later write."];
    Restore = ["restore", ""], [" starts a new cluster from the backup", NO_MAJORITY];
    Prefer = ["prefer", ""], [" is now a preferred leader",
        "Other leaders hand over once it has caught up. Clients wait during each handover, so a server that keeps failing costs time."];
    StopPreferring = ["prefer", "off"], [" is no longer a preferred leader", ""];
    MakeWitness = ["witness", ""], [" becomes a witness",
        "It votes and confirms entries, but keeps no data and never leads. A committed write can now be on fewer than half of the disks."];
    ClockForward(Duration) = ["clock", "forward"], ["'s clock jumps forward by",
        "Its timers run out early. It can depose a healthy leader, or vote while a lease still holds."];
    ClockBack(Duration) = ["clock", "back"], ["'s clock jumps back by",
        "Its timers run out late. As a leader, it sends no heartbeat for that long, and trusts a lease that has ended."];
    Corrupt(Entry) = ["corrupt", ""], ["'s disk can no longer read",
        "The server only notices when it needs the entry: it stops if it has to send it, and it can't start again."];
    CorruptSnapshot = ["corrupt", "snapshot"], ["'s disk can no longer read its snapshot",
        "The server only notices when it needs the snapshot: it stops if it has to send it, and it can't start again."];
    Repair = ["repair", ""], ["'s disk can be read again", "It holds the same as before, so nothing is lost."];
    Truncate = ["truncate", ""], ["'s log is cut off at its corrupt entry",
        "It forgets entries that it acknowledged, and can vote for a server that lacks them. Raft assumes that this never happens."];
    Resign = ["resign", ""], [" is told to resign", ""];
}

/// What a fault leads to: the server, the headline and the detail. None for other events.
pub(crate) fn describe_fault(event: &EventKind) -> Option<(ServerId, String, String)> {
    match *event {
        EventKind::CutOff { server, ref torn } => Some((
            server,
            format!("{server} discards a torn write"),
            format!(
                "It crashed while its disk was writing {}. It had not acknowledged this write to any server, so nothing is lost.",
                written(torn)
            ),
        )),
        EventKind::Stopped { server, ref write } => Some((
            server,
            format!("{server} stops, because its disk is full"),
            format!(
                "It couldn't write {}. A server may only confirm what is on its disk, so it can't go on. It keeps what it wrote before, and needs room and a restart.",
                written(write)
            ),
        )),
        EventKind::CouldNotRead { server, is_snapshot: true, .. } => Some((
            server,
            format!("{server} stops, because it can't read its snapshot"),
            "A follower needs entries that only the snapshot has, so another server must lead.".to_owned(),
        )),
        EventKind::CouldNotRead { server, index, .. } => Some((
            server,
            format!("{server} stops, because it can't read entry {index}"),
            "A follower needs that entry. Sending later ones without it would leave a gap in that log, so another server must lead.".to_owned(),
        )),
        EventKind::StartedNewCluster { server, voters, has_id, kept, missing, lost } => {
            let lacks = match missing {
                None => "No other server has a newer log.".to_owned(),
                Some((first, last)) if first == last => format!("It lacks entry {last} of the newest log."),
                Some((first, last)) => format!("It lacks entries {first} to {last} of the newest log."),
            };
            let loss = match (lost, missing) {
                (Some(index), _) => format!("Entry {index} was committed, and is lost."),
                (None, Some(_)) => "If a client was told that a write there is done, that write is lost.".to_owned(),
                (None, None) => "No committed entry is lost.".to_owned(),
            };
            let data =
                if kept.0 == 0 { "no data".to_owned() } else { format!("the data up to entry {kept}") };
            let id = if has_id { " The cluster has a new ID, so other servers can only join it with a wiped disk." } else { "" };
            let who = match voters.len() {
                1 => format!("{server} is the only voter"),
                _ => format!("{} are the voters", list(voters)),
            };
            Some((server, format!("{who} of a new cluster, with {data}"), format!("{lacks} {loss}{id}")))
        }
        _ => None,
    }
}

fn written(write: &DiskWrite) -> String {
    match write {
        DiskWrite::Vote { term, .. } => format!("term {term} and its vote"),
        DiskWrite::Entries(entries) => match entries.first() {
            Some(entry) => format!("entry {}", entry.index),
            None => "entries".to_owned(),
        },
        DiskWrite::Truncate(from) => format!("the deletion of its log from entry {from} on"),
        DiskWrite::Snapshot(snapshot) => format!("its snapshot up to entry {}", snapshot.index()),
    }
}
