//! Answers to the questions of a scenario, from the command line or typed at a terminal.

use std::io::{BufRead, Read};
use std::slice;

use scenario::QuizQuestion;

use super::Options;
use crate::terminal::Terminal;

/// The maximum length of a typed answer.
const MAX_LINE_BYTES: u64 = 1_000;

/// Standard input, and the answers from the command line.
pub(crate) struct AnswerInput<'a> {
    pub(super) input: &'a mut dyn BufRead,
    answers: slice::Iter<'a, String>,
    /// Whether to prompt for answers on the terminal.
    is_interactive: bool,
}

impl<'a> AnswerInput<'a> {
    pub(super) fn new(
        options: &'a Options,
        input: &'a mut dyn BufRead,
        is_terminal: bool,
    ) -> AnswerInput<'a> {
        let is_interactive = is_terminal && !options.json && options.files.iter().all(|file| file != "-");
        AnswerInput { input, answers: options.answers.iter(), is_interactive }
    }

    /// The next answer from the command line.
    pub(super) fn next_given(&mut self) -> Option<String> {
        self.answers.next().cloned()
    }

    /// The answer to a question: from the command line, or else typed. None if there is none.
    pub(super) fn answer(&mut self, question: &QuizQuestion, terminal: &mut Terminal<'_>) -> Option<String> {
        if let Some(given) = self.next_given() {
            return Some(given);
        }
        while self.is_interactive {
            terminal.print(&format!("Your answer ({}), or Enter to skip:", question.kind));
            let typed = self.line()?;
            match typed.trim() {
                "" => return None,
                text if question.read(text).is_some() => return Some(text.to_owned()),
                _ => {}
            }
        }
        None
    }

    /// Reads a line of input. None at EOF.
    fn line(&mut self) -> Option<String> {
        let mut line = String::new();
        let length = self.input.take(MAX_LINE_BYTES).read_line(&mut line);
        length.is_ok_and(|length| 0 < length).then_some(line)
    }
}

#[cfg(test)]
mod tests {
    use scenario::Scenario;

    use super::AnswerInput;
    use crate::run::Options;
    use crate::terminal::Terminal;

    /// Asks a yes-or-no question twice, and returns both answers.
    fn answers(options: &Options, typed: &str) -> [Option<String>; 2] {
        let scenario = Scenario::parse("ask Q\ndecide a leader").expect("it is one");
        let question = &experiment::run(&scenario, &mut |_, _| {}).expect("it works").questions[0];
        let (mut input, mut stdout, mut stderr) = (typed.as_bytes(), Vec::new(), Vec::new());
        let mut answers = AnswerInput::new(options, &mut input, true);
        let mut terminal = Terminal::new(&mut stdout, &mut stderr, false);
        [(); 2].map(|()| answers.answer(question, &mut terminal))
    }

    #[test]
    fn a_terminal_asks_until_the_answer_is_possible_or_skipped() {
        let check = |typed, expected: [Option<&str>; 2]| {
            assert_eq!(answers(&Options::default(), typed), expected.map(|text| text.map(str::to_owned)));
        };
        check("3\nperhaps\n No \nyes", [Some("No"), Some("yes")]);
        check("\nyes\n", [None, Some("yes")]);
        check("", [None, None]);
    }

    #[test]
    fn answers_from_the_command_line_come_first() {
        let options = Options { answers: vec!["no".to_owned()], ..Options::default() };
        assert_eq!(answers(&options, "yes\n"), [Some("no".to_owned()), Some("yes".to_owned())]);
        let json = Options { json: true, ..options };
        assert_eq!(answers(&json, "yes\n"), [Some("no".to_owned()), None], "JSON asks nothing");
    }
}
