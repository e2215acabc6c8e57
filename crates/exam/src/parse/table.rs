//! Reads the headings of tables, and turns their rows or columns into a line for each server.

use language::tr;

use super::LogsError;
use super::lines::Line;
use super::name::{Style, name};
use super::token::Kind::{
    Close, Command, CurrentTerm, Empty, Filler, Index, Log, Number, Open, Server, Servers, Sign, Term, Title,
    Unknown, Variable, Word,
};
use super::token::{Token, count, has, ignored, quote};

type Cells<'a, 'b> = Vec<&'b [Token<'a>]>;

/// What the heading of a column says.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Column {
    Blank,
    Names,
    Indexes,
    /// The index of one entry.
    Entry,
    /// The name of one server.
    Server,
    Term,
    Log,
    Other,
}

/// A text without the headings of its tables.
#[derive(Default)]
pub(super) struct Body<'a> {
    pub(super) lines: Vec<Line<'a>>,
    /// The rows or columns with indexes.
    pub(super) index_rows: Vec<Line<'a>>,
    pub(super) remarks: Vec<String>,
}

pub(super) fn body<'a>(lines: &[Line<'a>]) -> Result<Body<'a>, LogsError> {
    let (mut body, mut heading) = (Body::default(), Vec::new());
    for (place, line) in lines.iter().enumerate().filter(|(_, line)| !is_rule(line)) {
        let (below, mut cells) = (&lines[place + 1..], cells(line));
        // Among `S1` and `S2`, `Server 1 2 3` is a heading.
        let is_corner = line[0].kind == Server
            && body.lines.iter().all(|line| count(line, Number) < 2)
            && !below.is_empty()
            && below.iter().all(|other| other[0].kind != Server)
            && is_counting(&line[1..])
            && line[1].gap != 0;
        if is_corner {
            cells = line.chunks(1).collect();
        }
        while cells.pop_if(|cell| cell.is_empty()).is_some() {}
        let mut columns: Vec<Column> = cells.iter().map(|cell| column(cell)).collect();
        // `1 2 3 log index`, as in the paper's figures.
        if let [indexes @ .., Token { kind: Index, .. }] = &line[..]
            && is_counting(indexes)
        {
            body.index_rows.push(indexes.to_vec());
            continue;
        }
        // In `server,e1,e2`, the servers are those below.
        if columns.first() == Some(&Column::Names)
            && below.iter().find(|line| !is_rule(line)).is_some_and(|next| name(next).is_some())
        {
            columns
                .iter_mut()
                .filter(|column| **column == Column::Server)
                .for_each(|column| *column = Column::Entry);
        }
        let servers = columns.iter().rev().take_while(|column| **column == Column::Server).count();
        let labels = &columns[..columns.len() - servers];
        // The end of `S1: 1 2 won with S2, S3` is no heading.
        let begins_line = place == 0 || lines[place - 1][0].line < line[0].line;
        if 1 < servers
            && begins_line
            && labels.iter().all(|column| matches!(column, Column::Blank | Column::Indexes | Column::Names))
        {
            body.transpose(&cells[labels.len()..], labels.len(), below)?;
            break;
        }
        // Markdown has one rule, which is below the heading.
        let is_ruled = below.first().is_some_and(|next| is_rule(next) && has(next, Sign('-')))
            && lines.iter().filter(|line| is_rule(line)).count() == 1;
        let is_named = !is_corner && name(line).is_some_and(|(name, _)| name.style == Style::Server);
        let has_records = has(line, Open) && has(line, Term) && has(line, Number);
        if !is_named && !has_records && is_heading(line, &columns, is_ruled) {
            if may_count_entries(&cells, below) {
                return Err(no_log_column(line));
            }
            heading = body.heading(line, &cells, columns)?;
        } else {
            body.lines.push(arranged(line, &heading)?);
        }
    }
    Ok(body)
}

