//! Checks each event of a log for the lines of Figure 2 that the replay leaves open.

use std::collections::BTreeMap;

use raft::{LogIndex, Rule, ServerId, ServerSet, Term, Time};
use sim::{Letter, Report, Says, Seen, SeenRole, Sent, Told};

use super::history::{History, Message, last_index, last_new, term_at};
use super::progress::{Followers, Rounds};
use super::{Doubt, SHORTEST_TIMEOUT};
use crate::Wrong;

const UNLOGGED: &str = "the log lacks a change of its state";
const RELIED_ON: &str = "The receiver can't check this field, and relies on it.";

/// What a check has found.
enum Finding {
    Proven(Doubt),
    Suspected(Doubt),
}

/// What the checks remember of one server, until it restarts.
#[derive(Default)]
struct Server<'a> {
    /// Its latest report with a term.
    latest: Option<&'a Report>,
    term: ThisTerm,
}

#[derive(Default)]
struct ThisTerm {
    /// When it became a candidate.
    candidate_since: Option<Time>,
    /// The servers whose votes have reached it before its timer could run out again.
    voters: ServerSet,
    /// The line in which those votes became a majority.
    elected_in: Option<u32>,
    /// When each server has last replied to it.
    replied_at: BTreeMap<ServerId, Time>,
    /// An index that the leader has told it to commit, and for how long it hasn't.
    overdue_commit: Option<(LogIndex, Rounds)>,
    followers: Followers,
}

/// An event, with what is known about it.
struct Case<'a> {
    history: &'a History<'a>,
    servers: usize,
    report: &'a Report,
    before: &'a Seen,
    message: Option<Message<'a>>,
}

/// Returns the first proven mistake, and the first doubt of each kind before it. Events from `end` on aren't checked.
pub(super) fn check(run: &trace::Run, end: Option<Time>) -> (Option<Wrong>, Vec<Doubt>) {
    let history = History::new(run.trace.reports());
    let unknown = Seen::default();
    let mut servers = BTreeMap::<ServerId, Server<'_>>::new();
    let mut doubts = Vec::<Doubt>::new();
    let restarts = run.faults.iter().filter(|(_, fault)| fault.starts_with("restart"));
    let restarts: Vec<Time> = restarts.map(|(at, _)| *at).collect();
    let restarts_before = |report: &Report| restarts.partition_point(|at| *at <= report.clock);
    let reports = run.trace.reports().iter().take_while(|report| end.is_none_or(|end| report.at < end));
    for report in reports.filter(|report| report.after.term.is_some()) {
        let server = servers.entry(report.server).or_default();
        // Not every program logs its start.
        let may_be_new =
            server.latest.is_some_and(|latest| restarts_before(latest) < restarts_before(report));
        if report.told == Told::Start || may_be_new {
            *server = Server::default();
        }
        let before = server.latest.replace(report).map_or(&unknown, |latest| &latest.after);
        let message = history.handled(report);
        let case = Case { history: &history, servers: run.servers.len(), report, before, message };
        for finding in case.findings(&mut server.term) {
            let named = |doubt: Doubt| Doubt { headline: run.with_own_names(&doubt.headline), ..doubt };
            match finding {
                Finding::Proven(doubt) => return (Some(proven(named(doubt), report.at)), doubts),
                Finding::Suspected(doubt) if doubts.iter().all(|known| known.kind != doubt.kind) => {
                    doubts.push(named(doubt));
                }
                Finding::Suspected(_) => {}
            }
        }
    }
    (None, doubts)
}

fn proven(Doubt { line, headline, detail, rule, .. }: Doubt, at: Time) -> Wrong {
    Wrong {
        at,
        line,
        headline,
        detail: detail.to_owned(),
        rule: rule.name(),
        section: rule.section(),
        decision: None,
        guarantee: None,
    }
}

