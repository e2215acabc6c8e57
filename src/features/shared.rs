//! What all features are built from, and what several of them draw.

pub mod allowed;
pub(crate) mod card;
pub(crate) mod causes;
pub(crate) mod classes;
pub mod command;
pub mod controls;
pub mod dial;
pub(crate) mod draw;
pub(crate) mod editor;
pub(crate) mod feature;
pub mod filter;
pub mod keys;
mod lists;
pub(crate) mod local;
pub(crate) mod locks;
pub mod offer;
pub mod options;
pub(crate) mod pace;
pub(crate) mod pane;
pub mod panels;
pub mod quantity;
pub(crate) mod request;
pub(crate) mod room;
pub mod screen;
pub(crate) mod typed;
