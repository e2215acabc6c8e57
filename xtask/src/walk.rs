//! Random walks through the built page.

use std::path::Path;

use crate::Result;
use crate::debian;
use crate::run;
use crate::setup::Toolbox;

const BROWSERS: [&str; 3] = ["chromium", "firefox", "webkit"];
const NUMBERS: [&str; 4] = ["--from", "--seeds", "--steps", "--minutes"];

/// The options of `cargo xtask walk`.
#[derive(Debug, PartialEq, Eq)]
pub struct Options {
    browser: String,
    /// The numbers and the file, as the script takes them.
    words: Vec<String>,
}

impl Options {
    /// Parses the arguments after `walk`. `caller` is the folder that a file is relative to.
    pub fn parse(words: &[&str], caller: &Path) -> Result<Options> {
        let mut options = Options { browser: BROWSERS[0].to_owned(), words: Vec::new() };
        let mut words = words.iter().flat_map(|word| word.splitn(2, '='));
        while let Some(word) = words.next() {
            match word {
                "--browser" => {
                    let name = words.next().filter(|name| BROWSERS.contains(name));
                    name.ok_or("`--browser` takes chromium, firefox or webkit.")?
                        .clone_into(&mut options.browser);
                }
                number if NUMBERS.contains(&number) => {
                    let value = words.next().filter(|value| value.parse::<u32>().is_ok());
                    let value = value.ok_or_else(|| format!("`{number}` takes a whole number."))?;
                    options.words.extend([number.to_owned(), value.to_owned()]);
                }
                option if option.starts_with('-') => {
                    return Err(format!(
                        "`walk` has no option `{option}`; it takes --browser, {} and a file.",
                        NUMBERS.join(", ")
                    ));
                }
                file => {
                    let path = caller.join(file);
                    if !path.is_file() {
                        return Err(format!("There is no file {}.", path.display()));
                    }
                    options.words.push(path.to_string_lossy().into_owned());
                }
            }
        }
        Ok(options)
    }
}

/// Walks through the built page at random, or takes the steps of an earlier walk again.
pub fn walk(tools: &mut Toolbox, Options { browser, words }: &Options) -> Result<()> {
    crate::need_page(tools)?;
    if browser == BROWSERS[0] {
        debian::need_chromium(tools)?
    } else {
        debian::need_other_browsers(tools)?
    }
    run::pass_through(tools.command("node").args(["tests/page/walk.mjs", "--browser", browser]).args(words))
}

#[cfg(test)]
mod tests {
    use super::Options;
    use std::path::Path;

    #[test]
    fn options_are_checked_before_the_page_is_built() {
        let parse = |words: &[&str]| Options::parse(words, Path::new("."));
        let options = parse(&["--browser=firefox", "--minutes", "5"]).unwrap();
        assert_eq!(
            (options.browser.as_str(), options.words),
            ("firefox", vec!["--minutes".to_owned(), "5".to_owned()])
        );
        for (words, problem) in [
            (["--browser", "opera"], "chromium, firefox or webkit"),
            (["--seeds", "many"], "`--seeds` takes a whole number"),
            (["--seed", "4"], "no option `--seed`"),
            (["missing.walk", ""], "no file ./missing.walk"),
        ] {
            assert!(parse(&words).is_err_and(|why| why.contains(problem)), "{words:?}");
        }
    }
}
