//! What the caption of a step can say. Each claim is about the very moment of its picture.

use experiment::{Experiment, Fate, Receipt, is_decision};
use raft::{Entry, Flaw, LogIndex, Reason, Refusal, ServerId, ServerSet, Term};
use sim::{Host, Moment, Operation, Status, World};

use crate::Situation;
use crate::decision::Decision;
use crate::marks::Marks;

/// One sentence of a caption, or a sentence with its reason.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[expect(missing_docs, reason = "each variant explains its fields")]
pub enum Claim {
    /// These servers have this flaw.
    RuleOff { flaw: Flaw, servers: ServerSet },
    /// How the cluster stands.
    Stands(Situation),
    /// All logs are the same, and not empty.
    SameLogs,
    /// The snapshot of the server ends at this index.
    Snapshot { server: ServerId, index: LogIndex },
    /// The server has just decided this. Without `has_detail`, the claims after it say why.
    Decided { server: ServerId, reason: Reason, has_detail: bool },
    /// The leader has just heard of this term from another server, and is a follower.
    StepsDown { leader: ServerId, from: ServerId, term: Term },
    /// These servers have given the candidate their votes in its term.
    Votes { candidate: ServerId, voters: ServerSet },
    /// These servers have voted for the new leader, which hasn't counted that.
    Uncounted { leader: ServerId, voters: ServerSet },
    /// These other servers are candidates.
    Candidates(ServerSet),
    /// The leader's messages reach these servers, but no answer comes back, and they lack its last entry.
    Unanswering { leader: ServerId, followers: ServerSet },
    /// No candidate of this term can get a majority.
    Tie(Term),
    /// These servers have refused the candidate for its log.
    RefusedForLog { candidate: ServerId, voters: ServerSet },
    /// That leaves the candidate no majority.
    CannotWin(ServerId),
    /// The server can exchange messages only with these others, and that is no majority.
    Isolated { server: ServerId, others: ServerSet },
    /// The server leads this term, although a later one has a leader.
    StillLeads { server: ServerId, term: Term },
    /// The leader has restarted, and has every committed entry.
    KeptAll(ServerId),
    /// The leader hasn't committed its last entry, which these servers have.
    Uncommitted { leader: ServerId, holders: ServerSet },
    /// The follower has the same log as the leader.
    CaughtUp { follower: ServerId, leader: ServerId },
    /// These servers have lost this entry, too.
    AlsoDeleted { servers: ServerSet, index: LogIndex, term: Term },
    /// A server has deleted this write, which no leader has committed. A majority may have had it.
    NeverCommitted { write: Operation, had_majority: bool },
    /// The client of this write has been told that it is done.
    Done(Operation),
    /// The server has answered a read with this value.
    Read { server: ServerId, read: Operation, value: Option<i64> },
    /// A read has missed this write, which was done before it.
    Stale(Operation),
    /// The write was confirmed, and this leader lacks it.
    Lost { write: Operation, leader: ServerId },
    /// The write has run so many times.
    Repeated { write: Operation, runs: usize },
    /// The violation with this index.
    Broken(usize),
}

impl Claim {
    /// The rules that are off now.
    pub fn of_flaws(world: &World) -> Vec<Claim> {
        let having = |flaw| world.servers_where(&|host| world.setup().of(host.id()).config.flaws.has(flaw));
        let flaws = world.setup().flaws();
        flaws
            .iter()
            .filter(|flaw| !having(*flaw).is_empty())
            .map(|flaw| Claim::RuleOff { flaw, servers: having(flaw) })
            .collect()
    }

    /// What there is to say at the cursor of a run, whose step before was at `since`.
    pub fn at(run: &Experiment, since: Moment, decision: Option<&Decision>) -> Vec<Claim> {
        let mut claims = match decision {
            Some(decision) => of_decision(decision, run, since),
            None => Vec::new(),
        };
        let news = run.chronicle().receipts().rev().filter(|receipt| receipt.changed > since);
        let answer = news
            .map(|receipt| of_receipt(receipt, run))
            .find(|claims| !claims.is_empty())
            .unwrap_or_default();
        let tells_harm = answer.iter().any(|claim| matches!(claim, Claim::Lost { .. } | Claim::Stale(_)));
        claims.extend(answer);
        if claims.is_empty() {
            claims = Claim::of_situation(run);
        }
        let is_newly_broken = run.judges().violations().first().is_some_and(|first| first.at > since.at);
        claims.extend((is_newly_broken && !tells_harm).then_some(Claim::Broken(0)));
        claims
    }

