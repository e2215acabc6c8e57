//! The header: title, seed, and whether all guarantees hold.

mod simple;

use check::{Judges, Property, Verdict};
use player::{WrongDecision, broken, broken_later, mistakes};
use raft::Flaw;
use scenario::{Sentence, narrate_mistake, narrate_verdict};

use crate::control::icon;
use crate::features::prelude::*;
use crate::features::shared::draw::{icon, labeled_button};
use crate::features::{cluster, evidence, help, lesson, look, scenarios, share};
use crate::ui::menu;

pub(crate) use simple::simple;

/// A broken guarantee, or a wrong decision.
struct Alert {
    /// *Election Safety broken*, or only *broken* if it is still to come.
    short: String,
    headline: String,
    detail: String,
    at: Time,
    control: Command,
}

/// A guarantee that is broken now: the index of the first violation, and their number.
fn now(violations: &[Verdict], (index, count): (usize, usize)) -> Alert {
    let first = &violations[index];
    let Sentence { headline, detail, .. } = narrate_verdict(first);
    let control = Command::Evidence(evidence::Command::Broken(index));
    let short = format!("{} broken", first.property.name());
    Alert { short, headline, detail: with_repeat_count(&detail, count), at: first.at, control }
}

/// A guarantee that will be broken.
fn later((property, moment): (Property, Moment)) -> Alert {
    let headline = format!("{} will be broken on this branch", property.name());
    let control = Command::Evidence(evidence::Command::BrokenLater(moment));
    Alert { short: "broken".to_owned(), headline, detail: String::new(), at: moment.at, control }
}

/// A wrong decision of another implementation.
fn decided(wrong: &WrongDecision) -> Alert {
    let Sentence { headline, detail, .. } = narrate_mistake(wrong.server, wrong.mistake);
    let control = Command::Evidence(evidence::Command::GoToBreak(wrong.moment));
    Alert { short: "mistake".to_owned(), headline, detail, at: wrong.moment.at, control }
}

/// The header.
pub(crate) fn header(cx: &ViewContext, on: &Callback<Command>) -> Html {
    let has_flaws = !cx.player.world().setup().flaws().is_empty();
    html! {
        <div class={classes!("top", has_flaws.then_some("stamped"))}>
            <p class="title">{ "Raft" }<span>{ " Playground" }</span></p>
            { run(cx, on) }
            { stamp(cx, on) }
            <span class="grow" />
            { verdict(cx.player, on) }
            if has_present(cx) {
                { button(look::Command::Present, None, on) }
            }
            { button(share::Command::Open, None, on) }
            { button(help::Command::Toggle, None, on) }
        </div>
    }
}

/// The run, with a menu to restart it or to open another one.
fn run(cx: &ViewContext, on: &Callback<Command>) -> Html {
    let title = cx.player.scenario_title();
    let has_scenarios = cx.screen.panels.shows(Panel::Tab(Tab::Scenario));
    let name = html! {
        <>
            <b class="played">{ title.unwrap_or("Free play").to_owned() }</b>
            <small>{ "seed " }<b data-show="seed">{ cx.player.seed() }</b></small>
            { icon(icon::DOWN) }
        </>
    };
    let content = html! {
        <>
            if has_scenarios {
                { button(scenarios::Command::Show(ScenarioTab::Library), None, on) }
            }
            if title.is_some() {
                if has_scenarios {
                    { button(scenarios::Command::Show(ScenarioTab::Text), None, on) }
                }
                { button(lesson::Command::Leave, None, on) }
            }
            if cx.screen.has_address {
                { labeled_button(look::Command::Show(Scene::Welcome), "Start page", on) }
            }
            if !has_present(cx) {
                { button(look::Command::Present, None, on) }
            }
            { button(cluster::Command::StartAgain, None, on) }
            { button(cluster::Command::NewSeed, None, on) }
            { sizes(cx, on) }
        </>
    };
    menu(classes!("run"), name, content)
}

/// Whether *Present* stands in the header: in a lesson on the playground's own page.
fn has_present(cx: &ViewContext) -> bool {
    cx.player.has_scenario() && cx.screen.has_address
}

/// The usual sizes of a cluster.
fn sizes(cx: &ViewContext, on: &Callback<Command>) -> Html {
    let size = |servers: u8| {
        let (command, is_chosen) =
            (cluster::Command::Resize(servers), cx.player.world().setup().servers == servers);
        html! {
            <button type="button" data-control={command.control().id} aria-pressed={is_chosen.to_string()}
                aria-label={format!("{servers} servers")} onclick={click(command, on)}>{ servers }</button>
        }
    };
    html! {
        if cx.availability(cluster::Command::Resize(5)) == Availability::Enabled {
            <div class="words sizes" role="group" aria-label="Start again with"><span>{ "Servers" }</span>{ for [3, 5, 7].map(size) }</div>
        }
    }
}

