//! A forecast in sentences and tables, for the page, the terminal and the picture.

use experiment::quantile;
use formats::list;

use crate::assumptions;
use crate::blueprint::{Blueprint, Reading};
use crate::forecast::{Forecast, Study};
use crate::form::PlanForm;
use crate::place::{Place, distinct};
use crate::regions;
use crate::runs::{Stability, Takeover};
use crate::sites::SAME_SITE;
use crate::times::{exact, rounded};

/// What a forecast says.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct PlanReport {
    /// The two figures that matter most.
    pub headline: String,
    /// The cluster, in a sentence.
    pub cluster: String,
    /// Writes, crashes, what may fail, settings, and assumptions.
    pub sections: Vec<ReportSection>,
    /// The settings of each row of [`ReportTopic::Settings`], in the product's own syntax.
    pub settings: Vec<String>,
    /// What the figures are, and what they leave out.
    pub method: String,
}

/// A part of a report.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ReportSection {
    /// What it is about.
    pub topic: ReportTopic,
    /// Its title.
    pub title: String,
    /// Its table, with the names of the columns first. It may be empty.
    pub rows: Vec<Vec<String>>,
    /// Its sentences.
    pub text: String,
}

/// What a [`ReportSection`] is about.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ReportTopic {
    /// The latency of writes.
    Writes,
    /// The outage after a leader's crash.
    Crashes,
    /// The members and sites that may fail.
    Failures,
    /// The plan's timeouts, and alternatives.
    Settings,
    /// The figures of two plans.
    Comparison,
    /// The version, what has been measured, and how the form was read.
    Assumptions,
}

impl PlanReport {
    /// The name of each set of settings, and the settings in the product's own syntax. The plan's own come first.
    pub fn named_settings(&self) -> impl Iterator<Item = (&str, &str)> {
        let sections = self.sections.iter().filter(|section| section.topic == ReportTopic::Settings);
        let names = sections.flat_map(|section| section.rows.iter().skip(1).filter_map(|row| row.first()));
        names.zip(&self.settings).map(|(name, settings)| (&**name, &**settings))
    }

    pub(crate) fn own_settings(&self) -> &str {
        self.settings.first().map_or("", |settings| settings)
    }
}

