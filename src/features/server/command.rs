//! The commands that act on the selected server.

use scenario::{Instruction, Statement};
use sim::{ClusterAction, LinkAction, Links, ServerAction};

use super::aim::{ActionButton, Aim};
use super::{NO_SERVER, State, offers};
use crate::control::{Control, button, icon};
use crate::features::look;
use crate::features::prelude::*;
use crate::features::shared::dial::WorldSetting;

const NOT_TYPED: &str = translatable("Type a value first");
/// How far the clock actions move a server's clock. This is longer than the usual election timeout.
const CLOCK_JUMP: Duration = Duration::from_millis(500);

commands! {
    "server", "Selected server" {
        /// Apply an action to the selected server.
        Do(ServerAction) => SERVER_ACTIONS;
        /// Cut all links of the selected server.
        CutOff = button("cut-off", "Cut off", "Cut off")
            .help("Cut all links between it and the other servers").keys(&["x"]);
        /// Heal all links of the selected server.
        Reconnect = button("reconnect", "Heal links", "Heal its links")
            .help("Heal all links between it and the other servers").keys(&["x"]);
        /// Send a client request to the selected server. The request is the text in the request field.
        Request = button("request", "Request", "Send the request")
            .help("Send the request to this server. In free play, it is sent only once, and arrives immediately if the run is paused").keys(&["r"]);
        /// Read a value from the selected server. The key to read is taken from the text in the request field.
        Read = button("read", "Read", "Read the value")
            .help("Read the value of the request's key. A read adds no entry to the log (§8)").keys(&["g"]);
        /// Transfer leadership to the selected server.
        HandOver = button("hand-over", "Make leader", "Make it the leader")
            .help("Transfer leadership to this server (thesis 3.10)").keys(&["h"]);
        /// Apply the value that was typed for a setting of the selected server.
        Set(ServerSetting) => VALUES;
        /// Make the election timer of this server expire.
        TimeOutOne(ServerId) = button("time-out", "Time out", "Trigger an election timeout");
        /// Crash this server.
        CrashOne(ServerId) = button("crash", "Crash", "Crash");
        /// Restart this server.
        RestartOne(ServerId) = button("restart", "Restart", "Restart");
        /// Cut all links of this server.
        CutOffOne(ServerId) = button("cut-off", "Cut off", "Cut off");
        /// Undo `CutOffOne` for this server. Links that were cut for other reasons stay cut.
        ReconnectOne(ServerId) = button("reconnect", "Reconnect", "Reconnect");
        /// The pointer has entered this action button, or has left all of them.
        PointAt(Option<ActionButton>) = IDLE;
        /// Press one of a task's buttons, which runs these statements. The button is locked if any of its statements is locked.
        Offer(Vec<Statement>);
        /// Edit the text in the input field of a server setting.
        Type(ServerSetting, String);
        /// Edit the text of the client request that the visitor can send.
        TypeRequest(String);
    }
}

