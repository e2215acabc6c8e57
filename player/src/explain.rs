//! Explanations of a run. Each explanation is computed as a value before it is turned into text, so that a property test can check it on
//! random runs.
//!
//! | module | says |
//! | --- | --- |
//! | [`decision`] | what a server has compared in one step, its verdict, and what has changed |
//! | [`knowledge`], [`belief`] | what one server knows of the others, and a headline about that |
//! | [`sight`] | the cluster from one server's point of view, for the picture |
//! | [`variables`] | a server's state variables from Figure 2 |
//! | [`marks`] | what has happened since the previous step: deletions, votes and refusals |
//! | [`harm`] | which answers the run has proven wrong |
//! | `situation` | the overall state of the cluster |
//! | `narrator` | which episode of the [run's summary](crate::account) the headline is about |
//! | `caption` | what has just happened |
//! | `spotlight` | what has caused an event, or broken a guarantee |

pub mod belief;
pub(crate) mod caption;
pub mod decision;
pub mod harm;
pub mod knowledge;
pub mod marks;
mod narrator;
#[cfg(test)]
pub(crate) mod random_runs;
pub mod sight;
pub(crate) mod situation;
pub(crate) mod spotlight;
pub mod variables;
