//! Property tests for the playground's explanations. Each explanation makes predictions, which a run can refute.
//!
//! The tests run random clusters with random faults, and stop each run at a random moment. They ask every question that the page
//! can ask at that moment, and then continue the run without new actions. Everything that an answer predicted must come true. The
//! same check runs at the moments when practice questions wait for the reader's answer.
//!
//! To run the check for longer, use
//! `MINUTES=5 cargo test -p raft-experiment --test native by_hand_every -- --ignored --nocapture`. `SEED` sets the first seed.
//! Higher seeds add more features: full disks from `SEED=4294967296`, operator commands from `SEED=8589934592`, and etcd's
//! options from `SEED=17179869184`.

mod draw;
mod refute;

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use experiment::Experiment;
use lessons::Practice;
use raft::{LogIndex, Time};
use refute::{find_missing, refute, refute_winner};
use scenario::{Question, Scenario, Sentence, could_win, why_not_after};
use sim::{Client, Host};

/// The explanations that make no testable prediction yet. In these texts, `S` stands for a server name and `#` for a number. Don't
/// add to this list.
const WITHOUT_PREDICTION: &[&str] =
    &["S has no entry #: its log ends at entry #", "S has no entry #: its log is empty"];

/// A false explanation.
struct FalseClaim {
    question: String,
    headline: String,
    detail: String,
    refutation: String,
}

impl FalseClaim {
    /// A key that groups similar false explanations. Only one explanation per group is reported.
    fn kind(&self) -> (String, String) {
        let prediction = self.refutation.split([' ', '(']).next().unwrap_or_default();
        (kind(&self.headline), prediction.to_owned())
    }
}

/// Statistics about what a test has checked.
#[derive(Default)]
struct Checked {
    moments: u64,
    /// The number of checked predictions of each kind.
    predictions: BTreeMap<String, u64>,
    /// The kinds of sentences that have occurred. The first set has those that made predictions, and the second set has those that
    /// made none.
    sentences: [BTreeSet<String>; 2],
}

/// Replaces the server names and numbers in a sentence with placeholders: *S follows S, the leader of term #*.
fn kind(headline: &str) -> String {
    let mut kind = String::new();
    for word in headline.split(' ') {
        let end = word.trim_start_matches(|c: char| c == 'S' || c.is_ascii_digit());
        let is_name = word.starts_with('S') && word[1..].starts_with(|c: char| c.is_ascii_digit());
        let word = match word.starts_with(|c: char| c.is_ascii_digit()) {
            _ if is_name => format!("S{end}"),
            true => format!("#{end}"),
            false => word.to_owned(),
        };
        // Collapse a list of servers into a single `S`.
        for before in ["S, ", "S and "] {
            if is_name && kind.ends_with(before) {
                kind.truncate(kind.len() - before.len());
            }
        }
        kind += &word;
        kind += " ";
    }
    kind.trim_end().to_owned()
}

/// Runs a scenario to its end. `None` if its setup is invalid or one of its lines fails.
fn moment(lines: &[String]) -> Option<Experiment> {
    let scenario = Scenario::parse(&lines.join("\n")).unwrap_or_else(|errors| panic!("{errors}\n{lines:?}"));
    let mut experiment = Experiment::new(scenario).ok()?;
    experiment.run(Time::from_micros(u64::MAX), u64::MAX, |at| at.director().has_ended());
    experiment.director().failure().is_none().then_some(experiment)
}

/// Every question that the page can ask.
fn questions(experiment: &Experiment) -> Vec<Question> {
    let world = experiment.world();
    let of_server = |host: &Host| {
        let (id, last) = (host.id(), host.log().last_index());
        let commit = host.server().map_or(LogIndex::ZERO, |server| server.state().commit_index());
        let mut entries = vec![commit, commit.next(), last, last.next()];
        entries.retain(|index| *index != LogIndex::ZERO);
        entries.sort_unstable();
        entries.dedup();
        let commits = entries.into_iter().map(move |index| Question::Commits(id, index));
        [Question::Leads(id), Question::Stands(id)].into_iter().chain(commits).collect::<Vec<_>>()
    };
    let clients = world.clients().iter().map(Client::id).map(Question::Answers);
    world.hosts().iter().flat_map(of_server).chain(clients).collect()
}

