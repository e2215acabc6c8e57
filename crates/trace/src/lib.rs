//! Reads the log of another implementation of Raft, so that the playground can show its run.
//!
//! Each event is a line with a JSON object, as `docs/trace.md` describes. [`Reader`] takes the file in chunks and
//! returns its runs. Each one is a [`sim::Trace`]: what the servers reported, in an order in which causes come before
//! their effects.
//!
//! A log goes through these folders from top to bottom. `Draft::finish` (`runs/draft`) calls `infer` and `order` when a run
//! ends.
//!
//! | folder | step |
//! | --- | --- |
//! | `input/` | finds the files that belong to one run, and cuts them into lines |
//! | `objects/` | finds the JSON objects in the lines, also wrapped or multiline ones, and translates their field names |
//! | `events/` | reads what each object says, in our format or in that of etcd/raft |
//! | `runs/` | collects the events in a `Draft` for each run |
//! | `infer/` | works out what the log doesn't say: where runs start, which names mean one server, how entries are counted |
//! | `order/` | puts causes before their effects, and adds the sending of messages that the log lacks |
//! | `output/` | what the caller gets: a [`File`] with its runs and remarks, or a [`Problem`] |
//!
//! ```
//! let log = br#"{"server":"a","state":"leader","currentTerm":1}
//! ok
//! {"server":"b","event":"start","currentTerm":0}"#;
//! let file = trace::read(log)?;
//! assert_eq!(file.runs[0].servers, ["a", "b"]);
//! assert_eq!(file.skipped, 1);
//! # Ok::<(), trace::Problem>(())
//! ```

mod reader;
#[cfg(test)]
mod transcript;

/// Which files belong to one run, and the lines in them.
mod input {
    pub(crate) mod file_outline;
    pub(crate) mod file_sets;
    pub(crate) mod lines;
}

/// The JSON objects in the lines, with the field names of `docs/trace.md`.
mod objects {
    pub(crate) mod field_names;
    pub(crate) mod found_fields;
    pub(crate) mod json;
    pub(crate) mod multiline;
    pub(crate) mod wrapped;
}

/// What each object says, in our format or in that of etcd/raft.
mod events {
    pub(crate) mod commands;
    pub(crate) mod etcd;
    pub(crate) mod fields;
    pub(crate) mod our_format;
    pub(crate) mod recognize;
    pub(crate) mod rpc;
    pub(crate) mod surroundings;
    pub(crate) mod term_lists;
    pub(crate) mod time;
}

/// The runs to which the events belong.
mod runs {
    pub(crate) mod collect;
    pub(crate) mod draft;
    pub(crate) mod event_lines;
    pub(crate) mod groups;
    pub(crate) mod kept_lines;
    pub(crate) mod left_out;
    pub(crate) mod servers;
}

/// What a log doesn't say, once all events of a run are known.
mod infer {
    pub(crate) mod changed_addresses;
    pub(crate) mod dummy_entry;
    pub(crate) mod first_index;
    pub(crate) mod first_snapshot;
    pub(crate) mod hidden_snapshots;
    pub(crate) mod log_offsets;
    pub(crate) mod long_logs;
    pub(crate) mod relative_commits;
    pub(crate) mod run_starts;
    pub(crate) mod second_names;
    pub(crate) mod server_labels;
}

/// The order in which causes come before their effects.
mod order {
    pub(crate) mod arrange;
    pub(crate) mod election_stage;
    pub(crate) mod joined_files;
    pub(crate) mod merge;
    pub(crate) mod missing_sends;
}

/// What the caller gets.
mod output {
    pub(crate) mod file;
    pub(crate) mod problem;
    pub(crate) mod remark;
}

pub use input::file_sets::{Opened, read_files, read_files_with_pauses};
pub use objects::field_names::Names;
pub use objects::found_fields::FoundField;
pub use output::file::{File, Run, Source};
pub use output::problem::{Damage, Problem};
pub use output::remark::{Remark, Unclear};
pub use reader::{Reader, read, reread};
pub use runs::kept_lines::LineProblem;
