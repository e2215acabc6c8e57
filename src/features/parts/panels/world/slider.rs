//! A setting with a slider and an input, or only an input.

use super::State;
use crate::features::prelude::*;
use crate::features::shared::dial::{Dial, DialValue};
use crate::features::world;
use crate::ui::{self, Dialed, InputView, Slider};

/// A slider and an input, with an id, a name, and what the setting applies to. The accessible name includes that: *loss, all
/// links*.
pub(super) fn slider(room: &Room<State>, dial: Dial, words: [&str; 3], on: &Callback<Command>) -> Html {
    let reading = dial.read(room.world());
    let tell = Callback::from(move |place| dial.write(dial.at_stop(place, reading)));
    html! {
        <Slider key={words[0]} entry={entry(room, dial, words)} at={dial.stop(reading)}
            last={dial.stops().len() - 1} {tell} on={dialed(dial, reading, on)} />
    }
}

/// Only an input.
pub(super) fn field(room: &Room<State>, dial: Dial, words: [&str; 3], on: &Callback<Command>) -> Html {
    ui::entry(&entry(room, dial, words), &dialed(dial, dial.read(room.world()), on))
}

fn entry(room: &Room<State>, dial: Dial, [id, name, of]: [&str; 3]) -> InputView {
    let varies = if dial.read(room.world()).differs { " · varies" } else { "" };
    let name = format!("{name}{varies}");
    let label = if of.is_empty() { name.clone() } else { format!("{name}, {of}") };
    let error = room.own.typed.wrong(dial).map(str::to_owned);
    InputView { id: id.to_owned(), name, label, text: room.own.typed.value_of(dial, room), error }
}

fn dialed(dial: Dial, reading: DialValue, on: &Callback<Command>) -> Callback<Dialed> {
    on.reform(move |dialed| match dialed {
        Dialed::Stop(place) => world::Command::Set(dial, dial.at_stop(place, reading)).into(),
        Dialed::Typed(text) => world::Command::Type(dial, text).into(),
        Dialed::Entered => world::Command::Enter(dial).into(),
        Dialed::Forgotten => world::Command::Forget.into(),
    })
}
