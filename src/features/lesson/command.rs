//! The commands for opening a lesson, moving through its steps, and answering its questions.

use lessons::Lesson;
use player::{ANSWER_FIRST, QUESTIONS_FIRST, parse_lesson_or_text};
use scenario::QuizAnswer;

use super::State;
use crate::features::prelude::*;

commands! {
    "scenario", "Lessons" {
        /// The visitor has just arrived on the page, possibly with a lesson already open.
        Arrive = IDLE;
        /// Close the lesson and return to the setup that was in use before it opened.
        Leave = button("free-play", "Close lesson", "Close the lesson")
            .help("Close the lesson and return to free play");
        /// Copy the completion code to the clipboard.
        CopyCode = button("copy-code", "Copy", "Copy the completion code");
        /// Open a lesson at its beginning.
        Open(&'static str) = button("play-lesson", "Open", "Open this lesson");
        /// Open a scenario from the host page.
        OpenText(String) = one_of(&["run-text"]);
        /// Play to the next step. If playback is already running, skip to that step.
        Next = button("next-sentence", "Next", "Next step")
            .help("Play to the next step; press again to skip there").keys(&["PageDown"]).main_button();
        /// Go back to the previous step.
        Back = button("previous-sentence", "Back", "Previous step").icon(crate::control::icon::BACK).keys(&["PageUp"]);
        /// Start auto-play.
        StartAutoPlay = button("on-its-own", "Auto-play", "Auto-play")
            .help("Play all steps, with time to read each one");
        /// Stop auto-play.
        StopAutoPlay = button("on-its-own", "Auto-play", "Auto-play").help("Stop at each step again");
        /// Answer a question.
        Answer(QuizAnswer) = button("answer", "", "Answer the question").always();
        /// Include a server in the answer, or exclude it.
        ChooseAnswer(ServerId) = button("answer", "", "Answer the question").always();
        /// Give the answer that was typed or chosen.
        EnterAnswer = button("answer", "Answer", "Enter the answer").always();
        /// Type a number as the answer.
        TypeAnswer(String);
        /// Open the input field in which a presenter enters how the class voted on a question. The value is the text typed so far.
        CountHands(String) = button("count-hands", "Count hands", "Enter the class's votes").always();
        /// Edit the text that says how the class voted on a question.
        Vote(String);
        /// See the answer to a question.
        ShowMe = button("show-answer", "Show answer", "Show the answer").always().main_button();
        /// Go back to a question, to change the cluster there.
        TryIt = button("try-it", "Try it", "Go back to the question")
            .help("Go back to the question and change the cluster");
        /// Turn review questions on or off. They repeat questions from earlier lessons.
        RemindMe(bool) = button("remind-me", "", "Turn review questions on or off").always();
        /// Show the next hint for the task.
        Hint = button("task-hint", "Hint", "Show the next hint").always();
        /// Take back the last move of the task.
        UndoMove = button("undo-move", "Undo", "Undo your last move").always();
        /// Begin the task again.
        StartOver = button("start-over", "Start over", "Start the task over").help("Undo what you have done in this task").always();
    }
}

impl Command {
    /// Builds the command that opens a scenario given from outside the app, either as the name of a lesson or as scenario text.
    ///
    /// # Errors
    ///
    /// Returns a message that says what is wrong with `scenario`.
    pub fn read(scenario: &str) -> Result<Command, String> {
        let lesson = parse_lesson_or_text(scenario)?;
        Ok(lesson.map_or_else(|| Command::OpenText(scenario.to_owned()), |lesson| Command::Open(lesson.name)))
    }
}

impl CommandHandler<State> for Command {
    fn availability(&self, cx: &FeatureContext<State>) -> Availability {
        match self {
            Command::Leave => Availability::visible_if(cx.player.has_scenario()),
            Command::CopyCode => Availability::visible_if(cx.player.completion_code().is_some()),
            Command::Next | Command::Back if !cx.player.has_scenario() => Availability::Hidden,
            Command::Next if cx.player.shows.to_class || cx.screen.hands_over(cx.player) => {
                Availability::Enabled
            }
            Command::StartAutoPlay if !cx.player.has_scenario() || cx.player.reading().is_auto_playing() => {
                Availability::Hidden
            }
            Command::Next | Command::StartAutoPlay if cx.player.waits_for_answer() => {
                Availability::Disabled(ANSWER_FIRST.into())
            }
            Command::Next => {
                let is_last = !cx.player.has_next_step() && cx.player.replay_offer().is_none();
                Availability::disabled_if(is_last, translatable("This is the last step"))
            }
            Command::Back => Availability::disabled_if(
                !cx.player.has_previous_step(),
                translatable("This is the beginning"),
            ),
            Command::StopAutoPlay => {
                Availability::visible_if(cx.player.has_scenario() && cx.player.reading().is_auto_playing())
            }
            // For beginners, *Try it* opens a separate cluster. For other readers, it changes the lesson's own cluster, so a student may
            // have to answer the lesson's questions first.
            Command::TryIt if !cx.player.is_for_beginners() => {
                Availability::disabled_if(cx.player.must_answer_first(), QUESTIONS_FIRST)
            }
            Command::Hint => Availability::visible_if(cx.player.has_hint_left()),
            Command::UndoMove => Availability::visible_if(0 < cx.player.undoable_moves()),
            Command::StartOver => Availability::visible_if(cx.player.is_at_task()),
            Command::EnterAnswer => Availability::of(cx.player.answer_error().map_or(Ok(()), Err)),
            _ => Availability::Enabled,
        }
    }

    fn missing(&self, cx: &FeatureContext<State>) -> Option<&'static str> {
        let Command::OpenText(text) = self else { return None };
        cx.screen.allowed.missing_for_text(text, cx.player)
    }

    fn needs(&self, cx: &FeatureContext<State>) -> Vec<Need> {
        let (lesson, playing) = (Need::Views(Views::Lesson), Need::Views(Views::Playing));
        match self {
            Command::Open(name) => {
                Lesson::named(name).map_or_else(Vec::new, |named| vec![Need::Lesson(named), lesson])
            }
            Command::OpenText(text) => {
                let mut needs = cx.screen.allowed.needs_for_text(text);
                needs.push(lesson);
                needs
            }
            Command::Next if cx.player.tells_replay() && cx.player.has_reached_goals() => vec![Need::REASONS],
            Command::Leave => vec![playing],
            Command::TryIt if cx.player.is_for_beginners() => vec![playing],
            _ => Vec::new(),
        }
    }

    fn run(self, state: &mut State, player: &mut Player, screen: &mut Screen) {
        let (answered, is_trial) = (player.prediction_score().1, self == Command::TryIt);
        let was_open = player.waits_for_answer() && player.you().is_some();
        match self {
            Command::Leave => player.leave_scenario(),
            Command::CopyCode => {
                let code = player.completion_code().map(|(_, code)| code.to_owned());
                screen.effects.extend(code.map(SideEffect::Copy));
            }
            Command::Arrive => {
                state.first_run = Some(player.runs());
                super::record_lesson(player, screen);
            }
            // This lesson is still open behind the list of lessons, so return to it instead of restarting it.
            Command::Open(name)
                if player.scene.is_list()
                    && player.lesson() == Some(name)
                    && player.has_next_step()
                    && !player.is_review() =>
            {
                player.scene = Scene::Frame;
            }
            Command::Open(name) => player.open_named(name),
            Command::OpenText(text) => player.open_host_text(&text),
            Command::Next if player.shows.to_class => state.next_for_class(player, screen),
            Command::Next if screen.hands_over(player) => state.gone_on += 1,
            Command::Next => player.next_step(),
            Command::Back => player.previous_step(),
            Command::StartAutoPlay => player.set_auto_play(true),
            Command::StopAutoPlay => player.set_auto_play(false),
            Command::Answer(answer) => player.show_answer(Some(answer)),
            Command::ChooseAnswer(server) => player.choose_answer(server),
            Command::EnterAnswer => player.enter_answer(),
            Command::TypeAnswer(text) => player.type_answer(text),
            Command::CountHands(votes) => {
                state.take_votes(votes, player);
                screen.focus(Focus::Votes);
            }
            Command::Vote(votes) => state.take_votes(votes, player),
            Command::ShowMe
                if !player.waits_for_answer()
                    && (player.is_hands_on_task() || player.is_at_task() && player.has_solution()) =>
            {
                player.solve()
            }
            Command::ShowMe => player.show_answer(None),
            Command::TryIt => player.try_question(),
            Command::RemindMe(is_on) => {
                player.progress.reviews.is_off = !is_on;
                screen.save_progress();
                if !is_on {
                    player.inform(translated(
                        "Review questions are off. You can turn them back on under Learn",
                    ));
                }
            }
            Command::Hint => player.show_hint(),
            Command::UndoMove => player.undo_move(),
            Command::StartOver => player.return_to_lesson(),
        }
        if is_trial || answered < player.prediction_score().1 || was_open && !player.waits_for_answer() {
            screen.focus(Focus::Turn);
        }
    }
}
