//! Why a server is not the leader, and why it doesn't start an election.

use language::{gap, tr, translated};
use raft::{
    Body, Candidate, Command, Entry, Flaw, LogIndex, Role, Rule, Server, ServerId, ServerSet, VotePurpose,
};
use sim::{Host, World};

use super::Prediction;
use super::because;
use super::facts::{
    Clause, Rpc, awaited, first_in_flight, join_clauses, last, left, per_server, predictions, reach, silence,
    times_out, unfit_disk,
};
use crate::narrate::words::{configuration, in_votes, list, millis, still_needed, tally};
use crate::narrate::{Sentence, Source, plain};

pub(super) fn why_no_leader(world: &World, s: ServerId) -> Vec<Sentence> {
    let Some(host) = world.host(s) else { return Vec::new() };
    let Some(server) = host.server() else {
        let detail = host.disk().corrupt().map_or(
            tr!("It must restart first, and every server restarts as a follower."),
            |index| match host.disk().has_corrupt_snapshot() {
                true => tr!("It can't restart, because its snapshot is corrupt."),
                false => tr!("It can't restart, because entry {index} on its disk is corrupt."),
            },
        );
        let crashed = because(Rule::PersistentState, tr!("{s} has crashed"), detail);
        let mut sentences = vec![crashed.predicting([Prediction::Rests(s)])];
        sentences.extend(not_electable(world, host));
        return about(s, sentences);
    };
    if server.is_leader() {
        return about(s, vec![it_leads(world, server)]);
    }
    let mut sentences = Vec::new();
    sentences.extend(paused(host));
    if let Some(no_vote) = no_voter(world, host, server) {
        sentences.push(no_vote);
        if server.deadline().is_none() {
            return about(s, sentences);
        }
    }
    match server.role() {
        Role::Candidate(candidate) => {
            sentences.extend(missing_votes(world, host, candidate));
            sentences.extend(log_behind(world, host));
        }
        _ => match server.leader() {
            Some(leader) => {
                sentences.push(follows(world, host, server, leader));
                sentences.extend(not_electable(world, host));
            }
            None => {
                sentences.extend(not_electable(world, host));
                sentences.push(waits(world, host, server));
            }
        },
    }
    about(s, sentences)
}

pub(super) fn why_no_candidate(world: &World, s: ServerId) -> Vec<Sentence> {
    let Some(host) = world.host(s) else { return Vec::new() };
    let Some(server) = host.server() else {
        let detail = translated("Its timer starts when it restarts.");
        let crashed = because(Rule::Followers2, tr!("{s} has crashed"), detail);
        return about(s, vec![crashed.predicting([Prediction::Rests(s)])]);
    };
    let mut sentences = Vec::new();
    match server.role() {
        Role::Leader(_) => {
            let term = server.state().current_term();
            let headline = tr!("{s} is the leader of term {term}, and leaders have no election timer");
            let alone = [Prediction::LeadsAlone { server: s, term }];
            return about(s, vec![because(Rule::Followers2, headline, "").predicting(alone)]);
        }
        Role::Candidate(candidate) if !candidate.is_pre_vote() => {
            let votes = in_votes(server.state().membership(), candidate.granted());
            let headline = tr!("{s} is already a candidate in term {}", server.state().current_term());
            let sentence = because(Rule::Candidates1, headline, tr!("It has {votes}."));
            return about(s, vec![sentence.predicting(times_out(world, host, server))]);
        }
        Role::Candidate(candidate) => {
            sentences.extend(paused(host));
            sentences.extend(missing_votes(world, host, candidate));
        }
        Role::Follower(_) => {
            sentences.extend(paused(host));
            match no_voter(world, host, server) {
                Some(no_vote) if server.deadline().is_none() => sentences.push(no_vote),
                _ => {
                    sentences.push(waits(world, host, server));
                    sentences.extend(bound_by_lease(host, world));
                    sentences.extend(ignored(world, host));
                }
            }
        }
    }
    about(s, sentences)
}

fn about(s: ServerId, mut sentences: Vec<Sentence>) -> Vec<Sentence> {
    sentences.iter_mut().for_each(|sentence| sentence.server = Some(s));
    sentences
}

