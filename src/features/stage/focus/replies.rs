//! Labels for the messages that servers have exchanged since the previous step. Their arrows remain after the messages have arrived.

use experiment::Response;
use player::Named;
use player::marks::Marks;

use raft::{Body, Reason, Refusal};
use sim::{EventKind, Packet, Status};

use super::messages::{reason_for_label, with_reason};
use crate::features::prelude::*;
use crate::features::stage::inputs::StageInputs;
use crate::features::stage::label::{Anchor, Label, Tone};
use crate::features::stage::messages::wording;
use crate::features::stage::servers::news;

/// Where to put the label for a message that server `from` has sent to server `to`. The label normally goes on an arrow between them. If
/// the link has been cut since, the label goes next to the sender, because an arrow would suggest that the link works.
fn said_to(from: ServerId, to: ServerId, world: &World) -> Anchor {
    if world.host(to).is_none() || world.link(from, to).cut {
        Anchor::Server(from)
    } else {
        Anchor::between(from, to)
    }
}

fn plain(from: ServerId, to: ServerId, words: String, world: &World) -> Option<Label> {
    (!world.link(from, to).cut).then(|| Label::new(Anchor::between(from, to), Tone::Neutral, words))
}

pub(super) fn vote(host: &Host, inputs: StageInputs<'_>) -> Option<Label> {
    let words = text::capitalize(&news::vote_in_words(host, inputs)?);
    Some(match inputs.marks()?.vote(host) {
        Some(candidate) => Label::new(said_to(host.id(), candidate, inputs.run.world()), Tone::Yes, words),
        None => Label::at(host.id(), Tone::Neutral, words),
    })
}

/// Labels for RequestVote messages that a candidate can't send until its disk write has finished.
pub(super) fn unsent_requests(world: &World) -> Vec<Label> {
    let requests = world
        .hosts()
        .iter()
        .flat_map(Host::unsent)
        .filter(|message| matches!(message.body, Body::RequestVote(_)));
    requests
        .filter_map(|message| {
            Some(plain(message.from, message.to, tr!("Vote for me?"), world)?.or(tr!("Vote?")))
        })
        .collect()
}

pub(super) fn snapshot(host: &Host, inputs: StageInputs<'_>) -> Option<Label> {
    plain(inputs.marks()?.snapshot_from(host)?, host.id(), tr!("Snapshot"), inputs.run.world())
}

/// The label for the entries that a server has received from a leader.
pub(super) fn copy(host: &Host, marks: Marks<'_>, world: &World) -> Option<Label> {
    let (leader, first, last) = marks.copied(host).filter(|(.., last)| *last <= host.log().last_index())?;
    plain(leader, host.id(), text::capitalize(&scenario::entry_range(first, last)), world)
}

pub(super) fn step_down(server: ServerId) -> Label {
    Label::at(server, Tone::Neutral, text::capitalize(&tr!("stepped down")))
}

/// If the visitor's own Raft implementation has just made a mistake, returns the labels that show the mistake. The run pauses before the
/// server's reply is sent, and the picture has no other labels.
pub(super) fn mistake(inputs: StageInputs<'_>) -> Option<Vec<Label>> {
    use sim::Mistake;
    let (server, mistake) = inputs.player.mistaken_guest()?;
    let said = |to, tone, words| Label::new(said_to(server, to, inputs.run.world()), tone, words);
    let voted_for = |candidate: ServerId| Label::at(server, Tone::Neutral, tr!("Voted for {candidate}"));
    Some(match mistake {
        Mistake::GrantedVote {
            candidate, because: Refusal::AlreadyVoted { candidate: first, .. }, ..
        } => {
            vec![said(candidate, Tone::Neutral, tr!("Yes")), voted_for(first)]
        }
        Mistake::GrantedVote { candidate, .. } => vec![said(candidate, Tone::Neutral, tr!("Yes"))],
        Mistake::RefusedVote { candidate, .. } => vec![said(candidate, Tone::No, tr!("No"))],
        Mistake::RefusedVoteAgain { candidate, .. } => {
            vec![said(candidate, Tone::No, tr!("No")), voted_for(candidate)]
        }
        Mistake::KeptVote { candidate, .. } => vec![voted_for(candidate)],
        Mistake::ChangedVote { old: candidate, .. } | Mistake::ForgotVote { candidate, .. } => {
            vec![Label::at(server, Tone::No, tr!("Forgot its vote for {candidate}"))]
        }
        Mistake::RefusedEntries { leader, .. } => vec![said(leader, Tone::No, tr!("No"))],
        Mistake::SkippedCheck { leader, .. } | Mistake::ObeyedStaleLeader { leader, .. } => {
            vec![said(leader, Tone::Neutral, tr!("Yes"))]
        }
        Mistake::LedWithoutMajority { voters, needed, .. } => {
            let others = voters.iter().filter(|voter| *voter != server);
            let votes = others
                .map(|voter| Label::new(said_to(voter, server, inputs.run.world()), Tone::Yes, tr!("Yes")));
            let count = Label::at(server, Tone::No, tr!("{} of the {needed} votes it needs", voters.len()));
            std::iter::once(count).chain(votes).collect()
        }
        _ => Vec::new(),
    })
}

