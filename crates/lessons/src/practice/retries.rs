//! Which retries take effect, with and without sessions (§8, thesis 6.3).

use language::{gap, list, tr};
use raft::Dice;

use super::script::{LONG_TIMEOUTS, Script, add, below, pick, servers_where};

pub(super) fn retry(text: &mut Script, servers: usize, level: u64, dice: &mut Dice) {
    let clients = if level == 0 { 2 } else { 3 };
    let amounts: Vec<usize> = (0..clients).map(|client| 1 + 3 * client + below(dice, 3)).collect();
    let has_sessions = below(dice, 2) == 0;
    let expires = has_sessions && 3 <= level && below(dice, 2) == 0;
    let crashes = !expires && 2 <= level && below(dice, 5) < level as usize;
    // These clients lose their answers. The others lose their requests, or their entries in the crash.
    let count = 1 + below(dice, clients - 1);
    let executed = pick(dice, count, clients, &|_| true);
    let lost = servers_where(clients, &|client| !executed.contains(&client));
    let old = below(dice, servers) + 1;
    let s = if crashes { (old + below(dice, servers - 1)) % servers + 1 } else { old };

    add!(text, "{LONG_TIMEOUTS}\noption client-patience 1s");
    if has_sessions {
        add!(text, "option sessions on\noption max-sessions {clients}");
    }
    add!(text, "start\nelect S{old} term 1");
    for (c, amount) in (1..).zip(&amounts) {
        add!(text, "request C{c} S{old} add x {amount}");
        if has_sessions {
            add!(text, "until message to C{c}\nuntil message from C{c}");
        }
        add!(text, "hold from C{c}");
    }
    let mut before = 0;
    for client in &executed {
        let c = client + 1;
        before += amounts[*client];
        add!(text, "release from C{c}\nuntil message to C{c}\ndrop to C{c}");
    }
    if crashes {
        add!(
            text,
            "wait 25ms\npartition S{old}\nrelease from C{}\nwait 30ms\ncrash S{old}\nheal",
            lost[0] + 1
        );
        add!(text, "option no-op on\nelect S{s} term 2\nuntil S{s} said committed");
    }
    add!(text, "try drop all Request");
    // The session that was used least recently expires.
    let expired = lost[0] + 1;
    let sessions = if expires {
        add!(text, "request C4 S{s} set y 1\nuntil C4 answered");
        tr!("They have sessions, but client {expired}'s session has expired.")
    } else if has_sessions {
        tr!("They have sessions.")
    } else {
        tr!("They have no sessions.")
    };
    let who = list(&["1", "2", "3"][..clients]);
    text.say(&[tr!("Clients {who} got no answer, so they will ask again."), sessions].join(gap()));
    add!(text, "expect S{s} leads and S{s} value x {before}");
    for c in 1..=clients {
        add!(text, "expect C{c} waits");
    }

    let once: usize = amounts.iter().sum();
    let (answer, why) = if expires {
        (
            once - amounts[lost[0]],
            tr!(
                "S{s} skips repeats, and rejects client {expired}: without the session, its command could be a repeat."
            ),
        )
    } else if has_sessions {
        (
            once,
            tr!(
                "With sessions, S{s} skips the commands that it has already executed, and executes the others."
            ),
        )
    } else {
        (before + once, tr!("Without sessions, S{s} can't recognize a repeat, so it executes every retry."))
    };
    let amounts_text = list(&amounts.iter().map(usize::to_string).collect::<Vec<_>>());
    text.ask(&answer, &tr!("They want to add {amounts_text} to x, respectively. What will x be in the end?"));
    text.reply_to_others(&why);
    for wrong in [once, before + once, before] {
        text.reply(&wrong, &why);
    }
    if crashes && !has_sessions {
        text.reply(
            &(before + once + amounts[lost[0]]),
            &tr!("S{old}'s last entry reached no other server, so it was never executed."),
        );
    }
    text.reply(
        &(2 * once),
        &tr!("A command that isn't in S{s}'s log was never executed, so it can't count twice."),
    );
    for c in 1..=clients {
        add!(text, "until C{c} idle");
    }
    add!(text, "decide S{s} value x");
    if answer == before {
        text.say(&tr!("{why} So x stays {answer}."));
    } else {
        text.say(&tr!("{why} So x goes from {before} to {answer}."));
    }
    add!(text, "expect S{s} value x {answer} and no violation");
    if expires {
        add!(text, "expect C{expired} answered no-session");
    }
    if crashes {
        add!(
            text,
            "expect S{old} is crashed and S{old} log {}",
            usize::from(has_sessions) * clients + count + 1
        );
    }
}
