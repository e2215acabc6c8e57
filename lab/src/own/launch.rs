//! Finds out how to start a program, so that runs don't share their files.

use super::Options;
use super::programs::ServerProcesses;
use crate::machine::{Launch, Machine};

/// Java's options that say where its classes are.
const CLASS_PATH: [&str; 3] = ["-cp", "-classpath", "--class-path"];

const SHARED: &str =
    "Your program starts only in the current folder, so all runs share the files that it writes there.";

/// How the program starts, and whether it knows simulated time.
///
/// # Errors
///
/// Why it doesn't start.
pub(super) fn find(options: &Options, machine: &dyn Machine) -> Result<(Launch, bool), String> {
    let setup = options.plan(options.from, true).setup;
    let start = |words, has_own_folder| {
        let launch = Launch { words, fields: options.fields.clone(), has_own_folder };
        let is_simulated = guests::start(&setup, &mut ServerProcesses::new(&launch, machine))?;
        Ok((launch, is_simulated))
    };
    let words = from_anywhere(&options.program, &machine.folder(), |path| machine.is_file(path));
    // Commands such as `cargo run` look for their files in the current folder.
    start(words, true)
        .or_else(|_: String| start(options.program.clone(), false).inspect(|_| machine.announce(SHARED)))
}

/// The same command, with full paths for the files that it names.
fn from_anywhere(program: &[String], folder: &str, is_file: impl Fn(&str) -> bool) -> Vec<String> {
    let is_windows = folder.contains('\\');
    let full = |path: &str| {
        let is_full = path.starts_with(['/', '\\']) || is_windows && path.contains(':');
        if is_full { path.to_owned() } else { format!("{folder}/{path}") }
    };
    let name = program[0].rsplit(['/', '\\']).next().unwrap_or_default();
    // A name without a folder is looked up in `PATH`.
    let mut words = vec![if name == program[0] { name.to_owned() } else { full(&program[0]) }];
    let is_java = ["java", "java.exe"].contains(&name);
    if is_java && !program.iter().any(|word| CLASS_PATH.contains(&&**word)) {
        words.extend(["-cp".to_owned(), folder.to_owned()]);
    }
    let between = if is_windows { ";" } else { ":" };
    for (before, word) in program.iter().zip(&program[1..]) {
        words.push(match word {
            _ if is_java && CLASS_PATH.contains(&&**before) => {
                word.split(between).map(full).collect::<Vec<_>>().join(between)
            }
            _ if is_file(word) => full(word),
            _ => word.clone(),
        });
    }
    words
}

#[cfg(test)]
mod tests {
    #[track_caller]
    fn check(command: &str, expected: &str) {
        let words: Vec<String> = command.split(' ').map(str::to_owned).collect();
        let found = super::from_anywhere(&words, "/lab", |path| path.ends_with(".py"));
        assert_eq!(found.join(" "), expected);
    }

    #[test]
    fn a_command_finds_its_files_from_any_folder() {
        check("python3 -u /a.py b.py --data state", "python3 -u /a.py /lab/b.py --data state");
        check("./raft-server", "/lab/./raft-server");
        check("java MyRaft", "java -cp /lab MyRaft");
        check("/bin/java -cp lib/*:/c MyRaft", "/bin/java -cp /lab/lib/*:/c MyRaft");
    }
}
