//! What comes later never erases an outage, and *no trouble* is never said above failed elections.

use incident::{EpisodeKind, Incident, Insight, InsightKind, Millis};

use crate::recordings::{LogFiles, all, files_in, logs, pasted, read};

/// Where a line has the `MM:SS` of its first time, and these as seconds. Zones differ, but no recording crosses a full hour.
fn clock(line: &str) -> Option<(usize, Millis)> {
    line.match_indices(':').find_map(|(at, _)| {
        let (minutes, seconds) = line.get(at + 1..at + 6)?.split_once(':')?;
        Some((at + 1, 60 * minutes.parse::<Millis>().ok()? + seconds.parse::<Millis>().ok()?))
    })
}

/// The logs as they were at a second of their hour.
fn until(files: &LogFiles, end: Millis) -> LogFiles {
    let cut = |text: &str| {
        let lines = text.lines().take_while(|line| clock(line).is_none_or(|(_, at)| at <= end));
        lines.map(|line| format!("{line}\n")).collect()
    };
    files.iter().map(|(name, text)| (name.clone(), cut(text))).collect()
}

/// A line with the prefix, the hour and the zone of the last one in a log.
fn line_like(log: &str, at: Millis, message: &str) -> Option<String> {
    let (line, (place, _)) = log.lines().rev().find_map(|line| Some((line, clock(line)?)))?;
    let (head, zone) = (line[..place].rsplit('"').next()?, line[place + 5..].split([' ', '\t', '"']).next()?);
    Some(format!("{head}{:02}:{:02}{zone} [INFO]  {message}\n", at / 60, at % 60))
}

/// What a system logs when it stops, and when it starts.
fn life_cycle(system: &str) -> [&'static str; 2] {
    let start = "raft: initial configuration: index=9 servers=[]";
    match system.split(',').next().unwrap() {
        "etcd" | "k3s" => ["received terminated signal, shutting down...", "etcdmain: etcd Version: 3.4.0"],
        "TiKV" => ["stop raft store thread", "Welcome to TiKV"],
        "Vault" => ["core: marked as sealed", start],
        "rqlite" => ["rqlite server stopped", start],
        _ => ["agent: shutdown complete", start],
    }
}

/// The logs with a stop or a restart of each server, soon after their end and much later.
fn sequels(files: &LogFiles, system: &str) -> Vec<(String, LogFiles)> {
    let end =
        files.iter().flat_map(|(_, text)| text.lines().filter_map(clock)).map(|(_, at)| at).max().unwrap();
    let [stop, start] = life_cycle(system);
    let ways: [(Millis, &[&str]); 5] =
        [(3, &[stop]), (100, &[stop]), (3, &[stop, start]), (100, &[stop, start]), (100, &[start])];
    let sequel = |(pause, messages): (Millis, &[&str])| {
        let mut files = files.clone();
        for (_, text) in &mut files {
            for (step, message) in (0..).zip(messages) {
                let line = line_like(text, end + pause + 20 * step, message);
                text.extend(line);
            }
        }
        (format!("{messages:?} after {pause} s"), files)
    };
    ways.map(sequel).into()
}

/// The times without a leader that are longer than an ordinary election.
fn outages(incident: &Incident) -> impl Iterator<Item = &Insight> {
    let is_outage = |one: &&Insight| matches!(one.kind, InsightKind::LeaderLost | InsightKind::Outage);
    incident.insights.iter().filter(is_outage).filter(|one| 3_000 <= one.to - one.from)
}

/// Whether the answer is *no trouble*, although an election was lost after the start of the cluster.
fn is_false_all_clear(incident: &Incident) -> bool {
    let led = incident.episodes.iter().find(|episode| matches!(episode.kind, EpisodeKind::Leads(_)));
    let mut lost = incident.episodes.iter().filter(|episode| episode.kind == EpisodeKind::Loses);
    let has_lost = lost.any(|lost| led.is_none_or(|first| first.from < lost.from));
    incident.headline().contains("no trouble")
        && (has_lost || incident.insights.iter().any(|one| one.detail.contains("failed election")))
}

