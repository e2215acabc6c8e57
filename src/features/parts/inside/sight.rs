//! What the picture shows of a server's knowledge, and of its decision.

use std::sync::Arc;

use experiment::Heard;
use player::account::words::Voice;
use player::account::{Episode, Kind};
use player::belief::{Belief, Grounds};
use player::decision::{Comparison, Decision, Letter, Side};
use player::knowledge::{Knowledge, Peer};
use player::names::entry_name;
use raft::{LogIndex, Reason};

use crate::features::prelude::*;
use crate::features::shared::sight::{ComparedCell, Count, Sight};

pub(crate) fn of(host: &Host, decision: Option<&Decision>, opened: Moment, player: &Player) -> Sight {
    let mut knowledge = Knowledge::of(host, &player.run);
    let Some(decision) = decision else {
        let detail = Grounds::of(host, &knowledge).words(host);
        return Sight {
            knowledge,
            opened,
            headline: Belief::of(host, player.world()).words(host.id()),
            spoken: detail.clone(),
            detail,
            count: host
                .leading()
                .and_then(|_| count(&Comparison::copies(host, host.log().last_index()), host)),
            message: None,
            quoted: Vec::new(),
            cells: Vec::new(),
            changes: Vec::new(),
        };
    };
    let message = decision.letter.as_ref().and_then(|letter| letter.message());
    // It has just heard the sender, if only in another term.
    if let Some(message) = message.filter(|message| knowledge.peer(message.from).is_none()) {
        let Heard { term, role, .. } = Heard::of(message, Time::ZERO);
        knowledge.heard.push(Peer { id: message.from, term, role });
    }
    let (headline, detail) = handled_message(decision, player).unwrap_or_else(|| decision.sentence());
    Sight {
        knowledge,
        opened,
        headline,
        detail,
        spoken: spoken(decision),
        count: decision.main().checks.iter().find_map(|check| count(&check.comparison, host)),
        message: message.cloned(),
        quoted: decision.letter.as_ref().map_or_else(Vec::new, Letter::quoted),
        cells: cells(decision),
        changes: decision.changes.clone(),
    }
}

/// If the step has brought a message that the visitor has handled, *Step* says what *Play* says about it.
fn handled_message(decision: &Decision, player: &Player) -> Option<(String, String)> {
    let is_it = |episode: &&Arc<Episode>| {
        matches!(episode.kind, Kind::Message(_)) && episode.end == Some(decision.moment)
    };
    let words = player.account()?.episodes().rfind(is_it)?.words(&player.run, Voice::Visitor);
    Some((words.headline, words.detail))
}

/// The sight of a figure's step, if its author has chosen one. It takes a replay, so the `earlier` one stays for its moment.
pub(super) fn of_figure(player: &Player, earlier: Option<Rc<Sight>>) -> Option<Rc<Sight>> {
    let host = player.world().host(player.viewpoint()?)?;
    let now = player.run.moment();
    let kept = earlier.filter(|sight| sight.opened == now && sight.knowledge.server == host.id());
    kept.or_else(|| {
        let decision = Decision::latest(&player.run).filter(|decision| decision.server == host.id());
        Some(Rc::new(of(host, decision.as_ref(), now, player)))
    })
}

fn count(copies: &Comparison, leader: &Host) -> Option<Count> {
    let Comparison::Copies { index, members, .. } = copies else { return None };
    let entry = leader.log().entry(*index)?;
    let committed = if *index <= leader.last_commit_index() { translated(", committed") } else { "" };
    // One row of dots would suggest one majority.
    let dots = if members.is_joint() { 0 } else { members.voters.len() };
    let is_saving = copies.counted().is_empty() && leader.disk().writing() > 0;
    let words = if is_saving {
        tr!("{} is saving it", leader.id())
    } else {
        tr!("{} counts {}", leader.id(), copies.numbers()) + committed
    };
    Some(Count { term: entry.term, name: entry_name(entry), share: (copies.counted().len(), dots), words })
}

/// The cells that the server has compared or counted, or else the one that its decision is about.
fn cells(decision: &Decision) -> Vec<ComparedCell> {
    let ruling = decision.main();
    let plain = |server, index: LogIndex| ComparedCell { server, index, label: String::new() };
    let labeled = |server, side: Side| Some(ComparedCell { label: side.label, ..plain(server, side.index?) });
    let mut cells = Vec::new();
    for comparison in ruling.deciding_checks().into_iter().map(|check| &check.comparison) {
        if let Comparison::Copies { index, .. } = comparison {
            cells.extend(comparison.counted().iter().map(|server| plain(server, *index)));
        } else if let Some((mut pair, sender)) = comparison.pair().zip(decision.sender()) {
            if let Reason::DeletedConflict { .. } = ruling.reason {
                pair.own.label = tr!("replaced");
            }

            cells.extend(labeled(decision.server, pair.own));
            cells.extend(labeled(sender, pair.theirs));
        }
    }
    if cells.is_empty() {
        cells.extend(ruling.entry.as_ref().map(|entry| plain(decision.server, entry.index)));
    }
    cells
}

/// The comparisons and the verdict.
fn spoken(decision: &Decision) -> String {
    let mut sentences = Vec::new();
    for check in decision.main().deciding_checks() {
        sentences.extend([check.comparison.question(), tr!("{}.", check.comparison.numbers())]);
        sentences.extend(check.is_skipped.then(|| tr!("{}.", translated("skipped"))));
    }
    sentences.push(tr!("{}.", decision.main().verdict().1));
    sentences.join(language::gap())
}
