//! The names of servers, with which a row begins.

use super::token::Kind::{self, Close, Filler, Follower, Leader, Log, Number, Open, Server, Sign, Word};
use super::token::{Token, count, kinds, quote};
use crate::Logs;

/// How sure it is that a name is a server's.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Style {
    /// `S1`, `node-2`, `Server A`
    Server,
    /// `Leader`, `Follower 2`
    Role,
    /// `(a)`, `B`, `3.`, which may also count questions.
    Item,
    /// `Alice`, which is a name only among others like it.
    Word,
}

#[derive(Clone, Debug)]
pub(super) struct Name {
    pub(super) text: String,
    pub(super) style: Style,
}

/// A name without the number at its end, and that number.
pub(crate) fn stem_and_number(name: &str) -> (&str, Option<usize>) {
    let stem = name.trim_end_matches(|letter: char| letter.is_ascii_digit());
    (stem, (stem != name).then(|| name[stem.len()..].parse().unwrap_or(u16::MAX).into()))
}

impl Name {
    pub(super) fn number(&self) -> Option<usize> {
        stem_and_number(&self.text).1
    }
}

/// The name that the tokens begin with, and the number of its tokens.
pub(super) fn name(tokens: &[Token<'_>]) -> Option<(Name, usize)> {
    let first = tokens.first()?;
    let is_glued = |place: usize| tokens.get(place).is_some_and(|token| token.gap == 0);
    let numbered = |stem: &str, place: usize, style, length| {
        Some((Name { text: [stem, tokens[place].text].concat(), style }, length))
    };
    let style = match first.kind {
        Leader | Follower => Style::Role,
        Word if first.is("l") || first.is("f") => Style::Role,
        Word if !first.is_letter() || first.is("q") => Style::Word,
        _ => Style::Server,
    };
    let (style, length) = match kinds(&tokens[..tokens.len().min(5)])[..] {
        [Word, Number, Sign(':'), ..] if first.is("t") && !is_glued(3) => (Style::Word, 2),
        [Word, Number, ..] if first.is("t") => return None,
        [Word] | [Word, Sign('@' | ';' | '/'), ..] if first.is("x") => return None,
        [Number, Sign(':'), ..]
            if !is_glued(2)
                || count(tokens, Sign(':')) == 1
                    && (2 < count(tokens, Number) || tokens[2].kind != Number) =>
        {
            return numbered("S", 0, Style::Item, 1);
        }
        [Number, Sign('.') | Close, _, ..] if !is_glued(2) && !tokens[1].is("]") || tokens[2].is_word() => {
            return numbered("S", 0, Style::Item, 2);
        }
        [Open, Number, Close, Number | Word | Server, ..] if first.is("(") => {
            return numbered("S", 1, Style::Item, 3);
        }
        [Open, Word, Close, ..] if tokens[1].is_item() => (Style::Item, 3),
        [Word | Server, Sign('_'), Open, Number, Close] => return numbered(first.text, 3, style, 5),
        [Word, Sign('_'), Number, ..] if first.is_letter() && is_glued(1) => {
            return numbered(first.text, 2, style, 3);
        }
        [Word | Server | Follower, Sign('_' | '-'), Number | Word, ..]
            if is_glued(1) && is_glued(2) && !(first.is_letter() && tokens[2].is_letter()) =>
        {
            (style, 3)
        }
        [Word | Server | Follower, Sign('#'), Number, ..] => (style, 3),
        [Log, Open, Number, Close, Sign(':')] => return numbered("S", 2, style, 4),
        [Word | Leader | Log, Number, ..] if is_glued(1) && first.text.is_ascii() || first.is("s") => {
            (style, 2)
        }
        [Word | Leader | Log, Number, Sign(':'), ..] if !is_glued(3) => (style, 2),
        [Word, Number, Open | Sign('|'), ..] if !first.is_letter() => (style, 2),
        [Server | Follower, Number, ..] => (style, 2),
        [Server | Follower, Word, Number, ..] if is_glued(2) => (Style::Role, 1),
        [Server | Follower, Word, ..] if tokens[1].text.chars().count() == 1 => (style, 2),
        [Leader | Follower, ..] => (style, 1),
        [Word, Close | Sign('.'), ..] if first.is_item() => {
            return Some((Name { text: format!("({})", first.text), style: Style::Item }, 2));
        }
        [Word, ..] if first.is_letter() => (Style::Item, 1),
        [Word, ..] => (style, 1),
        _ => return None,
    };
    Some((Name { text: quote(&tokens[..length]), style }, length))
}

/// The names that a row begins with, such as `S2-S4` or `S1 and S3`, and the place of the token after them.
pub(super) fn names(tokens: &[Token<'_>]) -> (Vec<Name>, usize) {
    let Some((mut first, mut end)) =
        name_from(tokens, 0, &[Open, Log, Filler, Sign(':'), Sign('|'), Sign(',')])
    else {
        return (Vec::new(), 0);
    };
    // In `1. S1` and `Leader (S1)`, the second is the name.
    if matches!(first.style, Style::Item | Style::Role)
        && let Some(second) = name_from(tokens, end, &[Open])
        && (second.0.style == Style::Server
            || second.0.style == Style::Item && second.1 < tokens.len() && first.style == Style::Role
            || first.number().is_some() && tokens.get(second.1).is_some_and(|next| next.is(":")))
    {
        (first, end) = second;
    }
    let mut all = vec![first.clone()];
    while let Some(Sign(sign @ (',' | '+' | '/' | '|' | '-' | '~' | '.'))) =
        tokens.get(end).map(|token| token.kind)
    {
        let (next, after) = match name_from(tokens, end + 1, &[Sign('+'), Sign('.')]) {
            Some((next, after)) if next.style == first.style && tokens[end + 1].kind != Number => {
                (next, after)
            }
            Some((next, after))
                if next.number().is_some()
                    && first.number().is_some()
                    && sign != '|'
                    && tokens[end].gap == 0 =>
            {
                (
                    Name { text: [stem_and_number(&first.text).0, tokens[end + 1].text].concat(), ..first },
                    after,
                )
            }
            _ => break,
        };
        if matches!(sign, '-' | '~' | '.') {
            let Some(between) = all.last().and_then(|last| between(&last.text, &next.text)) else { break };
            all.extend(between.into_iter().map(|text| Name { text, ..first }));
        }
        all.push(next);
        end = after;
    }
    (all, end)
}

/// The first name from `start` on that has only these kinds of tokens before it, and its end.
fn name_from(tokens: &[Token<'_>], start: usize, skipped: &[Kind]) -> Option<(Name, usize)> {
    let most = tokens[start..].iter().take_while(|token| skipped.contains(&token.kind)).count();
    let mut places = (start..=start + most).filter(|at| *at == start || can_begin_name(&tokens[*at..]));
    places.find_map(|at| name(&tokens[at..]).map(|(name, length)| (name, at + length)))
}

/// Within a line, a number is a name only as the key of a list: `{1: [1, 1]}`.
pub(super) fn can_begin_name(tokens: &[Token<'_>]) -> bool {
    matches!(tokens, [_, colon, list, ..] if colon.is(":") && list.is("["))
        || tokens.first().is_some_and(|token| token.kind != Number)
}

/// The names between two that differ in one digit or letter.
pub(super) fn between(first: &str, last: &str) -> Option<Vec<String>> {
    let ((at, from), to) = first.char_indices().zip(last.chars()).find(|((_, from), to)| from != to)?;
    let with = |letter| format!("{}{letter}{}", &first[..at], &first[at + from.len_utf8()..]);
    (from < to && with(to) == last).then(|| (from..to).skip(1).take(Logs::SERVERS[1]).map(with).collect())
}
