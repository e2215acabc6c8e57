//! The view of the incident page: the headline, the pictures and the log lines that support them.

use incident::{Citation, Complaint, Insight, RaftGroup, RemedyResult};
use player::FileChunk;

use super::picture::{Lanes, element};
use super::{OpenIncident, State};
use crate::features::prelude::*;
use crate::features::shared::draw::{choice, labeled_button, line_to_copy, menu};
use crate::features::{files, incidents, lesson, opening};
use crate::ui::input_value;

const PRIVACY_NOTE: &str = "Nothing leaves this browser.";
/// The maximum number of findings in the list. The most serious findings are kept.
const MAX_LISTED: usize = 50;
/// The maximum number of Raft groups in the menu. The groups with the most elections are kept.
const MAX_GROUPS: usize = 500;
/// The number of steps on the time slider.
const SLIDER_STOPS: i64 = 500;

/// Shell commands that save a server's logs, each with the name of its platform.
const COMMANDS: [(&str, &str); 4] = [
    ("systemd", "journalctl -u etcd --since -2h -o short-iso-precise > $(hostname).log"),
    ("kubectl", "kubectl -n kube-system logs -l component=etcd --prefix --tail=-1 > etcd.log"),
    ("k3s", "journalctl -u k3s --since -2h -o short-iso-precise > $(hostname).log"),
    ("Docker", "docker logs --timestamps etcd > $(hostname).log 2>&1"),
];

/// The incident view, or an invitation to open logs.
pub(crate) fn incident(cx: &FeatureContext<State>, on: &Callback<Command>) -> Html {
    html! {
        <div class="incident">
            { cx.state.open.as_ref().map_or_else(|| invitation(&cx.view, on), |open| opened(cx, open, on)) }
            if let Some(analysis) = &cx.state.analysis {
                <div class="opening" role="alert">
                    { "Analyzing the logs … " }
                    <progress max="100" value={analysis.percent().to_string()} aria-hidden="true" />
                    { button(incidents::Command::Cancel, None, on) }
                </div>
            }
        </div>
    }
}

fn invitation(cx: &ViewContext, on: &Callback<Command>) -> Html {
    let open = on.clone();
    let pasted = move |event: InputEvent| {
        let bytes = input_value(event).into_bytes();
        // Ignore short input, which was probably typed instead of pasted.
        if 40 < bytes.len() {
            let (name, size) = ("pasted text".to_owned(), bytes.len() as u64);
            open.emit(files::Command::OpenChunk(FileChunk { name, size, from: 0, bytes }).into());
        }
    };
    html! {
        <div key="invitation" class="incident-head invitation" role="group" aria-labelledby="headline" tabindex="-1">
            <h2 id="headline">{ "Why did your cluster lose its leader?" }</h2>
            <p>{ "Drag in unedited log files from one or more of your etcd, k3s, Consul, Nomad, Vault, rqlite or TiKV servers. If your logs come from another product, this page lists only the most important errors. " }<b>{ PRIVACY_NOTE }</b></p>
            <div class="incident-acts">
                if !cx.is_locked(opening::Command::PickFile) {
                    <span class="first">{ labeled_button(opening::Command::PickFile, "Open logs", on) }</span>
                }
                { button(incidents::Command::Example, None, on) }
            </div>
            <textarea rows="3" aria-label="Paste log lines" placeholder="Or paste some lines here" spellcheck="false" oninput={pasted} />
            <h3>{ "How to get the logs" }</h3>
            <ul class="flags">
                for (name, line) in COMMANDS {
                    { line_to_copy(name, line, incidents::Command::CopyCommand(line), on) }
                }
            </ul>
            <small>{ "Run one of these commands on each server. The kubectl command only needs to run once. For Consul, Nomad or Vault, replace the unit, namespace, label or container name with your own." }</small>
        </div>
    }
}

