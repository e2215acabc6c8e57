//! Reads files in chunks.

use sim::{LogLine, Setup, Trace};

use crate::events::recognize;
use crate::events::recognize::{LineContent, Recognized};
use crate::input::file_outline::FileOutline;
use crate::input::lines::Lines;
use crate::output::problem;
use crate::runs::collect::Runs;
use crate::runs::kept_lines::{self, LineProblem};
use crate::runs::left_out::LEFT_OUT;
use crate::{File, Names, Problem, Run, Source, Unclear};

impl Run {
    /// Tells the trace how much of the run is checked, because a replay knows only the trace.
    pub(crate) fn note_coverage(&mut self, event_count: usize) {
        let is_partly_checked =
            !self.is_understood() || !self.unlogged().is_empty() || !self.trace.unchecked_votes().is_empty();
        self.trace = std::mem::take(&mut self.trace).with_coverage(event_count, is_partly_checked);
    }

    /// The setup of a world that replays it. A run called `seed 4`, as `raft-lab try` saves it, has that seed.
    #[must_use]
    pub fn setup(&self) -> Setup {
        let seed = self.name.as_ref().and_then(|name| name.strip_prefix("seed ")?.parse().ok());
        let plain = Setup::default();
        let (servers, trace) = (self.servers.len() as u8, Some(self.trace.clone()));
        Setup { servers, trace, seed: seed.unwrap_or(plain.seed), ..plain }
    }
}

/// Reads a file in chunks.
#[derive(Default)]
pub struct Reader {
    lines: Lines,
    runs: Runs,
}

/// Reads a whole file.
///
/// # Errors
///
/// See [`Reader::finish`].
pub fn read(bytes: &[u8]) -> Result<File, Problem> {
    let mut reader = Reader::new();
    reader.push(bytes);
    reader.finish()
}

/// Reads the lines of a trace again, for the names and remarks that a trace alone doesn't have. `None` if it has no
/// lines.
#[must_use]
pub fn reread(trace: &Trace) -> Option<Run> {
    let mut reader = Reader::new();
    for LogLine { number, text } in trace.lines()? {
        reader.push_line(*number, text).ok()?;
    }
    reader.finish().ok()?.runs.pop()
}

impl Reader {
    /// The maximum number of events in a file.
    pub const MAX_EVENTS: usize = problem::MAX_EVENTS;

    /// A reader at the beginning of a file.
    #[must_use]
    pub fn new() -> Reader {
        Reader::default()
    }

    /// A reader of a log whose fields have other names.
    #[must_use]
    pub fn with_names(names: Names) -> Reader {
        let mut reader = Reader::new();
        reader.runs.names = names;
        reader
    }

    /// Begins a file, which continues the run of the one before. Its lines are counted on, and [`File::place`] tells
    /// where they are.
    pub fn begin_file(&mut self, name: &str) {
        std::mem::take(&mut self.lines).finish(&mut |line, is_cut| self.runs.take(line, is_cut));
        self.runs.end_file();
        self.runs.sources.push(Source { name: name.to_owned(), lines_before: self.runs.lines });
    }

    /// Reads the next part of the file. It can end anywhere, even inside a character.
    pub fn push(&mut self, bytes: &[u8]) {
        if self.runs.problem.is_none() {
            self.lines.push(bytes, &mut |line, is_cut| self.runs.take(line, is_cut));
        }
    }

    /// Like [`Reader::push`]. Awaits `pause` after every few milliseconds of work, and tells it how many bytes were read since.
    pub async fn push_with_pauses(&mut self, bytes: &[u8], pause: impl AsyncFn(usize)) {
        for piece in bytes.chunks(50_000) {
            self.push(piece);
            pause(piece.len()).await;
        }
    }

    /// Makes room for so many reports. A list that grows by doubling leaves gaps, and wasm memory never shrinks.
    pub(crate) fn reserve(&mut self, reports: usize) {
        self.runs.current.reports.reserve_exact(reports);
    }

    /// Whether it has read any event.
    #[must_use]
    pub fn has_events(&self) -> bool {
        0 < self.runs.events
    }

