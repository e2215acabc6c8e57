//! What a screen reader hears in a lesson besides its text: the reader's own moves, and what changes in the picture.

use raft::Entry;
use sim::Status;

use crate::features::prelude::*;
use crate::features::stage;
use crate::layout::spoken;
use crate::ui::announcement::{Due, announcement};

/// Announces the reader's actions on the cluster and their consequences. If there are no such actions to report, announces each event
/// that the reader steps to.
pub(super) fn own_moves(cx: &ViewContext, may_tell_events: bool) -> Html {
    let player = cx.player;
    match cx.narrator {
        Some(narrator) if player.has_changed_run() && !player.is_at_step() => (narrator.announcements)(cx),
        _ if may_tell_events && spoken::hears_single_events(player) => spoken::single_event(player),
        _ => Html::default(),
    }
}

/// Announces changes in the picture of the cluster, unless the narrator already describes them. If the cluster takes a long time to reach
/// the next step, that is announced too.
pub(super) fn changes_in_picture(cx: &ViewContext) -> Html {
    let player = cx.player;
    if spoken::narrator_of_changes(cx).is_some() || player.deciding_alone().is_some() {
        return Html::default();
    }
    let world = player.world();
    // A screen reader announcement is compared with the previous one about the same subject, such as server S1. Add the run's number to
    // each subject, so that different runs aren't compared. Otherwise, opening a new lesson would be announced as a restart of the previous
    // lesson's servers.
    let say = |subject: &str, due, words: &str| {
        announcement(player, &format!("{subject} {}", player.runs()), due, words)
    };
    let server = |host: &Host| {
        let server = host.id().to_string();
        match host.status() {
            Status::Crashed => say(&server, Due::AsNews, &tr!("{server} has crashed.")),
            _ => say(&server, Due::AsReturnToUsual, &tr!("{server} is running again.")),
        }
    };
    let links = match player::cuts_in_words(world) {
        Some(cuts) => say("links", Due::AsNews, &cuts),
        None => say("links", Due::AsReturnToUsual, translated("All links work again.")),
    };
    let plays_to_step = player.is_moving()
        && player.has_next_step()
        && !player.has_changed_run()
        && !player.is_hands_on_task();
    let waiting = if plays_to_step { translated("Playing to the next step.") } else { "" };
    html! {
        <>
            { say("playing", Due::AsNews, waiting) }
            // The narrator (lazily loaded code that describes events for screen readers) announces the crashes and cut links that the
            // reader causes. If the narrator is loaded, don't repeat those announcements here.
            if !player.has_changed_run() || cx.narrator.is_none() {
                { for world.hosts().iter().map(server) }
                { links }
            }
            { say("leaders", Due::AsNews, &player::leaders_in_words(world)) }
            { say("candidates", Due::AsNews, &player::candidates_in_words(world).unwrap_or_default()) }
            if !plays_to_step {
                { stage::announce_people(player) }
            }
        </>
    }
}

/// Describes the term of each entry in each log, for a question about the logs. Servers with equal logs share a sentence. If all logs are
/// equal, the answer can't depend on them, so the result is empty.
pub(super) fn differing_logs(world: &World) -> String {
    let groups =
        text::group_servers(world.hosts().iter().map(|host| (host.id(), log_in_words(host))).collect());
    let mut sentences = String::new();
    if 1 < groups.len() {
        for (servers, log) in &groups {
            sentences += &tr!("On {}, {}.", text::servers(*servers), log);
            sentences += language::gap();
        }
    }
    sentences
}

/// Says which term each part of a log is from.
fn log_in_words(host: &Host) -> String {
    let log = host.log();
    let mut parts = Vec::new();
    if 0 < log.base_index().0 {
        let index = log.base_index();
        let term = log.term_at(index).unwrap_or_default();
        parts.push(tr!("a snapshot covers entries 1 through {index}"));
        parts.push(tr!("entry {index} is from term {term}"));
    }
    let mut from = log.base_index().next();
    for Entry { index, term, .. } in log.iter() {
        let is_last_of_term = log.term_at(index.next()) != Some(*term);
        if is_last_of_term {
            parts.push(match from == *index {
                true => tr!("entry {index} is from term {term}"),
                false => tr!("entries {from} through {index} are from term {term}"),
            });
            from = index.next();
        }
    }
    if parts.is_empty() { tr!("the log is empty") } else { parts.join(translated(", and ")) }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn said_about(statements: &str) -> String {
        let scenario = scenario::Scenario::parse(&format!("servers 4\nstart\n{statements}")).unwrap();
        let mut run = Experiment::new(scenario).unwrap();
        run.run(Time::from_micros(1_000_000), 1_000, |run| run.director().has_ended());
        differing_logs(run.world())
    }

    #[test]
    fn a_question_gives_the_terms_in_logs_that_differ_and_says_nothing_about_equal_logs() {
        assert_eq!(
            said_about("state S1 term 4 log 1 1 4\nstate S2 term 2 log 1 2 2 2\nstate S3 term 4 log 1 1 4"),
            "On S1 and S3, entries 1 through 2 are from term 1, and entry 3 is from term 4. \
             On S2, entry 1 is from term 1, and entries 2 through 4 are from term 2. On S4, the log is empty. "
        );
        assert_eq!(said_about("wait 1ms"), "");
    }

    #[test]
    fn a_snapshot_is_described_by_the_entries_that_it_covers_and_the_term_of_the_last_one() {
        let said = said_about("state S1 term 2 log 1 1 2 commit 3\ncompact S1");
        assert!(
            said.contains("On S1, a snapshot covers entries 1 through 3, and entry 3 is from term 2."),
            "{said}"
        );
    }
}
