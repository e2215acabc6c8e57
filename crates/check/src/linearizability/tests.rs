//! Tests with hand-written histories.

use super::*;

/// Passes a hand-written history to the checker line by line, and collects the violations.
struct Clients {
    judge: Linearizability,
    open: Vec<(u32, Operation)>,
    event: u64,
    broken: Vec<Misplaced>,
}

impl Clients {
    /// Runs a history with one event per line. `C1 set x 1` is a call, `C1 = 5` is an answer, and `C1 = none` is an answer
    /// without a value. `C1 ?` means that the client gives up on its read.
    fn from_lines(story: &[&str]) -> Clients {
        let judge = Linearizability::default();
        let mut clients = Clients { judge, open: Vec::new(), event: 0, broken: Vec::new() };
        for line in story {
            clients.line(line);
        }
        clients
    }

    fn line(&mut self, line: &str) {
        self.event += 1;
        let (client, rest) = line.split_once(' ').expect(line);
        let client = client[1..].parse().expect(line);
        if rest == "?" {
            let index = self.open.iter().position(|(open, _)| *open == client).expect(line);
            let (_, operation) = self.open.remove(index);
            self.judge.abandon(ClientId(client), 1, operation);
        } else if let Some(answer) = rest.strip_prefix("= ") {
            let index = self.open.iter().position(|(open, _)| *open == client).expect(line);
            let (_, operation) = self.open.remove(index);
            let answer = answer.parse().ok();
            self.broken.extend(self.judge.returned(ClientId(client), 1, operation, answer, self.event));
        } else {
            let operation = Operation::parse(rest).expect(line);
            self.open.push((client, operation));
            self.judge.call(ClientId(client), 1, operation, self.event);
        }
    }
}

/// An expected violation. The fields are the client's number and three event numbers: the call, its answer, and the earlier answer that
/// this answer contradicts.
type Broken = (u32, u64, u64, Option<u64>);

fn check(story: &[&str], expected: Option<Broken>) {
    let clients = Clients::from_lines(story);
    let broken = |m: &Misplaced| (m.client.0, m.called, m.answered, m.against);
    assert_eq!(clients.broken.first().map(broken), expected, "{story:?}");
    assert_eq!(clients.judge.unjudged().count(), usize::from(expected.is_some()));
}

#[test]
fn a_read_must_see_earlier_writes() {
    check(&["C1 set x 1", "C1 = none", "C2 get x", "C2 = 1"], None);
    check(&["C1 set x 1", "C1 = none", "C2 get x", "C2 = none"], Some((2, 3, 4, Some(2))));
    check(&["C1 get x", "C1 = 1"], Some((1, 1, 2, None)));
}

#[test]
fn a_read_may_or_may_not_see_a_concurrent_write() {
    for answer in ["C2 = none", "C2 = 1", "C2 = 2"] {
        check(&["C2 get x", "C1 set x 1", "C1 = none", "C3 set x 2", "C3 = 1", answer], None);
    }
    let story = ["C2 get x", "C1 set x 1", "C1 = none", "C2 = 2"];
    check(&story, Some((2, 1, 4, Some(3))));
}

/// An abandoned command is one without an answer.
#[test]
fn an_abandoned_command_takes_effect_at_most_once_at_any_time() {
    let called = ["C1 set x 1", "C2 get x", "C2 = none", "C3 get x"];
    check(&[&called[..], &["C3 = none"]].concat(), None);
    check(&[&called[..], &["C3 = 1"]].concat(), None);
    let back = ["C3 = 1", "C4 get x", "C4 = none"];
    check(&[&called[..], &back].concat(), Some((4, 6, 7, Some(5))));
}

#[test]
fn reads_that_are_given_up_take_no_memory() {
    let mut judge = Linearizability::default();
    let read = Operation::parse("get x").expect("it is one");
    for serial in 0..3 * Linearizability::MAX_OPEN as u64 {
        judge.call(ClientId(1), serial, read, serial);
        judge.abandon(ClientId(1), serial, read);
    }
    assert_eq!(judge.unjudged().count(), 0);
    check(
        &["C1 set x 1", "C2 get x", "C1 = none", "C2 ?", "C3 get x", "C3 = none"],
        Some((3, 5, 6, Some(3))),
    );
}

#[test]
fn a_read_must_not_return_an_older_value_than_the_read_before_it() {
    let seen = ["C1 set x 1", "C2 get x", "C2 = 1", "C3 get x"];
    check(&[&seen[..], &["C3 = 1"]].concat(), None);
    check(&[&seen[..], &["C3 = none"]].concat(), Some((3, 4, 5, Some(3))));
}

#[test]
fn an_addition_that_takes_effect_twice_is_detected() {
    check(&["C1 add x 5", "C1 = 5", "C2 add x 2", "C2 = 7"], None);
    check(&["C1 add x 5", "C1 = 5", "C2 get x", "C2 = 10"], Some((2, 3, 4, Some(2))));
}

