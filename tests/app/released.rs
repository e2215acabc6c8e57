//! Everything that users made with a released version must keep working: tests/released has examples.

use homework::{Class, Code, Past, Reply};
use player::SessionSource;
use raft_playground::api::state::to_json;
use raft_playground::features::shared::options::Options;
use raft_playground::features::{Page, sessions, time};
use scenario::Scenario;
use serde_json::{Value, json};

/// Differences that are due to later fixes in Raft: the link, the difference, and the reason.
const CORRECTED: [(&str, &str, &str); 0] = [];

/// What can be observed of a server.
const OBSERVED: [&str; 8] = ["id", "running", "role", "term", "voted_for", "log", "commit_index", "machine"];

/// The state of a page that has opened a session.
fn opened(session: &str) -> Value {
    let (options, notices) = Options::parse("seed=1&paused");
    let mut page = Page::new(&options, 1, notices);
    page.update(sessions::Command::OpenText(SessionSource::Link, Ok(session.to_owned())), &mut Vec::new());
    while page.player.is_opening() {
        page.update(time::Command::Pass(16_667), &mut Vec::new());
    }
    serde_json::from_str(&to_json(&page)).expect("the state is JSON")
}

/// The differences between two states, one line each.
fn differences(then: &Value, now: &Value) -> Vec<String> {
    let mut told = Vec::new();
    let mut compare = |what: String, then: &Value, now: &Value| {
        if then != now {
            told.push(format!("{what}: {then} then, {now} now"));
        }
    };
    compare("leader".to_owned(), &then["leader"], &now["leader"]);
    let broken: Value =
        now["violations"].as_array().into_iter().flatten().map(|v| v["property"].clone()).collect();
    compare("violations".to_owned(), &then["violations"], &broken);
    for position in 0..then["servers"].as_array().map_or(0, Vec::len) {
        let (then, mut now) = (&then["servers"][position], now["servers"][position].clone());
        if let Some(log) = now["log"].as_array_mut() {
            log.iter_mut()
                .for_each(|entry| *entry = json!([entry["index"], entry["term"], entry["command"]]));
        }
        for fact in OBSERVED {
            compare(format!("S{} {fact}", position + 1), &then[fact], &now[fact]);
        }
    }
    told
}

#[test]
fn each_released_link_opens_in_the_same_state_except_for_listed_corrections() {
    let links: Vec<Value> = serde_json::from_str(include_str!("../released/links.json")).expect("a list");
    assert_eq!(links.len(), 10);
    for then in links {
        let name = then["name"].as_str().expect("a name");
        let now = opened(then["session"].as_str().expect("a text"));
        assert_eq!(now["now_us"], then["now_us"], "{name}: {}", now["notices"]);
        let found = differences(&then, &now);
        let known = CORRECTED.iter().filter(|(link, ..)| *link == name).map(|(_, what, _)| *what);
        assert_eq!(found, known.collect::<Vec<_>>(), "{name}");
        let notices = now["notices"].to_string();
        assert!(
            found.is_empty() || notices.contains("Raft was updated since this link was made"),
            "{name}: {notices}"
        );
        assert!(!notices.contains("cannot be opened"), "{name}: {notices}");
    }
}

#[test]
fn every_statement_of_a_released_manual_still_works() {
    let scenarios: Vec<&str> = include_str!("../released/statements.raft").split("# ---\n").collect();
    assert_eq!(scenarios.len(), 20);
    for text in scenarios {
        let scenario = Scenario::parse(text).unwrap_or_else(|errors| panic!("{errors}\n{text}"));
        let outcome = experiment::run(&scenario, &mut |_, _| ()).expect("it can work");
        assert!(outcome.is_success(), "{:?}\n{text}", outcome.failures);
    }
}

#[test]
fn completion_codes_stay_valid_when_their_lesson_changes() {
    let past = Past::new(include_str!("../../crates/homework/past-lessons.txt"));
    for text in include_str!("../released/codes.txt").lines() {
        let code: Code = text.parse().expect(text);
        let checked = homework::check_with(&code, past).expect(text);
        assert!(checked.is_solved, "{text}");
        let is_kept = |reply: &Reply| reply.is_right() != reply.given.is_none();
        assert!(checked.replies.iter().all(is_kept), "{text}: all answers were right, or Show answer");
    }
    // Codes of one lesson can come from several versions of it.
    let class = Class::check_with(include_bytes!("../released/codes.txt"), past);
    assert!(class.is_valid(), "{}", class.summary());
    assert!(class.summary().contains("What is the last entry that no future leader can replace?"));
}
