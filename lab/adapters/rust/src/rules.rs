//! Checks each call for the lines of Figure 2 that a log doesn't show: timers, sent requests, and work that is left undone.
//! `raft-lab` checks the other lines. You don't need to change this file.

use std::collections::{BTreeMap, BTreeSet};

use crate::raft::{AppendEntries, Request, RequestVote, Server, ServerId, State, Variables};

use super::{HEARTBEAT, MIN_TIMEOUT};

/// A leader may put work off, or drop a late reply. After timely replies to this many heartbeats, it has had its chance.
const PATIENCE: u32 = 8;
/// A server may sit out a timeout, or use it to repeat its requests.
const MAX_IDLE_TIMEOUTS: u32 = 4;

const HIGHER_TERM: &str = "A server that sees a higher term enters that term as a follower. (§5.1)";
const ONE_VOTE: &str =
    "A server remembers its vote, and grants it again to the same candidate, but to no other. (§5.2)";
const TIMER: &str = "The timer restarts for a granted vote, and for each AppendEntries of the current leader, even one that doesn't fit. (§5.2)";

/// The error has two lines: what the server does, without its name, and the rule.
type Checked = Result<(), String>;

fn broken(what: impl AsRef<str>, rule: &str) -> Checked {
    Err(format!("{}\n{rule}", what.as_ref()))
}

/// Why your Raft was called.
pub enum Call {
    Start,
    ElectionTimeout,
    Heartbeat,
    Command,
    Request(Exchange),
    Reply(Exchange),
}

impl Call {
    /// What the server has received, and its term.
    fn message(&self) -> Option<(&'static str, u64)> {
        match self {
            Call::Request(exchange) => Some(("request", term_of(&exchange.request))),
            Call::Reply(exchange) => Some(("reply", exchange.reply_term)),
            Call::Start | Call::ElectionTimeout | Call::Heartbeat | Call::Command => None,
        }
    }
}

/// A request with its reply.
pub struct Exchange {
    pub peer: ServerId,
    pub request: Request,
    pub reply_term: u64,
    pub is_yes: bool,
}

/// What the checks remember of one server, until it crashes.
#[derive(Default)]
pub struct Rules {
    before: Before,
    /// When the election timer last had to restart, and why.
    postponed: Option<(u64, &'static str)>,
    term: ThisTerm,
}

/// The variables before the call.
#[derive(Default)]
struct Before {
    current_term: u64,
    voted_for: Option<ServerId>,
    log_len: usize,
    state: State,
    commit_index: usize,
}

#[derive(Default)]
struct ThisTerm {
    has_leader: bool,
    idle_timeouts: u32,
    voters: BTreeSet<ServerId>,
    followers: BTreeMap<ServerId, Follower>,
}

/// What a leader has sent to a follower. A *round* is a heartbeat interval in which the latest request got its reply.
#[derive(Default)]
struct Follower {
    /// The latest request's `prev_log_index`, and how many entries it had.
    latest: (usize, usize),
    has_accepted: bool,
    confirmed: usize,
    is_round_counted: bool,
    silent_heartbeats: u64,
    /// Rounds in which the same `prev_log_index` got the same reply, although the follower lacks entries.
    stalled_rounds: u32,
    /// Rounds in which it has confirmed an entry of this term, since `commit_index` last rose.
    uncommitted_rounds: u32,
    /// Rounds since `leader_commit` was last up to date.
    uninformed_rounds: u32,
}

impl Rules {
    /// Checks a call that has just ended. Causes come before what follows from them.
    pub fn check(&mut self, now: u64, call: &Call, after: &Variables, server: &Server) -> Checked {
        if after.current_term != self.before.current_term {
            self.term = ThisTerm::default();
        }
        match call {
            Call::ElectionTimeout => self.election(now, after, server)?,
            Call::Request(exchange) => self.request(now, exchange, after, server)?,
            Call::Reply(exchange) => self.reply(exchange, after, server)?,
            Call::Start | Call::Heartbeat | Call::Command => {}
        }
        self.variables(call, after)?;
        for (peer, request) in &server.effects.sent {
            match request {
                Request::RequestVote(args) => sent_request_vote(args, after, server)?,
                Request::AppendEntries(args) => {
                    self.sent_append_entries(args, after, server)?;
                    self.term
                        .followers
                        .entry(*peer)
                        .or_default()
                        .note_request(args, self.before.commit_index);
                }
            }
        }
        if after.commit_index != self.before.commit_index {
            self.term.followers.values_mut().for_each(|follower| follower.uncommitted_rounds = 0);
        }
        if matches!(call, Call::Heartbeat) && after.state == State::Leader {
            self.heartbeat(server)?;
        }
        let Variables { current_term, voted_for, log, state, commit_index } = *after;
        self.before = Before { current_term, voted_for, log_len: log.len(), state, commit_index };
        Ok(())
    }

