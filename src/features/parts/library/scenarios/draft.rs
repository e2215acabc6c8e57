//! The editable text in the Scenario panel. It is the visitor's draft, unless another scenario covers that draft.

use scenario::{Scenario, ScenarioError};

use super::State;
use crate::drafts::Editor;
use crate::features::prelude::*;
use crate::features::shared::allowed::locked_content;

pub(super) const EDITOR: Editor = Editor::Scenario;

/// The text to start with when no scenario is open.
const INITIAL_TEXT: &str = "\
title My scenario
servers 5
start

say Five servers have just started. Which one becomes the leader?
until a leader
say One of them is the leader. Now it crashes.
crash leader
until a leader within 2s
expect one leader
say The others elect a new leader.
";

/// The title and the sentences of `INITIAL_TEXT`. The visitor sees them while that scenario plays, and they are listed here so that they
/// get translated.
const INITIAL_LINES: [&str; 4] = translatable([
    "My scenario",
    "Five servers have just started. Which one becomes the leader?",
    "One of them is the leader. Now it crashes.",
    "The others elect a new leader.",
]);

/// A longer text is checked only when the visitor stops typing, because the browser already takes long to lay it out.
const MAX_BYTES_CHECKED_AT_ONCE: usize = 20_000;

/// Errors are announced to screen readers after the visitor has stopped typing for this long.
const ANNOUNCE_DELAY_US: u64 = 1_000_000;

impl State {
    /// The errors in the text.
    pub fn errors(&self) -> &[ScenarioError] {
        &self.errors
    }

    /// If the panel's text has changed since the previous check, checks its `# focus` comments and updates `warnings`. To do so, this runs
    /// the scenario in the text.
    pub(super) fn check_focus(&mut self, player: &Player) {
        let text = self.text(player);
        if self.checked.as_ref() != Some(&text) {
            self.warnings = experiment::focus_warnings(&text);
            self.checked = Some(text);
        }
    }

    /// Announces the errors to screen readers once the visitor has stopped typing.
    pub(super) fn announce_errors(&mut self, elapsed_us: u64) {
        self.typed_us = self.typed_us.map(|passed_us| passed_us + elapsed_us);
        if self.typed_us.take_if(|passed_us| ANNOUNCE_DELAY_US <= *passed_us).is_some() {
            self.check_errors();
            self.announcement = match &self.errors[..] {
                [] => self.warnings.first().map(ToString::to_string).unwrap_or_default(),
                [error] => error.to_string(),
                [first, ..] => tr!("{} errors, the first in {first}", self.errors.len()),
            };
        }
    }

    /// Chooses the text for a new run: the draft, unless the run is of a scenario that the draft has nothing to do with.
    pub(super) fn follow_run(&mut self, player: &mut Player, screen: &mut Screen) {
        if self.run.replace(player.runs()) == Some(player.runs()) {
            return;
        }
        let drafts = &mut screen.drafts;
        let was_shown = self.edited.is_some() && drafts.text(EDITOR).is_some();
        drafts.open(EDITOR, &statements_of(player.run.scenario()));
        // A session has the scenario without most comments, so after a reload, the draft is the better source of the same run.
        if drafts.latest(EDITOR).is_some_and(|draft| player.adopt_source(draft)) {
            drafts.uncover(EDITOR);
        } else if was_shown && drafts.text(EDITOR).is_none() {
            player.inform(translated(
                "Your text was saved. To get it back, choose Restore in the Scenario tool",
            ));
        }
        self.show_draft(player, screen);
    }

    /// The text in the panel.
    pub(in crate::features) fn text(&self, player: &Player) -> Rc<str> {
        self.edited.clone().unwrap_or_else(|| original_text(player))
    }

    fn show_draft(&mut self, player: &Player, screen: &Screen) {
        self.take_draft(player, screen);
        self.check_errors();
    }

    fn take_draft(&mut self, player: &Player, screen: &Screen) {
        self.edited =
            screen.drafts.text(EDITOR).filter(|text| **text != *original_text(player)).map(Rc::from);
    }

    fn check_errors(&mut self) {
        let errors = self.edited.as_deref().and_then(|text| Scenario::parse(text).err());
        self.errors = errors.map(|errors| errors.0).unwrap_or_default();
    }

    pub(super) fn type_text(&mut self, text: &str, player: &Player, screen: &mut Screen) {
        screen.drafts.write(EDITOR, text);
        self.take_draft(player, screen);
        if text.len() <= MAX_BYTES_CHECKED_AT_ONCE {
            self.check_errors();
        }
        self.typed_us = Some(0);
    }

