//! A property test of `Account`. Its random runs use all actions, options and flaws (deliberate bugs).

use std::collections::{BTreeMap, BTreeSet};

use std::sync::Arc;

use experiment::{Experiment, Fate};
use raft::{Config, Dice, Duration, Flaw, LogIndex, ServerId, ServerSet};
use sim::{Action, ClusterAction, LinkAction, Links, MessageAction, Operation, Setting, Setup};

use super::reader::errors;
use super::record::{Step, record};
use crate::Player;
use crate::account::words::Voice;
use crate::account::{Account, ElectionOutcome, Episode, Kind, MAX_CLOSED, MAX_OPEN, Obstacle, Outlook};
use crate::explain::random_runs::{free_play, kind, pause, pick, rare_actions, tap};

const TURNS: u64 = 50;
/// Selects the group of [`rare_actions`] that switches Raft options on and off.
const OPTIONS: u64 = 3;

/// Plays a random run. The seed selects a group of rare actions to mix in, and an odd seed also switches on a flaw (a deliberate bug).
/// Occasionally the simulated visitor rewinds and does something else, which starts a new branch. `look` is called after each turn.
pub(super) fn play(seed: u64, look: &mut dyn FnMut(&Player)) -> Player {
    let dice = &mut Dice::new(seed);
    let config = if seed.is_multiple_of(3) { Config::complete() } else { Config::default() };
    let mut player =
        free_play(&Setup { seed, config, servers: pick(&[1, 3, 3, 4, 5, 5, 5], dice), ..Setup::default() });
    if seed % 2 == 1 {
        player.act(Action::Set(Setting::Flaw(Flaw::ALL[seed as usize / 2 % Flaw::ALL.len()], true)));
    }
    prepare(seed, &mut player);
    let mut earlier = player.run.moment();
    for turn in 0..TURNS {
        match turn % 10 {
            0 if turn == 0 => {
                rare_actions(OPTIONS, player.world(), dice).into_iter().for_each(|action| player.act(action))
            }
            3 | 7 => {
                rare_actions(seed / 2, player.world(), dice).into_iter().for_each(|action| player.act(action))
            }
            5 => hold_or_release(&mut player, dice),
            9 if dice.below(3) == 0 => player.run.seek(earlier),
            _ => tap(&mut player, dice),
        }
        earlier = if turn % 10 == 6 { player.run.moment() } else { earlier };
        look(&player);
        player.run.run_until(player.world().now() + pause(dice), 5_000);
        look(&player);
    }
    player
}

/// For some seeds, sets up a situation that random button presses rarely reach.
fn prepare(seed: u64, player: &mut Player) {
    let wait =
        |player: &mut Player| player.run.run_until(player.world().now() + Duration::from_millis(700), 5_000);
    let Some(leader) = player.world().leader() else { return };
    let only = |server| ServerSet::from_iter([server]);
    if seed % 10 == 4 {
        // A deposed leader answers a read.
        player.act(Action::Set(Setting::Flaw(Flaw::ReadWithoutQuorum, true)));
        wait(player);
        player.act(Action::Cluster(ClusterAction::Partition(vec![only(leader)])));
        wait(player);
        player.send(player.world().leader());
        wait(player);
        player.send_operation(Some(leader), Operation::parse("get x").unwrap());
    } else if seed % 12 == 6 {
        // With pre-vote, one follower can't hear the leader.
        wait(player);
        let deaf = only(ServerId::new(leader.number() % 3 + 1));
        player.act(Action::Links(Links { from: only(leader), to: deaf, both_ways: false }, LinkAction::Cut));
        wait(player);
    }
}

fn hold_or_release(player: &mut Player, dice: &mut Dice) {
    let held = player.world().flights().find(|(_, flight)| flight.held.is_some()).map(|(id, _)| id);
    let action = match held {
        Some(id) => Some(Action::Message(id, pick(&[MessageAction::Release, MessageAction::Deliver], dice))),
        None => player.world().flights().next().map(|(id, _)| Action::Message(id, MessageAction::Hold)),
    };
    action.into_iter().for_each(|action| player.act(action));
}

fn account_of(run: &Experiment) -> &Account {
    Account::of(run).expect("the player has attached it")
}

