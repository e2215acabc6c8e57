//! A parsed log file, and its runs.

use raft::{LogIndex, Time};
use sim::{Report, SeenLog, Told};

use crate::events::rpc::is_request;
use crate::{Damage, FoundField, Remark, Unclear};

/// A parsed log file.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct File {
    /// The runs, in order. There is at least one, and each has events.
    pub runs: Vec<Run>,
    /// The number of lines.
    pub lines: u32,
    /// How many of them aren't part of the trace. Empty lines don't count.
    pub skipped: u32,
    /// The first skipped line that looks like an event.
    pub damaged: Option<Damage>,
    /// The fields in the first lines, with the names that they have in the log.
    pub fields: Vec<FoundField>,
    /// How the log was read where it isn't as `docs/trace.md` says: *“gid” is the Raft group*.
    pub taken: Vec<String>,
    /// The files that it was read from, if they have names.
    pub sources: Vec<Source>,
}

/// One of several files that were read as one.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Source {
    /// Its name.
    pub name: String,
    /// The number of lines in the files before it.
    pub lines_before: u32,
}

impl File {
    /// The source location of a line of a run: its file, and its line number there.
    #[must_use]
    pub fn place(&self, line: u32) -> (Option<&str>, u32) {
        let source = self.sources.iter().rfind(|source| source.lines_before < line);
        source.map_or((None, line), |source| (Some(&source.name), line - source.lines_before))
    }
}

/// One run of a cluster.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Run {
    /// Its name, which is usually that of a test.
    pub name: Option<String>,
    /// The names of the servers in the log, starting with that of S1.
    pub servers: Vec<String>,
    /// What the servers reported.
    pub trace: sim::Trace,
    /// The faults around the servers, in the scenario language.
    pub faults: Vec<(Time, String)>,
    /// What isn't understood in its events. After 20 kinds, one last remark counts the rest.
    pub remarks: Vec<Remark>,
    /// How its values were read where the log can mean several things: *indexes count from 0*.
    pub taken: Vec<&'static str>,
}

impl Run {
    /// Whether all events are understood. Otherwise, wrong decisions may go unnoticed.
    #[must_use]
    pub fn is_understood(&self) -> bool {
        !self.remarks.iter().any(|remark| remark.unclear.hides_decisions())
    }

