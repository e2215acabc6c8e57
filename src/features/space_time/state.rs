//! The state of the space–time diagram: its visible part, and the positions of lanes and arrows.

use experiment::{Passage, SpaceTime};
use sim::{Endpoint, MessageId};

use crate::features::look;
use crate::features::prelude::*;
use crate::ui::point::Vector;

/// The state of the space–time diagram.
pub struct State {
    /// The start of the visible part.
    pub from: Time,
    /// The length of the visible part, as an index into [`SPANS_MS`].
    zoom: usize,
    /// Whether the visitor has scrolled away from the cursor. The diagram follows it otherwise, and again after a jump to
    /// another moment.
    pub(super) is_pinned: bool,
    /// Whether heartbeats and their replies are hidden.
    pub hides_routine: bool,
    /// The width and height of the diagram, in pixels.
    pub(super) size: (u32, u32),
    /// The message under the pointer.
    pub pointed: Option<MessageId>,
    /// Whether events in the visible part are still missing.
    is_behind: bool,
    /// The events in the diagram, while it is open.
    diagram: Option<Box<SpaceTime>>,
}

/// The zoom levels: the length of the visible part in milliseconds.
const SPANS_MS: [u64; 11] = [10, 20, 50, 120, 250, 500, 1_000, 2_500, 5_000, 10_000, 30_000];
/// The first zoom level, at which a round trip takes a tenth of the width.
const FIRST_ZOOM: usize = 3;
/// The most events to replay per frame. Missing ones follow with the next frames.
const MOST_STEPS: u64 = 600;
/// How close the pointer must be to an arrow, in pixels.
const NEAR: f64 = 8.0;

/// A position in the diagram, in pixels.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Pixel {
    /// From the left edge of the visible part.
    pub x: i32,
    /// From the top.
    pub y: i32,
}

impl Default for State {
    fn default() -> State {
        State {
            from: Time::ZERO,
            zoom: FIRST_ZOOM,
            is_pinned: false,
            hides_routine: false,
            size: (420, 240),
            pointed: None,
            is_behind: false,
            diagram: None,
        }
    }
}

impl Feature for State {
    fn begin_run(&mut self) {
        *self = State { size: self.size, ..State::default() };
    }

    fn hear(&mut self, cue: &Cue, _: &mut Player, _: &mut Screen) {
        self.is_pinned &= !matches!(cue, Cue::Arrived);
    }

    fn see(&mut self, run: &Experiment) {
        if let Some(diagram) = &mut self.diagram {
            diagram.note(run);
        }
    }

    /// Follows the cursor, and collects the events of the visible part.
    fn follow(&mut self, player: &Player, screen: &mut Screen) {
        if !screen.is_open(Tab::SpaceTime) {
            (self.diagram, self.is_behind) = (None, false);
            return;
        }
        let run = &player.run;
        self.see(run);
        if !self.is_pinned {
            self.keep_in_sight(run.world().now());
        }
        let (from, until) = self.drawing();
        let diagram = self.diagram.get_or_insert_with(|| Box::new(SpaceTime::new(run, from, until)));
        self.is_behind = !diagram.cover(run, from, until, MOST_STEPS);
    }

    fn is_busy(&self) -> bool {
        self.is_behind
    }
}

impl State {
    /// The length of the visible part.
    pub fn span(&self) -> Duration {
        Duration::from_millis(SPANS_MS[self.zoom])
    }

    /// A fraction of that.
    pub(super) fn part(&self, parts: u64) -> Duration {
        Duration::from_micros(self.span().as_micros() / parts)
    }

    /// The end of the visible part.
    pub fn until(&self) -> Time {
        self.from + self.span()
    }

    /// Whether it can zoom in, and whether it can zoom out.
    pub fn can_zoom(&self) -> (bool, bool) {
        (0 < self.zoom, self.zoom + 1 < SPANS_MS.len())
    }

    /// Whether events in the visible part are still missing.
    #[cfg(test)]
    pub fn is_behind(&self) -> bool {
        self.is_behind
    }

