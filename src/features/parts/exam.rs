//! The *Draw your own logs* page. It tells the visitor whether their logs can occur in Raft, who can win the next election, and what can
//! happen to each entry.

mod answers;
mod command;
mod editor;
mod picture;

use ::exam::{EXAMPLES, GivenServer, Logs, LogsError, NamedLogs, Outlook, Puzzle, PuzzleKind, Verdict};

use crate::drafts::Editor;
use crate::features::prelude::*;

pub use command::{Command, Pen};

const EDITOR: Editor = Editor::Logs;

/// The logs that the visitor has entered, and the results of analyzing them.
pub struct State {
    /// The contents of the text field.
    text: String,
    error: Option<LogsError>,
    /// The most recent valid logs. While the text has an error, the grid still shows these logs, but their analysis is hidden.
    named: NamedLogs,
    verdict: Verdict,
    outlooks: Vec<Outlook>,
    pen: Pen,
    /// The cell of the log grid that gets the focus when the visitor tabs into the grid. The pair holds the zero-based index of the server,
    /// and then of the entry.
    cursor: (usize, usize),
    quiz: Option<Quiz>,
    /// The number of practice questions asked so far.
    asked: u64,
    /// Whether the page has been shown. Before that, the draft isn't analyzed.
    has_begun: bool,
}

/// A practice question about the logs.
struct Quiz {
    kind: PuzzleKind,
    puzzle: Puzzle,
    given: Option<bool>,
}

impl Default for State {
    fn default() -> State {
        let logs: Logs = EXAMPLES[0].1.parse().expect("the examples can be read");
        let (text, verdict, outlooks) = (logs.lines(), logs.verdict(), logs.outlooks());
        State {
            text,
            error: None,
            named: NamedLogs::new(logs, &[]),
            cursor: (0, 0),
            verdict,
            outlooks,
            pen: Pen::Term(1),
            quiz: None,
            asked: 0,
            has_begun: false,
        }
    }
}

impl State {
    /// Stores and analyzes new logs. If `named` is an error, stores the error and keeps the previous logs.
    fn read(&mut self, named: Result<NamedLogs, LogsError>) {
        self.quiz = None;
        self.error = named.as_ref().err().cloned();
        let Ok(named) = named else { return };
        if named.logs != self.named.logs {
            self.verdict = named.logs.verdict();
            self.outlooks =
                if let Verdict::Impossible(_) = self.verdict { Vec::new() } else { named.logs.outlooks() };
        }
        (self.named, self.cursor) = (named, (0, 0));
    }

    /// Stores new logs like `read`, and also writes them into the text field.
    fn set(&mut self, named: Result<NamedLogs, LogsError>) {
        self.read(named);
        self.text = self.named.lines();
    }

    /// Shows the visitor's draft, unless there is none or something covers it.
    fn show_draft(&mut self, screen: &Screen) {
        self.has_begun = true;
        if let Some(text) = screen.drafts.text(EDITOR) {
            self.read(text.parse());
            self.text = text.to_owned();
        }
    }

    /// Replaces the logs, but keeps the server names.
    fn edit(&mut self, servers: Vec<GivenServer>, screen: &mut Screen) {
        // The grid has no place for a text with a mistake, and fewer servers have no place for the other logs.
        let loses_text = self.error.is_some() || servers.len() < self.named.logs.servers().len();
        self.set(Logs::new(servers).map(|logs| NamedLogs::new(logs, &self.named.names)));
        if loses_text {
            screen.drafts.replace(EDITOR, Some(&self.text));
        } else {
            screen.drafts.write(EDITOR, &self.text);
        }
    }

    /// Whether a practice question is unanswered, in which case the analysis of the logs is hidden.
    fn is_asking(&self) -> bool {
        self.quiz.as_ref().is_some_and(|quiz| quiz.given.is_none())
    }
}

impl Feature for State {
    fn view(&self, cx: &ViewContext, on: &Callback<crate::features::Command>) -> Html {
        let cx = cx.for_feature();
        html! { <div class="exam">{ editor::editor(&cx, on) }{ answers::answers(&cx, on) }</div> }
    }

    fn sync(&mut self, player: &mut Player, screen: &mut Screen) {
        if player.scene == Scene::Exam && !self.has_begun {
            self.show_draft(screen);
        }
        // The visitor has gone to the list of lessons. Discard the practice question, so that a link back to this page opens the log editor
        // instead of the question.
        if player.scene == Scene::Lessons {
            self.quiz = None;
        }
    }
}

#[cfg(test)]
mod tests;
