//! The groups of tests and their parts. `tests/README.md` has the same as a table.

use super::elsewhere::{self, TARGETS};
use super::suites::{self, Runner};
use super::wine;
use crate::Result;
use crate::lint;
use crate::needs::{Need, OTHER_BROWSERS, PRODUCT, PYTHON, RUSTFMT, TESTS, TO_BUILD, TO_OPEN};
use crate::node::Packages;
use crate::setup;
use crate::system::Package;
use crate::tally::Tally;

/// Which command runs a part.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Group {
    /// `cargo xtask test`: what finds most mistakes soonest.
    Test,
    /// `cargo xtask test release`: the page as it ships, with a sample of each sweep.
    Release,
    /// `cargo xtask test full`: the whole sweeps, and other people's tools.
    Full,
    /// `cargo xtask test before-release`: what takes long, and rarely breaks.
    BeforeRelease,
}

impl Group {
    /// Its parts, in the order in which they run.
    pub fn parts(self) -> impl Iterator<Item = &'static Part> {
        PARTS.iter().filter(move |part| part.group == self)
    }
}

/// A part of the tests that you can run separately.
pub struct Part {
    /// The command that runs it.
    pub group: Group,
    /// Its name on the command line.
    pub name: &'static str,
    /// What it checks, in a few words.
    pub about: &'static str,
    /// Its tools.
    pub needs: &'static [&'static [Need]],
    /// Runs it, once those are installed.
    pub run: fn(&mut Runner) -> Result<Tally>,
}

impl Part {
    /// Whether it needs the release build of the page.
    pub fn uses_shipped_page(&self) -> bool {
        self.group != Group::Test && self.needs.contains(&TO_BUILD)
    }
}

const JAVA: Need = Need::System(Package::Java);
const WASM_PACK: &[Need] = &[Need::Tool(setup::WASM_PACK), Need::Tool(setup::WASM_BINDGEN_TESTS)];
const FOR_PAGE: &[&[Need]] = &[TO_OPEN, TO_BUILD];
/// Without a font that has Han characters, the layout can't be measured in Chinese.
const CHINESE_FONT: Need = Need::System(Package::ChineseFont);
/// Saved pictures name these fonts, and are compared between Chromium and rsvg-convert, which replace missing fonts differently.
const PICTURE_FONTS: Need = Need::System(Package::ArialAndTimes);
const FOR_SHIPPED: &[&[Need]] = &[
    TO_OPEN,
    TO_BUILD,
    &[Need::RecentNode, PYTHON, CHINESE_FONT, PICTURE_FONTS, Need::System(Package::Rsvg)],
];
const FOR_TOOLS: &[&[Need]] = &[
    TO_OPEN,
    TO_BUILD,
    OTHER_BROWSERS,
    &[Need::System(Package::Poppler), Need::System(Package::Orca)],
    &[Need::Packages(Packages::Tools), Need::Go, JAVA, PYTHON, CHINESE_FONT, PICTURE_FONTS],
    &[Need::RecentNode, Need::Tool(setup::MDBOOK), Need::System(Package::Hugo), Need::SiteBuilders],
];

