//! Runs a scenario to find `# focus` comments that would draw nothing, or would draw something false.

use language::tr;
use raft::{LogIndex, Time};
use scenario::focus::{Actor, Comment, Comments, Compared, Focus, Label, Mark, Members, Target};
use scenario::{Failure, Scenario};
use sim::{Endpoint, EventKind, Host, World};

use crate::{Experiment, News};

/// The check stops after this many events, because the editor runs it after every keystroke.
const MAX_EVENTS: u64 = 30_000;

/// Checks the `# focus` comments in a scenario's text, and returns warnings sorted by line. These warnings never make a scenario fail.
#[must_use]
pub fn focus_warnings(text: &str) -> Vec<Failure> {
    let comments = Comments::parse(text);
    let mut checker = Checker { comments: &comments, warnings: comments.warnings(), events: 0 };
    if !comments.of_steps.is_empty()
        && let Ok(scenario) = Scenario::parse(text)
    {
        checker.check_all(scenario);
    }
    let mut warnings = checker.warnings;
    warnings.sort_by_key(|warning| warning.line);
    warnings.dedup();
    warnings
}

struct Checker<'a> {
    comments: &'a Comments,
    warnings: Vec<Failure>,
    events: u64,
}

/// The log entries and messages seen so far in a run. The current state isn't enough: a lesson step may refer to an entry or a
/// message that no longer exists, or that appears between this step and the next.
#[derive(Default)]
struct Seen {
    last_index: u64,
    ways: Vec<(Endpoint, Endpoint)>,
}

/// A log entry or a message that a `# focus` comment refers to. It must have appeared by the next lesson step.
enum Promise {
    Entry(u64),
    Message(Endpoint, Endpoint),
}

impl Checker<'_> {
    fn check_all(&mut self, scenario: Scenario) {
        // An `again` block replays a task with other settings. The page shows the block's first step at the end of the task, before the
        // replay begins. So check that step at the end of the main run, and skip it in the other runs.
        let offer = scenario.lines.last().and_then(|line| match &line.statement {
            scenario::Statement::Again(_, block) => Some(block.0.first()?.number),
            _ => None,
        });
        let Some(run) = self.check_run(scenario, offer, None) else { return };
        for aside in run.asides() {
            self.check_run(aside, None, offer);
        }
    }

    /// Checks the lesson steps of one run. `at_end` is the line number of a step to check when the run ends, and `skipped` is the
    /// line number of a step to ignore.
    fn check_run(
        &mut self,
        scenario: Scenario,
        at_end: Option<u32>,
        skipped: Option<u32>,
    ) -> Option<Experiment> {
        let mut run = Experiment::new(scenario).ok()?;
        let mut seen = Seen::default();
        let mut promises = Vec::new();
        let mut reported = 0;
        let mut has_ended = |now: &Experiment| {
            seen.note(now);
            let lines = now.feed().since(reported, true).into_iter().filter_map(|item| match &item.news {
                News::Line(_, line) if line.statement.is_step() => Some(line.number),
                _ => None,
            });
            let has_ended = now.director().has_ended();
            let is_solved = has_ended && now.director().failure().is_none();
            let steps: Vec<u32> = lines.chain(at_end.filter(|_| is_solved)).collect();
            reported = now.feed().count();
            if !steps.is_empty() {
                self.redeem(std::mem::take(&mut promises), &seen);
            }
            for step in steps.into_iter().filter(|step| Some(*step) != skipped) {
                self.check_step(step, now, &mut promises);
                seen.last_index = seen.last_index.max(self.length_of_ghost(step));
            }
            self.events += 1;
            has_ended || self.events > MAX_EVENTS
        };
        if !has_ended(&run) {
            run.run(Time::from_micros(u64::MAX), u64::MAX, has_ended);
        }
        self.redeem(promises, &seen);
        (self.events <= MAX_EVENTS).then_some(run)
    }

    fn check_step(&mut self, step: u32, run: &Experiment, promises: &mut Vec<(u32, Promise)>) {
        for Comment { line, focus, .. } in self.comments.of_step(step) {
            let missing = actors(focus).into_iter().find_map(|actor| missing(actor, run));
            let problem = missing.or_else(|| match focus {
                Focus::Mark(mark, label) => problem_of_mark(mark, label.as_ref(), run),
                _ => None,
            });
            match problem {
                Some(message) => self.warnings.push(Failure { line: *line, message }),
                None => promises.extend(promises_of(focus, run.world()).into_iter().map(|one| (*line, one))),
            }
        }
    }

    /// A `ghost` comment draws an imaginary log, whose entries the lesson step may refer to. Returns the length of the longest such log at
    /// `step`.
    fn length_of_ghost(&self, step: u32) -> u64 {
        let length = |comment: &Comment| match &comment.focus {
            Focus::Mark(Mark::Ghost(_, terms), _) => terms.len() as u64,
            _ => 0,
        };
        self.comments.of_step(step).map(length).max().unwrap_or(0)
    }

    fn redeem(&mut self, promises: Vec<(u32, Promise)>, seen: &Seen) {
        for (line, promise) in promises {
            let message = match promise {
                Promise::Entry(index) if !(1..=seen.last_index).contains(&index) => {
                    tr!("no log has an entry {index} at this step")
                }
                Promise::Message(from, to) if !seen.ways.contains(&(from, to)) => {
                    tr!("there is no message from {} to {} at this step", name(from), name(to))
                }
                _ => continue,
            };
            self.warnings.push(Failure { line, message });
        }
    }
}

