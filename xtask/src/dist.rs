//! Builds the page for release.
//!
//! 1. Cargo builds the program with the feature `split`, which marks where each part begins. Without that feature, as in
//!    `cargo xtask serve` and the native tests, everything is in one file.
//! 2. `xtask/split` divides the wasm by its call graph into the main bundle and the parts, and wasm-bindgen generates the
//!    JavaScript for the main bundle.
//! 3. `xtask/pack.mjs` bundles each script with esbuild, so that a host page requests the program one round trip earlier.
//!    It also writes the single file and the kit.
//! 4. `xtask/site.mjs` writes the pages of the site from their template, `index.html`, with what `src/prerender.rs` has drawn,
//!    and the service worker.
//! 5. With `--url`, `xtask/publish.mjs` adds a sitemap and the pictures for previews.
//!
//! The address of each file of the program has the version in it: a part fits only its own main bundle. `www/element/program/version.js`
//! notices that the site was updated.

use std::env;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::thread;

use crate::Result;
use crate::lab;
use crate::lessons;
use crate::needs::{self, Need};
use crate::run;
use crate::running::Running;
use crate::setup::WASM;
use crate::toolbox::Toolbox;
use crate::unpacked;

/// Where the release build goes.
pub const FOLDER: &str = "dist";

/// The environment variable with the folder of a built page. Tests and commands then use it instead of building one.
pub const BUILT_PAGE: &str = "BUILT_PAGE";

/// Where the npm package goes.
const PACKAGE: &str = "dist/npm";

/// The options of `cargo xtask dist`.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct Options {
    /// The address where the page will be hosted.
    url: Option<String>,
    npm: bool,
    /// Whether the download of each part is printed. Compressing them takes a while.
    sizes: bool,
    /// Whether each file gets compressed copies beside it.
    compress: bool,
    /// The lessons of the package for learning platforms; all if it is empty.
    scorm: Option<Vec<String>>,
}

impl Options {
    /// Parses the arguments after `dist`.
    pub fn parse(args: &[&str]) -> Result<Options> {
        let mut options = Options::default();
        let mut args = args.iter().flat_map(|arg| arg.splitn(2, '=')).peekable();
        while let Some(arg) = args.next() {
            match arg {
                "--npm" => options.npm = true,
                "--sizes" => options.sizes = true,
                "--compress" => options.compress = true,
                "--scorm" => {
                    let list = args.next_if(|arg| !arg.starts_with("--"));
                    options.scorm = Some(list.map_or(Ok(Vec::new()), lessons::parse)?);
                }
                "--url" => options.url = Some(folder_url(args.next())?),
                other => {
                    return Err(format!(
                        "`dist` has no option `{other}`; it takes --url URL, --sizes, --compress, --npm and --scorm[=LESSON,…]."
                    ));
                }
            }
        }
        Ok(options)
    }
}

