//! Runs beside a scenario's own: the detour after a wrong answer (`if`), and the replay of a task (`again`).
//!
//! Each is an ordinary scenario, which repeats the beginning without its words. So the director knows nothing about them, and
//! they can't change the run that they belong to.

use raft::Duration;
use sim::{ServerAction, Setting};

use crate::{Block, Instruction, Line, QuizAnswer, QuizLine, Scenario, Statement};

impl Statement {
    /// The lines of an `if` or an `again`.
    #[must_use]
    pub fn block(&self) -> Option<&[Line]> {
        match self {
            Statement::Quiz(QuizLine::If(_, block)) | Statement::Again(_, block) => Some(&block.0),
            _ => None,
        }
    }

    /// Whether an aside repeats it: it changes the run or the picture.
    fn sets_the_scene(&self) -> bool {
        use Statement::{At, Do, Elect, End, Name, Repeat, Show, Try, Until, Wait, You};
        matches!(
            self,
            Do(_)
                | Try(_)
                | Elect { .. }
                | Wait(_)
                | Until { .. }
                | At { .. }
                | Repeat(_)
                | End
                | Name(..)
                | Show(_)
                | You(_)
        )
    }

    /// The flaw that it switches, for some or all servers, and whether it switches it on.
    #[must_use]
    pub fn switched_flaw(&self) -> Option<(raft::Flaw, bool)> {
        let Statement::Do(Instruction::Set(setting) | Instruction::Servers(ServerAction::Set(setting), _)) =
            self
        else {
            return None;
        };
        if let Setting::Flaw(flaw, is_on) = *setting { Some((flaw, is_on)) } else { None }
    }
}

impl Scenario {
    /// All statements, with those inside an `if` or an `again`.
    pub fn statements(&self) -> impl Iterator<Item = &Statement> {
        let lines = self
            .lines
            .iter()
            .flat_map(|line| [line].into_iter().chain(line.statement.block().unwrap_or_default()));
        lines.map(|line| &line.statement)
    }

    /// The longest pause between two moves of a replay. A reader who has thought for a minute shouldn't wait for it again.
    pub const MAX_PAUSE: Duration = Duration::from_millis(500);

    /// What happens if the reader gives this answer to the question in a line, if it has an `if` for it. Its first step is
    /// at the moment of the question.
    #[must_use]
    pub fn detour(&self, asked: u32, answer: QuizAnswer) -> Option<Scenario> {
        let mut question = self.lines.iter().skip_while(|line| line.number != asked);
        let text = question.next()?.statement.prose()?;
        let is_part =
            |line: &&Line| matches!(line.statement, Statement::Quiz(_)) && !line.statement.is_step();
        let block = question.take_while(is_part).find_map(|line| match &line.statement {
            Statement::Quiz(QuizLine::If(given, block)) if *given == answer => Some(&block.0),
            _ => None,
        })?;
        let mut aside = self.scene_before(asked);
        if !block.first().is_some_and(|line| line.statement.is_step()) {
            aside.lines.push(Line { number: asked, statement: Statement::Say(text.clone()) });
        }
        aside.lines.extend_from_slice(block);
        Some(aside)
    }

    /// The task once more, with the settings of its `again` from the beginning, if it has one. `moves` has what the reader
    /// did, each with the pause before it. They follow the first line of the block.
    #[must_use]
    pub fn replay(&self, moves: &[(Duration, Instruction)]) -> Option<Scenario> {
        let Line { number, statement: Statement::Again(settings, Block(block)) } = self.lines.last()? else {
            return None;
        };
        let (first, rest) = block.split_first()?;
        let mut aside =
            self.scene_before(self.lines.get(self.solution()).map_or(*number, |line| line.number));
        for setting in settings {
            if let Setting::Flaw(flaw, _) = *setting {
                aside.lines.retain(|line| line.statement.switched_flaw().is_none_or(|(own, _)| own != flaw));
            }
            aside.setup.set(*setting);
        }
        aside.lines.push(first.clone());
        // A move may be impossible now.
        let moves = moves.iter().flat_map(|(pause, instruction)| {
            [Statement::Wait(Scenario::MAX_PAUSE.min(*pause)), Statement::Try(instruction.clone())]
        });
        aside.lines.extend(moves.map(|statement| Line { number: first.number, statement }));
        aside.lines.extend_from_slice(rest);
        Some(aside)
    }

    /// The run up to a line, without a step.
    fn scene_before(&self, number: u32) -> Scenario {
        let is_kept = |line: &&Line| {
            line.number < number && line.statement.sets_the_scene()
                || matches!(line.statement, Statement::Name(..))
        };
        let (mut lines, later): (Vec<Line>, Vec<Line>) =
            self.lines.iter().filter(is_kept).cloned().partition(|line| line.number < number);
        // Names hold for the whole scenario, and the numbers of lines never decrease.
        lines.extend(later.into_iter().map(|line| Line { number: number - 1, ..line }));
        Scenario { title: self.title.clone(), setup: self.setup.clone(), lines }
    }
}
