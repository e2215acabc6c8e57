//! The way through the course, as a reader of the site sees it.

use lessons::{LESSONS, Path, Stop};

use super::{texts, update, visit};
use crate::features::prelude::*;
use crate::features::shared::classes::Extent;
use crate::features::{Page, scenarios};
use crate::layout::{Drawings, layout};

/// The site at a place, for a reader with this progress.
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
    assert!(shown(&reader("done story-6-raft", "")).contains("|Continue|The silent leader|"));
}

#[test]
fn progress_counts_within_the_chosen_path_and_the_rest_is_folded() {
    let mut page = reader("done election-you-terms\ndone basics-1-crash", "learn/");
    assert!(shown(&page).contains("90-minute path: 1 of 22 lessons done"));
    let saved = update(&mut page, scenarios::Command::ChoosePath(Path::Short));
    assert!(saved == [SideEffect::SaveProgress] && page.player.progress.text().contains("\npath 30\n"));
    assert!(shown(&page).contains("30-minute path: 1 of 6 lessons done"));
    assert!(shown(&page).contains("|Go deeper (14)|The silent leader|"));
    update(&mut page, Route::parse("learn/log-you-sell/").unwrap().command());
    assert!(shown(&page).contains("30-minute path, 2 of 6"));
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
        shown(&page).contains("What you can do now")
            && shown(&page).contains("Go on with the 30-minute path")
    );
    update(&mut page, scenarios::Command::Extend(Path::Short));
    assert_eq!(page.screen.route(&page.player), Route::parse("learn/election-you-terms/").unwrap());
}

#[test]
fn the_end_only_congratulates_a_reader_who_got_there() {
    assert!(shown(&reader("", "finish/")).contains("You aren't quite there yet."));
    assert!(shown(&reader(&finished(Path::Core), "finish/")).contains("|Write Raft|Show someone|"));
}

#[test]
fn a_released_chapter_keeps_its_address() {
    assert_eq!(
        Route::parse("chapter/raft-in-ten-minutes/").map(Route::name).as_deref(),
        Some("Check yourself")
    );
}
