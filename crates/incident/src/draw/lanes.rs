//! A lane for each server, with the wall-clock time from left to right.

use super::{
    BAD, INK, LINE, PANEL, SOFT, STRONG, SvgNode, Window, line, node, paint_of, paint_on, rect, text_node,
    width_of,
};
use crate::model::{Episode, EpisodeKind, Incident};
use crate::time::{DAY, HOUR, MINUTE, Millis, SECOND};

/// The height of the times at the bottom.
pub(super) const AXIS: i64 = 26;
/// The height of everything that can be clicked.
const ROW: i64 = 24;

/// An episode with its position in the picture.
#[derive(Clone, Copy)]
struct Placed<'a> {
    number: usize,
    episode: &'a Episode,
    /// Where it begins, where the proof ends, and where it may end.
    left: i64,
    right: i64,
    far: i64,
}

/// The elements, and their height.
pub(super) fn lanes(incident: &Incident, window: Window, width: i64) -> (Vec<SvgNode>, i64) {
    let lay_out = |(number, episode): (usize, &'_ Episode)| {
        let [left, right, far] =
            [episode.from, episode.to, episode.perhaps_to].map(|at| window.x_of(at, width));
        // The picture is a little longer than the logs.
        let far =
            if incident.to <= episode.perhaps_to && episode.from < episode.perhaps_to { width } else { far };
        // Its bar comes from before what the logs show.
        let (left, right) = if matches!(episode.kind, EpisodeKind::HadLed(_)) {
            ((left - 120).max(0), (left - 120).max(0))
        } else {
            (left, right)
        };
        window.shows(episode).then_some((number, left, right, far))
    };
    let visible = incident.episodes.iter().enumerate().filter_map(lay_out);
    let visible: Vec<Placed> = visible
        .map(|(number, left, right, far)| Placed {
            number,
            episode: &incident.episodes[number],
            left,
            right,
            far,
        })
        .collect();
    let of = |server: Option<usize>| {
        thinned(visible.iter().copied().filter(|placed| placed.episode.server == server))
    };

    let (mut front, mut y) = (Vec::new(), ROW);
    for (server, member) in incident.members.iter().enumerate() {
        let name = text_node((0, y + 14), &*member.name, INK).with("font-weight", "600");
        let note = SvgNode {
            text: " as others see it".to_owned(),
            ..node("tspan", &[("font-weight", 400), ("dx", 4)]).paint("fill", SOFT)
        };
        front.push(SvgNode { children: (!member.has_log).then_some(note).into_iter().collect(), ..name });
        y += 20 + ROW / 2;
        let (bands, mut on_line): (Vec<Placed>, Vec<Placed>) = of(Some(server))
            .into_iter()
            .partition(|placed| band_label(incident, placed.episode.kind).is_some());
        // Marks are on top of bars.
        on_line.sort_by_key(|placed| layer(placed.episode.kind));
        front.extend(base_line(&on_line, y, width, member.has_log));
        // Its label stands where that of a stop would.
        let has_lost_data = on_line.iter().any(|placed| placed.episode.kind == EpisodeKind::LostData);
        front.extend(on_line.iter().map(|placed| on_the_line(*placed, y, width, !has_lost_data)));
        // Each band goes into the first row that has room for it.
        let mut rows: Vec<i64> = Vec::new();
        for placed in bands {
            let label = band_label(incident, placed.episode.kind).unwrap_or_default();
            let text_x = (placed.left + 6).min(width - width_of(&label)).max(0);
            let row = rows.iter().position(|end| *end < placed.left.min(text_x)).unwrap_or(rows.len());
            if row == rows.len() {
                rows.push(0);
            }
            // A crowded lane has bands without words.
            let (row, label) = if row < 3 { (row, label) } else { (3, String::new()) };
            rows.truncate(4);
            rows[row] = placed.far.max(text_x + width_of(&label));
            front.push(band(placed, y + ROW * (row as i64 + 1), (text_x, label), width));
        }
        y += ROW * rows.len() as i64 + ROW / 2 + 8;
    }
    let mut all = axis(incident, window, width, y);
    let mut free = 0;
    all.extend(of(None).into_iter().map(|placed| gap(placed, y, width, &mut free)));
    all.extend(front);
    (all, y + AXIS)
}

/// Drops the episodes that would cover one of the same kind: a picture of a month has thousands.
fn thinned<'a>(all: impl Iterator<Item = Placed<'a>>) -> Vec<Placed<'a>> {
    let mut kept: Vec<Placed> = Vec::new();
    for placed in all {
        let covers = |other: &Placed| {
            other.episode.kind.name() == placed.episode.kind.name() && placed.far - other.left < 5
        };
        if !kept.iter().rev().take(8).any(covers) {
            kept.push(placed);
        }
    }
    kept
}

