//! Completes a built page as a site: every page gets the header, and every place gets a folder with a page of its own, so
//! that its address works on any static host.
//!
//! Until the second step, the header's links have the form `?at=PATH`, which needs no folders. The single file keeps that.

use std::fs;
use std::path::Path;

use crate::Result;

/// Stands in a page where the header belongs.
const MARK: &str = "<!-- header -->";
/// The pages other than `index.html`. All of them belong to *Teach*.
const OTHERS: [&str; 6] = [
    "homework.html",
    "check.html",
    "course.html",
    "course/elections.html",
    "course/replication.html",
    "course/recipes.html",
];
const ELEMENT: &str = "<raft-playground address";

/// Puts the header into each page.
pub fn add_headers(folder: &Path) -> Result<()> {
    let header = read(Path::new("www/header.html"))?;
    change(&folder.join("index.html"), |page| replace(page, MARK, &header))?;
    OTHERS
        .iter()
        .try_for_each(|name| change(&folder.join(name), |page| with_header(page, &header, &root_of(name))))
}

/// Writes a page for each line of `www/routes.txt`, and lets the headers lead to them.
pub fn add_places(folder: &Path) -> Result<()> {
    for name in OTHERS.iter().chain(&["index.html"]) {
        change(&folder.join(name), |page| Ok(with_short_links(page)))?;
    }
    let index = read(&folder.join("index.html"))?;
    for line in read(Path::new("www/routes.txt"))?.lines() {
        let (path, title) = line.split_once(' ').ok_or("www/routes.txt has a line without a title.")?;
        write(&folder.join(path).join("index.html"), &place(&index, &root_of(path), title)?)?;
    }
    write(&folder.join("index.html"), &with_root(&index, "./")?)
}

/// The way from a file or a folder back to the top folder.
fn root_of(path: &str) -> String {
    let depth = path.matches('/').count();
    if depth == 0 { "./".to_owned() } else { "../".repeat(depth) }
}

fn with_header(page: &str, header: &str, root: &str) -> Result<String> {
    let header = header.replace("href=\"", &format!("href=\"{root}"));
    let header = replace(&header, "data-for=\"teach\"", "aria-current=\"true\"")?;
    let files = format!(
        "  <link rel=\"stylesheet\" href=\"{root}header.css\" />\n    <script type=\"module\" src=\"{root}header.js\"></script>\n  </head>"
    );
    // A recipe may show another `</head>`.
    Ok(replace(page, MARK, &header)?.replacen("</head>", &files, 1))
}

/// Turns `?at=learn/` into `learn/` in the header.
fn with_short_links(page: &str) -> String {
    let short = |line: &str| match line.contains(" data-at=\"") {
        true => line.replace("href=\"?", "href=\"./?").replace("?at=", ""),
        false => line.to_owned(),
    };
    page.split_inclusive('\n').map(short).collect()
}

/// `index.html` for another place: with its title, without the start page's picture, and with links that lead back up.
fn place(index: &str, root: &str, title: &str) -> Result<String> {
    let parts = index
        .split_once("<template")
        .and_then(|(before, rest)| Some((before, rest.split_once("</template>")?.1)));
    let (before, after) = parts.ok_or("index.html has no template where xtask/src/pages.rs looks for it.")?;
    let title = format!("<title>{}<", title.replace('&', "&amp;").replace('<', "&lt;"));
    let mut page = replace(&[before, after].concat(), "<title>Raft Playground<", &title)?;
    for attribute in [" href=\"", " src=\""] {
        let mut pieces = page.split(attribute);
        let first = pieces.next().unwrap_or_default().to_owned();
        page = pieces.fold(first, |page, rest| {
            let up = if rest.starts_with("data:") { "" } else { root };
            [&page, attribute, up, rest.trim_start_matches("./")].concat()
        });
    }
    with_root(&page, root)
}

/// Tells the element where the top folder is.
fn with_root(page: &str, root: &str) -> Result<String> {
    replace(page, ELEMENT, &format!("{ELEMENT} data-root=\"{root}\""))
}

fn replace(page: &str, from: &str, to: &str) -> Result<String> {
    if !page.contains(from) {
        return Err(format!("a page has no {from}, which xtask/src/pages.rs looks for."));
    }
    Ok(page.replacen(from, to, 1))
}

fn change(file: &Path, change: impl FnOnce(&str) -> Result<String>) -> Result<()> {
    write(file, &change(&read(file)?)?)
}

fn read(file: &Path) -> Result<String> {
    fs::read_to_string(file).map_err(|error| format!("can't read {}: {error}.", file.display()))
}

fn write(file: &Path, text: &str) -> Result<()> {
    let written = file.parent().map_or(Ok(()), fs::create_dir_all).and_then(|()| fs::write(file, text));
    written.map_err(|error| format!("can't write {}: {error}.", file.display()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_page_of_a_place_has_its_title_and_leads_back_to_the_top_folder() {
        let index = with_short_links(
            "<title>Raft Playground</title><link href=\"data:,\"><script src=\"./a.js\"></script><template>x</template>\n\
             <a href=\"?at=learn/\" data-at=\"learn/\">\n<a href=\"?write\"><raft-playground address>",
        );
        assert_eq!(
            place(&index, &root_of("learn/one/"), "A & B").unwrap(),
            "<title>A &amp; B</title><link href=\"data:,\"><script src=\"../../a.js\"></script>\n\
             <a href=\"../../learn/\" data-at=\"learn/\">\n<a href=\"../../?write\"><raft-playground address data-root=\"../../\">"
        );
    }
}
