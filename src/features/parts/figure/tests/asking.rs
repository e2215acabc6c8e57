//! Tests for questions that the author writes or rewords.

use super::*;
use crate::prerender::render;
use own_question::{ALWAYS, OWN};

pub(super) fn ask_own(page: &mut Page, step: usize, answers: &[&str], right: usize) {
    let answers = answers.iter().enumerate().map(|(index, words)| Edit::Answer(index, (*words).to_owned()));
    let others = [Edit::Ask(OWN.to_owned()), Edit::Question("Why?".to_owned()), Edit::MarkRight(right)];
    for edit in others.into_iter().chain(answers) {
        update(page, Do::Edit(step, edit));
    }
}

fn edited_again(page: &mut Page) -> model::Figure {
    let mut reader = follow_link(page);
    update(&mut reader, Do::Open);
    editor(&mut reader).figure.clone()
}

#[test]
fn a_ready_question_keeps_the_answer_of_the_run_when_it_is_reworded() {
    let mut page = lost_write(100);
    let is_it = |question: &&questions::Question| question.answer == "Overwritten";
    let (step, question) = editor(&mut page)
        .facts
        .iter()
        .enumerate()
        .find_map(|(step, facts)| Some((step, facts.questions.iter().find(is_it)?.clone())))
        .unwrap();
    update(&mut page, ask(step, &question.key));
    update(&mut page, Do::Edit(step, Edit::Question("And the first write?".to_owned())));
    let text = editor(&mut page).text();
    assert!(text.contains("right: It was never committed") && !text.contains(ALWAYS), "{text}");
    assert_eq!(
        edited_again(&mut page).steps[step].wordings,
        [(question.key, "And the first write?".to_owned())]
    );
}

#[test]
#[ignore = "slow"]
fn an_own_question_with_any_text_survives_a_reload_and_its_link_at_any_step() {
    const ANSWERS: [&str; 8] =
        ["</script> & <!--", "a: b：c", "# one #2", "领导者", "crash S1; decide", "0", "yes", "\"'"];
    let last = captions(&mut lost_write(100)).len() - 1;
    for (step, count) in [(0, 2), (2, 4), (last, 8)] {
        let mut page = lost_write(100);
        ask_own(&mut page, step, &ANSWERS[..count], count - 1);
        update(&mut page, Do::Edit(step, Edit::Reason("Because: §5.4 <b>".to_owned())));
        let typed = editor(&mut page).figure.steps[step].own.clone();
        assert_eq!(editor(&mut reload(&page)).figure.steps[step].own_question(), Some(&typed));
        assert_eq!(edited_again(&mut page).steps[step].own_question(), Some(&typed));
        let original = page.player.run.clone();
        assert_eq!(check_figure(&mut page, original), 1);
    }
}

#[test]
fn an_unfinished_question_says_what_it_lacks_and_stays_when_another_is_chosen() {
    let mut page = lost_write(100);
    ask_own(&mut page, 1, &["One", "", "Three"], 1);
    update(&mut page, Do::Link(false));
    assert!(page.player.notices.list()[0].text.contains("step (b) isn't finished. Mark the right answer"));
    assert!(!page.screen.has_any_dialog());
    for edit in [Edit::AskNothing, Edit::Ask(OWN.to_owned()), Edit::MarkRight(2)] {
        update(&mut page, Do::Edit(1, edit));
    }
    let own = edited_again(&mut page).steps[1].own.clone();
    assert_eq!((own.answers, own.right), (vec!["One".to_owned(), "Three".to_owned()], Some(1)));
}

#[test]
fn the_picture_of_a_question_is_the_same_whichever_answer_is_right() {
    let [one, other] = [0, 1].map(|right| {
        let mut page = lost_write(100);
        ask_own(&mut page, 1, &["Too few", "Too old"], right);
        render(outputs::Outputs::default().sheet(editor(&mut page)).draw())
    });
    assert!(one == other && one.contains("Why?") && one.contains("B. Too old"));
}

#[test]
fn a_question_from_the_lab_comes_along_with_the_answer_of_its_run() {
    let mut page = figure_of(
        "elect S1\nask Why?\nchoice S1 term 99: Luck\nchoice S1 leads: Votes\nreply right: Three.\ndecide\nsay End.",
    );
    let own = editor(&mut page).figure.steps[0].own_question().unwrap().complete().unwrap();
    assert_eq!([own.text, own.answer, own.reason], ["Why?", "Votes", "Three."]);
}

#[test]
fn no_lesson_has_an_answer_of_its_authors() {
    assert!(lessons::LESSONS.iter().all(|lesson| !lesson.text().contains(ALWAYS)));
}

#[test]
fn no_reason_of_raft_is_given_while_one_server_lacks_a_rule() {
    let mut page = figure_of(
        "elect S1\nwait 100ms\nflaw S1 commit-without-quorum\npartition S1\nrequest C11 S1 set x 7\nwait 60ms",
    );
    assert!(captions(&mut page)[0].starts_with("This run switches off a Raft rule on S1: a leader commits"));
    let step = editor(&mut page)
        .facts
        .iter()
        .position(|facts| facts.questions.iter().any(|question| question.answer == "Committed"))
        .unwrap();
    update(&mut page, ask(step, "write-1"));
    let text = editor(&mut page).text();
    assert!(text.contains("What becomes of") && !text.contains("right:"), "{text}");
}

#[test]
fn the_feedback_on_a_wrong_answer_stays_with_that_answer() {
    let mut page = visit("");
    let text = "servers 3\nelect S1\nsay S1 leads.\nask Does S2 lead?\nreply yes: It has only voted.\ndecide S2 leads\nsay No.\n";
    page.change(|player| player.begin_text(text)).unwrap();
    update(&mut page, Do::Open);
    let reply_to = |page: &mut Page, choice| {
        let question = Scenario::parse(&editor(page).text()).unwrap().questions().next().unwrap();
        question.reply_to(QuizAnswer::Choice(choice)).map(|reply| reply.as_str().to_owned())
    };
    assert_eq!(reply_to(&mut page, 0).as_deref(), Some("It has only voted."));
    for (index, words) in [(0, "Perhaps"), (2, "Yes")] {
        update(&mut page, Do::Edit(0, Edit::Answer(index, words.to_owned())));
    }
    assert_eq!(reply_to(&mut page, 0), None);
    assert_eq!(reply_to(&mut page, 2).as_deref(), Some("It has only voted."));
}
