//! A test oracle that derives the elections from the recorded steps of a run. It makes a single pass, and shares no helper functions with
//! `Account`.

use std::collections::{BTreeMap, BTreeSet};

use raft::{Reason, ServerId, ServerSet, Term};
use sim::{Host, Moment, Status, World};

use super::record::Step;
use crate::account::{Account, ElectionOutcome, Episode, Obstacle, Round};

/// The facts about an election that can be derived from both the `Account` and the recorded steps, so that the two can be compared.
#[derive(PartialEq, Debug)]
struct Summary {
    start: Moment,
    end: Option<Moment>,
    outcome: Option<ElectionOutcome>,
    campaigns: u32,
    pre_votes: u32,
    leaderless_millis: u64,
}

impl Summary {
    fn beginning_at(start: Moment) -> Summary {
        Summary { start, end: None, outcome: None, campaigns: 0, pre_votes: 0, leaderless_millis: 0 }
    }

    fn of(episode: &Episode, now: Moment) -> Option<Summary> {
        let election = episode.election()?;
        Some(Summary {
            start: episode.start,
            end: episode.end,
            outcome: election.outcome,
            campaigns: election.campaigns,
            pre_votes: election.pre_votes,
            leaderless_millis: election.leaderless(now.at).as_millis(),
        })
    }
}

fn is_awake(host: &Host) -> bool {
    host.server().is_some() && !host.is_paused()
}

/// Among the leaders whose next heartbeat a majority would receive and accept, returns the leader with the highest term.
pub(super) fn accepted_leader(world: &World) -> Option<&Host> {
    let mut leaders: Vec<&Host> =
        world.hosts().iter().filter(|host| is_awake(host) && host.status() == Status::Leader).collect();
    leaders.sort_by_key(|leader| leader.term());
    leaders.into_iter().rfind(|leader| {
        let gets_it = |host: &Host| host.id() == leader.id() || !world.link(leader.id(), host.id()).cut;
        let accepts_it = |host: &Host| is_awake(host) && gets_it(host) && host.term() <= leader.term();
        leader.membership().is_quorum(world.servers_where(&accepts_it))
    })
}

fn read(steps: &[Step]) -> Vec<Summary> {
    let mut closed = Vec::new();
    let mut open = Some(Summary::beginning_at(steps[0].moment));
    for pair in steps.windows(2) {
        let [before, step] = pair else { unreachable!() };
        let now = step.moment;
        if let Some(election) = open.as_mut().filter(|_| accepted_leader(&before.world).is_none()) {
            // Round both times down to whole milliseconds before subtracting, because that is how the page's clock shows them.
            election.leaderless_millis += now.at.as_micros() / 1_000 - before.moment.at.as_micros() / 1_000;
        }
        let mut close = |election: Summary, outcome| {
            closed.push(Summary { end: Some(now), outcome: Some(outcome), ..election })
        };
        for (server, reason) in step.reasons() {
            match reason {
                Reason::StartedElection { .. } => {
                    open.get_or_insert(Summary::beginning_at(now)).campaigns += 1
                }
                Reason::StartedPreVote { .. } => {
                    open.get_or_insert(Summary::beginning_at(now)).pre_votes += 1
                }
                Reason::BecameLeader { term, voters: votes, of: voters, .. } => {
                    let election = open.take().unwrap_or(Summary::beginning_at(now));
                    close(election, ElectionOutcome::Won { leader: server, term, votes, voters });
                }
                _ => {}
            }
        }
        let Some(leader) = accepted_leader(&step.world) else {
            open.get_or_insert(Summary::beginning_at(now));
            continue;
        };
        let is_loyal = |host: &Host| {
            !is_awake(host) || host.status() != Status::Candidate && host.term() <= leader.term()
        };
        if let Some(election) = open.take_if(|_| step.world.hosts().iter().all(is_loyal)) {
            close(election, ElectionOutcome::Prevailed { leader: leader.id(), term: leader.term() });
        }
    }
    closed.extend(open);
    closed
}

