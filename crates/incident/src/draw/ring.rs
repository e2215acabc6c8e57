//! The cluster at one moment: only what the logs tell.

use super::{
    BAD, INK, LINE, PANEL, SOFT, STRONG, SvgNode, line, node, paint_of, paint_on, picture, text_node,
};
use crate::model::{Episode, EpisodeKind, Incident};
use crate::time::{Millis, SECOND};

const SIZE: (i64, i64) = (320, 290);
const RADIUS: i64 = 86;

fn current(incident: &Incident, at: Millis) -> impl Iterator<Item = &Episode> {
    incident.episodes.iter().take_while(move |episode| episode.from <= at).filter(
        move |episode| match episode.kind {
            EpisodeKind::Loses | EpisodeKind::Asks | EpisodeKind::Restarts | EpisodeKind::LostData => {
                at <= episode.to + SECOND
            }
            EpisodeKind::Removed => true,
            _ => at == episode.from || at < episode.perhaps_to,
        },
    )
}

/// The most important thing about a server at a moment, and the words for it.
fn condition(incident: &Incident, server: usize, at: Millis) -> Option<(EpisodeKind, String)> {
    let rank = |episode: &Episode| {
        let perhaps = if at <= episode.to { "" } else { "probably " };
        Some(match episode.kind {
            EpisodeKind::Removed => (0, "removed".to_owned()),
            EpisodeKind::LostData => (1, "no data".to_owned()),
            _ if episode.is_only_unreachable() => (2, "unreachable".to_owned()),
            EpisodeKind::Stopped => (2, format!("{perhaps}stopped")),
            EpisodeKind::StandsStill => (3, "frozen".to_owned()),
            EpisodeKind::Leads(_) | EpisodeKind::HadLed(_) => (4, format!("{perhaps}leader")),
            EpisodeKind::Loses | EpisodeKind::Asks => (5, "asks for votes".to_owned()),
            EpisodeKind::Restarts => (6, "starts".to_owned()),
            EpisodeKind::SlowDisk => (7, "slow disk".to_owned()),
            EpisodeKind::Cause(label) => (8, label.to_owned()),
            _ => return None,
        })
    };
    let own = current(incident, at).filter(|episode| episode.server == Some(server));
    let is_later = |episode: &Episode| {
        (episode.kind, episode.server) == (EpisodeKind::Joins, Some(server)) && at < episode.from
    };
    let best =
        own.filter_map(|episode| Some((rank(episode)?, episode.kind))).min_by_key(|((rank, _), _)| *rank);
    let early =
        incident.episodes.iter().any(is_later).then(|| (EpisodeKind::Joins, "no member yet".to_owned()));
    early.or(best.map(|((_, label), kind)| (kind, label)))
}

fn lost_contacts(incident: &Incident, at: Millis) -> impl Iterator<Item = (usize, usize)> {
    current(incident, at).filter_map(|episode| {
        if let EpisodeKind::NoContact(other) = episode.kind { Some((episode.server?, other)) } else { None }
    })
}

fn gap(incident: &Incident, at: Millis) -> Option<&'static str> {
    current(incident, at).find_map(|episode| match episode.kind {
        EpisodeKind::NoLeader => Some("no leader"),
        EpisodeKind::NoLeaderSeen => Some("no leader seen"),
        _ => None,
    })
}

pub(super) fn in_words(incident: &Incident, at: Millis) -> String {
    let name = |server: usize| &incident.members[server].name;
    let servers = (0..incident.members.len())
        .filter_map(|server| Some(format!("{}: {}", name(server), condition(incident, server, at)?.1)));
    let links = lost_contacts(incident, at)
        .map(|(one, two)| format!("{} has no contact with {}", name(one), name(two)));
    let all: Vec<String> = [incident.clock.exact(at)]
        .into_iter()
        .chain(gap(incident, at).map(str::to_owned))
        .chain(servers)
        .chain(links)
        .collect();
    all.join("; ")
}

/// The sine of an angle in degrees, in thousandths, by Bhaskara's formula.
fn sine(degrees: i64) -> i64 {
    let half = degrees.rem_euclid(180);
    let value = 4_000 * half * (180 - half) / (40_500 - half * (180 - half));
    if degrees.rem_euclid(360) < 180 { value } else { -value }
}

pub(super) fn ring(incident: &Incident, at: Millis) -> SvgNode {
    let number = incident.members.len();
    let center = (SIZE.0 / 2, SIZE.1 / 2 + 4);
    let position = |server: usize| {
        let degrees = (360 * server / number) as i64;
        (center.0 + RADIUS * sine(degrees) / 1000, center.1 - RADIUS * sine(degrees + 90) / 1000)
    };
    let silent: Vec<(usize, usize)> = lost_contacts(incident, at).collect();
    let mut all = Vec::new();
    for (one, two) in (0..number).flat_map(|one| (0..one).map(move |two| (one, two))) {
        let is_silent = silent.contains(&(one, two)) || silent.contains(&(two, one));
        all.push(if is_silent {
            line(position(one), position(two), 2, BAD).with("stroke-dasharray", "3 6")
        } else {
            line(position(one), position(two), 1, LINE)
        });
    }
    all.extend(
        gap(incident, at)
            .map(|gap| text_node((center.0, center.1 + 4), gap, BAD).centered().with("font-weight", "600")),
    );
    for (server, member) in incident.members.iter().enumerate() {
        let ((x, y), condition) = (position(server), condition(incident, server, at));
        let circle = node("circle", &[("cx", x), ("cy", y), ("r", 22), ("stroke-width", 2)]);
        let inside =
            |text: String, paint| text_node((x, y + 5), text, paint).centered().with("font-weight", "600");
        match condition.as_ref().map(|(kind, _)| *kind) {
            Some(EpisodeKind::Leads(term) | EpisodeKind::HadLed(term)) => {
                all.push(circle.paint("fill", paint_of(term)).paint("stroke", INK));
                all.extend(
                    term.filter(|term| *term < 10_000)
                        .map(|number| inside(number.to_string(), paint_on(term))),
                );
            }
            Some(
                EpisodeKind::Stopped | EpisodeKind::Removed | EpisodeKind::Joins | EpisodeKind::StandsStill,
            ) => {
                all.push(circle.paint("fill", PANEL).paint("stroke", STRONG).with("stroke-dasharray", "2 5"));
            }
            Some(EpisodeKind::Loses | EpisodeKind::Asks | EpisodeKind::LostData | EpisodeKind::SlowDisk) => {
                all.push(circle.paint("fill", PANEL).paint("stroke", BAD))
            }
            _ => all
                .push(circle.paint("fill", PANEL).paint("stroke", if member.has_log { INK } else { STRONG })),
        }
        // Labels stand outside the ring. Long names often differ only at their end.
        let top = if y < center.1 { y - 48 } else { y + 40 };
        let chars: Vec<char> = member.name.chars().collect();
        let name: String = if chars.len() <= 14 {
            member.name.clone()
        } else {
            ['…'].iter().chain(&chars[chars.len() - 13..]).collect()
        };
        let x = x + (x - center.0) / 6;
        all.push(
            text_node((x, if condition.is_none() && y < center.1 { top + 18 } else { top }), name, INK)
                .centered()
                .with("font-weight", "600"),
        );
        all.extend(condition.map(|(_, text)| text_node((x, top + 18), text, SOFT).centered()));
    }
    // The page shows it a little smaller.
    picture(SIZE, vec![SvgNode { children: all, ..node("g", &[("font-size", 15)]) }])
}
