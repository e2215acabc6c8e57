//! The labels that only appear at a step of a scenario. This code is in the lazy chunk for lessons.

use player::Named;
use player::marks::Marks;
use player::servers::all_servers;
use scenario::focus::{Keyword, Variable};

use super::{callouts, counters, messages, replies};
use crate::features::prelude::*;
use crate::features::stage::clients;
use crate::features::stage::inputs::{Contents, StageInputs};
use crate::features::stage::label::{Label, Tone};
use crate::features::stage::servers::{news, timers};

/// The condition under which a label is shown. It depends on the keywords in the step's `# focus` comment.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Shown {
    /// The label is always shown, regardless of the keywords in the step's `# focus` comment.
    Always,
    /// The label is shown if the step has no `# focus` comment, or if that comment contains this keyword.
    Usually(Keyword),
    /// The label is shown only if the step's `# focus` comment contains this keyword.
    OnlyIf(Keyword),
}

#[derive(Default)]
pub(super) struct SentenceLabels {
    /// The labels whose text the scenario's author wrote.
    pub(super) written: Vec<Label>,
    /// The labels that take priority over the labels of votes and messages.
    pub(super) first: Vec<(Shown, Label)>,
    /// The labels for answers and log entries that have arrived since the previous step.
    pub(super) happened: Vec<(Shown, Label)>,
    /// The labels with the lowest priority.
    pub(super) last: Vec<(Shown, Label)>,
}

pub(super) fn labels(named: &Named, inputs: StageInputs<'_>) -> SentenceLabels {
    SentenceLabels {
        written: callouts::labels(named, inputs),
        first: first(named, inputs),
        happened: happened(named, inputs),
        last: last(named, inputs),
    }
}

fn first(named: &Named, inputs: StageInputs<'_>) -> Vec<(Shown, Label)> {
    let world = inputs.run.world();
    let mut all = Vec::new();
    let mut add = |shown: Shown, label: Option<Label>| all.extend(label.map(|label| (shown, label)));
    // These labels are normally always shown, but a step with a `# focus` comment has to request them by keyword.
    let unless_focused = |keyword| if named.has_focus { Shown::OnlyIf(keyword) } else { Shown::Always };
    for host in world.hosts() {
        let deleted =
            news::lost_value(host, inputs).map(|value| tag(host, Tone::No, &tr!("deleted {}", value)));
        add(unless_focused(Keyword::Lost), deleted);
        add(Shown::Always, variable(host, named, inputs));
    }
    if let Some(marks) = news_at_step(inputs) {
        for host in world.hosts().iter().filter(|host| marks.has_stepped_down(host)) {
            add(if_news(Keyword::StepDown, inputs), Some(replies::step_down(host.id())));
        }
    }
    if clients::announces_request(named, inputs.player) {
        add(Shown::Always, messages::upcoming_request(inputs));
    }
    // A picture has only one row of dots for counting, and votes take priority. So an entry's copies are counted only if no candidate's
    // votes are being counted.
    let counts_copies = inputs.symbols.contents == Contents::Cells
        && inputs.symbols.has_counts
        && inputs.viewpoint.alone.is_none()
        && world.hosts().len() > 1
        && counters::of_candidates(all_servers(world), world).is_empty();
    if counts_copies {
        add(unless_focused(Keyword::Send), counters::copies(inputs));
    }
    all
}

