//! Starts programs, also those that xtask has installed outside the user's PATH.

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
        Toolbox { path, variables: Vec::new() }
    }

    /// A copy of this toolbox that looks first in the installation at `root`.
    pub fn with(&self, root: &Path) -> Toolbox {
        let own = System::current().program_folders(root);
        let path =
            own.iter().chain(self.path.iter().filter(|folder| !own.contains(folder))).cloned().collect();
        Toolbox { path, variables: self.variables.clone() }
    }

    /// The file of a program.
    pub fn find(&self, program: &str) -> Option<PathBuf> {
        System::current().find(program, &self.path)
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

fn reports_version(output: &str, version: &str) -> bool {
    output.split_whitespace().take(3).any(|word| word.trim_start_matches('v') == version)
}

#[cfg(test)]
mod tests {
    use super::reports_version;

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
