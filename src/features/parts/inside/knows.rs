//! The card that shows a server's state variables from Figure 2.

use player::variables::{Value, Variable};
use raft::Role;

use super::{Side, State, actions, heading, links};
use crate::control::icon;
use crate::features::prelude::*;
use crate::features::shared::card::InspectorCard;
use crate::features::shared::draw::icon;
use crate::features::shared::pane::answer_first;
use crate::features::{look, time};
use crate::ui::with_spoken_forms;

/// The maximum number of servers for which the switches that cut and heal links fit into one row.
const MAX_IN_A_ROW: usize = 5;

pub(super) fn card(cx: &FeatureContext<State>, host: &Host, on: &Callback<Command>) -> Html {
    let server = host.id();
    let title = tr!("{server} knows");
    let links = links::section(cx, server, on);
    let side = match cx.state.side {
        Side::Front => "shows-front",
        Side::Links => "shows-links",
        Side::IncomingLinks => "shows-links incoming",
        Side::Sides => "shows-links joins",
    };
    let is_large = cx.player.world().hosts().len() > MAX_IN_A_ROW;
    let variables = if cx.player.waits_for_answer() { answer_first() } else { variables(host, cx.player) };
    let card = InspectorCard {
        class: classes!("inside", "knows", side, is_large.then_some("of-many")),
        label: title.clone(),
        top: html! { <>{ heading(title, &cx.view) }{ play(cx, on) }{ button(look::Command::Close, None, on) }</> },
        actions: Some(actions::buttons(cx, host, links.is_some(), on)),
        body: html! { <>{ variables }{ links }</> },
    };
    card.draw()
}

/// Draws a Play button if the visitor has performed an action since opening the card, so that they can watch the action's effect. During
/// playback the button becomes Pause instead of disappearing, so it keeps the focus.
fn play(cx: &FeatureContext<State>, on: &Callback<Command>) -> Option<Html> {
    let has_acted = cx.player.last_action() > cx.state.opened;
    let command = if cx.player.is_playing() { time::Command::Pause } else { time::Command::Play };
    let control = command.control();
    (has_acted && cx.view.availability(command.clone()) == Availability::Enabled).then(|| {
        html! { <button type="button" class="goes-on" onclick={click(command, on)}>{ translated(control.name) }</button> }
    })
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
    html! {
        <div class="variables">
            <section class="on-disk">
                <h3>{ icon(icon::DISK) }{ translated("On disk") }</h3>
                <dl>{ for on_disk.into_iter().filter_map(row) }</dl>
            </section>
            <section>
                if host.server().is_some() {
                    <h3>{ translated("In memory") }<small>{ translated("lost in a crash") }</small></h3>
                    <dl>{ for in_memory.into_iter().filter_map(row) }{ last_row }</dl>
                } else {
                    <h3>{ translated("In memory") }</h3>
                    <p>{ translated("lost in the crash") }</p>
                }
            </section>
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
    let note = if variable.is_unsaved(host) {
        html! { <small class="unsaved">{ state }</small> }
    } else if variable == Variable::Leader || !player.has_taught_entries() {
        Html::default()
    } else {
        html! { <small>{ variable.name() }</small> }
    };
    is_shown.then(|| html! { <div><dt>{ word }{ " " }{ note }</dt><dd>{ with_spoken_forms(&value.words()) }</dd></div> })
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
