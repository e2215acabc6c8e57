//! The lines of hashicorp/raft, and of Consul, Nomad, Vault and rqlite around it: with fields, and in the sentences from
//! before its version 1.1.2.

use super::pattern::{Hit, Mention, Pattern, field, is_wildcard, link_error, number, short, word};
use crate::clue::ClueKind::*;
use crate::clue::{Cause, Clue, ClueKind, Delay, LinkError, Setting, VoteAnswer};

#[rustfmt::skip]
pub(super) const PATTERNS: &[Pattern] = &[
    ("initial configuration", started),
    ("updating configuration", updated),
    ("entering follower state", follows),
    ("entering candidate state", |hit| entered(hit, MayCampaign, hit.number("term").or(hit.behind("in term ").and_then(number)))),
    ("entering leader state", |hit| entered(hit, Wins, None)),
    ("election won", |hit| hit.after.to_lowercase().contains("tally").then(|| hit.add(Wins, hit.number("term")))?),
    ("heartbeat timeout reached, starting", timed_out), ("heartbeat timeout from ", timed_out),
    ("pre-vote successful", |hit| hit.add(Campaigns, hit.number("term")).and(pre_vote(hit))),
    ("pre-vote campaign failed", pre_vote),
    ("rejecting vote ", refused), ("rejecting pre-vote ", |hit| pre_vote(hit).and(refused(hit))),
    ("duplicate requestVote for same term", |hit| hit.add(Answers(VoteAnswer::HasVoted), hit.number("term").or(hit.behind(": ").and_then(number)))),
    ("failed to make requestVote RPC", |hit| about_peer(hit, VoteRequestFails(link_error(hit.after)?))),
    ("failed to appendEntries to", failed), ("failed to heartbeat to", failed), ("failed to pipeline appendEntries", failed),
    ("failed to contact quorum of nodes", |hit| hit.add(LosesQuorum, None)),
    ("failed to contact", no_contact),
    ("peer has newer term, stopping replication", |hit| about_peer(hit, SeesHigherTerm(None))),
    (" has newer term, stopping replication", |hit| about(hit, SeesHigherTerm(None), hit.before.rsplit_once("peer ")?.1)),
    ("new leader elected, stepping down", |hit| hit.add(Resigns, None)),
    // A leader looks for the end of this log.
    ("failed to get previous log", |hit| hit.after.contains("log not found").then(|| hit.add(Reaches, None))?),
    ("pipelining replication", |hit| about_peer(hit, Reaches)),
    ("aborting pipeline replication", |hit| about_peer(hit, Knows)),
    ("added peer", |hit| hit.after.contains("starting replication").then(|| about_peer(hit, Knows))?),
    ("removed peer", |hit| hit.after.contains("stopping replication").then(|| about_peer(hit, Removes))?),
    ("removed ourself", |hit| hit.add(Removes, None)),
    ("snapshot complete up to", |hit| hit.add(Ends(Cause::DiskFull), None)),
    // Consul and Nomad.
    ("cluster leadership acquired", |hit| hit.add(Wins, None)),
    ("cluster leadership lost", |hit| hit.add(Resigns, None)),
    ("successfully transferred leadership", |hit| hit.add(HasHandedOver, None)),
    ("new leader elected", |hit| about_name(hit, SeesLeader, hit.field("payload").or(hit.after.strip_prefix(": ").map(word))?)),
    ("memberlist: Suspect ", |hit| about_name(hit, Misses(LinkError::Gossip), word(hit.after))),
    ("adding LAN server", added), ("adding server", added),
    ("shutdown complete", |hit| (hit.before.contains("agent") || hit.field("@module") == Some("agent")).then(|| hit.add(Stops, None))?),
    ("shutting down server", |hit| of_logger(hit, SERVERS, Stops)), ("server starting leave", |hit| of_logger(hit, SERVERS, Leaves)),
    ("gracefully shutting down", |hit| of_logger(hit, &["agent"], Leaves)), ("requesting shutdown", |hit| of_logger(hit, &["agent"], Leaves)),
    // Consul's agent has written to the catalog.
    ("synced node info", synced), ("synced service", synced), ("synced check", synced),
    // Vault.
    ("stepping down from active operation to standby", |hit| hit.add(HandsOver, None)),
    ("marked as sealed", |hit| of_logger(hit, &["core"], Stops)), ("vault is sealed", |hit| of_logger(hit, &["core"], Stops)),
    ("stopping raft active node", |hit| of_logger(hit, &["core"], HasLed)),
    ("vault is unsealed", |hit| hit.add(Ends(Cause::Sealed), None)),
    // rqlite, which prints only the warnings of Raft by default.
    ("opening store with node ID ", opened),
    ("received signal ", |hit| (hit.before.contains("[rqlited]") && hit.after.contains("shutting down")).then(|| hit.add(Leaves, None))?),
    ("rqlite server stopped", |hit| hit.add(Stops, None)),
    ("stepping down as Leader before shutdown", |hit| hit.add(HandsOver, None)),
    (" is now Leader", now_leader),
];

