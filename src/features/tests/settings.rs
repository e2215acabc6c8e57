//! The manual lists the valid values of each setting. These tests check that each value has the documented effect on the page.

use lessons::{LESSONS, Lesson};
use player::{Pin, Scene, SessionSource};

use super::locks::{is_refused, one_of_each, with_leader};
use super::*;
use crate::features::shared::classes::Extent;
use crate::features::shared::controls;
use crate::features::shared::options::ATTRIBUTES;
use crate::features::shared::panels::Panels;
use crate::layout::{Drawings, layout};
use crate::link::{Packing, SessionLink};

/// A lesson with a question.
const QUIZ: &str = "scenario=basics-4-vote";
const OWN: &str = "servers 3\nelect S1\nsay One\nwait 1s\ncrash S1\nsay Two\nsay Three\n";

/// Opens a page as `App` does, and waits until it is at its starting moment.
fn open_with(query: &str, text: Option<&str>) -> Page {
    let (options, notices) = Options::parse(query);
    assert_eq!(notices, [""; 0], "{query}");
    let options = Options { text: text.map(str::to_owned), ..options };
    let (mut page, mut out) = (Page::new(&options, options.seed.unwrap_or(1), notices), Vec::new());
    if let Some(link) = options.link {
        page.update_for_host(opening::Command::OpenLink(SessionSource::HostPage, link), &mut out);
    }
    if let Some(SideEffect::Unpack(source, link)) = out.pop() {
        let text = String::from_utf8(link.bytes).expect("it isn't compressed");
        page.update_for_host(sessions::Command::OpenText(source, Ok(text)), &mut out);
    }
    arrive(&mut page);
    page
}

fn open(query: &str) -> Page {
    let page = open_with(query, None);
    assert!(page.player.notices.list().is_empty(), "{query}");
    page
}

fn arrive(page: &mut Page) {
    while page.player.is_under_way() || page.player.is_opening() {
        update(page, time::Command::Pass(16_667));
    }
}

fn link_to(page: &Page) -> String {
    let bytes = page.session().expect("it has one").into_bytes();
    SessionLink { packing: Packing::Text, bytes }.write()[1..].to_owned()
}

fn now_us(page: &Page) -> u64 {
    page.player.world().now().as_micros()
}

fn digest(page: &Page) -> u64 {
    page.player.world().digest()
}

/// The virtual time that passes in 20 ms of wall-clock time.
fn passes_us(query: &str) -> u64 {
    let mut page = open(query);
    let before = now_us(&page);
    update(&mut page, time::Command::Pass(20_000));
    now_us(&page) - before
}

fn shown(page: &Page) -> Vec<String> {
    let on = Callback::noop();
    texts(layout(page, &Drawings::new(page, Extent::Whole, &on), &on))
}

#[test]
#[ignore = "slow"]
fn each_documented_value_of_each_setting_has_its_effect() {
    let mut failed = Vec::new();
    for setting in &ATTRIBUTES {
        let values = setting.allowed.replace(", or ", ", ").replace(" or ", ", ");
        for value in values.split(", ") {
            let (name, value) = (setting.name, value.rsplit("such as ").next().unwrap_or(value));
            if std::panic::catch_unwind(|| check(name, value)).is_err() {
                failed.push(format!("{name}: {value}"));
            }
        }
    }
    assert_eq!(failed, [""; 0]);
}

