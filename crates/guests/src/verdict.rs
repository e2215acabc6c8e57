//! Judges a log: the first decision that Raft doesn't allow, or the first broken guarantee.

use check::{Exchange, Judges, Verdict};
use raft::{ServerId, Time};
use scenario::Sentence;
use sim::{Answer, EventKind, Mistake, Operation, Suspicion, World};

/// A violation: a decision that Raft doesn't allow, or a broken guarantee.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Wrong {
    /// When, counted from the first event of the log.
    pub at: Time,
    /// The line of the log that shows it. None if only the clients do.
    pub line: Option<u32>,
    /// What happened, in a few words.
    pub headline: String,
    /// Why it is wrong.
    pub detail: String,
    /// The broken rule of Figure 2, or the broken guarantee.
    pub rule: &'static str,
    /// Where the paper states it.
    pub section: &'static str,
    /// Who decided wrongly, and how. None for a broken guarantee, and for a mistake that only [`Examined`](crate::Examined) finds.
    pub decision: Option<(ServerId, Mistake)>,
    /// The broken guarantee, with its servers and entries. None for a wrong decision.
    pub guarantee: Option<Verdict>,
}

/// The result of checking a log.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Findings {
    /// The first mistake that can do harm, or the first broken guarantee.
    pub wrong: Option<Wrong>,
    /// The first mistake of each kind that has the same effect as a lost message, up to `wrong`.
    pub harmless: Vec<Wrong>,
    /// What isn't understood, and what to write instead. Wrong decisions may hide there.
    pub not_understood: Vec<String>,
    /// The first suspicion of each kind, up to `wrong`.
    pub suspicions: Vec<Suspicion>,
}

/// What went wrong first in the only run of a log. Harmless mistakes don't count.
///
/// # Errors
///
/// If the log can't be read.
pub fn judge(log: &str) -> Result<Option<Wrong>, String> {
    findings(log).map(|findings| findings.wrong)
}

/// Judges the only run of a log. The servers have the names that they have there.
///
/// # Errors
///
/// If the log can't be read.
pub fn findings(log: &str) -> Result<Findings, String> {
    reviewed_findings(log, &mut |_, _| {})
}

/// Like [`findings`], but `review` may replace what went wrong.
pub(crate) fn reviewed_findings(
    log: &str,
    review: &mut dyn FnMut(&trace::Run, &mut Option<Wrong>),
) -> Result<Findings, String> {
    let file = trace::read(log.as_bytes()).map_err(|problem| problem.to_string())?;
    let run = &file.runs[0];
    let mut world = World::new(scenario::replayed(run)).map_err(|problem| problem.to_string())?;
    let named = |wrong: Wrong| Wrong {
        headline: run.with_own_names(&wrong.headline),
        detail: run.with_own_names(&wrong.detail),
        ..wrong
    };
    let mut wrong = first_wrong(&mut world).map(named);
    review(run, &mut wrong);
    let harmless = world.harmless_mistakes().iter();
    let harmless = harmless.map(|made| named(wrong_decision(made.at, made.server, made.line, made.mistake)));
    let unread = (!run.lacks().is_empty()).then(|| run.verdict());
    let remarks = run.remarks.iter().map(|remark| format!("line {}: {remark}", remark.line));
    let not_understood = unread.into_iter().chain(remarks).collect();
    Ok(Findings {
        wrong,
        harmless: harmless.collect(),
        not_understood,
        suspicions: world.suspicions().to_vec(),
    })
}

/// The fewest operations in a log that contradict the answer at this time, and that answer's own. Empty if there are none.
#[must_use]
pub fn contradiction(log: &str, at: Time) -> Vec<Exchange> {
    let trace = trace::read(log.as_bytes()).ok().and_then(|file| scenario::replayed(&file.runs[0]).trace);
    let events = trace.iter().flat_map(sim::Trace::surroundings).take_while(|(time, _)| *time <= at);
    let (mut exchanges, mut key) = (Vec::<Exchange>::new(), None);
    for (event, (_, kind)) in (0..).zip(events) {
        match *kind {
            EventKind::Called { client, serial, operation } => {
                exchanges.push(Exchange { client, serial, operation, called: event, answered: None });
            }
            EventKind::Returned { client, operation, answer, .. } => {
                key = Some(operation.key());
                if let Some(latest) = exchanges.iter_mut().rfind(|exchange| exchange.client == client) {
                    latest.answered = Some((event, answer));
                }
            }
            _ => {}
        }
    }
    exchanges.retain(|exchange| Some(exchange.operation.key()) == key);
    check::contradiction(&exchanges, None)
        .unwrap_or_default()
        .into_iter()
        .map(|index| exchanges[index])
        .collect()
}

/// Replays a log until something goes wrong.
fn first_wrong(world: &mut World) -> Option<Wrong> {
    let (mut judges, mut out) = (Judges::new(world), Vec::new());
    while world.step(&mut out) {
        judges.observe(world, &out);
        let at = world.now();
        let mistake = out.drain(..).find_map(|event| match event.kind {
            EventKind::Mistook { server, line, mistake } => Some(wrong_decision(at, server, line, mistake)),
            _ => None,
        });
        if let Some(wrong) = mistake.or_else(|| Some(broken_guarantee(at, judges.violations().first()?))) {
            return Some(wrong);
        }
    }
    None
}

