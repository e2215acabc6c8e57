//! Packs saved runs (sessions) into links and unpacks them, using the browser's compression streams.

use experiment::{Session, SessionError};
use player::SessionSource;
use yew::Callback;

use crate::features::{Command, sessions, share};
use crate::link::{Packing, SessionLink};
use crate::platform::compression::{CompressionStream, DecompressionStream, pipe};
use crate::platform::when_done;

/// Builds the link to a session in the background, and emits it as `share::Command::Packed`.
pub(crate) fn pack(session: String, page: String, on: &Callback<Command>) {
    when_done(on, async move { share::Command::Packed(link(session, &page).await) });
}

/// Builds a link that opens `session` on the page with the URL `page`.
pub(crate) async fn link(session: String, page: &str) -> String {
    let link = match compress(session.as_bytes()).await {
        Some(bytes) => SessionLink { packing: Packing::Deflate, bytes },
        None => SessionLink { packing: Packing::Text, bytes: session.into_bytes() },
    };
    page.to_owned() + &link.write()
}

/// Decompresses the session in a link, and opens that session.
pub(crate) fn unpack(source: SessionSource, link: SessionLink, on: &Callback<Command>) {
    when_done(on, async move { sessions::Command::OpenText(source, decompress(link).await) });
}

const FORMAT: &str = "deflate-raw";
const UNSUPPORTED: &str = "this browser cannot open links. Use a newer one";

/// Compresses with DEFLATE; `None` if the browser does not support this.
async fn compress(bytes: &[u8]) -> Option<Vec<u8>> {
    let packer = CompressionStream::new(FORMAT).ok()?;
    pipe(bytes, &packer, Session::MAX_BYTES).await.ok()
}

async fn decompress(link: SessionLink) -> Result<String, String> {
    let bytes = match link.packing {
        Packing::Text => link.bytes,
        Packing::Deflate => {
            let unpacker = DecompressionStream::new(FORMAT).map_err(|_| UNSUPPORTED.to_owned())?;
            pipe(&link.bytes, &unpacker, Session::MAX_BYTES).await.map_err(|error| error.to_string())?
        }
    };
    String::from_utf8(bytes).map_err(|_| SessionError::Damaged.to_string())
}
