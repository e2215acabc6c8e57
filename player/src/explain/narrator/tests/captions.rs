//! The narrator's law for figures: whichever moment becomes a step, its caption is true of its picture.

use std::collections::{BTreeMap, BTreeSet};

use experiment::Experiment;
use scenario::Scenario;
use sim::{Moment, World};

use super::witness::Witness;
use crate::decision::Decision;
use crate::explain::random_runs::{each_step, kind};
use crate::outline::{Claim, Outline};

/// What was said and what was rejected, by kind. The planted mistakes are what was true at other moments.
#[derive(Default)]
struct Findings {
    said: BTreeMap<String, Claim>,
    rejected: BTreeSet<String>,
    wrong: BTreeMap<String, String>,
}

impl Findings {
    /// A function that checks each step of one run.
    fn checker(&mut self, name: String) -> impl FnMut(&World, &Experiment) {
        const BEATS_BETWEEN_STEPS: usize = 12;
        let mut witness = Witness::default();
        let mut outline = Outline::default();
        let mut beats: Vec<Moment> = Vec::new();
        move |before, run| {
            witness.look(run);
            if !outline.note(run) {
                return;
            }
            beats.push(run.moment());
            let since = beats[beats.len().saturating_sub(BEATS_BETWEEN_STEPS)];
            let decision = Decision::of(before, run.happened(), run.world());
            for claim in [
                Claim::at(run, since, decision.as_ref()),
                Claim::of_situation(run),
                Claim::of_flaws(run.world()),
            ]
            .concat()
            {
                if !witness.has_claim(claim, run) || claim.words(run, decision.as_ref()).is_empty() {
                    self.wrong
                        .entry(kind(&claim))
                        .or_insert_with(|| format!("{name}, {:?}: {claim:?}", run.moment()));
                }
                self.said.entry(kind(&claim)).or_insert(claim);
            }
            for (kind, planted) in &self.said {
                if !self.rejected.contains(kind) && !witness.has_claim(*planted, run) {
                    self.rejected.insert(kind.clone());
                }
            }
        }
    }
}

fn check(seeds: std::ops::Range<u64>) {
    let mut findings = Findings::default();
    for lesson in lessons::LESSONS.iter() {
        let mut check = findings.checker(lesson.name.to_owned());
        let mut run = Experiment::new(Scenario::parse(lesson.text()).unwrap()).unwrap();
        let mut before = run.world().clone();
        while !run.director().has_ended() && run.step() {
            if run.world().events() > before.events() {
                check(&before, &run);
            }
            before = run.world().clone();
        }
    }
    for seed in seeds {
        each_step(seed, &mut findings.checker(format!("seed {seed}")));
    }
    assert!(findings.wrong.is_empty(), "{:#?}", findings.wrong);
    assert_eq!(findings.said.len(), 26, "each kind of claim is made: {:?}", findings.said.keys());
    assert!(findings.said.keys().eq(&findings.rejected), "only these are noticed: {:?}", findings.rejected);
}

#[test]
fn no_moment_of_a_lesson_or_a_random_run_gets_a_false_caption_and_each_false_one_is_noticed() {
    check(1..21);
}

#[test]
#[ignore = "slow"]
fn sweep_no_moment_of_a_random_run_gets_a_false_caption() {
    check(21..300);
}
