//! The tools that the commands need: which are missing, and how long they take to install.

use std::time::Duration;

use crate::Result;
use crate::actionlint;
use crate::chromium;
use crate::conda;
use crate::debian;
use crate::go;
use crate::node::Packages;
use crate::run::{format_estimate, print};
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
    /// wasm-bindgen with its test runner, for `wasm-pack test`.
    WasmBindgenTests,
    /// Runs tests in a browser.
    WasmPack,
    /// Compiles the Go example that `raft-lab try` is tested with.
    Go,
    /// Compiles a small server that `raft-lab try` is tested with.
    Java,
    /// Builds a book with a playground in it, for the page tests.
    MdBook,
    /// Builds a site with a playground in it, for the page tests.
    Hugo,
    /// The browser for the tests.
    Chromium,
    /// A font with Han characters, without which the layout can't be measured in Chinese.
    ChineseFont,
    /// Firefox and WebKit, with their drivers.
    OtherBrowsers,
    /// Packages from npm.
    Packages(Packages),
    /// Checks the crates that we depend on.
    CargoDeny,
    /// Checks the workflows for GitHub.
    Actionlint,
}

/// The tools to build the page.
pub const TO_BUILD: [Need; 5] =
    [Need::Target, Need::Crates, Need::Packages(Packages::Product), Need::WasmBindgen, Need::Trunk];

/// Installs what is missing. That can take minutes, so it first prints an estimate, and then its progress.
pub fn install_missing(tools: &mut Toolbox, needs: &[Need]) -> Result<()> {
    let mut missing = Vec::new();
    for need in needs {
        if !need.is_installed(tools)? {
            missing.push(*need);
        }
    }
    announce(&missing);
    for need in needs {
        if let Some(index) = missing.iter().position(|other| other == need) {
            print(&format!(
                "\n{} of {}, usually {}:",
                index + 1,
                missing.len(),
                format_estimate(need.install_time())
            ));
        }
        need.install(tools)?;
    }
    Ok(())
}

/// Prints how many tools are missing, and how long installing them takes.
fn announce(missing: &[Need]) {
    if !missing.is_empty() {
        let time = missing.iter().map(|need| need.install_time()).sum();
        let tools =
            if missing.len() == 1 { "1 tool is".to_owned() } else { format!("{} tools are", missing.len()) };
        print(&format!(
            "{tools} missing. Installing takes about {} on two cores and happens only once.",
            format_estimate(time)
        ));
    }
}

impl Need {
    /// How long installing the tool takes on two cores.
    fn install_time(self) -> Duration {
        Duration::from_secs(match self {
            Need::Target | Need::Crates => 5,
            Need::Hugo | Need::ChineseFont => 10,
            Need::Packages(_) => 5,
            Need::Go | Need::Java => 20,
            Need::Chromium | Need::OtherBrowsers => 35,
            Need::Trunk | Need::WasmPack | Need::MdBook | Need::CargoDeny if conda::is_installed() => 5,
            Need::Actionlint if conda::is_installed() => 5,
            Need::WasmBindgen | Need::Actionlint => 35,
            Need::WasmBindgenTests => 75,
            Need::WasmPack | Need::MdBook => 120,
            Need::Trunk | Need::CargoDeny => 300,
        })
    }

    fn is_installed(self, tools: &Toolbox) -> Result<bool> {
        match self {
            Need::Target => Ok(setup::has_target(tools)),
            Need::Crates => Ok(setup::has_crates(tools)),
            Need::Trunk => setup::trunk().is_installed(tools),
            Need::WasmBindgen => setup::wasm_bindgen()?.is_installed(tools),
            Need::WasmBindgenTests => setup::wasm_bindgen_tests()?.is_installed(tools),
            Need::WasmPack => setup::wasm_pack().is_installed(tools),
            Need::MdBook => setup::mdbook().is_installed(tools),
            Need::CargoDeny => setup::cargo_deny().is_installed(tools),
            Need::Actionlint => actionlint::is_installed(tools),
            Need::Go => go::has_go(tools),
            Need::Java => Ok(debian::has_java()),
            Need::Hugo => Ok(debian::has_hugo()),
            Need::ChineseFont => Ok(debian::has_chinese_font()),
            Need::Chromium => Ok(chromium::is_installed()),
            Need::OtherBrowsers => {
                Ok(debian::has_other_browsers() && setup::geckodriver().is_installed(tools)?)
            }
            Need::Packages(packages) => packages.are_installed(),
        }
    }

    fn install(self, tools: &mut Toolbox) -> Result<()> {
        match self {
            Need::Target => setup::ensure_target(tools),
            Need::Crates => setup::ensure_crates(tools),
            Need::Trunk => setup::ensure_tool(tools, &setup::trunk()),
            Need::WasmBindgen => setup::ensure_tool(tools, &setup::wasm_bindgen()?),
            Need::WasmBindgenTests => setup::ensure_tool(tools, &setup::wasm_bindgen_tests()?),
            Need::WasmPack => setup::ensure_tool(tools, &setup::wasm_pack()),
            Need::MdBook => setup::ensure_tool(tools, &setup::mdbook()),
            Need::CargoDeny => setup::ensure_tool(tools, &setup::cargo_deny()),
            Need::Actionlint => actionlint::ensure_installed(tools),
            Need::Go => go::ensure_go(tools),
            Need::Java => debian::ensure_java(tools),
            Need::Hugo => debian::ensure_hugo(tools),
            Need::ChineseFont => debian::ensure_chinese_font(tools),
            Need::Chromium => chromium::ensure(tools),
            Need::OtherBrowsers => debian::ensure_other_browsers(tools),
            Need::Packages(packages) => packages.ensure(tools),
        }
    }
}
