//! The fields of `docs/trace.md`.

use crate::events::rpc::Rpc;
use crate::events::time::is_time;
use crate::objects::json;

/// The fields of an event, as JSON.
#[derive(Default)]
pub(crate) struct Fields<'a> {
    pub(crate) server: Option<&'a str>,
    pub(crate) time: Option<&'a str>,
    pub(crate) event: Option<&'a str>,
    pub(crate) args: Option<&'a str>,
    pub(crate) reply: Option<&'a str>,
    pub(crate) from: Option<&'a str>,
    pub(crate) to: Option<&'a str>,
    pub(crate) state: Option<&'a str>,
    pub(crate) current_term: Option<&'a str>,
    pub(crate) voted_for: Option<&'a str>,
    pub(crate) log: Option<&'a str>,
    pub(crate) log_start: Option<&'a str>,
    pub(crate) number: Option<&'a str>,
    pub(crate) commit_index: Option<&'a str>,
    pub(crate) run: Option<&'a str>,
    pub(crate) servers: Option<&'a str>,
    pub(crate) members: Option<&'a str>,
    pub(crate) done: Option<&'a str>,
    pub(crate) client: Option<&'a str>,
    pub(crate) answer: Option<&'a str>,
    /// The Raft group: the name of the field as it is written, and its value.
    pub(crate) group: Option<(&'a str, &'a str)>,
    /// The names of other fields.
    pub(crate) unknown: Vec<&'a str>,
    /// What follows the object.
    pub(crate) rest: &'a str,
}

impl<'a> Fields<'a> {
    pub(crate) fn read(object: &'a str) -> Option<Fields<'a>> {
        let mut fields = Fields::default();
        let mut last = &object[..0];
        let is_complete = json::written_fields(object, |name, written, value| {
            last = value;
            let field = match name {
                "server" => &mut fields.server,
                "time" => &mut fields.time,
                _ if is_time(name, value) => return fields.time = fields.time.or(Some(value)),
                "event" => &mut fields.event,
                "args" => &mut fields.args,
                "reply" => &mut fields.reply,
                "from" => &mut fields.from,
                "to" => &mut fields.to,
                "state" => &mut fields.state,
                "currentterm" => &mut fields.current_term,
                "votedfor" => &mut fields.voted_for,
                "log" => &mut fields.log,
                "number" => &mut fields.number,
                "logstart" | "lastincludedindex" | "snapshotindex" => &mut fields.log_start,
                "commitindex" => &mut fields.commit_index,
                "run" => &mut fields.run,
                "servers" => &mut fields.servers,
                "members" => &mut fields.members,
                "done" => &mut fields.done,
                "client" => &mut fields.client,
                "answer" => &mut fields.answer,
                // A region can also be a place.
                "region" | "regionid" if json::number(value).is_none() => {
                    return fields.unknown.push(written);
                }
                "group" | "groupid" | "raftgroup" | "raftgroupid" | "gid" | "region" | "regionid"
                | "shard" | "shardid" => {
                    fields.group = fields.group.or(Some((written, value)));
                    return;
                }
                _ => return fields.unknown.push(written),
            };
            *field = Some(value);
        });
        if !is_complete {
            return None;
        }
        fields.rest = json::rest(object, last);
        Some(fields)
    }

    /// Whether it looks like an event, even without a server.
    pub(crate) fn looks_like_event(&self) -> bool {
        let rpc = self.event.and_then(json::text).and_then(|name| Rpc::named(&name));
        rpc.is_some() || self.current_term.or(self.voted_for).is_some()
    }
}
