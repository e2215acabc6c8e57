//! The browser's streams that compress and decompress.

use experiment::SessionError;
use js_sys::{Array, Promise, Uint8Array};
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;

/// Decompresses a gzip file. Fails if the result is longer than `max_bytes`.
pub(crate) async fn gunzip(bytes: &[u8], max_bytes: usize) -> Result<Vec<u8>, SessionError> {
    let unpacker = DecompressionStream::new("gzip").map_err(|_| SessionError::Damaged)?;
    pipe(bytes, &unpacker, max_bytes).await
}

/// Pipes `bytes` through a transform stream. The output is limited to `max_bytes`, because a tiny input can decompress to a huge size.
pub(crate) async fn pipe(bytes: &[u8], stream: &JsValue, max_bytes: usize) -> Result<Vec<u8>, SessionError> {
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
    // The output is too long, so stop the stream. A failure to cancel can be ignored, because the result is an error either way.
    let _ = JsFuture::from(reader.cancel()).await;
    Err(SessionError::TooLong)
}

#[wasm_bindgen]
extern "C" {
    pub(crate) type CompressionStream;
    #[wasm_bindgen(constructor, catch)]
    pub(crate) fn new(format: &str) -> Result<CompressionStream, JsValue>;

    pub(crate) type DecompressionStream;
    #[wasm_bindgen(constructor, catch)]
    pub(crate) fn new(format: &str) -> Result<DecompressionStream, JsValue>;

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
