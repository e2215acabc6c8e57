//! What people paste is read as they mean it, or refused. The report repeats it.

use planner::FormField::{self, Clients, Disk, DiskTail, Flags, Members, Ping};
use planner::{PlanForm, ReportTopic};

use crate::plans::{forecast, form};

const LINUX: &str = "PING db2 (10.0.0.2) 56(84) bytes of data.\n64 bytes from db2: icmp_seq=1 ttl=64 time=99 ms\n\n\
                     --- db2 ping statistics ---\n3 packets transmitted, 3 received, 0% packet loss, time 2003ms\n\
                     rtt min/avg/max/mdev = 19.1/20.5/22.0/0.4 ms\n";

fn timeouts(product: &str, flags: &str) -> (u64, u64, bool) {
    let plan = form(&[(FormField::Product, product), (Flags, flags)]).read();
    let timeouts = plan.unwrap_or_else(|(_, why)| panic!("{flags}: {why}")).timeouts;
    (timeouts.heartbeat, timeouts.election, timeouts.pre_vote)
}

/// The rows and the text of a section.
fn section(fields: &[(FormField, &str)], topic: ReportTopic) -> String {
    let form = form(fields);
    let report = forecast(&form, 1).report_of(&form).unwrap();
    let section = report.sections.iter().find(|section| section.topic == topic).unwrap();
    section.rows.iter().map(|row| row.join(": ") + "\n").collect::<String>() + &section.text
}

#[test]
#[ignore = "slow"]
fn settings_are_read_in_every_usual_form_and_no_comment_changes_them() {
    for flags in [
        "etcd --name a --heartbeat-interval 250 \\\n --election-timeout=2500",
        "heartbeat-interval: 250\nelection-timeout: '2500'",
        "ETCD_HEARTBEAT_INTERVAL=\"250\"\r\nETCD_ELECTION_TIMEOUT\t=\t2500",
        "- name: heartbeat-interval\n  value: \"250\"\n- name: election-timeout\n  value: \"2500\"",
        "- value: \"250\"\n  name: heartbeat-interval\n- value: \"2500\"\n  name: election-timeout",
        r#"[{"name":"ETCD_HEARTBEAT_INTERVAL","value":"250"},{"name":"ETCD_ELECTION_TIMEOUT","value":"2500"}]"#,
        r#"[{"value":"250","name":"ETCD_HEARTBEAT_INTERVAL"},{"value":"2500","name":"ETCD_ELECTION_TIMEOUT"}]"#,
        "heartbeatInterval: 250ms\nleaderElectionTimeout: 2.5 s",
        r#"{"etcd-version":"3.5.9","heartbeat-interval":"250ms","election-timeout":"2.5s","initial-election-tick-advance":true}"#,
        r#""variable-name":"ETCD_HEARTBEAT_INTERVAL","variable-value":"250" "args":["etcd","--election-timeout=2500"]"#,
        "I | etcdserver: heartbeat = 250ms\nI | etcdserver: election = 2500ms",
        "--election-timeout=1000 --peer-urls=http://etcd:2380 --heartbeat-interval=250 --election-timeout=2500",
    ] {
        for comment in [
            "",
            "#ETCD_ELECTION_TIMEOUT=900",
            "x # --pre-vote=false",
            "// pre-vote: no",
            ";pre-vote=0",
            "/* a\npre-vote=0 */",
        ] {
            for text in [format!("{comment}\n{flags}"), format!("{flags}\n{comment}")] {
                assert_eq!(timeouts("etcd", &text), (250, 2_500, true), "{text}");
            }
        }
    }
}

