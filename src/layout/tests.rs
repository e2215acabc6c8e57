//! Checks that no two sentences on the page contradict each other, whatever the visitor has done.

use lessons::LESSONS;
use player::{FileChunk, LogCell};
use raft::{Flaw, ServerId, ServerSet};
use sim::{ClusterAction, LinkAction, Links, ServerAction, Setting};

use super::{Drawings, layout};
use crate::features::Page;
use crate::features::prelude::*;
use crate::features::shared::classes::Extent;
use crate::features::shared::options::Options;
use crate::features::tests::TestAction;
use crate::features::{Command, branches, compare, evidence, files, lesson, logs, look, stage, tests, time};

// ── What the page says ──

/// All texts on the page, including the ones for screen readers.
fn texts(page: &Page) -> Vec<String> {
    let on = Callback::noop();
    let texts = tests::texts(layout(page, &Drawings::new(page, Extent::Whole, &on), &on));
    // Skip the timeline's items, which describe other moments and begin with their time: *1.204 s: Election Safety broken*.
    let is_timed =
        |text: &String| text.starts_with(|first: char| first.is_ascii_digit()) && text.contains(" s: ");
    // Also skip remarks about ignored lines in an imported log. Such a remark mentions a line number, so it would be
    // taken for an error report.
    texts.into_iter().filter(|text| !is_timed(text) && !text.contains(" are ignored: ")).collect()
}

// ── What can't be true at the same time ──

/// In each pair, the phrases in the first list contradict the phrases in the second. `$` matches the end of a text.
const OPPOSITES: [(&[&str], &[&str]); 11] = [
    (
        &[
            "✓ Safe",
            "All checked guarantees hold so far",
            "Every decision follows Raft",
            "Everything went as predicted",
        ],
        &[" is broken", "✕ Unsafe$"],
    ),
    (&["Everything went as predicted"], &["Goal not reached", "Expected S2"]),
    (&["Every decision follows Raft."], &["will be broken"]),
    (&["✓ Safe$"], &["Line "]),
    (&["No entry is committed.", "No entry is marked committed."], &[", committed$"]),
    (&["Nothing has happened yet."], &[" servers. S"]),
    (&["No client has sent a request yet."], &["asks to set", "Linearizable so far"]),
    (&["are no longer checked"], &["✓ Linearizability", "✓ Safe"]),
    (&["ithout a majority"], &["The others are still a"]),
    (&["No server is running"], &[", leader,"]),
    (&["is broken"], &["will be broken at"]),
];

/// The part of `text` between `before` and `after`.
fn between<'a>(text: &'a str, before: &str, after: &str) -> Option<&'a str> {
    Some(text.split_once(before)?.1.split_once(after)?.0)
}

/// The server that a text names as the leader, `none` if the text says there is no leader, or `None` if it makes no such claim.
fn leader_in(text: &str) -> Option<&str> {
    if text.contains("There is no leader.") || text.ends_with(", no leader") && text.contains(" s, term ") {
        return Some("none");
    }
    let claims = [
        between(text, " servers. ", " leads term"),
        between(text, "Leader: ", "."),
        between(text, " s, term ", " leads"),
    ];
    let name = claims.into_iter().flatten().next()?.rsplit(' ').next()?;
    (name == "none" || name.starts_with('S')).then_some(name)
}

/// For each server: the values that the view for beginners shows on that server, and whether the server is running.
fn stored(page: &Page) -> Vec<(String, bool)> {
    let values = |host| {
        stage::plain::values(&page.player.run, host, false)
            .into_iter()
            .map(|value| value.text + " ")
            .collect()
    };
    page.player.world().hosts().iter().map(|host| (values(host), host.server().is_some())).collect()
}

/// Whether a sentence agrees with the values shown on the servers. Only the beginners' sentences about stored values are checked.
fn fits(sentence: &str, servers: &[(String, bool)]) -> bool {
    let has = |value: &str| servers.iter().filter(|(label, _)| label.contains(value)).count();
    let runs = || servers.iter().filter(|(_, runs)| *runs);
    if let Some(value) = between(sentence, " still have ", ".") {
        return runs().all(|(label, _)| label.contains(value));
    }
    if let Some(value) = between(sentence, " servers have ", ".")
        .filter(|value| sentence.starts_with("All ") && *value != "crashed")
    {
        return has(value) == servers.len();
    }
    let safe =
        sentence.split_once(" is safe").map(|(before, _)| before.rsplit(' ').next().unwrap_or_default());
    safe.filter(|value| value.parse::<u64>().is_err()).is_none_or(|value| servers.len() < 2 * has(value))
}

