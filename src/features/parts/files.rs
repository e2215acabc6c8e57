//! Opens files: sessions, scenarios, saved progress, logs from a real cluster, and logs from another Raft implementation.

mod cluster_logs;
mod command;
mod fields;
pub(in crate::features) mod kinds;
mod progress;
mod reading;
mod survey;

use ::trace::Names;

use crate::features::prelude::*;
use crate::features::shared::job::Job;

use cluster_logs::PartlyRead;
use fields::{Parsed, UnmappedLog};
use survey::Survey;

pub use command::Command;
pub(crate) use progress::transfer;

const DIALOG: &str = "fields";

/// The state of files that the visitor is opening and that haven't been passed to the player yet.
#[derive(Default)]
pub struct State {
    /// A log whose fields the visitor has yet to map to known names.
    unmapped: Option<UnmappedLog>,
    /// A large file that is still being read in chunks, and that may turn out to be the log of a real cluster.
    cluster: Option<PartlyRead>,
    /// Whole files whose kind isn't known yet.
    survey: Option<Job<Survey>>,
    /// Whole files that are being parsed as traces.
    parsing: Option<Job<Parsed>>,
    /// The nonstandard field names in the visitor's log files, each mapped to the standard name that it stands for.
    names: Names,
}

impl State {
    fn stop_reading(&mut self) {
        (self.cluster, self.survey, self.parsing) = (None, None, None);
    }
}

impl Feature for State {
    fn tick(&mut self, _: u64, player: &mut Player, screen: &mut Screen) {
        self.continue_parsing(player, screen);
        self.continue_survey(player, screen);
    }

    fn is_busy(&self) -> bool {
        self.survey.is_some() || self.parsing.is_some()
    }

    fn view(&self, cx: &ViewContext, on: &Callback<crate::features::Command>) -> Html {
        fields::fields(&cx.for_feature(), on)
    }

    fn sync(&mut self, player: &mut Player, screen: &mut Screen) {
        self.unmapped.take_if(|_| !screen.has_dialog(DIALOG));
        let of_job = self.survey.as_ref().map(Job::percent).or(self.parsing.as_ref().map(Job::percent));
        player.report_cluster_log(self.percent_of_cluster().or(of_job));
    }

    fn preferences(&self, _: &Player, _: &Screen, lines: &mut Vec<String>) {
        lines.extend((!self.names.is_empty()).then(|| self.names.line()));
    }

    fn restore_preference(&mut self, line: &str, _: &mut Player, _: &mut Screen) -> bool {
        let Some(Ok(names)) = line.starts_with('{').then(|| Names::parse(line)) else { return false };
        self.names = names;
        true
    }
}
