//! What was skipped or cut off while the files were read.

use std::collections::BTreeSet;

use super::file::MAX_LINE_BYTES;
use super::line::Origin;
use super::{ClusterLogs, Library, Naming, RaftGroup};
use crate::plurals::count;

/// A sentence names at most this many files or groups, and counts the others.
const MAX_NAMED: usize = 5;

/// What the readers of all files have left out.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub(super) struct Skipped {
    /// The files that weren't read, or only in part, each with the reason.
    pub(super) files: Vec<(String, String)>,
    /// The number of lines whose ends were cut off.
    pub(super) long_lines: usize,
    /// The number of lines about Raft that have no time.
    pub(super) untimed_lines: usize,
}

impl Skipped {
    pub(super) fn join(&mut self, other: Skipped) {
        self.files.extend(other.files);
        self.long_lines += other.long_lines;
        self.untimed_lines += other.untimed_lines;
    }
}

impl ClusterLogs {
    /// Notes that a file wasn't read, or only in part, so that the report says so. The reason is a clause: *it is damaged*.
    pub fn note_unread(&mut self, name: &str, why: &str) {
        self.skipped.files.push((name.to_owned(), why.to_owned()));
    }

    /// A sentence for each part of the files that the report about a group doesn't cover.
    pub(super) fn omissions(&self, group: RaftGroup, naming: Naming) -> Vec<String> {
        let Skipped { files, long_lines, untimed_lines } = &self.skipped;
        let unread = |(file, why): &(String, String)| {
            format!("Not all of {} was read: {why}.", if naming == Naming::Own { file } else { "a file" })
        };
        let mut all: Vec<String> = files.iter().take(MAX_NAMED).map(unread).collect();
        if files.len() > MAX_NAMED {
            all.push(format!(
                "{} not read in full.",
                count(files.len() - MAX_NAMED, "more file was", "more files were")
            ));
        }
        let without_raft = self.files_without_raft(group);
        if !without_raft.is_empty() {
            let files = match naming {
                Naming::Own => some_of(without_raft),
                Naming::Invented => count(without_raft.len(), "file", "files"),
            };
            all.push(format!("No line about this cluster's Raft was recognized in {files}."));
        }
        let others: Vec<String> =
            self.groups().iter().filter(|other| **other != group).map(|other| format!("“{other}”")).collect();
        if !others.is_empty() {
            all.push(format!("The logs also have {}, which this report doesn't cover.", some_of(others)));
        }
        if *untimed_lines > 0 {
            let lines = count(*untimed_lines, "line about Raft is", "lines about Raft are");
            all.push(format!("{lines} ignored for lack of a timestamp."));
        }
        if *long_lines > 0 {
            let lines = count(*long_lines, "long line", "long lines");
            all.push(format!("Only the first {MAX_LINE_BYTES} bytes of {lines} were read."));
        }
        all
    }

    /// The files that add nothing to a group but errors, although others do. They may be in a format that we don't know.
    fn files_without_raft(&self, group: RaftGroup) -> Vec<String> {
        let of_raft = self.lines.iter().filter(|line| line.origin == Origin::Server && line.is_in(group));
        let with_raft: BTreeSet<usize> = of_raft.map(|line| self.sources.values[line.source].0).collect();
        if group.library == Library::Other || with_raft.is_empty() {
            return Vec::new();
        }
        let is_named_already = |name: &String| self.skipped.files.iter().any(|(file, _)| file == name);
        let files = self.files.iter().enumerate();
        files
            .filter(|(file, name)| !with_raft.contains(file) && !is_named_already(name))
            .map(|(_, name)| name.clone())
            .collect()
    }
}

/// *a and b*, or *a, b, c, d, e and 7 more*
fn some_of(mut names: Vec<String>) -> String {
    if names.len() > MAX_NAMED {
        let more = names.drain(MAX_NAMED..).count();
        names.push(format!("{more} more"));
    }
    formats::list(&names.iter().map(String::as_str).collect::<Vec<_>>())
}