    /// How the cluster stands, and what waits in it.
    pub fn of_situation(run: &Experiment) -> Vec<Claim> {
        let world = run.world();
        let hosts = world.hosts();
        let mut claims = vec![Claim::Stands(Situation::of(world))];
        claims.extend(hosts.iter().filter_map(|host| uncommitted(host, run)));
        let are_same = hosts.iter().all(|host| have_same_log(host, &hosts[0]));
        if claims.len() == 1 && hosts.len() > 1 && are_same && !hosts[0].log().is_empty() {
            claims.push(Claim::SameLogs);
        }
        let latest = hosts
            .iter()
            .max_by_key(|host| host.log().base_index())
            .filter(|host| host.log().base_index() > LogIndex::ZERO);
        claims
            .extend(latest.map(|host| Claim::Snapshot { server: host.id(), index: host.log().base_index() }));
        claims
    }
}

fn of_decision(decision: &Decision, run: &Experiment, since: Moment) -> Vec<Claim> {
    let server = decision.server;
    let sent = sent_in(decision, run.world());
    let reason = match decision.main().reason {
        // A figure draws no heartbeat beside what the same timer has sent to a follower that is behind.
        routine if !is_decision(&routine) => sent.unwrap_or(routine),
        reason => reason,
    };
    let step_down = decision.rulings.iter().find_map(|ruling| match ruling.reason {
        Reason::HigherTerm { from, new, .. } if decision.has_stepped_down() => {
            Some(Claim::StepsDown { leader: server, from, term: new })
        }
        _ => None,
    });
    let mut consequences = consequences(server, reason, run, since);
    if let (Reason::FollowerMatched { .. } | Reason::SteppedBack { .. }, Some(sent)) = (reason, sent) {
        consequences = vec![Claim::Decided { server, reason: sent, has_detail: true }];
    }
    let has_detail = match reason {
        // The action says that the server restarts.
        Reason::Started { .. } => return Vec::new(),
        // The list of the servers that have the entry says the same.
        Reason::FollowerMatched { .. } if sent.is_none() && !consequences.is_empty() => return consequences,
        Reason::HigherTerm { .. } | Reason::RefusedCommand { .. } if step_down.is_some() => {
            return Vec::from_iter(step_down);
        }
        Reason::AppendedCommand { .. }
        | Reason::AppendedEntries { .. }
        | Reason::FollowerMatched { .. }
        | Reason::LearnedCommit { .. }
        | Reason::FollowsLeader { .. } => false,
        Reason::StartedElection { .. } => run.recent().last_action() != Some(run.moment()),
        Reason::SteppedBack { .. } | Reason::GrantedVote { .. } | Reason::CountedVote { .. } => {
            consequences.is_empty()
        }
        _ => true,
    };
    step_down.into_iter().chain([Claim::Decided { server, reason, has_detail }]).chain(consequences).collect()
}

/// The entries or the snapshot that a leader has sent with a decision, best to a follower that gets them.
fn sent_in(decision: &Decision, world: &World) -> Option<Reason> {
    let sent = decision.rulings.iter().filter_map(|ruling| match ruling.reason {
        Reason::SentEntries { to, .. } | Reason::SentSnapshot { to, .. } => Some((to, ruling.reason)),
        _ => None,
    });
    let is_in_vain = |to| world.server(to).is_none() || world.link(decision.server, to).cut;
    sent.min_by_key(|(to, _)| is_in_vain(*to)).map(|(_, reason)| reason)
}

