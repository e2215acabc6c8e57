use super::*;
use crate::features::shared::options::Options;
use crate::features::{Page, cluster, look, stage, time};

fn page(servers: u8) -> Page {
    Page::new(
        &Options { servers, names_panels: true, autoplay: Some(false), ..Options::default() },
        1,
        Vec::new(),
    )
}

fn id(number: u8) -> ServerId {
    ServerId::new(number)
}

fn set<const N: usize>(numbers: [u8; N]) -> ServerSet {
    numbers.map(id).into_iter().collect()
}

fn press(page: &mut Page, keys: &[&str]) {
    for key in keys {
        let action = page.key(key).expect("the key does something");
        page.update(action, &mut Vec::new());
    }
}

fn stage(page: &mut Page, action: impl Into<crate::features::Command>) {
    page.update(action, &mut Vec::new());
}

/// The cut links, as pairs of sender and receiver.
fn cut(page: &Page) -> Vec<(u8, u8)> {
    player::servers::cut(page.player.world()).map(|(from, to)| (from.number(), to.number())).collect()
}

fn between(all: u8, some: ServerSet) -> Vec<(u8, u8)> {
    let all = ServerSet::first(all);
    let pairs = all.iter().flat_map(|from| all.iter().map(move |to| (from, to)));
    let parted = pairs.filter(|(from, to)| some.contains(*from) != some.contains(*to));
    parted.map(|(from, to)| (from.number(), to.number())).collect()
}

#[test]
fn shortcuts_alone_partition_and_heal_the_cluster() {
    let mut page = page(5);
    press(&mut page, &["z", "1", "5", "4", "4", "z"]);
    assert_eq!(cut(&page), between(5, set([1, 5])));
    assert_eq!(
        (page.features.stage.tool, page.player.selection()),
        (None, None),
        "numbers choose for the tool, and open no card"
    );
    assert_eq!(page.player.world().events(), 1, "it is one action");
    press(&mut page, &["Z"]);
    assert_eq!((cut(&page), page.player.notices.list().len()), (vec![], 0));
}

#[test]
fn enter_separates_the_chosen_servers_even_if_a_server_is_selected() {
    let mut page = page(5);
    press(&mut page, &["3", "z", "1", "5", "Enter"]);
    assert_eq!((cut(&page), page.features.stage.tool), (between(5, set([1, 5])), None));
    assert_eq!(page.player.selection(), Some(Selected::Server(id(3))), "its card stays open");
    press(&mut page, &["Z", "z", "Enter"]);
    assert_eq!((cut(&page), page.player.notices.list().len()), (vec![], 1), "it says that none is chosen");
}

#[test]
fn links_that_are_cut_stay_cut_after_another_partition() {
    let mut page = page(5);
    press(&mut page, &["z", "1", "z", "z", "2", "z"]);
    let mut both: Vec<_> = between(5, set([1])).into_iter().chain(between(5, set([2]))).collect();
    both.sort_unstable();
    both.dedup();
    assert_eq!(cut(&page), both);
    stage(&mut page, stage::Command::Rejoin(set([1])));
    assert_eq!(
        cut(&page),
        between(5, set([2])).into_iter().filter(|(a, b)| *a != 1 && *b != 1).collect::<Vec<_>>()
    );
}

#[test]
fn a_partition_needs_a_selection_and_others() {
    let mut page = page(3);
    for keys in [&["z", "z"][..], &["1", "2", "3", "z"]] {
        press(&mut page, keys);
        assert_eq!(
            (cut(&page), page.player.notices.list().len()),
            (vec![], 1),
            "it says why: {:?}",
            page.player.notices.list()
        );
    }
    press(&mut page, &["Escape"]);
    assert_eq!(page.features.stage.tool, None);
}

#[test]
fn two_numbers_cut_a_link_and_a_shortcut_heals_one_direction() {
    let mut page = page(5);
    press(&mut page, &["q", "3", "1"]);
    assert_eq!((cut(&page), page.features.stage.link), (vec![(1, 3), (3, 1)], Some((id(1), id(3)))));
    press(&mut page, &["j"]);
    assert_eq!(cut(&page), [(3, 1)]);
    press(&mut page, &["J", "j"]);
    assert_eq!(cut(&page), [(1, 3)]);
    press(&mut page, &["3", "1"]);
    assert_eq!(cut(&page), [], "a link that is cut in any way is healed");
    press(&mut page, &["Escape"]);
    assert_eq!((page.features.stage.tool, page.features.stage.link), (None, None));
}

#[test]
fn a_line_that_splits_the_servers_in_two_is_a_partition() {
    for side in 1..0b11110_u64 {
        let some: ServerSet = (1..=5).filter(|number| side & 1 << number != 0).map(id).collect();
        if some.is_empty() || some.len() == 5 {
            continue;
        }
        let all = ServerSet::first(5);
        let crossed = some.iter().flat_map(|one| {
            all.difference(some).iter().map(move |other| (one.min(other), one.max(other))).collect::<Vec<_>>()
        });
        let mut page = page(5);
        stage(&mut page, stage::Command::Stroke(crossed.collect()));
        assert_eq!((cut(&page), page.player.world().events()), (between(5, some), 1));
    }
    let mut page = page(5);
    stage(&mut page, stage::Command::Stroke(vec![(id(1), id(3)), (id(2), id(4)), (id(1), id(4))]));
    assert_eq!(cut(&page), [(1, 3), (1, 4), (2, 4), (3, 1), (4, 1), (4, 2)]);
    assert_eq!(page.player.notices.list(), []);
}

#[test]
fn a_new_run_cancels_the_tool() {
    let mut page = page(3);
    press(&mut page, &["q", "1"]);
    page.update(Command::Cluster(cluster::Command::StartAgain), &mut Vec::new());
    assert_eq!(page.features.stage.tool, None);
    page.update(Command::Look(look::Command::Select(id(1))), &mut Vec::new());
    assert_eq!(page.player.selection(), Some(Selected::Server(id(1))));
    page.update(Command::Time(time::Command::NextEvent), &mut Vec::new());
}
