//! Openings and recaps are no stronger than the truth. A run tries to refute each *every*, *always* and
//! *never*, and other runs refute a sentence without the words that qualify it.

use std::collections::BTreeSet;

use experiment::{Outcome, run};
use scenario::{Scenario, narrate_verdict};

/// A run that tries to refute sentences of the notes.
struct Attack {
    /// The sentences, in full and without `**`, so that a new wording needs a new look at the run.
    sentences: &'static [&'static str],
    run: &'static str,
    /// The condition after the run which shows that they hold.
    holds: &'static str,
    /// A setup line that takes away what they rely on, and the condition after the same run with it.
    breaks: Option<(&'static str, &'static str)>,
}

const COMPLETENESS: &str = "If an entry is committed in one term, every leader of a later term has it.";
const SLOW_MESSAGES: &str = "Slow messages can delay a cluster, but they never cause a wrong result.";
const WAYS_BACK: &str =
    "Once more than half of the servers are lost for good, every way to recover can lose confirmed writes.";

const ATTACKS: &[Attack] = &[
    // Only two disks get the entry, one of them slowly. Both servers crash, and the third runs first.
    Attack {
        sentences: &["It will never be undone, as long as the disks keep it."],
        run: "servers 3; elect S1; wait 50ms; crash S3; disk S2 200ms; request set x 1; until C1 answered; \
            crash S1 S2; disk S2 1ms; restart S2 S3; campaign S3; until a leader; restart S1; \
            request C2 set y 1; until C2 answered; wait 1s",
        holds: "all value x 1",
        breaks: Some((
            "flaw acknowledge-before-durable",
            "all value x none and violation durability and violation quorum \
                and violation leader-completeness and violation state-machine-safety",
        )),
    },
    // The two servers without the entry get ahead in terms, and only one of its copies is left.
    Attack {
        sentences: &[
            "So every winner needs a vote from a server that has Ana's entry.",
            "A majority has it, so every winner needs a vote from a server that has it.",
        ],
        run: "option election-timeout 100s..120s; elect S1; partition S1 S2 S3 | S4 S5; request set x 1; \
            until C1 answered; campaign S5; wait 100ms; campaign S5; wait 100ms; expect S4 vote S5 \
            and not S5 leads; crash S1 S2; heal; campaign S5; wait 100ms",
        holds: "S4 vote S5 and S3 said refused-vote and no leader",
        breaks: Some((
            "flaw skip-election-restriction",
            "S3 vote S5 and S5 leads and S5 log 0 and violation leader-completeness",
        )),
    },
    // A server with a longer log, but without the entry, runs first.
    Attack {
        sentences: &[COMPLETENESS],
        run: "servers 3; elect S1; partition S1 | S2 S3; request S1 set y 1; request C2 S1 set y 2; \
            until S1 log 2; give-up C1; give-up C2; crash S1 synced; elect S3 term 2; \
            request C3 S3 set x 1; until C3 answered; crash S3; heal; restart S1; campaign S1; wait 5ms; \
            campaign S1; until a leader",
        holds: "S2 leads and S2 entry 1 term 2",
        breaks: Some((
            "flaw compare-log-by-index-only",
            "S1 leads and S1 entry 1 term 1 and violation leader-completeness",
        )),
    },
    // Figure 8: a majority has entry 2, and the next leader doesn't. So it must not be committed.
    Attack {
        sentences: &[COMPLETENESS],
        run: "option election-timeout 100s..120s; state S1 S2 term 3 log 1 2; \
            state S3 S4 term 3 vote S5 log 1; state S5 term 3 vote S5 log 1 3; crash S5; cut S1 -> S4; \
            elect S1 with S2 S3; wait 300ms; crash S1 synced; restart S5; elect S5 term 5",
        holds: "S5 entry 2 term 3 and all commit < 2",
        breaks: Some(("flaw commit-old-term", "S2 commit 2 and violation leader-completeness")),
    },
    // An AppendEntries arrives after its successor is committed, and then the leader crashes.
    Attack {
        sentences: &[SLOW_MESSAGES],
        run: "servers 3; option max-in-flight 4; elect S1; cut S1 -> S3; request set x 1; \
            until message S1->S2 Entries; hold S1->S2 Entries; request C2 set y 2; until C2 answered; \
            release all S1->S2; until S2 said matched-leader; crash S1 synced; wait 50ms; until a leader",
        holds: "leader log 2",
        breaks: Some(("flaw truncate-on-stale-append", "leader log 1 and violation leader-completeness")),
    },
    // Slow replies reach a deposed leader right before a read. They must not renew its lease.
    Attack {
        sentences: &[SLOW_MESSAGES],
        run: "servers 3; option no-op on; option leader-stickiness on; option lease-reads on; \
            option client-patience 10s; timeout S1; until S1 leads; request S1 set x 1; \
            until C1 answered; intercept hold to S1 AppendEntriesReply; wait 100ms; \
            intercept hold S1->S2; intercept hold S1->S3; intercept hold S2->S1; intercept hold S3->S1; \
            until leader term > 1; request leader set x 2; until C1 answered; \
            deliver all to S1 AppendEntriesReply; request C2 S1 get x; wait 100ms",
        holds: "S1 leads term 1 and C2 waits",
        breaks: Some(("flaw read-without-quorum", "C2 answered 1 and violation linearizability")),
    },
    // The clock of a deposed leader runs at a tenth of the speed.
    Attack {
        sentences: &["Safety never depends on timing, unless a leader trusts its clock for reads (a lease)."],
        run: "servers 3; option no-op on; option leader-stickiness on; option client-patience 10s; \
            timeout S1; until S1 leads; request S1 set x 1; until C1 answered; clock S1 10%; \
            partition S1 | S2 S3; until leader term > 1; request leader set x 2; until C1 answered; \
            request C2 S1 get x; wait 100ms",
        holds: "S1 leads term 1 and C2 waits",
        breaks: Some(("option lease-reads on", "C2 answered 1 and violation linearizability")),
    },
    // Figure 10: the old and the new members each hold an election in the same term.
    Attack {
        sentences: &["The old and the new members must never be able to decide separately."],
        run: "servers 3; elect S3; request set x 1; until all commit 1; cut S3 -> S1 S2; \
            replace S1 S2 S3 S4 S5; until S4 S5 log 2; drop all to S3; \
            intercept drop to S3 AppendEntriesReply; partition S1 S2 | S3 S4 S5; campaign S1 S5; wait 60ms",
        holds: "S1 leads term 2 and S3 S4 vote S5 and S5 is candidate",
        breaks: Some(("flaw change-two-servers-at-once", "S1 S5 leads term 2 and violation election-safety")),
    },
    // The second and the third write change nothing.
    Attack {
        sentences: &["The log grows with every write."],
        run: "servers 3; elect S1; request set x 1; until C1 answered; request set x 1; until C1 answered; \
            request cas x 7 8; until C1 answered",
        holds: "S1 value x 1 and S1 log 3",
        breaks: None,
    },
    // A copy of a snapshot arrives after the follower has applied and compacted a later entry.
    Attack {
        sentences: &["A late snapshot must never take a state machine back in time."],
        run: "servers 3; elect S1; cut S1 -> S3; request set x 1; until C1 answered; compact S1; heal; \
            until message InstallSnapshot; duplicate InstallSnapshot; hold InstallSnapshot; \
            request set x 2; until S3 value x 2; compact S3; deliver InstallSnapshot",
        holds: "S3 value x 2",
        breaks: Some(("flaw snapshot-goes-back", "S3 value x 1 and violation monotonic")),
    },
    // Two of five servers crash, and a third disk fills up. Try a write, a read, a change and an election.
    Attack {
        sentences: &["Everything so far needs a majority and working disks."],
        run: "option no-op on; elect S1; until all commit 1; crash S4 S5; disk S3 full; \
            request S1 set x 1; until S3 is crashed; request C2 S1 get x; remove S5; wait 2s; \
            campaign S2; wait 5s",
        holds: "C1 waits and C2 waits and S1 S2 commit 1 and no leader",
        breaks: Some(("flaw commit-without-quorum", "C1 answered and violation quorum")),
    },
    // There are three ways back. Each uses both survivors, and neither has the last write.
    Attack {
        sentences: &[WAYS_BACK],
        run: "elect S1; request set x 1; until all value x 1; partition S1 S2 S3 | S4 S5; request set x 2; \
            until C1 answered; crash S1 S2 S3; heal; force-new-cluster S4 S5; until a leader",
        holds: "not leader entry 2 term 1 and a leader and violation leader-completeness",
        breaks: None,
    },
    Attack {
        sentences: &[WAYS_BACK],
        run: "elect S1; request set x 1; until all value x 1; partition S1 S2 S3 | S4 S5; request set x 2; \
            until C1 answered; crash S1 S2 S3; heal; backup S4; restore S4 S5; until a leader",
        holds: "not leader entry 2 term 1 and a leader and violation leader-completeness",
        breaks: None,
    },
    Attack {
        sentences: &[WAYS_BACK],
        run: "elect S1; request set x 1; until all value x 1; partition S1 S2 S3 | S4 S5; request set x 2; \
            until C1 answered; crash S1 S2 S3; heal; wipe S1 S2 S3; restart S1 S2 S3; campaign S4; \
            until a leader",
        holds: "not leader entry 2 term 1 and a leader and violation leader-completeness",
        breaks: None,
    },
    // An old server that has the write comes back.
    Attack {
        sentences: &["Writes that it never got are lost."],
        run: "servers 3; elect S1; crash S3; request set x 1; until C1 answered; crash S1 S2; \
            force-new-cluster S3; until S3 leads; restart S1; request S3 set y 1; until C1 answered; \
            wait 2s",
        holds: "S3 value y 1 and S3 value x none and violation leader-completeness \
            and violation state-machine-safety",
        breaks: None,
    },
    // Every server has applied the later write, and has it on its disk.
    Attack {
        sentences: &["Everything after the backup is lost."],
        run: "servers 3; elect S1; request set x 1; until C1 answered; backup S1; request set x 2; \
            until all value x 2; restore all; until a leader; request set y 1; until all value y 1",
        holds: "all value x 1 and violation leader-completeness and violation state-machine-safety",
        breaks: None,
    },
    // One vote decides the election, so one lie about a log is enough.
    Attack {
        sentences: &["Raft assumes that servers may stop, but never lie."],
        run: "servers 3; elect S1; cut S1 -> S3; request set x 1; until C1 answered; crash S1; \
            campaign S3; wait 60ms; until a leader",
        holds: "leader log 1",
        breaks: Some(("flaw S2 skip-election-restriction", "leader log 0 and violation leader-completeness")),
    },
];

