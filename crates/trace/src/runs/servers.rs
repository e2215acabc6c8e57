//! The servers of a run, and their names in the log.

use std::cmp::Ordering;

use raft::{ServerId, ServerSet, Term};

use crate::Problem;
use crate::objects::json::FoldedWord;

/// The most servers that a run can have.
const MAX: usize = 9;

/// Numbers the servers in the order in which they occur. [`NamedServers::finish`] gives them their final numbers.
#[derive(Default)]
pub(crate) struct NamedServers {
    known: Vec<NamedServer>,
    /// The size of the cluster, if the log says it.
    pub(crate) size: Option<u64>,
    /// All that were members at some time, and whether a configuration was without one of them later.
    members: ServerSet,
    some_have_left: bool,
    /// Whether there were more names than numbers, so that some share one.
    has_overflowed: bool,
}

struct NamedServer {
    name: String,
    /// False if the name occurs only in votes.
    is_certain: bool,
    /// The highest term that it had.
    term: Term,
}

impl NamedServers {
    pub(crate) fn new(size: Option<u64>) -> NamedServers {
        NamedServers { size, ..NamedServers::default() }
    }

    /// The server with this name.
    pub(crate) fn id(&mut self, name: &str) -> ServerId {
        let id = self.voted_for(name);
        self.known[usize::from(id.number()) - 1].is_certain = true;
        id
    }

    /// The server that got a vote. Where servers count from 1, a vote for 0 is no vote, so this doesn't prove that
    /// there is such a server.
    pub(crate) fn voted_for(&mut self, name: &str) -> ServerId {
        let position = self.known.iter().position(|server| server.name == name).unwrap_or_else(|| {
            // `finish` rejects so many servers anyway.
            if self.known.len() < usize::from(ServerId::MAX) {
                self.known.push(NamedServer { name: name.to_owned(), is_certain: false, term: Term::ZERO });
            } else {
                self.has_overflowed = true;
            }
            self.known.len() - 1
        });
        ServerId::new(position as u8 + 1)
    }

    /// Notes that the server is in this term.
    pub(crate) fn reaches(&mut self, server: ServerId, term: Term) {
        let known = &mut self.known[usize::from(server.number()) - 1];
        known.term = known.term.max(term);
    }

    /// Notes the members of a configuration.
    pub(crate) fn note_members(&mut self, members: ServerSet) {
        self.members = self.members.union(members);
        self.some_have_left |= !members.is_empty() && members != self.members;
    }

    pub(crate) fn some_have_left(&self) -> bool {
        self.some_have_left
    }

    /// Whether a run can't have both these servers and the others.
    pub(crate) fn are_too_many_with(&self, others: &NamedServers) -> bool {
        let is_new = |name: &&str| self.certain().all(|known| known != *name);
        MAX < self.certain().count() + others.certain().filter(is_new).count()
    }

    fn certain(&self) -> impl Iterator<Item = &str> {
        self.known.iter().filter(|server| server.is_certain).map(|server| &*server.name)
    }

    /// The highest term that the server had.
    pub(crate) fn term(&self, name: &str) -> Term {
        self.known.iter().find(|server| server.name == name).map_or(Term::ZERO, |server| server.term)
    }

    /// The names in natural order, and the final number for each one given before. Without one, it is no server.
    ///
    /// # Errors
    ///
    /// If this run has too many.
    pub(crate) fn finish(
        self,
        run: &Option<String>,
    ) -> Result<(Vec<String>, Vec<Option<ServerId>>), Problem> {
        let servers = self.known.iter().filter(|server| self.is_server(server)).count();
        let silent = self.size.unwrap_or(0).saturating_sub(servers as u64).min(64) as usize;
        let is_too_many = MAX < servers + silent || self.has_overflowed;
        let (names, ids) = self.numbered(if is_too_many { 0 } else { silent });
        if is_too_many { Err(Problem::TooManyServers { run: run.clone(), names }) } else { Ok((names, ids)) }
    }

    /// The names and numbers of [`NamedServers::finish`], with `silent` servers that never occur, and without a limit.
    pub(crate) fn numbered(&self, silent: usize) -> (Vec<String>, Vec<Option<ServerId>>) {
        let servers = self.known.iter().filter(|server| self.is_server(server));
        let mut names: Vec<String> = servers.map(|server| server.name.clone()).collect();
        for _ in 0..silent {
            names.push(unused(&names));
        }
        names.sort_by(|a, b| natural(a, b));
        let position = |server: &NamedServer| names.iter().position(|name| *name == server.name);
        let ids = self
            .known
            .iter()
            .map(|server| position(server).map(|position| ServerId::new(position as u8 + 1)));
        let ids = ids.collect();
        (names, ids)
    }

