//! Decides what happens after the visitor acts on the cluster: whether the selected server's menu or card closes, and
//! whether playback resumes.

use crate::features::prelude::*;
use crate::features::{Page, inside, server};

/// What happens to playback and to the selected server's menu or card after an action on the cluster.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Sequel {
    /// The menu or card closes, so that the visitor can see the effect of the action.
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
            Command::Inside(inside::Command::Visit(_)) => None,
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
    /// Closes the open menu, and a card that may cover the lesson's text. This is done when the step or the run changes.
    pub(super) fn uncover(&mut self) {
        if self.screen.has_covering_card(&self.player) || self.screen.menu(&self.player).is_some() {
            self.change(|player| {
                player.deselect();
                player.select_cell(None);
            });
        }
    }

    /// Lets the visitor see the effect of an action. Closes the menu, and the card if necessary. Also starts playback if the reader is
    /// solving a task, or if the lesson is past its last step.
    pub(super) fn show_consequences(&mut self, sequel: Sequel, out: &mut Vec<SideEffect>) {
        let player = &self.player;
        let has_tools = self.screen.detail(player) == Detail::Tools;
        let is_task = player.is_hands_on_task();
        let has_ended = !has_tools && player.has_scenario() && !player.has_next_step();
        let has_menu = self.screen.menu(player).is_some();
        let sequel = match sequel {
            Sequel::Stay | Sequel::Close if has_menu => Sequel::Close,
            // With *Details*, the card is in the drawer and covers nothing, so it can stay open.
            _ if has_tools => Sequel::GoOn,
            _ if is_task || !self.screen.has_server_cards(player) => Sequel::Close,
            sequel => sequel,
        };
        match (sequel, player.selection()) {
            (Sequel::Close, Some(selected @ Selected::Server(_))) => {
                self.change(Player::deselect);
                out.push(SideEffect::Focus(Focus::On(selected)));
            }
            (_, Some(Selected::Message(_))) if has_menu => self.change(Player::deselect),
            (Sequel::GoOn, Some(Selected::Server(_))) if has_menu => self.change(Player::close_menu_or_card),
            (Sequel::GoOn, Some(Selected::Server(_))) => self.change(Player::release),
            (Sequel::Stay, Some(Selected::Server(_))) => return,
            _ => {}
        }
        if is_task || has_ended {
            // Start playback, unless the task is set to pause on success and the action has already reached the task's goal.
            self.change(|player| {
                player.set_playing(!(player.pauses_on_success() && player.has_reached_goals()))
            });
        }
    }
}
