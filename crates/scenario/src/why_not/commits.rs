//! Why an entry is not committed.

use check::Judges;
use exam::Fate;
use language::{gap, tr, translated};
use raft::{
    AppendEntriesReply, AppendOutcome, Body, Command, Leader, LogIndex, Message, Pace, Progress, Rule,
    ServerId, ServerSet, State, Term, majority,
};
use sim::{Flight, Host, HostLog, Packet, World};

use super::Prediction;
use super::because;
use super::elections::could_lead;
use super::facts::{
    Clause, Rpc, awaited, first_in_flight, join_clauses, per_server, predictions, reach, silence,
};
use super::fate::fate;
use crate::holders::{Holders, counted_holders, holders, holds};
use crate::narrate::Sentence;
use crate::narrate::words::{held_by, list, still_needed, tally};

pub(super) fn why_not_committed(
    world: &World,
    judges: Option<&Judges>,
    s: ServerId,
    index: LogIndex,
) -> Vec<Sentence> {
    let Some(host) = world.host(s) else { return Vec::new() };
    let log = host.log();
    if index <= log.base_index() {
        let headline = tr!("Entry {index} is committed: {s}'s snapshot covers it");
        let sentence = because(Rule::Compaction, headline, "");
        return vec![committed(world, index, log.term_at(index), sentence)];
    }
    let commit = host.server().map(|server| server.state().commit_index());
    if let Some(commit) = commit.filter(|commit| index <= *commit) {
        let headline = tr!("Entry {index} is committed, and {s} knows it");
        let detail = tr!("Its commit index is {commit}.");
        let sentence = because(Rule::Leaders4, headline, detail);
        return vec![committed(world, index, log.term_at(index), sentence)];
    }
    let Some(term) = log.term_at(index) else {
        return missing(world, host, index);
    };
    if let Some(judges) = judges
        && let Some(other) = other_is_committed(world, judges, host, index, term)
    {
        return vec![other];
    }
    // A snapshot doesn't show which entry was at this index, so ask the property checkers (`judges`) whether a different entry
    // was committed there.
    let is_other =
        judges.is_some_and(|judges| index <= judges.last_committed() && !judges.is_committed(index, term));
    if !is_other && let Some(known) = known(world, host, index, term) {
        return vec![known];
    }
    let sentences = undecided(world, host, index, term);
    match judges {
        Some(judges) if judges.is_committed(index, term) => remembered(world, index, term, sentences),
        _ => sentences,
    }
}

/// Explains that a different entry is committed at `index`. This covers the cases in which the newest leader's log can't show the
/// committed entry: there is no leader, or the leader's snapshot covers the index. The property checkers (`judges`) can still tell
/// which entry is committed, because they remember every entry that is still in some log.
fn other_is_committed(
    world: &World,
    judges: &Judges,
    host: &Host,
    index: LogIndex,
    term: Term,
) -> Option<Sentence> {
    let is_shown = newest_leader(world).is_some_and(|(leader, ..)| leader.log().base_index() <= index);
    if is_shown || judges.last_committed() < index || judges.is_committed(index, term) {
        return None;
    }
    let s = host.id();
    let has_it = |other: &&Host| other.log().term_at(index) == Some(term) && could_lead(world, other);
    if world.hosts().iter().any(|other| has_it(&other)) {
        let detail = tr!(
            "{s}'s entry is from term {term}, and a server with it could still win an election. In correct Raft, that can't happen unless a disk loses data."
        );
        let sentence = because(Rule::AppendEntries3, tr!("A different entry {index} is committed"), detail);
        return Some(sentence.predicting([Prediction::CanReturn { index, term }]));
    }
    let headline = tr!("A different entry {index} is committed, so {s} will lose its own");
    let detail = tr!(
        "{s}'s entry is from term {term}, and no leader can have it. The next leader to reach {s} will replace it."
    );
    let lost = Prediction::NoLeaderHas { index, term };
    Some(because(Rule::AppendEntries3, headline, detail).predicting([lost]))
}

