//! The messages that name a cause, and those that mean nothing. `infer/causes.rs` has what we say about each cause. A message
//! that may have several causes has no row here: it is only quoted.

use super::pattern::Library;
use crate::clue::Cause::{self, *};

/// Words of a message, their cause, and in which source and versions they were found. Other versions may have them, too.
pub(super) type Wording = (&'static str, Cause, &'static str);

#[rustfmt::skip]
pub(super) const CAUSES: &[Wording] = &[
    // Errors of Go and of the kernel, which each product passes on.
    ("certificate has expired or is not yet valid", CertificateOutOfDate, "Go crypto/x509"),
    // Go also sends this alert for a certificate that is not yet valid.
    ("tls: expired certificate", CertificateOutOfDate, "Go crypto/tls"),
    ("certificate signed by unknown authority", UnknownAuthority, "Go crypto/x509"),
    ("tls: unknown certificate authority", UnknownAuthority, "Go crypto/tls"),
    ("x509: certificate is valid for", WrongName, "Go crypto/x509"),
    ("certificate is not valid for any names", WrongName, "Go crypto/x509"),
    ("doesn't contain any IP SANs", WrongName, "Go crypto/x509"),
    ("tls: bad certificate", CertificateRefused, "Go crypto/tls"),
    ("first record does not look like a TLS handshake", PlainHttp, "Go crypto/tls"),
    ("server gave HTTP response to HTTPS client", PlainHttp, "Go net/http"),
    ("no such host", Unresolved, "Go net"),
    ("server misbehaving", Unresolved, "Go net"),
    ("no route to host", NoRoute, "Go syscall"),
    ("network is unreachable", NoRoute, "Go syscall"),
    ("bind: cannot assign requested address", NoSuchAddress, "Go syscall"),
    ("address already in use", PortInUse, "Go syscall"),
    (": permission denied", Denied, "Go syscall"),
    ("read-only file system", ReadOnly, "Go syscall"),
    ("no space left on device", DiskFull, "Go syscall"),

    ("does not match any of DNSNames", WrongName, "etcd 3.3 to 3.6"),
    ("cluster ID mismatch", OtherCluster, "etcd 3.3 to 3.6"),
    ("exceeded backend quota", Quota, "etcd 3.3 to 3.6"),
    ("database space exceeded", Quota, "etcd 3.3 to 3.6"),
    ("\"alarm\":\"NOSPACE\"", Quota, "etcd 3.4 to 3.6"),
    ("\"alarm\": \"NOSPACE\"", Quota, "etcd 3.4 to 3.6, in the console format"),
    ("alarm NOSPACE raised", Quota, "etcd 3.3 and 3.4"),
    ("alarm:NOSPACE", Quota, "etcd 3.4"),
    ("wal: crc mismatch", Corrupt, "etcd 3.3 to 3.6"),
    ("walpb: crc mismatch", Corrupt, "etcd 3.3 to 3.6"),
    ("permanently removed from the cluster", Removed, "etcd 3.3 to 3.6"),
    ("from remote peer because it was removed", RemovedPeer, "etcd 3.4 to 3.6"),
    ("since it was removed", RemovedPeer, "etcd 3.4"),
    ("member count is unequal", WrongMembers, "etcd 3.3 to 3.6"),
    ("couldn't find local name", WrongMembers, "etcd 3.3 to 3.6"),
    ("but missing from --initial-", WrongMembers, "etcd 3.3 to 3.6"),
    ("cluster cannot be downgraded", OtherVersion, "etcd, release unknown"),
    ("invalid downgrade; server version is lower", OtherVersion, "etcd, release unknown"),
    ("forcing restart ", Forced, "etcd 3.3 to 3.6"),
    ("A tick missed to fire", Overloaded, "etcd 3.3 to 3.6"),
    ("no leader at term ", NoLeader, "etcd 3.3 to 3.6"),
    ("etcdserver: no leader", NoLeader, "etcd 3.4"),
    ("publish error: etcdserver: request timed out", Unpublished, "etcd 3.4"),
    ("failed to publish local member to cluster", Unpublished, "etcd 3.4"),
    ("encrypted with different token", WrongToken, "k3s, release unknown"),
    ("failed to renew lease", Lease, "Kubernetes 1.20 to 1.35"),
    ("leaderelection lost", Lease, "Kubernetes and k3s, release unknown"),
    ("leader election lost", Lease, "Kubernetes controller-runtime, release unknown"),

    ("no known peers, aborting election", NoPeers, "hashicorp/raft from 1.1.1"),
    ("not part of stable configuration", NoVoter, "hashicorp/raft from 1.1.1"),
    ("not triggering a leader election", NoVoter, "hashicorp/raft from 1.3.2"),
    ("Unrecognized msg type", OtherVersion, "Consul and Nomad, release unknown"),
    ("No cluster leader", NoLeader, "Consul of 2026, and Nomad from 1.0"),
    ("should be in bootstrap mode", TwoBootstraps, "Consul and Nomad, release unknown"),
    ("has a conflicting expect value", OtherExpect, "Consul and Nomad, release unknown"),
    ("vault is sealed", Sealed, "Vault 1.14 and 2.0"),
    ("proxy environment: http_proxy", StartsSealed, "Vault 2.0"),
    ("incrementing seal generation", StartsSealed, "Vault 2.0"),
];

