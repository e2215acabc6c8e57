//! The run that a figure is made of: a copy in which every action is the author's, so that the narrator tells of it.

use experiment::{Destination, Landmark, News};
use player::{Remark, Situation};
use raft::Term;
use scenario::{Line, Scenario, Statement};
use sim::TimedAction;

use super::captions;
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
    /// The start, and each moment at which the picture changes.
    pub(super) changes: Vec<Change>,
}

/// A line of the scenario at which a reader stops.
pub(super) struct Stop {
    pub(super) moment: Moment,
    pub(super) line: Line,
    /// A lesson has its own picture, with the symbols that its sentence is about.
    pub(super) still: Option<Still>,
}

/// An action in a recording.
pub(super) struct Deed {
    pub(super) timed: TimedAction,
    pub(super) sentence: Option<String>,
    /// Whether nothing was wrong before it.
    pub(super) was_calm: bool,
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
        let stops = play_scenario(&mut reader)?;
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
        let mut recording =
            Recording { player, source, lesson, source_end, stops, deeds: Vec::new(), changes: Vec::new() };
        recording.note_change();
        actions.into_iter().for_each(|timed| recording.repeat(timed));
        recording.play_to(run.moment());
        Ok(recording)
    }

    /// The player, at this moment.
    pub(super) fn at(&mut self, moment: Moment) -> &Player {
        if self.player.run.moment() != moment {
            self.player.run.seek(moment);
        }
        &self.player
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

    fn repeat(&mut self, timed: TimedAction) {
        self.play_to(timed.moment);
        let run = &mut self.player.run;
        let was_calm =
            matches!(Situation::of(run.world()), Situation::Led(.., Remark::None | Remark::Unaware(_)));
        // It was possible in the same run.
        let _ = run.act(timed.action.clone());
        self.deeds.push(Deed { sentence: captions::of_action(&timed.action, run), timed, was_calm });
        self.note_change();
    }

    fn play_to(&mut self, moment: Moment) {
        let look = |run: &Experiment| {
            let host = |host: &Host| (host.status(), host.term(), host.log().end(), host.last_commit_index());
            let hosts: Vec<_> = run.world().hosts().iter().map(host).collect();
            (hosts, run.chronicle().receipts().map(|receipt| receipt.changed).max())
        };
        let mut before = look(&self.player.run);
        while self.player.world().events() < moment.events && self.player.run.step() {
            let run = &self.player.run;
            if run.last(Landmark::Change) == Some(run.moment())
                && std::mem::replace(&mut before, look(run)) != before
            {
                self.note_change();
            }
        }
        self.player.run.rest_until(moment.at);
    }

    fn note_change(&mut self) {
        let world = self.player.world();
        let leader = world.leader().and_then(|leader| Some((leader, world.host(leader)?.term())));
        self.changes.push(Change { moment: Moment::of(world), leader });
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
            stops.push(Stop { moment, line, still: reader.lesson().map(|_| Still::of(reader)) });
        }
        if reader.is_over() || !reader.run.step() {
            return Ok(stops);
        }
    }
}
