//! The causes and effects of an event, as a numbered list with a link to each moment.

use player::Cause;

use crate::features::prelude::*;
use crate::features::{event_list, look, time, why};

/// Draws the list of causes and effects, if it is open.
pub(crate) fn causes(player: &Player, on: &Callback<Command>) -> Html {
    let Some(story) = player.inspection.spotlight.story() else {
        return Html::default();
    };
    let (causes, effects) = (&story.causes, story.consequences(&player.run));
    let here = causes.len() + 1;
    let moments = causes.iter().map(|step| step.moment).chain([Some(story.moment)]);
    let mut all = moments.chain(effects.iter().map(|step| step.moment));
    // The list number of the item that is at the current moment, if there is one.
    let now = all.position(|moment| moment == Some(player.run.moment())).map(|index| index + 1);
    let go_to = |step: &Cause| step.moment.map(|moment| click(time::Command::GoTo(moment), on));
    html! {
        <div role="group" class="story" aria-label={translated("Causes and effects")}>
            <div class="card-top">
                <h2>{ if causes.is_empty() { translated("Not caused by a message") } else { translated("Causes") } }</h2>
                { button(why::Command::CloseCauses, None, on) }
            </div>
            <ol class="follows">
                for (step, number) in causes.iter().zip(1..) {
                    // A click on a cause only moves in time. The list stays open, so that the other events remain visible.
                    { line(step, number, now, go_to(step)) }
                }
                <li class="here" aria-current={(now == Some(here)).then_some("step")}>
                    <i>{ here }</i>
                    <b>{ story.sentence.as_ref().map_or(tr!("technical event"), |sentence| sentence.headline.clone()) }</b>
                </li>
                for (step, number) in effects.iter().zip(here + 1..) {
                    { line(step, number, now, follow(step, on)) }
                }
                if effects.is_empty() {
                    <li class="nothing">{ translated("No effects so far.") }</li>
                }
            </ol>
        </div>
    }
}

/// The click handler for an effect. It opens the effect's own causes and effects, or the message's card if the message is still in flight.
fn follow(step: &Cause, on: &Callback<Command>) -> Option<Callback<MouseEvent>> {
    let explain = step.moment.map(|moment| click(event_list::Command::Explain(moment, None), on));
    explain.or_else(|| Some(click(look::Command::SelectMessage(step.message?), on)))
}

fn line(step: &Cause, number: usize, now: Option<usize>, onclick: Option<Callback<MouseEvent>>) -> Html {
    let title = step.moment.map_or(tr!("in flight"), |moment| format!("{} s", text::seconds(moment.at)));
    let class = step.moment.is_none().then_some("flying");
    html! {
        <li {class} aria-current={(now == Some(number)).then_some("step")}>
            <button type="button" data-step={number.to_string()} {title} {onclick}><i>{ number }</i>{ &step.words }</button>
        </li>
    }
}
