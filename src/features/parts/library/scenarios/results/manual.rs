//! The sections of the manual that a search finds. `xtask/site/manual.mjs` lists them in a file of the site.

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

/// The browser handles keys between two batches.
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

/// It outlasts the results, so that it is downloaded and indexed once.
static MANUAL: OnceLock<Manual> = OnceLock::new();

thread_local! {
    /// While the manual is on its way: what redraws the results.
    static WAITING: Cell<Vec<Callback<()>>> = const { Cell::new(Vec::new()) };
}

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub words: AttrValue,
    /// The top folder of the site.
    pub root: AttrValue,
    pub lessons: Vec<&'static Lesson>,
    /// The list of those lessons.
    pub children: Html,
}

/// The best sections around the lessons. Only a better answer stands above them.
#[component]
pub(super) fn ManualResults(Props { words, root, lessons, children }: &Props) -> Html {
    let redraw = use_force_update();
    // Each new query tries again if the download has failed.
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

/// Loads the manual, unless it is there or on its way, and then redraws.
fn provide(root: &str, redraw: Callback<()>) {
    if MANUAL.get().is_some() {
        return;
    }
    let others = WAITING.take();
    WAITING.set([&others[..], &[redraw]].concat());
    if others.is_empty() {
        let address = format!("{root}site/sections.txt");
        spawn_local(async move {
            // The lessons are found without it, so a failure needs no message.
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

/// Reads a line of the file, whose fields are separated by tabs.
fn section(line: &str) -> Option<Section> {
    let mut fields = line.split('\t').map(str::to_owned);
    Some(Section {
        address: fields.next()?,
        page: fields.next()?,
        heading: fields.next()?,
        text: fields.next()?,
    })
}
