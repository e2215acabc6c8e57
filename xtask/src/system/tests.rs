use super::*;

const FOLDERS: Folders = |variable| Some(variable.into());

#[test]
fn a_distribution_counts_as_the_one_that_it_is_derived_from() {
    for (os, release, system) in [
        ("linux", "NAME=\"Debian GNU/Linux\"\nID=debian\n", Debian),
        ("linux", "ID=ubuntu\nID_LIKE=debian\n", Ubuntu),
        ("linux", "ID=linuxmint\nID_LIKE=\"ubuntu debian\"\n", Ubuntu),
        ("linux", "ID=\"rocky\"\nID_LIKE=\"rhel centos fedora\"\n", Fedora),
        ("linux", "ID=manjaro\nID_LIKE=arch\n", Arch),
        ("linux", "ID=nixos\nVARIANT_ID=debian\n", Other),
        ("macos", "", MacOs),
        ("windows", "", Windows),
    ] {
        assert_eq!(System::of(os, release), system, "{release}");
    }
}

#[test]
fn programs_are_found_as_each_system_names_and_installs_them() {
    let root = env::temp_dir().join(format!("raft café {}", std::process::id()));
    let programs = [
        (Windows, "node", "node.exe"),
        (Windows, "npm", "npm.cmd"),
        (Windows, "ruff", "Scripts/ruff.exe"),
        (Windows, "conda", "Library/bin/conda.bat"),
        (Windows, "wasm-pack", "bin/wasm-pack.exe"),
        (MacOs, "npm", "bin/npm"),
        (Fedora, "node", "bin/node"),
    ];
    for (.., file) in programs {
        fs::create_dir_all(root.join(file).parent().unwrap()).unwrap();
        fs::write(root.join(file), "").unwrap();
    }
    for (system, program, file) in programs {
        assert_eq!(system.files_of(program, &system.program_folders(&root)).next(), Some(root.join(file)));
    }
    assert_eq!(Ubuntu.files_of("wasm-pack", &Ubuntu.program_folders(&root)).next(), None);
    fs::remove_dir_all(root).unwrap();
}

#[test]
fn chrome_and_edge_are_found_where_their_installers_put_them() {
    for (system, path) in [
        (Windows, "ProgramFiles/Google/Chrome/Application/chrome.exe"),
        (Windows, "LOCALAPPDATA/Google/Chrome/Application/chrome.exe"),
        (Windows, "ProgramFiles(x86)/Microsoft/Edge/Application/msedge.exe"),
        (MacOs, "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome"),
        (MacOs, "HOME/Applications/Microsoft Edge.app/Contents/MacOS/Microsoft Edge"),
        (Ubuntu, "google-chrome"),
        (Fedora, "microsoft-edge"),
    ] {
        assert!(system.browsers(FOLDERS).contains(&path.into()), "{path}");
    }
}

#[test]
fn each_system_installs_what_the_two_commands_need_with_its_own_package_manager() {
    let needed = [Package::Node, Package::Python, Package::Browser];
    for (system, manager, names) in [
        (Debian, "apt-get", "nodejs npm python3-venv chromium chromium-driver"),
        (Ubuntu, "apt-get", "nodejs npm python3-venv chromium-browser"),
        (Fedora, "dnf", "nodejs npm python3 chromium"),
        (Arch, "pacman", "nodejs npm python chromium"),
        (MacOs, "brew", "node python google-chrome"),
        (Windows, "winget", "--id Google.Chrome"),
    ] {
        let last = system.install_commands(&needed).unwrap().pop().unwrap();
        assert!(last.starts_with(manager) && last.ends_with(names), "{last}");
    }
    assert_eq!(Other.install_commands(&needed), None);
    assert_eq!(MacOs.install_commands(&[Package::WebKit]), None);
}

#[test]
fn each_linux_can_install_the_fonts_that_the_other_systems_come_with() {
    for system in [Debian, Ubuntu, Fedora, Arch] {
        let command = system.install_commands(&[Package::ArialAndTimes]).unwrap().pop().unwrap();
        assert!(command.contains("liberation"), "{command}");
    }
}

#[test]
fn the_headless_shell_never_upgrades_chromium() {
    assert!(Debian.shell_commands("140.0-1").unwrap()[1].ends_with(" chromium-headless-shell=140.0-1"));
    assert_eq!(Ubuntu.shell_commands("140.0-1"), None);
}

#[test]
fn what_was_just_installed_is_found_without_a_new_terminal() {
    assert!(Windows.usual_folders(FOLDERS).contains(&"ProgramFiles/nodejs".into()));
    assert!(MacOs.usual_folders(FOLDERS).contains(&"/opt/homebrew/bin".into()));
}

#[test]
fn each_system_gets_archives_that_it_can_unpack() {
    assert_eq!(Windows.archives("x86_64"), ["win-x64.zip", "windows-amd64.zip"]);
    assert_eq!(MacOs.archives("aarch64"), ["darwin-arm64.tar.gz"; 2]);
    assert_eq!(Fedora.archives("x86_64"), ["linux-x64.tar.gz", "linux-amd64.tar.gz"]);
    assert_eq!(
        [Windows, MacOs].map(|system| system.tar(FOLDERS)),
        ["SystemRoot/System32/tar.exe", "tar"].map(PathBuf::from)
    );
}

#[test]
fn windows_needs_no_program_or_path_of_unix() {
    assert_eq!([Windows, MacOs, Ubuntu].map(System::opener), ["explorer", "open", "xdg-open"]);
    assert_eq!((Windows.pythons()[0], MacOs.pythons()[0]), ("python", "python3"));
    assert_eq!([Windows, MacOs].map(System::nice), [None, Some("nice")]);
    assert_eq!(Windows.with_slashes(Path::new(r"lab\tests\native.rs")), "lab/tests/native.rs");
}
