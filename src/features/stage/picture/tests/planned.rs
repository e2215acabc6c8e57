//! Tests that a lesson keeps one layout for all its steps, and that the ticket shop reflects the state of the run.

use super::*;
use crate::features::tests::inventing::read_until;

fn of_text(statements: &str) -> Page {
    let mut page = Page::new(
        &Options { text: Some(statements.replace("; ", "\n")), ..Options::default() },
        1,
        Vec::new(),
    );
    update(&mut page, Command::Stage(stage::Command::Resize(860, 540)));
    page
}

fn drawn(page: &Page) -> String {
    crate::prerender::render(picture(&(view(page), false, Callback::noop())))
}

fn check_lesson(name: &str) {
    let mut first = Vec::new();
    each_step(name, |page, step| {
        let has_rows = page.screen.plan.as_ref().is_some_and(|plan| plan.has_logs());
        let in_rows = has_rows.then_some(stage::Command::ResizeRows(382, 340));
        let sizes =
            [stage::Command::Resize(860, 330), stage::Command::Resize(382, 320)].into_iter().chain(in_rows);
        let layout_after = |resize| {
            update(page, Command::Stage(resize));
            view(page).background.layout
        };
        let layouts: Vec<Layout> = sizes.map(layout_after).collect();
        if first.is_empty() {
            first.clone_from(&layouts);
        }
        assert_eq!(layouts, first, "{step}");
    });
}

#[test]
fn no_server_and_no_client_moves_when_clients_members_splits_or_facts_come_and_go() {
    ["read-index", "membership-more-servers", "basics-6-split", "story-5-log"]
        .into_iter()
        .for_each(check_lesson);
}

#[test]
#[ignore = "slow"]
fn sweep_every_lesson_has_one_layout_for_each_size() {
    lessons::LESSONS.iter().for_each(|lesson| check_lesson(lesson.name));
}

#[test]
fn an_authors_scenario_has_room_for_a_later_server_and_client_from_its_first_step() {
    let page = of_text(
        "servers 3; say First.; elect S1; request C2 S1 set x 1; until C2 answered; add S4; wait 100ms; say Later.",
    );
    let layout = view(&page).background.layout;
    assert_eq!((page.player.world().hosts().len(), layout.servers.len(), layout.clients.len()), (3, 4, 1));
}

#[test]
fn the_plan_of_a_very_long_scenario_is_made_from_its_beginning() {
    let page = of_text("servers 3; say First.; elect S1; wait 3000s; add S4; say Much later.");
    assert_eq!(page.screen.plan.as_ref().unwrap().stage.servers.len(), 3);
}

const SHOP: &str = "servers 3; name C1 Ana; name C2 Ben; name seat 0 free; name seat 1 Ana; name seat 2 Ben; name answered 0 ticket; \
                    # focus shop; elect S1; request C3 S1 set seat 0; until C3 answered";

/// Sends these requests to the ticket shop. Returns the CSS class that says whether the seat is sold, and the number of tickets that the
/// buyers hold.
fn shop_after(requests: &[&str]) -> (String, usize) {
    let answered = |request: &&str| format!("; request {request}; until {} answered", &request[..2]);
    let mut page =
        of_text(&format!("{SHOP}{}; say Look.", requests.iter().map(answered).collect::<String>()));
    read_until(&mut page, |player| !player.has_next_step());
    let svg = drawn(&page);
    let seat = svg.split("class=\"shop ").nth(1).unwrap().split('"').next().unwrap();
    (seat.to_owned(), svg.matches("class=\"ticket held\"").count())
}

#[test]
fn a_buyer_has_a_ticket_from_the_answer_until_canceling_and_the_seat_counts_the_tickets() {
    let (ana_buys, ben_buys) = ("C1 S1 cas seat 0 1", "C2 S1 cas seat 0 2");
    let cases: [(&[&str], _, _); 7] = [
        (&[], "unsold", 0),
        (&["C1 S1 get seat"], "unsold", 0),
        (&[ana_buys], "sold", 1),
        (&[ana_buys, ben_buys, ana_buys, "C1 S1 get seat"], "sold", 1),
        (&[ana_buys, "C1 S1 cas seat 1 0"], "unsold", 0),
        (&[ana_buys, "C1 S1 cas seat 1 0", ben_buys], "sold", 1),
        (&[ana_buys, "C3 S1 set seat 0", ben_buys], "sold-twice", 2),
    ];
    for (requests, seat, tickets) in cases {
        assert_eq!(shop_after(requests), (seat.to_owned(), tickets), "{requests:?}");
    }
}

#[test]
fn names_alone_bring_no_shop() {
    assert!(!drawn(&of_text(&format!("{}; say Look.", SHOP.replace("# focus shop; ", "")))).contains("shop"));
}
