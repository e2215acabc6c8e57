//! The *What happened* panel. It lists either the run's episodes (summaries of related events) or the individual events
//! with their reasons, newest first.
//!
//! The event list doesn't change while the visitor is reading it, because they would lose their place. New events are held back until the
//! visitor presses the button that shows them, or clicks on the timeline.

mod episodes;

use experiment::{Item, News};
use player::servers::all_servers;
use scenario::Topic;
use sim::BranchId;
use web_sys::{Element, HtmlElement};

use crate::features::prelude::*;
use crate::features::shared::classes::{Extent, term_class};
use crate::features::shared::context::Slot;
use crate::features::shared::draw::menu;
use crate::features::shared::episodes::back_to_present;
use crate::features::shared::filter::Filter;
use crate::features::{Command as AnyCommand, why};
use crate::platform::find;
use crate::platform::listener::Listener;
use crate::ui::{self, keyed, use_stored};
use crate::words::{Explained, marked};

/// The state of the list of events.
#[derive(Default)]
pub struct State {
    /// How many times the visitor has clicked on the timeline or dragged it.
    drags: u32,
}

commands! {
    "look", "View" {
        /// Go to the moment of an event, and show its causes and effects. The second field is the event's number in the feed, if known.
        Explain(Moment, Option<u64>) = NAVIGATION;
        /// Like `Explain`, but stay at the current moment. A session that was saved with the causes open sends this command.
        Reopen(Moment, Option<u64>) = IDLE;
        /// List the events between the two moments, and go to the second moment.
        ListEvents(Moment, Moment) = NAVIGATION;
    }
}

impl CommandHandler<State> for Command {
    fn run(self, _: &mut State, player: &mut Player, screen: &mut Screen) {
        match self {
            Command::Explain(moment, number) => player.go_and_explain(moment, number),
            Command::Reopen(moment, number) => player.reopen_causes(moment, number),
            Command::ListEvents(first, last) => {
                screen.filter = Filter { lists_events: true, span: Some((first, last)), ..Filter::default() };

                screen.then(crate::features::look::Command::OpenByKey(Tab::Why));
                player.go_to_moment(last);
            }
        }
    }
}

impl Feature for State {
    fn view(&self, cx: &ViewContext, on: &Callback<AnyCommand>) -> Html {
        why(&cx.for_feature(), on)
    }

    fn on_event(&mut self, event: &PlayerEvent, _: &mut Player, screen: &mut Screen) {
        match event {
            PlayerEvent::Dragged => self.drags = self.drags.wrapping_add(1),
            PlayerEvent::RunBegan => screen.filter.span = None,
            _ => {}
        }
    }
}

/// The events to show in the list, together with the filter and the other state that determine how the list looks.
#[derive(PartialEq)]
struct EventList {
    filter: Filter,
    /// How many times the timeline was clicked or dragged.
    drags: u32,
    /// The number of the event whose causes are being shown.
    explained: Option<u64>,
    /// The number of the event that the page's caption is currently describing. The list highlights this event.
    headline: Option<u64>,
    items: Vec<EventRow>,
}

/// An item from the run's event feed that hasn't been turned into text yet.
#[derive(Clone)]
struct EventRow {
    /// The run number and the branch. An item's number is only unique within one run and branch.
    run: (u64, BranchId),
    item: Item,
}

impl PartialEq for EventRow {
    fn eq(&self, other: &EventRow) -> bool {
        self.run == other.run && self.item.number == other.item.number
    }
}

/// The maximum number of events in the list.
const MAX_EVENTS: usize = 60;
/// The maximum number of events that fit on the screen.
const MAX_VISIBLE: usize = 12;

