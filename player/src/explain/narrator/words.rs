//! The narrator's sentences. A headline fits one line of a laptop, and two of a phone.

use language::{tr, translated};
use raft::Reason;
use scenario::{flaw_does, narrate_verdict};
use sim::{Key, Operation};

use crate::explain::caption::sentence_at;
use crate::explain::claims::{Headline, Narration, Rule, Why};
use crate::explain::situation::Remark;
use crate::servers::is_any_cut;
use crate::{Player, Situation, text};

impl Narration {
    /// The headline and the gray line. `is_plain` is for beginners, who know no terms and no logs.
    pub fn words(self, is_plain: bool, player: &Player) -> (String, String) {
        let (speaker, Narration(headline, why)) = (Speaker { player, is_plain }, self);
        let (plain_headline, plain_why) =
            if is_plain { (speaker.plain_headline(headline), speaker.plain_why(why)) } else { (None, None) };
        (
            plain_headline.unwrap_or_else(|| speaker.headline(headline)),
            plain_why.unwrap_or_else(|| speaker.why(why)),
        )
    }
}

struct Speaker<'a> {
    player: &'a Player,
    is_plain: bool,
}

impl Speaker<'_> {
    /// A request as the picture shows it.
    fn name(&self, operation: Operation) -> String {
        match operation {
            Operation::Get { .. } => tr!("read"),
            Operation::Set { key, value } if self.is_plain => format!("{key}={value}"),
            _ => text::operation(operation),
        }
    }

    fn headline(&self, headline: Headline) -> String {
        let name = |operation| self.name(operation);
        let world = self.player.world();
        let leaders = world.servers_where(&|host| host.leading().is_some());
        match headline {
            Headline::Stands(Situation::NoLeader(_)) if world.highest_term().0 == 0 => {
                tr!("The servers have just started, without a leader.")
            }
            Headline::Stands(Situation::TwoLeaders(..)) if 2 < leaders.len() => {
                tr!("{} all think that they lead.", text::servers(leaders))
            }
            Headline::AfterRestart(server, situation) => {
                tr!("{server} is back.") + language::gap() + &self.headline(Headline::Stands(situation))
            }
            Headline::AfterCrash(server, situation) => {
                tr!("{server} has crashed.") + language::gap() + &self.headline(Headline::Stands(situation))
            }
            Headline::Stands(situation) => tr!("{}.", situation.headline()),
            Headline::Broken(index) => {
                tr!("{}.", narrate_verdict(&self.player.run.judges().violations()[index]).headline)
            }
            Headline::TwoWinners(one, other, term) => tr!("{one} and {other} have both won term {term}."),
            Headline::Won(leader, term) => tr!("{leader} has won the election, and leads term {term}."),
            Headline::SplitVote(term)
                if world.hosts().iter().any(|host| host.server().is_some() && host.term() < term) =>
            {
                tr!("Too few votes are left for term {term} to have a winner.")
            }
            Headline::SplitVote(term) => tr!("The vote has split, so term {term} has no winner."),
            Headline::Rejected(candidate) => tr!("{candidate} couldn't win: its log was behind."),
            Headline::Deposed(leader, returner) => {
                tr!("{returner} came back with a higher term, so {leader} stepped down.")
            }
            Headline::SteppedDown(old) => tr!("{old} has heard of a higher term, and stepped down."),
            Headline::InVain(servers) if servers.len() == 1 => {
                tr!("{} asks for votes, but can't reach a majority.", text::servers(servers))
            }
            Headline::InVain(servers) => {
                tr!("{} ask for votes, but can't reach a majority.", text::servers(servers))
            }
            Headline::Crashed(server) => tr!("{server} has crashed."),
            Headline::Paused(server) => tr!("{server} is paused."),
            Headline::Outdated(server, leader) => tr!("{server} has timed out, but {leader} still leads."),
            Headline::Back(server) => tr!("{server} is running again."),
            Headline::CutOff(servers, leader) => {
                tr!("The leader {leader} is cut off from {}.", text::servers(servers))
            }
            Headline::Disrupted { is_repeated: true, candidate, leader } => {
                tr!("No leader lasts. Last time, {candidate} deposed {leader}.")
            }
            Headline::Disrupted { candidate, leader, .. } => {
                tr!("{candidate} has deposed the leader {leader}.")
            }
            Headline::Unreached(servers, leader) => {
                tr!("{} can't hear the leader {leader}.", text::servers(servers))
            }
            Headline::Inaudible(servers, leader) => {
                tr!("The leader {leader} can't hear {}.", text::servers(servers))
            }
            Headline::Wiped(server) => tr!("The disk of {server} is empty."),
            Headline::BackEmpty(server) => tr!("{server} has started again with an empty disk."),
            Headline::Switched(option, true) => tr!("The option {} is on.", option.description().name),
            Headline::Switched(option, false) => tr!("The option {} is off.", option.description().name),
            Headline::LastsWith(option, leader) => {
                tr!("With {}, {leader} stays the leader.", option.description().name)
            }
            Headline::Acted(moment) => sentence_at(self.player.run.feed(), moment, None)
                .map_or_else(String::new, |action| tr!("{}.", action.headline)),
            Headline::Decided(server, reason) => tr!("{}.", text::reason(server, reason).headline),
            Headline::SideLinkCut => tr!("A link is cut, but the leader doesn't need it."),
            Headline::Healed => tr!("All links work again."),
            Headline::Member(server, true) => tr!("{server} is a member of the cluster."),
            Headline::Member(server, false) => tr!("{server} is not a member of the cluster."),
            Headline::RuleOff => tr!("A rule of Raft is off. Can you make that do harm?"),
            Headline::RulesOn => tr!("All rules of Raft are on again."),
            Headline::Sent(request, ..2) => tr!("You have sent your {}.", name(request)),
            Headline::Sent(_, count) => tr!("You have sent {count} writes."),
            Headline::Waits(request, server, ..2) => tr!("Your {} waits at {server}.", name(request)),
            Headline::Waits(_, server, count) => tr!("Your {count} writes wait at {server}."),
            Headline::Committed(write, ..2) => tr!("Your {} is committed.", name(write)),
            Headline::Committed(write, count) => {
                tr!("Your {count} writes are committed, up to {}.", name(write))
            }
            Headline::CommittedBeside(write, other, server) => {
                tr!("Your {} is committed. Your {} still waits at {server}.", name(write), name(other))
            }
            Headline::Read(read, server, value) => {
                tr!("{server} has answered your read: {}.", state(read.key(), value))
            }
            Headline::StaleRead(server, value, write) => {
                tr!("{server} answered “{}” after {} was done.", state(write.key(), value), name(write))
            }
            Headline::Refused(request, server) => tr!("{server} has refused your {}.", name(request)),
            Headline::NoAnswer(request) => tr!("Your {} will get no answer.", name(request)),
            Headline::Untold(write) => tr!("Your {} is committed, but you weren't told.", name(write)),
            Headline::Overwritten(_, count @ 2..) => {
                tr!("Your {count} writes were overwritten. None was committed.")
            }
            Headline::Overwritten(write, _) => {
                tr!("Your {} was overwritten. It was never committed.", name(write))
            }
            Headline::LostMajority(write) => {
                tr!("A majority had your {}, yet a leader has replaced it.", name(write))
            }
            Headline::Lost(write) => tr!("You were told that {} was done. Now it is lost.", name(write)),
            Headline::Repeated(write, ..3) => tr!("Your {} has run twice.", name(write)),
            Headline::Repeated(write, count) => tr!("Your {} has run {count} times.", name(write)),
        }
    }

    fn why(&self, why: Why) -> String {
        let (name, run) = (|operation| self.name(operation), &self.player.run);
        let voters = |server| run.world().host(server).map_or(0, |host| host.membership().voters.len());
        match why {
            Why::Follows(situation) => situation.detail(),
            Why::Evidence(index) => narrate_verdict(&run.judges().violations()[index]).detail,
            Why::Acted(moment) => {
                sentence_at(run.feed(), moment, None).map_or_else(String::new, |action| action.detail)
            }
            Why::Decided(server, reason) => text::reason(server, reason).detail,
            Why::ByOption(_, server, Reason::IgnoredCandidate { candidate, .. }) => {
                tr!("{server} knows of a working leader, so it has ignored the candidate {candidate}.")
            }
            Why::ByOption(option, server, Reason::LostQuorum { .. }) => tr!(
                "With {}, {server} has stepped down, because it heard no majority.",
                option.description().name
            ),
            Why::ByOption(option, server, reason) => {
                tr!("With {}, {}.", option.description().name, text::reason(server, reason).headline)
            }
            Why::Does(option) => {
                tr!("With {}, {}.", option.description().name, translated(option.description().sentence))
            }
            Why::Disrupts(candidate, leader, messenger) if candidate == messenger => tr!(
                "{candidate} can't hear {leader}, so it began a higher term. Try pre-vote, under Details › Rules."
            ),
            Why::Disrupts(candidate, leader, messenger) => tr!(
                "{candidate} can't hear {leader}, so it began a term, which {messenger} passed on. Try pre-vote, under Details › Rules."
            ),
            Why::Repaired(server, first, false) => tr!(
                "The leader has sent {server} all that it lacked, from entry {first} on. Their logs are the same now."
            ),
            Why::Repaired(server, first, true) => {
                tr!("From entry {first} on, {server} has replaced its log with the leader's.")
            }
            Why::HeldBack(server, write) => tr!(
                "{server} hears no answers, so it can't commit. This Raft sends {} only after a heartbeat is answered.",
                name(write)
            ),
            Why::Unanswered(server) => {
                tr!("The messages of {server} arrive, but it can't hear the answers of a majority.")
            }
            Why::Example(write) => {
                tr!("The playground sends {} for you, so that the cluster has a value to keep.", name(write))
            }
            Why::Flawed(flaw) => tr!("With the rule off, {}.", translated(flaw_does(flaw))),
            // A follower behind a cut may never learn it.
            Why::Shows(Rule::Safe(_, ..2)) if is_any_cut(run.world()) => {
                tr!("A majority has it, so no crash can undo it.")
            }
            Why::Shows(rule) => rule_words(rule),
            Why::HasAll(_) => {
                tr!("Its timer ran out, a majority voted for it, and it has every committed write.")
            }
            Why::Saved(_) => tr!("It has every write that was saved."),
            Why::Leads(leader)
                if run.chronicle().elections().win.is_some_and(|(won, ..)| self.player.is_news(won)) =>
            {
                tr!("{leader} leads now.")
            }
            Why::Leads(leader) => tr!("{} is the leader.", leader),
            Why::LeadsInstead(leader, loser) => {
                tr!("The log of {loser} was too old to win, so {leader} leads now.")
            }
            Why::GaveWay(old, _) if run.world().leader() == Some(old) => {
                tr!("It had to step down for a higher term, and was elected again.")
            }
            Why::GaveWay(old, true) => {
                tr!("Your timeout began a higher term. That made the leader {old} step down.")
            }
            Why::Unheard(leader, old) => {
                tr!("{leader} and {old} can't hear each other, so they may keep taking over in turns.")
            }
            Why::Unsettled(leader, some, count) => tr!(
                "{leader} has {some} of your {count} unanswered writes. Only a new write settles them: send one."
            ),
            Why::GaveWay(old, false) => {
                tr!("A timer ran out and began a higher term. That made the leader {old} step down.")
            }
            Why::FreedRead(read, _, value) => {
                tr!("That has also freed your read: {}.", state(read.key(), value))
            }
            Why::AfterSplit(term) => tr!("The vote had split in term {term}. Random timers broke the tie."),
            Why::Lacks(server, write) => {
                tr!("{server} lacks {}, so the servers that have it vote No.", name(write))
            }
            Why::OnDisks(_, write) => tr!(
                "{} is still on the disks. The values return with the next commit: send a write.",
                name(write)
            ),
            Why::CaughtUp(server, leader) => {
                tr!("{server} has the same log as the leader {leader}, so it lacks no entry.")
            }
            Why::Outnumbered(server, reached, Some(leader)) => {
                let all = voters(server);
                tr!(
                    "{server} reaches only {reached} of {all} servers, and hasn't heard that {leader} leads now."
                )
            }
            Why::Outnumbered(server, reached, None) => {
                let all = voters(server);
                tr!("{server} reaches only {reached} of {all} servers, itself included. It needs a majority.")
            }
            Why::Down(server) if run.world().server(server).is_some() => tr!("{server} is paused."),
            Why::Down(server) => tr!("{server} isn't running."),
            Why::Redirected(follower, server) if run.world().server(server).is_none() => {
                tr!("{follower} took {server} for the leader, and sent you there. But {server} has crashed.")
            }
            Why::Redirected(follower, server) => {
                tr!("{follower} wasn't the leader, and sent you on to {server}.")
            }
            Why::NeedsOwnCommit(leader) => {
                tr!("A new leader may have missed a commit, so {leader} must first commit a write: send one.")
            }
            Why::OldTerm(leader, write) => tr!(
                "Your {} is from an earlier term. {leader} commits it only with a new write: send one.",
                name(write)
            ),
            Why::Stranded(leader, write) => {
                tr!("{leader} doesn't have your {}. A new write will take its place: send one.", name(write))
            }
            Why::Doomed(write, holders) => tr!(
                "Your {} is still stored on {}, but can't be committed any more.",
                name(write),
                text::servers(holders)
            ),
            Why::Untold(write) => {
                tr!("Your {} is committed, too, but you weren't told. What if you ask again?", name(write))
            }
            Why::DeletedBy(servers) if servers.is_empty() => {
                tr!("You were never told “done”, so no guarantee is broken.")
            }
            Why::DeletedBy(servers) => {
                tr!(
                    "The leader's log has replaced that of {}. You were never told “done”.",
                    text::servers(servers)
                )
            }
        }
    }

    fn plain_headline(&self, headline: Headline) -> Option<String> {
        Some(match headline {
            Headline::Stands(Situation::Led(leader, ..)) => tr!("{} is the leader.", leader),
            Headline::Won(leader, _) => tr!("{leader} has won the election."),
            Headline::SplitVote(_) => tr!("The vote has split, so there is no winner."),
            Headline::Rejected(candidate) => tr!("{candidate} couldn't win: it had missed a write."),
            Headline::Deposed(old, _) | Headline::SteppedDown(old) => {
                tr!("{old} has heard of a later election, and stepped down.")
            }
            Headline::Committed(write, _) | Headline::CommittedBeside(write, ..) => {
                tr!("Your {} is safe.", self.name(write))
            }
            _ => return None,
        })
    }

    fn plain_why(&self, why: Why) -> Option<String> {
        match why {
            Why::Shows(Rule::CatchesUp(_)) => Some(tr!("The leader sends it what it has missed.")),
            Why::Shows(Rule::Climbing) => Some(tr!("A server needs a majority to win an election.")),
            Why::Follows(
                Situation::Led(
                    ..,
                    Remark::Conflict(..) | Remark::Behind(_) | Remark::Forgetful(_) | Remark::Unaware(_),
                )
                | Situation::TwoLeaders(..),
            )
            | Why::Shows(Rule::GivesWay(_) | Rule::NeedsDisk(_))
            | Why::Repaired(..)
            | Why::Disrupts(..)
            | Why::HasAll(_)
            | Why::GaveWay(..)
            | Why::LeadsInstead(..)
            | Why::AfterSplit(_)
            | Why::OnDisks(..)
            | Why::CaughtUp(..) => Some(String::new()),
            _ => None,
        }
    }
}

