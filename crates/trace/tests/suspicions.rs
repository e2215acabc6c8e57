//! A suspicion names what the log lacks for a proof, and nothing that it has.

use crate::mistakes::{grants, stands, suspicions};
use crate::snapshots::{after_commits, found};

#[test]
fn a_suspicion_names_exactly_what_was_taken_from_a_log_that_proves_the_mistake() {
    let refusal = grants(2, 5, r#""from":3,"state":"leader""#).replace("true", "false");
    let log = after_commits(&[(2, &stands(2, 5)), (2, &refusal)]);
    assert_eq!(found(&log), "14: LedWithoutMajority");
    let check = |log: &str, expected: &str| {
        assert_eq!(suspicions(log), [format!("14: LedWithoutMajority, {expected}")])
    };
    let with_line = |number: usize, old: &str, new: &str| {
        let line =
            |(at, line): (usize, &str)| if at == number { line.replace(old, new) } else { line.to_owned() };
        (1..).zip(log.lines()).map(line).collect::<Vec<_>>().join("\n")
    };
    check(&log.replace("number", "other"), "MissingSupport");
    check(&with_line(8, "{", ""), "[(Skipped, 10)]");
    // A follower's line has all that it knows, but a candidate may have counted votes before its first line.
    assert_eq!(found(&with_line(2, "{", "")), "14: LedWithoutMajority");
    let is_early = |at: usize, line: &str| at < 13 && line.contains(r#""server":2"#);
    let late: Vec<&str> =
        (1..).zip(log.lines()).map(|(at, line)| if is_early(at, line) { "" } else { line }).collect();
    check(&late.join("\n"), "[(VoteRequests, 0), (Heartbeats, 0), (Beginning, 13)]");
    check(&with_line(8, "number", "other"), "[(Unnumbered, 8)]");
    check(&with_line(8, "commitIndex", "other"), "[(Commit, 8)]");
    check(&with_line(8, "votedFor", "other"), "[(Vote, 8)]");
    check(&with_line(8, r#""log":[1,1,1]"#, r#""log":3"#), "[(Log, 8)]");
    check(&with_line(8, r#""entries":[1,1,1]"#, r#""entries":3"#), "[(EntryTerms, 8)]");
    check(&with_line(8, "leaderCommit", "other"), "[(Message, 8)]");
    check(
        &with_line(13, r#""log":[1,1,1]"#, r#""log":[1,1,1,1]"#)
            .replace("\"number\":14", "\"number\":14,\"log\":[1,1,1,1]"),
        "[(Unexplained, 13)]",
    );
}
