//! The syntax tree of a scenario.

use check::Property;
use raft::{ClientId, Duration, ServerId, ServerSet, Term, Time};
use sim::{
    Interception, Key, LinkAction, MessageAction, MessageId, MessageKind, Operation, ServerAction, Setting,
    Setup,
};

use crate::ReasonKind;

/// A scenario: the setup of a world, and the statements to execute in it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Scenario {
    /// The text of the `title` line, if there is one.
    pub title: Option<Text>,
    /// The setup of the world.
    pub setup: Setup,
    /// The statements, in order.
    pub lines: Vec<Line>,
}

impl Scenario {
    /// The index of the `solution` line, or the number of lines if there is no solution. From this index on, the reader acts
    /// instead of the scenario.
    #[must_use]
    pub fn solution(&self) -> usize {
        let is_solution = |line: &Line| matches!(line.statement, Statement::Solution);
        self.lines.iter().position(is_solution).unwrap_or(self.lines.len())
    }

    /// Whether the scenario includes a solution. When a scenario is opened for a reader, the solution is left out until the
    /// reader asks for it.
    #[must_use]
    pub fn has_solution(&self) -> bool {
        self.solution() < self.lines.len()
    }

    /// The lines that aren't [annotations](Statement::is_annotation).
    pub fn lines_without_annotations(&self) -> impl Iterator<Item = &Line> {
        self.lines.iter().filter(|line| !line.statement.is_annotation())
    }

    /// The subject and the name of each `name` line.
    pub fn names(&self) -> impl Iterator<Item = (Subject, &Text)> {
        self.lines.iter().filter_map(|line| match &line.statement {
            Statement::Name(subject, name) => Some((*subject, name)),
            _ => None,
        })
    }

    /// The name of a client, a value or an answer, if it has one.
    #[must_use]
    pub fn name_of(&self, subject: Subject) -> Option<&Text> {
        self.names().find(|(named, _)| *named == subject).map(|(_, name)| name)
    }

    /// The labeled actions of the solution. The reader gets a button for each.
    pub fn buttons(&self) -> impl Iterator<Item = (&Instruction, &Text)> {
        self.lines.windows(2).filter_map(|pair| match (&pair[0].statement, &pair[1].statement) {
            (Statement::Do(instruction), Statement::Label(label)) => Some((instruction, label)),
            _ => None,
        })
    }

    /// All buttons of the scenario's task, each with its label and statements. The buttons of `button` lines come first,
    /// followed by [`Scenario::buttons`].
    pub fn all_buttons(&self) -> impl Iterator<Item = (&Text, Vec<Statement>)> {
        let own = self.lines.iter().filter_map(|line| match &line.statement {
            Statement::Button(label, actions) => Some((label, actions.clone())),
            _ => None,
        });
        own.chain(self.buttons().map(|(action, label)| (label, vec![Statement::Do(action.clone())])))
    }

    /// The label of the statement in the given line, if a `label` line follows it. A `goal`, a `never` or an action can have a label.
    #[must_use]
    pub fn label_of(&self, line: u32) -> Option<&Text> {
        let next = self.lines.iter().find(|next| line < next.number)?;
        if let Statement::Label(text) = &next.statement { Some(text) } else { None }
    }
}

/// A statement with its line number.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Line {
    /// The line number, from 1.
    pub number: u32,
    /// The statement.
    pub statement: Statement,
}

/// The lines of an `if` or an `again`.
#[derive(Clone, Eq, Default, Debug)]
pub struct Block(pub Vec<Line>);

/// Ignores line numbers, because they change when a scenario is printed.
impl PartialEq for Block {
    fn eq(&self, other: &Block) -> bool {
        self.0.iter().map(|line| &line.statement).eq(other.0.iter().map(|line| &line.statement))
    }
}

/// One line of prose, trimmed and without control characters.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Text(String);

