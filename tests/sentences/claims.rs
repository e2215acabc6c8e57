//! Checks the claims in sentences.

mod clients;
mod elections;
mod membership;
mod replication;

use std::collections::BTreeMap;
use std::panic::Location;

use raft::{Body, Command, Entries, LogIndex, Membership, Reason, Server, ServerId, ServerSet, Term};
use scenario::Sentence;
use sim::{Event, EventKind};

use super::sections;
use super::watch::Watch;

/// For each phrase with a claim, by its location in this source: whether a sentence contained it.
pub(crate) type Phrases = BTreeMap<(&'static str, u32), (String, bool)>;

/// The mistakes in a sentence, one text for each kind.
pub(crate) fn wrong(watch: &Watch, event: &Event, sentence: &Sentence, phrases: &mut Phrases) -> Vec<String> {
    let text = format!("{}. {}", sentence.headline, sentence.detail);
    let ends_word = |c| matches!(c, ' ' | ',' | '.' | ':' | ';' | '(' | ')' | '\'' | '–');
    let words = text.split(ends_word).collect();
    let mut claims = Claims { watch, text: &text, words, wrong: Vec::new(), phrases };
    claims.of_words();
    if let EventKind::Explained { server, reason } = &event.kind {
        claims.of_numbers(reason);
        match reason {
            Reason::IgnoredStaleReply { term, .. } => claims.of_staleness(*server, *term, sentence),
            _ => claims.of_section(*server, reason, sentence),
        }
        claims.of_reason(*server, reason);
    }
    claims.wrong
}

struct Claims<'a> {
    watch: &'a Watch,
    /// The whole sentence.
    text: &'a str,
    words: Vec<&'a str>,
    wrong: Vec<String>,
    phrases: &'a mut Phrases,
}

