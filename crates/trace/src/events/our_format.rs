//! Adds events in the format of `docs/trace.md` to a run.

use raft::{Membership, ServerId, ServerSet, Term};
use sim::{Letter, Report, Seen, SeenLog, Told};

use crate::Unclear;
use crate::events::fields::Fields;
use crate::events::rpc::{Args, Rpc, RpcResults};
use crate::infer::second_names::shape;
use crate::objects::json::{self, FoldedWord};
use crate::order::election_stage::role_named;
use crate::runs::draft::Draft;
use crate::runs::servers::NamedServers;

/// Adds an event.
pub(crate) fn take(draft: &mut Draft, line: u32, fields: &Fields) {
    let Some(server) = server_named(draft, fields.server) else { return };
    note_unknown(fields, draft);
    // These are servers even if the event isn't understood.
    if fields.args.is_some() {
        server_named(draft, fields.from);
        server_named(draft, fields.to);
    }
    let after = seen(draft, fields);
    draft.servers.reaches(server, after.term.unwrap_or_default());
    let at = draft.time(fields.time);
    let name = fields.event.map(|name| json::text(name).unwrap_or(name.into())).unwrap_or_default();
    let (told, reply) = match Rpc::named(&name) {
        Some(rpc) => read_rpc(draft, rpc, server, fields).unwrap_or((Told::Change, None)),
        None if &*FoldedWord::new(&name) == "start" => (Told::Start, None),
        None => {
            if !["", "null"].contains(&&*name) {
                draft.remark(Unclear::Event(name.chars().take(40).collect()));
            } else if [fields.args, fields.reply].iter().flatten().any(|value| value.starts_with('{')) {
                draft.remark(Unclear::NoRpc);
            }
            (Told::Change, None)
        }
    };
    // An event that isn't understood is as good as missing.
    let is_clear = told != Told::Change || name.is_empty() && fields.args.is_none() && fields.reply.is_none();
    let number = draft.value("number", fields.number, |_, value| json::number(value)).filter(|_| is_clear);
    draft.reports.push(Report { number, ..Report::new(at, line, server, told, after) });
    if let Some(reply) = reply {
        draft.reports.push(Report::new(at, line, server, Told::Send(reply), Seen::default()));
    }
}

/// What a server tells about an RPC, and the reply that it sends after it has handled a request.
fn read_rpc(
    draft: &mut Draft,
    rpc: Rpc,
    server: ServerId,
    fields: &Fields,
) -> Option<(Told, Option<Letter>)> {
    let mut missing = Vec::new();
    let told = read_message(draft, rpc, server, fields, &mut missing);
    for field in missing {
        let value = rpc_value(fields, field).unwrap_or_default();
        if field == "args.entries" && json::number(value).is_some() {
            draft.remark(Unclear::TooLarge { field, found: value.to_owned() });
        } else if !draft.note_too_large(field, value) {
            draft.remark(Unclear::Missing { event: rpc.name(), field });
        }
    }
    told
}

/// The value of a field such as `args.term`.
fn rpc_value<'a>(fields: &Fields<'a>, field: &str) -> Option<&'a str> {
    let (object, name) = field.split_once('.')?;
    let object = if object == "args" { fields.args } else { fields.reply };
    json::field(object?, &FoldedWord::new(name))
}

