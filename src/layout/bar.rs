//! The bar above the frame: where the run belongs, its title, whether all guarantees hold, and the way to the tools.

use check::{Judges, Property, Verdict};
use player::{WrongDecision, broken, broken_later, mistakes};
use raft::Flaw;
use scenario::{Sentence, narrate_mistake, narrate_verdict};
use sim::Setup;

use crate::control::icon;
use crate::features::prelude::*;
use crate::features::shared::draw::{self, icon};
use crate::features::{cluster, evidence, help, lesson, look, scenarios, share};
use crate::ui::menu;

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
    let short = tr!("{} broken", translated(first.property.name()));
    Alert { short, headline, detail: with_repeat_count(&detail, count), at: first.at, control }
}

/// A guarantee that will be broken.
fn later((property, moment): (Property, Moment)) -> Alert {
    let headline = tr!("{} will be broken on this branch", translated(property.name()));
    let control = Command::Evidence(evidence::Command::BrokenLater(moment));
    Alert { short: tr!("broken"), headline, detail: String::new(), at: moment.at, control }
}

/// A wrong decision of another implementation.
fn decided(wrong: &WrongDecision) -> Alert {
    let Sentence { headline, detail, .. } = narrate_mistake(wrong.server, wrong.mistake);
    let control = Command::Evidence(evidence::Command::GoToBreak(wrong.moment));
    Alert { short: tr!("mistake"), headline, detail, at: wrong.moment.at, control }
}

/// The bar. On the site, its header has *Share* and *Help*.
fn bar(cx: &ViewContext, on: &Callback<Command>) -> Html {
    let (player, has_tools) = (cx.player, cx.screen.detail(cx.player) == Detail::Tools);
    let title = player.scenario_title().map_or_else(|| tr!("Playground"), lesson_line);
    let title = html! { <b class="played">{ title }</b> };
    html! {
        <div class="top">
            <p class="crumbs">{ crumbs(cx, on) }</p>
            if has_tools {
                { run(cx, title, on) }
                { stamp(cx, on) }
            } else {
                { title }
            }
            { sizes(cx, on) }
            <span class="grow" />
            if has_tools || !player.has_scenario() {
                { verdict(player, on) }
            }
            if player.student().is_none() && (player.has_scenario() || !has_tools) {
                { button(look::Command::Present, None, on) }
            }
            { toggle(cx, has_tools, on) }
            if cx.screen.location.site.is_none() {
                { button(share::Command::Open, None, on) }
                { button(help::Command::Toggle, None, on) }
            }
        </div>
    }
}

/// Where the run belongs: a chapter, the practice, a plan or an incident.
fn crumbs(cx: &ViewContext, on: &Callback<Command>) -> Option<Html> {
    let list = |page: LibraryPage| {
        cx.screen.location.site.as_ref().map(|_| cx.link(Route::Library(page), page.title(), on))
    };
    match (cx.player.current_lesson(), cx.player.practice()) {
        (Some(lesson), _) => {
            let page = LibraryPage::Chapter(lesson.chapter()?);
            let (path, number, all) = cx.player.progress.path.position(lesson);
            // A phone has room for the name of the path or for that of the chapter.
            let (count, chapter) = match path {
                Some(path) => (tr!("{}-minute path, {number} of {all}", path.minutes()), None),
                None => (tr!("{number} of {all}"), Some(page.title())),
            };
            Some(html! { <>{ list(page)? }<span data-chapter={chapter}>{ count }</span></> })
        }
        (_, Some(_)) => list(LibraryPage::Practice),
        _ if cx.screen.tools.has_drawn_logs => {
            Some(cx.link(Route::Scene(Scene::Exam), translated("Your logs"), on))
        }
        _ if !cx.screen.tools.sites.is_empty() => {
            Some(cx.link(Route::Scene(Scene::Plan), translated("Your plan"), on))
        }
        _ => cx
            .screen
            .tools
            .has_incident
            .then(|| cx.link(Route::Scene(Scene::Incident), translated("Your logs"), on)),
    }
}

/// The button that opens or closes the drawer.
fn toggle(cx: &ViewContext, is_open: bool, on: &Callback<Command>) -> Html {
    let command = if is_open { look::Command::HideTools } else { look::Command::ShowTools };
    let control = command.control();
    html! {
        // A host page that names only a few panels has chosen them for good.
        if cx.screen.open_panel() != Tab::Logs {
            <button type="button" data-control={control.id} title={translated(control.about())} aria-expanded={is_open.to_string()}
                onclick={click(command, on)}>{ translated(control.label) }</button>
        }
    }
}

/// The run, with a menu to restart it or to open another one.
fn run(cx: &ViewContext, title: Html, on: &Callback<Command>) -> Html {
    let name = html! {
        <>{ title }<small>{ translated("seed ") }<b data-show="seed">{ cx.player.seed() }</b></small>{ icon(icon::DOWN) }</>
    };
    let content = html! {
        <>
            { cx.buttons([cluster::Command::StartAgain, cluster::Command::NewSeed], on) }
            if cx.player.has_scenario() {
                { cx.visible_buttons([Command::from(scenarios::Command::Show(ScenarioTab::Text)), lesson::Command::Leave.into()], on) }
            } else {
                { button(look::Command::Present, None, on) }
            }
            if cx.screen.location.site.is_none() {
                { cx.visible_buttons([scenarios::Command::ShowMap], on) }
            }
        </>
    };
    menu(classes!("run"), name, content)
}

