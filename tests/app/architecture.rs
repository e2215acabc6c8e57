//! Features know nothing of each other, and the parts of the player depend on each other in one direction.
//!
//! `imports.rs` can't see this, because a method or a field needs no import.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

use crate::imports::circle;

/// What is in `src/features` besides the features.
const NO_FEATURES: [&str; 7] = ["locks", "page", "parts", "prelude", "routes", "shared", "tests"];

/// The code of each part of a folder, without tests, comments and texts. Words and signs are separated by spaces.
fn parts(folder: &str) -> BTreeMap<String, String> {
    let (mut parts, mut open) = (BTreeMap::<String, String>::new(), vec![PathBuf::from(folder)]);
    while let Some(path) = open.pop() {
        if path.file_stem().is_some_and(|name| name == "tests") {
            continue;
        }
        if path.is_dir() {
            open.extend(fs::read_dir(&path).expect("a folder").map(|entry| entry.expect("a file").path()));
        } else if let Some(part) = path.strip_prefix(folder).expect("it is inside").iter().next() {
            let part = Path::new(part).with_extension("").display().to_string();
            parts.entry(part).or_default().push_str(&words(&fs::read_to_string(&path).expect("a text")));
        }
    }
    parts
}

fn words(file: &str) -> String {
    let code = file.split("\nmod tests {").next().unwrap_or_default();
    let lines = code.lines().filter(|line| !line.trim_start().starts_with("//"));
    let outside_texts = lines.flat_map(|line| line.split('"').step_by(2).chain([" "]));
    let spaced = outside_texts.flat_map(str::chars).map(|character| match character {
        character if character.is_alphanumeric() || character == '_' => character.to_string(),
        character => format!(" {character} "),
    });
    spaced.collect::<String>().split_whitespace().map(|word| format!("{word} ")).collect()
}

/// The words that follow some others.
fn after<'a>(code: &'a str, before: &str) -> BTreeSet<&'a str> {
    code.match_indices(before).filter_map(|(at, _)| code[at + before.len()..].split(' ').next()).collect()
}

/// The features in the parts of the program. A part is one feature, or a folder of them.
fn lazy_features() -> BTreeMap<String, String> {
    let is_folder = |part: &str| {
        let file = fs::read_to_string(format!("src/features/parts/{part}.rs")).expect("a module");
        words(&file).starts_with("pub mod ")
    };
    let of_part = |(part, code): (String, String)| match is_folder(&part) {
        true => parts(&format!("src/features/parts/{part}")),
        false => BTreeMap::from([(part, code)]),
    };
    parts("src/features/parts").into_iter().flat_map(of_part).collect()
}

fn features() -> BTreeMap<String, String> {
    let mut features = parts("src/features");
    features.retain(|name, _| !NO_FEATURES.contains(&&**name));
    features.extend(lazy_features());
    assert!(20 < features.len(), "the features are found");
    features
}

/// The compiler does the rest: without the page, a feature gets only the state that it can name.
#[test]
fn a_feature_names_nothing_of_another_one_but_its_commands() {
    let (features, mut wrong) = (features(), Vec::new());
    for (name, code) in &features {
        let code = &code.replace("Source : : Page", "");
        let whole = ["Page", "Features"].into_iter().filter(|whole| code.contains(&format!(" {whole} ")));
        wrong.extend(whole.map(|whole| format!("{name} uses {whole}")));
        let imports: String =
            code.split(" ; ").filter(|line| line.contains("use crate : : features : : ")).collect();
        for other in features.keys().filter(|other| *other != name) {
            let is_imported = imports.split(' ').any(|word| word == other);
            let start = if is_imported { "" } else { " features : :" };
            let used =
                after(code, &format!("{start} {other} : : ")).into_iter().filter(|item| *item != "Command");
            wrong.extend(used.map(|item| format!("{name} uses {other}::{item}")));
        }
    }
    assert!(wrong.is_empty(), "{} dependencies:\n{}", wrong.len(), wrong.join("\n"));
}

#[test]
fn what_features_share_imports_no_feature() {
    let (features, mut wrong) = (features(), Vec::new());
    for (file, code) in parts("src/features/shared") {
        let imports = code.split(" ; ").filter(|line| !line.contains("shared : : "));
        let named = imports.filter_map(|line| Some(line.split_once("crate : : features : : ")?.1));
        let used = named.flat_map(|path| path.split(' ')).filter(|name| features.contains_key(*name));
        wrong.extend(used.map(|feature| format!("{file} imports {feature}")));
    }
    assert_eq!(wrong, [""; 0]);
}