/// Whether the column “Entries” has only single numbers, which may be the lengths of the logs.
fn may_count_entries(heading: &[&[Token<'_>]], below: &[Line<'_>]) -> bool {
    let is_entries = |cell: &&[Token<'_>]| cell.iter().any(|token| token.is("entries") || token.is("条目"));
    heading.iter().position(is_entries).is_some_and(|place| {
        below.iter().map(|line| cells(line)).all(|cells| {
            cells
                .iter()
                .skip(heading.len())
                .chain(cells.get(place))
                .map(|cell| count(cell, Number))
                .sum::<usize>()
                < 2
        })
    })
}

fn no_log_column(line: &[Token<'_>]) -> LogsError {
    line[0].error(tr!(
        "We can't tell which column of “{}” has the logs. Write a line for each server: S1: 1 1 2",
        quote(line)
    ))
}

pub(super) fn is_counting(tokens: &[Token<'_>]) -> bool {
    !tokens.is_empty()
        && count(tokens, Number) == tokens.len()
        && tokens.windows(2).all(|pair| pair[0].value() + 1 == pair[1].value())
}

/// Whether a line only draws something. `-` and `[]` are empty logs.
fn is_rule(line: &[Token<'_>]) -> bool {
    let is_drawn =
        line.iter().all(|token| matches!(token.kind, Sign('-' | '_' | '+' | ':' | '|' | ',') | Open | Close));
    let is_long = line.windows(2).any(|pair| pair[1].gap == 0 && !pair[0].is(",") && !pair[1].is(","));
    is_drawn
        && !(has(line, Open) && has(line, Close))
        && (!has(line, Sign('-')) || is_long && 2 < line.len() || has(line, Sign('|')))
}

fn is_delimited(line: &[Token<'_>]) -> bool {
    has(line, Sign('|')) || line.iter().take_while(|token| token.kind != Open).any(|token| token.is(","))
}

fn cells<'a, 'b>(mut line: &'b [Token<'a>]) -> Cells<'a, 'b> {
    if is_delimited(line) {
        let (sign, mut depth) = (Sign(if has(line, Sign('|')) { '|' } else { ',' }), 0);
        let ends_cell = |token: &Token<'_>| {
            depth += i32::from(token.kind == Open) - i32::from(token.kind == Close);
            token.kind == sign && depth <= 0
        };
        return line.split(ends_cell).collect();
    }
    let mut cells = Vec::new();
    while !line.is_empty() {
        let least = name(line).map_or(1, |(_, length)| length);
        let (cell, rest) = line.split_at(
            least + line[least..].iter().take_while(|token| token.gap == 0 || token.is(":")).count(),
        );
        cells.push(cell);
        line = rest;
    }
    cells
}

fn column(cell: &[Token<'_>]) -> Column {
    // `(i)` is the first of several servers, and not an index.
    let is_item = cell.last().is_some_and(|token| token.is(")") || token.is("."));
    let is_label = |token: &Token<'_>| token.kind == Index || token.is("#") || token.is("i") && !is_item;
    if cell.is_empty() {
        Column::Blank
    } else if has(cell, Number)
        && cell.iter().all(|token| is_label(token) || matches!(token.kind, Number | Open | Close | Sign(':')))
    {
        Column::Entry
    } else if name(cell).is_some_and(|(name, length)| {
        (name.style != Style::Word || name.is_identifier()) && length == cell.len()
    }) && !is_label(&cell[0])
    {
        Column::Server
    } else if has(cell, Number) || has(cell, Variable) {
        Column::Other
    } else if has(cell, Server) || has(cell, Servers) {
        Column::Names
    } else if has(cell, Log) {
        Column::Log
    } else if cell.iter().any(is_label) {
        Column::Indexes
    } else if has(cell, Term) || has(cell, CurrentTerm) {
        Column::Term
    } else {
        Column::Other
    }
}

fn is_heading(line: &[Token<'_>], columns: &[Column], is_ruled: bool) -> bool {
    let numbers: Line<'_> = line.iter().filter(|token| token.kind == Number).copied().collect();
    let is_table = has(line, Sign('|'))
        || line.iter().any(|token| token.is(","))
            && line.iter().all(|token| token.kind != Open && !token.is(":"));
    let has_labels = line.iter().all(|token| {
        matches!(
            token.kind,
            Server | Index | Term | CurrentTerm | Log | Variable | Command | Number | Sign(_) | Open | Close
        ) || token.is("i")
    });
    match columns.iter().find(|column| **column != Column::Blank) {
        Some(Column::Names | Column::Indexes) => {
            let is_sentence =
                has(line, Filler) && !has(line, Sign('|')) || has(line, Servers) && numbers.len() == 1;
            1 < columns.len()
                && !is_sentence
                && (is_table || has_labels || 2 < columns.len() && columns.ends_with(&[Column::Log]))
        }
        Some(Column::Entry) => {
            line[0].kind == Index && has_labels
                || is_counting(&numbers) && (columns[0] == Column::Blank && 1 < numbers.len() || is_ruled)
        }
        Some(Column::Other) if is_ruled && is_table && is_counting(&numbers) => !has(line, Sign(':')),
        Some(Column::Term) if columns[0] == Column::Blank && is_counting(&numbers) => true,
        Some(Column::Term | Column::Log | Column::Other) => {
            let has_variables =
                columns[1..].contains(&Column::Term) || has(line, Variable) || columns[0] == Column::Term;
            numbers.is_empty()
                && 1 < columns.len()
                && (is_table || has_labels && !has(line, Open))
                && has_variables
        }
        _ => false,
    }
}

impl<'a> Body<'a> {
    /// Takes a heading, and returns what the cells below it hold.
    fn heading(
        &mut self,
        line: &[Token<'a>],
        cells: &[&[Token<'a>]],
        mut columns: Vec<Column>,
    ) -> Result<Vec<Column>, LogsError> {
        let first = columns.iter().position(|column| *column != Column::Blank).unwrap_or(0);
        let corner = match columns[first] {
            Column::Entry | Column::Term | Column::Log => first.checked_sub(1),
            _ => Some(first),
        };
        if let Some(corner) = corner
            && !columns.contains(&Column::Names)
        {
            columns[corner] = Column::Names;
        }
        let logs = columns.iter().filter(|column| **column == Column::Log).count();
        // Beside indexes, a column that we don't know may have entries, too.
        let is_unknown = |(cell, column): (&&[Token<'_>], &Column)| {
            *column == Column::Other && !has(cell, Variable) && !has(cell, Title)
        };
        let is_unclear = match columns.contains(&Column::Entry) {
            true => is_delimited(line) && cells.iter().zip(&columns).any(is_unknown),
            false => logs == 0 || 1 < logs && is_delimited(line),
        };
        if is_unclear {
            return Err(no_log_column(line));
        }
        let mut index_row = Vec::new();
        for (cell, column) in cells.iter().zip(&columns) {
            match column {
                Column::Entry => index_row.extend(cell.iter().filter(|token| token.kind == Number)),
                Column::Other | Column::Server | Column::Indexes if !cell[0].is_word() => {}
                Column::Other | Column::Server | Column::Indexes => self.remarks.push(ignored(cell)),
                _ => {}
            }
        }
        self.index_rows.extend((!index_row.is_empty()).then_some(index_row));
        if columns[0] == Column::Term && !columns.contains(&Column::Names) {
            columns.insert(0, Column::Names);
        }
        if !is_delimited(line) {
            // Without borders, only words such as “Term” show that there are other columns.
            let is_plain = !(columns.contains(&Column::Term)
                || has(line, Variable)
                || has(line, Word) && line[0].kind == Server);
            if is_plain && line[0].kind != Server {
                columns.clear();
            } else if is_plain {
                columns = vec![Column::Names, Column::Log];
            }
        }
        Ok(columns)
    }

    /// Takes a table with a column for each server, after `skipped` other columns.
    fn transpose(
        &mut self,
        names: &[&[Token<'a>]],
        mut skipped: usize,
        below: &[Line<'a>],
    ) -> Result<(), LogsError> {
        let mut logs: Vec<Line<'a>> = names.iter().map(|name| name.to_vec()).collect();
        let (mut index_row, mut others) = (Vec::new(), Vec::new());
        for (place, line) in below.iter().filter(|line| !is_rule(line)).enumerate() {
            if line[0].is_word() && !is_delimited(line) && !line[0].is("t") {
                others.push(line.clone());
                continue;
            }
            let cells = cells(line);
            if place == 0 && skipped == 0 && cells.get(names.len()).is_some_and(|cell| !cell.is_empty()) {
                skipped = 1;
            }
            let (labels, cells) = cells.split_at_checked(skipped).ok_or_else(|| misaligned(line))?;
            let (label, mut cells) = (labels.concat(), cells.to_vec());
            match column(&label) {
                Column::Entry => index_row.extend(label.iter().filter(|token| token.kind == Number)),
                Column::Blank | Column::Log => {}
                _ => return Err(misaligned(line)),
            }
            if !is_delimited(line) && cells.len() < names.len() {
                let is_below = |cell: &[Token<'_>], name: &[Token<'_>]| {
                    (name[0].column..=name[name.len() - 1].column).contains(&cell[0].column)
                };
                let placed: Cells<'_, '_> = names
                    .iter()
                    .map(|name| cells.iter().copied().find(|cell| is_below(cell, name)).unwrap_or_default())
                    .collect();
                // Single spaces may be all that copying has left of the columns.
                if placed.iter().filter(|cell| !cell.is_empty()).count() < cells.len()
                    || line.iter().all(|token| token.gap < 2)
                {
                    return Err(misaligned(line));
                }
                cells = placed;
            }
            if cells.iter().skip(names.len()).any(|cell| !cell.is_empty()) {
                return Err(misaligned(line));
            }
            for (place, log) in logs.iter_mut().enumerate() {
                log.push(line[0].implied(Sign('|')));
                match cells.get(place) {
                    Some(cell @ [_, ..]) => log.extend(*cell),
                    _ => log.push(line[0].implied(Empty)),
                }
            }
        }
        if logs[0].len() == names[0].len() {
            return Err(misaligned(names[0]));
        }
        self.index_rows.extend((!index_row.is_empty()).then_some(index_row));
        self.lines.extend(logs.into_iter().chain(others));
        Ok(())
    }
}

/// A row in the order of `S1 term 4: 1 1 2`.
fn arranged<'a>(line: &[Token<'a>], heading: &[Column]) -> Result<Line<'a>, LogsError> {
    let is_plain = heading
        .iter()
        .all(|column| matches!(column, Column::Blank | Column::Names | Column::Entry | Column::Log));
    let mut cells = cells(line);
    let name = heading.iter().position(|column| *column == Column::Names).and_then(|place| cells.get(place));
    let is_numbered = name.is_some_and(|cell| cell.len() == 1 && has(cell, Number));
    if is_plain && !is_numbered
        || !is_delimited(line) && (has(line, Servers) || line.len() > 4 && has(line, Unknown))
    {
        return Ok(line.to_vec());
    }
    while heading.len() < cells.len() && cells.pop_if(|cell| cell.is_empty()).is_some() {}
    let ends_with_log = matches!(heading.last(), Some(Column::Log | Column::Entry));
    if !ends_with_log && cells.len() != heading.len() {
        return Err(misaligned(line));
    }
    let (mut name, mut term, mut log) = (Vec::new(), Vec::new(), Vec::new());
    for (place, cell) in cells.into_iter().enumerate() {
        match heading.get(place).unwrap_or(&Column::Log) {
            Column::Names if cell.iter().filter(|token| token.kind == Number).nth(1).is_some() => {
                return Err(misaligned(line));
            }
            Column::Names => name.extend(cell),
            Column::Term if 1 < count(cell, Number) => return Err(misaligned(line)),
            Column::Term if !cell.is_empty() && !has(cell, Unknown) => {
                term.extend([line[0].implied(CurrentTerm)].iter().chain(cell))
            }
            Column::Entry | Column::Log => {
                log.extend(is_delimited(line).then(|| line[0].implied(Sign('|'))));
                log.extend(cell);
            }
            Column::Blank if !cell.is_empty() => return Err(misaligned(line)),
            _ => {}
        }
    }
    Ok([name, vec![line[0].implied(Sign(':'))], term, log].concat())
}

pub(super) fn misaligned(line: &[Token<'_>]) -> LogsError {
    line[0].error(tr!("“{}” doesn't fit the heading of its table. Give it one cell for each column, with “-” for an empty one.", quote(line)))
}
