//! Chooses the log entry to highlight, and counts how many servers have a copy of it.

use player::Commits;
use player::sight::Count;

use player::servers::{all_servers, halves, membership};
use raft::{LogIndex, Term};
use scenario::{Instruction, Statement, Symbol};
use sim::ServerAction;

use super::deleted::Deletion;
use super::row::cell_label;
use super::subject;
use crate::features::prelude::*;
use crate::features::shared::classes::term_class;

/// How many servers have an entry.
#[derive(PartialEq, Eq, Debug)]
pub(crate) struct Copies {
    pub(crate) index: LogIndex,
    pub(super) term: Term,
    /// The label that distinguishes this entry from other entries at the same index.
    pub(super) name: String,
    /// The servers that have the entry. `members` is the configuration whose majority can commit it.
    pub(super) holders: ServerSet,
    pub(super) members: raft::Membership,
    /// The leader, and the number of copies that the leader knows of. This is set only if that number is at least a majority, but smaller
    /// than the real number of copies.
    known: Option<(ServerId, u32)>,
    /// The number of counted servers that have the entry, and the total number of counted servers.
    pub(crate) share: (u32, u32),
    /// In a joint configuration, two pairs: one for the old voters and one for the new voters. Each pair says how many of those voters have
    /// the entry, and how many voters there are.
    halves: Option<[(u32, u32); 2]>,
    /// Whether the entry is committed. `None` until the lesson has explained commits.
    pub(crate) verdict: Option<Verdict>,
}

/// Whether an entry is committed, and if not, why not.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Verdict {
    /// Some server's commit index has reached the entry. The number of copies alone doesn't decide this (Figure 8).
    Committed,
    /// The entry is from the leader's term, but has too few copies. The value is the size of a majority.
    Needs(u32),
    /// The entry can never be committed, because a conflicting entry is already committed.
    Superseded,
    /// The entry's term is older than the leader's, so the leader can't commit it by counting copies (§5.4.2).
    OldTerm,
    /// A majority has the entry, but this leader hasn't received enough replies yet.
    Unheard(ServerId),
    Unknown,
}

/// Counts the copies of the entry to highlight. The first choice is the entry that the current step mentions, then the entry of the
/// visitor's request, and then the leader's pending entry during a membership change. If none of these exists and the visitor is playing,
/// the leader's last entry is used. Without a leader, the last entry of the most up-to-date log is used.
pub(crate) fn copies(player: &Player, screen: &Screen) -> Option<Copies> {
    let world = player.world();
    let latest = || {
        let rank = |host: &&Host| {
            (world.leader() == Some(host.id()), host.log().last_term(), host.log().last_index())
        };
        let newest = world.hosts().iter().max_by_key(rank)?;
        Some((ServerSet::from_iter([newest.id()]), newest.log().last_index().0))
    };
    let has_moved_on = player.is_hands_on_task() && !player.is_at_step() && !player.has_reached_goals();
    let plays = (player.is_trying() || has_moved_on) && !player.has_guests() || player.is_free_play();
    // In free play, an entry that a majority can't commit is the most surprising one.
    if let Some((_, entry)) = Commits::of(&player.run).held_back().filter(|_| player.is_free_play()) {
        return Some(count(entry.index, entry.term, player, screen));
    }
    // In free play, count the copies of the request that the headline describes.
    let focus = if player.has_scenario() { None } else { player.subject_receipt() };
    let entry = focus.and_then(|receipt| receipt.entries.last());
    let requested = entry.map(|entry| (world.servers_where(&|host| entry.is_in(host)), entry.index.0));
    let waits_for_members =
        |host: &Host| changes_members(player) && host.last_commit_index() < host.log().last_index();
    let changing = world
        .hosts()
        .iter()
        .find(|host| host.leading().is_some() && (host.membership().is_joint() || waits_for_members(host)));
    let step = player.named();
    let changing = changing.map(|host| {
        let index = subject::by_command(&step, player).pop().unwrap_or(host.log().last_index().0);
        (ServerSet::from_iter([host.id()]), index)
    });
    let (named, index) =
        step.entries.last().copied().or(requested).or(changing).or_else(|| plays.then(latest).flatten())?;
    let index = LogIndex(index);
    let term_in = |host: &Host| host.log().entry(index).map(|entry| entry.term);
    let holders = world.hosts().iter().filter(|host| term_in(host).is_some());
    let term = term_in(holders.min_by_key(|host| (!named.contains(host.id()), host.leading().is_none()))?)?;
    // If a server has just replaced its entry at this index, the lesson's step may be about the old entry. A count of the new entry's
    // copies could then mislead the reader.
    let has_lost_it =
        |host| Deletion::marked(host, player).is_some_and(|lost| lost.indexes.contains(&index.0));
    let is_unclear = player.lesson().is_some() && !plays && world.hosts().iter().any(has_lost_it);
    // While a question is open, a count could give the answer away.
    (!player.waits_for_answer() && !is_unclear).then(|| count(index, term, player, screen))
}

