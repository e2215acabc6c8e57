//! Text descriptions of the cluster, for screen readers and for lesson readers who have changed the cluster.

use player::{Commits, Verbosity};

use crate::features::prelude::*;
use crate::features::shared::context::Narrator;
use crate::ui::announcement::{Due, announcement};

/// Announces the event that the visitor has stepped to or, during playback, the latest important event.
pub(super) fn single_event(player: &Player) -> Html {
    announcement(player, "event", Due::Again(player.caption.announcement_count()), player.caption.spoken())
}

/// Whether screen readers announce individual events instead of only their outcomes.
pub(super) fn hears_single_events(player: &Player) -> bool {
    player.caption.is_about_step || player.caption.verbosity == Verbosity::Everything
}

/// A headline and a detail text that describe what is happening in a run that the reader has changed. Returns `None` until the lazy chunk
/// with the `Narrator` has loaded. Also returns `None` in the introductory ticket shop lessons, where the clients in the picture already
/// show the outcomes.
pub(super) fn narration(cx: &ViewContext) -> Option<(String, String)> {
    narrator_of_changes(cx).map(|narrator| (narrator.words)(cx))
}

/// Returns the `Narrator` (the functions that describe a run in words) once the reader has changed the run. The introductory ticket
/// shop lessons never use the narrator.
pub(super) fn narrator_of_changes(cx: &ViewContext) -> Option<Narrator> {
    cx.narrator.filter(|_| cx.player.has_changed_run() && !cx.player.names().are_given())
}

/// The [`narration`] as one string or, if there is none, a description of the servers' roles.
pub(super) fn narrated(cx: &ViewContext) -> String {
    narration(cx)
        .map_or_else(|| player::roles(cx.player.world()), |(headline, why)| headline + language::gap() + &why)
}

/// Describes the cluster, leaving out anything that would give away an answer or is too technical for the reader.
pub(crate) fn summary(cx: &ViewContext) -> Option<String> {
    let player = cx.player;
    let is_understood = cx.screen.detail(player) == Detail::Tools || player.has_taught_entries();
    let has_details = is_understood && !player.hides_commits() && !player.has_guests();
    let roles = || player::roles_and_links(player.world());
    player.deciding_alone().is_none().then(|| if has_details { overview(&player.run) } else { roles() })
}

/// A summary for visitors who can't see the picture of the cluster: *5 servers. S2 is the leader.
/// The latest term is 1. One entry is committed.*
fn overview(run: &Experiment) -> String {
    let world = run.world();
    let servers = match world.hosts().len() {
        1 => tr!("One server"),
        many => tr!("{} servers", many),
    };
    let term = world.highest_term();
    tr!("{servers}. {} The latest term is {term}. {}", player::roles_and_links(world), committed(run))
}

fn committed(run: &Experiment) -> String {
    let has_entries = run.world().hosts().iter().any(|host| 0 < host.log().last_index().0);
    match Commits::of(run).last().0 {
        // Say "marked", because a majority may have stored an entry before any server knows that it is committed.
        0 if has_entries => tr!("No entry is marked committed."),
        0 => tr!("No entry is committed."),
        // Without one of Raft's rules, a server may mark an entry that can still be lost.
        last if !run.judges().violations().is_empty() => tr!("Entry {last} has been marked committed."),
        1 => tr!("One entry is committed."),
        many => tr!("{} entries are committed.", text::thousands(many)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::features::shared::options::Options;
    use crate::features::{Page, stage, time};

    #[test]
    fn the_summary_has_the_leader_and_the_number_of_committed_entries() {
        let mut page = Page::new(&Options::default(), 1, Vec::new());
        assert_eq!(
            overview(&page.player.run),
            "5 servers. There is no leader. The latest term is 0. No entry is committed."
        );
        page.update(
            Command::Time(time::Command::To(time::Step::Next(experiment::Landmark::Election))),
            &mut Vec::new(),
        );
        while page.player.world().leader().is_none() {
            page.update(Command::Time(time::Command::NextEvent), &mut Vec::new());
        }
        page.update(Command::Stage(stage::Command::Send), &mut Vec::new());
        page.update(
            Command::Time(time::Command::To(time::Step::Next(experiment::Landmark::Commit))),
            &mut Vec::new(),
        );
        let leader = page.player.world().leader().expect("there is a leader");
        let expected =
            format!("5 servers. {leader} is the leader. The latest term is 1. One entry is committed.");
        assert_eq!(overview(&page.player.run), expected);
        for server in raft::ServerSet::first(5).iter() {
            let crash = sim::Action::Server(server, sim::ServerAction::Crash);
            page.act(crash);
        }
        let expected = "5 servers. S1, S2, S3, S4 and S5 have crashed. There is no leader. The latest term is 1. One entry is committed.";
        assert_eq!(overview(&page.player.run), expected);
    }
}
