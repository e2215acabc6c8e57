//! Saves and restores the view state of a session, such as the selection and the current step. A session stores this state as lines of
//! text, alongside the run.

use experiment::{Experiment, Session, SessionError};
use lessons::{Lesson, Practice};
use raft::{ClientId, LogIndex, ServerId, Time};
use scenario::focus::{Placed, placed_in, with_comments};
use scenario::{Question, QuizAnswer, Scenario};
use sim::{MessageId, Moment};

use crate::event::{PlayerEvent, SessionSource};
use crate::explain::spotlight::{Spotlight, moment_of};
use crate::playback::{Motion, Speed};
use crate::progress::ReviewItem;
use crate::reading::{OpenScenario, Phase};
use crate::scene::Scene;
use crate::selection::{LogCell, Opened, Selected};
use crate::servers::all_servers;
use crate::{Player, account};

/// The maximum number of characters in the note that a visitor can add to a shared link.
pub const MAX_NOTE_LENGTH: usize = 200;

/// The prefixes of the view state lines that store a scenario's comments (see `docs/sessions.md`).
const FOCUS_LINE: &str = "focus ";
const SUMMARY_LINE: &str = "summary ";
const ABOUT_LINE: &str = "about ";
/// The line of a session that is an author's whole lesson, with its solution, instead of a moment of a run.
pub const AS_LESSON: &str = "as-lesson";
/// Stands for *Show answer* in a line with an answer.
const SHOWN: &str = "shown";
/// Marks the question that is asked again after a detour.
const AGAIN: &str = "again";

impl Player {
    /// Serializes the session for a link, a file or a reload. `view` contains additional lines of UI state that the caller wants to save;
    /// see [`PlayerEvent::Reopened`].
    ///
    /// # Errors
    ///
    /// Fails if the beginning of the run is no longer in memory, or if the text would exceed `Session::MAX_BYTES`.
    pub fn session_with(&self, mut view: Vec<String>) -> Result<String, SessionError> {
        view.extend(self.inspection.selection.map(|selection| match selection {
            Selected::Server(server) => format!("select {}", server.number()),
            Selected::Message(id) => format!("message {}", id.0),
        }));
        view.extend(self.inspection.cell.map(|LogCell { server, index }| match index {
            Some(index) => format!("cell {} {index}", server.number()),
            None => format!("cell {}", server.number()),
        }));
        let has_selection = self.inspection.selection.is_some() || self.inspection.cell.is_some();
        view.extend((has_selection && self.inspection.opened != Opened::Card).then(|| "no-card".to_owned()));
        view.extend(self.inspection.asked.map(line_of));
        view.extend(self.lines_of_explanations());
        view.extend(
            self.reading
                .log_sources
                .0
                .iter()
                .map(|(before, name)| format!("file {before} {}", name.replace(char::is_control, " "))),
        );
        view.extend(self.shows.moment.then(|| "watches".to_owned()));
        view.extend(self.is_playing().then(|| "plays".to_owned()));
        let review = self.reviewed().map(|question| format!("review {}", question.words()));
        view.extend(review.or_else(|| self.lesson().map(|name| format!("lesson {name}"))));
        view.extend(self.reading.opened.as_ref().and_then(|opened| opened.recipe.clone()));
        view.extend(self.current_stop().map(|step| format!("step {step}")));
        view.extend(self.shows.to_class.then(|| "presents".to_owned()));
        view.extend((self.scene != Scene::Frame).then(|| format!("scene {}", self.scene.name())));
        let run = self.run_aside().unwrap_or(self.lesson_run());
        view.extend(
            self.reading.text().map(|text| comments_for_view(text, run.scenario())).unwrap_or_default(),
        );
        let mut session = Session::of(run, view)?;
        if let Some((code, account)) = account::code().zip(account::Account::of(run)) {
            session.view.extend((code.recorded_line)(&account.recording, &session));
        }
        let text = session.to_string();
        if text.len() <= Session::MAX_BYTES { Ok(text) } else { Err(SessionError::TooLong) }
    }

