//! The caption: the latest important event, or how things stand.

use player::Commits;
use player::servers::{is_any_cut, sides};
use sim::Status;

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

/// The visitor's request, or else the latest event. If the list of events has that already, how things stand instead.
pub(super) fn latest(cx: &ViewContext) -> Html {
    let (headline, detail) = match cx.player.headline() {
        // The reason stands beside the learner's code.
        _ if cx.player.has_guests() => match cx.player.mistaken_guest() {
            Some((server, mistake)) => (scenario::narrate_mistake(server, mistake).headline, String::new()),
            None => (status(&cx.player.run).0, String::new()),
        },
        _ if let Some(request) = cx.player.request_status() => (request.headline(), request.detail()),
        Some(_) if cx.screen.lists_events(cx.player) => status(&cx.player.run),
        Some(sentence) => (sentence.headline.clone(), sentence.detail.clone()),
        None => beginning(cx.player.world().hosts().len()),
    };
    memo(draw, (headline, detail, Looks::of(cx.player.world())))
}

/// Who leads; and what is down, and what is committed.
fn status(run: &Experiment) -> (String, String) {
    let world = run.world();
    let those = |is: fn(&Host) -> bool| {
        let servers: ServerSet = world.hosts().iter().filter(|host| is(host)).map(Host::id).collect();
        (servers.len(), text::servers(servers))
    };
    let leaders = world.hosts().iter().filter(|host| host.status() == Status::Leader);
    let leaders: Vec<String> = leaders.map(|host| tr!("{} leads term {}", host.id(), host.term())).collect();
    let headline = match those(|host| host.status() == Status::Candidate) {
        _ if !leaders.is_empty() => language::list(&leaders),
        (0, _) => tr!("There is no leader"),
        (1, server) => tr!("There is no leader, and {server} asks for votes"),
        (_, servers) => tr!("There is no leader, and {servers} ask for votes"),
    };
    let crashed = match those(|host| host.status() == Status::Crashed) {
        (0, _) => None,
        (1, server) => Some(tr!("{server} has crashed.")),
        (_, servers) => Some(tr!("{servers} have crashed.")),
    };
    let paused = match those(Host::is_paused) {
        (0, _) => None,
        (1, server) => Some(tr!("{server} is paused.")),
        (_, servers) => Some(tr!("{servers} are paused.")),
    };
    let cut =
        || if sides(world).is_empty() { tr!("Not all links work.") } else { tr!("The network is split.") };
    let facts = [crashed, paused, is_any_cut(world).then(cut), Some(committed(run))];
    (headline, facts.into_iter().flatten().collect::<Vec<_>>().join(language::gap()))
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
    fn the_first_words_with_the_tools_are_about_the_cluster() {
        let mut page = Page::new(&Options::default(), 198, Vec::new());
        page.welcome();
        let text = |page: &Page| <[String; 2]>::from(status(&page.player.run)).join(". ");
        assert_eq!(text(&page), "S1 leads term 1. One entry is committed.");
        page.act(sim::Action::Server(ServerId::new(1), sim::ServerAction::Crash));
        assert_eq!(text(&page), "There is no leader. S1 has crashed. One entry is committed.");
    }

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
