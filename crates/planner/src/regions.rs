//! The round trips between the regions of a public cloud. `regions.txt` names their source.

use std::sync::LazyLock;

use unicode_normalization::UnicodeNormalization;

const ROUND_TRIPS: &str = include_str!("../regions.txt");
const NEIGHBOURS: &str = include_str!("../neighbours.txt");
const PROVIDERS: &str = "aws amazon azure gcp gce google cloud oci oracle hetzner ovh scaleway linode vultr digitalocean do region zone az";
const AREAS: &str = "dc site datacenter eu europe us usa uk gb ap asia pacific sa east west north south central \
                     de fr nl ie ch se fi it ca br in sg jp au za va ny nj germany france england switzerland sweden italy canada brazil india japan australia";
/// No place has a longer name, in bytes.
const MAX_NAME: usize = 60;

fn rows(table: &'static str) -> impl Iterator<Item = (&'static str, &'static str)> {
    table.lines().filter(|line| !line.starts_with('#')).filter_map(|line| line.split_once(": "))
}

/// The names of all regions.
pub fn regions() -> impl Iterator<Item = &'static str> {
    rows(ROUND_TRIPS).map(|(name, _)| name)
}

/// Each place near a region of the table: that region, and the place's names with slashes between them.
fn places() -> impl Iterator<Item = (&'static str, &'static str)> {
    rows(NEIGHBOURS).flat_map(|(region, places)| places.split(", ").map(move |names| (region, names)))
}

/// One of the names of a place.
struct KnownName {
    name: &'static str,
    /// The name in lower case, without spaces and dashes.
    letters: String,
    /// As [`places`] lists it.
    place: (&'static str, &'static str),
}

/// Reading a table of round trips looks up hundreds of names, so this list is built only once. A region's name leads to its first
/// place, which is its own.
static KNOWN_NAMES: LazyLock<Vec<KnownName>> = LazyLock::new(|| {
    let names_of = |place @ (region, names): (&'static str, &'static str)| {
        let known = move |name: &'static str| KnownName {
            name,
            letters: name.to_lowercase().replace([' ', '-'], ""),
            place,
        };
        names.split('/').chain([region]).map(known)
    };
    places().flat_map(names_of).collect()
});

/// The regions of AWS and Google Cloud that have a near neighbour in the table.
pub fn other_regions() -> impl Iterator<Item = &'static str> {
    places().flat_map(|(_, names)| names.split('/')).filter(|name| is_of_cloud(name))
}

/// The name of a region as the table has it. *West Europe* may be written *westeurope*.
pub(crate) fn in_table(name: &str) -> Option<&'static str> {
    if before_azure_zone(name).is_some() { None } else { with_same_letters(name) }
}

fn with_same_letters(name: &str) -> Option<&'static str> {
    let plain = |name: &str| name.to_lowercase().replace([' ', '-', '_'], "");
    let name = plain(name);
    regions().find(|region| plain(region) == name)
}

/// A name without its zone, if it ends like the label of a zone on Azure. `eastus-2` is zone 2 of East US, whereas
/// `eastus2` and `east-us-2` are the region East US 2.
fn before_azure_zone(name: &str) -> Option<&str> {
    let (before, zone) = name.trim_end().rsplit_once('-')?;
    let region = before.rsplit(' ').next()?;
    let is_label = matches!(zone, "1" | "2" | "3") && !region.contains(['-', '_']);
    (is_label && with_same_letters(region).is_some()).then_some(before)
}

/// One spelling for each place. A zone, such as `us-east-1a` or `us-east1-b`, stands for its region.
pub(crate) fn spelling(name: &str) -> String {
    let name = in_table(name).map_or_else(|| name.to_lowercase(), str::to_owned);
    let region =
        name.strip_suffix(|letter: char| letter.is_ascii_lowercase()).map(|rest| rest.trim_end_matches('-'));
    region.filter(|region| is_of_cloud(region)).map_or(name.clone(), str::to_owned)
}

/// Whether a name is built like those of AWS and Google Cloud.
pub(crate) fn is_of_cloud(name: &str) -> bool {
    name.contains('-') && name.ends_with(|letter: char| letter.is_ascii_digit())
}