impl Text {
    /// Replaces control characters with spaces, and trims the text. None if nothing is left.
    #[must_use]
    pub fn new(text: &str) -> Option<Text> {
        let text = text.replace(char::is_control, " ");
        let text = text.trim();
        if text.is_empty() { None } else { Some(Text(text.to_owned())) }
    }

    /// The prose.
    #[must_use]
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

/// A statement.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Statement {
    /// `crash S1`: do something to the world.
    Do(Instruction),
    /// `try add S4`: do something to the world, and continue if it is refused.
    Try(Instruction),
    /// `elect S1 term 2 with S2 S3`: make a server win an election.
    Elect {
        /// The server.
        server: ServerId,
        /// The term that the server must win. `None` allows any term.
        term: Option<Term>,
        /// The servers that receive the candidate's vote requests. `None` means all servers.
        with: Option<ServerSet>,
    },

    /// `wait 100ms`: run for this long.
    Wait(Duration),
    /// `until S1 leads within 2s`: run until a condition holds.
    Until {
        /// The condition.
        condition: Condition,
        /// The time limit.
        within: Duration,
    },
    /// `at 1.5s event 2345`: run to a moment.
    At {
        /// The moment.
        time: Time,
        /// The number of events up to that moment. It distinguishes between events that happen at the same time.
        event: Option<u64>,
    },

    /// `say …`: a sentence for the reader.
    Say(Text),
    /// `show timers`: from the next step on, the picture of the cluster shows this kind of detail.
    Show(Symbol),
    /// `expect S1 leads`: a condition must hold now.
    Expect(Condition),
    /// `expect refused crash S1`: the world or a server must refuse an instruction.
    ExpectRefused(Instruction),
    /// `never S2 leads`: from this line on, the condition must not hold. In a reader's task, the rule stops applying once the
    /// scenario has ended and all goals are reached.
    Never(Condition),
    /// `goal S2 leads`: something that the visitor should make happen.
    Goal(Condition),
    /// `label …`: describes the `goal`, `never` or action of the previous line in plain words.
    ///
    /// A label after an action creates a button. If the page that embeds the playground locks the controls for that action, the
    /// button is locked too. If the action is a request, the button also appears on each server's card, where it sends the
    /// request to that server. The button for a `cas` request is disabled once the same `cas` has succeeded.
    Label(Text),
    /// `hint …`: help with the goals. The page shows the hints one at a time, when the visitor asks for them.
    Hint(Text),
    /// `solution`: the following lines show one way to reach the goals. A page runs them only if the visitor asks.
    Solution,

    /// `ask …`, `choice …`, `reply …`, `decide …`: a line of a question for the reader.
    Quiz(QuizLine),

    /// `repeat 3`: repeat the lines up to `end`.
    Repeat(u32),
    /// `end`: the end of a `repeat` block.
    End,

    /// `name C1 Ana`: the name that the page shows for a client, a value or an answer. It applies to the whole scenario.
    Name(Subject, Text),

    /// `you S3`, `you none`: from the next step on, the reader plays the role of this server, or of no server.
    You(Option<ServerId>),
    /// `button Power outage: crash all; restart all`: a button of the task. Its statements are actions and `wait`.
    Button(Text, Vec<Statement>),
    /// `never S2 leads: S2 has won.`: a `never` rule that is hidden from the reader until it is broken. The text then explains
    /// what happened.
    DeadEnd(Condition, Text),
    /// `again flaw vote-twice off`: replays the task with these settings. The block consists of all remaining lines. See
    /// [`Scenario::replay`].
    ///
    /// Until the block's second `say`, the page describes each of the reader's actions with the label of its button. The page
    /// stops at the first new decision by a server, and gives the reason for it. A decision is new if, under the old settings,
    /// the server made no decision of that kind in that term. If the page that embeds the playground sets `panels`, only the
    /// block's own steps are shown.
    Again(Vec<Setting>, Block),
}