    /// The part that is drawn: the visible part with a margin, so that short scrolls need no new drawing.
    pub fn drawing(&self) -> (Time, Time) {
        let half = self.span().as_micros() / 2;
        let first = self.from.as_micros() / half;
        let at = |halves: u64| Time::from_micros(halves * half);
        (at(first.saturating_sub(1)), at(first + 4))
    }

    /// The layout for a world.
    pub(crate) fn sheet(&self, world: &World) -> Sheet {
        let (width, height) = self.size;
        Sheet { width, height, span: self.span(), servers: world.hosts().len() }
    }

    /// Scrolls so that the cursor is visible. During playback the cursor stays in place and everything else
    /// moves.
    fn keep_in_sight(&mut self, now: Time) {
        let (now, from, span) = (now.as_micros(), self.from.as_micros(), self.span().as_micros());
        let from = if now < from + span / 20 {
            now.saturating_sub(span / 2)
        } else if from + span * 3 / 4 < now {
            now - span * 3 / 4
        } else {
            return;
        };
        self.from = Time::from_micros(from);
    }

    /// Changes the zoom. The given time keeps its position.
    fn zoom(&mut self, zoom: usize, fix: Time) {
        let Some(after) = SPANS_MS.get(zoom) else {
            return;
        };
        let (before, after) = (self.span().as_micros(), after * 1_000);
        let ahead = fix.since(self.from).as_micros().min(before);
        self.zoom = zoom;
        self.from = Time::from_micros(fix.as_micros().saturating_sub(ahead * after / before));
    }
}

/// The layout, in pixels.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Sheet {
    /// The width of the visible part.
    pub width: u32,
    height: u32,
    span: Duration,
    servers: usize,
}

impl Sheet {
    /// The height of the axis.
    pub(crate) const TOP: f64 = 34.0;
    const NARROWEST: f64 = 24.0;
    const BROADEST: f64 = 46.0;

    /// The number of lanes: one for each server, and one for the clients.
    pub(crate) fn lanes(self) -> usize {
        self.servers + 1
    }

    /// The distance between two lanes.
    pub(crate) fn pitch(self) -> f64 {
        let all = f64::from(self.height) - Sheet::TOP;
        (all / self.lanes() as f64).clamp(Sheet::NARROWEST, Sheet::BROADEST)
    }

    /// The smallest possible height.
    pub(crate) fn lowest(self) -> f64 {
        Sheet::TOP + self.lanes() as f64 * Sheet::NARROWEST
    }

    /// The height with all lanes.
    pub(crate) fn height(self) -> f64 {
        Sheet::TOP + self.lanes() as f64 * self.pitch()
    }

    /// The middle of a lane.
    pub(crate) fn y(self, lane: usize) -> f64 {
        Sheet::TOP + (lane as f64 + 0.5) * self.pitch()
    }

    /// The lane of a server or client.
    pub(crate) fn lane(self, end: Endpoint) -> usize {
        match end {
            Endpoint::Server(server) => usize::from(server.number()).saturating_sub(1).min(self.servers),
            Endpoint::Client(_) => self.servers,
        }
    }

    /// The distance between two times, in pixels.
    pub(crate) fn x(self, at: Time, from: Time) -> f64 {
        let us = at.as_micros() as f64 - from.as_micros() as f64;
        us * f64::from(self.width) / self.span.as_micros() as f64
    }

    /// The time at this distance from another one, in pixels.
    pub(crate) fn time(self, from: Time, x: f64) -> Time {
        let us = x * self.span.as_micros() as f64 / f64::from(self.width.max(1));
        Time::from_micros((from.as_micros() as f64 + us).max(0.0) as u64)
    }

