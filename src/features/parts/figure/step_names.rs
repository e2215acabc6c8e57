//! What the steps of a figure are called.

use scenario::Scenario;

/// Letters, as in a paper, unless the captions use those for something else.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub(super) enum StepNames {
    #[default]
    Letters,
    Numbers,
}

impl StepNames {
    /// Numbers if a sentence of the scenario cites a letter, as in *This is Figure 8 (b)*.
    pub(super) fn for_scenario(scenario: &Scenario) -> StepNames {
        let cites_letter = |text: &str| ('a'..='f').any(|letter| text.contains(&format!(" ({letter})")));
        let mut sentences = scenario.statements().filter_map(|statement| statement.prose());
        if sentences.any(|text| cites_letter(text.as_str())) {
            StepNames::Numbers
        } else {
            StepNames::Letters
        }
    }

    /// The name of the step with this index.
    pub(super) fn of(self, index: usize) -> String {
        match self {
            StepNames::Letters => letter(index),
            StepNames::Numbers => (index + 1).to_string(),
        }
    }
}

/// *a* to *z*, then *aa*.
pub(super) fn letter(index: usize) -> String {
    let mut name = (index / 26).checked_sub(1).map(letter).unwrap_or_default();
    name.push(char::from(b'a' + (index % 26) as u8));
    name
}
