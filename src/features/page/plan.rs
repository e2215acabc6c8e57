//! Computes the layout [`Plan`] of the open scenario. The scenario is played once in advance, without being shown. At every step, the
//! cluster picture, the log table and the text each report how much space they need.

use player::Rehearsal;

use crate::features::prelude::*;
use crate::features::shared::plan::{LogsPlan, Plan, StagePlan};
use crate::features::{lesson, logs, stage};

/// Continues to plan a long scenario for one frame. Returns the plan once it is complete.
pub(in crate::features) type Planning = Box<dyn FnMut() -> Option<Rc<Plan>>>;

player::linked! {
    static PLANNER: fn(&Player) -> Option<(Plan, Option<Planning>)> = make;
    fn planner();
    /// Registers the lazily loaded code that computes the layout plan of a scenario.
    pub(crate) fn link_planner();
}

/// Recomputes the layout plan when another scenario has opened. The exception is *Try it*, in which a beginner explores a lesson's question
/// in a separate cluster. *Try it* keeps the lesson's plan.
pub(super) fn sync(player: &Player, screen: &mut Screen, planning: &mut Option<Planning>) {
    let is_current = |plan: &Rc<Plan>| {
        player.is_trying() || player.whole_scenario().is_some_and(|whole| Rc::ptr_eq(whole, &plan.scenario))
    };
    if !screen.plan.as_ref().is_some_and(is_current) {
        let (plan, rest) = planner().and_then(|make| make(player)).unzip();
        (screen.plan, *planning) = (plan.map(Rc::new), rest.flatten());
    }
}

fn make(player: &Player) -> Option<(Plan, Option<Planning>)> {
    let scenario = player.whole_scenario().filter(|_| player.has_scenario())?.clone();
    let summary = player.reading().text().map(|text| lessons::translated_known(text)).unwrap_or_default();
    let mut text =
        lesson::text_plan(&scenario, &summary, !player.has_own_buttons() && !player.is_for_beginners());
    // A review opens at its question, so the reader hasn't seen the sentence before it.
    if player.is_review() {
        text.needed = text.wanted;
    }
    let stage = StagePlan::default();
    let logs = LogsPlan::default();
    let mut plan = Plan { text, desk: lesson::desk::kind(player), scenario, stage, logs };
    let mut rehearsal = player.rehearsal()?;
    if rehearse(&mut rehearsal, &mut plan) {
        return Some((plan, None));
    }
    // The visitor sees this first part until the plan is complete, so that the layout changes only once.
    let first = plan.clone();
    let planning = move || rehearse(&mut rehearsal, &mut plan).then(|| Rc::new(plan.clone()));
    Some((first, Some(Box::new(planning))))
}

/// Returns whether the plan is complete.
fn rehearse(rehearsal: &mut Rehearsal, plan: &mut Plan) -> bool {
    rehearsal.go_on(&mut |step| {
        stage::include(&mut plan.stage, step);
        logs::include(&mut plan.logs, step);
    })
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use crate::features::lesson;
    use crate::features::tests::{finish_work, update, visit};

    #[test]
    #[ignore = "slow"]
    fn every_lesson_is_planned_before_it_is_first_drawn() {
        let is_late = |name: &&str| visit(&format!("scenario={name}")).planning.is_some();
        assert_eq!(
            lessons::LESSONS.iter().map(|lesson| lesson.name).filter(is_late).collect::<Vec<_>>(),
            [""; 0]
        );
    }

    #[test]
    fn a_long_scenario_is_planned_over_several_frames() {
        let mut page = visit("");
        let text =
            "servers 5\nelect S1\nsay Wait.\nwait 100s\nrequest set x 1\nwait 1s\nsay There is an entry.";
        update(&mut page, lesson::Command::OpenText(text.to_owned()));
        assert_eq!(page.screen.plan.as_ref().unwrap().logs.last, 0);
        assert!(finish_work(&mut page) > 0);
        assert_eq!(page.screen.plan.as_ref().unwrap().logs.last, 1);
    }
}
