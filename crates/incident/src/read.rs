//! Reads files, and keeps the lines that prove something.

mod aliases;
mod archive;
mod complaint;
mod etcd;
mod finder;
mod hashicorp;
mod line;
mod pattern;
mod products;
mod remarks;
mod roster;
mod segment;
mod split;
mod wordings;

use std::collections::BTreeMap;
use std::fmt;

use crate::clue::{Clue, ClueKind};
use crate::model::Quote;
use crate::time::{Millis, Timestamp};
pub use archive::other_packing;
use finder::Finder;
use line::Origin;
pub(crate) use pattern::Library;
use pattern::Mention;
pub(crate) use roster::Roster;
use split::Splitter;

/// One Raft group: a whole cluster, or a region of TiKV.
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
    time: Timestamp,
    origin: Origin,
    /// It means nothing if the origin is unknown.
    group: RaftGroup,
    /// What the line calls its own server, as indexes into `words`.
    own: Vec<usize>,
    clues: Vec<Clue<usize>>,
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
    /// Whether there are lines of Raft without a time.
    has_untimed_lines: bool,
    /// What to say if a file is of a system that we don't read.
    other_system: Option<&'static str>,
    /// The files of archives that can't be read, each with the reason.
    unread: Vec<(String, String)>,
    /// The beginning of the previous line, whose time a panic gets.
    previous: Vec<u8>,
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

/// Other programs have the words of the other clues, too.
fn is_telling(kind: ClueKind) -> bool {
    !matches!(kind, ClueKind::Stops | ClueKind::Adds | ClueKind::Knows | ClueKind::Uses(_))
}

impl ClusterLogs {
    /// Lines of a real etcd cluster, in which two of three servers are shut down.
    #[must_use]
    pub fn example() -> ClusterLogs {
        let mut logs = ClusterLogs::default();
        logs.add("example.log", include_bytes!("../example.log"));
        logs
    }

    /// Reads a whole file, or all files in a tar or zip archive.
    pub fn add(&mut self, name: &str, bytes: &[u8]) {
        archive::unpack(name, bytes, &mut |name, content| match content {
            Ok(bytes) => {
                self.begin(name);
                self.push(bytes, true);
            }
            Err(why) => self.unread.push((name.to_owned(), why)),
        });
    }

    /// Begins a file that arrives in chunks.
    pub fn begin(&mut self, name: &str) {
        self.files.push(name.to_owned());
        self.splitter = Splitter::default();
        self.previous.clear();
    }

    /// Reads the next chunk of the file that [`ClusterLogs::begin`] has begun.
    pub fn push(&mut self, part: &[u8], is_last: bool) {
        let (finder, mut splitter) = (Finder::default(), std::mem::take(&mut self.splitter));
        self.other_system =
            self.other_system.or_else(|| products::other_system(&part[..part.len().min(20_000)]));
        let mut each = |line: &[u8], number| {
            if complaint::level(line).is_some() || finder.find(line).next().is_some() {
                self.read(&finder, &split::plain(line), number);
            }
            if !line.trim_ascii().is_empty() {
                self.previous.clear();
                self.previous.extend_from_slice(&line[..line.len().min(200)]);
            }
        };
        splitter.push(part, &mut each);
        if is_last {
            splitter.finish(&mut each);
            self.count += splitter.count;
            self.share_zones();
        }
        self.splitter = splitter;
    }

    /// The programs on one host have the same time zone, but not all of them print it: k3s has both kinds in one log.
    fn share_zones(&mut self) {
        let file = self.files.len().saturating_sub(1);
        let first = self.lines.partition_point(|line| self.sources.values[line.source].0 < file);
        let lines = &mut self.lines[first..];
        let zones =
            lines.iter().filter_map(|line| Some((line.source, line.time.zone.filter(|zone| *zone != 0)?)));
        let zones: BTreeMap<usize, Millis> = zones.collect();
        for line in lines.iter_mut().filter(|line| line.time.zone.is_none() && line.time != Timestamp::NONE) {
            if let Some(zone) = zones.get(&line.source) {
                (line.time.at, line.time.zone) = (line.time.at - zone, Some(*zone));
            }
        }
    }

    fn read(&mut self, finder: &Finder, text: &str, number: u64) {
        let Some((mut hit, origin)) = line::read(finder, text) else { return };
        let timed = split::time_and_host(text, hit.before.len());
        if timed.is_none() {
            self.has_untimed_lines |= !hit.own.is_empty();
            hit.clues.retain(|clue| clue.kind.is_remark());
        }
        let mut word = |mention| {
            self.words.number(match mention {
                Mention::Id(id) => (id.to_owned(), false),
                Mention::Name(name) => (name.to_owned(), true),
                Mention::Decimal(id) => (format!("{id:x}"), false),
            })
        };
        for (address, other) in &hit.aliases {
            self.aliases.push((word(Mention::Id(address)), word(*other)));
        }
        if timed.is_none() && hit.clues.is_empty() {
            return;
        }
        let own = hit.own.iter().copied().map(&mut word).collect();
        let clue = |&Clue { kind, other, term }| Clue { kind, other: other.map(&mut word), term };
        let clues = hit.clues.iter().map(clue).collect();
        let previous = String::from_utf8_lossy(&self.previous);
        let (time, host) = timed
            .or_else(|| split::time_and_host(&previous, previous.len()))
            .unwrap_or((Timestamp::NONE, ""));
        let source = self.sources.number((self.files.len() - 1, host.to_owned()));
        let group = RaftGroup { library: hit.library, region: hit.region };
        self.lines.push(UsefulLine {
            source,
            number,
            text: text.to_owned(),
            time,
            origin,
            group,
            own,
            clues,
        });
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
        self.files.extend(other.files);
        self.unread.extend(other.unread);
        self.count += other.count;
    }

    /// Whether both mention the same server, by its ID or address.
    #[must_use]
    pub fn is_of_same_cluster(&self, other: &ClusterLogs) -> bool {
        other.words.values.iter().any(|word| !word.1 && self.words.numbers.contains_key(word))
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
            .filter(|line| line.clues.iter().any(|clue| is_telling(clue.kind)))
            .map(|line| line.origin)
            .max();
        let origin = best.filter(|best| {
            *best != Origin::Unknown && (*best == Origin::Server || self.other_system.is_none())
        });
        for line in self.lines.iter().filter(|line| Some(line.origin) == origin).filter(is_group) {
            for clue in &line.clues {
                use ClueKind::{Campaigns, MayCampaign, PreCampaigns, Wins};
                match clue.kind {
                    kind if !is_telling(kind) => {}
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
            Some("its lines have no times. Copy them with their times, or use kubectl logs --timestamps")
        } else if self.other_system.is_some() {
            self.other_system
        } else if !self.unread.is_empty() {
            Some("the archive is damaged, encrypted or too large. Unpack it first")
        } else if self.lines.iter().any(|line| line.group.library == Library::Tikv) {
            Some("this log of TiKV has no line of Raft. TiKV prints them at the log level info")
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
