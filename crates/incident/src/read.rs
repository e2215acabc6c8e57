//! Reads files, and keeps the lines that prove something.

mod alarm;
mod aliases;
mod archive;
mod calendar;
mod complaint;
mod etcd;
mod exits;
mod file;
mod finder;
mod hashicorp;
mod json;
mod level;
mod line;
mod omissions;
mod pattern;
mod phrases;
mod prefix;
mod products;
mod remarks;
mod roster;
mod segment;
mod shutdown;
mod split;
mod steps;
mod thin;
mod unwrap;
mod wordings;

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use crate::clue::{Clue, ClueKind};
use crate::model::{Quote, Severity};
use crate::time::Timestamp;
pub use archive::other_packing;
pub(crate) use exits::LAST_MOMENTS;
use file::FileState;
use finder::Finder;
pub(crate) use level::BlindSpots;
use line::Origin;
pub(crate) use pattern::Library;
pub(crate) use roster::Roster;
use split::Splitter;

/// One Raft group: a whole cluster, a region of TiKV, or all lines of a system that we don't know.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct RaftGroup {
    pub(crate) library: Library,
    /// TiKV's region, or CockroachDB's range.
    pub region: Option<u64>,
}

impl fmt::Display for RaftGroup {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (name, group) = match self.library {
            Library::Etcd => ("etcd", ""),
            Library::Hashicorp => ("hashicorp/raft", ""),
            Library::Tikv => ("TiKV", "region"),
            Library::Cockroach => ("CockroachDB", "range"),
            Library::Other => ("An unknown system", ""),
        };
        out.write_str(name)?;
        self.region.map_or(Ok(()), |region| write!(out, ", {group} {region}"))
    }
}

/// What the servers are called.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Naming {
    /// As in the logs.
    Own,
    /// *server-1*, *server-2*, and so on.
    Invented,
}

/// A word for a server, and whether it is a name.
type Alias = (String, bool);

/// A line that proves something.
#[derive(Clone, PartialEq, Eq, Debug)]
struct UsefulLine {
    /// Its file, and the host that its prefix names: an index into `sources`.
    source: usize,
    number: u64,
    text: String,
    /// Errors of the same shape have the same template.
    shape: u64,
    /// The number of lines that it stands for.
    count: usize,
    /// The number of lines below a warning that are later in its file. While that is read, of those before it.
    ordinary: u32,
    time: Timestamp,
    origin: Origin,
    /// It means nothing if the origin is unknown.
    group: RaftGroup,
    /// What the line calls its own server, as indexes into `words`.
    own: Vec<usize>,
    clues: Vec<Clue<usize>>,
    step: Option<pattern::Step>,
}

/// The logs of a cluster.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct ClusterLogs {
    files: Vec<String>,
    splitter: Splitter,
    lines: Vec<UsefulLine>,
    /// Each source is a file and a host.
    sources: Interned<(usize, String)>,
    words: Interned<Alias>,
    /// Words for the same server, in the order of the logs.
    aliases: Vec<(usize, usize)>,
    /// The number of all lines in the files that are complete.
    count: u64,
    /// The number of those below a warning.
    ordinary: u64,
    /// The files that have such lines.
    files_with_info: BTreeSet<usize>,
    /// How many lines were left by the last `thin_out`.
    thinned: usize,
    /// Whether there are lines of Raft without a time.
    has_untimed_lines: bool,
    /// Whether a file is neither empty nor binary.
    has_text: bool,
    /// The name of a system whose leaders we can't see, if a file is of one, and what to say about that.
    other_system: Option<(&'static str, &'static str)>,
    /// Whether an archive can't be read in full.
    has_bad_archive: bool,
    skipped: omissions::Skipped,
    file: FileState,
    ignores_causes: bool,
}

/// An interner: gives each distinct value a number.
#[derive(Clone, PartialEq, Eq, Debug)]
struct Interned<T> {
    numbers: BTreeMap<T, usize>,
    values: Vec<T>,
}

impl<T> Default for Interned<T> {
    fn default() -> Interned<T> {
        Interned { numbers: BTreeMap::new(), values: Vec::new() }
    }
}

