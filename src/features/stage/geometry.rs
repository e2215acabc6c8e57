//! Where things stand. Lengths are in the units of the picture, in which a server always has about the radius `BODY`.
//!
//! `fit` chooses a [`Layout`] for the size of the picture, which gives the servers and the clients their places. All words outside
//! of them stand on a [`Plate`], which takes the first free place in the [`Space`], or is left out.

mod fit;
mod layout;
mod plate;
mod seats;
mod space;
mod trajectory;

pub(super) use fit::Needs;
#[cfg(test)]
pub(super) use layout::BODY;
pub(super) use layout::{ClientSet, ClientStyle, Layout, Shape, figure_of};
pub(super) use plate::{BASELINE, Plate, fitted_line, rectangle, usual_width};
pub(super) use space::Space;
pub(super) use trajectory::Trajectory;
