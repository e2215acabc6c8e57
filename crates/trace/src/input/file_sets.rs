//! Reads several files, some of which belong to one run: each server may have a file, and logs are rotated.

use std::cell::Cell;

use crate::input::file_outline::FileOutline;
use crate::{File, Names, Problem, Reader};

/// The result of reading one file, or several that belong together.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Opened {
    /// The names of the files, in order. Rotated ones begin with the oldest.
    pub names: Vec<String>,
    /// What is in them, or why they can't be read.
    pub file: Result<File, Problem>,
}

/// Files that belong together.
struct FileSet {
    /// The indexes of the files, in order.
    files: Vec<usize>,
    outline: FileOutline,
    /// All servers that they mention.
    servers: Vec<String>,
    /// Whether lines say where runs begin.
    has_runs: bool,
    report_count: usize,
    /// What is in them, if it is only one file.
    file: Result<File, Problem>,
    why: &'static str,
}

/// Reads files with these names and contents. Those that belong to one run are read as one, and all others alone.
///
/// ```
/// let files: [(&str, &[u8]); 2] = [
///     ("a.log", br#"{"server":"a","state":"leader","currentTerm":1}"#),
///     ("b.log", br#"{"server":"b","state":"follower","currentTerm":1}"#),
/// ];
/// let opened = trace::read_files(&files, &trace::Names::default());
/// assert_eq!(opened.len(), 1);
/// let file = opened[0].file.as_ref().expect("both have an event");
/// assert_eq!(file.runs[0].servers, ["a", "b"]);
/// assert_eq!(file.taken, ["a.log and b.log are one run: each has other servers"]);
/// assert_eq!(file.place(2), (Some("b.log"), 1));
/// ```
#[must_use]
pub fn read_files(files: &[(&str, &[u8])], names: &Names) -> Vec<Opened> {
    pauses::at_once(read_files_with_pauses(files, names, async |_| {}))
}

/// Like [`read_files`], for a caller that must stay responsive. Awaits `pause` after every few milliseconds of work, and tells it how many
/// percent are done.
pub async fn read_files_with_pauses(
    files: &[(&str, &[u8])],
    names: &Names,
    pause: impl AsyncFn(u64),
) -> Vec<Opened> {
    // Files that belong together are read a second time.
    let passes = files.len().min(2) as u64;
    let total = passes * files.iter().map(|(_, bytes)| bytes.len() as u64).sum::<u64>();
    let done = Cell::new(0);
    let pause = async |bytes| {
        done.set(done.get() + bytes as u64);
        pause(100 * done.get() / total).await;
    };
    let mut parts = Vec::new();
    for index in 0..files.len() {
        parts.push(FileSet::read(files, index, names, &pause).await);
    }
    if 1 < files.len() {
        join_rotated(&mut parts, files);
        while let Some((one, other)) = pair(&parts, FileSet::belongs_to) {
            let other = parts.remove(other);
            parts[one].add(other, "each has other servers");
        }
    }
    let mut opened = Vec::new();
    for part in parts {
        opened.push(part.finish(files, names, &pause).await);
    }
    opened
}

/// The first two parts that fit.
fn pair(parts: &[FileSet], fits: impl Fn(&FileSet, &FileSet) -> bool) -> Option<(usize, usize)> {
    (0..parts.len()).find_map(|one| {
        let other = (one + 1..parts.len()).find(|other| fits(&parts[one], &parts[*other]))?;
        Some((one, other))
    })
}

/// Joins `raft.log.2.gz`, `raft.log.1` and `raft.log`, if each goes on where the one before ends.
fn join_rotated(parts: &mut Vec<FileSet>, files: &[(&str, &[u8])]) {
    let name = |part: &FileSet| rotated(files[part.files[0]].0);
    let mut done: Vec<FileSet> = Vec::new();
    while !parts.is_empty() {
        let (stem, _) = name(&parts[0]);
        let (mut same, rest): (Vec<FileSet>, Vec<FileSet>) =
            std::mem::take(parts).into_iter().partition(|part| name(part).0 == stem);
        *parts = rest;
        let mut ordered: Vec<FileSet> = Vec::new();
        while let Some(oldest) = (0..same.len()).min_by_key(|index| name(&same[*index]).1) {
            ordered.push(same.remove(oldest));
        }
        let continuing = ordered.windows(2).all(|pair| {
            pair.iter().all(|part| part.file.is_ok()) && pair[1].outline.follows(&pair[0].outline)
        });
        let mut ordered = ordered.into_iter();
        if continuing && let Some(mut first) = ordered.next() {
            ordered.by_ref().for_each(|next| first.add(next, "they are parts of one log"));
            done.push(first);
        }
        done.extend(ordered);
    }
    *parts = done;
}

