//! The *Show me* demonstration, which presses a scripted sequence of buttons slowly enough for the visitor to follow.

use sim::ServerAction;

use super::recipes::{Step, Who, has_new_leader};
use crate::features::prelude::*;
use crate::features::{evidence, look, server, stage, time};

/// How long the demonstration waits before it presses each button, in microseconds of wall-clock time.
const PRESS_US: u64 = 1_500_000;

pub(super) struct Demonstration {
    /// The steps that are left.
    steps: &'static [Step],
    first: ServerId,
    second: Option<ServerId>,
    waited_us: u64,
    has_paused: bool,
    /// The label of the button that was pressed most recently.
    pub(super) pressed: String,
}

impl Demonstration {
    pub(super) fn new(steps: &'static [Step], player: &Player) -> Demonstration {
        let first = player.world().leader().unwrap_or(ServerId::new(1));
        Demonstration { steps, first, second: None, waited_us: 0, has_paused: false, pressed: String::new() }
    }

    pub(super) fn is_over(&self) -> bool {
        self.steps.is_empty()
    }

    /// Whether the demonstration has pressed *Pause*. In that case the simulation is paused, but the demonstration
    /// itself must keep running.
    pub(super) fn has_paused(&self) -> bool {
        self.has_paused
    }

    /// The text to show above the label of the pressed button.
    pub(super) fn caption(&self) -> &'static str {
        translated(if self.pressed.is_empty() {
            "This is a demo. Your run is unchanged."
        } else if self.is_over() {
            "Last button pressed:"
        } else {
            "Just pressed:"
        })
    }

    /// Advances the demonstration by `elapsed_us` of wall-clock time, and returns the commands that are due.
    pub(super) fn advance(&mut self, elapsed_us: u64, player: &Player) -> Vec<Command> {
        let world = player.world();
        if self.second.is_none() && has_new_leader(player) {
            self.second = world.leader();
        }
        self.waited_us += elapsed_us;
        let Some((&step, rest)) = self.steps.split_first() else { return Vec::new() };
        let is_due = match step {
            Step::Until(holds) | Step::PauseWhen(holds) => holds(player),
            _ => PRESS_US <= self.waited_us,
        };
        if !is_due {
            return Vec::new();
        }
        let is_behind =
            |who| world.host(self.server(who)).is_some_and(|host| host.term() < world.highest_term());
        if !matches!(step, Step::Campaign(who) if is_behind(who)) {
            self.steps = rest;
        }
        self.waited_us = 0;
        self.has_paused = matches!(step, Step::Pause | Step::PauseWhen(_))
            || self.has_paused && !matches!(step, Step::Play);
        let Some((label, commands)) = self.press(step, player) else { return Vec::new() };
        self.pressed = label;
        commands
    }

    fn server(&self, who: Who) -> ServerId {
        match who {
            Who::First(places) => ServerId::new((self.first.number() - 1 + places) % 5 + 1),
            Who::Second => self.second.unwrap_or(self.first),
        }
    }

    /// Returns the label of the button that `step` presses, and the commands that the button sends.
    fn press(&self, step: Step, player: &Player) -> Option<(String, Vec<Command>)> {
        let button = |label: String, command: Command| (label, vec![command]);
        let in_menu = |who, label: String, command: server::Command| {
            let server = self.server(who);
            (
                format!("{server} › {label}"),
                vec![look::Command::Select(server).into(), command.into(), look::Command::Deselect.into()],
            )
        };
        Some(match step {
            Step::Until(_) => return None,
            Step::Send => button(tr!("Send a request"), stage::Command::Send.into()),
            Step::TimeOut => {
                let server = player.next_to_time_out();
                button(tr!("Time out {server}"), server::Command::TimeOutOne(server).into())
            }
            Step::CrashLeader => {
                button(tr!("Crash the leader"), server::Command::CrashOne(player.world().leader()?).into())
            }
            Step::Split => {
                button(tr!("Split the network"), stage::Command::Split(player.smaller_side()).into())
            }
            Step::Heal => button(tr!("Heal all"), stage::Command::HealAll.into()),
            Step::Pause | Step::PauseWhen(_) => button(tr!("Pause"), time::Command::Pause.into()),
            Step::Play => button(tr!("Play"), time::Command::Play.into()),
            Step::AskAgain => {
                let unanswered =
                    player.receipts().into_iter().find(|receipt| player.can_ask_again(receipt))?;
                button(tr!("Ask again"), stage::Command::AskAgain(unanswered.number).into())
            }
            Step::RuleOff(flaw) => {
                button(tr!("Switch the rule off"), evidence::Command::Switch(flaw, true).into())
            }
            Step::Restart(who) => button(
                tr!("Restart {}", self.server(who)),
                server::Command::RestartOne(self.server(who)).into(),
            ),
            Step::SendHere(who) => in_menu(who, tr!("Send here"), server::Command::Request),
            Step::ReadHere(who) => in_menu(who, tr!("Read here"), server::Command::Read),
            Step::Crash(who) => in_menu(who, tr!("Crash"), server::Command::Do(ServerAction::Crash)),
            Step::CutOff(who) => in_menu(who, tr!("Cut off"), server::Command::CutOff),
            Step::Campaign(who) => in_menu(who, tr!("Time out"), server::Command::Do(ServerAction::TimeOut)),
        })
    }
}
