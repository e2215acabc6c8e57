//! Elements that the browser moves by itself, so that the program works only when something happens.

use js_sys::{Array, Object, Reflect};
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;
use web_sys::{Animation, Node};
use yew::prelude::*;

/// A movement from place to place: when it reaches each, in milliseconds of the page's timeline, and the place as a CSS transform.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Movement(pub(crate) Vec<(f64, AttrValue)>);

/// Moves an element.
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
    /// An element, with a method that web-sys still calls unstable.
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
