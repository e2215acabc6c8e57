//! Tests which requests restart the election timer (§5.2).
//!
//! No log shows a timer. So a test starts one server alone, gives it requests that it has received in a run, and watches when it
//! starts an election. The network may delay and repeat any request, so all of this can also happen in a cluster.

use raft::{Duration, Rule, ServerId, Time};

use super::Doubt;
use super::turns::{Sample, Samples, Turn};
use crate::{Programs, line};

/// The longest election timeout that can be measured.
const MAX_TIMEOUT: Duration = Duration::from_millis(20_000);
/// A program that looks at its clock in every millisecond needs a turn for each.
const MAX_TURNS: u32 = 50_000;

const RULE: &str = "The timer restarts for a granted vote and for each AppendEntries of the current leader, even one that doesn't fit. No other request restarts it.";

/// A kind of request whose effect on the election timer is tested.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum TimerTest {
    /// An AppendEntries of an older term must not restart it.
    DeposedLeader,
    /// Nor must a RequestVote of an older term.
    LateCandidate,
    /// Nor must the request of a second candidate in the same term.
    SecondCandidate,
    /// An AppendEntries that the server accepts must restart it.
    Heartbeat,
    /// So must one that doesn't fit its log.
    Mismatch,
    /// So must a vote that it grants.
    Vote,
}

/// Runs the tests for which there are samples, and which are wanted.
pub(super) fn test(
    programs: &mut dyn Programs,
    samples: &[(ServerId, &Samples)],
    is_wanted: &mut dyn FnMut(TimerTest) -> bool,
) -> Vec<Doubt> {
    let find = |test: TimerTest| {
        samples.iter().find_map(|(server, samples)| Some((*server, &*samples.first, test.requests(samples)?)))
    };
    let Some((server, first, (_, heartbeat))) = find(TimerTest::Heartbeat) else { return Vec::new() };
    let tests = TimerTest::ALL.into_iter().filter_map(|test| Some((test, find(test)?)));
    let tests: Vec<_> = tests.filter(|(test, _)| is_wanted(*test)).collect();
    if tests.is_empty() {
        return Vec::new();
    }
    let measured =
        LoneServer::start(programs, server, first).and_then(|mut alone| alone.timeout_after(heartbeat));
    let Some(timeout) = measured else { return Vec::new() };
    let run = |(test, (server, first, (earlier, request))): (TimerTest, (ServerId, &str, Requests<'_>))| {
        let what = match earlier {
            Some(earlier) => {
                postpones(LoneServer::start(programs, server, first)?, earlier, request, timeout)
            }
            None if test == TimerTest::Vote => ignores_vote(programs, server, first, request, timeout),
            None => ignores_leader(LoneServer::start(programs, server, first)?, request, timeout),
        }?;
        let (kind, headline) = test.fault();
        let unless = "something else in your program decides when an election starts";
        let headline = format!("{headline}\nIn a test of one server alone, {what}.");
        Some(Doubt { kind, line: None, headline, detail: RULE, rule: Rule::Followers2, unless })
    };
    tests.into_iter().filter_map(run).collect()
}

/// A request that makes the server refuse the tested one, if the test needs that, and the tested request.
type Requests<'a> = (Option<&'a Sample>, &'a Sample);

impl TimerTest {
    const ALL: [TimerTest; 6] = [
        TimerTest::DeposedLeader,
        TimerTest::LateCandidate,
        TimerTest::SecondCandidate,
        TimerTest::Heartbeat,
        TimerTest::Mismatch,
        TimerTest::Vote,
    ];

    fn requests(self, samples: &Samples) -> Option<Requests<'_>> {
        let of_kind =
            |is_vote| samples.requests.iter().filter(move |sample| sample.request.is_vote == is_vote);
        let after_later_term = |is_vote| {
            let later = samples.requests.iter().max_by_key(|sample| sample.request.term)?;
            Some((Some(later), of_kind(is_vote).find(|sample| sample.request.term < later.request.term)?))
        };
        match self {
            TimerTest::DeposedLeader => after_later_term(false),
            TimerTest::LateCandidate => after_later_term(true),
            TimerTest::SecondCandidate => of_kind(true).find_map(|one| {
                let is_rival =
                    |other: &&Sample| other.request.term == one.request.term && other.from != one.from;
                Some((Some(one), of_kind(true).find(is_rival)?))
            }),
            TimerTest::Heartbeat => {
                Some((None, of_kind(false).find(|sample| !sample.request.needs_entries)?))
            }
            TimerTest::Mismatch => Some((None, of_kind(false).find(|sample| sample.request.needs_entries)?)),
            TimerTest::Vote => Some((None, of_kind(true).next()?)),
        }
    }

    /// The kind and the headline of the doubt.
    const fn fault(self) -> (&'static str, &'static str) {
        match self {
            TimerTest::DeposedLeader => {
                ("TimerForDeposed", "a server restarts its election timer for a deposed leader")
            }
            TimerTest::LateCandidate | TimerTest::SecondCandidate => {
                ("TimerForRefused", "a server refuses its vote, but restarts its election timer")
            }
            TimerTest::Heartbeat | TimerTest::Mismatch => (
                "NoTimerForLeader",
                "a server doesn't restart its election timer when it hears from its leader",
            ),
            TimerTest::Vote => {
                ("NoTimerForVote", "a server doesn't restart its election timer when it grants its vote")
            }
        }
    }
}

