//! The text inputs for settings of the world: editing, validating and applying a value.

use sim::{Action, Refused};

use super::quantity::Value;
use crate::features::prelude::*;
use crate::features::shared::dial::WorldSetting;

/// The text that the visitor is typing for a setting, and the error for the most recently entered value.
#[derive(Default)]
pub(crate) struct Typed {
    typed: Option<(WorldSetting, String)>,
    wrong: Option<(WorldSetting, String)>,
}

impl Typed {
    /// The value that is being typed for this setting.
    pub(crate) fn typed(&self, setting: WorldSetting) -> Option<&str> {
        self.typed.as_ref().filter(|(known, _)| *known == setting).map(|(_, text)| &**text)
    }

    /// What is wrong with the latest value of this setting, and what to do.
    pub(crate) fn wrong(&self, setting: WorldSetting) -> Option<&str> {
        self.wrong.as_ref().filter(|(known, _)| *known == setting).map(|(_, why)| &**why)
    }

    /// The text for a setting's input: what the visitor is typing, or else the current value.
    pub(crate) fn value_of(&self, setting: WorldSetting, player: &Player) -> String {
        self.typed(setting).map_or_else(|| setting.write(setting.read(player.world()).value), str::to_owned)
    }

    /// Stores the text that is being typed for a setting.
    pub(crate) fn type_in(&mut self, setting: WorldSetting, text: String, player: &Player) {
        // Typing never makes a new error appear. If an error is already shown, it is updated on each keystroke, and disappears once the
        // text is valid.
        let check = |action: &Action| player.world().check(action).map_err(refusal);
        let checked =
            || actions_for(setting, setting.parse(&text), &text, player)?.iter().try_for_each(check);
        self.wrong = self.wrong(setting).and_then(|_| checked().err()).map(|why| (setting, why));
        self.typed = Some((setting, text));
    }

    /// Applies `value` to a setting when the visitor stops dragging a slider or a handle.
    pub(crate) fn release(&mut self, setting: WorldSetting, value: Option<Value>, player: &mut Player) {
        self.typed = None;
        self.set(setting, Ok(value), &setting.write(value), player);
    }

    /// Applies the text that was typed for a setting.
    pub(crate) fn enter(&mut self, setting: WorldSetting, player: &mut Player) {
        let Some(text) = self.typed(setting).map(str::to_owned) else {
            return;
        };
        self.set(setting, setting.parse(&text), &text, player);
        // Invalid text stays in the input, so that the visitor can correct it.
        if self.wrong.is_none() {
            self.typed = None;
        }
    }

    fn set(&mut self, setting: WorldSetting, value: TypedValue, text: &str, player: &mut Player) {
        let shown = setting.read(player.world());
        let is_unchanged = !shown.differs && value == Ok(shown.value);
        let done = match actions_for(setting, value, text, player) {
            _ if is_unchanged => Ok(()),
            actions => actions.and_then(|actions| player.act_all(actions).map_err(refusal)),
        };
        self.wrong = done.err().map(|why| (setting, why));
    }
}

/// A parsed value, or an error message that says what to enter instead.
type TypedValue = Result<Option<Value>, &'static str>;

/// The actions that set a value, or an error message that says what is wrong with the value and what to enter instead.
fn actions_for(
    setting: WorldSetting,
    value: TypedValue,
    text: &str,
    player: &Player,
) -> Result<Vec<Action>, String> {
    value.and_then(|value| setting.actions(value, player.world())).map_err(|expected| match text.trim() {
        "" => text::capitalize(expected),
        text => tr!("“{text}” is not valid: {expected}"),
    })
}

fn refusal(refused: Refused) -> String {
    Unavailable::World(refused).sentence()
}
