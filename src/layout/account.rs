//! The *What happened* list, which appears beside the cluster in free play. The top bar serves as its heading
//! (`www/styles/panels/cluster.css`).

use player::account::{Account, Episode};

use crate::control::icon;
use crate::features::prelude::*;
use crate::features::shared::draw;
use crate::features::shared::episodes::{EpisodeList, back_to_present};
use crate::features::{event_list, look, why};

fn account(cx: &ViewContext, on: &Callback<Command>) -> Html {
    let open = |episode: &Episode| {
        event_list::Command::ListEvents(episode.start, episode.end.unwrap_or(cx.player.run.end()))
    };
    let footer = |episode: &Episode, _: &Account| {
        html! {
            if episode.end != Some(episode.start) && !cx.is_locked(open(episode)) && !cx.is_locked(look::Command::Open(Tab::Why)) {
                <button type="button" class="quiet to-events" onclick={click(open(episode), on)}>
                    { translated("All its events") }{ draw::icon(icon::FORWARD) }
                </button>
            }
        }
    };
    let list = EpisodeList {
        cx,
        is_brief: true,
        visit: |number, moment| why::Command::Visit(number, moment).into(),
        visit_key_moment: |number, moment| why::Command::VisitKeyMoment(number, moment).into(),
        footer: &footer,
        on,
    };
    html! {
        <>
            <div class="episodes">{ list.draw() }</div>
            { back_to_present(cx, why::Command::Return.into(), on) }
        </>
    }
}

pub(super) const PANE: Pane = Pane::new(Follows::Events, |cx, on| account(cx, on).into());
