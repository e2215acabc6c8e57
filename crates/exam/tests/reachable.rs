//! All small clusters with current terms, against a model that tries everything that can happen in each term.

use std::collections::BTreeSet;

use exam::{GivenServer, Logs, Verdict};

/// The log and the current term of each server, sorted.
type Cluster = Vec<(Vec<u64>, u64)>;

fn product<T: Clone + Ord>(choices: impl Iterator<Item = Vec<T>>) -> BTreeSet<Vec<T>> {
    choices.fold(BTreeSet::from([Vec::new()]), |all, choice| {
        let with = |some: &Vec<T>, one: &T| {
            let mut more = some.clone();
            more.insert(some.partition_point(|other| other < one), one.clone());
            more
        };
        all.iter().flat_map(|some| choice.iter().map(move |one| with(some, one))).collect()
    })
}

fn after_term(cluster: &Cluster, term: u64, entries: usize) -> Vec<Cluster> {
    let mut all =
        Vec::from_iter(product(cluster.iter().map(|server| vec![server.clone(), (server.0.clone(), term)])));
    for (leader, (before, _)) in cluster.iter().enumerate() {
        for length in before.len()..=entries {
            let mut after = before.clone();
            after.resize(length, term);
            let choices = cluster.iter().enumerate().map(|(server, (log, current))| {
                if server == leader {
                    return vec![(after.clone(), term, true)];
                }
                let votes = (log.last(), log.len()) <= (before.last(), before.len());
                let copies = (1..=length).map(|end| &after[..end]).filter(|copy| !log.starts_with(copy));
                copies
                    .chain([&log[..]])
                    .map(|log| (log.to_vec(), term, votes))
                    .chain([(log.clone(), *current, false)])
                    .collect()
            });
            let won = product(choices)
                .into_iter()
                .filter(|next| next.len() / 2 < next.iter().filter(|server| server.2).count());
            all.extend(won.map(|next| next.into_iter().map(|(log, term, _)| (log, term)).collect()));
        }
    }
    all
}

/// Checks each verdict, and returns the clusters without one.
fn undecided(servers: usize, terms: u64, entries: usize) -> Vec<String> {
    let reached = (1..=terms).fold(BTreeSet::from([vec![(Vec::new(), 0); servers]]), |all, term| {
        all.iter().flat_map(|cluster| after_term(cluster, term, entries)).collect()
    });
    let states = Vec::from_iter(reached.iter().flatten().cloned().collect::<BTreeSet<_>>());
    let mut unknown = Vec::new();
    for cluster in product(std::iter::repeat_n(states, servers)) {
        let given: Vec<_> = cluster
            .iter()
            .map(|(log, term)| GivenServer { log: Some(log.clone()), term: Some(*term) })
            .collect();
        let (logs, is_reached) = (Logs::new(given.clone()).expect("it is small"), reached.contains(&cluster));
        match logs.verdict() {
            Verdict::Unknown if !is_reached => unknown.push(logs.to_string()),
            verdict => assert_eq!(matches!(verdict, Verdict::Possible(_)), is_reached, "{logs}"),
        }
        // To know less never makes logs impossible.
        for (place, server) in given.iter().enumerate().filter(|_| is_reached) {
            for vague in [GivenServer { log: None, ..*server }, GivenServer { term: None, ..server.clone() }]
            {
                let mut given = given.clone();
                given[place] = vague;
                assert_eq!(Logs::new(given).expect("it is small").contradiction(), None, "{logs}");
            }
        }
    }
    unknown
}

#[test]
fn a_server_that_can_not_have_led_has_passed_no_entry_on() {
    let logs: Logs = "S1 term 3: 1 2\nS2 term 2: 1 1\nS3 term 3: 1 1".parse().unwrap();
    let Verdict::Impossible(proof) = logs.verdict() else { panic!("{:?}", logs.verdict()) };
    assert!(proof.explanation_for(&logs).contains("No server can have received them from S2 later"));
}

#[test]
fn the_logs_of_three_servers_can_occur_if_and_only_if_the_model_reaches_them() {
    assert_eq!(undecided(3, 3, 2), [""; 0]);
}

#[test]
#[ignore = "slow"]
fn sweep_no_verdict_contradicts_the_model_and_three_servers_always_get_one() {
    assert_eq!(undecided(3, 4, 3), [""; 0]);
    // In these, a leader without entries is needed and can't be elected. No rule says that.
    assert!(undecided(4, 3, 2).len() < 50 && undecided(5, 3, 2).len() < 300);
}
