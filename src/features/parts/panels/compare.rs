//! Compares two branches of a run side by side. Shows where they first differ, which servers are in different states on the two branches,
//! and the events since the branches split.

mod command;

use experiment::{Comparison, Item, News};
use player::BranchComparison;

use crate::features::prelude::*;
use crate::features::shared::context::Slot;

pub use command::Command;

pub(in crate::features) const PANEL: PanelEntry = PanelEntry {
    name: "compare",
    shows: "two branches side by side",
    control: crate::control::button(
        "open-compare",
        translatable("Branches"),
        translatable("Branch comparison"),
    )
    .help(translatable("Compare two branches")),
    pane: Pane::lazy(Follows::Time, LazyFeature::Compare).unless(Player::waits_for_answer),
};

/// The Compare panel. It has no state of its own, because the `Player` stores the comparison.
#[derive(Default)]
pub struct State;

impl Feature for State {
    fn view(&self, cx: &ViewContext, on: &Callback<crate::features::Command>) -> Html {
        html! { <div class="branches" tabindex="0" role="group" aria-label={translated("Branches")}>{ cx.slot(Slot::Branches, on) }{ compared(cx, on) }</div> }
    }
}

/// The maximum number of events listed for each branch.
const MAX_LINES: usize = 24;

/// The open comparison, if any, and the names of the two compared branches. The current branch comes first.
fn comparison(player: &Player) -> Option<(&BranchComparison, [String; 2])> {
    let compare = player.comparison()?;
    Some((compare, compare.branches.map(|branch| text::full_name(branch, player.branch_name(branch)))))
}

fn difference(found: &Comparison, names: &[String; 2], ends: [Time; 2]) -> String {
    let shorter = usize::from(ends[1] < ends[0]);
    let (name, end) = (&names[shorter], text::seconds(ends[shorter]));
    // If the branches differ only in an action, `found.difference` stays `None` until that action has a consequence.
    match (&found.difference, found.actions_differ) {
        (Some(_), _) => tr!("{}.", found),
        _ if found.gave_up => tr!("The first difference is too far away to find."),
        (_, true) if ends[0] == ends[1] => tr!("Only the actions differ so far."),
        (_, false) if ends[0] == ends[1] => tr!("There is no difference so far."),
        // The branches end at different times. Compare only up to the earlier end, because after that only one branch has events.
        (_, true) => tr!("{name} ends at {end} s. Only the actions differ up to that time."),
        (_, false) => tr!("{name} ends at {end} s. There is no difference up to that time."),
    }
}

fn describe_host(host: Option<&Host>) -> String {
    let Some(host) = host else {
        return tr!("does not exist");
    };
    let status = format!("{} {}", text::sign(host.status()), translated(host.status().name()));
    let (status, term, log) = (status.trim_start(), host.term(), text::entries(host.log().last_index().0));
    match host.server().map(|server| server.state().commit_index()) {
        Some(committed) => tr!("{status}, term {term}, {log}, {committed} committed"),
        None => tr!("{status}, term {term}, {log}"),
    }
}

/// Draws the comparison, with the current branch first. If no branches are being compared, explains how to create a branch.
fn compared(cx: &ViewContext, on: &Callback<crate::features::Command>) -> Html {
    let player = cx.player;
    let Some((compare, names)) = comparison(player) else {
        return html! {
            <div class="uncompared">
                <h2>{ translated("What if something else had happened?") }</h2>
                <ol>
                    <li>{ translated("Drag the timeline back to an earlier moment.") }</li>
                    <li>{ translated("Change something, for example crash a server. The run splits into two branches.") }</li>
                    <li>{ translated("Compare the two branches here.") }</li>
                </ol>
            </div>
        };
    };
    let (found, other) = (&compare.found, &compare.second);
    let worlds = [player.world(), other.world()];
    let ids: ServerSet = worlds.iter().flat_map(|world| world.hosts()).map(Host::id).collect();
    let versus = ids.iter().map(|server| (server, worlds.map(|world| describe_host(world.host(server)))));
    let differ: Vec<_> = versus.filter(|(_, sides)| sides[0] != sides[1]).collect();
    // If the other branch is at an earlier time than the current branch, its column heading includes that time.
    let times = worlds.map(|world| match world.now() < player.world().now() {
        true => tr!(" at {} s", text::seconds(world.now())),
        false => String::new(),
    });
    html! {
        <div role="group" class="compare" aria-label={translated("Branch comparison")}>
            <div class="heading">
                <h2>{ tr!("Since the split at {} s", text::seconds(found.parted.at)) }</h2>
                { button(Command::CompareNone, None, on) }
            </div>
            <div class="compare-scroller" role="group" aria-label={translated("Differences")}>
                <p class="difference">{ difference(found, &names, [player.run.end().at, other.end().at]) }</p>
                if !differ.is_empty() {
                    <table>
                        <thead>
                            <tr>
                                <th scope="col">{ translated("now") }</th>
                                for (name, time) in names.iter().zip(times) {
                                    <th scope="col">{ name }{ time }</th>
                                }
                            </tr>
                        </thead>
                        <tbody>
                            for (server, [one, other]) in differ {
                                <tr>
                                    <th scope="row">{ server.to_string() }</th>
                                    <td>{ one }</td>
                                    <td>{ other }</td>
                                </tr>
                            }
                        </tbody>
                    </table>
                }
                <div class="both">
                    { events_since_split(&names[0], player.run.told_since(found.parted), found.parted.at) }
                    { events_since_split(&names[1], other.told_since(found.parted), found.parted.at) }
                </div>
            </div>
        </div>
    }
}

