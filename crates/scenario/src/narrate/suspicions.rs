//! Text about suspicious decisions in the log of another Raft implementation. Such a decision looks wrong, but may have an
//! innocent explanation (an `Excuse`). The text also says what to change in the log to find out.

use sim::{Excuse, Gap};

/// Returns two texts about a suspicious decision in another Raft implementation's log. The first gives the innocent explanation
/// that the decision might have. The second says what to change in the logging to find out whether that explanation is true. `line`
/// formats a line number of the log, as in *line 6*.
#[must_use]
pub fn narrate_suspicion(excuse: Excuse, line: impl Fn(u32) -> String) -> (String, String) {
    let changes = match excuse {
        Excuse::UnsentReply { .. } | Excuse::UnsavedState { .. } => {
            let settle = "To settle it, log each event only after its state is on disk (docs/trace.md). If your program does \
                          that already, it has lost what it had saved.";
            return (unless(excuse, &line), settle.to_owned());
        }
        Excuse::HiddenSnapshot => vec!["add “logStart”, which is 0 without a snapshot".to_owned()],
        Excuse::MissingEvent { .. } | Excuse::MissingSupport => vec![change(Gap::Numbers, "")],
        Excuse::Incomplete { gaps, .. } => gaps.iter().map(|(gap, at)| change(gap, &line(at))).collect(),
    };
    (unless(excuse, &line), format!("To settle it, {} (docs/trace.md).", changes.join("; ")))
}

fn unless(excuse: Excuse, line: &dyn Fn(u32) -> String) -> String {
    match excuse {
        Excuse::UnsentReply { line: number } => format!("unless the reply in {} never left", line(number)),
        Excuse::UnsavedState { line: number } => {
            format!("unless it crashed before it saved or sent what {} shows", line(number))
        }
        Excuse::MissingEvent { server, since } | Excuse::Incomplete { server, since: Some(since), .. } => {
            format!("unless an event of {server} is missing after {}", line(since))
        }
        Excuse::MissingSupport | Excuse::Incomplete { since: None, .. } => {
            "unless more servers agreed than the lines show, or the cluster has other members".to_owned()
        }
        Excuse::HiddenSnapshot => {
            "unless “log” begins after a snapshot here, although no line shows one".to_owned()
        }
    }
}

/// Says how to add the missing information (`gap`) to the log. `line` names the first line that lacks the information.
fn change(gap: Gap, line: &str) -> String {
    let field = |name| format!("add “{name}”, which {line} lacks");
    match gap {
        Gap::Numbers => "give each event a “number”".to_owned(),
        Gap::VoteRequests => "include the handling of RequestVote, which no line has".to_owned(),
        Gap::VoteReplies => "include the handling of replies to RequestVote, with “from”".to_owned(),
        Gap::Heartbeats => "include the handling of heartbeats, which no line has".to_owned(),
        Gap::AppendReplies => "include the handling of replies to AppendEntries, with “from”".to_owned(),
        Gap::Members => "run it with fixed members, and leave out “members”".to_owned(),
        Gap::Beginning => format!("include the server's events before {line}, from its start in term 0"),
        Gap::Unnumbered => format!("make {line} an event that is understood and numbered"),
        Gap::Skipped => format!("include the events that the numbers skip before {line}"),
        Gap::Unexplained => format!("log the message or timeout that has changed the state before {line}"),
        Gap::Role => field("state"),
        Gap::Term => field("currentTerm"),
        Gap::Vote => field("votedFor"),
        Gap::Log => {
            format!("show in {line} which term each entry has, with a list in “log” and its “logStart”")
        }
        Gap::Commit => format!("give {line} a “commitIndex” that counts from the first entry"),
        Gap::Message => format!("add the fields of “args” and “reply” that {line} lacks"),
        Gap::EntryTerms => format!("list the terms in “entries”, where {line} only counts them"),
        Gap::Snapshot => format!("log the state as soon as the snapshot of {line} is installed"),
        Gap::Cause => format!("log the change in {line} as one event with the reply that leads to it"),
    }
}
