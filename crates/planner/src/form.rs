//! What people enter.

mod whereabouts;

use std::fmt;

use crate::blueprint::{Blueprint, Reading};
use crate::place::{Place, distinct};
use crate::product::Product;
use crate::times::{self, exact};
use crate::{flags, loose, pairs, regions};
use whereabouts::{ReadPing, RoundTrips};

/// The limit of each field.
const MAX_BYTES: usize = 1_000_000;
/// The site of members of which only the number is known.
const ONLY_SITE: &str = "site 1";

/// A field of the form.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum FormField {
    /// The name of a [`Product`].
    Product,
    /// The region, city or site of each member, with commas between them, or their number.
    Members,
    /// The regions with clients.
    Clients,
    /// What `ping` printed, or round trips. They replace those of the regions.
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
#[derive(Clone, Default)]
pub struct PlanForm {
    texts: [String; FormField::ALL.len()],
    ping: ReadPing,
}

impl PartialEq for PlanForm {
    fn eq(&self, other: &PlanForm) -> bool {
        self.texts == other.texts
    }
}

impl Eq for PlanForm {}

impl fmt::Debug for PlanForm {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.texts.fmt(out)
    }
}

impl PlanForm {
    /// The maximum number of members.
    pub const MOST_MEMBERS: usize = 9;
    /// The maximum number of regions with clients. By default, each member's site has some.
    pub const MOST_CLIENTS: usize = PlanForm::MOST_MEMBERS;

    /// What was entered.
    #[must_use]
    pub fn entered(&self, field: FormField) -> &str {
        &self.texts[field as usize]
    }

    /// The trimmed text of a field, or its example if it is empty.
    #[must_use]
    pub fn value(&self, field: FormField) -> &str {
        Some(self.entered(field).trim()).filter(|text| !text.is_empty()).unwrap_or(field.example())
    }

    /// The form with another text in a field.
    #[must_use]
    pub fn with(mut self, field: FormField, text: impl Into<String>) -> PlanForm {
        self.texts[field as usize] = text.into();
        // The names of the members and the clients say how to read the names in the ping.
        if matches!(field, FormField::Ping | FormField::Members | FormField::Clients) {
            self.ping = ReadPing::default();
        }
        self
    }

