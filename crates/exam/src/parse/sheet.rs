//! Decides what each line is: a log, the rest of one, the size of the cluster, a row of indexes, or a title.

use language::tr;

use super::LogsError;
use super::lines::Line;
use super::name::{Name, Style, between, name, names};
use super::row::{Form, Row, hole, leading_blank};
use super::table::{Body, is_counting, misaligned};
use super::token::Kind::{
    Close, Command, CurrentTerm, Empty, Filler, Follower, Index, Leader, Log, Number, Open, Server, Servers,
    Sign, Term, Title, Unknown, Variable,
};
use super::token::{Token, count, has, ignored, kinds, no_log, quote};

/// All that a text says.
#[derive(Default)]
pub(super) struct Sheet<'a> {
    pub(super) rows: Vec<Row<'a>>,
    /// The size of the cluster, and its line.
    pub(super) size: Option<(usize, usize)>,
    pub(super) index_rows: Vec<Line<'a>>,
    pub(super) remarks: Vec<String>,
}

fn style(row: &Row<'_>) -> Option<Style> {
    row.names.first().map(|name| name.style)
}

fn numbers<'a>(row: &Row<'a>) -> Line<'a> {
    row.tokens[names(row.tokens).1..].iter().filter(|token| token.kind == Number).copied().collect()
}