impl Case<'_> {
    fn findings(&self, term: &mut ThisTerm) -> impl Iterator<Item = Finding> {
        let ended = (self.before.term != self.report.after.term).then(|| std::mem::take(term));
        self.note_votes(term);
        let suspected = [
            self.outdated_reply(),
            self.sent_request(),
            self.kept_role(),
            self.wrong_entry(),
            self.commit_beyond_log(),
            ended.and_then(|ended| self.ignored_majority(&ended)),
            self.ignored_commit(term),
            self.message.and_then(|reply| term.followers.note_reply(self.report, reply, self.servers)),
        ];
        let suspected = suspected.into_iter().flatten().map(Finding::Suspected);
        self.yielded(term).into_iter().chain(self.lowered_commit()).chain(suspected)
    }

    fn doubt(&self, kind: &'static str, rule: Rule, headline: String, detail: &'static str) -> Doubt {
        Doubt { kind, line: Some(self.report.line), headline, detail, rule, unless: UNLOGGED }
    }

    /// Whether these other servers and this one are a majority.
    fn is_majority(&self, others: usize) -> bool {
        self.servers < 2 * (others + 1)
    }

    fn note_votes(&self, term: &mut ThisTerm) {
        let Report { at, line, after, .. } = self.report;
        if after.role == Some(SeenRole::Candidate) && self.before.term != after.term {
            term.candidate_since = Some(*at);
        }
        let Some(Message { from, letter, .. }) = self.message else { return };
        if Some(letter.term) != after.term {
            return;
        }
        let is_timely = term.candidate_since.is_some_and(|since| at.since(since) < SHORTEST_TIMEOUT);
        match letter.says {
            Says::Vote { granted: true, .. } if is_timely => {
                term.voters.insert(from);
                if self.is_majority(term.voters.iter().count()) {
                    term.elected_in.get_or_insert(*line);
                }
            }
            Says::Appended { success: true, .. } => drop(term.replied_at.insert(from, *at)),
            _ => {}
        }
    }

    /// "If a server receives a request with a stale term number, it rejects the request" (§5.1), and so it keeps its role.
    fn yielded(&self, this_term: &ThisTerm) -> Option<Finding> {
        let (Report { server, at, after, .. }, Message { letter, .. }) = (self.report, self.message?);
        let (Term(own), Term(old)) = (self.before.term?, letter.term);
        if own <= old || after.term != self.before.term || after.role != Some(SeenRole::Follower) {
            return None;
        }
        let is_reply =
            matches!(letter.says, Says::Vote { .. } | Says::Appended { .. } | Says::Installed { .. });
        let message = if is_reply { "reply" } else { "request" };
        let headline = match self.before.role? {
            SeenRole::Follower => return None,
            SeenRole::Leader => {
                format!("{server} leads term {own}, but steps down for a {message} from term {old}")
            }
            SeenRole::Candidate => {
                format!("{server} is a candidate in term {own}, but gives up for a {message} from term {old}")
            }
        };
        let detail = "A message from an older term is out of date, so it must not change the server's role.";
        let doubt = self.doubt("YieldedToOlderTerm", Rule::StaleTerms, headline, detail);
        // A leader may step down when it hasn't heard from a majority for an election timeout (thesis 6.2).
        let recent = this_term.replied_at.values().filter(|replied| at.since(**replied) < SHORTEST_TIMEOUT);
        Some(if self.before.role == Some(SeenRole::Leader) && self.is_majority(recent.count()) {
            Finding::Proven(doubt)
        } else {
            Finding::Suspected(Doubt {
                unless: "it had another reason, such as a timeout at the same moment",
                ..doubt
            })
        })
    }

    /// A reply has "currentTerm, for leader to update itself" (Figure 2). It is checked when it arrives.
    fn outdated_reply(&self) -> Option<Doubt> {
        let Message { from, letter, answers } = self.message?;
        let (request, handling) = answers?;
        let own = handling.after.term?;
        // An election may have begun between the reply and the logged state, so the term must be in an earlier state too.
        let was_in_term = !std::ptr::eq(*self.history.states(from, own).first()?, &handling.after);
        (was_in_term && request.term < own && letter.term < own).then(|| {
            let to = self.report.server;
            let said = letter.term.0;
            let headline = format!("{from} replies to {to} with `term` {said}, but is in term {}", own.0);
            let detail = "A reply has the current term, so that a sender that is behind can catch up.";
            let doubt = self.doubt("OutdatedReply", Rule::StaleTerms, headline, detail);
            let unless = "another field of the reply has its term";
            Doubt { line: Some(handling.line), unless, ..doubt }
        })
    }

    /// `commitIndex` "increases monotonically" (Figure 2).
    fn lowered_commit(&self) -> Option<Finding> {
        let old = self.before.commit?;
        let new = self.report.after.commit.filter(|new| *new < old)?;
        let headline = format!("{} lowers `commitIndex` from {} to {}", self.report.server, old.0, new.0);
        let detail = "What is committed stays committed. A late request or a new leader may know less than this server.";
        let doubt = self.doubt("LoweredCommit", Rule::AppendEntries5, headline, detail);
        let doubt = Doubt { unless: "the logged number isn't its `commitIndex`", ..doubt };
        let says = self.message.map(|message| &message.letter.says);
        let Some(Says::AppendEntries { prev_log_index, entries, leader_commit, .. }) = says else {
            return Some(Finding::Suspected(doubt));
        };
        // Figure 2 itself lowers it, for a short request with a higher `leaderCommit`.
        if old < *leader_commit {
            return None;
        }
        let is_from_request = new == *leader_commit || new == last_new(*prev_log_index, entries);
        Some(if is_from_request { Finding::Proven(doubt) } else { Finding::Suspected(doubt) })
    }

    fn commit_beyond_log(&self) -> Option<Doubt> {
        let (commit, last) = (self.report.after.commit?.0, last_index(&self.report.after)?.0);
        (last < commit).then(|| {
            let headline =
                format!("{} has `commitIndex` {commit}, but its log ends at {last}", self.report.server);
            let detail = "It starts at 0, and a server commits only entries that it has.";
            let doubt = self.doubt("CommitBeyondLog", Rule::AppendEntries5, headline, detail);
            Doubt { unless: "a snapshot has the other entries", ..doubt }
        })
    }

    /// "If RPC request or response contains term T > currentTerm: set currentTerm = T, convert to follower" (§5.1).
    fn kept_role(&self) -> Option<Doubt> {
        let (Report { server, after, .. }, term) = (self.report, self.message?.letter.term);
        let is_new = self.before.term? < term && after.term == Some(term);
        let is_own_election = after.voted_for? == Some(*server);
        (is_new && after.role == Some(SeenRole::Candidate) && !is_own_election).then(|| {
            let headline = format!("{server} enters term {}, but doesn't become a follower", term.0);
            let detail = "A server that sees a higher term enters that term as a follower.";
            self.doubt("KeptRole", Rule::AllServers2, headline, detail)
        })
    }

    /// An entry has the "term when entry was received by leader" (Figure 2).
    fn wrong_entry(&self) -> Option<Doubt> {
        let Report { server, after, .. } = self.report;
        let leads = self.before.role == Some(SeenRole::Leader) && self.before.term == after.term;
        let last = last_index(after)?;
        let term = after.term?;
        (leads && last_index(self.before)? < last && term_at(after, last)? != term).then(|| {
            let headline = format!("{server} leads term {}, but appends an entry of another term", term.0);
            let detail = "An entry has the term in which the leader received its command.";
            self.doubt("WrongEntryTerm", Rule::Leaders2, headline, detail)
        })
    }

    /// "If votes received from majority of servers: become leader" (§5.2).
    fn ignored_majority(&self, ended: &ThisTerm) -> Option<Doubt> {
        let server = self.report.server;
        let term = self.before.term?;
        let line = ended.elected_in?;
        let has_led =
            self.history.states(server, term).iter().any(|state| state.role == Some(SeenRole::Leader));
        // It had a whole timeout to count the votes.
        let has_timed_out = self.report.after.role == Some(SeenRole::Candidate);
        (has_timed_out && !has_led).then(|| {
            let headline =
                format!("{server} has the votes of a majority in term {}, but doesn't become leader", term.0);
            let detail = "A candidate wins with the votes of a majority, including its own.";
            Doubt { line: Some(line), ..self.doubt("IgnoredMajority", Rule::Candidates2, headline, detail) }
        })
    }

    /// "If leaderCommit > commitIndex, set commitIndex = min(leaderCommit, index of last new entry)" (Figure 2).
    fn ignored_commit(&self, term: &mut ThisTerm) -> Option<Doubt> {
        let (Report { server, at, told, after, .. }, Message { from, letter, .. }) =
            (self.report, self.message?);
        let Says::AppendEntries { prev_log_index, ref entries, leader_commit, .. } = letter.says else {
            return None;
        };
        let (own, due) = (after.commit?, leader_commit.min(last_new(prev_log_index, entries)));
        term.overdue_commit.take_if(|(index, _)| *index <= own);
        if due <= own || !matches!(told, Told::Handle { grants: Some(true), .. }) {
            return None;
        }
        let (index, rounds) = term.overdue_commit.get_or_insert((due, Rounds::default()));
        rounds.add(*at, *at);
        rounds.are_enough().then(|| {
            let headline = format!(
                "{server} ignores `leaderCommit` from {from}: its `commitIndex` is {}, but should be {}",
                own.0, index.0
            );
            let detail = "A follower that accepts a request commits up to `leaderCommit` or the last new entry, whichever is lower.";
            Doubt { unless: Rounds::UNLESS, ..self.doubt("IgnoredCommit", Rule::AppendEntries5, headline, detail) }
        })
    }

    /// Compares a request that this server has received with what its sender has logged in the request's term.
    fn sent_request(&self) -> Option<Doubt> {
        let Message { from, letter: Letter { term, says, .. }, .. } = self.message?;
        let states = self.history.states(from, *term);
        let is_follower =
            !states.is_empty() && states.iter().all(|state| state.role == Some(SeenRole::Follower));
        let term = term.0;
        match *says {
            Says::RequestVote { last_log_index, last_log_term, .. } => {
                let is_other_vote = |state: &&Seen| state.voted_for.is_some_and(|vote| vote != Some(from));
                let what = if is_follower {
                    format!("isn't a candidate in term {term}")
                } else if !states.is_empty() && states.iter().all(is_other_vote) {
                    format!("doesn't vote for itself in term {term}")
                } else {
                    let how = wrong_last_entry(states, last_log_index, last_log_term)?;
                    let headline = format!("{from} sends a RequestVote that contradicts its own log: {how}");
                    return Some(self.doubt("WrongRequestVote", Rule::Candidates1, headline, RELIED_ON));
                };
                let detail = "To start an election, a server becomes a candidate in the next term, and votes for itself.";
                Some(self.doubt(
                    "NotCandidate",
                    Rule::Candidates1,
                    format!("{from} asks for votes, but {what}"),
                    detail,
                ))
            }
            Says::AppendEntries { .. } if is_follower => {
                let headline = format!("{from} sends AppendEntries in term {term}, but isn't its leader");
                let detail = "The others take the sender for the leader of that term.";
                Some(self.doubt("NotLeader", Rule::Leaders1, headline, detail))
            }
            Says::AppendEntries { prev_log_index, prev_log_term, ref entries, leader_commit } => {
                // A leader only appends, so its last state has all that it has sent.
                let leader = states.iter().rfind(|state| state.role == Some(SeenRole::Leader))?;
                let how = wrong_entries(leader, prev_log_index, prev_log_term, entries).or_else(|| {
                    let commit = states.iter().filter_map(|state| state.commit).max()?.0;
                    let told = leader_commit.0;
                    (commit < told)
                        .then(|| format!("`leaderCommit` is {told}, but `commitIndex` is {commit}"))
                })?;
                let headline = format!("{from} sends an AppendEntries that contradicts its own state: {how}");
                Some(self.doubt("WrongAppendEntries", Rule::Leaders3, headline, RELIED_ON))
            }
            _ => None,
        }
    }
}