#[test]
fn a_command_without_an_answer_can_take_effect_at_any_later_time_or_never() {
    let lost = ["C1 set x 1", "C2 set x 2"];
    check(&[&lost[..], &["C2 = none", "C3 get x", "C3 = 2", "C4 get x", "C4 = 1"]].concat(), None);
    check(&[&lost[..], &["C2 = 1", "C3 get x", "C3 = 2"]].concat(), None);
    let again = ["C2 = 1", "C3 get x", "C3 = 1"];
    check(&[&lost[..], &again].concat(), Some((3, 4, 5, Some(3))));
}

#[test]
fn a_command_reported_to_have_no_effect_must_have_none() {
    let withdraw = |story: &[&str]| {
        let mut clients = Clients::from_lines(story);
        let operation = Operation::parse("add x 1").expect("an operation");
        let misplaced = clients.judge.withdraw(ClientId(1), 1, operation, sim::Answer::NoSession, 9);
        (misplaced.map(|m| (m.called, m.answered, m.against, m.answer)), clients)
    };
    let (misplaced, _) = withdraw(&["C1 add x 1", "C2 get x", "C2 = 1"]);
    assert_eq!(misplaced, Some((1, 9, Some(3), Answer::NoSession)));
    let (misplaced, mut clients) = withdraw(&["C1 add x 1", "C2 get x", "C2 = none"]);
    assert_eq!(misplaced, None);
    clients.line("C3 get x");
    clients.line("C3 = 1");
    assert_eq!(clients.broken.len(), 1, "it never takes effect");
}

/// A read is withdrawn when the client is told that it had no effect. Such a read may have seen any value that the key had while the
/// read was waiting, or it may never have run.
#[test]
fn a_withdrawn_read_rules_out_no_state() {
    let mut clients = Clients::from_lines(&["C1 get x", "C2 set x 1", "C2 = none", "C3 set x 2", "C3 = 1"]);
    let read = Operation::parse("get x").expect("an operation");
    assert_eq!(clients.judge.withdraw(ClientId(1), 1, read, sim::Answer::NoSession, 6), None);
    clients.line("C3 get x");
    clients.line("C3 = 2");
    assert_eq!((clients.broken.len(), clients.judge.unjudged().count()), (0, 0));
}

#[test]
fn keys_are_checked_separately() {
    let both = ["C1 set x 1", "C1 = none", "C2 set y 2", "C2 = none"];
    check(&[&both[..], &["C3 get x", "C3 = 1", "C4 get y", "C4 = 2"]].concat(), None);
    check(&[&both[..], &["C3 get x", "C3 = 1", "C4 get y", "C4 = 1"]].concat(), Some((4, 7, 8, Some(4))));
}

/// Asserts that the checker gives up on the key `x` after `calls` and `answer`, and that its reason is `why`. Even an impossible answer
/// must then cause no violation.
fn check_given_up(calls: &[String], answer: &str, why: Unjudged) {
    let calls: Vec<&str> = calls.iter().map(String::as_str).collect();
    let mut clients = Clients::from_lines(&calls);
    clients.line(answer);
    clients.line("C50 get x");
    clients.line("C50 = -1");
    assert_eq!(clients.broken, []);
    assert_eq!(clients.judge.keys().collect::<Vec<_>>(), [(Key::new("x").expect("a key"), Some(why))]);
}

#[test]
fn a_key_with_too_many_open_operations_is_given_up() {
    let calls = |count: usize| (1..=count).map(|c| format!("C{c} set x {c}")).collect::<Vec<_>>();
    check_given_up(&calls(Linearizability::MAX_OPEN + 1), "C1 = none", Unjudged::TooManyOpen);
}

#[test]
fn a_key_with_too_many_possible_states_is_given_up() {
    let calls: Vec<String> = (1..=11).map(|client| format!("C{client} add x 1")).collect();
    check_given_up(&calls, "C1 = 6", Unjudged::TooMuchPossible);
}

/// Even with `MAX_OPEN` open commands, the number of possible states doesn't grow if the answers arrive in order.
#[test]
fn sequential_answers_leave_one_possible_state() {
    let mut clients = Clients::from_lines(&[]);
    let last = Linearizability::MAX_OPEN;
    (1..=last).for_each(|client| clients.line(&format!("C{client} add x 1")));
    for client in 1..=last {
        clients.line(&format!("C{client} = {client}"));
        assert_eq!(clients.judge.keys[0].1.possibilities.len(), 1);
    }
    assert_eq!(clients.broken, []);
}

#[test]
fn a_read_that_may_have_seen_too_many_values_is_given_up_alone() {
    let mut clients = Clients::from_lines(&["C1 get x"]);
    for value in 1..=Linearizability::MAX_SEEN + 1 {
        clients.line("C2 add x 1");
        clients.line(&format!("C2 = {value}"));
    }
    assert_eq!(clients.judge.skipped_reads(), [], "every answer so far was checked");
    clients.line("C1 = -1");
    assert_eq!(clients.broken, []);
    assert!(matches!(clients.judge.skipped_reads()[..], [key] if key.name() == "x"));
    clients.line("C2 get x");
    clients.line("C2 = -1");
    assert_eq!(clients.broken.len(), 1);
}
