use sim::ServerAction;

use super::*;
use crate::features::logs::columns::width_of;
use crate::features::shared::options::Options;
use crate::features::{Page, lesson, logs, time};

fn page(query: &str, frames: u32) -> Page {
    let (options, notices) = Options::parse(query);
    let mut page = Page::new(&options, 4, notices);
    play(&mut page, frames);
    page
}

fn play(page: &mut Page, frames: u32) {
    for _ in 0..frames {
        page.update(time::Command::Pass(16_667), &mut Vec::new());
    }
}

fn table(page: &Page) -> Table {
    Table::new(&page.view_context().for_feature())
}

fn look(page: &mut Page, action: impl Into<crate::features::Command>) -> Table {
    page.update(action, &mut Vec::new());
    table(page)
}

fn row(table: &Table, server: ServerId) -> &Row {
    table.rows.iter().find(|row| row.server == server).unwrap()
}

#[test]
fn an_empty_table_has_space_for_new_entries() {
    let table = table(&page("servers=3", 0));
    assert_eq!((table.last(), table.rows.len()), (MIN_COLUMNS, 3));
    assert!(table.rows.iter().all(|row| row.cells.iter().all(Option::is_none) && row.progress.is_none()));
}

#[test]
fn a_long_log_is_one_fold_and_its_last_entries_until_a_cell_of_the_fold_is_selected() {
    let mut page = page("servers=3&load=100&speed=1", 1_200);
    let (folded, last) = (table(&page), table(&page).last());
    assert!(120 < last, "{last} entries");
    let wide = |table: &Table| {
        table.columns.iter().filter(|column| column.is_wide).map(|column| column.to).collect::<Vec<_>>()
    };
    assert_eq!(
        (folded.columns[0], wide(&folded)),
        (Column { from: 1, to: last - 3, is_wide: false, is_tight: false }, vec![last - 2, last - 1, last])
    );
    let opened = look(
        &mut page,
        logs::Command::Choose(LogCell { server: ServerId::new(1), index: Some(LogIndex(60)) }),
    );
    let ends: Vec<u64> = opened.columns.iter().map(|column| column.to).collect();
    assert_eq!((&ends[..5], wide(&opened)[0]), (&[57, 58, 59, 60, last - 3][..], 60));
}

/// A property test of the collapsed columns, while leaders crash, restart and get cut off.
#[test]
#[ignore = "slow"]
fn each_cell_is_true_of_all_its_entries_and_logs_that_differ_look_different() {
    let (mut merged, mut differences) = (0, 0);
    for seed in 1..=4 {
        let mut page = page(&format!("servers=5&load=100&speed=1&seed={seed}"), 0);
        for round in 0..60 {
            let (world, server) = (page.player.world(), ServerId::new(1 + round % 5));
            let alone = |server| sim::ClusterAction::Partition(vec![ServerSet::from_iter([server])]);
            match (round % 4, world.leader()) {
                (0, Some(leader)) => page.act(sim::Action::Cluster(alone(leader))),
                (1, _) => page.act(sim::Action::Links(sim::Links::ALL, sim::LinkAction::Heal)),
                _ if world.server(server).is_none() => {
                    page.act(sim::Action::Server(server, ServerAction::Restart))
                }
                (2, _) if round % 3 == 0 => page.act(sim::Action::Server(server, ServerAction::Crash)),
                _ => {}
            }
            play(&mut page, 25);
            let (table, world) = (table(&page), page.player.world());
            assert!(
                table.columns.windows(2).all(|pair| pair[0].to + 1 == pair[1].from)
                    && table.columns[0].from == 1
            );
            for (place, column) in table.columns.iter().enumerate() {
                let terms = |host: &Host| {
                    (column.from..=column.to)
                        .map(|index| host.log().term_at(LogIndex(index)))
                        .collect::<Vec<_>>()
                };
                for (host, row) in
                    world.hosts().iter().zip(&table.rows).filter(|(_, row)| row.base < column.from)
                {
                    let cell = row.cells[place].as_ref();
                    assert!(terms(host).iter().all(|term| term.is_some() == cell.is_some()), "{column:?}");
                    let known = host.last_commit_index().0;
                    let is_true = |cell: &Cell| {
                        [column.from, column.to].iter().all(|index| cell.committed == Some(*index <= known))
                    };
                    assert!(cell.is_none_or(is_true), "{column:?}");
                    let (first, first_cell) = (&world.hosts()[0], table.rows[0].cells[place].as_ref());
                    let looks_alike = cell.map(|cell| &cell.terms) == first_cell.map(|cell| &cell.terms);
                    assert!(
                        column.from <= table.rows[0].base || looks_alike == (terms(host) == terms(first)),
                        "{column:?}"
                    );
                    merged += usize::from(cell.is_some_and(|cell| 1 < cell.terms.len()));
                    differences += usize::from(!looks_alike);
                }
            }
        }
    }
    assert!(0 < merged && 0 < differences, "{merged} folds with several terms, {differences} differences");
}

#[test]
fn a_lessons_logs_fit_a_phone_without_folds() {
    let table = table(&page("scenario=log-figure-7", 0));
    assert!(width_of(&table.columns) <= MAX_UNFOLDED && 10 < table.last());
    assert!(table.columns.iter().all(|column| !column.is_fold()));
}