/// The events on a branch since the split.
fn events_since_split<'a>(name: &str, items: impl Iterator<Item = &'a Item>, parted: Time) -> Html {
    // Leave out the items that are lines of the scenario's script, because they could reveal a lesson step that the
    // reader hasn't reached yet.
    let events = items.filter(|item| !matches!(item.news, News::Line(..)));
    let lines = events.filter_map(|item| Some((item, text::sentence(item)?.headline)));
    let lines: Vec<_> = lines.take(MAX_LINES).collect();
    html! {
        <section aria-label={tr!("On {name}")}>
            <h3>{ name }</h3>
            if lines.is_empty() {
                <p>{ translated("Nothing but routine messages.") }</p>
            }
            <ul>
                for (item, headline) in lines {
                    <li key={item.number}>
                        <time>{ format!("+{}", text::millis(item.moment().at.since(parted))) }</time>{ headline }
                    </li>
                }
            </ul>
        </section>
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use sim::ServerAction;

    use super::*;
    use crate::features::shared::options::Options;
    use crate::features::tests::{TestAction, texts};
    use crate::features::{Page, time};

    #[test]
    fn a_branch_that_ends_soon_after_the_split_is_reported_as_ended() {
        let mut page = Page::new(&Options { servers: 3, ..Options::default() }, 1, Vec::new());
        let first = page.player.run.branch().id();
        let mut act = |step: TestAction| step.carry_out(&mut page);
        for _ in 0..400 {
            act(time::Command::NextEvent.into());
        }
        for _ in 0..300 {
            act(time::Command::PreviousEvent.into());
        }
        act(TestAction::World(sim::Action::Server(ServerId::new(1), ServerAction::Crash)));
        act(crate::features::branches::Command::GoTo(first, None).into());
        act(time::Command::End.into());
        act(Command::CompareLast.into());
        let shown_texts = texts(compared(&page.view_context(), &Callback::noop()));
        let (_, [_, other]) = comparison(&page.player).expect("two are compared");
        assert!(
            shown_texts.iter().any(|text| text.starts_with(&format!("{other} ends at "))),
            "{shown_texts:?}"
        );
        assert!(shown_texts.iter().any(|text| text == "now"), "they differ where the first one has come to");
    }

    #[test]
    fn an_action_that_nothing_follows_from_yet_is_named_as_the_difference() {
        let mut page = Page::new(&Options { servers: 3, ..Options::default() }, 1, Vec::new());
        let mut act = |step: TestAction| step.carry_out(&mut page);
        for _ in 0..100 {
            act(time::Command::NextEvent.into());
        }
        for _ in 0..50 {
            act(time::Command::PreviousEvent.into());
        }
        act(TestAction::World(sim::Action::Server(ServerId::new(1), ServerAction::Crash)));
        act(Command::CompareLast.into());
        let shown_texts = texts(compared(&page.view_context(), &Callback::noop()));
        assert!(shown_texts.iter().any(|text| text.contains("crashed")));
        let only = " s. Only the actions differ up to that time.";
        assert!(shown_texts.iter().any(|text| text.ends_with(only)), "{shown_texts:?}");
    }
}
