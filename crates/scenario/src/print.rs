//! Prints scenarios. Parsing the output gives the same scenario.

use std::fmt::{self, Display, Formatter};

use raft::{ClientId, Config, Duration, LogIndex, Membership, ServerId, ServerSet};
use sim::{
    Interception, LinkAction, LogLine, MessageAction, MessageId, PlacedState, ServerAction, Setting,
    SettingUnit, Setup, Span, Trace,
};

use crate::names::{ANSWERS, COMPARISONS, KINDS, ROLES, SERVERS, SYMBOLS, name_of};
use crate::parse::DEFAULT_TIMEOUT;
use crate::servers::{OperandValue, Verb};
use crate::{
    Block, Claim, ClientFact, Compare, Condition, Decision, Fact, Instruction, Line, Measure, MemberChange,
    Party, Pick, Quantity, QuizAnswer, QuizLine, Route, Scenario, Selection, ServerFact, Servers, Statement,
    Subject, Text, Traits, Who,
};

impl Scenario {
    /// Builds a scenario from `statements`. Each statement gets the line number that it will have when the scenario is printed.
    #[must_use]
    pub fn new(title: Option<Text>, setup: Setup, statements: Vec<Statement>) -> Scenario {
        let mut scenario = Scenario { title, setup, lines: Vec::new() };
        let number = |(number, statement)| Line { number, statement };
        let starts = statements.first().is_some_and(needs_start);
        let before = scenario.header().len() + usize::from(starts);
        scenario.lines = (before as u32 + 1..).zip(statements).map(number).collect();
        scenario
    }

    /// The setup lines that differ from the default.
    fn header(&self) -> Vec<String> {
        let Scenario { title, setup, .. } = self;
        let default = Setup::default();
        let mut lines: Vec<String> = title.iter().map(|title| line("title", title)).collect();
        // Always print `servers` for a trace, because the trace may mention fewer servers than the cluster has.
        if setup.servers != default.servers || setup.trace.is_some() {
            lines.push(line("servers", setup.servers));
        }
        if setup.seed != default.seed {
            lines.push(line("seed", setup.seed));
        }
        let complete = Setup {
            config: Config { flaws: default.config.flaws, ..Config::complete() },
            ..Setup::default()
        };
        let (from_default, from_complete) = (setup.unlike(&default), setup.unlike(&complete));
        if from_default.len() <= from_complete.len() {
            lines.extend(from_default.iter().map(set));
        } else {
            lines.push(line("option", "complete"));
            lines.extend(from_complete.iter().map(set));
        }
        lines.extend(setup.config.flaws.iter().map(|flaw| set(&Setting::Flaw(flaw, true))));
        if setup.latency != default.latency {
            lines.push(line("latency", Range(setup.latency)));
        }
        if setup.disk_latency != default.disk_latency {
            lines.push(line("disk", Range(setup.disk_latency)));
        }
        lines.extend(setup.own.iter().map(|(server, setting)| {
            let servers = Servers::These([*server].into_iter().collect());
            instruction_line(&Instruction::Servers(ServerAction::Set(*setting), servers))
        }));
        lines.extend(setup.trace.iter().flat_map(trace));
        lines
    }
}

/// Prints a trace (an imported log file) as `trace` statements, one for each line of the file. A statement includes the line's number in
/// the file, unless that number directly follows the previous one.
fn trace(trace: &Trace) -> Vec<String> {
    let Some(log) = trace.lines() else {
        return vec!["# The log of this run is too long for a scenario.".to_owned()];
    };
    let mut next = 1;
    let event = |LogLine { number, text }: &LogLine| {
        let follows = *number == next;
        next = number.saturating_add(1);
        if follows { line("trace", text) } else { line("trace", format_args!("{number} {text}")) }
    };
    log.iter().map(event).collect()
}

/// Whether the parser would mistake the first statement for a setup line, so that a `start` line must come before it.
fn needs_start(first: &Statement) -> bool {
    matches!(
        first,
        Statement::Do(Instruction::Set(_) | Instruction::Servers(ServerAction::Set(_), Servers::These(_)))
    )
}

/// Formats a line. The verb is padded, so that the arguments of all lines start in the same column.
fn line(verb: &str, rest: impl Display) -> String {
    format!("{verb:<8} {rest}")
}

