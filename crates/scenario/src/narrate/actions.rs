//! Text about actions: what a visitor or a scenario does to the cluster.

use language::{tr, translatable, translated, translated_with};
use raft::{ServerId, ServerSet};
use sim::{
    Action, ClusterAction, LinkAction, Links, MessageAction, MessageId, Permille, ServerAction, Setting,
};

use super::settings::{self, percent, span};
use super::words::{client_name, client_subject, list, millis, operation_phrase};
use super::{Sentence, interception, membership, plain};
use crate::servers::{NO_MAJORITY, OperandValue, Verb};

pub(super) fn describe(action: &Action) -> Sentence {
    let (server, headline, detail) = match action {
        Action::Cluster(ClusterAction::Intercept(pattern, how)) => {
            return interception::begins(*pattern, *how);
        }
        Action::Cluster(ClusterAction::StopIntercepting(pattern)) => return interception::ends(*pattern),
        Action::Cluster(ClusterAction::Request { client, via, operation }) => {
            let request = tr!("New request for {}: {}", client_name(*client), operation_phrase(*operation));
            let headline = match via {
                Some(server) => tr!("{request}, via {server}"),
                None => request,
            };
            return Sentence { server: *via, ..plain(headline, "") };
        }
        Action::Set(Setting::ApplyTime(Some(time)))
        | Action::Server(_, ServerAction::Set(Setting::ApplyTime(Some(time)))) => {
            let server = if let Action::Server(server, _) = action { Some(*server) } else { None };
            let time = millis(*time);
            (
                server,
                match server {
                    Some(server) => tr!("{server}'s state machine now takes {time} for an entry"),
                    None => tr!("Each state machine now takes {time} for an entry"),
                },
                translatable(
                    "Entries are committed as fast as before, but answers and reads wait until they are applied. Clients that ask again make the queue longer.",
                ),
            )
        }
        Action::Server(server, action) => {
            let (headline, detail) = of_server(*server, action);
            (Some(*server), headline, detail)
        }
        Action::Set(setting) => (None, settings::headline(*setting), ""),
        Action::Links(links, action) => (None, of_links(*links, *action), ""),
        Action::Message(id, action) => {
            let (headline, detail) = fate(*id, *action);
            (None, headline, detail)
        }
        Action::Cluster(ClusterAction::Partition(groups)) => (None, partition(groups), ""),
        Action::Cluster(ClusterAction::ChangeMembership { change, .. }) => {
            (None, tr!("Membership change requested: {}", membership::requested_change(*change)), "")
        }
        Action::Cluster(ClusterAction::TransferLeadership { to, .. }) => {
            (Some(*to), tr!("Leadership transfer to {to} requested"), "")
        }
        Action::Cluster(ClusterAction::ForceNewCluster(voters)) => {
            (None, tr!("{} are forced to start a new cluster", list(*voters)), NO_MAJORITY)
        }
        Action::Cluster(ClusterAction::Restore(voters)) => {
            (None, tr!("{} start a new cluster from the backup", list(*voters)), NO_MAJORITY)
        }
        Action::Cluster(ClusterAction::SpreadTimers) => {
            (None, tr!("The election timers will expire one after the other"), "")
        }
        Action::Cluster(ClusterAction::LineUpTimers) => (
            None,
            tr!("All election timers will expire at the same time"),
            translatable("A heartbeat from a leader would restart them."),
        ),
        Action::Cluster(ClusterAction::FollowRaft) => (
            None,
            tr!("From here on, the servers follow Raft"),
            translatable("They keep their terms, votes and logs, and the messages in flight."),
        ),
        Action::Cluster(ClusterAction::GiveUp(client)) => {
            (None, tr!("{} gives up its request", client_subject(*client)), "")
        }
    };
    Sentence { server, ..plain(headline, translated(detail)) }
}

/// The headline and the detail for an action on a server.
fn of_server(server: ServerId, action: &ServerAction) -> (String, &'static str) {
    if let Some((Verb { sentence: [does, detail], .. }, value)) = Verb::of(action) {
        let value = match value {
            OperandValue::None => String::new(),
            OperandValue::Duration(length) => millis(length),
            OperandValue::Entry(None) => tr!("its last entry"),
            OperandValue::Entry(Some(index)) => tr!("entry {index}"),
        };
        return (translated_with(does, &[&server, &value]), detail);
    }
    match *action {
        ServerAction::SetDiskLatency(time) => {
            (tr!("{server}'s disk now takes {} for a write", span(time)), "")
        }
        ServerAction::SetClock(rate) => {
            (tr!("{server}'s clock now runs at {} of the true speed", percent(rate.get().into())), "")
        }
        ServerAction::Set(setting) => (tr!("{} for {server} only", settings::headline(setting)), ""),
        // Only `SetState` is left, because every other action has a verb.
        _ => (
            tr!("{server}'s state is set by hand"),
            translatable("Its term, vote and log were entered by hand, not produced by Raft."),
        ),
    }
}