/// Lists the differences between the elections in `account` and the elections in `steps`. Both must cover the run up to the same moment.
pub(super) fn errors(account: &Account, steps: &[Step]) -> Vec<String> {
    let now = steps[steps.len() - 1].moment;
    let told: Vec<Summary> = account.episodes().filter_map(|episode| Summary::of(episode, now)).collect();
    let seen = read(steps);
    let mut errors = Vec::new();
    if let Some(index) = (0..told.len().max(seen.len())).find(|index| told.get(*index) != seen.get(*index)) {
        errors.push(format!("election: {:?}, but the events say {:?}", told.get(index), seen.get(index)));
    }
    for episode in account.episodes() {
        let during = &steps[episode.start.events as usize..=episode.end.unwrap_or(now).events as usize];
        for round in episode.election().into_iter().flat_map(|election| &election.rounds) {
            errors.extend(round_error(round, during).map(|error| format!("{error}: {round:?}")));
        }
    }
    errors
}

fn round_error(round: &Round, steps: &[Step]) -> Option<&'static str> {
    let mut granted: BTreeMap<ServerId, ServerSet> = BTreeMap::new();
    let mut winners = BTreeSet::new();
    for (server, reason) in steps.iter().flat_map(Step::reasons) {
        match reason {
            Reason::StartedElection { term, .. } if term == round.term => {
                _ = granted.insert(server, ServerSet::from_iter([server]))
            }
            Reason::GrantedVote { candidate, term, pre_vote: false, .. } if term == round.term => {
                granted.entry(candidate).and_modify(|votes| _ = votes.insert(server));
            }
            Reason::BecameLeader { term, .. } if term == round.term => _ = winners.insert(server),
            _ => {}
        }
    }
    let told: BTreeMap<ServerId, ServerSet> =
        round.campaigns.iter().map(|campaign| (campaign.candidate, campaign.granted)).collect();
    let is_flawless = steps.iter().all(|step| step.world.setup().flaws().is_empty());
    let is_stale = |obstacle| matches!(obstacle, Some(Obstacle::LogBehind { .. }));
    let has_false_log = round.campaigns.iter().any(|campaign| {
        let start = steps.iter().rfind(|step| has_begun(step, campaign.candidate, round.term));
        start
            .is_some_and(|step| is_stale(campaign.obstacle) != has_stale_log(campaign.candidate, &step.world))
    });
    let rivals = round.campaigns.iter().filter(|campaign| campaign.obstacle.is_none()).count();
    if told != granted {
        Some("votes")
    } else if is_flawless && has_false_log {
        Some("stale log")
    } else if round.is_tie && (rivals < 2 || !winners.is_empty()) {
        Some("false tie")
    } else if !round.is_tie && rivals >= 2 && steps.iter().any(|step| has_split(&step.world, round.term)) {
        Some("missed tie")
    } else {
        None
    }
}

fn has_begun(step: &Step, candidate: ServerId, term: Term) -> bool {
    step.reasons().any(|(server, reason)| {
        server == candidate && matches!(reason, Reason::StartedElection { term: begun, .. } if begun == term)
    })
}

/// Whether a candidate can reach a majority, but can't win because too many of the reachable servers have a newer log (§5.4.1).
fn has_stale_log(candidate: ServerId, world: &World) -> bool {
    let Some(host) = world.host(candidate) else { return false };
    let not_newer = world.servers_where(&|voter| voter.log().end() <= host.log().end());
    let voters = world
        .peers(candidate)
        .intersection(world.servers_where(&|voter| !world.are_in_two_clusters(candidate, voter.id())));
    host.membership().is_quorum(voters) && !host.membership().is_quorum(voters.intersection(not_newer))
}

/// Detects the clearest case of a split vote: all servers are connected, have the same log and have voted in this term, and no candidate
/// has a majority.
fn has_split(world: &World, term: Term) -> bool {
    let hosts = world.hosts();
    let votes_for = |candidate: &Host| world.servers_where(&|voter| voter.vote() == Some(candidate.id()));
    hosts.iter().filter(|host| host.status() == Status::Candidate).count() >= 2
        && hosts.iter().all(|host| {
            world.peers(host.id()).len() as usize == hosts.len()
                && host.log().end() == hosts[0].log().end()
                && host.term() == term
                && host.vote().is_some()
                && !host.membership().is_quorum(votes_for(host))
        })
}