/// Sentences that have such a word, but claim nothing about Raft.
const NO_CLAIMS: &[&str] = &[
    // The subtitle of a chapter.
    "How a write reaches every server.",
    // The premises of two questions.
    "Some servers never come back.",
    "The servers agree, but Ana never got her answer.",
    // A question.
    "Can you read a cluster that you've never seen?",
];

fn outcome(text: &str, mut on_sentence: impl FnMut(scenario::Sentence)) -> Outcome {
    let scenario = Scenario::parse(&text.replace("; ", "\n")).expect(text);
    let outcome =
        run(&scenario, &mut |_, item| item.sentence().into_iter().for_each(&mut on_sentence)).expect(text);
    assert_eq!(outcome.failures, [], "{text}");
    outcome
}

/// The sentences of all openings and recaps that say *every*, *always* or *never*.
fn universal_sentences() -> BTreeSet<String> {
    let is_universal = |word: &str| word.starts_with("every") || word == "always" || word == "never";
    let mut sentences = BTreeSet::new();
    for chapter in lessons::chapters() {
        // Without `..`, a new field can't be overlooked.
        let &lessons::Notes { about, problem, idea, claim, rules, trap, skill } = chapter.notes();
        for text in [rules.as_flattened(), &[about, problem, idea, claim, trap, skill]].concat() {
            let text = text.replace("**", "").replace(". ", ".\n").replace("? ", "?\n").replace("! ", "!\n");
            for sentence in text.lines() {
                if sentence.to_lowercase().split(|c: char| !c.is_alphabetic()).any(is_universal) {
                    sentences.insert(sentence.to_owned());
                }
            }
        }
    }
    sentences
}