/// Whether any step of the open scenario changes the cluster's membership.
pub(super) fn changes_members(player: &Player) -> bool {
    let changes = |statement: &Statement| {
        matches!(
            statement,
            Statement::Do(
                Instruction::Change { .. }
                    | Instruction::Servers(ServerAction::ForceNewCluster | ServerAction::Restore, _)
            )
        )
    };
    player.whole_scenario().is_some_and(|whole| whole.statements().any(changes))
}

/// In free play, counts the copies of a competing entry, which has the same index as `own` but a different term.
pub(crate) fn rival(own: &Copies, player: &Player, screen: &Screen) -> Option<Copies> {
    let terms = player.world().hosts().iter().filter_map(|host| host.log().term_at(own.index));
    let term = terms.filter(|term| *term != own.term).max()?;
    player.is_free_play().then(|| count(own.index, term, player, screen))
}

fn count(index: LogIndex, term: Term, player: &Player, screen: &Screen) -> Copies {
    let world = player.world();
    let holders = scenario::holders(world, index, term);
    let corrupt = world.servers_where(&|host| host.disk().corrupt() == Some(index));
    let holders = holders.on_disk.union(holders.in_memory).difference(corrupt);
    let members = membership(world);
    let leader =
        world.leader().and_then(|leader| world.host(leader)).filter(|leader| holders.contains(leader.id()));
    // The number of copies alone decides whether the entry is committed only in the simple case: all counted servers are voters, the configuration
    // isn't joint, and no deliberate bug is switched on.
    let shown = if player.is_free_play() { members.all() } else { all_servers(world) };
    let only_counts =
        members.voters == shown && !members.is_joint() && world.setup().flaws().iter().next().is_none();
    let could_replace = |host: &Host| !holders.contains(host.id()) && term < host.log().last_term();
    let (committed_term, committed) = player.run.chronicle().committed();
    let is_superseded = player.is_free_play()
        && (index <= committed || term < committed_term)
        && player.run.judges().violations().is_empty();
    let leading_term = world.leader().and_then(|leader| world.host(leader)).map(Host::term);
    let verdict = if Commits::of(&player.run).has(index, term) {
        Verdict::Committed
    } else if is_superseded {
        Verdict::Superseded
    } else if player.is_free_play()
        && Commits::of(&player.run)
            .held_back()
            .is_some_and(|(_, entry)| (entry.index, entry.term) == (index, term))
    {
        Verdict::OldTerm
    } else if !only_counts {
        Verdict::Unknown
    } else if leading_term == Some(term) {
        match leader {
            Some(leader) if members.is_quorum(holders) => Verdict::Unheard(leader.id()),
            _ => Verdict::Needs(raft::majority(members.voters)),
        }
    } else if Some(term) < leading_term
        && (player.is_free()
            || leader.is_some() && members.is_quorum(holders) && world.hosts().iter().any(could_replace))
    {
        Verdict::OldTerm
    } else {
        // Don't say whether the entry is committed, because that could contradict the lesson. A lesson calls an entry committed once no
        // other log could replace it, even if no server has marked it as committed yet (§5.4.2).
        Verdict::Unknown
    };
    let entries = || world.hosts().iter().filter_map(|host| host.log().entry(index));
    let own = world
        .hosts()
        .iter()
        .find_map(|host| Some((host, host.log().entry(index).filter(|entry| entry.term == term)?)));
    let command = own.map(|(host, entry)| cell_label(entry, host, player)).filter(|_| player.is_free_play());
    let is_unique = |command: &String| {
        let mut others = world.hosts().iter().filter_map(|host| Some((host, host.log().entry(index)?)));
        others.all(|(host, other)| other.term == term || cell_label(other, host, player) != *command)
    };
    let name = match command.filter(|command| !command.is_empty() && is_unique(command)) {
        Some(command) => tr!("Entry {index} ({command})"),
        None if entries().all(|entry| entry.term == term) => tr!("Entry {index}"),
        None => tr!("Entry {index} of term {term}"),
    };
    // Two leaders can disagree about the membership, so use the configuration of a leader that has the entry.
    let owner = world.hosts().iter().filter(|host| holders.contains(host.id())).find_map(Host::leading);
    let own_members = owner.map_or(members, |(state, _)| state.log().membership_at(index));
    // A server that isn't a member is still drawn, but must not be counted.
    let counted =
        if player.is_free_play() { members.all() } else { own_members.voters.union(own_members.outgoing) };
    let known = world
        .hosts()
        .iter()
        .find(|host| host.leading().is_some() && host.term() == term)
        .filter(|_| player.is_at_step() && only_counts)
        .and_then(|leader| Some((leader.id(), confirmed(leader, index)?)))
        .filter(|(_, known)| (raft::majority(members.voters)..holders.len()).contains(known));
    Copies {
        index,
        term,
        name,
        holders,
        members: own_members,
        known,
        share: (holders.intersection(counted).len(), counted.len()),
        halves: halves(holders, own_members),
        verdict: screen.draws(Symbol::Commits, player).then_some(verdict),
    }
}

