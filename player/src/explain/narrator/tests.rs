//! The law of free play: whatever the visitor does, no sentence, fate or tick is false.

mod captions;
mod witness;

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Debug;

use experiment::Feat;
use raft::{Dice, Duration, Flaw, ServerId};
use scenario::Statement;
use sim::{Action, ClusterAction, ServerAction, Setting, Setup};

use super::*;
use crate::explain::random_runs::{self, pause, rare_actions, tap};
use witness::Witness;

fn free_play(seed: u64) -> Player {
    random_runs::free_play(&Setup { seed, ..Setup::default() })
}

fn of_headline(headline: Headline) -> String {
    format!("Headline::{}", random_runs::kind(&headline))
}

fn of_why(why: Why) -> String {
    match why {
        Why::Shows(rule) => format!("Rule::{}", random_runs::kind(&rule)),
        _ => format!("Why::{}", random_runs::kind(&why)),
    }
}

/// Checks random runs. The planted mistakes are what was true in the other runs: the witness has to reject each kind of them, too.
fn check_runs(seeds: std::ops::Range<u64>) {
    let mut said = BTreeSet::new();
    let mut rejected = BTreeSet::new();
    let mut planted = Vec::new();
    // The first case of each kind.
    let mut wrong = BTreeMap::new();
    for seed in seeds {
        let mut player = free_play(seed);
        let mut dice = Dice::new(seed);
        let mut witness = Witness::default();
        assert!(Feat::ALL.iter().all(|feat| !witness.has_seen(*feat, &player.run)));
        if let Some(flaw) = [Flaw::CommitWithoutQuorum, Flaw::ReadWithoutQuorum]
            .get(seed as usize % 12 / 2)
            .filter(|_| seed.is_multiple_of(2))
        {
            player.act(Action::Set(Setting::Flaw(*flaw, true)));
        }
        for turn in 0..80 {
            if turn % 8 == 1 && seed % 2 == 1 {
                rare_actions(seed / 2, player.world(), &mut dice)
                    .into_iter()
                    .for_each(|action| player.act(action));
            } else if turn % 2 == 1 {
                tap(&mut player, &mut dice);
            }
            player.run.run_until(player.world().now() + pause(&mut dice), 100_000);
            witness.follow(&player.run);
            let truth = witness.truth(&player.run);
            let mut check = |holds: bool, kind: String, what: &dyn Debug| {
                if !holds {
                    wrong.entry(kind).or_insert_with(|| format!("seed {seed}, turn {turn}: {what:?}"));
                }
            };
            for narration @ Narration(headline, why) in choice::narrations(&player) {
                check(truth.has_headline(headline), of_headline(headline), &narration);
                check(
                    truth.has_why(why) && !narration.words(false, &player).1.is_empty(),
                    of_why(why),
                    &narration,
                );
                if said.insert(of_headline(headline)) | said.insert(of_why(why)) {
                    planted.push(narration);
                }
            }
            for &Narration(headline, why) in &planted {
                rejected.extend((!truth.has_headline(headline)).then(|| of_headline(headline)));
                rejected.extend((!truth.has_why(why)).then(|| of_why(why)));
            }
            for receipt in player.receipts() {
                check(truth.has_fate(receipt), format!("{:?}", receipt.fate), receipt);
            }
            for feat in player.run.chronicle().feats().iter() {
                check(witness.has_seen(feat, &player.run), feat.name().to_owned(), &feat);
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
    assert!(said.len() >= 80, "{said:?}");
    assert_eq!(Vec::from_iter(said.difference(&rejected)), [""; 0], "no sentence holds in every run");
}

#[test]
fn random_taps_get_no_false_sentence_fate_or_tick_and_each_false_sentence_is_noticed() {
    check_runs(1..41);
}

#[test]
#[ignore = "slow"]
fn sweep_random_taps_get_no_false_sentence_fate_or_tick() {
    check_runs(41..300);
}

#[test]
fn a_sentence_stands_until_it_is_read_unless_the_visitor_acts_or_it_stops_being_true() {
    for seed in 1..4 {
        let (mut player, mut dice) = (free_play(seed), Dice::new(seed));
        for _ in 0..20 {
            tap(&mut player, &mut dice);
            for _ in 0..60 {
                let (before, standing_us) = player.narration();
                player.frame(100_000, &mut |_| {});
                let is_read = MIN_STANDING_US <= standing_us + 100_000;
                assert!(
                    is_read
                        || player.narration().0 == before
                        || !choice::narrations(&player).contains(&before),
                    "{before:?}"
                );
            }
        }
    }
}

#[test]
fn rarer_actions_are_told_truly_too() {
    let [s1, s6] = [1, 6].map(ServerId::new);
    let change = |change| Action::Cluster(ClusterAction::ChangeMembership { via: None, change });
    let (mut player, witness) = (free_play(7), Witness::default());
    for (action, headline) in [
        (Action::Set(Setting::Flaw(Flaw::VoteTwice, true)), Headline::RuleOff),
        (Action::Set(Setting::Flaw(Flaw::VoteTwice, false)), Headline::RulesOn),
        (Action::Server(s1, ServerAction::Pause), Headline::Paused(s1)),
        (change(raft::Change::AddVoter(s6)), Headline::Member(s6, true)),
        (change(raft::Change::Remove(s1)), Headline::Member(s1, false)),
    ] {
        assert!(!witness.truth(&player.run).has_headline(headline));
        player.act(action);
        player.run.run_until(player.world().now() + Duration::from_millis(200), 100_000);
        assert_eq!(player.narration().0.0, headline);
        assert!(witness.truth(&player.run).has_headline(headline));
    }
    let leader = &player.world().hosts()[2];
    let labels: Vec<String> =
        leader.log().iter().map(|entry| crate::names::label(entry, Some(leader), player.names())).collect();
    assert_eq!(labels, ["x←7", "+S6", "−S1"]);
}

/// What the narrator says after some statements in free play, which S3 leads.
fn words_after(statements: &str) -> String {
    let mut player = free_play(7);
    for line in
        scenario::Scenario::parse(&format!("start\n{}", statements.replace("; ", "\n"))).unwrap().lines
    {
        match line.statement {
            Statement::Wait(length) => _ = player.run.run_until(player.world().now() + length, 100_000),
            Statement::Do(instruction) | Statement::Try(instruction) => {
                player.act_all(instruction.whole(player.world()).unwrap()).unwrap()
            }
            other => panic!("{other:?}"),
        }
    }
    let (headline, why) = player.narration().0.words(false, &player);
    format!("{headline} {why}")
}

#[test]
fn the_narrator_names_the_cause() {
    let deaf = "cut S1 S2 S4 S5 -> S3; wait 1s";
    let chain = "cut S1 S3 S5 <-> S4; cut S1 S2 <-> S5; wait 3s";
    for (statements, words) in [
        ("crash S2; wipe S2", "The disk of S2 is empty."),
        (
            "crash S2; wipe S2; restart S2; wait 2s",
            "with an empty disk. S2 has lost entries that it had confirmed. S3 never sends",
        ),
        (
            "crash S2; remove S2",
            "S2 is not a member of the cluster. It doesn't count, so a majority is now 3 of 4.",
        ),
        ("remove S2", "Until you crash it"),
        ("timeout S1; wait 100ms; try add S6", "S1 refuses"),
        (
            "crash S2; request C11 S3 set x 8; wait 100ms; restart S2; wait 1s",
            "has sent S2 all that it lacked, from entry 2 on",
        ),
        ("cut S1 -> S3; wait 1s", "The leader S3 can't hear S1. The heartbeats still arrive"),
        (deaf, "S3 leads, but can't hear a majority. Followers that hear the leader don't replace it."),
        (&format!("{deaf}; request C11 S3 set x 8; wait 1s"), "sends x←8 only after a heartbeat is answered"),
        (&format!("{deaf}; option check-quorum on; wait 400ms"), "With check-quorum, S3 has stepped down"),
        (chain, "No leader lasts"),
        (&format!("{chain}; option pre-vote on; wait 3s"), "stays the leader"),
        ("compact S1", "S1 takes a snapshot up to entry 1."),
    ] {
        let said = words_after(statements);
        assert!(said.contains(words), "{statements}: {said}");
    }
}