impl Seen {
    fn note(&mut self, run: &Experiment) {
        let ends = run.world().hosts().iter().map(|host| host.log().last_index().0);
        self.last_index = ends.fold(self.last_index, u64::max);
        let sent = run.happened().iter().filter_map(|event| match &event.kind {
            EventKind::Sent { packet, .. } => Some((packet.from(), packet.to())),
            _ => None,
        });
        let unsent = run.world().hosts().iter().flat_map(Host::unsent);
        for way in
            sent.chain(unsent.map(|message| (Endpoint::Server(message.from), Endpoint::Server(message.to))))
        {
            if !self.ways.contains(&way) {
                self.ways.push(way);
            }
        }
    }
}

fn name(end: Endpoint) -> String {
    match end {
        Endpoint::Server(server) => server.to_string(),
        Endpoint::Client(client) => format!("C{}", client.0),
    }
}

/// The servers and clients that a `# focus` comment refers to.
fn actors(focus: &Focus) -> Vec<Actor> {
    let of_target = |target: &Target| match *target {
        Target::One(one) => vec![one],
        Target::Message(from, to) => vec![from, to],
        _ => Vec::new(),
    };
    match focus {
        Focus::Subjects(names, _) => names
            .servers
            .iter()
            .map(Actor::Server)
            .chain(names.clients.iter().copied().map(Actor::Client))
            .collect(),
        Focus::Label(targets, _) => targets.iter().flat_map(of_target).collect(),
        Focus::Mark(Mark::Group(group), _) => {
            let members = match &group.members {
                Members::Named(actors) => actors.clone(),
                Members::Voted(one) | Members::Side(one) | Members::Reached(one) | Members::Voters(one) => {
                    vec![*one]
                }
                _ => Vec::new(),
            };
            members.into_iter().chain(group.of).collect()
        }
        Focus::Mark(Mark::Comparison(_, both), _) => both.to_vec(),
        Focus::Mark(Mark::Value(actors, _) | Mark::Deleted(actors), _) => actors.clone(),
        Focus::Mark(Mark::Ghost(one, _), _) => vec![*one],
        _ => Vec::new(),
    }
}

/// Returns a warning if the server or client doesn't exist at this step.
fn missing(actor: Actor, run: &Experiment) -> Option<String> {
    let world = run.world();
    match actor {
        Actor::Client(client) => {
            let is_named = run.scenario().name_of(scenario::Subject::Client(client)).is_some();
            let asks = |statement: &scenario::Statement| matches!(statement, scenario::Statement::Do(scenario::Instruction::Request { client: sender, .. }) if *sender == client);
            let exists = is_named
                || run.scenario().statements().any(asks)
                || world.clients().iter().any(|known| known.id() == client);
            (!exists).then(|| tr!("there is no {} at this step", name(Endpoint::Client(client))))
        }
        _ if actor.host(world).is_some() => None,
        Actor::Server(server) => Some(tr!("there is no {} at this step", server)),
        Actor::Leader => Some(tr!("there is no leader at this step")),
        _ => Some(tr!("there is no candidate at this step")),
    }
}

fn promises_of(focus: &Focus, world: &World) -> Vec<Promise> {
    let message = |target: &Target| match target {
        Target::Message(from, to) => Some(Promise::Message(from.endpoint(world)?, to.endpoint(world)?)),
        _ => None,
    };
    match focus {
        Focus::Subjects(names, _) => names.entries.iter().map(|(_, index)| Promise::Entry(*index)).collect(),
        Focus::Label(targets, _) => targets.iter().filter_map(message).collect(),
        _ => Vec::new(),
    }
}

