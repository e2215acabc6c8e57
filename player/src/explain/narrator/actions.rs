//! What there is to say about the visitor's latest action, apart from requests.

use experiment::{News, is_decision};
use raft::{Change, LogIndex, Reason, ServerId, ServerSet, Term};
use sim::{
    Action, ClusterAction, Host, LinkAction, MessageAction, Moment, ServerAction, Setting, SettingKind,
    SettingUnit, Status,
};

use super::leader::{consequence, has_all, pending};
use super::requests;
use crate::explain::caption::sentence_at;
use crate::explain::claims::{Headline, Narration, Rule, Why};
use crate::explain::situation::{Remark, has_forgotten};
use crate::servers::{all_servers, available, is_any_cut, listeners};
use crate::{Player, Scene, Situation};

/// The run since an action.
struct Aftermath<'a> {
    player: &'a Player,
    moment: Moment,
    situation: Situation,
    /// The latest leader, if it has its majority.
    leader: Option<&'a Host>,
    /// The gray line for how the cluster stands.
    follows: Why,
}

/// What an action has done, if that isn't what the situation says anyway.
pub(super) fn effect(
    moment: Moment,
    action: &Action,
    situation: Situation,
    player: &Player,
) -> Option<Narration> {
    let world = player.world();
    let leader = match situation {
        Situation::Led(leader, ..) | Situation::TwoLeaders(_, leader, _) => world.host(leader),
        _ => None,
    };
    let after = Aftermath { player, moment, situation, leader, follows: consequence(situation, player) };
    match *action {
        Action::Set(Setting::Flaw(flaw, _)) => Some(match requests::cause(flaw, world) {
            Some(why) => Narration(Headline::RuleOff, why),
            None => Narration(Headline::RulesOn, Why::Shows(Rule::HarmStays)),
        }),
        Action::Set(setting) => {
            let (option, is_on) = switched(setting)?;
            Some(Narration(
                Headline::Switched(option, is_on),
                if is_on { Why::Does(option) } else { after.follows },
            ))
        }
        Action::Server(server, ref action) => after.on_server(world.host(server)?, action),
        Action::Message(_, MessageAction::Drop) => {
            Some(Narration(Headline::Stands(situation), Why::Shows(Rule::Resends)))
        }
        Action::Links(_, LinkAction::Cut | LinkAction::Heal)
        | Action::Cluster(ClusterAction::Partition(_)) => after.links(),
        Action::Cluster(ClusterAction::ChangeMembership { change, .. }) => {
            after.members(change).or_else(|| after.decision())
        }
        _ => after.decision(),
    }
}

/// What the option has last done that the visitor has just switched on.
pub(super) fn work_of_option(situation: Situation, player: &Player) -> Option<Narration> {
    let &(moment, Action::Set(setting)) = player.run.chronicle().intervention()? else { return None };
    let (option, _) = switched(setting).filter(|(_, is_on)| *is_on && player.is_news(moment))?;
    let (_, server, reason) =
        reasons_since(moment, player).find(|(.., reason)| is_work_of(option, *reason))?;
    let headline = match (reason, situation) {
        (Reason::IgnoredCandidate { leader: heard, .. }, Situation::Led(leader, ..))
            if heard == Some(leader) =>
        {
            Headline::LastsWith(option, leader)
        }
        (Reason::IgnoredCandidate { .. }, _) => return None,
        _ => Headline::Stands(situation),
    };
    Some(Narration(headline, Why::ByOption(option, server, reason)))
}

fn switched(setting: Setting) -> Option<(SettingKind, bool)> {
    let (kind, value) = setting.parts()?;
    (kind.description().unit == SettingUnit::Switch).then_some((kind, value.is_some()))
}

fn is_work_of(option: SettingKind, reason: Reason) -> bool {
    use SettingKind::{Backtracking, CheckQuorum, LeaderStickiness, NoOp, PreVote, StickyUntilTimeout};
    matches!(
        (option, reason),
        (PreVote | LeaderStickiness | StickyUntilTimeout, Reason::IgnoredCandidate { .. })
            | (CheckQuorum, Reason::LostQuorum { .. })
            | (NoOp, Reason::AppendedNoop { .. })
            | (Backtracking, Reason::SteppedBack { .. })
    )
}

