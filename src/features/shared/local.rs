//! Detects URLs that only work on this computer, and warns about them.

use yew::prelude::*;

/// A warning if the address only works on this computer; otherwise nothing.
pub(crate) fn local_only_warning(what_works: &str, address: &str) -> Html {
    if !is_local(address) {
        return html! {};
    }
    html! { <p>{ format!("{what_works} only on this computer, because the playground is running locally.") }</p> }
}

/// Whether a URL only works on this computer.
pub(crate) fn is_local(link: &str) -> bool {
    let host = link.split('/').nth(2).unwrap_or_default();
    link.starts_with("file:")
        || ["localhost", "127.0.0.1"].contains(&host.split(':').next().unwrap_or_default())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_local_link_is_recognized() {
        for link in
            ["http://localhost:8080/#r1", "http://127.0.0.1/play/#r1", "file:///tmp/raft-playground.html#r1"]
        {
            assert!(is_local(link), "{link}");
        }
        for link in ["https://raft.example/#r1", "https://localhost.example/#r1", "http://10.0.0.1:8080/#r1"]
        {
            assert!(!is_local(link), "{link}");
        }
    }
}