    /// The fields that are missing from its events, if no decision was read. Then nothing is checked.
    #[must_use]
    pub fn lacks(&self) -> Vec<&'static str> {
        if self.trace.has_decisions() {
            return Vec::new();
        }
        let has_terms = self.trace.reports().iter().any(|report| report.after.term.is_some());
        let has_events = self.remarks.iter().any(|remark| matches!(remark.unclear, Unclear::Event(_)));
        let fields = [
            (has_terms, "currentTerm"),
            (false, "state"),
            (false, "votedFor"),
            (false, "log"),
            (false, "commitIndex"),
            (has_events, "event"),
        ];
        fields.into_iter().filter(|(has, _)| !has).map(|(_, field)| field).collect()
    }

    /// The fields that no event has, although it has decisions. The rules that need them aren't checked.
    #[must_use]
    pub fn unlogged(&self) -> Vec<&'static str> {
        // A server that is alone in its run exchanges no votes or entries.
        if self.servers.len() == 1 || !self.trace.has_decisions() {
            return Vec::new();
        }
        let has = |is_shown: fn(&Report) -> bool| self.trace.reports().iter().any(is_shown);
        // A remark says why the field was left out.
        let is_left_out =
            |kinds: &[Unclear]| self.remarks.iter().any(|remark| kinds.contains(&remark.unclear));
        let has_log = has(|report| report.after.log.is_some())
            || is_left_out(&[Unclear::LogStart, Unclear::DummyEntry, Unclear::FirstIndex]);
        // The messages show the terms of all entries only if the logs are empty at first.
        let first_log = self.trace.reports().iter().find_map(|report| report.after.log.as_ref());
        let has_entry_terms = first_log.is_none_or(|log| log.unlisted() == LogIndex::ZERO)
            || has(|report| matches!(report.after.log, Some(SeenLog::Terms(_) | SeenLog::Rest { .. })));
        let has_commit = has(|report| report.after.commit.is_some())
            || is_left_out(&[Unclear::CommitIndex, Unclear::FirstIndex]);
        let fields = [
            (has(|report| report.after.role.is_some()), "state"),
            (has(|report| report.after.term.is_some()), "currentTerm"),
            (has(|report| report.after.voted_for.is_some()), "votedFor"),
            (has_log, "log"),
            (has_entry_terms, "the terms in log"),
            (has_commit, "commitIndex"),
            (has(|report| matches!(report.told, Told::Handle { .. })), "args"),
            (has(shows_reply), "reply"),
        ];
        fields.into_iter().filter(|(has, _)| !has).map(|(_, field)| field).collect()
    }

    /// The result if no mistake was found, although something besides the remarks wasn't checked.
    pub const PARTLY_CHECKED: &str = "no mistake found, but not everything was checked";

    /// The result if no mistake was found: *every decision follows Raft*.
    #[must_use]
    pub fn verdict(&self) -> String {
        let lacks = self.lacks();
        if !lacks.is_empty() {
            return format!(
                "no decision was read, because the events lack these fields: {}",
                lacks.join(", ")
            );
        }
        let verdict = if !self.is_understood() {
            "no mistake found, but not everything is understood"
        } else if self.trace.is_partly_checked() {
            Run::PARTLY_CHECKED
        } else {
            "every decision follows Raft"
        };
        verdict.to_owned()
    }

    /// Whether the servers have other names in the log than 1, 2 or S1, S2 and so on.
    #[must_use]
    pub fn has_own_names(&self) -> bool {
        (1..)
            .zip(&self.servers)
            .any(|(number, name)| name.strip_prefix('S').unwrap_or(name) != format!("{number}"))
    }

    /// A text about S1, S2 and so on, with the names that the servers have in the log.
    #[must_use]
    pub fn with_own_names(&self, text: &str) -> String {
        let mut named = String::new();
        let mut rest = text;
        while let Some((before, word)) = rest.find('S').map(|start| rest.split_at(start)) {
            named.push_str(before);
            let digits = word[1..].find(|c: char| !c.is_ascii_digit()).unwrap_or(word.len() - 1);
            let (server, after) = word.split_at(1 + digits);
            let index = server[1..].parse().ok().and_then(|number: usize| number.checked_sub(1));
            match index.and_then(|index| self.servers.get(index)).filter(|_| self.has_own_names()) {
                Some(name) if name.parse::<u64>().is_err() => named.push_str(name),
                Some(number) => {
                    let starts = named.is_empty() || named.ends_with(". ");
                    named.push_str(if starts { "Server " } else { "server " });
                    named.push_str(number);
                }
                None => named.push_str(server),
            }
            rest = after;
        }
        named + rest
    }
}

fn shows_reply(report: &Report) -> bool {
    matches!(&report.told, Told::Send(letter) if !is_request(&letter.says))
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_run_without_decisions_says_which_fields_it_lacks() {
        let check = |log: &str, expected: &[&str]| {
            let run = &crate::read(log.as_bytes()).expect("the log has events").runs[0];
            assert_eq!(run.lacks(), expected, "{log}");
        };
        check(
            r#"{"server":1,"currentTerm":1,"msg":"became leader"}"#,
            &["state", "votedFor", "log", "commitIndex", "event"],
        );
        check(
            r#"{"server":1,"event":"VoteRequest"}"#,
            &["currentTerm", "state", "votedFor", "log", "commitIndex"],
        );
        check(r#"{"server":1,"state":"leader"}"#, &[]);
        check(r#"{"server":1,"commitIndex":1}"#, &[]);
    }

    #[track_caller]
    fn check(log: &str, expected: &str) {
        let run = &crate::read(log.as_bytes()).expect("the log has events").runs[0];
        let text = "S1 votes for S2, but S9 leads. S2's Snapshot is older: S1, S2.";
        assert_eq!(run.with_own_names(text), expected);
    }

    #[test]
    fn a_text_can_have_the_names_in_the_log() {
        check(
            r#"{"server":"raft-1","votedFor":"raft-2"}"#,
            "raft-1 votes for raft-2, but S9 leads. raft-2's Snapshot is older: raft-1, raft-2.",
        );
        check(
            r#"{"server":0}{"server":1}"#,
            "Server 0 votes for server 1, but S9 leads. Server 1's Snapshot is older: server 0, server 1.",
        );
        check(
            r#"{"server":1}{"server":2}"#,
            "S1 votes for S2, but S9 leads. S2's Snapshot is older: S1, S2.",
        );
    }
}
