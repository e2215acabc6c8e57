//! Endless practice: each question is about a new cluster. The run decides the answer, as in every lesson.

mod past;

use std::fmt::Write;

use past::PracticeLogs;
use raft::Dice;

/// What to practise.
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
}

impl Practice {
    /// All of them, from the easiest.
    pub const ALL: [Practice; 4] = [Practice::Commit, Practice::Value, Practice::Win, Practice::Safe];
    /// The highest level.
    pub const HARDEST: u64 = 4;

    /// The title of its questions.
    #[must_use]
    pub fn title(self) -> &'static str {
        match self {
            Practice::Win => "Who could win?",
            Practice::Safe => "Which entries are safe?",
            Practice::Commit => "How far does the leader commit?",
            Practice::Value => "What will x be?",
        }
    }

    /// A question, as a scenario. Higher levels have more servers and a longer history.
    #[must_use]
    pub fn question(self, level: u64, seed: u64) -> String {
        let mut dice = Dice::keyed(seed, &[self as u64, level]);
        let servers = [3, 5, 5, 7, 7][level.min(Practice::HARDEST) as usize];
        let mut text = format!("title {}\nservers {servers}\nseed {}\n", self.title(), dice.below(1_000_000));
        match self {
            Practice::Win => win(&mut text, servers, level, &mut dice),
            Practice::Safe => safe(&mut text, servers, level, &mut dice),
            Practice::Commit => commit(&mut text, servers, level, &mut dice),
            Practice::Value => value(&mut text, servers, level, &mut dice),
        }
        text
    }
}

/// Adds lines to a scenario. Writing to a string can't fail.
macro_rules! add {
    ($text:ident, $($line:tt)*) => {
        _ = writeln!($text, $($line)*)
    };
}

/// `S1 S3`: servers count from 1 in scenarios.
fn names(servers: &[usize]) -> String {
    servers.iter().map(|server| format!("S{}", server + 1)).collect::<Vec<_>>().join(" ")
}

/// `S1, S3 and S4`.
fn list(servers: &[usize]) -> String {
    let names = names(servers).replace(' ', ", ");
    names.rsplit_once(", ").map_or(names.clone(), |(all, last)| format!("{all} and {last}"))
}

fn states(text: &mut String, past: &PracticeLogs, term: u64) {
    add!(text, "start");
    for (server, log) in past.logs.iter().enumerate() {
        let entries: Vec<String> = log.iter().map(u64::to_string).collect();
        add!(text, "state S{} term {term} log {}", server + 1, entries.join(" "));
    }
}

fn win(text: &mut String, servers: usize, level: u64, dice: &mut Dice) {
    let terms = 3 + level;
    let past = PracticeLogs::new(servers, terms, dice);
    let mut crashed = vec![past.leader];
    if level >= 3 {
        let other = (past.leader + 1 + dice.below(servers as u64 - 1) as usize) % servers;
        crashed.insert(usize::from(past.leader < other), other);
    }
    let running: Vec<usize> = (0..servers).filter(|server| !crashed.contains(server)).collect();
    let winners: Vec<usize> =
        running.iter().copied().filter(|server| past.could_win(*server, &crashed)).collect();
    states(text, &past, terms);
    add!(text, "crash {}", names(&crashed));
    add!(text, "say {} {} crashed. These are the logs of all servers.", list(&crashed), has(&crashed));
    add!(text, "ask Which servers could win the next election?");
    let majority = past.majority();
    let mut told = vec![winners.clone()];
    let (best, longest) = (past.best(&crashed), past.longest(&crashed));
    let too_few = format!(
        "A candidate doesn't need the best log. It needs {majority} votes, and a server votes for any log that is at least as up-to-date as its own."
    );
    // If all of these can win, the answer only lacks others.
    let by_length = if longest.iter().all(|server| winners.contains(server)) {
        too_few.clone()
    } else {
        "The term of the last entry counts first. The length only matters if those terms are equal."
            .to_owned()
    };
    for (wrong, why) in [
        (best, too_few),
        (longest, by_length),
        (
            running.clone(),
            "A server only votes for a candidate whose log is at least as up-to-date as its own.".to_owned(),
        ),
        (
            Vec::new(),
            format!("{} of {servers} servers are running, and {majority} votes are enough.", running.len()),
        ),
    ] {
        if !told.contains(&wrong) {
            let names = if wrong.is_empty() { "none".to_owned() } else { names(&wrong) };
            add!(text, "reply {names}: {why}");
            told.push(wrong);
        }
    }
    add!(text, "decide which servers could win");
    let votes =
        |server: &usize| format!("S{} could get {}", server + 1, past.voters(*server, &crashed).len());
    let votes: Vec<String> = running.iter().map(votes).collect();
    if let Some(winner) = winners.first() {
        let winner = winner + 1;
        add!(text, "campaign S{winner}");
        add!(text, "until S{winner} leads within 200ms");
    }
    add!(text, "say It takes {majority} of {servers} votes. {}.", votes.join(", "));
}

