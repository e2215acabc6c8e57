use super::*;
use crate::features::tests::{page, update};
use crate::features::{Command, look, notices, opening, time, why};

const FRAME: Command = Command::Time(time::Command::Pass(16_667));

fn press(page: &mut Page, key: &str) {
    let action = page.key(key).expect("the key does something");
    update(page, action);
}

fn notices(page: &Page) -> Vec<&str> {
    page.player.notices.list().iter().map(|notice| &*notice.text).collect()
}

#[test]
fn a_notice_goes_with_the_next_thing_that_the_visitor_does() {
    let next = [Command::Time(time::Command::NextEvent), Command::Why(why::Command::Routine)];
    for next in next {
        let mut page = page("paused");
        press(&mut page, "t");
        assert_eq!(notices(&page), ["Select a server first. Click it or press its number"]);
        for waiting in [FRAME, Command::Opening(opening::Command::Drag(false))] {
            update(&mut page, waiting);
            assert_eq!(page.player.notices.list().len(), 1, "nothing was done");
        }
        update(&mut page, next);
        assert_eq!(notices(&page), [""; 0]);
    }
}

#[test]
fn what_came_of_a_deed_is_told_even_if_it_is_refused_again() {
    let mut page = page("paused");
    press(&mut page, "t");
    let first = page.player.notices.list()[0].id;
    press(&mut page, "t");
    assert!(
        page.player.notices.list().len() == 1 && first < page.player.notices.list()[0].id,
        "a screen reader says it again"
    );
    press(&mut page, "d");
    assert_eq!(notices(&page), ["Select a message first. Click it or press m"]);
}

#[test]
fn an_error_in_the_request_stays_until_it_is_corrected() {
    let mut page = page("paused&servers=3");
    update(&mut page, Command::Look(look::Command::Select(ServerId::new(1))));
    let write = |page: &mut Page, request: &str| {
        update(page, Command::Server(server::Command::TypeRequest(request.to_owned())));
    };
    write(&mut page, "set x");
    press(&mut page, "r");
    assert!(notices(&page)[0].starts_with("Fix the request first"), "{:?}", notices(&page));
    press(&mut page, "ArrowRight");
    write(&mut page, "set x y");
    assert_eq!(page.player.notices.list().len(), 1, "it is still wrong");
    write(&mut page, "set x 5");
    assert_eq!(notices(&page), [""; 0]);
}

#[test]
fn a_wrong_setting_in_the_address_is_told_until_it_is_dismissed() {
    let mut page = page("speeed=1&paused");
    press(&mut page, "ArrowRight");
    let [wrong] = page.player.notices.list() else { panic!("{:?}", page.player.notices.list()) };
    let wrong = wrong.id;
    press(&mut page, "1");
    press(&mut page, "Escape");
    assert_eq!(page.player.notices.list().len(), 1, "Escape closes one thing at a time");
    let mut other = crate::features::tests::page("speeed=1&paused");
    update(&mut page, Command::Notices(notices::Command::Dismiss(wrong)));
    press(&mut other, "Escape");
    assert_eq!((notices(&page), notices(&other)), (vec![], vec![]));
    assert_eq!(other.key("Escape"), None, "it is left to the host page");
}
