use sim::SettingKind;

use super::*;
use crate::features::shared::dial::SettingValue;
use crate::features::tests::page;
use crate::features::{Command, Page, time, world};

const S1: ServerId = ServerId::new(1);
const S3: ServerId = ServerId::new(3);

fn act(page: &mut Page, action: world::Command) {
    page.update(action, &mut Vec::new());
}

fn enter(page: &mut Page, setting: WorldSetting, text: &str) {
    act(page, world::Command::Type(setting, text.to_owned()));
    act(page, world::Command::Enter(setting));
}

/// The displayed value of a setting.
fn shown(page: &Page, setting: WorldSetting) -> String {
    let SettingValue { value, differs } = setting.read(page.player.world());
    let text = setting.write(value);
    if differs { format!("{text}, differs") } else { text }
}

fn every_setting() -> [WorldSetting; 14] {
    [
        WorldSetting::Latency(LinkSelection::All),
        WorldSetting::Loss(LinkSelection::From(S1)),
        WorldSetting::Duplication(LinkSelection::To(S3)),
        WorldSetting::Reordering(LinkSelection::One(S1, S3)),
        WorldSetting::Disk(None),
        WorldSetting::Clock(S3),
        WorldSetting::Of(SettingKind::ElectionTimeout),
        WorldSetting::Of(SettingKind::HeartbeatInterval),
        WorldSetting::Of(SettingKind::LoadInterval),
        WorldSetting::Of(SettingKind::ClientPatience),
        WorldSetting::Of(SettingKind::ClientAttempts),
        WorldSetting::Of(SettingKind::CompactAfter),
        WorldSetting::Of(SettingKind::MaxBatch),
        WorldSetting::Of(SettingKind::MaxInFlight),
    ]
}

#[test]
fn a_typed_value_is_set_and_undone_as_one_action() {
    for (setting, before, typed, after) in [
        (WorldSetting::Latency(LinkSelection::All), "10–20 ms", "3..6", "3–6 ms"),
        (WorldSetting::Loss(LinkSelection::From(S1)), "0 %", "12.5", "12.5 %"),
        (WorldSetting::Duplication(LinkSelection::To(S3)), "0 %", "5 %", "5 %"),
        (WorldSetting::Reordering(LinkSelection::One(S1, S3)), "0 %", "100", "100 %"),
        (WorldSetting::Disk(None), "1–3 ms", "0.5ms", "0.5 ms"),
        (WorldSetting::Disk(Some(S3)), "1–3 ms", "1 – 2 s", "1–2 s"),
        (WorldSetting::Clock(S3), "100 %", "95", "95 %"),
        (WorldSetting::Of(SettingKind::ElectionTimeout), "150–300 ms", "300-600", "300–600 ms"),
        (WorldSetting::Of(SettingKind::HeartbeatInterval), "50 ms", "20", "20 ms"),
        (WorldSetting::Of(SettingKind::LoadInterval), "off", "1 s", "1 s"),
        (WorldSetting::Of(SettingKind::ClientPatience), "300 ms", "2 s", "2 s"),
        (WorldSetting::Of(SettingKind::ClientAttempts), "never", "3", "3"),
        (WorldSetting::Of(SettingKind::CompactAfter), "250", "Never", "never"),
        (WorldSetting::Of(SettingKind::MaxBatch), "64", "1", "1"),
        (WorldSetting::Of(SettingKind::MaxInFlight), "1", "16", "16"),
    ] {
        let mut page = page("seed=1");
        let events = page.player.world().events();
        assert_eq!(shown(&page, setting), before, "{setting:?}");
        enter(&mut page, setting, typed);
        assert_eq!(
            (shown(&page, setting).as_str(), page.state::<world::State>().typed.wrong(setting)),
            (after, None),
            "{setting:?}"
        );
        assert_eq!(page.state::<world::State>().typed.typed(setting), None);
        page.update(Command::Time(time::Command::Undo), &mut Vec::new());
        assert_eq!(
            (shown(&page, setting).as_str(), page.player.world().events()),
            (before, events),
            "{setting:?}"
        );
        assert!(!page.player.can_undo(), "{setting:?} is one deed");
    }
}

