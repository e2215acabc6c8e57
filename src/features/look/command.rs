//! The commands that change what the page shows: the scene, the open panel and the selection.

use player::{Audience, Opened, QuizStage, Spotlight};
use scenario::{AnswerKind, QuizAnswer};
use sim::MessageId;

use super::State;
use crate::control::{Control, button};
use crate::features::prelude::*;
use crate::features::shared::options::Options;
use crate::features::{files, lesson, loading, server, stage};

commands! {
    "look", "View" {
        /// Open a server's card with its number key, and move the keyboard focus to that server.
        ChooseServer(ServerId) => SERVERS;
        /// Move the focus into the open card.
        EnterCard = button("enter-card", "", "Move the focus into the open card")
            .keys(&["Enter"]).leads_to("card");
        /// Open the card of the next message in flight.
        NextMessage = button("next-message", "", "Select the next message in flight").keys(&["m"]);
        /// Open the card of the previous message in flight.
        PreviousMessage = button("previous-message", "", "Select the previous message in flight").keys(&["M"]);
        /// Show a panel.
        Open(Tab) => Tab::CONTROLS;
        /// Start a presentation. Free play only gets larger, and a lesson shows only its text, the cluster and the logs.
        Present = button("present", "Present", "Present on a projector")
            .help("Fill the screen, in large type").keys(&["P"]);
        /// End the presentation.
        EndPresenting = button("present", "", "End the presentation").icon(icon::CLOSE).keys(&["P"]);
        /// Cancel a long jump through time. If none is running, close whatever is in front, such as the help or the open card.
        Close = button("close", "", "Close").icon(icon::CLOSE).keys(&["Escape"]).always();
        /// Switch to another top-level view, such as the start page or the list of lessons.
        Show(Scene) => SCENES;
        /// Show a page of the library.
        Browse(LibraryPage) = button("chapter", "", "Show a list of lessons").always();
        /// Show a cluster without a lesson.
        Play = button("let-me-play", "Let me play", "Play with the cluster").always();
        /// Show a cluster without a lesson, and open this panel.
        PlayWith(Tab) = button("play-with", "", "Open free play with a tool").always();
        /// Open the drawer with the tools.
        ShowTools = button("all-tools", "Details", "Show the tools")
            .help("Show the events, the timeline, the settings and all other tools").always();
        /// Close the drawer.
        HideTools = button("all-tools", "Details", "Hide the tools").always();
        /// Open a server's card.
        Select(ServerId) = one_of(&["choose-server"]);
        /// Open a server's menu, or close it if it is open.
        Tap(ServerId) = one_of(&["choose-server"]);
        /// Open a server's menu with the keyboard, and move the focus to its first item.
        OpenMenu(ServerId) = one_of(&["choose-server"]);
        /// Replace the open menu, or the card of a decision, with the card of the selected server or message.
        OpenCard;
        /// Close the open menu or card, and leave the focus where it is.
        Deselect;
        /// Open a message's card.
        SelectMessage(MessageId) = one_of(&["next-message", "previous-message"]);
        /// Open a message's menu.
        TapMessage(MessageId) = one_of(&["next-message", "previous-message"]);
        /// Show a panel and move the focus to it. The panel's keyboard shortcut sends this command.
        OpenByKey(Tab);
        /// The host page has changed one setting, whose name is the first value. All other settings are unchanged. The second value holds
        /// the full set of options, and an error message if there is one.
        Adapt(String, Box<(Options, Option<String>)>);
        /// The visitor's preference for reduced motion has changed.
        ReduceMotion(bool) = IDLE;
    }
}

const SERVERS: &[(ServerId, Control)] = {
    const fn server(number: u8, keys: &'static [&'static str]) -> (ServerId, Control) {
        (ServerId::new(number), button("choose-server", "", "Select a server").keys(keys))
    }
    &[
        server(1, &["1"]),
        server(2, &["2"]),
        server(3, &["3"]),
        server(4, &["4"]),
        server(5, &["5"]),
        server(6, &["6"]),
        server(7, &["7"]),
        server(8, &["8"]),
        server(9, &["9"]),
    ]
};

