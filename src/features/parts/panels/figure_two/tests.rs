use experiment::News;
use sim::Setting;

use super::*;
use crate::features::shared::options::Options;
use crate::features::{Command, Page, lesson, look, time, world};

fn update(page: &mut Page, action: Command) {
    page.update(action, &mut Vec::new());
}

fn page() -> Page {
    Page::new(&Options { servers: 3, ..Options::default() }, 1, Vec::new())
}

fn lines(page: &Page) -> Vec<LineView> {
    FigureView::new(&page.view_context()).sections().into_iter().flat_map(|section| section.lines).collect()
}

fn open(page: &Page) -> &'static str {
    open_section(&FigureView::new(&page.view_context()).sections(), page.screen.tool_view.section.as_deref())
}

fn line(page: &Page, rule: Rule) -> Option<LineView> {
    lines(page).into_iter().find(|line| line.line.rule == Some(rule))
}

fn value(page: &Page, name: &str) -> (String, bool) {
    let mut facts = FigureView::new(&page.view_context()).values().into_iter().flat_map(|(_, facts)| facts);
    facts.find(|fact| fact.name == name).map(|fact| (fact.value, fact.changed)).unwrap()
}

/// Steps until one server votes for another, and selects the voter. Returns the voter and the candidate.
fn vote(page: &mut Page) -> (ServerId, ServerId) {
    loop {
        update(page, Command::Time(time::Command::NextEvent));
        let vote = page.player.run.feed().latest(false).find_map(|item| match item.news {
            News::Explained(_, voter, raft::Reason::GrantedVote { candidate, .. }) => {
                Some((voter, candidate))
            }
            _ => None,
        });
        if let Some((voter, candidate)) = vote {
            update(page, Command::Look(look::Command::Select(voter)));
            return (voter, candidate);
        }
    }
}

fn highlight(page: &Page) -> Vec<(Rule, Fired)> {
    let highlight = lines(page).into_iter().filter(|line| line.fired.is_some_and(Fired::is_now));
    let mut highlight: Vec<_> = highlight.filter_map(|line| line.line.rule.zip(line.fired)).collect();
    highlight.sort_by_key(|(_, fired)| match fired {
        Fired::InStep(number) => *number,
        Fired::Lately(_) | Fired::Before(_) => 0,
    });
    highlight
}

#[test]
fn lines_light_up_in_order_and_show_the_numbers_that_were_compared() {
    let mut page = page();
    let (_, candidate) = vote(&mut page);
    assert_eq!(
        highlight(&page),
        [(Rule::AllServers2, Fired::InStep(1)), (Rule::RequestVote2, Fired::InStep(2))]
    );
    let numbers = |rule| line(&page, rule).unwrap().numbers;
    assert_eq!(
        numbers(Rule::AllServers2),
        [&format!("{candidate} has: term 1 > I have: term 0"), "→ Be a follower in term 1"]
    );
    assert_eq!(
        numbers(Rule::RequestVote2),
        [
            "votedFor = none",
            &format!("{candidate}'s last: no entry = my last: no entry"),
            "→ Yes: you get my vote"
        ]
    );
    assert_eq!(value(&page, "currentTerm"), ("0 → 1".to_owned(), true));
    assert_eq!(value(&page, "votedFor"), (format!("none → {candidate}"), true));
    assert_eq!(value(&page, "commitIndex"), ("0".to_owned(), false));
}

#[test]
fn the_section_of_the_latest_rule_is_open_until_the_visitor_chooses_another() {
    let mut page = page();
    assert_eq!(open(&page), "Followers");
    update(&mut page, Command::Time(time::Command::NextEvent));
    assert_eq!(open(&page), "Candidates", "the first event is a timeout, whichever server has it");
    vote(&mut page);
    assert_eq!(open(&page), "RequestVote");
    update(&mut page, super::Command::ChooseSection("Leaders").into());
    assert_eq!(open(&page), "Leaders");
    update(&mut page, super::Command::ChooseSection("Leaders").into());
    assert_eq!(open(&page), "RequestVote");
}

#[test]
fn an_election_follows_two_rules() {
    let mut page = page();
    update(&mut page, Command::Time(time::Command::NextEvent));
    let candidate =
        page.player.world().hosts().iter().find(|host| host.status() == sim::Status::Candidate).unwrap().id();
    update(&mut page, Command::Look(look::Command::Select(candidate)));
    assert_eq!(
        highlight(&page),
        [(Rule::Followers2, Fired::InStep(1)), (Rule::Candidates1, Fired::InStep(2))]
    );
    assert_eq!(line(&page, Rule::Candidates1).unwrap().numbers, ["→ Ask for votes in term 1"]);
}

