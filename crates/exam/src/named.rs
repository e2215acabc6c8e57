//! Logs with the names that their writer gave the servers.

use language::{list, tr};

use crate::logs::{GivenServer, Logs, id, words};
use crate::parse::stem_and_number;

/// What a text says. All answers count the servers from S1, and [`NamedLogs::rename`] puts the writer's names into them.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct NamedLogs {
    /// The logs.
    pub logs: Logs,
    /// The name of each server.
    pub names: Vec<String>,
    /// What the text says that the logs leave out, in sentences.
    pub remarks: Vec<String>,
}

impl Logs {
    /// A line for each server, as people write them.
    #[must_use]
    pub fn lines(&self) -> String {
        NamedLogs::new(self.clone(), &[]).lines()
    }
}

impl NamedLogs {
    /// Gives the first servers these names. The others, and those whose name is empty, get the next free number.
    #[must_use]
    pub fn new(logs: Logs, given: &[String]) -> NamedLogs {
        let numbered = || given.iter().filter(|name| !name.is_empty()).map(|name| stem_and_number(name));
        let stem = numbered()
            .next()
            .filter(|_| numbered().all(|(_, number)| number.is_some()))
            .map(|(stem, _)| stem);
        let mut names = given.to_vec();
        names.resize(logs.0.len(), String::new());
        for place in 0..names.len() {
            if names[place].is_empty() {
                let mut number = if stem.is_some() { 1 } else { place + 1 };
                while names.iter().any(|name| stem_and_number(name).1 == Some(number)) {
                    number += 1;
                }
                names[place] = format!("{}{number}", stem.unwrap_or("S"));
            }
        }
        NamedLogs { logs, names, remarks: Vec::new() }
    }

    /// A sentence about these logs, with the writer's names. Every translation keeps `S1` as it is.
    #[must_use]
    pub fn rename(&self, sentence: &str) -> String {
        let mut parts = sentence.split('S');
        let start = parts.next().unwrap_or_default().to_owned();
        parts.fold(start, |text, part| {
            let place = part.get(..1).and_then(|digit| digit.parse::<usize>().ok()?.checked_sub(1));
            match place.and_then(|place| self.names.get(place)) {
                Some(name) => text + name + &part[1..],
                None => text + "S" + part,
            }
        })
    }

    /// A line for each server, from which the same logs and names are read again.
    #[must_use]
    pub fn lines(&self) -> String {
        let line = |(name, GivenServer { log, term }): (&String, &GivenServer)| {
            let log = match log.as_deref() {
                None => "?".to_owned(),
                // `11` could be two entries.
                Some([term]) if 10 < *term => format!("t{term}"),
                Some(log) => words(log, " "),
            };
            format!("{name}{}: {log}", term.map_or(String::new(), |term| format!(" term {term}")))
        };
        self.names.iter().zip(&self.logs.0).map(line).collect::<Vec<_>>().join("\n")
    }

    /// What the cluster calls the servers, if that differs from their names.
    #[must_use]
    pub fn legend(&self) -> Option<String> {
        let others = self
            .names
            .iter()
            .enumerate()
            .filter(|(place, name)| !name.eq_ignore_ascii_case(&id(*place).to_string()));
        let pairs: Vec<String> = others.map(|(place, name)| format!("{name} → {}", id(place))).collect();
        (!pairs.is_empty())
            .then(|| tr!("The servers are renamed when you play a run or share a link: {}.", list(&pairs)))
    }
}
