//! The current step of the lesson, and how the lesson has ended.

use check::Verdict;
use lessons::Lesson;
use player::broken;
use scenario::{Line, flaw_does};

use crate::features::prelude::*;
use crate::features::shared::draw::choice;
use crate::features::{lesson, scenarios};
use crate::ui::announcement::subject;
use crate::words::{Explained, marked_in, unmarked};

/// The message for a reader whose changes to the cluster keep the lesson from continuing.
pub(crate) const OFF_COURSE: &str = translatable(
    "You changed the cluster, so the lesson can't continue. Choose Next to go on without your changes.",
);

/// One result of a scenario: a symbol (✓ for success, ✕ for failure, ⚠ for a warning, · for anything else), the text, and the number of the
/// scenario line that the result refers to. The number is 0 if there is no such line.
type Conclusion = (char, String, u32);

/// Draws a note that says how this lesson breaks Raft on purpose, so that no reader mistakes the behavior for real Raft.
pub(crate) fn flaws(cx: &ViewContext) -> Html {
    // Hide the note from screen readers while a question is open, so that the answers directly follow the question.
    let hidden = cx.player.waits_for_answer().then_some("true");
    let note = |words| html! { <p class="flawed" data-say={subject(cx.player, "flaws")} aria-hidden={hidden}>{ words }</p> };
    flaws_in_words(cx).map(note).unwrap_or_default()
}

fn flaws_in_words(cx: &ViewContext) -> Option<String> {
    let world = cx.player.world();
    let does: Vec<&str> = world.setup().flaws().iter().map(|flaw| translated(flaw_does(flaw))).collect();
    if does.is_empty() {
        return None;
    }
    let flawed =
        world.servers_where(&|host| world.setup().of(host.id()).config.flaws.iter().next().is_some());
    Some(if flawed == player::servers::all_servers(world) {
        tr!("In this lesson, Raft is wrong on purpose: {}.", does.join(translated("; ")))
    } else {
        tr!("In this lesson, Raft is wrong on purpose, but only on {}.", text::servers(flawed))
    })
}

/// Whether to show the note about the lesson's deliberate bugs. Lessons for beginners have no such note: their readers don't know Raft yet,
/// so the lesson's text describes the servers' behavior instead. Lessons in which the reader breaks a rule have no note either.
pub(crate) fn names_flaws(cx: &ViewContext) -> bool {
    cx.screen.detail(cx.player) != Detail::Values
        && cx.player.shows.flaws
        && !cx.player.has_own_buttons()
        && !cx.player.has_decisions()
}

/// The text of the current step.
pub(crate) fn said(player: &Player) -> String {
    let text = player.sentence().and_then(|index| player.sentences().nth(index));
    text.map_or_else(|| intro(player), |(_, text)| lesson_line(text.as_str()))
}

/// The scenario line that holds the previous step.
pub(crate) fn line_before(player: &Player) -> Option<&Line> {
    let (here, _) = player.sentences().nth(player.sentence()?)?;
    player.stops().take_while(|line| line.number < here).last()
}

/// The text of the step before the current question, if that text sets up the question.
pub(crate) fn premise(player: &Player) -> Option<&str> {
    // When the reader plays the role of a server, the run may have advanced since the previous step. That step's text then no longer
    // describes the situation that the question is about.
    let is_same_time = player.step_before(&player.run).is_some_and(|step| step.at == player.world().now());
    let is_current = player.you().is_none() || player.follows_sentence_here() || is_same_time;
    Some(line_before(player).filter(|_| player.is_at_question() && is_current)?.statement.prose()?.as_str())
}

/// Draws an overlay that briefly blocks the main button whenever there is new text, so that a double tap doesn't skip that text. The first
/// step of a visit has no overlay, because its text isn't new: the prerendered page already shows that text, and the app can replace
/// that page at any moment.
pub(crate) fn shield(cx: &FeatureContext<super::State>) -> Option<Html> {
    let player = cx.player;
    let is_decided = player.quiz().is_some_and(|quiz| quiz.stage == player::QuizStage::Decided);
    let is_last_hint = player.hint().is_some() && !player.has_hint_left();
    let key = format!("{} {} {is_decided} {is_last_hint}", player.runs(), player.sentence()?);
    let is_first = player.sentence() == Some(0) && cx.state.first_run.is_none_or(|run| run == player.runs());
    (!is_first || is_last_hint).then(|| html! { <i {key} class="shield" /> })
}

