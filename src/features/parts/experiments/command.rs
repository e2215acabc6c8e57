//! The commands of the Experiments panel.

use raft::Flaw;
use trials::Question;

use super::task::open_trial;
use super::{Job, State};
use crate::control::{Control, button};
use crate::features::prelude::*;

const fn panel_button(id: &'static str, label: &'static str, name: &'static str) -> Control {
    button(id, label, name).leads_to("experiments")
}

commands! {
    "experiments", "Experiments" {
        /// Start measuring.
        Measure = panel_button("measure", "Measure", "Measure").help("Run this experiment with the cluster as it is now");
        /// Stop measuring.
        StopMeasuring = panel_button("stop-measuring", "Stop", "Stop measuring").always();
        /// Save the diagram.
        SaveCurves = panel_button("save-curves", "Save SVG", "Save the diagram");
        /// Save all values.
        SaveValues = panel_button("save-values", "Save CSV", "Save the value of every run");
        /// Search for a violation.
        Search = panel_button("search", "Search", "Search for a violation")
            .help("Run random clusters with random faults until a guarantee breaks");
        /// Stop searching.
        StopSearch = panel_button("stop-search", "Stop", "Stop searching").always();
        /// Open the run with the violation, at the violation.
        WatchFound = panel_button("watch-found", "Watch it", "Watch it").help("Open this run where the guarantee breaks");
        /// Let random faults keep coming while time passes.
        StartFaults = panel_button("trouble", "Random faults", "Random faults")
            .help("Servers crash and links break by themselves while time passes");
        /// Stop the random faults.
        StopFaults = panel_button("end-trouble", "End the faults", "End the faults").always();
        /// Search all states that are reachable from here.
        Explore = panel_button("explore", "Try every order", "Try every order")
            .help("Visit every state that can be reached from here, and check each one");
        /// Stop the exhaustive search.
        StopExploring = panel_button("stop-exploring", "Stop", "Stop visiting").always();
        /// Find out when something was decided.
        Decide = panel_button("decide", "Find the moment", "Find out when it was decided")
            .help("Go back to earlier moments, and let each go on two hundred times");
        /// Stop tracing back.
        StopDeciding = panel_button("stop-deciding", "Stop", "Stop tracing back").always();
        /// Go to the event that decided the outcome.
        ToDecision = panel_button("to-decision", "Show the event", "Show the event")
            .help("Go to the event that made the difference");
        /// Open a run: on this curve, at this point, with this seed.
        OpenTrial(usize, usize, u64) = button("open-trial", "", "Open a run of an experiment");
        /// Choose what to measure.
        ChooseQuestion(Question);
        /// Choose the flaw for the search, or none.
        ChooseFlaw(Option<Flaw>);
        /// Set a limit of the exhaustive search: its index in `Limits`, and its value.
        SetLimit(usize, u8);
        /// Choose what to trace back, as an index into `outcomes`.
        ChooseOutcome(usize);
        /// The worker has answered the request with this number, after this many milliseconds.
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
            Command::StartFaults => cx.state.faults.is_none(),
            Command::StopFaults => cx.state.faults.is_some(),
            Command::Explore => task != Some(Job::Explore),
            Command::StopExploring => task == Some(Job::Explore),
            Command::Decide => task != Some(Job::Decide),
            Command::StopDeciding => task == Some(Job::Decide),
            Command::ToDecision => cx.state.decisive_moment(cx.player).is_some(),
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
            Command::StartFaults => state.start_faults(player),
            Command::StopFaults => state.faults = None,
            Command::ToDecision => state.go_to_decision(player, screen),
            Command::OpenTrial(curve, point, seed) => {
                open_trial(state.trial(curve, point, seed), player, screen)
            }
            Command::ChooseQuestion(question) => state.choose_question(question, screen),
            Command::ChooseFlaw(flaw) => state.choose_flaw(flaw, screen),
            Command::SetLimit(limit, max) => state.set_limit(limit, max, screen),
            Command::ChooseOutcome(outcome) => state.outcome = outcome,
            Command::Answered(request, answer, ms) => state.on_worker_message(request, &answer, ms, screen),
        }
    }
}