    /// The lines for the explanations that are open. The page restores the causes, the evidence and the comparison, because their code is
    /// in lazy chunks.
    fn lines_of_explanations(&self) -> impl Iterator<Item = String> {
        let is_chosen = self.caption.visited_episode.is_some() || self.caption.chosen_episode.is_some();
        let spotlight = match &self.inspection.spotlight {
            Spotlight::Story(story, _) => {
                let number = story.number.map_or_else(String::new, |number| format!(" {number}"));
                Some(format!("causes {}{number}", moment_in_line(story.moment)))
            }
            Spotlight::Evidence(found, ..) => {
                let verdict = &found.verdict;
                Some(format!("evidence {} {}", moment_in_line(moment_of(verdict)), verdict.property.id()))
            }
            Spotlight::Off | Spotlight::Awaited(..) => None,
        };
        let compared = self.comparison().and_then(|comparison| {
            self.run.history().branches().iter().position(|branch| branch.id() == comparison.branches[1])
        });
        let lines = [
            self.shows_decision().then(|| "decision".to_owned()),
            self.subject().filter(|_| is_chosen).map(|episode| format!("episode {}", episode.number)),
            spotlight,
            compared.map(|index| format!("compare {}", index + 1)),
        ];
        lines.into_iter().flatten()
    }

    /// The lines with the reader's answers, oldest first. They are for the reader's own session, and not for links. A student's answers
    /// are left out, because the homework keeps them.
    pub fn lines_of_answers(&self) -> Vec<String> {
        let (run, reading) = match (&self.reading.aside, &self.reading.phase) {
            (Some(aside), _) => (&aside.lesson.run, &aside.lesson.reading),
            (None, Phase::Trying(trial)) => (&trial.0.run, &trial.0.reading),
            (None, _) => (&self.run, &self.reading),
        };
        if self.student().is_some() {
            return Vec::new();
        }
        let answers = &reading.answers;
        let asked: Vec<u32> = run.scenario().questions().map(|question| question.line).collect();
        let line = |(line, words): (u32, String)| {
            Some(format!("answer {} {words}", asked.iter().position(|other| *other == line)? + 1))
        };
        let words = |(line, answer): &(u32, Option<QuizAnswer>)| {
            (*line, answer.map_or_else(|| SHOWN.to_owned(), |answer| answer.to_string()))
        };
        let again = answers.reopened.map(|line| (line, AGAIN.to_owned()));
        answers.given.iter().chain(&answers.retried).map(words).chain(again).filter_map(line).collect()
    }

    /// Restores an answer from what follows the keyword of its line, such as `2 S1 S3`.
    fn restore_answer(&mut self, words: &str) -> Option<()> {
        let (number, words) = words.split_once(' ')?;
        let question = self.run.scenario().questions().nth(number.parse::<usize>().ok()?.checked_sub(1)?)?;
        let answers = &mut self.reading.answers;
        let answer = match words {
            AGAIN => {
                answers.reopened = Some(question.line);
                return Some(());
            }
            SHOWN => None,
            words => Some(question.read(words)?),
        };
        if answers.to(question.line).is_some() {
            answers.retried.push((question.line, answer));
        } else {
            answers.given.push((question.line, answer));
            // A verdict from before the reload is in the learning progress already, and must keep its date.
            let played = self.run.director().question_of(question.line)?;
            answers.unjudged.extend((!answers.is_judged(&played)).then_some(question.line));
        }
        Some(())
    }

    /// Marks the restored scenario as the review of the question that `words` names.
    fn restore_review(&mut self, words: &str) -> Option<()> {
        let opened = self.reading.opened.as_mut()?;
        opened.reviewed = ReviewItem::read(&mut words.split(' '));
        match opened.reviewed? {
            ReviewItem::Question(lesson, _) => opened.name = Some(lesson.name),
            ReviewItem::Practice(kind) => opened.practice = Some(kind),
        }
        Some(())
    }

    /// Goes to the first step of the restored scenario, and leaves its solution to the reader.
    fn restore_as_lesson(&mut self) {
        let mut scenario = self.run.scenario().clone();
        scenario.lines.truncate(scenario.solution());
        if let Ok(run) = Experiment::new(scenario) {
            self.run = run;
            self.skip_description();
        }
    }

