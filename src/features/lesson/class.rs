//! Presenting a lesson to a class. One button of a presentation remote advances through the lesson, and the class can vote on questions.

use player::Quiz;

use super::{State, Votes, question};
use crate::features::lesson;
use crate::features::prelude::*;
use crate::features::shared::draw::field;

/// The notice that appears when the presenter first presses *Next* at a question.
const ASK_CLASS: &str = translatable("What do you think? Press again to see the answer");

impl State {
    /// Handles *Next* while presenting. At a question, the first press asks the class, and the second press shows the answer. After the
    /// last step, a press opens the next lesson.
    pub(super) fn next_for_class(&mut self, player: &mut Player, screen: &mut Screen) {
        if !std::mem::replace(&mut screen.has_tried_full_screen, true) {
            // Browsers only allow full screen after a user gesture, so request it on the first press.
            screen.effects.push(SideEffect::FullScreen(true));
        }
        if waits_for_class(player) {
            self.is_asked = !self.is_asked;
            if self.is_asked {
                player.inform(translated(ASK_CLASS))
            } else {
                screen.then(lesson::Command::ShowMe)
            }
        } else if player.has_next_step() || player.replay_offer().is_some() {
            player.next_step();
        } else {
            self.gone_on += 1;
            let next = player.current_lesson().and_then(lessons::Lesson::next);
            let open = next.map(|lesson| Command::Lesson(lesson::Command::Open(lesson.name)));
            // A host page can lock the control that opens lessons. In that case, leave it to the host page to open the next lesson.
            if let Some(open) = open.filter(|open| screen.allowed.missing(open.control()).is_none()) {
                screen.then(open);
            }
        }
    }

    pub(super) fn take_votes(&mut self, typed: String, player: &Player) {
        if let Some(Quiz { question, .. }) = player.quiz() {
            self.votes = Votes { line: question.line, typed };
        }
    }

    /// The votes of the class, if they belong to the current question.
    fn votes(&self, player: &Player) -> Option<&Votes> {
        player.quiz().filter(|quiz| quiz.question.line == self.votes.line).map(|_| &self.votes)
    }
}

impl Votes {
    /// Each possible answer with its number of votes. Empty unless the presenter has typed numbers, in the order of the answers.
    fn counted(&self, player: &Player) -> Vec<(String, u32)> {
        let numbers =
            self.typed.split([' ', ',']).filter(|word| !word.is_empty()).map(|word| word.parse().ok());
        // The class's votes are counted per answer button. A question that is answered by typing, or by selecting several servers, has no
        // such buttons.
        let labels = player.quiz().map(|quiz| question::labels(player, &quiz.question));
        let answers = labels.filter(|labels| 1 < labels.len()).unwrap_or_default();
        let numbers = numbers.collect::<Option<Vec<u32>>>().filter(|numbers| numbers.len() <= answers.len());
        answers.into_iter().zip(numbers.unwrap_or_default()).collect()
    }
}

/// Whether there is a question or a task for the class.
fn waits_for_class(player: &Player) -> bool {
    player.waits_for_answer() || player.is_hands_on_task() && !player.has_reached_goals()
}

/// The answers to the open question, with the votes of the class.
pub(crate) fn answers(cx: &FeatureContext<State>, on: &Callback<Command>) -> Option<Html> {
    let counted = cx.state.votes(cx.player).map(|votes| votes.counted(cx.player)).unwrap_or_default();
    Some(question::answers(cx.player, &cx.player.open_question()?, &counted, on))
}

/// While a question is open, draws the *Count hands* button, or the input field for the votes once that button was pressed.
pub(crate) fn hands(cx: &FeatureContext<State>, on: &Callback<Command>) -> Option<Html> {
    let vote = on.reform(|votes| lesson::Command::Vote(votes).into());
    cx.player.waits_for_answer().then(|| match cx.state.votes(cx.player) {
        Some(Votes { typed, .. }) => {
            field(translatable("Votes, such as 12 31"), typed, None, lesson::Command::ShowMe, None, vote, on)
        }
        None => button(lesson::Command::CountHands(String::new()), None, on),
    })
}

/// The votes of the class, once the question is closed.
pub(crate) fn votes(cx: &FeatureContext<State>) -> Html {
    let Some(votes @ Votes { typed, .. }) = cx.state.votes(cx.player) else { return Html::default() };
    let counted = votes.counted(cx.player);
    let right = cx.player.quiz().and_then(|quiz| question::right_answer(cx.player, &quiz));
    let one = |(answer, votes): &(String, u32)| {
        let is_right = Some(answer) == right.as_ref();
        html! { <span class={is_right.then_some("safe")}>{ is_right.then_some("✓ ") }{ answer }{ " " }<b class="count">{ votes }</b></span> }
    };
    html! {
        if !typed.is_empty() {
            <p class="votes">{ translated("The class: ") }{ counted.is_empty().then_some(typed) }{ for counted.iter().map(one) }</p>
        }
    }
}

