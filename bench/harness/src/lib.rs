//! The benchmark of an implementation of Raft.
//!
//! Five servers in one thread exchange messages in memory, in order. The first one leads all the time. Clients keep a
//! window of 16-byte commands outstanding. Disk writes complete at once.
//!
//! A benchmark program takes the arguments `SCENARIO COUNT` and prints one line of numbers, both natively ([`time`],
//! [`count_allocations`]) and in Node.js (`bench/wasm.mjs`).

use std::alloc::{GlobalAlloc, Layout, System};
use std::cell::Cell;
use std::collections::VecDeque;
use std::hint::black_box;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Instant;

/// The number of servers.
pub const SERVERS: u8 = 5;

/// A client's command.
pub type CommandBytes = [u8; 16];

/// How clients send commands.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Load {
    /// The number of outstanding commands.
    pub window: u32,
    /// Whether commands arrive together and each follower gets one message at a time, so that entries travel in
    /// batches. Otherwise each command is sent at once.
    pub batched: bool,
}

/// Five servers of one implementation.
pub trait Implementation: Sized {
    /// The messages between the servers.
    type Message;

    /// Creates the servers, and starts an election on the first one. Its messages go to `queue`.
    fn start(load: Load, queue: &mut VecDeque<Self::Message>) -> Self;

    /// Sends commands to the first server.
    fn propose(&mut self, commands: impl Iterator<Item = CommandBytes>, queue: &mut VecDeque<Self::Message>);

    /// Delivers a message.
    fn receive(&mut self, message: Self::Message, queue: &mut VecDeque<Self::Message>);

    /// The number of commands that the first server has applied.
    fn committed(&self) -> u32;
}

/// How many commands a cluster commits before a new one replaces it. Logs are not compacted here, and an endless log
/// would measure the allocator instead.
const COMMITS_PER_CLUSTER: u32 = 10_000;

/// Runs clusters until `commits` commands are committed. Returns the number of messages.
///
/// # Panics
///
/// If a cluster makes no progress.
pub fn run<C: Implementation>(load: Load, commits: u32) -> u32 {
    let starts = (0..commits).step_by(COMMITS_PER_CLUSTER as usize);
    starts.map(|done| run_cluster::<C>(load, COMMITS_PER_CLUSTER.min(commits - done))).sum()
}

/// A separate function, because a wasm engine switches to optimized code only when a function is called.
#[inline(never)]
fn run_cluster<C: Implementation>(load: Load, commits: u32) -> u32 {
    let mut queue = VecDeque::new();
    let mut cluster = C::start(load, &mut queue);
    while let Some(message) = queue.pop_front() {
        cluster.receive(message, &mut queue);
    }
    let (mut proposed, mut delivered) = (0, 0);
    while cluster.committed() < commits {
        let wanted = cluster.committed() + load.window;
        if proposed < wanted {
            cluster.propose((proposed..wanted).map(command), &mut queue);
            proposed = wanted;
        }
        let message = queue.pop_front().expect("a message is on its way as long as commands wait");
        cluster.receive(message, &mut queue);
        delivered += 1;
    }
    delivered
}

fn command(number: u32) -> CommandBytes {
    u128::from(number).to_le_bytes()
}

/// Runs the scenario given by the arguments, and prints its count and the seconds.
pub fn time(run: impl Fn(&str, u32) -> u32) {
    let (scenario, count) = arguments();
    // The allocator of glibc gives every cluster's memory back to the system, and asks for it again,
    // until it has seen a large block come and go.
    drop(black_box(vec![0u8; 16 << 20]));
    run(&scenario, count);
    let start = Instant::now();
    let counted = run(&scenario, count);
    println!("{counted} {}", start.elapsed().as_secs_f64());
}

/// Runs the scenario given by the arguments, and prints the number of allocations.
///
/// The program's allocator must be [`Counting`].
pub fn count_allocations(run: impl Fn(&str, u32) -> u32) {
    let (scenario, count) = arguments();
    let before = ALLOCATIONS.load(Ordering::Relaxed);
    run(&scenario, count);
    println!("{}", ALLOCATIONS.load(Ordering::Relaxed) - before);
}

fn arguments() -> (String, u32) {
    let mut words = std::env::args().skip(1);
    let scenario = words.next().expect("the scenario, such as 64-batched");
    let count = words.next().and_then(|word| word.parse().ok()).expect("how many commits");
    (scenario, count)
}

impl Load {
    /// The load for a scenario's name: `1`, `64` or `64-batched`.
    ///
    /// # Panics
    ///
    /// If the name is invalid.
    #[must_use]
    pub fn named(scenario: &str) -> Load {
        let number = scenario.strip_suffix("-batched");
        let window = number.unwrap_or(scenario).parse().expect("a window, such as 64 or 64-batched");
        Load { window, batched: number.is_some() }
    }
}

/// The bytes in use. The program's allocator must be [`Counting`].
#[must_use]
pub fn live_bytes() -> u64 {
    LIVE_BYTES.load(Ordering::Relaxed)
}

/// The bytes of all allocations of this thread so far. The program's allocator must be [`Counting`].
#[must_use]
pub fn allocated_bytes() -> u64 {
    ALLOCATED_BYTES.get()
}

thread_local! {
    /// For each thread, because other tests allocate at the same time.
    static ALLOCATED_BYTES: Cell<u64> = const { Cell::new(0) };
}
static ALLOCATIONS: AtomicU64 = AtomicU64::new(0);
static LIVE_BYTES: AtomicU64 = AtomicU64::new(0);

/// The system's allocator, with counters.
pub struct Counting;

// SAFETY: the system's allocator does it all.
unsafe impl GlobalAlloc for Counting {
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        ALLOCATIONS.fetch_add(1, Ordering::Relaxed);
        ALLOCATED_BYTES.set(ALLOCATED_BYTES.get() + layout.size() as u64);
        LIVE_BYTES.fetch_add(layout.size() as u64, Ordering::Relaxed);
        unsafe { System.alloc(layout) }
    }

    unsafe fn dealloc(&self, pointer: *mut u8, layout: Layout) {
        LIVE_BYTES.fetch_sub(layout.size() as u64, Ordering::Relaxed);
        unsafe { System.dealloc(pointer, layout) }
    }

    unsafe fn realloc(&self, pointer: *mut u8, layout: Layout, size: usize) -> *mut u8 {
        ALLOCATIONS.fetch_add(1, Ordering::Relaxed);
        ALLOCATED_BYTES.set(ALLOCATED_BYTES.get() + size as u64);
        LIVE_BYTES.fetch_add(size as u64, Ordering::Relaxed);
        LIVE_BYTES.fetch_sub(layout.size() as u64, Ordering::Relaxed);
        unsafe { System.realloc(pointer, layout, size) }
    }
}