    /// The lesson that a serialized session refers to, if any. [`Player::restore_view`] compares the run with that lesson's text.
    pub fn lesson_in_session(text: &str) -> Option<&'static Lesson> {
        text.lines().find_map(|line| Lesson::named(line.strip_prefix("lesson ")?.trim_end()))
    }

    /// The server whose number is written as `number` in a line of view state, if that server exists.
    fn server_numbered(&self, number: &str) -> Option<ServerId> {
        all_servers(self.world()).iter().find(|server| server.number().to_string() == number)
    }

    /// Restores the scenario's comments from the view state. A session stores the scenario itself without comments.
    fn restore_comments(&mut self, view: &[String]) {
        let placed = |line: &String| {
            let (step, words) = line.strip_prefix(FOCUS_LINE)?.split_once(' ')?;
            Some(Placed::new(step.parse().ok()?, words))
        };
        let comments: Vec<Placed> = view.iter().filter_map(placed).collect();
        let summary = view.iter().find_map(|line| line.strip_prefix(SUMMARY_LINE)).unwrap_or_default();
        let about = view.iter().find_map(|line| line.strip_prefix(ABOUT_LINE));
        if self.has_scenario() && (!comments.is_empty() || !summary.is_empty() || about.is_some()) {
            let first_line = about.map_or_else(String::new, |about| format!("# {about}\n"));
            let opened = OpenScenario::of_printed_text(
                first_line + &printed_with(self.run.scenario(), &comments, summary),
            );
            // With the comments added, the text may exceed the maximum length of a scenario and fail to parse.
            if opened.whole.is_some() {
                self.reading.opened = Some(opened);
            }
        }
    }

    /// Restores the view from the lines of a session. Unknown lines are ignored, because the view does not change the run.
    pub fn restore_view(&mut self, lines: Vec<String>, source: SessionSource) {
        let has_scene = restores_scene(&lines, source);
        // A shared moment opens paused, so that the reader can see it.
        (self.inspection.selection, self.playback.motion) = (None, Motion::Paused);
        self.scene = Scene::Frame;
        (self.playback.decision, self.inspection.opened) = (None, Opened::Card);
        self.shows.to_class &= !source.is_restore();
        self.shows.moment &= !source.is_restore() || lines.iter().any(|line| line == "watches");
        self.restore_comments(&lines);
        self.reading.log_sources.0.clear();
        for line in &lines {
            match line.split_once(' ').unwrap_or((line, "")) {
                ("speed", speed) => self.set_speed(Speed::parse(speed).unwrap_or(self.speed())),
                ("select", number) => {
                    self.inspection.selection = self.server_numbered(number).map(Selected::Server)
                }
                ("message", id) => {
                    self.inspection.selection = id.parse().ok().map(|id| Selected::Message(MessageId(id)))
                }
                ("cell", cell) => {
                    let (number, index) = cell.split_once(' ').unwrap_or((cell, ""));
                    let index = index
                        .parse()
                        .ok()
                        .filter(|index| 0 < *index)
                        .map(|index: u32| LogIndex(index.into()));
                    self.inspection.cell =
                        self.server_numbered(number).map(|server| LogCell { server, index });
                }
                ("file", source) => {
                    let (before, name) = source.split_once(' ').unwrap_or_default();
                    self.reading
                        .log_sources
                        .0
                        .extend(before.parse().ok().map(|before| (before, name.to_owned())));
                }
                ("no-card", _) => self.inspection.opened = Opened::Nothing,
                ("why-not", words) => self.inspection.asked = question_in(words, self),
                ("decision", _) => {
                    let is_here =
                        self.run.last_decision().is_some_and(|(moment, _)| moment == self.run.moment());
                    self.playback.decision = is_here.then(|| self.here());
                }
                ("episode", number) => {
                    self.caption.visited_episode =
                        number.parse().ok().map(|number| (number, self.run.moment()))
                }
                ("note", note) if !source.is_restore() => {
                    let note: String = note.chars().take(MAX_NOTE_LENGTH).collect();
                    self.show_sender_note(format!("The sender writes: “{note}”"));
                }
                (AS_LESSON, _) => self.restore_as_lesson(),
                ("practice", recipe) => {
                    if let Some(opened) = &mut self.reading.opened {
                        opened.recipe = Some(line.clone());
                        let is_named = |kind: &Practice| recipe.split(' ').next() == Some(kind.name());
                        opened.practice =
                            Practice::ALL.into_iter().find(is_named).filter(|_| source.is_restore());
                    }
                }
                _ if !has_scene => {}
                ("lesson", name) => self.recognize_lesson(name),
                ("step", step) => self.select_stop(step.parse().unwrap_or_default()),
                ("scene", name) => self.scene = Scene::named(name).unwrap_or_default(),
                _ if !source.is_restore() => {}
                ("answer", words) if self.student().is_none() => _ = self.restore_answer(words),
                ("review", words) => _ = self.restore_review(words),
                ("presents", _) => self.shows.to_class = true,
                ("plays", _) => self.playback.motion = Motion::Playing,
                _ => {}
            }
        }
        self.events.push(PlayerEvent::Reopened(source, lines));
    }
}