/// The findings collected from many renderings of the page.
#[derive(Default)]
struct Found {
    /// The first contradiction of each kind: the kind's number, and a description that says when it was found.
    wrong: Vec<(usize, String)>,
    /// The phrases from [`OPPOSITES`] that have appeared on the page.
    seen: Vec<&'static str>,
}

impl Found {
    fn look(&mut self, page: &Page, when: &str) {
        let texts = texts(page);
        let has = |text: &str, words: &str| match words.strip_suffix('$') {
            Some(end) => text.ends_with(end),
            // Ignore two kinds of false matches. A text about a broken link must not match the phrase for a broken guarantee, and the
            // description of a paused leader must not match the phrase for a running leader.
            None => {
                text.contains(words) && !text.contains("link between") && !text.contains(", paused, leader,")
            }
        };
        let find = |words: &[&str]| texts.iter().find(|text| words.iter().any(|words| has(text, words)));
        for words in OPPOSITES.into_iter().flat_map(|(one, other)| one.iter().chain(other)) {
            if !self.seen.contains(words) && find(&[words]).is_some() {
                self.seen.push(words);
            }
        }
        // Skip the comparison tab, because it also describes another branch.
        let opposites = OPPOSITES.into_iter().enumerate().filter(|_| page.screen.tab != Tab::Compare);
        for (index, (one, other)) in opposites {
            if let (Some(one), Some(other)) = (find(one), find(other)) {
                self.note(index, format!("{when}, the page says “{one}” and “{other}”"));
            }
        }
        let leaders: Vec<&str> = texts.iter().filter_map(|text| leader_in(text)).collect();
        if leaders.windows(2).any(|pair| pair[0] != pair[1]) {
            let claims: Vec<&String> = texts.iter().filter(|text| leader_in(text).is_some()).collect();
            self.note(OPPOSITES.len(), format!("{when}, who leads? {claims:?}"));
        }
        let servers = if page.player.has_scenario() { Vec::new() } else { stored(page) };
        if let Some(wrong) = texts.iter().find(|text| !servers.is_empty() && !fits(text, &servers)) {
            self.note(OPPOSITES.len() + 2, format!("{when}, the page says “{wrong}” of {servers:?}"));
        }
        if let Some(flaw) = find(&["modified Raft", "a flaw ignores", "a flaw accepts"])
            .filter(|_| !page.player.run.has_flaws())
        {
            self.note(OPPOSITES.len() + 1, format!("{when}, there is no flaw, but “{flaw}”"));
        }
    }

    fn note(&mut self, kind: usize, what: String) {
        if self.wrong.iter().all(|(known, _)| *known != kind) {
            self.wrong.push((kind, what));
        }
    }
}

// ── Moments ──

fn act(page: &mut Page, action: impl Into<TestAction>) {
    action.into().carry_out(page);
    while page.player.is_under_way() || page.player.percent_opened().is_some() {
        page.update(Command::Time(time::Command::Pass(16_000)), &mut Vec::new());
    }
    // Notices describe past events instead of the current state, so they may contradict the rest of the page.
    page.player.notices.clear();
}

struct Dice(u64);

impl Dice {
    fn roll(&mut self, sides: usize) -> usize {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (self.0 >> 33) as usize % sides
    }

    fn server(&mut self, page: &Page) -> ServerId {
        ServerId::new(self.roll(page.player.world().hosts().len()) as u8 + 1)
    }
}

