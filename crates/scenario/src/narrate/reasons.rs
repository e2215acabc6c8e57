//! A headline and a detail for every [`Reason`].

use raft::{LogIndex, Reason, ServerId, Term};

use super::weight::weigh_reason;
use super::words::{client_name, configuration, list, range, share};
use super::{Sentence, Source, elections, membership, reads, replication, snapshots};

/// A server's decision, in words.
pub(crate) fn narrate_reason(server: ServerId, reason: &Reason) -> Sentence {
    let ReasonText { term, headline, detail } = reason_text(server, reason);
    Sentence {
        headline,
        detail,
        source: Some(Source { section: reason.section(), rule: reason.rule().name() }),
        server: Some(server),
        term,
        weight: weigh_reason(reason),
        predictions: Vec::new(),
    }
}

/// The text for a reason.
struct ReasonText {
    term: Option<Term>,
    headline: String,
    detail: String,
}

/// Text about a server in a term.
fn in_term(term: Term, headline: String, detail: impl Into<String>) -> ReasonText {
    ReasonText { term: Some(term), headline, detail: detail.into() }
}

/// Text that needs no term.
fn without_term(headline: String, detail: impl Into<String>) -> ReasonText {
    ReasonText { term: None, headline, detail: detail.into() }
}

fn reason_text(s: ServerId, reason: &Reason) -> ReasonText {
    match *reason {
        // ── All servers ──
        Reason::Started { term, voted_for, last_index } => {
            in_term(term, format!("{s} starts in term {term}"), elections::disk(term, voted_for, last_index))
        }
        Reason::HigherTerm { from, old, new } => in_term(
            new,
            format!("{s} moves from term {old} to term {new}"),
            format!(
                "A message from {from} carries a higher term. {s} is now a follower, and hasn't voted in the new term yet."
            ),
        ),
        Reason::Applied { index, term } => in_term(
            term,
            format!("{s} applies entry {index}"),
            "The entry is committed, and all entries before it are applied.",
        ),
        Reason::IgnoredStaleReply { from, term } => {
            in_term(term, format!("{s} ignores a message from {from}"), "The message is out of date.")
        }

        // ── Elections ──
        Reason::StartedElection { term, cause } => {
            in_term(term, format!("{s} starts an election for term {term}"), elections::why(cause))
        }
        Reason::StartedPreVote { term, cause } => in_term(
            term.previous(),
            format!("{s} starts a pre-vote for term {term}"),
            format!("{} It enters the new term only if a majority agrees.", elections::why(cause)),
        ),
        Reason::BoundByLease { term } => in_term(
            term,
            format!("{s} does not start an election yet"),
            "It may have heard from a leader recently. That leader's read lease relies on it not voting for another server so soon.",
        ),
        Reason::MayNotCampaign { term } => in_term(
            term,
            format!("{s} does not start an election"),
            "It is not a voter in this cluster, or only a witness, so it can't lead.",
        ),
        Reason::GrantedVote { candidate, term, up_to_date, pre_vote } => in_term(
            elections::own_term(term, pre_vote),
            format!("{s} {} for {candidate} in term {term}", if pre_vote { "would vote" } else { "votes" }),
            elections::why_granted(candidate, up_to_date, pre_vote),
        ),
        Reason::IgnoredCandidate { candidate, term, leader } => in_term(
            term,
            format!("{s} ignores {candidate}'s vote request"),
            elections::why_ignored(s, leader),
        ),
        Reason::RefusedVote { candidate, term, because, pre_vote } => in_term(
            elections::own_term(term, pre_vote),
            format!(
                "{s} {} vote for {candidate} in term {term}",
                if pre_vote { "would not" } else { "refuses to" }
            ),
            elections::why_refused(s, candidate, because, pre_vote),
        ),
        Reason::CountedVote { from, term, votes, needed, joint, pre_vote } => in_term(
            elections::own_term(term, pre_vote),
            elections::counts(s, from, pre_vote),
            elections::votes_of(votes, needed, joint, if pre_vote { "would have" } else { "has" }),
        ),
        Reason::WasRefusedVote { from, term, pre_vote: true } => in_term(
            term.previous(),
            format!("{s} would not get {from}'s vote"),
            format!("{from} would refuse it in term {term}."),
        ),
        Reason::WasRefusedVote { from, term, pre_vote: false } => in_term(
            term,
            format!("{s} does not get {from}'s vote"),
            format!("{from} refuses it in term {term}."),
        ),
        Reason::BecameLeader { term, voters, membership, .. } => in_term(
            term,
            format!("{s} becomes leader of term {term}"),
            format!("It has the votes of {}: {}.", list(voters), share(membership, voters)),
        ),
        Reason::FollowsLeader { leader, term, was_candidate } => in_term(
            term,
            format!("{s} follows {leader}, the leader of term {term}"),
            if was_candidate {
                format!("It was a candidate in this term itself, but {leader} won.")
            } else {
                format!("It won't start an election as long as it hears from {leader}.")
            },
        ),
        Reason::HeardRivalLeader { rival, term } => in_term(
            term,
            format!("{s} hears from another leader of term {term}"),
            format!("{rival} also claims to lead this term. In correct Raft, that is impossible."),
        ),
        Reason::LostQuorum { term } => in_term(
            term,
            format!("{s} steps down as leader of term {term}"),
            "It did not hear from a majority in time, so there may already be a newer leader.",
        ),
        Reason::LeftCluster { term, index } => in_term(
            term,
            format!("{s} steps down as leader of term {term}"),
            format!("The configuration in entry {index} is committed, and {s} is not one of its voters."),
        ),

        // ── Replication ──
        Reason::SentHeartbeat { to } => without_term(
            format!("{s} sends a heartbeat to {to}"),
            "A heartbeat is an AppendEntries message without entries. It shows that the leader is still there.",
        ),
        Reason::SentEntries { to, first, last } => without_term(
            format!("{s} sends {} to {to}", range(first, last)),
            format!("As far as {s} knows, {to} does not have this part of the log yet."),
        ),
        Reason::AppendedCommand { client, serial, index, term } => in_term(
            term,
            format!("{s} appends entry {index}"),
            format!("It is the leader, so it adds request {serial} of {} to its log.", client_name(client)),
        ),
        Reason::AppendedNoop { index, term } => in_term(
            term,
            format!("{s} appends an empty entry at index {index}"),
            "Once this entry of its own term is committed, so are all entries before it.",
        ),
        Reason::RefusedStaleLeader { leader, leader_term, term } => in_term(
            term,
            format!("{s} rejects a message from {leader}"),
            format!("{leader} sent it as leader of term {leader_term}, but {s} is already in term {term}."),
        ),
        Reason::RefusedMismatch { leader, prev_log_index, prev_log_term, own_term } => without_term(
            format!("{s} rejects a message from {leader}: the logs don't match"),
            replication::mismatch(s, leader, prev_log_index, prev_log_term, own_term),
        ),
        Reason::RefusedToUncommit { leader, from, own_term, leader_term, commit_index } => in_term(
            leader_term,
            format!("{s} refuses to delete committed entries"),
            format!(
                "{leader}'s entry {from} is from term {leader_term}, {s}'s from term {own_term}. But {s} knows that the log is committed up to entry {commit_index}. In correct Raft, that is impossible."
            ),
        ),
        Reason::DeletedConflict { from, own_term, leader_term, last } => in_term(
            leader_term,
            format!("{s} deletes {}", range(from, last)),
            format!(
                "Its entry {from} is from term {own_term}, the leader's from term {leader_term}. The leader's log wins, so {s} deletes this entry and everything after it."
            ),
        ),
        Reason::AppendedEntries { leader, first, last } => without_term(
            format!("{s} stores {} from {leader}", range(first, last)),
            if first == LogIndex(1) {
                "The log starts here, so there is no earlier entry to compare.".to_owned()
            } else {
                let before = first.previous();
                format!(
                    "As far as it knows, the logs match up to entry {before}, so it continues from there."
                )
            },
        ),
        Reason::MatchedLeader { leader, match_index } => without_term(
            format!("{s} hears from {leader}"),
            if match_index == LogIndex::ZERO {
                "There are no entries to compare or store yet.".to_owned()
            } else {
                format!(
                    "As far as it knows, the logs match up to entry {match_index}. There is nothing new to store."
                )
            },
        ),
        Reason::FollowerMatched { follower, match_index } => without_term(
            format!("{s} receives {follower}'s confirmation up to entry {match_index}"),
            format!("{follower} answered that the logs match up to there."),
        ),
        Reason::SteppedBack { follower, next_index } => without_term(
            format!("{s} retries {follower} from entry {next_index}"),
            format!("{follower}'s log did not match, so {s} tries again from an earlier entry."),
        ),
        Reason::DoubtedMismatch { follower, match_index } => without_term(
            format!("{s} does not retry {follower} from an earlier entry"),
            format!(
                "{follower} has already acknowledged the log up to entry {match_index}. Either this answer is old, or {follower} has lost entries. The next heartbeat will show which."
            ),
        ),

        // ── Commitment ──
        Reason::Committed { index, entry_term, term, holders, membership, .. } => in_term(
            term,
            format!("{s} commits entry {index}"),
            replication::why_committed(entry_term, term, holders, membership),
        ),
        Reason::WithheldCommit { index, entry_term, term, holders, membership, .. } => in_term(
            term,
            format!("{s} does not commit entry {index} yet"),
            format!(
                "{}. But the entry is from term {entry_term}, and a leader only counts copies of entries from its own term, {term} (Figure 8).",
                replication::held_by(holders, membership)
            ),
        ),
        Reason::LearnedCommit { commit_index, leader_commit, last_new } if last_new < commit_index => {
            without_term(
                format!("{s} treats entry {commit_index} as committed"),
                format!(
                    "The leader has committed up to entry {leader_commit}. {s}'s log is only known to match up to entry {last_new}, but it ignores that."
                ),
            )
        }
        Reason::LearnedCommit { commit_index, leader_commit, last_new } => without_term(
            format!("{s} learns that entry {commit_index} is committed"),
            format!(
                "The leader has committed up to entry {leader_commit}, and this message shows that {s}'s log matches up to entry {last_new}."
            ),
        ),

        // ── Snapshots ──
        Reason::TookSnapshot { index, dropped } => without_term(
            format!("{s} takes a snapshot up to entry {index}"),
            if dropped == 1 {
                "The snapshot replaces one entry in its log.".to_owned()
            } else {
                format!("The snapshot replaces {dropped} entries in its log.")
            },
        ),
        Reason::SkippedSnapshot { index } => without_term(
            format!("{s} takes no snapshot"),
            if index == LogIndex::ZERO {
                "It has not applied any entries yet.".to_owned()
            } else {
                format!("Its latest snapshot covers every applied entry, up to entry {index}.")
            },
        ),
        Reason::SentSnapshot { to, index, offset, done } => without_term(
            format!("{s} sends {} of its snapshot to {to}", snapshots::piece(offset, done)),
            format!(
                "As far as {s} knows, {to} needs entries that {s} has already compacted. The snapshot covers the log up to entry {index}. This part starts at byte {offset}."
            ),
        ),
        Reason::StoredSnapshotPart { leader, index, bytes } => without_term(
            snapshots::stored(s, leader, bytes),
            format!("The snapshot covers the log up to entry {index}. {s} waits for the rest."),
        ),
        Reason::InstalledSnapshot { leader, index, keeps_suffix, is_witness } => without_term(
            match is_witness {
                true => format!("{s}, a witness, notes that {leader}'s snapshot ends at entry {index}"),
                false => format!("{s} installs {leader}'s snapshot up to entry {index}"),
            },
            if keeps_suffix {
                "Its own entry there is the same, so it keeps the entries after it."
            } else {
                "Its own log does not have the same entry there, so the snapshot replaces the whole log."
            },
        ),
        Reason::IgnoredOldSnapshot { leader, index, commit_index } => without_term(
            format!("{s} ignores {leader}'s snapshot"),
            format!(
                "The snapshot covers the log up to entry {index}, but {s} has already committed up to entry {commit_index}."
            ),
        ),

        // ── Clients ──
        Reason::RefusedRequest { leader } => without_term(
            format!("{s} is not the leader, so it rejects the request"),
            match leader {
                Some(leader) => format!("As far as it knows, {leader} is the leader."),
                None => "It doesn't know of any leader.".to_owned(),
            },
        ),
        Reason::RefusedCommand { client, leader: Some(leader) } => without_term(
            format!("{s} is not the leader, so it redirects {}", client_name(client)),
            format!("As far as it knows, {leader} is the leader."),
        ),
        Reason::RefusedCommand { client, leader: None } => without_term(
            format!("{s} is not the leader, so it turns {} away", client_name(client)),
            "It doesn't know of any leader.",
        ),
        Reason::RefusedInTransfer { client, to } => without_term(
            format!("{s} rejects a request from {}", client_name(client)),
            format!("It is transferring leadership to {to}, and doesn't accept requests until that is done."),
        ),
        Reason::OpenedSession { client, index } => without_term(
            format!("{s} opens a session for {}", client_name(client)),
            format!(
                "Entry {index} requests it. Servers need the session to tell whether a command has already taken effect."
            ),
        ),
        Reason::ExpiredSession { client } => without_term(
            format!("{s} drops the session of {}", client_name(client)),
            "There are too many sessions, and this one was unused the longest.",
        ),
        Reason::SkippedDuplicate { client, serial, index } => without_term(
            format!("{s} skips entry {index}, a duplicate"),
            format!("Request {serial} of {}, or a later one, has already taken effect.", client_name(client)),
        ),
        Reason::RefusedWithoutSession { client, session, serial, index } => without_term(
            format!("{s} skips entry {index}"),
            format!(
                "It can't tell whether request {serial} of {} has already taken effect, because the client {}.",
                client_name(client),
                if session.is_some() { "has lost its session" } else { "has no session" },
            ),
        ),
        Reason::DelayedRead { client, serial, term } => in_term(
            term,
            format!("{s} delays read {serial} of {}", client_name(client)),
            format!(
                "It has not committed an entry in term {term} yet, so it may not know every committed entry."
            ),
        ),
        Reason::BeganRead { client, serial, read_index, proof } => without_term(
            format!("{s} starts read {serial} of {} at index {read_index}", client_name(client)),
            reads::pending_proof(proof),
        ),
        Reason::ServedRead { client, serial, read_index, proof } => without_term(
            format!("{s} answers read {serial} of {}", client_name(client)),
            format!(
                "{} when the read arrived. Its state machine has reached index {read_index}.",
                reads::obtained_proof(proof)
            ),
        ),

        // ── Membership ──
        Reason::ChangedMembership { index, membership, leaves_joint } => without_term(
            format!("{s} changes the configuration to {}", configuration(membership)),
            membership::when_effective(index, membership, leaves_joint),
        ),
        Reason::RefusedChange { change, because } => without_term(
            format!("{s} refuses to {}", membership::requested_change(change)),
            membership::why_change_refused(because),
        ),
        Reason::AdoptedMembership { index, membership, .. } => without_term(
            format!("{s} switches to the configuration {}", configuration(membership)),
            format!(
                "A server uses the latest configuration in its log, committed or not. Here, that is entry {index}."
            ),
        ),
        Reason::RolledBackMembership { index, membership } => without_term(
            format!("{s} goes back to the configuration {}", configuration(membership)),
            format!("Entry {index}, which held a different configuration, is no longer in its log."),
        ),

        // ── Leadership transfer ──
        Reason::StartedTransfer { to, match_index, last_index } => without_term(
            format!("{s} starts transferring leadership to {to}"),
            format!(
                "It doesn't accept requests until that is done. {}",
                membership::log_progress(to, match_index, last_index)
            ),
        ),
        Reason::PrefersLeader { to } => without_term(
            format!("{s} sees that {to} should lead"),
            format!("{to} is a preferred leader, and has confirmed all committed entries."),
        ),
        Reason::Resigned { term } => in_term(
            term,
            format!("{s} resigns as leader of term {term}"),
            "It names no successor. The others don't know, so there is no leader until an election timer runs out.",
        ),
        Reason::RefusedTransfer { to, because } => without_term(
            format!("{s} refuses to transfer leadership to {to}"),
            membership::why_transfer_refused(to, because),
        ),
        Reason::ToldToTakeOver { to } => without_term(
            format!("{s} tells {to} to start an election now"),
            format!("{to} has the whole log, which the next leader needs."),
        ),
        Reason::AbortedTransfer { to, because } => {
            without_term(format!("{s} accepts requests again"), membership::why_aborted(to, because))
        }
    }
}
