//! What a leader commits, and which writes survive it (§5.3).

use language::{tr, translated};
use raft::Dice;

use super::script::{Script, add, names, servers_where};

/// A leader whose entries reach fewer and fewer followers. Returns the leader, and who has each entry.
fn shrinking_replication(
    servers: usize,
    writes: usize,
    max_followers: usize,
    dice: &mut Dice,
) -> (usize, Vec<Vec<usize>>) {
    let leader = dice.below(servers as u64) as usize;
    let mut reached: Vec<usize> = (0..servers).filter(|server| *server != leader).collect();
    reached.truncate(max_followers.max(1));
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
fn write_to(text: &mut Script, leader: usize, reached: &[usize], before: &[usize], entry: usize, value: u64) {
    for lost in before.iter().filter(|server| !reached.contains(server)) {
        add!(text, "cut S{} -> S{}", leader + 1, lost + 1);
    }
    add!(text, "request C{entry} S{} set x {value}", leader + 1);
    let mut have = [reached, &[leader]].concat();
    have.sort_unstable();
    add!(text, "until {} log {entry}", names(&have));
}

const SLOW_ELECTIONS: &str =
    "option election-timeout 1s..2s\noption client-patience 10s\noption max-in-flight 9";

pub(super) fn commit(text: &mut Script, servers: usize, level: u64, dice: &mut Dice) {
    let writes = 2 + level.min(3) as usize;
    let (leader, reached) = shrinking_replication(servers, writes, servers, dice);
    let s = leader + 1;
    add!(
        text,
        "{SLOW_ELECTIONS}\nstart\nelect S{s} term 1\nwait 50ms\nintercept hold to S{s} AppendEntriesReply"
    );
    let mut before = reached[0].clone();
    for (index, followers) in reached.iter().enumerate() {
        write_to(text, leader, followers, &before, index + 1, dice.below(9) + 1);
        before.clone_from(followers);
    }
    text.say(&tr!("S{s} leads term 1 and has written {writes} entries. The followers have sent their replies, but S{s} hasn't received them yet."));
    add!(text, "expect S{s} leads term 1 and S{s} log {writes} and S{s} commit 0");
    let length =
        |server| reached.iter().filter(|followers| server == leader || followers.contains(&server)).count();
    let lengths: Vec<usize> = (0..servers).map(length).collect();
    text.expect_copies(&lengths, &servers_where(servers, &|_| true), writes);
    let majority = servers / 2 + 1;
    let copies: Vec<usize> = reached.iter().map(|followers| followers.len() + 1).collect();
    let answer = copies.iter().filter(|count| majority <= **count).count();
    text.ask(&answer, &tr!("What will be S{s}'s last committed entry when all replies have arrived?"));
    text.reply_to_others(&tr!(
        "S{s} commits up to the last entry that a majority has, its own copy included."
    ));
    for (index, count) in copies.iter().enumerate() {
        let entry = index + 1;
        if entry < answer {
            text.reply(
                &entry,
                &tr!(
                    "Entry {} is on {} of {servers} servers, and {majority} are enough.",
                    entry + 1,
                    copies[index + 1]
                ),
            );
        } else {
            text.reply(
                &entry,
                &tr!("Entry {entry} is on only {count} of {servers} servers, but {majority} are needed."),
            );
        }
    }
    add!(text, "intercept off\nrelease all\nwait 50ms\ndecide S{s} commit");
    text.say(&tr!(
        "Entry {answer} is on {} of {servers} servers, so S{s} has committed it and all entries before it.",
        copies[answer - 1]
    ));
    add!(text, "expect S{s} commit {answer} and no violation");
}

pub(super) fn value(text: &mut Script, servers: usize, level: u64, dice: &mut Dice) {
    let writes = 1 + level.min(2) as usize;
    let (leader, reached) =
        shrinking_replication(servers, writes, 1 + dice.below(servers as u64 - 1) as usize, dice);
    let s = leader + 1;
    let everyone: Vec<usize> = (0..servers).filter(|server| *server != leader).collect();
    let first = dice.below(9) + 1;
    add!(
        text,
        "{SLOW_ELECTIONS}\nstart\nelect S{s} term 1\nrequest C1 S{s} set x {first}\nuntil all value x {first}"
    );
    add!(text, "intercept hold to S{s} AppendEntriesReply");
    let (mut before, mut values) = (everyone.clone(), vec![first]);
    for (index, followers) in reached.iter().enumerate() {
        values.push(values[index] + 1 + dice.below(5));
        write_to(text, leader, followers, &before, index + 2, values[index + 1]);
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
    text.say(&tr!("S{s} was the leader. It crashed before it heard which servers have its latest entries."));
    add!(text, "expect S{s} is crashed and S{} log {}", next + 1, entries(next));
    text.ask(
        &answer,
        &tr!(
            "S{} will be the next leader. What will x be once it has committed an entry of its own?",
            next + 1
        ),
    );
    text.reply_to_others(translated("The new leader commits all entries in its log, so x has the value from the last of them that sets x."));
    for (index, wrong) in values.iter().enumerate() {
        if index < entries(next) {
            text.reply(
                wrong,
                &tr!(
                    "S{} has a later entry that sets x to {answer}, and it commits all entries in its log.",
                    next + 1
                ),
            );
        } else {
            text.reply(wrong, &tr!("S{} doesn't have the entry that sets x to {wrong}.", next + 1));
        }
    }
    add!(text, "elect S{} term 2\nrequest C9 S{} set y 1\nuntil C9 answered within 1s", next + 1, next + 1);
    add!(text, "decide S{} value x", next + 1);
    text.say(&tr!("S{} has committed an entry of its own term, and with it all earlier entries in its log. The last of them sets x to {answer}.", next + 1));
    add!(text, "expect S{} value x {answer} and no violation", next + 1);
}