/// Formats an instruction as a line, with the verb padded for alignment.
fn instruction_line(instruction: &Instruction) -> String {
    let text = instruction.to_string();
    match text.split_once(' ') {
        Some((verb, rest)) => line(verb, rest),
        None => text,
    }
}

fn set(setting: &Setting) -> String {
    instruction_line(&Instruction::Set(*setting))
}

impl Display for Scenario {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        for line in self.header() {
            writeln!(f, "{line}")?;
        }
        if self.lines.first().is_some_and(|line| needs_start(&line.statement)) {
            writeln!(f, "start")?;
        }
        self.lines.iter().try_fold(0, |depth, line| {
            let depth = write_indented(&line.statement, depth, f)?;
            writeln!(f).map(|()| depth)
        })?;
        Ok(())
    }
}

/// Writes a statement, indented for the nesting level `depth`. Returns the nesting level of the next statement.
fn write_indented(statement: &Statement, depth: usize, f: &mut Formatter<'_>) -> Result<usize, fmt::Error> {
    let depth = depth.saturating_sub(usize::from(matches!(statement, Statement::End)));
    write!(f, "{:width$}{statement}", "", width = 2 * depth)?;
    Ok(depth + usize::from(matches!(statement, Statement::Repeat(_))))
}

/// Writes each line of a block after a line break.
fn write_block(Block(lines): &Block, depth: usize, f: &mut Formatter<'_>) -> fmt::Result {
    lines.iter().try_fold(depth, |depth, line| {
        writeln!(f)?;
        write_indented(&line.statement, depth, f)
    })?;
    Ok(())
}

/// Formats statements on one line, separated by semicolons.
fn in_one_line(statements: impl Iterator<Item = Statement>) -> String {
    let words = |statement: Statement| statement.to_string().split_whitespace().collect::<Vec<_>>().join(" ");
    statements.map(words).collect::<Vec<_>>().join("; ")
}

impl Display for Statement {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            Statement::Do(instruction) => f.write_str(&instruction_line(instruction)),
            Statement::Try(instruction) => write!(f, "try      {instruction}"),
            Statement::Elect { server, term, with } => {
                write!(f, "elect    {server}")?;
                term.map_or(Ok(()), |term| write!(f, " term {term}"))?;
                with.map_or(Ok(()), |with| write!(f, " with {}", List(with)))
            }
            Statement::Wait(length) => write!(f, "wait     {}", Length(*length)),
            Statement::Until { condition, within } => {
                write!(f, "until    {condition}")?;
                if *within == DEFAULT_TIMEOUT { Ok(()) } else { write!(f, " within {}", Length(*within)) }
            }
            Statement::At { time, event } => {
                write!(f, "at       {}", Length(Duration::from_micros(time.as_micros())))?;
                event.map_or(Ok(()), |event| write!(f, " event {event}"))
            }
            Statement::Say(text) => write!(f, "say      {text}"),
            Statement::Expect(condition) => write!(f, "expect   {condition}"),
            Statement::ExpectRefused(instruction) => write!(f, "expect   refused {instruction}"),
            Statement::Never(condition) => write!(f, "never    {condition}"),
            Statement::Goal(condition) => write!(f, "goal     {condition}"),
            Statement::Show(symbol) => write!(f, "show     {}", name_of(&SYMBOLS, *symbol)),
            Statement::Name(Subject::Client(client), name) => {
                write!(f, "name     {} {name}", ClientName(*client))
            }
            Statement::Name(Subject::Value(key, value), name) => write!(f, "name     {key} {value} {name}"),
            Statement::Name(Subject::Answer(value), name) => write!(f, "name     answered {value} {name}"),
            Statement::Label(text) => write!(f, "label    {text}"),
            Statement::Hint(text) => write!(f, "hint     {text}"),
            Statement::Solution => f.write_str("solution"),
            Statement::Quiz(line) => line.fmt(f),
            Statement::Repeat(times) => write!(f, "repeat   {times}"),
            Statement::End => f.write_str("end"),
            Statement::You(Some(server)) => write!(f, "you      {server}"),
            Statement::You(None) => f.write_str("you      none"),
            Statement::Button(label, actions) => {
                write!(f, "button   {label}: {}", in_one_line(actions.iter().cloned()))
            }
            Statement::DeadEnd(condition, text) => write!(f, "never    {condition}: {text}"),
            Statement::Again(settings, block) => {
                let settings = settings.iter().map(|setting| Statement::Do(Instruction::Set(*setting)));
                write!(f, "again    {}", in_one_line(settings))?;
                write_block(block, 0, f)
            }
        }
    }
}

