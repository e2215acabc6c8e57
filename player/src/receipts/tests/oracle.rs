//! A test oracle that determines what really happened, without using the request outcomes that the run has recorded. It looks at the
//! servers' states after each step, and at what happens once all servers and links are repaired. It assumes that no two writes have the
//! same value.

use experiment::{Asked, End, Experiment, Fate, Feat, Receipt};
use raft::{Duration, LogIndex, ServerId, ServerSet, Term};
use sim::{
    Action, Answer, ClusterAction, EventKind, Host, LinkAction, Links, Operation, ServerAction, Status, World,
};

use crate::names::operation_in;

#[derive(Default)]
pub(super) struct Oracle {
    winners: Vec<(ServerId, Term)>,
    candidates: Vec<(ServerId, Term)>,
    /// The candidates whose log was, at some point, too far behind to win a majority.
    hopeless: ServerSet,
    /// The servers that were candidates while they had no links to a majority.
    lonely: ServerSet,
    stepped_down: ServerSet,
    stored: Vec<(ServerId, Operation, Term)>,
    removed: Vec<(ServerId, Operation)>,
    on_majority: Vec<Operation>,
    entries: Vec<(Operation, LogIndex, Term)>,
    committed: Vec<(Operation, LogIndex, Term)>,
    /// The cluster-wide situations that have occurred, such as two leaders at once.
    states: Vec<Feat>,
    actions: Vec<Action>,
    /// The moment up to which the oracle has examined the run.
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

/// Whether `servers` are a majority according to the configuration of at least one of them.
fn is_majority(servers: ServerSet, world: &World) -> bool {
    world.hosts().iter().any(|host| servers.contains(host.id()) && host.membership().is_quorum(servers))
}

fn is_done(asked: &Asked) -> bool {
    matches!(asked.end, Some((_, End::Answered(Answer::Done { .. }))))
}

impl Oracle {
    /// Examines each step that the run has taken since the previous call. One button press can cause several steps.
    pub(super) fn follow(&mut self, run: &Experiment) {
        let mut copy = run.clone();
        copy.seek(self.seen.replace(run.moment()).unwrap_or(run.history().begins_at()));
        while copy.moment().events < run.moment().events {
            copy.step();
            self.look(&copy);
        }
    }

    /// Whether Raft's guarantees may break in this run, because a flaw (a deliberate bug) was switched on or a disk has lost data.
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

    /// The servers that store a write. This includes servers whose snapshot covers the write, and witnesses that store the entry
    /// without its command.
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
    past: &'a Oracle,
    run: &'a Experiment,
    later: World,
    answered_later: Vec<raft::ClientId>,
}

impl Truth<'_> {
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

    /// Whether `fate` is a true description of what became of the request.
    pub(super) fn has_fate(&self, receipt: &Receipt, fate: Fate) -> bool {
        let (past, world) = (self.past, self.run.world());
        let Receipt { operation, server, .. } = *receipt;
        let is_answered = || self.ends(operation, server, Some(Answer::Done { value: receipt.value() }));
        match fate {
            Fate::Waiting => self.ends(operation, server, None),
            Fate::Done if operation.is_read() => is_answered(),
            Fate::Done => {
                0 < past.runs(operation)
                    && (past.is_unsafe() || is_majority(past.holders(operation, world), world))
            }
            Fate::Refused => {
                self.ends(operation, server, Some(Answer::Refused))
                    && past.holders(operation, &self.later).is_empty()
            }
            Fate::Untold => self.is_silent(operation) && 0 < past.runs(operation),
            Fate::Overwritten => {
                self.is_doomed(operation)
                    && past.removed.iter().any(|(_, removed)| *removed == operation)
                    && past.holders(operation, world).is_empty()
            }
            Fate::Lost => {
                past.is_unsafe()
                    && self.any(operation, is_done)
                    && past.winners.iter().any(|(winner, _)| !self.has(*winner, operation))
            }
            Fate::Stale => receipt.missed.is_some_and(|missed| {
                let follows =
                    |read: &Asked| self.any(missed, |write| is_done(write) && write.moment() < read.called);
                let has_its_value =
                    matches!(missed, Operation::Set { value, .. } if Some(value) == receipt.value());
                past.is_unsafe() && is_answered() && self.any(operation, follows) && !has_its_value
            }),
            _ => self.is_silent(operation),
        }
    }
}
