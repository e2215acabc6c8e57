//! Builds the page for release and measures its size.

use std::fs;
use std::path::PathBuf;

use crate::Result;
use crate::lessons;
use crate::needs;
use crate::node;
use crate::run::{self, say};
use crate::setup::{self, Toolbox, WASM};

/// Where the release build goes.
pub const FOLDER: &str = "dist";

/// Where the npm package goes.
const PACKAGE: &str = "dist/npm";

/// The package for learning platforms.
const SCORM: &str = "dist/raft-playground-scorm.zip";

/// Lists the size of each crate.
const WEIGHTS: &str = "docs/size.md";

/// The options of `cargo xtask dist`.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct Options {
    /// The address where the page will be hosted.
    url: Option<String>,
    npm: bool,
    /// The lessons of the package for learning platforms; all if it is empty.
    scorm: Option<Vec<String>>,
}

impl Options {
    /// Parses the arguments after `dist`.
    pub fn parse(words: &[&str]) -> Result<Options> {
        let mut options = Options::default();
        let mut words = words.iter().flat_map(|word| word.splitn(2, '=')).peekable();
        while let Some(word) = words.next() {
            match word {
                "--npm" => options.npm = true,
                "--scorm" => {
                    let list = words.next_if(|word| !word.starts_with("--"));
                    options.scorm = Some(list.map_or(Ok(Vec::new()), lessons::parse)?);
                }
                "--url" => options.url = Some(folder(words.next())?),
                other => {
                    return Err(format!(
                        "`dist` has no option `{other}`; it takes --url URL, --npm and --scorm[=LESSON,…]."
                    ));
                }
            }
        }
        Ok(options)
    }
}

/// An address that ends with `/` and is safe in a quoted attribute.
fn folder(url: Option<&str>) -> Result<String> {
    let is_plain = |url: &&str| {
        let name = url.strip_prefix("https://").or_else(|| url.strip_prefix("http://")).unwrap_or_default();
        !name.is_empty() && !name.contains(|c: char| c.is_whitespace() || "?#&\"'<>\\".contains(c))
    };
    let url = url.filter(is_plain).ok_or(
        "`--url` takes the address where you will host dist/, for example \
         `--url https://raft.example/`.",
    )?;
    Ok(format!("{}/", url.trim_end_matches('/')))
}

/// Builds the page for release and prints its size.
pub fn dist(tools: &mut Toolbox, options: &Options) -> Result<()> {
    build_for(tools, options.url.as_deref())?;
    if options.npm {
        let lab = build_lab(tools)?;
        run::pass_through(tools.command("node").args(["xtask/npm.mjs", FOLDER, PACKAGE]).arg(lab))?;
    }
    if let Some(lessons) = &options.scorm {
        run::pass_through(tools.command("node").args(["xtask/scorm.mjs", FOLDER, SCORM]).args(lessons))?;
    }
    measure(tools)
}

/// The same without options.
pub fn build_and_measure(tools: &mut Toolbox) -> Result<()> {
    build(tools)?;
    measure(tools)
}

/// Builds the page for release, and the single-file version that needs no server.
pub fn build(tools: &mut Toolbox) -> Result<()> {
    build_for(tools, None)
}

fn build_for(tools: &mut Toolbox, url: Option<&str>) -> Result<()> {
    needs::provide(tools, &needs::TO_BUILD)?;
    node::need_packages(tools)?;
    let build = ["build", "--release", "--offline=true", "--skip-version-check", "--dist", FOLDER];
    run::pass_through(tools.command("trunk").args(build))?;
    if let Some(url) = url {
        run::pass_through(tools.command("node").args(["xtask/address.mjs", FOLDER, url]))?;
    }
    run::pass_through(tools.command("node").args(["xtask/minify.mjs", FOLDER, "css"]))?;
    run::pass_through(tools.command("node").args(["xtask/write.mjs", FOLDER]))?;
    // The single file has the whole program.
    run::pass_through(tools.command("node").args(["xtask/single.mjs", FOLDER]))?;
    run::pass_through(tools.command("node").args(["xtask/bundle.mjs", FOLDER]))?;
    run::pass_through(tools.command("node").args(["xtask/split.mjs", FOLDER]).arg(linked()))?;
    run::pass_through(tools.command("node").args(["xtask/minify.mjs", FOLDER, "js"]))?;
    run::pass_through(tools.command("node").args(["xtask/version.mjs", FOLDER]))
}

