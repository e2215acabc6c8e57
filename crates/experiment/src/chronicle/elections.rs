//! Tracks the outcomes of elections: which server won, and why other candidates couldn't win.

use raft::{ElectionCause, LogIndex, Reason, Refusal, ServerId, ServerSet, Term};
use sim::{Host, Moment, Setup, Status, World};

use super::feat::{Feat, Feats};

/// The most recent election outcome of each kind (a win, a split vote and so on), with the moment when it happened.
#[derive(Clone, Default, Debug)]
pub struct Elections {
    /// The election win in the highest term that has a winner: the moment, the winner and the term.
    pub win: Option<(Moment, ServerId, Term)>,
    /// The latest split vote: the moment, the candidates and the term.
    pub split: Option<(Moment, ServerSet, Term)>,
    /// The latest time that a candidate's log was too out of date to get a majority of votes: the moment, the candidate and the term.
    pub rejection: Option<(Moment, ServerId, Term)>,
    /// The most recent case of a leader stepping down because it saw a higher term. The values are the moment, the leader, and the server
    /// that had been cut off and came back with the higher term. That last value is `None` if there is no such server, or if the leader
    /// could no longer reach a majority.
    pub step_down: Option<(Moment, ServerId, Option<ServerId>)>,
    /// The latest time that a leader was deposed by a server that can't receive the leader's messages.
    pub disruption: Option<Disruption>,
    /// Whether the winner in `win` was told to start its election, by a command or a leadership transfer, instead of timing out.
    pub was_winner_told: bool,
    campaigns: [Campaign; Setup::MAX_SERVERS as usize],
    were_all_down: bool,
}

/// A disruptive election (thesis 9.6): a leader that could still reach a majority stepped down, because a candidate that can't
/// receive the leader's messages started a higher term.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Disruption {
    /// When the leader stepped down.
    pub moment: Moment,
    /// The former leader.
    pub leader: ServerId,
    /// The candidate that started the higher term.
    pub candidate: ServerId,
    /// The server whose message told the leader about the higher term.
    pub messenger: ServerId,
    /// The moment of the previous disruption, if there was one.
    pub previous: Option<Moment>,
}

/// The latest election that a server started.
#[derive(Clone, Copy, Default, Debug)]
struct Campaign {
    term: Term,
    /// Whether the server won this election and is still the leader.
    leads: bool,
    /// Whether the server was cut off from a majority when it started this election. Also true if the flag was set for the server's
    /// election in the previous term, and that term had no winner.
    was_cut_off: bool,
    /// Whether a command or a leadership transfer started this election, instead of a timeout.
    was_told: bool,
    /// The servers that refused their vote because the candidate's log was out of date.
    refusers: ServerSet,
}

impl Elections {
    pub(super) fn on_action(&mut self, world: &World) {
        self.were_all_down |= world.hosts().iter().all(|host| host.server().is_none());
    }

