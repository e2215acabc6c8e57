//! The card of a server: its state variables from Figure 2, its latest decisions, and all actions on it.

use player::variables::{Value, Variable};
use raft::Role;

use super::{decisions, facts, followers, links};
use crate::control::icon;
use crate::features::look;
use crate::features::prelude::*;
use crate::features::shared::card::{Card, condition};
use crate::features::shared::context::Slot;
use crate::features::shared::draw::icon;
use crate::features::shared::pane::answer_first;
use crate::ui::with_spoken_forms;

pub(super) fn card(cx: &ViewContext, host: &Host, on: &Callback<Command>) -> Html {
    let player = cx.player;
    let server = host.id();
    let is_for_experts = player.is_free() || cx.screen.detail(player) == Detail::Tools;
    let body = html! {
        if player.waits_for_answer() {
            { answer_first() }
        } else {
            { variables(host, player) }
            if cx.screen.looks_inside(player) && player.has_taught_entries() { { decisions::list(cx, server, on) } }
            if is_for_experts && !player.has_guests() { { facts::others(host, player) } }
        }
    };
    let controls = html! {
        <>
            <details class="more">
                <summary><span>{ translated("More actions") }</span>{ icon(icon::DOWN) }</summary>
                <div class="all-actions">{ cx.slot(Slot::ServerActions, on) }{ links::section(cx, server, on) }</div>
            </details>
            { button(look::Command::Close, None, on) }
        </>
    };
    let title = server.to_string();
    let subtitle = condition(cx, host);
    Card { class: classes!("inside", "knows"), title, subtitle, controls, body }.draw()
}

fn variables(host: &Host, player: &Player) -> Html {
    let row = |(word, variable)| row(word, variable, host, player);
    let on_disk = [
        (tr!("term"), Variable::CurrentTerm),
        (tr!("vote"), Variable::VotedFor),
        (tr!("entries"), Variable::Log),
    ];
    let in_memory = [(tr!("committed"), Variable::CommitIndex), (tr!("applied"), Variable::LastApplied)];
    let last_row = votes(host, player).or_else(|| row((tr!("leader"), Variable::Leader)));
    let leader = host.leading().filter(|_| player.has_taught_entries() && !player.has_guests());
    html! {
        <div class="variables">
            <section>
                <h3>{ translated("On disk") }</h3>
                <dl>{ for on_disk.into_iter().filter_map(row) }</dl>
            </section>
            <section>
                <h3>{ translated("In memory") }</h3>
                if host.server().is_some() {
                    <dl>{ for in_memory.into_iter().filter_map(row) }{ last_row }</dl>
                } else {
                    <p>{ translated("lost in the crash") }</p>
                }
            </section>
            if let Some((_, leader)) = leader { { followers::table(leader) } }
        </div>
    }
}

/// Draws the row for one of a server's state variables. Returns `None` if the lesson hasn't introduced the variable yet, or if the server
/// runs the visitor's own Raft implementation, which doesn't report this variable.
fn row(word: String, variable: Variable, host: &Host, player: &Player) -> Option<Html> {
    let is_shown = match variable {
        Variable::Leader | Variable::LastApplied if player.has_guests() => false,
        Variable::Leader | Variable::VotedFor => true,
        Variable::CurrentTerm => player.has_taught_terms(),
        _ => player.has_taught_entries(),
    };
    let value = match variable {
        Variable::CommitIndex => Value::Number(player::Commits::of(&player.run).known_at(host).0),
        _ => variable.of(host)?,
    };
    // Only say "saving" if a disk write is in progress, because a flaw (a deliberate bug) can prevent a value from ever being saved.
    let state = if host.disk().writing() > 0 { translated("saving") } else { translated("not saved") };
    let name = if variable == Variable::Leader || !player.has_taught_entries() {
        word
    } else {
        variable.name().to_string()
    };
    let is_changed =
        player.changed().before(host.id()).is_some_and(|before| variable.of(before) != variable.of(host));
    is_shown.then(|| html! {
        <div class={is_changed.then_some("changed")}>
            <dt>{ name }if variable.is_unsaved(host) { { " " }<small class="unsaved">{ state }</small> }</dt>
            <dd>{ with_spoken_forms(&value.words()) }</dd>
        </div>
    })
}

/// Draws the votes that a candidate has received. They replace the "leader" row, because a candidate doesn't know of any leader.
fn votes(host: &Host, player: &Player) -> Option<Html> {
    let Role::Candidate(candidate) = host.server().filter(|_| !player.has_guests())?.role() else {
        return None;
    };
    let name = if candidate.is_pre_vote() { translated("pre-votes") } else { translated("votes") };
    let granted = candidate.granted().union(ServerSet::from_iter([host.id()]));
    let mut all: Vec<String> = granted.iter().map(|voter| format!("✓{voter}")).collect();
    all.extend(candidate.refused().iter().map(|voter| format!("✕{voter}")));
    Some(html! { <div><dt>{ name }</dt><dd>{ with_spoken_forms(&all.join(" ")) }</dd></div> })
}
