//! Answers the browser: with the progress until the first build is done, and then with the built files. It needs only Rust, so it
//! runs before anything is installed.

use std::fs;
use std::io::{self, BufRead, BufReader, Write};
use std::net::{TcpListener, TcpStream};
use std::path::PathBuf;
use std::sync::{Arc, Mutex};
use std::thread;

use crate::progress::{self, lock};

const WAITING: &str = include_str!("../../../www/serve/waiting.html");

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
    let (status, header, body) = site.response(target);
    let head = format!(
        "HTTP/1.1 {status}\r\n{header}\r\nContent-Length: {}\r\nCache-Control: no-cache\r\nConnection: close\r\n\r\n",
        body.len()
    );
    connection.write_all(head.as_bytes())?;
    connection.write_all(if method == "HEAD" { &[] } else { &body })
}

impl Site {
    /// The status, one header and the body.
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
