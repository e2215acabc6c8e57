//! What is true, without the chronicle: from the servers' states after each step, and from what happens once all is repaired. No two
//! writes have the same value.

mod captions;
mod rules;

use experiment::{Asked, End, Experiment, Fate, Feat, Receipt};
use raft::{Duration, LogIndex, Reason, ServerId, ServerSet, Term};
use sim::{
    Action, Answer, ClusterAction, EventKind, Host, LinkAction, Links, Operation, ServerAction, Status, World,
};

use super::super::{Headline, Why};
use crate::Situation;
use crate::names::operation_in;
use crate::servers::is_any_cut;

#[derive(Default)]
pub(super) struct Witness {
    winners: Vec<(ServerId, Term)>,
    candidates: Vec<(ServerId, Term)>,
    /// Those whose log was older than that of a majority.
    hopeless: ServerSet,
    /// Those who have stood without links to a majority.
    lonely: ServerSet,
    stepped_down: ServerSet,
    stored: Vec<(ServerId, Operation, Term)>,
    removed: Vec<(ServerId, Operation)>,
    on_majority: Vec<Operation>,
    entries: Vec<(Operation, LogIndex, Term)>,
    committed: Vec<(Operation, LogIndex, Term)>,
    /// The states of the whole cluster that have occurred.
    states: Vec<Feat>,
    reasons: Vec<(ServerId, Reason)>,
    actions: Vec<Action>,
    /// The moment up to which it has looked.
    seen: Option<sim::Moment>,
}

fn add<T: PartialEq>(all: &mut Vec<T>, one: T) -> bool {
    let is_new = !all.contains(&one);
    all.extend(is_new.then_some(one));
    is_new
}

fn written(host: &Host) -> impl Iterator<Item = (Operation, LogIndex, Term)> {
    host.log().iter().filter_map(|entry| Some((operation_in(&entry.command)?, entry.index, entry.term)))
}

/// Whether some servers are a majority for one of them.
fn is_majority(servers: ServerSet, world: &World) -> bool {
    world.hosts().iter().any(|host| servers.contains(host.id()) && host.membership().is_quorum(servers))
}

fn is_done(asked: &Asked) -> bool {
    matches!(asked.end, Some((_, End::Answered(Answer::Done { .. }))))
}

impl Witness {
    /// Looks at each step up to the cursor that it hasn't seen. One tap can be several.
    pub(super) fn follow(&mut self, run: &Experiment) {
        let mut copy = run.clone();
        copy.seek(self.seen.replace(run.moment()).unwrap_or(run.history().begins_at()));
        while copy.moment().events < run.moment().events {
            copy.step();
            self.look(&copy);
        }
    }

    /// Whether Raft's guarantees can break: a rule was off, or a disk has lost data.
    fn is_unsafe(&self) -> bool {
        use ServerAction::{CrashLossy, ForceNewCluster, Restore, Truncate, WipeDisk};
        self.actions.iter().any(|action| {
            matches!(
                action,
                Action::Set(sim::Setting::Flaw(..))
                    | Action::Server(_, WipeDisk | CrashLossy | Truncate | ForceNewCluster | Restore)
            )
        })
    }

    /// The servers that have a write, also in a snapshot, or as a witness without its command.
    fn holders(&self, write: Operation, world: &World) -> ServerSet {
        world.servers_where(&|host| self.writes(host).iter().any(|(other, ..)| *other == write))
    }

    fn writes(&self, host: &Host) -> Vec<(Operation, LogIndex, Term)> {
        let covered = self.committed.iter().filter(|(_, index, _)| *index <= host.log().base_index());
        let is_witnessed = |&&(_, index, term): &&(Operation, LogIndex, Term)| {
            host.is_witness() && host.log().entry(index).is_some_and(|entry| entry.term == term)
        };
        covered.chain(self.entries.iter().filter(is_witnessed)).copied().chain(written(host)).collect()
    }

