//! Opens a log file that another Raft implementation has recorded.

use std::pin::Pin;
use std::rc::Rc;

use check::Property;
use experiment::{Destination, Experiment, MarkKind};
use raft::ServerId;
use scenario::{Scenario, Text, replayed};
use sim::{HarmlessMistake, Mistake, Moment, Suspicion};
use trace::{Reader, Run as Recorded};

use super::{InProgress, LoadState};
use crate::Player;
use crate::log_sources::LogSources;
use crate::run::MAX_EVENTS_PER_FRAME;
use crate::scene::Scene;

/// A chunk of a file. Sessions and scenarios come in one chunk.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct FileChunk {
    /// The name of the file that the chunk belongs to.
    pub name: String,
    /// The size of the whole file, in bytes.
    pub size: u64,
    /// The offset of the chunk, in bytes.
    pub from: u64,
    /// The content of the chunk.
    pub bytes: Vec<u8>,
}

/// An open log file from another Raft implementation, with all the runs that it records.
#[derive(Default)]
pub struct OpenLog {
    /// The file's name.
    pub name: String,
    /// Each run, and whether it contains a wrong decision or a broken guarantee.
    pub runs: Vec<(Recorded, bool)>,
    /// For each run, the first mistake that is harmless (see `Mistake::is_harmless`), if there is one.
    pub harmless: Vec<Option<HarmlessMistake>>,
    /// The first suspicious decision in each run.
    pub suspicions: Vec<Option<Suspicion>>,
    /// For each file, the index in `runs` of its first run, and the file's other data. The file's runs have been moved to `runs`.
    files: Vec<(usize, trace::File)>,
}

impl OpenLog {
    /// The file that contains the run with the index `run`. The returned file's list of runs is empty, because those runs were moved to
    /// `OpenLog::runs`.
    pub fn file_of(&self, run: usize) -> Option<&trace::File> {
        self.files.iter().rfind(|(before, _)| *before <= run).map(|(_, file)| file)
    }
}

/// A log file that is being opened.
pub struct IncomingLog {
    name: String,
    size: u64,
    stage: LogStage,
}

enum LogStage {
    Reading { reader: Box<Reader>, read: u64 },
    Ordering(Pin<Box<dyn Future<Output = Result<trace::File, trace::Problem>>>>),
    Replaying(Box<Replaying>),
}

/// The second stage of opening a log file. All runs in the file are replayed, one after the other, to find the decisions that Raft doesn't
/// allow.
struct Replaying {
    log: OpenLog,
    /// The runs that are still to be replayed, last one first.
    waiting: Vec<Recorded>,
    current: Option<(Recorded, Experiment)>,
    /// The run to show, with its index: the first run with a wrong decision, or else the first with a suspicious decision, or else the
    /// first run.
    shown: Option<(usize, Experiment)>,
    /// How many of the `total` events have been replayed.
    done: usize,
    total: usize,
}

impl IncomingLog {
    /// The maximum size of a log file. The events of a larger file would not fit into the memory of a browser tab.
    pub const MAX_BYTES: u64 = 500_000_000;

    /// Starts to read a file, given the file's first chunk.
    pub fn new(FileChunk { name, size, bytes, .. }: &FileChunk) -> IncomingLog {
        let mut reader = Box::new(Reader::new());
        reader.push(bytes);
        let stage = LogStage::Reading { reader, read: bytes.len() as u64 };
        IncomingLog { name: name.clone(), size: *size, stage }
    }

    /// Starts to replay files that have already been parsed. Each file comes with its name.
    pub fn read(files: Vec<(String, trace::File)>) -> IncomingLog {
        let name = files.iter().map(|(name, _)| &**name).collect::<Vec<_>>().join(", ");
        let stage = LogStage::Replaying(Box::new(Replaying::new(name.clone(), files)));
        IncomingLog { name, size: 0, stage }
    }

    /// Continues opening the file for one animation frame. Once all runs have been replayed, returns three values: the opened file, the
    /// index of the run to show, and that run's replay.
    fn poll(&mut self) -> Result<Option<(OpenLog, usize, Experiment)>, String> {
        match &mut self.stage {
            LogStage::Reading { read, .. } if *read < self.size => Ok(None),
            LogStage::Reading { reader, .. } => {
                self.stage = LogStage::Ordering(Box::pin(std::mem::take(reader).finish_with_pauses()));
                self.poll()
            }
            LogStage::Ordering(ordering) => {
                let Some(file) = pauses::go_on(ordering.as_mut()) else { return Ok(None) };
                let file = file.map_err(|problem| problem.to_string())?;
                let name = self.name.clone();
                self.stage = LogStage::Replaying(Box::new(Replaying::new(name.clone(), vec![(name, file)])));
                Ok(None)
            }
            LogStage::Replaying(replaying) => Ok(replaying.poll()),
        }
    }
}

