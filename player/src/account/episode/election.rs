//! Elections and step-downs.
//!
//! An election episode begins when no majority hears a leader, or when a server asks for votes. It ends when a candidate wins, or when the
//! existing leader prevails: a majority hears that leader, and no server challenges it any more.

use experiment::ObservedStep;
use raft::{Duration, ElectionCause, Reason, Refusal, ServerId, ServerSet, Term, Time};
use sim::{Action, ClusterAction, EventKind, Host, Packet, ServerAction, Status, World};

use super::actions::Deed;
use super::{Cause, Episode, Kind, Milestone, on_the_clock};
use crate::account::leadership::{Leaders, heard_leader, is_challenger};
use crate::account::outlook::{self, Obstacle};
use crate::account::{Account, MessageKind, reasons};

/// An `Election` keeps only this many of its latest `rounds`, and this many of its latest `gaps` (periods without a leader). Its totals
/// still include the older ones.
const MAX_ROUNDS: usize = 6;

/// An election, which can take several terms.
#[derive(Clone, PartialEq, Default, Debug)]
pub struct Election {
    /// The latest rounds of the election, one for each term.
    pub rounds: Vec<Round>,
    /// The number of terms in which a server asked for votes.
    pub terms: u32,
    /// How often a server has asked for votes, not counting pre-votes.
    pub campaigns: u32,
    /// How often a server has asked for pre-votes.
    pub pre_votes: u32,
    /// The number of terms in which the vote was split so that no candidate could win (see `Round::is_tie`).
    pub ties: u32,
    /// The server that most recently asked for votes or pre-votes.
    pub last_candidate: Option<ServerId>,
    /// The latest campaign that couldn't succeed because the candidate's log was out of date.
    pub stale_campaign: Option<Campaign>,
    /// The servers that have asked for votes or pre-votes.
    pub candidates: ServerSet,
    /// The number of vote and pre-vote messages that were sent, counting both requests and replies.
    pub vote_messages: u64,
    /// The leader that stepped down because it saw a higher term during this election.
    pub deposed: Option<ServerId>,
    /// The server whose higher term made the `deposed` leader step down, and that server's reason for starting the new term.
    pub deposer: Option<(ServerId, Motive)>,
    /// How the election ended; `None` while it is open.
    pub outcome: Option<ElectionOutcome>,
    /// The most recent periods of this election in which the cluster had no working leader, meaning no leader that a majority could hear.
    pub gaps: Vec<Gap>,
    /// The total length of the older gaps that were dropped from `gaps`.
    earlier_gaps: Duration,
    /// Whether the election was blocked just after the latest action. A blocked election can't finish until another action unblocks it (see
    /// `Outlook::is_blocked`).
    was_blocked: bool,
}

/// A period in which no majority heard a leader. The period begins when the leader crashes, steps down or loses its majority.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Gap {
    /// When the gap began.
    pub from: Time,
    /// When the gap ended; `None` if it hasn't ended yet.
    pub until: Option<Time>,
}

/// Why a server has asked for votes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Motive {
    /// The server is no longer a member, so the leader stopped sending it heartbeats (thesis 4.2.3).
    Removed,
    /// The link from the leader was cut.
    CutOff,
    /// An action forced the server to time out.
    Forced,
    /// The leader transferred leadership to the server (thesis 3.10).
    Handover,
    /// The server's election timer ran out, and none of the more specific motives (`Removed`, `CutOff` or `Forced`) applies.
    TimedOut,
}

/// How an election has ended.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[expect(missing_docs, reason = "each variant explains its fields")]
pub enum ElectionOutcome {
    /// `leader` won `term` with `votes`, which include its own vote. `voters` is the total number of voters.
    Won { leader: ServerId, term: Term, votes: ServerSet, voters: u32 },
    /// No candidate won, and `leader` remained the leader of `term`.
    Prevailed { leader: ServerId, term: Term },
}

/// The campaigns of one term.
#[derive(Clone, PartialEq, Debug)]
pub struct Round {
    /// The term in which the campaigns took place.
    pub term: Term,
    /// The campaigns, in the order in which they began.
    pub campaigns: Vec<Campaign>,
    /// Whether at least two candidates could have won, and the votes have split so that none can (§5.2).
    pub is_tie: bool,
}

