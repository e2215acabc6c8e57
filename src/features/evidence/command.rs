//! Broken guarantees, and the flaws that break them.

use player::Spotlight;
use raft::Flaw;
use sim::Setting;

use super::State;
use crate::features::prelude::*;

const NOTHING_BROKEN: &str = "No guarantee is broken on this branch";

commands! {
    "promises", "Broken guarantees" {
        /// Show how the latest broken guarantee was broken.
        LookInto = button("look-into", "Why?", "Explain the broken guarantee").keys(&["X"]);
        /// Show how the one at this place of the list was broken.
        Broken(usize) = button("broken", "", "Show the evidence").help("Go to where it broke and show the evidence");
        /// Show how the one that breaks at this later moment is broken.
        BrokenLater(Moment) = button("broken", "", "Show the evidence")
            .help("Go to where it broke and show the evidence");
        /// Go to a moment that is part of the evidence.
        Witness(Moment) = button("witness", "", "Go to this moment");
        /// Go to the moment when the guarantee was broken.
        GoToBreak(Moment) = button("go-to-break", "Go to violation", "Go to the violation");
        /// Go to the second vote.
        GoToVote(Moment) = button("go-to-break", "Go to the vote", "Go to the vote");
        /// Show the switch of a flaw.
        ShowFlaw(Flaw) = button("show-flaw", "", "A flaw is on")
            .help("Show its switch").leads_to("world");
        /// Switch a flaw on or off.
        Switch(Flaw, bool) = button("flaw", "", "Switch a flaw on or off");
        /// Close the evidence.
        Close = button("close-evidence", "", "Close the evidence").icon(icon::CLOSE).always();
    }
}

/// Goes to where a guarantee breaks, and shows the evidence of the violation at this place, or of the latest one.
fn look_at(broken: Option<(Moment, Option<usize>)>, player: &mut Player, screen: &mut Screen) {
    let Some((moment, place)) = broken else { return player.notify(NOTHING_BROKEN.to_owned()) };
    player.deselect();
    player.spotlight = Spotlight::Awaited(moment, place);
    player.go_to_moment(moment);
    screen.focus(Focus::Evidence);
}

impl CommandHandler<State> for Command {
    fn availability(&self, cx: &FeatureContext<State>) -> Availability {
        match self {
            Command::LookInto => {
                Availability::disabled_if(cx.player.broken_at(None).is_none(), NOTHING_BROKEN)
            }
            Command::Switch(flaw, is_on) => {
                Availability::of(cx.player.check(Ok(sim::Action::Set(Setting::Flaw(*flaw, *is_on)))))
            }
            _ => Availability::Enabled,
        }
    }

    fn needs(&self, cx: &FeatureContext<State>) -> Vec<Need> {
        match self {
            Command::ShowFlaw(_) => cx.screen.needs_for(Tab::World),
            Command::LookInto | Command::Broken(_) | Command::BrokenLater(_) => vec![Need::Part(Part::Cards)],
            _ => Vec::new(),
        }
    }

    fn run(self, _: &mut State, player: &mut Player, screen: &mut Screen) {
        match self {
            Command::LookInto => look_at(player.broken_at(None), player, screen),
            Command::Broken(place) => look_at(player.broken_at(Some(place)), player, screen),
            Command::BrokenLater(moment) => look_at(Some((moment, None)), player, screen),
            Command::Witness(moment) | Command::GoToBreak(moment) | Command::GoToVote(moment) => {
                player.go_to_moment(moment);
            }
            Command::ShowFlaw(flaw) => {
                screen.open_tab(Tab::World);
                screen.focus(Focus::Flaw(flaw));
            }
            Command::Switch(flaw, is_on) => player.act(sim::Action::Set(Setting::Flaw(flaw, is_on))),
            Command::Close => {
                player.spotlight = Spotlight::Off;
                screen.focus(Focus::Root);
            }
        }
    }
}
