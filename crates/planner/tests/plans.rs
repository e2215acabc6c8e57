//! What people enter, and what they are told.

use planner::FormField::{Clients, Disk, DiskTail, Flags, Members, Ping};
use planner::{Forecast, FormField, PlanForm, PlanReport, Product, regions};

pub(crate) fn form(fields: &[(FormField, &str)]) -> PlanForm {
    fields.iter().fold(PlanForm::default(), |form, (field, text)| form.with(*field, *text))
}

/// The forecast with this much of its work done.
pub(crate) fn forecast(form: &PlanForm, percent: u64) -> Forecast {
    let mut forecast = Forecast::new(form.read().unwrap());
    while forecast.percent() < percent {
        forecast.sharpen();
    }
    forecast
}

fn report(fields: &[(FormField, &str)]) -> PlanReport {
    forecast(&form(fields), 12).report().unwrap()
}

fn milliseconds(ping: &str) -> Vec<Vec<u64>> {
    let table = form(&[(Ping, ping)]).read().unwrap().round_trips;
    table.iter().map(|row| row.iter().map(|time| time / 1_000).collect()).collect()
}

#[test]
fn a_write_needs_the_way_to_the_leader_and_to_its_nearest_follower() {
    let report = report(&[(Ping, "20 100 80")]);
    let medians: Vec<&str> =
        report.sections[0].rows[1][1..].iter().map(|cell| cell.split(" (").next().unwrap()).collect();
    assert_eq!(medians, ["24 ms", "43 ms", "124 ms"]);
}

#[test]
fn at_150_ms_the_tuning_guide_lengthens_the_outage_and_prevents_nothing() {
    let report = report(&[(Ping, "150")]);
    let text = &report.sections[3].text;
    assert!(
        text.contains("With etcd's tuning guide, the outage after a crash grows from")
            && text.ends_with("the leader is just as stable."),
        "{text}"
    );
    assert_eq!(report.settings[1], "--heartbeat-interval=150 --election-timeout=1500");
}

#[test]
#[ignore = "slow"]
fn needless_changes_are_blamed_on_distance_or_on_the_disks_and_longer_timeouts_stop_them() {
    for (field, cause) in
        [((Ping, "1200"), "Distance is the cause"), ((DiskTail, "3s"), "The disks are the cause")]
    {
        let text = report(&[field]).sections.remove(3).text;
        assert!(text.contains(cause), "{text}");
        assert!(
            text.split("With longer timeouts").nth(1).unwrap().contains("the needless leader changes stop"),
            "{text}"
        );
    }
}

#[test]
fn a_region_with_a_majority_must_not_fail() {
    let says = |members| forecast(&form(&[(Members, members)]), 1).report().unwrap().sections.remove(2).text;
    assert_eq!(
        says("eastus, westus, UK South"),
        "Any 1 of the 3 members may fail, and so may any one region or site."
    );
    assert_eq!(
        says("eastus, eastus, westus"),
        "Any 1 of the 3 members may fail. But without East US, there is no majority."
    );
    assert_eq!(
        says("eastus, westus"),
        "No member may fail: a majority needs all of them. A cluster of 1 member tolerates just as many failures."
    );
}

#[test]
fn ping_is_read_as_linux_macos_and_windows_print_it() {
    let text = "64 bytes from a: icmp_seq=1 ttl=64 time=99 ms\nrtt min/avg/max/mdev = 19.1/20.5/22.0/0.4 ms\n\
                round-trip min/avg/max/stddev = 29.1/30.5/32.0/0.4 ms\r\n    Minimum = 39ms, Maximum = 42ms, Average = 40ms\r\n";
    assert_eq!(milliseconds(text), [[1, 20, 30], [20, 1, 40], [30, 40, 1]]);
    assert_eq!(milliseconds("20 ms, 30 ms"), [[1, 20, 30], [20, 1, 30], [30, 30, 1]]);
    assert_eq!(milliseconds("12 13 14 15 23 24 25 34 35 45")[3], [14, 24, 34, 1, 45]);
}

#[test]
fn settings_are_read_as_we_write_them() {
    let timeouts = planner::Timeouts { heartbeat: 300, election: 3_000, pre_vote: true };
    for product in Product::ALL {
        assert_eq!(
            form(&[(FormField::Product, product.name()), (Flags, &product.write(timeouts))])
                .read()
                .unwrap()
                .timeouts,
            timeouts
        );
    }
}

#[test]
fn a_wrong_field_is_named_with_what_to_write() {
    for (field, text, advice) in [
        (Members, "Atlantis", "choose from East US"),
        (Members, ",", "name 1 to 9 regions"),
        (Clients, "a,b,c,d,e,f,g,h,i,j", "name 1 to 9 regions"),
        (Ping, "Request timeout for icmp_seq 0", "Paste its last line"),
        (Ping, "1 2 3 4 5", "these are 5 round trips"),
        (Disk, "fast", "write something like 2 ms"),
        (Flags, "--election-timeout=long", "write milliseconds"),
        (Flags, "--heartbeat-interval=500", "at least five times"),
        (Flags, "raft_multiplier = 2", "nothing here changes the timing of etcd"),
    ] {
        let (wrong, why) = form(&[(field, text)]).read().unwrap_err();
        assert!(wrong == field && why.contains(advice), "{text}: {why}");
    }
}

#[test]
fn each_site_of_a_member_has_clients_by_default() {
    let regions: Vec<&str> = planner::regions().collect();
    for count in 1..=PlanForm::MOST_MEMBERS {
        let by_name = form(&[(Members, &regions[..count].join(","))]);
        let by_ping = form(&[(Members, &count.to_string()), (Ping, "40")]);
        assert_eq!(by_name.list(Clients).len(), count);
        for plan in [by_name, by_ping] {
            assert_eq!(plan.read().unwrap().clients.len(), count, "{}", plan.line());
        }
    }
}