    pub(super) fn on_reason(
        &mut self,
        server: ServerId,
        reason: &Reason,
        committed: (Term, LogIndex),
        world: &World,
        feats: &mut Feats,
    ) {
        let now = Moment::of(world);
        match *reason {
            Reason::StartedElection { term, cause } => {
                let before = *self.campaign(server);
                let is_linked = |host: &Host| host.id() == server || !world.link(host.id(), server).cut;
                let was_cut_off = !is_quorum(server, world.servers_where(&is_linked), world)
                    || before.was_cut_off && before.term.0 + 1 == term.0 && self.has_no_winner(before.term);
                let was_told = matches!(cause, ElectionCause::Asked | ElectionCause::Transfer { .. });
                *self.campaign(server) = Campaign { term, was_cut_off, was_told, ..Campaign::default() };
                self.find_split(term, world, feats);
            }
            Reason::GrantedVote { term, pre_vote: false, .. } => self.find_split(term, world, feats),
            Reason::RefusedVote { candidate, term, because: Refusal::LogBehind { .. }, pre_vote: false }
                if self.campaign(candidate).term == term =>
            {
                let refusers = &mut self.campaign(candidate).refusers;
                refusers.insert(server);
                if !is_quorum(candidate, world.servers_where(&|host| !refusers.contains(host.id())), world) {
                    self.rejection = Some((now, candidate, term));
                    feats.insert_if(Feat::CannotWin, true);
                }
            }
            Reason::BecameLeader { term, .. } => {
                let (last_term, last) = committed;
                let has_last =
                    world.host(server).is_some_and(|host| host.log().term_at(last) == Some(last_term));
                feats.insert_if(
                    Feat::CrashAll,
                    std::mem::take(&mut self.were_all_down) && last != LogIndex::ZERO && has_last,
                );
                feats.insert_if(
                    Feat::NewLeader,
                    self.win.is_some_and(|(_, old, _)| world.server(old).is_none()),
                );
                feats.insert_if(
                    Feat::TwoLeaders,
                    1 < world.servers_where(&|host| host.leading().is_some()).len(),
                );
                self.campaign(server).leads = true;
                if self.has_no_winner(term) {
                    self.win = Some((now, server, term));
                    self.was_winner_told = self.campaign(server).was_told;
                }
            }
            Reason::HigherTerm { from, new, .. } if self.campaign(server).leads => {
                self.campaign(server).leads = false;
                let was_needless = self.has_no_winner(new)
                    && world.reaches_majority(server)
                    && self.win.is_some_and(|(_, latest, _)| latest == server);
                let returner = world.peers(server).iter().find(|other| {
                    let Campaign { term, was_cut_off, .. } = *self.campaign(*other);
                    was_needless && was_cut_off && new <= term
                });
                self.step_down = Some((now, server, returner));
                feats.insert_if(Feat::Deposed, returner.is_some());
                self.find_disruption(server, from, new, world);
            }
            Reason::Started { .. }
            | Reason::LostQuorum { .. }
            | Reason::LeftCluster { .. }
            | Reason::Resigned { .. } => {
                self.campaign(server).leads = false;
            }
            _ => {}
        }
    }

    fn campaign(&mut self, server: ServerId) -> &mut Campaign {
        &mut self.campaigns[usize::from(server.number()) - 1]
    }

    fn find_disruption(&mut self, leader: ServerId, messenger: ServerId, term: Term, world: &World) {
        let unreached = world.servers_where(&|host| host.id() != leader && world.link(leader, host.id()).cut);
        let candidates: ServerSet = ServerSet::first(Setup::MAX_SERVERS)
            .iter()
            .filter(|id| self.campaign(*id).term == term)
            .collect();
        let is_their_term = candidates.difference(unreached).is_empty();
        let reaches_messenger = |id: &ServerId| *id == messenger || !world.link(*id, messenger).cut;
        if let Some(candidate) = candidates.iter().find(reaches_messenger)
            && is_their_term
            && world.reaches_majority(leader)
        {
            let previous = self.disruption.map(|earlier| earlier.moment);
            self.disruption =
                Some(Disruption { moment: Moment::of(world), leader, candidate, messenger, previous });
        }
    }

    fn has_no_winner(&self, term: Term) -> bool {
        self.win.is_none_or(|(.., won)| won < term)
    }

    /// Records a split vote (§5.2) if there is one: several candidates can communicate with a majority, but none of them can win,
    /// even with all the votes that haven't been cast yet.
    fn find_split(&mut self, term: Term, world: &World, feats: &mut Feats) {
        let stands = |host: &Host| {
            host.status() == Status::Candidate && host.term() == term && world.reaches_majority(host.id())
        };
        let can_win = |candidate: ServerId| {
            let peers = world.peers(candidate);
            let may_be_for_it = |host: &Host| match host.vote() {
                Some(vote) if host.term() == term => vote == candidate,
                // A server in a later term has forgotten its vote in this term, so assume that it may have voted for this candidate.
                _ => term < host.term() || peers.contains(host.id()),
            };
            is_quorum(candidate, world.servers_where(&may_be_for_it), world)
        };
        let candidates = world.servers_where(&stands);
        if 1 < candidates.len() && self.has_no_winner(term) && !candidates.iter().any(can_win) {
            self.split = Some((Moment::of(world), candidates, term));
            feats.insert_if(Feat::SplitVote, true);
        }
    }
}

fn is_quorum(candidate: ServerId, voters: ServerSet, world: &World) -> bool {
    world.host(candidate).is_some_and(|host| host.membership().is_quorum(voters))
}