    /// Reads a line with an event, such as one of [`Trace::lines`](sim::Trace::lines). All of them belong to one run,
    /// and their numbers have to increase.
    ///
    /// # Errors
    ///
    /// If it has no event.
    pub fn push_line(&mut self, number: u32, text: &str) -> Result<(), LineProblem> {
        let mut found = recognize::read(text);
        while let Some(Recognized { what: LineContent::NoServer, after, .. }) = found {
            found = recognize::read(after);
        }
        let Some(Recognized { what: LineContent::Event(_) | LineContent::External(_), .. }) = found else {
            return Err(kept_lines::no_event(text));
        };
        self.runs.current.is_one_run = true;
        self.runs.lines = number.saturating_sub(1);
        let unmarked = text.strip_suffix(LEFT_OUT);
        self.runs.take(unmarked.unwrap_or(text), false);
        if unmarked.is_some() {
            self.runs.note_unread(Unclear::LeftOut);
        }
        Ok(())
    }

    /// Sets the size of the cluster. Some servers may have no events.
    pub fn expect_servers(&mut self, count: u8) {
        self.runs.current.expect_servers(count);
    }

    /// Ends the input, and returns the parsed file.
    ///
    /// # Errors
    ///
    /// If it has no events, or a run is larger than the playground can show.
    pub fn finish(self) -> Result<File, Problem> {
        pauses::at_once(self.finish_with_pauses())
    }

    /// Like [`Reader::finish`], with [`pauses`] while it puts a long run in order.
    pub async fn finish_with_pauses(self) -> Result<File, Problem> {
        self.finish_with_outline().await.0
    }

    pub(crate) async fn finish_with_outline(self) -> (Result<File, Problem>, FileOutline) {
        let Reader { lines, mut runs } = self;
        lines.finish(&mut |line, is_cut| runs.take(line, is_cut));
        runs.end_file();
        let remarks = runs.end_runs(None).await;
        if let Some(last) = runs.finished.last_mut() {
            last.remarks.extend(remarks.finish(&runs.event_lines));
            last.note_coverage(last.trace.event_count());
        }
        for run in &mut runs.finished {
            run.mark_left_out(0 < runs.skipped);
        }
        let Runs {
            finished, lines, skipped, first, damaged, problem, taken, fields, sources, outline, ..
        } = runs;
        let fields = fields.all;
        let file = match (problem, first) {
            (Some(problem), _) => Err(problem),
            (None, None) => Err(Problem::Empty),
            (None, Some((line, found))) if finished.is_empty() => {
                Err(damaged.map_or(Problem::NoEvents { line, found, fields }, Problem::Damaged))
            }
            _ => Ok(File { runs: finished, lines, skipped, damaged, fields, taken, sources }),
        };
        (file, outline)
    }
}

#[cfg(test)]
mod tests {
    use sim::Told;

    use super::*;
    use crate::Damage;

    /// The name, the servers and the number of reports of each run.
    #[track_caller]
    fn check_runs(log: &str, expected: &[&str]) {
        let file = read(log.as_bytes()).expect("the log has events");
        let run = |run: &Run| {
            let name = run.name.as_deref().unwrap_or("unnamed");
            format!("{name}: {}, {}", run.servers.join(" "), run.trace.reports().len())
        };
        assert_eq!(file.runs.iter().map(run).collect::<Vec<_>>(), expected);
    }

    #[test]
    fn a_file_is_split_into_its_runs() {
        check_runs(
            r#"{"server":1}
            {"run":"TestA","servers":3}
            {"server":1}
            {"server":2}
            {"run":"TestEmpty"}
            {"run":"TestB"}
            {"server":"a"}"#,
            &["unnamed: 1, 1", "TestA: 1 2 3, 2", "TestB: a, 1"],
        );
    }

    #[test]
    fn a_run_begins_when_servers_start_in_term_0_again() {
        check_runs(
            r#"{"server":1,"event":"start","currentTerm":0}
            {"server":2,"event":"start","currentTerm":0}
            {"server":1,"currentTerm":1}
            {"server":2,"event":"start","currentTerm":0}
            {"server":1,"event":"start","currentTerm":1}
            {"server":1,"event":"start","currentTerm":0}
            {"server":2,"event":"start","currentTerm":0}"#,
            &["unnamed: 1 2, 5", "unnamed: 1 2, 2"],
        );
    }

