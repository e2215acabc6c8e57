//! The causes that lines spell out: what we say about each, whom it concerns, and how serious it is.

mod onset;
mod recovery;

use std::collections::BTreeMap;

use super::activity::{sealed_since, takes_part};
use super::contact::MAX_DETECTION_TIME;
use super::{Analysis, distinct, shortened};
use crate::clue::Cause::{self, *};
use crate::clue::{ClueKind, Remark, between};
use crate::model::{Episode, EpisodeKind, InsightKind};
use crate::time::{MINUTE, Millis, SECOND};
use onset::Silences;
use recovery::{Ending, LastMention};

/// Lines that name the same cause are about the same trouble, unless they are further apart than this.
const MAX_PAUSE: Millis = 10 * MINUTE;

/// Whom a cause concerns.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Scope {
    Link,
    Server,
    Cluster,
}

/// What we say about a cause.
pub(super) struct Row {
    pub(super) scope: Scope,
    /// For the picture.
    label: &'static str,
    /// What it does to a server, or to the cluster.
    pub(super) effect: &'static str,
    /// What follows *because*.
    pub(super) reason: &'static str,
    /// The next step for some products, and last for all others.
    advice: &'static [(&'static str, &'static str)],
}

const CERTIFICATE_FILES: &[(&str, &str)] = &[
    ("k3s", "k3s certificate check shows them, and k3s certificate rotate renews them."),
    (
        "etcd",
        "In etcd, the files are set by --peer-cert-file and --peer-trusted-ca-file, and for clients --cert-file and --trusted-ca-file.",
    ),
    (
        "Consul",
        "In Consul, the files are cert_file and ca_file of the tls block. The certificate needs the name server.DATACENTER.consul.",
    ),
    (
        "Nomad",
        "In Nomad, the files are cert_file and ca_file of the tls block. The certificate needs the name server.REGION.nomad.",
    ),
    (
        "Vault",
        "Vault generates the certificates for its cluster port itself. Check its listener and retry_join settings, and look for a proxy that terminates TLS.",
    ),
];

