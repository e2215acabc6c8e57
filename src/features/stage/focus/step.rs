//! Chooses the labels and messages for one step of a lesson or of a figure (a sequence of static pictures). The state of the run determines
//! the possible labels, and the keywords in the step's `# focus` comment select among them. A step without keywords shows the most
//! important events since the previous step.

use player::Named;
use player::servers::all_servers;
use player::traffic::is_routine;
use raft::{Body, Message};
use scenario::focus::Keyword;
use sim::{Flight, MessageId, Packet};

use super::sentence::{self, SentenceLabels, Shown};
use super::{StageFocus, counters, messages, replies};
use crate::features::prelude::*;
use crate::features::stage::clients;
use crate::features::stage::inputs::{StageInputs, is_singled_out, visible};
use crate::features::stage::label::{Anchor, Label, Reliance, Tone};
use crate::features::stage::messages::{losses, wording};
use crate::features::stage::servers::news;

/// The maximum number of emphasized messages at a step. More would be too tangled to read.
const MAX_IN_FOCUS: usize = 6;

player::linked! {
    static OF_SENTENCE: fn(&Named, StageInputs<'_>) -> SentenceLabels = sentence::labels;
    fn of_sentence();
    /// Registers the lazily loaded code that creates certain labels. These labels are only shown when a step of a scenario asks for them.
    pub(crate) fn link_sentences();
}

pub(super) fn focus(inputs: StageInputs<'_>) -> StageFocus {
    match replies::mistake(inputs) {
        Some(labels) => StageFocus { labels, ..StageFocus::default() },
        None => focus_on(inputs.player.named(), inputs),
    }
}

/// Chooses the labels and messages to emphasize at a step. `named` has the servers, entries and keywords that the step mentions.
pub(super) fn focus_on(named: Named, inputs: StageInputs<'_>) -> StageFocus {
    let mut flights = flights_in_focus(&named, inputs);
    if inputs.player.scene == Scene::Welcome {
        // The start page doesn't emphasize refusals. They are red, so a newcomer would think that Raft has failed.
        flights.retain(|(_, flight)| when_shown(flight, &named, inputs) != Shown::Usually(Keyword::Refuse));
    }
    let SentenceLabels { written: mut labels, first, happened, last } =
        of_sentence().map(|labels| labels(&named, inputs)).unwrap_or_default();
    let mut all = candidates(first, happened, &flights, &named, inputs);
    all.extend(last);
    for label in choose(all, &named) {
        // The link between two servers has room for only one labeled arrow. Skip this label if the link already has one. The labels that
        // the scenario's author wrote were added first, so they take priority.
        let is_twin = |other: &Label| other.anchor.shares_link(label.anchor);
        if !labels.iter().any(is_twin) {
            labels.push(label);
        }
    }
    let player = inputs.player;
    if player.turning_point().is_some() {
        labels.retain(|label| label.anchor.servers().difference(named.servers).is_empty());
    } else if player.lesson().is_some() && player.is_past_last_step() && !player.has_changed_run() {
        // The lesson is over. Its final sentence is no longer shown, so remove the labels that illustrate that sentence.
        labels.clear();
    }
    if inputs.is_read() && inputs.viewpoint.alone.is_none() {
        // At a step, a message stands out only if it has a label.
        flights.retain(|(id, _)| {
            labels
                .iter()
                .any(|label| matches!(label.anchor, Anchor::Flight { id: labeled, .. } if labeled == *id))
        });
        flights.truncate(MAX_IN_FOCUS);
    }
    StageFocus {
        named: named.servers,
        messages: flights.iter().map(|(id, _)| *id).collect(),
        labels,
        is_about_reach: false,
        reliance: if inputs.player.scene == Scene::Welcome { Reliance::None } else { Reliance::First },
    }
}

fn is_asked_for(shown: Shown, named: &Named) -> bool {
    matches!(shown, Shown::Usually(keyword) | Shown::OnlyIf(keyword) if named.has(keyword))
}

/// Selects the labels to show at a step, and sorts them by priority. The labels are grouped by their `Shown` value. The best label of each
/// group comes first, followed by all remaining labels. Within a group, a label is better if the step mentions the servers that the label
/// is attached to.
fn choose(mut candidates: Vec<(Shown, Label)>, named: &Named) -> Vec<Label> {
    candidates.retain(|(shown, _)| match shown {
        Shown::Always => true,
        Shown::Usually(_) if named.leaves_choice_to_run() => true,
        _ => is_asked_for(*shown, named),
    });
    let mut chosen: Vec<(Shown, Label)> = Vec::new();
    while let Some(best) = (0..candidates.len()).min_by_key(|index| {
        let (shown, label) = &candidates[*index];
        let is_repeated = chosen.iter().any(|(earlier, _)| earlier == shown);
        let order = candidates.iter().position(|(other, _)| other == shown);
        (is_repeated, order, std::cmp::Reverse(label.anchor.servers().intersection(named.servers).len()))
    }) {
        chosen.push(candidates.remove(best));
    }
    chosen.into_iter().map(|(_, label)| label).collect()
}

/// Lists all labels that the step could show, the most informative first. The caller supplies two lists of labels. `of_sentence` is
/// inserted after the labels that are always shown, and `happened` is inserted near the end, just before the labels of heartbeats.
fn candidates(
    of_sentence: Vec<(Shown, Label)>,
    happened: Vec<(Shown, Label)>,
    flights: &[(MessageId, &Flight)],
    named: &Named,
    inputs: StageInputs<'_>,
) -> Vec<(Shown, Label)> {
    use Shown::{Always, OnlyIf, Usually};
    let world = inputs.run.world();
    let of_hosts = |label: &dyn Fn(&Host) -> Option<Label>| {
        world.hosts().iter().filter_map(label).collect::<Vec<Label>>()
    };
    let tags = |tone, words: String, has_it: &dyn Fn(&Host) -> bool| {
        of_hosts(&|host| has_it(host).then(|| Label::at(host.id(), tone, text::capitalize(&words))))
    };
    let flying: Vec<(Shown, Label)> = flights
        .iter()
        .map(|(id, flight)| (when_shown(flight, named, inputs), of_flight(*id, flight, named, inputs)))
        .collect();
    let in_flight = |wanted: Shown| {
        flying.iter().filter(|(shown, _)| *shown == wanted).map(|(_, label)| label.clone()).collect()
    };
    let always =
        [clients::harm_labels(inputs), Vec::from_iter(replies::deciding_message(inputs)), in_flight(Always)];
    let mut all: Vec<(Shown, Label)> = always.into_iter().flatten().map(|label| (Always, label)).collect();
    all.extend(of_sentence);
    let mut add =
        |shown: Shown, labels: Vec<Label>| all.extend(labels.into_iter().map(|label| (shown, label)));

    add(Usually(Keyword::Delay), in_flight(Usually(Keyword::Delay)));
    add(OnlyIf(Keyword::Client), in_flight(OnlyIf(Keyword::Client)));
    add(Usually(Keyword::Refuse), in_flight(Usually(Keyword::Refuse)));
    add(Usually(Keyword::Refuse), of_hosts(&|host| replies::refusal(host, named, inputs)));

    add(Usually(Keyword::Vote), of_hosts(&|host| replies::vote(host, inputs)));
    add(Usually(Keyword::Vote), in_flight(Usually(Keyword::Vote)));
    if inputs.symbols.has_counts && inputs.viewpoint.alone.is_none() && world.hosts().len() > 1 {
        add(Usually(Keyword::Candidate), counters::of_candidates(all_servers(world), world));
    }
    add(Usually(Keyword::Lost), losses::labels(inputs));
    add(Usually(Keyword::Lost), tags(Tone::No, tr!("hears nobody"), &|host| news::is_deaf(host, inputs)));
    add(Usually(Keyword::Candidate), in_flight(Usually(Keyword::Candidate)));
    add(Usually(Keyword::Snapshot), in_flight(Usually(Keyword::Snapshot)));
    add(Usually(Keyword::Snapshot), of_hosts(&|host| replies::snapshot(host, inputs)));
    add(Usually(Keyword::Answer), in_flight(Usually(Keyword::Answer)));
    add(Usually(Keyword::Send), in_flight(Usually(Keyword::Send)));
    happened.into_iter().for_each(|(shown, label)| add(shown, vec![label]));
    add(Usually(Keyword::Heartbeat), in_flight(Usually(Keyword::Heartbeat)));
    all
}

/// Whether the step's sentence mentions this kind of message by its name in the Raft paper, such as AppendEntries.
fn has_name_of(packet: &Packet, named: &Named) -> bool {
    named.messages.contains(&text::kind(packet))
}

fn when_shown(flight: &Flight, named: &Named, inputs: StageInputs<'_>) -> Shown {
    // If a scenario holds back a message, the step is usually about that message, so the message gets a label. This doesn't apply to
    // heartbeats, which a scenario only holds back to keep them out of the way.
    let is_held_for_step = !named.has_focus && !is_routine(&flight.packet, inputs.run.world());
    let is_held = flight.held.is_some();
    Shown::Usually(match &flight.packet {
        _ if inputs.viewpoint.alone.is_some() || is_held && (is_held_for_step || !inputs.is_read()) => {
            return Shown::Always;
        }
        packet if has_name_of(packet, named) => return Shown::Always,
        _ if is_held && named.has(Keyword::Delay) => Keyword::Delay,
        Packet::Request { .. } if named.has(Keyword::Client) => {
            return Shown::OnlyIf(Keyword::Client);
        }
        packet if wording::of(packet, inputs.run, false).kind == wording::Kind::No => Keyword::Refuse,
        packet if is_routine(packet, inputs.run.world()) => Keyword::Heartbeat,
        Packet::Raft(Message { body: Body::RequestVote(_), .. }) => Keyword::Candidate,
        Packet::Raft(Message { body: Body::RequestVoteReply(_), .. }) => Keyword::Vote,
        Packet::Raft(Message { body: Body::InstallSnapshot(_) | Body::InstallSnapshotReply(_), .. }) => {
            Keyword::Snapshot
        }
        Packet::Raft(_) => Keyword::Send,
        Packet::Request { .. } | Packet::Answer { .. } => Keyword::Answer,
    })
}

fn of_flight(id: MessageId, flight: &Flight, named: &Named, inputs: StageInputs<'_>) -> Label {
    let mut label = messages::in_flight(id, flight, inputs);
    if let Some(check) = wording::check(&flight.packet, &named.entries) {
        label.forms.insert(0, check);
    }
    if has_name_of(&flight.packet, named) {
        label.forms.insert(0, text::kind(&flight.packet).to_owned());
    }
    label
}

/// The messages in flight between the servers that a step mentions. Messages that no longer matter are omitted, and so are routine messages
/// such as heartbeats.
fn flights_in_focus<'a>(named: &Named, inputs: StageInputs<'a>) -> Vec<(MessageId, &'a Flight)> {
    let world = inputs.run.world();
    let ends =
        |flight: &Flight| Anchor::Arrow { from: flight.packet.from(), to: flight.packet.to() }.servers();
    let named_ends = |flight: &Flight| ends(flight).intersection(named.servers).len();
    let mut flights = visible(inputs);
    // Prefer messages whose sender and receiver are both mentioned in the step's text. If there is no such message, one of the two is
    // enough, because a sentence such as *S1 asks the others* mentions only the sender.
    let most = flights.iter().map(|(_, flight)| named_ends(flight)).fold(1, u32::max);
    let needed = if !named.servers.is_empty() && inputs.player.narrows_focus() { most } else { 0 };
    flights.retain(|(id, flight)| {
        let packet = &flight.packet;
        let is_in_vain = matches!(packet, Packet::Raft(message) if world.server(message.to).is_none());
        let is_noise = is_routine(packet, world) && !named.has(Keyword::Heartbeat);
        let is_named = named_ends(flight) >= needed.min(ends(flight).len());
        flight.waits
            || is_singled_out(*id, flight, inputs)
            || is_named && !is_noise && !is_in_vain && !is_overtaken_no(packet, world)
    });
    // At a step, the newest messages get the labels. During playback, the oldest messages keep their labels, to avoid flicker.
    if inputs.is_arranged() {
        flights.reverse();
    }
    flights
}

/// Whether this is an outdated AppendEntries rejection: it reports a mismatch, but the two logs have since become equal.
fn is_overtaken_no(packet: &Packet, world: &World) -> bool {
    let Packet::Raft(Message { from, to, body: Body::AppendEntriesReply(reply), .. }) = packet else {
        return false;
    };
    let end = |server| world.host(server).map(|host| host.log().end());
    matches!(reply.outcome, raft::AppendOutcome::Mismatch { .. }) && end(*from) == end(*to)
}
