//! What a log says that the reader doesn't understand.

use std::fmt;

use crate::runs::event_lines::EventLines;

/// A warning about something in a log that isn't understood, or that is missing.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Remark {
    /// What it is.
    pub unclear: Unclear,
    /// How many events have it.
    pub count: u32,
    /// The first line that has it, starting from 1.
    pub line: u32,
}

/// The kinds of warnings. [`Display`](fmt::Display) also says what to write instead.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Unclear {
    /// An event has this unknown name, so only the state after it counts.
    Event(String),
    /// An event has no server.
    NoServer,
    /// A line looks like an event, but isn't valid JSON.
    Damaged(String),
    /// A known field has this unknown value.
    Value {
        /// The field.
        field: &'static str,
        /// The value.
        found: String,
    },
    /// Some events have a time, and others don't.
    NoTime,
    /// A field of this name is unknown, and another one is missing.
    Field {
        /// The unknown field.
        found: String,
        /// The name of the missing one.
        instead: &'static str,
    },
    /// Fields with these names are ignored.
    Ignored(Vec<String>),
    /// An RPC doesn't have this field, or its value is unknown.
    Missing {
        /// The RPC.
        event: &'static str,
        /// The field, such as `args.term`.
        field: &'static str,
    },
    /// The list in `log` leaves out entries that are in a snapshot, and doesn't say which.
    LogStart,
    /// A server that logs no events has a name unlike those that do.
    SecondName {
        /// The name.
        name: String,
        /// The server that it belongs to, if that is clear.
        server: Option<String>,
    },
    /// A server that logs events has a name unlike the others, which never use it. These events are left out.
    OtherName {
        /// The name.
        name: String,
    },
    /// A server has another name since it restarted, such as a new address.
    Moved {
        /// The new name.
        name: String,
        /// The first one.
        server: String,
    },
    /// A server wasn't seen before, but isn't new, so it may have had another name.
    NewName {
        /// The name.
        name: String,
    },
    /// It isn't clear whether indexes count from 0 or 1.
    FirstIndex,
    /// `commands` and `log` aren't lists of the same length.
    Commands,
    /// `commitIndex` seems to count from the snapshot.
    CommitIndex,
    /// It isn't clear whether the list in `log` begins with a dummy entry.
    DummyEntry,
    /// A number is above the limit.
    TooLarge {
        /// The field.
        field: &'static str,
        /// The number.
        found: String,
    },
    /// A log has more entries than a replay can hold.
    LongLog,
    /// A line is so long that its end is dropped.
    LongLine,
    /// An event has `args` or `reply`, but doesn't name its RPC.
    NoRpc,
    /// A message of etcd/raft has this type, for which no rule is checked.
    Message(String),
    /// Nothing shows to which entries the commands belong.
    CommandIndexes,
    /// A command is nested so deeply that it isn't compared completely.
    DeepCommand,
    /// The clients' answers can depend on writes that the run doesn't have.
    Answers,
    /// The run continues another one, which had no room for more servers.
    Continued,
    /// The run comes from a link or a saved session, and its file had more than these events.
    LeftOut,
    /// There are more kinds of remarks than are listed.
    More,
}

impl Unclear {
    /// Whether wrong decisions may go unnoticed because of this.
    #[must_use]
    pub fn hides_decisions(&self) -> bool {
        !matches!(self, Unclear::Ignored(_) | Unclear::Moved { .. })
    }
}

impl fmt::Display for Remark {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.unclear)?;
        if 1 < self.count { write!(f, " ({} times)", self.count) } else { Ok(()) }
    }
}

