//! Reads the traces that etcd/raft writes for its TLA+ specification.

mod disk;
pub(crate) mod known;
mod log;
mod message;

use std::borrow::Cow;

use sim::{Report, Seen, Told};

use crate::Unclear;
use crate::objects::json;
use crate::order::merge::index;
use crate::runs::draft::Draft;
use message::EtcdMessage;

use known::EtcdServer;

/// An event of etcd/raft.
pub(crate) struct EtcdEvent<'a> {
    pub(crate) server: Cow<'a, str>,
    time: Option<&'a str>,
    name: Cow<'a, str>,
    state: EtcdState<'a>,
    message: Option<&'a str>,
    text: &'a str,
}

/// The state of the server in the middle of an event.
#[derive(Default)]
struct EtcdState<'a> {
    role: Option<Cow<'a, str>>,
    term: Option<u64>,
    vote: Option<Cow<'a, str>>,
    commit: Option<u64>,
    last: Option<u64>,
    /// The voters of both configurations.
    conf: &'a str,
}

impl<'a> EtcdEvent<'a> {
    pub(crate) fn read(object: &'a str, time: Option<&'a str>) -> Option<EtcdEvent<'a>> {
        let (mut server, mut name, mut message) = (None, None, None);
        let mut state = EtcdState::default();
        let is_complete = json::fields(object, |field, value| match field {
            "nid" => server = json::text(value),
            "name" => name = json::text(value),
            "msg" => message = Some(value),
            "conf" => state.conf = value,
            "role" => state.role = json::text(value),
            "log" => state.last = json::number(value),
            "state" => {
                json::fields(value, |field, value| match field {
                    "term" => state.term = json::number(value),
                    "vote" => state.vote = json::text(value),
                    "commit" => state.commit = json::number(value),
                    _ => {}
                });
            }
            _ => {}
        });
        Some(EtcdEvent { server: server?, time, name: name?, state, message, text: object })
            .filter(|_| is_complete)
    }
}

/// Adds an event.
///
/// Its state may be the one before the event, or one in the middle of handling a message. So a report gets its state
/// from the next event that has a settled one.
pub(crate) fn take(draft: &mut Draft, line: u32, event: &EtcdEvent) {
    let server = draft.servers.id(&event.server);
    let at = draft.time(event.time);
    draft.etcd_servers.resize_with(draft.etcd_servers.len().max(index(server) + 1), EtcdServer::default);
    let mut known = std::mem::take(&mut draft.etcd_servers[index(server)]);
    if known.is_repeated(event.text) {
        draft.etcd_servers[index(server)] = known;
        return;
    }
    let message = event.message.and_then(EtcdMessage::read);
    note_unread(draft, event, message.is_some());
    let state = known.seen(&event.state, &mut draft.servers);
    let add = |draft: &mut Draft, told, after| {
        draft.reports.push(Report::new(at, line, server, told, after));
        draft.reports.len() - 1
    };

    if event.name == "InitState" {
        let after = known.state_at_start(state);
        known.wait(add(draft, Told::Start, after), None);
        draft.etcd_servers[index(server)] = known;
        return;
    }
    let message = message.and_then(|message| Some((message.endpoints(&mut draft.servers)?, message)));
    if let Some(((from, to), message)) = &message {
        if event.name.starts_with("Receive") {
            let sender =
                if *from == server { Some(&mut known) } else { draft.etcd_servers.get_mut(index(*from)) };
            sender.into_iter().for_each(|sender| sender.on_delivered(message, *to));
            let sender = draft.etcd_servers.get(index(*from)).filter(|_| from != to);
            let request = sender.and_then(|sender| sender.false_reply(message, *to));
            if let Some(Told::Handle { grants, .. }) =
                request.map(|position| &mut draft.reports[position].told)
            {
                *grants = Some(true);
            }
        } else if message.is_reply() {
            known.note_reply(message, *to, &mut draft.reports);
        }
    }
    let open = known.open_report();
    let is_news = known.settle(&event.name, state, &mut draft.reports);
    if let Some(report) = open {
        draft.reports[report].settled = line;
    }
    if is_news {
        add(draft, Told::Change, known.state().clone());
    }
    known.write(draft.reports.len());
    if let Some(((from, to), message)) = message.filter(|((from, to), _)| from != to) {
        let sender = if from == server { Some(&known) } else { draft.etcd_servers.get(index(from)) };
        let log = sender.and_then(|sender| sender.log_in(message.term));
        match message.letter(to, log) {
            Some(letter) if to == server => {
                let request = message.request(from, log);
                let told = draft.handle(from, letter, None);
                known.wait(add(draft, told, Seen::default()), Some(request));
            }
            Some(letter) => drop(add(draft, Told::Send(letter), Seen::default())),
            None => draft.remark(Unclear::Message(message.kind.chars().take(40).collect())),
        }
    }
    draft.etcd_servers[index(server)] = known;
}

