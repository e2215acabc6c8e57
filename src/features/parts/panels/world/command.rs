//! The commands of the World panel.

use player::fresh;
use raft::Config;
use scenario::Scenario;
use sim::{Action, LinkAction, Refused, Setting, Setup};

use super::State;
use super::preset::Preset;
use crate::control::{Control, button};
use crate::features::prelude::*;
use crate::features::shared::dial::{LinkSelection, WorldSetting};
use crate::features::shared::quantity::Value;
use crate::features::shared::typed::Typed;

commands! {
    "world", "World" {
        /// Apply a preset.
        Apply(Preset) => PRESETS;
        /// Choose the links that the settings apply to.
        ChooseLinks(LinkSelection) = button("choose-links", "all links", "Set all links");
        /// Cut the chosen links.
        Cut = button("cut-links", "Cut", "Cut these links").help("Drop every message on these links");
        /// Heal the chosen links.
        Heal = button("heal-links", "Heal", "Heal these links").help("Let messages through again");
        /// Start the automatic requests.
        LoadOn = button("load-on", "Start", "Start automatic requests");
        /// Stop the automatic requests.
        LoadOff = button("load-off", "Stop", "Stop automatic requests");
        /// Switch one of Raft's options on or off.
        Switch(Setting) = button("option", "", "Change an option");
        /// Restart the run from the beginning with this setting.
        StartWith(Setting) = button("start-with", "Start again", "Start again with this option")
            .help("Restart from the beginning with this option, the same seed and the same settings");
        /// Switch on the options that production systems use.
        Complete = button("complete", "Use production options", "Use production options")
            .help("Switch on all options except leases, because leases rely on clocks");
        /// Use the options and the timeouts of etcd.
        LikeEtcd = button("like-etcd", "Like etcd", "Use the options and the timeouts of etcd");
        /// Use the options and the timeouts of hashicorp/raft.
        LikeHashicorp = button("like-hashicorp", "Like HashiCorp", "Use the options and the timeouts of hashicorp/raft")
            .help("Use Nomad's timeouts and the options of hashicorp/raft, the library in Consul, Nomad and Vault");
        /// Change a setting to this value. Sent when the visitor releases a slider or a handle.
        Set(WorldSetting, Option<Value>) = button("dial", "", "Change a network, disk, clock or load setting");
        /// Apply the typed value.
        Enter(WorldSetting) = one_of(&["dial"]);
        /// Update the text that the visitor is typing for this setting.
        Type(WorldSetting, String);
        /// Discard the typed value.
        Forget;
        /// Choose the disk that the setting applies to; `None` for all disks.
        ChooseDisk(Option<ServerId>);
    }
}

const PRESETS: &[(Preset, Control)] = &[
    (
        Preset::Calm,
        button("calm", "calm", "Calm network")
            .help("No messages are dropped at random, and all clocks run at normal speed"),
    ),
    (
        Preset::Jittery,
        button("jittery", "jittery", "Jittery network")
            .help("Make messages take 2–45 ms and disk writes 1–12 ms, and reorder one message in ten"),
    ),
    (
        Preset::Lossy,
        button("lossy", "lossy", "Lossy network")
            .help("Drop one in five messages, and duplicate one in twenty"),
    ),
    (
        Preset::Chaos,
        button("chaos", "chaos", "Chaos").help(
            "Delay, lose, duplicate and reorder messages, slow down the disks, and make clocks drift by 5 %",
        ),
    ),
];

/// The default interval between automatic requests.
const DEFAULT_LOAD: Duration = Duration::from_millis(250);

impl Command {
    /// The simulation action for this command, if the command maps to exactly one action.
    fn action(&self, state: &State) -> Option<Action> {
        match *self {
            Command::Cut => Some(Action::Links(state.ways.links(), LinkAction::Cut)),
            Command::Heal => Some(Action::Links(state.ways.links(), LinkAction::Heal)),
            Command::LoadOn => Some(Action::Set(Setting::LoadInterval(Some(DEFAULT_LOAD)))),
            Command::LoadOff => Some(Action::Set(Setting::LoadInterval(None))),
            Command::Switch(setting) => Some(Action::Set(setting)),
            _ => None,
        }
    }
}

