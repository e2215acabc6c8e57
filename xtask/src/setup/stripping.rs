//! Tests that cargo strips nothing that runs during a build. `Cargo.toml` gives the reason. They read cargo's plan, and compile nothing.

use std::process::{self, Command};
use std::{env, fs};

use super::{TOOL_PROFILE, quick_wasm_options};

/// The macro libraries and build scripts that cargo would strip in a build with these options.
fn stripped(options: &[&str]) -> Vec<String> {
    let mut cargo = Command::new(env!("CARGO"));
    // The plan is an unstable feature, but the version of Rust is pinned.
    cargo.args(["build", "--unit-graph", "-Zunstable-options"]).env("RUSTC_BOOTSTRAP", "1");
    let output = cargo.args(options).output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let plan = String::from_utf8(output.stdout).unwrap();
    let runs_during_build = |unit: &&str| {
        let has_kind = |kind| unit.contains(&format!(r#""kind":["{kind}"]"#));
        (has_kind("proc-macro") || has_kind("custom-build")) && unit.contains(r#""mode":"build""#)
    };
    let units: Vec<&str> = plan.split(r#"{"pkg_id":""#).filter(runs_during_build).collect();
    assert!(units.len() >= 2, "the plan has another format: {plan}");
    let is_whole = |unit: &str| {
        ["resolved", "deferred"].iter().any(|how| unit.contains(&format!(r#""strip":{{"{how}":"None"}}"#)))
    };
    let package = |unit: &str| unit.split('"').next().unwrap().to_owned();
    units.into_iter().filter(|unit| !is_whole(unit)).map(package).collect()
}

/// What cargo would strip in a small program with these profiles. The program has a build script and depends on a macro, and needs no download.
fn stripped_in_sample(name: &str, profiles: &str, options: &[&str]) -> Vec<String> {
    let folder = env::temp_dir().join(format!("raft-playground-{name}-{}", process::id()));
    let program =
        format!("package.name = 'program'\ndependencies.macros.path = '../macros'\n[workspace]\n{profiles}");
    for (path, text) in [
        ("program/Cargo.toml", program.as_str()),
        ("program/build.rs", ""),
        ("program/src/main.rs", ""),
        ("macros/Cargo.toml", "package.name = 'macros'\nlib.proc-macro = true"),
        ("macros/src/lib.rs", ""),
    ] {
        let file = folder.join(path);
        fs::create_dir_all(file.parent().unwrap()).unwrap();
        fs::write(file, text).unwrap();
    }
    let manifest = format!("--manifest-path={}", folder.join("program/Cargo.toml").display());
    let found = stripped(&[&[manifest.as_str()], options].concat());
    fs::remove_dir_all(folder).unwrap();
    found
}

#[test]
fn no_profile_of_the_project_strips_a_macro_or_a_build_script() {
    let headings =
        include_str!("../../../Cargo.toml").lines().filter_map(|line| line.strip_prefix("[profile."));
    let profiles: Vec<&str> =
        headings.filter_map(|rest| rest.strip_suffix(']')).filter(|name| !name.contains('.')).collect();
    assert!(profiles.contains(&"page"));
    let for_wasm = quick_wasm_options();
    for profile in profiles {
        let mut options = vec!["--locked", "--workspace", "--all-targets", "--profile", profile];
        options.extend(for_wasm.iter().map(String::as_str));
        assert_eq!(stripped(&options), [""; 0], "{profile}");
    }
}

#[test]
fn the_programs_that_split_the_page_and_find_its_texts_are_built_without_stripping() {
    for (name, manifest) in
        [("split", include_str!("../../split/Cargo.toml")), ("texts", include_str!("../../texts/Cargo.toml"))]
    {
        let profiles = &manifest[manifest.find("[profile.").unwrap()..];
        assert_eq!(stripped_in_sample(name, profiles, &[]), [""; 0], "{name}");
    }
}

#[test]
fn a_tool_is_compiled_without_stripping_whatever_its_own_profile_says() {
    for profiles in [
        "[profile.dev]\ndebug = false",
        "[profile.dev]\nstrip = true",
        "[profile.dev.package.'*']\ndebug = false",
    ] {
        assert_ne!(stripped_in_sample("tool", profiles, &[]), [""; 0], "without our options: {profiles}");
        assert_eq!(stripped_in_sample("tool", profiles, TOOL_PROFILE), [""; 0], "{profiles}");
    }
}
