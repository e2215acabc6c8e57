//! Shows the result of checking a log from another Raft implementation. The result names the first decision that Raft doesn't allow. If the
//! log contains several runs, a menu switches between them.

use ::trace::{Remark, Run};
use experiment::Timeline;
use player::{LogSources, OpenLog, WrongDecision};
use scenario::{Sentence, TraceCoverage, narrate_mistake, narrate_suspicion};
use sim::{HarmlessMistake, Suspicion};

use crate::features::prelude::*;
use crate::features::shared::draw::{labeled_button, menu};
use crate::features::{cluster, evidence, evidence_card, lesson, traces};
use crate::ui::memo;

/// Draws the bar above the cluster. The bar shows the result of checking the logged run against Raft's rules.
pub(crate) fn trace(cx: &ViewContext, on: &Callback<Command>) -> Html {
    let in_file = cx.player.log().and_then(|(log, shown)| *log.suspicions.get(shown)?);
    let suspicious = || {
        Some(suspicious(&in_file?, |line| cx.player.sources_of_log().name_line(line), Some((cx.player, on))))
    };
    let harmless = || {
        let (log, shown) = cx.player.log()?;
        Some(harmless(&(*log.harmless.get(shown)?)?, |line| cx.player.sources_of_log().name_line(line)))
    };
    let verdict =
        first_mistake(cx.player, on).or_else(suspicious).or_else(harmless).ok_or_else(|| until(cx.player));
    html! {
        <section class="trace" aria-label="Log of your Raft">
            if let Some((log, shown)) = cx.player.log() {
                { file(log, shown, on) }
                { assumptions(log, shown) }
                if let Some((run, _)) = log.runs.get(shown) {
                    { remarks(run, |line| cx.player.sources_of_log().name_line(line)) }
                    { memo(coverage, Checked { run: run.clone(), until: verdict.as_ref().err().cloned() }) }
                }
            } else if let Some(trace) = &cx.player.world().setup().trace {
                { memo(reopened, Reopened { trace: trace.clone(), sources: cx.player.sources_of_log().clone(), until: verdict.as_ref().err().cloned() }) }
            }
            { verdict.ok() }
            if cx.player.world().is_replaying() && cx.player.run.has_surroundings() {
                { labeled_button(evidence_card::Command::WithoutFlaws, "Try it on correct Raft", on) }
            }
            { cx.visible_buttons([cluster::Command::FollowRaft], on) }
        </section>
    }
}

/// Draws information about the log file: a menu of its runs, the server names that it uses, and the number of skipped lines.
fn file(log: &OpenLog, shown: usize, on: &Callback<Command>) -> Html {
    let item = |(index, (run, is_wrong)): (usize, &(Run, bool))| {
        let symbol = match is_wrong {
            true => '✗',
            false if log.suspicions[index].is_some() => '!',
            false if is_all_checked(run) => '✓',
            false => '?',
        };
        let name = run.name.clone().unwrap_or_else(|| format!("run {}", index + 1));
        (format!("{symbol} {name}"), traces::Command::ShowRun(index).into())
    };
    let servers = log.runs.get(shown).map(|(run, _)| own_names(run)).unwrap_or_default();
    let skipped = log.file_of(shown).map_or(0, |file| file.skipped);
    let other_lines = text::count(skipped.into(), "other line", "other lines");
    // The page header already shows the file name, so there is nothing to add in this case.
    if log.runs.len() == 1 && servers.is_empty() && skipped == 0 {
        return Html::default();
    }
    html! {
        <p class="file">
            if 1 < log.runs.len() {
                { menu("run", "Run", log.runs.iter().enumerate().map(item).collect(), traces::Command::ShowRun(shown), on) }
            }
            <span>{ servers }</span>
            if 0 < skipped {
                <span>{ format!("{other_lines} skipped") }</span>
            }
        </p>
    }
}

/// Whether everything in the run was checked. The last condition computes a `TraceCoverage` to find out whether the answers to clients were
/// checked. That computation is skipped if the log file records no faults or client events (`surroundings`).
fn is_all_checked(run: &Run) -> bool {
    let trace = &run.trace;
    trace.has_decisions()
        && !trace.is_partly_checked()
        && (trace.surroundings().is_empty() || TraceCoverage::of(run).is_complete)
}

/// Lists the assumptions that were made when the log was parsed, if there are any.
fn assumptions(log: &OpenLog, shown: usize) -> Html {
    let of_file = log.file_of(shown).into_iter().flat_map(|file| &file.taken).map(String::as_str);
    let of_run = log.runs.get(shown).into_iter().flat_map(|(run, _)| run.taken.iter().copied());
    let all: Vec<&str> = of_file.chain(of_run).collect();
    html! {
        if !all.is_empty() {
            <p class="file">{ "Interpreted as follows: " }{ all.join("; ") }{ "." }</p>
        }
    }
}

