//! The length of a solution, and its stars.

/// The cost of a solution, which decides its score.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Effort {
    /// The number of lines, without those that only describe: see [`Effort::FREE`].
    pub steps: u32,
    /// How many of them are faults: see [`Effort::FAULTS`].
    pub faults: u32,
}

impl Effort {
    /// The lines that don't count.
    pub const FREE: [&str; 7] = ["title", "servers", "seed", "start", "say", "end", "solution"];
    /// The lines that count twice.
    pub const FAULTS: [&str; 13] = [
        "crash",
        "pause",
        "wipe",
        "cut",
        "partition",
        "loss",
        "duplication",
        "reordering",
        "drop",
        "hold",
        "delay",
        "duplicate",
        "intercept",
    ];

    /// The effort of a valid scenario.
    #[must_use]
    pub fn of(text: &str) -> Effort {
        let mut effort = Effort::default();
        for line in text.lines() {
            let mut words = line.split_whitespace().skip_while(|word| *word == "try");
            let Some(verb) = words.next().filter(|verb| !verb.starts_with('#')) else { continue };
            effort.steps += u32::from(!Effort::FREE.contains(&verb));
            effort.faults += u32::from(Effort::FAULTS.contains(&verb) && words.next() != Some("off"));
        }
        effort
    }

    /// The points: one for each step, and one more for each fault. Fewer are better.
    #[must_use]
    pub fn points(self) -> u32 {
        self.steps + self.faults
    }

    /// The stars for a solution: 3 if there is no shorter one, 2 for up to three points more, and otherwise 1.
    #[must_use]
    pub fn stars(self, shortest: Effort) -> u8 {
        match self.points().saturating_sub(shortest.points()) {
            0 => 3,
            1..=3 => 2,
            _ => 1,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_line_that_does_or_checks_something_is_a_step_and_faults_count_twice() {
        let text = "title A\nservers 3\n\n# a comment\noption no-op on\nelect S1 # S1 leads\nsay Now\ntry crash S2 S3\n\
                    intercept drop to S1\nintercept off\nrepeat 2\nwait 1s\nend\nexpect S1 leads";
        let effort = Effort::of(text);
        assert_eq!(effort, Effort { steps: 8, faults: 2 });
        assert_eq!(effort.points(), 10);
    }

    #[test]
    fn a_shorter_solution_gets_more_stars() {
        let effort = |steps| Effort { steps, faults: 1 };
        let stars = [4, 5, 6, 8, 9].map(|steps| effort(steps).stars(effort(5)));
        assert_eq!(stars, [3, 3, 2, 2, 1]);
    }
}
