//! Each answer is held against the real cluster, and against the model checker.

mod pasted;
mod reachable;
mod stated;

use std::collections::BTreeSet;

use exam::{Chance, EXAMPLES, Fate, GivenServer, Logs, Round, Verdict};
use explore::{Bounds, Search, Start};
use raft::{Config, Dice, Duration, ServerId, ServerSet};
use scenario::Scenario;
use sim::{Action, LinkAction, Links, ServerAction, Setup, World};

fn logs(text: &str) -> Logs {
    text.parse().expect(text)
}

fn terms_of(world: &World) -> Vec<Vec<u64>> {
    world.hosts().iter().map(|host| host.log().iter().map(|entry| entry.term.0).collect()).collect()
}

fn given(logs: Vec<Vec<u64>>, terms: Option<Vec<u64>>) -> Option<Logs> {
    let server =
        |(place, log)| GivenServer { log: Some(log), term: terms.as_ref().map(|terms| terms[place]) };
    Logs::new(logs.into_iter().enumerate().map(server).collect()).ok()
}

/// The cluster after a scenario, which must not fail.
fn play(text: &str) -> World {
    let mut run = experiment::Experiment::unchecked(Scenario::parse(text).expect(text)).expect(text);
    run.finish(|_| {});
    assert_eq!(run.watch().director().failure(), None, "{text}");
    run.world().clone()
}

fn assert_leads_to(rounds: &[Round], logs: &Logs) {
    let text = logs.history_script(rounds);
    let outcome = experiment::run(&Scenario::parse(&text).expect(&text), &mut |_, _| {}).expect(&text);
    assert!(
        outcome.failures.is_empty() && outcome.violations.is_empty(),
        "{logs}: {:?}\n{text}",
        outcome.failures
    );
    let world = play(&text);
    for ((server, log), host) in logs.servers().iter().zip(terms_of(&world)).zip(world.hosts()) {
        assert!(server.log.as_ref().is_none_or(|given| *given == log), "{logs}");
        assert!(server.term.is_none_or(|term| term == host.term().0), "{logs}");
    }
}

/// The different logs that a run with many faults passes, with and without current terms.
fn reached(seed: u64) -> Vec<Logs> {
    let (servers, mut dice) = ([3, 4, 5, 5, 6, 7, 7][seed as usize % 7], Dice::new(seed));
    let load_interval = Some(Duration::from_millis(20 + dice.below(100)));
    let mut world =
        World::new(Setup { servers, seed, load_interval, ..Setup::default() }).expect("it is valid");
    let (mut found, mut last, all) = (Vec::new(), Vec::new(), ServerSet::first(servers));
    for _ in 0..4_000 {
        let server = world
            .leader()
            .filter(|_| dice.below(2) == 0)
            .unwrap_or(ServerId::new(dice.below(servers.into()) as u8 + 1));
        let some = all.iter().filter(|_| dice.below(3) != 0).collect();
        let action = match dice.below(150) {
            0 => Action::Server(server, ServerAction::Crash),
            1..9 => Action::Server(server, ServerAction::Restart),
            9..11 => Action::Server(server, ServerAction::Campaign),
            11..17 => Action::Links(
                Links { from: [server].into_iter().collect(), to: some, both_ways: false },
                LinkAction::Cut,
            ),
            17..19 => Action::Links(Links::ALL, LinkAction::Heal),
            _ => {
                world.step(&mut Vec::new());
                let now = terms_of(&world);
                if now != last {
                    let terms = world.hosts().iter().map(|host| host.term().0).collect();
                    found.extend(
                        [None, Some(terms)].into_iter().filter_map(|terms| given(now.clone(), terms)),
                    );
                    last = now;
                }
                continue;
            }
        };
        // Some are impossible, such as restarting a server that runs.
        let _ = world.act(action, &mut Vec::new());
    }
    found
}

/// Checks the logs of these runs, and plays each `sample`th history. More than `min_permille` of them must get one.
fn check_runs(seeds: u64, sample: usize, min_permille: usize) {
    let (mut all, mut found) = (0, 0);
    for logs in (0..seeds).flat_map(reached) {
        all += 1;
        match logs.verdict() {
            Verdict::Impossible(proof) => panic!("{logs}: {}", proof.explanation()),
            Verdict::Unknown => {}
            Verdict::Possible(rounds) => {
                found += 1;
                let ends = Round::replay(&rounds, logs.servers().len());
                assert!(logs.known().map(|(_, log)| log).eq(ends.iter().map(Vec::as_slice)), "{logs}");
                assert!(
                    rounds.iter().all(|round| round.voters.len() as usize + 1 == logs.majority()),
                    "{logs}"
                );
                if found % sample == 0 {
                    assert_leads_to(&rounds, &logs);
                }
            }
        }
    }
    assert!(1_000 < all && min_permille * all < 1_000 * found, "{found} of {all}");
}

