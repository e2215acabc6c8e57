//! The replicated state machine: a key-value store.

use std::fmt;
use std::sync::Arc;

use raft::ClientId;

/// The state that results from a server's applied entries.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct KeyValue {
    /// The value of each key, ordered by key. This field and `answers` are sorted vectors instead of maps, because each
    /// instantiation of `BTreeMap` would add 3 KB to the WebAssembly binary.
    values: Vec<(Key, i64)>,
    /// The last answer to each client, in case the client repeats its command (thesis 6.3).
    answers: Vec<(ClientId, Option<i64>)>,
}

/// The name of a key: 1 to 8 letters or digits.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Key([u8; 8]);

/// A request to the state machine.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Operation {
    /// Set the value of a key.
    Set {
        /// The key.
        key: Key,
        /// The new value.
        value: i64,
    },
    /// Add to the value of a key. A missing key counts as 0. Executing this operation twice has a visible effect.
    Add {
        /// The key.
        key: Key,
        /// The amount to add.
        by: i64,
    },
    /// Compare and swap: set the value of a key only if its current value is `expected`.
    Swap {
        /// The key.
        key: Key,
        /// The value that the key must have for the swap to happen.
        expected: i64,
        /// The new value.
        value: i64,
    },
    /// Read the value of a key. This needs no log entry (§8, thesis 6.4).
    Get {
        /// The key.
        key: Key,
    },
}

impl KeyValue {
    /// Applies a client's operation. Returns the previous value for *set* and *cas*, the new value for *add*, and the
    /// current value for *get*.
    pub fn apply(&mut self, client: ClientId, operation: Operation) -> Option<i64> {
        let answer = match operation {
            Operation::Set { key, value } => put(&mut self.values, key, value),
            Operation::Add { key, by } => {
                let sum = self.get(key).unwrap_or_default().wrapping_add(by);
                put(&mut self.values, key, sum);
                Some(sum)
            }
            Operation::Swap { key, expected, value } => {
                let before = self.get(key);
                if before == Some(expected) {
                    put(&mut self.values, key, value);
                }
                before
            }
            Operation::Get { key } => self.get(key),
        };
        put(&mut self.answers, client, answer);
        answer
    }

    /// The value of a key.
    #[must_use]
    pub fn get(&self, key: Key) -> Option<i64> {
        let index = self.values.binary_search_by_key(&key, |(key, _)| *key).ok()?;
        Some(self.values[index].1)
    }

    /// The last answer to a client.
    #[must_use]
    pub fn last_answer(&self, client: ClientId) -> Option<i64> {
        let index = self.answers.binary_search_by_key(&client, |(client, _)| *client).ok()?;
        self.answers[index].1
    }

    /// The complete state, for a snapshot.
    #[must_use]
    pub fn to_bytes(&self) -> Arc<[u8]> {
        let mut bytes = Vec::new();
        bytes.extend((self.values.len() as u32).to_le_bytes());
        for (key, value) in &self.values {
            bytes.extend(key.0);
            bytes.extend(value.to_le_bytes());
        }
        for (client, answer) in &self.answers {
            bytes.extend(client.0.to_le_bytes());
            bytes.push(u8::from(answer.is_some()));
            bytes.extend(answer.unwrap_or_default().to_le_bytes());
        }
        bytes.into()
    }

    /// The state that [`KeyValue::to_bytes`] encoded, or none if the bytes are invalid.
    #[must_use]
    pub fn from_bytes(bytes: &[u8]) -> Option<KeyValue> {
        let (count, bytes) = bytes.split_first_chunk()?;
        let (values, answers) = bytes.split_at_checked(u32::from_le_bytes(*count) as usize * 16)?;
        let mut machine = KeyValue::default();
        for pair in values.chunks_exact(16) {
            let (key, value) = pair.split_first_chunk()?;
            machine.values.push((Key::from_bytes(*key)?, i64::from_le_bytes(value.try_into().ok()?)));
        }
        for answer in answers.chunks(13) {
            let (client, answer) = answer.split_first_chunk()?;
            let (&some, value) = answer.split_first()?;
            let value = i64::from_le_bytes(value.try_into().ok()?);
            machine.answers.push((ClientId(u32::from_le_bytes(*client)), (some == 1).then_some(value)));
        }
        Some(machine)
    }

    /// The keys and values, ordered by key.
    pub fn iter(&self) -> impl Iterator<Item = (Key, i64)> {
        self.values.iter().copied()
    }
}

