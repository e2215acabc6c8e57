//! Reads the arguments and results of RPCs, as in Figure 2.

use std::borrow::Cow;

use raft::{LogIndex, ServerId, Term};
use sim::{Letter, Says, Sent};

use crate::events::term_lists::TermListCache;
use crate::objects::json::{self, FoldedWord};

/// The RPCs of Figure 2 and Figure 13.
#[derive(Clone, Copy)]
pub(crate) enum Rpc {
    RequestVote,
    AppendEntries,
    InstallSnapshot,
}

/// The arguments of an RPC.
pub(crate) struct Args<'a> {
    /// The name of the candidate or leader.
    pub(crate) caller: Option<Cow<'a, str>>,
    pub(crate) term: Option<Term>,
    pub(crate) says: Says,
    /// The fields of the content that are missing, or whose value isn't understood.
    pub(crate) missing: Vec<&'static str>,
}

/// The results of an RPC.
#[derive(Default)]
pub(crate) struct RpcResults {
    pub(crate) term: Option<Term>,
    /// `voteGranted` or `success`.
    pub(crate) grants: Option<bool>,
    /// Whether it has a term that isn't understood.
    has_invalid_term: bool,
}

impl Rpc {
    pub(crate) fn named(name: &str) -> Option<Rpc> {
        match &*FoldedWord::new(name) {
            "requestvote" => Some(Rpc::RequestVote),
            "appendentries" => Some(Rpc::AppendEntries),
            "installsnapshot" => Some(Rpc::InstallSnapshot),
            _ => None,
        }
    }

    pub(crate) fn name(self) -> &'static str {
        match self {
            Rpc::RequestVote => "RequestVote",
            Rpc::AppendEntries => "AppendEntries",
            Rpc::InstallSnapshot => "InstallSnapshot",
        }
    }

    /// The argument with the name of the sender.
    pub(crate) fn caller(self) -> &'static str {
        match self {
            Rpc::RequestVote => "args.candidateId",
            Rpc::AppendEntries | Rpc::InstallSnapshot => "args.leaderId",
        }
    }
}

impl Args<'_> {
    pub(crate) fn read<'a>(rpc: Rpc, object: &'a str, lists: &mut TermListCache) -> Option<Args<'a>> {
        let mut caller = None;
        let mut term = None;
        // The last entry of a candidate, the entry before the new ones, or the last one in a snapshot.
        let (mut index, mut index_term) = (None, None);
        let (mut leader_commit, mut entries) = (None, None);
        let mut pre_vote = false;
        let is_complete = json::fields(object, |name, value| match name {
            "candidateid" | "leaderid" => caller = json::text(value),
            "term" => term = json::number(value).map(Term),
            "lastlogindex" | "prevlogindex" | "lastincludedindex" => index = json::index(value),
            "lastlogterm" | "prevlogterm" | "lastincludedterm" => index_term = json::log_term(value),
            "leadercommit" => leader_commit = json::index(value),
            "entries" => entries = read_entries(value, lists),
            "prevote" => pre_vote = value == "true",
            _ => {}
        });
        let mut missing = Vec::new();
        let mut check = |is_known: bool, field| {
            if !is_known {
                missing.push(field);
            }
        };
        match rpc {
            Rpc::RequestVote => {
                check(index.is_some(), "args.lastLogIndex");
                check(index_term.is_some(), "args.lastLogTerm");
            }
            Rpc::AppendEntries => {
                check(index.is_some(), "args.prevLogIndex");
                check(index_term.is_some(), "args.prevLogTerm");
                check(entries.is_some(), "args.entries");
                check(leader_commit.is_some(), "args.leaderCommit");
            }
            Rpc::InstallSnapshot => {
                check(index.is_some(), "args.lastIncludedIndex");
                check(index_term.is_some(), "args.lastIncludedTerm");
            }
        }
        let (index, index_term) = (index.unwrap_or_default(), index_term.unwrap_or_default());
        let says = match rpc {
            Rpc::RequestVote => {
                Says::RequestVote { last_log_index: index, last_log_term: index_term, pre_vote }
            }
            Rpc::AppendEntries => Says::AppendEntries {
                prev_log_index: index,
                prev_log_term: index_term,
                entries: entries.unwrap_or(Sent::Count(0)),
                leader_commit: leader_commit.unwrap_or_default(),
            },
            Rpc::InstallSnapshot => {
                Says::InstallSnapshot { last_included_index: index, last_included_term: index_term }
            }
        };
        is_complete.then_some(Args { caller, term, says, missing })
    }

    /// Whether the last entry that the request covers is unknown. A reply depends on nothing else.
    fn is_last_new_unknown(&self) -> bool {
        let decides = ["args.prevLogIndex", "args.entries", "args.lastIncludedIndex"];
        self.missing.iter().any(|field| decides.contains(field))
    }
}

