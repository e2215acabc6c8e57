//! The lines that are steps of a start or a shutdown.

use super::pattern::Step;
use super::{alarm, prefix, products};

/// The words of a step, and a check of the whole line.
pub(super) type StepWording = (&'static str, Step, fn(&str) -> bool);

#[rustfmt::skip]
pub(super) const STEPS: &[StepWording] = &[
    ("Stopping ", Step::Request, is_of_systemd),
    // Nomad, and Consul as text and as JSON.
    ("Caught signal", Step::Request, has_stop_signal), ("Caught: signal", Step::Request, has_stop_signal), ("\"Caught\"", Step::Request, has_stop_signal),
    // etcd and rqlite.
    ("received signal", Step::Request, has_stop_signal), ("signal, shutting down", Step::Request, has_stop_signal),
    // TiKV.
    ("receive signal ", Step::Request, |line| line.contains("stopping server")),
    ("Vault shutdown triggered", Step::Request, |_| true),
    ("shutdown complete", Step::Completion, |line| line.contains("agent")),
    ("closed etcd server", Step::Completion, |_| true),
    ("vault is sealed", Step::Completion, |line| line.contains("core")),
    ("rqlite server stopped", Step::Completion, |_| true),
    ("Deactivated successfully", Step::CleanExit, products::is_unit), (".service: Succeeded", Step::CleanExit, products::is_unit),
    ("Stopped ", Step::CleanExit, |line| is_of_systemd(line) && products::is_unit(line)),
    ("main process exited", Step::CleanExit, |line| alarm::exit(line).is_none()),
    (" exited with code ", Step::CleanExit, |line| alarm::exit(line).is_none()),
    ("Started ", Step::Start, |line| is_of_systemd(line) && products::may_be_unit(line)),
];

pub(super) fn is_of_systemd(line: &str) -> bool {
    match prefix::program(line) {
        Some(program) => program == "systemd",
        // `journalctl -o cat` prints no prefixes.
        None => line.contains(".service"),
    }
}

/// SIGHUP only reloads the configuration.
fn has_stop_signal(line: &str) -> bool {
    line.contains("interrupt") || line.contains("terminated")
}
