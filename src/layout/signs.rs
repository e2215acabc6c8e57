//! Badges that show which flaws (deliberate bugs) and options are enabled. They warn that the cluster isn't running standard Raft.

use raft::Flaw;
use sim::{SettingKind, SettingUnit};

use crate::features::prelude::*;
use crate::features::shared::draw::switch;
use crate::features::{evidence, look};

/// The badges in the top bar during free play. If a flaw has disabled a Raft rule, a switch turns that rule back on. Another badge
/// names the enabled options.
pub(super) fn in_bar(cx: &ViewContext, on: &Callback<Command>) -> Html {
    let rule = cx.player.world().setup().flaws().iter().next().map(|flaw| {
        let (command, refusal) = cx.checked(evidence::Command::Switch(flaw, false));
        let label =
            html! { <span title={translated(scenario::flaw_does(flaw))}>{ translated("Rule") }</span> };
        switch(command, false, refusal, label, on)
    });
    html! { <>{ rule }{ options(cx, on) }</> }
}

/// The badges in *Details*, where the enabled flaws are shown by name.
pub(super) fn with_tools(cx: &ViewContext, on: &Callback<Command>) -> Html {
    let options = cx.player.is_free_play().then(|| options(cx, on)).flatten();
    html! { <div class="signs">{ flaws(cx, on) }{ options }</div> }
}

pub(super) const PANE: Pane = Pane::new(Follows::Actions, |cx, on| with_tools(cx, on).into());

/// A button that names the enabled options, because they change how Raft behaves. It opens the panel with their switches.
fn options(cx: &ViewContext, on: &Callback<Command>) -> Option<Html> {
    let setup = cx.player.world().setup();
    let usual = sim::Setup::default();
    let is_on = |kind: &&SettingKind| {
        kind.description().unit == SettingUnit::Switch
            && setup.value(**kind).is_some()
            && usual.value(**kind).is_none()
    };
    let names: Vec<&str> =
        SettingKind::ALL.iter().filter(is_on).map(|kind| kind.description().name).collect();
    let words = match names[..] {
        [] => return None,
        [name] => tr!("{name} is on"),
        _ => tr!("{} options", names.len()),
    };
    let label = tr!("Enabled options: {}", language::list(&names));
    let open = look::Command::Open(Tab::World);
    let onclick = (cx.availability(open.clone()) == Availability::Enabled).then(|| click(open, on));
    Some(html! {
        <button type="button" class="options-on" title={label.clone()} aria-label={label} disabled={onclick.is_none()} {onclick}>{ words }</button>
    })
}

/// A badge that names the enabled flaws, to warn that this is not correct Raft. It opens the panel with their switches,
/// if that panel is available.
fn flaws(cx: &ViewContext, on: &Callback<Command>) -> Option<Html> {
    let flaws: Vec<Flaw> = cx.player.world().setup().flaws().iter().collect();
    let first = *flaws.first()?;
    if !cx.player.shows.flaws {
        return Some(html! { <p class="stamp">{ translated("⚠ broken Raft") }</p> });
    }
    let more = (1 < flaws.len()).then(|| tr!(" and {} more", flaws.len() - 1));
    let words = html! {
        <>
            <span aria-hidden="true">{ "⚠ " }</span><span class="long">{ translated("modified Raft: ") }</span>
            <b>{ first.name() }{ more }</b>
        </>
    };
    if !cx.screen.panels.shows(Panel::Tab(Tab::World)) {
        return Some(html! { <p class="stamp">{ words }</p> });
    }
    let command = Command::Evidence(evidence::Command::ShowFlaw(first));
    Some(html! {
        <button type="button" class="stamp" data-control={command.id()}
            title={translated(command.control().help)} onclick={click(command, on)}>
            { words }
        </button>
    })
}
