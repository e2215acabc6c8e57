//! Puts events into runs. They may be in the texts of other JSON, or span several lines.

use pauses::at_once;

use crate::events::recognize::{LineContent, LoggedEvent, Recognized};
use crate::events::{recognize, surroundings};
use crate::input::file_outline::FileOutline;
use crate::objects::found_fields::FoundFields;
use crate::objects::json;
use crate::objects::json::JsonError;
use crate::objects::multiline::{Continuation, MultilineObject};
use crate::objects::wrapped::{self, Wrapped};
use crate::output::problem;
use crate::output::remark::Remarks;
use crate::runs::draft::Draft;
use crate::runs::event_lines::EventLines;
use crate::runs::groups::GroupDrafts;
use crate::{Damage, Names, Problem, Run, Source, Unclear};

/// The runs of a file while it is read, line by line.
#[derive(Default)]
pub(crate) struct Runs {
    pub(crate) finished: Vec<Run>,
    pub(crate) current: GroupDrafts,
    pub(crate) lines: u32,
    pub(crate) events: usize,
    pub(crate) skipped: u32,
    /// The first line that isn't empty, and its beginning.
    pub(crate) first: Option<(u32, String)>,
    pub(crate) damaged: Option<Damage>,
    pub(crate) event_lines: EventLines,
    pub(crate) problem: Option<Problem>,
    /// What the log calls its fields.
    pub(crate) names: Names,
    pub(crate) fields: FoundFields,
    /// An object whose end is in a later line.
    multiline: Option<MultilineObject>,
    parts: Vec<UnfinishedText>,
    /// The Go package of the current line.
    source: String,
    pub(crate) taken: Vec<String>,
    /// Where each further file begins.
    pub(crate) sources: Vec<Source>,
    pub(crate) outline: FileOutline,
}

/// A text inside JSON whose end is in a later line.
struct UnfinishedText {
    package: String,
    stream: String,
    text: String,
}

impl Runs {
    /// Takes a line, which may be a list of events. Then each event counts as a line. `is_cut` is whether its end was
    /// dropped.
    pub(crate) fn take(&mut self, line: &str, is_cut: bool) {
        if is_list(line) {
            json::items(line, |event| self.take_line(event));
        } else {
            self.take_line(line);
        }
        if is_cut {
            self.note_unread(Unclear::LongLine);
        }
    }

    fn take_line(&mut self, line: &str) {
        self.lines = self.lines.saturating_add(1);
        if line.is_empty() || self.problem.is_some() {
            return;
        }
        if self.first.is_none() {
            self.first = Some((self.lines, line.chars().take(80).collect()));
        }
        self.source.clear();
        self.take_text(line);
    }

    /// Takes a line, which may belong to an object that began before.
    fn take_text(&mut self, line: &str) {
        let Some(mut multiline) = self.multiline.take() else { return self.take_whole(line) };
        match multiline.add(line) {
            Continuation::Continues => self.multiline = Some(multiline),
            Continuation::Ends => {
                let (now, skipped) = (self.lines, self.skipped);
                self.lines = multiline.line;
                self.take_whole(&multiline.text);
                self.lines = now;
                if skipped < self.skipped {
                    self.skipped += multiline.count - 1;
                } else {
                    self.note("events span several lines");
                }
            }
            Continuation::Breaks => {
                self.flush_unfinished(&multiline);
                self.take_whole(line);
            }
        }
    }

    /// Takes the lines of an object without an end as they are.
    fn flush_unfinished(&mut self, multiline: &MultilineObject) {
        let now = self.lines;
        for (line, text) in (multiline.line..).zip(multiline.text.split('\n')) {
            self.lines = line;
            match recognize::read(text) {
                Some(_) => self.take_whole(text),
                None => self.skip(text),
            }
        }
        self.lines = multiline.line;
        self.note_syntax_error(&multiline.text);
        self.lines = now;
    }

