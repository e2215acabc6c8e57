//! What a feature says about its commands.

use player::Player;

use crate::control::Control;
use crate::features::Command;
use crate::features::shared::availability::Availability;
use crate::features::shared::context::FeatureContext;
use crate::features::shared::need::Need;
use crate::features::shared::screen::Screen;

/// What the commands of a feature do. `S` is what it remembers.
#[allow(unused_variables, reason = "most commands need none of this")]
pub(crate) trait CommandHandler<S> {
    /// Whether it is available at the moment.
    fn availability(&self, cx: &FeatureContext<S>) -> Availability {
        Availability::Enabled
    }

    /// A locked control that it needs besides its own.
    fn missing(&self, cx: &FeatureContext<S>) -> Option<&'static str> {
        None
    }

    /// What must have arrived before it runs, besides its own part.
    fn needs(&self, cx: &FeatureContext<S>) -> Vec<Need> {
        Vec::new()
    }

    /// The command that it stands for at the moment, if it is another feature's. Only the first file has such commands.
    fn redirect(&self, cx: &FeatureContext<S>) -> Option<Command> {
        None
    }

    /// Does it.
    fn run(self, state: &mut S, player: &mut Player, screen: &mut Screen);
}

/// Declares the commands of a feature. The group has a name for host pages, and a title in the help.
///
/// After `=` stands how visitors reach the command; without it, nothing can lock it. After `=>` stands a table, if each
/// value has a control of its own.
macro_rules! commands {
    () => {
        /// Visitors can only look.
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
        $(#[$doc:meta])* $name:ident $(($($of:ty),+))? $(= $control:expr)? $(=> $table:expr)?;
    )+ }) => {
        /// What visitors can do here.
        #[derive(Clone, PartialEq, Debug)]
        pub enum Command {
            $($(#[$doc])* $name $(($($of),+))?,)+
        }

        impl Command {
            /// How visitors reach it.
            pub fn control(&self) -> &'static $crate::control::Control {
                use $crate::features::shared::command::control_of;
                match self {
                    $(Command::$name { .. } => control_of!(self $name [$($control)?] [$($table)?]),)+
                }
            }

            /// All that visitors can reach, one of each kind.
            #[allow(unused_mut, reason = "a command adds any number of controls")]
            pub(in crate::features) fn group() -> $crate::features::shared::controls::Group {
                use $crate::features::shared::command::add;
                let mut all = $crate::features::shared::controls::Group { name: $group, title: $title, commands: Vec::new() };
                $(add!(all $name [$($($of)+)?] [$($control)?] [$($table)?]);)+
                all
            }
        }
    };
}
pub(in crate::features) use commands;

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

macro_rules! add {
    ($all:ident $name:ident [$($of:ty)*] [] []) => {};
    ($all:ident $name:ident [] [$control:expr] []) => {
        $all.add(Command::$name.into())
    };
    ($all:ident $name:ident [$($of:ty)+] [$control:expr] []) => {
        $all.add_control($crate::features::shared::command::control_of!(_ $name [$control] []))
    };
    ($all:ident $name:ident [$($of:ty)+] [] [$table:expr]) => {
        for (value, _) in $table {
            $all.add(Command::$name(value.clone()).into());
        }
    };
}
pub(in crate::features) use add;

/// The control for a value.
pub(in crate::features) fn find<T: PartialEq>(table: &'static [(T, Control)], value: &T) -> &'static Control {
    let control = table.iter().find(|(known, _)| known == value).map(|(_, control)| control);
    control.unwrap_or(&crate::control::FREE)
}
