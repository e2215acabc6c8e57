//! Files import each other in one direction only.
//!
//! A file depends on the files that define what it uses, including through re-exports and inside macros. A file
//! also depends on the children that it uses. A child may use the modules that contain it, so that is no dependency.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

use syn::{Item, Visibility};

use crate::architecture::feature_of;
use crate::source::{APP, Module, Modules, Names, circle, items, read};

/// The parts of `src`, each of which uses only the later ones.
const LAYERS: [&str; 15] = [
    "element",
    "sandbox",
    "app",
    "prerender",
    "layout",
    "api",
    "features",
    "words",
    "ui",
    "platform",
    "effect",
    "link",
    "control",
    "drafts",
    "text",
];

/// The module that defines something, through re-exports.
fn home(modules: &Modules, path: &[String], steps: u8) -> Option<Names> {
    let length = (0..=path.len()).rev().find(|length| modules.contains_key(&path[..*length]))?;
    let (module, rest) = path.split_at(length);
    let here = modules.get(module)?;
    let Some((name, rest)) = rest.split_first().filter(|_| steps != 0) else { return Some(module.to_vec()) };
    if let Some(source) = here.names.get(name) {
        return home(modules, &[source, rest].concat(), steps - 1);
    }
    Some(module.to_vec())
}

/// Which modules each module depends on, without the modules that contain it.
fn dependencies(modules: &Modules) -> BTreeMap<&Names, BTreeSet<Names>> {
    let depends = |path: &Names, module: &Module| {
        let homes = module.uses.iter().filter_map(|used| home(modules, used, 9));
        homes.filter(|home| !path.starts_with(home)).collect()
    };
    modules.iter().map(|(path, module)| (path, depends(path, module))).collect()
}

/// Whether an import only serves to send a command to another feature. `architecture.rs` checks that a feature takes nothing else
/// from another one, apart from its `still` module.
fn is_message(from: &Names, to: &Names) -> bool {
    let is_other_feature = feature_of(from).zip(feature_of(to)).is_some_and(|(from, to)| from != to);
    is_other_feature && to.last().is_some_and(|name| name != "still")
}

fn crates() -> Vec<PathBuf> {
    let crates = fs::read_dir("crates").expect("the crates").map(|entry| entry.expect("a crate").path());
    let roots =
        crates.chain(["", "lab", "player"].map(PathBuf::from)).map(|folder| folder.join("src/lib.rs"));
    let mut roots: Vec<PathBuf> = roots.filter(|root| root.exists()).collect();
    roots.sort();
    roots
}

/// Each further program would be compiled and linked on its own, and a forgotten file would never run.
#[test]
fn a_package_has_one_test_program_and_every_test_file_is_part_of_it() {
    let of_crates = crates().into_iter().filter_map(|root| Some(root.ancestors().nth(2)?.join("tests")));
    for tests in of_crates.chain([PathBuf::from("tests/app")]).filter(|tests| tests.exists()) {
        let files = fs::read_dir(&tests).expect("a folder").map(|file| file.expect("a file").path());
        let mut files: Vec<_> =
            files.filter(|file| file.extension().is_some_and(|end| end == "rs")).collect();
        let Some(program) =
            files.extract_if(.., |file| file.ends_with("native.rs") || file.ends_with("main.rs")).next()
        else {
            assert!(files.len() <= 1, "{} needs a native.rs with its files as modules", tests.display());
            continue;
        };
        let modules = fs::read_to_string(&program).expect("a text");
        for name in files.iter().filter_map(|file| file.file_stem()?.to_str()) {
            assert!(modules.contains(&format!("mod {name};")), "{name} is missing in {}", program.display());
        }
    }
}

/// The shortest cycle of imports from each module that is in one.
///
/// Two features may send each other commands, which would always close a cycle through their children. So the cycles are searched
/// twice: without the edges to a module's children, and without those messages.
fn circles(modules: &Modules) -> Vec<String> {
    let is_child = |from: &Names, to: &Names| to.starts_with(from);
    let shown = |way: Vec<Names>| way.iter().map(|path| path.join("::")).collect::<Vec<_>>().join(" → ");
    let without = |is_left_out: fn(&Names, &Names) -> bool| {
        let mut graph = dependencies(modules);
        graph.iter_mut().for_each(|(from, used)| used.retain(|to| !is_left_out(from, to)));
        graph.keys().filter_map(|start| circle(&graph, start)).map(shown).collect::<Vec<_>>()
    };
    [without(is_child), without(is_message)].concat()
}

