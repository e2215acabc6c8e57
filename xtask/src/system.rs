//! All that differs between operating systems. The system is an argument, so that any computer can test all of them.

use std::env;
use std::fs;
use std::io;
use std::path::{Path, PathBuf};
use std::process::{Command, ExitCode};
use std::sync::LazyLock;

/// An operating system. A distribution of Linux also stands for those that are derived from it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum System {
    Debian,
    Ubuntu,
    Fedora,
    Arch,
    MacOs,
    Windows,
    Other,
}

use System::{Arch, Debian, Fedora, MacOs, Other, Ubuntu, Windows};

/// What a system's package manager installs for us.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Package {
    Node,
    Python,
    Browser,
    ChromeDriver,
    ArialAndTimes,
    ChineseFont,
    Rsvg,
    Poppler,
    Java,
    Hugo,
    Firefox,
    WebKit,
    Orca,
    Wine,
}

impl Package {
    /// What it is, for a user who has to install it by hand.
    pub fn description(self) -> &'static str {
        match self {
            Package::Node => "Node.js with npm (https://nodejs.org)",
            Package::Python => "Python 3 with venv (https://python.org)",
            Package::Browser => "Chrome, Edge or Chromium (or its path in CHROMIUM)",
            Package::ChromeDriver => "chromedriver",
            Package::ArialAndTimes => "the Liberation fonts, which have the widths of Arial and Times",
            Package::ChineseFont => "a Chinese font",
            Package::Rsvg => "rsvg-convert",
            Package::Poppler => "Poppler's pdftotext",
            Package::Java => "Java's compiler",
            Package::Hugo => "Hugo",
            Package::Firefox => "Firefox",
            Package::WebKit => "WebKitGTK's driver with Xvfb",
            Package::Orca => "the screen reader Orca with Xvfb, Openbox and xdotool",
            Package::Wine => "Wine with MinGW's linker",
        }
    }

    /// Its names in the order of [`System`]. They are empty if a package manager doesn't have it.
    #[rustfmt::skip]
    fn names(self) -> [&'static str; 6] {
        const ORCA: &str = "orca at-spi2-core speech-dispatcher dbus-x11 xvfb openbox xdotool";
        match self {
            Package::Node => ["nodejs npm", "nodejs npm", "nodejs npm", "nodejs npm", "node", "OpenJS.NodeJS.LTS"],
            Package::Python => ["python3-venv", "python3-venv", "python3", "python", "python", "Python.Python.3.13"],
            Package::Browser => ["chromium chromium-driver", "chromium-browser", "chromium", "chromium", "google-chrome", "Google.Chrome"],
            Package::ChromeDriver => ["chromium-driver", "chromium-chromedriver", "chromedriver", "chromium", "", ""],
            Package::ArialAndTimes => ["fonts-liberation fontconfig", "fonts-liberation fontconfig", "liberation-sans-fonts liberation-serif-fonts fontconfig", "ttf-liberation fontconfig", "", ""],
            Package::ChineseFont => ["fonts-noto-cjk fontconfig", "fonts-noto-cjk fontconfig", "google-noto-sans-cjk-fonts", "noto-fonts-cjk", "", ""],
            Package::Rsvg => ["librsvg2-bin", "librsvg2-bin", "librsvg2-tools", "librsvg", "librsvg", ""],
            Package::Poppler => ["poppler-utils", "poppler-utils", "poppler-utils", "poppler", "poppler", ""],
            Package::Java => ["default-jdk-headless", "default-jdk-headless", "java-devel", "jdk-openjdk", "temurin", "Microsoft.OpenJDK.21"],
            Package::Hugo => ["hugo", "hugo", "hugo", "hugo", "hugo", "Hugo.Hugo"],
            Package::Firefox => ["firefox-esr", "firefox", "firefox", "firefox", "", ""],
            Package::WebKit => ["webkit2gtk-driver xvfb xauth", "webkit2gtk-driver xvfb xauth", "", "", "", ""],
            Package::Orca => [ORCA, ORCA, "", "", "", ""],
            Package::Wine => ["wine wine64 gcc-mingw-w64-x86-64-win32", "wine wine64 gcc-mingw-w64-x86-64-win32", "", "", "", ""],
        }
    }
}

