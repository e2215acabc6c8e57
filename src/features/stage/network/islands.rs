//! Partitions: an island around each group of connected servers, labelled with what the group can do, and a
//! gap between the groups.

use player::servers::{available, has_quorum, membership, sides};
use raft::Flaw;
use sim::Status;

use super::inputs::press_handlers;
use super::ring::{BODY, Ring, are_apart, covers, is_within, translate};
use crate::features::prelude::*;
use crate::features::stage;
use crate::ui::point::{ORIGIN, Vector, px};

/// A group of servers that can only reach each other.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct NetworkSide {
    pub(crate) servers: ServerSet,
    /// The number of running voters in the group, and of all voters.
    votes: (u32, u32),
    quorum: QuorumStatus,
}

/// What a group can do.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum QuorumStatus {
    /// It has a majority, so it can elect a leader and commit entries.
    Majority,
    /// It has a leader, but cannot commit entries.
    LeaderWithoutMajority(ServerId),
    /// It has no majority, but because of a flaw, that may not matter.
    Flawed,
    /// It cannot elect a leader.
    NoLeader,
}

/// What can be seen of a group.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Labels {
    /// Its servers, because the rest would answer a question.
    Servers,
    /// The number of voters as well.
    Share,
    /// Also what it can do.
    Everything,
}

/// The groups, if there are several.
pub(crate) fn groups(world: &World) -> Vec<NetworkSide> {
    sides(world).into_iter().map(|servers| group(world, servers)).collect()
}

fn group(world: &World, servers: ServerSet) -> NetworkSide {
    let hosts = || world.hosts().iter().filter(move |host| servers.contains(host.id()));
    let available = available(world, servers);
    let leads = hosts().find(|host| host.status() == Status::Leader);
    // A server that was just added knows no members yet.
    let members = hosts().filter(|host| !host.membership().voters.is_empty());
    let membership =
        members.max_by_key(|host| host.term()).map_or_else(|| membership(world), Host::membership);
    let voters = membership.voters.union(membership.outgoing);
    let quorum = match leads {
        _ if has_quorum(world, servers) => QuorumStatus::Majority,
        Some(_) if world.setup().flaws().has(Flaw::CommitWithoutQuorum) => QuorumStatus::Flawed,
        Some(leader) => QuorumStatus::LeaderWithoutMajority(leader.id()),
        None => QuorumStatus::NoLeader,
    };
    NetworkSide { servers, votes: (available.intersection(voters).len(), voters.len()), quorum }
}

impl NetworkSide {
    /// The number of voters in the group: *2 of 5*.
    fn share(&self) -> String {
        tr!("{} of {}", self.votes.0, self.votes.1)
    }

    /// Half the size of its label.
    fn half_name(&self) -> Vector {
        if let QuorumStatus::LeaderWithoutMajority(_) = self.quorum { LONG_NAME } else { NAME }
    }

    fn quorum(&self) -> String {
        match self.quorum {
            QuorumStatus::Majority => tr!("majority"),
            QuorumStatus::LeaderWithoutMajority(leader) => tr!("{leader} can't commit"),
            QuorumStatus::Flawed => tr!("no majority"),
            QuorumStatus::NoLeader => tr!("no leader"),
        }
    }

    /// A description of the group for screen readers, with what can be seen of it.
    pub(super) fn label(&self, seen: Labels) -> String {
        let servers = text::servers(self.servers);
        let share = if self.servers.len() == 1 { tr!("cut off: {}", self.share()) } else { self.share() };
        match seen {
            Labels::Servers => tr!("{servers} can reach each other"),
            Labels::Share => tr!("{servers}: {share}"),
            Labels::Everything => tr!("{servers}: {share}, {}", self.quorum()),
        }
    }
}

// ── Layout ──

/// The shape of an island: discs around its servers, connected by bands that are as wide as the other
/// islands allow.
#[derive(Clone, PartialEq, Debug)]
pub(super) struct Island {
    pub(super) discs: Vec<Vector>,
    pub(super) bands: Vec<Bridge>,
    /// Whether the area between the bands belongs to it.
    pub(super) filled: bool,
}

#[derive(Clone, Copy, PartialEq, Debug)]
pub(super) struct Bridge {
    pub(super) from: Vector,
    pub(super) to: Vector,
    pub(super) half_width: f64,
}

/// The line between a group and the others, with the position of its button.
#[derive(Clone, PartialEq, Debug)]
pub(super) struct Gap {
    group: ServerSet,
    /// The corners of its jagged line.
    corners: Vec<Vector>,
    heal: Vector,
}

