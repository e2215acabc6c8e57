//! Computes the layout [`Plan`] of the open scenario. The scenario is played once in advance, without being shown. At every step, the
//! cluster picture, the log table and the text each report how much space they need.

use crate::features::prelude::*;
use crate::features::shared::plan::{LogsPlan, Plan, StagePlan};
use crate::features::{lesson, logs, stage};

player::linked! {
    static PLANNER: fn(&Player) -> Option<Plan> = make;
    fn planner();
    /// Registers the lazily loaded code that computes the layout plan of a scenario.
    pub(crate) fn link_planner();
}

/// Recomputes the layout plan when another scenario has opened. The exception is *Try it*, in which a beginner explores a lesson's question
/// in a separate cluster. *Try it* keeps the lesson's plan.
pub(super) fn sync(player: &Player, screen: &mut Screen) {
    let is_current = |plan: &Rc<Plan>| {
        player.is_trying() || player.whole_scenario().is_some_and(|whole| Rc::ptr_eq(whole, &plan.scenario))
    };
    if !screen.plan.as_ref().is_some_and(is_current) {
        screen.plan = planner().and_then(|make| make(player)).map(Rc::new);
    }
}

fn make(player: &Player) -> Option<Plan> {
    let scenario = player.whole_scenario().filter(|_| player.has_scenario())?.clone();
    let (mut stage, mut logs) = (StagePlan::default(), LogsPlan::default());
    player.rehearse(&mut |step| {
        stage::include(&mut stage, step);
        logs::include(&mut logs, step);
    });
    let summary = player.reading().text().map(|text| lessons::translated_known(text)).unwrap_or_default();
    let mut text =
        lesson::text_plan(&scenario, &summary, !player.has_own_buttons() && !player.is_for_beginners());
    // A review opens at its question, so the reader hasn't seen the sentence before it.
    if player.is_review() {
        text.needed = text.wanted;
    }
    Some(Plan { text, desk: lesson::desk::kind(player), scenario, stage, logs })
}
