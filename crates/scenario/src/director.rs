//! The interpreter for scenarios. It decides what happens next, and the caller applies that to the simulated world.

use std::sync::Arc;
use std::vec;

use check::{Clash, Judges, Property, Unreachable};
use language::{tr, translated};
use raft::{Body, Role, ServerId, ServerSet, Term, Time, VotePurpose};
use sim::{Action, Event, EventKind, MessageAction, MessageId, Packet, Refused, ServerAction, World};

use crate::conditions::{RecordExcerpt, View, describe_refusal, is_refusal};
use crate::could::Lookahead;
use crate::narrate::{narrate_clash, narrate_refusal, narrate_unreachable};
use crate::print::{Length, List};
use crate::{
    Condition, Decision, Fact, Failure, Goal, Instruction, Line, Question, QuizAnswer, QuizLine,
    QuizQuestion, Scenario, Sentence, Statement, why_not_after,
};

/// The interpreter of a scenario. The caller owns the world, so that the director also works with a world that records its history.
///
/// Call [`Director::next`] repeatedly and do what it returns. After each action or event, call [`Director::saw`] with the
/// world, the world's `Judges` (the property checkers) and the newly recorded events.
#[derive(Clone, Debug)]
pub struct Director {
    /// Shared between clones of the director, because a history stores a clone in each keyframe (its periodic copy of the state).
    scenario: Arc<Scenario>,
    /// The index of the next line.
    next: usize,
    /// The index of the current line.
    line: Option<usize>,
    /// The open `repeat` blocks: the index where each starts, and how many repetitions are left.
    blocks: Vec<(usize, u32)>,
    task: DirectorTask,
    excerpt: RecordExcerpt,
    nevers: Vec<(u32, Condition)>,
    goals: Vec<Goal>,
    /// For each question so far: the index of its `ask` line, and the right answer once that is decided.
    questions: Vec<(usize, Option<QuizAnswer>)>,
    lookahead: Lookahead,
    failure: Option<Failure>,
    /// The warnings, each with its time.
    warnings: Vec<(Time, Failure)>,
    begun: u32,
    /// The action that `Director::next` returned last, and what to do if the action is refused. Cleared when the action is done.
    asked: Option<(Action, OnRefusal)>,
    /// When the world's event count reaches this value, the director checks again whether too many messages are in flight.
    next_flight_check: u64,
    allows_partial: bool,
}

/// The director's request to its caller: what to do next.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Next {
    /// A line of the scenario begins. This is only a notification, so the caller doesn't have to do anything.
    Begin(Line),
    /// Apply this action to the world, then call [`Director::acted`] to report whether the world refused it.
    Act(Action),
    /// Run the next event.
    Step,
    /// Advance time to this moment. No event is due before it.
    Rest(Time),
    /// Stop: a line can't be executed, or an expectation failed.
    Fail(Failure),
    /// All lines are done.
    Finish,
}

/// What the director is currently doing.
#[derive(Clone, Debug)]
enum DirectorTask {
    /// The next line can start.
    Ready,
    /// A line has begun.
    Begun(Statement),
    /// Perform the remaining actions of the line. The `OnRefusal` says what to do if one of them is refused.
    Act(vec::IntoIter<Action>, OnRefusal),
    /// Run until this time.
    Wait(Time),
    /// Run until the condition holds. Fail if the deadline passes first.
    Until(Condition, Time),
    /// Run until this time. If an event count is given, first run until the world has reached that count.
    At(Time, Option<u64>),
    Elect(Election),
    Ended,
}

/// What it means if the world or a server refuses an action.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum OnRefusal {
    /// The line continues.
    Ignored,
    /// The line fails.
    Fails,
    /// The line fails if the action is *not* refused.
    Required,
}

/// An `elect` line in progress.
#[derive(Clone, Debug)]
struct Election {
    server: ServerId,
    term: Option<Term>,
    with: Option<ServerSet>,
    deadline: Time,
    /// Whether the server was already told to start an election in its current term.
    has_campaigned: bool,
    /// Vote requests to drop.
    unwanted: Vec<MessageId>,
}

