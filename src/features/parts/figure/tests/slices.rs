//! Tests that the editor spreads long work over several frames, and that this changes nothing in the figure.

use super::*;
use crate::features::tests::{finish_work, with_pauses};

fn cards(page: &mut Page) -> String {
    crate::prerender::render(page.state::<State>().view(&page.view_context(), &Callback::noop()))
}

#[test]
fn a_figure_is_the_same_wherever_its_work_pauses() {
    let mut page = lost_write(100);
    let expected = editor(&mut page).text();
    for chances in [3, 50, 400] {
        update(&mut page, Do::Close);
        let frames = with_pauses(chances, || {
            update(&mut page, Do::Open);
            finish_work(&mut page)
        });
        assert!(frames > 0, "{chances}");
        assert_eq!(editor(&mut page).text(), expected, "{chances}");
    }
}

#[test]
fn opening_shows_its_progress_and_going_back_cancels_it() {
    let mut page = lost_write(100);
    update(&mut page, Do::Close);
    let digest = page.player.world().digest();
    with_pauses(20, || {
        update(&mut page, Do::Open);
        (0..10).for_each(|_| _ = update(&mut page, time::Command::Pass(0)));
    });
    assert!(cards(&mut page).contains("<progress"));
    assert!((1..100).contains(&page.state::<State>().opening.as_ref().unwrap().percent()));
    update(&mut page, Do::Close);
    assert!(!page.is_busy());
    assert_eq!((page.player.scene, page.player.world().digest()), (Scene::Frame, digest));
}

#[test]
#[ignore = "slow"]
fn after_any_edits_the_cards_are_those_of_an_editor_that_opens_anew() {
    let mut page = lost_write(100);
    let mut dice = Dice::new(1);
    for round in 0..12 {
        let steps = editor(&mut page).facts.len();
        let changes = editor(&mut page).recording.changes.len();
        let step = dice.below(steps as u64) as usize;
        let edit = match round % 4 {
            0 => Do::AddAt(dice.below(changes as u64) as usize),
            1 => Do::Edit(step, Edit::ToggleKnown),
            2 => Do::Remove(step),
            _ => Do::Undo,
        };
        update(&mut page, edit);
        finish_work(&mut page);
        let reused = (editor(&mut page).text(), cards(&mut page));
        editor(&mut page).facts.clear();
        editor(&mut page).refresh();
        page.change(|_| ());
        finish_work(&mut page);
        assert_eq!((editor(&mut page).text(), cards(&mut page)), reused, "round {round}");
    }
}

#[test]
fn the_pictures_of_a_large_figure_arrive_over_several_frames() {
    let step = "request C1 S1 set x 1\nuntil C1 answered\nsay A step.\n";
    let mut page = figure_of(&format!("servers 9\nelect S1\n{}", step.repeat(8)));
    let pictures = |page: &mut Page| cards(page).matches("class=\"still-picture").count();
    assert!(pictures(&mut page) < 8);
    assert!(finish_work(&mut page) > 0);
    // One more is the preview on the timeline.
    assert_eq!(pictures(&mut page), 8 + 1);
}
