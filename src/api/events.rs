//! The events for the host page.
//!
//! The events are found by comparing the model before and after each change. That costs only a few comparisons, because an event's JSON is
//! built only if something has changed.

use check::Property;
use homework::Task;
use player::Speed;
use raft::{LogIndex, Term};
use sim::BranchId;

use super::json::{json, object};
use super::state::{number, violation};
use crate::features::Page;
use crate::features::prelude::*;

/// An event for the host page, with its detail as JSON.
pub type OutgoingEvent = (HostEvent, String);

/// Declares the events. Each declaration gives the event's type name, when the event is sent, and the fields of its `detail`.
macro_rules! events {
    ($($event:ident = $name:literal, $about:literal, $detail:literal;)+) => {
        /// An event for the host page.
        #[derive(Clone, Copy, PartialEq, Eq, Debug)]
        pub enum HostEvent {
            $(#[doc = concat!("Sent when ", $about, ".")] $event,)+
        }

        impl HostEvent {
            /// All event types.
            pub const ALL: [HostEvent; [$($name),+].len()] = [$(HostEvent::$event),+];

            /// The DOM event type, such as `change`.
            pub const fn name(self) -> &'static str {
                [$($name),+][self as usize]
            }

            /// Describes when the event is sent.
            pub const fn about(self) -> &'static str {
                [$($about),+][self as usize]
            }

            /// The fields of the event's `detail`, with their types.
            pub const fn detail(self) -> &'static str {
                [$($detail),+][self as usize]
            }
        }
    };
}

events! {
    Change = "change",
        "playback starts or stops, or a different moment, branch, scenario, speed, server or panel is selected; \
         not on every frame",
        "seed: number, playing: boolean, speed: string, now_us: number, events: number, branch: number, \
         is_at_end: boolean, scenario: string | null, selected: string | null, panel: string";
    Leader = "leader", "there is a new leader, no leader, or a new term",
        "leader: number | null, term: number, now_us: number";
    Commit = "commit", "the highest commit index rises",
        "index: number, leader: number | null, term: number, now_us: number";
    Goal = "goal", "a goal of the scenario is reached",
        "line: number, condition: string, now_us: number, is_last: boolean";
    Violation = "violation", "a guarantee of Raft is broken",
        "property: string, at_us: number, events: number[], servers: number[], term: number, index: number | null";
    Line = "line", "another line of the scenario starts to run",
        "line: number, statement: string, says: string | null, now_us: number";
    Answer = "answer",
        "a student first answers a question or chooses Show me how, if `for` is set; save `answers` unchanged, and restore it \
         with the `answers` setting",
        "answers: string";
    Complete = "complete",
        "a lesson ends, if `for` is set; `right` counts correct first answers, and `task` is `solved` or `shown`",
        "code: string, right: number, questions: number, task: string | null";
    Result = "result", "the learner's code was run, if `write` is set; `result` is `passed`, `wrong`, `error` or `stopped`",
        "exercise: string, result: string, message: string, code: string";
    Next = "next", "a presenter continues past the last step of a lesson (see `present`), or a student does so \
        while `play-lesson` and `copy-code` are locked",
        "scenario: string | null";
    Error = "error", "something fails, such as a setting, a statement or a file",
        "message: string";
}

/// The state that was last reported to the host page. Comparing it with the current state yields the new events.
#[derive(Default)]
pub struct HostSnapshot {
    shown: Option<ViewState>,
    leader: Option<(Option<ServerId>, Term)>,
    commit: LogIndex,
    /// For each goal that has been reached, its line number in the scenario.
    goals: Vec<u32>,
    violations: Vec<(Property, u64)>,
    line: Option<(u64, u32)>,
    /// The first answer that a student gave to each question.
    answers: String,
    /// The completion code, which a student hands in to show that they have finished the lesson.
    code: Option<String>,
    /// How many times a presenter or a student has continued past the last step of a lesson.
    gone_on: u64,
    /// The number of notices so far.
    notice_count: u64,
}