/// Extends a sentence about a committed entry, to say whether the entry can still be lost. Raft guarantees that a committed
/// entry survives, but only if no disk loses data.
pub(super) fn committed(world: &World, index: LogIndex, term: Option<Term>, sentence: Sentence) -> Sentence {
    let Some(term) = term else { return sentence };
    let without = |host: &&Host| !holds(host, index, term) && could_lead(world, host);
    let rivals: ServerSet = world.hosts().iter().filter(without).map(Host::id).collect();
    if rivals.is_empty() {
        return sentence.predicting([Prediction::Stays { index, term }]);
    }
    let loss = tr!(
        "But {} could still win an election without it. In correct Raft, that can't happen unless a disk loses data.",
        list(rivals)
    );
    let detail =
        if sentence.detail.is_empty() { loss } else { format!("{}{}{loss}", sentence.detail, gap()) };
    Sentence { detail, ..sentence }.predicting([Prediction::CanBeLost { index, term }])
}

/// The newest leader, with its state.
fn newest_leader(world: &World) -> Option<(&Host, &State, &Leader)> {
    let host = world.host(world.leader()?)?;
    let (state, leader) = host.leading()?;
    Some((host, state, leader))
}

/// Explains why `host` has no entry at `index`.
fn missing(world: &World, host: &Host, index: LogIndex) -> Vec<Sentence> {
    let s = host.id();
    let headline = match host.log().last_index() {
        LogIndex::ZERO => tr!("{s} has no entry {index}: its log is empty"),
        last => tr!("{s} has no entry {index}: its log ends at entry {last}"),
    };
    let mut sentences = Vec::new();
    match newest_leader(world)
        .filter(|(leader, state, _)| leader.id() != s && index <= state.log().last_index())
    {
        Some((leader, state, knows)) => {
            let detail = tr!("{}, the leader, has it.", leader.id());
            let why = not_counted(world, state, knows, index, [s].into_iter().collect());
            // The leader still counts this server's copy of the entry, although the server's disk has lost it.
            if counted_holders(state, knows, index).contains(s) {
                return vec![because(Rule::Leaders3, headline, detail + gap() + &why.detail)];
            }
            sentences.extend([because(Rule::Leaders3, headline, detail), why]);
        }
        _ => sentences.push(because(Rule::Leaders2, headline, translated("No leader has it either."))),
    }
    sentences
}

/// Explains that the entry is committed, but that `host` doesn't know this yet. Returns `None` if no server knows that the entry is
/// committed.
fn known(world: &World, host: &Host, index: LogIndex, term: Term) -> Option<Sentence> {
    let s = host.id();
    let knows = |other: &&Host| {
        let commit = other.server().map_or(LogIndex::ZERO, |server| server.state().commit_index());
        index <= commit && holds(other, index, term)
    };
    let leading = newest_leader(world).map(|(leader, ..)| leader).filter(knows);
    let other = leading.or_else(|| world.hosts().iter().find(knows))?;
    let from = other.id();
    let headline = tr!("Entry {index} is committed, but {s} does not know it yet");
    let leader = newest_leader(world).map(|(leader, ..)| leader.id()).filter(|leader| *leader != s);
    let mut predictions = Vec::new();
    let next = match leader.map(|leader| (leader, silence(world, leader, s))) {
        _ if host.server().is_none() => {
            tr!("{s} has crashed, and the commit index is only kept in memory.")
        }
        _ if host.is_paused() => tr!("{s} is paused, and learns nothing until it resumes."),
        // The server is in a later term, so it rejects the leader's messages, and its reply would make the leader step down (§5.1).
        Some((leader, None)) if world.host(leader).is_some_and(|leader| leader.term() < host.term()) => {
            tr!(
                "{s} is already in a later term than {leader}, the leader, so it will find out from the next leader."
            )
        }
        Some((leader, Some(silence))) => {
            predictions.extend(silence.predictions);
            tr!("{s} would learn it from {leader}, the leader, but {}.", silence.text)
        }
        Some((leader, None)) if counts_on_lost(world, leader, s) => {
            tr!("But {leader}, the leader, thinks {s} still has entries that its disk has lost.")
        }
        Some((leader, None)) if leader == from && !is_matched(world, from, s, index) => {
            tr!("{from}, the leader, will say so once it has {s}'s acknowledgement.")
        }
        Some((leader, None)) if leader == from => {
            predictions.push(Prediction::Learns { server: s, from, index });
            let appends = |body: &Body| matches!(body, Body::AppendEntries(_));
            // If an AppendEntries is still in flight, the leader's next message may overtake it, and the follower would then reject
            // that next message. So in that case, don't promise that the very next message will inform the follower.
            match first_in_flight(world, [from, s], "", &appends) {
                Some(_) => tr!("{from}, the leader, will say so in one of its next messages."),
                None => tr!("{from}, the leader, will say so in its next message."),
            }
        }
        Some((leader, None)) => tr!("{s} will learn it once {leader}, the leader, knows it."),
        None if newest_leader(world).is_some() => {
            tr!("{s} will know it once it has committed an entry of its own term.")
        }
        None => tr!("{s} will learn it from the next leader."),
    };
    let commit = other.server().map_or(LogIndex::ZERO, |server| server.state().commit_index());
    let detail = tr!("{from} has committed up to entry {commit}. {next}");
    let sentence = because(Rule::AppendEntries5, headline, detail).predicting(predictions);
    Some(committed(world, index, Some(term), sentence))
}