/// Reads the message of an RPC event, and its reply. `missing` gets the fields that are missing or not understood.
fn read_message(
    draft: &mut Draft,
    rpc: Rpc,
    server: ServerId,
    fields: &Fields,
    missing: &mut Vec<&'static str>,
) -> Option<(Told, Option<Letter>)> {
    let Some(args) = fields.args.and_then(|args| Args::read(rpc, args, &mut draft.lists)) else {
        missing.push("args");
        return None;
    };
    missing.extend(&args.missing);
    let Some(term) = args.term else {
        missing.push("args.term");
        return None;
    };
    let reply = fields.reply.and_then(RpcResults::read);
    let other = |id: Option<ServerId>| id.filter(|id| *id != server);
    let (from, to) = (other(server_named(draft, fields.from)), other(server_named(draft, fields.to)));
    let caller = args.caller.as_ref().map(|name| draft.servers.id(name));
    let mut caller = other(caller);
    if let (Some(name), Some(peer)) = (caller, from.or(to).filter(|peer| caller != Some(*peer))) {
        // One of them has another name here: a server that handles a reply or sends a request is the caller.
        let shape = |name: Option<&str>| name.and_then(json::text).map(|name| shape(&name));
        let is_caller =
            shape(fields.from.or(fields.to)) == args.caller.as_ref().map(|name| self::shape(name));
        draft.claims.push((if is_caller { server } else { peer }, name));
        caller = caller.filter(|_| !is_caller);
    }

    let request = |to, args: Args| {
        let partial = !args.missing.is_empty();
        Letter { to, term, says: args.says, arrives: None, partial }
    };
    let has_reply = fields.reply.is_some_and(|reply| reply != "null");
    if reply.is_none()
        && (has_reply || caller.is_some() && to.is_some() || caller.is_none() && from.is_some())
    {
        missing.push("reply");
    }
    match (caller, from, to) {
        (Some(caller), _, Some(_)) => Some((Told::Send(reply?.letter(caller, &args, missing)?), None)),
        (Some(caller), ..) => {
            let answer = reply.as_ref().and_then(|reply| reply.letter(caller, &args, missing));
            let grants = reply.and_then(|reply| reply.grants);
            Some((draft.handle(caller, request(server, args), grants), answer))
        }
        (None, Some(from), _) => {
            let reply = reply?.letter(server, &args, missing)?;
            Some((draft.handle(from, reply, None), None))
        }
        (None, None, Some(to)) => Some((Told::Send(request(to, args)), None)),
        (None, None, None) => {
            missing.push(if args.caller.is_none() { rpc.caller() } else { "from" });
            None
        }
    }
}

/// Notes the fields that are ignored.
fn note_unknown(fields: &Fields, draft: &mut Draft) {
    for name in &fields.unknown {
        let (instead, is_missing) = match &*FoldedWord::new(name) {
            "commands" => continue,
            "role" => ("state", fields.state.is_none()),
            "term" => ("currentTerm", fields.current_term.is_none()),
            "vote" => ("votedFor", fields.voted_for.is_none()),
            "commit" => ("commitIndex", fields.commit_index.is_none()),
            "entries" => ("log", fields.log.is_none()),
            "request" => ("args", fields.args.is_none()),
            "response" => ("reply", fields.reply.is_none()),
            "type" | "rpc" => ("event", fields.event.is_none()),
            _ => ("", false),
        };
        if is_missing {
            draft.remark(Unclear::Field { found: (*name).to_owned(), instead });
        } else if !name.is_empty() {
            draft.remarks.ignore(draft.line, name);
        }
    }
}

fn server_named(draft: &mut Draft, value: Option<&str>) -> Option<ServerId> {
    value.and_then(json::text).map(|name| draft.servers.id(&name))
}

fn seen(draft: &mut Draft, fields: &Fields) -> Seen {
    let log_start = draft.value("logStart", fields.log_start, |_, value| json::index(value));
    // Go writes an empty list as null.
    let log = fields.log.map(|log| if log == "null" { "[]" } else { log });
    let vote = fields.voted_for.map(|vote| if vote == "null" { "-1" } else { vote });
    Seen {
        role: draft.value("state", fields.state, |_, value| role_named(&json::text(value)?)),
        term: draft.value("currentTerm", fields.current_term, |_, value| json::number(value).map(Term)),
        voted_for: draft.value("votedFor", vote, |draft, value| {
            let name = json::text(value)?;
            let is_none = ["", "-1"].contains(&&*name);
            Some((!is_none).then(|| draft.servers.voted_for(&name)))
        }),
        log: draft.value("log", log, |draft, value| match (json::index(value), log_start) {
            (Some(last), _) => Some(SeenLog::Last(last)),
            (None, Some(after)) => draft.lists.terms(value).map(|terms| SeenLog::Rest { after, terms }),
            (None, None) => draft.lists.terms(value).map(SeenLog::Terms),
        }),
        commit: draft.value("commitIndex", fields.commit_index, |_, value| json::index(value)),
        members: draft.value("members", fields.members, |draft, value| members(&mut draft.servers, value)),
    }
}

