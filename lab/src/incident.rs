//! The `incident` command: says from the ordinary logs of a cluster when it had no leader, and why.

use incident::{ClusterLogs, EpisodeKind, Incident, Naming, RaftGroup};
use serde::Serialize;

use crate::files::content;
use crate::machine::Machine;
use crate::screen::{Terminal, Tone, harmless};

/// The help text.
pub(crate) const HELP: &str = "\
Reads the ordinary logs of etcd, Consul, Nomad, Vault, rqlite or TiKV, and says when the cluster had no
leader, and why (docs/incident.md).

  raft-lab incident [--json] [--svg FILE] [--invent-names] [--region N] FILE…

  FILE            the log of one or more servers, which may be a tar archive or compressed with gzip;
                  `-` reads standard input
  --svg FILE      save the picture of the most serious finding
  --invent-names  call the servers server-1, server-2 and so on, and quote no lines
  --region N      the region of TiKV; by default, the one with the most elections
  --json          print one JSON object:
                    system, headline, notes [text], regions? [number], servers [{name, id?, has_log}]
                    findings  [{kind, from, to, headline, detail, advice, causes [name], lines}]
                    episodes  [{kind, server?, other?, term?, from, to, perhaps_to, text, lines}]
                  lines are [{file, line}]. Times are in RFC 3339, without the year or the zone if the
                  logs have none.

The exit status is 0 if the logs were read, whatever they show, 1 if they can't be read or have no
line of Raft, and 2 for an invalid command.
";

/// The table has the most serious findings, at most this many.
const ROWS: usize = 20;

/// The options of `incident`.
#[derive(Debug, Default, PartialEq, Eq)]
pub(crate) struct Options {
    /// The logs. `-` is standard input.
    pub(crate) files: Vec<String>,
    pub(crate) json: bool,
    /// Where to save the picture.
    pub(crate) svg: Option<String>,
    pub(crate) invents_names: bool,
    pub(crate) region: Option<u64>,
}

#[derive(Serialize)]
struct IncidentJson<'a> {
    system: &'a str,
    headline: &'a str,
    notes: &'a [String],
    #[serde(skip_serializing_if = "Vec::is_empty")]
    regions: Vec<u64>,
    servers: Vec<MemberJson<'a>>,
    findings: Vec<InsightJson<'a>>,
    episodes: Vec<EpisodeJson<'a>>,
}

#[derive(Serialize)]
struct MemberJson<'a> {
    name: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    id: Option<&'a str>,
    has_log: bool,
}

#[derive(Serialize)]
struct InsightJson<'a> {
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
pub(crate) fn incident(options: &Options, machine: &dyn Machine, screen: &mut Terminal<'_>) -> bool {
    let mut logs = ClusterLogs::default();
    let mut all_is_well = true;
    let mut fail = |screen: &mut Terminal<'_>, what: &str, why: &str| {
        all_is_well = false;
        screen.complain(&harmless(&format!("{what}: {why}")));
    };
    for name in &options.files {
        match content(name, machine) {
            Ok(bytes) => logs.add(name, &bytes),
            Err(why) => fail(screen, name, &why),
        }
    }
    let groups = logs.groups();
    match chosen(&logs, &groups, options.region) {
        Ok(group) => {
            let incident =
                logs.incident(group, if options.invents_names { Naming::Invented } else { Naming::Own });
            if options.json {
                let json = json(&incident, &groups, (!options.invents_names).then_some(&logs));
                screen.say(&serde_json::to_string(&json).expect("it has only text and numbers"));
            } else {
                print(&incident, &groups, screen);
            }
            let worst = incident.worst();
            if let Some(file) = &options.svg
                && let Err(why) = machine.save(file, &incident.svg(worst, incident.window(Some(worst))))
            {
                fail(screen, file, &format!("can't write this file: {why}"));
            }
        }
        // The files that can't be read were named already.
        Err(_) if logs.size().0 == 0 => {}
        Err(why) => fail(screen, &options.files.join(", "), &why),
    }
    all_is_well
}

fn chosen(logs: &ClusterLogs, groups: &[RaftGroup], region: Option<u64>) -> Result<RaftGroup, String> {
    let unknown =
        "no line is of etcd, hashicorp/raft or TiKV. For the log of your own Raft, use the command `trace`";
    let first = *groups.first().ok_or(logs.advice().unwrap_or(unknown))?;
    let Some(region) = region else { return Ok(first) };
    let found = groups.iter().copied().find(|group| group.region == Some(region));
    found.ok_or_else(|| format!("no line is of region {region}. The logs have {}", listed(groups)))
}

fn listed(groups: &[RaftGroup]) -> String {
    let names: Vec<String> = groups.iter().take(5).map(RaftGroup::to_string).collect();
    let more = groups.len() - names.len();
    names.join("; ") + &if 0 < more { format!("; and {more} more") } else { String::new() }
}

fn print(incident: &Incident, groups: &[RaftGroup], screen: &mut Terminal<'_>) {
    let (worst, clock) = (&incident.insights[incident.worst()], incident.clock);
    screen.say(&screen.paint(Tone::Title, harmless(&worst.headline)));
    screen.say(
        &screen.paint(Tone::Quiet, format!("{}, {}", incident.system, clock.span(worst.from, worst.to))),
    );
    [&worst.detail, &worst.advice]
        .into_iter()
        .filter(|text| !text.is_empty())
        .for_each(|text| screen.say(&harmless(text)));

    // The other leaders are in the findings.
    let first = incident
        .episodes
        .iter()
        .find(|episode| matches!(episode.kind, EpisodeKind::Leads(_) | EpisodeKind::HadLed(_)));
    let mut rows: Vec<(i64, &str)> = first.map(|first| (first.from, &*first.text)).into_iter().collect();
    rows.extend(
        incident
            .most_serious(ROWS)
            .into_iter()
            .map(|place| (incident.insights[place].from, &*incident.insights[place].headline)),
    );
    rows.sort_by_key(|(at, _)| *at);
    screen.say("");
    for (at, text) in rows {
        screen.say(&format!("  {}  {}", screen.paint(Tone::Quiet, incident.moment(at)), harmless(text)));
    }
    let more = (ROWS < incident.insights.len())
        .then(|| format!("{} smaller findings are only in --json.", incident.insights.len() - ROWS));
    let others = (1 < groups.len())
        .then(|| format!("The logs also have {}. Choose a region with --region.", listed(&groups[1..])));
    let notes: Vec<String> = more.into_iter().chain(others).chain(incident.notes.iter().cloned()).collect();
    if !notes.is_empty() {
        screen.say("");
        notes.iter().for_each(|note| screen.say(&screen.paint(Tone::Quiet, harmless(note))));
    }
}

fn json<'a>(incident: &'a Incident, groups: &[RaftGroup], logs: Option<&'a ClusterLogs>) -> IncidentJson<'a> {
    let (name, time) = (|server: usize| &*incident.members[server].name, |at| incident.clock.standard(at));
    let lines = |lines: &[usize]| {
        let quotes = lines.iter().filter_map(|line| logs?.quote(*line));
        quotes.map(|quote| QuoteJson { file: quote.file, line: quote.number }).collect()
    };
    let findings = incident.insights.iter().map(|insight| InsightJson {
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
    IncidentJson {
        system: &incident.system,
        headline: incident.headline(),
        notes: &incident.notes,
        regions: groups.iter().filter_map(|group| group.region).collect(),
        servers: servers.collect(),
        findings: findings.collect(),
        episodes: episodes.collect(),
    }
}
