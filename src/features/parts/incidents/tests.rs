use player::FileChunk;

use crate::features::prelude::*;
use crate::features::shared::options::Options;
use crate::features::tests::{finish_work, with_pauses};
use crate::features::{Page, files, incidents, look};

fn file(folder: &str, name: &str) -> FileChunk {
    let bytes = std::fs::read(format!("crates/incident/tests/logs/{folder}/{name}.log")).unwrap();
    FileChunk { name: format!("{name}.log"), size: bytes.len() as u64, from: 0, bytes }
}

fn page() -> Page {
    Page::new(&Options::parse("").0, 1, Vec::new())
}

fn run(page: &mut Page, command: impl Into<Command>) {
    page.update(command.into(), &mut Vec::new());
}

fn headline(page: &Page) -> &str {
    assert_eq!(page.player.scene, Scene::Incident);
    page.state::<incidents::State>().open.as_ref().unwrap().incident.headline()
}

#[test]
fn logs_of_the_same_cluster_are_added_and_those_of_another_one_replace_them() {
    let mut page = page();
    run(&mut page, files::Command::OpenChunk(file("etcd-json-quorum-lost", "node-2")));
    assert!(headline(&page).contains("couldn't reach a majority"));
    run(
        &mut page,
        files::Command::OpenFiles(
            ["node-1", "node-3"].map(|name| file("etcd-json-quorum-lost", name)).into(),
        ),
    );
    assert_eq!(headline(&page), "No leader for 13.6 s: node-1 and node-3 had stopped.");
    run(&mut page, files::Command::OpenChunk(file("etcd-text-slow-disk", "node-3")));
    assert!(headline(&page).starts_with("The disk of node-3"));
}

#[test]
fn files_that_take_several_frames_show_their_progress_and_can_be_canceled() {
    let files = || ["node-1", "node-2", "node-3"].map(|name| file("etcd-json-quorum-lost", name)).into();
    for is_canceled in [true, false] {
        let mut page = page();
        with_pauses(1, || {
            run(&mut page, files::Command::OpenFiles(files()));
            assert_eq!(page.player.percent_of_cluster_log(), Some(0));
            if is_canceled {
                run(&mut page, look::Command::Close);
            }
            assert_eq!(finish_work(&mut page) == 0, is_canceled);
        });
        assert_eq!(page.player.percent_of_cluster_log(), None);
        if is_canceled {
            assert_eq!(page.player.scene, Scene::Frame);
        } else {
            assert_eq!(headline(&page), "No leader for 13.6 s: node-1 and node-3 had stopped.");
        }
    }
}

#[test]
fn while_names_are_being_invented_no_summary_can_be_copied_and_canceling_keeps_the_incident() {
    let mut page = page();
    run(&mut page, files::Command::OpenChunk(file("etcd-text-slow-disk", "node-3")));
    for (is_canceled, name) in [(true, "node-3"), (false, "server-")] {
        with_pauses(1, || run(&mut page, incidents::Command::InventNames));
        assert_ne!(page.availability(&incidents::Command::CopySummary.into()), Availability::Enabled);
        if is_canceled {
            run(&mut page, incidents::Command::Cancel);
        }
        finish_work(&mut page);
        assert!(headline(&page).starts_with(&format!("The disk of {name}")), "{}", headline(&page));
    }
}

#[test]
#[ignore = "slow"]
fn no_recorded_file_is_taken_for_the_log_of_an_own_raft() {
    let folders =
        std::fs::read_dir("crates/incident/tests/logs").unwrap().map(|folder| folder.unwrap().path());
    for file in folders.filter_map(|folder| folder.read_dir().ok()).flatten() {
        let (mut page, path) = (page(), file.unwrap().path());
        let bytes = std::fs::read(&path).unwrap();
        run(
            &mut page,
            files::Command::OpenChunk(FileChunk {
                name: "a.log".to_owned(),
                size: bytes.len() as u64,
                from: 0,
                bytes,
            }),
        );
        assert_eq!(page.player.scene, Scene::Incident, "{}", path.display());
    }
}

