//! The card of a message: its fields as named in the paper, and what would happen if it arrived now.

use raft::{AppendEntries, AppendOutcome, Body, InstallOutcome, VotePurpose};
use scenario::Sentence;
use sim::{Answer, Ask, Flight, MessageId, Packet};

use crate::features::look;
use crate::features::prelude::*;
use crate::features::shared::card::{Card, route, section};
use crate::features::shared::refusal;
use crate::features::{Command as AnyCommand, message};
use crate::ui::CardFact;

/// The message card. It has no state of its own, because the `Player` stores the selection.
#[derive(Default)]
pub struct State;

commands! {}

impl Feature for State {
    fn view(&self, cx: &ViewContext, on: &Callback<AnyCommand>) -> Html {
        cx.player
            .selected_flight()
            .map_or_else(Html::default, |(id, flight)| message_card(cx, id, flight, on))
    }
}

fn message_card(cx: &ViewContext, id: MessageId, flight: &Flight, on: &Callback<AnyCommand>) -> Html {
    use sim::MessageAction::{Deliver, Drop, Duplicate, Hold, Release};
    let packet = &flight.packet;
    let to = text::endpoint(packet.to());
    let mut facts = fields(packet);
    facts.push(CardFact::new(translatable("sent"), format!("{} s", text::seconds(flight.sent))));
    facts.push(arrival(cx.player, flight, &to));
    let hold = if flight.held.is_some() { Release } else { Hold };
    let buttons = cx.buttons(
        [Deliver, hold, Drop, Duplicate]
            .map(message::Command::Do)
            .into_iter()
            .chain([message::Command::DELAY]),
        on,
    );
    let prediction = scenario::foresee(cx.player.world(), id).filter(|_| !cx.player.hides_forecasts());
    let cause = match packet {
        Packet::Raft(message) => refusal::behind(packet, flight.sent, &cx.player.run)
            .map(|reason| text::reason(message.from, reason)),
        Packet::Request { .. } | Packet::Answer { .. } => None,
    };
    let cause = cause.map(|why| html! { <p class="why-not-granted"><b>{ why.headline }</b>{ translated(". ") }{ why.detail }</p> });
    let card = Card {
        class: classes!("of-message"),
        title: translated(text::kind(packet)).to_owned(),
        subtitle: route(packet),
        controls: button(look::Command::Close, None, on),
        body: html! { <><div class="acts">{ buttons }</div>{ cause }{ prediction.as_ref().map(draw_prediction) }{ section("", &facts) }</> },
    };
    card.draw()
}

fn arrival(player: &Player, flight: &Flight, to: &str) -> CardFact {
    match flight.held {
        Some(since) => CardFact::new(translatable("held"), tr!("since {} s", text::seconds(since))),
        None if flight.waits => CardFact::new(translatable("waits"), tr!("until {to} resumes")),
        None => CardFact::new(
            translatable("arrives in"),
            text::millis(flight.arrives.since(player.world().now())),
        ),
    }
}

/// What would happen if the message arrived now.
fn draw_prediction(sentence: &Sentence) -> Html {
    html! {
        <p class="foreseen">
            <span>{ translated("If it arrived now: ") }</span>
            <strong>{ &sentence.headline }</strong>
            if !sentence.detail.is_empty() {
                { translated(". ") }{ &sentence.detail }
            }
        </p>
    }
}

fn field(name: &'static str, value: impl ToString) -> CardFact {
    CardFact::new(name, value.to_string())
}

fn fields(packet: &Packet) -> Vec<CardFact> {
    match packet {
        Packet::Raft(message) => [vec![field("term", message.term)], body_fields(&message.body)].concat(),
        Packet::Request { ask, serial, session, .. } => {
            let mut fields = vec![field(translatable("request"), text::asked(*ask))];
            fields.extend((*ask != Ask::Session).then(|| field(translatable("serial number"), serial)));
            fields.extend(session.map(|session| field(translatable("session"), session.0)));
            fields
        }
        Packet::Answer { serial, answer, .. } => {
            vec![
                field(translatable("serial number"), serial),
                field(translatable("answer"), describe_answer(answer)),
            ]
        }
    }
}

