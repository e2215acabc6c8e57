//! Search results from the manual. The manual's sections are loaded from a file on the site, which `xtask/site/manual.mjs` generates.

use std::cell::Cell;
use std::sync::OnceLock;
use std::time::Duration;

use js_sys::Promise;
use lessons::{Lesson, Manual, Section};
use wasm_bindgen::JsCast;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen_futures::JsFuture;
use yew::platform::spawn_local;
use yew::platform::time::sleep;

use crate::features::prelude::*;
use crate::features::shared::draw::english;

/// The manual is indexed in batches of this size, so that the browser can handle key presses between batches.
const SECTIONS_PER_BATCH: usize = 25;

#[wasm_bindgen]
extern "C" {
    type Response;

    #[wasm_bindgen(js_name = fetch)]
    fn fetch_file(address: &str) -> Promise;

    #[wasm_bindgen(method, getter)]
    fn ok(this: &Response) -> bool;

    #[wasm_bindgen(method)]
    fn text(this: &Response) -> Promise;
}

/// The indexed manual. It outlives the results component, so that the manual is downloaded and indexed only once.
static MANUAL: OnceLock<Manual> = OnceLock::new();

thread_local! {
    /// The callbacks that redraw the results when the manual has loaded. Empty unless a download is in progress.
    static WAITING: Cell<Vec<Callback<()>>> = const { Cell::new(Vec::new()) };
}

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub words: AttrValue,
    /// The URL of the site's root folder.
    pub root: AttrValue,
    pub lessons: Vec<&'static Lesson>,
    /// The rendered list of `lessons`.
    pub children: Html,
}

/// Shows the best-matching sections of the manual together with the lesson results. A section is listed above the lessons only if it
/// matches the query better than the lessons do.
#[component]
pub(super) fn ManualResults(Props { words, root, lessons, children }: &Props) -> Html {
    let redraw = use_force_update();
    // If the download failed, each new query retries it.
    use_effect_with((words.clone(), root.clone()), move |(_, root)| {
        provide(root, Callback::from(move |()| redraw.force_update()));
    });
    let (best, others) = MANUAL.get().map(|manual| manual.search_beside(words, lessons)).unwrap_or_default();
    html! { <>{ sections(Vec::from_iter(best), None, root) }{ children.clone() }{ sections(others, Some(translated("To read")), root) }</> }
}

fn sections(found: Vec<Section>, title: Option<&'static str>, root: &str) -> Html {
    html! {
        <raft-manual>
            if !found.is_empty() {
                if let Some(title) = title {
                    <h3>{ title }</h3>
                }
                <ul class="lessons" lang={english(true)}>
                    for Section { address, page, heading, text } in found {
                        <li>
                            <a href={format!("{root}{address}")}>{ &heading }</a>
                            <small>{ (page != heading).then_some(page) }</small>
                            <p>{ text }</p>
                        </li>
                    }
                </ul>
            }
        </raft-manual>
    }
}

/// Starts loading the manual, unless it is already loaded or loading. Calls `redraw` when the pending download ends.
fn provide(root: &str, redraw: Callback<()>) {
    if MANUAL.get().is_some() {
        return;
    }
    let others = WAITING.take();
    WAITING.set([&others[..], &[redraw]].concat());
    if others.is_empty() {
        let address = format!("{root}site/sections.txt");
        spawn_local(async move {
            // Searching the lessons works without the manual, so a failed download isn't reported.
            if let Some(manual) = load(&address).await {
                MANUAL.get_or_init(|| manual);
            }
            WAITING.take().iter().for_each(|redraw| redraw.emit(()));
        });
    }
}

async fn load(address: &str) -> Option<Manual> {
    let response: Response = JsFuture::from(fetch_file(address)).await.ok()?.unchecked_into();
    let file = JsFuture::from(response.ok().then(|| response.text())?).await.ok()?.as_string()?;
    let mut manual = Manual::default();
    for (number, section) in file.lines().filter_map(section).enumerate() {
        if number.is_multiple_of(SECTIONS_PER_BATCH) {
            sleep(Duration::ZERO).await;
        }
        manual.add(section);
    }
    Some(manual)
}

/// Parses one line of `sections.txt`. The fields are separated by tabs.
fn section(line: &str) -> Option<Section> {
    let mut fields = line.split('\t').map(str::to_owned);
    Some(Section {
        address: fields.next()?,
        page: fields.next()?,
        heading: fields.next()?,
        text: fields.next()?,
    })
}
