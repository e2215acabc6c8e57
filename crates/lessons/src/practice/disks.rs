//! Only what is on disk counts for a commit, and survives a crash (Figure 2).

use language::{gap, tr, translated};
use raft::Dice;

use super::script::{LONG_TIMEOUTS, Script, add, below, copies, names, on_majority, pick, servers_where};

/// What the question asks, in the order in which the levels add it.
#[derive(Clone, Copy, PartialEq)]
enum DiskQuestion {
    /// The commit index.
    Commit,
    /// How many servers have an entry after a power failure.
    Copies,
    /// Who could win after a power failure.
    Winners,
    /// Who could win after a power failure that also erases the leader's disk.
    Wiped,
}

pub(super) fn disk(text: &mut Script, servers: usize, level: u64, dice: &mut Dice) {
    use DiskQuestion::{Commit, Copies, Winners, Wiped};
    let asked = [Commit, Copies, Winners, Wiped, Wiped][below(dice, [2, 3, 3, 4, 5][level as usize])];
    let (leader, all) = (below(dice, servers), servers_where(servers, &|_| true));
    let (s, last, majority) = (leader + 1, 4 + level as usize / 2, servers / 2 + 1);
    let entry = 2 + below(dice, last - 1);
    // The number of servers is odd, so the median log is the shortest that gets the votes of a majority.
    let winners =
        |lengths: &[usize]| servers_where(servers, &|server| on_majority(lengths, &all) <= lengths[server]);
    let solve = |lengths: &[usize]| match asked {
        Commit => on_majority(lengths, &all).to_string(),
        Copies => copies(lengths, &all, entry).to_string(),
        Winners | Wiped => names(&winners(lengths)),
    };
    // The disks must matter: the logs in memory give another answer.
    let (stuck, memory, saved) = loop {
        let count = 1 + below(dice, 2) + usize::from(2 <= level);
        let stuck =
            pick(dice, count, servers, &|server| server != leader || matches!(asked, Copies | Winners));
        let (mut memory, mut saved) = (vec![last; servers], vec![last; servers]);
        for server in 0..servers {
            if stuck.contains(&server) {
                saved[server] = 1 + below(dice, last - 1);
            } else if server != leader {
                memory[server] = 1 + below(dice, last);
                saved[server] = memory[server];
            } else if asked == Wiped {
                saved[server] = 0;
            }
        }
        if solve(&memory) != solve(&saved) {
            break (stuck, memory, saved);
        }
    };

    add!(text, "{LONG_TIMEOUTS}\nstart\nelect S{s} term 1\nwait 50ms");
    for entry in 1..=last {
        for server in stuck.iter().filter(|server| saved[**server] + 1 == entry) {
            add!(text, "disk S{} 9s", server + 1);
        }
        text.replicate(
            leader,
            &memory,
            entry,
            format_args!("request C{entry} S{s} set x {}", 1 + below(dice, 9)),
        );
    }
    let ends: Vec<(usize, usize)> = stuck.iter().map(|server| (server + 1, saved[*server])).collect();
    let disks = match ends[..] {
        [(a, i)] => tr!("S{a}'s disk is stuck after entry {i}."),
        [(a, i), (b, j)] => tr!("S{a}'s disk is stuck after entry {i} and S{b}'s after entry {j}."),
        [(a, i), (b, j), (c, k)] => {
            tr!("S{a}'s disk is stuck after entry {i}, S{b}'s after entry {j} and S{c}'s after entry {k}.")
        }
        _ => unreachable!("one to three disks are stuck"),
    };
    let next = match asked {
        Commit => tr!("All other writes have finished."),
        Wiped => tr!("Now all servers lose power, and S{s}'s disk is erased."),
        _ => tr!("Now all servers lose power."),
    };
    add!(text, "wait 30ms");
    text.say(&[disks, next].join(gap()));
    add!(text, "expect S{s} leads and {} log {last}", names(&stuck));

    let (answer, agreed) = (solve(&saved), on_majority(&saved, &all));
    if asked == Commit {
        let on = |entry: usize| tr!("Entry {entry} is on {} of {servers} disks", copies(&saved, &all, entry));
        text.ask(&answer, &tr!("What is S{s}'s last committed entry?"));
        text.reply_to_others(&tr!("S{s} commits up to the last entry that is on a majority of the disks."));
        for entry in 1..agreed {
            text.reply(&entry, &tr!("{}, and that's enough.", on(agreed)));
        }
        for entry in agreed..=last {
            text.reply(
                &entry,
                &tr!("{}, but {majority} are needed. Copies in memory don't count.", on(entry)),
            );
        }
        text.reply(&0, &tr!("S{s} doesn't wait for every disk. A majority is enough."));
        add!(text, "decide S{s} commit");
        text.say(&tr!(
            "A follower confirms an entry only when it's on disk. {}, so it's committed.",
            on(agreed)
        ));
        add!(text, "expect S{s} commit {agreed}");
        for server in servers_where(servers, &|server| server != leader) {
            add!(text, "expect S{s} match S{} {}", server + 1, saved[server]);
        }
        return;
    }
    let forgets = translated(
        "A crash erases memory, so a stuck server loses the entries that its disk hasn't written.",
    );
    let (decision, why) = if asked == Copies {
        let count = copies(&saved, &all, entry);
        text.ask(&answer, &tr!("How many servers will have entry {entry} when they restart?"));
        text.reply_to_others(translated(
            "A server has the entry after a restart only if its disk had written it.",
        ));
        for wrong in 0..=servers {
            let why = if wrong < count {
                translated("An entry that is on disk survives a crash, whether or not it's committed.")
            } else if wrong <= copies(&memory, &all, entry) {
                forgets
            } else {
                translated("Fewer servers than that have received this entry.")
            };
            text.reply(&wrong, why);
        }
        (format!("how many servers log >= {entry}"), tr!("Entry {entry} was on {count} of {servers} disks."))
    } else {
        text.ask(
            &answer,
            translated("They restart, and all links work again. Which servers could win the next election?"),
        );
        text.reply_to_others(translated("Only the disks count. A candidate's log on disk must be at least as long as the logs of a majority of the servers."));
        let in_memory = if asked == Wiped {
            translated("Compare what is on the disks, not in memory. An erased disk has no entries at all.")
        } else {
            forgets
        };
        text.reply(&solve(&memory), in_memory);
        let longest = servers_where(servers, &|server| copies(&saved, &all, saved[server] + 1) == 0);
        for wrong in [&longest[..], &[]] {
            text.reply(&names(wrong), &tr!("A candidate doesn't need the best log, only {majority} of {servers} votes. A log that reaches entry {agreed} is enough."));
        }
        text.reply(
            &names(&all),
            translated("A server doesn't vote for a candidate whose log is shorter than its own."),
        );
        (
            "which servers could win".to_owned(),
            tr!(
                "A candidate needs {majority} of {servers} votes, and gets them only if it has entry {agreed}."
            ),
        )
    };
    add!(text, "crash all\nwait 30ms\ntry heal\ndisk all 2ms");
    if asked == Wiped {
        add!(text, "wipe S{s}");
    }
    add!(text, "restart all\ndecide {decision}");
    text.say(&tr!("Each server has only what was on its disk. {why}"));
    text.expect_copies(&saved, &all, last);
}
