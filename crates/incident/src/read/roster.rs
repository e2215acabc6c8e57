//! Works out which servers there are, and which of them wrote each line.

use std::collections::{BTreeMap, BTreeSet};

use super::{ClusterLogs, Library, Naming, RaftGroup, UsefulLine};
use crate::clue::{ClueKind, LinkError, Proof};
use crate::model::Member;
use crate::time::{SECOND, WallClock};

/// The most servers in a picture. More than that are not one Raft group.
const MAX_SERVERS: usize = 32;

/// The servers of a group, and what their lines prove.
pub(crate) struct Roster {
    pub(crate) members: Vec<Member>,
    /// The proofs of each server are in the order of its log, and their times are by its own clock.
    pub(crate) proofs: Vec<Proof>,
    pub(crate) clock: WallClock,
    /// The number of lines that no server could be found for.
    pub(crate) unassigned: usize,
}

/// Sets of words for the same server. A server that its lines don't name is a set without words.
struct Aliases<'a> {
    logs: &'a ClusterLogs,
    /// The set of each word: the index of one of its words.
    sets: Vec<usize>,
}

impl Aliases<'_> {
    fn words(&self, set: usize) -> impl Iterator<Item = &(String, bool)> {
        self.logs.words.values.iter().zip(&self.sets).filter(move |(_, of)| **of == set).map(|(word, _)| word)
    }

    fn name(&self, set: usize) -> Option<&str> {
        self.words(set).find(|(_, is_name)| *is_name).map(|(word, _)| &**word)
    }

    fn id(&self, set: usize) -> Option<&str> {
        self.words(set).find(|(word, is_name)| !is_name && !word.contains(':')).map(|(word, _)| &**word)
    }

    fn address(&self, set: usize) -> Option<&str> {
        self.words(set).find(|(word, _)| word.contains(':')).map(|(word, _)| &**word)
    }

    /// Servers with different IDs or names stay apart, although one may get the address of another.
    fn unite(&mut self, one: usize, two: usize) {
        let (one, two) = (self.sets[one], self.sets[two]);
        let both = |word: fn(&Self, usize) -> Option<&str>| word(self, one).and(word(self, two)).is_some();
        if one != two && !both(Self::id) && !both(Self::name) {
            self.sets.iter_mut().filter(|set| **set == two).for_each(|set| *set = one);
        }
    }
}

/// Lines that follow each other in time, oldest first: the log of one server, unless several are mixed.
struct Segment {
    source: usize,
    /// Each line with its time.
    lines: Vec<(usize, i64)>,
    /// Whether it is all that its source has.
    is_alone: bool,
}

fn segments(logs: &ClusterLogs, group: RaftGroup) -> Vec<Segment> {
    let is_ours = |line: &UsefulLine| {
        line.group.library == group.library && (line.group.region.is_none() || line.group == group)
    };
    let lines = || logs.lines.iter().enumerate().filter(|(_, line)| is_ours(line));
    let anchor =
        lines().find(|(_, line)| line.time.has_year).or(lines().next()).map_or(0, |(_, line)| line.time.at);
    let mut sources = vec![Vec::new(); logs.sources.values.len()];
    lines().for_each(|(index, line)| sources[line.source].push((index, line.time.near(anchor))));
    let mut segments = Vec::new();
    for (source, mut lines) in sources.into_iter().enumerate() {
        let is_before = |one: (usize, i64), two: (usize, i64)| one.1 + logs.lines[one.0].time.slack < two.1;
        let steps = |is_back: bool| {
            lines
                .array_windows()
                .filter(|[one, two]| if is_back { is_before(*two, *one) } else { is_before(*one, *two) })
                .count()
        };
        if steps(false) < steps(true) {
            lines.reverse();
        }
        // Where files are glued together, the time jumps back.
        let parts: Vec<_> = lines.chunk_by(|one, two| one.1 - 2 * SECOND < two.1).collect();
        segments.extend(parts.iter().map(|lines| Segment {
            source,
            lines: lines.to_vec(),
            is_alone: parts.len() == 1,
        }));
    }
    segments
}

/// The host in the prefix of a source, or else its file: `logs/node-1.log.2.gz` is *node-1*.
fn label(logs: &ClusterLogs, source: usize) -> (&str, bool) {
    let (file, host) = &logs.sources.values[source];
    let path = if host.is_empty() { &logs.files[*file] } else { host };
    let mut parts = path.rsplit(['/', '\\']);
    let stem = parts.next().and_then(|name| name.split('.').next()).unwrap_or_default();
    let is_product =
        ["etcd", "consul", "nomad", "vault", "tikv", "rqlite", "messages", "syslog", "0"].contains(&stem);
    let name = parts.next().filter(|_| is_product).unwrap_or(stem);
    // One file is often called after its topic, or after a date or an issue.
    let digits = name.bytes().rev().take_while(u8::is_ascii_digit).count();
    let is_meaningful =
        !host.is_empty() || 1 < logs.files.len() && name != "pasted text" || matches!(digits, 1 | 2);
    (name, is_meaningful)
}

