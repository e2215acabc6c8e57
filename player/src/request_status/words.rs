//! The status of the visitor's request in words.

use language::tr;
use sim::{Answer, Operation};

use super::{ClientState, Progress, RequestStatus};
use crate::text;

impl RequestStatus {
    /// How far the request has come.
    pub fn headline(self) -> String {
        let request = text::operation(self.operation);
        match (self.progress, self.client, self.operation) {
            (_, ClientState::Answered(Answer::Done { value: Some(value) }), Operation::Get { key }) => {
                tr!("You have your answer: {key} is {value}")
            }
            (Progress::Committed, ..) => tr!("Your {request} is committed"),
            (_, ClientState::Answered(_) | ClientState::GaveUp, _) => tr!("Your {request} has ended"),
            (Progress::NotStored, ClientState::Sending(server), _) => {
                tr!("Your {request} is on its way to {server}")
            }
            (Progress::NotStored, ..) => tr!("Your {request} is waiting"),
            (Progress::Stored { copies: 1, needed: Some(needed) }, ..) => {
                tr!("Your {request} is on one server. It needs {needed} to be committed")
            }
            (Progress::Stored { copies, needed: Some(needed) }, ..) => {
                tr!("Your {request} is on {copies} servers. It needs {needed} to be committed")
            }
            (Progress::Stored { copies: 1, .. }, ..) => {
                tr!("Your {request} is on one server, but isn't committed yet")
            }
            (Progress::Stored { copies, .. }, ..) => {
                tr!("Your {request} is on {copies} servers, but isn't committed yet")
            }
        }
    }

    /// What the client has got, or why it waits.
    pub fn detail(self) -> String {
        match self.client {
            ClientState::Answered(Answer::NoSession) => {
                tr!("It was refused, because your session has expired.")
            }
            ClientState::Answered(Answer::Done { value: None }) if self.operation.is_read() => {
                tr!("The key has no value.")
            }
            ClientState::Answered(_) => tr!("The answer has reached you."),
            ClientState::GaveUp => tr!("No answer came, and you have stopped asking."),
            ClientState::Sending(_) if self.progress == Progress::NotStored => {
                tr!("Only a leader takes requests.")
            }
            ClientState::Sending(server) => tr!("You have no answer yet, so you ask {server}."),
            ClientState::Receiving(server) => tr!("The answer is on its way from {server}."),
            ClientState::Redirected(server, Some(leader)) => {
                tr!("{server} isn't the leader, and sends you to {leader}.")
            }
            ClientState::Redirected(server, None) => {
                tr!("{server} isn't the leader, and doesn't know who is.")
            }
            ClientState::NoMajority => {
                tr!("No majority of the servers can reach each other. Restart a server, or heal the network.")
            }
            ClientState::Unresponsive(server) => tr!("You have asked {server}, which isn't running."),
            ClientState::Outnumbered(leader, 1) => tr!("{leader} leads, but can't reach any other server."),
            ClientState::Outnumbered(leader, reached) => {
                tr!("{leader} leads, but its side has only {reached} running servers, which are no majority.")
            }
            ClientState::AtLeader(leader) => match self.progress {
                Progress::Stored { .. } => {
                    tr!("{leader} leads, and waits until a majority has confirmed it.")
                }
                Progress::NotStored | Progress::Committed => {
                    tr!("{leader} leads, and hasn't answered you yet.")
                }
            },
            ClientState::NoLeader => tr!("There is no leader. The servers have to elect one first."),
            ClientState::AtFollower(server) => tr!("You have asked {server}, which isn't the leader."),
        }
    }
}
