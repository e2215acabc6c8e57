//! A lesson as text. The text is recorded by playing the lesson, so it always matches what the playground shows.

use language::{gap, lesson_line, tr, translated};
use lessons::{LESSONS, Lesson};
use player::{Quiz, QuizStage};
use yew::prelude::*;

use super::{Site, picture};
use crate::features::lesson::{question, step};
use crate::features::prelude::{Mode, Phase};
use crate::features::shared::draw::translation;
use crate::features::shared::library_page::LibraryPage;
use crate::features::shared::route::Route;
use crate::features::{Page, lesson, logs, stage, time};

/// The text of a lesson, split into parts. Every part except the last ends with a question or a task, and the next part has the answer.
pub(super) struct Transcript {
    pub(super) parts: Vec<Vec<Html>>,
    first_step: String,
}

/// Which moments get a picture.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Pictures {
    /// The first and last moments, and each question and answer. Having few pictures saves paper when printing.
    Few,
    /// A picture at each step at which a log or the leader has changed, in addition to those of `Few`.
    OfEachChange,
}

/// Returns the search engine description and the HTML text for a lesson's page.
pub(super) fn page(lesson: &'static Lesson, site: &Site) -> (String, Html) {
    let Transcript { parts, first_step } = Transcript::of(lesson, site, Pictures::OfEachChange);
    let fold = |rest: Option<Html>, part: Vec<Html>| {
        let rest = rest.map(
            |rest| html! { <details><summary>{ translated("Show the answer, and read on") }</summary>{ rest }</details> },
        );
        Some(html! { <>{ for part }{ rest }</> })
    };
    let neighbor = |words: &str, lesson: &'static Lesson| {
        site.link(
            &Route::Lesson(lesson).path(),
            html! { <><small>{ words }</small>{ " " }{ lesson_line(lesson.title()) }</> },
        )
    };
    let previous = LESSONS.iter().take_while(|other| *other != lesson).last();
    let chapter = lesson.chapter().map(|chapter| {
        let name = tr!("Chapter {}: {}", chapter.number, translated(chapter.title()));
        site.link(&Route::Library(LibraryPage::Chapter(chapter)).path(), name)
    });
    let text = html! {
        <>
            <p class="above">{ chapter }{ translated(" · The lesson as text") }</p>
            <h2 class="title">{ lesson_line(lesson.title()) }</h2>
            { parts.into_iter().rev().fold(None, fold) }
            <nav class="neighbors" aria-label={translated("Lessons")}>
                { previous.map(|lesson| neighbor(translated("Previous lesson"), lesson)) }
                { lesson.next().map(|lesson| neighbor(translated("Next lesson"), lesson)) }
            </nav>
            { site.more() }
            { translation(&site.root) }
        </>
    };
    (
        tr!(
            "{} Raft explained step by step, in a cluster that you control.",
            lesson.preview().unwrap_or(first_step)
        ),
        text,
    )
}