/// What a decision means for the cluster. Its server may not know that.
fn consequences(server: ServerId, reason: Reason, run: &Experiment, since: Moment) -> Vec<Claim> {
    use Reason::*;
    let world = run.world();
    let Some(host) = world.host(server) else { return Vec::new() };
    let rivals = world
        .servers_where(&|other| other.status() == Status::Candidate && !other.is_paused())
        .without(server);
    let candidates = (!rivals.is_empty()).then_some(Claim::Candidates(rivals));
    let waiting = |leader: &Host| match uncommitted(leader, run) {
        Some(claim) => [claim]
            .into_iter()
            .chain(isolated(leader.id(), world))
            .chain(unanswering(leader, world))
            .chain(candidates)
            .collect(),
        None => Vec::new(),
    };
    match reason {
        StartedElection { term, .. } | GrantedVote { term, .. } | CountedVote { term, .. }
            if let Some((candidates, _)) = tie(run).filter(|(_, tied)| *tied == term) =>
        {
            let votes = |candidate| {
                Some(Claim::Votes { candidate, voters: voters_of(world.host(candidate)?, world) })
            };
            candidates.iter().filter_map(votes).chain([Claim::Tie(term)]).collect()
        }
        StartedElection { .. } | StartedPreVote { .. } | BeganRead { .. } => {
            isolated(server, world).into_iter().chain(candidates).collect()
        }
        RefusedVote { candidate, term, because: Refusal::LogBehind { .. }, .. } => {
            refusals(candidate, term, run)
        }
        Committed { .. } => Vec::from_iter(candidates),
        BecameLeader { voters: counted, .. } => {
            let voters = voters_of(host, world).difference(counted).without(server);
            let uncounted = (!voters.is_empty()).then_some(Claim::Uncounted { leader: server, voters });
            let (term, index) = run.chronicle().committed();
            let has_restarted =
                run.recent().restarted(server).is_some() && host.last_commit_index() == LogIndex::ZERO;
            let has_all = index > LogIndex::ZERO
                && host.log().term_at(index) == Some(term)
                && run.judges().violations().is_empty();
            let kept = (has_restarted && has_all).then_some(Claim::KeptAll(server));
            uncounted.into_iter().chain(kept).chain(old_leaders(world)).collect()
        }
        ServedRead { .. } => old_leaders(world).collect(),
        AppendedCommand { .. } | FollowerMatched { .. } => waiting(host),
        AppendedEntries { leader, .. } | InstalledSnapshot { leader, .. } => match world.host(leader) {
            Some(sender) if uncommitted(sender, run).is_some() => waiting(sender),
            Some(sender) if have_same_log(host, sender) => vec![Claim::CaughtUp { follower: server, leader }],
            _ => Vec::new(),
        },
        DeletedConflict { from, own_term, .. } => deletion(server, from, own_term, run, since),
        _ => Vec::new(),
    }
}

/// The candidates and the term of a split vote, while all of them still stand.
pub(super) fn tie(run: &Experiment) -> Option<(ServerSet, Term)> {
    let (_, candidates, term) = run.chronicle().elections().split?;
    let standing =
        run.world().servers_where(&|host| host.status() == Status::Candidate && host.term() == term);
    (standing == candidates).then_some((candidates, term))
}

/// That no leader has committed the last entry of this one.
pub(super) fn uncommitted(host: &Host, run: &Experiment) -> Option<Claim> {
    host.leading()?;
    let (term, index) = host.log().end();
    if index <= host.last_commit_index() || run.judges().is_committed(index, term) {
        return None;
    }
    let holders = run.world().servers_where(&|other| other.log().term_at(index) == Some(term));
    Some(Claim::Uncommitted { leader: host.id(), holders })
}

fn voters_of(candidate: &Host, world: &World) -> ServerSet {
    world.servers_where(&|voter| voter.term() == candidate.term() && voter.vote() == Some(candidate.id()))
}

fn unanswering(leader: &Host, world: &World) -> Option<Claim> {
    let id = leader.id();
    let is_one_way = |other| !world.link(id, other).cut && world.link(other, id).cut;
    let followers = world.servers_where(&|host| {
        host.server().is_some() && is_one_way(host.id()) && host.log().end() != leader.log().end()
    });
    // With pipelining, a leader doesn't wait for each answer.
    let waits = world.setup().of(id).config.max_in_flight == 1;
    (waits && !followers.is_empty()).then_some(Claim::Unanswering { leader: id, followers })
}