/// Runs the scenario in `lines` to its end, and checks every explanation that the page can give at that moment. Returns the
/// explanations that turn out to be false.
fn false_claims(lines: &[String], checked: &mut Checked) -> Vec<FalseClaim> {
    let Some(experiment) = moment(lines) else { return Vec::new() };
    let world = experiment.world();
    checked.moments += 1;
    let mut false_claims = Vec::new();
    let mut known = BTreeMap::new();
    for question in questions(&experiment) {
        let sentences = why_not_after(world, experiment.judges(), question);
        if let Question::Leads(server) = question
            && let Some(refutation) = find_missing(world, server, &sentences)
        {
            let detail = sentences.iter().map(|sentence| sentence.headline.clone() + ". ").collect();
            let headline = "The whole answer".to_owned();
            false_claims.push(FalseClaim { question: question.to_string(), headline, detail, refutation });
        }
        for sentence in sentences {
            let has_none = usize::from(sentence.predictions.is_empty());
            checked.sentences[has_none].insert(kind(&sentence.headline));
            for prediction in &sentence.predictions {
                let text = format!("{prediction:?}");
                let name = text.split([' ', '(']).next().unwrap_or_default().to_owned();
                let refutation = known.entry(text).or_insert_with(|| {
                    *checked.predictions.entry(name).or_default() += 1;
                    refute(world, *prediction)
                });
                if let Some(refutation) = refutation {
                    let refutation = format!("{prediction:?}: {refutation}");
                    let Sentence { headline, detail, .. } = sentence.clone();
                    false_claims.push(FalseClaim {
                        question: question.to_string(),
                        headline,
                        detail,
                        refutation,
                    });
                }
            }
        }
    }
    for server in world.hosts().iter().map(Host::id).filter(|id| could_win(world, *id) == Some(true)) {
        *checked.predictions.entry("could win".to_owned()).or_default() += 1;
        if let Some(refutation) = refute_winner(world, server) {
            let headline = format!("{server} could win an election");
            false_claims.push(FalseClaim {
                question: "Who could win?".to_owned(),
                headline,
                detail: String::new(),
                refutation,
            });
        }
    }
    false_claims
}

/// Minimizes a failing scenario: removes each line that isn't needed to get the same kind of false explanation.
fn shrink(mut lines: Vec<String>, mut false_claim: FalseClaim) -> (Vec<String>, FalseClaim) {
    for index in (0..lines.len()).rev() {
        // Keep all `state` lines. If one is missing, the cluster can start in a state that Raft can never reach.
        if lines[index].starts_with("state") {
            continue;
        }
        let mut fewer = lines.clone();
        fewer.remove(index);
        let same = false_claims(&fewer, &mut Checked::default())
            .into_iter()
            .find(|other| other.kind() == false_claim.kind());
        if let Some(same) = same {
            (lines, false_claim) = (fewer, same);
        }
    }
    (lines, false_claim)
}

/// Checks the random scenarios with these seeds, and describes one false explanation of each kind.
fn check(seeds: impl Iterator<Item = u64>) -> (Checked, Vec<String>) {
    check_moments(seeds.map(|seed| (seed, draw::scenario(seed))))
}

/// Generates practice questions of every kind and level from `seeds`. For each question, checks the page's explanations at the
/// moment when the question is asked.
fn check_practice(seeds: Range<u64>) -> (Checked, Vec<String>) {
    let levels = |practice| (0..=Practice::HARDEST).map(move |level| (practice, level));
    let questions =
        Practice::ALL.into_iter().flat_map(levels).flat_map(|(practice, level): (Practice, _)| {
            seeds.clone().map(move |seed| (seed, practice.question(level, seed)))
        });
    let until_ask =
        |text: &str| text.lines().take_while(|line| !line.starts_with("ask ")).map(str::to_owned).collect();
    check_moments(questions.map(|(seed, text)| (seed, until_ask(&text))))
}

fn check_moments(moments: impl Iterator<Item = (u64, Vec<String>)>) -> (Checked, Vec<String>) {
    let (mut checked, mut found) = (Checked::default(), BTreeMap::new());
    for (seed, lines) in moments {
        for false_claim in false_claims(&lines, &mut checked) {
            found.entry(false_claim.kind()).or_insert_with(|| {
                let (lines, FalseClaim { question, headline, detail, refutation }) =
                    shrink(lines.clone(), false_claim);
                let lines = lines.join("\n");
                format!("seed {seed}:\n{lines}\n? {question}\n{headline}. {detail}\nBut {refutation}\n")
            });
        }
    }
    (checked, found.into_values().collect())
}

