//! Servers and dates are called what they are.

use incident::Incident;

use crate::recordings::{LogFiles, named, pasted, read};

const LINE: &str = "[WARN]  raft: failed to contact: server-id=b time=2s";

fn names(incident: &Incident) -> Vec<&str> {
    incident.members.iter().map(|member| &*member.name).collect()
}

#[test]
fn no_server_is_called_after_a_month_a_dash_a_part_of_an_address_or_a_wildcard() {
    let time = "2026-03-04T10:05:00.000Z";
    let follows = format!(
        r#"{time} [INFO]  raft: entering follower state: follower="Node at [::]:8201 [Follower]" leader=b"#
    );
    for (file, line, name) in [
        ("export.log", format!("May 4, 2026 @ 10:05:00.000 {time} {LINE}"), "this server"),
        ("-", format!("{time} {LINE}"), "this server"),
        ("10.0.0.1.log", format!("{time} {LINE}"), "10.0.0.1"),
        ("pasted text", follows, "this server"),
    ] {
        assert_eq!(names(&read(&[(file.to_owned(), line)]).unwrap()), ["b", name]);
    }
}

#[test]
fn files_that_are_named_by_address_stay_apart() {
    let file = |number| (format!("10.0.0.{number}.log"), format!("2026-03-04T10:05:00.000Z {LINE}"));
    assert_eq!(names(&read(&[1, 2].map(file)).unwrap()), ["b", "10.0.0.1", "10.0.0.2"]);
}

#[test]
fn a_name_and_its_address_are_one_server_without_the_line_that_has_both() {
    let without = |(name, text): &(String, String)| {
        let lines = text.lines().filter(|line| !line.contains("Adding LAN server"));
        (name.replace("server-", ""), lines.map(|line| format!("{line}\n")).collect())
    };
    let files: LogFiles = named("consul-killed").files.iter().map(without).collect();
    let incident = read(&files).unwrap();
    assert_eq!((incident.members.len(), incident.insights.len()), (3, 1), "{:?}", incident.insights);
}

#[test]
fn a_date_is_shown_only_if_it_was_read() {
    let span = |time: &str| {
        let incident =
            read(&pasted(&format!("{time} E | etcdserver: mvcc: database space exceeded"))).unwrap();
        incident.clock.span(incident.from, incident.to)
    };
    assert_eq!(span("2028-02-29 10:05:00.000"), "2028-02-29, 10:05:00");
    for impossible in ["2026-02-29 10:05:00.000", "2026-13-04 10:05:00.000", "2026-03-04 10:65:00.000", ""] {
        assert_eq!(span(impossible), "without times", "{impossible}");
    }
}
