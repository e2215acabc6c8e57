//! Whatever changes the unit or the meaning of a table's numbers is obeyed, or refused by its name. Notes change nothing.

use planner::FormField::{Clients, Members, Ping};
use raft::Dice;

use crate::plans::{forecast, form};
use crate::tables::{Cells, error, is_read, list, matrix, pick, written};

/// Titles, and how each writes a round trip of some ms.
type Scale = (&'static str, fn(u64) -> String);

const SCALES: [Scale; 12] = [
    ("rtt_ms", |ms| format!("{}.{}E+01", ms / 10, ms % 10)),
    ("rtt_us", |ms| format!("{ms}000")),
    ("RTT (µs)", |ms| format!("{ms}e3")),
    ("rttMicros", |ms| format!("{ms}000")),
    ("latency_usec", |ms| format!("{ms}000")),
    ("rtt_ns", |ms| format!("{ms}000000")),
    ("RTT [s]", |ms| format!("{ms}E-03")),
    ("延迟(微秒)", |ms| format!("{ms}000")),
    ("one_way_ms", |ms| (ms / 2).to_string()),
    ("One-way", |ms| (ms / 2).to_string()),
    ("oneWayUs", |ms| (500 * ms).to_string()),
    ("OWD (seconds)", |ms| format!("0.{:03}", ms / 2)),
];

fn any_table(dice: &mut Dice) -> Cells {
    if dice.below(2) == 0 { list(3) } else { matrix(3, pick(dice, &["0", "-"])) }
}

fn rescale(cells: &mut Cells, write: fn(u64) -> String) {
    for cell in cells.iter_mut().flatten() {
        if let Ok(ms @ 1..) = cell.parse() {
            *cell = write(ms);
        }
    }
}

/// Puts a title above the times of a list, or into the corner of a matrix.
fn set_title(cells: &mut Cells, title: &str) {
    let column = if cells[0][0] == "from" { 2 } else { 0 };
    title.clone_into(&mut cells[0][column]);
}

fn add_column(cells: &mut Cells, title: &str, values: &[&str]) {
    let column = [title].into_iter().chain(values.iter().copied().cycle());
    cells.iter_mut().zip(column).for_each(|(row, cell)| row.push(cell.to_owned()));
}

/// The text of a table, without a caption that says what its numbers are.
fn text(cells: &Cells, dice: &mut Dice) -> String {
    written(cells, dice).0.replace("Round trips", "Sites")
}

#[test]
#[ignore = "slow"]
fn a_unit_or_one_way_times_are_obeyed_in_a_title_a_corner_a_caption_a_comment_or_a_column() {
    for seed in 0..150 {
        let dice = &mut Dice::new(seed);
        let mut cells = any_table(dice);
        let (title, write) = pick(dice, &SCALES);
        rescale(&mut cells, write);
        let mut above = String::new();
        match dice.below(4) {
            0 => above = format!("{title}\n"),
            1 => above = format!("# {title}\n"),
            2 if !title.contains(['延', ' ']) => add_column(&mut cells, "metric", &[title]),
            _ => set_title(&mut cells, title),
        }
        let text = above + &text(&cells, dice);
        assert_eq!(is_read(&text, 3), Ok(true), "{text}");
    }
}

#[test]
#[ignore = "slow"]
fn a_column_of_notes_changes_nothing() {
    let notes =
        ["fiber", "via US", "second try", "us-east link", "down for 5 minutes", "every 10 s", "-", "Bob's"];
    for seed in 0..100 {
        let dice = &mut Dice::new(seed);
        let mut cells = any_table(dice);
        let values = [pick(dice, &notes[..6]), pick(dice, &notes), pick(dice, &["", "ok"])];
        add_column(&mut cells, pick(dice, &["notes", "Comment", "备注"]), &values);
        let text = text(&cells, dice);
        assert_eq!(is_read(&text, 3), Ok(true), "{text}");
    }
}

#[test]
fn other_ways_to_write_units_notes_and_numbers_are_read() {
    for text in [
        "from,to,rtt,unit\nnorth,south,10000,us\nnorth,dc3,20,ms\nsouth,dc3,0.032,s",
        "Unit;from;to;value\nµs;north;south;1,0E+04\nµs;north;dc3;2,00E+04\nµs;south;dc3;3,200E+04",
        "site,north,south,dc3,unit\nnorth,0,10000,20000,us\nsouth,10,0,32,ms\ndc3,,,,",
        "site,provider,north,south,dc3\nnorth,acme,0,10,20\nsouth,acme,10,0,32\ndc3,other,20,32,0",
        ",north,south\nsouth,10000,\ndc3,20000,32000\nUnit: µs",
        ",north,south\n,us,us\nsouth,10000,\ndc3,20000,32000",
        "rtt-us,north,south\nsouth,10000,\ndc3,20000,32000",
        "from,to,rtt\n,,us\nnorth,south,10000\nnorth,dc3,20000\nsouth,dc3,32000",
        "from to rtt in us\nnorth south 10000\nnorth dc3 20000\nsouth dc3 32000",
        "from to min avg\nnorth south 9000 us 10000 us\nnorth dc3 19 ms 20 ms\nsouth dc3 31 ms 32 ms",
        "from,to,rtt_us\nnorth,south,10000+\nnorth,dc3,20 ms\nsouth,dc3,~32000 or so",
        "from,to,one_way_ms,rtt_ms\nnorth,south,4,10\nnorth,dc3,9,20\nsouth,dc3,15,32",
        "from,to,avg_jitter,rtt,region\nnorth,south,1,10,us\nnorth,dc3,2,20,us\nsouth,dc3,3,32,eu",
        "from,to,owd\nnorth,south,4\nsouth,north,6\nnorth,dc3,10\nsouth,dc3,16",
        "a,b,measured,notes\nnorth,south,10,fiber, leased\nnorth,dc3,20\nsouth,dc3,32,",
        "note,a,b,rtt\nfiber,north,south,10\nleased,north,dc3,20\nfiber,south,dc3,32",
        "north,south,10,fiber\nnorth,dc3,20,\nsouth,dc3,32",
        "# one-way, in µs\nnorth-south 5000\nnorth-dc3 1E+04\nsouth-dc3 16 ms # to east us",
        "Latency in µs, measured on Monday\n,north,south\nsouth,10000\ndc3,20000,32000",
        "Latency in the US, with 20 packets\n,north,south\nsouth,10\ndc3,20,32",
    ] {
        assert_eq!(is_read(text, 3), Ok(true), "{text}");
    }
}

#[test]
fn what_is_no_round_trip_or_has_an_unclear_scale_is_refused_by_its_name() {
    let titles = [
        "jitter_ms",
        "loss",
        "rtt_stddev",
        "distance_km",
        "Mbps",
        "rtt_100us",
        "rtt (minutes)",
        "RTT/2",
        "half_rtt",
        "rtt_ms_us",
    ];
    for (seed, title) in (0..).zip(titles) {
        for mut cells in [list(3), matrix(3, "0")] {
            set_title(&mut cells, title);
            let text = text(&cells, &mut Dice::new(seed));
            assert!(error(&text).contains(&format!("“{title}”")), "{text}: {}", error(&text));
        }
    }
    for (title, value) in [
        ("unit", "ticks"),
        ("scale", "1000"),
        ("net", "us"),
        ("stat", "max"),
        ("metric", "jitter"),
        ("notes", "this is one way only"),
        ("one_way", "yes"),
        ("min_us", "9000"),
    ] {
        let mut cells = list(3);
        add_column(&mut cells, title, &[value]);
        let text = text(&cells, &mut Dice::new(1));
        assert!(error(&text).contains(&format!("column “{title}”")), "{text}: {}", error(&text));
    }
    for (text, name) in [
        ("from,to,rtt_ms,unit\noslo,rome,450,us", "column “unit”"),
        ("from,to,rtt_ms,one_way\noslo,rome,45,TRUE", "column “one_way”"),
        ("Times in µs\nfrom,to,rtt_ms\noslo,rome,450", "column “rtt_ms”"),
        ("from,to,rtt\noslo,rome,450,us", "“us” of line 2"),
        ("from;to;rtt_us\noslo;rome;1.200", "“1.200”, whose point may group thousands"),
        ("# from,to,jitter_ms\noslo,rome,4", "line 1"),
        ("oslo,rome,450,us", "“us” of line 1"),
        ("oslo-rome 20 # one way", "comment in line 1"),
        ("# in µs\n450 1200 900", "comment in line 1"),
        (",Paris (µs),London (µs)\nParis,0,9000\nLondon,9000,0", "column “Paris (µs)”"),
        (",Paris,London\nParis (one-way),0,4\nLondon (one-way),4,0", "“Paris (one-way)”"),
    ] {
        assert!(error(text).contains(name), "{text}: {}", error(text));
    }
}

#[test]
fn a_column_that_is_not_understood_is_asked_about_and_a_stored_plan_opens_as_before() {
    let titles =
        ["Laufzeit", "x", "col3", "commit_ms", "rtt_jiffies", "latency_1w", "handshake (µs)", "遅延"];
    for seed in 0..80 {
        let dice = &mut Dice::new(seed);
        let title = titles[seed as usize % titles.len()];
        let mut cells = list(3);
        set_title(&mut cells, title);
        let is_in_micros = title.contains('µ');
        if is_in_micros {
            rescale(&mut cells, |ms| format!("{ms}000"));
        }
        let text = text(&cells, dice);
        assert!(error(&text).contains(&format!("column “{title}”")), "{text}: {}", error(&text));

        let plan = form(&[(Ping, &text)]);
        assert_eq!(is_read(plan.clone().as_stored_earlier().entered(Ping), 3), Ok(true), "{text}");
        let answers = plan.answers();
        let right = if is_in_micros { "Round trips in µs" } else { "Round trips in ms" };
        let (_, answered) = answers.iter().find(|(label, _)| *label == right).expect(&text);
        assert_eq!(is_read(answered, 3), Ok(true), "{answered}");
        for (_, answered) in &answers {
            let plan = form(&[(Ping, answered)]);
            assert!(plan.read().is_ok() && plan.answers().is_empty(), "{answered}");
        }
    }
}

#[test]
fn an_answer_changes_the_numbers_and_a_link_needs_none() {
    let text = "from,to,Laufzeit\noslo,rome,40";
    let plan = form(&[(Ping, text)]);
    let round_trip = |label: &str| {
        let (_, answered) = plan.answers().into_iter().find(|(own, _)| *own == label)?;
        Some(form(&[(Ping, &answered)]).read().ok()?.round_trips[0][1])
    };
    let labels = ["Round trips in ms", "Round trips in µs", "One-way times in ms", "Round trips in seconds"];
    assert_eq!(labels.map(round_trip), [Some(40_000), Some(40), Some(80_000), None]);
    let link = planner::PlanForm::from_line(&format!("ping:{text}")).unwrap();
    assert_eq!(link.read().unwrap().round_trips[0][1], 40_000);
}

#[test]
fn us_in_the_name_of_a_site_is_no_unit() {
    for text in [
        ",us,eu\nus,0,80\neu,80,0",
        ",dc_us,dc_eu\ndc_eu,80,\ndc_ap,30,40",
        ",a (us),b (us)\na (us),0,80\nb (us),80,0",
    ] {
        assert!(form(&[(Ping, text)]).read().expect(text).round_trips.concat().contains(&80_000), "{text}");
    }
}

#[test]
fn the_report_says_that_one_way_times_are_doubled_and_its_link_keeps_them() {
    let plan = form(&[(Ping, "from,to,one_way_ms\noslo,rome,20\noslo,bern,10\nrome,bern,8")]);
    assert!(
        forecast(&plan, 1).report_of(&plan).unwrap().svg().contains("one-way times in ms, which are doubled")
    );
    assert_eq!(planner::PlanForm::from_line(&plan.line()).unwrap().read(), plan.read());
}

#[test]
fn a_name_is_the_same_in_both_unicode_forms() {
    // Each name as one character for each letter (NFC), and with combining marks (NFD).
    for forms in [
        ["Z\u{fc}rich", "Zu\u{308}rich"],
        ["S\u{e3}o Paulo", "Sa\u{303}o Paulo"],
        ["H\u{e0} N\u{1ed9}i", "Ha\u{300} No\u{323}\u{302}i"],
        ["\u{419}\u{43e}\u{448}\u{43a}\u{430}\u{440}", "\u{418}\u{306}\u{43e}\u{448}\u{43a}\u{430}\u{440}"],
        ["\u{30ae}\u{30d5}", "\u{30ad}\u{3099}\u{30d5}"],
        ["\u{c11c}\u{c6b8}", "\u{1109}\u{1165}\u{110b}\u{116e}\u{11af}"],
    ] {
        let plans = |[member, client, row, column]: [&str; 4]| {
            let members = format!("{member},Paris,London");
            let matrix = format!(",{column},Paris,London\n{row},0,12,18\nParis,12,0,9\nLondon,18,9,0");
            let list = format!("{row} - Paris: 12\nLondon - {column}: 18\nParis - London: 9");
            let named =
                |ping: &str| form(&[(Members, &members), (Clients, client), (Ping, ping)]).read().ok();
            [named(&matrix), named(&list), form(&[(Ping, &matrix)]).read().ok(), named("")]
        };
        let composed = plans([forms[0]; 4]);
        assert!(composed[..3].iter().all(Option::is_some), "{}", forms[0]);
        for choice in 1..16 {
            assert_eq!(plans([0, 1, 2, 3].map(|place| forms[choice >> place & 1])), composed, "{}", forms[0]);
        }
    }
}
