//! The focus of a figure's step that is a key moment of an election.
//!
//! The usual focus has all votes since the step before, also those of earlier terms and those that weren't counted. These would contradict
//! the caption.

use player::account::{Account, ElectionOutcome, Kind, Milestone};
use player::servers::all_servers;
use raft::Reason;

use super::{StageFocus, counters, replies};
use crate::features::prelude::*;
use crate::features::stage::inputs::StageInputs;
use crate::features::stage::label::{Anchor, Label, Tone};

/// `None` at any other moment.
pub(in crate::features::stage) fn of_election(inputs: StageInputs<'_>) -> Option<StageFocus> {
    let run = inputs.run;
    let world = run.world();
    let episode = Account::of(run)?.episode_at(run.moment())?;
    let key = episode.key_moments.iter().rfind(|key| key.moment == run.moment())?;
    let labels = match (&key.milestone, &episode.kind) {
        (_, Kind::StepDown { leader, .. }) => {
            let label = Label::at(*leader, Tone::Neutral, text::capitalize(&tr!("stepped down")));
            [label].into_iter().chain(replies::deciding_message(inputs)).collect()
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
            let labels = campaigns.filter_map(|campaign| {
                let host = world.host(campaign.candidate)?;
                let label =
                    counters::votes(host, campaign.granted.len(), host.membership().voters.len(), false);
                Some(Label { counter: None, ..label })
            });
            labels.collect()
        }
        _ => return None,
    };
    Some(StageFocus { labels, is_written: true, ..StageFocus::default() })
}
