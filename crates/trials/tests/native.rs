//! Experiments give the values that their scenarios show, and the same ones on every machine.

use experiment::Experiment;
use raft::Time;
use scenario::{Condition, Scenario};
use sim::{Setup, Span, World};
use trials::{Chances, Past, Question, Survey, changes_in, cluster_of};

fn survey(question: Question, base: &Setup, trials: u64) -> Survey {
    let mut survey = Survey::new(question, base, trials);
    while let Some(trial) = survey.next() {
        survey.note(trial.run());
    }
    survey
}

#[test]
fn a_wider_range_of_timeouts_makes_elections_shorter_until_it_makes_them_later() {
    let swift = Setup { latency: Span::millis(1, 2), ..Setup::default() };
    let survey = survey(Question::Takeover, &swift, 60);
    let half: Vec<u64> = survey.curves().iter().filter_map(|curve| curve.points[0].quantile(500)).collect();
    assert!(10 * half[2] < half[0], "almost without randomness, votes are split again and again: {half:?}");
    assert!(half[3] < half[4], "the timeouts themselves are longer: {half:?}");
}

#[test]
fn every_trial_is_a_scenario_that_anyone_can_open() {
    for question in Question::ALL {
        let survey = Survey::new(question, &Setup::default(), 2);
        for number in 0..survey.count() {
            let scenario = survey.trial(number).unwrap().scenario();
            let text = scenario.to_string();
            let again = text.parse::<Scenario>().unwrap_or_else(|errors| panic!("{errors}\n{text}"));
            assert_eq!(again, scenario, "{text}");
        }
    }
}

#[test]
fn the_table_has_a_row_for_each_curve() {
    let text = |question| {
        let rows = survey(question, &Setup::default(), 2).table();
        rows.iter().map(|row| row.join(" | ")).collect::<Vec<_>>().join("\n")
    };
    let loss = "lost messages | 5 % | 10 % | 15 % | 20 % | 30 % | 40 % | 50 % | 60 %";
    assert!(text(Question::Loss).starts_with(loss), "{}", text(Question::Loss));
    let commit = text(Question::Commit);
    assert!(commit.contains("\n5 ms for each write | 39 ms | "), "{commit}");
    let takeover = text(Question::Takeover);
    assert!(
        takeover.starts_with("election timeout | half within | 90 % within | all within\n150–151 ms | "),
        "{takeover}"
    );
}

#[test]
fn a_trial_takes_the_same_course_as_in_the_page() {
    for question in Question::ALL {
        let trial = Survey::new(question, &Setup::default(), 3).trial(3).unwrap();
        let mut unchecked = Experiment::unchecked(trial.scenario()).unwrap();
        let mut whole = Experiment::new(trial.scenario()).unwrap();
        unchecked.run(Time::from_micros(u64::MAX), u64::MAX, |now| now.watch().director().has_ended());
        whole.run(Time::from_micros(u64::MAX), u64::MAX, |now| now.director().has_ended());
        assert_eq!(unchecked.world().digest(), whole.world().digest(), "{question:?}");
    }
}

/// The chances of an outcome at earlier moments of a scenario: that the leader leads, if there is no other.
fn decided(scenario: &str, outcome: Option<&str>) -> Chances {
    let scenario: Scenario = scenario.parse().unwrap();
    let mut run = Experiment::new(scenario).unwrap();
    run.run(Time::from_micros(u64::MAX), u64::MAX, |now| now.director().has_ended());
    let leads = run.world().leader().map_or(String::new(), |leader| format!("{leader} leads"));
    let past = Past::new(run.scenario_here().unwrap(), Condition::parse(outcome.unwrap_or(&leads)).unwrap());
    let mut chances = Chances::new(run.moment().events);
    while let Some(events) = chances.next_events() {
        chances.note(past.chance(events));
    }
    assert_eq!(chances.known().last().unwrap().permille, 1_000, "at the end it holds");
    chances
}

#[test]
fn the_chance_of_an_outcome_climbs_from_luck_to_certainty() {
    let chances = decided("until a leader\nwait 200ms\ncrash leader\nuntil a leader", None);
    let first = chances.known()[0].permille;
    assert!(first < 500, "any of four servers may be next: {chances:?}");
    let [before, after] = chances.step().unwrap();
    assert_eq!(before.moment.events + 1, after.moment.events, "a single event made the difference");
    assert!(before.permille + 200 < after.permille, "its timer started for the last time: {chances:?}");
}

#[test]
fn a_committed_entry_was_safe_once_a_majority_had_it() {
    let text = "servers 3\nelect S1\nrequest set x 1\nuntil S1 log 1\ncrash S1 synced\nrestart S1\nwait 1s\nexpect majority log >= 1";
    let chances = decided(text, Some("majority log >= 1"));
    assert!(chances.known().iter().is_sorted_by_key(|chance| chance.permille / 500), "{chances:?}");
}

/// The world at the end of a scenario.
fn played(scenario: &str) -> World {
    let mut run = Experiment::unchecked(scenario.parse().unwrap()).unwrap();
    run.finish(|_| {});
    assert_eq!(run.watch().director().failure(), None, "{scenario}");
    run.world().clone()
}

fn end_of(scenario: &str) -> Scenario {
    cluster_of(&played(scenario))
}

/// The first line of a table without its name: the values for each size, or the shares.
fn measured(question: Question, cluster: &Scenario) -> Vec<String> {
    let mut survey = Survey::starting_from(question, cluster.clone(), 20);
    while let Some(trial) = survey.next() {
        survey.note(trial.run());
    }
    survey.table()[1][1..].to_vec()
}

