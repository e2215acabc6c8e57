//! What the visitor has typed into an editor. All editors keep their drafts here, and `docs/storage.md` describes the stored keys.
//!
//! An editor has a *draft*, which is the latest text that the visitor wrote, and an *earlier* text, which the draft or a button has
//! replaced. A link or a lesson only *covers* the draft: the draft stays as it is until the visitor types.

use std::collections::{BTreeMap, BTreeSet};

/// The start of all storage keys of drafts.
pub const KEY: &str = "raft-playground draft ";

const EARLIER: &str = " earlier";
const ORIGIN: &str = " origin";

/// An editor whose text is kept.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Editor {
    /// The text in the Scenario tool.
    Scenario,
    /// The test for the level of *Catch the bug* that has this name.
    Test(&'static str),
    /// *Draw your own logs*.
    Logs,
    /// *Plan a cluster*.
    Plan,
}

/// Where a playground runs, as far as its drafts are concerned.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Home {
    /// What tells an embedded playground from all others. `None` on the playground's own site.
    pub embed: Option<String>,
    /// Whether the visitor has come back to a page, as with a reload, and hasn't just followed a link to it.
    pub is_return: bool,
    /// Whether the browser deletes this page's storage when it quits.
    pub is_forgotten: bool,
}

/// Why the visitor's work won't last.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Risk {
    /// The storage is full or blocked.
    NotSaved,
    /// The browser deletes the storage when it quits.
    Forgotten,
}

/// The drafts of one playground.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Drafts {
    home: Home,
    /// The texts by their storage keys.
    texts: BTreeMap<String, String>,
    /// The texts in the storage, as this tab last read or wrote them.
    stored: BTreeMap<String, String>,
    /// The editors that show something other than their draft.
    covered: BTreeSet<Editor>,
    /// For each editor, the fingerprint of the link or scenario that it was last opened with.
    origins: BTreeMap<Editor, String>,
    has_changed: bool,
    has_failed: bool,
}

impl Drafts {
    /// The drafts of a playground. `stored` has the stored texts whose keys begin with [`KEY`].
    pub fn new(home: Home, stored: BTreeMap<String, String>) -> Drafts {
        Drafts { home, texts: stored.clone(), stored, ..Drafts::default() }
    }

    /// Whether the visitor has come back to this page.
    pub fn is_return(&self) -> bool {
        self.home.is_return
    }

    /// The end of the storage keys of this playground. It is empty on the playground's own site.
    pub fn suffix(&self) -> String {
        self.home.embed.as_ref().map_or_else(String::new, |embed| format!(" in {}", fingerprint(embed)))
    }

    fn key(&self, editor: Editor) -> String {
        let name = match editor {
            Editor::Scenario => "scenario",
            Editor::Test(level) => &format!("test {level}"),
            Editor::Logs => "logs",
            Editor::Plan => "plan",
        };
        format!("{KEY}{name}{}", self.suffix())
    }

    fn get(&self, editor: Editor, part: &str) -> Option<&str> {
        self.texts.get(&(self.key(editor) + part)).map(String::as_str)
    }

    fn set(&mut self, editor: Editor, part: &str, text: Option<String>) -> Option<String> {
        self.has_changed = true;
        let key = self.key(editor) + part;
        match text {
            Some(text) => self.texts.insert(key, text),
            None => self.texts.remove(&key),
        }
    }

    /// The editor's draft, unless something covers it.
    pub fn text(&self, editor: Editor) -> Option<&str> {
        self.latest(editor).filter(|_| !self.covered.contains(&editor))
    }

    /// The editor's draft, even if something covers it.
    pub fn latest(&self, editor: Editor) -> Option<&str> {
        self.get(editor, "")
    }

    /// Notes that the editor was opened with `origin`, which is the content of a link or a scenario, or empty. That content covers the
    /// draft, unless the draft is an edited version of it.
    pub fn open(&mut self, editor: Editor, origin: &str) {
        self.covered.remove(&editor);
        self.origins.remove(&editor);
        if origin.is_empty() {
            return;
        }
        let origin = fingerprint(origin).to_string();
        if self.get(editor, ORIGIN) != Some(&origin) {
            self.cover(editor);
        }
        self.origins.insert(editor, origin);
    }

