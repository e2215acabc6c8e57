//! Says how long a planned cluster is without a leader, and how slow a write is (`docs/plan.md`).
//!
//! A [`PlanForm`] has what people enter. It becomes a [`Blueprint`], and a [`Forecast`] simulates that, piece by piece:
//!
//! ```
//! let blueprint = planner::PlanForm::default().read().unwrap();
//! let mut forecast = planner::Forecast::new(blueprint);
//! while forecast.report().is_none() {
//!     forecast.sharpen();
//! }
//! assert!(forecast.report().unwrap().headline.starts_with("After a crash"));
//! ```
//!
//! Each run is a scenario (`runs`), so the page can play the run behind a figure. [`Forecast::sharpen`] does a few runs at a
//! time, always in the same order. The page, the terminal and the SVG file show the same [`PlanReport`].
//! `tests/real_etcd.rs` and `tests/real_hashicorp.rs` hold the simulation to the measurements of real clusters.

mod assumptions;
mod blueprint;
mod flags;
mod forecast;
mod form;
mod loose;
mod majority;
mod meaning;
mod pairs;
mod ping;
mod place;
mod placement;
mod product;
mod regions;
mod report;
mod runs;
mod sites;
mod svg;
mod times;

pub use blueprint::Blueprint;
pub use forecast::Forecast;
pub use form::{FormField, PlanForm};
pub use product::{Product, Timeouts};
pub use regions::{other_regions, regions};
pub use report::{PlanReport, ReportSection, ReportTopic};
pub use runs::{Stability, TITLE, Takeover};