/// Collects the newest events that match the filter.
fn view(cx: &FeatureContext<State>, extent: Extent) -> Rc<EventList> {
    let (run, filter) = ((cx.player.runs(), cx.player.run.branch().id()), cx.screen.filter);
    let feed = cx.player.run.feed();
    let to_row = |item: &Item| EventRow { run, item: item.clone() };
    let items = feed.latest(filter.has_routine());
    // Leave out the current lesson step, which is already shown above the cluster, and the steps that haven't been read yet.
    let is_listed = |item: &Item| has_sentence(item) && !cx.player.is_current_or_unread(item);
    let items = items.filter(|item| filter.admits(item) && is_listed(item));
    let limit = if extent == Extent::Whole { MAX_EVENTS } else { MAX_VISIBLE };
    let items: Vec<EventRow> = items.take(limit).map(to_row).collect();
    let is_headline = |line: &&EventRow| text::sentence(&line.item).as_ref() == cx.player.headline();
    Rc::new(EventList {
        filter,
        drags: cx.state.drags,
        explained: cx.player.inspection.spotlight.story().and_then(|story| story.number),
        headline: items.iter().take(MAX_VISIBLE).find(is_headline).map(|line| line.item.number),
        items,
    })
}

/// Whether an item of the event feed has any text to show. An item for a scenario line only has text if that line is prose for the reader.
fn has_sentence(item: &Item) -> bool {
    !matches!(&item.news, News::Line(_, line) if line.statement.prose().is_none())
}

impl EventList {
    /// `self` is the up-to-date list, and `shown` is the list that the visitor is reading. Returns `shown` if it can stay on
    /// the screen. Returns `None` if the run, the branch or the filter has changed, or if the visitor has clicked on the
    /// timeline to see another moment.
    fn kept(&self, shown: &Rc<EventList>) -> Option<Rc<EventList>> {
        let run = |list: &EventList| list.items.first().map(|line| line.run);
        let is_wanted = (shown.filter, shown.drags) == (self.filter, self.drags);
        // Each item stores the run that it belongs to, so an empty list has no run to compare. The new list is empty at the beginning of a
        // run. In that case, assume that both lists belong to the same run.
        let is_same = is_wanted && (self.items.is_empty() || run(shown) == run(self));
        (is_same && !shown.items.is_empty()).then(|| Rc::clone(shown))
    }

    fn newest(&self) -> u64 {
        self.items.first().map_or(0, |row| row.item.number)
    }

    /// Counts the items that are newer than the item with this number.
    fn newer_than(&self, number: u64) -> usize {
        self.items.iter().take_while(|row| number < row.item.number).count()
    }
}

/// Draws the *What happened* panel.
fn why(cx: &FeatureContext<State>, on: &Callback<AnyCommand>) -> Html {
    let has_episodes = cx.screen.offers_episodes(cx.player);
    let lists_events = !has_episodes || cx.screen.filter.lists_events;
    html! {
        <div role="group" class="why" aria-label={translated("What happened, and why")}>
            if lists_events {
                { filters(&cx.view, on) }
            }
            { cx.view.slot(Slot::Causes, on) }
            if lists_events {
                <Sentences listed={view(cx, cx.view.extent)} {on} />
            } else {
                { episodes::list(&cx.view, on) }
            }
            if has_episodes {
                <div class="tool-foot">
                    { choice_of_list(cx.screen.filter, on) }
                    if !lists_events {
                        { back_to_present(&cx.view, why::Command::Return.into(), on) }
                    }
                </div>
            }
        </div>
    }
}

/// Draws the checkbox that switches between a summary of the run (its episodes) and the list of all events.
fn choice_of_list(filter: Filter, on: &Callback<AnyCommand>) -> Html {
    let other = Filter { lists_events: !filter.lists_events, span: None, ..filter };
    html! {
        <label>
            <input type="checkbox" data-control="list-events" checked={filter.lists_events} onchange={on.reform(move |_| why::Command::Filter(other).into())} />
            { translated("All events") }
        </label>
    }
}

