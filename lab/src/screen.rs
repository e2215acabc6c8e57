//! Writes results and errors.

use std::env;
use std::fmt::Display;
use std::io::{self, ErrorKind, IsTerminal, Write};

/// Writes lines to standard output and standard error.
///
/// If standard output fails, all further results are dropped. With `… | head`, the reader has seen enough,
/// and the exit status stays correct.
pub(crate) struct Terminal<'a> {
    results: &'a mut dyn Write,
    problems: &'a mut dyn Write,
    colours: bool,
    /// The error that made it drop results.
    lost: Option<io::Error>,
}

/// The kind of a text, which decides its colour.
#[derive(Clone, Copy)]
pub(crate) enum Tone {
    Title,
    Good,
    Bad,
    Quiet,
}

/// Whether to use colours: on a terminal, unless `NO_COLOR` is set (no-color.org).
pub(crate) fn may_colour() -> bool {
    io::stdout().is_terminal() && env::var_os("NO_COLOR").is_none_or(|value| value.is_empty())
}

impl<'a> Terminal<'a> {
    pub(crate) fn new(
        results: &'a mut dyn Write,
        problems: &'a mut dyn Write,
        colours: bool,
    ) -> Terminal<'a> {
        Terminal { results, problems, colours, lost: None }
    }

    /// Writes a line to standard output.
    pub(crate) fn say(&mut self, line: &str) {
        if self.lost.is_none() {
            self.lost = writeln!(self.results, "{line}").err();
        }
    }

    /// Writes a line to standard error.
    pub(crate) fn complain(&mut self, line: &str) {
        let _ = self.results.flush();
        // There is no other place to report this.
        let _ = writeln!(self.problems, "{line}");
    }

    /// The text in its colour, if colours are on.
    pub(crate) fn paint(&self, tone: Tone, text: impl Display) -> String {
        let code = match tone {
            Tone::Title => "1",
            Tone::Good => "32",
            Tone::Bad => "31",
            Tone::Quiet => "2",
        };
        if self.colours { format!("\x1b[{code}m{text}\x1b[m") } else { text.to_string() }
    }

    /// Ends the output. Success means that no results are missing, unless the reader closed the pipe.
    ///
    /// # Errors
    ///
    /// The reason why results are missing. It was already printed.
    pub(crate) fn finish(mut self) -> io::Result<()> {
        match self.lost.take().map_or_else(|| self.results.flush(), Err) {
            Err(why) if why.kind() != ErrorKind::BrokenPipe => {
                self.complain(&format!("error: can't write the results: {why}"));
                Err(why)
            }
            _ => Ok(()),
        }
    }
}

/// Replaces control characters, which could move the cursor or colour the screen, with spaces.
pub(crate) fn harmless(text: &str) -> String {
    text.replace(char::is_control, " ")
}

#[cfg(test)]
mod tests {
    use super::{Terminal, Tone, harmless};
    use std::io::{self, ErrorKind, Write};

    /// A closed pipe, or a full disk.
    struct Gone(ErrorKind);

    impl Write for Gone {
        fn write(&mut self, _: &[u8]) -> io::Result<usize> {
            Err(self.0.into())
        }

        fn flush(&mut self) -> io::Result<()> {
            Ok(())
        }
    }

    #[test]
    fn a_reader_who_leaves_is_no_error_and_a_full_disk_is_one() {
        for (kind, is_error) in [(ErrorKind::BrokenPipe, false), (ErrorKind::StorageFull, true)] {
            let (mut results, mut problems) = (Gone(kind), Vec::new());
            let mut screen = Terminal::new(&mut results, &mut problems, false);
            screen.say("one");
            screen.say("two");
            assert_eq!(screen.finish().is_err(), is_error, "{kind}");
            assert_eq!(!problems.is_empty(), is_error, "{kind}");
        }
    }

    #[test]
    fn there_are_colours_only_where_they_are_wanted() {
        let (mut results, mut problems) = (Vec::new(), Vec::new());
        let mut painted =
            |colours| Terminal::new(&mut results, &mut problems, colours).paint(Tone::Good, "passed");
        assert_eq!(painted(false), "passed");
        assert_eq!(painted(true), "\x1b[32mpassed\x1b[m");
    }

    #[test]
    fn a_text_cannot_take_over_the_terminal() {
        assert_eq!(harmless("crash\tS1\x1b[2J\r"), "crash S1 [2J ");
    }
}
