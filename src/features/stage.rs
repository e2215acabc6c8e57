//! The picture of the cluster: clients, servers, links and messages, with tools for partitions and links.
//!
//! `picture` composes the stage from `inputs`, which decide what this visitor sees. `geometry` says where things stand, and
//! `servers`, `clients`, `messages` and `network` draw them. Only Figure 4 and incidents draw servers in their own way.
//!
//! `geometry` fits a ring or a row into the room that is left, `focus` chooses the labels that belong to the sentence above the
//! picture, and `label` gives the first few of them a free place in the `Space`.

mod beside;
mod clients;
mod command;
mod facts;
mod focus;
mod geometry;
mod inputs;
mod label;
mod legend;
mod marks;
mod messages;
mod needs;
mod network;
mod picture;
mod planned;
mod servers;
mod shop;
pub(crate) mod still;

use player::Dropped;
use sim::BranchId;

use crate::features::prelude::*;

use crate::ui::point::vector;
use messages::traffic::Traffic;

pub(crate) use beside::{beside, name_of_shown};
pub(crate) use clients::{announce_people, people, requests_card};
pub use command::Command;
pub(crate) use focus::{link_episodes, link_sight};
#[cfg(not(target_arch = "wasm32"))]
pub(crate) use geometry::height_of_rows;
pub(crate) use legend::symbols;
pub(crate) use network::bar::toolbar;
pub(crate) use picture::{PANE, link_pad};
pub(crate) use planned::include;
pub(crate) use servers::menu::{beside_server, places_in_row};
pub(crate) use servers::{plain, timers};

/// Lets the picture follow the steps of a scenario.
pub(crate) fn link_steps() {
    focus::link_sentences();
    picture::link_planned();
}

/// The state of the stage: the tool, the chosen link and the recent traffic.
#[derive(Default)]
pub struct State {
    /// The selected tool.
    pub(super) tool: Option<Tool>,
    /// The chosen link, with the lower number first.
    pub(super) link: Option<(ServerId, ServerId)>,
    /// While the card of *You* is open, the request from before.
    composing: Option<String>,
    traffic: Traffic,
    /// The size in pixels that the picture is laid out for.
    size: Option<(u32, u32)>,
    /// Whether the style sheet has put each server at the head of its log.
    is_in_rows: bool,
    /// The scene of the prerendered picture and whether it is presented, while `size` is its size and the browser is yet to measure.
    prerendered: Option<(Scene, bool)>,
    /// The real size. It is larger than `size` while the picture keeps the shape of the first one.
    measured: Option<(u32, u32)>,
    /// How many pixels at its left the inspector covers, while that is open.
    covered: u32,
    /// The sides of a split, as they were when no card was open.
    seated_by: Vec<ServerSet>,
    /// Whether seats have changed since the room for the servers has.
    glides: bool,
    /// The message that the visitor dropped last, and on which branch.
    dropped: Option<(Dropped, BranchId)>,
}

/// The selected tool. Without one, a click on a server opens its card.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Tool {
    /// Clicks select the servers of one side of a partition.
    Partition(ServerSet),
    /// A line cuts the links that it crosses. Selecting two servers cuts the link between them.
    Cut(Option<ServerId>),
}

impl Feature for State {
    fn begin_run(&mut self) {
        (self.tool, self.link, self.dropped, self.traffic) = Default::default();
        self.glides = false;
    }

    fn on_event(&mut self, event: &PlayerEvent, player: &mut Player, _: &mut Screen) {
        match event {
            PlayerEvent::Dropped(dropped) => self.dropped = Some((dropped.clone(), player.run.branch().id())),
            PlayerEvent::Selected | PlayerEvent::RunBegan => _ = self.close_requests(player),
            _ => {}
        }
    }

    fn sync(&mut self, player: &mut Player, screen: &mut Screen) {
        if screen.has_inspector(player) {
            self.glides = false;
            return;
        }
        let sides = player::servers::sides(player.world());
        if sides != self.seated_by
            && let Some((width, height)) = self.measured
        {
            let usual = geometry::Needs::of(player::servers::all_servers(player.world()))
                .fit(vector(width.into(), height.into()));
            self.glides = usual.seated_by(&sides) != usual.seated_by(&self.seated_by);
        }
        self.seated_by = sides;
    }

    fn on_step(&mut self, run: &Experiment) {
        self.traffic.record(run.happened());
    }

    fn tick(&mut self, _: u64, player: &mut Player, _: &mut Screen) {
        self.traffic.now = player.world().now();
    }
}

impl State {
    /// Closes the card of *You*, and returns whether it was open. Without its field in sight, *Send* has to be a plain write.
    fn close_requests(&mut self, player: &mut Player) -> bool {
        let Some(before) = self.composing.take() else { return false };
        if !matches!(player.request.operation(), Ok(sim::Operation::Set { .. })) {
            player.request.text = before;
        }
        true
    }

    /// The message that the visitor dropped last, if that was on this branch and before now.
    fn dropped(&self, run: &Experiment) -> Option<&Dropped> {
        let (dropped, branch) = self.dropped.as_ref()?;
        let is_here = *branch == run.branch().id()
            && dropped.at <= run.world().now()
            && run.world().flight(dropped.id).is_none();
        is_here.then_some(dropped)
    }
}
