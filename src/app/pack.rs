//! Links: the browser compresses and decompresses sessions.

use experiment::{Session, SessionError};
use js_sys::{Array, Promise, Uint8Array};
use player::SessionSource;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;
use yew::Callback;

use crate::features::{Command, sessions, share};
use crate::link::{Packing, SessionLink};
use crate::platform::when_done;

/// Makes a link to a page that opens a session there.
pub(crate) fn pack(session: String, page: String, on: &Callback<Command>) {
    when_done(on, async move { share::Command::Packed(link(session, &page).await) });
}

/// A link to a page that opens a session there.
pub(crate) async fn link(session: String, page: &str) -> String {
    let link = match compress(session.as_bytes()).await {
        Some(bytes) => SessionLink { packing: Packing::Deflate, bytes },
        None => SessionLink { packing: Packing::Text, bytes: session.into_bytes() },
    };
    page.to_owned() + &link.write()
}

/// Opens the session of a link.
pub(crate) fn unpack(source: SessionSource, link: SessionLink, on: &Callback<Command>) {
    when_done(on, async move { sessions::Command::OpenText(source, decompress(link).await) });
}

/// The content of a gzip file, up to this size.
pub(crate) async fn gunzip(bytes: &[u8], max_bytes: usize) -> Result<Vec<u8>, SessionError> {
    let unpacker = DecompressionStream::new("gzip").map_err(|_| SessionError::Damaged)?;
    pipe(bytes, &unpacker, max_bytes).await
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

/// The output of a stream, limited to a size, because a few bytes can expand to very many.
async fn pipe(bytes: &[u8], stream: &JsValue, max_bytes: usize) -> Result<Vec<u8>, SessionError> {
    let reader = Bytes::new(&Array::of1(&Uint8Array::from(bytes))).stream().pipe_through(stream).reader();
    let mut out = Vec::new();
    while out.len() <= max_bytes {
        let read = JsFuture::from(reader.read()).await.map_err(|_| SessionError::Damaged)?;
        let read: Read = read.unchecked_into();
        if read.done() {
            return Ok(out);
        }
        out.extend(read.value().to_vec());
    }
    // It does not matter whether the stream can be canceled.
    let _ = JsFuture::from(reader.cancel()).await;
    Err(SessionError::TooLong)
}

#[wasm_bindgen]
extern "C" {
    type CompressionStream;
    #[wasm_bindgen(constructor, catch)]
    fn new(format: &str) -> Result<CompressionStream, JsValue>;

    type DecompressionStream;
    #[wasm_bindgen(constructor, catch)]
    fn new(format: &str) -> Result<DecompressionStream, JsValue>;

    #[wasm_bindgen(js_name = Blob)]
    type Bytes;
    #[wasm_bindgen(constructor, js_class = "Blob")]
    fn new(parts: &Array) -> Bytes;
    #[wasm_bindgen(method)]
    fn stream(this: &Bytes) -> Stream;

    #[wasm_bindgen(js_name = ReadableStream)]
    type Stream;
    #[wasm_bindgen(method, js_name = pipeThrough)]
    fn pipe_through(this: &Stream, stream: &JsValue) -> Stream;
    #[wasm_bindgen(method, js_name = getReader)]
    fn reader(this: &Stream) -> Reader;

    type Reader;
    #[wasm_bindgen(method)]
    fn read(this: &Reader) -> Promise;
    #[wasm_bindgen(method)]
    fn cancel(this: &Reader) -> Promise;

    type Read;
    #[wasm_bindgen(method, getter)]
    fn done(this: &Read) -> bool;
    #[wasm_bindgen(method, getter)]
    fn value(this: &Read) -> Uint8Array;
}