#[rustfmt::skip]
pub(super) fn row(cause: Cause) -> Row {
    let link = |label, reason, advice| Row { scope: Scope::Link, label, effect: "had no contact with", reason, advice };
    let server = |label, effect, reason, advice| Row { scope: Scope::Server, label, effect, reason, advice };
    let cluster = |label, effect, reason, advice| Row { scope: Scope::Cluster, label, effect, reason, advice };
    match cause {
        CertificateExpired => link("expired certificate", "a certificate had expired", &[
            ("etcd", "Check the clocks, and renew the certificates. With kubeadm: kubeadm certs renew all."),
            ("", "Check the clocks, and renew the certificates."),
        ]),
        CertificateNotYetValid => link("certificate not yet valid", "a certificate wasn't valid yet", &[
            ("", "Check the clock of the server that logs this, which may be behind. Otherwise, the clock of the machine that issued the certificate was ahead."),
        ]),
        CertificateOutOfDate => link("certificate dates", "a certificate had expired or wasn't valid yet", &[
            ("etcd", "Compare the clocks with the dates of the certificates: openssl x509 -noout -dates. If they have expired, renew them. With kubeadm: kubeadm certs renew all."),
            ("", "Compare the clocks with the dates of the certificates: openssl x509 -noout -dates. If they have expired, renew them."),
        ]),
        UnknownAuthority => link("unknown authority", "a certificate was from an unknown authority", &[
            ("", "Give all servers the same CA, and certificates that it has signed."),
        ]),
        WrongName => link("wrong certificate", "a certificate had the wrong name", &[
            ("", "Issue a certificate with every name and IP address that the server uses for incoming or outgoing connections."),
        ]),
        CertificateRefused => link("refused certificate", "a certificate was refused", &[
            ("", "The log of the other end says why: the certificate has expired, is from another CA, or is missing."),
        ]),
        PlainHttp => link("TLS and plain", "one end spoke TLS, and the other didn't", &[
            ("etcd", "Compare http:// and https:// in the peer URLs of all members (including those in etcdctl member list) and in the endpoints of their clients."),
            ("", "Compare the TLS settings of both ends, and http:// and https:// in their addresses."),
        ]),
        OtherCluster => link("other cluster ID", "the cluster IDs differed", &[
            ("", "One side was started as a new cluster, and these lines don't say which. Compare --initial-cluster, --initial-cluster-token and the data directories."),
        ]),
        Unresolved => link("name not found", "a name didn't resolve", &[
            ("", "First check whether the server with that name is running: in Docker and Kubernetes, a name resolves only while its container or pod exists. If it is, try to resolve the name where these lines were logged. Until a pod is ready, its headless service also needs publishNotReadyAddresses."),
        ]),
        NoRoute => link("no route", "there was no route to the host", &[
            ("", "Check whether that machine is up and still has the address in these lines, and whether a firewall rejects the port."),
        ]),
        DiskFull => server("disk full", "couldn't write", "its disk was full", &[
            ("", "Free up space on that disk, but don't touch the Raft directory. Then restart the server."),
        ]),
        Corrupt => server("corrupt data", "couldn't use its data", "its data was corrupt", &[
            ("", "Make a copy of its data directory. If a majority is running, remove the member, move its data away, and add the member again. Otherwise, restore a snapshot."),
        ]),
        Removed | RemovedPeer => server("removed", "couldn't join", "it had been removed from the cluster", &[
            ("", "Make a copy of its data directory. A removed member can't rejoin with its old data, so move the data away, and add the member again."),
        ]),
        OwnCluster => server("own cluster", "ran as a cluster of its own", "it was started without data, and with another cluster ID", &[
            ("", "Stop it, and make a copy of its data directory: clients may have written there. Then remove the member, move its data away, and add it with --initial-cluster-state existing."),
        ]),
        Forced => server("own cluster", "began a cluster of its own", "it was started with --force-new-cluster", &[
            ("", "Remove that flag before the next start. The other members are no longer in its cluster."),
        ]),
        WrongMembers => server("wrong members", "couldn't join", "its list of members was wrong", &[
            ("", "Its --name, --initial-advertise-peer-urls and --initial-cluster must agree with etcdctl member list. etcdctl member add prints them."),
        ]),
        WrongToken => server("wrong token", "couldn't read its data", "its token differed", &[
            ("", "Use the token that the cluster was made with: /var/lib/rancher/k3s/server/token on its first server."),
        ]),
        Loopback => server("loopback address", "couldn't be reached", "its address in the configuration was a loopback address", &[
            ("Vault", "Set its cluster_addr to an address that the others can reach."),
            ("", "Let it advertise an address that the others can reach."),
        ]),
        NoSuchAddress => server("no such address", "couldn't listen", "its host didn't have the address that it was configured to listen on", &[
            ("", "Compare that address with ip addr. The network may not be up yet, the address may be that of a NAT, or it may have changed."),
        ]),
        PortInUse => server("port in use", "couldn't listen", "its port was already in use", &[
            ("", "Find the process that is using the port with ss -ltnp. It is often another instance of the same program."),
        ]),
        Denied => server("no permission", "couldn't open a file", "it had no permission for a file", &[
            ("", "Compare the owner and the mode of that file and its directories with the user of the process, and look for SELinux or a systemd sandbox."),
        ]),
        ReadOnly => server("read-only", "couldn't write", "a file was on a read-only file system", &[
            ("", "Check the mount of that path, and ProtectSystem in its unit. The kernel also makes a file system read-only after disk errors: see dmesg."),
        ]),
        OtherVersion => server("other version", "couldn't use its data", "another version had written its data", &[
            ("", "Leave the data as it is. Start the version and edition that wrote it, which is usually the newer one."),
        ]),
        TwoBootstraps => server("own cluster", "didn't add another server", "both were in bootstrap mode, so each was a cluster of one", &[
            ("", "Remove bootstrap, and give all servers the same bootstrap_expect: the number of servers."),
        ]),
        OtherExpect => server("other size", "didn't form a cluster", "the servers had different values of bootstrap_expect", &[
            ("", "Give all servers the same bootstrap_expect, and restart them."),
        ]),
        NoPeers => server("no peers", "couldn't hold an election", "it knew of no peers", &[
            ("Vault", "The cluster was never initialized, or this server has lost its data. Run vault operator init on one server, and check retry_join on the others."),
            ("", "The cluster was never bootstrapped, or this server has lost its data. Check the data directory, and check that as many servers have joined as bootstrap_expect requires."),
        ]),
        NoVoter => server("no voter", "couldn't hold an election", "it wasn't a voter in its own configuration", &[
            ("", "It was removed, isn't promoted yet, or has a new ID. Compare with operator raft list-peers."),
        ]),
        Sealed | StartsSealed => server("sealed", "took no part in Raft", "it was sealed", &[
            ("", "A sealed Vault doesn't vote. Run vault operator unseal on it after each start, or check its auto-unseal."),
        ]),
        Overloaded => server("overloaded", "missed a tick of its timer", "Raft was blocked", &[
            ("", "Look at its disk and its CPU limit."),
        ]),
        Quota => cluster("over quota", "The cluster refused all writes", "its database exceeded the quota", &[
            ("k3s", "Raise --etcd-arg quota-backend-bytes, or make a copy with k3s etcd-snapshot save and compact and defragment etcd. Then run etcdctl alarm disarm."),
            ("", "Raise --quota-backend-bytes, or make a copy with etcdctl snapshot save and compact and defragment each member. Then run etcdctl alarm disarm."),
        ]),
        NoLeader => server("knows no leader", "couldn't serve requests", "it knew of no leader", &[
            ("", "This is a symptom. Add the logs of all servers, from a few minutes before the first of these lines."),
        ]),
        Unpublished => server("not ready", "couldn't finish starting", "its first write wasn't committed in time", &[
            ("", "A member that starts needs a majority. Start the other members, and check that no firewall blocks their peer port."),
        ]),
        Lease => cluster("lease lost", "A Kubernetes controller lost its lease", "it couldn't renew the lease in time", &[
            ("", "Add the logs of etcd and of the API server from that minute. The usual cause is a slow etcd disk, or too little CPU or memory."),
        ]),
    }
}

