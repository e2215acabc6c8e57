//! Jumps to a time or a scenario line that the host page has requested, either at startup or later.

mod pin;
mod place;

use experiment::{Arrival, Destination, Experiment, News, Ran};
use raft::{Duration, Time};

use crate::Player;
use crate::playback::Motion;
use crate::reading::Phase;
use crate::run::MAX_EVENTS_PER_FRAME;

pub use pin::Pin;
pub use place::Place;

/// The maximum number of events to simulate. Going further would take half a minute on a slow machine.
const MAX_EVENTS: u64 = if cfg!(test) { 150_000 } else { 2_000_000 };
/// An upper bound on a scenario's duration. No scenario takes longer, because the parser rejects a statement that waits for more than a
/// day.
const MAX_DURATION: Duration = Duration::from_millis(100 * 24 * 60 * 60 * 1_000);

/// The time or scenario line at which a run starts, and whether it starts playing.
#[derive(Default)]
pub struct StartPosition {
    /// The time or scenario line to go to; `None` to stay at the current moment.
    pub place: Option<Place>,
    /// A fingerprint of the cluster at `place`, taken when the position was chosen.
    pub pin: Option<Pin>,
    /// Whether playback starts on arrival.
    pub plays: bool,
}

/// A `Place` that has been resolved against the open scenario. The run may still never reach it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum SeekTarget {
    Beginning,
    End,
    /// A virtual time, whether or not an event happens at that time.
    Time(Time),
    /// The beginning of a scenario line. `own` is the line's number in the running scenario, and `shown` is the number that host pages
    /// use.
    Line {
        own: u32,
        shown: u32,
    },
}

/// A jump in progress to a position that the host page has requested.
pub(crate) struct Seek {
    target: SeekTarget,
    from: Time,
    start: StartPosition,
    /// Whether the jump may discard the manual actions since the start, if that is necessary to reach the target.
    discards_changes: bool,
}

impl Seek {
    /// The progress in percent.
    fn percent(&self, run: &Experiment) -> u64 {
        let (done, total) = match self.target {
            SeekTarget::Beginning | SeekTarget::End => (0, 1),
            SeekTarget::Time(time) => {
                let since = |time: Time| time.as_micros().saturating_sub(self.from.as_micros());
                (since(run.world().now()), since(time))
            }
            SeekTarget::Line { own, .. } => {
                let line = run.director().line();
                (line.map_or(0, |line| line.number.into()), u64::from(own))
            }
        };
        (done * 100 / total.max(1)).min(100)
    }
}

impl Player {
    /// The progress of the jump to a requested position, in percent; `None` if there is no such jump.
    pub fn seek_percent(&self) -> Option<u64> {
        let seek = self.seek.as_ref().filter(|_| matches!(self.playback.motion, Motion::Seeking))?;
        Some(seek.percent(&self.run))
    }

    /// An error message if `place` names a line that the open scenario doesn't have; otherwise `None`.
    pub fn seek_error(&self, place: Place) -> Option<String> {
        self.find(place).err()
    }

    fn find(&self, place: Place) -> Result<SeekTarget, String> {
        let target = |own| SeekTarget::Line { own, shown: self.line_for_hosts(own) };
        Ok(match place {
            Place::Start => SeekTarget::Beginning,
            Place::FirstStep => self.stops().next().map_or(SeekTarget::Beginning, |line| target(line.number)),
            Place::OwnLine(number) => target(number),
            Place::End => SeekTarget::End,
            Place::At(time) => SeekTarget::Time(time),
            Place::Line(_) if !self.has_scenario() => {
                return Err("no scenario is open, so there are no lines".to_owned());
            }
            Place::Line(number) => {
                let mut lines = self.run.scenario().lines.iter().map(|line| line.number);
                // If the line has no statement, use the next line that has a statement.
                let line = lines.find(|line| number <= self.line_for_hosts(*line));
                target(
                    line.ok_or_else(|| format!("the scenario has no statement at or after line {number}"))?,
                )
            }
        })
    }

    /// Goes to a time or a scenario line, and pauses there.
    pub fn seek(&mut self, place: Place) {
        self.set_playing(false);
        // A button on a host page may seek back and then act. Each press of such a button creates a branch, and readers may have no way to
        // delete branches. So restart the scenario when the branch limit is reached.
        let is_full = self.run.history().branches().len() == sim::History::<()>::MOST_BRANCHES;
        if is_full && matches!(self.find(place), Ok(SeekTarget::Line { .. })) {
            self.begin_without_changes();
        }
        self.start_seek(StartPosition { place: Some(place), ..StartPosition::default() }, true);
    }

    /// Goes to the position that `start` describes, and starts playback there if `start.plays` is true.
    pub fn start_at(&mut self, start: StartPosition) {
        self.start_seek(start, false);
    }

    fn start_seek(&mut self, start: StartPosition, discards_changes: bool) {
        let Some(place) = start.place else {
            return self.finish_seek(&start);
        };
        self.playback.motion = Motion::Paused;
        let started = self.find(place).and_then(|target| {
            let end = self.run.end().at;
            let destination = match target {
                SeekTarget::Beginning | SeekTarget::Line { .. } => Destination::Beginning,
                SeekTarget::Time(time) if time < end => Destination::Time(time),
                SeekTarget::End | SeekTarget::Time(_) => Destination::End,
            };
            self.set_destination(destination).map(|()| target).map_err(|error| error.to_string())
        });
        match started {
            Ok(target) => {
                self.seek = Some(Seek { target, from: self.beginning().at, start, discards_changes });
                self.continue_seek();
            }
            Err(error) => self.notify(error),
        }
    }

