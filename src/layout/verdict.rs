//! The menu in the top bar that says whether all guarantees hold.

use check::{Gap, Judges, Property, Verdict};
use experiment::Harm;
use player::{WrongDecision, broken, broken_later, mistakes};
use scenario::{Sentence, narrate_gap, narrate_mistake, narrate_verdict};

use crate::features::evidence;
use crate::features::prelude::*;
use crate::ui::menu;
use crate::ui::with_spoken_forms;

/// An item in the menu: a broken guarantee, or a decision in an imported log that Raft doesn't allow.
struct Alert {
    headline: String,
    detail: String,
    at: Time,
    control: Command,
}

/// The alert for a guarantee that is already broken. `index` points to its first violation, and `count` is its number of violations.
fn now(violations: &[Verdict], (index, count): (usize, usize)) -> Alert {
    let first = &violations[index];
    let Sentence { headline, detail, .. } = narrate_verdict(first);
    let control = Command::Evidence(evidence::Command::Broken(index));
    Alert { headline, detail: with_repeat_count(&detail, count), at: first.at, control }
}

/// The alert for a guarantee that will be broken later on this branch.
fn later((property, moment): (Property, Moment)) -> Alert {
    let headline = tr!("{} will be broken on this branch", translated(property.name()));
    let control = Command::Evidence(evidence::Command::BrokenLater(moment));
    Alert { headline, detail: String::new(), at: moment.at, control }
}

/// The alert for a wrong decision that another Raft implementation has made.
fn decided(wrong: &WrongDecision) -> Alert {
    let Sentence { headline, detail, .. } = narrate_mistake(wrong.server, wrong.mistake);
    let control = Command::Evidence(evidence::Command::GoToBreak(wrong.moment));
    Alert { headline, detail, at: wrong.moment.at, control }
}

/// Renders the menu that lists what went wrong: guarantees that are broken now or later on this branch, and the first
/// wrong decision in an imported log.
pub(super) fn verdict(cx: &ViewContext, on: &Callback<Command>) -> Html {
    let (player, run) = (cx.player, &cx.player.run);
    let violations = run.judges().violations();
    let mut broken: Vec<Alert> = broken(violations).into_iter().map(|found| now(violations, found)).collect();
    let mut later: Vec<Alert> = broken_later(run).into_iter().map(later).collect();
    // The wrong decision comes first, because the broken guarantees are its consequences.
    if let Some(wrong) = mistakes(run).next() {
        let list = if wrong.moment <= run.moment() { &mut broken } else { &mut later };
        list.insert(0, decided(&wrong));
    }
    // The linearizability checker has limits and may miss a stale read, so also report a stale read that was found in the run's events.
    if let Some((moment, Harm::StaleRead(_))) = run.chronicle().harm()
        && broken.is_empty()
    {
        let (headline, control) =
            (tr!("A read missed a confirmed write"), evidence::Command::GoToBreak(moment).into());
        broken.push(Alert { headline, detail: String::new(), at: moment.at, control });
    }
    let doubt = if broken.is_empty() { doubt(player) } else { None };
    let gaps = run.judges().gaps();
    let partly_checked = Gap::properties(&gaps);
    // `Gap::Replay` means that an imported log is being replayed, so most properties can't be checked. Don't show "Partly checked" if that
    // is the only gap. For an imported log, the verdict is about the servers' decisions, and every decision is checked against Raft's
    // rules.
    let is_about_decisions = gaps == [Gap::Replay];
    let (class, status) = match (broken.first(), later.first()) {
        (Some(_), _) => ("broken", translated("✕ Unsafe")),
        (None, _) if let Some((short, _)) = doubt => ("unread", short),
        (None, _) if !gaps.is_empty() && !is_about_decisions => ("partial", translated("? Partly checked")),
        (None, Some(_)) => ("safe", translated("✓ Safe so far")),
        (None, None) => ("safe", translated("✓ Safe")),
    };
    let name = html! { <span data-verdict={class}>{ with_spoken_forms(status) }</span> };
    let events = text::events(player.world().events());
    let details = html! {
        <ul>
            if let Some((_, why)) = doubt {
                <li>{ why }</li>
            } else if broken.is_empty() {
                // The event count is inside the menu, because it changes all the time. In the bar, it would make the browser lay out the
                // page several times a second.
                <li><b>{ with_spoken_forms(translated("✓ All checked guarantees hold so far")) }</b>{ tr!(", after {events}") }</li>
            }
            for found in broken.iter().chain(&later) {
                { violation(found, on) }
            }
            for gap in &gaps {
                <li class="unchecked">{ narrate_gap(gap) }</li>
            }
            if doubt.is_none() && broken.is_empty() && later.is_empty() {
                for property in Property::ALL {
                    <li>{ with_spoken_forms(&holds(property, &partly_checked, run)) }</li>
                }
            }
        </ul>
    };
    menu(classes!("verdict", class), name, details)
}