/// The number of servers in free play.
fn sizes(cx: &ViewContext, on: &Callback<Command>) -> Html {
    let resize = cluster::Command::Resize;
    let items = (1..=Setup::MAX_SERVERS)
        .map(|size| (if size == 1 { tr!("1 server") } else { tr!("{size} servers") }, resize(size).into()));
    html! {
        if cx.availability(resize(1)) == Availability::Enabled {
            { draw::menu("servers", translatable("Start again with this many servers"), items.collect(), resize(cx.player.world().setup().servers), on) }
        }
    }
}

/// Shown while a flaw is on, because this is not correct Raft. Opens the switch.
fn stamp(cx: &ViewContext, on: &Callback<Command>) -> Html {
    let flaws: Vec<Flaw> = cx.player.world().setup().flaws().iter().collect();
    let Some(&first) = flaws.first() else { return Html::default() };
    let control = Command::Evidence(evidence::Command::ShowFlaw(first));
    let more = (1 < flaws.len()).then(|| tr!(" and {} more", flaws.len() - 1));
    let words = html! {
        <>
            <span aria-hidden="true">{ "⚠ " }</span><span class="long">{ translated("modified Raft: ") }</span>
            <b>{ first.name() }{ more }</b>
        </>
    };
    if cx.screen.tools.keeps_secret {
        return html! { <p class="stamp">{ translated("⚠ broken Raft") }</p> };
    }
    if !cx.screen.panels.shows(Panel::Tab(Tab::World)) {
        return html! { <p class="stamp">{ words }</p> };
    }
    html! {
        <button type="button" class="stamp" data-control={control.id()}
            title={translated(control.control().help)} onclick={click(control, on)}>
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
    let doubt = doubt(player).filter(|_| broken.is_empty());
    let (class, short) = match (broken.first(), later.first()) {
        (Some(first), _) => ("broken", format!("✕ {}", first.short)),
        (None, _) if let Some((short, _)) = doubt => ("unread", short.to_owned()),
        (None, Some(_)) => ("safe", tr!("✓ safe so far")),
        (None, None) => ("safe", tr!("✓ safe")),
    };
    let name = html! {
        <>
            <span data-verdict={class}>{ short }</span>
            if let Some(next) = later.first() {
                <span class="later">{ tr!("✕ {} at {}", next.short, text::seconds(next.at)) }</span>
            } else if class != "unread" {
                <small>{ tr!("{} properties", Property::ALL.len()) }</small>
            }
        </>
    };
    let events = text::events(player.world().events());
    let details = html! {
        <ul>
            if let Some((_, why)) = doubt {
                <li>{ why }</li>
            } else if broken.is_empty() {
                // In the bar itself, this number would cause a new layout of the page several times a second.
                <li><b>{ translated("✓ All guarantees hold so far") }</b>{ tr!(", after {events}") }</li>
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

/// Why a log can't be called safe although nothing is proven: in short, and as a sentence.
fn doubt(player: &Player) -> Option<(&'static str, &'static str)> {
    let world = player.world();
    if player.run.director().warnings().next().is_some() {
        let why =
            translated("No run of Raft leads to the state that was set, so its guarantees don't apply.");
        return Some((translated("? impossible start"), why));
    }
    let trace = world.setup().trace.as_ref().filter(|_| world.is_replaying())?;
    let is_in_file =
        player.log().is_some_and(|(log, shown)| matches!(log.suspicions.get(shown), Some(Some(_))));
    if is_in_file || !world.suspicions().is_empty() {
        return Some((
            translated("? suspicious"),
            translated("A decision is wrong, unless something happened that the log doesn't show."),
        ));
    }
    (!trace.has_decisions()).then_some((
        translated("? nothing checked"),
        translated("The events of this log have no decision, so there is nothing to check."),
    ))
}

/// *✓ Election Safety, §5.2*. For some keys, the answers to clients can't be checked.
fn holds(property: Property, judges: &Judges) -> String {
    let (name, section) = (translated(property.name()), translated(property.section()));
    let unjudged: Vec<String> = judges.unjudged().map(|key| key.to_string()).collect();
    if property != Property::Linearizability || unjudged.is_empty() {
        return tr!("✓ {name}, {section}");
    }
    let symbol = if unjudged.len() < judges.keys().count() { '✓' } else { '–' };
    tr!("{symbol} {name}, {section}, not checked for {}", language::list(&unjudged))
}

fn with_repeat_count(detail: &str, count: usize) -> String {
    match count {
        1 => detail.to_owned(),
        2 => tr!("{detail} It happened once more."),
        count => tr!("{detail} It happened {} more times.", count - 1),
    }
}

/// A button that goes to a violation and shows the evidence.
fn violation(Alert { headline, detail, at, control, .. }: &Alert, on: &Callback<Command>) -> Html {
    let description = control.control();
    html! {
        <li>
            <button type="button" class="violation" data-control={description.id} title={translated(description.help)}
                onclick={click(control, on)}>
                <b>{ "✕ " }{ headline }</b><time>{ text::seconds(*at) }</time>
                if !detail.is_empty() {
                    <small>{ detail }</small>
                }
            </button>
        </li>
    }
}

pub(super) const PANE: Pane = Pane::new(Follows::Time, |cx, on| bar(cx, on).into());
