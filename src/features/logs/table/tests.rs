use sim::ServerAction;

use super::*;
use crate::features::logs::columns::percent_of;
use crate::features::shared::options::Options;
use crate::features::{Page, lesson, logs, time};

/// The rooms that Chromium measures in free play, at 1366×650 and 390×664.
const LAPTOP: Room = Room { width: 4_400, row: 265, target: 200 };
const PHONE: Room = Room { width: 2_600, row: 145, target: 0 };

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

/// Free play with the leader S1, after these statements.
fn after(statements: &str, room: Room) -> Page {
    let mut page = page("seed=1&paused&load=0", 0);
    page.update(logs::Command::Resize(room), &mut Vec::new());
    run(&mut page, &format!("elect S1; {statements}"));
    page
}

fn run(page: &mut Page, statements: &str) {
    for statement in statements.split(';').map(str::trim).filter(|statement| !statement.is_empty()) {
        page.player.run_typed(player::read_statement(statement).ok().flatten().expect(statement));
        while page.player.is_under_way() {
            play(page, 1);
        }
        play(page, 1);
    }
}

fn writes(count: u64) -> String {
    (1..=count).map(|value| format!("request C1 S1 set x {value}; until C1 answered; ")).collect::<String>()
        + "wait 100ms"
}

fn headings(table: &Table) -> String {
    table.layout.columns.iter().map(|column| column.heading()).collect::<Vec<_>>().join(" ")
}

#[test]
fn an_empty_table_has_space_for_new_entries() {
    let table = table(&page("servers=3", 0));
    assert_eq!((table.last, table.rows.len()), (MIN_COLUMNS, 3));
    assert!(table.rows.iter().all(|row| row.cells.iter().all(Option::is_none) && row.next.is_none()));
}

#[test]
fn the_command_goes_first_and_twelve_entries_fit_a_phone_and_twenty_a_laptop() {
    for (room, entries, form) in [
        (LAPTOP, 5, Form::Wide),
        (LAPTOP, 12, Form::Paper),
        (LAPTOP, 20, Form::Narrow),
        (PHONE, 4, Form::PaperLine),
        (PHONE, 12, Form::Narrow),
    ] {
        let table = table(&after(&writes(entries), room));
        assert_eq!(table.layout.form, form, "{entries} entries");
        assert!(table.layout.columns.iter().all(|column| !column.is_fold()), "{}", headings(&table));
        assert_eq!(table.rows[0].machine, Some(format!("x={entries}")));
    }
}

#[test]
fn a_new_entry_moves_no_cell_while_the_form_stays_the_same() {
    let mut layouts: Vec<_> =
        (1..=18).map(|entries| table(&after(&writes(entries), LAPTOP)).layout).collect();
    layouts.dedup_by_key(|layout| layout.columns.len());
    assert_eq!(layouts.len(), 3);
}

#[test]
fn the_oldest_entries_fold_first_with_one_column_for_each_term() {
    let terms: String = [(1, 20), (2, 27), (3, 5), (4, 6)]
        .iter()
        .map(|(term, count)| format!("{term} ").repeat(*count))
        .collect();
    let mut page = page("servers=3&paused&load=0", 0);
    run(&mut page, &format!("state all term 4 log {terms}"));
    assert_eq!(
        headings(&look(&mut page, logs::Command::Resize(PHONE))),
        "1–20 21–47 48–52 53 54 55 56 57 58"
    );
    let chosen = LogCell { server: ServerId::new(1), index: Some(LogIndex(30)) };
    look(&mut page, logs::Command::Resize(LAPTOP));
    let opened = headings(&look(&mut page, logs::Command::Choose(chosen)));
    assert!(opened.starts_with("1–20 21–29 30 31–"), "{opened}");
    assert_eq!(look(&mut page, logs::Command::End).chosen.and_then(|cell| cell.index), Some(LogIndex(58)));
}

#[test]
fn terms_that_have_no_room_become_one_gap() {
    let terms: String = (1..=40).map(|term| format!("{term} ")).collect();
    let mut page = page("servers=3&paused&load=0", 0);
    run(&mut page, &format!("state all term 40 log {terms}"));
    assert_eq!(
        headings(&look(&mut page, logs::Command::Resize(PHONE))),
        "… 30 31 32 33 34 35 36 37 38 39 40"
    );
}