fn opened(cx: &FeatureContext<State>, open: &OpenIncident, on: &Callback<Command>) -> Html {
    let (incident, insight) = (&open.incident, &open.incident.insights[open.insight]);
    let (files, lines, useful) = open.logs.size();
    // If the visitor has turned on *Invent names*, the findings use placeholders such as *server-1* to hide the real server names. Quoted
    // log lines would reveal those names, so leave the quotes out.
    let [key_lines, errors] =
        incident.citations(open.insight, (!cx.state.invents_names).then_some(&*open.logs));
    let read = format!(
        "{} with {}. Lines that mention Raft or an error: {useful}.",
        text::count(files as u64, "file", "files"),
        text::count(lines, "line", "lines")
    );
    html! {
        <>
            <div key="head" class="incident-head" role="group" aria-labelledby="headline" tabindex="-1">
                <p class="when">
                    if 1 < open.groups.len() { { groups(open, on) } } else { { &incident.system }{ "," } }
                    { " " }{ incident.clock.span(insight.from, insight.to) }
                </p>
                <h2 id="headline">{ &insight.headline }</h2>
                if let Some(caveat) = insight.caveat() {
                    <p>{ caveat }</p>
                }
                if !insight.advice.is_empty() {
                    <p><b>{ "Next: " }</b>{ &insight.advice }</p>
                }
                if !key_lines.is_empty() {
                    <ul class="complaints key-lines" aria-label="Key lines">{ for key_lines.iter().map(citation) }</ul>
                }
                if !insight.detail.is_empty() {
                    <p>{ &insight.detail }</p>
                }
                <div class="incident-acts">
                    if insight.can_be_played() {
                        <span class="first">{ choice(incidents::Command::Prevent, !open.remedies.is_empty(), on) }</span>
                    }
                    if !cx.view.is_locked(opening::Command::PickFile) {
                        { labeled_button(opening::Command::PickFile, "Add logs", on) }
                    }
                    { cx.view.buttons([incidents::Command::CopySummary, incidents::Command::Save], on) }
                    { choice(incidents::Command::InventNames, cx.state.invents_names, on) }
                    { button(incidents::Command::Close, None, on) }
                    <small>{ PRIVACY_NOTE }</small>
                </div>
                <div data-say="">{ remedies(&cx.view, insight, &open.remedies, on) }</div>
            </div>
            if incident.clock.has_times() {
                <div key="time" class="incident-time">
                    <Lanes incident={incident.clone()} window={open.window()} moment={open.moment} chosen={open.episode} on={on.clone()} />
                    { slider(open, on) }
                    <div class="incident-acts">
                        { cx.view.buttons([incidents::Command::Previous, incidents::Command::Next], on) }
                        { choice(incidents::Command::Whole, open.is_whole, on) }
                        <small>{ "★ leader · ✕ failed election · ○ asked for votes · ▶ started · pale: likely, but no line confirms it" }</small>
                    </div>
                </div>
                <div key="moment" class="incident-moment" role="img" aria-label={incident.cluster_in_words(open.moment)}>
                    <b>{ "At " }{ incident.clock.exact(open.moment) }</b>
                    { element(incident.cluster(open.moment), None, on) }
                </div>
            }
            { proof(open, cx.state.invents_names) }
            <div key="more" class="incident-more">
                { insights(open, on) }
                if !errors.is_empty() {
                    <h3>{ Complaint::TITLE }</h3>
                    <ul class="complaints">{ for errors.iter().map(citation) }</ul>
                }
                <h3>{ "What was read" }</h3>
                <p>{ read }{ for incident.other_notes().map(|note| format!(" {note}")) }</p>
            </div>
        </>
    }
}

fn groups(open: &OpenIncident, on: &Callback<Command>) -> Html {
    let item = |group: &RaftGroup| (group.to_string(), incidents::Command::Group(*group).into());
    menu(
        "region",
        "Raft group",
        open.groups.iter().take(MAX_GROUPS).map(item).collect(),
        incidents::Command::Group(open.group),
        on,
    )
}

