//! The playground's top bar. It shows breadcrumbs, the run's title, whether all guarantees hold, and the button that opens the tools.

use super::screens;
use super::title::title;
use crate::control::icon;
use crate::features::prelude::*;
use crate::features::shared::draw::{self, labeled_button};
use crate::features::{figure, help, look, share};

/// Renders the bar. While the *Details* drawer is open, the bar shares a row with the drawer's tabs, and the title moves to the *More*
/// menu. On the playground's own site, *Share* and *Help* are in the site's header instead.
fn bar(cx: &ViewContext, on: &Callback<Command>) -> Html {
    let (player, has_tools) = (cx.player, cx.screen.detail(cx.player) == Detail::Tools);
    let has_drawer = cx.screen.has_drawer(player);
    let has_more = cx.screen.has_more(player);
    let by_hand = screens::of_playing().filter(|_| cx.screen.plays_by_hand(player));
    let is_figure =
        player.lacks_description() && player.practice().is_none() && !cx.player.origin().is_drawn_logs();
    let playing = if has_tools || !player.has_scenario() { screens::of_playing() } else { None };
    html! {
        <div class="top">
            if !has_drawer {
                { title(cx, on) }
            }
            if by_hand.is_some() {
                // This heading is hidden from screen readers, because the *What happened* list comes much later in the reading order and
                // has its own heading there.
                <h2 aria-hidden="true">{ translated("What happened") }</h2>
            } else if let Some(playing) = playing && !has_more {
                { (playing.sizes)(cx, on) }
            }
            <span class="grow" />
            if let Some(playing) = by_hand {
                { (playing.named_controls)(cx, on) }
                { (playing.signs)(cx, on) }
            } else if let Some(details) = screens::of_details(cx) && !has_drawer {
                { (details.signs_in_bar)(cx, on) }
            }
            if let Some(playing) = playing {
                { (playing.verdict)(cx, on) }
            }
            if is_figure && !has_tools && cx.screen.location.site.is_some() && cx.screen.offers_figure(player) {
                { labeled_button(figure::Command::Open, translatable("Edit figure"), on) }
            }
            if player.student().is_none() && !has_more {
                { button(look::Command::Present, None, on) }
            }
            { toggle(cx, has_tools, on) }
            if cx.screen.location.site.is_none() && !has_more {
                { button(share::Command::Open, None, on) }
                { button(help::Command::Toggle, None, on) }
            }
        </div>
    }
}

/// The button that opens or closes the *Details* drawer.
fn toggle(cx: &ViewContext, is_open: bool, on: &Callback<Command>) -> Html {
    let command = if is_open { look::Command::HideTools } else { look::Command::ShowTools };
    let control = command.control();
    html! {
        // Leave the button out if the drawer has no panel to show. That happens if the host page's settings list only a few panels, because
        // the visitor can't open any others.
        if cx.screen.open_panel() != Tab::Logs {
            <button type="button" data-control={control.id} title={translated(control.about())} aria-expanded={is_open.to_string()}
                onclick={click(command, on)}>
                <span class={if is_open { "unseen" } else { "of-tools" }}>{ translated(control.label) }</span>
                // If the layout has no room for the *What happened* list, this button opens the list, and is labeled *What happened*.
                if cx.screen.plays_by_hand(cx.player) { <span class="of-account">{ translated("What happened") }</span> }
                { draw::icon(if is_open { icon::CLOSE } else { icon::FORWARD }) }
            </button>
        }
    }
}

pub(super) const PANE: Pane = Pane::new(Follows::Time, |cx, on| bar(cx, on).into());
