//! The tools that the commands need. All that are missing are named, and the user is asked, before anything is compiled.

use crate::Result;
use crate::actionlint;
use crate::chromium;
use crate::go;
use crate::node::{self, Packages};
use crate::package_manager;
use crate::python;
use crate::run::{self, print};
use crate::setup::{self, PinnedTool, WASM};
use crate::system::{Package, System};
use crate::toolbox::Toolbox;

/// Something that is installed once.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Need {
    /// It comes from the system's package manager.
    System(Package),
    /// Rust's standard library for a target.
    Target(&'static str),
    /// A component of Rust, and its command in cargo.
    Component(&'static str, &'static str),
    /// The crates of `Cargo.lock`.
    Crates,
    Node,
    RecentNode,
    /// The oldest Node.js that we accept.
    OldestNode,
    /// Packages from npm.
    Packages(Packages),
    PythonLinters,
    SiteBuilders,
    Go,
    Actionlint,
    /// A program in Rust, which may have to be compiled.
    Tool(PinnedTool),
}

pub const BROWSER: Need = Need::System(Package::Browser);
pub const PYTHON: Need = Need::System(Package::Python);
pub const RUSTFMT: Need = Need::Component("rustfmt", "fmt");
pub const PRODUCT: Need = Need::Packages(Packages::Product);
pub const TESTS: Need = Need::Packages(Packages::Tests);
pub const WASM_BINDGEN: Need = Need::Tool(setup::WASM_BINDGEN);

/// What cargo needs to compile the page.
pub const TO_COMPILE: &[Need] = &[Need::Target(WASM), Need::Crates];
/// What turns the result into a site.
pub const TO_BUILD: &[Need] = &[Need::Node, PRODUCT, WASM_BINDGEN];
/// What opens that in Chromium.
pub const TO_OPEN: &[Need] = &[BROWSER, Need::Node, TESTS];
/// What opens it in Firefox and WebKit.
pub const OTHER_BROWSERS: &[Need] = &[
    Need::System(Package::Firefox),
    Need::System(Package::WebKit),
    Need::Tool(setup::GECKODRIVER),
    Need::Node,
    TESTS,
];

/// Installs what is missing, and makes all of it available to later commands.
pub fn ensure(tools: &mut Toolbox, needs: &[Need]) -> Result<()> {
    let missing = missing(tools, needs)?;
    install(tools, &missing, |_| true)
}

/// Names what is missing, and installs the system's packages with one question. Returns all that was missing, the slow ones last.
pub fn missing(tools: &mut Toolbox, needs: &[Need]) -> Result<Vec<Need>> {
    let mut missing = Vec::new();
    for (index, need) in needs.iter().enumerate() {
        if !needs[..index].contains(need) && !need.find(tools)? {
            missing.push(*need);
        }
    }
    missing.sort_by_key(|need| (*need != Need::Node, need.is_slow()));
    if !missing.is_empty() {
        print(&format!(
            "Missing, and installed only once: {}.",
            Vec::from_iter(missing.iter().map(|need| need.name())).join("; ")
        ));
    }
    let packages = Vec::from_iter(
        missing
            .iter()
            .filter_map(|need| if let Need::System(package) = need { Some(*package) } else { None }),
    );
    if !packages.is_empty() {
        package_manager::install(tools, &packages)?;
    }
    Ok(missing)
}

/// Installs the chosen ones of those that were [`missing`].
pub fn install(tools: &mut Toolbox, missing: &[Need], is_chosen: fn(Need) -> bool) -> Result<()> {
    for need in missing.iter().filter(|need| is_chosen(**need)) {
        // It may have come with another one.
        if !need.find(tools)? && !need.install(tools).and_then(|()| need.find(tools))? {
            return Err(format!(
                "even after its installation, this doesn't work: {}. Run this command again in a new terminal, or install that by hand.",
                need.name()
            ));
        }
    }
    Ok(())
}

impl Need {
    /// Whether installing it can take minutes.
    pub fn is_slow(self) -> bool {
        matches!(self, Need::Tool(_))
    }

