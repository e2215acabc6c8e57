//! How the cluster stands, in a headline and one more line. It is read from the run, so it is the same however the visitor has
//! reached the moment.

use language::tr;
use raft::{ServerId, ServerSet, Term};
use sim::{Host, Status, World};

use crate::servers::{all_servers, available, can_elect, has_quorum, is_any_cut, reached_from, sides};
use crate::text;

/// The most important fact about a cluster.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Situation {
    /// So many of all servers run, which are no majority.
    TooFew(u32, u32),
    /// A majority runs, but no side of a partition has one.
    NoMajoritySide,
    /// A leader hasn't heard of a later one, which has this term.
    TwoLeaders(ServerId, ServerId, Term),
    /// These candidates can reach a majority, and no leader of a later term exists.
    Election(ServerSet),
    /// The leader is paused.
    PausedLeader(ServerId),
    /// The leader's side has no majority.
    Outnumbered(ServerId),
    /// No server leads, and these have crashed.
    NoLeader(ServerSet),
    /// A server leads this term, and its side has a majority.
    Led(ServerId, Term, Remark),
}

/// What else there is to say about a cluster that works.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Remark {
    /// This follower can hear the leader, and lacks entries that are committed.
    Behind(ServerId),
    /// These servers have crashed.
    Crashed(ServerSet),
    /// A link is cut.
    Cut,
    /// Nothing is wrong.
    None,
}

impl Situation {
    /// The situation now.
    pub fn of(world: &World) -> Situation {
        let all = all_servers(world);
        let with = |status| world.hosts().iter().filter(move |host| host.status() == status);
        let has_majority = |host: &Host| has_quorum(world, reached_from(world, host.id()));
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
            Some(leader) => Situation::Led(leader.id(), leader.term(), remark(leader, crashed, world)),
            None => Situation::NoLeader(crashed),
        }
    }

    /// The fact, without a period.
    pub fn headline(self) -> String {
        match self {
            Situation::TooFew(0, _) => tr!("No server is running"),
            Situation::TooFew(1, all) => tr!("Only 1 of {all} servers is running"),
            Situation::TooFew(running, all) => tr!("Only {running} of {all} servers are running"),
            Situation::NoMajoritySide => tr!("No side of the split has a majority"),
            Situation::TwoLeaders(old, new, _) => tr!("{old} and {new} both think that they lead"),
            Situation::Election(candidates) if candidates.len() == 1 => {
                tr!("{} asks for votes", text::servers(candidates))
            }
            Situation::Election(candidates) => tr!("{} ask for votes", text::servers(candidates)),
            Situation::PausedLeader(leader) => tr!("The leader {leader} is paused"),
            Situation::Outnumbered(leader) => tr!("{leader} leads, but can't reach a majority"),
            Situation::NoLeader(_) => tr!("There is no leader"),
            Situation::Led(leader, term, _) => tr!("{} leads term {}", leader, term),
        }
    }

    /// What follows from it, or the next fact.
    pub fn detail(self) -> String {
        let timers = || tr!("The first server whose timer runs out asks for votes.");
        let have_crashed = |servers: ServerSet| match (servers.len(), text::servers(servers)) {
            (0, _) => String::new(),
            (1, server) => tr!("{server} has crashed.") + language::gap(),
            (_, servers) => tr!("{servers} have crashed.") + language::gap(),
        };
        match self {
            Situation::TooFew(..) => tr!("Without a majority, nothing new is committed."),
            Situation::NoMajoritySide => tr!("Nothing new is committed until the network heals."),
            Situation::TwoLeaders(old, new, term) => {
                tr!("{old} hasn't heard that {new} now leads term {term}.")
            }
            Situation::Election(candidates) if candidates.len() == 1 => {
                tr!("With the votes of a majority, it becomes the leader.")
            }
            Situation::Election(_) => tr!("If the votes split, they try again in the next term."),
            Situation::PausedLeader(_) => timers(),
            Situation::Outnumbered(_) => tr!("The larger side will elect its own leader."),
            Situation::NoLeader(crashed) => have_crashed(crashed) + &timers(),
            Situation::Led(leader, _, Remark::Behind(follower)) => {
                tr!("{follower} is behind, and {leader} brings its log up to date.")
            }
            Situation::Led(_, _, Remark::Crashed(crashed)) => {
                have_crashed(crashed) + &tr!("The others are still a majority.")
            }
            Situation::Led(_, _, Remark::Cut) => tr!("Not all links work, but its side has a majority."),
            Situation::Led(_, _, Remark::None) => {
                tr!("The gray dots are its heartbeats. What if it crashes?")
            }
        }
    }
}

fn remark(leader: &Host, crashed: ServerSet, world: &World) -> Remark {
    // One entry is only on its way.
    let lacks_entries = |host: &&Host| host.log().last_index().0 + 1 < leader.last_commit_index().0;
    let is_served = |host: &&Host| {
        let (one, other) = (leader.id(), host.id());
        host.server().is_some()
            && !host.is_paused()
            && leader.membership().all().contains(other)
            && !world.link(one, other).cut
            && !world.link(other, one).cut
    };
    match world.hosts().iter().filter(lacks_entries).find(is_served) {
        Some(follower) => Remark::Behind(follower.id()),
        None if !sides(world).is_empty() => Remark::Cut,
        None if !crashed.is_empty() => Remark::Crashed(crashed),
        None if is_any_cut(world) => Remark::Cut,
        None => Remark::None,
    }
}

#[cfg(test)]
mod tests {
    use experiment::Experiment;
    use raft::Time;
    use scenario::Scenario;

    use super::*;

    /// Both lines after some statements, in a cluster of five that S1 leads.
    fn after(statements: &str) -> String {
        let text = format!("servers 5\nseed 1\nelect S1\nwait 100ms\n{}", statements.replace("; ", "\n"));
        let mut run = Experiment::new(Scenario::parse(&text).unwrap()).unwrap();
        run.run(Time::from_micros(60_000_000), 100_000, |run| run.director().has_ended());
        assert!(
            run.director().has_ended() && run.failures().is_empty(),
            "{statements}: {:?}",
            run.failures()
        );
        let situation = Situation::of(run.world());
        format!("{}. {}", situation.headline(), situation.detail())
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
                "S1 and S3 both think that they lead. S1 hasn't heard that S3 now leads term 2.",
            ),
            ("partition S1 S2 | S3 S4 | S5", "No side of the split has a majority."),
            ("partition S1 S2 S3 | S4 S5; timeout S5", "S1 leads term 1. Not all links work"),
            (&format!("crash S2; {write}; {write}; restart S2"), "S1 leads term 1. S2 is behind"),
        ] {
            assert!(after(statements).starts_with(beginning), "{statements}: {}", after(statements));
        }
    }
}
