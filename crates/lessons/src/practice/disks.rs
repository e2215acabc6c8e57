//! Only what is on disk counts for a commit, and survives a crash (Figure 2).

use raft::Dice;

use super::script::{
    LONG_TIMEOUTS, Script, add, ask, below, copies, names, on_majority, pick, reply, servers_where,
};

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
    let disk = |server: &usize| {
        let is = if *server == stuck[0] { " disk is stuck" } else { "" };
        format!("S{}'s{is} after entry {}", server + 1, saved[*server])
    };
    let disks = formats::list(&stuck.iter().map(disk).collect::<Vec<_>>());
    let next = match asked {
        Commit => "All other writes have finished.".to_owned(),
        Wiped => format!("Now all servers lose power, and S{s}'s disk is erased."),
        _ => "Now all servers lose power.".to_owned(),
    };
    add!(text, "wait 30ms\nsay {disks}. {next}\nexpect S{s} leads and {} log {last}", names(&stuck));

    let (answer, agreed) = (solve(&saved), on_majority(&saved, &all));
    if asked == Commit {
        let on = |entry| format!("Entry {entry} is on {} of {servers} disks", copies(&saved, &all, entry));
        ask!(text, answer, "What is S{s}'s last committed entry?");
        add!(text, "reply other: S{s} commits up to the last entry that is on a majority of the disks.");
        for entry in 1..agreed {
            reply!(text, entry, "{}, and that's enough.", on(agreed));
        }
        for entry in agreed..=last {
            reply!(text, entry, "{}, and it takes {majority}. Copies in memory don't count.", on(entry));
        }
        reply!(text, 0, "S{s} doesn't wait for every disk. A majority is enough.");
        add!(
            text,
            "decide S{s} commit\nsay A follower confirms an entry only when it's on disk. {}, so it's committed.",
            on(agreed)
        );
        add!(text, "expect S{s} commit {agreed}");
        for server in servers_where(servers, &|server| server != leader) {
            add!(text, "expect S{s} match S{} {}", server + 1, saved[server]);
        }
        return;
    }
    let forgets = "A crash erases memory, so a stuck server loses the entries that its disk hasn't written.";
    let (decision, why) = if asked == Copies {
        let count = copies(&saved, &all, entry);
        ask!(text, answer, "How many servers will have entry {entry} when they restart?");
        add!(text, "reply other: A server has the entry after a restart only if its disk had written it.");
        for wrong in 0..=servers {
            let why = if wrong < count {
                "An entry that is on disk survives a crash, whether or not it's committed."
            } else if wrong <= copies(&memory, &all, entry) {
                forgets
            } else {
                "Not that many servers have received this entry."
            };
            reply!(text, wrong, "{why}");
        }
        (
            format!("how many servers log >= {entry}"),
            format!("Entry {entry} was on {count} of {servers} disks."),
        )
    } else {
        ask!(
            text,
            answer,
            "They restart, and all links work again. Which servers could win the next election?"
        );
        add!(
            text,
            "reply other: Only the disks count. A candidate needs a majority of the servers to have no more entries on disk than it has."
        );
        reply!(
            text,
            solve(&memory),
            "{}",
            if asked == Wiped {
                "Compare what is on the disks, not in memory. An erased disk has no entries at all."
            } else {
                forgets
            }
        );
        let longest = servers_where(servers, &|server| copies(&saved, &all, saved[server] + 1) == 0);
        for wrong in [&longest[..], &[]] {
            reply!(
                text,
                names(wrong),
                "A candidate needs {majority} of {servers} votes, not the best log. Entry {agreed} is enough for that."
            );
        }
        reply!(text, names(&all), "A server doesn't vote for a candidate whose log is shorter than its own.");
        (
            "which servers could win".to_owned(),
            format!(
                "A candidate needs {majority} of {servers} votes, and gets them only if it has entry {agreed}."
            ),
        )
    };
    add!(text, "crash all\nwait 30ms\ntry heal\ndisk all 2ms");
    if asked == Wiped {
        add!(text, "wipe S{s}");
    }
    add!(text, "restart all\ndecide {decision}\nsay Each server has only what was on its disk. {why}");
    text.expect_copies(&saved, &all, last);
}
