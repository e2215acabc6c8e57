//! What the commands for logs and for your own Raft need from the machine that they run on.

use std::io::{self, Read};
use std::ops::Range;
use std::time::Duration;

/// The exit status after Ctrl-C, as shells have it.
pub(crate) const INTERRUPTED: u8 = 130;

/// The operating system (`native`), or Node.js (`node`).
pub(crate) trait Machine: Sync {
    /// Opens a file; `-` is standard input.
    ///
    /// # Errors
    ///
    /// Why it can't be read.
    fn open(&self, file: &str) -> io::Result<Box<dyn Read + '_>>;

    /// Writes a file.
    ///
    /// # Errors
    ///
    /// Why it can't be written.
    fn save(&self, file: &str, text: &str) -> io::Result<()>;

    /// The time since some moment.
    fn now(&self) -> Duration;

    /// Tests seeds on all cores, in order, until one doesn't pass and all earlier ones are done.
    fn test(&self, seeds: Range<u64>, passes: &(dyn Fn(u64) -> bool + Sync));

    /// Writes a line to standard error at once, unless any core has done so before.
    fn announce(&self, line: &str);

    /// Keeps a text for the end of the test. Cores may not share their memory.
    fn keep(&self, text: &str);

    /// What all cores have kept.
    fn kept(&self) -> Vec<String>;

    /// From now on, the first Ctrl-C only asks the command to end.
    fn catch_interrupt(&self);

    /// Whether it was pressed.
    fn is_interrupted(&self) -> bool;

    /// The full path of the current folder.
    fn folder(&self) -> String;

    /// Whether there is such a file. A folder is none.
    fn is_file(&self, path: &str) -> bool;

    /// Other programs, none of which runs yet.
    fn processes(&self) -> Box<dyn Processes + '_>;
}

/// How to start a program.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Launch {
    /// The program and its arguments.
    pub(crate) words: Vec<String>,
    /// The value of `RAFT_LAB_FIELDS`, if it gets one.
    pub(crate) fields: Option<String>,
    /// Whether it runs in the folder of its [`Processes`], which is empty at first and removed with them.
    pub(crate) has_own_folder: bool,
}

/// Runs other programs.
pub(crate) trait Processes {
    /// Starts a program, and returns its number.
    ///
    /// # Errors
    ///
    /// Why it can't be started.
    fn start(&mut self, launch: &Launch) -> io::Result<u32>;

    /// Writes to its standard input. If it has ended, that is noticed when its output ends.
    fn write(&mut self, process: u32, text: &str);

    /// What any of them writes next, if that happens within this time.
    fn next(&mut self, within: Duration) -> Option<Output>;

    /// How it has ended. Its output has ended before.
    fn status(&mut self, process: u32) -> String;

    /// Ends it.
    fn kill(&mut self, process: u32);
}

/// What a program has written.
pub(crate) struct Output {
    pub(crate) process: u32,
    /// Whether it comes from standard error.
    pub(crate) is_error: bool,
    /// Nothing is the end.
    pub(crate) bytes: Vec<u8>,
}