/// Looks up an environment variable that names a folder.
pub type Folders = fn(&str) -> Option<PathBuf>;

/// The [`Folders`] of this computer.
pub fn folder_in(variable: &str) -> Option<PathBuf> {
    env::var_os(variable).map(PathBuf::from)
}

impl System {
    /// The system of this computer.
    pub fn current() -> System {
        static CURRENT: LazyLock<System> = LazyLock::new(|| {
            System::of(env::consts::OS, &fs::read_to_string("/etc/os-release").unwrap_or_default())
        });
        *CURRENT
    }

    fn of(os: &str, os_release: &str) -> System {
        let ids =
            os_release.lines().filter_map(|line| line.strip_prefix("ID=").or(line.strip_prefix("ID_LIKE=")));
        let names: Vec<&str> = ids.flat_map(|ids| ids.split([' ', '"', '\''])).chain([os]).collect();
        // Ubuntu is like Debian, so it comes first.
        let known = [
            ("windows", Windows),
            ("macos", MacOs),
            ("ubuntu", Ubuntu),
            ("debian", Debian),
            ("fedora", Fedora),
            ("arch", Arch),
        ];
        known.into_iter().find(|(name, _)| names.contains(name)).map_or(Other, |(_, system)| system)
    }

    /// Only there does a package manager need root, and can Arial or a font for Chinese be missing.
    pub fn is_linux(self) -> bool {
        !matches!(self, MacOs | Windows)
    }

    /// All files of a program, in the order of the folders.
    pub fn files_of(self, program: &str, folders: &[PathBuf]) -> impl Iterator<Item = PathBuf> {
        // On Windows, the file `npm` beside `npm.cmd` is for another shell. Of the endings in PATHEXT, Rust can start only these.
        let endings: &[&str] = if self == Windows { &[".exe", ".cmd", ".bat"] } else { &[""] };
        let files = folders.iter().flat_map(move |folder| {
            endings.iter().map(move |ending| folder.join(program.to_owned() + ending))
        });
        files.filter(|file| file.is_file())
    }

    /// The folders with programs in an installation by cargo, conda, venv or an archive.
    pub fn program_folders(self, root: &Path) -> Vec<PathBuf> {
        let folders: &[&str] =
            if self == Windows { &["bin", "Scripts", "Library/bin", ""] } else { &["bin"] };
        folders.iter().map(|folder| root.join(folder)).collect()
    }

    /// Where the package manager puts programs. They may be on PATH only in the next terminal.
    pub fn usual_folders(self, folder_in: Folders) -> Vec<PathBuf> {
        let below = |(variable, path)| Some(folder_in(variable)?.join(path));
        match self {
            Windows => [("ProgramFiles", "nodejs"), ("LOCALAPPDATA", "Programs/Python/Python313")]
                .into_iter()
                .filter_map(below)
                .collect(),
            MacOs => vec!["/opt/homebrew/bin".into(), "/usr/local/bin".into()],
            _ => Vec::new(),
        }
    }

    /// The browsers that can run the tests, the best first: absolute paths, or names on PATH.
    pub fn browsers(self, folder_in: Folders) -> Vec<PathBuf> {
        let (folders, files) = match self {
            Windows => (
                ["ProgramFiles", "ProgramFiles(x86)", "LOCALAPPDATA"].map(folder_in).to_vec(),
                [("Google/Chrome", "chrome"), ("Chromium", "chrome"), ("Microsoft/Edge", "msedge")]
                    .map(|(folder, name)| format!("{folder}/Application/{name}.exe")),
            ),
            MacOs => (
                vec![Some("/".into()), folder_in("HOME")],
                ["Google Chrome", "Chromium", "Microsoft Edge"]
                    .map(|name| format!("Applications/{name}.app/Contents/MacOS/{name}")),
            ),
            // Ubuntu's Chromium is a snap, which can't read the temporary files of some tests.
            _ => {
                let names = "chromium-headless-shell google-chrome google-chrome-stable microsoft-edge microsoft-edge-stable chromium chromium-browser";
                return names.split(' ').map(PathBuf::from).collect();
            }
        };
        files.iter().flat_map(|file| folders.iter().flatten().map(move |folder| folder.join(file))).collect()
    }

