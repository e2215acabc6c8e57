//! What many runs measure, the search for a violation, and random faults.

use raft::Flaw;
use trials::Question;

use super::task::open_trial;
use super::{Job, State};
use crate::control::{Control, button};
use crate::features::prelude::*;

const fn here(id: &'static str, label: &'static str, name: &'static str) -> Control {
    button(id, label, name).leads_to("experiments")
}

commands! {
    "experiments", "Experiments" {
        /// Measure.
        Measure = here("measure", "Measure", "Measure").help("Run this experiment with the cluster as it is now");
        /// Stop measuring.
        StopMeasuring = here("stop-measuring", "Stop", "Stop measuring").always();
        /// Save the diagram.
        SaveCurves = here("save-curves", "Save SVG", "Save the diagram");
        /// Save all values.
        SaveValues = here("save-values", "Save CSV", "Save the value of every run");
        /// Search for a violation.
        Search = here("search", "Search", "Search for a violation")
            .help("Run random clusters with random faults until a guarantee breaks");
        /// Stop searching.
        StopSearch = here("stop-search", "Stop", "Stop searching").always();
        /// Open the run with the violation, at the violation.
        WatchFound = here("watch-found", "Watch it", "Watch it").help("Open this run where the guarantee breaks");
        /// Let random faults keep coming while time passes.
        Trouble = here("trouble", "Random faults", "Random faults")
            .help("Servers crash and links break by themselves while time passes");
        /// End that.
        EndTrouble = here("end-trouble", "End the faults", "End the faults").always();
        /// Visit everything that can happen from here.
        Explore = here("explore", "Try every order", "Try every order")
            .help("Visit every state that can be reached from here, and check each one");
        /// Stop that.
        StopExploring = here("stop-exploring", "Stop", "Stop visiting").always();
        /// Find out when something was decided.
        Decide = here("decide", "Find the moment", "Find out when it was decided")
            .help("Go back to earlier moments, and let each go on two hundred times");
        /// Stop that.
        StopDeciding = here("stop-deciding", "Stop", "Stop tracing back").always();
        /// Go to the event that decided it.
        ToDecision = here("to-decision", "Show the event", "Show the event")
            .help("Go to the event that made the difference");
        /// Open a run: on this curve, at this point, with this seed.
        OpenTrial(usize, usize, u64) = button("open-trial", "", "Open a run of an experiment");
        /// Choose what to measure.
        Ask(Question);
        /// Choose the flaw for the search, or none.
        Suspect(Option<Flaw>);
        /// Choose how much may happen while everything is visited: the place in `Limits`, and the largest number.
        Bound(usize, u8);
        /// Choose what to trace back: the place in `outcomes`.
        Expect(usize);
        /// The helper has answered the request with this number, after this many milliseconds.
        Answered(u64, String, u64) = IDLE;
    }
}

impl CommandHandler<State> for Command {
    fn availability(&self, cx: &FeatureContext<State>) -> Availability {
        let (task, survey) = (cx.state.task, &cx.state.survey);
        Availability::visible_if(match self {
            Command::Measure => task != Some(Job::Measure),
            Command::StopMeasuring => task == Some(Job::Measure),
            Command::SaveCurves | Command::SaveValues => {
                survey.as_ref().is_some_and(|survey| 0 < survey.done())
            }
            Command::Search => task != Some(Job::Search),
            Command::StopSearch => task == Some(Job::Search),
            Command::Trouble => cx.state.trouble.is_none(),
            Command::EndTrouble => cx.state.trouble.is_some(),
            Command::Explore => task != Some(Job::Explore),
            Command::StopExploring => task == Some(Job::Explore),
            Command::Decide => task != Some(Job::Decide),
            Command::StopDeciding => task == Some(Job::Decide),
            Command::ToDecision => cx.state.deciding(cx.player).is_some(),
            Command::WatchFound => cx.state.search.found.is_some(),
            _ => true,
        })
    }

    fn missing(&self, cx: &FeatureContext<State>) -> Option<&'static str> {
        matches!(self, Command::OpenTrial(..) | Command::WatchFound)
            .then(|| cx.screen.allowed.missing_for_any_text())?
    }

    fn needs(&self, _: &FeatureContext<State>) -> Vec<Need> {
        // It moves the focus into the evidence.
        Vec::from_iter((*self == Command::WatchFound).then_some(Need::Part(Part::Cards)))
    }

    fn run(self, state: &mut State, player: &mut Player, screen: &mut Screen) {
        match self {
            Command::Measure => state.measure(player, screen),
            Command::Search => state.search(screen),
            Command::Explore => state.explore(player, screen),
            Command::Decide => state.decide(player, screen),
            Command::StopMeasuring | Command::StopSearch | Command::StopExploring | Command::StopDeciding => {
                state.stop_task(screen)
            }
            Command::SaveCurves => state.save_curves(screen),
            Command::SaveValues => state.save_values(screen),
            Command::WatchFound => state.watch_found(player, screen),
            Command::Trouble => state.begin_trouble(player),
            Command::EndTrouble => state.trouble = None,
            Command::ToDecision => state.go_to_decision(player, screen),
            Command::OpenTrial(curve, point, seed) => {
                open_trial(state.trial(curve, point, seed), player, screen)
            }
            Command::Ask(question) => state.choose_question(question, screen),
            Command::Suspect(flaw) => state.suspect(flaw, screen),
            Command::Bound(limit, most) => state.bound(limit, most, screen),
            Command::Expect(outcome) => state.outcome = outcome,
            Command::Answered(request, answer, ms) => state.on_worker_message(request, &answer, ms, screen),
        }
    }
}
