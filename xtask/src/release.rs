//! `cargo xtask release`: makes the files that people download.

use std::env;

use crate::Result;
use crate::dist::{self, BUILT_PAGE};
use crate::lab;
use crate::needs;
use crate::run;
use crate::toolbox::Toolbox;

/// Builds the site and the npm package, and packs them. They name no address, so they work at any.
pub fn release(tools: &mut Toolbox) -> Result<()> {
    dist::ensure_page(tools, &[needs::TO_COMPILE, needs::TO_BUILD].concat())?;
    let site = env::var(BUILT_PAGE).unwrap_or(dist::FOLDER.to_owned());
    let lab = lab::build_for_node(tools, true)?;
    let package = run::target_directory().join("npm-package");
    run::step(
        tools.command("node").args(["xtask/npm.mjs", &site]).arg(&package).arg(lab),
        "making the npm package",
    )?;
    let files = run::target_directory().join("release-files");
    run::pass_through(tools.command("node").args(["xtask/release.mjs", &site]).args([package, files]))
}
