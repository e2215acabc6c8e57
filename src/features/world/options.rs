//! Raft's options: choices that the paper and the thesis leave open.

use sim::{Refused, Setting};

use crate::features::prelude::*;
use crate::features::shared::draw::switch;
use crate::features::world;

/// An option: its name in scenarios, what it does, where that is described, and how it is set.
type Choice = (&'static str, &'static str, &'static str, fn(bool) -> Setting);

const OPTIONS: [Choice; 7] = [
    ("pre-vote", "candidates first ask whether they could win", "thesis 9.6", Setting::PreVote),
    ("check-quorum", "a leader without a majority steps down", "thesis 6.2", Setting::CheckQuorum),
    (
        "leader-stickiness",
        "servers with a leader ignore candidates",
        "thesis 4.2.3",
        Setting::LeaderStickiness,
    ),
    ("no-op", "a new leader adds an empty entry at once", "§8", Setting::NoOp),
    ("backtracking", "after a mismatch, leaders skip the whole term", "§5.3", Setting::Backtracking),
    ("sessions", "each command takes effect only once", "thesis 6.3", Setting::Sessions),
    ("lease-reads", "reads rely on a clock, not on a majority", "thesis 6.4.1", Setting::LeaseReads),
];

/// Whether switching an option on would change nothing.
fn is_on(player: &Player, set: fn(bool) -> Setting) -> bool {
    let mut setup = player.world().setup().clone();
    setup.set(set(true));
    setup.config == player.world().setup().config
}

/// The section.
pub(super) fn options(hall: &Hall, on: &Callback<Command>) -> Html {
    let is_locked = |command| hall.offered(command).1 == Some(Refusal::Locked);
    // Either all of them are locked or none.
    let are_locked = is_locked(world::Command::Switch(Setting::NoOp(true)));
    if are_locked && is_locked(world::Command::Complete) {
        return Html::default();
    }
    html! {
        <section class="options">
            <div class="heading">
                <h3>{ "Raft options" }</h3>
                { hall.button(world::Command::Complete, on) }
            </div>
            if !are_locked {
                <ul class="switches">{ for OPTIONS.map(|option| row(hall, option, on)) }</ul>
            }
        </section>
    }
}

fn row(hall: &Hall, (name, does, source, set): Choice, on: &Callback<Command>) -> Html {
    let is_on = is_on(hall, set);
    let setting = set(!is_on);
    let (control, refusal) = hall.offered(world::Command::Switch(setting));
    let about = refusal.map_or_else(|| format!("{does} · {source}"), Refusal::sentence);
    let words = html! { <><b>{ name }</b><small>{ about }</small></> };
    html! {
        <li data-option={name}>
            { switch(control, is_on, refusal, words, on) }
            if refusal == Some(Refusal::World(Refused::TooLate)) {
                { button(world::Command::StartWith(setting), None, on) }
            }
        </li>
    }
}

#[cfg(test)]
mod tests {
    use raft::Config;

    use super::*;
    use crate::features::shared::options::Options;
    use crate::features::{Page, stage, time};

    fn refusal(page: &Page, name: &str) -> Option<Refusal> {
        let (.., set) = OPTIONS.into_iter().find(|(known, ..)| *known == name).expect(name);
        page.hall().offered(world::Command::Switch(set(!is_on(page, set)))).1
    }

    fn press(page: &mut Page, control: world::Command) {
        page.update(Command::from(control), &mut Vec::new());
    }

    #[test]
    fn an_option_that_needs_another_one_is_explained() {
        let mut page = Page::new(&Options::default(), 1, Vec::new());
        let needs = refusal(&page, "lease-reads").expect("stickiness is off").sentence();
        assert!(needs.contains("needs leader-stickiness"), "{needs}");
        press(&mut page, world::Command::Switch(Setting::LeaderStickiness(true)));
        assert_eq!(refusal(&page, "lease-reads"), None);
        press(&mut page, world::Command::Switch(Setting::LeaseReads(true)));
        assert!(refusal(&page, "leader-stickiness").is_some(), "the lease stands on it");
    }

    #[test]
    fn an_option_that_must_be_set_at_the_start_restarts_the_run() {
        let mut page = Page::new(&Options::default(), 7, Vec::new());
        assert_eq!(refusal(&page, "sessions"), None);
        while page.world().hosts().iter().all(|host| host.log().is_empty()) {
            page.update(Command::Time(time::Command::NextEvent), &mut Vec::new());
            if page.world().leader().is_some() {
                page.update(Command::Stage(stage::Command::Send), &mut Vec::new());
            }
        }
        assert_eq!(refusal(&page, "sessions"), Some(Refusal::World(Refused::TooLate)));
        press(&mut page, world::Command::StartWith(Setting::Sessions(true)));
        assert!(page.world().setup().config.sessions && page.world().events() == 0);
        assert_eq!(page.seed(), 7);
    }

    #[test]
    fn all_production_options_are_switched_on_and_undone_together() {
        let mut page = Page::new(&Options::default(), 1, Vec::new());
        press(&mut page, world::Command::Complete);
        assert_eq!(page.world().setup().config, Config::complete());
        assert!(page.hall().offered(world::Command::Complete).1.is_some(), "there is nothing left");
        page.update(Command::Time(time::Command::Undo), &mut Vec::new());
        assert_eq!(page.world().setup().config, Config::default());
    }
}