/// Whether a leader believes that a follower has entries that aren't in its log. Only a disk that loses data can cause that.
fn counts_on_lost(world: &World, leader: ServerId, follower: ServerId) -> bool {
    let Some(((state, progress), host)) =
        world.host(leader).and_then(Host::leading).zip(world.host(follower))
    else {
        return false;
    };
    let matched =
        progress.followers().find(|(id, _)| *id == follower).map(|(_, progress)| progress.match_index);
    matched.is_some_and(|index| {
        host.log().last_index() < index
            || state.log().term_at(index).is_some_and(|term| !holds(host, index, term))
    })
}

/// Whether the follower will accept the leader's next message (§5.3), and is known to have the entry at `index`. The leader's
/// match index must have reached `index`, and its next index must leave no gap in the follower's log.
fn is_matched(world: &World, leader: ServerId, follower: ServerId, index: LogIndex) -> bool {
    let last = world.host(follower).map(|host| host.log().last_index());
    let has_entries = |body: &Body| matches!(body, Body::AppendEntries(append) if !append.entries.is_empty());
    // An AppendEntries in flight can fill a gap in the follower's log. Rely on such a message only if the links work in both
    // directions: if some entries get lost, the follower's reply must be able to tell the leader.
    let (reached, _) = reach(world, leader, [follower].into_iter().collect(), Rpc::ENTRIES);
    let gets_more =
        !reached.is_empty() && first_in_flight(world, [leader, follower], "", &has_entries).is_some();
    let mut known =
        world.host(leader).and_then(Host::leading).into_iter().flat_map(|(_, leader)| leader.followers());
    known.any(|(id, progress)| {
        id == follower
            && index <= progress.match_index
            && (gets_more || Some(progress.next_index) <= last.map(LogIndex::next))
    })
}

/// Prepends a sentence which says that the entry is committed, although all servers that knew this have since crashed.
fn remembered(world: &World, index: LogIndex, term: Term, sentences: Vec<Sentence>) -> Vec<Sentence> {
    let headline = tr!("Entry {index} is committed, but every server that knew it has crashed");
    let detail = translated(
        "A leader that has the entry will commit it again, along with the first entry of its own term.",
    );
    let forgotten = committed(world, index, Some(term), because(Rule::Leaders4, headline, detail));
    // Keep the other `sentences` only if there is a leader. Without a leader, they add nothing to the explanation.
    let rest = sentences.into_iter().filter(|_| newest_leader(world).is_some());
    [forgotten].into_iter().chain(rest).collect()
}

