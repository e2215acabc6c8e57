//! Tries a plan, and looks for a shorter run that fails in the same way.

use raft::{ClientId, Duration, Time};
use scenario::Instruction;
use sim::{Setup, Suspicion, World};
use swarm::{Attack, Cluster, Deed, Kind, Plan, TrialFailure, TrialOutcome, Visit};

use crate::cluster::{GuestCluster, Programs};
use crate::{Findings, Wrong};

/// The names of the faults, and their kinds in a plan.
pub const FAULTS: [(&str, &[Kind]); 6] = [
    ("crashes", &[Kind::Crash, Kind::CrashSynced]),
    ("pauses", &[Kind::Pause]),
    ("partitions", &[Kind::Cut, Kind::Partition]),
    ("messages", &[Kind::Latency, Kind::Loss, Kind::Duplication, Kind::Reordering]),
    ("disks", &[Kind::DiskLatency]),
    ("clocks", &[Kind::Clock]),
];

/// A plan of that many seconds with the [`FAULTS`] whose names `is_chosen` accepts.
pub fn plan(seed: u64, servers: u8, seconds: u64, is_chosen: impl Fn(&str) -> bool) -> Plan {
    let chosen = FAULTS.iter().filter(|(name, _)| is_chosen(name));
    let kinds: Vec<Kind> = chosen.flat_map(|(_, kinds)| *kinds).copied().collect();
    Plan { length: Duration::from_millis(1_000 * seconds), ..Plan::for_guests(seed, servers, &kinds) }
}

/// How long a cluster may take to answer a client after everything was repaired: the limit of the MIT labs, four times.
const PROGRESS_TIMEOUT: Duration = Duration::from_millis(20_000);
/// The client that tests for progress. No plan uses it earlier.
const PROBE_CLIENT: ClientId = ClientId(World::MAX_CLIENTS);

/// The result of a finished test run.
#[derive(Clone, Debug)]
pub struct Attempt {
    /// How it went, and how to repeat it.
    pub outcome: TrialOutcome,
    /// The first wrong decision or answer, if that is why it failed.
    pub wrong: Option<Wrong>,
    /// What the servers logged, and what happened around them.
    pub log: String,
    /// Whether the servers log what they do. Otherwise, only their messages and answers were judged.
    pub has_events: bool,
    /// The first mistake of each kind that has the same effect as a lost message.
    pub harmless: Vec<Wrong>,
    /// The first suspicion of each kind, up to `wrong`.
    pub suspicions: Vec<Suspicion>,
    /// What isn't understood in the log.
    pub not_understood: Vec<String>,
    /// What the programs want the user to read.
    pub notes: Vec<String>,
    /// How the run went on after `outcome` ends. The lines that prove a mistake may be there.
    whole: RunExtent,
}

/// How long a run has lasted.
#[derive(Clone, Copy, Debug)]
struct RunExtent {
    faults: usize,
    healed: Option<Time>,
    end: Time,
}

/// Only starts the servers, and returns whether they know simulated time.
///
/// # Errors
///
/// Which one doesn't start, and why.
pub fn start(setup: &Setup, programs: &mut dyn Programs) -> Result<bool, String> {
    let GuestCluster { error, is_simulated, .. } = GuestCluster::new(setup.clone(), programs);
    error.map_or(Ok(is_simulated), |(server, error)| Err(format!("{server}: {error}")))
}

/// Runs a plan against the programs, and judges the run.
pub fn attempt(plan: &Plan, programs: &mut dyn Programs) -> Attempt {
    let visit = plan.visit(GuestCluster::new(plan.setup.clone(), programs));
    finish(&plan.setup, visit)
}

/// Runs the programs against the adversary with the [attack of this seed](Attack::of), and judges the run.
pub fn attack(seed: u64, servers: u8, programs: &mut dyn Programs) -> Attempt {
    attack_with(Attack::of(seed), seed, servers, programs)
}

/// Runs the programs against the adversary with this attack, and judges the run.
pub fn attack_with(attack: Attack, seed: u64, servers: u8, programs: &mut dyn Programs) -> Attempt {
    let setup = Plan::for_guests(seed, servers, &[]).setup;
    finish(&setup, attack.visit(GuestCluster::new(setup.clone(), programs)))
}

/// Runs a cluster with these actions, and repairs nothing. An action that isn't possible at its time is left out.
pub fn play(setup: &Setup, acts: &[(Time, Instruction)], end: Time, programs: &mut dyn Programs) -> Attempt {
    let steps =
        acts.iter().filter(|(at, _)| *at <= end).map(|(at, instruction)| (*at, Some(instruction.clone())));
    direct(setup, &mut steps.chain([(end, None)]), programs)
}

