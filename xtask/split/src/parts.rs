//! Splits the program at its `#[wasm_split]` functions.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::ops::Range;
use std::path::Path;

use wasm_split_cli_support::{Options, transform};

use crate::Result;
use crate::chunk::{self, Chunk, merge};
use crate::listing::listing;
use crate::types::without_unused_types;

/// A smaller chunk is not worth a request. Each part that needs it gets a copy, unless it has variables.
const MIN_FILE_BYTES: usize = 30_000;
/// The element requests one file for each of these (`www/element/views.js`), so their chunks are copied whatever their size.
const VIEWS: [&str; 3] = ["lesson", "playing", "details"];

/// Writes `main.wasm`, a file for each part, a chunk for each set of parts that share code, and `parts.json`, which lists the
/// files that each part needs. For a test, `PART.tsv` lists the functions in those files.
pub fn split(program: &[u8], folder: &Path) -> Result<()> {
    let (main, mut options) = (folder.join("main.wasm"), Options::new(program));
    (options.output_dir, options.main_out_path) = (folder, &main);
    let parts: Parts = transform(options)?.prefetch_map.into_iter().collect();
    list_functions(folder, &parts)?;
    let parts = pack(folder, parts, &chunk::constants(program)?)?;
    // For plain names, this is JSON.
    Ok(fs::write(folder.join("parts.json"), format!("{parts:?}"))?)
}

/// The names of the files that each part needs.
type Parts = BTreeMap<String, Vec<String>>;

/// Lists the functions of each part. This has to come before `pack`, which drops their names.
fn list_functions(folder: &Path, parts: &Parts) -> Result<()> {
    for (part, names) in parts {
        let of_file = |name: &String| listing(&fs::read(folder.join(name).with_extension("wasm"))?);
        let functions = names.iter().map(of_file).collect::<Result<String>>()?;
        fs::write(folder.join(part).with_extension("tsv"), functions)?;
    }
    Ok(())
}

/// Makes the files of the parts smaller and fewer. Returns those that each part still needs.
fn pack(folder: &Path, mut parts: Parts, constants: &Range<i32>) -> Result<Parts> {
    let path = |name: &str| folder.join(name).with_extension("wasm");
    let mut files = BTreeMap::new();
    for name in parts.values().flatten() {
        files.insert(name.clone(), fs::read(path(name))?);
    }
    let mut chunks = BTreeMap::new();
    let mut copied: BTreeSet<String> =
        VIEWS.iter().filter_map(|view| parts.get(*view)).flatten().cloned().collect();
    for (name, file) in &files {
        let chunk = Chunk::read(file)?;
        let alone = merge(&[&chunk]).finish();
        if alone.len() < MIN_FILE_BYTES {
            copied.insert(name.clone());
        }
        fs::write(path(name), without_unused_types(&alone)?)?;
        chunks.insert(name, chunk);
    }
    for (part, names) in &mut parts {
        let own = format!("split_{part}");
        let main = chunks.get(&own).ok_or(format!("the part `{part}` has no code of its own"))?;
        let is_merged =
            |name: &String| *name != own && copied.contains(name) && chunks[name].fits_into(main, constants);
        let mut merged = vec![main];
        merged.extend(names.extract_if(.., |name| is_merged(name)).map(|name| &chunks[&name]));
        fs::write(path(&own), without_unused_types(&merge(&merged).finish())?)?;
    }
    Ok(parts)
}
