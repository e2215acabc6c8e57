//! A table of round trips is read as it is meant, or its error names the line with the mistake.

use planner::FormField::{Members, Ping};
use raft::Dice;

use crate::plans::{forecast, form};

const SITES: [&str; 4] = ["north", "south", "dc3", "far-east"];

/// A table, with its heading first.
pub(crate) type Cells = Vec<Vec<String>>;

/// The round trip between two of the sites, in ms.
fn round_trip(one: usize, two: usize) -> u64 {
    10 * (one + two) as u64 + (one * two) as u64
}

pub(crate) fn row(cells: &[&str]) -> Vec<String> {
    cells.iter().map(|cell| (*cell).to_owned()).collect()
}

pub(crate) fn list(sites: usize) -> Cells {
    let pairs = (0..sites).flat_map(|one| (one + 1..sites).map(move |two| (one, two)));
    let rows = pairs.map(|(one, two)| row(&[SITES[one], SITES[two], &round_trip(one, two).to_string()]));
    [row(&["from", "to", "avg"])].into_iter().chain(rows).collect()
}

pub(crate) fn matrix(sites: usize, diagonal: &str) -> Cells {
    let mut cells = vec![[row(&["site"]), row(&SITES[..sites])].concat()];
    for (one, name) in SITES[..sites].iter().enumerate() {
        let time = |two| if one == two { diagonal.to_owned() } else { round_trip(one, two).to_string() };
        cells.push(row(&[name]).into_iter().chain((0..sites).map(time)).collect());
    }
    cells
}

pub(crate) fn pick<T: Copy>(dice: &mut Dice, all: &[T]) -> T {
    all[dice.below(all.len() as u64) as usize]
}

/// The text of a table, and the number of the lines above its heading.
pub(crate) fn written(cells: &Cells, dice: &mut Dice) -> (String, usize) {
    let (start, between, end) = pick(
        dice,
        &[
            ("", ",", ""),
            ("", ";", ""),
            ("", "\t", ""),
            ("| ", " | ", " |"),
            ("\"", "\",\"", "\""),
            (",", ",", ",,"),
            ("", "  ", ""),
        ],
    );
    let above = pick(
        dice,
        &[
            "",
            "",
            "\n",
            "# measured\n",
            "Round trips\n\n",
            "Measured by the network team\n",
            "Results of ping\n",
        ],
    );
    let lines: Vec<String> = cells.iter().map(|row| [start, &row.join(between), end].concat()).collect();
    (above.to_owned() + &lines.join(pick(dice, &["\n", "\r\n", "\r"])), above.lines().count())
}

/// Whether a text gives exactly this many of the sites, with their round trips.
pub(crate) fn is_read(text: &str, sites: usize) -> Result<bool, String> {
    let plan = form(&[(Ping, text)]).read().map_err(|(_, why)| why)?;
    let number = |site: usize| SITES.iter().position(|name| *name == plan.sites[site]);
    let is_right = |one: usize, two: usize| {
        let meant = number(one).zip(number(two)).map(|(one, two)| 1_000 * round_trip(one, two));
        meant == Some(plan.round_trips[one][two])
    };
    Ok(plan.members.len() == sites && (0..sites).all(|one| (0..one).all(|two| is_right(one, two))))
}

pub(crate) fn error(text: &str) -> String {
    form(&[(Ping, text)]).read().expect_err(text).1
}

#[test]
#[ignore = "slow"]
fn a_table_is_read_and_a_bad_cell_in_any_row_is_named_with_its_line() {
    for seed in 0..200 {
        let dice = &mut Dice::new(seed);
        let sites = pick(dice, &[3, 4]);
        let mut cells =
            if dice.below(2) == 0 { list(sites) } else { matrix(sites, pick(dice, &["0", "-", "0.4"])) };
        let (text, _) = written(&cells, dice);
        assert_eq!(is_read(&text, sites), Ok(true), "{text}");

        let bad_row = 1 + dice.below(cells.len() as u64 - 1) as usize;
        let first_time = if cells[0][0] == "from" { 2 } else { 1 };
        let bad_column = first_time + dice.below((cells[0].len() - first_time) as u64) as usize;
        let (bad, cause) =
            pick(dice, &[("timeout", "“timeout”"), ("-5", "“-5”"), ("15000", "the limit is 10 s")]);
        cells[bad_row][bad_column] = bad.to_owned();
        let (text, above) = written(&cells, dice);
        let why = error(&text);
        assert!(
            why.starts_with(&format!("line {} ", above + bad_row + 1)) && why.contains(cause),
            "{text}\n{why}"
        );
    }
}

