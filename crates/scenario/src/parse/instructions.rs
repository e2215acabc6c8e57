//! Parses instructions.

use language::translatable;
use raft::{ClientId, LogIndex, Membership, ServerSet, Term};
use sim::{
    Interception, LinkAction, MessageAction, MessageId, Operation, PlacedState, ServerAction, Setting,
    SetupError, World,
};

use super::values;
use super::words::{Expected, Parsed, Words};
use crate::servers::{Operand, VERBS, Verb};
use crate::{Instruction, Line, MemberChange, Party, Pick, Route, Selection, Servers, Statement, names};

/// A function that parses the rest of an instruction, after its verb.
type ReadRest = fn(&mut Words<'_>) -> Parsed<Instruction>;

/// The instructions that have a parser of their own. The simple actions on servers are in [`VERBS`].
static OTHERS: &[(&str, ReadRest)] = &[
    ("option", |words| words.setting(Words::option)),
    ("flaw", |words| words.setting(Words::flaw)),
    ("disk", |words| words.on_servers("disk", |words| words.span().map(ServerAction::SetDiskLatency))),
    ("clock", |words| words.on_servers("clock", |words| words.clock_rate().map(ServerAction::SetClock))),
    ("timers", |words| words.timers()),
    ("state", |words| words.on_servers("state", Words::state)),
    ("cut", |words| Ok(Instruction::Links(LinkAction::Cut, words.route()?))),
    ("heal", |words| words.on_links(|_| Ok(LinkAction::Heal))),
    ("partition", |words| words.groups().map(Instruction::Partition)),
    ("latency", |words| words.on_links(|words| words.span().map(LinkAction::SetLatency))),
    ("loss", |words| words.on_links(|words| words.permille().map(LinkAction::SetLoss))),
    ("duplication", |words| words.on_links(|words| words.permille().map(LinkAction::SetDuplication))),
    ("reordering", |words| words.on_links(|words| words.permille().map(LinkAction::SetReordering))),
    ("drop", |words| words.on_messages(|_| Ok(MessageAction::Drop))),
    ("hold", |words| words.on_messages(|_| Ok(MessageAction::Hold))),
    ("release", |words| words.on_messages(|_| Ok(MessageAction::Release))),
    ("delay", |words| words.on_messages(|words| words.duration().map(MessageAction::Delay))),
    ("duplicate", |words| words.on_messages(|_| Ok(MessageAction::Duplicate))),
    ("deliver", |words| words.on_messages(|_| Ok(MessageAction::Deliver))),
    ("intercept", |words| words.intercept()),
    ("request", |words| words.request()),
    ("give-up", |words| words.give_up()),
    ("add", |words| words.change(Words::add)),
    ("remove", |words| words.change(|words| words.who().map(MemberChange::Remove))),
    ("demote", |words| words.change(|words| words.who().map(MemberChange::Demote))),
    ("replace", |words| words.change(Words::replace)),
    ("transfer", |words| Ok(Instruction::Transfer { to: words.who()?, via: words.via()? })),
    ("follow-raft", |_| Ok(Instruction::FollowRaft)),
];

/// The words that can start an instruction.
pub(super) fn verbs() -> Vec<&'static str> {
    let plain = VERBS.iter().filter(|verb| verb.words[1].is_empty());
    plain.map(|verb| verb.words[0]).chain(names::words_of(OTHERS)).collect()
}

/// A placeholder for the term of a `state` line that specifies none. It is replaced after all lines are read. The value is too
/// large to be written in a scenario.
const OPEN_TERM: Term = Term(u64::MAX);

