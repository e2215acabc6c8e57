//! The round trips between the regions of a public cloud. `regions.txt` names their source.

fn rows() -> impl Iterator<Item = (&'static str, &'static str)> {
    include_str!("../regions.txt")
        .lines()
        .filter(|line| !line.starts_with('#'))
        .filter_map(|line| line.split_once(": "))
}

/// The names of all regions.
pub fn regions() -> impl Iterator<Item = &'static str> {
    rows().map(|(name, _)| name)
}

/// The index of a region in the list. *West Europe* may be written *westeurope*.
pub(crate) fn find(name: &str) -> Option<usize> {
    let plain = |name: &str| name.to_lowercase().replace([' ', '-', '_'], "");
    regions().position(|region| plain(region) == plain(name))
}

/// The round trip between two regions: the mean of both directions, in microseconds.
pub(crate) fn round_trip(one: usize, two: usize) -> u64 {
    let from = |from, to| rows().nth(from)?.1.split(' ').nth(to)?.parse::<u64>().ok();
    let known: Vec<u64> = [from(one, two), from(two, one)].into_iter().flatten().collect();
    1_000 * known.iter().sum::<u64>() / known.len().max(1) as u64
}
