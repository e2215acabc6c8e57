//! Which retries take effect, with and without sessions (§8, thesis 6.3).

use raft::Dice;

use super::script::{LONG_TIMEOUTS, Script, add, ask, below, pick, reply, servers_where};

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
        format!("sessions, but client {expired}'s has expired")
    } else {
        (if has_sessions { "sessions" } else { "no sessions" }).to_owned()
    };
    let who = if clients == 2 { "1 and 2" } else { "1, 2 and 3" };
    add!(text, "say Clients {who} got no answer, so they will ask again. They have {sessions}.");
    add!(text, "expect S{s} leads and S{s} value x {before}");
    for c in 1..=clients {
        add!(text, "expect C{c} waits");
    }

    let once: usize = amounts.iter().sum();
    let (answer, why) = if expires {
        (
            once - amounts[lost[0]],
            format!(
                "S{s} skips repeats, and rejects client {expired}: without the session, its command could be a repeat."
            ),
        )
    } else if has_sessions {
        (
            once,
            format!(
                "With sessions, S{s} skips the commands that it has already executed, and executes the others."
            ),
        )
    } else {
        (
            before + once,
            format!("Without sessions, S{s} can't recognize a repeat, so it executes every retry."),
        )
    };
    let amounts_text = formats::list(&amounts.iter().map(usize::to_string).collect::<Vec<_>>());
    ask!(text, answer, "They want to add {amounts_text} to x, respectively. What will x be in the end?");
    add!(text, "reply other: {why}");
    for wrong in [once, before + once, before] {
        reply!(text, wrong, "{why}");
    }
    if crashes && !has_sessions {
        reply!(
            text,
            before + once + amounts[lost[0]],
            "S{old}'s last entry reached no other server, so it was never executed."
        );
    }
    reply!(text, 2 * once, "A command that isn't in S{s}'s log was never executed, so it can't count twice.");
    for c in 1..=clients {
        add!(text, "until C{c} idle");
    }
    add!(
        text,
        "decide S{s} value x\nsay {why} So x {}.",
        if answer == before { format!("stays {answer}") } else { format!("goes from {before} to {answer}") }
    );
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