fn has(servers: &[usize]) -> &'static str {
    if servers.len() == 1 { "has" } else { "have" }
}

fn safe(text: &mut String, servers: usize, level: u64, dice: &mut Dice) {
    let terms = 3 + level;
    // In most histories, another server can still replace something.
    let (past, rival, kept) = loop {
        let past = PracticeLogs::new(servers, terms, dice);
        let others = (0..servers).filter(|server| *server != past.leader && past.could_win(*server, &[]));
        let rivals = others.map(|server| (past.shared(past.leader, server), server)).min();
        if let Some((kept, rival)) = rivals.filter(|(kept, _)| *kept < past.logs[past.leader].len())
            && past.keeps(past.leader, kept)
        {
            break (past, rival, kept);
        }
    };
    let (leader, last) = (past.leader + 1, past.logs[past.leader].len());
    let copies =
        |entry: usize| (0..servers).filter(|server| entry <= past.shared(past.leader, *server)).count();
    let on = |count: usize| (1..=last).rev().find(|entry| count <= copies(*entry)).unwrap_or(0);
    states(text, &past, terms);
    add!(text, "intercept drop from S{leader} AppendEntries");
    add!(text, "elect S{leader} term {}", terms + 1);
    add!(text, "say S{leader} leads term {}, and has sent nothing yet.", terms + 1);
    add!(text, "ask What is the last entry in S{leader}'s log that no future leader can replace?");
    let mut told = vec![kept];
    for (wrong, why) in [
        (
            on(past.majority()),
            format!(
                "{} of {servers} servers have it, but it's from an earlier term, and S{} can still win an election without it.",
                copies(on(past.majority())),
                rival + 1
            ),
        ),
        (last, format!("S{} can still win an election without it.", rival + 1)),
        (
            on(servers),
            "All servers have it. But the next entry is safe as well: no server without it can win."
                .to_owned(),
        ),
    ] {
        if !told.contains(&wrong) {
            add!(text, "reply {wrong}: {why}");
            told.push(wrong);
        }
    }
    let voters: Vec<usize> = past.voters(rival, &[]).into_iter().filter(|server| *server != rival).collect();
    let rival = rival + 1;
    add!(text, "elect S{rival} term {} with {}", terms + 2, names(&voters));
    add!(text, "decide S{leader} S{rival} shared");
    add!(
        text,
        "say For example, S{rival} has just won with the votes of {}. It replaces everything after entry {kept}.",
        list(&voters)
    );
    add!(text, "expect S{rival} leads and no violation");
}