    /// Takes everything in a line. Some programs write the end of a line separately, so that another thread's event can
    /// come first, and others write no line ends at all.
    fn take_whole(&mut self, mut line: &str) {
        let mut is_used = false;
        while let Some(rest) = self.names.add_line(line) {
            self.note("the line “fields” says what the fields mean");
            (line, is_used) = (rest, true);
        }
        let translated = if self.names.is_empty() { None } else { self.names.translate(line) };
        let line = translated.as_deref().unwrap_or(line);
        // The text after the last thing that was taken, and the part of it that wasn't searched yet.
        let (mut unused, mut rest) = (line, line);
        while self.problem.is_none() {
            // An object before the one that is found may have an event inside a string.
            let is_first = |found: &Recognized<'_>| wrapped::read(found.before).is_none();
            if let Some(Recognized { what, before, after }) = recognize::read(rest).filter(is_first) {
                self.note_syntax_error(&unused[..unused.len() - rest.len() + before.len()]);
                let next = &after[after.find('{').unwrap_or(after.len())..];
                if !is_used && next.is_empty() && matches!(what, LineContent::NoServer) {
                    self.skipped += 1;
                }
                self.take_content(what, &rest[..rest.len() - next.len()]);
                (unused, rest, is_used) = (next, next, true);
                continue;
            }
            let Some(after) = json::after_object(rest) else { break };
            if let Some(wrapped) = wrapped::read(rest) {
                self.note_syntax_error(&unused[..unused.len() - rest.len()]);
                self.take_wrapped(wrapped);
                (unused, is_used) = (after, true);
            }
            rest = after;
        }
        if is_used {
            self.note_syntax_error(unused);
        } else {
            self.take_other(line);
        }
    }

    /// Takes one thing in a line, which was read from this text.
    fn take_content(&mut self, what: LineContent<'_>, text: &str) {
        match what {
            LineContent::Run { name, size } => self.start_run(Draft::new(name, size)),
            LineContent::Title(name) => self.start_titled(name),
            LineContent::Event(event) => {
                self.fields.note(text);
                self.take_event(&event, text);
            }
            LineContent::External(fields) => {
                let ordinal = self.event_lines.add(self.lines);
                self.current.line = ordinal;
                let at = self.current.time(fields.time);
                self.current.value("done", fields.done, |draft, _| {
                    draft.external.push((ordinal, at, surroundings::read(&fields)?));
                    Some(())
                });
                self.current.kept.add(ordinal, text);
            }
            LineContent::NoServer => {
                self.fields.note(text);
                self.note_unread(Unclear::NoServer);
            }
        }
    }

    /// Takes a line without an event. It may have the beginning of one.
    fn take_other(&mut self, line: &str) {
        self.multiline = MultilineObject::begin(self.lines, line);
        if self.multiline.is_none() {
            self.fields.note(line);
            self.skip(line);
        }
    }

    fn take_wrapped(&mut self, Wrapped { package, stream, text, time, is_cut }: Wrapped<'_>) {
        let is_same = |part: &UnfinishedText| part.package == package && part.stream == stream;
        let position = self.parts.iter().position(is_same);
        let begun = position.map(|position| self.parts.swap_remove(position).text).unwrap_or_default();
        let (package, text) = (package.into_owned(), begun + &text);
        if is_cut {
            return self.parts.push(UnfinishedText { package, stream: stream.into_owned(), text });
        }
        self.source = package;
        let events = self.events;
        let text = text.replace(['\n', '\r'], " ");
        let timed = time.and_then(|time| recognize::with_time(&text, time));
        self.take_text(timed.unwrap_or(text).trim_end());
        if events < self.events {
            self.note("events are inside JSON strings");
        }
    }

    /// Flushes unfinished objects and strings at EOF.
    pub(crate) fn end_file(&mut self) {
        if let Some(multiline) = self.multiline.take() {
            self.flush_unfinished(&multiline);
        }
        for UnfinishedText { package, text, .. } in std::mem::take(&mut self.parts) {
            self.source = package;
            self.take_whole(text.trim_end());
        }
        self.source.clear();
    }

    /// Notes how the log is read, if that isn't what `docs/trace.md` describes.
    fn note(&mut self, taken: &str) {
        if !self.taken.iter().any(|known| known == taken) {
            self.taken.push(taken.to_owned());
        }
    }

