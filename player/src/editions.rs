//! Keeps host pages and stored runs working after a lesson's text has been edited. Host pages refer to lines by number, and stored runs
//! contain the old text.

use scenario::{Line, Scenario, Statement};

/// The prefix of a `# line N` comment, which says that the next line had the number N when the lesson was released.
const NUMBER: &str = "# line ";

/// Converts `wanted`, a line number in a lesson's current text, to the stable number by which host pages refer to that line. Lines that
/// only affect the display aren't counted. A `# line N` comment fixes the number of the next line at N. If lines were added before such a
/// comment, their numbers are capped at N − 1.
pub(crate) fn released_number(text: &str, wanted: u32) -> u32 {
    let mut number = 1;
    for (at, line) in (1..).zip(text.lines()) {
        match line.strip_prefix(NUMBER).and_then(|given| given.parse::<u32>().ok()) {
            Some(given) if at < wanted => number = given,
            Some(given) => return number.min(given - 1),
            None => number += u32::from(at < wanted && !is_annotation(line)),
        }
    }
    number
}

/// Whether a line only affects how the lesson is displayed.
fn is_annotation(line: &str) -> bool {
    scenario::is_annotation(line) || lessons::is_display_comment(line)
}

/// Updates the scenario of a stored run to the lesson's current text, provided that both have the same seed and the same actions. The
/// update is needed because only the current text has translations.
pub(crate) fn update(stored: &mut Scenario, mut lesson: Scenario) {
    if !stored.has_solution() {
        lesson.lines.truncate(lesson.solution());
    }
    // Compare the seeds so that a student's own variant of the lesson isn't updated. A variant has a different seed, and its sentences name
    // different servers.
    if stored.setup.seed == lesson.setup.seed && actions(&stored.lines).eq(actions(&lesson.lines)) {
        (stored.title, stored.lines) = (lesson.title, lesson.lines);
    }
}

/// The statements that decide how the cluster runs.
fn actions(lines: &[Line]) -> impl Iterator<Item = &Statement> {
    use Statement::{At, Do, Elect, End, Repeat, Try, Until, Wait};
    lines.iter().map(|line| &line.statement).filter(|statement| {
        matches!(
            statement,
            Do(_) | Try(_) | Elect { .. } | Wait(_) | Until { .. } | At { .. } | Repeat(_) | End
        )
    })
}

#[cfg(test)]
mod releases;

#[cfg(test)]
mod tests {
    use super::releases::moments;
    use super::*;

    #[test]
    fn added_lines_share_a_number_and_removed_ones_leave_a_gap() {
        let text = "say A\nsay B\nwait 1ms\n# line 2\nshow logs\nsay C\nsay D\n# line 6\nsay E";
        assert_eq!([1, 2, 3, 5, 6, 7, 9].map(|line| released_number(text, line)), [1, 1, 1, 2, 2, 3, 6]);
    }

    #[test]
    fn a_focus_comment_moves_no_line() {
        let text = "say A\n# focus S1: Slow\n  # focus entry 2\nwait 1ms\n# Another comment\nsay B";
        assert_eq!([4, 6].map(|line| released_number(text, line)), [2, 4]);
    }

    #[test]
    fn a_step_that_is_split_without_the_comment_moves_a_line() {
        let then = moments("say A\nwait 1ms\nsay C");
        assert_eq!(then, [0, 0, 1_000]);
        assert_eq!(moments("say A\nsay B\n# line 2\nwait 1ms\nsay C"), then);
        assert_ne!(moments("say A\nsay B\nwait 1ms\nsay C")[..3], then);
    }

    #[test]
    fn a_stored_run_gets_new_words_but_never_other_actions_or_the_solution() {
        let parse = |text: &str| Scenario::parse(text).expect(text);
        let task = "say New\nsay Added\nelect S1\ngoal no leader";
        let lesson = format!("{task}\nsolution\ncrash S1");
        for (text, is_updated) in
            [("say Old\nelect S1", true), ("say Old\nelect S2", false), ("seed 77\nsay Old\nelect S1", false)]
        {
            let mut stored = parse(text);
            update(&mut stored, parse(&lesson));
            assert_eq!(stored.lines, parse(if is_updated { task } else { text }).lines);
        }
    }
}
