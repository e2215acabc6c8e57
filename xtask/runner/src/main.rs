//! Runs tests in a browser. The lock of wasm-bindgen-cli has crates that some registry mirrors lack, and without a lock, a new
//! release of any crate could need a newer Rust than ours.

fn main() -> Result<(), impl std::fmt::Debug> {
    wasm_bindgen_cli::wasm_bindgen_test_runner::run_cli_with_args(std::env::args_os())
}
