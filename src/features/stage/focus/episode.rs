//! Chooses the labels and messages that illustrate the headline above the picture. The headline describes one episode of the run, such as
//! an election or a client's request.

use player::account::{
    Account, Delivery, Effect, Election, ElectionOutcome, Episode, Hindrance, Kind, Obstacle, Outlook, Round,
};
use player::traffic::is_routine;
use raft::{Body, Role};
use sim::{MessageId, Packet, Status};

use super::{StageFocus, counters, messages};
use crate::features::prelude::*;
use crate::features::stage::inputs::{StageInputs, visible};
use crate::features::stage::label::{Anchor, Label, Tone};

pub(super) fn focus(inputs: StageInputs<'_>) -> StageFocus {
    let is_shown_branch = inputs.run.branch().id() == inputs.player.run.branch().id();
    let subject = if is_shown_branch {
        inputs.player.subject()
    } else {
        Account::of(inputs.run).and_then(Account::subject)
    };
    let Some(episode) = subject else { return StageFocus::default() };
    let world = inputs.run.world();
    let outlook = episode.outlook(inputs.run);
    let mut flights = visible(inputs);
    flights.retain(|(id, flight)| episode.is_open() && owns(episode, *id, &flight.packet, world));
    let mut labels = match episode.election() {
        Some(election) => of_election(election, &outlook, inputs),
        // Outside of elections, the messages need their own labels, because there is no vote counter to explain them.
        None => {
            let in_flight = flights.iter().map(|(id, flight)| messages::in_flight(*id, flight, inputs));
            outlook
                .hindrances
                .iter()
                .filter_map(hindrance)
                .chain(outcome(episode, inputs.run))
                .chain(in_flight)
                .collect()
        }
    };
    // A crashed server gets no label, although the headline may still describe what the server did before it crashed.
    labels.retain(|label| !matches!(label.anchor, Anchor::Server(server) if world.server(server).is_none()));
    let lacks_links = |hindrance: &Hindrance| matches!(hindrance.obstacle, Obstacle::TooFew { .. });
    StageFocus {
        messages: flights.iter().map(|(id, _)| *id).collect(),
        labels,
        is_about_reach: outlook.is_blocked()
            && outlook.hindrances.iter().any(lacks_links)
            && has_single_cuts(world),
        ..StageFocus::default()
    }
}

/// Whether any link is cut, apart from the links between the sides of a partition. If not, the drawing of the partition already shows which
/// servers can reach each other.
fn has_single_cuts(world: &World) -> bool {
    let sides = player::servers::sides(world);
    player::servers::cut(world)
        .any(|(from, to)| sides.iter().all(|side| side.contains(from) == side.contains(to)))
}

/// Whether a message belongs to `episode`, such as an election or a request that is still in progress.
fn owns(episode: &Episode, id: MessageId, packet: &Packet, world: &World) -> bool {
    match (&episode.kind, packet) {
        (Kind::Message(handled), _) => handled.id == id,
        (_, Packet::Raft(message)) if world.server(message.to).is_none() => false,
        (Kind::Election(_), Packet::Raft(message)) => {
            matches!(message.body, Body::RequestVote(_) | Body::RequestVoteReply(_) | Body::TimeoutNow)
        }
        (Kind::Repair(repair), Packet::Raft(message)) => {
            [(message.from, message.to), (message.to, message.from)]
                .contains(&(repair.leader, repair.follower))
        }
        (Kind::Request(request), Packet::Raft(message)) => {
            let is_replication = matches!(message.body, Body::AppendEntries(_) | Body::AppendEntriesReply(_))
                && !is_routine(packet, world);
            is_replication
                && request.commit.is_none()
                && [message.from, message.to].contains(&request.receipt.server)
        }
        (Kind::Request(request), _) => packet.client() == Some(request.receipt.client),
        (Kind::Membership(_), Packet::Raft(_)) => !is_routine(packet, world),
        _ => false,
    }
}

