//! Answers the browser: with the progress until the first build is done, and then with the built files. It needs only Rust, so it
//! runs before anything is installed.

use std::fs;
use std::io::{self, BufRead, BufReader, Write};
use std::net::{Ipv4Addr, TcpListener, TcpStream};
use std::path::PathBuf;
use std::sync::{Arc, Mutex};
use std::thread;

use crate::progress::{self, lock};

const WAITING: &str = include_str!("../../../www/serve/waiting.html");
/// Replaces the worker of a site that was once hosted at this port.
const REMOVER: &str = include_str!("../../../www/service-worker/remover.js");
/// By this name, that worker knows not to show its stored pages (www/service-worker/network.js).
const SERVER: &str = "raft-playground-xtask";

/// What is served.
#[derive(Clone, Default)]
pub struct Site {
    pub folder: PathBuf,
    /// Tells the latest build from all others. It is empty before the first.
    pub build: String,
    /// Why the latest try has failed, if it has.
    pub error: String,
}

/// Answers requests in the background.
pub fn start(listener: TcpListener, site: Arc<Mutex<Site>>) {
    thread::spawn(move || {
        for connection in listener.incoming().flatten() {
            let site = Arc::clone(&site);
            thread::spawn(move || answer(&connection, &site));
        }
    });
}

fn answer(mut connection: &TcpStream, site: &Mutex<Site>) -> io::Result<()> {
    let head: Vec<String> = BufReader::new(connection)
        .lines()
        .map_while(Result::ok)
        .take_while(|line| !line.is_empty())
        .collect();
    let words: Vec<&str> = head.iter().take(1).flat_map(|line| line.split(' ')).collect();
    let [method, target, _] = words[..] else { return Ok(()) };
    let site = lock(site).clone();
    let mut hosts = head
        .iter()
        .filter_map(|line| line.split_once(':'))
        .filter(|(name, _)| name.eq_ignore_ascii_case("host"));
    let (status, headers, body) = if hosts.all(|(_, host)| is_local(host.trim())) {
        site.response(target)
    } else {
        ("403 Forbidden", content_type(".txt"), "Open this page by localhost or by an IP address.".into())
    };
    let head = format!(
        "HTTP/1.1 {status}\r\nServer: {SERVER}\r\n{headers}\r\nContent-Length: {}\r\nCache-Control: no-cache\r\nConnection: close\r\n\r\n",
        body.len()
    );
    connection.write_all(head.as_bytes())?;
    connection.write_all(if method == "HEAD" { &[] } else { &body })
}

/// Whether a `Host` header is no name that another site could point at this machine, to read the compiler's errors.
fn is_local(host: &str) -> bool {
    let name = host.split(':').next().unwrap_or_default().to_ascii_lowercase();
    name.rsplit('.').next() == Some("localhost") || name.starts_with('[') || name.parse::<Ipv4Addr>().is_ok()
}

impl Site {
    /// The status, the headers and the body.
    fn response(&self, target: &str) -> (&'static str, String, Vec<u8>) {
        let (path, query) = target.split_at(target.find('?').unwrap_or(target.len()));
        let name = path.trim_start_matches('/');
        let found = |name: &str, body: Vec<u8>| ("200 OK", content_type(name), body);
        match name {
            ".serve/status" => {
                return found(
                    name,
                    [&*self.build, &progress::current().join("\n"), &self.error].join("\0").into(),
                );
            }
            // Only a browser with an earlier site asks for this, and its HTTP cache may have that site's pages, too.
            "service-worker.js" => {
                let headers = format!("{}\r\nClear-Site-Data: \"cache\"", content_type(name));
                return ("200 OK", headers, REMOVER.into());
            }
            ".serve/reload.js" => return found(name, include_bytes!("../../../www/serve/reload.js").into()),
            ".serve/tokens.css" => return found(name, fs::read("www/styles/tokens.css").unwrap_or_default()),
            _ => {}
        }
        if self.build.is_empty() {
            return found(".html", WAITING.into());
        }
        // No built file has a name that needs decoding, and no other name can leave the folder.
        let is_plain =
            !name.contains("..") && name.chars().all(|c| c.is_ascii_alphanumeric() || "-_./".contains(c));
        let file = if path.ends_with('/') { format!("{name}index.html") } else { name.to_owned() };
        if is_plain && let Ok(body) = fs::read(self.folder.join(&file)) {
            found(&file, body)
        } else if is_plain && self.folder.join(&file).is_dir() {
            ("302 Found", format!("Location: /{name}/{query}"), Vec::new())
        } else {
            (
                "404 Not Found",
                content_type(".html"),
                fs::read(self.folder.join("404.html")).unwrap_or_default(),
            )
        }
    }
}

fn content_type(file: &str) -> String {
    let kind = match file.rsplit('.').next().unwrap_or_default() {
        "html" => "text/html; charset=utf-8",
        "js" => "text/javascript",
        "css" => "text/css",
        "json" => "application/json",
        "wasm" => "application/wasm",
        "png" => "image/png",
        "svg" => "image/svg+xml",
        "woff2" => "font/woff2",
        _ => "text/plain; charset=utf-8",
    };
    format!("Content-Type: {kind}")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_earlier_site_loses_its_worker_and_its_cached_pages_even_before_the_first_build() {
        let (_, headers, body) = Site::default().response("/service-worker.js");
        assert_eq!(body, REMOVER.as_bytes());
        assert!(headers.lines().any(|header| header == r#"Clear-Site-Data: "cache""#));
    }

    #[test]
    fn the_worker_of_an_earlier_site_knows_the_name_in_our_answer() {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).unwrap();
        let mut connection = TcpStream::connect(listener.local_addr().unwrap()).unwrap();
        connection.write_all(b"HEAD /service-worker.js HTTP/1.1\r\n\r\n").unwrap();
        answer(&listener.accept().unwrap().0, &Mutex::default()).unwrap();
        let head = io::read_to_string(connection).unwrap();
        let name = head.lines().find_map(|line| line.strip_prefix("Server: ")).unwrap();
        assert!(include_str!("../../../www/service-worker/network.js").contains(&format!("{name:?}")));
    }

    #[test]
    fn a_name_that_others_control_is_no_local_host() {
        assert!(["127.0.0.1:8080", "localhost", "raft.localhost:1", "[::1]:8080"].into_iter().all(is_local));
        assert!(!["raft.example:8080", "localhost.example", "127.0.0.1.example"].into_iter().any(is_local));
    }

    #[test]
    fn before_the_first_build_every_address_shows_the_progress() {
        assert_eq!(Site::default().response("/learn/log-figure-8/?seed=1").2, WAITING.as_bytes());
    }

    #[test]
    fn only_the_files_in_the_folder_are_served_and_a_folder_gets_its_slash() {
        let site = Site { folder: "../www".into(), build: "1".to_owned(), error: String::new() };
        assert_eq!(site.response("/serve/reload.js?a=b").1, "Content-Type: text/javascript");
        assert_eq!(site.response("/serve?seed=1").1, "Location: /serve/?seed=1");
        for outside in ["/../Cargo.toml", r"/..\Cargo.toml", concat!("/", env!("CARGO_MANIFEST_PATH"))] {
            assert_eq!(site.response(outside).0, "404 Not Found", "{outside}");
        }
    }
}
