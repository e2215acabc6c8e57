//! The entry point of the wasm module that the page loads. It only installs the panic hook; JavaScript then calls the library's exports.

fn main() {
    raft_playground::platform::panic::report_panics();
}
