//! The state of the space–time diagram: its visible part, and the positions of lanes and arrows.

use experiment::{Passage, SpaceTime};
use sim::{Endpoint, MessageId};

use crate::features::prelude::*;
use crate::features::shared::frame_request::FrameRequest;
use crate::features::shared::pane::Drawing;
use crate::features::{look, why};
use crate::ui::point::Vector;

/// The visible time range of the space–time diagram, its display settings, and the events that it has collected.
pub struct State {
    /// The time at the left edge of the visible part.
    pub from: Time,
    /// The length of the visible part, as an index into [`SPANS_MS`].
    zoom: usize,
    /// Whether the visitor has scrolled the diagram by hand, which stops it from following the cursor (the current time). A jump to another
    /// moment resets this flag.
    pub(super) is_pinned: bool,
    /// Whether heartbeats and their replies are hidden.
    pub hides_routine: bool,
    /// The width and height of the diagram, in pixels.
    pub(super) size: (u32, u32),
    /// The message under the pointer.
    pub pointed: Option<MessageId>,
    /// Whether some events in the visible part have yet to be replayed and added to `diagram`.
    is_behind: bool,
    /// The events that the diagram shows. `None` while the panel is closed.
    diagram: Option<Box<SpaceTime>>,
}

/// The zoom levels: the length of the visible part in milliseconds.
const SPANS_MS: [u64; 11] = [10, 20, 50, 120, 250, 500, 1_000, 2_500, 5_000, 10_000, 30_000];
/// The initial zoom level, at which a message's round trip takes up a tenth of the diagram's width.
const INITIAL_ZOOM: usize = 3;
/// The maximum number of events to replay per animation frame. Any remaining events are replayed in later frames.
const MAX_STEPS: u64 = 600;
/// The maximum distance, in pixels, at which the pointer counts as being on an arrow.
const HIT_DISTANCE: f64 = 8.0;

/// A position in the diagram, in pixels.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Pixel {
    /// The distance from the left edge of the visible part.
    pub x: i32,
    /// The distance from the top edge of the diagram.
    pub y: i32,
}

