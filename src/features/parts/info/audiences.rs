//! A short landing page for each kind of visitor who already knows Raft. When you add a feature, list it on one of these pages instead of
//! on the start page.

use player::Audience;

use super::ACCESSIBILITY;
use crate::features::figure;
use crate::features::prelude::*;
use crate::features::shared::art;
use crate::features::shared::draw::labeled_button;
use crate::features::shared::earlier_figures::EarlierFigures;
use crate::features::shared::route::page_href;
use crate::features::{Command as AnyCommand, embed, incidents, opening};

/// The feature that shows the landing pages for implementers, operators and lecturers. It has no state, because the player's `Scene`
/// determines which page is shown.
#[derive(Default)]
pub struct State;

commands! {}

impl Feature for State {
    fn view(&self, cx: &ViewContext, on: &Callback<AnyCommand>) -> Html {
        if let Scene::For(audience) = cx.player.scene { page(audience, cx, on) } else { Html::default() }
    }
}

/// A feature that is offered to an audience: its name, its description and where its link or button leads.
type AudienceEntry = (&'static str, &'static str, Target);

/// What the link or button of an entry on a landing page does.
enum Target {
    /// Opens a route within the playground.
    Place(Route),
    /// Opens free play. The entry also lists the figures (recorded runs with captions) that the visitor has edited before.
    Figures,
    /// Runs a command of the playground.
    Runs(AnyCommand),
    /// Opens another page of the same site.
    Link(&'static str),
    /// Opens *Write Raft*, where a learner implements their own Raft server.
    WriteRaft,
    /// Shows a shell command as text.
    Terminal(&'static str),
}

use Target::{Figures, Link, Place, Runs, Terminal, WriteRaft};

/// The link to the plan for a 90-minute lecture. `docs/teaching.md` lists how many minutes each part takes.
const LECTURE: &str = "homework.html#present=1&do=story-1-one-server&do=story-2-sold-twice\
    &do=story-3-majority&do=story-4-leader&do=story-5-log&do=story-6-raft\
    &do=election-you-terms&do=log-you-sell&do=log-turned-away&do=log-you-append\
    &do=safety-lost-ticket&do=safety-you-vote&do=safety-four-copies&do=safety-you-commit\
    &do=client-charged-twice";
const SHORT_LECTURE: &str = "homework.html#present=1&do=story-1-one-server&do=story-2-sold-twice\
    &do=story-3-majority&do=story-4-leader&do=story-5-log&do=story-6-raft\
    &do=election-you-terms";

fn lesson(name: &'static str) -> Target {
    Place(lessons::Lesson::named(name).map_or(Route::Library(LibraryPage::Search), Route::Lesson))
}

fn panel(tab: Tab) -> Target {
    Place(Route::Tool(tab))
}

/// The headline and the sections of an audience's page. The first entry is the main one, and is shown directly below the headline.
#[rustfmt::skip]
fn content(audience: Audience) -> (&'static str, Vec<(&'static str, Vec<AudienceEntry>)>) {
    match audience {
        Audience::Implementers => ("Find out whether your Raft implementation is correct.", vec![
            ("Test your code", vec![
                ("Open logs", "Open a log file from your implementation. The playground finds the first decision that breaks a Raft rule, and shows you the rule. The file never leaves this computer.",
                    Runs(opening::Command::PickFile.into())),
                ("Run it under faults", "In a terminal, raft-lab tests your program against crashes, partitions and slow disks. If a run fails, raft-lab reduces it to a short example. There are adapters for Go, Python, JavaScript, Java and Rust. To install raft-lab, run this command in a clone of the project:",
                    Terminal("cargo install --path lab")),
            ]),
            ("Test yourself", vec![
                ("Write Raft", "Implement the paper's Figure 2 in your browser. Five servers run your code, and a checker tells you as soon as one of them makes a wrong decision.", WriteRaft),
                ("Catch the bug", "Write a test that passes on correct Raft and fails on a broken version.", Place(Route::Catch)),
                ("What goes wrong", "Each lesson in this chapter shows what happens when one of Raft's rules is broken. Start by electing two leaders in the \
                    same term.", lesson("bug-your-turn")),
                ("Watch Figure 2", "Each rule of the paper lights up when a server follows it.", panel(Tab::FigureTwo)),
            ]),
        ]),
        Audience::Operators => ("Find out what went wrong in your cluster, and what could go wrong next.", vec![
            ("With your own cluster", vec![
                ("Open logs", "Why did your cluster lose its leader? Find out from the standard logs of etcd, \
                    Consul, Nomad, Vault or TiKV. The files never leave this computer.",
                    Place(Route::Scene(Scene::Incident))),
                ("See an incident", "An example from a real etcd cluster: 13.6 s without a leader.", Runs(incidents::Command::Example.into())),
                ("Plan a cluster", "Choose regions and a disk type to get a report on write latency, failover \
                    time and recommended settings.",
                    Place(Route::Scene(Scene::Plan))),
                ("Break it by hand", "Enter your latencies and timeouts in the playground, then crash one \
                    server after another.", panel(Tab::World)),
                ("Compare two settings", "Chart the results of many runs, such as elections with and without \
                    Pre-Vote.", panel(Tab::Experiments)),
            ]),
            ("Two-minute lessons", vec![
                ("How long without a leader?", "What the election timeout means for your clients.", lesson("clock-without-leader")),
                ("Servers around the world", "Which timeouts must change when messages take longer.", lesson("timing-far-apart")),
                ("One broken link", "How one server can unseat a healthy leader again and again.", lesson("bug-one-broken-link")),
                ("Adding a server", "Why a new server should catch up before it votes.", lesson("membership-empty-voter")),
                ("The majority is gone", "Start a new cluster from the last survivor, and see what you \
                    lose.", lesson("ops-last-survivor")),
                ("Two sites and a witness", "What a vote-only server can and can't do.", lesson("ops-witness")),
                ("Before maintenance", "How a leader hands over to another server.", lesson("election-transfer")),
            ]),
        ]),
        Audience::Lecturers => ("Let your class predict what happens, then run the cluster to find out.", vec![
            ("In a lecture", vec![
                ("A plan for 90 minutes", "Present a lecture that starts with a single server and ends with Figure 8 of the Raft paper. You can control the whole lecture with a presentation remote.", Link(LECTURE)),
                ("A plan for 30 minutes", "Present the 10-minute story and one lesson on elections to a class that is new to consensus.", Link(SHORT_LECTURE)),
                ("Any lesson", "Open a lesson and choose Present. For each question, you can enter how the \
                    class voted.", Place(Route::Library(LibraryPage::Map))),
            ]),
            ("For slides and notes", vec![
                ("Make a figure", "Run a cluster, then choose “Make a figure” under “More” to turn the run into steps with captions. Export the steps as pictures, an HTML tag for your page, or a single HTML file.", Figures),
                ("A worksheet to print", "Eight exercises to do in the playground, with an answer key.", Link("course/worksheet.html")),
                ("Draw your own logs", "Draw the servers' logs for an exam question. Check whether those logs can occur and who could win an election, then save the logs as a picture.", Place(Route::Scene(Scene::Exam))),
            ]),
            ("As homework", vec![
                ("Set homework", "Assign 10, 30 or 90 minutes of lessons with one click. Each student gets their own variant of the lessons and doesn't need an account.", Link("homework.html")),
                ("Check homework", "Each student hands in a completion code. Paste the codes to see the students' answers and download their scores.", Link("check.html")),
                ("Write Raft", "Twenty coding exercises in the browser, with nothing to install. You can assign \
                    them as homework.", WriteRaft),
            ]),
            ("On your own site", vec![
                ("Download the kit", "A small folder for your site, with an example page. It includes the playground \
                    and all the lessons, and can display your own figures.", Runs(embed::Command::SaveKit.into())),
                ("Download the single file", "The playground and all lessons in one HTML file. It works \
                    offline, without a web server.", Runs(embed::Command::SaveSingleFile.into())),
                ("Embed it in your own pages", "Recipes for MkDocs, Moodle, Canvas, slides, notebooks and more.", Link("course/recipes.html")),
                ("A course page on elections", "This sample article has embedded playgrounds. You can link to the article or copy it to your own site.", Link("course/elections.html")),
                ("A course page on replication", "A similar article about log replication.", Link("course/replication.html")),
            ]),
        ]),
    }
}

/// A screenshot for an audience's page. `cargo xtask pictures` captures it from the built site.
struct Screenshot {
    /// The base name of the image files in `www/site/pictures`.
    name: &'static str,
    /// Whether there is also a version for the dark theme. A screenshot of an exported figure has none, because such a figure has a white
    /// background in every theme.
    has_dark: bool,
    /// The approximate width and height, which reserve space for the image while it loads.
    size: (u16, u16),
    alt: &'static str,
    caption: &'static str,
}

#[rustfmt::skip]
fn screenshot(audience: Audience) -> Screenshot {
    match audience {
        Audience::Implementers => Screenshot {
            name: "test",
            has_dark: true,
            size: (548, 299),
            alt: "A report says that S1 commits entry 1 of an earlier term. Below it are three servers and their logs at that moment.",
            caption: "The playground shows the first wrong decision in the log of a buggy implementation.",
        },
        Audience::Operators => Screenshot {
            name: "cluster",
            has_dark: true,
            size: (482, 218),
            alt: "A timeline of three etcd servers. Two of them stop, and the third loses seven elections before it becomes the leader again.",
            caption: "This timeline comes from the logs of a real etcd cluster, which had no leader for 13.6 s.",
        },
        Audience::Lecturers => Screenshot {
            name: "teach",
            has_dark: false,
            size: (574, 371),
            alt: "Five servers in a split network. The leader and one follower have stored a write that the \
                other three don't have, so the client waits.",
            caption: "You can turn a run in the playground into pictures like this for your slides.",
        },
    }
}

/// The page for an audience.
fn page(audience: Audience, cx: &ViewContext, on: &Callback<AnyCommand>) -> Html {
    let (headline, mut sections) = content(audience);
    let (_, first_entries) = &mut sections[0];
    let (name, about, target) = first_entries.remove(0);
    let (main, more) = way_to(name, target, cx, on);
    let handouts =
        (audience == Audience::Lecturers).then_some(" For a handout, open a chapter and print it.");
    html! {
        <div key={Scene::For(audience).name()} class="audience" role="group" aria-labelledby="audience" tabindex="-1">
            <div class="audience-head">
                <div>
                    <h2 id="audience">{ headline }</h2>
                    <p>{ about }</p>
                    <p class="audience-main">{ main }</p>
                    { more }
                </div>
                { picture(audience, cx) }
            </div>
            for (title, entries) in sections {
                <section>
                    <h3>{ title }</h3>
                    <ul>{ for entries.into_iter().map(|one| entry(one, cx, on)) }</ul>
                </section>
            }
            { (audience == Audience::Lecturers).then(from_raftscope) }
            if let Some(root) = cx.screen.root() {
                <section>
                    <h3>{ "Read more" }</h3>
                    <ul><li>
                        <a href={page_href("manual/", root, &cx.screen.location.address)}>{ "The manual" }</a>
                        <p>{ "Detailed documentation for everything on this page." }{ handouts }</p>
                    </li>
                    if audience == Audience::Lecturers {
                        <li>
                            <a href={page_href(ACCESSIBILITY, root, &cx.screen.location.address)}>{ "Accessibility statement" }</a>
                            <p>{ "How students use the playground by keyboard and by ear, and which WCAG 2.2 criteria it meets." }</p>
                        </li>
                    }
                    </ul>
                </section>
            }
        </div>
    }
}

/// Draws the audience's screenshot. Only the playground's own site has the screenshots. Everywhere else (the embedding kit, the single HTML
/// file and pages that embed the playground), a small drawing is shown instead.
fn picture(audience: Audience, cx: &ViewContext) -> Html {
    let Some(root) = cx.screen.root() else { return art::for_audience(audience) };
    let Screenshot { name, has_dark, size: (width, height), alt, caption } = screenshot(audience);
    // Only one of the light and dark images is downloaded. The style sheet hides the other image, and browsers don't fetch a hidden image
    // that has `loading="lazy"`.
    let image = |theme: &'static str| {
        let src = page_href(&format!("site/pictures/{name}-{theme}.png"), root, &cx.screen.location.address);
        html! { <img class={has_dark.then_some(theme)} loading="lazy" {src} {alt} width={width.to_string()} height={height.to_string()} /> }
    };
    html! { <figure>{ image("light") }{ has_dark.then(|| image("dark")) }<figcaption>{ caption }</figcaption></figure> }
}

