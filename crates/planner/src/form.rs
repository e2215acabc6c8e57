//! What people enter.

use crate::blueprint::Blueprint;
use crate::product::Product;
use crate::{ping, regions};

/// The round trip inside a region, between its zones.
const LOCAL_ROUND_TRIP: u64 = 1_000;

/// The limit of each field.
const MAX_BYTES: usize = 1_000_000;

/// A field of the form.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum FormField {
    /// The name of a [`Product`].
    Product,
    /// The region of each member, with commas between them.
    Members,
    /// The regions with clients.
    Clients,
    /// What `ping` printed. It replaces the regions.
    Ping,
    /// How long a write to disk usually takes.
    Disk,
    /// The 99th percentile of a write to disk.
    DiskTail,
    /// The product's settings.
    Flags,
}

impl FormField {
    /// All fields.
    pub const ALL: [FormField; 7] = [
        FormField::Product,
        FormField::Members,
        FormField::Clients,
        FormField::Ping,
        FormField::Disk,
        FormField::DiskTail,
        FormField::Flags,
    ];

    /// Its name in links and on the command line.
    #[must_use]
    pub fn name(self) -> &'static str {
        ["product", "members", "clients", "ping", "disk", "disk-tail", "flags"][self as usize]
    }

    /// What an empty field means. Links leave it out, so it must never change.
    #[must_use]
    pub fn example(self) -> &'static str {
        ["etcd", "East US, West US, West Europe", "", "", "2 ms", "10 ms", ""][self as usize]
    }
}

/// The text of each field.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct PlanForm([String; FormField::ALL.len()]);

impl PlanForm {
    /// The maximum number of members.
    pub const MOST_MEMBERS: usize = 9;
    /// The maximum number of regions with clients.
    pub const MOST_CLIENTS: usize = 5;

    /// What was entered.
    #[must_use]
    pub fn entered(&self, field: FormField) -> &str {
        &self.0[field as usize]
    }

    /// The trimmed text of a field, or its example if it is empty.
    #[must_use]
    pub fn value(&self, field: FormField) -> &str {
        Some(self.entered(field).trim()).filter(|text| !text.is_empty()).unwrap_or(field.example())
    }

    /// The form with another text in a field.
    #[must_use]
    pub fn with(mut self, field: FormField, text: impl Into<String>) -> PlanForm {
        self.0[field as usize] = text.into();
        self
    }

    /// The regions of the members or of the clients. Without any, clients are beside the members.
    #[must_use]
    pub fn list(&self, field: FormField) -> Vec<&str> {
        let mut names: Vec<&str> =
            self.value(field).split(',').map(str::trim).filter(|name| !name.is_empty()).collect();
        for name in &mut names {
            *name = regions::find(name).and_then(|index| regions::regions().nth(index)).unwrap_or(name);
        }
        if names.is_empty() && field == FormField::Clients {
            for member in self.list(FormField::Members) {
                if !names.contains(&member) && names.len() < PlanForm::MOST_CLIENTS {
                    names.push(member);
                }
            }
        }
        names
    }

    /// Parses and validates the form.
    ///
    /// # Errors
    ///
    /// The first field that is wrong, and what to write there.
    pub fn read(&self) -> Result<Blueprint, (FormField, String)> {
        if let Some(field) = FormField::ALL.into_iter().find(|field| MAX_BYTES < self.entered(*field).len()) {
            return Err((field, "this is longer than 1 MB: keep only the lines that matter".to_owned()));
        }
        let name = self.value(FormField::Product);
        let product = Product::ALL.into_iter().find(|product| product.name().eq_ignore_ascii_case(name));
        let product = product.ok_or_else(|| {
            (
                FormField::Product,
                format!("“{name}” is unknown: choose {}", Product::ALL.map(Product::name).join(", ")),
            )
        })?;
        let timeouts = product.read(self.value(FormField::Flags)).map_err(|why| (FormField::Flags, why))?;
        let time = |field| {
            let time = ping::micros(self.value(field)).filter(|time| *time <= 10_000_000);
            time.ok_or_else(|| {
                (field, format!("“{}” is no time up to 10 s: write {}", self.value(field), field.example()))
            })
        };
        let (disk, disk_tail) = (time(FormField::Disk)?, time(FormField::DiskTail)?);
        let mut blueprint = Blueprint {
            product,
            sites: Vec::new(),
            round_trips: Vec::new(),
            members: Vec::new(),
            clients: Vec::new(),
            disk,
            disk_tail: disk_tail.max(disk),
            timeouts,
        };
        for (field, max) in
            [(FormField::Members, PlanForm::MOST_MEMBERS), (FormField::Clients, PlanForm::MOST_CLIENTS)]
        {
            if !(1..=max).contains(&self.list(field).len()) {
                return Err((field, format!("name 1 to {max} regions, with commas between them")));
            }
        }
        if self.value(FormField::Ping).is_empty() {
            self.in_regions(&mut blueprint)?;
        } else {
            self.by_ping(&mut blueprint).map_err(|why| (FormField::Ping, why))?;
        }
        (0..blueprint.sites.len()).for_each(|site| blueprint.round_trips[site][site] = LOCAL_ROUND_TRIP);
        Ok(blueprint)
    }

