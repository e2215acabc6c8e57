//! Actions on servers, messages and the cluster: when they are available, and what they do.

use raft::{ClientId, Role};
use sim::{
    ClusterAction, Interception, LinkAction, MessageAction, MessageId, MessagePattern, Operation,
    ServerAction,
};

use super::TestAction;
use crate::features::message::NO_MESSAGE;
use crate::features::prelude::*;
use crate::features::server::{NO_SERVER, ServerSetting};
use crate::features::shared::options::Options;
use crate::features::*;
use crate::features::{clients, cluster, look, message, server, stage, time};

fn cluster(action: ClusterAction) -> TestAction {
    TestAction::World(sim::Action::Cluster(action))
}

/// A playground, with helpers for setting up a situation and acting on it.
struct Situation(Page);

impl Situation {
    fn new(servers: u8) -> Situation {
        Situation(Page::new(&Options { servers, names_panels: true, ..Options::default() }, 1, Vec::new()))
    }

    /// A cluster with a leader that has committed an entry of its term.
    fn with_leader(servers: u8) -> Situation {
        let mut at = Situation::new(servers);
        at.until(|world| world.leader().is_some());
        at.act(cluster(ClusterAction::Request {
            client: World::VISITOR,
            via: None,
            operation: Operation::parse("set x 1").expect("it is one"),
        }));
        at.until(|world| world.hosts().iter().all(|host| applied(world, host.id()) == 1));
        at
    }

    fn act(&mut self, action: impl Into<TestAction>) {
        action.into().carry_out(&mut self.0);
    }

    fn press(&mut self, command: impl Into<Command>) -> &mut Situation {
        let command = command.into();
        assert_eq!(self.why_not(&command), None, "{command:?}");
        self.act(command);
        self
    }

    fn select(&mut self, server: ServerId) -> &mut Situation {
        self.act(Command::Look(look::Command::Select(server)));
        self
    }

    fn until(&mut self, holds: impl Fn(&World) -> bool) {
        for _ in 0..5_000 {
            if holds(self.0.player.world()) {
                return;
            }
            self.act(Command::Time(time::Command::NextEvent));
        }
        panic!("it does not come to that");
    }

    fn why_not(&self, command: impl Into<Command>) -> Option<String> {
        self.0.view_context().checked(command).1.map(Unavailable::sentence)
    }

    fn world(&self) -> &World {
        self.0.player.world()
    }

    fn leader(&self) -> ServerId {
        self.world().leader().expect("there is a leader")
    }

    fn follower(&self) -> ServerId {
        let leader = self.leader();
        self.world().hosts().iter().map(sim::Host::id).rfind(|id| *id != leader).expect("not alone")
    }

    /// Sends a request, and selects an `AppendEntries` message from the leader that carries entries.
    fn choose_entries(&mut self) -> MessageId {
        self.act(Command::Stage(stage::Command::Send));
        let carries = |packet: &sim::Packet| {
            packet.is(sim::MessageKind::AppendEntries) && !packet.is(sim::MessageKind::Heartbeat)
        };
        self.until(|world| world.flights().any(|(_, flight)| carries(&flight.packet)));
        let found = self.world().flights().find(|(_, flight)| carries(&flight.packet)).map(|(id, _)| id);
        let id = found.expect("it was there just now");
        self.act(Command::Look(look::Command::SelectMessage(id)));
        id
    }
}

fn applied(world: &World, server: ServerId) -> u64 {
    world.server(server).map_or(0, |server| server.state().last_applied().0)
}

