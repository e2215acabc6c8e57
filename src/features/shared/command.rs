//! How a feature declares its commands (`commands!`) and handles them (`CommandHandler`).

use player::Player;

use crate::control::Control;
use crate::features::Command;
use crate::features::shared::availability::Availability;
use crate::features::shared::context::FeatureContext;
use crate::features::shared::need::Need;
use crate::features::shared::screen::Screen;

/// The handler for a feature's commands, implemented by its `Command` enum. `S` is the feature's state.
#[allow(unused_variables, reason = "most commands need none of this")]
pub(crate) trait CommandHandler<S> {
    /// Whether the command is enabled, disabled or hidden at the moment. An implementation doesn't need to check whether the host page has
    /// locked the command, because the page checks that separately.
    fn availability(&self, cx: &FeatureContext<S>) -> Availability {
        Availability::Enabled
    }

    /// A host page can lock (forbid) controls. If the command depends on a second control besides its own, and the second control is
    /// locked, returns that control's id.
    fn missing(&self, cx: &FeatureContext<S>) -> Option<&'static str> {
        None
    }

    /// The lazily loaded code and lesson texts that must be downloaded before the command runs. The chunk that contains the command's own
    /// feature doesn't need to be listed.
    fn needs(&self, cx: &FeatureContext<S>) -> Vec<Need> {
        Vec::new()
    }

    /// Another feature's command to run instead of this one, if any. Only called for features in the main bundle.
    fn redirect(&self, cx: &FeatureContext<S>) -> Option<Command> {
        None
    }

    /// Runs the command. Side effects and follow-up commands are queued in `screen`.
    fn run(self, state: &mut S, player: &mut Player, screen: &mut Screen);
}

/// Declares the `Command` enum of a feature, with the [`Control`] of each variant. Buttons, shortcuts, the help,
/// `docs/controls.md` and the locks are all generated from this list.
///
/// ```text
/// commands! {
///     "server", "Selected server" { // the group that a host page can lock, and the section in the help
///         /// Cut all of its links.
///         CutOff = button("cut-off", "Cut off", "Cut off").keys(&["x"]);
///         Do(ServerAction) => SERVER_ACTIONS;
///         TypeRequest(String);
///     }
/// }
/// ```
///
/// | variant | control |
/// | --- | --- |
/// | `Name = CONTROL;` | a constant expression, with `crate::control::*` in scope: `button(…)`, `one_of(…)`, `IDLE` |
/// | `Name(A, B) = CONTROL;` | one control for all values. The control can't have a shortcut, because a key carries no value |
/// | `Name(A) => TABLE;` | one control for each value, from a `&[(A, Control)]`. Other values can't be locked |
/// | `Name;` or `Name(A, B);` | none, so no host page can lock the command |
///
/// A shortcut works only if the section's title is listed in `SECTIONS` in `shared/keys.rs`. The feature must implement
/// [`CommandHandler`] for the enum. For a feature without commands, `commands! {}` declares an empty enum and its handler.
macro_rules! commands {
    () => {
        /// This feature has no commands.
        #[derive(Clone, PartialEq, Debug)]
        pub enum Command {}

        impl Command {
            pub(in crate::features) fn control(&self) -> &'static $crate::control::Control {
                match *self {}
            }

            pub(in crate::features) fn group() -> $crate::features::shared::controls::Group {
                Default::default()
            }
        }

        impl $crate::features::shared::command::CommandHandler<State> for Command {
            fn run(self, _: &mut State, _: &mut Player, _: &mut Screen) {}
        }
    };
    ($group:literal, $title:literal { $(
        $(#[$doc:meta])* $name:ident $(($($field:ty),+))? $(= $control:expr)? $(=> $table:expr)?;
    )+ }) => {
        /// The commands of this feature.
        #[derive(Clone, PartialEq, Debug)]
        pub enum Command {
            $($(#[$doc])* $name $(($($field),+))?,)+
        }

        impl Command {
            /// The control of this command: its button, its keyboard shortcuts, and the id with which a host page can lock it.
            pub fn control(&self) -> &'static $crate::control::Control {
                use $crate::features::shared::command::control_of;
                match self {
                    $(Command::$name { .. } => control_of!(self $name [$($control)?] [$($table)?]),)+
                }
            }

            /// The controls of this feature. Each is paired with its command, unless the command needs a value that the control
            /// doesn't determine.
            #[allow(unused_mut, reason = "a command adds any number of controls")]
            pub(in crate::features) fn group() -> $crate::features::shared::controls::Group {
                use $crate::features::shared::command::add;
                let mut all = $crate::features::shared::controls::Group { name: $group, title: $title, commands: Vec::new() };
                $(add!(all $name [$($($field)+)?] [$($control)?] [$($table)?]);)+
                all
            }
        }
    };
}
pub(in crate::features) use commands;

/// For `commands!`: the control of one variant, given as `command Name [control] [table]`.
macro_rules! control_of {
    ($command:tt $name:ident [] []) => {
        &$crate::control::FREE
    };
    ($command:tt $name:ident [$control:expr] []) => {{
        #[allow(unused_imports, reason = "some controls are named constants")]
        use $crate::control::*;
        const CONTROL: Control = $control;
        &CONTROL
    }};
    ($command:tt $name:ident [] [$table:expr]) => {
        match $command {
            Command::$name(value) => $crate::features::shared::command::find($table, value),
            #[allow(unreachable_patterns, reason = "it may be the only command")]
            _ => &$crate::control::FREE,
        }
    };
}
pub(in crate::features) use control_of;

/// For `commands!`: adds the controls of one variant to a group, given as `group Name [fields] [control] [table]`.
macro_rules! add {
    ($all:ident $name:ident [$($field:ty)*] [] []) => {};
    ($all:ident $name:ident [] [$control:expr] []) => {
        $all.add(Command::$name.into())
    };
    ($all:ident $name:ident [$($field:ty)+] [$control:expr] []) => {
        $all.add_control($crate::features::shared::command::control_of!(_ $name [$control] []))
    };
    ($all:ident $name:ident [$($field:ty)+] [] [$table:expr]) => {
        for (value, _) in $table {
            $all.add(Command::$name(value.clone()).into());
        }
    };
}
pub(in crate::features) use add;

/// Looks up the control for a value. A value that isn't in the table can't be locked.
pub(in crate::features) fn find<T: PartialEq>(table: &'static [(T, Control)], value: &T) -> &'static Control {
    let control = table.iter().find(|(known, _)| known == value).map(|(_, control)| control);
    control.unwrap_or(&crate::control::FREE)
}
