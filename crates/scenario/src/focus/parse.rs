//! Parses `# focus` comments. Unknown words and malformed comments are skipped and recorded as mistakes.

use raft::{Duration, ServerSet, Term};
use sim::{Key, Span};

use super::keywords::FORMS;
use super::mistakes::Mistake;
use super::names::{self, spaced};
use super::places::{CommentLine, comment_lines};
use super::{
    Actor, Comment, Comments, Compared, Focus, Group, Half, Keyword, Label, Mark, Members, Names, Need,
    Owner, PREFIX, Target, Word,
};

/// The maximum number of entries in a `ghost` row, which shows a log that no server has. A longer row would wrap in the picture.
const MAX_GHOST: usize = 14;

impl Comments {
    /// Reads all `# focus` comments of a scenario's text.
    #[must_use]
    pub fn parse(text: &str) -> Comments {
        let mut comments = Comments::default();
        for line in comment_lines(text) {
            let mut mistakes = Vec::new();
            match line.text.strip_prefix(PREFIX) {
                Some(rest) => comments.add(rest.trim(), &line, &mut mistakes),
                None if line.step.is_some() => {
                    let first = line.text.trim_start_matches('#').split_whitespace().next();
                    mistakes.extend(first.map(|word| Mistake::OtherComment(word.to_owned())));
                }
                None => {}
            }
            comments.mistakes.extend(mistakes.into_iter().map(|mistake| (line.number, mistake)));
        }
        comments
    }

    fn add(&mut self, text: &str, line: &CommentLine<'_>, mistakes: &mut Vec<Mistake>) {
        let (head, label) = match text.split_once([':', '：']) {
            Some((head, label)) => (head, label_of(label)),
            None => (text, None),
        };
        let head = spaced(head).replace(',', " , ");
        let words: Vec<&str> = head.split_whitespace().collect();
        let without_commas: Vec<&str> = words.iter().copied().filter(|word| *word != ",").collect();
        let focuses = match (&without_commas[..], label) {
            (["shop"], None) => return self.has_shop = true,
            (["word", word], Some(label)) if let Some(word) = Word::named(word) => {
                return self.words.push((word, label.words));
            }
            ([first, rest @ ..], label)
                if let Some((_, example)) = FORMS.iter().find(|(word, _)| word == first) =>
            {
                let Some(focus) = form(first, rest, label) else {
                    return mistakes.push(Mistake::Form { words: rest.join(" "), example });
                };
                vec![focus]
            }
            (targets, Some(label)) => vec![Focus::Label(targets_of(targets, mistakes), label)],
            (_, None) => subjects(&words, mistakes),
        };
        let Some(step) = line.step else {
            return mistakes.push(Mistake::NoStep);
        };
        self.of_steps.extend(focuses.into_iter().map(|focus| Comment {
            line: line.number,
            step: step.line,
            focus,
        }));
    }
}

fn label_of(text: &str) -> Option<Label> {
    let text = text.trim();
    let sign = [('✓', true), ('✕', false)].into_iter().find(|(sign, _)| text.starts_with(*sign));
    let words = sign.map_or(text, |(sign, _)| text[sign.len_utf8()..].trim_start());
    (!text.is_empty()).then(|| Label { sign: sign.map(|(_, is_yes)| is_yes), words: words.to_owned() })
}

/// Parses a comment that begins with one of the [`FORMS`].
fn form(first: &str, words: &[&str], label: Option<Label>) -> Option<Focus> {
    let mark = match (first, words) {
        ("group", _) => Mark::Group(group(words)?),
        ("compare", [what @ .., one, other]) => {
            let compared = match what {
                ["last"] => Compared::Last,
                ["term"] => Compared::Term,
                ["entry", index] => Compared::Entry(index_of(index)?),
                _ => return None,
            };
            Mark::Comparison(compared, [server(one)?, server(other)?])
        }
        ("value", [named @ .., key]) if server(key).is_none() => {
            Mark::Value(servers(named)?, Key::new(key).ok()?)
        }
        ("ghost", [named @ .., "before"]) if !named.is_empty() => Mark::Deleted(servers(named)?),
        ("ghost", [one, "log", terms @ ..]) if (1..=MAX_GHOST).contains(&terms.len()) => {
            let terms = terms.iter().map(|term| index_of(term).map(Term));
            Mark::Ghost(server(one)?, terms.collect::<Option<_>>()?)
        }
        ("sentence", [numbers @ .., "needs", need]) if !numbers.is_empty() => {
            let numbers = numbers.iter().map(|number| number.parse().ok());
            return Some(Focus::Sentences(numbers.collect::<Option<_>>()?, Need::named(need)?));
        }
        _ => return None,
    };
    Some(Focus::Mark(mark, label))
}