impl<'a> Sheet<'a> {
    pub(super) fn read(body: &'a Body<'a>) -> Result<Sheet<'a>, LogsError> {
        let mut sheet =
            Sheet { index_rows: body.index_rows.clone(), remarks: body.remarks.clone(), ..Sheet::default() };
        let rows: Vec<_> = body.lines.iter().map(|line| Row::read(line)).collect();
        let all: Vec<&Row<'_>> = rows.iter().flatten().collect();
        // If all lines begin like `2 - 1 1`, the dashes are no holes.
        let dashed: Line<'_> = body
            .lines
            .iter()
            .filter(|line| line.get(1).is_some_and(|next| next.is("-") && next.gap != 0))
            .map(|line| line[0])
            .collect();
        if 2 < dashed.len()
            && is_counting(&dashed)
            && let Some(line) = body.lines.iter().find(|line| line[0].line == dashed[0].line)
        {
            return Err(no_log(line));
        }
        for (line, row) in body.lines.iter().zip(&rows) {
            match row {
                Ok(row) if is_server(row, &all) => sheet.add(row.clone()),
                Ok(row)
                    if row.is_open()
                        && row.names.is_empty()
                        && !sheet.rows.is_empty()
                        && line[0].is("log") => {}
                Err(error) if is_meant_as_log(line) => return Err(error.clone()),
                _ => sheet.prose(line)?,
            }
        }
        sheet.check_names()?;
        let labels_entries = sheet
            .rows
            .iter()
            .any(|row| 1 < row.entries.len() && row.entries.iter().all(|entry| entry.form == Form::Labeled));
        let has_at_pairs =
            sheet.rows.iter().flat_map(|row| &row.entries).any(|entry| entry.form == Form::Pair("@"));
        for row in &mut sheet.rows {
            if let [entry] = &mut row.entries[..]
                && has_at_pairs
                && has(row.tokens, Sign('@'))
            {
                (entry.form, entry.other) = (Form::Pair("@"), row.term.take());
            }
            row.settle(labels_entries)?;
            sheet.remarks.append(&mut row.remarks);
        }
        sheet.check_indexes()?;
        sheet.check_numbered_commands()?;
        Ok(sheet)
    }

    /// A log may be below its name, in one line or in a line for each entry.
    fn add(&mut self, row: Row<'a>) {
        let takes = |above: &&mut Row<'_>| {
            let is_column = row.entries.len() == 1
                && above
                    .entries
                    .iter()
                    .try_fold(above.tokens[0].line, |line, entry| {
                        (line < entry.token.line).then_some(entry.token.line)
                    })
                    .is_some();
            let has_only_term = matches!(above.entries[..], [entry] if entry.form == Form::Labeled);
            let fits =
                above.is_open() || above.blank.is_none() && !above.is_unknown && (is_column || has_only_term);
            fits && row.names.is_empty() && !above.names.is_empty() && above.term.and(row.term).is_none()
        };
        let Some(above) = self.rows.last_mut().filter(takes) else { return self.rows.push(row) };
        above.entries.extend(row.entries);
        above.remarks.extend(row.remarks);
        above.has_numbered_commands |= row.has_numbered_commands;
        (above.term, above.blank, above.is_unknown) = (above.term.or(row.term), row.blank, row.is_unknown);
    }

    /// Takes a line without a log. It is refused if it may say something about one.
    fn prose(&mut self, line: &[Token<'a>]) -> Result<(), LogsError> {
        let kinds: Vec<_> =
            kinds(line).into_iter().filter(|kind| !matches!(kind, Filler | Sign(',' | '|'))).collect();
        let is_question = 1 < line.len() && line[line.len() - 1].is("?") && !has(line, Sign(':'));
        let is_captioned = line[0].kind == Title;
        let has_list = kinds.windows(2).any(|pair| pair == [Number, Number]);
        let has_term = kinds.windows(2).any(|pair| matches!(pair, [Term | CurrentTerm, Number | Sign(':')]));
        let has_server =
            (0..line.len()).any(|at| name(&line[at..]).is_some_and(|(name, _)| name.style == Style::Server));
        let has_value = kinds.ends_with(&[Sign(':'), Number]) || kinds.ends_with(&[Open, Number, Close]);
        let is_aside =
            line[0].kind == Command || line[0].kind == Leader && has_server && count(line, Number) <= 1;
        // A heading that we don't understand may give the numbers below it another meaning.
        let is_heading = kinds == [Variable, Sign(':')] && !line[0].is("state")
            || line.windows(3).any(|three| {
                let is_border = three[1].kind == Sign('|')
                    || three[1].is(",") && three[2].gap == 0 && three[2].text.is_ascii();
                three[0].is_word() && is_border && three[2].is_word() && !has(line, Open)
            });
        let says_more = is_heading
            || has_term
            || has_server
            || has(line, Empty)
            || has(line, Unknown) && !has(line, Title)
            || has(line, Variable) && has(line, Number);
        let size = size(line);
        let is_title = !says_more && (size.is_some() || is_captioned || self.rows.is_empty() && !has_value);
        if !is_aside && (has_list || !is_question && !is_title) {
            return Err(no_log(line));
        }
        match size {
            Some(size) if !is_question => {
                // “3 servers of 5” has two sizes.
                let has_more =
                    1 + count(line, Title) < count(line, Number) || !self.rows.is_empty() && 4 < line.len();
                if has_more || self.size.replace((size, line[0].line)).is_some_and(|(other, _)| other != size)
                {
                    return Err(no_log(line));
                }
            }
            _ => self.remarks.push(ignored(line)),
        }
        Ok(())
    }

    /// A first row that counts may have the indexes.
    fn check_first_row(&mut self) -> Result<(), LogsError> {
        let [first, second, ..] = &self.rows[..] else { return Ok(()) };
        let numbers = numbers(first);
        if first.term.is_some() || numbers.len() < 2 || !is_counting(&numbers) {
            return Ok(());
        }
        // `1 2 3` above `S1: 1 1`, or `log 1 2 3` above `1 1`
        let stands_out =
            !second.names.is_empty() || first.tokens[0].kind == Log && second.tokens[0].kind == Number;
        if first.names.is_empty() && stands_out {
            self.index_rows.push(numbers);
            self.rows.remove(0);
            return Ok(());
        }
        // `k 1 2 3` above `A 1 1`, but not `A 1 2 3` above `B 1 1`
        let may_be_label = |name: &Name| {
            let has_sibling = second.names.iter().any(|next| between(&name.text, &next.text).is_some());
            matches!(name.style, Style::Item | Style::Word) && name.is_plain() && !has_sibling
        };
        let line = numbers[0].line;
        if !first.names.iter().all(may_be_label)
            || line == second.tokens[0].line
            || !self.index_rows.is_empty()
        {
            return Ok(());
        }
        // `0 1 2` above `1 1 2`
        if numbers[0].value() == 0 && second.entries.iter().all(|entry| entry.token.value() > 0) {
            return Err(numbers[0].error(tr!(
                "If this line lists the indexes, start it with “index”. In a log, terms begin at 1."
            )));
        }
        if numbers.len() > 2 {
            self.remarks.push(tr!(
                "Line {} is read as a log. If it lists the indexes, start it with “index”.",
                numbers[0].line
            ));
        }
        Ok(())
    }

    /// Among logs with names, a row without one can only have the indexes.
    fn check_names(&mut self) -> Result<(), LogsError> {
        let is_named =
            |row: &Row<'_>| row.names.iter().any(|name| name.style != Style::Role || name.number().is_some());
        self.check_first_row()?;
        let has_names = self.rows.iter().any(is_named)
            || 1 < self.rows.iter().filter(|row| !row.names.is_empty()).count();
        // A first column that counts the lines, and is above the terms beside it, may have the servers' numbers.
        let firsts: Line<'_> = self.rows.iter().filter_map(|row| Some(row.entries.first()?.token)).collect();
        let falls = |row: &Row<'_>| matches!(row.entries[..], [first, second, ..] if second.token.value() < first.token.value());
        if !has_names
            && 2 < firsts.len()
            && firsts[0].line < firsts[1].line
            && is_counting(&firsts)
            && 1 < self.rows.iter().filter(|row| falls(row)).count()
        {
            return Err(self.rows[0].unclear());
        }
        for row in &self.rows {
            if row.names.is_empty() && (has_names || row.is_open()) {
                return Err(row.tokens[0].error(tr!("We can't tell which server “{}” belongs to. Put it on the same line as that server's name, or delete it.", quote(row.tokens))));
            }
            if row.names.is_empty() && may_be_several(row, self.rows.len() == 1) {
                return Err(no_log(row.tokens));
            }
            // `S1 is the leader` doesn't say that the log of S1 is empty.
            let rest = &row.tokens[names(row.tokens).1..];
            if row.is_open() && has(rest, Filler) && !has(rest, Sign(':')) {
                return Err(no_log(row.tokens));
            }
            // In `Follower 1 1`, only other followers show that the first number belongs to the name.
            if matches!(kinds(row.tokens)[..], [Follower, Number] | [Follower, Number, Number, ..])
                && row.tokens[1].gap != 0
                && self.rows.iter().filter(|other| other.tokens[0].kind == Follower).count() == 1
            {
                return Err(row.unclear());
            }
            // Among free names, `Score: 3` looks like `Carol: 3`.
            if style(row) == Some(Style::Word) && row.entries.len() == 1 && row.names[0].number().is_none() {
                self.remarks.push(tr!(
                    "“{}” is read as a server with one entry. If it isn't a server, delete it.",
                    quote(row.tokens)
                ));
            }
            // A dash after the name is an empty cell if other rows have no sign there.
            if row.delimiter == Some('-')
                && !row.entries.is_empty()
                && self.rows.iter().any(|other| {
                    other.delimiter.is_none()
                        && other.entries.first().is_some_and(|entry| entry.token.line == other.tokens[0].line)
                })
            {
                return Err(leading_blank(&row.tokens[0]));
            }
        }
        Ok(())
    }

    fn check_indexes(&self) -> Result<(), LogsError> {
        if let Some(index_row) = self.index_rows.iter().find(|index_row| {
            !is_counting(index_row) || index_row[0].value() != self.index_rows[0][0].value()
        }) {
            let wrong =
                index_row.windows(2).find(|pair| !is_counting(pair)).map_or(index_row[0], |pair| pair[1]);
            return Err(wrong.error(tr!(
                "The indexes must start at the same number in all logs and go up by one, because a log has no holes."
            )));
        }
        for row in self.rows.iter().filter(|row| !row.entries.is_empty()) {
            let index_row =
                self.index_rows.iter().rfind(|index_row| index_row[0].line <= row.entries[0].token.line);
            if index_row.is_some_and(|index_row| index_row.len() < row.entries.len()) {
                return Err(misaligned(row.tokens));
            }
            // Without indexes, the other logs show where the columns are.
            let others = self.rows.iter().map(numbers).filter(|other| {
                other.first().is_some_and(|first| first.column == row.entries[0].token.column)
            });
            if let Some(place) =
                others.chain(index_row.cloned()).find_map(|index_row| skipped_column(row, &index_row))
            {
                let token = &row.entries[place].token;
                return Err(match place {
                    0 => leading_blank(token),
                    _ => hole(
                        token,
                        index_row.map_or(place + 1, |index_row| index_row[place].value() as usize),
                    ),
                });
            }
        }
        Ok(())
    }

    /// If the numbers in `[1: x=3] [2: y=7]` go up by one in every log, they may be indexes as well as terms.
    fn check_numbered_commands(&mut self) -> Result<(), LogsError> {
        let logs: Vec<Line<'_>> = self
            .rows
            .iter()
            .filter(|row| row.has_numbered_commands)
            .map(|row| row.entries.iter().map(|entry| entry.token).collect())
            .collect();
        if logs.iter().all(|log| log.len() < 2) || !logs.iter().all(|log| is_counting(log)) {
            return Ok(());
        }
        if let Some(log) = logs.iter().find(|log| log[0].value() == 0) {
            return Err(log[0].error(tr!(
                "The numbers before the commands count from 0, so they may be indexes. Write only the term of each entry, and leave out a placeholder at index 0: S1: 1 1 2"
            )));
        }
        self.remarks.push(tr!(
            "The numbers before the commands are read as terms, but they may be indexes, because they go up by one in every log. If so, write the term of each entry instead: S1: 1 1 2"
        ));
        Ok(())
    }
}

