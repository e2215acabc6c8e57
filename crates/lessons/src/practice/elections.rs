//! Who can be elected, and which entries an election can replace (§5.4).

use language::{tr, translated};
use raft::Dice;

use super::logs::PracticeLogs;
use super::script::{Script, add, list, names, servers_where};

pub(super) fn states(text: &mut Script, past: &PracticeLogs, term: u64) {
    add!(text, "start");
    for (server, log) in past.logs.iter().enumerate() {
        let entries: Vec<String> = log.iter().map(u64::to_string).collect();
        add!(text, "state S{} term {term} log {}", server + 1, entries.join(" "));
    }
}

pub(super) fn win(text: &mut Script, servers: usize, level: u64, dice: &mut Dice) {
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
    text.say(&match crashed.len() {
        1 => tr!("{} has crashed. These are the logs of all servers.", list(&crashed)),
        _ => tr!("{} have crashed. These are the logs of all servers.", list(&crashed)),
    });
    add!(text, "expect {} is crashed and {} is running", names(&crashed), names(&running));
    for server in &running {
        let term = past.logs[*server].last().unwrap_or(&0);
        add!(text, "expect {} last term <= {term}", names(&past.voters(*server, &crashed)));
    }
    text.ask(&names(&winners), translated("Which servers could win the next election?"));
    text.reply_to_others(translated("To win, a server must be running, and its log must be at least as up-to-date as those of a running majority."));
    let majority = past.majority();
    let (best, longest) = (past.best(&crashed), past.longest(&crashed));
    let too_few = tr!(
        "A candidate doesn't need the best log. It needs {majority} votes, and a server votes for any log that is at least as up-to-date as its own."
    );
    // If all of these can win, the answer only lacks others.
    let by_length = if longest.iter().all(|server| winners.contains(server)) {
        too_few.clone()
    } else {
        tr!("The term of the last entry counts first. The length only matters if those terms are equal.")
    };
    for (wrong, why) in [
        (best, too_few),
        (longest, by_length),
        (
            running.clone(),
            tr!("A server only votes for a candidate whose log is at least as up-to-date as its own."),
        ),
        (
            Vec::new(),
            tr!("{} of {servers} servers are running, and {majority} votes are enough.", running.len()),
        ),
    ] {
        text.reply(&names(&wrong), &why);
    }
    add!(text, "decide which servers could win");
    let votes = |server: &usize| tr!("S{} could get {}", server + 1, past.voters(*server, &crashed).len());
    let votes: Vec<String> = running.iter().map(votes).collect();
    if let Some(winner) = winners.first() {
        let winner = winner + 1;
        add!(text, "campaign S{winner}");
        add!(text, "until S{winner} leads within 200ms");
    }
    text.say(&tr!("It takes {majority} of {servers} votes. {}.", votes.join(translated(", "))));
    add!(text, "expect no violation");
}

pub(super) fn safe(text: &mut Script, servers: usize, level: u64, dice: &mut Dice) {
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
    let holders = |entry: usize| servers_where(servers, &|server| entry <= past.shared(past.leader, server));
    let copies = |entry: usize| holders(entry).len();
    let on = |count: usize| (1..=last).rev().find(|entry| count <= copies(*entry)).unwrap_or(0);
    states(text, &past, terms);
    add!(text, "intercept drop from S{leader} AppendEntries");
    add!(text, "elect S{leader} term {}", terms + 1);
    text.say(&tr!("S{leader} leads term {}, and has sent nothing yet.", terms + 1));
    add!(text, "expect S{leader} leads term {}", terms + 1);
    for entry in [kept, on(past.majority())] {
        let term = past.logs[past.leader][entry - 1];
        add!(text, "expect {} entry {entry} term {term}", names(&holders(entry)));
    }
    text.ask(&kept, &tr!("What is the last entry in S{leader}'s log that no future leader can replace?"));
    text.reply_to_others(translated("An entry is safe if every server that could still win an election has it. Look for the last such entry."));
    for (wrong, why) in [
        (
            on(past.majority()),
            tr!(
                "{} of {servers} servers have it, but it's from an earlier term, and S{} can still win an election without it.",
                copies(on(past.majority())),
                rival + 1
            ),
        ),
        (last, tr!("S{} can still win an election without it.", rival + 1)),
        (
            on(servers),
            tr!("All servers have it. But the next entry is safe as well: no server without it can win."),
        ),
    ] {
        text.reply(&wrong, &why);
    }
    let voters: Vec<usize> = past.voters(rival, &[]).into_iter().filter(|server| *server != rival).collect();
    let rival = rival + 1;
    add!(text, "elect S{rival} term {} with {}", terms + 2, names(&voters));
    add!(text, "decide S{leader} S{rival} shared");
    text.say(&tr!(
        "For example, S{rival} has just won with the votes of {}. It replaces everything after entry {kept}.",
        list(&voters)
    ));
    add!(text, "expect S{rival} leads and {} vote S{rival} and no violation", names(&voters));
}
