//! The labels of a figure's steps: letters or numbers.

use scenario::Scenario;

/// How the steps of a figure are labeled. The default is letters, like the parts of a figure in a paper. Numbers are used if the captions
/// already use letters for something else.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub(super) enum StepNames {
    #[default]
    Letters,
    Numbers,
}

impl StepNames {
    /// Chooses numbers if the scenario's text cites a letter, as in *This is Figure 8 (b)*, and letters otherwise.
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

/// The letter label for an index: *a* to *z*, then *aa*, *ab* and so on.
pub(super) fn letter(index: usize) -> String {
    let mut name = (index / 26).checked_sub(1).map(letter).unwrap_or_default();
    name.push(char::from(b'a' + (index % 26) as u8));
    name
}