/// Whether the entries of a row may as well be several logs: `[1,1] [1,2]`, or `1 1   1 2`.
fn may_be_several(row: &Row<'_>, is_alone: bool) -> bool {
    let gaps = || row.entries.iter().skip(1).map(|entry| entry.token.gap);
    match row.entries.get(1).map(|entry| entry.form) {
        Some(Form::Pair("[" | "{")) => true,
        Some(Form::Pair("(")) => is_alone,
        _ => is_alone && gaps().min() == Some(1) && Some(2) < gaps().max(),
    }
}

/// The first column that has only spaces, in a row whose entries are all in columns.
fn skipped_column(row: &Row<'_>, index_row: &[Token<'_>]) -> Option<usize> {
    let is_aligned = row.entries.iter().all(|entry| {
        matches!(entry.form, Form::Bare | Form::Boxed)
            && index_row.iter().any(|index| index.column == entry.token.column)
    });
    if !is_aligned || has(row.tokens, Sign('|')) || has(row.tokens, Sign(',')) {
        return None;
    }
    let is_free = |column: usize| {
        row.tokens
            .iter()
            .any(|token| (token.column - token.gap.min(token.column) + 1..token.column).contains(&column))
    };
    row.entries
        .iter()
        .zip(index_row)
        .position(|(entry, index)| index.column < entry.token.column && is_free(index.column))
}

