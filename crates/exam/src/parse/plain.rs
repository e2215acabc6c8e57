//! Removes what only formats a line: Markdown, LaTeX, quotes, and the signs of a word processor or a Chinese keyboard.

/// Markup, and what it stands for.
const MARKUP: [(&str, &str); 14] = [
    ("&nbsp;", " "),
    ("<br>", " "),
    ("\\\\", " "),
    ("**", ""),
    ("'s ", " "),
    ("[]int", " "),
    ("[] {", "{"),
    ("vec!", " "),
    (":=", "="),
    ("->", "→"),
    ("=>", "→"),
    ("N/A", "?"),
    ("n/a", "?"),
    ("sep=", ""),
];

/// A line without its formatting, and its comment.
pub(super) fn plain(line: &str) -> (String, String) {
    let mut line: String = line.chars().filter_map(ascii).collect();
    if line.trim_start().starts_with("~~~") || line.matches("```").count() == 1 && !line.contains(is_digit) {
        line.clear();
    }
    let line = MARKUP.iter().fold(line, |line, (markup, meaning)| line.replace(markup, meaning));
    let line = without_quotes(&without_latex(&line));
    let (line, comment) = line.split_at(comment_start(&line));
    let rest = without_bullets(line);
    // Entries stay below their indexes.
    let mut line = " ".repeat(line.chars().count() - rest.chars().count()) + rest;
    let cells = || line.split('\t').map(str::trim).filter(|cell| !cell.is_empty());
    let only_aligns =
        cells().count() <= 2 && cells().next_back().is_some_and(|cell| cell.contains([' ', ',']));
    while line.contains(":\t\t") || only_aligns && line.contains("\t\t") {
        line = line.replacen("\t\t", "\t", 1);
    }
    if only_aligns || line.contains('|') {
        line = line.trim_start_matches('\t').to_owned();
    }
    (line.replace('\t', if line.contains('|') { " " } else { "|" }), comment.trim().to_owned())
}

fn is_digit(letter: char) -> bool {
    letter.is_ascii_digit()
}

fn ascii(letter: char) -> Option<char> {
    Some(match letter {
        '！'..='～' => char::from_u32(u32::from(letter) - 0xFEE0)?,
        '\u{feff}' | '\u{200e}' | '\u{200f}' | '\u{2060}' | '\u{fe0f}' | '\u{ad}' | '$' | '`' => return None,
        '│' | '┃' | '║' => '|',
        '‐'..='―' | '−' | '∅' | 'Ø' | '─'..='╿' => '-',
        '、' => ',',
        '。' => '.',
        '【' | '〔' | '「' => '[',
        '】' | '〕' | '」' => ']',
        '⟨' | '〈' | '《' => '<',
        '⟩' | '〉' | '》' => '>',
        '“' | '”' => '"',
        '‘' | '’' => '\'',
        '⇒' | '⟶' => '→',
        '\u{200b}' => ' ',
        _ if letter != '\t' && letter.is_whitespace() => ' ',
        _ => letter,
    })
}

/// An unknown command stays, so that the line is refused.
fn without_latex(line: &str) -> String {
    let Some((before, rest)) = line.split_once('\\') else { return line.to_owned() };
    let after = rest.trim_start_matches(|letter: char| letter.is_ascii_alphabetic());
    let name = &rest[..rest.len() - after.len()];
    let (argument, later) =
        after.strip_prefix('{').and_then(|rest| rest.split_once('}')).unwrap_or(("", after));
    let (meaning, rest) = match name {
        "begin" if matches!(argument, "tabular" | "array") => {
            ("", later.split_once('}').map_or("", |(_, rest)| rest))
        }
        "begin" if argument == "table" => ("", ""),
        "begin" | "end" | "cline" | "label" | "cellcolor" => ("", later),
        "text" | "textbf" | "textit" | "texttt" | "mathbf" | "mathrm" | "emph" => (argument, later),
        "boxed" | "fbox" => ("", after),
        "caption" => ("# ", after),
        "hline" | "toprule" | "midrule" | "bottomrule" | "centering" | "item" | "quad" | "qquad" | "left"
        | "right" => (" ", after),
        "langle" => ("<", after),
        "rangle" => (">", after),
        "emptyset" | "varnothing" => ("-", after),
        "to" | "rightarrow" => ("→", after),
        "" if after.starts_with([',', ';', '(', ')']) => (" ", &after[1..]),
        "" => ("", after),
        _ => return line.to_owned(),
    };
    [before, meaning, &without_latex(rest)].concat()
}

/// Quotes around several numbers hold them together, as brackets do.
fn without_quotes(line: &str) -> String {
    let mut line = line.to_owned();
    for quote in ['"', '\''] {
        while let Some((before, rest)) = line.split_once(quote)
            && let Some((inside, after)) = rest.split_once(quote)
            && !before.ends_with(is_digit)
        {
            let is_list =
                (inside.starts_with(is_digit) || inside.trim().is_empty()) && inside.contains([' ', ',']);
            line = if is_list {
                format!("{before}[{inside}]{after}")
            } else {
                format!("{before} {inside} {after}")
            };
        }
    }
    line
}

fn comment_start(line: &str) -> usize {
    let is_comment = |at: &usize| {
        let (before, rest) = line.split_at(*at);
        match rest.strip_prefix('#') {
            // Neither `Server #1`, nor the heading of a column, nor a spreadsheet's `#REF!`.
            Some(rest) if before.ends_with([',', ';', '\t']) && !rest.starts_with(' ') => false,
            Some(rest) => {
                !rest.starts_with(is_digit) && !rest.trim_start_matches(' ').starts_with(['|', ',', '\t'])
            }
            // An arrow after a letter is a command: `x ← 3`.
            None if rest.starts_with("<-") || rest.starts_with('←') => {
                !before.trim_end().ends_with(char::is_alphabetic)
                    && !rest.trim_start_matches(['<', '-', '←', ' ']).starts_with(is_digit)
            }
            None => rest.starts_with("//") || rest.starts_with('%') && before.trim().is_empty(),
        }
    };
    line.char_indices().map(|(at, _)| at).find(is_comment).unwrap_or(line.len())
}

/// Also removes the left border of a table.
fn without_bullets(line: &str) -> &str {
    let line = line.trim_start_matches([' ', '>']);
    let mut letters = line.trim_start().chars();
    let (first, rest) = (letters.next(), letters.as_str());
    match first {
        Some('|') => rest,
        Some('•' | '‣' | '·' | '■'..='◿' | '➢' | '①'..='⑨' | '\u{f000}'..='\u{f0ff}') => {
            rest.trim_start()
        }
        Some('-' | '*' | '+')
            if rest.starts_with(' ') && !rest.trim().is_empty()
                || rest.trim_start().starts_with(char::is_alphabetic) =>
        {
            rest.trim_start()
        }
        _ => line,
    }
}
