//! Reads what happened around the servers: faults, and what the clients asked and were told. `raft-lab try` writes these
//! lines.

use raft::{ClientId, Time};
use sim::{Answer, EventKind, Operation};

use crate::events::fields::Fields;
use crate::objects::json;

/// An event outside the servers.
pub(crate) enum External {
    /// A fault, in the scenario language, which this crate doesn't know.
    Fault(String),
    Client(EventKind),
}

type Timed<T> = Vec<(Time, T)>;

/// Parses an event outside the servers.
pub(crate) fn read(fields: &Fields<'_>) -> Option<External> {
    let done = fields.done.and_then(json::text)?;
    if fields.client.is_none() {
        return Some(External::Fault(done.into_owned()));
    }
    client(fields, &done).map(External::Client)
}

/// A call, an answer, or that the client gave up.
fn client(fields: &Fields<'_>, done: &str) -> Option<EventKind> {
    let client = ClientId(u32::try_from(json::number(fields.client?)?).ok()?);
    let serial = json::number(fields.number?)?;
    let operation = Operation::parse(done).ok()?;
    let answer = match fields.answer {
        None => return Some(EventKind::Called { client, serial, operation }),
        Some("\"none\"") => return Some(EventKind::GaveUp { client, serial, operation }),
        Some("true") => Answer::Accepted,
        Some("false") => Answer::Refused,
        Some("null") => Answer::Done { value: None },
        Some(value) => Answer::Done { value: Some(value.parse().ok()?) },
    };
    Some(EventKind::Returned { client, serial, operation, answer })
}

/// An event outside the servers, after its ordinal and its time.
pub(crate) type LoggedExternal = (u32, Time, External);

/// The ordinal of the first event of a client.
pub(crate) fn first_client(external: &[LoggedExternal]) -> Option<u32> {
    external.iter().find(|(.., what)| matches!(what, External::Client(_))).map(|(ordinal, ..)| *ordinal)
}

/// What happened around the servers of a run that began at this time: the faults, and then what clients saw.
pub(crate) fn since(begin: Time, external: Vec<LoggedExternal>) -> (Timed<String>, Timed<EventKind>) {
    let (mut faults, mut clients) = (Vec::new(), Vec::new());
    for (_, at, what) in external {
        let at = Time::ZERO + at.since(begin);
        match what {
            External::Fault(fault) => faults.push((at, fault)),
            External::Client(event) => clients.push((at, event)),
        }
    }
    (faults, clients)
}
