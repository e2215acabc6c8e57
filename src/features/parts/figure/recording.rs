//! Records the run from which a figure (a series of pictures with captions) is made. The recording is a copy of the visitor's run. All
//! actions in the copy, including those of the scenario, are replayed as if the figure's author had performed them.

use experiment::{Arrival, Destination, News};
use player::account::words::Voice;
use player::account::words::caption::rules_off;
use player::account::{Account, Episode, KeyMoment};
use player::decision::Decision;
use player::traffic::is_routine;
use raft::{LogIndex, Term};
use scenario::focus::{Comments, Keyword};
use scenario::{Line, QuizQuestion, Scenario, Statement};
use sim::{Action, ServerAction, Status, TimedAction};

use super::captions::Told;
use super::pictures::Still;
use crate::features::prelude::*;
use crate::features::shared::job::Progress;
use crate::features::stage::still::StillPlaces;

/// A figure replays its run from the start. With more events than this, readers would have to wait for seconds.
const MAX_EVENTS: u64 = 300_000;
/// The number of actions is limited because each action takes two lines in the exported scenario.
const MAX_ACTIONS: usize = 2_000;
/// The number of scenario steps (`Stop`) is limited because a `repeat` block can produce thousands of them.
const MAX_STOPS: usize = 200;
/// The recording ends at most this much virtual time after the last action. The limit matters if the visitor left the simulation playing,
/// and it is long enough for the last action to take full effect.
const MAX_AFTERMATH: Duration = Duration::from_millis(20_000);
/// How many events a seek replays between two chances to pause.
const EVENTS_PER_PAUSE: u64 = 200;
/// The share of the replay in the progress of opening the editor, in percent.
pub(super) const REPLAY_PERCENT: u64 = 70;
const TOO_LONG: &str =
    translatable("This run is too long for a figure. Start again, and play only what you want to show.");

/// A replayable copy of a run, with the moments in it that are worth showing.
pub(super) struct Recording {
    /// The players are boxed, because an unoptimized `async` function copies its values many times, and these would overflow the stack.
    player: Box<Player>,
    /// The scenario that was played. In free play, the scenario has no lines.
    pub(super) source: Scenario,
    /// The name of the `source` scenario, if it is a lesson.
    pub(super) lesson: Option<&'static str>,
    /// The text of the `source` scenario. `comments` holds the `# focus` comments in this text.
    pub(super) text: Rc<str>,
    pub(super) comments: Comments,
    pub(super) source_end: Moment,
    pub(super) stops: Vec<Stop>,
    pub(super) deeds: Vec<Deed>,
    /// The questions of the `source` scenario, with the answers that the run produced.
    pub(super) questions: Vec<QuizQuestion>,
    /// The moments on the editor's timeline: the start, each action and each decision by a server. The moment at which the author paused is
    /// included too, but only if messages were in flight then.
    pub(super) changes: Vec<Change>,
    /// The moment at which the run ends.
    end: Moment,
    /// Each server's role, and the term and index of its last log entry. `last_visible_change` is the last moment at which one of these
    /// values changed or an action was performed.
    look: Vec<(Status, (Term, LogIndex))>,
    pub(super) last_visible_change: Moment,
    /// The moments after `opening` that are important enough to become steps of the figure, in chronological order.
    pub(super) outcomes: Vec<Outcome>,
    /// The moment just before the author's first action. Actions that only set up the run don't count.
    pub(super) opening: Moment,
    /// A sentence for each Raft rule that is switched off at any point in the run.
    pub(super) rules_off: Vec<String>,
    /// The first moment at which a Raft rule is switched off.
    pub(super) flawed_since: Option<Moment>,
    /// Where each server is drawn. The layout is the same in all pictures.
    pub(super) places: StillPlaces,
    /// The cache for `digest_at`.
    digests: Vec<(Moment, u64)>,
}

/// A step of the source scenario: a line at which playback stops for the reader.
pub(super) struct Stop {
    pub(super) moment: Moment,
    pub(super) line: Line,
    /// The line number in the scenario's text.
    pub(super) line_in_text: u32,
    /// The step's picture, with the highlights that its `# focus` comments ask for. `None` if the picture is instead drawn from the
    /// recorded run.
    pub(super) still: Option<Still>,
    /// Whether the step's `# focus` comments highlight the heartbeats.
    pub(super) has_heartbeats: bool,
    /// Whether the step shows only what one server knows. Always false in a built-in lesson.
    pub(super) is_as_known: bool,
}

