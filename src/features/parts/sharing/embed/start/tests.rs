use super::*;
use crate::features::embed::settings::{Opening, PANELS};
use crate::features::embed::snippet::{Form, MAX_URL_LENGTH};
use crate::features::shared::options::Theme;
use crate::features::tests::{update, visit as page};
use crate::features::{Command, Page, embed, notices, share, time};

const S1: raft::ServerId = raft::ServerId::new(1);
const FRAME: Command = Command::Time(time::Command::Pass(16_667));

fn embed(page: &mut Page, action: impl Into<crate::features::Command>) -> Vec<SideEffect> {
    update(page, action)
}

fn change_settings(page: &mut Page, change: impl Fn(&mut EmbedSettings)) -> Vec<SideEffect> {
    let mut settings = page.state::<embed::State>().settings.clone();
    change(&mut settings);
    embed(page, embed::Command::SetSettings(Box::new(settings)))
}

fn step(page: &mut Page, events: usize) {
    for _ in 0..events {
        update(page, Command::Time(time::Command::NextEvent));
    }
}

/// Advances by `events` events, and then past any other events with the same timestamp. The resulting moment can be identified by its time
/// alone.
fn step_to_a_time(page: &mut Page, events: usize) {
    step(page, events);
    while page.player.run.next_at() == Some(page.player.world().now()) {
        step(page, 1);
    }
}

/// Waits until the starting moment is found. Returns the side effects.
fn arrive(page: &mut Page) -> Vec<SideEffect> {
    let mut out = Vec::new();
    for _ in 0..10_000 {
        if !page.is_busy() {
            return out;
        }
        out.extend(update(page, FRAME));
    }
    panic!("it does not arrive");
}

/// Acts as the browser would when the side effects in `out` ask for a share link: responds with a link. Returns the session that the link
/// was meant to encode.
fn pack(page: &mut Page, out: &[SideEffect]) -> String {
    let session = out.iter().find_map(|effect| match effect {
        SideEffect::Pack(session) => Some(session.clone()),
        _ => None,
    });
    update(page, Command::Share(share::Command::Packed("https://raft.example/#r1z.AAAA".to_owned())));
    session.expect("a link is to be made")
}

/// Opens a snippet as the embedding page would, and returns the hash of the simulation state at its starting moment.
fn opened(snippet: &Snippet) -> u64 {
    host_page(snippet).player.world().digest()
}

fn host_page(snippet: &Snippet) -> Page {
    let settings = snippet.attributes().filter(|(name, _)| *name != "link");
    let (mut options, notices) = Options::parse(&snippet::query(settings));
    assert_eq!(notices, [""; 0]);
    options.autoplay = Some(false);
    if let Reproduction::Text { text, .. } = &snippet.reproduction {
        options.text = Some(text.clone());
    }
    let mut page = Page::new(&options, options.seed.unwrap_or(99), Vec::new());
    for _ in 0..10_000 {
        if !page.player.is_under_way() {
            break;
        }
        update(&mut page, FRAME);
    }
    assert!(page.player.notices.list().is_empty(), "{:?}", page.player.notices.list());
    page
}

fn names(snippet: &Snippet) -> Vec<&str> {
    snippet.attributes().map(|(name, _)| name).collect()
}

#[test]
fn a_lesson_is_embedded_by_its_name_and_moment() {
    let mut page = page("scenario=election-first");
    step_to_a_time(&mut page, 40);
    let out = embed(&mut page, embed::Command::Open);
    assert_eq!(out, [SideEffect::Focus(Focus::Dialog)], "no link is needed");
    arrive(&mut page);
    let whole = page.state::<embed::State>().snippet(&page.screen).expect("it is there");
    assert_eq!(names(&whole), ["scenario", "autoplay", "speed"], "at first, it is the whole lesson");
    assert_eq!(change_settings(&mut page, |settings| settings.start = StartChoice::Here), []);
    let snippet = page.state::<embed::State>().snippet(&page.screen).expect("all is known at once");
    assert_eq!(names(&snippet), ["scenario", "start", "autoplay", "speed", "pin"]);
    assert_eq!(opened(&snippet), page.player.world().digest());
    assert!(snippet.title.ends_with(&format!(", at {} s", text::seconds(page.player.world().now()))));
}

