//! Tells from the look of a line which program wrote it.

use super::pattern::Library;
use crate::clue::Setting;
use crate::time::SECOND;

/// Marks of each product, with its default election timeout.
const PRODUCTS: [(Library, &[&str], Setting); 5] = [
    (
        Library::Hashicorp,
        &["agent.server", "agent.anti_entropy", " consul: ", " consul[", " consul.service"],
        Setting::Product("Consul", 5 * SECOND),
    ),
    (
        Library::Hashicorp,
        &["nomad.raft", " nomad: ", " nomad[", " nomad.service"],
        Setting::Product("Nomad", SECOND),
    ),
    (
        Library::Hashicorp,
        &["storage.raft", "ha.raft", " core: ", "\"@module\":\"core\"", " vault[", " vault.service"],
        Setting::Product("Vault", 5 * SECOND),
    ),
    (Library::Hashicorp, &["[raft] ", "[store] "], Setting::Product("rqlite", SECOND)),
    (
        Library::Etcd,
        &[" k3s[", "/rancher/k3s/", " k3s.service", " Lightweight Kubernetes"],
        Setting::Product("k3s", 5 * SECOND),
    ),
];
/// The names of the products' services in systemd.
const UNITS: [&str; 5] = ["etcd", "k3s", "consul", "nomad", "vault"];
const OF_HASHICORP: [&str; 7] =
    [" agent: ", " agent.", " nomad.", " core.", "\"@module\"", "memberlist: ", "raft-net: "];
const OF_ETCD: [&str; 8] =
    ["etcd", "rafthttp", "embed/", "embed: ", "member-id", "remote-peer-id", "mvcc", "wal/"];

macro_rules! not_read {
    ($system:literal) => {
        (
            $system,
            concat!(
                "this is a log of ",
                $system,
                ". Elections are only read for etcd, k3s, Consul, Nomad, Vault, rqlite and TiKV"
            ),
        )
    };
}

/// Marks of systems whose leaders we can't see, with their names and what to tell people. Kafka's lines also mention ZooKeeper.
const OTHER_SYSTEMS: [(&[&str], (&str, &str)); 6] = [
    (
        &["CockroachDB", " ⋮ ["],
        (
            "CockroachDB",
            "CockroachDB prints nothing about elections by default. Start it with --vmodule=raft=2, and open the logs after \
         the next incident",
        ),
    ),
    (&["RabbitMQ", "rabbit@", "] <0."], not_read!("RabbitMQ")),
    (&["nats-server", "JetStream"], not_read!("NATS")),
    (&["|raft|", "ovsdb"], not_read!("OVSDB")),
    (&["[RaftManager ", "(kafka.", "org.apache.kafka"], not_read!("Kafka")),
    (&["QuorumPeer", "org.apache.zookeeper", "[myid:"], not_read!("ZooKeeper")),
];

fn has(line: &str, marks: &[&str]) -> bool {
    marks.iter().any(|mark| line.contains(mark))
}

pub(super) fn product(line: &str, library: Library) -> Option<Setting> {
    PRODUCTS.iter().find(|(of, marks, _)| *of == library && has(line, marks)).map(|(.., product)| *product)
}

/// HashiCorp's products come first, because Vault may keep its data in etcd.
pub(super) fn library(line: &str) -> Option<Library> {
    let is_of = |(library, marks): &(Library, &[&str])| has(line, marks) || product(line, *library).is_some();
    [(Library::Hashicorp, &OF_HASHICORP[..]), (Library::Etcd, &OF_ETCD)]
        .into_iter()
        .find(is_of)
        .map(|(library, _)| library)
}

/// Whether a line of systemd or the kernel is about the process of a product.
pub(super) fn is_unit(line: &str) -> bool {
    UNITS.iter().any(|name| unit(line) == Some(name) || line.contains(&format!(" ({name})")))
}

/// Whether a line of systemd may be about a product, which it may only name in a description: `Started Nomad.`
pub(super) fn may_be_unit(line: &str) -> bool {
    is_unit(line) || has(&super::complaint::body(line).to_lowercase(), &UNITS)
}

/// The name of the service that a line of systemd is about. Older versions only print the description of k3s.
pub(super) fn unit(line: &str) -> Option<&str> {
    let named = line.split_once(".service").and_then(|(head, _)| head.rsplit(' ').next());
    named.or(line.contains(" Lightweight Kubernetes").then_some("k3s"))
}

/// The system's name and what to say about a file that begins like this, if it is of another system.
pub(super) fn other_system(head: &[u8]) -> Option<(&'static str, &'static str)> {
    let head = String::from_utf8_lossy(head);
    OTHER_SYSTEMS.iter().find(|(marks, _)| has(&head, marks)).map(|(_, advice)| *advice)
}
