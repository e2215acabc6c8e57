//! Majorities that can be seen: the votes of a candidate, and the copies of a value that isn't safe yet.
//!
//! A count can answer a question, so there is none while one is open.

use player::names::Names;
use raft::{Role, Term};

use super::inputs::StageInputs;
use super::plain;
use super::plate::Plate;
use super::ring::translate;
use super::space::Space;
use crate::features::prelude::*;
use crate::features::shared::classes::term_class;
use crate::ui::point::{Vector, px};

/// Some of the servers, counted.
#[derive(PartialEq, Debug)]
pub(super) struct Tally {
    pub(super) server: ServerId,
    term: Term,
    /// How many count, and how many could.
    pub(super) share: (u32, u32),
    pub(super) lines: [String; 2],
}

pub(super) fn tallies(inputs: StageInputs<'_>) -> Vec<Tally> {
    if inputs.player.waits_for_answer() || inputs.is_plain && inputs.run.world().hosts().len() == 1 {
        return Vec::new();
    }
    let world = inputs.run.world();
    let mut tallies: Vec<Tally> = world.hosts().iter().flat_map(votes).collect();
    tallies.extend(
        copies(world, inputs.player.names())
            .filter(|_| inputs.is_plain && inputs.player.scene != Scene::Welcome),
    );
    tallies
}

/// The votes that a candidate has received. In a joint configuration it needs a majority of each half (§6).
fn votes(host: &Host) -> Vec<Tally> {
    let Some((server, Role::Candidate(candidate))) = host.server().map(|server| (server, server.role()))
    else {
        return Vec::new();
    };
    let membership = server.state().membership();
    // Its own vote counts from the start, although it is still on its way to the disk.
    let granted = candidate.granted().union(ServerSet::from_iter([host.id()]));
    let tally = |voters: ServerSet, is_old: bool| {
        let (some, all) = (granted.intersection(voters).len(), voters.len());
        let has = if candidate.is_pre_vote() {
            tr!("{some} of {all} pre-votes")
        } else {
            tr!("{some} of {all} votes")
        };
        let needs = match raft::majority(voters) {
            needs if is_old => tr!("needs {needs} old"),
            needs if membership.is_joint() => tr!("needs {needs} new"),
            needs => tr!("needs {needs}"),
        };
        Tally { server: host.id(), term: host.term(), share: (some, all), lines: [has, needs] }
    };
    let old = membership.is_joint().then(|| tally(membership.outgoing, true));
    old.into_iter().chain([tally(membership.voters, false)]).collect()
}

/// The latest value of a server that isn't safe yet, as beginners see it.
fn copies(world: &World, names: Names<'_>) -> Option<Tally> {
    let all = world.hosts().len() as u32;
    let latest = |host: &Host| Some((host.id(), plain::stored(world, host, names, false).pop()?));
    let unsafe_values =
        world.hosts().iter().filter_map(latest).filter(|(_, value)| value.safe == Some(false));
    let (server, value) =
        unsafe_values.max_by_key(|(server, value)| (value.term, Some(*server) == world.leader()))?;
    let count = match names.key() {
        // The server shows the only value beside it.
        Some(_) => tr!("saved on {} of {all}", value.copies),
        None => tr!("{} on {} of {all}", value.text, value.copies),
    };
    let lines = [count, tr!("not safe yet")];
    Some(Tally { server, term: value.term, share: (value.copies, all), lines })
}

/// A tally beside its server, with a dot for each server; `None` if there is no room.
pub(super) fn draw(tally: &Tally, space: &mut Space) -> Option<Html> {
    let &Tally { server, term, share: (some, all), ref lines } = tally;
    let ring = space.ring;
    let pitch = (0.95 * ring.letters).min(100.0 / f64::from(all.max(1)));
    // The first line has the dots.
    let mut whole = Plate::new([String::new()].into_iter().chain(lines.clone()).collect(), ring);
    whole.half.x = Plate::new(lines.to_vec(), ring).half.x.max(f64::from(all) * pitch / 2.0 + 8.0);
    // The votes come along the links of its server, and need the room there.
    let mut off_links = space.clone();
    for other in ring.servers.without(server).iter() {
        off_links.take(ring.position(server).towards(ring.position(other), 0.5), Vector { x: 40.0, y: 14.0 });
    }
    let at = off_links.beside(server, whole.half, 2.0)?;
    space.take(at, whole.half);
    Some(html! {
        <g class={classes!("plate", "tally", term_class(term))} transform={translate(at)} aria-hidden="true">
            { whole.draw() }
            for index in 0..all {
                <circle class={classes!("pip", (index < some).then_some("yes"))} r={px(0.36 * pitch)}
                    cx={px((f64::from(index) - f64::from(all - 1) / 2.0) * pitch)} cy={px(whole.y(0) + 1.0)} />
            }
        </g>
    })
}
