//! Chooses the durations and options that a step shows below the cluster. Their values come from the run.

use player::servers::all_servers;
use player::{Named, Target};
use raft::Config;
use scenario::focus::Keyword;
use sim::Span;

use super::callouts;
use crate::features::prelude::*;
use crate::features::shared::timer_arc::timeout;
use crate::features::stage::facts::Fact;
use crate::features::stage::inputs::StageInputs;

/// The maximum number of rows (durations, options and notes) shown below the cluster. More rows would leave too little room for the
/// cluster.
const MAX_FACTS: usize = 5;

/// A server option that is either on or off: its `# focus` keyword, its label, and a function that reads its value.
type Switch = (Keyword, &'static str, fn(&Config) -> bool);

const SWITCHES: [Switch; 6] = [
    (Keyword::PreVote, translatable("Pre-Vote"), |config| config.pre_vote),
    (Keyword::CheckQuorum, translatable("Check-quorum"), |config| config.check_quorum),
    (Keyword::LeaderStickiness, translatable("Leader stickiness"), |config| config.leader_stickiness),
    (Keyword::LeaseReads, translatable("Leases"), |config| config.lease_reads),
    (Keyword::NoOp, translatable("A new leader's empty entry"), |config| config.no_op),
    (Keyword::Backtracking, translatable("Backtracking"), |config| config.backtracking),
];

/// The durations and options that the latest step shows below the cluster. They stay visible until the next step, so that the cluster
/// doesn't change size between steps.
pub(crate) fn of_step(inputs: StageInputs<'_>) -> Vec<Fact> {
    if inputs.viewpoint.sight.is_some() && !inputs.has_tools() || inputs.is_figure_step {
        return Vec::new();
    }
    let named = inputs.player.named_by_latest_step();
    let mut facts = durations(&named, inputs.run);
    for callout in &named.callouts {
        let (_, words) = callouts::words(callout);
        match callout.target {
            Target::Duration(span) => facts.push(Fact::bar(&words, span)),
            Target::Cluster => facts.push(Fact::note(words)),
            Target::One(_) | Target::Message { .. } => {}
        }
    }
    facts.extend(options(&named, inputs.run.world()));
    facts.truncate(MAX_FACTS);
    facts
}

fn options(named: &Named, world: &World) -> impl Iterator<Item = Fact> {
    let is_named = |(setting, ..): &&Switch| named.asks_for(*setting);
    SWITCHES.iter().filter(is_named).map(|(_, name, is_on)| {
        let with_it = world.servers_where(&|host| is_on(&world.setup().of(host.id()).config));
        let name = translated(name);
        Fact::note(if with_it.is_empty() {
            tr!("{name}: off")
        } else if with_it == all_servers(world) {
            tr!("{name}: on")
        } else {
            tr!("{name}: only {}", text::servers(with_it))
        })
    })
}

/// The durations, such as the election timeout, that a scenario step asks to show as bars below the cluster.
fn durations(named: &Named, run: &Experiment) -> Vec<Fact> {
    let world = run.world();
    let exactly = |length: Duration| Span { min: length, max: length };
    let mut bars = Vec::new();
    let mut add = |setting: Keyword, name: &str, span: Span| {
        if named.asks_for(setting) {
            bars.push(Fact::bar(name, span));
        }
    };
    let mut servers = named.servers.iter().chain(all_servers(world).iter());
    let Some(first) = servers.next() else { return bars };
    let setup = world.setup().of(first);
    let config = &setup.config;
    let wait = Span { min: config.election_timeout_min, max: config.election_timeout_max };
    add(Keyword::ElectionTimeout, &tr!("Election timeout"), wait);
    let clock =
        world.leader().and_then(|leader| world.host(leader)).map_or(1_000, |host| host.clock_rate().get());
    let interval = Duration::from_micros(config.heartbeat_interval.as_micros() * 1_000 / u64::from(clock));
    add(Keyword::HeartbeatInterval, &tr!("Between heartbeats"), exactly(interval));
    if let Some(second) = servers.find(|server| *server != first) {
        let [there, back] = [(first, second), (second, first)]
            .map(|(from, to)| world.link(from, to).latency.unwrap_or(setup.latency));
        add(Keyword::Latency, &tr!("One message"), there);
        let sum = |one: Duration, other: Duration| Duration::from_micros(one.as_micros() + other.as_micros());
        add(
            Keyword::RoundTrip,
            &tr!("Round trip"),
            Span { min: sum(there.min, back.min), max: sum(there.max, back.max) },
        );
    }
    add(Keyword::DiskTime, &tr!("Disk write"), setup.disk_latency);
    add(Keyword::ClientPatience, &tr!("The client waits"), exactly(setup.client_patience));
    add(Keyword::LeaseTime, &tr!("Lease"), exactly(config.lease()));
    let latest = run
        .chronicle()
        .receipts()
        .filter_map(|receipt| Some(receipt.answer?.0.at.since(receipt.asked.at)))
        .next_back();
    if let Some(length) = latest {
        add(Keyword::RequestTime, &tr!("The request"), exactly(length));
    }
    for host in
        world.hosts().iter().filter(|host| named.servers.is_empty() || named.servers.contains(host.id()))
    {
        let server = host.id();
        if let Some(span) = host.disk_latency() {
            add(Keyword::DiskTime, &tr!("{server}'s disk write"), span);
        }
        if let Some(length) = world.setup().of(server).apply_time {
            add(Keyword::ApplyTime, &tr!("{server} applies an entry"), exactly(length));
        }
        if let Some(timer) = timeout(world, host) {
            add(Keyword::TimerLengths, &tr!("{server}'s timer"), exactly(timer.all));
        }
    }
    bars
}
