//! Looks up the messages of a run, and what each server was in each term.

use std::collections::BTreeMap;

use raft::{LogIndex, ServerId, Term};
use sim::{Letter, MessageId, Mistake, Report, Says, Seen, SeenLog, SeenRole, Sent, Told};
use swarm::TrialFailure;

use crate::Attempt;

/// An index of the reports of a run.
pub(super) struct History<'a> {
    messages: Vec<Message<'a>>,
    states: BTreeMap<(ServerId, Term), Vec<&'a Seen>>,
}

/// A message between servers.
#[derive(Clone, Copy)]
pub(super) struct Message<'a> {
    pub(super) from: ServerId,
    pub(super) letter: &'a Letter,
    /// For a reply, the request and the report in which the sender has handled it.
    pub(super) answers: Option<(&'a Letter, &'a Report)>,
}

impl<'a> History<'a> {
    pub(super) fn new(reports: &'a [Report]) -> History<'a> {
        let mut history = History { messages: Vec::new(), states: BTreeMap::new() };
        let mut latest = BTreeMap::<ServerId, &Report>::new();
        for report in reports {
            if let Some(term) = report.after.term {
                history.states.entry((report.server, term)).or_default().push(&report.after);
            }
            let Told::Send(letter) = &report.told else {
                latest.insert(report.server, report);
                continue;
            };
            let handling = latest.get(&report.server).filter(|handling| handling.line == report.line);
            let answers = handling.and_then(|&handling| Some((history.handled(handling)?.letter, handling)));
            history.messages.push(Message { from: report.server, letter, answers });
        }
        history
    }

    /// The message that a report handles, if all of it is known. Pre-votes have rules of their own, so they are left out.
    pub(super) fn handled(&self, report: &Report) -> Option<Message<'a>> {
        let Told::Handle { message: MessageId(number), .. } = report.told else { return None };
        let message = *self.messages.get((number as usize).checked_sub(1)?)?;
        let Letter { says, partial, .. } = message.letter;
        let is_pre_vote =
            matches!(says, Says::RequestVote { pre_vote: true, .. } | Says::Vote { pre_vote: true, .. });
        (!partial && !is_pre_vote).then_some(message)
    }

    /// The states that a server has logged in a term, in order.
    pub(super) fn states(&self, server: ServerId, term: Term) -> &[&'a Seen] {
        self.states.get(&(server, term)).map_or(&[], Vec::as_slice)
    }
}

/// The index of a server's last entry.
pub(super) fn last_index(state: &Seen) -> Option<LogIndex> {
    Some(match state.log.as_ref()? {
        SeenLog::Last(last) => *last,
        SeenLog::Terms(terms) => LogIndex(terms.len() as u64),
        SeenLog::Rest { after, terms } => LogIndex(after.0.saturating_add(terms.len() as u64)),
    })
}

/// The term of a server's entry, if its state lists that entry.
pub(super) fn term_at(state: &Seen, index: LogIndex) -> Option<Term> {
    let (after, terms) = match state.log.as_ref()? {
        SeenLog::Last(_) => return None,
        SeenLog::Terms(terms) => (0, terms),
        SeenLog::Rest { after, terms } => (after.0, terms),
    };
    terms.get(usize::try_from(index.0.checked_sub(after)?.checked_sub(1)?).ok()?).copied()
}

/// The index of the last entry that an AppendEntries covers.
pub(super) fn last_new(previous: LogIndex, entries: &Sent) -> LogIndex {
    LogIndex(previous.0.saturating_add(match entries {
        Sent::Count(count) => u64::from(*count),
        Sent::Terms(terms) => terms.len() as u64,
    }))
}

/// See [`crate::late_reply`].
pub(super) fn late_reply(run: &trace::Run, failed: &Attempt) -> Option<String> {
    let (server, mistake, line) = match (&failed.wrong, failed.outcome.failure.as_ref()?) {
        (Some(wrong), _) => {
            let (server, mistake) = wrong.decision?;
            (server, Some(mistake), wrong.line?)
        }
        (None, TrialFailure::Guests { told, .. }) => {
            let mut servers = (1..=failed.outcome.setup.servers).map(ServerId::new);
            (servers.find(|server| told.starts_with(&format!("{server}:")))?, None, u32::MAX)
        }
        (None, _) => return None,
    };
    let could_cause = |from, says: &Says, role| match (mistake, says) {
        (Some(Mistake::LedWithoutMajority { voters, .. }), Says::Vote { granted, .. }) => {
            *granted && !voters.contains(from)
        }
        (
            Some(Mistake::CommittedWithoutMajority { index, holders, .. }),
            Says::Appended { success, last_new },
        ) => *success && index <= *last_new && !holders.contains(from),
        (None, Says::Appended { success, .. }) => *success && role == Some(SeenRole::Leader),
        _ => false,
    };
    let history = History::new(run.trace.reports());
    let own =
        run.trace.reports().iter().rev().filter(|report| report.server == server && report.line <= line);
    let mut own = own.filter_map(|report| Some((report, report.after.term?))).peekable();
    let (_, term) = *own.peek()?;
    own.take_while(|(_, own)| *own == term).find_map(|(report, _)| {
        let Message { from, letter, .. } = history.handled(report)?;
        let old = letter.term.0;
        let new = term.0;
        let line = report.line;
        let effect = if mistake.is_some() { "seems to have counted" } else { "may have used" };
        (old < new && could_cause(from, &letter.says, report.after.role)).then(|| {
            format!(
                "In term {new}, {server} {effect} {from}'s reply from the older term {old} (line {line}). \
                 Ignore a reply unless its request has the current term."
            )
        })
    })
}
