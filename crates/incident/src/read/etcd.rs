//! The lines of etcd 3.1 to 3.6. TiKV and CockroachDB have ports of its Raft, with nearly the same words.

use super::pattern::{Hit, Library, Mention, Pattern, link_error, number, word};
use crate::clue::ClueKind::*;
use crate::clue::{Cause, Clue, ClueKind, Delay, LinkError, Setting, VoteAnswer};
use crate::time::{SECOND, go_duration};

#[rustfmt::skip]
pub(super) const PATTERNS: &[Pattern] = &[
    // Raft.
    ("became follower at term ", |hit| in_term(hit, Follows, 0)),
    ("became pre-candidate at term ", |hit| in_term(hit, PreCampaigns, 1)),
    ("became candidate at term ", |hit| in_term(hit, Campaigns, 0)),
    ("is starting a new election at term ", |hit| in_term(hit, MayCampaign, 1)),
    ("became leader at term ", |hit| in_term(hit, Wins, 0)),
    ("stepped down to follower since quorum", |hit| note_writer(hit)?.add(LosesQuorum, None)),
    ("elected leader ", |hit| about_next(hit, SeesLeader)),
    ("changed leader from ", changed_leader),
    ("lost leader ", lost_leader),
    ("message with higher term from ", higher_term),
    ("starts to transfer leadership to ", |hit| about_next(hit, HandsOver)),
    ("received MsgTimeoutNow from ", |hit| about_next(hit, TakesOver)),
    ("] sent MsgVote request to ", asked), ("] sent MsgPreVote request to ", asked), ("] sent vote request to ", asked),
    ("] sent request to ", asked),
    ("received MsgVoteResp from ", counted), ("received vote from ", counted),
    ("received MsgVoteResp rejection from ", |hit| about_next(hit, IsRefused)), ("received MsgPreVoteResp rejection from ", refused_pre_vote),
    ("] cast Msg", granted), ("] cast vote for ", granted), ("] voted for ", granted),
    ("] rejected ", rejected),
    ("] ignored ", ignored),
    ("is out of range [last", lacks_entries),
    ("newRaft ", restarted), ("[newRaft]", restarted),
    ("switched to configuration voters=(", configuration),
    // The server around it.
    ("etcd Version: ", |hit| hit.add(Starts, None)),
    ("starting an etcd server", configured),
    ("starting local member", started), ("restarting local member", started),
    // Under systemd, the text form has no package before its messages.
    ("starting member ", started), ("restarting member ", started),
    (": name = ", |hit| (hit.before.ends_with("embed") || hit.before.contains("etcd")).then(|| named(hit))?),
    (": election = ", |hit| hit.add(Uses(Setting::ElectionTimeout(go_duration(hit.after)?)), None)),
    (": heartbeat = ", |hit| hit.add(Uses(Setting::Heartbeat(go_duration(hit.after)?)), None)),
    (": initial cluster = ", |hit| initial_cluster(hit, hit.after)),
    ("published {Name:", |hit| named(hit).and(published(hit))), ("published local member to cluster", published),
    ("ready to serve client requests", |hit| hit.add(Serves, None)),
    ("saved snapshot", |hit| hit.line.contains("etcd").then(|| hit.add(Ends(Cause::DiskFull), None))?),
    ("signal, shutting down", |hit| hit.add(Stops, None)), ("signal; shutting down", |hit| hit.add(Stops, None)),
    ("closing etcd server", |hit| hit.add(Stops, None)), ("closed etcd server", |hit| hit.add(Stops, None)),
    ("discovery failed", |hit| hit.add(Knows, None)), ("failed to save Raft hard state", |hit| hit.add(Knows, None)),
    ("skipped leadership transfer for stopping", |hit| hit.add(Stops, None)),
    ("has already been bootstrapped", bootstrapped),
    ("added member", added),
    ("removed member", |hit| hit.add_about(Removes, hit.field("removed-remote-peer-id").or(hex(hit.after))?, None)),
    ("became active", |hit| hit.add_about(Reaches, hit.field("peer-id").or(last_hex(hit.before))?, None)),
    ("peer became inactive", |hit| missed(hit, "peer-id")),
    ("lost TCP streaming connection", |hit| missed(hit, "remote-peer-id")),
    ("lost the TCP streaming connection with peer ", |hit| hit.add_about(Misses(LinkError::Unsaid), hex(hit.after)?, None)),
    (" became inactive", |hit| hit.add_about(Misses(LinkError::Unsaid), last_hex(hit.before)?, None)),
    ("prober detected unhealthy status", |hit| probed(hit, hit.field("remote-peer-id")?)),
    ("health check for peer ", |hit| probed(hit, hex(hit.after)?)),
    ("failed to read ", |hit| on_stream(hit, hit.after)), ("failed to write ", |hit| on_stream(hit, hit.after)),
    ("failed to heartbeat ", |hit| on_stream(hit, hit.after)), ("failed to post ", |hit| on_stream(hit, hit.after)),
    ("failed to dial ", |hit| on_stream(hit, hit.line)),
    ("slow fdatasync", |hit| hit.add(Waits(Delay::Write, hit.duration("took")?), None)),
    ("sync duration of ", |hit| hit.add(Waits(Delay::Write, go_duration(hit.after)?), None)),
    ("failed to send out heartbeat on time", late_heartbeat),
    ("apply request took too long", |hit| hit.add(Waits(Delay::Request, hit.duration("took")?), None)),
    ("took too long (", |hit| hit.add(Waits(Delay::Request, go_duration(hit.after).filter(|_| hit.after.contains("to execute"))?), None)),
    ("prober found high clock drift", |hit| hit.add_about(Drifts(hit.duration("clock-drift")?), hit.field("remote-peer-id")?, None)),
    ("clock difference against peer ", |hit| hit.add_about(Drifts(go_duration(hit.after.split_once('[')?.1)?), hex(hit.after)?, None)),
    ("Welcome to TiKV", |hit| of(hit, Library::Tikv).add(Starts, None)),
    ("stop raft store thread", |hit| of(hit, Library::Tikv).add(Stops, None)),
    ("CockroachDB node starting", |hit| of(hit, Library::Cockroach).add(Starts, None)),
];

