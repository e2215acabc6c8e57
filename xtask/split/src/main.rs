//! Makes the files of the page's program, for `cargo xtask dist`.
//!
//! * `split parts FILE DIRECTORY` splits it into the main bundle and the parts.
//! * `split finish FILE GLUE LISTING` compacts the main bundle and its glue code after wasm-bindgen, and lists its functions
//!   for a test.
//!
//! Both rewrite each function so that it compresses better (`function`, `layout`). docs/size.md says why, and how that is tested.

mod chunk;
mod compact;
mod function;
mod imports;
mod layout;
mod listing;
mod locals;
mod offsets;
mod order;
mod parts;
#[cfg(test)]
mod tests;
mod types;

use std::path::Path;
use std::{env, fs};

type Result<T> = std::result::Result<T, Box<dyn std::error::Error>>;

fn main() -> Result<()> {
    let words: Vec<String> = env::args().skip(1).collect();
    match &words[..] {
        [step, file, folder] if step == "parts" => parts::split(&fs::read(file)?, Path::new(folder)),
        [step, file, glue, listing] if step == "finish" => {
            let program = fs::read(file)?;
            fs::write(listing, listing::listing(&program)?)?;
            let names = imports::short_names(&program)?;
            fs::write(glue, imports::rename(fs::read_to_string(glue)?, &names))?;
            Ok(fs::write(file, compact::compact(&program, names)?.finish())?)
        }
        _ => Err("usage: split parts FILE DIRECTORY, or split finish FILE GLUE LISTING".into()),
    }
}
