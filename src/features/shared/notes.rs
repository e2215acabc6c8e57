//! Renders the texts that come between lessons, such as chapter introductions and recaps. The lesson library and the site's text-only
//! pages both use this HTML.

use language::translated;
use lessons::{ANSWERED, Chapter, PAPER, Stop};
use yew::prelude::*;

use crate::ui::with_spoken_forms;

/// Renders a chapter's introduction: the problem that the chapter is about, and the idea that solves it.
pub(crate) fn opening(chapter: Chapter) -> Html {
    html! { <><p class="problem">{ styled(chapter.notes().problem) }</p><p>{ styled(chapter.notes().idea) }</p></> }
}

/// Renders a recap of the Raft rules that a chapter teaches.
pub(crate) fn recap(chapter: Chapter) -> Html {
    let notes = chapter.notes();
    html! {
        <>
            <p>{ styled(notes.claim) }</p>
            { pairs(notes.rules) }
            <p><b>{ translated("Watch out: ") }</b>{ styled(notes.trap) }</p>
        </>
    }
}

/// Renders the rules of all chapters. `heading` is the HTML tag for the chapter titles.
pub(crate) fn recaps(heading: &'static str) -> Html {
    let chapters = Stop::all()
        .into_iter()
        .filter_map(|stop| if let Stop::Recap(chapter) = stop { Some(chapter) } else { None });
    html! {
        <div class="recaps">
            for chapter in chapters {
                <section>
                    <@{heading}>{ translated(chapter.title()) }{ " " }<small>{ chapter.sections() }</small></@>
                    { recap(chapter) }
                </section>
            }
        </div>
    }
}

/// Renders the text that introduces the reader to the Raft paper.
pub(crate) fn paper() -> Html {
    let paragraph = |text| html! { <p>{ styled(text) }</p> };
    let [first, rest @ ..] = PAPER.before.map(paragraph);
    html! {
        <>
            { first }
            <p><a href={crate::ui::PAPER} target="_blank" rel="noopener" lang="en"><cite>{ "In Search of an Understandable Consensus Algorithm" }</cite>{ " (PDF)" }</a></p>
            { for rest }
            { pairs(&PAPER.boxes) }
            { for PAPER.after.map(paragraph) }
        </>
    }
}

/// Renders the common questions that are answered by a paragraph instead of a lesson.
pub(crate) fn answered() -> Html {
    pairs(&ANSWERED)
}

fn pairs(pairs: &[[&'static str; 2]]) -> Html {
    html! {
        <dl class="rules">
            for [when, then] in pairs {
                <div><dt>{ styled(when) }</dt><dd>{ styled(then) }</dd></div>
            }
        </dl>
    }
}

/// Translates a text and renders its markup: double asterisks make text bold, and backticks mark identifiers from the Raft paper.
fn styled(text: &'static str) -> Html {
    fn alternate(
        text: &'static str,
        mark: &'static str,
        tag: &'static str,
        inner: fn(&'static str) -> Html,
    ) -> Html {
        let piece = |(index, piece)| {
            if index % 2 == 0 {
                inner(piece)
            } else {
                html! { <@{tag}>{ inner(piece) }</@> }
            }
        };
        text.split(mark).enumerate().map(piece).collect()
    }
    alternate(translated(text), "**", "b", |piece| alternate(piece, "`", "code", with_spoken_forms))
}
