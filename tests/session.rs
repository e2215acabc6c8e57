//! Saved sessions restore the same moment and the same branches, and damaged ones are rejected.

use std::fs;

use experiment::{Destination, Experiment, MarkKind, Opening, Session, SessionError};
use raft::{Dice, Duration, ServerId, Time};
use scenario::{Instruction, Scenario, Statement};
use sim::{Action, Branch, BranchId, ClusterAction, Moment, ServerAction, Setup};

/// The manual actions from which the tests choose at random.
const ACTIONS: &str = "\
crash S1
crash leader
restart S1
restart S2
pause leader
resume S1
timeout S3
campaign S2
cut S1 <-> S2
cut leader -> all
heal all <-> all
partition minority | majority
loss all <-> all 20%
latency S1 -> S2 5ms..40ms
drop all S1->S2
hold S2->S1
delay S1->S2 7ms
duplicate leader->S2
request C1 leader set x 1
request C2 add y 2
transfer S2
remove S3
add S4
timers spread
timers together
option pre-vote on
flaw vote-twice
intercept drop S1->S2 AppendEntries
intercept off
disk S1 2ms..9ms
compact leader
";

fn sample_actions() -> Vec<Instruction> {
    let scenario = Scenario::parse(&format!("start\n{ACTIONS}")).expect("valid statements");
    let deed = |statement| match statement {
        Statement::Do(instruction) => instruction,
        other => panic!("{other} does nothing"),
    };
    scenario.lines.into_iter().map(|line| deed(line.statement)).collect()
}

/// Plays at random: runs, acts, goes back, and acts again.
fn play(experiment: &mut Experiment, dice: &mut Dice, turns: u64) {
    let deeds = sample_actions();
    for _ in 0..turns {
        match dice.below(8) {
            0 => {
                let events = dice.below(1 + experiment.end().events);
                experiment.seek(Moment { events, at: Time::ZERO });
            }
            1 => _ = experiment.go(Destination::End).expect("there is an end"),
            2..5 => {
                let deed = &deeds[dice.below(deeds.len() as u64) as usize];
                for action in deed.actions(experiment.world()).unwrap_or_default() {
                    // Invalid actions have no effect.
                    let _ = experiment.act(action);
                }
            }
            5 => (0..dice.below(5)).for_each(|_| _ = experiment.step()),
            6 => {
                let here = experiment.world().now();
                experiment.rest_until(here + Duration::from_micros(dice.below(3_000)));
            }
            _ => {
                let until = experiment.world().now() + Duration::from_micros(dice.below(200_000));
                experiment.run_until(until, 2_000);
            }
        }
    }
}

/// The observable state of a session: the branches with their actions, and which of those are part of the
/// scenario.
fn sight(experiment: &Experiment) -> Vec<String> {
    let all = experiment.history().branches();
    let index_of = |id: BranchId| all.iter().position(|branch| branch.id() == id);
    let branch = |branch: &Branch| {
        let own = experiment
            .timeline_of(branch.id())
            .map(|timeline| timeline.marks().filter(|mark| matches!(mark.kind, MarkKind::Action)).count());
        let (name, parent, end) = (branch.name(), branch.parent().and_then(index_of), branch.end());
        format!("{name}: of {parent:?}, {:?} to {end:?}, {own:?}: {:?}", branch.fork(), branch.actions())
    };
    let here = format!(
        "{:?} {:?} {:016x} {:?}",
        index_of(experiment.branch().id()),
        experiment.moment(),
        experiment.world().digest(),
        experiment.judges().violations(),
    );
    all.iter().map(branch).chain([here]).collect()
}

fn open(text: &str, step: u64) -> Result<Experiment, SessionError> {
    arrive(text, step).map(Opening::finish)
}

fn arrive(text: &str, step: u64) -> Result<Opening, SessionError> {
    let mut opening = Opening::new(Session::parse(text)?)?;
    while !opening.go_on(step)? {
        assert!(opening.percent() <= 100);
    }
    Ok(opening)
}

fn text(experiment: &Experiment) -> String {
    let view = vec!["tab why".to_owned(), "select S2".to_owned()];
    Session::of(experiment, view).expect("all of it is known").to_string()
}

fn library() -> Vec<Scenario> {
    let mut paths: Vec<_> = fs::read_dir("../scenarios")
        .expect("there are some")
        .map(|file| file.expect("it is there").path())
        .collect();
    paths.retain(|path| path.extension().is_some_and(|ending| ending == "raft"));
    paths.sort();
    let read = |path| Scenario::parse(&fs::read_to_string(path).expect("a file")).expect("a scenario");
    paths.into_iter().map(read).collect()
}