impl Director {
    /// The maximum number of events in a scenario.
    pub const MAX_EVENTS: u64 = 10_000_000;
    /// The maximum number of lines executed, counting each repetition.
    pub const MAX_BEGUN: u32 = 100_000;
    /// The maximum number of messages in flight at once.
    pub const MAX_FLIGHTS: usize = 20_000;
    /// The maximum number of elections that an `elect` line may start in order to reach the requested term.
    pub const MAX_ELECTIONS: u64 = 10_000;

    /// Starts a scenario, for a world that was just created from its setup.
    #[must_use]
    pub fn new(scenario: impl Into<Arc<Scenario>>) -> Director {
        Director {
            scenario: scenario.into(),
            next: 0,
            line: None,
            blocks: Vec::new(),
            task: DirectorTask::Ready,
            excerpt: RecordExcerpt::default(),
            nevers: Vec::new(),
            goals: Vec::new(),
            questions: Vec::new(),
            lookahead: Lookahead::new(),
            failure: None,
            warnings: Vec::new(),
            begun: 0,
            asked: None,
            next_flight_check: 0,
            allows_partial: false,
        }
    }

    /// Lets a line take effect partially: its actions are applied until the world refuses one. Sessions stored by earlier
    /// versions may rely on this behavior.
    #[must_use]
    pub fn in_parts(self) -> Director {
        Director { allows_partial: true, ..self }
    }

    /// The scenario that the director runs.
    #[must_use]
    pub fn scenario(&self) -> &Scenario {
        &self.scenario
    }

    /// The current line, or the last one executed.
    #[must_use]
    pub fn line(&self) -> Option<&Line> {
        self.scenario.lines.get(self.line?)
    }

    /// The goals set so far.
    #[must_use]
    pub fn goals(&self) -> &[Goal] {
        &self.goals
    }

    /// The conditions of the `never` lines so far, each with its line.
    #[must_use]
    pub fn nevers(&self) -> &[(u32, Condition)] {
        &self.nevers
    }

    /// Progress towards a condition, as two numbers: how many servers satisfy the condition's first claim, and how many servers
    /// must satisfy it. Returns `None` if the first claim can't be counted, if it is already true, or if a later claim is false.
    #[must_use]
    pub fn count(&self, condition: &Condition, world: &World, judges: &Judges) -> Option<(u32, u32)> {
        View { world, judges, excerpt: &self.excerpt }.count(condition)
    }

    /// The questions asked so far, with the answers decided so far.
    pub fn questions(&self) -> impl Iterator<Item = QuizQuestion> {
        self.questions.iter().filter_map(|question| self.question(*question))
    }

    /// The question that an `ask` or `decide` line belongs to, if it was asked.
    #[must_use]
    pub fn question_of(&self, line: u32) -> Option<QuizQuestion> {
        let is_before = |(index, _): &&(usize, _)| self.scenario.lines[*index].number <= line;
        self.question(*self.questions.iter().rfind(is_before)?)
    }

    fn question(&self, (index, answer): (usize, Option<QuizAnswer>)) -> Option<QuizQuestion> {
        Some(QuizQuestion { answer, ..QuizQuestion::at(&self.scenario.lines, index)? })
    }

    /// The failure, if there is one.
    #[must_use]
    pub fn failure(&self) -> Option<&Failure> {
        self.failure.as_ref()
    }

    /// Warnings about lines that were executed anyway.
    pub fn warnings(&self) -> impl Iterator<Item = &Failure> {
        self.warnings.iter().map(|(_, warning)| warning)
    }

    /// Explains why the condition of the failed line does not hold, if [`why_not_after`] can tell.
    #[must_use]
    pub fn why(&self, world: &World, judges: &Judges) -> Option<(Question, Vec<Sentence>)> {
        let failed = self.failure.as_ref()?.line;
        let question = match &self.line().filter(|line| line.number == failed)?.statement {
            Statement::Until { condition, .. } | Statement::Expect(condition) => {
                View { world, judges, excerpt: &self.excerpt }.question(condition)?
            }
            Statement::Elect { server, .. } => Question::Leads(*server),
            _ => return None,
        };
        Some((question, why_not_after(world, judges, question)))
    }

