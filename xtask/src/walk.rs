//! Random walks through the built page: a monkey test, which `tests/page/walk.mjs` runs.
//!
//! A failed walk is shrunk and saved as a file. `cargo xtask test release` replays the files in `tests/page/walk/found/`.

use std::path::Path;

use crate::Result;
use crate::dist;
use crate::needs;
use crate::run;
use crate::toolbox::Toolbox;

const BROWSERS: [&str; 3] = ["chromium", "firefox", "webkit"];
const NUMERIC_OPTIONS: [&str; 4] = ["--from", "--seeds", "--steps", "--minutes"];

/// The options of `cargo xtask walk`.
#[derive(Debug, PartialEq, Eq)]
pub struct Options {
    browser: String,
    /// The numbers and the file, as the script takes them.
    args: Vec<String>,
}

impl Options {
    /// Parses the arguments after `walk`. `caller` is the folder that a file is relative to.
    pub fn parse(args: &[&str], caller: &Path) -> Result<Options> {
        let mut options = Options { browser: BROWSERS[0].to_owned(), args: Vec::new() };
        let mut args = args.iter().flat_map(|arg| arg.splitn(2, '='));
        while let Some(arg) = args.next() {
            match arg {
                "--browser" => {
                    let name = args.next().filter(|name| BROWSERS.contains(name));
                    name.ok_or("`--browser` takes chromium, firefox or webkit.")?
                        .clone_into(&mut options.browser);
                }
                number if NUMERIC_OPTIONS.contains(&number) => {
                    let value = args.next().filter(|value| value.parse::<u32>().is_ok());
                    let value = value.ok_or_else(|| format!("`{number}` takes a whole number."))?;
                    options.args.extend([number.to_owned(), value.to_owned()]);
                }
                option if option.starts_with('-') => {
                    return Err(format!(
                        "`walk` has no option `{option}`; it takes --browser, {} and a file.",
                        NUMERIC_OPTIONS.join(", ")
                    ));
                }
                file => {
                    let path = caller.join(file);
                    if !path.is_file() {
                        return Err(format!("There is no file {}.", path.display()));
                    }
                    options.args.push(path.to_string_lossy().into_owned());
                }
            }
        }
        Ok(options)
    }
}

/// Walks through the built page at random, or replays an earlier walk.
pub fn walk(tools: &mut Toolbox, Options { browser, args }: &Options) -> Result<()> {
    dist::ensure_page(tools, if browser == BROWSERS[0] { needs::TO_OPEN } else { needs::OTHER_BROWSERS })?;
    run::pass_through(tools.command("node").args(["tests/page/walk.mjs", "--browser", browser]).args(args))
}

#[cfg(test)]
mod tests {
    use super::Options;
    use std::path::Path;

    #[test]
    fn options_are_checked_before_the_page_is_built() {
        let parse = |args: &[&str]| Options::parse(args, Path::new("."));
        let options = parse(&["--browser=firefox", "--minutes", "5"]).unwrap();
        assert_eq!(
            (options.browser.as_str(), options.args),
            ("firefox", vec!["--minutes".to_owned(), "5".to_owned()])
        );
        let no_file = format!("no file {}", Path::new(".").join("missing.walk").display());
        for (args, problem) in [
            (["--browser", "opera"], "chromium, firefox or webkit"),
            (["--seeds", "many"], "`--seeds` takes a whole number"),
            (["--seed", "4"], "no option `--seed`"),
            (["missing.walk", ""], &no_file),
        ] {
            assert!(parse(&args).is_err_and(|error| error.contains(problem)), "{args:?}");
        }
    }
}
