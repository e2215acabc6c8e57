//! Pasted logs are read as their writer meant them, or refused with the line and the cause.

use exam::{Logs, NamedLogs};
use raft::Dice;

fn read(text: &str) -> String {
    text.parse::<Logs>().map_or_else(|error| error.to_string(), |logs| logs.to_string())
}

/// Each text with what is expected of it.
fn samples() -> impl Iterator<Item = (&'static str, &'static str)> {
    let all = include_str!("pasted.txt").split("\n==> ").skip(1);
    all.filter_map(|sample| sample.split_once('\n')).map(|(expected, text)| (text, expected.trim()))
}

fn assert_none(wrong: &[String]) {
    assert!(wrong.is_empty(), "{} texts:\n{}", wrong.len(), wrong[..wrong.len().min(22)].join("\n"));
}

#[test]
fn texts_from_slides_spreadsheets_chats_and_code_are_read_or_refused() {
    let is_right = |text, expected: &str| {
        if expected.contains(' ') { read(text).contains(expected) } else { read(text) == expected }
    };
    let wrong = samples().filter(|(text, expected)| !is_right(*text, expected));
    assert_none(&wrong.map(|(text, _)| format!("{text:?}: {}", read(text))).collect::<Vec<_>>());
}

fn remarks_on(text: &str) -> Vec<String> {
    text.parse::<exam::NamedLogs>().expect(text).remarks
}

#[test]
fn a_word_with_one_number_becomes_a_server_only_with_a_remark() {
    let remarks = remarks_on("Alice: 1 1\nBob: 1 2\nScore: 3");
    assert_eq!(remarks, ["“Score: 3” is read as a server with one entry. If it isn't a server, delete it."]);
}

#[test]
fn a_first_row_that_counts_gets_a_remark_unless_it_is_named_like_the_others() {
    assert!(remarks_on("k 1 2 3\nA 1 1 2\nB 1 1\nC 1 1 3")[0].contains("If it lists the indexes"));
    assert!(remarks_on("A 1 2 3\nB 1 1\nC 1 1 3").is_empty());
}

fn pick<T: Copy>(dice: &mut Dice, all: &[T]) -> T {
    all[dice.below(all.len() as u64) as usize]
}

/// A server's name and its cells, of which 0 is a hole.
type Server = (String, Vec<u64>);

/// The first log has three entries or more, which shows how all are written.
fn servers(dice: &mut Dice) -> Vec<Server> {
    let style = dice.below(16) as usize;
    let server = |place: usize| {
        let (number, letter, mut term) = (place + 1, &"abcdefg"[place..=place], 1);
        let names = [
            format!("S{number}"),
            format!("S{place}"),
            format!("({letter})"),
            letter.to_uppercase(),
            format!("Server {number}"),
            format!("node-{place}"),
            format!("Peer {}", letter.to_uppercase()),
            format!("节点{number}"),
            format!("n{number}"),
            if place == 0 { "L1".to_owned() } else { format!("F{place}") },
            if place == 0 { "leader_log".to_owned() } else { format!("follower_{place}_log") },
            format!("{}{}", ["east", "west"][place % 2], place / 2 + 1),
            format!("log_{letter}"),
            format!("s{number}_log"),
            format!("raft_node_{number}"),
            format!("us_{}_{}", ["east", "west"][place % 2], place / 2 + 1),
        ];
        let log = (0..dice.below(6) + if place == 0 { 3 } else { 0 }).map(|_| {
            term += dice.below(2);
            term
        });
        (names[style].clone(), log.collect())
    };
    let mut all: Vec<Server> = (0..7).map(server).collect();
    all.truncate(3 + dice.below(5) as usize);
    all
}