/// The loggers of the servers of Consul and Nomad.
const SERVERS: &[&str] = &["agent.server", "consul", "nomad"];

/// A clue, if the known words begin a message of one of these loggers, in text or in JSON.
fn of_logger(hit: &mut Hit<'_>, loggers: &[&str], kind: ClueKind) -> Option<()> {
    let in_json = || {
        hit.field("@module").filter(|_| hit.before.trim_end_matches(['"', ':', ' ']).ends_with("@message"))
    };
    let logger = hit.before.strip_suffix(": ").or_else(in_json)?;
    loggers.iter().any(|name| logger.ends_with(name)).then(|| hit.add(kind, None))?
}

fn synced(hit: &mut Hit<'_>) -> Option<()> {
    of_logger(hit, &["agent"], Serves)
}

/// *Node at ADDRESS [Follower]*. In JSON, it is missing.
fn entered(hit: &mut Hit<'_>, kind: ClueKind, term: Option<u64>) -> Option<()> {
    let address = hit.line.split_once("Node at ").map(|(_, rest)| word(rest));
    hit.own.extend(address.filter(|address| !is_wildcard(address)).map(Mention::Id));
    (address.is_some() || hit.line.contains("\"@message\"")).then(|| hit.add(kind, term))?
}

fn follows(hit: &mut Hit<'_>) -> Option<()> {
    if let Some(leader) = hit.field("leader-address").or(hit.field("leader")).or(hit.behind("Leader: ")) {
        hit.add_about(SeesLeader, leader, None);
    }
    entered(hit, Follows, None)
}

fn pre_vote(hit: &mut Hit<'_>) -> Option<()> {
    hit.add(Uses(Setting::PreVote(true)), None)
}

fn timed_out(hit: &mut Hit<'_>) -> Option<()> {
    let newer = hit.field("last-leader-addr");
    let leader = newer.or(hit.field("last-leader")).or(hit.after.starts_with('"').then(|| word(hit.after)));
    add_alias(hit, newer, hit.field("last-leader-id"));
    hit.add_about(MissesLeader, leader.unwrap_or_default(), None);
    // The older words are from before Pre-Vote.
    hit.add(if newer.is_some() { Knows } else { Uses(Setting::PreVote(false)) }, None)
}

fn refused(hit: &mut Hit<'_>) -> Option<()> {
    let reasons = [
        ("we have a leader", VoteAnswer::HasLeader),
        ("is greater", VoteAnswer::Behind),
        ("node is not", VoteAnswer::NoMember),
    ];
    let (_, ballot) = reasons.into_iter().find(|(words, _)| hit.after.contains(words))?;
    if ballot == VoteAnswer::HasLeader {
        let leader = hit.field("leader").or(hit.behind("a leader: "));
        add_alias(hit, leader, hit.field("leader-id"));
        hit.add_about(HadLeader, leader.unwrap_or_default(), None);
    }
    hit.add_about(
        Answers(ballot),
        hit.field("from").or(hit.field("candidate")).or(hit.behind("from "))?,
        None,
    )
}

fn add_alias<'a>(hit: &mut Hit<'a>, address: Option<&str>, id: Option<&'a str>) {
    let both = address
        .zip(id)
        .filter(|(address, id)| !address.is_empty() && !is_wildcard(address) && !id.is_empty());
    hit.aliases.extend(both.map(|(address, id)| (address.to_owned(), Mention::Id(id))));
}

