//! Evaluates conditions, and explains those that don't hold.

use check::{Judges, Property};
use language::{tr, translatable, translated};
use raft::{ClientId, LogIndex, Membership, Pace, Progress, Reason, Role, Server, ServerId, ServerSet};
use sim::{Action, Answer, ClusterAction, Event, EventKind, Host, Status, World};

use crate::narrate::narrate_reason;
use crate::print::{ClientName, List};
use crate::{
    Claim, ClientFact, Compare, Condition, Fact, Measure, Question, ReasonKind, Sentence, ServerFact,
    ServerRole, Servers, Who,
};

/// Everything that a condition can refer to while it is evaluated.
#[derive(Clone, Copy)]
pub(crate) struct View<'a> {
    pub(crate) world: &'a World,
    pub(crate) judges: &'a Judges,
    pub(crate) excerpt: &'a RecordExcerpt,
}

/// The facts from past events that conditions can refer to.
#[derive(Clone, Debug, Default)]
pub(crate) struct RecordExcerpt {
    /// For each server, the reasons that it gave for its decisions since the last instruction started. They are stored as a bit
    /// set with one bit per `ReasonKind`.
    reasons: Vec<(ServerId, u64)>,
    /// For each client, the last answer that it has received since the client's latest `request` action.
    answers: Vec<(ClientId, Answer)>,
    /// The clients that have given up on their latest request.
    gave_up: Vec<ClientId>,
    /// The most recent refusals by servers since the last instruction started.
    refusals: Vec<(ServerId, Reason)>,
}

const _: () = assert!(ReasonKind::ALL.len() <= 64, "each kind of reason has a bit");

impl RecordExcerpt {
    /// Clears the reasons and refusals when a new instruction starts.
    pub(crate) fn forget_reasons(&mut self) {
        self.reasons.clear();
        self.refusals.clear();
    }

    /// Records new events.
    pub(crate) fn observe(&mut self, record: &[Event]) {
        for Event { kind, .. } in record {
            match kind {
                EventKind::Explained { server, reason } => {
                    self.note_reason(*server, ReasonKind::of(reason));
                    if is_denial(reason) {
                        self.note_refusal(*server, *reason);
                    }
                }
                EventKind::Acted(Action::Cluster(ClusterAction::Request { client, .. })) => {
                    self.answers.retain(|(id, _)| id != client);
                    self.gave_up.retain(|id| id != client);
                }
                EventKind::GaveUp { client, .. } if !self.gave_up.contains(client) => {
                    self.gave_up.push(*client)
                }
                EventKind::Returned { client, answer, .. } => {
                    self.answers.retain(|(id, _)| id != client);
                    self.answers.push((*client, *answer));
                }
                _ => {}
            }
        }
    }

    fn note_reason(&mut self, server: ServerId, kind: ReasonKind) {
        let bit = 1 << kind as u64;
        match self.reasons.iter_mut().find(|(id, _)| *id == server) {
            Some((_, kinds)) => *kinds |= bit,
            None => self.reasons.push((server, bit)),
        }
    }

    fn note_refusal(&mut self, server: ServerId, reason: Reason) {
        self.refusals.retain(|known| *known != (server, reason));
        if self.refusals.len() == MAX_REFUSALS {
            self.refusals.remove(0);
        }
        self.refusals.push((server, reason));
    }

    /// A sentence that lists the refusals since the last instruction started. Empty if there were no refusals.
    pub(crate) fn refused_meanwhile(&self) -> String {
        let sentences: Vec<String> =
            self.refusals.iter().map(|(server, reason)| describe_refusal(*server, reason)).collect();
        if sentences.is_empty() {
            String::new()
        } else {
            tr!(". Refused in the meantime: {}", sentences.join(" "))
        }
    }

    fn has_reason(&self, server: ServerId, kind: ReasonKind) -> bool {
        self.reasons.iter().any(|(id, kinds)| *id == server && kinds & (1 << kind as u64) != 0)
    }

