//! Formats short texts such as numbers, names and labels. The sentences that narrate a run are in `crates/scenario`.

use experiment::{Item, Landmark, News, What};
use language::{gap, tr, translatable, translated};
use raft::{Body, Command, InstallOutcome, Membership, ServerId, ServerSet, Time};
use scenario::{ScenarioErrors, Sentence};
use sim::{
    Action, Answer, Ask, ClusterAction, Endpoint, EventKind, LinkAction, Links, Operation, Packet,
    ServerAction,
};

/// Shortens a text so that it can be quoted.
pub fn short(text: &str) -> String {
    match text.char_indices().nth(40) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    }
}

/// Turns a title into a file name without an extension. The name has no spaces or dots, because they cause problems in LaTeX and
/// Markdown.
pub fn file_stem(title: &str) -> String {
    const MAX_LENGTH: usize = 48;
    let title = title.to_ascii_lowercase().replace(['\'', '’'], "");
    let words: Vec<&str> =
        title.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty()).collect();
    let mut name = if words.contains(&"raft") { String::new() } else { "raft".to_owned() };
    for word in words {
        if name.chars().count() < MAX_LENGTH {
            name.extend((!name.is_empty()).then_some('-'));
            name.extend(word.chars().take(MAX_LENGTH / 2));
        }
    }
    name
}

/// A time in seconds: *12.480*.
pub fn seconds(at: Time) -> String {
    let millis = at.as_micros() / 1_000;
    format!("{}.{:03}", millis / 1_000, millis % 1_000)
}

/// A length of time, to the nearest millisecond: *265 ms*.
pub fn duration(length: raft::Duration) -> String {
    format!("{} ms", thousands((length.as_micros() + 500) / 1_000))
}

/// The sentence for an item of the event feed. For an action of the visitor, the detail begins with *You did this.*
pub fn sentence(item: &Item) -> Option<Sentence> {
    let mut sentence = item.sentence()?;
    if let News::Happened(event) = &item.news
        && let EventKind::Acted(action) = &event.kind
        && !crate::run::is_by_page(action, true)
        && !item.is_of_log
        && !item.is_scripted
    {
        sentence.detail = [translated("You did this."), &sentence.detail].join(gap()).trim_end().to_owned();
    }
    Some(sentence)
}

/// The sentence that the event list shows when `server` makes a decision for this `reason`.
pub fn reason(server: ServerId, reason: raft::Reason) -> Sentence {
    let event = sim::Event { at: Time::ZERO, step: 0, kind: sim::EventKind::Explained { server, reason } };
    scenario::narrate(&event).expect("each reason has a sentence")
}

/// A short name for an action, such as *Crash S1*. An action that has no button in free play is named by its headline.
pub fn action(action: &Action) -> String {
    match *action {
        Action::Server(server, ServerAction::Crash | ServerAction::CrashSynced) => tr!("Crash {server}"),
        Action::Server(server, ServerAction::Restart) => tr!("Restart {}", server),
        Action::Server(server, ServerAction::TimeOut) => tr!("Time out {server}"),
        Action::Cluster(ClusterAction::Partition(_)) => tr!("Split the network"),
        Action::Links(Links::ALL, LinkAction::Heal) => tr!("Heal all"),
        Action::Cluster(ClusterAction::Request { operation: Operation::Get { key }, .. }) => {
            tr!("Read {key}")
        }
        Action::Cluster(ClusterAction::Request { operation: write, .. }) => tr!("Send {}", operation(write)),
        _ => {
            let event = sim::Event { at: Time::ZERO, step: 0, kind: EventKind::Acted(action.clone()) };
            scenario::narrate(&event).map_or_else(String::new, |sentence| sentence.headline)
        }
    }
}

/// The text with a capital first letter.
pub fn capitalize(text: &str) -> String {
    // Don't capitalize a text that starts with the name of a key, such as x. In Chinese, a Latin letter at the start of a sentence is
    // always a name. In English, any one-letter word except the article "a" is the name of a key.
    if text.contains(language::is_wide) || matches!(text.as_bytes(), [b'b'..=b'z', b' ', ..]) {
        return text.to_owned();
    }
    let mut chars = text.chars();
    // Avoid `to_uppercase`, which would add the Unicode tables for all writing systems to the WebAssembly binary.
    chars
        .next()
        .map_or_else(String::new, |first| std::iter::once(first.to_ascii_uppercase()).chain(chars).collect())
}

/// The name of a `Landmark` (a kind of moment that the visitor can jump to), such as *election*.
pub fn landmark(landmark: Landmark) -> &'static str {
    translatable(match landmark {
        Landmark::Election => "election",
        Landmark::Commit => "commit",
        Landmark::Term => "term",
        Landmark::Action => "manual action",
        Landmark::Violation => "violation",
        Landmark::Line => "line of the scenario",
        Landmark::Sentence => "step of the lesson",
        Landmark::Change => "change",
    })
}

