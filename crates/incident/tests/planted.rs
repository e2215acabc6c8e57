//! With invented names, no word of the logs' free text gets out, wherever it stands.

use std::fs;
use std::path::Path;

use incident::Naming;

use crate::recordings::{LogFiles, files_in, logs};

const WORD: &str = "zorblat";

fn folders(kind: &str) -> Vec<String> {
    let entries = fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("tests").join(kind)).unwrap();
    let entries = entries.map(Result::unwrap).filter(|entry| entry.path().is_dir());
    let mut folders: Vec<String> =
        entries.map(|entry| format!("{kind}/{}", entry.file_name().display())).collect();
    folders.sort();
    folders
}

/// Plants the word at `position` of each line: as a word of its own, as the end of the word there, and in place of that word.
fn planted(files: &LogFiles, position: usize) -> [LogFiles; 3] {
    let in_line = |line: &str, how: usize| {
        let is_end_of_word = |(at, c): &(usize, char)| {
            c.is_alphanumeric() && !line[at + c.len_utf8()..].starts_with(char::is_alphanumeric)
        };
        let Some((at, last)) = line.char_indices().filter(is_end_of_word).nth(position) else {
            return line.to_owned();
        };
        let (before, after) = line.split_at(at + last.len_utf8());
        match how {
            0 => format!("{before} {WORD}{after}"),
            1 => format!("{before}-{WORD}{after}"),
            _ => format!("{}{WORD}{after}", before.trim_end_matches(char::is_alphanumeric)),
        }
    };
    [0, 1, 2].map(|how| {
        let file = |(name, text): &(String, String)| {
            (format!("{WORD}{name}"), text.lines().map(|line| in_line(line, how) + "\n").collect())
        };
        files.iter().map(file).collect()
    })
}

fn check(folders: impl Iterator<Item = String>) {
    for folder in folders {
        let files = files_in(&folder);
        let longest = files
            .iter()
            .flat_map(|(_, text)| text.lines())
            .map(|line| line.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty()).count());
        for position in 0..longest.max().unwrap_or(0) {
            for files in planted(&files, position) {
                let logs = logs(&files);
                let Some(group) = logs.group() else { continue };
                let incident = logs.incident(group, Naming::Invented);
                let worst = incident.worst();
                let shown = [
                    incident.markdown(worst, None),
                    incident.svg(worst, incident.window(None)),
                    format!("{incident:?}"),
                ];
                let leak = shown
                    .iter()
                    .flat_map(|text| text.split(['\n', '"']))
                    .find(|text| text.to_lowercase().contains(WORD));
                assert_eq!(leak, None, "{folder}, word {position}");
            }
        }
    }
}

#[test]
fn a_word_that_is_planted_anywhere_in_an_error_about_a_name_stays_hidden() {
    check(["excerpts/dns".to_owned()].into_iter());
}

#[test]
#[ignore = "slow"]
fn a_word_that_is_planted_anywhere_in_a_sample_of_the_excerpts_stays_hidden() {
    check(folders("excerpts").into_iter().step_by(4));
}

#[test]
#[ignore = "it reads each log hundreds of times"]
fn sweep_a_word_that_is_planted_anywhere_in_any_log_stays_hidden() {
    check(folders("excerpts").into_iter().chain(folders("logs")).chain(["other-systems".to_owned()]));
}
