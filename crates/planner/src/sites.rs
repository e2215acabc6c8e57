//! Where the members and the clients of a plan are: in regions, or at the ends of pings.

use formats::list;

use crate::blueprint::{Blueprint, Reading, pairs_below};
use crate::times::exact;
use crate::{ping, regions};

/// The round trip inside a region, between its zones.
pub(crate) const LOCAL_ROUND_TRIP: u64 = 1_000;
/// Members with a round trip up to this count as one site.
pub(crate) const SAME_SITE: u64 = 2_000;

/// The number of each item's kind, counted in the order in which the kinds appear.
fn ranks<T: PartialEq>(items: &[T]) -> Vec<usize> {
    let firsts: Vec<&T> =
        (0..items.len()).filter(|at| !items[..*at].contains(&items[*at])).map(|at| &items[at]).collect();
    items.iter().filter_map(|item| firsts.iter().position(|first| *first == item)).collect()
}

/// The number of each name's place, whatever its spelling.
pub(crate) fn places(names: &[&str]) -> Vec<usize> {
    ranks(&names.iter().map(|name| regions::spelling(name)).collect::<Vec<_>>())
}

/// The regions of the table for these names.
pub(crate) fn find(names: &[&str], reading: &mut Reading) -> Result<Vec<&'static str>, String> {
    let mut one = |name: &str| {
        let spelling = regions::spelling(name);
        let region = regions::nearest(name).ok_or_else(|| {
            if regions::has_count(name) {
                return format!(
                    "“{name}” is no region. Name a place once for each member: Paris,Paris,London"
                );
            }
            let fault = if regions::is_of_cloud(&spelling) {
                "has no near neighbour in our table"
            } else {
                "is no region or city that we know"
            };
            let all = regions::regions().collect::<Vec<_>>().join(", ");
            format!(
                "“{name}” {fault}. Paste what ping printed, or choose from {all}. These are Azure's regions"
            )
        })?;
        let row = [name.to_owned(), format!("{region}, the nearest region in our table, which is Azure's")];
        if spelling != region && !reading.contains(&row) {
            reading.push(row);
        }
        Ok(region)
    };
    names.iter().map(|name| one(name)).collect()
}

/// Refuses members in two places that the table has as one.
pub(crate) fn check_apart(names: &[&str], regions: &[&str]) -> Result<(), String> {
    let places: Vec<_> = names.iter().map(|name| regions::place(name)).collect();
    match pairs_below(names.len())
        .find(|&(one, two)| regions[one] == regions[two] && places[one] != places[two])
    {
        Some((one, two)) => Err(format!(
            "“{}” and “{}” are both nearest to {}, so our table doesn't have their distance. Paste what ping printed",
            names[one], names[two], regions[one]
        )),
        None => Ok(()),
    }
}

impl Blueprint {
    pub(crate) fn put_in_regions(&mut self, members: &[&str], clients: &[&str]) {
        let all = [members, clients].concat();
        self.members = ranks(&all);
        for (region, site) in all.iter().zip(&self.members) {
            if *site == self.sites.len() {
                self.sites.push((*region).to_owned());
            }
        }
        self.clients = self.members.split_off(members.len());
        let from = |one: &String| self.sites.iter().map(|two| regions::round_trip(one, two)).collect();
        self.set_round_trips(self.sites.iter().map(from).collect());
    }

    /// Puts the members at the ends of these pings, and clients at each site. Members with the same number in `named` are
    /// known to be together.
    pub(crate) fn put_by_ping(
        &mut self,
        results: &[u64],
        named: &[usize],
        reading: &mut Reading,
    ) -> Result<(), String> {
        let (pairs, names) = (ping::pairs(results.len())?, named.iter().max().map_or(0, |last| last + 1));
        let ends = pairs.last().map_or(if 1 < names { names } else { named.len() }, |(_, last)| last + 1);
        let table = ping::table(results, &pairs, ends);
        self.members = if names == ends {
            named.to_vec()
        } else {
            (0..named.len().max(ends)).map(|member| member % ends).collect()
        };
        let mut site: Vec<usize> = (0..ends).collect();
        for (one, two) in pairs_below(ends) {
            if table[one][two] <= SAME_SITE || ends == named.len() && named[one] == named[two] {
                let (kept, joined) = (site[one], site[two]);
                site.iter_mut().filter(|other| **other == joined).for_each(|other| *other = kept);
            }
        }
        self.sites = ranks(&site).iter().map(|rank| format!("site {}", rank + 1)).collect();
        self.clients = (0..ends).filter(|end| !site[..*end].contains(&site[*end])).collect();
        self.is_by_ping = true;
        self.set_round_trips(table);
        let first_at = |end| 1 + self.members.iter().position(|other| *other == end).unwrap_or(end);
        for (index, result) in results.iter().enumerate() {
            let name = match pairs.get(index) {
                Some(&(one, two)) => format!("ping of members {} and {}", first_at(one), first_at(two)),
                None => "ping".to_owned(),
            };
            reading.push([name, exact(*result)]);
        }
        let sites: Vec<&str> = (0..self.members.len()).map(|member| self.site_of(member)).collect();
        reading.push([
            "members".to_owned(),
            format!("{}, in {}. Each site has clients", sites.len(), list(&sites)),
        ]);
        Ok(())
    }

    fn set_round_trips(&mut self, table: Vec<Vec<u64>>) {
        self.round_trips = table;
        (0..self.sites.len()).for_each(|site| self.round_trips[site][site] = LOCAL_ROUND_TRIP);
    }
}
