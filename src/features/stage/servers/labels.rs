//! The permanent labels of a server: its values, its unusual settings, its part in a split vote and its special role. Each label takes a free position, and is drawn
//! relative to the center of its server.

use player::Commits;
use raft::LogIndex;

use super::description;
use super::plain::{self, StoredValue};
use crate::features::prelude::*;
use crate::features::shared::classes::{committed_class, term_class};
use crate::features::stage::focus::split_vote;
use crate::features::stage::geometry::{ClientStyle, Layout, Plate, Shape, Space};
use crate::features::stage::inputs::{Contents, StageInputs};
use crate::ui::point::{ORIGIN, Rect, Vector, translate, vector};

/// Draws the label that a server keeps when its role changes. For beginners, the label shows the values that the server has stored. For
/// other readers, it shows what is unusual about the server.
pub(super) fn lasting(host: &Host, space: &mut Space, inputs: StageInputs<'_>) -> Option<Html> {
    match inputs.symbols.contents {
        Contents::Term => vote(host, space, inputs).or_else(|| remarks(host, space, inputs)),
        Contents::Cells if space.layout.shape != Shape::Column && !has_disks(space.layout) => {
            cells(host, space, inputs)
        }
        Contents::Cells | Contents::SafeValue => None,
    }
}

/// Whether each server's values are drawn on a picture of its disk. Only the layout for the ticket shop lessons has such pictures.
pub(super) fn has_disks(layout: Layout) -> bool {
    matches!(layout.client_style, ClientStyle::Shop(shop) if shop.disk_unit > 0.0)
}

/// Reserves a position for a server's label, and returns it relative to the server. The usual position above or below the server is tried
/// first with a gap for the widest selection ring, and then without the gap. If neither is free, any free position next to the server is
/// used.
fn place(server: ServerId, size: Vector, space: &mut Space) -> Option<Vector> {
    let usual = [Space::BESIDE, 0.0].map(|gap| space.layout.label(server, size + vector(0.0, 2.0 * gap)));
    let usual = if space.layout.shape == Shape::Column { &[] } else { &usual[..] };
    let at = space.place(usual).or_else(|| space.beside(server, size))?;
    Some(at - space.layout.position(server))
}

/// Draws a label at `at`, which is relative to its server. Between two rows, a line shows which server it belongs to.
fn draw(plate: &Plate, class: &'static str, at: Vector, layout: Layout) -> Html {
    html! {
        <>
            if layout.shape == Shape::Column {
                <path class="pointer" d={layout.line_to_label(ORIGIN, Rect::new(at, plate.size))} />
            }
            { plate.label(class, at) }
        </>
    }
}

/// Draws whom a server has voted for in a split vote, in the longest form that fits.
fn vote(host: &Host, space: &mut Space, inputs: StageInputs<'_>) -> Option<Html> {
    /// On a phone, more servers than this would push the longer labels into the ring, where the messages travel.
    const MAX_SERVERS_WITH_WORDS: u32 = 6;
    let vote = split_vote(host, inputs)?;
    let layout = space.layout;
    let has_room = !layout.is_phone || layout.servers.len() <= MAX_SERVERS_WITH_WORDS;
    let forms = [
        (vote == host.id() && !layout.is_phone).then(|| tr!("voted for itself")),
        (!layout.is_phone).then(|| tr!("voted for {vote}")),
        has_room.then(|| tr!("voted {vote}")),
        Some(format!("✓ {vote}")),
    ];
    forms.into_iter().flatten().find_map(|words| {
        let plate = Plate::line(words, space.layout);
        Some(draw(&plate, "vote", place(host.id(), plate.size, space)?, layout))
    })
}

/// Draws as many of a server's remarks as there is room for.
fn remarks(host: &Host, space: &mut Space, inputs: StageInputs<'_>) -> Option<Html> {
    let remarks = description::remarks(host, inputs);
    (0..remarks.len()).rev().find_map(|last| {
        let words = remarks[..=last].join(translated(", "));
        let plate = Plate::line(&words, space.layout);
        Some(draw(&plate, "notes", place(host.id(), plate.size, space)?, space.layout))
    })
}

/// Draws two of a server's recent values as cells. If they don't fit, only the latest value is drawn, in its short form if necessary.
fn cells(host: &Host, space: &mut Space, inputs: StageInputs<'_>) -> Option<Html> {
    const GAP: f64 = 4.0;
    let values = plain::stored(host, inputs);
    let (latest, earlier) = plain::shown(&values)?;
    let known = (!inputs.player.hides_commits()).then(|| Commits::of(inputs.run).known_at(host));
    for (earlier, words) in [(earlier, &latest.text), (None, &latest.text), (None, &latest.short)] {
        let last = Plate::line(words, space.layout);
        let first = earlier.map(|value| (value, Plate::line(&value.text, space.layout)));
        let size = last.size + vector(first.as_ref().map_or(0.0, |(_, plate)| plate.size.x + GAP), 0.0);
        // Leave a margin, so that the cells of two neighboring servers don't look like a single log.
        let margin = if first.is_some() { space.layout.font_size } else { 0.0 };
        if size.x + margin <= space.layout.max_label_width()
            && let Some(at) = space.place(&[space.layout.label(host.id(), size)])
        {
            let at = at - space.layout.position(host.id());
            let first =
                first.map(|(value, plate)| cell(value, &plate, at - (size - plate.size) / 2.0, known));
            let last = cell(latest, &last, at + (size - last.size) / 2.0, known);
            return Some(html! { <g class="values">{ first }{ last }</g> });
        }
    }
    None
}

/// Draws one value. `known` is the server's commit index, or `None` while it would give away the answer to a question.
fn cell(value: &StoredValue, plate: &Plate, at: Vector, known: Option<LogIndex>) -> Html {
    let is_known = if value.index == LogIndex::ZERO { None } else { known.map(|known| value.index <= known) };
    let class = classes!("plate", "value", term_class(value.term), committed_class(is_known));
    html! { <g {class} transform={translate(at)}>{ plate.draw() }</g> }
}

/// Draws a short label, such as a role, next to a server.
pub(super) fn tag(host: &Host, words: String, space: &mut Space) -> Option<Html> {
    let plate = Plate::line(words, space.layout);
    let at = space.beside(host.id(), plate.size)?;
    Some(draw(&plate, "role", at - space.layout.position(host.id()), space.layout))
}

/// When a guarantee is violated, the page lists numbered items of evidence. Draws the numbers of the items that refer to this server.
pub(super) fn evidence(host: &Host, space: &mut Space, inputs: StageInputs<'_>) -> Option<Html> {
    let numbers = inputs.marked.highlight.numbers_of(host.id());
    if numbers.is_empty() {
        return None;
    }
    let plate = Plate::line(numbers, space.layout);
    Some(draw(&plate, "witness", place(host.id(), plate.size, space)?, space.layout))
}