impl fmt::Display for Unclear {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Unclear::Event(name) => write!(
                f,
                "“{name}” isn't a known event. Write RequestVote, AppendEntries, InstallSnapshot or start, or leave out \
                 “event” if only the state has changed"
            ),
            Unclear::NoServer => {
                write!(f, "this event has no “server”. Add the number or name of its server")
            }
            Unclear::Damaged(why) => {
                write!(f, "this event isn't valid JSON: {why}. Write each event as one line")
            }
            Unclear::Value { field, found } => {
                write!(f, "“{field}” can't be “{found}”. Write {}", example(field))
            }
            Unclear::NoTime => {
                write!(
                    f,
                    "this event has no “time”, so the order of the lines counts. Give all events a time"
                )
            }
            Unclear::Field { found, instead } => {
                write!(f, "“{found}” isn't a known field. Write “{instead}”")
            }
            Unclear::Ignored(names) => {
                write!(
                    f,
                    "these fields are ignored: {}. docs/trace.md has those that count",
                    names.join(", ")
                )
            }
            Unclear::Missing { event, field } => {
                write!(f, "{event} has no valid “{field}”, so not all of it is checked. Add the field")
            }
            Unclear::LogStart => write!(
                f,
                "“log” may lack its first entries, so it isn't checked. Set “logStart” to the index of the last entry \
                 in the snapshot"
            ),
            Unclear::SecondName { name, server: Some(server) } => {
                write!(f, "“{name}” seems to be another name of “{server}”. Use the same name everywhere")
            }
            Unclear::SecondName { name, server: None } => write!(
                f,
                "“{name}” logs no events, and may be another name of a server that does. Use the same name everywhere"
            ),
            Unclear::OtherName { name } => write!(
                f,
                "“{name}” may be another name of a server, so its events are left out. Use the same name everywhere"
            ),
            Unclear::Moved { name, server } => {
                write!(f, "“{name}” is “{server}” after a restart: it has the same term, vote and log")
            }
            Unclear::NewName { name } => write!(
                f,
                "“{name}” may have had another name before this event, so majorities aren't checked. Use the same name \
                 after a restart"
            ),
            Unclear::Commands => write!(
                f,
                "“commands” doesn't fit “log”, so it isn't checked. Make both lists, with one command for each item of “log”"
            ),
            Unclear::CommitIndex => write!(
                f,
                "does “commitIndex” count from the snapshot? It is too low here, so it isn't checked. Log the index in \
                 the whole log, which only a restart may lower"
            ),
            Unclear::FirstIndex => write!(
                f,
                "it isn't clear whether indexes count from 0 or 1, so they aren't checked. Give the first entry index 1"
            ),
            Unclear::DummyEntry => write!(
                f,
                "it isn't clear whether “log” begins with a dummy entry, so it isn't checked. Include more events, such \
                 as an election or new entries"
            ),
            Unclear::TooLarge { field, found } => write!(
                f,
                "{found} in “{field}” is too large, so it isn't checked. The limit is 2^60 − 1, and 2^32 − 1 for a count \
                 of entries. Look for an unsigned number that went below 0"
            ),
            Unclear::LongLog => write!(
                f,
                "“log” is more than {},000 entries ahead of the shortest log in this run, so it isn't checked. Open \
                 this part of the trace on its own",
                sim::Trace::MAX_ENTRIES / 1_000
            ),
            Unclear::LongLine => {
                write!(
                    f,
                    "this line is longer than 256 MiB, so its end isn't read. Write each event as one line"
                )
            }
            Unclear::NoRpc => {
                write!(
                    f,
                    "this event has “args” or “reply”, but no “event”, so its RPC isn't checked. Add the field"
                )
            }
            Unclear::Message(kind) => write!(f, "messages of the type “{kind}” aren't checked"),
            Unclear::CommandIndexes => write!(
                f,
                "the commands aren't checked from here on, because “log” may lack its first entries. Include the \
                 beginning of the run"
            ),
            Unclear::DeepCommand => {
                write!(
                    f,
                    "a command has more than 16 levels, and the deeper ones aren't checked. Log a hash instead"
                )
            }
            Unclear::Answers => write!(
                f,
                "the clients' answers aren't checked, because they may depend on writes outside this run. Include each \
                 run from its start, after a line with “run”"
            ),
            Unclear::Continued => write!(
                f,
                "the trace is cut here to make room for new servers, so no decision is checked against earlier lines"
            ),
            Unclear::LeftOut => write!(
                f,
                "parts of the original file, such as damaged or skipped lines, aren't kept in a link or saved session, \
                 so they aren't checked. Open the file to see them"
            ),
            Unclear::More => write!(f, "more isn't understood from here on. Fix the other remarks to see it"),
        }
    }
}

