//! A row under the logs, which says in each column whether a follower has the leader's entry (§5.3).

use raft::LogIndex;
use scenario::Symbol;

use super::cells::by_form;
use super::columns::Column;
use super::fit::Layout;
use crate::features::prelude::*;

/// The row that the scenario statement `show matches` adds below the logs.
#[derive(PartialEq, Eq, Debug)]
pub(crate) struct Matches {
    follower: ServerId,
    /// For each column, a word for the wide forms, a sign for the others, and whether the follower's entry differs from the leader's.
    cells: Vec<(String, &'static str, bool)>,
}

/// Compares one follower's log with the leader's. If the reader acts as a follower, that follower is used. Otherwise, followers whose
/// entries differ from the leader's are preferred.
pub(super) fn matches(player: &Player, columns: &[Column]) -> Option<Matches> {
    if !player.shows(Symbol::Matches) {
        return None;
    }
    let world = player.world();
    let leader = world.host(world.leader()?)?;
    let cell = |host: &Host, column: &Column| {
        let term = |host: &Host| host.log().entry(LogIndex(column.to)).map(|entry| entry.term);
        match (term(leader), term(host)) {
            (Some(_), None) if host.log().last_index().0 < column.to => (tr!("missing"), "–", false),
            (None, _) | (_, None) => (String::new(), "", false),
            (theirs, own) if theirs != own => (tr!("differs"), "✕", true),
            _ if columns.len() <= 3 => (tr!("matches {}", leader.id()), "✓", false),
            _ => (tr!("matches"), "✓", false),
        }
    };
    let agrees = |host: &Host| columns.iter().all(|column| !cell(host, column).2);
    let followers = world.hosts().iter().filter(|host| host.id() != leader.id());
    let named = player.named().servers;
    let follower = followers
        .min_by_key(|host| (player.you() != Some(host.id()), agrees(host), !named.contains(host.id())))?;
    Some(Matches {
        follower: follower.id(),
        cells: columns.iter().map(|column| cell(follower, column)).collect(),
    })
}

impl Matches {
    pub(super) fn draw(&self, layout: &Layout) -> Html {
        html! {
            <tfoot><tr>
                <th scope="row">{ self.follower.to_string() }</th>
                for (words, sign, differs) in &self.cells {
                    <td class={differs.then_some("marked")}>{ by_form(words, sign, layout) }</td>
                }
            </tr></tfoot>
        }
    }
}