#[test]
#[ignore = "slow"]
fn a_large_log_is_recognized_although_its_first_part_has_no_line_of_raft() {
    let (mut page, log) = (page(), file("etcd-json-quorum-lost", "node-2"));
    let noise = "Dec 23 05:00:00 host kernel: nothing new\n".repeat(200_000).into_bytes();
    let (from, size) = (noise.len() as u64, noise.len() as u64 + log.size);
    run(
        &mut page,
        files::Command::OpenChunk(FileChunk { name: log.name.clone(), size, from: 0, bytes: noise }),
    );
    run(&mut page, files::Command::OpenChunk(FileChunk { size, from, ..log }));
    assert!(headline(&page).starts_with("No leader for 13.6 s") && !page.player.is_opening_log());
}

#[test]
fn the_progress_of_a_large_log_ends_when_it_is_canceled_or_a_later_part_is_unreadable() {
    let failure = files::Command::OpenFile(Err("it is gone".to_owned()));
    for end in [Command::from(look::Command::Close), failure.into()] {
        let (mut page, log) = (page(), file("etcd-json-quorum-lost", "node-2"));
        run(&mut page, files::Command::OpenChunk(FileChunk { size: 2 * log.size, ..log }));
        assert_eq!(page.player.percent_of_cluster_log(), Some(50));
        run(&mut page, end);
        assert_eq!(page.player.percent_of_cluster_log(), None);
    }
}

#[test]
fn the_log_of_an_own_raft_stays_one_although_it_has_lines_of_etcd() {
    let (mut page, mut log) = (page(), file("etcd-text-killed", "node-3"));
    log.bytes.extend(b"{\"server\":1,\"state\":\"candidate\",\"currentTerm\":1,\"votedFor\":1}\n");
    run(&mut page, files::Command::OpenChunk(FileChunk { size: log.bytes.len() as u64, ..log }));
    assert!(page.player.is_opening_log() && page.state::<super::State>().open.is_none());
}

#[test]
fn a_text_with_errors_is_taken_for_a_log_and_beside_open_logs_so_is_any_text() {
    let pasted = |text: &str| {
        let (name, size) = ("pasted text".to_owned(), text.len() as u64);
        files::Command::OpenChunk(FileChunk { name, size, from: 0, bytes: text.into() })
    };
    let mut page = page();
    run(&mut page, pasted("Error: the key of this node is too short"));
    assert!(headline(&page).contains("the key of this node is too short"));
    run(&mut page, pasted("all is well"));
    assert_eq!(headline(&page), "The logs show no error, but don't say which server is the leader.");
}

#[test]
fn a_session_has_nothing_of_the_logs() {
    let mut page = page();
    run(&mut page, incidents::Command::Example);
    assert_eq!(headline(&page), "No leader for 13.6 s: etcd-1 and etcd-3 had stopped.");
    assert!(!page.session().unwrap().contains("etcd"));
}

#[test]
fn next_leads_through_every_event_in_the_picture() {
    let mut page = page();
    run(&mut page, incidents::Command::Example);
    let mut seen = 0;
    while page.view_context().availability(incidents::Command::Next) == Availability::Enabled {
        run(&mut page, incidents::Command::Next);
        seen += 1;
    }
    let open = page.state::<incidents::State>().open.as_ref().unwrap();
    let drawn = open
        .incident
        .lanes(open.window(), 1000, 0)
        .children
        .iter()
        .filter(|node| node.episode.is_some())
        .count();
    assert!(10 < seen && seen == drawn, "{seen} of {drawn}");
}

#[test]
#[cfg(not(target_arch = "wasm32"))]
fn with_invented_names_the_page_has_no_word_of_the_logs_whatever_is_selected() {
    let FileChunk { bytes, .. } = file("etcd-json-quorum-lost", "node-2");
    let text = String::from_utf8(bytes).unwrap().replace("node-", "zorblat-").replace("127.0.0.1", "zorblat");
    let mut page = page();
    let name = "zorblat.log".to_owned();
    run(
        &mut page,
        files::Command::OpenChunk(FileChunk { name, size: text.len() as u64, from: 0, bytes: text.into() }),
    );
    let leak = |page: &Page| {
        let view = super::view::incident(&page.view_context().for_feature(), &Callback::noop());
        crate::features::tests::texts(view).into_iter().find(|text| text.contains("zorblat"))
    };
    assert!(leak(&page).is_some());
    run(&mut page, incidents::Command::InventNames);
    assert_eq!(leak(&page), None);
    for index in 0..page.state::<incidents::State>().open.as_ref().unwrap().incident.episodes.len() {
        run(&mut page, incidents::Command::SelectEpisode(index));
        assert_eq!(leak(&page), None);
    }
}
