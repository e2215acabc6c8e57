//! The report says what the lines show, and draws no conclusion that needs an assumption.

use incident::{EpisodeKind, Incident, InsightKind};
use raft::Dice;

use crate::recordings::{LogFiles, named, read};
use crate::written::{Log, Product, SUPERVISORS, Supervisor, answer, etcd_id, pick, says};

/// An error that no table has, as the Raft library of a product logs it.
fn fail_to_send_snapshot(log: &mut Log, is_json: bool) {
    let clock = format!("10:{:02}:{:02}", log.now / 60_000, log.now / 1_000 % 60);
    match log.product {
        Product::Etcd | Product::K3s => {
            log.log("warn", &format!(r#"failed to send database snapshot","remote-peer-id":"{}"#, etcd_id(3)))
        }
        Product::OldEtcd => log.print(&format!("raft2026/03/04 {clock} ERROR: failed to send a snapshot")),
        Product::Rqlite => log.log("error", "raft: [ERROR] failed to send snapshot to: error=gone"),
        Product::Tikv => log.log("error", r#"["failed to send snapshot"] [peer_id=5]"#),
        _ if is_json => log.print(&format!(
            r#"{{"@level":"error","@message":"snapshot failed","@module":"raft","@timestamp":"2026-03-04T{clock}.000Z"}}"#
        )),
        _ => log.log("error", "raft: failed to send snapshot to: error=gone"),
    };
}

#[test]
fn an_error_of_raft_that_keeps_recurring_is_trouble_in_every_product() {
    use Product::*;
    for seed in 0..160 {
        let dice = &mut Dice::new(seed);
        let product = [Etcd, OldEtcd, K3s, Consul, Nomad, Vault, Rqlite, Tikv][seed as usize % 8];
        let mut log = Log::new(product, pick(dice, &SUPERVISORS), 1);
        log.start("c1", 1).wait(2_000).win(2).wait(pick(dice, &[0, 90_000]));
        let is_json = dice.below(2) == 0;
        for _ in 0..4 + dice.below(5) {
            fail_to_send_snapshot(log.wait(5_000 + dice.below(20_000) as i64), is_json);
        }
        // The last error may come just before a shutdown, or long before the logs end.
        match dice.below(3) {
            0 => _ = log.stop(dice),
            1 => (0..50).for_each(|_| _ = log.wait(1_000).info("store: all is well")),
            _ => {}
        }
        let incident = answer(&[&log]);
        let is_trouble = incident.insights[incident.worst()].kind >= InsightKind::Errors;
        let is_quoted = incident.complaints.iter().any(|error| error.message.contains("snapshot"));
        assert!(is_trouble && is_quoted, "{seed}: {}\n{}", incident.headline(), log.text);
    }
}

#[test]
fn a_clean_stop_whose_lines_are_missing_is_not_called_a_crash() {
    for product in [Product::Etcd, Product::OldEtcd, Product::Consul, Product::Nomad] {
        let mut logs = [1, 2, 3].map(|number| Log::new(product, Supervisor::None, number));
        logs.iter_mut().for_each(|log| _ = log.start("c1", 1).wait(2_000));
        logs[0].win(2);
        logs.iter_mut().for_each(|log| _ = log.wait(60_000).start("c1", 2).wait(2_000));
        logs[1].win(3);
        let incident = answer(&logs.each_ref());
        assert!(says(&incident, "without logging a shutdown"), "{}", incident.headline());
        let picture = incident.svg(incident.worst(), incident.window(None));
        assert!(!says(&incident, "crashed") && !picture.contains("crashed"), "{product:?}");
    }
}

#[test]
fn a_server_that_logs_no_shutdown_is_only_called_unreachable() {
    for name in ["etcd-json-killed", "consul-quorum-lost", "rqlite-killed"] {
        let incident = read(&named(name).files).unwrap();
        assert!(says(&incident, "unreachable") && !says(&incident, " stopped"), "{}", incident.headline());
    }
}

#[test]
fn logs_that_end_where_ports_close_do_not_prove_that_there_is_no_leader() {
    for name in ["etcd-quorum-lost-for-good", "nomad-quorum-lost-for-good"] {
        let incident = read(&named(name).files).unwrap();
        assert!(incident.headline().starts_with("The logs show no leader since"), "{}", incident.headline());
        assert!(incident.episodes.iter().all(|episode| episode.kind != EpisodeKind::NoLeader), "{name}");
    }
}

#[test]
fn a_panic_about_a_short_log_means_lost_data_only_if_the_server_had_run_before() {
    let has_lost_data =
        |incident: &Incident| incident.insights.iter().any(|one| one.kind == InsightKind::LostData);
    for seed in 0..60 {
        let dice = &mut Dice::new(seed);
        let product = pick(dice, &[Product::Etcd, Product::OldEtcd, Product::K3s]);
        let mut log = Log::new(product, pick(dice, &SUPERVISORS), 4);
        let has_run = dice.below(2) == 0;
        if has_run {
            log.start("c1", 1).wait(2_000).win(2).wait(60_000);
        }
        for term in 0..1 + dice.below(3) {
            log.start("c1", 2 * term.min(1)).wait(dice.below(3_000) as i64);
            log.log("fatal", "tocommit(13) is out of range [lastIndex(0)]. Was the raft log corrupted, truncated, or lost?");
            log.exit(2).wait(5_000);
        }
        let incident = answer(&[&log]);
        assert_eq!(has_lost_data(&incident), has_run, "{}", log.text);
        assert!(has_run || incident.headline().contains("out of range"), "{}", incident.headline());
    }
}

#[test]
fn a_finding_that_relies_on_unchecked_clocks_or_a_guessed_size_says_so_next_to_the_headline() {
    let caveat = |files: &LogFiles| read(files).unwrap().insights[0].caveat().unwrap_or_default();
    assert!(caveat(&named("consul-killed").files).contains("check the clock"));
    assert!(caveat(&named("etcd-3.3-link-cut").files).contains("don't list the voters"));
    assert_eq!(caveat(&named("nomad-healthy").files) + &caveat(&named("etcd-json-killed").files), "");
}
