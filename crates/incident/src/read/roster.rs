//! Works out which servers there are, and which of them wrote each line.

use std::collections::{BTreeMap, BTreeSet};

use super::aliases::Aliases;
use super::calendar::Calendar;
use super::level::BlindSpots;
use super::line::Origin;
use super::pattern::short;
use super::segment::{Segment, label, own_id, segments};
use super::{ClusterLogs, Library, Naming, RaftGroup, UsefulLine, products, remarks};
use crate::clue::{Cause, ClueKind, LinkError, Proof, Remark, Setting};
use crate::model::Member;
use crate::time::{SECOND, Timestamp, WallClock};

/// The most servers in a picture. More than that are not one Raft group.
const MAX_SERVERS: usize = 32;

/// The servers of a group, and what their lines prove.
pub(crate) struct Roster {
    pub(crate) members: Vec<Member>,
    /// The proofs of each server are in the order of its log, and their times are by its own clock.
    pub(crate) proofs: Vec<Proof>,
    pub(crate) remarks: Vec<Remark>,
    /// Each server that returns without data and with a new ID, and the server that it then is.
    pub(crate) successors: BTreeMap<usize, usize>,
    pub(crate) product: Option<Setting>,
    pub(crate) clock: WallClock,
    /// What wasn't read, in sentences.
    pub(crate) omissions: Vec<String>,
    /// The number of lines that no server could be found for.
    pub(crate) unassigned: usize,
    /// Whether the logs have so few ordinary lines that somebody has picked them.
    pub(crate) is_picked: bool,
    pub(crate) blind_spots: BlindSpots,
}

/// The lines that show which servers a group has: their own lines with times, or else the best that there are.
fn main_lines(logs: &ClusterLogs, group: RaftGroup) -> Vec<(usize, &UsefulLine)> {
    let mut lines: Vec<_> = logs.lines.iter().enumerate().filter(|(_, line)| line.is_in(group)).collect();
    let worth = |line: &UsefulLine| {
        ((group.library != Library::Other).then_some(line.origin), line.time != Timestamp::NONE)
    };
    let best = lines.iter().map(|(_, line)| worth(line)).max();
    lines.retain(|(_, line)| Some(worth(line)) == best);
    lines
}

impl UsefulLine {
    pub(super) fn is_in(&self, group: RaftGroup) -> bool {
        self.origin == Origin::Unknown
            || group.library == Library::Other
            || self.group.library == group.library && (self.group.region.is_none() || self.group == group)
    }
}

impl Roster {
    pub(crate) async fn new(
        logs: &ClusterLogs,
        group: RaftGroup,
        naming: Naming,
        pause: &impl AsyncFn(u64),
    ) -> Roster {
        let mut aliases = Aliases { logs, sets: (0..logs.words.values.len()).collect() };
        let mut seen = BTreeSet::new();
        logs.aliases
            .iter()
            .filter(|pair| seen.insert(**pair))
            .for_each(|(one, two)| aliases.unite(*one, *two));
        aliases.unite_host_names();
        let lines = main_lines(logs, group);
        let calendar = Calendar::of(logs, &lines);
        pause(5).await;
        let segments = segments(logs, &lines, &calendar);
        for (word, (name, _)) in
            logs.words.values.iter().enumerate().filter(|(_, word)| word.1).take(MAX_SERVERS)
        {
            if let Some(host) =
                aliases.with_host(name).filter(|_| aliases.address(aliases.sets[word]).is_none())
            {
                aliases.unite(word, host);
            }
        }
        pause(10).await;
        aliases.unite_leaders(&segments);
        pause(15).await;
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
                for word in words.into_iter().flatten().copied().chain(aliases.with_host(name)) {
                    if !called.contains_key(&aliases.sets[word]) {
                        aliases.unite(*set, word);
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
                let by_host = || aliases.with_host(name?);
                let set = known
                    .or(by_word(false))
                    .or(by_word(true))
                    .or_else(by_host)
                    .unwrap_or(aliases.sets.len() + index);
                called
                    .entry(set)
                    .or_insert([None, name.filter(|_| own.is_some()).or(is_meaningful.then_some(label))]);
                writers.fill(Some(set));
            }
        }

        pause(20).await;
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
            !matches!(proof.kind, ClueKind::Misses(LinkError::Gossip) | ClueKind::Votes(_))
                && logs.lines[proof.line].group == group
        };
        pause(25).await;
        let mut sets: Vec<usize> = Vec::new();
        let mut all_sets = BTreeSet::new();
        let is_known = group.library != Library::Other;
        let writing = proofs
            .iter()
            .filter(|proof| !is_known || logs.lines[proof.line].group == group)
            .map(|proof| proof.by);
        for set in writing.chain(proofs.iter().filter(is_of_raft).flat_map(|proof| proof.other)) {
            if all_sets.insert(set) && sets.len() < MAX_SERVERS {
                sets.push(set);
            }
        }
        let mut members: Vec<(Member, usize)> =
            members(&sets, &called, &aliases, group).into_iter().zip(sets).collect();
        members.sort_by_cached_key(|(member, _)| (member.name.len(), member.name.clone()));
        let number = |set: usize| members.iter().position(|(_, other)| *other == set);
        let unassigned = writers.iter().flatten().filter(|writer| writer.is_none()).count();
        let clock = wall_clock(
            &calendar,
            proofs.iter().filter(|proof| number(proof.by).is_some()).map(|proof| &logs.lines[proof.line]),
        );
        let mut written: Vec<_> = segments
            .iter()
            .zip(&writers)
            .flat_map(|(segment, writers)| {
                segment.lines.iter().zip(writers).map(|((line, _), set)| (*line, set.and_then(number)))
            })
            .collect();
        written.sort_unstable();
        pause(30).await;
        let names: Vec<&str> = members.iter().map(|(member, _)| &*member.name).collect();
        let mut remarks =
            remarks::of(logs, group, (clock, &calendar), &written, &names, |word| number(aliases.sets[word]));
        proofs.retain(|proof| !proof.kind.is_remark() && (is_known || proof.kind == ClueKind::Dies));
        proofs.retain_mut(|proof| match (number(proof.by), proof.other.map(number)) {
            (Some(by), other @ (None | Some(Some(_)))) => {
                (proof.by, proof.other) = (by, other.flatten());
                true
            }
            _ => false,
        });
        let mut members: Vec<Member> = members.into_iter().map(|(member, _)| member).collect();
        if naming == Naming::Invented {
            remarks::hide_names(&mut remarks);
            for (number, member) in (1..).zip(&mut members) {
                (member.name, member.id) =
                    (format!("server-{number}"), member.id.as_ref().map(|_| number.to_string()));
            }
        }
        let beyond = (all_sets.len() > MAX_SERVERS).then(|| format!("These logs have {} servers, and only the first {MAX_SERVERS} are used. Give only the logs of one cluster's servers.", all_sets.len()));
        let advice = logs.advice().filter(|_| (!is_known || proofs.is_empty()) && !logs.has_bad_archive);
        let no_election = advice.map(|advice| format!("No election was read: {advice}."));
        Roster {
            blind_spots: if is_known {
                BlindSpots::of(logs, &members, &written, &proofs)
            } else {
                BlindSpots::default()
            },
            successors: successors(logs, &proofs),
            members,
            proofs,
            remarks,
            product: if is_known {
                product(&lines)
            } else {
                logs.other_system.map(|(name, _)| Setting::Product(name, SECOND))
            },
            clock,
            omissions: no_election
                .into_iter()
                .chain(logs.omissions(group, naming))
                .chain(beyond)
                .chain(calendar.guesses)
                .collect(),
            unassigned,
            is_picked: logs.ordinary < 40,
        }
    }
}

