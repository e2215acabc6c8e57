//! The watchers, which observe every step of an experiment. All of them are stored in the history's keyframes (periodic copies
//! of the state).

use std::sync::Arc;

use check::Judges;
use raft::{Reason, ServerId, ServerSet, Term, Time};
use scenario::{Director, Weight};
use sim::{Action, Event, EventKind, Moment, Observer, World};

use crate::causes::Causes;
use crate::chronicle::Chronicle;
use crate::cut_offs::CutOffs;
use crate::decisions::decider;
use crate::driver::Driver;
use crate::extension::{Extension, ObservedStep};
use crate::feed::{Feed, News};
use crate::firings::Firings;
use crate::hearing::Hearing;
use crate::landmarks::{Landmark, Landmarks, Waypoint, is_visible};
use crate::operations::Operations;
use crate::recent::Recent;
use crate::timeline::{MarkKind, Timeline};

/// An observer of an [`Experiment`](crate::Experiment). It must include the property checkers (`Judges`), and may track
/// anything else.
pub trait Watch: Observer {
    /// The checkers for Raft's safety properties.
    fn judges(&self) -> &Judges;
}

/// The state of the default observers at one moment. They check Raft's properties, execute the scenario, and keep the event log
/// and the timeline. They also track the rules applied, `Landmark`s, causes, client operations, and the outcomes of requests
/// and elections.
#[derive(Clone, Debug)]
pub struct Watchers {
    judges: Judges,
    driver: Driver,
    feed: Feed,
    remarks: scenario::Remarks,
    firings: Firings,
    timeline: Timeline,
    landmarks: Landmarks,
    causes: Causes,
    operations: Operations,
    chronicle: Chronicle,
    pub(crate) hearing: Hearing,
    pub(crate) cut_offs: CutOffs,
    pub(crate) recent: Recent,
    pub(crate) extension: Option<Box<dyn Extension>>,
    /// The server that made the most recent decision.
    pub(crate) decider: Option<ServerId>,
    /// The servers whose `votedFor` is set, as of the latest observed step.
    voters: ServerSet,
    /// The highest term so far.
    term: Term,
}

impl Watchers {
    pub(crate) fn new(world: &World, director: Director) -> Watchers {
        let mut watchers = Watchers {
            judges: Judges::new(world),
            driver: Driver::new(director),
            feed: Feed::default(),
            remarks: scenario::Remarks::new(world),
            firings: Firings::default(),
            timeline: Timeline::default(),
            landmarks: Landmarks::default(),
            causes: Causes::default(),
            operations: Operations::default(),
            chronicle: Chronicle::default(),
            hearing: Hearing::default(),
            cut_offs: CutOffs::default(),
            recent: Recent::default(),
            extension: None,
            decider: None,
            voters: ServerSet::EMPTY,
            term: Term::ZERO,
        };
        watchers.direct(world);
        watchers.report_failure(world);
        watchers
    }

    pub(crate) fn director(&self) -> &Director {
        self.driver.director()
    }

    pub(crate) fn feed(&self) -> &Feed {
        &self.feed
    }

    pub(crate) fn firings(&self) -> &Firings {
        &self.firings
    }

    pub(crate) fn timeline(&self) -> &Timeline {
        &self.timeline
    }

    pub(crate) fn landmarks(&self) -> &Landmarks {
        &self.landmarks
    }

    pub(crate) fn causes(&self) -> &Causes {
        &self.causes
    }

    pub(crate) fn operations(&self) -> &Operations {
        &self.operations
    }

    pub(crate) fn chronicle(&self) -> &Chronicle {
        &self.chronicle
    }

    // ── What happened ──

    fn note(&mut self, happened: &[Event], world: &World) {
        let moment = Moment::of(world);
        let (mut leader_may_change, mut is_change) = (false, false);
        for (place, event) in happened.iter().enumerate() {
            is_change = is_change || is_visible(event);
            self.hearing.note(&event.kind, world);
            if let Some(weight) = scenario::weigh(event) {
                let remark = self.remarks.about(happened, place, world);
                self.feed.push(event.into(), remark, weight == Weight::Routine);
            }
            match &event.kind {
                EventKind::Explained { server, reason } => {
                    for rule in reason.rules() {
                        self.firings.note(*server, rule, moment, self.feed.count());
                    }
                    leader_may_change |= self.on_reason(reason, moment);
                }
                EventKind::Acted(action) => {
                    self.cut_offs.note(action, world);
                    leader_may_change = true;
                }
                EventKind::Called { .. } => self.timeline.mark(MarkKind::Request, moment),
                EventKind::Mistook { server, line, mistake } => {
                    self.timeline.mark(MarkKind::Mistake(*server, *line, *mistake), moment);
                    self.landmarks.note(Landmark::Violation, moment);
                }
                other => leader_may_change |= other.server().is_some_and(|id| world.server(id).is_none()),
            }
        }
        self.remarks.observe(happened, world);
        if is_change {
            self.landmarks.note(Landmark::Change, moment);
        }
        let forgetter = self.forgetter(happened, world);
        if let Some(server) = is_change.then(|| decider(happened)).flatten().or(forgetter) {
            self.landmarks.note(Waypoint::Decision, moment);
            self.decider = Some(server);
        }
        if leader_may_change {
            let leads = |server| Some((server, world.server(server)?.state().current_term()));
            self.timeline.set_leader(world.leader().and_then(leads), moment);
        }
    }

