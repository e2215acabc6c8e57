//! Glossary words in sentences. Each word shows an explanation when the visitor hovers over it, taps it or focuses it.

pub(crate) mod glossary;
mod phrases;
mod placement;
mod servers;

use language::{tr, translated};
use lessons::Lesson;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use crate::platform::is_in;
use crate::platform::listener::Listener;
use crate::ui::{use_stored, with_spoken_forms};
pub(crate) use crate::words::glossary::{GlossaryWord, WORDS};
pub(crate) use servers::{Looks, term_class};

/// Renders a sentence with its glossary words underlined. Place the result inside [`Explained`].
pub(crate) fn marked(sentence: &str) -> Html {
    typeset(sentence, &|_| true)
}

/// Renders a lesson's sentence, and underlines only glossary words that no earlier lesson has explained. If `lesson` is `None`, all
/// glossary words count as new.
pub(crate) fn marked_in(lesson: Option<&Lesson>, sentence: &str) -> Html {
    typeset(sentence, &|word| lesson.is_none_or(|lesson| word.is_new_in(lesson)))
}

/// Renders a text without underlining glossary words. It still prevents line breaks inside phrases such as *term 1*.
pub(crate) fn unmarked(text: &str) -> Html {
    typeset(text, &|_| false)
}

fn typeset(sentence: &str, is_wanted: &dyn Fn(&GlossaryWord) -> bool) -> Html {
    let (mut seen, mut follows_mark) = (Vec::new(), false);
    let mut piece = |(text, word): glossary::Piece<'_>| {
        // Don't underline a word directly after another underlined word, because the two underlines would look like one.
        let word = word.filter(|word| !follows_mark && !seen.contains(word) && is_wanted(word));
        follows_mark = word.is_some() || follows_mark && text == " ";
        seen.extend(word);
        match word {
            Some(GlossaryWord { name, meaning, .. }) => html! {
                <span class="word" role="button" tabindex="0" data-word={*name} aria-description={translated(meaning)}>{ text }</span>
            },
            None => with_spoken_forms(text),
        }
    };
    let part = |(text, is_phrase)| {
        let pieces: Html = glossary::pieces(text).into_iter().map(&mut piece).collect();
        if is_phrase {
            html! { <span class="phrase">{ pieces }</span> }
        } else {
            pieces
        }
    };
    let parts: Html = phrases::split(sentence).into_iter().map(part).collect();
    match direction(sentence) {
        Some(dir) => html! { <span {dir}>{ parts }</span> },
        None => parts,
    }
}

/// `rtl` for an author's text in a script such as Arabic or Hebrew. The browser's `dir="auto"` only looks at the first letter, and many
/// sentences begin with a name such as *S1*.
pub(crate) fn direction(text: &str) -> Option<&'static str> {
    let right_to_left = text.chars().filter(|letter| ('\u{590}'..='\u{8ff}').contains(letter)).count();
    (right_to_left > text.bytes().filter(u8::is_ascii_lowercase).count()).then_some("rtl")
}

#[derive(PartialEq, Properties)]
pub(crate) struct ExplainedProps {
    pub(crate) children: Html,
}

/// The open explanation.
#[derive(Clone, PartialEq)]
struct OpenWord {
    word: &'static GlossaryWord,
    /// The word's element in the sentence.
    at: Element,
    /// Whether the explanation stays open when the pointer leaves the word.
    stays: bool,
}