fn isolated(server: ServerId, world: &World) -> Option<Claim> {
    match Situation::of(world) {
        _ if world.reaches_majority(server) => None,
        deaf if deaf == Situation::Unanswered(server) => Some(Claim::Stands(deaf)),
        _ => Some(Claim::Isolated { server, others: world.peers(server).without(server) }),
    }
}

fn old_leaders(world: &World) -> impl Iterator<Item = Claim> {
    let leaders = || world.hosts().iter().filter(|host| host.status() == Status::Leader);
    let latest = leaders().map(Host::term).max();
    leaders()
        .filter(move |host| Some(host.term()) < latest)
        .map(|host| Claim::StillLeads { server: host.id(), term: host.term() })
}

/// With a flaw, equal ends don't make equal logs.
fn have_same_log(one: &Host, other: &Host) -> bool {
    let agrees = |entry: &Entry| other.log().term_at(entry.index).is_none_or(|term| term == entry.term);
    one.log().end() == other.log().end() && one.log().iter().all(agrees)
}

fn refusals(candidate: ServerId, term: Term, run: &Experiment) -> Vec<Claim> {
    let world = run.world();
    let is_for_log = |reason| matches!(reason, Reason::RefusedVote { term: refused, because: Refusal::LogBehind { .. }, .. } if refused == term);
    let responses = run
        .recent()
        .responses()
        .iter()
        .filter(|response| response.asker == candidate && is_for_log(response.reason));
    let voters: ServerSet = responses.map(|response| response.server).collect();
    let rest = world.servers_where(&|host| {
        !voters.contains(host.id()) && (host.server().is_some() || host.vote() == Some(candidate))
    });
    let has_lost = world
        .host(candidate)
        .is_some_and(|host| host.leading().is_none() && !host.membership().is_quorum(rest));
    let others = (voters.len() > 1).then_some(Claim::RefusedForLog { candidate, voters });
    others.into_iter().chain(has_lost.then_some(Claim::CannotWin(candidate))).collect()
}

fn deletion(server: ServerId, index: LogIndex, term: Term, run: &Experiment, since: Moment) -> Vec<Claim> {
    let marks = Marks::since(run, since);
    let is_it = |entry: &Entry| (entry.index, entry.term) == (index, term);
    let has_deleted =
        |host: &Host| marks.deleted(host).is_some_and(|deleted| deleted.entries.iter().any(is_it));
    let servers = run.world().servers_where(&has_deleted).without(server);
    let write = run.chronicle().receipts().find_map(|receipt| {
        let entry = receipt.entries.iter().find(|entry| (entry.index, entry.term) == (index, term))?;
        let is_committed = receipt.entries.iter().any(|entry| entry.is_committed);
        (!is_committed)
            .then_some(Claim::NeverCommitted { write: receipt.operation, had_majority: entry.had_majority })
    });
    (!servers.is_empty())
        .then_some(Claim::AlsoDeleted { servers, index, term })
        .into_iter()
        .chain(write)
        .collect()
}

/// The harm that a request has come to, or the answer that has just arrived.
fn of_receipt(receipt: &Receipt, run: &Experiment) -> Vec<Claim> {
    let world = run.world();
    let write = receipt.operation;
    let read = Claim::Read { server: receipt.server, read: receipt.operation, value: receipt.value() };
    let lacks_it = |host: &&Host| {
        receipt.entries.iter().all(|entry| entry.index > host.log().base_index() && !entry.is_in(host))
    };
    match receipt.fate {
        _ if receipt.runs() > 1 => vec![Claim::Repeated { write, runs: receipt.runs() }],
        Fate::Lost => {
            let leader = world.leader().and_then(|leader| world.host(leader)).filter(lacks_it);
            Vec::from_iter(leader.map(|leader| Claim::Lost { write, leader: leader.id() }))
        }
        Fate::Stale => [read].into_iter().chain(receipt.missed.map(Claim::Stale)).collect(),
        Fate::Done if receipt.changed == run.moment() => {
            vec![if receipt.operation.is_read() { read } else { Claim::Done(write) }]
        }
        _ => Vec::new(),
    }
}
