//! Draws a server with its name, its term and its role. The term is shown both as a number and as a color.

use player::knowledge::Peer;
use player::servers::membership_for;
use raft::Term;
use sim::Status;

use super::description::{self, Standing};
use super::{labels, news, plain};
use crate::features::look;
use crate::features::prelude::*;
use crate::features::shared::classes::term_class;
use crate::ui::spoken;

use crate::features::stage::geometry::{BASELINE, Layout, Space, fitted_line, usual_width};
use crate::features::stage::inputs::{Contents, StageInputs, press_handlers};
use crate::ui::point::{Vector, px, translate};

/// Everything that is needed to draw a server, except its animated parts.
#[derive(Clone, PartialEq)]
pub(crate) struct ServerView {
    pub(crate) id: ServerId,
    pub(crate) status: Status,
    pub(crate) term: Term,
    is_selected: bool,
    /// A description for screen readers.
    pub(crate) label: AttrValue,
    class: Classes,
    position: Vector,
    seat: usize,
    drawing: Html,
}

/// Draws all servers. The labels that show a server's values or an unusual condition get their positions before the role labels do, because
/// they stay visible when the role changes.
pub(crate) fn views(space: &mut Space, named: ServerSet, inputs: StageInputs<'_>) -> Vec<ServerView> {
    let hosts = inputs.run.world().hosts();
    let labels: Vec<_> = hosts.iter().map(|host| labels::lasting(host, space, inputs)).collect();
    hosts.iter().zip(labels).map(|(host, label)| view(host, label, space, named, inputs)).collect()
}

/// Draws a server. `lasting` is the label that shows the server's values or an unusual condition, if there was room for that label.
pub(crate) fn view(
    host: &Host,
    lasting: Option<Html>,
    space: &mut Space,
    named: ServerSet,
    inputs: StageInputs<'_>,
) -> ServerView {
    let (world, layout) = (inputs.run.world(), space.layout);
    let (id, status, term, position) = (host.id(), host.status(), host.term(), layout.position(host.id()));
    if inputs.viewpoint.alone.is_some_and(|you| you != id) {
        return unknown(id, layout);
    }
    let knowledge =
        inputs.limited_sight().map(|sight| &sight.knowledge).filter(|knowledge| knowledge.server != id);
    if let Some(knowledge) = knowledge
        && let Some(peer) = knowledge.peer(id)
    {
        return heard(peer, knowledge.server, layout);
    }
    let is_silent = knowledge.is_some_and(|knowledge| knowledge.silent.contains(id))
        && !inputs.player.shows_decision()
        && !inputs.is_figure_step;
    let membership = membership_for(host, world);
    let is_selected = inputs.marked.selection == Some(Selected::Server(id));
    let is_you = inputs.player.you() == Some(id) && !inputs.is_figure_step;
    let is_viewer =
        inputs.is_figure_step && inputs.viewpoint.sight.is_some_and(|sight| sight.knowledge.server == id);
    let is_outside = !membership.all().contains(id);
    let class = classes!(
        "server",
        status.name(),
        term_class(term),
        is_selected.then_some("selected"),
        inputs.has_chosen(id).then_some("chosen"),
        inputs.marked.highlight.servers.contains(id).then_some("lit"),
        inputs.marked.changed.is_some_and(|changed| changed.server(host)).then_some("changed"),
        is_you.then_some("you"),
        host.is_paused().then_some("paused"),
        is_outside.then_some("outside"),
        knowledge.map(|_| "unheard"),
    );
    let (standing, radii) = (Standing::of(host, world), layout.shape.radii());
    let mut words = Words::of(host, standing, lasting.is_some() || labels::has_disks(layout), layout, inputs);
    let is_spare = standing == Standing::NoMember && term == Term::ZERO;
    // The label *not a member* is based on the leader's configuration, which other servers may not share. So the label would mislead while
    // a question is open, or next to a label in which the lesson's author says what another server believes.
    let hides_removal = || {
        !named.contains(id) || inputs.player.waits_for_answer() || !inputs.player.named().callouts.is_empty()
    };
    let is_bystander = standing == Standing::NoMember && inputs.is_read() && hides_removal();
    let belief = belief_about(host, inputs).filter(|_| knowledge.is_none());
    let tag = if is_viewer {
        labels::tag(host, tr!("its view"), space)
    } else if let Some(belief) = &belief {
        labels::tag(host, belief.clone(), space)
    } else if is_spare || is_silent || is_bystander {
        None
    } else {
        let role = role_on_tag(standing, words.role.is_some(), inputs);
        role.and_then(|words| labels::tag(host, words, space))
    };
    if is_silent {
        words.fact = Some(tr!("silent"));
    } else if is_you && layout.lines() >= 3 {
        words.role = Some(tr!("You"));
    } else if is_you {
        words.fact = Some(tr!("You"));
    } else if is_spare {
        words.role = None;
        words.fact = Some(tr!("spare"));
    }
    let evidence = labels::evidence(host, space, inputs);
    let is_learner = !is_outside && !membership.is_voter(id);
    let drawing = html! {
        <>
            <circle class="halo" r={px(radii.halo)} />
            { body(radii.body, is_learner, host.is_paused() || knowledge.is_some()) }
            { words.draw(layout) }
            { lasting }
            { tag }
            { evidence }
        </>
    };
    let mut label = description::label(host, standing, inputs);
    label.extend(knowledge.map(|knowledge| tr!(", unknown to {}", knowledge.server)));
    label.extend(belief.map(|belief| translated(", ").to_owned() + &belief));
    label.extend(news::in_words(host, inputs).map(|news| translated(", ").to_owned() + &news));
    let label = label.into();
    ServerView { id, status, term, is_selected, label, class, position, seat: layout.seat(id), drawing }
}

