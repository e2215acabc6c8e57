//! The files that go into the packages of the workspace, by their manifests and by the files that their sources include.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use crate::Result;
use crate::sources;

/// A package of the workspace.
pub struct Package {
    /// From the root, with a slash at its end. That of the page is empty.
    folder: String,
    /// The folders of the packages that its manifest names.
    dependencies: Vec<String>,
    /// The beginnings of the paths that its code names, such as `scenarios/`.
    included: BTreeSet<String>,
    /// The beginnings of the paths that its tests name.
    included_in_tests: BTreeSet<String>,
}

/// All packages of the workspace.
pub struct Workspace(Vec<Package>);

impl Workspace {
    /// Reads the manifests and the sources.
    pub fn read() -> Result<Workspace> {
        let root_manifest = read("Cargo.toml")?;
        let files = sources::all(&["toml", "rs"])?;
        let mut packages = Vec::new();
        for folder in files.iter().filter_map(|file| file.strip_suffix("Cargo.toml")) {
            let manifest = read(&format!("{folder}Cargo.toml"))?;
            let is_member = manifest.contains("edition.workspace");
            if is_member {
                let mut package = Package {
                    folder: folder.to_owned(),
                    dependencies: manifest
                        .lines()
                        .filter_map(|line| dependency(line, &root_manifest))
                        .collect(),
                    included: BTreeSet::new(),
                    included_in_tests: BTreeSet::new(),
                };
                package.find_included(&files)?;
                packages.push(package);
            }
        }
        Ok(Workspace(packages))
    }

    /// The packages whose manifests have a path that begins like one in this list.
    pub fn packages(&self, list: &str) -> impl Iterator<Item = &Package> {
        self.0.iter().filter(move |package| {
            let manifest = format!("{}Cargo.toml", package.folder);
            list.split(' ').any(|start| manifest.starts_with(start))
        })
    }

    /// Whether a file goes into the library or the programs of a package, also by way of another package.
    pub fn builds_with(&self, package: &Package, file: &str) -> bool {
        let mut needed = vec![package];
        let mut seen = BTreeSet::new();
        while let Some(package) = needed.pop() {
            let is_own_code = package.has(file) && !is_test(file);
            if is_own_code || package.included.iter().any(|path| file.starts_with(path)) {
                return true;
            }
            let dependencies = self.0.iter().filter(|other| package.dependencies.contains(&other.folder));
            needed.extend(dependencies.filter(|other| seen.insert(&other.folder)));
        }
        false
    }

    /// Whether a file goes into the tests of a package.
    pub fn tests_with(&self, package: &Package, file: &str) -> bool {
        let is_named = package.included_in_tests.iter().any(|path| file.starts_with(path));
        package.has(file) || is_named || self.builds_with(package, file)
    }
}

impl Package {
    fn has(&self, file: &str) -> bool {
        // Two packages share their folders with other things.
        match &*self.folder {
            "" => ["src/", "build.rs", "tests/app/"].iter().any(|path| file.starts_with(path)),
            "tests/" => file.starts_with("tests/") && !sources::has_extension(file, sources::JAVASCRIPT),
            folder => file.starts_with(folder),
        }
    }

    fn find_included(&mut self, files: &[String]) -> Result<()> {
        for file in files {
            if self.has(file) && file.ends_with(".rs") {
                let source = read(file)?;
                let tests_begin =
                    if is_test(file) { 0 } else { source.find("mod tests {").unwrap_or(source.len()) };
                let (code, tests) = source.split_at(tests_begin);
                self.included.extend(named_paths(code, file, &self.folder));
                self.included_in_tests.extend(named_paths(tests, file, &self.folder));
            }
        }
        Ok(())
    }
}

fn is_test(file: &str) -> bool {
    sources::is_test(file) || file.ends_with("/tests.rs")
}

fn read(file: &str) -> Result<String> {
    fs::read_to_string(Path::new(sources::ROOT).join(file))
        .map_err(|error| format!("can't read {file}: {error}."))
}

/// The folder of the package in a line such as `sim.workspace = true` or `raft = { workspace = true, … }`.
fn dependency(line: &str, root_manifest: &str) -> Option<String> {
    let (name, _) = line.split_once(".workspace").or(line.split_once(" = { workspace"))?;
    let (_, path) = root_manifest.split_once(&format!("\n{name} = {{ path = \""))?;
    Some(format!("{}/", path.split('"').next()?))
}

/// The paths in a source that lead upwards, from the root. `include_str!` begins at the source's folder, and a test that opens a file
/// at its package's, so each path counts from both.
fn named_paths(source: &str, file: &str, package: &str) -> Vec<String> {
    let texts = source.split(['"', '{', '}']).map(|text| text.trim_start_matches('/'));
    let paths = texts.filter(|text| text.starts_with("../") && !text.ends_with("../"));
    paths.flat_map(|path| [resolve(file, path), resolve(package, path)]).flatten().collect()
}

/// Where a path leads from the folder of `base`, which is all up to its last slash. None if it leaves the repository.
fn resolve(base: &str, path: &str) -> Option<String> {
    let mut names: Vec<&str> = base.split('/').collect();
    names.pop();
    for name in path.split('/') {
        if name == ".." {
            names.pop()?;
        } else {
            names.push(name);
        }
    }
    Some(names.join("/"))
}

#[cfg(test)]
mod tests {
    use super::{Workspace, read};

    #[test]
    fn each_package_has_as_many_dependencies_as_cargo_has_found() {
        let lock = read("Cargo.lock").unwrap();
        let ours = lock.split("[[package]]").filter(|entry| entry.contains("name = \"raft-"));
        let workspace = Workspace::read().unwrap();
        for entry in ours {
            let name = entry.trim().lines().next().unwrap();
            let has_name = |folder: &str| {
                read(&format!("{folder}Cargo.toml")).unwrap().contains(&format!("[package]\n{name}"))
            };
            let package = workspace.0.iter().find(|package| has_name(&package.folder)).expect(name);
            let found = workspace.0.iter().filter(|other| package.dependencies.contains(&other.folder));
            assert_eq!(found.count(), entry.matches("\n \"raft-").count(), "{name}");
        }
    }
}
