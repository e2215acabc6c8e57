//! What a text names. For the current `step`, that is the focus of the picture.
//!
//! *S3* and *entry 4* are names, which a scenario writes in the same way in every language (docs/scenario-language.md).

pub(super) mod focus;
pub(super) mod step;
pub(super) mod variables;

use raft::{ClientId, ServerSet};
use sim::World;

use crate::servers::all_servers;
use focus::Callout;
use variables::NamedVariable;

/// What a text names.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Named {
    /// The servers, as in *S7*.
    pub servers: ServerSet,
    /// The entries, as in *entry 10* or *entries 2 to 4*: in the logs of the servers that the same text names, or else in all.
    pub entries: Vec<(ServerSet, u64)>,
    /// The variables of Figure 2, as in *S2's commitIndex*.
    pub variables: Vec<NamedVariable>,
    /// What else it speaks of.
    pub mentions: Vec<Mention>,
    /// The clients, as in *client 2*.
    pub clients: Vec<ClientId>,
    /// The labels that its `# focus` comments have.
    pub callouts: Vec<Callout>,
    /// Whether it has a `# focus` comment. Then the picture doesn't guess what else it may be about.
    pub has_focus: bool,
    /// All its words, in lowercase.
    words: String,
    /// The words of its `# focus` comments, and the `option` lines that lead to it. They name settings as the scenario language does.
    settings: String,
}

/// Something that the picture can label, if a text speaks of it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[expect(missing_docs, reason = "`MENTIONS` has the words of each")]
pub enum Mention {
    Heartbeat,
    Vote,
    Election,
    Refusal,
    Entry,
    Answer,
    StepDown,
    Restart,
    Redirect,
    Timer,
    Side,
    Loss,
    Snapshot,
    Client,
    Delay,
}

/// How the English words for each begin. A text without any of them, as in another language, gets the labels of the servers that it names.
const MENTIONS: [(Mention, &str); 15] = [
    (Mention::Heartbeat, "heartbeat,appendentries"),
    (Mention::Vote, "vot,pre-vot,elected,wins,won ,requestvote"),
    (Mention::Election, "vot,pre-vot,elect,candidate,requestvote"),
    (Mention::Refusal, "refus,reject,ignor,says no,say no,said no"),
    (Mention::Entry, "send,sent,copy,copies,stor,sav,confirm,message,reply,replie,replicat"),
    (Mention::Answer, "answer,read,told,tells"),
    (Mention::StepDown, "steps down,stepped down,step down,resign,becomes a follower,gives up,depos"),
    (Mention::Restart, "restart,is back,comes back,returns"),
    (Mention::Redirect, "redirect,not the leader,sends the client"),
    (Mention::Timer, "ring,timer"),
    (Mention::Side, "side,split,partition,minority"),
    (Mention::Loss, "lost,lose,drop,never arrive,hear"),
    (Mention::Snapshot, "snapshot"),
    (Mention::Client, "client"),
    (Mention::Delay, "delay,held,on its way,on their way,late ,late."),
];

/// A range in a text marks no more entries than this, however long it is.
const MAX_RANGE: usize = 20;

impl Named {
    /// Whether it has a word that begins with one of these, which commas separate.
    pub fn says(&self, beginnings: &str) -> bool {
        has_word(&self.words, beginnings)
    }

    /// Whether it asks for a setting, such as `election-timeout`, or follows a line that changes it.
    pub fn asks_for(&self, setting: &str) -> bool {
        has_word(&self.settings, setting)
    }

    /// Adds what a step names. Its `# focus` comments have labels, or other words to read instead of its own.
    fn read_step(&mut self, text: &str, comments: &[&str], world: &World) {
        let mut instead = String::new();
        for comment in comments {
            match focus::callouts(comment, world) {
                Some(callouts) => self.callouts.extend(callouts),
                None => instead.extend([comment, ". "]),
            }
        }
        let mentions = self.mentions.len();
        self.read(if instead.is_empty() { text } else { &instead }, all_servers(world));
        // A server that the sentence names is always highlighted.
        self.servers = self.servers.union(servers_named_in(text, all_servers(world)));
        if instead.is_empty() && !comments.is_empty() {
            // The author's labels replace those that the sentence would get.
            self.mentions.truncate(mentions);
        }
        self.settings.extend([" ", &instead]);
        self.has_focus |= !comments.is_empty();
    }

    /// Adds what a text names of these servers and their logs.
    fn read(&mut self, text: &str, servers: ServerSet) {
        let (named, mut indexes) = (servers_named_in(text, servers), Vec::<u64>::new());
        let mut is_about_entries = false;
        let mut before = "";
        for word in words(text) {
            match (word, word.parse::<u64>()) {
                (_, Ok(index)) if is_about_entries => {
                    let from = indexes
                        .last()
                        .filter(|_| before == "to")
                        .map_or(index, |last| last.saturating_add(1));
                    indexes.extend((from..=index).take(MAX_RANGE));
                }
                (_, Ok(number @ 1..=9)) if before.eq_ignore_ascii_case("client") => {
                    self.clients.push(ClientId(number as u32));
                }
                ("and" | "or" | "to", _) => {}
                _ => is_about_entries = matches!(word, "entry" | "Entry" | "entries" | "Entries" | "index"),
            }
            before = word;
        }
        let lowercase = text.to_ascii_lowercase();
        let mentioned = MENTIONS.iter().filter(|(_, words)| has_word(&lowercase, words));
        self.mentions.extend(mentioned.map(|(mention, _)| mention));
        self.words.extend([" ", &lowercase]);
        self.variables.extend(variables::read(text, servers));
        self.servers = self.servers.union(named);
        let holders = if named.is_empty() { servers } else { named };
        self.entries.extend(indexes.into_iter().map(|index| (holders, index)));
    }
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|letter: char| !letter.is_ascii_alphanumeric()).filter(|word| !word.is_empty())
}

/// Those of these servers that a text names.
pub(super) fn servers_named_in(text: &str, servers: ServerSet) -> ServerSet {
    let numbers = words(text).filter_map(|word| word.strip_prefix('S')?.parse::<u8>().ok());
    numbers.filter_map(|number| servers.iter().find(|server| server.number() == number)).collect()
}

/// Whether a text has a word that begins with one of these, which commas separate.
fn has_word(text: &str, beginnings: &str) -> bool {
    let begins_word = |(start, _): (usize, &str)| start == 0 || text[..start].ends_with([' ', '(']);
    beginnings.split(',').any(|beginning| text.match_indices(beginning).any(begins_word))
}

#[cfg(test)]
mod tests {
    use raft::ServerId;

    use super::*;

    #[test]
    fn a_text_names_servers_by_name_and_entries_by_number() {
        let check = |text, servers: &[u8], indexes: &[u64]| {
            let mut named = Named::default();
            named.read(text, ServerSet::first(7));
            let servers = servers.iter().copied().map(ServerId::new).collect();
            let entries = indexes.iter().map(|index| (servers, *index)).collect();
            assert_eq!(named, Named { servers, entries, ..named.clone() }, "{text}");
        };
        check("S7's entry 10 is from term 3.", &[7], &[10]);
        check("Entries 2 and 4 reach S1, but not S9 or S0.", &[1], &[2, 4]);
        check("S2 sends entries 2 to 4 to 3 servers", &[2], &[2, 3, 4]);
        check("An entry of term 2", &[], &[]);
    }
}
