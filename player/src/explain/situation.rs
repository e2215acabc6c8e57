//! The overall state of the cluster, as a headline and a detail line. It is computed from the run's current state, so it is the same no
//! matter how the visitor reached this moment.

use language::{tr, translated};
use raft::{LogIndex, ServerId, ServerSet, Term};
use sim::{Host, Status, World};

use crate::servers::{all_servers, available, can_elect, has_quorum, is_any_cut, listeners, sides};
use crate::text;

/// The most important fact about a cluster.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Situation {
    /// Too few servers are running to form a majority. The fields are the number of running servers and the total number of servers.
    TooFew(u32, u32),
    /// A majority of the servers is running, but no side of the partition has a majority.
    NoMajoritySide,
    /// An old leader hasn't heard about a newer leader. The fields are the old leader, the new leader and the new leader's term.
    TwoLeaders(ServerId, ServerId, Term),
    /// These candidates can reach a majority, and their terms are later than the term of any leader.
    Election(ServerSet),
    /// The leader is paused.
    PausedLeader(ServerId),
    /// The leader's side of the partition has no majority.
    Outnumbered(ServerId),
    /// The leader's messages reach a majority, but too few answers can come back.
    Unanswered(ServerId),
    /// The leader's side of the partition has a majority, but the leader's messages don't reach a majority.
    Unheard(ServerId),
    /// There is no leader. The field is the set of crashed servers.
    NoLeader(ServerSet),
    /// The cluster has a working leader. The fields are the leader, its term, and a further remark. If the network is partitioned, the
    /// leader's side has a majority.
    Led(ServerId, Term, Remark),
}

/// An additional fact about a cluster that has a working leader.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Remark {
    /// This follower can hear the leader, and its entry at this index conflicts with the leader's entry (§5.3).
    Conflict(ServerId, LogIndex),
    /// This follower can hear the leader, and lacks entries that are committed.
    Behind(ServerId),
    /// This follower has lost entries that it had already acknowledged, so the current leader never resends them.
    Forgetful(ServerId),
    /// This follower has entries, but its commit index is still 0, although the leader's commit index isn't.
    Unaware(ServerId),
    /// These servers have crashed.
    Crashed(ServerSet),
    /// A link is cut.
    Cut,
    /// The leader is the only server, so it sends no heartbeats.
    Alone,
    /// Nothing is wrong.
    None,
}

impl Situation {
    /// The situation now.
    pub fn of(world: &World) -> Situation {
        let all = all_servers(world);
        let with = |status| world.hosts().iter().filter(move |host| host.status() == status);
        let has_majority = |host: &Host| has_quorum(world, scenario::connected_with(world, host.id()));
        let leader = world.leader().and_then(|leader| world.host(leader));
        let is_ahead = |host: &&Host| {
            !host.is_paused() && leader.is_none_or(|leader| leader.term() < host.term()) && has_majority(host)
        };
        let candidates: ServerSet = with(Status::Candidate).filter(is_ahead).map(Host::id).collect();
        let crashed: ServerSet = with(Status::Crashed).map(Host::id).collect();
        let stale = |leader: &Host| with(Status::Leader).find(|other| other.term() < leader.term());
        match leader {
            _ if !has_quorum(world, all) => Situation::TooFew(available(world, all).len(), all.len()),
            _ if !can_elect(world) => Situation::NoMajoritySide,
            Some(new) if let Some(old) = stale(new) => Situation::TwoLeaders(old.id(), new.id(), new.term()),
            _ if !candidates.is_empty() => Situation::Election(candidates),
            Some(leader) if leader.is_paused() => Situation::PausedLeader(leader.id()),
            Some(leader) if !has_majority(leader) => Situation::Outnumbered(leader.id()),
            Some(leader) if !leader.membership().is_quorum(listeners(world, leader.id())) => {
                Situation::Unheard(leader.id())
            }
            Some(leader) if !world.reaches_majority(leader.id()) => Situation::Unanswered(leader.id()),
            Some(leader) => Situation::Led(leader.id(), leader.term(), remark(leader, crashed, world)),
            None => Situation::NoLeader(crashed),
        }
    }

