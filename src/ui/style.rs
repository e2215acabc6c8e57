//! Styles with computed values.

use wasm_bindgen::JsValue;

/// The value for `~style={..}`, which sets the element's `style` property. Plain `style={..}` would set the attribute, which a strict
/// Content Security Policy blocks. Without a browser, as during prerendering, there is no property to set, so this returns null.
pub(crate) fn style(declarations: String) -> JsValue {
    if cfg!(target_arch = "wasm32") { declarations.into() } else { JsValue::NULL }
}