#[test]
#[ignore = "slow"]
fn logs_of_random_runs_are_never_impossible_and_nearly_all_get_a_history_that_plays() {
    check_runs(21, 40, 990);
}

#[test]
#[ignore = "slow"]
fn sweep_logs_of_many_runs_are_never_impossible_and_nearly_all_get_a_history() {
    check_runs(500, 40, 999);
}

#[test]
fn logs_that_were_called_impossible_get_their_history() {
    // The first three are from Diego Ongaro's Raft quiz and MIT's course 6.824.
    let examples = EXAMPLES[..3].iter().map(|(_, text)| *text);
    for text in examples.chain([
        "5,6,7;5,8;5,8",
        "1,1,3,3,3,5;1,1,6,6,6,6,6;x;x;x;x",
        "3;3,3,4;3,3,5",
        "1,1,1,1;1,1,1,1;1,1,2",
        "-@2;-;-",
    ]) {
        let Verdict::Possible(rounds) = logs(text).verdict() else {
            panic!("{text}: {:?}", logs(text).verdict())
        };
        assert_leads_to(&rounds, &logs(text));
    }
}

#[test]
fn a_no_has_its_rule_and_its_cells() {
    for (text, rule, cells) in [
        ("1,2,1", "terms-ascend", "S1:2 S1:3"),
        ("1,3@2", "current-term", "S1:2"),
        ("1,1,3;1,2,3", "log-matching", "S1:2 S1:3 S2:2 S2:3"),
        ("1,1,2;1,2", "leader-append-only", "S1:3 S2:2"),
        ("1,1;1,2;1,3", "election-restriction", "S3:2 S1:2 S2:2"),
        ("1,1,1,1@2;1,1,1,1@2;1,1,2@2", "election-restriction", "S3:3 S1:4 S2:4"),
        ("3@3;3,3,4@4;3,3,5@5", "election-restriction", "S3:3"),
    ] {
        let Verdict::Impossible(proof) = logs(text).verdict() else { panic!("{text}") };
        let found: Vec<String> =
            proof.cells().iter().map(|cell| format!("{}:{}", cell.server, cell.index)).collect();
        assert_eq!((proof.rule(), &*found.join(" ")), (rule, cells), "{text}");
    }
}

fn fates(text: &str) -> String {
    let logs = logs(text);
    let fate = |entry: (usize, u64)| format!("{}/{} {}", entry.0, entry.1, logs.fate(entry).name());
    logs.entries().into_iter().map(fate).collect::<Vec<_>>().join(", ")
}

#[test]
fn the_entries_of_figure_8_have_the_fates_that_the_paper_tells() {
    assert_eq!(fates(EXAMPLES[0].1), "1/1 safe, 2/2 open, 2/3 open, 3/4 open");
    assert_eq!(fates(EXAMPLES[1].1), "1/1 safe, 2/2 safe, 2/3 doomed, 3/4 safe");
    assert_eq!(fates("5,6,7;5,8;5,8"), "1/5 safe, 2/6 doomed, 2/8 safe, 3/7 doomed");
    assert_eq!(fates("1;1;x"), "1/1 unknown");
}

#[test]
fn an_entry_that_every_next_leader_has_can_still_be_lost() {
    let logs = logs("1,2,8;1,2;1,2,8;1,5;1,2,3,7");
    let winners = logs.candidacies().into_iter().filter(|candidacy| candidacy.chance == Chance::Can);
    assert!(winners.map(|winner| winner.candidate).all(|winner| logs.holders((2, 2)).contains(winner)));
    let Fate::Open { lost, .. } = logs.fate((2, 2)) else { panic!("it is open") };
    assert!(terms_of(&play(&logs.future_script(&lost, (2, 2)))).iter().all(|log| log[1] == 5));
}