/// What a field can be.
fn example(field: &str) -> &'static str {
    match field {
        "time" => "milliseconds such as 151.2, or 2026-12-20T07:00:00.123Z",
        "state" => "follower, candidate or leader",
        "votedFor" => "the number or name of a server, or null",
        "log" => "the terms of all entries, such as [1,1,2]",
        "members" => "the names of the voters, such as [1,2,3]",
        _ => "a number from 0",
    }
}

/// Collects remarks.
#[derive(Clone, Default)]
pub(crate) struct Remarks {
    all: Vec<Remark>,
    /// The last line with an ignored field.
    ignored: Option<u32>,
}

impl Remarks {
    /// Enough to see what is wrong.
    const MAX: usize = 20;

    pub(crate) fn add(&mut self, line: u32, unclear: Unclear) {
        self.add_all(line, 1, unclear);
    }

    /// Adds a remark about several events, the first one in this line.
    pub(crate) fn add_all(&mut self, line: u32, count: u32, unclear: Unclear) {
        let known = self.all.iter().position(|remark| remark.unclear == unclear);
        match known {
            Some(position) => self.all[position].count += count,
            None if self.all.len() < Remarks::MAX => self.all.push(Remark { unclear, count, line }),
            // Only what may hide a decision has to be mentioned.
            None if !unclear.hides_decisions() => {}
            None if unclear == Unclear::More => self.all.push(Remark { unclear, count, line }),
            None => self.add_all(line, count, Unclear::More),
        }
    }

    pub(crate) fn extend(&mut self, other: &Remarks) {
        for Remark { unclear, count, line } in &other.all {
            self.add_all(*line, *count, unclear.clone());
        }
    }

    /// Notes a field that is ignored. All of them are one remark.
    pub(crate) fn ignore(&mut self, line: u32, name: &str) {
        let known = self.all.iter_mut().find_map(|remark| match &mut remark.unclear {
            Unclear::Ignored(names) => Some((names, &mut remark.count)),
            _ => None,
        });
        match known {
            Some((names, count)) => {
                *count += u32::from(self.ignored != Some(line));
                if names.len() <= Remarks::MAX && !names.iter().any(|known| known == name) {
                    names.push(if names.len() < Remarks::MAX { name } else { "and more" }.to_owned());
                }
            }
            None => self.add(line, Unclear::Ignored(vec![name.to_owned()])),
        }
        self.ignored = Some(line);
    }

    /// The remarks in the order of their lines.
    pub(crate) fn finish(mut self, lines: &EventLines) -> Vec<Remark> {
        self.all.sort_by_key(|remark| remark.line);
        for remark in &mut self.all {
            remark.line = lines.line(remark.line);
        }
        self.all
    }
}

#[cfg(test)]
mod tests {
    use crate::transcript::check_remarks;

    #[test]
    fn an_unknown_event_is_named_with_those_that_are_known() {
        check_remarks(
            r#"{"server":1,"event":"VoteRequest","args":{"term":1}}
            {"server":1,"event":"timeout"}
            {"server":1,"event":"VoteRequest"}"#,
            "1: “VoteRequest” isn't a known event. Write RequestVote, AppendEntries, InstallSnapshot or start, or leave out “event” if only the state has changed (2 times)
            2: “timeout” isn't a known event. Write RequestVote, AppendEntries, InstallSnapshot or start, or leave out “event” if only the state has changed",
        );
    }

    #[test]
    fn a_value_that_is_not_understood_is_shown_with_an_example() {
        check_remarks(
            r#"{"server":1,"time":"noon","state":"busy","currentTerm":"high","votedFor":[1],"log":["a"],"commitIndex":-2,"members":[]}
            {"server":1,"time":0,"state":null,"currentTerm":null,"votedFor":null,"log":null,"commitIndex":null}"#,
            "1: “state” can't be “busy”. Write follower, candidate or leader
            1: “currentTerm” can't be “high”. Write a number from 0
            1: “votedFor” can't be “[1]”. Write the number or name of a server, or null
            1: “log” can't be “[\"a\"]”. Write the terms of all entries, such as [1,1,2]
            1: “commitIndex” can't be “-2”. Write a number from 0
            1: “members” can't be “[]”. Write the names of the voters, such as [1,2,3]
            1: “time” can't be “noon”. Write milliseconds such as 151.2, or 2026-12-20T07:00:00.123Z",
        );
    }

