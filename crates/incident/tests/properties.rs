//! With all logs, the headline names the true cause. Without some lines, files or members, what is said may become less, but
//! never wrong.

use incident::{Episode, EpisodeKind, Incident, Insight, InsightKind, Member, Millis};
use raft::Dice;

use crate::recordings::{self, LogFiles, Recording, read, time_of_day};

const DAY: Millis = 86_400_000;

/// Each kind of cause in `truth.txt`, and the words that name it.
const CAUSES: [(&str, &[&str]); 15] = [
    ("none", &["no trouble"]),
    ("stopped", &["had stopped", "shut down", "unreachable until", "without logging a shutdown"]),
    // No line can tell a dead server from one whose network is gone.
    ("killed", &["lost contact with", "had no contact with"]),
    ("frozen", &["froze"]),
    ("slow", &["was slow"]),
    ("cut", &["cut off", "didn't hear"]),
    ("hands-over", &["handed over"]),
    ("removed", &["removed"]),
    ("wiped", &["lost its data", "lost their data"]),
    ("certificate", &["certificate", "unknown authority"]),
    ("corrupt", &["corrupt"]),
    ("disk-full", &["disk was full", "disk full"]),
    ("own-cluster", &["cluster of its own", "own cluster", "other cluster ID"]),
    ("quota", &["quota"]),
    ("sealed", &["sealed"]),
];

/// What really happened.
struct Reality {
    /// Each is a line of `truth.txt` without its times, and its times.
    facts: Vec<(Vec<&'static str>, Millis, Millis)>,
    /// The true name for the beginning or the end of an ID or a name.
    names: Vec<(String, String)>,
    /// How exact the times are.
    tolerance: Millis,
    is_skewed: bool,
}

impl Reality {
    fn of(recording: &Recording) -> Reality {
        let like =
            recording.truth.iter().find(|words| words[0] == "like").map(|words| recordings::named(words[1]));
        let whole = read(&like.as_ref().unwrap_or(recording).files).unwrap();
        let mut names: Vec<(String, String)> = Vec::new();
        for words in recording.truth.iter().filter(|words| words[0] == "is") {
            names.extend(words[2..].iter().map(|word| ((*word).to_owned(), words[1].to_owned())));
        }
        for Member { name, id, .. } in whole.members {
            names.extend(id.into_iter().chain([name.clone()]).map(|word| (word, name.clone())));
        }
        let time = |word: &str, open: Millis| if word == "-" { open } else { time_of_day(word) };
        let fact = |words: &Vec<&'static str>| {
            let [what @ .., from, to] = &words[..] else { return None };
            (!what.is_empty() && !["is", "cause"].contains(&what[0]))
                .then(|| (what.to_vec(), time(from, 0), time(to, DAY)))
        };
        let is_coarse =
            read(&recording.files).unwrap().notes.iter().any(|note| note.contains("accurate to the second"));
        Reality {
            facts: like.as_ref().unwrap_or(recording).truth.iter().filter_map(fact).collect(),
            names,
            tolerance: if is_coarse { 1_200 } else { 250 },
            is_skewed: recording.truth.contains(&vec!["skewed"]),
        }
    }

    fn name(&self, member: &Member) -> &str {
        let known = |word: &String| {
            self.names.iter().find(|(known, _)| word.starts_with(known) || word.ends_with(known))
        };
        member.id.iter().chain([&member.name]).find_map(known).map_or("?", |(_, name)| name)
    }

