//! Finds the evidence for a violated property: the steps that show the violation ("witnesses"), in chronological order.

use check::{Property, Verdict};
use language::tr;
use raft::{Command, DiskWrite, Entry, LogIndex, Reason, ServerId, ServerSet, Term, Time};
use scenario::{client_name, narrate};
use sim::{Event, EventKind, Moment, Operation, Target};

use crate::experiment::Experiment;
use crate::feed::moment_of;

/// The evidence for a broken property.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Evidence {
    /// The violation.
    pub verdict: Verdict,
    /// The steps that show the violation, in chronological order.
    pub witnesses: Vec<Witness>,
    /// If two leaders were elected in one term: each leader, with the servers that voted for it. Otherwise empty.
    pub majorities: Vec<(ServerId, ServerSet)>,
    /// Whether some steps are missing from `witnesses`, because finding them took too long.
    pub gave_up: bool,
}

/// A step that shows the violation.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Witness {
    /// The moment just after the step.
    pub moment: Moment,
    /// The server that acts in the step. `None` for client events.
    pub server: Option<ServerId>,
    /// A short description without a full stop.
    pub headline: String,
    /// Details. Empty if there are none.
    pub detail: String,
}

impl Evidence {
    /// The servers that voted for both leaders of the term, and so caused the violation.
    #[must_use]
    pub fn shared(&self) -> ServerSet {
        match self.majorities[..] {
            [(_, one), (_, other)] => one.intersection(other),
            _ => ServerSet::EMPTY,
        }
    }
}

/// The search for votes starts this many steps before the first of the two election wins.
const ELECTION_LOOKBACK: u64 = 1_000;

impl Experiment {
    /// Collects the evidence for a violation found up to the cursor. A copy of the experiment replays the steps that `verdict`
    /// refers to, and gives up after `max_steps` steps.
    #[must_use]
    pub fn evidence(&self, verdict: &Verdict, max_steps: u64) -> Evidence {
        let mut replay = LimitedCursor { second: self.clone(), left: max_steps };
        let mut evidence = Evidence {
            verdict: verdict.clone(),
            witnesses: Vec::new(),
            majorities: Vec::new(),
            gave_up: false,
        };
        for (position, &step) in verdict.events.iter().enumerate() {
            let server = verdict.servers.get(position).copied();
            match replay.step(step) {
                Some(happened) => {
                    evidence.majorities.extend(majority(server, &happened));
                    evidence.add(witness(verdict, server, &happened));
                }
                None => evidence.gave_up = true,
            }
        }
        if verdict.property == Property::ElectionSafety && !evidence.gave_up {
            for witness in replay.votes(self, &evidence) {
                evidence.add(Some(witness));
            }
        } else {
            evidence.majorities.clear();
        }
        evidence
    }
}

impl Evidence {
    fn add(&mut self, witness: Option<Witness>) {
        if let Some(witness) = witness {
            let position = self.witnesses.partition_point(|other| other.moment <= witness.moment);
            self.witnesses.insert(position, witness);
        }
    }
}

/// A copy of the experiment, with its own cursor, that may only replay a limited number of steps.
struct LimitedCursor {
    second: Experiment,
    left: u64,
}

impl LimitedCursor {
    /// Replays the step with this number, and returns the events that it produces.
    fn step(&mut self, number: u64) -> Option<Vec<Event>> {
        self.go_before(number)?;
        self.next()
    }

    fn go_before(&mut self, number: u64) -> Option<()> {
        let events = number.checked_sub(1)?;
        self.second.leave();
        self.second.history.seek_begin(Target::Moment(Moment { events, at: Time::ZERO }));
        let distance = events.saturating_sub(self.second.moment().events);
        self.left = self.left.checked_sub(distance)?;
        self.second.history.seek_on(u64::MAX);
        (self.second.moment().events == events).then_some(())
    }

    /// Replays the next step and returns its events. Skips steps without events, in which the scenario only moves on to another line.
    fn next(&mut self) -> Option<Vec<Event>> {
        self.left = self.left.checked_sub(1)?;
        let mut happened = Vec::new();
        while happened.is_empty() && self.second.history.step(&mut happened) {}
        Some(happened)
    }

