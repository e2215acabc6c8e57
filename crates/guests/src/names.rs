//! The names that servers have in their own logs. The MIT labs count them from 0, so there `1` is S2.
//!
//! We know which program writes a line or sends a message, so nothing has to be guessed: what a server calls itself there is
//! its name.

use std::collections::BTreeMap;

use raft::{ServerId, ServerSet};
use serde_json::{Map, Value};

/// The address of a server in messages. In all that people read, it is S1, S2 and so on.
pub(crate) fn name(server: ServerId) -> String {
    format!("n{}", server.number())
}

/// What the servers call themselves, and each other.
#[derive(Clone, Debug, Default)]
pub(crate) struct GuestNames {
    /// The names in the field `server` of their logs.
    logged: UsersByName,
    /// The names in their requests.
    sent: UsersByName,
}

type UsersByName = BTreeMap<String, Users>;

/// Who uses a name.
#[derive(Clone, Debug)]
struct Users {
    by: ServerSet,
    /// The servers that took part in each message with it. A reply may repeat its request, and then has the receiver's name.
    always: ServerSet,
}

/// The arguments in which a server names itself.
const CALLERS: [&str; 2] = ["candidateid", "leaderid"];

impl GuestNames {
    /// Notes the name under which a server logs an event.
    pub(crate) fn note_logged(&mut self, server: ServerId, event: &Map<String, Value>) {
        let own = event.iter().find(|(field, _)| is_one_of(field, &["server"]));
        if let Some(own) = own.and_then(|(_, value)| text(value)) {
            note(&mut self.logged, server, server, own);
        }
    }

    /// Notes the name of the caller in a message.
    pub(crate) fn note_sent(&mut self, from: ServerId, to: ServerId, caller: String) {
        note(&mut self.sent, from, to, caller);
    }

    /// Gives each server in an event the name `S1`, `S2` and so on. What isn't certain stays as it is.
    pub(crate) fn unify(&self, server: ServerId, event: &mut Map<String, Value>) {
        for (field, value) in event.iter_mut() {
            if is_one_of(field, &["server"]) {
                *value = server.to_string().into();
            } else if is_one_of(field, &["votedfor", "from", "to", "members"]) {
                self.replace(value);
            } else if let (true, Value::Object(args)) = (is_one_of(field, &["args"]), value) {
                args.iter_mut()
                    .filter(|(field, _)| is_one_of(field, &CALLERS))
                    .for_each(|(_, value)| self.replace(value));
            }
        }
    }

    fn replace(&self, value: &mut Value) {
        if let Value::Array(list) = value {
            return list.iter_mut().for_each(|value| self.replace(value));
        }
        if let Some(server) = text(value).and_then(|text| self.server(&text)) {
            *value = server.to_string().into();
        }
    }

    /// The server with this name. Events name others as messages do.
    fn server(&self, text: &str) -> Option<ServerId> {
        [&self.sent, &self.logged]
            .into_iter()
            .find_map(|known| known.get(text).and_then(Users::server).or_else(|| by_offset(known, text)))
            .or_else(|| (1..=9).map(ServerId::new).find(|server| name(*server) == text))
    }
}

fn note(known: &mut UsersByName, from: ServerId, to: ServerId, name: String) {
    let both: ServerSet = [from, to].into_iter().collect();
    let users = known.entry(name).or_insert(Users { by: ServerSet::EMPTY, always: both });
    users.by.insert(from);
    users.always = users.always.intersection(both);
}

impl Users {
    /// The server with this name, if that is certain.
    fn server(&self) -> Option<ServerId> {
        [self.by, self.always].into_iter().find(|servers| servers.len() == 1)?.iter().next()
    }
}

/// What the sender of a request calls itself.
pub(crate) fn caller(message: &Map<String, Value>) -> Option<String> {
    message.iter().find_map(|(field, value)| match value {
        Value::Object(fields) => caller(fields),
        _ if is_one_of(field, &CALLERS) => text(value),
        _ => None,
    })
}

/// Says who has sent a request, whatever it calls itself.
pub(crate) fn set_caller(request: &mut Value, sender: ServerId) {
    let Value::Object(fields) = request else { return };
    for (field, value) in fields {
        if is_one_of(field, &CALLERS) {
            *value = sender.to_string().into();
        }
    }
}

/// The server with this number, if all others are counted in the same way.
fn by_offset(known: &UsersByName, name: &str) -> Option<ServerId> {
    let number = |name: &str| name.parse::<i64>().ok();
    let mut firsts =
        known.iter().map(|(name, users)| number(name)?.checked_sub(users.server()?.number().into()));
    let first = firsts.next()??;
    let server = number(name)?.checked_sub(first).filter(|server| (1..=9).contains(server))?;
    firsts.all(|other| other == Some(first)).then(|| ServerId::new(server as u8))
}

fn text(value: &Value) -> Option<String> {
    match value {
        Value::String(text) => Some(text.clone()),
        Value::Number(number) => Some(number.to_string()),
        _ => None,
    }
}

/// Whether a field has one of these names, which are written without `_` and in lower case.
pub(crate) fn is_one_of(field: &str, names: &[&str]) -> bool {
    let chars = || field.chars().filter(|c| !"_- ".contains(*c)).map(|c| c.to_ascii_lowercase());
    names.iter().any(|name| chars().eq(name.chars()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn servers_that_are_counted_from_0_get_the_names_that_we_gave_them() {
        let [one, two, three] = [1, 2, 3].map(ServerId::new);
        let mut names = GuestNames::default();
        names.note_sent(two, one, "1".to_owned());
        // A reply may repeat its request.
        names.note_sent(three, two, "1".to_owned());
        let event = r#"{"server":"n3","votedFor":1,"from":0,"args":{"CandidateId":1}}"#;
        let mut event = serde_json::from_str(event).expect("it is an object");
        names.note_logged(three, &event);
        names.unify(three, &mut event);
        let expected = r#"{"args":{"CandidateId":"S2"},"from":"S1","server":"S3","votedFor":"S2"}"#;
        assert_eq!(Value::Object(event).to_string(), expected);
    }
}
