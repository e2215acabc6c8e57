//! Checks and carries out the visitor's actions on the simulated world.
//!
//! [`Player::check`] asks the simulation whether an action is possible, so that each rule is implemented once.

use language::{translatable, translated};
use raft::{Change, ChangeRefusal, Leader, ServerId, State, TransferRefusal};
use scenario::Instruction;
use sim::{ClusterAction, Host, LinkAction, Refused, ServerAction, World};

use crate::changed::Changed;
use crate::event::{Dropped, PlayerEvent};
use crate::explain::caption::describe_last_step;
use crate::reading::QUESTIONS_FIRST;
use crate::refusal::Unavailable;
use crate::servers::{all_servers, has_quorum, is_unresponsive, membership, sides};
use crate::{Player, Scene};

/// After the visitor crashes a server or cuts a link, the *auto* speed waits this long (in wall-clock time) before it accelerates playback.
/// This leaves time for a second action.
pub(crate) const PATIENCE_US: u64 = 2_000_000;

impl Player {
    /// Checks whether an action is possible at the moment, without carrying it out.
    ///
    /// # Errors
    ///
    /// Returns why the action is unavailable, or why the world or the leader would reject it.
    pub fn check(&self, action: Result<sim::Action, Unavailable>) -> Result<(), Unavailable> {
        let action = action?;
        if self.must_answer_first() {
            return Err(QUESTIONS_FIRST.into());
        }
        let checked = self.world().check(&action).map_err(Unavailable::World);
        checked
            .and_then(|()| self.check_leader(&action))
            .map_err(|refusal| with_feasible_advice(refusal, &action, self.world()))
    }

    /// Checks whether the leader would accept a membership change or a leadership transfer. All other actions pass.
    fn check_leader(&self, action: &sim::Action) -> Result<(), Unavailable> {
        let sim::Action::Cluster(asked) = action else {
            return Ok(());
        };
        match *asked {
            ClusterAction::ChangeMembership { via, change } => {
                let Some((id, state, leader)) = leader(self.world(), via) else { return Ok(()) };
                let check = leader.check_change(state, change);
                check.map(|_| ()).map_err(|because| Unavailable::Change { leader: id, because })
            }
            ClusterAction::TransferLeadership { via, to } => {
                let Some((id, state, leader)) = leader(self.world(), via) else { return Ok(()) };
                let check = leader.check_transfer(state, to);
                check.map_err(|because| Unavailable::Transfer { leader: id, to, because })
            }
            _ => Ok(()),
        }
    }

    /// Carries out an action, or reports why it is unavailable. Returns true if the action was attempted, even if the world rejected
    /// it.
    pub fn act_if_possible(&mut self, action: Result<sim::Action, Unavailable>) -> bool {
        match action {
            Ok(action) => {
                self.act(action);
                true
            }
            Err(refusal) => {
                self.refuse(refusal);
                false
            }
        }
    }

    /// Returns the leader if the visitor's next request should go directly to the leader. That is the case if no server has answered the
    /// visitor's client yet, or if the server that the client would ask is crashed or paused. Without this shortcut, the client would wait
    /// for its timeout as a real client does (§8), and the visitor would see nothing happen in the meantime.
    pub(crate) fn leader_for_request(&self) -> Option<ServerId> {
        let world = self.world();
        let client = world.clients().iter().find(|client| client.id() == self.request.client);
        let needs_leader = client.is_none_or(|client| is_unresponsive(world, client.asks()));
        world.leader().filter(|_| needs_leader && self.is_free())
    }

    /// Carries out an action and records it for undo. If the action is rejected, a notice says why.
    pub fn act(&mut self, action: sim::Action) {
        if let Err(refused) = self.act_all([action.clone()]) {
            self.notify(with_feasible_advice(Unavailable::World(refused), &action, self.world()).sentence());
        }
    }

    /// Carries out several actions as one, or reports why that is not possible.
    pub fn act_all_or_report(&mut self, actions: Vec<sim::Action>) {
        if let Err(refused) = self.act_all(actions) {
            self.refuse(Unavailable::World(refused));
        }
    }