impl<T: Ord + Clone> Interned<T> {
    fn number(&mut self, value: T) -> usize {
        *self.numbers.entry(value).or_insert_with_key(|value| {
            self.values.push(value.clone());
            self.values.len() - 1
        })
    }
}

impl UsefulLine {
    /// Whether a clue of this line shows that its log is of a cluster. Other programs have the words of the other clues, too.
    fn is_telling(&self, kind: ClueKind) -> bool {
        use ClueKind::{Adds, Complains, InCluster, IsRestarted, Knows, Leaves, Serves, Stops, Uses};
        match kind {
            Complains(alarm) => !alarm.is_explained,
            Stops => {
                products::product(&self.text, self.group.library).is_some() || self.text.contains("etcd")
            }
            _ => !matches!(kind, Leaves | Adds | Knows | Uses(_) | InCluster(_) | Serves | IsRestarted),
        }
    }
}

impl ClusterLogs {
    /// Lines of a real etcd cluster, in which two of three servers are shut down.
    #[must_use]
    pub fn example() -> ClusterLogs {
        let mut logs = ClusterLogs::default();
        logs.add("example.log", include_bytes!("../example.log"));
        logs
    }

    /// Empty logs that are read without the table of causes, to test what is said about a cause that we haven't met.
    #[doc(hidden)]
    #[must_use]
    pub fn without_causes() -> ClusterLogs {
        ClusterLogs { ignores_causes: true, ..ClusterLogs::default() }
    }

    /// Reads a whole file, or all files in a tar or zip archive.
    pub fn add(&mut self, name: &str, bytes: &[u8]) {
        pauses::at_once(self.add_with_pauses(name, bytes, async |_| {}));
    }

    /// Like [`ClusterLogs::add`], for a caller that must stay responsive. Awaits `pause` after every few milliseconds of work, and tells it
    /// how many percent are done.
    pub async fn add_with_pauses(&mut self, name: &str, bytes: &[u8], pause: impl AsyncFn(u64)) {
        archive::read(self, name, bytes, pause).await;
    }

    /// Begins a file that arrives in chunks.
    pub fn begin(&mut self, name: &str) {
        self.files.push(name.to_owned());
        self.splitter = Splitter::default();
        self.file = FileState::default();
    }

    /// Reads the next chunk of the file that [`ClusterLogs::begin`] has begun.
    pub fn push(&mut self, part: &[u8], is_last: bool) {
        self.note_system(part);
        self.read_part(&Finder::new(!self.ignores_causes), part, is_last);
    }

    fn note_system(&mut self, text: &[u8]) {
        self.other_system =
            self.other_system.or_else(|| products::other_system(&text[..text.len().min(20_000)]));
    }

    fn read_part(&mut self, finder: &Finder, part: &[u8], is_last: bool) {
        let mut splitter = std::mem::take(&mut self.splitter);
        let mut each = |line: &[u8], number| self.read_line(finder, line, number);
        splitter.push(part, &mut each);
        if is_last {
            splitter.finish(&mut each);
            self.count += splitter.count;
            self.end_file(finder);
        }
        self.splitter = splitter;
    }

    /// Adds logs that were read on their own.
    pub fn join(&mut self, other: ClusterLogs) {
        let words: Vec<usize> = other.words.values.into_iter().map(|word| self.words.number(word)).collect();
        let source = |(file, host)| self.sources.number((self.files.len() + file, host));
        let sources: Vec<usize> = other.sources.values.into_iter().map(source).collect();
        self.aliases.extend(other.aliases.into_iter().map(|(one, two)| (words[one], words[two])));
        for mut line in other.lines {
            line.source = sources[line.source];
            let others = line.clues.iter_mut().flat_map(|clue| &mut clue.other);
            line.own.iter_mut().chain(others).for_each(|word| *word = words[*word]);
            self.lines.push(line);
        }
        self.thin_out();
        self.files_with_info.extend(other.files_with_info.iter().map(|file| self.files.len() + file));
        self.files.extend(other.files);
        self.has_bad_archive |= other.has_bad_archive;
        self.skipped.join(other.skipped);
        self.count += other.count;
        self.ordinary += other.ordinary;
        self.has_text |= other.has_text;
        self.has_untimed_lines |= other.has_untimed_lines;
        self.other_system = self.other_system.or(other.other_system);
    }

