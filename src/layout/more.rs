//! The *More* menu, which has the controls that are rarely needed. In free play, the menu is the same whether *Details* is open or closed.

use experiment::Feat;
use sim::Setup;

use super::requests;
use crate::control::icon;
use crate::features::prelude::*;
use crate::features::shared::draw;
use crate::features::{cluster, figure, help, lesson, look, scenarios, share, stage, time, tries};
use crate::ui::{Select, watched_menu};

/// A control, with its id.
type Item = (&'static str, Html);

/// The controls that this visitor may use, in groups.
fn groups(cx: &ViewContext, on: &Callback<Command>) -> [Vec<Item>; 4] {
    let player = cx.player;
    let panels = cx.screen.panels;
    let item = |is_offered: bool, command: Command, label: &'static str| {
        let id = command.id();
        let item = is_offered.then(|| cx.menu_item(command, label, on));
        Some((id, item??))
    };
    let has_transport = panels.shows(Panel::Transport);
    let has_network = !cx.screen.has_toolbar(player);
    let lacks_actions = has_network && cx.screen.mode(player) != Mode::Playing;
    // Controls that affect the whole run belong to the `header` panel.
    let has_header = panels.shows(Panel::Header) || cx.screen.plays_by_hand(player);
    // Authoring tools are offered only on the playground's own site. Students in a class and visitors to a host page aren't authors.
    let is_site = has_header && cx.screen.location.site.is_some();
    let is_embed = has_header && cx.screen.location.site.is_none();
    let lacks_site_header = is_embed || has_header && player.shows.to_class;
    let has_scenario = has_header && player.has_scenario();
    let is_free = has_header && player.is_free_play();
    let logs = if panels.shows(Panel::Tab(Tab::Logs)) {
        translated("Hide the logs")
    } else {
        translated("Show the logs")
    };
    let groups = [
        vec![
            player.has_guests().then(|| for_picture("replay", translated("Replay the run"))),
            player.has_guests().then(|| for_picture("logs", logs)),
            item(has_transport, time::Command::Undo.into(), translatable("Undo")),
            item(has_transport, time::Command::Redo.into(), translatable("Redo")),
        ],
        vec![
            item(lacks_actions, stage::Command::Send.into(), translatable("Send a request")),
            item(has_network, stage::Command::Cut.into(), translatable("Draw a line to cut links")),
            item(
                has_network,
                stage::Command::Choose.into(),
                translatable("Choose the sides of a network partition"),
            ),
            item(is_free, cluster::Command::LineUpTimers.into(), translatable("Align the election timers")),
            item(lacks_actions, stage::Command::HealAll.into(), translatable("Heal all")),
        ],
        vec![
            has_header.then(|| start_again(cx, on)).flatten(),
            item(has_header, cluster::Command::NewSeed.into(), translatable("Random run")),
            has_header.then(|| labeled_sizes(cx, on)).flatten(),
            item(
                has_scenario,
                scenarios::Command::Show(ScenarioTab::Text).into(),
                translatable("Show the scenario text"),
            ),
            item(
                has_scenario,
                lesson::Command::Leave.into(),
                Command::from(lesson::Command::Leave).control().label,
            ),
        ],
        vec![
            cx.screen.plays_by_hand(player).then(|| open_tools(cx, on)).flatten(),
            (is_free && panels.shows(Panel::Caption)).then(|| things_to_try(cx, on)).flatten(),
            item(
                is_site && cx.screen.offers_figure(player),
                figure::Command::Open.into(),
                translatable("Make a figure"),
            ),
            item(
                is_site && is_free,
                look::Command::Show(Scene::Exam).into(),
                translatable("Draw your own logs"),
            ),
            item(is_embed, scenarios::Command::ShowMap.into(), translatable("Lessons")),
            item(
                has_header && player.student().is_none(),
                look::Command::Present.into(),
                translatable("Present"),
            ),
            item(lacks_site_header, share::Command::Open.into(), translatable("Share")),
            item(lacks_site_header, help::Command::Toggle.into(), translatable("Help")),
        ],
    ];
    groups.map(|group| group.into_iter().flatten().collect())
}

/// A menu item for the cluster view in *Write Raft*. `www/write/view/picture.js` handles the click.
fn for_picture(name: &'static str, label: &'static str) -> Item {
    (name, html! { <button type="button" data-for-picture={name}>{ label }</button> })
}

