//! The commands of the *Draw your own logs* page.

use ::exam::{Fate, GivenServer, Logs, NamedLogs, Puzzle, PuzzleKind, Verdict};
use scenario::{Instruction, Scenario, Servers};
use sim::ServerAction;

use super::{EDITOR, Quiz, State, picture};
use crate::effect::PictureFormat;
use crate::features::prelude::*;
use crate::features::{lesson, look};
use crate::link::query;

/// What a tap on a cell does.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Pen {
    /// Give the cell this term.
    Term(u64),
    /// Delete the entry and all later entries.
    Eraser,
    /// Mark the server's whole log as unknown.
    Unknown,
}

commands! {
    "exam", "Draw your own logs" {
        /// Open the page with the value of a link's `logs` parameter. The value is either a set of logs, or a name such as
        /// `practice-commit` that selects a kind of practice question.
        Open(String);
        /// Like `Open`, for the value that the page was loaded with. If the visitor has come back, their changes to those logs are shown.
        Arrive(String);
        /// Bring back the logs that a link, an example or another tab has replaced.
        Restore = button("exam-restore", "Restore", "Restore your earlier logs").always();
        /// Change the contents of the text field.
        Type(String);
        /// Choose what tapping a cell does.
        Pick(Pen);
        /// Edit a cell with the chosen `Pen`. The fields are the zero-based indexes of the cell's server and entry.
        Tap(usize, usize);
        /// Make a cell the grid's tab stop. The fields are the zero-based indexes of its server and its entry.
        MoveTo(usize, usize);
        /// Give the cluster this many servers.
        Resize(usize);
        /// Answer the question with yes or no.
        Answer(bool);
        /// With `None`, play a run that produces the logs that the visitor has drawn. With `Some((index, keeps))`, play a run that
        /// continues from those logs and shows what can happen to the entries of `State::outlooks[index]`. The run commits those entries if
        /// `keeps` is true, and loses them otherwise.
        Play(Option<(usize, bool)>) = one_of(&["run-text"]);
        /// Continue in free play, starting from the logs in the editor. If the page is showing a run that the `Play` command opened, start
        /// from that run's current state instead.
        PlayOn = one_of(&["run-text"]);
        /// Copy a link to the logs.
        CopyLink = button("exam-link", "Copy link", "Copy a link to these logs").always();
        /// Save the logs as SVG.
        SaveSvg = button("exam-svg", "SVG", "Save these logs as SVG").always();
        /// Save the logs as PNG.
        SavePng = button("exam-png", "PNG", "Save these logs as PNG").always();
        /// Save the logs as PDF.
        SavePdf = button("exam-pdf", "PDF", "Save these logs as PDF").always();
    }
}

impl State {
    fn script(&self, command: &Command) -> Option<String> {
        match (command, &self.verdict) {
            (Command::Play(None), Verdict::Possible(rounds)) => Some(self.named.logs.history_script(rounds)),
            (Command::Play(Some((place, keeps))), _) => {
                let outlook = self.outlooks.get(*place)?;
                let Fate::Open { kept, lost } = &outlook.fate else { return None };
                Some(
                    self.named
                        .logs
                        .future_script(if *keeps { kept } else { lost }, (outlook.first, outlook.term)),
                )
            }
            _ => None,
        }
    }

    /// Plays a run that produces the visitor's logs, and returns the resulting cluster. The run also determines any logs and terms that the
    /// visitor didn't specify.
    fn world_with_logs(&self) -> Option<World> {
        let history = Scenario::parse(&self.script(&Command::Play(None))?).ok()?;
        let mut run = Experiment::new(history).ok()?;
        while !run.director().has_ended() && run.step() {}
        Some(run.world().clone())
    }
}

impl CommandHandler<State> for Command {
    fn availability(&self, cx: &FeatureContext<State>) -> Availability {
        Availability::visible_if(match self {
            Command::CopyLink => !cx.screen.location.address.is_empty(),
            Command::Restore => cx.screen.drafts.can_restore(EDITOR),
            _ => true,
        })
    }