/// Lists the names that the log uses for S1, S2 and so on. Empty if the mapping is obvious.
fn own_names(run: &Run) -> String {
    let name = |(number, name)| format!("S{number} is {name}");
    let names = (1..).zip(&run.servers).map(name).collect::<Vec<_>>().join(", ");
    if run.has_own_names() { names } else { String::new() }
}

/// Lists the parts of the log that the parser didn't understand.
fn remarks(run: &Run, name_line: impl Fn(u32) -> String) -> Html {
    let line = |remark: &Remark| html! { <p class="file">{ format!("{}: {remark}.", text::capitalize(&name_line(remark.line))) }</p> };
    run.remarks.iter().map(line).collect()
}

/// The input of the `coverage` function. If no mistake was found, the field `until` holds the prefix for the verdict, such as
/// “Up to 1 s, ”, which may be empty. Otherwise, `until` is `None`.
#[derive(PartialEq)]
struct Checked {
    run: Run,
    until: Option<String>,
}

/// Lists what couldn't be checked, followed by the verdict if no mistake was found.
fn coverage(Checked { run, until }: &Checked) -> Html {
    let TraceCoverage { verdict, unchecked, .. } = TraceCoverage::of(run);
    html! {
        <>
            for unchecked in unchecked {
                <p class="file">{ format!("Not checked: {unchecked}.") }</p>
            }
            if let Some(until) = until {
                <p class="follows">{ text::capitalize(&format!("{until}{verdict}.")) }</p>
            }
        </>
    }
}

/// A log that comes from a link or a saved session.
#[derive(PartialEq)]
struct Reopened {
    trace: sim::Trace,
    sources: LogSources,
    until: Option<String>,
}

fn reopened(Reopened { trace, sources, until }: &Reopened) -> Html {
    let run = ::trace::reread(trace);
    let names = run.as_ref().map(own_names).filter(|names| !names.is_empty());
    let line = |line| sources.name_line(line);
    // The simulation on the page has only replayed the log up to the current moment. Replay the whole log in a new `World` to get later
    // findings too.
    let world =
        run.as_ref().filter(|_| until.is_some()).and_then(|run| World::new(scenario::replayed(run)).ok());
    let finding = world.and_then(|mut world| {
        let mut out = Vec::new();
        while world.step(&mut out) {
            out.clear();
        }
        let suspicion = world.suspicions().first().map(|first| suspicious(first, line, None));
        suspicion.or_else(|| Some(harmless(world.harmless_mistakes().first()?, line)))
    });
    let until = if finding.is_none() { until.clone() } else { None };
    html! {
        <>
            if let Some(names) = names {
                <p class="file">{ names }</p>
            }
            if let Some(run) = run {
                { remarks(&run, line) }
                { coverage(&Checked { run, until }) }
            } else if let Some(until) = until {
                <p class="follows">{ text::capitalize(&format!("{until}no mistake found.")) }</p>
            }
            { finding }
        </>
    }
}

/// Draws the first wrong decision, with a button that jumps to it.
fn first_mistake(player: &Player, on: &Callback<Command>) -> Option<Html> {
    let mut mistakes = player::mistakes(&player.run);
    let Some(WrongDecision { moment, server, line, mistake }) = mistakes.next() else {
        return broken(player, on);
    };
    let Sentence { headline, .. } = narrate_mistake(server, mistake);
    let more = match mistakes.count() {
        0 => String::new(),
        1 => " One more mistake may be a result of it.".to_owned(),
        more if more + 1 == Timeline::MOST_MISTAKES => {
            format!(" At least {more} more mistakes may be a result of it.")
        }
        more => format!(" {more} more mistakes may be a result of it."),
    };
    let lesson = mistake.flaw().and_then(lessons::with_flaw);
    Some(html! {
        <p class="mistake">
            <span><b>{ format!("{}: {headline}.", text::capitalize(&player.sources_of_log().name_line(line))) }</b>{ more }</span>
            { go_there(player, moment, on) }
            if let Some(lesson) = lesson {
                { labeled_button(lesson::Command::Open(lesson.name), "Lesson", on) }
            }
        </p>
    })
}

/// Draws a suspicious decision: one that is wrong unless something happened that the log doesn't show. If `player` is given, adds a button
/// that jumps to the decision.
fn suspicious(
    suspicion @ &Suspicion { server, line, mistake, excuse, .. }: &Suspicion,
    name_line: impl Fn(u32) -> String,
    player: Option<(&Player, &Callback<Command>)>,
) -> Html {
    let (Sentence { headline, .. }, rule) = (narrate_mistake(server, mistake), mistake.rule());
    let (unless, settle) = narrate_suspicion(excuse, &name_line);
    html! {
        <p class="suspicion">
            <span>
                <b>{ format!("{} is suspicious: {headline}.", text::capitalize(&name_line(line))) }</b>
                { format!(" That breaks a rule ({}, {}), {unless}. {settle}", rule.section(), rule.name()) }
            </span>
            { player.map(|(player, on)| go_there(player, suspicion.moment(), on)) }
        </p>
    }
}

