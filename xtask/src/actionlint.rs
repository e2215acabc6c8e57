//! actionlint, which checks the workflows for GitHub.

use crate::Result;
use crate::conda;
use crate::go;
use crate::run;
use crate::setup;
use crate::toolbox::Toolbox;

const VERSION: &str = "1.7.12";

/// Looks for actionlint in its pinned version.
pub fn find(tools: &mut Toolbox) -> Result<bool> {
    Ok(setup::find(tools, &setup::root("actionlint", VERSION)?, |tools| {
        tools.has_version("actionlint", VERSION)
    }))
}

/// Installs it from conda-forge, or else with Go.
pub fn install(tools: &mut Toolbox) -> Result<()> {
    let (root, what, log) = (
        setup::root("actionlint", VERSION)?,
        format!("installing actionlint {VERSION}"),
        setup::log("actionlint")?,
    );
    if let Some(mut install) = conda::install(tools, &format!("actionlint={VERSION}"), &root) {
        return run::logged(&mut install, &what, &log);
    }
    if !go::find(tools)? {
        go::install(tools).map_err(|problem| format!("{what} needs Go: {problem}"))?;
        go::find(tools)?;
    }
    let mut install = tools.command("go");
    install.arg("install").arg(format!("github.com/rhysd/actionlint/cmd/actionlint@v{VERSION}"));
    run::logged(install.env("GOBIN", root.join("bin")).env("CGO_ENABLED", "0"), &what, &log)
}