    /// The times of the facts of these kinds about a server.
    fn times<'a>(&'a self, kinds: &'a [&str], server: &'a str) -> impl Iterator<Item = (Millis, Millis)> {
        let about = self.facts.iter().filter(move |(what, ..)| {
            kinds.contains(&what[0]) && (server.is_empty() || what[1..].contains(&server))
        });
        about.map(|(_, from, to)| (*from, *to))
    }

    fn covers(&self, kinds: &[&str], server: &str, from: Millis, to: Millis) -> bool {
        self.times(kinds, server)
            .any(|(begin, end)| begin - self.tolerance <= from && to <= end + self.tolerance)
    }

    fn allows_episode(&self, incident: &Incident, episode: &Episode) -> bool {
        let (from, to) = (episode.from % DAY, episode.to % DAY);
        let server = episode.server.map_or("", |server| self.name(&incident.members[server]));
        let led = |term: Option<u64>| {
            let is_it = move |what: &[&str]| {
                what[0] == "leads" && what[1] == server && term.is_none_or(|term| what[2] == term.to_string())
            };
            self.facts
                .iter()
                .filter(move |(what, ..)| is_it(what))
                .map(|(_, from, to)| (from - self.tolerance, to + self.tolerance))
        };
        match episode.kind {
            EpisodeKind::Leads(term) => led(term).any(|(begin, end)| begin <= from && to <= end),
            EpisodeKind::HadLed(term) => led(term).any(|(begin, _)| begin <= from),
            EpisodeKind::NoLeader => {
                let before = self
                    .times(&["leads"], "")
                    .map(|(_, end)| end)
                    .filter(|end| *end <= from + self.tolerance)
                    .max();
                let after = self
                    .times(&["leads"], "")
                    .map(|(begin, _)| begin)
                    .filter(|begin| to - self.tolerance <= *begin)
                    .min();
                let is_bound = episode.text.contains("at least") || episode.text.contains("since");
                let is_exact = before
                    .zip(after)
                    .is_some_and(|(before, after)| after - before <= to - from + 2 * self.tolerance);
                self.times(&["leads"], "")
                    .all(|(begin, end)| end <= from + self.tolerance || to - self.tolerance <= begin)
                    && (is_bound || is_exact)
            }
            EpisodeKind::Loses => !self
                .times(&["leads"], server)
                .any(|(begin, _)| (begin - from).abs() < self.tolerance.min(700)),
            EpisodeKind::Stopped => self.covers(&["stopped"], server, from, to),
            EpisodeKind::Restarts => self.covers(&["stopped"], server, from, to),
            // A slow disk stops Raft, too.
            EpisodeKind::StandsStill | EpisodeKind::Slow => {
                self.covers(&["frozen", "slow"], server, from, to)
            }
            EpisodeKind::SlowDisk => self.covers(&["slow"], server, from, to),
            EpisodeKind::LostData => self.covers(&["wiped"], server, from, to),
            EpisodeKind::Joins => self.covers(&["joins"], server, from, to),
            EpisodeKind::Removed => self.covers(&["removed"], server, from, to),
            // If the lines of a shutdown are missing, nothing tells it from a crash.
            EpisodeKind::Crashed => self
                .times(&["stopped"], server)
                .any(|(begin, end)| begin <= to && from <= end + self.tolerance),
            // A cut closes ports, too, and each cluster has the others while it is set up. `endings.rs` checks when they end.
            EpisodeKind::Cause("port closed" | "knows no leader" | "not ready" | "no peers" | "sealed") => {
                true
            }
            EpisodeKind::Cause(label) => CAUSES.iter().any(|(kind, words)| {
                words.iter().any(|words| label.contains(words)) && self.covers(&[kind], server, from, to)
            }),
            // These say only what is in the logs.
            EpisodeKind::NoLeaderSeen | EpisodeKind::Asks | EpisodeKind::NoContact(_) => true,
        }
    }

    fn allows_insight(&self, incident: &Incident, insight: &Insight) -> bool {
        let (from, to) = (insight.from % DAY, insight.to % DAY);
        let happened = |kinds: &[&str], server: &str| {
            self.times(kinds, server).any(|(begin, end)| begin <= to + self.tolerance && from <= end + 3_000)
        };
        let kinds: &[(&str, &[&str])] = &[
            ("had stopped", &["stopped"]),
            ("froze for", &["frozen", "slow"]),
            ("cut off", &["cut"]),
            ("didn't hear", &["cut"]),
            ("handed over", &["hands-over"]),
            ("was removed", &["removed"]),
            ("unreachable until", &["stopped"]),
            ("without logging a shutdown", &["stopped"]),
            ("exited", &["stopped"]),
            ("were sealed", &["sealed"]),
        ];
        let causes = || insight.causes.iter().map(|server| self.name(&incident.members[*server])).chain([""]);
        let has_changed = || self.times(&["leads"], "").any(|(_, end)| end <= to + 10_000);
        kinds
            .iter()
            .filter(|(words, _)| insight.headline.contains(words))
            .all(|(_, kinds)| causes().all(|server| happened(kinds, server)))
            && (insight.kind != InsightKind::LeaderLost || has_changed())
    }

    /// The first thing that is said and isn't true.
    fn refutes(&self, incident: &Incident) -> Option<String> {
        // The times are by a wrong clock, and the notes say that no line checks it.
        let clocks = incident.members.iter().filter(|member| member.has_log).count();
        if self.is_skewed && (clocks < 3 || !incident.unchecked_clocks.is_empty()) {
            return None;
        }
        let episode = incident
            .episodes
            .iter()
            .find(|episode| !self.allows_episode(incident, episode))
            .map(|episode| format!("{episode:?}"));
        episode.or(incident
            .insights
            .iter()
            .find(|insight| !self.allows_insight(incident, insight))
            .map(|insight| insight.headline.clone()))
    }
}