/// The reason why a run can't be called safe even though no violation is proven, as a short label and a full sentence.
fn doubt(player: &Player) -> Option<(&'static str, &'static str)> {
    let world = player.world();
    if player.run.director().warnings().next().is_some() {
        let why = translated("Raft can never reach this starting state, so its guarantees don't apply.");
        return Some((translated("? Impossible start"), why));
    }
    let trace = world.setup().trace.as_ref().filter(|_| world.is_replaying())?;
    let is_in_file =
        player.log().is_some_and(|(log, shown)| matches!(log.suspicions.get(shown), Some(Some(_))));
    if is_in_file || !world.suspicions().is_empty() {
        return Some((
            translated("? Suspicious"),
            translated("A decision is wrong, unless something happened that the log doesn't show."),
        ));
    }
    if trace.has_decisions() && trace.is_partly_checked() && player.shows_trace() {
        return Some((
            translated("? Partly checked"),
            "Not everything in this log was checked. The notes above the cluster say what.",
        ));
    }
    (!trace.has_decisions()).then_some((
        translated("? Nothing checked"),
        translated("This log contains no decisions, so there is nothing to check."),
    ))
}

/// Whether Raft promises a property in this run. Exactly-once execution of commands is promised only if clients have sessions (§8).
fn applies(property: Property, run: &Experiment) -> bool {
    property != Property::ExactlyOnce || run.world().setup().config.sessions
}

/// The line for one property, such as *✓ Election Safety, §5.2*. A property that isn't fully checked gets no check mark.
fn holds(property: Property, partly_checked: &[Property], run: &Experiment) -> String {
    let (name, section) = (translated(property.name()), translated(property.section()));
    match property {
        Property::ExactlyOnce
            if let Some(repeated) = run.chronicle().receipts().rfind(|receipt| 1 < receipt.runs()) =>
        {
            tr!("✕ {name}, {section}, needs sessions: {} ran twice", text::operation(repeated.operation))
        }
        _ if !applies(property, run) => tr!("– {name}, {section}, not checked without sessions"),
        _ if partly_checked.contains(&property) => tr!("– {name}, {section}, not fully checked"),
        _ => tr!("✓ {name}, {section}"),
    }
}

fn with_repeat_count(detail: &str, count: usize) -> String {
    match count {
        1 => detail.to_owned(),
        2 => tr!("{detail} It happened once more."),
        Judges::MAX_VIOLATIONS => tr!("{detail} It happened at least {} more times.", count - 1),
        count => tr!("{detail} It happened {} more times.", count - 1),
    }
}

/// A button that goes to a violation and shows the evidence.
fn violation(Alert { headline, detail, at, control }: &Alert, on: &Callback<Command>) -> Html {
    let description = control.control();
    html! {
        <li>
            <button type="button" class="violation" data-control={description.id} title={translated(description.help)}
                onclick={click(control, on)}>
                <b>{ with_spoken_forms(&format!("✕ {headline}")) }</b><time>{ text::seconds(*at) }{ " s" }</time>
                if !detail.is_empty() {
                    <small>{ with_spoken_forms(detail) }</small>
                }
            </button>
        </li>
    }
}
