//! Tests that the logs highlight what a lesson step talks about.

use lessons::LESSONS;
use scenario::Statement;

use super::*;
use crate::features::logs::table::Table;
use crate::features::logs::{self, still::StillLogs};
use crate::features::shared::options::Options;
use crate::features::tests::inventing::read_until;
use crate::features::tests::{texts, visit};
use crate::features::{Page, time};

fn table(page: &Page) -> Table {
    Table::new(&page.view_context().for_feature())
}

/// Opens a scenario whose statements are separated by `;`, and plays to its last step or its first question.
fn at_end(statements: &str) -> Page {
    let options = Options { text: Some(statements.replace("; ", "\n")), ..Options::default() };
    let mut page = Page::new(&options, 1, Vec::new());
    read_until(&mut page, |player| !player.has_next_step() || player.waits_for_answer());
    page
}

fn each_step(lesson: &str, mut check: impl FnMut(&Page)) {
    let mut page = visit(&format!("scenario={lesson}"));
    loop {
        check(&page);
        if !page.player.has_next_step() {
            return;
        }
        page.update(page.next_without_answer(), &mut Vec::new());
        while page.player.is_moving() && !page.player.is_hands_on_task() {
            page.update(time::Command::Pass(250_000), &mut Vec::new());
        }
    }
}

/// Lists the labels for Raft variables that are drawn below the logs. Each item reads "server: label", and names the server whose log the
/// label points into.
fn pointed(page: &Page) -> Vec<String> {
    table(page).pointers.iter().map(|pointer| format!("{}: {}", pointer.server, pointer.words)).collect()
}

/// S1 has committed entry 2. S2 has it without knowing that, and S3 lacks it.
const AHEAD: &str = "servers 3; option sessions off; option no-op off; elect S1; request C1 S1 set x 1; until all commit 1; \
                     cut S1 -> S3; request C1 S1 set x 2; until S1 commit 2";

#[test]
fn a_variable_points_into_the_log_of_the_server_that_the_sentence_means() {
    let cases: [(&str, &[&str]); 9] = [
        ("S2's commitIndex is behind.", &["S2: commitIndex 1"]),
        ("S2 hört, dass S1 commitIndex erhöht hat.", &["S1: commitIndex 2"]),
        ("S1 leads. Its matchIndex for S3 is low.", &["S3: S1's matchIndex 1"]),
        ("S2 has confirmed it, so matchIndex grows.", &["S2: S1's matchIndex 2"]),
        ("Watch commitIndex.", &["S1: commitIndex 2"]),
        ("S2 waits.; # focus leader lastApplied", &["S1: lastApplied 2"]),
        ("S3's lastLogIndex and lastLogTerm are low.", &["S3: lastLogIndex 1", "S3: lastLogTerm 1"]),
        (
            "Look.; # focus S2 commitIndex, S1 matchIndex for S2",
            &["S2: commitIndex 1", "S2: S1's matchIndex 2"],
        ),
        ("S2 has two entries.", &[]),
    ];
    for (sentence, pointers) in cases {
        assert_eq!(pointed(&at_end(&format!("{AHEAD}; say {sentence}"))), pointers, "{sentence}");
    }
}

#[test]
fn servers_that_agree_share_a_pointer_and_a_crash_erases_commit_index() {
    let agreed = format!("{AHEAD}; heal; until all commit 2");
    assert_eq!(
        pointed(&at_end(&format!("{agreed}; say Everywhere, commitIndex is 2."))),
        ["S3: every server's commitIndex 2"]
    );
    assert_eq!(
        pointed(&at_end(&format!("{agreed}; crash S2; say S2's commitIndex is gone."))),
        ["S2: commitIndex is lost"]
    );
}

#[test]
fn a_question_about_now_shows_a_question_mark_and_one_about_later_shows_the_present() {
    let now = at_end(&format!("{AHEAD}; ask What is S2's commitIndex?; decide S2 commit"));
    assert_eq!(
        table(&now).pointers,
        [Pointer { server: ServerId::new(2), index: None, words: "commitIndex ?".to_owned() }]
    );
    assert!(table(&now).rows.iter().all(|row| row.machine.as_deref() == Some("?")));
    let later = at_end(&format!("{AHEAD}; ask What will S2's commitIndex be?; wait 1s; decide S2 commit"));
    assert_eq!(pointed(&later), ["S2: commitIndex 1"]);
    let committed: Vec<_> = table(&later).rows[1].cells.iter().flatten().map(|cell| cell.committed).collect();
    assert_eq!(committed, [Some(true), Some(false)]);
}