/// How many copies of an entry the leader knows of, including its own. Returns `None` if the server isn't a leader.
fn confirmed(host: &Host, index: LogIndex) -> Option<u32> {
    let (_, leader) = host.leading()?;
    Some(leader.followers().filter(|(_, progress)| progress.match_index >= index).count() as u32 + 1)
}

impl Copies {
    /// The number of copies and the verdict as text, such as *2 of 5, needs 3*.
    pub(super) fn words(&self) -> String {
        let Copies { share: (some, all), .. } = *self;
        match self.verdict {
            _ if let Some(halves) = self.halves => text::halves(halves).join(translated(", ")),
            None => tr!("{} of {}", some, all),
            Some(Verdict::Committed) if let Some((leader, known)) = self.known => {
                tr!("{leader} knows of {known} of {all}, committed")
            }
            Some(Verdict::Committed) if some <= all / 2 => tr!("{some} of {all}, but marked committed"),
            Some(Verdict::Committed) => tr!("{some} of {all}, committed"),
            Some(Verdict::Needs(majority)) => tr!("{some} of {all}, needs {majority}"),
            Some(Verdict::Superseded) => tr!("{some} of {all}, can't be committed"),
            Some(Verdict::OldTerm) if some <= all / 2 => tr!("{some} of {all}, too few"),
            Some(Verdict::OldTerm) => tr!("{some} of {all}, not committed: old term"),
            Some(Verdict::Unheard(leader)) => tr!("{some} of {all}, {leader} hasn't heard yet"),
            Some(Verdict::Unknown) => tr!("{some} of {all}, not marked committed"),
        }
    }

    pub(crate) fn draw(&self) -> Html {
        let (some, all) = self.share;
        let some =
            self.known.filter(|_| self.verdict == Some(Verdict::Committed)).map_or(some, |(_, known)| known);
        let shares = self.halves.map_or_else(|| vec![(some, all)], Vec::from);
        tally(self.term, &self.name, &shares, &self.words())
    }
}

pub(super) fn draw_count(Count { term, name, share, words }: &Count) -> Html {
    tally(*term, name, &[*share], words)
}