/// The name of a figure, and its value for a plan.
type ComparedFigure = (&'static str, fn(&Forecast) -> String);

/// The outage at a quantile, or that there is no end to it.
fn outage(blueprint: &Blueprint, takeovers: &[Takeover], permille: u64) -> String {
    match quantile(takeovers, permille) {
        Some(Takeover { outage, next: Some(_), .. }) => rounded(outage),
        Some(Takeover { outage, .. }) => format!("more than {}", rounded(outage)),
        None if blueprint.fault_tolerance() == 0 => "until it is back".to_owned(),
        None => "no leader lasts".to_owned(),
    }
}

impl Study {
    fn outage(&self, permille: u64) -> String {
        outage(&self.blueprint, &self.takeovers, permille)
    }
}

/// *none in 8 min*, *12 a minute*
fn needless_changes(Stability { losses, length, led, .. }: Stability) -> String {
    let (seconds, each_hour) = (length / 1_000_000, losses * 3_600_000_000 / length.max(1));
    match losses {
        0 if led == 0 => "no leader at all".to_owned(),
        0 if seconds < 120 => format!("none in {seconds} s"),
        0 => format!("none in {} min", seconds / 60),
        _ if each_hour < 120 => format!("{each_hour} an hour"),
        _ => format!("{} a minute", (each_hour + 30) / 60),
    }
}

fn row(cells: &[&str]) -> Vec<String> {
    cells.iter().map(|cell| (*cell).to_owned()).collect()
}

impl Forecast {
    /// What is known so far, once every figure has a value.
    #[must_use]
    pub fn report(&self) -> Option<PlanReport> {
        self.report_with(Reading::new(), &[])
    }

    /// The report, which also has the zones of the plan's form, and repeats each value that was taken from it.
    #[must_use]
    pub fn report_of(&self, form: &PlanForm) -> Option<PlanReport> {
        let mut reading = Reading::new();
        let is_its_form = form.read_into(&mut reading).is_ok_and(|read| read == *self.blueprint());
        if is_its_form { self.report_with(reading, &form.placement().members) } else { self.report() }
    }

    fn report_with(&self, reading: Reading, places: &[Place]) -> Option<PlanReport> {
        let (own, blueprint) = (self.studies.first().filter(|_| 0 < self.percent())?, self.blueprint());
        let Blueprint { product, disk, disk_tail, .. } = *blueprint;
        let crash = match blueprint.fault_tolerance() {
            _ if 2 * own.stability.led < own.stability.length => {
                "This cluster has no leader most of the time".to_owned()
            }
            0 => "One crash stops this cluster".to_owned(),
            _ if own.takeovers.is_empty() => "No leader lasts in this cluster".to_owned(),
            _ => format!("After a crash, there is no leader for {}", own.outage(500)),
        };
        let sites: Vec<&str> =
            blueprint.leaders().into_iter().map(|member| blueprint.site_of(member)).collect();
        let distance = match blueprint.members.len() {
            1 => String::new(),
            _ => format!(
                ". The longest round trip between two members takes {}",
                rounded(blueprint.longest_round_trip())
            ),
        };
        Some(PlanReport {
            headline: format!("{crash}. A write takes {}.", self.write_range()),
            cluster: format!(
                "This plan assumes {}. The cluster has {} in {}{distance}. A disk write usually takes {}, but one in a hundred takes {}.",
                assumptions::program(blueprint),
                members(blueprint.members.len()),
                list(&sites),
                rounded(disk),
                rounded(disk_tail)
            ),
            sections: vec![
                self.writes_section(),
                self.crashes_section(),
                failures_section(blueprint, places),
                self.settings_section(),
                assumptions_section(blueprint, reading),
            ],
            settings: self.studies.iter().map(|study| product.write(study.blueprint.timeouts)).collect(),
            method: format!(
                "These results come from {} simulated crashes, and from {} simulated writes for each combination of leader site and client site. Clients send one write at a time, directly to the leader. Load, packet loss and machine pauses are not simulated, so allow a safety margin.",
                own.takeovers.len(),
                self.writes.iter().map(Vec::len).max().unwrap_or(0),
            ),
        })
    }

    /// The range of write latencies, from the lowest median to the highest.
    fn write_range(&self) -> String {
        let medians = || self.writes.iter().filter_map(|times| quantile(times, 500));
        match (medians().min().map(rounded), medians().max().map(rounded)) {
            (Some(min), Some(max)) if min != max => format!("{min} to {max}"),
            (min, _) => min.unwrap_or_else(|| "longer than a leader lasts".to_owned()),
        }
    }

    fn writes_section(&self) -> ReportSection {
        let blueprint = self.blueprint();
        let clients = blueprint.clients.iter().map(|site| format!("from {}", blueprint.sites[*site]));
        let mut rows = vec![["leader in".to_owned()].into_iter().chain(clients).collect()];
        let cell = |times: &Vec<u64>| match quantile(times, 500).zip(quantile(times, 990)) {
            Some((median, worst)) => format!("{} ({})", rounded(median), rounded(worst)),
            None => "fails".to_owned(),
        };
        for (leader, cells) in
            blueprint.leaders().into_iter().zip(self.writes.chunks(blueprint.clients.len()))
        {
            rows.push(
                [blueprint.site_of(leader).to_owned()].into_iter().chain(cells.iter().map(cell)).collect(),
            );
        }
        let text = "Each cell shows the median write time, followed by the 99th percentile in parentheses. Check every row, because any member can become the leader."
            .to_owned();
        ReportSection { topic: ReportTopic::Writes, title: "How long a write takes".to_owned(), rows, text }
    }

    fn crashes_section(&self) -> ReportSection {
        let (blueprint, all) = (self.blueprint(), &self.studies[0].takeovers);
        let mut rows = vec![row(&["leader in", "median", "worst in 100", "next leader"])];
        for leader in blueprint.leaders() {
            let is_there = |member, like| blueprint.are_together(member, like);
            let runs: Vec<Takeover> =
                all.iter().copied().filter(|run| is_there(run.crashed, leader)).collect();
            let share = |next: usize| {
                let won = runs.iter().filter(|run| run.next.is_some_and(|won| is_there(won, next))).count();
                (0 < won).then(|| {
                    format!(
                        "{}: {}\u{a0}%",
                        blueprint.site_of(next),
                        (100 * won + runs.len() / 2) / runs.len()
                    )
                })
            };
            let next: Vec<String> = blueprint.leaders().into_iter().filter_map(share).collect();
            rows.push(row(&[
                blueprint.site_of(leader),
                &outage(blueprint, &runs, 500),
                &outage(blueprint, &runs, 990),
                &next.join(", "),
            ]));
        }
        let text = "Each outage is measured from the crash until a new leader has committed an entry. “Worst in 100” is the 99th percentile.".to_owned();
        ReportSection {
            topic: ReportTopic::Crashes,
            title: "How long there is no leader after a crash".to_owned(),
            rows,
            text,
        }
    }

    fn settings_section(&self) -> ReportSection {
        let own = &self.studies[0];
        let mut rows =
            vec![row(&["settings", "heartbeat, timeout", "after a crash", "needless leader changes"])];
        for study @ Study { name, blueprint: Blueprint { timeouts, .. }, stability, .. } in &self.studies {
            let times =
                format!("{}, {}", rounded(1_000 * timeouts.heartbeat), rounded(1_000 * timeouts.election));
            rows.push(row(&[name, &times, &study.outage(500), &needless_changes(*stability)]));
        }
        let mut text = vec![match (own.stability.losses, own.without_disk.losses) {
            _ if own.stability.led == 0 => "With your settings, no leader is ever elected.".to_owned(),
            (0, _) => "With your settings, the leader stays in place unless something fails.".to_owned(),
            (all, rest) => {
                let cause = if 2 * rest < all {
                    "The disks are the cause: fast disks would prevent most of these leader changes"
                } else {
                    "Distance is the cause: faster disks don't help"
                };
                let lease = match own.blueprint.product.runs_etcd() {
                    true => String::new(),
                    false => format!(
                        " A leader steps down if no majority answers within its lease of {}.",
                        rounded(500 * own.blueprint.timeouts.election)
                    ),
                };
                format!(
                    "With your settings, the cluster loses its leader even when nothing fails. It has a leader {}\u{a0}% of the time. {cause}.{lease}",
                    100 * own.stability.led / own.stability.length.max(1)
                )
            }
        }];
        for other in &self.studies[1..] {
            let (from, to) = (own.outage(500), other.outage(500));
            let change = match quantile(&own.takeovers, 500).zip(quantile(&other.takeovers, 500)) {
                _ if from == to => "the outage after a crash stays the same".to_owned(),
                None if other.takeovers.is_empty() => to,
                None => format!("a crash leaves the cluster without a leader for {to}"),
                Some((before, after)) if after < before => {
                    format!("the outage after a crash shrinks from {from} to {to}")
                }
                _ => format!("the outage after a crash grows from {from} to {to}"),
            };
            let stability = match (own.stability.losses, other.stability.losses) {
                _ if other.stability.led == 0 => "no leader is elected",
                _ if own.stability.led == 0 => "a leader is elected",
                (0, 0) => "the leader is just as stable",
                (_, 0) => "the needless leader changes stop",
                (0, _) => "the leader changes needlessly",
                _ => "the leader still changes needlessly",
            };
            text.push(format!("With {}, {change}, and {stability}.", other.name));
        }
        ReportSection {
            topic: ReportTopic::Settings,
            title: "Settings".to_owned(),
            rows,
            text: text.join(" "),
        }
    }

    /// The main figures of this plan and of another one, once both have them.
    #[must_use]
    pub fn compared(&self, name: &str, other: &Forecast) -> Option<ReportSection> {
        let figures: [ComparedFigure; 6] = [
            ("a write", Forecast::write_range),
            ("no leader after a crash", |plan| plan.studies[0].outage(500)),
            ("worst in 100 crashes", |plan| plan.studies[0].outage(990)),
            ("members that may fail", |plan| plan.blueprint().fault_tolerance().to_string()),
            ("must not fail", |plan| {
                Some(list(&plan.blueprint().critical_sites()))
                    .filter(|sites| !sites.is_empty())
                    .unwrap_or("–".to_owned())
            }),
            ("needless leader changes", |plan| needless_changes(plan.studies[0].stability)),
        ];
        let mut rows = vec![row(&["figure", "your plan", name])];
        rows.extend(figures.map(|(figure, of)| row(&[figure, &of(self), &of(other)])));
        (0 < self.percent().min(other.percent())).then(|| ReportSection {
            topic: ReportTopic::Comparison,
            title: format!("What if: {name}"),
            rows,
            text: String::new(),
        })
    }
}

pub(crate) fn members(number: usize) -> String {
    format!("{number} member{}", if number == 1 { "" } else { "s" })
}

fn assumptions_section(blueprint: &Blueprint, reading: Reading) -> ReportSection {
    let head = (!reading.is_empty()).then(|| row(&["you entered", "interpreted as"]));
    ReportSection {
        topic: ReportTopic::Assumptions,
        title: "What this assumes".to_owned(),
        rows: head.into_iter().chain(reading.into_iter().map(Vec::from)).collect(),
        text: assumptions::text(blueprint),
    }
}

/// Which zones may fail, in the sites that have several. A member without a zone may be in any of its site.
fn zone_sentences(members: &[Place], fault_tolerance: usize) -> String {
    let is_in_divided_site = |place: &Place| {
        let neighbors = || members.iter().filter(|member| member.shares_site(place));
        neighbors().all(Place::is_zone) && neighbors().any(|member| member != place)
    };
    let mut zones = distinct(members, Place::eq);
    zones.retain(is_in_divided_site);
    zones.sort_by(|one, two| one.name.cmp(&two.name));
    let is_critical = |place: &&Place| {
        let fails_too = if zones.contains(place) { Place::eq } else { Place::shares_site };
        members.iter().filter(|member| fails_too(member, place)).count() > fault_tolerance
    };
    if !zones.is_empty() && !members.iter().any(|member| is_critical(&member)) {
        return " Any one zone may fail.".to_owned();
    }
    let names = |zones: &[&Place]| list(&zones.iter().map(|zone| &zone.name).collect::<Vec<_>>());
    let (critical, spare): (Vec<&Place>, Vec<&Place>) = zones.iter().partition(is_critical);
    let must_not = match critical.len() {
        0 => String::new(),
        1 => format!(" The zone {} must not fail.", names(&critical)),
        _ => format!(" The zones {} must not fail.", names(&critical)),
    };
    match spare.len() {
        0 => must_not,
        1 => format!("{must_not} The zone {} may fail.", names(&spare)),
        _ => format!("{must_not} One of the zones {} may fail.", names(&spare)),
    }
}

/// `places` are those of the members, if they have names.
pub(crate) fn failures_section(blueprint: &Blueprint, places: &[Place]) -> ReportSection {
    let (all, critical) = (blueprint.members.len(), blueprint.critical_sites());
    // Sites with unknown names may be zones of one region.
    let are_regions_known = (0..all).all(|member| regions::nearest(blueprint.site_of(member)).is_some());
    let mut text = match blueprint.fault_tolerance() {
        0 => "No member may fail: a majority needs all of them.".to_owned(),
        fault_tolerance if critical.is_empty() && are_regions_known => {
            format!("Any {fault_tolerance} of the {all} members may fail, and so may any one region or site.")
        }
        fault_tolerance if critical.is_empty() => format!(
            "Any {fault_tolerance} of the {all} members may fail, and so may any one site, as long as the sites fail independently."
        ),
        fault_tolerance => format!(
            "Any {fault_tolerance} of the {all} members may fail. But without {}, there is no majority.",
            critical.join(" or without ")
        ),
    };
    text += &zone_sentences(places, blueprint.fault_tolerance());
    if all % 2 == 0 {
        text += &format!(" A cluster of {} tolerates just as many failures.", members(all - 1));
    }
    if blueprint.is_by_ping {
        text += &format!(
            " Only round trips are known, so members within {} of each other count as one site.",
            exact(SAME_SITE)
        );
    }
    ReportSection { topic: ReportTopic::Failures, title: "What may fail".to_owned(), rows: Vec::new(), text }
}
