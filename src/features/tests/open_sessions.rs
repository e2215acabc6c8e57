use std::collections::BTreeSet;

use player::{FileChunk, LogCell, SessionSource};
use raft::{Dice, LogIndex};
use scenario::Question;
use sim::ServerAction;

use super::*;
use crate::features::files::kinds::OPENABLE;
use crate::features::share::MAX_LINK_LENGTH;
use crate::features::tests::{page, update};
use crate::features::{lesson, logs, look, opening, server, share, time, why_not};
use crate::link::{Packing, SessionLink};

const FRAME: Command = Command::Time(time::Command::Pass(16_667));

fn open(page: &mut Page, source: SessionSource, text: &str) {
    update(
        page,
        match source {
            SessionSource::File => Command::from(files::Command::OpenFile(Ok(text.to_owned()))),
            source => sessions::Command::OpenText(source, Ok(text.to_owned())).into(),
        },
    );
    while page.player.is_opening() {
        assert!(page.player.wants_frames(), "frames are asked for");
        update(page, FRAME);
    }
}

/// A cluster after a few seconds, with a crash, another open panel, and a step back.
fn played() -> Page {
    let mut page = page("seed=7&load=100&speed=10");
    for _ in 0..100 {
        update(&mut page, FRAME);
    }
    update(&mut page, Command::Look(look::Command::Select(ServerId::new(2))));
    update(&mut page, Command::Server(server::Command::Do(ServerAction::Crash)));
    for _ in 0..400 {
        update(&mut page, FRAME);
    }
    update(&mut page, Command::Time(time::Command::PreviousEvent));
    update(&mut page, Command::Look(look::Command::Open(Tab::Cluster)));
    page
}

fn position(page: &Page) -> (u64, sim::Moment, sim::Moment, sim::Moment) {
    let run = &page.player.run;
    (page.player.world().digest(), page.player.beginning(), run.moment(), run.end())
}

#[test]
fn an_opened_session_shows_the_same_moment_and_panel() {
    let sent = played();
    let text = sent.session().expect("it can be told");
    let mut other = page("servers=3");
    open(&mut other, SessionSource::Link, &text);
    assert_eq!(position(&other), position(&sent));
    assert_eq!(
        (other.screen.tab, other.player.selection(), other.player.speed()),
        (sent.screen.tab, sent.player.selection(), sent.player.speed())
    );
    assert!(!other.player.is_playing() && !other.player.is_moving());
    assert_eq!(
        other.player.notices.list().last().map(|notice| &*notice.text),
        Some("You opened a shared moment")
    );
    assert_eq!(other.session().expect("it can be told"), text);
}

#[test]
fn a_reload_continues_playback_without_a_notice() {
    let mut sent = played();
    update(&mut sent, Command::Time(time::Command::Play));
    let mut other = page("servers=3&paused");
    open(&mut other, SessionSource::Reload, &sent.session().expect("it can be told"));
    assert_eq!(position(&other), position(&sent));
    assert!(other.player.is_playing() && other.player.notices.list().is_empty());
}

/// Replaces `from` with `to` in a session, and updates the checksum so that the session is still valid.
fn changed(text: &str, from: &str, to: &str) -> String {
    let (_, body) = text.split_once("sum ").and_then(|(_, rest)| rest.split_once('\n')).expect("a sum");
    assert!(body.contains(from), "{from} is not in {body}");
    let body = body.replacen(from, to, 1);
    let sum = crc::Crc::<u32>::new(&crc::CRC_32_ISO_HDLC).checksum(body.as_bytes());
    format!("raft-session 1\nsum {sum:08x}\n{body}")
}

