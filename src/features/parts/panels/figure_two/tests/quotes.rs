//! Each line of the panel beside the words that it stands for, so that a change of one is a reason to read the other.

use crate::features::figure_two::lines::{FigureBox, LEFT, MORE, ON_DISK, RIGHT};

/// The line, and a quote from Figure 2, from another figure or section of the paper, or from the thesis.
const QUOTES: &[(&str, &str)] = &[
    ("Write this to disk before answering.", "Updated on stable storage before responding to RPCs"),
    // AppendEntries
    ("Refuse if its term is older than mine.", "Reply false if term < currentTerm"),
    (
        "Refuse if I don’t have the entry before the new ones.",
        "Reply false if log doesn't contain an entry at prevLogIndex whose term matches prevLogTerm",
    ),
    (
        "Delete an entry that conflicts with a new one, and all after it.",
        "If an existing entry conflicts with a new one, delete the existing entry and all that follow it",
    ),
    ("Append the entries that I lack.", "Append any new entries not already in the log"),
    (
        "Raise commitIndex to leaderCommit, but not past the last new entry.",
        "If leaderCommit > commitIndex, set commitIndex = min(leaderCommit, index of last new entry)",
    ),
    // RequestVote
    ("Refuse if its term is older than mine.", "Reply false if term < currentTerm"),
    (
        "Vote for it if my vote is free or already its own, and its log is at least as up-to-date as mine.",
        "If votedFor is null or candidateId, and candidate's log is at least as up-to-date as receiver's log, grant vote",
    ),
    // Rules for servers
    (
        "Apply committed entries in order.",
        "If commitIndex > lastApplied: increment lastApplied, apply log[lastApplied] to state machine",
    ),
    (
        "If a message has a higher term, adopt it and become a follower.",
        "If RPC request or response contains term T > currentTerm: set currentTerm = T, convert to follower",
    ),
    ("Answer candidates and leaders.", "Respond to RPCs from candidates and leaders"),
    (
        "If I neither hear from a leader nor grant a vote in time, become a candidate.",
        "If election timeout elapses without receiving AppendEntries RPC from current leader or granting vote to \
         candidate: convert to candidate",
    ),
    (
        "Start the next term, vote for myself, ask all others.",
        "Increment currentTerm. Vote for self. Reset election timer. Send RequestVote RPCs to all other servers",
    ),
    (
        "With votes from a majority, become leader.",
        "If votes received from majority of servers: become leader",
    ),
    (
        "If this term has a leader, follow it.",
        "If AppendEntries RPC received from new leader: convert to follower",
    ),
    ("If the election takes too long, start another.", "If election timeout elapses: start new election"),
    (
        "Send heartbeats, at once and when idle.",
        "Upon election: send initial empty AppendEntries RPCs (heartbeat) to each server; repeat during idle periods",
    ),
    (
        "Append each command, and answer once it’s applied.",
        "If command received from client: append entry to local log, respond after entry applied to state machine",
    ),
    (
        "Send entries from nextIndex. If refused, go back.",
        "Send AppendEntries RPC with log entries starting at nextIndex. If AppendEntries fails because of log \
         inconsistency: decrement nextIndex and retry",
    ),
    (
        "Commit an entry of my term once a majority has it.",
        "If there exists an N such that N > commitIndex, a majority of matchIndex[i] ≥ N, and log[N].term == \
         currentTerm: set commitIndex = N",
    ),
    // Figure 13
    ("Refuse if its term is older than mine.", "Reply immediately if term < currentTerm"),
    ("Start a new snapshot with the first part.", "Create new snapshot file if first chunk (offset is 0)"),
    ("Store each part at its offset.", "Write data into snapshot file at given offset"),
    (
        "Answer, and wait for more parts until the last one.",
        "Reply and wait for more data chunks if done is false",
    ),
    (
        "Keep the snapshot, and discard older ones.",
        "Save snapshot file, discard any existing or partial snapshot with a smaller index",
    ),
    (
        "If my log has its last entry, keep the entries after that, and answer.",
        "If existing log entry has same index and term as snapshot's last included entry, retain log entries \
         following it and reply",
    ),
    ("Otherwise, discard my whole log.", "Discard the entire log"),
    ("Load the snapshot into the state machine.", "Reset state machine using snapshot contents"),
    // More rules: terms and leaders
    (
        "Ignore answers that are out of date.",
        "If a server receives a request with a stale term number, it rejects the request. (§5.1)",
    ),
    ("A term has at most one leader.", "At most one leader can be elected in a given term. (Figure 3)"),
    (
        "Every later leader has every committed entry.",
        "If a log entry is committed in a given term, then that entry will be present in the logs of the leaders for \
         all higher-numbered terms. (Figure 3)",
    ),
    (
        "Ask whether I would win before I start a term.",
        "A candidate only increments its term if it first learns from a majority of the cluster that they would be \
         willing to grant the candidate their votes. (thesis 9.6)",
    ),
    (
        "As leader, step down if no majority answers in time.",
        "A leader in Raft steps down if an election timeout elapses without a successful round of heartbeats to a \
         majority of its cluster. (thesis 6.2)",
    ),
    (
        "While I hear from a leader, ignore candidates.",
        "If a server receives a RequestVote request within the minimum election timeout of hearing from a current \
         leader, it does not update its term or grant its vote. (thesis 4.2.3)",
    ),
    (
        "As a new leader, append an empty entry.",
        "Upon becoming leader, append no-op entry to log. (thesis 6.4)",
    ),
    (
        "Let another server take over once it has my whole log.",
        "The prior leader fully updates the target server's log to match its own. (thesis 3.10)",
    ),
    // Clients
    (
        "If I’m not the leader, send clients there.",
        "That server will reject the client's request and supply information about the most recent leader. (§8)",
    ),
    (
        "Open a session when its entry is applied.",
        "Apply command in log order, allocating session for new client. (thesis, Figure 6.1)",
    ),
    (
        "Skip a command without a session.",
        "Reply SESSION_EXPIRED if no record of clientId. (thesis, Figure 6.1)",
    ),
    (
        "Don’t execute a command twice. Repeat the answer.",
        "If sequenceNum already processed from client, reply OK with stored response. (thesis, Figure 6.1)",
    ),
    (
        "Before a read, commit an entry of my term.",
        "Wait until last committed entry is from this leader's term. (thesis, Figure 6.1)",
    ),
    (
        "Before a read, ask a majority whether I still lead.",
        "Send new round of heartbeats, and wait for reply from majority of servers. (thesis, Figure 6.1)",
    ),
    (
        "Answer a read once all entries before it are applied.",
        "Wait for state machine to advance at least to the readIndex log entry. Process query. (thesis, Figure 6.1)",
    ),
    (
        "Don’t ask while no other leader can be elected.",
        "While the leader held its lease, it would service read-only queries without communication. (thesis 6.4.1)",
    ),
    // Snapshots
    (
        "Replace the start of the log with a snapshot.",
        "Once a server completes writing a snapshot, it may delete all log entries up through the last included \
         index. (§7)",
    ),
    (
        "Send it to a follower that needs deleted entries.",
        "The leader must occasionally send snapshots to followers that lag behind. (§7)",
    ),
    // Members
    (
        "Use the latest configuration in my log, committed or not.",
        "A server always uses the latest configuration in its log, regardless of whether the entry is committed. (§6)",
    ),
    (
        "Before a server gets a vote, let it catch up.",
        "Catch up new server for fixed number of rounds. (thesis, Figure 4.1)",
    ),
    (
        "Before adding a server, commit the previous change.",
        "Wait until previous configuration in log is committed. (thesis, Figure 4.1)",
    ),
    (
        "Before removing a server, commit the previous change.",
        "Wait until previous configuration in log is committed. (thesis, Figure 4.1)",
    ),
    ("Refuse changes that make no sense.", "(A rule of this program: the thesis leaves it to the reader.)"),
    (
        "Once my removal is committed, stop starting elections.",
        "A server that is not part of its own latest configuration should still start new elections, as it might still \
         be needed until the C-new entry is committed. (thesis 4.2.2)",
    ),
    (
        "As leader, step down once my removal is committed.",
        "The leader waits until C-new is committed to step down. (thesis 4.2.2)",
    ),
    (
        "While two configurations apply, ask a majority of each.",
        "Agreement requires separate majorities from both the old and new configurations. (§6)",
    ),
];

/// The words of all lines.
fn words() -> Vec<&'static str> {
    let groups = [LEFT, RIGHT, MORE].into_iter().flatten().flat_map(FigureBox::groups);
    [&ON_DISK].into_iter().chain(groups.flat_map(|(_, lines)| lines)).map(|line| line.words).collect()
}

#[test]
fn every_line_stands_beside_the_words_of_the_paper() {
    let lines: Vec<&str> = QUOTES.iter().map(|(line, _)| *line).collect();
    assert_eq!(words(), lines, "read the quote again when you change a line");
}
