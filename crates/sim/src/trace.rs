//! A run of another implementation of Raft, as it appears in that implementation's log.
//!
//! `world/replay` replays a trace and finds where it differs from our own server. A log may lack lines, fields, files or
//! its beginning, so a difference is a `Mistake` only if no correct Raft could have written these lines:
//!
//! - `proof` has the rule for each mistake, and `election_proof`, `installs` and `commands` find those that the trace alone shows.
//! - `evidence` answers what is certain: states, votes, durable values, and what a server has later.
//! - `complete` checks whether the events are numbered and none is missing. Then everything that a server has seen is
//!   known, and every difference counts. Otherwise, it names the gaps.
//! - `promises` and `interrupted` allow a crash to undo what no other server relies on yet.
//! - `extent` says which indexes a replay can hold, and `exact` whether it has to guess any state.
//! - `unchecked_votes` finds the votes for which it lacks the voter's last entry.
//! - `suspicion` finds what isn't proven, but wrong unless something happened that the log doesn't show.
//!
//! A mistake with the effect of a lost message is only listed (`Mistake::is_harmless`), and the replay continues. A log
//! can also have faults and the clients' calls (`Trace::surroundings`), which the world shows without ending the replay.

mod commands;
mod complete;
mod election_proof;
mod elections;
mod evidence;
mod exact;
mod extent;
mod installs;
mod interrupted;
mod promises;
mod proof;
mod slots;
mod snapshots;
mod suspicion;
mod unchecked_votes;

use std::any::Any;
use std::hash::{Hash, Hasher};
use std::sync::Arc;

use raft::{LogIndex, Membership, ServerId, Term, Time};

use crate::{Event, EventKind, MessageId};

pub use commands::SeenCommand;
pub(crate) use evidence::TraceEvidence;
pub(crate) use slots::slot;

/// The reports of all servers, in order. Cheap to clone.
#[derive(Clone, Debug)]
pub struct Trace {
    /// A slice instead of the `Vec` would copy all reports once more.
    reports: Arc<Vec<Report>>,
    /// The events outside the servers: faults, and the clients' calls and answers.
    surroundings: Arc<[(Time, EventKind)]>,
    commands: Arc<[SeenCommand]>,
    /// For each command, the position of the report that shows it.
    command_positions: Arc<[Option<usize>]>,
    lines: Option<Arc<[LogLine]>>,
    /// The ordinals of each report. If there are none, each event has a line of its own.
    ordinals: Arc<[Ordinals]>,
    /// See [`Trace::with_short_restart()`]. The restart is given by the position of its report.
    pub(crate) short_restart: Option<(usize, LogIndex)>,
    event_count: usize,
    is_partly_checked: bool,
    pub(crate) code: &'static TraceCode,
}

/// [`Report::line`] and [`Report::settled`], as if each event had a line of its own. Reports with the same ordinal come from
/// the same event.
#[derive(Clone, Copy, Debug)]
struct Ordinals {
    event: u32,
    settled: u32,
}

/// The function table for traces. It is reached only through a [`Trace`], so a program that makes none doesn't contain it.
///
/// The first argument of `begin` and `report` is the world, which this module doesn't know.
#[derive(Debug)]
pub(crate) struct TraceCode {
    pub(crate) begin: fn(&mut dyn Any, Trace),
    pub(crate) report: fn(&mut dyn Any, &mut Vec<Event>),
    pub(crate) is_same: fn(&Trace, &Trace) -> bool,
    pub(crate) is_exact: fn(&Trace) -> bool,
}

/// A line of the log that a trace was read from.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LogLine {
    /// Its number, starting from 1.
    pub number: u32,
    /// The event, without a prefix.
    pub text: Box<str>,
}

/// An event at a server, and the server's state after it. What the log doesn't say is missing.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Report {
    /// When it happened, counted from the beginning of the run, so that causes come before their effects.
    pub at: Time,
    /// When it happened by the log's own timestamps, which can be earlier than `at`. An event certainly follows another
    /// only if this time is greater.
    pub clock: Time,
    /// Its sequence number, if the program counts its events: for each server, or for all. A missing number shows that
    /// something is missing.
    pub number: Option<u64>,
    /// The line in the log, starting from 1.
    pub line: u32,
    /// The line that shows the state after it. Some logs only do so with the server's next event.
    pub settled: u32,
    /// The server.
    pub server: ServerId,
    /// The event.
    pub told: Told,
    /// The server's state after the event.
    pub after: Seen,
}

