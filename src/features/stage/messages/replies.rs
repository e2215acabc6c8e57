//! The replies that have arrived since the previous step, and the messages that still wait for a disk. They are gray arrows,
//! because the step speaks of them although they aren't in flight.

use experiment::{Landmark, News};
use raft::{Body, LogIndex, Reason};
use sim::Endpoint;

use super::trails::arrow;
use crate::features::prelude::*;
use crate::features::stage::focus::StepFocus;
use crate::features::stage::geometry::{Plate, Space};
use crate::features::stage::inputs::{StageInputs, visible};

/// Who has said what to whom.
pub(crate) fn arrived(focus: &StepFocus, inputs: StageInputs<'_>) -> Vec<(ServerId, ServerId, String)> {
    let (player, run, world) = (inputs.player, inputs.run, inputs.run.world());
    // In Write Raft, the picture stops before the wrong vote has left.
    if let Some((voter, sim::Mistake::GrantedVote { candidate, .. })) = player.mistaken_guest() {
        return vec![(voter, candidate, tr!("voted Yes"))];
    }
    let mut replies = Vec::new();
    let since = || run.last_before_here(Landmark::Sentence);
    let is_read = player.is_at_step() && !player.waits_for_answer() && !player.is_hands_on_task();
    if !is_read {
        return replies;
    }
    let since = since();
    // Once a log is repaired, its refusal would contradict the picture.
    let lacks_entries =
        |host: &Host, leader| world.host(leader).is_some_and(|leader| host.log().end() != leader.log().end());
    let mut add = |from: ServerId, to: ServerId, words: String| {
        if from != to
            && [from, to].iter().any(|end| focus.involved.contains(*end))
            && replies.iter().all(|(one, other, _)| (*one, *other) != (from, to))
        {
            replies.push((from, to, words));
        }
    };
    for message in world.hosts().iter().flat_map(Host::unsent) {
        if matches!(message.body, Body::RequestVote(_)) {
            add(message.from, message.to, tr!("Vote for me?"));
        }
    }
    // Before the first step, the lesson was only set up.
    for item in run.feed().latest(true).take_while(|item| since.is_some_and(|since| since < item.moment())) {
        let News::Explained(_, server, reason) = &item.news else { continue };
        let Some(host) = world.host(*server).filter(|host| host.server().is_some()) else { continue };
        match *reason {
            Reason::CountedVote { from, term, .. } if term == host.term() => {
                add(from, *server, tr!("voted Yes"))
            }
            Reason::BecameLeader { term, voters, .. } if term == host.term() => {
                voters.iter().for_each(|voter| add(voter, *server, tr!("voted Yes")))
            }
            Reason::RefusedVote { candidate, term, .. }
                if focus.named.contains(*server) && term == host.term() =>
            {
                add(*server, candidate, tr!("said No"))
            }
            Reason::RefusedMismatch { leader, .. }
                if focus.named.contains(*server)
                    && lacks_entries(host, leader)
                    && player.has_taught_entries() =>
            {
                add(*server, leader, tr!("No match"))
            }
            Reason::Committed { index, .. } if is_named(focus, index) => {
                let followers = host.leading().into_iter().flat_map(|(_, leader)| leader.followers());
                for (follower, _) in followers.filter(|(_, progress)| index <= progress.match_index) {
                    add(follower, *server, tr!("said “Stored”"));
                }
            }
            _ => {}
        }
    }
    let flights = visible(inputs);
    replies.retain(|(from, to, _)| {
        let ends = (Endpoint::Server(*from), Endpoint::Server(*to));
        !world.link(*from, *to).cut
            && flights.iter().all(|(_, flight)| (flight.packet.from(), flight.packet.to()) != ends)
    });
    replies
}

fn is_named(focus: &StepFocus, index: LogIndex) -> bool {
    focus.entries.iter().any(|(_, named)| *named == index.0)
}

/// The arrows, each with its words if the messages have left room for them.
pub(crate) fn draw(replies: &[(ServerId, ServerId, String)], space: &mut Space) -> Html {
    let draw = |(from, to, words): &(ServerId, ServerId, String)| {
        let way = space.layout.link(*from, *to).lane();
        let plate = Plate::line(words, space.layout);
        (arrow("past", way), space.on(way, plate.size).map(|at| plate.label("said", at)).unwrap_or_default())
    };
    let (arrows, labels): (Vec<Html>, Vec<Html>) = replies.iter().map(draw).unzip();
    arrows.into_iter().chain(labels).collect()
}
