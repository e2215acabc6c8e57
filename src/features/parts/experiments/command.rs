//! The commands of the Experiments panel.

use raft::Flaw;
use trials::Question;

use super::task::open_trial;
use super::{Job, State};
use crate::features::prelude::*;

commands! {
    "experiments", "Experiments" {
        /// Start measuring.
        Measure = button("measure", "Measure", "Measure").leads_to("experiments").help("Run this experiment on the current cluster");
        /// Stop measuring.
        StopMeasuring = button("stop-measuring", "Stop", "Stop measuring").leads_to("experiments").always();
        /// Save the diagram of the measurements as SVG.
        SaveCurves = button("save-curves", "Save SVG", "Save the diagram").leads_to("experiments");
        /// Save the measured value of every run as CSV.
        SaveValues = button("save-values", "Save CSV", "Save the value of every run").leads_to("experiments");
        /// Search for a violation.
        Search = button("search", "Search", "Search for a violation").leads_to("experiments")
            .help("Run random clusters with random faults until a guarantee breaks");
        /// Stop searching.
        StopSearch = button("stop-search", "Stop", "Stop searching").leads_to("experiments").always();
        /// Open the run that the search found, at the moment of its violation.
        WatchFound = button("watch-found", "Watch it", "Watch it").leads_to("experiments").help("Open this run at the moment the guarantee breaks");
        /// Start injecting random faults during playback.
        StartFaults = button("trouble", "Random faults", "Random faults").leads_to("experiments")
            .help("Crash servers and break links at random as the run plays");
        /// Stop the random faults.
        StopFaults = button("end-trouble", "End the faults", "End the faults").leads_to("experiments").always();
        /// Search all states that are reachable from the current moment.
        Explore = button("explore", "Try every order", "Try every order").leads_to("experiments")
            .help("Visit every state that can be reached from here, and check each one");
        /// Stop the exhaustive search.
        StopExploring = button("stop-exploring", "Stop", "Stop visiting").leads_to("experiments").always();
        /// Find the event that decided the chosen outcome, such as which server leads.
        Decide = button("decide", "Find the moment", "Find out when it was decided").leads_to("experiments")
            .help("Rerun two hundred times from each of several earlier moments");
        /// Stop the search for the event that decided the chosen outcome (such as which server leads).
        StopDeciding = button("stop-deciding", "Stop", "Stop tracing back").leads_to("experiments").always();
        /// Go to the event that `Decide` found, which is the event that decided the chosen outcome (such as which server leads).
        ToDecision = button("to-decision", "Show the event", "Show the event").leads_to("experiments")
            .help("Go to the event that made the difference");
        /// Open one run of the experiment. The fields are the index of the curve, the index of the point, and the seed.
        OpenTrial(usize, usize, u64) = button("open-trial", "", "Open a run of an experiment");
        /// Choose what to measure.
        ChooseQuestion(Question);
        /// Choose the flaw (deliberate bug) that the servers have during the search for a violation. `None` means no flaw.
        ChooseFlaw(Option<Flaw>);
        /// Set one limit of the exhaustive search, such as the maximum number of crashes. The first field is the limit's index in `Limits`,
        /// and the second is its new value.
        SetLimit(usize, u8);
        /// Choose the outcome to analyze, such as "S1 leads". The field is an index into the list from `decision::outcomes`.
        ChooseOutcome(usize);
        /// The worker has answered a request. The fields are the request's number, the answer, and the time taken in milliseconds.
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
        // `WatchFound` moves the focus to the evidence card, so the lazy chunk with the cards must be loaded first.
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