fn outcome(episode: &Episode, run: &Experiment) -> Vec<Label> {
    let label = match &episode.kind {
        Kind::Request(request) => messages::answer(&request.receipt, run),
        Kind::Repair(repair) if repair.is_complete => {
            Some(Label::at(repair.follower, Tone::Yes, tr!("Caught up")))
        }
        Kind::StepDown { leader, .. } => stepped_down(*leader, run.world()),
        Kind::Message(message) => {
            let anchor = Anchor::Arrow { from: message.packet.from(), to: message.packet.to() };
            message.delivery.map(|delivery| match delivery {
                Delivery::Lost { .. } => Label::new(anchor, Tone::No, tr!("Lost")),
                _ => Label::new(anchor, Tone::Neutral, tr!("Arrived")),
            })
        }
        &Kind::Action { effect: Effect::CannotHear { followers, leader }, .. } => {
            return followers
                .iter()
                .map(|follower| Label::at(follower, Tone::No, tr!("Can't hear {leader}")))
                .collect();
        }
        _ => None,
    };
    Vec::from_iter(label)
}

fn stepped_down(server: ServerId, world: &World) -> Option<Label> {
    (world.host(server)?.status() == Status::Follower)
        .then(|| Label::at(server, Tone::Neutral, text::capitalize(&tr!("stepped down"))))
}

fn hindrance(&Hindrance { server, obstacle }: &Hindrance) -> Option<Label> {
    let no = |words| Label::at(server, Tone::No, words);
    Some(match obstacle {
        Obstacle::TooFew { reached: 1, .. } => no(tr!("Can't reach anyone")).or(tr!("Isolated")),
        Obstacle::TooFew { reached, voters } => {
            no(tr!("Can reach {reached} of {voters}")).or(tr!("{} of {}", reached, voters))
        }
        Obstacle::LogBehind { .. } => no(tr!("Its log is behind")).or(text::capitalize(&tr!("log behind"))),
        Obstacle::Ignored => no(tr!("Ignored")),
        Obstacle::NoReplies => no(tr!("Too few replies")),
        // The other obstacles are already visible on the server or in its log.
        _ => return None,
    })
}

fn of_election(election: &Election, outlook: &Outlook, inputs: StageInputs<'_>) -> Vec<Label> {
    let world = inputs.run.world();
    let deposed = election.deposed.and_then(|server| stepped_down(server, world));
    match election.outcome {
        Some(ElectionOutcome::Won { leader, term, votes, voters }) => {
            let mut leaders = world.hosts().iter().filter(|host| host.status() == Status::Leader);
            let old = leaders
                .clone()
                .find(|host| host.term() < term)
                .map(|old| Label::at(old.id(), Tone::Neutral, tr!("Old leader")));
            let winner = leaders.find(|host| host.id() == leader && host.term() == term);
            let counter = winner.map(|winner| Label {
                tone: Tone::Yes,
                ..counters::votes(winner, votes.len(), voters, false)
            });
            [counter, deposed, old].into_iter().flatten().collect()
        }
        Some(ElectionOutcome::Prevailed { .. }) => Vec::new(),
        // Each server has a label with its vote. If they all voted for themselves, the counts would only repeat that.
        None if election.standing_tie().is_some_and(has_only_own_votes) && !outlook.is_blocked() => {
            Vec::new()
        }
        None => of_open_election(outlook, inputs)
            .into_iter()
            .chain(deposed.filter(|_| !outlook.is_blocked()))
            .collect(),
    }
}

fn has_only_own_votes(round: &Round) -> bool {
    round.campaigns.iter().all(|campaign| campaign.granted.len() == 1)
}

fn of_open_election(outlook: &Outlook, inputs: StageInputs<'_>) -> Vec<Label> {
    let world = inputs.run.world();
    let hindered: ServerSet = outlook.hindrances.iter().map(|hindrance| hindrance.server).collect();
    let mut labels = counters::of_candidates(player::servers::all_servers(world).difference(hindered), world);
    let has_hope = !labels.is_empty();
    let stands = |server| matches!(world.server(server).map(raft::Server::role), Some(Role::Candidate(_)));
    let (behind, others): (Vec<&Hindrance>, Vec<&Hindrance>) = outlook
        .hindrances
        .iter()
        .partition(|hindrance| matches!(hindrance.obstacle, Obstacle::LogBehind { .. }));
    let others =
        others.into_iter().filter(|hindrance| outlook.is_blocked() || !has_hope && stands(hindrance.server));
    labels.extend(behind.into_iter().chain(others).filter_map(hindrance));
    labels
}