    fn variables(&self, call: &Call, after: &Variables) -> Checked {
        let (old, new, term) = (self.before.commit_index, after.commit_index, after.current_term);
        if after.log.len() <= new {
            return broken(
                format!("has `commit_index` {new}, but its log ends at {}", after.log.len() - 1),
                "It starts at 0, and a server commits only entries that it has. (§5.3)",
            );
        }
        // Figure 2 itself lowers it, for a short request with a higher `leader_commit`.
        let may_fall = matches!(call, Call::Request(Exchange { request: Request::AppendEntries(args), .. })
            if old < args.leader_commit);
        if new < old && !may_fall {
            return broken(
                format!("lowers `commit_index` from {old} to {new}"),
                "What is committed stays committed. A late request or a new leader may know less than this server. (§5.3)",
            );
        }
        if call.message().is_some() && self.before.current_term < term && after.state != State::Follower {
            return broken(format!("enters term {term}, but doesn't become a follower"), HIGHER_TERM);
        }
        if let Some((message, old)) = call.message()
            && old < term
            && term == self.before.current_term
            && self.before.state != State::Follower
            && after.state == State::Follower
        {
            let what = match self.before.state {
                State::Leader => format!("leads term {term}, but steps down"),
                _ => format!("is a candidate in term {term}, but gives up"),
            };
            return broken(
                format!("{what} for a {message} from term {old}"),
                "A message from an older term is out of date, so it must not change the server's role. (§5.1)",
            );
        }
        let is_appending = after.state == State::Leader && !matches!(call, Call::Start);
        if is_appending && after.log.iter().skip(self.before.log_len).any(|entry| entry.term != term) {
            return broken(
                format!("leads term {term}, but appends an entry of another term"),
                "An entry has the term in which the leader received its command. (§5.3)",
            );
        }
        Ok(())
    }

    fn election(&mut self, now: u64, after: &Variables, server: &Server) -> Checked {
        let rule = "When its timer elapses, a follower or a candidate becomes a candidate in the next term, votes for itself, and asks all others. (§5.2)";
        if after.current_term <= self.before.current_term {
            self.term.idle_timeouts += 1;
            if self.before.state == State::Follower && after.state != State::Follower {
                return broken(format!("starts an election, but stays in term {}", after.current_term), rule);
            }
            if self.term.idle_timeouts == MAX_IDLE_TIMEOUTS {
                return broken(
                    format!("starts no new election in {MAX_IDLE_TIMEOUTS} timeouts in a row"),
                    rule,
                );
            }
            return Ok(());
        }
        if after.state == State::Follower {
            return broken("starts an election, but doesn't become a candidate", rule);
        }
        if after.voted_for != Some(server.me()) {
            return broken("starts an election, but doesn't vote for itself", rule);
        }
        if let Some(peer) = server.peers().into_iter().find(|peer| !sends_to(server, *peer)) {
            return broken(format!("starts an election, but doesn't ask S{peer} for its vote"), rule);
        }
        match self.postponed {
            Some((at, why)) if now < at + MIN_TIMEOUT => {
                broken(format!("starts an election {} ms after it has {why}", (now - at) / 1_000), TIMER)
            }
            _ => Ok(()),
        }
    }

    fn request(&mut self, now: u64, exchange: &Exchange, after: &Variables, server: &Server) -> Checked {
        let Exchange { peer, ref request, reply_term, is_yes } = *exchange;
        let (term, restarts_timer) = (after.current_term, server.effects.restarts_timer);
        let is_stale = term_of(request) < self.before.current_term;
        if term < reply_term || is_stale && reply_term < term {
            return broken(
                format!("replies to S{peer} with `term` {reply_term}, but is in term {term}"),
                "A reply has the current term, so that a sender that is behind can catch up. (§5.1)",
            );
        }
        match request {
            Request::RequestVote(args) => {
                let is_same_term = term == self.before.current_term;
                let is_repeated = is_same_term && args.term == term && self.before.voted_for == Some(peer);
                if is_yes && after.voted_for != Some(peer) {
                    return broken(format!("grants S{peer} its vote, but doesn't set `voted_for`"), ONE_VOTE);
                }
                if is_yes && !is_repeated {
                    self.postponed = Some((now, "granted its vote"));
                }
                // Once the term has a leader, the vote no longer matters, and the log may have grown.
                let has_leader =
                    self.term.has_leader || (args.last_log_term, args.last_log_index) < last(after);
                if !is_yes && is_repeated && !has_leader {
                    return broken(
                        format!("has voted for S{peer}, but refuses when it asks again"),
                        ONE_VOTE,
                    );
                }
                // Many implementations restart it in each new term, etcd among them.
                if !is_yes && restarts_timer && is_same_term {
                    return broken(
                        format!("refuses S{peer} its vote, but restarts its election timer"),
                        TIMER,
                    );
                }
            }
            Request::AppendEntries(_) if is_stale => {
                if restarts_timer {
                    return broken(
                        format!("restarts its election timer for S{peer}, a deposed leader"),
                        TIMER,
                    );
                }
            }
            Request::AppendEntries(args) => {
                self.postponed = Some((now, "heard from its leader"));
                (self.term.has_leader, self.term.idle_timeouts) = (true, 0);
                let (told, own) = (args.leader_commit, after.commit_index);
                let due = told.min(args.prev_log_index + args.entries.len());
                if is_yes && own < due {
                    return broken(
                        format!(
                            "ignores `leader_commit` {told} from S{peer}: its `commit_index` is {own}, but should be {due}"
                        ),
                        "A follower that accepts a request commits up to `leader_commit` or the last new entry, whichever is lower. (§5.3)",
                    );
                }
            }
        }
        Ok(())
    }