#[test]
fn a_lesson_that_asks_for_match_index_hides_it_until_the_answer() {
    let mut seen = Vec::new();
    each_step("log-next-index", |page| {
        assert!(table(page).rows.iter().all(|row| row.next.is_none()), "pointers replace the small marks");
        seen.extend(pointed(page).into_iter().filter(|words| words.contains("matchIndex")));
    });
    assert_eq!(seen[..2], ["S2: S1's matchIndex ?", "S2: S1's matchIndex 0"]);
}

/// The values of the Raft variable `name` that would be correct in a label below the log of `host`.
fn true_values(name: &str, host: &Host, world: &World) -> Vec<u64> {
    let state = host.server().map(raft::Server::state);
    let leaders = world.hosts().iter().filter_map(Host::leading);
    let progress = leaders.flat_map(|(_, leader)| leader.followers()).filter(|(id, _)| *id == host.id());
    let snapshot = host.snapshot().map(|snapshot| &snapshot.meta);
    let sent = world.flights().filter_map(|(_, flight)| match &flight.packet {
        sim::Packet::Raft(raft::Message { from, body: raft::Body::AppendEntries(request), .. })
            if *from == host.id() =>
        {
            Some(request)
        }
        _ => None,
    });
    let before_next = host
        .leading()
        .into_iter()
        .flat_map(|(_, leader)| leader.followers())
        .map(|(_, log)| log.next_index.0 - 1);
    let previous = sent.map(|request| request.prev_log_index.0).chain(before_next);
    match name {
        "commitIndex" | "leaderCommit" | "ReadIndex" => {
            Vec::from_iter(state.map(|state| state.commit_index().0))
        }
        "lastApplied" => Vec::from_iter(state.map(|state| state.last_applied().0)),
        "matchIndex" => progress.map(|(_, log)| log.match_index.0).collect(),
        "nextIndex" => progress.map(|(_, log)| log.next_index.0).collect(),
        "prevLogIndex" => previous.collect(),
        "prevLogTerm" => {
            previous.map(|index| host.log().term_at(raft::LogIndex(index)).map_or(0, |term| term.0)).collect()
        }
        "lastLogIndex" => vec![host.log().last_index().0],
        "lastLogTerm" => vec![host.log().last_term().0],
        "lastIncludedIndex" => Vec::from_iter(snapshot.map(|meta| meta.last_included_index.0)),
        "lastIncludedTerm" => Vec::from_iter(snapshot.map(|meta| meta.last_included_term.0)),
        _ => panic!("{name} has no pointer"),
    }
}

/// Finds the names of Raft variables in a text, such as *commitIndex*. Skips currentTerm and votedFor, which refer to no log entry.
fn variables_in(text: &str) -> Vec<&str> {
    let is_variable = |word: &&str| {
        ["Index", "Term", "Applied", "Commit"].iter().any(|end| word.len() > end.len() && word.ends_with(end))
    };
    text.split(|letter: char| !letter.is_ascii_alphabetic())
        .filter(is_variable)
        .filter(|word| *word != "currentTerm")
        .collect()
}

#[test]
#[ignore = "slow"]
fn each_variable_that_a_step_of_any_lesson_names_has_a_pointer_with_its_true_value() {
    let mut checked = 0;
    for lesson in LESSONS.iter().filter(|lesson| !variables_in(lesson.text()).is_empty()) {
        each_step(lesson.name, |page| {
            let player = &page.player;
            let table = table(page);
            let Some(line) = player.current_line() else { return };
            let place = format!("{}:{}", lesson.name, line.number);
            // Skip steps with a `# focus` comment, because that comment, rather than the step's sentence, decides what is highlighted. Also
            // skip questions, because they may mention a leader that hasn't been elected yet.
            let is_plain_step = matches!(line.statement, Statement::Say(_)) && !player.named().has_focus;
            let sentence = line.statement.prose().filter(|_| is_plain_step).map_or("", |text| text.as_str());
            for name in variables_in(sentence) {
                assert!(table.pointers.iter().any(|pointer| pointer.words.contains(name)), "{place}: {name}");
            }
            let drawn = texts(logs::draw(&page.view_context(), &Callback::noop())).join(" ");
            for pointer in &table.pointers {
                assert!(drawn.contains(&pointer.words), "{place}: {pointer:?} is not drawn");
                if pointer.index.is_some() {
                    let value: u64 = pointer.words.rsplit(' ').next().unwrap().parse().unwrap();
                    let name = variables_in(&pointer.words)[0];
                    let world = player.world();
                    assert!(
                        true_values(name, world.host(pointer.server).unwrap(), world).contains(&value),
                        "{place}: {pointer:?}"
                    );
                    assert!(name.ends_with("Term") || pointer.index == Some(value), "{place}: {pointer:?}");
                    checked += 1;
                }
            }
        });
    }
    assert!(checked > 40, "{checked} pointers");
}

