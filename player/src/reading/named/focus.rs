//! The comment `# focus …` after a step, which says what its picture is about (docs/scenario-language.md).
//!
//! It is a comment, so older versions can still read the scenario, and completion codes don't depend on it.

use lessons::FOCUS;
use raft::{ClientId, Duration, ServerId};
use sim::{Endpoint, Host, Span, Status, World};

/// A label whose words the author has written, as in `# focus S3: Lies`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Callout {
    /// What it points at.
    pub target: Target,
    /// In English, and with the sign ✓ or ✕ if the author has put one first.
    pub words: String,
}

/// What a [`Callout`] points at.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Target {
    /// `S3`, `C1`, `leader` or `candidate`
    One(Endpoint),
    /// `S1->S2`
    Message {
        /// The sender.
        from: Endpoint,
        /// The receiver.
        to: Endpoint,
    },
    /// `100ms` or `150ms..300ms`, which is drawn as a bar.
    Duration(Span),
    /// `cluster`, for a rule of all servers.
    Cluster,
}

/// The focus comments at the beginning of these lines, without their first words.
pub(super) fn comments<'a>(lines: impl Iterator<Item = &'a str>) -> Vec<&'a str> {
    lines.map_while(|line| line.trim().strip_prefix(FOCUS)).collect()
}

/// Whether a comment has a label, and not words to read instead of the sentence.
pub(super) fn is_label(comment: &str) -> bool {
    comment.contains(": ")
}

/// The callouts of a comment such as `S2 S3: Voted for S1`. None if it has no colon.
pub(super) fn callouts(comment: &str, world: &World) -> Option<Vec<Callout>> {
    let (targets, words) = comment.split_once(": ")?;
    let callout = |name| Some(Callout { target: target(name, world)?, words: words.to_owned() });
    Some(targets.split(' ').filter_map(callout).collect())
}

fn target(name: &str, world: &World) -> Option<Target> {
    if name == "cluster" {
        return Some(Target::Cluster);
    }
    if let Some((from, to)) = name.split_once("->") {
        return Some(Target::Message { from: endpoint(from, world)?, to: endpoint(to, world)? });
    }
    let millis =
        |text: &str| Some(Duration::from_millis(text.strip_suffix("ms")?.parse::<u32>().ok()?.into()));
    let (min, max) = name.split_once("..").unwrap_or((name, name));
    match (millis(min), millis(max)) {
        (Some(min), Some(max)) if min <= max => Some(Target::Duration(Span { min, max })),
        _ => endpoint(name, world).map(Target::One),
    }
}

fn endpoint(name: &str, world: &World) -> Option<Endpoint> {
    if let Some(number) = name.strip_prefix('C') {
        return Some(Endpoint::Client(ClientId(number.parse().ok()?)));
    }
    let hosts = world.hosts().iter();
    let server = match name {
        "leader" => world.leader(),
        "candidate" => hosts
            .filter(|host| host.status() == Status::Candidate)
            .max_by_key(|host| host.term())
            .map(Host::id),
        _ => hosts.map(Host::id).find(|id: &ServerId| id.to_string() == name),
    };
    server.map(Endpoint::Server)
}
