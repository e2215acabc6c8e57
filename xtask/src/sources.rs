//! Finds the JavaScript, Python and Go files to check, and guards the list of exceptions.
//!
//! Files are found by walking the folders, so a new one is checked before Git knows it, and a tarball needs no Git.

use std::fs;
use std::io;
use std::path::Path;
use std::process::Command;

use crate::Result;
use crate::run;

/// The list of files whose formatting and types aren't checked.
pub const EXCEPTIONS: &str = "xtask/unchecked.txt";
/// The length of that list in its first commit. It limits the list where there is no Git history. Never raise it.
const MAX_EXCEPTIONS: usize = 118;

/// The file extensions of JavaScript and TypeScript.
pub const JAVASCRIPT: &[&str] = &["js", "mjs", "cjs", "jsx", "ts", "mts", "cts", "tsx"];
/// The file extensions of Python.
pub const PYTHON: &[&str] = &["py", "pyi"];
/// The file extension of Go.
pub const GO: &[&str] = &["go"];

/// The sorted paths of all files with these extensions, including the exceptions.
pub fn all(extensions: &[&str]) -> Result<Vec<String>> {
    let mut files = Vec::new();
    collect("", &mut files).map_err(|error| format!("can't list the source files: {error}."))?;
    files.retain(|file| has_extension(file, extensions));
    files.sort();
    Ok(files)
}

/// The sorted paths of all files with these extensions, without the exceptions.
pub fn checked(extensions: &[&str]) -> Result<Vec<String>> {
    let (mut files, exceptions) = (all(extensions)?, exceptions()?);
    files.retain(|file| !exceptions.contains(file));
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
    for entry in fs::read_dir(Path::new(".").join(folder))? {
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
        || ["CACHEDIR.TAG", "pyvenv.cfg"].iter().any(|marker| Path::new(path).join(marker).exists())
}

/// The paths in the list of exceptions.
pub fn exceptions() -> Result<Vec<String>> {
    let list = fs::read_to_string(EXCEPTIONS)
        .map_err(|error| format!("can't read {EXCEPTIONS}: {error}; restore it from Git."))?;
    Ok(parse(&list))
}

fn parse(list: &str) -> Vec<String> {
    let lines = list.lines().map(str::trim);
    lines.filter(|line| !line.is_empty() && !line.starts_with('#')).map(str::to_owned).collect()
}

/// What is wrong with the list of exceptions, which may only get shorter.
pub fn exception_errors() -> Result<Vec<String>> {
    Ok(validate(&exceptions()?, first_exceptions().as_deref(), |file| Path::new(file).is_file()))
}

/// The exceptions in the oldest commit that has the list. A shallow clone has a later commit, and a tarball none.
fn first_exceptions() -> Option<Vec<String>> {
    let git = |args: &[&str]| run::output_of(Command::new("git").args(args));
    let commits = git(&["log", "--format=%H", "--", EXCEPTIONS])?;
    Some(parse(&git(&["show", &format!("{}:./{EXCEPTIONS}", commits.lines().last()?)])?))
}

fn validate(exceptions: &[String], first: Option<&[String]>, exists: impl Fn(&str) -> bool) -> Vec<String> {
    let mut errors = Vec::new();
    for file in exceptions {
        if !exists(file) {
            errors.push(format!("There is no file {file}; remove it from {EXCEPTIONS}."));
        } else if first.is_some_and(|first| !first.contains(file)) {
            errors.push(format!(
                "{EXCEPTIONS} may only get shorter; remove {file}, and make it pass the checks."
            ));
        }
    }
    if exceptions.len() > MAX_EXCEPTIONS {
        errors.push(format!("{EXCEPTIONS} may only get shorter, but has more than {MAX_EXCEPTIONS} files."));
    }
    errors
}

#[cfg(test)]
mod tests {
    use super::{MAX_EXCEPTIONS, parse, validate};

    #[test]
    fn an_exception_must_exist_and_be_in_the_first_list() {
        let first = parse("# The header\n\na.js\ngone.py\n");
        let errors = |list| validate(&parse(list), Some(&first), |file| file != "gone.py").concat();
        assert_eq!(errors("# Another header\na.js"), "");
        assert!(errors("a.js\ngone.py").starts_with("There is no file gone.py"));
        assert!(errors("new.go").contains("remove new.go"));
    }

    #[test]
    fn without_history_the_list_cannot_outgrow_its_first_length() {
        let errors = |count| validate(&vec!["a.js".to_owned(); count], None, |_| true).len();
        assert_eq!([errors(MAX_EXCEPTIONS), errors(MAX_EXCEPTIONS + 1)], [0, 1]);
    }
}