const SCENES: &[(Scene, Control)] = &[
    (Scene::Welcome, button("welcome", "Raft Playground", "Start page").always()),
    (Scene::Lessons, button("lessons", "Lessons", "Show all lessons").always()),
    (
        Scene::For(Audience::Implementers),
        button("for-implementers", "I've written Raft", "Test your own Raft").always(),
    ),
    (
        Scene::For(Audience::Operators),
        button("for-operators", "I run a cluster", "Test what could happen to your cluster").always(),
    ),
    (
        Scene::For(Audience::Lecturers),
        button("for-lecturers", "I teach", "See material for lectures and homework").always(),
    ),
    (Scene::Incident, button("incident", "Your logs", "Find an incident in your cluster's logs").always()),
    (Scene::Plan, button("plan", "Your plan", "Plan a cluster").always()),
    (Scene::Exam, button("exam", "Your logs", "Draw your own logs").always()),
    (Scene::Frame, button("back-to-cluster", "Go back", "Go back to the cluster").always()),
];

impl CommandHandler<State> for Command {
    fn availability(&self, cx: &FeatureContext<State>) -> Availability {
        Availability::visible_if(match self {
            Command::ChooseServer(server) => cx.player.world().host(*server).is_some(),
            Command::Close => has_something_to_close(&cx.view),

            Command::Present => !cx.player.shows.to_class,
            Command::EndPresenting => cx.player.shows.to_class,
            // While servers are selected for a partition, Enter creates the partition, even if a card is open.
            Command::EnterCard => {
                cx.player.selection().is_some()
                    && cx.view.availability(stage::Command::Part) == Availability::Hidden
            }
            _ => true,
        })
    }

    fn needs(&self, cx: &FeatureContext<State>) -> Vec<Need> {
        match *self {
            Command::Open(tab) | Command::OpenByKey(tab) | Command::PlayWith(tab) => cx.screen.needs_for(tab),
            Command::ShowTools => cx.screen.needs_for(cx.screen.open_panel()),
            Command::Browse(_) => vec![Need::Part(Part::Library)],
            Command::Play => vec![Need::Views(Views::Playing)],
            Command::Show(Scene::Welcome) => vec![Need::Views(Views::Lesson)],
            Command::Show(scene) => Vec::from_iter(LazyFeature::of_scene(scene).map(LazyFeature::need)),
            Command::OpenCard if cx.player.selected_server().is_some() => vec![LazyFeature::Inside.need()],
            Command::OpenCard => vec![LazyFeature::MessageCard.need()],
            Command::EnterCard => Vec::from_iter(cx.screen.card(cx.player).map(LazyFeature::need)),
            _ => Vec::new(),
        }
    }

    fn redirect(&self, cx: &FeatureContext<State>) -> Option<crate::features::Command> {
        let on_stage = match *self {
            Command::Tap(server)
            | Command::Select(server)
            | Command::ChooseServer(server)
            | Command::OpenMenu(server) => match answer_with(server, &cx.view) {
                _ if cx.player.scene == Scene::Welcome => return crash_or_restart(server, &cx.view),
                Some(answer) => return Some(answer.into()),
                None => stage::Command::Pick(server),
            },
            Command::Close if cx.view.availability(loading::Command::Cancel) == Availability::Enabled => {
                return Some(loading::Command::Cancel.into());
            }
            Command::Close if !is_covered(&cx.view) => stage::Command::Clear,
            _ => return None,
        };
        (cx.view.availability(on_stage.clone()) == Availability::Enabled).then(|| on_stage.into())
    }