/// Lines that name the same cause, without a long pause.
pub(super) struct NamedCause {
    pub(super) cause: Cause,
    pub(super) row: Row,
    /// Each server that has it, with the one that its lines are about.
    pairs: Vec<(Option<usize>, Option<usize>)>,
    pub(super) from: Millis,
    pub(super) to: Millis,
    pub(super) count: usize,
    pub(super) lines: Vec<usize>,
    /// Whether the logs don't show its end.
    pub(super) is_lasting: bool,
    /// The time by which it had ended, if a line proves that.
    pub(super) ended_by: Option<Millis>,
    /// When contact was lost, if that had happened with another error before these lines.
    pub(super) lost_at: Option<Millis>,
    /// Whether it has ended with an ordinary start.
    is_of_start: bool,
    episodes: Vec<Episode>,
}

/// In the order of time.
pub(super) fn named_causes(analysis: &Analysis) -> Vec<NamedCause> {
    let silences = Silences::of(analysis);
    let mut groups: BTreeMap<_, Vec<(Millis, Remark)>> = BTreeMap::new();
    for remark in &analysis.remarks {
        let (ClueKind::Names(cause), Some(at)) = (remark.kind, remark.at) else { continue };
        if follows_from_absence(analysis, &silences, cause, at, remark) {
            continue;
        }
        let (cause, by) = match cause {
            RemovedPeer => (Removed, remark.other),
            Loopback => (cause, remark.other),
            StartsSealed => (Sealed, remark.by),
            _ => (cause, remark.by),
        };
        let is_link = row(cause).scope == Scope::Link;
        let remark = Remark {
            by,
            other: remark.other.filter(|other| is_link && Some(*other) != by),
            ..remark.clone()
        };
        groups
            .entry((cause, by.filter(|_| row(cause).scope == Scope::Server)))
            .or_default()
            .push((at, remark));
    }
    let mut all: Vec<NamedCause> = Vec::new();
    for ((cause, _), remarks) in groups {
        // Each start of Vault has the same lines.
        let pause = if cause == Sealed { 10 * SECOND } else { MAX_PAUSE };
        for remarks in remarks.chunk_by(|(one, _), (two, _)| two - one <= pause) {
            let named = NamedCause::new(analysis, &silences, cause, remarks);
            // The other end's reason says more.
            let mut reasons = all.iter().take_while(|other| cause.is_vaguer_than(other.cause));
            // Both ends log a failed handshake, but not in the same millisecond.
            if !reasons.any(|other| other.touches(named.from - SECOND, named.to + SECOND)) {
                all.push(named);
            }
        }
    }
    let own: Vec<Millis> =
        all.iter().filter(|named| named.cause == OwnCluster).map(|named| named.from).collect();
    all.retain(|named| match named.cause {
        OtherCluster => own.iter().all(|from| MINUTE < (from - named.from).abs()),
        // A member says so when it is removed, too. That is no trouble, unless it has started again.
        Removed => {
            let near = between(&analysis.proofs, named.to - 30 * SECOND, named.to + SECOND);
            let mut own = near
                .iter()
                .rev()
                .filter(|proof| named.concerns(proof.by))
                .take_while(|proof| !takes_part(proof));
            own.any(|proof| proof.kind == ClueKind::Starts)
                || near.iter().all(|proof| proof.kind != ClueKind::Removes)
        }
        _ => true,
    });
    all.sort_by_key(|named| named.from);
    all
}

