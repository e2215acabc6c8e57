//! The Network section: a table of links, and the settings of the chosen links.

use player::servers::all_servers;
use sim::Permille;
use web_sys::{Element, HtmlElement};

use super::State;
use super::slider::slider;
use crate::features::prelude::*;
use crate::features::shared::dial::{LinkSelection, WorldSetting, faults};
use crate::features::shared::draw::menu;
use crate::features::world;
use crate::platform::find;

/// The contents of a link's table cell: a short label, a description and a CSS class.
fn cell(player: &Player, from: ServerId, to: ServerId) -> (String, String, &'static str) {
    let link = player.world().link(from, to);
    let usual = player.world().setup().latency;
    let faults = faults(link, usual);
    let percent = |rate: Permille| format!("{}%", (rate.get() + 5) / 10);
    let slow = link.latency.filter(|latency| *latency != usual);
    // The faults, most important first. The cell shows only the first, followed by "+" if there are more.
    let symbols = [
        (link.loss != Permille::ZERO).then(|| percent(link.loss)),
        slow.map(|latency| latency.max.as_millis().to_string()),
        (link.duplication != Permille::ZERO).then(|| "2×".to_owned()),
        (link.reordering != Permille::ZERO).then(|| "⇄".to_owned()),
    ];
    let mut symbols = symbols.into_iter().flatten();
    let (symbol, description, class) = match (link.cut, symbols.next()) {
        (true, _) => ("✕".to_owned(), translated("cut"), "cut"),
        (false, Some(first)) => (first + if symbols.next().is_some() { "+" } else { "" }, "", "faulty"),
        (false, None) => ("·".to_owned(), translated("default"), ""),
    };
    let description = [description, &faults]
        .into_iter()
        .filter(|part| !part.is_empty())
        .collect::<Vec<_>>()
        .join(translated(", "));
    (symbol, tr!("{from} to {to}: {description}"), class)
}

pub(super) fn network(cx: &FeatureContext<State>, on: &Callback<Command>) -> Html {
    let ways = cx.state.ways;
    let of = ways.name();
    html! {
        <section class="network">
            <div class="heading">
                <h3>{ translated("Network") }</h3>
                { links(cx, on) }
            </div>
            { slider(cx, WorldSetting::Loss(ways), ["loss", translated("loss"), &of], on) }
            { slider(cx, WorldSetting::Duplication(ways), ["duplication", translated("duplication"), &of], on) }
            { slider(cx, WorldSetting::Reordering(ways), ["reordering", translated("reordering"), &of], on) }
            { slider(cx, WorldSetting::Latency(ways), ["latency", translated("latency"), &of], on) }
            <div class="links">
                { table(cx, on) }
                <div>
                    <p>{ translated("Select a cell for one link, or a name for all links from or to a server. ") }
                        <b>{ "✕" }</b>{ translated(" cut, ") }<b>{ "20%" }</b>{ translated(" lost, ") }<b>{ "30" }</b>{ translated(" ms, ") }
                        <b>{ "2×" }</b>{ translated(" duplicated, ") }<b>{ "⇄" }</b>{ translated(" reordered, ") }<b>{ "+" }</b>{ translated(" more.") }</p>
                    <div class="turns" role="group" aria-label={of.clone()}>
                        <span>{ of }</span>
                        { cx.view.buttons([world::Command::Cut, world::Command::Heal], on) }
                    </div>
                </div>
            </div>
        </section>
    }
}

/// A menu of the links, as an alternative to the table.
fn links(cx: &FeatureContext<State>, on: &Callback<Command>) -> Html {
    let (servers, chosen) = (all_servers(cx.player.world()), cx.state.ways);
    let mut ways = vec![LinkSelection::All];
    ways.extend(servers.iter().map(LinkSelection::From).chain(servers.iter().map(LinkSelection::To)));
    if !ways.contains(&chosen) {
        ways.push(chosen);
    }
    let items = ways.into_iter().map(|ways| (ways.name(), world::Command::ChooseLinks(ways).into()));
    menu("links", translatable("Links to change"), items.collect(), world::Command::ChooseLinks(chosen), on)
}

