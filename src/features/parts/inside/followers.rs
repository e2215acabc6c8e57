//! Shows what a leader knows about each follower's log, and the state of the replication to that follower.

use raft::{Leader, LogIndex, Pace, Progress};

use crate::features::prelude::*;

/// Draws nextIndex and matchIndex for each follower (Figure 2).
pub(super) fn table(leader: &Leader) -> Html {
    let row = |name: &'static str, index: fn(&Progress) -> LogIndex| {
        html! {
            <tr><th scope="row">{ name }</th>for (_, progress) in leader.followers() { <td>{ index(progress).0 }</td> }</tr>
        }
    };
    html! {
        <section>
            <h3>{ translated("About the others") }</h3>
            <table class="followers">
                <thead><tr><td />for (server, _) in leader.followers() { <th scope="col">{ server.to_string() }</th> }</tr></thead>
                <tbody>{ row("nextIndex", |progress| progress.next_index) }{ row("matchIndex", |progress| progress.match_index) }</tbody>
            </table>
        </section>
    }
}

/// Says what the leader is sending to each follower. `local` is the current time on the leader's own clock.
pub(super) fn replication(leader: &Leader, local: Time) -> Html {
    html! {
        <section>
            <h3>{ translated("followers") }</h3>
            <dl>
                for (server, progress) in leader.followers() {
                    <div><dt>{ server.to_string() }</dt><dd>{ tr!("{}, latest reply {} ago", pace(progress), text::millis(local.since(progress.heard))) }</dd></div>
                }
            </dl>
        </section>
    }
}

fn pace(progress: &Progress) -> String {
    match &progress.pace {
        // Without pipelining, even a healthy follower stays in the `Probe` state. So the state alone doesn't say whether the follower's log
        // matches, and the indexes have to be compared.
        Pace::Probe { .. } if progress.next_index != progress.match_index.next() => tr!("no match yet"),
        Pace::Probe { awaiting } => tr!("{} in flight", u32::from(awaiting.is_some())),
        Pace::Replicate { in_flight } => tr!("{} in flight", in_flight.len()),
        Pace::Snapshot { index, offset, .. } => {
            tr!("has received {offset} bytes of the snapshot of entries 1–{index}")
        }
    }
}
