//! A setting with a slider and an input, or only an input.

use super::State;
use crate::features::prelude::*;
use crate::features::shared::dial::{SettingValue, WorldSetting};
use crate::features::world;
use crate::ui::{self, InputView, Slider, SliderInput};

/// A slider and an input, with an id, a name, and what the setting applies to. The accessible name includes that: *loss, all
/// links*.
pub(super) fn slider(
    cx: &FeatureContext<State>,
    dial: WorldSetting,
    words: [&str; 3],
    on: &Callback<Command>,
) -> Html {
    let reading = dial.read(cx.player.world());
    let tell = Callback::from(move |place| dial.write(dial.at_stop(place, reading)));
    html! {
        <Slider key={words[0]} entry={entry(cx, dial, words)} at={dial.stop(reading)}
            last={dial.stops().len() - 1} {tell} on={dialed(dial, reading, on)} />
    }
}

/// Only an input.
pub(super) fn field(
    cx: &FeatureContext<State>,
    dial: WorldSetting,
    words: [&str; 3],
    on: &Callback<Command>,
) -> Html {
    ui::entry(&entry(cx, dial, words), &dialed(dial, dial.read(cx.player.world()), on))
}

fn entry(cx: &FeatureContext<State>, dial: WorldSetting, [id, name, of]: [&str; 3]) -> InputView {
    let varies = if dial.read(cx.player.world()).differs { " · varies" } else { "" };
    let name = format!("{name}{varies}");
    let label = if of.is_empty() { name.clone() } else { format!("{name}, {of}") };
    let error = cx.state.typed.wrong(dial).map(str::to_owned);
    InputView { id: id.to_owned(), name, label, text: cx.state.typed.value_of(dial, cx.player), error }
}

fn dialed(dial: WorldSetting, reading: SettingValue, on: &Callback<Command>) -> Callback<SliderInput> {
    on.reform(move |dialed| match dialed {
        SliderInput::Stop(place) => world::Command::Set(dial, dial.at_stop(place, reading)).into(),
        SliderInput::Typed(text) => world::Command::Type(dial, text).into(),
        SliderInput::Entered => world::Command::Enter(dial).into(),
        SliderInput::Forgotten => world::Command::Forget.into(),
    })
}
