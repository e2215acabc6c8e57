//! Autocompletion. The parser reads the text before the cursor and reports what it expected next, so that the suggestions
//! always follow the grammar.

use sim::{Setup, World};

use crate::parse::{self, Expected, ends_word, is_operator_char, plain_word_length};
use crate::print::ClientName;

/// The completions at a position in a line.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Completion {
    /// The start of the word to replace, in bytes.
    pub from: usize,
    /// The end of the word to replace. All [`words`](Completion::words) start with the text between `from` and the cursor.
    pub to: usize,
    /// The words that are allowed at this position, if there is a fixed set.
    pub words: Vec<String>,
    /// The error to show if the typed word is not in `words`, such as *expected a time with its unit*. If an earlier word of the
    /// line causes the error, the message also quotes that word. `None` if any text is allowed at this position.
    pub problem: Option<String>,
}

/// The maximum number of message IDs, such as `#17`, to suggest.
const MAX_MESSAGES: usize = 16;
/// The number of clients that a scenario can name.
const CLIENTS: u32 = 9;
/// Statements that make no sense outside of a scenario.
const SCENARIO_ONLY: [&str; 22] = [
    "title", "servers", "seed", "start", "trace", "show", "never", "goal", "label", "hint", "solution",
    "ask", "choice", "reply", "decide", "repeat", "end", "name", "you", "if", "button", "again",
];

/// The completions at `cursor`, which is a byte offset into `line`.
///
/// If `world` is given, the line is a single command for that world. The suggestions then include the world's servers and
/// messages, and omit statements that only make sense in a scenario. Otherwise the line is part of a scenario, either in the
/// setup or after it.
#[must_use]
pub fn complete(line: &str, cursor: usize, world: Option<&World>) -> Completion {
    let cursor = char_boundary(line, cursor);
    let from = last_word_start(&line[..cursor]);
    let to = cursor + plain_word_length(&line[cursor..]);
    let (beginning, typed) = (&line[..from], &line[from..cursor]);
    let mut completion = Completion { from, to, ..Completion::default() };
    let parts: &[bool] = if world.is_some() { &[false] } else { &[true, false] };
    for &in_setup in parts {
        let found = parse::continuations(beginning, in_setup);
        let fits = |word: &String| {
            let is_begun = word.get(..typed.len()).is_some_and(|start| start.eq_ignore_ascii_case(typed));
            is_begun && is_accepted(beginning, word, in_setup)
        };
        for word in suggestions(&found.expectations, world).filter(fits) {
            if !completion.words.contains(&word) {
                completion.words.push(word);
            }
        }
        completion.problem = found.error.map(|error| {
            let is_here = error.column as usize == 1 + beginning.chars().count();
            if is_here { error.problem } else { error.message() }
        });
    }
    completion
}

/// Whether the parser accepts `word` after the text `beginning`.
fn is_accepted(beginning: &str, word: &str, in_setup: bool) -> bool {
    let longer = format!("{beginning}{word} ");
    let after = 1 + longer.chars().count() as u32;
    parse::continuations(&longer, in_setup).error.is_none_or(|error| error.column == after)
}

/// The words to suggest, given what the parser expects next. They are ordered as follows: servers, keywords, clients and message
/// IDs.
fn suggestions(expectations: &[Expected], world: Option<&World>) -> impl Iterator<Item = String> {
    let servers = || {
        let known = world.map_or(Setup::MAX_SERVERS, |world| world.hosts().len() as u8);
        let can_come = expectations.contains(&Expected::AnyServer) && known < Setup::MAX_SERVERS;
        (1..=known + u8::from(can_come)).map(|number| format!("S{number}"))
    };
    let takes_server =
        expectations.contains(&Expected::Server) || expectations.contains(&Expected::AnyServer);
    let servers = takes_server.then(servers).into_iter().flatten();
    let is_here = move |word: &&str| world.is_none() || !SCENARIO_ONLY.contains(word);
    let words =
        expectations.iter().filter_map(|expectation| expectation.word()).filter(is_here).map(str::to_owned);
    let clients = expectations
        .contains(&Expected::Client)
        .then(|| (1..=CLIENTS).chain(sim::Client::ONE_SHOT.take(1)).map(|n| ClientName(raft::ClientId(n))));
    let clients = clients.into_iter().flatten().map(|client| client.to_string());
    let flights =
        world.filter(|_| expectations.contains(&Expected::Message)).into_iter().flat_map(World::flights);
    let messages = flights.take(MAX_MESSAGES).map(|(id, _)| format!("#{}", id.0));
    servers.chain(words).chain(clients).chain(messages)
}

/// The byte offset at which the last word of `text` starts. Words are separated by spaces and operators, and an operator counts
/// as a word.
fn last_word_start(text: &str) -> usize {
    if text.ends_with("->") || text.ends_with(['|', ':', '：']) {
        return text.len();
    }
    // An operator that wasn't handled above may be the start of a longer operator, as `<` is the start of `<=`. It therefore
    // counts as the word being typed.
    let after_operator = text.ends_with(is_operator_char);
    text.trim_end_matches(|c: char| if after_operator { is_operator_char(c) } else { !ends_word(c) }).len()
}

/// The closest character boundary at or before a position.
fn char_boundary(line: &str, at: usize) -> usize {
    (0..=at.min(line.len())).rev().find(|at| line.is_char_boundary(*at)).unwrap_or_default()
}