impl CommandHandler<State> for Command {
    fn availability(&self, cx: &FeatureContext<State>) -> Availability {
        if *self == Command::Complete {
            let are_all_on = missing_options(cx.player).next().is_none();
            return Availability::disabled_if(
                are_all_on,
                translatable("All production options are already on"),
            );
        }
        if let Some(product) = self.product() {
            return Availability::disabled_if(
                changes_to_match(product, cx.player.world()).is_empty(),
                translatable("The cluster already has these options"),
            );
        }
        // Only a command that maps to exactly one simulation action can be checked in advance. Other commands, such as presets, are always
        // enabled. Applying a preset twice is harmless.
        self.action(cx.state)
            .map_or(Availability::Enabled, |action| Availability::of(cx.player.check(Ok(action))))
    }

    fn missing(&self, cx: &FeatureContext<State>) -> Option<&'static str> {
        // `LikeEtcd` and `LikeHashicorp` change both options and timeouts, so they are locked if the `option` or the `dial` control is
        // locked. This matters for older host pages, which don't know the ids of these two buttons and so can't lock them directly.
        ["option", "dial"].into_iter().find(|id| self.product().is_some() && !cx.screen.allowed.allows(id))
    }

    fn run(self, state: &mut State, player: &mut Player, _: &mut Screen) {
        match self {
            Command::Apply(preset) => player.act_all_or_report(preset.actions(player.world())),
            Command::ChooseLinks(ways) => state.ways = ways,
            Command::StartWith(setting) => start_with(setting, player),
            Command::Complete => player.act_all_or_report(missing_options(player).collect()),
            Command::LikeEtcd | Command::LikeHashicorp => {
                let changes = self.product().map(|product| changes_to_match(product, player.world()));
                player.act_all_or_report(changes.unwrap_or_default());
            }
            Command::Set(setting, value) => state.typed.release(setting, value, player),
            Command::Enter(setting) => state.typed.enter(setting, player),
            Command::Type(setting, text) => state.typed.type_in(setting, text, player),
            Command::Forget => state.typed = Typed::default(),
            Command::ChooseDisk(whose) => state.disk = whose,
            command => command.action(state).into_iter().for_each(|action| player.act(action)),
        }
    }
}

impl Command {
    /// For `LikeEtcd` and `LikeHashicorp`, returns the function that gives a `Setup` the settings of etcd or hashicorp/raft. Returns `None`
    /// for other commands.
    fn product(&self) -> Option<fn(&mut Setup)> {
        match self {
            Command::LikeEtcd => Some(Setup::make_like_etcd),
            Command::LikeHashicorp => Some(Setup::make_like_hashicorp),
            _ => None,
        }
    }
}

/// Restarts the run from the beginning with `setting` applied.
fn start_with(setting: Setting, player: &mut Player) {
    let mut setup = player.world().setup().clone();
    setup.set(setting);
    let run = setup.validate().and_then(|()| match player.has_scenario() {
        true => Experiment::new(Scenario { setup, ..player.run.scenario().clone() }),
        false => Ok(fresh(setup)),
    });
    match run {
        Ok(run) => player.begin(run),
        Err(error) => player.notify(Unavailable::World(Refused::BadSetting(error)).sentence()),
    }
}

/// The actions that switch on the options that production systems use. Options that are already on, or can't be switched on at the moment,
/// are left out.
fn missing_options(player: &Player) -> impl Iterator<Item = Action> {
    let complete = Setup { config: Config::complete(), ..Setup::default() }.unlike(&Setup::default());
    complete.into_iter().map(Action::Set).filter(|action| player.world().check(action).is_ok())
}

/// The actions that change `world` to the settings that `make_like` chooses. The actions are ordered so that the setup is valid after each
/// one. The `sessions` option is left as it is, because it can't be changed in the middle of a run.
fn changes_to_match(make_like: fn(&mut Setup), world: &World) -> Vec<Action> {
    let mut goal = world.setup().clone();
    make_like(&mut goal);
    goal.config.sessions = world.setup().config.sessions;
    let (mut now, mut missing, mut actions) = (world.setup().clone(), goal.unlike(world.setup()), Vec::new());
    let is_valid = |now: &Setup, setting: Setting| {
        let mut next = now.clone();
        next.set(setting);
        next.validate().is_ok()
    };
    while let Some(index) = missing.iter().position(|setting| is_valid(&now, *setting)) {
        now.set(missing[index]);
        actions.push(Action::Set(missing.remove(index)));
    }
    actions
}

#[cfg(test)]
mod tests;
