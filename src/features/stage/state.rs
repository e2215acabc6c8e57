//! The state of the cluster in one sentence, without technical words.

use language::translatable;
use language::{gap, tr, translated};
use player::servers::{all_servers, has_quorum, sides};
use raft::{Command, Entry, ServerSet};
use sim::{Client, Host, Operation, Status, World};

use super::plain::values;
use crate::text;

/// What is going on, and what follows from it, in one or two sentences.
pub(crate) fn sentence(world: &World) -> String {
    let hosts = || world.hosts().iter();
    let all = hosts().count();
    let up: ServerSet = hosts().filter(|host| host.server().is_some()).map(Host::id).collect();
    let running = up.len() as usize;
    let asked = asked(world);
    if !has_quorum(world, all_servers(world)) {
        let only = match running {
            _ if all / 2 < running => tr!("Too few servers take part."),
            0 => tr!("All servers have crashed."),
            1 => tr!("Only one of the {} servers is running.", word(all)),
            _ => tr!("Only {} of the {} servers are running.", word(running), word(all)),
        };
        return match (running, asked) {
            (_, Some((_, what))) => {
                tr!("{only} {what} has to wait until more than half are running again.")
            }
            (0, None) => tr!("{only} What they stored is still on their disks."),
            (1, None) => tr!("{only} It can't go on alone."),
            (_, None) if all / 2 < running => tr!("{only} Nothing new can be stored."),
            (_, None) => tr!("{only} That isn't more than half, so nothing new can be stored."),
        };
    }
    let groups = sides(world);
    let is_split = !groups.is_empty();
    let Some(leader) = leader(world) else {
        let problem = match asked {
            Some((_, what)) => tr!("{what} has to wait for a new leader."),
            None => crashed_prefix(world) + translated("There is no leader."),
        };
        return without_leader(world, &groups, &problem);
    };
    let lead = if is_split { translated("The network is split. ") } else { "" };
    if groups.iter().any(|group| group.contains(leader.id()) && !has_quorum(world, *group)) {
        let so = asked.map_or(tr!("it can't store anything new"), |(_, what)| tr!("{what} has to wait"));
        return tr!("{lead}{} leads only the smaller side, so {so}.", leader.id());
    }
    if let Some((client, what)) = asked
        && !has_request(leader, client)
    {
        return match client.asks() == leader.id() {
            true => tr!("{lead}{what} is on its way to {}, the leader.", leader.id()),
            false => {
                tr!("{lead}{what} has to wait until its client finds the new leader, {}.", leader.id())
            }
        };
    }
    let crashed = with(world, Status::Crashed);
    let Some(latest) = latest(world, leader) else {
        return tr!("{lead}{}{}, the leader, takes the requests.", crashed_prefix(world), leader.id());
    };
    if latest.is_sent {
        return format!("{lead}{}", sends(leader, &latest, all));
    }
    let Latest { what, holders, .. } = latest;
    let some = holders.len() as usize;
    match (crashed.is_empty(), some == all) {
        _ if some <= all / 2 && some == 1 => tr!("{lead}{} has stored {what}.", number(some, all)),
        _ if some <= all / 2 => tr!("{lead}{} have stored {what}.", number(some, all)),
        _ if is_split => {
            tr!("{lead}{} can still reach more than half of the servers, so {what} is safe.", leader.id())
        }
        (true, true) if !is_known_to_all(world) => {
            tr!(
                "{what} is safe: all {} servers have stored it. {} will tell the others.",
                word(all),
                leader.id()
            )
        }
        (true, true) => {
            tr!("All {} servers have {what}. {}, the leader, takes the requests.", word(all), leader.id())
        }
        (false, _) if up.difference(holders).is_empty() => {
            tr!("{}The other {} still have {what}.", crashed_prefix(world), word(running))
        }
        _ => tr!("{what} is safe: more than half of the servers have stored it."),
    }
}

/// Only what happens, for lessons: what follows from it answers their questions.
pub(crate) fn event(world: &World) -> String {
    happening(world, leader(world).and_then(|leader| Some((leader, latest(world, leader)?))))
}

/// Only who runs and who leads, for scenarios with names: their clients show how the requests stand.
pub(crate) fn roles(world: &World) -> String {
    if world.hosts().len() == 1 { crashed_prefix(world) } else { happening(world, None) }
}