fn it_leads(world: &World, server: &Server) -> Sentence {
    let (s, term) = (server.state().id(), server.state().current_term());
    let newest = world.leader().filter(|newest| *newest != s).and_then(|newest| world.host(newest));
    let detail = newest.map_or(String::new(), |newest| {
        tr!("But {} leads term {}, and {s} doesn't know it yet.", newest.id(), newest.term())
    });
    because(Rule::ElectionSafety, tr!("{s} is the leader of term {term}"), detail)
        .predicting([Prediction::LeadsAlone { server: s, term }])
}

fn paused(host: &Host) -> Option<Sentence> {
    let is_paused = host.is_paused();
    let headline = tr!("{} is paused", host.id());
    let rests = [Prediction::Rests(host.id())];
    is_paused.then(|| {
        because(Rule::Followers2, headline, translated("It does nothing until it resumes.")).predicting(rests)
    })
}

fn no_voter(world: &World, host: &Host, server: &Server) -> Option<Sentence> {
    let (s, membership) = (host.id(), server.state().membership());
    if host.is_witness() {
        let detail =
            translated("It votes and confirms entries, but keeps no data, so it never starts an election.");
        let sentence = plain(tr!("{s} is a witness"), detail);
        return Some(sentence.predicting([Prediction::CannotWin(s)]));
    }
    if membership.is_voter(s) {
        return None;
    }
    // A server that is being removed may still be needed as the leader, to commit its own removal (thesis 4.2.2).
    if server.deadline().is_some() {
        let headline = tr!("{s} is being removed, but it can still start an election");
        let detail = translated("It stays a voter until it knows that its removal is committed.");
        return Some(because(Rule::MayCampaign, headline, detail).predicting(times_out(world, host, server)));
    }
    let detail = if membership.all().is_empty() {
        tr!("It doesn't know the cluster yet. A leader must send it the configuration first.")
    } else {
        tr!("Its configuration is {}.", configuration(membership))
    };
    let headline = tr!("{s} is not a voter in this cluster");
    Some(because(Rule::MayCampaign, headline, detail).predicting([Prediction::CannotWin(s)]))
}

fn follows(world: &World, host: &Host, server: &Server, leader: ServerId) -> Sentence {
    let (s, now) = (host.id(), host.local_time(world.now()));
    let heard = server.state().leader_heard().map_or(String::new(), |heard| {
        tr!("It heard from {leader} {} ago.", millis(now.since(heard))) + gap()
    });
    let headline = tr!("{s} follows {leader}, the leader of term {}", server.state().current_term());
    let (end, predictions) = match silence(world, leader, s) {
        Some(Clause { text, mut predictions }) => {
            predictions.extend(times_out(world, host, server));
            (tr!("But {text}: {}.", timer(world, host, server)), predictions)
        }
        None => {
            let end = match host.is_preferred() && !world.host(leader).is_some_and(Host::is_preferred) {
                true => tr!(
                    "But {s} is preferred, so {leader} hands over once {s} has caught up and some election timeouts have passed."
                ),
                false => tr!("As long as it hears from {leader}, it won't start an election."),
            };
            (end, vec![Prediction::Hears { server: s, from: leader }])
        }
    };
    because(Rule::Followers2, headline, format!("{heard}{end}")).predicting(predictions)
}

/// The state of a server's timer: *its election timer has 140 ms left*.
fn timer(world: &World, host: &Host, server: &Server) -> String {
    match server.deadline() {
        Some(deadline) => tr!("its election timer has {} left", millis(left(world, host, deadline))),
        None => tr!("it has no election timer"),
    }
}