fn filters(cx: &ViewContext, on: &Callback<AnyCommand>) -> Html {
    let (filter, description) = (cx.screen.filter, why::Command::Routine.control());
    let onchange = on.reform(|_| why::Command::Routine.into());
    let about = |topic| why::Command::Filter(Filter { topic, ..filter });
    let topics = [None].into_iter().chain(Topic::ALL.map(Some));
    let topics = topics.map(|topic| {
        (translated(topic.map_or(translatable("everything"), Topic::name)).to_owned(), about(topic).into())
    });
    let servers = [None].into_iter().chain(all_servers(cx.player.world()).iter().map(Some));
    html! {
        <div class="heading filters" role="group" aria-label={translated("Filters")}>
            { menu("topic", translatable("Topic"), topics.collect(), about(filter.topic), on) }
            <div class="chips" role="group" aria-label={translated("Servers")}>
                for server in servers {
                    { chip(filter, server, on) }
                }
                if let Some((first, last)) = filter.span {
                    <button type="button" class="chip" data-chip="span" title={translated("Show the events of the whole run")}
                        onclick={click(why::Command::Filter(Filter { span: None, ..filter }), on)}>
                        { format!("{}–{} s ✕", text::seconds(first.at), text::seconds(last.at)) }
                    </button>
                }
                if let Some(rule) = filter.rule {
                    <button type="button" class="chip" data-chip="rule" title={translated("Show decisions by all rules")}
                        onclick={click(why::Command::Filter(Filter { rule: None, ..filter }), on)}>
                        { tr!("only {}", translated(rule.name())) }{ " ✕" }
                    </button>
                }
            </div>
            <label title={translated(description.help)}>
                <input type="checkbox" data-control={description.id} checked={filter.routine} {onchange} />
                { translated(description.name) }
            </label>
        </div>
    }
}

fn chip(filter: Filter, server: Option<ServerId>, on: &Callback<AnyCommand>) -> Html {
    let onclick = click(why::Command::Filter(Filter { server, ..filter }), on);
    let name = server.map_or(translatable("all").to_owned(), |server| server.to_string());
    html! {
        <button type="button" class="chip" data-chip={name.clone()} aria-pressed={(filter.server == server).to_string()} {onclick}>
            { translated(&name) }
        </button>
    }
}

#[derive(PartialEq, Properties)]
struct SentencesProps {
    listed: Rc<EventList>,
    on: Callback<AnyCommand>,
}

/// The list of events. New events are held back while the visitor is reading the list.
#[component]
fn Sentences(SentencesProps { listed, on }: &SentencesProps) -> Html {
    let node = use_node_ref();
    let kept = use_stored(|| Rc::clone(listed));
    let redraw = use_force_update();
    // The number of the event that has the focus.
    let focused = use_state(|| 0);
    let dragged = use_stored(|| listed.drags);
    // Whether the list is scrolled down. This is recorded on each scroll event, because measuring it during rendering would be slow.
    let is_down = use_stored(|| false);
    let (scrolled, noted) = (node.clone(), is_down.clone());
    let record_scroll = move || noted.set(is_scrolled_down(&scrolled));
    let note = record_scroll.clone();
    let onscroll = move |_: Event| note();
    use_effect_with(node.clone(), |list| {
        let listener = panel_of(list).map(|panel| Listener::new(panel, "scroll", record_scroll));
        move || drop(listener)
    });
    let has_jumped = dragged.replace(listed.drags) != listed.drags;
    let was_down = has_jumped && is_down.replace(false);
    use_effect_with((node.clone(), listed.drags), move |(list, _)| {
        if was_down {
            scroll_to_top(list);
        }
    });
    let is_read = is_down.get() || node.cast().is_some_and(|list| has_pointer_or_focus(&list));
    let shown = is_read.then(|| listed.kept(&kept.get())).flatten().unwrap_or_else(|| Rc::clone(listed));
    kept.set(Rc::clone(&shown));
    let new = listed.newer_than(shown.newest());
    let now = listed.newest();

    let (list, all) = (node.clone(), Rc::clone(listed));
    let show_new = move |_: MouseEvent| {
        scroll_to_top(&list);
        kept.set(Rc::clone(&all));
        redraw.force_update();
    };
    let set_focused = focused.clone();
    let onfocusin = move |event: FocusEvent| {
        let target = event.target_dyn_into::<Element>();
        if let Some(number) = target.and_then(|target| target.get_attribute("data-told")?.parse().ok()) {
            set_focused.set(number);
        }
    };
    let is_there = shown.items.iter().any(|row| row.item.number == *focused);
    let focused = if is_there { *focused } else { shown.newest() };
    html! {
        <div class="feed">
            if 0 < new {
                <button type="button" class="new" data-do="show-new" onclick={show_new}>
                    { "↑ " }{ tr!("{new}{} new", if new == MAX_EVENTS { "+" } else { "" }) }
                </button>
            }
            <ol class="sentences" ref={node} aria-label={translated("Events, newest first")}
                {onfocusin} {onscroll} onkeydown={move_focus}>
                if shown.items.is_empty() {
                    <li class="nothing" key=0>
                        { empty_text(&shown.filter) }
                    </li>
                }
                for row in shown.items.iter() {
                    { keyed(row.item.number, entry, EntryProps {
                        row: row.clone(),
                        is_later: now < row.item.number,
                        is_explained: listed.explained == Some(row.item.number),
                        is_focused: focused == row.item.number,
                        is_headline: listed.headline == Some(row.item.number),
                        on: on.clone(),
                    }) }
                }
            </ol>
        </div>
    }
}

