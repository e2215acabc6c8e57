//! Splits the program at its `#[wasm_split]` functions.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use wasm_encoder::CustomSection;
use wasm_split_cli_support::{Options, transform};

use crate::Result;
use crate::compact::compact;
use crate::imports::Names;

/// A smaller chunk is not worth a request. Each part that needs it gets a copy, in a custom section (`www/element/program/parts.js`).
const MIN_FILE_BYTES: usize = 30_000;
/// The element requests one file for each of these (`www/element/views.js`), so their chunks are copied whatever their size.
const VIEWS: [&str; 3] = ["lesson", "playing", "details"];

/// Writes `main.wasm`, a file for each part, a chunk for each set of parts that share code, and `parts.json`, which lists the
/// files that each part needs.
pub fn split(program: &[u8], folder: &Path) -> Result<()> {
    let (main, mut options) = (folder.join("main.wasm"), Options::new(program));
    (options.output_dir, options.main_out_path) = (folder, &main);
    let parts = pack(folder, transform(options)?.prefetch_map.into_iter().collect())?;
    // For plain names, this is JSON.
    Ok(fs::write(folder.join("parts.json"), format!("{parts:?}"))?)
}

/// Makes the files of the parts smaller and fewer. Returns those that each part still needs.
fn pack(folder: &Path, mut parts: BTreeMap<String, Vec<String>>) -> Result<BTreeMap<String, Vec<String>>> {
    let path = |name: &str| folder.join(name).with_extension("wasm");
    let mut modules = BTreeMap::new();
    for name in parts.values().flatten() {
        if !modules.contains_key(name) {
            let module = compact(&fs::read(path(name))?, Names::new())?;
            fs::write(path(name), module.as_slice())?;
            modules.insert(name.clone(), (u16::try_from(modules.len())?, module));
        }
    }
    let of_views: Vec<String> = VIEWS.iter().filter_map(|view| parts.get(*view)).flatten().cloned().collect();
    let is_copied = |name: &String| modules[name].1.len() < MIN_FILE_BYTES || of_views.contains(name);
    for (part, names) in &mut parts {
        let own = format!("split_{part}");
        let mut file =
            modules.get(&own).ok_or(format!("the part `{part}` has no code of its own"))?.1.clone();
        for name in names.extract_if(.., |name| *name != own && is_copied(name)) {
            let (number, chunk) = &modules[&name];
            let data = [&number.to_be_bytes(), chunk.as_slice()].concat();
            file.section(&CustomSection { name: "chunk".into(), data: data.into() });
        }
        fs::write(path(&own), file.finish())?;
    }
    Ok(parts)
}