    /// Explains why `answer` is wrong in the current state, if [`why_not_after`] can tell.
    #[must_use]
    pub fn why_wrong(
        &self,
        asked: &QuizQuestion,
        answer: QuizAnswer,
        world: &World,
        judges: &Judges,
    ) -> Option<(Question, Vec<Sentence>)> {
        let condition = match (&asked.decision.1, answer) {
            (Decision::Condition(condition), QuizAnswer::Yes) => condition,
            (Decision::Choice, QuizAnswer::Choice(choice)) => &asked.choices.get(usize::from(choice))?.0,
            _ => return None,
        };
        let question = View { world, judges, excerpt: &self.excerpt }.question(condition)?;
        Some((question, why_not_after(world, judges, question)))
    }

    /// Whether the scenario has ended.
    #[must_use]
    pub fn has_ended(&self) -> bool {
        matches!(self.task, DirectorTask::Ended)
    }

    /// Whether the caller must keep calling [`Director::saw`]. Even after the last line, the director has to check `never`
    /// lines and goals that aren't reached yet.
    #[must_use]
    pub fn is_attentive(&self) -> bool {
        !self.has_ended() || !self.nevers.is_empty() || self.goals.iter().any(|goal| !goal.reached)
    }

    /// The properties that the scenario expects to be broken. These are the properties named by a `violation …` claim in an
    /// `expect`, `until` or `goal` line, or in a question.
    #[must_use]
    pub fn expected_violations(&self) -> Vec<Property> {
        let mut expected = Vec::new();
        for Line { statement, .. } in &self.scenario.lines {
            let (Statement::Expect(condition)
            | Statement::Goal(condition)
            | Statement::Quiz(
                QuizLine::Choice(condition, _) | QuizLine::Decide(Decision::Condition(condition)),
            )
            | Statement::Until { condition, .. }) = statement
            else {
                continue;
            };
            for claim in &condition.0 {
                if let Fact::Violation(property) = claim.fact
                    && !claim.not
                    && !expected.contains(&property)
                {
                    expected.push(property);
                }
            }
        }
        expected
    }

    /// Whether a condition holds, given the events that the director has observed.
    #[must_use]
    pub fn holds(&self, condition: &Condition, world: &World, judges: &Judges) -> bool {
        View { world, judges, excerpt: &self.excerpt }.holds(condition)
    }

    /// What to do next.
    pub fn next(&mut self, world: &World, judges: &Judges) -> Next {
        loop {
            if let Some(failure) = self.failure.clone() {
                self.task = DirectorTask::Ended;
                return Next::Fail(failure);
            }
            if Director::MAX_EVENTS <= world.events() {
                self.fail(tr!("the scenario takes more than {} events", Director::MAX_EVENTS));
                continue;
            }
            let next = match std::mem::replace(&mut self.task, DirectorTask::Ready) {
                DirectorTask::Ready => self.begin(),
                DirectorTask::Begun(statement) => self.execute(statement, world, judges),
                DirectorTask::Act(mut actions, refusal) => actions.next().map(|action| {
                    self.task = DirectorTask::Act(actions, refusal);
                    self.request_action(action, refusal)
                }),
                DirectorTask::Wait(until) => self.wait(until, world),
                DirectorTask::Until(condition, deadline) => self.wait_for(condition, deadline, world, judges),
                DirectorTask::At(time, event) => self.go_to(time, event, world),
                DirectorTask::Elect(election) => self.elect(election, world),
                DirectorTask::Ended => {
                    self.task = DirectorTask::Ended;
                    Some(Next::Finish)
                }
            };
            if let Some(next) = next {
                return next;
            }
        }
    }