    /// The regions of the members or of the clients. Without any, clients are beside the members.
    #[must_use]
    pub fn list(&self, field: FormField) -> Vec<&str> {
        let mut names: Vec<&str> = self.names(field);
        // A longer list is refused, and looking up a megabyte of names would take long.
        for name in names.iter_mut().take(PlanForm::MOST_MEMBERS) {
            *name = regions::nearest(name).unwrap_or(name);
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

    /// The names in a list, as they were entered. A number of members is in one site: that of the first clients, if any.
    #[must_use]
    pub fn names(&self, field: FormField) -> Vec<&str> {
        let split = |text| str::split(text, ',').map(str::trim).filter(|name| !name.is_empty());
        match self.count().filter(|_| field == FormField::Members) {
            Some(count) => {
                let site = split(self.value(FormField::Clients)).next().unwrap_or(ONLY_SITE);
                vec![site; count.min(PlanForm::MOST_MEMBERS + 1)]
            }
            None => split(self.value(field)).collect(),
        }
    }

    /// `3` or `3 nodes`
    pub(crate) fn count(&self) -> Option<usize> {
        let text = self.value(FormField::Members);
        let singular = text.trim_end_matches('s');
        let number = ["node", "member", "server"].iter().find_map(|noun| singular.strip_suffix(noun));
        number.unwrap_or(text).trim_end().parse().ok()
    }

    /// Parses and validates the form.
    ///
    /// # Errors
    ///
    /// The first field that is wrong, and what to write there.
    pub fn read(&self) -> Result<Blueprint, (FormField, String)> {
        self.read_into(&mut Reading::new())
    }

    /// Parses and validates the form, and notes each value that it takes.
    pub(crate) fn read_into(&self, reading: &mut Reading) -> Result<Blueprint, (FormField, String)> {
        let mut blueprint = self.read_without_sites(reading)?;
        self.put_in_sites(&mut blueprint, reading)?;
        Ok(blueprint)
    }

    /// Parses and validates all but where the members and the clients are.
    pub(crate) fn read_without_sites(&self, reading: &mut Reading) -> Result<Blueprint, (FormField, String)> {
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
        let timeouts = flags::read(product, self.value(FormField::Flags), reading)
            .map_err(|why| (FormField::Flags, why))?;
        let (disk, disk_tail) = self.disk(reading)?;
        let blueprint = Blueprint {
            product,
            sites: Vec::new(),
            round_trips: Vec::new(),
            members: Vec::new(),
            clients: Vec::new(),
            disk,
            disk_tail,
            timeouts,
            is_by_ping: false,
        };
        for (field, max) in
            [(FormField::Members, PlanForm::MOST_MEMBERS), (FormField::Clients, PlanForm::MOST_CLIENTS)]
        {
            if max < self.names(field).len() || self.list(field).is_empty() {
                return Err((field, format!("name 1 to {max} regions, with commas between them")));
            }
        }
        Ok(blueprint)
    }

    /// The usual time of a write to disk, and the worst in a hundred. A number without a unit counts milliseconds, unless it
    /// is from etcd's metric, which counts seconds.
    fn disk(&self, reading: &mut Reading) -> Result<(u64, u64), (FormField, String)> {
        let (mut usual, mut is_in_seconds) = (0, false);
        let mut read = |field: FormField, name: &str| {
            let loose = loose::times(self.value(field))
                .filter(|times| times.len() == 1)
                .and_then(|mut times| times.pop());
            let text = loose.as_ref().map_or(self.value(field), |loose| &loose.plain);
            if let Some((whole, rest)) = text.split_once(',')
                && !whole.starts_with('0')
                && rest.bytes().take_while(u8::is_ascii_digit).count() == 3
            {
                return Err((
                    field,
                    format!("“{text}” can be read in two ways: write {whole}{rest} or {whole}.{rest}"),
                ));
            }
            // No disk needs less than 0.1 ms, and the buckets of the metric are powers of two.
            let seconds = times::as_seconds(text).filter(|time| {
                let is_bucket = time % 1_000 == 0 && (time / 1_000).is_power_of_two();
                *time <= times::LONGEST
                    && (is_in_seconds
                        || *time < 100_000
                        || is_bucket
                        || time / 1_000 < usual && *time < 1_000_000)
            });
            let time = seconds.or(times::micros(text)).filter(|time| *time <= times::LONGEST);
            let time = time.ok_or_else(|| {
                (
                    field,
                    format!(
                        "“{}” is not a time of 10 s or less: write something like {}",
                        self.value(field),
                        field.example()
                    ),
                )
            })?;
            reading.extend(loose.as_ref().and_then(|loose| loose.note(time)));
            let why = match seconds {
                _ if time < usual => ", because it can't be faster than the usual write".to_owned(),
                Some(_) => format!(", because {text} looks like seconds. Otherwise write {text} ms"),
                None => String::new(),
            };
            (usual, is_in_seconds) = (time.max(usual), seconds.is_some());
            reading.extend(
                (self.value(field) != field.example() || time < usual)
                    .then(|| [name.to_owned(), exact(usual) + &why]),
            );
            Ok(usual)
        };
        Ok((read(FormField::Disk, "a write to disk")?, read(FormField::DiskTail, "the worst write in 100")?))
    }

    /// One line for a link: `members:East US, UK South;disk:5ms`. Of pasted text it has only the numbers and the sites, no host names.
    #[must_use]
    pub fn line(&self) -> String {
        let milliseconds = |times: Vec<u64>| {
            times
                .iter()
                .map(|time| format!("{}.{:03}", time / 1_000, time % 1_000))
                .collect::<Vec<_>>()
                .join(" ")
        };
        let value = |field| match (field, self.read_without_sites(&mut Reading::new())) {
            (FormField::Ping, _) => match self.round_trips(&mut Reading::new()) {
                Ok(RoundTrips::Plain(times)) => milliseconds(times),
                Ok(RoundTrips::Named(mut pairs)) => {
                    // A matrix may have all regions of a cloud.
                    let placement = self.placement();
                    let is_used = |end: &Place| {
                        placement.members.iter().chain(&placement.clients).any(|place| place.shares_site(end))
                    };
                    if self.read().is_ok() && pairs.iter().any(|pair| pair.ends.iter().all(is_used)) {
                        pairs.retain(|pair| pair.ends.iter().all(is_used));
                    }
                    pairs::write(&pairs)
                }
                Err(_) => String::new(),
            },
            (FormField::Flags, Ok(Blueprint { product, timeouts, .. })) => {
                // HashiCorp's products lack Pre-Vote by their version, not by a setting.
                let is_old = !timeouts.pre_vote && !product.runs_etcd();
                product.write(timeouts) + if is_old { " pre-vote=false" } else { "" }
            }
            (FormField::Flags, Err(_)) => String::new(),
            _ => self.value(field).replace(|c: char| c == ';' || c.is_control(), " "),
        };
        let needs_members = self.has_ping() && self.has_named_members();
        let entered = FormField::ALL.into_iter().filter(|field| {
            self.value(*field) != field.example() || *field == FormField::Members && needs_members
        });
        entered.map(|field| format!("{}:{}", field.name(), value(field))).collect::<Vec<_>>().join(";")
    }

    /// Parses a line that [`PlanForm::line`] has written.
    ///
    /// # Errors
    ///
    /// A part that isn't a field.
    pub fn from_line(line: &str) -> Result<PlanForm, String> {
        line.split(';')
            .filter(|part| !part.trim().is_empty())
            .try_fold(PlanForm::default(), |form, part| {
                let (name, value) = part.split_once(':').unwrap_or((part, ""));
                let field = FormField::ALL.into_iter().find(|field| field.name() == name.trim());
                let unknown = || {
                    format!(
                        "“{name}” is not a field of a plan: use {}",
                        FormField::ALL.map(FormField::name).join(", ")
                    )
                };
                Ok(form.with(field.ok_or_else(unknown)?, value))
            })
            .map(PlanForm::as_stored_earlier)
    }

    /// Changes that are worth comparing, each with its name.
    #[must_use]
    pub fn what_ifs(&self) -> Vec<(String, PlanForm)> {
        let Ok(blueprint) = self.read() else { return Vec::new() };
        let placement = self.placement();
        let members: Vec<&str> = placement.members.iter().map(|member| &*member.name).collect();
        let clients = if placement.clients.is_empty() {
            distinct(&placement.members, Place::shares_site)
        } else {
            placement.clients.clone()
        };
        let clients: Vec<&str> = clients.iter().map(|client| &*client.name).collect();
        let with_members = |members: &[&str]| {
            self.with_named_round_trips(&blueprint)
                .with(FormField::Members, members.join(", "))
                .with(FormField::Clients, clients.join(", "))
        };
        let has_names = self.has_named_members() || self.has_ping() && !members.is_empty();
        let mut all = Vec::new();
        let more = (blueprint.members.len() + 1) | 1;
        if more <= PlanForm::MOST_MEMBERS {
            let changed = if has_names {
                with_members(&members.iter().copied().cycle().take(more).collect::<Vec<_>>())
            } else {
                self.clone().with(FormField::Members, more.to_string())
            };
            all.push((format!("{more} members"), changed));
        }
        if let Some((member, region)) = better_region(&members).filter(|_| !self.has_ping()) {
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
    let used: Vec<&str> = members.iter().filter_map(|name| regions::nearest(name)).collect();
    let distance = |region: &str, without: usize| {
        let others = used.iter().enumerate().filter(move |(member, _)| *member != without);
        others.map(|(_, other)| regions::round_trip(region, other)).sum::<u64>()
    };
    let member = (0..used.len())
        .max_by_key(|member| (used[..*member].contains(&used[*member]), distance(used[*member], *member)))?;
    let free = regions::regions().filter(|region| !used.contains(region));
    free.min_by_key(|region| distance(region, member)).map(|region| (member, region))
}
