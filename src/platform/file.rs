//! Saving files.

use js_sys::Array;
use web_sys::{Blob, BlobPropertyBag, HtmlAnchorElement, Url};

use super::create;
use crate::effect::Download;

/// Downloads a file.
pub(crate) fn save(file: &Download) {
    if let Some(blob) = blob(file) {
        save_blob(&file.name, &blob);
    }
}

/// The file as a blob.
pub(crate) fn blob(Download { kind, text, .. }: &Download) -> Option<Blob> {
    let options = BlobPropertyBag::new();
    options.set_type(kind);
    Blob::new_with_str_sequence_and_options(&Array::of1(&text.as_str().into()), &options).ok()
}

/// Downloads a blob as a file with this name.
pub(crate) fn save_blob(name: &str, blob: &Blob) {
    let link = create::<HtmlAnchorElement>("a");
    if let (Some(link), Ok(address)) = (link, Url::create_object_url_with_blob(blob)) {
        link.set_href(&address);
        link.set_download(name);
        link.click();
        // This only fails for an invalid URL.
        let _ = Url::revoke_object_url(&address);
    }
}
