//! Typing and setting the value of a dial.

use super::quantity::Value;
use crate::features::prelude::*;
use crate::features::shared::dial::Dial;

/// What is being typed for a dial, and what is wrong with the latest value.
#[derive(Default)]
pub(crate) struct Typed {
    typed: Option<(Dial, String)>,
    wrong: Option<(Dial, String)>,
}

impl Typed {
    /// The value that is being typed for this setting.
    pub(crate) fn typed(&self, dial: Dial) -> Option<&str> {
        self.typed.as_ref().filter(|(known, _)| *known == dial).map(|(_, text)| &**text)
    }

    /// What is wrong with the latest value of this setting, and what to do.
    pub(crate) fn wrong(&self, dial: Dial) -> Option<&str> {
        self.wrong.as_ref().filter(|(known, _)| *known == dial).map(|(_, why)| &**why)
    }

    /// The value of a setting, as it is or as it was typed.
    pub(crate) fn value_of(&self, dial: Dial, player: &Player) -> String {
        self.typed(dial).map_or_else(|| dial.write(dial.read(player.world()).value), str::to_owned)
    }

    pub(crate) fn type_in(&mut self, dial: Dial, text: String, player: &Player) {
        // An error stays until it is corrected.
        let was_wrong = self.wrong(dial).is_some();
        let why = if was_wrong { fault(dial, &text, player) } else { None };
        self.wrong = why.map(|why| (dial, why));
        self.typed = Some((dial, text));
    }

    /// A slider or a handle was released here.
    pub(crate) fn release(&mut self, dial: Dial, value: Option<Value>, player: &mut Player) {
        self.typed = None;
        self.set(dial, Ok(value), &dial.write(value), player);
    }

    pub(crate) fn enter(&mut self, dial: Dial, player: &mut Player) {
        let Some(text) = self.typed(dial).map(str::to_owned) else {
            return;
        };
        self.set(dial, dial.parse(&text), &text, player);
        // An invalid value stays, so that it can be corrected.
        if self.wrong.is_none() {
            self.typed = None;
        }
    }

    fn set(&mut self, dial: Dial, value: Result<Option<Value>, &str>, text: &str, player: &mut Player) {
        let shown = dial.read(player.world());
        let is_so = !shown.differs && value == Ok(shown.value);
        let done = match value.and_then(|value| dial.deeds(value, player.world())) {
            _ if is_so => Ok(()),
            Ok(deeds) => player.act_all(deeds).map_err(|refused| Unavailable::World(refused).sentence()),
            Err(expected) => Err(cannot_be(text, expected)),
        };
        self.wrong = done.err().map(|why| (dial, why));
    }
}

/// What is wrong with a value, and what to do.
fn cannot_be(text: &str, expected: &str) -> String {
    match text.trim() {
        "" => text::capital(expected),
        text => format!("“{text}” is not valid: {expected}"),
    }
}

/// What is wrong with a value, if anything.
fn fault(dial: Dial, text: &str, player: &Player) -> Option<String> {
    match dial.parse(text).and_then(|value| dial.deeds(value, player.world())) {
        Ok(deeds) => {
            let refused = deeds.iter().find_map(|deed| player.world().check(deed).err())?;
            Some(Unavailable::World(refused).sentence())
        }
        Err(expected) => Some(cannot_be(text, expected)),
    }
}
