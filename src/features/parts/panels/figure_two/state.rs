//! The *State* box of Figure 2, with the values of a server.

use player::variables::{Change, Value, Variable};

use crate::features::prelude::*;
use crate::ui::CardFact;

/// The variables on disk and the variables in memory, each group with its heading.
pub(super) type Groups = [(&'static str, Vec<CardFact>); 2];

/// The placeholder for a variable that the server doesn't currently have.
const NONE: &str = "–";

/// The variables of a server. A value that changed in the latest step is shown as *3 → 4*.
pub(super) fn groups(host: &Host, before: Option<&Host>) -> Groups {
    let fact = |name, variable| {
        let (value, changed) = value(variable, host, before);
        CardFact { name, value, changed }
    };
    [
        (
            translatable("On disk"),
            vec![fact("currentTerm", Variable::CurrentTerm), fact("votedFor", Variable::VotedFor)],
        ),
        (
            translatable("In memory"),
            vec![fact("commitIndex", Variable::CommitIndex), fact("lastApplied", Variable::LastApplied)],
        ),
    ]
}

/// The value of a variable as text, and whether the latest step changed it.
fn value(variable: Variable, host: &Host, before: Option<&Host>) -> (String, bool) {
    match before.and_then(|before| Change::of(variable, before, host)) {
        Some(change) => (change.words(), true),
        None => (variable.of(host).map_or(NONE.to_owned(), Value::words), false),
    }
}

/// Draws the table of a leader's `nextIndex` and `matchIndex` for each follower. Returns `None` if there are no followers to list.
pub(super) fn followers(host: &Host, before: Option<&Host>) -> Option<Html> {
    let cell = |variable| {
        let (value, changed) = value(variable, host, before);
        html! { <td class={changed.then_some("changed")}><span>{ value }</span></td> }
    };
    let is_follower = |server: &ServerId| Variable::NextIndex(*server).of(host).is_some();
    let followers: Vec<ServerId> = host.membership().all().iter().filter(is_follower).collect();
    (!followers.is_empty()).then(|| {
        html! {
            <table>
                <thead>
                    <tr><th scope="col"><span class="unseen">{ translated("Server") }</span></th><th scope="col">{ "nextIndex" }</th><th scope="col">{ "matchIndex" }</th></tr>
                </thead>
                <tbody>
                    for server in followers {
                        <tr><th scope="row">{ server.to_string() }</th>{ cell(Variable::NextIndex(server)) }{ cell(Variable::MatchIndex(server)) }</tr>
                    }
                </tbody>
            </table>
        }
    })
}

/// Like `groups`, but lists only the names of the server's variables and leaves their values blank.
pub(super) fn without_values(host: &Host) -> Groups {
    groups(host, None)
        .map(|(name, facts)| (name, facts.iter().map(|fact| CardFact::new(fact.name, "")).collect()))
}