#[test]
fn an_invalid_value_is_reported_in_place_and_changes_nothing() {
    for (setting, typed, expected) in [
        (WorldSetting::Loss(LinkSelection::All), "101", "“101” is not valid: enter a percentage"),
        (WorldSetting::Loss(LinkSelection::All), "1–5 %", "“1–5 %” is not valid"),
        (WorldSetting::Loss(LinkSelection::All), "off", "“off” is not valid"),
        (
            WorldSetting::Latency(LinkSelection::All),
            "soon",
            "“soon” is not valid: enter a duration or a range, such as 20 ms",
        ),
        (WorldSetting::Latency(LinkSelection::All), "  ", "Enter a duration"),
        (
            WorldSetting::Latency(LinkSelection::All),
            "20–10 ms",
            "the longest must not be shorter than the shortest",
        ),
        (WorldSetting::Latency(LinkSelection::All), "2000000 s", "“2000000 s” is not valid"),
        (
            WorldSetting::Of(SettingKind::ElectionTimeout),
            "40–300",
            "The shortest election timeout must be longer than the heartbeat interval (§5.6)",
        ),
        (
            WorldSetting::Of(SettingKind::HeartbeatInterval),
            "150",
            "The shortest election timeout must be longer than the heartbeat interval (§5.6)",
        ),
        (
            WorldSetting::Of(SettingKind::HeartbeatInterval),
            "0",
            "The heartbeat interval is 0: make it at least 1 us",
        ),
        (WorldSetting::Of(SettingKind::HeartbeatInterval), "10–20", "“10–20” is not valid"),
        (WorldSetting::Clock(S3), "9", "from 10 to 1000 %"),
        (WorldSetting::Clock(S3), "1001", "from 10 to 1000 %"),
        (WorldSetting::Of(SettingKind::LoadInterval), "0", "must be longer than 0"),
        (WorldSetting::Of(SettingKind::LoadInterval), "never", "“never” is not valid"),
        (WorldSetting::Of(SettingKind::ClientAttempts), "0", "1 or more, or never"),
        (WorldSetting::Of(SettingKind::MaxBatch), "9999999999", "a whole number, 1 or more"),
        (WorldSetting::Of(SettingKind::MaxBatch), "never", "“never” is not valid"),
    ] {
        let mut page = page("seed=1");
        let (before, events) = (shown(&page, setting), page.player.world().events());
        enter(&mut page, setting, typed);
        let wrong = page.state::<world::State>().typed.wrong(setting).expect("it is refused").to_owned();
        assert!(wrong.contains(expected), "{setting:?} {typed:?}: {wrong}");
        assert_eq!(
            page.state::<world::State>().typed.typed(setting),
            Some(typed),
            "it stays, to be corrected"
        );
        assert_eq!((shown(&page, setting), page.player.world().events()), (before, events));
        assert!(page.player.notices.list().is_empty() && !page.player.can_undo());
        act(&mut page, world::Command::Forget);
        assert_eq!(
            (
                page.state::<world::State>().typed.wrong(setting),
                page.state::<world::State>().typed.typed(setting)
            ),
            (None, None)
        );
    }
}

#[test]
fn an_error_stays_until_the_value_is_corrected() {
    let mut page = page("seed=1");
    let write = |page: &mut Page, text: &str| {
        act(page, world::Command::Type(WorldSetting::Of(SettingKind::HeartbeatInterval), text.to_owned()));
        page.state::<world::State>()
            .typed
            .wrong(WorldSetting::Of(SettingKind::HeartbeatInterval))
            .map(str::to_owned)
    };
    assert_eq!(write(&mut page, "200 x"), None, "nothing is reported before it is entered");
    enter(&mut page, WorldSetting::Of(SettingKind::HeartbeatInterval), "200 x");
    assert!(write(&mut page, "20 y").is_some_and(|why| why.contains("“20 y” is not valid")));
    assert!(write(&mut page, "400").is_some_and(|why| why.contains("must be longer than the heartbeat")));
    assert_eq!(write(&mut page, "40"), None);
}