/// Picks a random action that a visitor could take.
fn any(dice: &mut Dice, page: &Page) -> TestAction {
    let server = dice.server(page);
    let of_server = |action| TestAction::World(sim::Action::Server(server, action));
    match dice.roll(20) {
        0..=3 => of_server(ServerAction::Crash),
        4 => of_server(ServerAction::Restart),
        5 => of_server([ServerAction::Pause, ServerAction::Resume][dice.roll(2)].clone()),
        6 => of_server([ServerAction::CrashLossy, ServerAction::WipeDisk][dice.roll(2)].clone()),
        7 => {
            let group: ServerSet = [server, dice.server(page)].into_iter().collect();
            TestAction::World(sim::Action::Cluster(ClusterAction::Partition(vec![group])))
        }
        8 => TestAction::World(sim::Action::Links(Links::ALL, LinkAction::Heal)),
        9 | 10 => stage::Command::Send.into(),
        11 | 12 => {
            let ([from, until], part) =
                ([page.player.beginning().at, page.player.run.end().at], dice.roll(8) as u64);
            let time = from + raft::Duration::from_micros(until.since(from).as_micros() * part / 8);
            time::Command::Scrub(time).into()
        }
        13 | 14 => compare::Command::CompareLast.into(),
        15 => {
            let branches = page.player.run.history().branches();
            branches::Command::GoTo(branches[dice.roll(branches.len())].id(), None).into()
        }
        16 => TestAction::World(sim::Action::Set(Setting::Flaw(Flaw::ALL[dice.roll(Flaw::ALL.len())], true))),
        17 => [look::Command::HideTools, look::Command::ShowTools][dice.roll(2)].clone().into(),
        18 => evidence::Command::ExplainLatest.into(),
        _ => {
            let index = Some(raft::LogIndex(1 + dice.roll(3) as u64));
            logs::Command::Choose(LogCell { server, index }).into()
        }
    }
}

fn random_walk(mut page: Page, seed: u64, steps: usize, found: &mut Found) {
    let mut dice = Dice(seed);
    let mut path = Vec::new();
    for _ in 0..steps {
        let action = any(&mut dice, &page);
        path.push(format!("{action:?}"));
        act(&mut page, action);
        // Half of the time, the page is paused.
        for _ in 0..dice.roll(2) * dice.roll(100) {
            page.update(Command::Time(time::Command::NextEvent), &mut Vec::new());
        }
        if page.screen.tab != Tab::Compare {
            act(&mut page, Command::Look(look::Command::Open(Tab::ALL[dice.roll(Tab::ALL.len())])));
        }
        found.look(&page, &format!("seed {seed}, after {}", path.join("; ")));
    }
}

fn cluster(servers: u8) -> Page {
    let load = (servers == 3).then(|| raft::Duration::from_millis(100));
    Page::new(&Options { servers, load, ..Options::default() }, 1, Vec::new())
}

fn play(found: &mut Found) {
    for seed in 0..15 {
        random_walk(cluster([3, 5][seed as usize % 2]), seed, 12, found);
    }
}

/// Crashes all servers one after the other, and checks the page after each crash, with and without the tools.
fn crash_all(found: &mut Found) {
    let mut page = cluster(5);
    page.welcome();
    for number in 1..=5 {
        let server = ServerId::new(number);
        act(&mut page, TestAction::World(sim::Action::Server(server, ServerAction::Crash)));
        for scene in [look::Command::Play, look::Command::ShowTools] {
            act(&mut page, scene.clone());
            found.look(&page, &format!("{scene:?}, after {server} has crashed"));
        }
    }
}

/// Runs a scenario that crashes a follower, and checks the page with the event list open. In that view, the headline describes the state of
/// the cluster.
fn crash_follower(found: &mut Found) {
    let mut page = cluster(5);
    act(&mut page, lesson::Command::OpenText("servers 3\nelect S1\ncrash S2\nwait 100ms\n".to_owned()));
    while !page.player.is_over() {
        page.update_for_host(Command::Time(time::Command::NextEvent), &mut Vec::new());
    }
    act(&mut page, look::Command::Open(Tab::Why));
    found.look(&page, "after a follower has crashed");
}

/// Opens the evidence for a broken guarantee, and then goes back to the beginning of the run.
fn look_into(found: &mut Found) {
    let mut page = cluster(5);
    act(&mut page, Command::Lesson(lesson::Command::Open("disk-forgotten-vote")));
    act(&mut page, Command::Look(look::Command::ShowTools));
    while !page.player.is_over() {
        page.update_for_host(Command::Time(time::Command::NextEvent), &mut Vec::new());
    }
    act(&mut page, Command::Evidence(evidence::Command::ExplainLatest));
    found.look(&page, "in the evidence");
    act(&mut page, Command::Time(time::Command::Beginning));
    found.look(&page, "before the evidence");
}

fn opened(log: &str) -> Page {
    let mut page = cluster(5);
    let (name, size, bytes) = ("test.log".to_owned(), log.len() as u64, log.as_bytes().to_vec());
    act(&mut page, Command::Files(files::Command::OpenChunk(FileChunk { name, size, from: 0, bytes })));
    page
}

const CORRECT: &str = include_str!("../../tests/trace/correct-1.jsonl");