/// Checks one value of a setting. `value` is the manual's description of the value, such as “a number”.
fn check(name: &str, value: &str) {
    let query = &format!("{name}={value}");
    match (name, value) {
        ("scenario", "the name of a lesson") => {
            for lesson in LESSONS {
                let Page { player, screen, .. } = open(&format!("scenario={}", lesson.name));
                assert_eq!(player.current_lesson().map(|open| open.name), Some(lesson.name));
                assert_eq!((player.sentence(), player.is_playing()), (Some(0), false), "{}", lesson.name);
                assert_ne!(screen.detail(&player), Detail::Tools);
            }
        }
        ("at", "the path of a page on the site") => Route::all().into_iter().for_each(check_place),
        ("at", "learn/" | "tools/world/") => check_place(Route::parse(value).expect(value)),
        ("for", "a number") => check_student("4711"),
        ("for", "a user name: letters") => check_student("ada"),
        ("for", "digits and - . _ @") => check_student("a-1.b_2@c"),
        ("answers", "the answers from an `answer` event") => {
            let page = open(&format!("{QUIZ}&for=1&answers=B"));
            assert_eq!(page.player.answers_so_far(), "B");
        }
        ("plan", "a plan from Copy link") => {
            let texts = shown(&open("plan=members:eastus,westus,westeurope,uksouth,japaneast"));
            assert_eq!(texts.iter().filter(|text| *text == "Region of a member").count(), 5);
        }
        ("plan", "empty for the example") => assert_eq!(open("plan").player.scene, Scene::Plan),
        ("logs", "logs from Copy link") => {
            assert!(shown(&open("logs=1,1/1,2/1,3")).join(" ").contains("can't occur"))
        }
        ("logs", "empty for the example") => assert_eq!(open("logs").player.scene, Scene::Exam),
        ("link", "a link from the Share dialog") => check_link("https://raft.example/%23"),
        ("link", "the part after its #") => check_link(""),
        ("start", "2.4s" | "2400ms") => assert_eq!((now_us(&open(query)), passes_us(query)), (2_400_000, 0)),
        ("start", "“line 12”") => {
            let page = open_with("start=line+12", Some(&"wait 1s\n".repeat(20)));
            assert_eq!((now_us(&page), page.player.is_playing()), (11_000_000, false));
        }
        ("start", "start") => assert!(!open(&format!("{QUIZ}&{query}")).player.has_past()),
        ("start", "first-step") => {
            let page = open_with(query, Some("# About it.\nwait 1s\nsay One.\nsay Two.\n"));
            assert_eq!((now_us(&page), page.player.sentence()), (1_000_000, Some(0)));
        }
        ("start", "end") => assert!(!open(&format!("{QUIZ}&{query}")).player.has_next_step()),
        ("pin", "a value from the Share dialog") => {
            let pin = Pin::of(open("start=1s").player.world());
            let notices = |start| open_with(&format!("start={start}&pin={pin}"), None).player.notices.count();
            assert_eq!((notices("1s"), notices("0s")), (0, 1));
        }
        ("autoplay", "true" | "false") => {
            for what in ["", QUIZ, "start=1s", &format!("link={}", link_to(&open("start=1s")))] {
                assert_eq!(open(what).player.is_playing(), what.is_empty(), "{what}");
                assert_eq!(open(&format!("{what}&{query}")).player.is_playing(), value == "true", "{what}");
            }
        }
        ("paused", "true" | "false") => assert_eq!(passes_us(query) == 0, value == "true"),
        ("present", "true" | "false") => {
            assert_eq!(open(&format!("{QUIZ}&{query}")).player.shows.to_class, value == "true");
        }
        ("speed", "one of auto") => assert_eq!(open("speed=auto").player.speed(), open("").player.speed()),
        ("speed", ratio) => {
            let (times, divisor) = ratio.split_once('/').unwrap_or((ratio, "1"));
            let [times, divisor] = [times, divisor].map(|number| number.parse::<u64>().expect(value));
            assert_eq!(passes_us(&format!("speed={ratio}")), 20_000 * times / divisor);
        }
        ("seed", "a whole number from 0 to 18446744073709551615") => {
            for what in ["", "scenario=election-first"] {
                let run = |seed| digest(&open(&format!("{what}&seed={seed}&start=1s")));
                assert!(run(0) == run(0) && run(0) != run(u64::MAX), "{what}");
            }
        }
        ("servers", "1 to 9") => {
            for count in 1..=9 {
                assert_eq!(open(&format!("servers={count}")).player.world().hosts().len(), count);
            }
        }
        ("load", "an interval from 100ms to 60s") => {
            let has_entry = |load, start| open(&format!("load={load}&start={start}")).player.has_entry();
            assert!(has_entry("100ms", "1s") && !has_entry("60s", "59s") && has_entry("60s", "61s"));
        }
        ("load", "0 for no requests") => assert!(!open("load=0&start=61s").player.has_entry()),
        ("panels", "default") => {
            assert_eq!(shown(&open("seed=1&panels=default")), shown(&open("seed=1")));
            let Page { screen, .. } = open("panels=default+-tape");
            assert!(!screen.shows_tools && !screen.panels.has("tape") && screen.panels.has("logs"));
        }
        ("panels", "moment") => {
            let Page { screen, player, .. } = open("panels=moment+-tape");
            assert!(player.only_watches() && !screen.shows_tools && screen.panels.has("logs"));
            assert!(!screen.panels.has("tape") && !screen.panels.has("header"));
        }
        ("panels", "all") => assert_eq!(panels_in("all"), Panels::ALL.map(|(name, ..)| name)),
        ("panels", "none") => assert_eq!([panels_in("none"), panels_in("stage")], [[""; 0]; 2]),
        ("panels", "panel names") => {
            for (name, panel, _) in Panels::ALL {
                assert_eq!(panels_in(name), [name]);
                // Check that the first panel in the list starts open. Skip two panels that never do: *Compare* has nothing to compare yet,
                // and the logs aren't in the drawer that holds the tool panels.
                if let Panel::Tab(tab) = panel
                    && !matches!(tab, Tab::Compare | Tab::Logs)
                {
                    assert!(open(&format!("panels={name}+why+world")).screen.is_open(tab), "{name}");
                }
            }
        }
        ("panels", "with a - prefix to hide a panel") => {
            for (name, ..) in Panels::ALL {
                assert!(!is_drawn(&format!("-{name}"), name), "{name}");
            }
        }
        ("controls", "all" | "none") => {
            for (id, command) in one_of_each() {
                assert_eq!(is_refused(&mut with_leader(value), command), value == "none", "{id}");
            }
        }
        ("controls", "control ids and groups") => check_controls(""),
        ("controls", "with a - prefix to lock one") => check_controls("-"),
        ("write", "the number of an exercise") => in_browser("write", "?write=7"),
        ("write", "all") => in_browser("write", "?write=all"),
        ("write", "all-python") => in_browser("write_python", "?write=all-python"),
        ("write", "store") => in_browser("write_beyond", "?write=store"),
        ("write", "empty for the next one") => in_browser("settings", "?write`"),
        ("theme", "auto" | "light" | "dark") => in_browser("settings", &format!("check(\"{value}\"")),
        ("lang", "en" | "zh") => in_browser("settings", query),
        _ => panic!("no case checks this value"),
    }
}

