use crate::features::tests::{page, update};
use crate::features::{Command, lesson, time};

/// How many seconds *Next* takes for each step of a lesson.
fn seconds(lesson: &'static str) -> Vec<u64> {
    let mut page = page("");
    update(&mut page, Command::Lesson(lesson::Command::Open(lesson)));
    let mut seconds = Vec::new();
    while page.player.has_next_step() {
        let next = page.next_without_answer();
        update(&mut page, next);
        let mut frames = 0;
        while page.player.is_moving() && !page.player.is_hands_on_task() {
            update(&mut page, Command::Time(time::Command::Pass(16_667)));
            frames += 1;
        }
        seconds.push(frames / 60);
    }
    seconds
}

#[test]
#[ignore = "slow"]
fn no_step_of_a_lesson_takes_long() {
    let all = lessons::LESSONS.iter().map(|lesson| (lesson.name, seconds(lesson.name)));
    let long: Vec<_> = all.filter(|(_, seconds)| seconds.iter().any(|step| 20 < *step)).collect();
    assert_eq!(long, []);
}
