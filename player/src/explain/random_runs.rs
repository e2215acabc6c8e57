//! Random runs for the property tests. They mix the button presses of free play with every rarer action, option and flaw.

use experiment::{Experiment, Fate, Receipt};
use raft::{Change, Dice, Duration, Flaw, ServerId, ServerSet, Time};
use scenario::Scenario;
use sim::{
    Action, ClockRate, ClusterAction, LinkAction, Links, MessageAction, Operation, Permille, ServerAction,
    Setting, SettingKind, SettingUnit, Setup, Span, World,
};

use crate::Player;
use crate::servers::all_servers;

pub(crate) fn free_play(setup: &Setup) -> Player {
    let mut player = Player::new(Setup::default());
    player.welcome(setup);
    player.play_freely();
    player
}

/// Runs scenario statements, separated by `;`, and returns the finished run.
pub(crate) fn after(statements: &str) -> Experiment {
    let mut run = Experiment::new(Scenario::parse(&statements.replace("; ", "\n")).unwrap()).unwrap();
    run.run(Time::from_micros(60_000_000), 100_000, |run| run.director().has_ended());
    assert!(run.director().has_ended() && run.director().failure().is_none(), "{:?}", run.failures());
    run
}

pub(crate) fn pick<T: Clone>(all: &[T], dice: &mut Dice) -> T {
    all[dice.below(all.len() as u64) as usize].clone()
}

fn any_server(world: &World, dice: &mut Dice) -> ServerId {
    pick(&Vec::from_iter(all_servers(world).iter()), dice)
}

/// A random delay between two button presses of the simulated visitor.
pub(crate) fn pause(dice: &mut Dice) -> Duration {
    Duration::from_millis(pick(&[0, 15, 40, 120, 350], dice))
}

/// Presses a random button of free play.
pub(crate) fn tap(player: &mut Player, dice: &mut Dice) {
    let any = any_server(player.world(), dice);
    let other = any_server(player.world(), dice);
    let leader = player.world().leader().unwrap_or(any);
    let only = |server| ServerSet::from_iter([server]);
    let cut = |from, to, both_ways| Action::Links(Links { from, to, both_ways }, LinkAction::Cut);
    let each = |player: &mut Player, action: ServerAction| {
        all_servers(player.world())
            .iter()
            .for_each(|server| player.act(Action::Server(server, action.clone())));
    };
    match dice.below(36) {
        0..6 => player.send(None),
        6..8 => player.send(Some(any)),
        8..11 => player.send_operation(Some(any), Operation::parse("get x").unwrap()),
        11..13 => {
            let is_unsettled = |receipt: &&Receipt| matches!(receipt.fate, Fate::NoAnswer | Fate::Untold);
            if let Some(receipt) = player.receipts().into_iter().rfind(is_unsettled) {
                player.ask_again_for(receipt.number);
            }
        }
        13..15 => player.crash_as_seen(leader),
        15 => player.crash_as_seen(any),
        16..21 => {
            [ServerAction::Resume, ServerAction::Restart].into_iter().for_each(|action| each(player, action))
        }
        21 if any == other => each(player, ServerAction::Crash),
        21..23 => player.act(Action::Server(any, ServerAction::TimeOut)),
        23..26 => player.act(Action::Cluster(ClusterAction::Partition(vec![player.smaller_side()]))),
        26 => player.act(cut(only(any), Links::ALL.to, true)),
        27 => player.act(cut(only(any), only(other), true)),
        28 => player.act(cut(pick(&[only(any), Links::ALL.from], dice), only(leader), false)),
        29 => player.act(cut(only(leader), pick(&[only(any), Links::ALL.to], dice), false)),
        _ => player.act(Action::Links(Links::ALL, LinkAction::Heal)),
    }
}

/// How many groups ("families") of related actions [`rare_actions`] can choose from.
pub(crate) const FAMILIES: u64 = 10;