fn slider(open: &OpenIncident, on: &Callback<Command>) -> Html {
    let window = open.window();
    let length = (window.to - window.from).max(1);
    let oninput = on.reform(move |event| {
        incidents::Command::ShowMoment(
            window.from + length * input_value(event).parse().unwrap_or(0) / SLIDER_STOPS,
        )
        .into()
    });
    html! {
        <input type="range" min="0" max={SLIDER_STOPS.to_string()} value={(((open.moment - window.from) * SLIDER_STOPS + length / 2) / length).to_string()}
            aria-label="Moment" aria-valuetext={open.incident.cluster_in_words(open.moment)} {oninput} />
    }
}

/// Draws the log lines of the event that is selected on the timeline. If no event is selected, draws the lines that support the headline.
fn proof(open: &OpenIncident, invents_names: bool) -> Html {
    let episode = open.episode.map(|index| &open.incident.episodes[index]);
    if invents_names {
        return html! {
            <div key="proof" class="incident-proof">
                <p data-say="">{ episode.map(|episode| &episode.text) }</p>
                <p>{ "The log lines are hidden, because they contain real names. To see them, turn off Invent names." }</p>
            </div>
        };
    }
    let title = episode.map_or(
        if open.incident.clock.has_times() {
            "The headline is based on these lines. Click anything in the picture to see its log lines."
        } else {
            "The headline is based on these lines."
        },
        |episode| &episode.text,
    );
    let lines = episode.map_or(&open.incident.insights[open.insight].lines, |episode| &episode.lines);
    html! {
        <div key="proof" class="incident-proof">
            <p data-say="">{ title }</p>
            <ol tabindex="0" aria-label="Log lines">
                for quote in lines.iter().filter_map(|line| open.logs.quote(*line)) {
                    <li><span>{ format!("{}:{}", quote.file, quote.number) }</span><code>{ quote.text }</code></li>
                }
            </ol>
        </div>
    }
}

fn insights(open: &OpenIncident, on: &Callback<Command>) -> Html {
    let incident = &open.incident;
    let entry = |index: usize| {
        let insight = &incident.insights[index];
        html! {
            <li>
                <button type="button" aria-current={(index == open.insight).then_some("true")} onclick={click(incidents::Command::SelectInsight(index), on)}>
                    <time>{ incident.moment(insight.from) }</time><span>{ &insight.headline }</span>
                </button>
            </li>
        }
    };
    let number = incident.insights.len();
    html! {
        if 1 < number {
            <h3>{ if number <= MAX_LISTED { "All findings".to_owned() } else { format!("The {MAX_LISTED} most serious of {number} findings") } }</h3>
            <ul>{ for incident.most_serious(MAX_LISTED).into_iter().map(entry) }</ul>
        }
    }
}

fn citation(citation: &Citation<'_>) -> Html {
    html! { <li><code>{ citation.text }</code><small>{ &citation.note }</small></li> }
}

/// Draws the simulated result of each setting that might have prevented the incident. Each row has a button that plays the simulated run.
fn remedies(cx: &ViewContext, insight: &Insight, results: &[RemedyResult], on: &Callback<Command>) -> Html {
    let Some(first) = results.first() else { return Html::default() };
    let row = |RemedyResult { name, result, scenario, without_leader, .. }: &RemedyResult| {
        let play = lesson::Command::OpenText(scenario.clone());
        let class = (*without_leader == 0 && 0 < first.without_leader).then_some("helps");
        html! {
            <li {class}>
                <span>{ name }</span><b>{ result }</b>
                if !cx.is_locked(play.clone()) {
                    <button type="button" aria-label={format!("Watch: {name}")} onclick={click(play, on)}>{ "Watch" }</button>
                }
            </li>
        }
    };
    html! { <div class="remedies"><ul>{ for results.iter().map(row) }</ul><small>{ insight.method() }</small></div> }
}
