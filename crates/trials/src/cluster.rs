//! The cluster that an experiment starts from: as it is at one moment of a run.

use raft::{Duration, Membership, ServerId, ServerSet, Term};
use scenario::{Claim, Condition, Fact, Instruction, Route, Scenario, ServerFact, Servers, Statement, Who};
use sim::{
    Action, ClusterAction, Host, Link, LinkAction, Links, Permille, PlacedState, ServerAction, Setting,
    Setup, Span, World,
};

/// A new cluster with the current conditions of a world: the same servers, options, links, disks and clocks, and a leader
/// if there is one. Its servers start with empty logs.
///
/// It is a scenario, so that it can be read, sent and stored.
#[must_use]
pub fn cluster_of(world: &World) -> Scenario {
    let servers = world.hosts().len() as u8;
    // Only the trials send requests, and they have a history of their own.
    let mut setup = Setup { servers, load_interval: None, trace: None, ..world.setup().clone() };
    let members = members(world);
    let conditions = conditions(world);
    let leader = world.leader().filter(|leader| is_followed(world, *leader));
    let lines = match leader {
        // A leader can stay where none could be elected, so it gets its votes before anything is slow or broken.
        Some(leader) => {
            let real = setup.clone();
            spread_timeouts(&mut setup);
            let names_servers = conditions.iter().any(|line| !named(line).is_empty());
            let election = election(&setup, Some(leader).filter(|_| names_servers));
            let changes = if conditions.is_empty() && setup == real {
                Vec::new()
            } else {
                [without_elections(world, conditions), timeouts(&real)].concat()
            };
            [members, election, changes].concat()
        }
        None => [members, conditions, election(&setup, None)].concat(),
    };
    Scenario::new(None, setup, lines)
}

/// A new cluster with this setup.
pub(crate) fn cluster(setup: &Setup) -> Scenario {
    let setup = Setup { load_interval: None, trace: None, ..setup.clone() };
    let lines = election(&setup, None);
    Scenario::new(None, setup, lines)
}

/// A copy of a cluster with this many servers. If that isn't its size, all of them run and vote, and no link is cut.
pub(crate) fn resized(cluster: &Scenario, servers: u8) -> Scenario {
    if servers == cluster.setup.servers {
        return cluster.clone();
    }
    let lines =
        cluster.lines.iter().filter_map(|line| restricted_to(&line.statement, ServerSet::first(servers)));
    Scenario::new(None, Setup { servers, ..cluster.setup.clone() }, lines.collect())
}

/// Restricts a line to these servers. None if it is about others, or about a fault.
fn restricted_to(line: &Statement, servers: ServerSet) -> Option<Statement> {
    let there = |named: Servers| match named {
        Servers::These(named) => {
            let there = named.intersection(servers);
            (!there.is_empty()).then_some(Servers::These(there))
        }
        _ => Some(named),
    };
    match line {
        Statement::Do(
            Instruction::Servers(ServerAction::SetState(_), _)
            | Instruction::Links(LinkAction::Cut | LinkAction::Heal, _),
        ) => None,
        Statement::Do(Instruction::Servers(action, _)) if action.cure().is_some() => None,
        Statement::Do(Instruction::Servers(action, named)) => {
            Some(Statement::Do(Instruction::Servers(action.clone(), there(*named)?)))
        }
        Statement::Do(Instruction::Links(action, Route { from, to, both_ways })) => {
            let route = Route { from: there(*from)?, to: there(*to)?, both_ways: *both_ways };
            Some(Statement::Do(Instruction::Links(*action, route)))
        }
        _ => named(line).difference(servers).is_empty().then(|| line.clone()),
    }
}

/// A copy of a cluster without the lines that match a predicate.
pub(crate) fn without(cluster: &Scenario, is_unwanted: impl Fn(&Statement) -> bool) -> Scenario {
    let lines = cluster.lines.iter().map(|line| line.statement.clone());
    Scenario::new(None, cluster.setup.clone(), lines.filter(|line| !is_unwanted(line)).collect())
}

/// The shortest time that a cluster has for an election.
const MIN_ELECTION_WAIT: Duration = Duration::from_millis(20_000);

