//! Members and clients whose places have names. The names decide where they are, and round trips only how far apart.

use formats::list;

use crate::blueprint::{Blueprint, Reading, pairs_below};
use crate::pairs::Pair;
use crate::place::{Place, distinct};
use crate::sites::{LOCAL_ROUND_TRIP, SAME_SITE};
use crate::times::exact;
use crate::{ping, regions};

pub(crate) struct Placement {
    pub(crate) members: Vec<Place>,
    /// Without any, each site has clients.
    pub(crate) clients: Vec<Place>,
}

impl Placement {
    /// Takes the round trips from the table of regions.
    pub(crate) fn by_regions(&self, blueprint: &mut Blueprint) {
        let ends = distinct(&[&self.members[..], &self.clients].concat(), Place::shares_site);
        let nearest: Vec<_> = ends.iter().map(|end| regions::nearest(&end.name)).collect();
        self.put(blueprint, &ends, &|one, two| match (nearest[one], nearest[two]) {
            (Some(one), Some(two)) if one != two => regions::round_trip(one, two),
            _ => LOCAL_ROUND_TRIP,
        });
    }

    /// Takes the round trips from named pairs, which must connect all sites of members.
    pub(crate) fn by_pairs(
        &self,
        pairs: &[Pair],
        blueprint: &mut Blueprint,
        reading: &mut Reading,
    ) -> Result<(), String> {
        let all = distinct(&[&self.members[..], &self.clients].concat(), Place::eq);
        let named: Vec<Place> = pairs.iter().flat_map(|pair| pair.ends.clone()).collect();
        let named = distinct(&named, Place::shares_site);
        let strangers: Vec<&str> =
            named.iter().filter(|end| position(&all, end).is_none()).map(|end| &*end.name).collect();
        let unreached =
            |place: &Place| self.members.iter().find(|member| between(pairs, place, member).is_none());
        if let Some((one, two)) = self.members.iter().find_map(|one| Some((one, unreached(one)?))) {
            let hint =
                strangers.first().map_or(String::new(), |name| format!(", and no member is in “{name}”"));
            return Err(
                self.misfit(&format!("there is no round trip between {} and {}{hint}", one.name, two.name))
            );
        }
        let ends: Vec<Place> = all.into_iter().filter(|place| unreached(place).is_none()).collect();
        // Clients don't talk to each other.
        self.put(blueprint, &ends, &|one, two| between(pairs, &ends[one], &ends[two]).unwrap_or(0));
        self.note(blueprint, &ends, reading);
        if !strangers.is_empty() {
            reading.push([list(&strangers), "ignored: no member or client is there".to_owned()]);
        }
        Ok(())
    }

    /// Takes plain numbers in their documented order: between the sites, the zones or the members, whichever they are enough for.
    pub(crate) fn by_order(
        &self,
        results: &[u64],
        blueprint: &mut Blueprint,
        reading: &mut Reading,
    ) -> Result<(), String> {
        let sites = distinct(&self.members, Place::shares_site);
        let count = if sites.len() == 1 { "one site".to_owned() } else { format!("{} sites", sites.len()) };
        let misfit = || {
            self.misfit(&format!(
                "these {} round trips don't fit {} members in {count}",
                results.len(),
                self.members.len()
            ))
        };
        let pairs = ping::pairs(results.len()).map_err(|_| misfit())?;
        let ends = match pairs.last() {
            None if sites.len() > 1 => sites,
            None => self.members.clone(),
            Some((_, last)) => {
                let levels = [sites, distinct(&self.members, Place::eq), self.members.clone()];
                levels.into_iter().find(|level| level.len() == last + 1).ok_or_else(misfit)?
            }
        };
        let mut table = ping::table(results, &pairs, ends.len());
        for (one, two) in pairs_below(ends.len()).filter(|&(one, two)| ends[one].shares_site(&ends[two])) {
            if !pairs.contains(&(one, two)) && !ends[0].shares_site(&ends[one]) {
                table[one][two] = LOCAL_ROUND_TRIP;
                table[two][one] = LOCAL_ROUND_TRIP;
            }
            // Neighbors can't be further from each other than one of them is from another site.
            let tears_apart = |other: usize| {
                let least = table[one][two].max(table[other][one].abs_diff(table[other][two]));
                least > SAME_SITE && least > table[other][one].min(table[other][two])
            };
            if (0..ends.len()).any(|other| !ends[other].shares_site(&ends[one]) && tears_apart(other)) {
                return Err(misfit());
            }
        }
        self.put(blueprint, &ends, &|one, two| if one == two { LOCAL_ROUND_TRIP } else { table[one][two] });
        if ends == self.members {
            blueprint.members = (0..ends.len()).collect();
        }
        self.note(blueprint, &ends, reading);
        Ok(())
    }

