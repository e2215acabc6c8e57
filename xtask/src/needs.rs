//! The tools that the commands need: which are missing, and how long they take to install.

use std::time::Duration;

use crate::Result;
use crate::conda;
use crate::debian;
use crate::go;
use crate::node;
use crate::run::{say, usual};
use crate::setup::{self, Toolbox};

/// A tool that is installed once.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Need {
    /// Rust's standard library for wasm.
    Target,
    /// The crates of `Cargo.lock`.
    Crates,
    /// Builds and serves the page.
    Trunk,
    /// Generates the JavaScript that loads the wasm.
    WasmBindgen,
    /// The same, and runs tests with `wasm-pack`.
    WasmBindgenTests,
    /// Runs tests in a browser.
    WasmPack,
    /// Compiles the Go example that `raft-lab try` is tested with.
    Go,
    /// Compiles a small server for the same tests.
    Java,
    /// Builds a book with a playground in it, for the page tests.
    MdBook,
    /// Builds a site with a playground in it, for the page tests.
    Hugo,
    /// The browser for the tests.
    Chromium,
    /// Firefox and WebKit, with their drivers.
    OtherBrowsers,
    /// The packages that the page tests import.
    NodePackages,
}

/// The tools to build the page.
pub const TO_BUILD: [Need; 4] = [Need::Target, Need::Crates, Need::WasmBindgen, Need::Trunk];

/// Installs what is missing. That can take minutes, so it first prints an estimate, and then its progress.
pub fn provide(tools: &mut Toolbox, needs: &[Need]) -> Result<()> {
    let mut missing = Vec::new();
    for need in needs {
        if !need.is_there(tools)? {
            missing.push(*need);
        }
    }
    announce(&missing);
    for need in needs {
        if let Some(place) = missing.iter().position(|other| other == need) {
            say(&format!("\n{} of {}, usually {}:", place + 1, missing.len(), usual(need.usual_time())));
        }
        need.install(tools)?;
    }
    Ok(())
}

/// Prints how many tools are missing, and how long installing them takes.
fn announce(missing: &[Need]) {
    if !missing.is_empty() {
        let time = missing.iter().map(|need| need.usual_time()).sum();
        let tools =
            if missing.len() == 1 { "1 tool is".to_owned() } else { format!("{} tools are", missing.len()) };
        say(&format!(
            "{tools} missing. Installing takes about {} on two cores and happens only once.",
            usual(time)
        ));
    }
}

impl Need {
    /// How long installing it takes on two cores.
    fn usual_time(self) -> Duration {
        Duration::from_secs(match self {
            Need::Target | Need::Crates => 5,
            Need::Hugo => 10,
            Need::NodePackages => 15,
            Need::Go | Need::Java => 20,
            Need::Chromium | Need::OtherBrowsers => 35,
            Need::Trunk | Need::WasmPack | Need::MdBook if conda::is_there() => 5,
            Need::WasmBindgen => 35,
            Need::WasmBindgenTests => 75,
            Need::WasmPack | Need::MdBook => 120,
            Need::Trunk => 300,
        })
    }

    fn is_there(self, tools: &Toolbox) -> Result<bool> {
        match self {
            Need::Target => Ok(setup::has_target(tools)),
            Need::Crates => Ok(setup::has_crates(tools)),
            Need::Trunk => setup::trunk().is_there(tools),
            Need::WasmBindgen => setup::wasm_bindgen()?.is_there(tools),
            Need::WasmBindgenTests => setup::wasm_bindgen_tests()?.is_there(tools),
            Need::WasmPack => setup::wasm_pack().is_there(tools),
            Need::MdBook => setup::mdbook().is_there(tools),
            Need::Go => go::has_go(tools),
            Need::Java => Ok(debian::has_java()),
            Need::Hugo => Ok(debian::has_hugo()),
            Need::Chromium => Ok(debian::has_chromium()),
            Need::OtherBrowsers => Ok(debian::has_other_browsers() && setup::geckodriver().is_there(tools)?),
            Need::NodePackages => node::has_packages(),
        }
    }

    fn install(self, tools: &mut Toolbox) -> Result<()> {
        match self {
            Need::Target => setup::need_target(tools),
            Need::Crates => setup::need_crates(tools),
            Need::Trunk => setup::need_tool(tools, &setup::trunk()),
            Need::WasmBindgen => setup::need_tool(tools, &setup::wasm_bindgen()?),
            Need::WasmBindgenTests => setup::need_tool(tools, &setup::wasm_bindgen_tests()?),
            Need::WasmPack => setup::need_tool(tools, &setup::wasm_pack()),
            Need::MdBook => setup::need_tool(tools, &setup::mdbook()),
            Need::Go => go::need_go(tools),
            Need::Java => debian::need_java(tools),
            Need::Hugo => debian::need_hugo(tools),
            Need::Chromium => debian::need_chromium(tools),
            Need::OtherBrowsers => debian::need_other_browsers(tools),
            Need::NodePackages => node::need_packages(tools),
        }
    }
}
