//! Computes the positions of everything in the picture of the cluster. Lengths are in SVG units, in which the radius of a server is always
//! about `BODY`.
//!
//! `fit` chooses a [`Layout`] for the size of the picture, which positions the servers and the `clients`. Lessons can also use the layouts
//! in `rows` and `shop`. All text outside of the servers and clients is drawn on a [`Plate`], a small box. A plate takes the first free
//! position in the [`Space`], and is omitted if there is none.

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