/// How to improvise in free play, with a table that maps RaftScope's controls to this playground's. Many lecturers have taught with RaftScope, the visualization on the Raft
/// website.
fn from_raftscope() -> Html {
    const HABITS: [(&str, &str); 8] = [
        ("Click a server for its state", "Click the server, then What S1 knows"),
        ("Stop, resume, time out, request", "Click the server, then Crash, Restart, Time out or Send here"),
        ("Drop a message", "Click the message, then Drop"),
        ("C: a request to the leader", "Send"),
        ("A and T: align or spread the timers", "Align is under More. Stagger is under Details, in Members"),
        (
            "Space to pause, and the time slider",
            "Space to pause, and the timeline. Step goes to the next decision",
        ),
        ("The speed slider", "− and + beside the timeline"),
        (
            "F: fork, and discard the future",
            "Go back and do something else. The original run is kept as a branch",
        ),
    ];
    html! {
        <section>
            <h3>{ "Improvise in a lecture" }</h3>
            <p>{ "Open Playground, and choose More and then Present. Start again waits at 0 s, so the class can watch the first election. \
                Click a server to time it out, crash it or cut it off. If you know RaftScope, this is where its controls are." }</p>
            <table class="habits">
                <tr><th scope="col">{ "In RaftScope" }</th><th scope="col">{ "Here" }</th></tr>
                for (there, here) in HABITS { <tr><td>{ there }</td><td>{ here }</td></tr> }
            </table>
        </section>
    }
}

