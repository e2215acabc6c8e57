//! Text about rules that intercept new messages.

use language::{tr, translated};
use sim::{Endpoint, Interception, MessageId, MessagePattern, Packet};

use super::words::millis;
use super::{Sentence, client_name, plain};
use crate::Selection;

/// The sentence for a new rule.
pub(super) fn begins(pattern: MessagePattern, how: Interception) -> Sentence {
    let which = Selection::from(pattern);
    let headline = match how {
        Interception::Drop => tr!("New messages will be dropped: {which}"),
        Interception::Hold => tr!("New messages will be held: {which}"),
        Interception::Delay(length) => tr!("New messages will be delayed by {}: {which}", millis(length)),
    };
    plain(headline, translated("Messages already in flight are not affected."))
}

/// The sentence for removing one intercept rule, or all rules if `pattern` is `None`.
pub(super) fn ends(pattern: Option<MessagePattern>) -> Sentence {
    let headline = match pattern {
        None => tr!("Messages are no longer intercepted"),
        Some(pattern) => tr!("These messages are no longer intercepted: {}", Selection::from(pattern)),
    };
    plain(headline, translated("Held messages stay held until they are released."))
}

/// The sentence for an intercepted message.
pub(super) fn describe(MessageId(id): MessageId, packet: &Packet, how: Interception) -> Sentence {
    let (server, to) = match packet.to() {
        Endpoint::Server(server) => (Some(server), server.to_string()),
        Endpoint::Client(client) => (None, client_name(client)),
    };
    let (headline, detail) = match how {
        Interception::Drop => {
            (tr!("Message {id} for {to} is dropped"), tr!("A rule drops all messages of this kind."))
        }
        Interception::Hold => {
            (tr!("Message {id} for {to} is held"), tr!("A rule holds all messages of this kind."))
        }
        Interception::Delay(length) => (
            tr!("Message {id} for {to} is delayed"),
            tr!("A rule delays all messages of this kind by {}.", millis(length)),
        ),
    };
    Sentence { server, ..plain(headline, detail) }
}

#[cfg(test)]
mod tests {
    use super::*;
    use raft::{Duration, ServerId};
    use sim::{Ask, MessageKind};

    #[test]
    fn a_rule_is_narrated_when_it_starts_acts_and_ends() {
        let s3 = ServerId::new(3);
        let pattern = MessagePattern {
            to: Some(Endpoint::Server(s3)),
            kind: Some(MessageKind::Heartbeat),
            ..MessagePattern::default()
        };
        let delay = Interception::Delay(Duration::from_millis(50));
        let headline = |sentence: Sentence| sentence.headline;
        assert_eq!(
            headline(begins(pattern, delay)),
            "New messages will be delayed by 50 ms: to S3 Heartbeat"
        );
        assert_eq!(
            headline(ends(Some(pattern))),
            "These messages are no longer intercepted: to S3 Heartbeat"
        );
        let packet = Packet::Request {
            client: sim::World::VISITOR,
            to: s3,
            session: None,
            serial: 0,
            ask: Ask::Session,
        };
        assert_eq!(headline(describe(MessageId(7), &packet, Interception::Hold)), "Message 7 for S3 is held");
    }
}
