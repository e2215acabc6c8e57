//! Chooses the labels for a static picture of an important step in a run (a `KeyMoment`), such as the end of an election.
//!
//! The usual labels cover everything that has happened since the previous step, such as the votes of an election that is already over.
//! In a static picture, those labels would contradict the caption.

use player::Named;
use player::account::{Account, Campaign, ElectionOutcome, Kind, Milestone};
use player::servers::all_servers;
use raft::Reason;
use scenario::focus::Keyword;

use super::{StageFocus, counters, replies, step};
use crate::features::prelude::*;
use crate::features::stage::inputs::StageInputs;
use crate::features::stage::label::{Anchor, Label, Reliance, Tone};
use crate::features::stage::servers::description;

/// The labels and messages to emphasize in a static picture of the current moment. Returns `None` unless the moment is an important step
/// (`KeyMoment`) of a kind that has its own labels, such as the start or the end of an election.
pub(in crate::features::stage) fn of_key_moment(inputs: StageInputs<'_>) -> Option<StageFocus> {
    let run = inputs.run;
    let world = run.world();
    let episode = Account::of(run)?.episode_at(run.moment())?;
    let key = episode.key_moments.iter().rfind(|key| key.moment == run.moment())?;
    let about = |keywords: &[Keyword]| Some(step::focus_on(Named::about(keywords), inputs));
    let labels = match (&key.milestone, &episode.kind) {
        (_, Kind::StepDown { leader, .. }) => {
            [replies::step_down(*leader)].into_iter().chain(replies::deciding_message(inputs)).collect()
        }
        (Milestone::Decided { reason: Reason::StartedElection { .. }, .. }, Kind::Election(_)) => {
            [counters::of_candidates(all_servers(world), world), replies::unsent_requests(world)].concat()
        }
        (Milestone::Outcome, Kind::Election(election)) => {
            let ElectionOutcome::Won { leader: vote, votes, .. } = election.outcome? else { return None };
            let words = text::capitalize(&tr!("voted {vote}"));
            let arrow = |voter| Label::new(Anchor::between(voter, vote), Tone::Yes, words.clone());
            votes.without(vote).iter().map(arrow).collect()
        }
        (Milestone::Tie { .. }, Kind::Election(election)) => {
            let campaigns = election.standing_tie()?.campaigns.iter();
            let count = |campaign: &Campaign| {
                Label::at(
                    campaign.candidate,
                    Tone::Neutral,
                    description::votes(campaign.granted.len(), false),
                )
            };
            let labels = campaigns.map(count).collect();
            return Some(StageFocus { labels, reliance: Reliance::All, ..StageFocus::default() });
        }
        (_, Kind::Request(_)) => return about(&[Keyword::Send, Keyword::Answer, Keyword::Lost]),
        (_, Kind::Repair(_)) => return about(&[Keyword::Send, Keyword::Snapshot]),
        (_, Kind::Membership(_)) => return about(&[Keyword::Send, Keyword::StepDown]),
        _ => return None,
    };
    Some(StageFocus { labels, reliance: Reliance::First, ..StageFocus::default() })
}
