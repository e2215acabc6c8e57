//! The narrator: the headline that describes a run outside a lesson, both on screen and for screen readers.

use player::account::words::{Voice, Words, joined, of_action};
use player::account::{Author, Deed, Episode, Kind};
use player::sight::Sight;
use player::{Remark, Situation, Speed, Verbosity};

use super::requests::chosen_try;
use super::spoken::{hears_single_events, single_event};
use crate::features::prelude::*;
use crate::features::shared::things_to_try::{next_try, title};
use crate::features::{time, tries};
use crate::ui::announcement::{Due, announcement, silently};
use crate::ui::{memo, with_spoken_forms};
use crate::words::{Explained, marked};

/// How long an outcome is shown, in virtual time, before the narrator suggests what to try next. At the *auto* speed, this takes nine
/// seconds of wall-clock time.
const SUGGESTS_AFTER: Duration = Duration::from_millis(180);
/// If the gray line below the headline is wider than this many letters, it has no room for a *Try this* suggestion.
const MAX_WIDTH_BESIDE_SUGGESTION: usize = 90;
/// A phone has room for this many letters in two gray lines.
const MAX_WIDTH_OF_TWO_LINES: usize = 95;

fn voice(cx: &ViewContext) -> Voice {
    if cx.screen.detail(cx.player) == Detail::Values { Voice::Beginner } else { Voice::Visitor }
}

fn narration(cx: &ViewContext) -> Words {
    cx.player.narration(voice(cx))
}

/// The headline and the gray line of detail below it, in words that suit the reader's level.
pub(super) fn words(cx: &ViewContext) -> (String, String) {
    let Words { headline, detail, .. } = narration(cx);
    (headline, detail)
}

/// Returns the rendered headline with its line of detail, and the announcements for screen readers.
pub(super) fn narrator(cx: &ViewContext, on: &Callback<Command>) -> (Html, Html) {
    let player = cx.player;
    let (drawn, spoken) = of_run(cx, on);
    let Some(sight) = &player.inspection.sight else {
        return (drawn, html! { <>{ spoken }{ announcement(player, "card", Due::WhenChanged, "") }</> });
    };
    // The run's announcements go on while a card is open, so that closing the card doesn't bring up old news. After a step, they count
    // as said, because the card has its own words for that step.
    let spoken = if player.caption.is_about_step { silently(spoken) } else { spoken };
    (
        of_server(sight, player),
        html! { <>{ spoken }{ as_news(player, "card", &sight.headline, &sight.spoken) }</> },
    )
}

/// The headline and the announcements while no server is selected.
fn of_run(cx: &ViewContext, on: &Callback<Command>) -> (Html, Html) {
    let player = cx.player;
    if let Some(words) = of_others(cx) {
        return (memo(draw, words), if player.has_guests() { Html::default() } else { single_event(player) });
    }
    if let Some((headline, detail)) = of_replay(player) {
        let spoken = as_news(player, "outcome", &headline, &detail);
        return (memo(draw, (headline, detail)), spoken);
    }
    let words = narration(cx);
    let spoken = announce(cx, &words);
    let mut detail = words.gray_line();
    let next = suggestion(cx).filter(|_| language::width(&detail) <= MAX_WIDTH_BESIDE_SUGGESTION);
    if next.is_some() && player.last_action().is_none() {
        detail = tr!("The gray dots are heartbeats, which reset the timers.");
    }
    let waits_long =
        player.speed() == Speed::SLOW && matches!(Situation::of(player.world()), Situation::NoLeader(_));
    if waits_long && cx.screen.plays_by_hand(player) && !cx.is_locked(time::Command::NextDecision) {
        detail = joined([detail, tr!("Press Step to skip the wait.")]);
    }
    let is_playing = player.looks_playing();
    if cx.screen.plays_by_hand(player) && !is_playing {
        detail.insert_str(
            0,
            translated(if player.is_at_end_of_rerun() { "With the rule: " } else { "Paused. " }),
        );
    }
    let drawn = match cx.screen.plays_by_hand(player) {
        true => memo(draw_calm, (words.headline, detail, next.filter(|_| is_playing), on.clone())),
        false => memo(draw, (words.headline, detail)),
    };
    (drawn, spoken)
}

