//! The headline of a run without a lesson: the visitor's request, the latest important event, or how things stand.

use player::Situation;

use crate::features::prelude::*;
use crate::ui::memo;
use crate::words::{Explained, marked};

/// The headline, and the gray line below it.
pub(super) fn narrator(cx: &ViewContext) -> Html {
    let (headline, detail) = words(cx);
    let has_tools = cx.screen.detail(cx.player) == Detail::Tools;
    memo(draw, (if has_tools { headline } else { tr!("{}.", headline) }, detail))
}

/// Only the tools get each event, unless the list of events has it.
fn words(cx: &ViewContext) -> (String, String) {
    let (player, situation) = (cx.player, Situation::of(cx.player.world()));
    if player.has_guests() {
        // The reason stands beside the learner's code.
        let mistake =
            player.mistaken_guest().map(|(server, mistake)| scenario::narrate_mistake(server, mistake));
        return (mistake.map_or_else(|| situation.headline(), |mistake| mistake.headline), String::new());
    }
    if let Some(request) = player.request_status() {
        return (request.headline(), request.detail(situation));
    }
    let event = if cx.screen.detail(player) != Detail::Tools {
        player.run.judges().violations().first().map(scenario::narrate_verdict)
    } else if let Some(latest) = player.headline() {
        (!cx.screen.lists_events(player)).then(|| latest.clone())
    } else {
        return beginning(player.world().hosts().len());
    };
    event.map_or_else(|| (situation.headline(), situation.detail()), |event| (event.headline, event.detail))
}

fn draw((headline, detail): &(String, String)) -> Html {
    html! {
        <Explained>
            <div class="headline" data-caption="">{ headline }</div>
            <p class="detail">{ marked(detail) }</p>
        </Explained>
    }
}

fn beginning(servers: usize) -> (String, String) {
    match servers {
        1 => (
            tr!("One server has just started"),
            tr!("It is a majority of one, so it elects itself when its timer expires."),
        ),
        servers => (
            tr!("{servers} servers have just started, and there is no leader yet"),
            tr!(
                "The first server whose timer expires asks the others for their votes. The rings show the timers."
            ),
        ),
    }
}