fn problem_of_mark(mark: &Mark, label: Option<&Label>, run: &Experiment) -> Option<String> {
    let world = run.world();
    match mark {
        Mark::Group(group) => {
            let Some(count) = group.count(world) else {
                return Some(tr!("this group is empty at this step"));
            };
            match (label?.sign?, count.is_majority()) {
                (true, false) => Some(tr!("this group is no majority at this step, so it is drawn with ✕")),
                (false, true) => Some(tr!("this group is a majority at this step, so it is drawn with ✓")),
                _ => None,
            }
        }
        &Mark::Comparison(Compared::Entry(index), both) => {
            let has_it = |actor: Actor| {
                actor.host(world).is_some_and(|host| host.log().term_at(LogIndex(index)).is_some())
            };
            (!both.into_iter().any(has_it)).then(|| tr!("neither log has an entry {index} at this step"))
        }
        Mark::Value(_, key) => {
            let is_used = run.chronicle().receipts().any(|receipt| receipt.operation.key() == *key)
                || world.hosts().iter().any(|host| host.key_value().get(*key).is_some());
            (!is_used).then(|| tr!("no client has used the key {key} up to this step"))
        }
        Mark::Deleted(actors) => {
            let has_deleted = |server| run.recent().deletions().any(|deletion| deletion.server == server);
            let innocent = Actor::servers(actors, world).iter().find(|server| !has_deleted(*server))?;
            Some(tr!("{innocent} has deleted no entry up to this step"))
        }
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// S1 is the leader of three servers, and has replicated entry 1 only to S2.
    const SCENE: &str =
        "servers 3\nelect S1\ncrash S3\nrequest C1 S1 set x 1\nuntil C1 answered\nsay Look.\n";

    fn warnings(comment: &str) -> Vec<String> {
        let warnings = focus_warnings(&format!("{SCENE}# focus {comment}"));
        assert!(warnings.iter().all(|warning| warning.line == 7), "{warnings:?}");
        warnings.into_iter().map(|warning| warning.message).collect()
    }

    #[test]
    fn a_comment_about_what_exists_gets_no_warning() {
        let comments = [
            "S3 entry 1, vote",
            "S2->S1 S1->C1 leader: Done",
            "group has entry 1: ✓ {count}",
            "group S3: ✕ {count}",
            "compare entry 1 S1 S3",
            "value S1 x",
            "ghost S3 log 1 2",
        ];
        for comment in comments {
            assert_eq!(warnings(comment), [""; 0], "{comment}");
        }
    }

    #[test]
    fn a_comment_about_what_does_not_exist_or_is_false_gets_one() {
        let cases = [
            ("S7 entry 9", "there is no S7 at this step"),
            ("S1 entry 9", "no log has an entry 9 at this step"),
            ("S2->S3: Vote", "there is no message from S2 to S3 at this step"),
            ("candidate: Asks", "there is no candidate at this step"),
            ("C4: Waits", "there is no C4 at this step"),
            ("group has entry 2", "this group is empty at this step"),
            ("group voters S1 old", "this group is empty at this step"),
            ("group S1: ✓ {count}", "this group is no majority at this step, so it is drawn with ✕"),
            ("group running: ✕ {count}", "this group is a majority at this step, so it is drawn with ✓"),
            ("compare entry 2 S1 S2", "neither log has an entry 2 at this step"),
            ("value S1 y", "no client has used the key y up to this step"),
            ("ghost S2 before", "S2 has deleted no entry up to this step"),
        ];
        for (comment, warning) in cases {
            assert_eq!(warnings(comment), [warning], "{comment}");
        }
    }

    #[test]
    fn a_step_may_announce_the_entry_and_the_message_that_come_before_the_next_step() {
        let announced = "servers 3\nelect S1\nsay Soon.\n# focus entry 1\n# focus C1->S1: Asks\n";
        let request = "request C1 S1 set x 1\nuntil S1 log 1\nsay Now.";
        assert_eq!(focus_warnings(&format!("{announced}{request}")), []);
        assert_eq!(focus_warnings(&format!("{announced}wait 1ms\nsay Later.\n{request}")).len(), 2);
    }

    #[test]
    fn the_steps_after_a_wrong_answer_are_checked_too() {
        let question = "ask Who?\nchoice a leader: Yes\nchoice no leader: No\nif B\n  crash S1\n  say Gone.\n  # focus leader: Here\nend\ndecide";
        let warnings = focus_warnings(&format!("servers 3\nelect S1\n{question}"));
        assert!(matches!(warnings[..], [Failure { line: 9, .. }]), "{warnings:?}");
    }
}