#[test]
#[ignore = "slow"]
fn both_futures_of_an_open_entry_play_and_no_fate_is_unknown() {
    let mut played = 0;
    for (number, logs) in (0..14).flat_map(reached).enumerate() {
        for outlook in logs.outlooks() {
            assert_eq!(logs.fate((outlook.last, outlook.term)).name(), outlook.fate.name(), "{logs}");
        }
        for (index, term) in logs.entries() {
            match logs.fate((index, term)) {
                Fate::Unknown => panic!("{logs}: entry {index} of term {term}"),
                Fate::Open { kept, lost } if number % 40 == 0 => {
                    for (rounds, has_it) in [(kept, true), (lost, false)] {
                        let ends = terms_of(&play(&logs.future_script(&rounds, (index, term))));
                        assert!(
                            ends.iter().all(|log| (log.get(index - 1) == Some(&term)) == has_it),
                            "{logs}"
                        );
                        played += 1;
                    }
                }
                _ => {}
            }
        }
    }
    assert!(20 < played, "{played}");
}

/// All logs of three servers with terms up to 3, and with this many different entries at most.
fn small_logs(entries: usize) -> Vec<Logs> {
    let mut one = vec![Vec::new()];
    for length in 0..entries {
        let longer = one
            .iter()
            .filter(|log| log.len() == length)
            .flat_map(|log| (1..=3).map(|term| [&log[..], &[term]].concat()));
        one.extend(longer.collect::<Vec<Vec<u64>>>());
    }
    let count = one.len();
    let triples = (0..count).flat_map(|a| (a..count).flat_map(move |b| (b..count).map(move |c| [a, b, c])));
    let all =
        triples.filter_map(|triple| given(triple.map(|log| one[log].clone()).to_vec(), Some(vec![3; 3])));
    all.filter(|logs| logs.entries().len() <= entries).collect()
}

fn sorted(mut logs: Vec<Vec<u64>>) -> Vec<Vec<u64>> {
    logs.sort_unstable();
    logs
}

#[test]
#[ignore = "slow"]
fn sweep_the_logs_that_can_occur_are_those_that_the_model_checker_reaches() {
    let bounds = Bounds { terms: 3, campaigns: 3, campaigners: vec![1], commands: 2, ..Bounds::default() };
    let mut search = Search::new(Start::fresh(3, Config { max_batch: 1, ..Config::default() }), bounds);
    let mut reached = BTreeSet::new();
    while !search.is_over() {
        reached.extend(search.next_logs().map(|logs| sorted(logs.into_iter().map(|(_, log)| log).collect())));
        search.run(1);
    }
    for logs in small_logs(2) {
        let is_reached = reached.contains(&sorted(logs.known().map(|(_, log)| log.to_vec()).collect()));
        match logs.verdict() {
            Verdict::Unknown => panic!("{logs}"),
            Verdict::Impossible(_) => assert!(!is_reached, "{logs}"),
            // A leader that wins twice in a row needs a crash, which is beyond these bounds.
            Verdict::Possible(rounds) if rounds.windows(2).any(|pair| pair[0].leader == pair[1].leader) => {
                assert_leads_to(&rounds, &logs);
            }
            Verdict::Possible(_) => assert!(is_reached, "{logs}"),
        }
    }
}

#[test]
#[ignore = "slow"]
fn winners_and_fates_are_those_that_the_model_checker_reaches() {
    let possible = small_logs(3).into_iter().filter(|logs| matches!(logs.verdict(), Verdict::Possible(_)));
    for logs in possible.step_by(3) {
        let state = |(server, log): (ServerId, &[u64])| {
            let terms: Vec<String> = log.iter().map(u64::to_string).collect();
            format!("state {server} term 3{}{}\n", if log.is_empty() { "" } else { " log " }, terms.join(" "))
        };
        let start = Start::of(&play(&format!("servers 3\n{}", logs.known().map(state).collect::<String>())))
            .expect("it has no snapshot");
        let leaders = |timeouts| {
            let (mut search, mut leaders) =
                (Search::new(start.clone(), Bounds::from(&start, timeouts, 0, 0)), BTreeSet::new());
            while !search.is_over() {
                leaders.extend(
                    search.next_logs().into_iter().flatten().filter(|(leads, _)| *leads).map(|(_, log)| log),
                );
                search.run(1);
            }
            (search.elected(), leaders)
        };
        let can_win = logs.candidacies().into_iter().filter(|candidacy| candidacy.chance == Chance::Can);
        assert_eq!(
            can_win.map(|candidacy| candidacy.candidate).collect::<ServerSet>(),
            leaders(1).0,
            "{logs}"
        );
        let (_, leaders) = leaders(2);
        for (index, term) in logs.entries() {
            let expected = match [true, false]
                .map(|has_it| leaders.iter().any(|log| (log.get(index - 1) == Some(&term)) == has_it))
            {
                [true, true] => "open",
                [true, false] => "safe",
                _ => "doomed",
            };
            assert_eq!(logs.fate((index, term)).name(), expected, "{logs}: entry {index} of term {term}");
        }
    }
}
