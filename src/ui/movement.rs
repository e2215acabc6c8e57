//! Elements that the browser moves by itself, so that the program works only when something happens.

use js_sys::{Array, Object, Reflect};
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;
use web_sys::{Animation, Node};
use yew::prelude::*;

/// A movement from place to place.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Movement {
    /// When it reaches each place, in milliseconds of the page's timeline.
    pub(crate) times: [f64; 4],
    /// The places, as CSS transforms.
    pub(crate) transforms: [AttrValue; 4],
}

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

fn start(Movement { times, transforms }: &Movement, element: &Animated) -> Animation {
    let [start, .., end] = *times;
    let keyframes = Object::new();
    put(&keyframes, "transform", transforms.each_ref().map(|transform| transform.as_str().into()));
    put(&keyframes, "offset", times.map(|at| ((at - start) / (end - start)).into()));
    let animation = element.animate(&keyframes, end - start);
    animation.set_start_time(Some(start));
    animation
}

fn put(keyframes: &Object, name: &str, values: [JsValue; 4]) {
    // This only fails for frozen objects.
    let _ = Reflect::set(keyframes, &name.into(), &Array::from_iter(values));
}