/// Draws the table of all links, with a row for each sender and a column for each receiver.
fn table(cx: &FeatureContext<State>, on: &Callback<Command>) -> Html {
    let (servers, chosen) = (all_servers(cx.player.world()), cx.state.ways);
    let onkeydown = move |event: KeyboardEvent| {
        if let Some(cell) = next_cell(&event, servers.len() as usize) {
            event.prevent_default();
            // This only fails for elements that cannot have the focus.
            let _ = cell.focus();
        }
    };
    // Only one cell is a tab stop. The arrow keys move between the cells.
    let tab_stop = if chosen == LinkSelection::All { LinkSelection::To(ServerId::new(1)) } else { chosen };
    let button = |ways: LinkSelection, label: String, class: Classes, symbol: String| {
        let pressed = chosen == ways;
        let next = if pressed { LinkSelection::All } else { ways };
        let control = Command::World(world::Command::ChooseLinks(next));
        let (row, column) = cell_position(ways);
        html! {
            <button type="button" {class} data-control={control.id()} data-cell={format!("{row}-{column}")}
                aria-pressed={pressed.to_string()} aria-label={label.clone()} title={label}
                tabindex={if ways == tab_stop { "0" } else { "-1" }} onclick={click(control, on)}>{ symbol }</button>
        }
    };
    let name = |ways: LinkSelection, server: ServerId| {
        let is_sender = ways == LinkSelection::From(server);
        let label = if is_sender { tr!("All from {server}") } else { tr!("All to {server}") };
        button(ways, label, classes!("name"), server.to_string())
    };
    let link = |from: ServerId, to: ServerId| {
        let (symbol, description, class) = cell(cx.player, from, to);
        let is_chosen = chosen != LinkSelection::All && chosen.has(from, to);
        button(
            LinkSelection::One(from, to),
            description,
            classes!(class, is_chosen.then_some("meant")),
            symbol,
        )
    };
    html! {
        <table class="ways" aria-label={translated("Faults of the links between servers")} {onkeydown}>
            <thead>
                <tr>
                    <td>{ translated("from ↓ to →") }</td>
                    for to in servers.iter() {
                        <th scope="col">{ name(LinkSelection::To(to), to) }</th>
                    }
                </tr>
            </thead>
            <tbody>
                for from in servers.iter() {
                    <tr key={from.number()}>
                        <th scope="row">{ name(LinkSelection::From(from), from) }</th>
                        for to in servers.iter() {
                            if from == to {
                                <td class="itself"></td>
                            } else {
                                <td>{ link(from, to) }</td>
                            }
                        }
                    </tr>
                }
            </tbody>
        </table>
    }
}

/// The row and column of the table cell that selects these links. The server names are in row 0 and column 0.
fn cell_position(ways: LinkSelection) -> (usize, usize) {
    let number = |server: ServerId| usize::from(server.number());
    match ways {
        LinkSelection::All => (0, 0),
        LinkSelection::From(from) => (number(from), 0),
        LinkSelection::To(to) => (0, number(to)),
        LinkSelection::One(from, to) => (number(from), number(to)),
    }
}

/// The table cell that an arrow key moves the focus to.
fn next_cell(event: &KeyboardEvent, count: usize) -> Option<HtmlElement> {
    let cell: Element = event.target_dyn_into()?;
    let known = cell.get_attribute("data-cell")?;
    let (row, column) = known.split_once('-')?;
    let (row, column) = neighbor(&event.key(), (row.parse().ok()?, column.parse().ok()?), count)?;
    find(&cell.closest("table").ok()??, &format!("[data-cell='{row}-{column}']"))
}

/// The next cell in the direction of an arrow key. Skips the diagonal, including the top left corner, because those cells are empty.
fn neighbor(key: &str, position: (usize, usize), count: usize) -> Option<(usize, usize)> {
    let (mut row, mut column) = position;
    loop {
        match key {
            "ArrowRight" => column += 1,
            "ArrowLeft" => column = column.checked_sub(1)?,
            "ArrowDown" => row += 1,
            "ArrowUp" => row = row.checked_sub(1)?,
            _ => return None,
        }
        if count < row.max(column) {
            return None;
        }
        if row != column {
            return Some((row, column));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::features::Page;
    use crate::features::shared::options::Options;

    const S1: ServerId = ServerId::new(1);
    const S3: ServerId = ServerId::new(3);

    #[test]
    fn the_arrow_keys_move_through_the_table_and_skip_empty_cells() {
        let check = |key, from, to| assert_eq!(neighbor(key, from, 3), to, "{key} from {from:?}");
        check("ArrowRight", (1, 0), Some((1, 2)));
        check("ArrowDown", (0, 1), Some((2, 1)));
        check("ArrowLeft", (1, 2), Some((1, 0)));
        check("ArrowUp", (1, 0), None);
        check("ArrowRight", (3, 2), None);
        check("ArrowDown", (3, 1), None);
        check("ArrowRight", (0, 3), None);
        check("ArrowLeft", (0, 1), None);
        check("Tab", (1, 2), None);
    }

    #[test]
    fn a_cell_shows_the_most_important_fault_and_describes_all() {
        let mut page = Page::new(&Options { servers: 3, ..Options::default() }, 1, Vec::new());
        let set = |page: &mut Page, setting: fn(LinkSelection) -> WorldSetting, text: &str| {
            let setting = setting(LinkSelection::One(S1, S3));
            for action in [world::Command::Type(setting, text.to_owned()), world::Command::Enter(setting)] {
                page.update(action, &mut Vec::new());
            }
        };
        let check = |page: &Page, symbol: &str, description: &str, class| {
            assert_eq!(
                cell(&page.player, S1, S3),
                (symbol.to_owned(), format!("S1 to S3: {description}"), class)
            );
        };
        check(&page, "·", "default", "");
        set(&mut page, WorldSetting::Latency, "30–40 ms");
        check(&page, "40", "30–40 ms", "faulty");
        set(&mut page, WorldSetting::Loss, "20");
        check(&page, "20%+", "20 % lost, 30–40 ms", "faulty");
        page.update(Command::World(world::Command::ChooseLinks(LinkSelection::One(S1, S3))), &mut Vec::new());
        page.update(Command::World(world::Command::Cut), &mut Vec::new());
        check(&page, "✕", "cut, 20 % lost, 30–40 ms", "cut");
        assert_eq!(cell(&page.player, S3, S1).2, "", "one way, and no other");
    }
}