fn undecided(world: &World, host: &Host, index: LogIndex, term: Term) -> Vec<Sentence> {
    let s = host.id();
    let Some((leading, state, leader)) = newest_leader(world) else {
        let Holders { on_disk, in_memory } = holders(world, index, term);
        let membership = host.membership();
        let voters = membership.voters.union(membership.outgoing);
        let held = tally(membership, on_disk.union(in_memory).intersection(voters));
        let could_lead_without = |other: &&Host| !holds(other, index, term) && could_lead(world, other);
        let can_be_lost = world.hosts().iter().any(|other| could_lead_without(&other));
        let fate = fate(world, index, term);
        let (future, prediction) = match fate {
            Fate::Doomed => (fate.sentence(), Prediction::NoLeaderHas { index, term }),
            _ if fate == Fate::Safe || stays(world, host, index, term) => {
                (Fate::Safe.sentence(), Prediction::Stays { index, term })
            }
            Fate::Open { .. } if can_be_lost => (fate.sentence(), Prediction::CanBeLost { index, term }),
            Fate::Open { .. } => (fate.sentence(), Prediction::NextLeaderHas { index, term }),
            _ if can_be_lost => {
                (tr!("The next leader may not have it."), Prediction::CanBeLost { index, term })
            }
            _ => (
                tr!("The next leader has it, but a later one may not."),
                Prediction::NextLeaderHas { index, term },
            ),
        };
        let detail = tr!("{held} have it. {future}");
        let headline = translated("There is no leader, and only a leader can mark new entries as committed");
        return vec![because(Rule::Leaders4, headline, detail).predicting([prediction])];
    };
    let (l, leads) = (leading.id(), state.current_term());
    let mut sentences = Vec::new();
    if leading.is_paused() {
        let headline = tr!("{l}, the leader, is paused");
        let paused =
            because(Rule::Leaders4, headline, translated("It can't commit anything until it resumes."));
        sentences.push(paused.predicting([Prediction::Rests(l)]));
    }
    if !holds(leading, index, term) {
        // A deposed leader that hasn't heard of the new leader still counts copies of the entry, so show its count too.
        let replaced = host.leading().filter(|(state, _)| state.current_term() == term);
        sentences.extend(replaced.map(|(state, leader)| counted(state, leader, index, &s.to_string())));
        let lost = counts_on_lost(world, l, s);
        sentences.push(not_the_leaders(host, leading, index, term, lost));
        return sentences;
    }
    let needed = if term == leads { index } else { first_of_term(state, index) };
    let membership = state.membership();
    if term != leads {
        let old = counted_holders(state, leader, index);
        let headline = tr!("Entry {index} is from term {term}, so {l} can't commit it by counting copies");
        let next = if needed <= state.log().last_index() {
            tr!("Once its own entry {needed} is committed, so is this one")
        } else {
            tr!("It has no such entry yet, but the next request will add one")
        };
        let detail = tr!(
            "As far as {l} knows, {} have it. But {l} leads term {leads}, and a leader only counts copies of entries from its own term (Figure 8). {next}.",
            tally(membership, old)
        );
        let with = [Prediction::CommitsWith { leader: l, index, with: needed }];
        sentences.push(because(Rule::Leaders4, headline, detail).predicting(with));
        if state.log().last_index() < needed {
            return sentences;
        }
    }
    sentences.push(counted(state, leader, needed, &tr!("{l}, the leader,")));
    let voters = membership.voters.union(membership.outgoing);
    let without = voters.difference(counted_holders(state, leader, needed));
    if !without.is_empty() {
        sentences.push(not_counted(world, state, leader, needed, without));
    }
    if s != l
        && !without.contains(s)
        && let Some(silence) = silence(world, l, s)
    {
        let why = vec![silence];
        let headline = tr!("{s} would not learn that it is committed");
        sentences
            .push(because(Rule::AppendEntries5, headline, join_clauses(&why)).predicting(predictions(why)));
    }
    sentences
}

