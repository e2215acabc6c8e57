//! Citations that say where a rule is stated in the Raft paper or the thesis.

use language::translated;
use scenario::Source;
use yew::prelude::*;

use super::symbols::with_spoken_forms;

/// The extended version of the Raft paper.
pub(crate) const PAPER: &str = "https://raft.github.io/raft.pdf";
const THESIS: &str = "https://github.com/ongardie/dissertation";

/// Renders a citation, such as *§5.4.1 · RequestVote 2*, as a link to the paper or the thesis.
pub(crate) fn source(source: Option<Source>) -> Html {
    let Some(Source { section, rule }) = source else {
        return Html::default();
    };
    let is_thesis = section.starts_with("thesis");
    let (href, title) = if is_thesis {
        (THESIS, translated("Open the thesis"))
    } else {
        (PAPER, translated("Open the Raft paper"))
    };
    // Stop the click here, because the item that contains the link also handles clicks.
    let onclick = |event: MouseEvent| event.stop_propagation();
    html! {
        <a class="source" {href} {title} target="_blank" rel="noopener" {onclick}>{ with_spoken_forms(&[translated(section), translated(rule)].join(" · ")) }</a>
    }
}

/// The section and the rule without a link. Use this in long lists, where keyboard users would have to tab past every link.
pub(crate) fn source_name(source: Option<Source>) -> Html {
    source.map_or_else(Html::default, |Source { section, rule }| {
        html! { <small class="source">{ with_spoken_forms(&[translated(section), translated(rule)].join(" · ")) }</small> }
    })
}
