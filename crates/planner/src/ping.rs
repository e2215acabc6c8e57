//! Reads what `ping` printed.

/// A time with a unit or in milliseconds, in microseconds: *0.8*, *12 ms*, *1.5s*.
pub(crate) fn micros(text: &str) -> Option<u64> {
    let text = text.trim().replace(',', ".");
    let (number, unit) =
        text.split_at(text.find(|c: char| !c.is_ascii_digit() && c != '.').unwrap_or(text.len()));
    let unit = match unit.trim() {
        "" | "ms" => 1_000,
        "s" => 1_000_000,
        "us" | "µs" => 1,
        _ => return None,
    };
    let (whole, part) = number.split_once('.').unwrap_or((number, ""));
    let thousandths: u64 = format!("{part:0<3}").get(..3)?.parse().ok()?;
    Some(u64::from(whole.parse::<u32>().ok()?) * unit + thousandths * unit / 1_000)
}

/// The average of each run of `ping` on Linux, macOS or Windows; or else numbers in milliseconds.
pub(crate) fn round_trips(text: &str) -> Result<Vec<u64>, String> {
    let average = |line: &str| match line.split_once("min/avg/max") {
        Some((_, values)) => micros(values.split_once("= ")?.1.split('/').nth(1)?),
        None => micros(line.split_once("Average = ")?.1),
    };
    let averages: Vec<u64> = text.lines().filter_map(average).collect();
    let numbers = || {
        text.replace("ms", " ")
            .split_whitespace()
            .map(|word| word.trim_end_matches([',', ';']))
            .filter(|word| !word.is_empty())
            .map(micros)
            .collect()
    };
    let all: Option<Vec<u64>> = if averages.is_empty() { numbers() } else { Some(averages) };
    let all = all.ok_or("there is no summary of ping here. Paste its last line, with min/avg/max, or write round trips in ms: 40 80 75")?;
    if all.iter().any(|time| 10_000_000 < *time) {
        Err("a round trip can be 10 s at most".to_owned())
    } else {
        Ok(all)
    }
}

/// The round trips between sites. One result is for all pairs of `members`. Two or four are from the first site to the others,
/// which are then as far from each other as the further one is from it. Otherwise there is one for each pair: 1–2, 1–3, 2–3.
pub(crate) fn table(results: &[u64], members: usize) -> Result<Vec<Vec<u64>>, String> {
    let sites = match results.len() {
        1 => members,
        2 | 3 => 3,
        6 => 4,
        4 | 10 => 5,
        other => {
            return Err(format!(
                "these are {other} round trips. Give 1 for all pairs, 2 or 4 from one member to the others, or 3, 6 or 10 for each pair"
            ));
        }
    };
    let between = |one: usize, two: usize| match (results.len(), one.min(two), one.max(two)) {
        _ if one == two => 0,
        (1, ..) => results[0],
        (2 | 4, 0, two) => results[two - 1],
        (2 | 4, one, two) => results[one - 1].max(results[two - 1]),
        (_, one, two) => results[one * (2 * sites - one - 1) / 2 + two - one - 1],
    };
    Ok((0..sites).map(|one| (0..sites).map(|two| between(one, two)).collect()).collect())
}
