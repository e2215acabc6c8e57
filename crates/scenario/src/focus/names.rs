//! Finds the names in a scenario's text that are spelled the same way in every language, such as *S3*, *entry 4*, *x = 1*
//! and *commitIndex*.

use raft::{ClientId, ServerId, ServerSet};

use super::Variable;

/// The servers, entries and other things that a sentence or a `# focus` comment mentions by name.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Names {
    /// The servers, as in *S7*.
    pub servers: ServerSet,
    /// The entry indexes, as in *entry 10* or *entries 2 to 4*. In a `# focus` comment, an entry belongs to the servers that
    /// are named before it.
    pub entries: Vec<(Owner, u64)>,
    /// The clients, as in *client 2* or *C2*.
    pub clients: Vec<ClientId>,
    /// The variables from the Raft paper, such as *commitIndex*.
    pub variables: Vec<NamedVariable>,
    /// The message types from the Raft paper, such as *RequestVote*.
    pub messages: Vec<&'static str>,
    /// Entries that are named by their command, such as *no-op*, *C-old,new* or *C-new*. They are spelled as in the cells of a
    /// log, so the text *x = 1* becomes *x←1*.
    pub commands: Vec<String>,
}

/// A Raft variable that a text mentions, together with the server that it belongs to, if the text says so.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct NamedVariable {
    /// The variable that is named.
    pub variable: Variable,
    /// The servers that the variable belongs to, according to the words directly before the variable's name.
    pub owner: Owner,
    /// The followers that are listed after `for`, such as S2 and S3 in `# focus matchIndex for S2 and S3`.
    pub followers: ServerSet,
}

/// The servers that a mentioned variable or log entry belongs to.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub enum Owner {
    /// The text names no owner.
    #[default]
    Unsaid,
    /// The named servers, as in `S2 commitIndex`.
    Servers(ServerSet),
    /// The leader, as in `leader commitIndex`.
    Leader,
    /// All servers, as in `all commitIndex`.
    All,
}

pub(super) const MESSAGES: [&str; 4] = ["RequestVote", "AppendEntries", "InstallSnapshot", "TimeoutNow"];

/// The maximum number of entries that a range such as *entries 2 to 4* yields. Longer ranges are truncated.
const MAX_RANGE: usize = 20;

impl Names {
    /// Finds names such as *S3* and *entry 4* in the text of a lesson's step. All other words are skipped.
    #[must_use]
    pub fn in_sentence(text: &str) -> Names {
        let text = spaced(text);
        let is_in_word = |letter: char| letter.is_ascii_alphanumeric() || matches!(letter, '-' | '=');
        let mut words = Vec::new();
        for word in text.split(|letter| !is_in_word(letter)) {
            // Split at hyphens, as in “S1-S2” and “S3-Knoten”, unless the hyphen is a minus sign or part of a name.
            if word.starts_with('-') || matches!(word, "no-op" | "C-old" | "C-new") {
                words.push(word);
            } else {
                words.extend(word.split('-').filter(|part| !part.is_empty()));
            }
        }
        let mut names = Names::default();
        let mut owner = Owner::Unsaid;
        let mut rest = &words[..];
        while !rest.is_empty() {
            let taken = names.take(rest, owner);
            owner = server(rest[0]).map_or(Owner::Unsaid, |id| Owner::Servers(ServerSet::from_iter([id])));
            rest = &rest[taken.max(1)..];
        }
        // In a sentence, an entry isn't tied to the server named before it, because “S1's entry 2 differs from S3's” is about
        // both logs.
        names.entries.iter_mut().for_each(|(owner, _)| *owner = Owner::Unsaid);
        names
    }

    /// Adds the name at the start of `words`. Returns the number of words in the name, or 0 if `words` doesn't start with a name.
    pub(super) fn take(&mut self, words: &[&str], owner: Owner) -> usize {
        match *words {
            [word, ..] if let Some(id) = server(word) => _ = self.servers.insert(id),
            [word, ..] if let Some(id) = client(word) => self.clients.push(id),
            ["client" | "Client", number, ..] if let Ok(number @ 1..=9) = number.parse() => {
                self.clients.push(ClientId(number));
                return 2;
            }
            ["entry" | "Entry", index, ..] if let Ok(index) = index.parse() => {
                self.entries.push((owner, index));
                return 2;
            }
            ["entries" | "Entries", ref rest @ ..] => return self.take_indexes(rest, owner),
            [word, ..] if let Some(variable) = Variable::named(word) => {
                self.variables.push(NamedVariable { variable, owner, followers: ServerSet::EMPTY });
            }
            [word, ..] if let Some(name) = MESSAGES.into_iter().find(|name| *name == word) => {
                self.messages.push(name);
            }
            [key, "=", value, ..] if value.parse::<i64>().is_ok() => {
                self.commands.push(format!("{key}←{value}"));
                return 3;
            }
            ["C-old", ..] => self.commands.push("C-old,new".to_owned()),
            [name @ ("C-new" | "no-op"), ..] => self.commands.push(name.to_owned()),
            _ => return 0,
        }
        1
    }

    /// Adds the indexes of a list such as *2, 3 and 5* or *2 to 4*. Returns the number of words consumed, including the
    /// preceding word *entries*.
    fn take_indexes(&mut self, words: &[&str], owner: Owner) -> usize {
        let mut taken = 0;
        loop {
            let (first, last, length) = match words[taken..] {
                [first, "to", last, ..] if let (Ok(first), Ok(last)) = (first.parse(), last.parse()) => {
                    (first, last, 3)
                }
                [index, ..] if let Ok(index) = index.parse::<u64>() => (index, index, 1),
                ["and" | ",", index, ..] if let (1.., Ok(index)) = (taken, index.parse()) => {
                    (index, index, 2)
                }
                _ => return taken + usize::from(taken > 0),
            };
            self.entries.extend((first..=last).take(MAX_RANGE).map(|index| (owner, index)));
            taken += length;
        }
    }
}

/// Prepares `text` for splitting into words: puts spaces around `=`, shortens `C-old,new` to `C-old`, and removes the
/// possessive `'s`.
pub(super) fn spaced(text: &str) -> String {
    text.replace("C-old,new", "C-old").replace('=', " = ").replace("'s ", " ").replace("’s ", " ")
}

pub(super) fn server(word: &str) -> Option<ServerId> {
    match word.as_bytes() {
        [b'S', digit @ b'1'..=b'9'] => Some(ServerId::new(digit - b'0')),
        _ => None,
    }
}

pub(super) fn client(word: &str) -> Option<ClientId> {
    word.strip_prefix('C')?.parse().ok().map(ClientId)
}
