//! Styles with computed values.

use wasm_bindgen::JsValue;

/// The value of `~style={..}`, which sets the property. The attribute, which `style={..}` would set, is
/// blocked by a strict Content Security Policy. Without a browser, as for the prerendered picture, there
/// is no property to set.
pub(crate) fn style(declarations: String) -> JsValue {
    if cfg!(target_arch = "wasm32") { declarations.into() } else { JsValue::NULL }
}