/// The voters, or two lists of them: the old and the new ones of a joint configuration.
fn members(servers: &mut NamedServers, value: &str) -> Option<Membership> {
    let mut lists = Vec::new();
    json::items(value, |item| lists.push(item));
    let (outgoing, voters) = match lists[..] {
        [old, new] if old.starts_with('[') => (voters(servers, old)?, voters(servers, new)?),
        _ => (ServerSet::EMPTY, voters(servers, value)?),
    };
    // Without new voters, the configuration isn't a joint one.
    let (outgoing, voters) = if voters.is_empty() { (voters, outgoing) } else { (outgoing, voters) };
    servers.note_members(voters.union(outgoing));
    (!voters.is_empty()).then_some(Membership { voters, outgoing, learners: ServerSet::EMPTY })
}

fn voters(servers: &mut NamedServers, list: &str) -> Option<ServerSet> {
    let mut names = Vec::new();
    json::items(list, |item| names.push(json::text(item)));
    names.into_iter().map(|name| name.map(|name| servers.id(&name))).collect()
}

#[cfg(test)]
mod tests {
    use sim::{Report, Told};

    use crate::transcript::check;

    #[test]
    fn a_vote_is_requested_granted_and_counted() {
        check(
            r#"{"server":2,"time":151.2,"event":"start","state":"follower","currentTerm":0,"votedFor":null,"log":[],"commitIndex":0}
            {"server":1,"time":160,"state":"candidate","currentTerm":1,"votedFor":1,"log":[],"commitIndex":0}
            {"server":2,"time":162.5,"event":"RequestVote","args":{"term":1,"candidateId":1,"lastLogIndex":0,"lastLogTerm":0},"reply":{"term":1,"voteGranted":true},"state":"follower","currentTerm":1,"votedFor":1}
            {"server":1,"time":165,"event":"RequestVote","from":2,"args":{"term":1,"candidateId":1,"lastLogIndex":0,"lastLogTerm":0},"reply":{"term":1,"voteGranted":true},"state":"leader","currentTerm":1}"#,
            "0 S2 starts (Follower, t0, no vote, [], commit i0)
            8.8 S1 changes (Candidate, t1, for S1, [], commit i0)
            8.8 S1 sends 1 to S2, arrives 11.3: t1 RequestVote i0 t0
            11.3 S2 handles 1 and agrees (Follower, t1, for S1)
            11.3 S2 sends 2 to S1, arrives 13.8: t1 Vote true
            13.8 S1 handles 2 (Leader, t1)",
        );
    }

    #[test]
    fn the_state_is_read_as_programs_write_it() {
        // Go writes names in capitals, and an empty list as null. A first entry of term 0 is a placeholder.
        check(
            r#"{"Server":0,"State":"Leader","CurrentTerm":2,"VotedFor":0,"Log":[{"Term":0},{"Term":1,"Command":"x"}],"CommitIndex":1}
            {"server":1,"current_term":"2","voted_for":-1,"log":null}
            {"server":1,"state":"StateFollower","votedFor":"","log":[0],"commit-index":0}
            {"server":1,"votedFor":-12345}
            {"server":1,"votedFor":4294967295}
            {"server":1,"state":"busy","votedFor":null,"log":7}
            {"server":1,"currentTerm":"high","log":["a"],"commitIndex":-2}"#,
            "0 S1 changes (Leader, t2, for S1, [1], commit i1)
            1 S2 changes (t2, no vote, [])
            2 S2 changes (Follower, no vote, [], commit i0)
            3 S2 changes (no vote)
            4 S2 changes (no vote)
            5 S2 changes (no vote, i7)
            6 S2 changes",
        );
    }

