//! Renders two kinds of pictures. The *prerendered picture* is embedded in a page, and is visible before the wasm has loaded. The other
//! pictures illustrate a lesson's text.
//!
//! The page also includes the styles and the script that show the prerendered picture, so the picture needs no further download. A test
//! keeps the start page's picture up to date in `www/site/first-picture.html`, so that `cargo xtask serve` doesn't have to render it. The
//! picture isn't shown if the URL has settings or a session, or after a reload, because it would show the wrong run.
//!
//! The picture is interactive. `www/site/poster.js` records what the visitor clicks and types. Once the wasm has loaded, the app continues
//! from the same moment, and `www/element/held-events.js` replays the recorded events on the app's elements.
//!
//! # Invariants
//!
//! - The app's first rendering doesn't use browser APIs, and matches the picture (`tests/page/poster.test.mjs`). This matters because the
//!   page must not jump when the app starts, and because a recorded event identifies its target by the target's position in the DOM.

use serde::Serialize;
use yew::prelude::*;

use super::render;
use crate::features::logs::still::StillLogs;
use crate::features::shared::classes::Extent;
use crate::features::shared::context::ViewContext;
use crate::features::shared::options::Options;
use crate::features::shared::route::Route;
use crate::features::{Page, stage};
use crate::layout::{Drawings, PaneSlot, layout, shows_logs, summary};

/// The seed for the start page's run. With this seed, S1 wins the first election without a rival.
const SEED: u64 = 198;

/// The width of the cluster's area on a small phone. A prerendered cluster is only ever scaled up, so that its labels stay readable.
const PHONE_WIDTH: u32 = 344;

/// Prerenders the playground on the start page, using the settings in `index.html`.
pub fn start_page() -> String {
    let element = include_str!("../../index.html")
        .split_once("<raft-playground ")
        .and_then(|(_, rest)| rest.split_once('\n'));
    let attributes = element.expect("index.html has a playground").0.replace('"', "");
    let is_setting = |word: &&str| Options::names().contains(&word.split('=').next().unwrap_or_default());
    let query: Vec<&str> = attributes.split_whitespace().filter(is_setting).collect();
    let (options, problems) = Options::parse(&query.join("&"));
    assert!(problems.is_empty(), "index.html has an invalid setting: {problems:?}");

    let mut page = Page::new(&options, SEED, Vec::new());
    // Links with `?at=` work wherever the page is hosted, even before the wasm has loaded.
    page.screen.location.site = Some("?at=".to_owned());
    page.welcome();
    let template = |Shape { width, height, html, .. }| {
        format!("<template data-size=\"{width} {height}\">{html}</template>")
    };
    let picture = first_picture(&page, Some(SEED));
    shapes_for(&mut page, &[(600, 500), (470, 400), (354, 340), (326, 250)])
        .into_iter()
        .map(template)
        .fold(picture, |all, next| all + &next)
}

/// The playground's state on a first visit to this route.
pub(super) fn visit(route: Route, root: &str) -> Page {
    let mut page = Page::new(&Options { route: Some(route), ..Options::default() }, 1, Vec::new());
    page.screen.location.site = Some(root.to_owned());
    page
}

/// The first rendering of [`App`](crate::app::App), without any active controls.
pub(super) fn first_picture(page: &Page, seed: Option<u64>) -> String {
    let drawings = Drawings::new(page, Extent::Whole, &Callback::noop());
    render(html! {
        <div class="mount">
            <div class="app" data-seed={seed.map(|seed| seed.to_string())}>{ layout(page, &drawings, &Callback::noop()) }</div>
        </div>
    })
}

fn drawings(page: &Page, slots: &[PaneSlot]) -> Drawings {
    Drawings::of_slots(slots, page, Extent::Whole, &Callback::noop())
}

/// The picture of the cluster, prerendered for one width and height.
#[derive(Serialize)]
pub struct Shape {
    width: u32,
    height: u32,
    /// Whether the picture has one row per server, with the server to the left of its log.
    rows: bool,
    html: String,
}