#[test]
fn a_multiplier_is_any_that_the_product_allows() {
    assert_eq!(timeouts("consul", "performance {\n  # raft_multiplier = 1\n}").1, 5_000);
    assert_eq!(timeouts("nomad", "raft_multiplier\t= 3").1, 3_000);
    assert_eq!(timeouts("nomad", r#"{"server":{"raft_multiplier":0}}"#).1, 1_000);
    let outage = |flags| {
        forecast(&form(&[(FormField::Product, "vault"), (Flags, flags)]), 4).report().unwrap().headline
    };
    let headline = outage("performance_multiplier = 200");
    let seconds: u64 = headline.split([' ', '.']).find_map(|word| word.parse().ok()).unwrap();
    assert!((360..440).contains(&seconds), "{headline}");
    assert!(outage("performance_multiplier = 1000000000").starts_with("After a crash"));
    let wrong = form(&[(FormField::Product, "consul"), (Flags, "raft_multiplier = 11")]).read().unwrap_err();
    assert!(wrong.1.ends_with("from 1 to 10"), "{wrong:?}");
}

#[test]
fn pre_vote_is_off_by_a_flag_or_in_an_old_version_and_a_link_keeps_that() {
    for (product, flags, is_on) in [
        ("etcd", "--pre-vote=0", false),
        ("etcd", "- name: ETCD_PRE_VOTE\n  value: \"false\"", false),
        ("etcd", "image: registry.k8s.io/etcd:3.4.13-0", false),
        ("etcd", "etcd Version: 3.4.16\n--pre-vote --name a", true),
        ("etcd", "etcd=10.1.2.3 --election-timeout=900", true),
        ("k3s", "--etcd-arg=pre-vote=False", false),
        ("consul", "Consul v1.7.3", false),
        ("consul", "raft_prevote_disabled = true", false),
        ("etcd", "kubernetesVersion: v1.31.2\netcd:\n  local:\n    imageTag: 3.4.13-0", false),
        ("etcd", "dns:\n  imageTag: v1.8.6\n--election-timeout=900", true),
        ("consul", "1.9.5\nraft_multiplier 5", false),
        ("nomad", "Nomad 1.8", false),
        ("nomad", "Nomad v1.11.3", true),
        ("vault", "image: hashicorp/vault:1.17.2", false),
    ] {
        assert_eq!(timeouts(product, flags).2, is_on, "{flags}");
        let form = form(&[(FormField::Product, product), (Flags, flags)]);
        assert_eq!(PlanForm::from_line(&form.line()).unwrap().read(), form.read(), "{flags}");
    }
}

#[test]
fn what_would_be_read_as_something_else_is_refused() {
    for (product, flags, why) in [
        ("etcd", "--heartbeat-interval=200 --election-timout=5000", "Did you mean election-timeout?"),
        (
            "etcd",
            "ETCD_HEARTBEAT_INTERVALL=200 ETCD_ELECTION_TIMEOUT=5000",
            "Did you mean heartbeat-interval?",
        ),
        ("etcd", "--election-timeout=5000 --heartbeat=500", "Did you mean heartbeat-interval?"),
        ("etcd", "ETCD_HEARTBEAT_TIMEOUT=500", "Did you mean heartbeat-interval?"),
        ("consul", "raft_multipler = 2", "Did you mean raft_multiplier?"),
        ("etcd", "etcdClusters:\n- heartbeatInterval: 50ms\n- heartbeatInterval: 100ms", "several clusters"),
        ("vault", "storage \"consul\" { address = \"127.0.0.1:8500\" }", "choose Consul"),
    ] {
        let (_, error) = form(&[(FormField::Product, product), (Flags, flags)]).read().unwrap_err();
        assert!(error.contains(why), "{flags}: {error}");
    }
    assert!(form(&[(DiskTail, "1,200 ms")]).read().unwrap_err().1.contains("1200 ms or 1.200 ms"));
    assert_eq!(
        timeouts("consul", "heartbeat_timeout = 1s heartbeat_grace = 1s raft_multiplier = 2").1,
        2_000
    );
}

#[test]
fn the_report_names_what_it_has_not_taken() {
    let lossy = LINUX.replace(" 0%", " 60%");
    for (fields, words) in [
        (&[(Ping, &*lossy)][..], "lost packets: up to 60 %"),
        (&[(Flags, "replicaCount: 5\nelectionTimeout: 900")], "replicaCount: 5 is ignored"),
        (&[(Flags, "kubernetesVersion: v1.20.4")], "v1.20.4 is ignored"),
        (&[(Disk, "16 ms")], "16 ms, because it can't be faster than the usual write"),
    ] {
        let text = section(fields, ReportTopic::Assumptions);
        assert!(text.contains(words), "{text}");
    }
    assert!(!section(&[(Ping, LINUX)], ReportTopic::Assumptions).contains("lost packets"));
}

#[test]
fn ping_is_read_by_its_numbers_in_any_language() {
    for (second, micros) in [
        ("round-trip min/avg/max/stddev = 29.1/30.5/32.0/0.4 ms", 30_500),
        ("rtt мин/ср/макс/mdev = 29,1/30,5/32,0/0,4 мс", 30_500),
        ("db3 : xmt/rcv/%loss = 3/3/0%, min/avg/max = 0.1/0.2/0.3", 200),
        (
            "Antwort von ::1: Zeit<1ms\r\n (0% Verlust),\r\n Minimum = 230ms, Maximum = 250ms, Mittelwert = 240ms",
            240_000,
        ),
        (
            "Пакетов: отправлено = 4, получено = 4, потеряно = 0\nМинимальное = 23мсек, Максимальное = 25 мсек, Среднее = 24 мсек",
            24_000,
        ),
        ("最短 = 23ms，最长 = 25ms，平均 = 24ms", 24_000),
        ("# 99\n0,4 ms # to db3", 400),
    ] {
        let plan = form(&[(Ping, &format!("{LINUX}{second}"))]).read();
        assert_eq!(plan.map(|plan| plan.round_trips[0][1..].to_vec()), Ok(vec![20_500, micros]), "{second}");
    }
    for text in ["120,150,200", "120, 150, 200", "120ms;150ms;0.2s", "120.0,150\n200"] {
        let table = form(&[(Ping, text)]).read().unwrap().round_trips;
        assert_eq!([table[0][1], table[0][2], table[1][2]], [120_000, 150_000, 200_000], "{text}");
    }
}

#[test]
fn a_ping_that_failed_or_is_not_understood_is_named_before_and_after_a_good_one() {
    for (bad, why) in [
        ("3 packets transmitted, 0 received, 100% packet loss, time 2003ms", "a ping failed in line"),
        ("3 packets transmitted, 0 packets received, 100.0% packet loss", "a ping failed in line"),
        ("ping: db3: Name or service not known", "db3: Name or service"),
        ("Ping request could not find host db3. Please check the name and try again.", "a ping failed"),
        ("Reply from 10.0.0.1: Destination host unreachable.\nLost = 0 (0% loss),", "has no summary"),
        ("64 bytes from db3: icmp_seq=1 ttl=64 time=240 ms", "has no summary"),
        ("London: 240 ms", "(“London: 240 ms”) is not understood"),
        ("40,80", "one round trip or two? Write 40.80, or 40 80"),
    ] {
        for text in [bad.to_owned(), format!("{LINUX}{bad}"), format!("{bad}\n{LINUX}")] {
            let read = form(&[(Ping, &text)]).read();
            assert!(
                read.as_ref().is_err_and(|(field, said)| *field == Ping && said.contains(why)),
                "{text}: {read:?}"
            );
        }
    }
}

#[test]
fn a_disks_time_without_a_unit_is_in_seconds_if_it_looks_like_the_metric() {
    for (usual, worst, micros) in [
        ("0.016", "0.512", (16_000, 512_000)),
        ("1.6e-02", "0.3", (16_000, 300_000)),
        ("", "0.3", (2_000, 300_000)),
        ("0.128", "1.024", (128_000, 1_024_000)),
        ("0.9", "5.5", (900, 5_500)),
        ("0.016 ms", "1", (16, 1_000)),
        ("2", "8", (2_000, 8_000)),
        ("1", "4", (1_000, 4_000)),
        ("0.004", "30", (4_000, 30_000)),
    ] {
        let plan = form(&[(Disk, usual), (DiskTail, worst)]).read().unwrap();
        assert_eq!((plan.disk, plan.disk_tail), micros, "{usual}, {worst}");
    }
}

#[test]
fn a_number_of_members_is_that_many() {
    for ping in ["", "40", "40 80 75"] {
        assert_eq!(form(&[(Members, "5"), (Ping, ping)]).read().unwrap().members.len(), 5);
    }
    assert!(["0", "10"].iter().all(|count| form(&[(Members, count)]).read().is_err()));
}

#[test]
fn members_that_are_near_or_named_alike_fail_together() {
    for (members, ping, site) in [
        ("", "1 100", "site 1"),
        ("eastus,eastus,westus", "70", "East US"),
        ("nyc,nyc,london", "5 70 70", "nyc"),
        ("", "rtt min/avg/max/mdev = 0.2/0.3/0.4/0.1 ms", "site 1"),
    ] {
        let text = section(&[(Members, members), (Ping, ping)], ReportTopic::Failures);
        assert!(text.contains(&format!("without {site}, there is no majority")), "{text}");
        assert_eq!(text.contains("within 2 ms"), members.is_empty());
    }
    assert!(section(&[(Ping, "2.1 100")], ReportTopic::Failures).contains("so may any one site"));
    assert!(
        section(&[(Members, "us-east-1a,us-east-1b,eu-west-2")], ReportTopic::Failures)
            .contains("without us-east-1,")
    );
}

#[test]
fn a_region_of_another_cloud_is_its_nearest_or_asks_for_a_ping() {
    for (members, sites) in [
        ("us-east-1,us-west-2,eu-central-1", ["East US", "West US 2", "Germany West Central"]),
        ("us-central1,us-east1-b,europe-west1", ["Central US", "East US 2", "West Europe"]),
    ] {
        let round_trips = |members| form(&[(Members, members)]).read().unwrap().round_trips;
        assert_eq!(round_trips(members), round_trips(&sites.join(",")));
    }
    for members in ["us-east-1,me-south-1", "eu-central-1,eu-central-2"] {
        let (_, why) = form(&[(Members, members)]).read().unwrap_err();
        assert!(why.contains("our table") && why.contains("Paste the output of ping"), "{why}");
        assert!(form(&[(Members, members), (Ping, "7")]).read().is_ok_and(|plan| plan.sites.len() == 2));
    }
}

#[test]
fn the_report_repeats_each_value_and_says_what_it_assumes() {
    let fields =
        [(Flags, "heartbeatInterval: 0.25s\nelection-timeout: 1250"), (Ping, "0.4 240"), (Disk, "0.016")];
    let text = section(&fields, ReportTopic::Assumptions);
    for words in [
        "heartbeat-interval: 250 ms",
        "election-timeout: 1250 ms",
        "members 1 and 2: 0.4 ms",
        "members 1 and 3: 240 ms",
        "16 ms, because 0.016 looks like seconds",
        "Pre-Vote is on, which has been the default since etcd 3.5",
        "etcd 3.4.16",
    ] {
        assert!(text.contains(words), "{words}: {text}");
    }
    let text = section(&[(FormField::Product, "vault"), (Clients, "eu-west-1")], ReportTopic::Assumptions);
    assert!(
        text.contains("eu-west-1: North Europe, the nearest") && text.contains("Not measured: Vault"),
        "{text}"
    );
}

#[test]
fn a_city_is_its_nearest_region_in_any_spelling() {
    for (names, region) in [
        (
            "Frankfurt|frankfurt am main|FRA1|EU (Frankfurt)|eu-frankfurt-1|AWS eu_central_1|eucentral1a|Zürich|nbg1-dc3",
            "Germany West Central",
        ),
        ("London|uk-london-1|lon1|London UK|ukwest|eu-west-2 (primary)|azure uksouth", "UK South"),
        ("US East (N. Virginia)|New York|nyc3|Washington D.C.|us-east4-b", "East US"),
        ("US East (Ohio)|East US 2|us-east-2", "East US 2"),
        ("São Paulo|South America (Sao Paulo)", "Brazil South"),
        ("fr-par-2|Paris", "France Central"),
    ] {
        for name in names.split('|') {
            assert_eq!(form(&[(Members, name)]).list(Members), [region], "{name}");
        }
    }
    for name in [
        "South Central US",
        "westus3",
        "europe-west11",
        "Paris Texas",
        "2x Paris",
        "Paris (2)",
        "London Ontario",
        "north",
        "dc1",
        "a",
    ] {
        assert!(form(&[(Members, name)]).read().is_err(), "{name}");
    }
    assert_eq!(form(&[(Members, "Frankfurt,fra1,eu-central-1")]).read().unwrap().sites.len(), 1);
    let text = section(&[(Members, "Frankfurt,London,Paris")], ReportTopic::Assumptions);
    assert!(text.contains("Paris: France Central, the nearest"), "{text}");
}

#[test]
fn each_name_of_a_place_leads_to_the_region_of_its_line() {
    for (region, places) in
        include_str!("../neighbours.txt").lines().skip(2).filter_map(|line| line.split_once(": "))
    {
        for name in places.split([',', '/']) {
            assert_eq!(form(&[(Members, name)]).list(Members), [region], "{name}");
        }
    }
}

#[test]
fn a_loose_time_is_read_and_the_report_says_how() {
    for (texts, micros) in [
        ("~12ms|~ 12|about 12 ms|Approx. 12 msec|≈12ms|12ms or so|12 ± 3 ms|12 milliseconds", 12_000),
        ("<1ms|< 1 ms|<=1ms|under 1ms|less than 1 ms|sub-1ms|0,5-1ms", 1_000),
        ("10-15ms|10 – 15 ms|10ms to 15ms|between 10 and 15 ms|~10-15|10~15ms", 15_000),
        (">200ms|200ms+|0.1-0.2 s", 200_000),
    ] {
        for text in texts.split('|') {
            let plan = form(&[(Ping, text), (Disk, text)]).read();
            assert_eq!(plan.map(|plan| (plan.round_trips[0][1], plan.disk)), Ok((micros, micros)), "{text}");
        }
    }
    for text in ["15-10ms", "~", "~40,80", "about twelve", "10-", "-5"] {
        assert!(form(&[(Ping, text)]).read().is_err(), "{text}");
    }
    let text = section(&[(Ping, "~18ms, < 5ms 10-15ms"), (Disk, "<1ms")], ReportTopic::Assumptions);
    for words in
        ["~18ms: 18 ms, as if", "< 5ms: 5 ms, its upper limit", "10-15ms: 15 ms, the upper end", "<1ms: 1 ms"]
    {
        assert!(text.contains(words), "{words}: {text}");
    }
}

#[test]
fn sites_without_a_round_trip_are_told_which_of_them_a_majority_needs() {
    for (members, headline) in [
        ("north,North,south,south", "Without north or without south, there is no majority."),
        ("dc1,dc1,dc2", "Without dc1, there is no majority."),
        ("a,a,b,b,c", "Any one site may fail."),
        ("fsn1,Falkenstein,nbg1", "Without Falkenstein, there is no majority."),
    ] {
        let form = form(&[(Members, members), (Flags, "--election-timeout=2000")]);
        let report = form.majority_report().unwrap();
        assert!(report.headline.starts_with(headline), "{}", report.headline);
        assert!(form.line().contains("=2000") && report.svg().contains("What may fail"));
    }
    for other in [
        (Ping, "12"),
        (Disk, "slow"),
        (Members, "three"),
        (Members, "2 in Paris, 1 in London"),
        (Members, "Paris x2, London"),
    ] {
        assert_eq!(form(&[(Members, "a,a,b"), other]).majority_report(), None);
    }
}

#[test]
fn a_number_of_members_is_in_one_site() {
    for (members, clients, site) in
        [("3", "", "site 1"), ("5 nodes", "", "site 1"), ("3", "London,Paris", "London")]
    {
        let form = form(&[(Members, members), (Clients, clients)]);
        let plan = form.read().unwrap();
        assert!(plan.members.iter().all(|member| plan.sites[*member] == site), "{plan:?}");
        assert!(form.what_ifs().iter().all(|(_, other)| other.read().is_ok()));
    }
    assert!(section(&[(Members, "3")], ReportTopic::Assumptions).contains("3, all in site 1, 1 ms apart"));
}

#[test]
fn members_with_different_timeouts_are_refused() {
    for (product, flags) in [
        ("etcd", "--election-timeout=A\n--election-timeout=B"),
        ("etcd", "node1: --election-timeout=A node2: --election-timeout=B"),
        ("etcd", "--name a --election-timeout A --name b --election-timeout B"),
        ("etcd", "etcd --election-timeout=A; etcd --election-timeout=B"),
        ("etcd", "etcd --name a \\\n --election-timeout=B\netcd --name b --election-timeout=A"),
        ("etcd", "ETCD_ELECTION_TIMEOUT=A ETCD_ELECTION_TIMEOUT=B"),
        ("etcd", "a:\n  election-timeout: A\nb:\n  electionTimeout: Bms"),
        ("etcd", "etcdserver: election = Ams\netcdserver: election = Bms"),
        ("etcd", "--election-timeout=A,A,B"),
        ("etcd", "heartbeatInterval 100 and electionTimeout A on all, but B for c"),
        ("etcd", "election-timeout: A (node1), B (node2)"),
        ("etcd", "election-timeout A ms on node1, B ms on node2"),
        ("k3s", "--etcd-arg=election-timeout=A, --etcd-arg=election-timeout=B"),
        ("vault", "performance_multiplier = A\nperformance_multiplier = B"),
        ("vault", "performance_multiplier = A on two servers and B on the third"),
        ("etcd", "election-timeout: A (node 3: B)"),
    ] {
        let read = |second| {
            let flags = flags.replace("=A", "=3000").replace(" A", " 3000").replace(",A", ",3000");
            form(&[(FormField::Product, product), (Flags, &flags.replace('B', second))]).read()
        };
        assert!(read("3000").is_ok(), "{flags}");
        assert!(read("5000").is_err_and(|(_, why)| why.contains("is both")), "{flags}");
    }
    assert!(form(&[(Flags, "etcd --name a --election-timeout=5000\netcd --name b")]).read().is_err());
    let text =
        section(&[(Flags, "--election-timeout=900 --election-timeout=2000")], ReportTopic::Assumptions);
    assert!(text.contains("it overrides 900 on the same command line"), "{text}");
}