/// How far an island extends beyond its servers.
const SHORE: f64 = 20.0;
/// Half the width of a band that crosses another island.
const PATH: f64 = 12.0;
/// Messages fly up to this far from the line between two servers.
const LANE: f64 = 30.0;
pub(super) fn island(ring: Ring, group: ServerSet, groups: &[NetworkSide]) -> Island {
    let discs: Vec<Vector> = group.iter().map(|server| ring.position(server)).collect();
    let has_area = 2 < discs.len();
    let edges = if has_area { discs.len() } else { discs.len() - 1 };
    let is_alone = groups.iter().all(|other| other.servers == group || !cross(ring, group, other.servers));
    let band = |index: usize| {
        let (from, to) = (discs[index], discs[(index + 1) % discs.len()]);
        let half_width = half_width(ring, from, to, group);
        // Where islands cross, they are only connected by narrow bands.
        Bridge { from, to, half_width: if is_alone { half_width } else { half_width.min(PATH) } }
    };
    Island { bands: (0..edges).map(band).collect(), discs, filled: has_area && is_alone }
}

/// The largest width of a band that does not touch other servers.
fn half_width(ring: Ring, from: Vector, to: Vector, group: ServerSet) -> f64 {
    let others = ring.servers.difference(group);
    let space =
        others.iter().map(|other| ring.position(other).distance_to_line(from, to) - BODY - SHORE - 4.0);
    space.fold(BODY + SHORE, f64::min).max(5.0)
}

/// Whether the islands of two groups would cross.
fn cross(ring: Ring, one: ServerSet, other: ServerSet) -> bool {
    let both = ring.servers.intersection(one.union(other));
    let sides: Vec<bool> = both.iter().map(|server| one.contains(server)).collect();
    let next = sides.iter().cycle().skip(1);
    2 < sides.iter().zip(next).filter(|(side, next)| side != next).count()
}

/// Half the width and height of a label, and of a button.
const NAME: Vector = Vector { x: 50.0, y: 19.0 };
const LONG_NAME: Vector = Vector { x: 75.0, ..NAME };
const BUTTON: Vector = Vector { x: 46.0, y: 21.0 };

/// The positions of the labels: next to their islands and outside the ring, where no messages fly. If there is no room,
/// first a label may touch its island, and then it may stand inside the ring. It never covers a server.
pub(super) fn names(ring: Ring, groups: &[NetworkSide]) -> Vec<(Vector, NetworkSide)> {
    let (mut names, mut taken) = (Vec::new(), buttons(ring, groups));
    for group @ NetworkSide { servers, .. } in groups {
        let half = group.half_name();
        let share = 1.0 / f64::from(servers.len());
        let middle = servers.iter().fold(ORIGIN, |sum, server| sum.plus(ring.position(server), share));
        let is_free = |at| {
            is_clear(ring, at, half) && taken.iter().all(|(other, size)| are_apart(at, *other, half, *size))
        };
        let away = |at: Vector, servers: ServerSet| {
            servers.iter().map(|id| ring.position(id).distance(at)).fold(f64::MAX, f64::min)
        };
        let is_beside = |at, by: f64| {
            away(at, *servers) + by < away(at, ring.servers.difference(*servers)) && is_free(at)
        };
        let is_best = |at| is_outside(ring, groups, at, half) && is_beside(at, 12.0);
        let is_good = |at| is_outside(ring, &[], at, half) && is_beside(at, -12.0);
        let criteria: [&dyn Fn(Vector) -> bool; 3] = [&is_best, &is_good, &is_free];
        let found = criteria.into_iter().find_map(|accepts| nearest(ring, middle, half, accepts));
        if let Some(at) = found {
            names.push((at, *group));
            taken.push((at, half));
        }
    }
    names
}

/// Whether a rectangle of this size is outside the ring with its messages, and outside the islands of these groups.
fn is_outside(ring: Ring, groups: &[NetworkSide], at: Vector, half: Vector) -> bool {
    let edges = || ring.servers.iter().zip(ring.servers.iter().skip(1).chain(ring.servers.iter().take(1)));
    let points =
        [-1.0, 0.0, 1.0].map(|x| [-1.0, 1.0].map(|y| Vector { x: at.x + x * half.x, y: at.y + y * half.y }));
    let keeps = |one, other, space| {
        points
            .as_flattened()
            .iter()
            .all(|point| space < point.distance_to_line(ring.position(one), ring.position(other)))
    };
    let is_land =
        |one, other| groups.iter().any(|group| group.servers.contains(one) && group.servers.contains(other));
    let space = |one, other| if is_land(one, other) { BODY + SHORE + 3.0 } else { LANE };

    edges().any(|(one, other)| {
        at.minus(ring.position(one)).dot(ring.position(other).minus(ring.position(one)).turned()) < 0.0
    }) && edges().all(|(one, other)| keeps(one, other, space(one, other)) && keeps(one, one, space(one, one)))
}

