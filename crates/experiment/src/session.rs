//! Sessions: an experiment saved as text, to restore it elsewhere.

mod opening;
mod read;

use std::fmt::{self, Display, Formatter};

use scenario::{Instruction, Scenario, ScenarioErrors, Statement};
use sim::{Branch, BranchError, BranchId, Moment};

use crate::Experiment;
pub use opening::Opening;

/// Everything needed to restore an experiment: the scenario, the visitor's actions on each branch, and the cursor. The text
/// format uses the scenario language for actions.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Session {
    /// The scenario that the experiment runs.
    pub scenario: Scenario,
    /// Settings of the view, one per line. This crate does not interpret them.
    pub view: Vec<String>,
    /// The branches, in the order in which they were created.
    branches: Vec<SavedBranch>,
    /// The index of the cursor's branch, and the cursor's moment.
    shown: (usize, Moment),
    /// The digest (a hash) of the world at the cursor.
    digest: u64,
    /// Whether the digest only covers observable state. Digests from older versions also covered each decision's `Reason`, so
    /// they changed whenever a reason was added. Those older digests are ignored.
    is_observed: bool,
}

/// A branch as a session stores it.
#[derive(Clone, PartialEq, Eq, Debug)]
struct SavedBranch {
    name: String,
    /// The index of the parent branch.
    parent: Option<usize>,
    /// The actions that the scenario doesn't produce by itself. Each action comes with its line number in the session text, and
    /// with its moment.
    actions: Vec<(u32, Moment, Instruction)>,
    end: Moment,
}

/// Why a session can't be saved or opened.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum SessionError {
    /// The text does not start like a session.
    NotASession,
    /// The session was saved in a different format. The field is that format's number.
    OtherFormat(u32),
    /// The text is longer than [`Session::MAX_BYTES`].
    TooLong,
    /// The text was changed or truncated after it was saved.
    Damaged,
    /// The text is intact, but uses scenario statements that this version doesn't know.
    Unknown(ScenarioErrors),
    /// The text is intact, but has an unknown session line.
    UnknownLine(u32),
    /// The action on the given line of the session is impossible in this version of the playground. This error isn't raised for an action
    /// that the simulated world only refuses in its current state. Such an action is skipped.
    CannotDo(u32),
    /// Replaying the session produces far more events than the session's text says it should.
    LeadsElsewhere,
    /// The session has too many events.
    TakesTooLong(u64),
    /// The session can't be saved, because the start of the history was dropped.
    Forgotten(BranchError),
    /// The session can't be saved, because a branch has more than [`Session::MAX_DEEDS`] actions.
    TooMuchDone,
    /// The session can't be saved, because it replays an imported log that is too long.
    LogTooLong,
}

impl Session {
    /// The format number. Other formats can't be read.
    pub const FORMAT: u32 = 1;
    /// The maximum size of the text.
    pub const MAX_BYTES: usize = 1 << 20;
    /// The maximum number of events in a session.
    pub const MAX_EVENTS: u64 = 10_000_000;

    /// The maximum number of manual actions on a branch. Each action is saved as two scenario lines.
    pub const MAX_DEEDS: usize = Scenario::MAX_STATEMENTS / 2 - 1;

    /// Whether the run has outgrown what a session can store and open again. This is quick enough to ask after each change.
    #[must_use]
    pub fn is_outgrown_by(experiment: &Experiment) -> bool {
        Session::check_history(experiment).is_err() || Session::MAX_EVENTS < experiment.branch().end().events
    }

    /// Checks that a session can store the history with all its branches.
    fn check_history(experiment: &Experiment) -> Result<(), SessionError> {
        let history = experiment.history();
        let has_too_many_actions = |branch: &Branch| {
            Session::MAX_DEEDS < branch.actions().len() && Session::MAX_DEEDS < manual_actions(branch).count()
        };
        if history.begins_at().events != 0 {
            Err(SessionError::Forgotten(BranchError::BeginningForgotten(history.begins_at())))
        } else if history.branches().iter().any(has_too_many_actions) {
            Err(SessionError::TooMuchDone)
        } else {
            Ok(())
        }
    }

    /// Saves the experiment at the cursor.
    ///
    /// # Errors
    ///
    /// If the start of the history was dropped, a branch has more than [`Session::MAX_DEEDS`] actions, or the log of
    /// a trace is too long.
    pub fn of(experiment: &Experiment, view: Vec<String>) -> Result<Session, SessionError> {
        Session::check_history(experiment)?;
        let trace = experiment.scenario().setup.trace.as_ref();
        if trace.is_some_and(|trace| trace.lines().is_none()) {
            return Err(SessionError::LogTooLong);
        }
        let all = experiment.history().branches();
        let index = |id: BranchId| all.iter().position(|branch| branch.id() == id);
        let saved = |branch: &Branch| SavedBranch {
            name: branch.name().replace(char::is_control, " "),
            parent: branch.parent().and_then(index),
            actions: manual_actions(branch)
                .map(|timed| (0, timed.moment, Instruction::from(&timed.action)))
                .collect(),
            end: branch.end(),
        };
        Ok(Session {
            scenario: experiment.scenario().clone(),
            view,
            branches: all.iter().map(saved).collect(),
            shown: (index(experiment.branch().id()).unwrap_or_default(), experiment.moment()),
            digest: experiment.world().digest(),
            is_observed: true,
        })
    }