fn of<'h, 'a>(hit: &'h mut Hit<'a>, library: Library) -> &'h mut Hit<'a> {
    hit.library = library;
    hit
}

fn is_hex(word: &&str) -> bool {
    (1..=16).contains(&word.len()) && word.bytes().all(|byte| byte.is_ascii_hexdigit())
}

pub(super) fn hex(text: &str) -> Option<&str> {
    Some(word(text.trim_start())).filter(is_hex)
}

fn last_hex(text: &str) -> Option<&str> {
    text.trim_end_matches([' ', '›']).rsplit(|c: char| !c.is_alphanumeric()).next().filter(is_hex)
}

/// Notes which server and which group a line of Raft is of. Without that, it is the line of another program.
fn note_writer<'h, 'a>(hit: &'h mut Hit<'a>) -> Option<&'h mut Hit<'a>> {
    if let Some(region) = hit.number("region_id") {
        hit.own.push(Mention::Id(hit.field("raft_id").or(hit.field("peer_id"))?));
        hit.region = Some(region);
        return Some(of(hit, Library::Tikv));
    }
    // The ID comes first, and what is in brackets may follow it.
    let head =
        hit.before.rsplit_once(" [term").or(hit.before.rsplit_once(" [logterm: ")).map(|(head, _)| head);
    let id = if hit.line[hit.before.len()..].starts_with("newRaft") {
        hex(hit.after)
    } else {
        last_hex(head.unwrap_or(hit.before))
    }?;
    hit.region = hit.before.match_indices(",r").find_map(|(at, _)| number(&hit.before[at + 2..]));
    hit.own.push(Mention::Id(id));
    if hit.region.is_some() {
        return Some(of(hit, Library::Cockroach));
    }
    // etcd's IDs are hashes. Student projects that use its words count 1, 2, 3, and so does Dgraph, which logs with glog.
    if id.len() < 8 {
        hit.before
            .contains(" log.go:")
            .then(|| hit.add(Uses(Setting::Product("etcd's Raft library", SECOND)), None))?;
    }
    Some(hit)
}

/// A clue about the term right after the known words, or about a later one.
fn in_term(hit: &mut Hit<'_>, kind: ClueKind, later: u64) -> Option<()> {
    let term = number(hit.after)? + later;
    note_writer(hit)?.add(kind, Some(term))
}

/// The term of the server that writes.
fn term(hit: &Hit<'_>) -> Option<u64> {
    let before = || ["[term: ", "[term "].iter().find_map(|words| number(hit.before.rsplit_once(words)?.1));
    hit.behind(" at term ").and_then(number).or_else(before).or_else(|| hit.number("term"))
}

fn about_next(hit: &mut Hit<'_>, kind: ClueKind) -> Option<()> {
    let (other, term) = (word(hit.after), term(hit));
    note_writer(hit)?.add_about(kind, other, term)
}

fn asked(hit: &mut Hit<'_>) -> Option<()> {
    about_next(hit, Knows)
}

fn counted(hit: &mut Hit<'_>) -> Option<()> {
    about_next(hit, Counts)
}

