//! The toolbar that belongs to the picture of the cluster, with the controls for the network and for the selected network link.

use crate::features::prelude::*;
use crate::features::shared::availability::CheckedCommand;
use crate::features::stage::{State, Tool};
use crate::features::{look, stage};
use crate::ui::memo;

#[derive(Clone, PartialEq)]
struct Bar {
    /// The buttons. A disabled button comes with the reason why it is disabled.
    buttons: Vec<CheckedCommand>,
    /// How to use the selected tool.
    hint: Option<String>,
    /// The two directions of the chosen link, each as (sender, receiver, is cut). The direction from the lower server ID comes first.
    link: Option<[(ServerId, ServerId, bool); 2]>,
    /// The number of the visitor's requests that are queued.
    waiting: usize,
    /// Additional buttons that the caller puts in the same row.
    named: Option<Html>,
    /// Whether the toolbar is temporary, and appears only while a tool or a network link is selected. A temporary toolbar is drawn on top
    /// of other buttons, so that the layout doesn't shift.
    is_passing: bool,
}

/// Draws the toolbar. If `offers_tools` is false, the toolbar has only the buttons of the active tool and the extra buttons in `named`.
/// During a lesson's task, the toolbar offers only the tools that the task needs.
pub(crate) fn toolbar(
    cx: &FeatureContext<State>,
    offers_tools: bool,
    named: Option<Html>,
    on: &Callback<Command>,
) -> Html {
    use stage::Command::{CancelTool, Choose, Cut, HealAll, Part, Send};
    let task = cx.view.controls_of_task();
    let needs = |command: stage::Command| {
        offers_tools && task.as_ref().is_none_or(|ids| ids.contains(&command.control().id))
    };
    let (cuts, parts) = (needs(Cut), needs(Part));
    let tools = [
        (Send, offers_tools && task.is_none()),
        (Cut, cuts),
        (Choose, parts),
        (Part, true),
        (CancelTool, true),
        (HealAll, cuts || parts || needs(HealAll)),
    ];
    let all = tools.into_iter().filter_map(|(command, is_wanted)| is_wanted.then_some(command));
    let world = cx.player.world();
    let client = world.clients().iter().find(|client| client.id() == cx.player.request.client);
    let link = cx.state.link.filter(|(_, high)| world.host(*high).is_some());
    let bar = Bar {
        buttons: all.filter_map(|command| cx.view.checked_if_visible(command)).collect(),
        hint: cx.state.tool.map(hint),
        waiting: client.map_or(0, sim::Client::waiting),
        link: link.map(|(low, high)| {
            [(low, high), (high, low)].map(|(from, to)| (from, to, world.link(from, to).cut))
        }),
        is_passing: !offers_tools && named.is_none(),
        named,
    };
    if bar.buttons.is_empty() && bar.link.is_none() && bar.named.is_none() {
        Html::default()
    } else {
        memo(draw, (bar, on.clone()))
    }
}

fn hint(tool: Tool) -> String {
    match tool {
        Tool::Partition(chosen) if chosen.is_empty() => {
            tr!("Select the servers of one side: click them or press their numbers.")
        }
        Tool::Partition(chosen) => tr!("{} | all others", text::servers(chosen)),
        Tool::Cut(None) => tr!("Draw a line across links or around servers, or press two numbers."),
        Tool::Cut(Some(first)) => tr!("{first} and …"),
    }
}

fn draw((bar, on): &(Bar, Callback<Command>)) -> Html {
    html! {
        <div class={classes!("tools", bar.is_passing.then_some("passing"))}>
            <div class="tool-row" role="group" aria-label={translated("Tools")}>
                { for bar.buttons.iter().map(|(command, refusal)| button(command, *refusal, on)) }
                { bar.named.clone() }
                if bar.waiting != 0 {
                    <small title={translated("Each client sends one request at a time")}>{ tr!("{} queued", bar.waiting) }</small>
                }
            </div>
            if let Some(hint) = &bar.hint {
                <p class="tool-hint" data-say="">{ hint }</p>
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
        let label =
            if cut { tr!("{from} to {to} is cut. Heal it") } else { tr!("{from} to {to} is intact. Cut it") };
        html! {
            <button type="button" data-control={command.control().id} aria-pressed={cut.to_string()}
                title={translated(command.control().name)} aria-label={label}
                onclick={click(command, on)}>
                { format!("{from} → {to}") }{ if cut { " ✕" } else { " ✓" } }
            </button>
        }
    };
    html! {
        <div class="tool-row link-bar" role="group" aria-label={tr!("Link {low}–{high}")}>
            { way(stage::Command::ToggleForward, directions[0]) }
            { way(stage::Command::ToggleBackward, directions[1]) }
            { button(look::Command::Close, None, on) }
        </div>
    }
}
