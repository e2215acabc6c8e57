//! The prerendered picture, which is part of a page and visible before the program has loaded, and the pictures in a lesson's text.
//!
//! The page also has the styles and the script that shows the prerendered picture, so it needs no other download. A test keeps that
//! of the start page in `www/site/first-picture.html`, so that `cargo xtask serve` needn't draw it. If the URL has settings or a
//! link, or the page is reloaded, there is no picture, because it would be the wrong one.
//!
//! The picture is interactive. `www/site/poster.js` records what the visitor clicks and types. When the program has loaded, it
//! continues from the same moment, and `www/element/held-events.js` replays these events on the program's elements.
//!
//! # Invariants
//!
//! - The first rendering doesn't use the browser, and matches the picture (`tests/page/poster.test.mjs`). The page must not
//!   jump when the program starts, and a recorded event finds its element by position.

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

/// The seed of the first visit: S1 is elected in the first election, without a rival.
const SEED: u64 = 198;

/// The width of the stage on a small phone. A shape is only ever enlarged, so that its words stay readable.
const PHONE_WIDTH: u32 = 344;

/// The start page, with the settings that `index.html` has.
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
    // These links work in every copy of the page, also before the program is there.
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

/// The playground as a first visit to a place finds it.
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

/// The cluster, fitted to a stage of a certain size.
#[derive(Serialize)]
pub struct Shape {
    width: u32,
    height: u32,
    /// Whether each server stands at the head of its log.
    rows: bool,
    html: String,
}

/// The layout depends on the size of the stage, which only the browser knows. So the page has some shapes to choose from, and
/// the program keeps the chosen one until the size changes.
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
        // These are all the distances between two rows that the style sheet can choose.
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

/// All that the argument of a step needs: the roles, the links, the logs and the marks.
fn description(cx: &ViewContext, has_logs: bool) -> String {
    let logs = StillLogs::of(cx.player, false, None);
    let table = StillLogs::draw(&[&logs], false).steps.pop().filter(|_| has_logs).map(|(_, words)| words);
    let mut parts =
        [summary(cx), table, Some(logs.marks_in_words())].into_iter().flatten().collect::<Vec<_>>();
    parts.retain(|part| !part.is_empty());
    crate::ui::spoken(&if parts.is_empty() {
        player::roles(cx.player.world())
    } else {
        parts.join(language::gap())
    })
}

/// The cluster and the logs at this moment. They have a shadow root, which keeps the playground's style away from the text.
/// That style is a download, so where scripts run, `www/site/texts.js` unwraps the figure only when the text is in sight.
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
