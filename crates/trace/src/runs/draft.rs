//! A run while it is read.

use raft::{Membership, ServerId, Term, Time};
use sim::{Letter, MessageId, Report, Told, Trace};

use crate::events::commands::Commands;
use crate::events::etcd::known::EtcdServer;
use crate::events::surroundings::{self, External, LoggedExternal};
use crate::events::term_lists::TermListCache;
use crate::events::time::TimeReader;
use crate::infer::first_index::count_from_1;
use crate::infer::log_offsets::name_entries;
use crate::infer::long_logs::leave_out_long_logs;
use crate::infer::relative_commits::{first_relative_commit, leave_out_commits};
use crate::infer::{changed_addresses, run_starts, second_names, server_labels};
use crate::objects::json;
use crate::order::arrange::{in_order, pause_if_long};
use crate::order::joined_files::{NO_TIME, by_time};
use crate::order::merge::{Handled, index};
use crate::output::remark::Remarks;
use crate::runs::event_lines::EventLines;
use crate::runs::kept_lines::KeptLines;
use crate::runs::servers::NamedServers;
use crate::{Problem, Run, Unclear};

/// A run while it is read, or several if no line says where they begin.
#[derive(Default)]
pub(crate) struct Draft {
    pub(crate) name: Option<String>,
    /// What wrote it, if the log has the output of several programs.
    pub(crate) source: String,
    /// The Raft group, if the log tells groups apart.
    pub(crate) group: Option<String>,
    /// Whether a line says where the run begins.
    pub(crate) is_one_run: bool,
    /// Whether a server started in term 0 again. Then other runs may begin.
    may_have_runs: bool,
    pub(crate) servers: NamedServers,
    /// In the order of the lines. The id of a handled message is its position in `handled`.
    pub(crate) reports: Vec<Report>,
    handled: Vec<Handled>,
    /// What happened around the servers. If the file has several runs without names, nobody knows to which it belongs.
    pub(crate) external: Vec<LoggedExternal>,
    clock: TimeReader,
    /// The first event without a time, and their number.
    untimed: Option<(u32, u32)>,
    pub(crate) lists: TermListCache,
    pub(crate) commands: Commands,
    /// The ordinal of the event that is being read (see [`EventLines`]).
    pub(crate) line: u32,
    pub(crate) event_count: usize,
    /// The lines with events.
    pub(crate) kept: KeptLines,
    pub(crate) remarks: Remarks,
    /// The remarks about events that can't be read, which may belong to any group.
    pub(crate) unread: Remarks,
    /// Servers, and by which other names they call themselves.
    pub(crate) claims: Vec<(ServerId, ServerId)>,
    /// For traces of etcd/raft.
    pub(crate) etcd_servers: Vec<EtcdServer>,
}

impl Draft {
    pub(crate) fn new(name: String, size: Option<u64>) -> Draft {
        Draft { name: Some(name), is_one_run: true, servers: NamedServers::new(size), ..Draft::default() }
    }

    /// A run of another group that begins at the same time.
    pub(crate) fn sibling(&self) -> Draft {
        let (name, is_one_run) = (self.name.clone(), self.is_one_run);
        let servers = NamedServers::new(self.servers.size);
        Draft { name, is_one_run, servers, ..Draft::default() }
    }

    pub(crate) fn expect_servers(&mut self, count: u8) {
        self.servers.size = Some(count.into());
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.reports.is_empty()
    }

    /// Whether nothing has happened since the servers started.
    pub(crate) fn has_only_starts(&self) -> bool {
        self.reports.iter().take(usize::from(ServerId::MAX)).all(|report| report.told == Told::Start)
    }

    /// Names the run, unless it has a name.
    pub(crate) fn set_title(&mut self, title: &str) {
        self.name.get_or_insert_with(|| title.to_owned());
        self.is_one_run = true;
    }

    /// Notes that this server starts in term 0. If it had a term above 0, another run may begin.
    pub(crate) fn start_afresh(&mut self, server: &str) {
        if !self.is_one_run && self.servers.term(server) != Term::ZERO {
            self.may_have_runs = true;
            self.kept.expect_run();
        }
    }

    /// Keeps the content of a message until the reports are in order.
    pub(crate) fn handle(&mut self, from: ServerId, letter: Letter, grants: Option<bool>) -> Told {
        self.handled.push(Handled { from, letter });
        Told::Handle { message: MessageId(self.handled.len() as u64 - 1), grants }
    }

    /// Notes something in the current line that isn't understood.
    pub(crate) fn remark(&mut self, unclear: Unclear) {
        self.remarks.add(self.line, unclear);
    }

    /// Reads the value of a field, or notes that it isn't understood.
    pub(crate) fn value<T>(
        &mut self,
        field: &'static str,
        value: Option<&str>,
        read: impl FnOnce(&mut Draft, &str) -> Option<T>,
    ) -> Option<T> {
        let value = value.filter(|value| *value != "null")?;
        let read = read(self, value);
        if read.is_none() && (["time", "done"].contains(&field) || !self.note_too_large(field, value)) {
            let found = value.trim_matches('"').chars().take(40).collect();
            self.remark(Unclear::Value { field, found });
        }
        read
    }

