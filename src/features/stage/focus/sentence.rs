//! The labels that only the step of a scenario can have. Their code arrives with the lessons.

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

/// When a label is shown.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Shown {
    /// A step that has it is about it.
    Always,
    /// If the step has this keyword, or no focus at all.
    Usually(Keyword),
    /// Only if the step has this keyword.
    OnlyIf(Keyword),
}

#[derive(Default)]
pub(super) struct SentenceLabels {
    /// Those whose words the author has written.
    pub(super) written: Vec<Label>,
    /// Those that tell more than a vote or a message.
    pub(super) first: Vec<(Shown, Label)>,
    /// The answers and copies that have arrived since the previous step.
    pub(super) happened: Vec<(Shown, Label)>,
    /// Those that tell least.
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
    // The author's focus leaves out what is otherwise always worth a label.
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
    // A picture has only one counter.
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

/// What has happened since the previous step, while a step stands.
fn news_at_step(inputs: StageInputs<'_>) -> Option<Marks<'_>> {
    inputs.marks().filter(|_| is_at_step(inputs))
}

/// What comes before the first step has only set the scene, so that step has to ask for it.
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
    // The people of a story hold their answers in their hands.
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

/// The variable of a server that the sentence names (Figure 2). Those that are indexes are in the logs.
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
