//! What a snapshot contains, and when a server installs it (§7).

use raft::Dice;

use super::script::{LONG_TIMEOUTS, Script, add, ask, below, names, reply, servers_where};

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
        add!(text, "say S{s} has committed entry {committed}, but its latest messages to S{f} were lost.");
        add!(text, "expect S{s} commit {committed} and S{f} log {stored} and S{f} applied {applied}");
        ask!(text, applied, "S{f} takes a snapshot now. What is the last entry that it replaces?");
        add!(text, "reply other: A snapshot ends with the last entry that its server has applied.");
        for entry in applied..=committed {
            let why = if entry <= stored {
                "hasn't heard that this entry is committed"
            } else {
                "doesn't have this entry"
            };
            reply!(text, entry, "S{f} {why}, so it hasn't applied it.");
        }
        reply!(text, 0, "A follower takes snapshots on its own, without the leader.");
        add!(text, "compact S{f}\ndecide S{f} snapshot");
        add!(
            text,
            "say A snapshot is a copy of the server's own state machine, and S{f} has applied the log up to entry {applied}."
        );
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
        add!(
            text,
            "say x is {x} on all servers, and S{f}'s snapshot ends with entry {entry}. S{f} is about to crash."
        );
        add!(text, "expect all value x {x} and S{f} snapshot {entry}");
        ask!(text, saved, "What will x be on S{f} when it restarts, before it hears from S{s}?");
        add!(
            text,
            "reply other: S{f} starts with exactly the value in its own snapshot, and applies nothing until it hears from the leader."
        );
        reply!(
            text,
            x,
            "S{f} still has the entries after its snapshot, but it has forgotten that they are committed."
        );
        reply!(text, other, "That's the value in S{s}'s snapshot. Each server restarts from its own.");
        for wrong in ["none", "0"] {
            reply!(text, wrong, "The snapshot is on S{f}'s disk, and S{f} loads it when it starts.");
        }
        add!(text, "crash S{f}\nrestart S{f}\ndecide S{f} value x");
        add!(
            text,
            "say S{f} has loaded its snapshot, in which x is {saved}. It applies the rest once it hears that they are committed."
        );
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
        add!(
            text,
            "say S{s}'s snapshot ends with entry {base}, and S{f}'s with entry {own}. S{f} is about to restart."
        );
        add!(text, "expect S{s} snapshot {base} and S{f} snapshot {own} and S{f} entry {shared} term 1");
        let next = shared + 1;
        add!(text, "expect {others} entry {next} term 3 and not S{f} entry {next} term 3");
        let (answer, why) = if shared < base {
            (
                base,
                format!(
                    "S{f} needs S{s}'s entry {next}, which is only in the snapshot. So S{s} sends the snapshot."
                ),
            )
        } else {
            (
                own,
                format!(
                    "The logs match up to entry {shared}, and S{s} still has all later entries. So it sends no snapshot."
                ),
            )
        };
        ask!(text, answer, "What will be the last entry in S{f}'s snapshot when it has caught up?");
        add!(text, "reply other: {why}");
        for wrong in [base, own] {
            reply!(text, wrong, "{why}");
        }
        reply!(
            text,
            last + 1,
            "S{s} sends the entries after its snapshot as usual, and they stay in S{f}'s log."
        );
        add!(text, "restart S{f}\nuntil S{f} commit {} within 1s\ndecide S{f} snapshot", last + 1);
        add!(text, "say {why}\nexpect S{f} snapshot {answer} and no violation");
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
        add!(
            text,
            "say A delayed snapshot that ends with entry {entry} is about to reach S{f}. All other messages to S{f} are lost."
        );
        add!(text, "expect S{s} snapshot {entry} and S{f} applied {applied} and S{f} value x {before}");
        let (answer, reason, why) = if is_old {
            (
                before,
                "ignored-old-snapshot",
                format!("S{f} has already applied entry {applied}, so it ignores the older snapshot."),
            )
        } else {
            (
                saved,
                "installed-snapshot",
                format!("S{f} has only applied entry {applied}, so it replaces its state with the snapshot."),
            )
        };
        ask!(text, answer, "What will x be on S{f} once the snapshot has arrived?");
        add!(text, "reply other: {why}");
        reply!(text, x, "That's the value on S{s} now. The snapshot only has the value after entry {entry}.");
        for wrong in [before, saved] {
            reply!(text, wrong, "{why}");
        }
        reply!(
            text,
            before + saved,
            "A snapshot is a whole state, not a command. It's never added to another state."
        );
        add!(text, "release all\nwait 30ms\ndecide S{f} value x\nsay {why} Now x is {answer} there.");
        add!(text, "expect S{f} said {reason} and S{f} value x {answer} and no violation");
    }
}