/// The reasons from a moment on, as far as the feed has them, the latest first.
fn reasons_since(since: Moment, player: &Player) -> impl Iterator<Item = (Moment, ServerId, Reason)> {
    let items = player.run.feed().latest(true).take_while(move |item| item.moment() >= since);
    items.filter_map(|item| match item.news {
        News::Explained(moment, server, reason) => Some((moment, server, reason)),
        _ => None,
    })
}

impl Aftermath<'_> {
    fn is_led(&self) -> bool {
        matches!(self.situation, Situation::Led(..))
    }

    /// The last decision in the action's own step.
    fn immediate(&self) -> Option<(ServerId, Reason)> {
        let mut reasons = reasons_since(self.moment, self.player);
        let (_, server, reason) =
            reasons.find(|(moment, _, reason)| *moment == self.moment && is_decision(reason))?;
        Some((server, reason))
    }

    fn decision(&self) -> Option<Narration> {
        let (server, reason) = self.immediate()?;
        Some(Narration(Headline::Decided(server, reason), Why::Decided(server, reason)))
    }

    fn on_server(&self, host: &Host, action: &ServerAction) -> Option<Narration> {
        let server = host.id();
        match action {
            ServerAction::WipeDisk => {
                Some(Narration(Headline::Wiped(server), Why::Shows(Rule::NeedsDisk(server))))
            }
            _ if host.server().is_none() => self.crash(server),
            ServerAction::TimeOut => self.timeout(host),
            ServerAction::Restart => self.restart(host),
            ServerAction::Pause => {
                let is_all = self.is_led() || self.situation == Situation::PausedLeader(server);
                is_all.then_some(Narration(Headline::Paused(server), Why::Shows(Rule::KeepsMemory(server))))
            }
            ServerAction::Campaign | ServerAction::Resume => None,
            _ => self.decision().or_else(|| self.without_decision()),
        }
    }

    /// A fault of a disk or a clock, which no server has noticed yet.
    fn without_decision(&self) -> Option<Narration> {
        let sentence = sentence_at(self.player.run.feed(), self.moment, None)?;
        (self.is_led() && !sentence.detail.is_empty())
            .then_some(Narration(Headline::Acted(self.moment), Why::Acted(self.moment)))
    }

    fn crash(&self, server: ServerId) -> Option<Narration> {
        match self.situation {
            Situation::NoLeader(_) => None,
            Situation::Led(..) => Some(Narration(Headline::Crashed(server), Why::Shows(Rule::GoesOn))),
            Situation::TwoLeaders(..) => Some(Narration(Headline::Crashed(server), self.follows)),
            situation => Some(Narration(Headline::AfterCrash(server, situation), self.follows)),
        }
    }

    fn timeout(&self, host: &Host) -> Option<Narration> {
        let server = host.id();
        if self.is_in_vain(host) {
            return Some(Narration(
                Headline::InVain(ServerSet::from_iter([server])),
                Why::Shows(Rule::Climbing),
            ));
        }
        let leader = self.leader?;
        let has_won_since =
            self.player.run.chronicle().elections().win.is_some_and(|(won, ..)| won >= self.moment);
        let outdated = |why| Narration(Headline::Outdated(server, leader.id()), why);
        match self.immediate()?.1 {
            _ if has_won_since || host.term() > leader.term() => None,
            Reason::StartedElection { .. } => Some(outdated(Why::Shows(Rule::MissedElection(server)))),
            Reason::CountedVote { pre_vote: true, .. } | Reason::StartedPreVote { .. } => {
                Some(outdated(Why::Does(SettingKind::PreVote)))
            }
            _ => self.decision(),
        }
    }

    fn restart(&self, host: &Host) -> Option<Narration> {
        let server = host.id();
        if !self.is_led() {
            return Some(Narration(Headline::AfterRestart(server, self.situation), self.follows));
        }
        let leader = self.leader?;
        if !leader.membership().all().contains(server) {
            return Some(outsider(host, leader));
        }
        if !self.player.world().peers(leader.id()).contains(server) {
            return self.links();
        }
        let why = if has_forgotten(host, leader) {
            self.follows
        } else if self.player.scene == Scene::Welcome {
            // Writes keep coming there, so every follower is a little behind from time to time.
            let has_heard_leader = host.log().base_index() < host.last_commit_index();
            let is_missing_writes = !has_heard_leader && !has_all(host, self.player);
            if is_missing_writes { Why::Shows(Rule::CatchesUp(server)) } else { Why::Leads(leader.id()) }
        } else if host.log().end() < leader.log().end() {
            Why::Shows(Rule::CatchesUp(server))
        } else {
            let is_equal = host.log().end() == leader.log().end() && server != leader.id();
            let caught_up =
                is_equal.then(|| self.repair(host, leader).unwrap_or(Why::CaughtUp(server, leader.id())));
            pending(leader, self.player).or(caught_up).unwrap_or(self.follows)
        };
        let was_empty = matches!(self.immediate(), Some((_, Reason::Started { term: Term::ZERO, .. })));
        Some(Narration(if was_empty { Headline::BackEmpty(server) } else { Headline::Back(server) }, why))
    }

    /// What a follower has needed since the action to get the leader's log.
    fn repair(&self, host: &Host, leader: &Host) -> Option<Why> {
        let mut first_stored: Option<LogIndex> = None;
        let mut has_deleted = false;
        for (.., reason) in
            reasons_since(self.moment, self.player).filter(|(_, server, _)| *server == host.id())
        {
            match reason {
                Reason::AppendedEntries { first, .. } => first_stored = Some(first),
                Reason::DeletedConflict { .. } => has_deleted = true,
                _ => {}
            }
        }
        let is_repaired = host.id() != leader.id() && host.log().end() == leader.log().end();
        is_repaired.then_some(Why::Repaired(host.id(), first_stored?, has_deleted))
    }

    fn members(&self, change: Change) -> Option<Narration> {
        let (Change::AddVoter(server) | Change::AddLearner(server) | Change::Remove(server)) = change else {
            return None;
        };
        if let (_, Reason::RefusedChange { .. } | Reason::RefusedRequest { .. }) = self.immediate()? {
            return None;
        }
        let leader = self.leader?;
        if leader.membership().all().contains(server) {
            return Some(Narration(Headline::Member(server, true), Why::Shows(Rule::MemberByEntry(server))));
        }
        Some(outsider(self.player.world().host(server)?, leader))
    }

    fn is_in_vain(&self, host: &Host) -> bool {
        let world = self.player.world();
        host.status() == Status::Candidate
            && !host.is_paused()
            && !world.reaches_majority(host.id())
            && !world.setup().config.pre_vote
    }

    fn links(&self) -> Option<Narration> {
        let world = self.player.world();
        let leader = self.leader?;
        if is_any_cut(world) {
            return if self.is_led() { self.cut(leader.id()) } else { None };
        }
        let is_calm = matches!(self.follows, Why::Follows(Situation::Led(.., Remark::None)));
        let repair = world.hosts().iter().find_map(|host| self.repair(host, leader));
        Some(Narration(
            Headline::Healed,
            if is_calm { repair.unwrap_or(Why::Leads(leader.id())) } else { self.follows },
        ))
    }

    fn cut(&self, leader: ServerId) -> Option<Narration> {
        let world = self.player.world();
        let candidates = world.servers_where(&|host| self.is_in_vain(host));
        let unreached = available(world, all_servers(world)).difference(listeners(world, leader));
        let inaudible = listeners(world, leader).difference(world.peers(leader));
        let (headline, rule) = if !candidates.is_empty() {
            (Headline::InVain(candidates), Rule::Climbing)
        } else if unreached.iter().any(|server| !world.link(server, leader).cut) {
            (Headline::Unreached(unreached, leader), Rule::TimesOut(unreached))
        } else if !unreached.is_empty() {
            (Headline::CutOff(unreached, leader), Rule::TimesOut(unreached))
        } else if !inaudible.is_empty() {
            (Headline::Inaudible(inaudible, leader), Rule::HeartbeatsArrive(inaudible))
        } else {
            crate::servers::cut(world).find(|(from, to)| *from != leader && *to != leader)?;
            (Headline::SideLinkCut, Rule::SideLink)
        };
        Some(Narration(headline, Why::Shows(rule)))
    }
}

/// For a server that the leader's configuration lacks. Unless it has that entry, it doesn't know (§6).
fn outsider(host: &Host, leader: &Host) -> Narration {
    let voters = leader.membership().voters;
    let may_stand = host.server().is_some() && host.membership().is_voter(host.id());
    let rule = if may_stand {
        Rule::Disturbs(host.id())
    } else {
        Rule::Majority(raft::majority(voters), voters.len())
    };
    Narration(Headline::Member(host.id(), false), Why::Shows(rule))
}
