//! The buttons with which the reader solves a lesson's task. There is a button for each `button` line of the scenario, and for each action
//! in the task's solution that has a `label`.

use experiment::End;
use player::names::is_refused;
use scenario::{Instruction, Statement, Who};
use sim::{Action, ClusterAction, Operation, ServerAction};

use crate::features::prelude::*;
use crate::features::server;

/// Draws the task's buttons, except the locked ones. If `menu` names a server, draws only the buttons that send a request, and addresses
/// the requests to that server.
pub(crate) fn buttons(cx: &ViewContext, menu: Option<ServerId>, on: &Callback<Command>) -> Vec<Html> {
    let button = |(mut statements, label): (Vec<Statement>, String)| {
        if let Some(server) = menu {
            let [Statement::Do(Instruction::Request { via, .. })] = &mut statements[..] else { return None };
            *via = Some(Who::Server(server));
        }
        let (command, refusal) = cx.checked_if_visible(server::Command::Offer(statements))?;
        // Set `aria-description`, because a screen reader would otherwise read the `title` attribute. Right after a successful click,
        // `title` says why the button is disabled, and the click would sound as if it had failed.
        Some(html! {
            <button type="button" class="offer" title={refusal.map(Unavailable::sentence)} aria-disabled={refusal.map(|_| "true")}
                dir={crate::words::direction(&label)} aria-description={label.clone()} onclick={click(command, on)}>{ label }</button>
        })
    };
    cx.player.task_buttons().into_iter().filter_map(button).collect()
}

/// Returns the actions of a button's first statement, or the reason why the button can't be pressed now.
pub(super) fn check(statements: &[Statement], player: &Player) -> Result<Vec<Action>, Unavailable> {
    let Some(Statement::Do(instruction)) = statements.first() else { return Ok(Vec::new()) };
    let missing =
        if player.world().leader().is_none() { NO_LEADER } else { translatable("That isn't possible now") };
    let actions = instruction.whole(player.world()).map_err(|_| Unavailable::Message(missing))?;
    for action in &actions {
        player.check(slip(action, player).map_or(Ok(action.clone()), |why| Err(why.into())))?;
    }
    Ok(actions)
}

const NO_LEADER: &str = translatable("There is no leader yet");
const DONE: &str = translatable("That is already done");

/// Returns a reason to reject an action that the simulator would accept but that is probably an accident, such as a second tap or a tap
/// that comes too early.
fn slip(action: &Action, player: &Player) -> Option<&'static str> {
    match *action {
        Action::Server(server, ServerAction::WipeDisk) => {
            (player.world().host(server)?.term() == raft::Term::ZERO).then_some(DONE)
        }
        Action::Cluster(ClusterAction::Request { client, via, operation }) => {
            let latest = player.run.operations().latest(client);
            match latest.map(|asked| (asked.operation, asked.end)) {
                Some((_, None)) => Some(translatable("The previous request is still waiting for an answer")),
                // Don't let the visitor repeat a successful compare-and-swap. The repetition would fail, and it would look as if the client
                // had lost the value that it had just set.
                Some((before @ Operation::Swap { .. }, Some((_, End::Answered(answer)))))
                    if before == operation && !is_refused(operation, answer) =>
                {
                    Some(DONE)
                }
                _ => player
                    .world()
                    .host(via?)?
                    .leading()
                    .is_none()
                    .then_some(translatable("That server isn't a leader")),
            }
        }
        _ => None,
    }
}