/// A free position close to a point, for a rectangle of this size within the picture.
fn nearest(ring: Ring, to: Vector, half: Vector, is_free: impl Fn(Vector) -> bool) -> Option<Vector> {
    const STEP: f64 = 8.0;
    /// Further than from the center of the largest picture to its edge.
    const STEPS: i32 = 60;
    let view_box = ring.view_box();
    // In growing squares, so that the search ends early.
    (0..=STEPS).find_map(|size| {
        let square =
            (-size..=size).flat_map(|along| [(along, -size), (along, size), (-size, along), (size, along)]);
        let positions = square.map(|(x, y)| to.plus(Vector { x: x.into(), y: y.into() }, STEP));
        positions
            .filter(|at| is_within(view_box, *at, half) && is_free(*at))
            .min_by(|one, other| one.distance(to).total_cmp(&other.distance(to)))
    })
}

/// Whether a rectangle of this size covers no server, no label and no client.
fn is_clear(ring: Ring, at: Vector, half: Vector) -> bool {
    ring.servers.iter().all(|server| {
        let (label, label_half) = ring.label(server);
        !covers(at, half, ring.position(server)) && are_apart(at, label, half, label_half)
    }) && ring.client_areas().all(|(client, size)| are_apart(at, client, half, size))
}

/// What the labels of a partition take up: the center of each, and half its size.
pub(super) fn areas(ring: Ring, groups: &[NetworkSide]) -> impl Iterator<Item = (Vector, Vector)> {
    names(ring, groups).into_iter().map(|(at, group)| (at, group.half_name()))
}

/// The buttons between the islands: the center of each, and half its size.
pub(super) fn buttons(ring: Ring, groups: &[NetworkSide]) -> Vec<(Vector, Vector)> {
    gaps(ring, groups).into_iter().map(|gap| (gap.heal, BUTTON)).collect()
}

/// The gaps between the groups: one around each group except the largest, if its servers are neighbours.
pub(super) fn gaps(ring: Ring, groups: &[NetworkSide]) -> Vec<Gap> {
    let main = groups.iter().map(|group| group.servers).max_by_key(|servers| servers.len());
    let others = groups.iter().filter(|group| Some(group.servers) != main);
    let mut taken = Vec::new();
    let place_gap = |group: &NetworkSide| {
        let gap = gap_around(ring, group.servers, &taken)?;
        taken.push(gap.heal);
        Some(gap)
    };
    others.filter_map(place_gap).collect()
}

/// The gap around a group, with a free position for its button.
fn gap_around(ring: Ring, group: ServerSet, taken: &[Vector]) -> Option<Gap> {
    let all: Vec<ServerId> = ring.servers.iter().collect();
    let size = all.len();
    let member = |index: usize| group.contains(all[index % size]);
    let begins = |index: &usize| member(*index) && !member(index + size - 1);
    let first = (0..size).find(begins)?;
    if 1 < (0..size).filter(begins).count() {
        return None;
    }
    let last = first + group.len() as usize - 1;
    let position = |index: usize| ring.position(all[index % size]);
    let (before, after) = (position(first + size - 1), position(last + 1));
    // Directions are square to the lines between servers: in a flat ring, those from its center are not.
    let outward = |one: Vector, other: Vector| one.minus(other).turned();
    let middle = if before == after { position(first).minus(before).unit() } else { outward(before, after) };
    // How far the islands on both sides extend towards the center.
    let shore = BODY + SHORE;
    let own = if first == last { shore } else { half_width(ring, position(first), position(last), group) };
    let others = ring.servers.difference(group);
    let theirs = if before == after { shore } else { half_width(ring, before, after, others) };
    let (inner, outer) = (before.dot(middle) + theirs, position(first).dot(middle) - own);
    // Through the gaps on both sides.
    let gap = |one: Vector, other: Vector| {
        let between = one.towards(other, 0.5);
        (between, between.plus(outward(one, other), one.distance(other) / 4.0))
    };
    let ((near, start), (far, end)) = (gap(before, position(first)), gap(position(last), after));
    let between = near.towards(far, 0.5);
    let bend = between.plus(middle, (inner + outer) / 2.0 - between.dot(middle));
    let control = ORIGIN.plus(bend, 2.0).plus(near, -0.5).plus(far, -0.5);
    let curve = (0..=24)
        .map(|step| f64::from(step) / 24.0)
        .map(|part| near.towards(control, part).towards(control.towards(far, part), part));
    let corners = jagged([start].into_iter().chain(curve).chain([end]));
    let half = BUTTON;
    let is_free =
        |at| is_clear(ring, at, half) && taken.iter().all(|other| are_apart(at, *other, half, half));
    Some(Gap { group, corners, heal: nearest(ring, bend, half, is_free).unwrap_or(bend) })
}