impl Default for State {
    fn default() -> State {
        State {
            from: Time::ZERO,
            zoom: INITIAL_ZOOM,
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
    fn drawing(&self, cx: &ViewContext, on: &Callback<crate::features::Command>) -> Drawing {
        super::draw_panel(cx, on)
    }

    fn begin_run(&mut self) {
        *self = State { size: self.size, ..State::default() };
    }

    fn on_event(&mut self, event: &PlayerEvent, _: &mut Player, _: &mut Screen) {
        self.is_pinned &= !matches!(event, PlayerEvent::Arrived);
    }

    fn on_step(&mut self, run: &Experiment) {
        if let Some(diagram) = &mut self.diagram {
            diagram.note(run);
        }
    }

    fn frame_request(&self, cx: &ViewContext) -> Option<FrameRequest<'_>> {
        cx.screen.is_open(Tab::SpaceTime).then(|| FrameRequest::TimeWindow([self.from, self.until()]))
    }

    /// Scrolls to keep the current time in view, and collects the events in the visible time range.
    fn sync(&mut self, player: &mut Player, screen: &mut Screen) {
        if !screen.is_open(Tab::SpaceTime) {
            (self.diagram, self.is_behind) = (None, false);
            return;
        }
        let chosen = SPANS_MS.iter().position(|span_ms| Some(*span_ms) == screen.tool_view.span_ms);
        self.zoom = chosen.unwrap_or(INITIAL_ZOOM);
        let run = &player.run;
        self.on_step(run);
        if !self.is_pinned {
            self.scroll_into_view(run.world().now());
        }
        let (from, until) = self.drawing();
        let diagram = self.diagram.get_or_insert_with(|| Box::new(SpaceTime::new(run, from, until)));
        self.is_behind = !diagram.cover(run, from, until, MAX_STEPS);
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

    /// The duration of the visible time range, divided by `parts`.
    pub(super) fn span_fraction(&self, parts: u64) -> Duration {
        Duration::from_micros(self.span().as_micros() / parts)
    }

    /// The time at the right edge of the visible part.
    pub fn until(&self) -> Time {
        self.from + self.span()
    }

    /// Whether the diagram can zoom in further, and whether it can zoom out further.
    pub fn can_zoom(&self) -> (bool, bool) {
        (0 < self.zoom, self.zoom + 1 < SPANS_MS.len())
    }

    /// The time range to draw: the visible part plus a margin, so that scrolling a short distance doesn't require a new drawing.
    pub fn drawing(&self) -> (Time, Time) {
        let half = self.span().as_micros() / 2;
        let first = self.from.as_micros() / half;
        let at = |halves: u64| Time::from_micros(halves * half);
        (at(first.saturating_sub(1)), at(first + 4))
    }

    /// The layout for the diagram's current size and zoom, with a lane for each server in `world`.
    pub(crate) fn layout(&self, world: &World) -> Layout {
        let (width, height) = self.size;
        Layout { width, height, span: self.span(), servers: world.hosts().len() }
    }

    /// Scrolls so that the cursor (the marker of the current time) is visible. During playback, the cursor stays in place and the diagram
    /// scrolls past it.
    fn scroll_into_view(&mut self, now: Time) {
        if now < self.from + self.span_fraction(20) {
            self.from = now - self.span_fraction(2);
        } else if self.until() - self.span_fraction(4) < now {
            self.from = now + self.span_fraction(4) - self.span();
        }
    }

    /// Zooms in if `by` is -1, and out if it is 1. The marker of the current time stays at the same position on the screen. If that marker
    /// isn't visible, the middle of the diagram stays in place instead.
    pub(super) fn zoom(&mut self, by: isize, player: &Player, screen: &mut Screen) {
        let now = player.world().now();
        let anchor =
            if self.from <= now && now <= self.until() { now } else { self.from + self.span_fraction(2) };
        let (before, ahead) = (self.span().as_micros(), anchor.since(self.from).as_micros());
        self.zoom = self.zoom.saturating_add_signed(by).min(SPANS_MS.len() - 1);
        screen.tool_view.span_ms = Some(SPANS_MS[self.zoom]);
        self.from = anchor - Duration::from_micros(ahead * self.span().as_micros() / before);
    }
}

/// Converts times and lanes to pixel coordinates in the diagram.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Layout {
    /// The width of the visible part.
    pub width: u32,
    height: u32,
    span: Duration,
    servers: usize,
}

impl Layout {
    /// The height of the time axis above the lanes.
    pub(crate) const TOP: f64 = 34.0;
    const MIN_PITCH: f64 = 24.0;
    const MAX_PITCH: f64 = 64.0;

    /// The number of lanes: one for each server, and one for the clients.
    pub(crate) fn lanes(self) -> usize {
        self.servers + 1
    }

    /// The distance between two lanes.
    pub(crate) fn pitch(self) -> f64 {
        let all = f64::from(self.height) - Layout::TOP;
        (all / self.lanes() as f64).clamp(Layout::MIN_PITCH, Layout::MAX_PITCH)
    }

    /// The height that the diagram needs when its lanes are as close together as allowed.
    pub(crate) fn min_height(self) -> f64 {
        Layout::TOP + self.lanes() as f64 * Layout::MIN_PITCH
    }

    /// The total height of the time axis and all lanes.
    pub(crate) fn height(self) -> f64 {
        Layout::TOP + self.lanes() as f64 * self.pitch()
    }

    /// The y coordinate of the middle of a lane.
    pub(crate) fn y(self, lane: usize) -> f64 {
        Layout::TOP + (lane as f64 + 0.5) * self.pitch()
    }

    /// The lane of a server or client.
    pub(crate) fn lane(self, end: Endpoint) -> usize {
        match end {
            Endpoint::Server(server) => usize::from(server.number()).saturating_sub(1).min(self.servers),
            Endpoint::Client(_) => self.servers,
        }
    }