    /// Before they have voted, programs log a name that no server has: 0 where servers count from 1, a negative or very
    /// high number, or a word such as `None`.
    fn is_server(&self, server: &NamedServer) -> bool {
        const FAR: u64 = 100;
        let number = |server: &NamedServer| server.name.parse::<u64>().ok();
        let is_far = || {
            let mut certain = self.known.iter().filter(|server| server.is_certain).map(number);
            let Some(number) = number(server) else { return false };
            // The highest number of a type, such as 255.
            let is_highest = 127 <= number && number & number.wrapping_add(1) == 0;
            is_highest || certain.all(|other| other.is_some_and(|other| other.saturating_add(FAR) <= number))
        };
        let is_none = ["", "0"].contains(&&*server.name)
            || server.name.starts_with('-')
            || ["none", "nil", "null"].contains(&&*FoldedWord::new(&server.name));
        server.is_certain || !is_none && !is_far()
    }
}

/// A name for a server that never occurs, such as `n3` beside `n1` and `n2`.
fn unused(names: &[String]) -> String {
    let example = names.first().map_or("", String::as_str);
    let prefix = example.trim_end_matches(|c: char| c.is_ascii_digit());
    let prefix = if prefix.len() == example.len() { "S" } else { prefix };
    let first = if names.contains(&format!("{prefix}0")) { 0 } else { 1 };
    let mut free = (first..).map(|number| format!("{prefix}{number}")).filter(|name| !names.contains(name));
    free.next().unwrap_or_default()
}

/// Compares numbers in names by their value, so that `n10` comes after `n9`.
fn natural(a: &str, b: &str) -> Ordering {
    let (mut left, mut right) = (a, b);
    while !left.is_empty() && !right.is_empty() {
        let (one, other);
        (one, left) = piece(left);
        (other, right) = piece(right);
        let order = match (one.parse::<u64>(), other.parse::<u64>()) {
            (Ok(one), Ok(other)) => one.cmp(&other),
            _ => one.cmp(other),
        };
        if order.is_ne() {
            return order;
        }
    }
    left.len().cmp(&right.len()).then(a.cmp(b))
}

/// The digits at the beginning, or everything before the next digit.
fn piece(text: &str) -> (&str, &str) {
    let is_number = text.starts_with(|c: char| c.is_ascii_digit());
    let end = text.find(|c: char| c.is_ascii_digit() != is_number).unwrap_or(text.len());
    text.split_at(end)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The servers in the order of S1, S2 and so on.
    #[track_caller]
    fn check(names: &[&str], size: Option<u64>, expected: &[&str]) {
        let mut servers = NamedServers::new(size);
        let ids: Vec<ServerId> = names.iter().map(|name| servers.id(name)).collect();
        let (found, numbers) = servers.finish(&None).expect("there are few");
        assert_eq!(found, expected);
        for (name, id) in names.iter().zip(ids) {
            let number = numbers[usize::from(id.number()) - 1].expect("it is a server").number();
            assert_eq!(found[usize::from(number) - 1], *name);
        }
    }

    #[test]
    fn servers_are_numbered_in_the_natural_order_of_their_names() {
        check(&["2", "10", "1"], None, &["1", "2", "10"]);
        check(&["n10", "n9", "n1"], None, &["n1", "n9", "n10"]);
        check(&["carol", "alice", "bob"], None, &["alice", "bob", "carol"]);
        check(&["127.0.0.1:8001", "127.0.0.1:8000"], None, &["127.0.0.1:8000", "127.0.0.1:8001"]);
    }

    #[test]
    fn silent_servers_get_names_like_the_others() {
        check(&["2", "0"], Some(3), &["0", "1", "2"]);
        check(&["n3", "n1"], Some(4), &["n1", "n2", "n3", "n4"]);
        check(&["alice"], Some(2), &["S1", "alice"]);
        check(&["1", "2"], Some(1), &["1", "2"]);
    }

    #[test]
    fn a_vote_for_0_is_no_vote_unless_there_is_a_server_0() {
        let mut servers = NamedServers::default();
        let (one, zero) = (servers.id("1"), servers.voted_for("0"));
        let (names, numbers) = servers.finish(&None).expect("there are few");
        assert_eq!((names, numbers), (vec!["1".to_owned()], vec![Some(one), None]));

        let mut servers = NamedServers::default();
        assert_eq!((servers.id("1"), servers.voted_for("4294967295")), (one, zero));
        assert_eq!(servers.finish(&None).expect("there are few").0, ["1"]);

        let mut servers = NamedServers::default();
        assert_eq!((servers.id("1"), servers.voted_for("0")), (one, zero));
        servers.id("0");
        let (names, numbers) = servers.finish(&None).expect("there are few");
        assert_eq!((names, numbers), (vec!["0".to_owned(), "1".to_owned()], vec![Some(zero), Some(one)]));
    }

    #[test]
    fn more_than_nine_servers_are_a_problem() {
        let mut servers = NamedServers::default();
        (0..100).for_each(|number| {
            servers.id(&format!("client {number}"));
        });
        let problem = servers.finish(&Some("TestA".to_owned())).expect_err("there are too many").to_string();
        assert!(
            problem.starts_with("The run “TestA” has more than 9 servers: “client 0”, “client 1”, "),
            "{problem}"
        );
        assert!(NamedServers::new(Some(u64::MAX)).finish(&None).is_err());
    }
}
