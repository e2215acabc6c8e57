//! Noise may hide a cause, but never makes another one, and a healthy cluster stays healthy.

use incident::{Incident, InsightKind};

use crate::recordings::{LogFiles, all, files_in, pasted, read};

/// Errors of what runs on the servers or uses them, with the words of our causes.
const UNRELATED: [&str; 10] = [
    r#"[WARN]  agent: Check socket connection failed: check=service:web error="dial tcp: lookup web.example.org: no such host""#,
    r#"[ERROR] agent.http: Request error: method=GET url=/v1/raft error="x509: certificate has expired or is not yet valid""#,
    r#"level=error msg="PullImage failed: write /var/lib/containerd/tmp: no space left on device""#,
    r#"[ERROR] client.driver_mgr: failed to start a task: error="listen tcp :80: bind: address already in use""#,
    "[ERROR] expiration: failed to renew lease: lease_id=database/creds/app",
    "[ERROR] the backup failed: dial tcp 203.0.113.9:443: connect: no route to host",
    "[ERROR] the audit log failed: write /var/log/audit.log: no space left on device",
    "[ERROR] memberlist: failed to receive: No installed keys could decrypt the message from=203.0.113.7:4000",
    "[ERROR] the exporter failed: open /etc/exporter.yml: permission denied",
    "[WARN]  the webhook failed: tls: first record does not look like a TLS handshake",
];

/// What a healthy server prints before its first line of Raft.
const START: &str = "==> WARNING: Bootstrap mode enabled! Do not enable unless necessary
\tlog.dir.failure.timeout.ms = 30000
sudo: unable to resolve host this-one: Name or service not known
";

const STATUS: &str = "● store.service - A store
     Loaded: loaded (/lib/systemd/system/store.service; enabled; vendor preset: enabled)
     Active: active (running) since Mon 2026-01-05 08:00:00 UTC; 3 weeks ago
   Main PID: 811 (store)
     CGroup: /system.slice/store.service
             └─811 /usr/bin/store -retry-join=203.0.113.1
";

/// What precedes the message of a line: its prefixes and its time.
fn head(line: &str) -> Option<String> {
    // rqlite names the logger before the time, and an unrelated error comes from another logger than Raft's.
    let line = &line.replace("[raft] ", "[backup] ");
    let field = |name: &str| Some(format!("{} ", line.split_once(name)?.1.split('"').next()?));
    let ends = [" [INFO]", " [WARN]", " [ERROR]", " I | ", " W | ", "\tinfo\t", "\twarn\t"];
    let text = || Some(format!("{} ", &line[..ends.iter().filter_map(|end| line.find(end)).min()?]));
    if line.starts_with('{') { field("\"ts\":\"").or_else(|| field("\"@timestamp\":\"")) } else { text() }
}

/// With an error after each of some lines, from the first to the last.
fn with_errors(text: &str, errors: &[&str]) -> String {
    let stride = text.lines().count().div_ceil(8);
    let line = |(index, line): (usize, &str)| {
        let noise = head(line).filter(|_| index % stride == 0).into_iter();
        let noise = noise.flat_map(|head| errors.iter().map(move |error| format!("{head}{error}\n")));
        format!("{line}\n{}", noise.collect::<String>())
    };
    text.lines().enumerate().map(line).collect()
}

/// With a status, which repeats the end of a journal.
fn with_status(text: &str) -> String {
    let journal = text.lines().rev().take(3).filter(|line| line.contains("]: ") && !line.starts_with('{'));
    let mut last: Vec<&str> = journal.collect();
    last.reverse();
    format!("{STATUS}\n{}\n\n{text}", last.join("\n"))
}

/// The cause of the worst finding in its own words, or `None` if that only quotes.
fn cause(incident: &Incident) -> Option<String> {
    let worst = &incident.insights[incident.worst()];
    let is_unknown = worst.kind == InsightKind::Errors && worst.headline.contains(" logged “");
    (!is_unknown).then(|| {
        worst
            .headline
            .replace(" with Raft", "")
            .replace(" with status 1", "")
            .replace("only the quoted errors may", "the logs don't")
    })
}