fn about_peer(hit: &mut Hit<'_>, kind: ClueKind) -> Option<()> {
    let in_sentence = || [" to peer ", " to ", " "].iter().find_map(|words| hit.after.strip_prefix(words));
    let peer = hit.field("target").or(hit.field("peer")).or(hit.field("server-id")).or_else(in_sentence)?;
    about(hit, kind, peer)
}

/// A peer is an ID, an address, `{Voter ID ADDRESS}`, or an object.
fn about<'a>(hit: &mut Hit<'a>, kind: ClueKind, peer: &'a str) -> Option<()> {
    let (id, address) = match peer.strip_prefix('{') {
        Some(object) if object.starts_with('"') => (field(object, "ID"), field(object, "Address")?),
        Some(words) => (words.split(' ').nth(1), word(words.split(' ').nth(2)?)),
        None => (None, word(peer)),
    };
    add_alias(hit, Some(address), id);
    hit.add_about(kind, id.filter(|_| is_wildcard(address)).unwrap_or(address), hit.number("term"))
}

fn failed(hit: &mut Hit<'_>) -> Option<()> {
    about_peer(hit, Misses(link_error(hit.after)?))
}

fn no_contact(hit: &mut Hit<'_>) -> Option<()> {
    let is_of_raft = hit.field("server-id").is_some() || hit.before.ends_with("raft: ");
    is_of_raft.then(|| about_peer(hit, Misses(LinkError::Timeout)))??;
    let since = hit.duration("time").or_else(|| crate::time::go_duration(hit.after.split_once(" in ")?.1));
    since.and_then(|since| about_peer(hit, Waits(Delay::Contact, since)));
    Some(())
}

/// Gossip adds the datacenter or the region to a name.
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
    let voters = hit.after.matches("{Suffrage:Voter ").count();
    if 0 < voters {
        hit.add(Voters(voters), None);
    }
    let is_loopback =
        |address: &str| ["127.", "localhost:", "[::1]"].iter().any(|host| address.starts_with(host));
    let has_real_address =
        hit.after.split(" Address:").skip(1).any(|address| !is_loopback(address) && !is_wildcard(address));
    for server in hit.after.split("{Suffrage:").skip(1) {
        let (suffrage, server) = server.split_once(" ID:")?;
        let (id, address) = (word(server), server.split_once(" Address:").map(|(_, address)| word(address)));
        add_alias(hit, address, Some(id));
        hit.add_about(Knows, id, None);
        if has_real_address {
            let kind = if address.is_some_and(is_loopback) { Names } else { Ends };
            hit.add_about(kind(Cause::Loopback), id, None);
        }
        hit.add_about(Votes(suffrage == "Voter"), id, None);
    }
    hit.after.contains("servers").then_some(())
}

/// `command=RemoveServer server-id=a servers=[…]`, or `with RemoveServer (a, ) to […]`
fn updated(hit: &mut Hit<'_>) -> Option<()> {
    if hit.after.contains("RemoveServer")
        && let Some(server) = hit.field("server-id").or(hit.behind("RemoveServer ("))
    {
        hit.add_about(Removes, server, None);
        configuration(hit);
        return Some(());
    }
    configuration(hit)
}

fn started(hit: &mut Hit<'_>) -> Option<()> {
    configuration(hit);
    (hit.after.contains("index") && hit.line.contains("raft"))
        .then(|| hit.add(Starts, hit.number("index").filter(|index| *index == 0)))?
}

fn opened(hit: &mut Hit<'_>) -> Option<()> {
    add_alias(hit, hit.behind("listening on "), Some(word(hit.after)));
    hit.own.push(Mention::Id(word(hit.after)));
    hit.add(Starts, None)
}

/// `this node (ID=a, addr=10.0.0.1:4002)`, or `node a at 10.0.0.1:4002`. rqlite repeats the second one.
fn now_leader(hit: &mut Hit<'_>) -> Option<()> {
    let (_, node) = hit.before.rsplit_once("node ").filter(|_| hit.before.contains("[store]"))?;
    if let Some(id) = hit.field("ID") {
        add_alias(hit, hit.field("addr"), Some(id));
        hit.own.push(Mention::Id(id));
        return hit.add(Wins, None);
    }
    add_alias(hit, node.split_once(" at ").map(|(_, address)| word(address)), Some(word(node)));
    hit.add_about(SeesLeader, word(node), None)
}
