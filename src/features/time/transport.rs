//! The playback controls: three buttons, the speed with the current time, and *Undo*. A click on the speed opens a menu with the remaining playback controls.

use player::Speed;

use super::State;
use super::command::STEP_SIZES;
use crate::features::prelude::*;
use crate::features::shared::availability::CheckedCommand;
use crate::features::shared::draw;
use crate::features::time;
use crate::ui::{self, Select, drawn};

/// The commands of the buttons that step back and forward. They move by one server decision, unless the visitor or the host page has asked
/// for another step size.
fn step_commands(cx: &FeatureContext<State>) -> [time::Command; 2] {
    let has_size = cx.state.has_chosen_size || cx.screen.allowed.names(time::Command::NextEvent.control().id);
    let choose = |by_decision: time::Command, by_size| {
        if has_size || cx.view.availability(by_decision.clone()) == Availability::Hidden {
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

/// Draws the three playback buttons: step back, play or pause, and step forward.
pub(crate) fn buttons(cx: &FeatureContext<State>, on: &Callback<Command>) -> Html {
    let [back, forward] = step_commands(cx);
    let (back, refusal) = cx.view.checked(back);
    let play = if cx.player.can_pause() { time::Command::Pause } else { time::Command::Play };
    let is_playing = cx.player.looks_playing();
    let row = html! {
        <div class={classes!("transport", "playback", (!is_playing).then_some("stopped"))} role="group" aria-label={translated("Playback")}>
            { button(&back, refusal, on) }
            { button(play.clone(), None, on) }
            { step_forward(forward.clone(), on) }
        </div>
    };
    drawn("transport", (back, refusal, play, forward, is_playing), row)
}

/// Draws the button that steps forward. The style sheet shows its *Step* label only while playback is paused.
fn step_forward(command: time::Command, on: &Callback<Command>) -> Html {
    if command != time::Command::NextDecision {
        return button(command, None, on);
    }
    let control = command.control();
    let name = translated(control.name);
    html! {
        <button type="button" data-control={control.id} title={name} aria-label={name} onclick={click(command, on)}>
            { draw::icon(control.icon) }<span>{ translated(control.label) }</span>
        </button>
    }
}

/// Draws the speed and the current time, which changes with every frame, their menu, and *Undo*. Controls that the host page has explicitly listed are shown next
/// to the time instead of in the menu.
pub(crate) fn time_menu(cx: &FeatureContext<State>, on: &Callback<Command>) -> Html {
    let player = cx.player;
    let seconds = text::seconds(player.world().now());
    // The clock has room for the end of the run, so that the timeline keeps its width while it is dragged.
    let letters = text::seconds(player.run.end().at).len().max(seconds.len());
    let now = html! {
        // Hidden from screen readers, which would announce every change. They get the time from the timeline instead.
        <span class="now" data-show="now" aria-hidden="true" ~style={ui::style(format!("--letters:{letters}"))}><span><b>{ seconds }</b>{ " s" }</span></span>
    };
    let jump = |command: time::Command, label| {
        Some((cx.view.keeps_button(command.control().id), cx.view.menu_item(command.into(), label, on)?))
    };
    let controls = [
        speeds(cx, on),
        step_sizes(cx, on),
        jump(time::Command::Beginning, translatable("Go to the beginning")),
        jump(time::Command::End, translatable("Go to the end")),
    ];
    let mut named = Vec::new();
    let mut listed = Vec::new();
    for (is_named, control) in controls.into_iter().flatten() {
        if is_named { &mut named } else { &mut listed }.push(control);
    }
    let has_speed = cx.screen.allowed.allows("speed") || !cx.view.is_locked(time::Command::Slower);
    let reading = html! { <>if has_speed { <b data-show="speed">{ player.speed().label() }</b> }{ now }</> };
    let change = |command: time::Command, sign: &'static str| {
        let checked = cx.view.checked_if_visible(command)?;
        Some(ui::memo(draw_change, (checked, sign, on.clone())))
    };
    html! {
        <>
            <div class="pace">
                { change(time::Command::Slower, "−").unwrap_or_default() }
                if listed.is_empty() {
                    <span class="reading">{ reading }</span>
                } else {
                    { ui::menu(
                        classes!("of-items", "time-menu"),
                        html! { <><span class="unseen">{ translated("Playback speed and steps") }</span><span class="reading">{ reading }</span></> },
                        listed.into_iter().collect(),
                    ) }
                }
                { change(time::Command::Faster, "+").unwrap_or_default() }
            </div>
            if player.is_free_play() && !cx.view.keeps_button("undo") {
                { ui::memo(|((command, refusal), on)| button(command, *refusal, on), (cx.view.checked(time::Command::Undo), on.clone())) }
            }
            if !named.is_empty() {
                <div class="named-playback">{ for named }</div>
            }
        </>
    }
}

/// Draws the button that makes playback slower or faster.
fn draw_change(((command, refusal), sign, on): &(CheckedCommand, &'static str, Callback<Command>)) -> Html {
    let name = translated(command.control().name);
    html! {
        <button type="button" data-control={command.id()} title={refusal.map_or_else(|| name.to_owned(), Unavailable::sentence)} aria-label={name}
            aria-disabled={refusal.map(|_| "true")} onclick={click(command, on)}>{ *sign }</button>
    }
}

/// Draws the menu for choosing the step size. The returned flag says whether the host page has explicitly listed a step size among the
/// allowed controls.
fn step_sizes(cx: &FeatureContext<State>, on: &Callback<Command>) -> Option<(bool, Html)> {
    let sizes = STEP_SIZES.iter().map(|(size, _)| time::Command::StepBy(*size));
    let mut sizes: Vec<Command> =
        [time::Command::StepByDecision].into_iter().chain(sizes).map(Command::Time).collect();
    sizes.retain(|size| cx.view.availability(size) == Availability::Enabled);
    let chosen = match step_commands(cx) {
        [_, time::Command::NextDecision] => time::Command::StepByDecision,
        _ => time::Command::StepBy(cx.state.step_by),
    };
    // Stepping by lesson steps is always available. Omit the menu if that is the only step size, because a lesson has its own buttons for
    // it.
    (1 < sizes.len()).then(|| {
        let is_named = sizes.iter().any(|size| cx.view.keeps_button(size.id()));
        let choices = ui::memo(draw_step_sizes, (sizes, chosen, on.clone()));
        (is_named, html! { <label><span>{ translated("Step by") }</span>{ choices }</label> })
    })
}

fn draw_step_sizes((sizes, chosen, on): &(Vec<Command>, time::Command, Callback<Command>)) -> Html {
    let items = sizes.iter().map(|size| (translated(size.control().label).to_owned(), size.clone()));
    draw::menu("step-by", translatable("Step by"), items.collect(), chosen.clone(), on)
}

/// Draws the menu for choosing the playback speed. The returned flag says whether the host page has explicitly listed the speed among the
/// allowed controls.
fn speeds(cx: &FeatureContext<State>, on: &Callback<Command>) -> Option<(bool, Html)> {
    cx.screen.allowed.allows("speed").then(|| {
        let choices = ui::memo(draw_speeds, (cx.player.speed(), on.clone()));
        (
            cx.view.keeps_button("speed"),
            html! { <label><span>{ translated("Speed") }</span>{ choices }</label> },
        )
    })
}

fn draw_speeds((chosen, on): &(Speed, Callback<Command>)) -> Html {
    let name = |speed: Speed| match speed {
        Speed::SLOW => tr!("{} (slow)", speed.label()),
        Speed::REAL => tr!("{} (real time)", speed.label()),
        _ => speed.label(),
    };
    let names: Vec<String> = Speed::choices().map(name).collect();
    let index = Speed::choices().position(|speed| speed == *chosen);
    let choose =
        on.reform(|index| time::Command::SetSpeed(Speed::choices().nth(index).unwrap_or_default()).into());
    html! {
        <Select id="speed" label={translatable("Speed")} help={translatable("Playback speed: virtual time relative to wall-clock time")} {names} chosen={index.unwrap_or(0)}
            on={choose} />
    }
}