#[test]
fn each_unavailable_control_gives_its_reason() {
    use server::Command::*;
    // For each control, a part of the reason why it is unavailable; empty if it is available.
    let check = |name: &str, situation: &Situation, expected: &[(server::Command, &str)]| {
        for (control, why) in expected {
            let told = situation.why_not(control.clone()).unwrap_or_default();
            let fits = if why.is_empty() { told.is_empty() } else { told.contains(*why) };
            assert!(fits, "{name}, {control:?}: “{told}” and not “{why}”");
        }
    };
    let mut at = Situation::with_leader(3);
    check(
        "nothing is selected",
        &at,
        &[
            (server::Command::Do(ServerAction::TimeOut), NO_SERVER),
            (server::Command::Do(ServerAction::Crash), NO_SERVER),
            (server::Command::Do(ServerAction::Restart), NO_SERVER),
            (server::Command::Do(ServerAction::Pause), NO_SERVER),
            (CutOff, NO_SERVER),
            (Read, NO_SERVER),
            (HandOver, NO_SERVER),
            (server::Command::Do(ServerAction::Compact), NO_SERVER),
            (server::Command::Do(ServerAction::WipeDisk), NO_SERVER),
            (Set(ServerSetting::Clock), NO_SERVER),
            (Request, ""),
        ],
    );
    let (leader, follower) = (at.leader(), at.follower());
    at.select(leader);
    check(
        "the leader",
        &at,
        &[
            (server::Command::Do(ServerAction::TimeOut), "leaders have no election timer"),
            (server::Command::Do(ServerAction::Crash), ""),
            (server::Command::Do(ServerAction::Restart), "is running"),
            (server::Command::Do(ServerAction::Pause), ""),
            (server::Command::Do(ServerAction::Resume), "is not paused"),
            (CutOff, ""),
            (Reconnect, "Nothing would change"),
            (Request, ""),
            (Read, ""),
            (HandOver, "It is already the leader"),
            (server::Command::Do(ServerAction::Compact), ""),
            (server::Command::Do(ServerAction::CrashSynced), ""),
            (server::Command::Do(ServerAction::CrashTorn), "is not writing"),
            (server::Command::Do(ServerAction::CrashLossy), ""),
            (server::Command::Do(ServerAction::WipeDisk), "is running"),
            (Set(ServerSetting::Clock), "Type a value first"),
        ],
    );
    at.select(follower);
    check(
        "a follower",
        &at,
        &[
            (server::Command::Do(ServerAction::TimeOut), ""),
            (HandOver, ""),
            (server::Command::Do(ServerAction::Pause), ""),
            (server::Command::Do(ServerAction::Compact), ""),
        ],
    );
    at.press(HandOver);
    check("while the leader hands over", &at, &[(HandOver, "It is already transferring leadership to")]);
    at.press(server::Command::Do(ServerAction::Pause));
    check(
        "a paused follower",
        &at,
        &[
            (server::Command::Do(ServerAction::TimeOut), "is paused: resume it first"),
            (server::Command::Do(ServerAction::Crash), ""),
            (server::Command::Do(ServerAction::Pause), "is paused"),
            (server::Command::Do(ServerAction::Resume), ""),
            (server::Command::Do(ServerAction::Compact), "is paused"),
        ],
    );
    at.press(server::Command::Do(ServerAction::Crash));
    check(
        "a crashed follower",
        &at,
        &[
            (server::Command::Do(ServerAction::TimeOut), "has crashed: restart it first"),
            (server::Command::Do(ServerAction::Crash), "has crashed"),
            (server::Command::Do(ServerAction::Restart), ""),
            (server::Command::Do(ServerAction::Pause), "has crashed"),
            (server::Command::Do(ServerAction::Resume), "has crashed"),
            (CutOff, ""),
            (server::Command::Do(ServerAction::Compact), "has crashed"),
            (server::Command::Do(ServerAction::CrashSynced), "has crashed"),
            (server::Command::Do(ServerAction::CrashTorn), "has crashed"),
            (server::Command::Do(ServerAction::WipeDisk), ""),
            (Request, ""),
        ],
    );
    at.act(Command::Server(server::Command::TypeRequest("put x".to_owned())));
    check("a request that is none", &at, &[(Request, "Fix the request"), (Read, "Fix the request")]);
}