#[test]
fn free_play_is_embedded_with_its_seed_and_settings() {
    let mut page = page("seed=7&servers=3&load=250");
    step_to_a_time(&mut page, 60);
    embed(&mut page, embed::Command::Open);
    let snippet = page.state::<embed::State>().snippet(&page.screen).expect("all is known at once");
    assert_eq!(names(&snippet), ["seed", "servers", "load", "start", "panels", "autoplay", "speed", "pin"]);
    assert_eq!(opened(&snippet), page.player.world().digest());
    assert!(snippet.title.starts_with("Raft cluster with 3 servers, at "), "{}", snippet.title);
}

#[test]
fn manual_actions_are_embedded_as_a_link() {
    let mut page = page("seed=7");
    step(&mut page, 60);
    page.act(sim::Action::Server(S1, sim::ServerAction::Crash));
    let out = embed(&mut page, embed::Command::Open);
    assert_eq!(page.state::<embed::State>().snippet(&page.screen), None, "the link is still being made");
    assert_eq!(
        Ok(pack(&mut page, &out)),
        page.screen.session_with(vec![WITHOUT_TOOLS.to_owned(), RECORDED.to_owned()], &page.player)
    );
    let snippet = page.state::<embed::State>().snippet(&page.screen).expect("now it is there");
    assert_eq!(snippet.reproduction, Reproduction::Link("r1z.AAAA".to_owned()));
    assert!(names(&snippet).contains(&"pin"));
}

#[test]
fn a_scenario_or_a_figure_opens_at_its_first_step_without_the_tools_of_its_author() {
    let text = "# About it.\ntitle Mine\nservers 3\nuntil a leader\nsay </script>\nwait 1s\nsay Done.\n";
    for open in [embed::Command::Open, embed::Command::OpenFigure(text.to_owned())] {
        let mut page = page("seed=7&panels=all+scenario");
        if open == embed::Command::Open {
            page.player.begin_text(text).expect("it is one");
        }
        step(&mut page, 30);
        embed(&mut page, open);
        let out = arrive(&mut page);
        pack(&mut page, &out);
        let snippet = page.state::<embed::State>().snippet(&page.screen).expect("all is known");
        let host = host_page(&snippet);
        assert_eq!(
            (&*snippet.title, host.player.sentence(), host.screen.shows_tools),
            ("Mine", Some(0), false)
        );
    }
}

#[test]
fn a_tag_without_a_start_opens_before_the_first_step_so_that_a_script_can_count_them() {
    for autoplay in [None, Some(false), Some(true)] {
        let text = Some("servers 3\nuntil a leader\nsay Elected.\n".to_owned());
        let (player, _) = Options { text, autoplay, ..Options::default() }.player(1, Vec::new());
        assert_eq!((player.sentence(), player.has_past()), (None, false));
    }
}

#[test]
fn unticking_a_panel_shows_nothing_new_and_keeps_the_moment() {
    for (query, name) in
        ["seed=7", "scenario=election-first"].into_iter().flat_map(|query| PANELS.map(|name| (query, name)))
    {
        let mut page = page(query);
        embed(&mut page, embed::Command::Open);
        let [before, after] = [true, false].map(|is_shown| {
            change_settings(&mut page, |settings| settings.show(name, is_shown));
            arrive(&mut page);
            host_page(&page.state::<embed::State>().snippet(&page.screen).expect("it is there"))
        });
        let shows = |host: &Page, name| host.screen.visible(&host.player).has(name);
        assert!(!after.screen.panels.has(name), "{query} {name}");
        assert!(
            PANELS.into_iter().all(|other| shows(&before, other) || !shows(&after, other)),
            "{query} {name}"
        );
        assert_eq!(after.player.sentence(), before.player.sentence(), "{query} {name}");
    }
}

