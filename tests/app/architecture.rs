//! Features know nothing of each other, and the parts of the player depend on each other in one direction.
//!
//! `imports.rs` can't see this, because a method or a field needs no import.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::sync::LazyLock;

use crate::source::{APP, Module, Modules, Names, circle, read};

/// What is in `src/features` besides the features.
const NO_FEATURES: [&str; 6] = ["locks", "page", "parts", "prelude", "routes", "shared"];

static PLAYER: LazyLock<Modules> = LazyLock::new(|| read(Path::new("player/src/lib.rs")));

/// The feature that a module belongs to. A part of the program is one feature, or a folder of them.
pub(crate) fn feature_of(path: &[String]) -> Option<&str> {
    APP.get(path)?;
    match &path.iter().map(String::as_str).collect::<Vec<_>>()[..] {
        ["features", "parts", _, feature, ..] if APP[&path[..3]].is_folder => Some(feature),
        ["features", "parts", feature, ..] if !APP[&path[..3]].is_folder => Some(feature),
        ["features", feature, ..] if !NO_FEATURES.contains(feature) => Some(feature),
        _ => None,
    }
}

/// The feature that a path leads into, and the item that it takes from there, if any. Re-exports on the way are followed.
fn destination(modules: &Modules, path: &[String]) -> Option<(String, Option<String>)> {
    for length in 0..=path.len() {
        let (module, rest) = path.split_at(length);
        if let Some(feature) = feature_of(module) {
            return Some((feature.to_owned(), rest.first().cloned()));
        }
        let (name, rest) = rest.split_first()?;
        // `use menu::menu` gives a function the name of its module.
        let source = modules.get(module)?.names.get(name).filter(|source| !path.starts_with(source));
        if let Some(source) = source {
            return destination(modules, &[source, rest].concat());
        }
    }
    None
}

/// The features that a module names, each with the item that it takes from there, if any.
fn named(module: &Module) -> impl Iterator<Item = (String, Option<String>)> {
    module.uses.iter().chain(&module.through_imports).filter_map(|path| destination(&APP, path))
}

/// Whether a module names one of these types or functions.
fn names_any(module: &Module, items: &[&str]) -> bool {
    items.iter().any(|item| module.identifiers.contains(*item))
}

/// The compiler does the rest: without the page, a feature gets only the state that it can name.
#[test]
fn a_feature_names_nothing_of_another_one_but_its_commands_and_its_still_picture() {
    let mut wrong = Vec::new();
    for (path, module) in APP.iter() {
        let Some(own) = feature_of(path) else { continue };
        let is_whole =
            |used: &&Names| ["Page", "Features"].iter().any(|whole| used[..] == ["features", whole]);
        wrong.extend(module.uses.iter().filter(is_whole).map(|used| format!("{own} uses {}", used[1])));
        if module.uses.iter().any(|used| used.ends_with(&["frame_request".into(), "frame_request".into()])) {
            wrong.push(format!("{own} reads what features ask of the frame"));
        }
        for (other, item) in named(module).filter(|(other, _)| other != own) {
            let item = item.filter(|item| item != "Command" && item != "still");
            wrong.extend(item.map(|item| format!("{own} uses {other}::{item}")));
        }
    }
    assert_eq!(wrong, [""; 0]);
}

/// A figure draws the cluster and the logs of its own player. Only a context could lead from there to a feature's state.
#[test]
fn a_still_picture_is_drawn_from_a_player_alone() {
    let is_still = |path: &Names| matches!(&path[..], [top, _, name] if top == "features" && name == "still");
    let stills: Vec<_> = APP.iter().filter(|(path, _)| is_still(path)).collect();
    assert_eq!(stills.iter().map(|(path, _)| &path[1]).collect::<Vec<_>>(), ["logs", "stage"]);
    for (path, module) in stills {
        assert!(!names_any(module, &["State", "Page", "ViewContext", "FeatureContext"]), "{path:?}");
    }
}

#[test]
fn what_a_feature_takes_from_another_one_is_found() {
    let clients = APP.iter().filter(|(path, _)| feature_of(path) == Some("clients"));
    let command_of_time = ("time".to_owned(), Some("Command".to_owned()));
    assert!(clients.flat_map(|(_, module)| named(module)).any(|named| named == command_of_time));
}