#[test]
fn pointers_get_their_height_from_the_frame() {
    let lines = |sentence| logs::foot_lines(&at_end(&format!("{AHEAD}; say {sentence}")).view_context());
    assert!(
        lines("Look.") < lines("S2's commitIndex.")
            && lines("S2's commitIndex.") < lines("S1's commitIndex, and S2's commitIndex.")
    );
}

#[test]
fn a_figure_has_the_pointers_of_its_step_also_in_words() {
    let page = at_end(&format!("{AHEAD}; say S1's nextIndex for S2 is past its log."));
    let (picture, words) =
        StillLogs::draw(&[&StillLogs::of(&page.player, false, None)], &[0], true).steps.remove(0);
    assert!(
        texts(picture).join(" ").contains("S1's nextIndex 3") && words.contains("S2: S1's nextIndex 3."),
        "{words}"
    );
}

#[test]
fn the_group_of_figure_8_has_the_copies_of_the_entry_that_the_question_is_about() {
    let mut counted = Vec::new();
    each_step("log-figure-8", |page| {
        if page.player.is_at_decision() {
            counted.extend(table(page).argument.groups.iter().map(|group| (group.entry, group.dots)));
        }
    });
    assert_eq!(counted, [(Some(2), Some((3, 5)))]);
}

#[test]
fn a_lesson_has_no_counter_and_no_row_of_deleted_entries_below_its_logs() {
    for lesson in ["log-figure-8", "membership-joint"] {
        each_step(lesson, |page| {
            let table = table(page);
            assert!(
                table.counts.copies.is_none()
                    && table.counts.roster.is_none()
                    && table.counts.deleted.is_none()
            );
        });
    }
}

#[test]
fn an_entry_that_is_named_by_its_value_stands_out_and_only_a_mark_shows_the_values() {
    let by_value = table(&at_end(&format!("{AHEAD}; say S3 lacks x = 2, and so x is old.")));
    assert_eq!((&by_value.rows[0].named[..], by_value.argument.values), (&[2][..], None));
    let by_mark = table(&at_end(&format!("{AHEAD}; crash S3; restart S3; say Look.; # focus value S3 x")));
    let values: Vec<_> = by_mark.argument.values.unwrap().all.into_iter().map(|value| value.words).collect();
    assert_eq!(values, ["x = 2", "x = 1", "x not applied yet"]);
}

#[test]
fn cells_say_what_they_are_in_the_words_of_their_lesson() {
    let cases: [(&str, &[&str]); 2] = [
        ("client-retry-session", &["session", "add 1 #1", "duplicate"]),
        ("membership-single-step", &["add S4, S5"]),
    ];
    for (lesson, expected) in cases {
        let mut labels = Vec::new();
        each_step(lesson, |page| {
            labels.extend(
                table(page)
                    .rows
                    .iter()
                    .flat_map(|row| row.cells.iter().flatten())
                    .map(|cell| cell.label.clone()),
            );
        });
        assert!(
            expected.iter().all(|words| labels.iter().any(|label| label == words)),
            "{lesson}: {labels:?}"
        );
    }
}

#[test]
fn a_no_op_stands_out_if_the_sentence_or_the_focus_has_its_name() {
    for sentence in ["It adds an empty entry.; # focus no-op", "It adds a no-op."] {
        let table =
            table(&at_end(&format!("servers 3; option no-op on; elect S1; until S1 log 1; say {sentence}")));
        assert_eq!(table.rows[0].named, [1]);
    }
}