/// A log that goes on under a new ID, after a start without data, is still that of the same machine.
fn successors(logs: &ClusterLogs, proofs: &[Proof]) -> BTreeMap<usize, usize> {
    let is_return = |[old, new]: &&[Proof; 2]| {
        new.kind == ClueKind::Starts
            && old.by != new.by
            && old.at < new.at
            && logs.lines[old.line].source == logs.lines[new.line].source
            && proofs.iter().all(|proof| proof.by != old.by || proof.at <= new.at)
            && proofs.iter().all(|proof| proof.by != new.by || new.at <= proof.at)
            && proofs
                .iter()
                .any(|proof| (proof.by, proof.kind, proof.term) == (new.by, ClueKind::Starts, Some(0)))
    };
    proofs.array_windows().filter(is_return).map(|[old, new]| (old.by, new.by)).collect()
}

fn product(lines: &[(usize, &UsefulLine)]) -> Option<Setting> {
    let is_of_lease = |line: &UsefulLine| {
        line.origin != Origin::Server
            && line.clues.iter().any(|clue| clue.kind == ClueKind::Names(Cause::Lease))
    };
    let named =
        lines.iter().take(1_000).find_map(|(_, line)| products::product(&line.text, line.group.library));
    named
        .or(lines.iter().any(|(_, line)| is_of_lease(line)).then_some(Setting::Product("Kubernetes", SECOND)))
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
            // A server that returns with a new ID has the lines from its start on.
            let start = |at: &usize| {
                let mut clues = aliases.logs.lines[segment.lines[*at].0].clues.iter();
                clues.find(|clue| clue.kind == ClueKind::Starts)
            };
            if before.is_some() && after.is_some() && start(&end).is_some_and(|start| start.term == Some(0)) {
                let first = (index..end).find(|at| start(at).is_some()).unwrap_or(end);
                writers[index..first].fill(before);
                writers[first..end].fill(after);
            }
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
        let label = host.filter(|host| host.starts_with(char::is_alphabetic)).map(short);
        let is_hash =
            |id: &&str| 8 < id.len() && id.bytes().all(|byte| byte.is_ascii_hexdigit() || byte == b'-');
        let (hash, chosen) = (id.filter(is_hash), id.filter(|id| !is_hash(id) && group.region.is_none()));
        let of_host_name = chosen.filter(|id| id.starts_with(char::is_alphabetic)).map(short);
        let short = hash.map(|hash| &hash[..8]);
        // etcd's lines call a member by its ID, and those of hashicorp/raft by its address.
        let last =
            if group.library == Library::Hashicorp { [host, address, short] } else { [short, id, address] };
        [own, aliases.name(set), of_host_name, chosen, outer, label]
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
            (Some(name), _) if name.len() < 4 && name.parse::<u8>().is_ok() => format!("server {name}"),
            (Some(name), _) => name.chars().take(60).collect(),
            (None, _)
                if all.iter().filter(|names| names.is_empty()).count() == 1 && all[index].is_empty() =>
            {
                "this server".to_owned()
            }
            (None, _) => format!("unknown server {}", index + 1),
        };
        Member { name, id: id.map(str::to_owned), has_log: called.contains_key(set) }
    };
    sets.iter().enumerate().map(member).collect()
}

/// The zone that all lines have, or else UTC.
fn wall_clock<'a>(calendar: &Calendar, lines: impl Iterator<Item = &'a UsefulLine> + Clone) -> WallClock {
    let mut zones = lines.clone().filter_map(|line| calendar.zone(line));
    let zone = zones.next().map(|first| if zones.all(|zone| zone == first) { first } else { 0 });
    let is_missing = lines.clone().all(|line| line.time == Timestamp::NONE);
    WallClock { zone, has_year: lines.into_iter().any(|line| line.time.has_year), is_missing }
}
