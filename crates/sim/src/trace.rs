//! A run of another implementation of Raft, as it appears in that implementation's log.
//!
//! `world/replay` replays a trace and finds where the logged servers decide differently from the built-in Raft server. A log may
//! lack lines, fields, whole files or its beginning. So a difference is a `Mistake` only if no correct Raft implementation could
//! have written the same lines. The submodules decide that:
//!
//! - `proof` has the conditions under which each mistake is proven.
//! - `election_proof`, `installs` and `commands` find the mistakes that the trace shows without the built-in server's help.
//! - `evidence` collects what the trace establishes: each server's earlier and later states, its votes, and what it has saved.
//! - `complete` checks whether the events have sequence numbers and no event is missing. If so, everything that a server has
//!   seen is known, and every difference counts as a mistake. Otherwise, the module lists what is missing.
//! - `promises` and `interrupted` allow a crash to undo changes that no other server relies on yet.
//! - `extent` says which log indexes a replay can hold, and `exact` says whether the replay has to guess any state.
//! - `unchecked_votes` finds the votes that can't be checked because the term of the voter's last entry is unknown.
//! - `suspicion` finds decisions that aren't proven mistakes, but that only an unlogged event could justify.
//!
//! A mistake that has the same effect as a lost message is only listed (`Mistake::is_harmless`), and the replay continues. A log can
//! also contain faults and client calls (`Trace::surroundings`). The world shows those without ending the replay.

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

/// A logged run of another implementation: the reports of all its servers, in order. Cheap to clone.
#[derive(Clone, Debug)]
pub struct Trace {
    /// This is an `Arc<Vec<_>>` rather than an `Arc<[_]>`, because the conversion would copy all reports once more.
    reports: Arc<Vec<Report>>,
    /// The events outside the servers: faults, and the clients' calls and answers.
    surroundings: Arc<[(Time, EventKind)]>,
    commands: Arc<[SeenCommand]>,
    /// For each item of `commands`, the index in `reports` of the report that shows the command.
    command_positions: Arc<[Option<usize>]>,
    lines: Option<Arc<[LogLine]>>,
    /// One line of a log file can hold several events. For each report, this holds the line numbers that the report would have if every
    /// event had its own line. Empty if no line holds several events, because the reports' own line numbers can then be used.
    ordinals: Arc<[Ordinals]>,
    /// Set if a server lists too few log entries after a restart (see [`Trace::with_short_restart()`]). Holds the index in `reports` of the
    /// restart's report, and the number of entries that the server lists.
    pub(crate) short_restart: Option<(usize, LogIndex)>,
    event_count: usize,
    is_partly_checked: bool,
    pub(crate) code: &'static TraceCode,
}

/// The values that [`Report::line`] and [`Report::settled`] would have if every event had its own line in the log file. Reports with the
/// same `event` number come from the same event.
#[derive(Clone, Copy, Debug)]
struct Ordinals {
    event: u32,
    settled: u32,
}

/// Function pointers to the code that replays and compares traces. These functions are reached only through a [`Trace`], so the
/// linker leaves them out of a program that never creates a trace.
///
/// The first argument of `begin` and `report` is the `World`. It is passed as `dyn Any` because this module doesn't depend on that
/// type.
#[derive(Debug)]
pub(crate) struct TraceCode {
    pub(crate) begin: fn(&mut dyn Any, Trace),
    pub(crate) report: fn(&mut dyn Any, &mut Vec<Event>),
    pub(crate) is_same: fn(&Trace, &Trace) -> bool,
    pub(crate) is_exact: fn(&Trace) -> bool,
}

/// A line of the log file that a trace was read from.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LogLine {
    /// The line number, starting from 1.
    pub number: u32,
    /// The part of the line that describes the event. Any prefix is removed.
    pub text: Box<str>,
}

/// An event at a server, and the server's state after that event. Anything that the log file doesn't say is left unset.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Report {
    /// When the event happened, counted from the beginning of the run. The time is adjusted so that causes come before their
    /// effects.
    pub at: Time,
    /// When the event happened according to the log file's own timestamps, which can be earlier than `at`. An event is only certain
    /// to follow another event if its `clock` is greater.
    pub clock: Time,
    /// The event's sequence number, if the logged program numbers its events, either per server or across all servers. A skipped
    /// number shows that an event is missing.
    pub number: Option<u64>,
    /// The number of the event's line in the log file, starting from 1.
    pub line: u32,
    /// The number of the line that shows the server's state after the event. It can differ from `line`, because some log files show that
    /// state only with the server's next event.
    pub settled: u32,
    /// The server at which the event happened.
    pub server: ServerId,
    /// The event.
    pub told: Told,
    /// The server's state after the event.
    pub after: Seen,
}