/// Sets the value of a key in a sorted vector, and returns the previous value.
fn put<K: Ord + Copy, V>(sorted: &mut Vec<(K, V)>, key: K, value: V) -> Option<V> {
    match sorted.binary_search_by_key(&key, |(key, _)| *key) {
        Ok(index) => Some(std::mem::replace(&mut sorted[index].1, value)),
        Err(index) => {
            sorted.insert(index, (key, value));
            None
        }
    }
}

impl Key {
    /// A key with this name.
    ///
    /// # Errors
    ///
    /// If the name is not 1 to 8 ASCII letters or digits.
    pub fn new(name: &str) -> Result<Key, OperationError> {
        let fits = (1..=8).contains(&name.len()) && name.bytes().all(|b| b.is_ascii_alphanumeric());
        if !fits {
            return Err(OperationError::BadKey(name.chars().take(40).collect()));
        }
        let mut bytes = [0; 8];
        bytes[..name.len()].copy_from_slice(name.as_bytes());
        Ok(Key(bytes))
    }

    fn from_bytes(bytes: [u8; 8]) -> Option<Key> {
        let end = bytes.iter().position(|b| *b == 0).unwrap_or(bytes.len());
        Key::new(std::str::from_utf8(&bytes[..end]).ok()?).ok()
    }

    /// The key's name.
    #[must_use]
    pub fn name(&self) -> &str {
        let end = self.0.iter().position(|b| *b == 0).unwrap_or(self.0.len());
        std::str::from_utf8(&self.0[..end]).expect("a key is ASCII")
    }
}

impl fmt::Display for Key {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

impl fmt::Debug for Key {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

impl Operation {
    /// Parses `set x 1`, `add x 5`, `cas x 1 2` or `get x`.
    ///
    /// # Errors
    ///
    /// If the text is invalid. The error says how to write it.
    pub fn parse(text: &str) -> Result<Operation, OperationError> {
        let words: Vec<&str> = text.split_whitespace().collect();
        let number =
            |word: &str| word.parse().map_err(|_| OperationError::BadValue(word.chars().take(40).collect()));
        Ok(match *words.as_slice() {
            ["set", key, value] => Operation::Set { value: number(value)?, key: Key::new(key)? },
            ["add", key, by] => Operation::Add { by: number(by)?, key: Key::new(key)? },
            ["cas", key, expected, value] => {
                Operation::Swap { expected: number(expected)?, value: number(value)?, key: Key::new(key)? }
            }
            ["get", key] => Operation::Get { key: Key::new(key)? },
            _ => return Err(OperationError::NotAnOperation(text.chars().take(40).collect())),
        })
    }

    /// The key that the operation reads or changes.
    #[must_use]
    pub const fn key(self) -> Key {
        match self {
            Operation::Set { key, .. }
            | Operation::Add { key, .. }
            | Operation::Swap { key, .. }
            | Operation::Get { key } => key,
        }
    }

    /// Whether the operation only reads.
    #[must_use]
    pub const fn is_read(self) -> bool {
        matches!(self, Operation::Get { .. })
    }

    /// Encodes the operation as the bytes of a command: a tag, the key and the value. For *cas*, the expected value follows.
    #[must_use]
    pub fn to_bytes(self) -> Arc<[u8]> {
        let (tag, value) = match self {
            Operation::Set { value, .. } => (b's', value),
            Operation::Add { by, .. } => (b'a', by),
            Operation::Swap { value, .. } => (b'c', value),
            Operation::Get { .. } => (b'g', 0),
        };
        let mut bytes = [tag; 25];
        bytes[1..9].copy_from_slice(&self.key().0);
        bytes[9..17].copy_from_slice(&value.to_le_bytes());
        if let Operation::Swap { expected, .. } = self {
            bytes[17..].copy_from_slice(&expected.to_le_bytes());
            return bytes.into();
        }
        bytes[..17].into()
    }

