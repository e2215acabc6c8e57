//! The groups of settings in [`StageInputs`](super::StageInputs).

use player::sight::Sight;
use player::{Changed, Dropped, Highlight};
use raft::ClientId;

use crate::features::prelude::*;
use crate::features::shared::pace::SteadyPace;
use crate::features::shared::plan::{LogsPlan, StagePlan};
use crate::features::stage::Tool;
use crate::features::stage::messages::traffic::Traffic;

/// The kind of reader, which determines the picture's vocabulary and level of detail.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Reader {
    /// A beginner, who hasn't learned about terms and entries yet.
    Beginner,
    Usual,
    /// A visitor who has opened *Details*.
    WithTools,
}

/// Restricts the picture to what one server can know.
#[derive(Clone, Copy)]
pub(crate) struct Viewpoint<'a> {
    /// If set, the picture shows only this server's state and messages. The reader has to make a decision for this server, and seeing the
    /// other servers would give away the answer.
    pub(crate) alone: Option<ServerId>,
    /// What the selected server knows. Everything else is dimmed.
    pub(crate) sight: Option<&'a Sight>,
}

/// What stands out in the picture.
#[derive(Clone, Copy)]
pub(crate) struct Marked<'a> {
    pub(crate) selection: Option<Selected>,
    pub(crate) highlight: &'a Highlight,
    /// The tool that the visitor is using to partition the network or cut links, with the servers chosen so far.
    pub(crate) tool: Option<Tool>,
    /// The selected link.
    pub(crate) link: Option<(ServerId, ServerId)>,
    /// The message that the visitor has just dropped.
    pub(crate) dropped: Option<&'a Dropped>,
    /// What the latest event has changed.
    pub(crate) changed: Option<&'a Changed>,
}

/// How the picture moves.
#[derive(Clone, Copy, Default)]
pub(crate) struct Motion<'a> {
    pub(crate) style: MotionStyle,
    pub(crate) pace: Option<SteadyPace>,
    /// The traffic on each link. It is drawn instead of individual messages when playback is too fast to follow them.
    pub(crate) traffic: Option<&'a Traffic>,
}

/// Which things move smoothly.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub(crate) enum MotionStyle {
    /// Nothing moves smoothly, because the visitor prefers reduced motion.
    Reduced,
    /// Messages fly, but servers jump to new positions, as they should when the picture is resized.
    #[default]
    ServersJump,
    /// Messages fly, and servers glide to new positions.
    ServersGlide,
}

impl MotionStyle {
    pub(crate) fn of(screen: &Screen, glides: bool) -> MotionStyle {
        if screen.motion.is_reduced {
            MotionStyle::Reduced
        } else if glides {
            MotionStyle::ServersGlide
        } else {
            MotionStyle::ServersJump
        }
    }
}

/// What the visitor can do in the picture.
#[derive(Clone, Copy, Default)]
pub(crate) struct Controls {
    /// The client that sends the visitor's requests, if the visitor can send any.
    pub(crate) visitor: Option<ClientId>,
    /// Whether all of the visitor's requests are drawn as coming from one client, *You*, which shows the latest request.
    pub(crate) sends_taps: bool,
    /// Whether a partition has buttons that heal it.
    pub(crate) offers_healing: bool,
    /// Whether each crashed server has a button that restarts it.
    pub(crate) offers_restart: bool,
    pub(crate) links: LinkUse,
    /// Whether the menu of a server or a message is open.
    pub(crate) has_menu: bool,
}

/// Which symbols and labels are drawn.
#[derive(Clone, Copy)]
pub(crate) struct Symbols<'a> {
    pub(crate) contents: Contents,
    pub(crate) routine: Routine,
    pub(crate) timers: Timers,
    /// Whether the picture shows counts: how many votes a candidate has, how many servers store an entry, and how many servers are on each
    /// side of a partition. These counts could give away the answer to an open question.
    pub(crate) has_counts: bool,
    /// Whether slow and lossy links have labels.
    pub(crate) labels_faults: bool,
    pub(crate) has_clients: bool,
    pub(crate) has_delays: bool,
    /// The region of each server, if the run comes from *Plan a cluster*.
    pub(crate) sites: &'a [String],
}

/// Which election timers are drawn.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Timers {
    None,
    /// All timers are drawn, except very long ones. A lesson's task sets such long timeouts only to prevent elections.
    Usual,
    All,
}

/// The space that the picture has, and what has to fit into it.
#[derive(Clone, Copy)]
pub(crate) struct Room<'a> {
    /// The size of the picture in pixels, once the browser has measured it.
    pub(crate) size: Option<(u32, u32)>,
    /// The least factor by which the picture and its words are enlarged.
    pub(crate) min_zoom: f64,
    /// The precomputed space requirements of the scenario, which cover all of its steps.
    pub(crate) plan: Option<&'a StagePlan>,
    /// The precomputed layout of the logs. This is only set if the servers form a column, with each server to the left of its own log.
    pub(crate) rows: Option<&'a LogsPlan>,
    /// The sides of a network partition, which determine the order of the servers in the picture. If this is `None`, the sides of the run's
    /// current partition are used.
    pub(crate) seated_by: Option<&'a [ServerSet]>,
}

/// What a server shows besides its name and its role.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Contents {
    Term,
    /// The server's latest values as cells, for beginners who don't see the logs.
    Cells,
    /// The server's latest committed value, on the start page.
    SafeValue,
}

/// How heartbeats and their replies are drawn.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Routine {
    /// Heartbeats are drawn as dots, and their replies are hidden. A heartbeat's visible effect is that it resets a timer.
    WithoutReplies,
    Dots,
    /// Heartbeats are drawn with a label, like any other message. This is used when the servers run the visitor's own Raft implementation.
    Worded,
}

/// What a click on a link does.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub(crate) enum LinkUse {
    /// A click does nothing. In a lesson, most clicks on a link would be accidental.
    #[default]
    None,
    /// A click cuts the link. Outside a ring, the link appears only when the pointer hovers over it.
    Hidden,
    /// A click cuts the link. All links are drawn, so that the picture doesn't give away which link solves a task.
    Offered,
    /// A click cuts the link. Only links that are already drawn can be clicked.
    Visible,
}
