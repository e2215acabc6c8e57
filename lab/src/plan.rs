//! The `plan` command: says how long a planned cluster is without a leader, and how slow a write is.

use clap::Args;
use planner::{Forecast, FormField, PlanForm, PlanReport, ReportTopic};
use serde_json::json;

use crate::files::{read_log, text_of_any_length};
use crate::platform::Platform;
use crate::terminal::{Style, Terminal, sanitize};

/// The end of the help text, with the regions.
fn after_help() -> String {
    format!(
        "\
It says how long a write takes, how long there is no leader after a crash, what may fail, and which
settings fit (docs/plan.md). No option is required.

With --json, the object has headline, cluster, sections [{{title, rows, text}}], settings, method, and plan,
which the page takes as ?plan=

Regions: {}.
These are Azure's. A city, or a region of another cloud, is taken as the nearest. For sites with
other names and no --ping, it only says what may fail.

The exit status is 0, or 1 if a value is wrong or a file fails, and 2 for an invalid command.",
        planner::regions().collect::<Vec<_>>().join(", ")
    )
}

/// The options of `plan`. The planner checks the values, so a wrong one has the exit status 1.
#[derive(Args, Debug, PartialEq, Eq)]
#[command(after_help = after_help())]
pub(crate) struct Options {
    /// The product: etcd, k3s, Consul, Nomad or Vault.
    #[arg(long, value_name = "NAME")]
    product: Option<String>,
    /// The product's settings, as in --flags="--election-timeout=2500".
    #[arg(long, value_name = "TEXT")]
    flags: Option<String>,
    /// The region, city or site of each member, with commas: eastus,us-west-2,Frankfurt. Or their number.
    #[arg(long, value_name = "REGIONS")]
    members: Option<String>,
    /// The regions or sites with clients (default: those of the members).
    #[arg(long, value_name = "REGIONS")]
    clients: Option<String>,
    /// What ping printed, or round trips in ms: plain, as `oslo-rome 40`, as CSV or as a matrix; `-` reads standard input.
    #[arg(long, value_name = "FILE")]
    ping: Option<String>,
    /// How long a write to disk usually takes: 2ms.
    #[arg(long, value_name = "TIME")]
    disk: Option<String>,
    /// How long the slowest of a hundred writes takes: 10ms.
    #[arg(long, value_name = "TIME")]
    disk_tail: Option<String>,
    /// Save the figures as a picture.
    #[arg(long, value_name = "FILE")]
    svg: Option<String>,
    /// Save the crash with the median outage, for `raft-lab run` or the page.
    #[arg(long, value_name = "FILE")]
    scenario: Option<String>,
    /// Print one JSON object.
    #[arg(long)]
    json: bool,
}

impl Options {
    /// The planner's form. Its ping field has the name of the file, not its content.
    pub(crate) fn form(&self) -> PlanForm {
        FormField::ALL.into_iter().fold(PlanForm::default(), |form, field| {
            let value = match field {
                FormField::Product => &self.product,
                FormField::Members => &self.members,
                FormField::Clients => &self.clients,
                FormField::Ping => &self.ping,
                FormField::Disk => &self.disk,
                FormField::DiskTail => &self.disk_tail,
                FormField::Flags => &self.flags,
            };
            form.with(field, value.as_deref().unwrap_or_default())
        })
    }
}

/// Simulates the plan, and returns whether that succeeded.
pub(crate) fn run(options: &Options, platform: &dyn Platform, terminal: &mut Terminal<'_>) -> bool {
    simulate(options, platform, terminal).inspect_err(|why| terminal.print_error(&sanitize(why))).is_ok()
}

fn simulate(options: &Options, platform: &dyn Platform, terminal: &mut Terminal<'_>) -> Result<(), String> {
    let mut form = options.form();
    let name = options.ping.as_deref().unwrap_or_default();
    if !name.is_empty() {
        let text = read_log(name, platform)
            .and_then(|bytes| text_of_any_length(&bytes))
            .map_err(|why| format!("{name}: {why}"))?;
        let text = Some(text).filter(|text| !text.trim().is_empty()).ok_or(format!("{name}: it is empty"))?;
        form = form.with(FormField::Ping, text);
    }
    let (report, crash, outcome) = match form.read() {
        Ok(blueprint) => {
            let mut forecast = Forecast::new(blueprint);
            while 0 < forecast.sharpen() {}
            let crash = forecast.typical_crash().ok_or("this cluster has no new leader after a crash");
            (forecast.report_of(&form).expect("all its work is done"), crash, Ok(()))
        }
        Err((field, why)) => {
            let error = format!("--{}: {why}", field.name());
            let Some(report) = form.majority_report() else { return Err(error) };
            // A script that names regions or gives pings expects times, so a mistake must still fail.
            let outcome =
                if field == FormField::Members && form.has_only_own_sites() { Ok(()) } else { Err(error) };
            (report, Err("a crash needs the round trips between the sites: add --ping"), outcome)
        }
    };
    if options.json {
        let PlanReport { headline, cluster, sections, settings, method } = &report;
        let sections: Vec<_> = sections
            .iter()
            .map(|section| json!({ "title": section.title, "rows": section.rows, "text": section.text }))
            .collect();
        let json = json!({ "headline": headline, "cluster": cluster, "sections": sections, "settings": settings, "method": method, "plan": form.line() });
        terminal.print(&json.to_string());
    } else {
        print_text(&report, terminal);
    }
    for (file, text) in [(&options.svg, Ok(report.svg())), (&options.scenario, crash)] {
        if let Some(file) = file {
            let text = text.map_err(|why| format!("{file}: {why}"))?;
            platform.save(file, &text).map_err(|why| format!("{file}: can't write this file: {why}"))?;
        }
    }
    outcome
}

fn print_text(report: &PlanReport, terminal: &mut Terminal<'_>) {
    terminal.print(&terminal.paint(Style::Title, &report.headline));
    terminal.print(&report.cluster);
    for section in &report.sections {
        terminal.print(&format!("\n{}", terminal.paint(Style::Title, &section.title)));
        let width =
            |column: usize| section.rows.iter().map(|row| row[column].chars().count()).max().unwrap_or(0);
        for row in &section.rows {
            let cells = row.iter().enumerate().map(|(column, cell)| format!("  {cell:0$}", width(column)));
            terminal.print(cells.collect::<String>().trim_end());
        }
        terminal.print(&format!("  {}", section.text));
        for (name, flags) in report.named_settings().filter(|_| section.topic == ReportTopic::Settings) {
            terminal.print(&format!("  {name}: {flags}"));
        }
    }
    terminal.print(&format!("\n{}", terminal.paint(Style::Dim, &report.method)));
}
