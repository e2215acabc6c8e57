//! The replies that have arrived since the previous step. They stay as gray lines, because they explain the count that the
//! step is about.

use experiment::{Landmark, News};
use raft::{LogIndex, Reason};
use sim::Endpoint;

use super::flights::arrow;
use super::focus::StepFocus;
use super::inputs::{StageInputs, visible};
use super::plate::Plate;
use super::space::Space;
use crate::features::prelude::*;

/// Who has said what to whom.
pub(super) fn arrived(focus: &StepFocus, inputs: StageInputs<'_>) -> Vec<(ServerId, ServerId, String)> {
    let (player, run, world) = (inputs.player, inputs.run, inputs.run.world());
    let mut replies = Vec::new();
    // Before the first step, the lesson was only set up.
    let since = || run.last_before_here(Landmark::Sentence);
    let is_read = player.is_at_step() && !player.waits_for_answer() && !player.is_hands_on_task();
    let Some(since) = is_read.then(since).flatten() else { return replies };
    let mut add = |from: ServerId, to: ServerId, words: String| {
        if from != to && focus.bright.contains(to) && replies.iter().all(|(other, ..)| *other != from) {
            replies.push((from, to, words));
        }
    };
    for item in run.feed().latest(true).take_while(|item| since < item.moment()) {
        let News::Explained(_, server, reason) = &item.news else { continue };
        let Some(host) = world.host(*server).filter(|host| host.server().is_some()) else { continue };
        match *reason {
            Reason::CountedVote { from, term, .. } if term == host.term() => {
                add(from, *server, tr!("voted Yes"))
            }
            Reason::BecameLeader { term, voters, .. } if term == host.term() => {
                voters.iter().for_each(|voter| add(voter, *server, tr!("voted Yes")))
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

/// A reply, with its words if the messages have left room for them.
pub(super) fn draw((from, to, words): &(ServerId, ServerId, String), space: &mut Space) -> Html {
    let way = space.ring.way(Endpoint::Server(*from), Endpoint::Server(*to));
    let plate = Plate::line(words, space.ring);
    let label = space.on(way, plate.half).map(|at| plate.label("said", at));
    html! { <>{ arrow(classes!("trail", "past"), way, Html::default()) }{ label }</> }
}