fn happening(world: &World, sent: Option<(&Host, Latest)>) -> String {
    let split = if sides(world).is_empty() { "" } else { translated("The network is split. ") };
    let (leaders, candidates) = (with(world, Status::Leader), with(world, Status::Candidate));
    let what = match (candidates.iter().next(), sent.filter(|(_, latest)| latest.is_sent)) {
        (Some(candidate), _) => tr!("{candidate} asks the others for their votes."),
        (None, Some((leader, latest))) => sends(leader, &latest, world.hosts().len()),
        (None, None) if leaders.is_empty() => tr!("There is no leader."),
        (None, None) if leaders.len() == 1 => tr!("{} is the leader.", text::servers(leaders)),
        (None, None) => tr!("{} are leaders.", text::servers(leaders)),
    };
    format!("{}{split}{what}", crashed_prefix(world))
}

/// The beginning of a text, if servers have crashed: *S1 and S2 have crashed.*
fn crashed_prefix(world: &World) -> String {
    let crashed = with(world, Status::Crashed);
    let servers = text::servers(crashed);
    match crashed.len() {
        0 => String::new(),
        1 => tr!("{servers} has crashed.") + gap(),
        _ => tr!("{servers} have crashed.") + gap(),
    }
}

fn without_leader(world: &World, groups: &[ServerSet], problem: &str) -> String {
    let candidates = with(world, Status::Candidate);
    if 1 < candidates.len() {
        return [problem, gap(), &tr!("{}.", tr!("{} ask for votes", text::servers(candidates)))].concat();
    }
    match candidates.iter().next() {
        Some(candidate) => tr!("{problem} {candidate} asks the others to vote for it."),
        None if groups.iter().any(|group| has_quorum(world, *group)) => {
            tr!("{problem} The network is split, and only the larger side can choose one.")
        }
        None if !groups.is_empty() => {
            tr!("{problem} The network is split, and no side has more than half of the servers.")
        }
        None => tr!("{problem} The first server whose timer runs out asks the others for their votes."),
    }
}

/// The value that the visitor wanted to set last, as in *x=8*, until more than half of the servers have stored it.
fn asked(world: &World) -> Option<(&Client, String)> {
    let client = world.clients().iter().find(|client| client.id() == World::VISITOR)?;
    let hosts = world.hosts();
    let holders = hosts.iter().filter(|host| has_request(host, client)).count();
    let call = client.call().filter(|_| 2 * holders <= hosts.len()).map(|call| call.operation);
    match client.last_waiting().or(call)? {
        Operation::Set { key, value } => Some((client, format!("{key}={value}"))),
        _ => None,
    }
}

/// Whether a server has stored what the client asks for.
fn has_request(host: &Host, client: &Client) -> bool {
    let serial = client.call().map(|call| call.serial);
    let is_it = |entry: &Entry| match &entry.command {
        Command::Client(command) => command.client == client.id() && Some(command.serial) == serial,
        _ => false,
    };
    host.log().iter().rev().any(is_it)
}

fn sends(leader: &Host, Latest { what, holders, .. }: &Latest, all: usize) -> String {
    let held = number(holders.len() as usize, all);
    let stored =
        if holders.len() == 1 { tr!("{held} has stored it.") } else { tr!("{held} have stored it.") };
    tr!("{} sends {what} to the others. {stored}", leader.id())
}

/// The beginning of a sentence about some of the servers: *Two of five servers*.
fn number(some: usize, all: usize) -> String {
    if some == all {
        return tr!("All {} servers", word(all));
    }
    text::capitalize(&tr!("{} of {} servers", word(some), word(all)))
}

/// Whether the servers agree on what is committed. Until then, some haven't applied the latest value.
fn is_known_to_all(world: &World) -> bool {
    let mut servers = world.hosts().iter().filter_map(Host::server);
    servers.all(|server| server.state().commit_index() == world.highest_commit())
}

/// The servers with this status.
fn with(world: &World, status: Status) -> ServerSet {
    world.hosts().iter().filter(|host| host.status() == status).map(Host::id).collect()
}

/// The latest leader that runs.
fn leader(world: &World) -> Option<&Host> {
    world.host(world.leader()?)
}

/// The latest value of a leader.
struct Latest {
    /// As in *x=8*.
    what: String,
    /// The servers that have stored it.
    holders: ServerSet,
    /// Whether the leader has sent it to the others, and doesn't know yet that it's safe.
    is_sent: bool,
}

