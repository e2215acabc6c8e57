//! Looks up the values of the Raft variables that a step mentions, so that each variable can be drawn as a pointer to a log entry.

use language::tr;
use raft::{Body, LogIndex, ServerId, ServerSet, Term};
use scenario::focus::{NamedVariable, Names, Owner, Variable};
use scenario::{AnswerKind, Decision, Line, Measure, Quantity, Statement, Symbol, Who};
use sim::{Host, Packet, World};

use crate::Player;
use crate::servers::all_servers;

/// A Raft variable that a lesson's text mentions, and the text's hints about which server's variable is meant.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct NamedIndex {
    variable: Variable,
    owner: Owner,
    /// The followers that the text names after *for*, such as S2 and S3 in *matchIndex for S2 and S3*.
    followers: ServerSet,
    /// All servers that are mentioned in the same text as the variable. They help to guess which server's variable is meant.
    nearby: ServerSet,
}

/// Groups the variables that point at the same entry, such as prevLogIndex and prevLogTerm.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Kind {
    Commit,
    Applied,
    Match,
    Next,
    LeaderCommit,
    PrevLog,
    LastLog,
    LastIncluded,
    /// A term or a vote, which points at no entry.
    Other,
}

/// A Raft variable and its value, drawn as a pointer into a log.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Pointer {
    /// The server whose log the variable points into.
    pub server: ServerId,
    /// The log index that the variable points at. `None` if the value is hidden until the reader answers a question, or if a crash has
    /// erased the value.
    pub index: Option<u64>,
    /// The name and the value: *S1's nextIndex 4*.
    pub words: String,
}

impl Player {
    /// The Raft variables, such as commitIndex, to draw as markers on log entries. A variable is drawn if the current step mentions it, if
    /// the step's question asks about it, or if a `show indexes` line selects it.
    pub fn pointers(&self) -> Vec<Pointer> {
        let named = self.named();
        let asked = self.asked_indexes();
        // If the question mentions variables, show only those. There is no room for the variables of the surrounding sentences as well.
        let quiz = self
            .quiz()
            .filter(|_| self.is_at_question() && !named.has_focus && !indexes(&named.variables).is_empty());
        let question = quiz.as_ref().map_or("", |quiz| quiz.question.text.as_str());
        let in_question = Names::in_sentence(question);
        let variables =
            in_question.variables.iter().map(|named| NamedIndex::new(*named, in_question.servers));
        let mut wanted = indexes(&variables.collect::<Vec<_>>());
        if wanted.is_empty() {
            wanted = indexes(&named.variables);
        }
        // If the question asks about a variable, hide the variable's current value, because that value would suggest a wrong answer. The
        // value stays visible if the step's text mentions the variable.
        let is_given = |kind| wanted.iter().any(|variable| variable.kind() == kind);
        let hides_asked = self.waits_for_answer() && asked.iter().any(|asked| !is_given(asked.kind()));
        wanted.extend(&asked);
        if wanted.is_empty() {
            wanted = self.shown_indexes(named.servers);
        }
        // List each server's own variables before the leader's matchIndex and nextIndex for that server. If a follower's *commitIndex 1*
        // came after *S1's matchIndex 1*, it would look like another variable of the leader S1.
        let (leaders, own): (Vec<_>, Vec<_>) =
            wanted.into_iter().partition(|variable| matches!(variable.kind(), Kind::Match | Kind::Next));
        let mut pointers = Vec::new();
        for variable in own.into_iter().chain(leaders) {
            let is_asked = match variable.kind() {
                Kind::Commit | Kind::Applied | Kind::LeaderCommit => self.hides_commits(),
                kind => asked.iter().any(|asked| asked.kind() == kind),
            };
            for pointer in variable.pointers(is_asked && (hides_asked || self.asks_about_now()), self) {
                if !pointers.contains(&pointer) {
                    pointers.push(pointer);
                }
            }
        }
        pointers
    }

    /// Whether the open question is about the current moment, so that the picture could give away the answer. For a question about a
    /// later moment, the reader needs to see the current state.
    pub fn asks_about_now(&self) -> bool {
        self.open_question().is_some_and(|question| self.run.scenario().is_decided_at_once(&question))
    }

    /// The variable that the current question asks about, if its answer comes from a line such as `decide S1 match S2` or
    /// `decide S1 next S2`.
    fn asked_indexes(&self) -> Vec<NamedIndex> {
        let is_in_lesson = self.current_lesson().is_some() && self.is_at_question();
        let quiz = self.quiz().filter(|quiz| is_in_lesson && quiz.question.kind == AnswerKind::Number);
        let Some(Decision::Number(Quantity::Server(who, measure))) =
            quiz.map(|quiz| quiz.question.decision.1)
        else {
            return Vec::new();
        };
        let (variable, follower) = match measure {
            Measure::Match(follower) => (Variable::MatchIndex, follower),
            Measure::Next(follower) => (Variable::NextIndex, follower),
            _ => return Vec::new(),
        };
        let owner = match who {
            Who::Server(server) => Owner::Servers(ServerSet::from_iter([server])),
            _ => Owner::Leader,
        };
        let followers = if let Who::Server(follower) = follower {
            ServerSet::from_iter([follower])
        } else {
            ServerSet::EMPTY
        };
        vec![NamedIndex { variable, owner, followers, nearby: followers }]
    }

