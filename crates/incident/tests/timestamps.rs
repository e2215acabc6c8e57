//! The way in which a time or a table is written changes no finding. What can be read in two ways is named.

use formats::time::{date, days_since_epoch};
use incident::{EpisodeKind, Incident};
use raft::Dice;

use crate::recordings::{LogFiles, all, read};
use crate::written::{pick, says};

/// The seconds since the first line, the host and the message. Kiwi loses its majority, and lime takes over.
const EVENTS: [(i64, &str, &str); 6] = [
    (0, "kiwi", "[INFO]  agent.server.raft: election won: term=8 tally=2"),
    (0, "kiwi", "[INFO]  agent.server.raft: entering leader state: leader=\"Node at 192.0.2.1:8300\""),
    (60, "kiwi", "[WARN]  agent.server.raft: failed to contact quorum of nodes, stepping down"),
    (
        69,
        "lime",
        "[INFO]  agent.server.raft: entering candidate state: node=\"Node at 192.0.2.2:8300\" term=9",
    ),
    (69, "lime", "[INFO]  agent.server.raft: election won: term=9 tally=2"),
    (69, "lime", "[INFO]  agent.server.raft: entering leader state: leader=\"Node at 192.0.2.2:8300\""),
];
const ISO: &str = "%Y-%m-%d %T";
const HEADLINE: &str = "No leader for 9.0 s: kiwi couldn't reach a majority.";

/// Writes the seconds since 1970 as `strftime` does.
fn written(format: &str, at: i64) -> String {
    const MONTHS: &str =
        "January February March April May June July August September October November December";
    let ((year, month, day), hour) = (date(at / 86_400), at / 3_600 % 24);
    let name = MONTHS.split(' ').nth(month as usize - 1).unwrap();
    let rest = format!(":{:02}:{:02}.250", at / 60 % 60, at % 60);
    let parts = [
        ("%Y", year.to_string()),
        ("%m", format!("{month:02}")),
        ("%-m", month.to_string()),
        ("%d", format!("{day:02}")),
        ("%-d", day.to_string()),
        ("%b", name[..3].to_owned()),
        ("%B", name.to_owned()),
        ("%T", format!("{hour:02}{rest}")),
        ("%r", format!("{}{rest} {}", (hour + 11) % 12 + 1, if hour < 12 { "AM" } else { "PM" })),
        ("%s", format!("{at}.250")),
    ];
    parts.iter().fold(format.to_owned(), |text, (code, value)| text.replace(code, value))
}

fn table(heading: &str, separator: &str, format: &str, start: i64) -> Incident {
    let row = |(after, host, message): (i64, &str, &str)| {
        let time = written(format, start + after);
        format!("\"{time}\"{separator}{host}{separator}\"{}\"\n", message.replace('"', "\"\""))
    };
    let text = format!("{heading}\n{}", EVENTS.map(row).concat());
    read(&[("export.csv".to_owned(), text.clone())]).expect(&text)
}

fn midnight(month: i64, day: i64) -> i64 {
    days_since_epoch(2026, month, day) * 86_400
}

fn caveat(incident: &Incident) -> String {
    incident.insights[0].caveat().unwrap_or_default()
}

#[test]
fn every_format_of_a_date_gives_the_same_report_or_is_named_as_ambiguous() {
    let clear = [
        "%d.%m.%Y %T",
        "%-d.%-m.%Y, %T",
        "%Y/%-m/%-d %T",
        "%d %b %Y %T",
        "%-d %B %Y %T",
        "%d-%b-%Y %T",
        "%d/%b/%Y:%T",
        "%b %-d, %Y @ %T",
        "%B %-d, %Y, %r",
        "%b %d %Y %T",
        "%s",
    ];
    let numeric = ["%d/%m/%Y %T", "%m/%d/%Y %T", "%-m/%-d/%Y %r", "%d-%m-%Y %T"];
    for seed in 0..40 {
        let dice = &mut Dice::new(seed);
        let (month, day) = (1 + dice.below(12) as i64, 1 + dice.below(27) as i64);
        let start = midnight(month, day) + pick(dice, &[600, 29_400, 43_170, 80_000]);
        let expected = table("time,host,message", ",", ISO, start);
        assert_eq!(expected.headline(), HEADLINE);
        for format in clear.into_iter().chain(numeric) {
            let found = table("time,host,message", ",", format, start);
            let is_ambiguous = numeric.contains(&format) && day <= 12 && day != month;
            assert_eq!(found.headline(), HEADLINE, "{format} {start}");
            assert_eq!(caveat(&found).contains("day/month/year"), is_ambiguous, "{format} {start}");
            assert!(is_ambiguous || found.from == expected.from, "{format} {start}");
        }
    }
}

#[test]
fn midnight_between_two_ambiguous_dates_is_not_taken_for_a_month() {
    for format in ["%d/%m/%Y %T", "%m/%d/%Y %T"] {
        for day in [5, 13] {
            let start = midnight(3, day) - 65;
            let found = table("time,host,message", ",", format, start);
            assert_eq!((found.headline(), found.from), (HEADLINE, 1_000 * start + 250), "{format}");
        }
    }
}

