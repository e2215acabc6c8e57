//! Lists the voters of each configuration by name when the membership changes. A bar in each list shows how many voters make a majority
//! (§6).

use player::servers::{available, membership};
use raft::Term;

use super::copies::{Copies, Verdict, changes_members};
use crate::features::prelude::*;
use crate::features::shared::classes::term_class;

/// The lists of voters below the logs: one list normally, and two in a joint configuration.
#[derive(PartialEq, Eq, Debug)]
pub(crate) struct Roster {
    /// Two lines of text that say what is being counted.
    title: [String; 2],
    term: Term,
    lists: Vec<List>,
    counted: Counted,
}

/// The criterion for counting a server in a list of voters. Counted servers are drawn filled.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Counted {
    /// Count the servers that have the highlighted log entry. Each list of voters also shows whether those servers are a majority.
    Copies,
    Running,
}

#[derive(PartialEq, Eq, Debug)]
struct List {
    name: String,
    voters: ServerSet,
    /// The voters that meet the `Counted` criterion. `None` while a question is unanswered.
    counted: Option<ServerSet>,
}

/// How many lines of text to reserve below the logs. One line is enough to say how many servers have an entry. Lists of voters need more
/// lines.
pub(super) fn lines(player: &Player) -> usize {
    // In free play, a joint configuration comes and goes, so its two counts share the one line, and the page stays still.
    let is_joint =
        |host: &Host| host.leading().is_some() && host.membership().is_joint() && !player.is_free_play();
    let hosts = player.world().hosts();
    match hosts.len() {
        _ if !changes_members(player) && !hosts.iter().any(is_joint) => 1,
        ..=5 => 3,
        // With more than five servers, reserve one line less, because the table of logs needs the space.
        _ => 2,
    }
}

impl Roster {
    /// Builds the lists of voters, which show the servers that have the highlighted entry. If no entry is highlighted, they show the
    /// servers that are running.
    pub(super) fn of(copies: Option<&Copies>, player: &Player) -> Option<Roster> {
        if lines(player) == 1 {
            return None;
        }
        let world = player.world();
        let counts = !player.waits_for_answer();
        let list = |name, voters: ServerSet, counted| List {
            name,
            voters,
            counted: counts.then(|| voters.intersection(counted)),
        };
        let by_members = |members: raft::Membership, counted| match members.is_joint() {
            true => {
                vec![list(tr!("old"), members.outgoing, counted), list(tr!("new"), members.voters, counted)]
            }
            false => vec![list(tr!("voters"), members.voters, counted)],
        };
        let is_named = !player.named().entries.is_empty();
        if let Some(copies) =
            copies.filter(|copies| copies.members.is_joint() || is_named || !player.is_hands_on_task())
        {
            let words = match copies.verdict {
                _ if !copies.members.is_joint() => copies.words(),
                Some(Verdict::Committed) => tr!("committed"),
                _ => tr!("needs both lists"),
            };
            return Some(Roster {
                title: [copies.name.clone(), words],
                term: copies.term,
                counted: Counted::Copies,
                lists: by_members(copies.members, copies.holders),
            });
        }
        let term = Term::ZERO;
        let running = || world.hosts().iter().filter(|host| host.server().is_some());
        let newest =
            running().max_by_key(|host| (host.cluster(), host.leading().is_some(), host.log().end()));
        let members = newest.map_or_else(|| membership(world), Host::membership);
        let title = [tr!("Members"), if counts { tr!("that run") } else { String::new() }];
        Some(Roster {
            title,
            term,
            counted: Counted::Running,
            lists: by_members(members, available(world, members.all())),
        })
    }

    /// The lists of voters as text, for the description of a saved picture.
    pub(super) fn in_words(&self) -> String {
        let lines = [self.title.join(" ")].into_iter().chain(self.lists.iter().map(List::in_words));
        lines.map(|line| tr!("{}.", line)).collect::<Vec<_>>().join(language::gap())
    }

    pub(super) fn draw(&self) -> Html {
        html! {
            <div class={classes!("roster", term_class(self.term))}>
                <p><b>{ &self.title[0] }</b>{ " " }{ &self.title[1] }</p>
                <div>{ for self.lists.iter().map(|list| list.draw(self.counted)) }</div>
            </div>
        }
    }
}

impl List {
    fn in_words(&self) -> String {
        let voters = tr!("{}: {}", self.name, text::servers(self.voters));
        let Some(some) = self.counted.map(ServerSet::len) else { return voters };
        let all = self.voters.len();
        let majority = raft::majority(self.voters);
        voters + translated("; ") + &tr!("{some} of {all}, needs {majority}")
    }

    /// Draws the list of voters, with a bar after as many voters as make a majority. The voters that meet the criterion `kind` come first,
    /// so they extend to the bar if and only if they are a majority.
    fn draw(&self, kind: Counted) -> Html {
        let counted = self.counted.unwrap_or(ServerSet::EMPTY);
        let majority = raft::majority(self.voters);
        let seat = |(place, voter): (u32, ServerId)| {
            let class = classes!(
                counted.contains(voter).then_some("yes"),
                self.counted.is_none().then_some("uncounted"),
                (self.counted.is_some() && place == majority).then_some("enough")
            );
            html! { <i {class}>{ voter.to_string() }</i> }
        };
        let sign =
            self.counted.filter(|_| kind == Counted::Copies).map(|counted| match counted.len() >= majority {
                true => html! { <b class="safe">{ "✓" }</b> },
                false => html! { <b class="broken">{ "✕" }</b> },
            });
        // If there is room, add a text such as *needs 3*, which explains the bar that marks a majority.
        let has_room = kind == Counted::Running && self.counted.is_some() && self.voters.len() <= 5;
        let needed = has_room.then(|| html! { <span>{ tr!("needs {majority}") }</span> });
        html! {
            <p role="img" aria-label={self.in_words()}>
                <span>{ &self.name }</span>
                { for (1..).zip(counted.iter().chain(self.voters.difference(counted).iter())).map(seat) }
                { sign }
                { needed }
            </p>
        }
    }
}
