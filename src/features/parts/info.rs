//! The help, and the pages for implementers, operators and lecturers.

pub mod audiences;
pub mod help;

/// The page of the manual with the accessibility statement.
const ACCESSIBILITY: &str = "manual/accessibility/";
