//! Draw your own logs: whether they can occur, who can win, and what can become of each entry.

mod answers;
mod command;
mod editor;
mod picture;

use ::exam::{EXAMPLES, GivenServer, Logs, LogsError, NamedLogs, Outlook, Puzzle, PuzzleKind, Verdict};

use crate::features::prelude::*;

pub use command::{Command, Pen};

/// The visitor's logs, and what we have found out about them.
pub struct State {
    /// What the field has.
    text: String,
    error: Option<LogsError>,
    /// The latest logs that could be read. While the text has an error, they stay in the grid without their answers.
    named: NamedLogs,
    verdict: Verdict,
    outlooks: Vec<Outlook>,
    pen: Pen,
    /// The places of the server and the entry whose cell Tab goes to.
    cursor: (usize, usize),
    quiz: Option<Quiz>,
    /// How many questions were asked.
    asked: u64,
}

/// A question of *Practice* about the logs.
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
    /// Takes new logs, or keeps the old ones beside an error.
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

    /// Takes new logs, and writes them into the field.
    fn set(&mut self, named: Result<NamedLogs, LogsError>) {
        self.read(named);
        self.text = self.named.lines();
    }

    /// Changes the logs, and keeps the names.
    fn edit(&mut self, servers: Vec<GivenServer>) {
        self.set(Logs::new(servers).map(|logs| NamedLogs::new(logs, &self.named.names)));
    }

    /// Whether a question waits, so that the answers are hidden.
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
        // A link to this page leads to the editor.
        if player.scene == Scene::Lessons {
            self.quiz = None;
        }
    }
}

#[cfg(test)]
mod tests;
