//! Shortens the names of the main bundle's imports. wasm-bindgen puts a hash into each, which doesn't compress, and a visitor
//! downloads it twice: in the wasm and in the glue code.

use std::collections::BTreeMap;
use std::hash::{DefaultHasher, Hash, Hasher};

use wasmparser::{Parser, Payload};

use crate::Result;

/// The new names of imports, by their old ones.
pub type Names = BTreeMap<String, String>;

/// A short name for each import that wasm-bindgen has generated.
pub fn short_names(program: &[u8]) -> Result<Names> {
    let mut names = Vec::new();
    for payload in Parser::new(0).parse_all(program) {
        if let Payload::ImportSection(imports) = payload? {
            names.extend(imports.into_imports().flatten().map(|import| import.name));
        }
    }
    names.retain(|name| name.starts_with("__wbg_"));
    // All share one hash, so glue code with other imports still fails to link, instead of calling the wrong functions.
    let mut hasher = DefaultHasher::new();
    names.hash(&mut hasher);
    let hash = hasher.finish() as u16;
    Ok(names
        .into_iter()
        .zip(0..)
        .map(|(name, number)| (name.to_owned(), format!("_{hash:x}_{number}")))
        .collect())
}

/// The glue code with these names.
pub fn rename(glue: String, names: &Names) -> String {
    names.iter().fold(glue, |glue, (old, new)| glue.replace(old, new))
}