#[test]
fn each_server_control_works() {
    use server::Command::*;
    let mut at = Situation::with_leader(3);
    let (leader, follower) = (at.leader(), at.follower());
    let host = |at: &Situation| at.world().host(follower).expect("it is there").clone();

    at.select(follower).press(server::Command::Do(ServerAction::Compact));
    assert_eq!(host(&at).snapshot().map(raft::Snapshot::index), Some(host(&at).log().base_index()));
    at.press(server::Command::Do(ServerAction::Pause));
    assert!(host(&at).is_paused());
    at.press(server::Command::Do(ServerAction::Resume));
    assert!(!host(&at).is_paused());
    at.press(CutOff);
    assert!(at.world().link(leader, follower).cut && at.world().link(follower, leader).cut);
    assert!(!at.world().link(leader, other(leader, follower)).cut, "the others reach each other");
    assert_eq!(at.why_not(CutOff).as_deref(), Some("Nothing would change"));
    at.press(Reconnect);
    assert!(!at.world().link(leader, follower).cut && !at.world().link(follower, leader).cut);

    at.act(Command::Server(server::Command::Type(ServerSetting::Clock, "150".to_owned())));
    at.press(Set(ServerSetting::Clock));
    assert_eq!(
        (host(&at).clock_rate().get(), at.why_not(Set(ServerSetting::Clock)).as_deref()),
        (1_500, Some("Type a value first"))
    );
    at.act(Command::Server(server::Command::Type(ServerSetting::Disk, "40".to_owned())));
    at.press(Set(ServerSetting::Disk));
    assert_eq!(host(&at).disk_latency(), Some(sim::Span::millis(40, 40)));

    at.press(server::Command::Do(ServerAction::TimeOut));
    assert!(matches!(host(&at).server().map(raft::Server::role), Some(Role::Candidate(_))));
    let term = host(&at).term();
    assert!(host(&at).disk().held().current_term < term, "its disk is slow");
    at.press(server::Command::Do(ServerAction::CrashSynced));
    assert_eq!(
        (host(&at).server().is_none(), host(&at).term()),
        (true, term),
        "what was being written is kept"
    );
    at.press(server::Command::Do(ServerAction::Restart));
    assert_eq!(host(&at).term(), term);
    at.press(server::Command::Do(ServerAction::TimeOut)).press(server::Command::Do(ServerAction::Crash));
    assert_eq!(host(&at).term(), term, "what was being written is lost");
    at.press(server::Command::Do(ServerAction::WipeDisk));
    assert_eq!((host(&at).term(), host(&at).log().is_empty()), (raft::Term::ZERO, true));
    at.press(server::Command::Do(ServerAction::Restart))
        .press(server::Command::Do(ServerAction::TimeOut))
        .press(server::Command::Do(ServerAction::CrashTorn));
    assert!(host(&at).disk().torn().is_some());
}

#[test]
fn a_lossy_disk_loses_confirmed_writes() {
    let mut at = Situation::with_leader(3);
    let leader = at.leader();
    let last = |at: &Situation| at.world().host(leader).expect("it is there").log().last_index().0;
    assert_eq!(last(&at), 1);
    at.select(leader).press(server::Command::Do(ServerAction::CrashLossy));
    assert_eq!(last(&at), 0);
}

#[test]
fn leadership_is_transferred_to_the_selected_server() {
    let mut at = Situation::with_leader(3);
    let follower = at.follower();
    at.select(follower).press(server::Command::HandOver);
    at.until(|world| world.leader() == Some(follower));
}

#[test]
fn a_read_uses_the_key_of_the_request() {
    let mut at = Situation::with_leader(3);
    let leader = at.leader();
    at.act(Command::Server(server::Command::TypeRequest("set x 9".to_owned())));
    at.select(leader).press(server::Command::Read);
    let asked: Vec<_> =
        at.0.player.receipts()[1..].iter().map(|read| (read.server, read.operation.to_string())).collect();
    assert_eq!(asked, [(leader, "get x".to_owned())]);
    assert_eq!(at.0.player.request.text, "set x 9", "and the request stays as it is");
}

