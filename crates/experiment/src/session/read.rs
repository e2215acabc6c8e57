//! Parses sessions.

use scenario::{Line, Scenario, Statement};
use sim::{Moment, Setup};

use super::{CHECKSUM, MAGIC, OBSERVED, SavedBranch, Session, SessionError, crc32};

impl Session {
    /// Parses a saved session.
    ///
    /// # Errors
    ///
    /// If the text is not a session, or was changed.
    pub fn parse(text: &str) -> Result<Session, SessionError> {
        if Session::MAX_BYTES < text.len() {
            return Err(SessionError::TooLong);
        }
        // An editor may have changed the line endings.
        let text = text.trim_start_matches('\u{feff}').replace("\r\n", "\n");
        let (first, rest) = text.split_once('\n').unwrap_or((&text, ""));
        let format = first.strip_prefix(MAGIC).ok_or(SessionError::NotASession)?;
        match format.trim().parse() {
            Ok(other) if other != Session::FORMAT => return Err(SessionError::OtherFormat(other)),
            _ if format.trim_end() != format!(" {}", Session::FORMAT) => return Err(SessionError::Damaged),
            _ => {}
        }
        let (sum, body) = rest.split_once('\n').ok_or(SessionError::Damaged)?;
        // Editors and mail programs add and remove spaces and empty lines at the end.
        let lines: String = body.lines().map(|line| format!("{}\n", line.trim_end())).collect();
        let tidy = format!("{}\n", lines.trim_end());
        let is_whole = |body: &&str| sum.trim_end() == format!("{CHECKSUM} {:08x}", crc32(body));
        let body = [body, &tidy].into_iter().find(is_whole).ok_or(SessionError::Damaged)?;
        session(&sections(body)?)
    }

    /// Whether a text seems to contain a session, even if other lines come before the session's first line.
    #[must_use]
    pub fn is_meant(text: &str) -> bool {
        text.trim_start_matches('\u{feff}').lines().any(|line| line.starts_with(MAGIC))
    }
}

/// A section of a session's text: a header line that starts with brackets, and the lines after the header.
struct SessionSection<'a> {
    /// The words inside the header's brackets. `tail` is the text after the brackets.
    head: Vec<&'a str>,
    tail: &'a str,
    /// The line number of the header.
    number: u32,
    lines: Vec<&'a str>,
}

/// Parses the text after the first two lines.
fn sections(body: &str) -> Result<Vec<SessionSection<'_>>, SessionError> {
    let mut sections: Vec<SessionSection<'_>> = Vec::new();
    for (number, line) in (3..).zip(body.lines()) {
        let head = line.strip_prefix('[').and_then(|line| line.split_once(']'));
        match (head, sections.last_mut()) {
            (Some((head, tail)), _) => sections.push(SessionSection {
                head: head.split(' ').collect(),
                tail: tail.trim_start(),
                number,
                lines: Vec::new(),
            }),
            (None, Some(section)) => section.lines.push(line),
            (None, None) => return Err(SessionError::UnknownLine(number)),
        }
    }
    Ok(sections)
}

fn session(sections: &[SessionSection<'_>]) -> Result<Session, SessionError> {
    let [shown, view, scenario, branches @ ..] = sections else {
        return Err(SessionError::UnknownLine(3));
    };
    for (section, name) in [(view, "view"), (scenario, "scenario")] {
        if section.head != [name] {
            return Err(section.unknown());
        }
    }
    let branches: Vec<SavedBranch> = branches
        .iter()
        .enumerate()
        .map(|(index, section)| section.branch(index))
        .collect::<Result<_, _>>()?;
    let index = match shown.head[..] {
        ["shown", number] => parse_index(number, branches.len()),
        _ => None,
    };
    let observed = shown.tail.strip_suffix(OBSERVED);
    let digits = observed.unwrap_or(shown.tail).strip_prefix("digest ");
    let digest = digits.and_then(|digits| u64::from_str_radix(digits, 16).ok());
    Ok(Session {
        scenario: scenario.scenario()?,
        view: view.lines.iter().map(|line| (*line).to_owned()).collect(),
        branches,
        shown: (index.ok_or(shown.unknown())?, shown.moment()?),
        digest: digest.ok_or(shown.unknown())?,
        is_observed: observed.is_some(),
    })
}

/// Converts a 1-based number to a 0-based index. `None` unless the index is below `end`.
fn parse_index(number: &str, end: usize) -> Option<usize> {
    let number: usize = number.parse().ok()?;
    number.checked_sub(1).filter(|index| *index < end)
}

impl SessionSection<'_> {
    fn unknown(&self) -> SessionError {
        SessionError::UnknownLine(self.number)
    }

    /// Parses the lines as a scenario, with the line numbers of the whole text.
    fn scenario(&self) -> Result<Scenario, SessionError> {
        let text = "\n".repeat(self.number as usize) + &self.lines.join("\n");
        Scenario::parse(&text).map_err(SessionError::Unknown)
    }

    /// Parses the lines as statements without a setup.
    fn statements(&self) -> Result<Vec<Line>, SessionError> {
        let Scenario { title: None, setup, lines } = self.scenario()? else {
            return Err(self.unknown());
        };
        if setup == Setup::default() { Ok(lines) } else { Err(self.unknown()) }
    }

    /// Parses a section that must contain exactly one `at` line, and returns that line's moment.
    fn moment(&self) -> Result<Moment, SessionError> {
        match self.statements()?[..] {
            [Line { statement: Statement::At { time: at, event: Some(events) }, .. }] => {
                Ok(Moment { events, at })
            }
            _ => Err(self.unknown()),
        }
    }

    /// Parses the section as the branch with this index.
    fn branch(&self, index: usize) -> Result<SavedBranch, SessionError> {
        let parent = match self.head[..] {
            ["branch", _] if index == 0 => None,
            ["branch", _, "of", parent] => Some(parse_index(parent, index).ok_or(self.unknown())?),
            _ => return Err(self.unknown()),
        };
        let (mut actions, mut last) = (Vec::new(), None);
        for Line { number, statement } in self.statements()? {
            match (statement, last) {
                (Statement::At { time: at, event: Some(events) }, _) => last = Some(Moment { events, at }),
                (Statement::Do(instruction), Some(moment)) => actions.push((number, moment, instruction)),
                _ => return Err(SessionError::UnknownLine(number)),
            }
        }
        // Every branch except the first must start with an action.
        if parent.is_some() && actions.is_empty() {
            return Err(self.unknown());
        }
        Ok(SavedBranch { name: self.tail.to_owned(), parent, actions, end: last.ok_or(self.unknown())? })
    }
}
