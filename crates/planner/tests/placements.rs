//! Names decide where the members are, and round trips only how far apart.

use planner::FormField::{Clients, Members, Ping};
use planner::{PlanForm, PlanReport, ReportTopic};
use raft::Dice;

use crate::plans::{forecast, form};

fn answer(form: &PlanForm) -> PlanReport {
    form.majority_report().unwrap_or_else(|| forecast(form, 1).report_of(form).unwrap())
}

fn what_may_fail(members: &str, ping: &str) -> String {
    let sections = answer(&form(&[(Members, members), (Ping, ping)])).sections;
    sections.into_iter().find(|section| section.topic == ReportTopic::Failures).unwrap().text
}

/// The round trips of members 1–2, 1–3 and 2–3, in ms.
fn round_trips(form: &PlanForm) -> [u64; 3] {
    let plan = form.read().unwrap_or_else(|(_, why)| panic!("{form:?}: {why}"));
    [(0, 1), (0, 2), (1, 2)].map(|(one, two)| plan.round_trips[plan.members[one]][plan.members[two]] / 1_000)
}

#[test]
#[ignore = "slow"]
fn pings_that_do_not_fit_the_names_leave_what_may_fail_and_a_form_that_is_read() {
    for members in ["west,west,east,east,east", "west,east,east"] {
        for ping in ["0.3 60", "1 2 3 4 5", "west-esat 60"] {
            let report = form(&[(Members, members), (Ping, ping)]).majority_report().expect(ping);
            assert!(
                report.headline.starts_with("Without east, there is no majority."),
                "{}",
                report.headline
            );
            let (_, examples) = report.sections[1].text.split_once("such as").unwrap();
            let lines: Vec<&str> = examples.split(['“', '”']).skip(1).step_by(2).collect();
            assert_eq!(round_trips(&form(&[(Members, members), (Ping, &lines.join("\n"))]))[1], 40);
        }
    }
}

#[test]
fn the_answer_says_which_zone_may_fail() {
    let uneven = what_may_fail("us-east-1a,us-east-1a,us-east-1b", "");
    assert!(uneven.ends_with("without us-east-1, there is no majority. The zone us-east-1a must not fail. The zone us-east-1b may fail."), "{uneven}");
    assert!(what_may_fail("us-east-1a,us-east-1b,us-east-1c", "").ends_with("Any one zone may fail."));
    assert!(
        !what_may_fail("us-east-1a,us-east-1b,us-east-1", "").contains("zone"),
        "the third may be in either zone"
    );
}

#[test]
#[ignore = "slow"]
fn the_zones_of_each_region_of_azure_fail_together() {
    for region in planner::regions() {
        let id = region.to_lowercase().replace(' ', "");
        for ping in ["", "1.5", "3 3 3"] {
            let text = what_may_fail(&format!("{id}-1,{id}-2,{id}-3"), ping);
            assert!(
                text.ends_with(&format!("without {id}, there is no majority. Any one zone may fail.")),
                "{text}"
            );
        }
    }
    let members = form(&[(Members, "eastus-2,eastus2,east-us-2,eastus2-1")]);
    assert_eq!(members.list(Members), ["East US", "East US 2", "East US 2", "East US 2"]);
}

#[test]
#[ignore = "slow"]
fn any_one_region_may_fail_only_if_the_region_of_each_member_is_known() {
    let known = ["eastus", "westeurope-1", "ap-northeast-1a", "Sydney", "europe-west2-b"];
    let unknown =
        ["use1-az#", "rack#", "West Europe #0", "polandcentral-#", "eu-jeddah-1-ad-#", "db#.example"];
    for seed in 0..30 {
        let mut dice = Dice::new(seed);
        let strangers = dice.below(4) as usize;
        let pattern = unknown[dice.below(unknown.len() as u64) as usize];
        let start = dice.below(3) as usize;
        let mut members: Vec<String> = known[start..start + 3].iter().map(|name| name.to_string()).collect();
        for (number, member) in (1..).zip(&mut members[..strangers]) {
            *member = pattern.replace('#', &format!("{number}"));
        }
        for ping in ["", "5"] {
            let text = what_may_fail(&members.join(","), ping);
            assert_eq!(text.contains("region"), strangers == 0, "{members:?}: {text}");
        }
    }
}

