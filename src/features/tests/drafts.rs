//! Nothing that a visitor has typed is lost to a reload, a link, a button or another tab.

use std::cell::Cell;
use std::collections::BTreeMap;

use planner::FormField;
use player::SessionSource;
use raft::{Dice, Flaw};

use super::*;
use crate::drafts::{Drafts, Editor, Home, Risk};
use crate::features::shared::classes::Extent;
use crate::layout::{Drawings, layout};

/// A browser's storage, and the playground that has it.
#[derive(Default)]
struct Browser {
    stored: Cell<BTreeMap<String, String>>,
    is_full: Cell<bool>,
}

impl Browser {
    fn stored(&self) -> BTreeMap<String, String> {
        let stored = self.stored.take();
        self.stored.set(stored.clone());
        stored
    }

    fn open_in(&self, home: Home, query: &str) -> Page {
        let (mut options, notices) = Options::parse(query);
        options.drafts = Drafts::new(home, self.stored());
        Page::new(&options, 1, notices)
    }

    fn open(&self, query: &str) -> Page {
        self.open_in(Home::default(), query)
    }

    fn reload(&self, page: &Page, query: &str) -> Page {
        let mut reloaded = self.open_in(Home { is_return: true, ..Home::default() }, query);
        self.act(
            &mut reloaded,
            sessions::Command::OpenText(SessionSource::Reload, Ok(page.own_session().unwrap())),
        );
        reloaded
    }

    fn act(&self, page: &mut Page, command: impl Into<Command>) {
        if update(page, command).contains(&SideEffect::SaveDrafts) {
            self.save(&mut page.screen.drafts);
        }
    }

    fn save(&self, drafts: &mut Drafts) {
        drafts.save(&|key| self.stored().remove(key), &|key, text| {
            let mut stored = self.stored();
            stored.remove(key);
            stored.extend(text.map(|text| (key.to_owned(), text.to_owned())));
            if !self.is_full.get() {
                self.stored.set(stored);
            }
            !self.is_full.get()
        });
    }
}

fn shows(page: &Page, words: &str) -> bool {
    let on = Callback::noop();
    texts(layout(page, &Drawings::new(page, Extent::Whole, &on), &on)).iter().any(|text| text.contains(words))
}

/// An editor, with the ways to reach it.
struct Case {
    page: &'static str,
    /// A link that opens the editor with other content.
    link: &'static str,
    enter: Option<Command>,
    type_in: fn(&str) -> Command,
    restore: Command,
}

fn cases() -> [Case; 4] {
    [
        Case {
            page: "at=tools/scenario/",
            link: "scenario=election-first&panels=all",
            enter: Some(scenarios::Command::Show(ScenarioTab::Text).into()),
            type_in: |text| scenarios::Command::Type(text.to_owned()).into(),
            restore: scenarios::Command::BringBack.into(),
        },
        Case {
            page: "at=playground/",
            link: "",
            enter: Some(catch::Command::Open(Flaw::VoteTwice).into()),
            type_in: |text| catch::Command::Type(text.to_owned()).into(),
            restore: catch::Command::Restore.into(),
        },
        Case {
            page: "at=exam/",
            link: "logs=1,1,2",
            enter: None,
            type_in: |text| exam::Command::Type(text.to_owned()).into(),
            restore: exam::Command::Restore.into(),
        },
        Case {
            page: "at=cluster/plan/",
            link: "plan=product:k3s",
            enter: None,
            type_in: |text| plan::Command::Enter(FormField::Ping, text.to_owned()).into(),
            restore: plan::Command::Restore.into(),
        },
    ]
}

fn entered(browser: &Browser, mut page: Page, case: &Case) -> Page {
    if let Some(command) = case.enter.clone() {
        browser.act(&mut page, command);
    }
    page
}

