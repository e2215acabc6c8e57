//! The translations of one language, as `xtask/language/catalog.mjs` compiles them.
//!
//! The first line is the language's tag. Each other line has the hash of a key in eight hexadecimal digits, and then the
//! translation. Hashes are a third of the download that the English keys would be.

use std::cell::Cell;

struct Catalog {
    tag: &'static str,
    /// Sorted by the hash.
    texts: Vec<(u32, &'static str)>,
    /// The one that this piece was added to.
    earlier: Option<&'static Catalog>,
}

thread_local! {
    static INSTALLED: Cell<Option<&'static Catalog>> = const { Cell::new(None) };
}

/// Sets the language of this thread, which in a browser is an instance of the program. The catalog is never freed.
pub fn install(catalog: String) {
    INSTALLED.set(None);
    extend(catalog);
}

/// Adds a further piece of the installed language's catalog, such as the texts of a lesson.
pub fn extend(catalog: String) {
    let mut lines = catalog.leak().split('\n');
    let tag = lines.next().unwrap_or_default();
    let entry = |line: &'static str| {
        let (hash, text) = line.split_at_checked(8)?;
        Some((hash.chars().try_fold(0, |hash, digit| Some(hash << 4 | digit.to_digit(16)?))?, text))
    };
    let texts: Vec<_> = lines.filter_map(entry).collect();
    if !texts.is_empty() {
        INSTALLED.set(Some(Box::leak(Box::new(Catalog { tag, texts, earlier: INSTALLED.get() }))));
    }
}

/// Installs a few Chinese texts by their keys, for a test. Each test has a thread, and with it a language, of its own.
#[doc(hidden)]
pub fn install_texts(texts: &[(&str, &str)]) {
    let mut lines: Vec<String> =
        texts.iter().map(|(key, text)| format!("{:08x}{text}\n", hash(key))).collect();
    lines.sort();
    install(format!("zh-Hans\n{}", lines.concat()));
}

/// Makes a part of a sentence that stays English, with code that would translate it.
pub fn in_english(make: impl FnOnce() -> String) -> String {
    let installed = INSTALLED.take();
    let text = make();
    INSTALLED.set(installed);
    text
}

/// The installed language, as the attribute `lang` names it.
#[must_use]
pub fn tag() -> &'static str {
    INSTALLED.get().map_or("en", |catalog| catalog.tag)
}

pub(crate) fn find(key: &str) -> Option<&'static str> {
    let (mut piece, wanted) = (INSTALLED.get()?, hash(key));
    loop {
        match piece.texts.binary_search_by_key(&wanted, |(hash, _)| *hash) {
            Ok(position) => return Some(piece.texts[position].1),
            Err(_) => piece = piece.earlier?,
        }
    }
}

/// FNV-1a.
fn hash(key: &str) -> u32 {
    key.bytes().fold(0x811c_9dc5, |hash, byte| (hash ^ u32::from(byte)).wrapping_mul(0x100_0193))
}
