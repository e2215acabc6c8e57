//! The page in a real browser: a visitor's clicks, and their effects on the cluster.

use js_sys::{Function, JSON, Object, Promise, Reflect};
use serde_json::Value;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;
use wasm_bindgen_test::wasm_bindgen_test;
use web_sys::{Document, Element, HtmlElement};

/// The names of these files of `www/`, and their sources.
macro_rules! modules {
    ($($folder:literal: $($name:literal)+,)+) => {
        &[$($(($name, include_str!(concat!("../../www/", $folder, "/", $name))),)+)+]
    };
}

/// The element's controller with all that it imports. Each module follows those that it imports.
const MODULES: &[(&str, &str)] = modules! {
    "site": "protocol.js" "next-task.js",
    "element/program": "addresses.js" "import.js" "version.js" "stalls.js",
    "language": "translated.js" "languages.js",
    "site": "copy.js" "font-faces.js" "fonts.js" "mark.js" "overlays.js" "navigation.js",
    "homework": "saved-answers.js",
    "element": "first-answers.js" "storage.js",
    "element": "facade.js" "screens.js" "setting-names.js" "settings.js" "sight.js" "manners.js" "held-events.js",
    "element": "in-advance.js" "loader.js" "machine-translation.js" "own-page.js" "print-link.js" "printing.js" "saved-sessions.js" "views.js",
    "element": "printed-steps.js" "announcer.js" "silence.js" "failure-screens.js" "run.js" "playground-run.js" "write-run.js" "controller.js",
};
const NAME: &str = "raft-playground";

