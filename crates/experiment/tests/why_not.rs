//! Tests two kinds of explanation in typical situations: answers to "why not?" questions, and predictions of what a message would do.
//!
//! The cases are in `why_not.txt`. Each case has the lines of a scenario, followed by questions and their expected answers. A
//! question starts with `?`. `? S2 -> S1` asks what the first message from S2 to S1 would do if it arrived now.
//!
//! `RENEW=1 cargo test -p raft-experiment --test native why_not` regenerates the expected answers. Review the diff afterwards.

use experiment::Experiment;
use raft::{ClientId, LogIndex, ServerId, Time};
use scenario::{Question, Scenario, Sentence, foresee, why_not};
use sim::{Endpoint, World};

/// Runs the lines of a scenario.
fn after(lines: &str) -> Experiment {
    let scenario = Scenario::parse(lines).unwrap_or_else(|errors| panic!("{errors}\n{lines}"));
    let mut experiment = Experiment::new(scenario).expect("a setup that was parsed can work");
    experiment.run(Time::from_micros(u64::MAX), u64::MAX, |at| at.director().has_ended());
    assert_eq!(experiment.director().failure(), None, "{lines}");
    experiment
}

/// Every question that `why_not.txt` may ask.
fn questions() -> impl Iterator<Item = Question> {
    let about = |server: ServerId| {
        let commits = (0..=4).map(move |index| Question::Commits(server, LogIndex(index)));
        [Question::Leads(server), Question::Stands(server)].into_iter().chain(commits)
    };
    let client = Question::Answers(ClientId(1));
    (1..=8).map(ServerId::new).flat_map(about).chain([client])
}

fn answer(world: &World, question: &str) -> Vec<Sentence> {
    if let Some((from, to)) = question.split_once(" -> ") {
        let end = |name: &str| {
            let number = name[1..].parse().expect("the number of a server or of a client");
            match &name[..1] {
                "S" => Endpoint::Server(ServerId::new(number)),
                _ => Endpoint::Client(ClientId(number.into())),
            }
        };
        let ends = (end(from), end(to));
        let mut flights = world.flights();
        let found = flights.find(|(_, flight)| (flight.packet.from(), flight.packet.to()) == ends);
        let (id, _) = found.unwrap_or_else(|| panic!("no message is on its way: {question}"));
        return foresee(world, id).into_iter().collect();
    }
    let asked = questions().find(|known| known.to_string() == question);
    why_not(world, asked.unwrap_or_else(|| panic!("unknown question: {question}")))
}

fn described(sentence: &Sentence) -> String {
    let source = sentence.source.map_or(String::new(), |source| format!(" ({})", source.section));
    format!("{}{source}. {}", sentence.headline, sentence.detail).trim_end().to_owned()
}

#[test]
fn every_question_gets_the_expected_answer() {
    let mut found = String::new();
    for situation in include_str!("why_not.txt").split("\n\n") {
        let mut lines = situation.lines().peekable();
        let mut scenario = Vec::new();
        while let Some(line) = lines.next_if(|line| !line.starts_with("? ")) {
            scenario.push(line);
        }
        let experiment = after(&scenario.join("\n"));
        found += &(scenario.join("\n") + "\n");
        for question in lines.filter_map(|line| line.strip_prefix("? ")) {
            found += &format!("? {question}\n");
            for sentence in answer(experiment.world(), question) {
                found += &(described(&sentence) + "\n");
            }
        }
        found += "\n";
    }
    if std::env::var_os("RENEW").is_some() {
        let file = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/why_not.txt");
        std::fs::write(file, found.trim_end().to_owned() + "\n").expect("the file can be written");
        return;
    }
    let expected = include_str!("why_not.txt");
    for (expected, found) in expected.split("\n\n").zip(found.split("\n\n")) {
        assert_eq!(expected.trim_end(), found.trim_end(), "all as found:\n\n{}", found);
    }
}

#[test]
fn a_failed_line_remembers_that_an_entry_is_committed() {
    let lines = "servers 3\nelect S1\nrequest S1 set x 1\nuntil S1 commit 1\ncrash S1\nexpect S2 commit 1";
    let scenario = Scenario::parse(lines).expect("it is one");
    let mut experiment = Experiment::new(scenario).expect("a setup that was parsed can work");
    experiment.run(Time::from_micros(u64::MAX), u64::MAX, |at| at.director().has_ended());
    let why = experiment.director().why(experiment.world(), experiment.judges());
    let (question, described) = why.expect("the last line failed");
    assert_eq!(question, Question::Commits(ServerId::new(2), LogIndex(1)));
    assert_eq!(described[0].headline, "Entry 1 is committed, but every server that knew it has crashed");
}

