//! Text for log repairs, step-downs, membership changes, actions and manually handled messages.

use std::ops::RangeInclusive;

use language::{tr, translated};
use raft::{LogIndex, Reason, ServerId, Term};
use scenario::entry_range;
use sim::{Action, Endpoint, EventKind, LossCause, MessageAction, ServerAction, Setting, SettingUnit};

use super::{Speaker, Voice, Words, joined, why_it_stood, with_rule_off};
use crate::account::{Delivery, Effect, HandledMessage, MembershipChange, MessageKind, Motive, Repair};
use crate::text::{self, configuration, servers};

impl Speaker<'_> {
    pub(super) fn repair(&self, repair: &Repair) -> Words {
        let Repair { follower, leader, refusals, .. } = *repair;
        let refused = match refusals {
            0 => String::new(),
            1 => tr!("It refused once, because their logs didn't match."),
            _ => tr!("It refused {refusals} times, because their logs didn't match."),
        };
        if self.outlook.is_blocked() {
            return Words::new(tr!("{leader} can't repair the log of {follower}."), self.obstacle());
        }
        // A figure (a recorded run with captions, described in `Voice::Reader`) can have a step at the exact moment when a log repair
        // becomes possible. None of the repair's messages have arrived by then, so that step needs its own text.
        let is_before_messages =
            self.episode.start == self.run.moment() && refusals == 0 && repair.deleted.is_none();
        if self.episode.is_open() && self.voice == Voice::Reader && is_before_messages {
            let headline = tr!("{follower} is missing entries from the leader {leader}.");
            let log = |server| self.world.host(server).map(sim::Host::log);
            let is_compacted = log(follower)
                .zip(log(leader))
                .is_some_and(|(own, leaders)| own.last_index() < leaders.base_index());
            let next = match is_compacted {
                true => tr!("{leader} has compacted its log, so it will send a snapshot."),
                false => tr!("{leader} can reach it now, and will send them."),
            };
            return Words::new(headline, next);
        }
        if self.episode.is_open() {
            let rule = tr!("{leader} finds the last entry they share and sends everything after it.");
            return Words::new(tr!("{follower} is catching up with the leader {leader}."), rule);
        }
        if !repair.is_complete {
            return Words::new(tr!("The repair of {follower}'s log was interrupted."), refused);
        }
        let range = |range: &RangeInclusive<LogIndex>| entry_range(*range.start(), *range.end());
        let snapshot = repair
            .snapshot
            .map(|index| tr!("{leader} had compacted its log, so it sent a snapshot up to entry {index}."));
        let entries = match (&repair.deleted, &repair.stored) {
            (Some(deleted), Some(stored)) => {
                tr!("{follower} deleted its {}, and stored the leader's {}.", range(deleted), range(stored))
            }
            (_, Some(stored)) => tr!("{follower} stored {}.", range(stored)),
            (_, None) => String::new(),
        };
        let snapshot = snapshot.unwrap_or_default();
        // A caption may only have room for one of these sentences. Deleted entries matter most, so they come first.
        let detail = match repair.deleted {
            Some(_) => joined([entries, refused, snapshot]),
            None => joined([refused, snapshot, entries]),
        };
        match self.episode.start == self.episode.latest() {
            true => Words::new(tr!("{follower} caught up with the leader {leader}."), detail),
            false => Words::new(
                tr!("{follower} caught up with the leader {leader} in {}.", self.duration()),
                detail,
            ),
        }
    }

    pub(super) fn membership(&self, change: &MembershipChange) -> Words {
        let members = configuration(change.membership.without_outgoing());
        if self.episode.is_open() {
            let rule = match change.membership.is_joint() {
                true => {
                    tr!("For now, each decision needs a majority of both the old and the new members (§6).")
                }
                false => {
                    tr!("A membership change is a log entry. It takes effect as soon as it is stored (§6).")
                }
            };
            let detail = if self.outlook.is_blocked() { self.obstacle() } else { rule };
            Words::new(tr!("{} is changing the members to {members}.", change.leader), detail)
        } else if change.is_committed {
            let voters = change.membership.voters;
            let majority = tr!("A majority is now {} of {}.", raft::majority(voters), voters.len());
            let committed = tr!("The change was committed after {}.", self.duration());
            Words::new(tr!("The members have changed to {members}."), joined([committed, majority]))
        } else {
            Words::new(tr!("The membership change was overwritten."), tr!("It was never committed."))
        }
    }

    pub(super) fn action(&self, action: &Action, effect: Effect) -> Words {
        let only = |headline| Words::new(headline, String::new());
        match (action, effect) {
            (_, Effect::AllCrashed) => Words::new(
                tr!("The last server has crashed."),
                tr!("A crash alone erases memory, but not the disk."),
            ),
            (_, Effect::LostVote { server, candidate }) if self.voice != Voice::Beginner => Words::new(
                tr!("{server} has crashed."),
                tr!("Its vote for {candidate} wasn't on its disk yet, so the crash erased that vote."),
            ),
            (&Action::Server(server, ServerAction::Crash | ServerAction::CrashSynced), _) => {
                only(tr!("{server} has crashed."))
            }
            (&Action::Server(server, ServerAction::Restart), Effect::Decided { .. }) => {
                only(tr!("{server} is running again."))
            }
            (
                &Action::Server(server, ServerAction::TimeOut),
                Effect::Decided {
                    reason: Reason::StartedElection { .. } | Reason::StartedPreVote { .. },
                    ..
                },
            ) => only(tr!("{server} was forced to time out.")),
            (&Action::Server(server, ServerAction::Pause), _) => Words::new(
                tr!("{server} is paused."),
                tr!("Unlike a crashed server, it keeps its memory. Messages wait until it resumes."),
            ),
            (&Action::Set(Setting::Flaw(flaw, true)), _) if self.voice == Voice::Reader => {
                Words::new(tr!("A Raft rule is off."), with_rule_off(flaw))
            }
            (&Action::Set(Setting::Flaw(flaw, true)), _) => {
                Words::new(tr!("A Raft rule is off. Can you break the cluster?"), with_rule_off(flaw))
            }
            (Action::Set(Setting::Flaw(_, false)), _) => {
                Words::new(tr!("The rule is on again."), tr!("That doesn't undo any damage."))
            }
            (Action::Set(setting), _) if let Some(words) = switch(*setting) => words,
            (_, Effect::CannotHear { followers, leader }) => Words::new(
                tr!("{} can't hear the leader {leader}.", servers(followers)),
                tr!("Without heartbeats, a follower times out and asks for votes."),
            ),
            (_, Effect::CannotReply { followers, leader }) => Words::new(
                tr!("The leader {leader} can't hear {}.", servers(followers)),
                tr!("Heartbeats still arrive, so nobody times out. Only the replies are lost."),
            ),
            (_, Effect::BetweenFollowers) => Words::new(
                tr!("A link is cut, but the leader doesn't need it."),
                tr!("Followers talk to each other only in an election."),
            ),
            (Action::Cluster(sim::ClusterAction::Partition(sides)), Effect::None)
                if let [side] = sides[..] =>
            {
                only(tr!("The network is split: {} can't reach the others.", servers(side)))
            }
            (_, Effect::AllHealed) => only(tr!("All links work again.")),
            (_, Effect::Decided { server, reason }) => Words::of_sentence(text::reason(server, reason)),
            (_, Effect::None | Effect::LostVote { .. }) => Words::of_event(EventKind::Acted(action.clone())),
        }
    }

    pub(super) fn message(&self, message: &HandledMessage) -> Words {
        let name = name_of(message);
        let changed_nothing = || tr!("{name} changed nothing.");
        match message.delivery {
            None if message.action == MessageAction::Hold => {
                Words::new(tr!("{name} is held."), tr!("It arrives only when it is released."))
            }
            None if message.action == MessageAction::Duplicate => {
                Words::new(tr!("{name} was duplicated."), self.obstacle())
            }
            None => Words::new(tr!("{name} is on its way."), self.obstacle()),
            Some(Delivery::Lost { cause: LossCause::ReceiverCrashed }) => {
                Words::new(tr!("{name} was lost."), tr!("Its receiver wasn't running."))
            }
            Some(Delivery::Lost { .. }) => {
                Words::new(tr!("{name} was lost."), tr!("Raft expects this: servers retry or time out."))
            }
            Some(Delivery::Decided { server, reason }) => {
                let decision = Words::of_sentence(text::reason(server, reason));
                Words::new(tr!("{name} has arrived."), joined([decision.headline, decision.detail]))
            }
            Some(Delivery::Ignored { server }) => {
                Words::new(changed_nothing(), tr!("{server} ignored it, because it was out of date."))
            }
            Some(Delivery::NothingNew { server, matched, last }) => {
                let had = match matched {
                    LogIndex::ZERO => tr!("It had no entries for {server}."),
                    _ => tr!("{server} already had entry {matched}."),
                };
                let kept = (matched < last)
                    .then(|| tr!("Nothing conflicted, so it kept {}.", entry_range(matched.next(), last)));
                Words::new(tr!("{name} didn't change any log."), joined([had, kept.unwrap_or_default()]))
            }
            Some(Delivery::Arrived) => {
                Words::new(tr!("{name} has arrived."), tr!("No server had to make a decision."))
            }
        }
    }
}

