//! Writing JSON.

use serde::Serialize;

/// Builds a serializable object with these fields, in this order. The syntax is that of a struct literal, but no struct has to be declared.
macro_rules! object {
    ($($name:ident $(: $value:expr)?),+ $(,)?) => {{
        #[allow(non_camel_case_types, reason = "the type of each field is named after it")]
        mod declared {
            #[derive(serde::Serialize)]
            pub(super) struct Object<$($name),+> {
                $(pub(super) $name: $name),+
            }
        }
        declared::Object { $($name $(: $value)?),+ }
    }};
}
pub(super) use object;

pub(super) fn json(value: impl Serialize) -> String {
    // Serializing numbers and strings cannot fail.
    serde_json::to_string(&value).unwrap_or_default()
}