impl Statement {
    /// The text that a `say` or `ask` line shows to the reader. `None` for other statements.
    #[must_use]
    pub fn prose(&self) -> Option<&Text> {
        if let Statement::Say(text) | Statement::Quiz(QuizLine::Ask(text)) = self { Some(text) } else { None }
    }

    /// Whether the line is a step of the lesson: a `say`, an `ask` or a `decide` line. A `decide` line counts because it shows
    /// the answer.
    #[must_use]
    pub fn is_step(&self) -> bool {
        self.prose().is_some() || matches!(self, Statement::Quiz(QuizLine::Decide(_)))
    }

    /// Whether the line is `show`, `name`, `label`, `you`, `reply other` or `reply right`. These lines don't change the run, the
    /// steps or the answers. So adding such a line to a lesson doesn't affect students' completion codes, saved sessions, or pages
    /// that embed the lesson.
    #[must_use]
    pub fn is_annotation(&self) -> bool {
        matches!(
            self,
            Statement::Show(_)
                | Statement::Name(..)
                | Statement::Label(_)
                | Statement::You(_)
                | Statement::Quiz(QuizLine::OtherReply(_) | QuizLine::Reason(_))
        )
    }
}

/// What a `name` line names.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Subject {
    /// `C1`: a client.
    Client(ClientId),
    /// `seat 1`: a value of a key.
    Value(Key, i64),
    /// `answered 0`: the thing that a client obtains when its request succeeds with this answer, such as a ticket.
    Answer(i64),
}

/// A detail that a lesson's picture of the cluster hides until it matters. A `show` line reveals it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Symbol {
    /// `timers`: the election timers.
    Timers,
    /// `commits`: whether entries are committed.
    Commits,
    /// `indexes`: the leader's next and match indexes.
    Indexes,
    /// `delays`: the labels of slow links.
    Delays,
    /// `logs`: the logs, in a lesson for beginners.
    Logs,
    /// `disks`: what each server has in memory and what it has on disk.
    Disks,
    /// `matches`: when the reader takes the role of a server, which entries in that server's log match the leader's log.
    Matches,
    /// `majorities`: which servers have the latest entry, and which have voted for the latest candidate.
    Majorities,
    /// `serials`: the serial numbers of requests.
    Serials,
}

/// Something to do to the world. Each instruction becomes one or more [`Action`](sim::Action)s.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Instruction {
    /// `crash S1 S2`, `state S1 term 4 vote S2 log 1 1 4`: the same action for each server.
    Servers(ServerAction, Servers),
    /// `timers spread`.
    SpreadTimers,
    /// `timers together`.
    LineUpTimers,
    /// `cut S1 -> S2`: an action on links.
    Links(LinkAction, Route),
    /// `partition S1 S2 | S3 S4 S5`.
    Partition(Vec<Servers>),
    /// `drop S1->S3 AppendEntries`: an action on messages in flight.
    Message(MessageAction, Pick),
    /// `intercept drop S1->S3 AppendEntries`: a rule for new messages.
    Intercept(Selection, Interception),
    /// `intercept off`: removes all intercept rules, or only the rule for the selected messages.
    StopIntercepting(Option<Selection>),
    /// `request C2 leader set x 1`.
    Request {
        /// The client.
        client: ClientId,
        /// The server that the client asks first.
        via: Option<Who>,
        /// The operation.
        operation: Operation,
    },
    /// `give-up C1`: the client stops waiting.
    GiveUp(ClientId),
    /// `add S6`, `remove S2`, `demote S2`, `replace S1 S2 S6 learners S3`.
    Change {
        /// The requested change.
        change: MemberChange,
        /// The server to ask. None for the leader.
        via: Option<Who>,
    },
    /// `transfer S2`.
    Transfer {
        /// The next leader.
        to: Who,
        /// The server to ask. None for the leader.
        via: Option<Who>,
    },
    /// `follow-raft`: ends the replay of a trace.
    FollowRaft,
    /// `option pre-vote on`, `flaw vote-twice`.
    Set(Setting),
}

