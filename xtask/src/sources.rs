//! Finds the JavaScript, CSS, Python and Go files to check.
//!
//! Files are found by walking the folders, so a new one is checked before Git knows it, and a tarball needs no Git.

use std::fs;
use std::io;
use std::path::Path;

use crate::Result;

/// The root of the repository, also for tests, which run in the folder of this package.
pub const ROOT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/..");

/// The file extensions of JavaScript and TypeScript.
pub const JAVASCRIPT: &[&str] = &["js", "mjs", "cjs", "jsx", "ts", "mts", "cts", "tsx"];
/// The file extension of style sheets.
pub const CSS: &[&str] = &["css"];
/// The file extensions of Python.
pub const PYTHON: &[&str] = &["py", "pyi"];
/// The file extension of Go.
pub const GO: &[&str] = &["go"];

/// The sorted paths of all files with these extensions.
pub fn all(extensions: &[&str]) -> Result<Vec<String>> {
    let mut files = Vec::new();
    collect("", &mut files).map_err(|error| format!("can't list the source files: {error}."))?;
    files.retain(|file| has_extension(file, extensions));
    files.sort();
    Ok(files)
}

/// Whether the name of a file ends with one of these extensions.
pub fn has_extension(file: &str, extensions: &[&str]) -> bool {
    file.rsplit_once('.').is_some_and(|(_, extension)| extensions.contains(&extension))
}

/// Whether a file belongs to the tests, which need no types.
pub fn is_test(file: &str) -> bool {
    file.split('/').any(|folder| folder == "tests")
}

/// Adds the files below a folder, whose path is empty or ends with a slash.
fn collect(folder: &str, files: &mut Vec<String>) -> io::Result<()> {
    for entry in fs::read_dir(Path::new(ROOT).join(folder))? {
        let entry = entry?;
        let name = entry.file_name().to_string_lossy().into_owned();
        let (path, kind) = (format!("{folder}{name}"), entry.file_type()?);
        if kind.is_file() {
            files.push(path);
        } else if kind.is_dir() && !is_generated(&name, &path) {
            collect(&format!("{path}/"), files)?;
        }
    }
    Ok(())
}

/// Whether a folder is hidden, or has build output or installed packages.
fn is_generated(name: &str, path: &str) -> bool {
    name.starts_with('.')
        || ["target", "node_modules"].contains(&name)
        || path == "dist"
        || ["CACHEDIR.TAG", "pyvenv.cfg"]
            .iter()
            .any(|marker| Path::new(ROOT).join(path).join(marker).exists())
}
