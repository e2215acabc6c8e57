//! Our cluster, in the situation of an incident.

use incident::{Millis, Remedy};

use crate::recordings::{all, named, read};

/// How long each remedy leaves the cluster of a recording without a leader.
fn outages(name: &str) -> impl Fn(Remedy) -> Millis {
    let incident = read(&named(name).files).unwrap();
    let results = incident.remedies(&incident.insights[incident.worst()]);
    move |remedy| results.iter().find(|result| result.remedy == remedy).unwrap().without_leader
}

#[test]
fn five_servers_would_have_survived_two_stops() {
    let outage = outages("etcd-json-quorum-lost");
    // The real leader had no majority from 05:04:21.6 to 05:04:37.1.
    assert!((14_500..17_000).contains(&outage(Remedy::AsItWas)), "{}", outage(Remedy::AsItWas));
    assert_eq!(outage(Remedy::MoreServers), 0);
}

#[test]
#[ignore = "slow"]
fn a_remedy_is_played_with_the_options_of_the_product_that_has_logged() {
    let mut systems = Vec::new();
    for incident in all().iter().map(|recording| read(&recording.files).unwrap()) {
        let Some(insight) = incident.insights.iter().find(|insight| insight.can_be_played()) else {
            continue;
        };
        if !systems.contains(&incident.system) {
            let is_hashicorp =
                ["Consul", "Nomad", "Vault", "rqlite", "hashicorp/raft"].contains(&&*incident.system);
            let preset = if is_hashicorp { "like-hashicorp" } else { "like-etcd" };
            assert!(incident.remedies(insight)[0].scenario.contains(preset), "{}", incident.system);
            systems.push(incident.system);
        }
    }
    assert!(["etcd", "Consul"].iter().all(|name| systems.iter().any(|system| system == name)), "{systems:?}");
}

#[test]
fn pre_vote_would_have_kept_the_leader_that_a_broken_link_deposed() {
    let outage = outages("etcd-3.3-link-cut");
    assert!(1_000 < outage(Remedy::AsItWas));
    assert_eq!(outage(Remedy::PreVote), 0);
}

#[test]
fn the_timeout_decides_how_long_a_crashed_leader_is_missing() {
    let outage = outages("etcd-json-killed");
    let [shorter, same, longer] =
        [Remedy::ShorterTimeouts, Remedy::AsItWas, Remedy::LongerTimeouts].map(outage);
    assert!(shorter < same && same < longer && (900..2_000).contains(&same), "{shorter} {same} {longer}");
}

#[test]
#[ignore = "slow"]
fn every_situation_can_be_played_with_every_remedy() {
    for recording in all() {
        let incident = read(&recording.files).unwrap();
        for insight in incident.insights.iter().filter(|insight| insight.can_be_played()) {
            assert!(4 <= incident.remedies(insight).len(), "{}: {}", recording.name, insight.headline);
        }
    }
}
