//! The boundary between the main bundle and a [part](crate::features::parts), which is a lazily loaded chunk of code.

use std::any::Any;
use std::rc::Rc;

use player::Player;

use super::availability::Availability;
use super::context::ViewContext;
use super::feature::Feature;
use super::need::Need;
use super::screen::Screen;
use crate::features::{Command, LazyFeature};

/// Wraps a large value in a command, so that it is cloned and compared by pointer. The main bundle then doesn't need the value's own
/// `Clone` and `PartialEq` code, which stays in a lazily loaded chunk.
#[derive(Debug)]
pub struct SharedValue<T>(pub Rc<T>);

impl<T: Clone> SharedValue<T> {
    pub(crate) fn unpack(self) -> T {
        Rc::unwrap_or_clone(self.0)
    }
}

impl<T> Clone for SharedValue<T> {
    fn clone(&self) -> SharedValue<T> {
        SharedValue(Rc::clone(&self.0))
    }
}

impl<T> PartialEq for SharedValue<T> {
    fn eq(&self, other: &SharedValue<T>) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

/// A lazily loaded chunk of code, or a lesson's text, could not be downloaded.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct DownloadError;

#[cfg(feature = "split")]
impl From<wasm_split_helpers::SplitLoaderError> for DownloadError {
    fn from(_: wasm_split_helpers::SplitLoaderError) -> DownloadError {
        DownloadError
    }
}

/// A function that creates a feature's state. Each lazily loaded chunk has one, which returns `None` for features of other chunks.
pub(crate) type Constructor = fn(LazyFeature) -> Option<Box<dyn Loaded>>;

/// The state of a lazily loaded feature, once the feature has loaded. This trait is a type-erased version of `CommandHandler`: its methods
/// accept any command, and ignore the commands of other features.
pub(crate) trait Loaded: Feature + Any {
    fn availability(&self, command: &Command, cx: &ViewContext) -> Availability;
    fn missing(&self, command: &Command, cx: &ViewContext) -> Option<&'static str>;
    fn needs(&self, command: &Command, cx: &ViewContext) -> Vec<Need>;
    fn run(&mut self, command: Command, player: &mut Player, screen: &mut Screen);
}

/// Defines an async function that downloads a part (a lazily loaded chunk), and then runs `body` from that part. Code that is reachable
/// only through the returned value is placed in the part's files.
///
/// ```text
/// entry! { pub fn name() -> Type, in chunk { body } }
/// ```
///
/// This defines `async fn name() -> Result<Type, DownloadError>`. Without the Cargo feature `split`, the function returns at once.
macro_rules! entry {
    ($(#[$doc:meta])* $vis:vis fn $name:ident() -> $type:ty, in $part:ident { $($body:tt)* }) => {
        $(#[$doc])*
        #[cfg(feature = "split")]
        #[wasm_split_helpers::wasm_split($part, fallible)]
        $vis fn $name() -> Result<$type, $crate::features::shared::part::DownloadError> {
            Ok({ $($body)* })
        }

        $(#[$doc])*
        #[cfg(not(feature = "split"))]
        $vis async fn $name() -> Result<$type, $crate::features::shared::part::DownloadError> {
            Ok({ $($body)* })
        }
    };
}
pub(crate) use entry;
