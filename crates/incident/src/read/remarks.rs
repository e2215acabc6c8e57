//! Works out in whose log each line is that names a cause or complains.

use std::collections::BTreeMap;
use std::rc::Rc;

use super::calendar::Calendar;
use super::line::Origin;
use super::phrases::Phrases;
use super::segment::{label, own_id};
use super::{ClusterLogs, RaftGroup, alarm, complaint, prefix};
use crate::clue::{ClueKind, Message, Remark, Weight};
use crate::model::Severity;
use crate::time::{Timestamp, WallClock};

/// An error has passed if so many lines below a warning follow it.
const CALM_LINES: u32 = 20;

/// The remarks of a group. `written` has, in order, the lines whose servers were looked for, and `server` finds that of a word.
pub(super) fn of(
    logs: &ClusterLogs,
    group: RaftGroup,
    (clock, calendar): (WallClock, &Calendar),
    written: &[(usize, Option<usize>)],
    names: &[&str],
    server: impl Fn(usize) -> Option<usize>,
) -> Vec<Remark> {
    let mut sources = vec![Vec::new(); logs.sources.values.len()];
    written.iter().for_each(|(line, by)| sources[logs.lines[*line].source].push((*line, *by)));
    let (mut remarks, mut messages, silent) = (Vec::new(), BTreeMap::new(), Rc::new(Message::default()));
    let words = logs.words.values.iter().enumerate();
    let addresses: Vec<&str> = words
        .filter(|(word, (text, _))| text.contains(':') && server(*word).is_some())
        .map(|(_, (text, _))| &**text)
        .collect();
    // The errors of a server's clients are quoted, whichever product they mention.
    let is_shown = |line: &super::UsefulLine| line.is_in(group) || line.origin != Origin::Server;
    for (index, line) in logs.lines.iter().enumerate() {
        // A cut concerns all groups in its file, whichever one its line is about.
        let is_wanted = |kind: ClueKind| kind == ClueKind::Cut || kind.is_remark() && is_shown(line);
        for clue in line.clues.iter().filter(|clue| is_wanted(clue.kind)) {
            let known = &sources[line.source];
            let after = known.get(known.partition_point(|(other, _)| *other < index)).map(|(_, by)| *by);
            let before =
                known[..known.partition_point(|(other, _)| *other <= index)].last().map(|(_, by)| *by);
            let between = before.xor(after).or(before.filter(|_| before == after));
            let by_label = || names.iter().position(|name| *name == label(logs, line.source).0);
            let by = own_id(logs, index).and_then(&server).or(between.unwrap_or_else(by_label));
            let at = (line.time != Timestamp::NONE || !clock.has_times()).then(|| calendar.time(line));
            let (kind, message) = match clue.kind {
                ClueKind::Complains(mut alarm) => {
                    // A headline has the very words of a fatal line.
                    let key = (line.shape, line.source, (alarm.severity == Severity::Fatal).then_some(index));
                    let (message, is_symptom) = messages.entry(key).or_insert_with(|| message(&line.text));
                    // A client's request that fails at another server is a symptom, too.
                    let is_passed_on = alarm.weight == Weight::Routine
                        && !alarm.is_explained
                        && addresses.iter().any(|address| line.text.contains(address));
                    if (*is_symptom && alarm.weight == Weight::Unknown || is_passed_on)
                        && alarm.severity != Severity::Fatal
                    {
                        alarm.weight = Weight::Symptom;
                    }
                    // Without a time, its cause can't be related to the other lines.
                    alarm.is_explained &= at.is_some() || alarm.weight != Weight::Named;
                    (ClueKind::Complains(alarm), message.clone())
                }
                ClueKind::Cut => (ClueKind::Cut, silent.clone()),
                _ if at.is_none() || !line.is_in(group) => continue,
                kind => (kind, silent.clone()),
            };
            let is_elsewhere =
                by.is_none() && !logs.sources.values[line.source].1.is_empty() && !names.is_empty();
            let is_foreign =
                line.origin != Origin::Server && (is_elsewhere || prefix::program(&line.text).is_some());
            let (other, count, has_passed) =
                (clue.other.and_then(&server), line.count, CALM_LINES <= line.ordinary);
            remarks.push(Remark { at, by, kind, other, line: index, count, is_foreign, has_passed, message });
        }
    }
    remarks
}

/// The message of a line, and whether it is a symptom.
fn message(line: &str) -> (Rc<Message>, bool) {
    let said = complaint::said(line);
    let template = complaint::template(&said);
    let message = Message { key: template.clone(), template, said: complaint::shortened(&said) };
    (Rc::new(message), alarm::is_symptom(&said))
}

/// Leaves only the wording that we know in the messages, because any other word could be a name.
pub(super) fn hide_names(remarks: &mut [Remark]) {
    let phrases = Phrases::new();
    let mut hidden: BTreeMap<String, Rc<Message>> = BTreeMap::new();
    for remark in remarks {
        let message = hidden.entry(remark.message.key.clone()).or_insert_with_key(|key| {
            let template = phrases.only_known(key);
            Rc::new(Message { said: template.clone(), template, key: key.clone() })
        });
        remark.message = message.clone();
    }
}
