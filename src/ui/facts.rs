//! Facts with names.

use language::translated;
use yew::prelude::*;

/// A fact.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct CardFact {
    pub(crate) name: &'static str,
    pub(crate) value: String,
    /// Whether the latest step has changed it.
    pub(crate) changed: bool,
}

impl CardFact {
    pub(crate) fn new(name: &'static str, value: impl Into<String>) -> CardFact {
        CardFact { name, value: value.into(), changed: false }
    }
}

/// A list of facts.
pub(crate) fn facts(facts: &[CardFact]) -> Html {
    html! {
        <dl>
            for CardFact { name, value, changed } in facts.iter() {
                <div class={changed.then_some("changed")}><dt>{ translated(name) }</dt><dd>{ value }</dd></div>
            }
        </dl>
    }
}
