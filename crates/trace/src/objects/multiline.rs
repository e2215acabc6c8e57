//! Puts objects together that are printed over several lines.

use crate::objects::json;

/// An object whose end is in a later line.
pub(crate) struct MultilineObject {
    /// Its first line.
    pub(crate) line: u32,
    pub(crate) text: String,
    /// Where it begins in the text.
    start: usize,
    /// The number of lines so far.
    pub(crate) count: u32,
    /// How many objects and lists are open.
    depth: u32,
}

/// What a line does to the object.
pub(crate) enum Continuation {
    Continues,
    Ends,
    /// The line doesn't belong to it.
    Breaks,
}

impl MultilineObject {
    /// The object that begins at the end of this line. Other programs put a value after the brace.
    pub(crate) fn begin(number: u32, line: &str) -> Option<MultilineObject> {
        let start = line.strip_suffix('{')?.len();
        Some(MultilineObject { line: number, text: line.to_owned(), start, count: 1, depth: 1 })
    }

    pub(crate) fn add(&mut self, line: &str) -> Continuation {
        let first = line.trim_start();
        // Another thread's event can come in between. Inside an object, each line begins with a name.
        let may_follow = if self.depth == 1 { "\"}," } else { "\"}],{[-0123456789tfn" };
        if !first.starts_with(|c| may_follow.contains(c)) || !self.count_braces(first) {
            return Continuation::Breaks;
        }
        self.text.push('\n');
        self.text += line;
        self.count += 1;
        if self.depth == 0 {
            return Continuation::Ends;
        }
        // Checking rarely takes no time, and finds lines that only look as if they belonged to it.
        let is_damaged = || json::syntax_error(&self.text[self.start..]).is_some_and(|error| !error.is_cut);
        if 4 < self.count && self.count.is_power_of_two() && is_damaged() {
            Continuation::Breaks
        } else {
            Continuation::Continues
        }
    }

    /// Updates the depth. Returns false if a string is unterminated.
    fn count_braces(&mut self, line: &str) -> bool {
        let (mut is_text, mut is_escaped) = (false, false);
        for byte in line.bytes() {
            match byte {
                _ if is_escaped => is_escaped = false,
                b'\\' => is_escaped = is_text,
                b'"' => is_text = !is_text,
                b'{' | b'[' if !is_text => self.depth += 1,
                b'}' | b']' if !is_text => self.depth = self.depth.saturating_sub(1),
                _ => {}
            }
        }
        !is_text
    }
}