    fn name(self) -> String {
        match self {
            Need::System(package) => package.description().to_owned(),
            Need::Target(target) => format!("Rust's target {target}"),
            Need::Component(name, _) => name.to_owned(),
            Need::Crates => "the crates in Cargo.lock".to_owned(),
            Need::Node => format!("Node.js {} or newer, with npm", node::OLDEST),
            Need::RecentNode => format!("Node.js {} or newer", node::RECENT),
            Need::OldestNode => format!("Node.js {}", node::OLDEST),
            Need::Packages(packages) => format!("the npm packages of {}/package.json", packages.folder()),
            Need::PythonLinters => "ruff and mypy".to_owned(),
            Need::SiteBuilders => "MkDocs and Sphinx".to_owned(),
            Need::Go => "Go".to_owned(),
            Need::Actionlint => "actionlint".to_owned(),
            Need::Tool(tool) => tool.program.to_owned(),
        }
    }

    /// Whether it is installed. If so, later commands find it.
    fn find(self, tools: &mut Toolbox) -> Result<bool> {
        let cargo_can = |args: &[&str]| Ok(run::output_of(tools.cargo().args(args)).is_some());
        match self {
            Need::System(package) => find_package(package, tools),
            Need::Target(target) => Ok(setup::has_target(tools, target)),
            Need::Component(_, command) => cargo_can(&[command, "--version"]),
            Need::Crates => cargo_can(&["fetch", "--frozen"]),
            Need::Node => node::find(tools, node::OLDEST),
            Need::RecentNode => node::find(tools, node::RECENT),
            Need::OldestNode => Ok(node::with_oldest(tools)?.has_version("node", node::OLDEST)),
            Need::Packages(packages) => packages.are_installed(),
            Need::PythonLinters => python::find_programs(tools, python::LINTERS),
            Need::SiteBuilders => python::find_programs(tools, python::SITE_BUILDERS),
            Need::Go => go::find(tools),
            Need::Actionlint => actionlint::find(tools),
            Need::Tool(tool) => tool.find(tools),
        }
    }

    fn install(self, tools: &mut Toolbox) -> Result<()> {
        let what = format!("installing {}", self.name());
        match self {
            // `missing` has installed them all at once.
            Need::System(_) => Ok(()),
            Need::Target(target) => setup::rustup_add(tools, "target", target),
            Need::Component(name, _) => setup::rustup_add(tools, "component", name),
            Need::Crates => {
                run::logged(tools.cargo().args(["fetch", "--locked"]), &what, &setup::log("fetch")?)
            }
            Need::Node | Need::RecentNode => node::install(tools),
            Need::OldestNode => node::download(tools, node::OLDEST),
            Need::Packages(packages) => packages.install(tools, &what),
            Need::PythonLinters => python::install_programs(tools, python::LINTERS, &what),
            Need::SiteBuilders => python::install_programs(tools, python::SITE_BUILDERS, &what),
            Need::Go => go::install(tools),
            Need::Actionlint => actionlint::install(tools),
            Need::Tool(tool) => tool.install(tools),
        }
    }
}

fn find_package(package: Package, tools: &mut Toolbox) -> Result<bool> {
    let has = |program| tools.find(program).is_some();
    let output = |program, arg| run::output_of(tools.command(program).arg(arg));
    Ok(match package {
        Package::Node => node::find(tools, node::OLDEST)?,
        Package::Python => python::find(tools),
        Package::Browser => chromium::find(tools)?,
        Package::ChromeDriver => has("chromedriver"),
        Package::ArialAndTimes => {
            let has_font = |family| output("fc-list", family).is_some_and(|fonts| !fonts.is_empty());
            !System::current().is_linux()
                || [["Liberation Sans", "Arial"], ["Liberation Serif", "Times New Roman"]]
                    .into_iter()
                    .all(|alike| alike.into_iter().any(has_font))
        }
        Package::ChineseFont => {
            !System::current().is_linux()
                || output("fc-list", ":lang=zh").is_some_and(|fonts| !fonts.is_empty())
        }
        // macOS has a `javac` that only says that Java is missing.
        Package::Java => output("javac", "-version").is_some(),
        Package::Rsvg => has("rsvg-convert"),
        Package::Poppler => has("pdftotext"),
        Package::Hugo => has("hugo"),
        Package::Wine => has("wine") && has("x86_64-w64-mingw32-gcc"),
        Package::Orca => {
            ["orca", "speech-dispatcher", "dbus-daemon", "Xvfb", "openbox", "xdotool"].into_iter().all(has)
        }
        Package::Firefox => has("firefox-esr") || has("firefox"),
        Package::WebKit => ["WebKitWebDriver", "xvfb-run", "xauth"].into_iter().all(has),
    })
}
