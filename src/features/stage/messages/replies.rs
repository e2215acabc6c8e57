//! What servers have said to each other since the step before. These arrows stay after their messages have arrived.

use experiment::{News, Response};
use player::marks::Marks;
use player::traffic::is_heartbeat;
use raft::{Body, Reason, Refusal, Term};
use sim::{Endpoint, EventKind, Packet, Status};

use super::flights::Placement;
use super::message::MessageView;
use super::trails::arrow;
use super::wording::{self, forms_of, forms_of_no};
use crate::features::prelude::*;
use crate::features::shared::classes::term_class;
use crate::features::shared::refusal::because;
use crate::features::stage::focus::StepFocus;
use crate::features::stage::geometry::{Plate, Space};
use crate::features::stage::inputs::StageInputs;

/// More would bury the picture.
const MAX_REFUSALS: usize = 3;

/// Who has said what to whom.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Reply {
    pub(crate) from: ServerId,
    pub(crate) to: ServerId,
    kind: Kind,
    /// The lines of its label, the longest form first.
    pub(crate) forms: Vec<Vec<String>>,
}

#[derive(Clone, Copy, PartialEq, Debug)]
enum Kind {
    No,
    Vote(Term),
    /// The request on which a server has decided.
    Deciding,
    Other,
}

fn other(from: ServerId, to: ServerId, words: String) -> Reply {
    Reply { from, to, kind: Kind::Other, forms: vec![vec![words]] }
}

/// At most one for each direction of a link, the most important first. The votes of the `tagged` servers need no words.
pub(crate) fn arrived(tagged: ServerSet, focus: &StepFocus, inputs: StageInputs<'_>) -> Vec<Reply> {
    // In Write Raft, the picture stops before the wrong vote has left.
    if let Some((voter, sim::Mistake::GrantedVote { candidate, .. })) = inputs.player.mistaken_guest() {
        return vec![other(voter, candidate, tr!("voted Yes"))];
    }
    let Some(marks) = inputs.marks() else { return Vec::new() };
    let world = inputs.run.world();
    let hosts = || world.hosts().iter();
    let vote = |host: &Host| {
        let forms = if tagged.contains(host.id()) { Vec::new() } else { vec![vec![tr!("voted Yes")]] };
        Some(Reply { from: host.id(), to: marks.vote(host)?, kind: Kind::Vote(host.term()), forms })
    };
    let first_refusal = |host: &Host| {
        marks.refusals(host).into_iter().find_map(|response| refusal(response, host, marks, focus, inputs))
    };
    // The caption of a figure's decision names all who have refused.
    let max_refusals = if inputs.decider().is_some() { usize::MAX } else { MAX_REFUSALS };
    let mut all: Vec<Reply> = hosts().filter_map(first_refusal).take(max_refusals).collect();

    all.extend(hosts().filter_map(vote));
    all.extend(deciding_message(inputs));
    all.extend(
        hosts().filter_map(|host| Some(other(marks.snapshot_from(host)?, host.id(), tr!("Snapshot")))),
    );
    if inputs.is_figure_step || inputs.player.is_at_step() || inputs.player.turning_point().is_some() {
        // A candidate's requests wait for its disk.
        let requests =
            hosts().flat_map(Host::unsent).filter(|message| matches!(message.body, Body::RequestVote(_)));
        all.extend(requests.map(|message| other(message.from, message.to, tr!("Vote for me?"))));
        all.extend(confirmations(marks, focus, inputs));
        all.extend(
            hosts()
                .filter(|host| focus.has_heartbeats && focus.involved.contains(host.id()))
                .filter_map(|host| heartbeat(host, world)),
        );
    }
    let mut replies: Vec<Reply> = Vec::new();
    for reply in all {
        let is_first = replies.iter().all(|earlier| (earlier.from, earlier.to) != (reply.from, reply.to));
        if is_first && !world.link(reply.from, reply.to).cut && world.host(reply.to).is_some() {
            replies.push(reply);
        }
    }
    replies
}

/// The message on which the server of a figure's step has decided.
fn deciding_message(inputs: StageInputs<'_>) -> Option<Reply> {
    let decider = inputs.decider()?;
    let (packet, message) = inputs.run.happened().iter().find_map(|event| match &event.kind {
        EventKind::Arrived { packet: packet @ Packet::Raft(message), .. } if message.to == decider => {
            Some((packet, message))
        }
        _ => None,
    })?;
    let wording = wording::of(packet, inputs.run, false);
    let kind = match wording.kind {
        wording::Kind::No => Kind::No,
        wording::Kind::Request | wording::Kind::Entry => Kind::Deciding,
        wording::Kind::Heartbeat | wording::Kind::Yes => Kind::Other,
    };
    let shorter = wording.short.or(wording.entry.map(|(label, _)| label));
    let forms = [wording.words].into_iter().chain(shorter).map(|words| vec![words]).collect();
    Some(Reply { from: message.from, to: decider, kind, forms })
}