/// The actions on a single server. To give a new fault a button, a shortcut and a lock, add one row here.
#[rustfmt::skip]
pub(super) const SERVER_ACTIONS: &[(ServerAction, Control)] = &[
    (ServerAction::TimeOut, button("time-out", "Time out", "Trigger an election timeout").icon(icon::TIMEOUT)
        .help("Make its election timer expire now").keys(&["t"])),
    (ServerAction::Crash, button("crash", "Crash", "Crash").icon(icon::CRASH)
        .help("Crash it. It loses everything that isn't on disk. In free play, a leader first finishes saving its entry, but sends no more copies").keys(&["c"])),
    (ServerAction::Restart, button("restart", "Restart", "Restart").icon(icon::RESTART)
        .help("Restart it with the data on its disk").keys(&["c"])),
    (ServerAction::Pause, button("pause-server", "Pause", "Pause")
        .help("Freeze it. It keeps its memory, but doesn't handle messages").keys(&["p"])),
    (ServerAction::Resume, button("resume-server", "Resume", "Resume")
        .help("Resume it. It handles the messages that arrived in the meantime").keys(&["p"])),
    (ServerAction::Compact, button("compact", "Compact to a snapshot", "Compact the log")
        .help("Replace the entries that it has applied with a snapshot (§7)").keys(&["o"])),
    (ServerAction::CrashSynced, button("crash-synced", "Crash, keep writes", "Crash after pending writes")
        .help("Crash it, but let pending disk writes finish")),
    (ServerAction::CrashTorn, button("crash-torn", "Crash, torn write", "Crash during a write")
        .help("Crash it in the middle of a write. Half of the pending writes reach the disk, and the next one is torn")),
    (ServerAction::CrashLossy, button("crash-lossy", "Crash, lossy disk", "Crash and lose the last write")
        .help("Crash it, and lose the last write that its disk confirmed. Raft does not protect against this")),
    (ServerAction::WipeDisk, button("wipe", "Wipe disk", "Wipe the disk")
        .help("Erase its disk. Raft does not protect against this")),
    (ServerAction::FillDisk, button("fill-disk", "Fill disk", "Fill the disk")
        .help("Fill its disk, so that its next write fails and it stops")),
    (ServerAction::FreeDisk, button("free-disk", "Free disk", "Make room on the disk")
        .help("Free up disk space so that it can write again")),
    (ServerAction::ForceNewCluster, button("force-new-cluster", "Force new cluster", "Start a new cluster from it")
        .help("Make it the only voter, using the data on its disk. Writes stored only on other servers are lost")),
    (ServerAction::BackUp, button("back-up", "Back up", "Back up its data")
        .help("Save a copy of its applied data outside the cluster")),
    (ServerAction::Restore, button("restore-backup", "Restore backup", "Start a new cluster from the backup")
        .help("Make it the only voter, using the backup's data. All later writes are lost. For several voters, type restore all in the console")),
    (ServerAction::Resign, button("resign", "Resign", "Resign as leader")
        .help("Make it step down without a successor. The cluster has no leader until a server times out (thesis 3.10)")),
    (ServerAction::Prefer, button("prefer", "Prefer as leader", "Prefer it as the leader")
        .help("Make other leaders hand over to it once it has caught up. Clients wait during each handover (thesis 3.10)")),
    (ServerAction::StopPreferring, button("stop-preferring", "Stop preferring", "Stop preferring it")
        .help("Stop other leaders from handing over to it")),
    (ServerAction::MakeWitness, button("witness", "Make witness", "Make it a witness")
        .help("Delete its data. It still votes and confirms entries, but never leads")),
    (ServerAction::ClockForward(CLOCK_JUMP), button("clock-forward", "Clock +0.5 s", "Set the clock forward")
        .help("Move its clock forward by 500 ms. Its timers run out early")),
    (ServerAction::ClockBack(CLOCK_JUMP), button("clock-back", "Clock -0.5 s", "Set the clock back")
        .help("Move its clock back by 500 ms. Its timers and its lease run out late")),
    (ServerAction::Corrupt(None), button("corrupt", "Corrupt entry", "Corrupt its last entry")
        .help("Make the last entry on its disk unreadable. The server stops if it has to send that entry, and can't restart")),
    (ServerAction::CorruptSnapshot, button("corrupt-snapshot", "Corrupt snapshot", "Corrupt its snapshot")
        .help("Make its snapshot unreadable. The server stops if it has to send it, and can't restart")),
    (ServerAction::Repair, button("repair", "Repair disk", "Repair the corrupt data")
        .help("Make the corrupt entry or snapshot readable again")),
    (ServerAction::Truncate, button("truncate", "Truncate log", "Truncate the log at the corrupt entry")
        .help("Delete the corrupt entry and all later ones. Raft does not protect against this")),
];

/// A setting of a single server. The *World* panel has the same settings for all servers.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ServerSetting {
    /// The speed of the server's clock.
    Clock,
    /// The latency of the server's disk.
    Disk,
}

impl ServerSetting {
    /// The corresponding setting of the *World* panel.
    pub(super) fn of(self, server: ServerId) -> WorldSetting {
        match self {
            ServerSetting::Clock => WorldSetting::Clock(server),
            ServerSetting::Disk => WorldSetting::Disk(Some(server)),
        }
    }
}

const VALUES: &[(ServerSetting, Control)] = &[
    (
        ServerSetting::Clock,
        button("set-clock", "Set", "Set the clock speed")
            .help("Set the speed of its clock, which drives its timers"),
    ),
    (
        ServerSetting::Disk,
        button("set-disk", "Set", "Set the disk latency").help("Set how long a disk write takes"),
    ),
];

impl Command {
    /// Finds the button that performs the same kind of action as `action`, and returns the button's command. The action's parameters are
    /// ignored.
    pub(crate) fn like(action: &ServerAction) -> Option<Command> {
        let is_like =
            |known: &&ServerAction| std::mem::discriminant(*known) == std::mem::discriminant(action);
        SERVER_ACTIONS.iter().map(|(known, _)| known).find(is_like).cloned().map(Command::Do)
    }

