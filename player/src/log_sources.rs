//! Names the lines of a log that was opened from several files.

/// The files that a log consists of, if there are several: the number of lines before each one, and its name. A session keeps them.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct LogSources(pub(crate) Vec<(u32, String)>);

impl LogSources {
    /// Names a line of the log, such as “line 4” or “line 4 of bravo.log”.
    pub fn name_line(&self, line: u32) -> String {
        match self.0.iter().rfind(|(before, _)| *before < line) {
            Some((before, name)) => format!("line {} of {name}", line - before),
            None => format!("line {line}"),
        }
    }
}