/// The state that the `change` event watches. None of these values changes during normal playback.
#[derive(Clone, Copy, PartialEq)]
struct ViewState {
    run: u64,
    branch: BranchId,
    playing: bool,
    speed: Speed,
    selection: Option<Selected>,
    tab: Tab,
    /// The current moment while paused.
    rest: Option<Moment>,
}

impl HostSnapshot {
    /// Returns the events since the previous call (usually none), and updates the snapshot.
    pub fn diff(&mut self, page: &Page) -> Vec<OutgoingEvent> {
        let mut events = Vec::new();
        self.reset_for_new_run(page);
        self.diff_leader(page, &mut events);
        self.diff_commit(page, &mut events);
        self.diff_line(page, &mut events);
        self.diff_goals(page, &mut events);
        self.diff_violations(page, &mut events);
        self.diff_answers(page, &mut events);
        self.diff_completion(page, &mut events);
        self.diff_next(page, &mut events);
        self.diff_notices(page, &mut events);
        self.diff_shown(page, &mut events);
        events
    }

    /// Forgets the reported goals, violations and scenario line when another run or branch is shown.
    fn reset_for_new_run(&mut self, page: &Page) {
        let here = (page.player.runs(), page.player.run.branch().id());
        if self.shown.is_some_and(|shown| (shown.run, shown.branch) != here) {
            self.goals.clear();
            self.violations.clear();
            self.line = None;
        }
    }

    fn diff_leader(&mut self, page: &Page, events: &mut Vec<OutgoingEvent>) {
        let leader = page.player.world().leader();
        let term = leader.and_then(|leader| page.player.world().host(leader)).map(sim::Host::term);
        let known = (leader, term.unwrap_or_default());
        if self.leader != Some(known) {
            self.leader = Some(known);
            let term = term.unwrap_or_else(|| page.player.world().highest_term()).0;
            let detail = object! { leader: leader.map(number), term, now_us: now_us(page) };
            events.push((HostEvent::Leader, json(detail)));
        }
    }

    fn diff_commit(&mut self, page: &Page, events: &mut Vec<OutgoingEvent>) {
        let index = page.player.world().highest_commit();
        // Going back in time lowers the commit index. The drop sends no event, but it is recorded so that the next rise does.
        if std::mem::replace(&mut self.commit, index) < index {
            let term = page.player.world().highest_term().0;
            let leader = page.player.world().leader().map(number);
            let detail = object! { index: index.0, leader, term, now_us: now_us(page) };
            events.push((HostEvent::Commit, json(detail)));
        }
    }

    fn diff_line(&mut self, page: &Page, events: &mut Vec<OutgoingEvent>) {
        let line = page.player.run.director().line();
        let known = line.map(|line| (page.player.runs(), line.number));
        if std::mem::replace(&mut self.line, known) != known {
            events.extend(line.map(|line| line_event(page, line)));
        }
    }

    fn diff_goals(&mut self, page: &Page, events: &mut Vec<OutgoingEvent>) {
        let goals = page.player.run.director().goals();
        let reached = goals.iter().filter(|goal| goal.reached);
        let new = reached.clone().filter(|goal| !self.goals.contains(&goal.line));
        events.extend(new.map(|goal| goal_event(page, goal, goals.iter().all(|goal| goal.reached))));
        self.goals = reached.map(|goal| goal.line).collect();
    }

    fn diff_violations(&mut self, page: &Page, events: &mut Vec<OutgoingEvent>) {
        let name = |verdict: &check::Verdict| (verdict.property, verdict.events.last().copied().unwrap_or(0));
        let violations = page.player.run.judges().violations();
        if violations.len() == self.violations.len()
            && violations.last().map(name) == self.violations.last().copied()
        {
            return;
        }
        for verdict in violations.iter().filter(|verdict| !self.violations.contains(&name(verdict))) {
            events.push((HostEvent::Violation, json(violation(verdict))));
        }
        self.violations = violations.iter().map(name).collect();
    }

    fn diff_answers(&mut self, page: &Page, events: &mut Vec<OutgoingEvent>) {
        let answers = page.player.answers_so_far();
        if answers != self.answers && !answers.is_empty() {
            events.push((HostEvent::Answer, json(object! { answers: answers.as_str() })));
        }
        self.answers = answers;
    }

