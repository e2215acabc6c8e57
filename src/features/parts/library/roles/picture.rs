//! Draws the roles diagram. The cards and labels are HTML, so that the browser can wrap their text in any language.

use raft::{Role, Term};
use sim::Status;

use super::change::{Arrow, Change};
use super::geometry::{EM, FULL_PITCH, Geometry};
use super::sample::cut_off;
use super::tracker::Tracker;
use crate::features::look;
use crate::features::prelude::*;
use crate::features::shared::classes::term_class;
use crate::features::shared::timer_arc;
use crate::ui::point::{ORIGIN, Rect, Vector, draw_arrow, px, vector};
use crate::ui::{style, use_size};

const ROLES: [(Status, &str); 3] = [
    (Status::Follower, translatable("Follower")),
    (Status::Candidate, translatable("Candidate")),
    (Status::Leader, translatable("Leader")),
];

/// The default size of the diagram. In a larger area, the text is scaled up too. Saved pictures use this layout as well.
const USUAL_ROOM: Vector = vector(740.0, 290.0);

/// Everything that the roles diagram shows at one moment.
#[derive(Clone, PartialEq)]
pub(super) struct Picture {
    servers: Vec<Seated>,
    lit: Vec<(Change, ServerSet)>,
    /// The short note on each role's card.
    notes: [String; 3],
}

#[derive(Clone, PartialEq)]
struct Seated {
    id: ServerId,
    role: Status,
    term: Term,
    is_paused: bool,
    timer: Option<timer_arc::Left>,
    trip: Option<(Arrow, f64)>,
}

impl Picture {
    pub(super) fn of(world: &World, tracker: &Tracker, player: &Player, screen: &Screen) -> Picture {
        let is_panel = player.scene == Scene::Frame;
        let pace = if is_panel && !screen.motion.is_reduced { screen.motion.pace } else { None };
        let seated = |host: &Host| Seated {
            id: host.id(),
            role: host.status(),
            term: host.term(),
            is_paused: host.is_paused(),
            timer: timer_arc::timeout(world, host).map(|left| left.on(host, world.now(), pace)),
            trip: if screen.motion.is_reduced { None } else { tracker.trip(host.id()) },
        };
        let counts_votes = !is_panel || !player.hides_forecasts() && !world.is_replaying();
        Picture {
            servers: world.hosts().iter().map(seated).collect(),
            lit: tracker.lit(world),
            notes: ROLES.map(|(role, _)| note(role, world, counts_votes)),
        }
    }

    /// Describes the latest role change in words.
    pub(super) fn news(&self) -> Option<String> {
        self.lit.last().map(|(change, servers)| tr!("{}.", change.words(*servers)))
    }

    /// Describes the diagram for screen readers: the servers, the latest role change and the arrows.
    fn description(&self) -> String {
        let servers = self
            .servers
            .iter()
            .map(|Seated { id, role, term, .. }| tr!("{id}: {}, term {term}.", translated(role.name())));
        let arrows = Arrow::ALL.into_iter().map(|arrow| {
            let [from, to] = arrow.ends().map(|role| translated(role.name()));
            tr!("From {from} to {to}: {}.", arrow.rule())
        });
        servers.chain(self.news()).chain(arrows).collect::<Vec<_>>().join(language::gap())
    }

    /// Draws the diagram for saving as a file. The timers are left out, because they mean nothing in a still image.
    pub(super) fn offprint(mut self) -> Html {
        self.servers.iter_mut().for_each(|server| server.timer = None);
        html! { <div title={translated("The three roles")}>{ self.draw(USUAL_ROOM * 1.25, None) }</div> }
    }

    /// Draws the diagram for an area of size `room`, in pixels.
    fn draw(&self, room: Vector, on: Option<&Callback<Command>>) -> Html {
        let font = (EM * (room.x / USUAL_ROOM.x).min(room.y / USUAL_ROOM.y)).floor().max(EM);
        let scale = font / EM;
        let geometry = Geometry::new(room / scale, self.servers.len());
        let sized = |size: Vector| format!("width:{}px;height:{}px", px(size.x * scale), px(size.y * scale));
        let placed = |area: Rect| {
            let corner = area.min() * scale;
            style(format!("left:{}px;top:{}px;{}", px(corner.x), px(corner.y), sized(area.size)))
        };
        let cards = ROLES.iter().zip(&self.notes).map(|((role, name), note)| {
            html! { <div class="role-card" ~style={placed(geometry.card(*role))}><b>{ translated(name) }</b><span>{ note.clone() }</span></div> }
        });
        let (mut lines, mut labels) = (Vec::new(), Vec::new());
        for arrow in Arrow::ALL {
            let (course, lit) =
                (geometry.course(arrow), self.lit.iter().find(|(change, _)| change.arrow == arrow));
            let words =
                lit.map_or_else(|| arrow.rule().to_owned(), |(change, servers)| change.words(*servers));
            let taken = lit.map(|_| "taken");
            lines.push(html! { <path class={classes!("role-arrow", taken)} d={path(&course.line)} /> });
            labels.push(html! { <div class={classes!("role-label", course.side, taken)} ~style={placed(course.label)}><span>{ words }</span></div> });
        }
        let view_box = format!("0 0 {}", geometry.size);
        let indexes = 0..self.servers.len();
        html! {
            <div class={classes!("roles", geometry.is_wide.then_some("across"))} role="img" aria-label={self.description()}
                ~style={style(format!("font-size:{}px;{}", px(font), sized(geometry.size)))}>
                { for cards }
                <svg viewBox={view_box.clone()}>
                    { for lines }
                    { for indexes.clone().flat_map(|index| ROLES.map(|(role, _)| self.seat(role, index, &geometry))) }
                </svg>
                { for labels }
                <svg viewBox={view_box}>{ for indexes.map(|index| self.server(index, &geometry, on)) }</svg>
            </div>
        }
    }