    fn run(self, _: &mut State, player: &mut Player, screen: &mut Screen) {
        match self {
            Command::SelectMessage(_) | Command::TapMessage(_) if player.scene == Scene::Welcome => {}
            Command::Tap(server) if screen.menu(player) == Some(Selected::Server(server)) => {
                player.deselect()
            }
            Command::Tap(server) => open_menu(Selected::Server(server), Focus::Menu, player, screen),
            Command::OpenMenu(server) => open_menu(Selected::Server(server), Focus::Card, player, screen),
            Command::TapMessage(id) => open_menu(Selected::Message(id), Focus::Menu, player, screen),
            Command::Select(server) => open_card(Selected::Server(server), player, screen),
            Command::SelectMessage(id) => open_card(Selected::Message(id), player, screen),
            Command::OpenCard => {
                if let Some(selected) = player.selection() {
                    open_card(selected, player, screen);
                    screen.focus(Focus::Card);
                }
            }
            Command::ChooseServer(server) => {
                screen.focus(Focus::On(Selected::Server(server)));
                open_card(Selected::Server(server), player, screen);
                screen.spare_why_not(player);
            }
            Command::NextMessage | Command::PreviousMessage => {
                match adjacent_message(player, self == Command::NextMessage) {
                    Some(id) => {
                        screen.focus(Focus::On(Selected::Message(id)));
                        open_card(Selected::Message(id), player, screen);
                        screen.spare_why_not(player);
                    }
                    None => player.notify(tr!("No messages are in flight")),
                }
            }
            Command::Deselect => {
                player.deselect();
                player.inspection.cell = None;
            }
            Command::EnterCard => screen.focus(Focus::Card),
            Command::Close => close(player, screen),
            Command::Open(tab) => {
                (player.scene, screen.tool_view.scenario_tab) = (Scene::Frame, ScenarioTab::Text);
                screen.open_tab(tab, player);
            }
            Command::OpenByKey(tab) => {
                screen.then(Command::Open(tab));
                screen.focus(Focus::Panel);
            }
            Command::Present | Command::EndPresenting => {
                (player.shows.to_class, screen.has_tried_full_screen) = (self == Command::Present, true);
                screen.shows_tools |= !player.shows.to_class && player.shows.host_panels;
                screen.effects.push(SideEffect::FullScreen(player.shows.to_class));
            }
            Command::Show(scene) => {
                player.show_scene(scene);
                // When the visitor leaves the cluster view, close the tool panels. A lesson or cluster that they open next then starts
                // without the tools. The tools stay open if the host page has chosen which panels to show.
                screen.shows_tools &= player.shows.host_panels || scene == Scene::Frame;
                match scene {
                    Scene::Lessons => screen.focus(Focus::Library),
                    Scene::Frame => {}
                    _ => screen.focus(Focus::Turn),
                }
            }
            Command::Browse(page) => {
                screen.location.library_page = page;
                screen.then(Command::Show(Scene::Lessons));
            }
            Command::Play => {
                player.play_freely();
                screen.pause_for_reduced_motion(player);
                screen.shows_tools = player.shows.host_panels;
            }
            Command::PlayWith(tab) => {
                player.play_freely();
                screen.pause_for_reduced_motion(player);
                screen.then(Command::OpenByKey(tab));
            }
            Command::ShowTools => {
                screen.shows_tools = true;
                screen.focus(Focus::Drawer);
            }
            Command::HideTools => {
                screen.shows_tools = false;
                player.deselect();
                player.inspection.cell = None;
            }
            Command::Adapt(name, settings) => apply_setting(&name, *settings, player, screen),
            Command::ReduceMotion(reduce) => screen.motion.is_reduced = reduce,
        }
    }
}

/// Selects a server or a message, and opens its card. A server that has no card gets its menu.
fn open_card(selected: Selected, player: &mut Player, screen: &Screen) {
    let is_server = matches!(selected, Selected::Server(_));
    // A message would be gone before its card is read, even if the visitor may not pause.
    player.select(
        selected,
        screen.visible(player).shows(Panel::Card) && (!is_server || may_wait(player, screen)),
    );
    if is_server && !screen.has_server_cards(player) {
        player.inspection.opened = Opened::Menu;
    }
}

fn open_menu(selected: Selected, focus: Focus, player: &mut Player, screen: &mut Screen) {
    let is_shown = screen.visible(player).shows(Panel::Card);
    let is_message = matches!(selected, Selected::Message(_));
    player.select(selected, is_shown && (may_wait(player, screen) || is_message && player.has_guests()));
    player.inspection.opened = Opened::Menu;
    if is_shown {
        screen.focus(focus);
    }
}

/// Whether playback may wait for a menu or a card. It doesn't for servers that run the visitor's own Raft code, because they run outside
/// the simulation, and respond to an action only after a delay.
fn may_wait(player: &Player, screen: &Screen) -> bool {
    screen.allowed.allows("pause") && !player.has_guests()
}

