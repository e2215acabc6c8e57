//! The commands for examining broken guarantees, and for switching flaws (deliberate bugs) on and off.

use player::Spotlight;
use raft::Flaw;
use sim::Setting;

use super::State;
use crate::features::evidence_card;
use crate::features::prelude::*;

const NOTHING_BROKEN: &str = translatable("No violation was found on this branch");

commands! {
    "promises", "Broken guarantees" {
        /// Show how the latest broken guarantee was broken.
        ExplainLatest = button("look-into", "Why?", "Explain the broken guarantee").keys(&["X"]);
        /// Show the evidence for a violation, given its index in the list of violations.
        Broken(usize) = button("broken", "", "Show the evidence").help("Go to the violation and show the evidence");
        /// Show the evidence for a violation that happens later in the run. The `Moment` is when the violation happens.
        BrokenLater(Moment) = button("broken", "", "Show the evidence")
            .help("Go to the violation and show the evidence");
        /// Go to a moment that is part of the evidence.
        Witness(Moment) = button("witness", "", "Go to this moment");
        /// Go to the moment when the guarantee was broken.
        GoToBreak(Moment) = button("go-to-break", "Go to violation", "Go to the violation");
        /// Go to the moment when a server cast its second vote.
        GoToVote(Moment) = button("go-to-break", "Go to the vote", "Go to the vote");
        /// Open the *World* panel, and show the switch that turns this flaw (a deliberate bug) on or off.
        ShowFlaw(Flaw) = button("show-flaw", "", "A flaw is on")
            .help("Show its switch").leads_to("world");
        /// Switch a flaw on or off.
        Switch(Flaw, bool) = button("flaw", "", "Switch a flaw on or off");
        /// Close the evidence.
        Close = button("close-evidence", "", "Close the evidence").icon(icon::CLOSE).always();
    }
}

fn show_evidence(broken: Option<(Moment, Option<usize>)>, player: &mut Player, screen: &mut Screen) {
    let Some((moment, index)) = broken else { return player.notify(translated(NOTHING_BROKEN).to_owned()) };
    screen.then(evidence_card::Command::Show(moment, index));
}

impl CommandHandler<State> for Command {
    fn availability(&self, cx: &FeatureContext<State>) -> Availability {
        match self {
            Command::ExplainLatest => {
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
            Command::ExplainLatest | Command::Broken(_) | Command::BrokenLater(_) => {
                vec![Need::Part(Part::Cards)]
            }
            _ => Vec::new(),
        }
    }

    fn run(self, _: &mut State, player: &mut Player, screen: &mut Screen) {
        // The evidence is shown in the tools drawer, so open the drawer.
        screen.shows_tools |=
            matches!(self, Command::ExplainLatest | Command::Broken(_) | Command::BrokenLater(_));
        match self {
            Command::ExplainLatest => show_evidence(player.broken_at(None), player, screen),
            Command::Broken(index) => show_evidence(player.broken_at(Some(index)), player, screen),
            Command::BrokenLater(moment) => show_evidence(Some((moment, None)), player, screen),
            Command::Witness(moment) | Command::GoToBreak(moment) | Command::GoToVote(moment) => {
                player.go_to_moment(moment);
            }
            Command::ShowFlaw(flaw) => {
                screen.open_tab(Tab::World, player);
                screen.focus(Focus::Flaw(flaw));
            }
            Command::Switch(flaw, is_on) => player.act(sim::Action::Set(Setting::Flaw(flaw, is_on))),
            Command::Close => {
                player.inspection.spotlight = Spotlight::Off;
                screen.focus(Focus::Root);
            }
        }
    }
}