    /// Observes the new events of an action or step.
    pub fn saw(&mut self, world: &World, judges: &Judges, record: &[Event]) {
        self.excerpt.observe(record);
        self.judge_outcome(world, record);
        if let DirectorTask::Elect(election) = &mut self.task {
            election.watch(record);
        }
        let view = View { world, judges, excerpt: &self.excerpt };
        // A `never` line is a rule that the reader must follow while solving the task. Once the rule is broken, no further goal
        // can be reached. Once the task is solved, the rule no longer applies.
        let is_solved =
            self.has_ended() && !self.goals.is_empty() && self.goals.iter().all(|goal| goal.reached);
        let broken = self.nevers.iter().find(|(_, condition)| !is_solved && view.holds(condition));
        if let Some((line, condition)) = broken
            && self.failure.is_none()
        {
            self.failure = Some(Failure {
                line: *line,
                message: tr!("this must never happen, but it did: {condition}"),
            });
        }
        for goal in self.goals.iter_mut().filter(|goal| !goal.reached) {
            goal.reached = self.failure.is_none() && view.holds(&goal.condition);
        }
        if self.next_flight_check <= world.events() {
            self.next_flight_check = world.events() + 1_000;
            self.bound_flights(world);
        }
    }

    /// Reports to the director whether the world refused an action.
    pub fn acted(&mut self, result: Result<(), Refused>) {
        if let (Err(refused), Some((_, OnRefusal::Fails))) = (result, self.asked.take()) {
            self.fail(narrate_refusal(refused));
        }
    }

    // ── Lines ──

    fn begin(&mut self) -> Option<Next> {
        let Some(line) = self.scenario.lines.get(self.next).cloned() else {
            self.task = DirectorTask::Ended;
            return Some(Next::Finish);
        };
        self.line = Some(self.next);
        self.next += 1;
        self.begun += 1;
        if Director::MAX_BEGUN < self.begun {
            self.fail(tr!("the scenario executes more than {} lines", Director::MAX_BEGUN));
            return None;
        }
        self.task = DirectorTask::Begun(line.statement.clone());
        Some(Next::Begin(line))
    }

    /// Starts executing a statement. A statement that takes no virtual time is finished at once.
    fn execute(&mut self, statement: Statement, world: &World, judges: &Judges) -> Option<Next> {
        let now = world.now();
        match statement {
            Statement::Do(instruction) => {
                self.start(world);
                match self.actions(&instruction, world) {
                    Ok(actions) => self.task = DirectorTask::Act(actions.into_iter(), OnRefusal::Fails),
                    Err(problem) => self.fail(problem),
                }
            }
            Statement::Try(instruction) => {
                self.start(world);
                let actions = instruction.actions(world).unwrap_or_default();
                self.task = DirectorTask::Act(actions.into_iter(), OnRefusal::Ignored);
            }
            Statement::Elect { server, term, with } => {
                self.excerpt.forget_reasons();
                let deadline = now + world.setup().of(server).config.election_timeout_max;
                let unwanted = Vec::new();
                self.task = DirectorTask::Elect(Election {
                    server,
                    term,
                    with,
                    deadline,
                    has_campaigned: false,
                    unwanted,
                });
            }
            Statement::Wait(length) => self.task = DirectorTask::Wait(now + length),
            Statement::Until { condition, within } => {
                self.task = DirectorTask::Until(condition, now + within)
            }
            Statement::At { time, event } => self.task = DirectorTask::At(time, event),
            Statement::Say(_)
            | Statement::Show(_)
            | Statement::Name(..)
            | Statement::Label(_)
            | Statement::Hint(_)
            | Statement::You(_)
            | Statement::Button(..)
            | Statement::Again(..)
            | Statement::Solution => {}
            Statement::Expect(condition) => {
                let view = View { world, judges, excerpt: &self.excerpt };
                if !view.holds(&condition) {
                    let found = view.found(&condition);
                    self.fail(tr!("expected {condition}, but {found}"));
                }
            }
            Statement::ExpectRefused(instruction) => self.expect_refused(&instruction, world),
            Statement::Never(condition) | Statement::DeadEnd(condition, _) => {
                self.begin_never(condition, world, judges)
            }
            Statement::Goal(condition) => {
                let reached = View { world, judges, excerpt: &self.excerpt }.holds(&condition);
                self.begin_goal(condition, reached);
            }
            Statement::Quiz(QuizLine::Ask(_)) => self.questions.extend(self.line.map(|index| (index, None))),
            Statement::Quiz(QuizLine::Decide(_)) => self.decide(world, judges),
            Statement::Quiz(_) => {}
            Statement::Repeat(times) => self.blocks.push((self.next, times.saturating_sub(1))),
            Statement::End => self.end_block(),
        }
        None
    }