    #[test]
    fn a_message_can_be_reported_when_it_is_sent() {
        check(
            r#"{"server":1,"event":"InstallSnapshot","to":2,"args":{"term":3,"leaderId":1,"lastIncludedIndex":5,"lastIncludedTerm":2}}
            {"server":2,"event":"InstallSnapshot","args":{"term":3,"leaderId":1,"lastIncludedIndex":5,"lastIncludedTerm":2}}
            {"server":2,"event":"InstallSnapshot","to":1,"args":{"term":3,"leaderId":1,"lastIncludedIndex":5},"reply":{"term":3}}
            {"server":1,"event":"InstallSnapshot","from":2,"args":{"term":3,"leaderId":1,"lastIncludedIndex":5},"reply":{"term":3}}"#,
            "0 S1 sends 1 to S2, arrives 1: t3 InstallSnapshot i5 t2
            1 S2 handles 1
            2 S2 sends 2 to S1, arrives 3: t3 Installed i5
            3 S1 handles 2",
        );
    }

    #[test]
    fn an_rpc_without_the_necessary_arguments_is_a_change() {
        check(
            r#"{"server":1,"event":"RequestVote"}
            {"server":1,"event":"RequestVote","args":{"term":1}}
            {"server":1,"event":"RequestVote","args":{"candidateId":2}}
            {"server":1,"event":"RequestVote","args":{"term":1,"candidateId":1}}
            {"server":1,"event":"AppendEntries","from":2,"args":{"term":1,"leaderId":1}}
            {"server":2,"event":"timeout"}"#,
            "0 S1 changes
            1 S1 changes
            2 S1 changes
            3 S1 changes
            4 S1 changes
            5 S2 changes",
        );
    }

    /// Whether each message that is sent in the log is known only in part.
    #[track_caller]
    fn check_partial(log: &str, expected: &[bool]) {
        let run = &crate::read(log.as_bytes()).expect("the log has events").runs[0];
        let partial = |report: &Report| match &report.told {
            Told::Send(letter) => Some(letter.partial),
            _ => None,
        };
        assert_eq!(run.trace.reports().iter().filter_map(partial).collect::<Vec<_>>(), expected, "{log}");
    }

    #[test]
    fn a_message_that_lacks_a_field_is_known_in_part() {
        let vote = |args, reply| {
            format!(
                r#"{{"server":2,"event":"RequestVote","args":{{"term":1,"candidateId":1{args}}},"reply":{reply}}}"#
            )
        };
        let all = r#","lastLogIndex":0,"lastLogTerm":0"#;
        check_partial(&vote(all, r#"{"term":1,"voteGranted":false}"#), &[false, false]);
        check_partial(&vote(all, r#"{"term":1}"#), &[false, true]);
        check_partial(&vote(r#","lastLogIndex":0"#, r#"{"term":1,"voteGranted":false}"#), &[true, false]);
        // A server that refuses may be in a higher term. One that grants its vote is in the same.
        check_partial(&vote(all, r#"{"voteGranted":false}"#), &[false, true]);
        check_partial(&vote(all, r#"{"voteGranted":true}"#), &[false, false]);
        // The reply covers all entries, however many.
        let entries = r#"{"server":2,"event":"AppendEntries","args":{"term":1,"leaderId":1,"prevLogIndex":0,"prevLogTerm":0,"leaderCommit":0},"reply":{"term":1,"success":true}}"#;
        check_partial(entries, &[true, true]);
    }

    #[test]
    fn the_members_are_a_list_or_two() {
        check(
            r#"{"server":"a","members":["a","b"]}
            {"server":"a","members":[["a","b"],["b","c"]]}
            {"server":"a","members":[["a","b"],[]]}"#,
            "0 S1 changes (voters {S1, S2})
            1 S1 changes (voters {S2, S3} after {S1, S2})
            2 S1 changes (voters {S1, S2})",
        );
    }

    #[test]
    fn two_events_in_a_line_both_count() {
        check(
            r#"{"server":1,"currentTerm":1}{"server":2,"currentTerm":2} [s1] {"server":1,"currentTerm":3}"#,
            "0 S1 changes (t1)
            1 S2 changes (t2)
            2 S1 changes (t3)",
        );
    }
}