#[test]
#[ignore = "slow"]
fn a_session_from_an_older_version_opens_with_one_notice() {
    let sent = played();
    let text = sent.session().expect("it can be told");
    let check = |source, text: &str, expected: &str| {
        let mut other = page("servers=3");
        open(&mut other, source, text);
        assert_eq!(other.player.world().now(), sent.player.world().now());
        let told: Vec<&str> = other.player.notices.list().iter().map(|notice| &*notice.text).collect();
        assert_eq!(told, [expected]);
    };
    let digest = format!("{:016x}", sent.player.world().digest());
    let updated = changed(&text, &digest, "0123456789abcdef");
    check(
        SessionSource::Link,
        &updated,
        "Raft Playground has changed since this link was made, so this run may differ",
    );
    check(
        SessionSource::File,
        &updated,
        "Raft Playground has changed since this file was saved, so this run may differ",
    );
    check(
        SessionSource::Reload,
        &updated,
        "Raft Playground has changed since this page was last loaded, so this run may differ",
    );
    let twice = changed(&text, "crash    S2\n", "crash    S2\ncrash    S2\n");
    let mut other = page("");
    open(&mut other, SessionSource::Link, &twice);
    let told = &other.player.notices.list().last().expect("it is said").text;
    assert!(told.contains("may differ. Skipped, because it no longer applies: crash S2 at "), "{told}");
}

#[test]
fn an_invalid_session_is_reported_and_changes_nothing() {
    let mut page = played();
    let (before, text) = (position(&page), page.session().expect("it can be told"));
    let mut check = |source, text: &str, expected: &str| {
        open(&mut page, source, text);
        assert_eq!(position(&page), before);
        let told = &page.player.notices.list().last().expect("it is said").text;
        assert!(told.starts_with(expected), "{told}");
    };
    check(SessionSource::Link, &text[..200], "Can't open this link: it is damaged");
    check(SessionSource::File, &text[..200], "Can't open this file: it is damaged");
    check(SessionSource::Link, "servers 3", "Can't open this link: it is not a Raft Playground session");
    check(
        SessionSource::File,
        "buy milk",
        "Can't open this file: the playground doesn't recognize its format. You can open a scenario, ",
    );
    let mailed = format!("Hi, this is my session:\n{text}");
    check(
        SessionSource::File,
        &mailed,
        "Can't open this file: it is not a Raft Playground session: the first line",
    );
    check(SessionSource::File, "\n# nothing\n", "Can't open this file: it is empty");
    check(SessionSource::Reload, "", "Can't open your session from before the reload: ");
    update(
        &mut page,
        Command::Opening(opening::Command::OpenLink(SessionSource::Link, "#r2z.AAAA".to_owned())),
    );
    assert!(page.player.notices.list().last().expect("it is said").text.contains("its format is 2"));
    let notices = page.player.notices.list().len();
    assert_eq!(
        update(
            &mut page,
            Command::Opening(opening::Command::OpenLink(SessionSource::Link, "#main".to_owned()))
        ),
        []
    );
    assert_eq!(page.player.notices.list().len(), notices, "other fragments are ignored");
}

#[test]
fn a_hundred_damaged_links_and_files_are_rejected_with_a_short_message() {
    const MARKUP: &str = r#"<img src=x onerror="window.hacked=1">"#;
    let mut page = played();
    let (before, text) = (position(&page), page.session().expect("it can be told"));
    let (mut dice, mut messages) = (Dice::new(11), BTreeSet::new());
    for number in 0..120 {
        // Put the damage after the first line. Otherwise the file wouldn't be recognized as a session.
        let at = text.floor_char_boundary(20 + dice.below(text.len() as u64 - 30) as usize);
        let (head, tail) = text.split_at(at);
        let mut letter = || char::from_u32(128 + dice.below(50_000) as u32).expect("no surrogate");
        let damaged = match number % 7 {
            0 => head.to_owned(),
            1 => format!("{head}{MARKUP}{tail}"),
            2 => format!("{head}{}{tail}", letter()),
            3 => format!("{tail}{head}"),
            4 => (0..at).map(|_| letter()).collect(),
            5 => changed(&text, "[scenario]", &format!("[{MARKUP}]")),
            _ => changed(&text, "digest ", "digest x"),
        };
        open(&mut page, [SessionSource::Link, SessionSource::File][number % 2], &damaged);
        assert_eq!(position(&page), before, "{damaged}");
        let told = &page.player.notices.list().last().expect("it is said").text;
        assert!(told.starts_with(["Can't open this link: ", "Can't open this file: "][number % 2]), "{told}");
        assert!(told.len() < 600, "{told}");
        messages.insert(told.replace(char::is_numeric, ""));
    }
    assert!(5 <= messages.len(), "{messages:?}");
}