#[test]
fn a_draft_with_mistakes_survives_a_reload_another_page_and_a_restart() {
    for case in cases() {
        let browser = Browser::default();
        let mut page = entered(&browser, browser.open(case.page), &case);
        browser.act(&mut page, (case.type_in)("zorblat ;:%"));
        assert!(
            shows(&entered(&browser, browser.reload(&page, case.page), &case), "zorblat ;:%"),
            "{}",
            case.page
        );
        browser.act(&mut page, lesson::Command::Open("log-figure-7"));
        assert!(shows(&entered(&browser, browser.open(case.page), &case), "zorblat ;:%"), "{}", case.page);
    }
}

#[test]
fn a_link_shows_its_own_content_and_never_overwrites_a_draft() {
    for case in cases().into_iter().filter(|case| !case.link.is_empty()) {
        let browser = Browser::default();
        browser.act(&mut entered(&browser, browser.open(case.page), &case), (case.type_in)("zorblat"));
        let before = browser.stored();
        let mut linked = entered(&browser, browser.open(case.link), &case);
        assert!(!shows(&linked, "zorblat") && shows(&linked, "Restore"), "{}", case.link);
        assert_eq!(browser.stored(), before, "{}", case.link);

        browser.act(&mut linked, (case.type_in)("quux"));
        let mut reloaded = entered(&browser, browser.reload(&linked, case.link), &case);
        assert!(shows(&reloaded, "quux"), "{}", case.link);
        browser.act(&mut reloaded, case.restore.clone());
        assert!(shows(&reloaded, "zorblat"), "{}", case.link);
    }
}

#[test]
fn each_embedded_playground_has_its_own_drafts() {
    for case in cases() {
        let browser = Browser::default();
        let open = |embed: Option<&str>| {
            let home = Home { embed: embed.map(str::to_owned), is_return: true, is_forgotten: false };
            entered(&browser, browser.open_in(home, case.page), &case)
        };
        browser.act(&mut open(Some("/week-1 0")), (case.type_in)("zorblat"));
        let shown = [Some("/week-1 0"), Some("/week-1 1"), None].map(|embed| shows(&open(embed), "zorblat"));
        assert_eq!(shown, [true, false, false], "{}", case.page);
    }
}

#[test]
fn an_editor_says_when_the_storage_is_full_until_it_has_room_again() {
    for case in cases() {
        let browser = Browser::default();
        let mut page = entered(&browser, browser.open(case.page), &case);
        for is_full in [true, false] {
            browser.is_full.set(is_full);
            browser.act(&mut page, (case.type_in)(&format!("zorblat {is_full}")));
            assert_eq!(shows(&page, "Your work isn't saved"), is_full, "{}", case.page);
        }
    }
}

#[test]
fn the_text_that_a_button_has_replaced_can_be_restored() {
    let [scenario, test, logs, plan] = cases();
    let replacing: [(&Case, Vec<Command>); 6] = [
        (&scenario, vec![scenarios::Command::Revert.into()]),
        (&scenario, vec![console::Command::WhatIDid.into()]),
        (&test, vec![server::Command::CrashOne(S2).into(), catch::Command::TakeActions.into()]),
        (&logs, vec![exam::Command::Open("1,1,2".to_owned()).into()]),
        (&logs, vec![exam::Command::Tap(0, 0).into()]),
        (&plan, vec![plan::Command::Enter(FormField::Product, "Consul".to_owned()).into()]),
    ];
    for (case, commands) in replacing {
        let browser = Browser::default();
        let mut page = entered(&browser, browser.open(case.page), case);
        let typed = if case.page == plan.page {
            plan::Command::Enter(FormField::Flags, "zorblat".to_owned()).into()
        } else {
            (case.type_in)("zorblat")
        };
        browser.act(&mut page, typed);
        commands.iter().for_each(|command| browser.act(&mut page, command.clone()));
        assert!(!shows(&page, "zorblat"), "{commands:?}");
        browser.act(&mut page, case.restore.clone());
        assert!(shows(&page, "zorblat"), "{commands:?}");
    }
}