/// A number with its noun, for texts that stay English: *1 entry*, *1,204 entries*.
pub fn count(number: u64, one: &str, many: &str) -> String {
    format!("{} {}", thousands(number), if number == 1 { one } else { many })
}

/// A number of entries: *1 entry*, *1,204 entries*.
pub fn entries(number: u64) -> String {
    if number == 1 { tr!("1 entry") } else { tr!("{} entries", thousands(number)) }
}

/// A number of steps: *1 step*, *1,204 steps*.
pub fn steps(number: u64) -> String {
    if number == 1 { tr!("1 step") } else { tr!("{} steps", thousands(number)) }
}

/// A number of lessons: *1 lesson*, *1,204 lessons*.
pub fn lessons(number: u64) -> String {
    if number == 1 { tr!("1 lesson") } else { tr!("{} lessons", thousands(number)) }
}

/// A number of questions: *1 question*, *1,204 questions*.
pub fn questions(number: u64) -> String {
    if number == 1 { tr!("1 question") } else { tr!("{} questions", thousands(number)) }
}

/// A number of events: *1 event*, *1,204 events*.
pub fn events(number: u64) -> String {
    if number == 1 { tr!("1 event") } else { tr!("{} events", thousands(number)) }
}

/// Where a message comes from or goes to: *S3* or *client 1*.
pub fn endpoint(endpoint: Endpoint) -> String {
    match endpoint {
        Endpoint::Server(server) => server.to_string(),
        Endpoint::Client(client) => scenario::client_name(client),
    }
}

/// Describes a message briefly, as in *AppendEntries from S3 to S2, term 3, 1 entry*.
pub fn packet(packet: &Packet) -> String {
    let (from, to) = (endpoint(packet.from()), endpoint(packet.to()));
    let mut what = message(What::of(packet));
    if let Packet::Raft(message) = packet {
        what = tr!("term {}, {}", message.term, what);
    }
    tr!("{} from {from} to {to}, {what}", translated(kind(packet)))
}

/// What a message says, for lists, cards and diagrams: *1 entry*, *vote granted*.
pub fn message(what: What) -> String {
    match what {
        What::AsksForVote { is_pre: true } => tr!("asks for a pre-vote"),
        What::AsksForVote { is_pre: false } => tr!("asks for a vote"),
        What::Votes(true) => tr!("vote granted"),
        What::Votes(false) => tr!("vote refused"),
        What::Entries(0) => tr!("heartbeat"),
        What::Entries(number) => entries(number as u64),
        What::Stored(Some(match_index)) | What::Restored(InstallOutcome::Covers { match_index }) => {
            tr!("success up to entry {match_index}")
        }
        What::Stored(None) | What::Restored(InstallOutcome::StaleTerm) => tr!("rejected"),
        What::Snapshot(last) => tr!("snapshot up to entry {}", last),
        What::Restored(InstallOutcome::Wants { next_offset: 1, .. }) => tr!("has 1 byte"),
        What::Restored(InstallOutcome::Wants { next_offset, .. }) => {
            tr!("has {} bytes", thousands(next_offset))
        }
        What::TakeOver => tr!("take over now"),
        What::Request(ask) => asked(ask),
        What::Answer(Answer::Done { .. } | Answer::Accepted) => tr!("done"),
        What::Answer(Answer::Refused) => tr!("no effect"),
        What::Answer(Answer::SessionOpened { .. }) => tr!("session opened"),
        What::Answer(Answer::NoSession) => tr!("no session"),
        What::Answer(Answer::NotLeader { leader: Some(leader) }) => tr!("not the leader, ask {leader}"),
        What::Answer(Answer::NotLeader { leader: None }) => tr!("not the leader"),
    }
}

/// A short description of the request in a client's message: either the operation, or the word *session*.
pub fn asked(ask: Ask) -> String {
    match ask {
        Ask::Session => tr!("session"),
        Ask::Operation(asked) => operation(asked),
    }
}

/// An operation: *x←3*, *x+5*.
pub fn operation(operation: Operation) -> String {
    match operation {
        Operation::Set { key, value } => format!("{key}←{value}"),
        Operation::Add { key, by } => format!("{key}{by:+}"),
        Operation::Swap { key, expected, value } => format!("{key}:{expected}→{value}"),
        Operation::Get { key } => format!("{key}?"),
    }
}

/// An entry as it appears in a log, in the reader's language.
pub fn entry_label(command: &Command) -> String {
    match command {
        Command::Noop => tr!("no-op"),
        Command::Unknown => tr!("command"),
        Command::OpenSession(_) => tr!("new session"),
        command => assignment(command),
    }
}

