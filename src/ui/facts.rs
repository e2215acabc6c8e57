//! Lists of named values, as shown in cards.

use language::translated;
use yew::prelude::*;

/// A named value in a card.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct CardFact {
    pub(crate) name: &'static str,
    pub(crate) value: String,
    /// Whether the latest step changed the value.
    pub(crate) changed: bool,
}

impl CardFact {
    pub(crate) fn new(name: &'static str, value: impl Into<String>) -> CardFact {
        CardFact { name, value: value.into(), changed: false }
    }
}

/// Renders the facts as a description list.
pub(crate) fn facts(facts: &[CardFact]) -> Html {
    html! {
        <dl>
            for CardFact { name, value, changed } in facts.iter() {
                <div class={changed.then_some("changed")}><dt>{ translated(name) }</dt><dd>{ value }</dd></div>
            }
        </dl>
    }
}
