//! The commands of the stage: partitioning the network, cutting and healing links, sending requests, and resizing the picture.

use player::servers::{all_servers, is_any_cut};
use sim::{LinkAction, Links, Operation};

use super::network::tools::{around, change_links, cut_across, partition, toggle_between};
use super::{State, Tool};
use crate::features::prelude::*;
use crate::features::shared::views::Views;

commands! {
    "stage", "Network" {
        /// Send the request to the selected server, or to the one that the client believes to be the leader.
        Send = button("send", "Send", "Send a request").icon(icon::REQUEST)
            .help("Send the request to the server that the client thinks is the leader. In free play, it is sent only once, and arrives immediately if the run is paused");
        /// Start choosing the servers of one side of a partition.
        Choose = button("choose", "Partition", "Partition the network").icon(icon::PARTITION)
            .help("Click the servers on one side or press their numbers, then press this button again").keys(&["z"]);
        /// Separate the selected servers from the others.
        Part = button("part", "Partition", "Separate the selected servers").icon(icon::PARTITION)
            .help("Cut all links between the selected servers and the others").keys(&["z", "Enter"]);
        /// Heal all links.
        HealAll = button("heal-all", "Heal all", "Heal all links").icon(icon::HEAL).help("Heal all links between servers").keys(&["Z"]);
        /// Select the tool that cuts links.
        Cut = button("cut", "Cut", "Cut links").icon(icon::CUT)
            .help("Draw a line across links or around servers, or select two servers by number").keys(&["q"]);
        /// Leave the active tool, which is either *Partition* or *Cut*.
        CancelTool = button("put-away", "Cancel", "Cancel").keys(&["Escape", "q"]).always();
        /// Cut or heal one direction of the chosen link: from the server with the lower ID to the server with the higher ID.
        ToggleForward = button("turn-forth", "→", "Cut or heal the link one way").keys(&["j"]);
        /// Cut or heal one direction of the chosen link: from the server with the higher ID to the server with the lower ID.
        ToggleBackward = button("turn-back", "←", "Cut or heal the link the other way").keys(&["J"]);
        /// Cut the links that a drawn line has crossed. Each pair of servers is listed once.
        Stroke(Vec<(ServerId, ServerId)>) = one_of(&["cut"]);
        /// Cut a link in both directions, or heal it if either direction is cut. The link becomes the chosen link.
        ToggleLink(ServerId, ServerId) = one_of(&["cut"]);
        /// Partition the network, so that the given servers are separated from all other servers.
        Split(ServerSet) = button("part", "Partition", "Separate the selected servers");
        /// Send the request to this one of several leaders.
        SendTo(ServerId) = button("send", "Send", "Send a request");
        /// Open the card in which the visitor types a request. The card belongs to the visitor's own client, which is labeled *You*.
        Compose = one_of(&["send", "request", "read"]);
        /// Read the key that is named in the request field. The read goes to the same server that *Send* would use.
        Read = one_of(&["read"]);
        /// Send the request with this number again.
        AskAgain(u64);
        /// Highlight the log entry of the request with this number.
        TapReceipt(u64);
        /// Heal all links between the given servers and the other servers.
        Rejoin(ServerSet) = one_of(&["heal-all"]);
        /// Apply the active tool (*Partition* or *Cut*) to a server.
        Pick(ServerId);
        /// Report the measured width and height of the picture, in pixels.
        Resize(u32, u32) = IDLE;
        /// Like `Resize`, but for the layout in which each server is drawn to the left of its own log.
        ResizeRows(u32, u32) = IDLE;
        /// Report the width and height of the prerendered picture, and whether it has one row per server. The live picture keeps that
        /// layout until it is resized, so that the servers don't jump.
        KeepShape(u32, u32, bool) = IDLE;
        /// Leave the active tool (*Partition* or *Cut*), and deselect the selected link.
        Clear;
    }
}

impl CommandHandler<State> for Command {
    fn availability(&self, cx: &FeatureContext<State>) -> Availability {
        let alone = || {
            Availability::disabled_if(
                cx.player.world().hosts().len() < 2,
                translatable("There is only one server"),
            )
        };
        match (self, cx.state.tool) {
            (Command::Choose, Some(Tool::Partition(_))) | (Command::Cut, Some(Tool::Cut(_))) => {
                Availability::Hidden
            }
            (Command::Choose | Command::Cut, _) => alone(),
            (Command::Part, Some(Tool::Partition(chosen))) => {
                let is_some = !chosen.is_empty() && chosen != all_servers(cx.player.world());
                let how = translatable(
                    "Select one or more servers, but not all. Click them or press their numbers",
                );
                Availability::disabled_if(!is_some, how)
            }
            (Command::Part, _) => Availability::Hidden,
            (Command::Clear, tool) => Availability::visible_if(
                tool.is_some() || cx.state.link.is_some() || cx.state.composing.is_some(),
            ),
            (Command::CancelTool | Command::Pick(_), tool) => Availability::visible_if(tool.is_some()),
            (Command::HealAll, _) => {
                Availability::disabled_if(!is_any_cut(cx.player.world()), translatable("No link is cut"))
            }
            (Command::ToggleForward | Command::ToggleBackward, _) => {
                Availability::visible_if(cx.state.link.is_some())
            }
            _ => Availability::Enabled,
        }
    }