impl Claims<'_> {
    /// A claim that must hold regardless of the wording.
    fn is(&mut self, what: &str, so: bool) {
        if !so {
            self.wrong.push(what.to_owned());
        }
    }

    /// A claim that must hold if the sentence contains these words.
    #[track_caller]
    fn says(&mut self, words: &str, so: bool) {
        let (location, is_said) = (Location::caller(), self.text.contains(words));
        let phrase = self.phrases.entry((location.file(), location.line()));
        phrase.or_insert_with(|| (words.to_owned(), false)).1 |= is_said;
        if !so && is_said {
            self.wrong.push(format!("“{}”", words.trim()));
        }
    }

    // ── All sentences ──

    /// Checks the grammar.
    fn of_words(&mut self) {
        let many = ["votes", "entries", "bytes", "servers", "voters", "events", "messages", "are", "have"];
        let plural = self.words.windows(2).any(|pair| pair[0] == "1" && many.contains(&pair[1]));
        self.is("a plural after the number 1", !plural);
        self.is("a plural after “no server”", !self.text.contains("no server have "));
        self.is(
            "the sentence addresses the reader",
            !self.words.iter().any(|word| matches!(*word, "You" | "you" | "your")),
        );
    }

    /// Checks that the servers, terms and indexes exist, and that shares are correct.
    fn of_numbers(&mut self, reason: &Reason) {
        let Watch { world, past, .. } = self.watch;
        let pre_vote = matches!(
            reason,
            Reason::StartedPreVote { .. }
                | Reason::GrantedVote { pre_vote: true, .. }
                | Reason::RefusedVote { pre_vote: true, .. }
                | Reason::CountedVote { pre_vote: true, .. }
                | Reason::WasRefusedVote { pre_vote: true, .. }
        );
        let terms = Term(past.highest_term.0 + u64::from(pre_vote));
        let number = |text: &str| text.parse::<u64>().ok();
        let (mut servers, mut has_terms, mut indexes, mut shares) = (true, true, true, true);
        for pair in self.words.windows(2) {
            if let Some(server) = pair[0].strip_prefix('S').and_then(number) {
                servers &= world.host(ServerId::new(server as u8)).is_some();
            }
            if let ("term", Some(term)) = (pair[0], number(pair[1])) {
                has_terms &= Term(term) <= terms;
            }
            if let ("index" | "entry" | "entries", Some(index)) = (pair[0], number(pair[1])) {
                indexes &= LogIndex(index) <= past.highest_index.next();
            }
        }
        for four in self.words.windows(3) {
            if let (Some(part), "of", Some(all)) = (number(four[0]), four[1], number(four[2])) {
                shares &= part <= all;
            }
        }
        self.is("a server that is not there", servers);
        self.is("a term that no server reached", has_terms);
        self.is("an entry that no server has", indexes);
        self.is("a share larger than the whole", shares);
    }

    fn of_section(&mut self, server: ServerId, reason: &Reason, sentence: &Sentence) {
        let source = sentence.source.expect("a reason has a source");
        let subject = sections::subject(reason, self.was_joint(server, reason));
        self.is(
            &format!("{} ({}) for {subject}", source.section, source.rule),
            sections::speaks_of(source.section, subject)
                && sections::stands_in(source.rule, source.section)
                && sections::states(source.rule, reason),
        );
    }

    /// The section about an ignored message depends on its term and its kind.
    fn of_staleness(&mut self, server: ServerId, term: Term, sentence: &Sentence) {
        let cites = |topic| sentence.source.is_some_and(|source| sections::speaks_of(source.section, topic));
        // The server's term may grow within the step.
        let was_old = self.before(server).is_some_and(|server| term < server.state().current_term());
        let is_old = term < self.after(server).state().current_term();
        let has_right_section = match self.watch.arrived.as_ref().map(|message| &message.body) {
            _ if cites("terms") => is_old,
            _ if was_old => false,
            Some(Body::RequestVoteReply(_)) => cites("elections"),
            Some(Body::AppendEntriesReply(_)) => cites("log replication") || sentence.source.is_none(),
            _ => sentence.source.is_none(),
        };
        self.is("the section about an ignored message", has_right_section);
        self.says("from an earlier term", is_old);
    }

    /// Whether a joint configuration applied before the one in the reason.
    fn was_joint(&self, server: ServerId, reason: &Reason) -> bool {
        let (Reason::ChangedMembership { index, .. } | Reason::AdoptedMembership { index, .. }) = reason
        else {
            return false;
        };
        let log = self.after(server).state().log();
        if log.base_index() < *index {
            return log.membership_at(index.previous()).is_joint();
        }
        // It has already been compacted.
        let arrived = match self.watch.arrived.as_ref().map(|message| &message.body) {
            Some(Body::AppendEntries(append)) => append.entries.clone(),
            _ => Entries::empty(),
        };
        let mut earlier = arrived.iter().rev().filter(|entry| entry.index < *index);
        let last = earlier.find_map(|entry| match entry.command {
            Command::Configure(membership) => Some(membership),
            _ => None,
        });
        let before = || self.before(server).map(|server| server.state().membership());
        last.or_else(before).is_some_and(|membership| membership.is_joint())
    }

    // ── Reasons ──

    fn before(&self, server: ServerId) -> Option<&Server> {
        self.watch.before.get(&server)
    }

    fn after(&self, server: ServerId) -> &Server {
        self.watch.world.server(server).expect("a server that gives a reason is running")
    }

    /// The configuration that the server uses after the event.
    fn membership(&self, server: ServerId) -> Membership {
        self.after(server).state().membership()
    }

    fn flawed(&self) -> bool {
        !self.watch.world.setup().config.flaws.is_empty()
    }

    fn of_reason(&mut self, s: ServerId, reason: &Reason) {
        self.of_starts(s, reason);
        self.of_elections(s, reason);
        self.of_votes(s, reason);
        self.of_replication(s, reason);
        self.of_commitment(s, reason);
        self.of_snapshots_and_clients(s, reason);
        self.of_membership(s, reason);
    }
}

fn progress(leader: &Server, follower: ServerId) -> Option<(LogIndex, LogIndex)> {
    let raft::Role::Leader(role) = leader.role() else { return None };
    let found = role.followers().find(|(id, _)| *id == follower);
    found.map(|(_, progress)| (progress.next_index, progress.match_index))
}

fn all_voters(membership: Membership) -> ServerSet {
    membership.voters.union(membership.outgoing)
}
