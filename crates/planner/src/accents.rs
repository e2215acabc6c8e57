//! Unicode has two ways to write `ü`: as one character (NFC), or as `u` and a combining mark (NFD), as macOS does in file names.
//!
//! The usual libraries have tables for all four normal forms, which the page would have to download. Comparing names only needs
//! the compositions in `accents.txt`.

const COMPOSITIONS: &str = include_str!("../accents.txt");

/// A text in which each letter and its marks are one character, as far as Unicode has one.
pub(crate) fn composed(text: &str) -> String {
    let mut signs: Vec<char> = Vec::new();
    // The index of the last character that isn't an accent. An accent that doesn't combine with it may precede one that does.
    let mut base = 0;
    for sign in text.chars() {
        let index = if is_accent(sign) { base } else { signs.len().saturating_sub(1) };
        if let Some(both) = signs.get(index).and_then(|letter| compose(*letter, sign)) {
            signs[index] = both;
        } else {
            base = if is_accent(sign) { base } else { signs.len() };
            signs.push(sign);
        }
    }
    signs.into_iter().collect()
}

fn is_accent(sign: char) -> bool {
    ('\u{300}'..='\u{36f}').contains(&sign)
}

fn compose(letter: char, mark: char) -> Option<char> {
    // Most characters are outside of the blocks that have marks.
    if !('\u{300}'..='\u{309a}').contains(&mark) {
        return None;
    }
    hangul_syllable(letter.into(), mark.into()).or_else(|| {
        let code = format!("{:04X} ", u32::from(mark));
        let mut signs = COMPOSITIONS.lines().find_map(|line| line.strip_prefix(&code))?.chars();
        let mut pairs = std::iter::from_fn(|| signs.next().zip(signs.next()));
        pairs.find(|(plain, _)| *plain == letter).map(|(_, both)| both)
    })
}

/// A consonant with a vowel, or such a syllable with its final consonant (The Unicode Standard, section 3.12).
fn hangul_syllable(first: u32, second: u32) -> Option<char> {
    const VOWELS: u32 = 21;
    const FINALS: u32 = 28;
    match (first, second) {
        (0x1100..=0x1112, 0x1161..=0x1175) => {
            char::from_u32(0xac00 + ((first - 0x1100) * VOWELS + second - 0x1161) * FINALS)
        }
        (0xac00..=0xd7a3, 0x11a8..=0x11c2) if (first - 0xac00).is_multiple_of(FINALS) => {
            char::from_u32(first + second - 0x11a7)
        }
        _ => None,
    }
}
