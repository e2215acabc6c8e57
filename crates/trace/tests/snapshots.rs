//! Snapshots neither excuse a mistake nor hide one.

use trace::Unclear;

use crate::mistakes::{RESTARTS, accepts, first_mistake_in, grants, stands, story, suspicions};

/// A log in which S1 leads term 1, and S1 and S2 have committed three entries. These events follow, from line 13 on.
pub(crate) fn after_commits(events: &[(usize, &str)]) -> String {
    let (one, vote) = (stands(1, 1), grants(1, 1, r#""votedFor":1"#));
    let wins = grants(1, 1, r#""from":2,"state":"leader""#);
    let takes = accepts(1, 1, (0, "[1,1,1]", 0), r#""log":[1,1,1]"#);
    let commits = accepts(1, 1, (0, "[1,1,1]", 0), r#""from":2,"commitIndex":3"#);
    let learns = accepts(1, 1, (3, "[]", 3), r#""commitIndex":3"#);
    let heard = accepts(1, 1, (3, "[]", 3), r#""from":2"#);
    let first = [
        (1, &*one),
        (2, &vote),
        (1, &wins),
        (1, r#""log":[1,1,1]"#),
        (2, &takes),
        (1, &commits),
        (2, &learns),
        (1, &heard),
        (3, ""),
    ];
    story(&[&first, events].concat())
}

/// Rewrites a log as if its program logged `logStart`.
pub(crate) fn with_log_starts(log: &str) -> String {
    let line = |line: &str| {
        if line.contains("logStart") {
            format!("{line}\n")
        } else {
            format!("{{\"logStart\":0,{}\n", &line[1..])
        }
    };
    log.lines().map(line).collect()
}

pub(crate) fn found(log: &str) -> String {
    first_mistake_in("story", log)
        .map(|(line, mistake)| format!("{line}: {}", mistake.code()))
        .unwrap_or_default()
}

fn installs(leader: u8, term: u64, (index, last_term): (u64, u64), more: &str) -> String {
    format!(
        r#""event":"InstallSnapshot","args":{{"term":{term},"leaderId":{leader},"lastIncludedIndex":{index},"lastIncludedTerm":{last_term}}},"reply":{{"term":{term}}},"state":"follower","currentTerm":{term},{more}"#
    )
}

#[test]
fn entries_that_a_restart_has_lost_do_not_pass_for_a_snapshot() {
    let short = format!(r#"{RESTARTS},"log":[1]"#);
    let again = accepts(1, 1, (1, "[1,1]", 3), r#""log":[1,1,1],"commitIndex":3"#);
    assert_eq!(found(&after_commits(&[(2, &short), (2, &again)])), "13: ForgotEntries");
    assert_eq!(found(&with_log_starts(&after_commits(&[(2, &short)]))), "13: ForgotEntries");
    let asks =
        grants(2, 2, r#""votedFor":2"#).replace(r#"Index":0,"lastLogTerm":0"#, r#"Index":1,"lastLogTerm":1"#);
    assert_eq!(found(&after_commits(&[(2, &short), (2, &stands(2, 2)), (3, &asks)])), "13: ForgotEntries");

    // No later line shows where the list begins.
    assert_eq!(suspicions(&after_commits(&[(2, &short)])), ["13: ForgotEntries, HiddenSnapshot"]);
    let goes_on = accepts(1, 1, (3, "[]", 3), r#""commitIndex":3"#);
    assert_eq!(suspicions(&after_commits(&[(2, &short), (2, &goes_on)])), [""; 0]);
}

#[test]
fn a_snapshot_must_survive_a_restart() {
    let restart = |more| {
        let restarts = format!("{RESTARTS},{more}");
        found(&with_log_starts(&after_commits(&[(2, r#""log":[],"logStart":3"#), (2, &restarts)])))
    };
    assert_eq!(restart(r#""logStart":0"#), "14: ForgotEntries");
    assert_eq!(restart(r#""logStart":3"#), "");
    assert_eq!(restart(r#""logStart":0,"log":[1,1,1]"#), "");
}

#[test]
fn entries_after_a_snapshot_stay_if_and_only_if_they_follow_it() {
    let takes = accepts(1, 1, (3, "[1,1]", 3), r#""log":[1,1,1,1,1]"#);
    let with = |events: &[(usize, &str)]| {
        found(&with_log_starts(&after_commits(
            &[&[(1, r#""log":[1,1,1,1,1]"#), (2, &*takes)], events].concat(),
        )))
    };
    let installed = |last_term, log: &str| {
        let state = format!(r#""votedFor":null,"logStart":4,"commitIndex":4,"log":{log}"#);
        with(&[(2, &installs(3, 2, (4, last_term), &state)), (1, r#""logStart":3,"log":[1,1]"#)])
    };
    assert_eq!(installed(2, "[1]"), "15: KeptAfterSnapshot");
    assert_eq!(installed(2, "[]"), "");
    assert_eq!(installed(1, "[1]"), "");

    // Another thread may install it later.
    let gets = installs(3, 2, (4, 2), r#""votedFor":null"#);
    assert_eq!(
        with(&[(2, &gets), (2, r#""logStart":4,"commitIndex":4,"log":[1]"#)]),
        "16: KeptAfterSnapshot"
    );
    assert_eq!(with(&[(2, &gets), (2, r#""logStart":4,"commitIndex":4,"log":[]"#)]), "");

    assert_eq!(with(&[(2, &installs(1, 1, (3, 1), r#""logStart":3,"log":[]"#))]), "15: DeletedEntries");
}

#[test]
fn a_snapshot_or_a_step_down_does_not_keep_a_later_mistake_from_being_proven() {
    let (leads, alone) = (stands(2, 5), r#""state":"leader""#);
    let refusal = grants(2, 5, r#""from":3,"state":"leader""#).replace("true", "false");
    let snapshot = installs(1, 1, (3, 1), r#""logStart":3,"log":[]"#);
    for earlier in [
        "",
        r#""logStart":3,"log":[]"#,
        r#""logStart":1,"log":[1,1]"#,
        &snapshot,
        r#""currentTerm":2,"votedFor":null"#,
    ] {
        // S3 may have voted in a line that is still to come, so only the complete lines of S2 prove this.
        let log = with_log_starts(&after_commits(&[(2, earlier), (2, &leads), (2, &refusal)]));
        assert_eq!(found(&log), "15: LedWithoutMajority", "{earlier}");
    }
    let refusal = grants(1, 5, r#""from":3,"state":"leader""#).replace("true", "false");
    let steps_down = (1, r#""state":"follower""#);
    assert_eq!(
        found(&after_commits(&[steps_down, (1, &stands(1, 5)), (1, &refusal)])),
        "15: LedWithoutMajority"
    );
    assert_eq!(
        suspicions(&after_commits(&[(2, &leads), (2, alone)])),
        ["14: LedWithoutMajority, [(Cause, 14)]"]
    );
}

#[test]
fn a_commit_index_that_counts_from_the_snapshot_gets_a_question() {
    let question = |log: &str| {
        assert_eq!(suspicions(log), [""; 0]);
        let file = trace::read(log.as_bytes()).expect("it has events");
        file.runs[0]
            .remarks
            .iter()
            .find(|remark| remark.unclear == Unclear::CommitIndex)
            .map(|remark| remark.line)
    };
    let compacts = |commit| format!(r#""logStart":3,"log":[],"commitIndex":{commit}"#);
    let relative = with_log_starts(&after_commits(&[(1, &compacts(0))]));
    assert_eq!(question(&relative), Some(13));
    assert_eq!(question(&relative.replace("logStart", "other")), Some(13));
    assert_eq!(question(&relative.replace("\"log", "\"other")), Some(13));
    assert_eq!(question(&with_log_starts(&after_commits(&[(1, &compacts(3))]))), None);

    // This one never goes down.
    let (gets, hears) = (installs(1, 1, (3, 1), &compacts(0)), accepts(1, 1, (3, "[]", 3), r#""log":[]"#));
    assert_eq!(question(&with_log_starts(&after_commits(&[(3, &gets), (3, &hears)]))), Some(14));
}

#[test]
fn a_list_that_gets_shorter_is_a_mistake_unless_a_first_snapshot_can_explain_it() {
    let (one, vote) = (stands(1, 1), grants(1, 1, r#""votedFor":1"#));
    let wins = grants(1, 1, r#""from":2,"state":"leader""#);
    let after_election = |events: &[(usize, &str)]| {
        story(&[&[(1, &*one), (2, &vote), (1, &wins), (1, r#""log":[1,1]"#)], events].concat())
    };
    let note = |log: &str| {
        assert_eq!(found(log), "");
        let file = trace::read(log.as_bytes()).expect("it has events");
        let mut remarks = file.runs[0].remarks.iter();
        remarks.find(|remark| remark.unclear == Unclear::LogStart).map(|remark| remark.line)
    };
    let takes = accepts(1, 1, (0, "[1,1]", 0), r#""log":[1,1]"#);

    let leader = after_election(&[(2, &takes), (1, &accepts(1, 1, (0, "[1,1]", 0), r#""from":2,"log":[]"#))]);
    assert_eq!(note(&leader), Some(9));
    assert_eq!(found(&with_log_starts(&leader)), "9: RewroteOwnLog");
    // No follower has the entries, so they can't be committed.
    assert_eq!(found(&after_election(&[(1, r#""log":[]"#)])), "8: RewroteOwnLog");

    let follower = |previous, commit| {
        after_election(&[(2, &takes), (2, &accepts(1, 1, (previous, "[]", commit), r#""log":[]"#))])
    };
    assert_eq!(note(&follower(2, 2)), Some(9));
    assert_eq!(found(&with_log_starts(&follower(2, 2))), "9: DeletedEntries");
    assert_eq!(found(&follower(2, 0)), "9: DeletedEntries");
    assert_eq!(found(&follower(3, 3)), "9: SkippedCheck");
}