/// A property test of the columns in any room, while leaders crash, restart, compact their logs and get cut off.
#[test]
#[ignore = "slow"]
fn the_columns_fit_and_each_cell_is_true_of_all_its_entries() {
    let (mut folds, mut gaps, mut pointers) = (0, 0, 0);
    for seed in 1..=4 {
        let mut page = page(&format!("servers=5&load=100&speed=1&seed={seed}"), 0);
        let mut dice = raft::Dice::new(seed);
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
                (3, _) if round % 7 == 0 => page.act(sim::Action::Server(server, ServerAction::Compact)),
                _ => {}
            }
            play(&mut page, 1 + dice.below(40) as u32);
            let room = Room {
                width: 1_800 + dice.below(4_000) as u32,
                row: 120 + dice.below(200) as u32,
                target: 0,
            };
            let table = look(&mut page, logs::Command::Resize(room));
            let Layout { columns, unit, least_unit, state, .. } = &*table.layout;
            assert!(columns.windows(2).all(|pair| pair[0].to + 1 == pair[1].from) && columns[0].from == 1);
            assert!(percent_of(columns) * unit / 100 + state <= room.width && least_unit * 4 / 5 <= *unit);
            for (host, row) in page.player.world().hosts().iter().zip(&table.rows) {
                if let Some(next) = row.next.filter(|next| next.is_probing) {
                    assert!(columns.contains(&Column::single(next.index.0)), "{}", headings(&table));
                    pointers += 1;
                }
                for (column, cell) in
                    columns.iter().zip(&row.cells).filter(|(column, _)| row.base < column.from)
                {
                    let is_true = |index: u64| {
                        let committed = Some(index <= host.last_commit_index().0);
                        let real = host.log().term_at(LogIndex(index)).map(|term| (term, committed));
                        real == cell.as_ref().map(|cell| (cell.term, cell.committed))
                    };
                    assert!(column.is_gap || (column.from..=column.to).all(is_true), "{column:?}");
                    folds += usize::from(column.is_fold() && !column.is_gap);
                    gaps += usize::from(column.is_gap);
                }
            }
        }
    }
    assert!(0 < folds && 0 < gaps && 0 < pointers, "{folds} folds, {gaps} gaps, {pointers} pointers");
}

#[test]
fn a_lessons_logs_fit_a_phone_without_folds() {
    let table = table(&page("scenario=log-figure-7", 0));
    assert!(10 < table.last && table.layout.columns.iter().all(|column| !column.is_fold()));
}

/// Each pointer as *S2 at 4*, followed by a question mark if the leader is asking about the entry before it.
fn pointers(page: &Page) -> String {
    let words = |row: &Rc<Row>| {
        let next = row.next?;
        Some(format!("{} at {}{}", row.server, next.index, if next.is_probing { "?" } else { "" }))
    };
    table(page).rows.iter().filter_map(words).collect::<Vec<_>>().join(", ")
}

#[test]
fn only_a_follower_that_is_behind_gets_the_leaders_next_index() {
    let mut page = after("request C1 S1 set x 1; until S1 log 1", LAPTOP);
    assert_eq!(pointers(&page), "", "an ordinary write");
    run(&mut page, "wait 200ms; crash S2; cut S3 <-> all");
    assert_eq!(pointers(&page), "", "they lack nothing");
    run(&mut page, "request C1 S1 set x 2; until C1 answered");
    assert_eq!(pointers(&page), "S2 at 2, S3 at 2");
    run(
        &mut page,
        "crash S3; request C1 S1 set x 3; until C1 answered; wait 100ms; elect S4 with S1 S5; restart S2",
    );
    assert_eq!(pointers(&page), "S2 at 4?, S3 at 4");
    run(&mut page, "until S4 said stepped-back");
    assert_eq!(pointers(&page), "S2 at 3?, S3 at 4");
    run(&mut page, "until S2 log 3");
    assert_eq!(pointers(&page), "S3 at 4");
}

fn tally(page: &Page) -> String {
    let counts = table(page).counts;
    let of_leader = counts.of_leader.map(|count| format!("{}: {}", count.name, count.words));
    of_leader
        .or(counts.copies.map(|copies| format!("{}: {}", copies.name, copies.words())))
        .unwrap_or_default()
}

