//! The line of each event.
//!
//! A line can have several events, so its number doesn't tell them apart. While a run is read, every field called `line`
//! therefore holds an *ordinal*: the events of a file are counted from 0. The finished run gets the real line numbers.

/// The line of each ordinal.
#[derive(Default)]
pub(crate) struct EventLines(Vec<u32>);

impl EventLines {
    /// The ordinal of a further event, which is in this line.
    pub(crate) fn add(&mut self, line: u32) -> u32 {
        self.0.push(line);
        self.0.len() as u32 - 1
    }

    pub(crate) fn line(&self, ordinal: u32) -> u32 {
        self.0[ordinal as usize]
    }
}
