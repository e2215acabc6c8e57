//! The pictures of a figure: on its cards, and as files. The stage and the logs draw them, and `www/styles/tools/figure-pictures.css` lays
//! them out.

use std::ops::Range;

use crate::effect::PictureFormat;
use crate::features::prelude::*;
use crate::features::{StillLogs, still_cluster};
use crate::platform::picture::save_offprint;
use crate::ui::style;

const STEPS_IN_A_ROW: usize = 4;
/// How long the animation shows a step: for its picture, and for each word.
const PICTURE_MS: usize = 2_000;
const WORD_MS: usize = 250;

/// The cluster and its logs at one moment.
#[derive(Clone)]
pub(super) struct Still(Rc<Captured>);

struct Captured {
    cluster: Html,
    size: (u32, u32),
    /// The cluster in words.
    roles: String,
    logs: StillLogs,
    /// Whether the logs add anything to the cluster. Beginners see the values at the servers.
    needs_logs: bool,
}

/// A picture with its caption, which is plain text.
#[derive(Clone, PartialEq)]
pub(super) struct Step {
    pub(super) still: Still,
    pub(super) caption: String,
}

/// What the pictures show.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Show {
    /// The cluster, and its logs unless they are empty in all steps.
    #[default]
    ClusterAndLogs,
    /// The logs alone.
    Logs,
}

/// A file with pictures.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Output {
    /// All steps.
    Sheet(PictureFormat),
    /// The step with this index.
    Step(usize, PictureFormat),
    /// An SVG that shows the steps in turn.
    Animation,
}

impl Still {
    pub(super) fn of(player: &Player) -> Still {
        let (cluster, size, is_torn) = still_cluster(player);
        Still(Rc::new(Captured {
            cluster,
            size,
            roles: player::roles(player.world()),
            logs: StillLogs::of(player, is_torn),
            needs_logs: player.has_entry() && (!player.is_for_beginners() || player.shows_logs()),
        }))
    }
}

impl PartialEq for Still {
    fn eq(&self, other: &Still) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

/// A picture of each moment. All have the same size and the same columns.
pub(super) fn draw(stills: &[Still], show: Show) -> Vec<Html> {
    let (is_alone, has_logs) = (show == Show::Logs, has_logs(stills, show));
    let tables = StillLogs::draw(&logs(stills), is_alone);
    let (width, height) = stills.iter().map(|still| still.0.size).max().unwrap_or_default();
    let sizes = format!("{};--cluster-width:{width};--cluster-height:{height}", tables.sizes);
    let picture = |(Still(still), (table, in_words)): (&Still, (Html, String))| {
        let label = [still.roles.as_str(), if has_logs { &*in_words } else { "" }].join(language::gap());
        html! {
            <div class={classes!("still-picture", is_alone.then_some("only-logs"))} ~style={style(sizes.clone())} role="img" aria-label={label}>
                <div inert=true>
                    { (!is_alone).then(|| still.cluster.clone()) }
                    { has_logs.then_some(table) }
                </div>
            </div>
        }
    };
    stills.iter().zip(tables.steps).map(picture).collect()
}

fn has_logs(stills: &[Still], show: Show) -> bool {
    show == Show::Logs || stills.iter().any(|still| still.0.needs_logs)
}

fn logs(stills: &[Still]) -> Vec<&StillLogs> {
    stills.iter().map(|still| &still.0.logs).collect()
}

/// The name of a step: *a* to *z*, then *aa*.
pub(super) fn letter(index: usize) -> String {
    let mut name = (index / 26).checked_sub(1).map(letter).unwrap_or_default();
    name.push(char::from(b'a' + (index % 26) as u8));
    name
}

/// The side effect that saves a file. Without a title, the last caption names it, which says how the figure ends.
pub(super) fn save(title: &str, steps: &[Step], show: Show, output: Output) -> SideEffect {
    let of_last = steps.last().into_iter().flat_map(|step| [&*step.caption, &step.still.0.roles]);
    let title = [title].into_iter().chain(of_last).find(|text| !text.trim().is_empty()).unwrap_or("Raft");
    let form = match output {
        Output::Sheet(form) | Output::Step(_, form) => form,
        Output::Animation => PictureFormat::Svg,
    };
    save_offprint(sheet(title, steps, show, output), file_name(title, show, output), form)
}

fn sheet(title: &str, steps: &[Step], show: Show, output: Output) -> Html {
    let shown: Range<usize> = match output {
        Output::Step(index, _) if index < steps.len() => index..index + 1,
        _ => 0..steps.len(),
    };
    let stills: Vec<Still> = steps.iter().map(|step| step.still.clone()).collect();
    let (pictures, has_letters) = (draw(&stills, show), 1 < shown.len());
    let is_animated = output == Output::Animation && has_letters;
    let figure = |index: usize| {
        let caption = steps[index].caption.trim();
        let duration = is_animated.then(|| (PICTURE_MS + WORD_MS * language::words(caption)).to_string());
        html! {
            <figure data-duration={duration}>
                { pictures[index].clone() }
                <figcaption>
                    if has_letters {
                        <b>{ format!("({}) ", letter(index)) }</b>
                    }
                    { caption }
                </figcaption>
            </figure>
        }
    };
    let across = if is_animated { 1 } else { shown.len().clamp(1, STEPS_IN_A_ROW) };
    let class = classes!(
        "still-sheet",
        (across == 1).then_some("one-step"),
        (!has_logs(&stills, show)).then_some("no-logs")
    );
    html! {
        <div {class} ~style={style(format!("--across:{across}"))} title={title.to_owned()}>
            { for shown.clone().map(figure) }
            { StillLogs::key(&logs(&stills), shown, show == Show::Logs, has_logs(&stills, show)) }
        </div>
    }
}

fn file_name(title: &str, show: Show, output: Output) -> String {
    let mut name = text::file_stem(title);
    if show == Show::Logs {
        name += "-logs";
    }
    match output {
        Output::Sheet(_) => name,
        Output::Step(index, _) => format!("{name}-{}", letter(index)),
        Output::Animation => name + "-animated",
    }
}

#[cfg(test)]
#[cfg(not(target_arch = "wasm32"))]
mod tests;