fn body_fields(body: &Body) -> Vec<CardFact> {
    let matched = |index| vec![field("success", true), field("matchIndex", index)];
    match body {
        Body::RequestVote(request) => {
            let (index, term) = (request.last_log_index, request.last_log_term);
            let mut fields = vec![field("lastLogIndex", index), field("lastLogTerm", term)];
            match request.purpose {
                VotePurpose::Elect => {}
                VotePurpose::PreVote => fields.push(field(translatable("purpose"), translated("pre-vote"))),
                VotePurpose::Transfer => {
                    fields.push(field(translatable("purpose"), translated("leadership transfer")))
                }
            }
            fields
        }
        Body::RequestVoteReply(reply) => {
            vec![field(if reply.pre_vote { "preVoteGranted" } else { "voteGranted" }, reply.vote_granted)]
        }
        Body::AppendEntries(request) => vec![
            field("prevLogIndex", request.prev_log_index),
            field("prevLogTerm", request.prev_log_term),
            field("entries", entries(request)),
            field("leaderCommit", request.leader_commit),
            field(translatable("round"), request.round.0),
        ],
        Body::AppendEntriesReply(reply) => {
            let mut fields = match reply.outcome {
                AppendOutcome::Matches { match_index } => matched(match_index),
                AppendOutcome::Mismatch { prev_log_index, conflict_term, conflict_index } => {
                    let mut fields =
                        vec![field("success", false), field(translatable("no match at"), prev_log_index)];
                    fields.extend(conflict_term.map(|term| field("conflictTerm", term)));
                    fields.push(field("conflictIndex", conflict_index));
                    fields
                }
                AppendOutcome::StaleTerm => vec![field("success", false)],
            };
            fields.push(field(translatable("round"), reply.round.0));
            fields
        }
        Body::InstallSnapshot(request) => vec![
            field("lastIncludedIndex", request.meta.last_included_index),
            field("lastIncludedTerm", request.meta.last_included_term),
            field("offset", request.offset),
            field("data", bytes(request.data.len() as u64)),
            field("done", request.done),
            field(translatable("round"), request.round.0),
        ],
        Body::InstallSnapshotReply(reply) => {
            let mut fields = match reply.outcome {
                InstallOutcome::Covers { match_index } => matched(match_index),
                InstallOutcome::Wants { last_included_index: index, next_offset } => {
                    vec![
                        field("lastIncludedIndex", index),
                        field(translatable("bytes received"), next_offset),
                    ]
                }
                InstallOutcome::StaleTerm => vec![field("success", false)],
            };
            fields.push(field(translatable("round"), reply.round.0));
            fields
        }
        Body::TimeoutNow => Vec::new(),
    }
}

fn bytes(count: u64) -> String {
    if count == 1 { tr!("1 byte") } else { tr!("{} bytes", text::thousands(count)) }
}

fn entries(request: &AppendEntries) -> String {
    const MAX_SHOWN: usize = 4;
    if request.entries.is_empty() {
        return tr!("none (heartbeat)");
    }
    let one = |entry: &raft::Entry| {
        tr!("{}: {} (term {})", entry.index, text::entry_label(&entry.command), entry.term)
    };
    let mut parts: Vec<String> = request.entries.iter().take(MAX_SHOWN).map(one).collect();
    if MAX_SHOWN < request.entries.len() {
        parts.push(tr!("{} more", request.entries.len() - MAX_SHOWN));
    }
    parts.join(translated(", "))
}

fn describe_answer(answer: &Answer) -> String {
    match answer {
        Answer::Done { value: None } => tr!("done, no value"),
        Answer::Done { value: Some(value) } => tr!("done, value {value}"),
        _ => text::message(experiment::What::Answer(*answer)),
    }
}
