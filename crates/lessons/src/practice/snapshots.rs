//! What a snapshot contains, and when a server installs it (§7).

use language::{tr, translated};
use raft::Dice;

use super::script::{LONG_TIMEOUTS, Script, add, below, names, servers_where};

/// A leader that adds to x, and the follower that the question is about. Both count from 1.
struct Additions<'a> {
    text: &'a mut Script,
    dice: &'a mut Dice,
    level: usize,
    leader: usize,
    follower: usize,
    /// The last entry in the leader's log.
    last: usize,
    /// The value after that entry.
    x: usize,
}

pub(super) fn snapshot(text: &mut Script, servers: usize, level: u64, dice: &mut Dice) {
    let leader = below(dice, servers) + 1;
    let follower = (leader + below(dice, servers - 1)) % servers + 1;
    // The first situation is the easiest, so the higher levels leave it out.
    let situation = [0, 0, 0, 1, 1][level as usize] + below(dice, [2, 3, 4, 3, 3][level as usize]);
    add!(text, "{LONG_TIMEOUTS}\nstart");
    let story = Additions { text, dice, level: level as usize, leader, follower, last: 0, x: 0 };
    match situation {
        0 => story.take(),
        1 => story.restart(),
        2 => story.catch_up(servers),
        _ => story.delay(),
    }
}