fn latest(world: &World, leader: &Host) -> Option<Latest> {
    let what = values(world, leader, false).pop()?.text;
    let is_value = |entry: &&Entry| matches!(entry.command, Command::Client(_));
    let (index, term) = leader.log().iter().rev().find(is_value).map(|entry| (entry.index, entry.term))?;
    let holds = |host: &&Host| host.log().term_at(index) == Some(term);
    let holders = world.hosts().iter().filter(holds).map(Host::id).collect();
    let is_safe = leader.server().is_some_and(|server| index <= server.state().commit_index());
    Some(Latest { what, holders, is_sent: !is_safe && term == leader.term() })
}

fn word(number: usize) -> &'static str {
    const WORDS: [&str; 10] =
        translatable(["none", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine"]);
    WORDS.get(number).map_or(translated("many"), |word| translated(word))
}

#[cfg(test)]
mod tests {
    use raft::ServerId;
    use sim::{ClusterAction, ServerAction};

    use super::*;
    use crate::features::shared::options::Options;
    use crate::features::{Page, stage, time};

    fn act(page: &mut Page, action: sim::Action) -> String {
        page.act(action);
        sentence(page.player.world())
    }

    /// Steps until the sentence says this.
    fn until(page: &mut Page, words: &str) {
        for _ in 0..10_000 {
            if sentence(page.player.world()).contains(words) {
                return;
            }
            page.update(time::Command::NextEvent, &mut Vec::new());
        }
        panic!("it never says “{words}”, but “{}”", sentence(page.player.world()));
    }

    #[test]
    fn two_candidates_are_both_named() {
        let mut page = Page::new(&Options::default(), 1, Vec::new());
        let [_, said] = [4, 5]
            .map(|number| act(&mut page, sim::Action::Server(ServerId::new(number), ServerAction::TimeOut)));
        assert!(said.ends_with(" S4 and S5 ask for votes."), "{said}");
    }

    #[test]
    fn the_sentence_says_what_matters_most() {
        let mut page = Page::new(&Options::default(), 198, Vec::new());
        page.welcome();
        let crash = |number| sim::Action::Server(ServerId::new(number), ServerAction::Crash);
        assert_eq!(
            sentence(page.player.world()),
            "All five servers have x=7. S1, the leader, takes the requests."
        );
        assert_eq!(act(&mut page, crash(4)), "S4 has crashed. The other four still have x=7.");
        page.update(stage::Command::Send, &mut Vec::new());
        until(&mut page, "S1 sends x=8 to the others. Two of five servers have stored it.");
        until(&mut page, "S4 has crashed. The other four still have x=8.");
        assert!(act(&mut page, crash(1)).starts_with("S1 and S4 have crashed. There is no leader."));
        until(&mut page, "asks the others to vote for it.");
        assert!(act(&mut page, crash(2)).starts_with("Only two of the five servers are running."));
    }

    #[test]
    fn a_request_that_has_to_wait_says_so_at_once_and_for_what() {
        let mut page = Page::new(&Options::default(), 198, Vec::new());
        page.welcome();
        let crash = |number| sim::Action::Server(ServerId::new(number), ServerAction::Crash);
        act(&mut page, crash(1));
        page.update(stage::Command::Send, &mut Vec::new());
        let text = sentence(page.player.world());
        assert!(text.starts_with("x=8 has to wait for a new leader. The first server whose timer"), "{text}");
        until(&mut page, "x=8 has to wait until its client finds the new leader");
        until(&mut page, "The other four still have x=8.");
        act(&mut page, crash(2));
        act(&mut page, crash(3));
        page.update(stage::Command::Send, &mut Vec::new());
        let text = sentence(page.player.world());
        assert!(text.ends_with("x=9 has to wait until more than half are running again."), "{text}");
    }

    #[test]
    fn in_a_split_network_the_larger_side_goes_on() {
        let mut page = Page::new(&Options::default(), 198, Vec::new());
        page.welcome();
        let group = ServerSet::from_iter([1, 2].map(ServerId::new));
        let split = sim::Action::Cluster(ClusterAction::Partition(vec![group]));
        assert!(act(&mut page, split).starts_with("The network is split"));
        until(&mut page, "can still reach more than half of the servers, so x=7 is safe.");
        assert!(!group.contains(page.player.world().leader().expect("there is one")));
    }
}
