//! The links that lead a reader along the course.

use lessons::{LESSONS, Lesson, Path, Stop};

use crate::features::prelude::*;

/// Draws the reader's progress on their learning path, and the button that starts or continues it.
pub(super) fn resume(cx: &ViewContext, on: &Callback<Command>) -> Html {
    let progress = &cx.player.progress;
    // The course begins with a few lessons about a ticket shop, called the story. Count the progress in those lessons separately from the
    // progress in the rest of the learning path, as the header above a lesson does.
    let is_story = progress.path == Path::Story || progress.next().is_some_and(Lesson::is_story);
    let lessons = || progress.path.among(LESSONS).filter(|lesson| lesson.is_story() == is_story);
    let name = if is_story {
        translated(LESSONS[0].topic).to_owned()
    } else {
        tr!("{}-minute path", progress.path.minutes())
    };
    let done = lessons().filter(|lesson| progress.has_done(lesson)).count();
    let next = Route::from(progress.next_stop());
    let words = if progress.has_begun() {
        html! { <>{ translated("Continue") }<span class="unseen">{ translated(": ") }{ next.name() }</span></> }
    } else {
        translated("Start the story").into()
    };
    html! {
        <div class="resume">
            <p>
                <small>{ tr!("{name}: {done} of {} lessons done", lessons().count()) }</small>
                <b>{ next.name() }</b>
                <span class="segments" aria-hidden="true">
                    for lesson in lessons() {
                        <i class={classes!(progress.has_done(lesson).then_some("full"), (progress.next() == Some(lesson)).then_some("begun"))} />
                    }
                </span>
            </p>
            { cx.link(next, words, on) }
        </div>
    }
}

/// Draws the *Next* button of a page between lessons.
pub(super) fn onward(stop: Option<Stop>, cx: &ViewContext, on: &Callback<Command>) -> Html {
    html! {
        if let Some(route) = stop.map(Route::from) {
            <p class="onward">{ cx.link(route, tr!("Next: {}", route.name()), on) }</p>
        }
    }
}

/// The link to *Draw your own logs*.
pub(super) fn exam(cx: &ViewContext, on: &Callback<Command>) -> Html {
    cx.link(Route::Scene(Scene::Exam), Route::Scene(Scene::Exam).name(), on)
}

/// A link with the lesson's title. Screen readers also announce whether the lesson is finished.
pub(super) fn lesson_link(lesson: &'static Lesson, cx: &ViewContext, on: &Callback<Command>) -> Html {
    let state = cx.player.progress.has_done(lesson).then_some(translated(" (finished)"));
    cx.link(
        Route::Lesson(lesson),
        html! { <>{ lesson_line(lesson.title()) }<span class="unseen">{ state }</span></> },
        on,
    )
}

/// Draws a chapter's optional lessons behind one control. Lessons that teach something new come before those that repeat the learning path.
pub(super) fn optional(lessons: &[&'static Lesson], list: &dyn Fn(&[&'static Lesson]) -> Html) -> Html {
    let (repeats, deeper): (Vec<&Lesson>, Vec<_>) = lessons.iter().partition(|lesson| lesson.repeats_path());
    html! {
        if !lessons.is_empty() {
            <details>
                <summary>{ tr!("Optional lessons ({})", lessons.len()) }</summary>
                for (heading, lessons) in [(translated("Go deeper"), deeper), (translated("More practice"), repeats)] {
                    if !lessons.is_empty() {
                        <h4>{ heading }</h4>
                        { list(&lessons) }
                    }
                }
            </details>
        }
    }
}

/// A link to an exercise in *Write Raft*. Draws nothing outside the playground's own site, because only the site has *Write Raft*.
pub(super) fn write_link(exercise: usize, words: String, cx: &ViewContext) -> Html {
    let location = &cx.screen.location;
    html! {
        if location.site.is_some() {
            <a href={format!("{}?write={exercise}", location.address)}>{ words }</a>
        }
    }
}

/// Draws a lesson as a list item. A finished lesson shows a summary of what it taught, and any other lesson shows a preview.
pub(super) fn entry(
    lesson: &'static Lesson,
    names_chapter: bool,
    cx: &ViewContext,
    on: &Callback<Command>,
) -> Html {
    let player = cx.player;
    let current = (player.lesson() == Some(lesson.name)).then_some("true");
    let (is_done, is_task) = (player.progress.has_done(lesson), lesson.is_task());
    let about = if is_done { Some(lessons::translated_known(lesson.text())) } else { lesson.preview() };
    html! {
        <li key={lesson.name} class={classes!(is_done.then_some("done"), is_task.then_some("hands-on"))} aria-current={current}>
            { lesson_link(lesson, cx, on) }
            if is_task {
                <small class="kind">{ translated("Task") }</small>
            }
            if let Some(chapter) = lesson.chapter().filter(|_| names_chapter) {
                <small>{ translated(chapter.title()) }</small>
            }
            if let Some(about) = about {
                <p>{ about }</p>
            }
        </li>
    }
}
