//! Assembles the space–time panel from the diagram, the lane names and the controls.

use super::diagram::{Diagram, overlay};
use super::drawing::{Plot, drawing};
use super::{State, words};
use crate::features::prelude::*;
use crate::features::shared::classes::term_class;
use crate::features::shared::context::Slot;
use crate::features::shared::draw::overflow_menu;
use crate::features::shared::pane::Backdrop;
use crate::features::{look, space_time};
use crate::ui::spoken;
use crate::ui::{Drawn, style};

/// The cached parts of the panel: everything that doesn't have to be redrawn when the time cursor moves.
pub(crate) struct SpaceTimeView {
    drawing: Option<Rc<Plot>>,
    controls: Drawn,
    names: Drawn,
    beneath: Drawn,
}

/// Renders the parts of the panel that can be cached while the time cursor moves.
pub(crate) fn view(cx: &FeatureContext<State>, on: &Callback<Command>) -> SpaceTimeView {
    SpaceTimeView {
        drawing: cx.state.diagram().map(|diagram| Rc::new(drawing(cx, diagram))),
        controls: Drawn::new(controls(cx, on)),
        names: Drawn::new(names(cx, on)),
        beneath: Drawn::new(beneath(cx, on)),
    }
}

/// Draws the row of controls below the diagram.
fn controls(cx: &FeatureContext<State>, on: &Callback<Command>) -> Html {
    use space_time::Command::{Earlier, Heartbeats, Later, Save, ShowFields, ToCursor, ZoomIn, ZoomOut};
    let description = Heartbeats.control();
    let onchange = on.reform(|_: Event| Heartbeats.into());
    let item = |command: space_time::Command| {
        let name = command.control().name;
        cx.view.menu_item(command.into(), name, on)
    };
    html! {
        <div class="tool-foot">
            <label>
                <input type="checkbox" data-control={description.id} title={translated(description.about())}
                    checked={!cx.state.hides_routine} {onchange} />
                { translated(description.label) }
            </label>
            { cx.view.visible_buttons([ShowFields], on) }
            <div class="strip-acts">
                { cx.view.visible_buttons([ZoomOut], on) }
                <b>{ text::millis(cx.state.span()) }</b>
                { cx.view.visible_buttons([ZoomIn], on) }
                { overflow_menu([Earlier, Later, ToCursor, Save].map(item)) }
            </div>
        </div>
    }
}

/// Draws the name of each lane. A server's name is a button that selects the server.
fn names(cx: &FeatureContext<State>, on: &Callback<Command>) -> Html {
    let layout = cx.state.layout(cx.player.world());
    let at = |lane: usize| style(format!("top:{}px", (layout.y(lane) - 14.0).round() as i64));
    let state_of = |host: &Host| translated(if host.is_paused() { "paused" } else { host.status().name() });
    let hosts = cx.player.world().hosts();
    html! {
        <div class="lane-names">
            for (lane, host) in hosts.iter().enumerate() {
                <button type="button" class={classes!("plain", term_class(host.term()))} ~style={at(lane)}
                    aria-pressed={(cx.player.selected_server() == Some(host.id())).to_string()}
                    aria-label={tr!("Select {}, {}, term {}", host.id(), state_of(host), host.term())}
                    onclick={click(look::Command::Select(host.id()), on)}>
                    { host.id().to_string() }<i>{ if host.is_paused() { "‖" } else { text::sign(host.status()) } }</i>
                </button>
            }
            <span ~style={at(hosts.len())}>{ translated("clients") }</span>
        </div>
    }
}

/// Draws what is below the diagram: the list of causes and effects, and a description of the visible events for screen readers.
fn beneath(cx: &FeatureContext<State>, on: &Callback<Command>) -> Html {
    let list = if cx.player.is_playing() { Vec::new() } else { words::list(cx) };
    html! {
        <>
            { cx.view.slot(Slot::Causes, on) }
            <ol class="unseen" aria-label={translated("Events in the visible range")} data-show="strip-list">
                for line in &list {
                    <li>{ spoken(line) }</li>
                }
                if list.is_empty() {
                    <li>{ translated("Pause to get a description of the events.") }</li>
                }
            </ol>
        </>
    }
}

impl Backdrop for SpaceTimeView {
    fn fits(&self, cx: &ViewContext) -> bool {
        let state = cx.for_feature::<State>().state;
        self.drawing.as_ref().is_some_and(|drawing| {
            let is_known = cx.player.is_playing()
                || state.diagram().is_some_and(|diagram| diagram.version() == drawing.version);
            let covers = drawing.from <= state.from && state.until() <= drawing.until;
            is_known && covers && drawing.layout == state.layout(cx.player.world())
        })
    }

    fn show(&self, cx: &ViewContext, on: &Callback<Command>) -> Html {
        let cx = cx.for_feature::<State>();
        let (from, layout) = (cx.state.from, cx.state.layout(cx.player.world()));
        let words = AttrValue::from(words::pointed(&cx));
        let note = self.drawing.as_ref().map_or("", |drawing| &drawing.note);
        html! {
            <div key="space-time" role="group" class={classes!("space-time", cx.player.is_playing().then_some("scrolls"))} aria-label={translated("Space–time diagram")}>
                <div class="strip" ~style={style(format!("min-height:{}px", layout.min_height() as i64))}>
                    { self.names.show("names") }
                    <Diagram drawing={self.drawing.clone()} {from} {layout} words={&words} overlay={overlay(&cx)} {on} />
                </div>
                <p class="strip-words" aria-hidden="true">{ if words.is_empty() { note } else { words.as_str() } }</p>
                { self.beneath.show("beneath") }
                { self.controls.show("controls") }
            </div>
        }
    }
}