/// The names of an episode's kind, outcome and obstacles. They are used to check that the random runs cover every case.
fn traits(episode: &Episode, run: &Experiment) -> Vec<String> {
    let outcome = match &episode.kind {
        Kind::Election(election) if election.ties > 0 => Some("Tie".to_owned()),
        Kind::Election(election) => election.outcome.map(|outcome| kind(&outcome)),
        Kind::Request(request) => Some(kind(&request.receipt.fate)),
        Kind::Repair(repair) if !episode.is_open() => {
            Some(if repair.is_complete { "Repaired" } else { "Interrupted" }.to_owned())
        }
        Kind::Message(message) => message.delivery.map(|delivery| format!("Message{}", kind(&delivery))),
        _ => None,
    };
    let obstacles = episode.outlook(run).hindrances.into_iter().map(|hindrance| kind(&hindrance.obstacle));
    [kind(&episode.kind)].into_iter().chain(outcome).chain(obstacles).collect()
}

const ALL_TRAITS: &str = "Election Request Repair StepDown Membership Action Message Failure Violation \
    Won Prevailed Tie Waiting Done Refused NoAnswer Untold Overwritten Lost Stale Repaired Interrupted \
    MessageLost MessageDecided MessageIgnored MessageNothingNew MessageArrived \
    TooFew LogBehind Ignored NoReplies Paused EarlierTerm LacksEntry NoCommitInTerm KeepsDoomedEntry LostEntries";

/// Whether an episode that was reported as blocked has nevertheless succeeded in the `later` run.
fn has_succeeded(blocked: &Episode, outlook: &Outlook, later: &Experiment) -> bool {
    let Some(episode) = account_of(later).episode(blocked.number) else { return false };
    let had_leader = blocked.election().is_some_and(|election| !election.is_leaderless());
    let is_hindered = |server| outlook.hindrances.iter().any(|hindrance| hindrance.server == server);
    match &episode.kind {
        // While there is a working leader, only the candidates that challenge it count as blocked. The election may still end, because
        // those candidates give up or the leader transfers leadership. So only a win by a blocked server counts as success.
        Kind::Election(election) if had_leader => {
            matches!(election.outcome, Some(ElectionOutcome::Won { leader, .. }) if is_hindered(leader))
        }
        // A write that is stuck at one leader may be committed by the next leader. That doesn't contradict the claim that the first leader
        // is blocked, so only an answer from the blocked server counts as success.
        Kind::Request(request) => request.receipt.fate == Fate::Done && is_hindered(request.receipt.server),
        Kind::Membership(change) => change.is_committed && later.world().leader().is_some_and(is_hindered),
        Kind::Repair(repair) => repair.is_complete && repair.snapshot.is_none(),
        _ => !episode.is_open(),
    }
}

/// Checks each `Outlook` (a claim about what blocks an unfinished election, request or other episode) by running a copy of the run forward.
/// A blocked episode must not succeed. The servers in `able` must be able to win an election, and the servers with an obstacle must be
/// unable to win.
fn false_outlooks(run: &Experiment) -> Vec<String> {
    let mut errors = Vec::new();
    let world = run.world();
    // Skip a run that was rewound, because its copy would replay the actions that were recorded later.
    if !run.is_at_end() || account_of(run).open_episodes().next().is_none() {
        return errors;
    }
    let mut later = run.clone();
    later.run_until(world.now() + Duration::from_millis(1_000), 5_000);
    for episode in account_of(run).open_episodes() {
        let outlook = episode.outlook(run);
        let said = || format!("{:?} at {:?}", episode.words(run, Voice::Visitor), run.moment());
        if outlook.is_blocked() && has_succeeded(episode, &outlook, &later) {
            errors.push(format!("{} wasn't blocked: {}", kind(&episode.kind), said()));
        }
        // Only check who can win if no message is in flight and no disk is full. A message can still change the logs, and a full disk is
        // about to stop its server.
        let is_quiet = world.flights().next().is_none() && !world.hosts().iter().any(sim::Host::is_disk_full);
        if !is_quiet || !episode.election().is_some_and(|election| election.is_leaderless()) {
            continue;
        }
        let hindered = outlook.hindrances.iter().map(|hindrance| (hindrance.server, false));
        // Only check the servers in `able` if no flaw (deliberate bug) is on. A flaw can keep a server from winning an election although
        // its links and its log would allow a win.
        let able = outlook.able.iter().filter(|_| world.setup().flaws().is_empty());
        for (server, is_able) in hindered.chain(able.map(|server| (server, true))) {
            if scenario::could_win(world, server) == Some(!is_able) {
                errors.push(format!("able is {is_able}: {server}, {}", said()));
            }
        }
    }
    errors
}