/// The text before the first step.
fn intro(player: &Player) -> String {
    match player.reading().about() {
        // Show only the lesson's title, because its description would give away the answers to its questions.
        _ if player.shows.to_class || player.current_lesson().is_some() && !player.shows.host_panels => {
            lesson_line(player.scenario_title().unwrap_or_default())
        }
        "" if player.is_over() => tr!("The scenario has ended."),
        "" => tr!("Choose Next to begin."),
        about => lesson_line(about),
    }
}

/// The results of a finished scenario. The failures come first. If there are none, a success message takes their place, and names any
/// guarantees that were broken on purpose. Warnings and goals follow.
fn conclusions(player: &Player) -> Vec<Conclusion> {
    let (experiment, line) = (&player.run, |line| player.line_in_text(line));
    let (director, violations) = (experiment.director(), experiment.judges().violations());
    let failures = experiment.failures().into_iter();
    let failures = failures.map(|failure| ('✕', text::capitalize(&failure.message), line(failure.line)));
    let mut conclusions: Vec<Conclusion> = failures.collect();
    let is_missed = director.goals().iter().any(|goal| !goal.reached);
    if conclusions.is_empty() && !is_missed && (player.has_expectations() || !violations.is_empty()) {
        conclusions.push(match player.prediction_score() {
            (right, all) if right < all => ('·', tr!("You got {right} of {all} predictions right."), 0),
            _ => ('✓', success(violations), 0),
        });
    }
    conclusions.extend(director.warnings().map(|warning| ('⚠', warning.message.clone(), line(warning.line))));
    conclusions.extend(director.goals().iter().map(|goal| {
        let (symbol, words) = match goal.reached {
            true if player.shows_solution() => ('·', translated("The solution reached the goal")),
            true => ('✓', translated("Goal reached")),
            false => ('·', translated("Goal not reached yet")),
        };
        (symbol, words.to_owned(), line(goal.line))
    }));
    conclusions
}

fn success(violations: &[Verdict]) -> String {
    let name =
        |(index, _): (usize, usize)| violations.get(index).map(|first| translated(first.property.name()));
    let broken: Vec<&str> = broken(violations).into_iter().filter_map(name).collect();
    match &broken[..] {
        [] => tr!("Everything went as predicted."),
        broken => tr!("As predicted, the run broke {}.", language::list(broken)),
    }
}

/// A piece of lesson text, with the settings that decide which of its words are marked as glossary terms.
#[derive(PartialEq)]
pub(crate) struct Prose {
    text: String,
    lesson: Option<&'static Lesson>,
    /// Whether glossary terms are marked. Beginners get no glossary, because its explanations use words that they don't know yet.
    has_glossary: bool,
}

impl Prose {
    pub(crate) fn of(cx: &ViewContext, text: String) -> Prose {
        let has_glossary = cx.screen.detail(cx.player) != Detail::Values;
        Prose { text, lesson: cx.player.current_lesson(), has_glossary }
    }

    /// Draws the text. The caller must wrap the result in [`Explained`].
    pub(crate) fn draw(&self) -> Html {
        if self.has_glossary { marked_in(self.lesson, &self.text) } else { unmarked(&self.text) }
    }
}

/// The sentence of the step.
pub(crate) fn sentence(text: &Prose) -> Html {
    html! { <Explained><p class="sentence" data-sentence="">{ text.draw() }</p></Explained> }
}

/// What a screen reader says before the text of a step: its number, and at the first step also the title of the lesson.
pub(crate) fn heading(player: &Player, phase: Phase) -> String {
    let Some(index) = player.sentence() else { return String::new() };
    if matches!(phase, Phase::Detour | Phase::Refuted) {
        return tr!("What happens next") + translated(": ");
    }
    if player.is_review() {
        return as_sentence(translated("Review question"));
    }
    let here = index + 1;
    let count = player.sentences().count();
    let title = player.scenario_title().filter(|_| index == 0).map(|title| as_sentence(&lesson_line(title)));
    title.unwrap_or_default() + &as_sentence(&tr!("Step {here} of {count}"))
}

