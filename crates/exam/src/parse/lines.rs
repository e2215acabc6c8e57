//! Joins and splits lines, so that each has one log at most.

use super::name::{Style, between, can_begin_name, name, names};
use super::token::Kind::{Close, Empty, Filler, Log, Number, Open, Servers, Sign, Term, Unknown};
use super::token::{Token, count, has};

pub(super) type Line<'a> = Vec<Token<'a>>;

pub(super) fn one_log_each(lines: Vec<Line<'_>>) -> Vec<Line<'_>> {
    let lines = joined(lines);
    let has_one_list = lines.iter().filter(|line| has(line, Open) && has(line, Number)).count() == 1;
    let mut all = Vec::new();
    for line in &lines {
        for part in at_names(line).into_iter().flat_map(|part| at_semicolons(part, lines.len() == 1)) {
            all.extend(if has_one_list { at_lists(part) } else { vec![part] });
        }
    }
    all.retain(|line| !line.is_empty());
    all
}

/// A list may go on over several lines, as in formatted JSON.
fn joined(lines: Vec<Line<'_>>) -> Vec<Line<'_>> {
    let is_square = |token: &&Token<'_>| token.is("[") || token.is("]");
    let mut all: Vec<Line<'_>> = Vec::new();
    for (place, line) in lines.iter().enumerate() {
        let closes =
            || lines[place..].iter().flatten().find(is_square).is_some_and(|next| next.kind == Close);
        match all.last_mut() {
            Some(last)
                if last.iter().rfind(is_square).is_some_and(|token| token.kind == Open) && closes() =>
            {
                last.extend(line)
            }
            _ => all.push(line.clone()),
        }
    }
    all
}

/// Splits `S1: 1 1, S2: 1 2`.
fn at_names<'a, 'b>(mut line: &'b [Token<'a>]) -> Vec<&'b [Token<'a>]> {
    let mut parts = Vec::new();
    while let (given, end) = names(line)
        && let Some(last) = given.last()
        && let Some(log) = (end..line.len())
            .find(|at| matches!(line[*at].kind, Number | Close | Empty | Unknown | Sign('-')))
        && !line[end..log].iter().rev().take(1).any(|token| token.is(line[0].text))
        && let Some(next) = (log + 1..line.len()).find(|at| {
            name(&line[*at..]).is_some_and(|(next, length)| {
                let has_colon = line.get(at + length).is_some_and(|token| token.is(":"));
                let is_sibling = between(&last.text, &next.text).is_some_and(|names| names.is_empty());
                let is_alike = matches!(next.style, Style::Server | Style::Role) || next.style == last.style;
                can_begin_name(&line[*at..])
                    && line[at - 1].kind != Open
                    && (is_sibling || has_colon && is_alike)
            })
        })
    {
        let is_separator = |token: &&Token<'_>| matches!(token.kind, Sign(',' | ';' | '/' | '+' | '|'));
        parts.push(&line[..next - line[..next].iter().rev().take_while(is_separator).count()]);
        line = &line[next..];
    }
    parts.push(line);
    parts
}

/// A semicolon ends a log, or a cell as in a spreadsheet's `S1;1;1;2`.
fn at_semicolons<'a>(line: &[Token<'a>], is_alone: bool) -> Vec<Line<'a>> {
    let ends_part = |token: &Token<'_>| token.is(";") || token.is("/") && 0 < token.gap && is_alone;
    let end = names(line).1;
    let has_lists = line[end..].split(ends_part).any(|part| 1 < count(part, Number) || has(part, Servers));
    let is_cell = 0 < end && (line.get(end).is_some_and(ends_part) || has(line, Term) && has(line, Log));
    if has_lists && !is_cell || is_alone && end == 0 || is_alone && line[0].kind == Number {
        return line.split(ends_part).map(<[_]>::to_vec).collect();
    }
    vec![
        line.iter()
            .map(|token| if token.is(";") { Token { kind: Sign('|'), ..*token } } else { *token })
            .collect(),
    ]
}

/// Splits `[[1,1],[1,2]]`, but not `[1][2]`.
fn at_lists(line: Line<'_>) -> Vec<Line<'_>> {
    let parts = || line.split_inclusive(|token| token.is("]") || token.is("}"));
    let is_plain = line
        .iter()
        .all(|token| matches!(token.kind, Number | Open | Close | Log | Filler | Sign(',' | ':' | '.')));
    if !is_plain
        || 0 < names(&line).1
        || !has(&line, Sign(',')) && parts().all(|part| count(part, Number) < 2)
    {
        return vec![line];
    }
    parts().map(|part| part[usize::from(part[0].is(","))..].to_vec()).collect()
}
