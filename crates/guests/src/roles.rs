//! Who leads, as far as the servers' lines show it. Only the adversary uses this, so a wrong guess accuses no server.

use raft::{ServerId, ServerSet};
use serde_json::{Map, Value};

use crate::names::is_one_of;

/// What the servers have shown of their roles.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Roles {
    pub(crate) leaders: ServerSet,
    /// Whether their events name their roles. Otherwise, their messages must tell.
    are_logged: bool,
}

impl Roles {
    pub(crate) fn set(&mut self, server: ServerId, leads: bool) {
        let own: ServerSet = [server].into_iter().collect();
        self.leaders = if leads { self.leaders.union(own) } else { self.leaders.difference(own) };
    }

    /// Reads the role in an event of servers that [log plainly](crate::Programs::logs_plainly).
    pub(crate) fn note_plain_event(&mut self, server: ServerId, event: &str) {
        self.are_logged = true;
        self.set(server, event.contains("\"state\":\"leader\""));
    }

    /// Reads the role in an event.
    pub(crate) fn note_event(&mut self, server: ServerId, event: &Map<String, Value>) {
        let role = event.iter().find(|(field, _)| is_one_of(field, &["state", "role"]));
        if let Some((_, Value::String(role))) = role {
            self.are_logged = true;
            self.set(server, role.to_lowercase().contains("leader"));
        }
    }

    /// Reads a message. Only a leader sends requests with `leaderId`, and a leader neither asks
    /// for votes nor accepts entries.
    pub(crate) fn note_message(&mut self, server: ServerId, text: &str) {
        if self.are_logged {
            return;
        }
        let text = text.to_lowercase().replace('_', "");
        // A reply may repeat its request.
        let is_reply =
            ["\"inreplyto\"", "\"success\"", "\"votegranted\""].iter().any(|field| text.contains(field));
        if text.contains("\"success\":true") || !is_reply && text.contains("\"candidateid\"") {
            self.set(server, false);
        } else if !is_reply && text.contains("\"leaderid\"") {
            self.set(server, true);
        }
    }
}
