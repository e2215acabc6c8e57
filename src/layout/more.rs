//! The menu *More* of free play, with the controls that are rarely needed.

use experiment::Feat;

use super::requests;
use super::run;
use crate::control::icon;
use crate::features::prelude::*;
use crate::features::shared::draw;
use crate::features::time::transport;
use crate::features::{cluster, figure, help, look, share, tries};
use crate::ui::menu;

/// The controls that this visitor may use, each with its id.
fn controls(cx: &ViewContext, on: &Callback<Command>) -> Vec<(&'static str, Html)> {
    let player = cx.player;
    let is_site = cx.screen.location.site.is_some();
    let item =
        |command: Command| (command.id(), draw::labeled_button(command.clone(), command.control().label, on));
    let choice =
        |name: &'static str, choices: Html| html! { <label><span>{ name }</span>{ choices }</label> };
    let mut all = vec![item(cluster::Command::StartAgain.into())];
    if !player.is_presenting {
        all.push((Command::from(tries::Command::Toggle).id(), things_to_try(cx, on)));
        all.push((
            Command::from(cluster::Command::Resize(1)).id(),
            choice(translated("Cluster"), run::sizes(cx, on)),
        ));
    }
    all.push(("speed", choice(translated("Speed"), transport::speeds(player.speed(), false, on))));
    all.retain(|(id, _)| cx.screen.allowed.allows(id));
    // A class and the readers of a host page aren't authors.
    let others: [(Command, bool); 4] = [
        (figure::Command::Open.into(), is_site && cx.screen.offers_figure(player)),
        (look::Command::Present.into(), player.student().is_none()),
        (share::Command::Open.into(), !is_site),
        (help::Command::Toggle.into(), !is_site),
    ];
    for (command, is_offered) in others {
        if is_offered && !player.is_presenting && !cx.is_locked(command.clone()) {
            let label = if matches!(command, Command::Help(_)) {
                translatable("Help")
            } else {
                command.control().label
            };
            all.push((command.id(), draw::labeled_button(command, label, on)));
        }
    }
    all
}

fn things_to_try(cx: &ViewContext, on: &Callback<Command>) -> Html {
    let command = tries::Command::Toggle;
    let count = tr!("{} of {}", cx.screen.ticks(cx.player).iter().count(), Feat::ALL.len());
    html! {
        <button type="button" data-control={command.control().id} aria-expanded={requests::lists_things_to_try(cx).to_string()} onclick={click(command, on)}>
            { translated("Things to try") }{ " " }<span class="ticks">{ count }</span>
        </button>
    }
}

fn stays_in_bar(id: &str, cx: &ViewContext) -> bool {
    cx.screen.allowed.names(id) && !cx.player.is_presenting
}

/// The controls that the host page has named, which keep their buttons in the bar.
pub(super) fn named_by_host(cx: &ViewContext, on: &Callback<Command>) -> Html {
    controls(cx, on).into_iter().filter(|(id, _)| stays_in_bar(id, cx)).map(|(_, control)| control).collect()
}

fn more(cx: &ViewContext, on: &Callback<Command>) -> Html {
    let items =
        controls(cx, on).into_iter().filter(|(id, _)| !stays_in_bar(id, cx)).map(|(_, control)| control);
    let content = html! {
        <>
            { for items }
            // On a phone, this menu has the place of the site's (www/site/navigation.js).
            if cx.screen.location.site.is_some() && !cx.player.is_presenting {
                <button type="button" class="site-menu">{ translated("Sharing, help and other pages") }{ draw::icon(icon::FORWARD) }</button>
            }
        </>
    };
    menu(
        Classes::new(),
        html! { <><span>{ translated("More") }</span>{ draw::icon(icon::MENU) }</> },
        content,
    )
}

pub(super) const PANE: Pane = Pane::new(Follows::Events, |cx, on| more(cx, on).into());
