//! Our simulation against real clusters with hashicorp/raft. `docs/plan.md` has the results, and the command that prints them.
//!
//! The real ones: three servers on the loopback address of one busy machine with two cores. The leader was killed with
//! `kill -9`, and the time ran until another server logged *election won*. For the lease, a delay was put between the members
//! for 90 s. Ours: the same clusters as plans, with 600 crashes for each row. No number is fitted.

use planner::{Blueprint, FormField, PlanForm, Stability};

use crate::real_etcd::{quantile, row};

fn cluster(product: &str, flags: &str, round_trip: &str) -> Blueprint {
    let form = PlanForm::default().with(FormField::Product, product).with(FormField::Flags, flags);
    form.with(FormField::Ping, round_trip).read().unwrap()
}

#[test]
#[ignore = "slow"]
fn the_median_outage_after_a_crash_is_within_20_percent() {
    let rows = [
        ("Nomad", "Nomad 1.11.3", 2_060),
        ("Nomad", "raft_multiplier = 5", 8_600),
        ("Consul", "Consul 1.7.3", 15_900),
    ];
    let fits = rows.map(|(product, flags, real)| {
        let cluster = cluster(product, flags, "0.1");
        let ours = quantile((0..600).map(|seed| cluster.takeover(0, seed, &mut 0).outage).collect(), 50);
        row(&format!("crash, {flags}, ms"), real, ours / 1_000, (real * 80 / 100, real * 120 / 100))
    });
    assert_eq!(fits, [true; 3]);
}

/// hashicorp/raft's `dispatchLogs` stores an entry before it wakes the goroutines that replicate it.
#[test]
fn a_write_waits_for_the_disk_of_the_leader_and_then_for_that_of_a_follower() {
    for (seed, product) in (0..).zip(["etcd", "k3s", "Consul", "Nomad", "Vault"]) {
        for members in ["1", "3", "5"] {
            let form =
                PlanForm::default().with(FormField::Product, product).with(FormField::Members, members);
            let disk = 20 + 7 * seed;
            let cluster = form.with(FormField::Disk, format!("{disk} ms")).read().unwrap();
            let median = quantile(cluster.writes(0, 0, seed, &mut 0), 50);
            let expected = if product.starts_with(char::is_uppercase) && members != "1" { 2 } else { 1 };
            assert_eq!((median / 1_000 + disk / 2) / disk, expected, "{product} on {members}: {median} µs");
        }
    }
}

/// The interval is that of Poisson's distribution, for 95 %.
#[test]
fn a_leader_stays_at_340_ms_and_none_outlasts_its_lease_at_550_ms() {
    let fits = [("340", 0, (0, 0)), ("550", 28, (19, 40))].map(|(round_trip, real, interval)| {
        let (cluster, mut sum) = (cluster("Nomad", "", round_trip), Stability::default());
        (0..20).for_each(|seed| sum += cluster.stability("wait 90s", seed, &mut 0));
        assert!(real == 0 || sum.led <= 500_000 * (sum.losses + 20), "{sum:?}");
        row(&format!("leaders lost in 90 s, {round_trip}"), real, sum.losses.div_ceil(20), interval)
    });
    assert_eq!(fits, [true; 2]);
}
