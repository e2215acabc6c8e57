//! Typing and setting the value of a dial.

use sim::{Action, Refused};

use super::quantity::Value;
use crate::features::prelude::*;
use crate::features::shared::dial::WorldSetting;

/// What is being typed for a dial, and what is wrong with the latest value.
#[derive(Default)]
pub(crate) struct Typed {
    typed: Option<(WorldSetting, String)>,
    wrong: Option<(WorldSetting, String)>,
}

impl Typed {
    /// The value that is being typed for this setting.
    pub(crate) fn typed(&self, dial: WorldSetting) -> Option<&str> {
        self.typed.as_ref().filter(|(known, _)| *known == dial).map(|(_, text)| &**text)
    }

    /// What is wrong with the latest value of this setting, and what to do.
    pub(crate) fn wrong(&self, dial: WorldSetting) -> Option<&str> {
        self.wrong.as_ref().filter(|(known, _)| *known == dial).map(|(_, why)| &**why)
    }

    /// The value of a setting, as it is or as it was typed.
    pub(crate) fn value_of(&self, dial: WorldSetting, player: &Player) -> String {
        self.typed(dial).map_or_else(|| dial.write(dial.read(player.world()).value), str::to_owned)
    }

    pub(crate) fn type_in(&mut self, dial: WorldSetting, text: String, player: &Player) {
        // An error stays until it is corrected.
        let check = |deed: &Action| player.world().check(deed).map_err(refusal);
        let checked = || deeds(dial, dial.parse(&text), &text, player)?.iter().try_for_each(check);
        self.wrong = self.wrong(dial).and_then(|_| checked().err()).map(|why| (dial, why));
        self.typed = Some((dial, text));
    }

    /// A slider or a handle was released here.
    pub(crate) fn release(&mut self, dial: WorldSetting, value: Option<Value>, player: &mut Player) {
        self.typed = None;
        self.set(dial, Ok(value), &dial.write(value), player);
    }

    pub(crate) fn enter(&mut self, dial: WorldSetting, player: &mut Player) {
        let Some(text) = self.typed(dial).map(str::to_owned) else {
            return;
        };
        self.set(dial, dial.parse(&text), &text, player);
        // An invalid value stays, so that it can be corrected.
        if self.wrong.is_none() {
            self.typed = None;
        }
    }

    fn set(&mut self, dial: WorldSetting, value: TypedValue, text: &str, player: &mut Player) {
        let shown = dial.read(player.world());
        let is_so = !shown.differs && value == Ok(shown.value);
        let done = match deeds(dial, value, text, player) {
            _ if is_so => Ok(()),
            deeds => deeds.and_then(|deeds| player.act_all(deeds).map_err(refusal)),
        };
        self.wrong = done.err().map(|why| (dial, why));
    }
}

/// A value, or what to enter instead.
type TypedValue = Result<Option<Value>, &'static str>;

/// The actions that set a value, or what is wrong with it and what to do.
fn deeds(dial: WorldSetting, value: TypedValue, text: &str, player: &Player) -> Result<Vec<Action>, String> {
    value.and_then(|value| dial.deeds(value, player.world())).map_err(|expected| match text.trim() {
        "" => text::capital(expected),
        text => format!("“{text}” is not valid: {expected}"),
    })
}

fn refusal(refused: Refused) -> String {
    Unavailable::World(refused).sentence()
}