fn as_lines(servers: &[Server], dice: &mut Dice) -> Vec<String> {
    let entry = pick(
        dice,
        &[
            "#",
            "#",
            "#",
            "t#",
            "[#]",
            "term #",
            "任期#",
            "@:#",
            "#/@",
            "(@,#)",
            "(#, @)",
            "{index: @, term: #}",
        ],
    );
    let line = |(name, log): &Server| {
        let cell = |(index, term): (u64, &u64)| match term {
            0 => "_".to_owned(),
            _ => entry.replace('#', &term.to_string()).replace('@', &index.to_string()),
        };
        let between = pick(
            dice,
            &[
                " ",
                ",",
                ", ",
                "，",
                "、",
                " | ",
                "\u{a0}",
                if entry.ends_with([']', ')']) { "" } else { "\t" },
            ],
        );
        let log = match (1..).zip(log).map(cell).collect::<Vec<_>>().join(between) {
            log if log.is_empty() => pick(dice, &["-", "[]", "(empty)", "空", "∅"]).to_owned(),
            log => pick(dice, &["#", "#", "[#]", "【#】", "`#`", "#。", "#;"]).replace('#', &log),
        };
        let name = pick(dice, &["#", "#", "- #", "* **#**", "• #", "> #", "  #"]).replace('#', name);
        [&*name, pick(dice, &[": ", "：", " = ", ":\t", ":\n", " (follower): "]), &log].concat()
    };
    servers.iter().map(line).collect()
}

fn as_table(servers: &[Server], dice: &mut Dice) -> Vec<String> {
    let (width, blank) = (servers.iter().map(|(_, log)| log.len()).max().unwrap(), pick(dice, &["", "-"]));
    let corner = pick(dice, &["", "index", "Server", "索引", "Log index"]).to_owned();
    let row = |(name, log): &Server| {
        let cells = (0..width)
            .map(|place| log.get(place).filter(|term| **term != 0).map_or(blank.to_owned(), u64::to_string));
        [name.clone()].into_iter().chain(cells).collect()
    };
    let mut rows: Vec<Vec<String>> =
        [(corner, (1..=width as u64).collect())].iter().chain(servers).map(row).collect();
    match dice.below(3) {
        0 => rows = (0..=width).map(|column| rows.iter().map(|row| row[column].clone()).collect()).collect(),
        1 => drop(rows.remove(0)),
        _ => {}
    }
    let (start, between, end) = pick(
        dice,
        &[
            ("| ", " | ", " |"),
            ("", ",", ""),
            ("", ";", ""),
            ("", "\t", ""),
            ("\"", "\",\"", "\""),
            ("", " & ", " \\\\"),
        ],
    );
    let mut lines: Vec<String> = rows.iter().map(|row| [start, &row.join(between), end].concat()).collect();
    if start == "| " {
        lines.insert(1, pick(dice, &["|---", "|:-:", "| :-- "]).repeat(rows[0].len()) + "|");
    }
    lines
}

fn written(servers: &[Server], dice: &mut Dice) -> String {
    let lines = if dice.below(2) == 0 { as_lines(servers, dice) } else { as_table(servers, dice) };
    let title = pick(
        dice,
        &[
            "",
            "",
            "Logs:\n",
            "Question 3\n",
            "## Raft\n",
            "Figure 7: After the crash\n",
            "日志如下：\n",
            "\u{feff}",
        ],
    );
    let (open, close) =
        pick(dice, &[("", ""), ("```\n", "\n```"), ("```text\n", "\n```\n"), ("", "\nWho can win?")]);
    [title, open, &lines.join(pick(dice, &["\n", "\r\n", "\n\n"])), close].concat()
}

#[test]
#[ignore = "slow"]
fn random_logs_in_random_mixes_of_forms_are_read_back_with_their_names() {
    let wrong = (0..1_500).filter_map(|seed| {
        let dice = &mut Dice::new(seed);
        let servers = servers(dice);
        let text = written(&servers, dice);
        let found = text.parse().map(|named: NamedLogs| {
            assert_eq!(
                named.lines().parse().map(|again: NamedLogs| (again.logs, again.names)),
                Ok((named.logs.clone(), named.names.clone())),
                "{text:?}"
            );
            named.names.into_iter().zip(named.logs.known().map(|(_, log)| log.to_vec())).collect()
        });
        (found != Ok(servers)).then(|| format!("{text:?}: {}", read(&text)))
    });
    assert_none(&wrong.collect::<Vec<_>>());
}

