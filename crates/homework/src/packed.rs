//! Scenarios in completion codes: compressed, and in letters and digits that survive a change of capitals.

/// The digits, of five bits each.
const DIGITS: &[u8; 32] = b"0123456789abcdefghijklmnopqrstuv";
/// The preset dictionary: what scenarios often contain. Codes refer to offsets in it, so it must never change.
const DICTIONARY: &str = "\
title servers 2\nseed 4\noption client-patience 20ms\noption pre-vote on\noption leader-stickiness on\noption no-op on\n\
option compact-after 1\noption max-sessions 1\noption sessions on\noption S3 election-timeout 100ms\nlatency 1ms..1s\n\
campaign S2\nrestart S1\npartition S1 S2 | S3\nheal\ncut S1 -> S3\nlatency S2 -> S1 200ms\nintercept drop to S3 Entries\n\
disk S2 1s\nreplace S1 S4 S5\nadd S4\ncompact leader\ncrash followers\ncrash leader\ncrash S2\nelect S3\nuntil logs equal\n\
expect joint\nexpect refused add S4\nexpect C1 waits\nexpect S1 commit 0\nexpect majority log 1\nexpect S2 vote S1\n\
state S3 term 2 log 1 1\nstate S1 S2 term 2 log 2\nstate all term 1 log 1\nuntil all value x 1\nuntil leader commit 1\n\
request get x\nrequest C2 set x 2\nrequest add x 1\nrequest set x 1\nuntil C1 answered\nuntil a leader\nwait 1s\nwait 50ms\nwait 200ms\nwait 100ms\n\
title 1\nservers 3\nelect S1\n";
/// The minimum and maximum length of a back-reference.
const MIN_MATCH: usize = 2;
const MAX_MATCH: usize = MIN_MATCH + DIGITS.len() - 2;
/// The maximum distance of a back-reference.
const MAX_DISTANCE: usize = 1 << 15;

/// Packs a text. Each piece begins with a digit: 0 and two digits are a byte; another digit is the length of a piece that is
/// copied from before, and the next three say how far back it is.
pub(crate) fn pack(text: &str) -> String {
    let all = [DICTIONARY.as_bytes(), text.as_bytes()].concat();
    let (mut packed, mut at) = (String::new(), DICTIONARY.len());
    while at < all.len() {
        let common = |from: usize| {
            all[from..].iter().zip(&all[at..]).take(MAX_MATCH).take_while(|(one, other)| one == other).count()
        };
        let from = (at.saturating_sub(MAX_DISTANCE - 1)..at).max_by_key(|from| common(*from));
        let piece = from.map(|from| (at - from, common(from))).filter(|(_, length)| MIN_MATCH <= *length);
        let (number, digits) = match piece {
            Some((distance, length)) => ((length - MIN_MATCH + 1) << 15 | distance, 4),
            None => (usize::from(all[at]), 3),
        };
        for index in (0..digits).rev() {
            packed.push(char::from(DIGITS[number >> (5 * index) & 31]));
        }
        at += piece.map_or(1, |(_, length)| length);
    }
    packed
}

/// The text that was packed. None if `pack` doesn't make this.
pub(crate) fn unpack(packed: &str) -> Option<String> {
    let mut digits = packed.bytes().map(|byte| DIGITS.iter().position(|digit| *digit == byte));
    let mut all = DICTIONARY.as_bytes().to_vec();
    while let Some(first) = digits.next() {
        let first = first?;
        let mut number = |digits_left| {
            (0..digits_left).try_fold(0, |number, _| Some(number << 5 | digits.next().flatten()?))
        };
        if first == 0 {
            all.push(u8::try_from(number(2)?).ok()?);
            continue;
        }
        let start = all.len().checked_sub(number(3)?)?;
        for index in start..start + first + MIN_MATCH - 1 {
            all.push(*all.get(index)?);
        }
    }
    String::from_utf8(all.split_off(DICTIONARY.len())).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_text_comes_back() {
        let long = "elect S1\nwait 17ms\n".repeat(100);
        for text in ["", "a", "aaaaaaaa", "elect S1\nexpect S2 vote S1\n", "é\u{1f600}", DICTIONARY, &long] {
            assert_eq!(unpack(&pack(text)).as_deref(), Some(text));
        }
    }

    #[test]
    fn a_damaged_text_is_refused() {
        for packed in ["0", "0v", "0vv", "1", "1000", "1vvv", "w", "é"] {
            assert_eq!(unpack(packed), None, "{packed}");
        }
    }

    #[test]
    fn a_packed_text_never_changes() {
        // Codes contain it, and stay valid for ever.
        assert_eq!(pack("title 1\nservers 3\nelect S1\ncrash S2\nexpect S2 vote S1\n"), "q00r90e3g0ad");
    }
}