/// Whether a row that can be read as a log is one, among all such rows.
fn is_server(row: &Row<'_>, all: &[&Row<'_>]) -> bool {
    // Later numbers are those that the page gives to added servers.
    let has_style = |style| {
        all.iter().flat_map(|row| &row.names).any(|name| name.style == style && name.number() < Some(3))
    };
    let is_alike = |other: &Row<'_>| style(other) == style(row) && other.delimiter == row.delimiter;
    let alike = all.iter().filter(|other| is_alike(other)).count();
    let has_first = all
        .iter()
        .flat_map(|row| &row.names)
        .any(|name| name.style == Style::Server && name.number() <= Some(1));
    let is_first = std::ptr::eq(row, all[0]);
    let is_joined =
        |row: &Row<'_>| row.names.iter().any(|name| name.text.contains('_') && name.number().is_none());
    let has_usual_name = |row: &&Row<'_>| {
        row.names
            .iter()
            .any(|name| matches!(name.style, Style::Server | Style::Item) && !name.text.contains('_'))
    };
    match style(row) {
        // `leader_id: 2` and `node_count = 5`, beside `S1`
        _ if is_joined(row)
            && matches!(row.entries[..], [only] if only.form == Form::Bare)
            && all.iter().any(has_usual_name) =>
        {
            false
        }
        // The number of a question.
        None if is_first && kinds(row.tokens) == [Number, Sign('.')] => {
            all.iter().all(|other| has(other.tokens, Sign('.')))
        }
        None => {
            row.term.is_some()
                || !row.is_open()
                    && !row.tokens.iter().all(|token| matches!(token.kind, Log | Sign(',' | '|' | ':')))
        }
        Some(Style::Server) => true,
        Some(Style::Word) => {
            let is_title = row.is_open()
                && (is_first || row.delimiter.is_none())
                && all.iter().all(|other| !other.names.is_empty());
            let replaces_first = is_first
                && !has_first
                && 1 < row.entries.len()
                && all[1..].iter().all(|other| style(other) == Some(Style::Server));
            // `slow_one: 1 1` is a log beside any other, and `east1: 1` beside `west1`.
            let is_identifier =
                |row: &Row<'_>| style(row) == Some(Style::Word) && row.names[0].is_identifier();
            let has_peers = all.iter().filter(|other| is_identifier(other)).count() > 1;
            // `Logs so far:` above `east1:` is no server.
            let has_surer_names =
                has_style(Style::Server) || has_style(Style::Item) || has_peers && row.is_open();
            is_identifier(row) && (row.entries.len() > 1 || has_peers)
                || replaces_first
                || !has_surer_names && 1 < alike && !is_title
        }
        // Beside `S1`, neither `Leader: 2` nor `N = 5` is a log.
        Some(Style::Item | Style::Role) => {
            let numbers = numbers(row);
            let is_doubtful =
                numbers.len() < 2 || is_first && is_counting(&numbers) && style(row) == Some(Style::Item);
            size(row.tokens).is_none()
                && !(has_first && is_doubtful && (row.names[0].is_plain() || row.is_open()))
        }
    }
}