/// A leader whose entries reach fewer and fewer followers. Returns the leader, and who has each entry.
fn fading(servers: usize, writes: usize, most: usize, dice: &mut Dice) -> (usize, Vec<Vec<usize>>) {
    let leader = dice.below(servers as u64) as usize;
    let mut reached: Vec<usize> = (0..servers).filter(|server| *server != leader).collect();
    reached.truncate(most.max(1));
    let mut all = Vec::new();
    for _ in 0..writes {
        all.push(reached.clone());
        for _ in 0..dice.below(3) {
            if !reached.is_empty() {
                reached.remove(dice.below(reached.len() as u64) as usize);
            }
        }
    }
    (leader, all)
}

/// Lets the leader write a value that reaches only these servers, and cuts it off from the others.
fn write_to(text: &mut String, leader: usize, reached: &[usize], before: &[usize], entry: usize, value: u64) {
    for lost in before.iter().filter(|server| !reached.contains(server)) {
        add!(text, "cut S{} -> S{}", leader + 1, lost + 1);
    }
    add!(text, "request C{entry} S{} set x {value}", leader + 1);
    // They are in order. A sort would add 1 KB to the download.
    let mut have = reached.to_vec();
    have.insert(reached.partition_point(|server| *server < leader), leader);
    add!(text, "until {} log {entry}", names(&have));
}

const SLOW_ELECTIONS: &str =
    "option election-timeout 1s..2s\noption client-patience 10s\noption max-in-flight 9";

fn commit(text: &mut String, servers: usize, level: u64, dice: &mut Dice) {
    let writes = 2 + level.min(3) as usize;
    let (leader, reached) = fading(servers, writes, servers, dice);
    let s = leader + 1;
    add!(
        text,
        "{SLOW_ELECTIONS}\nstart\nelect S{s} term 1\nwait 50ms\nintercept hold to S{s} AppendEntriesReply"
    );
    let mut before = reached[0].clone();
    for (place, followers) in reached.iter().enumerate() {
        write_to(text, leader, followers, &before, place + 1, dice.below(9) + 1);
        before.clone_from(followers);
    }
    add!(
        text,
        "say S{s} leads term 1 and has written {writes} entries. The followers have sent their replies, but S{s} hasn't received them yet."
    );
    add!(text, "ask What will be S{s}'s last committed entry when all replies have arrived?");
    let majority = servers / 2 + 1;
    let copies: Vec<usize> = reached.iter().map(|followers| followers.len() + 1).collect();
    let answer = copies.iter().filter(|count| majority <= **count).count();
    for (place, count) in copies.iter().enumerate().filter(|(place, _)| place + 1 != answer) {
        let entry = place + 1;
        if entry < answer {
            add!(
                text,
                "reply {entry}: Entry {} is on {} of {servers} servers, and {majority} are enough.",
                entry + 1,
                copies[place + 1]
            );
        } else {
            add!(
                text,
                "reply {entry}: Entry {entry} is on only {count} of {servers} servers, and it takes {majority}."
            );
        }
    }
    add!(text, "intercept off\nrelease all\nwait 50ms\ndecide S{s} commit");
    add!(
        text,
        "say Entry {answer} is on {} of {servers} servers, so S{s} has committed it and all entries before it.",
        copies[answer - 1]
    );
    add!(text, "expect S{s} commit {answer} and no violation");
}

