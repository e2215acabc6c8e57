//! Starts programs, also those that xtask has installed outside the user's PATH.

use std::collections::BTreeSet;
use std::env;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::run;
use crate::system::{self, System};

/// The tools installed so far. Programs started through it find them on their PATH.
#[derive(Clone)]
pub struct Toolbox {
    path: Vec<PathBuf>,
    variables: Vec<(&'static str, String)>,
}

impl Toolbox {
    /// A toolbox with only the user's programs.
    pub fn new() -> Toolbox {
        let mut path: Vec<PathBuf> = env::split_paths(&env::var_os("PATH").unwrap_or_default()).collect();
        path.extend(System::current().usual_folders(system::folder_in));
        Toolbox { path, variables: past_the_proxy() }
    }

    /// A copy of this toolbox that looks first in the installation at `root`.
    pub fn with(&self, root: &Path) -> Toolbox {
        let own = System::current().program_folders(root);
        let path =
            own.iter().chain(self.path.iter().filter(|folder| !own.contains(folder))).cloned().collect();
        Toolbox { path, variables: self.variables.clone() }
    }

    /// The first file on PATH that is this program.
    pub fn find(&self, program: &str) -> Option<PathBuf> {
        System::current().files_of(program, &self.path).next()
    }

    /// Tries each file of a program, and returns the output of the first that succeeds. An earlier file may be an old version, or a
    /// stub such as the `python.exe` with which Windows opens its store.
    pub fn output_of_any(&self, program: &str, args: &[&str]) -> Option<String> {
        let files = System::current().files_of(program, &self.path);
        // A program can also be given by its path.
        let mut candidates =
            files.map(|file| file.to_string_lossy().into_owned()).chain([program.to_owned()]);
        candidates.find_map(|candidate| run::output_of(self.command(&candidate).args(args)))
    }

    /// A command, by the name or the absolute path of its program.
    pub fn command(&self, program: &str) -> Command {
        let mut command = Command::new(self.find(program).unwrap_or(program.into()));
        command.envs(env::join_paths(&self.path).ok().map(|path| ("PATH", path)));
        command.envs(self.variables.iter().cloned());
        command
    }

    /// The cargo that started this program.
    pub fn cargo(&self) -> Command {
        self.command(&env::var("CARGO").unwrap_or("cargo".to_owned()))
    }

    /// Whether a program runs and reports this version.
    pub fn has_version(&self, program: &str, version: &str) -> bool {
        run::output_of(self.command(program).arg("--version"))
            .is_some_and(|output| reports_version(&output, version))
    }

    /// Sets an environment variable for all programs that are started later.
    pub fn set(&mut self, variable: &'static str, value: String) {
        self.variables.push((variable, value));
    }
}

/// The variables with which programs reach this machine directly. The runner of `wasm-pack test` would ask a proxy even for our driver.
fn past_the_proxy() -> Vec<(&'static str, String)> {
    let has_proxy = env::vars_os().any(|(name, _)| name.to_string_lossy().to_lowercase().ends_with("_proxy"));
    if !has_proxy {
        // With any such variable, pip would ignore the proxy in the system's settings.
        return Vec::new();
    }
    let spellings = ["NO_PROXY", "no_proxy"];
    let hosts = with_own_machine(spellings.map(|name| env::var(name).unwrap_or_default()));
    spellings.map(|name| (name, hosts.clone())).into()
}

/// One list of the hosts that need no proxy: those in the user's lists, and this machine.
fn with_own_machine(lists: [String; 2]) -> String {
    let mut hosts = BTreeSet::from(["127.0.0.1", "localhost"]);
    hosts
        .extend(lists.iter().flat_map(|list| list.split(',')).map(str::trim).filter(|host| !host.is_empty()));
    // curl knows the star only if it stands alone.
    if hosts.contains("*") { "*".to_owned() } else { Vec::from_iter(hosts).join(",") }
}

fn reports_version(output: &str, version: &str) -> bool {
    output.split_whitespace().take(3).any(|word| word.trim_start_matches('v') == version)
}

#[cfg(test)]
mod tests {
    use std::{env, fs, process};

    use super::{Toolbox, reports_version, with_own_machine};

    #[test]
    fn a_program_is_found_behind_a_stub_of_the_same_name() {
        // This test program is the only one that exists on every system.
        let program = env::current_exe().unwrap();
        let name = program.file_stem().unwrap().to_str().unwrap();
        let stubs = env::temp_dir().join(format!("raft-playground-stubs-{}", process::id()));
        fs::create_dir_all(&stubs).unwrap();
        fs::write(stubs.join(program.file_name().unwrap()), "").unwrap();
        let list_tests = |path| Toolbox { path, variables: Vec::new() }.output_of_any(name, &["--list"]);

        assert_eq!(list_tests(vec![stubs.clone()]), None);
        let tests = list_tests(vec![stubs.clone(), program.parent().unwrap().to_owned()]);
        assert!(tests.is_some_and(|tests| tests.contains("behind_a_stub")));
        fs::remove_dir_all(stubs).unwrap();
    }

    #[test]
    fn this_machine_is_reached_without_a_proxy_and_so_are_the_hosts_that_the_user_has_listed() {
        let direct = |lists: [&str; 2]| with_own_machine(lists.map(String::from));
        assert_eq!(direct(["", ""]), "127.0.0.1,localhost");
        assert_eq!(direct(["a.example, localhost", "b.example"]), "127.0.0.1,a.example,b.example,localhost");
        assert_eq!(direct(["", "*"]), "*");
    }

    #[test]
    fn a_tool_must_have_exactly_the_required_version() {
        assert!(reports_version("v1.7.12\nbuilt with go", "1.7.12"));
        assert!(reports_version("mkdocs, version 1.6.1 from /lib", "1.6.1"));
        assert!(reports_version("mdbook v0.5.4", "0.5.4"));
        assert!(reports_version("wasm-bindgen 0.2.126 (abc)", "0.2.126"));
        assert!(!reports_version("wasm-bindgen 0.2.12", "0.2.126"));
        assert!(!reports_version("", "0.2.126"));
    }
}