/// An action in a recording.
pub(super) struct Deed {
    pub(super) timed: TimedAction,
    pub(super) told: Option<Told>,
}

/// A moment of the run that is important enough to become a step of the figure.
#[derive(Clone)]
pub(super) struct Outcome {
    pub(super) moment: Moment,
    pub(super) sentence: String,
    /// Whether this outcome changes who is leader or what is committed. The figure's later pictures would be confusing if no caption
    /// mentioned such an outcome.
    pub(super) is_lasting: bool,
}

/// A moment on the figure editor's timeline. The cluster looks different at this moment than at the previous moment on the timeline.
pub(super) struct Change {
    pub(super) moment: Moment,
    pub(super) leader: Option<(ServerId, Term)>,
    /// Whether a simulation step ends exactly at this moment. False for the start of the run and for a pause between events.
    is_step: bool,
}

/// What a recording is made from. It is a copy, because recording takes several animation frames.
pub(super) struct Original {
    /// The run to record. A lesson is recorded as its author wrote it: the lesson's solution is included, and the visitor's actions are
    /// ignored.
    reader: Box<Player>,
    /// The run as the visitor sees it, if the scenario's own pictures have to leave room for the visitor's actions.
    author: Option<Box<Player>>,
    /// The moment that the visitor sees.
    pub(super) moment: Moment,
    lesson: Option<&'static str>,
}

impl Original {
    pub(super) fn of(player: &Player) -> Result<Original, &'static str> {
        let mut reader = Box::new(Player::new(sim::Setup::default()));
        if let Some((lesson, whole)) = player.current_lesson().zip(player.whole_scenario()) {
            reader.open_lesson(lesson);
            let setup = sim::Setup { seed: player.seed(), ..whole.setup.clone() };
            reader.run =
                Experiment::new(Scenario { setup, ..Scenario::clone(whole) }).map_err(|_| TOO_LONG)?;
        } else {
            reader.begin_like(player);
        }
        let author = (reader.lesson().is_none() && has_own_pictures(&reader)).then(|| {
            let mut author = Box::new(Player::new(sim::Setup::default()));
            author.begin_like(player);
            author
        });
        let lesson = player.current_lesson().map(|lesson| lesson.name);
        Ok(Original { reader, author, moment: player.run.moment(), lesson })
    }
}

/// A scenario's steps normally bring their own pictures. The exception is an exported figure that is opened for editing again. Its
/// pictures are drawn from the recorded run, so that they look the same as when the figure was first made.
fn has_own_pictures(reader: &Player) -> bool {
    let has_focus = reader.reading().comments().is_some_and(|comments| !comments.of_steps.is_empty());
    reader.stops().next().is_some() && (!reader.is_figure() || has_focus)
}

