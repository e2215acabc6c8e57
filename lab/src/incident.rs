//! The `incident` command: says from the ordinary logs of a cluster when it had no leader, and why.

use clap::Args;
use incident::{Citation, ClusterLogs, Complaint, EpisodeKind, Incident, Insight, Naming, RaftGroup};
use serde::Serialize;

use crate::files::{Content, read_content};
use crate::platform::Platform;
use crate::terminal::{Style, Terminal, sanitize};

/// The end of the help text.
const AFTER_HELP: &str = "\
It reads the ordinary logs of etcd, Consul, Nomad, Vault, rqlite or TiKV, and says when the cluster had no
leader, and why. Of any other log, it ranks and quotes the errors (docs/incident.md):
  raft-lab incident etcd-*.log

With --json, the object has:
  system, headline, notes [text], regions? [number], servers [{name, id?, has_log}]
  unchecked [text], those notes that say what was skipped, cut off or missing
  findings  [{kind, from, to, headline, detail, advice, causes [name], lines}]
  episodes  [{kind, server?, other?, term?, from, to, perhaps_to, text, lines}]
  quotes    [{text, file?, line?, count, is_key}], ranked; is_key if it is right below the headline
  errors    [{level, message, count, servers [name], first?, lines}], those that we can't explain
lines are [{file, line}]. Times are in RFC 3339, without the year or the zone if the
logs have none, and empty if the lines have no times.

The exit status is 0 if the logs were read, whatever they show, 1 if they can't be read or have no
text, and 2 for an invalid command.";

/// The screen that the answer fits on.
const ROWS: usize = 24;
const COLUMNS: usize = 100;
/// The number of findings on that screen, which are the most serious ones.
const FINDINGS: usize = 4;
/// A longer quote loses its middle there.
const QUOTE_CHARS: usize = 5 * COLUMNS;

/// The options of `incident`.
#[derive(Args, Debug, PartialEq, Eq)]
#[command(after_help = AFTER_HELP)]
pub(crate) struct Options {
    /// The log of one or more servers, which may be a tar or zip archive, or compressed with gzip; `-` reads standard input.
    #[arg(value_name = "FILE", required = true)]
    pub(crate) files: Vec<String>,
    /// Print one JSON object.
    #[arg(long)]
    pub(crate) json: bool,
    /// Print all findings, errors and notes, and not only what fits on a screen.
    #[arg(long)]
    pub(crate) all: bool,
    /// Save the picture of the most serious finding.
    #[arg(long, value_name = "FILE")]
    pub(crate) svg: Option<String>,
    /// Call the servers server-1, server-2 and so on, and quote no lines.
    #[arg(long)]
    pub(crate) invent_names: bool,
    /// The region of TiKV (default: the one with the most elections).
    #[arg(long, value_name = "N")]
    pub(crate) region: Option<u64>,
}

#[derive(Serialize)]
struct IncidentJson<'a> {
    system: &'a str,
    headline: &'a str,
    unchecked: &'a [String],
    quotes: Vec<CitationJson<'a>>,
    notes: &'a [String],
    #[serde(skip_serializing_if = "Vec::is_empty")]
    regions: Vec<u64>,
    servers: Vec<MemberJson<'a>>,
    findings: Vec<FindingJson<'a>>,
    episodes: Vec<EpisodeJson<'a>>,
    errors: Vec<ComplaintJson<'a>>,
}

#[derive(Serialize)]
struct CitationJson<'a> {
    text: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    file: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    line: Option<u64>,
    count: usize,
    is_key: bool,
}

#[derive(Serialize)]
struct ComplaintJson<'a> {
    level: &'static str,
    message: &'a str,
    count: usize,
    servers: Vec<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    first: Option<String>,
    lines: Vec<QuoteJson<'a>>,
}

#[derive(Serialize)]
struct MemberJson<'a> {
    name: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    id: Option<&'a str>,
    has_log: bool,
}

#[derive(Serialize)]
struct FindingJson<'a> {
    kind: &'static str,
    from: String,
    to: String,
    headline: &'a str,
    detail: &'a str,
    advice: &'a str,
    causes: Vec<&'a str>,
    lines: Vec<QuoteJson<'a>>,
}

#[derive(Serialize)]
struct EpisodeJson<'a> {
    kind: &'static str,
    #[serde(skip_serializing_if = "Option::is_none")]
    server: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    other: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    term: Option<u64>,
    from: String,
    to: String,
    perhaps_to: String,
    text: &'a str,
    lines: Vec<QuoteJson<'a>>,
}