    pub(super) fn look(&mut self, run: &Experiment) {
        let world = run.world();
        for event in run.happened() {
            match event.kind {
                EventKind::Explained { server, reason } if experiment::is_decision(&reason) => {
                    self.reasons.push((server, reason))
                }
                EventKind::Acted(ref action) => self.actions.push(action.clone()),
                EventKind::Applied { ref entry, .. } if let Some(write) = operation_in(&entry.command) => {
                    _ = add(&mut self.committed, (write, entry.index, entry.term))
                }
                _ => {}
            }
        }
        let count = |holds: &dyn Fn(&Host) -> bool| world.servers_where(holds).len();
        let is_quiet = |kind: &EventKind| {
            !matches!(kind, EventKind::Wrote { .. } | EventKind::Applied { .. } | EventKind::Acted(_))
        };
        let has_same_logs =
            !self.stored.is_empty() && run.happened().iter().all(|event| is_quiet(&event.kind));
        for host in world.hosts() {
            let (id, term) = (host.id(), host.term());
            let is_quorum =
                |holds: &dyn Fn(&Host) -> bool| host.membership().is_quorum(world.servers_where(holds));
            match host.status() {
                Status::Leader => {
                    let is_heir = self.winners.last().is_some_and(|(old, _)| world.server(*old).is_none());
                    self.states
                        .extend((add(&mut self.winners, (id, term)) && is_heir).then_some(Feat::NewLeader));
                }
                Status::Candidate => {
                    add(&mut self.candidates, (id, term));
                    if !is_quorum(&|other| other.id() == id || !world.link(other.id(), id).cut) {
                        self.lonely.insert(id);
                    }
                }
                _ if self.winners.iter().any(|(winner, won)| *winner == id && *won < term) => {
                    _ = self.stepped_down.insert(id)
                }
                _ => {}
            }
            if self.candidates.iter().any(|(other, _)| *other == id)
                && !is_quorum(&|other| host.log().end() >= other.log().end())
            {
                self.hopeless.insert(id);
            }
            if !has_same_logs {
                self.look_at_log(host, world);
            }
        }
        for (feat, holds) in [
            (Feat::TwoLeaders, 2 <= count(&|host| host.leading().is_some())),
            (Feat::CrashAll, count(&|host| host.server().is_some()) == 0 && !self.winners.is_empty()),
        ] {
            _ = holds && add(&mut self.states, feat);
        }
    }

    fn look_at_log(&mut self, host: &Host, world: &World) {
        let (id, log) = (host.id(), self.writes(host));
        for &(write, index, term) in &log {
            add(&mut self.entries, (write, index, term));
            if add(&mut self.stored, (id, write, term)) && is_majority(self.holders(write, world), world) {
                add(&mut self.on_majority, write);
            }
            _ = index <= host.last_commit_index() && add(&mut self.committed, (write, index, term));
        }
        let is_gone = |(server, write, term): &mut (ServerId, Operation, Term)| {
            *server == id && !log.iter().any(|other| (other.0, other.2) == (*write, *term))
        };
        self.removed.extend(self.stored.extract_if(.., is_gone).map(|(server, write, _)| (server, write)));
    }

    fn runs(&self, write: Operation) -> usize {
        self.committed.iter().filter(|(other, ..)| *other == write).count()
    }

    fn has_lost_majority(&self, write: Operation) -> bool {
        self.on_majority.contains(&write) && self.removed.iter().any(|(_, other)| *other == write)
    }

    fn has_split(&self, term: Term) -> bool {
        2 <= self.candidates.iter().filter(|(_, other)| *other == term).count()
            && self.winners.iter().all(|(_, won)| *won != term)
    }

    pub(super) fn has_seen(&self, feat: Feat, run: &Experiment) -> bool {
        let any = |holds: &dyn Fn(&Asked) -> bool| run.operations().iter().any(|asked| holds(asked));
        let is_flawed = self.is_unsafe();
        match feat {
            Feat::Commit => {
                any(&|asked| 1 < asked.number && is_done(asked) && 0 < self.runs(asked.operation))
            }
            Feat::Overwritten => self.removed.iter().any(|(_, write)| self.runs(*write) == 0),
            Feat::SplitVote => self.candidates.iter().any(|(_, term)| 1 < term.0 && self.has_split(*term)),
            Feat::CannotWin => !self.hopeless.is_empty(),
            Feat::Deposed => !self.lonely.is_empty() && !self.stepped_down.is_empty(),
            Feat::RunsTwice => any(&|asked| 2 <= self.runs(asked.operation)),
            Feat::FigureEight => any(&|asked| self.has_lost_majority(asked.operation)),
            Feat::LostWrite => is_flawed && !run.judges().violations().is_empty(),
            Feat::StaleRead => is_flawed && any(&|asked| asked.operation.is_read() && is_done(asked)),
            _ => self.states.contains(&feat),
        }
    }