    #[test]
    fn an_unknown_field_is_ignored_or_has_another_name() {
        check_remarks(
            r#"{"server":1,"Role":"leader","term":1,"level":"info","msg":"hi"}
            {"server":1,"state":"leader","currentTerm":1,"term":1,"level":"info"}"#,
            "1: “Role” isn't a known field. Write “state”
            1: “term” isn't a known field. Write “currentTerm”
            1: these fields are ignored: level, msg, term. docs/trace.md has those that count (2 times)",
        );
    }

    #[test]
    fn an_rpc_that_lacks_a_field_says_which() {
        check_remarks(
            r#"{"server":1,"event":"RequestVote"}
            {"server":1,"event":"RequestVote","args":{"candidateId":2,"lastLogIndex":0,"lastLogTerm":0}}
            {"server":1,"event":"RequestVote","args":{"term":1,"lastLogIndex":0,"lastLogTerm":0}}
            {"server":1,"event":"AppendEntries","args":{"term":1,"leaderId":1,"prevLogIndex":0,"prevLogTerm":0,"entries":[],"leaderCommit":0}}
            {"server":1,"event":"AppendEntries","from":2,"args":{"term":1,"leaderId":1,"prevLogTerm":0,"entries":0,"leaderCommit":0}}
            {"server":2,"event":"AppendEntries","args":{"term":1,"leaderId":1,"prevLogIndex":0,"prevLogTerm":0},"reply":{}}"#,
            "1: RequestVote has no valid “args”, so not all of it is checked. Add the field
            2: RequestVote has no valid “args.term”, so not all of it is checked. Add the field
            3: RequestVote has no valid “args.candidateId”, so not all of it is checked. Add the field
            4: AppendEntries has no valid “from”, so not all of it is checked. Add the field
            5: AppendEntries has no valid “args.prevLogIndex”, so not all of it is checked. Add the field
            5: AppendEntries has no valid “reply”, so not all of it is checked. Add the field
            6: AppendEntries has no valid “args.entries”, so not all of it is checked. Add the field
            6: AppendEntries has no valid “args.leaderCommit”, so not all of it is checked. Add the field
            6: AppendEntries has no valid “reply.success”, so not all of it is checked. Add the field
            6: AppendEntries has no valid “reply.term”, so not all of it is checked. Add the field",
        );
    }

    #[test]
    fn an_event_that_can_not_be_read_is_reported_in_the_next_run_with_events() {
        check_remarks(
            r#"{"server":1,"state":leader}
            {"currentTerm":1}
            {"run":"TestA"}
            {"server":1}"#,
            "1: this event isn't valid JSON: expected value. Write each event as one line
            2: this event has no “server”. Add the number or name of its server",
        );
    }

    #[test]
    fn times_that_only_some_events_have_are_not_used() {
        check_remarks(
            r#"{"server":1,"time":1}
            {"server":1}
            {"server":2,"time":null}"#,
            "2: this event has no “time”, so the order of the lines counts. Give all events a time (2 times)",
        );
        check_remarks("{\"server\":1}\n{\"server\":2}", "");
    }

    #[test]
    fn an_event_without_an_end_is_reported() {
        let cut = "this event isn't valid JSON: its end is missing. Write each event as one line";
        check_remarks("{\"server\":1}\n{\"server\":1,\"ti", &format!("2: {cut}"));
        check_remarks("{\"server\":1,\"ti\n{\"server\":1}", &format!("1: {cut}"));
        check_remarks("{\"server\":1,\"ti{\"server\":2}me\":1}", &format!("1: {cut}"));
        check_remarks("{\"server\":1}{\"server\":2,\n\"time\":1}\n{\"server\":1}", &format!("1: {cut}"));
    }
}
