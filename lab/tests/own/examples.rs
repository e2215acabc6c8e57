//! The examples of `lab/examples`, and the mistakes and habits that change them.

use std::fs;
use std::path::PathBuf;
use std::process::Command;

use super::{File, folder, try_in, words};

/// A language with its example.
pub(crate) struct Language {
    pub(crate) example: File,
    adapter: File,
    mistakes: &'static str,
    habits: &'static str,
    compile: Option<&'static str>,
    pub(crate) run: &'static str,
}

pub(crate) const PYTHON: Language = Language {
    example: ("raft.py", include_str!("../../examples/raft.py")),
    adapter: ("raft_lab.py", include_str!("../../adapters/raft_lab.py")),
    mistakes: include_str!("python-mistakes.txt"),
    habits: include_str!("python-habits.txt"),
    compile: None,
    run: "PYTHON raft_lab.py raft.py",
};

pub(crate) const JAVA: Language = Language {
    example: ("Raft.java", include_str!("../../examples/Raft.java")),
    adapter: ("RaftLab.java", include_str!("../../adapters/RaftLab.java")),
    mistakes: include_str!("java-mistakes.txt"),
    habits: include_str!("java-habits.txt"),
    compile: Some("javac -J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC Raft.java"),
    run: "java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC --add-opens java.base/java.lang=ALL-UNNAMED -cp FOLDER Raft",
};

pub(crate) const JAVASCRIPT: Language = Language {
    example: ("raft.mjs", include_str!("../../examples/raft.mjs")),
    adapter: ("raft_lab.mjs", include_str!("../../adapters/raft_lab.mjs")),
    mistakes: include_str!("javascript-mistakes.txt"),
    habits: include_str!("javascript-habits.txt"),
    compile: None,
    run: "node raft_lab.mjs raft.mjs",
};

/// Its project is built by `rust.rs`.
pub(crate) const RUST: Language = Language {
    example: ("main.rs", include_str!("../../examples/raft.rs")),
    adapter: ("", ""),
    mistakes: include_str!("rust-mistakes.txt"),
    habits: include_str!("rust-habits.txt"),
    compile: None,
    run: "",
};

/// A patch for an example: a mistake, or a habit (a correct variation of the code).
pub(crate) struct Change {
    pub(crate) name: &'static str,
    /// The lines of the example, and those that replace them.
    texts: Vec<[Vec<&'static str>; 2]>,
    /// A part of the report of a mistake.
    pub(crate) expected_report: &'static str,
}

impl Language {
    pub(crate) fn mistakes(&self) -> Vec<Change> {
        changes(self.mistakes)
    }

    pub(crate) fn habits(&self) -> Vec<Change> {
        changes(self.habits)
    }

    pub(crate) fn mistake(&self, name: &str) -> Change {
        self.mistakes().into_iter().find(|change| change.name == name).expect("the file has this mistake")
    }

    pub(crate) fn habit(&self, name: &str) -> Change {
        self.habits().into_iter().find(|change| change.name == name).expect("the file has this habit")
    }

    /// The example with these changes.
    pub(crate) fn with(&self, changes: &[Change]) -> String {
        let mut text = self.example.1.to_owned();
        for Change { name, texts, .. } in changes {
            for [old, new] in texts {
                let old = old.join("\n");
                assert!(text.contains(&old), "{name}: {} doesn't have {old}", self.example.0);
                text = text.replace(&old, &new.join("\n"));
            }
        }
        text
    }

    /// A new folder in which this program is ready to run.
    pub(crate) fn build(&self, program: &str) -> PathBuf {
        let folder = folder(self.example.0);
        for (name, text) in [(self.example.0, program), self.adapter] {
            fs::write(folder.join(name), text).expect("there is room");
        }
        if let Some(command) = self.compile {
            let words = words(command, &folder);
            let compiled = Command::new(words[0]).args(&words[1..]).current_dir(&folder).status();
            assert!(
                compiled.unwrap_or_else(|why| panic!("this test needs {}: {why}", words[0])).success(),
                "{command}"
            );
        }
        folder
    }

    /// Runs the command on the changed example, and returns whether nothing went wrong, and its output.
    pub(crate) fn try_with(&self, changes: &[Change], options: &[&str]) -> (bool, String) {
        let folder = self.build(&self.with(changes));
        let output = try_in(&folder, options, &words(self.run, &folder));
        fs::remove_dir_all(&folder).expect("it was created");
        output
    }
}

fn changes(file: &'static str) -> Vec<Change> {
    let change = |block: &'static str| {
        let mut lines = block.lines();
        let mut change =
            Change { name: lines.next().unwrap_or_default(), texts: Vec::new(), expected_report: "" };
        for (prefix, text) in lines.filter_map(|line| line.split_at_checked(1)) {
            if prefix == "-" && change.texts.last().is_none_or(|[_, new]| !new.is_empty()) {
                change.texts.push(Default::default());
            }
            match (prefix, change.texts.last_mut()) {
                ("-", Some([old, _])) => old.push(text),
                ("+", Some([_, new])) => new.push(text),
                ("=", _) => change.expected_report = text,
                _ => panic!("{}: {prefix}{text} is no change", change.name),
            }
        }
        change
    };
    file.split("\n# ").skip(1).map(change).collect()
}