#[test]
fn each_every_always_and_never_has_a_run_that_tries_to_refute_it() {
    let attacked = ATTACKS.iter().flat_map(|attack| attack.sentences);
    let listed: BTreeSet<String> = attacked.chain(NO_CLAIMS).map(|&sentence| sentence.to_owned()).collect();
    let said = universal_sentences();
    let missing: Vec<_> = said.difference(&listed).collect();
    assert!(missing.is_empty(), "add these to ATTACKS or NO_CLAIMS: {missing:#?}");
    let stale: Vec<_> = listed.difference(&said).collect();
    assert!(stale.is_empty(), "the notes no longer say these: {stale:#?}");
}

#[test]
fn a_claim_survives_the_run_that_tries_to_refute_it() {
    for attack in ATTACKS {
        outcome(&format!("{}; expect {}", attack.run, attack.holds), |_| {});
    }
}

#[test]
fn the_same_run_refutes_a_claim_without_the_rule_behind_it() {
    for attack in ATTACKS {
        if let Some((setup, broken)) = attack.breaks {
            outcome(&format!("{setup}; {}; expect {broken}", attack.run), |_| {});
        }
    }
}

#[test]
fn a_claim_has_the_condition_without_which_a_run_refutes_it() {
    let notes = lessons::chapters().map(lessons::Chapter::notes);
    let texts =
        notes.flat_map(|notes| [notes.rules.as_flattened(), &[notes.idea, notes.claim, notes.trap]].concat());
    let texts: String = texts.collect();
    for (words, refutation) in [
        (
            "only works if more than half",
            "servers 3; elect S1; wait 50ms; cut S2 S3 -> S1; request set x 1; wait 20s; expect C1 waits and S2 reaches 2",
        ),
        (
            "unless the receiver is already in a later term",
            "servers 3; option election-timeout 5s..6s; cut S3 <-> all; campaign S3; wait 10ms; campaign S3; elect S1; \
             heal S1 -> S3; wait 200ms; expect S3 is candidate and S3 said refused-stale-leader and S1 leads",
        ),
        (
            "refuses a candidate whose log is behind its own",
            "state S1 S2 S3 term 4 log 1 2 4 commit 3; state S4 term 4 log 1 2; state S5 term 4 log 1 3; campaign S5; \
             wait 60ms; expect S4 vote S5 and S4 entry 2 term 2 and S5 entry 2 term 3",
        ),
        (
            "a majority of the new members",
            "servers 4; option no-op on; elect S1; until all commit 1; crash S3 S4; remove S4; until S1 commit 2",
        ),
        (
            "Once more than half of the servers are lost",
            "servers 4; elect S1; crash S4; request set x 1; until C1 answered; crash S1 S2; restart S4; wait 1s; \
             force-new-cluster S3 S4; until a leader; request set y 1; until C1 answered; expect leader value x 1",
        ),
        (
            "every leader of a later term",
            "servers 3; option election-timeout 100s..120s; cut S1 <-> S2; intercept hold S3->S1; \
             campaign S1; until message S3->S1; elect S2 term 2; request S2 set x 1; \
             until C1 answered; deliver S3->S1 RequestVoteReply; expect S1 leads term 1 and S1 log 0 \
             and S2 commit 1",
        ),
        (
            "in touch with the leader",
            "elect S1; cut S2 <-> S3 S4 S5; cut S3 <-> S4 S5; cut S4 <-> S5; request set x 1; \
             until C1 answered; wait 5s; expect S1 leads term 1",
        ),
        (
            "as long as the disks keep it",
            "servers 3; elect S1; cut S1 -> S3; request set x 1; until C1 answered; crash S1 S2; wipe S2; restart S2; \
             elect S3; expect S3 log 0 and violation leader-completeness",
        ),
        (
            "can confirm a new write",
            "servers 3; option apply-time 100ms; elect S1; request set x 1; until S1 commit 1; \
             partition S1 | S2 S3; expect C1 waits; until C1 answered within 150ms",
        ),
    ] {
        outcome(refutation, |_| {});
        assert!(texts.contains(words), "{words}");
    }
}

#[test]
fn the_refusal_of_a_stale_snapshot_cites_the_rule_for_snapshots() {
    let mut rules = Vec::new();
    outcome(
        "servers 3; state S1 S2 term 1 log 1 1 1 snapshot 3 commit 3; state S3 term 1 log 1; intercept hold InstallSnapshot; \
         elect S1; until message InstallSnapshot; elect S2; deliver S1->S3 InstallSnapshot",
        |sentence| rules.extend(sentence.source.map(|source| source.rule.to_string())),
    );
    assert_eq!(rules.last().map(String::as_str), Some("InstallSnapshot 1"), "{rules:?}");
}

#[test]
fn a_verdict_names_the_term_of_the_leader_and_not_that_of_its_entry() {
    let outcome = outcome(
        "option election-timeout 100s..120s; state S1 S2 S3 S4 term 4 log 1 2 commit 2; state S5 term 4 log 1 3; elect S5; \
         wait 200ms; expect violation committed-stays",
        |_| {},
    );
    let verdict =
        outcome.violations.iter().find(|verdict| verdict.property == check::Property::CommittedStays);
    let detail = narrate_verdict(verdict.expect("it is expected")).detail;
    assert!(detail.contains("term 5") && !detail.contains("term 3"), "{detail}");
}
