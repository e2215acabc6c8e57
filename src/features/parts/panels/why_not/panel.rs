//! Draws the *Why not?* panel: two menus that form a question, and the answer at the current moment.

use scenario::{Question, Sentence};

use super::State;
use super::question::{question, questions_about_same_subject, subject, subjects};
use crate::features::prelude::*;
use crate::features::shared::draw::menu;
use crate::features::why_not;
use crate::ui;

fn answer(cx: &FeatureContext<State>) -> Vec<Sentence> {
    scenario::why_not_after(cx.player.world(), cx.player.run.judges(), question(cx.player))
}

pub(super) fn why_not(cx: &FeatureContext<State>, on: &Callback<Command>) -> Html {
    use why_not::Command::{Ask, AskOfChoice};
    let question = question(cx.player);
    let is_asked = cx.player.inspection.asked.is_some();
    let subjects = subjects(cx.player.world());
    let chosen = subjects.iter().copied().find(|known| subject(*known) == subject(question));
    let who = subjects.into_iter().map(|known| (text::endpoint(subject(known)), Ask(known).into()));
    let what = questions_about_same_subject(cx.player.world(), question)
        .into_iter()
        .map(|known| (predicate(known), Ask(known).into()));
    html! {
        <div role="group" class="why-not" aria-label={question.to_string()}>
            <div class="heading filters">
                <h2>{ translated("Why") }</h2>
                { menu("who", translatable("Server or client"), who.collect(), Ask(chosen.unwrap_or(question)), on) }
                { menu("what", translatable("Question"), what.collect(), Ask(question), on) }
                <span class="grow" />
                if is_asked {
                    { button(AskOfChoice, None, on) }
                }
            </div>
            <ol class="answer">
                for sentence in answer(cx) {
                    <li>
                        <strong>{ tr!("{}.", sentence.headline) }</strong>
                        if !sentence.detail.is_empty() {
                            <p>{ &sentence.detail }</p>
                        }
                        { ui::source(sentence.source) }
                    </li>
                }
            </ol>
            if !is_asked {
                <p class="note">
                    { translated("Select a server, a log entry or a client's message to ask a question about it.") }
                </p>
            }
        </div>
    }
}

fn predicate(question: Question) -> String {
    match question {
        Question::Leads(_) => tr!("is not the leader"),
        Question::Stands(_) => tr!("does not start an election"),
        Question::Commits(_, index) => tr!("has not marked entry {index} as committed"),
        Question::Answers(_) => tr!("has no answer"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::features::shared::options::Options;
    use crate::features::{Page, time};

    #[test]
    fn the_answer_follows_the_current_state() {
        let mut page = Page::new(&Options { servers: 3, ..Options::default() }, 1, Vec::new());
        let s1 = ServerId::new(1);
        page.update(Command::WhyNot(why_not::Command::Ask(Question::Leads(s1))), &mut Vec::new());
        let first = answer(&page.view_context().for_feature());
        assert!(!first.is_empty());
        let crash = sim::Action::Server(s1, sim::ServerAction::Crash);
        page.act(crash);
        assert!(
            answer(&page.view_context().for_feature())[0].headline.contains("crashed"),
            "{:?}",
            answer(&page.view_context().for_feature())
        );
        page.update(Command::Time(time::Command::PreviousEvent), &mut Vec::new());
        assert_eq!(
            answer(&page.view_context().for_feature()),
            first,
            "back at the same moment the answer is the same"
        );
    }

    #[test]
    fn an_entry_stays_committed_when_all_servers_have_crashed() {
        let mut page = Page::new(&Options::default(), 1, Vec::new());
        page.welcome();
        let (s1, index) = (ServerId::new(1), raft::LogIndex(1));
        page.update(Command::WhyNot(why_not::Command::Ask(Question::Commits(s1, index))), &mut Vec::new());
        for server in raft::ServerSet::first(5).iter() {
            assert!(
                answer(&page.view_context().for_feature())[0].headline.starts_with("Entry 1 is committed, "),
                "{:?}",
                answer(&page.view_context().for_feature())
            );
            let crash = sim::Action::Server(server, sim::ServerAction::Crash);
            page.act(crash);
        }
        let answer = answer(&page.view_context().for_feature());
        assert_eq!(answer.len(), 1);
        assert_eq!(answer[0].headline, "Entry 1 is committed, but every server that knew it has crashed");
    }
}
