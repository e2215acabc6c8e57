//! Lays out the picture of the cluster for a scenario. All steps of the scenario share one layout. This code is in the lazy chunk for
//! lessons.

use player::servers::{all_servers, sides};
use scenario::Symbol;

use super::geometry::{Layout, Needs, Shape, Space};
use super::inputs::{Contents, StageInputs};
use super::needs::needs;
use super::servers::plain;
use super::{clients, facts, focus, shop};
use crate::features::prelude::*;
use crate::features::shared::plan::StagePlan;
use crate::ui::point::{Rect, Vector, vector};

/// Extends `plan` so that the layout has room for everything that the player's current step shows.
pub(crate) fn include(plan: &mut StagePlan, player: &Player) {
    let inputs = StageInputs::at(player);
    let world = player.world();
    plan.servers = plan.servers.union(all_servers(world));
    for client in clients::of_step(inputs) {
        if !plan.clients.contains(&client) {
            plan.clients.push(client);
        }
    }
    let has_values = |host| !plain::stored(host, inputs).is_empty();
    plan.has_values |=
        world.hosts().iter().any(has_values) || player.is_hands_on_task() && player.expects_entries();
    plan.has_shop = player.has_shop() && (1..=2).contains(&plan.clients.len());
    plan.below_logs_px = plan.below_logs_px.max(below_logs_px(player));
    plan.facts = plan.facts.max(focus::facts::of_step(inputs).len());
    include_split(plan, world);
}

/// The height of the content below the last log, in the layout with one row per server. That content can be hypothetical logs (ghost rows),
/// a comparison, or the line that says which entries match.
fn below_logs_px(player: &Player) -> u32 {
    match player.argument().rows_below_logs() as u32 {
        0 if player.shows(Symbol::Matches) => 22,
        rows => 34 * rows,
    }
}

/// Records the current partition in `plan`, so that the servers of each side are drawn next to each other if earlier partitions allow that.
pub(super) fn include_split(plan: &mut StagePlan, world: &World) {
    let sides = sides(world);
    if !sides.is_empty() && !plan.splits.contains(&sides) {
        plan.splits.push(sides);
    }
}

/// The layout for a picture whose size is `pixels`. It leaves room at the bottom for the panel that lists durations and options (the
/// "facts").
pub(super) fn layout(plan: &StagePlan, inputs: StageInputs<'_>, pixels: Vector) -> Layout {
    /// The minimum height for the cluster. The panel of durations and options is omitted if it would leave the cluster less height than
    /// this.
    const MIN_CLUSTER_PX: f64 = 70.0;
    let needs = needs(inputs);
    let with_facts = |facts_px: f64, fit: &dyn Fn(Vector) -> Layout| {
        fit(pixels - vector(0.0, facts_px)).with_room_below(facts_px / pixels.x)
    };
    if inputs.room.rows.is_some() {
        let (gap_px, strip_px) = (plan.below_logs_px.into(), plan.clients_px().into());
        let rows = with_facts(plan.facts_px().into(), &|pixels| needs.rows(pixels, gap_px, strip_px));
        return if plan.has_shop { rows.with_shop_in_strip() } else { rows };
    }
    let ring = |pixels| {
        let shop = plan.has_shop.then(|| needs.with_shop(pixels, inputs.symbols.contents == Contents::Cells));
        shop.flatten().unwrap_or_else(|| needs.fit(pixels))
    };
    let alone = ring(pixels);
    let facts_px = facts::height(plan.facts) * alone.font_size * pixels.x / alone.view.size.x;
    let has_facts = plan.facts > 0 && pixels.y - facts_px >= MIN_CLUSTER_PX;
    if has_facts { with_facts(facts_px, &ring) } else { alone }.grouped_by(&groups(plan, needs))
}

/// Groups the servers, and orders the groups around the ring so that one line can separate the sides of each partition in the scenario.
/// This works for at least the first two partitions.
fn groups(plan: &StagePlan, Needs { servers, .. }: Needs) -> Vec<ServerSet> {
    let is_together = |side: &ServerSet| {
        let inside: Vec<bool> = servers.iter().map(|server| side.contains(server)).collect();
        inside.windows(2).filter(|pair| pair[0] != pair[1]).count() <= 2
    };
    if plan.splits.iter().flatten().all(is_together) {
        return Vec::new();
    }
    let mut groups = vec![servers];
    for sides in &plan.splits {
        let mut finer = Vec::new();
        for (index, group) in groups.iter().enumerate() {
            let mut parts: Vec<ServerSet> = sides.iter().map(|side| side.intersection(*group)).collect();
            parts.push(sides.iter().fold(*group, |rest, side| rest.difference(*side)));
            // The partition splits each group of servers into parts, one for each side. Reverse the parts of every second group, so that
            // the last part of one group and the first part of the next group are on the same side.
            if index % 2 == 1 {
                parts.reverse();
            }
            finer.extend(parts.into_iter().filter(|part| !part.is_empty()));
        }
        groups = finer;
    }
    groups
}

/// Draws the ticket shop and the panel that lists durations and options. Reserves space for both, and for the logs, so that no label covers
/// them.
pub(super) fn scenery(space: &mut Space, inputs: StageInputs<'_>) -> Html {
    if space.layout.shape == Shape::Column {
        reserve_logs(space, inputs);
    }
    let facts = focus::facts::of_step(inputs);
    let area = facts::area(&facts, space.layout);
    let has_facts = !facts.is_empty() && space.place(&[area]).is_some();
    html! { <>{ shop::draw(space, inputs) }{ has_facts.then(|| facts::draw(&facts, space.layout)) }</> }
}

/// Reserves the space of the logs, which are a separate table underneath the picture, so that labels don't cover them.
fn reserve_logs(space: &mut Space, inputs: StageInputs<'_>) {
    let (player, layout) = (inputs.player, space.layout);
    let hosts = inputs.run.world().hosts();
    let pointers = player.pointers();
    let has_desk = player.deciding_as().is_some();
    for host in hosts {
        space.reserve(layout.cells(host.id()));
        if pointers.iter().any(|pointer| pointer.server == host.id()) {
            space.reserve(layout.below_cells(host.id()).inflated(-2.0));
        }
    }
    if let Some(last) = layout.servers.iter().last().filter(|_| below_logs_px(player) > 0) {
        space.reserve(layout.below_rows(last, below_logs_px(player).into()));
    }
    let Some(first) = hosts.first().map(|host| layout.cells(host.id())) else { return };
    // Reserve the row of indexes above the first log. When the reader acts as a server, a panel with that server's state replaces the logs,
    // so reserve the whole area of the logs.
    let bottom = if has_desk { layout.column.min().y } else { first.min().y };
    let top = Rect::new(vector(first.center.x, layout.view.min().y), vector(first.size.x, 0.0));
    space.reserve(top.joined(Rect::new(vector(first.center.x, bottom), top.size)));
}