/// What is wrong with the answer to more lines. Each outage must still be named, or be a finding of the kind `least` or worse.
fn fault(before: &Incident, after: &Incident, least: InsightKind) -> Option<String> {
    // More lines may correct a zone or a clock.
    let shift = |incident: &Incident| {
        incident.notes.iter().find(|note| note.contains(" ahead") || note.contains(" behind")).cloned()
    };
    let is_moved = shift(before) != shift(after);
    let is_kept = |old: &&Insight| {
        after.insights.iter().any(|new| {
            (least <= new.kind || new.headline.contains("o leader from"))
                && (is_moved || new.from <= old.to && old.from <= new.to + 2_000)
        })
    };
    let erased = outages(before).find(|old| !is_kept(old)).map(|old| &*old.headline);
    let fault = erased.or(is_false_all_clear(after).then_some("failed elections"))?;
    Some(format!("\n  {fault}\n  {}", after.headline()))
}

/// Tries every `stride`th case: all logs of a recording or one of them, whole or cut off within an outage.
fn hold(stride: usize) {
    let excerpts = [
        "outage-still-going",
        "certificate-hashicorp",
        "all-logs-know-less-than-one",
        "outage-before-a-stop-is-hidden",
        "failed-elections-are-miscounted",
    ];
    let excerpts = excerpts.map(|name| (name, files_in(&format!("excerpts/{name}"))));
    let (mut wrong, mut cases) = (Vec::new(), 0_usize);
    for (name, files) in all().into_iter().map(|one| (one.name, one.files)).chain(excerpts) {
        let whole = read(&files).unwrap();
        assert!(!is_false_all_clear(&whole), "{name}");
        for end in outages(&whole).map(|outage| outage.to / 1000 % 3600 - 3).chain([3600]) {
            for part in files.chunks(1).chain([&files[..]]) {
                cases += 1;
                if !cases.is_multiple_of(stride) {
                    continue;
                }
                let cut = until(&part.to_vec(), end);
                let Some(before) = read(&cut) else { continue };
                let mut check = |what: &str, more: &LogFiles, least| {
                    let fault = fault(&before, &read(more).unwrap(), least);
                    wrong.extend(fault.map(|fault| {
                        format!("{name}, {} from {} until {end}, {what}:{fault}", part.len(), part[0].0)
                    }));
                };
                for (what, more) in sequels(&cut, &before.system) {
                    check(&what, &more, InsightKind::LeaderLost);
                }
                check("its real end", &part.to_vec(), InsightKind::LeaderLost);
                // Another log may show that the others had a leader, so that only a link had failed.
                for other in files.iter().filter(|file| !part.contains(file)) {
                    check(&other.0, &vec![cut[0].clone(), other.clone()], InsightKind::Link);
                }
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
#[ignore = "slow"]
fn a_stop_a_restart_or_another_log_erases_no_outage() {
    hold(7);
}

#[test]
#[ignore = "slow"]
fn sweep_nothing_later_erases_an_outage_of_any_recording_or_of_any_of_its_logs() {
    hold(1);
}

#[test]
fn the_oracle_notices_an_erased_outage_and_a_false_all_clear() {
    let right = read(&files_in("excerpts/outage-still-going")).unwrap();
    let lies: [fn(&mut Insight); 2] =
        [|it| it.kind = InsightKind::Planned, |it| it.headline = "no trouble".to_owned()];
    for lie in lies {
        let mut wrong = right.clone();
        wrong.insights.iter_mut().for_each(lie);
        assert!(fault(&right, &wrong, InsightKind::Link).is_some());
    }
}

#[test]
fn an_outage_keeps_its_beginning_its_length_and_its_cause_when_the_last_server_stops() {
    for name in ["logs/etcd-quorum-lost-for-good", "logs/nomad-quorum-lost-for-good"] {
        let files = files_in(name);
        let before = read(&files).unwrap();
        for (what, last) in sequels(&files[2..].to_vec(), &before.system) {
            let after = read(&[&files[..2], &last].concat()).unwrap();
            assert_eq!(
                after.headline().replace("from", "since").replace(" on,", ","),
                before.headline(),
                "{what}"
            );
        }
    }
}

#[test]
#[ignore = "slow"]
fn a_final_stop_of_one_or_of_all_servers_hides_no_cause_that_goes_on() {
    let mut wrong = Vec::new();
    for (folder, cause) in [
        ("logs/etcd-cluster-id-mismatch", "cluster ID"),
        ("logs/etcd-corrupt-wal", "corrupt"),
        ("logs/etcd-quota", "quota"),
        ("logs/etcd-wrong-peer-certificate", "unknown authority"),
        ("excerpts/certificate-etcd", "had expired"),
        ("excerpts/certificate-hashicorp", "was refused"),
        ("excerpts/cluster-id-mismatch", "cluster ID"),
        ("excerpts/dns", "didn't resolve"),
        ("excerpts/loopback-address", "loopback"),
        ("excerpts/no-known-peers", "no peers"),
        ("excerpts/removed-member-returns", "removed"),
        ("excerpts/second-cluster-takes-the-lead", "cluster ID"),
        ("excerpts/two-bootstraps", "bootstrap mode"),
    ] {
        let files = files_in(folder);
        let end = files
            .iter()
            .flat_map(|(_, text)| text.lines().filter_map(clock))
            .map(|(_, at)| at)
            .max()
            .unwrap();
        let [stop, _] = life_cycle(&read(&files).unwrap().system);
        for stopped in 1..1 << files.len() {
            for pause in [2, 25] {
                let mut files = files.clone();
                // The operator goes from one server to the next.
                for (index, (_, text)) in
                    (0..).zip(&mut files).filter(|(index, _)| stopped & (1 << index) != 0)
                {
                    let line = line_like(text, end + pause * (1 + index), stop);
                    text.extend(line);
                }
                let incident = read(&files).unwrap();
                if !incident.headline().contains(cause) {
                    wrong.push(format!("{folder}, servers {stopped:b}, {pause} s: {}", incident.headline()));
                }
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn failed_elections_before_the_first_leader_of_an_excerpt_are_trouble() {
    let line = |second: u32, role: &str, term: u32| {
        format!("2026-03-04 10:05:{second:02}.000 I | raft: a1a1a1a1 became {role} at term {term}\n")
    };
    for last in [1, 15] {
        let log: String = (0..=last).map(|round| line(round, "candidate", 7 + round)).collect();
        let incident = read(&pasted(&(log + &line(last, "leader", 7 + last)))).unwrap();
        assert!(incident.headline().contains("no leader"), "{}", incident.headline());
    }
}

#[test]
fn each_term_without_a_winner_counts_as_a_failed_election() {
    let incident = read(&files_in("excerpts/failed-elections-are-miscounted")).unwrap();
    assert!(incident.insights[incident.worst()].detail.contains("show 6 failed elections"));
}

#[test]
fn late_heartbeats_are_quoted_first_and_the_warnings_of_a_good_start_last() {
    let files = files_in("excerpts/noise-of-the-start-beats-overload");
    let (incident, logs) = (read(&files).unwrap(), logs(&files));
    let [key, _] = incident.citations(incident.worst(), Some(&logs));
    assert!(key[0].text.contains("heartbeat on time") && key[1].text.contains("quorum"), "{key:?}");
}

#[test]
fn an_error_within_a_shutdown_is_no_headline_but_one_before_it_is() {
    type Form = fn(u32, &str, &str, &str) -> String;
    let forms: [Form; 2] = [
        |at, level, by, text| format!("2026-03-04T10:05:0{at}.000Z [{level}] {by}: {text}\n"),
        |at, level, by, text| {
            format!(
                r#"{{"@level":"{level}","@message":"{text}","@module":"{by}","@timestamp":"2026-03-04T10:05:0{at}.000Z"}}"#
            ) + "\n"
        },
    ];
    for (logger, first, last) in [
        ("core", "marked as sealed", "vault is sealed"),
        ("agent", "Gracefully shutting down agent...", "shutdown complete"),
        ("nomad", "server starting leave", "shutting down server"),
        ("etcd", "received signal; shutting down", "closed etcd server"),
    ] {
        // etcd has no JSON of HashiCorp's form.
        for line in &forms[..if logger == "etcd" { 1 } else { 2 }] {
            let [first, last] = [(2, first), (4, last)].map(|(at, text)| line(at, "INFO", logger, text));
            let [early, late] = [1, 3].map(|at| line(at, "ERROR", logger, "the gremlin is awake"));
            let headline = |log: String| read(&pasted(&log)).expect(&log).headline().to_owned();
            assert!(headline(format!("{early}{first}{last}")).contains("gremlin"), "{first}");
            assert!(headline(format!("{first}{late}{last}")).contains("shut down"), "{first}");
        }
    }
}