/// What the server whose card is open believes about `host`, if that differs from what the picture shows.
fn belief_about(host: &Host, inputs: StageInputs<'_>) -> Option<String> {
    let knowledge = &inputs.viewpoint.sight.filter(|_| !inputs.player.shows_decision())?.knowledge;
    let believer = knowledge.server;
    match knowledge.peer(host.id()) {
        Some(Peer { role: Some(Status::Leader), .. }) if host.status() != Status::Leader => {
            Some(tr!("{believer} thinks {} leads", host.id()))
        }
        None if knowledge.silent.contains(host.id()) => {
            Some(tr!("{believer} hasn't heard from {}", host.id()))
        }
        _ => None,
    }
}

/// Draws a server whose state is hidden from the reader, so that only its name is shown.
fn unknown(id: ServerId, layout: Layout) -> ServerView {
    let words = Words { name: id.to_string(), role: None, fact: Some("?".to_owned()) };
    sketch(Peer { id, term: Term::ZERO, role: None }, words, tr!("{id}, state unknown to you"), layout)
}

/// Draws a server with the term and role that `listener` last heard from it.
fn heard(peer: Peer, listener: ServerId, layout: Layout) -> ServerView {
    let Peer { id, term, role } = peer;
    let name = if role == Some(Status::Leader) {
        format!("{} {id}", text::sign(Status::Leader))
    } else {
        id.to_string()
    };
    let role_name = role.map(|role| translated(role.name()).to_owned());
    let has_line = role != Some(Status::Follower) && layout.lines() >= 3;
    let words = Words { name, role: role_name.clone().filter(|_| has_line), fact: Some(tr!("term {term}")) };
    let label: Vec<String> = [id.to_string()]
        .into_iter()
        .chain(role_name)
        .chain([tr!("term {term}"), tr!("as {listener} last heard")])
        .collect();
    sketch(peer, words, label.join(translated(", ")), layout)
}

/// Draws a server from the given term, role and text, without reading its actual state.
fn sketch(Peer { id, term, role }: Peer, words: Words, label: String, layout: Layout) -> ServerView {
    let status = role.unwrap_or(Status::Follower);
    let radii = layout.shape.radii();
    ServerView {
        id,
        status,
        term,
        is_selected: false,
        label: label.into(),
        class: classes!("server", status.name(), term_class(term)),
        position: layout.position(id),
        seat: layout.seat(id),
        drawing: html! { <><circle class="halo" r={px(radii.halo)} />{ body(radii.body, false, false) }{ words.draw(layout) }</> },
    }
}

/// The text of the role label next to a server, if it needs one. Followers need none because they are the usual case, and leaders and
/// crashed servers can be marked with a symbol instead.
fn role_on_tag(standing: Standing, is_inside: bool, inputs: StageInputs<'_>) -> Option<String> {
    match standing {
        _ if is_inside => None,
        // The vote counter already shows that the server is a candidate.
        Standing::Usual(Status::Candidate) | Standing::PreCandidate if inputs.symbols.has_counts => None,
        Standing::Usual(Status::Candidate) if inputs.is_plain() => Some(tr!("wants votes")),
        Standing::Usual(Status::Leader | Status::Follower | Status::Crashed)
        | Standing::DiskEmpty
        | Standing::TornWrite => None,
        _ => Some(standing.words()),
    }
}

/// The lines of text inside a server's circle.
struct Words {
    name: String,
    role: Option<String>,
    /// The line that shows the server's term. For beginners, it shows a stored value instead.
    fact: Option<String>,
}

