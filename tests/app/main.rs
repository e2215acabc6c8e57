//! The tests that need the page's crate, or concern the whole repository. `tests/native.rs` has those that need no Yew.
//!
//! | modules | what they test |
//! | --- | --- |
//! | `web` | the page in a browser, with `wasm-pack test` |
//! | `determinism` | a seed gives the same run natively and in wasm |
//! | `released` | what users made with released versions |
//! | `readers` | damaged tables, workbooks, links, logs and flags cause no panic |
//! | `reference`, `declarations` | generated tables and the TypeScript declarations match the code |
//! | `imports`, `architecture` | modules depend on each other in one direction, and features not at all |

mod determinism;
#[cfg(target_arch = "wasm32")]
mod web;

#[cfg(not(target_arch = "wasm32"))]
mod architecture;
#[cfg(not(target_arch = "wasm32"))]
mod declarations;
#[cfg(not(target_arch = "wasm32"))]
mod imports;
#[cfg(not(target_arch = "wasm32"))]
mod readers;
#[cfg(not(target_arch = "wasm32"))]
mod reference;
#[cfg(not(target_arch = "wasm32"))]
mod released;
#[cfg(not(target_arch = "wasm32"))]
mod source;

#[cfg(target_arch = "wasm32")]
wasm_bindgen_test::wasm_bindgen_test_configure!(run_in_browser);
