//! Asides: extra runs derived from a scenario. An aside either shows what follows from a wrong answer (an `if` block, called a
//! detour), or replays the reader's task with other settings (an `again` block).
//!
//! Each aside is an ordinary scenario that starts by repeating the original's actions, without the text for the reader. The
//! interpreter (`Director`) therefore needs no special code for asides, and an aside can't change the original run.

use raft::Duration;
use sim::{ServerAction, Setting};

use crate::{Block, Instruction, Line, QuizAnswer, QuizLine, Scenario, Statement};

impl Statement {
    /// The lines inside the block, if this is an `if` or an `again` statement.
    #[must_use]
    pub fn block(&self) -> Option<&[Line]> {
        match self {
            Statement::Quiz(QuizLine::If(_, block)) | Statement::Again(_, block) => Some(&block.0),
            _ => None,
        }
    }

    /// Whether an aside (the extra run for an `if` or `again` block) repeats this statement. Only statements that change the
    /// run or the picture of the cluster are repeated.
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

    /// If this statement switches a flaw for some or all servers, returns the flaw and whether it is switched on.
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
    /// All statements, including those inside an `if` or an `again` block.
    pub fn statements(&self) -> impl Iterator<Item = &Statement> {
        let lines = self
            .lines
            .iter()
            .flat_map(|line| [line].into_iter().chain(line.statement.block().unwrap_or_default()));
        lines.map(|line| &line.statement)
    }

    /// The longest pause between two of the reader's actions when a task is replayed. A reader who thought for a minute before
    /// acting shouldn't have to wait that long in the replay.
    pub const MAX_PAUSE: Duration = Duration::from_millis(500);

    /// The scenario to play if the reader gives `answer` to the question in line `asked`. `None` if the question has no `if`
    /// block for that answer. The first step of the returned scenario is at the moment when the question is asked.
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

    /// Builds a scenario that replays the reader's attempt at a task, with the settings of the `again` line applied from the start. Returns
    /// `None` if there is no `again` line. `moves` lists the reader's actions, each with the pause before it. These actions are inserted
    /// after the first line of the `again` block.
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
        // The new settings may make some of the reader's actions impossible. So each action becomes a `try` line, which is allowed to fail.
        let moves = moves.iter().flat_map(|(pause, instruction)| {
            [Statement::Wait(Scenario::MAX_PAUSE.min(*pause)), Statement::Try(instruction.clone())]
        });
        aside.lines.extend(moves.map(|statement| Line { number: first.number, statement }));
        aside.lines.extend_from_slice(rest);
        Some(aside)
    }

    /// A scenario that repeats the run up to line `number`, without the lines that show text to the reader.
    fn scene_before(&self, number: u32) -> Scenario {
        let is_kept = |line: &&Line| {
            line.number < number && line.statement.sets_the_scene()
                || matches!(line.statement, Statement::Name(..))
        };
        let (mut lines, later): (Vec<Line>, Vec<Line>) =
            self.lines.iter().filter(is_kept).cloned().partition(|line| line.number < number);
        // A `name` line applies to the whole scenario, so later `name` lines are kept too. They are renumbered, because line
        // numbers must never decrease.
        lines.extend(later.into_iter().map(|line| Line { number: number - 1, ..line }));
        Scenario { title: self.title.clone(), setup: self.setup.clone(), lines }
    }
}
