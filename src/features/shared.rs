//! What all features are built from, and what several of them draw. Nothing here imports a feature.

pub mod allowed;
pub mod availability;
pub(crate) mod card;
pub(crate) mod classes;
pub mod command;
pub(crate) mod context;
pub mod controls;
pub mod dial;
pub(crate) mod draw;
pub(crate) mod editor;
pub(crate) mod feature;
pub mod filter;
pub mod keys;
mod lists;
pub(crate) mod local;
pub mod need;
pub mod options;
pub(crate) mod pace;
pub(crate) mod pane;
pub mod panels;
pub mod part;
pub mod quantity;
pub(crate) mod request;
pub mod screen;
pub(crate) mod session;
pub(crate) mod typed;