/// Whether a line only names a cause because a server is stopping, or is gone already.
fn follows_from_absence(
    analysis: &Analysis,
    silences: &Silences,
    cause: Cause,
    at: Millis,
    remark: &Remark,
) -> bool {
    match cause {
        NoLeader | Unpublished | NoPeers | NoVoter | Lease => {
            remark.by.is_some_and(|by| analysis.is_stopping(by, at, remark.line))
        }
        // A container loses its name when it stops, and a machine that is down can't be reached.
        Unresolved | NoRoute => {
            let is_gone = |peer: usize| analysis.is_down(peer, at) || silences.since(peer, at).is_some();
            // A line that names no peer may be about any of them.
            let mut peers = (0..analysis.members.len()).filter(|peer| Some(*peer) != remark.by);
            remark.other.map_or_else(|| peers.any(is_gone), is_gone)
        }
        _ => false,
    }
}

impl NamedCause {
    fn new(
        analysis: &Analysis,
        silences: &Silences,
        cause: Cause,
        remarks: &[(Millis, Remark)],
    ) -> NamedCause {
        let last_mentions: BTreeMap<_, _> = remarks
            .iter()
            .map(|(at, remark)| ((remark.by, remark.other), LastMention { analysis, cause, at: *at, remark }))
            .collect();
        let pairs: Vec<_> = last_mentions.keys().copied().collect();
        let ending = last_mentions.values().map(LastMention::ending).max().unwrap_or(Ending::Open);
        let (from, to, row) = (remarks[0].0, remarks[remarks.len() - 1].0, row(cause));
        let episode = |server: usize| {
            let own: Vec<_> = remarks.iter().filter(|(_, remark)| remark.by == Some(server)).collect();
            let text = format!(
                "The log of {} says{}: {}.",
                analysis.name(server),
                analysis.at(own[0].0),
                row.reason
            );
            let lines = own.iter().map(|(_, remark)| remark.line).collect();
            Episode::new(EpisodeKind::Cause(row.label), server, (own[0].0, own[own.len() - 1].0), text, lines)
        };
        let episodes = distinct(pairs.iter().filter_map(|(by, _)| *by)).into_iter().map(episode).collect();
        let lines = shortened(remarks.iter().map(|(_, remark)| remark.line).collect());
        let mut named = NamedCause {
            cause,
            row,
            pairs,
            from,
            to,
            count: remarks.len(),
            lines,
            is_lasting: false,
            ended_by: if let Ending::Proven(at) = ending { Some(at) } else { None },
            lost_at: remarks[0].1.other.and_then(|peer| silences.since(peer, from)),
            is_of_start: false,
            episodes,
        };
        // A start alone doesn't show that a Vault stays sealed: it may fail, or have another storage than Raft.
        let is_proven = |(at, remark): &(Millis, Remark)| {
            remark.kind != ClueKind::Names(StartsSealed)
                || remark.by.is_some_and(|by| {
                    analysis.own[by].first().is_some_and(|first| first.at < *at)
                        && sealed_since(analysis, by, at - 1, analysis.end).is_some()
                })
        };
        // A follower of Nomad or Vault never logs its leader, but it would go on complaining without one.
        let has_passed = (cause.is_symptom() || matches!(cause, NoPeers | NoVoter))
            && remarks.iter().all(|(_, remark)| remark.has_passed);
        named.is_lasting = !has_passed && ending == Ending::Open && remarks.last().is_some_and(is_proven);
        named.is_of_start = !named.is_lasting
            && (cause.is_symptom() || named.row.scope == Scope::Link)
            && named.pairs.iter().all(|(by, _)| {
                by.is_some_and(|by| analysis.is_starting(by, from, to) || has_passed && to - from < MINUTE)
            });
        named
    }

