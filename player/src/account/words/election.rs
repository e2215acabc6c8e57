//! Text that describes elections.

use language::tr;
use raft::{Role, ServerId, ServerSet, Term};
use sim::{Host, Status, World};

use super::{Speaker, Voice, Words, joined, obstacle_of, share, stale_log_then, why_it_stood};
use crate::Situation;
use crate::account::leadership::heard_leader;
use crate::account::{
    Account, Campaign, Cause, Election, ElectionOutcome, Hindrance, Motive, Obstacle, Remedy, Round,
};
use crate::explain::situation::have_crashed;
use crate::text::{duration, servers};

impl Speaker<'_> {
    pub(super) fn election(&self, election: &Election) -> Words {
        match election.outcome {
            Some(ElectionOutcome::Won { leader, term, votes, voters }) => {
                self.win(election, leader, term, self.why_won(election, leader, term, votes, voters))
            }
            Some(ElectionOutcome::Prevailed { leader, .. }) => self.without_winner(election, leader),
            None => {
                let words = match heard_leader(self.world) {
                    Some(leader) => self.beside_leader(leader),
                    None if self.outlook.is_blocked() => self.blocked(),
                    None => match self.tie(election) {
                        Some(round) => tie(round),
                        None => self.under_way(),
                    },
                };
                let attempts = election.campaigns + election.pre_votes;
                let is_dragging = attempts > 2 && self.outlook.is_blocked();
                let progress =
                    is_dragging.then(|| tr!("So far: {attempts} attempts in {}.", self.duration()));
                Words { progress: progress.unwrap_or_default(), ..words }
            }
        }
    }

    fn win(&self, election: &Election, leader: ServerId, term: Term, reason: String) -> Words {
        let leaderless = duration(election.leaderless(self.world.now()));
        let headline = if self.episode.cause == Cause::Start && term == Term::ZERO.next() {
            tr!("{leader} won the first election, for term {term}, after {}.", leaderless)
        } else if election.gaps.is_empty() {
            tr!("{leader} won the election for term {term}.")
        } else {
            tr!("{leader} won term {term}, after {} without a working leader.", leaderless)
        };
        Words::new(headline, reason)
    }

    /// The main reason why `leader` won. The text names the election timers as the reason only if nothing else decided the election.
    fn why_won(
        &self,
        election: &Election,
        leader: ServerId,
        term: Term,
        votes: ServerSet,
        voters: u32,
    ) -> String {
        let stale = election.stale_campaign.filter(|campaign| campaign.candidate != leader);
        let tie = election.rounds.iter().find(|round| round.is_tie && round.term.next() == term);
        let first =
            election.rounds.iter().find(|round| round.term == term).and_then(|round| round.campaigns.first());
        let was_first_to_time_out =
            first.is_some_and(|first| first.candidate == leader && first.timeout.is_some());
        if let Some(campaign) = stale
            && let Some(Obstacle::LogBehind { log }) = campaign.obstacle
        {
            joined([
                tr!("{} also asked for votes, but couldn't win.", campaign.candidate),
                stale_log_then(campaign.candidate, log),
            ])
        } else if let Some(round) = tie
            && was_first_to_time_out
        {
            tr!("The votes were split in term {}. Then {leader}'s random timer ran out first.", round.term)
        } else if let Some(round) = tie {
            tr!(
                "The votes were split in term {}. After that, {leader} got a majority in a new term.",
                round.term
            )
        } else if let Some(why) = self.why_deposed() {
            why
        } else if votes.len() == 1 {
            tr!("A single server is its own majority.")
        } else {
            tr!("It had the votes of {}: {} of {voters}, a majority.", servers(votes), votes.len())
        }
    }

    /// Which server has made the leader step down in this election, and why.
    fn why_deposed(&self) -> Option<String> {
        let election = self.episode.election()?;
        let (deposed, (candidate, motive)) = election.deposed.zip(election.deposer)?;
        Some(joined([why_it_stood(candidate, motive), tr!("That made the leader {deposed} step down.")]))
    }

    /// Whether the leader was deposed by a server that had been removed from the cluster or cut off from it. If so, the text gives that as
    /// the explanation, rather than the fact that the server's log is outdated.
    fn is_disrupted(&self) -> bool {
        let deposer = self.episode.election().and_then(|election| election.deposer);
        matches!(deposer, Some((_, Motive::Removed | Motive::CutOff)))
    }

    fn without_winner(&self, election: &Election, leader: ServerId) -> Words {
        let leaderless = election.leaderless(self.world.now());
        match election.last_candidate {
            None => Words::new(
                tr!("The leader {leader} can reach a majority again."),
                tr!(
                    "It had no majority for {}, but no server asked for votes in that time.",
                    duration(leaderless)
                ),
            ),
            Some(candidate) if election.campaigns == 0 => Words::new(
                tr!("{candidate} timed out, but {leader} stayed the leader."),
                tr!(
                    "With pre-vote, {candidate} first asked whether it could win, and so never raised the term."
                ),
            ),
            Some(candidate) => Words::new(
                tr!("{candidate} timed out, but {leader} stayed the leader."),
                tr!("{leader} never accepted a higher term, so it had no reason to step down."),
            ),
        }
    }

    /// The running candidates in `among` that have the highest term, and that term.
    fn candidates_among(&self, among: ServerSet) -> (ServerSet, Term) {
        let stands = |host: &Host| {
            among.contains(host.id()) && host.status() == Status::Candidate && !host.is_paused()
        };
        let term =
            self.world.hosts().iter().filter(|host| stands(host)).map(Host::term).max().unwrap_or_default();
        (self.world.servers_where(&|host| stands(host) && host.term() == term), term)
    }

    /// Returns `((candidates that can win, their term), candidates that can't win)`.
    pub(super) fn candidates(&self) -> ((ServerSet, Term), ServerSet) {
        let hindered: ServerSet = self.outlook.hindrances.iter().map(|hindrance| hindrance.server).collect();
        let hopeless = self
            .world
            .servers_where(&|host| host.status() == Status::Candidate && hindered.contains(host.id()));
        (self.candidates_among(self.world.servers_where(&|host| !hindered.contains(host.id()))), hopeless)
    }

    /// The election's latest round (the campaigns of one term), if that round is an ongoing split vote. It is ongoing if at least two
    /// candidates that could win are still campaigning in its term.
    pub(super) fn tie<'e>(&self, election: &'e Election) -> Option<&'e Round> {
        let ((candidates, term), _) = self.candidates();
        election.standing_tie().filter(|round| round.term == term && candidates.len() > 1)
    }

    fn is_pre_vote(&self, candidate: ServerId) -> bool {
        matches!(self.world.server(candidate).map(raft::Server::role), Some(Role::Candidate(role)) if role.is_pre_vote())
    }

    fn in_vain(&self, candidates: ServerSet) -> String {
        if candidates.iter().all(|candidate| self.is_pre_vote(candidate)) {
            tr!("{} can't win the pre-vote.", servers(candidates))
        } else {
            in_vain(candidates)
        }
    }

    fn ask_for_votes(&self, candidates: ServerSet, term: Term) -> String {
        let is_pre_vote = |candidate| self.is_pre_vote(candidate);
        match candidates.len() {
            1 if candidates.iter().all(is_pre_vote) => {
                tr!("{} asks whether it could win an election.", servers(candidates))
            }
            _ if candidates.iter().any(is_pre_vote) => tr!("{}.", Situation::Election(candidates).headline()),
            1 => tr!("{} asks for votes in term {term}.", servers(candidates)),
            _ => tr!("{} ask for votes in term {term}.", servers(candidates)),
        }
    }

    fn beside_leader(&self, leader: &Host) -> Words {
        let ((candidates, term), hopeless) = self.candidates();
        let still_leads = tr!("{} still leads.", leader.id());
        if !candidates.is_empty() {
            Words::new(self.ask_for_votes(candidates, term), still_leads)
        } else if !hopeless.is_empty() {
            Words::new(self.in_vain(hopeless), joined([self.hindrances_of(hopeless), still_leads]))
        } else {
            let ahead =
                self.world.servers_where(&|host| host.server().is_some() && host.term() > leader.term());
            Words::new(tr!("{} moved to a higher term.", servers(ahead)), still_leads)
        }
    }

    pub(super) fn blocked(&self) -> Words {
        let situation = Situation::of(self.world);
        let headline = match (situation, self.outlook.remedy) {
            (Situation::TooFew(0, _), _) => {
                return Words::new(tr!("{}.", situation.headline()), situation.detail());
            }
            (Situation::TooFew(..), _) => {
                let detail =
                    tr!("Without a majority, nobody can win an election, and no new write gets through.");
                return Words::new(tr!("{}.", situation.headline()), detail);
            }
            (_, Some(Remedy::Heal)) => tr!("Nobody can win an election until a link heals."),
            _ => tr!("Nobody can win until a link heals or a server returns."),
        };
        Words::new(headline, self.hindrances_of(ServerSet::first(sim::Setup::MAX_SERVERS)))
    }

    /// The text for an election in which there is no leader yet, but some server can win.
    pub(super) fn under_way(&self) -> Words {
        let ((candidates, term), hopeless) = self.candidates();
        let is_behind = |hindrance: &&Hindrance| matches!(hindrance.obstacle, Obstacle::LogBehind { .. });
        let behind: ServerSet =
            self.outlook.hindrances.iter().filter(is_behind).map(|hindrance| hindrance.server).collect();
        let only = || tr!("Only {} can win.", servers(self.outlook.able));
        if !candidates.is_empty() {
            let rule = || tr!("A candidate needs votes from a majority to become the leader.");
            let detail = if behind.is_empty() { rule() } else { self.hindrances_of(behind) };
            Words::new(self.ask_for_votes(candidates, term), detail)
        } else if !hopeless.is_empty() {
            let why = self
                .why_deposed()
                .filter(|_| self.is_disrupted())
                .unwrap_or_else(|| self.hindrances_of(hopeless));
            Words::new(self.in_vain(hopeless), joined([why, only()]))
        } else {
            let timers = tr!("The first server whose timer runs out asks for votes.");
            let next = if behind.is_empty() { timers } else { joined([self.hindrances_of(behind), only()]) };
            if let Some(step_down) = self.causing_step_down() {
                return Words::new(step_down.headline, joined([step_down.detail, next]));
            }
            // `Voice::Reader` is used for the captions of pictures, and such a caption already begins by describing the crash. So don't
            // mention the crashed servers again.
            let is_untold = |host: &Host| host.server().is_none() && self.voice != Voice::Reader;
            Words::new(self.no_leader(), have_crashed(self.world.servers_where(&is_untold)) + &next)
        }
    }

    /// The text of the step-down that left the cluster without a leader. `None` if the visitor has acted since that step-down.
    fn causing_step_down(&self) -> Option<Words> {
        let Cause::Episode { number } = self.episode.cause else { return None };
        let account = Account::of(self.run)?;
        let cause = account.episode(number).filter(|cause| account.last_action() <= Some(cause.start))?;
        Some(cause.words(self.run, self.voice))
    }

    pub(super) fn no_leader(&self) -> String {
        match self.world.leader().and_then(|leader| self.world.host(leader)) {
            Some(leader) if leader.is_paused() => tr!("{}.", Situation::PausedLeader(leader.id()).headline()),
            Some(leader) => tr!("The leader {} has lost its majority.", leader.id()),
            None if self.world.highest_term() == Term::ZERO => {
                tr!("The servers just started and have no leader yet.")
            }
            None => tr!("There is no leader."),
        }
    }

    /// Why these servers can't win, in one sentence for each kind of obstacle.
    fn hindrances_of(&self, among: ServerSet) -> String {
        let of_kind = |is_it: fn(Obstacle) -> bool| -> Vec<Hindrance> {
            let all = self.outlook.hindrances.iter().copied();
            all.filter(|hindrance| among.contains(hindrance.server) && is_it(hindrance.obstacle)).collect()
        };
        let groups = [
            of_kind(|obstacle| matches!(obstacle, Obstacle::LogBehind { .. })),
            of_kind(|obstacle| matches!(obstacle, Obstacle::TooFew { .. })),
            of_kind(|obstacle| obstacle == Obstacle::Ignored),
        ];
        joined(groups.iter().filter_map(|group| sentence_of(group, self.world)))
    }
}