impl RpcResults {
    pub(crate) fn read(object: &str) -> Option<RpcResults> {
        let mut reply = RpcResults::default();
        let is_complete = json::fields(object, |name, value| match name {
            "term" => {
                reply.term = json::number(value).map(Term);
                reply.has_invalid_term = reply.term.is_none() && value != "null";
            }
            "votegranted" | "success" => reply.grants = json::boolean(value),
            _ => {}
        });
        is_complete.then_some(reply)
    }

    /// The message to this server, which also depends on the request. `missing` gets the fields that are missing.
    pub(crate) fn letter(
        &self,
        to: ServerId,
        args: &Args,
        missing: &mut Vec<&'static str>,
    ) -> Option<Letter> {
        let asked = args.term?;
        // A server has at least the term of the request that it handles, so the program has left out a term of 0.
        let term = self.term.filter(|term| *term != Term::ZERO || asked == Term::ZERO);
        let granted = self.grants.unwrap_or_default();
        let (says, result) = match &args.says {
            Says::RequestVote { pre_vote, .. } => {
                (Says::Vote { granted, pre_vote: *pre_vote }, Some("reply.voteGranted"))
            }
            Says::AppendEntries { prev_log_index, entries, .. } => {
                let last_new = last_new(*prev_log_index, entries);
                (Says::Appended { success: granted, last_new }, Some("reply.success"))
            }
            Says::InstallSnapshot { last_included_index, .. } => {
                (Says::Installed { last_included_index: *last_included_index }, None)
            }
            _ => return None,
        };
        let known = missing.len();
        missing.extend(result.filter(|_| self.grants.is_none()));
        // Only a server in the same term grants a request.
        missing.extend(Some("reply.term").filter(|_| term.is_none() && (!granted || self.has_invalid_term)));
        let partial = known < missing.len() || args.is_last_new_unknown();
        Some(Letter { to, term: term.unwrap_or(asked), says, arrives: None, partial })
    }
}

/// Whether a message expects a reply.
pub(crate) fn is_request(says: &Says) -> bool {
    matches!(says, Says::RequestVote { .. } | Says::AppendEntries { .. } | Says::InstallSnapshot { .. })
}

/// Whether one message can be the reply to the other.
pub(crate) fn is_reply(reply: &Letter, request: &Letter) -> bool {
    request.term <= reply.term
        && match (&request.says, &reply.says) {
            (Says::RequestVote { pre_vote: asked, .. }, Says::Vote { pre_vote, .. }) => asked == pre_vote,
            (
                Says::AppendEntries { prev_log_index, entries, .. },
                Says::Appended { success, last_new: last },
            ) => {
                // etcd/raft rejects the previous entry, not the new ones.
                *last == last_new(*prev_log_index, entries) || !success && last == prev_log_index
            }
            // etcd/raft answers with the same message in both cases.
            (
                Says::InstallSnapshot { last_included_index: asked, .. },
                Says::Installed { last_included_index: last } | Says::Appended { last_new: last, .. },
            ) => asked == last,
            _ => false,
        }
}

/// The last entry that a request covers. The index before the new ones may be [`json::BEFORE_0`].
pub(crate) fn last_new(previous: LogIndex, entries: &Sent) -> LogIndex {
    let new = match entries {
        Sent::Count(count) => u64::from(*count),
        Sent::Terms(terms) => terms.len() as u64,
    };
    LogIndex(previous.0.wrapping_add(new))
}

fn read_entries(value: &str, lists: &mut TermListCache) -> Option<Sent> {
    match json::number(value) {
        Some(count) => u32::try_from(count).ok().map(Sent::Count),
        None => lists.terms(value).map(Sent::Terms),
    }
}