#[derive(Serialize)]
struct QuoteJson<'a> {
    file: &'a str,
    line: u64,
}

/// Reads the files, and returns whether that succeeded.
pub(crate) fn run(options: &Options, platform: &dyn Platform, terminal: &mut Terminal<'_>) -> bool {
    let mut logs = ClusterLogs::default();
    let mut is_success = true;
    let mut fail = |terminal: &mut Terminal<'_>, what: &str, why: &str| {
        is_success = false;
        terminal.print_error(&sanitize(&format!("{what}: {why}")));
    };
    for name in &options.files {
        match read_content(name, platform) {
            Ok(Content { bytes, is_cut_off }) => {
                logs.add(name, &bytes);
                if is_cut_off {
                    logs.note_unread(name, "this gzip file is cut off");
                }
            }
            Err(why) => {
                logs.note_unread(name, &why);
                fail(terminal, name, &why);
            }
        }
    }
    let groups = logs.groups();
    match choose_group(&logs, &groups, options.region) {
        Ok(group) => {
            let incident =
                logs.incident(group, if options.invent_names { Naming::Invented } else { Naming::Own });
            let quoted = (!options.invent_names).then_some(&logs);
            if options.json {
                let json = json(&incident, &groups, quoted);
                terminal.print(&serde_json::to_string(&json).expect("it has only text and numbers"));
            } else {
                print_text(&text(&incident, &groups, quoted, options.all), options.all, terminal);
            }
            let worst = incident.worst();
            if let Some(file) = &options.svg
                && let Err(why) = platform.save(file, &incident.svg(worst, incident.window(Some(worst))))
            {
                fail(terminal, file, &format!("can't write this file: {why}"));
            }
        }
        // The files that can't be read were named already.
        Err(_) if logs.size().0 == 0 && logs.advice().is_none() => {}
        Err(why) => fail(terminal, &options.files.join(", "), &why),
    }
    is_success
}

fn choose_group(logs: &ClusterLogs, groups: &[RaftGroup], region: Option<u64>) -> Result<RaftGroup, String> {
    let first = logs.group().ok_or(logs.advice().unwrap_or("it is empty, or no text"))?;
    let Some(region) = region else { return Ok(first) };
    let found = groups.iter().copied().find(|group| group.region == Some(region));
    found.ok_or_else(|| {
        format!(
            "no line is of region {region}. The logs have {}",
            if groups.is_empty() { "none".to_owned() } else { list_groups(groups) }
        )
    })
}

fn list_groups(groups: &[RaftGroup]) -> String {
    let names: Vec<String> = groups.iter().take(5).map(RaftGroup::to_string).collect();
    let more = groups.len() - names.len();
    names.join("; ") + &if 0 < more { format!("; and {more} more") } else { String::new() }
}

/// A line of the answer, and its style.
type Line = (String, Option<Style>);

/// The answer, with what matters most first.
fn text(incident: &Incident, groups: &[RaftGroup], logs: Option<&ClusterLogs>, is_all: bool) -> Vec<Line> {
    let worst = &incident.insights[incident.worst()];
    let [key_lines, errors] = incident.citations(incident.worst(), logs);
    let (plain, dim) = (|text: &str| (text.to_owned(), None), |text: String| (text, Some(Style::Dim)));
    let quote = |Citation { text, note, .. }: &Citation<'_>| {
        let [head, tail] = [QUOTE_CHARS / 2, text.len().saturating_sub(QUOTE_CHARS / 2)]
            .map(|at| text.floor_char_boundary(at));
        let text = if is_all || tail <= head {
            (*text).to_owned()
        } else {
            format!("{} … {}", &text[..head], &text[tail..])
        };
        plain(&format!("  > {text}  ({note})"))
    };
    let caveat = worst.caveat().unwrap_or_default();
    let mut lines = vec![(worst.headline.clone(), Some(Style::Title)), plain(&caveat), plain(&worst.advice)];
    lines.extend(key_lines.iter().map(quote));
    lines.extend([
        plain(&worst.detail),
        dim(format!("{}, {}", incident.system, incident.clock.span(worst.from, worst.to))),
    ]);
    lines.retain(|(text, _)| !text.is_empty());
    let mut section = |rows: Vec<Line>| lines.extend(rows.first().map(|_| plain("")).into_iter().chain(rows));

    let findings = incident.most_serious(if is_all { usize::MAX } else { FINDINGS });
    let rest = incident.insights.len() - findings.len();
    let row =
        |insight: &Insight| plain(&format!("  {}  {}", incident.moment(insight.from), insight.headline));
    let rows = findings.iter().map(|index| row(&incident.insights[*index]));
    let more = (0 < rest).then(|| dim(format!("  --all prints {rest} more.")));
    // A single row would only repeat the headline.
    section(rows.filter(|_| 1 < findings.len()).chain(more).collect());
    let has_regions = groups.iter().filter(|group| group.region.is_some()).count() > 1;
    let hint = has_regions.then(|| "Choose another region with --region.".to_owned());
    section(hint.into_iter().chain(incident.other_notes().cloned()).map(dim).collect());
    let title = errors.first().map(|_| plain(&format!("{}:", Complaint::TITLE)));
    section(title.into_iter().chain(errors.iter().map(quote)).collect());
    lines
}