/// Whether a line that can't be read begins as a log does.
fn is_meant_as_log(line: &[Token<'_>]) -> bool {
    let (names, end) = names(line);
    let rest = &line[end..];
    let first = rest.iter().find(|token| {
        !matches!(token.kind, Sign(_) | Open | Close | Empty | Log | Term | Index | Leader | Follower)
            && !token.is("t")
    });
    let has_entry = first.is_some_and(|token| token.kind == Number) && !has(line, Title);
    let has_colon = rest.first().is_some_and(|token| matches!(token.kind, Sign(':' | '|')));
    match names.first().map(|name| name.style) {
        Some(Style::Server) => true,
        _ if size(line).is_some() => false,
        // `Alice: 1 _ 2`, `east1,1,,2`
        Some(Style::Word) => has_entry && (has_colon || names[0].is_identifier()),
        Some(_) => {
            has_entry
                || has_colon
                    && (line[0].kind != Leader
                        || name(&rest[1..]).is_none_or(|(name, _)| name.style != Style::Server))
        }
        // The number of a course or a section may begin a title.
        None => {
            has_entry
                && !(line.get(1).is_some_and(|token| token.is("."))
                    && line.get(3).is_some_and(Token::is_word))
                || line[0].kind == Term
        }
    }
}

/// The size in `5 servers`, `a five-node cluster`, `共五个节点`, `servers: 5` or `n = 5`.
fn size(line: &[Token<'_>]) -> Option<usize> {
    let value = |token: &Token<'_>| match token.kind {
        Number => Some(token.value() as usize),
        // `第三个节点` is the third server.
        _ if line.iter().any(|token| token.is("第")) => None,
        _ => {
            let numeral = token.text.trim_start_matches(|sign| "集群中一总共有".contains(sign));
            let words = [("three", "三"), ("four", "四"), ("five", "五"), ("six", "六"), ("seven", "七")];
            words
                .iter()
                .position(|(english, chinese)| token.is(english) || numeral == *chinese)
                .map(|place| place + 3)
        }
    };
    let kinds = kinds(line);
    (0..line.len()).find_map(|at| match kinds[at..] {
        [_, Servers, ..] | [_, Sign('-'), Server, ..] => value(&line[at]),
        [Servers, Number] | [Servers, Sign(':'), Number] => value(line.last()?),
        [_, Sign(':'), Number] if at == 0 && line[0].is("n") && line[1].is("=") => value(&line[2]),
        [_, Filler, _, ..] if line[at].is("cluster") && line[at + 1].is("of") => value(&line[at + 2]),
        _ => None,
    })
}