    /// Carries out several actions that are undone together. Stops before the first one that is rejected.
    pub fn act_all(&mut self, actions: impl IntoIterator<Item = sim::Action>) -> Result<(), sim::Refused> {
        if self.has_guests() {
            let statements = actions.into_iter().map(|action| Instruction::from(&action).to_string());
            self.events.push(PlayerEvent::GuestActionsRequested(statements.collect()));
            return Ok(());
        }
        if self.must_answer_first() {
            self.refuse(QUESTIONS_FIRST.into());
            return Ok(());
        }
        self.stop();
        let (here, before) = (self.here(), self.world().clone());
        let actions = Vec::from_iter(actions);
        let is_own_move = self.lacks_button_for(&actions) && !self.has_own_move();
        let result = actions.into_iter().try_for_each(|action| self.act_without_undo(action));
        let is_done = before.events() < self.world().events();
        if is_done {
            if is_own_move {
                self.reading.first_own_move = Some(here.moment);
            }
            self.undo.record(here);
            self.changed = Changed::since(before);
            self.caption.sync(self.run.feed());
            self.caption.announce_result(describe_last_step(&self.run));
            self.caption.is_about_step = false;
        }
        // A lesson says in its own words how to get back to its course.
        if self.run.branch().id() != here.branch && self.scene == Scene::Frame && !self.has_words() {
            self.inform_of_branch(translated("The original run is kept as a branch."), here.branch);
        }
        result
    }

    /// Carries out an action without recording it for undo. If the run has been rewound, the action creates a branch.
    pub(crate) fn act_without_undo(&mut self, action: sim::Action) -> Result<(), sim::Refused> {
        let dropped = Dropped::by(&action, self.world());
        let may_be_first_of_several = self.is_free_play() && is_crash_or_cut(&action);
        self.run.act(action)?;
        if may_be_first_of_several {
            self.playback.patience_us = PATIENCE_US;
        }
        self.events.extend(dropped.map(PlayerEvent::Dropped));
        Ok(())
    }
}

fn is_crash_or_cut(action: &sim::Action) -> bool {
    matches!(
        action,
        sim::Action::Server(_, ServerAction::Crash | ServerAction::CrashSynced)
            | sim::Action::Links(_, LinkAction::Cut)
            | sim::Action::Cluster(ClusterAction::Partition(_))
    )
}

/// Replaces `refusal` with a more helpful one if its message gives advice that can't work. For example, the advice to wait for a leader or
/// a commit is useless if no majority of the servers is available.
fn with_feasible_advice(refusal: Unavailable, action: &sim::Action, world: &World) -> Unavailable {
    let (sides, is_split) = (sides(world), has_quorum(world, all_servers(world)));
    let has_quorum =
        if sides.is_empty() { is_split } else { sides.into_iter().any(|side| has_quorum(world, side)) };
    let has_timers = world.check(&sim::Action::Cluster(ClusterAction::SpreadTimers)).is_ok();
    let is_alone = membership(world).voters.len() < 2;
    let needs_entry = |because| {
        matches!(
            because,
            ChangeRefusal::ChangeUnderWay | ChangeRefusal::NoCommitInTerm | ChangeRefusal::NotCaughtUp
        )
    };
    match refusal {
        Unavailable::World(Refused::NoLeader) if !has_quorum && is_split => {
            translatable("There is no leader, and no majority of voters is connected. Heal the links first").into()
        }
        Unavailable::World(Refused::NoLeader) if !has_quorum => {
            translatable("There is no leader, and too few voters are running to elect one. Restart or resume a server first").into()
        }
        Unavailable::World(Refused::ClientIsBusy(_)) if !has_quorum => {
            translatable("This client has too many requests waiting for a majority. Choose another client")
                .into()
        }
        Unavailable::World(Refused::Leads(_)) if !has_timers => {
            translatable("It is already the leader, and leaders have no election timer").into()
        }
        Unavailable::Transfer { because: TransferRefusal::LeadsAlready, .. } if is_alone => {
            translatable("It is the only voter, so no other server can lead").into()
        }
        Unavailable::Change { because, .. } if needs_entry(because) && !has_quorum && is_split => {
            translatable("The leader can't commit anything, because it can't reach a majority. Heal the links first").into()
        }
        Unavailable::Change { because, .. } if needs_entry(because) && !has_quorum => {
            translatable("The leader can't commit, because too few voters are running. Restart or resume a server first").into()
        }
        Unavailable::Change { because: ChangeRefusal::NotCaughtUp, .. } => match new_voter(action, world) {
            Some(host) if host.server().is_none() => Unavailable::World(Refused::IsCrashed(host.id())),
            Some(host) if host.is_paused() => Unavailable::World(Refused::IsPaused(host.id())),
            _ => refusal,
        },
        _ => refusal,
    }
}

/// The server that `action` would make a voter, if any.
fn new_voter<'a>(action: &sim::Action, world: &'a World) -> Option<&'a Host> {
    match action {
        sim::Action::Cluster(ClusterAction::ChangeMembership {
            change: Change::AddVoter(server), ..
        }) => world.host(*server),
        _ => None,
    }
}

/// The ID and state of the server that receives the request, which is `via` or else the current leader. Returns `None` if that server
/// isn't a leader.
fn leader(world: &World, via: Option<ServerId>) -> Option<(ServerId, &State, &Leader)> {
    let id = via.or_else(|| world.leader())?;
    let (state, leader) = world.host(id)?.leading()?;
    Some((id, state, leader))
}