/// Sessions of all kinds: with a scenario or without, with many branches or one.
fn sessions(count: u64) -> impl Iterator<Item = (u64, Experiment)> {
    let library = library();
    (0..count).map(move |seed| {
        let mut dice = Dice::new(seed);
        let mut experiment = if seed % 3 == 0 {
            let load_interval = Some(Duration::from_millis(50));
            Experiment::bare(Setup { seed, servers: 3, load_interval, ..Setup::default() })
        } else {
            Experiment::new(library[seed as usize % library.len()].clone())
        }
        .expect("it can work");
        play(&mut experiment, &mut dice, 10 + 10 * (seed % 5));
        (seed, experiment)
    })
}

#[test]
fn opening_a_session_restores_the_moment_and_the_branches() {
    let (mut branches, mut deeds) = (0, 0);
    for (seed, experiment) in sessions(150) {
        let text = text(&experiment);
        let again = open(&text, 1 + seed * 7).unwrap_or_else(|error| panic!("seed {seed}: {error}\n{text}"));
        assert_eq!(sight(&again), sight(&experiment), "seed {seed}\n{text}");
        assert_eq!(self::text(&again), text, "the text is the same");
        branches += again.history().branches().len();
        deeds += again.history().branches().iter().map(|branch| branch.actions().len()).sum::<usize>();
    }
    assert!(300 < branches && 1_000 < deeds, "{branches} branches, {deeds} deeds");
}

#[test]
fn a_session_keeps_its_branches_if_a_line_ran_out_of_time_while_nothing_happened() {
    let scenario = Scenario::parse("servers 1\ncrash S1\nuntil S1 leads within 200ms").expect("a scenario");
    let mut experiment = Experiment::new(scenario).expect("it can work");
    experiment.run_until(Time::from_micros(260_000), 1_000);
    experiment.seek(Moment { events: 0, at: Time::ZERO });
    experiment.act(Action::Cluster(ClusterAction::SpreadTimers)).expect("it is possible");
    let again = open(&text(&experiment), 10).expect("it can be opened");
    assert_eq!(sight(&again), sight(&experiment));
}

#[test]
fn a_restored_session_continues_like_the_original() {
    for (seed, mut experiment) in sessions(30) {
        let mut again = open(&text(&experiment), 10_000).expect("it can be opened");
        for experiment in [&mut experiment, &mut again] {
            play(experiment, &mut Dice::new(seed), 20);
        }
        assert_eq!(sight(&again), sight(&experiment), "seed {seed}");
    }
}

#[test]
fn a_damaged_session_is_rejected() {
    let mut dice = Dice::new(7);
    for (seed, experiment) in sessions(12) {
        let text = text(&experiment);
        for _ in 0..400 {
            let damaged = damage(&text, &mut dice);
            // Spaces at the end of a line have no effect.
            if damaged.lines().map(str::trim_end).eq(text.lines()) {
                continue;
            }
            let error = Session::parse(&damaged).expect_err("a damaged session is rejected");
            assert!(
                matches!(
                    error,
                    SessionError::Damaged | SessionError::NotASession | SessionError::OtherFormat(_)
                ),
                "seed {seed}: {error}\n{damaged}"
            );
            assert!(error.to_string().len() < 300);
        }
    }
}

#[test]
fn a_session_opens_after_an_editor_has_changed_the_ends_of_its_lines() {
    for (seed, experiment) in sessions(12) {
        let text = text(&experiment);
        let known = Session::parse(&text);
        for (how, changed) in [
            ("no end of the last line", text.trim_end().to_owned()),
            ("empty lines at the end", format!("{text}\n\n")),
            ("spaces", text.replace('\n', "  \n")),
            ("Windows", format!("\u{feff}{}", text.replace('\n', "\r\n"))),
        ] {
            assert_eq!(Session::parse(&changed), known, "seed {seed}, {how}");
        }
    }
}

/// Damages a text: changes, adds or removes a byte, or removes, doubles or moves a part.
fn damage(text: &str, dice: &mut Dice) -> String {
    let mut bytes = text.as_bytes().to_vec();
    let mut random_index = || dice.below(bytes.len() as u64) as usize;
    let (one, other) = (random_index(), random_index());
    let (from, to) = (one.min(other), one.max(other));
    let byte = b' ' + dice.below(95) as u8;
    match dice.below(7) {
        0 => bytes[one] = byte,
        1 => bytes.insert(one, byte),
        2 => _ = bytes.remove(one),
        3 => bytes.truncate(one),
        4 => _ = bytes.drain(from..to),
        5 => bytes.rotate_left(one),
        _ => {
            let part = bytes[from..to].to_vec();
            bytes.splice(other..other, part);
        }
    }
    String::from_utf8_lossy(&bytes).into_owned()
}

/// Gives a text a correct checksum, like a different version or an attacker would.
fn signed(text: &str) -> String {
    let (_, body) = text.split_once("sum ").and_then(|(_, rest)| rest.split_once('\n')).expect("a sum");
    let sum = crc::Crc::<u32>::new(&crc::CRC_32_ISO_HDLC).checksum(body.as_bytes());
    format!("raft-session 1\nsum {sum:08x}\n{body}")
}