/// The kind of event that a server reports.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Told {
    /// Only its state changed: after a timeout, an election or a new command.
    Change,
    /// It started, or restarted after a crash.
    Start,
    /// It sent a message.
    Send(Letter),
    /// It handled a message.
    Handle {
        /// The message. Ids are given in the order in which the trace reports them as sent, starting from 1.
        message: MessageId,
        /// Whether it granted its vote or accepted the entries, if the message is a request and the log says so.
        grants: Option<bool>,
    },
}

/// A message between servers, as it appears in a trace.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Letter {
    /// The receiver. The sender is the reporting server.
    pub to: ServerId,
    /// The term in the message.
    pub term: Term,
    /// The content.
    pub says: Says,
    /// When it is handled, if it ever is.
    pub arrives: Option<Time>,
    /// Whether the log leaves out a part of the content. Then only the kind and the term are known.
    pub partial: bool,
}

/// The content of a message, as in Figure 2.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
#[expect(missing_docs, reason = "the fields have the names of Figure 2")]
pub enum Says {
    /// The arguments of RequestVote.
    RequestVote { last_log_index: LogIndex, last_log_term: Term, pre_vote: bool },
    /// The results of RequestVote.
    Vote { granted: bool, pre_vote: bool },
    /// The arguments of AppendEntries.
    AppendEntries { prev_log_index: LogIndex, prev_log_term: Term, entries: Sent, leader_commit: LogIndex },
    /// The results of AppendEntries.
    Appended {
        success: bool,
        /// The last entry that the request covered.
        last_new: LogIndex,
    },
    /// The arguments of InstallSnapshot.
    InstallSnapshot { last_included_index: LogIndex, last_included_term: Term },
    /// The results of InstallSnapshot.
    Installed { last_included_index: LogIndex },
    /// A leader tells the receiver to start an election (thesis 3.10).
    TimeoutNow,
}

/// The entries in a message.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Sent {
    /// The number of entries. They are taken from the sender's log.
    Count(u32),
    /// The terms of the entries.
    Terms(Arc<[Term]>),
}

/// The logged state of a server. A field is `None` if the log omits it.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Seen {
    /// Its role.
    pub role: Option<SeenRole>,
    /// Its current term.
    pub term: Option<Term>,
    /// Its vote in that term: `Some(None)` means that it has not voted.
    pub voted_for: Option<Option<ServerId>>,
    /// Its log.
    pub log: Option<SeenLog>,
    /// Its commit index.
    pub commit: Option<LogIndex>,
    /// The latest configuration in its log.
    pub members: Option<Membership>,
}

/// The role of a server.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
#[expect(missing_docs, reason = "the roles of §5.1")]
pub enum SeenRole {
    Follower,
    Candidate,
    Leader,
}

/// The log of a server.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum SeenLog {
    /// The index of the last entry.
    Last(LogIndex),
    /// The terms of all entries, starting with index 1.
    Terms(Arc<[Term]>),
    /// The terms of the entries that follow a snapshot.
    Rest {
        /// The last entry in the snapshot.
        after: LogIndex,
        /// The terms, starting with the next index.
        terms: Arc<[Term]>,
    },
}

impl Report {
    /// A report without a number, whose line shows the state as well.
    #[must_use]
    pub fn new(at: Time, line: u32, server: ServerId, told: Told, after: Seen) -> Report {
        Report { at, clock: at, settled: line, number: None, line, server, told, after }
    }
}

impl Trace {
    /// A trace without reports.
    pub(crate) fn empty(code: &'static TraceCode) -> Trace {
        Trace {
            reports: Arc::default(),
            surroundings: Arc::default(),
            commands: Arc::default(),
            command_positions: Arc::default(),
            lines: None,
            ordinals: Arc::default(),
            short_restart: None,
            event_count: 0,
            is_partly_checked: false,
            code,
        }
    }

    /// Equality, by pointer first: two setups with the same trace usually share it, and comparing a million reports would
    /// take long.
    pub(crate) fn is_same(&self, other: &Trace) -> bool {
        (Arc::ptr_eq(&self.reports, &other.reports) || self.reports == other.reports)
            && self.surroundings == other.surroundings
            && self.short_restart == other.short_restart
            && (Arc::ptr_eq(&self.commands, &other.commands) || self.commands == other.commands)
    }

    /// A trace with these reports, which must be in order.
    #[must_use]
    pub fn new(reports: Vec<Report>) -> Trace {
        debug_assert!(reports.is_sorted_by_key(|report| report.at));
        Trace { reports: Arc::new(reports), ..Trace::default() }
    }

