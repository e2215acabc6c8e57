//! Our simulation against a real etcd cluster. `docs/plan.md` has the results, and the command that prints them.
//!
//! The real one: etcd 3.4.16 with `--pre-vote`, three members on one machine, a delaying proxy in front of each peer port. Its
//! leader was killed 30 to 60 times for each row (20 times at 500 ms), and 300 single writes were timed. A write to disk took
//! 0.8 to 1 ms, and one in a hundred 5 to 6 ms. The client was on the same machine, and needed 1 ms for each write.
//!
//! Ours: the same cluster as a plan, with 300 crashes and 2,000 writes for each row.

use planner::{Blueprint, FormField, PlanForm, Stability};

/// The client's share of a real write, in microseconds.
const CLIENT: u64 = 1_000;

/// The client is on the leader's machine.
fn cluster(round_trips: &str, heartbeat: u64, timeout: u64) -> Blueprint {
    let form = PlanForm::default()
        .with(FormField::Ping, round_trips)
        .with(FormField::Disk, "0.9")
        .with(FormField::DiskTail, "5.5")
        .with(FormField::Flags, format!("--heartbeat-interval {heartbeat} --election-timeout {timeout}"));
    let mut blueprint = form.read().unwrap();
    blueprint.round_trips[0][0] = 0;
    blueprint
}

pub(crate) fn quantile(mut values: Vec<u64>, percent: usize) -> u64 {
    values.sort_unstable();
    values[values.len() * percent / 100]
}

/// Prints a row, and returns whether our figure is between two others.
#[allow(clippy::print_stdout, reason = "this is how the table in the docs is made")]
pub(crate) fn row(name: &str, real: u64, ours: u64, (min, max): (u64, u64)) -> bool {
    println!("{name}: real {real}, ours {ours}, allowed {min} to {max}");
    (min..=max).contains(&ours)
}

fn within_15_percent(name: &str, real: u64, ours: u64) -> bool {
    row(name, real, ours, (real * 85 / 100, real * 115 / 100))
}

#[test]
#[ignore = "slow"]
fn the_time_from_a_crash_to_the_first_write_is_within_15_percent() {
    let rows = [
        ("1", 100, 1_000, 1_203),
        ("40", 100, 1_000, 1_449),
        ("150", 100, 1_000, 1_831),
        ("500", 100, 1_000, 3_325),
        ("1", 10, 100, 120),
        ("40", 40, 400, 687),
        ("150", 150, 1_500, 2_445),
    ];
    let fits = rows.map(|(round_trip, heartbeat, timeout, real)| {
        let cluster = cluster(round_trip, heartbeat, timeout);
        let ours = quantile((0..300).map(|seed| cluster.takeover(0, seed, &mut 0).outage).collect(), 50);
        within_15_percent(
            &format!("crash, {round_trip}/{heartbeat}/{timeout}, ms"),
            real - CLIENT / 1_000,
            ours / 1_000,
        )
    });
    assert_eq!(fits, [true; 7]);
}

#[test]
fn a_write_is_within_15_percent_and_the_worst_in_a_hundred_within_a_factor_of_one_and_a_half() {
    let rows = [
        ("1", 3_700, 8_000),
        ("40", 42_700, 47_000),
        ("150", 153_000, 158_000),
        ("150 150 1", 153_000, 158_000),
        ("1 150 150", 3_500, 9_000),
    ];
    let fits = rows.map(|(round_trips, median, worst)| {
        let cluster = cluster(round_trips, 100, 1_000);
        let ours: Vec<u64> = (0..40).flat_map(|seed| cluster.writes(0, 0, seed, &mut 0)).collect();
        let (median, worst) = (median - CLIENT, worst - CLIENT);
        within_15_percent(&format!("write, {round_trips}, µs"), median, quantile(ours.clone(), 50))
            & row(
                &format!("worst write, {round_trips}, µs"),
                worst,
                quantile(ours, 99),
                (worst * 2 / 3, worst * 3 / 2),
            )
    });
    assert_eq!(fits, [true; 5]);
}

/// The sum of a hundred runs.
fn stability(cluster: &Blueprint, lines: &str) -> Stability {
    let mut sum = Stability::default();
    (0..100).for_each(|seed| sum += cluster.stability(lines, seed, &mut 0));
    sum
}

/// The real counts are of one minute, so their 95 % intervals are those of Poisson's distribution. Each of these leaders lasts
/// one window of a second, so the same intervals hold for the time with a leader.
#[test]
fn far_members_lose_their_leaders_as_often() {
    let mut fits = Vec::new();
    for (round_trip, real, interval, led) in [("1000", 12, (62, 210), 20), ("1500", 6, (22, 131), 9)] {
        let ours = stability(&cluster(round_trip, 100, 1_000), "wait 60s");
        fits.push(row(
            &format!("leaders in 10 minutes, {round_trip}"),
            10 * real,
            ours.losses * 600_000_000 / ours.length,
            interval,
        ));
        fits.push(row(
            &format!("% with a leader, {round_trip}"),
            led,
            100 * ours.led / ours.length,
            (interval.0 / 6, interval.1 / 6),
        ));
    }
    let ours = stability(&cluster("40", 100, 1_000), "latency 1500ms\nwait 60s");
    fits.push(row(
        "elections a minute after a jump to 3000",
        89,
        ours.elections * 60_000_000 / ours.length,
        (71, 110),
    ));
    fits.push(row("% with a leader after it", 0, 100 * ours.led / ours.length, (0, 6)));
    assert_eq!(fits, [true; 6]);
}

/// One cluster has all 20, as the real one had. The intervals are those of the binomial distribution, by Clopper and Pearson.
#[test]
#[ignore = "slow"]
fn a_write_that_hangs_deposes_the_leader_as_often() {
    let fits = [(1_500, 20, (6, 44)), (3_000, 100, (83, 100))].map(|(hang, real, interval)| {
        let lines = format!("repeat 20\ndisk leader {hang}ms\nrequest leader set x 1\nwait {hang}ms\ntry disk all 2ms\nwait 5s\ntry give-up C1\nend");
        let ours = stability(&cluster("1", 100, 1_000), &lines);
        row(&format!("% deposed by a write of {hang} ms"), real, ours.losses / 20, interval)
    });
    assert_eq!(fits, [true; 2]);
}