/// Copies of an episode that each contain one deliberate error, with the name of that error. The oracle must detect these errors.
fn lies(episode: &Episode, steps: &[Step]) -> Vec<(&'static str, Episode)> {
    let mut lies = Vec::new();
    let mut lie = |name, change: &dyn Fn(&mut Episode) -> Option<()>| {
        let mut false_episode = episode.clone();
        if change(&mut false_episode).is_some() && false_episode != *episode {
            lies.push((name, false_episode));
        }
    };
    let other = |server: ServerId| ServerId::new(if server.number() == 1 { 2 } else { 1 });
    lie("an end that is too early", &|episode| {
        let end = episode.end.filter(|end| *end > episode.start)?;
        episode.end = Some(steps[end.events as usize - 1].moment);
        Some(())
    });
    lie("messages that weren't counted", &|episode| {
        episode.sent_at_end = Some(episode.sent_at_start).filter(|_| !episode.is_open());
        Some(())
    });
    lie("a tie that wasn't one", &|episode| {
        let Kind::Election(election) = &mut episode.kind else { return None };
        election.rounds.iter_mut().find(|round| round.campaigns.len() == 1)?.is_tie = true;
        Some(())
    });
    lie("a vote that wasn't given", &|episode| {
        let Kind::Election(election) = &mut episode.kind else { return None };
        let campaign = election.rounds.first_mut()?.campaigns.first_mut()?;
        campaign.granted.insert(other(campaign.candidate)).then_some(())
    });
    lie("a stale log that was overlooked", &|episode| {
        let Kind::Election(election) = &mut episode.kind else { return None };
        let is_flawless = steps.iter().all(|step| step.world.setup().flaws().is_empty());
        let mut campaigns = election.rounds.iter_mut().flat_map(|round| &mut round.campaigns);
        campaigns
            .find(|campaign| is_flawless && matches!(campaign.obstacle, Some(Obstacle::LogBehind { .. })))?
            .obstacle = None;
        Some(())
    });
    lie("another fact", &|episode| {
        match &mut episode.kind {
            Kind::Election(election) => election.campaigns += 1,
            Kind::Request(request) => {
                _ = request.commit.take().filter(|_| !request.receipt.operation.is_read())?
            }
            Kind::Repair(repair) => repair.refusals += 1,
            Kind::StepDown { leader, .. } => *leader = other(*leader),
            Kind::Message(message) => message.delivery = None,
            Kind::Violation { index } => *index += 100,
            _ => return None,
        }
        Some(())
    });
    lie("entries that weren't deleted", &|episode| {
        let Kind::Repair(repair) = &mut episode.kind else { return None };
        repair.deleted = Some(LogIndex(999)..=LogIndex(999));
        Some(())
    });
    lies
}

#[derive(Default)]
struct Findings {
    /// The first case of each kind of error.
    errors: BTreeMap<String, String>,
    met: BTreeSet<String>,
    /// The deliberate errors that have been tested, each as the error's name and the kind of episode that it was planted in.
    planted: BTreeSet<(&'static str, String)>,
}

impl Findings {
    fn report(&mut self, seed: u64, errors: impl IntoIterator<Item = String>) {
        for error in errors {
            let name = error.split(':').next().unwrap_or_default().to_owned();
            self.errors.entry(name).or_insert_with(|| format!("seed {seed}: {error}"));
        }
    }