/// The command for a click on a server on the start page: crash the server if it is running, and otherwise restart it.
fn crash_or_restart(server: ServerId, cx: &ViewContext) -> Option<crate::features::Command> {
    let runs = cx.player.world().server(server).is_some();
    let command = if runs { server::Command::CrashOne(server) } else { server::Command::RestartOne(server) };
    (cx.availability(command.clone()) == Availability::Enabled).then(|| command.into())
}

/// Turns a click on a server into an answer, if the open question asks for servers. Returns `None` while the tools are open, because a
/// click then opens the server's menu.
fn answer_with(server: ServerId, cx: &ViewContext) -> Option<lesson::Command> {
    let is_asked =
        |quiz: &player::Quiz| quiz.stage == QuizStage::Open && cx.screen.detail(cx.player) != Detail::Tools;
    match cx.player.quiz().filter(is_asked)?.question.kind {
        // In homework, a click doesn't submit an answer. Otherwise, a student who only wants to look at a server could lose a point.
        AnswerKind::Server if !cx.player.has_open_homework() => {
            Some(lesson::Command::Answer(QuizAnswer::Servers(ServerSet::from_iter([server]))))
        }
        AnswerKind::Servers => Some(lesson::Command::ChooseAnswer(server)),
        _ => None,
    }
}

/// Applies a setting that the host page has changed, without restarting the run.
fn apply_setting(
    name: &str,
    (options, error): (Options, Option<String>),
    player: &mut Player,
    screen: &mut Screen,
) {
    match name {
        "speed" => player.set_speed(options.speed),
        "panels" => {
            (screen.panels, screen.tab) = (options.panels, options.panels.first_tab());
            (screen.shows_tools, player.scene) = (options.names_panels, Scene::Frame);
            options.adapt(player);
        }
        _ => screen.allowed = options.controls,
    }
    if let Some(error) = error {
        player.warn(error);
    }
}

/// The next or previous message in flight, in the order of sending.
fn adjacent_message(player: &Player, forward: bool) -> Option<MessageId> {
    let ids: Vec<MessageId> = player.world().flights().map(|(id, _)| id).collect();
    let current = ids.iter().position(|id| player.selection() == Some(Selected::Message(*id)));
    let index = match current {
        Some(index) if forward => (index + 1) % ids.len(),
        None if forward => 0,
        index => index.unwrap_or(0).checked_sub(1).unwrap_or(ids.len().saturating_sub(1)),
    };
    ids.get(index).copied()
}

/// Whether a dialog or a progress bar is covering the picture of the cluster. The *Close* command closes these first,
/// before anything inside the picture.
fn is_covered(cx: &ViewContext) -> bool {
    let ViewContext { player, screen, .. } = cx;
    let is_loading =
        player.is_under_way() || player.is_opening() || player.percent_of_cluster_log().is_some();
    screen.has_any_dialog() || is_loading
}

fn is_explaining(player: &Player) -> bool {
    player.inspection.spotlight.story().is_some() || player.inspection.spotlight.evidence().is_some()
}

fn has_something_to_close(cx: &ViewContext) -> bool {
    let on_stage =
        cx.player.selection().is_some() || cx.availability(stage::Command::Clear) == Availability::Enabled;
    is_covered(cx)
        || on_stage
        || cx.player.shows.to_class
        || cx.availability(loading::Command::Cancel) == Availability::Enabled
        || cx.player.inspection.cell.is_some()
        || is_explaining(cx.player)
        || !cx.player.notices.list().is_empty()
}

/// Closes the frontmost thing that is open, such as a dialog, a card or the notices.
fn close(player: &mut Player, screen: &mut Screen) {
    match () {
        () if screen.has_any_dialog() => screen.close_dialog(player),
        () if player.percent_of_cluster_log().is_some() => {
            player.cancel_all();
            screen.then(files::Command::StopReading);
        }
        () if player.is_under_way() || player.is_opening() => player.cancel_all(),
        () if player.selection().is_some() => {
            player.deselect();
            screen.focus(Focus::Back);
        }
        () if player.inspection.cell.is_some() => player.inspection.cell = None,
        () if is_explaining(player) => player.inspection.spotlight = Spotlight::Off,
        () if player.shows.to_class && player.notices.list().is_empty() => {
            screen.then(Command::EndPresenting)
        }
        () => {
            player.notices.clear();
            screen.focus(Focus::Back);
        }
    }
}