    fn in_regions(&self, blueprint: &mut Blueprint) -> Result<(), (FormField, String)> {
        let mut used: Vec<usize> = Vec::new();
        for (field, sites) in
            [(FormField::Members, &mut blueprint.members), (FormField::Clients, &mut blueprint.clients)]
        {
            for name in self.list(field) {
                let all = || regions::regions().collect::<Vec<_>>().join(", ");
                let region = regions::find(name).ok_or_else(|| {
                    (
                        field,
                        format!("“{name}” is no region. Paste what ping printed, or choose from {}", all()),
                    )
                })?;
                if !used.contains(&region) {
                    used.push(region);
                    blueprint.sites.push(name.to_owned());
                }
                sites.extend(used.iter().position(|other| *other == region));
            }
        }
        blueprint.round_trips =
            used.iter().map(|one| used.iter().map(|two| regions::round_trip(*one, *two)).collect()).collect();
        Ok(())
    }

    /// Members are spread over the sites, and each site has clients.
    fn by_ping(&self, blueprint: &mut Blueprint) -> Result<(), String> {
        let members = self.list(FormField::Members).len();
        blueprint.round_trips = ping::table(&ping::round_trips(self.value(FormField::Ping))?, members)?;
        let sites = blueprint.round_trips.len();
        blueprint.sites = (1..=sites).map(|number| format!("site {number}")).collect();
        blueprint.members = (0..members.max(sites)).map(|member| member % sites).collect();
        blueprint.clients = (0..sites.min(PlanForm::MOST_CLIENTS)).collect();
        Ok(())
    }

    /// One line for a link: `members:East US, UK South;disk:5ms`. Of pasted text it has only the numbers, no host names.
    #[must_use]
    pub fn line(&self) -> String {
        let milliseconds = |times: Vec<u64>| {
            times
                .iter()
                .map(|time| format!("{}.{:03}", time / 1_000, time % 1_000))
                .collect::<Vec<_>>()
                .join(" ")
        };
        let value = |field| match (field, self.read()) {
            (FormField::Ping, _) => {
                ping::round_trips(self.value(field)).map(milliseconds).unwrap_or_default()
            }
            (FormField::Flags, Ok(Blueprint { product, timeouts, .. })) => product.write(timeouts),
            (FormField::Flags, Err(_)) => String::new(),
            _ => self.value(field).replace(|c: char| c == ';' || c.is_control(), " "),
        };
        let entered = FormField::ALL.into_iter().filter(|field| self.value(*field) != field.example());
        entered.map(|field| format!("{}:{}", field.name(), value(field))).collect::<Vec<_>>().join(";")
    }

    /// Parses a line that [`PlanForm::line`] has written.
    ///
    /// # Errors
    ///
    /// A part that isn't a field.
    pub fn from_line(line: &str) -> Result<PlanForm, String> {
        line.split(';').filter(|part| !part.trim().is_empty()).try_fold(PlanForm::default(), |form, part| {
            let (name, value) = part.split_once(':').unwrap_or((part, ""));
            let field = FormField::ALL.into_iter().find(|field| field.name() == name.trim());
            let unknown = || {
                format!(
                    "“{name}” is no part of a plan: use {}",
                    FormField::ALL.map(FormField::name).join(", ")
                )
            };
            Ok(form.with(field.ok_or_else(unknown)?, value))
        })
    }

    /// Changes that are worth comparing, each with its name.
    #[must_use]
    pub fn what_ifs(&self) -> Vec<(String, PlanForm)> {
        let Ok(blueprint) = self.read() else { return Vec::new() };
        let clients = self.list(FormField::Clients).join(", ");
        let with_members = |members: &[&str]| {
            self.clone().with(FormField::Members, members.join(", ")).with(FormField::Clients, &*clients)
        };
        let (members, mut all) = (self.list(FormField::Members), Vec::new());
        let more = (blueprint.members.len() + 1) | 1;
        if more <= PlanForm::MOST_MEMBERS {
            all.push((
                format!("{more} members"),
                with_members(&members.iter().copied().cycle().take(more).collect::<Vec<_>>()),
            ));
        }
        if let Some((member, region)) =
            better_region(&members).filter(|_| self.value(FormField::Ping).is_empty())
        {
            let mut moved = members.clone();
            moved[member] = region;
            all.push((format!("{region} instead of {}", members[member]), with_members(&moved)));
        }
        let quarter = |time: u64| format!("{} us", time / 4);
        let faster = self
            .clone()
            .with(FormField::Disk, quarter(blueprint.disk))
            .with(FormField::DiskTail, quarter(blueprint.disk_tail));
        all.push(("a disk four times as fast".to_owned(), faster));
        all
    }
}

/// A member that shares its region, or else the furthest one, and the free region that is closest to all others.
fn better_region(members: &[&str]) -> Option<(usize, &'static str)> {
    let indexes: Vec<usize> = members.iter().filter_map(|name| regions::find(name)).collect();
    let distance = |region: usize, without: usize| {
        let others = indexes.iter().enumerate().filter(move |(member, _)| *member != without);
        others.map(|(_, other)| regions::round_trip(region, *other)).sum::<u64>()
    };
    let member = (0..indexes.len()).max_by_key(|member| {
        (indexes[..*member].contains(&indexes[*member]), distance(indexes[*member], *member))
    })?;
    let free = regions::regions().enumerate().filter(|(region, _)| !indexes.contains(region));
    free.min_by_key(|(region, _)| distance(*region, member)).map(|(_, name)| (member, name))
}