/// The words and numbers of a name, in lower case and without accents: `Zürich-DC2` has zurich, dc and 2.
fn words(name: &str) -> Vec<String> {
    let (mut words, mut before) = (Vec::<String>::new(), None);
    for sign in name.nfc().collect::<String>().to_lowercase().chars() {
        let sign = "ãáäéöü"
            .chars()
            .zip("aaaeou".chars())
            .find(|(with, _)| *with == sign)
            .map_or(sign, |(_, plain)| plain);
        let kind = sign.is_alphanumeric().then_some(sign.is_ascii_digit());
        match words.last_mut() {
            _ if kind.is_none() => {}
            Some(word) if kind == before => word.push(sign),
            _ => words.push(sign.to_string()),
        }
        before = kind;
    }
    words
}

/// Whether a word may stand beside a place's name without making it another place, as in `AWS EU (Frankfurt)`, `fra1` or
/// `us-ashburn-1`. A region's name has only providers and zones beside it: *South Central US* is not *Central US*.
fn is_decoration(word: &str, name: &str) -> bool {
    let is_in = |list: &str| list.split(' ').any(|known| known == word);
    let is_number = word.starts_with(|sign: char| sign.is_ascii_digit());
    let is_city = !is_of_cloud(name) && in_table(name).is_none();
    is_in(PROVIDERS) || !is_number && word.len() == 1 || is_city && (is_number || is_in(AREAS))
}

/// Whether a name may stand for several members: `2 in Paris`, `Paris x2`, `Paris (2)`.
pub(crate) fn has_count(name: &str) -> bool {
    let before_number = name.trim_end_matches(|sign: char| sign.is_ascii_digit() || " )".contains(sign));
    name.starts_with(|sign: char| sign.is_ascii_digit())
        || before_number != name
            && (before_number.ends_with(['(', '*', '×', ':', '=']) || before_number.ends_with(" x"))
}

/// Whether these words are a known name, with nothing but decorations around it.
fn is_called(entered: &[String], known: &KnownName) -> bool {
    let mut runs = (0..=entered.len()).flat_map(|end| (0..end).map(move |start| (start, end)));
    runs.any(|(start, end)| {
        entered[start..end].iter().flat_map(|word| word.bytes()).eq(known.letters.bytes())
            && entered[..start].iter().chain(&entered[end..]).all(|word| is_decoration(word, known.name))
    })
}

/// The place that a name stands for: the nearest region of the table, and the place's own names.
pub(crate) fn place(name: &str) -> Option<(&'static str, &'static str)> {
    if MAX_NAME < name.len() || has_count(name) {
        return None;
    }
    // `Europe (Frankfurt)`, `eu-central-1 (primary)`
    let parts = name.strip_suffix(')').and_then(|rest| rest.split_once('('));
    let (before, inside) = parts.unwrap_or((name, ""));
    [inside, before].into_iter().find_map(|part| {
        let part = before_azure_zone(part).unwrap_or(part);
        let (entered, dashed) = (words(part), part.to_lowercase().replace([' ', '_'], "-"));
        let matching = KNOWN_NAMES.iter().filter(|known| is_called(&entered, known));
        // Only a dash tells Google's `us-east1` from Amazon's `us-east-1`.
        matching.min_by_key(|known| !dashed.contains(known.name)).map(|known| known.place)
    })
}

/// The region of the table with this name, or the nearest one to a city or to a region of another cloud.
pub(crate) fn nearest(name: &str) -> Option<&'static str> {
    in_table(name).or_else(|| place(name).map(|(region, _)| region))
}

/// The round trip between two regions of the table: the mean of both directions, in microseconds.
pub(crate) fn round_trip(one: &str, two: &str) -> u64 {
    let from = |from, to| {
        let (_, times) = rows(ROUND_TRIPS).find(|(region, _)| *region == from)?;
        times.split(' ').nth(regions().position(|region| region == to)?)?.parse::<u64>().ok()
    };
    let known: Vec<u64> = [from(one, two), from(two, one)].into_iter().flatten().collect();
    1_000 * known.iter().sum::<u64>() / known.len().max(1) as u64
}