/// Turns text into a sentence: adds a full stop unless it already ends with punctuation, and then a space for the next sentence.
pub(crate) fn as_sentence(words: &str) -> String {
    let has_end = words.is_empty() || words.ends_with(['.', '?', '!', '。', '？', '！']);
    words.to_owned() + if has_end { language::gap() } else { translated(". ") }
}

/// Draws the lesson's progress: a segment for each step, a dot for the end, and a label such as *Step 2 of 7*. While the tools are open, it
/// also draws the auto-play switch.
pub(crate) fn position(cx: &ViewContext, phase: Phase, on: &Callback<Command>) -> Html {
    let (here, count) = (cx.player.sentence().map_or(0, |index| index + 1), cx.player.sentences().count());
    let is_on = cx.player.reading().is_auto_playing();
    let auto_play = if is_on { lesson::Command::StopAutoPlay } else { lesson::Command::StartAutoPlay };
    let is_at_end = phase == Phase::Finished;
    let is_crowded = matches!(phase, Phase::Asked | Phase::Task);
    let note = if is_crowded && names_flaws(cx) { flaws_in_words(cx) } else { None };
    let label = match phase {
        Phase::Detour | Phase::Refuted => tr!("What happens next"),
        Phase::Replaying => tr!("With the rule"),
        _ if cx.player.is_review() => tr!("Review"),
        Phase::Finished => tr!("The end"),
        Phase::Reading
        | Phase::Asked
        | Phase::Answered
        | Phase::OffCourse
        | Phase::Task
        | Phase::Failed
        | Phase::Solved => {
            if here == 0 {
                text::steps(count as u64)
            } else {
                tr!("Step {here} of {count}")
            }
        }
    };
    html! {
        <div class="lesson-top">
            if let Some(title) = note {
                <p class="short-note" {title}>{ translated("Raft is wrong on purpose here") }</p>
            }
            if 1 < count {
                <small>{ label }</small>
                <span class="dots" aria-hidden="true">
                    for number in 1..=count {
                        <i class={classes!((number <= here).then_some("past"), (number == here + 1 && cx.player.is_playing()).then_some("coming-up"))} />
                    }
                    <i class={classes!("goal", is_at_end.then_some("past"))} />
                </span>
            }
            if cx.screen.detail(cx.player) == Detail::Tools {
                { choice(auto_play, is_on, on) }
            }
        </div>
    }
}

/// Draws the results of a finished scenario. The built-in lessons describe their own outcome, so they show only the main result, and only
/// while the tools are open.
pub(crate) fn results(cx: &ViewContext, on: &Callback<Command>) -> Html {
    let mut conclusions = conclusions(cx.player);
    if cx.player.current_lesson().is_some() || cx.player.practice().is_some() {
        conclusions.truncate(usize::from(cx.screen.detail(cx.player) == Detail::Tools));
    }
    // If the run was generated by *Draw your own logs*, its `expect` lines only verify the answer that the page computed. The visitor
    // predicted nothing, so don't report a success.
    if cx.player.origin().is_drawn_logs() {
        conclusions.retain(|(symbol, ..)| *symbol != '✓');
    }
    conclusions.iter().map(|conclusion| draw_conclusion(cx, conclusion, on)).collect()
}

fn draw_conclusion(cx: &ViewContext, (symbol, words, line): &Conclusion, on: &Callback<Command>) -> Html {
    let control = Command::Scenarios(scenarios::Command::ToLine(*line));
    html! {
        <p class={match symbol { '✓' => "safe", '✕' => "broken", _ => "" }}>
            { unmarked(&format!("{symbol} {words}")) }
            if *line != 0 && cx.screen.panels.shows(Panel::Tab(Tab::Scenario)) {
                { " " }
                <button type="button" class="small" data-control={control.id()}
                    title={translated(control.control().name)} onclick={click(control, on)}>
                    { tr!("line {line}") }
                </button>
            }
        </p>
    }
}

