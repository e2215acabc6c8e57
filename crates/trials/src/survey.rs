//! The results of all trials of an experiment.

use std::fmt::Write;

use language::{translatable, translated};
use scenario::Scenario;
use sim::Setup;

use crate::cluster::cluster;
use crate::curve::{Curve, Point, curves};
use crate::{Question, Trial};

/// A parameter sweep: the trials of an experiment, and their results so far.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Survey {
    question: Question,
    base: Scenario,
    curves: Vec<Curve>,
    /// The number of trials for each point.
    trials: u64,
    /// The number of values so far.
    done: u64,
}

impl Survey {
    /// The usual number of trials for each point. With the same number, page and terminal give the same values.
    pub const TRIALS: u64 = 200;

    /// An experiment that starts from a new cluster: its size, options and latencies. `trials` is the number of seeds for
    /// each point.
    #[must_use]
    pub fn new(question: Question, base: &Setup, trials: u64) -> Survey {
        Survey::starting_from(question, cluster(base), trials)
    }

    /// An experiment that starts from the cluster of [`cluster_of`](crate::cluster_of).
    #[must_use]
    pub fn starting_from(question: Question, base: Scenario, trials: u64) -> Survey {
        Survey { question, curves: curves(question, &base), base, trials, done: 0 }
    }

    /// What is measured.
    #[must_use]
    pub fn question(&self) -> Question {
        self.question
    }

    /// The setup of the cluster that it starts from.
    #[must_use]
    pub fn base(&self) -> &Setup {
        &self.base.setup
    }

    /// The cluster that it starts from.
    #[must_use]
    pub fn cluster(&self) -> &Scenario {
        &self.base
    }

    /// The curves with all values so far.
    #[must_use]
    pub fn curves(&self) -> &[Curve] {
        &self.curves
    }

    /// The number of trials that are done.
    #[must_use]
    pub fn done(&self) -> u64 {
        self.done
    }

    /// The number of all trials.
    #[must_use]
    pub fn count(&self) -> u64 {
        self.trials * self.points()
    }

    /// The trial with this number. All points get their first value before any gets its second.
    #[must_use]
    pub fn trial(&self, number: u64) -> Option<Trial> {
        let point =
            self.curves.iter().flat_map(|curve| &curve.points).nth((number % self.points()) as usize)?;
        (number < self.count()).then(|| self.trial_of(point, 1 + number / self.points()))
    }

    /// A trial of a point.
    #[must_use]
    pub fn trial_of(&self, point: &Point, seed: u64) -> Trial {
        let Scenario { setup, lines, .. } = point.cluster();
        let begin = lines.iter().map(|line| line.statement.clone()).collect();
        Trial { question: self.question, setup: Setup { seed, ..setup.clone() }, at: point.at, begin }
    }

    /// The next trial.
    #[must_use]
    pub fn next(&self) -> Option<Trial> {
        self.trial(self.done)
    }

    /// Records the value of the next trial.
    pub fn note(&mut self, value: u64) {
        let (index, seed) = ((self.done % self.points()) as usize, 1 + self.done / self.points());
        if let Some(point) = self.curves.iter_mut().flat_map(|curve| &mut curve.points).nth(index) {
            let after = point.values.partition_point(|known| *known < (value, seed));
            point.values.insert(after, (value, seed));
            self.done += 1;
        }
    }

    /// The results as a table: a row of headings, and a row for each curve.
    #[must_use]
    pub fn table(&self) -> Vec<Vec<String>> {
        const SHARES: [(u64, &str); 3] = [
            (500, translatable("half within")),
            (900, translatable("90 % within")),
            (1_000, translatable("all within")),
        ];
        let show =
            |value: Option<u64>| value.map_or("–".to_owned(), |value| self.question.unit().show(value));
        let row = |curve: &Curve| {
            let cells: Vec<String> = match &curve.points[..] {
                [only] => SHARES.map(|(share, _)| show(only.quantile(share))).into(),
                points => points.iter().map(|point| show(point.average())).collect(),
            };
            [curve.label.clone()].into_iter().chain(cells).collect()
        };
        let head: Vec<String> = match (self.question.varies(), self.curves.first()) {
            (Some(_), Some(curve)) => {
                curve.points.iter().map(|point| self.question.place(point.at)).collect()
            }
            _ => SHARES.map(|(_, name)| translated(name).to_owned()).into(),
        };
        let corner = self.question.varies().unwrap_or(translated("election timeout")).to_owned();
        let head = [corner].into_iter().chain(head).collect();
        [head].into_iter().chain(self.curves.iter().map(row)).collect()
    }

    /// All values, one row for each trial. Times are in microseconds, and shares in thousandths.
    #[must_use]
    pub fn csv(&self) -> String {
        let mut text = "curve,at,seed,value\n".to_owned();
        for curve in &self.curves {
            for point in &curve.points {
                for (value, seed) in &point.values {
                    let _ = writeln!(text, "{},{},{seed},{value}", curve.name, point.at);
                }
            }
        }
        text
    }

    fn points(&self) -> u64 {
        self.curves.iter().map(|curve| curve.points.len() as u64).sum()
    }
}
