//! The wording that we know to be a program's own. With invented names, a message keeps nothing else.

use super::{etcd, hashicorp, wordings};

/// Phrases of Go, the kernel, systemd and the Raft libraries that no other table has, because they prove nothing on their own.
#[rustfmt::skip]
const COMMON: &[&str] = &[
    "error", "fatal", "panic", "failed to", "failed", "failure", "exception", "unable to", "cannot", "can't", "could not", "couldn't",
    "open", "read", "write", "connect", "lookup", "dial tcp", "dial udp", "listen tcp", "read tcp", "write tcp", "remote error", "rpc error",
    "connection refused", "connection reset by peer", "broken pipe", "i/o timeout", "timed out", "timeout", "unexpected EOF", "EOF",
    "context deadline exceeded", "context canceled", "use of closed network connection", "no such file or directory", "not found",
    "permission denied", "operation not permitted", "too many open files", "input/output error", "out of memory", "cannot allocate memory",
    "segmentation fault", "nil pointer dereference", "index out of range", "invalid", "corrupt", "mismatch", "unsupported", "unavailable",
    "Main process exited", "killed", "no leader", "not the leader", "leader changed", "leadership lost", "request timed out",
    "failed to heartbeat to", "failed to appendEntries to", "failed to make requestVote RPC", "failed to contact", "failed to reach",
    "lost TCP streaming connection with remote peer", "prober detected unhealthy status", "apply request took too long",
];

/// All known phrases, the longest first.
pub(super) struct Phrases(Vec<&'static str>);

impl Phrases {
    pub(super) fn new() -> Phrases {
        let patterns = etcd::PATTERNS.iter().chain(hashicorp::PATTERNS).map(|pattern| pattern.0);
        let causes = wordings::CAUSES.iter().map(|wording| wording.0);
        let all = patterns.chain(causes).chain(wordings::ROUTINE.iter().chain(COMMON).copied());
        let mut phrases: Vec<&str> =
            all.map(|phrase| phrase.trim_matches(|c: char| !c.is_alphanumeric())).collect();
        phrases.retain(|phrase| !phrase.is_empty());
        phrases.sort_by_key(|phrase| std::cmp::Reverse(phrase.len()));
        Phrases(phrases)
    }

    /// Replaces each stretch of unknown words with `…`, as in `lookup … no such host`. The result consists of our own copies of the
    /// phrases, so that no letter of the message can get through.
    pub(super) fn only_known(&self, message: &str) -> String {
        let is_in_word = |c: char| c.is_alphanumeric() || "-_…".contains(c);
        let mut kept: Vec<&str> = Vec::new();
        let mut rest = message.trim_start_matches(|c| !is_in_word(c));
        while !rest.is_empty() {
            let begins_rest = |phrase: &&&str| {
                rest.get(..phrase.len()).is_some_and(|start| start.eq_ignore_ascii_case(phrase))
                    && !rest[phrase.len()..].starts_with(is_in_word)
            };
            if let Some(phrase) = self.0.iter().find(begins_rest) {
                kept.push(phrase);
                rest = &rest[phrase.len()..];
            } else {
                if kept.last() != Some(&"…") {
                    kept.push("…");
                }
                rest = rest.trim_start_matches(is_in_word);
            }
            rest = rest.trim_start_matches(|c| !is_in_word(c));
        }
        kept.join(" ")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_message_keeps_its_known_phrases_and_nothing_else() {
        let known = |message| Phrases::new().only_known(message);
        assert_eq!(
            known("dial tcp: lookup acme-geneva on …: no such host"),
            "dial tcp lookup … no such host"
        );
        assert_eq!(known("Failed to open-sesame, readers of 日志"), "failed to …");
    }
}