/// Validates `--url`. Returns an address that ends with `/` and is safe in a quoted attribute.
fn folder_url(url: Option<&str>) -> Result<String> {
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

/// Builds the page for release, with all that the options ask for.
pub fn dist(tools: &mut Toolbox, options: &Options) -> Result<()> {
    build(tools, None, options.url.as_deref())?;
    if options.npm {
        let lab = lab::build_for_node(tools, true)?;
        run::pass_through(
            tools.command("node").args(["xtask/npm.mjs", FOLDER, PACKAGE]).arg(lab).args(&options.url),
        )?;
    }
    if let Some(lessons) = &options.scorm {
        run::pass_through(tools.command("node").args(["xtask/scorm.mjs", FOLDER]).args(lessons))?;
    }
    if options.compress {
        run::pass_through(tools.command("node").args(["xtask/compress.mjs", FOLDER]))?;
    }
    if options.sizes {
        measure(tools)?;
    }
    run::print(&format!("The site is in {FOLDER}/, and the kit in {FOLDER}/raft-playground-kit.zip."));
    Ok(())
}

/// What [`build_command`] does.
pub const COMPILING: &str = "compiling the page for release";

/// The command that compiles the program. The tests start it early.
pub fn build_command(tools: &Toolbox) -> Command {
    let mut build = unpacked::compile_command(tools, "page");
    // The messages of panics name source files, whose folders would reveal the builder's user name.
    let homes = ["CARGO_HOME", "RUSTUP_HOME"].into_iter().filter_map(|name| env::var(name).ok());
    let flags: Vec<String> = homes.map(|home| format!("--remap-path-prefix={home}=")).collect();
    build.args(["--features", "split", "--config", &format!("target.{WASM}.rustflags={flags:?}")]);
    build
}

/// Builds the page for release, and the single-file version that needs no server. `prerenderer` is the path of
/// `src/bin/prerender.rs`, if that is compiled already.
pub fn build(tools: &mut Toolbox, prerenderer: Option<&str>, url: Option<&str>) -> Result<()> {
    // For the previews. The site works without them, and the script says what is missing then.
    if url.is_some()
        && let Err(problem) = needs::ensure(tools, needs::TO_OPEN)
    {
        run::print(&problem);
    }
    let missing = needs::missing(tools, &[needs::TO_COMPILE, needs::TO_BUILD].concat())?;
    needs::install(tools, &missing, |need| !need.is_slow())?;
    run::print("Compiling the page for release. After a change in Rust, that takes a few minutes.");
    // Much of the page's build uses only one core.
    let page = Running::start(&mut build_command(tools), COMPILING)?;
    needs::install(tools, &missing, Need::is_slow)?;
    run::step(&mut splitter(tools, "build"), "compiling the splitter")?;
    let catalogs = run::target_directory().join("catalogs");
    let _ = fs::remove_dir_all(&catalogs);
    run::step(
        tools.command("node").arg("xtask/while_compiling.mjs").arg(&catalogs),
        "compiling the translations and Python's library",
    )?;
    thread::scope(|scope| {
        let drawing = scope.spawn(|| prerender(tools, prerenderer, &catalogs));
        page.finish()?;
        split(tools)?;
        pack(tools, Path::new(FOLDER), url)?;
        drawing.join().expect("it returns its errors")
    })?;
    write_pages(tools, Path::new(FOLDER), url)?;
    url.map_or(Ok(()), |url| {
        run::pass_through(tools.command("node").args(["xtask/publish.mjs", FOLDER, url]))
    })
}

/// Installs what opens the page in a browser, and builds the page for release, unless `BUILT_PAGE` names one.
pub fn ensure_page(tools: &mut Toolbox, browser: &[Need]) -> Result<()> {
    needs::ensure(tools, browser)?;
    if env::var_os(BUILT_PAGE).is_some() { Ok(()) } else { build(tools, None, None) }
}

/// Fills a new folder with the program, the scripts and the styles.
pub fn pack(tools: &Toolbox, folder: &Path, url: Option<&str>) -> Result<()> {
    let _ = fs::remove_dir_all(folder);
    run::step(
        tools.command("node").arg("xtask/pack.mjs").args([folder, &parts()]).args(url),
        "packing the scripts",
    )
}

/// Adds the pages to that folder.
pub fn write_pages(tools: &Toolbox, folder: &Path, url: Option<&str>) -> Result<()> {
    let mut site = tools.command("node");
    site.arg("xtask/site.mjs").arg(folder).arg("--prerendered").arg(prerendered());
    run::step(site.args(url.map(|url| format!("--url={url}"))), "writing the pages")
}

fn prerendered() -> PathBuf {
    run::target_directory().join("prerendered.json")
}

/// Draws the pages of the site in each language. That needs no wasm, so it runs while the page compiles.
fn prerender(tools: &Toolbox, compiled: Option<&str>, catalogs: &Path) -> Result<()> {
    let files =
        fs::read_dir(catalogs).map_err(|error| format!("can't read {}: {error}.", catalogs.display()))?;
    let mut prerenderer = match compiled {
        Some(program) => tools.command(program),
        None => {
            let mut cargo = tools.cargo();
            // This profile compiles fastest.
            cargo.args(["run", "--locked", "--profile", "serve", "--bin", "prerender"]);
            cargo
        }
    };
    run::step(
        prerenderer.arg(prerendered()).args(files.flatten().map(|file| file.path())),
        "drawing the lessons",
    )
}

/// Splits the page's program into the main bundle and the parts.
fn split(tools: &Toolbox) -> Result<()> {
    // The names of the chunks change.
    let _ = fs::remove_dir_all(parts());
    let step = |name: &str, paths: &[PathBuf]| {
        run::pass_through(splitter(tools, "run").args(["--quiet", "--", name]).args(paths))
    };
    step("parts", &[run::target_directory().join(WASM).join("page/playground.wasm"), parts()])?;
    let mut bindgen = tools.command("wasm-bindgen");
    // The parts import the memory and the table that the linker exports.
    bindgen.args([
        "--target",
        "web",
        "--no-typescript",
        "--keep-lld-exports",
        "--out-name",
        "playground",
        "--out-dir",
    ]);
    run::pass_through(bindgen.args([parts(), parts().join("main.wasm")]))?;
    step("finish", &["playground_bg.wasm", "playground.js", "first-file.tsv"].map(|name| parts().join(name)))
}

/// A cargo command for `xtask/split`.
pub fn splitter(tools: &Toolbox, command: &str) -> Command {
    let mut cargo = tools.cargo();
    cargo.args([command, "--locked", "--manifest-path", "xtask/split/Cargo.toml", "--target-dir"]);
    cargo.arg(run::target_directory().join("split"));
    cargo
}

/// Where the parts are before they are packed.
fn parts() -> PathBuf {
    run::target_directory().join("parts")
}

/// Prints the size of each part of the built page.
fn measure(tools: &Toolbox) -> Result<()> {
    run::pass_through(tools.command("node").args(["xtask/size.mjs", FOLDER]).arg(parts()))
}

#[cfg(test)]
mod tests {
    use super::Options;

    #[test]
    fn the_url_is_the_address_of_a_folder() {
        for args in [
            &["--url", "https://raft.example/play", "--npm"][..],
            &["--npm", "--url=https://raft.example/play/"],
        ] {
            let options = Options::parse(args).unwrap();
            assert_eq!((options.url.as_deref(), options.npm), (Some("https://raft.example/play/"), true));
        }
        for args in
            [&["--url"][..], &["--url", "raft.example"], &["--url", "https://a.example/?b"], &["--nmp"]]
        {
            assert!(Options::parse(args).is_err(), "{args:?}");
        }
    }

    #[test]
    fn a_package_for_learning_platforms_has_all_lessons_or_the_chosen_ones() {
        let scorm = |args: &[&str]| Options::parse(args).unwrap().scorm;
        assert_eq!(scorm(&["--npm"]), None);
        assert_eq!(scorm(&["--scorm", "--npm"]), Some(Vec::new()));
        let chosen = Some(vec!["log-replication".to_owned(), "election-first".to_owned()]);
        assert_eq!(scorm(&["--scorm=log-replication,election-first"]), chosen);
        assert_eq!(scorm(&["--scorm", "log-replication,election-first", "--npm"]), chosen);
        assert!(Options::parse(&["--scorm="]).is_err());
    }
}