/// One candidate's attempt in one term.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Campaign {
    /// The server that asks for votes.
    pub candidate: ServerId,
    /// Why the candidate started the campaign.
    pub motive: Motive,
    /// What made it impossible for the candidate to win, regardless of timing. This is determined when the campaign starts.
    pub obstacle: Option<Obstacle>,
    /// The length of the candidate's election timeout, if that timeout started the campaign.
    pub timeout: Option<Duration>,
    /// The servers that voted for the candidate, including the candidate itself.
    pub granted: ServerSet,
    /// The servers that refused their vote because the candidate's log is behind (§5.4.1).
    pub refused_for_log: ServerSet,
    /// The servers that have refused because they had already voted in this term.
    pub refused_for_vote: ServerSet,
}

impl Gap {
    fn length(self, now: Time) -> Duration {
        on_the_clock(self.from, self.until.unwrap_or(now))
    }
}

impl Round {
    /// Whether all candidates have the same number of votes. The page only calls a split vote a "tie" in that case.
    pub fn has_equal_counts(&self) -> bool {
        let counts = || self.campaigns.iter().map(|campaign| campaign.granted.len());
        counts().all(|count| Some(count) == counts().max())
    }
}

impl Election {
    pub(crate) fn without_leader(since: Time) -> Election {
        Election { gaps: vec![Gap { from: since, until: None }], ..Election::default() }
    }

    /// The total time during this election in which no majority heard a leader. If there is still no such leader, the time up to `now` is
    /// included.
    pub fn leaderless(&self, now: Time) -> Duration {
        let gaps: u64 = self.gaps.iter().map(|gap| gap.length(now).as_micros()).sum();
        Duration::from_micros(self.earlier_gaps.as_micros() + gaps)
    }

    /// Whether no majority hears a leader at the moment.
    pub fn is_leaderless(&self) -> bool {
        self.gaps.last().is_some_and(|gap| gap.until.is_none())
    }

    /// The latest round, if it is a tie and no later term has begun.
    pub fn standing_tie(&self) -> Option<&Round> {
        self.rounds.last().filter(|round| round.is_tie && self.outcome.is_none())
    }

    fn set_leaderless(&mut self, is_leaderless: bool, now: Time) {
        if is_leaderless == self.is_leaderless() {
            return;
        }
        match self.gaps.last_mut() {
            Some(gap) if !is_leaderless => gap.until = Some(now),
            _ => self.gaps.push(Gap { from: now, until: None }),
        }
        if self.gaps.len() > MAX_ROUNDS {
            let dropped = self.gaps.remove(0).length(now);
            self.earlier_gaps = Duration::from_micros(self.earlier_gaps.as_micros() + dropped.as_micros());
        }
    }

    /// The server that started `term`, and why. If several servers started the same term, this prefers `messenger`, the server whose
    /// message carried the term to the leader.
    fn origin_of(&self, term: Term, messenger: ServerId) -> Option<(ServerId, Motive)> {
        let campaigns = &self.rounds.iter().find(|round| round.term == term)?.campaigns;
        let campaign = campaigns.iter().min_by_key(|campaign| campaign.candidate != messenger)?;
        Some((campaign.candidate, campaign.motive))
    }

    fn campaign_mut(&mut self, candidate: ServerId, term: Term) -> Option<&mut Campaign> {
        let round = self.rounds.iter_mut().find(|round| round.term == term)?;
        round.campaigns.iter_mut().find(|campaign| campaign.candidate == candidate)
    }

    /// Records a new campaign. Returns whether it is the first campaign in its term.
    fn add_campaign(
        &mut self,
        candidate: ServerId,
        term: Term,
        cause: ElectionCause,
        motive: Motive,
        world: &World,
    ) -> bool {
        let campaign = Campaign {
            candidate,
            motive,
            timeout: match cause {
                ElectionCause::NoLeader { timeout } | ElectionCause::NoWinner { timeout } => Some(timeout),
                _ => None,
            },
            obstacle: world.host(candidate).and_then(|host| outlook::of_candidate(host, world)),
            granted: ServerSet::from_iter([candidate]),
            refused_for_log: ServerSet::EMPTY,
            refused_for_vote: ServerSet::EMPTY,
        };
        self.campaigns += 1;
        if let Some(Obstacle::LogBehind { .. }) = campaign.obstacle {
            self.stale_campaign = Some(campaign);
        }
        let index = self.rounds.partition_point(|round| round.term < term);
        if let Some(round) = self.rounds.get_mut(index).filter(|round| round.term == term) {
            // A server that has forgotten its current term can campaign in the same term again. Keep only its new campaign.
            round.campaigns.retain(|earlier| earlier.candidate != candidate);
            round.campaigns.push(campaign);
            return false;
        }
        self.terms += 1;
        self.rounds.insert(index, Round { term, campaigns: vec![campaign], is_tie: false });
        if self.rounds.len() > MAX_ROUNDS {
            self.rounds.remove(0);
        }
        true
    }