fn waits(world: &World, host: &Host, server: &Server) -> Sentence {
    let s = host.id();
    let mut predictions: Vec<Prediction> = times_out(world, host, server).into_iter().collect();
    let headline = tr!("{s} waits: {}", timer(world, host, server));
    let mut detail = match server.leader() {
        Some(leader) => match silence(world, leader, s) {
            Some(apart) => {
                predictions.extend(apart.predictions);
                tr!("A heartbeat from {leader}, its leader, would reset it, but {}.", apart.text)
            }
            None => {
                predictions.push(Prediction::Hears { server: s, from: leader });
                tr!("Each heartbeat from {leader}, its leader, resets it.")
            }
        },
        None => {
            tr!("It doesn't know of a leader in term {} that could reset it.", server.state().current_term())
        }
    };
    if let Some(leader) = server.leader()
        && let Some(clause) = first_in_flight(world, [leader, s], translated("The next one"), &is_from_leader)
    {
        detail = detail + gap() + &tr!("{}.", clause.text);
        predictions.extend(clause.predictions);
    } else if let Some(other) = server.state().voted_for().filter(|other| *other != s)
        && server.leader().is_none()
    {
        detail = detail + gap() + &tr!("It has voted for {other}.");
    }
    because(Rule::Followers2, headline, detail).predicting(predictions)
}

// ── Votes ──

fn missing_votes(world: &World, host: &Host, candidate: &Candidate) -> Vec<Sentence> {
    let (s, membership, term) = (host.id(), host.membership(), host.term());
    let (granted, refused) = (candidate.granted(), candidate.refused());
    let voters = membership.voters.union(membership.outgoing);
    let votes = in_votes(membership, granted);
    let needed = still_needed(membership, granted);
    let (rule, headline) = if candidate.is_pre_vote() {
        (
            Rule::PreVote,
            tr!("{s} is in the pre-vote for term {}: it would have {votes}, {needed}", term.next()),
        )
    } else {
        (Rule::Candidates2, tr!("{s} is a candidate in term {term} and has {votes}: {needed}"))
    };
    let mut detail = tr!("Votes so far: {}.", list(granted));
    if let Some(deadline) = host.server().and_then(Server::deadline) {
        let wait = millis(left(world, host, deadline));
        detail = detail + gap() + &tr!("If it doesn't win, it tries again in {wait}.");
    }
    let again = host.server().and_then(|server| times_out(world, host, server));
    let mut sentences = vec![because(rule, headline, detail).predicting(again)];
    let refused = voters.intersection(refused);
    if !refused.is_empty() {
        let why = per_server(refused, &|voter| {
            why_refused(world, host, voter).unwrap_or_else(|| tr!("the reason no longer applies")).into()
        });
        let sentence = because(Rule::RequestVote2, tr!("Refused by {}", list(refused)), join_clauses(&why));
        let refuses = |voter| Prediction::Refuses { voter, candidate: s, term };
        let stays = |voter: &ServerId| !candidate.is_pre_vote() && why_refused(world, host, *voter).is_some();
        sentences.push(sentence.predicting(refused.iter().filter(stays).map(refuses)));
    }
    let silent = voters.difference(granted).difference(refused);
    if !silent.is_empty() {
        let (reached, mut why) = awaited(world, s, silent, Rpc::of_candidate(host));
        why.extend(per_server(reached, &|voter| why_silent(world, host, voter)));
        let sentence = because(rule, tr!("No answer yet from {}", list(silent)), join_clauses(&why));
        sentences.push(sentence.predicting(predictions(why)));
    }
    sentences
}

/// Why a voter refused to vote for `host`, if the voter's current state still shows the reason.
fn why_refused(world: &World, host: &Host, voter: ServerId) -> Option<String> {
    let Some(other) = world.host(voter) else { return Some(tr!("it no longer exists")) };
    Some(match other.vote() {
        _ if refuses_log(world, other, host) => tr!("a more up-to-date log"),
        _ if host.term() < other.term() => tr!("now in term {}", other.term()),
        Some(vote) if vote != host.id() && other.term() == host.term() => {
            if vote == voter {
                tr!("voted for itself")
            } else {
                tr!("voted for {vote}")
            }
        }
        _ => return None,
    })
}