    /// Sets the known events outside the servers: faults, and the clients' calls and answers. They must be in order.
    #[must_use]
    pub fn with_surroundings(self, surroundings: Vec<(Time, EventKind)>) -> Trace {
        debug_assert!(surroundings.is_sorted_by_key(|(at, _)| *at));
        Trace { surroundings: surroundings.into(), ..self }
    }

    /// The events outside the servers: faults, and the clients' calls and answers.
    #[must_use]
    pub fn surroundings(&self) -> &[(Time, EventKind)] {
        &self.surroundings
    }

    /// Sets the commands of the trace's entries.
    #[must_use]
    pub fn with_commands(self, commands: Vec<SeenCommand>) -> Trace {
        let command_positions = commands::positions(&self.reports, &commands).into();
        Trace { commands: commands.into(), command_positions, ..self }
    }

    /// The commands of its entries, as far as they are known.
    #[must_use]
    pub fn commands(&self) -> &[SeenCommand] {
        &self.commands
    }

    /// Sets the line of a restart that has lost committed entries, unless its list begins after a snapshot of which the log
    /// has no sign. With it comes the length of that list. The report itself has no log.
    #[must_use]
    pub fn with_short_restart(self, short_restart: Option<(u32, LogIndex)>) -> Trace {
        let short_restart = short_restart.and_then(|(line, kept)| {
            let is_restart = |report: &Report| report.line == line && report.told == Told::Start;
            Some((self.reports.iter().position(is_restart)?, kept))
        });
        Trace { short_restart, ..self }
    }

    /// Sets the real line numbers of a trace that was built as if each event had a line of its own. Events that share a
    /// line stay separate events. Call it after [`Trace::with_commands()`] and [`Trace::with_short_restart()`].
    #[must_use]
    pub fn with_line_numbers(mut self, line_of: &dyn Fn(u32) -> u32) -> Trace {
        self.ordinals = (0..self.reports.len()).map(|position| self.ordinals(position)).collect();
        for report in Arc::make_mut(&mut self.reports) {
            report.line = line_of(report.line);
            report.settled = line_of(report.settled);
        }
        for command in Arc::make_mut(&mut self.commands) {
            command.line = line_of(command.line);
        }
        self
    }

    fn ordinals(&self, position: usize) -> Ordinals {
        let Report { line, settled, .. } = self.reports[position];
        self.ordinals.get(position).copied().unwrap_or(Ordinals { event: line, settled })
    }

    /// Whether the reports at these positions come from one event, such as a request and its reply.
    fn is_same_event(&self, one: usize, other: usize) -> bool {
        self.ordinals(one).event == self.ordinals(other).event
    }

    /// Sets how many events the log has, and whether some of its decisions can't be checked.
    #[must_use]
    pub fn with_coverage(self, event_count: usize, is_partly_checked: bool) -> Trace {
        Trace { event_count, is_partly_checked, ..self }
    }

    /// The number of events in the log that it was read from. An event can have several reports, or none.
    #[must_use]
    pub fn event_count(&self) -> usize {
        self.event_count
    }

    /// Whether the log has decisions that the replay can't check, so that finding no mistake doesn't clear it.
    #[must_use]
    pub fn is_partly_checked(&self) -> bool {
        self.is_partly_checked
    }

    /// Sets the lines that the trace was read from.
    #[must_use]
    pub fn with_lines(self, lines: Vec<LogLine>) -> Trace {
        Trace { lines: Some(lines.into()), ..self }
    }

    /// The reports, in order.
    #[must_use]
    pub fn reports(&self) -> &[Report] {
        &self.reports
    }

    /// Whether it shows any decision: a message, a role, a vote, an entry or a commit. Without one, nothing can be wrong.
    #[must_use]
    pub fn has_decisions(&self) -> bool {
        self.reports.iter().any(|Report { told, after, .. }| {
            let Seen { role, term: _, voted_for, log, commit, members } = after;
            let is_state = role.is_some() || voted_for.is_some() || log.is_some() || commit.is_some();
            is_state || members.is_some() || matches!(told, Told::Send(_) | Told::Handle { .. })
        })
    }

    /// The lines that it was read from. Reading them again gives the same trace. None if the log is too long to keep.
    #[must_use]
    pub fn lines(&self) -> Option<&[LogLine]> {
        self.lines.as_deref()
    }
}

impl PartialEq for Trace {
    fn eq(&self, other: &Trace) -> bool {
        (self.code.is_same)(self, other)
    }
}

impl Eq for Trace {}

impl Hash for Trace {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.reports.len().hash(state);
    }
}
