//! Builds the setup for replaying the log of another Raft implementation.

use sim::{EventKind, Setup, Trace, World};
use trace::Run;

use crate::Statement;
use crate::narrate::link_mistakes;

/// The setup of a world that replays one run from an imported log. The replay includes the faults that the log reports, such as
/// crashes.
#[must_use]
pub fn replayed(run: &Run) -> Setup {
    link_mistakes();
    let setup = run.setup();
    let (Some(trace), Ok(world)) = (&setup.trace, World::new(Setup { trace: None, ..setup.clone() })) else {
        return setup;
    };
    if run.faults.is_empty() {
        return setup;
    }
    let mut around = trace.surroundings().to_vec();
    for (at, text) in &run.faults {
        let Ok(Some(Statement::Do(instruction))) = Statement::parse(text) else { continue };
        for action in instruction.actions(&world).unwrap_or_default() {
            let index = around.partition_point(|(other, _)| other <= at);
            around.insert(index, (*at, EventKind::Acted(action)));
        }
    }
    Setup { trace: Some(Trace::with_surroundings(trace.clone(), around)), ..setup }
}

#[cfg(test)]
mod tests {
    use sim::Status;

    use super::*;

    /// S1 and S2 start, and S1 becomes the leader and gets an entry. Then S1 crashes. It restarts with that entry on its disk,
    /// although none of its earlier trace lines shows the entry.
    const LOG: &str = r#"{"run":"a","servers":2}
{"server":1,"time":0,"number":1,"event":"start","state":"follower","currentTerm":0,"votedFor":null,"log":[],"commitIndex":0}
{"server":2,"time":0,"number":2,"event":"start","state":"follower","currentTerm":0,"votedFor":null,"log":[],"commitIndex":0}
{"server":1,"time":10,"number":3,"state":"candidate","currentTerm":1,"votedFor":1,"log":[],"commitIndex":0}
{"server":2,"time":20,"number":4,"event":"RequestVote","args":{"term":1,"candidateId":1,"lastLogIndex":0,"lastLogTerm":0},"reply":{"term":1,"voteGranted":true},"state":"follower","currentTerm":1,"votedFor":1,"log":[],"commitIndex":0}
{"server":1,"time":30,"number":5,"event":"RequestVote","from":2,"args":{"term":1,"candidateId":1,"lastLogIndex":0,"lastLogTerm":0},"reply":{"term":1,"voteGranted":true},"state":"leader","currentTerm":1,"votedFor":1,"log":[],"commitIndex":0}
{"time":35,"client":3,"number":1,"done":"set x 5"}
{"time":40,"done":"crash S1 synced"}
{"time":60,"done":"restart S1"}
{"server":1,"time":60,"number":6,"event":"start","state":"follower","currentTerm":1,"votedFor":1,"log":[1],"commitIndex":0}
{"server":2,"time":70,"number":7,"state":"candidate","currentTerm":2,"votedFor":2,"log":[],"commitIndex":0}
{"server":1,"time":80,"number":8,"event":"RequestVote","args":{"term":2,"candidateId":2,"lastLogIndex":0,"lastLogTerm":0},"reply":{"term":2,"voteGranted":false},"state":"follower","currentTerm":2,"votedFor":null,"log":[1],"commitIndex":0}
"#;

    #[test]
    fn a_scenario_remembers_that_its_log_had_a_damaged_line() {
        let reopen = |log: &str| {
            let run = trace::read(log.as_bytes()).expect("it has events").runs.remove(0);
            let text = crate::Scenario { title: None, setup: replayed(&run), lines: Vec::new() }.to_string();
            let scenario = crate::Scenario::parse(&text).expect("it was printed");
            assert_eq!(scenario.to_string(), text);
            scenario.setup.trace.expect("it has a trace")
        };
        assert!(!reopen(LOG).is_partly_checked());
        assert!(reopen(&format!("{LOG}{{\"server\":1,\"ti")).is_partly_checked());
    }

    #[test]
    fn faults_in_a_log_are_shown_and_accuse_nobody() {
        let run = trace::read(LOG.as_bytes()).expect("it has events").runs.remove(0);
        assert_eq!(trace::reread(&run.trace).map(|again| again.faults).as_ref(), Some(&run.faults));
        let mut world = World::new(replayed(&run)).expect("two servers are fine");
        let (mut out, mut was_down) = (Vec::new(), false);
        while world.step(&mut out) {
            was_down |= world.hosts()[0].status() == Status::Crashed;
        }
        let count = |is: fn(&EventKind) -> bool| out.iter().filter(|event| is(&event.kind)).count();
        assert!(was_down && world.is_replaying());
        assert_eq!(count(|kind| matches!(kind, EventKind::Acted(_))), 2);
        assert_eq!(count(|kind| matches!(kind, EventKind::Called { .. })), 1);
        assert_eq!(count(|kind| matches!(kind, EventKind::Mistook { .. })), 0);
    }
}