/// Whether words at this offset of a line mean their cause.
pub(super) fn fits((_, cause, _): &Wording, line: &str, at: usize) -> bool {
    let has = |words: &[&str]| words.iter().any(|words| line.contains(words));
    match cause {
        // An API also denies permission, but not after a file's path.
        Denied => {
            line[..at].rsplit(' ').next().is_some_and(|path| path.contains('/') && !path.contains("://"))
        }
        // In the list of errors of an answer, it is about another Vault.
        Sealed => !line[..at].ends_with("* "),
        // Vault's secrets have leases, too. A controller that shuts down cancels its renewal.
        Lease => has(&["leaderelection", "leader election"]) && !line[at..].ends_with("context canceled"),
        // The kernel has the same error for its limits on file watches and cgroups.
        DiskFull => !has(&["inotify", "fsnotify", "/sys/fs/cgroup"]),
        // The authority is known, but Go no longer accepts its signature: `(possibly because of "… insecure algorithm SHA1-RSA")`.
        UnknownAuthority => !has(&["insecure algorithm"]),
        // Only a timeout points to a missing majority.
        Unpublished => !has(&["\"error\""]) || has(&["timed out", "deadline exceeded"]),
        _ => true,
    }
}

/// The cause of a wording. `text` is its line from the wording on, because the end may tell two causes apart.
pub(super) fn cause((_, cause, _): &Wording, text: &str) -> Cause {
    match cause {
        // `… is not yet valid: current time 2026-03-04T10:05:03Z is after 2026-03-04T10:00:00Z`
        CertificateOutOfDate if text.contains(" is after ") => CertificateExpired,
        CertificateOutOfDate if text.contains(" is before ") => CertificateNotYetValid,
        _ => *cause,
    }
}

/// Whether a line that has the words of a cause reports its end.
pub(super) fn is_over(cause: Cause, line: &str) -> bool {
    cause == Quota && ["disarmed", "deactivated", "DEACTIVATE"].iter().any(|words| line.contains(words))
}

/// Whether a message is about the cluster's own servers or data.
pub(super) fn is_of_raft(message: &str) -> bool {
    #[rustfmt::skip]
    const MARKS: [&str; 13] = [
        "raft", "Raft", "peer-id", "peer_id", "member-id", "on peer endpoint", ":2380", "wal: ", "wal/", "/wal", "/member/", "mvcc", "name conflicts",
    ];
    MARKS.iter().any(|mark| message.contains(mark))
}

/// Whether a message is about what runs on the servers or uses them: a health check, a container, a task or a client.
pub(super) fn is_foreign(message: &str) -> bool {
    #[rustfmt::skip]
    const MARKS: [&str; 15] = [
        "agent: Check ", "agent: check ", " check=", "\"check\":", "ImagePull", "PullImage", "ErrImage", "pod_workers", "kubelet",
        " http: ", ".http: ", ".http\"", " dns: ", " client.", "on client endpoint",
    ];
    !message.contains("rafthttp") && MARKS.iter().any(|mark| message.contains(mark))
}

/// The library whose products have a message, unless any program may.
pub(super) fn library((.., source): &Wording) -> Option<Library> {
    match source.split([' ', ',']).next() {
        Some("Go") => None,
        Some("etcd" | "k3s" | "Kubernetes") => Some(Library::Etcd),
        _ => Some(Library::Hashicorp),
    }
}

/// Warnings of a healthy cluster, and those that only repeat a line that we read.
pub(super) const ROUTINE: &[&str] = &[
    "simple token is not cryptographically signed",
    "Running http and grpc server on single port",
    "Deprecated '--",
    "mTLS is not configured",
    "TCP streaming connection",
    "failed to find local node",
    "failed to find remote peer in cluster",
    "failed to find member ",
    "failed to reach the peer",
    "failed to get version",
    "cannot get the version of member",
    "server is likely overloaded",
    "data-dir used by this member must be removed",
    "appendEntries rejected, sending older logs",
    "Election timeout reached, restarting election",
];