/// Builds `raft-lab` for Node.js, and returns its folder. The npm package has it.
pub fn build_lab(tools: &Toolbox) -> Result<PathBuf> {
    let mut cargo = tools.cargo();
    cargo.args(["rustc", "--locked", "--package", "raft-lab", "--lib", "--crate-type", "cdylib"]);
    cargo.args(["--profile", "page", "--target", WASM, "--target-dir"]).arg(run::target_directory());
    run::pass_through(&mut cargo)?;
    let folder = run::target_directory().join("raft-lab");
    let mut bindgen = tools.command("wasm-bindgen");
    bindgen.args(["--target", "experimental-nodejs-module", "--no-typescript", "--remove-name-section"]);
    bindgen.args(["--out-name", "command", "--out-dir"]).args([&folder, &built("raft_lab.wasm")]);
    run::pass_through(&mut bindgen)?;
    Ok(folder)
}

/// The page's program as the linker wrote it.
fn linked() -> PathBuf {
    built("playground.wasm")
}

fn built(file: &str) -> PathBuf {
    run::target_directory().join(WASM).join("page").join(file)
}

/// Prints the size of the built page, and what has changed since the last build.
fn measure(tools: &Toolbox) -> Result<()> {
    let sizes = run::target_directory().join("sizes.json");
    run::pass_through(tools.command("node").args(["xtask/size.mjs", FOLDER]).arg(sizes))
}

/// Builds the page with function names, and writes the size of each crate to `docs/size.md`.
pub fn weigh(tools: &mut Toolbox) -> Result<()> {
    setup::need_target(tools)?;
    setup::need_tool(tools, &setup::wasm_bindgen()?)?;
    node::need_node(tools)?;
    let mut cargo = tools.cargo();
    cargo.args(["build", "--profile", "page", "--target", WASM, "--bin", "playground"]);
    // These names include the types of a generic function, which tell the crate that uses it.
    cargo.args(["--config", "build.rustflags = [\"-Csymbol-mangling-version=v0\"]"]);
    run::pass_through(cargo.arg("--target-dir").arg(run::target_directory()))?;
    let folder = run::target_directory().join("weigh");
    let bindgen = ["--target", "web", "--no-typescript", "--out-dir"];
    run::pass_through(tools.command("wasm-bindgen").args(bindgen).arg(&folder).arg(linked()))?;
    say("measuring each crate, usually 1 min …");
    let wasm = folder.join("playground_bg.wasm");
    let tables = run::answer(tools.command("node").arg("xtask/weigh.mjs").arg(&wasm))
        .ok_or_else(|| format!("`node xtask/weigh.mjs {}` failed.", wasm.display()))?;
    let old = fs::read_to_string(WEIGHTS).map_err(|why| format!("can't read {WEIGHTS}: {why}."))?;
    let by_hand = old.split("## Crates").next().unwrap_or_default();
    fs::write(WEIGHTS, format!("{by_hand}{tables}\n"))
        .map_err(|why| format!("can't write {WEIGHTS}: {why}."))?;
    say(&format!("{WEIGHTS} is up to date."));
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::Options;

    #[test]
    fn the_url_is_the_address_of_a_folder() {
        for words in [
            &["--url", "https://raft.example/play", "--npm"][..],
            &["--npm", "--url=https://raft.example/play/"],
        ] {
            let options = Options::parse(words).unwrap();
            assert_eq!((options.url.as_deref(), options.npm), (Some("https://raft.example/play/"), true));
        }
        for words in
            [&["--url"][..], &["--url", "raft.example"], &["--url", "https://a.example/?b"], &["--nmp"]]
        {
            assert!(Options::parse(words).is_err(), "{words:?}");
        }
    }

    #[test]
    fn a_package_for_learning_platforms_has_all_lessons_or_the_chosen_ones() {
        let scorm = |words: &[&str]| Options::parse(words).unwrap().scorm;
        assert_eq!(scorm(&["--npm"]), None);
        assert_eq!(scorm(&["--scorm", "--npm"]), Some(Vec::new()));
        let chosen = Some(vec!["log-replication".to_owned(), "election-first".to_owned()]);
        assert_eq!(scorm(&["--scorm=log-replication,election-first"]), chosen);
        assert_eq!(scorm(&["--scorm", "log-replication,election-first", "--npm"]), chosen);
        assert!(Options::parse(&["--scorm="]).is_err());
    }
}
