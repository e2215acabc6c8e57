use super::*;
use crate::Failure;

fn parsed(comment: &str) -> Comments {
    Comments::parse(&format!("servers 3\nsay Look.\n{comment}"))
}

fn focus(words: &str) -> Focus {
    let comments = parsed(&format!("# focus {words}"));
    assert_eq!(comments.warnings(), [], "{words}");
    comments.of_steps[0].focus.clone()
}

fn set(numbers: &[u8]) -> ServerSet {
    numbers.iter().copied().map(ServerId::new).collect()
}

const S1: Actor = Actor::Server(ServerId::new(1));
const S3: Actor = Actor::Server(ServerId::new(3));

#[test]
fn a_sentence_names_servers_and_entries_in_any_language() {
    let cases: [(&str, &[u8], &[u64]); 7] = [
        ("S7's entry 10 is from term 3.", &[7], &[10]),
        ("Entries 2 and 4 reach S1, but not S12 or S0.", &[1], &[2, 4]),
        ("S2 sends entries 2 to 4 to 3 servers", &[2], &[2, 3, 4]),
        ("S2 sends entry 2 to 4 servers", &[2], &[2]),
        ("An entry of term 2", &[], &[]),
        ("Der S3-Knoten fragt S1.", &[1, 3], &[]),
        ("S1和S2拒绝了。", &[1, 2], &[]),
    ];
    for (text, servers, entries) in cases {
        let names = Names::in_sentence(text);
        let indexes: Vec<u64> = names.entries.iter().map(|(_, index)| *index).collect();
        assert_eq!((names.servers, &indexes[..]), (set(servers), entries), "{text}");
    }
}

#[test]
fn a_sentence_names_commands_and_variables_but_no_lone_letter() {
    let names =
        Names::in_sentence("S1 y S2 tienen x = 5, C-old,new y el no-op. S2's commitIndex, su lastApplied.");
    assert_eq!(names.commands, ["x←5", "C-old,new", "no-op"]);
    let owners: Vec<_> = names.variables.iter().map(|named| (named.variable, named.owner)).collect();
    assert_eq!(
        owners,
        [(Variable::CommitIndex, Owner::Servers(set(&[2]))), (Variable::LastApplied, Owner::Unsaid)]
    );
}

#[test]
fn each_mark_is_read_as_the_manual_writes_it() {
    let mark = |words| match focus(words) {
        Focus::Mark(mark, _) => mark,
        other => panic!("{words}: {other:?}"),
    };
    assert_eq!(mark("group voted S3: ✓ {count} voted"), Mark::Group(Group::new(Members::Voted(S3), None)));
    assert_eq!(
        mark("group has entry 2 term 3 of S1 old"),
        Mark::Group(Group {
            members: Members::Holders(2, Some(Term(3))),
            of: Some(S1),
            half: Some(Half::Old)
        })
    );
    assert_eq!(mark("compare last S1 S3: The later term wins"), Mark::Comparison(Compared::Last, [S1, S3]));
    assert_eq!(mark("compare entry 2 leader S3"), Mark::Comparison(Compared::Entry(2), [Actor::Leader, S3]));
    assert_eq!(mark("value S1 x"), Mark::Value(vec![S1], Key::new("x").unwrap()));
    assert_eq!(mark("ghost S3 log 1 2 3: Like (f)"), Mark::Ghost(S3, [1, 2, 3].map(Term).to_vec()));
    assert_eq!(mark("ghost S1 S3 before"), Mark::Deleted(vec![S1, S3]));
}

#[test]
fn a_label_may_follow_a_colon_of_any_script() {
    for words in ["S3: ✕ 说谎", "S3：✕说谎"] {
        let label = Label { sign: Some(false), words: "说谎".to_owned() };
        assert_eq!(focus(words), Focus::Label(vec![Target::One(S3)], label));
    }
}

#[test]
fn a_variable_belongs_to_the_servers_before_it_in_its_clause() {
    let Focus::Subjects(names, keywords) = focus("S1 matchIndex for S2 and S3, commitIndex, steps down")
    else {
        panic!("it has no colon")
    };
    let variables: Vec<_> = names.variables.iter().map(|named| (named.owner, named.followers)).collect();
    assert_eq!(variables, [(Owner::Servers(set(&[1])), set(&[2, 3])), (Owner::Unsaid, ServerSet::EMPTY)]);
    assert_eq!((names.servers, keywords), (set(&[1, 2, 3]), vec![Keyword::StepDown]));
}

