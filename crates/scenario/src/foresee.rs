//! Predicts what a message in flight would do if it arrived now, by delivering it in a copy of the world.

use language::{gap, tr, translated};
use raft::{Body, Message, Reason, Role, Server, ServerId};
use sim::{
    Action, Answer, Ask, Endpoint, Event, EventKind, MessageAction, MessageId, Packet, Refused, World,
};

use crate::holders::counted_holders;
use crate::narrate::words::{
    client_name, client_subject, held_by, in_votes, list, millis, still_needed, tally,
};
use crate::narrate::{Sentence, narrate, narrate_reason, narrate_refusal, plain};

/// Describes what a message would do if it arrived now, or what keeps it from arriving. `None` if the message is not in flight.
#[must_use]
pub fn foresee(world: &World, message: MessageId) -> Option<Sentence> {
    let packet = &world.flight(message)?.packet;
    let (mut after, mut happened) = (world.clone(), Vec::new());
    let deliver = Action::Message(message, MessageAction::Deliver);
    if let Err(refused) = after.act(deliver, &mut happened) {
        return Some(refusal(refused));
    }
    finish_writes(&mut after, packet.to(), &mut happened);
    let sentence = match packet.to() {
        Endpoint::Server(server) => at_server(world, &after, server, packet, &happened),
        Endpoint::Client(_) => at_client(&after, packet, &happened),
    };
    let (Endpoint::Server(from), Endpoint::Server(to)) = (packet.from(), packet.to()) else {
        return Some(sentence);
    };
    if !world.link(from, to).cut {
        return Some(sentence);
    }
    // The simulated delivery above ignores cut links. This link is cut, so the sentence must say that the message won't arrive.
    Some(Sentence {
        detail: tr!("If it did arrive: {}. {}", sentence.headline, sentence.detail),
        headline: tr!("It won't arrive: the link from {from} to {to} is cut"),
        ..sentence
    })
}

/// Why the receiver can't take the message.
fn refusal(refused: Refused) -> Sentence {
    let (headline, detail) = match refused {
        Refused::IsPaused(server) => {
            (tr!("{server} is paused"), tr!("The message waits until {server} resumes."))
        }
        Refused::IsCrashed(server) => {
            (tr!("{server} has crashed"), tr!("The message is lost unless {server} restarts first."))
        }
        refused => (tr!("It won't arrive: {}", narrate_refusal(refused)), String::new()),
    };
    plain(headline, detail)
}

/// Completes the receiver's disk writes that take no time.
fn finish_writes(world: &mut World, receiver: Endpoint, happened: &mut Vec<Event>) {
    while world.next_event_at() == Some(world.now()) {
        let (mut next, mut events) = (world.clone(), Vec::new());
        next.step(&mut events);
        let whose = events.iter().find_map(|event| match event.kind {
            EventKind::Synced { server, .. } => Some(Endpoint::Server(server)),
            _ => None,
        });
        // Other events at this moment are not caused by the message.
        if whose != Some(receiver) {
            return;
        }
        *world = next;
        happened.append(&mut events);
    }
}

fn at_server(before: &World, after: &World, s: ServerId, packet: &Packet, happened: &[Event]) -> Sentence {
    let reasons = happened.iter().filter_map(|event| match &event.kind {
        EventKind::Explained { server, reason } if *server == s => Some(reason),
        _ => None,
    });
    let mut sentences: Vec<Sentence> = Vec::new();
    let mut count = None;
    for reason in reasons {
        if let Some(counted) = counted(after, s, reason) {
            count = Some(counted);
        } else if !matches!(reason, Reason::CountedVote { .. }) {
            sentences.push(narrate_reason(s, reason));
        }
    }
    let index = (0..sentences.len()).max_by_key(|index| sentences[*index].weight);
    let main = count.or_else(|| index.map(|index| sentences.remove(index)));
    // For a client request, skip routine sentences such as *sends entries*. It matters more that the leader accepted the request.
    let says_nothing = |main: &Sentence| main.is_routine() && matches!(packet, Packet::Request { .. });
    let Some(main) = main.filter(|main| !says_nothing(main)) else {
        return Sentence { server: Some(s), ..unexplained(s, packet) };
    };
    let (was, is) = (before.server(s), after.server(s));
    let leads = is.is_some_and(Server::is_leader);
    let mut details = Vec::new();
    if was.is_some_and(Server::is_leader) && !leads {
        details.push(tr!("{s} is no longer the leader."));
    }
    details.push(main.detail);
    sentences.retain(|other| !other.is_routine());
    details.extend(sentences.iter().take(3).map(|other| tr!("{}.", other.headline)));
    if was.map(Server::timer_set) != is.map(Server::timer_set) && !leads {
        details.push(tr!("Its election timer restarts."));
    }
    if waits_for_disk(s, packet, happened) {
        details.push(tr!("It answers once this is on disk."));
    }
    details.retain(|detail| !detail.is_empty());
    Sentence { detail: details.join(gap()), ..main }
}