    /// Notes something in the current line that may be an event of any group.
    pub(crate) fn note_unread(&mut self, unclear: Unclear) {
        let ordinal = self.event_lines.add(self.lines);
        self.current.unread.add(ordinal, unclear);
    }

    fn skip(&mut self, line: &str) {
        self.skipped += 1;
        if let Some(error) = self.note_syntax_error(line)
            && !error.is_cut
            && self.damaged.is_none()
        {
            let why = format!("{} at character {}", error.what, error.column);
            self.damaged = Some(Damage { line: self.lines, why });
        }
    }

    /// Notes an event in this text that isn't valid JSON.
    fn note_syntax_error(&mut self, text: &str) -> Option<JsonError> {
        let error = recognize::syntax_error(text, self.names.server_field())?;
        let why = if error.is_cut { "its end is missing" } else { &error.what };
        self.note_unread(Unclear::Damaged(why.to_owned()));
        Some(error)
    }

    fn take_event(&mut self, event: &LoggedEvent, text: &str) {
        if self.events == problem::MAX_EVENTS {
            self.problem = Some(Problem::TooManyEvents { line: self.lines });
            return;
        }
        self.events += 1;
        let ordinal = self.event_lines.add(self.lines);
        let group = event.group();
        if let Some((field, _)) = group.as_ref().and_then(|group| group.split_once(' ')) {
            self.note(&format!("“{field}” is the Raft group"));
        }
        self.current.switch_to(&self.source, group);
        if let Some(server) = event.starts_afresh() {
            self.current.start_afresh(&server);
        }
        if event.overfills(&self.current) {
            self.start_part();
            self.current.remarks.add(ordinal, Unclear::Continued);
        }
        event.add_to(&mut self.current, ordinal);
        self.current.kept.add(ordinal, text);
        if let Some(report) = self.current.reports.last() {
            self.outline.note(event, report.at);
        }
    }

    fn start_run(&mut self, mut draft: Draft) {
        draft.source.clone_from(&self.source);
        draft.remarks = at_once(self.end_runs(Some(&draft.source)));
        self.current.add(draft);
    }

    /// Goes on in a run of its own, which has room for new servers instead of those that have left.
    fn start_part(&mut self) {
        let (source, group) = (self.current.source.clone(), self.current.group.clone());
        let mut next = Draft::new(format!("from line {}", self.lines), None);
        (next.source, next.group) = (source, group);
        let full = std::mem::replace(&mut *self.current, next);
        at_once(self.end_run(full));
        self.note("more than 9 servers come and go, so the log is cut into runs");
    }

    /// Starts runs whose servers may have started already.
    fn start_titled(&mut self, name: &str) {
        let source = self.source.clone();
        for mut draft in self.current.take(Some(&source)) {
            let mut next = Draft::default();
            if draft.has_only_starts() {
                next = draft;
            } else {
                match draft.split_off_starts() {
                    Ok(starts) => next = starts,
                    Err(problem) => self.problem = Some(problem),
                }
                next.remarks = at_once(self.end_run(draft));
            }
            next.source.clone_from(&source);
            next.set_title(name);
            self.current.add(next);
        }
    }

    /// Ends the runs of a source, or all. Returns the remarks if there is no event that they could belong to.
    pub(crate) async fn end_runs(&mut self, source: Option<&str>) -> Remarks {
        let mut remarks = Remarks::default();
        for draft in self.current.take(source) {
            remarks = self.end_run(draft).await;
        }
        remarks
    }

    async fn end_run(&mut self, draft: Draft) -> Remarks {
        if draft.is_empty() {
            return draft.remarks;
        }
        if self.problem.is_none() {
            match draft.finish(&self.event_lines).await {
                Ok(runs) => self.finished.extend(runs),
                Err(problem) => self.problem = Some(problem),
            }
        }
        Remarks::default()
    }
}

/// Whether a line is a list of objects, and has nothing else.
fn is_list(line: &str) -> bool {
    line.starts_with("[{") && serde_json::from_str::<&serde_json::value::RawValue>(line).is_ok()
}