#[test]
fn an_entry_belongs_to_the_servers_before_it_in_its_clause() {
    let Focus::Subjects(names, _) = focus("S1 entry 4, S2 S3 entries 1, 2, entry 5") else {
        panic!("it has no colon")
    };
    let [one, two] = [&[1][..], &[2, 3]].map(|servers| Owner::Servers(set(servers)));
    assert_eq!(names.entries, [(one, 4), (two, 1), (two, 2), (Owner::Unsaid, 5)]);
}

#[test]
fn a_mistake_gets_a_warning_with_its_line_and_the_nearest_keyword() {
    let cases = [
        ("# fokus S2->S3: No", "# focus"),
        ("#focus S2", "# focus"),
        ("# focus S2 refuses", "refuse"),
        ("# focus S2 comitIndex", "commitIndex"),
        ("# focus S3-S2: Vote", "S3->S2"),
        ("# focus grup S1 S2: Two", "group"),
        ("# focus group vote S3", "voted"),
        ("# focus compare lats S1 S3", "last"),
        ("# focus ghost S3 befor", "before"),
        ("# focus word rigth: Richtig", "right"),
    ];
    for (comment, meant) in cases {
        let warnings = parsed(comment).warnings();
        assert!(matches!(warnings[..], [Failure { line: 3, .. }]), "{comment}: {warnings:?}");
        assert!(
            warnings[0].message.ends_with(&format!("did you mean “{meant}”?")),
            "{comment}: {warnings:?}"
        );
    }
}

#[test]
fn an_unknown_word_is_ignored_and_the_rest_of_its_comment_counts() {
    let comments = parsed("# focus S2 entry 1, told the client");
    assert_eq!(comments.warnings().len(), 2);
    assert_eq!(comments.of_steps[0].focus, focus("S2 entry 1, client"));
}

#[test]
fn only_the_shop_and_the_words_can_stand_anywhere() {
    let comments =
        Comments::parse("# Focus on terms\n# focus shop\n# focus word yes: Ja\nelect S1\n# focus S1: Won");
    assert!(comments.has_shop && comments.of_steps.is_empty());
    assert_eq!(comments.words, [(Word::Yes, "Ja".to_owned())]);
    assert!(matches!(comments.warnings()[..], [Failure { line: 5, .. }]));
}

#[test]
fn comments_return_to_their_steps_in_a_printed_scenario() {
    let text = "# focus shop\nsay A\n# focus S1: One\nask B\nchoice a leader: Yes\nchoice no leader: No\nif A\n  say C\n  # focus S2\nend\n\
                decide\n\n# focus vote\nwait 1ms\n# focus S3";
    let printed = crate::Scenario::parse(text).unwrap().to_string();
    let mut before = placed_in(text);
    before.sort_by_key(|comment| comment.step);
    assert_eq!(before.iter().map(|comment| comment.step).collect::<Vec<_>>(), [0, 0, 1, 3, 4]);
    assert_eq!(placed_in(&with_comments(&printed, &before)), before);
}

#[test]
fn no_sequence_of_keywords_causes_a_panic() {
    let words = [
        "group",
        "compare",
        "value",
        "ghost",
        "sentence",
        "word",
        "S1",
        "S0",
        "C1",
        "for",
        "and",
        ",",
        "entries",
        "to",
        "2",
        "18446744073709551615",
        "=",
        "of",
        "log",
        "matchIndex",
        ":",
        "✓",
        "S1->",
        "steps",
        "-",
    ];
    let mut dice = raft::Dice::new(7);
    for _ in 0..5_000 {
        let comment: Vec<&str> =
            (0..=dice.below(6)).map(|_| words[dice.below(words.len() as u64) as usize]).collect();
        let comment = comment.join(" ");
        let comments = parsed(&format!("# focus {comment}"));
        assert!(
            !comments.of_steps.is_empty() || !comments.warnings().is_empty(),
            "{comment} is dropped in silence"
        );
        assert!(Names::in_sentence(&comment).entries.len() <= 60);
    }
}
