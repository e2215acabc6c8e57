//! What a screen reader hears in a lesson besides its text: the reader's own moves, and what changes in the picture.

use sim::Status;

use crate::features::prelude::*;
use crate::features::stage;
use crate::layout::spoken;
use crate::ui::announcement::{Due, announcement};

/// What the reader does to the cluster and what follows from it, or else the single events that they step through.
pub(super) fn own_moves(cx: &ViewContext, may_tell_events: bool) -> Html {
    let player = cx.player;
    match cx.narrator {
        Some(narrator) if player.has_changed_run() && !player.is_at_step() => (narrator.announcements)(cx),
        _ if may_tell_events && spoken::hears_single_events(player) => spoken::single_event(player),
        _ => Html::default(),
    }
}

/// Each change in the picture, unless the narrator tells it. A cluster that takes long to reach the next step says so.
pub(super) fn changes_in_picture(cx: &ViewContext) -> Html {
    let player = cx.player;
    if spoken::narrator_of_changes(cx).is_some() || player.deciding_alone().is_some() {
        return Html::default();
    }
    let world = player.world();
    // Each run has subjects of its own, so that a new lesson doesn't seem to restart the servers of the previous one.
    let say = |subject: &str, due, words: &str| {
        announcement(player, &format!("{subject} {}", player.runs()), due, words)
    };
    let server = |host: &Host| {
        let server = host.id().to_string();
        match host.status() {
            Status::Crashed => say(&server, Due::AsNews, &tr!("{server} has crashed.")),
            _ => say(&server, Due::AsReturnToUsual, &tr!("{server} is running again.")),
        }
    };
    let links = match player::cuts_in_words(world) {
        Some(cuts) => say("links", Due::AsNews, &cuts),
        None => say("links", Due::AsReturnToUsual, translated("All links work again.")),
    };
    let plays_to_step = player.is_moving() && !player.has_changed_run() && player.has_next_step();
    let waiting = if plays_to_step { translated("Playing to the next step.") } else { "" };
    html! {
        <>
            { say("playing", Due::AsNews, waiting) }
            // A reader who has crashed a server or cut a link has just heard so from the narrator, if that is loaded.
            if !player.has_changed_run() || cx.narrator.is_none() {
                { for world.hosts().iter().map(server) }
                { links }
            }
            { say("leaders", Due::AsNews, &player::leaders_in_words(world)) }
            { say("candidates", Due::AsNews, &player::candidates_in_words(world).unwrap_or_default()) }
            if !plays_to_step {
                { stage::announce_people(player) }
            }
        </>
    }
}
