//! What explains a run. Each statement about it is a value before it becomes words, so that a property test can check it on random runs.
//!
//! | module | says |
//! | --- | --- |
//! | [`decision`] | what a server has compared in one step, its verdict, and what has changed |
//! | [`knowledge`], [`belief`] | what one server knows of the others, and a headline about that |
//! | [`sight`] | the cluster as that server knows it, for the picture |
//! | [`variables`] | its variables of Figure 2 |
//! | [`marks`] | what has happened since the step before: deletions, votes and refusals |
//! | [`harm`] | which answers the run has proven wrong |
//! | `situation` | how the cluster stands |
//! | `narrator` | which episode of the [account](crate::account) the headline is about |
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