    fn reply(&mut self, exchange: &Exchange, after: &Variables, server: &Server) -> Checked {
        let Exchange { peer, ref request, reply_term, is_yes } = *exchange;
        let term = after.current_term;
        let asker = if matches!(request, Request::RequestVote(_)) { State::Candidate } else { State::Leader };
        // A server may drop a reply that it no longer waits for, without looking at its term.
        if term_of(request) != term || self.before.state != asker {
            return Ok(());
        }
        if term < reply_term {
            return broken(
                format!("stays in term {term}, but S{peer}'s reply has term {reply_term}"),
                HIGHER_TERM,
            );
        }
        if let Request::AppendEntries(args) = request {
            self.term.followers.entry(peer).or_default().note_reply(args, is_yes, after);
        } else if is_yes {
            self.term.voters.insert(peer);
            let votes = self.term.voters.len() + 1;
            if is_majority(server, votes) && after.state != State::Leader {
                return broken(
                    format!(
                        "has {votes} of {} votes in term {term}, but doesn't become leader",
                        server.peers().len() + 1
                    ),
                    "A candidate wins with the votes of a majority, including its own. (§5.2)",
                );
            }
        }
        Ok(())
    }

    fn sent_append_entries(&self, args: &AppendEntries, after: &Variables, server: &Server) -> Checked {
        let wrong = |what, how| contradiction("an AppendEntries", what, how);
        let AppendEntries { term, leader_id, prev_log_index, prev_log_term, leader_commit, .. } = *args;
        // It may have sent the request before it stepped down in the same call.
        let has_led = self.before.state == State::Leader && self.before.current_term == term;
        if !has_led && after.state != State::Leader {
            return broken(
                format!("sends AppendEntries in term {term}, but isn't its leader"),
                "The others take the sender for the leader of that term. (§5.2)",
            );
        }
        if !has_led && term != after.current_term {
            return wrong("state", format!("`term` is {term}, but it is in term {}", after.current_term));
        }
        if leader_id != server.me() {
            return wrong("state", format!("`leader_id` is {leader_id}, but its number is {}", server.me()));
        }
        let Some([previous, rest @ ..]) = after.log.get(prev_log_index..) else {
            return wrong(
                "log",
                format!("`prev_log_index` is {prev_log_index}, but the log ends at {}", last(after).1),
            );
        };
        if !rest.starts_with(&args.entries) {
            let how = match after.log.windows(args.entries.len()).position(|own| own == args.entries) {
                Some(first) => format!("begins with entry {first}"),
                None => "isn't what follows in the log".to_owned(),
            };
            return wrong("log", format!("`prev_log_index` is {prev_log_index}, but `entries` {how}"));
        }
        if prev_log_term != previous.term {
            let own = previous.term;
            return wrong(
                "log",
                format!(
                    "`prev_log_term` is {prev_log_term}, but the entry at `prev_log_index` {prev_log_index} has term {own}"
                ),
            );
        }
        if after.commit_index < leader_commit {
            return wrong(
                "state",
                format!("`leader_commit` is {leader_commit}, but `commit_index` is {}", after.commit_index),
            );
        }
        Ok(())
    }