    /// Whether both mention the same server, by its ID or address.
    #[must_use]
    pub fn is_of_same_cluster(&self, other: &ClusterLogs) -> bool {
        other.words.values.iter().any(|word| !word.1 && self.words.numbers.contains_key(word))
    }

    /// Whether other logs are likely more of the same incident. That of a start that failed mentions no server.
    #[must_use]
    pub fn goes_with(&self, other: &ClusterLogs) -> bool {
        let is_anonymous = |logs: &ClusterLogs| logs.words.values.iter().all(|word| word.1);
        self.is_of_same_cluster(other)
            || (is_anonymous(self) || is_anonymous(other))
                && self.group() == other.group()
                && other.files.iter().all(|file| !self.files.contains(file))
    }

    /// The first of the Raft groups, or else one for the errors of any text. Only empty and binary files have none.
    #[must_use]
    pub fn group(&self) -> Option<RaftGroup> {
        let other = RaftGroup { library: Library::Other, region: None };
        self.groups().first().copied().or(self.has_text.then_some(other))
    }

    /// Whether a line has the level or the words of a warning, or worse.
    #[must_use]
    pub fn has_errors(&self) -> bool {
        self.lines.iter().any(|line| line.alarm().is_some_and(|alarm| Severity::Warning <= alarm.severity))
    }

    /// The Raft groups in the logs, first the one with the most elections.
    #[must_use]
    pub fn groups(&self) -> Vec<RaftGroup> {
        let mut groups: BTreeMap<RaftGroup, usize> = BTreeMap::new();
        // A line about a whole server of TiKV is in all its regions.
        let is_group =
            |line: &&UsefulLine| line.group.region.is_some() || line.group.library <= Library::Hashicorp;
        // Errors alone make a group only if there is nothing else.
        let best = self
            .lines
            .iter()
            .filter(|line| line.clues.iter().any(|clue| line.is_telling(clue.kind)))
            .map(|line| line.origin)
            .max();
        let origin = best.filter(|best| {
            *best != Origin::Unknown && (*best == Origin::Server || self.other_system.is_none())
        });
        for line in self.lines.iter().filter(|line| Some(line.origin) == origin).filter(is_group) {
            for clue in &line.clues {
                use ClueKind::{Campaigns, MayCampaign, PreCampaigns, Wins};
                match clue.kind {
                    kind if !line.is_telling(kind) => {}
                    Wins | Campaigns | MayCampaign | PreCampaigns => {
                        *groups.entry(line.group).or_default() += 1
                    }
                    _ => _ = groups.entry(line.group).or_default(),
                }
            }
        }
        let mut groups: Vec<(usize, RaftGroup)> =
            groups.into_iter().map(|(group, count)| (usize::MAX - count, group)).collect();
        groups.sort_unstable();
        groups.into_iter().map(|(_, group)| group).collect()
    }

    /// Why there is no group, and what to do, if these are the logs of a cluster all the same.
    #[must_use]
    pub fn advice(&self) -> Option<&'static str> {
        if self.has_untimed_lines {
            Some(
                "its lines have no timestamps in a format that we know, such as 2026-02-17 08:10:02. Copy them with their dates and times, or use kubectl logs --timestamps",
            )
        } else if let Some((_, advice)) = self.other_system {
            Some(advice)
        } else if self.has_bad_archive {
            Some("the archive is damaged, encrypted or too large. Unpack it first")
        } else if self.lines.iter().any(|line| line.group.library == Library::Tikv) {
            Some("this TiKV log has no Raft messages. TiKV prints them at the log level info")
        } else {
            None
        }
    }

    /// A line that an [`Episode`](crate::Episode) or an [`Insight`](crate::Insight) comes from.
    #[must_use]
    pub fn quote(&self, line: usize) -> Option<Quote<'_>> {
        let UsefulLine { source, number, text, .. } = self.lines.get(line)?;
        Some(Quote { file: &self.files[self.sources.values[*source].0], number: *number, text })
    }

    /// The number of files, of their lines, and of the lines that prove something.
    #[must_use]
    pub fn size(&self) -> (usize, u64, usize) {
        (self.files.len(), self.count, self.lines.len())
    }
}
