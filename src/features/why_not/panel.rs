//! The Why not? panel: a question from two menus, with an answer for the current moment.

use scenario::{Question, Sentence};

use super::State;
use super::question::{alike, subjects};
use crate::features::prelude::*;
use crate::features::why_not;
use crate::ui;
use crate::ui::Select;

/// The answer to the question.
fn answer(room: &Room<State>) -> Vec<Sentence> {
    scenario::why_not_after(room.world(), room.run.judges(), room.own.question(room))
}

/// The panel.
pub(crate) fn why_not(room: &Room<State>, on: &Callback<Command>) -> Html {
    let (question, is_asked) = (room.own.question(room), room.own.asked.is_some());
    let (subjects, alike) = (subjects(room.world()), alike(room.world(), question));
    let who = subjects.iter().position(|known| subject(*known) == subject(question));
    let what = alike.iter().position(|known| *known == question);
    let ask = |questions: Vec<Question>| {
        on.reform(move |place: usize| {
            let question = questions.get(place).copied();
            Command::WhyNot(question.map_or(why_not::Command::AskOfChoice, why_not::Command::Ask))
        })
    };
    html! {
        <div role="group" class="why-not" aria-label={question.to_string()}>
            <div class="heading filters">
                <h2>{ "Why" }</h2>
                <Select id="who" label="Server or client" names={subjects.iter().map(|known| subject(*known)).collect::<Vec<_>>()}
                    chosen={who.unwrap_or(0)} on={ask(subjects)} />
                <Select id="what" label="Question" names={alike.iter().map(|known| predicate(*known)).collect::<Vec<_>>()}
                    chosen={what.unwrap_or(0)} on={ask(alike)} />
                <span class="grow" />
                if is_asked {
                    { button(why_not::Command::AskOfChoice, None, on) }
                }
            </div>
            <ol class="answer">
                for sentence in answer(room) {
                    <li>
                        <strong>{ &sentence.headline }{ "." }</strong>
                        if !sentence.detail.is_empty() {
                            <p>{ &sentence.detail }</p>
                        }
                        { ui::source(sentence.source) }
                    </li>
                }
            </ol>
            if !is_asked {
                <p class="note">
                    { "The question follows your selection: a server, an entry in the logs, or a client's \
                       message." }
                </p>
            }
        </div>
    }
}

fn subject(question: Question) -> String {
    match question {
        Question::Leads(server) | Question::Stands(server) | Question::Commits(server, _) => {
            server.to_string()
        }
        Question::Answers(client) => scenario::client_name(client),
    }
}

fn predicate(question: Question) -> String {
    match question {
        Question::Leads(_) => "is not the leader".to_owned(),
        Question::Stands(_) => "does not start an election".to_owned(),
        Question::Commits(_, index) => format!("has not committed entry {index}"),
        Question::Answers(_) => "has no answer".to_owned(),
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
        let first = answer(&page.hall().enter());
        assert!(!first.is_empty());
        let crash = sim::Action::Server(s1, sim::ServerAction::Crash);
        page.act(crash);
        assert!(
            answer(&page.hall().enter())[0].headline.contains("crashed"),
            "{:?}",
            answer(&page.hall().enter())
        );
        page.update(Command::Time(time::Command::PreviousEvent), &mut Vec::new());
        assert_eq!(answer(&page.hall().enter()), first, "back at the same moment the answer is the same");
    }

    #[test]
    fn an_entry_stays_committed_when_all_servers_have_crashed() {
        let mut page = Page::new(&Options::default(), 1, Vec::new());
        page.welcome();
        let (s1, index) = (ServerId::new(1), raft::LogIndex(1));
        page.update(Command::WhyNot(why_not::Command::Ask(Question::Commits(s1, index))), &mut Vec::new());
        for server in raft::ServerSet::first(5).iter() {
            assert!(
                answer(&page.hall().enter())[0].headline.starts_with("Entry 1 is committed, "),
                "{:?}",
                answer(&page.hall().enter())
            );
            let crash = sim::Action::Server(server, sim::ServerAction::Crash);
            page.act(crash);
        }
        let answer = answer(&page.hall().enter());
        assert_eq!(answer.len(), 1);
        assert_eq!(answer[0].headline, "Entry 1 is committed, but every server that knew it has crashed");
    }
}