    fn heartbeat(&mut self, server: &Server) -> Checked {
        for peer in server.peers() {
            let follower = self.term.followers.entry(peer).or_default();
            follower.is_round_counted = false;
            follower.silent_heartbeats += u64::from(!sends_to(server, peer));
            follower.check(peer)?;
        }
        let waiting = self.term.followers.values().filter(|follower| PATIENCE <= follower.uncommitted_rounds);
        match waiting.clone().map(|follower| follower.confirmed).min() {
            Some(index) if is_majority(server, waiting.count() + 1) => broken(
                format!("doesn't commit entry {index}, although a majority has confirmed it"),
                "A leader commits an entry of its term once a majority has it, including the leader. (§5.3, §5.4.2)",
            ),
            _ => Ok(()),
        }
    }
}

impl Follower {
    fn note_request(&mut self, args: &AppendEntries, commit_index: usize) {
        let (previous, count) = self.latest;
        if previous != args.prev_log_index || (count == 0) != args.entries.is_empty() {
            self.stalled_rounds = 0;
        }
        // A leader may name only those committed entries that this follower has, as etcd does.
        if commit_index.min(args.prev_log_index).min(self.confirmed) <= args.leader_commit {
            self.uninformed_rounds = 0;
        }
        self.latest = (args.prev_log_index, args.entries.len());
        self.silent_heartbeats = 0;
    }

    fn note_reply(&mut self, args: &AppendEntries, is_yes: bool, leader: &Variables) {
        let (previous, count) = (args.prev_log_index, args.entries.len());
        let is_up_to_date = is_yes && previous == last(leader).1;
        if is_up_to_date || previous != self.latest.0 || is_yes != self.has_accepted {
            self.stalled_rounds = 0;
        }
        self.has_accepted = is_yes;
        if (previous, count) != self.latest || self.is_round_counted {
            return;
        }
        self.is_round_counted = true;
        self.stalled_rounds += 1;
        if is_yes {
            let index = previous + count;
            let is_own = leader.log.get(index).is_some_and(|entry| entry.term == leader.current_term);
            self.confirmed = self.confirmed.max(index);
            self.uncommitted_rounds += u32::from(is_own && leader.commit_index < index);
            self.uninformed_rounds += 1;
        }
    }

    fn check(&self, peer: ServerId) -> Checked {
        let (previous, count) = self.latest;
        if MIN_TIMEOUT <= self.silent_heartbeats * HEARTBEAT {
            return broken(
                format!("leads, but sends S{peer} nothing in {} heartbeats in a row", self.silent_heartbeats),
                "A leader sends AppendEntries even if it has no new entries, so that no follower starts an election. (§5.2)",
            );
        }
        if PATIENCE <= self.uninformed_rounds {
            return broken(
                format!("keeps sending S{peer} a `leader_commit` below its own `commit_index`"),
                "Followers learn from this field which entries are committed. (§5.3)",
            );
        }
        if self.stalled_rounds < PATIENCE {
            return Ok(());
        }
        match (self.has_accepted, count) {
            (false, _) => broken(
                format!("keeps sending `prev_log_index` {previous}, which S{peer} refuses"),
                "After a refusal, a leader lowers the follower's nextIndex, and tries again. (§5.3)",
            ),
            (true, 0) => broken(
                format!("doesn't send entry {} to S{peer}, which keeps replying", previous + 1),
                "A leader sends each follower the entries from its nextIndex on. (§5.3)",
            ),
            (true, _) => broken(
                format!("keeps sending entry {}, which S{peer} has confirmed", previous + 1),
                "After a success, a leader updates the follower's nextIndex and matchIndex. (§5.3)",
            ),
        }
    }
}

fn sent_request_vote(args: &RequestVote, after: &Variables, server: &Server) -> Checked {
    let wrong = |what, how| contradiction("a RequestVote", what, how);
    let RequestVote { term, candidate_id, last_log_index, last_log_term } = *args;
    let (own_term, own_index) = last(after);
    if term != after.current_term {
        wrong("state", format!("`term` is {term}, but it is in term {}", after.current_term))
    } else if candidate_id != server.me() {
        wrong("state", format!("`candidate_id` is {candidate_id}, but its number is {}", server.me()))
    } else if last_log_index != own_index {
        wrong("log", format!("`last_log_index` is {last_log_index}, but the log ends at {own_index}"))
    } else if last_log_term != own_term {
        wrong("log", format!("`last_log_term` is {last_log_term}, but the log ends with term {own_term}"))
    } else {
        Ok(())
    }
}

fn contradiction(request: &str, what: &str, how: String) -> Checked {
    broken(
        format!("sends {request} that contradicts its own {what}: {how}"),
        "The receiver can't check this field, and relies on it. (Figure 2)",
    )
}

/// The term and the index of the last entry.
fn last(variables: &Variables) -> (u64, usize) {
    let index = variables.log.len() - 1;
    (variables.log[index].term, index)
}

fn term_of(request: &Request) -> u64 {
    match request {
        Request::RequestVote(args) => args.term,
        Request::AppendEntries(args) => args.term,
    }
}

fn sends_to(server: &Server, peer: ServerId) -> bool {
    server.effects.sent.iter().any(|(receiver, _)| *receiver == peer)
}

fn is_majority(server: &Server, count: usize) -> bool {
    server.peers().len() + 1 < 2 * count
}