fn refusal(
    response: Response,
    host: &Host,
    marks: Marks<'_>,
    focus: &StepFocus,
    inputs: StageInputs<'_>,
) -> Option<Reply> {
    let is_named =
        |server| focus.named.contains(server) || inputs.player.is_free() || inputs.player.is_at_task();
    let is_over = matches!(response.reason, Reason::RefusedVote { term, because: Refusal::LogBehind { .. }, .. } if term < host.term());
    // Most elections and all repairs have refusals that a step isn't about.
    let is_in_focus = match response.reason {
        // A figure's decision has only the refusals of the same request beside it.
        _ if inputs.decider().is_some() => {
            let latest =
                inputs.run.recent().responses().last().filter(|latest| latest.moment == inputs.run.moment());
            let is_counted = inputs.decider() == Some(response.asker)
                && matches!(response.reason, Reason::RefusedVote { term, .. } if term == host.term());
            is_counted || latest.is_some_and(|latest| latest.asker == response.asker)
        }
        _ if is_over => is_named(response.asker) && (is_named(response.server) || focus.named.len() == 1),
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
    let forms = match response.reason {
        // It has a tag.
        Reason::RefusedChange { .. } => return None,
        Reason::RefusedMismatch { .. } if !inputs.player.has_taught_entries() => return None,
        Reason::RefusedMismatch { .. } if marks.is_repaired(response) => {
            let is_subject = focus.named == ServerSet::from_iter([response.server, response.asker]);
            vec![is_subject.then(|| vec![tr!("No match"), tr!("at first")])?]
        }
        Reason::RefusedMismatch { .. } => vec![vec![tr!("No match")]],
        Reason::IgnoredCandidate { .. } | Reason::IgnoredOldSnapshot { .. } => {
            forms_of(tr!("Ignored"), because(response.reason, inputs.player))
        }
        // Beside the votes of a later election, it must say whom it has refused.
        reason if is_over => forms_of(tr!("No to {}", response.asker), because(reason, inputs.player)),
        reason => forms_of_no(because(reason, inputs.player)),
    };
    Some(Reply { from: response.server, to: response.asker, kind: Kind::No, forms })
}

/// The leader's latest sign of life, between two that are in flight.
fn heartbeat(host: &Host, world: &World) -> Option<Reply> {
    let server = host.server()?;
    let leader = server.leader().filter(|leader| *leader != host.id() && world.leader() == Some(*leader))?;
    let is_fresh =
        host.local_time(world.now()).since(server.timer_set()) <= world.setup().config.heartbeat_interval;
    let is_between = world.flights().all(|(_, flight)| !is_heartbeat(&flight.packet));
    (is_fresh && is_between).then(|| other(leader, host.id(), tr!("heartbeats")))
}

/// The answers with which a leader has just committed an entry that the step names.
fn confirmations(marks: Marks<'_>, focus: &StepFocus, inputs: StageInputs<'_>) -> Vec<Reply> {
    let mut replies = Vec::new();
    for item in inputs.run.feed().latest(false).take_while(|item| marks.is_news(item.moment())) {
        if let News::Explained(_, server, Reason::Committed { index, .. }) = item.news
            && focus.entries.iter().any(|(_, named)| *named == index.0)
            && let Some((_, leader)) = inputs.run.world().host(server).and_then(Host::leading)
        {
            let holders = leader.followers().filter(|(_, progress)| index <= progress.match_index);
            replies.extend(holders.map(|(follower, _)| other(follower, server, tr!("said “Stored”"))));
        }
    }
    replies
}

/// The arrows, and their labels where the messages have left room. A message with words has its link to itself.
pub(crate) fn draw(replies: &[Reply], messages: &[(MessageView, Placement)], space: &mut Space) -> [Html; 2] {
    let has_free_link = |reply: &&Reply| {
        let has_words = |from, to| {
            let ends = (Endpoint::Server(from), Endpoint::Server(to));
            messages.iter().any(|(message, _)| {
                message.plate.is_some() && (message.flight.packet.from(), message.flight.packet.to()) == ends
            })
        };
        let is_also_a_tag = reply.forms.is_empty();
        !(has_words(reply.from, reply.to) || is_also_a_tag && has_words(reply.to, reply.from))
    };
    let draw = |reply: &Reply| {
        let class = match reply.kind {
            Kind::No => classes!("past", "refuses"),
            Kind::Vote(term) => classes!("past", "vote", term_class(term)),
            Kind::Deciding | Kind::Other => classes!("past"),
        };
        (arrow(class, space.layout.lane(reply.from, reply.to)), label(reply, space).unwrap_or_default())
    };
    let (arrows, labels): (Vec<Html>, Vec<Html>) = replies.iter().filter(has_free_link).map(draw).unzip();
    [arrows, labels].map(Html::from_iter)
}

/// A No, and the request of a decision, would rather stand beside their sender than lose their words.
fn label(reply: &Reply, space: &mut Space) -> Option<Html> {
    let way = space.layout.lane(reply.from, reply.to);
    let is_no = reply.kind == Kind::No;
    let is_needed = is_no || reply.kind == Kind::Deciding;
    let (whole, short) = reply.forms.split_at(reply.forms.len().min(2));
    for (forms, is_beside) in [(whole, false), (whole, is_needed), (short, false), (short, is_needed)] {
        for lines in forms {
            let plate = Plate::new(lines.clone(), space.layout);
            let place = if is_beside {
                space.beside(reply.from, plate.size, &|_| true)
            } else {
                space.on(way, plate.size)
            };
            if let Some(at) = place {
                return Some(plate.label(if is_no { "fault refusal" } else { "said" }, at));
            }
        }
    }
    None
}