    fn start(&mut self, world: &World) {
        self.excerpt.forget_reasons();
        self.bound_flights(world);
    }

    fn actions(&self, instruction: &Instruction, world: &World) -> Result<Vec<Action>, String> {
        if self.allows_partial { instruction.actions(world) } else { instruction.whole(world) }
    }

    /// Executes `expect refused`. Whether the world would refuse an action is checked without performing the action. But a
    /// membership change or a leadership transfer has to be sent, because a server can only refuse a request that it receives.
    fn expect_refused(&mut self, instruction: &Instruction, world: &World) {
        // An instruction that matches no server counts as refused.
        let Ok(actions) = self.actions(instruction, world) else {
            return;
        };
        if actions.iter().all(|action| world.check(action).is_err()) {
            return;
        }
        if let Instruction::Change { .. } | Instruction::Transfer { .. } = instruction {
            self.excerpt.forget_reasons();
            self.task = DirectorTask::Act(actions.into_iter(), OnRefusal::Required);
        } else {
            self.fail(tr!("expected “{instruction}” to be refused, but it is possible"));
        }
    }

    fn request_action(&mut self, action: Action, refusal: OnRefusal) -> Next {
        self.asked = Some((action.clone(), refusal));
        Next::Act(action)
    }

    /// After the requested action is done, checks whether a server refused it immediately. After a `state` line, also checks
    /// whether the new state is possible.
    fn judge_outcome(&mut self, world: &World, record: &[Event]) {
        // Check that `record` starts with the action that the director requested. The events may instead come from an action of the
        // visitor, while the director's action is still pending.
        let is_done = |asked: &mut (Action, OnRefusal)| {
            let first = record.first().map(|event| &event.kind);
            matches!(first, Some(EventKind::Acted(action)) if *action == asked.0)
        };
        let Some((action, meaning)) = self.asked.take_if(is_done) else {
            return;
        };
        if let Action::Server(_, ServerAction::SetState(_)) = action {
            self.warn_of_clash(world);
        }
        let refusal = record.iter().find_map(|event| match &event.kind {
            EventKind::Explained { server, reason } if is_refusal(reason) => {
                Some(describe_refusal(*server, reason))
            }
            _ => None,
        });
        match (meaning, refusal) {
            (OnRefusal::Fails, Some(refusal)) => self.fail(refusal),
            (OnRefusal::Required, None) => {
                self.fail(tr!("expected the server to refuse this, but it accepted"));
            }
            _ => {}
        }
    }

    /// Warns if a `state` line has put the cluster into an impossible state. All `state` lines at the same moment describe one
    /// cluster together, so a later line can resolve a contradiction that an earlier line caused.
    fn warn_of_clash(&mut self, world: &World) {
        let now = world.now();
        let earlier = self.warnings.pop_if(|(at, _)| *at == now);
        let clash = Clash::all(world).next();
        let Some(message) = clash
            .map(|clash| narrate_clash(&clash))
            .or_else(|| Unreachable::find(world).map(|unreachable| narrate_unreachable(&unreachable)))
        else {
            return;
        };
        let is_the_same = |(_, warning): &(Time, Failure)| {
            !matches!(clash, Some(Clash::Logs { .. })) || warning.message == message
        };
        let line = earlier.filter(is_the_same).map_or(self.line_number(), |(_, warning)| warning.line);
        if self.warnings().all(|known| known.message != message) {
            self.warnings.push((now, Failure { line, message }));
        }
    }

