//! Writes the captions of a figure, which is a sequence of pictures made from a run.

use experiment::{Experiment, Fate};
use language::{tr, translated};
use raft::Reason;
use scenario::flaw_does;
use sim::World;

use super::present::old_leader;
use super::{Speaker, Voice, Words, election};
use crate::account::{Account, Episode, Kind, MembershipChange, Milestone, Round};
use crate::decision::Decision;
use crate::servers::all_servers;
use crate::text::{operation, servers};
use crate::{Remark, Situation};

/// Sentences about the run's current moment, the most important first. `decision` is the decision that a server makes at this moment, if
/// any.
pub fn about_cursor(run: &Experiment, decision: Option<&Decision>) -> Vec<String> {
    let account = Account::of(run);
    let key_episode = account.and_then(|account| account.episode_at(run.moment()));
    let mut texts = match (key_episode, decision) {
        (Some(episode), _) => about_key_moment(episode, run, decision),
        (None, Some(decision)) => <[String; 2]>::from(decision.sentence()).into(),
        (None, None) => Vec::new(),
    };
    // If this step isn't one of the key moments of an episode (such as an election or a client's request), describe an episode that is
    // still in progress. If none is in progress, describe the state of the cluster.
    if key_episode.is_none() || texts.is_empty() {
        let open = account.and_then(|account| {
            account.open_episodes().max_by_key(|episode| episode.outlook(run).is_blocked())
        });
        let standing =
            open.map_or_else(|| how_it_stands(run.world()), |episode| episode.words(run, Voice::Reader));
        // If the episode in progress (such as an election) is blocked, the obstacle matters more than the details of a routine decision,
        // so drop those details.
        if open.is_some_and(|episode| episode.outlook(run).is_blocked()) {
            texts.clear();
        }
        texts.extend([standing.headline, standing.detail]);
    }
    texts.retain(|text| !text.is_empty());
    texts
}

fn about_key_moment(episode: &Episode, run: &Experiment, decision: Option<&Decision>) -> Vec<String> {
    let speaker = Speaker::new(episode, run, Voice::Reader);
    let here = || episode.key_moments.iter().filter(|key| key.moment == run.moment());
    let Some(last) = here().next_back() else { return Vec::new() };
    let Words { headline, detail, .. } = speaker.words();
    match (&last.milestone, &episode.kind) {
        // The caption already begins with the action, so only add the action's consequence.
        (Milestone::Outcome, Kind::Action { .. }) => Vec::from_iter((!detail.is_empty()).then_some(detail)),
        (Milestone::Outcome, Kind::Election(_)) => {
            [headline, detail].into_iter().chain(old_leader(run.world())).collect()
        }
        (Milestone::Tie { .. }, Kind::Election(election)) if let Some(round) = election.standing_tie() => {
            let Words { headline, detail, .. } = new_tie(round, run.world());
            vec![headline, detail]
        }
        (milestone, Kind::Membership(change)) => {
            about_members(change, milestone, Words::new(headline, detail), run)
        }
        (Milestone::Outcome, Kind::Request(request))
            if request.commit.is_some() && request.receipt.fate == Fate::Done && !episode.is_harm() =>
        {
            let write = operation(request.receipt.operation);
            vec![tr!("The client hears that {write} is committed."), detail]
        }
        (&Milestone::Decided { reason, .. }, kind) if !episode.is_harm() => {
            let decided = here().filter(|key| matches!(key.milestone, Milestone::Decided { .. }));
            let mut texts: Vec<String> =
                decided.map(|key| episode.key_moment_in_words(key, run, Voice::Reader)).collect();
            texts.push(match (reason, kind) {
                (Reason::Committed { .. }, Kind::Request(request)) => {
                    match Account::of(run).map_or(0, |account| account.writes_in_a_row(episode)) {
                        ..=1 => speaker.majority_had_it(request),
                        count => tr!("That makes {count} committed writes in a row."),
                    }
                }
                (
                    Reason::AppendedCommand { .. }
                    | Reason::SentEntries { .. }
                    | Reason::AppendedEntries { .. },
                    _,
                ) => speaker.obstacle(),
                (Reason::StartedElection { .. } | Reason::StartedPreVote { .. }, _)
                    if speaker.outlook.is_blocked() =>
                {
                    detail
                }
                _ => decision
                    .filter(|decision| decision.main().reason == reason)
                    .map(|decision| decision.sentence().1)
                    .unwrap_or_default(),
            });
            texts
        }
        _ => vec![headline, detail],
    }
}

/// The caption for a membership change. There is one for each of three stages: the leader appends the joint configuration, it appends the
/// new configuration, and the new configuration is committed (§6).
fn about_members(
    change: &MembershipChange,
    milestone: &Milestone,
    words: Words,
    run: &Experiment,
) -> Vec<String> {
    let MembershipChange { leader, membership, .. } = *change;
    let voters = servers(membership.voters);
    match milestone {
        Milestone::Decided { .. } if membership.is_joint() => {
            vec![
                tr!("{leader} appends a joint configuration, which has both the old and the new members."),
                words.detail,
            ]
        }
        Milestone::Decided { reason: Reason::ChangedMembership { leaves_joint: true, .. }, .. } => vec![
            tr!("The joint configuration is committed."),
            tr!("So {leader} appends the new configuration, which has only {voters}."),
        ],
        Milestone::Outcome
            if change.is_committed
                && run.world().leader() != Some(leader)
                && !membership.is_voter(leader) =>
        {
            vec![words.headline, tr!("{leader} is no longer a voter, so it steps down."), words.detail]
        }
        _ => vec![words.headline, words.detail],
    }
}

/// The text for a split vote. It applies as soon as no candidate can win any more, which can be before all servers have voted.
fn new_tie(round: &Round, world: &World) -> Words {
    let cast: u32 = round.campaigns.iter().map(|campaign| campaign.granted.len()).sum();
    if cast >= world.servers_where(&|host| host.server().is_some()).len() {
        return election::tie(round);
    }
    Words::new(
        tr!("Term {} will have no winner.", round.term),
        tr!(
            "Each server votes only once, and the votes are split ({}), so too few are left for a majority.",
            election::shares(round)
        ),
    )
}

/// Describes the state of the cluster. The second sentence (the detail) is omitted if it would predict what happens next, or if it is meant
/// for a visitor who can act on the cluster.
fn how_it_stands(world: &World) -> Words {
    let situation = Situation::of(world);
    let detail = match situation {
        Situation::Led(.., Remark::Crashed(_)) => {
            tr!("The cluster works as long as its leader can reach a majority.")
        }
        Situation::TwoLeaders(..) | Situation::Led(.., Remark::Cut | Remark::Forgetful(_)) => {
            situation.detail()
        }
        _ => String::new(),
    };
    Words::new(tr!("{}.", situation.headline()), detail)
}

/// A sentence for each Raft rule that a flaw (a deliberate bug) currently switches off.
pub fn rules_off(world: &World) -> Vec<String> {
    let sentence = |flaw| {
        let having = world.servers_where(&|host| world.setup().of(host.id()).config.flaws.has(flaw));
        let does = translated(flaw_does(flaw));
        if having == all_servers(world) {
            Some(tr!("This run switches off a Raft rule: {}.", does))
        } else {
            (!having.is_empty())
                .then(|| tr!("This run switches off a Raft rule on {}: {}.", servers(having), does))
        }
    };
    world.setup().flaws().iter().filter_map(sentence).collect()
}
