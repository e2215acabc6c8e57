//! Text for individual events, including technical events.

use experiment::{Connection, Experiment, Feed, Item, News};
use language::tr;
use raft::{Reason, ServerId};
use scenario::Sentence;
use sim::{Endpoint, Moment};

use crate::text;

/// A short description of the latest event.
pub(crate) fn describe_last_step(run: &Experiment) -> String {
    let moment = run.moment();
    let headline = headline_at(run.feed(), Some(moment), None);
    let headline = headline.or_else(|| run.chain(moment).last().map(arrived));
    headline.unwrap_or_else(|| tr!("{} seconds", text::seconds(moment.at)))
}

/// The most important sentence about the event at `moment`. If `to` is given, sentences about sending to other receivers are ignored.
pub(crate) fn sentence_at(feed: &Feed, moment: Moment, to: Option<Endpoint>) -> Option<Sentence> {
    let of_step = |item: &&Item| item.moment().events == moment.events;
    let matters =
        |item: &&Item| to.is_none_or(|to| receiver(item).is_none_or(|server| Endpoint::Server(server) == to));
    let items = feed.latest(true).filter(of_step).filter(matters);
    items.filter_map(text::sentence).max_by_key(|sentence| sentence.weight)
}

/// If `item` says that a leader sent a message, returns the receiver of that message.
fn receiver(item: &Item) -> Option<ServerId> {
    match item.news {
        News::Explained(
            _,
            _,
            Reason::SentHeartbeat { to }
            | Reason::SentEntries { to, .. }
            | Reason::SentSnapshot { to, .. }
            | Reason::ToldToTakeOver { to },
        ) => Some(to),
        _ => None,
    }
}

pub(crate) fn headline_at(feed: &Feed, moment: Option<Moment>, to: Option<Endpoint>) -> Option<String> {
    sentence_at(feed, moment?, to).map(|sentence| sentence.headline)
}

pub(crate) fn arrived(link: &Connection) -> String {
    let (from, to) = (text::endpoint(link.from), text::endpoint(link.to));
    match link.message {
        Some(_) => tr!("{to} receives a message from {from}"),
        None => tr!("{to} has written this to disk"),
    }
}