/// Draws a group of dots for each majority that the entry needs, with a line after the dots that make the majority.
fn tally(term: Term, name: &str, shares: &[(u32, u32)], words: &str) -> Html {
    let dots = |&(some, all): &(u32, u32)| {
        let dot = |dot| html! { <i class={classes!((dot < some).then_some("yes"), (dot == all / 2 + 1).then_some("beyond"))} /> };
        html! { <span>{ for (0..all).map(dot) }</span> }
    };
    html! {
        <p class={classes!("copies", term_class(term))}>
            <span aria-hidden="true">{ for shares.iter().map(dots) }</span>
            <span>{ crate::ui::with_spoken_forms(name) }{ translated(": ") }</span><b>{ words }</b>
        </p>
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::features::shared::options::Options;
    use crate::features::{Page, lesson, time};

    /// Opens a scenario, plays to its first step, and counts the copies of the highlighted entry.
    fn at_step(text: &str) -> Option<Copies> {
        let mut page =
            Page::new(&Options { text: Some(text.to_owned()), ..Options::default() }, 1, Vec::new());
        assert!(page.player.has_scenario());
        page.update(lesson::Command::Next, &mut Vec::new());
        while page.player.is_moving() {
            page.update(time::Command::Pass(250_000), &mut Vec::new());
        }
        assert_eq!(page.player.sentence(), Some(0), "{:?}", page.player.run.failures());
        copies(&page.player, &page.screen)
    }

    const STORED: &str = "servers 3\noption max-in-flight 16\nelect S1\nwait 100ms\ncut S2 S3 -> S1\nrequest C1 S1 set x 1\nuntil all log 1\n";

    fn counted(text: &str) -> Option<((u32, u32), Verdict)> {
        at_step(text).and_then(|copies| Some((copies.share, copies.verdict?)))
    }

    #[test]
    fn an_entry_on_all_servers_is_not_committed_until_a_commit_index_says_so() {
        assert_eq!(
            counted(&format!("{STORED}say Entry 1.")),
            Some(((3, 3), Verdict::Unheard(ServerId::new(1))))
        );
        assert_eq!(
            counted(&format!("{STORED}heal\nuntil S1 commit 1\nsay Entry 1.")),
            Some(((3, 3), Verdict::Committed))
        );
    }

    #[test]
    fn an_entry_stays_committed_when_the_only_server_that_knew_has_crashed() {
        let text = "servers 3\nstate S1 term 1 log 1 commit 1\nstate S2 term 1 log 1\ncrash S1\nsay Entry 1.";
        assert_eq!(counted(text), Some(((2, 3), Verdict::Committed)));
    }

    #[test]
    fn an_entry_that_is_not_committed_says_what_it_lacks() {
        let given = |holders| {
            format!(
                "servers 3\nstate {holders} term 2 log 1\nstate S3 term 2 log 2\ncrash S3\nelect S1\nsay Entry 1."
            )
        };
        assert_eq!(counted(&given("S1")), Some(((1, 3), Verdict::Unknown)), "more copies wouldn't commit it");
        assert_eq!(counted(&given("S1 S2")), Some(((2, 3), Verdict::OldTerm)));
    }

    #[test]
    fn an_entry_needs_a_number_of_copies_only_if_that_many_would_commit_it() {
        for faults in ["wait 1ms", "crash S1", "crash S1\nrestart S1", "elect S3", "crash S1\nheal\nelect S2"]
        {
            let text = format!(
                "servers 5\noption election-timeout 100s..120s\noption client-attempts 1\nelect S1\nwait 100ms\n\
                 partition S1 S2 | S3 S4 S5\nrequest C1 S1 set x 1\nuntil S2 log 1\n{faults}\n"
            );
            let (_, verdict) = counted(&format!("{text}say Entry 1.")).unwrap();
            let (_, later) = counted(&format!("{text}try heal\nwait 300ms\nsay Entry 1.")).unwrap();
            assert_eq!(verdict == Verdict::Needs(3), later == Verdict::Committed, "{faults}");
            assert_eq!(later == Verdict::Committed, faults == "wait 1ms");
        }
    }

    #[test]
    fn a_joint_configuration_has_a_count_for_the_old_voters_and_one_for_the_new() {
        let text = "servers 3\nelect S1\nrequest C1 S1 set x 1\nuntil all commit 1\nreplace S1 S4 S5\ncrash S2 S3\nuntil S4 S5 log 2\nsay Look.";
        assert_eq!(at_step(text).unwrap().halves, Some([(1, 3), (3, 3)]));
    }

    #[test]
    fn in_free_play_the_two_counts_of_a_joint_configuration_need_no_more_room_than_one() {
        let mut page = crate::features::tests::visit("at=playground/&seed=7&paused");
        let voters = ServerSet::first(4);
        let change = raft::Change::Replace(voters);
        page.act(sim::Action::Cluster(sim::ClusterAction::ChangeMembership { via: None, change }));
        page.change(|player| while !membership(player.world()).is_joint() && player.run.step() {});
        assert!(copies(&page.player, &page.screen).unwrap().halves.is_some());
        assert_eq!(super::super::roster::lines(&page.player), 1);
    }

    #[test]
    fn an_open_question_has_no_count() {
        assert_eq!(
            at_step(&format!("{STORED}ask How many have entry 1?\ndecide how many servers log 1")),
            None
        );
    }
}