    /// The x coordinate of the time `at`, in pixels, if the time `from` is at x = 0.
    pub(crate) fn x(self, at: Time, from: Time) -> f64 {
        let us = at.as_micros() as f64 - from.as_micros() as f64;
        us * f64::from(self.width) / self.span.as_micros() as f64
    }

    /// The time at the coordinate `x`, if the time `from` is at x = 0. This is the inverse of `Layout::x`.
    pub(crate) fn time(self, from: Time, x: f64) -> Time {
        let us = x * self.span.as_micros() as f64 / f64::from(self.width.max(1));
        Time::from_micros((from.as_micros() as f64 + us).max(0.0) as u64)
    }

    /// The start and end points of a message's arrow. The arrow ends where the message arrived, was lost, or is due to arrive.
    pub(crate) fn arrow(self, message: &Passage, from: Time, diagram: &SpaceTime) -> [Vector; 2] {
        let [y0, y1] = [message.from, message.to].map(|end| self.y(self.lane(end)));
        let start = Vector { x: self.x(message.sent, from), y: y0 };
        let at = match message.end {
            Some(end) => end.moment.at,
            None => message.due.max(diagram.until().at),
        };
        // If the receiver is paused, the arrow ends when the message reaches the receiver and starts to wait there.
        let at = diagram.waits_since(message).unwrap_or(at);
        let x = self.x(at, from);
        let end = match message.end.and_then(|end| end.lost) {
            None => Vector { x, y: y1 },
            // If the message was lost as soon as it was sent, draw a short stub next to the sender.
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
    /// Handles a click: explains the message at `pixel`, or goes to the time at `pixel` if there is no message there.
    pub(super) fn press(&self, pixel: Pixel, player: &mut Player, screen: &mut Screen) {
        let time = self.layout(player.world()).time(self.from, pixel.x.into());
        match self.message_at(pixel, player) {
            None => player.drag_to(time.min(player.run.end().at)),
            id => self.explain(id, player, screen),
        }
    }

    /// The events that the diagram shows. `None` while the panel is closed.
    pub(super) fn diagram(&self) -> Option<&SpaceTime> {
        self.diagram.as_deref()
    }

    /// Looks up a message among the events that the diagram has collected.
    pub(super) fn message(&self, id: Option<MessageId>) -> Option<&Passage> {
        self.diagram()?.message(id?)
    }

    /// Whether a message has a visible arrow.
    pub(super) fn shows(&self, message: &Passage) -> bool {
        !(self.hides_routine && message.is_routine)
    }

    /// The messages with a visible arrow, in the order of sending.
    fn messages(&self) -> impl DoubleEndedIterator<Item = &Passage> {
        self.diagram().into_iter().flat_map(SpaceTime::messages).filter(|message| self.shows(message))
    }

    /// The messages that are in flight at any time between `from` and `until`, except for hidden heartbeats and their replies.
    pub(super) fn messages_between(&self, from: Time, until: Time) -> impl Iterator<Item = &Passage> {
        let begun = self.messages().filter(move |message| message.sent <= until);
        begun.filter(move |message| message.end.is_none_or(|end| from <= end.moment.at))
    }

    pub(super) fn pan_to(&mut self, time: Time, player: &Player) {
        self.is_pinned = true;
        self.from = time.clamp(Time::ZERO, player.run.end().at);
    }

    /// The message with the arrow closest to a position, if one is close enough.
    pub(super) fn message_at(&self, pixel: Pixel, player: &Player) -> Option<MessageId> {
        let diagram = self.diagram()?;
        let (layout, from) = (self.layout(player.world()), self.from);
        let at = Vector { x: pixel.x.into(), y: pixel.y.into() };
        let [first, last] = [-HIT_DISTANCE, HIT_DISTANCE].map(|near| layout.time(from, at.x + near));
        let distance = |message: &Passage| {
            let [start, end] = layout.arrow(message, from, diagram);
            at.distance_to_line(start, end)
        };
        let all = self.messages_between(first, last).map(|message| (distance(message), message.id));
        let nearest = all.min_by(|one, other| one.0.total_cmp(&other.0));
        nearest.filter(|(distance, _)| *distance <= HIT_DISTANCE).map(|(_, id)| id)
    }

    /// If the message is in flight, selects it. If it has arrived or was lost, goes to that moment and explains it. Otherwise, goes to the
    /// time when it was sent.
    pub(super) fn explain(&self, id: Option<MessageId>, player: &mut Player, screen: &mut Screen) {
        match self.message(id) {
            Some(&Passage { id, .. }) if player.world().flight(id).is_some() => {
                screen.then(look::Command::SelectMessage(id));
            }
            Some(Passage { end: Some(end), .. }) => player.go_and_explain(end.moment, None),
            Some(message) => player.drag_to(message.sent),
            None => {}
        }
    }

    /// If the page is explaining an event at the current moment, and that event is a message's arrival or loss, returns the message.
    pub(super) fn explained(&self, player: &Player) -> Option<MessageId> {
        let moment = player
            .inspection
            .spotlight
            .story()
            .map(|story| story.moment)
            .filter(|at| *at == player.run.moment())?;
        self.messages()
            .find(|message| message.end.is_some_and(|end| end.moment == moment))
            .map(|message| message.id)
    }

    /// Opens the card of the message that is being explained. Only messages in flight have a card, so this first steps back by one event.
    pub(super) fn show_fields(&self, player: &mut Player, screen: &mut Screen) {
        if let Some(id) = self.explained(player) {
            player.previous_event();
            screen.then(why::Command::CloseCauses);
            screen.then(look::Command::SelectMessage(id));
        }
    }

    /// The message that was sent after the selected one, or before it if `forward` is false.
    pub(super) fn next_sent(&self, forward: bool) -> Option<&Passage> {
        match self.message(self.pointed) {
            Some(here) if forward => self.messages().find(|message| here.id < message.id),
            Some(here) => self.messages().rfind(|message| message.id < here.id),
            None if forward => self.messages().find(|message| self.from <= message.sent),
            None => self.messages().rfind(|message| message.sent <= self.until()),
        }
    }

    /// Finds the message to select when the visitor moves down or up by a lane (a server's row in the diagram). Starting at the selected
    /// message's sender, searches for the nearest lane that has a message sent at around the same time. If that lane has several such
    /// messages, returns the one that is closest in time.
    pub(super) fn next_lane(&self, down: bool, player: &Player) -> Option<&Passage> {
        let Some(here) = self.message(self.pointed) else {
            return self.next_sent(down);
        };
        let layout = self.layout(player.world());
        let (own, lane) = (layout.lane(here.from), |message: &Passage| layout.lane(message.from));
        let apart = |message: &Passage| message.sent.as_micros().abs_diff(here.sent.as_micros());
        let is_further = |other: &&Passage| if down { own < lane(other) } else { lane(other) < own };
        let near = self.messages().filter(is_further).filter(|other| apart(other) <= self.span().as_micros());
        near.min_by_key(|other| (lane(other).abs_diff(own), apart(other)))
    }

    /// Selects a message, and scrolls to it.
    pub(super) fn point_at(&mut self, message: Option<Passage>, player: &Player) {
        let Some(Passage { id, sent, .. }) = message else {
            return;
        };
        self.pointed = Some(id);
        if sent < self.from || self.until() < sent {
            self.pan_to(sent - self.span_fraction(3), player);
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

    /// A page with the diagram open, after the cluster has run for about a second.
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

    fn wait_for_events(page: &mut Page) {
        while page.state::<State>().is_busy() {
            update(page, Command::Time(time::Command::Pass(0)));
        }
    }

    #[test]
    fn the_diagram_follows_the_cursor_until_the_visitor_scrolls() {
        let mut page = page();
        let is_in_sight = |page: &Page| {
            let (now, state) = (page.player.world().now(), page.state::<State>());
            state.from <= now && now <= state.until()
        };
        assert!(is_in_sight(&page));
        for _ in 0..6 {
            look(&mut page, space_time::Command::Earlier);
        }
        let from = page.state::<State>().from;
        assert!(!is_in_sight(&page) && page.state::<State>().is_pinned);
        update(&mut page, Command::Time(time::Command::Play));
        update(&mut page, Command::Time(time::Command::Pass(20_000)));
        assert_eq!(page.state::<State>().from, from, "the visible part does not move");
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
        assert_eq!(page.state::<State>().can_zoom(), (true, false));
    }

    #[test]
    fn live_and_replayed_events_are_the_same_and_a_closed_panel_costs_nothing() {
        let mut page = page();
        wait_for_events(&mut page);
        let diagram = page.state::<State>().diagram().expect("it is open");
        let listened: Vec<Passage> = diagram.messages().cloned().collect();
        assert!(20 < listened.len(), "{}", listened.len());
        update(&mut page, Command::Look(look::Command::Open(Tab::Why)));
        assert!(page.state::<State>().diagram().is_none() && !page.state::<State>().is_busy());
        update(&mut page, Command::Look(look::Command::Open(Tab::SpaceTime)));
        wait_for_events(&mut page);
        let replayed: Vec<Passage> =
            page.state::<State>().diagram().expect("it is open").messages().cloned().collect();
        assert_eq!(replayed, listened);
    }

    #[test]
    fn clicking_an_arrow_explains_it_or_selects_the_message_in_flight() {
        let mut page = page();
        look(&mut page, space_time::Command::Measure(600, 240));
        wait_for_events(&mut page);
        let (layout, from) = (page.state::<State>().layout(page.player.world()), page.state::<State>().from);
        let diagram = page.state::<State>().diagram().expect("it is open");
        let seen = diagram.messages().rfind(|message| message.end.is_some() && from <= message.sent);
        let arrived = seen.expect("a heartbeat comes every 50 ms").clone();
        let [a, b] = layout.arrow(&arrived, from, diagram);
        let pixel = Pixel { x: ((a.x + b.x) / 2.0) as i32, y: ((a.y + b.y) / 2.0) as i32 };
        look(&mut page, space_time::Command::Hover(Some(pixel)));
        let pointed = page.state::<State>().pointed.expect("an arrow is there");
        look(&mut page, space_time::Command::Press(pixel));
        let end = page
            .state::<space_time::State>()
            .diagram()
            .and_then(|diagram| diagram.message(pointed))
            .and_then(|message| message.end);
        assert_eq!(
            page.player.inspection.spotlight.story().map(|story| story.moment),
            end.map(|end| end.moment)
        );
        assert_eq!(Some(page.player.run.moment()), end.map(|end| end.moment));
        // Go back to when the message was in flight.
        update(&mut page, Command::Time(time::Command::PreviousEvent));
        assert!(page.player.world().flight(pointed).is_some());
        page.state_mut::<State>().pointed = Some(pointed);
        look(&mut page, space_time::Command::Explain);
        assert_eq!(page.player.selection(), Some(Selected::Message(pointed)));
    }

    #[test]
    fn the_arrow_keys_select_messages_in_the_order_of_sending() {
        let mut page = page();
        wait_for_events(&mut page);
        let mut seen: Vec<MessageId> = Vec::new();
        for _ in 0..8 {
            look(&mut page, space_time::Command::SelectNext(false));
            seen.extend(page.state::<State>().pointed);
            wait_for_events(&mut page);
        }
        assert!(seen.len() == 8 && seen.is_sorted_by(|one, next| next < one), "{seen:?}");
        look(&mut page, space_time::Command::SelectNext(true));
        assert_eq!(page.state::<State>().pointed, Some(seen[6]));
        look(&mut page, space_time::Command::Heartbeats);
        page.state_mut::<State>().pointed = None;
        look(&mut page, space_time::Command::SelectNext(false));
        let diagram = page.state::<State>().diagram().expect("it is open");
        assert!(
            page.state::<space_time::State>()
                .pointed
                .and_then(|id| diagram.message(id))
                .is_none_or(|message| !message.is_routine)
        );
    }
}