#[test]
fn a_ping_keeps_the_names_of_the_sites_and_of_the_clients() {
    let with = |clients, ping| {
        answer(&form(&[(Members, "north,north,south,south,third"), (Clients, clients), (Ping, ping)]))
    };
    let report = with("North", "1.5 12 14");
    assert_eq!(report.sections[0].rows[0], ["leader in", "from north"]);
    assert!(report.sections[2].text.contains("and so may any one site"));
    assert!(with("home", "12").svg().contains("clients in home"), "it says what it hasn't taken");
    let matrix = ",north,south,third\nsouth,2\nthird,12,14\nhome,50,60,70";
    assert_eq!(with("home", matrix).sections[0].rows[0], ["leader in", "from home"]);
}

#[test]
#[ignore = "slow"]
fn round_trips_are_read_as_named_pairs_as_csv_and_as_a_matrix_and_a_link_keeps_them() {
    for names in [
        ["oslo", "rome", "bern"],
        ["us-east-1a", "us-east-1b", "eu-west-2"],
        ["dc1", "dc2", "dc3"],
        ["北京", "上海", "广州"],
    ] {
        for text in [
            "40 30 20",
            "B-C 20 ms\nA-B 40 ms\nC-A 30 ms",
            "# measured\r\nB -> C: ~20ms\r\nA to B = 35-40 ms\r\n- A ↔ C 0.03 s",
            "B C 20\nA B 38\nB A 42\nA C 30",
            "B/C 20, A/B 40; A/C 30",
            "B-C: min/avg/max = 19/20/22 ms\nA-B: min/avg/max = 19/40/42 ms\nA-C: min/avg/max = 19/30/42 ms",
            "from,to,ms\nB,C,20\nA,B,40\nA,C,30\nA,elsewhere,99",
            "from to ms\nB C 20\nA B 40\nA C 30",
            "\"B\";\"C\";20,25\n\"A\";\"B\";40\n\"A\";\"C\";30",
            "B, C, 20\nA, B, 40\nA, C, 30",
            "src\tdst\tmin_us\tavg_us\nB\tC\t1\t20000\nA\tB\t1\t40000\nA\tC\t1\t30000",
            ",C,B,A\nC,0,20,30\nB,20,0,40\nA,30,40,0",
            "\tA\tB\tC\nA\t\t40\t30\nB\t\t\t20\nC\t\t\t",
            "   A  B  C\nA  -  40 ms 30 ms\nB  40 -  20\nC  30 20 -",
            "| rtt | A | B | C |\n|---|---|---|---|\n| A | – | 40 | 30 |\n| B | | – | 20 |",
            "0 40 30\n40 0 20\n30 20 0",
        ] {
            let text = text.replace('A', names[0]).replace('B', names[1]).replace('C', names[2]);
            // Zones that are further apart than their regions don't fit plain numbers.
            let members = if text.starts_with(['4', '0']) { "a,b,c".to_owned() } else { names.join(",") };
            let form = form(&[(Members, &members), (Ping, &text)]);
            assert_eq!(round_trips(&form), [40, 30, 20], "{text}");
            assert_eq!(PlanForm::from_line(&form.line()).unwrap().read(), form.read(), "{text}");
        }
    }
}

#[test]
fn named_pairs_alone_have_one_member_in_each_place_and_guess_no_others() {
    let ping = (Ping, "New York - Rome: 40\nNew York - Bern: 30\nRome - Bern: 20");
    assert_eq!(form(&[ping]).read().unwrap().sites, ["New York", "Rome", "Bern"]);
    for members in ["5", "2 in Rome, 1 in Bern"] {
        assert_eq!(form(&[ping, (Members, members)]).read().unwrap_err().0, Members);
    }
    assert!(form(&[(Ping, "a-b 40\na-c slow")]).read().unwrap_err().1.starts_with("line 2"));
}