fn open_file(page: &mut Page, name: &str, bytes: &[u8]) -> Vec<SideEffect> {
    let (name, size, bytes) = (name.to_owned(), bytes.len() as u64, bytes.to_vec());
    update(page, Command::Files(files::Command::OpenChunk(FileChunk { name, size, from: 0, bytes })))
}

#[test]
fn a_scenario_with_errors_opens_in_the_editor_with_all_of_them() {
    let text = "title Mine\nserfers 3\nelect S1\ncrahs S1\nsay Done.\nuntil a leeder\n";
    for (name, scene) in
        [("mine.raft", Scene::Frame), ("notes.txt", Scene::Lessons), ("pasted text", Scene::Welcome)]
    {
        let mut page = page("");
        page.player.scene = scene;
        let before = position(&page);
        let out = open_file(&mut page, name, text.as_bytes());
        let lines: Vec<u32> =
            page.state::<scenarios::State>().errors().iter().map(|error| error.line).collect();
        assert_eq!(
            (&*page.state::<scenarios::State>().text(&page.player), lines),
            (text, vec![2, 4, 6]),
            "{name}"
        );
        assert!(
            page.screen.is_open(Tab::Scenario) && page.screen.detail(&page.player) == Detail::Tools,
            "{name}"
        );
        assert!(
            matches!(
                out.iter().rfind(|effect| **effect != SideEffect::SaveDrafts),
                Some(SideEffect::Focus(Focus::Text { line: 2, .. }))
            ),
            "{name}: {out:?}"
        );
        let told = &page.player.notices.list().last().expect("it is said").text;
        assert!(told.ends_with("did you mean “servers”? (the first of 3 errors)"), "{told}");
        assert_eq!(position(&page), before, "the cluster goes on");
    }
    let mut hidden = page("panels=why");
    open_file(&mut hidden, "mine.raft", text.as_bytes());
    let told = &hidden.player.notices.list().last().expect("it is said").text;
    assert!(told.starts_with("Can't open mine.raft: line 2, column 1: "), "{told}");
}

