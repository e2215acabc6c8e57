//! Writes the JavaScript that loads the wasm: `wasm-bindgen [OPTIONS] --out-dir DIRECTORY FILE`.
//!
//! wasm-bindgen's own command also has a test runner with a web server and a web client, which take three times as long to
//! compile. So the page is built with this one, unless the other is installed.

use std::env;
use std::process::ExitCode;

use wasm_bindgen_cli_support::Bindgen;

fn main() -> ExitCode {
    match run(env::args().skip(1)) {
        Ok(()) => ExitCode::SUCCESS,
        Err(problem) => {
            eprintln!("error: {problem}");
            ExitCode::FAILURE
        }
    }
}

fn run(words: impl Iterator<Item = String>) -> Result<(), String> {
    let mut words = words.flat_map(|word| match word.split_once('=') {
        Some((option, value)) if option.starts_with("--") => vec![option.to_owned(), value.to_owned()],
        _ => vec![word],
    });
    let mut bindgen = Bindgen::new();
    let mut folder = None;
    while let Some(word) = words.next() {
        let mut value = || words.next().ok_or(format!("`{word}` needs a value."));
        match word.as_str() {
            "--version" => {
                println!("wasm-bindgen {}", env!("CARGO_PKG_VERSION"));
                return Ok(());
            }
            "--target" => {
                let target = value()?;
                let chosen = match target.as_str() {
                    "web" => bindgen.web(true),
                    "experimental-nodejs-module" => bindgen.nodejs_module(true),
                    _ => {
                        return Err(format!(
                            "there is no target `{target}` here; use the package wasm-bindgen-cli."
                        ));
                    }
                };
                chosen.map_err(|why| format!("{why:#}"))?
            }
            "--out-dir" => {
                folder = Some(value()?);
                &mut bindgen
            }
            "--out-name" => bindgen.out_name(&value()?),
            "--no-typescript" => bindgen.typescript(false),
            "--keep-lld-exports" => bindgen.keep_lld_exports(true),
            "--remove-name-section" => bindgen.remove_name_section(true),
            option if option.starts_with('-') => {
                return Err(format!("there is no option `{option}` here; use the package wasm-bindgen-cli."));
            }
            file => bindgen.input_path(file),
        };
    }
    let folder = folder.ok_or("`--out-dir` is missing.")?;
    bindgen.generate(folder).map_err(|why| format!("{why:#}"))
}
