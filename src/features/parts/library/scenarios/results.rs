//! The results of a search: lessons, and sections of the manual.

mod manual;

use lessons::Lesson;

use super::way::{entry, exam};
use crate::features::prelude::*;
use manual::ManualResults;

pub(super) fn results(
    words: &str,
    found: &[&'static Lesson],
    cx: &ViewContext,
    on: &Callback<Command>,
) -> Html {
    let list = html! {
        if found.is_empty() {
            <p class="no-lesson">{ translated("No lessons match. Try different or fewer words.") }</p>
        } else {
            <ul class="lessons">{ for found.iter().map(|lesson| entry(lesson, true, cx, on)) }</ul>
        }
    };
    html! {
        <>
            if lessons::asks_for_own_logs(words) {
                <ul class="lessons"><li>{ exam(cx, on) }</li></ul>
            }
            if let Some(root) = cx.screen.root() {
                <ManualResults words={words.to_owned()} lessons={found.to_vec()} root={root.to_owned()}>{ list }</ManualResults>
            } else {
                { list }
            }
        </>
    }
}