    pub(super) fn truth<'a>(&'a self, run: &'a Experiment) -> Truth<'a> {
        let (mut later, mut events) = (run.world().clone(), Vec::new());
        let write = ClusterAction::Request {
            client: raft::ClientId(2),
            via: None,
            operation: Operation::parse("set y 1").unwrap(),
        };
        let restarts = crate::servers::all_servers(&later).iter().flat_map(|server| {
            [ServerAction::Resume, ServerAction::Restart].map(|action| Action::Server(server, action))
        });
        for action in restarts.chain([Action::Links(Links::ALL, LinkAction::Heal), Action::Cluster(write)]) {
            _ = later.act(action, &mut events);
        }
        later.run_until(later.now() + Duration::from_millis(1_000), &mut events);
        let answered = events.iter().filter_map(|event| {
            if let EventKind::Returned { client, .. } = event.kind { Some(client) } else { None }
        });
        Truth { past: self, run, answered_later: answered.collect(), later }
    }
}

pub(super) struct Truth<'a> {
    past: &'a Witness,
    run: &'a Experiment,
    later: World,
    answered_later: Vec<raft::ClientId>,
}

impl Truth<'_> {
    fn host(&self, server: ServerId) -> &Host {
        // A planted sentence may name a server that this run lacks.
        self.run.world().host(server).unwrap_or(&self.run.world().hosts()[0])
    }

    /// Its decisions, the latest first.
    fn reasons_of(&self, server: ServerId) -> impl Iterator<Item = Reason> {
        self.past.reasons.iter().rev().filter(move |(by, _)| *by == server).map(|(_, reason)| *reason)
    }

    /// The working servers that its messages reach.
    fn reached(&self, server: ServerId) -> ServerSet {
        let world = self.run.world();
        world.servers_where(&|host| {
            host.server().is_some()
                && !host.is_paused()
                && (host.id() == server || !world.link(server, host.id()).cut)
        })
    }

    /// The world a few heartbeats later, if nothing is repaired.
    fn soon(&self) -> World {
        let mut soon = self.run.world().clone();
        soon.run_until(soon.now() + Duration::from_millis(140), &mut Vec::new());
        soon
    }

    fn leads(&self, server: ServerId) -> bool {
        self.run.world().leader() == Some(server)
    }

    fn has(&self, server: ServerId, write: Operation) -> bool {
        self.past.holders(write, self.run.world()).contains(server)
    }

    fn any(&self, operation: Operation, holds: impl Fn(&Asked) -> bool) -> bool {
        self.run.operations().iter().any(|asked| asked.operation == operation && holds(asked))
    }

    fn ends(&self, operation: Operation, server: ServerId, answer: Option<Answer>) -> bool {
        self.any(operation, |asked| {
            asked.end.map(|(_, end)| end) == answer.map(End::Answered)
                && asked.attempts.iter().any(|attempt| attempt.server == server)
        })
    }

    fn is_silent(&self, operation: Operation) -> bool {
        self.any(operation, |asked| asked.end.is_none() && !self.answered_later.contains(&asked.client))
    }

    fn is_doomed(&self, write: Operation) -> bool {
        let commits = |host: &Host| {
            self.past
                .writes(host)
                .into_iter()
                .any(|(other, index, _)| other == write && index <= host.last_commit_index())
        };
        self.is_silent(write) && self.past.runs(write) == 0 && !self.later.hosts().iter().any(commits)
    }

    pub(super) fn has_fate(&self, receipt: &Receipt) -> bool {
        let Receipt { operation, server, .. } = *receipt;
        self.has_headline(match receipt.fate {
            Fate::Waiting => Headline::Waits(operation, server, 1),
            Fate::Done if operation.is_read() => Headline::Read(operation, server, receipt.value()),
            Fate::Done => Headline::Committed(operation, 1),
            Fate::Refused => Headline::Refused(operation, server),
            Fate::Untold => Headline::Untold(operation),
            Fate::Overwritten => Headline::Overwritten(operation, 1),
            Fate::Lost => Headline::Lost(operation),
            Fate::Stale => Headline::StaleRead(server, receipt.value(), receipt.missed.unwrap()),
            _ => Headline::NoAnswer(operation),
        })
    }

    /// A [`Situation`] has a law of its own.
    pub(super) fn has_headline(&self, headline: Headline) -> bool {
        let (past, world) = (self.past, self.run.world());
        let count =
            |holds: fn(&Asked) -> bool| self.run.operations().iter().filter(|asked| holds(asked)).count();
        let is_flawed = past.is_unsafe();
        match headline {
            Headline::Stands(Situation::Unanswered(leader)) => {
                self.leads(leader) && self.has_why(Why::Unanswered(leader))
            }
            Headline::Stands(Situation::Unheard(leader)) => {
                self.leads(leader) && !self.host(leader).membership().is_quorum(self.reached(leader))
            }
            Headline::Stands(situation) => situation == Situation::of(world),
            Headline::Disrupted { candidate, leader, is_repeated } => {
                past.stepped_down.contains(leader)
                    && past.candidates.iter().any(|(id, _)| *id == candidate)
                    && (!is_repeated || past.winners.len() > 1)
            }
            Headline::Unreached(servers, leader) => {
                self.leads(leader) && servers.iter().all(|id| world.link(leader, id).cut)
            }
            Headline::Inaudible(servers, leader) => {
                self.leads(leader) && servers.iter().all(|id| world.link(id, leader).cut)
            }
            Headline::Wiped(server) => {
                self.host(server).log().last_index() == LogIndex::ZERO
                    && self.host(server).term() == Term::ZERO
            }
            Headline::BackEmpty(server) => {
                let start = self.reasons_of(server).find(|reason| matches!(reason, Reason::Started { .. }));
                world.server(server).is_some()
                    && start
                        == Some(Reason::Started {
                            term: Term::ZERO,
                            voted_for: None,
                            last_index: LogIndex::ZERO,
                        })
            }
            Headline::Switched(option, is_on) => world.setup().value(option).is_some() == is_on,
            Headline::LastsWith(option, leader) => self.has_why(Why::Does(option)) && self.leads(leader),
            Headline::Acted(moment) => self.has_why(Why::Acted(moment)),
            Headline::Decided(server, reason) => past.reasons.contains(&(server, reason)),
            Headline::Broken(index) => index < self.run.judges().violations().len(),
            Headline::TwoWinners(one, other, term) => {
                [one, other].iter().all(|server| past.winners.contains(&(*server, term)))
            }
            Headline::Won(leader, term) => self.leads(leader) && self.host(leader).term() == term,
            Headline::SplitVote(term) => past.has_split(term),
            Headline::Rejected(candidate) => past.hopeless.contains(candidate) && !self.leads(candidate),
            Headline::Deposed(old, returner) => {
                past.stepped_down.contains(old) && past.lonely.contains(returner)
            }
            Headline::SteppedDown(old) => {
                past.stepped_down.contains(old) && self.host(old).leading().is_none()
            }
            Headline::InVain(servers) => servers.iter().all(|id| {
                self.host(id).status() == Status::Candidate
                    && !self.host(id).membership().is_quorum(world.peers(id))
            }),
            Headline::Crashed(server) => world.server(server).is_none(),
            Headline::AfterCrash(server, situation) => {
                world.server(server).is_none() && situation == Situation::of(world)
            }
            Headline::AfterRestart(server, situation) => {
                world.server(server).is_some() && situation == Situation::of(world)
            }
            Headline::Paused(server) => self.host(server).is_paused(),
            Headline::Outdated(server, leader) => {
                self.leads(leader) && server != leader && self.host(server).term() <= self.host(leader).term()
            }
            Headline::Back(server) => world.server(server).is_some(),
            Headline::CutOff(servers, leader) => {
                self.leads(leader)
                    && servers.iter().all(|id| world.link(leader, id).cut && world.link(id, leader).cut)
            }
            Headline::SideLinkCut => {
                is_any_cut(world)
                    && world.leader().is_some_and(|leader| {
                        world.peers(leader)
                            == world.servers_where(&|host| host.server().is_some() && !host.is_paused())
                    })
            }
            Headline::Healed => !is_any_cut(world),
            Headline::Member(server, is_member) => {
                crate::servers::membership(world).all().contains(server) == is_member
            }
            Headline::RuleOff => !world.setup().flaws().is_empty(),
            Headline::RulesOn => world.setup().flaws().is_empty(),
            Headline::Sent(request, many) => self.any(request, |_| true) && many < count(|_| true),
            Headline::Waits(request, server, many) => {
                self.ends(request, server, None) && many <= count(|asked| asked.end.is_none())
            }
            Headline::Committed(write, many) => {
                0 < past.runs(write)
                    && many <= past.committed.len()
                    && (is_flawed || is_majority(self.past.holders(write, world), world))
            }
            Headline::CommittedBeside(write, other, server) => {
                self.has_headline(Headline::Committed(write, 1)) && self.ends(other, server, None)
            }
            Headline::Read(read, server, value) => self.ends(read, server, Some(Answer::Done { value })),
            Headline::StaleRead(server, value, write) => {
                let read = Operation::Get { key: write.key() };
                let follows =
                    |read: &Asked| self.any(write, |write| is_done(write) && write.moment() < read.called);
                is_flawed
                    && self.ends(read, server, Some(Answer::Done { value }))
                    && self.any(read, follows)
                    && !matches!(write, Operation::Set { value: set, .. } if Some(set) == value)
            }
            Headline::Refused(request, server) => {
                self.ends(request, server, Some(Answer::Refused))
                    && self.past.holders(request, &self.later).is_empty()
            }
            Headline::NoAnswer(request) => self.is_silent(request),
            Headline::Untold(write) => self.is_silent(write) && 0 < past.runs(write),
            Headline::Overwritten(write, many) => {
                self.is_doomed(write)
                    && many <= past.removed.len()
                    && past.removed.iter().any(|(_, other)| *other == write)
                    && self.past.holders(write, world).is_empty()
            }
            Headline::LostMajority(write) => past.has_lost_majority(write),
            Headline::Lost(write) => {
                is_flawed
                    && self.any(write, is_done)
                    && past.winners.iter().any(|(winner, _)| !self.has(*winner, write))
            }
            Headline::Repeated(write, times) => past.runs(write) == times,
        }
    }

    pub(super) fn has_why(&self, why: Why) -> bool {
        let (past, world) = (self.past, self.run.world());
        let is_open = |write| self.is_silent(write) && past.runs(write) == 0;
        match why {
            Why::Shows(rule) => self.shows(rule),
            Why::Decided(server, reason) => past.reasons.contains(&(server, reason)),
            Why::ByOption(option, server, reason) => {
                self.has_why(Why::Does(option)) && past.reasons.contains(&(server, reason))
            }
            Why::Does(option) => world.setup().value(option).is_some(),
            Why::Disrupts(candidate, leader, messenger) => {
                let is_its_term = |reason| matches!(reason, Reason::HigherTerm { from, new, .. } if from == messenger && past.candidates.contains(&(candidate, new)));
                world.link(leader, candidate).cut
                    && !world.setup().config.pre_vote
                    && self.reasons_of(leader).any(is_its_term)
            }
            Why::Repaired(server, index, has_deleted) => {
                let is_it = |reason| match reason {
                    Reason::AppendedEntries { first, .. } => first == index && !has_deleted,
                    Reason::DeletedConflict { from, .. } => from == index && has_deleted,
                    _ => false,
                };
                self.reasons_of(server).any(is_it)
                    && world.leader().is_some_and(|leader| self.has_why(Why::CaughtUp(server, leader)))
            }
            Why::HeldBack(server, write) => {
                self.has_why(Why::Unanswered(server))
                    && past.holders(write, &self.soon()).without(server).is_empty()
            }
            Why::Unanswered(server) => {
                let members = self.host(server).membership();
                members.is_quorum(self.reached(server)) && !members.is_quorum(world.peers(server))
            }
            Why::Example(write) => past.actions.len() == 1 && self.any(write, |asked| asked.end.is_none()),
            Why::Follows(situation) => self.has_headline(Headline::Stands(situation)),
            Why::Evidence(index) => self.has_headline(Headline::Broken(index)),
            Why::Acted(moment) => self.run.last(experiment::Landmark::Action) == Some(moment),
            Why::Flawed(flaw) => world.setup().flaws().has(flaw),
            Why::HasAll(leader) | Why::Saved(leader) => {
                self.leads(leader) && past.committed.iter().all(|(write, ..)| self.has(leader, *write))
            }
            Why::Leads(leader) => self.leads(leader),
            Why::LeadsInstead(leader, loser) => self.leads(leader) && past.hopeless.contains(loser),
            Why::Unheard(leader, old) => self.leads(leader) && world.link(old, leader).cut,
            Why::Unsettled(leader, some, count) => {
                let open: Vec<_> = self
                    .run
                    .operations()
                    .iter()
                    .map(|asked| asked.operation)
                    .filter(|write| !write.is_read() && is_open(*write))
                    .collect();
                self.leads(leader)
                    && count <= open.len()
                    && some == open.iter().filter(|write| self.has(leader, **write)).count()
            }
            Why::GaveWay(old, _) => past.stepped_down.contains(old),
            Why::FreedRead(read, server, value) => self.has_headline(Headline::Read(read, server, value)),
            Why::AfterSplit(term) => {
                past.has_split(term) && past.winners.iter().any(|(_, won)| term.0 + 1 == won.0)
            }
            Why::Lacks(server, write) => {
                0 < past.runs(write)
                    && self
                        .past
                        .writes(self.host(server))
                        .into_iter()
                        .filter(|(other, ..)| *other == write)
                        .count()
                        < past.runs(write)
            }
            Why::OnDisks(leader, write) => {
                self.leads(leader)
                    && self.has(leader, write)
                    && (past.is_unsafe() || is_majority(past.holders(write, world), world))
                    && self.host(leader).key_value().get(write.key()).is_none()
            }
            Why::CaughtUp(server, leader) => {
                self.leads(leader)
                    && self.past.writes(self.host(server)).into_iter().eq(self.past.writes(self.host(leader)))
            }
            Why::Outnumbered(server, reached, leader) => {
                !self.host(server).membership().is_quorum(self.reached(server))
                    && self.reached(server).intersection(self.host(server).membership().voters).len()
                        == reached
                    && leader.is_none_or(|leader| {
                        self.leads(leader) && self.host(server).term() < self.host(leader).term()
                    })
            }
            Why::Down(server) => world.server(server).is_none() || self.host(server).is_paused(),
            Why::Redirected(from, to) => self.run.operations().iter().any(|asked| {
                asked.attempts.windows(2).any(|pair| [pair[0].server, pair[1].server] == [from, to])
            }),
            Why::NeedsOwnCommit(leader) => {
                self.host(leader).leading().is_some()
                    && past.committed.iter().all(|(.., term)| *term != self.host(leader).term())
            }
            Why::OldTerm(leader, write) => {
                self.leads(leader)
                    && is_open(write)
                    && self
                        .past
                        .writes(self.host(leader))
                        .into_iter()
                        .any(|(other, _, term)| other == write && term < self.host(leader).term())
            }
            Why::Stranded(leader, write) => self.leads(leader) && is_open(write) && !self.has(leader, write),
            Why::Doomed(write, servers) => {
                self.is_doomed(write) && self.past.holders(write, world) == servers
            }
            Why::Untold(write) => self.has_headline(Headline::Untold(write)),
            Why::DeletedBy(servers) => past
                .removed
                .iter()
                .any(|(_, write)| servers.iter().all(|server| past.removed.contains(&(server, *write)))),
        }
    }
}