    /// The steps that show how a server voted for both leaders: its first vote, its restart after a crash, and its second vote.
    fn votes(&mut self, first: &Experiment, evidence: &Evidence) -> Vec<Witness> {
        let (term, shared) = (evidence.verdict.term, evidence.shared());
        let [Some(begin), Some(end)] = [evidence.verdict.events.first(), evidence.verdict.events.last()]
        else {
            return Vec::new();
        };
        let begin = begin.saturating_sub(ELECTION_LOOKBACK).max(first.history.begins_at().events + 1);
        let mut candidates: Vec<(ServerId, Witness, bool)> = Vec::new();
        if self.go_before(begin).is_none() {
            return Vec::new();
        }
        while self.second.moment().events < *end {
            let Some(happened) = self.next() else { break };
            let in_question = |server: &ServerId| shared.contains(*server);
            for event in &happened {
                let EventKind::Explained { server, reason } = &event.kind else { continue };
                if !in_question(server) {
                    continue;
                }
                let is_vote = is_vote(reason, term);
                if is_vote || matches!(reason, Reason::Started { .. }) {
                    candidates.extend(witness_of(event, *server).map(|witness| (*server, witness, is_vote)));
                }
            }
        }
        // Keep a server's restart as evidence only if that server voted both before and after the restart.
        let voted = |server: ServerId, range: &[(ServerId, Witness, bool)]| {
            range.iter().any(|(owner, _, is_vote)| *owner == server && *is_vote)
        };
        let matters = |position: usize| {
            let (server, _, is_vote) = &candidates[position];
            *is_vote || voted(*server, &candidates[..position]) && voted(*server, &candidates[position + 1..])
        };
        (0..candidates.len())
            .filter(|position| matters(*position))
            .map(|position| candidates[position].1.clone())
            .collect()
    }
}

/// Whether `reason` is a vote in the term `of`, either for another server or for the server itself.
fn is_vote(reason: &Reason, of: Term) -> bool {
    match *reason {
        Reason::GrantedVote { term, pre_vote: false, .. } | Reason::StartedElection { term, .. } => {
            term == of
        }
        _ => false,
    }
}

/// If `server` becomes leader in this step, returns it together with the servers that voted for it.
fn majority(server: Option<ServerId>, happened: &[Event]) -> Option<(ServerId, ServerSet)> {
    happened.iter().find_map(|event| match event.kind {
        EventKind::Explained { server: leader, reason: Reason::BecameLeader { voters, .. } }
            if server == Some(leader) =>
        {
            Some((leader, voters))
        }
        _ => None,
    })
}

/// Describes one of the steps that show a violation. If the step applies or writes the entry that `verdict` is about, describes that event.
/// Otherwise uses the most important sentence that the narration has for the step's events.
fn witness(verdict: &Verdict, server: Option<ServerId>, happened: &[Event]) -> Option<Witness> {
    let moment = moment_of(happened.first()?);
    let index = |position: usize| verdict.indexes.get(position).or(verdict.indexes.last()).copied();
    let own = happened.iter().find_map(|event| match &event.kind {
        EventKind::Applied { server: owner, entry, .. } if Some(*owner) == server => {
            let is_it = match verdict.property {
                Property::StateMachineSafety => index(0) == Some(entry.index),
                Property::ExactlyOnce => verdict.indexes.contains(&entry.index),
                _ => false,
            };
            is_it.then(|| applied(*owner, entry))
        }
        EventKind::Wrote { server: owner, write: DiskWrite::Entries(entries) }
            if Some(*owner) == server && verdict.property == Property::LogMatching =>
        {
            let entry = entries.iter().find(|entry| Some(entry.index) == index(0))?;
            Some(tr!(
                "{owner} writes entry {} of term {}: {}",
                entry.index,
                entry.term,
                command(&entry.command)
            ))
        }
        _ => None,
    });
    if let Some(headline) = own {
        return Some(Witness { moment, server, headline, detail: String::new() });
    }
    let is_own = |event: &&Event| match &event.kind {
        EventKind::Explained { server: owner, .. } => server == Some(*owner),
        // For a step by a client, use only the client's requests and answers, not the actions that caused them.
        EventKind::Called { .. } | EventKind::Returned { .. } => true,
        _ => server.is_some(),
    };
    let sentences = happened.iter().filter(is_own).filter_map(narrate);
    let Some(sentence) = sentences.max_by_key(|sentence| sentence.weight) else {
        // None of the step's events has a description, so use the description of the violation instead.
        let headline = scenario::narrate_verdict(verdict).detail;
        let headline = headline.trim_end_matches(['.', '。']).to_owned();
        return Some(Witness { moment, server, headline, detail: String::new() });
    };
    Some(Witness { moment, server, headline: sentence.headline, detail: sentence.detail })
}

fn witness_of(event: &Event, server: ServerId) -> Option<Witness> {
    let sentence = narrate(event)?;
    let (headline, detail) = (sentence.headline, sentence.detail);
    Some(Witness { moment: moment_of(event), server: Some(server), headline, detail })
}

fn applied(server: ServerId, entry: &Entry) -> String {
    let Entry { index, term, command: ref what } = *entry;
    let LogIndex(index) = index;
    tr!("{server} applies entry {index} of term {term}: {}", command(what))
}

/// Describes an entry's command, for example *“set x 1” (request 3 of client 1)*.
fn command(command: &Command) -> String {
    match command {
        Command::Noop => tr!("an empty entry"),
        Command::Unknown => tr!("a command"),
        Command::Client(asked) => {
            let what = Operation::from_bytes(&asked.bytes);
            let what = what.map_or_else(|| tr!("an unknown command"), |operation| operation.to_string());
            tr!("“{what}” (request {} of {})", asked.serial, client_name(asked.client))
        }
        Command::OpenSession(client) => tr!("a session for {}", client_name(*client)),
        Command::Configure(_) => tr!("a configuration"),
    }
}