/// A zigzag along a line.
fn jagged(mut line: impl Iterator<Item = Vector>) -> Vec<Vector> {
    const STEP: f64 = 15.0;
    let (mut at, mut corners) = (line.next().unwrap_or(ORIGIN), Vec::new());
    for next in line {
        while STEP <= at.distance(next) {
            let heading = next.minus(at).unit();
            corners.push(at.plus(heading.turned(), if corners.len() % 2 == 0 { 4.5 } else { -4.5 }));
            at = at.plus(heading, STEP);
        }
    }
    corners
}

// ── Drawing ──

/// The islands and the gaps between them, below everything else.
pub(super) fn draw_islands((groups, seen, ring): &(Vec<NetworkSide>, Labels, Ring)) -> Html {
    html! {
        <g>
            for group in groups.iter() {
                { draw(group, *seen, &island(*ring, group.servers, groups)) }
            }
            for gap in gaps(*ring, groups) {
                <polyline class="tear" points={gap.corners.iter().map(Vector::to_string).collect::<Vec<_>>().join(" ")} />
            }
        </g>
    }
}

fn draw(group: &NetworkSide, seen: Labels, island: &Island) -> Html {
    html! {
        <g class="island" role="img" aria-label={group.label(seen)}>
            { ground("shore", island, 1.5) }
            { ground("ground", island, 0.0) }
        </g>
    }
}

/// The shape of an island, enlarged by `more`. Drawing it twice, first a little larger, gives an outline.
fn ground(class: &'static str, island: &Island, more: f64) -> Html {
    let corners: Vec<String> = island.discs.iter().map(Vector::to_string).collect();
    html! {
        <g {class}>
            if island.filled {
                <path class="area" d={format!("M{}z", corners.join("L"))} />
            }
            for band in island.bands.iter() {
                <line x1={px(band.from.x)} y1={px(band.from.y)} x2={px(band.to.x)} y2={px(band.to.y)}
                    stroke-width={px(2.0 * (band.half_width + more))} />
            }
            for at in island.discs.iter() {
                <circle cx={px(at.x)} cy={px(at.y)} r={px(BODY + SHORE + more)} />
            }
        </g>
    }
}

/// The labels of the islands. With a callback, each gap has a button that heals it.
pub(super) fn draw_labels(
    (groups, ring, is_plain, on): &(Vec<NetworkSide>, Ring, bool, Option<Callback<Command>>),
) -> Html {
    let is_short = ring.lines() < 3;
    html! {
        <g>
            for (name, group) in names(*ring, groups) {
                <text class="island-name" aria-hidden="true" transform={translate(name)}>
                    <tspan class="share" x="0" y={if is_short { "6" } else { "-3" }}>{ group.share() }</tspan>
                    if !is_short {
                        <tspan x="0" y="1em">{ if *is_plain { tr!("servers") } else { group.quorum() } }</tspan>
                    }
                </text>
            }
            if let Some(on) = on {
                for gap in gaps(*ring, groups) {
                    { heal(&gap, on) }
                }
            }
        </g>
    }
}

fn heal(Gap { group, heal, .. }: &Gap, on: &Callback<Command>) -> Html {
    let (onclick, onkeydown) = press_handlers(on, stage::Command::Rejoin(*group).into(), false);
    let label = tr!("Heal all links between {} and the others", text::servers(*group));
    html! {
        <g class="heal" role="button" tabindex="0" aria-label={label} transform={translate(*heal)}
            {onclick} {onkeydown}>
            <rect class="hit" x="-34" y="-28" width="68" height="56" />
            <rect class="box" x="-30" y="-13" width="60" height="26" rx="13" />
            <text y="5">{ translated("Heal") }</text>
        </g>
    }
}

#[cfg(test)]
mod tests;