    fn diff_completion(&mut self, page: &Page, events: &mut Vec<OutgoingEvent>) {
        let code = page.player.completion_code().map(|(_, code)| code);
        if self.code.as_deref() == code {
            return;
        }
        self.code = code.map(str::to_owned);
        if let Some(code) = code {
            let (right, questions) = page.player.first_answers();
            let task = page
                .player
                .completed_task()
                .map(|task| if task == Task::Solved { "solved" } else { "shown" });
            events.push((HostEvent::Complete, json(object! { code, right, questions, task })));
        }
    }

    fn diff_next(&mut self, page: &Page, events: &mut Vec<OutgoingEvent>) {
        let gone_on = page.features.lesson.gone_on;
        if std::mem::replace(&mut self.gone_on, gone_on) < gone_on {
            events.push((HostEvent::Next, json(object! { scenario: scenario_name(page) })));
        }
    }

    fn diff_notices(&mut self, page: &Page, events: &mut Vec<OutgoingEvent>) {
        let new = page
            .player
            .notices
            .list()
            .iter()
            .filter(|notice| self.notice_count < notice.id && notice.is_error);
        events.extend(new.map(|notice| error(&notice.text)));
        self.notice_count = page.player.notices.count();
    }

    fn diff_shown(&mut self, page: &Page, events: &mut Vec<OutgoingEvent>) {
        let is_still = !page.player.is_playing() && !page.player.is_under_way();
        let shown = ViewState {
            run: page.player.runs(),
            branch: page.player.run.branch().id(),
            playing: page.player.is_playing(),
            speed: page.player.speed(),
            selection: page.player.selection(),
            tab: page.screen.tab,
            rest: is_still.then(|| page.player.run.moment()),
        };
        // `rest` is the moment at which playback is paused, and a jump sets it to `None`. The start of a jump shouldn't send a `change`
        // event, so ignore that difference.
        let known = self
            .shown
            .map(|known| if page.player.is_under_way() { ViewState { rest: None, ..known } } else { known });
        if known == Some(shown) {
            return;
        }
        self.shown = Some(shown);
        let detail = object! {
            seed: page.player.seed(),
            playing: page.player.is_playing(),
            speed: page.player.speed().ratio().to_string(),
            now_us: now_us(page),
            events: page.player.world().events(),
            branch: u64::from(page.player.run.branch().id().0),
            is_at_end: page.player.run.is_at_end(),
            scenario: scenario_name(page),
            selected: match page.player.selection() {
                Some(Selected::Server(server)) => Some(server.to_string()),
                Some(Selected::Message(id)) => Some(format!("#{}", id.0)),
                None => None,
            },
            panel: page.screen.tab.name(),
        };
        events.push((HostEvent::Change, json(detail)));
    }
}

/// The event for a failure with this message.
pub fn error(message: &str) -> OutgoingEvent {
    (HostEvent::Error, json(object! { message }))
}

fn line_event(page: &Page, line: &scenario::Line) -> OutgoingEvent {
    let says = line.statement.prose().map(|text| text.as_str().to_owned());
    let number = u64::from(page.player.line_for_hosts(line.number));
    let statement = line.statement.to_string();
    (HostEvent::Line, json(object! { line: number, statement, says, now_us: now_us(page) }))
}

fn goal_event(page: &Page, goal: &scenario::Goal, is_last: bool) -> OutgoingEvent {
    let line = u64::from(page.player.line_for_hosts(goal.line));
    let condition = goal.condition.to_string();
    (HostEvent::Goal, json(object! { line, condition, now_us: now_us(page), is_last }))
}

fn now_us(page: &Page) -> u64 {
    page.player.world().now().as_micros()
}

fn scenario_name(page: &Page) -> Option<&str> {
    page.player.lesson().or(page.player.scenario_title())
}

#[cfg(test)]
mod tests {
    use player::{HostRequest, Place};

