//! What a text names in the logs: a variable of the paper such as *S2's commitIndex*, a key, a command, or the copies of an entry.

mod pointers;

use language::tr;
use raft::ServerSet;

pub use pointers::Pointer;

/// Something in the logs that a text names.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum NamedVariable {
    /// A variable whose value belongs to an entry.
    Index(NamedIndex),
    /// The value of a key, as in *x is 3*.
    Key(char),
    /// An entry, by the label of its cell: *x←1* for *x = 1*.
    Command(String),
    /// How many servers have an entry, with its index if the same sentence has one.
    Copies(Option<u64>),
}

/// A variable of the paper, with what the text says about its owner.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct NamedIndex {
    name: &'static str,
    kind: Kind,
    owner: Owner,
    /// The followers in *matchIndex for S2 and S3*.
    followers: ServerSet,
    /// All servers in the same text.
    nearby: ServerSet,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Kind {
    Commit,
    Applied,
    Match,
    Next,
    LeaderCommit,
    PrevLog,
    LastLog,
    LastIncluded,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Owner {
    Servers(ServerSet),
    Leader,
    Unsaid,
}

/// The names of Figures 2 and 13. A ReadIndex is the commitIndex at which a read arrives (thesis 6.4).
const NAMES: [(&str, Kind); 12] = [
    ("commitIndex", Kind::Commit),
    ("ReadIndex", Kind::Commit),
    ("lastApplied", Kind::Applied),
    ("matchIndex", Kind::Match),
    ("nextIndex", Kind::Next),
    ("leaderCommit", Kind::LeaderCommit),
    ("prevLogIndex", Kind::PrevLog),
    ("prevLogTerm", Kind::PrevLog),
    ("lastLogIndex", Kind::LastLog),
    ("lastLogTerm", Kind::LastLog),
    ("lastIncludedIndex", Kind::LastIncluded),
    ("lastIncludedTerm", Kind::LastIncluded),
];

/// A server after one of these words isn't the one that a later *its* means.
const PREPOSITIONS: [&str; 7] = ["for", "on", "to", "from", "with", "of", "than"];

/// A sentence with one of these words is about how many servers have an entry.
const COUNTING: [&str; 9] =
    ["majority", "commit", "commits", "committed", "copies", "Copies", "copied", "stored", "servers"];

/// What a text names in the logs of these servers.
pub(super) fn read(text: &str, servers: ServerSet) -> Vec<NamedVariable> {
    let mut named = Vec::new();
    read_indexes(&words(&text.replace("commit index", "commitIndex")), servers, &mut named);
    read_commands(text, &mut named);
    let counting =
        text.split(['.', '?']).map(words).filter(|words| words.iter().any(|word| COUNTING.contains(word)));
    let counted = counting.map(|words| first_entry(&words)).reduce(|earlier, later| later.or(earlier));
    named.extend(counted.map(NamedVariable::Copies));
    named
}

fn words(text: &str) -> Vec<&str> {
    text.split(|letter: char| !letter.is_ascii_alphanumeric())
        .filter(|word| !matches!(*word, "" | "s"))
        .collect()
}

/// A variable belongs to the latest subject: in *S1 sends to S2. Its commitIndex*, that is S1.
fn read_indexes(words: &[&str], servers: ServerSet, named: &mut Vec<NamedVariable>) {
    let word = |place: usize| words.get(place).copied().unwrap_or_default();
    let server = |place: usize| {
        let number: u8 = word(place).strip_prefix('S')?.parse().ok()?;
        servers.iter().find(|server| server.number() == number)
    };
    // The servers of *S2 and S3*, and the place after them.
    let list = |mut place: usize| {
        let mut listed = ServerSet::EMPTY;
        while let Some(server) = server(place) {
            listed.insert(server);
            place += 1;
            if word(place) != "and" {
                break;
            }
            place += 1;
        }
        (listed, place)
    };
    let nearby = (0..words.len()).filter_map(server).collect();
    let (mut subject, mut place) = (Owner::Unsaid, 0);
    while place < words.len() {
        let before = word(place.wrapping_sub(1));
        let (listed, after) = list(place);
        if !listed.is_empty() && !PREPOSITIONS.contains(&before) {
            subject = Owner::Servers(listed);
        } else if matches!(before, "each" | "Each" | "every" | "Every" | "all" | "All")
            && word(place).starts_with("server")
        {
            subject = Owner::Servers(servers);
        } else if let Some(&(name, kind)) = NAMES.iter().find(|(name, _)| *name == word(place)) {
            let owner = match before {
                "leader" => Owner::Leader,
                "your" | "Your" => Owner::Unsaid,
                _ => subject,
            };
            let followers = if word(place + 1) == "for" { list(place + 2).0 } else { ServerSet::EMPTY };
            named.push(NamedVariable::Index(NamedIndex { name, kind, owner, followers, nearby }));
        }
        place = after.max(place + 1);
    }
}

/// *x = 1* is a command, and any other *x* is the key.
fn read_commands(text: &str, named: &mut Vec<NamedVariable>) {
    let words: Vec<&str> =
        text.split_whitespace().map(|word| word.trim_end_matches(['.', ',', ':', '?'])).collect();
    for place in 0..words.len() {
        named.push(match words[place..] {
            [key, "=", value, ..] => NamedVariable::Command(format!("{key}←{value}")),
            [name @ ("C-old,new" | "C-new"), ..] => NamedVariable::Command(name.to_owned()),
            ["no-op", ..] => NamedVariable::Command(tr!("no-op")),
            [key @ ("x" | "y" | "z"), ..] => NamedVariable::Key(char::from(key.as_bytes()[0])),
            _ => continue,
        });
    }
}

/// The first entry in a sentence. Of *entries 1 to 3*, the last one decides about all (§5.3).
fn first_entry(words: &[&str]) -> Option<u64> {
    (0..words.len()).find_map(|place| match words[place..] {
        ["entries" | "Entries", _, "and" | "to", index, ..] | ["entry" | "Entry", index, ..] => {
            index.parse().ok()
        }
        _ => None,
    })
}