    /// The manual actions on all branches.
    pub fn instructions(&self) -> impl Iterator<Item = &Instruction> {
        self.timed_instructions().map(|(_, instruction)| instruction)
    }

    /// The manual actions on all branches, each with the moment just before it.
    pub fn timed_instructions(&self) -> impl Iterator<Item = (Moment, &Instruction)> {
        let actions = self.branches.iter().flat_map(|saved| &saved.actions);
        actions.map(|(_, moment, instruction)| (*moment, instruction))
    }

    /// The session's text without its first two lines, which contain the format number and the checksum.
    fn body(&self) -> String {
        let kind = if self.is_observed { OBSERVED } else { "" };
        let mut lines = vec![format!("[shown {}] digest {:016x}{kind}", self.shown.0 + 1, self.digest)];
        lines.push(at(self.shown.1));
        lines.push("[view]".to_owned());
        lines.extend_from_slice(&self.view);
        lines.push("[scenario]".to_owned());
        lines.push(self.scenario.to_string());
        for (index, SavedBranch { name, parent, actions, end }) in self.branches.iter().enumerate() {
            let parted = parent.map_or(String::new(), |parent| format!(" of {}", parent + 1));
            lines.push(format!("[branch {}{parted}] {name}", index + 1));
            for (_, moment, instruction) in actions {
                lines.push(at(*moment));
                lines.push(Statement::Do(instruction.clone()).to_string());
            }
            lines.push(at(*end));
        }
        lines.iter().map(|line| format!("{}\n", line.trim_end())).collect()
    }
}

/// The actions to save for a branch. The scenario's own actions are omitted, because running the scenario repeats them. But the
/// action that creates a branch is always saved, because running the scenario would not create the branch.
fn manual_actions(branch: &Branch) -> impl Iterator<Item = &sim::TimedAction> {
    let recorded = branch.actions().iter().enumerate();
    let own = recorded.filter(|(index, timed)| !timed.was_wanted || *index == 0 && branch.parent().is_some());
    own.map(|(_, timed)| timed)
}

fn at(moment: Moment) -> String {
    Statement::At { time: moment.at, event: Some(moment.events) }.to_string()
}

impl Display for Session {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        let body = self.body();
        write!(f, "{MAGIC} {}\n{CHECKSUM} {:08x}\n{body}", Session::FORMAT, crc32(&body))
    }
}

/// The first word of a session.
const MAGIC: &str = "raft-session";
/// The first word of the checksum line.
const CHECKSUM: &str = "sum";
/// The suffix that follows the digest (a hash of the world) in a session's text. It marks a digest that covers only observable state.
const OBSERVED: &str = " observed";

/// The CRC-32 that Ethernet and ZIP use. It detects every error that is confined to 32 consecutive bits.
fn crc32(text: &str) -> u32 {
    static CRC: crc::Crc<u32> = crc::Crc::<u32>::new(&crc::CRC_32_ISO_HDLC);
    CRC.checksum(text.as_bytes())
}

const OTHER_VERSION: &str = "it is from a different version of Raft Playground";

impl Display for SessionError {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            SessionError::NotASession => {
                write!(
                    f,
                    "it is not a Raft Playground session: the first line must be “{MAGIC} {}”",
                    Session::FORMAT
                )
            }
            SessionError::OtherFormat(number) => write!(
                f,
                "{OTHER_VERSION}: its format is {number}, but this page reads format {}. Open it where it was created",
                Session::FORMAT
            ),
            SessionError::TooLong => {
                write!(f, "it is too long: a session can have at most {} bytes", Session::MAX_BYTES)
            }
            SessionError::Damaged => f.write_str(
                "it is damaged: a part is missing or was changed. Get a new copy, if possible as a file",
            ),
            SessionError::Unknown(errors) => match errors.0.first() {
                Some(first) => write!(f, "{OTHER_VERSION}, and a part of it is unknown here: {first}"),
                None => f.write_str(OTHER_VERSION),
            },
            SessionError::UnknownLine(line) => {
                write!(f, "{OTHER_VERSION}, and a part of it is unknown here: line {line}")
            }
            SessionError::CannotDo(line) => {
                write!(f, "{OTHER_VERSION}: line {line} is not possible here. Open it where it was created")
            }
            SessionError::LeadsElsewhere => {
                f.write_str("it can't be replayed: the run has far more events than the session says")
            }
            SessionError::TakesTooLong(events) => write!(
                f,
                "it is too long: it takes {events} events, and the maximum is {}",
                Session::MAX_EVENTS
            ),
            SessionError::Forgotten(error) => error.fmt(f),
            SessionError::TooMuchDone => {
                write!(
                    f,
                    "there were more manual actions than a session can store: the maximum is {}",
                    Session::MAX_DEEDS
                )
            }
            SessionError::LogTooLong => {
                f.write_str("this log is too long for a link or a session: keep the log itself")
            }
        }
    }
}

impl std::error::Error for SessionError {}

#[cfg(test)]
mod tests {
    #[test]
    fn the_checksum_is_the_one_that_everybody_means() {
        assert_eq!(super::crc32("123456789"), 0xCBF4_3926);
    }
}