impl Transcript {
    pub(super) fn of(lesson: &'static Lesson, site: &Site, pictures: Pictures) -> Transcript {
        let mut page = picture::visit(Route::Lesson(lesson), &site.root);
        let height = if page.player.is_for_beginners() { 400 } else { 300 };
        page.update(stage::Command::Resize(420, height), &mut Vec::new());
        let has_values = page.screen.plan.as_ref().is_some_and(|plan| plan.logs.has_values);
        page.update(logs::Command::Resize(logs::Room::of_text(has_values)), &mut Vec::new());
        let mut reader = Reader {
            parts: vec![Vec::new()],
            site,
            pictures,
            sentence: None,
            asked: None,
            drawn: None,
            ends_with_picture: false,
        };
        let first_step = step::said(&page.player);
        loop {
            reader.read(&page);
            let commands: &[_] = match () {
                () if page.screen.mode(&page.player) == Mode::Lesson(Phase::Task)
                    && page.player.has_solution() =>
                {
                    reader.set_task(&mut page);
                    &[lesson::Command::ShowMe]
                }
                () if page.player.waits_for_answer() => &[lesson::Command::ShowMe],
                () if page.player.has_next_step() => &[lesson::Command::Next],
                () => break,
            };
            play(&mut page, commands);
        }
        // If the transcript still has a question without an answer, the answer was only revealed by the lesson's task. Add that answer
        // here.
        if let Some(question) = reader.asked.and_then(|line| page.player.run.director().question_of(line)) {
            reader.add(answer(&page, &Quiz { question, stage: QuizStage::Decided, given: None }));
        }
        reader.draw(&page);
        if let Some(offer) = page.player.replay_offer() {
            reader.add(html! { <p>{ offer }</p> });
            reader.sentence = Some(0);
            loop {
                play(&mut page, &[lesson::Command::Next]);
                if let Some(sentence) = page.player.turning_point().map(|point| &point.sentence) {
                    reader.add(html! { <p>{ tr!("{}.", sentence.headline) }{ language::gap() }{ &sentence.detail }</p> });
                }
                reader.read(&page);
                if !page.player.has_next_step() {
                    break reader.draw(&page);
                }
            }
        }
        reader.add(html! { <p class="known"><small>{ translated("You now know") }</small>{ " " }{ lessons::translated_known(lesson.text()) }</p> });
        Transcript { parts: reader.parts, first_step }
    }
}

/// Carries out commands, and lets the cluster play to the next step.
pub(super) fn play(page: &mut Page, commands: &[lesson::Command]) {
    const FRAME_US: u64 = 100_000;
    for command in commands {
        page.update(command.clone(), &mut Vec::new());
    }
    while page.player.is_moving() && !page.player.is_hands_on_task() {
        // Turn auto-play off, or a task's solution would keep playing past the next step.
        page.change(|player| player.reading().is_auto_playing().then(|| player.set_auto_play(false)));
        page.update(time::Command::Pass(FRAME_US), &mut Vec::new());
    }
}

/// Builds the transcript by recording what is new at each step.
struct Reader<'a> {
    parts: Vec<Vec<Html>>,
    site: &'a Site,
    pictures: Pictures,
    /// The index of the most recently recorded sentence.
    sentence: Option<usize>,
    /// If a question's answer hasn't been recorded yet, that question's line number in the scenario.
    asked: Option<u32>,
    /// What the latest picture shows: the moment, and the state of the cluster at that moment.
    drawn: Option<(Moment, Outline)>,
    ends_with_picture: bool,
}