    fn needs(&self, _: &FeatureContext<State>) -> Vec<Need> {
        // The code that handles drawing a line across links is in the lazy chunk for free play.
        Vec::from_iter(matches!(self, Command::Cut).then_some(Need::Views(Views::Playing)))
    }

    fn missing(&self, cx: &FeatureContext<State>) -> Option<&'static str> {
        match *self {
            Command::Send | Command::SendTo(_) => cx.screen.allowed.missing_for_request(cx.player),
            Command::AskAgain(number) => {
                cx.screen.allowed.missing_for_operation(cx.player.run.chronicle().receipt(number)?.operation)
            }
            _ => None,
        }
    }

    fn run(self, state: &mut State, player: &mut Player, screen: &mut Screen) {
        let sends = matches!(self, Command::Send | Command::SendTo(_) | Command::Read | Command::AskAgain(_));
        let is_invalid = match self {
            Command::Send | Command::SendTo(_) => player.request.error().is_some(),
            Command::Read => player.request.read().is_err(),
            _ => false,
        };
        // Keep the request card open, because the error is shown at the card's input field.
        if is_invalid && state.composing.is_some() {
            player.request.note_refusal();
            return screen.focus(Focus::Request);
        }
        let ends_composing = sends || matches!(self, Command::Clear | Command::TapReceipt(_));
        match self {
            Command::Compose => {
                player.deselect();
                state.composing.get_or_insert_with(|| player.request.text.clone());
                if let Ok(Operation::Set { key, value }) = player.request.operation() {
                    player.request.text = format!("{key}={value}");
                }
                screen.focus(Focus::Request);
            }
            Command::Read => match player.request.read() {
                Ok(read) => player.send_operation(None, read),
                Err(refusal) => player.refuse(refusal),
            },
            Command::AskAgain(number) => player.ask_again_for(number),
            Command::TapReceipt(number) => player.tap_receipt(number),
            // The basic view of free play has no toolbar for a selected link, so toggle the link without selecting it.
            Command::ToggleLink(one, other) if screen.plays_by_hand(player) => {
                toggle_between(one, other, true, player)
            }
            // With *Details*, a server can stay selected, and then gets the request. Its menu has its own *Send here*.
            Command::Send if screen.detail(player) == Detail::Tools && screen.menu(player).is_none() => {
                player.send(player.selected_server())
            }
            Command::Send => player.send(None),
            Command::SendTo(server) => player.send(Some(server)),
            Command::Choose => state.tool = Some(Tool::Partition(ServerSet::EMPTY)),
            Command::Cut => state.tool = Some(Tool::Cut(None)),
            Command::Resize(width, height) | Command::ResizeRows(width, height) => {
                let was_in_rows =
                    std::mem::replace(&mut state.is_in_rows, matches!(self, Command::ResizeRows(..)));
                // The visitor may have opened the drawer before the picture was first measured, in which case the prerendered size may be
                // too large.
                let fits = state.size.is_some_and(|kept| kept.0 <= width && kept.1 <= height);
                // If the prerendered layout were scaled to twice its size, its text would be huge and leave no room for labels.
                let is_close = state.size.is_some_and(|kept| width < 2 * kept.0 || height < 2 * kept.1);
                state.measured = Some((width, height));
                state.glides = false;
                // Before the picture was first measured, the visitor may also have opened another screen. The prerendered layout doesn't
                // apply to that screen.
                let is_same_screen = state.prerendered.take() == Some((player.scene, player.shows.to_class));
                // With one row per server, the height must match exactly, so that the servers line up with their logs.
                let is_aligned = was_in_rows == state.is_in_rows
                    && (!was_in_rows || state.size.is_some_and(|kept| kept.1 == height));
                if !(is_same_screen && fits && is_close && is_aligned) {
                    state.size = state.measured;
                }
            }
            Command::KeepShape(width, height, is_in_rows) => {
                state.is_in_rows = is_in_rows;
                state.size = Some((width, height));
                state.prerendered = Some((player.scene, player.shows.to_class));
            }
            Command::CancelTool => state.tool = None,
            Command::Clear => (state.tool, state.link) = (None, None),
            Command::Pick(server) => state.use_tool(server, player),
            Command::Part => {
                if let Some(Tool::Partition(chosen)) = state.tool.take() {
                    partition(chosen, player);
                }
            }
            Command::Split(group) => partition(group, player),
            Command::Stroke(crossed) => cut_across(&crossed, player),
            Command::ToggleLink(one, other) => state.toggle_link(one, other, player),
            Command::ToggleForward | Command::ToggleBackward => {
                if let Some((low, high)) = state.link {
                    let (from, to) = if self == Command::ToggleForward { (low, high) } else { (high, low) };
                    toggle_between(from, to, false, player);
                }
            }
            Command::Rejoin(group) => change_links(around(group, player.world()), LinkAction::Heal, player),
            Command::HealAll => change_links(Links::ALL, LinkAction::Heal, player),
        }
        if sends {
            player.deliver_requests();
        }
        if ends_composing && state.close_requests(player) {
            screen.focus(Focus::Control("you"));
        }
    }
}
