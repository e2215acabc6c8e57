//! The curves of a diagram: which clusters are measured.

use language::{in_english, tr};
use scenario::{Instruction, Scenario, Statement};
use sim::{LinkAction, ServerAction, Setting, Setup, Span};

use crate::cluster::{ENDLESS_TIMEOUT, resized, spread_timeouts, without};
use crate::question::{Question, tenths};

/// A line in the diagram.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Curve {
    /// What it stands for, such as a range of timeouts. It is English, because it goes into files.
    pub name: String,
    /// The name in the reader's language.
    pub label: String,
    /// Its points, from left to right.
    pub points: Vec<Point>,
}

/// A data point: trials with one cluster and different seeds.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Point {
    /// Where it is on the horizontal axis: microseconds, a percentage, or a number of servers.
    pub at: u64,
    cluster: Scenario,
    /// The values with their seeds, the smallest first.
    pub values: Vec<(u64, u64)>,
}

impl Curve {
    fn new(name: impl Fn() -> String, points: Vec<Point>) -> Curve {
        Curve { name: in_english(&name), label: name(), points }
    }
}

impl Point {
    fn new(at: u64, cluster: Scenario) -> Point {
        Point { at, cluster, values: Vec::new() }
    }

    /// The cluster.
    pub(crate) fn cluster(&self) -> &Scenario {
        &self.cluster
    }

    /// The average of the values so far.
    #[must_use]
    pub fn average(&self) -> Option<u64> {
        let sum: u64 = self.values.iter().map(|(value, _)| value).sum();
        sum.checked_div(self.values.len() as u64)
    }

    /// The smallest value that at least this many thousandths of the trials don't exceed.
    #[must_use]
    pub fn quantile(&self, permille: u64) -> Option<u64> {
        experiment::quantile(&self.values, permille).map(|(value, _)| value)
    }

    /// The seed of the trial at this quantile, in thousandths.
    #[must_use]
    pub fn run_at(&self, permille: u64) -> Option<u64> {
        experiment::quantile(&self.values, permille).map(|(_, seed)| seed)
    }
}

/// The widths of the ranges of election timeouts, in 150ths of the shortest timeout. These are the ranges of Figure 16.
const WIDTHS: [u64; 5] = [1, 5, 25, 50, 150];
/// The percentages of lost messages.
const LOSSES: [u64; 8] = [5, 10, 15, 20, 30, 40, 50, 60];
/// The numbers of servers.
const SIZES: [u8; 5] = [1, 3, 5, 7, 9];
/// The latencies of disks, in milliseconds.
const DISKS: [u64; 4] = [0, 1, 5, 20];

/// The curves of a question, starting from a cluster.
pub(crate) fn curves(question: Question, base: &Scenario) -> Vec<Curve> {
    let min_timeout = base.setup.config.election_timeout_min.as_micros();
    let width = |share| min_timeout * share / 150;
    let here = base.setup.servers;
    match question {
        Question::Takeover => {
            let base = for_any_timeout(base);
            let one = |share| {
                let point = Point::new(width(share), base.clone());
                Curve::new(|| range(min_timeout, width(share)), vec![point])
            };
            WIDTHS.map(one).into()
        }
        Question::SplitVote => {
            let base = for_any_timeout(base);
            let at = |servers: u8| {
                let cluster = resized(&base, servers);
                let points = WIDTHS.map(|share| Point::new(width(share), cluster.clone()));
                Curve::new(|| tr!("{servers} servers"), points.into())
            };
            // With two servers, the other one can't win.
            sizes_with([3, 5, 9], here.max(3)).into_iter().map(at).collect()
        }
        Question::Loss => {
            let loss = |line: &Statement| {
                matches!(line, Statement::Do(Instruction::Links(LinkAction::SetLoss(_), _)))
            };
            let base = without(base, loss);
            let points = LOSSES.map(|percent| Point::new(percent, base.clone()));
            vec![Curve::new(|| tr!("{here} servers"), points.into())]
        }
        Question::Commit => {
            let of = |cluster: &Scenario| {
                let sizes = sizes_with(SIZES, here).into_iter();
                sizes.map(|servers| Point::new(servers.into(), resized(cluster, servers))).collect()
            };
            let one = |millis: u64| {
                let disk = |line: &Statement| {
                    let sets = |action: &ServerAction| matches!(action, ServerAction::SetDiskLatency(_));
                    matches!(line, Statement::Do(Instruction::Servers(action, _)) if sets(action))
                };
                let cluster = without(base, disk);
                let setup = Setup { disk_latency: Span::millis(millis, millis), ..cluster.setup.clone() };
                Curve::new(|| tr!("{millis} ms for each write"), of(&Scenario { setup, ..cluster }))
            };
            let now = Curve::new(|| tr!("the disks as they are"), of(base));
            [now].into_iter().chain(DISKS.map(one)).collect()
        }
    }
}

/// These sizes and another one, in order.
fn sizes_with<const N: usize>(sizes: [u8; N], another: u8) -> Vec<u8> {
    let mut sizes = sizes.to_vec();
    if let Err(index) = sizes.binary_search(&another) {
        sizes.insert(index, another);
    }
    sizes
}

/// A copy of a cluster with timeouts that let it elect a leader. The trials set their own afterwards.
fn for_any_timeout(base: &Scenario) -> Scenario {
    let sets = |line: &Statement| match line {
        Statement::Do(Instruction::Set(setting) | Instruction::Servers(ServerAction::Set(setting), _)) => {
            *setting != ENDLESS_TIMEOUT && matches!(setting, Setting::ElectionTimeout(_))
        }
        _ => false,
    };
    let mut base = without(base, sets);
    spread_timeouts(&mut base.setup);
    base
}

/// The name of a range of election timeouts: *150–155 ms*.
fn range(min_timeout: u64, width: u64) -> String {
    format!("{}–{} ms", tenths(min_timeout / 100), tenths((min_timeout + width) / 100))
}
