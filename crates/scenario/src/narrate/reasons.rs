//! A headline and a detail for every [`Reason`].

use language::{tr, translated};
use raft::{LogIndex, Reason, ServerId, Staleness, Term};

use super::weight::weigh_reason;
use super::words::{client_name, configuration, list, range, share};
use super::{Sentence, Source, elections, membership, reads, replication, snapshots};

/// A server's decision, in words.
pub(crate) fn narrate_reason(server: ServerId, reason: &Reason) -> Sentence {
    let ReasonText { term, headline, detail } = reason_text(server, reason);
    Sentence {
        headline,
        detail,
        source: reason
            .section()
            .zip(reason.rule())
            .map(|(section, rule)| Source { section, rule: rule.name() }),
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

/// Builds the text for a decision that belongs to `term`.
fn in_term(term: Term, headline: String, detail: impl Into<String>) -> ReasonText {
    ReasonText { term: Some(term), headline, detail: detail.into() }
}

/// Builds the text for a decision that isn't tied to a term.
fn without_term(headline: String, detail: impl Into<String>) -> ReasonText {
    ReasonText { term: None, headline, detail: detail.into() }
}

fn reason_text(s: ServerId, reason: &Reason) -> ReasonText {
    match *reason {
        // ── All servers ──
        Reason::Started { term, voted_for, last_index } => {
            in_term(term, tr!("{s} starts in term {term}"), elections::disk(term, voted_for, last_index))
        }
        Reason::HigherTerm { from, old, new } => in_term(
            new,
            tr!("{s} moves from term {old} to term {new}"),
            tr!(
                "A message from {from} carries a higher term. {s} is now a follower, and hasn't voted in the new term yet."
            ),
        ),
        Reason::Applied { index, term } => in_term(
            term,
            tr!("{s} applies entry {index}"),
            translated("The entry is committed, and all entries before it are applied."),
        ),
        Reason::IgnoredStaleReply { from, term, because } => {
            let why = match because {
                Staleness::OldTerm => translated("The message is from an earlier term."),
                Staleness::LateVote => {
                    translated("The answer is late: the server is no longer counting these votes.")
                }
                Staleness::LateRefusal => {
                    translated("It has already retried after this refusal, or has received a newer answer.")
                }
                Staleness::Unawaited => translated("It is no longer waiting for this message."),
            };
            in_term(term, tr!("{s} ignores a message from {from}"), why)
        }

        // ── Elections ──
        Reason::StartedElection { term, cause } => {
            in_term(term, tr!("{s} starts an election for term {term}"), elections::why(cause))
        }
        Reason::StartedPreVote { term, cause } => in_term(
            term.previous(),
            tr!("{s} starts a pre-vote for term {term}"),
            tr!("{} It enters the new term only if a majority agrees.", elections::why(cause)),
        ),
        Reason::BoundByLease { term } => in_term(
            term,
            tr!("{s} does not start an election yet"),
            translated(
                "It may have heard from a leader recently. That leader's read lease relies on it not voting for another server so soon.",
            ),
        ),
        Reason::MayNotCampaign { term } => in_term(
            term,
            tr!("{s} does not start an election"),
            translated("It is not a voter in this cluster, or only a witness, so it can't lead."),
        ),
        Reason::GrantedVote { candidate, term, up_to_date, pre_vote } => in_term(
            elections::own_term(term, pre_vote),
            if pre_vote {
                tr!("{s} would vote for {candidate} in term {term}")
            } else {
                tr!("{s} votes for {candidate} in term {term}")
            },
            elections::why_granted(candidate, up_to_date, pre_vote),
        ),
        Reason::IgnoredCandidate { candidate, term, leader } => {
            in_term(term, tr!("{s} ignores {candidate}'s vote request"), elections::why_ignored(s, leader))
        }
        Reason::RefusedVote { candidate, term, because, pre_vote } => in_term(
            elections::own_term(term, pre_vote),
            if pre_vote {
                tr!("{s} would not vote for {candidate} in term {term}")
            } else {
                tr!("{s} refuses to vote for {candidate} in term {term}")
            },
            elections::why_refused(s, candidate, because, pre_vote),
        ),
        Reason::CountedVote { from, term, votes, needed, joint, pre_vote } => in_term(
            elections::own_term(term, pre_vote),
            elections::counts(s, from, pre_vote),
            elections::votes_of(votes, needed, joint, pre_vote),
        ),
        Reason::WasRefusedVote { from, term, pre_vote: true } => in_term(
            term.previous(),
            tr!("{s} would not get {from}'s vote"),
            tr!("{from} would refuse it in term {term}."),
        ),
        Reason::WasRefusedVote { from, term, pre_vote: false } => {
            in_term(term, tr!("{s} does not get {from}'s vote"), tr!("{from} refuses it in term {term}."))
        }
        Reason::BecameLeader { term, voters, membership, .. } => in_term(
            term,
            tr!("{s} becomes leader of term {term}"),
            tr!("It has the votes of {}: {}.", list(voters), share(membership, voters)),
        ),
        Reason::FollowsLeader { leader, term, was_candidate } => in_term(
            term,
            tr!("{s} follows {leader}, the leader of term {term}"),
            if was_candidate {
                tr!("It was a candidate in this term itself, but {leader} won.")
            } else {
                tr!("It won't start an election as long as it hears from {leader}.")
            },
        ),
        Reason::HeardRivalLeader { rival, term } => in_term(
            term,
            tr!("{s} hears from another leader of term {term}"),
            tr!("{rival} also claims to lead this term. In correct Raft, that is impossible."),
        ),
        Reason::LostQuorum { term } => in_term(
            term,
            tr!("{s} steps down as leader of term {term}"),
            translated("It did not hear from a majority in time, so there may already be a newer leader."),
        ),
        Reason::LeftCluster { term, index } => in_term(
            term,
            tr!("{s} steps down as leader of term {term}"),
            tr!("The configuration in entry {index} is committed, and {s} is not one of its voters."),
        ),

        // ── Replication ──
        Reason::SentHeartbeat { to } => without_term(
            tr!("{s} sends a heartbeat to {to}"),
            translated(
                "A heartbeat is an AppendEntries message without entries. It shows that the leader is still there.",
            ),
        ),
        Reason::SentEntries { to, first, last } => without_term(
            tr!("{s} sends {} to {to}", range(first, last)),
            tr!("As far as {s} knows, {to} does not have this part of the log yet."),
        ),
        Reason::AppendedCommand { client, serial, index, term } => in_term(
            term,
            tr!("{s} appends entry {index}"),
            tr!("It is the leader, so it adds request {serial} of {} to its log.", client_name(client)),
        ),
        Reason::AppendedNoop { index, term } => in_term(
            term,
            tr!("{s} appends an empty entry at index {index}"),
            translated("Once this entry of its own term is committed, so are all entries before it."),
        ),
        Reason::RefusedStaleLeader { leader, leader_term, term, .. } => in_term(
            term,
            tr!("{s} rejects a message from {leader}"),
            tr!("{leader} sent it as leader of term {leader_term}, but {s} is already in term {term}."),
        ),
        Reason::RefusedMismatch { leader, prev_log_index, prev_log_term, own_term } => without_term(
            tr!("{s} rejects a message from {leader}: the logs don't match"),
            replication::mismatch(s, leader, prev_log_index, prev_log_term, own_term),
        ),
        Reason::RefusedToUncommit { leader, from, own_term, leader_term, commit_index } => in_term(
            leader_term,
            tr!("{s} refuses to delete committed entries"),
            tr!(
                "{leader}'s entry {from} is from term {leader_term}, {s}'s from term {own_term}. But {s} knows that the log is committed up to entry {commit_index}. In correct Raft, that is impossible."
            ),
        ),
        Reason::DeletedConflict { from, own_term, leader_term, last } => in_term(
            leader_term,
            tr!("{s} deletes {}", range(from, last)),
            tr!(
                "Its entry {from} is from term {own_term}, the leader's from term {leader_term}. The leader's log wins, so {s} deletes this entry and everything after it."
            ),
        ),
        Reason::AppendedEntries { leader, first, last } => without_term(
            tr!("{s} stores {} from {leader}", range(first, last)),
            if first == LogIndex(1) {
                tr!("The log starts here, so there is no earlier entry to compare.")
            } else {
                let before = first.previous();
                tr!("As far as it knows, the logs match up to entry {before}, so it continues from there.")
            },
        ),
        Reason::MatchedLeader { leader, match_index } => without_term(
            tr!("{s} hears from {leader}"),
            if match_index == LogIndex::ZERO {
                tr!("There are no entries to compare or store yet.")
            } else {
                tr!(
                    "As far as it knows, the logs match up to entry {match_index}. There is nothing new to store."
                )
            },
        ),
        Reason::FollowerMatched { follower, match_index } => without_term(
            tr!("{s} receives {follower}'s confirmation up to entry {match_index}"),
            tr!("{follower} answered that the logs match up to there."),
        ),
        Reason::SteppedBack { follower, next_index } => without_term(
            tr!("{s} resends to {follower} from entry {next_index}"),
            tr!("{follower}'s log did not match, so {s} tries again from an earlier entry."),
        ),
        Reason::DoubtedMismatch { follower, match_index } => without_term(
            tr!("{s} does not resend earlier entries to {follower}"),
            tr!(
                "{follower} has already acknowledged the log up to entry {match_index}. Either this answer is old, or {follower} has lost entries, which this leader will never resend."
            ),
        ),

        // ── Commitment ──
        Reason::Committed { index, entry_term, term, holders, membership, .. } => in_term(
            term,
            tr!("{s} commits entry {index}"),
            replication::why_committed(s, entry_term, term, holders, membership),
        ),
        Reason::WithheldCommit { index, entry_term, term, holders, membership, .. } => in_term(
            term,
            tr!("{s} does not commit entry {index} yet"),
            tr!(
                "{}. But the entry is from term {entry_term}, and a leader only counts copies of entries from its own term, {term} (Figure 8).",
                replication::held_by(s, holders, membership)
            ),
        ),
        Reason::LearnedCommit { commit_index, leader_commit, last_new } if last_new < commit_index => {
            without_term(
                tr!("{s} treats entry {commit_index} as committed"),
                tr!(
                    "The leader has committed up to entry {leader_commit}. {s}'s log is only known to match up to entry {last_new}, but it ignores that."
                ),
            )
        }
        Reason::LearnedCommit { commit_index, leader_commit, last_new } => without_term(
            tr!("{s} learns that entry {commit_index} is committed"),
            tr!(
                "The leader has committed up to entry {leader_commit}, and this message shows that {s}'s log matches up to entry {last_new}."
            ),
        ),

        // ── Snapshots ──
        Reason::TookSnapshot { index, dropped } => without_term(
            tr!("{s} takes a snapshot up to entry {index}"),
            if dropped == 1 {
                tr!("The snapshot replaces one entry in its log.")
            } else {
                tr!("The snapshot replaces {dropped} entries in its log.")
            },
        ),
        Reason::SkippedSnapshot { index } => without_term(
            tr!("{s} takes no snapshot"),
            if index == LogIndex::ZERO {
                tr!("It has not applied any entries yet.")
            } else {
                tr!("Its latest snapshot covers every applied entry, up to entry {index}.")
            },
        ),
        Reason::SentSnapshot { to, index, offset, done } => without_term(
            snapshots::sent(s, to, offset, done),
            tr!(
                "As far as {s} knows, {to} needs entries that {s} has already compacted. The snapshot covers the log up to entry {index}. This part starts at byte {offset}."
            ),
        ),
        Reason::StoredSnapshotPart { leader, index, bytes } => without_term(
            snapshots::stored(s, leader, bytes),
            tr!("The snapshot covers the log up to entry {index}. {s} waits for the rest."),
        ),
        Reason::InstalledSnapshot { leader, index, keeps_suffix, is_witness } => without_term(
            match is_witness {
                true => tr!("{s}, a witness, notes that {leader}'s snapshot ends at entry {index}"),
                false => tr!("{s} installs {leader}'s snapshot up to entry {index}"),
            },
            if keeps_suffix {
                translated("Its log has the snapshot's last entry, so it keeps the entries after it.")
            } else {
                translated(
                    "Its log doesn't have the snapshot's last entry, so the snapshot replaces the whole log.",
                )
            },
        ),
        Reason::IgnoredOldSnapshot { leader, index, commit_index } => without_term(
            tr!("{s} ignores {leader}'s snapshot"),
            tr!(
                "The snapshot covers the log up to entry {index}, but {s} has already committed up to entry {commit_index}."
            ),
        ),

        // ── Clients ──
        Reason::RefusedRequest { leader } => without_term(
            tr!("{s} is not the leader, so it rejects the request"),
            match leader {
                Some(leader) => tr!("As far as it knows, {leader} is the leader."),
                None => tr!("It doesn't know of any leader."),
            },
        ),
        Reason::RefusedCommand { client, leader: Some(leader) } => without_term(
            tr!("{s} is not the leader, so it redirects {}", client_name(client)),
            tr!("As far as it knows, {leader} is the leader."),
        ),
        Reason::RefusedCommand { client, leader: None } => without_term(
            tr!("{s} is not the leader, so it turns {} away", client_name(client)),
            translated("It doesn't know of any leader."),
        ),
        Reason::RefusedInTransfer { client, to } => without_term(
            tr!("{s} rejects a request from {}", client_name(client)),
            tr!("It is transferring leadership to {to}, and doesn't accept requests until that is done."),
        ),
        Reason::OpenedSession { client, index } => without_term(
            tr!("{s} opens a session for {}", client_name(client)),
            tr!(
                "Entry {index} requests it. Servers need the session to tell whether a command has already taken effect."
            ),
        ),
        Reason::ExpiredSession { client } => without_term(
            tr!("{s} drops the session of {}", client_name(client)),
            translated("There are too many sessions, and this is the least recently used."),
        ),
        Reason::SkippedDuplicate { client, serial, index } => without_term(
            tr!("{s} skips entry {index}, a duplicate"),
            tr!("Request {serial} of {}, or a later one, has already taken effect.", client_name(client)),
        ),
        Reason::RefusedWithoutSession { client, session, serial, index } => {
            without_term(tr!("{s} skips entry {index}"), {
                let client = client_name(client);
                match session {
                    Some(_) => tr!(
                        "It can't tell whether request {serial} of {client} has already taken effect, because the client has lost its session."
                    ),
                    None => tr!(
                        "It can't tell whether request {serial} of {client} has already taken effect, because the client has no session."
                    ),
                }
            })
        }
        Reason::DelayedRead { client, serial, term } => in_term(
            term,
            tr!("{s} delays read {serial} of {}", client_name(client)),
            tr!(
                "It has not committed an entry in term {term} yet, so it may not know every committed entry."
            ),
        ),
        Reason::BeganRead { client, serial, read_index, proof } => without_term(
            tr!("{s} starts read {serial} of {} at index {read_index}", client_name(client)),
            reads::pending_proof(proof),
        ),
        Reason::ServedRead { client, serial, read_index, proof } => without_term(
            tr!("{s} answers read {serial} of {}", client_name(client)),
            tr!("{} Its state machine has reached index {read_index}.", reads::obtained_proof(proof)),
        ),

        // ── Membership ──
        Reason::ChangedMembership { index, membership, leaves_joint } => without_term(
            tr!("{s} changes the configuration to {}", configuration(membership)),
            membership::when_effective(index, membership, leaves_joint),
        ),
        Reason::RefusedChange { change, because } => without_term(
            tr!("{s} refuses to {}", membership::requested_change(change)),
            membership::why_change_refused(because),
        ),
        Reason::AdoptedMembership { index, membership, .. } => without_term(
            tr!("{s} switches to the configuration {}", configuration(membership)),
            tr!(
                "A server uses the latest configuration in its log, committed or not. Here, that is entry {index}."
            ),
        ),
        Reason::RolledBackMembership { index, membership } if membership.all().is_empty() => without_term(
            tr!("{s} now knows no configuration"),
            tr!(
                "Its configuration was in entry {index}, which is gone. It waits for another one from a leader."
            ),
        ),
        Reason::RolledBackMembership { index, membership } => without_term(
            tr!("{s} now uses the configuration {}", configuration(membership)),
            tr!(
                "Its configuration was in entry {index}, which is gone. It falls back to the latest one in its log or snapshot."
            ),
        ),

        // ── Leadership transfer ──
        Reason::StartedTransfer { to, match_index, last_index } => without_term(
            tr!("{s} starts transferring leadership to {to}"),
            tr!(
                "It doesn't accept requests until that is done. {}",
                membership::log_progress(to, match_index, last_index)
            ),
        ),
        Reason::PrefersLeader { to } => without_term(
            tr!("{s} sees that {to} should lead"),
            tr!("{to} is a preferred leader, and has confirmed all committed entries."),
        ),
        Reason::Resigned { term } => in_term(
            term,
            tr!("{s} resigns as leader of term {term}"),
            translated(
                "It names no successor. The others don't know, so there is no leader until an election timer runs out.",
            ),
        ),
        Reason::RefusedTransfer { to, because } => without_term(
            tr!("{s} refuses to transfer leadership to {to}"),
            membership::why_transfer_refused(to, because),
        ),
        Reason::ToldToTakeOver { to } => without_term(
            tr!("{s} tells {to} to start an election now"),
            tr!("{to} has the whole log, which the next leader needs."),
        ),
        Reason::AbortedTransfer { to, because } => {
            without_term(tr!("{s} accepts requests again"), membership::why_aborted(to, because))
        }
    }
}
