//! The `plan` command: says how long a planned cluster is without a leader, and how slow a write is.

use planner::{Forecast, FormField, PlanForm, PlanReport};
use serde_json::json;

use crate::files::read_log;
use crate::platform::Platform;
use crate::terminal::{Style, Terminal, sanitize};

/// The help text.
pub(crate) fn help() -> String {
    format!(
        "\
Simulates a planned cluster: how long a write takes, how long there is no leader after a crash, what may
fail, and which settings fit (docs/plan.md). No option is required.

  raft-lab plan [OPTION…]

  --product NAME     etcd, k3s, Consul, Nomad or Vault
  --flags TEXT       its settings, as in --flags=\"--election-timeout=2500\"
  --members REGIONS  the region of each member, with commas: eastus,westus,westeurope
  --clients REGIONS  the regions with clients; by default, those of the members
  --ping FILE        instead of regions, what ping printed, or round trips in ms; `-` reads standard input
  --disk TIME        how long a write to disk usually takes: 2ms
  --disk-tail TIME   how long the slowest of a hundred takes: 10ms
  --svg FILE         save the figures as a picture
  --scenario FILE    save the crash with the median outage, for `raft-lab run` or the page
  --json             print one JSON object: headline, cluster, sections [{{title, rows, text}}], settings,
                     method, and plan, which the page takes as ?plan=

Regions: {}.

The exit status is 0, or 1 if a value is wrong or a file fails, and 2 for an invalid command.
",
        planner::regions().collect::<Vec<_>>().join(", ")
    )
}

/// The options of `plan`.
#[derive(Debug, Default, PartialEq, Eq)]
pub(crate) struct Options {
    /// It has the name of a file instead of what ping printed.
    pub(crate) form: PlanForm,
    pub(crate) json: bool,
    pub(crate) svg: Option<String>,
    pub(crate) scenario: Option<String>,
}

/// Simulates the plan, and returns whether that succeeded.
pub(crate) fn run(options: &Options, platform: &dyn Platform, terminal: &mut Terminal<'_>) -> bool {
    simulate(options, platform, terminal).inspect_err(|why| terminal.print_error(&sanitize(why))).is_ok()
}

fn simulate(options: &Options, platform: &dyn Platform, terminal: &mut Terminal<'_>) -> Result<(), String> {
    let mut form = options.form.clone();
    let name = options.form.entered(FormField::Ping);
    if !name.is_empty() {
        let text = read_log(name, platform)
            .and_then(|bytes| scenario::text_of(&bytes))
            .map_err(|why| format!("{name}: {why}"))?;
        let text = Some(text).filter(|text| !text.trim().is_empty()).ok_or(format!("{name}: it is empty"))?;
        form = form.with(FormField::Ping, text);
    }
    let mut forecast =
        Forecast::new(form.read().map_err(|(field, why)| format!("--{}: {why}", field.name()))?);
    while 0 < forecast.sharpen() {}
    let report = forecast.report().expect("all its work is done");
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
    for (file, text) in [(&options.svg, Some(report.svg())), (&options.scenario, forecast.typical_crash())] {
        if let Some(file) = file {
            let text = text.ok_or(format!("{file}: this cluster has no new leader after a crash"))?;
            platform.save(file, &text).map_err(|why| format!("{file}: can't write this file: {why}"))?;
        }
    }
    Ok(())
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
    }
    for (name, flags) in report.named_settings() {
        terminal.print(&format!("  {name}: {flags}"));
    }
    terminal.print(&format!("\n{}", terminal.paint(Style::Dim, &report.method)));
}
