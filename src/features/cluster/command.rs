//! The commands that act on the whole cluster, its members and its timers.

use player::HostRequest;
use raft::{Change, ClientId};
use sim::{ClusterAction, MessagePattern};

use super::State;
use crate::features::prelude::*;

/// The ids of the action buttons of free play.
const ACTIONS: [&str; 4] = ["send", "time-out", "crash", "part"];

commands! {
    "cluster", "Cluster" {
        /// Start again with the same seed.
        StartAgain = button("again", "Start again", "Start again")
            .help("Restart this run from the beginning, with the same seed");
        /// Start a run with a random seed.
        NewSeed = button("new-seed", "Random run", "Random run").help("Start a new run with a random seed");
        /// Start again with this many servers.
        Resize(u8) = button("servers", "", "Start again with 1 to 9 servers");
        /// Make the election timers expire one after the other.
        SpreadTimers = button("spread", "Stagger", "Stagger the election timers")
            .help("Make the election timers expire one after the other, which avoids a split vote (§5.2)");
        /// Make the election timers expire at the same moment.
        LineUpTimers = button("line-up", "Align", "Align the election timers")
            .help("Make all election timers expire at once, which usually splits the vote (§5.2)");
        /// End the replay of a trace, so that the servers follow Raft.
        FollowRaft = button("follow-raft", "Continue with Raft", "Continue the log with correct Raft")
            .help("See what would have happened: from here on, the servers follow Raft, with the same terms, votes, \
                   logs and messages");
        /// Add a voter. The server is created first if it does not exist.
        AddVoter(ServerId) = button("add-voter", "Add", "Add as voter")
            .help("Add this server as a voting member (thesis 4.1)");
        /// Add a learner.
        AddLearner(ServerId) = button("add-learner", "Add as learner", "Add as learner")
            .help("Send this server the log, but give it no vote (thesis 4.2.1)");
        /// Make a learner a voter.
        Promote(ServerId) = button("promote", "Promote", "Make it a voter")
            .help("Give it a vote from now on (thesis 4.2.1)");
        /// Make a voter a learner.
        Demote(ServerId) = button("demote", "Demote", "Make it a learner")
            .help("Remove this server's vote, but keep sending it the log");
        /// Remove a server.
        Remove(ServerId) = button("remove", "Remove", "Remove from the cluster")
            .help("Remove this server from the cluster (thesis 4.1)");
        /// Transfer leadership to a server.
        HandOver(ServerId) = button("lead", "Make leader", "Make it the leader")
            .help("Transfer leadership to this server (thesis 3.10)");
        /// Make a client give up its request.
        GiveUp(ClientId) = button("give-up", "Give up", "Give up on the request")
            .help("Stop waiting for an answer. The request may still take effect");
        /// Remove a rule that intercepts future messages.
        EndRule(MessagePattern) = button("end-rule", "Remove", "Remove this rule")
            .help("Remove this rule. Held messages stay held until you release them");
        /// Add the actions of free play to an embedded moment.
        TryYourself = button("try-yourself", translatable("Try it yourself"), translatable("Try it yourself"))
            .help(translatable("Show the buttons for requests, timeouts and crashes")).always();
        /// The *More* menu has opened (`true`) or closed.
        MoreToggled(bool) = IDLE;
        /// Start a run with this seed.
        Start(u64) = one_of(&["new-seed"]);
        /// Run statements from the host page. Each statement is checked separately for whether it uses a control that the host page has
        /// locked.
        CarryOut(HostRequest) = IDLE;
    }
}

impl Command {
    /// The simulator action that this command performs. Returns `None` if the command doesn't act on the current run, or comes from the host page.
    fn action(&self) -> Option<sim::Action> {
        let change = |change| ClusterAction::ChangeMembership { via: None, change };
        Some(sim::Action::Cluster(match *self {
            Command::SpreadTimers => ClusterAction::SpreadTimers,
            Command::LineUpTimers => ClusterAction::LineUpTimers,
            Command::FollowRaft => ClusterAction::FollowRaft,
            Command::AddVoter(server) | Command::Promote(server) => change(Change::AddVoter(server)),
            Command::AddLearner(server) => change(Change::AddLearner(server)),
            Command::Demote(server) => change(Change::Demote(server)),
            Command::Remove(server) => change(Change::Remove(server)),
            Command::HandOver(to) => ClusterAction::TransferLeadership { via: None, to },
            Command::GiveUp(client) => ClusterAction::GiveUp(client),
            Command::EndRule(pattern) => ClusterAction::StopIntercepting(Some(pattern)),
            Command::StartAgain
            | Command::NewSeed
            | Command::Start(_)
            | Command::Resize(_)
            | Command::TryYourself
            | Command::MoreToggled(_)
            | Command::CarryOut(_) => {
                return None;
            }
        }))
    }
}

impl CommandHandler<State> for Command {
    fn availability(&self, cx: &FeatureContext<State>) -> Availability {
        match self.action() {
            Some(_) if *self == Command::FollowRaft => {
                Availability::visible_if(cx.player.world().is_replaying())
            }
            Some(action) => Availability::of(cx.player.check(Ok(action))),
            None if matches!(self, Command::Resize(_)) => Availability::visible_if(
                !cx.player.has_scenario() && cx.player.world().setup().trace.is_none(),
            ),
            None if *self == Command::TryYourself => Availability::visible_if(
                cx.player.only_watches() && ACTIONS.iter().any(|id| cx.screen.allowed.allows(id)),
            ),
            None => Availability::Enabled,
        }
    }

    fn run(self, state: &mut State, player: &mut Player, screen: &mut Screen) {
        match self.action() {
            Some(_) if self == Command::LineUpTimers => player.align_timers(),
            Some(action) => player.act(action),
            None if matches!(self, Command::MoreToggled(_)) => {}
            None => player.end_demonstration(),
        }
        match self {
            Command::TryYourself => {
                player.shows.moment = false;
                screen.focus(Focus::Control("send"));
            }
            Command::MoreToggled(is_open) => state.is_more_open = is_open,
            Command::StartAgain => {
                // Free play waits at the beginning, unless the visitor has no way to start it.
                let plays_on = player.is_playing() && player.is_free_play() && !screen.allowed.allows("play");
                player.start_again();
                if plays_on {
                    player.set_playing(true);
                }
            }
            Command::NewSeed => screen.effects.push(SideEffect::RandomSeed),
            Command::Start(seed) => player.start(seed),
            Command::Resize(servers) => player.begin_with_servers(servers),
            Command::CarryOut(mut request) => {
                request.lock(|statement| screen.allowed.lock_of_statement(statement));
                request.follow_visitor(|text| player.follow_visitor(text));
                player.enqueue_host_request(request);
            }
            _ => {}
        }
    }
}
