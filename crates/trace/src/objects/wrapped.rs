//! Finds events in the strings of other JSON, as `go test -json`, Docker and many loggers write them.

use std::borrow::Cow;

use crate::events::time::is_time;
use crate::objects::json;

/// A text inside a line.
#[derive(Default)]
pub(crate) struct Wrapped<'a> {
    /// The Go package that wrote it. `go test` runs several at once.
    pub(crate) package: Cow<'a, str>,
    /// The output of a container that it comes from.
    pub(crate) stream: Cow<'a, str>,
    pub(crate) text: Cow<'a, str>,
    /// When it was written, as JSON.
    pub(crate) time: Option<&'a str>,
    /// Whether it goes on in the next line from the same package or stream.
    pub(crate) is_cut: bool,
}

/// The text in this line, if it is an object with one.
pub(crate) fn read(line: &str) -> Option<Wrapped<'_>> {
    let object = &line[line.find('{')?..];
    let (mut package, mut stream, mut text, mut is_output) = (None, None, None, false);
    let mut time = None;
    let is_complete = json::fields(object, |name, value| match name {
        _ if is_time(name, value) => time = Some(value),
        "action" => is_output = value == "\"output\"",
        "package" => package = json::text(value),
        "stream" => stream = json::text(value),
        "output" | "log" if value.starts_with('"') => text = Some(value),
        _ if value.starts_with('"') && value.contains("{\\") => text = text.or(Some(value)),
        _ => {}
    });
    if !is_complete {
        return None;
    }
    let is_part = is_output || stream.is_some();
    let text = text.filter(|text| is_part || text.contains("{\\")).and_then(json::text)?;
    let package = package.filter(|_| is_output).unwrap_or_default();
    let is_cut = is_part && !text.ends_with('\n');
    Some(Wrapped { package, stream: stream.unwrap_or_default(), text, time, is_cut })
}
