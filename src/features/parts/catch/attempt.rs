//! Runs the test scenario that the visitor wrote for the open level, once on correct servers and once on servers with the level's bug.

use catch::{Attempt, Catch, Level, MOST_EVENTS, Verdict, attempt};
use experiment::Destination;
use player::TestRecord;
use raft::Flaw;
use scenario::{Line, Scenario, Statement, Text};
use sim::{Action, Setting};

use super::suite::initial_tests;
use super::{Open, State};
use crate::drafts::{Drafts, Editor};
use crate::features::prelude::*;

const TRY: &str = translatable("These servers are broken. Experiment to expose the flaw, then write a test.");
const BOTH: &str = translatable("This is your test, running on both broken and correct servers.");
const BROKEN: &str = translatable("broken servers");
const CORRECT: &str = translatable("correct servers");

/// Registers translations for the texts in each level's run: its title, its sentences and its branch names. The run itself stores these
/// texts in English, because the run can be shared.
pub(super) fn translate_scenarios() {
    for line in Level::all().map(|level| level.title).chain([TRY, BOTH, BROKEN, CORRECT]) {
        language::provide_line(line, translated(line));
    }
}

/// The result of the most recent run of the visitor's test.
pub(super) struct AttemptResult {
    pub(super) verdict: Verdict,
    /// Identifies the run that plays the visitor's test scenario on correct and on broken servers. The value comes from `Player::runs`.
    pub(super) run: Option<u64>,
}

impl State {
    pub(super) fn level(&self) -> Option<Level> {
        match self.open {
            Open::Level(flaw) => Some(Level::of(flaw)),
            Open::Levels | Open::All => None,
        }
    }

    /// The key under which `TestRecord` stores the test that is open in the editor.
    pub(super) fn test_name(&self) -> &'static str {
        self.level().map_or(TestRecord::ALL, |level| level.flaw.name())
    }

    pub(super) fn editor(&self) -> Editor {
        Editor::Test(self.test_name())
    }

    /// The text in the editor: the draft, or else the test in the visitor's progress, or else the initial text.
    pub(super) fn test_text(&self, player: &Player, screen: &Screen) -> Rc<str> {
        let first = || self.level().map_or_else(|| initial_tests(player), |level| level.start()).into();
        let draft = screen.drafts.text(self.editor()).map(Rc::from);
        draft.or_else(|| player.progress.tests.text(self.test_name())).unwrap_or_else(first)
    }

    /// Changes the draft, and lets the test in the visitor's progress follow it.
    pub(super) fn edit(
        &mut self,
        player: &mut Player,
        screen: &mut Screen,
        change: impl FnOnce(&mut Drafts, Editor),
    ) {
        let editor = self.editor();
        // A test from a progress file or an older version has no draft yet, but a button mustn't lose it either.
        if let (None, Some(test)) = (screen.drafts.text(editor), player.progress.tests.text(self.test_name()))
        {
            screen.drafts.write(editor, &test);
        }
        change(&mut screen.drafts, editor);
        let text = self.test_text(player, screen);
        player.progress.tests.keep(self.test_name(), 0, &text);
        (self.last_attempt, self.checked) = (None, None);
        // All playgrounds of a site share the progress, so an embedded playground adds a test only when the visitor plays or leaves it.
        if screen.location.site.is_some() {
            screen.save_progress();
        }
    }

    pub(super) fn take_other_test(&mut self, player: &mut Player, screen: &mut Screen) {
        // The current test stays among the other versions.
        player.progress.tests.take_other(self.test_name());
        let other = player.progress.tests.text(self.test_name()).unwrap_or_default();
        self.edit(player, screen, |drafts, editor| drafts.write(editor, &other));
        screen.save_progress();
    }

    pub(super) fn show(&mut self, open: Open, screen: &mut Screen) {
        *self = State { open, is_secret: self.is_secret, ..Default::default() };
        screen.save_progress();
        screen.focus(Focus::Panel);
    }

    /// Opens a level, and starts a cluster with the level's flaw for the visitor to experiment with.
    pub(super) fn open_level(&mut self, flaw: Flaw, player: &mut Player, screen: &mut Screen) {
        self.show(Open::Level(flaw), screen);
        let level = Level::of(flaw);
        let text = format!("title {}\n{}flaw {}\nsay {TRY}\n", level.title, level.start(), flaw.name());
        player.begin_text(&text).expect("the text of a level is valid");
        player.set_playing(true);
    }

    /// Replaces the text in the editor with a scenario that replays the current run, so that the visitor can turn it into a test. The
    /// scenario leaves out the run's title and its flaws (deliberate bugs).
    pub(super) fn take_actions(&mut self, player: &mut Player, screen: &mut Screen) {
        if let Ok(mut scenario) = player.run.scenario_here() {
            (scenario.title, scenario.setup.config.flaws) = (None, Default::default());
            self.edit(player, screen, |drafts, editor| drafts.replace(editor, Some(&scenario.to_string())));
        }
    }

    /// Plays the visitor's test scenario on correct and on broken servers, and shows the two runs side by side.
    pub(super) fn play_on_both(&mut self, player: &mut Player, screen: &mut Screen) {
        let Some(level) = self.level() else { return };
        let text = self.test_text(player, screen);
        let Attempt { verdict, runs } = attempt(&level, &text);
        let stars = if let Verdict::Caught(Catch { stars, .. }) = &verdict { *stars } else { 0 };
        player.progress.tests.keep(level.flaw.name(), stars, &text);
        screen.save_progress();
        let run = runs.and_then(|[_, broken]| show_both(broken, level, text, player)).map(|()| player.runs());
        self.last_attempt = Some(AttemptResult { verdict, run });
    }

    /// Whether the *Catch the bug* panel is open, and the current run compares the visitor's latest test scenario on correct
    /// and on broken servers.
    pub(crate) fn shows_both_runs(&self, player: &Player, screen: &Screen) -> bool {
        screen.tab == Tab::Scenario
            && self.last_attempt.as_ref().is_some_and(|last_attempt| last_attempt.run == Some(player.runs()))
    }

    /// Whether to hide what is wrong with the servers, because the visitor has chosen expert mode and hasn't caught the bug yet.
    pub(super) fn keeps_secret(&self, player: &Player) -> bool {
        let is_caught = |last_attempt: &AttemptResult| matches!(last_attempt.verdict, Verdict::Caught(_));
        self.is_secret
            && self.level().is_some_and(|level| player.world().setup().flaws().has(level.flaw))
            && !self.last_attempt.as_ref().is_some_and(is_caught)
    }
}