    fn begin_never(&mut self, condition: Condition, world: &World, judges: &Judges) {
        if (View { world, judges, excerpt: &self.excerpt }).holds(&condition) {
            self.fail(tr!("this must never happen, but it is already the case: {condition}"));
        }
        let line = self.line_number();
        // Inside a `repeat` block, the same line runs several times. Add its condition only once.
        if !self.nevers.iter().any(|(known, _)| *known == line) {
            self.nevers.push((line, condition));
        }
    }

    fn begin_goal(&mut self, condition: Condition, reached: bool) {
        let line = self.line_number();
        if !self.goals.iter().any(|goal| goal.line == line) {
            self.goals.push(Goal { line, condition, reached });
        }
    }

    fn decide(&mut self, world: &World, judges: &Judges) {
        let view = View { world, judges, excerpt: &self.excerpt };
        let question = self.questions.last().and_then(|question| self.question(*question));
        match question.map(|question| view.answer(&question, &mut self.lookahead)) {
            Some(Ok(right)) => self.questions.last_mut().expect("it was asked").1 = Some(right),
            Some(Err(problem)) => self.fail(problem),
            None => self.fail(tr!("this “decide” has no “ask”")),
        }
    }

    fn end_block(&mut self) {
        match self.blocks.last_mut() {
            Some((_, 0)) => {
                self.blocks.pop();
            }
            Some((start, left)) => {
                *left -= 1;
                self.next = *start;
            }
            None => self.fail(tr!("this “end” has no “repeat”")),
        }
    }

    // ── Time ──

    /// Runs the next event that is due by `until`, or else advances time with [`Next::Rest`]. `None` once `until` is reached.
    fn wait(&mut self, until: Time, world: &World) -> Option<Next> {
        let next = advance_until(until, world)?;
        self.task = DirectorTask::Wait(until);
        Some(next)
    }

    fn wait_for(
        &mut self,
        condition: Condition,
        deadline: Time,
        world: &World,
        judges: &Judges,
    ) -> Option<Next> {
        let view = View { world, judges, excerpt: &self.excerpt };
        if view.holds(&condition) {
            return None;
        }
        let next = advance_until(deadline, world);
        if next.is_none() {
            let found = view.found(&condition);
            let refused = self.excerpt.refused_meanwhile();
            self.fail(tr!("timed out waiting until {condition}: {found}{refused}"));
        }
        self.task = DirectorTask::Until(condition, deadline);
        next
    }

    fn go_to(&mut self, time: Time, event: Option<u64>, world: &World) -> Option<Next> {
        let (now, events) = (world.now(), world.events());
        if time < now {
            self.fail(tr!("it is already {}", moment(now)));
            return None;
        }
        let next = match event {
            None => advance_until(time, world),
            Some(event) if event < events => {
                self.fail(tr!("{events} events have already happened"));
                return None;
            }
            Some(event) if event == events => {
                if let Some(due) = world.next_event_at().filter(|due| *due < time) {
                    self.fail(tr!("event {} happens before that, at {}", events + 1, moment(due)));
                    return None;
                }
                (now < time).then_some(Next::Rest(time))
            }
            Some(event) => match world.next_event_at() {
                Some(due) if due <= time => Some(Next::Step),
                _ => {
                    self.fail(tr!("by then, only {events} events have happened, not {event}"));
                    return None;
                }
            },
        };
        self.task = if next.is_some() { DirectorTask::At(time, event) } else { DirectorTask::Ready };
        next
    }

    // ── Elections ──