impl Words {
    fn of(
        host: &Host,
        standing: Standing,
        has_cells: bool,
        layout: Layout,
        inputs: StageInputs<'_>,
    ) -> Words {
        /// The maximum width of a line, in server radii.
        const MAX_WIDTH: f64 = 1.95;
        let (id, status, term) = (host.id(), host.status(), host.term());
        let fits =
            |words: &String| usual_width(words, layout.font_size) <= MAX_WIDTH * layout.shape.radii().body;
        let fact = match inputs.symbols.contents {
            Contents::Term => Some(if term.0 < 100 { tr!("term {term}") } else { format!("t{term}") }),
            Contents::Cells if has_cells => None,
            Contents::Cells => plain::inside(host, inputs),
            Contents::SafeValue => {
                plain::saved_value(inputs.run, host).map(|(key, value)| format!("{key}={value}"))
            }
        };
        let is_special = standing != Standing::Usual(status) && status != Status::Crashed;
        let name_of_role =
            || if is_special { standing.words() } else { translated(status.name()).to_owned() };
        let has_role = match status {
            _ if is_special => true,
            Status::Follower => false,
            Status::Candidate => !inputs.is_plain(),
            // A single server has no others to lead.
            Status::Leader => !inputs.is_plain() || 1 < inputs.run.world().hosts().len(),
            Status::Crashed => true,
        };
        let has_line = 2 + usize::from(fact.is_some()) <= layout.lines();
        let role = (has_role && has_line).then(name_of_role).filter(fits);
        let signed = match status {
            Status::Leader if has_role => Some(format!("{} {id}", text::sign(status))),
            Status::Crashed if role.is_none() => Some(format!("{id} {}", text::sign(status))),
            _ => None,
        };

        Words { name: signed.filter(fits).unwrap_or_else(|| id.to_string()), role, fact }
    }

    fn draw(self, layout: Layout) -> Html {
        const NAME_SIZE: f64 = 20.0;
        /// The height of a line of text, in em.
        const LINE_HEIGHT: f64 = 1.1;
        const MARGIN: f64 = 2.0;
        let (em, radius) = (layout.font_size, layout.shape.radii().body);
        let mut lines = vec![("name", self.name, NAME_SIZE.max(em))];
        for (class, words) in [("status", self.role), ("term", self.fact)] {
            if let Some(words) = words
                && lines.len() < layout.lines()
            {
                lines.push((class, words, em));
            }
        }
        let mut top = -lines.iter().map(|(.., size)| LINE_HEIGHT * size).sum::<f64>() / 2.0;
        let line = |(class, words, size): (&'static str, String, f64)| {
            let middle = top + LINE_HEIGHT * size / 2.0;
            top += LINE_HEIGHT * size;
            let outer = middle.abs() + BASELINE * size;
            let half_chord = (radius * radius - outer * outer).sqrt().max(radius / 2.0);
            fitted_line(class, words, middle, size, 2.0 * (half_chord - MARGIN))
        };
        lines.into_iter().map(line).collect()
    }
}

/// Draws a server as a button that reacts to clicks and keys.
pub(crate) fn draw_server((view, on): &(ServerView, Callback<Command>)) -> Html {
    let onclick = click(look::Command::Tap(view.id), on);
    let oncontextmenu = onclick.reform(|event: MouseEvent| {
        event.prevent_default();
        event
    });
    let (_, onkeydown) = press_handlers(on, look::Command::OpenMenu(view.id).into(), view.is_selected);
    html! {
        <g class={view.class.clone()} transform={translate(view.position)} tabindex="0"
            role="button" aria-label={spoken(&view.label)} aria-pressed={view.is_selected.to_string()}
            data-server={view.id.number().to_string()} data-seat={view.seat.to_string()} data-role={view.status.name()}
            data-term={view.term.to_string()} {onclick} {oncontextmenu} {onkeydown}>
            { view.drawing.clone() }
            </g>
    }
}

/// Draws a voter as a circle and a learner as a square. A server that is paused, or unknown to the selected server, is hatched.
fn body(radius: f64, is_learner: bool, is_hatched: bool) -> Html {
    /// A square whose side is this fraction of the circle's diameter looks as large as the circle.
    const SQUARE: f64 = 0.86;
    let half = radius * SQUARE;
    let shape = |class: &'static str, fill: Option<&'static str>| match is_learner {
        true => html! {
            <rect {class} {fill} x={px(-half)} y={px(-half)} width={px(2.0 * half)} height={px(2.0 * half)} rx="7" />
        },
        false => html! { <circle {class} {fill} r={px(radius)} /> },
    };
    html! {
        <>
            { shape("body", None) }
            if is_hatched { { shape("hatch", Some("url(#hatch)")) }
            }
        </>
    }
}