    /// Makes a site of the blueprint of each end.
    pub(crate) fn put(
        &self,
        blueprint: &mut Blueprint,
        ends: &[Place],
        round_trip: &dyn Fn(usize, usize) -> u64,
    ) {
        let positions = |places: &[Place]| -> Vec<usize> {
            places.iter().filter_map(|place| position(ends, place)).collect()
        };
        blueprint.sites = ends.iter().map(|end| end.site_name(&self.members).to_owned()).collect();
        blueprint.round_trips =
            (0..ends.len()).map(|one| (0..ends.len()).map(|two| round_trip(one, two)).collect()).collect();
        blueprint.members = positions(&self.members);
        blueprint.clients = positions(&distinct(&self.clients, Place::shares_site));
        if blueprint.clients.is_empty() {
            blueprint.clients = positions(&distinct(&self.members, Place::shares_site));
        }
    }

    /// Repeats the round trips of the members, and names the clients that have none.
    fn note(&self, blueprint: &Blueprint, ends: &[Place], reading: &mut Reading) {
        for (one, two) in pairs_below(self.members.len()) {
            let mut places = [one, two].map(|member| &self.members[member]);
            places.sort_by_key(|place| position(ends, place));
            let time = blueprint.between(one, two);
            let name = match places {
                [one, two] if one == two => format!("inside {}", one.name),
                [one, two] => format!("{} – {}", one.name, two.name),
            };
            let is_close = time <= SAME_SITE && !blueprint.are_together(one, two);
            let row = [
                name,
                exact(time) + if is_close { ". If they are one site, give them one name" } else { "" },
            ];
            if !reading.contains(&row) {
                reading.push(row);
            }
        }
        for client in self.clients.iter().filter(|client| position(ends, client).is_none()) {
            reading.push([
                format!("clients in {}", client.name),
                "ignored: enter a round trip from there to each site".to_owned(),
            ]);
        }
    }

    /// What is wrong with the round trips, and the form that would be clear.
    fn misfit(&self, fault: &str) -> String {
        let sites = distinct(&self.members, Place::shares_site);
        let name = |site: usize| sites[site].site_name(&self.members);
        let mut lines: Vec<String> = pairs_below(sites.len())
            .take(3)
            .map(|(one, two)| format!("“{} - {}: 40 ms”", name(one), name(two)))
            .collect();
        if let Some((one, _)) = pairs_below(self.members.len())
            .find(|&(one, two)| self.members[one].shares_site(&self.members[two]))
        {
            lines.push(format!("“{0} - {0}: 0.5 ms”", self.members[one].site_name(&self.members)));
        }
        format!("{fault}. Write each round trip on its own line with its two sites, such as {}", list(&lines))
    }
}

/// The end that is a place, or else the first one in its site.
fn position(ends: &[Place], place: &Place) -> Option<usize> {
    ends.iter().position(|end| end == place).or_else(|| ends.iter().position(|end| end.shares_site(place)))
}

/// The mean of the round trips between two places, in both directions. Zones without their own have those of their sites.
fn between(pairs: &[Pair], one: &Place, two: &Place) -> Option<u64> {
    let mean = |is: fn(&Place, &Place) -> bool| {
        let connects = |Pair { ends: [from, to], .. }: &&Pair| {
            is(from, one) && is(to, two) || is(from, two) && is(to, one)
        };
        let times: Vec<u64> = pairs.iter().filter(connects).map(|pair| pair.time).collect();
        times.iter().sum::<u64>().checked_div(times.len() as u64)
    };
    mean(Place::eq).or_else(|| mean(Place::shares_site)).or(one.shares_site(two).then_some(LOCAL_ROUND_TRIP))
}