/// Only the screen reader announcements, for a run whose headline is drawn by another view.
pub(super) fn announcements(cx: &ViewContext) -> Html {
    announce(cx, &narration(cx))
}

/// Announces the visitor's action and its outcome. The steps in between are skipped, because they would only delay the outcome.
fn announce(cx: &ViewContext, Words { headline, detail, .. }: &Words) -> Html {
    let player = cx.player;
    if hears_single_events(player) {
        return html! { <>{ single_event(player) }{ action(player) }</> };
    }
    let subject = player.subject();
    // Don't announce the outcome if the clients have names, as in the ticket shop lessons. Such clients have their own screen reader
    // announcements for their outcomes.
    let outcome = (subject.is_none_or(|episode| has_outcome(episode, player)) && !player.names().are_given())
        .then(|| {
            let repeats_action = subject.is_some_and(|episode| {
                matches!(episode.kind, Kind::Action { .. }) && episode.author() == Some(Author::Visitor)
            });
            as_news(player, "outcome", if repeats_action { "" } else { headline }, detail)
        });
    html! { <>{ action(player) }{ latest_request(cx) }{ outcome.unwrap_or_default() }</> }
}

fn has_outcome(episode: &Episode, player: &Player) -> bool {
    !episode.is_open() || episode.is_harm() || episode.outlook(&player.run).is_blocked()
}

/// Announces the outcome of the visitor's latest request, because the headline may be about an election or about an earlier request.
/// If the headline says the same, the announcer says it only once.
fn latest_request(cx: &ViewContext) -> Html {
    let player = cx.player;
    let is_own =
        |episode: &&Episode| episode.request().is_some() && episode.author() == Some(Author::Visitor);
    let latest = player.account().and_then(|account| account.episodes().map(AsRef::as_ref).rfind(is_own));
    let is_new = |episode: &Episode| episode.is_open() || player.caption.arrived_at < episode.end;
    let due = latest
        .filter(|episode| is_new(episode) && has_outcome(episode, player) && !player.names().are_given());
    let headline = due.map_or_else(String::new, |episode| episode.words(&player.run, voice(cx)).headline);
    as_news(player, "request", &headline, "")
}

/// Announces the action that the visitor has just taken.
fn action(player: &Player) -> Html {
    let deed = player.account().and_then(|account| account.visitors_deed());
    let is_new = |deed: &&Deed| player.caption.arrived_at < Some(deed.moment);
    let is_told_by_client = |deed: &&Deed| {
        player.names().are_given()
            && matches!(deed.action, sim::Action::Cluster(sim::ClusterAction::Request { .. }))
    };
    let deed = deed
        .filter(is_new)
        .filter(|deed| !is_told_by_client(deed) && player.caption.verbosity != Verbosity::Everything);
    let words = deed.map_or_else(String::new, |deed| of_action(&deed.action, true));
    announcement(player, "action", Due::Again(deed.map_or(0, |deed| deed.moment.events)), &words)
}

/// Announces the headline and its explanation. During playback, the announcement waits until the previous one has finished.
fn as_news(player: &Player, subject: &str, headline: &str, detail: &str) -> Html {
    let detail = if player.caption.verbosity == Verbosity::Changes { "" } else { detail };
    let due = if player.is_playing() { Due::AsNews } else { Due::WhenChanged };
    announcement(player, subject, due, &joined([headline.to_owned(), detail.to_owned()]))
}

/// The headline that describes the selected server or its decision.
fn of_server(sight: &Sight, player: &Player) -> Html {
    // The server's card may cover the list of request outcomes. So if a request's status has changed since the card was opened, report that
    // change at the start of the gray line below the headline.
    let has_news =
        |episode: &&Episode| episode.request().is_some_and(|request| request.receipt.changed > sight.opened);
    let request = player.subject().filter(has_news).filter(|_| !player.shows_decision());
    let news =
        request.map_or_else(String::new, |episode| episode.words(&player.run, Voice::Visitor).headline);
    memo(draw, (sight.headline.clone(), joined([news, sight.detail.clone()])))
}

