//! The labels above the bands of the timeline.

use sim::{Action, ClusterAction, LinkAction, ServerAction};

use crate::features::prelude::*;

/// A label.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct MarkLabel {
    pub(super) words: String,
    pub(super) rank: Rank,
}

/// Which labels get room first.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Rank {
    Fault,
    Win,
    Request,
}

/// The label of one of the visitor's actions.
pub(super) fn of_action(action: &Action) -> Option<MarkLabel> {
    let words = match *action {
        Action::Cluster(ClusterAction::Request { operation, .. }) => {
            return Some(MarkLabel { words: text::operation(operation), rank: Rank::Request });
        }
        Action::Server(server, ServerAction::Crash | ServerAction::CrashSynced) => tr!("You crash {server}"),
        Action::Server(server, ServerAction::Restart) => tr!("You restart {server}"),
        Action::Server(server, ServerAction::TimeOut) => tr!("You time out {server}"),
        Action::Server(server, ServerAction::Pause) => tr!("You pause {server}"),
        Action::Cluster(ClusterAction::Partition(_)) => tr!("You split"),
        Action::Links(_, LinkAction::Cut) => tr!("You cut"),
        Action::Links(_, LinkAction::Heal) => tr!("You heal"),
        _ => return None,
    };
    Some(MarkLabel { words, rank: Rank::Fault })
}