/// Replaces the current run with a run that has two branches. One branch plays the visitor's test scenario on broken servers, and the other
/// plays it on correct servers. Both branches are played to the end of the scenario.
fn show_both(mut broken: Scenario, level: Level, text: Rc<str>, player: &mut Player) -> Option<()> {
    broken.title = Text::new(level.title);
    let caption = Text::new(BOTH)?;
    broken.lines.insert(0, Line { number: 0, statement: Statement::Say(caption) });
    let mut run = Experiment::new(broken).ok()?;
    let on_broken = run.branch().id();
    run.rename(on_broken, BROKEN).ok()?;
    finish(&mut run);
    run.go(Destination::Beginning).ok()?;
    run.act(Action::Set(Setting::Flaw(level.flaw, false))).ok()?;
    let on_correct = run.branch().id();
    run.rename(on_correct, CORRECT).ok()?;
    finish(&mut run);
    run.go(Destination::Branch(on_broken)).ok()?;

    player.begin_with_text(run, text);
    player.set_playing(false);
    player.compare_with(Some(on_correct));
    Some(())
}

/// Plays a scenario to its end.
fn finish(run: &mut Experiment) {
    if !run.director().has_ended() {
        run.run(Time::from_micros(u64::MAX), MOST_EVENTS, |now| now.director().has_ended());
    }
}

#[cfg(test)]
mod tests {
    use sim::BranchId;

    use super::*;
    use crate::features::catch::Command;
    use crate::features::scenarios;
    use crate::features::tests::{page, update};

    #[test]
    fn each_level_is_solved_by_its_sample_and_both_runs_are_shown() {
        let mut page = page("seed=1");
        update(&mut page, scenarios::Command::Show(ScenarioTab::Catch));
        for level in Level::all() {
            update(&mut page, Command::Open(level.flaw));
            assert!(
                page.player.world().setup().flaws().has(level.flaw),
                "the visitor can try the broken servers"
            );
            update(&mut page, Command::Type(level.solution.to_owned()));
            update(&mut page, Command::Play);
            let name = level.flaw.name();
            let last_attempt = page.state::<State>().last_attempt.as_ref().expect("it was played");
            assert!(matches!(last_attempt.verdict, Verdict::Caught(_)), "{name}: {}", last_attempt.verdict);
            assert!(page.state::<State>().shows_both_runs(&page.player, &page.screen), "{name}");
            let branches: Vec<BranchId> =
                page.player.run.history().branches().iter().map(sim::Branch::id).collect();
            assert!(!page.player.run.failures().is_empty(), "{name}: the broken servers fail the test");
            page.player.run.switch_to(branches[1]).expect("there are two branches");
            page.player.run.go(Destination::End).expect("it exists");
            assert_eq!(page.player.run.failures(), [], "{name}: correct Raft passes it");
        }
        assert!(Level::all().all(|level| page.player.progress.tests.stars(level.flaw.name()) == 3));
        update(&mut page, Command::OpenAll);
        update(&mut page, Command::Check);
        while page.state::<State>().is_checking() {
            page.state_mut::<State>().continue_check();
        }
        let checked = page.state::<State>().checked.as_ref().expect("it was checked");
        assert!(checked.found.iter().all(|(_, by)| by.is_some()), "together, they catch all flaws");
    }

    #[test]
    fn what_the_visitor_did_becomes_a_test_without_the_flaw() {
        let mut page = page("seed=1");
        update(&mut page, Command::Open(Flaw::VoteTwice));
        page.act(sim::Action::Server(ServerId::new(2), sim::ServerAction::Crash));
        update(&mut page, Command::TakeActions);
        let text = page.state::<State>().test_text(&page.player, &page.screen);
        assert!(text.contains("crash") && !text.contains("flaw"), "{text}");
    }
}
