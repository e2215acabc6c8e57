//! Endless practice: each question is about a new cluster. The run decides the answer, as in every lesson.
//!
//! Each kind has a small model of its rule, from which it writes the replies and the explanation. It backs what they
//! state with `expect` lines, so a model that disagrees with Raft fails the tests.

mod decisions;
mod disks;
mod elections;
mod logs;
mod membership;
mod reads;
mod replication;
mod retries;
mod script;
mod snapshots;
#[cfg(test)]
mod tests;

use language::{in_english, provide_line, translatable, translated};
use raft::Dice;
use script::{Script, add};

/// A kind of generated practice question.
// The discriminants seed the questions, so new kinds go at the end.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Practice {
    /// Which servers can be elected?
    Win,
    /// Which entries can no future leader replace?
    Safe,
    /// Which entries does a leader commit?
    Commit,
    /// Which write survives?
    Value,
    /// What does a read return, if anything?
    Read,
    /// Which retries take effect, with and without sessions?
    Retry,
    /// Which servers count during a membership change?
    Membership,
    /// What does a snapshot contain, and when does a server install it?
    Snapshot,
    /// What do entries count for if they aren't on disk?
    Disk,
    /// Do you, a server, vote for a candidate?
    Vote,
    /// Do you, a follower, accept a leader's message?
    Append,
}

impl Practice {
    /// All of them, in the order of the course.
    pub const ALL: [Practice; 11] = [
        Practice::Vote,
        Practice::Append,
        Practice::Commit,
        Practice::Value,
        Practice::Win,
        Practice::Safe,
        Practice::Disk,
        Practice::Retry,
        Practice::Read,
        Practice::Snapshot,
        Practice::Membership,
    ];
    /// The highest level.
    pub const HARDEST: u64 = 4;

    /// Its name in an address.
    #[must_use]
    pub fn name(self) -> &'static str {
        [
            "win",
            "safe",
            "commit",
            "value",
            "read",
            "retry",
            "membership",
            "snapshot",
            "disk",
            "vote",
            "append",
        ][self as usize]
    }

    /// The title of its questions, in English.
    #[must_use]
    pub fn title(self) -> &'static str {
        translatable(match self {
            Practice::Win => "Who could win?",
            Practice::Safe => "Which entries are safe?",
            Practice::Commit => "How far does the leader commit?",
            Practice::Value => "What will x be?",
            Practice::Read => "What does the read return?",
            Practice::Retry => "Which retries count?",
            Practice::Membership => "Which majority counts?",
            Practice::Snapshot => "What does the snapshot do?",
            Practice::Disk => "What if it isn't on disk?",
            Practice::Vote => "You are a server: do you vote?",
            Practice::Append => "You are a follower: does it fit?",
        })
    }

    /// A question, as an English scenario. Higher levels have more servers, a longer history and more situations.
    #[must_use]
    pub fn question(self, level: u64, seed: u64) -> String {
        in_english(|| self.script(level, seed).text)
    }

    /// Makes [`language::lesson_line`] translate the lines of a question.
    pub fn translate(self, level: u64, seed: u64) {
        let english = Script { text: self.question(level, seed), answers: Vec::new() };
        for (line, translation) in english.prose().zip(self.script(level, seed).prose()) {
            provide_line(line, translation);
        }
    }

    fn script(self, level: u64, seed: u64) -> Script {
        let mut dice = Dice::keyed(seed, &[self as u64, level]);
        let servers = [3, 5, 5, 7, 7][level.min(Practice::HARDEST) as usize];
        let mut text = Script::default();
        add!(text, "title {}\nservers {servers}\nseed {}", translated(self.title()), dice.below(1_000_000));
        let write = match self {
            Practice::Win => elections::win,
            Practice::Safe => elections::safe,
            Practice::Commit => replication::commit,
            Practice::Value => replication::value,
            Practice::Read => reads::read,
            Practice::Retry => retries::retry,
            Practice::Membership => membership::change,
            Practice::Snapshot => snapshots::snapshot,
            Practice::Disk => disks::disk,
            Practice::Vote => decisions::vote,
            Practice::Append => decisions::append,
        };
        write(&mut text, servers, level.min(Practice::HARDEST), &mut dice);
        text
    }
}
