//! Which keys are active, and how the help lists them.

use crate::control::{Control, written};
use crate::features::all;
use crate::features::prelude::*;
use crate::features::shared::allowed::Allowed;

/// Which keys are active at the moment.
#[derive(Clone, Copy, Debug)]
pub struct ActiveKeys {
    /// Whether a dialog is open. If so, only the keys that close the dialog are active.
    pub(in crate::features) behind_dialog: bool,
    /// Whether single-character shortcuts are active. A visitor can turn them off, because they conflict with screen readers and
    /// speech input.
    pub(in crate::features) characters: bool,
    /// Whether Page Up and Page Down are shortcuts. When no lesson is open, they scroll the page instead.
    pub(in crate::features) pages: bool,
}

impl ActiveKeys {
    /// Whether `key` is active and is the shortcut for some command, even if that command is currently unavailable.
    pub fn knows(self, key: &str) -> bool {
        let is_key = |control: &Control| control.keys.iter().any(|known| known.eq_ignore_ascii_case(key));
        self.admits(key) && with_keys().iter().any(|(_, control)| is_key(control))
    }

    pub(in crate::features) fn admits(self, key: &str) -> bool {
        let is_character = key.chars().nth(1).is_none();
        (!self.behind_dialog || ["Escape", "?"].contains(&key))
            && (self.characters || !is_character)
            && (self.pages || !key.starts_with("Page"))
    }
}

/// All commands that have a keyboard shortcut, in the order in which the help lists them.
pub(crate) fn with_keys() -> Vec<(Command, &'static Control)> {
    let all = all();
    let groups = SECTIONS.iter().flat_map(|title| all.iter().filter(move |group| group.title == *title));
    let with_key = groups.flat_map(|group| &group.commands).filter(|(_, control)| !control.keys.is_empty());
    with_key.filter_map(|(command, control)| Some((command.clone()?, *control))).collect()
}

/// A line of the help: a key or a range of keys, and what they do.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct HelpLine {
    /// The first key.
    pub first: &'static str,
    /// The last key of the range, if several consecutive keys have the same description.
    pub last: Option<&'static str>,
    /// What the keys do.
    pub text: String,
    /// The untranslated names of the actions that `text` lists.
    names: Vec<&'static str>,
}

/// The keyboard shortcuts that the help lists, grouped by section. Shortcuts that the host page has locked are left out. Each key is listed
/// only once, even if it has commands in several sections.
pub fn shortcuts(allowed: &Allowed) -> Vec<(&'static str, Vec<HelpLine>)> {
    let all = all();
    let mut sections: Vec<(&str, Vec<HelpLine>)> = Vec::new();
    for title in SECTIONS {
        sections.push((title, Vec::new()));
        let groups = all.iter().filter(|group| group.title == title);
        let controls = groups.flat_map(|group| &group.commands).map(|(_, control)| *control);
        for control in controls.filter(|control| allowed.missing(control).is_none()) {
            for (index, key) in control.keys.iter().enumerate() {
                add_line(&mut sections, written(key), index == 0, help_text(control));
            }
        }
    }
    sections.retain(|(_, lines)| !lines.is_empty());
    sections
}

/// Adds `key` to the help, with the action `name`. If the key already has a line, the action is added to that line. Otherwise, only
/// a control's first key (`is_first`) is listed, and its alternative keys are left out.
fn add_line(sections: &mut [(&str, Vec<HelpLine>)], key: &'static str, is_first: bool, name: &'static str) {
    let mut known = sections.iter_mut().flat_map(|(_, lines)| lines);
    if let Some(line) = known.find(|line| line.first == key) {
        if !line.names.iter().any(|known| known.to_ascii_lowercase().contains(&name.to_ascii_lowercase())) {
            line.text = tr!("{} or {}", line.text, lowercase_first(translated(name)));
            line.names.push(name);
        }
    } else if let Some((_, lines)) = sections.last_mut().filter(|_| is_first) {
        match lines.last_mut() {
            Some(line) if line.names == [name] => line.last = Some(key),
            _ => lines.push(HelpLine {
                first: key,
                last: None,
                text: translated(name).to_owned(),
                names: vec![name],
            }),
        }
    }
}

/// The description that the help shows next to the keyboard shortcut of `control`.
fn help_text(control: &Control) -> &'static str {
    if control.id == "close" { translatable("Close, cancel, or leave a text field") } else { control.name }
}

/// Converts the first letter to lowercase, so that the text fits in the middle of a sentence.
fn lowercase_first(text: &str) -> String {
    let mut chars = text.chars();
    chars
        .next()
        .map_or_else(String::new, |first| std::iter::once(first.to_ascii_lowercase()).chain(chars).collect())
}

/// The sections of the help, in order. If several commands share a key, the command in the earlier section takes priority.
const SECTIONS: [&str; 10] = translatable([
    "Time",
    "View",
    "Selected server",
    "Selected message",
    "Network",
    "Cluster",
    "Lessons",
    "Space–time",
    "Broken guarantees",
    "Sharing",
]);
