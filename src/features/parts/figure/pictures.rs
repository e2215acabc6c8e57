//! The pictures of a figure, both on the editor's cards and on exported sheets. The `stage` and `logs` features draw them, and
//! `www/styles/tools/figure-pictures.css` lays them out.

use std::ops::Range;

use crate::features::logs::still::StillLogs;
use crate::features::prelude::*;
use crate::features::stage::still::{StillPlaces, StillStep, still_cluster};
use crate::ui::spoken;
use crate::ui::style;

/// The cluster and its logs at one moment.
#[derive(Clone)]
pub(super) struct Still(Rc<Captured>);

impl PartialEq for Still {
    fn eq(&self, other: &Still) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

struct Captured {
    cluster: Html,
    size: (u32, u32),
    /// A text description of the servers' roles.
    roles: String,
    roles_and_links: String,
    logs: StillLogs,
    /// Whether the logs show anything that the cluster picture doesn't. In the view for beginners, the cluster picture already shows each
    /// server's values, so the logs may add nothing.
    needs_logs: bool,
}

/// What the pictures show.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Show {
    /// The cluster, and its logs unless they are empty in all steps.
    ClusterAndLogs,
    /// The cluster alone.
    Cluster,
    /// The logs alone.
    Logs,
    /// One diagram of the messages between the steps.
    Messages,
}

impl Still {
    /// A text description of the servers' roles.
    pub(super) fn roles(&self) -> &str {
        &self.0.roles
    }

    /// An estimate of the work to draw the picture, in log cells. A server in the cluster takes as long as ten cells.
    pub(super) fn weight(&self) -> usize {
        self.0.logs.cells().map(|cells| 10 + cells).sum()
    }

    /// Captures the player's current moment for a figure that has only this one picture.
    pub(super) fn alone(player: &Player) -> Still {
        let mut places = StillPlaces::default();
        places.include(player);
        Still::of(player, None, &places)
    }

    /// Captures the player's current moment. If `step` is `None`, the picture has the highlights that the player currently shows.
    pub(super) fn of(player: &Player, step: Option<StillStep>, places: &StillPlaces) -> Still {
        let (cluster, size, is_torn) = still_cluster(player, step.as_ref(), places);
        Still(Rc::new(Captured {
            cluster,
            size,
            roles: player::roles(player.world()),
            roles_and_links: player::roles_and_links(player.world()),
            logs: StillLogs::of(player, is_torn, step.and_then(|step| step.sight)),
            needs_logs: player.has_entry() && (!player.is_for_beginners() || player.shows_logs()),
        }))
    }
}

/// Draws a picture for each captured moment in `stills`. All pictures have the same size, and their logs have the same columns.
pub(super) fn draw(stills: &[Still], show: Show) -> Vec<Html> {
    draw_some(stills, &Vec::from_iter(0..stills.len()), show)
}

/// Like [`draw`], but returns only the pictures with the `chosen` indexes.
pub(super) fn draw_some(stills: &[Still], chosen: &[usize], show: Show) -> Vec<Html> {
    let (is_alone, has_logs) = (show == Show::Logs, has_logs(stills, show));
    let tables = StillLogs::draw(&logs(stills), chosen, is_alone);
    let (width, height) = stills.iter().map(|still| still.0.size).max().unwrap_or_default();
    let sizes = format!("{};--cluster-width:{width};--cluster-height:{height}", tables.sizes);
    let picture = |(Still(still), (table, in_words)): (&Still, (Html, String))| {
        let mut parts = vec![
            still.roles_and_links.clone(),
            if has_logs { in_words } else { String::new() },
            still.logs.marks_in_words(),
        ];
        parts.retain(|part| !part.is_empty());
        let label = spoken(&parts.join(language::gap()));
        html! {
            <div class={classes!("still-picture", is_alone.then_some("only-logs"))} ~style={style(sizes.clone())} role="img" aria-label={label}>
                <div inert=true>
                    { (!is_alone).then(|| still.cluster.clone()) }
                    if has_logs {
                        <div class="still-logs">{ table }</div>
                    }
                </div>
            </div>
        }
    };
    chosen.iter().map(|step| &stills[*step]).zip(tables.steps).map(picture).collect()
}

/// Draws the legend, which lists only the symbols that appear in the `shown` pictures.
pub(super) fn key(stills: &[Still], shown: Range<usize>, show: Show) -> Html {
    StillLogs::key(&logs(stills), shown, show == Show::Logs, has_logs(stills, show))
}

pub(super) fn has_logs(stills: &[Still], show: Show) -> bool {
    match show {
        Show::ClusterAndLogs => stills.iter().any(|still| still.0.needs_logs),
        Show::Logs => true,
        Show::Cluster | Show::Messages => false,
    }
}

/// Whether all logs are the same in all pictures.
pub(super) fn are_logs_idle(stills: &[Still]) -> bool {
    let ends = || stills.iter().flat_map(|still| still.0.logs.ends());
    ends().min() == ends().max()
}

fn logs(stills: &[Still]) -> Vec<&StillLogs> {
    stills.iter().map(|still| &still.0.logs).collect()
}