fn print_text(lines: &[Line], is_all: bool, terminal: &mut Terminal<'_>) {
    let heights = lines.iter().map(|(text, _)| text.chars().count().div_ceil(COLUMNS).max(1));
    let ends: Vec<usize> =
        heights.scan(0, |sum, height| Some(*sum + height).inspect(|end| *sum = *end)).collect();
    let mut shown = lines;
    if !is_all && ends.last() > Some(&ROWS) {
        // The headline is never shown without the line after it, which says what wasn't checked.
        shown = &lines[..ends.partition_point(|end| *end < ROWS).max(2)];
        // Neither a gap nor a heading ends the answer.
        while let [rest @ .., (last, _)] = shown
            && (last.is_empty() || last.ends_with(':'))
        {
            shown = rest;
        }
    }
    let more = (shown.len() < lines.len()).then(|| ("--all prints the rest.".to_owned(), Some(Style::Dim)));
    for (text, style) in shown.iter().chain(&more) {
        let text = sanitize(text);
        terminal.print(&style.map_or(text.clone(), |style| terminal.paint(style, &text)));
    }
}

fn json<'a>(incident: &'a Incident, groups: &[RaftGroup], logs: Option<&'a ClusterLogs>) -> IncidentJson<'a> {
    let (name, time) = (|server: usize| &*incident.members[server].name, |at| incident.clock.standard(at));
    let lines = |lines: &[usize]| {
        let quotes = lines.iter().filter_map(|line| logs?.quote(*line));
        quotes.map(|quote| QuoteJson { file: quote.file, line: quote.number }).collect()
    };
    let findings = incident.insights.iter().map(|insight| FindingJson {
        kind: insight.kind.name(),
        from: time(insight.from),
        to: time(insight.to),
        headline: &insight.headline,
        detail: &insight.detail,
        advice: &insight.advice,
        causes: insight.causes.iter().copied().map(name).collect(),
        lines: lines(&insight.lines),
    });
    let episodes = incident.episodes.iter().map(|episode| EpisodeJson {
        kind: episode.kind.name(),
        server: episode.server.map(name),
        other: if let EpisodeKind::NoContact(other) = episode.kind { Some(name(other)) } else { None },
        term: if let EpisodeKind::Leads(term) | EpisodeKind::HadLed(term) = episode.kind {
            term
        } else {
            None
        },
        from: time(episode.from),
        to: time(episode.to),
        perhaps_to: time(episode.perhaps_to),
        text: &episode.text,
        lines: lines(&episode.lines),
    });
    let servers = incident.members.iter().map(|member| MemberJson {
        name: &member.name,
        id: member.id.as_deref(),
        has_log: member.has_log,
    });
    let errors = incident.complaints.iter().map(|complaint| ComplaintJson {
        level: complaint.severity.name(),
        message: &complaint.message,
        count: complaint.count,
        servers: complaint.servers.iter().copied().map(name).collect(),
        first: complaint.first.map(time),
        lines: lines(&complaint.lines),
    });
    let cited = incident.citations(incident.worst(), logs).into_iter().zip([true, false]);
    let quotes = cited.flat_map(|(citations, is_key)| {
        citations.into_iter().map(move |Citation { text, quote, complaint, .. }| CitationJson {
            text,
            file: quote.map(|quote| quote.file),
            line: quote.map(|quote| quote.number),
            count: complaint.map_or(1, |complaint| complaint.count),
            is_key,
        })
    });
    IncidentJson {
        quotes: quotes.collect(),
        system: &incident.system,
        headline: incident.headline(),
        unchecked: incident.insights[incident.worst()].omissions(),
        notes: &incident.notes,
        regions: groups.iter().filter_map(|group| group.region).collect(),
        servers: servers.collect(),
        findings: findings.collect(),
        episodes: episodes.collect(),
        errors: errors.collect(),
    }
}