pub(super) fn step_down(
    leader: ServerId,
    term: Term,
    reason: Reason,
    message: Option<MessageKind>,
    origin: Option<(ServerId, Motive)>,
) -> Words {
    match reason {
        Reason::HigherTerm { from, new, .. } if let Some(message) = message => Words::new(
            match origin {
                Some((removed, Motive::Removed)) if removed == from => {
                    tr!("{leader} stepped down, because the removed server {from} brought term {new}.")
                }
                _ => tr!("{leader} stepped down, because {from} brought term {new}."),
            },
            joined([
                origin.map(|(server, motive)| why_it_stood(server, motive)).unwrap_or_default(),
                tr!(
                    "{leader} led term {term}, but the {} from {from} had the newer term {new}.",
                    message.name()
                ),
            ]),
        ),
        Reason::LostQuorum { .. } => Words::new(
            tr!("{leader} stepped down, because it couldn't hear a majority."),
            tr!("The check-quorum option makes a leader do that."),
        ),
        _ => Words::of_sentence(text::reason(leader, reason)),
    }
}

/// The text for switching an option on or off. `None` if the setting isn't an on/off option.
fn switch(setting: Setting) -> Option<Words> {
    let (kind, value) = setting.parts()?;
    let option = Some(kind.description()).filter(|option| option.unit == SettingUnit::Switch)?;
    Some(match value {
        Some(_) => Words::new(
            tr!("The {} option is on.", option.name),
            tr!("With {}, {}.", option.name, translated(option.sentence)),
        ),
        None => Words::new(tr!("The {} option is off.", option.name), String::new()),
    })
}

/// Names a message so that it can be the subject of a sentence, as in *The heartbeat from S1 to S2*.
fn name_of(HandledMessage { packet, kind, .. }: &HandledMessage) -> String {
    match (packet.from(), packet.to()) {
        (Endpoint::Server(from), Endpoint::Server(to)) => tr!("The {} from {from} to {to}", kind.name()),
        (Endpoint::Server(from), Endpoint::Client(_)) => tr!("The answer from {from}"),
        (Endpoint::Client(_), to) => tr!("The request to {}", text::endpoint(to)),
    }
}
