//! Decides what the picture emphasizes. Only this module chooses labels, and it chooses the labels that illustrate the sentence above the
//! picture.
//!
//! | the sentence is about | its labels come from |
//! | --- | --- |
//! | the selected server | `sight` |
//! | an episode of the run, such as an election or a request | `episode` |
//! | a step of a lesson or a figure | `step` and `sentence`, plus `callouts` for labels that the author wrote |
//! | a key moment, in the picture of a recorded run | `still` |
//!
//! `facts` chooses the durations and options that are shown below the cluster. A step's annotations, such as outlines around groups of
//! servers, have their own labels (see `stage/marks`).

mod callouts;
pub(super) mod counters;
mod episode;
pub(super) mod facts;
mod messages;
mod replies;
mod sentence;
mod sight;
mod step;
pub(super) mod still;

use player::account::Account;
use player::sight::Sight;
use sim::MessageId;

use super::inputs::{StageInputs, visible};
use super::label::{Anchor, Label, Reliance};
use crate::features::prelude::*;

pub(super) use step::link_sentences;

/// What stands out in the picture.
#[derive(Clone, PartialEq, Default)]
pub(super) struct StageFocus {
    /// The servers that the current lesson step mentions.
    pub(super) named: ServerSet,
    /// The messages that the sentence above the picture is about. All other messages are drawn as small gray dots.
    pub(super) messages: Vec<MessageId>,
    /// The labels to show, the most important first.
    pub(super) labels: Vec<Label>,
    /// Whether the sentence above the picture is about which servers can reach each other. If so, the working links are emphasized.
    pub(super) is_about_reach: bool,
    pub(super) reliance: Reliance,
}

player::linked! {
    static OF_EPISODE: fn(StageInputs<'_>) -> StageFocus = episode::focus;
    fn of_episode();
    /// Registers the lazily loaded code that labels an episode of the run, such as an election. A lesson only needs this code once the
    /// reader changes the run.
    pub(crate) fn link_episodes();
}

player::linked! {
    static OF_SIGHT: fn(&Sight, StageInputs<'_>) -> StageFocus = sight::focus;
    fn of_sight();
    /// Registers the lazily loaded code that shows how the selected server learned what it knows.
    pub(crate) fn link_sight();
}

impl StageFocus {
    pub(super) fn of(inputs: StageInputs<'_>) -> StageFocus {
        let mut focus = match inputs.viewpoint.sight {
            Some(sight) => of_sight().map(|focus| focus(sight, inputs)).unwrap_or_default(),
            None if follows_account(inputs) => of_episode().map(|focus| focus(inputs)).unwrap_or_default(),
            None => step::focus(inputs),
        };
        // The message whose card is open always gets a label, which comes first.
        if let Some(Selected::Message(selected)) = inputs.marked.selection
            && !inputs.controls.has_menu
            && let Some((_, flight)) = visible(inputs).into_iter().find(|(id, _)| *id == selected)
        {
            focus.labels.retain(|label| !matches!(label.anchor, Anchor::Flight { id, .. } if id == selected));
            focus.labels.insert(0, messages::in_flight(selected, flight, inputs));
        }
        focus
    }
}

/// The candidate that a running server has voted for, while the vote in the server's term is split.
pub(super) fn split_vote(host: &Host, inputs: StageInputs<'_>) -> Option<ServerId> {
    let round = Account::of(inputs.run)?.open_election()?.election()?.standing_tie()?;
    let is_shown = follows_account(inputs) && inputs.viewpoint.sight.is_none();
    let is_voter = host.server().is_some() && host.term() == round.term;
    host.vote().filter(|_| is_shown && is_voter)
}

/// Whether the labels in the picture illustrate the generated summary of the run (`Account`) instead of a lesson's step. They do in free
/// play, and once the reader has changed a lesson's run. They don't if the reader hasn't learned the summary's terminology yet, or if the
/// summary could give away the answer to a question.
fn follows_account(inputs: StageInputs<'_>) -> bool {
    let player = inputs.player;
    let is_own_run = player.is_free() || player.has_changed_run() && !player.is_at_step();
    let knows_words = !inputs.is_plain() && !player.names().are_given();
    is_own_run
        && knows_words
        && player.account().is_some()
        && !inputs.is_figure_step
        && !player.has_guests()
        && !player.hides_forecasts()
        && player.turning_point().is_none()
}