impl InProgress for IncomingLog {
    /// Reading the file accounts for the first 50 percent, and replaying it for the rest, because the two stages take about equally long.
    fn percent(&self) -> u64 {
        match &self.stage {
            LogStage::Reading { read, .. } => 50 * read / self.size.max(1),
            LogStage::Ordering(_) => 50,
            LogStage::Replaying(replaying) => 50 + 50 * replaying.done as u64 / replaying.total.max(1) as u64,
        }
    }

    fn read_chunk(&mut self, part: &FileChunk) {
        if let LogStage::Reading { reader, read } = &mut self.stage
            && (&self.name, self.size, *read) == (&part.name, part.size, part.from)
        {
            reader.push(&part.bytes);
            *read += part.bytes.len() as u64;
        }
    }

    fn advance(mut self: Box<Self>, player: &mut Player) {
        match self.poll() {
            Ok(None) => player.opening.incoming = Some(self),
            Ok(Some((log, index, experiment))) => player.show_run(Rc::new(log), index, experiment),
            Err(problem) => player.notify(format!("Can't open {}: {problem}", self.name)),
        }
    }
}

impl Replaying {
    fn new(name: String, mut files: Vec<(String, trace::File)>) -> Replaying {
        let (mut waiting, mut first_runs, has_several) = (Vec::new(), Vec::new(), 1 < files.len());
        for (file, content) in &mut files {
            first_runs.push(waiting.len());
            for mut run in std::mem::take(&mut content.runs) {
                if has_several {
                    run.name = Some(run.name.map_or_else(|| file.clone(), |run| format!("{file}: {run}")));
                }
                waiting.push(run);
            }
        }
        waiting.reverse();
        let total = waiting.iter().map(|run| run.trace.reports().len()).sum();
        let files = first_runs.into_iter().zip(files.into_iter().map(|(_, file)| file)).collect();
        let log = OpenLog { name, files, ..OpenLog::default() };
        Replaying { log, waiting, current: None, shown: None, done: 0, total }
    }

    fn poll(&mut self) -> Option<(OpenLog, usize, Experiment)> {
        let mut work = 0;
        while work < MAX_EVENTS_PER_FRAME {
            let Some((_, experiment)) = &mut self.current else {
                let Some(run) = self.waiting.pop() else {
                    let (index, experiment) = self.shown.take()?;
                    return Some((std::mem::take(&mut self.log), index, experiment));
                };
                let experiment = replay(&self.log.name, &run);
                // Preparing a replay takes about a tenth as long as the replay itself.
                work += run.trace.reports().len() as u64 / 10;
                self.current = Some((run, experiment));
                continue;
            };
            self.done += 1;
            work += 1;
            if !experiment.step() {
                self.finish_run();
            }
        }
        None
    }

    /// Records the result of the run that has ended.
    fn finish_run(&mut self) {
        let Some((run, experiment)) = self.current.take() else {
            return;
        };
        self.log.harmless.push(experiment.world().harmless_mistakes().first().copied());
        self.log.suspicions.push(experiment.world().suspicions().first().copied());
        let weight = |run: &Experiment| {
            let is_wrong = first_failure(run).is_some();
            (is_wrong, !is_wrong && !run.world().suspicions().is_empty())
        };
        let (is_wrong, _) = weight(&experiment);
        if self.shown.as_ref().is_none_or(|(_, shown)| weight(shown) < weight(&experiment)) {
            self.shown = Some((self.log.runs.len(), experiment));
        }
        self.log.runs.push((run, is_wrong));
    }
}

/// A run of the open log file that is being replayed, because the visitor has chosen it.
struct ChosenRun {
    log: Rc<OpenLog>,
    index: usize,
    experiment: Experiment,
    /// How many events have been replayed.
    done: u64,
}

impl InProgress for ChosenRun {
    fn percent(&self) -> u64 {
        (100 * self.done / self.log.runs[self.index].0.trace.reports().len().max(1) as u64).min(100)
    }

    fn advance(mut self: Box<Self>, player: &mut Player) {
        if (0..MAX_EVENTS_PER_FRAME).all(|_| self.experiment.step()) {
            self.done += MAX_EVENTS_PER_FRAME;
            player.opening.incoming = Some(self);
        } else {
            player.opening.incoming = None;
            player.show_run(self.log, self.index, self.experiment);
        }
    }
}