    /// The server that forgot its vote in this step because of a heartbeat, if any. Only a flaw (a deliberate bug) causes this. The
    /// function `decider` can miss the forgotten vote: it relies on a disk write, and a second flaw can suppress that write.
    fn forgetter(&mut self, happened: &[Event], world: &World) -> Option<ServerId> {
        let before = std::mem::replace(&mut self.voters, world.servers_where(&|host| host.vote().is_some()));
        let forgetter = before.difference(self.voters).iter().next()?;
        let is_heartbeat = |event: &Event| {
            matches!(event.kind, EventKind::Explained { reason: Reason::MatchedLeader { .. }, .. })
        };
        happened.iter().any(is_heartbeat).then_some(forgetter)
    }

    /// Adds the timeline marks and landmarks for a server's decision. Returns whether the leader may have changed.
    fn on_reason(&mut self, reason: &Reason, moment: Moment) -> bool {
        match *reason {
            Reason::Started { term, .. } | Reason::HigherTerm { new: term, .. } => {
                self.on_term(term, moment);
                true
            }
            Reason::StartedElection { term, .. } => {
                self.on_term(term, moment);
                self.landmarks.note(Landmark::Election, moment);
                true
            }
            Reason::BecameLeader { .. } => {
                self.landmarks.note(Landmark::Election, moment);
                true
            }
            Reason::LostQuorum { .. } | Reason::LeftCluster { .. } | Reason::Resigned { .. } => true,
            Reason::Committed { index, .. } => {
                self.timeline.mark(MarkKind::Commit(index), moment);
                self.landmarks.note(Landmark::Commit, moment);
                false
            }
            _ => false,
        }
    }

    fn on_term(&mut self, term: Term, moment: Moment) {
        if self.term < term {
            self.term = term;
            self.timeline.mark(MarkKind::Term(term), moment);
            self.landmarks.note(Landmark::Term, moment);
        }
    }

    fn judge(&mut self, happened: &[Event], world: &World) {
        let known = self.judges.violations().len();
        self.judges.observe(world, happened);
        let moment = Moment::of(world);
        for verdict in &self.judges.violations()[known..] {
            if let Some(misplaced) = &verdict.misplaced {
                self.operations.contradict(misplaced, moment);
            }
            self.feed.push(News::Violated(moment, Arc::new(verdict.clone())), None, false);
            self.timeline.mark(MarkKind::Violation(verdict.property), moment);
            self.landmarks.note(Landmark::Violation, moment);
        }
    }

    fn show_extension(&mut self, happened: &[Event], world: &World) {
        let Watchers { extension: Some(extension), judges, chronicle, feed, .. } = self else { return };
        let step = ObservedStep { world, happened, is_scripted: feed.is_scripted, judges, chronicle };
        let moment = Moment::of(world);
        if let Some(server) = extension.observe(&step)
            && self.landmarks.last(Waypoint::Decision) != Some(moment)
        {
            self.landmarks.note(Waypoint::Decision, moment);
            self.decider = Some(server);
        }
    }

    // ── The scenario ──

    fn on_action(&mut self, action: &Action, moment: Moment) {
        if !self.driver.acted(action) {
            self.timeline.mark(MarkKind::Action, moment);
            self.landmarks.note(Landmark::Action, moment);
        }
    }

    /// Asks the director (which executes the scenario) what to do next, and reports each scenario line that starts executing.
    fn direct(&mut self, world: &World) {
        if self.director().has_ended() {
            return;
        }
        for line in self.driver.advance(world, &self.judges) {
            self.begin(Arc::new(line), Moment::of(world));
        }
        if self.director().has_ended() {
            self.landmarks.note(Landmark::Sentence, Moment::of(world));
        }
    }

    fn report_failure(&mut self, world: &World) {
        if let Some(failure) = self.director().failure() {
            self.feed.push(News::Failed(Moment::of(world), Arc::new(failure.clone())), None, false);
        }
    }

    fn begin(&mut self, line: Arc<scenario::Line>, moment: Moment) {
        self.timeline.mark(MarkKind::Line(line.number), moment);
        self.landmarks.note(Landmark::Line, moment);
        if line.statement.is_step() {
            self.landmarks.note(Landmark::Sentence, moment);
        }
        if line.statement.prose().is_some() {
            self.landmarks.note(Waypoint::Prose, moment);
        }
        self.feed.push(News::Line(moment, line), None, false);
    }
}

impl Observer for Watchers {
    fn observe(&mut self, world: &World, happened: &[Event]) {
        let had_failed = self.director().failure().is_some();
        self.feed.prune();
        self.feed.is_of_log = world.is_replaying();
        self.feed.is_scripted = false;
        if let Some(Event { kind: EventKind::Acted(action), .. }) = happened.first() {
            self.feed.is_scripted = self.wants() == Some(action);
            self.on_action(action, Moment::of(world));
        }
        self.causes.note(happened, world);
        self.operations.note(happened);
        self.recent.note(happened, world);
        self.note(happened, world);
        self.judge(happened, world);
        if !world.is_replaying() {
            self.chronicle.note(happened, self.feed.is_scripted, world, &self.judges);
            self.show_extension(happened, world);
        }
        self.driver.saw(world, &self.judges, happened);
        self.direct(world);
        if !had_failed {
            self.report_failure(world);
        }
    }

    fn looks_at(&self) -> Option<Time> {
        self.driver.looks_at()
    }

    fn wants(&self) -> Option<&Action> {
        self.driver.wants()
    }
}

impl Watch for Watchers {
    fn judges(&self) -> &Judges {
        &self.judges
    }
}