fn layer(kind: EpisodeKind) -> u8 {
    match kind {
        EpisodeKind::Leads(_) | EpisodeKind::HadLed(_) => 0,
        EpisodeKind::Stopped | EpisodeKind::StandsStill => 1,
        EpisodeKind::LostData => 3,
        _ => 2,
    }
}

fn band_label(incident: &Incident, kind: EpisodeKind) -> Option<String> {
    match kind {
        EpisodeKind::NoContact(other) => Some(format!("no contact with {}", incident.members[other].name)),
        EpisodeKind::SlowDisk => Some("slow disk".to_owned()),
        EpisodeKind::Slow => Some("slow".to_owned()),
        EpisodeKind::Crashed => Some("no shutdown logged".to_owned()),
        EpisodeKind::Cause(label) => Some(label.to_owned()),
        _ => None,
    }
}

/// The line of a server, except where it is stopped or no member.
fn base_line(on_line: &[Placed<'_>], y: i64, width: i64, has_log: bool) -> Vec<SvgNode> {
    let hole = |placed: &Placed| match placed.episode.kind {
        EpisodeKind::Stopped | EpisodeKind::StandsStill => Some((placed.left, placed.far)),
        EpisodeKind::Joins => Some((0, placed.left)),
        EpisodeKind::Removed => Some((placed.left, width)),
        _ => None,
    };
    let mut holes: Vec<(i64, i64)> = on_line.iter().filter_map(hole).chain([(width, width)]).collect();
    holes.sort_unstable();
    let (mut x, mut parts) = (0, Vec::new());
    for (from, to) in holes {
        parts.extend((x < from).then(|| line((x, y), (from, y), if has_log { 2 } else { 1 }, STRONG)));
        x = x.max(to);
    }
    parts
}

/// An episode that can be clicked, with its words as a tooltip.
fn group(placed: Placed<'_>, y: i64, width: i64, mut children: Vec<SvgNode>) -> SvgNode {
    let length = (placed.far - placed.left).max(ROW);
    let x = ((placed.left + placed.far - length) / 2).clamp(0, (width - length).max(0));
    let target = node("rect", &[("x", x), ("y", y - ROW / 2), ("width", length), ("height", ROW), ("rx", 6)]);
    children.insert(0, SvgNode { tag: "title", text: placed.episode.text.clone(), ..SvgNode::default() });
    children.push(target.with("fill", "none").with("class", "target"));
    SvgNode { children, episode: Some(placed.number), ..node("g", &[]) }
}

/// The longest of some labels that fits.
fn fitting(labels: &[String], max_width: i64) -> Option<String> {
    labels.iter().find(|label| width_of(label) + 10 <= max_width).cloned()
}

/// Where a label is centered without leaving the picture. Wide or bold letters need more than its usual width.
fn centered_within(x: i64, label: &str, width: i64) -> i64 {
    let half = width_of(label) * 6 / 10;
    x.clamp(half, (width - half).max(half))
}

fn on_the_line(placed: Placed<'_>, y: i64, width: i64, names_stops: bool) -> SvgNode {
    let Placed { left, right, far, .. } = placed;
    let marker = |path: &str, paint| {
        node("path", &[("stroke-width", 2)])
            .with("d", format!("M{left} {y}{path}"))
            .with("stroke-linecap", "round")
            .paint("stroke", paint)
    };
    let named =
        |text: &str, paint| text_node((centered_within(left, text, width), y - 13), text, paint).centered();
    let children = match placed.episode.kind {
        EpisodeKind::Leads(term) | EpisodeKind::HadLed(term) => {
            let bar =
                |to: i64| rect((left, y - 10), ((to - left).max(3), 20), paint_of(term)).with("rx", "4");
            let labels = [
                term.map_or("leader".to_owned(), |term| format!("leader, term {term}")),
                "leader".to_owned(),
                "★".to_owned(),
            ];
            let is_solid = fitting(&labels, right - left).is_some();
            let label = fitting(&labels, if is_solid { right } else { far } - left);
            let label = label.map(|label| {
                text_node(
                    (if is_solid { left } else { right } + 6, y + 4),
                    label,
                    if is_solid { paint_on(term) } else { INK },
                )
            });
            let label = label.filter(|label| is_solid || right + width_of(&label.text) < far);
            let under = rect((left, y - 10), (far - left, 20), PANEL).with("rx", "4");
            [under, bar(far).with("fill-opacity", ".35")]
                .into_iter()
                .chain((left < right || left == far).then(|| bar(right)))
                .chain(label)
                .collect()
        }
        kind @ (EpisodeKind::Stopped | EpisodeKind::StandsStill) => {
            let (label, dashes) =
                if kind == EpisodeKind::Stopped { ("stopped", "2 5") } else { ("frozen", "9 4") };
            let label = fitting(&[label.to_owned()], far - left)
                .filter(|_| names_stops)
                .map(|label| text_node(((left + far) / 2, y - 8), label, INK).centered());
            let dashed =
                |from, to, paint| line((from, y), (to, y), 2, paint).with("stroke-dasharray", dashes);
            [line((left, y - 6), (left, y + 6), 2, INK), dashed(left, right, INK), dashed(right, far, STRONG)]
                .into_iter()
                .chain(label)
                .collect()
        }
        EpisodeKind::Loses => vec![marker("m-4-4l8 8m0-8l-8 8", BAD)],
        EpisodeKind::Asks => vec![
            node("circle", &[("cx", left), ("cy", y), ("r", 4), ("stroke-width", 2)])
                .paint("stroke", BAD)
                .paint("fill", PANEL),
        ],
        EpisodeKind::Restarts => {
            vec![marker("m0-5l8 5l-8 5z", INK).with("stroke-linejoin", "round").paint("fill", INK)]
        }
        EpisodeKind::LostData => {
            let diamonds = format!("m0-7l7 7l-7 7l-7-7zM{right} {y}m0-7l7 7l-7 7l-7-7z");
            vec![marker(&diamonds, BAD).paint("fill", BAD), named("no data", BAD)]
        }
        EpisodeKind::Joins => vec![marker("m0-7v14", INK), named("added", INK)],
        _ => vec![marker("m0-7v14", INK), named("removed", INK)],
    };
    group(placed, y, width, children)
}

fn band(placed: Placed<'_>, y: i64, (x, label): (i64, String), width: i64) -> SvgNode {
    let bar = |to: i64| rect((placed.left, y - 10), ((to - placed.left).max(3), 4), BAD).with("rx", "2");
    let children = vec![
        bar(placed.far).with("fill-opacity", ".3"),
        bar(placed.right),
        text_node(((x - 6).max(0), y + 8), label, BAD),
    ];
    group(placed, y, width, children)
}

/// A time without a leader, behind all lanes. `free` is where the label before it ends.
fn gap(placed: Placed<'_>, height: i64, width: i64, free: &mut i64) -> SvgNode {
    let is_sure = placed.episode.kind == EpisodeKind::NoLeader;
    let label = if is_sure { "no leader" } else { "no leader in the logs" };
    let (x, half) = (centered_within((placed.left + placed.right) / 2, label, width), width_of(label) / 2);
    let shade = rect((placed.left, ROW - 4), ((placed.right - placed.left).max(2), height - ROW + 4), BAD);
    let mut children = vec![shade.with("fill-opacity", if is_sure { ".13" } else { ".06" })];
    if *free <= x - half {
        children.push(text_node((x, 14), label, BAD).centered().with("font-weight", "600"));
        *free = x + half;
    }
    group(placed, ROW / 2, width, children)
}

fn axis(incident: &Incident, window: Window, width: i64, y: i64) -> Vec<SvgNode> {
    let clock = incident.clock;
    let min_step = (window.to - window.from) * 84 / width.max(1);
    let usual = [
        SECOND,
        2 * SECOND,
        5 * SECOND,
        10 * SECOND,
        15 * SECOND,
        30 * SECOND,
        MINUTE,
        2 * MINUTE,
        5 * MINUTE,
        10 * MINUTE,
        30 * MINUTE,
        HOUR,
        3 * HOUR,
        6 * HOUR,
        12 * HOUR,
    ];
    let step: Millis = usual.into_iter().find(|step| min_step <= *step).unwrap_or((min_step / DAY + 1) * DAY);
    let first = window.from + (-clock.local(window.from)).rem_euclid(step);
    let tick = |at: Millis| {
        let x = window.x_of(at, width);
        let label = if clock.local(at).rem_euclid(DAY) == 0 { clock.date(at) } else { clock.time(at) };
        let fits = (width_of(&label) / 2..=width - width_of(&label) / 2).contains(&x);
        [line((x, ROW - 4), (x, y + 4), 1, LINE)]
            .into_iter()
            .chain(fits.then(|| text_node((x, y + 19), label, SOFT).centered()))
    };
    std::iter::successors(Some(first), |at| Some(at + step))
        .take_while(|at| *at <= window.to)
        .flat_map(tick)
        .collect()
}