#[test]
fn an_experiment_has_everything_that_was_changed_in_the_run() {
    for (changes, expected) in [
        ("latency 500ms", "latency all -> all 500ms"),
        ("latency S1 <-> S2 70ms", "latency S1 -> S2 70ms\nlatency S2 -> S1 70ms"),
        ("latency 9ms\nlatency S4 S5 -> S1 70ms", "latency all -> all 9ms\nlatency S4 S5 -> S1 70ms"),
        ("disk S2 800ms\nclock S3 110%", "disk S2 800ms\nclock S3 110%"),
        ("disk all 50ms", "disk all 50ms"),
        ("loss 10%\nduplication S1 -> S2 5%", "loss all -> all 10%\nduplication S1 -> S2 5%"),
        ("crash S4\npause S5", "crash S4\npause S5"),
        ("cut S1 -> S2", "cut S1 -> S2"),
        ("partition S5", "cut S1 S2 S3 S4 -> S5\ncut S5 -> S1 S2 S3 S4"),
        ("intercept drop S1->S3 AppendEntries", "intercept drop S1->S3 AppendEntries"),
        (
            "request set x 1\nuntil C1 answered\nremove S5\nuntil voters S1 S2 S3 S4",
            "state S1 S2 S3 S4 S5 term 0 voters S1 S2 S3 S4",
        ),
        ("request set x 1\nuntil C1 answered", ""),
    ] {
        for option in ["", "option election-timeout 1s", "option S2 election-timeout 200ms"] {
            let world = played(&format!("elect S1\nuntil all term 1\n{changes}\n{option}"));
            assert_eq!(changes_in(&world).join("\n"), expected, "{changes}");
            let cluster = cluster_of(&world);
            assert_eq!(cluster.to_string().parse::<Scenario>().unwrap(), cluster);
            // Every line can run again, and leads to the same cluster.
            let again = played(&cluster.to_string());
            assert_eq!(changes_in(&again), changes_in(&world), "{cluster}");
            assert_eq!(again.setup(), world.setup(), "{cluster}");
            assert_eq!(again.leader(), world.leader(), "{cluster}");
        }
    }
}

#[test]
fn a_client_waits_as_long_as_the_links_of_the_run_take() {
    let far = end_of("servers 3\nlatency 1ms\ndisk 1ms\nelect S1\nlatency 175ms");
    let three = &measured(Question::Commit, &far)[1];
    let ms: u64 = three.strip_suffix(" ms").unwrap().parse().unwrap();
    assert!((350..1_100).contains(&ms), "there and back takes 350 ms: {three}");
    // S3 is slow, but the others are a majority.
    let slow = end_of("servers 3\nlatency 1ms\ndisk 1ms\nelect S2\ndisk S3 800ms");
    let three = &measured(Question::Commit, &slow)[1];
    assert!(three.ends_with(" ms") && three.len() <= "99 ms".len(), "{three}");
}

#[test]
fn the_same_server_leads_if_the_servers_differ() {
    let far =
        end_of("servers 3\nlatency 1ms\ndisk 1ms\nelect S3\nuntil all term 1\nlatency S3 <-> all 100ms");
    assert!(far.to_string().contains("S3 leads"), "{far}");
    let near =
        end_of("servers 3\nlatency 1ms\ndisk 1ms\nelect S2\nuntil all term 1\nlatency S3 <-> all 100ms");
    let wait = |cluster| measured(Question::Commit, cluster)[1].clone();
    assert!(wait(&far).len() > wait(&near).len(), "{} {}", wait(&far), wait(&near));
}

#[test]
fn timeouts_without_randomness_are_only_a_problem_for_elections() {
    let fixed = end_of("option election-timeout 1000ms");
    let half = &measured(Question::Takeover, &fixed)[0];
    assert!(half.starts_with("over"), "{half}");
    let mut survey = Survey::starting_from(Question::Takeover, fixed, 20);
    while let Some(trial) = survey.next() {
        survey.note(trial.run());
    }
    let table = survey.table();
    assert!(table[5][1].ends_with(" s") && !table[5][1].contains("over"), "{table:?}");
    // It can't elect anyone, but a leader that exists stays.
    let led = end_of("elect S1\nuntil all term 1\noption election-timeout 1000ms");
    assert!(measured(Question::Commit, &led)[2].ends_with(" ms"));
}

#[test]
fn without_a_majority_there_is_nothing_to_wait_for() {
    let cluster = end_of("servers 3\nelect S1\ncrash S1 S2");
    assert_eq!(measured(Question::Commit, &cluster)[1], "over 20 s");
    assert_eq!(measured(Question::Loss, &cluster)[0], "0 %");
    assert_eq!(measured(Question::Takeover, &cluster)[0], "over 20 s");
}

#[test]
fn clusters_of_other_sizes_have_the_same_conditions() {
    let text = "latency 1ms\ndisk 1ms\nelect S1\nuntil all term 1\n";
    let waits = |changes: &str| {
        let waits = measured(Question::Commit, &end_of(&format!("{text}{changes}")));
        waits.iter().map(|wait| wait.trim_end_matches(" ms").parse().unwrap()).collect::<Vec<u64>>()
    };
    let slow = waits("disk all 50ms");
    assert!(slow.iter().all(|wait| 50 <= *wait), "all sizes have slow disks: {slow:?}");
    // In a cluster of three, both followers are slow, and S5 doesn't exist.
    let slow = waits("disk S2 S3 S5 50ms\ncrash S4");
    assert!(slow[0] < 10 && 50 <= slow[1] && 50 <= slow[2], "{slow:?}");
    let far = waits("latency S2 S3 S5 -> S1 S4 50ms\nloss S4 -> S5 1%");
    assert!(far[0] < 10 && 50 <= far[1], "{far:?}");
}
