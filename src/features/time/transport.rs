//! The controls of playback: time, steps and speed.

use player::Speed;

use super::State;
use super::command::STEP_SIZES;
use crate::features::prelude::*;
use crate::features::shared::draw::{icon, menu};
use crate::features::time;
use crate::ui::Select;

/// What the controls depend on, except the time.
pub(crate) fn state(cx: &FeatureContext<State>) -> impl PartialEq + use<> {
    use time::Command::{Beginning, Redo, Undo};
    let [back, forward] = step_commands(cx);
    let refusals = [Beginning, back, Undo, Redo];
    let refusals = refusals.map(|command| cx.view.checked(command).1);
    (
        cx.player.is_moving(),
        cx.player.speed(),
        forward,
        cx.player.is_playing(),
        cx.state.step_by,
        cx.player.has_scenario(),
        cx.screen.detail(cx.player),
        refusals,
    )
}

/// The step back and the step forward. Without the tools they go by decision, if the host page allows that.
fn step_commands(cx: &FeatureContext<State>) -> [time::Command; 2] {
    let has_tools = cx.screen.detail(cx.player) == Detail::Tools;
    let choose = |by_decision: time::Command, by_size| {
        if has_tools || cx.view.availability(by_decision.clone()) == Availability::Hidden {
            by_size
        } else {
            by_decision
        }
    };
    [
        choose(time::Command::PreviousDecision, time::Command::back(cx.state.step_by)),
        choose(time::Command::NextDecision, time::Command::forward(cx.state.step_by)),
    ]
}

/// The playback controls. Without the tools they only step and play.
pub(crate) fn transport(cx: &FeatureContext<State>, on: &Callback<Command>) -> Html {
    use time::Command::{Beginning, End, Pause, Play, Redo, Undo};
    let has_tools = cx.screen.detail(cx.player) == Detail::Tools;
    let [back, forward] = step_commands(cx);
    let class = classes!("transport", "playback", (!cx.player.is_playing()).then_some("stopped"));
    html! {
        <>
            <div {class} role="group" aria-label={translated("Playback")}>
                { cx.view.buttons(has_tools.then_some(Beginning).into_iter().chain([back]), on) }
                { button(if cx.player.is_moving() { Pause } else { Play }, None, on) }
                { step_forward(forward, on) }
                { has_tools.then(|| button(End, None, on)) }
            </div>
            if has_tools {
                { steps(cx, on) }
                <div class="transport undo" role="group" aria-label={translated("Undo and redo")}>
                    { cx.view.buttons([Undo, Redo], on) }
                </div>
            }
            if has_tools && cx.screen.allowed.allows("speed") {
                <div class="transport speed">
                    { speeds(cx.player.speed(), has_tools, on) }
                </div>
            }
        </>
    }
}

/// The style sheet shows the label of *Step* only while time stands still.
fn step_forward(command: time::Command, on: &Callback<Command>) -> Html {
    if command != time::Command::NextDecision {
        return button(command, None, on);
    }
    let control = command.control();
    let name = translated(control.name);
    html! {
        <button type="button" data-control={control.id} title={name} aria-label={name} onclick={click(command, on)}>
            { icon(control.icon) }<span>{ translated(control.label) }</span>
        </button>
    }
}

/// The current time, which changes with every frame.
pub(crate) fn now(player: &Player) -> Html {
    html! {
        <output class="now" data-show="now" aria-label={translated("Virtual time")} aria-live="off">
            <div>
                <span><b>{ text::seconds(player.world().now()) }</b>{ " s" }</span>
                <small>{ tr!("of {} s", text::seconds(player.run.end().at)) }</small>
            </div>
        </output>
    }
}

/// The menu for the step size.
fn steps(cx: &FeatureContext<State>, on: &Callback<Command>) -> Html {
    let step_by = |size| Command::Time(time::Command::StepBy(size));
    let mut sizes = STEP_SIZES.to_vec();
    sizes.retain(|(size, _)| cx.view.availability(step_by(*size)) == Availability::Enabled);
    if sizes.is_empty() {
        return Html::default();
    }
    let items = sizes.iter().map(|(size, control)| (translated(control.label).to_owned(), step_by(*size)));
    html! {
        <div class="steps" role="group" aria-label={translated("Step size")}>
            <span>{ translated("step by") }</span>
            { menu("step-by", translatable("Step size"), items.collect(), step_by(cx.state.step_by), on) }
        </div>
    }
}

/// The speeds that have names.
const NAMED_SPEEDS: [(Speed, &str); 3] = [
    (Speed::SLOW, translatable("slow")),
    (Speed::AUTO, translatable("auto")),
    (Speed::REAL, translatable("real")),
];

/// The menu of all speeds, or else of the named ones and the chosen one.
pub(crate) fn speeds(chosen: Speed, has_all: bool, on: &Callback<Command>) -> Html {
    let name = |speed| {
        NAMED_SPEEDS
            .iter()
            .find(|(named, _)| *named == speed && !has_all)
            .map(|(_, name)| translated(name).to_owned())
    };
    let all: Vec<Speed> =
        Speed::choices().filter(|speed| has_all || *speed == chosen || name(*speed).is_some()).collect();
    let names: Vec<String> = all.iter().map(|speed| name(*speed).unwrap_or_else(|| speed.label())).collect();
    let index = all.iter().position(|speed| *speed == chosen);
    let choose = on.reform(move |index: usize| {
        time::Command::SetSpeed(all.get(index).copied().unwrap_or_default()).into()
    });
    html! {
        <Select id="speed" label={translatable("Speed")} help={translatable("Playback speed: virtual time relative to wall-clock time")} {names} chosen={index.unwrap_or(0)}
            on={choose} />
    }
}