/// Fills in the term of each `state` line that has none. The term is one higher than the highest term in any `state` line. A
/// lower term could make the logs impossible, because some logs can only occur if a later leader has replicated them.
pub(super) fn choose_open_terms(lines: &mut [Line]) {
    let states = lines.iter_mut().filter_map(|line| match &mut line.statement {
        Statement::Do(Instruction::Servers(ServerAction::SetState(state), _))
        | Statement::Try(Instruction::Servers(ServerAction::SetState(state), _)) => Some(state),
        _ => None,
    });
    let states: Vec<&mut PlacedState> = states.collect();
    let terms = states.iter().flat_map(|state| state.log.iter().chain([&state.term]));
    let last = terms.copied().filter(|term| *term != OPEN_TERM).max().unwrap_or_default();
    for state in states.into_iter().filter(|state| state.term == OPEN_TERM) {
        state.term = last.next();
    }
}

impl Words<'_> {
    /// An instruction, if the next word starts one.
    pub(super) fn instruction(&mut self) -> Parsed<Option<Instruction>> {
        if let Some(read) = self.take_if(|word| names::value_of(OTHERS, word)) {
            return read(self).map(Some);
        }
        let Some(verb) = self.take_if(|word| VERBS.iter().find(|verb| verb.words == [word, ""])) else {
            return Ok(None);
        };
        let plain = |words: &mut Self| {
            let endings = names::words_of(&endings(verb.words[0]));
            if endings.is_empty() || words.at_end() || !matches!(verb.operand, Operand::None(_)) {
                words.operand(verb)
            } else {
                Err(words.expected(&endings))
            }
        };
        self.on_servers(verb.words[0], plain).map(Some)
    }

    // ── Servers ──

    /// Parses the servers after `verb`, and then a keyword such as `torn` in `crash S1 torn`. If no such keyword follows,
    /// `read` parses the rest.
    fn on_servers(
        &mut self,
        verb: &str,
        read: impl Fn(&mut Self) -> Parsed<ServerAction>,
    ) -> Parsed<Instruction> {
        let servers = self.servers()?;
        let action = match self.take_named(&endings(verb)) {
            Some(verb) => self.operand(verb)?,
            None => read(self)?,
        };
        Ok(Instruction::Servers(action, servers))
    }

    /// Parses the operand of `verb`, if it takes one, and builds the action.
    fn operand(&mut self, verb: &Verb) -> Parsed<ServerAction> {
        Ok(match &verb.operand {
            Operand::None(action) => action.clone(),
            Operand::Duration(action) => action(self.duration()?),
            Operand::Entry(action) if self.take("entry") => action(Some(LogIndex(self.number()?))),
            Operand::Entry(action) => action(None),
        })
    }

    fn timers(&mut self) -> Parsed<Instruction> {
        let named = self
            .take_named(&[("spread", Instruction::SpreadTimers), ("together", Instruction::LineUpTimers)]);
        named.ok_or_else(|| self.expected(&["spread", "together"]))
    }

    fn state(&mut self) -> Parsed<ServerAction> {
        let term = if self.take("term") { Some(self.term()?) } else { None };
        let voted_for = if self.take("vote") { Some(self.server()?) } else { None };
        let mut log = Vec::new();
        if self.take("log") {
            log.push(self.term()?);
            while let Some(term) = self.take_if(values::term) {
                log.push(term);
            }
        }
        let term = match term {
            Some(term) => term,
            None if !log.is_empty() => OPEN_TERM,
            None => self.expect("term").and_then(|()| self.term())?,
        };
        let snapshot = self.index_after("snapshot")?;
        let commit = self.index_after("commit")?;
        let membership = self.membership()?;
        Ok(ServerAction::SetState(PlacedState { term, voted_for, log, snapshot, commit, membership }))
    }

    fn index_after(&mut self, word: &'static str) -> Parsed<LogIndex> {
        if self.take(word) { self.number().map(LogIndex) } else { Ok(LogIndex::ZERO) }
    }

    fn membership(&mut self) -> Parsed<Option<Membership>> {
        if !self.take("voters") {
            return Ok(None);
        }
        let voters = self.server_list()?;
        let outgoing = if self.take("joint") { self.server_list()? } else { ServerSet::EMPTY };
        let learners = if self.take("learners") { self.server_list()? } else { ServerSet::EMPTY };
        Ok(Some(Membership { voters, outgoing, learners }))
    }

    /// Parses a setting for the named servers, or for all servers if none are named.
    fn setting(&mut self, read: impl FnOnce(&mut Self) -> Parsed<Setting>) -> Parsed<Instruction> {
        if !self.begins_servers() {
            self.note_expected_words(names::words_of(&names::SERVERS));
            self.note_expected(Expected::Server);
            return read(self).map(Instruction::Set);
        }
        let servers = self.servers()?;
        self.own_setting(read).map(|setting| Instruction::Servers(ServerAction::Set(setting), servers))
    }

    /// Parses a setting for individual servers. Fails if the setting must be the same on all servers.
    pub(super) fn own_setting(&mut self, read: impl FnOnce(&mut Self) -> Parsed<Setting>) -> Parsed<Setting> {
        let name = self.peek();
        let setting = read(self)?;
        if setting.may_differ() {
            Ok(setting)
        } else {
            Err(self.error_at(name, SetupError::MustBeSame.to_string()))
        }
    }

    // ── Links ──

    fn route(&mut self) -> Parsed<Route> {
        let from = self.any_servers()?;
        let both_ways = self.take_named(&[("->", false), ("<->", true)]);
        let both_ways = both_ways.ok_or_else(|| self.expected(&["->", "<->"]))?;
        Ok(Route { from, to: self.any_servers()?, both_ways })
    }

    /// Parses the links, and then the action on them. If no links are named, the action applies to all links.
    fn on_links(&mut self, read: fn(&mut Self) -> Parsed<LinkAction>) -> Parsed<Instruction> {
        let is_all = self.at_end() || self.peek().text.starts_with(|c: char| c.is_ascii_digit());
        let all = Route { from: Servers::All, to: Servers::All, both_ways: false };
        let route = if is_all { all } else { self.route()? };
        Ok(Instruction::Links(read(self)?, route))
    }

    fn groups(&mut self) -> Parsed<Vec<Servers>> {
        let mut groups = Vec::new();
        while !self.at_end() {
            if !groups.is_empty() {
                self.expect("|")?;
            }
            groups.push(self.any_servers()?);
        }
        Ok(groups)
    }

    // ── Messages ──

    fn on_messages(&mut self, read: fn(&mut Self) -> Parsed<MessageAction>) -> Parsed<Instruction> {
        let pick = self.pick()?;
        Ok(Instruction::Message(read(self)?, pick))
    }

    fn pick(&mut self) -> Parsed<Pick> {
        if let Some(id) = self.take_if(|text| values::digits(text.strip_prefix('#')?)) {
            return Ok(Pick::Exactly(MessageId(id)));
        }
        self.note_expected(Expected::Message);
        if self.take("all") {
            return Ok(Pick::All(self.selection()?.unwrap_or_default()));
        }
        self.selection_or_any().map(Pick::Oldest)
    }

    fn intercept(&mut self) -> Parsed<Instruction> {
        let how = self.peek().text;
        if !["drop", "hold", "delay", "off"].contains(&how) {
            return Err(self.expected(&["drop", "hold", "delay", "off"]));
        }
        self.next();
        if how == "off" && (self.at_end() || self.take("all") && self.at_end()) {
            return Ok(Instruction::StopIntercepting(None));
        }
        let selection = self.intercept_selection()?;
        Ok(match how {
            "drop" => Instruction::Intercept(selection, Interception::Drop),
            "hold" => Instruction::Intercept(selection, Interception::Hold),
            "delay" => Instruction::Intercept(selection, Interception::Delay(self.duration()?)),
            _ => Instruction::StopIntercepting(Some(selection)),
        })
    }

    /// The pattern of an `intercept` rule. Rules always apply to all matching messages, so `all` is optional.
    fn intercept_selection(&mut self) -> Parsed<Selection> {
        if self.take("all") {
            return Ok(self.selection()?.unwrap_or_default());
        }
        if self.peek().text.starts_with('#') {
            return Err(
                self.error(translatable("expected the messages to intercept, such as S1->S3 AppendEntries"))
            );
        }
        self.selection_or_any()
    }

    /// A message pattern, or `any`.
    pub(super) fn selection_or_any(&mut self) -> Parsed<Selection> {
        if self.take("any") {
            return Ok(Selection::default());
        }
        let selection = self.selection()?;
        selection.ok_or_else(|| {
            self.error(translatable("expected a message, such as S1->S3 AppendEntries, from S2, or #17"))
        })
    }

    /// A message pattern, if there is one.
    fn selection(&mut self) -> Parsed<Option<Selection>> {
        let mut selection = Selection::default();
        if self.take("from") {
            selection.from = Some(self.party()?);
        } else if let Some(from) = self.take_party() {
            selection.from = Some(from);
            self.expect("->")?;
            selection.to = Some(self.party()?);
        }
        if selection.to.is_none() && self.take("to") {
            selection.to = Some(self.party()?);
        }
        selection.kind = self.take_named(&names::KINDS);
        if selection.kind.is_none() && self.peek().text.starts_with(|c: char| c.is_ascii_uppercase()) {
            return Err(self.error(translatable("unknown message type")));
        }
        Ok((selection != Selection::default()).then_some(selection))
    }

    fn party(&mut self) -> Parsed<Party> {
        let party = self.take_party();
        party.ok_or_else(|| {
            self.error(translatable("expected a server, such as S1, leader, or a client, such as C1"))
        })
    }

    fn take_party(&mut self) -> Option<Party> {
        let who = self.take_who().map(Party::Server);
        who.or_else(|| self.take_client().map(Party::Client))
    }

    // ── The cluster ──

    fn request(&mut self) -> Parsed<Instruction> {
        let client: ClientId = self.take_client().unwrap_or(World::VISITOR);
        let via = self.take_who();
        Ok(Instruction::Request { client, via, operation: self.operation()? })
    }

    fn operation(&mut self) -> Parsed<Operation> {
        let verb = self.peek();
        let verbs = ["set", "add", "cas", "get"];
        if !verbs.contains(&verb.text) {
            return Err(self.expected(&verbs));
        }
        self.next();
        let key = self.key()?;
        Ok(match verb.text {
            "set" => Operation::Set { key, value: self.value()? },
            "add" => Operation::Add { key, by: self.value()? },
            "cas" => Operation::Swap { key, expected: self.value()?, value: self.value()? },
            _ => Operation::Get { key },
        })
    }

    fn give_up(&mut self) -> Parsed<Instruction> {
        self.take_client()
            .map(Instruction::GiveUp)
            .ok_or_else(|| self.error(translatable("expected a client, such as C1")))
    }

    fn change(&mut self, read: fn(&mut Self) -> Parsed<MemberChange>) -> Parsed<Instruction> {
        Ok(Instruction::Change { change: read(self)?, via: self.via()? })
    }

    fn add(&mut self) -> Parsed<MemberChange> {
        let server = self.any_server()?;
        Ok(if self.take("learner") { MemberChange::AddLearner(server) } else { MemberChange::Add(server) })
    }

    fn replace(&mut self) -> Parsed<MemberChange> {
        let voters = self.any_server_list()?;
        if !self.take("learners") {
            return Ok(MemberChange::Replace(voters));
        }
        Ok(MemberChange::Reconfigure { voters, learners: self.any_server_list()? })
    }

    fn via(&mut self) -> Parsed<Option<crate::Who>> {
        if self.take("via") { self.who().map(Some) } else { Ok(None) }
    }
}

/// The keywords that can follow `verb` and its list of servers, such as `torn` in `crash S1 torn`. Each keyword comes with its
/// row of `VERBS`.
fn endings(verb: &str) -> Vec<(&'static str, &'static Verb)> {
    let rows = VERBS.iter().filter(|row| row.words[0] == verb && !row.words[1].is_empty());
    rows.map(|row| (row.words[1], row)).collect()
}