    pub(super) fn touches(&self, from: Millis, to: Millis) -> bool {
        self.from <= to && from <= self.to
    }

    /// Whether its first line is early enough for it to be the cause of a trouble that lasts from `onset` to `end`.
    pub(super) fn is_in_time(&self, onset: Millis, end: Millis) -> bool {
        // Some causes only show when a server tries to connect, or when its election timer fires.
        let shows_late =
            self.row.scope == Scope::Link || matches!(self.cause, NoPeers | NoVoter | Removed | Loopback);
        let delay = if shows_late { MAX_DETECTION_TIME } else { 2 * SECOND };
        // What only keeps a server from reconnecting can prolong a trouble, but doesn't explain one that is over.
        self.from <= onset + delay && (self.lost_at.is_none() || self.from <= end)
    }

    pub(super) fn concerns(&self, server: usize) -> bool {
        self.pairs.iter().any(|(by, other)| [*by, *other].contains(&Some(server)))
    }

    /// Whether it can cost a server its leader. A failed connection may be that of a client, unless it names a peer.
    pub(super) fn is_of_raft(&self) -> bool {
        match self.row.scope {
            Scope::Link => self.pairs.iter().any(|(_, other)| other.is_some()) || self.cause == OtherCluster,
            Scope::Server => !self.cause.is_symptom(),
            Scope::Cluster => false,
        }
    }

    /// Whether it says more than the words of a fatal line that has it.
    pub(super) fn is_reason_to_exit(&self) -> bool {
        !self.cause.is_symptom() && !matches!(self.cause, Sealed | Lease)
    }