#[test]
fn a_plan_that_an_older_version_has_stored_opens_until_there_is_a_draft() {
    let browser = Browser::default();
    let open = || {
        let mut page = browser.open("");
        page.restore_preferences("plan members:north,north,south");
        browser.act(&mut page, look::Command::Show(Scene::Plan));
        page
    };
    let mut page = open();
    assert!(shows(&page, "Without north"));
    browser.act(&mut page, plan::Command::Enter(FormField::Members, "up, up, down".to_owned()));
    let mut page = open();
    assert!(shows(&page, "Without up"));
    browser.act(&mut page, plan::Command::Restore);
    assert!(shows(&page, "Without north"));
}

#[test]
fn a_scenario_that_was_run_keeps_its_comments_after_a_reload_and_its_description_in_a_link() {
    let text = "title Mine\n# About a quiet cluster.\nservers 3\n\n# A remark\nelect S1\nsay Done.\n";
    let browser = Browser::default();
    let mut page = browser.open("at=tools/scenario/");
    browser.act(&mut page, scenarios::Command::Type(text.to_owned()));
    browser.act(&mut page, scenarios::Command::Run);
    let mut reloaded = browser.reload(&page, "");
    assert_eq!(reloaded.player.reading().text().map(|text| &**text), Some(text));
    browser.act(&mut reloaded, look::Command::Play);
    assert_eq!(&*reloaded.state::<scenarios::State>().text(&reloaded.player), text);

    let mut recipient = visit("");
    update(&mut recipient, sessions::Command::OpenText(SessionSource::Link, Ok(page.session().unwrap())));
    assert_eq!(recipient.player.reading().about(), "About a quiet cluster.");
}

#[test]
fn answers_survive_a_reload_but_stay_out_of_links() {
    for lesson in ["log-figure-8", "election-one-vote", "log-you-late", "basics-1-crash"] {
        let browser = Browser::default();
        let mut page = browser.open(&format!("scenario={lesson}"));
        let mut dice = Dice::new(1);
        for _ in 0..12 {
            let choices = page.player.open_question().map_or(0, |question| question.choices.len() as u64);
            let command = match choices {
                0 => page.next_without_answer(),
                _ => lesson::Command::Answer(scenario::QuizAnswer::Choice(dice.below(choices) as u8)),
            };
            update(&mut page, command);
            while page.player.is_moving() {
                update(&mut page, time::Command::Pass(250_000));
            }
            let reloaded = browser.reload(&page, "");
            assert_eq!(reloaded.player.lines_of_answers(), page.player.lines_of_answers(), "{lesson}");
            assert!(!page.session().unwrap().contains("\nanswer "), "{lesson}");
        }
        assert!(!page.player.lines_of_answers().is_empty(), "{lesson}");
    }
}

/// Two tabs type, follow links and press buttons at random. Each tab's latest text must be among the two stored texts.
#[test]
fn two_tabs_do_not_overwrite_each_others_latest_text() {
    const EDITOR: Editor = Editor::Scenario;
    for seed in 0..200 {
        let browser = Browser::default();
        let mut dice = Dice::new(seed);
        let mut tabs = [Drafts::default(), Drafts::default()];
        let mut latest = [None, None];
        for step in 0..12 {
            let index = dice.below(2) as usize;
            let text = format!("text {step}");
            tabs[index].write(EDITOR, &text);
            browser.is_full.set(dice.below(5) == 0);
            browser.save(&mut tabs[index]);
            assert_eq!(tabs[index].risk(), browser.is_full.get().then_some(Risk::NotSaved));
            if !browser.is_full.get() {
                latest[index] = Some(text);
            }
            let stored = browser.stored();
            assert!(
                latest.iter().flatten().all(|text| stored.values().any(|kept| kept == text)),
                "{seed}: {stored:?}"
            );
        }
    }
}