/// Shown while a flaw is on, because this is not correct Raft. Opens the switch.
fn stamp(cx: &ViewContext, on: &Callback<Command>) -> Html {
    let flaws: Vec<Flaw> = cx.player.world().setup().flaws().iter().collect();
    let Some(&first) = flaws.first() else { return Html::default() };
    let control = Command::Evidence(evidence::Command::ShowFlaw(first));
    let more = (1 < flaws.len()).then(|| format!(" and {} more", flaws.len() - 1));
    let words = html! {
        <>
            <span aria-hidden="true">{ "⚠ " }</span><span class="long">{ "modified Raft: " }</span>
            <b>{ first.name() }{ more }</b>
        </>
    };
    if cx.screen.tools.keeps_secret {
        return html! { <p class="stamp">{ "⚠ broken Raft" }</p> };
    }
    if !cx.screen.panels.shows(Panel::Tab(Tab::World)) {
        return html! { <p class="stamp">{ words }</p> };
    }
    html! {
        <button type="button" class="stamp" data-control={control.id()}
            title={control.control().help} onclick={click(control, on)}>
            { words }
        </button>
    }
}

/// What Raft doesn't allow: broken guarantees, now or later on this branch, and the first wrong decision in a log.
fn verdict(player: &Player, on: &Callback<Command>) -> Html {
    let run = &player.run;
    let violations = run.judges().violations();
    let mut broken: Vec<Alert> = broken(violations).into_iter().map(|found| now(violations, found)).collect();
    let mut later: Vec<Alert> = broken_later(run).into_iter().map(later).collect();
    // What is broken follows from it.
    if let Some(wrong) = mistakes(run).next() {
        let list = if wrong.moment <= run.moment() { &mut broken } else { &mut later };
        list.insert(0, decided(&wrong));
    }
    let (class, short) = match (broken.first(), later.first()) {
        (Some(first), _) => ("broken", format!("✕ {}", first.short)),
        // Nothing can be wrong in a log without decisions.
        (None, _) if is_unread(player) => ("unread", "? nothing checked".to_owned()),
        (None, Some(_)) => ("safe", "✓ safe so far".to_owned()),
        (None, None) => ("safe", "✓ safe".to_owned()),
    };
    let name = html! {
        <>
            <span data-verdict={class}>{ short }</span>
            if let Some(next) = later.first() {
                <span class="later">{ format!("✕ {} at {}", next.short, text::seconds(next.at)) }</span>
            } else if class != "unread" {
                <small>{ format!("{} properties", Property::ALL.len()) }</small>
            }
        </>
    };
    let events = text::count(player.world().events(), "event", "events");
    let details = html! {
        <ul>
            if class == "unread" {
                <li>{ "The events of this log have no decision, so there is nothing to check." }</li>
            } else if broken.is_empty() {
                // In the header itself, this number would cause a new layout of the page several times a second.
                <li><b>{ "✓ All guarantees hold so far" }</b>{ format!(", after {events}") }</li>
            }
            for found in broken.iter().chain(&later) {
                { violation(found, on) }
            }
            if class != "unread" && broken.is_empty() && later.is_empty() {
                for property in Property::ALL {
                    <li>{ holds(property, run.judges()) }</li>
                }
            }
        </ul>
    };
    menu(classes!("verdict", class), name, details)
}

/// Whether the page shows a log in which no decision was read.
fn is_unread(player: &Player) -> bool {
    let world = player.world();
    world.is_replaying() && world.setup().trace.as_ref().is_some_and(|trace| !trace.has_decisions())
}

/// *✓ Election Safety, §5.2*. For some keys, the answers to clients can't be checked.
fn holds(property: Property, judges: &Judges) -> String {
    let (name, section) = (property.name(), property.section());
    let unjudged: Vec<String> = judges.unjudged().map(|key| key.to_string()).collect();
    if property != Property::Linearizability || unjudged.is_empty() {
        return format!("✓ {name}, {section}");
    }
    let symbol = if unjudged.len() < judges.keys().count() { '✓' } else { '–' };
    format!("{symbol} {name}, {section}, not checked for {}", formats::list(&unjudged))
}

fn with_repeat_count(detail: &str, count: usize) -> String {
    match count {
        1 => detail.to_owned(),
        2 => format!("{detail} It happened once more."),
        count => format!("{detail} It happened {} more times.", count - 1),
    }
}

/// A button that goes to a violation and shows the evidence.
fn violation(Alert { headline, detail, at, control, .. }: &Alert, on: &Callback<Command>) -> Html {
    let description = control.control();
    html! {
        <li>
            <button type="button" class="violation" data-control={description.id} title={description.help}
                onclick={click(control, on)}>
                <b>{ "✕ " }{ headline }</b><time>{ text::seconds(*at) }</time>
                if !detail.is_empty() {
                    <small>{ detail }</small>
                }
            </button>
        </li>
    }
}

pub(super) const PANE: Pane = Pane::new(Follows::Time, |cx, on| header(cx, on).into());