    #[test]
    fn a_server_that_loses_its_term_does_not_begin_a_run() {
        let log = r#"{"server":1,"event":"start","currentTerm":0}
            {"server":2,"event":"start","currentTerm":0}
            {"server":1,"currentTerm":1}
            {"server":2,"currentTerm":1}
            {"server":2,"event":"start","currentTerm":0}"#;
        check_runs(&format!("{log}\n{{\"server\":1,\"currentTerm\":1}}"), &["unnamed: 1 2, 6"]);
        // A line says where the run begins, so both have lost their terms.
        let both = format!("{log}\n{{\"server\":1,\"event\":\"start\",\"currentTerm\":0}}");
        check_runs(&both, &["unnamed: 1 2, 4", "unnamed: 1 2, 2"]);
        check_runs(&format!("{{\"run\":\"TestA\"}}\n{both}"), &["TestA: 1 2, 6"]);
        check_runs(&format!("Test (3A): a ...\n{both}"), &["a: 1 2, 6"]);
        check_runs(&format!("Test (3A): a ...\n{both}\nTest (3A): b ..."), &["a: 1 2, 4", "b: 1 2, 2"]);
    }

    #[test]
    fn times_can_count_from_the_start_of_each_run() {
        let run = r#"{"server":1,"time":0,"event":"start","currentTerm":0}
            {"server":2,"time":0,"event":"start","currentTerm":0}
            {"server":1,"time":7,"currentTerm":1}
            {"server":2,"time":9,"currentTerm":1}"#;
        let twice = format!("{run}\n{run}");
        check_runs(&twice, &["unnamed: 1 2, 4", "unnamed: 1 2, 4"]);
        // Each server has its own file.
        let mut lines: Vec<&str> = twice.lines().collect();
        lines.sort_by_key(|line| line.contains("\"server\":2"));
        check_runs(&lines.join("\n"), &["unnamed: 1 2, 4", "unnamed: 1 2, 4"]);
    }

    #[test]
    fn each_server_can_have_all_its_runs_before_the_next_server() {
        let server = |number| {
            format!(
                r#"{{"server":{number},"event":"start","currentTerm":0}}
                {{"server":{number},"currentTerm":1}}
                {{"server":{number},"event":"start","currentTerm":0}}"#
            )
        };
        check_runs(&format!("{}\n{}", server(1), server(2)), &["unnamed: 1 2, 4", "unnamed: 1 2, 2"]);
        check_runs(&format!("{}\n{{\"server\":2}}", server(1)), &["unnamed: 1 2, 4"]);
    }

    #[test]
    fn the_lines_of_each_run_give_the_same_trace_again() {
        let run = r#"{"server":"b","time":10,"event":"start","currentTerm":0}
            {"server":"a","time":11,"event":"start","currentTerm":0,"votedFor":"0"}
            {"server":"b","time":12,"event":"RequestVote","args":{"term":1,"candidateId":"a","lastLogIndex":0,"lastLogTerm":0},"reply":{"term":1,"voteGranted":true},"currentTerm":1}
            {"server":"a","time":13,"event":"RequestVote","from":"b","args":{"term":1,"candidateId":"a","lastLogIndex":0,"lastLogTerm":0},"reply":{"term":1,"voteGranted":true},"currentTerm":1}"#;
        let log = format!("{run}\n{}", run.replace("time\":1", "time\":2"));
        let runs = read(log.as_bytes()).expect("it has events").runs;
        assert_eq!(runs.len(), 2);
        for run in &runs {
            assert_eq!(crate::reread(&run.trace).as_ref(), Some(run));
        }
        assert_eq!(runs[0].trace.reports().len(), runs[1].trace.reports().len());
    }

    #[test]
    fn a_test_of_mits_course_has_its_servers_even_if_it_announces_itself_later() {
        check_runs(
            r#"{"server":0,"event":"start","currentTerm":0}
            Test (3A): initial election ...
            {"server":0,"currentTerm":1}
              ... Passed --   3.0  3   54
            {"server":0,"event":"start","currentTerm":0}
            Test (3A): election after network failure ...
            {"server":0,"currentTerm":1}"#,
            &["initial election: 0, 2", "election after network failure: 0, 2"],
        );
    }