#[test]
fn the_same_value_again_is_not_an_action() {
    for setting in every_setting() {
        let mut page = page("seed=1");
        let events = page.player.world().events();
        let text = shown(&page, setting);
        enter(&mut page, setting, &text);
        assert_eq!(
            (page.player.world().events(), page.state::<world::State>().typed.wrong(setting)),
            (events, None),
            "{setting:?}"
        );
    }
}

#[test]
#[ignore = "slow"]
fn every_stop_of_every_slider_is_set_or_rejected_with_a_reason() {
    for setting in every_setting() {
        let stops = setting.stops();
        assert!(10 < stops.len() && stops.len() < 130, "{setting:?}: {}", stops.len());
        for index in 0..stops.len() {
            let mut page = page("seed=1");
            let value = setting.at_stop(index, setting.read(page.player.world()));
            act(&mut page, world::Command::Set(setting, value));
            let reading = setting.read(page.player.world());
            match page.state::<world::State>().typed.wrong(setting) {
                None => assert_eq!((reading.value, setting.stop(reading)), (value, index), "{setting:?}"),
                Some(why) => assert!(why.contains("heartbeat interval"), "{setting:?} {value:?}: {why}"),
            }
        }
    }
}

#[test]
fn a_slider_keeps_the_proportions_of_a_range() {
    let setting = WorldSetting::Latency(LinkSelection::All);
    let at = |text: &str, max| {
        let value = setting.parse(text).expect("it is one");
        let index = setting.stops().iter().position(|stop| *stop == Some(max)).expect("there is such a stop");
        setting.write(setting.at_stop(index, SettingValue { value, differs: false }))
    };
    assert_eq!(at("10–20 ms", 40_000), "20–40 ms");
    assert_eq!(at("3–9 ms", 10_000), "3.3–10 ms");
    assert_eq!(at("5 ms", 10_000), "10 ms");
    assert_eq!(at("0 ms", 10_000), "10 ms");
}

#[test]
fn links_are_set_one_by_one_or_for_a_whole_server() {
    let mut page = page("seed=1");
    enter(&mut page, WorldSetting::Loss(LinkSelection::One(S1, S3)), "30");
    assert_eq!(shown(&page, WorldSetting::Loss(LinkSelection::One(S1, S3))), "30 %");
    assert_eq!(shown(&page, WorldSetting::Loss(LinkSelection::One(S3, S1))), "0 %");
    assert_eq!(shown(&page, WorldSetting::Loss(LinkSelection::From(S1))), "0–30 %, differs");
    assert_eq!(shown(&page, WorldSetting::Loss(LinkSelection::All)), "0–30 %, differs");
    enter(&mut page, WorldSetting::Loss(LinkSelection::To(S3)), "5");
    assert_eq!(shown(&page, WorldSetting::Loss(LinkSelection::One(S1, S3))), "5 %");
    act(&mut page, world::Command::ChooseLinks(LinkSelection::From(S1)));
    act(&mut page, world::Command::Cut);
    let cut: Vec<_> = player::servers::cut(page.player.world()).collect();
    assert!(cut.len() == 4 && cut.iter().all(|(from, _)| *from == S1), "{cut:?}");
    assert!(page.view_context().checked(world::Command::Cut).1.is_some());
    act(&mut page, world::Command::Heal);
    assert!(!player::servers::is_any_cut(page.player.world()));
}

#[test]
fn settings_of_single_servers_are_shown_and_can_be_set_for_all() {
    let mut page = page("seed=1");
    let own = sim::ServerAction::Set(Setting::ElectionTimeout(sim::Span::millis(100, 200)));
    page.act(sim::Action::Server(S3, own));
    assert_eq!(shown(&page, WorldSetting::Of(SettingKind::ElectionTimeout)), "100–300 ms, differs");
    enter(&mut page, WorldSetting::Of(SettingKind::ElectionTimeout), "150–300 ms");
    assert_eq!(shown(&page, WorldSetting::Of(SettingKind::ElectionTimeout)), "150–300 ms");
}

#[test]
fn automatic_requests_can_be_started_and_stopped() {
    let mut page = page("seed=1");
    act(&mut page, world::Command::LoadOn);
    assert_eq!(shown(&page, WorldSetting::Of(SettingKind::LoadInterval)), "250 ms");
    act(&mut page, world::Command::LoadOff);
    assert_eq!(shown(&page, WorldSetting::Of(SettingKind::LoadInterval)), "off");
}

