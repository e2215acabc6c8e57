//! A message on the stage, drawn around the origin.

use sim::{Flight, MessageId};

use super::inputs::{StageInputs, press_handlers};
use super::ring::{translate, turn};
use super::shape;
use crate::features::look;
use crate::features::prelude::*;
use crate::ui::point::{Vector, px};

/// A message in flight, except where it is.
#[derive(Clone, PartialEq)]
pub(super) struct MessageView {
    pub(super) id: MessageId,
    pub(super) flight: Flight,
    heading: Vector,
    is_selected: bool,
    /// Whether a copy of the message is in flight, too.
    is_twice: bool,
    /// Its number in the highlighted chain of causes.
    number: Option<u32>,
    /// Whether it only shows that something is on its way.
    is_plain: bool,
}

/// A message as the visitor sees it, flying in this direction.
pub(super) fn view(id: MessageId, flight: &Flight, heading: Vector, inputs: StageInputs<'_>) -> MessageView {
    MessageView {
        id,
        flight: flight.clone(),
        heading,
        is_selected: inputs.selection == Some(Selected::Message(id)),
        is_twice: inputs
            .run
            .world()
            .flights()
            .any(|(other, copy)| other != id && copy.packet == flight.packet),
        number: inputs.highlight.number(id),
        is_plain: inputs.is_plain,
    }
}

/// A message.
pub(super) fn draw_message((view, on): &(MessageView, Callback<Command>)) -> Html {
    let MessageView { id, flight, heading, is_selected, is_twice, number, is_plain } = view;
    let shape = shape::of(&flight.packet);
    let class = classes!(
        "msg",
        shape.class,
        is_selected.then_some("selected"),
        flight.held.is_some().then_some("held"),
        flight.waits.then_some("waits"),
        flight.doomed.then_some("doomed"),
        is_twice.then_some("twice"),
    );
    let (onclick, onkeydown) = press_handlers(on, look::Command::SelectMessage(*id).into(), *is_selected);
    html! {
        <g {class} tabindex={(!is_plain).then_some("0")} role={(!is_plain).then_some("button")} aria-label={(!is_plain).then(|| label(flight, *is_twice))}
            aria-pressed={(!is_plain).then(|| is_selected.to_string())} aria-hidden={is_plain.then_some("true")} data-message={id.0.to_string()}
            data-kind={text::kind(&flight.packet)} {onclick} {onkeydown}>
            <circle class="hit" r="22" />
            <path class="head" transform={turn(*heading)} d={shape.arrow(*heading)} />
            { shape.form }
            if flight.held.is_some() {
                <path class="bars" d={format!("M{} -13v8m5 -8v8", px(shape.half.0))} />
            }
            if *is_twice {
                <text class="times" x={px(shape.half.0 + 3.0)} y={px(shape.half.1 + 7.0)}>{ "×2" }</text>
            }
            { number.map(|number| badge(Vector { x: 0.0, y: -shape.half.1 - 10.0 }, number)) }
        </g>
    }
}

fn label(flight: &Flight, is_twice: bool) -> String {
    let what = match () {
        () if flight.held.is_some() => translatable(", held"),
        () if flight.waits => translatable(", waiting for the paused server"),
        () if is_twice => translatable(", with a copy in flight"),
        () => "",
    };
    text::message(flight) + translated(what)
}

/// A number in the highlighted chain of causes.
pub(super) fn badge(at: Vector, number: u32) -> Html {
    html! { <g class="lit" transform={translate(at)}><circle r="10" /><text y="4.5">{ number }</text></g> }
}