    use super::*;
    use crate::features::shared::options::Options;
    use crate::features::{cluster, files, look, time};

    /// A playground, and the state that was last reported to its host page.
    struct Watched {
        page: Page,
        known: HostSnapshot,
    }

    impl Watched {
        fn new(query: &str) -> Watched {
            let (options, notices) = Options::parse(query);
            let page = Page::new(&options, options.seed.unwrap_or(1), notices);
            Watched { page, known: HostSnapshot::default() }
        }

        fn events(&mut self) -> Vec<OutgoingEvent> {
            self.known.diff(&self.page)
        }

        fn act(&mut self, action: impl Into<Command>) -> Vec<OutgoingEvent> {
            self.page.update(action, &mut Vec::new());
            self.events()
        }

        /// Performs an action. Returns all events until the model is idle again.
        fn all(&mut self, action: impl Into<Command>) -> Vec<OutgoingEvent> {
            let mut sent = self.act(action);
            while self.page.player.is_under_way() {
                sent.extend(self.frame());
            }
            sent
        }

        fn frame(&mut self) -> Vec<OutgoingEvent> {
            self.act(Command::Time(time::Command::Pass(16_667)))
        }

        fn run(&mut self, line: &str) -> Vec<OutgoingEvent> {
            self.all(Command::Cluster(cluster::Command::CarryOut(HostRequest::read(line, true).expect(line))))
        }
    }

    fn kinds(events: &[OutgoingEvent]) -> Vec<HostEvent> {
        events.iter().map(|(event, _)| *event).collect()
    }

    fn detail(events: &[OutgoingEvent], event: HostEvent) -> serde_json::Value {
        let (_, json) = events.iter().rev().find(|(known, _)| *known == event).expect("it is told");
        serde_json::from_str(json).expect("it is JSON")
    }

    #[test]
    fn the_first_update_has_every_event_and_later_ones_only_changes() {
        let mut page = Watched::new("seed=3&servers=3&paused&them=dark");
        let events = page.events();
        assert_eq!(kinds(&events), [HostEvent::Leader, HostEvent::Error, HostEvent::Change]);
        assert!(detail(&events, HostEvent::Error)["message"].as_str().expect("text").contains("“them”"));
        let change = detail(&events, HostEvent::Change);
        assert_eq!(
            (&change["seed"], &change["playing"], &change["panel"]),
            (&3.into(), &false.into(), &"why".into())
        );
        assert_eq!(page.events(), []);
        assert_eq!(page.frame(), []);
    }

    #[test]
    fn playback_only_sends_events_that_happen() {
        let mut page = Watched::new("seed=3&servers=3&speed=1&load=250");
        page.events();
        let mut sent = Vec::new();
        for _ in 0..120 {
            sent.extend(page.frame());
        }
        let kinds = kinds(&sent);
        assert!(kinds.contains(&HostEvent::Leader) && kinds.contains(&HostEvent::Commit), "{kinds:?}");
        assert!(!kinds.contains(&HostEvent::Change) && kinds.len() < 20, "{kinds:?}");
        let leader = page.page.player.world().leader().expect("one leads").number();
        assert_eq!(detail(&sent, HostEvent::Leader)["leader"], leader);
        assert_eq!(detail(&sent, HostEvent::Commit)["index"], page.page.player.world().highest_commit().0);
    }