impl Display for Text {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        f.write_str(self.as_str())
    }
}

// ── Instructions ──

impl Display for Instruction {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        let via =
            |f: &mut Formatter<'_>, via: &Option<Who>| via.map_or(Ok(()), |via| write!(f, " via {via}"));
        match self {
            Instruction::Servers(action, servers) => match action {
                ServerAction::SetDiskLatency(span) => write!(f, "disk {servers} {}", Range(*span)),
                ServerAction::SetClock(rate) => write!(f, "clock {servers} {}", Percent(rate.get().into())),
                ServerAction::SetState(state) => write_state(state, *servers, f),
                ServerAction::Set(setting) => write_setting(*setting, Some(*servers), f),
                plain => {
                    let (Verb { words: [verb, ending], .. }, value) =
                        Verb::of(plain).expect("each action has a verb");
                    f.write_str(format!("{verb} {servers} {ending}").trim_end())?;
                    match value {
                        OperandValue::None | OperandValue::Entry(None) => Ok(()),
                        OperandValue::Duration(length) => write!(f, " {}", Length(length)),
                        OperandValue::Entry(Some(index)) => write!(f, " entry {index}"),
                    }
                }
            },
            Instruction::SpreadTimers => f.write_str("timers spread"),
            Instruction::LineUpTimers => f.write_str("timers together"),
            Instruction::Links(action, route) => match action {
                LinkAction::Cut => write!(f, "cut {route}"),
                LinkAction::Heal => write!(f, "heal {route}"),
                LinkAction::SetLatency(span) => write!(f, "latency {route} {}", Range(*span)),
                LinkAction::SetLoss(share) => write!(f, "loss {route} {}", Percent(share.get().into())),
                LinkAction::SetDuplication(share) => {
                    write!(f, "duplication {route} {}", Percent(share.get().into()))
                }
                LinkAction::SetReordering(share) => {
                    write!(f, "reordering {route} {}", Percent(share.get().into()))
                }
            },
            Instruction::Partition(groups) => {
                f.write_str("partition")?;
                for (index, group) in groups.iter().enumerate() {
                    write!(f, "{} {group}", if index == 0 { "" } else { " |" })?;
                }
                Ok(())
            }
            Instruction::Message(action, pick) => match action {
                MessageAction::Drop => write!(f, "drop {pick}"),
                MessageAction::Hold => write!(f, "hold {pick}"),
                MessageAction::Release => write!(f, "release {pick}"),
                MessageAction::Delay(length) => write!(f, "delay {pick} {}", Length(*length)),
                MessageAction::Duplicate => write!(f, "duplicate {pick}"),
                MessageAction::Deliver => write!(f, "deliver {pick}"),
            },
            Instruction::Intercept(selection, how) => match how {
                Interception::Drop => write!(f, "intercept drop {selection}"),
                Interception::Hold => write!(f, "intercept hold {selection}"),
                Interception::Delay(length) => write!(f, "intercept delay {selection} {}", Length(*length)),
            },
            Instruction::StopIntercepting(None) => f.write_str("intercept off"),
            Instruction::StopIntercepting(Some(selection)) => write!(f, "intercept off {selection}"),
            Instruction::Request { client, via, operation } => {
                f.write_str("request")?;
                if *client != sim::World::VISITOR {
                    write!(f, " {}", ClientName(*client))?;
                }
                via.map_or(Ok(()), |via| write!(f, " {via}"))?;
                write!(f, " {operation}")
            }
            Instruction::GiveUp(client) => write!(f, "give-up {}", ClientName(*client)),
            Instruction::Change { change, via: asked } => {
                match change {
                    MemberChange::Add(server) => write!(f, "add {server}")?,
                    MemberChange::AddLearner(server) => write!(f, "add {server} learner")?,
                    MemberChange::Remove(server) => write!(f, "remove {server}")?,
                    MemberChange::Demote(server) => write!(f, "demote {server}")?,
                    MemberChange::Replace(voters) => write!(f, "replace {}", List(*voters))?,
                    MemberChange::Reconfigure { voters, learners } => {
                        write!(f, "replace {} learners {}", List(*voters), List(*learners))?;
                    }
                }
                via(f, asked)
            }
            Instruction::Transfer { to, via: asked } => {
                write!(f, "transfer {to}")?;
                via(f, asked)
            }
            Instruction::FollowRaft => f.write_str("follow-raft"),
            Instruction::Set(setting) => write_setting(*setting, None, f),
        }
    }
}