/// Prerenders the cluster in several sizes, because the layout depends on the available space, and only the browser knows that space. The
/// page picks one of these renderings. Once the app has started, it keeps the same layout until the available space changes.
pub(super) fn shapes(page: &mut Page) -> Vec<Shape> {
    let Some(plan) = page.screen.plan.clone() else {
        let wide = [(900, 770), (670, 530), (640, 425), (475, 500), (640, 320), (560, 250)];
        let on_phone = [470, 420, 365, 315, 270, 225, 180, 120, 48].map(|height| (PHONE_WIDTH, height));
        return shapes_for(page, &[&wide[..], &on_phone].concat());
    };
    let wide =
        [(1200, 800), (860, 540), (860, 400), (860, 320), (700, 460), (700, 260), (520, 340), (520, 200)];
    let mut shapes = shapes_for(page, &wide);
    if plan.has_logs() {
        // Cover every row spacing that the style sheet can choose.
        for pitch in (7..=21).rev().map(|step| 4 * step) {
            let height = stage::height_of_rows(plan.stage.servers.len(), pitch) + plan.stage.below_rows_px();
            shapes.push(shape(page, PHONE_WIDTH, height, true));
        }
    } else {
        shapes.extend(shapes_for(
            page,
            &[420, 360, 315, 270, 225, 180, 120].map(|height| (PHONE_WIDTH, height)),
        ));
    }
    shapes
}

fn shapes_for(page: &mut Page, sizes: &[(u32, u32)]) -> Vec<Shape> {
    sizes.iter().map(|&(width, height)| shape(page, width, height, false)).collect()
}

fn shape(page: &mut Page, width: u32, height: u32, rows: bool) -> Shape {
    let resize = if rows { stage::Command::ResizeRows } else { stage::Command::Resize };
    page.update(resize(width, height), &mut Vec::new());
    let stage = drawings(page, &[PaneSlot::Stage]).show(PaneSlot::Stage, &page.view_context());
    Shape { width, height, rows, html: render(stage) }
}

/// The alt text of a step's picture. It has everything needed to follow the step: the roles, the links, the logs, and what
/// is marked in the logs.
fn description(cx: &ViewContext, has_logs: bool) -> String {
    let logs = StillLogs::of(cx.player, false, None);
    let table =
        StillLogs::draw(&[&logs], &[0], false).steps.pop().filter(|_| has_logs).map(|(_, words)| words);
    let mut parts =
        [summary(cx), table, Some(logs.marks_in_words())].into_iter().flatten().collect::<Vec<_>>();
    parts.retain(|part| !part.is_empty());
    crate::ui::spoken(&if parts.is_empty() {
        player::roles(cx.player.world())
    } else {
        parts.join(language::gap())
    })
}

/// Renders the cluster and the logs as an illustration for a lesson's text. The picture is in a shadow root, so that the playground's
/// styles don't affect the surrounding text. The picture is also wrapped in `<noscript>`, so that the browser doesn't fetch the style sheet
/// early. If scripts are enabled, `www/site/texts.js` unwraps the picture only when the text is visible.
pub(super) fn figure(page: &Page, root: &str) -> Html {
    let (cx, drawings) = (&page.view_context(), drawings(page, &[PaneSlot::Stage, PaneSlot::Logs]));
    let has_logs = shows_logs(cx);
    html! {
        <div class={classes!("figure", has_logs.then_some("with-logs"))} role="img" aria-label={description(cx, has_logs)}>
            <noscript><div inert=true>
                <template shadowrootmode="closed">
                    <link rel="stylesheet" href={format!("{root}site/figure.css")} />
                    <div class="mount">
                        <div class="views">
                            <div class="stage">{ stage::people(&page.player) }<div class="pictures">{ drawings.show(PaneSlot::Stage, cx) }</div></div>
                            if has_logs {
                                <div class="board">{ drawings.show(PaneSlot::Logs, cx) }</div>
                            }
                        </div>
                    </div>
                </template>
            </div></noscript>
        </div>
    }
}
