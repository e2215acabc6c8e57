//! What can be measured.

use language::{tr, translatable, translated};

/// A question that many runs answer.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Question {
    /// How long a cluster has no leader after a crash, for several ranges of the election timeout (Figure 16).
    #[default]
    Takeover,
    /// How often the first election after a crash fails, for several ranges of the election timeout (§5.2).
    SplitVote,
    /// How much of the time there is a leader, if messages get lost (§5.6).
    Loss,
    /// How long a client waits for an answer, with more servers and slower disks.
    Commit,
}

/// The unit of a question's values.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Unit {
    /// Microseconds.
    Time,
    /// Thousandths.
    Share,
}

/// The longest time that a trial waits for something, in microseconds.
pub(crate) const LIMIT_US: u64 = 20_000_000;

impl Question {
    /// All questions.
    pub const ALL: [Question; 4] =
        [Question::Takeover, Question::SplitVote, Question::Loss, Question::Commit];

    /// The question with this name.
    #[must_use]
    pub fn named(name: &str) -> Option<Question> {
        Question::ALL.into_iter().find(|question| question.name() == name)
    }

    /// The name in commands and files.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Question::Takeover => "takeover",
            Question::SplitVote => "split-vote",
            Question::Loss => "message-loss",
            Question::Commit => "commit",
        }
    }

    /// The question in English, as the title of a trial.
    #[must_use]
    pub const fn title(self) -> &'static str {
        translatable(match self {
            Question::Takeover => "How much randomness does an election need?",
            Question::SplitVote => "How often does the first election fail?",
            Question::Loss => "How many messages may get lost?",
            Question::Commit => "What does a slow disk cost?",
        })
    }

    /// What happens in each trial, and what is measured.
    #[must_use]
    pub fn method(self) -> &'static str {
        translated(match self {
            Question::Takeover => {
                "The leader crashes. The chart shows how many runs have a new leader by a given time, with one line per election timeout range."
            }
            Question::SplitVote => {
                "The leader crashes. The lines show how often nobody wins the first election, so another one is needed."
            }
            Question::Loss => {
                "The network loses some of the messages for 20 seconds. The line shows how much of that time there is a leader."
            }
            Question::Commit => {
                "A client sends a request. The lines show how long it waits for the answer, with disks of different speeds."
            }
        })
    }

    /// What the values are called.
    #[must_use]
    pub fn measures(self) -> &'static str {
        translated(match self {
            Question::Takeover => "time without a leader",
            Question::SplitVote => "failed first elections",
            Question::Loss => "time with a leader",
            Question::Commit => "time until the answer",
        })
    }

    /// What differs between the points of a curve. None if a curve shows the values of a single point, sorted.
    #[must_use]
    pub fn varies(self) -> Option<&'static str> {
        match self {
            Question::Takeover => None,
            Question::SplitVote => Some(translated("width of the range of election timeouts")),
            Question::Loss => Some(translated("lost messages")),
            // The translation of this word alone is a unit, which follows a number.
            Question::Commit if language::tag() == "en" => Some("servers"),
            Question::Commit => Some(translated("number of servers")),
        }
    }

    /// The label of a value on the horizontal axis.
    #[must_use]
    pub fn place(self, at: u64) -> String {
        match self {
            Question::Takeover | Question::SplitVote => format!("{} ms", tenths(at / 100)),
            Question::Loss => format!("{at} %"),
            Question::Commit => at.to_string(),
        }
    }

    /// The unit of the values.
    #[must_use]
    pub const fn unit(self) -> Unit {
        match self {
            Question::Takeover | Question::Commit => Unit::Time,
            Question::SplitVote | Question::Loss => Unit::Share,
        }
    }
}

impl Unit {
    /// Formats a value: *35 ms*, *1.5 s*, *99.7 %*.
    #[must_use]
    pub fn show(self, value: u64) -> String {
        match self {
            Unit::Time if LIMIT_US <= value => tr!("over {} s", LIMIT_US / 1_000_000),
            Unit::Time if 1_000_000 <= value => format!("{} s", tenths(value / 100_000)),
            Unit::Time => format!("{} ms", value / 1_000),
            Unit::Share => format!("{} %", tenths(value)),
        }
    }
}

/// A number of tenths: *15*, *1.5*.
pub(crate) fn tenths(value: u64) -> String {
    match value % 10 {
        0 => (value / 10).to_string(),
        tenths => format!("{}.{tenths}", value / 10),
    }
}