/// A membership change.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MemberChange {
    /// `add S6`.
    Add(ServerId),
    /// `add S6 learner`.
    AddLearner(ServerId),
    /// `remove S2`.
    Remove(Who),
    /// `demote S2`.
    Demote(Who),
    /// `replace S1 S2 S6`.
    Replace(ServerSet),
    /// `replace S1 S2 S6 learners S3`.
    Reconfigure {
        /// The new voters.
        voters: ServerSet,
        /// The new learners, in addition to the existing ones.
        learners: ServerSet,
    },
}

/// One server, by number or by role.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Who {
    /// `S1`.
    Server(ServerId),
    /// `leader`: the leader of the highest term that has one.
    Leader,
}

/// Some servers, by number or by role.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Servers {
    /// `S1 S2`; `none` if there are none.
    These(ServerSet),
    /// `leader`.
    Leader,
    /// `followers`: all running followers.
    Followers,
    /// `minority`: in an instruction, the largest minority, made up of the leader and the lowest-numbered other voters. In a
    /// condition, at least one server but not a majority.
    Minority,
    /// `majority`: in an instruction, all servers that are not in `minority`. In a condition, at least a majority.
    Majority,
    /// `members`: the voters and learners in the leader's configuration.
    Members,
    /// `all`.
    All,
}

/// `S1 S2 -> S3` or `S1 <-> S2`: the links from each server in `from` to each server in `to`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Route {
    /// The servers at which the links start.
    pub from: Servers,
    /// The servers at which the links end.
    pub to: Servers,
    /// Whether the links in the other direction are included.
    pub both_ways: bool,
}

/// Selects messages in flight.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Pick {
    /// `#17`: the message with this number.
    Exactly(MessageId),
    /// `S1->S3 AppendEntries`: the oldest match.
    Oldest(Selection),
    /// `all S1->S3 AppendEntries`: all matches.
    All(Selection),
}

/// A pattern for messages.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Selection {
    /// The sender.
    pub from: Option<Party>,
    /// The receiver.
    pub to: Option<Party>,
    /// The message type.
    pub kind: Option<MessageKind>,
}

/// The sender or receiver of a message.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Party {
    /// A server.
    Server(Who),
    /// A client.
    Client(ClientId),
}

/// Claims that must all be true, joined with `and`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Condition(pub Vec<Claim>);

/// A fact, or its negation.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Claim {
    /// Whether the claim starts with `not`.
    pub not: bool,
    /// The fact.
    pub fact: Fact,
}

/// A fact about the world.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Fact {
    /// `S1 leads`: a fact that holds for each of the named servers, or for a majority or minority of the servers.
    Servers(Servers, ServerFact),
    /// `C1 waits`: a fact about a client.
    Client(ClientId, ClientFact),
    /// `a leader`: there is at least one leader.
    SomeLeader,
    /// `one leader`: there is exactly one leader.
    OneLeader,
    /// `no leader`: there is no leader.
    NoLeader,
    /// `logs equal`: all running servers have the same entries.
    LogsEqual,
    /// `voters S1 S2 S3`: exactly these are the voters in the leader's configuration.
    Voters(ServerSet),
    /// `learners S4`: exactly these are the learners in the leader's configuration.
    Learners(ServerSet),
    /// `joint`: the leader's configuration is a joint one.
    Joint,
    /// `message S1->S3 AppendEntries`: a matching message is in flight.
    InFlight(Selection),
    /// `messages S1->S3 >= 2`: the number of matching messages in flight.
    Messages(Selection, Compare, u64),
    /// `violation election-safety`: the property is broken.
    Violation(Property),
    /// `no violation`: no property is broken.
    NoViolation,
    /// `cuts <= 1`: the number of links that are cut, one way or both.
    Cuts(Compare, u64),
}

