//! Raft takes over from the servers of a trace (tests/trace), at any moment.

use std::fs;
use std::path::PathBuf;

use check::Judges;
use raft::{Config, Dice, Duration, Time};
use sim::{Action, Answer, ClusterAction, EventKind, Operation, Setup, World};

/// How many moments of each trace are tried.
const MOMENTS: u64 = 30;

/// The text of each trace, with its name.
fn logs() -> Vec<(String, String)> {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/trace");
    let files = fs::read_dir(folder).expect("the folder is there").map(|file| file.expect("a file").path());
    let is_trace = |file: &PathBuf| file.extension().is_some_and(|extension| extension == "jsonl");
    let read = |file: PathBuf| {
        let name = file.file_stem().expect("a name").to_string_lossy().into_owned();
        (name, fs::read_to_string(&file).expect("a trace is text"))
    };
    files.filter(is_trace).map(read).collect()
}

fn traces() -> impl Iterator<Item = (String, Setup)> {
    let setup = |text: &str| trace::read(text.as_bytes()).expect("it has events").runs[0].setup();
    logs().into_iter().map(move |(name, text)| (name, setup(&text)))
}

/// A world that replays a trace, and its judges.
struct Run {
    world: World,
    judges: Judges,
    answers: usize,
    mistakes: usize,
}

impl Run {
    fn new(setup: Setup) -> Run {
        let world = World::new(setup).expect("the cluster has a valid size");
        Run { judges: Judges::new(&world), world, answers: 0, mistakes: 0 }
    }

    fn step(&mut self) -> bool {
        let mut out = Vec::new();
        let went_on = self.world.step(&mut out);
        self.judges.observe(&self.world, &out);
        let is_answer =
            |kind: &EventKind| matches!(kind, EventKind::Returned { answer: Answer::Done { .. }, .. });
        self.answers += out.iter().filter(|event| is_answer(&event.kind)).count();
        self.mistakes += out.iter().filter(|event| matches!(event.kind, EventKind::Mistook { .. })).count();
        went_on
    }

    fn act(&mut self, action: ClusterAction) {
        let mut out = Vec::new();
        self.world.act(Action::Cluster(action), &mut out).expect("it is possible");
        self.judges.observe(&self.world, &out);
    }

    /// Lets Raft take over, and a client ask for something ten seconds later.
    fn take_over(&mut self) {
        self.act(ClusterAction::FollowRaft);
        self.run_for(Duration::from_millis(10_000));
        let operation = Operation::parse("set x 1").expect("an operation");
        self.act(ClusterAction::Request { client: World::VISITOR, via: None, operation });
        self.run_for(Duration::from_millis(10_000));
    }

    fn run_for(&mut self, length: Duration) {
        let end = self.world.now() + length;
        while self.world.next_event_at().is_some_and(|at| at <= end) {
            self.step();
        }
        self.world.rest_until(end);
    }
}

/// Takes over at several moments of each trace, and checks the result.
fn take_over_each(is_chosen: impl Fn(&str) -> bool, check: impl Fn(&Run, String)) {
    for (name, setup) in traces().filter(|(name, _)| is_chosen(name)) {
        let mut whole = Run::new(setup.clone());
        while whole.step() {}
        let end = whole.world.events();
        for moment in 0..=MOMENTS {
            let mut run = Run::new(setup.clone());
            while run.world.events() < end * moment / MOMENTS {
                run.step();
            }
            let events = run.world.events();
            run.take_over();
            check(&run, format!("{name} after {events} events"));
        }
    }
}

#[test]
fn the_cluster_of_a_correct_trace_goes_on_with_raft() {
    take_over_each(
        |name| name.starts_with("correct"),
        |run, moment| {
            assert!(run.world.leader().is_some(), "{moment}: no leader");
            assert_eq!(run.answers, 1, "{moment}: no answer");
            assert_eq!(run.judges.violations(), [], "{moment}");
        },
    );
}

/// Its logs may contradict each other, so the properties can be broken.
#[test]
#[ignore = "slow"]
fn raft_can_take_over_after_a_mistake() {
    take_over_each(
        |name| !name.starts_with("correct"),
        |run, moment| assert!(run.world.now() >= Time::from_micros(20_000_000), "{moment}"),
    );
}

/// The options of the setup are for our Raft. A trace with only the paper's rules has no mistakes because of them.
#[test]
fn options_apply_once_raft_takes_over() {
    for (name, setup) in traces().filter(|(name, _)| name.starts_with("correct")) {
        let mut setup = Setup { config: Config::complete(), compact_after: Some(2), ..setup };
        setup.load_interval = Some(Duration::from_millis(50));
        let mut run = Run::new(setup);
        while run.step() {}
        assert_eq!((run.mistakes, run.answers), (0, 0), "{name}");
        run.take_over();
        assert!(100 < run.answers, "{name}: {}", run.answers);
        assert!(run.world.hosts().iter().all(|host| host.snapshot().is_some()), "{name}");
        assert_eq!(run.judges.violations(), [], "{name}");
    }
}

/// Links are untrusted input.
#[test]
#[ignore = "slow"]
fn a_nonsensical_trace_can_be_replayed_as_well() {
    let logs = logs();
    for seed in 0..400 {
        let mut dice = Dice::new(seed);
        let (name, text) = &logs[seed as usize % logs.len()];
        let mut lines: Vec<String> = text.lines().map(str::to_owned).collect();
        for _ in 0..1 + dice.below(20) {
            let (one, other) =
                (dice.below(lines.len() as u64) as usize, dice.below(lines.len() as u64) as usize);
            match dice.below(4) {
                0 => lines.swap(one, other),
                1 => lines[one] = lines[other].clone(),
                _ => lines[one] = with_another_number(&lines[one], &mut dice),
            }
        }
        let file = trace::read(lines.join("\n").as_bytes());
        for run in file.map_or(Vec::new(), |file| file.runs) {
            let mut run = Run::new(run.setup());
            let events = dice.below(300);
            while run.world.events() < events && run.step() {}
            if name.starts_with("correct") {
                while run.step() {}
            }
            run.take_over();
        }
    }
}

/// Replaces one of the numbers in a line.
fn with_another_number(line: &str, dice: &mut Dice) -> String {
    let digits: Vec<usize> =
        line.match_indices(|letter: char| letter.is_ascii_digit()).map(|(at, _)| at).collect();
    let at = digits[dice.below(digits.len() as u64) as usize];
    let number = ["0", "1", "2", "3", "7", "250000", "1152921504606846975", "18446744073709551615"];
    format!("{}{}{}", &line[..at], number[dice.below(8) as usize], &line[at + 1..])
}