/// Writes a moment for a line of view state, as its event count and its time in microseconds.
pub fn moment_in_line(moment: Moment) -> String {
    format!("{} {}", moment.events, moment.at.as_micros())
}

/// Reads a moment that [`moment_in_line`] has written, and returns it with the rest of `words`.
pub fn moment_at_start_of(words: &str) -> Option<(Moment, &str)> {
    let mut words = words.splitn(3, ' ');
    let events = words.next()?.parse().ok()?;
    let at = Time::from_micros(words.next()?.parse().ok()?);
    Some((Moment { events, at }, words.next().unwrap_or_default()))
}

/// Builds the lines of view state that store the description, the `# focus` comments and the closing summary of `text`. If `scenario`
/// doesn't include the solution, the solution's comments are left out too.
pub fn comments_for_view(text: &str, scenario: &Scenario) -> Vec<String> {
    let steps = scenario.statements().filter(|statement| statement.is_step()).count();
    let comments = placed_in(text).into_iter().filter(|comment| comment.step <= steps);
    let mut lines: Vec<String> =
        comments.map(|comment| format!("{FOCUS_LINE}{} {}", comment.step, comment.words)).collect();
    let summary = lessons::known(text).replace(char::is_control, " ");
    lines.extend((steps > 0 && !summary.is_empty()).then(|| format!("{SUMMARY_LINE}{summary}")));
    let about = lessons::about(text).replace(char::is_control, " ");
    lines.extend((!about.is_empty()).then(|| format!("{ABOUT_LINE}{about}")));
    lines
}

/// Prints a scenario with `comments` inserted, and appends `summary` unless it is empty.
pub fn printed_with(scenario: &Scenario, comments: &[Placed], summary: &str) -> String {
    let mut text = with_comments(&scenario.to_string(), comments);
    if !summary.is_empty() {
        text.extend([lessons::KNOWN, " ", &summary.replace(char::is_control, " "), "\n"]);
    }
    text
}

/// Whether opening a session also restores its lesson and its top-level view (`Scene`). A session from a host page doesn't, because the
/// host page chooses its own panels.
fn restores_scene(view: &[String], source: SessionSource) -> bool {
    source.is_restore()
        || source != SessionSource::HostPage && view.iter().any(|line| line.starts_with("scene "))
}

/// Parses the lesson that a saved session restores, if any. Uses the lesson's text in this version of the playground.
pub(crate) fn lesson_of(view: &[String], source: SessionSource) -> Option<Scenario> {
    let lesson = view.iter().find_map(|line| Player::lesson_in_session(line));
    Scenario::parse(lesson.filter(|_| restores_scene(view, source))?.loaded_text()?).ok()
}

fn line_of(question: Question) -> String {
    match question {
        Question::Leads(server) => format!("why-not leads {}", server.number()),
        Question::Stands(server) => format!("why-not stands {}", server.number()),
        Question::Commits(server, index) => format!("why-not commits {} {index}", server.number()),
        Question::Answers(client) => format!("why-not answers {}", client.0),
    }
}

/// Parses the text after the keyword of a saved session's `why-not` line. Returns `None` if the question is about a server or client that
/// doesn't exist.
fn question_in(words: &str, player: &Player) -> Option<Question> {
    let words: Vec<&str> = words.split(' ').collect();
    let server = player.server_numbered(words.get(1)?);
    match words[..] {
        ["leads", _] => server.map(Question::Leads),
        ["stands", _] => server.map(Question::Stands),
        ["commits", _, index] => {
            Some(Question::Commits(server?, LogIndex(index.parse::<u32>().ok()?.into())))
        }
        ["answers", number] => {
            let client = ClientId(number.parse().ok()?);
            player
                .world()
                .clients()
                .iter()
                .any(|known| known.id() == client)
                .then_some(Question::Answers(client))
        }
        _ => None,
    }
}
