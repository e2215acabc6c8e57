use raft::LogIndex;

use super::*;
use crate::prerender::render;

const ALL: Option<usize> = None;
const CALM: &str = "servers 5\noption no-op off\nelect S5\nrequest C1 S5 set x 7\nuntil all commit 1";
const SPLIT: &str = "partition S4 S5\nrequest C11 S5 set x 8\nuntil S4 log 2";
const HEALED: &str = "elect S2\nrequest C12 S2 set x 9\nuntil S2 commit 2\nheal\nuntil all commit 2";

/// Treats `pieces` as consecutive sections of one scenario, and returns one player per section. Each player has played the scenario up to
/// the end of its section.
fn played(pieces: &[&str]) -> Vec<Player> {
    let play = |count: usize| {
        let mut player = Player::new(sim::Setup::default());
        player.begin_text(&(pieces[..count].join("\n") + "\nsay End.")).expect("it is a scenario");
        player.scene = Scene::Frame;
        player.skip_description();
        while player.is_under_way() {
            player.frame(0, &mut |_| {});
        }
        assert_eq!(player.sentence(), Some(0), "{:?}", player.run.failures());
        player
    };
    (1..=pieces.len()).map(play).collect()
}

fn sheet_of(pieces: &[&str], show: Show, only: Option<usize>) -> Sheet {
    let step =
        |player: &Player| Step { still: Still::alone(player), caption: String::new(), question: Vec::new() };
    let shown = only.map_or(0..pieces.len(), |index| index..index + 1);
    Sheet { show, shown, ..Sheet::new(String::new(), played(pieces).iter().map(step).collect()) }
}

fn drawn(pieces: &[&str], show: Show, only: Option<usize>) -> String {
    render(sheet_of(pieces, show, only).draw())
}

/// All substrings of `text` that are between the delimiters `from` and `to`.
fn between<'a>(text: &'a str, from: &str, to: &str) -> Vec<&'a str> {
    text.split(from).skip(1).filter_map(|rest| Some(rest.split_once(to)?.0)).collect()
}

#[test]
fn the_key_lists_only_what_occurs() {
    const WORDS: [&str; 6] = ["stored", "committed", "deleted", "leader", "crashed", "split"];
    let key = |output| {
        let sheet = drawn(&[CALM, SPLIT, HEALED], Show::ClusterAndLogs, output);
        WORDS.into_iter().filter(|word| between(&sheet, "<ul", "</ul>")[0].contains(word)).collect::<Vec<_>>()
    };
    assert_eq!(key(Some(0)), ["committed", "leader"]);
    assert_eq!(key(ALL), ["stored", "committed", "leader", "split"]);
}

#[test]
fn an_overwritten_command_has_one_row_for_the_servers_that_had_it_one_step_before() {
    let pieces = [CALM, SPLIT, HEALED, "wait 1ms"];
    // Don't use `played` here, because it appends a `say` line, and the runs from which real figures are drawn have no such lines.
    let step = |count: usize| {
        let mut run =
            Experiment::new(scenario::Scenario::parse(&pieces[..count].join("\n")).unwrap()).unwrap();
        while !run.director().has_ended() && run.step() {}
        let mut player = Player::new(sim::Setup::default());
        player.begin(run);
        Step { still: Still::alone(&player), caption: String::new(), question: Vec::new() }
    };
    let sheet =
        Sheet { show: Show::Logs, ..Sheet::new(String::new(), (1..=pieces.len()).map(step).collect()) };
    let sheet = render(sheet.draw());
    let rows = between(&sheet, "class=\"deleted-row\"", "</p>");
    assert!(
        matches!(rows[..], [row] if ["Deleted from S4, S5", "x←8", "term 1"].iter().all(|words| row.contains(words))),
        "{rows:?}"
    );
}

#[test]
fn logs_alone_show_a_split_as_a_cut_between_neighbors_and_otherwise_as_letters() {
    let marks = |split, show| {
        let sheet = drawn(&[CALM, split], show, ALL);
        (sheet.matches("still-cut").count(), between(&sheet, "<small>", "</small>").concat())
    };
    assert_eq!(marks("partition S4 S5", Show::Logs), (1, String::new()));
    assert_eq!(marks("partition S1 S5", Show::Logs), (0, "ABBBA".to_owned()));
    assert_eq!(marks("partition S1 S5", Show::ClusterAndLogs), (0, String::new()));
    assert_eq!(marks("partition S1 S3", Show::ClusterAndLogs).1, "", "the servers of a side sit together");
}

#[test]
fn all_steps_have_the_same_columns_and_no_cell_says_anything_false_about_an_entry_in_it() {
    for seed in 1..=7 {
        let setup =
            format!("servers {}\nseed {seed}\noption load-interval 20ms\nelect S1\nwait 300ms", 2 + seed);
        let players = played(&[
            &setup,
            "partition S1\nwait 500ms",
            "compact S2\ncrash S3\nwait 100ms",
            "heal\nrestart S3\nwait 700ms",
        ]);
        let pictures: Vec<String> =
            pictures::draw(&players.iter().map(Still::alone).collect::<Vec<_>>(), Show::Logs)
                .into_iter()
                .map(render)
                .collect();
        for (player, picture) in players.iter().zip(&pictures) {
            assert_eq!(
                between(picture, "aria-colindex", "</th>"),
                between(&pictures[0], "aria-colindex", "</th>")
            );
            for host in player.world().hosts() {
                let row = between(picture, &format!("data-log=\"{}\"", host.id().number()), "</tr>")[0];
                let (mut end, known) = (0, player::Commits::of(&player.run).known_at(host).0);
                for cell in between(row, "<td", "</td>").into_iter().filter(|cell| cell.contains("\"cell ")) {
                    let first = end + 1;
                    end = between(cell, "data-index=\"", "\"")[0].parse().expect("an index");
                    for index in (first..=end).filter(|_| !cell.contains("snapshot")) {
                        let term = host.log().term_at(LogIndex(index)).expect("the server has it");
                        assert!(
                            cell.contains(&format!("term {term},")) || cell.contains("striped"),
                            "{seed}: {cell}"
                        );
                        assert_eq!(cell.contains(" done"), index <= known, "{seed}: {cell}");
                    }
                }
                assert_eq!(end, host.log().last_index().0, "{seed}: {row}");
            }
        }
    }
}

#[test]
fn a_file_is_named_after_its_title_and_what_it_shows() {
    let name = |title: &str, show, only| {
        Sheet { title: title.to_owned(), ..sheet_of(&[CALM, SPLIT], show, only) }.file_name()
    };
    assert_eq!(name("Raft: S1's log (Figure 7)", Show::Logs, ALL), "raft-s1s-log-figure-7-logs");
    assert_eq!(name("A run of Raft", Show::ClusterAndLogs, ALL), "a-run-of-raft");
    assert_eq!(name("../网络分区。", Show::Cluster, Some(1)), "raft-网络分区-cluster-b");
    assert!(name(&"long ".repeat(99), Show::Logs, ALL).len() < 100);
    assert_eq!(StepNames::Letters.of(26), "aa");
}

#[test]
fn a_printed_frame_has_no_row_with_a_single_step() {
    assert_eq!([2, 3, 4, 5, 6, 7, 8].map(across_a_frame), [2, 3, 4, 3, 3, 4, 4]);
}
