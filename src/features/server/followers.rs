//! Shows what a leader knows about each follower's log, and the state of the replication to that follower.

use raft::{Leader, Pace, Progress};

use crate::features::prelude::*;

/// Draws the table of a leader's followers. `local` is the current time on the leader's own clock.
pub(super) fn table(leader: &Leader, local: Time) -> Html {
    html! {
        <table class="followers">
            <thead>
                <tr>
                    <th scope="col"><span class="unseen">{ translated("Follower") }</span></th>
                    <th scope="col" title={translated("What the leader is sending: a probe to find where \
                         the logs differ, a stream of entries, or a snapshot")}>
                        { translated("its log") }
                    </th>
                    <th scope="col" title={translated("nextIndex: the next entry to send")}>{ translated("next") }</th>
                    <th scope="col" title={translated("matchIndex: the highest entry that is known to match")}>{ translated("match") }</th>
                    <th scope="col" title={translated("Messages with entries that await a reply")}>{ translated("in flight") }</th>
                    <th scope="col" title={translated("Time since its last reply")}>{ translated("heard") }</th>
                </tr>
            </thead>
            <tbody>
                for (server, progress) in leader.followers() {
                    { row(server, progress, local) }
                }
            </tbody>
        </table>
    }
}

fn row(server: ServerId, progress: &Progress, local: Time) -> Html {
    let (pace, in_flight) = match &progress.pace {
        // Without pipelining, even a healthy follower stays in the `Probe` state. So the state alone doesn't say whether the follower's log
        // matches, and the indexes have to be compared.
        Pace::Probe { awaiting } => {
            let matches = progress.next_index == progress.match_index.next();
            (
                if matches { translatable("matches") } else { translatable("unknown") },
                u32::from(awaiting.is_some()).to_string(),
            )
        }
        Pace::Replicate { in_flight } => (translatable("matches"), in_flight.len().to_string()),
        Pace::Snapshot { index, offset, .. } => (translatable("too old"), tr!("to {index}, has {offset} B")),
    };
    html! {
        <tr>
            <th scope="row">{ server.to_string() }</th>
            <td>{ translated(pace) }</td>
            <td>{ progress.next_index.0 }</td>
            <td>{ progress.match_index.0 }</td>
            <td>{ in_flight }</td>
            <td>{ text::millis(local.since(progress.heard)) }</td>
        </tr>
    }
}
