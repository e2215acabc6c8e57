//! Renders the pictures from `crates/incident` in the page's theme colors.

use incident::{Incident, Millis, Paint, SvgNode, Window};
use yew::virtual_dom::{AttributeOrProperty, VTag};

use crate::features::incidents;
use crate::features::prelude::*;
use crate::ui::use_width;

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub(super) incident: Rc<Incident>,
    pub(super) window: Window,
    pub(super) moment: Millis,
    pub(super) chosen: Option<usize>,
    pub(super) on: Callback<Command>,
}

/// The timeline with one lane per server. It fills the available width.
#[component]
pub(super) fn Lanes(Props { incident, window, moment, chosen, on }: &Props) -> Html {
    let node = use_node_ref();
    let width = use_width(&node, 800).max(200) as i64;
    html! {
        <div class="incident-lanes" ref={node} role="img"
            aria-label="One lane per server. Use the buttons below to step through the events.">
            { element(incident.lanes(*window, width, *moment), *chosen, on) }
        </div>
    }
}

/// Converts an SVG node to HTML. If the node shows an event on the timeline (`node.episode`), a click selects that event.
pub(super) fn element(node: SvgNode, chosen: Option<usize>, on: &Callback<Command>) -> Html {
    let mut tag = VTag::new(node.tag);
    let paints = node
        .paints
        .into_iter()
        .map(|(name, Paint(property, value))| (name, format!("var({property}, {value})")));
    let attributes = tag.attributes.get_mut_index_map();
    for (name, value) in node.attributes.into_iter().chain(paints) {
        attributes.insert(name.into(), AttributeOrProperty::Attribute(value.into()));
    }
    let text = (!node.text.is_empty()).then(|| Html::from(node.text));
    let children = text.into_iter().chain(node.children.into_iter().map(|child| element(child, chosen, on)));
    if let Some(index) = node.episode {
        let class = (chosen == Some(index)).then_some("chosen");
        return html! { <g {class} data-episode={index.to_string()} onclick={click(incidents::Command::SelectEpisode(index), on)}>{ for children }</g> };
    }
    tag.add_children(children);
    tag.into()
}