/// A menu item that opens the *Details* view with its tools. On a phone, the button for that view is labeled *What happened*, so this item
/// offers the view under its usual name.
fn open_tools(cx: &ViewContext, on: &Callback<Command>) -> Option<Item> {
    let command = look::Command::ShowTools;
    let has_tools = cx.screen.open_panel() != Tab::Logs && !cx.is_locked(command.clone());
    has_tools.then(|| {
        ("", html! { <button type="button" onclick={click(command, on)}>{ translated("Details and tools") }</button> })
    })
}

fn start_again(cx: &ViewContext, on: &Callback<Command>) -> Option<Item> {
    let command = Command::from(cluster::Command::StartAgain);
    let id = command.id();
    (!cx.is_locked(&command)).then(|| {
        let button = html! {
            <button type="button" data-control={id} title={translated(command.control().help)} onclick={click(command, on)}>
                { translated("Start again") }{ " " }<small>{ translated("seed ") }<span data-show="seed">{ cx.player.seed() }</span></small>
            </button>
        };
        (id, button)
    })
}

/// The dropdown for the number of servers in free play, or `None` if the number can't be changed.
pub(super) fn sizes(cx: &ViewContext, on: &Callback<Command>) -> Option<Html> {
    let name = |size| if size == 1 { tr!("1 server") } else { tr!("{size} servers") };
    let names: Vec<String> = (1..=Setup::MAX_SERVERS).map(name).collect();
    let chosen = usize::from(cx.player.world().setup().servers) - 1;
    let resize = on.reform(|index: usize| cluster::Command::Resize(index as u8 + 1).into());
    (cx.availability(cluster::Command::Resize(1)) == Availability::Enabled).then(|| {
        html! { <Select id="servers" label={translatable("Cluster")} help={translatable("Start again with this many servers")} {names} {chosen} on={resize} /> }
    })
}

fn labeled_sizes(cx: &ViewContext, on: &Callback<Command>) -> Option<Item> {
    let id = Command::from(cluster::Command::Resize(1)).id();
    Some((id, html! { <label><span>{ translated("Cluster") }</span>{ sizes(cx, on)? }</label> }))
}

fn things_to_try(cx: &ViewContext, on: &Callback<Command>) -> Option<Item> {
    let command = Command::from(tries::Command::Toggle);
    let id = command.id();
    let count = tr!("{} of {}", cx.ticks().iter().count(), Feat::ALL.len());
    (!cx.is_locked(&command)).then(|| {
        let button = html! {
            <button type="button" data-control={id} aria-expanded={requests::lists_things_to_try(cx).to_string()} onclick={click(command, on)}>
                { translated("Things to try") }{ " " }<small class="ticks">{ count }</small>
            </button>
        };
        (id, button)
    })
}

/// The controls that the host page has listed by name. They get their own buttons instead of items in the menu.
pub(super) fn named_by_host(cx: &ViewContext, on: &Callback<Command>) -> Option<Html> {
    let groups = cx.screen.allowed.names_any().then(|| groups(cx, on))?;
    let named: Vec<Item> = groups.into_iter().flatten().filter(|(id, _)| cx.keeps_button(id)).collect();
    (!named.is_empty()).then(|| named.into_iter().map(|(_, control)| control).collect())
}

/// Renders the *More* menu. If the top bar has no room for the breadcrumbs and the title, they are passed in `heading` and shown in the
/// menu.
pub(super) fn more(cx: &ViewContext, heading: Html, on: &Callback<Command>) -> Html {
    let group = |mut items: Vec<Item>| {
        items.retain(|(id, _)| !cx.keeps_button(id));
        (!items.is_empty())
            .then(|| html! { <div>{ for items.into_iter().map(|(_, control)| control) }</div> })
    };
    let groups: Vec<Html> = groups(cx, on).into_iter().filter_map(group).collect();
    if groups.is_empty() {
        return Html::default();
    }
    let content = html! {
        <>
            { heading }
            { for groups }
            // On a phone, this menu replaces the site's menu, so it needs a button that opens the site's menu (`www/site/navigation.js`).
            if cx.screen.location.site.is_some() && !cx.player.shows.to_class {
                <button type="button" class="site-menu">{ translated("Sharing, help and other pages") }{ draw::icon(icon::FORWARD) }</button>
            }
        </>
    };
    let name = html! { <><span>{ translated("More") }</span>{ draw::icon(icon::MENU) }</> };
    let ontoggle = on.reform(|is_open| cluster::Command::MoreToggled(is_open).into());
    watched_menu(classes!("of-items"), name, content, Some(ontoggle))
}
