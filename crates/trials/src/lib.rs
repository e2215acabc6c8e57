//! Experiments: the same short scenario with many seeds, and what is measured in each run.
//!
//! A [`Question`] defines the curves of a diagram. Each [`Trial`] is a [`Scenario`](scenario::Scenario) of a few lines, so
//! anyone can open it and see where its value comes from. A [`Survey`] has the results of all trials. They depend only
//! on the cluster and the number of trials, not on who runs them or in which order.
//!
//! A trial begins with the lines of [`cluster_of`], which give a new cluster the conditions that a world has at one moment.
//! [`Past`] estimates how likely an outcome was at earlier moments of a run. `docs/experiments.md` describes the
//! experiments.
//!
//! ```
//! use sim::Setup;
//! use trials::{Question, Survey};
//!
//! let mut survey = Survey::new(Question::Takeover, &Setup::default(), 10);
//! while let Some(trial) = survey.next() {
//!     let value = trial.run();
//!     survey.note(value);
//! }
//! print!("{}", survey.csv());
//! ```

mod cluster;
mod curve;
mod past;
mod question;
mod survey;
mod trial;

pub use cluster::{changes_in, cluster_of};
pub use curve::{Curve, Point};
pub use past::{Chance, Chances, Past};
pub use question::{Question, Unit};
pub use survey::Survey;
pub use trial::Trial;
