//! The scenarios that play rounds on the real cluster. Their `expect` lines state what the sentences say, so a round that Raft
//! wouldn't allow fails.

use language::tr;
use raft::{ServerId, ServerSet};

use crate::logs::{Logs, has, id, place, words};
use crate::round::Round;

/// No timer fires by itself, and a message has one entry, so that a copy can stop anywhere.
const OPTIONS: &str = "seed 1\nlatency 4ms\noption election-timeout 500s..600s\noption client-patience 500s\noption max-batch 1\nstart";

struct Script {
    lines: Vec<String>,
    logs: Vec<Vec<u64>>,
    /// The current term of each server.
    terms: Vec<u64>,
}

impl Logs {
    /// The scenario in which these rounds lead from empty logs to the given ones.
    #[must_use]
    pub fn history_script(&self, rounds: &[Round]) -> String {
        let mut script = Script::new(&tr!("How these logs can occur"), vec![Vec::new(); self.0.len()], 0);
        script.add(format!(
            "say {}",
            tr!("All logs are empty. In this history, each leader crashes at the end of its term.")
        ));
        for round in rounds {
            script.play(round);
            script.end_term(round.leader);
        }
        let mut has_failed = false;
        for (place, term) in
            self.0.iter().enumerate().filter_map(|(place, server)| Some((place, server.term?)))
        {
            let (server, campaigns) = (id(place), term.saturating_sub(script.terms[place]));
            if 0 < campaigns {
                let campaigns = format!("campaign {server}\n").repeat(campaigns as usize);
                script.add(format!(
                    "cut {server} -> all\n{campaigns}wait 10ms\ncrash {server} synced\nheal\nrestart {server}"
                ));
                has_failed = true;
            }
            script.add(format!("expect {server} term {term}"));
        }
        let end = match has_failed {
            true => tr!("Elections without a winner have raised the current terms. These are your logs."),
            false => tr!("These are your logs."),
        };
        script.finish(&end)
    }

    /// The scenario that begins with the given logs, and in which these rounds decide the fate of an entry.
    #[must_use]
    pub fn future_script(&self, rounds: &[Round], (index, term): (usize, u64)) -> String {
        let logs = self.0.iter().map(|server| server.log.clone().unwrap_or_default()).collect();
        let mut script = Script::new(&tr!("What can become of entry {index}"), logs, self.highest_term());
        for (place, log) in script.logs.clone().iter().enumerate() {
            let log = if log.is_empty() { String::new() } else { format!(" log {}", words(log, " ")) };
            script.add(format!("state {} term {}{log}", id(place), self.highest_term()));
        }
        script.add(format!("say {}", tr!("These are your logs. Watch entry {index}, from term {term}.")));
        for (number, round) in (1..).zip(rounds) {
            script.play(round);
            if number < rounds.len() {
                script.end_term(round.leader);
            } else {
                script.add(format!("heal\nuntil all commit {}\nwait 10ms", round.inherits + round.adds));
            }
        }
        let end = match has(&script.logs[0], (index, term)) {
            true => {
                tr!("The leader has committed an entry of its own term, and with it entry {index} (§5.4.2).")
            }
            false => tr!("No server has entry {index} from term {term} any more."),
        };
        script.finish(&end)
    }
}

impl Script {
    fn new(title: &str, logs: Vec<Vec<u64>>, term: u64) -> Script {
        Script {
            lines: vec![format!("title {title}\nservers {}\n{OPTIONS}", logs.len())],
            terms: vec![term; logs.len()],
            logs,
        }
    }

    fn add(&mut self, lines: String) {
        self.lines.push(lines);
    }

    /// Leaves the leader without a link to any follower. The client keeps waiting for the last entry, which may be committed.
    fn play(&mut self, round: &Round) {
        let Round { term, leader, voters, inherits, adds, .. } = *round;
        self.add(format!(
            "elect {leader} term {term} with {}\ncut {leader} -> all\ntry drop all from {leader}",
            spaced(voters)
        ));
        for index in inherits + 1..=inherits + adds {
            self.add(format!("try give-up C1\nrequest C1 {leader} set x {term}\nuntil {leader} log {index}"));
        }
        self.add(say(leader, "all", &round.election()));
        round.apply(&mut self.logs);
        for &(follower, length) in &round.copies {
            let last = self.logs[place(leader)][length - 1];
            self.add(format!(
                "heal {leader} -> {follower}\nuntil {follower} log {length} and {follower} last term {last} within 5s\n\
                 cut {leader} -> {follower}\ntry drop all from {leader}"
            ));
        }
        // The disks finish their writes, and if that commits an entry, the client gets its answer.
        self.add("wait 30ms".to_owned());
        let followers: ServerSet = round.copies.iter().map(|(server, _)| *server).collect();
        self.lines.extend(round.replication().map(|sentence| say(leader, &spaced(followers), &sentence)));
        for server in followers.union(voters).iter().chain([leader]) {
            self.terms[place(server)] = term;
        }
    }

    /// Crashes and restarts the leader, which will then never answer an open request.
    fn end_term(&mut self, leader: ServerId) {
        self.add(format!("crash {leader} synced\ntry give-up C1\nheal\nrestart {leader}"));
    }

    fn finish(mut self, sentence: &str) -> String {
        self.add(format!("say {sentence}"));
        for (place, log) in self.logs.iter().enumerate() {
            let last =
                log.last().map_or(String::new(), |term| format!(" and {} last term {term}", id(place)));
            self.lines.push(format!("expect {} log {}{last}", id(place), log.len()));
        }
        self.lines.join("\n") + "\nexpect no violation\n"
    }
}

/// A step, in whose picture the leader has its links to these servers. No time passes before they are cut again.
fn say(leader: ServerId, servers: &str, sentence: &str) -> String {
    format!("heal {leader} -> {servers}\nsay {sentence}\ncut {leader} -> all")
}

fn spaced(servers: ServerSet) -> String {
    servers.iter().map(|server| server.to_string()).collect::<Vec<_>>().join(" ")
}