    #[test]
    fn a_run_of_raft_lab_try_has_its_seed_and_the_names_of_the_page() {
        let file = read(b"{\"run\":\"seed 86\"}\n{\"server\":\"S1\"}").expect("it has an event");
        assert_eq!((file.runs[0].setup().seed, file.runs[0].has_own_names()), (86, false));
    }

    #[test]
    fn lines_are_counted() {
        let file = read(b"\nok\n{\"server\":1}\n\nPASS\n{\"server\":1,\"ti").expect("the log has an event");
        assert_eq!((file.lines, file.skipped), (6, 3));
        assert_eq!(file.runs[0].trace.reports()[0].line, 3);
    }

    #[track_caller]
    fn check_problem(log: &[u8], expected: &str) {
        let problem = read(log).expect_err("there is a problem").to_string();
        assert_eq!(problem, expected);
    }

    #[test]
    fn a_file_without_events_is_a_problem_that_shows_what_was_found() {
        check_problem(b"\n", "The file is empty. Log each event of your servers as a line of JSON.");
        check_problem(
            b"\n{\"term\":1}\nx",
            "No line has an event. Line 2 is “{\"term\":1}”, but an event is a JSON object with at least a server, such \
             as {\"server\":1,\"state\":\"leader\",\"currentTerm\":1}. If your fields have other names, begin the log with \
             a line such as {\"fields\":{\"server\":\"node\"}}.",
        );
    }

    #[test]
    fn a_damaged_event_is_reported() {
        let file = read(
            br#"{"server":1}
            ok {"server":1,"log":[1,]}
            {'server':1}"#,
        );
        let damaged = file.expect("one line is an event").damaged;
        assert_eq!(damaged, Some(Damage { line: 2, why: "expected value at character 37".to_owned() }));
        check_problem(b"{'server':1}", "Line 1 isn't valid JSON: key must be a string at character 2.");
        // The last line of a log is often cut.
        assert_eq!(read(b"{\"server\":1}\n{\"server\":").expect("one line is an event").damaged, None);
    }

