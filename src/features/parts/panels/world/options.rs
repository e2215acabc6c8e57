//! Raft's options: choices that the paper and the thesis leave open.

use sim::SettingKind::{self, *};
use sim::{Description, Refused, Setting};

use crate::features::prelude::*;
use crate::features::shared::draw::switch;
use crate::features::world;

/// The switches, in their order on the page.
const OPTIONS: [SettingKind; 16] = [
    PreVote,
    CheckQuorum,
    LeaderStickiness,
    NoOp,
    Backtracking,
    Sessions,
    LeaseReads,
    Ticks,
    QuorumWindows,
    LeaderWaits,
    LatePreVotes,
    PeriodicTimer,
    StickyUntilTimeout,
    InOrder,
    ForceTruncates,
    Safeguards,
];

/// How many options are on.
pub(super) fn count(setup: &sim::Setup) -> usize {
    OPTIONS.iter().filter(|option| setup.value(**option).is_some()).count()
}

pub(super) fn options(cx: &ViewContext, on: &Callback<Command>) -> Html {
    // The option switches are all locked or unlocked together, so checking one is enough.
    let are_locked = cx.is_locked(world::Command::Switch(Setting::NoOp(true)));
    if are_locked && cx.is_locked(world::Command::Complete) {
        return Html::default();
    }
    html! {
        <section class="options">
            <div class="heading">
                { cx.buttons([world::Command::Complete, world::Command::LikeEtcd, world::Command::LikeHashicorp], on) }
            </div>
            if !are_locked {
                <ul class="switches">{ for OPTIONS.map(|option| row(cx, option, on)) }</ul>
            }
        </section>
    }
}

fn row(cx: &ViewContext, kind: SettingKind, on: &Callback<Command>) -> Html {
    let Description { name, sentence, source, .. } = *kind.description();
    let is_on = cx.player.world().setup().value(kind).is_some();
    let setting = kind.switched(!is_on);
    let (control, refusal) = cx.checked(world::Command::Switch(setting));
    let (sentence, source) = (translated(sentence), translated(source));
    let about = refusal.map_or_else(|| format!("{sentence} · {source}"), Unavailable::sentence);
    let words = html! { <><b>{ name }</b><small>{ about }</small></> };
    html! {
        <li data-option={name}>
            { switch(control, is_on, refusal, words, on) }
            if refusal == Some(Unavailable::World(Refused::TooLate)) {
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

    fn refusal(page: &Page, kind: SettingKind) -> Option<Unavailable> {
        page.view_context()
            .checked(world::Command::Switch(kind.switched(page.player.world().setup().value(kind).is_none())))
            .1
    }

    fn press(page: &mut Page, control: world::Command) {
        page.update(Command::from(control), &mut Vec::new());
    }

    #[test]
    fn an_option_that_needs_another_one_is_explained() {
        let mut page = Page::new(&Options::default(), 1, Vec::new());
        let needs = refusal(&page, LeaseReads).expect("stickiness is off").sentence();
        assert!(needs.contains("needs leader-stickiness"), "{needs}");
        press(&mut page, world::Command::Switch(Setting::LeaderStickiness(true)));
        assert_eq!(refusal(&page, LeaseReads), None);
        press(&mut page, world::Command::Switch(Setting::LeaseReads(true)));
        assert!(refusal(&page, LeaderStickiness).is_some(), "the lease stands on it");
    }

    #[test]
    fn an_option_that_must_be_set_at_the_start_restarts_the_run() {
        let mut page = Page::new(&Options::default(), 7, Vec::new());
        assert_eq!(refusal(&page, Sessions), None);
        while page.player.world().hosts().iter().all(|host| host.log().is_empty()) {
            page.update(Command::Time(time::Command::NextEvent), &mut Vec::new());
            if page.player.world().leader().is_some() {
                page.update(Command::Stage(stage::Command::Send), &mut Vec::new());
            }
        }
        assert_eq!(refusal(&page, Sessions), Some(Unavailable::World(Refused::TooLate)));
        press(&mut page, world::Command::StartWith(Setting::Sessions(true)));
        assert!(page.player.world().setup().config.sessions && page.player.world().events() == 0);
        assert_eq!(page.player.seed(), 7);
    }

    #[test]
    fn all_production_options_are_switched_on_and_undone_together() {
        let mut page = Page::new(&Options::default(), 1, Vec::new());
        press(&mut page, world::Command::Complete);
        assert_eq!(page.player.world().setup().config, Config::complete());
        assert!(page.view_context().checked(world::Command::Complete).1.is_some(), "there is nothing left");
        page.update(Command::Time(time::Command::Undo), &mut Vec::new());
        assert_eq!(page.player.world().setup().config, Config::default());
    }
}
