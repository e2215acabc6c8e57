//! Prints lines, and says what is going on whenever there has been none for a while.

use std::io::{self, Write};
use std::sync::{Arc, LazyLock, Mutex, MutexGuard, PoisonError, Weak};
use std::thread;
use std::time::{Duration, Instant};

const MAX_SILENCE: Duration = Duration::from_secs(20);
const MAX_DETAIL: usize = 120;

static ACTIVITIES: Mutex<Vec<Weak<Activity>>> = Mutex::new(Vec::new());
static LAST_LINE: LazyLock<Mutex<Instant>> = LazyLock::new(|| Mutex::new(Instant::now()));

/// Locks a value that stays usable after a panic in another thread.
pub fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Prints a line. Unlike `println!`, it doesn't panic when the output is closed (`… | head`).
pub fn print(line: &str) {
    *lock(&LAST_LINE) = Instant::now();
    let _ = writeln!(io::stdout(), "{line}");
}

/// Something that takes time. It is over when it is dropped.
pub struct Activity {
    what: String,
    start: Instant,
    detail: Mutex<String>,
}

impl Activity {
    /// Begins one, such as "compiling the page".
    pub fn begin(what: &str) -> Arc<Activity> {
        let activity =
            Arc::new(Activity { what: what.to_owned(), start: Instant::now(), detail: Mutex::default() });
        let mut all = lock(&ACTIVITIES);
        all.retain(|other| other.strong_count() > 0);
        all.push(Arc::downgrade(&activity));
        activity
    }

    /// Says how far it is.
    pub fn update(&self, detail: &str) {
        *lock(&self.detail) = ": ".chars().chain(detail.chars().take(MAX_DETAIL)).collect();
    }
}

/// A line for each activity.
pub fn current() -> Vec<String> {
    let line = |one: Arc<Activity>| {
        format!("{} ({} s){}", one.what, one.start.elapsed().as_secs(), lock(&one.detail))
    };
    lock(&ACTIVITIES).iter().filter_map(Weak::upgrade).map(line).collect()
}

/// From now on, prints the activities after each silence, with or without a terminal.
pub fn keep_reporting() {
    thread::spawn(|| {
        loop {
            thread::sleep(Duration::from_secs(1));
            report(&mut lock(&LAST_LINE), Instant::now(), io::stdout());
        }
    });
}

fn report(last_line: &mut Instant, now: Instant, mut output: impl Write) {
    if *last_line + MAX_SILENCE <= now {
        *last_line = now;
        current().iter().for_each(|line| _ = writeln!(output, "  … {line}"));
    }
}

/// Prints nothing while `dialog` talks to the user. It must not call [`print()`].
pub fn hold<T>(dialog: impl FnOnce() -> T) -> T {
    let (_activity, _silence) = (Activity::begin("waiting for you in the terminal"), lock(&LAST_LINE));
    dialog()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_activity_is_reported_every_twenty_seconds_until_it_is_over() {
        let (start, activity) = (Instant::now(), Activity::begin("baking"));
        activity.update("3 of 4");
        let mut last_line = start;
        let mut is_reported = |second: &u64| {
            let mut output = Vec::new();
            report(&mut last_line, start + Duration::from_secs(*second), &mut output);
            String::from_utf8(output)
                .unwrap()
                .lines()
                .any(|line| line.contains("baking") && line.ends_with(": 3 of 4"))
        };
        assert_eq!(Vec::from_iter((0..70).filter(&mut is_reported)), [20, 40, 60]);
        drop(activity);
        assert!(!is_reported(&100));
    }
}
