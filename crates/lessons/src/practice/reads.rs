//! What a read returns while the network is split (§8, thesis 6.4).

use language::{gap, tr, translated};
use raft::Dice;

use super::script::{LONG_TIMEOUTS, Script, add, below, list, names, pick, servers_where};

/// What has happened since the split, in the order in which the levels add it.
#[derive(Clone, Copy, PartialEq)]
enum SinceWrite {
    /// The leader has kept a majority.
    Majority,
    /// The others have elected a leader, which has committed a write.
    Write,
    /// Their leader has no entry of its own.
    Election,
    /// Their leader has committed a no-op.
    NoOp,
    /// The leader has lost its majority, but still has a lease.
    Lease,
}

pub(super) fn read(text: &mut Script, servers: usize, level: u64, dice: &mut Dice) {
    use SinceWrite::{Election, Lease, Majority, NoOp, Write};
    let since = [Majority, Write, Write, Election, NoOp, Lease][below(dice, [3, 3, 4, 5, 6][level as usize])];
    let (old, majority) = (below(dice, servers), servers / 2 + 1);
    let size = 1 + below(dice, servers / 2) + if since == Majority { 0 } else { servers / 2 };
    let far = pick(dice, size, servers, &|server| server != old);
    let near = servers_where(servers, &|server| !far.contains(&server));
    let new = far[below(dice, size)];
    let first = 1 + below(dice, 9);
    let second = first + 1 + below(dice, 5);
    let third = second + 1 + below(dice, 5);
    let (o, n) = (old + 1, new + 1);

    add!(
        text,
        "{LONG_TIMEOUTS}\nstart\nelect S{o} term 1\nrequest C1 S{o} set x {first}\nuntil all value x {first}"
    );
    if since == Lease {
        add!(text, "option leader-stickiness on\noption lease-reads on\nuntil S{o} lease");
    }
    add!(text, "partition {}\nrequest C2 S{o} set x {second}\nuntil {} log 2", names(&near), names(&near));
    let has_new = !matches!(since, Majority | Lease);
    if since == NoOp {
        add!(text, "option no-op on");
    }
    if has_new {
        add!(text, "elect S{n} term 2");
    }
    if since == Write {
        add!(text, "request C3 S{n} set x {third}");
    }
    add!(text, "wait 150ms");
    let smaller = if since == Majority { &far } else { &near };
    let mut split = vec![tr!("The network is split: {} can't reach the other servers.", list(smaller))];
    if since == Lease {
        split.push(tr!("The leader still has a lease for reads."));
    }
    text.say(&split.join(gap()));
    add!(text, "expect {} log 2 and {} term {}", names(&near), names(&far), 1 + u8::from(has_new));

    // At first, clients only ask leaders.
    let asked = if level == 0 && has_new { [old, new][below(dice, 2)] } else { below(dice, servers) };
    let is_new = has_new && far.contains(&asked);
    let (a, s, side) = if is_new { (asked + 1, n, size) } else { (asked + 1, o, near.len()) };
    let (value, why) = match since {
        Lease => (Some(first), tr!("S{s} answers alone, because no other server can lead during its lease.")),
        _ if side < majority => (
            None,
            tr!(
                "S{s} can't confirm that it still leads: it needs {majority} of {servers} servers, but its side has {side}."
            ),
        ),
        Election => (None, tr!("S{s} can't be sure what is committed until it commits an entry of term 2.")),
        _ => (
            Some(if since == Majority {
                second
            } else if since == Write {
                third
            } else {
                first
            }),
            tr!("S{s} confirms that it still leads: its side has {side} of {servers} servers."),
        ),
    };
    let answer = value.map_or("none".to_owned(), |value| value.to_string());
    text.ask(&answer, &tr!("A client asks S{a} for x. Which value does it get within 300 ms, if any?"));
    text.reply_to_others(translated(
        "A read returns only the latest committed value of x, and only if the leader can be sure of it.",
    ));
    text.reply(&"none", &why);
    let stale = translated("That value is out of date. A read must return the latest committed write.");
    if since != Majority {
        text.reply(
            &second,
            &tr!(
                "S{o} can't commit that write without a majority, and a read only returns committed values."
            ),
        );
    }
    if since == Write {
        text.reply(
            &third,
            &tr!("S{n} has committed that value, but the read goes to S{o}, which can't reach S{n}."),
        );
    }
    text.reply(&first, if matches!(since, Majority | Write) { stale } else { &why });
    add!(text, "request C4 S{a} get x\nwait 300ms\ndecide C4 answer");

    let why = if a == s { why } else { tr!("S{a} redirects the client. {why}") };
    if let Some(value) = value {
        text.say(&tr!("{why} It returns its committed value, {value}."));
        add!(text, "expect S{s} said served-read and S{s} value x {value} and C4 answered {value}");
    } else {
        let reason = if side < majority { "began-read" } else { "delayed-read" };
        text.say(&tr!("{why} So the client waits."));
        add!(text, "expect S{s} said {reason} and C4 waits");
    }
    let not = if a == s { "not " } else { "" };
    add!(text, "expect S{s} leads and {not}S{a} said refused-command and no violation");
}