    /// Returns the term of the latest round, if it has just become a tie.
    fn find_tie(&mut self, world: &World) -> Option<Term> {
        let round = self.rounds.last_mut().filter(|round| !round.is_tie)?;
        let term = round.term;
        let can_still_win = |campaign: &Campaign| {
            let Some(candidate) = world.host(campaign.candidate) else { return false };
            let has_vote_left = |voter: &Host| outlook::may_vote_for(voter, campaign.candidate, term);
            let undecided =
                outlook::willing_voters(candidate, world).intersection(world.servers_where(&has_vote_left));
            candidate.membership().is_quorum(campaign.granted.union(undecided))
        };
        let is_rival = |campaign: &&Campaign| {
            let stands = |host: &Host| host.status() == Status::Candidate && host.term() == term;
            let has_chance = |host: &Host| stands(host) && outlook::of_candidate(host, world).is_none();
            campaign.obstacle.is_none() && world.host(campaign.candidate).is_some_and(has_chance)
        };
        round.is_tie = round.campaigns.iter().filter(is_rival).count() >= 2
            && !round.campaigns.iter().any(can_still_win);
        self.ties += u32::from(round.is_tie);
        round.is_tie.then_some(term)
    }
}

fn is_open_election(episode: &Episode) -> bool {
    episode.is_open() && episode.election().is_some()
}

/// Whether, in this step, any server started an election, granted a vote or refused a vote for `voting_term`.
fn has_vote_in(voting_term: Term, step: &ObservedStep) -> bool {
    reasons(step).any(|(_, reason)| match reason {
        Reason::StartedElection { term, .. }
        | Reason::GrantedVote { term, pre_vote: false, .. }
        | Reason::RefusedVote { term, pre_vote: false, .. } => term == voting_term,
        _ => false,
    })
}

/// Whether an event can change who leads, or which servers count toward a majority.
fn may_change_leader(event: &EventKind) -> bool {
    use Reason::*;
    match event {
        EventKind::Explained { reason, .. } => matches!(
            reason,
            HigherTerm { .. }
                | StartedElection { .. }
                | StartedPreVote { .. }
                | GrantedVote { .. }
                | RefusedVote { .. }
                | BecameLeader { .. }
                | FollowsLeader { .. }
                | LostQuorum { .. }
                | LeftCluster { .. }
                | Resigned { .. }
                | ChangedMembership { .. }
        ),
        EventKind::Acted(_) | EventKind::Stopped { .. } | EventKind::CouldNotRead { .. } => true,
        _ => false,
    }
}

impl Account {
    /// The election that is going on.
    pub fn open_election(&self) -> Option<&Episode> {
        self.open_episodes().find(|episode| episode.election().is_some())
    }

    pub(crate) fn note_elections(&mut self, deed: Option<&Deed>, step: &ObservedStep) {
        if !step.happened.iter().any(|event| may_change_leader(&event.kind)) {
            return;
        }
        let world = step.world;
        if let Some(deed) = deed {
            self.join_election(deed, world);
        }
        let mut cause = self.actions.cause_of_step(self.now);
        for (server, reason) in reasons(step) {
            if let Some(step_down) = self.note_step_down(server, reason, step) {
                cause = step_down;
            }
            self.note_vote(server, reason, world);
        }

        let heard = heard_leader(world);
        if heard.is_none() && self.open_election().is_none() {
            self.begin_election(cause, deed, world);
        }
        let now = self.now;
        self.update_election(&mut |election, marks| {
            election.set_leaderless(heard.is_none(), now.at);
            let longer_tie =
                election.standing_tie().map(|round| round.term).filter(|term| has_vote_in(*term, step));
            marks.extend(election.find_tie(world).or(longer_tie).map(|term| Milestone::Tie { term }));
            let has_prevailed =
                |leader: &&Host| !world.hosts().iter().any(|host| is_challenger(host, leader));
            election.outcome = heard
                .filter(has_prevailed)
                .map(|leader| ElectionOutcome::Prevailed { leader: leader.id(), term: leader.term() });
            election.was_blocked = outlook::of_election(world).is_blocked();
        });
        self.leaders = Leaders::of(world);
    }

