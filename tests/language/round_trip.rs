//! Printing and parsing gives the same scenario.

use proptest::prelude::*;
use scenario::Scenario;

use super::values;

proptest! {
    #![proptest_config(ProptestConfig::with_cases(500))]

    #[test]
    #[ignore = "slow"]
    fn printing_and_parsing_gives_the_same_scenario(scenario in values::scenario()) {
        let text = scenario.to_string();
        prop_assert_eq!(Scenario::parse(&text), Ok(scenario), "{}", text);
    }
}

#[test]
fn server_options_print_after_cluster_options() {
    let text = "flaw S1 vote-twice\noption S2 no-op on\noption S2 no-op off\noption no-op on\noption S3 S4 no-op off\n";
    let expected = "\
option   no-op on
flaw     S1 vote-twice
option   S3 no-op off
option   S4 no-op off
";
    assert_eq!(Scenario::parse(text).expect("it is one").to_string(), expected);
    // The first instruction is not part of the setup.
    for text in
        ["start\noption   S1 no-op on\n", "option   all no-op on\n", "start\noption   none no-op on\n"]
    {
        assert_eq!(Scenario::parse(text).expect("it is one").to_string(), text);
    }
}

#[test]
fn a_scenario_prints_in_columns_without_default_settings() {
    let text = "\
# A comment
title  A vote
 servers 5
seed 8   # as usual? no: 1 is
option election-timeout 150ms..300ms
option pre-vote off
option max-in-flight 2
flaw vote-twice on

say  One # word
repeat 2
cut S2 S1->leader
  drop all S1->S3 AppendEntries
end
until S1 leads term 1 and all commit>=3
";
    let expected = "\
title    A vote
seed     8
option   max-in-flight 2
flaw     vote-twice
say      One # word
repeat   2
  cut      S1 S2 -> leader
  drop     all S1->S3 AppendEntries
end
until    S1 leads term 1 and all commit >= 3
";
    let scenario = Scenario::parse(text).expect("it is one");
    assert_eq!(scenario.to_string(), expected);
}

#[test]
fn option_complete_prints_as_one_line() {
    let text = "option   complete\noption   pre-vote off\n";
    assert_eq!(Scenario::parse(text).expect("it is one").to_string(), text);
}

#[test]
fn a_setting_as_the_first_statement_is_not_part_of_the_setup() {
    let text = "start\noption   pre-vote on\n";
    let scenario = Scenario::parse(text).expect("it is one");
    assert!(!scenario.setup.config.pre_vote);
    assert_eq!(scenario.to_string(), text);
}

#[test]
fn a_trace_prints_as_the_lines_of_its_log() {
    let text = "\
title    An election
servers  3
trace    {\"server\":\"a\",\"state\":\"candidate\",\"currentTerm\":1}
trace    {\"server\":\"b\",\"event\":\"RequestVote\",\"args\":{\"term\":1,\"candidateId\":\"a\"},\"reply\":{\"term\":1,\"voteGranted\":true}}
trace    17 {\"server\":\"a\",\"state\":\"leader\",\"currentTerm\":1}
trace    {\"server\":\"a\",\"state\":\"leader\",\"currentTerm\":1,\"log\":[1]}
until    S1 leads
";
    let scenario = Scenario::parse(text).expect("it is one");
    assert_eq!(scenario.to_string(), text);
    let trace = scenario.setup.trace.as_ref().expect("it has a trace");
    let mut lines: Vec<u32> = trace.reports().iter().map(|report| report.line).collect();
    lines.dedup();
    assert_eq!(lines, [1, 2, 17, 18], "the line numbers are those of the log");

    let without_size = Scenario::parse(&text.replace("servers  3\n", "")).expect("it is one");
    assert_eq!(without_size.setup.servers, 2, "the trace names the servers");
}