/// Why a reachable voter has not answered.
fn why_silent(world: &World, host: &Host, voter: ServerId) -> Clause {
    let s = host.id();
    if voter == s {
        return translated("its own vote counts once it is on disk").into();
    }
    let asks = first_in_flight(world, [s, voter], translated("the request"), &|body| {
        matches!(body, Body::RequestVote(_))
    });
    let answers = || {
        first_in_flight(world, [voter, s], translated("its answer"), &|body| {
            matches!(body, Body::RequestVoteReply(_))
        })
    };
    if let Some(clause) = asks.or_else(answers) {
        return clause;
    }
    let Some(asked) = world.host(voter) else { return translated("it no longer exists").into() };
    if 0 < asked.disk().writing() {
        return translated("it answers once its disk has finished writing").into();
    }
    match stuck_to(world, asked, host) {
        Some(leader) => tr!("it follows {leader}, so it ignores candidates").into(),
        None => translated("no message is in flight").into(),
    }
}

fn is_from_leader(body: &Body) -> bool {
    matches!(body, Body::AppendEntries(_) | Body::InstallSnapshot(_))
}

/// The leader that a server heard from less than an election timeout ago.
fn recent_leader(world: &World, host: &Host) -> Option<ServerId> {
    let server = host.server()?;
    server.leader().filter(|_| !server.is_leader() && server.hears_leader(host.local_time(world.now())))
}

// ── Whether a server could win ──

fn not_electable(world: &World, host: &Host) -> Vec<Sentence> {
    let (s, membership) = (host.id(), host.membership());
    let voters = membership.voters.union(membership.outgoing);
    let refusing = refusing(world, host);
    let willing = voters.difference(refusing);
    let (reached, apart) = reach(world, s, voters, Rpc::of_candidate(host));
    let mut sentences = Vec::new();
    if voters.is_empty() {
        return sentences;
    }
    sentences.extend(log_behind(world, host));
    if let Some((headline, detail)) = unfit_disk(world, host) {
        sentences
            .push(because(Rule::PersistentState, headline, detail).predicting([Prediction::CannotWin(s)]));
    }
    if !membership.is_quorum(reached) {
        let tally = tally(membership, reached);
        let headline = match voters.contains(s) {
            true => tr!("{s} can't reach a majority, only {tally}, including itself"),
            false => tr!("{s} can't reach a majority, only {tally}"),
        };
        let sentence = because(Rule::Candidates2, headline, join_clauses(&apart));
        sentences.push(sentence.predicting([Prediction::CannotWin(s)]));
    } else if membership.is_quorum(willing) && !membership.is_quorum(willing.intersection(reached)) {
        let headline = tr!("Too few of the voters that {s} can reach would vote for it");
        let both = willing.intersection(reached);
        let detail = tr!(
            "It can reach the voters {}, but the logs of {} are more up-to-date than its own, so it can get {}.",
            list(reached),
            list(refusing.intersection(reached)),
            in_votes(membership, both),
        );
        sentences.push(up_to_date(headline, detail).predicting([Prediction::CannotWin(s)]));
    }
    sentences
}

/// Whether a voter's log is more up-to-date than a candidate's (§5.4.1).
fn refuses_log(world: &World, voter: &Host, candidate: &Host) -> bool {
    let flaws = world.setup().of(voter.id()).config.flaws;
    let (own, their) = (last(voter), last(candidate));
    let is_behind = if flaws.has(Flaw::CompareLogByIndexOnly) { their.1 < own.1 } else { their < own };
    is_behind && !flaws.has(Flaw::SkipElectionRestriction)
}

/// The voters whose log is more up-to-date than a server's.
fn refusing(world: &World, host: &Host) -> ServerSet {
    let membership = host.membership();
    let voters = membership.voters.union(membership.outgoing).without(host.id());
    let refuses = |voter: &ServerId| world.host(*voter).is_some_and(|other| refuses_log(world, other, host));
    voters.iter().filter(refuses).collect()
}

/// Whether enough voters would accept a server's log to elect it, if all voters were running and reachable.
pub(super) fn could_lead(world: &World, host: &Host) -> bool {
    let membership = host.membership();
    let willing = membership.all().difference(refusing(world, host));
    let willing = willing.iter().filter(|voter| !world.are_in_two_clusters(host.id(), *voter)).collect();
    // A server that is being removed can also start an election. So can a removed server after a restart, because it no longer
    // knows that its removal is committed.
    let id = host.id();
    let voted = |entry: &Entry| matches!(&entry.command, Command::Configure(earlier) if earlier.is_voter(id));
    let may_stand = membership.is_voter(id)
        || host.log().iter().any(voted)
        || host.log().base_index() == LogIndex::ZERO && id.number() <= world.setup().servers
        || host.server().is_some_and(|server| server.deadline().is_some());
    may_stand && !host.is_witness() && membership.is_quorum(willing)
}

