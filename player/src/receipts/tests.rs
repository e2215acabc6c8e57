//! Checks that, whatever the visitor does, no request is reported with the wrong outcome (`Fate`), and no suggested experiment (`Feat`)
//! is wrongly marked as completed.

mod oracle;

use std::collections::BTreeMap;

use experiment::{Fate, Feat};
use raft::{Dice, Flaw};
use sim::{Action, Setting, Setup};

use crate::explain::random_runs::{free_play, pause, rare_actions, tap};
use oracle::Oracle;

const FATES: [Fate; 8] = [
    Fate::Waiting,
    Fate::Done,
    Fate::Refused,
    Fate::NoAnswer,
    Fate::Untold,
    Fate::Overwritten,
    Fate::Lost,
    Fate::Stale,
];

/// For each seed, plays a random run and checks the reported outcome of each request against the oracle. To test the oracle itself, this
/// also asks the oracle about the outcomes that were not reported for the request. The oracle must reject each kind of outcome at least
/// once.
fn check_runs(seeds: std::ops::Range<u64>) {
    let mut never_rejected = FATES.to_vec();
    // For each kind of request outcome (`Fate`) and each suggested experiment (`Feat`), the first case in which it was reported wrongly.
    let mut wrong = BTreeMap::new();
    for seed in seeds {
        let mut player = free_play(&Setup { seed, ..Setup::default() });
        let mut dice = Dice::new(seed);
        let mut oracle = Oracle::default();
        assert!(Feat::ALL.iter().all(|feat| !oracle.has_seen(*feat, &player.run)));
        match seed % 12 {
            0 => player.act(Action::Set(Setting::Flaw(Flaw::CommitWithoutQuorum, true))),
            2 => player.act(Action::Set(Setting::Flaw(Flaw::ReadWithoutQuorum, true))),
            _ => {}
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
            oracle.follow(&player.run);
            let truth = oracle.truth(&player.run);
            for receipt in player.receipts() {
                if !truth.has_fate(receipt, receipt.fate) {
                    wrong
                        .entry(format!("{:?}", receipt.fate))
                        .or_insert(format!("seed {seed}, turn {turn}: {receipt:?}"));
                }
                never_rejected.retain(|fate| truth.has_fate(receipt, *fate));
            }
            for feat in
                player.run.chronicle().feats().iter().filter(|feat| !oracle.has_seen(*feat, &player.run))
            {
                wrong.entry(feat.name().to_owned()).or_insert(format!("seed {seed}, turn {turn}"));
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
    assert_eq!(never_rejected, []);
}

#[test]
fn a_few_runs_of_random_taps_get_no_false_fate_or_tick() {
    check_runs(1..5);
}

#[test]
#[ignore = "slow"]
fn random_taps_get_no_false_fate_or_tick_and_each_false_fate_is_noticed() {
    check_runs(1..13);
}

#[test]
#[ignore = "slow"]
fn sweep_random_taps_get_no_false_fate_or_tick() {
    check_runs(13..300);
}
