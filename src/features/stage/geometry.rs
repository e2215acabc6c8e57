//! Where things stand. Lengths are in the units of the picture, in which a server always has about the radius `BODY`.
//!
//! `fit` chooses a [`Layout`] for the size of the picture, which gives the servers and the `clients` their places. Lessons also have
//! `rows` and the `shop`. All words outside of the figures stand on a [`Plate`], which takes the first free place in the [`Space`], or is left out.

mod clients;
mod fit;
mod layout;
mod lettering;
mod plate;
mod rows;
mod seats;
mod shop;
mod space;
mod trajectory;

pub(super) use clients::{ClientSet, ClientStyle, Shop, figure_of};
pub(super) use fit::Needs;
#[cfg(test)]
pub(super) use layout::BODY;
pub(super) use layout::{Layout, Shape};
pub(super) use plate::{BASELINE, Plate, fitted_line, rectangle, usual_width};
#[cfg(not(target_arch = "wasm32"))]
pub(crate) use rows::height_of_rows;
pub(super) use shop::{SEAT, TICKET};
pub(super) use space::Space;
pub(super) use trajectory::Trajectory;