    fn answer(&self, client: ClientId) -> Option<Answer> {
        self.answers.iter().find(|(id, _)| *id == client).map(|(_, answer)| *answer)
    }
}

/// How many refusals are remembered.
const MAX_REFUSALS: usize = 3;

/// Whether a server refused a membership change or a leadership transfer.
pub(crate) fn is_refusal(reason: &Reason) -> bool {
    matches!(
        reason,
        Reason::RefusedChange { .. } | Reason::RefusedTransfer { .. } | Reason::RefusedRequest { .. }
    )
}

/// Whether `reason` says that a server refused or aborted a request from outside the cluster. This includes the cases of
/// `is_refusal`, and also refused client commands and aborted leadership transfers.
fn is_denial(reason: &Reason) -> bool {
    is_refusal(reason)
        || matches!(
            reason,
            Reason::AbortedTransfer { .. }
                | Reason::RefusedCommand { .. }
                | Reason::RefusedInTransfer { .. }
                | Reason::RefusedWithoutSession { .. }
        )
}

/// Describes a refusal: *S1 refuses to add S4 as a voter: As far as it knows, the previous change is not committed yet.*
pub(crate) fn describe_refusal(server: ServerId, reason: &Reason) -> String {
    let Sentence { headline, detail, .. } = narrate_reason(server, reason);
    tr!("{headline}: {detail}")
}

/// The leader's configuration. If there is no leader, the configuration of the running server with the most up-to-date log. If
/// no server is running, a configuration in which all servers are voters.
pub(crate) fn membership(world: &World) -> Membership {
    let newest = || {
        let running = world.hosts().iter().filter_map(Host::server);
        running.max_by_key(|server| (server.state().log().last_term(), server.state().log().last_index()))
    };
    let server = world.leader().and_then(|leader| world.server(leader)).or_else(newest);
    let all = || Membership::of(world.hosts().iter().map(Host::id).collect());
    server.map_or_else(all, |server| server.state().membership())
}

impl Condition {
    /// Whether the condition depends on past events, and not only on the current state.
    #[must_use]
    pub fn asks_what_was_said(&self) -> bool {
        self.0.iter().any(|claim| match claim.fact {
            Fact::Servers(_, ServerFact::Said(_)) => true,
            Fact::Client(_, fact) => !matches!(fact, ClientFact::Waits | ClientFact::Idle),
            _ => false,
        })
    }
}

impl<'a> View<'a> {
    pub(crate) fn holds(self, condition: &Condition) -> bool {
        condition.0.iter().all(|claim| self.is_true(*claim))
    }

    /// Implements [`Director::count`](crate::Director::count), which counts the servers that satisfy `condition`. A condition
    /// consists of claims joined with `and`, and only the first claim is counted. If the count moved on to the next claim whenever
    /// one became true, the count would jump.
    pub(crate) fn count(self, condition: &Condition) -> Option<(u32, u32)> {
        let [Claim { not, fact: Fact::Servers(servers, fact) }, rest @ ..] = &condition.0[..] else {
            return None;
        };
        let members = membership(self.world);
        let (among, needed) = match (*servers, not) {
            (Servers::These(_) | Servers::All | Servers::Members, false) => {
                (self.named(*servers), self.named(*servers).len())
            }
            // A joint configuration needs two majorities, so a single count can't describe it.
            (Servers::Majority, _) if members.is_joint() => return None,
            (Servers::Majority, false) => (members.voters, raft::majority(members.voters)),
            (Servers::Majority, true) => (members.voters, members.voters.len().div_ceil(2)),
            _ => return None,
        };
        let hosts = among.iter().filter_map(|id| self.world.host(id));
        let have = hosts.filter(|host| self.is_true_of(host, *fact) != *not).count() as u32;
        // Return no count for a claim about a commit index. A count of servers would wrongly suggest that an entry is committed as
        // soon as enough servers have the entry (§5.4.2).
        let is_clear = 1 < needed && have < needed && !matches!(fact, ServerFact::Commit(..));
        (is_clear && rest.iter().all(|claim| self.is_true(*claim))).then_some((have, needed))
    }

