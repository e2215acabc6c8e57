//! What makes a lesson the same lesson: all that decides its results, and none of its words.

/// A digest of what decides the results of a lesson: its setup, actions and conditions, and the order of its questions and choices.
///
/// Sentences, hints, comments and [annotations](scenario::Statement::is_annotation) don't count. Completion codes contain this
/// digest, so it never changes for a text.
///
/// ```
/// use homework::identity;
///
/// assert_eq!(identity("say S1 fails.\ncrash S1"), identity("say S1 crashes.\nsay Watch.\ncrash S1"));
/// assert_ne!(identity("crash S1"), identity("crash S2"));
/// ```
#[must_use]
pub fn identity(text: &str) -> u32 {
    // It reads the lines as text, because a later version may print the same scenario in another way.
    let deciding: Vec<String> = text.lines().filter_map(without_prose).collect();
    crate::hash::short_hash(&deciding.join("\n"))
}

const COLONS: [char; 2] = [':', '：'];

/// The line without its prose and its comment. None if it decides nothing.
fn without_prose(line: &str) -> Option<String> {
    if scenario::is_annotation(line) {
        return None;
    }
    let verb = line.split_whitespace().next()?;
    let statement = match verb {
        "title" | "say" | "hint" => return None,
        "ask" => verb.to_owned(),
        // `choice S1 leads: It stays the leader`. A `reply` counts, because no variant has a reply to its right answer.
        "choice" | "reply" | "never" => line.split(COLONS).next()?.to_owned(),
        // `button Power outage: crash all; restart all`
        "button" => format!("{verb} {}", line.split_once(COLONS)?.1),
        _ => line.to_owned(),
    };
    let words: Vec<&str> = statement.split('#').next()?.split_whitespace().collect();
    (!words.is_empty()).then(|| words.join(" "))
}

#[cfg(test)]
mod tests;