#[cfg(test)]
mod tests {
    use player::Place;
    use scenario::QuizAnswer;

    use super::*;
    use crate::features::shared::options::Options;
    use crate::features::{Page, time};

    fn act(page: &mut Page, action: impl Into<Command>) {
        page.update(action, &mut Vec::new());
    }

    /// Runs a scenario text to its end with *Next*, and returns its results.
    fn conclusions_of(text: &str) -> Vec<String> {
        let mut page = Page::new(&Options::default(), 1, Vec::new());
        act(&mut page, scenarios::Command::Type(text.to_owned()));
        act(&mut page, scenarios::Command::Run);
        for _ in 0..1_000 {
            if !page.player.has_next_step() {
                break;
            }
            act(&mut page, lesson::Command::Next);
        }
        conclusions(&page.player).into_iter().map(|(symbol, words, _)| format!("{symbol} {words}")).collect()
    }

    #[test]
    fn the_end_of_a_scenario_shows_its_results() {
        assert_eq!(
            conclusions_of("servers 3\ngoal S1 leads\nelect S1\nexpect S1 leads"),
            ["✓ Everything went as predicted.", "✓ Goal reached"]
        );
        assert_eq!(
            conclusions_of("servers 3\ngoal S2 leads\nelect S1\nexpect S2 leads"),
            ["✕ Expected S2 leads, but S2 is a follower in term 1", "· Goal not reached yet"]
        );
        assert_eq!(conclusions_of("servers 3\ngoal S2 leads\nelect S1"), ["· Goal not reached yet"]);
        assert_eq!(conclusions_of("servers 3\nelect S1\nsay It leads"), [""; 0], "nothing was expected");
        let broken = include_str!("../../../scenarios/regressions/forgotten-vote.raft");
        assert_eq!(conclusions_of(broken), ["✓ As predicted, the run broke Durability and Election Safety."]);
    }

    #[test]
    fn after_a_wrong_answer_not_everything_was_predicted() {
        let text = "servers 3\nask Will S1 lead?\nelect S1\ndecide S1 leads\nexpect S1 leads\nsay It leads.";
        for (answer, conclusion) in [
            (lesson::Command::Answer(QuizAnswer::Yes), "Everything went as predicted."),
            (lesson::Command::Answer(QuizAnswer::No), "You got 0 of 1 predictions right."),
            (lesson::Command::ShowMe, "You got 0 of 1 predictions right."),
        ] {
            let mut page = Page::new(&Options::default(), 1, Vec::new());
            act(&mut page, lesson::Command::OpenText(text.to_owned()));
            act(&mut page, lesson::Command::Next);
            act(&mut page, answer);
            while page.player.has_next_step() || !page.player.is_over() {
                act(&mut page, lesson::Command::Next);
                page.update(Command::Time(time::Command::Pass(100_000)), &mut Vec::new());
            }
            assert_eq!(conclusions(&page.player)[0].1, conclusion);
        }
    }

    #[test]
    fn a_scenario_without_text_leaves_the_space_to_the_caption() {
        let check = |text: &str, expected| {
            let mut options = Options { start: Some(Place::Start), ..Options::default() };
            options.text = Some(text.to_owned());
            let mut page = Page::new(&options, 1, Vec::new());
            assert!(page.player.has_words(), "it is yet to come: {text}");
            while page.player.has_next_step() {
                act(&mut page, lesson::Command::Next);
            }
            assert_eq!(page.player.has_words(), expected, "{text}");
        };
        check("servers 3\nelect S1\n", false);
        check("servers 3\nelect S1\nsay It leads\n", true);
        check("servers 3\nelect S1\nexpect S1 leads\n", true);
        check("servers 3\nelect S1\nexpect S2 leads\n", true);
    }

    #[test]
    fn free_play_has_no_steps() {
        let page = Page::new(&Options::default(), 1, Vec::new());
        assert_eq!(page.availability(&Command::Lesson(lesson::Command::Next)), Availability::Hidden);
        assert_eq!(page.availability(&Command::Lesson(lesson::Command::Back)), Availability::Hidden);
    }
}