/// The name of a log without what its rotation adds, and its age: older parts have lower numbers.
fn rotated(name: &str) -> (&str, i64) {
    let name = name.strip_suffix(".gz").unwrap_or(name);
    let is_date = |suffix: &str| suffix.starts_with("20") && 8 <= suffix.len();
    let split = name.rsplit_once('.').or_else(|| name.rsplit_once('-'));
    let Some((stem, suffix)) = split else { return (name, i64::MAX) };
    let digits: String = suffix.chars().filter(|c| *c != '-').collect();
    match digits.parse::<i64>() {
        Ok(date) if is_date(&digits) => (stem, date),
        // The highest number is the oldest part.
        Ok(number) if 0 < number && digits.len() < 4 && digits == suffix => (stem, i64::MAX - number),
        _ => (name, i64::MAX),
    }
}

impl FileSet {
    async fn read(
        files: &[(&str, &[u8])],
        index: usize,
        names: &Names,
        pause: &impl AsyncFn(usize),
    ) -> FileSet {
        let mut reader = Reader::with_names(names.clone());
        reader.push_with_pauses(files[index].1, pause).await;
        let (file, outline) = reader.finish_with_outline().await;
        let runs = file.as_ref().map_or(&[][..], |file| &file.runs);
        let servers = runs.iter().flat_map(|run| run.servers.iter().cloned()).collect();
        let has_runs = runs.iter().any(|run| run.name.is_some());
        let report_count = runs.iter().map(|run| run.trace.reports().len()).sum();
        FileSet { files: vec![index], outline, servers, has_runs, report_count, file, why: "" }
    }

    /// Whether two parts have different servers of one cluster at the same time.
    fn belongs_to(&self, other: &FileSet) -> bool {
        let is_run = |part: &FileSet| part.file.is_err() || part.has_runs;
        if is_run(self) || is_run(other) || self.outline.shares_writers(&other.outline) {
            return false;
        }
        let is_same_time = match (self.outline.span, other.outline.span) {
            (Some((begin, end)), Some((next, last))) => begin <= last && next <= end,
            _ => true,
        };
        // A log without messages mentions no other server.
        let is_silent = |part: &FileSet| part.servers.len() == 1;
        let is_known = self.servers.iter().any(|server| other.servers.contains(server));
        is_same_time && (is_known || is_silent(self) && is_silent(other))
    }

    fn add(&mut self, later: FileSet, why: &'static str) {
        self.files.extend(later.files);
        self.outline.add(&later.outline);
        self.servers.extend(later.servers);
        self.has_runs |= later.has_runs;
        self.report_count += later.report_count;
        self.why = why;
    }

    async fn finish(self, files: &[(&str, &[u8])], names: &Names, pause: &impl AsyncFn(usize)) -> Opened {
        let named =
            |indexes: &[usize]| indexes.iter().map(|index| files[*index].0.to_owned()).collect::<Vec<_>>();
        if let [_] = self.files[..] {
            let mut file = self.file;
            if 1 < files.len()
                && let Ok(file) = &mut file
            {
                file.taken.push("this file doesn't belong to the others, so it is read alone".to_owned());
            }
            return Opened { names: named(&self.files), file };
        }
        drop(self.file);
        let mut reader = Reader::with_names(names.clone());
        reader.reserve(self.report_count);
        for index in &self.files {
            let (name, bytes) = files[*index];
            reader.begin_file(name);
            reader.push_with_pauses(bytes, pause).await;
        }
        let names = named(&self.files);
        let mut file = reader.finish_with_pauses().await;
        if let Ok(file) = &mut file {
            file.taken.insert(0, format!("{} are one run: {}", formats::list(&names), self.why));
        }
        Opened { names, file }
    }
}