impl Roster {
    pub(crate) fn new(logs: &ClusterLogs, group: RaftGroup, naming: Naming) -> Roster {
        let mut aliases = Aliases { logs, sets: (0..logs.words.values.len()).collect() };
        let mut seen = BTreeSet::new();
        logs.aliases
            .iter()
            .filter(|pair| seen.insert(**pair))
            .for_each(|(one, two)| aliases.unite(*one, *two));
        let segments = segments(logs, group);
        let mut writers: Vec<Vec<Option<usize>>> =
            segments.iter().map(|segment| writers(segment, &aliases)).collect();

        // What each set may be called, the best first.
        let mut called: BTreeMap<usize, [Option<&str>; 2]> = BTreeMap::new();
        for (segment, writers) in segments.iter().zip(&writers) {
            let (label, is_meaningful) = label(logs, segment.source);
            let is_one = segment.is_alone && writers.windows(2).all(|two| two[0] == two[1]);
            for ((line, _), set) in segment.lines.iter().zip(writers) {
                let Some([own, outer]) = set.map(|set| called.entry(set).or_default()) else { continue };
                let mut words = logs.lines[*line].own.iter().map(|word| &logs.words.values[*word]);
                *own = own
                    .or(words.find(|(name, is_name)| *is_name && name != "default").map(|(name, _)| &**name));
                *outer = outer.or((is_one && is_meaningful).then_some(label));
            }
        }
        // Others may know a server only by the name that its log has.
        for (set, names) in &called {
            for name in names.iter().flatten() {
                let words =
                    [false, true].map(|is_name| logs.words.numbers.get(&((*name).to_owned(), is_name)));
                for word in words.into_iter().flatten() {
                    if !called.contains_key(&aliases.sets[*word]) {
                        aliases.unite(*set, *word);
                    }
                }
            }
        }
        // A log without its server's ID belongs to the server that is called like it.
        for (index, (segment, writers)) in segments.iter().zip(&mut writers).enumerate() {
            if segment.lines.iter().all(|(line, _)| own_id(logs, *line).is_none()) {
                let (label, is_meaningful) = label(logs, segment.source);
                let own = segment.lines.iter().flat_map(|(line, _)| &logs.lines[*line].own).next();
                let name = own.map(|word| &*logs.words.values[*word].0).or(segment.is_alone.then_some(label));
                let by_word =
                    |is_name| Some(aliases.sets[*logs.words.numbers.get(&(name?.to_owned(), is_name))?]);
                let known = called
                    .iter()
                    .find(|(_, names)| {
                        (own.is_some() || is_meaningful) && name.is_some() && names.contains(&name)
                    })
                    .map(|(set, _)| *set);
                let set = known.or(by_word(false)).or(by_word(true)).unwrap_or(aliases.sets.len() + index);
                called.entry(set).or_insert([None, name.or(Some(label))]);
                writers.fill(Some(set));
            }
        }

        let mut proofs = Vec::new();
        for (segment, writers) in segments.iter().zip(&writers) {
            let mut before = i64::MIN;
            for (&(line, time), by) in segment.lines.iter().zip(writers) {
                let UsefulLine { time: stamp, clues, .. } = &logs.lines[line];
                // A whole second is later than the exact time in the line before it.
                let (at, latest) =
                    (if before <= time + stamp.slack { time.max(before) } else { time }, time + stamp.slack);
                before = at;
                for (by, clue) in by.iter().flat_map(|by| clues.iter().map(|clue| (*by, clue))) {
                    let other = clue.other.map(|word| aliases.sets[word]);
                    proofs.push(Proof { at, latest, by, kind: clue.kind, other, term: clue.term, line });
                }
            }
        }

        // Gossip is also about clients, and a server of TiKV isn't in every region.
        let is_of_raft = |proof: &&Proof| {
            proof.kind != ClueKind::Misses(LinkError::Other) && logs.lines[proof.line].group == group
        };
        let mut sets: Vec<usize> = Vec::new();
        let writing =
            proofs.iter().filter(|proof| logs.lines[proof.line].group == group).map(|proof| proof.by);
        for set in writing.chain(proofs.iter().filter(is_of_raft).flat_map(|proof| proof.other)) {
            if sets.len() < MAX_SERVERS && !sets.contains(&set) {
                sets.push(set);
            }
        }
        let mut members: Vec<(Member, usize)> =
            members(&sets, &called, &aliases, group).into_iter().zip(sets).collect();
        members.sort_by_cached_key(|(member, _)| (member.name.len(), member.name.clone()));
        let number = |set: usize| members.iter().position(|(_, other)| *other == set);
        let unassigned = writers.iter().flatten().filter(|writer| writer.is_none()).count();
        proofs.retain_mut(|proof| match (number(proof.by), proof.other.map(number)) {
            (Some(by), other @ (None | Some(Some(_)))) => {
                (proof.by, proof.other) = (by, other.flatten());
                true
            }
            _ => false,
        });
        let mut members: Vec<Member> = members.into_iter().map(|(member, _)| member).collect();
        if naming == Naming::Invented {
            for (number, member) in (1..).zip(&mut members) {
                (member.name, member.id) =
                    (format!("server-{number}"), member.id.as_ref().map(|_| number.to_string()));
            }
        }
        let clock = wall_clock(proofs.iter().map(|proof| &logs.lines[proof.line]));
        Roster { members, proofs, clock, unassigned }
    }
}

