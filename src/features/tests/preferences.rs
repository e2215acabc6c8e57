use player::Verbosity;

use super::*;
use crate::features::tests::{page, update};
use crate::features::{Command, help};

#[test]
fn single_key_shortcuts_stay_off_on_the_next_visit() {
    let mut first = page("");
    let out = update(&mut first, Command::Help(help::Command::Shortcuts));
    let [SideEffect::SavePreferences(preferences)] = &out[..] else { panic!("{out:?}") };
    let mut next = page("");
    next.restore_preferences(preferences);
    for page in [&first, &next] {
        for key in ["3", "c", "?", " ", ":"] {
            assert_eq!(page.key(key), None, "{key}");
        }
        for key in ["ArrowRight", "Ctrl+z"] {
            assert!(page.key(key).is_some(), "{key}");
        }
    }
    let out = update(&mut next, Command::Help(help::Command::Shortcuts));
    assert_eq!(out, [SideEffect::SavePreferences(String::new())]);
    assert!(next.key("3").is_some());
}

#[test]
fn the_amount_of_announcements_is_remembered_too() {
    let out = update(&mut page(""), Command::Help(help::Command::SetVerbosity(Verbosity::Nothing)));
    let [SideEffect::SavePreferences(preferences)] = &out[..] else { panic!("{out:?}") };
    let mut next = page("");
    next.restore_preferences(preferences);
    assert_eq!(next.player.caption.verbosity, Verbosity::Nothing);
    next.restore_preferences("say something else\nand more");
    assert!(!next.screen.preferences.ignores_characters, "what is not known does no harm");
}