/// The headline and detail while the visitor's moves are replayed with the disabled Raft rule switched back on. If that rule has just
/// changed the outcome, the text says how. Otherwise it lists the moves being replayed.
fn of_replay(player: &Player) -> Option<(String, String)> {
    match player.turning_point() {
        Some(point) => {
            Some((tr!("With the rule, {}.", point.sentence.headline), point.sentence.detail.clone()))
        }
        None if player.is_playing() => {
            Some((tr!("Replaying your moves with the rule."), player.latest_moves()?))
        }
        None => None,
    }
}

/// The headline and the line of detail for a run that the visitor's own actions didn't create. Such a run shows a learner's Raft
/// implementation, an imported log file, or an unchanged scenario. While the *Details* tools are open, the text describes the latest event,
/// unless the event list already shows that event.
fn of_others(cx: &ViewContext) -> Option<(String, String)> {
    let player = cx.player;
    let situation = || Situation::of(player.world());
    if player.has_guests() {
        // Return only a headline. The reason for a mistake is already shown beside the source code of the learner's Raft implementation.
        let mistake =
            player.mistaken_guest().map(|(server, mistake)| scenario::narrate_mistake(server, mistake));
        return Some((
            mistake.map_or_else(|| situation().headline(), |mistake| mistake.headline),
            String::new(),
        ));
    }
    // The text for the visitor's own run is built from the run's `chronicle` (its record of requests and elections). The chronicle doesn't
    // record events that are replayed from an imported log file, so a run with such a file never counts as the visitor's own.
    let is_own = player.is_free_play() || player.has_changed_run() && player.world().setup().trace.is_none();
    if is_own || cx.screen.detail(player) != Detail::Tools {
        return None;
    }
    Some(match player.headline() {
        None => beginning(player.world().hosts().len()),
        Some(_) if cx.screen.lists_events(player) => (situation().headline(), situation().detail()),
        Some(event) => (event.headline.clone(), event.detail.clone()),
    })
}

/// Suggests what to try next, once the cluster is stable and the visitor has had time to read the latest outcome.
fn suggestion(cx: &ViewContext) -> Option<&'static str> {
    let player = cx.player;
    let is_read =
        |episode: &Episode| episode.end.is_some_and(|end| end.at + SUGGESTS_AFTER <= player.world().now());
    let is_due = player.subject().is_none_or(is_read) && player.account()?.open_episodes().next().is_none();
    let is_offered = player.is_free_play()
        && 3 <= player.world().hosts().len()
        && !player.is_demonstrating()
        && !player.shows.to_class
        && !cx.is_locked(tries::Command::Toggle);
    if !is_due || !is_offered || !matches!(Situation::of(player.world()), Situation::Led(.., Remark::None)) {
        return None;
    }
    next_try(chosen_try(cx), cx).map(|feat| translated(title(feat)))
}

fn draw((headline, detail): &(String, String)) -> Html {
    html! {
        <Explained>
            <div class="headline" data-caption="">{ with_spoken_forms(headline) }</div>
            <p class="detail">{ marked(detail) }</p>
        </Explained>
    }
}

/// Renders the headline while the *Details* tools are closed. Glossary words aren't underlined here, so the only link is the *Try this*
/// suggestion.
fn draw_calm(
    (headline, detail, next, on): &(String, String, Option<&'static str>, Callback<Command>),
) -> Html {
    html! {
        <div>
            <div class="headline" data-caption="">{ with_spoken_forms(headline) }</div>
            <p class={classes!("detail", (language::width(detail) > MAX_WIDTH_OF_TWO_LINES).then_some("long"))}>
                { with_spoken_forms(detail) }
                if let Some(next) = next {
                    { language::gap() }
                    <button type="button" class="next-try" onclick={click(tries::Command::Toggle, on)}>{ tr!("Try this: {next}") }</button>
                }
            </p>
        </div>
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