/// What has happened since the previous step, or `None` unless the run is paused at a step.
fn news_at_step(inputs: StageInputs<'_>) -> Option<Marks<'_>> {
    inputs.marks().filter(|_| is_at_step(inputs))
}

/// The condition for showing the label of a recent event. Events before the first step only set up the scenario, so they get a label only
/// if the first step's `# focus` comment contains `keyword`.
fn if_news(keyword: Keyword, inputs: StageInputs<'_>) -> Shown {
    let has_step_before = inputs.step_before.or(inputs.player.step_before(inputs.run)).is_some();
    if has_step_before { Shown::Usually(keyword) } else { Shown::OnlyIf(keyword) }
}

fn is_at_step(inputs: StageInputs<'_>) -> bool {
    inputs.is_figure_step || inputs.player.is_at_step() || inputs.player.turning_point().is_some()
}

fn happened(named: &Named, inputs: StageInputs<'_>) -> Vec<(Shown, Label)> {
    use Shown::Usually;
    let (player, world) = (inputs.player, inputs.run.world());
    let mut all = Vec::new();
    let mut add =
        |shown: Shown, labels: Vec<Label>| all.extend(labels.into_iter().map(|label| (shown, label)));
    if is_at_step(inputs) && inputs.viewpoint.alone.is_none() {
        add(Usually(Keyword::Candidate), replies::unsent_requests(world));
    }
    let Some(marks) = news_at_step(inputs) else { return all };
    // If the lesson gives the clients names, each answer is drawn next to the client's portrait, so the answer needs no arrow.
    let answered = inputs.run.chronicle().receipts().rfind(|receipt| {
        !player.names().are_given() && receipt.answer.is_some_and(|(moment, _)| marks.is_news(moment))
    });
    let is_now = answered.is_some_and(|receipt| receipt.changed == inputs.run.moment());
    let answer = answered.and_then(|receipt| messages::answer(receipt, inputs.run));
    add(
        if is_now { Usually(Keyword::Answer) } else { if_news(Keyword::Answer, inputs) },
        Vec::from_iter(answer),
    );
    add(Usually(Keyword::Send), replies::confirmations(marks, named, inputs));
    if player.has_taught_entries() {
        let copies = world.hosts().iter().filter_map(|host| replies::copy(host, marks, world));
        add(if_news(Keyword::Send, inputs), copies.collect());
    }
    all
}

fn last(named: &Named, inputs: StageInputs<'_>) -> Vec<(Shown, Label)> {
    use Shown::OnlyIf;
    let player = inputs.player;
    let world = inputs.run.world();
    let mut all = Vec::new();
    let mut add = |shown: Shown, label: Option<Label>| all.extend(label.map(|label| (shown, label)));
    if let Some(marks) = news_at_step(inputs) {
        for host in world.hosts() {
            let restart = marks.has_restarted(host).then(|| tag(host, Tone::Neutral, &tr!("restarted")));
            add(if_news(Keyword::Restart, inputs), restart.filter(|_| player.turning_point().is_none()));
            let redirect =
                marks.has_redirected(host).then(|| tag(host, Tone::Neutral, &tr!("redirected client")));
            add(OnlyIf(Keyword::Redirect), redirect);
            add(OnlyIf(Keyword::Heartbeat), replies::heartbeat(host, world));
        }
    }
    let is_named = |host: &Host| named.servers.is_empty() || named.servers.contains(host.id());
    let timer = timers::running(inputs).find(|(host, _)| is_named(host));
    add(OnlyIf(Keyword::Timer), timer.map(|(host, _)| tag(host, Tone::Neutral, &tr!("timer"))));
    for host in world.hosts().iter().filter(|_| !player.is_free() && !named.has_focus) {
        let has_own_flaw = world.setup().of(host.id()).config.flaws != world.setup().config.flaws;
        add(Shown::Always, has_own_flaw.then(|| tag(host, Tone::No, &tr!("has a flaw"))));
    }
    all
}

fn tag(host: &Host, tone: Tone, words: &str) -> Label {
    Label::at(host.id(), tone, text::capitalize(words))
}

/// The label with a server's `votedFor` or `currentTerm` (Figure 2), if the sentence names that variable. Variables that hold a log index
/// are shown in the logs instead.
fn variable(host: &Host, named: &Named, inputs: StageInputs<'_>) -> Option<Label> {
    let is_meant = match inputs.viewpoint.alone {
        Some(you) => you == host.id(),
        None if named.servers.is_empty() => host.status() == sim::Status::Candidate,
        None => named.servers.contains(host.id()),
    };
    let words = if named.has_variable(Variable::VotedFor) {
        tr!("{}: {}", "votedFor", host.vote().map_or_else(|| tr!("none"), |vote| vote.to_string()))
    } else if named.has_variable(Variable::CurrentTerm) {
        tr!("{}: {}", "currentTerm", host.term())
    } else {
        return None;
    };
    is_meant.then(|| Label::at(host.id(), Tone::Neutral, words))
}
