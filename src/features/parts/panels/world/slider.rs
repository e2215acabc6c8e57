//! Draws a setting as a slider with a text input.

use super::State;
use crate::features::prelude::*;
use crate::features::shared::dial::{SettingValue, WorldSetting};
use crate::features::world;
use crate::ui::{InputView, Slider, SliderInput};

/// Draws a slider and a text input for a setting. `labels` holds the setting's id, its name, and its scope. The label for screen readers
/// combines the name and the scope, as in *loss, all links*.
pub(super) fn slider(
    cx: &FeatureContext<State>,
    setting: WorldSetting,
    labels: [&str; 3],
    on: &Callback<Command>,
) -> Html {
    let reading = setting.read(cx.player.world());
    let format = Callback::from(move |index| setting.write(setting.at_stop(index, reading)));
    html! {
        <Slider key={labels[0]} entry={entry(cx, setting, labels)} at={setting.stop(reading)}
            last={setting.stops().len() - 1} {format} on={on_input(setting, reading, on)} />
    }
}

fn entry(cx: &FeatureContext<State>, setting: WorldSetting, [id, name, of]: [&str; 3]) -> InputView {
    let name =
        if setting.read(cx.player.world()).differs { tr!("{name} · varies") } else { name.to_owned() };
    let label = if of.is_empty() { name.clone() } else { tr!("{name}, {of}") };
    let error = cx.state.typed.wrong(setting).map(str::to_owned);
    InputView { id: id.to_owned(), name, label, text: cx.state.typed.value_of(setting, cx.player), error }
}

fn on_input(setting: WorldSetting, reading: SettingValue, on: &Callback<Command>) -> Callback<SliderInput> {
    on.reform(move |input| match input {
        SliderInput::Stop(index) => world::Command::Set(setting, setting.at_stop(index, reading)).into(),
        SliderInput::Typed(text) => world::Command::Type(setting, text).into(),
        SliderInput::Entered => world::Command::Enter(setting).into(),
        SliderInput::Discarded => world::Command::Forget.into(),
    })
}