    /// Calls `change` on the election that is in progress. `change` can add milestones (notable moments of the election). If `change` sets
    /// the election's outcome, the election ends.
    fn update_election(&mut self, change: &mut dyn FnMut(&mut Election, &mut Vec<Milestone>)) {
        let now = self.now;
        self.update(&is_open_election, &mut |episode| {
            let Kind::Election(election) = &mut episode.kind else { return false };
            let mut milestones = Vec::new();
            change(election, &mut milestones);
            let is_over = election.outcome.is_some();
            milestones.into_iter().for_each(|milestone| episode.mark(now, milestone));
            is_over
        });
    }

    fn begin_election(&mut self, cause: Cause, deed: Option<&Deed>, world: &World) {
        let was_blocked = outlook::of_election(world).is_blocked();
        let episode = self.begin(Kind::Election(Election { was_blocked, ..Election::default() }), cause);
        if let Some(deed) = deed {
            episode.join(deed);
        }
    }

    /// Adds an action to the open election if it is relevant. While there is no leader, every fault and every fix is relevant. While there
    /// is a working leader, an action is only relevant if it forces a timeout, or blocks or unblocks the election.
    fn join_election(&mut self, deed: &Deed, world: &World) {
        let Some(election) = self.open_election().and_then(Episode::election) else { return };
        let joins = match deed.action {
            Action::Message(..)
            | Action::Cluster(ClusterAction::Request { .. } | ClusterAction::GiveUp(_)) => false,
            Action::Server(_, ServerAction::TimeOut | ServerAction::Campaign) => true,
            _ => {
                election.is_leaderless()
                    || heard_leader(world).is_none()
                    || election.was_blocked != outlook::of_election(world).is_blocked()
            }
        };
        if joins {
            self.update(&is_open_election, &mut |episode| {
                episode.join(deed);
                false
            });
        }
    }

    /// If `reason` made a leader step down, records a `StepDown` episode and returns that episode as the cause of what follows.
    fn note_step_down(&mut self, server: ServerId, reason: Reason, step: &ObservedStep) -> Option<Cause> {
        use Reason::{HigherTerm, LeftCluster, LostQuorum, Resigned};
        if !matches!(reason, HigherTerm { .. } | LostQuorum { .. } | LeftCluster { .. } | Resigned { .. }) {
            return None;
        }
        let term = self.leaders.take_term(server)?;
        // Only link the step-down to the open election if this server was the latest working leader. A leader that was cut off long ago has
        // nothing to do with the current election.
        let was_latest = self.leaders.heard.is_none_or(|(heard, _)| heard == server);
        let election = self.open_election().filter(|_| was_latest).map(|episode| episode.number);
        let origin = match reason {
            HigherTerm { from, new, .. } => {
                self.episodes().rev().find_map(|episode| episode.election()?.origin_of(new, from))
            }
            _ => None,
        };
        let cause = match (reason, election, self.actions.cause_of_step(self.now)) {
            (HigherTerm { .. }, Some(number), _) => {
                self.update_election(&mut |election, _| {
                    election.deposed = Some(server);
                    election.deposer = origin;
                });
                Cause::Episode { number }
            }
            (_, _, Cause::Action(deed)) => Cause::Action(deed),
            (LeftCluster { .. }, ..) => self.cause_of_removal(),
            _ => self.actions.last_to_change(server),
        };
        let message = step.happened.iter().find_map(|event| match (&event.kind, reason) {
            (
                EventKind::Arrived { packet: packet @ Packet::Raft(message), .. },
                HigherTerm { from, new, .. },
            ) if message.from == from && message.term == new => Some(MessageKind::of(packet, step.world)),
            _ => None,
        });
        self.record(Kind::StepDown { leader: server, term, reason, message, origin }, cause);
        Some(Cause::Episode { number: self.count })
    }