#[test]
fn rows_above_the_heading_of_a_table_change_nothing() {
    let above = [
        "sep=,",
        "Log export,,",
        ",,",
        "",
        "\"Raft errors\",\"\",\"\"",
        "Exported 2026-02-18 09:00:00",
        "# by ops",
    ];
    let headings =
        ["timestamp,host,message", "Time (UTC), Host name, Message", "@timestamp,host.name,message"];
    let start = midnight(2, 17);
    let expected = table(headings[0], ",", ISO, start).markdown(0, None);
    for seed in 0..60 {
        let dice = &mut Dice::new(seed);
        let mut lines: Vec<&str> = (0..dice.below(5)).map(|_| pick(dice, &above)).collect();
        lines.push(pick(dice, &headings));
        let separator = pick(dice, &[",", ";", "\t", "|"]);
        let heading = lines.join("\n").replace(',', separator);
        assert_eq!(table(&heading, separator, ISO, start).markdown(0, None), expected, "{heading}");
    }
}

#[test]
fn the_date_and_the_time_may_have_a_column_each() {
    assert_eq!(table("Date,Time,Host,Message", ",", "%d.%m.%Y\",\"%T", midnight(2, 17)).headline(), HEADLINE);
}

#[test]
fn a_time_zone_in_some_lines_shifts_no_other_line() {
    for seed in 0..100 {
        let dice = &mut Dice::new(seed);
        let (zone, ahead) = pick(dice, &[("-0300", -10_800), ("+09:00", 32_400), ("+0530", 19_800)]);
        // The lines without a zone are in local time, or else in UTC.
        let others_ahead = pick(dice, &[ahead, ahead, 0]);
        let mut files: LogFiles = ["kiwi", "lime"].map(|host| (format!("{host}.log"), String::new())).into();
        let with_zone = 1 + dice.below(62);
        for (index, (after, host, message)) in EVENTS.into_iter().enumerate() {
            let at = midnight(6, 10) + 50_000 + after;
            let time = match with_zone >> index & 1 {
                1 => written("%Y-%m-%dT%T", at + ahead) + zone,
                _ => written(ISO, at + others_ahead),
            };
            files[usize::from(host == "lime")].1 += &format!("{time} {message}\n");
        }
        assert_eq!(read(&files).unwrap().headline(), HEADLINE, "{files:#?}");
    }
}

#[test]
fn a_leader_that_hands_over_in_the_second_in_which_it_follows_is_not_elected_again() {
    let hands_over = "[rqlited] 2025/06/10 14:20:30 stepping down as Leader before shutdown\n";
    let follows =
        "[raft] 2025/06/10 14:20:30 [INFO]  entering follower state: follower=\"Node at birch.test:4002\"\n";
    for end in [[hands_over, follows], [follows, hands_over]] {
        let log = format!(
            "[raft] 2025/06/10 14:20:00 [INFO]  election won: term=4 tally=2\n{}\
             [rqlited] 2025/06/10 14:20:30 rqlite server stopped\n",
            end.concat()
        );
        let incident = read(&[("birch.log".to_owned(), log)]).unwrap();
        assert_eq!(leaders(&incident), 1, "{}", incident.headline());
    }
}

fn leaders(incident: &Incident) -> usize {
    let leads = |kind| matches!(kind, EpisodeKind::Leads(_) | EpisodeKind::HadLed(_));
    incident.episodes.iter().filter(|episode| leads(episode.kind)).count()
}

#[test]
#[ignore = "slow"]
fn times_in_whole_seconds_add_no_leader_to_any_recording() {
    let in_seconds = |text: &str| -> String {
        let mut parts = text.split('.');
        let first = parts.next().unwrap().to_owned();
        parts.fold(first, |text, part| match text.as_bytes() {
            [.., b':', _, _, b':', _, _] => text + part.trim_start_matches(|c: char| c.is_ascii_digit()),
            _ => text + "." + part,
        })
    };
    for recording in all() {
        let coarse: LogFiles =
            recording.files.iter().map(|(name, text)| (name.clone(), in_seconds(text))).collect();
        let [exact, coarse] = [&recording.files, &coarse].map(|files| leaders(&read(files).unwrap()));
        assert!(coarse <= exact, "{}: {coarse} leaders instead of {exact}", recording.name);
    }
}

#[test]
fn a_follower_that_misses_a_leader_after_it_has_stepped_down_adds_no_election() {
    let timeout = "[WARN]  agent.server.raft: heartbeat timeout reached, starting election: last-leader-addr=192.0.2.1:8300";
    let events = [&EVENTS[..3], &[(69, "lime", timeout)], &EVENTS[3..]].concat();
    // Each bit says whether a line is there.
    for kept in 1..1 << events.len() {
        let mut files: LogFiles = ["kiwi", "lime"].map(|host| (format!("{host}.log"), String::new())).into();
        for (_, (after, host, message)) in
            events.iter().enumerate().filter(|(index, _)| kept >> index & 1 == 1)
        {
            let time = written(ISO, midnight(2, 17) + after);
            files[usize::from(*host == "lime")].1 += &format!("{time} {message}\n");
        }
        let incident = read(&files).unwrap();
        assert!(!says(&incident, "elected again"), "{}: {files:#?}", incident.headline());
    }
}