fn own_id(logs: &ClusterLogs, line: usize) -> Option<usize> {
    logs.lines[line].own.iter().copied().find(|word| !logs.words.values[*word].1)
}

/// The set of each line of a segment. Most lines don't name their server, so they belong to that of the lines around them.
fn writers(segment: &Segment, aliases: &Aliases<'_>) -> Vec<Option<usize>> {
    let own = |(line, _): &(usize, i64)| own_id(aliases.logs, *line).map(|word| aliases.sets[word]);
    let mut writers: Vec<Option<usize>> = segment.lines.iter().map(own).collect();
    let mut turns: Vec<usize> = writers.iter().flatten().copied().collect();
    turns.dedup();
    let are_mixed = turns.iter().collect::<BTreeSet<_>>().len() < turns.len();
    if !are_mixed {
        let mut index = 0;
        while index < writers.len() {
            let end = (index..writers.len()).find(|at| writers[*at].is_some()).unwrap_or(writers.len());
            let (before, after) =
                (index.checked_sub(1).and_then(|at| writers[at]), writers.get(end).copied().flatten());
            writers[index..end].fill(before.xor(after).or(before.filter(|_| before == after)));
            index = end + 1;
        }
    }
    writers
}

/// Each server gets the best name that no other server has.
fn members(
    sets: &[usize],
    called: &BTreeMap<usize, [Option<&str>; 2]>,
    aliases: &Aliases<'_>,
    group: RaftGroup,
) -> Vec<Member> {
    let choices = |set: usize| {
        let [own, outer] = called.get(&set).copied().unwrap_or_default();
        let (id, address) = (aliases.id(set), aliases.address(set));
        let host = address.and_then(|address| address.rsplit_once(':')).map(|(host, _)| host);
        let label =
            host.filter(|host| host.starts_with(char::is_alphabetic)).and_then(|host| host.split('.').next());
        let is_hash =
            |id: &&str| 8 < id.len() && id.bytes().all(|byte| byte.is_ascii_hexdigit() || byte == b'-');
        let (hash, chosen) = (id.filter(is_hash), id.filter(|id| !is_hash(id) && group.region.is_none()));
        let short = hash.map(|hash| &hash[..8]);
        // etcd's lines call a member by its ID, and those of hashicorp/raft by its address.
        let last =
            if group.library == Library::Hashicorp { [host, address, short] } else { [short, id, address] };
        [own, aliases.name(set), chosen, outer, label]
            .into_iter()
            .chain(last)
            .flatten()
            .collect::<Vec<&str>>()
    };
    let all: Vec<Vec<&str>> = sets.iter().map(|set| choices(*set)).collect();
    let member = |(index, set): (usize, &usize)| {
        let is_free = |name: &&&str| all.iter().filter(|names| names.contains(name)).count() == 1;
        let id = aliases.id(*set).or(aliases.address(*set));
        let name = match (all[index].iter().find(is_free), group.region) {
            (Some(name), Some(_)) if Some(*name) == id => format!("peer {name}"),
            (Some(name), _) => name.chars().take(60).collect(),
            (None, _) => format!("unknown server {}", index + 1),
        };
        Member { name, id: id.map(str::to_owned), has_log: called.contains_key(set) }
    };
    sets.iter().enumerate().map(member).collect()
}

/// The zone that all lines have, or else UTC.
fn wall_clock<'a>(lines: impl Iterator<Item = &'a UsefulLine> + Clone) -> WallClock {
    let mut zones = lines.clone().filter_map(|line| line.time.zone);
    let zone = zones.next().map(|first| if zones.all(|zone| zone == first) { first } else { 0 });
    WallClock { zone, has_year: lines.into_iter().any(|line| line.time.has_year) }
}