impl Recording {
    /// Records the current branch of a run up to its end.
    pub(super) async fn of(original: Original, progress: &Progress) -> Result<Recording, &'static str> {
        let Original { mut reader, author, moment, lesson } = original;
        let mut places = StillPlaces::default();
        let comments = reader.reading().comments().cloned().unwrap_or_default();
        let text = reader.reading().text().cloned().unwrap_or_default();
        let has_own_pictures = has_own_pictures(&reader);
        if has_own_pictures {
            let mut include = |reader: &Player| {
                places.include(reader);
                None
            };
            play_scenario(&mut reader, &mut include).await?;
            author.inspect(|author| places.include(author));
        }
        let mut capture = |reader: &Player| has_own_pictures.then(|| Still::of(reader, None, &places));
        let stops = play_scenario(&mut reader, &mut capture).await?;
        let questions = reader.run.director().questions().collect();
        let source_end = reader.run.moment();
        let run = &mut reader.run;
        let actions = run.history().actions(run.branch().id()).map_err(|_| TOO_LONG)?;
        let last = actions.last().map_or(source_end, |timed| timed.moment.max(source_end));
        let _ = run.set_out(Destination::Time(last.at + MAX_AFTERMATH));
        while run.go_on(EVENTS_PER_PAUSE) == Arrival::Underway {
            pauses::pause().await;
        }
        if MAX_EVENTS < run.moment().events || MAX_ACTIONS < actions.len() {
            return Err(TOO_LONG);
        }
        let source = run.scenario().clone();
        let player = player_for(&source)?;
        let opening = player.run.moment();
        let mut recording = Recording {
            player,
            source,
            lesson,
            text,
            comments,
            source_end,
            stops,
            questions,
            deeds: Vec::new(),
            changes: Vec::new(),
            end: run.moment(),
            look: Vec::new(),
            last_visible_change: opening,
            outcomes: Vec::new(),
            opening,
            rules_off: Vec::new(),
            flawed_since: None,
            places,
            digests: Vec::new(),
        };
        recording.note_change(false);
        recording.note_flaws();
        for timed in actions {
            recording.play_to(timed.moment, progress).await;
            recording.repeat(timed);
        }
        recording.play_to(run.moment(), progress).await;
        recording.opening = recording.find_opening();
        if !has_own_pictures {
            recording.find_places();
        }
        recording.outcomes = recording.find_outcomes();
        if lesson.is_none() && moment <= run.moment() {
            recording.note_pause(moment);
        }
        Ok(recording)
    }

    /// Seeks to `moment` and returns the player.
    pub(super) fn at(&mut self, moment: Moment) -> &Player {
        let is_step = self.is_step(moment);
        let run = &mut self.player.run;
        if run.moment() != moment {
            run.seek(moment);
        }
        // Seeking to a keyframe (a saved simulation state) doesn't restore the events of the last simulation step. Those events are needed
        // because they include the message that caused a decision, so go back and replay the step.
        if run.happened().is_empty() && is_step && run.go(Destination::Back).is_ok() {
            while run.moment().events < moment.events && run.step() {}
        }
        &self.player
    }

    fn is_step(&self, moment: Moment) -> bool {
        self.changes
            .get(self.change_at(moment))
            .is_some_and(|change| change.moment == moment && change.is_step)
    }

    /// Seeks to the end of the run. Returns a summary of the entire run (`Account`), and the run itself.
    pub(super) fn whole(&mut self) -> (&Account, &Experiment) {
        let run = &self.at(self.end).run;
        (Account::of(run).expect("the copy has got one"), run)
    }

    /// The decision that a server makes exactly at this moment, if any.
    pub(super) fn decision_at(&mut self, moment: Moment) -> Option<Decision> {
        if self.is_step(moment) { Decision::latest(&self.at(moment).run) } else { None }
    }

    /// The hash of the simulation state at `moment`, or `None` if the run has no such moment. Results are cached, because the figure's
    /// saved draft contains these hashes and is rewritten on every keystroke.
    pub(super) fn digest_at(&mut self, moment: Moment) -> Option<u64> {
        if let Some((_, digest)) = self.digests.iter().find(|(known, _)| *known == moment) {
            return Some(*digest);
        }
        let world = self.at(moment).world();
        let digest = (Moment::of(world) == moment).then(|| world.digest())?;
        self.digests.push((moment, digest));
        Some(digest)
    }

    /// Whether the scenario defines its own steps and the author has added no actions to the run.
    pub(super) fn is_written(&self) -> bool {
        !self.stops.is_empty() && self.deeds.iter().all(|deed| deed.timed.was_wanted)
    }

    /// Whether a client sends a request once the run is set up, that is, at or after the moment `opening`.
    pub(super) fn has_clients(&self) -> bool {
        self.deeds
            .iter()
            .any(|deed| deed.timed.moment >= self.opening && matches!(deed.told, Some(Told::Requests { .. })))
    }

    /// The index in `changes` of the last timeline moment at or before `moment`. If two moments give the same index, their pictures look
    /// the same.
    pub(super) fn change_at(&self, moment: Moment) -> usize {
        self.changes.partition_point(|change| change.moment <= moment).saturating_sub(1)
    }

    /// The actions that were performed between two moments.
    pub(super) fn deeds_between(&self, from: Moment, until: Moment) -> &[Deed] {
        let index =
            |moment: Moment| self.deeds.partition_point(|deed| deed.timed.moment.events < moment.events);
        &self.deeds[index(from)..index(until)]
    }

    /// Makes the layout that all pictures share large enough for the end of the run. Servers and clients are never removed, so the last
    /// picture needs the most space.
    fn find_places(&mut self) {
        self.at(self.end);
        self.places.include(&self.player);
    }

    fn find_outcomes(&mut self) -> Vec<Outcome> {
        let opening = self.opening;
        let (account, run) = self.whole();
        let outcome = |(episode, key): (&Episode, &KeyMoment)| Outcome {
            moment: key.moment,
            sentence: episode.key_moment_in_words(key, run, Voice::Reader),
            is_lasting: episode.has_lasting_effect(key),
        };
        account.outcomes_after(opening).into_iter().map(outcome).collect()
    }

    fn find_opening(&self) -> Moment {
        use sim::ClusterAction::{GiveUp, Request};
        use sim::Setting::Flaw;
        let is_state =
            |deed: &&Deed| matches!(deed.timed.action, Action::Server(_, ServerAction::SetState(_)));
        let sets_scene = |deed: &&Deed| match deed.timed.action {
            // Switching on a flaw (a deliberate bug) counts as setup, because the first caption already mentions the flaw.
            Action::Set(Flaw(..)) | Action::Server(_, ServerAction::Set(Flaw(..))) => true,
            // The writes that the page sends automatically at the start of free play also count as setup.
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
        let run = &mut self.player.run;
        // This can't fail, because the action succeeded at the same point of the original run.
        let _ = run.act(timed.action.clone());
        self.deeds.push(Deed { told: Told::of(&timed, run), timed });
        if self.stops.iter().all(|stop| stop.still.is_none()) {
            self.places.include_split(self.player.world());
        }
        self.note_change(true);
        self.last_visible_change = self.player.run.moment();
        self.note_flaws();
    }

    async fn play_to(&mut self, moment: Moment, progress: &Progress) {
        while self.player.world().events() < moment.events && self.player.run.step() {
            if has_something_to_see(&self.player.run) {
                self.note_change(true);
                self.note_look();
            }
            progress.pause_at(REPLAY_PERCENT * self.player.world().events() / self.end.events.max(1)).await;
        }
        self.player.run.rest_until(moment.at);
    }

    fn note_change(&mut self, is_step: bool) {
        let world = self.player.world();
        let moment = Moment::of(world);
        let leader = world.leader().and_then(|leader| Some((leader, world.host(leader)?.term())));
        if let Err(place) = self.changes.binary_search_by_key(&moment, |change| change.moment) {
            self.changes.insert(place, Change { moment, leader, is_step });
        }
    }

    fn note_pause(&mut self, moment: Moment) {
        let world = self.at(moment).world();
        if world.flights().any(|(_, flight)| !is_routine(&flight.packet, world)) {
            self.note_change(false);
        }
    }

    fn note_look(&mut self) {
        let look: Vec<_> =
            self.player.world().hosts().iter().map(|host| (host.status(), host.log().end())).collect();
        if look != self.look {
            self.look = look;
            self.last_visible_change = self.player.run.moment();
        }
    }

    fn note_flaws(&mut self) {
        for sentence in rules_off(self.player.world()) {
            self.flawed_since.get_or_insert(self.player.run.moment());
            if !self.rules_off.contains(&sentence) {
                self.rules_off.push(sentence);
            }
        }
    }
}