#[test]
fn a_request_uses_the_selected_client() {
    let mut at = Situation::with_leader(3);
    at.act(Command::Clients(clients::Command::As(ClientId(7))));
    at.press(server::Command::Request);
    assert!(at.world().clients().iter().any(|client| client.id() == ClientId(7) && client.call().is_some()));
    at.press(cluster::Command::GiveUp(ClientId(7)));
    assert_eq!(
        at.why_not(cluster::Command::GiveUp(ClientId(7))).as_deref(),
        Some("Client C7 is not waiting for an answer")
    );
}

#[test]
fn each_message_control_works() {
    let mut at = Situation::with_leader(3);
    assert_eq!(at.why_not(message::Command::Do(MessageAction::Deliver)).as_deref(), Some(NO_MESSAGE));
    let id = at.choose_entries();
    let flight = |at: &Situation| at.world().flight(id).cloned();
    let before = flight(&at).expect("in flight");
    at.press(message::Command::DELAY);
    assert_eq!(
        flight(&at).map(|flight| flight.arrives),
        Some(before.arrives + crate::features::message::EXTRA_DELAY)
    );
    assert!(
        at.why_not(message::Command::Do(MessageAction::Release))
            .is_some_and(|why| why.contains("is not held"))
    );
    at.press(message::Command::Do(MessageAction::Hold));
    assert_eq!(flight(&at).and_then(|flight| flight.held), Some(at.world().now()));
    assert!(
        at.why_not(message::Command::Do(MessageAction::Hold))
            .is_some_and(|why| why.contains("is already held"))
    );
    at.press(message::Command::Do(MessageAction::Release));
    assert_eq!(flight(&at).and_then(|flight| flight.held), None);
    let copies =
        |at: &Situation| at.world().flights().filter(|(_, flight)| flight.packet == before.packet).count();
    at.press(message::Command::Do(MessageAction::Duplicate));
    assert_eq!(copies(&at), 2);
    at.press(message::Command::Do(MessageAction::Drop));
    assert_eq!((copies(&at), at.0.player.selection()), (1, None));
    let id = at.choose_entries();
    let sim::Endpoint::Server(to) = at.world().flight(id).expect("in flight").packet.to() else {
        panic!("a leader sends entries to servers");
    };
    let log = |at: &Situation| at.world().host(to).expect("it is there").log().last_index();
    let held = log(&at);
    at.press(message::Command::Do(MessageAction::Deliver));
    assert_eq!((log(&at), at.0.player.selection()), (held.next(), None));
}

#[test]
fn a_message_for_a_paused_server_cannot_be_delivered() {
    let mut at = Situation::with_leader(2);
    let follower = at.follower();
    at.choose_entries();
    at.act(TestAction::World(sim::Action::Server(follower, sim::ServerAction::Pause)));
    let why = format!("{follower} is paused: resume it first");
    assert_eq!(at.why_not(message::Command::Do(MessageAction::Deliver)), Some(why));
}

#[test]
fn messages_can_be_selected_in_both_directions() {
    let mut at = Situation::with_leader(5);
    at.until(|world| 3 <= world.flights().count());
    let ids: Vec<MessageId> = at.world().flights().map(|(id, _)| id).collect();
    let mut walk = |key: &str| {
        at.act(at.0.key(key).expect("the key does something"));
        match at.0.player.selection() {
            Some(Selected::Message(id)) => id,
            _ => panic!("a message is chosen"),
        }
    };
    let last = ids.len() - 1;
    assert_eq!(
        ["m", "m", "M", "M", "m", "M"].map(&mut walk),
        [0, 1, 0, last, 0, last].map(|index| ids[index])
    );
}

