//! Questions that people have asked in public, with the lessons that answer them.

/// A question that people have asked in public.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct AskedQuestion {
    /// The question.
    pub text: &'static str,
    /// The name of the lesson that answers it.
    pub lesson: &'static str,
}

const fn asked(lesson: &'static str, text: &'static str) -> AskedQuestion {
    AskedQuestion { text, lesson }
}

/// The questions, each below the places where it was asked.
#[rustfmt::skip]
pub const ASKED: &[AskedQuestion] = &[
    // eliben/raft 10, tinykv 358, openraft 2083
    asked("election-deaf-leader", "Must a leader that hears nobody step down?"),
    // etcd 3505, 3453
    asked("membership-dead-majority", "Most members are dead. Why can't I remove them?"),
    // cs.stackexchange 57087
    asked("membership-even-number", "Does Raft need an odd number of servers?"),
    asked("membership-even-number", "Why does one crash stop two servers?"),
    // akka-raft 29, willemt/raft 116
    asked("election-same-candidate", "The same candidate asks twice. Yes again?"),
    // Ratis' user list
    asked("read-follower", "Can I read from a follower?"),
    // eliben/raft 16, adjoint-io/raft 130
    asked("log-late-reply", "An older reply arrives after a newer one. What is matchIndex?"),
    // Stack Overflow 46376293
    asked("log-three-indexes", "commitIndex or lastApplied? Is matchIndex the follower's commit index?"),
    // Stack Overflow 42423824
    asked("membership-more-servers", "Are 100 servers better?"),
    // Stack Overflow 49687177
    asked("bug-lying-server", "Does Raft survive a lying server?"),
    // dqlite 175, rqlite 898, microcloud 291, tarantool 7896, etcd 3009 and 3791, k3s 8217
    asked("ops-last-survivor", "How do I recover when only one server is left?"),
    asked("ops-backup", "What do I lose when I restore a backup?"),
    // hashicorp/raft 211, etcd 10201, raft-rs 68, tarantool 10915, ziti 3600
    asked("ops-preferred-leader", "Can one server lead whenever it's up?"),
    // scylladb 15360, braft 321, rethinkdb 3877
    asked("ops-witness", "Can two data centers survive the loss of one?"),
    // nebula 2723
    asked("ops-clock-jump", "What if the leader's clock is set back?"),
    // openraft 1795
    asked("ops-corrupt-entry", "What if a server can't read an entry?"),
    // nats-server 8320
    asked("ops-slow-apply", "Can a new leader answer before it has applied everything?"),
    // kafka 23168
    asked("ops-resign", "Why is there no leader after a graceful step-down?"),
    // Readers of the paper
    asked("election-voter-runs", "May a server that has voted become a candidate?"),
    asked("client-finds-leader", "How does a client find the leader?"),
    asked("client-finds-leader", "Do followers forward writes to the leader?"),
    asked("apply-fails", "What if a command fails when it is applied?"),
    asked("log-apply-again", "Why isn't commitIndex saved?"),
    asked("disk-fsync", "What does fsync have to do with Raft?"),
    asked("read-lease-transfer", "Is a lease safe during a leadership transfer?"),
];
