//! Whether the claims of a figure's caption are true of its picture.

use experiment::{End, Experiment};
use raft::{Reason, Refusal, ServerId};
use sim::{Answer, EventKind, Host, Status};

use super::{Witness, is_done};
use crate::Situation;
use crate::outline::Claim;

impl Witness {
    /// It must have followed the run up to its cursor.
    pub(crate) fn has_claim(&self, claim: Claim, run: &Experiment) -> bool {
        let world = run.world();
        let host = |server| world.host(server).unwrap_or(&world.hosts()[0]);
        let leads = |server| host(server).status() == Status::Leader;
        let has_just = |server, is_it: &dyn Fn(Reason) -> bool| {
            run.happened().iter().any(|event| matches!(event.kind, EventKind::Explained { server: by, reason } if by == server && is_it(reason)))
        };
        let has_once = |server, is_it: &dyn Fn(Reason) -> bool| {
            self.reasons.iter().any(|(by, reason)| *by == server && is_it(*reason))
        };
        let has_refused = |voter, asker: ServerId| {
            has_once(
                voter,
                &|reason| matches!(reason, Reason::RefusedVote { candidate, because: Refusal::LogBehind { .. }, .. } if candidate == asker),
            )
        };
        let have_same_log = |one: &Host, other: &Host| {
            let mut pairs = one.log().iter().rev().zip(other.log().iter().rev());
            one.log().last_index() == other.log().last_index()
                && pairs.all(|(own, theirs)| own.term == theirs.term)
        };
        let was_done =
            |write| run.operations().iter().any(|asked| asked.operation == write && is_done(asked));
        match claim {
            Claim::RuleOff { flaw, servers } => world.hosts().iter().all(|host| {
                host.server().is_none_or(|server| server.state().config().flaws.has(flaw) == servers.contains(host.id()))
            }),
            Claim::Stands(situation) => situation == Situation::of(world),
            Claim::SameLogs => world.hosts().windows(2).all(|pair| have_same_log(&pair[0], &pair[1])),
            Claim::Decided { server, reason, .. } => has_just(server, &|recorded| recorded == reason),
            Claim::StepsDown { leader, from: sender, term } => {
                let is_it = |reason| matches!(reason, Reason::HigherTerm { from, old, new } if (from, new) == (sender, term) && self.winners.contains(&(leader, old)));
                !leads(leader) && has_just(leader, &is_it)
            }
            Claim::Votes { candidate, voters } => voters.iter().all(|voter| host(voter).vote() == Some(candidate)),
            Claim::Snapshot { server, index } => host(server).snapshot().is_some_and(|snapshot| snapshot.meta.last_included_index >= index),
Claim::Uncounted { leader, voters: late } => {
let lacks_them = |reason| matches!(reason, Reason::BecameLeader { voters, .. } if voters.intersection(late).is_empty());
has_just(leader, &lacks_them) && late.iter().all(|voter| host(voter).vote() == Some(leader))
}
Claim::Candidates(servers) => servers.iter().all(|server| host(server).status() == Status::Candidate),
Claim::Unanswering { leader, followers } => leads(leader) && followers.iter().all(|follower| world.link(follower, leader).cut && !have_same_log(host(follower), host(leader))),
Claim::Tie(term) => self.has_split(term),
            Claim::RefusedForLog { candidate, voters } => voters.iter().all(|voter| has_refused(voter, candidate)),
            Claim::CannotWin(candidate) => {
                let willing = world.servers_where(&|voter| voter.server().is_some() && !has_refused(voter.id(), candidate));
                !leads(candidate) && !host(candidate).membership().is_quorum(willing)
            }
            Claim::Isolated { server, others } => {
                let can_answer = |other: &Host| {
                    let is_cut = world.link(server, other.id()).cut || world.link(other.id(), server).cut;
                    other.server().is_some() && !other.is_paused() && !is_cut
                };
                world.servers_where(&can_answer).without(server) == others && !world.reaches_majority(server)
            }
            Claim::StillLeads { server, term } => leads(server) && host(server).term() == term && self.winners.iter().any(|(_, won)| *won > term),
            Claim::KeptAll(leader) => leads(leader) && self.committed.iter().all(|(write, ..)| self.holders(*write, world).contains(leader)),
            Claim::Uncommitted { leader, holders } => {
                let (term, index) = host(leader).log().end();
                let having = world.servers_where(&|other| other.log().term_at(index) == Some(term));
                leads(leader) && host(leader).last_commit_index() < index && having == holders
            }
            Claim::CaughtUp { follower, leader } => have_same_log(host(follower), host(leader)),
            Claim::AlsoDeleted { servers, index, term } => servers.iter().all(|server| {
                let covers_it = |reason| matches!(reason, Reason::DeletedConflict { from, last, .. } if (from..=last).contains(&index));
                let has_had_fault = self.actions.iter().any(|action| matches!(action, sim::Action::Server(own, _) if *own == server));
host(server).log().term_at(index) != Some(term) && (has_once(server, &covers_it) || has_had_fault)
            }),
            Claim::NeverCommitted { write, had_majority } => {
                let is_deleted = self.removed.iter().any(|(_, other)| *other == write);
                is_deleted && self.runs(write) == 0 && !was_done(write) && (!had_majority || self.has_lost_majority(write))
            }
            Claim::Done(write) => was_done(write),
            Claim::Read { server, read, value } => run.operations().iter().any(|asked| {
                let has_answer = asked.end.is_some_and(|(_, end)| end == End::Answered(Answer::Done { value }));
                asked.operation == read && has_answer && asked.attempts.iter().any(|attempt| attempt.server == server)
            }),
            Claim::Stale(write) => {
                let done = run.operations().iter().find(|asked| asked.operation == write && is_done(asked));
                done.is_some_and(|done| run.operations().iter().any(|read| read.operation.is_read() && is_done(read) && done.moment() < read.called))
            }
            Claim::Lost { write, leader } => {
// A lesson can send the same write twice.
let done = run.operations().iter().filter(|asked| asked.operation == write && is_done(asked)).count();
leads(leader) && self.writes(host(leader)).iter().filter(|(other, ..)| *other == write).count() < done
}
            Claim::Repeated { write, runs } => self.runs(write) >= runs,
            Claim::Broken(index) => index < run.judges().violations().len(),
        }
    }
}
