//! The values of the variables that a step names, each at its entry in one of the logs.

use language::tr;
use raft::{Body, LogIndex, ServerId, ServerSet, Term};
use scenario::focus::{NamedVariable, Names, Owner, Variable};
use scenario::{AnswerKind, Decision, Line, Measure, Quantity, Statement, Symbol, Who};
use sim::{Host, Packet, World};

use crate::Player;
use crate::servers::all_servers;

/// A variable of the paper, with what the text says about its owner.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct NamedIndex {
    variable: Variable,
    owner: Owner,
    /// The followers in *matchIndex for S2 and S3*.
    followers: ServerSet,
    /// All servers in the same text.
    nearby: ServerSet,
}

/// Variables of one kind point at the same entry.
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

/// A variable with its value.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Pointer {
    /// The server into whose log it points.
    pub server: ServerId,
    /// The entry; `None` if a question hides the value, or a crash has erased it.
    pub index: Option<u64>,
    /// The name and the value: *S1's nextIndex 4*.
    pub words: String,
}

impl Player {
    /// The variables that the current step names, or that its question or `show indexes` is about.
    pub fn pointers(&self) -> Vec<Pointer> {
        let named = self.named();
        let asked = self.asked_indexes();
        // The variables of a question leave no room for those of the sentences around it.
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
        // A present value that the text doesn't give would suggest a wrong answer.
        let is_given = |kind| wanted.iter().any(|variable| variable.kind() == kind);
        let hides_asked = self.waits_for_answer() && asked.iter().any(|asked| !is_given(asked.kind()));
        wanted.extend(&asked);
        if wanted.is_empty() {
            wanted = self.shown_indexes(named.servers);
        }
        // After *S1's matchIndex 1*, a follower's *commitIndex 1* would read as the leader's.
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

    /// Whether the open question is about this very moment, so that the picture could answer it. A question about a later
    /// moment needs the present one as its premise.
    pub fn asks_about_now(&self) -> bool {
        self.open_question().is_some_and(|question| self.run.scenario().is_decided_at_once(&question))
    }

    /// The variable of a question that `decide S1 match S2` or `decide S1 next S2` decides.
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

    /// What `show indexes` shows of the `named` followers in a lesson: nextIndex for as long as the leader has to guess, and
    /// matchIndex in the first step.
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

/// The entry at which a variable points. The term is known where a name stands for it.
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
                // A message describes its sender's log.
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
            // A question still names what the step before it has named, which may have been before the crash.
            None if self.kind() == Kind::LastIncluded || player.is_at_question() => None,
            None => Some(Pointer {
                server: host.id(),
                index: None,
                words: tr!("{} is lost", self.variable.word()),
            }),
        };
        hosts.iter().filter(|host| owners.contains(host.id())).filter_map(of_host).collect()
    }

    /// Whose variable is meant. If the text doesn't say, it is the reader's, that of the servers in the text, or the leader's.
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

    /// The value of a server's own variable. commitIndex and lastApplied are volatile (Figure 2).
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

    /// The owner if it leads, which matters where two servers do.
    fn leader(self, world: &World) -> Option<&Host> {
        let is_owner =
            |host: &&Host| matches!(self.owner, Owner::Servers(owners) if owners.contains(host.id()));
        world.hosts().iter().filter(is_owner).find(|host| host.leading().is_some()).or_else(|| leader(world))
    }

    /// Those after *for*, or else those in the text, the reader, or all.
    fn followers(self, leader: ServerId, player: &Player) -> ServerSet {
        let guesses =
            [self.followers, self.nearby, player.you().into_iter().collect(), all_servers(player.world())];
        let mut guesses = guesses.into_iter().map(|guess| guess.difference(ServerSet::from_iter([leader])));
        guesses.find(|guess| !guess.is_empty()).unwrap_or(ServerSet::EMPTY)
    }

    /// What a leader notes about a follower, or a field of its AppendEntries: the one on its way, or else the next one.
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