    /// The simulator action that this command performs, or the reason why there is none.
    fn action(&self, player: &Player) -> Result<sim::Action, Unavailable> {
        let server = || player.selected_server().ok_or(Unavailable::Message(NO_SERVER));
        let on_links = |server, action| {
            let from = ServerSet::from_iter([server]);
            Ok(sim::Action::Links(Links { from, to: Links::ALL.to, both_ways: true }, action))
        };
        match self {
            Command::Do(action) => Ok(sim::Action::Server(server()?, action.clone())),
            Command::TimeOutOne(server) => Ok(sim::Action::Server(*server, ServerAction::TimeOut)),
            Command::CrashOne(server) => Ok(sim::Action::Server(*server, ServerAction::Crash)),
            Command::RestartOne(server) => Ok(sim::Action::Server(*server, ServerAction::Restart)),
            Command::CutOff => on_links(server()?, LinkAction::Cut),
            Command::CutOffOne(server) => on_links(*server, LinkAction::Cut),
            Command::Reconnect => on_links(server()?, LinkAction::Heal),
            Command::ReconnectOne(server) => on_links(*server, LinkAction::Heal),
            Command::Request => player.request.ask(player.selected_server()),
            Command::Read => {
                let operation = player.request.read()?;
                Ok(player.request.ask_for(Some(server()?), operation))
            }
            Command::HandOver => {
                Ok(sim::Action::Cluster(ClusterAction::TransferLeadership { via: None, to: server()? }))
            }
            // These commands don't correspond to a single simulator action. Settings are applied by the same code as in the *World* panel,
            // and a task's button can run several actions.
            Command::Set(_)
            | Command::Offer(_)
            | Command::PointAt(_)
            | Command::Type(..)
            | Command::TypeRequest(_) => server().and(Err(NOT_TYPED.into())),
        }
    }
}

impl CommandHandler<State> for Command {
    fn availability(&self, cx: &FeatureContext<State>) -> Availability {
        let typed = |setting: ServerSetting| {
            cx.player.selected_server().and_then(|id| cx.state.typed.typed(setting.of(id)))
        };
        match self {
            Command::Type(..) | Command::TypeRequest(_) | Command::PointAt(_) => Availability::Enabled,
            Command::Offer(_) if self.missing(cx).is_some() => Availability::Hidden,
            Command::Offer(statements) => Availability::of(offers::check(statements, cx.player).map(|_| ())),
            Command::Set(setting) if typed(*setting).is_some() => Availability::Enabled,
            _ => Availability::of(cx.player.check(self.action(cx.player))),
        }
    }

    fn missing(&self, cx: &FeatureContext<State>) -> Option<&'static str> {
        match self {
            Command::Request => cx.screen.allowed.missing_for_request(cx.player),
            Command::Offer(statements) => cx.screen.allowed.missing_for_button(statements),
            // A session stores these actions as statements, and couldn't be loaded again if one of them were forbidden.
            Command::ReconnectOne(server) => {
                let actions = cx.player.reconnection(*server);
                actions
                    .iter()
                    .find_map(|action| cx.screen.allowed.missing_for_instruction(&Instruction::from(action)))
            }
            _ => None,
        }
    }

    fn run(self, state: &mut State, player: &mut Player, screen: &mut Screen) {
        let has_tools = screen.detail(player) == Detail::Tools;
        match (self, player.selected_server()) {
            (Command::PointAt(button), _) => return state.aim = Aim::at(button),
            (Command::ReconnectOne(server), _) => player.act_all_or_report(player.reconnection(server)),
            (Command::Offer(statements), server) => {
                match offers::check(&statements, player) {
                    Ok(actions) if statements.len() == 1 && !actions.is_empty() => {
                        player.act_all_or_report(actions)
                    }
                    Ok(_) => player.run_button(statements),
                    Err(refusal) => return player.refuse(refusal),
                }
                // Close the server's menu, which would hide what happens next.
                if server.is_some() && !has_tools {
                    screen.then(look::Command::Close);
                }
            }
            (Command::Request, server) => {
                player.send(server);
                player.deliver_requests();
            }
            (Command::Read, server @ Some(_)) if let Ok(read) = player.request.read() => {
                player.send_operation(server, read);
                player.deliver_requests();
            }
            (Command::CrashOne(server), _) | (Command::Do(ServerAction::Crash), Some(server))
                if player.is_free_play() =>
            {
                player.crash_as_seen(server);
            }
            (Command::Set(setting), Some(server)) if let Some(edit) = editor() => {
                edit(state, setting.of(server), None, player);
            }
            (Command::Type(setting, text), Some(server)) if let Some(edit) = editor() => {
                edit(state, setting.of(server), Some(text), player);
            }
            (Command::TypeRequest(request), _) => player.request.text = request,
            (command, _) => _ = player.act_if_possible(command.action(player)),
        }
        // In a task with its own buttons, the page's main button isn't *Play*, so resume playback automatically. If playback stayed paused,
        // the reader wouldn't see the consequences of the action.
        if !has_tools && !player.task_buttons().is_empty() {
            player.set_playing(player.replay_offer().is_none());
        }
    }
}

player::linked! {
    static EDIT: fn(&mut State, WorldSetting, Option<String>, &mut Player) = edit;
    fn editor();
    /// Registers the code that edits a server's settings. Only the lazy chunks that draw the input fields need this code.
    pub(super) fn link_settings();
}

/// Stores the text that is being typed for a setting. If `typed` is `None`, applies the stored text instead.
fn edit(state: &mut State, setting: WorldSetting, typed: Option<String>, player: &mut Player) {
    match typed {
        Some(text) => state.typed.type_in(setting, text, player),
        None => state.typed.enter(setting, player),
    }
}
