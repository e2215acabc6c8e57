//! Serves the page on this machine and rebuilds it when a file changes.

mod http;
mod watch;

use std::io::ErrorKind;
use std::mem;
use std::net::{Ipv4Addr, TcpListener};
use std::path::Path;
use std::process::{self, ExitCode};
use std::sync::{Arc, Mutex};
use std::thread;
use std::time::Instant;

use crate::Result;
use crate::needs;
use crate::progress::lock;
use crate::run::{self, print};
use crate::system::System;
use crate::toolbox::Toolbox;
use crate::unpacked;
use http::Site;
use watch::Sources;

/// The options of `cargo xtask serve`.
#[derive(Debug, PartialEq, Eq)]
pub struct Options {
    port: u16,
    /// Cargo's profile, unless the page is built for release.
    profile: String,
    release: bool,
    open: bool,
}

impl Options {
    /// Parses the arguments after `serve`.
    pub fn parse(args: &[&str]) -> Result<Options> {
        let profile = unpacked::SERVE_PROFILE.to_owned();
        let mut options = Options { port: 8080, profile, release: false, open: false };
        let mut args = args.iter().flat_map(|arg| match arg.split_once('=') {
            Some((option, value)) => vec![option, value],
            None => vec![*arg],
        });
        while let Some(arg) = args.next() {
            match arg {
                "--release" => options.release = true,
                "--profile" => options.profile = args.next().ok_or("`--profile` needs a name.")?.to_owned(),
                "--open" => options.open = true,
                "--port" | "-p" => options.port = port(args.next())?,
                other => {
                    return Err(format!(
                        "`serve` has no option `{other}`; it takes --release, --profile NAME, --port N and --open."
                    ));
                }
            }
        }
        Ok(options)
    }
}

fn port(arg: Option<&str>) -> Result<u16> {
    arg.and_then(|arg| arg.parse().ok())
        .filter(|port| *port > 0)
        .ok_or("`--port` needs a number from 1 to 65535, for example `--port 8081`.".to_owned())
}

/// Serves the page until interrupted.
pub fn serve(options: &Options) -> Result<ExitCode> {
    let profile = if options.release { "page" } else { &options.profile };
    let folder = unpacked::served_folder(profile);
    let site = Arc::new(Mutex::new(Site { folder: folder.clone(), ..Site::default() }));
    http::start(listen(options.port)?, Arc::clone(&site));
    let (mut tools, address) = (Toolbox::new(), format!("http://127.0.0.1:{}/", options.port));
    print(&format!("Building the page. {address} shows the progress."));
    if options.open {
        let mut open = tools.command(System::current().opener());
        open.arg(&address);
        thread::spawn(move || run::output_of(&mut open));
    }
    let mut missing = needs::missing(&mut tools, &[needs::TO_COMPILE, needs::TO_BUILD].concat())?;
    needs::install(&mut tools, &missing, |need| needs::TO_COMPILE.contains(&need))?;
    for number in 1_u64.. {
        let (sources, start) = (Sources::below(Path::new(".")), Instant::now());
        let built =
            unpacked::build(&mut tools, &mem::take(&mut missing), profile, &folder, &["--from", "xtask"])?;
        lock(&site).error = built.clone().err().unwrap_or_default();
        if let Err(problem) = built {
            run::report_error(&format!("{problem}The page is built again when a file changes."));
        } else if mem::replace(&mut lock(&site).build, format!("{}-{number}", process::id())).is_empty() {
            print(&format!("\n    Raft Playground: {address}\n    Example courses: {address}course.html"));
            print("    The page is rebuilt when a file changes. Press Ctrl-C to stop.\n");
        } else {
            print(&format!("Rebuilt in {} s.", start.elapsed().as_secs()));
        }
        sources.wait_for_change(Path::new("."));
        print("A file has changed …");
        // It may be the lock of npm.
        missing = needs::missing(&mut tools, &[needs::PRODUCT])?;
    }
    Ok(ExitCode::SUCCESS)
}

fn listen(port: u16) -> Result<TcpListener> {
    let other = if port < 65535 { port.max(1023) + 1 } else { 8081 };
    TcpListener::bind((Ipv4Addr::LOCALHOST, port)).map_err(|error| match error.kind() {
        ErrorKind::AddrInUse => format!(
            "Port {port} is in use, perhaps by another `cargo xtask serve`; stop that, or use \
             another port: `cargo xtask serve --port {other}`."
        ),
        ErrorKind::PermissionDenied => {
            format!("You are not allowed to use port {port}; use another port: `cargo xtask serve --port {other}`.")
        }
        _ => format!("Port {port} can't be used ({error}); try `cargo xtask serve --port {other}`."),
    })
}

#[cfg(test)]
mod tests {
    use super::{Options, listen};
    use std::net::TcpListener;

    #[test]
    fn options_can_come_in_any_order() {
        let parsed = Options::parse(&["--port", "9000", "--release"]);
        assert_eq!(
            parsed,
            Ok(Options { port: 9000, profile: "serve".to_owned(), release: true, open: false })
        );
        assert_eq!(Options::parse(&["--port=9000"]).map(|options| options.port), Ok(9000));
    }

    #[test]
    fn invalid_ports_are_rejected() {
        for args in [vec!["--port"], vec!["--port", "x"], vec!["--port", "0"], vec!["--prot"]] {
            assert!(Options::parse(&args).is_err(), "{args:?}");
        }
    }

    #[test]
    fn a_port_in_use_suggests_another() {
        let taken = TcpListener::bind("127.0.0.1:0").unwrap();
        let port = taken.local_addr().unwrap().port();
        let problem = listen(port).unwrap_err();
        assert!(problem.starts_with(&format!("Port {port} is in use")), "{problem}");
    }
}