fn refused_pre_vote(hit: &mut Hit<'_>) -> Option<()> {
    let voter = word(hit.after);
    note_writer(hit)?.add_about(IsRefused, voter, None)
}

/// `voters=(1 2) learners=(3)`. While a server starts, it begins with none.
fn configuration(hit: &mut Hit<'_>) -> Option<()> {
    let ids = |list: &str| -> Vec<u64> {
        list.split(')').next().unwrap_or_default().split(' ').filter_map(|id| id.parse().ok()).collect()
    };
    let (voters, learners) = (ids(hit.after), ids(hit.after.split_once("learners=(").unwrap_or_default().1));
    note_writer(hit)?.add(if voters.is_empty() { Starts } else { Voters(voters.len()) }, None);
    for (ids, votes) in [(voters, true), (learners, false)] {
        hit.clues.extend(ids.into_iter().map(|id| Clue {
            kind: Votes(votes),
            other: Some(Mention::Decimal(id)),
            term: None,
        }));
    }
    Some(())
}

fn lost_leader(hit: &mut Hit<'_>) -> Option<()> {
    let (leader, term) = (word(hit.after), term(hit));
    let is_own = note_writer(hit)?.own == [Mention::Id(leader)];
    if is_own { hit.add(Resigns, None) } else { hit.add_about(MissesLeader, leader, term) }
}

fn changed_leader(hit: &mut Hit<'_>) -> Option<()> {
    let (old, new, term) = (word(hit.after), hit.behind(" to ")?, term(hit));
    note_writer(hit)?.add_about(HadLeader, old, None);
    hit.add_about(SeesLeader, new, term)
}

fn higher_term(hit: &mut Hit<'_>) -> Option<()> {
    let (sender, own) = (word(hit.after), term(hit)?);
    let higher = hit.behind("[term: ").and_then(number).or(hit.number("message_term"))?;
    let message = hit.field("msg type").or(hit.before.split_whitespace().next_back())?;
    note_writer(hit)?.add_about(SeesHigherTerm(Some(own)), sender, Some(higher));
    // Only a leader sends these.
    if matches!(message, "MsgHeartbeat" | "MsgApp" | "MsgAppend" | "MsgSnap" | "MsgSnapshot") {
        hit.add_about(SeesLeader, sender, Some(higher));
    }
    // Only a leader gets these.
    if matches!(message, "MsgAppResp" | "MsgHeartbeatResp") {
        hit.add(Resigns, None);
    }
    Some(())
}

fn answered(hit: &mut Hit<'_>, ballot: VoteAnswer) -> Option<()> {
    let candidate = hit.after.split_once(" [log")?.0.rsplit(' ').next()?;
    // In these cases, the term in the line is the voter's own, not that of the election.
    let term = term(hit).filter(|_| !hit.line.contains("PreVote") && ballot != VoteAnswer::HasLeader);
    if hit.line.contains("PreVote") {
        hit.add(Uses(Setting::PreVote(true)), None);
    }
    note_writer(hit)?.add_about(Answers(ballot), candidate, term)
}

fn granted(hit: &mut Hit<'_>) -> Option<()> {
    answered(hit, VoteAnswer::Yes)
}

fn ignored(hit: &mut Hit<'_>) -> Option<()> {
    hit.after.contains("lease is not expired").then(|| answered(hit, VoteAnswer::HasLeader))?
}

/// The line gives no reason, but it has both logs and the voter's vote.
fn rejected(hit: &mut Hit<'_>) -> Option<()> {
    let last_entry =
        |text: &str| Some((number(text.split_once("term: ")?.1)?, number(text.split_once("index: ")?.1)?));
    let own = hit.before.rsplit_once("[log")?.1;
    let ballot = match () {
        () if last_entry(hit.after)? < last_entry(own)? => VoteAnswer::Behind,
        () if !own.ends_with("vote: 0") && !hit.line.contains("PreVote") => VoteAnswer::HasVoted,
        () => VoteAnswer::No,
    };
    answered(hit, ballot)
}

fn lacks_entries(hit: &mut Hit<'_>) -> Option<()> {
    let is_tikv = hit.before.contains("to_commit ");
    if is_tikv {
        // Its panic has the fields in another form.
        let field = |name| Some(word(hit.after.split_once(name)?.1));
        (hit.region, hit.library) = (field("region_id: ").and_then(number), Library::Tikv);
        hit.own.extend(field("raft_id: ").map(Mention::Id));
    }
    (hit.region.is_some() || hit.before.contains("tocommit(")).then(|| {
        // Without a level, only these words show that it is a panic.
        hit.add(LacksEntries, None).and(hit.add(Dies, None))
    })?
}

fn bootstrapped(hit: &mut Hit<'_>) -> Option<()> {
    hit.own.push(Mention::Id(last_hex(hit.before)?));
    hit.add(LostData, None)
}

