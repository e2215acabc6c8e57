//! The run's summary in the *Details* view, as a list of episodes. An episode is a group of related events, such as one election. The
//! expanded episode also shows its cause and its statistics.

use player::account::{Account, Episode, MessageCounts};

use crate::features::event_list::Command::ListEvents;
use crate::features::prelude::*;
use crate::features::shared::episodes::EpisodeList;
use crate::features::why;

pub(super) fn list(cx: &ViewContext, on: &Callback<Command>) -> Html {
    let run = &cx.player.run;
    let Some(account) = Account::at_end_of(run) else { return Html::default() };
    let list = EpisodeList {
        cx,
        is_brief: false,
        visit: |number, moment| why::Command::Visit(number, moment).into(),
        visit_key_moment: |number, moment| why::Command::VisitKeyMoment(number, moment).into(),
        footer: &|episode, account| facts(cx, episode, account, on),
        on,
    };
    html! {
        <div class="episodes">
            <div>
                if account.dropped() > 0 {
                    <p class="totals">{ translated("Earlier parts of the run are no longer listed.") }</p>
                }
                { list.draw() }
                <details class="totals">
                    <summary>{ tr!("The run has lasted {}.", text::duration(run.end().at.since(Time::ZERO))) }</summary>
                    <p>{ tr!("Elections won: {}.", text::thousands(account.wins())) }</p>
                    { counts(account.messages(), run) }
                </details>
            </div>
        </div>
    }
}

fn facts(cx: &ViewContext, episode: &Episode, account: &Account, on: &Callback<Command>) -> Html {
    let run = &cx.player.run;
    let events = ListEvents(episode.start, episode.end.unwrap_or(run.end()));
    html! {
        <details class="inside-episode">
            <summary>{ translated("Statistics and events") }</summary>
            <ul>
                for fact in episode.facts(account, run) { <li>{ fact }</li> }
            </ul>
            { counts(account.messages_during(episode), run) }
            if !cx.is_locked(events.clone()) {
                <button type="button" class="small" onclick={click(events, on)}>{ translated("All its events") }</button>
            }
        </details>
    }
}

/// Draws the message counts, by kind and by server.
fn counts(counts: MessageCounts, run: &Experiment) -> Html {
    html! {
        if counts.total() > 0 {
            <dl class="counts">
                <div><dt>{ translated("All messages during this period") }</dt><dd>{ text::thousands(counts.total()) }</dd></div>
                for (name, count) in counts.rows(player::servers::all_servers(run.world())) {
                    <div><dt>{ name }</dt><dd>{ count }</dd></div>
                }
            </dl>
        }
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use player::account::words::Voice;

    use super::*;
    use crate::features::shared::classes::Extent;
    use crate::features::shared::options::Options;
    use crate::features::{Page, time};

    /// A page on which the visitor has crashed the first leader, and the second leader has just been elected.
    fn after_crash() -> Page {
        let mut page = Page::new(&Options::default(), 1, Vec::new());
        let elect = |page: &mut Page| {
            while page.player.world().leader().is_none() {
                page.update(Command::Time(time::Command::NextEvent), &mut Vec::new());
            }
        };
        elect(&mut page);
        let leader = page.player.world().leader().unwrap();
        page.act(sim::Action::Server(leader, sim::ServerAction::Crash));
        elect(&mut page);
        page
    }

    fn listed(page: &Page) -> Vec<Arc<Episode>> {
        Account::at_end_of(&page.player.run).unwrap().episodes().cloned().collect()
    }

    #[test]
    fn a_key_moment_opens_its_decision_and_the_list_keeps_what_came_later() {
        let mut page = after_crash();
        let before = listed(&page);
        let campaign = &before[0].key_moments[0];
        page.update(why::Command::VisitKeyMoment(before[0].number, campaign.moment), &mut Vec::new());
        assert_eq!(page.player.run.moment(), campaign.moment);
        assert!(page.player.shows_decision());
        assert_eq!(listed(&page), before);
        page.update(why::Command::Return, &mut Vec::new());
        assert!(page.player.run.is_at_end() && !page.player.shows_decision());
    }

    #[test]
    fn an_open_episode_is_the_subject_and_leads_to_only_its_own_events() {
        let mut page = after_crash();
        let first = Arc::clone(&listed(&page)[0]);
        page.update(why::Command::Visit(first.number, first.latest()), &mut Vec::new());
        assert!(page.player.narration(Voice::Visitor).headline.contains("won the first election"));

        let second = Arc::clone(listed(&page).last().unwrap());
        page.update(ListEvents(second.start, second.latest()), &mut Vec::new());
        let events = super::super::view(&page.view_context().for_feature(), Extent::Whole);
        let is_inside =
            |row: &super::super::EventRow| (second.start..=second.latest()).contains(&row.item.moment());
        assert!(
            page.screen.filter.lists_events && events.items.len() > 5 && events.items.iter().all(is_inside)
        );
    }
}
