//! The run that a figure is made of: a copy in which every action is the author's.

use experiment::{Destination, News};
use player::decision::Decision;
use player::outline::{Claim, Outline};
use player::traffic::is_routine;
use raft::Term;
use scenario::{Line, QuizQuestion, Scenario, Statement};
use sim::{Action, ServerAction, TimedAction};

use super::captions::Told;
use super::pictures::Still;
use crate::features::prelude::*;

/// A figure replays its run from the start, so its readers would wait for seconds.
const MAX_EVENTS: u64 = 300_000;
/// Each takes two lines of a scenario.
const MAX_ACTIONS: usize = 2_000;
/// A `repeat` block can have thousands.
const MAX_STOPS: usize = 200;
/// A page may have been left playing. By then, the last action has had its outcome.
const MAX_AFTERMATH: Duration = Duration::from_millis(20_000);
const TOO_LONG: &str =
    translatable("This run is too long for a figure. Start again, and play only what you want to show.");

/// A run, and what there is to see in it.
pub(super) struct Recording {
    player: Player,
    /// The scenario that was played. That of free play has no lines.
    pub(super) source: Scenario,
    /// The name of that scenario, if it is a lesson.
    pub(super) lesson: Option<&'static str>,
    pub(super) source_end: Moment,
    pub(super) stops: Vec<Stop>,
    pub(super) deeds: Vec<Deed>,
    /// The questions of that scenario, with the answers that the run has given.
    pub(super) questions: Vec<QuizQuestion>,
    /// The start, each action and decision, and the moment at which the author has paused among messages.
    pub(super) changes: Vec<Change>,
    pub(super) outline: Outline,
    /// The calm before the author's first action.
    pub(super) opening: Moment,
    /// A sentence for each rule that is off at some time.
    pub(super) rules_off: Vec<String>,
    /// When the first of them was switched off.
    pub(super) flawed_since: Option<Moment>,
    /// The digest at each moment that was asked for.
    digests: Vec<(Moment, u64)>,
}

/// A line of the scenario at which a reader stops.
pub(super) struct Stop {
    pub(super) moment: Moment,
    pub(super) line: Line,
    /// A lesson has its own picture, with the symbols that its sentence is about.
    pub(super) still: Option<Still>,
    /// Whether it is a step of a figure that shows what one server knows.
    pub(super) is_as_known: bool,
}

/// An action in a recording.
pub(super) struct Deed {
    pub(super) timed: TimedAction,
    pub(super) told: Option<Told>,
}

/// A moment that looks different from the one before.
pub(super) struct Change {
    pub(super) moment: Moment,
    pub(super) leader: Option<(ServerId, Term)>,
}