/// Elects a leader: this one, or any.
fn election(setup: &Setup, leader: Option<ServerId>) -> Vec<Statement> {
    let max_timeout = setup.config.election_timeout_max.as_micros();
    let within = MIN_ELECTION_WAIT.max(Duration::from_micros(2 * max_timeout));
    let until = |fact| Statement::Until { condition: Condition(vec![Claim { not: false, fact }]), within };
    // If no server has a timer, the next line says so.
    let mut lines = vec![Statement::Try(Instruction::SpreadTimers), until(Fact::SomeLeader)];
    if let Some(leader) = leader {
        // It may have won already.
        lines.push(Statement::Try(Instruction::Transfer { to: Who::Server(leader), via: None }));
        let leads = ServerFact::Leads(None);
        lines.push(until(Fact::Servers(Servers::These([leader].into_iter().collect()), leads)));
    }
    lines
}

/// The election timeouts of all servers.
fn timeouts(setup: &Setup) -> Vec<Statement> {
    let (min, max) = (setup.config.election_timeout_min, setup.config.election_timeout_max);
    let all = Statement::Do(Instruction::Set(Setting::ElectionTimeout(Span { min, max })));
    let own = setup.own.iter().filter(|(_, own)| matches!(own, Setting::ElectionTimeout(_)));
    let own = own.map(|(server, own)| on_servers(ServerAction::Set(*own), [*server].into_iter().collect()));
    [all].into_iter().chain(own).collect()
}

/// An election timeout that never expires during a trial.
pub(crate) const ENDLESS_TIMEOUT: Setting = Setting::ElectionTimeout(Span::millis(1_000_000, 1_000_000));

/// Changes the conditions without a gap between two heartbeats, after which the followers would elect another leader.
fn without_elections(world: &World, conditions: Vec<Statement>) -> Vec<Statement> {
    let (usual, all) = (world.setup().latency, ServerSet::first(world.hosts().len() as u8));
    let links = Links { from: all, to: all, both_ways: false }.iter();
    let slowest = links.map(|(from, to)| world.link(from, to).latency.unwrap_or(usual).max).max();
    let round_trip = 2 * slowest.unwrap_or(usual.max).min(MIN_ELECTION_WAIT).as_micros();
    let heartbeat = world.setup().config.heartbeat_interval.as_micros();
    let wait = Statement::Wait(Duration::from_micros(heartbeat + round_trip));
    [vec![Statement::Do(Instruction::Set(ENDLESS_TIMEOUT))], conditions, vec![wait]].concat()
}

/// Makes the longest election timeout at least twice as long as the shortest, on all servers.
pub(crate) fn spread_timeouts(setup: &mut Setup) {
    let (min, max) = (setup.config.election_timeout_min, setup.config.election_timeout_max);
    let twice = Duration::from_micros(2 * min.as_micros()).min(Setup::LONGEST);
    setup.set(Setting::ElectionTimeout(Span { min, max: max.max(twice) }));
}

/// The line that gives the servers their configuration, if not all of them vote.
fn members(world: &World) -> Vec<Statement> {
    let (all, membership) = (ServerSet::first(world.hosts().len() as u8), membership(world));
    let state = PlacedState { membership: Some(membership), ..PlacedState::default() };
    let differs = membership != Membership::of(all);
    differs.then(|| on_servers(ServerAction::SetState(state), all)).into_iter().collect()
}

/// The newest configuration.
fn membership(world: &World) -> Membership {
    let newest = || world.hosts().iter().max_by_key(|host| host.log().end());
    let host = world.leader().and_then(|leader| world.host(leader)).or_else(newest);
    host.map(Host::membership).unwrap_or_default()
}

/// Whether a leader is not paused, and a majority is in its term.
fn is_followed(world: &World, leader: ServerId) -> bool {
    let term = world.host(leader).filter(|host| !host.is_paused()).map(Host::term);
    let voters = membership(world).voters;
    let follow = voters.iter().filter(|voter| world.host(*voter).map(Host::term) == term).count();
    Some(Term::ZERO) < term && voters.len() as usize / 2 < follow
}

// ── What has changed since the setup ──

