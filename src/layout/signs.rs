//! The signs that Raft isn't the usual one: the flaws and the options that are on.

use raft::Flaw;
use sim::{SettingKind, SettingUnit};

use crate::features::prelude::*;
use crate::features::shared::draw::switch;
use crate::features::{evidence, look};

/// For the bar of free play: the switch of a rule that is off, and the options.
pub(super) fn in_bar(cx: &ViewContext, on: &Callback<Command>) -> Html {
    let rule = cx.player.world().setup().flaws().iter().next().map(|flaw| {
        let (command, refusal) = cx.checked(evidence::Command::Switch(flaw, false));
        let label =
            html! { <span title={translated(scenario::flaw_does(flaw))}>{ translated("Rule") }</span> };
        switch(command, false, refusal, label, on)
    });
    html! { <>{ rule }{ options(cx, on) }</> }
}

/// For *Details*, which names the flaws.
pub(super) fn with_tools(cx: &ViewContext, on: &Callback<Command>) -> Html {
    let options = cx.player.is_free_play().then(|| options(cx, on)).flatten();
    html! { <div class="signs">{ flaws(cx, on) }{ options }</div> }
}

pub(super) const PANE: Pane = Pane::new(Follows::Actions, |cx, on| with_tools(cx, on).into());

/// Names the options that are on, because they change what Raft does. It leads to their switches.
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

/// Names the flaws that are on, because this is not correct Raft. It leads to their switches.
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