/// The label of the message that caused a server's decision. Only a figure (a static picture of a run) that shows the decision has this
/// label.
pub(super) fn deciding_message(inputs: StageInputs<'_>) -> Option<Label> {
    let decider = inputs.decider()?;
    let (packet, message) = inputs.run.happened().iter().find_map(|event| match &event.kind {
        EventKind::Arrived { packet: packet @ Packet::Raft(message), .. } if message.to == decider => {
            Some((packet, message))
        }
        _ => None,
    })?;
    let wording = wording::of(packet, inputs.run, false);

    let shorter = wording.short.or(wording.entry.map(|(label, _)| label));
    Some(Label::new(Anchor::between(message.from, decider), wording.kind.tone(), wording.words).or(shorter))
}

/// The label for a request that a server has recently refused. The first refusal that is relevant to the current step is used.
pub(super) fn refusal(host: &Host, named: &Named, inputs: StageInputs<'_>) -> Option<Label> {
    let marks = inputs.marks()?;
    marks
        .refusals(host)
        .into_iter()
        .find_map(|response| of_refusal(response, host, marks, named.servers, inputs))
}

fn of_refusal(
    response: Response,
    host: &Host,
    marks: Marks<'_>,
    named: ServerSet,
    inputs: StageInputs<'_>,
) -> Option<Label> {
    if let Reason::RefusedChange { .. } = response.reason {
        return Some(Label::at(host.id(), Tone::No, text::capitalize(&tr!("refused a change"))));
    }
    let is_named = |server| named.contains(server) || inputs.player.is_free() || inputs.player.is_at_task();
    let is_over = matches!(response.reason, Reason::RefusedVote { term, because: Refusal::LogBehind { .. }, .. } if term < host.term());
    // Decide whether this refusal is relevant to the current step. Most elections and all log repairs include refusals that aren't.
    let is_in_focus = match response.reason {
        // If the picture shows a single decision of a server, include only the refusals of the request that this decision is about.
        _ if inputs.decider().is_some() => {
            let latest =
                inputs.run.recent().responses().last().filter(|latest| latest.moment == inputs.run.moment());
            let is_counted = inputs.decider() == Some(response.asker)
                && matches!(response.reason, Reason::RefusedVote { term, .. } if term == host.term());
            is_counted || latest.is_some_and(|latest| latest.asker == response.asker)
        }
        _ if is_over => is_named(response.asker) && (is_named(response.server) || named.len() == 1),
        _ if is_named(response.server) => true,
        Reason::RefusedMismatch { .. } => false,
        Reason::RefusedVote { because: Refusal::AlreadyVoted { .. }, .. } => {
            marks.has_status(response.asker, Status::Candidate)
        }
        Reason::RefusedVote { because: Refusal::StaleTerm { .. }, .. } => false,
        _ => is_named(response.asker),
    };
    if !is_in_focus {
        return None;
    }
    let why = reason_for_label(response.reason, inputs);
    let (words, why) = match response.reason {
        Reason::RefusedMismatch { .. } if !inputs.player.has_taught_entries() => return None,
        Reason::RefusedMismatch { .. } if marks.is_repaired(response) => {
            let is_subject = named == ServerSet::from_iter([response.server, response.asker]);
            (is_subject.then(|| tr!("No match at first"))?, None)
        }
        Reason::RefusedMismatch { .. } => (tr!("No match"), None),
        Reason::IgnoredCandidate { .. } | Reason::IgnoredOldSnapshot { .. } => (tr!("Ignored"), why),
        // This refusal belongs to an earlier election. Name the refused candidate, so that the label isn't mistaken for a vote in the later
        // election.
        _ if is_over => (tr!("No to {}", response.asker), why),
        _ => (text::capitalize(&tr!("no")), why),
    };
    Some(with_reason(said_to(response.server, response.asker, inputs.run.world()), Tone::No, words, why))
}

/// The arrow for the heartbeat that a follower has most recently received from the leader. It is only shown while no AppendEntries is in
/// flight.
pub(super) fn heartbeat(host: &Host, world: &World) -> Option<Label> {
    let server = host.server()?;
    let leader = server.leader().filter(|leader| *leader != host.id() && world.leader() == Some(*leader))?;
    let is_fresh =
        host.local_time(world.now()).since(server.timer_set()) <= world.setup().config.heartbeat_interval;
    let is_between = world.flights().all(|(_, flight)| {
        !matches!(flight.packet, Packet::Raft(raft::Message { body: Body::AppendEntries(_), .. }))
    });
    if is_fresh && is_between { plain(leader, host.id(), tr!("Heartbeat"), world) } else { None }
}

/// If a leader has just committed an entry that the step mentions, returns labels for the followers' replies that allowed the commit.
pub(super) fn confirmations(marks: Marks<'_>, named: &Named, inputs: StageInputs<'_>) -> Vec<Label> {
    let mut replies = Vec::new();
    for (server, reason) in marks.decisions() {
        if let Reason::Committed { index, .. } = reason
            && named.entries.iter().any(|(_, named)| *named == index.0)
            && let Some((_, leader)) = inputs.run.world().host(server).and_then(Host::leading)
        {
            let holders = leader.followers().filter(|(_, progress)| index <= progress.match_index);
            replies.extend(holders.map(|(follower, _)| {
                Label::new(said_to(follower, server, inputs.run.world()), Tone::Yes, tr!("Stored"))
            }));
        }
    }
    replies
}
