//! What the page shows.

use player::{Audience, Spotlight, Touch};
use sim::MessageId;

use super::State;
use crate::control::{Control, button};
use crate::features::prelude::*;
use crate::features::shared::options::Options;
use crate::features::{lesson, loading, stage};

commands! {
    "look", "View" {
        /// Open a server's card with its number, which also moves the focus there.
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
        /// Show only what an audience needs.
        Present = button("present", "Present", "Present on a projector")
            .help("Show only the sentence, the cluster and the logs, in large letters").keys(&["P"]);
        /// Show everything again.
        EndPresenting = button("present", "", "End the presentation").icon(icon::CLOSE).keys(&["P"]);
        /// Cancel a long jump through time, or else close what is open: the help, or else the card.
        Close = button("close", "", "Close").icon(icon::CLOSE).keys(&["Escape"]).always();
        /// Show more or less of the page.
        Show(Scene) => SCENES;
        /// Open a server's card.
        Select(ServerId) = one_of(&["choose-server"]);
        /// Open a message's card.
        SelectMessage(MessageId) = one_of(&["next-message", "previous-message"]);
        /// Show a panel with its key, which also moves the focus there.
        OpenByKey(Tab);
        /// The host page has changed one of its settings. The others are the same as before.
        Adapt(String, Box<(Options, Vec<String>)>);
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
        button("for-operators", "I run a cluster", "Try what could happen to your cluster").always(),
    ),
    (
        Scene::For(Audience::Lecturers),
        button("for-lecturers", "I teach", "See what there is for lectures and homework").always(),
    ),
    (
        Scene::Incident,
        button("incident", "Your logs", "See an incident in the logs of your cluster").always(),
    ),
    (Scene::Plan, button("plan", "Your plan", "Plan a cluster").always()),
    (Scene::Simple, button("let-me-play", "Let me play", "Play with the cluster").always()),
    (Scene::Full, button("all-tools", "All tools", "Show all tools").always()),
];

impl Does<State> for Command {
    fn offer(&self, room: &Room<State>) -> Offer {
        Offer::present(match self {
            Command::ChooseServer(server) => room.world().host(*server).is_some(),
            Command::Close => has_something_to_close(room),

            Command::Present => !room.presents,
            Command::EndPresenting => room.presents,
            // Enter separates the selected servers, even while a card is open.
            Command::EnterCard => {
                room.selection.is_some() && room.offer(stage::Command::Part) == Offer::Absent
            }
            _ => true,
        })
    }

    fn needs(&self, room: &Room<State>) -> Vec<Need> {
        match *self {
            Command::Open(tab) | Command::OpenByKey(tab) => room.screen.needs_for(tab),
            Command::Show(scene) => Vec::from_iter(LazyFeature::of_scene(scene).map(LazyFeature::need)),
            Command::EnterCard => Vec::from_iter(LazyFeature::of_card(room).map(LazyFeature::need)),
            _ => Vec::new(),
        }
    }

    fn instead(&self, room: &Room<State>) -> Option<crate::features::Command> {
        let on_stage = match *self {
            Command::Select(server) | Command::ChooseServer(server) if room.is_plain() => {
                return match room.touch_on(server)? {
                    Touch::Answer(answer) => Some(lesson::Command::Answer(answer).into()),
                    Touch::Choose => Some(lesson::Command::ChooseAnswer(server).into()),
                    Touch::Act(_) => None,
                };
            }
            Command::Select(server) | Command::ChooseServer(server) => stage::Command::Pick(server),
            Command::Close if room.offer(loading::Command::Cancel) == Offer::Yes => {
                return Some(loading::Command::Cancel.into());
            }
            Command::Close if !is_covered(room) => stage::Command::Clear,
            _ => return None,
        };
        (room.offer(on_stage.clone()) == Offer::Yes).then(|| on_stage.into())
    }