fn rule_words(rule: Rule) -> String {
    match rule {
        Rule::GivesWay(_) => {
            tr!("A leader steps down for any higher term, even if that term has no leader yet.")
        }
        Rule::NeedsNewerLog(_) => {
            tr!("A server votes only for a log that is at least as up to date as its own.")
        }
        Rule::OneVote(_) => tr!("Each server has only one vote. Random timers will break the tie."),
        Rule::Alone => tr!("A single server is its own majority."),
        Rule::TimedOut(_) => tr!("Its timer ran out, so it asked for votes, and a majority said yes."),
        Rule::TookOver(_) => tr!("It was told to ask for votes at once, and a majority said yes."),
        Rule::Climbing => tr!("A candidate needs a majority to win. Each new try raises the term."),
        Rule::HarmStays => {
            tr!("That doesn't undo any harm that is done. For a healthy cluster, start again.")
        }
        Rule::MissedElection(_) => {
            tr!("It had missed an election, so even its next term is no higher than the leader's.")
        }
        Rule::KeepsMemory(_) => {
            tr!("Unlike a crash, a pause keeps its memory, and its messages wait for it.")
        }
        Rule::Resends => {
            tr!("You have dropped a message. Servers expect that: they send again, or time out.")
        }
        Rule::GoesOn => tr!("The cluster goes on as long as its leader reaches a majority."),
        Rule::CatchesUp(_) => {
            tr!("It has started with only what was on its disk. The leader sends the entries that it lacks.")
        }
        Rule::NeedsDisk(_) => {
            tr!("It has lost its term, its vote and its log. Raft relies on a disk to keep them.")
        }
        Rule::MemberByEntry(_) => {
            tr!("A change of members is an entry in the log. It counts as soon as it is stored (§6).")
        }
        Rule::Disturbs(_) => {
            tr!("It gets no more heartbeats. Until you crash it, its elections can disturb the others (§6).")
        }
        Rule::Majority(needed, all) => tr!("It doesn't count, so a majority is now {needed} of {all}."),
        Rule::SideLink => tr!("Followers talk to each other only in an election."),
        Rule::TimesOut(_) => {
            tr!("When a follower hears no heartbeats, its timer runs out, and it asks for votes.")
        }
        Rule::HeartbeatsArrive(_) => {
            tr!("The heartbeats still arrive, so no timer runs out. Only the answers are lost.")
        }
        Rule::OnlyLeader(_) => tr!("Only a leader can take a request."),
        Rule::NoElection => tr!("Only a leader can take a request, and it takes a majority to elect one."),
        Rule::ReadAddsNothing(_) => {
            tr!("A read adds no entry. Before it answers, a leader must be sure that it still leads.")
        }
        Rule::Copies(_) => {
            tr!("The leader copies each write to the others, and answers once a majority has stored it.")
        }
        Rule::NeedsSession(_) => {
            tr!("It is in no log: a new client first needs a session, and that takes a majority.")
        }
        Rule::Expired(_) => tr!("A write has no effect once its session has expired."),
        Rule::NeedsAllRules => {
            tr!("Raft is safe only with all of its rules, and with disks that keep their data.")
        }
        Rule::Unchanged(_) => tr!("It has changed nothing, because the value wasn't the expected one."),
        Rule::Safe(_, ..2) => {
            tr!("A majority has it, so no crash can undo it. The followers learn that one message later.")
        }
        Rule::Safe(..) => tr!("A majority has them, in this order, so no crash can undo them."),
        Rule::LooksNew(_) => {
            tr!("To a leader, a repeated request looks new. It takes sessions to prevent that (§8).")
        }
        Rule::OwnTermOnly(_) => {
            tr!("That is why a leader counts only the copies of its own term's entries (Figure 8).")
        }
        Rule::WouldAskAgain(_) => tr!("A real client can't know that, so it would ask again."),
        Rule::CannotKnow(_) => tr!("Without an answer, a client can't know what has become of its request."),
    }
}

fn state(key: Key, value: Option<i64>) -> String {
    value.map_or_else(|| tr!("{key} has no value"), |value| format!("{key} = {value}"))
}