    /// The situation as a short sentence, without a final period.
    pub fn headline(self) -> String {
        match self {
            Situation::TooFew(0, _) => tr!("No server is running"),
            Situation::TooFew(1, all) => tr!("Only 1 of {all} servers is running"),
            Situation::TooFew(running, all) => tr!("Only {running} of {all} servers are running"),
            Situation::NoMajoritySide => tr!("No side of the split has a majority"),
            Situation::TwoLeaders(old, new, _) => tr!("{old} and {new} both think they lead"),
            Situation::Election(candidates) if candidates.len() == 1 => {
                tr!("{} asks for votes", text::servers(candidates))
            }
            Situation::Election(candidates) => tr!("{} ask for votes", text::servers(candidates)),
            Situation::PausedLeader(leader) => tr!("The leader {leader} is paused"),
            Situation::Outnumbered(leader) => tr!("{leader} leads, but can't reach a majority"),
            Situation::Unanswered(leader) => tr!("{leader} leads, but can't hear a majority"),
            Situation::Unheard(leader) => tr!("{leader} leads, but no majority can hear it"),
            Situation::NoLeader(_) => tr!("There is no leader"),
            Situation::Led(leader, term, _) => tr!("{} leads term {}", leader, term),
        }
    }

    /// The line below the headline: a consequence of the situation, or the next most important fact.
    pub fn detail(self) -> String {
        let timers = || tr!("The first server whose timer runs out asks for votes.");
        match self {
            Situation::TooFew(0, _) => tr!("A crash alone erases memory, but not the disk."),
            Situation::TooFew(..) => tr!("Without a majority, no new write gets through."),
            Situation::NoMajoritySide => {
                tr!("No new write gets through until one side has a majority of the servers running.")
            }
            Situation::TwoLeaders(old, new, term) => {
                tr!("{old} hasn't heard that {new} now leads term {term}.")
            }
            Situation::Election(candidates) if candidates.len() == 1 => {
                tr!("A candidate needs votes from a majority to become the leader.")
            }
            Situation::Election(_) => tr!("If the votes split, they try again."),
            Situation::PausedLeader(_) | Situation::Unheard(_) => timers(),
            Situation::Unanswered(_) => tr!(
                "The followers still hear the leader, so they don't replace it. But it can't commit without their replies."
            ),
            Situation::Outnumbered(_) => tr!("The larger side will elect its own leader."),
            Situation::NoLeader(crashed) => have_crashed(crashed) + &timers(),
            Situation::Led(leader, _, Remark::Conflict(follower, index)) => {
                tr!("{follower}'s entry {index} differs from {leader}'s, so it gets overwritten.")
            }
            Situation::Led(leader, _, Remark::Behind(follower)) => {
                tr!("{follower} is behind, so {leader} is updating its log.")
            }
            Situation::Led(_, _, Remark::Unaware(follower)) => {
                tr!("{follower} doesn't know what is committed until the leader tells it.")
            }
            Situation::Led(leader, _, Remark::Forgetful(follower)) => tr!(
                "{follower} lost entries that it had confirmed. {leader} won't resend them, but a new leader would."
            ),
            Situation::Led(_, _, Remark::Crashed(crashed)) => {
                have_crashed(crashed) + &tr!("The others are still a majority.")
            }
            Situation::Led(_, _, Remark::Cut) => tr!("Some links are cut, but its side has a majority."),
            Situation::Led(_, _, Remark::Alone) => tr!("A single server is its own majority."),
            Situation::Led(_, _, Remark::None) => {
                tr!("The gray dots are heartbeats. What if the leader crashes?")
            }
        }
    }
}

/// Describes only which servers are running and which lead. Lessons use this text, because stating the consequences would give away the
/// answers to their questions.
pub fn roles(world: &World) -> String {
    let split = if sides(world).is_empty() { "" } else { translated("The network is split. ") };
    crashes(world) + split + &candidates_in_words(world).unwrap_or_else(|| leaders_in_words(world))
}

/// Who has crashed, which links are cut, who leads and who asks for votes, for a reader who can't see the picture.
pub fn roles_and_links(world: &World) -> String {
    let sentences = [cuts_in_words(world), Some(leaders_in_words(world)), candidates_in_words(world)];
    crashes(world) + &sentences.into_iter().flatten().collect::<Vec<_>>().join(language::gap())
}

/// A sentence that lists the sides of a network partition or, without a partition, the cut links. `None` if no link is cut.
pub fn cuts_in_words(world: &World) -> Option<String> {
    if let [first, others @ ..] = &sides(world)[..] {
        let mut words = tr!("The network is split. One side has {}.", text::servers(*first));
        for side in others {
            words += language::gap();
            words += &tr!("Another side has {}.", text::servers(*side));
        }
        return Some(words);
    }
    let mut links = Vec::new();
    for (from, to) in crate::servers::cut(world) {
        if !world.link(to, from).cut {
            links.push(tr!("from {from} to {to}"));
        } else if from < to {
            links.push(tr!("between {from} and {to}"));
        }
    }
    (!links.is_empty()).then(|| tr!("Cut links: {}.", links.join(translated("; "))))
}