/// Some of the files, and of each either some lines, one stretch, all but one stretch, or all lines but those of a few kinds.
fn thinned(files: &LogFiles, seed: u64) -> LogFiles {
    let mut dice = Dice::keyed(seed, &[]);
    let (way, share) = (dice.below(4), [3, 15, 40, 70, 90][dice.below(5) as usize]);
    let lost_files = if dice.below(2) == 0 { 0 } else { dice.below(1 << files.len()) };
    let kind = |line: &str| {
        line.bytes()
            .filter(|byte| matches!(byte, b'g'..=b'z'))
            .fold(seed, |hash, byte| hash.wrapping_mul(31) ^ u64::from(byte))
    };
    let mut thin = |(name, text): &(String, String)| {
        let count = text.lines().count() as u64;
        let [one, two] = [dice.below(count), dice.below(count)];
        let keeps = |(place, line): &(u64, &str)| match way {
            0 => share <= dice.below(100),
            1 => (one.min(two)..=one.max(two)).contains(place),
            2 => !(one.min(two)..=one.max(two)).contains(place),
            _ => share <= Dice::keyed(kind(line), &[]).below(100),
        };
        (name.clone(), (0..).zip(text.lines()).filter(keeps).map(|(_, line)| format!("{line}\n")).collect())
    };
    files
        .iter()
        .enumerate()
        .filter(|(place, _)| lost_files & (1 << place) == 0)
        .map(|(_, file)| thin(file))
        .collect()
}

fn hold(seeds: u64) {
    let mut wrong = Vec::new();
    for recording in recordings::all() {
        let reality = Reality::of(&recording);
        assert_eq!(reality.refutes(&read(&recording.files).unwrap()), None, "{}", recording.name);
        for seed in 0..seeds {
            let Some(incident) = read(&thinned(&recording.files, seed)) else { continue };
            wrong.extend(
                reality.refutes(&incident).map(|claim| format!("{} {seed}: {claim}", recording.name)),
            );
            // Whatever is left can be drawn.
            assert!(
                incident.svg(incident.worst(), incident.window(Some(incident.worst()))).ends_with("</svg>\n")
            );
        }
    }
    assert!(wrong.is_empty(), "{} wrong claims:\n{}", wrong.len(), wrong.join("\n"));
}

/// Whether a headline has the words of the true cause, and its servers.
fn names_cause(recording: &Recording, headline: &str) -> bool {
    let line = recording.truth.iter().find(|words| words[0] == "cause").expect(recording.name);
    let (_, words) = CAUSES.iter().find(|(kind, _)| *kind == line[1]).expect(recording.name);
    words.iter().any(|words| headline.contains(words))
        && line[2..].iter().all(|server| headline.contains(server))
}

/// The forms have only some lines of their recordings.
fn complete() -> impl Iterator<Item = Recording> {
    recordings::all().into_iter().filter(|recording| !recording.name.starts_with("form-"))
}

#[test]
#[ignore = "slow"]
fn with_all_logs_the_headline_names_the_true_cause() {
    for recording in complete() {
        let incident = read(&recording.files).unwrap();
        assert!(names_cause(&recording, incident.headline()), "{}: {}", recording.name, incident.headline());
    }
}

#[test]
fn the_oracle_notices_a_headline_that_is_true_but_names_no_cause() {
    let useless = "No leader for at least 1.0 s: the logs don't say why node-1, node-2 and node-3 had none.";
    assert!(complete().all(|recording| !names_cause(&recording, useless)));
}

#[test]
fn nothing_wrong_is_said_of_any_whole_recording() {
    hold(0);
}

#[test]
#[ignore = "slow"]
fn without_some_lines_files_or_members_nothing_wrong_is_said() {
    hold(10);
}

#[test]
#[ignore = "slow"]
fn sweep_the_same_holds_for_a_hundred_ways_to_leave_lines_out() {
    hold(100);
}

#[test]
#[ignore = "takes minutes"]
fn by_hand_the_same_holds_for_thousands_of_ways_to_leave_lines_out() {
    hold(5_000);
}