    /// Notes the first number in a value that is above the limit. Returns whether there is one.
    pub(crate) fn note_too_large(&mut self, field: &'static str, value: &str) -> bool {
        let Some(number) = json::too_large(value) else { return false };
        self.remark(Unclear::TooLarge { field, found: number.chars().take(40).collect() });
        true
    }

    pub(crate) fn time(&mut self, value: Option<&str>) -> Time {
        if value.is_none_or(|value| value == "null") {
            let (_, count) = self.untimed.get_or_insert((self.line, 0));
            *count += 1;
        }
        let time = self.value("time", value, |draft, value| draft.clock.read(&json::text(value)?));
        time.unwrap_or(NO_TIME)
    }

    /// Ends the draft. Unless a line says so, a run begins where all servers start in term 0 again.
    pub(crate) async fn finish(mut self, lines: &EventLines) -> Result<Vec<Run>, Problem> {
        // Up to half of these lists is spare room, which the later stages can use.
        self.reports.shrink_to_fit();
        self.handled.shrink_to_fit();
        self.remarks.extend(&self.unread);
        self.note_untimed();
        // The names in etcd's traces are all of the same kind.
        if self.etcd_servers.is_empty() {
            self.unite_names();
        }
        pause_if_long(&self.reports).await;
        let runs = if self.may_have_runs { run_starts::runs(&self.reports) } else { None };
        let (name, size) = (self.name.clone(), self.servers.size);
        let (servers, ids) = std::mem::take(&mut self.servers).finish(&name)?;
        let Some(runs) = runs else { return Ok(vec![self.finish_run(servers, &ids, lines).await]) };
        let mut finished = Vec::new();
        for mut part in self.split(&runs, &names_by_id(&servers, &ids)) {
            (part.name, part.servers.size) = (name.clone(), size);
            let (servers, ids) = std::mem::take(&mut part.servers).finish(&name)?;
            finished.push(part.finish_run(servers, &ids, lines).await);
        }
        Ok(finished)
    }

    /// Gives each server one name.
    fn unite_names(&mut self) {
        let (sorted, mut ids) = self.servers.numbered(0);
        let mut names = names_by_id(&sorted, &ids);
        let Draft { reports, handled, claims, remarks, .. } = self;
        let has_labels = server_labels::replace(&mut names, &mut ids, reports, handled, claims, remarks);
        let has_moved = changed_addresses::replace(&mut names, reports, handled, remarks);
        let has_seconds = second_names::replace(&mut names, &ids, reports, handled, claims, remarks);
        if !has_labels && !has_moved && !has_seconds {
            return;
        }
        let (size, external) = (self.servers.size, std::mem::take(&mut self.external));
        let (name, source, group) = (self.name.take(), std::mem::take(&mut self.source), self.group.take());
        let (is_one_run, may_have_runs, runs) =
            (self.is_one_run, self.may_have_runs, vec![0; self.reports.len()]);
        let united = std::mem::take(self).split(&runs, &names).pop().unwrap_or_default();
        *self = Draft { name, is_one_run, may_have_runs, source, group, external, ..united };
        self.servers.size = size;
    }

    /// Events without a time are a problem only if others have one.
    fn note_untimed(&mut self) {
        let is_partial = self.reports.iter().any(|report| report.at != NO_TIME);
        if let Some((line, count)) = self.untimed.take().filter(|_| is_partial) {
            self.remarks.add_all(line, count, Unclear::NoTime);
        }
    }

    /// Takes off the starts at the end, which belong to the next run.
    pub(crate) fn split_off_starts(&mut self) -> Result<Draft, Problem> {
        let Some(runs) = run_starts::last_starts(&self.reports) else { return Ok(Draft::default()) };
        self.note_untimed();
        let size = self.servers.size;
        let (name, is_one_run, may_have_runs) = (self.name.clone(), self.is_one_run, self.may_have_runs);
        let (source, group) = (self.source.clone(), self.group.clone());
        let (servers, ids) = std::mem::take(&mut self.servers).finish(&name)?;
        let external = std::mem::take(&mut self.external);
        let mut parts = std::mem::take(self).split(&runs, &names_by_id(&servers, &ids));
        let starts = parts.pop().unwrap_or_default();
        *self = Draft { name, is_one_run, may_have_runs, external, ..parts.pop().unwrap_or_default() };
        (self.servers.size, self.source, self.group) = (size, source.clone(), group.clone());
        Ok(Draft { remarks: Remarks::default(), source, group, ..starts })
    }

