//! What a name says about where a member or a client is. Names alone decide what fails together.

use unicode_normalization::UnicodeNormalization;

use crate::regions;

/// A site, or one zone of it. Places are equal however their names are spelled.
#[derive(Clone, Debug)]
pub(crate) struct Place {
    /// What the user calls it.
    pub(crate) name: String,
    /// One spelling for all names of its site.
    site: String,
    /// The letter or the number of its zone.
    zone: Option<String>,
}

impl PartialEq for Place {
    fn eq(&self, other: &Place) -> bool {
        self.key() == other.key()
    }
}

impl Place {
    pub(crate) fn named(name: &str) -> Place {
        // macOS writes `ü` as two characters in file names (NFD), and a keyboard types it as one (NFC).
        let name: String = name.nfc().collect();
        let name = regions::in_table(&name)
            .unwrap_or(&name)
            .replace(|sign: char| sign.is_control() || sign.is_whitespace(), " ");
        let site = site_of(&name);
        let (rest, end) = split_zone(&name);
        let is_zone = !end.is_empty() && site_of(rest) == site;
        let zone = is_zone.then(|| end.to_lowercase());
        Place { name, site, zone }
    }

    /// What equal places have in common.
    pub(crate) fn key(&self) -> (&str, Option<&str>) {
        (&self.site, self.zone.as_deref())
    }

    pub(crate) fn shares_site(&self, other: &Place) -> bool {
        self.site == other.site
    }

    pub(crate) fn is_zone(&self) -> bool {
        self.zone.is_some()
    }

    /// The user's name for its whole site: `us-east-1`, if the members are in `us-east-1a` and `us-east-1b`.
    pub(crate) fn site_name<'a>(&'a self, members: &'a [Place]) -> &'a str {
        let neighbors = || members.iter().filter(|member| member.shares_site(self));
        match neighbors().min_by_key(|member| member.is_zone()) {
            Some(first) if first.is_zone() && neighbors().any(|other| other != first) => {
                split_zone(&first.name).0
            }
            Some(first) => &first.name,
            None => &self.name,
        }
    }
}

fn site_of(name: &str) -> String {
    regions::place(name).map_or_else(|| regions::spelling(name), |(_, place)| place.to_owned())
}

/// A name, and what may be a zone at its end: `us-east-1` and `a`, `us-east1` and `b`, or `fra` and `2`.
fn split_zone(name: &str) -> (&str, &str) {
    let before_letter = name.strip_suffix(|letter: char| letter.is_ascii_alphabetic());
    let rest = match before_letter {
        Some(rest) if !rest.ends_with(char::is_alphabetic) => rest,
        _ => name.trim_end_matches(|digit: char| digit.is_ascii_digit()),
    };
    (rest.trim_end_matches([' ', '-', '_']), &name[rest.len()..])
}

/// The first of all places that are alike, in their order.
pub(crate) fn distinct(places: &[Place], are_alike: fn(&Place, &Place) -> bool) -> Vec<Place> {
    let is_first = |at: &usize| !places[..*at].iter().any(|earlier| are_alike(earlier, &places[*at]));
    (0..places.len()).filter(is_first).map(|at| places[at].clone()).collect()
}