fn entry((name, about, target): AudienceEntry, cx: &ViewContext, on: &Callback<AnyCommand>) -> Html {
    let (way, more) = way_to(name, target, cx, on);
    html! { <li>{ way }<p>{ about }</p>{ more }</li> }
}

/// Returns the link or button for an entry on a landing page, and any extra content to show below the entry's description.
fn way_to(
    name: &'static str,
    target: Target,
    cx: &ViewContext,
    on: &Callback<AnyCommand>,
) -> (Html, Option<Html>) {
    let address = &cx.screen.location.address;
    let folder = &address[..address.rfind('/').map_or(0, |last| last + 1)];
    match target {
        Place(route) => (cx.link(route, name, on), None),
        Figures => {
            let on_open = on.reform(|session| figure::Command::Reopen(session).into());
            (
                cx.link(Route::Playground, name, on),
                Some(
                    html! { <EarlierFigures except={None::<u32>} suffix={cx.screen.drafts.suffix()} {on_open} /> },
                ),
            )
        }
        Runs(command) => (labeled_button(command, name, on), None),
        // The single-file version of the playground has no other pages to link to.
        Link(_) if folder.starts_with("file:") => (
            html! { <b>{ name }</b> },
            Some(
                html! { <p>{ "This is only available when the playground is hosted on a web server." }</p> },
            ),
        ),
        Link(page) => (html! { <a href={format!("{folder}{page}")}>{ name }</a> }, None),
        WriteRaft => (html! { <a href={format!("{address}?write")}>{ name }</a> }, None),
        Terminal(command) => (html! { <b>{ name }</b> }, Some(html! { <code>{ command }</code> })),
    }
}