#[test]
fn the_line_for_the_reader_stands_above_the_playground() {
    let mut page = page("seed=7");
    update(&mut page, share::Command::Open);
    update(&mut page, share::Command::Note("Watch S1 & S2".to_owned()));
    embed(&mut page, embed::Command::Open);
    let snippet = page.state::<embed::State>().snippet(&page.screen).expect("it is there");
    for html in [snippet.write(Form::Tag), snippet.write(Form::Frame), snippet.document()] {
        assert!(html.contains("<p>Watch S1 &amp; S2</p>"), "{html}");
    }
}

#[test]
fn the_file_of_a_figure_is_named_after_its_title() {
    let out =
        embed(&mut page("seed=7"), embed::Command::SaveFigure("title A/B: 日志?\nsay Look.\n".to_owned()));
    assert!(
        matches!(&out[..], [SideEffect::SaveWith(_, file)] if file.name == "raft-a-b-日志.html"),
        "{out:?}"
    );
}

#[test]
fn a_moment_without_an_exact_time_is_embedded_as_a_link() {
    let mut page = page("scenario=log-figure-8&panels=all");
    while !page.player.has_past() || page.player.run.next_at() != Some(page.player.world().now()) {
        step(&mut page, 1);
    }
    embed(&mut page, embed::Command::Open);
    let out = change_settings(&mut page, |settings| settings.start = StartChoice::Here);
    pack(&mut page, &out);
    assert!(matches!(
        page.state::<embed::State>().snippet(&page.screen).expect("all is known").reproduction,
        Reproduction::Link(_)
    ));
}

#[test]
fn it_can_start_at_the_beginning_at_a_time_or_at_a_line() {
    let mut page = page("scenario=election-first&panels=all");
    step(&mut page, 40);
    let here = page.player.world().digest();
    embed(&mut page, embed::Command::Open);
    for start in
        [StartChoice::Beginning, StartChoice::At("1.5s".to_owned()), StartChoice::At("line 6".to_owned())]
    {
        change_settings(&mut page, |settings| {
            (settings.start, settings.opening) = (start.clone(), Opening::Tools)
        });
        arrive(&mut page);
        let snippet = page.state::<embed::State>().snippet(&page.screen).expect("it is there");
        let words = match &start {
            StartChoice::At(words) => Some(&**words),
            StartChoice::Here | StartChoice::Beginning => None,
        };
        assert_eq!(snippet.attributes().find(|(name, _)| *name == "start").map(|(_, value)| value), words);
        let (_, pin) = snippet.settings.last().expect("it is pinned");
        assert!(pin.contains(&format!("{:016x}", opened(&snippet))), "{start:?}");
    }
    assert_eq!(page.player.world().digest(), here, "and nothing has moved here");
}

#[test]
fn a_run_with_manual_actions_can_start_at_other_moments() {
    let mut page = page("seed=7");
    step(&mut page, 60);
    page.act(sim::Action::Server(S1, sim::ServerAction::Crash));
    step(&mut page, 60);
    let here = page.session();
    embed(&mut page, embed::Command::Open);
    change_settings(&mut page, |settings| settings.start = StartChoice::Beginning);
    let out = arrive(&mut page);
    let session = pack(&mut page, &out);
    assert!(session.contains("event 0\n") && session.contains("crash"), "{session}");
    assert_eq!(page.session(), here);
}