/// A fact about a server. For a crashed server, the term, vote, log and snapshot come from its disk. Only the entries in its
/// snapshot count as committed and applied.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ServerFact {
    /// `leads term 2`: the server is a leader, in this term if a term is given.
    Leads(Option<Term>),
    /// `is follower`.
    Is(ServerRole),
    /// `term >= 2`: the server's current term.
    Term(Compare, u64),
    /// `log 3`: the index of the server's last entry.
    Log(Compare, u64),
    /// `last term 2`: the term of the server's last entry.
    LastTerm(Compare, u64),
    /// `entry 3 term 2`: the term of an entry. False if there is no such entry.
    Entry(u64, Compare, u64),
    /// `commit >= 3`: the server's commit index.
    Commit(Compare, u64),
    /// `applied 3`: the index of the last applied entry.
    Applied(Compare, u64),
    /// `snapshot 3`: the last index that the server's snapshot covers, or 0 without a snapshot.
    Snapshot(Compare, u64),
    /// `vote S1`, `vote none`: the server's vote in its current term.
    Vote(Option<ServerId>),
    /// `value x 1`: the value of a key in the server's state machine. False if the key has no value.
    Value(Key, Compare, i64),
    /// `value x none`: the server's state machine has no value for the key.
    NoValue(Key),
    /// `votes`: the server is a voter in the leader's configuration.
    Votes,
    /// `voters S1 S2 S3`: the server's own configuration has exactly these voters.
    Voters(ServerSet),
    /// `learners S4`: the server's own configuration has exactly these learners.
    Learners(ServerSet),
    /// `joint`: the server's own configuration is a joint configuration.
    Joint,
    /// `lease`: the server is a leader with a valid read lease.
    Lease,
    /// `next S2 4`: the server's next index for a follower. False unless the server is a leader.
    Next(Who, Compare, u64),
    /// `match S2 >= 3`: the server's match index for a follower. False unless the server is a leader.
    Match(Who, Compare, u64),
    /// `in-flight S2 < 4`: how many of the server's AppendEntries messages a follower hasn't answered, as far as the server
    /// knows. False unless the server is a leader.
    InFlight(Who, Compare, u64),
    /// `said withheld-commit`: the server has given this reason for a decision since the last instruction started.
    Said(ReasonKind),
    /// `reaches >= 3`: the number of running servers that this server can exchange messages with, including itself.
    Reaches(Compare, u64),
}

/// The role or status of a server.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ServerRole {
    /// `follower`.
    Follower,
    /// `candidate`.
    Candidate,
    /// `leader`.
    Leader,
    /// `running`: the server is not crashed.
    Running,
    /// `crashed`.
    Crashed,
    /// `paused`.
    Paused,
}

/// A fact about a client.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ClientFact {
    /// `waits`: the client is waiting for an answer.
    Waits,
    /// `idle`: the client is not waiting for an answer.
    Idle,
    /// `gave-up`: the client has given up since its last `request`.
    GaveUp,
    /// `answered`: the client has received an answer since its last `request`.
    Answered,
    /// `answered 5`: the answer was this value.
    AnsweredValue(i64),
    /// `answered none`: the answer was that the key has no value.
    AnsweredNone,
    /// `answered no-session`: the answer was that the client has no session.
    AnsweredNoSession,
}

/// A comparison of numbers.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Compare {
    /// `=`, which can be omitted.
    Equal,
    /// `<`.
    Less,
    /// `<=`.
    AtMost,
    /// `>`.
    More,
    /// `>=`.
    AtLeast,
}

