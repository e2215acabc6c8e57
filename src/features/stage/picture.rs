//! Composes the picture of the cluster (the stage) from the clients, the servers, and the messages between them.

use player::Named;
use player::sight::Sight;

use super::clients;
use super::focus::StageFocus;
use super::geometry::{Layout, Shape, Space, rectangle};
use super::inputs::{MotionStyle, StageInputs};
use super::label::{self, Placed, Reliance, Tone};
use super::marks::{self, DrawnMarks};
use super::messages::arrow::arrow;
use super::messages::causes;
use super::messages::flights::{self, Placement};
use super::messages::losses::{self, LossView};
use super::messages::message::{Look, MessageView, draw_message};
use super::needs::needs;
use super::network::links::{self, LinksView};
use super::network::pad::Pad;
use super::network::{islands, sides};
use super::planned;
use super::servers::offers::{self, Offer};
use super::servers::server::{self, ServerView};
use super::servers::timers;
use crate::features::look;
use crate::features::prelude::*;
use crate::features::shared::classes::term_class;
use crate::features::shared::pane::{Backdrop, Drawing};
use crate::features::shared::plan::StagePlan;
use crate::features::shared::timer_arc::{Left, Remaining, arc, lease};
use crate::ui::point::{Rect, Vector, px, translate, vector};
use crate::ui::{keyed, memo, moving, use_size};

/// The elements of the picture that change only when an event happens, rather than in every animation frame.
#[derive(Clone, PartialEq)]
pub(crate) struct Background {
    layout: Layout,
    /// The outlines of groups, and the sides of a partition.
    islands: Html,
    hides_idle_links: bool,
    links: LinksView,
    servers: Vec<ServerView>,
    /// Whether the *Cut* tool is active, so that drawing a line cuts links.
    cuts: bool,
    /// Whether the menu of a server or a message is open. If so, a tap on the background closes it.
    has_menu: bool,
    glides: bool,
    /// The server from whose point of view the picture is drawn, if any.
    seen_by: Option<ServerId>,
    focus: StageFocus,
    placed: Placed,
    /// The clients, the notes on links, and the labels of a lesson step's annotations.
    notes: Html,
    /// The lines from clients to servers, and the arrows of links that are cut in one direction. In a lesson, this layer also has the
    /// drawing of the ticket shop and the panel that lists durations and options.
    wires: Html,
    offers: Vec<Offer>,
    you: Option<clients::YouButton>,
    /// The space that the background leaves free for the messages.
    space: Space,
}

/// Most animation frames share the same background. Implementing `Eq` lets an [`Rc`] compare addresses first, and skip comparing the
/// contents.
impl Eq for Background {}

/// Everything that is needed to draw the cluster in one animation frame.
#[derive(Clone, PartialEq)]
pub(crate) struct PictureView {
    background: Rc<Background>,
    /// The remaining part of each server's election timeout.
    timers: Vec<(ServerId, Left)>,
    /// The remaining part of each leader's lease.
    leases: Vec<(ServerId, Left)>,
    /// The messages in flight, and where they are.
    messages: Vec<(MessageView, Placement)>,
    losses: Vec<LossView>,
    flows: String,
    is_moving: bool,
    /// Whether every message has an arrow, because the messages stand still and no link shows their way.
    has_arcs: bool,
    chain: Html,
}

impl PictureView {
    /// Removes what only makes sense in an animation: the gray dots that stand for unimportant messages, and the crosses that mark lost
    /// messages. The crosses are kept if a lesson describes the picture (`is_told`), because the lesson may refer to them.
    pub(super) fn without_noise(mut self, is_told: bool) -> PictureView {
        self.messages.retain(|(message, _)| message.look != Look::Quiet);
        if !is_told {
            self.losses.clear();
        }
        self
    }
}

/// The size that is assumed until the picture is measured. At this size, text is readable on a phone.
const UNMEASURED: (u32, u32) = (374, 300);

/// The maximum number of unimportant messages that are drawn as gray dots at a lesson's step. More dots would hide what the step is about,
/// so if there are more such messages, none of them is drawn.
const MAX_GRAY_DOTS: usize = 8;

/// A leader's lease is drawn as an arc, this far inside the leader's rim.
const LEASE_INSET: f64 = 3.0;

/// The layout for the picture's size. A scenario uses one layout for all its steps. In free play, the servers are reordered to match the
/// sides of a partition.
pub(super) fn layout(inputs: StageInputs<'_>) -> Layout {
    let (width, height) = inputs.room.size.unwrap_or(UNMEASURED);
    let pixels = vector(width.into(), height.into());
    if let Some((plan, code)) = inputs.room.plan.zip(planned_code()) {
        return (code.layout)(plan, inputs, pixels);
    }
    let sides = inputs
        .room
        .seated_by
        .map_or_else(|| player::servers::sides(inputs.run.world()), <[ServerSet]>::to_vec);
    needs(inputs).fit(pixels).seated_by(&sides)
}