#[test]
fn more_members_keep_the_round_trips_of_their_sites() {
    let (_, more) = form(&[(Members, "west,west,east"), (Ping, "2 60")]).what_ifs().remove(0);
    assert_eq!((more.read().unwrap().members.len(), round_trips(&more)), (5, [2, 60, 60]));
}

#[test]
fn any_name_can_be_simulated() {
    let names: Vec<String> = (1..=9).map(|number| format!("a{number} #{{\"\n{}", "远".repeat(300))).collect();
    assert!(answer(&form(&[(Members, &names.join(",")), (Ping, "5")])).headline.starts_with("After a crash"));
}

/// Each site with its zones.
const SITES: [(&str, &[&str]); 6] = [
    ("us-east-1", &["a", "b", "c"]),
    ("europe-west1", &["-b", "-c"]),
    ("Tokyo", &[""]),
    ("north", &[""]),
    ("dc1", &[""]),
    ("dc2", &[""]),
];

/// Whether a text names just those places as needed, without which no majority is left.
fn agrees_with_counting(text: &str, members: &[String]) -> bool {
    let is_needed =
        |place: &str| 2 * members.iter().filter(|member| !member.starts_with(place)).count() <= members.len();
    let says = |words: &str, place: &str| {
        text.split('.').any(|sentence| sentence.contains(words) && sentence.contains(place))
    };
    let is_said = |place: &str| says("no majority", place) || says("must not fail", place);
    let mut places = SITES.iter().map(|(site, _)| *site).chain(members.iter().map(String::as_str));
    text.starts_with(&format!("Any {} of the {}", (members.len() - 1) / 2, members.len()))
        && places.all(|place| is_needed(place) == is_said(place))
}

fn check_placements(seeds: u64) {
    for seed in 0..seeds {
        let mut dice = Dice::new(seed);
        let mut below = |count: usize| dice.below(count as u64) as usize;
        let sites: Vec<_> = (0..=below(4)).map(|_| SITES[below(SITES.len())]).collect();
        let mut members = Vec::new();
        for _ in 0..3 + below(5) {
            let (site, zones) = sites[below(sites.len())];
            members.push([site, zones[below(zones.len())]].concat());
        }
        let text = what_may_fail(&members.join(","), "");
        assert!(agrees_with_counting(&text, &members), "{members:?}: {text}");

        let times = ["0.3", "1.5", "12", "60"];
        let plain: Vec<&str> = (0..=below(6)).map(|_| times[below(4)]).collect();
        let pairs = members.iter().flat_map(|one| members.iter().map(move |two| format!("{one}-{two}")));
        let named: Vec<String> = pairs.map(|pair| format!("{pair} {}", times[below(4)])).collect();
        for ping in [plain.join(" "), named.join("\n")] {
            (1..members.len()).for_each(|member| members.swap(member, below(member + 1)));
            assert_eq!(what_may_fail(&members.join(","), &ping), text, "{members:?}, {ping}");
        }
    }
}

#[test]
fn what_may_fail_agrees_with_counting_for_a_few_plans() {
    check_placements(2);
}

#[test]
#[ignore = "slow"]
fn what_may_fail_agrees_with_counting_whatever_the_pings_and_the_order() {
    check_placements(20);
}

#[test]
#[ignore = "slow"]
fn sweep_what_may_fail_agrees_with_counting_for_a_hundred_placements() {
    check_placements(100);
}

#[test]
fn the_oracle_notices_the_answer_for_another_placement() {
    for (meant, taken) in [
        ("dc1,dc1,dc2,dc2,dc2", "dc1,dc1,dc1,dc1,dc2"),
        ("us-east-1a,us-east-1a,us-east-1b", "us-east-1,us-east-1,us-east-1"),
        ("dc1,dc2,north", "dc1,dc1,north"),
    ] {
        assert!(!agrees_with_counting(
            &what_may_fail(taken, ""),
            &meant.split(',').map(str::to_owned).collect::<Vec<_>>()
        ));
    }
}