    fn missing(&self, cx: &FeatureContext<State>) -> Option<&'static str> {
        if *self == Command::PlayOn {
            // The new run begins with a `state` line for each server. That statement must be allowed, or the run
            // couldn't be restored after a reload.
            let state = ServerAction::SetState(Default::default());
            return cx.screen.allowed.missing_for_instruction(&Instruction::Servers(state, Servers::All));
        }
        cx.screen.allowed.missing_for_text(&cx.state.script(self)?, cx.player)
    }

    fn needs(&self, cx: &FeatureContext<State>) -> Vec<Need> {
        cx.state.script(self).map_or_else(Vec::new, |script| cx.screen.allowed.needs_for_text(&script))
    }

    fn run(self, state: &mut State, player: &mut Player, screen: &mut Screen) {
        let mut servers = state.named.logs.servers().to_vec();
        match self {
            Command::Arrive(line) => {
                screen.drafts.open(EDITOR, &line);
                let continues = screen.drafts.is_return() && screen.drafts.text(EDITOR).is_some();
                Command::Open(if continues { String::new() } else { line }).run(state, player, screen);
            }
            Command::Restore => {
                screen.drafts.restore(EDITOR);
                state.show_draft(screen);
            }
            Command::Open(line) => {
                if !line.is_empty() {
                    screen.drafts.cover(EDITOR);
                }
                if let Some((kind, ..)) = PuzzleKind::ALL.into_iter().find(|(_, name, _)| *name == line) {
                    state.asked += 1;
                    let puzzle = Puzzle::new(kind, player.seed().wrapping_add(state.asked));
                    state.set(Ok(NamedLogs::new(puzzle.logs.clone(), &[])));
                    state.quiz = Some(Quiz { kind, puzzle, given: None });
                } else if !line.is_empty() {
                    state.set(line.parse());
                    if state.error.is_some() {
                        state.text = line;
                    }
                }
                screen.then(look::Command::Show(Scene::Exam));
            }
            Command::Type(text) => {
                screen.drafts.write(EDITOR, &text);
                state.show_draft(screen);
            }
            Command::Pick(pen) => state.pen = pen,
            Command::Tap(server, entry) => {
                let Some(GivenServer { log, .. }) = servers.get_mut(server) else { return };
                let mut terms = log.take().unwrap_or_default();
                match state.pen {
                    Pen::Term(term) if entry < terms.len() => terms[entry] = term,
                    Pen::Term(term) => terms.resize(entry.min(Logs::MAX_ENTRIES) + 1, term),
                    Pen::Eraser | Pen::Unknown => terms.truncate(entry),
                }
                *log = (state.pen != Pen::Unknown).then_some(terms);
                state.edit(servers, screen);
                state.cursor = (server, entry);
            }
            Command::MoveTo(server, entry) => state.cursor = (server, entry),
            Command::Resize(size) => {
                servers.resize(size.min(Logs::SERVERS[1] + 1), GivenServer::default());
                state.edit(servers, screen);
            }
            Command::Answer(is_yes) => {
                if let Some(quiz) = &mut state.quiz {
                    quiz.given.get_or_insert(is_yes);
                    screen.focus(Focus::Turn);
                }
            }
            Command::Play(_) => {
                if let Some(script) = state.script(&self) {
                    player.open_host_text(&script);
                    player.set_origin(player::Origin::DrawnLogs);
                    // A scenario that continues from the drawn logs begins by setting up those logs. Skip that setup, and go to the
                    // scenario's first step.
                    if !player.is_at_step() {
                        screen.then(lesson::Command::Next);
                    }
                }
            }
            Command::PlayOn => {
                let is_on_stage = player.scene != Scene::Exam;
                let world = if is_on_stage { Some(player.world().clone()) } else { state.world_with_logs() };
                if let Some(world) = world {
                    player.play_on_from(&world);
                    player.set_origin(player::Origin::DrawnLogs);
                    screen.shows_tools = player.shows.host_panels;
                    screen.focus(Focus::Lesson);
                }
            }
            Command::SaveSvg => screen.effects.push(picture::save(&state.named, PictureFormat::Svg)),
            Command::SavePng => screen.effects.push(picture::save(&state.named, PictureFormat::Png)),
            Command::SavePdf => screen.effects.push(picture::save(&state.named, PictureFormat::Pdf)),
            Command::CopyLink => {
                let logs =
                    if state.error.is_some() { state.text.clone() } else { state.named.logs.to_string() };
                let query = query([("logs", &*logs)].into_iter());
                screen.effects.push(SideEffect::Copy(format!("{}?{query}", screen.location.address)));
            }
        }
    }
}
