//! Snapshot tests of what every step of every lesson draws. The snapshot is `tests/lesson-pictures.txt`, so that no picture changes
//! unnoticed. After a change, update it with `RENEW=1 cargo test --lib -- --ignored what_is_recorded`, and review the diff.

use std::fmt::Write;

use player::argument::Argument;
use scenario::focus::Variable;

use super::*;
use crate::features::logs;
use crate::prerender::render;

const RECORD: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/lesson-pictures.txt");

fn stage_of(cx: &ViewContext) -> String {
    let inputs = StageInputs::of(&cx.for_feature());
    render(picture(&(super::super::view(background(inputs), inputs), false, Callback::noop())))
}

/// A one-line summary of a step's picture. It lists the labels, the durations and options below the cluster, the emphasized parts of the
/// logs, and the step's annotations.
pub(super) fn drawn(cx: &ViewContext) -> String {
    let inputs = StageInputs::of(&cx.for_feature());
    let shown = stage_of(cx).replace("&#39;", "'");
    let place = |label: &label::Label| match (label.anchor.way(), label.anchor) {
        (Some([from, to]), _) => format!("{}->{}", text::endpoint(from), text::endpoint(to)),
        (None, label::Anchor::Client(client)) => text::endpoint(sim::Endpoint::Client(client)),
        (None, anchor) => text::servers(anchor.servers()),
    };
    let has_found_room =
        |label: &label::Label| label.forms.iter().any(|words| shown.contains(&format!("{words}</text>")));
    let labels = StageFocus::of(inputs).labels.into_iter().filter(has_found_room);
    let labels = labels.map(|label| format!("{} “{}{}”", place(&label), label.tone.sign(), label.forms[0]));
    let facts = focus::facts::of_step(inputs).into_iter().map(|fact| fact.words);
    let marks = Some(inputs.argument().in_words()).filter(|words| !words.is_empty());
    labels.chain(facts).chain(logs::emphasized(cx)).chain(marks).collect::<Vec<_>>().join(" | ")
}

/// Plays a scenario in a picture of laptop size, and calls `visit` with the text of each step. This includes the steps of the task's
/// solution, of the task's replay, and of the side runs for wrong answers.
pub(super) fn rehearse(text: &str, mut visit: impl FnMut(String, &ViewContext)) {
    let mut page = Page::new(&Options { text: Some(text.to_owned()), ..Options::default() }, 1, Vec::new());
    update(&mut page, Command::Stage(stage::Command::Resize(860, 380)));
    let mut seen = Vec::new();
    crate::features::tests::rehearse(&page, &mut |player| {
        let mut cx = page.view_context();
        cx.player = player;
        let here = player.current_line().filter(|_| player.is_at_step());
        // If a replay is offered at the end of a task, the replay's first step is already shown, so use the line of that step.
        let offer = player.whole_scenario().and_then(|whole| whole.lines.last()?.statement.block()?.first());
        let Some(line) = offer.filter(|_| player.replay_offer().is_some()).or(here) else { return };
        if !seen.contains(&line.number) {
            seen.push(line.number);
            visit(line.statement.to_string().split_whitespace().collect::<Vec<_>>().join(" "), &cx);
        }
    });
}

#[test]
#[ignore = "slow"]
fn each_step_of_each_lesson_draws_what_is_recorded() {
    /// How much of a step's text the snapshot records. The beginning of the text is enough to find the step in its lesson.
    const MAX_LETTERS: usize = 60;
    let mut record = String::new();
    for lesson in lessons::LESSONS {
        writeln!(record, "{}", lesson.name).unwrap();
        rehearse(lesson.text(), |step, cx| {
            let step: String = step.chars().take(MAX_LETTERS).collect();
            writeln!(record, "  {}\n{}", step.trim_end(), format!("      {}", drawn(cx)).trim_end()).unwrap();
        });
    }
    if std::env::var_os("RENEW").is_some() {
        std::fs::write(RECORD, &record).unwrap();
    }
    let recorded = std::fs::read_to_string(RECORD).unwrap();
    let difference = (1..).zip(recorded.lines().zip(record.lines())).find(|(_, (then, now))| then != now);
    assert_eq!((difference, recorded.lines().count()), (None, record.lines().count()));
}

/// Replaces every word of a sentence with “bla”, except the names that can affect the picture, such as S1 or AppendEntries. The manual
/// lists these names.
fn in_nonsense(sentence: &str) -> String {
    const NAMES: [&str; 8] =
        ["RequestVote", "AppendEntries", "InstallSnapshot", "TimeoutNow", "no-op", "C-old,new", "C-new", "="];
    let words: Vec<&str> = sentence.split(' ').collect();
    let bare = |place: usize| {
        let word = words.get(place).copied().unwrap_or_default();
        word.trim_matches(|sign: char| ".,:;?!()“”".contains(sign)).trim_end_matches("'s")
    };
    let is_number = |place| bare(place).parse::<i64>().is_ok();
    let is_name = |place: usize| match bare(place) {
        "entry" | "Entry" | "entries" | "Entries" | "client" | "Client" => is_number(place + 1),
        "and" | "to" => is_number(place.wrapping_sub(1)) && is_number(place + 1),
        word => {
            word.contains(|letter: char| letter.is_ascii_digit())
                || NAMES.contains(&word)
                || Variable::named(word).is_some()
                || bare(place + 1) == "="
        }
    };
    (0..words.len())
        .map(|place| if is_name(place) { words[place] } else { "bla" })
        .collect::<Vec<_>>()
        .join(" ")
}

