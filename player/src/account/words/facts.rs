//! The extra details that the list of episodes shows for an episode (a part of the run, such as an election or a request). The details are
//! the episode's cause, its statistics, and a sentence for each of its important steps (`KeyMoment`).

use experiment::Experiment;
use language::tr;
use raft::{Reason, ServerId};
use sim::{Action, ClusterAction};

use super::{Voice, Words, deeds, joined, stale_log};
use crate::account::episode::on_the_clock;
use crate::account::{
    Account, Campaign, Cause, Effect, Election, ElectionOutcome, Episode, KeyMoment, Kind, Milestone,
    Obstacle, Request, Round,
};
use crate::text::{self, duration, operation, servers};

impl Episode {
    /// The episode's cause and statistics, with one line for each fact.
    pub fn facts(&self, account: &Account, run: &Experiment) -> Vec<String> {
        let mut facts = Vec::from_iter(self.cause_in_words(account, run));
        match &self.kind {
            Kind::Election(election) => facts.extend(of_election(election, run)),
            Kind::Request(request) => facts.extend(self.of_request(request)),
            &Kind::Action {
                effect: Effect::Decided { server, reason: reason @ Reason::Started { .. } },
                ..
            } => {
                let restart = Words::of_sentence(text::reason(server, reason));
                facts.push(joined([restart.headline, restart.detail]));
            }
            Kind::Message(message) => facts.push(tr!("{}.", text::packet(&message.packet))),
            _ => {}
        }
        facts
    }

    fn cause_in_words(&self, account: &Account, run: &Experiment) -> Option<String> {
        let cause = match (&self.cause, &self.kind) {
            // For these kinds of episode, the headline already describes the action that caused the episode. A separate line about the
            // cause would only repeat it.
            (_, Kind::Action { .. } | Kind::Request(_) | Kind::Message(_) | Kind::Membership(_)) => {
                return None;
            }
            (Cause::Start | Cause::Timer, _) => return None,
            (Cause::Action(deed), _) => Words::new(deeds::what_happened(&deed.action), String::new()),
            // The cause of this step-down is an election. Don't quote that election's headline, because it describes the election's
            // outcome, which came after the step-down.
            (Cause::Episode { .. }, Kind::StepDown { .. }) => {
                return Some(tr!("Cause: another server began an election."));
            }
            (Cause::Episode { number }, _) => account.episode(*number)?.words(run, Voice::Reader),
        };
        Some(tr!("Cause: {}", cause.headline))
    }

    fn of_request(&self, request: &Request) -> impl Iterator<Item = String> {
        let Request { stored_by, resends, commit, .. } = *request;
        let committed = commit.map(|commit| {
            tr!(
                "{} committed it as entry {} after {}, when it knew that {} had stored it.",
                commit.leader,
                commit.index,
                duration(on_the_clock(self.start.at, commit.moment.at)),
                servers(commit.holders)
            )
        });
        let stored = (commit.is_none() && !stored_by.is_empty())
            .then(|| tr!("Servers that have stored it: {}.", servers(stored_by)));
        let sent_again = (resends > 0).then(|| {
            tr!("A follower hadn't confirmed the entry, so the leader resent it. Resends: {resends}.")
        });
        [self.delay_of_copies(), committed, stored, sent_again].into_iter().flatten()
    }

    /// A sentence on how long the leader waited between appending the entry and sending it. This delay explains why two identical writes
    /// can take different amounts of time.
    fn delay_of_copies(&self) -> Option<String> {
        let time_of = |is_it: fn(&Reason) -> bool| {
            let key = self
                .key_moments
                .iter()
                .find(|key| matches!(&key.milestone, Milestone::Decided { reason, .. } if is_it(reason)))?;
            Some(key.moment.at)
        };
        let appended = time_of(|reason| matches!(reason, Reason::AppendedCommand { .. }))?;
        let delay = on_the_clock(appended, time_of(|reason| matches!(reason, Reason::SentEntries { .. }))?);
        (delay.as_millis() > 0).then(|| tr!("The leader sent the entry {} after appending it. By default, a leader waits for a follower's reply before sending it more.", duration(delay)))
    }

