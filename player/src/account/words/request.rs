//! Text that describes client requests.

use experiment::{Fate, Receipt};
use language::tr;
use raft::{Flaw, Reason};
use sim::{Answer, Key, Operation, Packet};

use super::{Speaker, Voice, Words, joined, share, why_broken};
use crate::account::leadership::heard_leader;
use crate::account::{Author, Confirmation, Milestone, Request};
use crate::names::is_refused;
use crate::text::{operation, servers};

impl Speaker<'_> {
    /// Names the request so that it can be the subject of a sentence, as in *Your read*.
    pub(super) fn name(&self, request: Operation) -> String {
        let author = self.episode.author().filter(|_| self.voice != Voice::Reader);
        // For beginners, format a write as `x=1`, which is how the picture shows values.
        let write = match request {
            Operation::Set { key, value } if self.voice == Voice::Beginner => format!("{key}={value}"),
            _ => operation(request),
        };
        match (author, request.is_read()) {
            (Some(Author::Visitor), true) => tr!("Your read"),
            (Some(Author::Visitor), false) => tr!("Your write {write}"),
            (Some(Author::Recording), true) => tr!("A client's read"),
            (Some(Author::Recording), false) => tr!("A client's write {write}"),
            (_, true) => tr!("The read"),
            (_, false) => tr!("The write {write}"),
        }
    }

    pub(super) fn request(&self, request: &Request) -> Words {
        let receipt = &request.receipt;
        let name = self.name(receipt.operation);
        let server = receipt.server;
        if receipt.runs() > 1 {
            return Words::new(
                tr!("{name} ran {} times.", receipt.runs()),
                tr!("To a leader, a retry looks like a new request. Sessions prevent this (§8)."),
            );
        }
        if request.was_replaced_after_majority() {
            return Words::new(
                tr!("{name} reached a majority, but a leader replaced it."),
                tr!("That's why a leader only counts copies of entries from its own term (Figure 8)."),
            );
        }
        let successor = heard_leader(self.world).filter(|leader| leader.id() != server);
        let is_at_old_leader =
            successor.is_some() && request.commit.is_none() && request.stored_by.contains(server);
        match receipt.fate {
            Fate::Waiting if self.outlook.is_blocked() || is_at_old_leader => {
                let meanwhile = successor.map(|leader| tr!("{} leads term {}.", leader.id(), leader.term()));
                Words::new(
                    tr!("{name} is waiting at {server}."),
                    joined([self.obstacle(), meanwhile.unwrap_or_default()]),
                )
            }
            Fate::Waiting => self.request_under_way(request, &name),
            Fate::Done if receipt.operation.is_read() => Words::new(
                tr!("{name} returned “{}”.", state(receipt.operation.key(), receipt.value())),
                joined([
                    tr!("{server} answered after {}, without adding an entry.", self.duration()),
                    how_confirmed(request),
                    redirect(receipt),
                ]),
            ),
            Fate::Done => Words::new(tr!("{name} is committed."), self.how_committed(request)),
            Fate::Refused => Words::new(tr!("{name} was refused by {server}."), self.why_refused(receipt)),
            Fate::Untold => Words::new(
                tr!("{name} is committed, but got no answer."),
                tr!("A real client can't know that, so it would ask again."),
            ),
            Fate::Overwritten => Words::new(tr!("{name} was overwritten."), why_overwritten(request)),
            Fate::Lost => Words::new(
                tr!("{name} was confirmed, but is now lost."),
                why_broken(Flaw::CommitWithoutQuorum, self.world),
            ),
            Fate::Stale => Words::new(
                tr!(
                    "{server} answered “{}”, but the write {} had already completed.",
                    state(receipt.operation.key(), receipt.value()),
                    operation(receipt.missed.unwrap_or(receipt.operation))
                ),
                why_broken(Flaw::ReadWithoutQuorum, self.world),
            ),
            _ => {
                let unknown = || {
                    let crash = self.world.server(server).is_none().then(|| tr!("{server} has crashed."));
                    joined([
                        crash.unwrap_or_default(),
                        tr!("Without an answer, a client can't know what happened to its request."),
                    ])
                };
                let obstacle = self.obstacle();
                Words::new(
                    tr!("{name} will get no answer."),
                    if obstacle.is_empty() { unknown() } else { obstacle },
                )
            }
        }
    }

    fn request_under_way(&self, request: &Request, name: &str) -> Words {
        let receipt = &request.receipt;
        let server = receipt.server;
        let is_own_request =
            |packet: &Packet| matches!(packet, Packet::Request { client, .. } if *client == receipt.client);
        let leader =
            self.world.host(server).filter(|host| receipt.entries.iter().any(|entry| entry.is_in(host)));
        let is_travelling = self.world.flights().any(|(_, flight)| is_own_request(&flight.packet));
        let mut words = if request.commit.is_some() {
            Words::new(tr!("{name} is committed."), self.majority_had_it(request))
        } else if is_travelling {
            let is_down = self.world.server(server).is_none();
            let detail = if is_down { tr!("{server} isn't running.") } else { redirect(receipt) };
            Words::new(tr!("{name} is on its way to {server}."), detail)
        } else if leader.is_some_and(|host| host.leading().is_some()) {
            // A leader has only one AppendEntries in flight for each follower, unless pipelining is on.
            let members = leader.map(|host| host.membership().all()).unwrap_or_default();
            let waiting =
                self.world.peers(server).intersection(members).without(server).difference(request.sent_to);
            let progress = (!waiting.is_empty()).then(|| {
                tr!("The leader is waiting for a reply before it sends the entry to {}.", servers(waiting))
            });
            let detail = tr!("{server} commits it once a majority has stored it.");
            Words {
                progress: progress.unwrap_or_default(),
                ..Words::new(tr!("{name} is in the leader's log."), detail)
            }
        } else if receipt.operation.is_read() {
            let rule =
                tr!("A read adds no entry. Before it answers, a leader must be sure that it still leads.");
            Words::new(tr!("{name} has no answer yet."), rule)
        } else {
            Words::new(tr!("{name} has no answer yet."), String::new())
        };
        if self.episode.is_by_page() && self.voice != Voice::Reader {
            words.detail = tr!("The playground sent this write as an example.");
        }
        words
    }

    fn how_committed(&self, request: &Request) -> String {
        let receipt = &request.receipt;
        let has_changed_nothing =
            receipt.answer.is_some_and(|(_, answer)| is_refused(receipt.operation, answer));
        let outcome = match has_changed_nothing {
            true => tr!("It changed nothing, because the expected value didn't match."),
            false => self.majority_had_it(request),
        };
        joined([outcome, tr!("The request was answered after {}.", self.duration()), redirect(receipt)])
    }

    pub(super) fn majority_had_it(&self, request: &Request) -> String {
        let Some(commit) = request.commit else { return String::new() };
        let count = commit.holders.len();
        let voters = commit.voters;
        if voters == 1 {
            tr!("A single server is its own majority.")
        } else if 2 * count > voters {
            tr!(
                "{} knew that a majority ({}) had stored it.",
                commit.leader,
                share(count, voters, self.world)
            )
        } else {
            tr!("{} committed it with copies on only {}.", commit.leader, share(count, voters, self.world))
        }
    }

    fn why_refused(&self, receipt: &Receipt) -> String {
        let is_handover = |milestone: &Milestone| {
            matches!(milestone, Milestone::Decided { reason: Reason::RefusedInTransfer { .. }, .. })
        };
        let was_taken = |milestone: &Milestone| matches!(milestone, Milestone::Decided { server, reason: Reason::BeganRead { .. } | Reason::DelayedRead { .. } } if *server == receipt.server);
        if let Some((_, Answer::NoSession)) = receipt.answer {
            tr!("A write has no effect once its session has expired.")
        } else if self.episode.key_moments.iter().any(|key| is_handover(&key.milestone)) {
            tr!("A leader refuses requests while it hands over to another server.")
        } else if self.episode.key_moments.iter().any(|key| was_taken(&key.milestone)) {
            tr!("{} stepped down before it could answer.", receipt.server)
        } else if self.world.host(receipt.server).is_some_and(|host| host.leading().is_some()) {
            tr!("{} wasn't the leader yet when the request arrived.", receipt.server)
        } else {
            tr!("Only a leader can accept requests.")
        }
    }
}