#[test]
fn an_invalid_start_or_size_is_reported_and_nothing_can_be_copied() {
    let mut page = page("scenario=election-first");
    embed(&mut page, embed::Command::Open);
    let mut check = |change: &dyn Fn(&mut EmbedSettings), expected: &str| {
        change_settings(&mut page, change);
        arrive(&mut page);
        let error = page.state::<embed::State>().embed_error().expect(expected);
        assert!(error.contains(expected), "{error}");
        assert_eq!(page.state::<embed::State>().snippet(&page.screen), None);
        assert_eq!(embed(&mut page, embed::Command::Copy(Form::Tag)), []);
        change_settings(&mut page, |settings| *settings = EmbedSettings::default());
    };
    check(
        &|settings| settings.start = StartChoice::At("yesterday".to_owned()),
        "“yesterday” is not a moment",
    );
    check(
        &|settings| settings.start = StartChoice::At("line 999".to_owned()),
        "no statement at or after line 999",
    );
    check(
        &|settings| settings.height = "tall".to_owned(),
        "The height must be a whole number of pixels from 160 to 4000",
    );
    check(
        &|settings| settings.width = "9".to_owned(),
        "The width must be a whole number of pixels from 240 to 4000",
    );
}

#[test]
fn if_the_address_is_too_long_only_the_tag_can_be_copied() {
    let mut page = page("seed=7");
    page.act(sim::Action::Server(S1, sim::ServerAction::Crash));
    embed(&mut page, embed::Command::Open);
    let long = format!("https://raft.example/#r1z.{}", "A".repeat(MAX_URL_LENGTH));
    update(&mut page, Command::Share(share::Command::Packed(long)));
    for form in [Form::Tag, Form::Frame, Form::Link, Form::Markdown] {
        let out = embed(&mut page, embed::Command::Copy(form));
        assert_eq!(out.len(), usize::from(form == Form::Tag), "{form:?}");
    }
}

#[test]
fn the_chosen_settings_are_used() {
    let mut page = page("scenario=election-first");
    embed(&mut page, embed::Command::Open);
    arrive(&mut page);
    let set = |page: &Page| -> Vec<String> {
        let snippet = page.state::<embed::State>().snippet(&page.screen).expect("it is ready");
        let own = snippet.settings.iter().filter(|(name, _)| *name != "pin");
        own.map(|(name, value)| format!("{name}={value}")).collect()
    };
    assert_eq!(set(&page), ["autoplay=false", "speed=auto"]);
    change_settings(&mut page, |settings| settings.opening = Opening::Tools);
    arrive(&mut page);
    change_settings(&mut page, |settings| {
        (settings.autoplay, settings.theme, settings.panels) =
            (true, Theme::Dark, vec!["caption", "why", "transport"]);
        for (name, is_locked) in [("crash", true), ("share", true), ("crash", false)] {
            settings.lock(name, is_locked);
        }
    });
    assert_eq!(
        set(&page),
        ["panels=why caption transport", "controls=-share", "autoplay=", "speed=auto", "theme=dark"]
    );
    change_settings(&mut page, |settings| settings.panels = Vec::new());
    assert_eq!(set(&page)[0], "panels=none");
    change_settings(&mut page, |settings| {
        ["tape", "why"].into_iter().for_each(|name| settings.show(name, true))
    });
    assert_eq!(set(&page)[0], "panels=why tape");
    page.screen.tab = Tab::SpaceTime;
    change_settings(&mut page, |settings| settings.panels = PANELS.into());
    assert_eq!(set(&page)[0], "panels=all space-time");
}

#[test]
fn playback_pauses_for_the_dialog_and_its_notices_close_with_it() {
    let mut page = page("seed=7");
    assert!(page.player.is_moving());
    embed(&mut page, embed::Command::Open);
    assert!(!page.player.is_moving());
    update(&mut page, Command::Notices(notices::Command::Notify("copied")));
    assert_eq!(page.screen.notice_in_dialog(&page.player).map(|notice| &*notice.text), Some("copied"));
    let out = embed(&mut page, embed::Command::Close);
    assert_eq!(out, [SideEffect::Focus(Focus::Back)]);
    assert!(page.player.is_moving() && page.player.notices.list().is_empty());
}

#[test]
fn it_replaces_the_dialog_that_it_was_opened_from() {
    let mut page = page("seed=7");
    update(&mut page, Command::Share(share::Command::Open));
    embed(&mut page, embed::Command::Open);
    assert!(
        page.state::<share::State>().session.is_none() && page.state::<embed::State>().start_search.is_some()
    );
}
