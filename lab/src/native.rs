//! Files, cores and processes of the operating system.

use std::collections::{BTreeMap, BTreeSet};
use std::env;
use std::fs::{self, File};
use std::io::{self, IsTerminal, Read, Write};
use std::ops::Range;
use std::path::Path;
use std::process::{Child, ChildStdin, Command, Stdio};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::mpsc::{Receiver, SyncSender, sync_channel};
use std::sync::{Arc, Mutex};
use std::thread;
use std::time::{Duration, Instant};

use tempfile::TempDir;

use crate::parallel;
use crate::platform::{Launch, Output, Platform, Processes};

/// The [`Platform`] of the native program.
pub(crate) struct Native {
    start_time: Instant,
    announced: Mutex<BTreeSet<String>>,
    stored: Mutex<Vec<String>>,
    is_interrupted: Arc<AtomicBool>,
}

impl Native {
    pub(crate) fn new() -> Native {
        let (announced, stored, is_interrupted) = Default::default();
        Native { start_time: Instant::now(), announced, stored, is_interrupted }
    }
}

impl Platform for Native {
    fn open(&self, file: &str) -> io::Result<Box<dyn Read + '_>> {
        Ok(if file == "-" { Box::new(io::stdin().lock()) } else { Box::new(File::open(file)?) })
    }

    fn save(&self, file: &str, text: &str) -> io::Result<()> {
        fs::write(file, text)
    }

    fn create_dir(&self, path: &str) -> io::Result<()> {
        fs::create_dir(path)
    }

    fn now(&self) -> Duration {
        self.start_time.elapsed()
    }

    fn test_seeds(&self, seeds: Range<u64>, passes: &(dyn Fn(u64) -> bool + Sync)) {
        /// Each of up to nine servers in a run has three pipes, and macOS often allows only 256 open files.
        const MAX_RUNS_AT_ONCE: u64 = 7;
        parallel::map_until(seeds.start, seeds.end - seeds.start, MAX_RUNS_AT_ONCE, passes, |passes| !passes);
    }

    fn announce(&self, line: &str) {
        if self.announced.lock().expect("a panic aborts").insert(line.to_owned()) {
            // Clears the progress line.
            let clear = if io::stderr().is_terminal() { "\r\x1b[K" } else { "" };
            let _ = writeln!(io::stderr(), "{clear}{line}");
        }
    }

    fn store(&self, text: &str) {
        self.stored.lock().expect("a panic aborts").push(text.to_owned());
    }

    fn stored(&self) -> Vec<String> {
        self.stored.lock().expect("a panic aborts").clone()
    }

    fn catch_interrupt(&self) {
        #[cfg(not(target_arch = "wasm32"))]
        {
            use signal_hook::consts::SIGINT;
            use signal_hook::flag::{register, register_conditional_shutdown};
            // If this fails, Ctrl-C ends the command at once, as it does the second time.
            let (status, flag) = (crate::platform::INTERRUPTED.into(), &self.is_interrupted);
            let _ = register_conditional_shutdown(SIGINT, status, flag.clone())
                .and_then(|_| register(SIGINT, flag.clone()));
        }
    }

    fn is_interrupted(&self) -> bool {
        self.is_interrupted.load(Ordering::SeqCst)
    }

    fn current_dir(&self) -> String {
        env::current_dir().unwrap_or_default().to_string_lossy().into_owned()
    }

    fn is_file(&self, path: &str) -> bool {
        Path::new(path).is_file()
    }

    fn processes(&self) -> Box<dyn Processes + '_> {
        // A program that writes faster than we read has to wait, so that memory stays bounded.
        let (sender, outputs) = sync_channel(1_024);
        Box::new(Children { running: BTreeMap::new(), started: 0, outputs, sender, folder: None })
    }
}

/// Child processes by their number, with one channel for the output of all.
struct Children {
    running: BTreeMap<u32, (Child, ChildStdin)>,
    started: u32,
    outputs: Receiver<Output>,
    sender: SyncSender<Output>,
    folder: Option<TempDir>,
}

impl Children {
    /// Starts a thread that forwards an output stream of the newest process to the channel.
    fn forward(&self, mut source: impl Read + Send + 'static, is_stderr: bool) {
        let (sender, process) = (self.sender.clone(), self.started);
        thread::spawn(move || {
            let mut buffer = vec![0; 1 << 16];
            loop {
                let length = source.read(&mut buffer).unwrap_or_default();
                let output = Output { process, is_stderr, bytes: buffer[..length].to_vec() };
                if sender.send(output).is_err() || length == 0 {
                    return;
                }
            }
        });
    }
}

impl Processes for Children {
    fn start(&mut self, Launch { argv, fields, use_temp_dir }: &Launch) -> io::Result<u32> {
        let mut command = Command::new(&argv[0]);
        command.args(&argv[1..]).stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
        command.envs(fields.iter().map(|fields| ("RAFT_LAB_FIELDS", fields)));
        if *use_temp_dir {
            let folder = self.folder.take().map_or_else(|| TempDir::with_prefix("raft-lab-"), Ok)?;
            command.current_dir(self.folder.insert(folder));
        }
        let mut child = command.spawn()?;
        self.started += 1;
        if let Some(output) = child.stdout.take() {
            self.forward(output, false);
        }
        if let Some(errors) = child.stderr.take() {
            self.forward(errors, true);
        }
        let input = child.stdin.take().expect("it is piped");
        self.running.insert(self.started, (child, input));
        Ok(self.started)
    }

    fn write(&mut self, process: u32, text: &str) {
        if let Some((_, input)) = self.running.get_mut(&process) {
            let _ = input.write_all(text.as_bytes());
        }
    }

    fn receive(&mut self, timeout: Duration) -> Option<Output> {
        self.outputs.recv_timeout(timeout).ok()
    }

    fn status(&mut self, process: u32) -> String {
        let status = self.running.get_mut(&process).and_then(|(child, _)| child.wait().ok());
        status.map(|status| status.to_string()).unwrap_or_default()
    }

    fn kill(&mut self, process: u32) {
        if let Some((mut child, _)) = self.running.remove(&process) {
            // It may have ended already.
            let _ = child.kill();
            let _ = child.wait();
        }
    }
}