/// How the fields of a RequestVote differ from the log with which its sender became a candidate.
fn wrong_last_entry(states: &[&Seen], index: LogIndex, term: Term) -> Option<String> {
    let candidate = states.iter().find(|state| state.role == Some(SeenRole::Candidate))?;
    let last = last_index(candidate)?;
    if index != last {
        return Some(format!("`lastLogIndex` is {}, but the log ends at {}", index.0, last.0));
    }
    let own = term_at(candidate, last)?;
    (own != term).then(|| format!("`lastLogTerm` is {}, but the log ends with term {}", term.0, own.0))
}

/// How the entries that an AppendEntries describes differ from those of the leader.
fn wrong_entries(leader: &Seen, previous: LogIndex, previous_term: Term, entries: &Sent) -> Option<String> {
    let last = last_index(leader)?;
    if last < previous {
        return Some(format!("`prevLogIndex` is {}, but the log ends at {}", previous.0, last.0));
    }
    if let Some(own) = term_at(leader, previous).filter(|own| *own != previous_term) {
        return Some(format!(
            "`prevLogTerm` is {}, but entry {} has term {}",
            previous_term.0, previous.0, own.0
        ));
    }
    let Sent::Terms(terms) = entries else { return None };
    let differs =
        |(index, term): (u64, &Term)| term_at(leader, LogIndex(index)).is_some_and(|own| own != *term);
    let is_wrong = (previous.0.saturating_add(1)..u64::MAX).zip(terms.iter()).any(differs);
    is_wrong.then(|| format!("`entries` isn't what follows entry {} in the log", previous.0))
}