    pub(super) fn revert_text(&mut self, player: &Player, screen: &mut Screen) {
        // The original of the visitor's own scenario is their work, too.
        screen.drafts.replace(EDITOR, player.reading().own_text());
        self.show_draft(player, screen);
    }

    pub(super) fn bring_back_text(&mut self, player: &Player, screen: &mut Screen) {
        screen.drafts.restore(EDITOR);
        self.show_draft(player, screen);
        screen.tool_view.scenario_tab = ScenarioTab::Text;
    }

    fn show_text(&mut self, screen: &mut Screen) {
        screen.tool_view.scenario_tab = ScenarioTab::Text;
        screen.choose_tab(Tab::Scenario);
    }

    /// Puts a text into the panel and shows it. The open scenario stays as it is.
    pub(super) fn write(&mut self, text: &str, player: &Player, screen: &mut Screen) {
        screen.drafts.replace(EDITOR, Some(text));
        self.show_draft(player, screen);
        self.show_text(screen);
    }

    pub(super) fn run_text(&mut self, player: &mut Player, screen: &mut Screen) {
        let text = self.text(player);
        if self.edited.is_some()
            && let Some(right) = screen.allowed.missing_for_text(&text, player)
        {
            return player.notify(tr!("Can't run this text: {}", locked_content(right)));
        }
        for line in INITIAL_LINES {
            language::provide_line(line, translated(line));
        }
        match player.begin_text(&text) {
            Ok(()) if player.sentence().is_none() && player.has_next_step() => player.next_step(),
            Ok(()) => {}
            Err(errors) => {
                if let Some(first) = errors.0.first() {
                    player.notify(tr!("The text has an error in {first}"));
                }
                self.check_errors();
                self.go_to_error(0, player, screen);
            }
        }
    }

    pub(super) fn go_to_line(&mut self, line: u32, player: &Player, screen: &mut Screen) {
        let text = self.text(player);
        let start = utf16_offset(&text, line, 1);
        let length = text.split('\n').nth(line.saturating_sub(1) as usize).map_or(0, utf16_len);
        self.put_caret(line, start, start + length, screen);
    }

    pub(super) fn go_to_error(&mut self, index: usize, player: &Player, screen: &mut Screen) {
        if let Some(error) = self.errors().get(index) {
            let at = utf16_offset(&self.text(player), error.line, error.column);
            self.put_caret(error.line, at, at, screen);
        }
    }

    fn put_caret(&mut self, line: u32, from: u32, until: u32, screen: &mut Screen) {
        self.show_text(screen);
        screen.focus(Focus::Text { line, from, until });
    }
}

/// The text without the visitor's edits: the text of the open scenario, or `INITIAL_TEXT` if none is open.
fn original_text(player: &Player) -> Rc<str> {
    player.reading().text().map_or_else(|| INITIAL_TEXT.into(), Rc::clone)
}

/// What identifies a scenario across a reload, another seed and *Show me how*. It is empty in free play.
fn statements_of(scenario: &Scenario) -> String {
    scenario.lines[..scenario.solution()].iter().map(|line| format!("{}\n", line.statement)).collect()
}

/// The length of a text in UTF-16 code units, which browsers use for positions.
fn utf16_len(text: &str) -> u32 {
    text.encode_utf16().count() as u32
}

/// The offset in `text`, in UTF-16 code units, of the character at `line` and `column`. Lines and columns start at 1.
fn utf16_offset(text: &str, line: u32, column: u32) -> u32 {
    let mut lines = text.split('\n');
    let above: u32 =
        lines.by_ref().take(line.saturating_sub(1) as usize).map(|line| utf16_len(line) + 1).sum();
    let chars = lines.next().unwrap_or_default().chars().take(column.saturating_sub(1) as usize);
    (above + utf16_len(&chars.collect::<String>())).min(utf16_len(text))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn positions_in_the_text_are_counted_like_in_a_browser() {
        let check = |text, line, column, expected| assert_eq!(utf16_offset(text, line, column), expected);
        check("one\ntwo", 1, 1, 0);
        check("one\ntwo", 2, 1, 4);
        check("one\ntwo", 2, 4, 7);
        check("ö𝄞\n§x", 1, 3, 3);
        check("ö𝄞\n§x", 2, 2, 5);
        check("", 5, 5, 0);
    }

    #[test]
    fn the_first_text_is_a_valid_scenario() {
        let scenario = Scenario::parse(INITIAL_TEXT).expect("it can be read");
        let outcome = experiment::run(&scenario, &mut |_, _| {}).expect("it can work");
        assert_eq!(outcome.failures, []);
        assert!(INITIAL_LINES.iter().all(|line| INITIAL_TEXT.contains(&format!(" {line}\n"))));
    }
}
