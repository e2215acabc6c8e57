//! Any text gets an answer that shows no less than grep, and its decisive line comes first, also without the table of causes.

use incident::{ClusterLogs, Incident, Naming};

use crate::recordings::{LogFiles, all, files_in, logs, named, pasted};

/// Words of the line that shows each kind of cause in `truth.txt`.
const DECISIVE: [(&str, &[&str]); 14] = [
    (
        "stopped",
        &[
            "shutting down",
            "closed etcd",
            "shutdown complete",
            "server stopped",
            "EOF",
            "refused",
            "starting an etcd",
            "has failed, no acks",
        ],
    ),
    ("killed", &["EOF", "refused", "reset by peer"]),
    ("frozen", &["heartbeat on time", "quorum", "changed leader from"]),
    ("slow", &["sync"]),
    (
        "cut",
        &["quorum is not active", "i/o timeout", "EOF", "refused", "higher term", "lease is not expired"],
    ),
    ("hands-over", &["transfer", "MsgTimeoutNow", "stepping down"]),
    ("removed", &["removed"]),
    ("wiped", &["out of range", "already been bootstrapped", "index=0"]),
    ("certificate", &["certificate"]),
    ("corrupt", &["crc mismatch"]),
    ("disk-full", &["no space"]),
    ("own-cluster", &["cluster ID mismatch"]),
    ("quota", &["space exceeded", "quota", "NOSPACE"]),
    ("sealed", &["sealed"]),
];

/// Words of the decisive line in those folders of `excerpts/` that have one.
const EXCERPTS: [(&str, &str); 27] = [
    ("cannot-bind", "cannot assign"),
    ("certificate-before-the-loss", "DNSNames"),
    ("certificate-beside-a-closed-port", "DNSNames"),
    ("certificate-etcd", "x509"),
    ("certificate-hashicorp", "bad certificate"),
    ("cluster-id-mismatch", "mismatch"),
    ("csv-export", "shutting down"),
    ("deposed-etcd-short-excerpt", "higher term"),
    ("disk-full-etcd", "no space"),
    ("disk-full-hashicorp", "no space"),
    ("dns", "no such host"),
    ("failed-start-is-called-shutdown", "fatal"),
    ("higher-term-old-wording", "newer term"),
    ("journald-drops-the-level", "error listing"),
    ("loopback-address", "127.0.0.1"),
    ("no-known-peers", "no known peers"),
    ("no-route", "no route"),
    ("plain-http-to-tls", "TLS handshake"),
    ("quota", "quota"),
    ("read-only-data", "read-only"),
    ("removed-member", "permanently removed"),
    ("removed-member-returns", "permanently removed"),
    ("second-cluster-takes-the-lead", "mismatch"),
    ("slow-disk-is-not-the-headline", "fdatasync"),
    ("two-bootstraps", "bootstrap mode"),
    ("vault-failed-start", "permission denied"),
    ("vault-sealed", "sealed"),
];

fn answer(logs: &ClusterLogs, naming: Naming) -> Incident {
    logs.incident(logs.group().expect("any text has a group"), naming)
}

/// The first three lines that are quoted without the table of causes.
fn first_three(files: &LogFiles) -> Vec<String> {
    let mut logs = ClusterLogs::without_causes();
    files.iter().for_each(|(name, text)| logs.add(name, text.as_bytes()));
    let incident = answer(&logs, Naming::Own);
    let [key, _] = incident.citations(incident.worst(), Some(&logs));
    key.iter().take(3).map(|one| one.text.to_owned()).collect()
}

/// Each paste with its headline and its decisive line.
fn pastes() -> impl Iterator<Item = (&'static str, LogFiles, Option<&'static str>)> {
    include_str!("excerpts/pastes.txt").split("\n== ").skip(1).map(|section| {
        let (headline, text) = section.split_once('\n').unwrap();
        let decisive = text.lines().find_map(|line| line.strip_prefix('!'));
        (headline, pasted(&text.replacen('!', "", 1)), decisive)
    })
}