#[test]
fn a_preset_is_one_action_and_calm_resets_everything() {
    for preset in [Preset::Jittery, Preset::Lossy, Preset::Chaos] {
        let mut page = page("seed=1&servers=9");
        let before: Vec<String> = every_setting().iter().map(|setting| shown(&page, *setting)).collect();
        assert_eq!(Preset::of(page.player.world()), Some(Preset::Calm), "at the beginning");
        act(&mut page, world::Command::Apply(preset));
        assert_eq!(Preset::of(page.player.world()), Some(preset));
        let events = page.player.world().events();
        act(&mut page, world::Command::Apply(preset));
        assert_eq!(page.player.world().events(), events, "it is so already");
        act(&mut page, world::Command::Apply(Preset::Calm));
        assert_eq!(Preset::of(page.player.world()), Some(Preset::Calm));
        let after: Vec<String> = every_setting().iter().map(|setting| shown(&page, *setting)).collect();
        assert_eq!(after, before);
        for expected in [preset, Preset::Calm] {
            page.update(Command::Time(time::Command::Undo), &mut Vec::new());
            assert_eq!(Preset::of(page.player.world()), Some(expected));
        }
        assert!(!page.player.can_undo());
        enter(&mut page, WorldSetting::Loss(LinkSelection::One(S1, S3)), "99");
        assert_eq!(Preset::of(page.player.world()), None, "one link is otherwise");
    }
}

#[test]
fn a_new_server_makes_a_preset_incomplete_until_it_is_applied_again() {
    let mut page = page("seed=1&servers=3");
    while page.player.world().leader().is_none() {
        page.update(Command::Time(time::Command::NextEvent), &mut Vec::new());
    }
    act(&mut page, world::Command::Apply(Preset::Chaos));
    let change = raft::Change::AddLearner(ServerId::new(4));
    let change = sim::ClusterAction::ChangeMembership { via: None, change };
    page.act(sim::Action::Cluster(change));
    assert_eq!(Preset::of(page.player.world()), None);
    act(&mut page, world::Command::Apply(Preset::Chaos));
    assert_eq!(Preset::of(page.player.world()), Some(Preset::Chaos));
}

#[test]
fn a_preset_in_the_past_creates_a_branch() {
    let mut page = page("seed=1");
    for _ in 0..50 {
        page.update(Command::Time(time::Command::NextEvent), &mut Vec::new());
    }
    page.update(Command::Time(time::Command::Beginning), &mut Vec::new());
    act(&mut page, world::Command::Apply(Preset::Chaos));
    assert_eq!(
        (page.player.run.history().branches().len(), Preset::of(page.player.world())),
        (2, Some(Preset::Chaos))
    );
}

/// Runs each preset for half a minute, and checks that a leader is elected, a write is applied, and no guarantee is broken.
#[test]
fn raft_survives_every_preset() {
    for preset in Preset::ALL {
        for (seed, servers) in (1..5).zip([3, 5, 5, 9]) {
            let setup = Setup { seed, servers, load_interval: Some(DEFAULT_LOAD), ..Setup::default() };
            let mut experiment = Experiment::bare(setup).expect("it can work");
            for action in preset.actions(experiment.world()) {
                experiment.act(action).expect("it makes sense");
            }
            let run = |experiment: &mut Experiment, seconds: u64| {
                assert!(experiment.run_until(Time::from_micros(seconds * 1_000_000), u64::MAX));
            };
            let elected =
                |world: &World| world.hosts().iter().any(|host| host.status() == sim::Status::Leader);
            let by = (1..=5).find(|seconds| {
                run(&mut experiment, *seconds);
                elected(experiment.world())
            });
            assert!(by.is_some(), "{preset:?}, seed {seed}: no leader within 5 s");
            run(&mut experiment, 30);
            let world = experiment.world();
            assert!(experiment.judges().violations().is_empty(), "{preset:?}, seed {seed}");
            let committed = world.hosts().iter().map(|host| host.key_value().iter().count()).max();
            assert!(committed > Some(0), "{preset:?}, seed {seed}: nothing is committed");
        }
    }
}
