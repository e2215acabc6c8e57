//! Presets for messages, disks and clocks.

use player::servers::all_servers;
use sim::{Action, ClockRate, LinkAction, Links, Permille, Refused, ServerAction, Span};

use crate::features::prelude::*;
use crate::features::shared::dial::{WorldSetting, latency};
use crate::features::shared::draw::choice;
use crate::features::world;

/// A preset for the faults of messages, disks and clocks.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Preset {
    /// Nothing fails.
    Calm,
    /// Messages and disks vary in speed.
    Jittery,
    /// Messages are lost or duplicated.
    Lossy,
    /// Messages and disks have all kinds of faults, and clocks run at different speeds.
    Chaos,
}

/// The clock rates that presets use, in thousandths of normal speed, for S1 to S9.
const EXACT: [u16; 9] = [1_000; 9];
const UNEVEN: [u16; 9] = [1_000, 1_050, 950, 1_020, 980, 1_040, 960, 1_010, 990];

impl Preset {
    /// All presets, from the mildest to the worst.
    pub const ALL: [Preset; 4] = [Preset::Calm, Preset::Jittery, Preset::Lossy, Preset::Chaos];

    /// The actions that apply this preset. The list is empty if the preset is already active.
    pub fn actions(self, world: &World) -> Vec<Action> {
        let (usual, usual_disk) = (world.setup().latency, world.setup().disk_latency);
        let (latency, disk, [loss, duplication, reordering], clocks) = match self {
            Preset::Calm => (usual, usual_disk, [0, 0, 0], EXACT),
            Preset::Jittery => (Span::millis(2, 45), Span::millis(1, 12), [0, 0, 100], EXACT),
            Preset::Lossy => (usual, usual_disk, [200, 50, 0], EXACT),
            Preset::Chaos => (Span::millis(2, 60), Span::millis(1, 20), [150, 100, 200], UNEVEN),
        };
        let rate = |permille| Permille::new(permille).unwrap_or(Permille::ZERO);
        let links = [
            LinkAction::SetLatency(latency),
            LinkAction::SetLoss(rate(loss)),
            LinkAction::SetDuplication(rate(duplication)),
            LinkAction::SetReordering(rate(reordering)),
        ];
        let clock = |server: ServerId| {
            let index = usize::from(server.number() - 1) % clocks.len();
            ServerAction::SetClock(ClockRate::new(clocks[index]).unwrap_or(ClockRate::TRUE))
        };
        let of_server = |server| {
            [ServerAction::SetDiskLatency(disk), clock(server)].map(|action| Action::Server(server, action))
        };
        let links = links.map(|action| Action::Links(Links::ALL, action)).into_iter();
        let servers = all_servers(world).iter().flat_map(of_server);
        links.chain(servers).filter(|action| !changes_nothing(world, action)).collect()
    }

    /// The active preset, if any.
    pub fn of(world: &World) -> Option<Preset> {
        Preset::ALL.into_iter().find(|preset| preset.actions(world).is_empty())
    }
}

/// Whether an action would change nothing. A latency that was never set counts as having the default value.
fn changes_nothing(world: &World, action: &Action) -> bool {
    match action {
        Action::Links(links, LinkAction::SetLatency(span)) => {
            links.iter().all(|(from, to)| latency(world.link(from, to), world) == *span)
        }
        Action::Server(server, ServerAction::SetDiskLatency(span)) => {
            WorldSetting::Disk(Some(*server)).read(world).value == Some((*span).into())
        }
        action => world.check(action) == Err(Refused::NothingToChange),
    }
}

/// A button for each preset, and a description of the chosen one.
pub(super) fn presets(player: &Player, on: &Callback<Command>) -> Html {
    let chosen = Preset::of(player.world());
    let command = |preset| Command::World(world::Command::Apply(preset));
    let description = chosen.map_or(translatable("You have changed the settings yourself"), |preset| {
        command(preset).control().help
    });
    html! {
        <section class="presets" role="group" aria-label={translated("Presets")}>
            for preset in Preset::ALL {
                { choice(command(preset), chosen == Some(preset), on) }
            }
            <p>{ translated(description) }</p>
        </section>
    }
}