#[test]
fn the_oracle_notices_a_wrong_claim() {
    let recording = recordings::named("etcd-json-quorum-lost");
    let (reality, right) = (Reality::of(&recording), read(&recording.files).unwrap());
    let lies: [fn(&mut Episode); 3] = [
        |it| it.from -= 2_000,
        |it| it.to += 2_000,
        |it| it.server = it.server.map(|server| (server + 1) % 3),
    ];
    for (kind, lies) in [
        (EpisodeKind::NoLeader, &lies[..2]),
        (EpisodeKind::Stopped, &lies),
        (EpisodeKind::Leads(Some(3)), &lies),
    ] {
        for lie in lies {
            let mut wrong = right.clone();
            wrong.episodes.iter_mut().filter(|episode| episode.kind == kind).for_each(lie);
            assert!(reality.refutes(&wrong).is_some(), "{kind:?}");
        }
    }
}

/// The files as their programs write them at the level *warn*.
pub(crate) fn without_info(files: &LogFiles) -> LogFiles {
    const LEVELS: [&str; 13] = [
        "[INFO]",
        "[DEBUG]",
        "[TRACE]",
        "level\":\"info",
        "level\":\"debug",
        " I | ",
        " N | ",
        " D | ",
        " INFO: ",
        "\tinfo\t",
        "\tdebug\t",
        "level=info",
        "level\": \"info",
    ];
    let kept = |text: &str| {
        text.split_inclusive('\n').filter(|line| !LEVELS.iter().any(|level| line.contains(level))).collect()
    };
    files.iter().map(|(name, text)| (name.clone(), kept(text))).collect()
}

/// The first claim about what didn't happen, or about what wasn't given, that the whole recording refutes.
fn false_absence(recording: &Recording, incident: &Incident) -> Option<String> {
    let reality = Reality::of(recording);
    let whole = read(&recording.files).unwrap();
    let is_given = |member: &&Member| {
        whole.members.iter().any(|other| other.has_log && reality.name(other) == reality.name(member))
    };
    let misses_given_log = |text: &&String| {
        let is_missed = text.starts_with("There is no log") || text.starts_with("Add the log");
        is_missed && incident.members.iter().filter(is_given).any(|member| text.contains(&member.name))
    };
    let denies_win = |insight: &&Insight| {
        let wins_until = |end: Millis| {
            reality.times(&["leads"], "").any(|(win, _)| (insight.from % DAY..end).contains(&win))
        };
        let goes_on = insight.kind == InsightKind::Outage
            || insight.headline.contains(" since ")
            || insight.detail.contains("still ongoing");
        goes_on && wins_until(DAY)
            || insight.detail.contains("no leader change") && wins_until(insight.to % DAY)
    };
    let mut texts = incident.notes.iter().chain(incident.insights.iter().map(|insight| &insight.advice));
    texts.find(misses_given_log).cloned().or(incident
        .insights
        .iter()
        .find(denies_win)
        .map(|insight| format!("{} {}", insight.headline, insight.detail)))
}

#[test]
#[ignore = "slow"]
fn with_only_warnings_the_answer_says_why_it_knows_less_and_nothing_false() {
    let mut wrong = Vec::new();
    for recording in recordings::all() {
        let Some(incident) = read(&without_info(&recording.files)) else { continue };
        let claim = Reality::of(&recording).refutes(&incident).or(false_absence(&recording, &incident));
        let sees_leaders =
            incident.episodes.iter().any(|episode| matches!(episode.kind, EpisodeKind::Leads(_)));
        let says_why = sees_leaders
            || incident.notes.iter().any(|note| note.contains("INFO level") || note.contains("level INFO"));
        let fault = claim.or((!says_why).then(|| "no word about the level".to_owned()));
        wrong.extend(fault.map(|fault| format!("{}: {fault}", recording.name)));
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn the_oracle_notices_an_outage_that_is_said_to_go_on_and_a_log_that_is_said_to_be_missing() {
    let recording = recordings::named("consul-killed");
    let right = read(&without_info(&recording.files)).unwrap();
    assert!(right.insights[right.worst()].detail.ends_with("the end of the outage is unknown."));
    let lies: [fn(&mut Incident); 2] = [
        |it| it.insights[0].kind = InsightKind::Outage,
        |it| it.notes.push("There is no log from 127.0.0.1:26101.".to_owned()),
    ];
    for lie in lies {
        let mut wrong = right.clone();
        lie(&mut wrong);
        assert!(false_absence(&recording, &wrong).is_some());
    }
}
