//! The labels that only a scenario's sentence can ask for. Their code arrives with the lessons.

use player::servers::all_servers;
use player::{Mention, Named};

use super::{callouts, counters, messages, replies};
use crate::features::prelude::*;
use crate::features::stage::clients;
use crate::features::stage::inputs::{Contents, StageInputs};
use crate::features::stage::label::{Label, Tone};
use crate::features::stage::network::sides;
use crate::features::stage::servers::{news, timers};

/// When a label is shown.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Shown {
    /// A step that has it is about it.
    Always,
    /// If the sentence speaks of it, or if nothing in the sentence can be recognized, as in another language.
    Usually(Mention),
    /// Only if the sentence speaks of it.
    OnlyIf(Mention),
}

#[derive(Default)]
pub(super) struct SentenceLabels {
    /// Those whose words the author has written.
    pub(super) written: Vec<Label>,
    /// Those that tell more than a vote or a message.
    pub(super) first: Vec<(Shown, Label)>,
    /// Those that tell less.
    pub(super) last: Vec<(Shown, Label)>,
}

pub(super) fn labels(named: &Named, inputs: StageInputs<'_>) -> SentenceLabels {
    SentenceLabels {
        written: callouts::labels(named, inputs),
        first: first(named, inputs),
        last: last(named, inputs),
    }
}

fn first(named: &Named, inputs: StageInputs<'_>) -> Vec<(Shown, Label)> {
    let world = inputs.run.world();
    let mut all = Vec::new();
    let mut add = |shown: Shown, label: Option<Label>| all.extend(label.map(|label| (shown, label)));
    // The author's focus leaves out what is otherwise always worth a label.
    let unless_focused = |mention| if named.has_focus { Shown::OnlyIf(mention) } else { Shown::Always };
    for host in world.hosts() {
        let deleted =
            news::lost_value(host, inputs).map(|value| tag(host, Tone::No, &tr!("deleted {}", value)));
        add(unless_focused(Mention::Loss), deleted);
        add(Shown::Always, variable(host, named, inputs));
    }
    if clients::announces_request(named) {
        add(Shown::Always, messages::upcoming_request(inputs));
    }
    // A picture has only one counter.
    let counts_copies = inputs.contents == Contents::Cells
        && inputs.has_counts
        && inputs.alone.is_none()
        && world.hosts().len() > 1
        && counters::of_candidates(all_servers(world), world).is_empty();
    if counts_copies {
        add(unless_focused(Mention::Entry), counters::copies(inputs));
    }
    all
}

/// What has happened since the previous step: an answer, an election, copies of an entry, or a step-down.
fn since_step(named: &Named, inputs: StageInputs<'_>) -> Vec<(Shown, Label)> {
    use Shown::{OnlyIf, Usually};
    let (player, world) = (inputs.player, inputs.run.world());
    let is_at_step = inputs.is_figure_step || player.is_at_step() || player.turning_point().is_some();
    let Some(marks) = inputs.marks().filter(|_| is_at_step) else { return Vec::new() };
    let mut all = Vec::new();
    let mut add =
        |shown: Shown, labels: Vec<Label>| all.extend(labels.into_iter().map(|label| (shown, label)));
    // The people of a story hold their answers in their hands.
    let answered = inputs.run.chronicle().receipts().rfind(|receipt| {
        !player.names().are_given() && receipt.answer.is_some_and(|(moment, _)| marks.is_news(moment))
    });
    let is_now = answered.is_some_and(|receipt| receipt.changed == inputs.run.moment());
    add(
        if is_now { Usually(Mention::Answer) } else { OnlyIf(Mention::Answer) },
        Vec::from_iter(answered.and_then(|receipt| messages::answer(receipt, inputs.run))),
    );
    add(Usually(Mention::Election), replies::unsent_requests(world));
    add(Usually(Mention::Entry), replies::confirmations(marks, named, inputs));
    let former_leaders = world.hosts().iter().filter(|host| marks.has_stepped_down(host));
    let stepped_down = former_leaders.map(|host| tag(host, Tone::Neutral, &tr!("stepped down")));
    add(Usually(Mention::StepDown), stepped_down.collect());
    all
}

fn last(named: &Named, inputs: StageInputs<'_>) -> Vec<(Shown, Label)> {
    use Shown::OnlyIf;
    let player = inputs.player;
    let world = inputs.run.world();
    let mut all = since_step(named, inputs);
    let mut add = |shown: Shown, label: Option<Label>| all.extend(label.map(|label| (shown, label)));
    if let Some(marks) = inputs.marks().filter(|_| inputs.is_figure_step || player.is_at_step()) {
        for host in world.hosts() {
            add(
                OnlyIf(Mention::Restart),
                marks.has_restarted(host).then(|| tag(host, Tone::Neutral, &tr!("restarted"))),
            );
            let redirect =
                marks.has_redirected(host).then(|| tag(host, Tone::Neutral, &tr!("redirected client")));
            add(OnlyIf(Mention::Redirect), redirect);
            add(OnlyIf(Mention::Heartbeat), replies::heartbeat(host, world));
        }
    }
    for side in sides::groups(world) {
        add(OnlyIf(Mention::Side), side.label(inputs));
    }
    let is_named = |host: &Host| named.servers.is_empty() || named.servers.contains(host.id());
    let timer = timers::running(inputs).find(|(host, _)| is_named(host));
    add(OnlyIf(Mention::Timer), timer.map(|(host, _)| tag(host, Tone::Neutral, &tr!("timer"))));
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
    let is_meant = match inputs.alone {
        Some(you) => you == host.id(),
        None if named.servers.is_empty() => host.status() == sim::Status::Candidate,
        None => named.servers.contains(host.id()),
    };
    let words = if named.says("votedfor") {
        tr!("{}: {}", "votedFor", host.vote().map_or_else(|| tr!("none"), |vote| vote.to_string()))
    } else if named.says("currentterm") {
        tr!("{}: {}", "currentTerm", host.term())
    } else {
        return None;
    };
    is_meant.then(|| Label::at(host.id(), Tone::Neutral, words))
}