#[test]
fn a_repair_of_a_follower_that_has_lost_entries_is_promised_only_if_it_comes() {
    let mut said = [0, 0];
    for (option, loss) in ["complete", "no-op on"].into_iter().flat_map(|option| {
        ["crash S3\nrequest C2 S1 set z 1\nwait 90ms", "crash S3 lossy", "crash S3\nwipe S3"]
            .map(|loss| (option, loss))
    }) {
        for (delay, more) in
            (0..60).step_by(4).flat_map(|delay| [(delay, ""), (delay, "request C1 S1 set y 1\nwait 90ms")])
        {
            let lines = format!(
                "servers 3\noption {option}\nelect S1\nrequest C1 S1 set x 1\nwait {}ms\n{loss}\nrestart S3\n{more}\n",
                delay + 20
            );
            let length = |run: &Experiment| run.world().hosts()[2].log().last_index();
            let (now, later) = (after(&lines), after(&format!("{lines}wait 1s")));
            let answer = why_not(now.world(), Question::Commits(ServerId::new(3), length(&now).next()));
            let says = |words| answer.iter().any(|sentence| sentence.detail.contains(words));
            if says("with the next heartbeat") {
                said[0] += 1;
                assert!(length(&now) < length(&later), "{lines}");
            }
            if says("won't resend them") {
                said[1] += 1;
                assert_eq!(length(&now), length(&later), "{lines}");
                assert!(
                    length(&now) < length(&after(&format!("{lines}crash S1\nrestart S1\nwait 3s"))),
                    "{lines}"
                );
            }
        }
    }
    assert!(0 < said[0] && 0 < said[1], "{said:?}");
}

/// Finds a phrase in `text` which wrongly implies that a server lacks the entry at `index`. The phrase is wrong if the leader
/// knows that the server has the entry.
fn false_claim(text: &str, leader: &sim::Host, index: LogIndex) -> Option<String> {
    let (state, knows) = leader.leading()?;
    let confirmed = knows.followers().filter(|(_, progress)| index <= progress.match_index);
    let holders: Vec<ServerId> = confirmed.map(|(follower, _)| follower).chain([leader.id()]).collect();
    let membership = state.membership();
    let is_voter = |server: ServerId| membership.voters.union(membership.outgoing).contains(server);
    let is_on_disk = |server: ServerId| server != leader.id() || index <= state.log().durable_index();
    let mut wrong = vec!["no server has it".to_owned()];
    for &holder in &holders {
        for other in (1..=6).map(ServerId::new).filter(|other| *other != holder) {
            wrong.push(format!("only {other} has it"));
            if is_voter(holder) {
                let place = if is_on_disk(holder) { "" } else { "." };
                wrong.push(format!("{other} is the only voter that has it{place}"));
            }
        }
    }
    wrong.into_iter().find(|words| text.contains(words))
}

#[test]
fn no_answer_says_that_a_server_lacks_an_entry_that_the_leader_knows_it_to_have() {
    let mut exclusive = 0;
    for seed in 0..60 {
        let mut dice = raft::Dice::new(seed);
        let servers = 2 + dice.below(3);
        let new = servers + 1;
        let changes = [
            "remove S1".to_owned(),
            "remove S2".to_owned(),
            format!("add S{new} learner"),
            format!("replace S2 S{new}"),
        ];
        let change = &changes[dice.below(4) as usize];
        let slow = 1 + dice.below(servers);
        let lines = format!(
            "servers {servers}\nseed {seed}\noption no-op on\nelect S1\nuntil S1 commit 1\ndisk S{slow} 60ms\n{change}\nrequest S1 set x 1\nwait 200ms"
        );
        let mut experiment = Experiment::new(Scenario::parse(&lines).expect(&lines)).expect("it can work");
        experiment.run(Time::from_micros(u64::MAX), u64::MAX, |at| {
            let world = at.world();
            if let Some(leader) = world.leader().and_then(|leader| world.host(leader)) {
                let index = leader.log().last_index();
                for sentence in why_not(world, Question::Commits(leader.id(), index)) {
                    assert_eq!(false_claim(&sentence.detail, leader, index), None, "{lines}");
                    exclusive += usize::from(sentence.detail.contains("the only voter"));
                }
            }
            at.director().has_ended()
        });
        assert_eq!(experiment.director().failure(), None, "{lines}");
    }
    assert!(exclusive > 100, "too few sentences for a meaningful test: {exclusive}");
}