/// Reports a harmless mistake, which has the same effect as a lost message.
fn harmless(made: &HarmlessMistake, name_line: impl Fn(u32) -> String) -> Html {
    let Sentence { headline, .. } = narrate_mistake(made.server, made.mistake);
    let sentence = format!(
        "{}: {headline}. This is harmless, and no other mistake was found.",
        text::capitalize(&name_line(made.line))
    );
    html! { <p class="follows">{ sentence }</p> }
}

fn go_there(player: &Player, moment: Moment, on: &Callback<Command>) -> Html {
    html! {
        if player.run.moment() != moment {
            { labeled_button(evidence::Command::GoToBreak(moment), "Go there", on) }
        }
    }
}

/// Reports a violated safety guarantee. An incomplete log can violate a guarantee even though every decision in it looks correct.
fn broken(player: &Player, on: &Callback<Command>) -> Option<Html> {
    let is_in_log = |moment: &Moment| player::taken_over(&player.run).is_none_or(|end| *moment <= end);
    let (property, moment) = player::broken_guarantee(&player.run).filter(|(_, moment)| is_in_log(moment))?;
    Some(html! {
        <p class="mistake">
            <span><b>{ format!("{} is broken.", property.name()) }</b>{ " The log doesn't show why." }</span>
            { go_there(player, moment, on) }
        </p>
    })
}

/// Returns a prefix for the verdict, such as “Up to 1 s, ”, if the visitor has acted on the cluster. From that moment, simulated servers
/// replace the logged servers, so the verdict only covers the time before it. Otherwise, returns an empty string.
fn until(player: &Player) -> String {
    let taken_over = player::taken_over(&player.run);
    taken_over.map_or_else(String::new, |end| format!("Up to {} s, ", text::seconds(end.at)))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Asserts that the verdict bar contains all `expected` texts when `log` is opened from a link.
    #[track_caller]
    fn check(log: &str, expected: &[&str]) {
        let trace = ::trace::read(log.as_bytes()).expect("it has events").runs[0].trace.clone();
        let html = format!(
            "{:?}",
            reopened(&Reopened {
                trace,
                sources: LogSources::default(),
                until: Some("Up to 1 s, ".to_owned())
            })
        );
        for text in expected {
            assert!(html.contains(text), "{text}: {html}");
        }
    }

    #[test]
    fn a_link_to_a_log_names_a_suspicion_that_is_still_to_come() {
        let log = include_str!("../../../../tests/trace/by-hand/vote-lost-in-crash.jsonl");
        check(log, &["Line 4 is suspicious: S1 restarts in term 4", "unless the reply in line 3 never left"]);
    }

    #[test]
    fn a_link_to_a_log_with_a_damaged_or_skipped_line_gets_no_all_clear() {
        for line in [r#"{"server":1,"sta"#, "PASS"] {
            check(
                &format!("{{\"server\":1,\"state\":\"leader\"}}\n{line}"),
                &["damaged or skipped lines", "no mistake found, but not everything is understood."],
            );
        }
    }

    #[test]
    fn a_vote_that_is_not_compared_with_the_voters_log_is_named() {
        check(
            r#"{"server":1,"event":"RequestVote","args":{"term":3,"candidateId":2,"lastLogIndex":5,"lastLogTerm":1},"reply":{"term":3,"voteGranted":true},"state":"follower","currentTerm":3,"votedFor":2,"commitIndex":5,"logStart":5,"log":[]}"#,
            &["Not checked: the log comparison in the vote of S1 in term 3", "not everything was checked."],
        );
    }

    #[test]
    fn a_link_to_a_log_still_tells_names_and_what_is_not_understood() {
        check(
            r#"{"server":"n1","event":"VoteRequest"}"#,
            &[
                "S1 is n1",
                "Line 1: “VoteRequest” isn't a known event.",
                "Up to 1 s, no decision was read, because the events lack these fields: currentTerm, state, votedFor, log, commitIndex.",
            ],
        );
        check(
            r#"{"server":1,"event":"VoteRequest","state":"leader"}"#,
            &["Up to 1 s, no mistake found, but not everything is understood."],
        );
        check(
            r#"{"server":1,"level":"info","state":"leader"}"#,
            &["ignored: level", "Up to 1 s, every decision follows Raft."],
        );
        check(
            r#"{"server":1,"state":"leader"}{"server":2,"state":"follower"}"#,
            &[
                "Not checked: the rules that need",
                "Up to 1 s, no mistake found, but not everything was checked.",
            ],
        );
    }
}
