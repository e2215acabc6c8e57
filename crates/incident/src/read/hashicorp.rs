//! The lines of hashicorp/raft, and of Consul, Nomad, Vault and rqlite around it: with fields, and in the sentences from
//! before its version 1.1.2.

use super::wording::{Hit, Mention, Wording, field, number, silence, word};
use crate::clue::ClueKind::*;
use crate::clue::{Ballot, Clue, ClueKind, Silence, Tuning};
use crate::wall::SECOND;

#[rustfmt::skip]
pub(super) const WORDINGS: &[Wording] = &[
    ("initial configuration", started),
    ("updating configuration", configuration),
    ("entering follower state", follows),
    ("entering candidate state", |hit| entered(hit, MayCampaign, hit.number("term").or(hit.behind("in term ").and_then(number)))),
    ("entering leader state", |hit| entered(hit, Wins, None)),
    ("election won", |hit| hit.after.to_lowercase().contains("tally").then(|| hit.says(Wins, hit.number("term")))?),
    ("heartbeat timeout reached, starting", timed_out), ("heartbeat timeout from ", timed_out),
    ("pre-vote successful", |hit| hit.says(Campaigns, hit.number("term")).and(pre_vote(hit))),
    ("pre-vote campaign failed", pre_vote),
    ("rejecting vote ", refused), ("rejecting pre-vote ", |hit| pre_vote(hit).and(refused(hit))),
    ("duplicate requestVote for same term", |hit| hit.says(Answers(Ballot::HasVoted), hit.number("term").or(hit.behind(": ").and_then(number)))),
    ("failed to make requestVote RPC", |hit| about_peer(hit, AsksInVain(silence(hit.after)?))),
    ("failed to appendEntries to", failed), ("failed to heartbeat to", failed), ("failed to pipeline appendEntries", failed),
    ("failed to contact quorum of nodes", |hit| hit.says(LacksQuorum, None)),
    ("failed to contact", no_contact),
    ("pipelining replication", |hit| about_peer(hit, Reaches)),
    ("aborting pipeline replication", |hit| about_peer(hit, Knows)),
    ("added peer", |hit| hit.after.contains("starting replication").then(|| about_peer(hit, Knows))?),
    ("removed peer", |hit| hit.after.contains("stopping replication").then(|| about_peer(hit, Removes))?),
    ("removed ourself", |hit| hit.says(Removes, None)),
    // Consul and Nomad.
    ("cluster leadership acquired", |hit| hit.says(Wins, None)),
    ("cluster leadership lost", |hit| hit.says(Resigns, None)),
    ("new leader elected", |hit| about_name(hit, SeesLeader, hit.field("payload").or(hit.after.strip_prefix(": ").map(word))?)),
    ("memberlist: Suspect ", |hit| about_name(hit, Misses(Silence::Other), word(hit.after))),
    ("adding LAN server", added), ("adding server", added),
    ("shutdown complete", |hit| (hit.before.contains("agent") || hit.field("@module") == Some("agent")).then(|| hit.says(Stops, None))?),
    // Vault.
    ("stepping down from active operation to standby", |hit| hit.says(HandsOver, None)),
    // rqlite, which prints only the warnings of Raft by default.
    ("opening store with node ID ", opened),
    ("rqlite server stopped", |hit| hit.says(Stops, None)),
    (" is now Leader", now_leader),
];

/// The name of each product's logger, and its default election timeout.
const PRODUCTS: [(&str, Tuning); 4] = [
    ("agent.server.raft", Tuning::Product("Consul", 5 * SECOND)),
    ("nomad.raft", Tuning::Product("Nomad", SECOND)),
    ("storage.raft", Tuning::Product("Vault", 5 * SECOND)),
    ("[raft] ", RQLITE),
];
const RQLITE: Tuning = Tuning::Product("rqlite", SECOND);

/// *Node at ADDRESS [Follower]*. In JSON, it is missing.
fn entered(hit: &mut Hit<'_>, kind: ClueKind, term: Option<u64>) -> Option<()> {
    let address = hit.line.split_once("Node at ").map(|(_, rest)| word(rest));
    if let Some((_, product)) = PRODUCTS.iter().find(|(logger, _)| hit.line.contains(logger)) {
        hit.says(Uses(*product), None);
    }
    hit.own.extend(address.map(Mention::Id));
    (address.is_some() || hit.line.contains("\"@message\"")).then(|| hit.says(kind, term))?
}

fn follows(hit: &mut Hit<'_>) -> Option<()> {
    if let Some(leader) = hit.field("leader-address").or(hit.field("leader")).or(hit.behind("Leader: ")) {
        hit.about(SeesLeader, leader, None);
    }
    entered(hit, Follows, None)
}

fn pre_vote(hit: &mut Hit<'_>) -> Option<()> {
    hit.says(Uses(Tuning::PreVote(true)), None)
}

fn timed_out(hit: &mut Hit<'_>) -> Option<()> {
    let newer = hit.field("last-leader-addr");
    let leader = newer.or(hit.field("last-leader")).or(hit.after.starts_with('"').then(|| word(hit.after)));
    same(hit, newer, hit.field("last-leader-id"));
    hit.about(MissesLeader, leader.unwrap_or_default(), None);
    // The older words are from before Pre-Vote.
    hit.says(if newer.is_some() { Knows } else { Uses(Tuning::PreVote(false)) }, None)
}