    /// The names of Python. On Windows, `python` may only open the store.
    pub fn pythons(self) -> &'static [&'static str] {
        if self == Windows { &["python", "py", "python3"] } else { &["python3", "python"] }
    }

    /// The commands that install these packages, without `sudo`. `None` if the package manager lacks one of them.
    pub fn install_commands(self, packages: &[Package]) -> Option<Vec<String>> {
        let names = packages
            .iter()
            .map(|package| package.names().get(self as usize).copied().filter(|names| !names.is_empty()));
        self.install_by_name(&names.collect::<Option<Vec<_>>>()?)
    }

    /// The commands that install the headless shell of exactly this version of Chromium, so that nothing is upgraded. Only Debian has it.
    pub fn shell_commands(self, version: &str) -> Option<Vec<String>> {
        (self == Debian).then(|| self.install_by_name(&[&format!("chromium-headless-shell={version}")]))?
    }

    fn install_by_name(self, names: &[&str]) -> Option<Vec<String>> {
        let all = names.join(" ");
        Some(match self {
            // On a new machine, another apt is often still running.
            Debian | Ubuntu => vec![
                "apt-get update".to_owned(),
                format!("apt-get install --yes --no-install-recommends -o DPkg::Lock::Timeout=180 {all}"),
            ],
            Fedora => vec![format!("dnf install --assumeyes {all}")],
            Arch => vec![format!("pacman --sync --needed --noconfirm {all}")],
            MacOs => vec![format!("brew install {all}")],
            Windows => {
                names.iter().map(|id| format!("winget install --source winget --exact --id {id}")).collect()
            }
            Other => return None,
        })
    }

    /// How the archives of Node.js and of Go for a processor end.
    pub fn archives(self, processor: &str) -> [String; 2] {
        let (node, go) = if processor == "aarch64" { ("arm64", "arm64") } else { ("x64", "amd64") };
        match self {
            Windows => [format!("win-{node}.zip"), format!("windows-{go}.zip")],
            MacOs => [node, go].map(|processor| format!("darwin-{processor}.tar.gz")),
            _ => [node, go].map(|processor| format!("linux-{processor}.tar.gz")),
        }
    }

    /// The command that prints the SHA-256 sum of a file.
    pub fn sha256_command(self, file: &str) -> Vec<&str> {
        match self {
            Windows => vec!["certutil", "-hashfile", file, "SHA256"],
            MacOs => vec!["shasum", "-a", "256", file],
            _ => vec!["sha256sum", file],
        }
    }

    /// The program that unpacks an archive. The `tar` of Git for Windows can't read a zip archive.
    pub fn tar(self, folder_in: Folders) -> PathBuf {
        match (self, folder_in("SystemRoot")) {
            (Windows, Some(root)) => root.join("System32/tar.exe"),
            _ => "tar".into(),
        }
    }

    /// The program that opens an address in the user's browser.
    pub fn opener(self) -> &'static str {
        match self {
            Windows => "explorer",
            MacOs => "open",
            _ => "xdg-open",
        }
    }

    /// The program that lowers the priority of another. That of Git for Windows would rewrite the paths in its arguments.
    pub fn nice(self) -> Option<&'static str> {
        (self != Windows).then_some("nice")
    }

    /// A relative path as Git and our lists write it.
    pub fn with_slashes(self, path: &Path) -> String {
        let path = path.to_string_lossy();
        if self == Windows { path.replace('\\', "/") } else { path.into_owned() }
    }
}

/// Replaces this process with `program`, so that the shell waits for what it prints after Ctrl-C.
#[cfg(unix)]
pub fn exec(program: &mut Command) -> io::Result<ExitCode> {
    Err(std::os::unix::process::CommandExt::exec(program))
}

/// Runs `program`, and returns its exit status.
#[cfg(not(unix))]
pub fn exec(program: &mut Command) -> io::Result<ExitCode> {
    let code = program.status()?.code().and_then(|code| u8::try_from(code).ok());
    Ok(code.map_or(ExitCode::FAILURE, ExitCode::from))
}

#[cfg(test)]
mod tests;