/// For a setting that the custom element implements, checks that the browser test `file` contains a test for `case`.
fn in_browser(file: &str, case: &str) {
    let path = format!("{}/tests/page/{file}.test.mjs", env!("CARGO_MANIFEST_DIR"));
    assert!(std::fs::read_to_string(path).expect(file).contains(case), "{file}: {case}");
}

fn check_place(route: Route) {
    let page = open(&format!("at={}", route.path()));
    match route {
        Route::Help => assert_ne!(shown(&page), shown(&open("at="))),
        // The `Why` panel is open by default, so `route` would return the route of the plain playground. Check the panel's content instead.
        Route::Tool(Tab::Why) => assert!(page.screen.lists_events(&page.player)),
        _ => assert_eq!(page.screen.route(&page.player), route),
    }
}

fn check_student(number: &str) {
    let [page, seeded] =
        ["", "seed=9"].map(|seed| open(&format!("{QUIZ}&for={number}&answers=B;v2&start=end&{seed}")));
    assert_eq!(
        page.player.completion_code().expect(number).0.to_string(),
        number.replace(['.', '_', '@'], "-")
    );
    assert_eq!(digest(&page), digest(&seeded));
    assert_ne!(digest(&page), digest(&open(&format!("{QUIZ}&start=end"))));
}

fn check_link(before: &str) {
    let shared = open("seed=7&start=1s");
    assert_eq!(digest(&open(&format!("{QUIZ}&link={before}{}", link_to(&shared)))), digest(&shared));
}

/// Whether the panel `name` can appear when the `panels` setting is `list`. To find out, this checks whether hiding the panel changes
/// the text on the page.
fn is_drawn(list: &str, name: &str) -> bool {
    let [with, without] = [list.to_owned(), format!("{list}+-{name}")].map(|list| {
        let mut page = open(&format!("start=1s&panels={list}"));
        update(&mut page, look::Command::Select(S2));
        // Go back one event and act there. That creates a second branch, which the *Compare* panel needs.
        update(&mut page, time::Command::PreviousEvent);
        arrive(&mut page);
        page.act(sim::Action::Server(S2, ServerAction::Crash));
        if let Some(tab) = Tab::ALL.iter().find(|tab| tab.name() == name) {
            page.screen.choose_tab(*tab);
        }
        shown(&page)
    });
    with != without
}

fn panels_in(list: &str) -> Vec<&'static str> {
    Panels::ALL.iter().map(|(name, ..)| *name).filter(|name| is_drawn(list, name)).collect()
}