#[test]
#[ignore = "slow"]
fn without_the_table_of_causes_the_decisive_line_is_among_the_first_three() {
    let recordings = all().into_iter().filter_map(|recording| {
        let cause = recording.truth.iter().find(|words| words[0] == "cause")?;
        let (_, words) = DECISIVE.iter().find(|(kind, _)| *kind == cause[1])?;
        Some((recording.name, recording.files, words.to_vec()))
    });
    let excerpts = EXCERPTS.map(|(name, words)| (name, files_in(&format!("excerpts/{name}")), vec![words]));
    let pastes = pastes().filter_map(|(headline, files, line)| Some((headline, files, vec![line?])));
    let mut wrong = Vec::new();
    for (name, files, words) in recordings.chain(excerpts).chain(pastes) {
        let quoted = first_three(&files);
        if !quoted.iter().any(|line| words.iter().any(|words| line.contains(words))) {
            wrong.push(format!("{name}:\n  {}", quoted.join("\n  ")));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn each_paste_has_its_headline() {
    let said = pastes()
        .map(|(headline, files, _)| (headline, answer(&logs(&files), Naming::Own).headline().to_owned()));
    assert_eq!(said.filter(|(headline, said)| headline != said).collect::<Vec<_>>(), []);
}

#[test]
fn each_line_of_an_excerpt_that_grep_finds_is_quoted_or_counted() {
    let excerpts = EXCERPTS.map(|(name, _)| files_in(&format!("excerpts/{name}")));
    for files in excerpts.into_iter().chain(pastes().map(|(_, files, _)| files)) {
        let logs = logs(&files);
        let incident = answer(&logs, Naming::Own);
        let cited = incident.citations(incident.worst(), Some(&logs)).concat();
        let lines = cited.iter().filter_map(|one| one.complaint).flat_map(|one| &one.lines);
        let quoted: Vec<&str> = lines.map(|line| logs.quote(*line).unwrap().text).collect();
        for line in files.iter().flat_map(|(_, text)| text.lines()) {
            let is_found = ["error", "fatal", "panic"].iter().any(|word| line.to_lowercase().contains(word));
            let is_frame = line.contains("0x") || line.starts_with("\tat ");
            assert!(!is_found || is_frame || quoted.iter().any(|text| text.contains(line.trim())), "{line}");
        }
    }
}

#[test]
fn of_a_system_that_we_do_not_know_the_answer_says_that_it_cannot_see_its_leaders() {
    for (file, system) in files_in("other-systems").into_iter().zip(["NATS", "OVSDB", "RabbitMQ"]) {
        let incident = answer(&logs(&[file]), Naming::Own);
        let detail = &incident.insights[incident.worst()].detail;
        assert!(detail.contains(&format!("can't see the leaders of {system}")), "{detail}");
    }
    assert_eq!(logs(&pasted(" \n")).group(), None);
}

#[test]
fn last_words_come_first_then_what_is_new_then_what_repeats() {
    let line = |minute: u32, text: &str| format!("2026-03-04T10:{minute:02}:00.000Z {text}\n");
    let mut log = String::new();
    for minute in 0..50 {
        log += &line(minute, &format!("[ERROR] backup {minute} has no target")).repeat(5);
        log += &line(minute, "[ERROR] the report has no reader");
    }
    log += &(line(50, "[WARN] the gremlin is awake") + &line(51, "[FATAL] eaten"));
    let ranked = answer(&logs(&pasted(&log)), Naming::Own).ranked;
    assert_eq!(
        ranked.iter().map(|one| (&*one.message, one.count)).collect::<Vec<_>>(),
        [
            ("eaten", 1),
            ("the gremlin is awake", 1),
            ("backup … has no target", 250),
            ("the report has no reader", 50)
        ]
    );
}

#[test]
fn of_an_error_that_repeats_few_lines_are_kept() {
    let log: String = (0..5_000).map(|number| format!("error: job {number} is lost\n")).collect();
    assert!(logs(&pasted(&log)).size().2 < 200);
}

#[test]
fn the_exit_of_another_service_is_not_that_of_the_server() {
    let mut files = named("form-journald-clocks").files;
    let before = answer(&logs(&files), Naming::Own);
    let last = files[1].1.lines().last().unwrap();
    let prefix = last[..last.find(" etcd[").unwrap()].to_owned();
    files[1].1 += &format!("{prefix} etcd[1]: failed to purge an old file\n");
    files[1].1 +=
        &format!("{prefix} systemd[1]: mail.service: Main process exited, code=exited, status=1/FAILURE\n");
    assert_eq!(answer(&logs(&files), Naming::Own).headline(), before.headline());
}

#[test]
fn adding_a_log_of_a_healthy_server_keeps_the_cause_of_another() {
    let healthy = files_in("excerpts/removed-member-returns").remove(0);
    for name in ["cannot-bind", "journald-drops-the-level", "removed-member-returns"] {
        let mut own = files_in(&format!("excerpts/{name}")).pop().unwrap();
        own.0 = "kv-3.log".to_owned();
        let [alone, both] =
            [vec![own.clone()], vec![healthy.clone(), own]].map(|files| answer(&logs(&files), Naming::Own));
        assert_eq!(alone.headline(), both.headline());
    }
    let [one, two] = [files_in("excerpts/journald-drops-the-level"), vec![healthy]].map(|files| logs(&files));
    assert!(one.goes_with(&two) && !one.goes_with(&one));
}

#[test]
#[ignore = "slow"]
fn a_paste_that_is_cut_anywhere_gets_an_answer_and_a_picture() {
    for (_, files, _) in pastes() {
        let text = &files[0].1;
        for cut in (9..text.len() - 9).step_by(7) {
            for part in [&text[..cut], &text[cut..]] {
                let logs = logs(&pasted(part));
                let incident = answer(&logs, Naming::Own);
                assert!(incident.markdown(incident.worst(), Some(&logs)).contains("\n    "), "{part}");
                assert!(!incident.svg(incident.worst(), incident.window(None)).is_empty());
            }
        }
    }
}

#[test]
fn with_invented_names_only_templates_are_quoted() {
    let log = "Mar 04 10:05:00 zeus db[7]: error: zeus can't open /srv/olympus at 192.0.2.1\n\
        Mar 04 10:05:00 zeus systemd[1]: db.service: Main process exited, code=exited, status=1/FAILURE";
    let incident = answer(&logs(&pasted(log)), Naming::Invented);
    let all = incident.markdown(incident.worst(), None) + &format!("{incident:?}");
    assert!(
        all.contains("can't open") && ["zeus", "olympus", "192."].iter().all(|word| !all.contains(word)),
        "{all}"
    );
}

#[test]
#[ignore = "it reads 50 MB"]
fn sweep_of_a_cluster_that_flaps_for_days_a_limited_number_of_lines_is_kept_and_each_kind_of_error() {
    let mut log = String::new();
    for round in 0..150_000 {
        let at = format!(
            "2026-03-{:02}T{:02}:{:02}:{:02}",
            1 + round / 21_600,
            round / 900 % 24,
            round / 15 % 60,
            round % 15 * 4
        );
        let node = "Node at 192.0.2.1:8300";
        log += &format!(
            "{at}.000Z [INFO]  agent.server.raft: entering candidate state: node=\"{node}\" term={round}\n"
        );
        log += &format!("{at}.100Z [INFO]  agent.server.raft: entering leader state: leader=\"{node}\"\n");
        log += &format!(
            "{at}.900Z [WARN]  agent.server.raft: failed to contact quorum of nodes, stepping down\n"
        );
        log += &if round == 30_000 {
            format!("{at}.950Z [ERROR] the gremlin is awake\n")
        } else {
            String::new()
        };
    }
    let logs = logs(&pasted(&log));
    let incident = answer(&logs, Naming::Own);
    assert!(
        logs.size().2 <= 300_000
            && incident.insights[0].omissions().iter().any(|note| note.contains("only the errors were read"))
    );
    assert!(
        incident.insights.iter().all(|insight| insight.to - insight.from < 10_000),
        "{}",
        incident.headline()
    );
    let count =
        |words: &str| incident.ranked.iter().find(|one| one.message.contains(words)).map(|one| one.count);
    assert_eq!((count("gremlin"), count("quorum")), (Some(1), Some(150_000)));
}