/// What noise changes that it must not.
fn changes(name: &str, files: &LogFiles, noise: &dyn Fn(&str) -> String) -> Option<String> {
    let clean = read(files)?;
    let noisy = read(&files.iter().map(|(name, text)| (name.clone(), noise(text))).collect::<LogFiles>())?;
    let is_healthy = clean.insights[clean.worst()].kind <= InsightKind::Planned;
    let is_wrong = cause(&noisy) != cause(&clean) && (is_healthy || cause(&noisy).is_some());
    is_wrong.then(|| format!("{name}:\n  {}\n  {}", clean.headline(), noisy.headline()))
}

fn inputs() -> Vec<(&'static str, LogFiles)> {
    let names =
        include_str!("excerpts/headlines.txt").lines().skip(1).filter_map(|line| line.split_once(": "));
    let excerpts = names.map(|(name, _)| (name, files_in(&format!("excerpts/{name}"))));
    // The header of a table must be its first line.
    let excerpts = excerpts.filter(|(_, files)| !files[0].0.ends_with(".csv"));
    all().into_iter().map(|recording| (recording.name, recording.files)).chain(excerpts).collect()
}

#[test]
#[ignore = "slow"]
fn unrelated_errors_lines_of_a_start_and_a_status_make_no_other_cause_and_no_trouble() {
    let noises: [&dyn Fn(&str) -> String; 3] =
        [&|text| with_errors(text, &UNRELATED), &|text| format!("{START}{text}"), &with_status];
    let inputs = inputs();
    let wrong =
        noises.iter().flat_map(|noise| inputs.iter().filter_map(|(name, files)| changes(name, files, noise)));
    let wrong: Vec<String> = wrong.collect();
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
#[ignore = "slow"]
fn whole_seconds_give_a_healthy_log_no_cause() {
    let whole = |line: &str| match line.find('.') {
        Some(19) => {
            format!("{}{}\n", &line[..19], line[20..].trim_start_matches(|c: char| c.is_ascii_digit()))
        }
        _ => format!("{line}\n"),
    };
    let is_healthy = |incident: &Incident| incident.insights[incident.worst()].kind <= InsightKind::Planned;
    for (name, mut files) in
        inputs().into_iter().filter(|(_, files)| read(files).as_ref().is_some_and(is_healthy))
    {
        files.iter_mut().for_each(|(_, text)| *text = text.lines().map(whole).collect());
        let incident = read(&files).expect(name);
        assert!(
            incident.insights[incident.worst()].kind < InsightKind::Cause,
            "{name}: {}",
            incident.headline()
        );
    }
}

#[test]
fn a_new_vault_that_waits_minutes_for_its_keys_is_healthy() {
    let (_, log) = &files_in("logs/vault-killed")[0];
    let (initialized, unsealed) = log.split_at(log.find("2026-12-26T04:32:28.943Z").unwrap());
    let unsealed = unsealed[..unsealed.find("2026-12-26T04:32:32").unwrap()].replace("T04:32", "T04:35");
    let incident = read(&pasted(&format!("{initialized}{unsealed}"))).unwrap();
    assert_eq!(incident.insights[incident.worst()].kind, InsightKind::Calm, "{}", incident.headline());
}

#[test]
fn a_vault_that_fails_to_join_is_in_trouble_until_it_is_unsealed() {
    let joining = "2026-06-17T21:00:00.100Z [ERROR] core: failed to retry join raft cluster: retry=2s
2026-06-17T21:00:02.200Z [INFO]  storage.raft: entering follower state: follower=\"Node at 192.0.2.2:8201 [Follower]\"
";
    let kind = |text: &str| read(&pasted(text)).map(|incident| incident.insights[incident.worst()].kind);
    assert_eq!(kind(joining), Some(InsightKind::Errors));
    let joined = format!(
        "{joining}2026-06-17T21:00:03.900Z [WARN]  core: cluster listener is already started
2026-06-17T21:00:04.000Z [INFO]  core: vault is unsealed"
    );
    assert_eq!(kind(&joined), Some(InsightKind::Calm));
}

#[test]
fn the_oracle_finds_each_error_that_is_taken_for_one_of_raft() {
    let files = files_in("logs/nomad-healthy");
    for error in [
        "no space left on device",
        "x509: certificate has expired or is not yet valid",
        "the gremlin is awake",
    ] {
        let planted = format!("[ERROR] nomad.raft: failed to store logs: error=\"{error}\"");
        let late = |text: &str| format!("{text}2026-12-26T11:55:00.000Z {planted}\n");
        assert!(changes("planted", &files, &late).is_some(), "{error}");
    }
}