fn empty_text(filter: &Filter) -> &'static str {
    if filter.server.is_none() && filter.topic.is_none() && filter.rule.is_none() && filter.span.is_none() {
        translated("Nothing has happened yet. Press play, or do something to a server.")
    } else {
        translated("The list has no events of this kind.")
    }
}

/// Whether the pointer or the focus is in the list.
fn has_pointer_or_focus(list: &Element) -> bool {
    list.matches(":hover").unwrap_or(false) || find::<Element>(list, ":focus-visible").is_some()
}

/// The panel that contains the list. On a phone, the panel scrolls instead of the list.
fn panel_of(list: &NodeRef) -> Option<Element> {
    list.cast::<Element>()?.closest(".why").ok()?
}

fn is_scrolled_down(list: &NodeRef) -> bool {
    /// The distance from the top that counts as scrolled, in pixels.
    const DOWN: i32 = 8;
    [list.cast(), panel_of(list)].iter().flatten().any(|part| DOWN < part.scroll_top())
}

/// Scrolls to the newest event.
fn scroll_to_top(list: &NodeRef) {
    [list.cast(), panel_of(list)].iter().flatten().for_each(|part| part.set_scroll_top(0));
}

/// The key handler that moves the focus between events.
fn move_focus(event: KeyboardEvent) {
    let item = event.target_dyn_into::<Element>().and_then(|target| target.closest("li").ok()?);
    let next = item.and_then(|item| match &*event.key() {
        "ArrowDown" => item.next_element_sibling(),
        "ArrowUp" => item.previous_element_sibling(),
        "Home" => item.parent_element()?.first_element_child(),
        "End" => item.parent_element()?.last_element_child(),
        _ => None,
    });
    if let Some(button) = next.and_then(|next| find::<HtmlElement>(&next, "button")) {
        event.prevent_default();
        // A button can always have the focus.
        let _ = button.focus();
    }
}

#[derive(PartialEq)]
struct EntryProps {
    row: EventRow,
    /// Whether the event is later than the current moment.
    is_later: bool,
    /// Whether the event's causes are being shown.
    is_explained: bool,
    /// Whether this row is the list's tab stop.
    is_focused: bool,
    /// Whether the caption is describing this event.
    is_headline: bool,
    on: Callback<AnyCommand>,
}

/// Draws one event. The row only gets links and definitions of technical terms if it has the focus, its causes are being shown, or the
/// caption is describing it. Links in every row would make the list tedious to tab through.
fn entry(EntryProps { row, is_later, is_explained, is_focused, is_headline, on }: &EntryProps) -> Html {
    let Some(sentence) = text::sentence(&row.item) else {
        return Html::default();
    };
    let is = |class: &'static str, condition: bool| condition.then_some(class);
    let class = classes!(
        sentence.term.map(term_class),
        is("routine", sentence.is_routine()),
        is("later", *is_later),
        is("told", *is_explained),
        is("captioned", *is_headline),
    );
    let (moment, number) = (row.item.moment(), row.item.number);
    let is_read = *is_explained || *is_focused || *is_headline;
    let onclick = click(Command::Explain(moment, Some(number)), on);
    html! {
        <li {class} aria-current={is("true", *is_explained)} {onclick}>
            <time>{ text::seconds(moment.at) }</time>
            <div>
                <button type="button" tabindex={if *is_focused { "0" } else { "-1" }} data-told={number.to_string()}>
                    { &sentence.headline }
                </button>
                if *is_later {
                    <span class="unseen">{ translated(", later than now") }</span>
                }
                if !sentence.detail.is_empty() && is_read {
                    <Explained><p>{ marked(&sentence.detail) }</p></Explained>
                } else if !sentence.detail.is_empty() {
                    <p>{ &sentence.detail }</p>
                }
                { if is_read { ui::source(sentence.source) } else { ui::source_name(sentence.source) } }
            </div>
        </li>
    }
}