/// A line of a question for the reader.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum QuizLine {
    /// `ask Does S1 win?`: a question for the reader. A later `decide` line answers it.
    Ask(Text),
    /// `choice S1 leads: S1 stays the leader`: a possible answer, with the condition that makes it right.
    Choice(Condition, Text),
    /// `reply no: S2 and S3 are a majority`: a reply to a reader who gave this answer.
    Reply(QuizAnswer, Text),
    /// `reply other: It takes three`: the reply to any wrong answer that has no `reply` line of its own.
    OtherReply(Text),
    /// `decide S1 leads`: the current state of the run determines the right answer.
    Decide(Decision),
    /// `reply right: It takes three`: explains why the right answer is right. Every reader sees it, whatever they answered.
    Reason(Text),
    /// `if yes`: the lines up to `end` are played if the reader gives this answer. See [`Scenario::detour`].
    ///
    /// If the reader's first answer has such a block, the question isn't added to the missed questions that the reader reviews
    /// later. The answer still counts in homework.
    If(QuizAnswer, Block),
}

/// An answer to a question.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum QuizAnswer {
    /// `yes`.
    Yes,
    /// `no`.
    No,
    /// `none`: no number, or no server.
    None,
    /// `3`.
    Number(i64),
    /// `S1 S3`: at least one server.
    Servers(ServerSet),
    /// `B`: one of the choices, counted from 0.
    Choice(u8),
}

impl QuizAnswer {
    /// The maximum number of choices.
    pub const MAX_CHOICES: usize = 8;
}

/// How the run determines the answer to a question.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Decision {
    /// `decide`: the choice whose condition is true.
    Choice,
    /// `decide S1 leads`: yes if the condition is true, and no otherwise.
    Condition(Condition),
    /// `decide S1 commit`: the answer is the value of this quantity, or `none` if it has no value.
    Number(Quantity),
    /// `decide which server leads`: the answer is the only server that satisfies the predicate, or `none` if no server does.
    Server(Traits),
    /// `decide which servers could win`: the answer is all servers that satisfy the predicate, or `none` if no server does.
    Servers(Traits),
}

/// A number that is read from the run to answer a question.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Quantity {
    /// `S1 commit`.
    Server(Who, Measure),
    /// `S1 value x`: the value of a key in the server's state machine.
    Value(Who, Key),
    /// `C1 answer`: the value that a client got since its last `request`.
    Answer(ClientId),
    /// `S1 S2 shared`: the last entry that all of these servers have in common.
    Shared(Servers),
    /// `how many servers vote S1`: the number of servers that satisfy the predicate.
    HowMany(Traits),
    /// `how many servers could crash`: the number of servers that could crash while a remaining server could still win an
    /// election. The servers crash one at a time, starting with the leader.
    CouldCrash,
}

/// A predicate that selects servers.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Traits {
    /// `is running and not leads`: facts that must all hold for the server. The flag is true if a fact is negated with `not`.
    Are(Vec<(bool, ServerFact)>),
    /// `could win`: the server would win an election if no other server ran as a candidate.
    CouldWin,
}

/// A numeric property of a server.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Measure {
    /// `term`.
    Term,
    /// `log`.
    Log,
    /// `last term`.
    LastTerm,
    /// `entry 3 term`.
    Entry(u64),
    /// `commit`.
    Commit,
    /// `applied`.
    Applied,
    /// `snapshot`.
    Snapshot,
    /// `next S2`.
    Next(Who),
    /// `match S2`.
    Match(Who),
    /// `in-flight S2`.
    InFlight(Who),
}

impl Measure {
    /// The fact that compares this measure to `n` with the operator `how`.
    pub(crate) fn compared(self, how: Compare, n: u64) -> ServerFact {
        match self {
            Measure::Term => ServerFact::Term(how, n),
            Measure::Log => ServerFact::Log(how, n),
            Measure::LastTerm => ServerFact::LastTerm(how, n),
            Measure::Entry(index) => ServerFact::Entry(index, how, n),
            Measure::Commit => ServerFact::Commit(how, n),
            Measure::Applied => ServerFact::Applied(how, n),
            Measure::Snapshot => ServerFact::Snapshot(how, n),
            Measure::Next(to) => ServerFact::Next(to, how, n),
            Measure::Match(to) => ServerFact::Match(to, how, n),
            Measure::InFlight(to) => ServerFact::InFlight(to, how, n),
        }
    }
}