    /// The operation that [`Operation::to_bytes`] encoded, or none if the bytes are invalid.
    #[must_use]
    pub fn from_bytes(bytes: &[u8]) -> Option<Operation> {
        let (tag, bytes) = bytes.split_first()?;
        let (key, value) = bytes.split_first_chunk()?;
        let key = Key::from_bytes(*key)?;
        let (value, expected) = value.split_first_chunk()?;
        let value = i64::from_le_bytes(*value);
        if *tag == b'c' {
            return Some(Operation::Swap {
                key,
                expected: i64::from_le_bytes(expected.try_into().ok()?),
                value,
            });
        }
        match tag {
            _ if !expected.is_empty() => None,
            b's' => Some(Operation::Set { key, value }),
            b'a' => Some(Operation::Add { key, by: value }),
            b'g' => Some(Operation::Get { key }),
            _ => None,
        }
    }
}

impl fmt::Display for Operation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Operation::Set { key, value } => write!(f, "set {key} {value}"),
            Operation::Add { key, by } => write!(f, "add {key} {by}"),
            Operation::Swap { key, expected, value } => write!(f, "cas {key} {expected} {value}"),
            Operation::Get { key } => write!(f, "get {key}"),
        }
    }
}

/// Why a text can't be parsed as an [`Operation`].
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum OperationError {
    /// The text is not of the form `set x 1`, `add x 5`, `cas x 1 2` or `get x`.
    NotAnOperation(String),
    /// The key is invalid.
    BadKey(String),
    /// The value is not a whole number or is out of range.
    BadValue(String),
}

impl fmt::Display for OperationError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            OperationError::NotAnOperation(text) => {
                write!(f, "“{text}” is not a request: write “set x 1”, “add x 5”, “cas x 1 2” or “get x”")
            }
            OperationError::BadKey(key) => {
                write!(f, "“{key}” cannot be a key: use 1 to 8 letters or digits")
            }
            OperationError::BadValue(value) => {
                write!(f, "“{value}” cannot be a value: use a whole number of at most 18 digits")
            }
        }
    }
}

impl std::error::Error for OperationError {}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_operation_parses_its_own_output() {
        for text in
            ["set x 1", "set longname -9223372036854775808", "set K9 0", "cas x -1 2", "add x -5", "get y"]
        {
            let operation = Operation::parse(text).expect(text);
            assert_eq!(operation.to_string(), text);
            assert_eq!(Operation::from_bytes(&operation.to_bytes()), Some(operation));
        }
    }

    #[test]
    fn a_parse_error_names_the_invalid_word() {
        let check = |text, expected: &str| {
            assert_eq!(Operation::parse(text).expect_err(text).to_string(), expected);
        };
        check("", "“” is not a request: write “set x 1”, “add x 5”, “cas x 1 2” or “get x”");
        check("put x", "“put x” is not a request: write “set x 1”, “add x 5”, “cas x 1 2” or “get x”");
        check("set x", "“set x” is not a request: write “set x 1”, “add x 5”, “cas x 1 2” or “get x”");
        check("set ninechars 1", "“ninechars” cannot be a key: use 1 to 8 letters or digits");
        check("set ü 1", "“ü” cannot be a key: use 1 to 8 letters or digits");
        check("set x 1.5", "“1.5” cannot be a value: use a whole number of at most 18 digits");
        check(
            "set x 9999999999999999999",
            "“9999999999999999999” cannot be a value: use a whole number of at most 18 digits",
        );
    }

    #[test]
    fn a_state_machine_restores_its_own_snapshot() {
        let mut machine = KeyValue::default();
        assert_eq!(KeyValue::from_bytes(&machine.to_bytes()), Some(machine.clone()));
        for (client, text) in [(1, "set x 1"), (2, "set y -2"), (1, "set x 3")] {
            machine.apply(ClientId(client), Operation::parse(text).expect(text));
        }
        let saved = machine.to_bytes();
        let restored = KeyValue::from_bytes(&saved).expect("it saved this");
        assert_eq!(restored, machine);
        assert_eq!([1, 2, 3].map(|id| restored.last_answer(ClientId(id))), [Some(1), None, None]);
        assert_eq!(KeyValue::from_bytes(&saved[..saved.len() - 1]), None);
    }

    #[test]
    fn only_add_returns_the_new_value() {
        let mut machine = KeyValue::default();
        let answers =
            ["get x", "cas x 0 1", "add x 5", "set x 1", "add x 2", "cas x 3 4", "cas x 3 5", "get x"]
                .map(|text| machine.apply(ClientId(1), Operation::parse(text).expect(text)));
        assert_eq!(answers, [None, None, Some(5), Some(5), Some(3), Some(3), Some(4), Some(4)]);
    }

    #[test]
    fn invalid_bytes_are_not_an_operation() {
        for bytes in [&b""[..], b"short", &[0; 17], &[0xff; 17], &[b'x'; 17], &[b's'; 18], &[b'c'; 17]] {
            assert_eq!(Operation::from_bytes(bytes), None);
        }
    }
}
