//! The stage, which is the picture of the cluster: clients, servers, links and messages, with tools for partitions and links.
//!
//! `picture` composes the stage from `inputs`, which decide what this visitor sees. `geometry` computes the positions, and `servers`,
//! `clients`, `messages` and `network` draw the elements. Only the views of Figure 4 and of incidents have their own code for drawing
//! servers.
//!
//! `geometry` fits a ring or a row of servers into the available space. `focus` chooses the labels that illustrate the sentence above the
//! picture, and `label` places the first few of those labels in free space, which `Space` tracks.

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
pub(crate) use servers::row::places_in_row;
pub(crate) use servers::{plain, timers};

/// Registers the lazily loaded code that lays out and labels the steps of a scenario.
pub(crate) fn link_steps() {
    focus::link_sentences();
    picture::link_planned();
}

/// The state of the cluster's picture (the stage), including the selected tool, the selected link and the recent message traffic.
#[derive(Default)]
pub struct State {
    /// The selected tool.
    pub(super) tool: Option<Tool>,
    /// The selected link, as the servers at its two ends. The server with the lower number comes first.
    pub(super) link: Option<(ServerId, ServerId)>,
    /// `Some` while the request card of the client *You* is open. It holds the text that the request field had before the card opened.
    composing: Option<String>,
    traffic: Traffic,
    /// The size in pixels that the picture is laid out for.
    size: Option<(u32, u32)>,
    /// Whether the style sheet has chosen the layout in which each server is drawn to the left of its own log.
    is_in_rows: bool,
    /// The screen (`Scene`) that was prerendered, and whether presentation mode was on. This is cleared when the browser first measures the
    /// picture. Until then, `size` is the size of the prerendered picture.
    prerendered: Option<(Scene, bool)>,
    /// The size in pixels that the browser has measured. It can be larger than `size` while the prerendered layout is still in use.
    measured: Option<(u32, u32)>,
    /// The sides of a network partition, which determine the order of the servers in the picture. This field isn't updated while a card is open.
    seated_by: Vec<ServerSet>,
    /// Whether servers glide to their new positions. This is set when a partition reorders the servers, and cleared when the available
    /// space changes.
    glides: bool,
    /// The message that the visitor dropped most recently, and the branch of the run on which they dropped it.
    dropped: Option<(Dropped, BranchId)>,
}

/// The selected tool. Without one, a click on a server opens its menu.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Tool {
    /// Clicks select the servers of one side of a partition.
    Partition(ServerSet),
    /// The visitor cuts links, either by drawing a line across them or by selecting the servers at both ends of a link. Holds the first
    /// selected server, if any.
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
        player.inspection.is_in_rows = self.is_in_rows;
        if screen.has_covering_card(player) {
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
    /// Closes the card in which the visitor types requests, and returns whether the card was open. While the card is closed, the *Send*
    /// button must send a plain write. So if the request field holds anything but a write, the field is reset to the text that it had
    /// before the card opened.
    fn close_requests(&mut self, player: &mut Player) -> bool {
        let Some(before) = self.composing.take() else { return false };
        if !matches!(player.request.operation(), Ok(sim::Operation::Set { .. })) {
            player.request.text = before;
        }
        true
    }

    /// The message that the visitor dropped most recently, if the drop has already happened on the current branch.
    fn dropped(&self, run: &Experiment) -> Option<&Dropped> {
        let (dropped, branch) = self.dropped.as_ref()?;
        let is_here = *branch == run.branch().id()
            && dropped.at <= run.world().now()
            && run.world().flight(dropped.id).is_none();
        is_here.then_some(dropped)
    }
}