/// The kind of event that a server reports.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Told {
    /// The server's state changed without a message, for example after a timeout, an election or a new command.
    Change,
    /// The server started, or restarted after a crash.
    Start,
    /// The server sent a message.
    Send(Letter),
    /// The server handled a message.
    Handle {
        /// The message's id. Messages are numbered from 1, in the order in which the trace reports them as sent.
        message: MessageId,
        /// Whether the server granted its vote or accepted the entries. `None` if the message isn't a request, or the log doesn't
        /// say.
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
    /// When the receiver handles the message, or `None` if it never does.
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
        /// The index of the last entry that the AppendEntries request covered.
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
    /// Only the number of entries is known. A replay takes the entries themselves from the sender's log.
    Count(u32),
    /// The terms of the entries.
    Terms(Arc<[Term]>),
}

/// The logged state of a server. A field is `None` if the log omits it.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Seen {
    /// The server's role.
    pub role: Option<SeenRole>,
    /// The server's current term.
    pub term: Option<Term>,
    /// The server's vote in its current term. `Some(None)` means that the server has not voted.
    pub voted_for: Option<Option<ServerId>>,
    /// The server's Raft log.
    pub log: Option<SeenLog>,
    /// The server's commit index.
    pub commit: Option<LogIndex>,
    /// The latest configuration in the server's Raft log.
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

/// A server's Raft log, in as much detail as the trace shows it.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum SeenLog {
    /// The index of the last entry.
    Last(LogIndex),
    /// The terms of all entries, starting with index 1.
    Terms(Arc<[Term]>),
    /// The terms of the entries that follow a snapshot.
    Rest {
        /// The index of the last entry that the snapshot covers.
        after: LogIndex,
        /// The terms of the entries, starting with index `after + 1`.
        terms: Arc<[Term]>,
    },
}

impl Report {
    /// Creates a report without a sequence number. `line` is the number of the log file's line that shows both the event and the server's
    /// state after it.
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

    /// Whether two traces are equal. Pointers are compared first, because two setups with the same trace usually share its data, and
    /// comparing a million reports would be slow.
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

    /// Sets the client commands that the Raft log entries in this trace contain.
    #[must_use]
    pub fn with_commands(self, commands: Vec<SeenCommand>) -> Trace {
        let command_positions = commands::positions(&self.reports, &commands).into();
        Trace { commands: commands.into(), command_positions, ..self }
    }

    /// The commands of the trace's entries, as far as they are known.
    #[must_use]
    pub fn commands(&self) -> &[SeenCommand] {
        &self.commands
    }

    /// Records that after a restart, the log file lists too few entries for a server. There are two possible explanations: the server has
    /// lost committed entries, or the list begins after a snapshot that the log file never mentions.
    ///
    /// `short_restart` holds the line number of the restart and the number of listed entries. The number of entries is passed here because
    /// the restart's own report has no Raft log.
    #[must_use]
    pub fn with_short_restart(self, short_restart: Option<(u32, LogIndex)>) -> Trace {
        let short_restart = short_restart.and_then(|(line, kept)| {
            let is_restart = |report: &Report| report.line == line && report.told == Told::Start;
            Some((self.reports.iter().position(is_restart)?, kept))
        });
        Trace { short_restart, ..self }
    }

    /// Replaces provisional line numbers with the log file's real ones. The trace must have been built with a different provisional number
    /// for each event, and `line_of` maps each of those to its real line number. Events that share a real line stay separate events. Call
    /// this function after [`Trace::with_commands()`] and [`Trace::with_short_restart()`].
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

    /// Whether the reports at the indexes `one` and `other` come from the same event, such as a request and its reply.
    fn is_same_event(&self, one: usize, other: usize) -> bool {
        self.ordinals(one).event == self.ordinals(other).event
    }

    /// Sets how many events the log file has, and whether some of the logged decisions can't be checked.
    #[must_use]
    pub fn with_coverage(self, event_count: usize, is_partly_checked: bool) -> Trace {
        Trace { event_count, is_partly_checked, ..self }
    }

    /// The number of events in the log file that the trace was read from. An event can have several reports, or none.
    #[must_use]
    pub fn event_count(&self) -> usize {
        self.event_count
    }

    /// Whether the log file has decisions that the replay can't check. If so, finding no mistake doesn't mean that the run was
    /// correct.
    #[must_use]
    pub fn is_partly_checked(&self) -> bool {
        self.is_partly_checked
    }

    /// Stores the lines of the log file that the trace was read from.
    #[must_use]
    pub fn with_lines(self, lines: Vec<LogLine>) -> Trace {
        Trace { lines: Some(lines.into()), ..self }
    }

    /// The reports, in order.
    #[must_use]
    pub fn reports(&self) -> &[Report] {
        &self.reports
    }

    /// Whether the trace shows any decision: a message, a role, a vote, an entry or a commit. A trace without decisions can't show a
    /// mistake.
    #[must_use]
    pub fn has_decisions(&self) -> bool {
        self.reports.iter().any(|Report { told, after, .. }| {
            let Seen { role, term: _, voted_for, log, commit, members } = after;
            let is_state = role.is_some() || voted_for.is_some() || log.is_some() || commit.is_some();
            is_state || members.is_some() || matches!(told, Told::Send(_) | Told::Handle { .. })
        })
    }

    /// The lines that the trace was read from. Parsing them again gives the same trace. `None` if the log file is too long to keep.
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