#[test]
fn a_line_goes_back_to_where_it_last_fired_and_filters_the_reasons() {
    let mut page = page();
    let (voter, _) = vote(&mut page);
    let then = page.player.run.moment();
    update(&mut page, Command::Time(time::Command::NextEvent));
    let fired = |page: &Page| line(page, Rule::RequestVote2).unwrap().fired;
    assert_eq!(fired(&page), Some(Fired::Before(then.at)));
    update(&mut page, super::Command::ChooseRule(voter, Rule::RequestVote2).into());
    assert_eq!((page.player.run.moment(), fired(&page)), (then, Some(Fired::InStep(2))));
    assert_eq!(value(&page, "currentTerm"), ("0 → 1".to_owned(), true), "with what it changed");
    assert!(line(&page, Rule::RequestVote2).unwrap().is_chosen);
    let items = page
        .player
        .run
        .feed()
        .latest(page.screen.filter.has_routine())
        .filter(|item| page.screen.filter.admits(item));
    let rules: Vec<_> = items.map(|item| item.follows(Rule::RequestVote2)).collect();
    assert_eq!(rules, [true]);
    update(&mut page, Command::Time(time::Command::PreviousEvent));
    assert_eq!(fired(&page), None, "it has not fired yet");
}

#[test]
fn the_panel_stays_at_the_server_of_the_chosen_line() {
    let mut page = page();
    while page.player.world().leader().is_none() {
        update(&mut page, Command::Time(time::Command::NextEvent));
    }
    let leader = page.player.world().leader();
    assert_eq!(FigureView::new(&page.view_context()).server, leader);
    // Go back to the leader's election timeout, when the cluster had no leader yet.
    update(&mut page, super::Command::ChooseRule(leader.unwrap(), Rule::Followers2).into());
    assert_eq!((page.player.world().leader(), FigureView::new(&page.view_context()).server), (None, leader));
}

#[test]
fn during_playback_lines_stay_lit_for_a_moment_and_nothing_moves() {
    let mut page = page();
    update(&mut page, Command::Time(time::Command::Play));
    while page.player.world().leader().is_none() {
        update(&mut page, Command::Time(time::Command::Pass(16_667)));
    }
    assert!(matches!(line(&page, Rule::Candidates2).unwrap().fired, Some(Fired::Lately(_))));
    assert!(lines(&page).iter().all(|line| line.numbers.is_empty()));
}

#[test]
fn a_flaw_strikes_out_its_line() {
    let mut page = page();
    let set = |page: &mut Page, setting| {
        update(page, Command::World(world::Command::Switch(setting)));
    };
    assert_eq!(line(&page, Rule::RequestVote2).unwrap().flaws, []);
    set(&mut page, Setting::Flaw(Flaw::SkipElectionRestriction, true));
    assert_eq!(line(&page, Rule::RequestVote2).unwrap().flaws, [Flaw::SkipElectionRestriction]);
    assert_eq!(line(&page, Rule::JointConsensus), None);
    set(&mut page, Setting::Flaw(Flaw::ChangeTwoServersAtOnce, true));
    assert!(line(&page, Rule::JointConsensus).is_some(), "a broken rule is shown");
}

#[test]
fn options_add_their_rules() {
    let mut page = page();
    let rules = [Rule::PreVote, Rule::CheckQuorum, Rule::LeaderStickiness, Rule::Noop, Rule::ClientRequest4];
    assert!(rules.iter().all(|rule| line(&page, *rule).is_none()));
    update(&mut page, Command::World(world::Command::Complete));
    assert!(rules.iter().all(|rule| line(&page, *rule).is_some()));
}

#[test]
fn figure_13_appears_with_the_first_snapshot() {
    let has_figure = |page: &Page| line(page, Rule::InstallSnapshot5).is_some();
    let text = "servers 3\noption compact-after 1\noption load-interval 20ms\nwait 60s\n";
    let mut page = Page::new(&Options { text: Some(text.to_owned()), ..Options::default() }, 1, Vec::new());
    assert!(!has_figure(&page));
    while !page.player.run.firings().has(Rule::Compaction) {
        update(&mut page, Command::Time(time::Command::NextEvent));
    }
    assert!(has_figure(&page));
}

#[test]
fn nothing_is_given_away_while_a_question_waits() {
    let text = "elect S1\nrequest set x 1\nuntil all commit 1\nask Q\ndecide S1 commit\n";
    let mut page = Page::new(&Options { text: Some(text.to_owned()), ..Options::default() }, 1, Vec::new());
    while !page.player.waits_for_answer() {
        update(&mut page, Command::Lesson(lesson::Command::Next));
    }
    assert_eq!(FigureView::new(&page.view_context()).server, None);
    assert!(lines(&page).iter().all(|line| line.fired.is_none() && line.numbers.is_empty()));
    assert_eq!(value(&page, "commitIndex"), (String::new(), false));
    update(&mut page, Command::Lesson(lesson::Command::ShowMe));
    assert_eq!(value(&page, "commitIndex").0, "1");
    assert!(lines(&page).iter().any(|line| line.fired.is_some()));
}

#[test]
fn the_section_on_disk_says_what_the_server_has_stored() {
    let mut page = page();
    let (voter, _) = vote(&mut page);
    let status = |page: &Page| {
        let cx = page.view_context();
        let figure = FigureView::new(&cx);
        figure.status(figure.sections().last().unwrap(), voter)
    };
    while 0 < page.player.world().host(voter).unwrap().disk().writing() {
        assert_eq!(status(&page), format!("{voter} uses it now"));
        update(&mut page, Command::Time(time::Command::NextEvent));
    }
    assert_eq!(status(&page), "term 1, 0 entries");
}
