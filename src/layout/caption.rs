//! The caption: the latest important event, or how things stand.

use player::{Commits, Situation};

use super::playing::is_calm;
use crate::features::prelude::*;
use crate::ui::memo;
use crate::words::{Explained, Looks, marked};

/// The announcements for screen readers.
pub(crate) fn spoken(player: &Player) -> Html {
    let caption = &player.caption;
    // A new element is announced even if the text is the same.
    html! { <div class="unseen" aria-live="polite"><p key={caption.announcement_count()}>{ caption.spoken() }</p></div> }
}

/// A summary for visitors who arrive without seeing the stage: *Five servers. S2 leads term 1. One entry is
/// committed.*
pub(crate) fn summary(run: &Experiment) -> String {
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

/// The visitor's request, or else how things stand. Only the tools and a class get each event, unless the list of events has it.
pub(super) fn latest(cx: &ViewContext) -> Html {
    let (player, is_calm) = (cx.player, is_calm(cx));
    let situation = || {
        let situation = Situation::of(player.world());
        (situation.headline(), situation.detail())
    };
    let violation =
        player.run.judges().violations().first().filter(|_| is_calm).map(scenario::narrate_verdict);
    let (headline, detail) = match violation.as_ref().or(player.headline()) {
        // The reason stands beside the learner's code.
        _ if player.has_guests() => match player.mistaken_guest() {
            Some((server, mistake)) => (scenario::narrate_mistake(server, mistake).headline, String::new()),
            None => (situation().0, String::new()),
        },
        _ if let Some(request) = player.request_status() => {
            (request.headline(), request.detail(Situation::of(player.world())))
        }
        _ if is_calm && violation.is_none() => situation(),
        Some(_) if cx.screen.lists_events(player) => situation(),
        Some(sentence) => (sentence.headline.clone(), sentence.detail.clone()),
        None => beginning(player.world().hosts().len()),
    };
    memo(draw, (if is_calm { tr!("{}.", headline) } else { headline }, detail, Looks::of(player.world())))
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

fn draw((headline, detail, looks): &(String, String, Looks)) -> Html {
    html! {
        <Explained>
            <div class="headline" data-caption="">{ looks.text(headline) }</div>
            <p class="detail">{ marked(detail) }</p>
        </Explained>
    }
}

fn beginning(servers: usize) -> (String, String) {
    match servers {
        1 => (
            tr!("One server has just started"),
            tr!("It is a majority of one, so it elects itself when its timer expires."),
        ),
        servers => (
            tr!("{servers} servers have just started, and there is no leader yet"),
            tr!(
                "The first server whose timer expires asks the others for their votes. The rings show the timers."
            ),
        ),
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
        assert_eq!(summary(&page.player.run), "Five servers. There is no leader. No entry is committed.");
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
        assert_eq!(summary(&page.player.run), expected);
        for server in raft::ServerSet::first(5).iter() {
            let crash = sim::Action::Server(server, sim::ServerAction::Crash);
            page.act(crash);
        }
        assert_eq!(summary(&page.player.run), "Five servers. There is no leader. One entry is committed.");
    }
}