/// Tests the setting that allows or locks controls, with one control id or one group name at a time. `sign` is put before the name: `-`
/// locks the named controls, and an empty string allows them. After each setting, checks which controls are locked.
fn check_controls(sign: &str) {
    let commands = one_of_each();
    let mut names = controls::ids();
    let is_step = |id: &&str| ["next-", "previous-", "step-"].iter().any(|start| id.starts_with(start));
    names.push(("step", names[0].1.iter().copied().filter(is_step).collect()));
    for (id, _) in &commands {
        if names.iter().all(|(group, _)| group != id) {
            names.push((id, vec![id]));
        }
    }
    for (name, named) in names {
        let page = with_leader(&format!("{sign}{name}"));
        let allows = |id: &&str| named.contains(id) == sign.is_empty();
        for (id, command) in &commands {
            let also: &[&str] = match *id {
                "like-etcd" | "like-hashicorp" => &["option", "dial"],
                "watch-found" | "open-trial" => &["run-text"],
                "next-decision" => &["next-event"],
                "previous-decision" => &["previous-event"],
                _ => &[],
            };
            let is_allowed = allows(id) || command.control().allowed_by.iter().any(allows);
            assert_eq!(
                page.lock(command).is_none(),
                is_allowed && also.iter().all(allows),
                "{sign}{name}: {id}"
            );
        }
    }
}

// ── Seeking to the end ──

#[test]
fn the_end_of_a_lesson_is_its_last_step_with_its_task_still_open() {
    for Lesson { name, .. } in LESSONS {
        let Page { player, .. } = open(&format!("scenario={name}&start=end"));
        assert!(!player.has_next_step() && !player.is_playing() && !player.shows_solution(), "{name}");
        assert_eq!(player.sentence(), Some(player.sentences().count() - 1), "{name}");
        assert_eq!(player.is_at_task(), player.is_hands_on_task(), "{name}");
    }
}

#[test]
fn the_end_is_where_the_scenario_ends_or_the_latest_moment_if_that_is_later() {
    let seek = |page: &mut Page, place| {
        update(page, time::Command::Seek(player::Place::parse(place).expect(place)));
        arrive(page);
        now_us(page)
    };
    let end = open_with("start=end", Some(OWN));
    assert_eq!(end.player.sentence(), Some(2));
    assert_eq!(digest(&end), digest(&open_with("start=line+7", Some(OWN))));

    let mut page = open_with("start=line+3", Some(OWN));
    assert_eq!(digest(&open(&format!("link={}&start=end", link_to(&page)))), digest(&end));
    assert_eq!(seek(&mut page, "end"), now_us(&end));

    let mut free = open("start=end");
    assert!(!free.player.has_past() && !free.player.is_playing(), "free play hasn't run yet");
    for page in [&mut page, &mut free] {
        seek(page, "5s");
        seek(page, "1s");
        assert_eq!(now_us(&open(&format!("link={}&start=end", link_to(page)))), 5_000_000);
        assert_eq!(seek(page, "end"), 5_000_000);
    }

    let failed = open_with("start=end", Some("wait 1s\nexpect S1 is crashed\nwait 1s\n"));
    assert_eq!(now_us(&failed), 1_000_000, "a scenario ends at a line that fails");
}

#[test]
fn a_setting_has_its_effect_on_each_page_with_a_cluster_of_ones_own() {
    let effects: [(&str, Effect); 9] = [
        ("autoplay=false", |page| !page.player.is_playing()),
        ("paused", |page| !page.player.is_playing()),
        ("load=100ms", |page| page.player.world().setup().load_interval.is_some()),
        ("start=2s", |page| page.player.world().now().as_micros() == 2_000_000 && !page.player.is_playing()),
        ("servers=3", |page| page.player.world().hosts().len() == 3),
        ("seed=9", |page| page.player.seed() == 9),
        ("speed=10", |page| Some(page.player.speed()) == player::Speed::parse("10")),
        ("present", |page| page.player.shows.to_class),
        ("logs=1/1/1", |page| page.player.scene == Scene::Exam),
    ];
    type Effect = fn(&Page) -> bool;
    for place in ["playground/", "tools/world/", "help/"] {
        for (setting, has_effect) in effects {
            assert!(has_effect(&open(&format!("at={place}&{setting}"))), "{place}?{setting}");
        }
    }
}