#[cfg(test)]
mod tests {
    use sim::ServerAction;

    use super::*;
    use crate::features::shared::options::Options;
    use crate::features::time;
    use crate::features::{Page, cluster, look, server};

    const S1: ServerId = ServerId::new(1);

    fn page(events: u32) -> Page {
        let load = Some(raft::Duration::from_millis(100));
        let mut page = Page::new(&Options { servers: 3, load, ..Options::default() }, 1, Vec::new());
        step(&mut page, events);
        page
    }

    fn step(page: &mut Page, events: u32) {
        for _ in 0..events {
            page.update(AnyCommand::Time(time::Command::NextEvent), &mut Vec::new());
        }
    }

    fn look(page: &mut Page, filter: Filter) -> Rc<EventList> {
        page.update(AnyCommand::Why(why::Command::Filter(filter)), &mut Vec::new());
        view(&page.view_context().for_feature(), Extent::Whole)
    }

    #[test]
    fn the_list_follows_the_filter() {
        let mut page = page(300);
        let crash = sim::Action::Server(S1, ServerAction::Crash);
        page.act(crash);
        let all = page.player.run.feed().latest(false).count();
        let mut of_topics = 0;
        for topic in Topic::ALL {
            let filter = Filter { topic: Some(topic), ..Filter::default() };
            let listed = look(&mut page, filter);
            assert!(listed.items.iter().all(|row| row.item.topic() == Some(topic)), "{topic:?}");
            of_topics += page.player.run.feed().latest(false).filter(|item| filter.admits(item)).count();
            assert_eq!(
                listed.items.is_empty(),
                matches!(topic, Topic::Membership | Topic::Disks),
                "{topic:?}"
            );
        }
        assert_eq!(of_topics, all, "every sentence is of one topic");
        let listed = look(&mut page, Filter { server: Some(S1), ..Filter::default() });
        assert!(listed.items.len() < all);
        let newest = text::sentence(&listed.items[0].item).unwrap();
        assert_eq!(newest.headline, "S1 crashes");
        assert!(listed.items.iter().all(|row| row.item.is_about(S1)));
    }

    #[test]
    fn a_short_list_has_the_newest_events() {
        let page = page(300);
        let (cut, whole) = (
            view(&page.view_context().for_feature(), Extent::Visible),
            view(&page.view_context().for_feature(), Extent::Whole),
        );
        assert_eq!(cut.items.len(), MAX_VISIBLE);
        assert!(whole.items.starts_with(&cut.items) && cut.items.len() < whole.items.len());
    }

    #[test]
    fn the_list_does_not_move_while_it_is_being_read() {
        let mut page = page(200);
        let before = view(&page.view_context().for_feature(), Extent::Whole);
        step(&mut page, 60);
        let after = view(&page.view_context().for_feature(), Extent::Whole);
        let kept = after.kept(&before).expect("it is of the same run");
        assert!(Rc::ptr_eq(&kept, &before));
        let new = after.newer_than(kept.newest());
        assert!(0 < new && after.items[new] == kept.items[0], "those that are new wait");
        let first = kept.items[0].item.moment();
        page.update(
            AnyCommand::Time(time::Command::GoTo(kept.items.last().unwrap().item.moment())),
            &mut Vec::new(),
        );
        let back = view(&page.view_context().for_feature(), Extent::Whole);
        assert!(back.kept(&after).is_some_and(|kept| Rc::ptr_eq(&kept, &after)), "what is later stays");
        assert_eq!(back.newer_than(after.newest()), 0);
        assert!(page.player.run.moment() < first);
        page.update(AnyCommand::Time(time::Command::Beginning), &mut Vec::new());
        assert!(
            view(&page.view_context().for_feature(), Extent::Whole).kept(&after).is_some(),
            "also at the beginning, where nothing is told yet"
        );
    }