    /// Continues the jump for one frame.
    pub(crate) fn continue_seek(&mut self) {
        let Some(seek) = self.seek.take() else { return };
        match advance_to(&mut self.run, seek.target) {
            Ok(false) => (self.playback.motion, self.seek) = (Motion::Seeking, Some(seek)),
            Ok(true) => {
                self.arrive(None);
                // Several steps can share the last moment, so select the last of them.
                if let (SeekTarget::End, Some(last)) = (seek.target, self.last_stop()) {
                    self.select_stop(last);
                }
                let now = self.world().now();
                let is_now = seek.discards_changes && seek.target == SeekTarget::Time(now);
                match is_now.then(|| self.manual_actions().find(|moment| moment.at == now)).flatten() {
                    Some(before) => self.go(Destination::Moment(before)),
                    None => self.finish_seek(&seek.start),
                }
            }
            Err(_) if seek.discards_changes && self.has_diverged() => {
                self.begin_without_changes();
                self.start_seek(seek.start, true);
            }
            Err(error) => {
                self.notify(error);
                self.go(Destination::Beginning);
            }
        }
    }

    fn finish_seek(&mut self, start: &StartPosition) {
        let differences = start.pin.and_then(|pin| pin.differences(&Pin::of(self.world())));
        if let Some(differences) = differences {
            // The list of differences is more specific than the general warning that the link is from another version.
            self.notices.drop_version_warning();
            self.notify(differences);
        }
        if start.plays {
            self.set_playing(true);
            if self.has_scenario() {
                self.reading.phase = Phase::AutoPlay;
            }
        }
    }
}

/// Advances `run` toward `target` for one frame, and returns true once it has arrived. First finishes any jump that was already in
/// progress.
fn advance_to(run: &mut Experiment, target: SeekTarget) -> Result<bool, String> {
    if run.go_on(MAX_EVENTS_PER_FRAME) == Arrival::Underway {
        return Ok(false);
    }
    let (until, line) = match target {
        SeekTarget::Beginning => return Ok(true),
        SeekTarget::End => (run.world().now() + MAX_DURATION, None),
        SeekTarget::Time(time) => (time, None),
        SeekTarget::Line { own, .. } => (run.world().now() + MAX_DURATION, Some(own)),
    };
    let begins = |run: &Experiment| line.is_some_and(|line| begins_here(run, line));
    let is_time = matches!(target, SeekTarget::Time(_));
    let is_over = |run: &Experiment| begins(run) || !is_time && run.director().has_ended();
    let ran = match is_over(run) {
        true => Ran::Stopped,
        false => run.run(until, MAX_EVENTS_PER_FRAME, is_over),
    };
    match (ran, target) {
        (Ran::OutOfSteps, _) if run.world().events() < MAX_EVENTS => Ok(false),
        (Ran::OutOfSteps, _) => {
            Err(format!("this moment is too far from the start (more than {MAX_EVENTS} events)"))
        }
        (_, SeekTarget::Line { shown, .. }) if !begins(run) => Err(never_reached(run, shown)),
        _ => Ok(true),
    }
}

fn never_reached(run: &Experiment, line: u32) -> String {
    let why = run.director().failure().map_or_else(String::new, |failure| {
        format!(", because an earlier statement failed: {}", failure.message)
    });
    format!("the run never reaches line {line} of the scenario{why}")
}

/// Whether `line` of the scenario begins at the current moment. Several lines can begin at the same moment.
fn begins_here(experiment: &Experiment, line: u32) -> bool {
    let here = experiment.moment();
    let mut items = experiment.feed().latest(false).take_while(|item| item.moment() == here);
    items.any(|item| matches!(&item.news, News::Line(_, begun) if begun.number == line))
}

#[cfg(test)]
mod tests {
    use sim::Setup;

    use super::*;

    #[test]
    fn a_host_page_can_go_back_to_a_line_and_act_any_number_of_times() {
        let mut player = Player::new(sim::Setup::default());
        player.open_host_text("servers 3\nelect S1\nsay S1 leads.");
        for _ in 0..70 {
            player.seek(Place::Line(3));
            assert!(player.world().leader().is_some());
            player.act(sim::Action::Server(raft::ServerId::new(1), sim::ServerAction::Crash));
            assert_eq!(player.world().leader(), None);
        }
    }

    #[test]
    #[ignore = "slow"]
    fn a_moment_that_is_too_far_away_is_refused_and_the_run_stays_at_its_beginning() {
        let mut player =
            Player::new(Setup { load_interval: Some(Duration::from_millis(100)), ..Setup::default() });
        player.seek(Place::parse("86400s").unwrap());
        while player.is_under_way() {
            player.frame(0, &mut |_| {});
            player.settle();
        }
        let notice = &player.notices.list()[0].text;
        assert_eq!(notice, "this moment is too far from the start (more than 150000 events)");
        assert!(!player.has_past());
    }
}