fn how_confirmed(request: &Request) -> String {
    match request.confirmation {
        Some(Confirmation::Replies(followers)) if !followers.is_empty() => {
            tr!(
                "First, {} confirmed that {} is still the leader.",
                servers(followers),
                request.receipt.server
            )
        }
        Some(Confirmation::Lease) => {
            tr!("Its lease was still valid, so it didn't have to check with the followers.")
        }
        Some(Confirmation::Skipped) => tr!("It didn't check that it still leads."),
        Some(Confirmation::Replies(_)) | None => String::new(),
    }
}

fn why_overwritten(request: &Request) -> String {
    let never_committed =
        tr!("It was stored only on {}, so it was never committed.", servers(request.stored_by));
    let replaced = request.replaced_by.map(|leader| tr!("The leader {leader} overwrote it."));
    joined([never_committed, replaced.unwrap_or_default()])
}

fn redirect(receipt: &Receipt) -> String {
    let follower = receipt.redirected_by.filter(|follower| *follower != receipt.server);
    follower
        .map_or_else(String::new, |follower| tr!("{follower} redirected the request to {}.", receipt.server))
}

fn state(key: Key, value: Option<i64>) -> String {
    value.map_or_else(|| tr!("{key} has no value"), |value| format!("{key} = {value}"))
}