    #[test]
    fn a_click_on_the_timeline_shows_the_events_there_even_while_the_list_is_read() {
        let mut page = page(200);
        let before = view(&page.view_context().for_feature(), Extent::Whole);
        let there = before.items[20].item.moment().at;
        page.update(AnyCommand::Time(time::Command::Scrub(there)), &mut Vec::new());
        page.update(AnyCommand::Time(time::Command::Pass(16_667)), &mut Vec::new());
        let after = view(&page.view_context().for_feature(), Extent::Whole);
        assert!(after.kept(&before).is_none());
        assert_eq!(after.items[0].item.moment().at, there);
        step(&mut page, 60);
        assert!(
            view(&page.view_context().for_feature(), Extent::Whole).kept(&after).is_some(),
            "then it rests again"
        );
    }

    #[test]
    fn a_log_with_the_same_seed_has_events_of_its_own() {
        let log =
            "servers 3\ntrace {\"server\":1,\"state\":\"candidate\",\"currentTerm\":1,\"votedFor\":1}\n";
        let mut page = page(0);
        page.change(|player| player.begin_text(log)).expect("it is valid");
        step(&mut page, 5);
        let before = view(&page.view_context().for_feature(), Extent::Whole);
        page.change(|player| player.begin_text(log)).expect("it is valid");
        step(&mut page, 5);
        let after = view(&page.view_context().for_feature(), Extent::Whole);
        assert!(
            !before.items.is_empty() && after.kept(&before).is_none() && after.items[0] != before.items[0]
        );
    }

    #[test]
    fn the_highlighted_event_is_the_one_in_the_caption() {
        let mut page = Page::new(&Options { servers: 3, ..Options::default() }, 1, Vec::new());
        let highlighted = |page: &Page| {
            let listed = view(&page.view_context().for_feature(), Extent::Whole);
            let line = listed.items.iter().find(|line| Some(line.item.number) == listed.headline)?;
            text::sentence(&line.item)
        };
        let mut older = 0;
        for _ in 0..600 {
            page.update(AnyCommand::Time(time::Command::Pass(16_667)), &mut Vec::new());
            assert_eq!(highlighted(&page).as_ref(), page.player.headline());
            let listed = view(&page.view_context().for_feature(), Extent::Whole);
            older += u32::from(listed.headline.is_some_and(|number| number < listed.newest()));
        }
        assert!(0 < older, "an important event stays in the caption for a while");
        // Find two events that happened at the same moment.
        let items = view(&page.view_context().for_feature(), Extent::Whole).items.clone();
        let pair = items.windows(2).find(|pair| pair[0].item.moment() == pair[1].item.moment());
        for line in pair.expect("a vote and its term") {
            let tell = super::Command::Explain(line.item.moment(), Some(line.item.number));
            page.update(tell, &mut Vec::new());
            assert_eq!(page.player.headline(), text::sentence(&line.item).as_ref());
            assert_eq!(highlighted(&page).as_ref(), page.player.headline());
        }
    }

    #[test]
    fn outdated_and_filtered_events_disappear_at_once() {
        let mut page = page(300);
        let before = view(&page.view_context().for_feature(), Extent::Whole);
        let filtered = look(&mut page, Filter { topic: Some(Topic::Elections), ..Filter::default() });
        assert!(filtered.kept(&before).is_none());
        let before = look(&mut page, Filter::default());
        page.update(AnyCommand::Time(time::Command::PreviousEvent), &mut Vec::new());
        page.update(AnyCommand::Look(look::Command::Select(S1)), &mut Vec::new());
        page.update(AnyCommand::Server(server::Command::Do(ServerAction::Crash)), &mut Vec::new());
        assert!(
            view(&page.view_context().for_feature(), Extent::Whole).kept(&before).is_none(),
            "another branch has another story"
        );
        page.update(AnyCommand::Cluster(cluster::Command::Start(2)), &mut Vec::new());
        step(&mut page, 100);
        assert!(
            view(&page.view_context().for_feature(), Extent::Whole).kept(&before).is_none(),
            "so has another seed"
        );
    }
}