/// Whether every future leader has an entry, as long as no disk loses data.
///
/// This holds if the servers without the entry are not a majority, and none of their logs ends in a later term than the
/// entry's. To win, such a server needs the vote of a server that has the entry, and that voter's log is more up-to-date
/// (§5.4.1). These servers could only get entries of a later term from a leader. But that leader has the entry, and would
/// replicate it to them first.
fn stays(world: &World, host: &Host, index: LogIndex, term: Term) -> bool {
    let on_disk = holders(world, index, term).on_disk;
    let others = || world.hosts().iter().filter(|other| !on_disk.contains(other.id()));
    // A follower may still be using any of the configurations that come before this entry in the log, so check all of those
    // configurations.
    let earlier = host.log().iter().take_while(|entry| entry.index <= index);
    let earlier = earlier.filter_map(|entry| match &entry.command {
        Command::Configure(membership) => Some(*membership),
        _ => None,
    });
    let mut configurations = world.hosts().iter().map(Host::membership).chain(earlier);
    // A server may have lost entries from a later term after sending them. The message in flight still carries those entries, so
    // check the messages too.
    let is_later = |flight: &Flight| match &flight.packet {
        Packet::Raft(Message { from, body: Body::AppendEntries(append), .. }) => {
            !on_disk.contains(*from) && append.entries.iter().any(|entry| term < entry.term)
        }
        _ => false,
    };
    others().all(|other| other.log().last_term() <= term)
        && !configurations.any(|membership| {
            !membership.voters.is_empty() && membership.is_quorum(membership.all().difference(on_disk))
        })
        && !world.flights().any(|(_, flight)| is_later(flight))
}

/// A sentence that says how many copies of the entry at `index` the leader has counted, and how many it still needs.
fn counted(state: &State, leader: &Leader, index: LogIndex, name: &str) -> Sentence {
    let (membership, holders) = (state.membership(), counted_holders(state, leader, index));
    let (held, missing) = (tally(membership, holders), still_needed(membership, holders));
    let headline = tr!("{} counts {held} for entry {index}: {missing}", state.id());
    let more = majority(membership.voters).saturating_sub(holders.intersection(membership.voters).len());
    let leader = state.id();
    if state.config().leader_waits && state.log().durable_index() < index {
        let detail = tr!(
            "As far as {name} knows, {}. It also waits for its own disk.",
            held_by(leader, holders, membership)
        );
        return because(Rule::Leaders4, headline, detail);
    }
    let needs = if membership.is_joint() {
        Prediction::NeedsBoth { leader, index }
    } else {
        Prediction::Needs { leader, index, more }
    };
    because(
        Rule::Leaders4,
        headline,
        tr!("As far as {name} knows, {}.", held_by(leader, holders, membership)),
    )
    .predicting([needs])
}

/// The index of the first entry after `after` that is from the leader's own term. If there is no such entry, the index just
/// past the end of the log.
fn first_of_term(state: &State, after: LogIndex) -> LogIndex {
    let own = state.log().iter().rev().take_while(|entry| after < entry.index);
    let own = own.take_while(|entry| entry.term == state.current_term()).last();
    own.map_or(state.log().last_index().next(), |entry| entry.index)
}

