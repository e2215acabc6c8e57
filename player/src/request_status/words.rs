//! The status of the visitor's request in words.

use language::tr;
use sim::{Answer, Operation};

use super::{ClientState, Progress, RequestStatus};
use crate::{Situation, text};

impl RequestStatus {
    /// How far the request has come.
    pub fn headline(self) -> String {
        let request = match (text::operation(self.operation), self.entry) {
            (request, Some((index, _))) if 1 < self.entries => tr!("{request} (entry {index})"),
            (request, _) => request,
        };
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
    /// It has one more fact if there is one: an election or a second leader, or that it has several entries.
    pub fn detail(self, situation: Situation) -> String {
        let more = match (situation, self.entries) {
            (Situation::Election(_) | Situation::TwoLeaders(..), _)
                if self.progress != Progress::Committed =>
            {
                tr!("{}.", situation.headline())
            }
            (_, entries @ 2..) => tr!("You had to ask again, so it has {entries} entries."),
            _ => return self.reason(),
        };
        self.reason() + language::gap() + &more
    }

    fn reason(self) -> String {
        match self.client {
            _ if self.is_old && matches!(self.progress, Progress::Stored { copies: 2.., needed: None }) => {
                tr!("It is from an earlier term, and a leader only counts copies from its own.")
            }
            ClientState::Sending(_)
                if let Some(previous) = self.previous.filter(|_| self.progress == Progress::NotStored) =>
            {
                tr!("Your {} is done. You send one request at a time.", text::operation(previous))
            }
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
                tr!("No majority of the servers is running and connected.")
            }
            ClientState::Unresponsive(server) => tr!("You have asked {server}, which isn't running."),
            ClientState::Outnumbered(leader, 1) => tr!("{leader} leads, but can't reach any other server."),
            ClientState::Outnumbered(leader, reached) => {
                tr!("{leader} leads only {reached} running servers, which are no majority.")
            }
            ClientState::AtLeader(leader) => match self.progress {
                Progress::Stored { .. } if !self.is_at_server => {
                    tr!("{leader} leads now, and doesn't have it.")
                }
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
