//! The keywords and sentences for actions on servers. Parsing, printing, completion and narration all use the list `VERBS`.

use language::{gap, tr, translatable, translated};
use raft::{DiskWrite, Duration, LogIndex, ServerId};
use sim::{EventKind, ServerAction};

use crate::narrate::words::{list, range};

/// A row of `VERBS`: an action whose only arguments are servers and at most one value.
pub(crate) struct Verb {
    pub(crate) operand: Operand,
    /// The keywords before and after the list of servers, such as `crash` and `torn` in `crash S1 torn`. The second keyword may
    /// be empty. If the action has a value, the value follows both keywords.
    pub(crate) words: [&'static str; 2],
    /// The English text that describes the action: a headline, and a sentence with details. The headline has placeholders for the server
    /// and the value.
    pub(crate) sentence: [&'static str; 2],
}

/// The kind of argument that an action takes. Each variant holds the function that builds the action from such an argument, or the action
/// itself if it takes none.
pub(crate) enum Operand {
    None(ServerAction),
    Duration(fn(Duration) -> ServerAction),
    /// An entry, written as `entry 3`. If it is omitted, the action applies to the last entry.
    Entry(fn(Option<LogIndex>) -> ServerAction),
}

/// The actual operand of an action.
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
            /// The action's row in `VERBS`, and its operand. `None` if the action is parsed and printed by separate code.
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

/// The warning that is shown when servers are forced to form a new cluster without the agreement of a majority.
pub(crate) const NO_MAJORITY: &str = translatable(
    "No majority has agreed to this, so Raft guarantees nothing. If the other servers still run or return, there are two clusters.",
);

pub(crate) const OTHER_CLUSTER: &str = translatable(
    "The receiver refuses it, because its cluster has another ID. To join the other cluster, a server needs a wiped disk.",
);

verbs! {
    TimeOut = ["timeout", ""], [translatable("{server}'s election timer expires"), ""];
    Campaign = ["campaign", ""], [translatable("{server} is told to start an election"), ""];
    Crash = ["crash", ""], [translatable("{server} crashes"),
        translatable("It keeps the term, vote and log that are on its disk. Its commit index and timers are lost.")];
    CrashSynced = ["crash", "synced"], [translatable("{server} crashes"), translatable("Its disk finishes the pending writes first.")];
    CrashTorn = ["crash", "torn"], [translatable("{server} crashes"), translatable("Its disk finished half of the pending writes, and tore the next one.")];
    CrashLossy = ["crash", "lossy"], [translatable("{server} crashes"),
        translatable("Its disk loses the last write that it had already reported as durable. Raft assumes that this never happens.")];
    Restart = ["restart", ""], [translatable("{server} restarts"), ""];
    Pause = ["pause", ""], [translatable("{server} is paused"), translatable("It does nothing until it resumes, but keeps its memory.")];
    Resume = ["resume", ""], [translatable("{server} resumes"), ""];
    WipeDisk = ["wipe", ""], [translatable("{server}'s disk is wiped"),
        translatable("It forgets its vote and the entries that it acknowledged. Raft assumes that this never happens.")];
    Compact = ["compact", ""], [translatable("{server} is told to compact its log"), ""];
    FillDisk = ["disk", "full"], [translatable("{server}'s disk is full"), translatable("It can still read, but its next write will fail.")];
    FreeDisk = ["disk", "free"], [translatable("{server}'s disk has room again"), ""];
    ForceNewCluster = ["force-new-cluster", ""], [translatable("{server} is forced to start a new cluster"), NO_MAJORITY];
    BackUp = ["backup", ""], [translatable("{server}'s data is backed up"), translatable("The backup contains everything applied so far. Restoring it loses every later write.")];
    Restore = ["restore", ""], [translatable("{server} starts a new cluster from the backup"), NO_MAJORITY];
    Prefer = ["prefer", ""], [translatable("{server} is now a preferred leader"),
        translatable("Other leaders hand over once it has caught up. Clients wait during each handover, so an unreliable server delays them.")];
    StopPreferring = ["prefer", "off"], [translatable("{server} is no longer a preferred leader"), ""];
    MakeWitness = ["witness", ""], [translatable("{server} becomes a witness"),
        translatable("It votes and confirms entries, but keeps no data and never leads. A committed write can now be on fewer than half of the disks.")];
    ClockForward(Duration) = ["clock", "forward"], [translatable("{server}'s clock jumps forward by {time}"),
        translatable("Its timers run out early. It can depose a healthy leader, or vote while a lease still holds.")];
    ClockBack(Duration) = ["clock", "back"], [translatable("{server}'s clock jumps back by {time}"),
        translatable("Its timers run out late. As a leader, it sends no heartbeat for that long, and trusts a lease that has ended.")];
    Corrupt(Entry) = ["corrupt", ""], [translatable("{server}'s disk can no longer read {entry}"),
        translatable("The server only notices when it needs the entry: it stops if it has to send it, and it can't start again.")];
    CorruptSnapshot = ["corrupt", "snapshot"], [translatable("{server}'s disk can no longer read its snapshot"),
        translatable("The server only notices when it needs the snapshot: it stops if it has to send it, and it can't start again.")];
    Repair = ["repair", ""], [translatable("{server}'s disk can be read again"), translatable("The data is unchanged, so nothing is lost.")];
    Truncate = ["truncate", ""], [translatable("{server}'s log is cut off at its corrupt entry"),
        translatable("It forgets entries that it acknowledged, and can vote for a server that lacks them. Raft assumes that this never happens.")];
    Resign = ["resign", ""], [translatable("{server} is told to resign"), ""];
}

/// Describes an event that results from a fault. Returns the server, the headline and the detail, or `None` if the event
/// doesn't result from a fault.
pub(crate) fn describe_fault(event: &EventKind) -> Option<(ServerId, String, String)> {
    match *event {
        EventKind::CutOff { server, ref torn } => Some((
            server,
            tr!("{server} discards a torn write"),
            tr!(
                "It crashed while its disk was writing {}. It had not acknowledged this write to any server, so nothing is lost.",
                written(torn)
            ),
        )),
        EventKind::Stopped { server, ref write } => Some((
            server,
            tr!("{server} stops, because its disk is full"),
            tr!(
                "It couldn't write {}, and it may only confirm what is on disk. Its earlier data is safe. Free up space and restart it.",
                written(write)
            ),
        )),
        EventKind::CouldNotRead { server, is_snapshot: true, .. } => Some((
            server,
            tr!("{server} stops, because it can't read its snapshot"),
            tr!("A follower needs entries that only the snapshot has, so another server must lead."),
        )),
        EventKind::CouldNotRead { server, index, .. } => Some((
            server,
            tr!("{server} stops, because it can't read entry {index}"),
            tr!(
                "A follower needs that entry. Sending later ones without it would leave a gap in that log, so another server must lead."
            ),
        )),
        EventKind::StartedNewCluster { server, voters, has_id, kept, missing, lost } => {
            let mut detail = match missing {
                None => tr!("No other server has a newer log."),
                Some((first, last)) if first == last => tr!("It lacks entry {last} of the newest log."),
                Some((first, last)) => tr!("It lacks entries {first} to {last} of the newest log."),
            };
            // If committed entries were lost, the `LostCommitted` event reports that separately.
            if lost.is_none() {
                detail += gap();
                detail += translated("No committed entry is lost.");
            }
            let data = if kept.0 == 0 { tr!("no data") } else { tr!("the data up to entry {kept}") };
            let headline = match voters.len() {
                1 => tr!("{server} is the only voter of a new cluster, with {data}"),
                _ => tr!("{} are the voters of a new cluster, with {data}", list(voters)),
            };
            detail += gap();
            detail += if has_id {
                translated("The cluster has a new ID, so other servers can only join it with a wiped disk.")
            } else {
                translated(
                    "With safeguards off, each chosen server starts its own cluster: two servers make two clusters.",
                )
            };
            Some((server, headline, detail))
        }
        EventKind::LostCommitted { server, first, last } => {
            let headline = if first == last {
                tr!("Entry {last} was committed, and is lost")
            } else {
                tr!("Entries {first} to {last} were committed, and are lost")
            };
            Some((server, headline, String::new()))
        }
        EventKind::WitnessGotData { server } => Some((
            server,
            tr!("{server} is no longer a witness"),
            tr!("It gets the data of the new cluster, and can lead."),
        )),
        EventKind::RefusedOtherCluster { server, from } => Some((
            server,
            tr!("{server} refuses a message from {from}"),
            translated(OTHER_CLUSTER).to_owned(),
        )),
        _ => None,
    }
}

/// Describes what a disk write stores. A server writes a new term first, and its vote in that term in a separate write.
fn written(write: &DiskWrite) -> String {
    match write {
        DiskWrite::Vote { term, voted_for: None } => tr!("term {term}"),
        DiskWrite::Vote { term, voted_for: Some(candidate) } => {
            tr!("its vote for {candidate} in term {term}")
        }
        DiskWrite::Entries(entries) => match entries.first().zip(entries.last()) {
            Some((first, last)) => range(first.index, last.index),
            None => tr!("entries"),
        },
        DiskWrite::Truncate(from) => tr!("the deletion of its log from entry {from} on"),
        DiskWrite::Snapshot(snapshot) => tr!("its snapshot up to entry {}", snapshot.index()),
    }
}