    /// How serious it is. While a cluster is set up, some causes are normal.
    pub(super) fn kind(&self) -> Option<InsightKind> {
        Some(match self.cause {
            Lease => InsightKind::Lease,
            // A Vault is sealed at each start and each shutdown, by hand, and before it is initialized.
            cause if cause.needs_exit() || cause == Sealed || self.is_of_start => return None,
            Unpublished if !self.is_lasting => return None,
            NoLeader | Unpublished | Overloaded => InsightKind::Slow,
            _ if self.is_lasting && (self.is_of_raft() || self.cause == Quota) => InsightKind::Failure,
            NoPeers | NoVoter => return None,
            _ if self.row.scope == Scope::Link && !self.is_lasting && self.to - self.from < 30 * SECOND => {
                InsightKind::Errors
            }
            _ => InsightKind::Cause,
        })
    }

    /// Whether it is a failure that had begun by a time, and that the logs show no end of.
    pub(super) fn is_ongoing_failure(&self, at: Millis) -> bool {
        self.kind() == Some(InsightKind::Failure) && self.from <= at && at <= self.to + MAX_PAUSE
    }

    /// The servers that have it. Of failed links, that is the end that all of them share.
    pub(super) fn servers(&self) -> Vec<usize> {
        let links: Vec<[usize; 2]> =
            self.pairs.iter().filter_map(|(by, other)| Some([(*by)?, (*other)?])).collect();
        let shared = links
            .first()
            .and_then(|first| first.iter().find(|end| links.iter().all(|link| link.contains(end))));
        shared.map_or_else(|| distinct(self.pairs.iter().filter_map(|(by, _)| *by)), |shared| vec![*shared])
    }

    /// *a had no contact with b from 10:05:00 on*
    pub(super) fn effect(&self, analysis: &Analysis) -> String {
        let (servers, effect) = (self.servers(), self.row.effect);
        let links = self.pairs.iter().filter(|(_, other)| other.is_some());
        let peers = distinct(
            links.flat_map(|(by, other)| [*by, *other]).flatten().filter(|end| !servers.contains(end)),
        );
        let names = if servers.is_empty() { "A program".to_owned() } else { analysis.names(&servers) };
        let what = match self.row.scope {
            Scope::Cluster => effect.to_owned(),
            Scope::Link if servers.is_empty() && peers.is_empty() => {
                "A program's connections failed".to_owned()
            }
            Scope::Link if peers.is_empty() => format!("Connections of {names} failed"),
            Scope::Link if self.lost_at.is_some() => {
                format!("{names} couldn't reconnect to {}", analysis.names(&peers))
            }
            Scope::Link => format!("{names} {effect} {}", analysis.names(&peers)),
            Scope::Server => format!("{names} {effect}"),
        };
        let is_open = self.is_lasting && analysis.clock.has_times();
        what + &if is_open {
            format!(" from {} on", analysis.time(self.from))
        } else {
            analysis.at(self.from)
        }
    }

    pub(super) fn advice(&self, analysis: &Analysis) -> String {
        let step = |steps: &[(&str, &'static str)]| {
            steps
                .iter()
                .find(|(product, _)| product.is_empty() || *product == analysis.system)
                .map(|(_, step)| *step)
        };
        // New files wouldn't help against a clock that is behind.
        let is_about_files = self.cause <= CertificateRefused && self.cause != CertificateNotYetValid;
        let files = step(CERTIFICATE_FILES).filter(|_| is_about_files);
        // The end that is refused gets this alert.
        let remarks = analysis.remarks_between(self.from, self.to).iter();
        let refused = distinct(
            remarks
                .filter(|remark| remark.kind == ClueKind::Names(CertificateRefused))
                .filter_map(|remark| remark.by),
        );
        let whose = (self.cause < CertificateRefused && !refused.is_empty())
            .then(|| format!("Others refused the certificate of {}.", analysis.names(&refused)));
        whose.as_deref().into_iter().chain(step(self.row.advice)).chain(files).collect::<Vec<_>>().join(" ")
    }

    /// A band in the lane of each server, unless it is normal.
    pub(super) fn into_episodes(self) -> Vec<Episode> {
        if self.kind().is_some() { self.episodes } else { Vec::new() }
    }
}