#[wasm_bindgen_test]
async fn the_page_mounts_and_a_leader_appears() {
    let page = Page::open(&[("seed", "1"), ("speed", "1")]).await;
    assert_eq!(page.all(".server").len(), 5);
    page.until("a leader appears", |state| state["leader"].is_u64()).await;
    page.until_drawn("the leader is drawn", r#".server[data-role="leader"]"#).await;
    let told = page.all("h2").into_iter().chain(page.all("p")).filter_map(|element| element.text_content());
    assert!(told.into_iter().any(|text| text.contains("is the leader")), "the page says so");
    page.close().await;
}

#[wasm_bindgen_test]
async fn a_timeout_by_click_elects_that_server() {
    let page = Page::open(&[("seed", "1"), ("speed", "1"), ("paused", "")]).await;
    assert_eq!(highest_term(&page.state()), 0, "no election has begun");
    page.click(".server[data-server='4']").await;
    page.click(".action-menu [data-control='time-out']").await;
    page.click("[data-control='play']").await;
    let state = page.until("a leader appears", |state| state["leader"].is_u64()).await;
    assert_eq!((state["leader"].as_u64(), highest_term(&state)), (Some(4), 1));
    page.close().await;
}

#[wasm_bindgen_test]
async fn a_timeout_of_a_follower_starts_a_new_term() {
    let page = Page::open(&[("seed", "2"), ("speed", "1")]).await;
    let state = page.until("a leader appears", |state| state["leader"].is_u64()).await;
    let (leader, term) = (state["leader"].clone(), highest_term(&state));
    let follower = servers(&state).find(|server| server["id"] != leader).expect("a follower")["id"].clone();
    page.click(&format!(".server[data-server='{follower}']")).await;
    page.click(".action-menu [data-control='time-out']").await;
    page.until("there is a leader of a new term", |state| {
        term < highest_term(state) && servers(state).any(|s| s["role"] == "leader" && s["term"] != term)
    })
    .await;
    page.close().await;
}

#[wasm_bindgen_test]
async fn a_request_by_click_is_committed_on_all_five_servers() {
    let page = Page::open(&[("seed", "3"), ("speed", "1")]).await;
    let state = page.until("a leader appears", |state| state["leader"].is_u64()).await;
    page.click(&format!(".server[data-server='{}']", state["leader"])).await;
    page.click("[data-control='request']").await;
    let state = page
        .until("all five have applied it", |state| {
            servers(state).all(|server| server["commit_index"] == 1 && server["machine"]["x"] == 1)
        })
        .await;
    assert_eq!(servers(&state).filter(|server| server["log"][0]["index"] == 1).count(), 5);
    page.close().await;
}

#[wasm_bindgen_test]
async fn a_write_on_the_smaller_side_of_a_split_is_overwritten() {
    let page = Page::open(&[("seed", "7"), ("speed", "1")]).await;
    page.until("a leader appears", |state| state["leader"].is_u64()).await;
    page.click("[data-control='send']").await;
    page.until_drawn("the first write is done", ".client.served").await;
    page.click("[data-control='part']").await;
    page.click("[data-control='send']").await;
    page.until("two lead", |state| servers(state).filter(|server| server["role"] == "leader").count() == 2)
        .await;
    page.click("[data-control='send']").await;
    page.until_drawn("the next write is done", ".client.served").await;
    page.click("[data-control='heal-all']").await;
    page.until_drawn("it is overwritten", ".episode.harmed").await;
    page.until("all have the other write", |state| servers(state).all(|server| server["machine"]["x"] == 3))
        .await;
    page.close().await;
}

#[wasm_bindgen_test]
async fn step_shows_a_refused_vote_with_its_comparison_and_goes_back_from_there() {
    let page = Page::open(&[("seed", "1"), ("paused", "")]).await;
    page.click(".actions [data-control='time-out']").await;
    page.click(".actions [data-control='time-out']").await;
    let card = || page.all(".card")[0].text_content().expect("it has words");
    let mut cards: Vec<String> = Vec::new();
    while page.all(".ruling.refuses").is_empty() {
        assert!(cards.len() < 8, "{cards:#?}");
        page.click("[data-control='next-decision']").await;
        cards.push(card());
    }
    for words in
        ["Vote for me in term 1.", "Can I still vote?", "votedFor = S", "No: I voted for S", "RequestVote 2"]
    {
        assert!(card().contains(words), "{}", card());
    }
    page.click("[data-control='previous-decision']").await;
    assert_eq!(card(), cards[cards.len() - 2]);
    page.close().await;
}

#[wasm_bindgen_test]
async fn a_lesson_can_be_embedded_and_answered() {
    let page = Page::open(&[("scenario", "basics-1-crash"), ("speed", "1")]).await;
    while page.all(".quiz").is_empty() {
        page.click("[data-control='next-sentence']").await;
        page.until("the step has ended", |state| state["playing"] == false).await;
    }
    let answers = page.all(".quiz [data-control='answer']");
    assert_eq!(answers[1].text_content().as_deref(), Some("That x has no value"));
    answers[1].unchecked_ref::<HtmlElement>().click();
    page.until_drawn("the answer is shown", ".graded").await;
    let text = |selector| page.all(selector)[0].text_content().unwrap_or_default();
    assert!(text(".graded").contains("answer is “That x is 7”."));
    let lesson = lessons::Lesson::named("basics-1-crash").unwrap().text();
    let reply = lesson.lines().find_map(|line| line.strip_prefix("reply B: ")).unwrap();
    assert!(text(".said-reply").contains(reply));
    page.close().await;
}

#[wasm_bindgen_test]
async fn a_crashed_leader_is_replaced() {
    let page = Page::open(&[("seed", "4"), ("speed", "1"), ("panels", "all")]).await;
    let state = page.until("a leader appears", |state| state["leader"].is_u64()).await;
    let old = state["leader"].clone();
    page.click(&format!(".server[data-server='{old}']")).await;
    page.click(".action-menu [data-control='crash']").await;
    page.until("another leads", |state| state["leader"].is_u64() && state["leader"] != old).await;
    page.click(&format!(".server[data-server='{old}']")).await;
    page.click(".action-menu [data-control='restart']").await;
    page.until("it is back as a follower", |state| {
        servers(state).any(|server| server["id"] == old && server["role"] == "follower")
    })
    .await;
    page.close().await;
}

/// Both votes that the first candidate of three asks for are dropped, so term 1 has no leader.
#[wasm_bindgen_test]
async fn a_dropped_message_never_arrives() {
    let page =
        Page::open(&[("seed", "5"), ("servers", "3"), ("speed", "1"), ("paused", ""), ("panels", "all")])
            .await;
    while messages(&page.state()).next().is_none() {
        page.click("[data-control='next-decision']").await;
    }
    let asked: Vec<Value> = messages(&page.state()).cloned().collect();
    assert_eq!(asked.len(), 2);
    for message in &asked {
        page.click(&format!(".msg[data-message='{}']", message["id"])).await;
        page.click("[data-control='drop']").await;
    }
    assert_eq!(messages(&page.state()).count(), 0);
    page.click("[data-control='play']").await;
    let state = page.until("a leader appears in a later term", |state| state["leader"].is_u64()).await;
    assert!(1 < highest_term(&state), "term 1 had no leader");
    page.close().await;
}

#[wasm_bindgen_test]
async fn two_elements_on_a_page_are_independent() {
    let one = Page::open(&[("seed", "6"), ("servers", "3"), ("speed", "1")]).await;
    let other = Page::open(&[("seed", "7"), ("speed", "1")]).await;
    let first = one.until("the first has a leader", |state| state["leader"].is_u64()).await;
    let second = other.until("so has the second", |state| state["leader"].is_u64()).await;
    assert_eq!((servers(&first).count(), servers(&second).count()), (3, 5));
    assert_ne!(first["digest"], second["digest"]);
    one.close().await;
    let before = other.state()["now_us"].as_u64();
    other.until("the other continues", |state| before < state["now_us"].as_u64()).await;
    other.close().await;
}

#[wasm_bindgen_test]
async fn an_invalid_setting_is_reported_and_the_page_works() {
    let page = Page::open(&[("seed", "one"), ("servers", "12"), ("speed", "1")]).await;
    let state = page.until("a leader appears", |state| state["leader"].is_u64()).await;
    let notices = state["notices"].as_array().expect("a list");
    assert_eq!((notices.len(), page.all("[data-notice]").len()), (2, 2), "{notices:?}");
    page.close().await;
}

fn servers(state: &Value) -> impl Iterator<Item = &Value> {
    state["servers"].as_array().into_iter().flatten()
}

fn messages(state: &Value) -> impl Iterator<Item = &Value> {
    state["messages"].as_array().into_iter().flatten()
}

fn highest_term(state: &Value) -> u64 {
    servers(state).filter_map(|server| server["term"].as_u64()).max().unwrap_or_default()
}

/// A playground that a test has put on the page.
struct Page {
    element: HtmlElement,
}

impl Page {
    async fn open(attributes: &[(&str, &str)]) -> Page {
        define_once().await;
        let element: HtmlElement = document().create_element(NAME).expect("a new element").unchecked_into();
        for (name, value) in attributes {
            element.set_attribute(name, value).expect("a new attribute");
        }
        // Keeps the element visible, wherever the test runner writes its results, so that time passes.
        element.set_attribute("style", "position: fixed; inset: 0").expect("a new attribute");
        element.set_attribute("loading", "eager").expect("a new attribute");
        document().body().expect("a body").append_child(&element).expect("a new child");
        let page = Page { element };
        page.until_drawn("the cluster is drawn", ".server").await;
        page
    }

    async fn close(self) {
        self.element.remove();
        frames(2).await;
        let left = self.element.shadow_root().map_or(0, |root| root.child_element_count());
        assert_eq!(left, 0, "an element that is gone leaves nothing behind");
    }

    fn state(&self) -> Value {
        let state = Reflect::get(&self.element, &"state".into()).expect("the element has a state");
        let json = JSON::stringify(&state).expect("it is plain data");
        serde_json::from_str(&String::from(json)).expect("what was written can be read")
    }

    async fn until(&self, what: &str, holds: impl Fn(&Value) -> bool) -> Value {
        for _ in 0..1_200 {
            let state = self.state();
            if holds(&state) {
                return state;
            }
            frames(1).await;
        }
        panic!("timed out waiting until {what}: {}", self.state());
    }

    async fn until_drawn(&self, what: &str, selector: &str) {
        for _ in 0..1_200 {
            if !self.all(selector).is_empty() {
                return;
            }
            frames(1).await;
        }
        panic!("timed out waiting until {what}");
    }

    /// Clicks as a mouse does, and lets the page draw what follows.
    async fn click(&self, selector: &str) {
        self.until_drawn(selector, selector).await;
        let target = self.all(selector).remove(0);
        let event = web_sys::Event::new_with_event_init_dict("click", &{
            let init = web_sys::EventInit::new();
            init.set_bubbles(true);
            init.set_cancelable(true);
            init
        })
        .expect("a new event");
        match target.dyn_ref::<HtmlElement>() {
            Some(button) => button.click(),
            None => {
                target.dispatch_event(&event).expect("a new event can be dispatched");
            }
        }
        frames(2).await;
    }

    fn all(&self, selector: &str) -> Vec<Element> {
        let Some(root) = self.element.shadow_root() else {
            return Vec::new();
        };
        let found = root.query_selector_all(selector).expect("a selector");
        (0..found.length()).filter_map(|i| found.get(i)?.dyn_into().ok()).collect()
    }
}

/// Defines the element as `www/element/raft-playground.js` does, but with the program that is already running.
async fn define_once() {
    let program = Object::new();
    let mount = Closure::<dyn Fn(Element, String) -> JsValue>::new(|host, query| {
        raft_playground::mount(
            host,
            query,
            None,
            String::new(),
            false,
            None,
            false,
            None,
            Function::new_no_args(""),
        )
        .into()
    });
    let nothing = Closure::<dyn Fn(JsValue)>::new(|_| {});
    let settings = Closure::<dyn Fn() -> Vec<String>>::new(raft_playground::settings);
    set(&program, "mount", &mount.into_js_value());
    set(&program, "settings", &settings.into_js_value());
    let locked =
        Closure::<dyn Fn(String) -> Vec<String>>::new(|query: String| raft_playground::locked(&query));
    set(&program, "locked", &locked.into_js_value());
    let nothing = nothing.into_js_value();
    set(&program, "number_instance", &nothing);
    set(&program, "set_worker", &nothing);
    // This program is in one piece.
    set(&program, "prepare", &nothing);
    set(&program, "prepare_views", &nothing);
    let program = JsValue::from(program);
    let load = Closure::<dyn Fn() -> Promise>::new(move || Promise::resolve(&program));
    let how = Object::new();
    // The stage draws only the messages that it has room for.
    set(&how, "style", &"data:text/css,.size-probe{height:400px}.rows-probe{display:none}".into());
    set(&how, "panels", &"data:text/css,".into());
    set(&how, "load", &load.into_js_value());
    let module = element_module().await;
    let function = |name: &str| Function::from(Reflect::get(&module, &name.into()).expect("a module"));
    let controller = function("controllerClass").call1(&JsValue::NULL, &how).expect("a class");
    function("define").call2(&JsValue::NULL, &NAME.into(), &controller).expect("the element is defined");
}

/// Loads `www/element/controller.js` without a request for each module. The server of the test runner can leave one without an
/// answer if more than four arrive at once (`TaskPool::spawn` in tiny_http 0.12), and then no test runs.
async fn element_module() -> JsValue {
    let address_of = Function::new_with_args(
        "source",
        "return URL.createObjectURL(new Blob([source], { type: 'text/javascript' }))",
    );
    let mut addresses: Vec<(&str, String)> = Vec::new();
    for &(name, source) in MODULES {
        let link = |line: &str| {
            let (import, path) = line.split_once(" from \".").filter(|_| line.starts_with("import "))?;
            let known = addresses.iter().find(|(name, _)| path.ends_with(&format!("/{name}\";")));
            let (_, address) = known.unwrap_or_else(|| panic!("add this to MODULES, before {name}: {line}"));
            Some(format!("{import} from \"{address}\";"))
        };
        let lines: Vec<String> = source.lines().map(|line| link(line).unwrap_or(line.to_owned())).collect();
        let address = address_of.call1(&JsValue::NULL, &lines.join("\n").into()).expect("a blob");
        addresses.push((name, address.as_string().expect("an address")));
    }
    let (_, controller) = addresses.last().expect("a module");
    let import = Function::new_with_args("address", "return import(address)");
    let module = import.call1(&JsValue::NULL, &controller.into());
    JsFuture::from(Promise::from(module.expect("a promise"))).await.expect("the modules load")
}

fn set(object: &Object, name: &str, value: &JsValue) {
    Reflect::set(object, &name.into(), value).expect("a plain object");
}

/// Lets the browser draw this many frames.
async fn frames(count: u32) {
    for _ in 0..count {
        let window = web_sys::window().expect("a window");
        let frame = Promise::new(&mut |resolve: Function, _| {
            window.request_animation_frame(&resolve).expect("a frame");
        });
        JsFuture::from(frame).await.expect("a frame comes");
    }
}

fn document() -> Document {
    web_sys::window().and_then(|window| window.document()).expect("a document")
}
