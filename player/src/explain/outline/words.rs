//! Claims and outcomes in words, for a reader who has done nothing: without *you*, and without advice.

use experiment::Experiment;
use language::{gap, tr, translated};
use raft::{Reason, ServerId, ServerSet};
use scenario::{flaw_does, narrate_verdict};
use sim::World;

use super::topic::Topic;
use super::{Claim, Outcome};
use crate::decision::Decision;
use crate::names::entry_name;
use crate::servers::all_servers;
use crate::text::{self, operation, servers as names};
use crate::{Remark, Situation};

impl Claim {
    /// Its sentences. The run and the decision are those that it was made from.
    pub fn words(self, run: &Experiment, decision: Option<&Decision>) -> String {
        let world = run.world();
        match self {
            Claim::RuleOff { flaw, servers } if servers == all_servers(world) => {
                tr!("This run switches a rule of Raft off: {}.", translated(flaw_does(flaw)))
            }
            Claim::RuleOff { flaw, servers } => {
                tr!(
                    "This run switches a rule of Raft off on {}: {}.",
                    names(servers),
                    translated(flaw_does(flaw))
                )
            }
            Claim::Stands(situation) => stands(situation, world),
            Claim::SameLogs => tr!("All servers have the same log."),
            Claim::Snapshot { server, index } => {
                tr!("{server} has a snapshot in place of its log up to entry {index}.")
            }
            Claim::Decided { server, reason, has_detail } => {
                let usual = text::reason(server, reason);
                let (headline, detail) = match decision {
                    Some(decision) if decision.main().reason == reason => decision.sentence(),
                    _ => (tr!("{}.", usual.headline), usual.detail),
                };
                let detail = decision.and_then(|decision| why_committed(decision, world)).unwrap_or(detail);
                if has_detail { headline + gap() + &detail } else { headline }
            }
            Claim::StepsDown { leader, from, term } => {
                tr!("The leader {leader} hears of the higher term {term} from {from}, and steps down.")
            }
            Claim::Votes { candidate, voters } => match voters.without(candidate) {
                ServerSet::EMPTY => tr!("{candidate} has only its own vote."),
                others => tr!("{} voted for {candidate}.", names(others)),
            },
            Claim::Tie(term) => tr!(
                "The vote has split: a server votes only once in term {term}, and too few votes are left for a majority. Random timeouts decide who tries next."
            ),
            Claim::Uncounted { leader, voters } => {
                tr!("{} voted for it, too, but {leader} didn't need to wait for that.", names(voters))
            }
            Claim::Candidates(servers) => tr!("Meanwhile, {}.", Situation::Election(servers).headline()),
            Claim::Unanswering { leader, followers } => tr!(
                "{leader} sends a follower more entries only after an answer, and none can come from {}.",
                names(followers)
            ),
            Claim::RefusedForLog { voters, .. } => {
                tr!("So far, {} have refused it for its log.", names(voters))
            }
            Claim::CannotWin(candidate) => {
                tr!("That leaves {candidate} no majority among the running servers.")
            }
            Claim::Isolated { server, others: ServerSet::EMPTY } => {
                tr!("{server} can get no answer from any other server.")
            }
            Claim::Isolated { server, others } => {
                tr!("{server} can get answers only from {}: too few for a majority.", names(others))
            }
            Claim::StillLeads { server, term } => {
                tr!("{server} hasn't heard of the new term, and still leads term {term}.")
            }
            Claim::KeptAll(_) => tr!("It has restarted, and its log has every committed entry."),
            Claim::Uncommitted { leader, holders } => uncommitted(leader, holders, world).unwrap_or_default(),
            Claim::CaughtUp { follower, leader } => tr!("Now {follower} has the same log as {leader}."),
            Claim::AlsoDeleted { servers, .. } => tr!("The old entry is gone from {}, too.", names(servers)),
            Claim::NeverCommitted { write, had_majority: true } => {
                tr!("A majority had {}, but it was never committed.", operation(write))
            }
            Claim::NeverCommitted { write, .. } => {
                tr!("{} was never committed, so its client was never told “done”.", operation(write))
            }
            Claim::Done(write) => tr!("The client is told that {} is done.", operation(write)),
            Claim::Read { server, read, value: Some(value) } => {
                tr!("The client reads {} = {value} from {server}.", read.key())
            }
            Claim::Read { server, read, value: None } => {
                tr!("The client reads from {server} that {} has no value.", read.key())
            }
            Claim::Stale(write) => {
                tr!("That is out of date: {} was done before the read began.", operation(write))
            }
            Claim::Lost { write, leader } => tr!(
                "The client was told that {} was done. But the leader {leader} lacks it, so it is lost.",
                operation(write)
            ),
            Claim::Repeated { write, runs } => tr!(
                "{} has now run {runs} times: to a leader, a repeated request looks new.",
                operation(write)
            ),
            Claim::Broken(index) => tr!("{}.", narrate_verdict(&run.judges().violations()[index]).headline),
        }
    }
}

