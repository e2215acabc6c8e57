//! Why a text can't be read as a trace.

use std::fmt;

use crate::FoundField;

/// The maximum number of events in a file.
pub(crate) const MAX_EVENTS: usize = 5_000_000;

/// The error for a text that can't be read as a trace.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Problem {
    /// There is nothing in it.
    Empty,
    /// No line has an event.
    NoEvents {
        /// The number of the first line that isn't empty.
        line: u32,
        /// Its beginning.
        found: String,
        /// The fields in the first lines. [`Names`](crate::Names) can say what they mean.
        fields: Vec<FoundField>,
    },
    /// No line has an event, but one looks like it.
    Damaged(Damage),
    /// A run has more servers than fit.
    TooManyServers {
        /// The run, if it has a name.
        run: Option<String>,
        /// Their names in the log.
        names: Vec<String>,
    },
    /// There are more events than fit into memory.
    TooManyEvents {
        /// The line with the first event that is too many.
        line: u32,
    },
}

/// A syntax error: a line that looks like an event, but isn't valid JSON.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Damage {
    /// The line, starting from 1.
    pub line: u32,
    /// What is wrong: *expected value at character 96*.
    pub why: String,
}

impl fmt::Display for Problem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Problem::Empty => {
                write!(f, "The file is empty. Log each event of your servers as a line of JSON.")
            }
            Problem::NoEvents { line, found, fields } => {
                write!(
                    f,
                    "No line has an event. Line {line} is “{found}”, but an event is a JSON object with at least a \
                     server, such as {{\"server\":1,\"state\":\"leader\",\"currentTerm\":1}}."
                )?;
                if fields.is_empty() {
                    return Ok(());
                }
                write!(
                    f,
                    " If your fields have other names, begin the log with a line such as \
                     {{\"fields\":{{\"server\":\"node\"}}}}."
                )
            }
            Problem::Damaged(Damage { line, why }) => write!(f, "Line {line} isn't valid JSON: {why}."),
            Problem::TooManyServers { run, names } => {
                let run = run.as_ref().map_or("The log".to_owned(), |run| format!("The run “{run}”"));
                let short = |name: &String| format!("“{}”", name.chars().take(30).collect::<String>());
                let shown = names.iter().take(12).map(short).collect::<Vec<_>>().join(", ");
                write!(
                    f,
                    "{run} has more than 9 servers: {shown}. Use the same name for a server in all events."
                )
            }
            Problem::TooManyEvents { line } => write!(
                f,
                "There are more than {} million events, up to line {line}. Open a shorter part of the log.",
                MAX_EVENTS / 1_000_000
            ),
        }
    }
}

impl std::error::Error for Problem {}