/// Creates a run that replays a recorded run from its beginning. The name `file` becomes the title.
pub(super) fn replay(file: &str, run: &Recorded) -> Experiment {
    let scenario = Scenario { title: Text::new(file), setup: replayed(run), lines: Vec::new() };
    Experiment::new(scenario).expect("the reader checks the number of servers")
}

/// A decision of another implementation that Raft doesn't allow.
pub struct WrongDecision {
    /// The moment just after the decision.
    pub moment: Moment,
    /// The server that made the decision.
    pub server: ServerId,
    /// The line of the log file that records the decision.
    pub line: u32,
    /// What is wrong with the decision.
    pub mistake: Mistake,
}

/// The wrong decisions on the run's current branch, oldest first. The later wrong decisions are mostly consequences of the first.
pub fn mistakes(run: &Experiment) -> impl Iterator<Item = WrongDecision> {
    run.timeline().marks().filter_map(|mark| match mark.kind {
        MarkKind::Mistake(server, line, mistake) => {
            Some(WrongDecision { moment: mark.from, server, line, mistake })
        }
        _ => None,
    })
}

/// Returns the moment of the first action on this branch, if there is one. From that moment on, the run no longer replays the log file, and
/// the playground's own Raft implementation runs the servers.
pub fn taken_over(run: &Experiment) -> Option<Moment> {
    let actions = run.history().actions(run.branch().id()).ok()?;
    actions.first().map(|first| first.moment)
}

/// The first broken guarantee on this branch.
pub fn broken_guarantee(run: &Experiment) -> Option<(Property, Moment)> {
    run.timeline().marks().find_map(|mark| match mark.kind {
        MarkKind::Violation(property) => Some((property, mark.from)),
        _ => None,
    })
}

/// The moment of the first wrong decision. If no decision is known to be wrong, the moment at which a guarantee first breaks.
pub(super) fn first_failure(run: &Experiment) -> Option<Moment> {
    let decided = mistakes(run).next().map(|wrong| wrong.moment);
    decided.or_else(|| broken_guarantee(run).map(|(_, moment)| moment))
}

impl Player {
    /// Starts to open a log file. The current run stays visible until the file has been replayed.
    pub fn open_log(&mut self, log: IncomingLog) {
        self.stop();
        self.opening.sync(self.runs);
        self.opening.incoming = Some(Box::new(log));
    }

    /// Whether the run comes from the log file of another implementation. The learner's servers in *Write Raft* don't count.
    pub fn shows_trace(&self) -> bool {
        self.world().setup().trace.is_some() && !self.has_guests()
    }

    /// Reads the next chunk of the log that is being opened.
    pub fn read_chunk(&mut self, part: &FileChunk) {
        self.opening.incoming.iter_mut().for_each(|log| log.read_chunk(part));
    }

    /// The open log file, and the index of the run in it that is shown.
    pub fn log(&self) -> Option<(&OpenLog, usize)> {
        self.opening.log.as_ref().map(|(log, shown)| (&**log, *shown))
    }

    /// The files that the shown log consists of.
    pub fn sources_of_log(&self) -> &LogSources {
        &self.reading.log_sources
    }

    /// Shows another run of the open log file. A long run takes several frames to replay.
    pub fn choose_run(&mut self, index: usize) {
        let Some((log, _)) = self.opening.log.clone() else {
            return;
        };
        if let Some((run, _)) = log.runs.get(index) {
            let experiment = replay(&log.name, run);
            Box::new(ChosenRun { log, index, experiment, done: 0 }).advance(self);
        }
    }

    /// Shows a run that has been replayed, and goes to its first wrong decision. If there is none, goes to the first suspicious decision,
    /// or else to the beginning.
    fn show_run(&mut self, log: Rc<OpenLog>, index: usize, experiment: Experiment) {
        let suspicion = experiment.world().suspicions().first();
        let wrong = first_failure(&experiment).or(suspicion.map(|one| one.moment()));
        self.reopen(experiment);
        self.scene = Scene::Frame;
        let sources = log.file_of(index).into_iter().flat_map(|file| &file.sources);
        self.reading.log_sources =
            LogSources(sources.map(|source| (source.lines_before, source.name.clone())).collect());
        self.opening =
            LoadState { log: Some((log, index)), run_number: self.runs, ..std::mem::take(&mut self.opening) };
        self.go(wrong.map_or(Destination::Beginning, Destination::Moment));
    }
}
