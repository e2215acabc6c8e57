//! Fills in what a timestamp leaves open, from the other lines: its year, its zone, and the order of its day and month.

use super::{ClusterLogs, UsefulLine};
use crate::time::{DateOrder, MINUTE, Millis, Timestamp, WallClock};

/// Lines that are this close are about the same event. No time zone is as close to UTC.
const SAME_EVENT: Millis = 5 * MINUTE;

/// How the timestamps of each source are read.
pub(super) struct Calendar {
    /// A time without a year is in the year that is closest to this one.
    anchor: Millis,
    /// For each source, whether `03/04/2026` is in March.
    month_first: Vec<bool>,
    /// For each source, the zone of the times that have none.
    zones: Vec<Option<Millis>>,
    /// A sentence for each choice that the logs don't prove.
    pub(super) guesses: Vec<String>,
}

impl Calendar {
    pub(super) fn of(logs: &ClusterLogs, lines: &[(usize, &UsefulLine)]) -> Calendar {
        let count = logs.sources.values.len();
        let mut sources: Vec<Vec<&UsefulLine>> = vec![Vec::new(); count];
        for line in logs.lines.iter().filter(|line| line.time != Timestamp::NONE) {
            sources[line.source].push(line);
        }
        let mut calendar = Calendar {
            anchor: 0,
            month_first: vec![false; count],
            zones: vec![None; count],
            guesses: Vec::new(),
        };
        calendar.choose_date_orders(logs);
        let first = lines.iter().find(|(_, line)| line.time.has_year).or(lines.first());
        calendar.anchor =
            first.map_or(0, |(_, line)| line.time.in_order(calendar.month_first[line.source]).at);
        calendar.choose_zones(&sources);
        calendar
    }

    pub(super) fn time(&self, line: &UsefulLine) -> Millis {
        let as_written = line.time.in_order(self.month_first[line.source]).near(self.anchor);
        as_written - self.added_zone(line).unwrap_or(0)
    }

    pub(super) fn zone(&self, line: &UsefulLine) -> Option<Millis> {
        line.time.zone.or(self.added_zone(line))
    }

    fn added_zone(&self, line: &UsefulLine) -> Option<Millis> {
        self.zones[line.source].filter(|_| line.time.zone.is_none() && line.time != Timestamp::NONE)
    }

    /// A day after the 12th shows the order in its file. The other files get the order in which the logs are shortest.
    fn choose_date_orders(&mut self, logs: &ClusterLogs) {
        let file = |source: usize| logs.sources.values[source].0;
        let dated = || logs.lines.iter().filter(|line| line.time.has_year);
        let mut shown = vec![None; logs.files.len()];
        for line in
            dated().filter(|line| matches!(line.time.order, DateOrder::DayFirst | DateOrder::MonthFirst))
        {
            shown[file(line.source)] = Some(line.time.order == DateOrder::MonthFirst);
        }
        let length = |month_first: bool| {
            let times =
                dated().map(|line| line.time.in_order(shown[file(line.source)].unwrap_or(month_first)).at);
            times.clone().max().unwrap_or(0) - times.min().unwrap_or(0)
        };
        let is_open =
            |line: &&UsefulLine| line.time.order == DateOrder::Either && shown[file(line.source)].is_none();
        let open = dated().find(is_open);
        let month_first = open.is_some() && length(true) < length(false);
        for (source, own) in self.month_first.iter_mut().enumerate() {
            *own = shown[file(source)].unwrap_or(month_first);
        }
        self.guesses.extend(open.map(|line| {
            let clock = WallClock { zone: line.time.zone, ..WallClock::UTC };
            let [chosen, other] = [month_first, !month_first].map(|order| clock.date(line.time.in_order(order).at));
            format!(
                "The dates may be day/month/year or month/day/year, so the date that is read as {chosen} may be {other}. Export them as year-month-day to be sure."
            )
        }));
    }

    /// Not all programs print their zone: k3s has both kinds of lines in one file. Those without one are in the zone of the
    /// others, unless another zone brings many more of them close to the lines whose zone is known.
    fn choose_zones(&mut self, sources: &[Vec<&UsefulLine>]) {
        let own_zone = |lines: &[&UsefulLine]| {
            lines.iter().rev().find_map(|line| line.time.zone.filter(|zone| *zone != 0))
        };
        let mut zones: Vec<Millis> = sources.iter().filter_map(|lines| own_zone(lines)).collect();
        let Some(mut usual) = zones.first().copied() else { return };
        zones.push(0);
        zones.sort_unstable();
        zones.dedup();
        let with_zone = sources.iter().flatten().filter(|line| line.time.zone.is_some());
        let mut known: Vec<Millis> = with_zone.map(|line| self.time(line)).collect();
        // The sources that name a zone come first, so that the others can be compared with all their lines.
        for names_zone in [true, false] {
            known.sort_unstable();
            let mut placed = Vec::new();
            for (source, lines) in sources.iter().enumerate() {
                let own = own_zone(lines);
                let times: Vec<Millis> = lines
                    .iter()
                    .filter(|line| line.time.zone.is_none())
                    .map(|line| self.time(line))
                    .collect();
                if own.is_some() != names_zone || times.is_empty() {
                    continue;
                }
                let fit = |zone: &Millis| {
                    let close = times.iter().filter(|at| is_close(&known, *at - zone)).count();
                    if *zone == own.unwrap_or(usual) { 4 * close + 1 } else { 2 * close }
                };
                let zone = zones.iter().copied().chain(own).max_by_key(fit).unwrap_or(usual);
                let name = WallClock { zone: Some(zone), ..WallClock::UTC }.zone().unwrap_or_default();
                let guess = format!("Some timestamps have no time zone, and are read as {name}.");
                if own != Some(zone) && !self.guesses.contains(&guess) {
                    self.guesses.push(guess);
                }
                self.zones[source] = Some(zone);
                usual = zone;
                placed.extend(times.iter().map(|at| at - zone));
            }
            known.append(&mut placed);
        }
    }
}

fn is_close(sorted: &[Millis], at: Millis) -> bool {
    let next = sorted.partition_point(|other| *other < at - SAME_EVENT);
    sorted.get(next).is_some_and(|other| *other <= at + SAME_EVENT)
}
