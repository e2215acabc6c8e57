//! Files import each other in one direction only.
//!
//! A file depends on the files that define what it uses, including through re-exports and inside macros. A
//! module and the modules inside it count as one.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

use syn::visit::{self, Visit};
use syn::{Attribute, Item, ItemMod, ItemUse, Macro, Meta, UseTree};

/// The parts of `src`, each of which uses only the later ones.
const LAYERS: [&str; 14] = [
    "element",
    "sandbox",
    "app",
    "prerender",
    "page",
    "api",
    "features",
    "words",
    "ui",
    "platform",
    "effect",
    "link",
    "control",
    "text",
];

type Names = Vec<String>;

/// What a file has, and what it uses.
#[derive(Default)]
struct Module {
    children: BTreeSet<String>,
    /// Imports and re-exports: the name here, and where it comes from. Inner modules can use both.
    names: BTreeMap<String, Names>,
    uses: BTreeSet<Names>,
}

type Modules = BTreeMap<Names, Module>;

/// Reads one file.
struct Reader<'a> {
    path: &'a Names,
    module: Module,
    /// Inline modules and files that belong to this one.
    inside: Vec<(Names, ItemMod)>,
}

impl Visit<'_> for Reader<'_> {
    fn visit_item(&mut self, item: &Item) {
        if !is_test(attributes(item)) {
            visit::visit_item(self, item);
        }
    }

    fn visit_item_mod(&mut self, item: &ItemMod) {
        let name = item.ident.to_string();
        self.module.children.insert(name.clone());
        self.inside.push((joined(self.path, &name), item.clone()));
    }

    fn visit_item_use(&mut self, item: &ItemUse) {
        self.take(&item.tree, &mut Vec::new());
    }

    fn visit_path(&mut self, path: &syn::Path) {
        let names: Names = path.segments.iter().map(|segment| segment.ident.to_string()).collect();
        if 1 < names.len() {
            self.uses(&names);
        }
        visit::visit_path(self, path);
    }

    fn visit_macro(&mut self, item: &Macro) {
        let text = item.tokens.to_string().replace(" :: ", "::");
        for word in text.split(|character: char| !(character.is_alphanumeric() || "_:".contains(character))) {
            let names: Names = word.split("::").map(str::to_owned).collect();
            if 1 < names.len() {
                self.uses(&names);
            }
        }
        visit::visit_macro(self, item);
    }
}

impl Reader<'_> {
    fn uses(&mut self, names: &Names) {
        if let Some(path) = self.absolute(names) {
            self.module.uses.insert(path);
        }
    }

    fn take(&mut self, tree: &UseTree, before: &mut Names) {
        match tree {
            UseTree::Path(path) => {
                before.push(path.ident.to_string());
                self.take(&path.tree, before);
                before.pop();
            }
            UseTree::Group(group) => group.items.iter().for_each(|tree| self.take(tree, before)),
            UseTree::Glob(_) => {
                self.uses(before);
            }
            UseTree::Name(name) => self.take_name(before, &name.ident.to_string(), &name.ident.to_string()),
            UseTree::Rename(name) => {
                self.take_name(before, &name.ident.to_string(), &name.rename.to_string());
            }
        }
    }

    fn take_name(&mut self, before: &Names, name: &str, here: &str) {
        let names = if name == "self" { before.clone() } else { joined(before, name) };
        if let Some(path) = self.absolute(&names) {
            self.module.uses.insert(path.clone());
            self.module.names.insert(here.to_owned(), path);
        }
    }

    /// From the root of the crate; `None` for other crates.
    fn absolute(&self, names: &[String]) -> Option<Names> {
        match names.first()?.as_str() {
            "crate" => Some(names[1..].to_vec()),
            "self" => Some([self.path, &names[1..]].concat()),
            "super" => {
                let up = names.iter().take_while(|name| *name == "super").count();
                Some([&self.path[..self.path.len().checked_sub(up)?], &names[up..]].concat())
            }
            name => self.module.children.contains(name).then(|| [self.path, names].concat()),
        }
    }
}

fn joined(names: &Names, name: &str) -> Names {
    names.iter().cloned().chain([name.to_owned()]).collect()
}

fn attributes(item: &Item) -> &[Attribute] {
    match item {
        Item::Const(item) => &item.attrs,
        Item::Fn(item) => &item.attrs,
        Item::Impl(item) => &item.attrs,
        Item::Macro(item) => &item.attrs,
        Item::Mod(item) => &item.attrs,
        Item::Use(item) => &item.attrs,
        _ => &[],
    }
}

pub(crate) fn is_test(attributes: &[Attribute]) -> bool {
    attributes.iter().any(|attribute| match &attribute.meta {
        Meta::List(list) => {
            let condition = list.tokens.to_string();
            list.path.is_ident("cfg") && (condition == "test" || condition.starts_with("all (test"))
        }
        _ => false,
    })
}