#[test]
fn a_hole_in_any_form_gets_the_answer_that_a_log_has_none() {
    let wrong = (0..500).filter_map(|seed| {
        let dice = &mut Dice::new(seed);
        let mut servers = servers(dice);
        let place = dice.below(servers[0].1.len() as u64 - 1) as usize;
        servers[0].1[place] = 0;
        let text = written(&servers, dice);
        (!read(&text).contains("a log has no holes")).then(|| format!("{text:?}: {}", read(&text)))
    });
    assert_none(&wrong.collect::<Vec<_>>());
}

#[test]
fn an_empty_cell_at_the_start_of_each_log_gets_the_advice_to_leave_out_a_placeholder() {
    let drawn = "Leader:   [_][T1][T1][T2]\n           0   1   2   3\nFollower: [_][T1][T1]";
    let generated = (0..500).map(|seed| {
        let dice = &mut Dice::new(seed);
        let mut servers = servers(dice);
        servers.iter_mut().for_each(|(_, log)| log.insert(0, 0));
        written(&servers, dice)
    });
    let wrong = generated.chain([drawn.to_owned()]).filter(|text| !read(text).contains("placeholder"));
    assert_none(&wrong.map(|text| format!("{text:?}: {}", read(&text))).collect::<Vec<_>>());
}

#[test]
fn numbers_before_commands_get_a_remark_exactly_if_they_count_in_every_log() {
    let mut counting = 0;
    for seed in 0..300 {
        let dice = &mut Dice::new(seed);
        let mut servers = servers(dice);
        if dice.below(2) == 0 {
            let first = pick(dice, &[1, 1, 2]);
            servers.iter_mut().for_each(|(_, log)| *log = (first..).take(log.len()).collect());
        }
        let entry = pick(dice, &["[#:x=3]", "(#, set y)", "{#: add z}", "[#, x←7]"]);
        let line = |(name, log): &Server| {
            let entries: Vec<_> = log.iter().map(|number| entry.replace('#', &number.to_string())).collect();
            format!("{name}: {}", if log.is_empty() { "-".to_owned() } else { entries.join(" ") })
        };
        let text = servers.iter().map(line).collect::<Vec<_>>().join("\n");
        let counts = servers.iter().all(|(_, log)| log.windows(2).all(|pair| pair[0] + 1 == pair[1]));
        let named: NamedLogs = text.parse().unwrap_or_else(|error| panic!("{text}: {error}"));
        assert_eq!(named.remarks.iter().any(|remark| remark.contains("may be indexes")), counts, "{text}");
        counting += usize::from(counts);
    }
    assert!((100..200).contains(&counting));
}

const PROSE: [&str; 21] = [
    "S1 led term 2 and stopped",
    "S2 is behind",
    "S3 crashed",
    "S1 is the leader",
    "S2 is in term 3",
    "S1 has 2 entries",
    "Server 2 missed entry 3",
    "(old leader)",
    "(3 entries)",
    "voted for S1",
    "same as S1",
    "won with S2, S3",
    "stale",
    "committed up to 2",
    "Term 2 began after a crash",
    "2 entries were lost",
    "-- not yet replicated",
    "-> wins the election",
    "The leader, S1, then crashes.",
    "After S2 restarts, the logs are:",
    "已经崩溃",
];

