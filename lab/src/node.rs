//! The command in the npm package: WebAssembly in Node.js. `lab/node/raft-lab.mjs` runs it.

use std::io::{self, ErrorKind, Read, Write};
use std::ops::Range;
use std::panic;
use std::time::Duration;

use wasm_bindgen::prelude::*;

use crate::machine::{Launch, Machine, Output, Processes};
use crate::screen::Terminal;
use crate::{arguments, finish, obey_on};

#[wasm_bindgen]
extern "C" {
    /// What `raft-lab.mjs` does for the command.
    #[derive(Clone)]
    pub type Node;
    #[wasm_bindgen(method)]
    fn now(this: &Node) -> f64;
    #[wasm_bindgen(method, catch)]
    fn open(this: &Node, file: &str) -> Result<i32, Problem>;
    #[wasm_bindgen(method, catch)]
    fn read(this: &Node, file: i32, part: &mut [u8]) -> Result<usize, Problem>;
    #[wasm_bindgen(method, catch)]
    fn write(this: &Node, file: i32, part: &[u8]) -> Result<usize, Problem>;
    #[wasm_bindgen(method, catch)]
    fn save(this: &Node, file: &str, text: &str) -> Result<(), Problem>;
    #[wasm_bindgen(method)]
    fn test(this: &Node, count: f64, passes: &dyn Fn(f64) -> bool);
    #[wasm_bindgen(method)]
    fn announce(this: &Node, line: &str);
    #[wasm_bindgen(method)]
    fn keep(this: &Node, text: &str);
    #[wasm_bindgen(method)]
    fn kept(this: &Node) -> Vec<String>;
    #[wasm_bindgen(method, js_name = catchInterrupt)]
    fn catch_interrupt(this: &Node);
    #[wasm_bindgen(method, js_name = isInterrupted)]
    fn is_interrupted(this: &Node) -> bool;
    #[wasm_bindgen(method)]
    fn folder(this: &Node) -> String;
    #[wasm_bindgen(method, js_name = isFile)]
    fn is_file(this: &Node, path: &str) -> bool;
    #[wasm_bindgen(method, js_name = newFolder)]
    fn new_folder(this: &Node);
    #[wasm_bindgen(method, catch)]
    fn start(
        this: &Node,
        words: Vec<String>,
        fields: Option<String>,
        own_folder: bool,
    ) -> Result<u32, Problem>;
    #[wasm_bindgen(method)]
    fn tell(this: &Node, process: u32, text: &str);
    #[wasm_bindgen(method)]
    fn hear(this: &Node, within_ms: f64) -> Option<Heard>;
    #[wasm_bindgen(method)]
    fn status(this: &Node, process: u32) -> String;
    #[wasm_bindgen(method)]
    fn kill(this: &Node, process: u32);

    /// An error of the operating system.
    type Problem;
    #[wasm_bindgen(method, getter)]
    fn code(this: &Problem) -> Option<String>;
    #[wasm_bindgen(method, getter)]
    fn message(this: &Problem) -> String;

    /// What a process has written.
    type Heard;
    #[wasm_bindgen(method, getter)]
    fn process(this: &Heard) -> u32;
    #[wasm_bindgen(method, getter, js_name = isError)]
    fn is_error(this: &Heard) -> bool;
    #[wasm_bindgen(method, getter)]
    fn bytes(this: &Heard) -> Vec<u8>;
}

/// Runs the command, and returns the exit status.
#[wasm_bindgen]
pub fn run(words: Vec<String>, colours: bool, node: Node) -> u8 {
    let (mut results, mut problems) =
        (NodeFile { node: &node, number: 1 }, NodeFile { node: &node, number: 2 });
    let told = node.clone();
    panic::set_hook(Box::new(move |panic| {
        let _ = writeln!(NodeFile { node: &told, number: 2 }, "{panic}");
    }));
    let words: Vec<&str> = words.iter().map(String::as_str).collect();
    let screen = Terminal::new(&mut results, &mut problems, colours);
    finish(arguments::parse_portable(&words, ""), |command, screen| obey_on(&node, command, screen), screen)
}

/// An open file.
struct NodeFile<'a> {
    node: &'a Node,
    number: i32,
}

impl Read for NodeFile<'_> {
    fn read(&mut self, part: &mut [u8]) -> io::Result<usize> {
        Ok(self.node.read(self.number, part)?)
    }
}

impl Write for NodeFile<'_> {
    fn write(&mut self, part: &[u8]) -> io::Result<usize> {
        Ok(self.node.write(self.number, part)?)
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

impl From<Problem> for io::Error {
    fn from(problem: Problem) -> io::Error {
        let is_closed = problem.code().as_deref() == Some("EPIPE");
        io::Error::new(if is_closed { ErrorKind::BrokenPipe } else { ErrorKind::Other }, problem.message())
    }
}

impl Machine for Node {
    fn open(&self, file: &str) -> io::Result<Box<dyn Read + '_>> {
        let number = if file == "-" { 0 } else { self.open(file)? };
        Ok(Box::new(NodeFile { node: self, number }))
    }

    fn save(&self, file: &str, text: &str) -> io::Result<()> {
        Ok(self.save(file, text)?)
    }

    fn now(&self) -> Duration {
        Duration::from_secs_f64(self.now() / 1e3)
    }

    fn test(&self, seeds: Range<u64>, passes: &(dyn Fn(u64) -> bool + Sync)) {
        self.test((seeds.end - seeds.start) as f64, &|done| passes(seeds.start + done as u64));
    }

    fn announce(&self, line: &str) {
        self.announce(line);
    }

    fn keep(&self, text: &str) {
        self.keep(text);
    }

    fn kept(&self) -> Vec<String> {
        self.kept()
    }

    fn catch_interrupt(&self) {
        self.catch_interrupt();
    }

    fn is_interrupted(&self) -> bool {
        self.is_interrupted()
    }

    fn folder(&self) -> String {
        self.folder()
    }

    fn is_file(&self, path: &str) -> bool {
        self.is_file(path)
    }

    fn processes(&self) -> Box<dyn Processes + '_> {
        // A thread has one group of processes at a time.
        self.new_folder();
        Box::new(self)
    }
}

impl Processes for &Node {
    fn start(&mut self, launch: &Launch) -> io::Result<u32> {
        let Launch { words, fields, has_own_folder } = launch.clone();
        Ok(Node::start(self, words, fields, has_own_folder)?)
    }

    fn write(&mut self, process: u32, text: &str) {
        self.tell(process, text);
    }

    fn next(&mut self, within: Duration) -> Option<Output> {
        let heard = self.hear(within.as_secs_f64() * 1e3)?;
        Some(Output { process: heard.process(), is_error: heard.is_error(), bytes: heard.bytes() })
    }

    fn status(&mut self, process: u32) -> String {
        Node::status(self, process)
    }

    fn kill(&mut self, process: u32) {
        Node::kill(self, process);
    }
}