impl Reader<'_> {
    fn read(&mut self, page: &Page) {
        let quiz = page.player.quiz();
        let answered =
            quiz.as_ref().filter(|quiz| quiz.stage == QuizStage::Decided && self.asked.take().is_some());
        let is_answer = answered.is_some();
        if let Some(quiz) = answered {
            self.add(answer(page, quiz));
        }
        let is_first = self.sentence.is_none();
        let asked = quiz.filter(|quiz| quiz.stage == QuizStage::Open);
        if page.player.sentence() > self.sentence {
            self.sentence = page.player.sentence();
            if asked.is_none() {
                // If the picture of this moment was just added, insert the sentence before that picture.
                let is_drawn =
                    self.ends_with_picture && self.drawn.as_ref().is_some_and(|(at, _)| *at == moment(page));
                let picture = is_drawn.then(|| self.part().pop()).flatten();
                self.add(html! { <p>{ step::said(&page.player) }</p> });
                self.part().extend(picture);
                self.ends_with_picture = is_drawn;
            }
        }
        if is_first {
            self.add(step::flaws(&page.view_context()));
        }
        if let Some(Quiz { question, .. }) = asked {
            self.asked = Some(question.line);
            self.draw(page);
            let options = question::labels(&page.player, &question);
            self.add(html! {
                <div class="question">
                    <p><b>{ lesson_line(question.text.as_str()) }</b></p>
                    { lesson::desk::in_words(&page.player).map(|words| html! { <p>{ words }</p> }) }
                    // List the options only if there are several. If the reader types the answer or selects a set of servers, the only
                    // option with a button is "None".
                    if options.len() > 1 {
                        <ul>{ for options.into_iter().map(|option| html! { <li>{ option }</li> }) }</ul>
                    }
                </div>
            });
            self.end_part();
        } else if is_first || is_answer || self.pictures == Pictures::OfEachChange && self.has_changed(page) {
            self.draw(page);
        }
    }

    fn has_changed(&self, page: &Page) -> bool {
        self.drawn.as_ref().is_none_or(|(_, drawn)| *drawn != outline(page))
    }

    /// Ends the current part of the transcript at a task. The next part begins with the task's hints, so that they
    /// come before the solution.
    fn set_task(&mut self, page: &mut Page) {
        self.draw(page);
        self.end_part();
        while page.player.has_hint_left() {
            page.update(lesson::Command::Hint, &mut Vec::new());
            self.add(lesson::task::hint(&page.player));
        }
    }

    /// Adds a picture, unless nothing has happened since the previous picture. If the transcript already ends with a picture, the new
    /// picture replaces it.
    fn draw(&mut self, page: &Page) {
        let now = (moment(page), outline(page));
        if self.drawn.as_ref() != Some(&now) {
            self.drawn = Some(now);
            if self.ends_with_picture {
                self.part().pop();
            }
            self.add(picture::figure(page, &self.site.root));
            self.ends_with_picture = true;
        }
    }

    fn add(&mut self, html: Html) {
        self.part().push(html);
        self.ends_with_picture = false;
    }

    fn end_part(&mut self) {
        self.parts.push(Vec::new());
        self.ends_with_picture = false;
    }

    fn part(&mut self) -> &mut Vec<Html> {
        self.parts.last_mut().expect("there is a first part")
    }
}

/// The virtual time and the event count. Both are needed, because timers advance between events, and several events can
/// happen at the same time.
type Moment = (raft::Time, u64);

fn moment(page: &Page) -> Moment {
    (page.player.world().now(), page.player.world().events())
}

/// For each server: whether it leads, and the terms of its entries.
type Outline = Vec<(bool, Vec<raft::Term>)>;

fn outline(page: &Page) -> Outline {
    let hosts = page.player.world().hosts().iter();
    hosts
        .map(|host| (host.leading().is_some(), host.log().iter().map(|entry| entry.term).collect()))
        .collect()
}

/// Renders the right answer, the Raft rule that decided it, and why the other answers are wrong.
fn answer(page: &Page, quiz: &Quiz) -> Html {
    let question = &quiz.question;
    let wrong = question.replies.iter().filter(|(_, given, _)| Some(*given) != question.answer);
    let detour = |given| -> String {
        let lines = page
            .player
            .run
            .scenario()
            .detour(question.line, given)
            .into_iter()
            .flat_map(|detour| detour.lines);
        let said = lines.filter(|line| line.number != question.line);
        said.filter_map(|line| Some(lesson_line(line.statement.prose()?.as_str()) + gap())).collect()
    };
    html! {
        <>
            <p class="right"><small>{ translated("The answer") }</small>{ " " }{ question::right_answer(&page.player, quiz) }</p>
            { page.player.reason_of_lesson().map(|reason| html! { <p>{ reason }</p> }) }
            { question::rule(&page.player, quiz).filter(|_| !page.player.is_for_beginners()) }
            for (_, given, reply) in wrong {
                <p class="wrong"><b>{ tr!("Why not “{}”?", question::words(&page.player, question, *given)) }</b>{ gap() }{ detour(*given) }{ lesson_line(reply.as_str()) }</p>
            }
        </>
    }
}