    /// Finds the first false claim in `condition` (a list of claims joined with `and`), and describes what is actually the case.
    pub(crate) fn found(self, condition: &Condition) -> String {
        let wrong = condition.0.iter().find(|claim| !self.is_true(**claim));
        wrong.map_or_else(String::new, |claim| self.describe(claim.fact))
    }

    /// The *why not?* question that explains why the first false claim of `condition` doesn't hold. `None` if no question fits.
    pub(crate) fn question(self, condition: &Condition) -> Option<Question> {
        let Claim { not: false, fact } = *condition.0.iter().find(|claim| !self.is_true(**claim))? else {
            return None;
        };
        match fact {
            Fact::Client(client, _) => self.waits(client).then_some(Question::Answers(client)),
            Fact::SomeLeader | Fact::OneLeader | Fact::Servers(Servers::Leader, _)
                if self.world.leader().is_none() =>
            {
                let nearest = |host: &&Host| match host.status() {
                    Status::Candidate => 0,
                    Status::Follower | Status::Leader => 1,
                    Status::Crashed => 2,
                };
                self.world.hosts().iter().min_by_key(nearest).map(|host| Question::Leads(host.id()))
            }
            Fact::Servers(servers, fact) => {
                let mut named = self.named(servers).iter().filter_map(|id| self.world.host(id));
                self.question_of(named.find(|host| !self.is_true_of(host, fact))?, fact)
            }
            Fact::LogsEqual | Fact::Voters(_) | Fact::Learners(_) | Fact::Joint => {
                self.question_of(self.world.host(self.world.leader()?)?, ServerFact::Votes)
            }
            _ => None,
        }
    }

    fn question_of(self, host: &Host, fact: ServerFact) -> Option<Question> {
        let id = host.id();
        let commit = number(host, ServerFact::Commit(Compare::Equal, 0))?;
        let index = match fact {
            ServerFact::Leads(_) | ServerFact::Is(ServerRole::Leader) => {
                return (!leads(host)).then_some(Question::Leads(id));
            }
            ServerFact::Is(ServerRole::Candidate) => return Some(Question::Stands(id)),
            ServerFact::Log(_, n)
            | ServerFact::Commit(_, n)
            | ServerFact::Applied(_, n)
            | ServerFact::Snapshot(_, n)
                if number(host, fact) < Some(n) =>
            {
                n
            }
            ServerFact::Entry(index, ..) if number(host, fact).is_none() => index,
            // The condition may be false only because the expected value or configuration is in an entry that isn't committed yet.
            // So the question is why the first uncommitted entry isn't committed.
            ServerFact::Value(..)
            | ServerFact::Votes
            | ServerFact::Voters(_)
            | ServerFact::Learners(_)
            | ServerFact::Joint => {
                let leader = self.world.leader().and_then(|leader| self.world.host(leader));
                let last = [Some(host), leader].into_iter().flatten().map(|host| host.log().last_index().0);
                last.max().filter(|last| commit < *last).map(|_| commit + 1)?
            }
            _ => return None,
        };
        (commit < index).then_some(Question::Commits(id, LogIndex(index)))
    }

    fn is_true(self, Claim { not, fact }: Claim) -> bool {
        self.is_fact(fact) != not
    }

    fn is_fact(self, fact: Fact) -> bool {
        let leaders = || self.world.hosts().iter().filter(|host| leads(host)).count();
        match fact {
            Fact::Servers(servers, fact) => self.is_server_fact(servers, fact),
            Fact::Client(client, fact) => self.is_client_fact(client, fact),
            Fact::SomeLeader => 1 <= leaders(),
            Fact::OneLeader => leaders() == 1,
            Fact::NoLeader => leaders() == 0,
            Fact::LogsEqual => self.logs_equal(),
            Fact::Voters(voters) => are_voters(voters, membership(self.world)),
            Fact::Learners(learners) => membership(self.world).learners == learners,
            Fact::Joint => membership(self.world).is_joint(),
            Fact::Messages(selection, how, n) => how.holds(selection.find(self.world).count() as u64, n),
            Fact::InFlight(selection) => selection.find(self.world).next().is_some(),
            Fact::Violation(property) => {
                self.judges.violations().iter().any(|verdict| verdict.property == property)
            }
            Fact::Cuts(how, n) => how.holds(self.cuts(), n),
            Fact::NoViolation => self.judges.violations().is_empty(),
        }
    }

