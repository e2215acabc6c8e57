//! Which servers count while the membership changes (§6, thesis chapter 4).

use language::{gap, tr, translated};
use raft::Dice;

use super::script::{
    LONG_TIMEOUTS, Script, add, below, copies, list, names, on_majority, pick, servers_where,
};

pub(super) fn change(text: &mut Script, servers: usize, level: u64, dice: &mut Dice) {
    let leader = below(dice, servers);
    let (s, last) = (leader + 1, 4 + level as usize / 2);
    let situation = below(dice, [2, 3, 4, 5, 7][level as usize]);
    let is_joint = 4 <= situation;
    let count = match situation {
        0 => 1 + below(dice, servers / 2).min(1),
        1..4 => 0,
        _ => 2,
    };
    let learners = pick(dice, count, servers, &|server| server != leader);
    let old = servers_where(servers, &|server| !learners.contains(&server));
    let leaving = match situation {
        0 => Vec::new(),
        3 => vec![leader],
        _ => pick(dice, count.max(1), servers, &|server| {
            old.contains(&server) && (is_joint || server != leader)
        }),
    };
    let joining = pick(dice, if is_joint { 2 } else { 1 }, servers, &|server| learners.contains(&server));
    let new = servers_where(servers, &|server| {
        joining.contains(&server) || old.contains(&server) && !leaving.contains(&server)
    });
    let (j, l) = (list(&joining), list(&leaving));
    let action = match situation {
        0 => format!("add {}", names(&joining)),
        2 => format!("demote {}", names(&leaving)),
        1 | 3 => format!("remove {}", names(&leaving)),
        _ => format!("replace {}", names(&new)),
    };
    let change = match situation {
        0 if count == 1 => tr!("{j} was a learner, and entry {last} makes {j} a voter."),
        0 => tr!("{} were learners, and entry {last} makes {j} a voter.", list(&learners)),
        2 => tr!("Entry {last} makes {l} a learner."),
        1 | 3 => tr!("Entry {last} removes {l} from the cluster."),
        _ => tr!("{j} were learners, and entry {last} is a joint configuration in which they replace {l}."),
    };

    // The change must matter: counting one configuration or all servers gives another answer.
    let everyone = servers_where(servers, &|_| true);
    let (lengths, answer) = loop {
        // A leader sends nothing more to a server that it has removed.
        let max_length = |server| last - usize::from(situation == 1 && leaving.contains(&server));
        let length = |server| if server == leader { last } else { 1 + below(dice, max_length(server)) };
        let lengths: Vec<usize> = (0..servers).map(length).collect();
        let [by_old, by_new, by_all] = [&old, &new, &everyone].map(|group| on_majority(&lengths, group));
        if by_old != by_new || by_new != by_all {
            break (lengths, if is_joint { by_old.min(by_new) } else { by_new });
        }
    };

    add!(text, "{LONG_TIMEOUTS}\noption no-op on\nstart");
    add!(
        text,
        "state all term 1 voters {}{}",
        names(&old),
        if count == 0 { String::new() } else { format!(" learners {}", names(&learners)) }
    );
    add!(text, "elect S{s} term 2\nuntil all commit 1\nexpect voters {}", names(&old));
    add!(text, "intercept hold to S{s} AppendEntriesReply");
    for entry in 2..last {
        text.replicate(
            leader,
            &lengths,
            entry,
            format_args!("request C{entry} S{s} set x {}", 1 + below(dice, 9)),
        );
    }
    text.replicate(leader, &lengths, last, format_args!("{action}"));
    text.say(&[change, tr!("The replies to S{s} are delayed.")].join(gap()));
    add!(text, "expect S{s} commit 1 and {}joint", if is_joint { "" } else { "not " });
    if !is_joint {
        add!(text, "expect voters {}", names(&new));
    }
    for group in [&old, &new, &learners] {
        text.expect_copies(&lengths, group, last);
    }

    let on_old = |entry: usize| tr!("{} of the {} old voters", copies(&lengths, &old, entry), old.len());
    let on_new = |entry: usize| tr!("{} of the {} new voters", copies(&lengths, &new, entry), new.len());
    let (rule, enough) = if is_joint {
        (
            translated("It takes a majority of each configuration."),
            language::list(&[on_old(answer), on_new(answer)]),
        )
    } else if situation == 3 {
        (translated("A leader that removes itself doesn't count itself."), on_new(answer))
    } else {
        (translated("A configuration counts as soon as it's in the log."), on_new(answer))
    };
    text.ask(&answer, &tr!("What will be S{s}'s last committed entry when all replies have arrived?"));
    text.reply_to_others(&tr!(
        "S{s} commits up to the last entry that is on a majority of each configuration that counts."
    ));
    for entry in 1..=last {
        if entry < answer {
            text.reply(&entry, &tr!("Entry {answer} is on {enough}, and that's enough."));
        } else {
            let too_few = if entry <= on_majority(&lengths, &new) { on_old(entry) } else { on_new(entry) };
            text.reply(&entry, &tr!("{rule} Entry {entry} is on {too_few}, and that's not a majority."));
        }
    }
    // Otherwise, the leader could go on to commit the entry that ends a joint configuration.
    add!(
        text,
        "intercept off\nintercept drop from S{s} AppendEntries\nrelease all\nwait 50ms\ndecide S{s} commit"
    );
    text.say(&tr!("{rule} Entry {answer} is on {enough}, so it's committed."));
    add!(text, "expect S{s} commit {answer} and no violation");
}