fn wrong_decision(at: Time, server: ServerId, line: u32, mistake: Mistake) -> Wrong {
    let Sentence { headline, detail, .. } = scenario::narrate_mistake(server, mistake);
    let (rule, section) = (mistake.rule().name(), mistake.rule().section());
    let decision = Some((server, mistake));
    Wrong { at, line: Some(line), headline, detail, rule, section, decision, guarantee: None }
}

fn broken_guarantee(at: Time, verdict: &Verdict) -> Wrong {
    let Sentence { headline, detail, source, .. } = scenario::narrate_verdict(verdict);
    let section = source.map_or("", |source| source.section);
    let detail =
        verdict.misplaced.filter(is_swapped).map_or(detail, |one| scenario::narrate_misplaced(&one, true));
    let (rule, guarantee) = (verdict.property.id(), Some(verdict.clone()));
    Wrong { at, line: None, headline, detail, rule, section, decision: None, guarantee }
}

/// Whether the answer says that a swap succeeded. The judges take `cas_ok` for the value before the change, which no program
/// has sent.
fn is_swapped(misplaced: &check::Misplaced) -> bool {
    matches!(
        (misplaced.operation, misplaced.answer),
        (Operation::Swap { expected, .. }, Answer::Done { value: Some(value) }) if value == expected
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    /// n1 leads term 1, and ignores twice that n2 is in term 2.
    const LATE: &str = r#"{"server":"n1","state":"leader","currentTerm":1,"votedFor":"n1","log":[1],"commitIndex":0}
        {"server":"n1","event":"AppendEntries","from":"n2","args":{"term":1,"leaderId":"n1","prevLogIndex":0,"prevLogTerm":0,"entries":[],"leaderCommit":0},"reply":{"term":2,"success":false},"state":"leader","currentTerm":1}
        {"server":"n1","event":"RequestVote","from":"n2","args":{"term":1,"candidateId":"n1","lastLogIndex":0,"lastLogTerm":0},"reply":{"term":2,"voteGranted":false},"state":"leader","currentTerm":1,"log":[1]}
        "#;

    #[test]
    fn an_ignored_reply_with_a_higher_term_is_listed_once_and_hides_no_later_mistake() {
        let Findings { wrong, harmless, not_understood, .. } = findings(LATE).expect("it has events");
        assert_eq!((wrong, not_understood), (None, Vec::new()));
        let found: Vec<_> = harmless.iter().map(|wrong| (wrong.line, &*wrong.headline)).collect();
        assert_eq!(found, [(Some(2), "n1 stays in term 1, but n2's reply has term 2")]);

        let log = format!(r#"{LATE}{{"server":"n1","state":"leader","currentTerm":1,"log":[]}}"#);
        let later = findings(&log).expect("it has events");
        assert_eq!((later.wrong.and_then(|wrong| wrong.line), later.harmless), (Some(4), harmless));
    }

    #[test]
    fn the_findings_say_what_is_not_understood() {
        let found = findings(r#"{"server":1,"event":"Gossip"}"#).expect("it has events").not_understood;
        assert_eq!(found.len(), 2, "{found:?}");
        assert!(found[0].starts_with("no decision was read"), "{found:?}");
        assert!(found[1].starts_with("line 1: “Gossip” isn't a known event"), "{found:?}");
    }

    #[test]
    fn a_stale_read_contradicts_only_the_latest_write_of_its_key() {
        let log = r#"{"server":1,"time":0,"event":"start"}
            {"client":1,"number":1,"done":"add x 1","time":1}
            {"client":1,"number":1,"asks":1,"time":1}
            {"client":1,"number":1,"done":"add x 1","time":2,"answer":1}
            {"client":1,"number":2,"done":"add x 2","time":3}
            {"client":1,"number":2,"done":"add x 2","time":4,"answer":3}
            {"client":3,"number":1,"done":"add y 1","time":5}
            {"client":2,"number":1,"done":"get x","time":6}
            {"client":2,"number":1,"done":"get x","time":7,"answer":1}
            {"server":1,"time":8}"#;
        let at = judge(log).expect("it has events").expect("x was 3").at;
        let found: Vec<_> =
            contradiction(log, at).iter().map(|found| (found.client.0, found.serial)).collect();
        assert_eq!(found, [(1, 2), (2, 1)]);
        assert_eq!(contradiction(log, Time::from_micros(6_000)), []);
    }

    #[test]
    fn a_change_that_cannot_have_succeeded_is_called_a_success() {
        let log = r#"{"server":"n1","time":0,"event":"start"}
            {"client":1,"number":1,"done":"set x 5","time":1}
            {"client":1,"number":1,"done":"set x 5","time":2,"answer":true}
            {"client":1,"number":2,"done":"cas x 89 91","time":3}
            {"client":1,"number":2,"done":"cas x 89 91","time":4,"answer":true}
            {"server":"n1","time":5}"#;
        let detail = judge(log).expect("it has events").expect("x was 5").detail;
        let expected =
            "asked to change x from 89 to 91 (request 2) and was told that this succeeded. No order";
        assert!(detail.contains(expected), "{detail}");
    }
}