/// Notes the parts of an event that can't be read.
fn note_unread(draft: &mut Draft, event: &EtcdEvent, has_message: bool) {
    let EtcdState { role, term, vote, commit, last, .. } = &event.state;
    let parts = [
        ("role", role.as_deref().is_some_and(|role| known::role(role).is_some())),
        ("state", term.is_some() && vote.is_some() && commit.is_some()),
        ("log", last.is_some()),
        ("msg", has_message || event.message.is_none_or(|message| message == "null")),
    ];
    for (field, _) in parts.into_iter().filter(|(_, is_read)| !is_read) {
        if !draft.note_too_large(field, json::field(event.text, field).unwrap_or_default()) {
            draft.remark(Unclear::Missing { event: "this event", field });
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::transcript::check;

    /// Writes an event as etcd/raft does, with a message of this kind if it isn't empty.
    fn event(name: &str, server: u8, state: &str, message: &str) -> String {
        let [term, vote, commit, role, log] = state.split(' ').collect::<Vec<_>>()[..] else {
            panic!("a state has five parts: {state}");
        };
        let message = match message.split(' ').collect::<Vec<_>>()[..] {
            [kind, from, to, entries, index, reject] => format!(
                r#","msg":{{"type":"{kind}","term":1,"from":"{from}","to":"{to}","entries":{entries},"logTerm":0,"index":{index},"commit":0,"vote":"0","reject":{reject},"rejectHint":0}}"#
            ),
            _ => String::new(),
        };
        format!(
            r#"{{"tag":"trace","event":{{"name":"{name}","nid":"{server}","state":{{"term":{term},"vote":"{vote}","commit":{commit}}},"log":{log},"conf":[[],[]],"role":"State{role}"{message}}}}}"#
        )
    }

    #[test]
    fn a_handled_message_gets_the_state_after_it() {
        let log = [
            event("InitState", 1, "0 0 0 Follower 0", ""),
            event("BecomeCandidate", 1, "1 1 0 Candidate 0", ""),
            event("SendRequestVoteResponse", 1, "1 1 0 Candidate 0", "MsgVoteResp 1 1 0 0 false"),
            event("SendRequestVoteRequest", 1, "1 1 0 Candidate 0", "MsgVote 1 2 0 0 false"),
            event("ReceiveRequestVoteRequest", 2, "0 0 0 Follower 0", "MsgVote 1 2 0 0 false"),
            event("BecomeFollower", 2, "1 0 0 Follower 0", ""),
            event("SendRequestVoteResponse", 2, "1 0 0 Follower 0", "MsgVoteResp 2 1 0 0 false"),
            event("Ready", 2, "1 1 0 Follower 0", ""),
            event("ReceiveRequestVoteResponse", 1, "1 1 0 Candidate 0", "MsgVoteResp 2 1 0 0 false"),
            event("BecomeLeader", 1, "1 1 0 Leader 0", ""),
            event("Replicate", 1, "1 1 0 Leader 0", ""),
            event("Ready", 1, "1 1 0 Leader 1", ""),
            event("Ready", 1, "1 1 0 Leader 1", ""),
        ];
        check(
            &log.join("\n"),
            "0 S1 starts (Follower, t0, no vote, [], commit i0)
            1 S1 changes (Candidate, t1, for S1, [], commit i0)
            2 S1 sends 1 to S2, arrives 3: t1 RequestVote i0 t0
            3 S2 changes (Follower, t0, no vote, [], commit i0)
            3 S2 handles 1 and agrees (Follower, t1, for S1, [], commit i0)
            4 S2 sends 2 to S1, arrives 5: t1 Vote true
            5 S1 handles 2 (Leader, t1, for S1, [], commit i0)
            6 S1 changes (Leader, t1, for S1, [1], commit i0)",
        );
    }

    #[test]
    fn a_restarted_server_has_the_state_that_it_reads_from_its_disk() {
        let log = [
            event("BecomeCandidate", 1, "4 1 0 Candidate 3", ""),
            event("InitState", 1, "0 0 0 Follower 3", ""),
            event("BecomeFollower", 1, "4 1 2 Follower 3", ""),
            event("Ready", 1, "4 1 2 Follower 3", ""),
        ];
        check(
            &log.join("\n"),
            "0 S1 changes (Candidate, t4, for S1, i3, commit i0)
            1 S1 starts (Follower, t4, for S1, i3, commit i2)",
        );
    }

    #[test]
    fn a_reply_that_only_its_receiver_reports_is_sent_after_the_request() {
        let log = [
            event("InitState", 1, "1 1 0 Leader 2", ""),
            event("SendAppendEntriesRequest", 1, "1 1 0 Leader 2", "MsgApp 1 2 1 1 false"),
            event("ReceiveAppendEntriesRequest", 2, "1 1 0 Follower 0", "MsgApp 1 2 1 1 false"),
            event("Ready", 2, "1 1 0 Follower 0", ""),
            event("BecomeCandidate", 2, "2 2 0 Candidate 0", ""),
            event("ReceiveAppendEntriesResponse", 1, "1 1 0 Leader 2", "MsgAppResp 2 1 0 1 true"),
        ];
        check(
            &log.join("\n"),
            "0 S1 starts (Leader, t1, for S1, i2, commit i0)
            1 S1 sends 1 to S2, arrives 2: t1 AppendEntries i1 t0 1 i0
            2 S2 changes (Follower, t1, for S1, [], commit i0)
            2 S2 handles 1 (Follower, t1, for S1, [], commit i0)
            2 S2 sends 2 to S1, arrives 4: t1 Appended false i1
            3 S2 changes (Candidate, t2, for S2, [], commit i0)
            4 S1 handles 2",
        );
    }

    #[test]
    fn a_heartbeat_commits_up_to_an_entry_that_the_follower_has() {
        let log = [
            event("BecomeLeader", 1, "1 1 0 Leader 0", ""),
            event("Ready", 1, "1 1 0 Leader 2", ""),
            event("SendAppendEntriesRequest", 1, "1 1 2 Leader 2", "MsgHeartbeat 1 2 0 0 false")
                .replace(r#""commit":0,"vote""#, r#""commit":2,"vote""#),
        ];
        check(
            &log.join("\n"),
            "0 S1 changes (Leader, t1, for S1, [], commit i0)
            1 S1 changes (Leader, t1, for S1, [1, 1], commit i0)
            2 S1 changes (Leader, t1, for S1, [1, 1], commit i2)
            2 S1 sends 1 to S2, lost: t1 AppendEntries i2 t1 0 i2",
        );
    }

    #[test]
    fn a_reply_may_confirm_only_what_is_committed_or_refuse_an_old_leader() {
        let follower = "1 1 1 Follower 1";
        let log = [
            event("Ready", 2, follower, ""),
            event("ReceiveAppendEntriesRequest", 2, follower, "MsgApp 1 2 2 0 false"),
            event("SendAppendEntriesResponse", 2, follower, "MsgAppResp 2 1 0 1 false"),
            event("BecomeCandidate", 2, "2 2 1 Candidate 1", ""),
            event("ReceiveAppendEntriesRequest", 2, "2 2 1 Candidate 1", "MsgApp 1 2 0 0 false"),
            event("SendAppendEntriesResponse", 2, "2 2 1 Candidate 1", "MsgAppResp 2 1 0 0 false")
                .replace(r#""MsgAppResp","term":1"#, r#""MsgAppResp","term":2"#),
        ];
        check(
            &log.join("\n"),
            "0 S1 sends 1 to S2, arrives 1: t1 AppendEntries i0 t0 2 i0
            0 S1 sends 2 to S2, arrives 4: t1 AppendEntries i0 t0 0 i0
            0 S2 changes (Follower, t1, for S1, i1, commit i1)
            1 S2 handles 1 (Follower, t1, for S1, i1, commit i1)
            2 S2 sends 3 to S1, lost: t1 Appended true i1
            3 S2 changes (Candidate, t2, for S2, i1, commit i1)
            4 S2 handles 2 and refuses (Candidate, t2, for S2, i1, commit i1)
            5 S2 sends 4 to S1, lost: t2 Appended true i0",
        );
    }

    #[test]
    fn a_reply_that_only_the_leader_reports_counts_if_it_is_false_for_each_request() {
        let in_term_2 = |event: String| {
            event
                .replace(r#""term":1,"from""#, r#""term":2,"from""#)
                .replace(r#""logTerm":0"#, r#""logTerm":2"#)
        };
        let log = [
            event("BecomeLeader", 2, "1 2 0 Leader 0", ""),
            event("Ready", 2, "1 2 0 Leader 1", ""),
            event("Ready", 2, "2 1 0 Follower 1", ""),
            in_term_2(event("ReceiveAppendEntriesRequest", 2, "2 1 0 Follower 1", "MsgApp 1 2 0 1 false")),
            event("Ready", 2, "2 1 0 Follower 1", ""),
            in_term_2(event("ReceiveAppendEntriesResponse", 1, "2 1 0 Leader 1", "MsgAppResp 2 1 0 1 false")),
        ];
        let file = crate::read(log.join("\n").as_bytes()).expect("it has events");
        let agrees = |report: &Report| matches!(report.told, Told::Handle { grants: Some(true), .. });
        assert!(file.runs[0].trace.reports().iter().any(agrees));
    }

    #[test]
    fn a_crash_undoes_what_no_reply_has_shown() {
        let log = [
            event("Ready", 2, "0 0 0 Follower 0", ""),
            event("ReceiveRequestVoteRequest", 2, "0 0 0 Follower 0", "MsgVote 1 2 0 0 false"),
            event("SendRequestVoteResponse", 2, "1 0 0 Follower 0", "MsgVoteResp 2 1 0 0 false"),
            event("Ready", 2, "1 1 0 Follower 0", ""),
            event("InitState", 2, "0 0 0 Follower 0", ""),
            event("BecomeFollower", 2, "0 0 0 Follower 0", ""),
        ];
        check(
            &log.join("\n"),
            "0 S2 changes (Follower, t0, no vote, [], commit i0)
            1 S2 changes
            2 S2 changes
            3 S2 starts (Follower, t0, no vote, [], commit i0)",
        );
    }

    #[test]
    fn the_voters_are_those_that_the_event_names() {
        let ready = event("Ready", 1, "0 0 0 Follower 0", "");
        let named = ready.replace("[[],[]]", r#"[["1","2"],[]]"#);
        check(
            &[ready, named].join("\n"),
            "0 S1 changes (Follower, t0, no vote, [], commit i0)
            1 S1 changes (Follower, t0, no vote, [], commit i0, voters {S1, S2})",
        );
    }

    #[test]
    fn heartbeats_and_snapshots_are_read_too() {
        let log = [
            event("SendAppendEntriesRequest", 1, "1 1 0 Leader 9", "MsgHeartbeat 1 2 0 0 false"),
            event("SendAppendEntriesRequest", 1, "1 1 0 Leader 9", "MsgSnap 1 2 7 0 false"),
        ];
        check(
            &log.join("\n"),
            "0 S1 changes (Leader, t1, for S1, i9, commit i0)
            0 S1 sends 1 to S2, lost: t1 AppendEntries i0 t0 0 i0
            1 S1 sends 2 to S2, lost: t1 InstallSnapshot i7 t0",
        );
    }
}