/// A session as if from a Raft with different behavior: with a different seed, all messages and timers
/// come at different times.
fn of_another_raft(text: &str) -> String {
    let index = text.find("\nseed ").map_or(text.find("[scenario]\n").expect("a scenario") + 10, |seed| seed);
    let (before, after) = text.split_at(index + 1);
    let rest = if after.starts_with("seed ") { after.split_once('\n').expect("a line").1 } else { after };
    signed(&format!("{before}seed 987654\n{rest}"))
}

/// The time of the moment in a text.
fn shown_at(text: &str) -> &str {
    text.lines().nth(3).and_then(|line| line.split_whitespace().nth(1)).expect("a moment")
}

#[test]
fn a_session_from_an_older_raft_replays_actions_at_their_times() {
    let (mut done, mut skipped) = (0, 0);
    for (seed, experiment) in sessions(150) {
        let text = of_another_raft(&text(&experiment));
        let opening =
            arrive(&text, 1 + seed * 7).unwrap_or_else(|error| panic!("seed {seed}: {error}\n{text}"));
        let has_changed = opening.has_changed();
        let times = |experiment: &Experiment| {
            let actions = experiment.history().branches().iter().flat_map(Branch::actions);
            actions.filter(|timed| !timed.was_wanted).map(|timed| timed.moment.at).collect::<Vec<_>>()
        };
        let (left_out, now) = (opening.skipped().len(), opening.finish());
        let is_same = now.world().digest() == experiment.world().digest() && left_out == 0;
        assert_eq!(has_changed, !is_same, "seed {seed}\n{text}");
        assert_eq!(shown_at(&self::text(&now)), shown_at(&text), "seed {seed}\n{text}");
        let (then, now) = (times(&experiment), times(&now));
        assert!(now.iter().all(|at| then.contains(at)), "seed {seed}: {now:?} {then:?}");
        done += now.len();
        skipped += left_out;
    }
    assert!(500 < done && 10 < skipped, "{done} done, {skipped} skipped");
}

#[test]
fn sessions_with_an_old_digest_still_open() {
    let mut told = 0;
    for (seed, experiment) in sessions(12) {
        let digest = format!("digest {:016x} observed", experiment.world().digest());
        let old = signed(&text(&experiment).replacen(&digest, "digest 0123456789abcdef", 1));
        let opening = arrive(&old, 10_000).expect("old sessions must open");
        assert!(!opening.has_changed(), "seed {seed}: the events have not changed");
        assert_eq!(sight(&opening.finish()), sight(&experiment));
        let session = Session::parse(&old).expect("it can be read");
        assert_eq!(session.to_string(), old, "the text is the same");
        let opening = arrive(&of_another_raft(&old), 10_000).expect("old sessions must open");
        told += u32::from(opening.has_changed());
    }
    assert!(8 <= told, "only {told} of 12 are recognized as changed by their numbers of events");
}

/// Stored by a version in which a line could take effect in part: there is no S4, but S2 and S3 crashed.
const IN_PARTS: &str = "\
raft-session 1
sum 0e624bf2
[shown 1] digest 936ab388fafd4c6c observed
at       1.2s event 91
[view]
[scenario]
servers  3
seed     5
elect    S1
crash    S2 S3 S4
say      Never
[branch 1] the first run
at       700ms event 51
restart  S2
at       1.2s event 91
";

#[test]
fn a_session_in_which_a_line_took_effect_in_part_opens_as_it_was() {
    let opening = arrive(IN_PARTS, 10).expect("old sessions must open");
    assert!(!opening.has_changed() && opening.skipped().is_empty());
    let again = Session::of(&opening.finish(), Vec::new()).expect("all of it is known");
    assert_eq!(again.to_string(), IN_PARTS);
}

#[test]
fn an_action_after_too_many_events_is_replayed_at_its_time() {
    let mut experiment = Experiment::bare(Setup::default()).expect("it works");
    experiment.run_until(Time::from_micros(400_000), 10_000);
    let events = experiment.moment().events;
    experiment.act(Action::Server(ServerId::new(1), ServerAction::Crash)).expect("S1 is running");
    let strange = signed(&text(&experiment).replace(&format!("event {events}\n"), "event 99999999998\n"));
    let mut opening = Opening::new(Session::parse(&strange).expect("it is valid")).expect("it is short");
    assert!(opening.go_on(100_000).expect("it can be replayed"), "it is done soon");
    assert_eq!(opening.finish().history().branches()[0].actions().len(), 1);
}

