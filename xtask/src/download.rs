//! Downloads the archive of a tool, checks its sum, and unpacks it.

use std::fs;
use std::io;
use std::path::Path;
use std::process::Command;
use std::thread;
use std::time::Duration;

use crate::Result;
use crate::conda;
use crate::run;
use crate::setup;
use crate::system::{self, System};
use crate::toolbox::Toolbox;

/// Installs a package from conda-forge, or else its makers' archive. Neither needs root.
pub fn install(tools: &Toolbox, package: &str, url: &str, root: &Path) -> Result<()> {
    let log = setup::log("download")?;
    let conda = conda::install(tools, package, root);
    if conda.is_some_and(|mut conda| run::logged(&mut conda, &format!("downloading {package}"), &log).is_ok())
    {
        return Ok(());
    }
    // An interrupted download must not look like an installation.
    let partial = root.with_added_extension("partial");
    let cannot = |error: io::Error| format!("can't write {}: {error}.", root.display());
    fs::create_dir_all(&partial).map_err(cannot)?;
    let mut curl = tools.command("curl");
    curl.args(["--fail", "--location", "--connect-timeout", "10", "--output", "archive", url]);
    run::logged(curl.current_dir(&partial), &format!("downloading {url}"), &log)?;
    check_sum(tools, url, &partial)?;
    let mut tar = Command::new(System::current().tar(system::folder_in));
    run::logged(
        tar.args(["-xf", "archive", "--strip-components", "1"]).current_dir(&partial),
        "unpacking it",
        &log,
    )?;
    let _ = fs::remove_dir_all(root);
    patiently(|| fs::remove_file(partial.join("archive")))
        .and_then(|()| patiently(|| fs::rename(&partial, root)))
        .map_err(cannot)
}

/// What `xtask/checksums.txt` says about an archive: its sum, or `unchecked`.
fn pinned(name: &str) -> Option<&'static str> {
    include_str!("../checksums.txt").lines().find_map(|line| line.strip_suffix(name)?.strip_suffix("  "))
}

fn check_sum(tools: &Toolbox, url: &str, folder: &Path) -> Result<()> {
    let name = url.rsplit('/').next().unwrap_or(url);
    let sum = pinned(name).ok_or(format!("xtask/checksums.txt lacks {name}; install this tool by hand."))?;
    if sum == "unchecked" {
        run::print(&format!("We know no checksum of {name}, so it is used unchecked."));
        return Ok(());
    }
    let words = System::current().sha256_command("archive");
    let printed = run::output_of(tools.command(words[0]).args(&words[1..]).current_dir(folder)).ok_or(
        format!("can't check {name} without `{}`; install that, and run the command again.", words[0]),
    )?;
    // Older versions of certutil put spaces between the bytes.
    if printed.replace(' ', "").contains(sum) {
        return Ok(());
    }
    Err(format!(
        "{url} doesn't have the SHA-256 sum {sum}, so it wasn't unpacked; check your mirror or proxy, and run the command again."
    ))
}

/// On Windows, a virus scanner holds new files for some seconds.
fn patiently(mut change: impl FnMut() -> io::Result<()>) -> io::Result<()> {
    for pause_ms in [10, 100, 1_000, 3_000, 10_000] {
        if change().is_ok() {
            return Ok(());
        }
        thread::sleep(Duration::from_millis(pause_ms));
    }
    change()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_folder_that_is_held_for_a_moment_is_renamed_afterwards() {
        let mut results = [Err(io::ErrorKind::PermissionDenied.into()), Ok(())].into_iter();
        assert!(patiently(|| results.next().unwrap()).is_ok());
    }

    #[test]
    fn an_archive_has_a_sum_only_by_its_whole_name() {
        assert_eq!(pinned("node-v22.21.1-linux-x64.tar.gz").map(str::len), Some(64));
        assert_eq!(pinned("linux-x64.tar.gz"), None);
    }
}