fn write_state(state: &PlacedState, servers: Servers, f: &mut Formatter<'_>) -> fmt::Result {
    let PlacedState { term, voted_for, log, snapshot, commit, membership } = state;
    write!(f, "state {servers} term {term}")?;
    voted_for.map_or(Ok(()), |vote| write!(f, " vote {vote}"))?;
    if !log.is_empty() {
        f.write_str(" log")?;
    }
    log.iter().try_for_each(|term| write!(f, " {term}"))?;
    for (name, index) in [("snapshot", snapshot), ("commit", commit)] {
        if *index != LogIndex::ZERO {
            write!(f, " {name} {index}")?;
        }
    }
    let Some(Membership { voters, outgoing, learners }) = *membership else {
        return Ok(());
    };
    write!(f, " voters {}", List(voters))?;
    for (name, servers) in [("joint", outgoing), ("learners", learners)] {
        if !servers.is_empty() {
            write!(f, " {name} {}", List(servers))?;
        }
    }
    Ok(())
}

/// Writes a setting for the servers in `whose`, or for all servers if `whose` is `None`.
fn write_setting(setting: Setting, whose: Option<Servers>, f: &mut Formatter<'_>) -> fmt::Result {
    let whose = whose.map_or(String::new(), |servers| format!("{servers} "));
    if let Setting::Flaw(flaw, on) = setting {
        return write!(f, "flaw {whose}{}{}", flaw.name(), if on { "" } else { " off" });
    }
    let (kind, value) = setting.parts().ok_or(fmt::Error)?;
    write!(f, "option {whose}{} ", kind.description().name)?;
    let Some(value) = value else { return f.write_str("off") };
    match kind.description().unit {
        SettingUnit::Span | SettingUnit::Duration => Range(value.span()).fmt(f),
        SettingUnit::Percent => Percent(value.max).fmt(f),
        SettingUnit::Count => value.max.fmt(f),
        SettingUnit::Switch => f.write_str("on"),
    }
}

impl Display for Who {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            Who::Server(server) => server.fmt(f),
            Who::Leader => f.write_str("leader"),
        }
    }
}

impl Display for Servers {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            Servers::These(servers) => List(*servers).fmt(f),
            named => f.write_str(name_of(&SERVERS, *named)),
        }
    }
}

impl Display for Route {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        let Route { from, to, both_ways } = self;
        write!(f, "{from} {} {to}", if *both_ways { "<->" } else { "->" })
    }
}

impl Display for Pick {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            Pick::Exactly(MessageId(id)) => write!(f, "#{id}"),
            Pick::Oldest(selection) => selection.fmt(f),
            Pick::All(selection) if *selection == Selection::default() => f.write_str("all"),
            Pick::All(selection) => write!(f, "all {selection}"),
        }
    }
}

impl Display for Selection {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        let Selection { from, to, kind } = self;
        match (from, to) {
            (None, None) if kind.is_none() => return f.write_str("any"),
            (None, None) => {}
            (Some(from), None) => write!(f, "from {from}")?,
            (None, Some(to)) => write!(f, "to {to}")?,
            (Some(from), Some(to)) => write!(f, "{from}->{to}")?,
        }
        let Some(kind) = kind else {
            return Ok(());
        };
        let space = if from.is_some() || to.is_some() { " " } else { "" };
        write!(f, "{space}{}", name_of(&KINDS, *kind))
    }
}

impl Display for Party {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            Party::Server(who) => who.fmt(f),
            Party::Client(client) => ClientName(*client).fmt(f),
        }
    }
}