    /// The most recent role change of server `id`, among the arrows that are highlighted in the diagram.
    fn taken_by(&self, id: ServerId) -> Option<Arrow> {
        self.lit.iter().rfind(|(_, servers)| servers.contains(id)).map(|(change, _)| change.arrow)
    }

    /// Marks a server's position on the card for `role`. The marker is an outline if the server has just left this role, and a dot
    /// otherwise.
    fn seat(&self, role: Status, index: usize, geometry: &Geometry) -> Html {
        let Seated { id, role: now, .. } = self.servers[index];
        let has_left = role != now && self.taken_by(id).is_some_and(|arrow| arrow.ends()[0] == role);
        let words = if FULL_PITCH <= geometry.pitch { tr!("{id} left") } else { id.to_string() };
        html! {
            <g class={if has_left { "role-left" } else { "role-seat" }} transform={format!("translate({})", geometry.seat(role, index))}>
                <circle r={px(if has_left { geometry.pitch / 2.0 - 3.0 } else { 3.5 })} />
                if has_left {
                    <text y="4">{ words }</text>
                }
            </g>
        }
    }

    fn server(&self, index: usize, geometry: &Geometry, on: Option<&Callback<Command>>) -> Html {
        let Seated { id, role, term, is_paused, timer, trip } = self.servers[index];
        let at = trip.map_or(geometry.seat(role, index), |(arrow, part)| geometry.on_way(arrow, index, part));
        let radius = geometry.pitch / 2.0 - 1.5;
        let class = classes!("role-server", term_class(term), self.taken_by(id).map(|_| "taken"));
        let fact = match (is_paused, FULL_PITCH <= geometry.pitch) {
            (true, true) => tr!("paused"),
            (true, false) => "‖".to_owned(),
            (false, true) if term.0 < 10 => tr!("term {term}"),
            (false, _) => format!("t{term}"),
        };
        html! {
            <g {class} data-seat={role.name()} transform={format!("translate({at})")}
                onclick={on.map(|on| click(look::Command::Select(id), on))}>
                <circle r={px(radius)} />
                { timer.map(|left| timer_arc::arc(classes!("role-timer"), ORIGIN, radius, left, 0)) }
                <text class="role-name" y="-3">{ format!("{}{id}", text::sign(role)) }</text>
                <text y="10">{ fact }</text>
            </g>
        }
    }
}

/// The note on a role's card. It usually says what the role does, but can instead report a cut-off server or a candidate's votes.
fn note(role: Status, world: &World, counts_votes: bool) -> String {
    let servers = world.servers_where(&|host| host.status() == role);
    let only = |set: ServerSet| if set.len() == 1 { set.iter().next() } else { None };
    if let Some(id) = only(servers.intersection(cut_off(world))) {
        return tr!("{id} is cut off");
    }
    if counts_votes
        && let Some(host) = only(servers).and_then(|id| world.host(id))
        && let Some(Role::Candidate(candidate)) = host.server().map(raft::Server::role)
        && !host.membership().is_joint()
        && !candidate.granted().is_empty()
    {
        let (id, votes, needed) =
            (host.id(), candidate.granted().len(), raft::majority(host.membership().voters));
        return match (candidate.is_pre_vote(), votes) {
            (true, _) => tr!("{id} asks for pre-votes"),
            (false, 1) => tr!("{id} has 1 vote, needs {needed}"),
            (false, _) => tr!("{id} has {votes} votes, needs {needed}"),
        };
    }
    match role {
        Status::Crashed | Status::Follower => tr!("listens and answers"),
        Status::Candidate => tr!("asks for votes"),
        Status::Leader => tr!("takes requests"),
    }
}

/// The SVG path for a line with rounded corners and an arrowhead.
fn path(line: &[Vector]) -> String {
    const CORNER: f64 = 8.0;
    let (mut path, mut at) = (format!("M{}", line[0]), line[0]);
    for bend in line.windows(3) {
        let [before, after] = [bend[0], bend[2]].map(|end| bend[1] + (end - bend[1]).unit() * CORNER);
        path += &format!("L{before}Q{} {after}", bend[1]);
        at = after;
    }
    draw_arrow(&mut path, [at, line[line.len() - 1]], Some((6.0, 4.0)));
    path
}

#[derive(PartialEq, Properties)]
pub(super) struct FittedProps {
    pub(super) picture: Picture,
    /// If this callback is set, clicking a server selects it.
    #[prop_or_default]
    pub(super) on: Option<Callback<Command>>,
}

/// Draws the diagram to fit the area that the style sheet gives it. The area is measured on a separate, empty element, because the diagram
/// itself may overflow the area.
#[component]
pub(super) fn Fitted(FittedProps { picture, on }: &FittedProps) -> Html {
    const MIN_WIDTH: u32 = 276;
    let (node, room) = (use_node_ref(), use_state_eq(|| (MIN_WIDTH, 0)));
    let measured = room.setter();
    use_size(&node, move |width, height| measured.set((width.max(MIN_WIDTH), height)));
    html! { <><div class="roles-room" ref={node} />{ picture.draw(vector(room.0.into(), room.1.into()), on.as_ref()) }</> }
}