    /// The arrow of a message, from its sending to its arrival, its loss or its planned arrival.
    pub(crate) fn arrow(self, message: &Passage, from: Time, diagram: &SpaceTime) -> [Vector; 2] {
        let [y0, y1] = [message.from, message.to].map(|end| self.y(self.lane(end)));
        let start = Vector { x: self.x(message.sent, from), y: y0 };
        let at = match message.end {
            Some(end) => end.moment.at,
            None => message.due.max(diagram.until().at),
        };
        // A message for a paused server waits at its receiver.
        let at = diagram.waits_since(message).unwrap_or(at);
        let x = self.x(at, from);
        let end = match message.end.and_then(|end| end.lost) {
            None => Vector { x, y: y1 },
            // A message that was never sent ends next to its sender.
            Some(_) if at <= message.sent => Vector { x: x + 9.0, y: y0 + (y1 - y0).signum() * 12.0 },
            Some(_) => {
                let way = message.due.max(at).since(message.sent).as_micros() as f64;
                let part = at.since(message.sent).as_micros() as f64 / way;
                // The arrow ends a little before the receiver, to show that the message did not arrive.
                Vector { x, y: y0 + (y1 - y0) * part.min(0.8) }
            }
        };
        [start, end]
    }
}

impl State {
    /// Zooms in with -1, and out with 1. The cursor keeps its position, or else the middle.
    pub(super) fn zoom_diagram(&mut self, by: isize, player: &Player) {
        let now = player.world().now();
        let is_in_sight = self.from <= now && now <= self.until();
        let middle = self.from + self.part(2);
        self.zoom(self.zoom.wrapping_add_signed(by), if is_in_sight { now } else { middle });
    }

    /// Explains the message at a position, or goes to the time there.
    pub(super) fn press_diagram(&mut self, spot: Pixel, player: &mut Player, screen: &mut Screen) {
        if let Some(id) = self.message_at(spot, player) {
            return self.tell_message(id, player, screen);
        }
        let time = self.sheet(player.world()).time(self.from, spot.x.into());
        player.drag_to(time.min(player.run.end().at));
    }

    /// The events in the diagram, while it is open.
    pub(super) fn diagram(&self) -> Option<&SpaceTime> {
        self.diagram.as_deref()
    }

    /// Whether a message has a visible arrow.
    pub(super) fn shows(&self, message: &Passage) -> bool {
        !(self.hides_routine && message.is_routine)
    }

    /// The messages with a visible arrow between two times.
    pub(super) fn messages_between(&self, from: Time, until: Time) -> impl Iterator<Item = &Passage> {
        let is_there = move |message: &&Passage| {
            message.sent <= until
                && message.end.is_none_or(|end| from <= end.moment.at)
                && self.shows(message)
        };
        self.diagram().into_iter().flat_map(SpaceTime::messages).filter(is_there)
    }

    pub(super) fn pan_to(&mut self, time: Time, player: &Player) {
        self.is_pinned = true;
        self.from = time.clamp(Time::ZERO, player.run.end().at);
    }

    /// The message with the arrow closest to a position, if one is close enough.
    pub(super) fn message_at(&self, spot: Pixel, player: &Player) -> Option<MessageId> {
        let diagram = self.diagram()?;
        let (sheet, from) = (self.sheet(player.world()), self.from);
        let at = Vector { x: spot.x.into(), y: spot.y.into() };
        let [first, last] = [-NEAR, NEAR].map(|near| sheet.time(from, at.x + near));
        let far = |message: &Passage| {
            let [start, end] = sheet.arrow(message, from, diagram);
            at.distance_to_line(start, end)
        };
        let all = self.messages_between(first, last).map(|message| (far(message), message.id));
        let nearest = all.min_by(|one, other| one.0.total_cmp(&other.0));
        nearest.filter(|(far, _)| *far <= NEAR).map(|(_, id)| id)
    }

    /// Selects a message in flight. For any other message, goes to its end and explains it.
    pub(super) fn tell_message(&mut self, id: MessageId, player: &mut Player, screen: &mut Screen) {
        let Some(message) = self.diagram().and_then(|diagram| diagram.message(id)) else {
            return;
        };
        let (sent, end) = (message.sent, message.end);
        if player.world().flight(id).is_some() {
            return screen.then(look::Command::SelectMessage(id));
        }
        match end {
            Some(end) => player.tell(end.moment, None),
            None => player.drag_to(sent),
        }
    }