/// Reads a crate, beginning with the file of its root. Children are known before paths are read.
fn read(root: &Path) -> Modules {
    let mut modules = Modules::new();
    let folder = root.parent().expect("a folder").to_owned();
    let mut open: Vec<(Names, Vec<Item>)> = vec![(Names::new(), items(root))];
    while let Some((path, items)) = open.pop() {
        let children = items.iter().filter_map(|item| match item {
            Item::Mod(item) if !is_test(&item.attrs) => Some(item.ident.to_string()),
            _ => None,
        });
        let module = Module { children: children.collect(), ..Module::default() };
        let mut reader = Reader { path: &path, module, inside: Vec::new() };
        items.iter().for_each(|item| reader.visit_item(item));
        for (path, item) in reader.inside {
            let items = item.content.map_or_else(|| items_of(&folder, &path), |(_, items)| items);
            open.push((path, items));
        }
        modules.insert(path.clone(), reader.module);
    }
    modules
}

fn items_of(folder: &Path, path: &Names) -> Vec<Item> {
    let file = folder
        .join(path.iter().map(|name| name.trim_start_matches("r#")).collect::<PathBuf>())
        .with_extension("rs");
    if file.exists() { items(&file) } else { items(&file.with_extension("").join("mod.rs")) }
}

pub(crate) fn items(file: &Path) -> Vec<Item> {
    let text = fs::read_to_string(file).unwrap_or_else(|why| panic!("{}: {why}", file.display()));
    syn::parse_file(&text).unwrap_or_else(|why| panic!("{}: {why}", file.display())).items
}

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

/// Which modules each module depends on, without the ones inside it or around it.
fn dependencies(modules: &Modules) -> BTreeMap<&Names, BTreeSet<Names>> {
    let depends = |path: &Names, module: &Module| {
        let homes = module.uses.iter().filter_map(|used| home(modules, used, 9));
        homes.filter(|home| !home.starts_with(path) && !path.starts_with(home)).collect()
    };
    modules.iter().map(|(path, module)| (path, depends(path, module))).collect()
}

/// The shortest import cycle that starts at this module.
pub(crate) fn circle(graph: &BTreeMap<&Names, BTreeSet<Names>>, start: &Names) -> Option<Vec<Names>> {
    let mut ways = vec![vec![start.clone()]];
    let mut seen = BTreeSet::new();
    while !ways.is_empty() {
        let mut longer = Vec::new();
        for way in ways {
            for next in &graph[way.last()?] {
                let way = [&way[..], std::slice::from_ref(next)].concat();
                if next == start {
                    return Some(way);
                }
                if seen.insert(next.clone()) {
                    longer.push(way);
                }
            }
        }
        ways = longer;
    }
    None
}

pub(crate) fn crates() -> Vec<PathBuf> {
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

#[test]
fn no_files_import_each_other_in_a_circle() {
    let mut circles = Vec::new();
    for root in crates() {
        let modules = read(&root);
        assert!(!modules.is_empty(), "{} has modules", root.display());
        let graph = dependencies(&modules);
        let ways = graph.keys().filter_map(|start| circle(&graph, start));
        let shown = |way: Vec<Names>| way.iter().map(|path| path.join("::")).collect::<Vec<_>>().join(" → ");
        circles.extend(ways.map(|way| format!("{}: {}", root.display(), shown(way))));
    }
    assert!(circles.is_empty(), "{} files:\n{}", circles.len(), circles.join("\n"));
}

#[test]
fn each_part_of_the_page_uses_only_those_below_it() {
    let modules = read(Path::new("src/lib.rs"));
    let layer = |path: &Names| LAYERS.iter().position(|layer| path.first().is_some_and(|name| name == layer));
    let mut wrong = Vec::new();
    for (path, uses) in dependencies(&modules) {
        for used in uses.iter().filter(|used| layer(used) < layer(path)) {
            wrong.push(format!("{} uses {}", path.join("::"), used.join("::")));
        }
    }
    assert!(wrong.is_empty(), "{} imports:\n{}", wrong.len(), wrong.join("\n"));
}

/// All features share these two types, so they must stay small enough to understand.
#[test]
fn the_player_and_the_screen_have_few_fields() {
    for (file, name, max) in
        [("player/src/lib.rs", "Player", 25), ("src/features/shared/screen.rs", "Screen", 16)]
    {
        let fields = items(Path::new(file)).into_iter().find_map(|item| match item {
            Item::Struct(item) if item.ident == name => Some(item.fields.len()),
            _ => None,
        });
        assert!(fields.is_some_and(|fields| fields <= max), "{name} has {fields:?} fields");
    }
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