    /// The variables that `show indexes` displays for the `named` followers in a lesson. nextIndex is shown until the leader has found
    /// a matching entry. matchIndex is only shown in the first step after the `show` line.
    fn shown_indexes(&self, named: ServerSet) -> Vec<NamedIndex> {
        let world = self.world();
        let leader = leader(world).filter(|_| self.current_lesson().is_some() && self.shows(Symbol::Indexes));
        let (Some((_, leader)), Some(step)) = (leader.and_then(Host::leading), self.current_line()) else {
            return Vec::new();
        };
        let is_show = |line: &Line| matches!(line.statement, Statement::Show(Symbol::Indexes));
        let before = self.run.scenario().lines.iter().rev().skip_while(|line| line.number >= step.number);
        let is_first = before.take_while(|line| !line.statement.is_step()).any(is_show);
        let shown = leader
            .followers()
            .filter(|(follower, _)| named.contains(*follower) && self.you() != Some(*follower));
        shown
            .filter_map(|(follower, progress)| {
                let variable = match progress.match_index {
                    LogIndex::ZERO => Variable::NextIndex,
                    _ if is_first => Variable::MatchIndex,
                    _ => return None,
                };
                Some(NamedIndex {
                    variable,
                    owner: Owner::Leader,
                    followers: ServerSet::from_iter([follower]),
                    nearby: named,
                })
            })
            .collect()
    }
}

/// The variables that point at an entry.
fn indexes(named: &[NamedIndex]) -> Vec<NamedIndex> {
    named.iter().copied().filter(|named| named.kind() != Kind::Other).collect()
}

fn leader(world: &World) -> Option<&Host> {
    world.host(world.leader()?)
}

/// The index and the term of the log entry that a Raft variable points at. The term is only reliable if the index variable has a matching
/// term variable, as prevLogIndex has prevLogTerm.
type Place = (LogIndex, Term);

impl NamedIndex {
    pub(super) fn new(
        NamedVariable { variable, owner, followers, .. }: NamedVariable,
        nearby: ServerSet,
    ) -> NamedIndex {
        NamedIndex { variable, owner, followers, nearby }
    }

    pub(super) fn variable(self) -> Variable {
        self.variable
    }

    fn kind(self) -> Kind {
        match self.variable {
            Variable::CommitIndex | Variable::ReadIndex => Kind::Commit,
            Variable::LastApplied => Kind::Applied,
            Variable::MatchIndex => Kind::Match,
            Variable::NextIndex => Kind::Next,
            Variable::LeaderCommit => Kind::LeaderCommit,
            Variable::PrevLogIndex | Variable::PrevLogTerm => Kind::PrevLog,
            Variable::LastLogIndex | Variable::LastLogTerm => Kind::LastLog,
            Variable::LastIncludedIndex | Variable::LastIncludedTerm => Kind::LastIncluded,
            _ => Kind::Other,
        }
    }

    fn pointers(self, is_hidden: bool, player: &Player) -> Vec<Pointer> {
        let world = player.world();
        let pointer = |server, name: &str, (index, term): Place| {
            let value = if self.variable.word().ends_with("Term") { term.0 } else { index.0 };
            let value = if is_hidden { "?".to_owned() } else { value.to_string() };
            Pointer { server, index: (!is_hidden).then_some(index.0), words: format!("{name} {value}") }
        };
        if matches!(self.kind(), Kind::Match | Kind::Next | Kind::LeaderCommit | Kind::PrevLog) {
            let Some(leader) = self.leader(world) else { return Vec::new() };
            let followers = self.followers(leader.id(), player);
            let mut places = followers
                .iter()
                .filter_map(|follower| Some((follower, self.of_leader(leader, follower, world)?)));
            return if matches!(self.kind(), Kind::Match | Kind::Next) {
                let name = tr!("{}'s {}", leader.id(), self.variable.word());
                places.map(|(follower, place)| pointer(follower, &name, place)).collect()
            } else {
                // The fields of an AppendEntries refer to the sender's log, so draw the marker in the leader's log.
                Vec::from_iter(
                    places.next().map(|(_, place)| pointer(leader.id(), self.variable.word(), place)),
                )
            };
        }
        let hosts = world.hosts();
        let is_same_everywhere = hosts.iter().all(|host| self.of(host) == self.of(&hosts[0]));
        let owners = self.owners(is_same_everywhere, player);
        if let [_, .., last] = hosts
            && let Some(place) = self.of(last).filter(|_| is_same_everywhere && owners == all_servers(world))
        {
            return vec![pointer(last.id(), &tr!("every server's {}", self.variable.word()), place)];
        }
        let of_host = |host: &Host| match self.of(host) {
            Some(place) => Some(pointer(host.id(), self.variable.word(), place)),
            // At a question, don't say that a crashed server has lost the variable. The question only inherits its variables from the
            // previous step, and the server may have crashed after that step.
            None if self.kind() == Kind::LastIncluded || player.is_at_question() => None,
            None => Some(Pointer {
                server: host.id(),
                index: None,
                words: tr!("{} is lost", self.variable.word()),
            }),
        };
        hosts.iter().filter(|host| owners.contains(host.id())).filter_map(of_host).collect()
    }