/// A sentence that names the leaders. Empty if there is only one server, because a single server needs no leader.
pub fn leaders_in_words(world: &World) -> String {
    let leaders = world.servers_where(&|host| host.status() == Status::Leader);
    match leaders.len() {
        _ if world.hosts().len() == 1 => String::new(),
        0 => tr!("There is no leader."),
        1 => tr!("{} is the leader.", text::servers(leaders)),
        _ => tr!("{} are leaders.", text::servers(leaders)),
    }
}

/// Who asks for votes, if any server does.
pub fn candidates_in_words(world: &World) -> Option<String> {
    let candidates = world.servers_where(&|host| host.status() == Status::Candidate);
    (!candidates.is_empty() && 1 < world.hosts().len())
        .then(|| tr!("{}.", Situation::Election(candidates).headline()))
}

fn crashes(world: &World) -> String {
    have_crashed(world.servers_where(&|host| host.status() == Status::Crashed))
}

/// A sentence that names the crashed servers. It ends with the language's sentence separator (a space in English), so that more text can be
/// appended. Empty if `servers` is empty.
pub(crate) fn have_crashed(servers: ServerSet) -> String {
    match (servers.len(), text::servers(servers)) {
        (0, _) => String::new(),
        (1, server) => tr!("{server} has crashed.") + language::gap(),
        (_, servers) => tr!("{servers} have crashed.") + language::gap(),
    }
}

/// Whether a follower has lost entries that it had acknowledged: its log ends before the leader's matchIndex for it. A matchIndex never
/// decreases (Figure 2).
pub(crate) fn has_forgotten(follower: &Host, leader: &Host) -> bool {
    let mut followers = leader.leading().into_iter().flat_map(|(_, leader)| leader.followers());
    followers.any(|(id, progress)| id == follower.id() && progress.match_index > follower.log().last_index())
}

fn remark(leader: &Host, crashed: ServerSet, world: &World) -> Remark {
    // A follower that lacks just one committed entry doesn't count as behind, because that entry is only in flight.
    let lacks_entries = |host: &&Host| host.log().last_index().0 + 1 < leader.last_commit_index().0;
    let is_served = |host: &&Host| {
        let (one, other) = (leader.id(), host.id());
        host.server().is_some()
            && !host.is_paused()
            && leader.membership().all().contains(other)
            && !world.link(one, other).cut
            && !world.link(other, one).cut
    };
    let is_unaware = |host: &&Host| {
        !host.log().is_empty() && host.last_commit_index().0 == 0 && leader.last_commit_index().0 != 0
    };
    let conflict = |host: &Host| {
        let mut open = (host.last_commit_index().0 + 1..=host.log().last_index().0).map(LogIndex);
        let differs = |index: &LogIndex| {
            host.log().term_at(*index).zip(leader.log().term_at(*index)).is_some_and(|(own, led)| own != led)
        };
        Some(Remark::Conflict(host.id(), open.find(differs)?))
    };
    match world.hosts().iter().filter(lacks_entries).find(is_served) {
        _ if let Some(follower) =
            world.hosts().iter().filter(is_served).find(|host| has_forgotten(host, leader)) =>
        {
            Remark::Forgetful(follower.id())
        }
        _ if let Some(conflict) = world.hosts().iter().filter(is_served).find_map(conflict) => conflict,
        _ if let Some(follower) = world.hosts().iter().filter(is_unaware).find(is_served) => {
            Remark::Unaware(follower.id())
        }
        Some(follower) => Remark::Behind(follower.id()),
        None if !sides(world).is_empty() => Remark::Cut,
        None if !crashed.is_empty() => Remark::Crashed(crashed),
        None if is_any_cut(world) => Remark::Cut,
        None if world.hosts().len() == 1 => Remark::Alone,
        None => Remark::None,
    }
}

#[cfg(test)]
mod tests {
    use experiment::Experiment;
    use raft::{Dice, Duration, Time};
    use scenario::Scenario;
    use sim::{Action, ClusterAction, LinkAction, Links, Operation, ServerAction, Setup};

    use super::*;