/// The lazily loaded layout and drawing functions that only a scenario needs.
#[derive(Clone, Copy)]
struct PlannedCode {
    layout: fn(&StagePlan, StageInputs<'_>, Vector) -> Layout,
    scenery: fn(&mut Space, StageInputs<'_>) -> Html,
    marks: fn(&mut Space, StageInputs<'_>) -> DrawnMarks,
}

player::linked! {
    static PLANNED: PlannedCode = PlannedCode { layout: planned::layout, scenery: planned::scenery, marks: marks::draw };
    fn planned_code();
    /// Registers the lazily loaded functions for a scenario's picture. They compute the layout, and draw the ticket shop, the annotations
    /// and the panel that lists durations and options.
    pub(super) fn link_planned();
}

player::linked! {
    static PAD: fn(Layout, Callback<Command>) -> Html = |layout, on| html! { <Pad {layout} {on} /> };
    fn pad();
    /// Registers the lazily loaded code that lets the visitor cut links by drawing across them.
    pub(crate) fn link_pad();
}

pub(super) fn background(inputs: StageInputs<'_>) -> Rc<Background> {
    background_in(layout(inputs), StageFocus::of(inputs), inputs)
}

/// Like `background`, but the caller supplies the `layout`. The caller also supplies `focus`, which says which labels and messages to
/// emphasize.
pub(super) fn background_in(layout: Layout, focus: StageFocus, inputs: StageInputs<'_>) -> Rc<Background> {
    let sides = if inputs.viewpoint.alone.is_some() { Vec::new() } else { sides::groups(inputs.run.world()) };
    let (links, mut space) = (links::view(&sides, inputs), Space::new(layout));
    let scenery = inputs.room.plan.and(planned_code()).map(|code| (code.scenery)(&mut space, inputs));
    // Elements are placed in order of importance, because later elements are omitted when space runs out.
    let servers = server::views(&mut space, focus.named, inputs);
    let partition = islands::view(&sides, &mut space, inputs);
    let (ways, wires) = if inputs.viewpoint.sight.is_some() {
        Default::default()
    } else {
        clients::wires(&focus.labels, layout, inputs)
    };
    space.set_lines(ways.iter().flat_map(|way| way.points()).collect(), &partition.tears);
    let mut offers = offers::place(&mut space, inputs);
    offers.extend(partition.buttons);
    let you = clients::YouButton::of(layout, inputs);
    offers.extend(you.as_ref().and_then(|you| clients::ask_again(you, &mut space, inputs.player)));
    let (cuts, faults) = links::labels(&links, &mut space, inputs);
    // Keep all labels, including labels on arrows, off the zigzag line that marks a partition. If the sentence above the picture can't be
    // understood without the labels, let the labels cover that line instead.
    for corner in partition.tears.into_iter().filter(|_| focus.reliance == Reliance::None) {
        space.reserve(Rect::new(corner, vector(1.0, 1.0)));
    }
    let marks =
        inputs.room.plan.and(planned_code()).map(|code| (code.marks)(&mut space, inputs)).unwrap_or_default();
    let placed = label::place(&focus.labels, focus.reliance, marks.labels, &mut space);
    let figures = layout.clients.iter().map(|client| clients::figure(client, layout, inputs));
    Rc::new(Background {
        layout,
        islands: html! { <>{ partition.ground }{ marks.below }</> },
        hides_idle_links: marks.hides_idle_links,
        links,
        servers,
        focus,
        placed,
        notes: html! { <><g>{ faults }</g><g>{ for figures }</g>{ marks.above }</> },
        wires: html! { <>{ scenery.unwrap_or_default() }{ cuts }{ for wires }</> },
        offers,
        you,
        space,
        cuts: inputs.cuts(),
        glides: inputs.motion.style == MotionStyle::ServersGlide,
        has_menu: inputs.controls.has_menu,
        seen_by: inputs.limited_sight().map(|sight| sight.knowledge.server),
    })
}

/// Computes the moving parts of the picture, on top of an existing background.
pub(super) fn view(background: Rc<Background>, inputs: StageInputs<'_>) -> PictureView {
    let (world, layout, mut space) = (inputs.run.world(), background.layout, background.space.clone());
    let left = |(host, left): (&Host, Remaining)| (host.id(), left.on(host, world.now(), inputs.motion.pace));
    let leases = world.hosts().iter().filter_map(|host| Some((host, lease(world, host)?)));
    let mut messages =
        flights::place(&mut space, &background.placed.flights, &background.focus.messages, inputs);
    let is_quiet = |(message, _): &(MessageView, Placement)| message.look == Look::Quiet;
    // A dot that stands still is only recognized as a message if it lies on a line.
    let has_links = layout.shape.is_ring() && !background.hides_idle_links;
    if inputs.is_read()
        && (!has_links || messages.iter().filter(|message| is_quiet(message)).count() > MAX_GRAY_DOTS)
    {
        messages.retain(|message| !is_quiet(message));
    }
    PictureView {
        timers: timers::running(inputs)
            .filter(|(host, _)| inputs.shows_inside(host.id()))
            .map(left)
            .collect(),
        leases: leases.filter(|(host, _)| inputs.shows_inside(host.id())).map(left).collect(),
        messages,
        losses: losses::losses(inputs, &mut space),
        is_moving: inputs.player.is_playing(),
        has_arcs: !layout.shape.is_ring() && (inputs.is_arranged() || !inputs.player.is_moving()),
        flows: match inputs.motion.traffic {
            Some(traffic) if !inputs.is_plain() => traffic.flows(layout),
            _ => String::new(),
        },
        chain: causes::draw_chain(&inputs.marked.highlight.arrows, layout),
        background,
    }
}

/// Draws the picture of the cluster. `is_main` is false for the picture of another branch. The moving parts are rendered in every animation
/// frame, and the other parts only when they change.
pub(super) fn picture((view, is_main, on): &(PictureView, bool, Callback<Command>)) -> Html {
    let background = &view.background;
    let layout = background.layout;
    let is_main = *is_main;
    let is_column = layout.shape == Shape::Column;
    let timer = |&(id, left): &(ServerId, Left)| {
        let term =
            background.servers.iter().find(|server| server.id == id).map(|server| term_class(server.term));
        let class = classes!("deadline", term, (background.seen_by == Some(id)).then_some("own"));
        arc(class, layout.position(id), layout.shape.radii().timer, left, id.number())
    };
    let moved = |to: Vector| format!("translate({}px,{}px)", px(to.x), px(to.y));
    let lease = |&(id, left): &(ServerId, Left)| {
        arc(
            classes!("lease"),
            layout.position(id),
            layout.shape.radii().body - LEASE_INSET,
            left,
            id.number(),
        )
    };
    let arrow_of = |(message, _): &(MessageView, Placement)| {
        let packet = &message.flight.packet;
        let class = if message.look == Look::Quiet { Some("works") } else { message.kind.tone().class() };
        (view.has_arcs || message.plate().is_some())
            .then(|| arrow(class, layout.arrow(packet.from(), packet.to())))
    };
    let arrow_of_loss = |LossView { ends: [from, to], .. }: &LossView| {
        view.has_arcs.then(|| arrow(Tone::No.class(), layout.arrow(*from, *to)))
    };
    let message = |(message, at): &(MessageView, Placement)| {
        let drawing = memo(draw_message, (message.clone(), on.clone()));
        moving(message.id.0, translate(at.position), at.movement(|part| moved(at.way.at(part))), drawing)
    };
    // Messages are drawn in separate layers, so that dots pass underneath all labels.
    let messages = |has_look: fn(&Look) -> bool| {
        let chosen = view.messages.iter().filter(|(message, _)| has_look(&message.look));
        // While the picture is moving, hide the messages from screen readers. Elements that appear and disappear would make a screen reader
        // lose its position in the page.
        html! { <g aria-hidden={view.is_moving.then_some("true")}>{ for chosen.map(message) }</g> }
    };
    html! {
        <div class={classes!("picture", background.cuts.then_some("cutting"), background.seen_by.map(|_| "as-known"), is_column.then_some("in-rows"))}
            data-glides={background.glides.then_some("")}>
            if !background.links.everywhere.is_empty() {
                <p class="everywhere unseen">{ background.links.everywhere.clone() }</p>
            }
            <svg viewBox={layout.view.to_string()} preserveAspectRatio={is_column.then_some("xMinYMin")} font-size={px(layout.font_size)} role="group" aria-label={translated("Cluster")} aria-owns={is_main.then_some(LINKS)}>
                { memo(below, (background.clone(), is_main, on.clone())) }
                <path class="flow" d={view.flows.clone()} />
                <g>{ for view.messages.iter().filter_map(arrow_of).chain(view.losses.iter().filter_map(arrow_of_loss)) }</g>
                { messages(|look| *look == Look::Quiet) }
                { messages(|look| matches!(look, Look::Dot { .. })) }
                <g>{ for view.timers.iter().map(timer) }</g>
                { memo(servers, (background.clone(), on.clone())) }
                <g>{ for view.leases.iter().map(lease) }</g>
                { view.chain.clone() }
                { losses::draw_losses(&view.losses) }
                { messages(|look| matches!(look, Look::Label(_))) }
                { memo(above, (background.clone(), on.clone())) }
            </svg>
            if is_main {
                <SizeProbe on={on.clone()} probe={Probe::Ring} />
                <SizeProbe on={on.clone()} probe={Probe::Rows} />
            }
        </div>
    }
}

/// What an invisible probe element measures. The style sheet chooses the cluster's layout by displaying either the `Ring` probe or the
/// `Rows` probe.
#[derive(Clone, Copy, PartialEq)]
enum Probe {
    Ring,
    Rows,
}

#[derive(PartialEq, Properties)]
struct SizeProbeProps {
    on: Callback<Command>,
    probe: Probe,
}

#[component]
fn SizeProbe(props: &SizeProbeProps) -> Html {
    let node = use_node_ref();
    let (on, probe) = (props.on.clone(), props.probe);
    use_size(&node, move |width, height| {
        let command = match probe {
            Probe::Ring => super::Command::Resize(width, height),
            Probe::Rows => super::Command::ResizeRows(width, height),
        };
        on.emit(command.into());
    });
    let class = match probe {
        Probe::Ring => "size-probe",
        Probe::Rows => "rows-probe",
    };
    html! { <div {class} ref={node} /> }
}

/// The ID of the element that contains the links. The links are drawn underneath the servers, but screen readers read them after the
/// servers.
const LINKS: &str = "links";

/// Draws the layers underneath the messages: the sides of a partition, and the links. `is_main` is false for the picture of another branch.
fn below((background, is_main, on): &(Rc<Background>, bool, Callback<Command>)) -> Html {
    let layout = background.layout;
    html! {
        <g>
            <defs>
                <pattern id="hatch" width="7" height="7" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
                    <line class="hatch-line" y2="7" />
                </pattern>
            </defs>
            <g>{ background.islands.clone() }</g>
            <g id={is_main.then_some(LINKS)} class={classes!(background.focus.is_about_reach.then_some("about-reach"), background.hides_idle_links.then_some("behind-groups"))}>
                { memo(links::draw_links, (background.links.clone(), layout, on.clone())) }
            </g>
            // A click that closes a menu must not cut a link.
            if background.has_menu {
                <g class="backdrop" onclick={click(look::Command::Deselect, on)}>{ rectangle("hit", layout.view, 0.0) }</g>
            }
            <g>{ background.wires.clone() }</g>
            <g>{ for background.placed.lines.iter().cloned() }</g>
            { pad().filter(|_| background.cuts).map(|pad| pad(layout, on.clone())) }
        </g>
    }
}

fn servers((background, on): &(Rc<Background>, Callback<Command>)) -> Html {
    html! {
        <g>
            for server in background.servers.iter() {
                { keyed(u64::from(server.id.number()), server::draw_server, (server.clone(), on.clone())) }
            }
        </g>
    }
}

/// Draws the layers on top of the messages: labels, clients and buttons.
fn above((background, on): &(Rc<Background>, Callback<Command>)) -> Html {
    let layout = background.layout;
    html! {
        <g>
            { background.notes.clone() }
            <g>{ for background.placed.labels.iter().cloned() }</g>
            { background.you.as_ref().map(|you| you.draw(layout, on)) }
            <g>{ for background.offers.iter().map(|offer| offers::draw(offer, layout, on)) }</g>
        </g>
    }
}

/// The pane with the picture of the cluster. Its background is cached until an event happens, or a lease begins or ends.
pub(crate) const PANE: Pane = Pane::new(Follows::Events, |cx, _| {
    let background = background(StageInputs::of(&cx.for_feature()));
    Drawing::Moving(Box::new(StageBackdrop {
        background,
        of: depends_on(cx.player),
        sight: cx.player.inspection.sight.clone(),
    }))
});

struct StageBackdrop {
    background: Rc<Background>,
    of: (u64, ServerSet, Named),
    sight: Option<Rc<Sight>>,
}

/// The cache key of the background: the number of events, the leaders with a valid lease, and the servers, entries and keywords that the
/// current step mentions.
fn depends_on(player: &Player) -> (u64, ServerSet, Named) {
    let world = player.world();
    let holders = world.hosts().iter().filter(|host| lease(world, host).is_some());
    (world.events(), holders.map(Host::id).collect(), player.named())
}

impl Backdrop for StageBackdrop {
    fn fits(&self, cx: &ViewContext) -> bool {
        self.of == depends_on(cx.player)
            && self.sight.as_ref().map(Rc::as_ptr) == cx.player.inspection.sight.as_ref().map(Rc::as_ptr)
    }

    fn show(&self, cx: &ViewContext, on: &Callback<Command>) -> Html {
        memo(picture, (view(self.background.clone(), StageInputs::of(&cx.for_feature())), true, on.clone()))
    }
}

#[cfg(test)]
mod tests;