/// Describes how a request that the server refuses keeps it from starting an election, if it does.
fn postpones(
    mut alone: LoneServer<'_>,
    earlier: &Sample,
    refused: &Sample,
    timeout: Duration,
) -> Option<String> {
    // The other timeouts may be several times as long as the one that was measured.
    const REPEATS: u64 = 30;
    let pause = fraction(timeout, 3);
    alone.deliver(earlier)?;
    for _ in 0..REPEATS {
        let is_quiet = alone.wait(pause)?.is_none();
        // A correct server may also ignore the request.
        let turn = alone.deliver(refused)?;
        let is_granted = turn.request.is_some_and(|request| request.is_granted);
        if !is_quiet || is_granted || 1 < turn.sent.len() || is_election(&turn) {
            return None;
        }
    }
    let pause = pause.as_millis();
    let all = REPEATS * pause;
    Some(format!("it got such a request every {pause} ms, and started no election in {all} ms"))
}

/// Describes how the server starts an election although it keeps hearing from its leader, if it does.
fn ignores_leader(mut alone: LoneServer<'_>, request: &Sample, timeout: Duration) -> Option<String> {
    const REPEATS: u64 = 24;
    let pause = fraction(timeout, 8);
    for _ in 0..REPEATS {
        alone.deliver(request)?.request?;
        if let Some(turn) = alone.wait(pause)? {
            let kind =
                if request.request.needs_entries { "that didn't fit its log" } else { "that it accepted" };
            let pause = pause.as_millis();
            return is_election(&turn).then(|| {
                format!("it got an AppendEntries {kind} every {pause} ms, and still started an election")
            });
        }
    }
    None
}

/// Describes how the server starts an election right after it has voted, if it does.
fn ignores_vote(
    programs: &mut dyn Programs,
    server: ServerId,
    first: &str,
    request: &Sample,
    timeout: Duration,
) -> Option<String> {
    let mut undisturbed = LoneServer::start(programs, server, first)?;
    undisturbed.wait(MAX_TIMEOUT)??;
    let due = undisturbed.now.as_micros();
    let margin = fraction(timeout, 16);
    // With the same seed, the server chooses the same timeout again.
    let mut alone = LoneServer::start(programs, server, first)?;
    let is_quiet = alone.wait(Duration::from_micros(due.checked_sub(margin.as_micros())?))?.is_none();
    let is_granted = is_quiet && alone.deliver(request)?.request?.is_granted;
    let voted = alone.now;
    (is_granted && is_election(&alone.wait(fraction(timeout, 8))??))
        .then(|| format!("it started an election {} ms after its vote", alone.now.since(voted).as_millis()))
}

fn is_election(turn: &Turn) -> bool {
    turn.role.as_deref() == Some("candidate")
}

fn fraction(whole: Duration, parts: u64) -> Duration {
    Duration::from_micros(whole.as_micros() / parts)
}

/// A server without a cluster. Its methods return `None` if the program fails, which a run reports better.
struct LoneServer<'a> {
    programs: &'a mut dyn Programs,
    id: ServerId,
    now: Time,
    /// When it wants its next turn.
    wait: Time,
    turns: u32,
}

impl<'a> LoneServer<'a> {
    fn start(programs: &'a mut dyn Programs, id: ServerId, first: &str) -> Option<LoneServer<'a>> {
        programs.begin_run();
        programs.start(id, first).ok()?;
        let mut alone = LoneServer { programs, id, now: Time::ZERO, wait: Time::ZERO, turns: 0 };
        alone.turn(None)?;
        Some(alone)
    }

    /// How long after this request the server next sends something by itself.
    fn timeout_after(&mut self, request: &Sample) -> Option<Duration> {
        self.deliver(request)?;
        self.wait(MAX_TIMEOUT)??;
        Some(self.now.since(Time::ZERO)).filter(|timeout| super::SHORTEST_TIMEOUT <= *timeout)
    }

    fn deliver(&mut self, request: &Sample) -> Option<Turn> {
        self.turn(Some(&request.message))
    }

    /// Lets time pass, but only until the server sends something. Returns the turn in which it does.
    fn wait(&mut self, duration: Duration) -> Option<Option<Turn>> {
        let end = self.now + duration;
        while self.wait <= end {
            self.now = self.wait;
            let turn = self.turn(None)?;
            if !turn.sent.is_empty() {
                return Some(Some(turn));
            }
        }
        self.now = end;
        Some(None)
    }

    fn turn(&mut self, message: Option<&str>) -> Option<Turn> {
        self.turns += 1;
        let lines = self.programs.tell(self.id, &line::event(self.now, message)).ok()?;
        let turn = Turn::read(&lines);
        self.wait = turn.wait.max(self.now + Duration::from_micros(1));
        (self.turns < MAX_TURNS).then_some(turn)
    }
}