fn group(words: &[&str]) -> Option<Group> {
    let (words, half) = match words {
        [rest @ .., "old"] => (rest, Some(Half::Old)),
        [rest @ .., "new"] => (rest, Some(Half::New)),
        _ => (words, None),
    };
    let (words, of) = match words {
        [rest @ .., "of", one] => (rest, Some(server(one)?)),
        _ => (words, None),
    };
    let members = match words {
        [] => return None,
        ["voted", one] => Members::Voted(server(one)?),
        ["side", one] => Members::Side(server(one)?),
        ["reaches", one] => Members::Reached(server(one)?),
        ["voters", one] => Members::Voters(server(one)?),
        ["has", "entry", index] => Members::Holders(index_of(index)?, None),
        ["has", "entry", index, "term", term] => {
            Members::Holders(index_of(index)?, Some(Term(index_of(term)?)))
        }
        ["running"] => Members::Running,
        named => Members::Named(servers(named)?),
    };
    Some(Group { members, of, half })
}

/// Parses a log index or a term. Rejects 0, because indexes and terms begin at 1.
fn index_of(word: &str) -> Option<u64> {
    word.parse().ok().filter(|index| *index > 0)
}

fn server(word: &str) -> Option<Actor> {
    match word {
        "leader" => Some(Actor::Leader),
        "candidate" => Some(Actor::Candidate),
        _ => names::server(word).map(Actor::Server),
    }
}

fn servers(words: &[&str]) -> Option<Vec<Actor>> {
    words.iter().map(|word| server(word)).collect()
}

fn actor(word: &str) -> Option<Actor> {
    server(word).or_else(|| names::client(word).map(Actor::Client))
}

fn targets_of(words: &[&str], mistakes: &mut Vec<Mistake>) -> Vec<Target> {
    if words.is_empty() {
        mistakes.push(Mistake::Form { words: String::new(), example: "S3: Lies" });
    }
    let mut targets = Vec::new();
    for word in words {
        match target(word) {
            Some(target) => targets.push(target),
            None => mistakes.push(Mistake::Target((*word).to_owned())),
        }
    }
    targets
}

fn target(word: &str) -> Option<Target> {
    if word == "cluster" {
        return Some(Target::Cluster);
    }
    if let Some((from, to)) = word.split_once("->") {
        return Some(Target::Message(actor(from)?, actor(to)?));
    }
    let millis =
        |text: &str| Some(Duration::from_millis(text.strip_suffix("ms")?.parse::<u32>().ok()?.into()));
    let (min, max) = word.split_once("..").unwrap_or((word, word));
    match (millis(min), millis(max)) {
        (Some(min), Some(max)) if min <= max => Some(Target::Duration(Span { min, max })),
        _ => actor(word).map(Target::One),
    }
}

/// Parses a list of names and keywords. A Raft variable or a log entry is attributed to the servers that are named before it. A comma ends
/// that attribution.
fn subjects(words: &[&str], mistakes: &mut Vec<Mistake>) -> Vec<Focus> {
    let mut names = Names::default();
    let mut keywords = Vec::new();
    let mut key = None;
    let mut owner = Owner::Unsaid;
    let mut rest = words;
    while let [word, after @ ..] = rest {
        let (listed, length) = server_list(if *word == "for" { after } else { rest });
        names.servers = names.servers.union(listed);
        let mut taken = 1;
        match *rest {
            ["for", ..] if let Some(variable) = names.variables.last_mut() => {
                variable.followers = listed;
                taken += length;
            }
            _ if !listed.is_empty() && *word != "for" => (owner, taken) = (Owner::Servers(listed), length),
            [",", ..] => owner = Owner::Unsaid,
            ["leader", ..] => owner = Owner::Leader,
            ["all", ..] => owner = Owner::All,
            ["and", ..] => {}
            ["steps", "down", ..] => {
                keywords.push(Keyword::StepDown);
                taken = 2;
            }
            _ => {
                let length = names.take(rest, owner);
                // A word can be both a name and a keyword: `no-op` names an entry and an option.
                let keyword = Keyword::named(word).filter(|_| length <= 1);
                keywords.extend(keyword);
                taken = length.max(1);
                match *word {
                    _ if length > 0 || keyword.is_some() => {}
                    "x" | "y" | "z" => key = Key::new(word).ok(),
                    _ => mistakes.push(Mistake::Subject((*word).to_owned())),
                }
            }
        }
        rest = &rest[taken..];
    }
    let value =
        key.map(|key| Focus::Mark(Mark::Value(names.servers.iter().map(Actor::Server).collect(), key), None));
    [Focus::Subjects(names, keywords)].into_iter().chain(value).collect()
}

/// Parses a list such as `S1 S2 and S3` at the start of `words`. Returns the servers and the number of words consumed.
fn server_list(words: &[&str]) -> (ServerSet, usize) {
    let mut listed = ServerSet::EMPTY;
    let mut length = 0;
    for word in words {
        match names::server(word) {
            Some(server) => _ = listed.insert(server),
            None if *word == "and" && length > 0 => {}
            None => break,
        }
        length += 1;
    }
    (listed, length)
}
