//! Tests the navigation through the course, as a reader of the site sees it.

use lessons::{LESSONS, Path, Stop};

use super::{texts, update, visit};
use crate::features::prelude::*;
use crate::features::shared::classes::Extent;
use crate::features::{Page, scenarios};
use crate::layout::{Drawings, layout};

/// Opens the site at `path`, for a reader with this saved progress.
fn reader(progress: &str, path: &str) -> Page {
    let mut page = visit("");
    page.screen.location.site = Some("/".to_owned());
    page.player.progress.add(progress);
    update(&mut page, Route::parse(path).expect(path).command());
    page
}

fn shown(page: &Page) -> String {
    texts(layout(page, &Drawings::new(page, Extent::Whole, &Callback::noop()), &Callback::noop())).join("|")
}

fn finished(path: Path) -> String {
    path.among(LESSONS)
        .fold(format!("path {}", path.minutes()), |text, lesson| format!("{text}\ndone {}", lesson.name))
}

#[test]
fn the_start_page_offers_the_story_and_then_says_continue() {
    assert!(shown(&reader("", "")).contains("|Learn Raft|a story in 10 minutes|"));
    assert!(shown(&reader("done story-1-one-server", "")).contains("|Continue|Sold twice|"));
    assert!(
        shown(&reader("done story-1-one-server\ndone election-leader-crash", ""))
            .contains("|Continue|Sold twice|")
    );
}

#[test]
fn progress_counts_within_the_chosen_path() {
    let story = finished(Path::Story).replace("path 10", "");
    let mut page = reader(&format!("{story}\ndone election-you-terms\ndone basics-1-crash"), "learn/");
    assert!(shown(&page).contains("90-minute path: 1 of 21 lessons done"));
    let saved = update(&mut page, scenarios::Command::ChoosePath(Path::Short));
    assert!(saved == [SideEffect::SaveProgress] && page.player.progress.text().contains("\npath 30\n"));
    assert!(shown(&page).contains("30-minute path: 1 of 5 lessons done"));
    update(&mut page, Route::parse("learn/log-you-sell/").unwrap().command());
    assert!(shown(&page).contains("30-minute path, 2 of 5"));
}

#[test]
fn learn_shows_the_main_lessons_of_each_chapter_and_then_one_control_whichever_path_is_chosen() {
    for path in Path::ALL {
        let text = shown(&reader(&format!("path {}", path.minutes()), "learn/"));
        assert!(
            text.contains("|The silent leader|You are S3: one vote|A tie, every time|Optional lessons (14)|"),
            "{text}"
        );
        assert_eq!(text.matches("|Optional lessons (").count(), 10);
    }
}

#[test]
fn ask_me_again_is_only_offered_once_there_is_a_question() {
    assert!(!shown(&reader(&finished(Path::Story), "learn/")).contains("Ask me again"));
    assert!(shown(&reader("done basics-1-crash", "learn/")).contains("Ask me again"));
}

#[test]
fn the_end_of_the_short_path_claims_nothing_from_the_long_one() {
    let text = shown(&reader(&finished(Path::Short), "finish/"));
    assert!(
        text.contains("voters refuse a candidate that is behind") && !text.contains("Figure 8"),
        "{text}"
    );
}

#[test]
fn reset_asks_first_and_keeps_written_tests() {
    let mut page = reader("done election-first\ncatch vote-twice 2 servers 3", "learn/");
    let before = page.player.progress.text();
    update(&mut page, scenarios::Command::AskToReset);
    assert!(shown(&page).contains("This can't be undone."));
    update(&mut page, scenarios::Command::CancelReset);
    assert!(!shown(&page).contains("This can't be undone."));
    assert_eq!(page.player.progress.text(), before);
    update(&mut page, scenarios::Command::AskToReset);
    update(&mut page, scenarios::Command::ConfirmReset);
    assert_eq!(page.player.progress.text(), "raft-progress 1\ncatch vote-twice 2 servers 3\n");
}

#[test]
fn a_reader_anywhere_on_the_released_path_keeps_all_progress_and_continues_with_what_is_new_to_them() {
    let released = "election-silence election-you-terms election-tie log-you-sell log-turned-away log-you-append \
        log-you-walk-back log-you-late safety-lost-ticket safety-you-vote safety-overlap safety-you-vote-longer \
        safety-two-halves safety-four-copies safety-you-commit disk-two-leaders disk-you-save disk-old-leader \
        client-finds-leader client-charged-twice read-you-answer last-challenge";
    let mut stored = finished(Path::Story).replace("path 10", "raft-progress 1");
    for name in released.split(' ') {
        stored = format!("{stored}\ndone {name} missed");
        let page = reader(&stored, "learn/");
        let progress = &page.player.progress;
        assert!(progress.text().starts_with(&stored), "{name}");
        let (done, ahead): (Vec<_>, Vec<_>) = Path::Core
            .among(LESSONS)
            .filter(|lesson| !lesson.is_story())
            .partition(|lesson| progress.has_done(lesson));
        assert_eq!(progress.next(), Some(ahead[0]), "{name}");
        assert!(shown(&page).contains(&format!(": {} of 21 lessons done", done.len())), "{name}");
    }
}

#[test]
fn every_page_between_the_lessons_has_a_way_on_and_no_stray_marks() {
    for stop in Stop::all().into_iter().filter(|stop| !matches!(stop, Stop::Lesson(_))) {
        let text = shown(&reader("", &Route::from(stop).path()));
        assert!(text.contains("|Next: ") && !text.contains(['*', '`']), "{text}");
    }
}

#[test]
fn a_recap_has_the_missed_questions_and_the_exercises_of_its_chapter() {
    let progress = "done election-first missed\ndone election-vote-again\ndone log-replication missed";
    let text = shown(&reader(progress, "recap/elections/"));
    assert!(text.contains("|Questions that you missed|The first election|Which term"), "{text}");
    assert!(
        text.contains("from now?|Program these rules in Write Raft|Exercise 1|")
            && text.contains("|Exercise 5|If"),
        "{text}"
    );
}

#[test]
fn the_end_of_a_short_path_leads_into_a_longer_one() {
    let mut page = reader(&finished(Path::Story), "finish/");
    assert!(
        shown(&page).contains("Explain what consensus is")
            && shown(&page).contains("Continue with the 30-minute path")
    );
    update(&mut page, scenarios::Command::Extend(Path::Short));
    assert_eq!(page.screen.route(&page.player), Route::parse("learn/election-you-terms/").unwrap());
}

#[test]
fn the_end_only_congratulates_a_reader_who_got_there() {
    assert!(shown(&reader("", "finish/")).contains("You still have lessons to finish."));
    assert!(shown(&reader(&finished(Path::Core), "finish/")).contains("|Write Raft|Show someone|"));
}

#[test]
fn the_end_links_to_the_chapters_beyond_the_path() {
    assert!(shown(&reader("", "finish/")).contains("|Read on|Running a cluster|What goes wrong|"));
}

#[test]
fn a_released_chapter_keeps_its_address() {
    assert_eq!(
        Route::parse("chapter/raft-in-ten-minutes/").map(Route::name).as_deref(),
        Some("Check yourself")
    );
}
