//! File encodings and line ends.

use scenario::{Scenario, text_of};

const TEXT: &str = "title Ein Café\nservers 3\n\ncrash S1\n";

fn check(name: &str, bytes: &[u8]) {
    let text = text_of(bytes).expect(name);
    assert_eq!(text, TEXT, "{name}");
    assert_eq!(Scenario::parse(&text), Scenario::parse(TEXT), "{name}");
}

#[test]
fn files_can_be_utf_8_or_utf_16_with_or_without_a_byte_order_mark() {
    for (mark, text) in [("without", TEXT.to_owned()), ("with", format!("\u{feff}{TEXT}"))] {
        check(&format!("UTF-8 {mark} a mark"), text.as_bytes());
        let little: Vec<u8> = text.encode_utf16().flat_map(u16::to_le_bytes).collect();
        check(&format!("UTF-16LE {mark} a mark"), &little);
        let big: Vec<u8> = text.encode_utf16().flat_map(u16::to_be_bytes).collect();
        check(&format!("UTF-16BE {mark} a mark"), &big);
    }
}

#[test]
fn files_can_have_windows_unix_or_classic_mac_line_ends() {
    for end in ["\r\n", "\r"] {
        let text = TEXT.replace('\n', end);
        check(end.escape_debug().to_string().as_str(), text.as_bytes());
        assert_eq!(Scenario::parse(&text), Scenario::parse(TEXT), "a text that comes from elsewhere");
    }
}

#[test]
fn an_unknown_encoding_is_rejected_with_the_line_and_what_to_do() {
    let latin: Vec<u8> = TEXT.chars().map(|c| c as u8).collect();
    let problem = text_of(&[b"# In Latin-1\r", latin.as_slice()].concat()).expect_err("it is Latin-1");
    assert_eq!(problem, "line 2 is not valid UTF-8: save the file as UTF-8 in your editor");
}

#[test]
fn a_file_that_is_no_text_is_rejected_even_if_it_is_too_large_for_a_scenario() {
    let zeros = vec![0; 3 * Scenario::MAX_BYTES];
    for start in [&b"\x89PNG\r\n\x1a\n"[..], b"PK\x03\x04", b"%PDF-1.7\n"] {
        assert_eq!(text_of(&[start, &zeros].concat()), Err("it is not a text file".to_owned()));
    }
}

#[test]
fn a_scenario_with_errors_is_told_from_other_texts() {
    for text in ["serfers 3\nelect S1\n", "# Mine\n\ntitle Mine\nsay Hello\nwhat now\n", "crahs S1"] {
        assert!(Scenario::is_meant(text), "{text}");
    }
    for text in ["", "# nothing", "Dear all,\nthe cluster is down.\n", "time,leader,term\n1,S2,3\n", "a b c"]
    {
        assert!(!Scenario::is_meant(text), "{text}");
    }
    for line in ["server 1 votes for 2 in term 3\n", "TRACE n1 became leader\n", "start election, term=4\n"] {
        assert!(!Scenario::is_meant(&line.repeat(8)), "{line}");
    }
}