/// In each group the fast ones come first, so that simple mistakes show up early, and the page compiles meanwhile.
pub static PARTS: [Part; 28] = [
    Part {
        group: Group::Test,
        name: "format",
        about: "code formatting (cargo fmt)",
        needs: &[&[RUSTFMT]],
        run: suites::format,
    },
    Part {
        group: Group::Test,
        name: "javascript",
        about: "formatting and lints (Biome) of JavaScript and CSS, and types (TypeScript)",
        needs: &[&[Need::Node, PRODUCT, TESTS]],
        run: |runner| lint::javascript(&mut runner.tools),
    },
    Part {
        group: Group::Test,
        name: "node",
        about: "the translations and the styles",
        needs: &[&[Need::Node, PRODUCT]],
        run: suites::node,
    },
    Part {
        group: Group::Test,
        name: "clippy",
        about: "lints, while compiling the native tests",
        needs: &[],
        run: suites::clippy,
    },
    Part {
        group: Group::Test,
        name: "native",
        about: "the native tests, except slow ones",
        needs: &[&[Need::Node, PYTHON]],
        run: suites::native,
    },
    Part {
        group: Group::Test,
        name: "doctest",
        about: "examples in the documentation",
        needs: &[],
        run: suites::doctest,
    },
    Part {
        group: Group::Test,
        name: "clippy-wasm",
        about: "lints for the page as wasm",
        needs: &[],
        run: suites::clippy_wasm,
    },
    Part {
        group: Group::Test,
        name: "browser",
        about: "tests in a browser (wasm-pack)",
        needs: &[TO_OPEN, WASM_PACK],
        run: suites::browser,
    },
    Part {
        group: Group::Test,
        name: "page",
        about: "a timeout, a request, a lesson and an embed, in a debug build (Playwright)",
        needs: FOR_PAGE,
        run: suites::page,
    },
    Part {
        group: Group::Release,
        name: "python",
        about: "formatting, lints (Ruff) and types (mypy) of Python",
        needs: &[&[Need::PythonLinters]],
        run: |runner| lint::python(&mut runner.tools),
    },
    Part {
        group: Group::Release,
        name: "deny",
        about: "licenses, sources and duplicates of crates (cargo deny)",
        needs: &[&[Need::Tool(setup::CARGO_DENY)]],
        run: |runner| lint::deny(&mut runner.tools),
    },
    Part {
        group: Group::Release,
        name: "workflows",
        about: "the workflows for GitHub (actionlint)",
        needs: &[&[Need::Actionlint]],
        run: |runner| lint::workflows(&mut runner.tools),
    },
    Part {
        group: Group::Release,
        name: "swarm",
        about: "random faults break nothing",
        needs: &[],
        run: suites::swarm,
    },
    Part {
        group: Group::Release,
        name: "slow",
        about: "the slow native tests, with the model checker",
        needs: &[],
        run: suites::slow,
    },
    Part {
        group: Group::Release,
        name: "shipped",
        about: "the page as it ships and the judge of Write Raft, with a sample of each sweep",
        needs: FOR_SHIPPED,
        run: suites::shipped,
    },
    Part {
        group: Group::Full,
        name: "go",
        about: "formatting (gofmt) and lints (go vet) of Go",
        needs: &[&[Need::Go]],
        run: |runner| lint::go(&mut runner.tools),
    },
    Part {
        group: Group::Full,
        name: "doc",
        about: "the documentation builds without warnings",
        needs: &[],
        run: suites::doc,
    },
    Part {
        group: Group::Full,
        name: "adapters",
        about: "raft-lab with Rafts in Go, Java and JavaScript",
        needs: &[&[Need::Go, JAVA, PYTHON, Need::Node, PRODUCT]],
        run: suites::adapters,
    },
    Part {
        group: Group::Full,
        name: "sweeps",
        about: "the whole native sweeps",
        needs: &[&[PYTHON]],
        run: suites::sweeps,
    },
    Part {
        group: Group::Full,
        name: "lessons",
        about: "every lesson on every screen, from its prerendered picture, and in the pseudo-language",
        needs: FOR_SHIPPED,
        run: |runner| runner.run_shipped(suites::LESSONS),
    },
    Part {
        group: Group::Full,
        name: "site",
        about: "every kind of page under the security policy, offline and after a deployment, axe on all screens and the whole manual, and random walks",
        needs: FOR_SHIPPED,
        run: |runner| runner.run_shipped(suites::SITE),
    },
    Part {
        group: Group::Full,
        name: "mutants",
        about: "the judge of Write Raft with all mutants and all typical mistakes",
        needs: FOR_SHIPPED,
        run: |runner| runner.run_shipped(suites::MUTANTS),
    },
    Part {
        group: Group::Full,
        name: "tools",
        about: "npm, site generators, other compilers, Firefox, WebKit and Orca",
        needs: FOR_TOOLS,
        run: suites::tools,
    },
    Part {
        group: Group::Full,
        name: "systems",
        about: "lints of xtask and raft-lab for Windows and macOS, and cargo's warnings for MSVC",
        needs: &[&[Need::Target(TARGETS[0]), Need::Target(TARGETS[1])]],
        run: elsewhere::systems,
    },
    Part {
        group: Group::Full,
        name: "oldest-node",
        about: "the build and the first tests with the oldest Node.js",
        needs: &[TO_OPEN, TO_BUILD, &[Need::OldestNode]],
        run: elsewhere::oldest_node,
    },
    Part {
        group: Group::BeforeRelease,
        name: "commands",
        about: "each command of xtask, also on a computer that lacks tools",
        needs: FOR_TOOLS,
        run: |runner| runner.run_shipped(&["tests/commands/"]),
    },
    Part {
        group: Group::BeforeRelease,
        name: "wine",
        about: "the native tests as programs for Windows, under Wine",
        needs: &[&[Need::Target(TARGETS[0]), Need::System(Package::Wine)]],
        run: wine::native,
    },
    Part {
        group: Group::BeforeRelease,
        name: "clone",
        about: "trunk, cargo test and wasm-pack in a fresh clone",
        needs: &[TO_OPEN, WASM_PACK, &[Need::Tool(setup::TRUNK), Need::System(Package::ChromeDriver)]],
        run: |runner| runner.run_node(&["tests/clone/"]),
    },
];
