//! A type name means one thing, so that a search for it finds one type.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use syn::visit::{self, Visit};
use syn::{Attribute, Ident, Item, ItemMod};

use crate::imports::{crates, is_test, items};

/// Names that stand for the same idea in all files of a folder. They don't count there.
const ONE_IDEA: [(&str, &str); 4] = [
    // Each feature has its commands and its state, and each component its properties.
    ("Command", "src"),
    ("State", "src/features"),
    ("Props", "src"),
    // Each subcommand has its options.
    ("Options", "lab"),
];

/// Names that several crates have exported since the release. Other programs use them, so they stay.
const RELEASED: [(&str, &[&str]); 11] = [
    ("Asked", &["experiment", "raft"]),
    ("Attempt", &["catch", "experiment", "guests"]),
    ("Comparison", &["experiment", "sim"]),
    ("Effect", &["experiment", "raft"]),
    ("Link", &["experiment", "sim"]),
    ("Past", &["homework", "trials"]),
    ("Problem", &["homework", "trace"]),
    ("Question", &["scenario", "trials"]),
    ("Source", &["scenario", "trace"]),
    ("Told", &["experiment", "sim"]),
    ("Verdict", &["catch", "check"]),
];

/// The files that define each name.
type Definitions = BTreeMap<String, Vec<PathBuf>>;

/// Collects the types of a module and of the modules inside it. It doesn't look into macros.
struct Collector<'a> {
    file: &'a Path,
    /// Where the files of inner modules are.
    folder: PathBuf,
    definitions: &'a mut Definitions,
}

impl Visit<'_> for Collector<'_> {
    fn visit_item(&mut self, item: &Item) {
        match item {
            Item::Struct(item) => self.add(&item.ident, &item.attrs),
            Item::Enum(item) => self.add(&item.ident, &item.attrs),
            Item::Trait(item) => self.add(&item.ident, &item.attrs),
            Item::Type(item) => self.add(&item.ident, &item.attrs),
            _ => visit::visit_item(self, item),
        }
    }

    fn visit_item_mod(&mut self, item: &ItemMod) {
        if is_test(&item.attrs) {
            return;
        }
        self.folder.push(item.ident.to_string());
        if item.content.is_some() {
            visit::visit_item_mod(self, item);
        } else {
            let file = self.folder.with_extension("rs");
            let file = if file.exists() { file } else { self.folder.join("mod.rs") };
            collect(&file, self.folder.clone(), self.definitions);
        }
        self.folder.pop();
    }
}

impl Collector<'_> {
    fn add(&mut self, name: &Ident, attributes: &[Attribute]) {
        if !is_test(attributes) {
            self.definitions.entry(name.to_string()).or_default().push(self.file.to_owned());
        }
    }
}

fn collect(file: &Path, folder: PathBuf, definitions: &mut Definitions) {
    let mut collector = Collector { file, folder, definitions };
    items(file).iter().for_each(|item| collector.visit_item(item));
}

/// Whether these files may all define the name. Crates are in alphabetical order.
fn is_allowed(name: &str, files: &[PathBuf]) -> bool {
    let is_exempt =
        |file: &Path| ONE_IDEA.iter().any(|(idea, folder)| *idea == name && file.starts_with(folder));
    let files: Vec<&PathBuf> = files.iter().filter(|file| !is_exempt(file)).collect();
    let are_in = |crates: &[&str]| {
        let is_in = |(file, owner): (&&PathBuf, &&str)| file.starts_with(Path::new("crates").join(owner));
        files.len() == crates.len() && files.iter().zip(crates).all(is_in)
    };
    files.len() <= 1 || RELEASED.iter().any(|(released, crates)| *released == name && are_in(crates))
}

#[test]
fn a_type_name_has_one_meaning() {
    let mut definitions = Definitions::new();
    for root in crates() {
        collect(&root, root.with_file_name(""), &mut definitions);
    }
    assert!(definitions.contains_key("ServerId"), "the types of inner modules are found");
    let clashes = definitions.iter().filter(|(name, files)| !is_allowed(name, files));
    let clashes: Vec<String> = clashes.map(|(name, files)| format!("{name}: {files:?}")).collect();
    assert!(clashes.is_empty(), "{} names need to be more specific:\n{}", clashes.len(), clashes.join("\n"));
}
