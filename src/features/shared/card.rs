//! The card of a server or a message.

use raft::Term;

use super::classes::term_class;
use crate::features::prelude::*;
use crate::ui::{CardFact, facts};

/// A card with a heading in the color of a term, the most common actions beside it, others below, and the details.
pub(crate) fn card(
    name: &str,
    subtitle: &str,
    term: Term,
    actions: Html,
    more: Html,
    details: Option<Html>,
    close: Html,
) -> Html {
    html! {
        <div role="group" class={classes!("card", term_class(term))} aria-label={tr!("{name}, {subtitle}")}>
            <div class="card-top">
                <h2>{ name }<span>{ subtitle }</span></h2>
                <div class="acts">{ actions }</div>
                { close }
            </div>
            { more }
            if let Some(details) = details {
                <div class="holds" tabindex="0" role="group" aria-label={translated("Details")}>{ details }</div>
            }
        </div>
    }
}

/// A group of facts in a card.
pub(crate) fn section(title: &'static str, list: &[CardFact]) -> Html {
    html! {
        <section>
            if !title.is_empty() {
                <h3>{ translated(title) }</h3>
            }
            { facts(list) }
        </section>
    }
}
