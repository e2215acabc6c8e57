//! Tests that an author's `# focus` comments, summary and language are preserved by every way of sharing.

use super::*;
use crate::features::lesson::question;
use crate::features::tests::inventing::read_until;
use crate::features::tests::texts;
use crate::prerender::render;

const LESSON: &str = "\
# Wer darf gewinnen?
servers 3
# focus word yes: Ja
# focus word no: Nein
# focus word wrong: Leider nicht.
# focus word answer: Die Antwort ist {answer}.
# focus word said: Ihre Antwort: {answer}.
state S1 S2 term 1 log 1
say Zwei haben den Eintrag.
# focus group has entry 1: ✓ {count} haben ihn
timeout S3
ask Stimmt S2 für S3?
# focus S3->S2: Stimme für mich?
wait 45ms
decide S2 vote S3
say S2 lehnt ab.
# focus compare last S3 S2: Zu kurz
# Now you know: Nur ein Server mit allen Einträgen gewinnt.
";

const LABELS: [&str; 3] = ["2 of 3 haben ihn", "Stimme für mich?", "Zu kurz"];

fn opened(text: &str) -> Page {
    let mut page = visit("");
    update(&mut page, lesson::Command::OpenText(text.to_owned()));
    page
}

fn assert_has_focus_and_summary(page: &Page) {
    let mut labels = String::new();
    crate::features::tests::rehearse(page, &mut |player| {
        labels += &player.argument().in_words();
        labels.extend(player.named().callouts.into_iter().map(|callout| callout.label.words));
    });
    assert!(LABELS.iter().all(|label| labels.contains(label)), "{labels}");
    assert_eq!(
        lessons::known(page.player.reading().text().unwrap()),
        "Nur ein Server mit allen Einträgen gewinnt."
    );
    assert_eq!(page.player.own_word(scenario::focus::Word::Yes), Some("Ja"));
}

#[test]
fn links_files_and_embeds_keep_the_focus_and_the_summary_and_so_do_links_to_those() {
    let author = opened(LESSON);
    let session = author.screen.session(&author.player).unwrap();
    let (view, scenario) = session.split_once("[scenario]").unwrap();
    assert!(
        view.contains("\nfocus 1 group has entry 1") && !scenario.contains("focus"),
        "older kits skip unknown lines of the view"
    );
    for source in [SessionSource::Link, SessionSource::File, SessionSource::HostPage] {
        let reader = open(source, session.clone());
        assert_has_focus_and_summary(&reader);
        assert_has_focus_and_summary(&open(source, reader.screen.session(&reader.player).unwrap()));
    }
}

#[test]
fn a_link_to_a_task_lacks_the_comments_of_its_solution() {
    let page = opened(
        "servers 3\nsay Go.\n# focus S1: Open\ngoal a leader\nsolution\nelect S2\nsay Done.\n# focus S2: Secret",
    );
    let session = page.screen.session(&page.player).unwrap();
    assert!(session.contains("Open") && !session.contains("Secret"), "{session}");
}

#[test]
fn a_figure_keeps_the_focus_and_the_summary_and_adds_no_caption() {
    let mut page = figure_of(LESSON);
    assert_eq!(captions(&mut page), ["Zwei haben den Eintrag.", "", "S2 lehnt ab."]);
    let sheet = render(outputs::Outputs::default().sheet(editor(&mut page)).draw());
    assert!(LABELS.iter().all(|label| sheet.contains(label)), "{sheet}");
    assert_has_focus_and_summary(&follow_link(&mut page));
    assert_has_focus_and_summary(&opened(&editor(&mut page).text()));
}

#[test]
fn a_verdict_has_only_the_words_of_its_author() {
    let mut page = opened(LESSON);
    read_until(&mut page, Player::waits_for_answer);
    assert_eq!(question::labels(&page.player, &page.player.open_question().unwrap()), ["Ja", "Nein"]);
    update(&mut page, lesson::Command::Answer(scenario::QuizAnswer::Yes));
    read_until(&mut page, Player::is_at_decision);
    let quiz = page.player.quiz().unwrap();
    let verdict = texts(question::verdict(&page.player, &quiz)).join(" ");
    assert_eq!(verdict, "Leider nicht. Die Antwort ist “Nein”. Ihre Antwort: “Ja”.");
    assert!(question::rule(&page.player, &quiz).is_none());
}

#[test]
fn a_draft_survives_when_its_lesson_gains_a_step() {
    let mut page = visit("scenario=log-figure-8");
    update(&mut page, Do::Open);
    update(&mut page, reword(2, "My own words."));
    let (stops, figure) = (editor(&mut page).recording.stops.len(), editor(&mut page).figure.clone());
    // Simulate a draft from an older version of the lesson, which had one step fewer before its last step.
    let last = figure.steps.iter().filter_map(|step| step.stop).max().unwrap();
    let older = |line: &String| {
        let line = line.replace(&format!("log-figure-8/{stops} "), &format!("log-figure-8/{} ", stops - 1));
        line.replace(&format!(" reworded {last} "), &format!(" reworded {} ", last - 1))
    };
    let draft: Vec<String> = page.state_mut::<State>().draft.iter().map(older).collect();
    assert_ne!(draft, page.state_mut::<State>().draft);
    let reopened = Editor::open_at_once(&page.player, &draft).unwrap().figure;
    let captions = |figure: &model::Figure| {
        Vec::from_iter(figure.steps.iter().map(|step| (step.moment, step.caption.clone())))
    };
    assert_eq!(captions(&reopened), captions(&figure));
    assert_eq!(reopened.steps[2].stop, figure.steps[2].stop);
}

#[test]
fn the_editor_warns_of_a_mistake_in_a_comment_and_runs_the_text_anyway() {
    use crate::features::scenarios;
    let mut page = visit("");
    update(
        &mut page,
        scenarios::Command::Write("servers 3\nsay Look.\n# focus S7 entry 9\n# fokus S1".to_owned()),
    );
    let panel = texts(page.view_context().feature_view(LazyFeature::Scenarios, &Callback::noop())).join(" ");
    assert!(panel.contains("line 3 warning: there is no S7 at this step"), "{panel}");
    assert!(panel.contains("line 4 warning: this comment is ignored; did you mean “# focus”?"), "{panel}");
    update(&mut page, scenarios::Command::Run);
    assert!(page.player.has_scenario() && page.player.run.failures().is_empty());
}

#[test]
fn a_scenario_with_more_steps_than_a_figure_is_refused_without_being_recorded() {
    for (steps, is_refused) in [(26, false), (27, true)] {
        let mut page = opened(&format!("servers 1\n{}", "say A step.\nwait 1ms\n".repeat(steps)));
        update(&mut page, Command::Open);
        assert_eq!(
            crate::features::tests::last_seat::shown(&page).contains("and this scenario has more"),
            is_refused
        );
    }
}