    pub(super) fn walk_sendings(&mut self, forward: bool, player: &Player) {
        let Some(diagram) = self.diagram() else {
            return;
        };
        let (from, until) = (self.from, self.until());
        let pointed = self.pointed.filter(|id| diagram.message(*id).is_some());
        let messages = || diagram.messages().filter(|message| self.shows(message));
        let next = match pointed {
            Some(id) if forward => messages().find(|message| id < message.id),
            Some(id) => messages().rfind(|message| message.id < id),
            None if forward => messages().find(|message| from <= message.sent),
            None => messages().rfind(|message| message.sent <= until),
        };
        self.point_at(next.map(|message| (message.id, message.sent)), player);
    }

    pub(super) fn walk_lanes(&mut self, down: bool, player: &Player) {
        let Some(diagram) = self.diagram() else {
            return;
        };
        let Some(here) = self.pointed.and_then(|id| diagram.message(id)) else {
            return self.walk_sendings(down, player);
        };
        let sheet = self.sheet(player.world());
        let lane = sheet.lane(here.from);
        let is_further = |other: usize| if down { lane < other } else { other < lane };
        let others = diagram.messages().filter(|message| self.shows(message));
        let others = others.filter(|message| is_further(sheet.lane(message.from)));
        let far = |message: &Passage| {
            let time = message.sent.max(here.sent).since(message.sent.min(here.sent)).as_micros();
            (sheet.lane(message.from).abs_diff(lane), time)
        };
        // The next lane with a message around that time.
        let is_near = |message: &&Passage| far(message).1 <= self.span().as_micros();
        let next = others.filter(is_near).min_by_key(|message| far(message));
        self.point_at(next.map(|message| (message.id, message.sent)), player);
    }

    /// Scrolls to the selected message.
    fn point_at(&mut self, found: Option<(MessageId, Time)>, player: &Player) {
        let Some((id, sent)) = found else {
            return;
        };
        self.pointed = Some(id);
        if sent < self.from || self.until() < sent {
            let third = self.part(3);
            self.pan_to(sent - third, player);
        }
    }
}

#[cfg(test)]
mod tests {
    use player::Speed;

    use super::*;
    use crate::features::shared::options::Options;
    use crate::features::{Page, look, space_time, time};

    fn update(page: &mut Page, action: impl Into<Command>) {
        page.update(action, &mut Vec::new());
    }

    fn look(page: &mut Page, action: space_time::Command) {
        update(page, action);
    }

    /// A second of a cluster, with the diagram open.
    fn page() -> Page {
        let mut page = Page::new(&Options { servers: 3, ..Options::default() }, 1, Vec::new());
        update(&mut page, Command::Look(look::Command::Open(Tab::SpaceTime)));
        update(&mut page, Command::Time(time::Command::SetSpeed(Speed::parse("1").unwrap())));
        for _ in 0..60 {
            update(&mut page, Command::Time(time::Command::Pass(20_000)));
        }
        update(&mut page, Command::Time(time::Command::Pause));
        page
    }

    fn known(page: &mut Page) {
        while page.features.space_time.is_behind() {
            update(page, Command::Time(time::Command::Pass(0)));
        }
    }

    #[test]
    fn the_diagram_follows_the_cursor_until_the_visitor_scrolls() {
        let mut page = page();
        let is_in_sight = |page: &Page| {
            let (now, state) = (page.world().now(), &page.features.space_time);
            state.from <= now && now <= state.until()
        };
        assert!(is_in_sight(&page));
        for _ in 0..6 {
            look(&mut page, space_time::Command::Earlier);
        }
        let from = page.features.space_time.from;
        assert!(!is_in_sight(&page) && page.features.space_time.is_pinned);
        update(&mut page, Command::Time(time::Command::Play));
        update(&mut page, Command::Time(time::Command::Pass(20_000)));
        assert_eq!(page.features.space_time.from, from, "the visible part does not move");
        look(&mut page, space_time::Command::ToCursor);
        assert!(is_in_sight(&page));
        for action in
            [time::Command::Beginning, time::Command::To(time::Step::Next(experiment::Landmark::Election))]
        {
            update(&mut page, action);
            assert!(is_in_sight(&page));
        }
        for zoom in [space_time::Command::ZoomIn, space_time::Command::ZoomOut] {
            for _ in 0..SPANS_MS.len() + 2 {
                look(&mut page, zoom.clone());
                assert!(is_in_sight(&page));
            }
        }
        assert_eq!(page.features.space_time.can_zoom(), (true, false));
    }