#[test]
fn members_are_added_promoted_demoted_replaced_and_removed() {
    use cluster::Command::*;
    let mut at = Situation::with_leader(3);
    let [s2, s3, s4, s5] = [2, 3, 4, 5].map(ServerId::new);
    let committed = |at: &mut Situation| {
        at.until(|world| {
            let leader = world.leader().and_then(|leader| world.server(leader));
            leader.is_some_and(|leader| {
                let state = leader.state();
                state.log().membership_index() <= state.commit_index() && !state.membership().is_joint()
            })
        });
        player::servers::membership(at.world())
    };
    let is = |voters: &[u8], learners: &[u8]| {
        let set = |numbers: &[u8]| numbers.iter().map(|number| ServerId::new(*number)).collect::<ServerSet>();
        raft::Membership { learners: set(learners), ..raft::Membership::of(set(voters)) }
    };
    assert!(at.why_not(AddVoter(s5)).is_some_and(|why| why.contains("next free number")));
    at.press(AddLearner(s4));
    let why = at.why_not(AddLearner(s5)).expect("one change at a time");
    assert!(why.contains("would reject") && why.contains("Wait until it is"), "{why}");
    assert_eq!(committed(&mut at), is(&[1, 2, 3], &[4]));
    at.until(|world| applied(world, s4) == applied(world, world.leader().expect("there is a leader")));
    at.until(|world| world.flights().next().is_none());
    at.press(Promote(s4));
    assert_eq!(committed(&mut at), is(&[1, 2, 3, 4], &[]));
    let victim = if at.leader() == s2 { s3 } else { s2 };
    at.press(Demote(victim));
    assert!(committed(&mut at).learners.contains(victim));
    at.press(Remove(victim));
    assert!(!committed(&mut at).all().contains(victim));

    assert!(at.why_not(members::Command::ReplaceVoters).is_some_and(|why| why.contains("nothing to change")));
    let stays = at.leader();
    for server in
        at.0.state::<members::State>().chosen_voters(&at.0.player).iter().filter(|server| *server != stays)
    {
        at.act(members::Command::ChooseVoter(server));
    }
    for server in [victim, s5] {
        at.act(members::Command::ChooseVoter(server));
    }
    at.press(members::Command::ReplaceVoters);
    assert!(player::servers::membership(at.world()).is_joint());
    let expected: ServerSet = [stays, victim, s5].into_iter().collect();
    assert_eq!(committed(&mut at).voters, expected);
    assert_eq!(
        at.0.state::<members::State>().chosen_voters(&at.0.player),
        expected,
        "the choice begins anew"
    );
    let alone = Situation::with_leader(1);
    assert!(alone.why_not(Remove(ServerId::new(1))).is_some_and(|why| why.contains("Keep at least one")));
}

#[test]
fn election_timers_are_staggered_and_aligned() {
    let deadlines = |at: &Situation| -> Vec<_> {
        let times = at.world().hosts().iter().filter_map(|host| host.server()?.deadline());
        let mut times: Vec<_> = times.collect();
        times.dedup();
        times
    };
    let mut at = Situation::new(5);
    at.press(cluster::Command::LineUpTimers);
    assert_eq!(deadlines(&at).len(), 1);
    at.press(cluster::Command::SpreadTimers);
    assert_eq!(deadlines(&at).len(), 5);
}

#[test]
fn a_message_rule_can_be_removed() {
    let mut at = Situation::new(3);
    let pattern = MessagePattern::default();
    assert!(
        at.why_not(cluster::Command::EndRule(pattern))
            .is_some_and(|why| why.contains("no such intercept rule"))
    );
    at.act(cluster(ClusterAction::Intercept(pattern, Interception::Hold)));
    at.press(cluster::Command::EndRule(pattern));
    assert_eq!(at.world().rules(), []);
}

#[test]
fn only_links_of_the_selected_server_are_healed() {
    let mut at = Situation::with_leader(3);
    let (leader, follower) = (at.leader(), at.follower());
    let third = other(leader, follower);
    let links = sim::Links {
        from: [leader].into_iter().collect(),
        to: [third].into_iter().collect(),
        both_ways: true,
    };
    at.act(TestAction::World(sim::Action::Links(links, LinkAction::Cut)));
    at.select(follower);
    assert_eq!(at.why_not(server::Command::Reconnect).as_deref(), Some("Nothing would change"));
    at.select(third).press(server::Command::Reconnect);
    assert!(!at.world().link(leader, third).cut);
}

/// The remaining server in a cluster of three, given the other two.
fn other(one: ServerId, two: ServerId) -> ServerId {
    ServerId::new(6 - one.number() - two.number())
}