    /// The world after some statements, in a cluster of five that S1 leads.
    fn after(statements: &str) -> World {
        let text = format!("servers 5\nseed 1\nelect S1\nwait 100ms\n{}", statements.replace("; ", "\n"));
        let mut run = Experiment::new(Scenario::parse(&text).unwrap()).unwrap();
        run.run(Time::from_micros(60_000_000), 100_000, |run| run.director().has_ended());
        assert!(
            run.director().has_ended() && run.failures().is_empty(),
            "{statements}: {:?}",
            run.failures()
        );
        run.world().clone()
    }

    #[test]
    fn the_headline_has_the_most_important_fact() {
        let write = "request set x 1; until C1 answered";
        for (statements, beginning) in [
            ("wait 1ms", "S1 leads term 1. The gray dots"),
            ("crash S2", "S1 leads term 1. S2 has crashed. The others are still a majority."),
            ("crash S1", "There is no leader. S1 has crashed. The first"),
            ("crash S1; timeout S3", "S3 asks for votes."),
            ("crash S1; timeout S3; timeout S4", "S3 and S4 ask for votes."),
            ("crash S2 S3 S4", "Only 2 of 5 servers are running."),
            ("pause S1", "The leader S1 is paused."),
            ("partition S1 S2 | S3 S4 S5", "S1 leads, but can't reach a majority."),
            (
                "partition S1 S2 | S3 S4 S5; elect S3",
                "S1 and S3 both think they lead. S1 hasn't heard that S3 now leads term 2.",
            ),
            ("partition S1 S2 | S3 S4 | S5", "No side of the split has a majority."),
            ("partition S1 S2 S3 | S4 S5; timeout S5", "S1 leads term 1. Some links are cut"),
            (
                &format!("{write}; wait 100ms; crash S2; restart S2"),
                "S1 leads term 1. S2 doesn't know what is committed",
            ),
            (
                &format!("{write}; wait 100ms; crash S2; wipe S2; restart S2"),
                "S1 leads term 1. S2 lost entries",
            ),
            ("cut S2 S3 S4 -> S1", "S1 leads, but can't hear a majority."),
            ("cut S1 -> S2 S3 S4", "S1 leads, but no majority can hear it."),
            (
                "partition S1 | S2 S3 S4 S5; request C2 S1 set y 1; elect S3; request C1 S3 set x 1; until C1 answered; \
                 crash S1; heal; restart S1",
                "S3 leads term 2. S1's entry 1 differs from S3's, so it gets overwritten.",
            ),
            (&format!("crash S2; {write}; {write}; restart S2"), "S1 leads term 1. S2 is behind"),
        ] {
            let world = after(statements);
            let situation = Situation::of(&world);
            let lines = format!("{}. {}", situation.headline(), situation.detail());
            assert!(lines.starts_with(beginning), "{statements}: {lines}");
            if let Situation::Led(leader, _, remark) = situation {
                assert!(is_true_remark(remark, leader, &world), "{statements}");
                assert_eq!(
                    is_true_remark(remark, leader, &after("wait 1ms")),
                    remark == Remark::None,
                    "{statements}"
                );
            }
        }
    }

    /// Whether a remark is true now, and whether its prediction comes true if there are no further faults.
    fn is_true_remark(remark: Remark, leader: ServerId, world: &World) -> bool {
        let mut later = world.clone();
        later.run_until(world.now() + Duration::from_millis(1_000), &mut Vec::new());
        let (now, then) = (|id| world.host(id).unwrap(), |id| later.host(id).unwrap());
        let (all, committed) = (ServerSet::first(5), now(leader).last_commit_index());
        let crashed: ServerSet = all.iter().filter(|id| world.server(*id).is_none()).collect();
        let has_cut = all.iter().any(|one| all.without(one).iter().any(|other| world.link(one, other).cut));
        match remark {
            Remark::Conflict(follower, index) => {
                let [own, led, last] =
                    [now(follower), now(leader), then(follower)].map(|host| host.log().term_at(index));
                own.is_some() && own != led && last == led
            }
            Remark::Behind(follower) => {
                now(follower).log().last_index() < committed && committed <= then(follower).log().last_index()
            }
            Remark::Unaware(follower) => {
                !now(follower).log().is_empty() && now(follower).last_commit_index() < committed
            }
            Remark::Forgetful(follower) => then(follower).log().last_index() < committed,
            Remark::Crashed(servers) => servers == crashed && (1..=2).contains(&crashed.len()),
            Remark::Cut => has_cut,
            Remark::Alone => world.hosts().len() == 1,
            Remark::None => crashed.is_empty() && !has_cut && world.hosts().len() > 1,
        }
    }

