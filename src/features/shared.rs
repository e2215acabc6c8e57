//! The building blocks that all features use, and the views that several features share. Nothing here imports a feature.
//!
//! Start with `feature`, [`command`] and `context`.
//!
//! | topic | modules |
//! | --- | --- |
//! | a feature's hooks, and what it sees | `feature`, `context`, `frame_request`, [`screen`], [`mode`] |
//! | commands, their controls and keys | [`command`], [`availability`], [`controls`], [`keys`] |
//! | the host page's options and locks | [`options`], [`panels`], [`allowed`], `lists`, `session` |
//! | loading on first use | [`part`], [`need`], [`views`] |
//! | the screen space that a lesson needs | `plan` |
//! | when to redraw | `pane`, `pace` |
//! | views and inputs | `draw`, `art`, `timer_arc`, `card`, `classes`, `editor`, `draft_bar`, `request`, `local`, [`filter`] |
//! | settings of the simulated world | [`dial`], [`quantity`], `typed` |

pub(crate) mod action_menu;
pub mod allowed;
pub(crate) mod art;
pub mod availability;
pub(crate) mod card;
pub(crate) mod classes;
pub mod command;
pub(crate) mod context;
pub mod controls;
pub mod dial;
pub(crate) mod draft_bar;
pub(crate) mod draw;
pub(crate) mod earlier_figures;
pub(crate) mod editor;
pub(crate) mod episodes;
pub(crate) mod feature;
pub mod filter;
pub(crate) mod frame_request;
pub(crate) mod job;
pub mod keys;
pub(crate) mod library_page;
mod lists;
pub(crate) mod local;
pub mod mode;
pub mod need;
pub(crate) mod notes;
pub mod options;
pub(crate) mod pace;
pub(crate) mod pane;
pub mod panels;
pub mod part;
pub(crate) mod plan;
pub mod quantity;
pub(crate) mod refusal;
pub(crate) mod request;
pub mod route;
pub(crate) mod rules;
pub mod screen;
pub(crate) mod session;
pub(crate) mod things_to_try;
pub(crate) mod timer_arc;
pub(crate) mod tool_view;
pub(crate) mod typed;
pub mod views;
