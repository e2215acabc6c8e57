//! What is true and worth saying, the most important first.

use experiment::{Disruption, Fate, Harm, Receipt};
use raft::{Flaw, ServerId};
use sim::{Action, Host, ServerAction, World};

use super::leader::{consequence, has_all, last_write, pending};
use super::{actions, requests};
use crate::explain::claims::{Headline, Narration, Rule, Why};
use crate::{Player, Scene, Situation};

/// It is never empty.
pub(super) fn narrations(player: &Player) -> Vec<Narration> {
    let (situation, chronicle) = (Situation::of(player.world()), player.run.chronicle());
    let mut all = Vec::new();
    if let Some((moment, Harm::TwoWinners(one, other, term))) = chronicle.harm()
        && player.is_news(moment)
        && let Some(why) = requests::cause(Flaw::VoteTwice, player.world())
    {
        all.push(Narration(Headline::TwoWinners(one, other, term), why));
    }
    let mut overtaken = Vec::new();
    if let Some(receipt) = player.receipt_in_focus() {
        let list = if is_overtaken(receipt, player) { &mut overtaken } else { &mut all };
        list.extend(requests::narrations(receipt, player));
    }
    all.extend(violation(player));
    all.extend(disruption(player));
    all.extend(actions::work_of_option(situation, player));
    all.extend(example(situation, player));
    elections(player, situation, &mut all);
    if let Some((moment, action)) = chronicle.intervention().filter(|(moment, _)| player.is_news(*moment)) {
        all.extend(actions::effect(*moment, action, situation, player));
    }
    all.push(Narration(Headline::Stands(situation), consequence(situation, player)));
    // What was said about the request may stay until it is read.
    all.extend(overtaken);
    all
}

/// A request that has only failed must not hide a later action, or the next election.
fn is_overtaken(receipt: &Receipt, player: &Player) -> bool {
    let has_new_leader =
        player.run.chronicle().elections().win.is_some_and(|(won, ..)| receipt.changed < won);
    matches!(receipt.fate, Fate::NoAnswer | Fate::Refused)
        && !receipt.has_lost_majority()
        && player.tapped_receipt().is_none()
        && (!player.is_news(receipt.asked) || has_new_leader)
}

/// A guarantee that has broken for the first time since the visitor's latest action.
fn violation(player: &Player) -> Option<Narration> {
    let violations = player.run.judges().violations();
    let is_new = |index: &usize| player.last_action().is_none_or(|action| action.at <= violations[*index].at);
    let index = crate::broken(violations).into_iter().map(|(index, _)| index).find(is_new)?;
    Some(Narration(Headline::Broken(index), Why::Evidence(index)))
}

/// The write with which free play begins, for a visitor who has gone back to it.
fn example(situation: Situation, player: &Player) -> Option<Narration> {
    let first = player.run.chronicle().receipt(1)?;
    let is_example =
        first.client == World::VISITOR && player.is_free_play() && player.last_action().is_none();
    // It leaves as the election is won, which is told first.
    let has_arrived = first.redirected_by.is_some() || !first.entries.is_empty();
    (is_example && has_arrived && first.fate == Fate::Waiting)
        .then_some(Narration(Headline::Stands(situation), Why::Example(first.operation)))
}

/// A server that can't hear the leader has deposed it, and the next leader has to expect the same (thesis 9.6).
fn disruption(player: &Player) -> Option<Narration> {
    let world = player.world();
    let Disruption { moment, leader, candidate, messenger, previous, .. } =
        player.run.chronicle().elections().disruption?;
    let can_disturb = |host: &Host, next: ServerId| {
        let reaches_follower =
            world.peers(next).iter().any(|peer| peer != host.id() && !world.link(host.id(), peer).cut);
        host.id() != next && host.server().is_some() && world.link(next, host.id()).cut && reaches_follower
    };
    let goes_on = world.leader().is_none_or(|next| world.hosts().iter().any(|host| can_disturb(host, next)));
    if !player.is_news(moment) || !goes_on || world.setup().config.pre_vote {
        return None;
    }
    let is_repeated = previous.is_some_and(|previous| player.is_news(previous));
    Some(Narration(
        Headline::Disrupted { candidate, leader, is_repeated },
        Why::Disrupts(candidate, leader, messenger),
    ))
}