impl Additions<'_> {
    /// The leader adds a few entries, and the run goes on until a fact about the last one is true. Returns that entry,
    /// and x after it.
    fn write(&mut self, fact: &str) -> (usize, usize) {
        let Additions { text, dice, leader: s, last, x, .. } = self;
        if *last == 0 {
            add!(text, "elect S{s} term 1");
        }
        for _ in 0..=below(dice, 2) {
            let amount = 1 + below(dice, 5 + self.level);
            (*last, *x) = (*last + 1, *x + amount);
            add!(text, "request C{last} S{s} add x {amount}\nuntil S{s} log {last}");
        }
        add!(text, "until {fact} {last}");
        (*last, *x)
    }

    /// A follower takes a snapshot, but doesn't know that all its entries are committed.
    fn take(mut self) {
        let (s, f) = (self.leader, self.follower);
        let (applied, _) = self.write("all applied");
        self.text.add(format_args!("intercept hold to S{s} AppendEntriesReply"));
        let (stored, _) = self.write("all log");
        self.text.add(format_args!("cut S{s} -> S{f}\nwait 5ms\nintercept off\nrelease all"));
        let (committed, _) = self.write("leader commit");
        let text = self.text;
        text.say(&tr!("S{s} has committed entry {committed}, but its latest messages to S{f} were lost."));
        add!(text, "expect S{s} commit {committed} and S{f} log {stored} and S{f} applied {applied}");
        text.ask(&applied, &tr!("S{f} takes a snapshot now. What is the last entry that it replaces?"));
        text.reply_to_others(translated("A snapshot ends with the last entry that its server has applied."));
        for entry in applied..=committed {
            let why = if entry <= stored {
                tr!("S{f} hasn't heard that this entry is committed, so it hasn't applied it.")
            } else {
                tr!("S{f} doesn't have this entry, so it hasn't applied it.")
            };
            text.reply(&entry, &why);
        }
        text.reply(&0, translated("A follower takes snapshots on its own, without the leader."));
        add!(text, "compact S{f}\ndecide S{f} snapshot");
        text.say(&tr!("A snapshot is a copy of the server's own state machine, and S{f} has applied the log up to entry {applied}."));
        add!(text, "expect S{f} snapshot {applied} and S{f} log {stored} and no violation");
    }

    /// A follower restarts from its own snapshot.
    fn restart(mut self) {
        let (s, f) = (self.leader, self.follower);
        let (entry, saved) = self.write("all applied");
        self.text.add(format_args!("compact S{f}"));
        let (later, other) = self.write("all applied");
        if 2 <= self.level {
            self.text.add(format_args!("compact S{s}"));
            self.write("all applied");
            self.text.add(format_args!("expect S{s} snapshot {later}"));
        }
        let Additions { text, x, last, .. } = self;
        text.say(&tr!(
            "x is {x} on all servers, and S{f}'s snapshot ends with entry {entry}. S{f} is about to crash."
        ));
        add!(text, "expect all value x {x} and S{f} snapshot {entry}");
        text.ask(&saved, &tr!("What will x be on S{f} when it restarts, before it hears from S{s}?"));
        text.reply_to_others(&tr!("S{f} starts with exactly the value in its own snapshot, and applies nothing until it hears from the leader."));
        text.reply(
            &x,
            &tr!(
                "S{f} still has the entries after its snapshot, but it has forgotten that they are committed."
            ),
        );
        text.reply(&other, &tr!("That's the value in S{s}'s snapshot. Each server restarts from its own."));
        for wrong in ["none", "0"] {
            text.reply(&wrong, &tr!("The snapshot is on S{f}'s disk, and S{f} loads it when it starts."));
        }
        add!(text, "crash S{f}\nrestart S{f}\ndecide S{f} value x");
        text.say(&tr!("S{f} has loaded its snapshot, in which x is {saved}. It applies the rest once it hears that they are committed."));
        add!(
            text,
            "expect S{f} value x {saved} and S{f} applied {entry} and S{f} log {last} and no violation"
        );
    }

    /// A follower needs either entries or the leader's snapshot.
    fn catch_up(self, servers: usize) {
        let Additions { text, dice, level, leader: s, follower: f, .. } = self;
        let (shared, base) = (2 + below(dice, 4), 3 + below(dice, 3));
        let (own, last) = (1 + below(dice, shared.min(base - 1)), 6 + below(dice, 2));
        // Entries of term 2 conflict with the leader's, however long they make the log.
        let extra = if level < 3 { 0 } else { below(dice, 3) };
        let log = |term: &str, more| " 1".repeat(shared) + &term.repeat(more);
        let others = names(&servers_where(servers, &|server| server + 1 != s && server + 1 != f));
        add!(text, "state {others} term 3 log{} commit {last}", log(" 3", last - shared));
        add!(text, "state S{s} term 3 log{} snapshot {base} commit {last}", log(" 3", last - shared));
        add!(text, "state S{f} term 3 log{} snapshot {own} commit {own}", log(" 2", extra));
        add!(text, "crash S{f}\noption no-op on\nelect S{s} term 4\nuntil S{s} commit {}", last + 1);
        text.say(&tr!(
            "S{s}'s snapshot ends with entry {base}, and S{f}'s with entry {own}. S{f} is about to restart."
        ));
        add!(text, "expect S{s} snapshot {base} and S{f} snapshot {own} and S{f} entry {shared} term 1");
        let next = shared + 1;
        add!(text, "expect {others} entry {next} term 3 and not S{f} entry {next} term 3");
        let (answer, why) = if shared < base {
            (
                base,
                tr!(
                    "S{f} needs S{s}'s entry {next}, which is only in the snapshot. So S{s} sends the snapshot."
                ),
            )
        } else {
            (
                own,
                tr!(
                    "The logs match up to entry {shared}, and S{s} still has all later entries. So it sends no snapshot."
                ),
            )
        };
        text.ask(&answer, &tr!("What will be the last entry in S{f}'s snapshot when it has caught up?"));
        text.reply_to_others(&why);
        for wrong in [base, own] {
            text.reply(&wrong, &why);
        }
        text.reply(
            &(last + 1),
            &tr!("S{s} sends the entries after its snapshot as usual, and they stay in S{f}'s log."),
        );
        add!(text, "restart S{f}\nuntil S{f} commit {} within 1s\ndecide S{f} snapshot", last + 1);
        text.say(&why);
        add!(text, "expect S{f} snapshot {answer} and no violation");
    }

    /// A delayed snapshot reaches a follower, which may have caught up in the meantime.
    fn delay(mut self) {
        let (s, f) = (self.leader, self.follower);
        let mut own = self.write("all applied");
        self.text.add(format_args!("cut S{s} -> S{f}"));
        let (entry, saved) = self.write("leader applied");
        self.text.add(format_args!("wait 50ms\ncompact S{s}\nintercept hold to S{f} InstallSnapshot\nheal\nuntil message to S{f} InstallSnapshot\nintercept off"));
        let is_old = below(self.dice, 2) == 0;
        if is_old {
            own = self.write("all applied");
        }
        self.text.add(format_args!("intercept drop to S{f}"));
        self.write("leader applied");
        let (Additions { text, x, .. }, (applied, before)) = (self, own);
        text.say(&tr!("A delayed snapshot that ends with entry {entry} is about to reach S{f}. All other messages to S{f} are lost."));
        add!(text, "expect S{s} snapshot {entry} and S{f} applied {applied} and S{f} value x {before}");
        let (answer, reason, why) = if is_old {
            (
                before,
                "ignored-old-snapshot",
                tr!("S{f} has already applied entry {applied}, so it ignores the older snapshot."),
            )
        } else {
            (
                saved,
                "installed-snapshot",
                tr!("S{f} has only applied entry {applied}, so it replaces its state with the snapshot."),
            )
        };
        text.ask(&answer, &tr!("What will x be on S{f} once the snapshot has arrived?"));
        text.reply_to_others(&why);
        text.reply(
            &x,
            &tr!("That's the value on S{s} now. The snapshot only has the value after entry {entry}."),
        );
        for wrong in [before, saved] {
            text.reply(&wrong, &why);
        }
        text.reply(
            &(before + saved),
            translated("A snapshot is a complete state, not a command. It replaces a server's state and is never added to it."),
        );
        add!(text, "release all\nwait 30ms\ndecide S{f} value x");
        text.say(&tr!("{why} Now x is {answer} there."));
        add!(text, "expect S{f} said {reason} and S{f} value x {answer} and no violation");
    }
}
