//! The logs of real clusters in `logs/`, and what really happened to them.

use std::fs;
use std::path::Path;

use incident::{ClusterLogs, Incident, Millis, Naming};

/// Files, each with its name.
pub(crate) type LogFiles = Vec<(String, String)>;

/// A folder of `logs/`, with its part of `truth.txt`.
pub(crate) struct Recording {
    pub(crate) name: &'static str,
    pub(crate) headline: &'static str,
    pub(crate) files: LogFiles,
    /// The words of each line.
    pub(crate) truth: Vec<Vec<&'static str>>,
}

/// The files of a folder in `tests/`, without its README.
pub(crate) fn files_in(folder: &str) -> LogFiles {
    let entries =
        fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("tests").join(folder)).expect(folder);
    let file = |path: &Path| {
        (path.file_name().unwrap().to_string_lossy().into_owned(), fs::read_to_string(path).unwrap())
    };
    let mut files: LogFiles = entries.map(|entry| file(&entry.unwrap().path())).collect();
    files.retain(|(name, _)| name != "README.md");
    files.sort();
    files
}

/// What a visitor pastes.
pub(crate) fn pasted(text: &str) -> LogFiles {
    vec![("pasted text".to_owned(), text.to_owned())]
}

pub(crate) fn all() -> Vec<Recording> {
    let recording = |section: &'static str| {
        let (name, rest) = section.split_once("] ").expect("a folder");
        let mut lines = rest.lines();
        let headline = lines.next().expect("a headline");
        Recording {
            name,
            headline,
            files: files_in(&format!("logs/{name}")),
            truth: lines.filter(|line| !line.is_empty()).map(|line| line.split(' ').collect()).collect(),
        }
    };
    include_str!("logs/truth.txt").split("\n[").skip(1).map(recording).collect()
}

pub(crate) fn named(name: &str) -> Recording {
    all().into_iter().find(|recording| recording.name == name).expect(name)
}

pub(crate) fn logs(files: &[(String, String)]) -> ClusterLogs {
    let mut logs = ClusterLogs::default();
    files.iter().for_each(|(name, text)| logs.add(name, text.as_bytes()));
    logs
}

pub(crate) fn read(files: &[(String, String)]) -> Option<Incident> {
    let logs = logs(files);
    logs.groups().first().map(|group| logs.incident(*group, Naming::Own))
}

/// The milliseconds since midnight of `05:03:34.1`.
pub(crate) fn time_of_day(text: &str) -> Millis {
    let (seconds, tenths) = text.split_once('.').expect(text);
    let seconds = seconds.split(':').fold(0, |sum, part| 60 * sum + part.parse::<Millis>().expect(text));
    1000 * seconds + 100 * tenths.parse::<Millis>().expect(text)
}

#[test]
fn each_recording_has_its_headline() {
    for recording in all() {
        assert_eq!(
            read(&recording.files).expect(recording.name).headline(),
            recording.headline,
            "{}",
            recording.name
        );
    }
}

#[test]
#[ignore = "slow"]
fn everything_that_is_drawn_or_said_has_its_lines() {
    for recording in all() {
        let logs = logs(&recording.files);
        let incident = logs.incident(logs.groups()[0], Naming::Own);
        let drawn = incident.episodes.iter().map(|episode| (&episode.text, &episode.lines));
        for (text, lines) in
            drawn.chain(incident.insights.iter().map(|insight| (&insight.headline, &insight.lines)))
        {
            assert!(!lines.is_empty(), "{}: {text}", recording.name);
            for quote in lines.iter().map(|line| logs.quote(*line).unwrap()) {
                let (_, file) = recording.files.iter().find(|(name, _)| name == quote.file).unwrap();
                assert!(
                    file.lines().nth(quote.number as usize - 1).unwrap().contains(quote.text),
                    "{quote:?}"
                );
            }
        }
    }
}

#[test]
#[ignore = "slow"]
fn with_invented_names_the_picture_and_the_summary_have_no_name_id_or_address_of_the_logs() {
    for recording in all() {
        // Some are called like our invented ones.
        let hidden = |text: &String| text.replace("server-", "secret-");
        let logs = logs(
            &recording
                .files
                .iter()
                .map(|(name, text)| (hidden(name), hidden(text).replace("secret-id", "server-id")))
                .collect::<LogFiles>(),
        );
        let [own, invented] =
            [Naming::Own, Naming::Invented].map(|naming| logs.incident(logs.groups()[0], naming));
        let picture = invented.svg(invented.worst(), invented.window(None));
        let summary = invented.markdown(invented.worst(), None);
        let words = own
            .members
            .iter()
            .flat_map(|member| [Some(&member.name), member.id.as_ref().filter(|id| 4 < id.len())]);
        for word in words.flatten().map(String::as_str).chain(["127.0.0.1"]) {
            assert!(
                !picture.contains(word) && !summary.contains(word) && !format!("{invented:?}").contains(word),
                "{}: {word}",
                recording.name
            );
        }
        assert!(picture.contains("server-2"), "{}", recording.name);
    }
}