#[test]
fn entries_that_all_servers_have_compacted_are_one_column() {
    let mut page = page("servers=3&load=100&speed=1", 600);
    let leader = page.player.world().leader().unwrap();
    page.act(sim::Action::Server(leader, ServerAction::Compact));
    let compacted = table(&page);
    assert!(0 < row(&compacted, leader).base_term);
    assert!(
        compacted.rows.iter().all(|row| row.cells[0].is_none() == (row.server == leader)),
        "the others still have entries"
    );
    for server in ServerSet::first(3).iter() {
        page.act(sim::Action::Server(server, ServerAction::Compact));
    }
    let min_base = page.player.world().hosts().iter().map(|host| host.log().base_index().0).min();
    assert_eq!(Some(table(&page).columns[0].to), min_base);
}

#[test]
fn a_crash_changes_no_cell_and_a_restart_makes_all_of_them_hollow() {
    let mut page = page("servers=3&load=250&speed=1&panels=all", 200);
    let leader = page.player.world().leader().unwrap();
    let before = look(&mut page, crate::features::look::Command::Select(leader));
    assert!(before.rows.iter().all(|row| row.progress.is_none() == (row.server == leader)));
    let states = |table: &Table| {
        row(table, leader).cells.iter().flatten().map(|cell| cell.committed).collect::<Vec<_>>()
    };
    page.act(sim::Action::Server(leader, ServerAction::Crash));
    let crashed = table(&page);
    assert_eq!((row(&crashed, leader).status, &row(&crashed, leader).machine), (Status::Crashed, &None));
    assert!(states(&before).contains(&Some(true)) && states(&crashed) == states(&before));
    assert!(crashed.rows.iter().all(|row| row.progress.is_none()));
    page.act(sim::Action::Server(leader, ServerAction::Restart));
    assert!(states(&table(&page)).iter().all(|state| *state == Some(false)));
}

#[test]
fn with_the_tools_an_entry_is_in_memory_before_it_is_on_disk() {
    let mut page = page("servers=3&load=250&speed=1&paused&panels=all", 0);
    let mut seen = (false, false);
    for _ in 0..400 {
        for cell in
            look(&mut page, time::Command::NextEvent).rows.iter().flat_map(|row| row.cells.iter().flatten())
        {
            seen = (seen.0 | cell.on_disk, seen.1 | !cell.on_disk);
        }
    }
    assert_eq!(seen, (true, true));
}

#[test]
fn keys_move_between_cells_and_stop_at_the_edges() {
    let mut page = page("servers=3&load=250&speed=1", 200);
    let [s1, s2] = [1, 2].map(ServerId::new);
    let at = |server, index: u64| Some(LogCell { server, index: Some(LogIndex(index)) });
    let state = |server| Some(LogCell { server, index: None });
    let last = table(&page).last();
    for (from, key, to) in [
        (at(s1, 1), "ArrowRight", at(s1, 2)),
        (at(s1, 2), "ArrowDown", at(s2, 2)),
        (at(s2, 2), "ArrowUp", at(s1, 2)),
        (at(s1, 2), "ArrowUp", None),
        (at(s1, 1), "ArrowLeft", at(s1, 1)),
        (at(s1, 3), "Home", at(s1, 1)),
        (at(s1, 3), "End", at(s1, last)),
        (at(s1, last), "ArrowRight", state(s1)),
        (state(s1), "ArrowDown", state(s2)),
        (state(s1), "ArrowLeft", at(s1, last)),
        (at(s1, 3), "PageUp", at(s1, 1)),
        (at(s1, 3), "a", None),
    ] {
        let table = look(&mut page, from.map_or(logs::Command::CloseEntry, logs::Command::Choose));
        assert_eq!(table.cell_after_key(key), to, "{key} from {from:?}");
    }
    let table = look(&mut page, logs::Command::CloseEntry);
    let leader = page.player.world().leader().unwrap();
    assert_eq!(
        table.cell_after_key("ArrowLeft").map(|cell| cell.server),
        Some(leader),
        "it begins at the leader"
    );
    assert_eq!(table.cell_after_key("Home"), None);
}

#[test]
fn a_question_about_the_present_commits_hides_them_until_it_is_answered() {
    let committed = |decision: &str| {
        let text = format!("elect S1\nrequest set x 1\nuntil all commit 1\nask Q\n{decision}\n");
        let options = Options { text: Some(text), ..Options::default() };
        let mut page = Page::new(&options, 1, Vec::new());
        while !page.player.waits_for_answer() {
            page.update(lesson::Command::Next, &mut Vec::new());
        }
        let shown = |page: &Page| table(page).rows[0].cells[0].as_ref().unwrap().committed;
        let before = shown(&page);
        page.update(lesson::Command::ShowMe, &mut Vec::new());
        [before, shown(&page)]
    };
    for decision in [
        "decide S1 commit",
        "decide S1 commit 1",
        "decide how many servers commit 1",
        "choice S1 applied 1: A\nchoice S1 applied 0: B\ndecide",
    ] {
        assert_eq!(committed(decision), [None, Some(true)], "{decision}");
    }
    assert_eq!(committed("decide S1 log"), [Some(true); 2]);
}

#[test]
fn the_columns_that_a_lesson_keeps_for_later_entries_are_blank() {
    let writes: String =
        (1..=5).map(|value| format!("request C1 S1 set x {value}\nuntil C1 answered\n")).collect();
    let text =
        format!("servers 3\nelect S1\nask How many entries will S1 have?\n{writes}decide S1 log\nsay Five.");
    let mut page = Page::new(&Options { text: Some(text), ..Options::default() }, 1, Vec::new());
    page.player.skip_description();
    let table = Table::new(&page.view_context().for_feature());
    assert_eq!((table.columns.len(), table.rows[0].shown), (5, MIN_COLUMNS));
}