    /// The servers whose copy of this variable the lesson's text refers to. If the text names no owner, the guesses are, in order: the
    /// server whose role the reader plays, the servers that the text mentions, and the leader. If all servers have the same value, the last
    /// guess is all servers instead of the leader.
    fn owners(self, is_same_everywhere: bool, player: &Player) -> ServerSet {
        let world = player.world();
        let all = all_servers(world);
        let leader = world.leader().into_iter().collect();
        match self.owner {
            Owner::Servers(servers) => servers,
            Owner::Leader => leader,
            Owner::All => all,
            _ => {
                let with_value = world.servers_where(&|host| self.of(host).is_some());
                let guesses = [
                    player.you().into_iter().collect(),
                    self.nearby,
                    if is_same_everywhere { all } else { leader },
                ];
                let mut guesses = guesses.into_iter().map(|guess| guess.intersection(with_value));
                guesses.find(|guess| !guess.is_empty()).unwrap_or(with_value)
            }
        }
    }

    /// The value of this variable on `host`. A crashed server has no commitIndex or lastApplied, because both are volatile (Figure 2).
    fn of(self, host: &Host) -> Option<Place> {
        Some(match self.kind() {
            Kind::Commit => (host.server()?.state().commit_index(), Term::ZERO),
            Kind::Applied => (host.server()?.state().last_applied(), Term::ZERO),
            Kind::LastIncluded => {
                let meta = &host.snapshot()?.meta;
                (meta.last_included_index, meta.last_included_term)
            }
            _ => (host.log().last_index(), host.log().last_term()),
        })
    }

    /// The leader that the variable belongs to. If the text names an owner that is a leader, this is that server. Otherwise it is the
    /// current leader. The distinction matters when two servers both act as leader.
    fn leader(self, world: &World) -> Option<&Host> {
        let is_owner =
            |host: &&Host| matches!(self.owner, Owner::Servers(owners) if owners.contains(host.id()));
        world.hosts().iter().filter(is_owner).find(|host| host.leading().is_some()).or_else(|| leader(world))
    }

    /// The followers that the variable refers to. This tries in order: the servers after *for* (as in *matchIndex for S2*), the servers
    /// that the text mentions, the server that the reader plays, and all servers. The leader is never included.
    fn followers(self, leader: ServerId, player: &Player) -> ServerSet {
        let guesses =
            [self.followers, self.nearby, player.you().into_iter().collect(), all_servers(player.world())];
        let mut guesses = guesses.into_iter().map(|guess| guess.difference(ServerSet::from_iter([leader])));
        guesses.find(|guess| !guess.is_empty()).unwrap_or(ServerSet::EMPTY)
    }

    /// The value of a variable that `leader` has for `follower`: matchIndex, nextIndex, or a field of an AppendEntries. Such a field comes
    /// from the AppendEntries that is in flight to `follower`, or else from the next one that the leader would send.
    fn of_leader(self, leader: &Host, follower: ServerId, world: &World) -> Option<Place> {
        let (state, leading) = leader.leading()?;
        let (_, progress) = leading.followers().find(|(id, _)| *id == follower)?;
        let sent = world.flights().find_map(|(_, flight)| match &flight.packet {
            Packet::Raft(raft::Message { from, to, body: Body::AppendEntries(request), .. })
                if (*from, *to) == (leader.id(), follower) =>
            {
                Some(request)
            }
            _ => None,
        });
        let index = match (self.kind(), sent) {
            (Kind::Match, _) => progress.match_index,
            (Kind::Next, _) => progress.next_index,
            (Kind::LeaderCommit, Some(request)) => request.leader_commit,
            (Kind::LeaderCommit, None) => state.commit_index(),
            (_, Some(request)) => return Some((request.prev_log_index, request.prev_log_term)),
            (_, None) => LogIndex(progress.next_index.0.saturating_sub(1)),
        };
        Some((index, leader.log().term_at(index).unwrap_or(Term::ZERO)))
    }
}