/// The headline for an action on links: *The link from S1 to S2 is cut*.
fn of_links(Links { from, to, both_ways }: Links, action: LinkAction) -> String {
    let whom = if to == Links::ALL.to { tr!("the others") } else { list(to) };
    let who = list(from);
    let ends = if both_ways { tr!("between {who} and {whom}") } else { tr!("from {who} to {whom}") };
    let is_one = from.len() == 1 && to.len() == 1;
    let messages =
        if from == Links::ALL.from && from == to { tr!("Messages") } else { tr!("Messages {ends}") };
    let chance = |share: Permille| percent(share.get().into());
    match action {
        LinkAction::Cut if from == to => tr!("All links are cut"),
        LinkAction::Heal if from == to => tr!("All links are healed"),
        LinkAction::Cut if is_one => tr!("The link {ends} is cut"),
        LinkAction::Heal if is_one => tr!("The link {ends} is healed"),
        LinkAction::Cut => tr!("The links {ends} are cut"),
        LinkAction::Heal => tr!("The links {ends} are healed"),
        LinkAction::SetLatency(time) => tr!("{messages} now take {}", span(time)),
        LinkAction::SetLoss(share) => tr!("{messages} are now lost {} of the time", chance(share)),
        LinkAction::SetDuplication(share) => {
            tr!("{messages} are now duplicated {} of the time", chance(share))
        }
        LinkAction::SetReordering(share) => tr!("{messages} are now reordered {} of the time", chance(share)),
    }
}

/// The headline and the detail for an action on a message.
fn fate(MessageId(id): MessageId, action: MessageAction) -> (String, &'static str) {
    match action {
        MessageAction::Drop => (tr!("Message {id} is dropped"), translatable("It will never arrive.")),
        MessageAction::Hold => (tr!("Message {id} is held"), translatable("It waits until it is released.")),
        MessageAction::Release => (tr!("Message {id} is released"), ""),
        MessageAction::Delay(length) => (tr!("Message {id} arrives {} later", millis(length)), ""),
        MessageAction::Duplicate => (tr!("Message {id} is duplicated"), ""),
        MessageAction::Deliver => (tr!("Message {id} arrives now"), ""),
    }
}

/// The headline for a partition: *The network is partitioned: S1 and S2 | the others*. The words *the others* are only added if
/// there is a single group, because several groups usually include all servers.
fn partition(groups: &[ServerSet]) -> String {
    let mut groups: Vec<String> = groups.iter().map(|group| list(*group)).collect();
    if groups.len() == 1 {
        groups.push(tr!("the others"));
    }
    tr!("The network is partitioned: {}", groups.join(" | "))
}

#[cfg(test)]
mod tests {
    use super::*;
    use raft::{Change, Duration};
    use sim::{ClockRate, Span};

    #[test]
    fn a_changed_setting_is_a_sentence_with_the_new_value() {
        let check = |action: Action, expected: &str| assert_eq!(describe(&action).headline, expected);
        let on_s2 = |action| Action::Server(ServerId::new(2), action);
        let from_s1 = Links { from: ServerSet::first(1), ..Links::ALL };
        let latency = Span { min: Duration::from_micros(500), max: Duration::from_millis(20) };
        check(Action::Links(Links::ALL, LinkAction::SetLatency(latency)), "Messages now take 0.5–20 ms");
        check(
            Action::Links(from_s1, LinkAction::SetLoss(Permille::new(25).unwrap())),
            "Messages from S1 to the others are now lost 2.5% of the time",
        );
        check(
            Action::Links(Links::ALL, LinkAction::SetLoss(Permille::ZERO)),
            "Messages are now lost 0% of the time",
        );
        check(
            on_s2(ServerAction::SetDiskLatency(Span::millis(100, 100))),
            "S2's disk now takes 100 ms for a write",
        );
        check(
            on_s2(ServerAction::SetClock(ClockRate::MAX)),
            "S2's clock now runs at 1000% of the true speed",
        );
        check(
            on_s2(ServerAction::Set(Setting::PreVote(true))),
            "The pre-vote option is switched on for S2 only",
        );
        check(Action::Set(Setting::MaxBatch(3)), "The max-batch option is now 3");
        check(
            Action::Set(Setting::LoadInterval(Some(Duration::from_millis(20)))),
            "A client now sends a request every 20 ms",
        );
    }

    #[test]
    fn actions_are_narrated() {
        let set = |numbers: &[u8]| numbers.iter().map(|number| ServerId::new(*number)).collect::<ServerSet>();
        let check = |action: Action, expected: &str| assert_eq!(describe(&action).headline, expected);
        let links = |from: &[u8], to: ServerSet, both_ways| Links { from: set(from), to, both_ways };
        let cut = |links| Action::Links(links, LinkAction::Cut);
        check(cut(links(&[3], set(&[4]), true)), "The link between S3 and S4 is cut");
        check(cut(links(&[3], set(&[4]), false)), "The link from S3 to S4 is cut");
        check(cut(links(&[1], Links::ALL.to, true)), "The links between S1 and the others are cut");
        check(Action::Links(Links::ALL, LinkAction::Heal), "All links are healed");
        let partition = |groups| Action::Cluster(ClusterAction::Partition(groups));
        check(partition(vec![set(&[1, 2])]), "The network is partitioned: S1 and S2 | the others");
        check(partition(vec![set(&[1, 2]), set(&[3])]), "The network is partitioned: S1 and S2 | S3");
        let message = |action| Action::Message(MessageId(7), action);
        check(message(MessageAction::Hold), "Message 7 is held");
        check(message(MessageAction::Delay(Duration::from_millis(20))), "Message 7 arrives 20 ms later");
        let change = Change::Replace(set(&[2, 3]));
        check(
            Action::Cluster(ClusterAction::ChangeMembership { via: None, change }),
            "Membership change requested: change the voters to S2 and S3",
        );
    }
}