#[test]
fn no_files_import_each_other_in_a_circle() {
    let mut found = Vec::new();
    for root in crates() {
        let modules = if root == Path::new("src/lib.rs") { APP.clone() } else { read(&root) };
        assert!(!modules.is_empty(), "{} has modules", root.display());
        found.extend(circles(&modules).iter().map(|way| format!("{}: {way}", root.display())));
    }
    assert!(found.is_empty(), "{} files:\n{}", found.len(), found.join("\n"));
}

#[test]
fn a_circle_through_a_modules_own_child_is_found() {
    let names = |path: &str| path.split("::").map(str::to_owned).collect::<Names>();
    let using = |path: &str, used: &str| {
        let mut module = Module::default();
        module.uses.insert(names(used));
        (names(path), module)
    };
    let with_child_using = |used| {
        let episode = using("episode", "episode::election::Election");
        circles(&Modules::from([
            using("outlook", "episode::Episode"),
            episode,
            using("episode::election", used),
        ]))
    };
    assert_eq!(with_child_using("outlook::Outlook")[0], "episode → episode::election → outlook → episode");
    assert_eq!(with_child_using("episode::Kind"), [""; 0]);
}

#[test]
fn each_part_of_the_page_uses_only_those_below_it() {
    let layer = |path: &Names| LAYERS.iter().position(|layer| path.first().is_some_and(|name| name == layer));
    let mut wrong = Vec::new();
    for (path, uses) in dependencies(&APP) {
        for used in uses.iter().filter(|used| layer(used) < layer(path)) {
            wrong.push(format!("{} uses {}", path.join("::"), used.join("::")));
        }
    }
    assert!(wrong.is_empty(), "{} imports:\n{}", wrong.len(), wrong.join("\n"));
}

/// All features share these two types, so they must stay small enough to understand.
#[test]
fn the_player_and_the_screen_have_few_fields() {
    let fields = |file: &str, name: &str| {
        let fields = items(Path::new(file)).into_iter().find_map(|item| match item {
            Item::Struct(item) if item.ident == name => Some(item.fields),
            _ => None,
        });
        fields.expect("the file has the struct")
    };
    let of_player = fields("player/src/lib.rs", "Player");
    let public = of_player.iter().filter(|field| matches!(field.vis, Visibility::Public(_))).count();
    assert!(of_player.len() <= 22 && public <= 8, "Player has {} fields, {public} public", of_player.len());
    assert!(fields("src/features/shared/screen.rs", "Screen").len() <= 16);
}

/// The workspace's crates that a crate's program uses, by the names of their folders.
fn manifest_dependencies(name: &str) -> BTreeSet<String> {
    let folder = match name {
        "src" => ".".to_owned(),
        "lab" | "player" => name.to_owned(),
        _ => format!("crates/{name}"),
    };
    let manifest = fs::read_to_string(format!("{folder}/Cargo.toml")).expect(name);
    let section = manifest.lines().skip_while(|line| *line != "[dependencies]").skip(1);
    let lines = section.take_while(|line| !line.starts_with('['));
    lines.filter_map(|line| line.strip_suffix(".workspace = true")).map(str::to_owned).collect()
}

fn indirect_dependencies(name: &str) -> BTreeSet<String> {
    let below = |used: String| manifest_dependencies(&used).into_iter().chain(indirect_dependencies(&used));
    manifest_dependencies(name).into_iter().flat_map(below).collect()
}

#[test]
fn the_diagram_of_the_architecture_has_the_dependencies_of_the_manifests() {
    let text = fs::read_to_string("ARCHITECTURE.md").expect("it is there");
    let mut drawn = BTreeSet::new();
    for (users, used) in text.lines().filter_map(|line| line.trim().split_once(" --> ")) {
        drawn.extend(
            users
                .split(" & ")
                .flat_map(|user| used.split(" & ").map(move |used| format!("{user} --> {used}"))),
        );
    }
    let mut real = BTreeSet::new();
    for root in crates() {
        let name = root.iter().rev().nth(2).map_or("src".into(), |folder| folder.to_string_lossy());
        let direct = &manifest_dependencies(&name) - &indirect_dependencies(&name);
        real.extend(direct.iter().map(|used| format!("{name} --> {used}")));
    }
    assert_eq!(drawn, real);
}
