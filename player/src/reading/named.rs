//! What the current step speaks of, which is the focus of the picture.
//!
//! *S3* and *entry 4* are names, which a scenario writes in the same way in every language (docs/scenario-language.md).

pub(super) mod focus;
pub(super) mod variables;

use raft::{ClientId, ServerId, ServerSet};
use scenario::{AnswerKind, Line, QuizLine, Statement};
use sim::World;

use super::Prompt;
use crate::Player;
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
    /// What a text names.
    pub(crate) fn of(text: &str, world: &World) -> Named {
        let mut named = Named::default();
        named.read(text, all_servers(world));
        named
    }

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
        self.servers = self.servers.union(Named::of(text, world).servers);
        if instead.is_empty() && !comments.is_empty() {
            // The author's labels replace those that the sentence would get.
            self.mentions.truncate(mentions);
        }
        self.settings.extend([" ", &instead]);
        self.has_focus |= !comments.is_empty();
    }

    /// Adds what a text names of these servers and their logs.
    fn read(&mut self, text: &str, servers: ServerSet) {
        let (mut named, mut indexes) = (ServerSet::EMPTY, Vec::<u64>::new());
        let mut is_about_entries = false;
        let mut before = "";
        for word in text.split(|letter: char| !letter.is_ascii_alphanumeric()).filter(|word| !word.is_empty())
        {
            let number = word.strip_prefix('S').and_then(|number| number.parse().ok());
            let server = servers.iter().map(ServerId::number).find(|known| Some(*known) == number);
            named = named.union(server.map(ServerId::new).into_iter().collect());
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

/// Whether a text has a word that begins with one of these, which commas separate.
fn has_word(text: &str, beginnings: &str) -> bool {
    let begins_word = |(start, _): (usize, &str)| start == 0 || text[..start].ends_with([' ', '(']);
    beginnings.split(',').any(|beginning| text.match_indices(beginning).any(begins_word))
}

crate::linked! {
    static READ_STEP: fn(&Player, Prompt) -> Named = Player::named_by;
    fn step_reader();
    /// Lets players read what a step names. Free play has no steps.
    pub fn link_steps();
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
            return Named { servers: point.servers, entries, ..Named::default() };
        }
        step_reader().map(|read| read(self, self.prompt())).unwrap_or_default()
    }

    /// What the latest step names, also while the cluster moves on from it.
    pub fn named_by_latest_step(&self) -> Named {
        let prompt = if self.is_at_question() { Prompt::StepBefore } else { Prompt::Step };
        step_reader().map(|read| read(self, prompt)).unwrap_or_default()
    }

    fn named_by(&self, prompt: Prompt) -> Named {
        let mut named = Named::default();
        if self.replayed_moves().is_some() || self.is_free() {
            return named;
        }
        let steps = self.steps_in_focus(prompt);
        for step in &steps {
            let reason = || self.quiz().and_then(|quiz| quiz.question.reason);
            let text = step.statement.prose().cloned().or_else(reason);
            let comments = self.focus_of(step);
            named.read_step(text.as_ref().map_or("", |text| text.as_str()), &comments, self.world());
            for option in
                self.options_before(step).filter(|_| comments.iter().all(|comment| comment.contains(": ")))
            {
                named.settings.extend([" ", &option.statement.to_string()]);
            }
        }
        if !self.is_at_step() {
            // The author's words are only true of the step's own moment.
            named.callouts.retain(|callout| {
                matches!(callout.target, focus::Target::Cluster | focus::Target::Duration(_))
            });
        }
        named.servers = named.servers.union(self.you().into_iter().collect());
        // What is expected after a question would answer it.
        if let [step] = steps[..]
            && named.servers.is_empty()
            && named.entries.is_empty()
            && !named.has_focus
            && self.quiz().is_none()
        {
            named.servers = self.expected_of(step.number);
        }
        named
    }

    /// The steps whose words choose the focus, the most important first. One with a `# focus` comment needs no other.
    fn steps_in_focus(&self, prompt: Prompt) -> Vec<&Line> {
        if self.solved_task().is_some() {
            // A task ends on its offer of a replay, or else on the last sentence of its solution.
            let has_outcome = || self.shows_solution() || self.outcome_of_task().is_some();
            let outcome = || {
                self.solution()
                    .iter()
                    .rfind(|line| line.statement.prose().is_some())
                    .filter(|_| has_outcome())
            };
            return Vec::from_iter(self.line_of_replay_offer().or_else(outcome));
        }
        let Some(index) = self.current_stop() else { return Vec::new() };
        let stop = |index: usize| self.stops().nth(index);
        let sentence = |index: usize| stop(index).filter(|line| matches!(line.statement, Statement::Say(_)));
        let Some(here) = stop(index) else { return Vec::new() };
        let Statement::Quiz(quiz_line) = &here.statement else {
            return if prompt == Prompt::Event { Vec::new() } else { vec![here] };
        };
        let before = |index: usize| index.checked_sub(1);
        let others = match quiz_line {
            _ if !self.focus_of(here).is_empty() => [None, None],
            // A reader who is a server has only the question, and later its reason.
            QuizLine::Decide(_) if self.is_question_the_step() => {
                let has_reason = self.quiz().is_some_and(|quiz| quiz.question.reason.is_some());
                [None, before(index).and_then(stop).filter(|_| !has_reason)]
            }
            // The sentence after an answer explains it, if nothing happens in between.
            QuizLine::Decide(_) => match sentence(index + 1).filter(|_| self.has_more_to_read()) {
                Some(explanation) if !self.focus_of(explanation).is_empty() => return vec![explanation],
                explanation => {
                    [explanation, before(index).and_then(stop).filter(|line| self.focus_of(line).is_empty())]
                }
            },
            _ if prompt == Prompt::StepBefore && !self.is_question_the_step() => {
                [before(index).and_then(sentence), None]
            }
            _ => [None, None],
        };
        [others[0], Some(here), others[1]].into_iter().flatten().collect()
    }

    /// The `# focus` comments after a step.
    fn focus_of(&self, step: &Line) -> Vec<&str> {
        let Some(text) = self.reading.text().filter(|text| text.contains(focus::FOCUS)) else {
            return Vec::new();
        };
        // A detour is a scenario of its own, so its steps are found by their words.
        let by_words = step
            .statement
            .prose()
            .and_then(|prose| text.lines().position(|line| line.ends_with(prose.as_str())));
        let number = by_words.map_or_else(|| self.line_in_text(step.number) as usize, |index| index + 1);
        focus::comments(text.lines().skip(number))
    }

    /// The `option` lines between a step and the one before it. Before the first step, they only set the scene.
    fn options_before(&self, step: &Line) -> impl Iterator<Item = &Line> {
        let number = step.number;
        let from =
            self.stops().take_while(|line| line.number < number).last().map_or(number, |line| line.number);
        let is_option = |line: &&Line| matches!(line.statement, Statement::Do(scenario::Instruction::Set(_)));
        self.run
            .scenario()
            .lines
            .iter()
            .filter(move |line| (from..number).contains(&line.number))
            .filter(is_option)
    }

    /// Whether the current step follows a sentence at the same moment, so that the reader has just seen this picture.
    pub fn follows_sentence_here(&self) -> bool {
        let before = self.current_stop().and_then(|index| index.checked_sub(1));
        let is_sentence =
            |index| self.stops().nth(index).is_some_and(|line| matches!(line.statement, Statement::Say(_)));
        self.first_stop_here().is_some_and(|first| Some(first) <= before) && before.is_some_and(is_sentence)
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
