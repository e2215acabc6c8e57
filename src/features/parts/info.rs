//! The help, and the pages for implementers, operators and lecturers.

pub mod audiences;
pub mod help;