#[cfg(test)]
mod tests {
    use lessons::{LESSONS, Path, Stop};

    use super::*;

    #[test]
    fn every_entry_leads_to_a_lesson_or_a_page_that_exists() {
        let sections = Audience::ALL.into_iter().flat_map(|audience| content(audience).1);
        for (name, _, target) in sections.flat_map(|(_, entries)| entries) {
            match target {
                Place(Route::Library(LibraryPage::Search)) => panic!("{name} leads to no lesson"),
                Link(page) => {
                    let address = format!("\"{}\":", page.split('#').next().unwrap_or_default());
                    assert!(include_str!("../../../../xtask/site/places.mjs").contains(&address), "{name}");
                }
                _ => {}
            }
        }
    }

    #[test]
    fn the_files_of_every_screenshot_exist() {
        let exists =
            |name, theme| std::path::Path::new(&format!("www/site/pictures/{name}-{theme}.png")).exists();
        for Screenshot { name, has_dark, .. } in Audience::ALL.map(screenshot) {
            assert!(exists(name, "light"), "{name}");
            assert_eq!(exists(name, "dark"), has_dark, "{name}");
        }
    }

    #[test]
    fn a_plan_for_a_lecture_follows_its_path_fits_its_minutes_and_is_the_one_in_the_docs() {
        const MINUTES_TO_DISCUSS: usize = 3;
        for (plan, whole, path) in
            [(SHORT_LECTURE, Path::Story, Path::Short), (LECTURE, Path::Short, Path::Core)]
        {
            let names: Vec<&str> = plan.split("&do=").skip(1).collect();
            let on_path = || path.among(LESSONS).filter(|lesson| names.contains(&lesson.name));
            assert_eq!(names, on_path().map(|lesson| lesson.name).collect::<Vec<_>>());
            assert!(whole.among(LESSONS).all(|lesson| names.contains(&lesson.name)), "{whole:?}");
            let minutes: usize =
                on_path().map(|lesson| Stop::Lesson(lesson).effort().minutes() + MINUTES_TO_DISCUSS).sum();
            assert!(minutes.abs_diff(path.minutes()) * 10 <= path.minutes(), "{path:?}: {minutes}");
            assert!(include_str!("../../../../docs/teaching.md").lines().any(|line| line == plan));
        }
    }
}
