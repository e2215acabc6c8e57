//! The card for a server's decision: the message that it received, the values that it compared, the result, the variables that changed, and
//! the rule that it followed.

use std::cmp::Reverse;

use player::decision::{Check, Comparison, Decision, Pair, ReceivedMessage, Side, Verdict};
use player::variables::{Change, Variable};
use raft::Membership;
use scenario::{Source, rule_broken_by};

use crate::features::prelude::*;
use crate::features::shared::card::Card;
use crate::features::shared::classes::term_class;
use crate::features::shared::rules;
use crate::features::{look, time};
use crate::ui::source;
use crate::ui::with_spoken_forms;

pub(super) fn card(cx: &ViewContext, decision: &Decision, on: &Callback<Command>) -> Html {
    let server = decision.server;
    // The playback controls normally have these buttons.
    let has_steps = cx.screen.detail(cx.player) == Detail::Tools && !cx.screen.panels.shows(Panel::Transport);
    let controls = html! {
        <>
            if has_steps { { cx.visible_buttons([time::Command::PreviousDecision, time::Command::NextDecision], on) } }
            if !cx.is_locked(look::Command::Select(server)) {
                <button type="button" onclick={click(look::Command::OpenCard, on)}>{ tr!("What {server} knows") }</button>
            }
            { button(look::Command::Close, None, on) }
        </>
    };
    let card = Card {
        class: classes!("inside", "decides"),
        title: tr!("{server} decides"),
        subtitle: String::new(),
        controls,
        body: body(decision, cx.player),
    };
    card.draw()
}

fn body(decision: &Decision, player: &Player) -> Html {
    let checks = decision.main().deciding_checks();
    let (verdict, words) = decision.main().verdict();
    let tone = match verdict {
        Verdict::Yes => Some("agrees"),
        Verdict::No => Some("refuses"),
        Verdict::NotYet | Verdict::Acts => None,
    };
    // Hide a change of `Variable::Leader` if the server's role changed too: when a server becomes the leader, both rows would say the same
    // thing. Also hide it if the decision changed three or more variables.
    let has_new_role = decision.changes.iter().any(|change| change.variable == Variable::Role);
    let is_news =
        |change: &&Change| change.variable != Variable::Leader || !has_new_role && decision.changes.len() < 3;
    html! {
        <div class={classes!("deliberation", checks.is_empty().then_some("unchecked"))}>
            { decision.received.as_ref().map(|message| letter(message, player)) }
            if !checks.is_empty() { <div class="weighs">{ for checks.iter().map(|one| check(one, decision.server)) }</div> }
            <p class={classes!("ruling", tone)}>{ words }</p>
            <dl class="changes">
                for change in decision.changes.iter().filter(is_news) {
                    <div><dt>{ change.variable.name() }</dt><dd>{ with_spoken_forms(&change.words()) }</dd></div>
                }
            </dl>
            { rule(decision) }
        </div>
    }
}

fn letter(received: &ReceivedMessage, player: &Player) -> Html {
    let sender = received.message().map_or_else(|| tr!("A client"), |message| message.from.to_string());
    let words: Vec<String> = [received.words(player.names())].into_iter().chain(received.entries()).collect();
    html! {
        <div class="reads">
            <p><b>{ sender }{ translated(": ") }</b><small>{ translated(text::kind(&received.packet)) }</small></p>
            <p>{ "“" }{ words.join(language::gap()) }{ "”" }</p>
        </div>
    }
}

fn check(Check { comparison, is_skipped }: &Check, server: ServerId) -> Html {
    let numbers = match comparison {
        Comparison::Votes { granted, refused, members } => {
            let sign = |voter| {
                if granted.contains(voter) {
                    "✓"
                } else if refused.contains(voter) {
                    "✕"
                } else {
                    "?"
                }
            };
            let voters =
                members.voters.union(members.outgoing).iter().map(|voter| (voter, sign(voter).to_owned()));
            Some(voters_row(voters.collect(), comparison, *members, server))
        }
        Comparison::Copies { stored, members, .. } => {
            let voters = stored.iter().map(|(voter, index)| (*voter, index.to_string()));
            Some(voters_row(voters.collect(), comparison, *members, server))
        }
        _ => comparison.pair().map(pair),
    };
    let class =
        classes!("weighing", is_skipped.then_some("skipped"), numbers.is_none().then_some("in-a-line"));
    html! {
        <div {class}>
            <h3><span>{ comparison.question() }</span>if *is_skipped { { " " }<b>{ translated("skipped") }</b> }</h3>
            { numbers.unwrap_or_else(|| html! { <p>{ comparison.numbers() }</p> }) }
        </div>
    }
}

fn pair(Pair { theirs, sign, own }: Pair) -> Html {
    let side = |Side { label, value, term, .. }| html! { <p><small>{ label }</small>{ " " }<b class={term.map(term_class)}>{ value }</b></p> };
    html! { <div class="two-sides">{ side(theirs) }<b>{ sign }</b>{ side(own) }</div> }
}

/// Draws each voter with its vote or its `matchIndex`. The voters that count toward the majority come first, and a line marks the majority.
fn voters_row(
    mut voters: Vec<(ServerId, String)>,
    comparison: &Comparison,
    members: Membership,
    server: ServerId,
) -> Html {
    let counted = comparison.counted();
    voters.sort_unstable_by_key(|(voter, _)| (Reverse(counted.contains(*voter)), *voter != server, *voter));
    let majority = (!members.is_joint()).then(|| raft::majority(members.voters) as usize);
    let voter = |(place, (voter, value)): (usize, (ServerId, String))| {
        let class = classes!(
            counted.contains(voter).then_some("counts"),
            (majority == Some(place)).then_some("beyond")
        );
        let name = if voter == server { tr!("me") } else { voter.to_string() };
        html! { <li {class}><small>{ name }</small>{ " " }<b>{ with_spoken_forms(&value) }</b></li> }
    };
    html! {
        <>
            <ul class="voters">{ for voters.into_iter().enumerate().map(voter) }</ul>
            if members.is_joint() { <p>{ comparison.numbers() }</p> }
        </>
    }
}

/// Draws the rule that the server followed, with its source in the paper or the thesis. If a flaw affected the decision, draws the rule
/// that the flaw switched off instead.
fn rule(decision: &Decision) -> Html {
    if let Some(flaw) = decision.flaw() {
        let link = source(Some(Source { section: flaw.section(), rule: flaw.rule().name() }));
        return html! { <p class="by-rule off">{ link }{ " " }<span>{ tr!("This rule is off: {}.", translated(rule_broken_by(flaw))) }</span></p> };
    }
    let ruling = decision.main();
    // If the decision includes counting how many servers store an entry, show the leader's commit rule. A leader does this count after an
    // acknowledgement.
    let counts_copies =
        ruling.checks.iter().any(|check| matches!(check.comparison, Comparison::Copies { .. }));
    let rule = if counts_copies { Some(raft::Rule::Leaders4) } else { ruling.reason.rule() };
    let Some(rule) = rule else { return Html::default() };
    let (words, is_in_figure) = rules::words_of(rule);
    let section = if is_in_figure {
        translatable("Figure 2")
    } else {
        ruling.reason.section().unwrap_or(rule.section())
    };
    html! { <p class="by-rule">{ source(Some(Source { section, rule: rule.name() })) }{ " " }<span>{ translated(words) }</span></p> }
}
