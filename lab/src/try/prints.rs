//! Keeps what the programs print for their author: the lines that are neither a part of the protocol nor events.

use std::fmt;

use raft::ServerId;
use serde::{Deserialize, Serialize};

/// How much of a run is kept.
const MAX_BYTES: usize = 4 << 20;
/// A line of the protocol has one of these fields.
const PROTOCOL: [&str; 5] = ["\"wait\"", "\"dest\"", "\"disk\"", "\"note\"", "\"mistake\""];

/// The lines of one run, each after the name of its server.
#[derive(Clone, Default, Serialize, Deserialize)]
pub(super) struct Prints {
    text: String,
    /// The number of lines for which there was no room.
    left_out: u64,
}

impl Prints {
    /// Adds a line that a server has written, if it is a print.
    pub(super) fn add(&mut self, server: ServerId, line: &str, is_stderr: bool) {
        let is_protocol =
            !is_stderr && line.starts_with('{') && PROTOCOL.iter().any(|field| line.contains(field));
        let is_event = line.contains("\"server\"") || line.contains("\"Server\"");
        if is_protocol || is_event || line.is_empty() {
            return;
        }
        if 0 < self.left_out || MAX_BYTES < self.text.len() + line.len() {
            self.left_out += 1;
            return;
        }
        // An adapter adds this prefix to keep both streams in order.
        self.text += &format!("{server}: {}\n", line.strip_prefix("stderr: ").unwrap_or(line));
    }

    pub(super) fn is_empty(&self) -> bool {
        self.text.is_empty() && self.left_out == 0
    }
}

impl fmt::Display for Prints {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.left_out {
            0 => write!(f, "{}", self.text),
            count => {
                writeln!(f, "{}Later lines that didn't fit into {} MB: {count}", self.text, MAX_BYTES >> 20)
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_lines_for_the_author_are_kept_and_those_without_room_are_counted() {
        let mut prints = Prints::default();
        let server = ServerId::new(2);
        let message = r#"{"src": "n2", "dest": "n1", "body": {}}"#;
        for line in [r#"{"wait":0}"#, message, r#"stderr: {"server":2}"#, "stderr: hello", r#"{"term":1}"#] {
            prints.add(server, line, false);
        }
        prints.add(server, message, true);
        prints.add(server, &"x".repeat(MAX_BYTES), true);
        let expected = format!(
            "S2: hello\nS2: {{\"term\":1}}\nS2: {message}\nLater lines that didn't fit into 4 MB: 1\n"
        );
        assert_eq!(prints.to_string(), expected);
    }
}