#[test]
fn an_item_that_is_re_exported_twice_under_other_names_still_belongs_to_its_feature() {
    let path = |text: &str| -> Names { text.split("::").map(str::to_owned).collect() };
    let mut modules = APP.clone();
    for (module, name, source) in [
        ("features", "Drawing", "features::world::State"),
        ("features::prelude", "Harmless", "features::Drawing"),
    ] {
        modules.get_mut(&path(module)).expect(module).names.insert(name.to_owned(), path(source));
    }
    let found = destination(&modules, &path("features::prelude::Harmless"));
    assert_eq!(found, Some(("world".to_owned(), Some("State".to_owned()))));
}

#[test]
fn what_features_share_imports_no_feature() {
    let is_shared = |path: &Names| {
        ["shared", "prelude"].into_iter().any(|name| path.starts_with(&["features".into(), name.into()]))
    };
    let shared = APP.iter().filter(|(path, _)| is_shared(path));
    let wrong = shared.flat_map(|(path, module)| {
        named(module).map(move |(feature, _)| format!("{path:?} imports {feature}"))
    });
    assert_eq!(wrong.collect::<Vec<_>>(), [""; 0]);
}

/// `tests/page/sizes.test.mjs` checks the built program, where small functions are inlined and have lost their names.
#[test]
fn the_main_bundle_names_nothing_of_a_part_but_its_commands_and_entries() {
    const ALLOWED: [&str; 9] = [
        "Command",
        "functions",
        "work",
        "show_guests",
        "ShowGuests",
        "runs",
        "Judged",
        "SimulationCode",
        "transfer",
    ];
    let is_in_part = |path: &Names| path.starts_with(&["features".into(), "parts".into()]);
    let lazy: BTreeSet<&str> =
        APP.keys().filter(|path| is_in_part(path)).filter_map(|path| feature_of(path)).collect();
    let mut wrong = Vec::new();
    // `features` declares the parts.
    for (path, module) in APP.iter().filter(|(path, _)| !is_in_part(path) && path[..] != ["features"]) {
        for (feature, item) in named(module).filter(|(feature, _)| lazy.contains(feature.as_str())) {
            wrong.extend(
                item.filter(|item| !ALLOWED.contains(&item.as_str()))
                    .map(|item| format!("{path:?} uses {feature}::{item}")),
            );
        }
    }
    assert_eq!(wrong, [""; 0]);
}

#[test]
fn the_frame_reaches_the_views_of_a_kind_of_screen_only_through_their_tables() {
    const VIEWS: [&str; 12] = [
        "account",
        "more",
        "lesson",
        "welcome",
        "playing",
        "narrator",
        "timeline",
        "verdict",
        "signs",
        "drawer",
        "tabs",
        "last_entries",
    ];
    let is_view =
        |path: &Names| matches!(&path[..], [top, name, ..] if top == "layout" && VIEWS.contains(&&**name));
    let users = APP.iter().filter(|(path, module)| !is_view(path) && module.uses.iter().any(is_view));
    assert_eq!(users.map(|(path, _)| path.join("::")).collect::<Vec<_>>(), ["layout::screens"]);
}

/// The part of the player that a module belongs to. `explain` is only a folder of parts.
fn part_of(path: &[String]) -> Names {
    match path {
        [folder, part, ..] if folder == "explain" => vec![part.clone()],
        _ => path[..1].to_vec(),
    }
}

/// The parts of the player that some members belong to: each has its methods, and the field that is named after it.
fn homes<'a>(members: impl Iterator<Item = &'a String>) -> BTreeSet<Names> {
    let home = |member: &String| {
        let has = |(path, module): &(&Names, &Module)| {
            part_of(path) == [member.as_str()] || module.player_methods.contains(member)
        };
        PLAYER.iter().filter(|(path, _)| !path.is_empty()).find(has).map(|(path, _)| part_of(path))
    };
    members.filter_map(home).collect()
}

/// What each part of the player uses of the others.
fn needs() -> BTreeMap<Names, BTreeSet<Names>> {
    let mut needs = BTreeMap::<_, BTreeSet<_>>::new();
    for (path, module) in PLAYER.iter().filter(|(path, _)| !path.is_empty()) {
        let others = homes(module.player_members.iter()).into_iter().filter(|home| *home != part_of(path));
        needs.entry(part_of(path)).or_default().extend(others);
    }
    needs
}

#[test]
fn the_parts_of_the_player_do_not_use_each_other_in_a_circle() {
    let needs = needs();
    assert!(
        needs[&vec!["frame".to_owned()]].contains(&vec!["playback".to_owned()]),
        "dependencies are found"
    );
    let graph = needs.iter().map(|(part, used)| (part, used.clone())).collect();
    let circles = needs.keys().filter_map(|part| circle(&graph, part)).map(|way| way.concat().join(" → "));
    assert_eq!(circles.collect::<Vec<_>>(), [""; 0]);
}