// ── Conditions ──

impl Display for Condition {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        let Condition(claims) = self;
        for (index, claim) in claims.iter().enumerate() {
            write!(f, "{}{claim}", if index == 0 { "" } else { " and " })?;
        }
        Ok(())
    }
}

impl Display for Claim {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        write!(f, "{}{}", if self.not { "not " } else { "" }, self.fact)
    }
}

impl Display for Fact {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            Fact::Servers(servers, fact) => write!(f, "{servers} {fact}"),
            Fact::Client(client, fact) => write!(f, "{} {fact}", ClientName(*client)),
            Fact::SomeLeader => f.write_str("a leader"),
            Fact::OneLeader => f.write_str("one leader"),
            Fact::NoLeader => f.write_str("no leader"),
            Fact::LogsEqual => f.write_str("logs equal"),
            Fact::Voters(voters) => write!(f, "voters {}", List(*voters)),
            Fact::Learners(learners) => write!(f, "learners {}", List(*learners)),
            Fact::Joint => f.write_str("joint"),
            Fact::InFlight(selection) => write!(f, "message {selection}"),
            Fact::Messages(selection, how, n) => write!(f, "messages {selection} {how}{n}"),
            Fact::Violation(property) => write!(f, "violation {}", property.id()),
            Fact::Cuts(how, n) => write!(f, "cuts {how}{n}"),
            Fact::NoViolation => f.write_str("no violation"),
        }
    }
}

impl Display for ServerFact {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            ServerFact::Leads(None) => f.write_str("leads"),
            ServerFact::Leads(Some(term)) => write!(f, "leads term {term}"),
            ServerFact::Is(role) => write!(f, "is {}", name_of(&ROLES, *role)),
            ServerFact::Term(how, n) => write!(f, "term {how}{n}"),
            ServerFact::Log(how, n) => write!(f, "log {how}{n}"),
            ServerFact::LastTerm(how, n) => write!(f, "last term {how}{n}"),
            ServerFact::Entry(index, how, n) => write!(f, "entry {index} term {how}{n}"),
            ServerFact::Commit(how, n) => write!(f, "commit {how}{n}"),
            ServerFact::Applied(how, n) => write!(f, "applied {how}{n}"),
            ServerFact::Snapshot(how, n) => write!(f, "snapshot {how}{n}"),
            ServerFact::Vote(Some(server)) => write!(f, "vote {server}"),
            ServerFact::Vote(None) => f.write_str("vote none"),
            ServerFact::Value(key, how, n) => write!(f, "value {key} {how}{n}"),
            ServerFact::NoValue(key) => write!(f, "value {key} none"),
            ServerFact::Votes => f.write_str("votes"),
            ServerFact::Voters(voters) => write!(f, "voters {}", List(*voters)),
            ServerFact::Learners(learners) => write!(f, "learners {}", List(*learners)),
            ServerFact::Joint => f.write_str("joint"),
            ServerFact::Lease => f.write_str("lease"),
            ServerFact::Next(to, how, n) => write!(f, "next {to} {how}{n}"),
            ServerFact::Match(to, how, n) => write!(f, "match {to} {how}{n}"),
            ServerFact::InFlight(to, how, n) => write!(f, "in-flight {to} {how}{n}"),
            ServerFact::Reaches(how, n) => write!(f, "reaches {how}{n}"),
            ServerFact::Said(kind) => write!(f, "said {}", kind.name()),
        }
    }
}

impl Display for ClientFact {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            ClientFact::Waits => f.write_str("waits"),
            ClientFact::GaveUp => f.write_str("gave-up"),
            ClientFact::Idle => f.write_str("idle"),
            ClientFact::Answered => f.write_str("answered"),
            ClientFact::AnsweredValue(value) => write!(f, "answered {value}"),
            ClientFact::AnsweredNone => f.write_str("answered none"),
            ClientFact::AnsweredNoSession => f.write_str("answered no-session"),
        }
    }
}

/// Writes the operator and a space. Writes nothing for `=`, which is the default.
impl Display for Compare {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        if *self == Compare::Equal { Ok(()) } else { write!(f, "{} ", name_of(&COMPARISONS, *self)) }
    }
}

