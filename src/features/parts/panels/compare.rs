//! Compares two branches of a run side by side. Shows where they first differ, which servers are in different states on the two branches,
//! and the events since the branches split.

mod command;

use experiment::{Feed, News, Told};
use player::BranchComparison;

use crate::features::prelude::*;
use crate::features::shared::context::Slot;
use crate::ui::{spoken, with_spoken_forms};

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

/// The sentences about the first difference. They call the branches by their letters, because a name can be a sentence of its own.
fn difference(compare: &BranchComparison, ends: [Time; 2]) -> Vec<String> {
    let found = &compare.found;
    let letters = compare.branches.map(text::letter);
    if let Some(events) = &found.difference {
        let on_branch = |(letter, event): (&String, &Option<Told>)| match event {
            Some(Told { moment, sentence }) => {
                tr!("Branch {letter}, at {} s: {}.", text::seconds(moment.at), sentence.headline)
            }
            None => tr!("On branch {letter}, nothing new happens."),
        };
        return letters.iter().zip(events).map(on_branch).collect();
    }
    let shorter = usize::from(ends[1] < ends[0]);
    let letter = &letters[shorter];
    let end = text::seconds(ends[shorter]);
    // If the branches differ only in an action, `found.difference` stays `None` until that action has a consequence.
    vec![match found.actions_differ {
        _ if found.gave_up => tr!("The first difference is too far away to find."),
        true if ends[0] == ends[1] => tr!("Only the actions differ so far."),
        false if ends[0] == ends[1] => tr!("There is no difference so far."),
        // The branches end at different times. Compare only up to the earlier end, because after that only one branch has events.
        true => tr!(
            "Branch {letter} ends at {end} s. Until then, your actions differ, but they have had no effect."
        ),
        false => tr!("Branch {letter} ends at {end} s. There is no difference up to that time."),
    }]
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
                <p class="difference">
                    if found.difference.is_some() { { translated("The first difference:") } }
                    for sentence in difference(compare, [player.run.end().at, other.end().at]) { <span>{ sentence }</span> }
                </p>
                if !differ.is_empty() {
                    <table>
                        <thead>
                            <tr>
                                <th scope="col">{ translated("now") }</th>
                                for (name, time) in names.iter().zip(times) {
                                    <th scope="col">{ with_spoken_forms(name) }{ time }</th>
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
                    { events_since_split(&names[0], &player.run, found.parted) }
                    { events_since_split(&names[1], other, found.parted) }
                </div>
            </div>
        </div>
    }
}

/// The first events on a branch since the split, oldest first.
fn events_since_split(name: &str, run: &Experiment, parted: Moment) -> Html {
    let mut items: Vec<_> = run.told_since(parted).collect();
    let lacks_beginning = Feed::KEPT <= items.len() && items.len() == run.feed().latest(false).count();
    // Leave out the items that are lines of the scenario's script, because they could reveal a lesson step that the
    // reader hasn't reached yet.
    items.retain(|item| !matches!(item.news, News::Line(..)));
    let lines = items.iter().rev().take(MAX_LINES).filter_map(|item| Some((item, item.sentence()?.headline)));
    html! {
        <section aria-label={spoken(&tr!("On {name}"))}>
            <h3>{ with_spoken_forms(name) }</h3>
            if items.is_empty() {
                <p>{ translated("Nothing but routine messages.") }</p>
            }
            if lacks_beginning {
                <p>{ translated("To see the earlier events, go back in time.") }</p>
            }
            <ul>
                for (item, headline) in lines {
                    <li key={item.number}>
                        <time>{ format!("+{}", text::millis(item.moment().at.since(parted.at))) }</time>{ headline }
                    </li>
                }
            </ul>
            if MAX_LINES < items.len() {
                <p>{ tr!("The list shows {} of {} events.", MAX_LINES, items.len()) }</p>
            }
        </section>
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use sim::ServerAction;

    use super::*;
    use crate::features::shared::options::Options;
    use crate::features::tests::{TestAction, texts, update, visit};
    use crate::features::{Page, notices, stage, time};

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
        assert!(shown_texts.iter().any(|text| text.starts_with("Branch B ends at ")), "{shown_texts:?}");
        assert!(shown_texts.iter().any(|text| text == "now"), "they differ where the first one has come to");
    }

    /// A busy run that was rewound by a second.
    fn rewound() -> Page {
        let mut page = visit("at=playground/&seed=1&load=100");
        run_for(&mut page, 2_000);
        update(&mut page, time::Command::Pause);
        let earlier = page.player.world().now().as_micros() - 1_000_000;
        page.change(|player| player.go_to_branch(player.run.branch().id(), Some(Time::from_micros(earlier))));
        page
    }

    fn run_for(page: &mut Page, millis: u64) {
        page.change(|player| {
            player.run.run_until(player.world().now() + Duration::from_millis(millis), u64::MAX)
        });
    }

    #[test]
    fn acting_after_a_rewind_says_that_the_old_future_is_kept_and_offers_to_compare_it() {
        let mut page = rewound();
        let first = page.player.run.branch().id();
        update(&mut page, stage::Command::Send);
        let said = texts(notices::notices(&page.view_context(), &Callback::noop()));
        assert_eq!(said[..2], ["The original run is kept as a branch.", "Compare"]);
        assert_eq!(page.player.notices.list()[0].other_branch, Some(first));
        update(&mut page, stage::Command::Send);
        assert_eq!(page.player.notices.list(), [], "the second action stays on the new branch");
    }

    #[test]
    fn the_lists_begin_at_the_split_and_say_what_they_leave_out() {
        let mut page = rewound();
        page.act(sim::Action::Server(ServerId::new(5), ServerAction::Crash));
        run_for(&mut page, 800);
        update(&mut page, Command::CompareLast);
        let shown = |page: &Page| texts(compared(&page.view_context(), &Callback::noop()));
        let said = shown(&page);
        let times: Vec<f64> = said
            .iter()
            .filter_map(|text| text.strip_prefix('+')?.strip_suffix(" ms")?.parse().ok())
            .collect();
        assert!(times[0] == 0.0 && times[..MAX_LINES].is_sorted(), "{said:?}");
        assert!(said.iter().any(|text| text.starts_with("The list shows 24 of ")), "{said:?}");
        let lacks_beginning =
            |said: Vec<String>| said.iter().any(|text| text.starts_with("To see the earlier"));
        assert!(!lacks_beginning(said));
        run_for(&mut page, 10_000);
        assert!(lacks_beginning(shown(&page)));
    }

    #[test]
    fn a_branch_is_named_in_words_until_the_visitor_renames_it() {
        let mut page = rewound();
        page.act(sim::Action::Links(sim::Links::ALL, sim::LinkAction::Cut));
        let branch = page.player.run.branch().id();
        assert_eq!(page.player.branch_name(branch), "All links are cut instead");
        page.player.rename(branch, "All links are cut instead");
        assert_eq!(page.player.run.branch().name(), "cut all -> all instead", "the name hasn't changed");
        page.player.rename(branch, "healed");
        assert_eq!(page.player.branch_name(branch), "healed");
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
        let only = " s. Until then, your actions differ, but they have had no effect.";
        assert!(shown_texts.iter().any(|text| text.ends_with(only)), "{shown_texts:?}");
    }
}