#[test]
#[ignore = "slow"]
fn a_summary_of_a_matrix_never_becomes_a_member() {
    for seed in 0..100 {
        let dice = &mut Dice::new(seed);
        let mut cells = matrix(3, pick(dice, &["0", "-", "0.4"]));
        let (name, is_usual) = pick(
            dice,
            &[("Average", true), ("MAX", true), ("Total", true), ("Snitt", false), ("p99", false)],
        );
        // An unusual name that has both a row and a column looks like any other site.
        let (has_row, has_column) = pick(dice, &[(true, false), (false, true), (true, is_usual)]);
        if has_row {
            cells.push(row(&[name, "23", "19", "15"]));
        }
        if has_column {
            cells.iter_mut().for_each(|row| row.push("20".to_owned()));
            cells[0][4] = name.to_owned();
        }
        let (text, _) = written(&cells, dice);
        if is_usual {
            assert_eq!(is_read(&text, 3), Ok(true), "{text}");
        } else {
            assert!(error(&text).contains(&format!("“{name}” in line")), "{text}");
        }
        let named = form(&[(Members, &SITES[..3].join(",")), (Ping, &text)]);
        assert_eq!(named.read().map(|plan| plan.sites.len()), Ok(3), "{text}");
    }
}

#[test]
fn the_report_names_a_summary_and_a_member_may_have_such_a_name() {
    let matrix = ",oslo,rome,max\noslo,0,40,28\nrome,40,0,18\nmax,28,18,0";
    let unnamed = form(&[(Ping, matrix)]);
    assert!(forecast(&unnamed, 1).report_of(&unnamed).unwrap().svg().contains("looks like a summary"));
    assert_eq!(form(&[(Members, "oslo,rome,max"), (Ping, matrix)]).read().unwrap().sites.len(), 3);
}

#[test]
fn the_heading_decides_which_columns_count_and_in_which_unit() {
    for text in [
        "avg,to,from\n10,north,south\n20,north,dc3\n32,south,dc3",
        ",a,b,rtt\n0,north,south,10\n1,north,dc3,20\n2,south,dc3,32",
        "date,src,dst,avg\n2026-01-05,north,south,10\n2026-01-05,north,dc3,20\n2026-01-05,south,dc3,32",
        "from,to,avg\nnorth,south,10\nnorth,dc3,20\nsouth,dc3,32\nAverage,,21",
        "RTT (µs),north,south,dc3\nnorth,0,10000,20000\nsouth,,0,32000",
        "Interval: 5 s\n,north,south\nsouth,10\ndc3,20,32",
        "Round trips in seconds\n,north,south\nsouth,0.01\ndc3,0.02,0.032",
        "site\tnorth\tsouth\tdc3\nnorth\t\t\t\nsouth\t10\t\t\ndc3\t20\t32\t",
        "| | north | south |\n|-|-|-|\n| **south** | 10 | |\n| **dc3** | 20 | 32 |",
        "from,,to,avg\nnorth,,south,10\nnorth,,dc3,20\nsouth,,dc3,32",
        "from to ms\nnorth\tsouth\t10\nnorth\tdc3\t20\nsouth\tdc3\t32",
        "from/to\tnorth\tsouth\tdc3\nnorth\t0\t\t\nsouth\t10\t0\t\ndc3\t20\t32\t0",
    ] {
        assert_eq!(is_read(text, 3), Ok(true), "{text}");
    }
}

#[test]
#[ignore = "slow"]
fn the_error_of_a_table_or_a_list_has_its_own_cause() {
    let long = format!("from,to,avg\n{}", "north,south,10\n".repeat(2_000));
    for (text, cause) in [
        ("from,to,avg\noslo,rome,n/a\noslo,lyon,28", "line 2 (“oslo,rome,n/a”) has “n/a” instead"),
        ("from,to,avg\noslo,rome,", "line 2 (“oslo,rome,”) has no round trip"),
        ("from,to,avg\noslo,,40\noslo,lyon,28", "line 2 (“oslo,,40”) doesn't name two sites"),
        ("from,to,avg\noslo,rome,40,5\noslo,lyon,28", "line 2 (“oslo,rome,40,5”) doesn't fit the heading"),
        ("from,to,low,high\noslo,rome,38,45", "line 1 (“from,to,low,high”) doesn't say which column"),
        ("oslo,rome,n/a\noslo,lyon,28\nrome,lyon,18", "line 1 (“oslo,rome,n/a”) isn't two sites"),
        ("oslo-rome slow\noslo-lyon 28", "line 1 (“oslo-rome slow”) isn't two sites"),
        ("oslo-rome 15 s", "the limit is 10 s"),
        (",oslo,rome\noslo,0,0\nrome,0,0", "has no round trip"),
        (",oslo,rome\noslo,0.4,40\nroma,40,0.4", "the row “roma” in line 3"),
        (",oslo,rome\noslo,0,40\nrome,40,0\n,20,20", "line 4 (“,20,20”) doesn't begin with the name"),
        ("site,avg\nrome,40\nlyon,28", "we can't read the table that begins in line 1"),
        ("oslo,rome\n0,40\n40,0", "we can't read the table that begins in line 1"),
        (
            "from;to;avg\noslo;rome;40,5\noslo;lyon;1.200",
            "line 3 (“oslo;lyon;1.200”) has “1.200”, whose point may",
        ),
        (",oslo,rome\noslo,0,4E+\nrome,40,0", "line 2 (“oslo,0,4E+”) has “4E+” instead"),
        (&long, "limited to 20 KB"),
    ] {
        assert!(error(text).contains(cause), "{text}: {}", error(text));
    }
}
