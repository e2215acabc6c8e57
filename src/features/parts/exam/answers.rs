//! Draws the analysis of the logs that the visitor has made up: whether they can occur in Raft, who can win the next election, and what can
//! happen to each entry. The analysis is hidden while a practice question is unanswered.

use ::exam::{Candidacy, Chance, Fate, Outlook, PuzzleKind, Verdict};

use super::{Quiz, State};
use crate::features::exam;
use crate::features::prelude::*;
use crate::features::shared::draw::labeled_button;
use crate::ui::with_spoken_forms;

pub(super) fn answers(cx: &FeatureContext<State>, on: &Callback<Command>) -> Html {
    let state = cx.state;
    let is_impossible = matches!(state.verdict, Verdict::Impossible(_));
    html! {
        <div class="exam-answers">
            { state.quiz.as_ref().map(|quiz| question(quiz, on)) }
            if state.error.is_some() {
                <section><p>{ translated("Correct the logs to get an answer. The cells still show your previous logs.") }</p></section>
            } else if !state.is_asking() {
                { occurrence(cx, on) }
                if !is_impossible {
                    <section>
                        <h3>{ translated("Who can win the next election?") }</h3>
                        { for state.named.logs.candidacies().iter().map(|candidacy| votes(candidacy, state)) }
                        <small>{ with_spoken_forms(translated("A server grants its vote unless its own log is more up-to-date. A log is more up-to-date if it ends in a later term, or ends in the same term and is longer (§5.4.1).")) }</small>
                    </section>
                    <section>
                        <h3>{ translated("What can become of each entry?") }</h3>
                        if state.named.logs.known().count() < state.named.logs.servers().len() {
                            <p>{ translated("That depends on the logs that aren't given. Enter them, too.") }</p>
                        } else {
                            <ul>{ for state.outlooks.iter().enumerate().map(|outlook| fate(outlook, cx, on)) }</ul>
                            <small>{ Fate::assumptions() }</small>
                        }
                    </section>
                }
            }
        </div>
    }
}

fn question(Quiz { kind, puzzle, given }: &Quiz, on: &Callback<Command>) -> Html {
    let next = exam::Command::Open(PuzzleKind::ALL[*kind as usize].1.to_owned());
    html! {
        <section class="turn" role="group" aria-label={translated("Your answer")} tabindex="-1">
            <p data-say="">
                if let Some(given) = given {
                    <b>{ if *given == puzzle.is_yes { translated("Right. ") } else { translated("Not quite. ") } }</b>
                    { puzzle.entry.map(|entry| puzzle.logs.fate(entry).sentence()) }
                }
            </p>
            <div class="exam-row">
                if given.is_none() {
                    { labeled_button(exam::Command::Answer(true), translatable("Yes"), on) }
                    { labeled_button(exam::Command::Answer(false), translatable("No"), on) }
                } else {
                    { labeled_button(next, translatable("Next question"), on) }
                    { labeled_button(exam::Command::Open(puzzle.logs.to_string()), translatable("Change these logs"), on) }
                }
            </div>
        </section>
    }
}

/// Draws a button that opens a run, unless the host page has locked the command.
fn play(
    command: exam::Command,
    words: &'static str,
    cx: &FeatureContext<State>,
    on: &Callback<Command>,
) -> Option<Html> {
    (!cx.view.is_locked(command.clone())).then(|| labeled_button(command, words, on))
}

fn occurrence(cx: &FeatureContext<State>, on: &Callback<Command>) -> Html {
    let State { verdict, named, .. } = cx.state;
    html! {
        <section>
            <h3 data-say="">{ verdict.sentence() }</h3>
            if let Verdict::Possible(rounds) = verdict {
                <ol>for round in rounds { <li>{ named.rename(&round.sentence()) }</li> }</ol>
                <div class="exam-row">
                    { play(exam::Command::Play(None), translatable("Play this history"), cx, on) }
                    { play(exam::Command::PlayOn, translatable("Play on from here"), cx, on) }
                </div>
                if let Some(legend) = named.legend() { <small>{ legend }</small> }
            } else if let Verdict::Impossible(proof) = verdict {
                <p>{ named.rename(&proof.explanation_for(&named.logs)) }</p>
            }
        </section>
    }
}

fn votes(candidacy: &Candidacy, state: &State) -> Html {
    let sign = match candidacy.chance {
        Chance::Can => "✓ ",
        Chance::Cannot => "✕ ",
        Chance::Depends => "? ",
    };
    html! {
        <details>
            <summary>{ with_spoken_forms(&(sign.to_owned() + &state.named.rename(&candidacy.sentence(&state.named.logs)))) }</summary>
            <ul>for ballot in &candidacy.ballots { <li>{ state.named.rename(&ballot.sentence()) }</li> }</ul>
        </details>
    }
}

fn fate((place, outlook): (usize, &Outlook), cx: &FeatureContext<State>, on: &Callback<Command>) -> Html {
    let name = cx.state.named.rename(&outlook.name());
    html! {
        <li>
            <b>{ name.clone() }{ translated(": ") }</b>{ outlook.fate.sentence() }
            if let Fate::Open { .. } = outlook.fate {
                <div class="exam-row" role="group" aria-label={name}>
                    { play(exam::Command::Play(Some((place, true))), translatable("See it committed"), cx, on) }
                    { play(exam::Command::Play(Some((place, false))), translatable("See it lost"), cx, on) }
                </div>
            }
        </li>
    }
}