fn reworded(text: &str) -> String {
    let reword = |line: &str| {
        let verb =
            ["say ", "ask ", "reply right: "].into_iter().find(|verb| line.trim_start().starts_with(verb));
        verb.map_or_else(
            || line.to_owned(),
            |verb| verb.to_owned() + &in_nonsense(&line.trim_start()[verb.len()..]),
        )
    };
    text.lines().map(|line| reword(line) + "\n").collect()
}

fn assert_that_words_choose_no_picture(lessons: impl Iterator<Item = &'static lessons::Lesson>) {
    for lesson in lessons {
        let pictures = |text: &str| {
            let mut pictures = Vec::new();
            rehearse(text, |_, cx| {
                pictures.push((drawn(cx), stage_of(cx), render(logs::draw(cx, &Callback::noop()))))
            });
            pictures
        };
        // Append a comment line, so that the player doesn't recognize the English text as a built-in lesson. The player doesn't recognize
        // the reworded text either, so both texts are treated alike.
        let (english, nonsense) =
            (pictures(&format!("{}\n# A copy\n", lesson.text())), pictures(&reworded(lesson.text())));
        assert_eq!(english.len(), nonsense.len(), "{}", lesson.name);
        for (english, nonsense) in english.iter().zip(&nonsense) {
            assert_eq!(english.0, nonsense.0, "{}", lesson.name);
            assert!(english == nonsense, "{}: {}", lesson.name, english.0);
        }
    }
}

#[test]
fn only_exact_names_survive_the_rewording() {
    let sentence =
        "S2's commitIndex is low, as the leader sent entries 2 and 3, with x = 1, to S3 and lost the vote.";
    assert_eq!(
        in_nonsense(sentence),
        "S2's commitIndex bla bla bla bla bla bla entries 2 and 3, bla x = 1, bla S3 bla bla bla bla"
    );
}

#[test]
#[ignore = "slow"]
fn some_lessons_draw_the_same_pictures_when_all_their_other_words_are_replaced() {
    assert_that_words_choose_no_picture(lessons::LESSONS.iter().step_by(12));
}

#[test]
#[ignore = "slow"]
fn sweep_every_lesson_draws_the_same_pictures_when_all_its_other_words_are_replaced() {
    assert_that_words_choose_no_picture(lessons::LESSONS.iter());
}

/// For each server's configuration, whether `servers` are a majority of its voters. A joint configuration gives two results, one for the
/// old voters and one for the new.
fn verdicts(servers: ServerSet, world: &World) -> Vec<bool> {
    let more_than_half = |voters: ServerSet| 2 * servers.intersection(voters).len() > voters.len();
    let lists = world.hosts().iter().flat_map(|host| [host.membership().voters, host.membership().outgoing]);
    lists.filter(|voters| !voters.is_empty()).map(more_than_half).collect()
}

fn kinds(argument: &Argument) -> usize {
    let has = [
        !argument.groups.is_empty(),
        argument.comparison.is_some(),
        argument.values.is_some(),
        !argument.ghosts.is_empty(),
    ];
    has.into_iter().filter(|has| *has).count()
}

#[test]
#[ignore = "slow"]
fn each_step_of_each_lesson_has_one_kind_of_mark_and_true_signs_and_gets_no_warning() {
    let mut faults = Vec::new();
    let mut signs = [0, 0];
    for lesson in lessons::LESSONS {
        let warnings = experiment::focus_warnings(lesson.text());
        faults.extend(warnings.iter().map(|warning| format!("{}: {warning}", lesson.name)));
        rehearse(lesson.text(), |step, cx| {
            let argument = cx.player.argument();
            let mut fault = |what: &str| faults.push(format!("{}: {what} at “{step}”", lesson.name));
            if kinds(&argument) > 1 {
                fault("two kinds of mark");
            }
            let shown = stage_of(cx).replace("&#39;", "'");
            for group in &argument.groups {
                if group.words.first().is_some_and(|words| !shown.contains(&format!("{words}</text>"))) {
                    fault("a group's label has no room");
                }
                let Some(is_majority) = group.is_majority else { continue };
                signs[usize::from(is_majority)] += 1;
                let by_dots = group
                    .dots
                    .is_none_or(|(some, all)| some == group.counted.len() && is_majority == (2 * some > all));
                if !by_dots || !verdicts(group.counted, cx.player.world()).contains(&is_majority) {
                    fault("a wrong sign");
                }
            }
        });
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
    assert!(signs.iter().all(|count| *count > 20), "{signs:?}");
}