/// A player at the start of the scenario's cluster, without the scenario's actions.
fn player_for(source: &Scenario) -> Result<Box<Player>, &'static str> {
    let mut player = Box::new(Player::new(source.setup.clone()));
    let mut copy =
        Experiment::new(Scenario::new(None, source.setup.clone(), names(source))).map_err(|_| TOO_LONG)?;
    copy.attach(Box::new(Account::complete()));
    copy.prepare_for_many_seeks();
    player.begin(copy);
    Ok(player)
}

/// Whether the latest simulation step belongs on the figure editor's timeline. That is the case if the *Step* button would stop there, or
/// if the step is one of the important steps (`KeyMoment`) of an election, a request or another `Episode`.
fn has_something_to_see(run: &Experiment) -> bool {
    let now = run.moment();
    let is_key_moment = |account: &Account| {
        account
            .episodes()
            .rev()
            .any(|episode| episode.key_moments.last().is_some_and(|key| key.moment == now))
    };
    run.last_decision().is_some_and(|(moment, _)| moment == now)
        || Account::of(run).is_some_and(is_key_moment)
}

/// The scenario's `name` statements. They must be copied, because the text of the scenario's steps uses the names that they define.
pub(super) fn names(scenario: &Scenario) -> Vec<Statement> {
    scenario.names().map(|(subject, name)| Statement::Name(subject, name.clone())).collect()
}

/// Plays a run from its start to the end of its scenario. `capture` is called at each of the scenario's steps.
async fn play_scenario(
    reader: &mut Player,
    capture: &mut dyn FnMut(&Player) -> Option<Still>,
) -> Result<Vec<Stop>, &'static str> {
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
            stops.push(Stop {
                moment,
                line_in_text: reader.line_in_text(line.number),
                line,
                still: capture(reader),
                has_heartbeats: reader.named().has(Keyword::Heartbeat),
                is_as_known: reader.lesson().is_none() && reader.you().is_some(),
            });
        }
        if reader.is_over() || !reader.run.step() {
            return Ok(stops);
        }
        pauses::pause().await;
    }
}
