use planner::FormField;

use crate::features::prelude::*;
use crate::features::shared::options::Options;
use crate::features::{Page, look, plan, time};

fn page(query: &str) -> Page {
    let (options, notices) = Options::parse(query);
    assert_eq!(notices, [""; 0]);
    let mut page = Page::new(&options, 1, notices);
    page.screen.location.address = "https://raft.example/".to_owned();
    page
}

fn run(page: &mut Page, command: impl Into<Command>) -> Vec<SideEffect> {
    let mut effects = Vec::new();
    page.update(command.into(), &mut effects);
    effects
}

/// Runs 60 frames (one second) and returns the report's headline.
fn headline(page: &mut Page) -> String {
    (0..60).for_each(|_| _ = run(page, time::Command::Pass(16_667)));
    page.state::<plan::State>().report.as_ref().expect("a second is enough").headline.clone()
}

#[test]
#[ignore = "slow"]
fn a_link_opens_the_same_plan_whatever_the_visitor_has_planned_before() {
    let mut first = page("plan");
    run(&mut first, plan::Command::Enter(FormField::Ping, "40 80 75".to_owned()));
    let first_headline = headline(&mut first);
    let [SideEffect::Copy(link)] = &run(&mut first, plan::Command::CopyLink)[..] else {
        panic!("it is copied")
    };
    let mut second = page(link.split_once('?').unwrap().1);
    second.restore_preferences("plan product:k3s");
    assert_eq!(headline(&mut second), first_headline);
}

#[test]
#[ignore = "slow"]
fn a_wrong_field_keeps_the_last_figures_and_offers_no_link() {
    let mut page = page("plan");
    let first_headline = headline(&mut page);
    run(&mut page, plan::Command::Enter(FormField::Disk, "slow".to_owned()));
    assert_eq!(headline(&mut page)[..20], first_headline[..20]);
    assert_ne!(page.view_context().availability(plan::Command::CopyLink), Availability::Enabled);
}

#[test]
fn an_unknown_column_is_asked_about_until_it_is_answered_but_not_in_the_draft_of_an_older_version() {
    let mut page = page("plan");
    run(&mut page, plan::Command::Enter(FormField::Ping, "from,to,Laufzeit\noslo,rome,40".to_owned()));
    let form = page.state::<plan::State>().form.clone();
    assert!(super::form_of(&super::draft_of(&form)).unwrap().has_question());
    run(&mut page, plan::Command::Answer(form.answers().remove(0).1));
    assert_eq!(page.state::<plan::State>().error, None);

    let older = super::form_of(r#"{"ping":"from,to,Laufzeit\noslo,rome,40"}"#).unwrap();
    assert_eq!(older.read(), page.state::<plan::State>().form.read());
}

#[test]
fn nothing_is_simulated_while_the_plan_is_not_shown() {
    let mut page = page("plan");
    assert!(page.is_busy());
    run(&mut page, look::Command::Show(Scene::Lessons));
    assert!(!page.is_busy());
}

#[test]
#[ignore = "slow"]
fn sites_without_a_round_trip_get_their_majority_and_with_a_ping_their_times() {
    let mut page = page("plan=members:north,north,south");
    assert!(headline(&mut page).starts_with("Without north, there is no majority."));
    run(&mut page, plan::Command::Enter(FormField::Ping, "~12ms".to_owned()));
    assert!(headline(&mut page).starts_with("After a crash"));
}
