//! The card for the selected log entry: which servers have the entry, whether it is committed and why, and when it was added.

use experiment::News;
use player::names::Names;
use player::servers::all_servers;
use raft::{LogIndex, Reason, Term};
use scenario::Question;

use crate::features::prelude::*;
use crate::features::shared::classes::term_class;
use crate::features::{Command as AnyCommand, event_list, logs, look};
use crate::ui::spoken;
use crate::ui::with_spoken_forms;
use crate::ui::{CardFact, facts, source};

/// The entry card. It has no state of its own, because the `Player` stores the selection.
#[derive(Default)]
pub struct State;

commands! {}

impl Feature for State {
    fn view(&self, cx: &ViewContext, on: &Callback<AnyCommand>) -> Html {
        entry(cx.player, on)
    }
}

/// Draws the card for the selected cell of the logs. Draws nothing if no cell is selected.
fn entry(player: &Player, on: &Callback<AnyCommand>) -> Html {
    let Some((host, index)) =
        player.inspection.cell.and_then(|cell| Some((player.world().host(cell.server)?, cell.index)))
    else {
        return Html::default();
    };
    let term = index.map_or(Some(host.term()), |index| host.log().term_at(index));
    let (name, what, known) = match index {
        Some(index) => {
            let holders = term.map_or_else(Vec::new, |term| holders(player.world(), index, term));
            (tr!("Entry {index} on {}", host.id()), content(host, index, player.names()), holders)
        }
        None => (
            tr!("State of {}", host.id()),
            applied(host),
            vec![CardFact::new(translatable("values"), machine(host))],
        ),
    };
    let class = classes!("entry-card", term_class(term.unwrap_or_default()));
    html! {
        <div role="group" {class} aria-label={spoken(&tr!("{name}, {what}"))}>
            <div class="card-top">
                <h3>{ name }<span>{ with_spoken_forms(&what) }</span></h3>
                if index.is_some() {
                    { button(look::Command::Open(Tab::WhyNot), None, on) }
                }
                if index.is_some_and(|index| index < host.log().last_index()) {
                    { button(logs::Command::End, None, on) }
                }
                { button(logs::Command::CloseEntry, None, on) }
            </div>
            { facts(&known) }
            if let Some(index) = index {
                { commit_reason(player, host.id(), index) }
                { term.and_then(|term| origin(&player.run, host.id(), (index, term), on)) }
            }
        </div>
    }
}

fn content(host: &Host, index: LogIndex, names: Names<'_>) -> String {
    match (host.log().entry(index), host.log().term_at(index)) {
        (Some(entry), _) => tr!(
            "term {} · {}",
            entry.term,
            names.entry(&entry.command).unwrap_or_else(|| text::entry_label(&entry.command))
        ),
        (None, Some(term)) => tr!("term {term} · in the snapshot"),
        (None, None) if index <= host.log().base_index() => tr!("in the snapshot"),
        (None, None) => tr!("no entry"),
    }
}

/// Lists which servers have an entry on disk, which have it only in memory, and which are missing it.
fn holders(world: &World, index: LogIndex, term: Term) -> Vec<CardFact> {
    let holders = scenario::holders(world, index, term);
    let missing = all_servers(world).difference(holders.on_disk).difference(holders.in_memory);
    let kinds = [
        (translatable("on disk"), holders.on_disk),
        (translatable("in memory only"), holders.in_memory),
        (translatable("missing"), missing),
    ];
    let some = kinds.into_iter().filter(|(_, servers)| !servers.is_empty());
    some.map(|(name, servers)| CardFact::new(name, text::servers(servers))).collect()
}

fn applied(host: &Host) -> String {
    let state = host.server().map(raft::Server::state);
    state.map_or_else(String::new, |state| tr!("after entry {}", state.last_applied()))
}

fn machine(host: &Host) -> String {
    match host.server() {
        Some(_) if host.key_value().iter().next().is_some() => text::machine(host),
        Some(_) => tr!("empty"),
        None => tr!("lost in the crash"),
    }
}

/// Why an entry is committed, or why not.
fn commit_reason(player: &Player, server: ServerId, index: LogIndex) -> Html {
    let question = Question::Commits(server, index);
    let answers = scenario::why_not_after(player.world(), player.run.judges(), question);
    html! {
        if let Some(because) = answers.first() {
            <p><b>{ tr!("{}.", because.headline) }</b>{ language::gap() }{ &because.detail }{ " " }{ source(because.source) }</p>
        }
    }
}

/// Says when `server` received the entry or when the leader created it. Returns `None` if that event is no longer in the run's event feed.
fn origin(
    run: &Experiment,
    server: ServerId,
    entry: (LogIndex, Term),
    on: &Callback<AnyCommand>,
) -> Option<Html> {
    let (item, is_created, leader) = run.feed().latest(true).find_map(|item| {
        let News::Explained(_, decided, reason) = &item.news else { return None };
        let created = (item, true, *decided);
        match *reason {
            Reason::AppendedCommand { index, term, .. } | Reason::AppendedNoop { index, term } => {
                ((index, term) == entry).then_some(created)
            }
            Reason::ChangedMembership { index, .. } => (index == entry.0).then_some(created),
            Reason::AppendedEntries { leader, first, last, .. } if *decided == server => {
                (first <= entry.0 && entry.0 <= last).then_some((item, false, leader))
            }
            _ => None,
        }
    })?;
    let onclick = click(event_list::Command::Explain(item.moment(), Some(item.number)), on);
    let at = text::seconds(item.moment().at);
    let how = match is_created {
        true => tr!("Created by the leader {leader} at {at} s. "),
        false => tr!("Received from the leader {leader} at {at} s. "),
    };
    Some(html! {
        <p>{ how }
            <button type="button" class="small" data-do="tell" {onclick}>{ translated("Go there") }</button>
        </p>
    })
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