fn value(text: &mut String, servers: usize, level: u64, dice: &mut Dice) {
    let writes = 1 + level.min(2) as usize;
    let (leader, reached) = fading(servers, writes, 1 + dice.below(servers as u64 - 1) as usize, dice);
    let s = leader + 1;
    let everyone: Vec<usize> = (0..servers).filter(|server| *server != leader).collect();
    let first = dice.below(9) + 1;
    add!(
        text,
        "{SLOW_ELECTIONS}\nstart\nelect S{s} term 1\nrequest C1 S{s} set x {first}\nuntil all value x {first}"
    );
    add!(text, "intercept hold to S{s} AppendEntriesReply");
    let (mut before, mut values) = (everyone.clone(), vec![first]);
    for (place, followers) in reached.iter().enumerate() {
        values.push(values[place] + 1 + dice.below(5));
        write_to(text, leader, followers, &before, place + 2, values[place + 1]);
        before.clone_from(followers);
    }
    let entries = |server: usize| 1 + reached.iter().filter(|followers| followers.contains(&server)).count();
    let could_win = |server: &usize| {
        let votes = everyone.iter().filter(|other| entries(**other) <= entries(*server)).count();
        servers / 2 < votes
    };
    let winners: Vec<usize> = everyone.iter().copied().filter(could_win).collect();
    let next = winners[dice.below(winners.len() as u64) as usize];
    let answer = values[entries(next) - 1];
    add!(text, "crash S{s}");
    add!(text, "say S{s} was the leader. It crashed before it heard which servers have its latest entries.");
    add!(
        text,
        "ask S{} will be the next leader. What will x be once it has committed an entry of its own?",
        next + 1
    );
    for (place, wrong) in values.iter().enumerate().filter(|(_, value)| **value != answer) {
        if place < entries(next) {
            add!(
                text,
                "reply {wrong}: S{} has a later entry that sets x to {answer}, and it commits all entries in its log.",
                next + 1
            );
        } else {
            add!(text, "reply {wrong}: S{} doesn't have the entry that sets x to {wrong}.", next + 1);
        }
    }
    add!(text, "elect S{} term 2\nrequest C9 S{} set y 1\nuntil C9 answered within 1s", next + 1, next + 1);
    add!(text, "decide S{} value x", next + 1);
    add!(
        text,
        "say S{} has committed an entry of its own term, and with it all earlier entries in its log. The last of them sets x to {answer}.",
        next + 1
    );
    add!(text, "expect S{} value x {answer} and no violation", next + 1);
}

#[cfg(test)]
mod tests {
    use super::*;
    use experiment::run;
    use scenario::Scenario;

    /// Runs the questions of a kind, and returns their answers.
    fn answers(practice: Practice, level: u64) -> Vec<String> {
        let answer = |seed| {
            let text = practice.question(level, seed);
            let scenario = Scenario::parse(&text).unwrap_or_else(|errors| panic!("{errors}\n{text}"));
            let outcome = run(&scenario, &mut |_, _| {}).unwrap_or_else(|error| panic!("{error}\n{text}"));
            assert!(outcome.is_success(), "{:?}\n{text}", outcome.failures);
            // A reply to a wrong answer that is right gives a warning.
            assert!(outcome.warnings.is_empty(), "{:?}\n{text}", outcome.warnings);
            format!("{:?}", outcome.questions[0].answer)
        };
        (0..25).map(answer).collect()
    }

    #[test]
    fn nobody_hears_that_length_does_not_count_if_the_longest_logs_can_win() {
        let mut replies = 0;
        for (level, seed) in (1..=Practice::HARDEST).flat_map(|level| (0..200).map(move |seed| (level, seed)))
        {
            let text = Practice::Win.question(level, seed);
            let reply = text.lines().find_map(|line| line.strip_suffix(": The term of the last entry counts first. The length only matters if those terms are equal."));
            let Some(named) = reply.and_then(|line| line.strip_prefix("reply ")) else { continue };
            replies += 1;
            let outcome = run(&Scenario::parse(&text).expect("it is one"), &mut |_, _| {}).expect("it works");
            let answer = outcome.questions[0].answer.expect("it is decided").to_string();
            let can_win = |server: &str| answer.split(' ').any(|winner| winner == server);
            assert!(!named.split(' ').all(can_win), "{named} of {answer}\n{text}");
        }
        assert!(50 < replies, "{replies}");
    }

    #[test]
    fn every_question_can_be_answered_and_the_answers_vary() {
        for practice in Practice::ALL {
            for level in 0..=Practice::HARDEST {
                let mut answers = answers(practice, level);
                answers.sort();
                answers.dedup();
                assert!(2 <= answers.len(), "{practice:?} {level}: {answers:?}");
            }
        }
    }
}