    fn elect(&mut self, mut election: Election, world: &World) -> Option<Next> {
        while let Some(id) = election.unwanted.pop() {
            if world.flight(id).is_some() {
                self.task = DirectorTask::Elect(election);
                return Some(self.request_action(Action::Message(id, MessageAction::Drop), OnRefusal::Fails));
            }
        }
        let server = election.server;
        let Some(running) = world.server(server) else {
            self.fail(tr!("{server} has crashed or does not exist"));
            return None;
        };
        let term = running.state().current_term();
        let in_time = election.term.is_none_or(|wanted| term == wanted);
        if running.is_leader() && in_time {
            return None;
        }
        if let Some(wanted) = election.term
            && wanted < term
        {
            self.fail(tr!("{server} is already in term {term}"));
            return None;
        }
        if let Some(wanted) = election.term
            && Director::MAX_ELECTIONS < wanted.0 - term.0
        {
            self.fail(tr!(
                "{server} is in term {term}, more than {} elections away; start it in a higher term with `state`",
                Director::MAX_ELECTIONS
            ));
            return None;
        }
        // If the server is a candidate in a term below the requested term, it must start another election.
        let too_early = matches!(running.role(), Role::Candidate(candidate) if !candidate.is_pre_vote())
            && election.term.is_some_and(|wanted| term < wanted);
        if !election.has_campaigned || too_early {
            election.has_campaigned = true;
            self.task = DirectorTask::Elect(election);
            return Some(
                self.request_action(Action::Server(server, ServerAction::Campaign), OnRefusal::Fails),
            );
        }
        if world.next_event_at().is_none_or(|due| election.deadline < due) {
            self.fail(election.why_not(running));
            return None;
        }
        self.task = DirectorTask::Elect(election);
        Some(Next::Step)
    }

    // ── Helpers ──

    fn line_number(&self) -> u32 {
        self.line().map_or(0, |line| line.number)
    }

    fn fail(&mut self, message: String) {
        let line = self.line_number();
        self.failure.get_or_insert(Failure { line, message });
    }

    /// Fails if too many messages are in flight: duplicates of duplicates could exhaust the memory.
    fn bound_flights(&mut self, world: &World) {
        if Director::MAX_FLIGHTS < world.flights().count() {
            self.fail(tr!("there are more than {} messages in flight", Director::MAX_FLIGHTS));
        }
    }
}

/// Requests the next event if it is due by `until`, and [`Next::Rest`] otherwise. `None` once `until` is reached.
fn advance_until(until: Time, world: &World) -> Option<Next> {
    if world.next_event_at().is_some_and(|due| due <= until) {
        return Some(Next::Step);
    }
    (world.now() < until).then_some(Next::Rest(until))
}

fn moment(time: Time) -> Length {
    Length(time.since(Time::ZERO))
}

impl Election {
    /// Finds the candidate's vote requests in `record`, and notes which of them must be dropped.
    fn watch(&mut self, record: &[Event]) {
        for Event { kind, .. } in record {
            if let EventKind::Sent { id, packet: Packet::Raft(message), .. } = kind
                && message.from == self.server
                && let Body::RequestVote(request) = &message.body
            {
                let is_excluded = self.with.is_some_and(|with| !with.contains(message.to));
                let too_early = request.purpose != VotePurpose::PreVote
                    && self.term.is_some_and(|wanted| message.term < wanted);
                if is_excluded || too_early {
                    self.unwanted.push(*id);
                }
            }
        }
    }

    fn why_not(&self, running: &raft::Server) -> String {
        let (server, term) = (self.server, running.state().current_term());
        match running.role() {
            Role::Candidate(candidate) => {
                let (granted, refused) = (candidate.granted(), candidate.refused());
                let membership = running.state().membership();
                // A server that still hears from a leader doesn't answer the vote request at all.
                let silent = membership.voters.union(membership.outgoing).difference(granted.union(refused));
                let has = [
                    (translated("votes from"), granted),
                    (translated("refusals from"), refused),
                    (translated("no answer from"), silent),
                ];
                let has = has.into_iter().filter(|(_, whose)| !whose.is_empty());
                let has: Vec<_> = has.map(|(what, whose)| format!("{what} {}", List(whose))).collect();
                tr!(
                    "{server} did not win within an election timeout: in term {term} it has {}",
                    has.join(translated(", "))
                )
            }
            Role::Follower(_) => {
                tr!("{server} did not win within an election timeout: it is a follower in term {term}")
            }
            Role::Leader(_) => tr!("{server} is the leader of term {term}"),
        }
    }
}
