//! An hour in an open page: the memory for its history, and the time to seek in it.

use std::cell::Cell;

use experiment::{Destination, Experiment};
use raft::{Dice, Duration, Time};
use sim::Setup;

thread_local! {
    /// Stored here, because callers outside the wasm can't hold Rust values.
    static RECORDING: Cell<Option<Experiment>> = const { Cell::new(None) };
}

/// Records an experiment with five servers, ten requests per second and log compaction, for the given number of
/// virtual seconds. Returns the number of events.
///
/// # Panics
///
/// If a property of Raft is broken.
#[unsafe(no_mangle)]
pub extern "C" fn record(seconds: u32) -> u32 {
    let load_interval = Some(Duration::from_millis(100));
    let setup = Setup { load_interval, compact_after: Some(250), ..Setup::default() };
    let mut experiment = Experiment::bare(setup).expect("a valid setup");
    let until = Time::ZERO + Duration::from_millis(1_000 * u64::from(seconds));
    experiment.run_until(until, u64::MAX);
    let violations = experiment.judges().violations();
    assert!(violations.is_empty(), "{violations:?}");
    let events = experiment.end().events;
    RECORDING.set(Some(experiment));
    events as u32
}

/// The number of keyframes in the recording.
#[unsafe(no_mangle)]
pub extern "C" fn keyframes() -> u32 {
    with_recording(|experiment| experiment.history().detail().keyframes as u32)
}

/// Goes to a random moment of the recording, chosen by `number`. Returns how many events precede it.
#[unsafe(no_mangle)]
pub extern "C" fn seek(number: u32) -> u32 {
    with_recording(|experiment| {
        let micros = Dice::keyed(1, &[number.into()]).below(experiment.end().at.as_micros());
        let time = Destination::Time(Time::from_micros(micros));
        experiment.go(time).expect("a moment of the branch that one is on");
        experiment.moment().events as u32
    })
}

/// Clones the world and its watchers this many times, as searching and branching do.
#[unsafe(no_mangle)]
pub extern "C" fn clone_world(times: u32) -> u32 {
    with_recording(|experiment| {
        let watched = || (experiment.world().clone(), experiment.history().observer().clone());
        let clones = (0..times).map(|_| std::hint::black_box(watched()));
        clones.map(|(world, _)| world.hosts().len() as u32).sum()
    })
}

fn with_recording<T>(callback: impl FnOnce(&mut Experiment) -> T) -> T {
    let mut recording = RECORDING.take().expect("something is recorded first");
    let result = callback(&mut recording);
    RECORDING.set(Some(recording));
    result
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn seeking_works_in_a_recorded_minute() {
        let events = record(60);
        assert_eq!(u64::from(keyframes()), 1 + u64::from(events) / 4_096);
        let moments: Vec<u32> = (0..10).map(|number| seek(number)).collect();
        assert!(moments.iter().all(|moment| *moment < events), "{moments:?}");
        assert!(moments.iter().any(|moment| *moment != moments[0]), "{moments:?}");
        assert_eq!(clone_world(3), 3 * 5);
    }
}