fn refused(hit: &mut Hit<'_>) -> Option<()> {
    let reasons = [
        ("we have a leader", Ballot::HasLeader),
        ("is greater", Ballot::Behind),
        ("node is not", Ballot::NoMember),
    ];
    let (_, ballot) = reasons.into_iter().find(|(words, _)| hit.after.contains(words))?;
    if ballot == Ballot::HasLeader {
        let leader = hit.field("leader").or(hit.behind("a leader: "));
        same(hit, leader, hit.field("leader-id"));
        hit.about(HadLeader, leader.unwrap_or_default(), None);
    }
    hit.about(Answers(ballot), hit.field("from").or(hit.field("candidate")).or(hit.behind("from "))?, None)
}

fn same<'a>(hit: &mut Hit<'a>, address: Option<&str>, id: Option<&'a str>) {
    let both = address.zip(id).filter(|(address, id)| !address.is_empty() && !id.is_empty());
    hit.aliases.extend(both.map(|(address, id)| (address.to_owned(), Mention::Id(id))));
}

/// A peer is an ID, an address, `{Voter ID ADDRESS}`, or an object.
fn about_peer(hit: &mut Hit<'_>, kind: ClueKind) -> Option<()> {
    let in_sentence = || [" to peer ", " to ", " "].iter().find_map(|words| hit.after.strip_prefix(words));
    let peer = hit.field("target").or(hit.field("peer")).or(hit.field("server-id")).or_else(in_sentence)?;
    let (id, address) = match peer.strip_prefix('{') {
        Some(object) if object.starts_with('"') => (field(object, "ID"), field(object, "Address")?),
        Some(words) => (words.split(' ').nth(1), word(words.split(' ').nth(2)?)),
        None => (None, word(peer)),
    };
    same(hit, Some(address), id);
    hit.about(kind, address, hit.number("term"))
}

fn failed(hit: &mut Hit<'_>) -> Option<()> {
    about_peer(hit, Misses(silence(hit.after)?))
}

fn no_contact(hit: &mut Hit<'_>) -> Option<()> {
    let is_of_raft = hit.field("server-id").is_some() || hit.before.ends_with("raft: ");
    is_of_raft.then(|| about_peer(hit, Misses(Silence::Timeout)))?
}

/// Gossip adds the datacenter or the region to a name.
fn short(name: &str) -> &str {
    name.split('.').next().unwrap_or(name)
}

fn about_name<'a>(hit: &mut Hit<'a>, kind: ClueKind, name: &'a str) -> Option<()> {
    hit.clues.push(Clue { kind, other: Some(Mention::Name(short(name))), term: None });
    Some(())
}

/// `server="a (Addr: tcp/10.0.0.1:8300) (DC: dc1)"`, or `name=a.global addr=10.0.0.1:4647`.
fn added(hit: &mut Hit<'_>) -> Option<()> {
    let name = hit.field("name").or(hit.field("server")).unwrap_or(hit.after.trim_start());
    let address = match hit.field("addr") {
        Some(object) if object.starts_with('{') => {
            format!("{}:{}", field(object, "IP")?, field(object, "Port")?)
        }
        address => address.or(hit.behind("Addr: tcp/")).or(hit.behind("Addr: "))?.to_owned(),
    };
    hit.aliases.push((address, Mention::Name(short(word(name)))));
    Some(())
}

/// `[{Suffrage:Voter ID:a Address:10.0.0.1:8300} …]`
fn configuration(hit: &mut Hit<'_>) -> Option<()> {
    for server in hit.after.split(" ID:").skip(1) {
        let (id, address) = (word(server), server.split_once(" Address:").map(|(_, address)| word(address)));
        same(hit, address, Some(id));
        hit.about(Knows, id, None);
    }
    hit.after.contains("servers").then_some(())
}

fn started(hit: &mut Hit<'_>) -> Option<()> {
    configuration(hit);
    (hit.after.contains("index") && hit.line.contains("raft")).then(|| hit.says(Starts, None))?
}

fn opened(hit: &mut Hit<'_>) -> Option<()> {
    same(hit, hit.behind("listening on "), Some(word(hit.after)));
    hit.own.push(Mention::Id(word(hit.after)));
    hit.says(Uses(RQLITE), None);
    hit.says(Starts, None)
}

/// `this node (ID=a, addr=10.0.0.1:4002)`, or `node a at 10.0.0.1:4002`. rqlite repeats the second one.
fn now_leader(hit: &mut Hit<'_>) -> Option<()> {
    let (_, node) = hit.before.rsplit_once("node ").filter(|_| hit.before.contains("[store]"))?;
    if let Some(id) = hit.field("ID") {
        same(hit, hit.field("addr"), Some(id));
        hit.own.push(Mention::Id(id));
        return hit.says(Wins, None);
    }
    same(hit, node.split_once(" at ").map(|(_, address)| word(address)), Some(word(node)));
    hit.about(SeesLeader, word(node), None)
}