#[test]
fn other_files_are_answered_with_what_can_be_opened() {
    let mut page = page("");
    let mut check = |name: &str, bytes: &[u8]| {
        open_file(&mut page, name, bytes);
        let told = &page.player.notices.list().last().expect("it is said").text;
        assert!(told.starts_with(&format!("Can't open {name}: ")) && told.ends_with(OPENABLE), "{told}");
    };
    check("photo.png", b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR\0\0\x05");
    check("photo.jpg", b"\xff\xd8\xff\xe0\0\x10JFIF\0\x01\x01");
    check("icon.ico", b"\0\0\x01\0\x01\0\x10\x10\0\0\x01\0");
    check("paper.pdf", b"%PDF-1.7\n%\xe2\xe3\xcf\xd3\n1 0 obj\nstream\nx\x9c\x03\0\0\0\0\x01\nendstream\n");
    check("homework.docx", b"PK\x03\x04\x14\0\x06\0\x08\0\0\0!\0");
    check("program.wasm", b"\0asm\x01\0\0\0\x01");
    check("empty.raft", b"");
    check("letter.txt", b"Dear all,\nthe cluster is down.\nAdd a server, please.\n");
    check("drawing.svg", b"<svg xmlns=\"http://www.w3.org/2000/svg\">\n<path d=\"M0 0h1\"/>\n</svg>\n");
    let large = [&b"\x89PNG\r\n\x1a\n"[..], &[0; 4_000_000]].concat();
    let (name, size) = ("large.png".to_owned(), 20_000_000);
    update(
        &mut page,
        Command::Files(files::Command::OpenChunk(FileChunk { name, size, from: 0, bytes: large })),
    );
    assert!(
        page.player.percent_opened().is_none()
            && page.player.notices.list().last().unwrap().text.ends_with(OPENABLE)
    );
    let folder = Err("this browser can't read it".to_owned());
    update(&mut page, Command::Files(files::Command::OpenFile(folder)));
    assert!(page.player.notices.list().last().unwrap().text.ends_with(OPENABLE), "a folder");
}

#[test]
fn a_file_can_be_a_scenario() {
    let mut page = page("");
    open(&mut page, SessionSource::File, "title Three\nservers 3\nwait 1s\n");
    assert_eq!(page.player.world().hosts().len(), 3);
    assert!(page.player.notices.list().is_empty() && page.player.has_scenario());
}

#[test]
fn playback_waits_until_a_link_is_open() {
    let (sent, mut page) = (played(), page("seed=1&speed=1"));
    let link = SessionLink { packing: Packing::Text, bytes: Vec::new() }.write();
    update(&mut page, Command::Opening(opening::Command::OpenLink(SessionSource::Link, link)));
    let before = page.player.run.moment();
    update(&mut page, FRAME);
    assert_eq!((page.screen.location.is_unpacking, page.player.run.moment()), (true, before));
    open(&mut page, SessionSource::Link, &sent.session().expect("it can be told"));
    assert_eq!((page.screen.location.is_unpacking, position(&page)), (false, position(&sent)));
}

#[test]
#[ignore = "slow"]
fn opening_a_link_can_be_canceled() {
    let text = {
        let mut sent = page("load=100&speed=10");
        while sent.player.world().events() < MORE_THAN_A_FRAME {
            update(&mut sent, FRAME);
        }
        sent.session().expect("it can be told")
    };
    let mut page = played();
    let before = position(&page);
    update(&mut page, Command::Files(files::Command::OpenFile(Ok(text))));
    assert!(page.player.percent_opened().is_some_and(|percent| 0 < percent && percent < 100));
    update(&mut page, Command::Look(look::Command::Close));
    assert_eq!((page.player.percent_opened(), position(&page)), (None, before));
}

#[test]
fn playback_pauses_while_the_dialog_is_open() {
    let mut page = played();
    update(&mut page, Command::Time(time::Command::Play));
    let text = page.session().expect("it can be told");
    let out = update(&mut page, Command::Share(share::Command::Open));
    assert_eq!(out, [SideEffect::Pack(text.clone()), SideEffect::Focus(Focus::Dialog)]);
    assert!(!page.player.is_moving());
    update(&mut page, FRAME);
    assert_eq!(page.session(), Ok(text.clone()));
    assert_eq!(update(&mut page, Command::Share(share::Command::CopyLink)), [], "it is not made yet");
    let long = "x".repeat(MAX_LINK_LENGTH + 1);
    update(&mut page, Command::Share(share::Command::Packed(long)));
    assert_eq!(update(&mut page, Command::Share(share::Command::CopyLink)), [], "it is too long");
    update(&mut page, Command::Share(share::Command::Packed("#r1z.A".to_owned())));
    let out = update(&mut page, Command::Share(share::Command::CopyLink));
    assert_eq!(out, [SideEffect::Copy("#r1z.A".to_owned())]);
    let out = update(&mut page, Command::Share(share::Command::SaveFile));
    assert!(matches!(&out[..], [SideEffect::Save(file)] if file.text == text));
    let out = update(&mut page, Command::Share(share::Command::Close));
    assert_eq!(out, [SideEffect::Focus(Focus::Back)]);
    assert!(page.player.is_moving(), "and goes on when it is closed");
}

/// A number of events that takes more than one frame to replay when a session is opened.
const MORE_THAN_A_FRAME: u64 = 37_500;

/// Shares `sent` through the Share dialog, and returns the page that the recipient sees.
fn shared(sent: &mut Page, note: &str, source: SessionSource) -> Page {
    update(sent, share::Command::Open);
    update(sent, share::Command::Note(note.to_owned()));
    let session =
        sent.state::<share::State>().session.clone().and_then(Result::ok).expect("it can be shared");
    update(sent, share::Command::Close);
    let mut got = crate::features::tests::visit("");
    open(&mut got, source, &session);
    got
}

#[test]
#[ignore = "slow"]
fn a_link_keeps_the_question_the_selection_and_a_line_for_the_reader() {
    let mut sent = played();
    let server = ServerId::new(3);
    let client = sent.player.world().clients()[0].id();
    let cell = LogCell { server, index: Some(LogIndex(2)) };
    let questions = [
        Question::Leads(server),
        Question::Stands(server),
        Question::Commits(server, LogIndex(2)),
        Question::Answers(client),
    ];
    while sent.player.world().flights().next().is_none() {
        update(&mut sent, time::Command::NextEvent);
    }
    for (question, select) in questions
        .into_iter()
        .zip([look::Command::Select(server), look::Command::NextMessage].into_iter().cycle())
    {
        update(&mut sent, select);
        update(&mut sent, logs::Command::Choose(cell));
        update(&mut sent, why_not::Command::Ask(question));
        let got = shared(&mut sent, " Look at\n[S3] ", SessionSource::Link);
        assert_eq!(
            (got.player.inspection.asked, got.player.selection(), got.player.inspection.cell),
            (Some(question), sent.player.selection(), Some(cell))
        );
        let notices: Vec<&str> = got.player.notices.list().iter().map(|notice| &*notice.text).collect();
        assert_eq!(notices, ["The sender writes: “Look at [S3]”"]);
    }
}

#[test]
fn a_question_about_what_does_not_exist_is_left_out() {
    for line in [
        "why-not leads 9",
        "why-not answers 77",
        "why-not commits 1 99999999999",
        "why-not ",
        "cell 9 1",
        "message 999999",
    ] {
        let (sent, mut got) = (page("seed=7"), page(""));
        open(
            &mut got,
            SessionSource::Link,
            &sent.player.session_with(vec![line.to_owned()]).expect("it is short"),
        );
        assert_eq!(
            (got.player.inspection.asked, got.player.selection(), got.player.inspection.cell),
            (None, None, None),
            "{line}"
        );
    }
}

#[test]
fn a_link_from_a_lesson_opens_the_same_step_without_tools() {
    let mut sent = page("scenario=basics-1-crash");
    while !sent.player.waits_for_answer() {
        update(&mut sent, lesson::Command::Next);
    }
    let got = shared(&mut sent, "", SessionSource::Link);
    assert_eq!(
        (got.screen.shows_tools, got.player.lesson(), got.player.waits_for_answer()),
        (false, sent.player.lesson(), true)
    );
}

#[test]
fn the_link_ends_up_with_the_latest_line_however_fast_it_is_typed() {
    let mut page = page("seed=7");
    let mut asked = update(&mut page, share::Command::Open);
    for note in ["a", "ab"] {
        asked.extend(update(&mut page, share::Command::Note(note.to_owned())));
    }
    asked.extend(update(&mut page, share::Command::Packed("#first".to_owned())));
    asked.extend(update(&mut page, share::Command::Packed("#second".to_owned())));
    let has_note = |effect| {
        if let SideEffect::Pack(session) = effect { Some(session.contains("\nnote ab\n")) } else { None }
    };
    assert_eq!(asked.into_iter().filter_map(has_note).collect::<Vec<_>>(), [false, true]);
}