/// `tests/page/sizes.test.mjs` checks the built program, where small functions are inlined and have lost their names.
#[test]
fn the_first_file_names_nothing_of_a_part_but_its_commands_and_entries() {
    const ALLOWED: [&str; 6] = ["Command", "{", "functions", "work", "show_guests", "ShowGuests"];
    let mut first = parts("src");
    first.remove("features");
    first.extend(parts("src/features").into_iter().filter(|(name, _)| name != "parts"));
    let mut wrong = Vec::new();
    for (name, code) in &first {
        let is_imported = |feature: &str| {
            code.split(" ; ")
                .any(|line| line.contains("features : : ") && line.contains(&format!(" {feature} ")))
        };
        for feature in lazy_features().keys().filter(|feature| is_imported(feature)) {
            let used =
                after(code, &format!(" {feature} : : ")).into_iter().filter(|item| !ALLOWED.contains(item));
            wrong.extend(used.map(|item| format!("{name} uses {feature}::{item}")));
        }
    }
    assert_eq!(wrong, [""; 0]);
}

/// The part of the player that has each of its methods, and each field that is named after a part.
fn homes(player: &BTreeMap<String, String>) -> BTreeMap<String, &str> {
    let mut homes = BTreeMap::new();
    for (part, code) in player {
        homes.insert(format!("{part} "), &**part);
        for block in blocks(code) {
            homes.extend(after(block, " fn ").into_iter().map(|method| (format!("{method} ( "), &**part)));
        }
    }
    homes
}

/// The content of each `impl Player`.
fn blocks(code: &str) -> impl Iterator<Item = &str> {
    code.split("impl Player {").skip(1).map(|rest| {
        let mut depth = 1;
        let is_end = |character| {
            depth += i32::from(character == '{') - i32::from(character == '}');
            depth == 0
        };
        rest.split(is_end).next().unwrap_or_default()
    })
}

/// The parts of the player that some code uses through one of these names.
fn used<'a>(code: &str, through: &[&str], homes: &BTreeMap<String, &'a str>) -> BTreeSet<&'a str> {
    let uses = |member: &str| {
        let is_field_here = |at: usize| member.contains('(') || !code[at..].starts_with('(');
        let ways = through.iter().map(|name| format!(" {name} . {member}"));
        ways.into_iter().any(|way| code.match_indices(&way).any(|(at, _)| is_field_here(at + way.len())))
    };
    homes.iter().filter(|(member, _)| uses(member)).map(|(_, part)| *part).collect()
}

/// What each part of the player uses of the others.
fn needs(player: &BTreeMap<String, String>) -> BTreeMap<Vec<String>, BTreeSet<Vec<String>>> {
    let homes = homes(player);
    let needs = |(part, code): (&String, &String)| {
        let used = blocks(code).flat_map(|block| used(block, &["self"], &homes));
        (vec![part.clone()], used.filter(|used| used != part).map(|used| vec![used.to_owned()]).collect())
    };
    player.iter().map(needs).collect()
}

#[test]
fn the_parts_of_the_player_do_not_use_each_other_in_a_circle() {
    let needs = needs(&parts("player/src"));
    assert!(
        needs[&vec!["frame".to_owned()]].contains(&vec!["playback".to_owned()]),
        "dependencies are found"
    );
    let graph = needs.iter().map(|(part, used)| (part, used.clone())).collect();
    let circles = needs.keys().filter_map(|part| circle(&graph, part)).map(|way| way.concat().join(" → "));
    assert_eq!(circles.collect::<Vec<_>>(), [""; 0]);
}

#[test]
fn no_part_of_the_player_serves_only_one_feature() {
    let (player, features) = (parts("player/src"), features());
    let (homes, needs) = (homes(&player), needs(&player));
    // `frame` runs all the others, and the page calls it.
    for (part, _) in player
        .iter()
        .filter(|(part, code)| code.contains("impl Player {") && !["frame", "lib"].contains(&&***part))
    {
        let inside = needs.values().filter(|used| used.contains(&vec![part.clone()])).count();
        let outside =
            features.values().filter(|code| used(code, &["player", "cx"], &homes).contains(&**part));
        assert!(0 < inside || 1 < outside.count(), "{part} belongs to a feature");
    }
}
