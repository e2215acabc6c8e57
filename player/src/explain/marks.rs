//! Finds the recent events that the picture of the cluster points out, such as votes, refusals and deleted entries. These annotations
//! ("marks") are needed because the servers' state doesn't show such events. In a lesson or a figure (a recorded run with captions),
//! "recent" means since the previous step. In free play, it means since the visitor's latest action.

use experiment::{Experiment, News, Response};
use raft::{Entry, LogIndex, Reason, Refusal, ServerId, ServerSet, Term};
use sim::{Host, Moment, Status};

use crate::servers::has_entry;
use crate::{Player, Scene};

/// The recent events of a run, which the picture of the cluster points out with annotations ("marks").
#[derive(Clone, Copy)]
pub struct Marks<'a> {
    run: &'a Experiment,
    /// The number of the first event that counts as recent.
    first_event: u64,
    /// Whether the text of a lesson, or a caption, describes these events. If so, votes and refusals are still shown after their election
    /// is over.
    is_told: bool,
    votes: Votes,
}

/// Which votes the picture still shows after their election is over.
#[derive(Clone, Copy)]
enum Votes {
    None,
    New,
    All,
}

/// The entries that a log has lost.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Deleted {
    /// The index of the first deleted entry.
    pub from: LogIndex,
    /// The deleted entries, in index order. If very many were deleted, only the last ones are included.
    pub entries: Vec<Entry>,
}

impl Player {
    /// The moment of the previous lesson step, which is the step before the one whose sentence is displayed. While the run is playing from
    /// one step to the next, this is the moment of the step that it has just left.
    pub fn step_before(&self, run: &Experiment) -> Option<Moment> {
        let [last, before] = run.last_prose();
        let is_at_end = !self.has_next_step()
            && !self.is_hands_on_task()
            && !self.is_at_question()
            && !self.has_changed_run();
        if last == Some(run.moment()) || is_at_end { before } else { last }
    }

    /// The recent events to point out in the picture. `run` is the player's run, or another branch of it. Returns `None` while a lesson's
    /// question is unanswered, because the events could give away the answer. The exception is a question that follows a sentence at the
    /// same moment, because the reader has then already seen the picture.
    pub fn marks<'a>(&self, run: &'a Experiment) -> Option<Marks<'a>> {
        let has_premise = || self.follows_sentence_here() && !self.is_question_the_step();
        if self.waits_for_answer() && !has_premise() || self.scene == Scene::Welcome {
            return None;
        }
        let is_told = !self.is_free() && self.sentences().next().is_some();
        let step_before = self.step_before(run);
        let first_event = match step_before {
            Some(step) if is_told => step.events + 1,
            None if self.is_figure() => run.moment().events,
            // Everything before a scenario's last action only set up the situation, so it doesn't count as recent.
            _ => run.recent().last_action().map_or(0, |action| action.events),
        };
        let votes = match step_before {
            _ if !is_told => Votes::None,
            Some(_) => Votes::New,
            // Show the votes of the election before the first step only if the scenario is about elections, that is, if it has no log
            // entries.
            None if self.expects_entries() => Votes::None,
            None => Votes::All,
        };
        Some(Marks { run, first_event, is_told, votes })
    }
}

