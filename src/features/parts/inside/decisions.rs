//! The list of a server's latest decisions, with their reasons.

use experiment::{News, is_decision};
use raft::Reason;

use super::command::Command::Visit;
use crate::features::prelude::*;
use crate::features::time;
use crate::ui::with_spoken_forms;

const LATEST: usize = 3;

pub(super) fn list(cx: &ViewContext, server: ServerId, on: &Callback<Command>) -> Html {
    let can_go_back = cx.availability(time::Command::PreviousDecision) != Availability::Hidden;
    let row = |(moment, reason): (Moment, Reason)| {
        let sentence = text::reason(server, reason);
        let words = html! { <><span>{ with_spoken_forms(&tr!("{}.", sentence.headline)) }</span>{ language::gap() }<small>{ with_spoken_forms(&sentence.detail) }</small></> };
        html! {
            <li>
                <time>{ text::seconds(moment.at) }{ " s" }</time>
                if can_go_back && !cx.is_locked(Visit(moment)) {
                    <button type="button" onclick={click(Visit(moment), on)}>{ words }</button>
                } else {
                    <p>{ words }</p>
                }
            </li>
        }
    };
    let refusals = refusals(&cx.player.run, server);
    let others = latest(&cx.player.run, server)
        .into_iter()
        .filter(|(moment, _)| refusals.iter().all(|(refused, _)| refused != moment))
        .collect();
    let section = |title, rows: Vec<(Moment, Reason)>| {
        html! {
            if !rows.is_empty() { <section class="decisions"><h3>{ translated(title) }</h3><ol>{ for rows.into_iter().map(row) }</ol></section> }
        }
    };
    html! { <>{ section(translatable("Candidates that it turned down"), refusals.clone()) }{ section(translatable("Its latest decisions"), others) }</> }
}

/// The server's latest refusal of each candidate, newest first.
fn refusals(run: &Experiment, server: ServerId) -> Vec<(Moment, Reason)> {
    let mut candidates = ServerSet::EMPTY;
    let mut refusals = Vec::new();
    for response in run.recent().responses().iter().rev().filter(|response| response.server == server) {
        let is_refusal =
            matches!(response.reason, Reason::RefusedVote { .. } | Reason::IgnoredCandidate { .. });
        if is_refusal && !candidates.contains(response.asker) {
            candidates = candidates.union(ServerSet::from_iter([response.asker]));
            refusals.push((response.moment, response.reason));
        }
    }
    refusals
}

/// The server's latest decisions, newest first. Of several in one step, the one that the others lead up to or follow from is listed.
fn latest(run: &Experiment, server: ServerId) -> Vec<(Moment, Reason)> {
    let is_incidental = |reason| {
        matches!(reason, Reason::Applied { .. } | Reason::HigherTerm { .. } | Reason::FollowsLeader { .. })
    };
    let mut latest: Vec<(Moment, Reason)> = Vec::new();
    for item in run.feed().latest(false) {
        let News::Explained(moment, by, reason) = item.news else { continue };
        if by != server || !is_decision(&reason) {
            continue;
        }
        if let Some((_, listed)) = latest.last_mut().filter(|(listed_at, _)| *listed_at == moment) {
            if is_incidental(*listed) {
                *listed = reason;
            }
        } else if latest.len() == LATEST {
            break;
        } else {
            latest.push((moment, reason));
        }
    }
    latest
}
