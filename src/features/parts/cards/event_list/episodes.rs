//! The episodes of the run, newest first. One of them can be opened into its numbers and its key moments.

use player::account::words::Voice;
use player::account::{Account, Episode, KeyMoment, MessageCounts};

use super::State;
use crate::features::event_list::Command::{Expand, GoToKeyMoment, ListEvents};
use crate::features::prelude::*;
use crate::features::shared::classes::Extent;

/// The most episodes that fit on the screen.
const MAX_VISIBLE: usize = 10;

impl State {
    /// The run that the list is about. While the visitor walks through key moments, that is the run at the moment that they have
    /// left, so that the list stays as it was.
    pub(super) fn listed_run<'a>(&'a self, run: &'a Experiment) -> &'a Experiment {
        let is_ahead = |left: &&Experiment| {
            left.branch().id() == run.branch().id() && (run.moment()..=run.end()).contains(&left.moment())
        };
        self.left.as_deref().filter(is_ahead).unwrap_or(run)
    }
}

pub(super) fn list(cx: &FeatureContext<State>, on: &Callback<Command>) -> Html {
    let run = cx.state.listed_run(&cx.player.run);
    let Some(account) = Account::of(run) else { return Html::default() };
    let limit = if cx.view.extent == Extent::Whole { usize::MAX } else { MAX_VISIBLE };
    let now = cx.player.run.moment();
    // A row tells how its episode has ended, so it stands at that moment. Open episodes come first.
    let mut episodes: Vec<&Episode> = account.episodes().map(AsRef::as_ref).collect();
    episodes.sort_unstable_by_key(|episode| (episode.is_open(), episode.latest(), episode.number));
    let list = List {
        run,
        account,
        now,
        expanded: cx.state.expanded,
        subject: cx.player.subject().map(|episode| episode.number),
        may_navigate: !cx.view.is_locked(GoToKeyMoment(now)),
        on,
    };
    html! {
        <div class="episodes">
            <ol aria-label={translated("What happened, newest first")}>
                { for episodes.into_iter().rev().take(limit).map(|episode| list.row(episode)) }
            </ol>
            <p class="totals">
                if account.dropped() > 0 {
                    { translated("Earlier parts of the run are no longer listed.") }{ language::gap() }
                }
                { tr!("The whole run has lasted {}.", text::duration(run.world().now().since(Time::ZERO))) }{ language::gap() }
                { tr!("Elections won: {}.", text::thousands(account.wins())) }
            </p>
            { counts(account.messages(), run) }
        </div>
    }
}

/// A number of messages, which opens into a table by kind and by server.
fn counts(counts: MessageCounts, run: &Experiment) -> Html {
    html! {
        if counts.total() > 0 {
            <details class="counts">
                <summary>{ tr!("{} in this time, by kind and by server", counts.total_in_words()) }</summary>
                <dl>
                    for (name, count) in counts.rows(player::servers::all_servers(run.world())) {
                        <div><dt>{ name }</dt><dd>{ count }</dd></div>
                    }
                </dl>
            </details>
        }
    }
}

/// What all rows share.
struct List<'a> {
    run: &'a Experiment,
    account: &'a Account,
    /// The moment that the page shows.
    now: Moment,
    expanded: Option<u64>,
    subject: Option<u64>,
    may_navigate: bool,
    on: &'a Callback<Command>,
}

impl List<'_> {
    fn row(&self, episode: &Episode) -> Html {
        let words = episode.words(self.run, Voice::Visitor);
        let gray_line = words.gray_line();
        let is_expanded = self.expanded == Some(episode.number);
        let is_later = self.now < episode.start;
        let class = classes!(
            (self.subject == Some(episode.number)).then_some("captioned"),
            is_later.then_some("later")
        );
        let toggle = click(Expand((!is_expanded).then_some(episode.number)), self.on);
        html! {
            <li key={episode.number} {class} data-episode={episode.number.to_string()}>
                <time>{ text::seconds(episode.end.unwrap_or(self.run.moment()).at) }</time>
                <div>
                    <button type="button" aria-expanded={is_expanded.to_string()} onclick={toggle}>{ words.headline }</button>
                    if is_later {
                        <span class="unseen">{ translated(", later than now") }</span>
                    }
                    if !gray_line.is_empty() {
                        <p>{ gray_line }</p>
                    }
                    if episode.latest() != episode.start || episode.is_open() {
                        <small>{ self.length(episode) }</small>
                    }
                    if is_expanded {
                        { self.inside(episode) }
                    }
                </div>
            </li>
        }
    }

    /// How long an episode has taken, and how many messages were sent meanwhile.
    fn length(&self, episode: &Episode) -> String {
        let duration = text::duration(episode.duration(self.run.world().now()));
        let messages = self.account.messages_during(episode).total_in_words();
        if episode.is_open() { tr!("{duration} so far, {messages}") } else { tr!("{duration}, {messages}") }
    }

    fn inside(&self, episode: &Episode) -> Html {
        let key_moment = |key: &KeyMoment| {
            let words = episode.key_moment_in_words(key, self.run, Voice::Visitor);
            html! {
                <li aria-current={(self.now == key.moment).then_some("step")}>
                    <time>{ text::seconds(key.moment.at) }</time>
                    if self.may_navigate {
                        <button type="button" onclick={click(GoToKeyMoment(key.moment), self.on)}>{ words }</button>
                    } else {
                        <span>{ words }</span>
                    }
                </li>
            }
        };
        let events = ListEvents(episode.start, episode.end.unwrap_or(self.run.moment()));
        html! {
            <div class="inside-episode">
                for fact in episode.facts(self.account, self.run) {
                    <p>{ fact }</p>
                }
                <ol aria-label={translated("Key moments")}>{ for episode.key_moments.iter().map(key_moment) }</ol>
                { counts(self.account.messages_during(episode), self.run) }
                if self.may_navigate {
                    <button type="button" class="small" onclick={click(events, self.on)}>{ translated("All its events") }</button>
                }
            </div>
        }
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use super::*;
    use crate::features::shared::options::Options;
    use crate::features::{Page, time};

    /// A page whose visitor has crashed the first leader, at the moment at which the second has won.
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
        Account::of(page.state::<State>().listed_run(&page.player.run)).unwrap().episodes().cloned().collect()
    }

    #[test]
    fn a_key_moment_opens_its_decision_and_the_list_keeps_what_came_later() {
        let mut page = after_crash();
        let before = listed(&page);
        let campaign = &before[0].key_moments[0];
        page.update(GoToKeyMoment(campaign.moment), &mut Vec::new());
        assert_eq!(page.player.run.moment(), campaign.moment);
        assert!(page.player.shows_decision());
        assert_eq!(listed(&page), before);
        page.update(Expand(None), &mut Vec::new());
        assert_eq!(listed(&page).len(), 1, "without an open episode, the list is about the cursor");
    }

    #[test]
    fn an_open_episode_is_the_subject_and_leads_to_only_its_own_events() {
        let mut page = after_crash();
        let first = Arc::clone(&listed(&page)[0]);
        page.update(Expand(Some(first.number)), &mut Vec::new());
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
