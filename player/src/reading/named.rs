//! The servers and entries that the current step speaks of, which are the focus of the picture.
//!
//! *S3* and *entry 4* are names, which a scenario writes in the same way in every language (docs/scenario-language.md).

use raft::{ServerId, ServerSet};
use scenario::{AnswerKind, Line, Statement};
use sim::World;

use super::{Prompt, QuizStage};
use crate::Player;
use crate::servers::all_servers;

/// What a text names.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Named {
    /// The servers, as in *S7*.
    pub servers: ServerSet,
    /// The entries, as in *entry 10* or *entries 2 to 4*: in the logs of the servers that the same text names, or else in all.
    pub entries: Vec<(ServerSet, u64)>,
    /// What else it speaks of.
    pub mentions: Vec<Mention>,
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
}

/// How the English words for each begin. A text without any of them, as in another language, gets the labels of the servers that it names.
const MENTIONS: [(Mention, &str); 13] = [
    (Mention::Heartbeat, "heartbeat,appendentries"),
    (Mention::Vote, "vot,pre-vot,elected,wins,won ,requestvote"),
    (Mention::Election, "vot,pre-vot,elect,candidate,requestvote"),
    (Mention::Refusal, "refus,reject,ignor,says no,say no,said no"),
    (Mention::Entry, "send,sent,copy,copies,stor,sav,confirm,message,repl"),
    (Mention::Answer, "answer,read,told,tells"),
    (Mention::StepDown, "steps down,stepped down,step down,resign,becomes a follower,gives up,depos"),
    (Mention::Restart, "restart,is back,comes back,returns"),
    (Mention::Redirect, "redirect,not the leader,sends the client"),
    (Mention::Timer, "ring"),
    (Mention::Side, "side,split,partition,minority"),
    (Mention::Loss, "lost,lose,drop,never arrive,hear"),
    (Mention::Snapshot, "snapshot"),
];

/// A range in a text marks no more entries than this, however long it is.
const MAX_RANGE: usize = 20;

impl Named {
    /// What a text names.
    pub(crate) fn of(text: &str, world: &World) -> Named {
        let mut named = Named::default();
        named.read(text, all_servers(world));
        named
    }

    /// Adds what a text names of these servers and their logs.
    fn read(&mut self, text: &str, servers: ServerSet) {
        let (mut named, mut indexes) = (ServerSet::EMPTY, Vec::<u64>::new());
        let (mut is_about_entries, mut is_range) = (false, false);
        for word in text.split(|letter: char| !letter.is_ascii_alphanumeric()).filter(|word| !word.is_empty())
        {
            let number = word.strip_prefix('S').and_then(|number| number.parse().ok());
            let server = servers.iter().map(ServerId::number).find(|known| Some(*known) == number);
            named = named.union(server.map(ServerId::new).into_iter().collect());
            match (word, word.parse::<u64>()) {
                (_, Ok(index)) if is_about_entries => {
                    let from =
                        indexes.last().filter(|_| is_range).map_or(index, |last| last.saturating_add(1));
                    indexes.extend((from..=index).take(MAX_RANGE));
                }
                ("and" | "or" | "to", _) => {}
                _ => is_about_entries = matches!(word, "entry" | "Entry" | "entries" | "Entries" | "index"),
            }
            is_range = word == "to";
        }
        let lowercase = text.to_ascii_lowercase();
        let begins_word = |(start, _): (usize, &str)| start == 0 || lowercase[..start].ends_with(' ');
        let is_mentioned =
            |words: &str| words.split(',').any(|word| lowercase.match_indices(word).any(begins_word));
        self.mentions
            .extend(MENTIONS.iter().filter(|(_, words)| is_mentioned(words)).map(|(mention, _)| mention));
        self.servers = self.servers.union(named);
        let holders = if named.is_empty() { servers } else { named };
        self.entries.extend(indexes.into_iter().map(|index| (holders, index)));
    }
}

impl Player {
    /// Whether the current step is a question.
    pub fn is_at_question(&self) -> bool {
        self.asked_here().is_some()
    }

    /// What the current step and its question name. A step names nothing while the cluster moves on from it.
    pub fn named(&self) -> Named {
        if self.has_guests() && !self.is_moving() {
            return Named { entries: self.reading.guests_entries.clone(), ..Named::default() };
        }
        if let Some(point) = self.turning_point() {
            let entries = Vec::from_iter(point.entry.map(|index| (point.servers, index.0)));
            return Named { servers: point.servers, entries, mentions: Vec::new() };
        }
        if self.replayed_moves().is_some() {
            return Named::default();
        }
        let asked = self.quiz().map(|quiz| {
            let is_explained = quiz.stage == QuizStage::Decided && self.is_question_the_step();
            quiz.question.reason.filter(|_| is_explained).unwrap_or(quiz.question.text)
        });
        let index = self.sentence().and_then(|index| match self.prompt() {
            Prompt::Step => Some(index),
            Prompt::StepBefore => index.checked_sub(1).filter(|_| !self.is_question_the_step()),
            Prompt::Event => None,
        });
        let step = index.and_then(|index| self.sentences().nth(index));
        let mut named = Named::default();
        for text in step.map(|(_, text)| text).into_iter().chain(&asked).filter(|_| !self.is_free()) {
            named.read(text.as_str(), all_servers(self.world()));
        }
        named.servers = named.servers.union(self.you().into_iter().collect());
        // What is expected after a question would answer it.
        if let Some((line, _)) = step.filter(|_| {
            named.servers.is_empty() && named.entries.is_empty() && asked.is_none() && !self.is_free()
        }) {
            named.servers = self.expected_of(line);
        }
        named
    }

    /// The servers that the `expect` lines after a step are about; none if one of them is about a group.
    fn expected_of(&self, step: u32) -> ServerSet {
        const GROUPS: [&str; 8] =
            ["all", "majority", "minority", "followers", "leader", "logs", "some", "none"];
        let after = self.run.scenario().lines.iter().skip_while(|line| line.number <= step);
        let is_expected = |line: &&Line| matches!(line.statement, Statement::Expect(_));
        let code: Vec<String> =
            after.take_while(is_expected).map(|line| line.statement.to_string()).collect();
        let (code, mut named) = (code.join(" "), Named::default());
        if !code.split(' ').any(|word| GROUPS.contains(&word)) {
            named.read(&code, all_servers(self.world()));
        }
        named.servers
    }

    /// Whether only the messages of the named servers have words: not if the reader has to choose among all.
    pub fn narrows_focus(&self) -> bool {
        let is_choice = |kind| matches!(kind, AnswerKind::Server | AnswerKind::Servers);
        !self.is_hands_on_task() && !self.open_question().is_some_and(|question| is_choice(question.kind))
    }
}

#[cfg(test)]
mod tests {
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
