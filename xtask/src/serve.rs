//! Serves the page on this machine and rebuilds it when a file changes.

use std::env;
use std::io::{self, ErrorKind, Read, Write};
use std::net::{Ipv4Addr, TcpListener, TcpStream};
use std::path::Path;
use std::process::{Command, ExitCode, Stdio};
use std::thread;
use std::time::Duration;

use crate::Result;
use crate::needs::{self, Need};
use crate::run::{self, print};
use crate::setup::{self, Toolbox};

/// Where the served page is built. It is not dist/, so that tests can run at the same time.
const FOLDER: &str = "target/site";
/// Tells trunk's hook that the page is served, and so reloads itself.
pub const SERVED: &str = "RAFT_PLAYGROUND_SERVED";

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
        let mut options = Options { port: 8080, profile: "serve".to_owned(), release: false, open: false };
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
    ensure_port(options.port)?;
    setup::ensure_compiler()?;
    let mut tools = Toolbox::new();
    needs::install_missing(&mut tools, &[Need::Target, Need::Crates])?;
    // The page compiles while tools are installed. If that fails, trunk's build reports the error.
    let has_tools = setup::trunk().is_installed(&tools)? && setup::wasm_bindgen()?.is_installed(&tools)?;
    let build = || run::spawn_silently(setup::build_page_command(&tools, options.release));
    let mut background = if has_tools { None } else { build() };
    let installed = needs::install_missing(&mut tools, &needs::TO_BUILD);
    if let Some(background) = &mut background {
        if installed.is_err() {
            let _ = background.kill();
        } else {
            print("compiling the page …");
        }
        let _ = background.wait();
    }
    installed?;
    setup::remove_tool_builds();

    // Installing the tools may have taken minutes, so the port may be taken by now.
    ensure_port(options.port)?;
    start_announcing(options.port)?;
    let mut trunk = tools.command("trunk");
    exec_trunk(trunk.env(SERVED, "1").args(trunk_arguments(options)))
}

fn trunk_arguments(options: &Options) -> Vec<String> {
    let port = options.port.to_string();
    let mut arguments = vec!["serve", "--offline=true", "--skip-version-check", "--address", "127.0.0.1"];
    arguments.extend(["--port", &port, "--dist", FOLDER]);
    // Otherwise trunk lists every host name of this machine.
    arguments.extend(["--disable-address-lookup", "true", "--no-autoreload=false"]);
    arguments.extend(if options.release {
        vec!["--release"]
    } else {
        vec!["--cargo-profile", &options.profile]
    });
    arguments.extend(options.open.then_some("--open"));
    arguments.into_iter().map(str::to_owned).collect()
}

fn ensure_port(port: u16) -> Result<()> {
    let Err(error) = TcpListener::bind((Ipv4Addr::LOCALHOST, port)) else {
        return Ok(());
    };
    let other = if port < 65535 { port.max(1023) + 1 } else { 8081 };
    Err(match error.kind() {
        ErrorKind::AddrInUse => format!(
            "Port {port} is in use, perhaps by another `cargo xtask serve`; stop that, or use \
             another port: `cargo xtask serve --port {other}`."
        ),
        ErrorKind::PermissionDenied => {
            format!("Only root can use port {port}; use another port: `cargo xtask serve --port {other}`.")
        }
        _ => format!("Port {port} can't be used ({error}); try `cargo xtask serve --port {other}`."),
    })
}

/// Replaces this process with trunk, so that Ctrl-C or a signal stops the server and frees the port.
#[cfg(unix)]
fn exec_trunk(trunk: &mut Command) -> Result<ExitCode> {
    use std::os::unix::process::CommandExt;
    Err(format!("can't start trunk: {}.", trunk.exec()))
}

#[cfg(not(unix))]
fn exec_trunk(trunk: &mut Command) -> Result<ExitCode> {
    crate::run::pass_through(trunk).map(|()| ExitCode::SUCCESS)
}

/// Starts a second process that prints the address when the page is ready, because this process becomes trunk.
fn start_announcing(port: u16) -> Result<()> {
    let cannot = |error: io::Error| format!("can't start this program a second time: {error}.");
    let program = env::current_exe().map_err(cannot)?;
    let args = ["announce".to_owned(), port.to_string(), std::process::id().to_string()];
    Command::new(program).args(args).stdin(Stdio::null()).spawn().map_err(cannot)?;
    Ok(())
}

/// Waits until the page is served, then prints its address. Gives up when the parent process ends.
pub fn announce(port: &str, parent: &str) -> Result<()> {
    let port = self::port(Some(port))?;
    while is_parent_alive(parent) {
        if is_served(port).unwrap_or(false) {
            print(&format!("\n    Raft Playground: http://127.0.0.1:{port}/"));
            if Path::new(FOLDER).join("course.html").exists() {
                print(&format!("    Example courses: http://127.0.0.1:{port}/course.html"));
            }
            print("    The page is rebuilt when a file changes. Press Ctrl-C to stop.\n");
            return Ok(());
        }
        thread::sleep(Duration::from_millis(200));
    }
    Ok(())
}

#[cfg(unix)]
fn is_parent_alive(parent: &str) -> bool {
    std::os::unix::process::parent_id().to_string() == parent
}

#[cfg(not(unix))]
fn is_parent_alive(_parent: &str) -> bool {
    true
}

fn is_served(port: u16) -> io::Result<bool> {
    let mut connection = TcpStream::connect((Ipv4Addr::LOCALHOST, port))?;
    connection.set_read_timeout(Some(Duration::from_secs(2)))?;
    write!(connection, "GET / HTTP/1.1\r\nHost: 127.0.0.1:{port}\r\nConnection: close\r\n\r\n")?;
    let mut status = [0; 12];
    connection.read_exact(&mut status)?;
    Ok(status.ends_with(b" 200"))
}

#[cfg(test)]
mod tests {
    use super::{Options, ensure_port};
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
        let problem = ensure_port(port).unwrap_err();
        assert!(problem.starts_with(&format!("Port {port} is in use")), "{problem}");
    }
}