fn conditions(world: &World) -> Vec<Statement> {
    let mut lines = Vec::new();
    let every = |has: &dyn Fn(&Host) -> bool| -> ServerSet {
        world.hosts().iter().filter(|host| has(host)).map(Host::id).collect()
    };
    let all = every(&|_| true);
    let mut on = |action, servers: ServerSet| {
        if servers == all {
            // It is true of a cluster of any size.
            lines.push(Statement::Do(Instruction::Servers(action, Servers::All)));
        } else if !servers.is_empty() {
            lines.push(on_servers(action, servers));
        }
    };
    for index in 0..world.hosts()[0].conditions().count() {
        let of = |host: &Host| host.conditions().nth(index).flatten();
        for action in distinct(world.hosts().iter().filter_map(of)) {
            on(action.clone(), every(&|host| of(host).as_ref() == Some(&action)));
        }
    }
    let usual = world.setup().latency;
    let latency = |link: &Link| LinkAction::SetLatency(link.latency.unwrap_or(usual));
    lines.extend(on_links(world, LinkAction::SetLatency(usual), latency));
    let zero = Permille::ZERO;
    lines.extend(on_links(world, LinkAction::SetLoss(zero), |link| LinkAction::SetLoss(link.loss)));
    let doubled = |link: &Link| LinkAction::SetDuplication(link.duplication);
    lines.extend(on_links(world, LinkAction::SetDuplication(zero), doubled));
    let reordered = |link: &Link| LinkAction::SetReordering(link.reordering);
    lines.extend(on_links(world, LinkAction::SetReordering(zero), reordered));
    let cut = |link: &Link| if link.cut { LinkAction::Cut } else { LinkAction::Heal };
    lines.extend(on_links(world, LinkAction::Heal, cut));
    let rule = |&(pattern, how)| {
        Statement::Do(Instruction::from(&Action::Cluster(ClusterAction::Intercept(pattern, how))))
    };
    lines.extend(world.rules().iter().map(rule));
    lines
}

/// The lines that reproduce one property of every link. `usual` is its default value.
fn on_links(world: &World, usual: LinkAction, of: impl Fn(&Link) -> LinkAction) -> Vec<Statement> {
    let of = |from, to| of(world.link(from, to));
    let line = |action, links| Statement::Do(Instruction::from(&Action::Links(links, action)));
    let here = ServerSet::first(world.hosts().len() as u8);
    // The links to servers that may be added later only change with all others.
    let values =
        distinct(Links { from: here, to: here, both_ways: false }.iter().map(|(from, to)| of(from, to)));
    let count =
        |action: &LinkAction| Links::ALL.iter().filter(|(from, to)| of(*from, *to) == *action).count();
    let commonest = values.iter().copied().max_by_key(count).unwrap_or(usual);
    let mut lines = Vec::new();
    if commonest != usual {
        lines.push(line(commonest, Links::ALL));
    }
    for action in values.into_iter().filter(|action| *action != commonest) {
        let mut routes: Vec<(ServerSet, ServerSet)> = Vec::new();
        for from in here.iter() {
            let to: ServerSet = here.iter().filter(|to| *to != from && of(from, *to) == action).collect();
            match routes.iter_mut().find(|(_, known)| *known == to) {
                _ if to.is_empty() => {}
                Some((together, _)) => *together = together.union([from].into_iter().collect()),
                None => routes.push(([from].into_iter().collect(), to)),
            }
        }
        lines.extend(routes.into_iter().map(|(from, to)| line(action, Links { from, to, both_ways: false })));
    }
    lines
}

fn on_servers(action: ServerAction, servers: ServerSet) -> Statement {
    Statement::Do(Instruction::Servers(action, Servers::These(servers)))
}

/// The values without repetitions, in the same order.
fn distinct<T: PartialEq>(values: impl Iterator<Item = T>) -> Vec<T> {
    let mut distinct = Vec::new();
    for value in values {
        if !distinct.contains(&value) {
            distinct.push(value);
        }
    }
    distinct
}

/// The servers that a line names.
fn named(line: &Statement) -> ServerSet {
    let these = |servers: &Servers| match servers {
        Servers::These(servers) => *servers,
        _ => ServerSet::EMPTY,
    };
    match line {
        Statement::Do(Instruction::Servers(_, servers)) => these(servers),
        Statement::Do(Instruction::Links(_, Route { from, to, .. })) => these(from).union(these(to)),
        Statement::Try(Instruction::Transfer { to: Who::Server(to), .. }) => [*to].into_iter().collect(),
        Statement::Until { condition, .. } => match condition.0.first().map(|claim| claim.fact) {
            Some(Fact::Servers(servers, _)) => these(&servers),
            _ => ServerSet::EMPTY,
        },
        _ => ServerSet::EMPTY,
    }
}

/// How a world differs from a new cluster with the same settings, one line for each change.
#[must_use]
pub fn changes_in(world: &World) -> Vec<String> {
    let words = |line: &Statement| line.to_string().split_whitespace().collect::<Vec<_>>().join(" ");
    members(world).iter().chain(&conditions(world)).map(words).collect()
}