    fn is_server_fact(self, servers: Servers, fact: ServerFact) -> bool {
        let holds = |host: &&Host| self.is_true_of(host, fact);
        let which: ServerSet = self.world.hosts().iter().filter(holds).map(Host::id).collect();
        match servers {
            Servers::Majority => membership(self.world).is_quorum(which),
            Servers::Minority => !which.is_empty() && !membership(self.world).is_quorum(which),
            servers => {
                let named = self.named(servers);
                !named.is_empty() && named.difference(which).is_empty()
            }
        }
    }

    /// The value of `measure` on `host`, or `None` if the value isn't known.
    pub(crate) fn measure(self, host: &Host, measure: Measure) -> Option<u64> {
        let fact = measure.compared(Compare::Equal, 0);
        match measure {
            Measure::Next(of) | Measure::Match(of) | Measure::InFlight(of) => {
                self.progress(host, of).map(|progress| progress_number(progress, fact))
            }
            _ => number(host, fact),
        }
    }

    /// The value in the answer that a client has received since its last `request`.
    pub(crate) fn answered(self, client: ClientId) -> Option<i64> {
        if let Some(Answer::Done { value }) = self.excerpt.answer(client) { value } else { None }
    }

    /// The servers that a condition names.
    pub(crate) fn named(self, servers: Servers) -> ServerSet {
        let hosts = self.world.hosts().iter();
        match servers {
            Servers::These(servers) => servers,
            Servers::Leader => self.world.leader().into_iter().collect(),
            Servers::Followers => hosts.filter(|host| is(host, ServerRole::Follower)).map(Host::id).collect(),
            Servers::Members => membership(self.world).all(),
            Servers::Minority | Servers::Majority | Servers::All => hosts.map(Host::id).collect(),
        }
    }

    pub(crate) fn is_true_of(self, host: &Host, fact: ServerFact) -> bool {
        match fact {
            ServerFact::Leads(term) => leads(host) && term.is_none_or(|term| host.term() == term),
            ServerFact::Is(role) => is(host, role),
            ServerFact::Vote(vote) => host.vote() == vote,
            ServerFact::Value(key, how, value) => {
                host.key_value().get(key).is_some_and(|found| how.holds(found, value))
            }
            ServerFact::NoValue(key) => host.key_value().get(key).is_none(),
            ServerFact::Votes => membership(self.world).is_voter(host.id()),
            ServerFact::Voters(voters) => are_voters(voters, host.membership()),
            ServerFact::Learners(learners) => host.membership().learners == learners,
            ServerFact::Joint => host.membership().is_joint(),
            ServerFact::Lease => self.has_lease(host),
            ServerFact::Next(to, how, n)
            | ServerFact::Match(to, how, n)
            | ServerFact::InFlight(to, how, n) => {
                let progress = self.progress(host, to);
                progress.is_some_and(|progress| how.holds(progress_number(progress, fact), n))
            }
            ServerFact::Reaches(how, n) => how.holds(self.reached_by(host), n),
            ServerFact::Said(kind) => self.excerpt.has_reason(host.id(), kind),
            ServerFact::Term(how, n)
            | ServerFact::Log(how, n)
            | ServerFact::LastTerm(how, n)
            | ServerFact::Entry(_, how, n)
            | ServerFact::Commit(how, n)
            | ServerFact::Applied(how, n)
            | ServerFact::Snapshot(how, n) => number(host, fact).is_some_and(|found| how.holds(found, n)),
        }
    }

