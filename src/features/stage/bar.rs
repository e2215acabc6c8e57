//! The toolbar of the stage, with the controls for the network and the chosen link.

use super::{State, Tool};
use crate::features::prelude::*;
use crate::features::shared::availability::CheckedCommand;
use crate::features::{look, stage};

/// The toolbar.
#[derive(Clone, PartialEq)]
pub(crate) struct Bar {
    /// The buttons, with the reason if one is not available.
    buttons: Vec<CheckedCommand>,
    /// How to use the selected tool.
    hint: Option<String>,
    /// The directions of the chosen link, from the lower number to the higher one and back, and whether each is cut.
    link: Option<[(ServerId, ServerId, bool); 2]>,
    /// The number of the visitor's requests that are queued.
    pub(super) waiting: usize,
    /// Whether it is shown beside the task of a lesson instead of on the stage.
    pub(super) is_with_task: bool,
}

/// The current toolbar.
pub(crate) fn bar(cx: &FeatureContext<State>) -> Bar {
    use stage::Command::{CancelTool, Choose, Cut, HealAll, Part, Send};
    let all = [Send, Cut, Choose, Part, CancelTool, HealAll];
    let world = cx.player.world();
    let client = world.clients().iter().find(|client| client.id() == cx.player.request.client);
    let link = cx.state.link.filter(|(_, high)| world.host(*high).is_some());
    Bar {
        buttons: all.into_iter().filter_map(|command| cx.view.checked_if_visible(command)).collect(),
        hint: cx.state.tool.map(hint),
        waiting: client.map_or(0, sim::Client::waiting),
        is_with_task: cx.player.is_hands_on_task(),
        link: link.map(|(low, high)| {
            [(low, high), (high, low)].map(|(from, to)| (from, to, world.link(from, to).cut))
        }),
    }
}

/// The toolbar beside the task of a lesson.
pub(crate) fn task_tools(cx: &FeatureContext<State>, on: &Callback<Command>) -> Html {
    tools(&(bar(cx), on.clone()))
}

fn hint(tool: Tool) -> String {
    match tool {
        Tool::Part(chosen) if chosen.is_empty() => {
            "Select the servers of one side: click them or press their numbers.".to_owned()
        }
        Tool::Part(chosen) => format!("{} | all others", text::servers(chosen)),
        Tool::Cut(None) => "Draw a line across links or around servers, or press two numbers.".to_owned(),
        Tool::Cut(Some(first)) => format!("{first} and …"),
    }
}

/// The toolbar.
pub(super) fn tools((bar, on): &(Bar, Callback<Command>)) -> Html {
    html! {
        <div class={classes!("tools", bar.hint.is_some().then_some("hinted"), bar.link.is_some().then_some("linked"))}>
            <div class="tool-row" role="group" aria-label="Tools">
                { for bar.buttons.iter().map(|(command, refusal)| button(command, *refusal, on)) }
                if bar.waiting != 0 {
                    <small title="Each client sends one request at a time">{ format!("{} queued", bar.waiting) }</small>
                }
            </div>
            if let Some(hint) = &bar.hint {
                <p class="tool-hint" role="status">{ hint }</p>
            }
            if let Some(directions) = bar.link {
                { link_bar(directions, on) }
            }
        </div>
    }
}

fn link_bar(directions: [(ServerId, ServerId, bool); 2], on: &Callback<Command>) -> Html {
    let [(low, high, _), _] = directions;
    let way = |command: stage::Command, (from, to, cut): (ServerId, ServerId, bool)| {
        let sentence = if cut { "is cut. Heal it" } else { "is intact. Cut it" };
        html! {
            <button type="button" data-control={command.control().id} aria-pressed={cut.to_string()}
                title={command.control().name} aria-label={format!("{from} to {to} {sentence}")}
                onclick={click(command, on)}>
                { format!("{from} → {to}") }{ if cut { " ✕" } else { " ✓" } }
            </button>
        }
    };
    html! {
        <div class="tool-row link-bar" role="group" aria-label={format!("Link {low}–{high}")}>
            { way(stage::Command::ToggleForward, directions[0]) }
            { way(stage::Command::ToggleBackward, directions[1]) }
            { button(look::Command::Close, None, on) }
        </div>
    }
}