impl Marks<'_> {
    /// The events to point out in one picture of a figure (a recorded run with captions). `step_before` is the moment of the previous
    /// picture.
    pub fn since(run: &Experiment, step_before: Moment) -> Marks<'_> {
        // Show the votes of a finished election only in the step in which the election is won. A later step is about another decision, and
        // the votes would hide the message that led to that decision.
        let is_win = run.chronicle().elections().win.is_some_and(|(won, ..)| won == run.moment());
        let votes = if is_win { Votes::New } else { Votes::None };
        Marks { run, first_event: step_before.events + 1, is_told: true, votes }
    }

    /// Whether an event at `moment` is recent enough to be pointed out in the picture.
    pub fn is_news(self, moment: Moment) -> bool {
        moment.events >= self.first_event
    }

    /// The recent decisions of servers, the latest first. Routine decisions are omitted.
    pub fn decisions(self) -> impl Iterator<Item = (ServerId, Reason)> {
        let items = self.run.feed().latest(false).take_while(move |item| self.is_news(item.moment()));
        items.filter_map(|item| match item.news {
            News::Explained(_, server, reason) => Some((server, reason)),
            _ => None,
        })
    }

    /// The index and the term of the client entry that was most recently appended, replicated or committed.
    pub fn latest_entry(self) -> Option<(LogIndex, Term)> {
        self.decisions().find_map(|(server, reason)| {
            let (Reason::AppendedCommand { index, .. }
            | Reason::AppendedEntries { last: index, .. }
            | Reason::Committed { index, .. }) = reason
            else {
                return None;
            };
            let entry = self.run.world().host(server)?.log().entry(index)?;
            (entry.command != raft::Command::Noop).then_some((index, entry.term))
        })
    }

    /// The entries that a server recently received from a leader, as `(leader, first index, last index)`.
    pub fn copied(self, host: &Host) -> Option<(ServerId, LogIndex, LogIndex)> {
        let copies = self.decisions().filter_map(|(server, reason)| match reason {
            Reason::AppendedEntries { leader, first, last } if server == host.id() => {
                Some((leader, first, last))
            }
            _ => None,
        });
        copies.reduce(|(leader, first, last), (other, earlier, _)| {
            (leader, if other == leader { earlier.min(first) } else { first }, last)
        })
    }

    /// The entries that a server recently deleted from its log and hasn't received again.
    pub fn deleted(self, host: &Host) -> Option<Deleted> {
        let deletions = self.run.recent().deletions();
        let mut deleted: Option<Deleted> = None;
        for deletion in
            deletions.filter(|deletion| deletion.server == host.id() && self.is_news(deletion.moment))
        {
            let is_gone = |entry: &&Entry| {
                entry.index > host.log().base_index() && host.log().term_at(entry.index) != Some(entry.term)
            };
            let mut entries: Vec<Entry> = deletion.entries.iter().filter(is_gone).cloned().collect();
            let (Some(first), Some(last)) = (entries.first(), entries.last()) else { continue };
            let from = if entries.len() == deletion.entries.len() { deletion.from } else { first.index };
            let next = last.index.next();
            // A log can be truncated in several steps, so merge this deletion with an adjacent earlier deletion.
            entries.extend(
                deleted
                    .filter(|earlier| earlier.from == next)
                    .into_iter()
                    .flat_map(|earlier| earlier.entries),
            );
            deleted = Some(Deleted { from, entries });
        }
        deleted
    }

    /// The candidate that the server on `host` voted for, unless it voted for itself. The vote is only returned while its election is
    /// undecided, or recent enough to be pointed out.
    pub fn vote(self, host: &Host) -> Option<ServerId> {
        let candidate = host.vote().filter(|vote| *vote != host.id() && host.server().is_some())?;
        let is_new_win = self
            .run
            .chronicle()
            .elections()
            .win
            .is_some_and(|(won, _, term)| term == host.term() && self.is_news(won));
        let is_marked = match self.votes {
            Votes::None => false,
            Votes::New => is_new_win || self.latest().any(|response| is_current_vote(&response, host)),
            Votes::All => true,
        };
        (is_marked || self.is_contested(host.term())).then_some(candidate)
    }

    /// All candidates that a server voted for in its current term. `None` unless the server has forgotten one of these votes, so that its
    /// votedFor doesn't match. That only happens with a flaw (a deliberate bug).
    pub fn forgotten_votes(self, host: &Host) -> Option<ServerSet> {
        let votes = self.run.recent().responses().iter().filter(|response| is_current_vote(response, host));
        let candidates: ServerSet = votes.map(|response| response.asker).collect();
        let is_flawed =
            candidates.len() > 1 && host.vote().is_some() || !self.run.world().setup().flaws().is_empty();
        (is_flawed
            && host.server().is_some()
            && candidates.iter().any(|candidate| host.vote() != Some(candidate)))
        .then_some(candidates)
    }

    /// Whether a term is contested. A term is contested if it has a candidate and no leader, or if it has several leaders. If a lesson or a
    /// caption describes the run (`is_told`), a term is also contested if it has one leader and a remaining candidate.
    fn is_contested(self, term: Term) -> bool {
        // The vote check excludes servers that only ask for pre-votes, because those servers haven't voted for themselves.
        let stands = |host: &Host| host.term() == term && host.vote() == Some(host.id());
        let count =
            |status| self.run.world().servers_where(&|host| stands(host) && host.status() == status).len();
        match (count(Status::Leader), count(Status::Candidate)) {
            (0 | 1, 0) => false,
            (1, _) => self.is_told,
            _ => true,
        }
    }

    /// A server's recent refusals that no later event has made irrelevant. Refusals that are due to an outdated or mismatched log come
    /// before all others. Within both groups, the latest refusal comes first.
    pub fn refusals(self, host: &Host) -> Vec<Response> {
        let still_matters = |response: &Response| match response.reason {
            Reason::RefusedVote { term, .. } | Reason::RefusedStaleLeader { term, .. }
                if host.vote() == Some(response.asker) && host.term() >= term =>
            {
                false
            }
            Reason::RefusedVote { because: Refusal::LogBehind { .. }, .. } => {
                self.run.world().leader() != Some(response.asker) || !matches!(self.votes, Votes::None)
            }
            Reason::RefusedVote { because: Refusal::AlreadyVoted { .. }, term, .. } => {
                // While the election is undecided, the votes in the picture already show that this server voted for another candidate.
                let adds_something =
                    !self.is_contested(term) && self.has_status(response.asker, Status::Candidate);
                term == host.term() && (self.is_told || adds_something)
            }
            Reason::RefusedMismatch { .. } => {
                !self.is_repaired(*response) || self.is_told && self.deleted(host).is_some()
            }
            Reason::RefusedVote { .. } | Reason::IgnoredCandidate { .. } => {
                self.is_told || self.has_status(response.asker, Status::Candidate)
            }
            Reason::IgnoredOldSnapshot { .. } => self.snapshot_from(host).is_none(),
            Reason::RefusedStaleLeader { term, .. } => {
                self.is_told
                    || term == host.term()
                        && !self.is_contested(term)
                        && !self.has_status(response.asker, Status::Crashed)
            }
            Reason::RefusedChange { .. } => true,
            _ => false,
        };
        let is_about_logs = |response: &Response| {
            matches!(
                response.reason,
                Reason::RefusedVote { because: Refusal::LogBehind { .. }, .. }
                    | Reason::RefusedMismatch { .. }
            )
        };
        let own = self.latest().filter(|response| response.server == host.id() && host.server().is_some());
        let (first, rest): (Vec<_>, Vec<_>) = own.filter(still_matters).partition(is_about_logs);
        [first, rest].concat()
    }

    /// Whether the server on `host` recently refused a client's request because it isn't the leader, and is still a follower. Always false
    /// unless a lesson or a caption describes the run.
    pub fn has_redirected(self, host: &Host) -> bool {
        self.is_told_of(host, &|reason| matches!(reason, Reason::RefusedCommand { .. }))
    }

    fn is_told_of(self, host: &Host, is_it: &dyn Fn(Reason) -> bool) -> bool {
        self.is_told
            && host.status() == Status::Follower
            && self.latest().any(|response| response.server == host.id() && is_it(response.reason))
    }

    /// Whether a server that rejected an AppendEntries because it lacked the preceding entry has since received that entry.
    pub fn is_repaired(self, refusal: Response) -> bool {
        let Reason::RefusedMismatch { prev_log_index, prev_log_term, .. } = refusal.reason else {
            return false;
        };
        self.run
            .world()
            .host(refusal.server)
            .is_some_and(|host| has_entry(host, (prev_log_term, prev_log_index)))
    }

    /// The leader whose snapshot a server has installed.
    pub fn snapshot_from(self, host: &Host) -> Option<ServerId> {
        let is_it = |response: &Response| {
            response.server == host.id() && matches!(response.reason, Reason::InstalledSnapshot { .. })
        };
        self.latest().find(is_it).map(|response| response.asker)
    }

    /// Whether a server recently restarted in a scenario. Free play doesn't point out restarts, because visitors know what they have just
    /// done.
    pub fn has_restarted(self, host: &Host) -> bool {
        self.is_told
            && host.server().is_some()
            && self.run.recent().restarted(host.id()).is_some_and(|moment| self.is_news(moment))
    }

    /// Whether the server on `host` recently stepped down from leader to follower. Always false unless a lesson or a caption describes the
    /// run.
    pub fn has_stepped_down(self, host: &Host) -> bool {
        let step_down = self.run.chronicle().elections().step_down;
        let is_own_decision = |reason| {
            matches!(reason, Reason::Resigned { .. } | Reason::LostQuorum { .. } | Reason::LeftCluster { .. })
        };
        self.is_told_of(host, &is_own_decision)
            || self.is_told
                && host.status() == Status::Follower
                && step_down.is_some_and(|(moment, server, _)| server == host.id() && self.is_news(moment))
    }

    /// Whether a server has this role now.
    pub fn has_status(self, server: ServerId, status: Status) -> bool {
        self.run.world().host(server).is_some_and(|host| host.status() == status)
    }

    fn latest(self) -> impl Iterator<Item = Response> {
        self.run
            .recent()
            .responses()
            .iter()
            .rev()
            .copied()
            .take_while(move |response| self.is_news(response.moment))
    }
}

fn is_current_vote(response: &Response, host: &Host) -> bool {
    response.server == host.id()
        && matches!(response.reason, Reason::GrantedVote { term, .. } if term == host.term())
}

#[cfg(test)]
mod tests;
