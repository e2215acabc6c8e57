//! The names of servers, with which a row begins.

use super::token::Kind::{self, Close, Filler, Follower, Leader, Log, Number, Open, Server, Sign, Word};
use super::token::{Token, count, has, kinds, quote};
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
    /// Whether it is built like the name of a host or a variable: `east1` or `slow_one`, unlike `Alice` or `Chapter 1`.
    pub(super) fn is_identifier(&self) -> bool {
        !self.is_plain() && !self.text.contains(' ') && self.number() <= Some(Logs::SERVERS[1])
    }

    /// Whether it is one plain word, which may also be a label: `Leader` or `k`, unlike `F1` or `leader_log`.
    pub(super) fn is_plain(&self) -> bool {
        self.number().is_none() && !self.text.contains('_')
    }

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
        // `t1: 1 1`
        [Word, Number, Sign(':'), ..] if first.is("t") && !is_glued(3) => (Style::Word, 2),
        // `t1 t1` has two entries.
        [Word, Number, ..] if first.is("t") => return None,
        // In a link, `x` is an unknown log.
        [Word] | [Word, Sign('@' | ';' | '/'), ..] if first.is("x") => return None,
        // `2: 1 1`, but not the pairs `1:1 2:1`
        [Number, Sign(':'), ..]
            if !is_glued(2)
                || count(tokens, Sign(':')) == 1
                    && (2 < count(tokens, Number) || tokens[2].kind != Number) =>
        {
            return numbered("S", 0, Style::Item, 1);
        }
        // `2. 1 1`, `2) 1 1`
        [Number, Sign('.') | Close, _, ..] if !is_glued(2) && !tokens[1].is("]") || tokens[2].is_word() => {
            return numbered("S", 0, Style::Item, 2);
        }
        // `(2) 1 1`
        [Open, Number, Close, Number | Word | Server, ..] if first.is("(") => {
            return numbered("S", 1, Style::Item, 3);
        }
        // `(b)`
        [Open, Word, Close, ..] if tokens[1].is_item() => (Style::Item, 3),
        // `S_{2}`
        [Word | Server, Sign('_'), Open, Number, Close] => return numbered(first.text, 3, style, 5),
        // `S_2`, but not `s_2_log`
        [Word, Sign('_'), Number, ..]
            if first.is_letter()
                && is_glued(1)
                && identifier(tokens).is_none_or(|(_, length)| length == 3) =>
        {
            return numbered(first.text, 2, style, 3);
        }
        // `leader_log`, `s1_log`, `us-east-1a:`
        _ if let Some(found) = identifier(tokens) => found,
        // `node-2`, `peer-b`
        [Word | Server | Follower, Sign('_' | '-'), Number | Word, ..]
            if is_glued(1) && is_glued(2) && !(first.is_letter() && tokens[2].is_letter()) =>
        {
            (style, 3)
        }
        // `Server #2`
        [Word | Server | Follower, Sign('#'), Number, ..] => (style, 3),
        // `log[2]:`
        [Log, Open, Number, Close, Sign(':')] => return numbered("S", 2, style, 4),
        // `east2`, `S 2`
        [Word | Leader | Log, Number, ..] if is_glued(1) && first.text.is_ascii() || first.is("s") => {
            (style, 2)
        }
        // `Leader 1: 1 1`
        [Word | Leader | Log, Number, Sign(':'), ..] if !is_glued(3) => (style, 2),
        // `Rack 2 [1, 1]`
        [Word, Number, Open | Sign('|'), ..] if !first.is_letter() => (style, 2),
        // `Server 2`
        [Server | Follower, Number, ..] => (style, 2),
        // The first word of `Follower S2`
        [Server | Follower, Word, Number, ..] if is_glued(2) => (Style::Role, 1),
        // `Peer B`
        [Server | Follower, Word, ..] if tokens[1].text.chars().count() == 1 => (style, 2),
        // `Leader`
        [Leader | Follower, ..] => (style, 1),
        // `b)`, `ii.`
        [Word, Close | Sign('.'), ..] if first.is_item() => {
            return Some((Name { text: format!("({})", first.text), style: Style::Item }, 2));
        }
        // `B`
        [Word, ..] if first.is_letter() => (Style::Item, 1),
        // `Alice`
        [Word, ..] => (style, 1),
        _ => return None,
    };
    Some((Name { text: quote(&tokens[..length]), style }, length))
}

/// The style and the length of a name of several parts, as programs and hosts have them.
fn identifier(tokens: &[Token<'_>]) -> Option<(Style, usize)> {
    let is_joint = |token: &Token<'_>| token.is("_") || token.is("-");
    let goes_on =
        |token: &&Token<'_>| token.gap == 0 && (token.is_word() || token.kind == Number || is_joint(token));
    let (parts, rest) = tokens.split_at(1 + tokens[1..].iter().take_while(goes_on).count());
    let is_long_word =
        |place: usize| parts.get(place).is_some_and(|part| part.is_word() && !part.is_letter());
    // Neither the range `S1-S3`, nor the size `five-node cluster`
    let is_host =
        is_long_word(0) && is_long_word(2) && rest.first().is_some_and(|next| next.kind == Sign(':'));
    let is_joined = if has(parts, Sign('-')) { is_host } else { has(parts, Sign('_')) };
    // `commit_index` and `num_servers`, but not `last_leader`
    let is_variable = !matches!(parts.last()?.kind, Leader | Follower)
        && parts.iter().any(|part| {
            matches!(part.kind, Kind::Variable | Kind::Term | Kind::CurrentTerm | Kind::Index | Kind::Servers)
        });
    // `server_id`, `log_entries`
    let is_heading =
        [Server, Log].iter().any(|kind| parts.iter().all(|part| part.kind == *kind || is_joint(part)));
    if !parts[0].is_word() || !is_joined || is_joint(parts.last()?) || is_variable || is_heading {
        return None;
    }
    let style = if has(parts, Leader) || has(parts, Follower) {
        Style::Role
    } else if has(parts, Server) || has(parts, Log) || parts[0].is_letter() {
        Style::Server
    } else {
        Style::Word
    };
    Some((style, parts.len()))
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
