//! Every sentence is true: compares the sentences of random runs with the state of the world.

mod claims;
mod sections;
pub(crate) mod watch;

use std::collections::BTreeMap;

use raft::{Flaw, Flaws};
use sim::{Action, ServerAction, World};
use swarm::{Kind, Plan, TrialOutcome};
use watch::{Tally, Watch};

/// The virtual time before all faults are healed.
const LENGTH: raft::Duration = raft::Duration::from_millis(4_000);

/// A plan in which some seeds have more of the actions with many different sentences.
fn plan(seed: u64) -> Plan {
    let mut plan = Plan { length: LENGTH, ..Plan::new(seed) };
    let more = match seed % 4 {
        0 => [Kind::ChangeOne, Kind::Replace, Kind::Transfer],
        1 => [Kind::Crash, Kind::Restart, Kind::TimeOut],
        2 => [Kind::Read, Kind::Compact, Kind::Hold],
        _ => return plan,
    };
    plan.shares.extend(more.map(|kind| (kind, 4)));
    plan
}

/// Repeats a trial, with or without a flaw, and checks its sentences. In one of five seeds, crashed servers
/// restart without their disk.
fn listen(TrialOutcome { setup, deeds, end, .. }: &TrialOutcome, flaws: Flaws, tally: &mut Tally) {
    let mut setup = setup.clone();
    setup.config.flaws = flaws;
    let wipes = setup.seed % 5 == 0;
    let mut watch = Watch::new(World::new(setup).expect("a plan's setup is valid"));
    for deed in deeds {
        watch.advance(deed.at, tally);
        if let Action::Server(server, ServerAction::Restart) = deed.action
            && wipes
        {
            watch.act(Action::Server(server, ServerAction::WipeDisk), tally);
        }
        // An action on a message may be impossible if a flaw has changed the run before it.
        watch.act(deed.action.clone(), tally);
    }
    watch.advance(*end, tally);
}

/// A summary of the false sentences, by kind, with examples.
fn report(tally: &Tally) -> String {
    let mut kinds = BTreeMap::new();
    for (kind, example) in &tally.wrong {
        kinds.entry(kind).or_insert((0, example)).0 += 1;
    }
    let lines = kinds.iter().map(|(kind, (count, example))| format!("{count:6} {kind}\n         {example}"));
    format!(
        "{} sentences, {} of them false, in {} ways:\n{}",
        tally.told,
        tally.false_sentences,
        kinds.len(),
        lines.collect::<Vec<_>>().join("\n")
    )
}

/// The phrases with a claim that no sentence contained.
fn unsaid(tally: &Tally) -> String {
    let unsaid = tally.phrases.iter().filter(|(_, (_, is_said))| !is_said);
    let lines = unsaid.map(|((file, line), (words, _))| format!("{file}:{line}: “{words}”"));
    lines.collect::<Vec<_>>().join("\n")
}

#[test]
#[ignore = "slow"]
#[allow(clippy::print_stdout, reason = "the number of sentences is worth knowing")]
fn every_sentence_is_true_of_the_world() {
    let mut tally = Tally::default();
    // The later seeds have the faults and cures of operators.
    for seed in (1..=160).chain(1_200..1_300) {
        listen(&plan(seed).run(), Flaws::NONE, &mut tally);
    }
    println!("{}", report(&tally));
    assert!(100_000 < tally.told, "too few sentences for a meaningful test");
    assert!(tally.wrong.is_empty(), "{}", report(&tally));
}

#[test]
#[ignore = "slow"]
#[allow(clippy::print_stdout, reason = "the number of sentences is worth knowing")]
fn every_sentence_of_a_flawed_server_is_true() {
    let mut tally = Tally::default();
    for (position, flaw) in (0..).zip(Flaw::ALL) {
        for seed in 1_000 + 8 * position..1_008 + 8 * position {
            listen(&plan(seed).run(), Flaws::only(flaw), &mut tally);
        }
    }
    // Here a candidate with a shorter log has the newer last entry, which is rare.
    listen(&plan(1_051).run(), Flaws::only(Flaw::CompareLogByIndexOnly), &mut tally);
    println!("{}", report(&tally));
    assert!(100_000 < tally.told, "too few sentences for a meaningful test");
    assert!(tally.wrong.is_empty(), "{}", report(&tally));
    // Only checked here, because some sentences need a flaw.
    let unsaid = unsaid(&tally);
    assert!(unsaid.is_empty(), "no sentence contains these words, so their claims check nothing:\n{unsaid}");
}
