//! Facts with names.

use yew::prelude::*;

/// A fact.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Detail {
    pub(crate) name: &'static str,
    pub(crate) value: String,
    /// Whether the latest step has changed it.
    pub(crate) changed: bool,
}

impl Detail {
    pub(crate) fn new(name: &'static str, value: impl Into<String>) -> Detail {
        Detail { name, value: value.into(), changed: false }
    }
}

/// A list of facts.
pub(crate) fn facts(facts: &[Detail]) -> Html {
    html! {
        <dl>
            for Detail { name, value, changed } in facts.iter() {
                <div class={changed.then_some("changed")}><dt>{ *name }</dt><dd>{ value }</dd></div>
            }
        </dl>
    }
}
