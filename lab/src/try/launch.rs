//! Finds out how to start a program, so that runs don't share their files.

use super::Options;
use super::programs::{START_TIMEOUT, ServerProcesses};
use crate::platform::{Launch, Platform};

/// Java's options that say where its classes are.
const CLASS_PATH: [&str; 3] = ["-cp", "-classpath", "--class-path"];

const SHARED_FOLDER_WARNING: &str =
    "Your program starts only in the current folder, so all runs share the files that it writes there.";

/// Finds a way to start the program, and returns it with whether the program runs in simulated time.
///
/// # Errors
///
/// If the program doesn't start.
pub(super) fn find(options: &Options, platform: &dyn Platform) -> Result<(Launch, bool), String> {
    let setup = options.plan(options.from, true).setup;
    let start = |argv, use_temp_dir| {
        let launch = Launch { argv, fields: options.fields.clone(), use_temp_dir };
        let is_simulated = guests::start(&setup, &mut ServerProcesses::new(&launch, platform))?;
        Ok((launch, is_simulated))
    };
    let argv = with_absolute_paths(&options.program, &platform.current_dir(), |path| platform.is_file(path));
    // Commands such as `cargo run` look for their files in the current folder.
    let since = platform.now();
    start(argv, true).or_else(|problem: String| {
        if platform.is_interrupted() || since + START_TIMEOUT <= platform.now() {
            return Err(problem);
        }
        start(options.program.clone(), false).inspect(|_| platform.announce(SHARED_FOLDER_WARNING))
    })
}

/// Advice for a program that fails at once, if its command gives an interpreter only one file, and so no adapter.
pub(super) fn missing_adapter(program: &[String]) -> Option<String> {
    let is_source = |word: &&String| [".py", ".js", ".mjs", ".cjs"].iter().any(|end| word.ends_with(end));
    let [file] = program.iter().filter(is_source).collect::<Vec<_>>()[..] else { return None };
    let (adapter, other) = if file.ends_with(".py") {
        ("raft_lab.py", " For a file from Write Raft, the adapter is raft.py.")
    } else {
        ("raft_lab.mjs", "")
    };
    let is_adapter = ["raft_lab.py", "raft_lab.mjs"].iter().any(|name| file.ends_with(name));
    let position =
        program.iter().position(|word| word == file).filter(|position| 0 < *position && !is_adapter)?;
    let (interpreter, rest) = (program[..position].join(" "), program[position..].join(" "));
    Some(format!(
        "The command has no adapter. If your program uses one, run `raft-lab try -- {interpreter} {adapter} {rest}`.{other} \
         See docs/own-raft.md."
    ))
}

/// Makes the paths in a command absolute, so that it runs in any directory.
fn with_absolute_paths(program: &[String], folder: &str, is_file: impl Fn(&str) -> bool) -> Vec<String> {
    let is_windows = folder.contains('\\');
    let absolute = |path: &str| {
        let is_absolute = path.starts_with(['/', '\\']) || is_windows && path.contains(':');
        if is_absolute { path.to_owned() } else { format!("{folder}/{path}") }
    };
    let name = program[0].rsplit(['/', '\\']).next().unwrap_or_default();
    // A name without a folder is looked up in `PATH`.
    let mut argv = vec![if name == program[0] { name.to_owned() } else { absolute(&program[0]) }];
    let is_java = ["java", "java.exe"].contains(&name);
    if is_java && !program.iter().any(|arg| CLASS_PATH.contains(&&**arg)) {
        argv.extend(["-cp".to_owned(), folder.to_owned()]);
    }
    let separator = if is_windows { ";" } else { ":" };
    for (previous, arg) in program.iter().zip(&program[1..]) {
        argv.push(match arg {
            _ if is_java && CLASS_PATH.contains(&&**previous) => {
                arg.split(separator).map(absolute).collect::<Vec<_>>().join(separator)
            }
            _ if is_file(arg) => absolute(arg),
            _ => arg.clone(),
        });
    }
    argv
}

#[cfg(test)]
mod tests {
    #[track_caller]
    fn check(command: &str, expected: &str) {
        let argv: Vec<String> = command.split(' ').map(str::to_owned).collect();
        let found = super::with_absolute_paths(&argv, "/lab", |path| path.ends_with(".py"));
        assert_eq!(found.join(" "), expected);
    }

    #[test]
    fn only_a_command_without_an_adapter_is_told_to_add_one() {
        let advice = |command: &str| {
            super::missing_adapter(&command.split(' ').map(str::to_owned).collect::<Vec<_>>())
        };
        assert!(
            advice("python3 -u my.py 7").is_some_and(|text| text.contains("python3 -u raft_lab.py my.py 7`"))
        );
        assert!(advice("node my.mjs").is_some_and(|text| text.contains("node raft_lab.mjs my.mjs`")));
        for command in [
            "python3 raft_lab.py my.py",
            "python3 raft.py my.py",
            "python3 raft_lab.py",
            "./my.py",
            "./server",
        ] {
            assert_eq!(advice(command), None, "{command}");
        }
    }

    #[test]
    fn a_command_finds_its_files_from_any_folder() {
        check("python3 -u /a.py b.py --data state", "python3 -u /a.py /lab/b.py --data state");
        check("./raft-server", "/lab/./raft-server");
        check("java MyRaft", "java -cp /lab MyRaft");
        check("/bin/java -cp lib/*:/c MyRaft", "/bin/java -cp /lab/lib/*:/c MyRaft");
    }
}