    #[test]
    fn a_change_is_sent_once_and_after_it_has_happened() {
        let mut page = Watched::new("seed=3&servers=3&paused");
        page.events();
        let change = |events: &[OutgoingEvent]| {
            kinds(events).iter().filter(|event| **event == HostEvent::Change).count()
        };
        assert_eq!(change(&page.act(Command::Time(time::Command::Play))), 1);
        assert_eq!(change(&page.frame()), 0);
        assert_eq!(change(&page.act(Command::Time(time::Command::Pause))), 1);
        assert_eq!(change(&page.act(Command::Time(time::Command::Faster))), 1);
        assert_eq!(change(&page.act(Command::Time(time::Command::NextEvent))), 1);
        assert_eq!(change(&page.act(Command::Look(look::Command::Open(Tab::World)))), 1);
        let chosen = look::Command::Select(ServerId::new(2));
        let events = page.act(Command::from(chosen));
        assert_eq!(detail(&events, HostEvent::Change)["selected"], "S2");
        assert_eq!(change(&page.act(Command::Cluster(cluster::Command::StartAgain))), 1);
        // This seek takes several frames, but must send only one `change` event.
        let events = page.all(Command::Time(time::Command::Seek(Place::parse("60s").expect("a moment"))));
        assert_eq!(change(&events), 1);
        assert_eq!(detail(&events, HostEvent::Change)["now_us"], 60_000_000);
        // An action in the past creates a branch.
        page.all(Command::Time(time::Command::Seek(Place::parse("2s").expect("a moment"))));
        let events = page.run("crash S1");
        assert_eq!(detail(&events, HostEvent::Change)["branch"], 2);
        assert_eq!(change(&page.act(time::Command::Redo)), 0, "there is nothing to redo");
    }

    #[test]
    fn losing_the_leader_is_an_event_with_the_current_term() {
        let mut page = Watched::new("seed=8&servers=3&paused");
        page.events();
        assert_eq!(detail(&page.run("elect S1"), HostEvent::Leader)["leader"], 1);
        let lost = detail(&page.run("crash S1"), HostEvent::Leader);
        assert_eq!((&lost["leader"], &lost["term"]), (&serde_json::Value::Null, &1.into()));
    }

    #[test]
    fn lines_and_goals_are_sent_again_after_going_back() {
        let text = "title Goals\nservers 3\n\nsay First.\ngoal a leader\nuntil a leader\nsay Then.\n";
        let mut page = Watched::new("paused");
        page.events();
        let open = Command::Files(files::Command::OpenFile(Ok(text.to_owned())));
        for time in 0..2 {
            if time == 0 {
                assert!(kinds(&page.act(open.clone())).contains(&HostEvent::Change));
            } else {
                page.all(Command::Time(time::Command::Beginning));
            }
            let mut sent = Vec::new();
            while !page.page.player.is_over() {
                sent.extend(page.act(Command::Time(time::Command::NextEvent)));
            }
            let lines: Vec<_> = sent
                .iter()
                .filter(|(event, _)| *event == HostEvent::Line)
                .map(|(_, json)| {
                    serde_json::from_str::<serde_json::Value>(json).expect("JSON")["line"].clone()
                })
                .collect();
            assert_eq!(lines.last(), Some(&7.into()), "{time}");
            assert_eq!(detail(&sent, HostEvent::Line)["says"], "Then.");
            let goal = detail(&sent, HostEvent::Goal);
            assert_eq!(
                (&goal["line"], &goal["condition"], &goal["is_last"]),
                (&5.into(), &"a leader".into(), &true.into())
            );
        }
    }

    #[test]
    fn each_violation_is_sent_once() {
        let scenario = include_str!("../../scenarios/regressions/forgotten-vote.raft");
        let mut page = Watched::new("paused");
        page.all(crate::features::lesson::Command::read(scenario).expect("it is valid"));
        page.events();
        let end = Command::Time(time::Command::To(time::Step::Next(experiment::Landmark::Violation)));
        let sent = page.all(end.clone());
        let found = page.page.player.run.judges().violations().len();
        let count = |events: &[OutgoingEvent]| {
            kinds(events).iter().filter(|event| **event == HostEvent::Violation).count()
        };
        assert_eq!(count(&sent), found);
        assert!(0 < found);
        assert_eq!(
            detail(&sent, HostEvent::Violation)["property"],
            page.page.player.run.judges().violations()[found - 1].property.name()
        );
        page.all(Command::Time(time::Command::Beginning));
        assert_eq!(count(&page.all(end)), found);
    }

    #[test]
    fn every_event_has_a_unique_name_and_a_detail() {
        for event in HostEvent::ALL {
            assert_eq!(HostEvent::ALL.iter().filter(|other| other.name() == event.name()).count(), 1);
            assert!(event.detail().contains(": ") && !event.about().is_empty());
        }
    }
}
