//! Text that describes actions themselves, without their consequences.

use language::tr;
use raft::ServerSet;
use sim::{Action, ClusterAction, EventKind, LinkAction, Links, ServerAction, Setting, SettingUnit};

use super::Words;
use crate::text::{duration, servers};

/// The sentence for an action, whoever did it.
pub(super) fn what_happened(action: &Action) -> String {
    Words::of_event(EventKind::Acted(action.clone())).headline
}

/// The name of the setting that an action changes, if it changes one.
pub(super) fn setting_of(action: &Action) -> Option<String> {
    let option = |setting: &Setting| match (setting, setting.parts()) {
        (Setting::Flaw(flaw, _), _) => tr!("the flaw {}", flaw.name()),
        (_, Some((kind, _))) => tr!("the {} option", kind.description().name),
        (_, None) => tr!("an option"),
    };
    Some(match action {
        Action::Links(_, LinkAction::SetLatency(_)) => tr!("the latency of messages"),
        Action::Links(_, LinkAction::SetLoss(_)) => tr!("how many messages are lost"),
        Action::Links(_, LinkAction::SetDuplication(_)) => tr!("how many messages are duplicated"),
        Action::Links(_, LinkAction::SetReordering(_)) => tr!("how many messages are reordered"),
        Action::Server(server, ServerAction::SetDiskLatency(_)) => tr!("the speed of {server}'s disk"),
        Action::Server(server, ServerAction::SetClock(_)) => tr!("the speed of {server}'s clock"),
        Action::Server(server, ServerAction::Set(setting)) => tr!("{} on {server} only", option(setting)),
        Action::Set(setting) => option(setting),
        _ => return None,
    })
}

/// The sentence for one of the visitor's actions.
pub(super) fn you_did(action: &Action) -> String {
    let sentence = match action {
        Action::Server(server, action) => match action {
            ServerAction::Crash | ServerAction::CrashSynced => Some(tr!("You crashed {server}.")),
            ServerAction::Restart => Some(tr!("You restarted {server}.")),
            ServerAction::TimeOut => Some(tr!("You made {server} time out.")),
            ServerAction::Pause => Some(tr!("You paused {server}.")),
            ServerAction::Resume => Some(tr!("You resumed {server}.")),
            ServerAction::WipeDisk => Some(tr!("You wiped {server}'s disk.")),
            ServerAction::Compact => Some(tr!("You made {server} compact its log.")),
            ServerAction::Resign => Some(tr!("You made {server} resign.")),
            _ => None,
        },
        Action::Links(links, LinkAction::Cut) => Some(tr!("You cut {}.", name_of(*links))),
        Action::Links(links, LinkAction::Heal) => Some(tr!("You healed {}.", name_of(*links))),
        Action::Cluster(ClusterAction::Partition(sides)) => Some(match sides[..] {
            [side] => tr!("You split {} from the others.", servers(side)),
            _ => tr!(
                "You split the network: {}.",
                sides.iter().map(|side| servers(*side)).collect::<Vec<_>>().join(language::translated("; "))
            ),
        }),
        Action::Cluster(ClusterAction::Request { operation, via, .. }) => {
            let request = crate::text::operation(*operation);
            Some(match via {
                Some(server) => tr!("You sent {server} the request {request}."),
                None => tr!("You sent the request {}.", request),
            })
        }
        Action::Cluster(ClusterAction::LineUpTimers) => Some(tr!("You aligned the election timers.")),
        Action::Cluster(ClusterAction::SpreadTimers) => Some(tr!("You spread out the election timers.")),
        Action::Cluster(ClusterAction::TransferLeadership { to, .. }) => {
            Some(tr!("You asked the leader to hand over to {to}."))
        }
        Action::Cluster(ClusterAction::GiveUp(_)) => Some(tr!("You made a client give up.")),
        Action::Cluster(ClusterAction::ChangeMembership { change, .. }) => {
            Some(tr!("You asked the leader to {}.", scenario::requested_change(*change)))
        }
        Action::Set(Setting::LoadInterval(Some(interval))) => {
            Some(tr!("You made a client send a request every {}.", duration(*interval)))
        }
        Action::Set(Setting::LoadInterval(None)) => Some(tr!("You stopped the automatic requests.")),
        Action::Set(setting) => switched(*setting),
        _ => None,
    };
    let of_setting = || Some(tr!("You changed {}.", setting_of(action)?));
    sentence.or_else(of_setting).unwrap_or_else(|| tr!("You did this: {}", what_happened(action)))
}

fn switched(setting: Setting) -> Option<String> {
    let (name, is_on) = match setting {
        Setting::Flaw(flaw, is_on) => (tr!("the flaw {}", flaw.name()), is_on),
        _ => {
            let (kind, value) = setting.parts()?;
            let option = Some(kind.description()).filter(|option| option.unit == SettingUnit::Switch)?;
            (tr!("the {} option", option.name), value.is_some())
        }
    };
    Some(if is_on { tr!("You switched on {name}.") } else { tr!("You switched off {name}.") })
}

/// Names a set of links so that it can be the object of a sentence, as in *the link S1–S2*.
fn name_of(Links { from, to, both_ways }: Links) -> String {
    let name = |ends: ServerSet| if ends == Links::ALL.to { tr!("the others") } else { servers(ends) };
    let is_one = from.len() == 1 && to.len() == 1;
    if from == Links::ALL.from && to == Links::ALL.to {
        tr!("all links")
    } else if is_one && both_ways {
        tr!("the link {}–{}", name(from), name(to))
    } else if is_one {
        tr!("the link from {} to {}", name(from), name(to))
    } else if both_ways {
        tr!("the links between {} and {}", name(from), name(to))
    } else {
        tr!("the links from {} to {}", name(from), name(to))
    }
}