    /// One sentence that describes `key`, which is one of the important steps of this episode.
    pub fn key_moment_in_words(&self, key: &KeyMoment, run: &Experiment, voice: Voice) -> String {
        match key.milestone {
            Milestone::Acted(Action::Cluster(ClusterAction::Request {
                operation: request,
                via: Some(server),
                ..
            })) => {
                let name = if request.is_read() { tr!("a read") } else { operation(request) };
                tr!("A client sends {} to {server}.", name)
            }
            Milestone::Acted(ref action) => deeds::what_happened(action),
            Milestone::Decided { server, reason: reason @ Reason::RefusedVote { .. } }
                if voice == Voice::Visitor =>
            {
                let Words { headline, detail, .. } = Words::of_sentence(text::reason(server, reason));
                joined([headline, detail])
            }
            Milestone::Decided { server, reason } => {
                let of_request = self.request().and_then(|request| about_request(request, server, reason));
                of_request.unwrap_or_else(|| tr!("{}.", text::reason(server, reason).headline))
            }
            Milestone::Tie { term } => {
                tr!("The latest vote or refusal leaves term {term} split, so nobody can win.")
            }
            Milestone::Outcome => self.words(run, voice).headline,
        }
    }
}

/// A sentence for a server's decision about this request. It replaces the sentence from the event list, which mentions a client id and a
/// serial number that the visitor has never seen.
fn about_request(request: &Request, server: ServerId, reason: Reason) -> Option<String> {
    let write = operation(request.receipt.operation);
    Some(match reason {
        Reason::AppendedCommand { index, .. } => {
            tr!("{server} appends {write} to its log, as entry {index}.")
        }
        Reason::SentEntries { .. } => tr!("{server} starts copying {write} to its followers."),
        Reason::AppendedEntries { .. } => tr!("{server} is the first follower to store {write}."),
        Reason::Committed { .. } => tr!("{server} commits {write}."),
        Reason::DeletedConflict { .. } => {
            tr!("{server} deletes {write}, because it conflicts with the leader's log.")
        }
        Reason::RefusedCommand { .. } | Reason::RefusedInTransfer { .. } => {
            tr!("{server} refuses the request.")
        }
        Reason::DelayedRead { .. } | Reason::BeganRead { .. } => {
            tr!("{server} receives the read, but doesn't answer yet.")
        }
        Reason::ServedRead { .. } => tr!("{server} answers the read."),
        _ => return None,
    })
}

fn of_election(election: &Election, run: &Experiment) -> Vec<String> {
    let leaderless = election.leaderless(run.end().at);
    let mut facts = vec![match leaderless.as_micros() {
        0 => tr!("There was a working leader the whole time."),
        _ => tr!("For {}, no leader could reach a majority.", duration(leaderless)),
    }];
    if election.campaigns > 1 {
        let Election { terms, campaigns, ties, .. } = election;
        facts.push(tr!("Terms: {terms}. Attempts: {campaigns}. Split votes: {ties}."));
    }
    if election.pre_votes > 0 {
        facts.push(tr!("Rounds of pre-votes: {}.", election.pre_votes));
    }
    facts.extend(election.rounds.iter().map(|round| of_round(round, election.outcome)));
    facts
}

fn of_round(round: &Round, outcome: Option<ElectionOutcome>) -> String {
    let term = round.term;
    let title = match outcome {
        Some(ElectionOutcome::Won { leader, term: won, .. }) if won == term => {
            tr!("Term {term}, won by {leader}:")
        }
        _ if round.is_tie => tr!("Term {term}, a split vote:"),
        _ => tr!("Term {term}:"),
    };
    joined([title].into_iter().chain(round.campaigns.iter().flat_map(of_campaign)))
}

fn of_campaign(campaign: &Campaign) -> [String; 5] {
    let Campaign { candidate, granted, refused_for_log, refused_for_vote, obstacle, timeout, .. } = *campaign;
    let unless_empty =
        |set: raft::ServerSet, words: String| if set.is_empty() { String::new() } else { words };
    [
        timeout
            .map(|timeout| tr!("{candidate}'s timer ran out after {}.", duration(timeout)))
            .unwrap_or_default(),
        match granted.len() {
            1 => tr!("{candidate} got only its own vote."),
            _ => tr!("{} voted for {candidate}.", servers(granted)),
        },
        unless_empty(
            refused_for_log,
            tr!("{} refused {candidate} because of its log.", servers(refused_for_log)),
        ),
        unless_empty(
            refused_for_vote,
            tr!("{} had already voted, and refused {candidate}.", servers(refused_for_vote)),
        ),
        match obstacle {
            Some(Obstacle::LogBehind { log }) => stale_log(candidate, log),
            Some(Obstacle::TooFew { reached, voters }) => {
                tr!("{candidate} reached only {reached} of {voters} voters.")
            }
            _ => String::new(),
        },
    ]
}