#[test]
fn a_link_keeps_the_plan_without_the_names_of_hosts() {
    let ping = "--- db1.example ping statistics ---\nrtt min/avg/max/mdev = 19.1/20.512/22.0/0.4 ms";
    let form = form(&[
        (Ping, ping),
        (Flags, "etcd --name db1 --election-timeout 3000 --pre-vote=false"),
        (Disk, "5ms"),
    ]);
    assert!(!form.line().contains("db1"));
    assert_eq!(PlanForm::from_line(&form.line()).unwrap().read(), form.read());
    // Links of today must mean the same for ever.
    let old = PlanForm::from_line("product:k3s;members:East US, UK South, West US;disk-tail:20ms")
        .unwrap()
        .read()
        .unwrap();
    assert_eq!((old.product, old.clients.len(), old.disk, old.disk_tail), (Product::K3s, 3, 2_000, 20_000));
}

#[test]
fn vault_says_that_it_is_not_measured() {
    let report = report(&[(FormField::Product, "vault")]);
    assert!(
        report.cluster.starts_with("This plan assumes Vault 1.18 or later, with Pre-Vote (not measured)"),
        "{}",
        report.cluster
    );
    assert!(report.svg().contains("not measured"));
}

#[test]
fn beyond_its_lease_no_leader_of_nomad_lasts_and_a_higher_multiplier_helps() {
    let report = report(&[(FormField::Product, "nomad"), (Ping, "550")]);
    assert_eq!(
        report.headline,
        "This cluster has no leader most of the time. A write takes longer than a leader lasts."
    );
    let text = &report.sections[3].text;
    assert!(
        text.contains("lease of 500 ms") && text.ends_with("the needless leader changes stop."),
        "{text}"
    );
    assert_eq!(report.settings[1], "server { raft_multiplier = 2 }");
}

#[test]
fn a_member_that_is_too_far_to_lead_has_no_crashes() {
    let report = report(&[(FormField::Product, "nomad"), (Ping, "10 600")]);
    assert_eq!(report.sections[1].rows[3][..2], ["site 3", "no leader lasts"]);
}

#[test]
fn each_what_if_changes_the_cluster_and_keeps_the_clients() {
    let what_ifs = PlanForm::default().what_ifs();
    assert_eq!(what_ifs.len(), 3);
    for (name, changed) in &what_ifs {
        assert_ne!(changed.read().unwrap(), PlanForm::default().read().unwrap(), "{name}");
        assert_eq!(changed.list(Clients), PlanForm::default().list(Clients), "{name}");
    }
    let table = forecast(&PlanForm::default(), 1).compared("5", &forecast(&what_ifs[0].1, 1)).unwrap();
    assert_eq!(table.rows[4], ["members that may fail", "1", "2"]);
}

#[test]
fn the_crash_that_is_played_is_the_one_with_the_median() {
    let forecast = forecast(&PlanForm::default(), 8);
    let mut run = experiment::Experiment::unchecked(
        scenario::Scenario::parse(&forecast.typical_crash().unwrap()).unwrap(),
    )
    .unwrap();
    let mut crash = None;
    run.finish(|now| {
        crash = crash.or(now
            .world()
            .hosts()
            .iter()
            .any(|host| host.server().is_none())
            .then(|| now.world().now()))
    });
    let tenths = (run.world().now().since(crash.unwrap()).as_millis() + 50) / 100;
    assert!(forecast.report().unwrap().headline.contains(&format!("for {}.{} s.", tenths / 10, tenths % 10)));
}

#[test]
#[ignore = "slow"]
fn extreme_plans_get_a_report() {
    let nine = ["Australia East", "Brazil South", "Japan East"].repeat(3).join(",");
    for fields in [
        &[(Members, "East US")][..],
        &[(Members, &nine), (Clients, "UK South")],
        &[(Ping, "0"), (Disk, "0"), (DiskTail, "0")],
        &[(Ping, "10000"), (Disk, "10 s"), (DiskTail, "10 s")],
        &[(Flags, "--heartbeat-interval=1 --election-timeout=5"), (Clients, "UK South")],
        &[(FormField::Product, "consul"), (Ping, "0"), (Disk, "0"), (DiskTail, "0")],
        &[(FormField::Product, "nomad"), (Ping, "10000"), (Disk, "10 s"), (DiskTail, "10 s")],
        &[(Flags, "--heartbeat-interval=10000 --election-timeout=50000")],
    ] {
        assert!(
            forecast(&form(fields), 1).report().is_some_and(|report| report.svg().ends_with("</svg>\n")),
            "{fields:?}"
        );
    }
}

#[test]
#[ignore = "slow"]
fn the_table_has_a_round_trip_for_each_pair_of_regions() {
    for (one, two) in
        regions().flat_map(|one| regions().map(move |two| (one, two))).filter(|(one, two)| one != two)
    {
        let round_trip = form(&[(Members, &format!("{one},{two}"))]).read().unwrap().round_trips[0][1];
        assert!((5_000..400_000).contains(&round_trip), "{one}, {two}");
    }
}

#[test]
fn a_field_of_more_than_a_megabyte_is_refused_with_the_limit() {
    let form = PlanForm::default().with(FormField::Ping, "1 ".repeat(500_001));
    assert!(form.read().is_err_and(|(field, why)| field == FormField::Ping && why.contains("1 MB")));
}