#[test]
#[ignore = "slow"]
fn prose_beside_or_between_logs_changes_no_log_or_gets_advice_that_works() {
    let wrong = (0..1_500).filter_map(|seed| {
        let dice = &mut Dice::new(seed);
        let entry = pick(dice, &["# ", "[#]", "t# ", "#  "]);
        let line = |(number, (_, log)): (u8, &Server)| {
            let entries: String = log.iter().map(|term| entry.replace('#', &term.to_string())).collect();
            format!("S{number}: {}", if log.is_empty() { "-" } else { &entries })
        };
        let lines: Vec<String> = (1..).zip(&servers(dice)).map(line).collect();
        let place = dice.below(lines.len() as u64) as usize;
        let prose = pick(dice, &PROSE);
        let layout = pick(dice, &["{log}     {prose}", "{log}\t{prose}", "{prose}\n{log}"]);
        let with = |prose: &str| {
            let mut lines = lines.clone();
            lines[place] = layout.replace("{log}", &lines[place]).replace("{prose}", prose);
            lines.join("\n")
        };
        let meant = lines.join("\n").parse::<Logs>();
        let is_right = match with(prose).parse::<Logs>() {
            Ok(logs) => Ok(logs) == meant,
            Err(error) => {
                let is_advised = error.line == Some(place + 1) && error.message.contains("put # before");
                is_advised && with(&format!("# {prose}")).parse() == meant
            }
        };
        (!is_right).then(|| format!("{:?}: {}", with(prose), read(&with(prose))))
    });
    assert_none(&wrong.collect::<Vec<_>>());
}

#[test]
#[ignore = "slow"]
fn a_stray_word_or_number_never_goes_unnoticed() {
    let wrong = (0..1_500).filter_map(|seed| {
        let dice = &mut Dice::new(seed);
        let text = as_lines(&servers(dice), dice).join("\n");
        let places: Vec<usize> = text.match_indices([' ', '\n']).map(|(at, _)| at).collect();
        let (before, after) = text.split_at(pick(dice, &places));
        let changed = [before, pick(dice, &[" maybe", " 9", "\nmaybe 9\n"]), after].concat();
        (changed.parse::<NamedLogs>() == text.parse()).then(|| format!("{changed:?}"))
    });
    assert_none(&wrong.collect::<Vec<_>>());
}

#[test]
#[ignore = "slow"]
fn a_damaged_text_is_refused_with_its_line_or_has_logs_that_a_link_keeps() {
    let (dice, all) = (&mut Dice::new(1), include_str!("pasted.txt").chars().collect::<Vec<_>>());
    for (text, _) in samples().flat_map(|sample| [sample; 30]) {
        let mut letters: Vec<char> = text.chars().collect();
        for _ in 0..=dice.below(3) {
            let at = dice.below(letters.len() as u64 + 1) as usize;
            let end = letters.len().min(at + dice.below(4) as usize);
            letters.splice(at..end, (0..dice.below(3)).map(|_| pick(dice, &all)));
        }
        let text = String::from_iter(letters);
        match text.parse::<Logs>() {
            Ok(logs) => assert_eq!(
                [read(&logs.to_string()), read(&logs.lines())],
                [logs.to_string(), logs.to_string()]
            ),
            Err(error) => {
                assert!(error.line.is_some() || error.message.starts_with("Write one log"), "{text}")
            }
        }
    }
}

#[test]
fn every_link_is_read_as_it_was_written() {
    let servers = ["-", "x", "1", "12", "1,2", "1,2,3", "-_0", "x_4", "1_2", "11_12", "1,2_3"];
    let links = servers
        .iter()
        .flat_map(|a| servers.iter().flat_map(move |b| servers.map(|c| format!("{a}/{b}/{c}"))));
    assert_none(&links.filter(|link| read(link) != *link).collect::<Vec<_>>());
}

#[test]
fn the_answer_has_the_names_of_the_writer() {
    let named: NamedLogs = "S0: 1 1 2\nS1: 1\nS2: 1 1".parse().unwrap();
    let said: Vec<_> =
        named.logs.candidacies().iter().map(|one| named.rename(&one.sentence(&named.logs))).collect();
    assert_eq!(
        said[1..],
        [
            "S1 can't win: 2 of the 3 servers would refuse to vote for it.",
            "S2 can win: S1 and S2 would vote for it."
        ]
    );
    for (text, names) in [
        ("S0: 1\nS2: 1\n4 servers", "S0,S2,S1,S3"),
        ("n3: 1", "n1,n2,n3"),
        ("a) 1\nb) 1", "(a),(b),S3,S4,S5"),
    ] {
        assert_eq!(text.parse::<NamedLogs>().unwrap().names.join(","), names);
    }
}
