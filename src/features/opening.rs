//! Opening links and files.

mod cluster_logs;
mod command;
mod fields;
pub(crate) mod overlay;
pub(super) mod session;
pub(crate) mod verdict;

use ::trace::Names;
use player::Arriving;

use crate::features::prelude::*;

use cluster_logs::PartlyRead;
use fields::Unknown;

pub use command::Command;
pub(crate) use fields::fields;
pub(crate) use overlay::overlay;
pub(crate) use verdict::trace;

/// The most bytes that a log can have.
pub(crate) const MOST_BYTES: usize = Arriving::MAX_BYTES as usize;

const DIALOG: &str = "fields";

/// What the visitor opens, before the player gets it.
#[derive(Default)]
pub struct State {
    /// A log whose fields aren't known yet.
    unknown: Option<Unknown>,
    /// A large file that may be the log of a real cluster.
    cluster: Option<PartlyRead>,
    /// What the fields are called in the visitor's logs.
    names: Names,
    /// Whether a file is being dragged over the page.
    pub(crate) is_dragged: bool,
}

impl Feature for State {
    fn follow(&mut self, _: &Player, screen: &mut Screen) {
        self.unknown.take_if(|_| !screen.has_dialog(DIALOG));
    }

    fn habits(&self, _: &Player, lines: &mut Vec<String>) {
        lines.extend((!self.names.is_empty()).then(|| self.names.line()));
    }

    fn resume(&mut self, line: &str, _: &mut Player) {
        if let Some(Ok(names)) = line.starts_with('{').then(|| Names::parse(line)) {
            self.names = names;
        }
    }
}
