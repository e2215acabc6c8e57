//! Decides what happens after the visitor acts on the cluster: whether the open card (the details of the selected server) closes, and
//! whether playback resumes.

use crate::features::prelude::*;
use crate::features::shared::card::ServerCard;
use crate::features::{Page, inside, server};

/// What happens to playback and to the open card (the details of the selected server) after an action on the cluster.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Sequel {
    /// The card closes, so that the visitor can see the effect of the action.
    Close,
    /// Playback resumes. The server stays selected, so that the next shortcut applies to it.
    GoOn,
    /// The card stays open and playback stays paused, so that the visitor can take more actions of the same kind.
    Stay,
}

impl Sequel {
    /// What should happen after `command`; `None` if the command never acts on the cluster.
    pub(super) fn of(command: &Command) -> Option<Sequel> {
        use server::Command::{CutOff, Do, HandOver, Read, Reconnect, Request};
        match command {
            Command::Server(Request | Read) | Command::Inside(inside::Command::Switch(..)) => {
                Some(Sequel::Stay)
            }
            Command::Server(Do(_) | CutOff | Reconnect | HandOver) => Some(Sequel::GoOn),
            Command::Server(_)
            | Command::Inside(_)
            | Command::Stage(_)
            | Command::Message(_)
            | Command::Cluster(_) => Some(Sequel::Close),
            _ => None,
        }
    }
}

impl Page {
    /// Closes the open card of a server, a message or an entry, if the card is in the inspector area. This is done when the step or the run
    /// changes, because the card may cover the lesson's text.
    pub(super) fn close_inspector(&mut self) {
        if self.screen.has_inspector(&self.player) {
            self.change(|player| {
                player.deselect();
                player.select_cell(None);
            });
        }
    }

    /// Lets the visitor see the effect of an action. Closes the selected server's card if necessary. Also starts playback if the reader is
    /// solving a task, or if the lesson is past its last step.
    pub(super) fn show_consequences(&mut self, sequel: Sequel, out: &mut Vec<SideEffect>) {
        let player = &self.player;
        let has_tools = self.screen.detail(player) == Detail::Tools;
        let is_task = player.is_hands_on_task();
        let has_ended = !has_tools && player.has_scenario() && !player.has_next_step();
        let sequel = match self.screen.server_card(player) {
            // While *Details* is open, the server's card is a panel that doesn't cover the cluster, so the card can stay open.
            _ if has_tools => Sequel::GoOn,
            Some(ServerCard::Inspector) if !is_task => sequel,
            _ => Sequel::Close,
        };
        match (sequel, player.selected_server()) {
            (Sequel::Close, Some(server)) => {
                self.change(Player::deselect);
                out.push(SideEffect::Focus(Focus::On(Selected::Server(server))));
            }
            (Sequel::GoOn, Some(_)) => self.change(Player::release),
            (Sequel::Stay, Some(_)) => return,
            (_, None) => {}
        }
        if is_task || has_ended {
            // Start playback, unless the task is set to pause on success and the action has already reached the task's goal.
            self.change(|player| {
                player.set_playing(!(player.pauses_on_success() && player.has_reached_goals()))
            });
        }
    }
}