#[test]
fn the_tally_says_why_a_majority_is_not_enough_for_an_entry_of_an_earlier_term() {
    // Figure 8 (c): S1 leads a later term, and has copied its old entry to a majority.
    let mut page = after(
        "wait 100ms; cut S1 -> all; request C12 S1 set x 2; until S1 log 1; wait 10ms; crash S1; heal; restart S1; elect S1; wait 200ms",
        LAPTOP,
    );
    assert_eq!(tally(&page), "Entry 1 (x←2): 5 of 5, not committed: old term");
    let detail = page.player.narration(player::account::words::Voice::Visitor).detail;
    assert!(detail.contains("Entry 1 is on a majority, but it's from term 1."), "{detail}");
    look(&mut page, crate::features::look::Command::Select(ServerId::new(1)));
    assert_eq!(tally(&page), "x←2: S1 counts 5 of 5, but its term is old");
    page.player.deselect();
    run(&mut page, "request C13 S1 set x 3; wait 200ms");
    assert_eq!(tally(&page), "Entry 2 (x←3): 5 of 5, committed");
}

#[test]
fn a_new_leader_doesnt_count_the_copies_of_an_entry_that_it_knows_to_be_committed() {
    let mut page = after(&(writes(1) + "; elect S5"), LAPTOP);
    look(&mut page, crate::features::look::Command::Select(ServerId::new(5)));
    assert_eq!(tally(&page), "x←1: S5 knows that it's committed");
}

#[test]
#[ignore = "slow"]
fn no_tally_of_a_random_run_contradicts_itself() {
    let mut seen = std::collections::BTreeSet::new();
    for seed in 1..=6 {
        let mut page = page(&format!("load=100&speed=1&seed={seed}"), 60);
        let mut dice = raft::Dice::new(seed);
        for _ in 0..80 {
            let server = ServerId::new(1 + dice.below(5) as u8);
            let is_down = page.player.world().server(server).is_none();
            let action = if dice.below(4) == 0 { ServerAction::Crash } else { ServerAction::TimeOut };
            page.act(sim::Action::Server(server, if is_down { ServerAction::Restart } else { action }));
            play(&mut page, 1 + dice.below(8) as u32);
            let mut tallies = vec![tally(&page)];
            if let Some(leader) = page.player.world().leader() {
                look(&mut page, crate::features::look::Command::Select(leader));
                tallies.push(tally(&page));
                page.player.deselect();
                page.player.set_playing(true);
            }
            for tally in tallies {
                let is_majority = ["3 of", "4 of", "5 of"].iter().any(|count| tally.contains(count));
                let (needs, is_committed) = (tally.contains("needs"), tally.ends_with(", committed"));
                assert!(!(needs && is_majority) && (!is_committed || is_majority), "seed {seed}: {tally}");
                seen.insert((needs, is_committed, tally.contains("old")));
            }
        }
    }
    assert_eq!(seen.len(), 4, "{seen:?}");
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
    assert_eq!(Some(table(&page).layout.columns[0].to), min_base);
}

#[test]
fn a_crash_changes_no_cell_and_a_restart_makes_all_of_them_hollow() {
    let mut page = page("servers=3&load=250&speed=1&panels=all", 200);
    let leader = page.player.world().leader().unwrap();
    let before = look(&mut page, crate::features::look::Command::Select(leader));
    assert!(before.rows.iter().all(|row| row.matched.is_none() == (row.server == leader)));
    let states = |table: &Table| {
        let cells = row(table, leader).cells.iter().zip(&table.layout.columns);
        let of_entries = |(cell, column): (&Option<Cell>, &Column)| {
            Some(vec![cell.as_ref()?.committed; (column.from..=column.to).count()])
        };
        cells.filter_map(of_entries).flatten().collect::<Vec<_>>()
    };
    page.act(sim::Action::Server(leader, ServerAction::Crash));
    let crashed = table(&page);
    assert_eq!((row(&crashed, leader).status, &row(&crashed, leader).machine), (Status::Crashed, &None));
    assert!(states(&before).contains(&Some(true)) && states(&crashed) == states(&before));
    assert!(crashed.rows.iter().all(|row| row.matched.is_none()));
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
    let last = table(&page).last;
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
    assert_eq!((table.layout.columns.len(), table.rows[0].shown), (5, MIN_COLUMNS));
}

#[test]
fn a_short_log_on_a_projector_keeps_its_form_for_a_step_and_for_a_pointer() {
    let projector = Room { width: 2_350, row: 240, target: 130 };
    let mut page = after("request set x 1; request set x 2; request set x 3; until all commit 3", projector);
    let form = table(&page).layout.form;
    run(&mut page, "crash S2; wait 200ms");
    assert_eq!(table(&page).layout.form, form);
    assert_eq!(look(&mut page, crate::features::look::Command::Select(ServerId::new(1))).layout.form, form);
}