// ── Questions ──

impl Display for QuizLine {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            QuizLine::Ask(text) => write!(f, "ask      {text}"),
            QuizLine::Choice(condition, text) => write!(f, "choice   {condition}: {text}"),
            QuizLine::Reply(answer, text) => write!(f, "reply    {answer}: {text}"),
            QuizLine::OtherReply(text) => write!(f, "reply    other: {text}"),
            QuizLine::Reason(text) => write!(f, "reply    right: {text}"),
            QuizLine::If(answer, block) => {
                write!(f, "if       {answer}")?;
                write_block(block, 1, f)?;
                f.write_str("\nend")
            }
            QuizLine::Decide(Decision::Choice) => f.write_str("decide"),
            QuizLine::Decide(decision) => write!(f, "decide   {decision}"),
        }
    }
}

impl Display for QuizAnswer {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            QuizAnswer::Number(number) => number.fmt(f),
            QuizAnswer::Servers(servers) => List(*servers).fmt(f),
            named => f.write_str(name_of(&ANSWERS, *named)),
        }
    }
}

impl Display for Decision {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            Decision::Choice => Ok(()),
            Decision::Condition(condition) => condition.fmt(f),
            Decision::Number(quantity) => quantity.fmt(f),
            Decision::Server(traits) => write!(f, "which server {traits}"),
            Decision::Servers(traits) => write!(f, "which servers {traits}"),
        }
    }
}

impl Display for Quantity {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            Quantity::Server(who, measure) => write!(f, "{who} {measure}"),
            Quantity::Value(who, key) => write!(f, "{who} value {key}"),
            Quantity::Answer(client) => write!(f, "{} answer", ClientName(*client)),
            Quantity::Shared(servers) => write!(f, "{servers} shared"),
            Quantity::HowMany(traits) => write!(f, "how many servers {traits}"),
            Quantity::CouldCrash => f.write_str("how many servers could crash"),
        }
    }
}

impl Display for Traits {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        let Traits::Are(facts) = self else {
            return f.write_str("could win");
        };
        for (index, (not, fact)) in facts.iter().enumerate() {
            write!(f, "{}{}{fact}", if index == 0 { "" } else { " and " }, if *not { "not " } else { "" })?;
        }
        Ok(())
    }
}

/// Writes the measure like the corresponding `ServerFact`, but without the number to compare with: `commit` instead of `commit 0`.
impl Display for Measure {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        let fact = self.compared(Compare::Equal, 0).to_string();
        f.write_str(fact.strip_suffix(" 0").unwrap_or(&fact))
    }
}

// ── Values ──

/// Displays a duration in the largest unit in which its value is at least 1.
pub(crate) struct Length(pub(crate) Duration);
struct Range(Span);
struct Percent(u64);
pub(crate) struct List(pub(crate) ServerSet);
pub(crate) struct ClientName(pub(crate) ClientId);

impl Display for Length {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        let micros = self.0.as_micros();
        let (unit, decimals, name) = match micros {
            1_000_000.. => (1_000_000, 6, "s"),
            1_000.. => (1_000, 3, "ms"),
            _ => (1, 0, "us"),
        };
        write!(f, "{}", micros / unit)?;
        let fraction = micros % unit;
        if fraction != 0 {
            let digits = format!("{fraction:0decimals$}");
            write!(f, ".{}", digits.trim_end_matches('0'))?;
        }
        f.write_str(name)
    }
}

impl Display for Range {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        let Span { min, max } = self.0;
        write!(f, "{}", Length(min))?;
        if min == max { Ok(()) } else { write!(f, "..{}", Length(max)) }
    }
}

impl Display for Percent {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        let Percent(permille) = self;
        write!(f, "{}", permille / 10)?;
        if permille % 10 != 0 {
            write!(f, ".{}", permille % 10)?;
        }
        f.write_str("%")
    }
}

impl Display for List {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        if self.0.is_empty() {
            return f.write_str("none");
        }
        for (index, server) in self.0.iter().enumerate() {
            let server: ServerId = server;
            write!(f, "{}{server}", if index == 0 { "" } else { " " })?;
        }
        Ok(())
    }
}

impl Display for ClientName {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        write!(f, "C{}", self.0.0)
    }
}
