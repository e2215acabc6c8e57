//! Finds the regions for names, and the sites of members that have none.

use formats::list;

use crate::blueprint::{Blueprint, Reading, pairs_below};
use crate::times::exact;
use crate::{ping, regions};

/// The round trip inside a region, between its zones.
pub(crate) const LOCAL_ROUND_TRIP: u64 = 1_000;
/// Members without names and with a round trip up to this count as one site.
pub(crate) const SAME_SITE: u64 = 2_000;

/// The number of each item's kind, counted in the order in which the kinds appear.
fn ranks<T: PartialEq>(items: &[T]) -> Vec<usize> {
    let firsts: Vec<&T> =
        (0..items.len()).filter(|at| !items[..*at].contains(&items[*at])).map(|at| &items[at]).collect();
    items.iter().filter_map(|item| firsts.iter().position(|first| *first == item)).collect()
}

/// The regions of the table for these names.
pub(crate) fn find(names: &[&str], reading: &mut Reading) -> Result<Vec<&'static str>, String> {
    let mut one = |name: &str| {
        let spelling = regions::spelling(name);
        let region = regions::nearest(name).ok_or_else(|| {
            if regions::has_count(name) {
                return format!(
                    "“{name}” is not a region. Name a place once for each member: Paris,Paris,London"
                );
            }
            let fault = if regions::is_of_cloud(&spelling) {
                "has no near neighbour in our table"
            } else {
                "is not a region or city that we know"
            };
            let all = regions::regions().collect::<Vec<_>>().join(", ");
            format!(
                "“{name}” {fault}. Paste the output of ping, or choose from {all}. These are Azure's regions"
            )
        })?;
        let row = [name.to_owned(), format!("{region}, the nearest Azure region in our table")];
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
            "“{}” and “{}” are both nearest to {}, so our table doesn't have their distance. Paste the output of ping",
            names[one], names[two], regions[one]
        )),
        None => Ok(()),
    }
}

impl Blueprint {
    /// Spreads members without names over the ends of these pings, and puts clients at each site.
    pub(crate) fn put_by_ping(
        &mut self,
        results: &[u64],
        members: usize,
        reading: &mut Reading,
    ) -> Result<(), String> {
        let pairs = ping::pairs(results.len())?;
        let ends = pairs.last().map_or(members, |(_, last)| last + 1);
        let table = ping::table(results, &pairs, ends);
        self.members = (0..members.max(ends)).map(|member| member % ends).collect();
        let mut site: Vec<usize> = (0..ends).collect();
        for (one, two) in pairs_below(ends) {
            if table[one][two] <= SAME_SITE {
                let (kept, joined) = (site[one], site[two]);
                site.iter_mut().filter(|other| **other == joined).for_each(|other| *other = kept);
            }
        }
        self.sites = ranks(&site).iter().map(|rank| format!("site {}", rank + 1)).collect();
        self.clients = (0..ends).filter(|end| !site[..*end].contains(&site[*end])).collect();
        self.is_by_ping = true;
        self.round_trips = table;
        (0..ends).for_each(|end| self.round_trips[end][end] = LOCAL_ROUND_TRIP);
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
}