fn restarted(hit: &mut Hit<'_>) -> Option<()> {
    let term = hit.behind(" term: ").and_then(number).or(hit.number("term"));
    // TiKV makes a new Raft for each new peer of a region, too.
    let kind = if note_writer(hit)?.region.is_some() { Follows } else { Starts };
    hit.add(kind, term)
}

fn named(hit: &mut Hit<'_>) -> Option<()> {
    hit.own.push(Mention::Name(word(hit.after)));
    Some(())
}

fn started(hit: &mut Hit<'_>) -> Option<()> {
    hit.own.push(Mention::Id(
        hit.field("local-member-id").or(hex(hit.after).filter(|_| hit.after.contains(" in cluster ")))?,
    ));
    // Without data, it isn't a restart.
    hit.add(Starts, (!hit.line[hit.before.len()..].starts_with("re")).then_some(0));
    note_cluster(hit);
    Some(())
}

/// A member has committed its first write, which ends its start.
fn published(hit: &mut Hit<'_>) -> Option<()> {
    note_cluster(hit);
    hit.add(Serves, None)
}

/// Notes the ID of the writer's own cluster, if the line has it.
pub(super) fn note_cluster(hit: &mut Hit<'_>) {
    let in_field = ["cluster-id", "local-member-cluster-id"].into_iter().find_map(|name| hit.field(name));
    let in_text = || {
        let words = [" in cluster ", " to cluster ", " want ", " local="];
        words.into_iter().find_map(|words| hex(hit.line.split_once(words)?.1))
    };
    // A member that joins may not know the ID yet, and logs 0.
    if let Some(id @ 1..) = in_field.or_else(in_text).and_then(|id| u64::from_str_radix(id, 16).ok()) {
        hit.add(InCluster(id), None);
    }
}

fn configured(hit: &mut Hit<'_>) -> Option<()> {
    hit.own.extend(hit.field("name").map(Mention::Name));
    let settings = [
        hit.duration("election-timeout").map(Setting::ElectionTimeout),
        hit.duration("heartbeat-interval").map(Setting::Heartbeat),
        hit.field("pre-vote").map(|value| Setting::PreVote(value == "true")),
    ];
    for setting in settings.into_iter().flatten() {
        hit.add(Uses(setting), None);
    }
    initial_cluster(hit, hit.field("initial-cluster").unwrap_or_default());
    hit.add(Starts, None)
}

/// The address in a URL.
fn address(text: &str) -> Option<String> {
    Some(word(text.split_once("://")?.1).to_owned())
}

/// `node-1=http://10.0.0.1:2380,…` names the members whose logs are missing, too.
fn initial_cluster<'a>(hit: &mut Hit<'a>, list: &'a str) -> Option<()> {
    let member = |member: &'a str| Some((address(member)?, Mention::Name(member.split_once('=')?.0)));
    hit.aliases.extend(list.split(',').filter_map(member));
    Some(())
}

fn added(hit: &mut Hit<'_>) -> Option<()> {
    let id = hit.field("added-peer-id").or(hex(hit.after))?;
    hit.aliases.extend(address(hit.after).map(|address| (address, Mention::Id(id))));
    hit.add_about(Adds, id, None)
}

fn missed(hit: &mut Hit<'_>, peer: &str) -> Option<()> {
    hit.own.extend(hit.field("local-member-id").map(Mention::Id));
    hit.add_about(Misses(link_error(hit.field("error")?)?), hit.field(peer)?, None)
}

fn on_stream(hit: &mut Hit<'_>, error: &str) -> Option<()> {
    let peer = hex(hit.after)
        .filter(|_| [" on stream ", " on pipeline "].iter().any(|way| hit.after.contains(way)))?;
    hit.add_about(Misses(link_error(error)?), peer, None)
}

/// The prober repeats an old error, so this isn't the moment when a connection ends.
fn probed<'a>(hit: &mut Hit<'a>, peer: &'a str) -> Option<()> {
    let how = link_error(hit.after)?;
    hit.add_about(Misses(if how == LinkError::Closed { LinkError::Other } else { how }), peer, None)
}

fn late_heartbeat(hit: &mut Hit<'_>) -> Option<()> {
    let late =
        hit.duration("exceeded-duration").or_else(|| go_duration(hit.after.split_once("timeout for ")?.1))?;
    // It counts from the second heartbeat that was due, and the first one was missing, too.
    let interval =
        hit.duration("heartbeat-interval").or_else(|| go_duration(hit.after.split_once("the ")?.1));
    hit.add(Waits(Delay::Heartbeat, late + interval.unwrap_or(0)), None)
}