#[track_caller]
fn assert_none(false_claims: &[String]) {
    assert!(
        false_claims.is_empty(),
        "{} false explanations:\n\n{}",
        false_claims.len(),
        false_claims.join("\n")
    );
}

#[test]
#[ignore = "slow"]
fn no_run_refutes_an_explanation() {
    // Besides the first 1,000 seeds, check individual seeds that were found in longer runs.
    let (checked, false_claims) = check(
        (0..1_000)
            .chain([28_256, 43_351, 463_101, 507_325, 524_582, 1_000_378, 1_191_140, 1_277_050, 1_470_375]),
    );
    assert_none(&false_claims);
    assert!(900 < checked.moments, "{}", checked.moments);
    let [with, without] = &checked.sentences;
    let without: BTreeSet<&str> = without.difference(with).map(String::as_str).collect();
    let listed: BTreeSet<&str> = WITHOUT_PREDICTION.iter().copied().collect();
    let new: Vec<_> = without.difference(&listed).collect();
    assert!(new.is_empty(), "these explanations predict nothing: {new:#?}");
    let done: Vec<_> = listed.iter().filter(|kind| with.contains(**kind)).collect();
    assert!(done.is_empty(), "these have predictions, so remove them from the list: {done:#?}");
}

#[test]
#[ignore = "slow"]
fn no_run_with_full_disks_refutes_an_explanation() {
    let (checked, false_claims) = check((draw::FULL_DISKS..).take(500).chain([4_295_062_553, 4_295_118_852]));
    assert_none(&false_claims);
    assert!(checked.sentences[0].contains("S can't win an election, because its disk is full"));
}

#[test]
#[ignore = "slow"]
fn no_run_with_the_faults_and_cures_of_operators_refutes_an_explanation() {
    let (checked, false_claims) = check((draw::OPERATORS..).take(700));
    assert_none(&false_claims);
    for headline in ["S is a witness", "Its request is entry # of S, which is committed but not applied yet"]
    {
        assert!(checked.sentences[0].contains(headline), "{headline}");
    }
}

#[test]
#[ignore = "slow"]
fn no_run_with_the_options_of_etcd_refutes_an_explanation() {
    let (checked, false_claims) = check(
        (draw::LIKE_ETCD..)
            .take(700)
            .chain([1_583, 2_588, 2_624, 2_718, 6_048, 13_960, 25_730].map(|later| draw::LIKE_ETCD + later)),
    );
    assert_none(&false_claims);
    assert!(500 < checked.moments, "{}", checked.moments);
}

#[test]
#[ignore = "slow"]
fn no_run_with_the_options_of_hashicorp_refutes_an_explanation() {
    let (checked, false_claims) = check((draw::LIKE_HASHICORP..).take(400));
    assert_none(&false_claims);
    assert!(300 < checked.moments, "{}", checked.moments);
}

#[test]
#[ignore = "slow"]
fn no_run_refutes_an_explanation_at_a_practice_question() {
    let (checked, false_claims) = check_practice(0..4);
    assert_none(&false_claims);
    assert_eq!(checked.moments, 4 * Practice::ALL.len() as u64 * (Practice::HARDEST + 1));
}

#[test]
#[ignore = "slow"]
fn by_hand_many_practice_questions() {
    let (_, false_claims) = check_practice(4..100);
    assert_none(&false_claims);
}

#[test]
#[ignore = "slow"]
#[expect(
    clippy::disallowed_types,
    clippy::disallowed_methods,
    clippy::print_stdout,
    reason = "it runs for some minutes, and says what it has checked"
)]
fn by_hand_every_explanation() {
    let minutes = std::env::var("MINUTES").ok().and_then(|minutes| minutes.parse().ok()).unwrap_or(1);
    let (begin, length) = (std::time::Instant::now(), std::time::Duration::from_secs(60 * minutes));
    let seed = std::env::var("SEED").ok().and_then(|seed| seed.parse().ok()).unwrap_or(10_000);
    let (checked, false_claims) = check((seed..).take_while(|_| begin.elapsed() < length));
    println!("{} moments, {:#?}", checked.moments, checked.predictions);
    assert_none(&false_claims);
}