/// Explains what will happen to the entry of `host`, given that the leader (`leading`) doesn't have that entry in its log.
fn not_the_leaders(host: &Host, leading: &Host, index: LogIndex, term: Term, lost: bool) -> Sentence {
    let (s, l, log): (_, _, HostLog<'_>) = (host.id(), leading.id(), leading.log());
    let leads = leading.term();
    let detail = if lost {
        tr!("But {l} thinks {s} still has entries that its disk has lost.")
    } else {
        tr!("If {l} stays the leader, {s} will delete its own entry when {l}'s log reaches it.")
    };
    let sentence = match log.term_at(index) {
        Some(other) => because(
            Rule::AppendEntries3,
            tr!("{l}, the leader of term {leads}, has a different entry {index}"),
            tr!("It is from term {other}, {s}'s from term {term}. {detail}"),
        ),
        None => because(
            Rule::AppendEntries3,
            tr!("{l}, the leader of term {leads}, has no entry {index}"),
            detail,
        ),
    };
    sentence.predicting((!lost).then_some(Prediction::Replaces { leader: l, server: s, index, term }))
}

/// Explains why the leader doesn't count the servers in `of` as having the entry yet.
fn not_counted(world: &World, state: &State, leader: &Leader, index: LogIndex, of: ServerSet) -> Sentence {
    let (reached, mut why) = awaited(world, state.id(), of, Rpc::ENTRIES);
    why.extend(per_server(reached, &|server| why_not_counted(world, state, leader, index, server)));
    let sentence = because(Rule::Leaders3, tr!("Not counted yet: {}", list(of)), join_clauses(&why));
    sentence.predicting(predictions(why))
}

fn why_not_counted(world: &World, state: &State, leader: &Leader, index: LogIndex, of: ServerId) -> Clause {
    let l = state.id();
    let disk = Prediction::AwaitsDisk { server: of, index };
    if of == l && world.host(l).is_some_and(Host::is_paused) {
        return translated("it is paused, so it counts nothing").into();
    }
    if of == l {
        return Clause::new(translated("its own disk is still writing it"), [disk]);
    }
    let Some(host) = world.host(of) else { return translated("it is not started").into() };
    if state.log().term_at(index).is_some_and(|term| holds(host, index, term)) {
        if host.server().is_some_and(|server| server.state().log().durable_index() < index) {
            return Clause::new(translated("the disk is still writing it"), [disk]);
        }
        return first_in_flight(world, [of, l], translated("its acknowledgement"), &|body| {
            acknowledges(body, index)
        })
        .unwrap_or_else(|| tr!("it has the entry, and {l} will learn that with the next heartbeat").into());
    }
    let progress = leader.followers().find(|(follower, _)| *follower == of).map(|(_, progress)| progress);
    let gets_snapshot = progress.is_some_and(|progress| matches!(progress.pace, Pace::Snapshot { .. }));
    // The leader won't resend the lost entries, because a match index never decreases within a term (Figure 2).
    if counts_on_lost(world, l, of) && !gets_snapshot {
        return tr!("its disk has lost entries that it had acknowledged. {l} won't resend them in this term, but a new leader will").into();
    }
    let lost = host.log().last_index().next();
    let outdated = translated("its acknowledgement of an entry that it no longer has");
    if let Some(clause) = first_in_flight(world, [of, l], outdated, &|body| acknowledges(body, lost)) {
        return clause;
    }
    if let Some(clause) =
        first_in_flight(world, [l, of], translated("the entry"), &|body| carries(body, index))
    {
        return clause;
    }
    let Some(Progress { next_index, pace, .. }) = progress else {
        let is_final = world.host(l).is_some_and(|own| own.unsent().all(|message| message.to != of));
        let nothing = is_final.then_some(Prediction::HearsNothing { server: of, from: l });
        return Clause::new(tr!("{l} sends nothing to it"), nothing);
    };
    if let Pace::Snapshot { index, offset, .. } = pace {
        return tr!("it first gets the snapshot up to entry {index}, and has {offset} bytes of it").into();
    }
    if index < *next_index {
        return tr!("the message with the entry is lost, and {l} will notice with the next heartbeat").into();
    }
    if 0 < host.disk().writing() {
        let text = tr!("the disk is still writing, and {l} waits for the answer before it sends more");
        return Clause::new(text, [disk]);
    }
    if world
        .host(l)
        .is_some_and(|own| own.unsent().any(|message| message.to == of && carries(&message.body, index)))
    {
        return tr!("{l} sends it once its own disk has finished writing").into();
    }
    let answers = |body: &Body| matches!(body, Body::AppendEntriesReply(_));
    let answer = tr!("the answer that {l} is waiting for");
    if let Some(clause) = first_in_flight(world, [of, l], &answer, &answers) {
        return clause;
    }
    let text = tr!("{l} is waiting for an answer before it sends entry {index}");
    Clause::new(text, [Prediction::AwaitsAnswer { leader: l, from: of, index }])
}

fn carries(body: &Body, index: LogIndex) -> bool {
    matches!(body, Body::AppendEntries(append) if append.entries.iter().any(|entry| entry.index == index))
}

fn acknowledges(body: &Body, index: LogIndex) -> bool {
    matches!(body, Body::AppendEntriesReply(AppendEntriesReply {
        outcome: AppendOutcome::Matches { match_index }, ..
    }) if index <= *match_index)
}