    #[test]
    fn a_list_of_events_is_read_like_lines() {
        let file = read(br#"[{"server":1},{"server":2},3]"#).expect("it has events");
        let lines: Vec<u32> = file.runs[0].trace.reports().iter().map(|report| report.line).collect();
        assert_eq!((lines, file.lines, file.skipped), (vec![1, 2], 3, 1));
        check_runs(r#"[{S1}] {"server":1}"#, &["unnamed: 1, 1"]);
    }

    #[test]
    fn a_crowd_is_a_problem() {
        let log: String = (1..11).map(|server| format!("{{\"server\":{server}}}\n")).collect();
        check_problem(
            log.as_bytes(),
            "The log has more than 9 servers: “1”, “2”, “3”, “4”, “5”, “6”, “7”, “8”, “9”, “10”. Use the same name for \
             a server in all events.",
        );
    }

    /// A log with every kind of line.
    const SAMPLE: &str = r#"=== RUN   TestA
{"server":1,"time":0,"event":"start","state":"follower","currentTerm":0,"votedFor":null,"log":[],"commitIndex":0}
{"server":2,"time":0,"state":"candidate","currentTerm":1,"votedFor":2}
{"server":1,"time":3,"event":"RequestVote","args":{"term":1,"candidateId":2,"lastLogIndex":0,"lastLogTerm":0},"reply":{"term":1,"voteGranted":true},"votedFor":2}
{"server":2,"time":5,"event":"RequestVote","from":1,"args":{"term":1,"candidateId":2,"lastLogIndex":0,"lastLogTerm":0},"reply":{"term":1,"voteGranted":true},"state":"leader"}
{"server":2,"time":6,"event":"AppendEntries","to":1,"args":{"term":1,"leaderId":2,"prevLogIndex":0,"prevLogTerm":0,"entries":[1],"leaderCommit":0},"log":[1]}
{"server":1,"time":7,"event":"AppendEntries","args":{"term":1,"leaderId":2,"prevLogIndex":0,"prevLogTerm":0,"entries":[1],"leaderCommit":0},"reply":{"term":1,"success":true},"log":[0,1]}
{"run":"TestB","servers":3}
{"tag":"trace","event":{"name":"InitState","nid":"1","state":{"term":0,"vote":"0","commit":0},"role":"StateFollower","log":0,"conf":[["1","2"],[]]}}
{"tag":"trace","event":{"name":"ReceiveRequestVoteRequest","nid":"1","state":{"term":0,"vote":"0","commit":0},"role":"StateFollower","log":0,"msg":{"type":"MsgVote","term":1,"from":"2","to":"1","entries":0,"logTerm":0,"index":0,"commit":0,"reject":false}}}
{"tag":"trace","event":{"name":"Ready","nid":"1","state":{"term":1,"vote":"2","commit":0},"role":"StateFollower","log":0}}
{"tag":"trace","event":{"name":"ReceiveRequestVoteResponse","nid":"2","state":{"term":1,"vote":"2","commit":0},"role":"StateCandidate","log":0,"msg":{"type":"MsgVoteResp","term":1,"from":"1","to":"2","entries":0,"logTerm":0,"index":0,"commit":0,"reject":false}}}
"#;

    /// Checks what every trace guarantees.
    fn check_trace(trace: &sim::Trace) {
        let mut sent = Vec::new();
        let mut now = raft::Time::ZERO;
        for report in trace.reports() {
            assert!(now <= report.at, "time goes on");
            now = report.at;
            match &report.told {
                Told::Send(letter) => sent.push((letter.to, letter.arrives)),
                Told::Handle { message, .. } => {
                    let letter = sent[message.0 as usize - 1];
                    assert_eq!(
                        letter,
                        (report.server, Some(now)),
                        "it was sent to this server and arrives now"
                    );
                }
                Told::Change | Told::Start => {}
            }
        }
    }

    #[test]
    fn any_input_gives_a_consistent_trace_or_a_problem() {
        let mut dice = 1_u64;
        let mut roll = |sides: usize| {
            dice = dice.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
            (dice >> 33) as usize % sides
        };
        let pieces: [&[u8]; 12] = [
            b"",
            b"0",
            b"9",
            b"-",
            b"\"",
            b"{",
            b"]",
            b",",
            b"\n",
            b"\xFF",
            b"18446744073709551615",
            b"null",
        ];
        for _ in 0..500 {
            let mut log = SAMPLE.as_bytes().to_vec();
            for _ in 0..=roll(4) {
                let start = roll(log.len());
                let end = start + roll(4).min(log.len() - start);
                match roll(3) {
                    // A line moves, or something is written over.
                    0 => {
                        let mut lines: Vec<&[u8]> = log.split_inclusive(|byte| *byte == b'\n').collect();
                        let (from, to) = (roll(lines.len()), roll(lines.len()));
                        lines.swap(from, to);
                        log = lines.concat();
                    }
                    _ => drop(log.splice(start..end, pieces[roll(pieces.len())].iter().copied())),
                }
            }
            if let Ok(file) = read(&log) {
                file.runs.iter().for_each(|run| check_trace(&run.trace));
            }
        }
    }

    /// `cargo test --release -p raft-trace by_hand -- --ignored --nocapture`
    #[test]
    #[ignore = "measures speed"]
    #[expect(clippy::disallowed_types, clippy::print_stdout, reason = "it measures wall-clock time")]
    fn by_hand_a_million_lines_take_two_seconds() {
        let mut log = String::from("{\"server\":1,\"time\":0,\"state\":\"leader\",\"currentTerm\":1}\n");
        for round in 0..125_000 {
            let args = format!(
                "\"args\":{{\"term\":1,\"leaderId\":1,\"prevLogIndex\":{round}}},\"reply\":{{\"success\":true}}"
            );
            for (server, from, delay) in (2..6)
                .map(|id| (id, String::new(), 0))
                .chain((2..6).map(|id| (1, format!("\"from\":{id},"), 5)))
            {
                let time = round * 50 + delay;
                log += &format!(
                    "{{\"server\":{server},\"time\":{time},\"event\":\"AppendEntries\",{from}{args}}}\n"
                );
            }
        }
        let start = std::time::Instant::now();
        let file = read(log.as_bytes()).expect("the log has events");
        println!("{} MB with {} lines: {:?}", log.len() / 1_000_000, file.lines, start.elapsed());
    }
}
