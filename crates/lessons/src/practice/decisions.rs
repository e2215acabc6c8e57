//! The reader is a server, and answers a candidate (§5.2, §5.4.1) or a leader (§5.3).

use language::{tr, translated};
use raft::Dice;

use super::elections::states;
use super::logs::PracticeLogs;
use super::script::{Script, add, below};

/// The reader's card has room for logs whose lengths differ by this much.
const MAX_DIFFERENCE: usize = 3;

/// A past with two servers that a test accepts: the reader, and the sender of the message.
fn situation(
    servers: usize,
    terms: u64,
    dice: &mut Dice,
    fits: impl Fn(&PracticeLogs, usize, usize) -> bool,
) -> (PracticeLogs, usize, usize) {
    loop {
        let (past, you, sender) =
            (PracticeLogs::new(servers, terms, dice), below(dice, servers), below(dice, servers));
        let is_near = past.logs[you].len().abs_diff(past.logs[sender].len()) <= MAX_DIFFERENCE;
        if you != sender && is_near && fits(&past, you, sender) {
            return (past, you, sender);
        }
    }
}

/// Adds the question. Each answer has its condition, its words, and the rule that says when it is right.
fn ask(text: &mut Script, question: &str, right: usize, answers: [(String, &str, &str); 3]) {
    let letters = ["A", "B", "C"];
    text.ask(&letters[right], question);
    for (condition, words, _) in &answers {
        add!(text, "choice {condition}: {words}");
    }
    for (letter, (.., rule)) in letters.iter().zip(&answers) {
        text.reply(letter, rule);
    }
    add!(text, "reply right: {}", answers[right].2);
}

pub(super) fn vote(text: &mut Script, servers: usize, level: u64, dice: &mut Dice) {
    let (terms, right) = (3 + level, below(dice, 3));
    let is_behind = |past: &PracticeLogs, you, candidate| !past.voters(candidate, &[]).contains(&you);
    let (past, you, candidate) = situation(servers, terms, dice, |past, you, candidate| {
        is_behind(past, you, candidate) == (right == 1)
    });
    let rival = (1..=servers).find(|server| ![you, candidate].contains(&(server - 1))).unwrap_or(1);
    let [(own, own_term), (theirs, their_term)] = [you, candidate]
        .map(|server| (past.logs[server].len(), past.logs[server].last().copied().unwrap_or(0)));
    add!(text, "option election-timeout 100s..120s");
    states(text, &past, terms);
    for server in [you, rival - 1].into_iter().filter(|_| right == 2) {
        let log: Vec<String> = past.logs[server].iter().map(u64::to_string).collect();
        add!(text, "state S{} term {} vote S{rival} log {}", server + 1, terms + 1, log.join(" "));
    }
    let (you, candidate) = (you + 1, candidate + 1);
    add!(text, "you S{you}\nintercept hold RequestVote\ntimeout S{candidate}");
    add!(text, "until message S{candidate}->S{you} RequestVote");
    let answers = [
        (
            format!("S{you} vote S{candidate}"),
            translated("Vote"),
            translated(
                "A server grants its vote if it hasn't used it in that term and the candidate's log isn't behind.",
            ),
        ),
        (
            format!("S{you} vote none"),
            translated("Refuse: my log is newer"),
            translated(
                "A log is behind if its last entry has an earlier term. If the terms are equal, the shorter log is behind.",
            ),
        ),
        (
            format!("S{you} vote S{rival}"),
            translated("Refuse: I've voted"),
            translated("A server has one vote in each term. It can vote again in a later term."),
        ),
    ];
    ask(text, &tr!("What do you answer S{candidate}?"), right, answers);
    add!(text, "deliver S{candidate}->S{you} RequestVote\nwait 5ms\ndecide\nwait 5ms");
    text.say(&tr!(
        "Your log ends with entry {own}, from term {own_term}. S{candidate}'s ends with entry {theirs}, from term {their_term}."
    ));
    add!(text, "expect S{you} log {own} and S{you} last term {own_term}");
    add!(text, "expect S{candidate} log {theirs} and S{candidate} last term {their_term} and no violation");
}

pub(super) fn append(text: &mut Script, servers: usize, level: u64, dice: &mut Dice) {
    let (terms, right) = (3 + level, below(dice, 3));
    let answer = |past: &PracticeLogs, you: usize, leader: usize| match past.logs[you]
        .get(past.logs[leader].len() - 1)
    {
        None => 1,
        term if term == past.logs[leader].last() => 0,
        Some(_) => 2,
    };
    let fits =
        |past: &PracticeLogs, you, leader| past.could_win(leader, &[]) && answer(past, you, leader) == right;
    let (past, you, leader) = situation(servers, terms, dice, fits);
    let (last, term) = (past.logs[leader].len(), past.logs[leader].last().copied().unwrap_or(0));
    let (end, own_term) = (past.logs[you].len(), past.logs[you].get(last - 1).copied());
    let (you, leader) = (you + 1, leader + 1);
    add!(text, "option election-timeout 100s..120s");
    states(text, &past, terms);
    add!(text, "you S{you}\nintercept hold AppendEntries\nelect S{leader}\nwait 25ms");
    let refused = format!("S{you} said refused-mismatch and S{you} log");
    let answers = [
        (
            format!("S{you} said matched-leader"),
            translated("Say OK"),
            translated(
                "A follower says OK if it has an entry with that index and that term. Later entries don't matter.",
            ),
        ),
        (
            format!("{refused} < {last}"),
            translated("Refuse: entry is missing"),
            translated("The previous entry is missing if the follower's log ends before that entry's index."),
        ),
        (
            format!("{refused} >= {last}"),
            translated("Refuse: my entry differs"),
            translated(
                "The previous entry differs if the follower has an entry at that index, but from another term.",
            ),
        ),
    ];
    ask(text, &tr!("What do you answer S{leader}?"), right, answers);
    add!(text, "deliver S{leader}->S{you} AppendEntries\nwait 5ms\ndecide\nwait 5ms");
    text.say(&match own_term {
        Some(own) => tr!("S{leader} named entry {last}, from term {term}. Yours is from term {own}."),
        None => tr!("S{leader} named entry {last}, from term {term}. Your log ends with entry {end}."),
    });
    add!(text, "expect S{leader} entry {last} term {term} and S{you} log {end} and no violation");
    if let Some(own) = own_term {
        add!(text, "expect S{you} entry {last} term {own}");
    }
}