/// Runs a cluster like [`play`], up to the time of each step, which may have an action. It takes a step only after the one before,
/// so `steps` can react to the servers.
pub fn direct(
    setup: &Setup,
    steps: &mut dyn Iterator<Item = (Time, Option<Instruction>)>,
    programs: &mut dyn Programs,
) -> Attempt {
    let mut cluster = GuestCluster::new(setup.clone(), programs);
    for (at, instruction) in steps {
        cluster.run(at);
        for action in instruction.and_then(|done| done.actions(cluster.world()).ok()).unwrap_or_default() {
            let _ = cluster.act(action);
        }
    }
    finish(setup, Visit { cluster, deeds: Vec::new(), faults: 0, healed: None })
}

/// Shrinks a failed run: looks for a shorter one that fails in the same way, until `is_over`. Returns the last one that did.
pub fn shorten(failed: Attempt, is_over: &dyn Fn() -> bool, programs: &mut dyn Programs) -> Attempt {
    shrink(failed, &|_| is_over(), is_over, programs)
}

/// Shrinks a failed run like [`shorten`], but keeps its servers and settings.
pub fn with_fewer_actions(
    failed: Attempt,
    is_over: &dyn Fn() -> bool,
    programs: &mut dyn Programs,
) -> Attempt {
    let kept = failed.outcome.setup.clone();
    shrink(failed, &|setup| *setup != kept || is_over(), is_over, programs)
}

fn shrink(
    failed: Attempt,
    skips: &dyn Fn(&Setup) -> bool,
    is_over: &dyn Fn() -> bool,
    programs: &mut dyn Programs,
) -> Attempt {
    let mut best = failed.clone();
    let mut again = |setup: &Setup, deeds: &[Deed], heal: Option<Time>, end: Time| {
        if skips(setup) {
            return TrialOutcome { failure: None, ..best.outcome.clone() };
        }
        let attempt =
            finish(setup, Visit::again(GuestCluster::new(setup.clone(), programs), deeds, heal, end));
        let name = |attempt: &Attempt| attempt.outcome.failure.as_ref().map(TrialFailure::name);
        // The end may have cut this run short.
        if !is_over() && name(&attempt) == name(&best) && attempt.outcome.faults <= best.outcome.faults {
            best = attempt.clone();
        }
        attempt.outcome
    };
    let _ = failed.outcome.shrink_with(TrialOutcome::MAX_REPLAYS, &mut again);
    best
}

/// Whether the failure is reproducible: the run fails in the same way again.
pub fn repeats(failed: &Attempt, programs: &mut dyn Programs) -> bool {
    let TrialOutcome { setup, deeds, failure, .. } = &failed.outcome;
    let RunExtent { faults, healed, end } = failed.whole;
    let visit = Visit::again(GuestCluster::new(setup.clone(), programs), &deeds[..faults], healed, end);
    let again = finish(setup, visit).outcome.failure;
    again.as_ref().map(TrialFailure::name) == failure.as_ref().map(TrialFailure::name)
}

fn finish(setup: &Setup, visit: Visit<GuestCluster<'_>>) -> Attempt {
    let Visit { mut cluster, deeds, mut faults, healed } = visit;
    if let Some(healed) = healed {
        cluster.wait_for_answer(PROBE_CLIENT, healed + PROGRESS_TIMEOUT);
    }
    let world = cluster.world();
    let (now, events) = (world.now(), world.events());
    let whole = RunExtent { faults, healed, end: now };
    let log = cluster.log_so_far();
    // Programs can log anything, such as ten names for three servers.
    let unreadable = |problem| Findings { not_understood: vec![problem], ..Findings::default() };
    let Findings { wrong, harmless, mut not_understood, suspicions } =
        cluster.judge(&log).unwrap_or_else(unreadable);
    let has_events = cluster.log.has_events();
    // Without events, it is clear that they lack every field.
    not_understood.retain(|remark| has_events || remark.starts_with("line "));
    not_understood.extend(cluster.log.parse_error.take());
    let failure = if let Some(Wrong { rule, headline, .. }) = &wrong {
        Some(TrialFailure::Guests { rule, told: headline.clone() })
    } else if let Some((server, error)) = cluster.error.take() {
        Some(TrialFailure::Guests { rule: "program", told: format!("{server}: {error}") })
    } else {
        let is_stuck = healed.is_some() && !cluster.has_answered;
        is_stuck.then_some(TrialFailure::Stuck { waited: PROGRESS_TIMEOUT })
    };
    let began = cluster.log.began().since(Time::ZERO);
    let end = wrong.as_ref().map_or(now, |wrong| wrong.at + began);
    // What came later doesn't matter.
    faults = faults.min(deeds.partition_point(|deed| deed.at <= end));
    let outcome = TrialOutcome {
        setup: setup.clone(),
        deeds,
        faults,
        // The repair only counts if it came before the failure.
        healed: healed.filter(|healed| *healed < end),
        recovered_in: healed.filter(|_| cluster.has_answered).map(|healed| now.since(healed)),
        patience: PROGRESS_TIMEOUT,
        broken: Vec::new(),
        gaps: Vec::new(),
        until_harm: false,
        failure,
        digest: 0,
        events,
        end,
    };
    Attempt {
        outcome,
        wrong,
        log,
        has_events,
        harmless,
        suspicions,
        not_understood,
        notes: cluster.notes,
        whole,
    }
}
