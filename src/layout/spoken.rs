//! The cluster in words, for screen readers and for readers who have changed it.

use player::Commits;

use crate::features::prelude::*;

/// The headline and the gray line, or else the latest important event. Each has an element of its own, so that a screen reader announces
/// only the one that has changed.
pub(super) fn announcements(player: &Player, narration: Option<[String; 2]>) -> Html {
    let caption = &player.caption;
    // A new element is announced even if the text is the same.
    let count = if narration.is_some() { 0 } else { caption.announcement_count() };
    let texts = narration.unwrap_or_else(|| [caption.spoken().to_owned(), String::new()]);
    let paragraph =
        |(index, text): (usize, String)| html! { <p key={format!("{index} {count} {text}")}>{ text }</p> };
    let paragraphs = texts.into_iter().enumerate().filter(|(_, text)| !text.is_empty()).map(paragraph);
    html! { <div class="unseen" aria-live="polite">{ for paragraphs }</div> }
}

/// The narrator's words about a run that the reader has changed, once it has arrived. A story's clients show its outcomes themselves.
pub(super) fn narration(cx: &ViewContext) -> Option<(String, String)> {
    let narrator = cx.narrator?;
    (cx.player.has_changed_run() && !cx.player.names().are_given()).then(|| narrator(cx))
}

/// The [`narration`] as one text, or else only the roles.
pub(super) fn narrated(cx: &ViewContext) -> String {
    narration(cx)
        .map_or_else(|| player::roles(cx.player.world()), |(headline, why)| headline + language::gap() + &why)
}

/// The cluster in words, unless they would answer a question or are too technical.
pub(crate) fn summary(cx: &ViewContext) -> Option<String> {
    let player = cx.player;
    let is_understood = cx.screen.detail(player) == Detail::Tools || player.has_taught_entries();
    let is_secret = player.hides_commits() || player.deciding_alone().is_some();
    (is_understood && !is_secret && !player.has_guests()).then(|| overview(&player.run))
}

/// A summary for visitors who arrive without seeing the stage: *Five servers. S2 leads term 1. One entry is
/// committed.*
fn overview(run: &Experiment) -> String {
    let world = run.world();
    let servers = match world.hosts().len() {
        1 => tr!("One server"),
        many => tr!("{} servers", number(many as u64)),
    };
    let leader = world
        .leader()
        .and_then(|leader| world.host(leader))
        .map_or_else(|| tr!("There is no leader"), |host| tr!("{} leads term {}", host.id(), host.term()));

    tr!("{servers}. {leader}. {}", committed(run))
}

/// A number from two on, at the beginning of a sentence.
fn number(number: u64) -> String {
    const WORDS: [&str; 8] = translatable(["Two", "Three", "Four", "Five", "Six", "Seven", "Eight", "Nine"]);
    WORDS.get(number as usize - 2).map_or_else(|| text::thousands(number), |word| translated(word).to_owned())
}

fn committed(run: &Experiment) -> String {
    let has_entries = run.world().hosts().iter().any(|host| 0 < host.log().last_index().0);
    match Commits::of(run).last().0 {
        // A majority can have stored an entry before any server knows it.
        0 if has_entries => tr!("No entry is marked committed."),
        0 => tr!("No entry is committed."),
        1 => tr!("One entry is committed."),
        many => tr!("{} entries are committed.", number(many)),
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
        assert_eq!(overview(&page.player.run), "Five servers. There is no leader. No entry is committed.");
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
        let expected = format!("Five servers. {leader} leads term 1. One entry is committed.");
        assert_eq!(overview(&page.player.run), expected);
        for server in raft::ServerSet::first(5).iter() {
            let crash = sim::Action::Server(server, sim::ServerAction::Crash);
            page.act(crash);
        }
        assert_eq!(overview(&page.player.run), "Five servers. There is no leader. One entry is committed.");
    }
}