    fn note_vote(&mut self, server: ServerId, reason: Reason, world: &World) {
        let now = self.now;
        let decided = Milestone::Decided { server, reason };
        match reason {
            Reason::StartedElection { .. } | Reason::StartedPreVote { .. } => {
                self.note_campaign(server, reason, world)
            }
            Reason::GrantedVote { candidate, term, pre_vote: false, .. } => {
                self.update_election(&mut |election, _| {
                    if let Some(campaign) = election.campaign_mut(candidate, term) {
                        campaign.granted.insert(server);
                    }
                })
            }
            Reason::RefusedVote { candidate, term, because, pre_vote: false } => {
                self.update_election(&mut |election, marks| {
                    let Some(campaign) = election.campaign_mut(candidate, term) else { return };
                    if let Refusal::LogBehind { .. } = because {
                        marks.extend(campaign.refused_for_log.is_empty().then(|| decided.clone()));
                        campaign.refused_for_log.insert(server);
                    } else if let Refusal::AlreadyVoted { .. } = because {
                        campaign.refused_for_vote.insert(server);
                    }
                })
            }
            Reason::BecameLeader { term, voters: votes, of: voters, .. } => {
                self.wins += 1;
                // There may be no election episode in progress: after the episode has ended, delayed votes can still let another candidate
                // win an earlier term. Begin a new episode to record that win.
                if self.open_election().is_none() {
                    self.begin_election(self.actions.cause_of_step(now), None, world);
                }
                self.update_election(&mut |election, _| {
                    election.set_leaderless(false, now.at);
                    election.outcome = Some(ElectionOutcome::Won { leader: server, term, votes, voters });
                });
            }
            _ => {}
        }
    }

    fn motive_of(&self, candidate: ServerId, reason: Reason, world: &World) -> Motive {
        let (Reason::StartedElection { cause, .. } | Reason::StartedPreVote { cause, .. }) = reason else {
            return Motive::TimedOut;
        };
        let leader = self
            .leaders
            .heard
            .and_then(|(leader, _)| world.host(leader))
            .filter(|leader| leader.id() != candidate);
        let earlier = self.open_election().and_then(Episode::election).and_then(|election| {
            let mut campaigns = election.rounds.iter().flat_map(|round| &round.campaigns);
            campaigns.rfind(|campaign| campaign.candidate == candidate)
        });
        match (cause, leader) {
            (ElectionCause::MadeToTimeOut | ElectionCause::Asked, _) => Motive::Forced,
            (ElectionCause::Transfer { .. }, _) => Motive::Handover,
            (_, Some(leader)) if !leader.membership().all().contains(candidate) => Motive::Removed,
            (_, Some(leader)) if world.link(leader.id(), candidate).cut => Motive::CutOff,
            // A candidate that was cut off may retry after its link has healed. The retry keeps the motive `CutOff`.
            (ElectionCause::NoWinner { .. }, _)
                if earlier.is_some_and(|earlier| earlier.motive == Motive::CutOff) =>
            {
                Motive::CutOff
            }
            _ => Motive::TimedOut,
        }
    }

    fn note_campaign(&mut self, candidate: ServerId, reason: Reason, world: &World) {
        let now = self.now;
        let motive = self.motive_of(candidate, reason, world);
        if self.open_election().is_none() {
            match self.actions.cause_of_step(now) {
                Cause::Action(deed) => self.begin_election(Cause::Action(deed.clone()), Some(&deed), world),
                _ if motive == Motive::CutOff => {
                    self.begin_election(self.actions.last_to_change(candidate), None, world)
                }
                timer => self.begin_election(timer, None, world),
            }
        }
        self.update_election(&mut |election, marks| {
            election.last_candidate = Some(candidate);
            election.candidates.insert(candidate);
            let is_news = match reason {
                Reason::StartedElection { term, cause } => {
                    election.add_campaign(candidate, term, cause, motive, world)
                }
                _ => {
                    election.pre_votes += 1;
                    election.pre_votes == 1
                }
            };
            marks.extend(is_news.then_some(Milestone::Decided { server: candidate, reason }));
        });
    }
}