    /// Divides the draft into runs. `runs` has the number of each report's run, and `names` the name of each server.
    fn split(self, runs: &[u32], names: &[String]) -> Vec<Draft> {
        let Draft { reports, handled, external, clock, kept, mut remarks, commands, event_count, .. } = self;
        if let Some(line) = surroundings::first_client(&external) {
            remarks.add(line, Unclear::Answers);
        }
        let mut parts: Vec<Draft> = Vec::new();
        parts.resize_with(runs.iter().max().map_or(0, |last| *last as usize + 1), Draft::default);
        for (report, run) in reports.into_iter().zip(runs) {
            parts[*run as usize].adopt(report, &handled, names);
        }
        // The events without a report count for the first part.
        let mut uncounted = event_count;
        for part in parts.iter_mut().rev() {
            let mut lines: Vec<u32> = part.reports.iter().map(|report| report.line).collect();
            lines.dedup();
            part.event_count = lines.len();
            uncounted -= lines.len();
            part.kept = kept.part(&lines);
            part.remarks = remarks.clone();
            part.clock = clock;
            part.commands = commands.clone();
        }
        if let Some(first) = parts.first_mut() {
            first.event_count += uncounted;
        }
        parts
    }

    /// Adds a report of another draft, whose servers have these names.
    fn adopt(&mut self, mut report: Report, handled: &[Handled], names: &[String]) {
        let name = |server: ServerId| &*names[index(server)];
        let servers = &mut self.servers;
        rename(&mut report, |server| servers.id(name(server)));
        report.after.voted_for =
            report.after.voted_for.map(|vote| vote.map(|vote| servers.voted_for(name(vote))));
        if let Told::Handle { message, grants } = report.told {
            let Handled { from, letter } = &handled[message.0 as usize];
            let (from, to) = (servers.id(name(*from)), servers.id(name(letter.to)));
            report.told = self.handle(from, Letter { to, ..letter.clone() }, grants);
            // Its other name hid that this is a reply, and that the log doesn't say from whom.
            if from == report.server {
                (report.told, report.number) = (Told::Change, None);
            }
        }
        if matches!(&report.told, Told::Send(letter) if letter.to == report.server) {
            return;
        }
        self.reports.push(report);
    }

    /// Puts the reports of one run in order.
    async fn finish_run(self, servers: Vec<String>, ids: &[Option<ServerId>], lines: &EventLines) -> Run {
        let commands = self.commands;
        let Draft {
            name,
            mut reports,
            mut handled,
            mut external,
            event_count,
            clock,
            mut lists,
            kept,
            mut remarks,
            etcd_servers,
            ..
        } = self;
        if let Some(order) = by_time(&reports) {
            reports = order.into_iter().map(|position| reports[position as usize].clone()).collect();
        }
        // etcd/raft always counts from 1, and never lists its entries.
        let mut taken: Vec<&str> = clock.taken().into_iter().collect();
        let mut short_restart = None;
        if etcd_servers.is_empty() {
            taken.extend(count_from_1(&mut reports, &mut handled, &mut remarks));
            if let Some(line) = first_relative_commit(&reports, &handled) {
                remarks.add(line, Unclear::CommitIndex);
                if leave_out_commits(&mut reports) {
                    remarks.add(line, Unclear::LogStart);
                }
            }
            short_restart = name_entries(&mut reports, &handled, &mut lists, &mut remarks);
        }
        leave_out_long_logs(&mut reports, &mut remarks);
        if let Some(line) = surroundings::first_client(&external)
            && run_starts::lacks_earlier_entries(&reports)
        {
            remarks.add(line, Unclear::Answers);
            external.retain(|(.., what)| !matches!(what, External::Client(_)));
        }
        let id = |server: ServerId| ids[index(server)];
        for report in &mut reports {
            rename(report, |server| id(server).unwrap_or(server));
            report.after.voted_for = report.after.voted_for.map(|vote| vote.and_then(id));
        }
        for Handled { from, letter } in &mut handled {
            for server in [from, &mut letter.to] {
                *server = id(*server).unwrap_or(*server);
            }
        }
        let is_timed = reports.iter().all(|report| report.at != NO_TIME);
        let begin = reports.iter().map(|report| report.at).min().unwrap_or_default();
        let (faults, clients) = surroundings::since(begin, external);
        let commands = commands.finish(&reports, &handled, &mut remarks);
        let trace = Trace::new(in_order(reports, handled, is_timed).await);
        let trace =
            trace.with_surroundings(clients).with_commands(commands).with_short_restart(short_restart);
        let trace = kept.add_to(trace.with_line_numbers(&|ordinal| lines.line(ordinal)), lines);
        let mut run = Run { name, servers, trace, faults, remarks: remarks.finish(lines), taken };
        run.note_coverage(event_count);
        run
    }
}

/// The name for each number that a server had while the draft was read. What is no server has none.
fn names_by_id(servers: &[String], ids: &[Option<ServerId>]) -> Vec<String> {
    ids.iter().map(|id| id.map_or(String::new(), |id| servers[index(id)].clone())).collect()
}

/// Gives the servers in a report other numbers. A vote may be for a server that doesn't exist, so it stays.
fn rename(report: &mut Report, mut id: impl FnMut(ServerId) -> ServerId) {
    report.server = id(report.server);
    if let Told::Send(letter) = &mut report.told {
        letter.to = id(letter.to);
    }
    if let Some(Membership { voters, outgoing, learners }) = &mut report.after.members {
        for set in [voters, outgoing, learners] {
            *set = set.iter().map(&mut id).collect();
        }
    }
}