/// Wraps text that has underlined glossary words, and shows a popup that explains the word that the visitor picks. While the popup is open,
/// the wrapped text (`children`) isn't updated.
#[component]
pub(crate) fn Explained(ExplainedProps { children }: &ExplainedProps) -> Html {
    let open = use_state_eq(|| None::<OpenWord>);
    let kept = use_stored(Html::default);
    if open.is_none() {
        kept.set(children.clone());
    }
    let card = use_node_ref();
    use_effect_with((*open).clone(), {
        let (card, open) = (card.clone(), open.setter());
        move |now| {
            let listeners = now.as_ref().map(|now| {
                if let Some(card) = card.cast() {
                    placement::put(&card, &now.at);
                }
                close_later(now, &open)
            });
            move || drop(listeners)
        }
    });

    let shown = open.clone();
    let show = move |event: &Event, stays: bool| {
        let Some((word, at)) = word_of(event) else {
            return false;
        };
        let stays = stays || shown.as_ref().is_some_and(|open| open.stays && open.at == at);
        shown.set(Some(OpenWord { word, at, stays }));
        true
    };
    let [pointed, focused, clicked] = [(); 3].map(|()| show.clone());
    let (left, lost, closed) = (open.clone(), open.setter(), open.clone());
    let onmouseover = move |event: MouseEvent| _ = pointed(&event, false);
    let onmouseout = move |event: MouseEvent| {
        let next = event.related_target().and_then(|next| next.dyn_into::<Element>().ok());
        let is_inside = next.is_some_and(|next| is_in(&next, ".explanation"));
        if left.as_ref().is_some_and(|open| !open.stays) && !is_inside {
            left.set(None);
        }
    };
    let onfocusin = move |event: FocusEvent| _ = focused(&event, true);
    let onfocusout = move |_: FocusEvent| lost.set(None);
    let onclick = move |event: MouseEvent| {
        // The glossary word may be inside another clickable element. A click on the word must not also activate that element.
        if clicked(&event, true) {
            event.stop_propagation();
        }
    };
    let onkeydown = move |event: KeyboardEvent| match &*event.key() {
        // Enter and Space open the explanation. If it is already open, they act as ordinary shortcuts.
        "Enter" | " " if closed.is_none() && show(&event, true) => event.prevent_default(),
        key => {
            if key == "Escape" && closed.is_some() {
                event.prevent_default();
            }
            closed.set(None);
        }
    };
    html! {
        <div {onmouseover} {onmouseout} {onfocusin} {onfocusout} {onclick} {onkeydown}>
            { kept.get() }
            if let Some(OpenWord { word, .. }) = &*open {
                <div class="explanation" popover="manual" role="tooltip" ref={card}
                    onclick={|event: MouseEvent| event.stop_propagation()}>
                    { explanation(word) }
                </div>
            }
        </div>
    }
}

/// The glossary word that an event targets, and that word's element.
fn word_of(event: &Event) -> Option<(&'static GlossaryWord, Element)> {
    let at = event.target()?.dyn_into::<Element>().ok()?.closest(".word").ok()??;
    let name = at.get_attribute("data-word")?;
    Some((WORDS.iter().find(|word| word.name == name)?, at))
}

/// Adds listeners that close the explanation when the visitor scrolls. An explanation that was opened by hovering also closes on any key
/// press, like the browser's own tooltips.
fn close_later(now: &OpenWord, open: &UseStateSetter<Option<OpenWord>>) -> Vec<Listener> {
    let Some(app) = now.at.closest(".app").ok().flatten() else {
        return Vec::new();
    };
    let events =
        ["wheel", "touchmove", "keydown"].into_iter().filter(|event| !now.stays || *event != "keydown");
    let close = |event| {
        let open = open.clone();
        Listener::new(app.clone(), event, move || open.set(None))
    };
    events.map(close).collect()
}

/// A glossary word's name. A translated name is followed by the English one, because that is what engineers use.
pub(crate) fn name_of(word: &GlossaryWord) -> String {
    let (english, name) = (word.name, translated(word.name));
    if name == english { name.to_owned() } else { tr!("{name} ({english})") }
}

fn explanation(word: &GlossaryWord) -> Html {
    html! {
        <div>
            <p><b>{ name_of(word) }</b>{ " " }{ translated(word.meaning) }</p>
            if word.name == "committed" {
                <p class="legend"><span>{ entry_symbol(true) }</span><span>{ entry_symbol(false) }</span></p>
            }
        </div>
    }
}

/// A legend item that shows how a log entry is drawn. `committed` says whether the server knows that the entry is committed.
pub(crate) fn entry_symbol(committed: bool) -> Html {
    let (class, name) = if committed {
        ("done", translated("known to be committed"))
    } else {
        ("open", translated("stored"))
    };
    html! { <><i class={classes!("swatch", class)} />{ name }</> }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;

    fn check(lesson: &str, sentence: &str, expected: &[&str]) {
        let html = crate::prerender::render(marked_in(Lesson::named(lesson), sentence));
        let words = html.split("data-word=\"").skip(1).filter_map(|rest| rest.split('"').next());
        assert_eq!(words.collect::<Vec<_>>(), expected);
    }

    #[test]
    fn a_word_is_marked_only_while_it_is_new() {
        let sentence = "The leader puts entry 2 into a snapshot.";
        check("snapshot-you-delete", sentence, &["snapshot"]);
        check("snapshot-lagging-server", sentence, &[]);
        check("an author's own", sentence, &["leader", "entry", "snapshot"]);
    }

    #[test]
    fn a_word_is_marked_once_and_not_next_to_another() {
        check("", "S1 leads term 1, not term 2 or term 3.", &["leader", "term"]);
        check("", "S1 leads term 1.", &["leader"]);
    }
}