    fn check_run(&mut self, seed: u64) {
        let mut seen = Vec::new();
        let player = play(seed, &mut |player| {
            let run = &player.run;
            let account = account_of(run);
            assert!(account.episodes().count() <= MAX_CLOSED + MAX_OPEN + 1);
            self.met.extend(account.episodes().flat_map(|episode| traits(episode, run)));
            self.report(seed, false_outlooks(run));
            seen.push((run.branch().id(), run.moment(), account.clone(), player.narration(Voice::Visitor)));
        });

        // Summarize the finished run again with an `Account` that keeps all episodes, and compare that summary with the events.
        let mut run = player.run.clone();
        run.attach(Box::new(Account::complete()));
        let mut accounts = Vec::new();
        let steps = record(&run, &mut |run| {
            accounts.extend((run.moment().events % 199 == 0).then(|| account_of(run).clone()))
        });
        let complete = account_of(&run);
        for account in accounts.iter().chain([complete]) {
            self.report(seed, errors(account, &steps[..=account.now.events as usize]));
        }
        for episode in account_of(&player.run).episodes() {
            assert_eq!(Some(&**episode), complete.episode(episode.number), "seed {seed}");
        }
        self.plant_lies(seed, complete, &steps);

        // Revisit the recorded moments in random order and across branches. The account and the headline must be the same as on the first
        // visit.
        let (mut player, dice) = (player, &mut Dice::new(seed));
        for _ in 0..10 {
            let (branch, moment, account, words) = pick(&seen, dice);
            player.run.switch_to(branch).unwrap();
            player.run.seek(moment);
            assert_eq!(
                (account_of(&player.run), player.narration(Voice::Visitor)),
                (&account, words),
                "seed {seed}"
            );
        }
    }

    fn plant_lies(&mut self, seed: u64, account: &Account, steps: &[Step]) {
        for (index, episode) in account.episodes().enumerate() {
            let lies = lies(episode, steps).into_iter().map(|(name, lie)| (name, Some(lie)));
            let must_be_told = matches!(
                episode.kind,
                Kind::Election(_) | Kind::StepDown { .. } | Kind::Violation { index: 0 }
            );
            for (name, lie) in lies.chain(must_be_told.then_some(("an episode that is left out", None))) {
                if !self.planted.insert((name, kind(&episode.kind))) {
                    continue;
                }
                let mut false_account = account.clone();
                false_account.episodes.splice(index..=index, lie.map(Arc::new));
                assert!(!errors(&false_account, steps).is_empty(), "seed {seed} misses {name}: {episode:?}");
            }
        }
    }
}

fn findings_without_errors(seeds: impl Iterator<Item = u64>) -> Findings {
    let mut findings = Findings::default();
    seeds.for_each(|seed| findings.check_run(seed));
    assert!(findings.errors.is_empty(), "{:#?}", findings.errors);
    findings
}

fn check_runs(seeds: impl Iterator<Item = u64>) {
    let findings = findings_without_errors(seeds);
    let missing: Vec<&str> =
        ALL_TRAITS.split_whitespace().filter(|name| !findings.met.contains(*name)).collect();
    assert_eq!(missing, [""; 0], "the runs meet every kind, outcome and obstacle");
    assert!(findings.planted.len() >= 20, "{:?}", findings.planted);
}

#[test]
fn the_accounts_of_a_few_random_runs_agree_with_their_events() {
    findings_without_errors(0..8);
}

#[test]
#[ignore = "slow"]
fn the_account_of_a_random_run_agrees_with_its_events_however_it_is_reached_and_each_lie_is_noticed() {
    // Two extra seeds cover rare cases. With seed 330, a leader's clock jumps while a candidate challenges it. With seed 443, two leaders
    // of one term write at the same index.
    check_runs((0..60).chain([330, 443]));
}

#[test]
#[ignore = "slow"]
fn sweep_the_account_of_a_random_run_agrees_with_its_events() {
    check_runs(60..600);
}

#[test]
fn a_long_run_keeps_few_episodes_and_still_knows_its_totals() {
    let mut player = free_play(&Setup::default());
    player.run.run_until(player.world().now() + Duration::from_millis(500), 5_000);
    let alone = player.world().hosts().iter().find(|host| host.leading().is_none()).unwrap().id();
    player.act(Action::Cluster(ClusterAction::Partition(vec![[alone].into_iter().collect()])));
    for _ in 0..200 {
        player.act(Action::Server(alone, sim::ServerAction::TimeOut));
        player.run.run_until(player.world().now() + Duration::from_millis(5), 5_000);
    }
    let account = account_of(&player.run);
    let election = account.open_election().expect("S1 never gets a vote");
    assert_eq!(account.episodes().filter(|episode| !episode.is_open()).count(), MAX_CLOSED);
    assert!(account.dropped() > 100 && election.key_moments.len() <= 12);
    assert_eq!(
        election.election().map(|election| (election.campaigns, election.rounds.len())),
        Some((200, 6))
    );
}