#[cfg(test)]
mod tests {
    use player::SessionSource;

    use super::*;
    use crate::features::tests::{page as open, update};
    use crate::features::{Page, look, sessions, time};

    /// Presses a key of a presentation remote, and waits until nothing moves.
    fn press(page: &mut Page, key: &str) {
        let command = page.key(key).expect("the key does something");
        update(page, command);
        // The cluster keeps running while the class has a task, so limit the wait.
        for _ in 0..300 {
            if page.player.is_moving() {
                update(page, Command::Time(time::Command::Pass(100_000)));
            }
        }
    }

    fn notices(page: &Page) -> Vec<&str> {
        page.player.notices.list().iter().map(|notice| &*notice.text).collect()
    }

    #[test]
    #[ignore = "slow"]
    fn a_remote_gets_through_all_lessons_and_each_question_takes_two_presses() {
        let mut page = open("scenario=story-1-one-server&present");
        let (mut read, mut asked) = (vec!["story-1-one-server"], 0);
        for key in ["PageDown", "ArrowRight"].into_iter().cycle().take(1_700) {
            let waits = waits_for_class(&page.player);
            press(&mut page, key);
            if waits {
                assert_eq!((notices(&page), waits_for_class(&page.player)), (vec![ASK_CLASS], true));
                press(&mut page, key);
                assert_eq!(notices(&page), [""; 0], "{read:?}");
                asked += 1;
            }
            let lesson = page.player.lesson().expect("a lesson is open");
            if read.last() != Some(&lesson) {
                read.push(lesson);
            }
        }
        let all: Vec<&str> = lessons::LESSONS.iter().map(|lesson| lesson.name).collect();
        assert_eq!(read, all);
        assert!(lessons::LESSONS.iter().map(lessons::Lesson::questions).sum::<usize>() <= asked, "{asked}");
    }

    #[test]
    fn the_votes_of_the_class_stand_beside_the_answer() {
        let mut page = open("scenario=basics-1-crash&present");
        while !waits_for_class(&page.player) {
            press(&mut page, "PageDown");
        }
        let counted =
            |page: &Page| page.features.lesson.votes(&page.player).map(|votes| votes.counted(&page.player));
        for words in ["12 yes, 31 no", "1 2 3 4"] {
            update(&mut page, Command::Lesson(lesson::Command::Vote(words.to_owned())));
            assert_eq!(counted(&page), Some(Vec::new()), "it is shown as it was typed");
        }
        update(&mut page, Command::Lesson(lesson::Command::Vote("12 31".to_owned())));
        press(&mut page, "PageDown");
        press(&mut page, "PageDown");
        let votes = vec![("That x is 7".to_owned(), 12), ("That x has no value".to_owned(), 31)];
        assert_eq!(counted(&page), Some(votes));
        while !waits_for_class(&page.player) {
            press(&mut page, "PageDown");
        }
        assert_eq!(counted(&page), None, "this is another question");
    }

    #[test]
    fn escape_closes_a_notice_and_only_then_the_presentation() {
        let mut page = open("scenario=basics-1-crash&present&speeed=1");
        assert_eq!(notices(&page).len(), 1);
        press(&mut page, "Escape");
        assert_eq!((notices(&page).len(), page.player.shows.to_class), (0, true));
        press(&mut page, "Escape");
        assert!(!page.player.shows.to_class);
    }

    #[test]
    fn after_a_reload_the_same_step_is_presented() {
        let mut first = open("");
        update(&mut first, Command::Lesson(lesson::Command::Open("basics-3-leader")));
        update(&mut first, Command::Look(look::Command::Present));
        while !waits_for_class(&first.player) {
            press(&mut first, "PageDown");
        }
        let session = first.session().expect("it can be told");
        let mut again = open("");
        update(
            &mut again,
            Command::Sessions(sessions::Command::OpenText(SessionSource::Reload, Ok(session.clone()))),
        );
        let shown = |page: &Page| {
            (
                page.player.shows.to_class,
                page.player.lesson(),
                page.player.is_for_beginners(),
                page.player.sentence(),
                waits_for_class(&page.player),
            )
        };
        assert_eq!(shown(&again), shown(&first));
        let mut other = open("");
        update(&mut other, Command::Sessions(sessions::Command::OpenText(SessionSource::Link, Ok(session))));
        assert!(!other.player.shows.to_class, "a link is for readers");
    }

    #[test]
    fn if_lessons_are_locked_the_host_page_opens_the_next_one() {
        let mut page = open("scenario=basics-1-crash&present&controls=-play-lesson");
        for _ in 0..30 {
            press(&mut page, "PageDown");
        }
        assert_eq!(page.player.lesson(), Some("basics-1-crash"));
        assert!(0 < page.features.lesson.gone_on);
    }
}
