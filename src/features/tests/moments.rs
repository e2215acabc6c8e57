//! What the recipient of a link, or the reader of an embedded moment, gets to see.

use player::SessionSource;
use raft::{Dice, Rule};
use scenario::Topic;

use super::*;
use crate::features::shared::classes::Extent;
use crate::features::shared::filter::Filter;
use crate::layout::{Drawings, layout};

fn shown(page: &Page) -> Vec<String> {
    let on = Callback::noop();
    texts(layout(page, &Drawings::new(page, Extent::Whole, &on), &on))
}

fn shows(page: &Page, words: &str) -> bool {
    shown(page).iter().any(|text| text.contains(words))
}

fn wait(page: &mut Page, millis: u64) {
    let until = page.player.world().now() + Duration::from_millis(millis);
    page.change(|player| player.run.run_until(until, u64::MAX));
}

fn opened(query: &str, source: SessionSource, session: &str) -> Page {
    let mut page = visit(query);
    update(&mut page, sessions::Command::OpenText(source, Ok(session.to_owned())));
    while page.player.is_opening() {
        update(&mut page, time::Command::Pass(16_667));
    }
    page
}

/// Free play after a crash of the leader, an election and a write.
fn played(seed: u64) -> Page {
    let mut page = visit(&format!("at=playground/&seed={seed}&paused"));
    let leader = page.player.world().leader().expect("free play begins with a leader");
    update(&mut page, server::Command::CrashOne(leader));
    wait(&mut page, 1_000);
    update(&mut page, stage::Command::Send);
    wait(&mut page, 100);
    page
}

/// The session that the Embed dialog puts into its snippet.
fn embedded(page: &mut Page) -> String {
    let session = |effect| if let SideEffect::Pack(session) = effect { Some(session) } else { None };
    update(page, embed::Command::Open).into_iter().find_map(session).expect("the run needs a link")
}

fn moment(query: &str) -> Page {
    opened(&format!("panels=moment&{query}"), SessionSource::HostPage, &embedded(&mut played(7)))
}

#[test]
fn an_embedded_moment_has_no_actions_until_the_reader_asks_for_them() {
    let mut page = moment("");
    for words in ["A client's write x←8 is committed.", "Logs", "Playback", "Try it yourself"] {
        assert!(shows(&page, words), "{words}: {:?}", shown(&page));
    }
    for words in ["Your write", "You:", "Crash the leader", "Restart", "What happened", "More", "Details"] {
        assert!(!shows(&page, words), "{words}: {:?}", shown(&page));
    }
    update(&mut page, cluster::Command::TryYourself);
    assert!(shows(&page, "Crash the leader") && shows(&page, "A client's write x←8"));
    assert!(!shows(&page, "Try it yourself") && !shows(&page, "What happened"));
}

#[test]
fn try_it_yourself_is_not_offered_if_all_actions_are_locked() {
    assert!(!shows(&moment("controls=time"), "Try it yourself"));
    assert!(shows(&moment("controls=time+crash"), "Try it yourself"));
}

#[test]
fn only_the_readers_own_requests_are_theirs_also_after_the_element_has_moved() {
    let mut page = moment("");
    let recorded = page.player.run.moment();
    assert!(opened("panels=moment", SessionSource::Return, &page.session().unwrap()).player.only_watches());
    update(&mut page, cluster::Command::TryYourself);
    update(&mut page, stage::Command::Send);
    let moved = opened("panels=moment", SessionSource::Return, &page.session().unwrap());
    for mut page in [page, moved] {
        assert!(shows(&page, "Your write") && shows(&page, "Crash the leader"));
        page.change(|player| player.go_to_moment(recorded));
        assert!(shows(&page, "A client's write") && !shows(&page, "Your write"));
    }
}

#[test]
fn a_new_snippet_with_all_panels_does_not_blame_the_reader_and_an_older_one_stays_as_it_was() {
    let mut author = played(7);
    update(&mut author, look::Command::Select(S2));
    let older = author.screen.session_with(vec!["scene simple".to_owned()], &author.player).unwrap();
    let older = opened("", SessionSource::HostPage, &older);
    assert!(["Your write x←8", "You crashed", "Crash the leader"].iter().all(|words| shows(&older, words)));
    assert_eq!(older.player.selection(), None);
    let new = opened("", SessionSource::HostPage, &embedded(&mut author));
    assert!(shows(&new, "What happened") && !shows(&new, "Your write") && !shows(&new, "You crashed"));
}

#[test]
fn a_lesson_is_not_affected_by_the_panels_of_a_moment() {
    let [moment, usual] = ["moment", "default+-header"]
        .map(|panels| visit(&format!("scenario=election-first&panels={panels}")));
    assert_eq!(shown(&moment), shown(&usual));
}