/// The sentence for a message that led to no decision, so that the server recorded no `Reason`.
fn unexplained(s: ServerId, packet: &Packet) -> Sentence {
    match packet {
        Packet::Request { client, ask: Ask::Session, .. } => plain(
            tr!("{s} appends an entry that opens a session for {}", client_name(*client)),
            translated("The session is open once the entry is committed and applied."),
        ),
        Packet::Raft(Message {
            from,
            body: Body::AppendEntriesReply(_) | Body::InstallSnapshotReply(_),
            ..
        }) => plain(tr!("{s} hears from {from}"), tr!("{s} learns nothing new about {from}'s log.")),
        _ => plain(tr!("{s} ignores it"), translated("The message contains nothing new.")),
    }
}

/// Whether a server must write to disk before it can answer another server.
fn waits_for_disk(s: ServerId, packet: &Packet, happened: &[Event]) -> bool {
    let asks = |message: &Message| {
        matches!(message.body, Body::AppendEntries(_) | Body::RequestVote(_) | Body::InstallSnapshot(_))
    };
    let is_asked = matches!(packet, Packet::Raft(message) if asks(message));
    let writes = |event: &Event| matches!(event.kind, EventKind::Wrote { server, .. } if server == s);
    let answers = |event: &Event| matches!(&event.kind, EventKind::Sent { packet: answer, .. } if answer.to() == packet.from());
    is_asked && happened.iter().any(writes) && !happened.iter().any(answers)
}

/// A sentence with the server's new count of votes or acknowledgements. `None` if the message is neither a vote nor an
/// acknowledgement, or if it changes nothing.
fn counted(after: &World, s: ServerId, reason: &Reason) -> Option<Sentence> {
    let server = after.server(s)?;
    let (state, membership) = (server.state(), server.state().membership());
    let narrated = narrate_reason(s, reason);
    let (headline, detail) = match (reason, server.role()) {
        // Use the configuration stored in `reason`. The leader may have counted the copies in a joint configuration, and then
        // left that configuration because of this commit.
        (Reason::Committed { index, holders, membership, .. }, _) => {
            (tr!("{s} counts {} and commits entry {index}", tally(*membership, *holders)), narrated.detail)
        }
        (Reason::BecameLeader { term, voters, .. }, _) => {
            let votes = in_votes(membership, *voters);
            (tr!("{s} has {votes} and becomes leader of term {term}"), narrated.detail)
        }
        (
            Reason::CountedVote { pre_vote, .. } | Reason::WasRefusedVote { pre_vote, .. },
            Role::Candidate(candidate),
        ) if *pre_vote == candidate.is_pre_vote() => {
            let votes = candidate.granted();
            let (needed, count, voters) =
                (still_needed(membership, votes), in_votes(membership, votes), list(votes));
            let (headline, detail) = match candidate.is_pre_vote() {
                true => {
                    (tr!("{s} would have {count}: {needed}"), tr!("It would have the votes of {voters}."))
                }
                false => (tr!("{s} has {count}: {needed}"), tr!("It has the votes of {voters}.")),
            };
            let is_refused = matches!(reason, Reason::WasRefusedVote { .. }) && !narrated.detail.is_empty();
            (headline, if is_refused { narrated.detail + gap() + &detail } else { detail })
        }
        (Reason::FollowerMatched { match_index, .. }, Role::Leader(leader))
            if state.commit_index() < *match_index =>
        {
            let holders = counted_holders(state, leader, *match_index);
            // An entry that is on a majority but can't be committed yet (Figure 8) is described by a separate sentence.
            if membership.is_quorum(holders) {
                return None;
            }
            let needed = still_needed(membership, holders);
            (
                tr!("{s} counts {} for entry {match_index}: {needed}", tally(membership, holders)),
                tr!("As far as it knows, {}.", held_by(s, holders, membership)),
            )
        }
        _ => return None,
    };
    Some(Sentence { headline, detail, ..narrated })
}

fn at_client(after: &World, packet: &Packet, happened: &[Event]) -> Sentence {
    if let Some(sentence) =
        happened.iter().skip(1).rev().filter_map(narrate).max_by_key(|sentence| sentence.weight)
    {
        return sentence;
    }
    let Packet::Answer { client, answer, .. } = packet else {
        return plain(translated("Nothing happens"), "");
    };
    let name = client_subject(*client);
    let asks = happened.iter().find_map(|event| match &event.kind {
        EventKind::Sent { packet, .. } => Some(packet.to()),
        _ => None,
    });
    match (answer, asks) {
        (Answer::SessionOpened { .. }, Some(Endpoint::Server(server))) => {
            plain(tr!("{name} has its session and sends its request to {server}"), "")
        }
        (Answer::NotLeader { .. }, Some(Endpoint::Server(server))) => {
            plain(tr!("{name} asks {server} instead"), translated("The answer names it as the leader."))
        }
        (Answer::NotLeader { .. }, _) if after.asks_again_at(*client).is_some() => {
            let wait = after.asks_again_at(*client).unwrap_or_default().since(after.now());
            plain(
                tr!("{name} asks again in {}", millis(wait)),
                translated("The answer doesn't name another leader."),
            )
        }
        _ => plain(tr!("{name} ignores it"), translated("It is no longer waiting for this answer.")),
    }
}