/// Formats the old and new voter counts of a joint configuration: *1 of 3 old* and *3 of 5 new*.
pub fn halves([old, new]: [(u32, u32); 2]) -> [String; 2] {
    [tr!("{} of {} old", old.0, old.1), tr!("{} of {} new", new.0, new.1)]
}

/// An entry's command in the untranslated form that host pages receive: *x←3*.
pub fn assignment(command: &Command) -> String {
    match command {
        Command::Noop => "no-op".to_owned(),
        Command::Unknown => "command".to_owned(),
        Command::Client(command) => Operation::from_bytes(&command.bytes).map_or("?".to_owned(), operation),
        Command::OpenSession(client) => format!("open {}", client.0),
        Command::Configure(membership) => names(membership.all()),
    }
}

/// A number with thousands separators: *1,204*.
pub fn thousands(number: u64) -> String {
    let digits = number.to_string();
    let mut text = String::new();
    for (index, digit) in digits.chars().enumerate() {
        if index != 0 && (digits.len() - index).is_multiple_of(3) {
            text.push(',');
        }
        text.push(digit);
    }
    text
}

/// The paper's name for the type of a message.
pub fn kind(packet: &Packet) -> &'static str {
    match packet {
        Packet::Raft(message) => match message.body {
            Body::RequestVote(_) => "RequestVote",
            Body::RequestVoteReply(_) => "RequestVoteReply",
            Body::AppendEntries(_) => "AppendEntries",
            Body::AppendEntriesReply(_) => "AppendEntriesReply",
            Body::InstallSnapshot(_) => "InstallSnapshot",
            Body::InstallSnapshotReply(_) => "InstallSnapshotReply",
            Body::TimeoutNow => "TimeoutNow",
        },
        Packet::Request { .. } => translatable("Request"),
        Packet::Answer { .. } => translatable("Answer"),
    }
}

/// A server or none: *S3* or *none*.
pub fn server(server: Option<ServerId>) -> String {
    server.map_or(translatable("none").to_owned(), |server| server.to_string())
}

/// Several servers in a sentence: *S1, S2 and S4*.
pub fn servers(set: ServerSet) -> String {
    language::list(&set.iter().map(|server| server.to_string()).collect::<Vec<_>>())
}

/// Groups the servers that have the same description, so that they can share a sentence. The groups are in order of first appearance.
pub fn group_servers(descriptions: Vec<(ServerId, String)>) -> Vec<(ServerSet, String)> {
    let mut groups: Vec<(ServerSet, String)> = Vec::new();
    for (server, description) in descriptions {
        match groups.iter_mut().find(|(_, other)| *other == description) {
            Some((servers, _)) => _ = servers.insert(server),
            None => groups.push((ServerSet::from_iter([server]), description)),
        }
    }
    groups
}

/// A compact list of servers, for places with little room: *S1, S2, S4*.
pub(crate) fn names(set: ServerSet) -> String {
    let names: Vec<String> = set.iter().map(|server| server.to_string()).collect();
    names.join(", ")
}

/// A configuration: *S1–S5*, *S1–S3 → S3–S5 (joint)*, *S1–S3 and the learner S4*.
pub fn configuration(membership: Membership) -> String {
    let Membership { voters, outgoing, learners } = membership;
    let mut text = if voters.is_empty() { tr!("no voters") } else { range(voters) };
    if membership.is_joint() {
        text = tr!("{} → {text} (joint)", range(outgoing));
    }
    match learners.len() {
        0 => text,
        1 => tr!("{text} and the learner {}", range(learners)),
        _ => tr!("{text} and the learners {}", range(learners)),
    }
}

/// Several servers, shortened if they are consecutive: *S1–S5*.
fn range(set: ServerSet) -> String {
    match (set.iter().next(), set.iter().last()) {
        (Some(first), Some(last))
            if 2 < set.len() && u32::from(last.number() - first.number()) + 1 == set.len() =>
        {
            format!("{first}–{last}")
        }
        _ => names(set),
    }
}

/// Whether a text is empty or has only comments.
pub fn says_nothing(text: &str) -> bool {
    text.lines().map(str::trim).all(|line| line.is_empty() || line.starts_with('#'))
}

/// The first error's message. If there are several errors, the message also says how many.
pub fn first_error(ScenarioErrors(errors): &ScenarioErrors) -> String {
    let first = errors.first().map_or(String::new(), ToString::to_string);
    if errors.len() < 2 { first } else { format!("{first} (the first of {} errors)", errors.len()) }
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_key_at_the_beginning_of_a_chinese_sentence_stays_small() {
        assert_eq!(["no answer", "x 是 7"].map(super::capitalize), ["No answer", "x 是 7"]);
        assert_eq!(["a leader", "x is 7"].map(super::capitalize), ["A leader", "x is 7"]);
    }
}
