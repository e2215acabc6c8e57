//! Writes results and errors.

use std::env;
use std::fmt::Display;
use std::io::{self, ErrorKind, IsTerminal, Write};

/// Writes lines to standard output and standard error.
///
/// If standard output fails, all further results are dropped. With `… | head`, the reader has seen enough,
/// and the exit status stays correct.
pub(crate) struct Terminal<'a> {
    stdout: &'a mut dyn Write,
    stderr: &'a mut dyn Write,
    colors: bool,
    /// The first error of standard output.
    write_error: Option<io::Error>,
}

/// The kind of a text, which decides its color.
#[derive(Clone, Copy)]
pub(crate) enum Style {
    Title,
    Success,
    Failure,
    Dim,
}

/// Whether to use colors: on a terminal, unless `NO_COLOR` is set (no-color.org).
pub(crate) fn use_colors() -> bool {
    io::stdout().is_terminal() && env::var_os("NO_COLOR").is_none_or(|value| value.is_empty())
}

impl<'a> Terminal<'a> {
    pub(crate) fn new(stdout: &'a mut dyn Write, stderr: &'a mut dyn Write, colors: bool) -> Terminal<'a> {
        Terminal { stdout, stderr, colors, write_error: None }
    }

    /// Writes a line to standard output.
    pub(crate) fn print(&mut self, line: &str) {
        if self.write_error.is_none() {
            self.write_error = writeln!(self.stdout, "{line}").err();
        }
    }

    /// Writes a line to standard error.
    pub(crate) fn print_error(&mut self, line: &str) {
        let _ = self.stdout.flush();
        // There is no other place to report this.
        let _ = writeln!(self.stderr, "{line}");
    }

    /// Wraps a text in the ANSI codes of a style, if colors are on.
    pub(crate) fn paint(&self, style: Style, text: impl Display) -> String {
        let code = match style {
            Style::Title => "1",
            Style::Success => "32",
            Style::Failure => "31",
            Style::Dim => "2",
        };
        if self.colors { format!("\x1b[{code}m{text}\x1b[m") } else { text.to_string() }
    }

    /// Flushes the output. Success means that no results are missing, unless the reader closed the pipe.
    ///
    /// # Errors
    ///
    /// The reason why results are missing. It was already printed.
    pub(crate) fn finish(mut self) -> io::Result<()> {
        match self.write_error.take().map_or_else(|| self.stdout.flush(), Err) {
            Err(error) if error.kind() != ErrorKind::BrokenPipe => {
                self.print_error(&format!("error: can't write the results: {error}"));
                Err(error)
            }
            _ => Ok(()),
        }
    }
}

/// Replaces the control characters in untrusted input with spaces: they could move the cursor or color the screen.
pub(crate) fn sanitize(text: &str) -> String {
    text.replace(char::is_control, " ")
}

#[cfg(test)]
mod tests {
    use super::{Style, Terminal, sanitize};
    use std::io::{self, ErrorKind, Write};

    /// A closed pipe, or a full disk.
    struct FailingWriter(ErrorKind);

    impl Write for FailingWriter {
        fn write(&mut self, _: &[u8]) -> io::Result<usize> {
            Err(self.0.into())
        }

        fn flush(&mut self) -> io::Result<()> {
            Ok(())
        }
    }

    #[test]
    fn a_closed_pipe_is_no_error_and_a_full_disk_is_one() {
        for (kind, is_error) in [(ErrorKind::BrokenPipe, false), (ErrorKind::StorageFull, true)] {
            let (mut stdout, mut stderr) = (FailingWriter(kind), Vec::new());
            let mut terminal = Terminal::new(&mut stdout, &mut stderr, false);
            terminal.print("one");
            terminal.print("two");
            assert_eq!(terminal.finish().is_err(), is_error, "{kind}");
            assert_eq!(!stderr.is_empty(), is_error, "{kind}");
        }
    }

    #[test]
    fn there_are_colors_only_where_they_are_wanted() {
        let (mut stdout, mut stderr) = (Vec::new(), Vec::new());
        let mut painted =
            |colors| Terminal::new(&mut stdout, &mut stderr, colors).paint(Style::Success, "passed");
        assert_eq!(painted(false), "passed");
        assert_eq!(painted(true), "\x1b[32mpassed\x1b[m");
    }

    #[test]
    fn a_text_cannot_take_over_the_terminal() {
        assert_eq!(sanitize("crash\tS1\x1b[2J\r"), "crash S1 [2J ");
    }
}