/// Imports the log of a correct run, and then continues that run with a flaw (a deliberate bug) switched on.
fn take_over(found: &mut Found) {
    let mut page = opened(CORRECT);
    act(&mut page, Command::Time(time::Command::End));
    let flaw = Setting::Flaw(Flaw::CommitWithoutQuorum, true);
    act(&mut page, TestAction::World(sim::Action::Cluster(ClusterAction::FollowRaft)));
    act(&mut page, TestAction::World(sim::Action::Set(flaw)));
    while page.player.run.judges().violations().is_empty() {
        act(&mut page, Command::Stage(stage::Command::Send));
        act(&mut page, Command::Time(time::Command::NextEvent));
    }
    found.look(&page, "after a log, with a flaw");
}

/// Imports log files that other Raft implementations have written, and checks the page for each file.
fn open_logs(found: &mut Found) {
    for log in [
        CORRECT,
        include_str!("../../tests/trace/commit-earlier-term.jsonl"),
        include_str!("../../tests/trace/vote-forgotten.jsonl"),
    ] {
        let mut page = opened(log);
        for moment in [time::Command::Beginning, time::Command::End] {
            found.look(&page, "in an opened log");
            act(&mut page, moment);
        }
        found.look(&page, "at the end of a log");
        random_walk(page, 1, 12, found);
    }
}

/// Plays each lesson to its end and checks the page there, because each lesson ends in a different state.
fn read_lessons(found: &mut Found) {
    let mine = [
        "servers 3\ngoal S2 leads\nelect S1\nexpect S2 leads\n",
        "servers 3\ngoal S2 leads\nelect S1\nexpect S1 leads\n",
    ];
    let lessons = LESSONS.iter().map(|lesson| (lesson.name, lesson.text()));
    for (index, (name, text)) in lessons.chain(mine.map(|text| (text, text))).enumerate() {
        let mut page = cluster(5);
        act(&mut page, Command::Lesson(lesson::Command::OpenText(text.to_owned())));
        act(&mut page, Command::Look(look::Command::ShowTools));
        while !page.player.is_over() {
            page.update_for_host(Command::Time(time::Command::NextEvent), &mut Vec::new());
        }
        let tab = if name.starts_with("client") { Tab::Clients } else { Tab::ALL[index % Tab::ALL.len()] };
        act(&mut page, Command::Look(look::Command::Open(tab)));
        found.look(&page, name);
    }
}

#[test]
#[ignore = "slow"]
fn no_sentence_on_the_page_contradicts_another() {
    let mut found = Found::default();
    play(&mut found);
    crash_all(&mut found);
    crash_follower(&mut found);
    look_into(&mut found);
    open_logs(&mut found);
    take_over(&mut found);
    read_lessons(&mut found);
    let wrong: Vec<&str> = found.wrong.iter().map(|(_, what)| &**what).collect();
    assert!(wrong.is_empty(), "{}", wrong.join("\n\n"));
    let words = OPPOSITES.into_iter().flat_map(|(one, other)| one.iter().chain(other));
    let unseen: Vec<&&str> = words.filter(|words| !found.seen.contains(words)).collect();
    assert!(unseen.is_empty(), "the page never says {unseen:?}");
}

#[test]
#[ignore = "slow"]
fn no_step_of_a_lesson_is_on_the_page_before_the_reader_comes_to_it() {
    // Glossary words are separate text nodes, so compare the texts without whitespace.
    let joined = |text: &str| text.split_whitespace().collect::<String>();
    for name in ["election-first", "log-next-index", "election-higher-term"] {
        let mut page = cluster(5);
        act(&mut page, Command::Lesson(lesson::Command::Open(name)));
        act(&mut page, Command::Look(look::Command::ShowTools));
        loop {
            let read = page.player.sentence().map_or(0, |index| index + 1);
            let later: Vec<String> =
                page.player.sentences().skip(read).map(|(_, text)| joined(text.as_str())).collect();
            // Skip the scenario tab, which shows the source of all steps.
            for tab in Tab::ALL.iter().copied().filter(|tab| *tab != Tab::Scenario) {
                act(&mut page, Command::Look(look::Command::Open(tab)));
                let all = joined(&texts(&page).concat());
                let shown = later.iter().find(|later| all.contains(*later));
                assert_eq!(shown, None, "{name}, step {read}, {tab:?}");
            }
            if !page.player.has_next_step() {
                break;
            }
            let next = page.next_without_answer();
            act(&mut page, next);
            while page.player.is_moving() {
                act(&mut page, Command::Time(time::Command::Pass(16_667)));
            }
        }
    }
}