fn sentence_of(group: &[Hindrance], world: &World) -> Option<String> {
    let reached = |hindrance: &&Hindrance| {
        if let Obstacle::TooFew { reached, .. } = hindrance.obstacle { reached } else { 0 }
    };
    let &Hindrance { server, obstacle } = group.iter().max_by_key(reached)?;
    let names = servers(group.iter().map(|hindrance| hindrance.server).collect());
    Some(match obstacle {
        Obstacle::LogBehind { .. } if group.len() > 1 => tr!("The logs of {names} are too old to win."),
        Obstacle::TooFew { reached, voters } if group.len() > 1 && 2 * reached <= voters => {
            tr!("{names} can each reach at most {}.", share(reached, voters, world))
        }
        _ => obstacle_of(server, obstacle, world),
    })
}

pub(super) fn in_vain(candidates: ServerSet) -> String {
    match candidates.len() {
        1 => tr!("{} asks for votes, but can't win.", servers(candidates)),
        _ => tr!("{} ask for votes, but can't win.", servers(candidates)),
    }
}

/// Lists the vote counts of a round, as in *2 for S1 and 2 for S2*.
pub(super) fn shares(round: &Round) -> String {
    let share = |campaign: &Campaign| tr!("{} for {}", campaign.granted.len(), campaign.candidate);
    let candidates: ServerSet = round.campaigns.iter().map(|campaign| campaign.candidate).collect();
    let campaign_of = |candidate| round.campaigns.iter().find(|campaign| campaign.candidate == candidate);
    language::list(&candidates.iter().filter_map(campaign_of).map(share).collect::<Vec<_>>())
}

pub(super) fn tie(round: &Round) -> Words {
    let headline = if round.has_equal_counts() {
        tr!("Term {} is a tie, so it has no winner.", round.term)
    } else {
        tr!("Term {} has no winner, because nobody has a majority.", round.term)
    };
    let detail = tr!(
        "Each server votes only once, and the votes are split: {}. They will try again in a new term.",
        shares(round)
    );
    Words::new(headline, detail)
}