#[test]
#[ignore = "slow"]
fn any_session_opens_or_gives_an_error() {
    let mut dice = Dice::new(9);
    let (mut opened, mut errors) = ([0; 2], [0; 3]);
    for (seed, experiment) in sessions(12) {
        let text = text(&experiment);
        for _ in 0..100 {
            let strange = signed(&edit(&text, &mut dice));
            match arrive(&strange, 100_000) {
                Ok(again) => opened[usize::from(again.has_changed())] += 1,
                Err(SessionError::Unknown(_) | SessionError::UnknownLine(_)) => errors[0] += 1,
                Err(SessionError::LeadsElsewhere) => errors[1] += 1,
                Err(SessionError::TakesTooLong(_)) => errors[2] += 1,
                Err(error) => panic!("seed {seed}: {error}\n{strange}"),
            }
        }
    }
    assert!(opened.iter().chain(&errors).all(|count| 0 < *count), "{opened:?} opened, {errors:?}");
}

/// Changes a digit, or removes or doubles a line.
fn edit(text: &str, dice: &mut Dice) -> String {
    let mut lines: Vec<String> = text.lines().map(str::to_owned).collect();
    let index = 2 + dice.below(lines.len() as u64 - 2) as usize;
    match dice.below(4) {
        0 => _ = lines.remove(index),
        1 => lines.insert(index, lines[index].clone()),
        _ => {
            let digits: Vec<usize> =
                lines[index].match_indices(|c: char| c.is_ascii_digit()).map(|(i, _)| i).collect();
            if let Some(&at) = digits.get(dice.below(1 + digits.len() as u64) as usize) {
                let digits = ["0", "1", "7", "9999999999"][dice.below(4) as usize];
                lines[index].replace_range(at..=at, digits);
            }
        }
    }
    lines.join("\n") + "\n"
}

/// The scenario of a trace (tests/trace).
fn traced(log: &str) -> Scenario {
    let text: String = log.lines().map(|line| format!("trace {line}\n")).collect();
    Scenario::parse(&text).expect("a trace is a scenario")
}

#[test]
fn a_session_contains_the_trace_and_the_branch_on_which_raft_has_taken_over() {
    let log = fs::read_to_string("trace/correct-1.jsonl").expect("the file is there");
    let mut experiment = Experiment::new(traced(&log)).expect("it can work");
    experiment.go(Destination::End).expect("there is an end");
    while experiment.step() {}
    for events in [150, 100, 50] {
        experiment.seek(Moment { events, at: Time::ZERO });
        experiment.act(Action::Cluster(ClusterAction::FollowRaft)).expect("a trace is replayed");
        experiment.run_until(experiment.world().now() + Duration::from_millis(2_000), 10_000);
        experiment.act(Action::Server(ServerId::new(1), ServerAction::Crash)).expect("S1 is running");
        experiment.run_until(experiment.world().now() + Duration::from_millis(100), 10_000);

        let text = text(&experiment);
        let again = open(&text, 1_000).unwrap_or_else(|error| panic!("{error}"));
        assert_eq!(sight(&again), sight(&experiment));
        assert_eq!(again.timeline(), experiment.timeline());
        assert_eq!(self::text(&again), text, "the text is the same");
    }
    assert_eq!(experiment.history().branches().len(), 4);
}

#[test]
fn a_session_has_no_room_for_a_very_long_log() {
    let line = "{\"server\":1,\"state\":\"leader\",\"currentTerm\":1}\n";
    let check = |lines: usize, expected: Option<&str>| {
        let experiment = Experiment::new(traced(&line.repeat(lines))).expect("it can work");
        let session = Session::of(&experiment, Vec::new());
        assert_eq!(session.as_ref().err().map(ToString::to_string).as_deref(), expected);
        let text = session.map_or(String::new(), |session| session.to_string());
        assert!(text.len() <= Session::MAX_BYTES);
    };
    check(11_000, None);
    check(13_000, Some("this log is too long for a link or a session: keep the log itself"));
}

#[test]
fn session_errors_are_explained() {
    let (_, experiment) = sessions(1).next().expect("one");
    let text = text(&experiment);
    let check = |text: &str, expected: &str| {
        let error = Session::parse(text).expect_err(text).to_string();
        assert!(error.contains(expected), "{error}");
    };
    check("", "the first line must be “raft-session 1”");
    check("title x\n", "the first line must be");
    check(&text.replacen("session 1", "session 2", 1), "its format is 2, but this page reads format 1");
    check(&text[..text.len() / 2], "it is damaged");
    check(&"x".repeat(Session::MAX_BYTES + 1), "at most 1048576 bytes");
    check(&signed(&text.replacen("[view]", "[sight]", 1)), "unknown here: line 5");
    check(&signed(&text.replacen("servers  3", "servers  three", 1)), "line 9, column 10");
    assert_eq!(
        Session::parse(&text.replace('\n', "\r\n")),
        Session::parse(&text),
        "line endings do not matter"
    );
}