    /// Whether the link between two servers is cut, one way or both.
    fn is_cut(self, one: &Host, other: &Host) -> bool {
        let (one, other) = (one.id(), other.id());
        one != other && (self.world.link(one, other).cut || self.world.link(other, one).cut)
    }

    fn cuts(self) -> u64 {
        let hosts = self.world.hosts();
        let of = |one| hosts.iter().filter(|other| self.is_cut(one, other)).count() as u64;
        hosts.iter().map(of).sum::<u64>() / 2
    }

    fn reached_by(self, host: &Host) -> u64 {
        let runs = |host: &Host| is(host, ServerRole::Running);
        self.world
            .hosts()
            .iter()
            .filter(|other| runs(host) && runs(other) && !self.is_cut(host, other))
            .count() as u64
    }

    /// The replication progress that `host` tracks for the server `of`. `None` unless `host` is a leader.
    fn progress(self, host: &Host, of: Who) -> Option<&'a Progress> {
        let of = of.find(self.world).ok()?;
        let Role::Leader(leader) = self.world.server(host.id())?.role() else { return None };
        leader.followers().find(|(id, _)| *id == of).map(|(_, progress)| progress)
    }

    fn has_lease(self, host: &Host) -> bool {
        let now = host.local_time(self.world.now());
        host.server().is_some_and(|server| match server.role() {
            Role::Leader(leader) => leader.lease(server.state(), now).is_some(),
            _ => false,
        })
    }

    fn is_client_fact(self, client: ClientId, fact: ClientFact) -> bool {
        let answer = self.excerpt.answer(client);
        match fact {
            ClientFact::Waits => self.waits(client),
            ClientFact::Idle => !self.waits(client),
            ClientFact::GaveUp => self.excerpt.gave_up.contains(&client),
            ClientFact::Answered => answer.is_some(),
            ClientFact::AnsweredValue(value) => answer == Some(Answer::Done { value: Some(value) }),
            ClientFact::AnsweredNone => answer == Some(Answer::Done { value: None }),
            ClientFact::AnsweredNoSession => answer == Some(Answer::NoSession),
        }
    }

    fn waits(self, client: ClientId) -> bool {
        self.world.clients().iter().any(|known| known.id() == client && known.call().is_some())
    }

    fn logs_equal(self) -> bool {
        let mut logs = self.world.hosts().iter().filter_map(Host::server).map(|server| server.state().log());
        let Some(first) = logs.next() else {
            return true;
        };
        logs.all(|log| {
            let common = first.base_index().max(log.base_index());
            first.last_index() == log.last_index()
                && first.iter().filter(|entry| common < entry.index).all(|entry| {
                    log.entry(entry.index).is_some_and(|other| {
                        other == entry || *other == entry.witnessed() || other.witnessed() == *entry
                    })
                })
        })
    }

    // ── Describing the actual state ──

    fn describe(self, fact: Fact) -> String {
        match fact {
            Fact::Servers(servers, fact) => self.describe_servers(servers, fact),
            Fact::Client(client, _) => self.describe_client(client),
            Fact::SomeLeader | Fact::OneLeader | Fact::NoLeader => self.describe_leaders(),
            Fact::LogsEqual => {
                let logs = self.world.hosts().iter().filter(|host| host.server().is_some());
                join(logs.map(|host| {
                    let log = host.log();
                    tr!("{}'s log ends at entry {} of term {}", host.id(), log.last_index(), log.last_term())
                }))
            }
            Fact::Voters(_) | Fact::Joint => {
                tr!("the voters are {}", describe_voters(membership(self.world)))
            }
            Fact::Cuts(..) => tr!("the number of cut links is {}", self.cuts()),
            Fact::Learners(_) => tr!("the learners are {}", List(membership(self.world).learners)),
            Fact::InFlight(selection) | Fact::Messages(selection, ..) => {
                match selection.find(self.world).count() {
                    0 => tr!("none is in flight"),
                    1 => tr!("1 is in flight"),
                    n => tr!("{n} are in flight"),
                }
            }
            Fact::Violation(_) | Fact::NoViolation => {
                let is_broken = |property: &Property| {
                    self.judges.violations().iter().any(|verdict| verdict.property == *property)
                };
                let broken: Vec<_> = Property::ALL.into_iter().filter(is_broken).map(Property::id).collect();
                if broken.is_empty() {
                    tr!("no guarantee is broken")
                } else {
                    tr!("found: {}", broken.join(", "))
                }
            }
        }
    }

    fn describe_servers(self, servers: Servers, fact: ServerFact) -> String {
        let named = self.named(servers);
        if named.is_empty() {
            return tr!("“{servers}” matches no server at the moment");
        }
        if let Some(unknown) = named.iter().find(|id| self.world.host(*id).is_none()) {
            return tr!("there is no {unknown} in this cluster");
        }
        join(named.iter().filter_map(|id| self.world.host(id)).map(|host| self.describe_server(host, fact)))
    }

    fn describe_server(self, host: &Host, fact: ServerFact) -> String {
        let id = host.id();
        let number = |name: &str| match number(host, fact) {
            Some(n) => tr!("{id}'s {} is {n}", translated(name)),
            None => tr!("{id} has no such entry"),
        };
        match fact {
            ServerFact::Leads(_) | ServerFact::Is(_) => {
                let (status, term) = (host.status(), host.term());
                if status == Status::Crashed {
                    tr!("{id} is crashed in term {term}")
                } else {
                    tr!("{id} is a {} in term {term}", translated(status.name()))
                }
            }
            ServerFact::Term(..) => number(translatable("term")),
            ServerFact::Log(..) => number(translatable("last index")),
            ServerFact::LastTerm(..) => number(translatable("last term")),
            ServerFact::Entry(index, ..) => number(&tr!("term of entry {index}")),
            ServerFact::Commit(..) => number(translatable("commit index")),
            ServerFact::Applied(..) => number(translatable("last applied index")),
            ServerFact::Snapshot(..) => number(translatable("snapshot index")),
            ServerFact::Vote(_) => match host.vote() {
                Some(candidate) => tr!("{id}'s vote is {candidate}"),
                None => tr!("{id}'s vote is none"),
            },
            ServerFact::Value(key, ..) | ServerFact::NoValue(key) => match host.key_value().get(key) {
                Some(value) => tr!("{id}'s value of {key} is {value}"),
                None if host.is_witness() => tr!("{id} is a witness, so it has no values"),
                None => tr!("{id}'s value of {key} is none"),
            },
            ServerFact::Votes if membership(self.world).is_voter(id) => tr!("{id} is a voter"),
            ServerFact::Votes => tr!("{id} is not a voter"),
            ServerFact::Voters(_) | ServerFact::Joint => {
                tr!("{id}'s voters are {}", describe_voters(host.membership()))
            }
            ServerFact::Learners(_) => tr!("{id}'s learners are {}", List(host.membership().learners)),
            ServerFact::Lease if self.has_lease(host) => tr!("{id} has a lease"),
            ServerFact::Lease => tr!("{id} has no lease"),
            ServerFact::Next(to, ..) => self.describe_progress(host, to, fact, translatable("next index")),
            ServerFact::Match(to, ..) => self.describe_progress(host, to, fact, translatable("match index")),
            ServerFact::InFlight(to, ..) => {
                self.describe_progress(host, to, fact, translatable("in-flight count"))
            }
            ServerFact::Reaches(..) => tr!("{id} reaches {}, itself included", self.reached_by(host)),
            ServerFact::Said(_) => {
                let kinds = ReasonKind::ALL.iter().filter(|kind| self.excerpt.has_reason(id, **kind));
                let kinds: Vec<_> = kinds.map(|kind| kind.name()).collect();
                if kinds.is_empty() {
                    tr!("{id} said nothing")
                } else {
                    tr!("{id} said {}", kinds.join(", "))
                }
            }
        }
    }

    fn describe_progress(self, host: &Host, of: Who, fact: ServerFact, name: &str) -> String {
        let id = host.id();
        match self.progress(host, of) {
            Some(progress) => {
                tr!("{id}'s {} for {of} is {}", translated(name), progress_number(progress, fact))
            }
            None if leads(host) => tr!("{id} sends nothing to {of}"),
            None => tr!("{id} is not the leader"),
        }
    }

    fn describe_leaders(self) -> String {
        let leaders: ServerSet = self.world.hosts().iter().filter(|host| leads(host)).map(Host::id).collect();
        if leaders.is_empty() { tr!("there is no leader") } else { tr!("leading: {}", List(leaders)) }
    }

    fn describe_client(self, client: ClientId) -> String {
        let client_name = ClientName(client);
        match self.excerpt.answer(client) {
            _ if self.waits(client) => tr!("{client_name} is waiting"),
            None if self.excerpt.gave_up.contains(&client) => tr!("{client_name} gave up"),
            None => tr!("{client_name} got no answer"),
            Some(Answer::Done { value: Some(value) }) => tr!("{client_name} got the answer {value}"),
            Some(Answer::Done { value: None }) => tr!("{client_name} got the answer none"),
            Some(_) => tr!("{client_name} got the answer no-session"),
        }
    }
}