#[cfg(test)]
mod tests {
    /// S1 is elected in term 2, and S2 confirms its heartbeat at 20 ms.
    const ELECTED: &str = r#"{"run":"a","servers":3}
        {"server":1,"time":0,"state":"candidate","currentTerm":2,"votedFor":1,"log":[],"commitIndex":0}
        {"server":1,"time":10,"state":"leader","currentTerm":2,"votedFor":1,"log":[],"commitIndex":0}
        {"server":1,"time":20,"event":"AppendEntries","from":2,"args":{"term":2,"leaderId":1,"prevLogIndex":0,"prevLogTerm":0,"entries":[],"leaderCommit":0},"reply":{"term":2,"success":true},"state":"leader","currentTerm":2}
        "#;

    /// Checks whether S1 is accused, and of what it is suspected, if it steps down for a request with this term at this time.
    #[track_caller]
    fn check(term: u64, millis: u64, is_proven: bool, suspected: &[&str]) {
        let args = format!(r#"{{"term":{term},"candidateId":3,"lastLogIndex":0,"lastLogTerm":0}}"#);
        let own = term.max(2);
        let log = format!(
            r#"{ELECTED}{{"server":1,"time":{millis},"event":"RequestVote","args":{args},"reply":{{"term":{own},"voteGranted":false}},"state":"follower","currentTerm":{own}}}"#
        );
        let (wrong, doubts) =
            super::check(&trace::read(log.as_bytes()).expect("it has events").runs[0], None);
        let kinds: Vec<_> = doubts.iter().map(|doubt| doubt.kind).collect();
        assert_eq!((wrong.is_some(), &kinds[..]), (is_proven, suspected));
    }

    #[test]
    fn a_step_down_for_an_older_term_is_proven_only_while_a_majority_replies() {
        check(1, 50, true, &[]);
        check(1, 500, false, &["YieldedToOlderTerm"]);
        check(3, 50, false, &[]);
    }
}