    fn run(self, own: &mut State, player: &mut Player, screen: &mut Screen) {
        let has_card = screen.visible(player).shows(Panel::Card);
        match self {
            Command::Select(server) | Command::ChooseServer(server) if player.is_plain() => {
                player.touch(server)
            }
            Command::SelectMessage(_) if player.is_plain() => {}
            Command::Select(server) => player.select(Selected::Server(server), has_card),
            Command::SelectMessage(message) => player.select(Selected::Message(message), has_card),
            Command::ChooseServer(server) => {
                screen.focus(Focus::On(Selected::Server(server)));
                player.select(Selected::Server(server), has_card);
            }
            Command::NextMessage | Command::PreviousMessage => {
                match neighbour(player, self == Command::NextMessage) {
                    Some(id) => {
                        screen.focus(Focus::On(Selected::Message(id)));
                        player.select(Selected::Message(id), has_card);
                    }
                    None => player.notify("No message is in flight at the moment".to_owned()),
                }
            }
            Command::EnterCard => screen.focus(Focus::Card),
            Command::Close => close(player, screen),
            Command::Open(tab) => {
                if player.scene != Scene::Full {
                    screen.then(Command::Show(Scene::Full));
                }
                screen.open_tab(tab);
            }
            Command::OpenByKey(tab) => {
                screen.open_tab(tab);
                screen.focus(Focus::Panel);
            }
            Command::Present | Command::EndPresenting => {
                (player.presents, screen.has_filled) = (self == Command::Present, true);
                screen.effects.push(SideEffect::FullScreen(player.presents));
            }
            Command::Show(scene) => {
                player.show_scene(scene);
                match scene {
                    Scene::For(_) | Scene::Incident | Scene::Plan => screen.focus(Focus::Turn),
                    _ => (own.last_scene, screen.habits.has_changed) = (Some(scene), true),
                }
            }
            Command::Adapt(name, settings) => adapt(&name, *settings, player, screen),
            Command::ReduceMotion(reduce) => screen.reduced_motion = reduce,
        }
    }
}

/// The host page has changed a setting, and the run goes on.
fn adapt(name: &str, (options, wrong): (Options, Vec<String>), player: &mut Player, screen: &mut Screen) {
    match name {
        "speed" => player.set_speed(options.speed),
        "panels" => {
            (screen.panels, screen.tab, player.scene) =
                (options.panels, options.panels.first_tab(), Scene::Full);
            options.panels.fit(player);
        }
        _ => screen.allowed = options.controls,
    }
    if let Some(wrong) = wrong.into_iter().find(|wrong| wrong.starts_with(name)) {
        player.warn(wrong);
    }
}

/// The next or previous message in flight, in the order of sending.
fn neighbour(player: &Player, forward: bool) -> Option<MessageId> {
    let ids: Vec<MessageId> = player.world().flights().map(|(id, _)| id).collect();
    let here = ids.iter().position(|id| player.selection == Some(Selected::Message(*id)));
    let place = match here {
        Some(place) if forward => (place + 1) % ids.len(),
        None if forward => 0,
        place => place.unwrap_or(0).checked_sub(1).unwrap_or(ids.len().saturating_sub(1)),
    };
    ids.get(place).copied()
}

/// Whether something is in front of the stage, which closes first.
fn is_covered(hall: &Hall) -> bool {
    hall.screen.has_any_dialog() || hall.presents || hall.is_under_way() || hall.is_opening()
}

fn is_explaining(player: &Player) -> bool {
    player.spotlight.story().is_some() || player.spotlight.evidence().is_some()
}

fn has_something_to_close(hall: &Hall) -> bool {
    let on_stage = hall.selection.is_some() || hall.offer(stage::Command::Clear) == Offer::Yes;
    is_covered(hall)
        || on_stage
        || hall.offer(loading::Command::Cancel) == Offer::Yes
        || hall.cell.is_some()
        || is_explaining(hall)
        || !hall.notices.list().is_empty()
}

/// Closes what is in front.
fn close(player: &mut Player, screen: &mut Screen) {
    match () {
        () if screen.has_any_dialog() => screen.close_dialog(player),
        () if player.presents && player.notices.list().is_empty() => screen.then(Command::EndPresenting),
        () if player.presents => player.notices.clear(),
        () if player.is_under_way() || player.is_opening() => player.cancel_all(),
        () if player.selection.is_some() => {
            player.deselect();
            screen.focus(Focus::Back);
        }
        () if player.cell.is_some() => player.cell = None,
        () if is_explaining(player) => player.spotlight = Spotlight::Off,
        () => {
            player.notices.clear();
            screen.focus(Focus::Back);
        }
    }
}