fn elections(player: &Player, situation: Situation, all: &mut Vec<Narration>) {
    let (world, elections) = (player.world(), player.run.chronicle().elections());
    // Before any action, the first election is the news, unless the cluster is already at work.
    let is_news = |moment| {
        player.is_news(moment)
            || player.last_action().is_none() && player.run.chronicle().committed().1.0 == 0
    };
    let winner = match (elections.win, situation) {
        (Some((moment, winner, term)), Situation::Led(leader, ..)) if is_news(moment) && winner == leader => {
            Some((winner, term))
        }
        _ => None,
    };
    let rejected = elections
        .rejection
        .filter(|(moment, candidate, _)| is_news(*moment) && world.leader() != Some(*candidate))
        .map(|(_, candidate, _)| candidate);
    // These headlines stay after the next election, whose winner goes into the gray line, unless that is needed for advice.
    let mut lasting = |headline, why| {
        if let Some((leader, term)) = winner {
            let todo = world.host(leader).and_then(|leader| pending(leader, player));
            all.push(match (todo, headline, rejected) {
                (Some(why), ..) => Narration(Headline::Won(leader, term), why),
                (None, Headline::Deposed(..), Some(loser)) => {
                    Narration(headline, Why::LeadsInstead(leader, loser))
                }
                (None, ..) => Narration(headline, Why::Leads(leader)),
            });
        }
        all.push(Narration(headline, why));
    };
    let step_down = elections.step_down.filter(|(moment, ..)| is_news(*moment));
    if let Some((_, leader, Some(returner))) = step_down {
        lasting(Headline::Deposed(leader, returner), Why::Shows(Rule::GivesWay(leader)));
    }
    if let Some(candidate) = rejected
        && player.scene != Scene::Welcome
    {
        let is_behind = world.host(candidate).is_some_and(|host| !has_all(host, player));
        let lacked = if is_behind { last_write(player) } else { None };
        let rule = Why::Shows(Rule::NeedsNewerLog(candidate));
        lasting(Headline::Rejected(candidate), lacked.map_or(rule, |write| Why::Lacks(candidate, write)));
    }
    let split = elections
        .split
        .filter(|(moment, _, term)| is_news(*moment) && elections.win.is_none_or(|(.., won)| won != *term));
    if let Some((leader, term)) = winner
        && let Some(host) = world.host(leader)
    {
        let cause = split
            .filter(|(.., tied)| tied.0 + 1 == term.0)
            .map(|(.., term)| Why::AfterSplit(term))
            .or(step_down.map(|(_, old, _)| gave_way(old, leader, player)));
        let why = if has_all(host, player) { why_won(host, cause, player) } else { Why::Follows(situation) };
        all.push(Narration(Headline::Won(leader, term), why));
    }
    // The start page has no word for terms, so there a split vote would seem to contradict the next winner.
    let may_outlast_win = player.scene != Scene::Welcome;
    if let Some((.., term)) = split
        && (may_outlast_win || elections.win.is_none_or(|(.., won)| won < term))
        && (winner.is_some() || matches!(situation, Situation::Election(_) | Situation::NoLeader(_)))
    {
        let why = Rule::OneVote(term);
        all.push(Narration(Headline::SplitVote(term), Why::Shows(why)));
    }
    if let Some((_, old, _)) = step_down
        && world.leader() != Some(old)
    {
        let why = match situation {
            Situation::Election(_) | Situation::TwoLeaders(..) => return,
            Situation::Led(leader, ..) => Why::Leads(leader),
            Situation::NoLeader(_) => Why::Shows(Rule::GivesWay(old)),
            _ => consequence(situation, player),
        };
        all.push(Narration(Headline::SteppedDown(old), requests::unanswered(player).unwrap_or(why)));
    }
}

/// The gray line for a winner that has every committed entry. `cause` is what was special about its election.
fn why_won(leader: &Host, cause: Option<Why>, player: &Player) -> Why {
    if player.run.chronicle().elections().was_winner_told {
        Why::Shows(Rule::TookOver(leader.id()))
    } else if player.scene == Scene::Welcome {
        Why::Saved(leader.id())
    } else if let Some(why) = pending(leader, player).or(cause) {
        why
    } else if player.world().hosts().len() == 1 {
        Why::Shows(Rule::Alone)
    } else if last_write(player).is_some() {
        Why::HasAll(leader.id())
    } else {
        Why::Shows(Rule::TimedOut(leader.id()))
    }
}

fn gave_way(old: ServerId, leader: ServerId, player: &Player) -> Why {
    let is_by_hand = matches!(player.run.chronicle().intervention(), Some((moment, Action::Server(_, ServerAction::TimeOut))) if player.is_news(*moment));
    let world = player.world();
    if old != leader && world.link(old, leader).cut && world.link(leader, old).cut {
        Why::Unheard(leader, old)
    } else {
        Why::GaveWay(old, is_by_hand)
    }
}