impl Recording {
    /// The visitor's branch, to its end. A lesson is taken as it is written, with its solution.
    pub(super) fn of(player: &Player) -> Result<Recording, &'static str> {
        let mut reader = Player::new(sim::Setup::default());
        if let Some((lesson, whole)) = player.current_lesson().zip(player.whole_scenario()) {
            reader.open_lesson(lesson);
            let setup = sim::Setup { seed: player.seed(), ..whole.setup.clone() };
            reader.run =
                Experiment::new(Scenario { setup, ..Scenario::clone(whole) }).map_err(|_| TOO_LONG)?;
        } else {
            reader.begin(player.run.clone());
        }
        let author = player;
        let stops = play_scenario(&mut reader)?;
        let questions = reader.run.director().questions().collect();
        let (source_end, mut run) = (reader.run.moment(), reader.run);
        let actions = run.history().actions(run.branch().id()).map_err(|_| TOO_LONG)?;
        let last = actions.last().map_or(source_end, |timed| timed.moment.max(source_end));
        let _ = run.go(Destination::Time(last.at + MAX_AFTERMATH));
        if MAX_EVENTS < run.moment().events || MAX_ACTIONS < actions.len() {
            return Err(TOO_LONG);
        }
        let source = run.scenario().clone();
        let lesson = player.current_lesson().map(|lesson| lesson.name);
        let mut player = Player::new(source.setup.clone());
        player.begin(
            Experiment::new(Scenario::new(None, source.setup.clone(), names(&source)))
                .map_err(|_| TOO_LONG)?,
        );
        let opening = player.run.moment();
        let mut recording = Recording {
            player,
            source,
            lesson,
            source_end,
            stops,
            questions,
            deeds: Vec::new(),
            changes: Vec::new(),
            outline: Outline::default(),
            opening,
            rules_off: Vec::new(),
            flawed_since: None,
            digests: Vec::new(),
        };
        recording.note_change();
        recording.note_flaws();
        actions.into_iter().for_each(|timed| recording.repeat(timed));
        recording.play_to(run.moment());
        recording.opening = recording.find_opening();
        if lesson.is_none() && author.run.moment() <= run.moment() {
            recording.note_pause(author.run.moment());
        }
        Ok(recording)
    }

    /// The player, at this moment.
    pub(super) fn at(&mut self, moment: Moment) -> &Player {
        let run = &mut self.player.run;
        if run.moment() != moment {
            run.seek(moment);
        }
        // A keyframe lacks the events of its step, which have the message of a decision.
        if run.happened().is_empty() && self.outline.is_beat(moment) && run.go(Destination::Back).is_ok() {
            while run.moment().events < moment.events && run.step() {}
        }
        &self.player
    }

    /// The decision that is made at this very moment.
    pub(super) fn decision_at(&mut self, moment: Moment) -> Option<Decision> {
        if self.outline.is_beat(moment) { Decision::latest(&self.at(moment).run) } else { None }
    }

    /// The digest of the world, if the run has this moment. Each key that the author presses asks for it.
    pub(super) fn digest_at(&mut self, moment: Moment) -> Option<u64> {
        if let Some((_, digest)) = self.digests.iter().find(|(known, _)| *known == moment) {
            return Some(*digest);
        }
        let world = self.at(moment).world();
        let digest = (Moment::of(world) == moment).then(|| world.digest())?;
        self.digests.push((moment, digest));
        Some(digest)
    }

    /// Whether it is a scenario with steps of its own, to which the author has done nothing.
    pub(super) fn is_written(&self) -> bool {
        !self.stops.is_empty() && self.deeds.iter().all(|deed| deed.timed.was_wanted)
    }

    /// Whether a client takes part after the opening.
    pub(super) fn has_clients(&self) -> bool {
        self.deeds
            .iter()
            .any(|deed| deed.timed.moment >= self.opening && matches!(deed.told, Some(Told::Requests { .. })))
    }

    /// The index of the latest change up to a moment. Moments with the same one look alike.
    pub(super) fn change_at(&self, moment: Moment) -> usize {
        self.changes.partition_point(|change| change.moment <= moment).saturating_sub(1)
    }

    /// What was done between two moments.
    pub(super) fn deeds_between(&self, from: Moment, until: Moment) -> &[Deed] {
        let index =
            |moment: Moment| self.deeds.partition_point(|deed| deed.timed.moment.events < moment.events);
        &self.deeds[index(from)..index(until)]
    }

    fn find_opening(&self) -> Moment {
        use sim::ClusterAction::{GiveUp, Request};
        use sim::Setting::Flaw;
        let is_state =
            |deed: &&Deed| matches!(deed.timed.action, Action::Server(_, ServerAction::SetState(_)));
        let sets_scene = |deed: &&Deed| match deed.timed.action {
            // The first caption names it.
            Action::Set(Flaw(..)) | Action::Server(_, ServerAction::Set(Flaw(..))) => true,
            // Free play begins with writes of the page's own.
            Action::Cluster(
                Request { client: World::VISITOR | World::START_PAGE, .. } | GiveUp(World::START_PAGE),
            ) => self.source.lines.is_empty(),
            _ => is_state(deed),
        };
        match (self.deeds.iter().find(|deed| !sets_scene(deed)), self.deeds.iter().rfind(is_state)) {
            (Some(first), _) => first.timed.moment,
            (None, Some(state)) => Moment { events: state.timed.moment.events + 1, ..state.timed.moment },
            (None, None) => self.changes[0].moment,
        }
    }

    fn repeat(&mut self, timed: TimedAction) {
        self.play_to(timed.moment);
        let run = &mut self.player.run;
        // It was possible in the same run.
        let _ = run.act(timed.action.clone());
        self.outline.note(run);
        self.deeds.push(Deed { told: Told::of(&timed, run), timed });
        self.note_change();
        self.note_flaws();
    }

    fn play_to(&mut self, moment: Moment) {
        while self.player.world().events() < moment.events && self.player.run.step() {
            if self.outline.note(&self.player.run) {
                self.note_change();
            }
        }
        self.player.run.rest_until(moment.at);
    }

    fn note_change(&mut self) {
        let world = self.player.world();
        let moment = Moment::of(world);
        let leader = world.leader().and_then(|leader| Some((leader, world.host(leader)?.term())));
        if let Err(place) = self.changes.binary_search_by_key(&moment, |change| change.moment) {
            self.changes.insert(place, Change { moment, leader });
        }
    }

    fn note_pause(&mut self, moment: Moment) {
        let world = self.at(moment).world();
        if world.flights().any(|(_, flight)| !is_routine(&flight.packet, world)) {
            self.note_change();
        }
    }

    fn note_flaws(&mut self) {
        for claim in Claim::of_flaws(self.player.world()) {
            self.flawed_since.get_or_insert(self.player.run.moment());
            let sentence = claim.words(&self.player.run, None);
            if !self.rules_off.contains(&sentence) {
                self.rules_off.push(sentence);
            }
        }
    }
}

/// The `name` lines of a scenario, which its sentences rely on.
pub(super) fn names(scenario: &Scenario) -> Vec<Statement> {
    scenario.names().map(|(subject, name)| Statement::Name(subject, name.clone())).collect()
}

/// Plays a run from its start to the end of its scenario.
fn play_scenario(reader: &mut Player) -> Result<Vec<Stop>, &'static str> {
    let mut stops: Vec<Stop> = Vec::new();
    reader.run.seek(reader.run.history().begins_at());
    loop {
        let (moment, mut lines) = (reader.run.moment(), Vec::new());
        for item in reader.run.feed().latest(false).take_while(|item| item.moment() == moment) {
            if let News::Line(_, line) = &item.news
                && line.statement.is_step()
            {
                lines.push(Line::clone(line));
            }
        }
        if MAX_EVENTS < moment.events || MAX_STOPS < stops.len() + lines.len() {
            return Err(TOO_LONG);
        }
        for line in lines.into_iter().rev() {
            reader.select_stop(stops.len());
            let still = reader.lesson().map(|_| Still::of(reader, None));
            stops.push(Stop {
                moment,
                line,
                still,
                is_as_known: reader.lesson().is_none() && reader.you().is_some(),
            });
        }
        if reader.is_over() || !reader.run.step() {
            return Ok(stops);
        }
    }
}