/// A situation, with its detail unless that predicts something.
fn stands(situation: Situation, world: &World) -> String {
    let headline = tr!("{}.", situation.headline());
    match situation {
        Situation::NoLeader(ServerSet::EMPTY) if world.highest_term().0 == 0 => {
            tr!("The servers have just started, without a leader.")
        }
        Situation::TwoLeaders(..)
        | Situation::Led(.., Remark::Crashed(_) | Remark::Cut | Remark::Forgetful(_)) => {
            headline + gap() + &situation.detail()
        }
        // These details state rules.
        Situation::TooFew(..) | Situation::NoMajoritySide | Situation::Unanswered(_)
            if world.setup().flaws().is_empty() =>
        {
            headline + gap() + &situation.detail()
        }
        _ => headline,
    }
}

/// The reason for an ordinary commit. It speaks of terms only where they matter (§5.4.2).
fn why_committed(decision: &Decision, world: &World) -> Option<String> {
    let Reason::Committed { index, term, holders, of, membership, .. } = decision.main().reason else {
        return None;
    };
    if membership.is_joint() || !world.setup().flaws().is_empty() {
        return None;
    }
    let count =
        tr!("It knows that {} stored entry {index}: {} of {of}, a majority.", names(holders), holders.len());
    let first_term = world.host(decision.server)?.log().term_at(decision.first_committed()?)?;
    Some(if first_term < term {
        count + gap() + &tr!("That entry is from its own term, so it commits the older ones, too.")
    } else {
        count
    })
}

fn uncommitted(leader: ServerId, holders: ServerSet, world: &World) -> Option<String> {
    let host = world.host(leader)?;
    let last = host.log().entry(host.log().last_index())?;
    let is_repeated = host.log().iter().filter(|other| other.command == last.command).count() > 1;
    let entry = if is_repeated { tr!("entry {}", last.index) } else { entry_name(last) };
    let members = host.membership();
    let holders_names = names(holders);
    let is_held_back = host.log().last_term() < host.term() && world.setup().flaws().is_empty();
    Some(if members.is_quorum(holders) && is_held_back {
        tr!(
            "{} stored {entry}, but it isn't committed: it is from an earlier term, and {leader} counts copies only for its own term.",
            holders_names
        )
    } else if members.is_quorum(holders) {
        tr!(
            "{} stored {entry}, but {leader} hasn't committed it: it has too few confirmations so far.",
            holders_names
        )
    } else if members.is_joint() {
        tr!(
            "{leader} hasn't committed {entry}: it needs a majority of both lists, and only {} stored it.",
            holders_names
        )
    } else {
        tr!("{leader} hasn't committed {entry}: only {} stored it so far.", holders_names)
    })
}

impl Outcome {
    /// What has happened, in one sentence.
    pub fn sentence(&self) -> String {
        match (self.topic, self.reason) {
            (Topic::Tie(term), _) => tr!("The vote splits in term {term}."),
            (Topic::StepDown(_), Some((leader, _))) => tr!("{leader} steps down."),
            (_, Some((server, reason))) => tr!("{}.", text::reason(server, reason).headline),
            (Topic::Outage, None) => tr!("No majority is left."),
            (Topic::Read(server), None) => tr!("{server} answers a read."),
            (_, None) => tr!("Something goes wrong."),
        }
    }

    /// Whether a later picture would be a riddle without it: it has changed who leads, or what is committed.
    pub fn is_lasting(&self) -> bool {
        matches!(self.topic, Topic::Win { .. } | Topic::Commit { .. } | Topic::StepDown(_) | Topic::Tie(_))
    }
}
