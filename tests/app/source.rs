//! Reads the modules of a crate with `syn`, without its tests.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::LazyLock;

use proc_macro2::{Delimiter, TokenStream, TokenTree};
use quote::ToTokens;
use syn::visit::{self, Visit};
use syn::{Attribute, ImplItem, Item, ItemImpl, ItemMod, ItemUse, Macro, Meta, UseTree, Visibility};

pub(crate) type Names = Vec<String>;

/// The modules of the page. Parsing them takes a second, so all tests share them.
pub(crate) static APP: LazyLock<Modules> = LazyLock::new(|| read(Path::new("src/lib.rs")));

/// What a file has, and what it uses.
#[derive(Clone, Default)]
pub(crate) struct Module {
    children: BTreeSet<String>,
    /// Imports and re-exports: the name here, and where it comes from. Inner modules can use both.
    pub(crate) names: BTreeMap<String, Names>,
    pub(crate) uses: BTreeSet<Names>,
    /// What it uses through an imported name, such as `time::Command`.
    pub(crate) through_imports: BTreeSet<Names>,
    /// Every name that it mentions outside macros, wherever that is defined.
    pub(crate) identifiers: BTreeSet<String>,
    /// Whether it begins with a public module.
    pub(crate) is_folder: bool,
    /// The methods that it gives to `Player`, each with `()`.
    pub(crate) player_methods: BTreeSet<String>,
    /// The fields and methods of the player that those use.
    pub(crate) player_members: BTreeSet<String>,
}

pub(crate) type Modules = BTreeMap<Names, Module>;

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

    fn visit_item_impl(&mut self, item: &ItemImpl) {
        if item.self_ty.to_token_stream().to_string() == "Player" {
            let methods = item
                .items
                .iter()
                .filter_map(|item| if let ImplItem::Fn(method) = item { Some(method) } else { None });
            self.module.player_methods.extend(methods.map(|method| format!("{}()", method.sig.ident)));
            members_of_self(item.to_token_stream(), &mut self.module.player_members);
        }
        visit::visit_item_impl(self, item);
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

    fn visit_ident(&mut self, name: &syn::Ident) {
        self.module.identifiers.insert(name.to_string());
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
        } else if let Some(import) = names.first().and_then(|first| self.module.names.get(first)) {
            self.module.through_imports.insert([import, &names[1..]].concat());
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
            self.module.names.insert(
                if here == "self" { before[before.len() - 1].clone() } else { here.to_owned() },
                path,
            );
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

/// Collects the fields and methods that some code uses of `self`, also inside macros.
fn members_of_self(code: TokenStream, found: &mut BTreeSet<String>) {
    let tokens: Vec<TokenTree> = code.into_iter().collect();
    for (at, token) in tokens.iter().enumerate() {
        match (token, &tokens[at + 1..]) {
            (TokenTree::Group(group), _) => members_of_self(group.stream(), found),
            (TokenTree::Ident(owner), [TokenTree::Punct(dot), TokenTree::Ident(member), rest @ ..])
                if owner == "self" && dot.as_char() == '.' =>
            {
                let is_call = matches!(rest, [TokenTree::Group(group), ..] if group.delimiter() == Delimiter::Parenthesis);
                found.insert(format!("{member}{}", if is_call { "()" } else { "" }));
            }
            _ => {}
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

fn is_test(attributes: &[Attribute]) -> bool {
    attributes.iter().any(|attribute| match &attribute.meta {
        Meta::List(list) => {
            let condition = list.tokens.to_string();
            list.path.is_ident("cfg") && (condition == "test" || condition.starts_with("all (test"))
        }
        _ => false,
    })
}

/// Reads a crate, beginning with the file of its root. Children are known before paths are read.
pub(crate) fn read(root: &Path) -> Modules {
    let mut modules = Modules::new();
    let folder = root.parent().expect("a folder").to_owned();
    let mut open: Vec<(Names, Vec<Item>)> = vec![(Names::new(), items(root))];
    while let Some((path, items)) = open.pop() {
        let children = items.iter().filter_map(|item| match item {
            Item::Mod(item) if !is_test(&item.attrs) => Some(item.ident.to_string()),
            _ => None,
        });
        let is_folder = matches!(items.first(), Some(Item::Mod(ItemMod { vis: Visibility::Public(_), .. })));
        let module = Module { children: children.collect(), is_folder, ..Module::default() };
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