    /// Notes that the editor shows something other than its draft, such as an example.
    pub fn cover(&mut self, editor: Editor) {
        self.covered.insert(editor);
    }

    /// Shows the draft again. From now on, it counts as a version of what the editor was opened with.
    pub fn uncover(&mut self, editor: Editor) {
        self.covered.remove(&editor);
        self.set(editor, ORIGIN, self.origins.get(&editor).cloned());
    }

    /// Keeps what the visitor has typed. If that was typed over something that covered the draft, the old draft can be restored.
    pub fn write(&mut self, editor: Editor, text: &str) {
        if !self.covered.contains(&editor) {
            self.set(editor, "", Some(text.to_owned()));
        }
        self.replace(editor, Some(text));
    }

    /// Replaces or deletes the whole draft, which can then be restored.
    pub fn replace(&mut self, editor: Editor, text: Option<&str>) {
        let old = self.set(editor, "", text.map(str::to_owned));
        if old.is_some() && old.as_deref() != text {
            self.set(editor, EARLIER, old);
        }
        self.uncover(editor);
    }

    /// Whether there is a text that [`Drafts::restore`] would bring back.
    pub fn can_restore(&self, editor: Editor) -> bool {
        self.is_hidden(editor) || self.get(editor, EARLIER).is_some()
    }

    fn is_hidden(&self, editor: Editor) -> bool {
        self.covered.contains(&editor) && self.latest(editor).is_some()
    }

    /// Brings back the covered draft, or else exchanges the draft and the earlier text.
    pub fn restore(&mut self, editor: Editor) {
        if !self.is_hidden(editor) {
            let earlier = self.set(editor, EARLIER, None);
            let draft = self.set(editor, "", earlier);
            self.set(editor, EARLIER, draft);
        }
        self.uncover(editor);
    }

    /// Whether anything has changed since the previous call.
    pub fn take_change(&mut self) -> bool {
        std::mem::take(&mut self.has_changed)
    }

    /// Writes the changed texts. `write` stores a text or deletes a key, and returns false if it fails.
    pub fn save(
        &mut self,
        read: &dyn Fn(&str) -> Option<String>,
        write: &dyn Fn(&str, Option<&str>) -> bool,
    ) {
        // Another tab may have written a draft meanwhile. That draft becomes the earlier text, so that neither tab's work is lost.
        for key in self.unsaved().into_iter().filter(|key| !key.ends_with(EARLIER) && !key.ends_with(ORIGIN))
        {
            if let Some(other) = read(&key).filter(|text| Some(text) != self.stored.get(&key)) {
                self.texts.insert(key.clone() + EARLIER, other.clone());
                self.stored.insert(key, other);
            }
        }
        // In reverse order, an earlier text is safe before the draft that replaces it is written.
        for key in self.unsaved().into_iter().rev() {
            let text = self.texts.get(&key);
            self.has_failed = !write(&key, text.map(String::as_str));
            match (self.has_failed, text) {
                (true, _) => return,
                (false, Some(text)) => self.stored.insert(key, text.clone()),
                (false, None) => self.stored.remove(&key),
            };
        }
    }

    /// The keys that differ from the storage, in order.
    fn unsaved(&self) -> Vec<String> {
        let mut unsaved = Vec::new();
        for key in self.texts.keys().chain(self.stored.keys()) {
            if self.texts.get(key) != self.stored.get(key)
                && let Err(place) = unsaved.binary_search(key)
            {
                unsaved.insert(place, key.clone());
            }
        }
        unsaved
    }

    /// Records whether other work, such as a figure or a finished lesson, has reached the storage.
    pub fn note_write(&mut self, has_succeeded: bool) {
        self.has_failed = !has_succeeded || !self.unsaved().is_empty();
    }

    /// Why the visitor's work won't last, if it won't.
    pub fn risk(&self) -> Option<Risk> {
        if self.has_failed { Some(Risk::NotSaved) } else { self.home.is_forgotten.then_some(Risk::Forgotten) }
    }
}

/// A short number that tells texts apart. Stored data contains such numbers, so the formula must not change.
pub fn fingerprint(text: &str) -> u32 {
    text.bytes().fold(0, |sum, byte| sum.wrapping_mul(31).wrapping_add(byte.into()))
}
