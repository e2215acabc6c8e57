//! Moves elements with the browser's Web Animations API, so that the wasm code has to run only when something happens.

use js_sys::{Array, Object, Reflect};
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;
use web_sys::{Animation, Node};
use yew::prelude::*;

/// The keyframes of a movement. Each has a time in milliseconds on the document timeline, and a position as a CSS transform.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Movement(pub(crate) Vec<(f64, AttrValue)>);

/// Animates the element along `movement`, and cancels the animation when the movement changes.
#[hook]
pub(super) fn use_movement(node: &NodeRef, movement: Option<&Movement>) {
    let node = node.clone();
    use_effect_with(movement.cloned(), move |movement| {
        let animation =
            movement.as_ref().zip(node.cast()).map(|(movement, element)| start(movement, &element));
        move || {
            animation.inspect(Animation::cancel);
        }
    });
}

#[wasm_bindgen]
extern "C" {
    /// An `Element` with its own binding for `animate`, which web-sys still marks as unstable.
    #[wasm_bindgen(extends = Node, js_name = Element)]
    type Animated;

    #[wasm_bindgen(method)]
    fn animate(this: &Animated, keyframes: &Object, duration_ms: f64) -> Animation;
}

fn start(Movement(places): &Movement, element: &Animated) -> Animation {
    let [start, end] = [places.first(), places.last()].map(|place| place.map_or(0.0, |(at, _)| *at));
    let keyframes = Object::new();
    put(
        &keyframes,
        "transform",
        places.iter().map(|(_, transform)| JsValue::from(transform.as_str())).collect(),
    );
    put(
        &keyframes,
        "offset",
        places.iter().map(|(at, _)| JsValue::from((at - start) / (end - start))).collect(),
    );
    let animation = element.animate(&keyframes, end - start);
    animation.set_start_time(Some(start));
    animation
}

fn put(keyframes: &Object, name: &str, values: Array) {
    // This only fails for frozen objects.
    let _ = Reflect::set(keyframes, &name.into(), &values);
}
