//! The *Draw your own logs* page. It tells the visitor whether their logs can occur in Raft, who can win the next election, and what can
//! happen to each entry.

mod answers;
mod command;
mod editor;
mod picture;

use ::exam::{EXAMPLES, GivenServer, Logs, LogsError, NamedLogs, Outlook, Puzzle, PuzzleKind, Verdict};

use crate::features::prelude::*;

pub use command::{Command, Pen};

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

    /// Replaces the logs, but keeps the server names.
    fn edit(&mut self, servers: Vec<GivenServer>) {
        self.set(Logs::new(servers).map(|logs| NamedLogs::new(logs, &self.named.names)));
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

    fn sync(&mut self, player: &mut Player, _: &mut Screen) {
        // The visitor has gone to the list of lessons. Discard the practice question, so that a link back to this page opens the log editor
        // instead of the question.
        if player.scene == Scene::Lessons {
            self.quiz = None;
        }
    }
}

#[cfg(test)]
mod tests;