/// Picks random actions that the page only offers under *Details*. `family` selects a group of related actions, such as clock faults. Each
/// run uses only one group, because mixing all groups would soon leave no working cluster.
pub(crate) fn rare_actions(family: u64, world: &World, dice: &mut Dice) -> Vec<Action> {
    use ServerAction::*;
    let server = any_server(world, dice);
    let jump = Duration::from_millis(500);
    let on_server = |choices: &[&[ServerAction]], dice: &mut Dice| {
        pick(choices, dice).iter().map(|action| Action::Server(server, action.clone())).collect()
    };
    match family % FAMILIES {
        0 => on_server(
            &[&[Pause], &[Compact], &[CrashTorn], &[CrashSynced], &[SetDiskLatency(Span::millis(20, 40))]],
            dice,
        ),
        1 => on_server(&[&[Crash, WipeDisk], &[Crash, WipeDisk, Restart], &[CrashLossy]], dice),
        2 => {
            let new = ServerId::new(world.hosts().len().min(6) as u8 + 1);
            let others = all_servers(world).without(server).without(any_server(world, dice));
            let changes = [
                Change::AddVoter(new),
                Change::AddLearner(new),
                Change::AddVoter(server),
                Change::Remove(server),
                Change::Demote(server),
                Change::Replace(others),
            ];
            vec![Action::Cluster(ClusterAction::ChangeMembership { via: None, change: pick(&changes, dice) })]
        }
        3 => vec![Action::Set(any_option(dice))],
        4 if dice.below(3) == 0 => {
            vec![Action::Cluster(ClusterAction::TransferLeadership { via: None, to: server })]
        }
        4 => on_server(&[&[Resign], &[Campaign], &[Prefer], &[StopPreferring]], dice),
        5 => on_server(
            &[&[ClockForward(jump)], &[ClockBack(jump)], &[SetClock(ClockRate::new(1_500).unwrap())]],
            dice,
        ),
        6 => on_server(
            &[
                &[FillDisk],
                &[FreeDisk],
                &[Corrupt(None)],
                &[Repair],
                &[Compact, CorruptSnapshot],
                &[Crash, Truncate],
            ],
            dice,
        ),
        7 => {
            use MessageAction::{Delay, Deliver, Drop, Duplicate};
            let action = pick(&[Drop, Deliver, Duplicate, Delay(Duration::from_millis(200))], dice);
            let chance = Permille::new(100).unwrap();
            let fault = pick(
                &[
                    LinkAction::SetLoss(chance),
                    LinkAction::SetDuplication(chance),
                    LinkAction::SetReordering(chance),
                ],
                dice,
            );
            vec![
                world
                    .flights()
                    .next()
                    .map_or(Action::Links(Links::ALL, fault), |(id, _)| Action::Message(id, action)),
            ]
        }
        8 => vec![Action::Set(Setting::Flaw(pick(&Flaw::ALL, dice), true))],
        _ => on_server(&[&[BackUp], &[MakeWitness], &[Crash, ForceNewCluster], &[Crash, Restore]], dice),
    }
}

fn any_option(dice: &mut Dice) -> Setting {
    let switches = SettingKind::ALL.iter().filter(|kind| kind.description().unit == SettingUnit::Switch);
    let is_on = dice.below(4) > 0;
    let mut all: Vec<Setting> = switches.map(|kind| kind.switched(is_on)).collect();
    all.extend([
        Setting::MaxInFlight(8),
        Setting::MaxBatch(1),
        Setting::CompactAfter(Some(3)),
        Setting::ApplyTime(Some(Duration::from_millis(5))),
    ]);
    pick(&all, dice)
}

/// Plays a random run with some options switched on. The seed selects which group of `rare_actions` the run uses, and an odd seed also
/// switches on a flaw. Then replays the run and calls `look` after each step, with the world as it was before that step.
pub(crate) fn each_step(seed: u64, look: &mut dyn FnMut(&World, &Experiment)) {
    let dice = &mut Dice::new(seed);
    let config = if seed.is_multiple_of(3) { raft::Config::complete() } else { raft::Config::default() };
    let mut player =
        free_play(&Setup { seed, config, servers: pick(&[1, 3, 4, 5, 5, 5], dice), ..Setup::default() });
    player.act(Action::Set(any_option(dice)));
    player.act(Action::Set(Setting::Flaw(Flaw::ALL[seed as usize / 2 % Flaw::ALL.len()], seed % 2 == 1)));
    for turn in 0..50 {
        if turn % 4 == 3 {
            rare_actions(seed, player.world(), dice).into_iter().for_each(|action| player.act(action));
        } else {
            tap(&mut player, dice);
        }
        player.run.run_until(player.world().now() + pause(dice), 5_000);
    }
    let mut run = player.run;
    let end = run.end();
    run.seek(run.history().begins_at());
    while run.moment().events < end.events {
        let before = run.world().clone();
        run.step();
        look(&before, &run);
    }
}

/// The name of an enum value's variant, taken from its `Debug` output.
pub(crate) fn kind(value: &dyn std::fmt::Debug) -> String {
    format!("{value:?}").split(['(', ' ']).next().unwrap().to_owned()
}