/// A sentence that says that a server's log is too far behind to get a majority of votes. `None` if the log is recent enough.
fn log_behind(world: &World, host: &Host) -> Option<Sentence> {
    let (membership, refusing) = (host.membership(), refusing(world, host));
    if refusing.is_empty() || membership.is_quorum(membership.all().difference(refusing)) {
        return None;
    }
    let end = |server: ServerId| match world.host(server).map(last) {
        None | Some((_, LogIndex::ZERO)) => translated("no entries").into(),
        Some((term, index)) => tr!("index {index} of term {term}").into(),
    };
    let mut ends = per_server([host.id()].into_iter().collect(), &end);
    ends.extend(per_server(refusing, &end));
    let detail = tr!(
        "Last entries: {} A leader must have every committed entry, so servers with a more up-to-date log refuse.",
        join_clauses(&ends)
    );
    let headline = tr!("{}'s log is less up-to-date than those of {}", host.id(), list(refusing));
    Some(up_to_date(headline, detail).predicting([Prediction::CannotWin(host.id())]))
}

/// A sentence that cites the election restriction. The rule is part of RequestVote, but the paper explains it in a separate
/// section.
fn up_to_date(headline: String, detail: String) -> Sentence {
    let source = Source { section: "§5.4.1", rule: Rule::RequestVote2.name() };
    Sentence { source: Some(source), ..because(Rule::RequestVote2, headline, detail) }
}

// ── What would stop a server if its election timer ran out now ──

fn bound_by_lease(host: &Host, world: &World) -> Option<Sentence> {
    let leader = host.server()?.state().config().lease_reads.then(|| recent_leader(world, host))??;
    let s = host.id();
    let headline = tr!("{leader}'s lease stops {s} from starting an election");
    let detail =
        tr!("{s} won't start one, even if it is told to, while the leader may still use its read lease.");
    Some(because(Rule::Lease, headline, detail).predicting([Prediction::WouldNotStand(s)]))
}

/// The leader that `voter` follows, if leader stickiness would make `voter` ignore `candidate`.
fn stuck_to(world: &World, voter: &Host, candidate: &Host) -> Option<ServerId> {
    let asks_first = candidate.server().is_some_and(|server| server.state().config().pre_vote);
    let purpose = if asks_first { VotePurpose::PreVote } else { VotePurpose::Elect };
    let (server, now) = (voter.server()?, voter.local_time(world.now()));
    server.leader().filter(|_| !server.is_leader() && server.sticks_to_leader(candidate.id(), purpose, now))
}

fn ignored(world: &World, host: &Host) -> Option<Sentence> {
    let s = host.id();
    let ignores = |other: &Host| stuck_to(world, other, host).is_some();
    let voters = host.membership().voters.without(s);
    let ignoring: ServerSet = voters.iter().filter(|voter| world.host(*voter).is_some_and(ignores)).collect();
    let headline = tr!("If {s} started an election now, {} would ignore it", list(ignoring));
    let is_recent = |voter| world.host(voter).and_then(|voter| recent_leader(world, voter)).is_some();
    let detail = match (ignoring.len(), ignoring.iter().all(is_recent)) {
        (1, true) => translated("It has just heard from a leader, so no election is needed."),
        (1, false) => translated("It has not yet timed out, so no election is needed."),
        (_, true) => translated("They have just heard from a leader, so no election is needed."),
        (_, false) => translated("They have not yet timed out, so no election is needed."),
    };
    let ignores = ignoring.iter().map(|voter| Prediction::WouldIgnore { voter, candidate: s });
    (!ignoring.is_empty()).then(|| because(Rule::LeaderStickiness, headline, detail).predicting(ignores))
}