    #[test]
    fn live_and_replayed_events_are_the_same_and_a_closed_panel_costs_nothing() {
        let mut page = page();
        known(&mut page);
        let diagram = page.features.space_time.diagram().expect("it is open");
        let listened: Vec<Passage> = diagram.messages().cloned().collect();
        assert!(20 < listened.len(), "{}", listened.len());
        update(&mut page, Command::Look(look::Command::Open(Tab::Why)));
        assert!(page.features.space_time.diagram().is_none() && !page.features.space_time.is_behind());
        update(&mut page, Command::Look(look::Command::Open(Tab::SpaceTime)));
        known(&mut page);
        let replayed: Vec<Passage> =
            page.features.space_time.diagram().expect("it is open").messages().cloned().collect();
        assert_eq!(replayed, listened);
    }

    #[test]
    fn clicking_an_arrow_explains_it_or_selects_the_message_in_flight() {
        let mut page = page();
        look(&mut page, space_time::Command::Measure(600, 240));
        known(&mut page);
        let (sheet, from) = (page.features.space_time.sheet(page.world()), page.features.space_time.from);
        let diagram = page.features.space_time.diagram().expect("it is open");
        let seen = diagram.messages().rfind(|message| message.end.is_some() && from <= message.sent);
        let arrived = seen.expect("a heartbeat comes every 50 ms").clone();
        let [a, b] = sheet.arrow(&arrived, from, diagram);
        let spot = Pixel { x: ((a.x + b.x) / 2.0) as i32, y: ((a.y + b.y) / 2.0) as i32 };
        look(&mut page, space_time::Command::Hover(Some(spot)));
        let pointed = page.features.space_time.pointed.expect("an arrow is there");
        look(&mut page, space_time::Command::Press(spot));
        let end = page
            .features
            .space_time
            .diagram()
            .and_then(|diagram| diagram.message(pointed))
            .and_then(|message| message.end);
        assert_eq!(page.spotlight.story().map(|story| story.moment), end.map(|end| end.moment));
        assert_eq!(Some(page.run.moment()), end.map(|end| end.moment));
        // Go back to when it was in flight.
        update(&mut page, Command::Time(time::Command::PreviousEvent));
        assert!(page.world().flight(pointed).is_some());
        page.features.space_time.pointed = Some(pointed);
        look(&mut page, space_time::Command::Tell);
        assert_eq!(page.selection, Some(Selected::Message(pointed)));
    }

    #[test]
    fn the_arrow_keys_select_messages_in_the_order_of_sending() {
        let mut page = page();
        known(&mut page);
        let mut seen: Vec<MessageId> = Vec::new();
        for _ in 0..8 {
            look(&mut page, space_time::Command::Walk(false));
            seen.extend(page.features.space_time.pointed);
            known(&mut page);
        }
        assert!(seen.len() == 8 && seen.is_sorted_by(|one, next| next < one), "{seen:?}");
        look(&mut page, space_time::Command::Walk(true));
        assert_eq!(page.features.space_time.pointed, Some(seen[6]));
        look(&mut page, space_time::Command::Heartbeats);
        page.features.space_time.pointed = None;
        look(&mut page, space_time::Command::Walk(false));
        let diagram = page.features.space_time.diagram().expect("it is open");
        assert!(
            page.features
                .space_time
                .pointed
                .and_then(|id| diagram.message(id))
                .is_none_or(|told| !told.is_routine)
        );
    }
}