/// Checks that a link, and a reload, bring back what `sent` is looking at.
fn check_link(sent: &Page, case: &str) {
    let looks_at = |page: &Page| {
        let Page { player, screen, .. } = page;
        let spotlight = &player.inspection.spotlight;
        let compared = player.comparison().map(|compare| player.branch_name(compare.branches[1]).to_owned());
        let story =
            spotlight.story().map(|story| (story.moment, story.sentence.clone(), story.causes.clone()));
        let cards = (player.selection(), player.shows_decision(), story, spotlight.evidence().cloned());
        let subject = player.subject().map(|episode| episode.number);
        (
            player.run.moment(),
            subject,
            cards,
            compared,
            screen.shows_tools.then_some(screen.tab),
            screen.filter,
            screen.tool_view.clone(),
        )
    };
    let session = sent.session().expect("the run is short");
    for source in [SessionSource::Link, SessionSource::Reload] {
        assert_eq!(looks_at(&opened("", source, &session)), looks_at(sent), "{case}: {session}");
    }
}

#[test]
#[ignore = "slow"]
fn a_link_shows_what_its_sender_was_looking_at() {
    for seed in 0..12 {
        let mut page = played(seed);
        let mut dice = Dice::new(seed);
        let check = |page: &Page, what: &str| check_link(page, &format!("seed {seed}, {what}"));
        let end = page.player.run.moment();
        let episodes: Vec<_> = page.player.account().unwrap().episodes().cloned().collect();
        let episode = &episodes[dice.below(episodes.len() as u64) as usize];
        update(&mut page, why::Command::Visit(episode.number, episode.end.unwrap_or(end)));
        check(&page, "an episode");

        update(&mut page, look::Command::Select(S2));
        check(&page, "a server");

        update(&mut page, why::Command::Return);
        for _ in 0..=dice.below(5) {
            update(&mut page, time::Command::PreviousDecision);
        }
        assert!(page.player.shows_decision());
        check(&page, "a decision");

        let decision = page.player.run.moment();
        update(&mut page, why::Command::Return);
        update(&mut page, event_list::Command::ListEvents(decision, end));
        let topic = Topic::ALL[dice.below(6) as usize];
        let rule = Rule::ALL[dice.below(50) as usize];
        let filter = Filter { server: Some(S2), topic: Some(topic), rule: Some(rule), ..page.screen.filter };
        update(&mut page, why::Command::Filter(filter));
        update(&mut page, event_list::Command::Explain(decision, None));
        update(&mut page, time::Command::PreviousEvent);
        check(&page, "the causes of an event, and a filter");

        update(&mut page, look::Command::OpenByKey(Tab::SpaceTime));
        update(&mut page, space_time::Command::ZoomOut);
        update(&mut page, figure_two::Command::ChooseSection("Leaders"));
        assert_eq!(page.screen.tool_view.span_ms, Some(250));
        check(&page, "the zoom of Messages, and a section of Figure 2");

        // A session renumbers the branches after one has been deleted.
        let mut branches = Vec::new();
        for _ in 0..3 {
            page.change(|player| player.go_to_moment(decision));
            update(&mut page, time::Command::PreviousEvent);
            update(&mut page, stage::Command::Send);
            branches.push(page.player.run.branch().id());
        }
        update(&mut page, branches::Command::Delete(branches[0]));
        update(&mut page, compare::Command::Compare(branches[1]));
        assert!(page.player.comparison().is_some());
        check(&page, "a comparison");
    }
}

#[test]
fn a_link_keeps_the_evidence_of_a_violation_also_at_an_earlier_moment() {
    let mut page = violations::two_leaders();
    update(&mut page, evidence::Command::ExplainLatest);
    check_link(&page, "at the violation");
    let first = page.player.inspection.spotlight.evidence().expect("it is open").witnesses[0].moment;
    update(&mut page, evidence::Command::Witness(first));
    check_link(&page, "at its first witness");
}

#[test]
#[ignore = "slow"]
fn lines_about_what_does_not_exist_are_ignored() {
    let sent = played(7);
    let starts =
        ["causes", "evidence", "compare", "episode", "recorded", "list span", "list server", "decision"];
    let ends =
        ["", " 0", " 1", " 0 0", " 3 900000", " 60 1 x", " 9 9 9 9", " 18446744073709551615 1", " -1 é"];
    for line in starts.into_iter().flat_map(|start| ends.map(|end| format!("{start}{end}"))) {
        let session = sent.player.session_with(vec!["tab compare".to_owned(), line.clone()]).unwrap();
        let page = opened("", SessionSource::Link, &session);
        assert_eq!(page.player.world().digest(), sent.player.world().digest(), "{line}");
        assert!(page.player.comparison().is_none() && shows(&page, "Logs"), "{line}");
    }
}

#[test]
fn unchanged_free_play_is_shared_with_its_seed_unless_a_card_is_open() {
    let link = |page: &mut Page| {
        page.screen.location.site = Some("/".to_owned());
        page.screen.location.address = "https://raft.example/".to_owned();
        update(page, share::Command::Open);
        update(page, share::Command::Packed("https://raft.example/#moment".to_owned()));
        let [SideEffect::Copy(link)] = &update(page, share::Command::CopyLink)[..] else { panic!("no link") };
        link.clone()
    };
    for path in ["playground/", "tools/world/"] {
        let mut page = visit(&format!("at={path}&seed=41"));
        assert!(link(&mut page).ends_with(&format!("/{path}?seed=41")), "{}", link(&mut page));
        update(&mut page, look::Command::Select(S2));
        assert!(link(&mut page).ends_with("#moment"));
    }
}
