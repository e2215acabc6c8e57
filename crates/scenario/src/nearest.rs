//! Finds the word that a misspelled word probably stands for.

/// The word in `words` that is most similar to `found`, ignoring case. Up to a third of the characters may be wrong, missing,
/// extra or swapped with a neighbor. Short words may have one such error, but at least one character must be right.
#[must_use]
pub fn nearest(found: &str, words: &[&'static str]) -> Option<&'static str> {
    let found: Vec<char> = found.chars().map(|c| c.to_ascii_lowercase()).collect();
    let tolerance = (found.len() / 3).max(1).min(found.len().saturating_sub(1));
    let near = words.iter().map(|word| (distance(&found, word), *word));
    near.filter(|(distance, _)| !found.is_empty() && *distance <= tolerance)
        .min_by_key(|(distance, _)| *distance)
        .map(|(_, word)| word)
}

/// The edit distance: the number of characters to change, add, remove or swap with a neighbor.
fn distance(found: &[char], word: &str) -> usize {
    let word: Vec<char> = word.chars().map(|c| c.to_ascii_lowercase()).collect();
    let mut before: Vec<usize> = Vec::new();
    let mut row: Vec<usize> = (0..=word.len()).collect();
    for (i, &c) in found.iter().enumerate() {
        let mut next = vec![i + 1];
        for (j, &wanted) in word.iter().enumerate() {
            let changed = row[j] + usize::from(c != wanted);
            let mut best = changed.min(row[j + 1] + 1).min(next[j] + 1);
            if 0 < i && 0 < j && c == word[j - 1] && found[i - 1] == wanted {
                best = best.min(before[j - 1] + 1);
            }
            next.push(best);
        }
        before = std::mem::replace(&mut row, next);
    }
    row[word.len()]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_similar_word_is_suggested() {
        let words = ["crash", "restart", "election-timeout", "cut"];
        let check = |found, expected| assert_eq!(nearest(found, &words), expected, "{found}");
        check("crash", Some("crash"));
        check("crahs", Some("crash")); // two letters swapped
        check("crsh", Some("crash")); // one letter missing
        check("crassh", Some("crash")); // one extra letter
        check("Crush", Some("crash")); // one wrong letter, and different case
        check("restrat", Some("restart"));
        check("election_timeout", Some("election-timeout"));
        check("elect", None);
        check("c", None);
        check("", None);
        assert_eq!(nearest("x", &["a", "="]), None, "nothing of it is right");
    }
}
