//! Chooses the clients that are drawn. A lesson omits the clients that it only uses for its setup.

use player::{Named, Target};
use raft::ClientId;
use scenario::focus::Keyword;
use scenario::{Instruction, Line, Statement, Who};
use sim::{Endpoint, Operation};

use super::{harm, named};
use crate::features::prelude::*;
use crate::features::stage::geometry::{ClientSet, Needs};
use crate::features::stage::inputs::StageInputs;

/// Adds the clients that must be drawn to `needs`, the requirements for the layout. If the scenario gives names to some clients, only those
/// clients are drawn, because the unnamed clients only serve to set up the cluster.
pub(crate) fn with_clients(needs: Needs, inputs: StageInputs<'_>) -> Needs {
    let player = inputs.player;
    let mut clients = ClientSet::default();
    named(player.names()).for_each(|client| clients.insert(client));
    if clients.len() == 0 {
        match inputs.room.plan.filter(|_| !inputs.has_tools() && !player.is_trying()) {
            Some(plan) => plan.clients.iter().for_each(|client| clients.insert(*client)),
            None => clients = all(inputs),
        }
    }
    let keeps_clients = !player.is_free() || inputs.is_figure_step;
    Needs { clients, has_column: clients.len() > 0, keeps_clients, ..needs }
}

/// The clients that a step needs room for. In a task, this includes the client that sends the reader's requests.
pub(crate) fn of_step(inputs: StageInputs<'_>) -> Vec<ClientId> {
    let player = inputs.player;
    let with_names: Vec<ClientId> = named(player.names()).collect();
    if !with_names.is_empty() {
        return with_names;
    }
    let has_sentences = player.sentences().next().is_some() && !player.is_figure();
    let step = player.named_by_latest_step();
    let active = all(inputs).iter().filter(|client| !has_sentences || is_active(*client, &step, inputs));
    let can_send = !player.has_own_buttons() && player.solution().iter().any(is_request);
    active.chain(inputs.controls.visitor.filter(|_| can_send)).collect()
}

fn is_request(line: &Line) -> bool {
    matches!(line.statement, Statement::Do(Instruction::Request { .. }))
}

/// The clients that have sent a request or will send one.
pub(super) fn all(inputs: StageInputs<'_>) -> ClientSet {
    let world = inputs.run.world();
    let mut clients = ClientSet::default();
    for line in &inputs.run.scenario().lines {
        if let Statement::Do(Instruction::Request { client, .. }) = line.statement {
            clients.insert(client);
        }
    }
    world.clients().iter().for_each(|client| clients.insert(client.id()));
    if let Some(visitor) = inputs.controls.visitor
        && inputs.player.is_free()
    {
        clients.insert(visitor);
    }
    if world.setup().load_interval.is_some() {
        clients.insert(World::LOAD);
    }
    clients
}

/// Whether a client is relevant to a step: it has sent a request or received an answer since the previous step, or the step refers to it.
fn is_active(client: ClientId, named: &Named, inputs: StageInputs<'_>) -> bool {
    let player = inputs.player;
    let run = inputs.run;
    let end = Endpoint::Client(client);
    let has_label = named.callouts.iter().any(|callout| match callout.target {
        Target::One(one) => one == end,
        Target::Message { from, to } => from == end || to == end,
        Target::Duration(_) | Target::Cluster => false,
    });
    let is_asked_for = named.has(Keyword::Client);
    let is_next = upcoming(player).is_some_and(|(sender, ..)| sender == client);
    if has_label
        || named.clients.contains(&client)
        || is_next && announces_request(named, player)
        || client == World::LOAD
    {
        return true;
    }
    let Some(asked) = run.operations().latest(client) else { return false };
    let latest = run.chronicle().receipts().rfind(|receipt| receipt.client == client);
    let is_news = player
        .step_before(run)
        .is_some_and(|step| asked.moment() >= step || latest.is_some_and(|receipt| receipt.changed > step));
    let is_latest = run.chronicle().receipts().next_back().is_some_and(|receipt| receipt.client == client);
    let is_meant = (is_asked_for || named.has(Keyword::Answer)) && named.clients.is_empty();
    is_news || is_meant && (is_latest || asked.end.is_none()) || harm::is_told(client, inputs)
}

/// Whether a step is about a request that hasn't been sent yet. This is the case if the step's `# focus` comment has the keyword `client`,
/// or if the step is an unanswered question without such a comment.
pub(crate) fn announces_request(named: &Named, player: &Player) -> bool {
    named.has(Keyword::Client) || !named.has_focus && player.waits_for_answer()
}

/// The request that the scenario sends right after the current step: who asks which server for what.
pub(crate) fn upcoming(player: &Player) -> Option<(ClientId, ServerId, Operation)> {
    if !player.is_at_step() || player.names().are_given() || player.is_hands_on_task() {
        return None;
    }
    let step = player.current_line()?;
    let mut later = player.run.scenario().lines.iter().filter(|line| line.number > step.number);
    let is_action = |statement: &Statement| {
        !statement.is_annotation()
            && (statement.is_step() || !matches!(statement, Statement::Quiz(_) | Statement::Expect(_)))
    };
    let Statement::Do(Instruction::Request { client, via, operation }) =
        later.find(|line| is_action(&line.statement))?.statement
    else {
        return None;
    };
    let server = if let Some(Who::Server(server)) = via { server } else { player.world().leader()? };
    Some((client, server, operation))
}