fn join(parts: impl Iterator<Item = String>) -> String {
    parts.collect::<Vec<_>>().join(translated("; "))
}

/// Whether `membership` has exactly these voters and is not a joint configuration.
fn are_voters(voters: ServerSet, membership: Membership) -> bool {
    membership.voters == voters && !membership.is_joint()
}

fn describe_voters(Membership { voters, outgoing, .. }: Membership) -> String {
    let voters = List(voters);
    if outgoing.is_empty() { voters.to_string() } else { tr!("{voters}, jointly with {}", List(outgoing)) }
}

fn progress_number(progress: &Progress, fact: ServerFact) -> u64 {
    match fact {
        ServerFact::Next(..) => progress.next_index.0,
        ServerFact::Match(..) => progress.match_index.0,
        _ => match &progress.pace {
            Pace::Probe { awaiting } => awaiting.is_some().into(),
            Pace::Replicate { in_flight } => in_flight.len() as u64,
            Pace::Snapshot { .. } => 0,
        },
    }
}

fn leads(host: &Host) -> bool {
    host.status() == Status::Leader
}

fn is(host: &Host, role: ServerRole) -> bool {
    match role {
        ServerRole::Follower => host.status() == Status::Follower,
        ServerRole::Candidate => host.status() == Status::Candidate,
        ServerRole::Leader => leads(host),
        ServerRole::Running => host.status() != Status::Crashed,
        ServerRole::Crashed => host.status() == Status::Crashed,
        ServerRole::Paused => host.is_paused(),
    }
}

impl Compare {
    fn holds<T: PartialOrd>(self, found: T, wanted: T) -> bool {
        match self {
            Compare::Equal => found == wanted,
            Compare::Less => found < wanted,
            Compare::AtMost => found <= wanted,
            Compare::More => wanted < found,
            Compare::AtLeast => wanted <= found,
        }
    }
}

/// The number that `fact` is about, such as the server's term or commit index. For a crashed server, the number comes from the disk.
fn number(host: &Host, fact: ServerFact) -> Option<u64> {
    let (log, state) = (host.log(), host.server().map(Server::state));
    let snapshot = host.snapshot().map_or(LogIndex::ZERO, raft::Snapshot::index);
    Some(match fact {
        ServerFact::Term(..) => host.term().0,
        ServerFact::Log(..) => log.last_index().0,
        ServerFact::LastTerm(..) => log.last_term().0,
        ServerFact::Entry(index, ..) => log.term_at(LogIndex(index))?.0,
        ServerFact::Commit(..) => state.map_or(snapshot, |state| state.commit_index()).0,
        ServerFact::Applied(..) => state.map_or(snapshot, |state| state.last_applied()).0,
        ServerFact::Snapshot(..) => snapshot.0,
        _ => return None,
    })
}