    /// Whether a situation is true, judging by the servers' current roles and by what happens to a new request if there are no further
    /// faults.
    fn is_true(situation: Situation, world: &World) -> bool {
        let is = |server, status| world.host(server).is_some_and(|host| host.status() == status);
        let term = |server| world.host(server).map(Host::term);
        let crashed: ServerSet =
            ServerSet::first(5).iter().filter(|server| is(*server, Status::Crashed)).collect();
        let mut later = world.clone();
        let request = ClusterAction::Request {
            client: World::VISITOR,
            via: None,
            operation: Operation::parse("set x 1").unwrap(),
        };
        later.act(Action::Cluster(request), &mut Vec::new()).unwrap();
        later.run_until(world.now() + Duration::from_millis(4_000), &mut Vec::new());
        let commits = later.highest_commit().0 != 0;
        match situation {
            Situation::TooFew(running, all) => {
                (running, all) == (5 - crashed.len(), 5) && running < 3 && !commits
            }
            Situation::NoMajoritySide => crashed.len() < 3 && !commits,
            Situation::TwoLeaders(old, new, latest) => {
                is(old, Status::Leader)
                    && is(new, Status::Leader)
                    && term(old) < term(new)
                    && term(new) == Some(latest)
            }
            Situation::Election(candidates) => {
                candidates.iter().all(|server| is(server, Status::Candidate)) && later.leader().is_some()
            }
            Situation::PausedLeader(_) | Situation::Unanswered(_) | Situation::Unheard(_) => false,
            Situation::Outnumbered(leader) => {
                is(leader, Status::Leader) && later.leader().is_some_and(|next| next != leader)
            }
            Situation::NoLeader(servers) => {
                servers == crashed && world.leader().is_none() && later.leader().is_some()
            }
            Situation::Led(leader, latest, remark) => {
                let hears = |other: &ServerId| {
                    !crashed.contains(*other) && (*other == leader || !world.link(leader, *other).cut)
                };
                is(leader, Status::Leader)
                    && term(leader) == Some(latest)
                    && 3 <= ServerSet::first(5).iter().filter(hears).count()
                    && is_true_remark(remark, leader, world)
            }
        }
    }

    /// Checks the `Situation` of random runs against an independent oracle (`is_true`). To test the oracle itself, also checks that it
    /// rejects the false claim that a leader on the minority side of a partition has a majority.
    #[test]
    fn each_situation_under_random_faults_is_true_and_a_false_comfort_is_noticed() {
        let (mut kinds, mut noticed) = (Vec::new(), 0);
        for seed in 1..=12 {
            let (mut world, mut dice) = (
                Experiment::bare(Setup { seed, ..Setup::default() }).unwrap().world().clone(),
                Dice::new(seed),
            );
            for _ in 0..25 {
                let [one, other] = [(); 2].map(|()| ServerId::new(1 + dice.below(5) as u8));
                let side = ServerSet::from_iter([world.leader().unwrap_or(one), other]);
                let across = Links { from: side, to: ServerSet::first(5).difference(side), both_ways: true };
                let action = match dice.below(8) {
                    0 | 1 => Action::Server(one, ServerAction::Crash),
                    2..5 => Action::Server(one, ServerAction::Restart),
                    5 => Action::Links(across, LinkAction::Cut),
                    _ => Action::Links(Links::ALL, LinkAction::Heal),
                };
                let _ = world.act(action, &mut Vec::new());
                world.run_until(world.now() + Duration::from_millis(dice.below(400)), &mut Vec::new());
                let situation = Situation::of(&world);
                assert!(is_true(situation, &world), "seed {seed}: {situation:?}");
                if let Situation::Outnumbered(leader) = situation {
                    assert!(!is_true(
                        Situation::Led(leader, world.host(leader).unwrap().term(), Remark::None),
                        &world
                    ));
                    noticed += 1;
                }
                let kind = std::mem::discriminant(&situation);
                kinds.extend((!kinds.contains(&kind)).then_some(kind));
            }
        }
        // Only 7 kinds of situation occur, because this test never pauses a server or cuts a link in only one direction. The test
        // `the_headline_has_the_most_important_fact` covers those cases.
        assert!(0 < noticed && kinds.len() == 7, "{noticed} {kinds:?}");
    }
}
