//! Parses the command line.

use std::ops::RangeInclusive;

use guests::FAULTS;
use homework::Number;
use planner::FormField;
use raft::Flaw;
use trials::{Question, Survey};

use crate::adapter::ADAPTERS;
use crate::swarm::Target;
use crate::{catch, check_codes, experiment, explore, incident, plan, run, swarm, trace, r#try};

/// A parsed command.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Subcommand {
    /// Run scenarios.
    Run(run::Options),
    /// Run the swarm.
    Swarm(swarm::Options),
    /// Run an experiment.
    Experiment(experiment::Options),
    /// Visit everything that can happen.
    Explore(explore::Options),
    /// Catch flaws with scenarios.
    Catch(catch::Options),
    /// Check the completion codes of a class.
    CheckCodes(check_codes::Options),
    /// A command that the npm package has, too.
    Portable(Portable),
}

/// A command that also runs in Node.js.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Portable {
    /// Print a help text.
    Help(String),
    /// Replay logs of other implementations.
    Trace(trace::Options),
    /// Read the logs of a real cluster.
    Incident(incident::Options),
    /// Simulate a planned cluster.
    Plan(plan::Options),
    /// Try servers of another implementation.
    Try(r#try::Options),
    /// Print the adapter for this language.
    Adapter(&'static str),
}

const USAGE: &str = "\
raft-lab run FILE…         run scenarios (raft-lab run --help)
raft-lab swarm             run random clusters under random faults (raft-lab swarm --help)
raft-lab experiment NAME   measure something in many runs (raft-lab experiment --help)
raft-lab explore           visit everything that can happen within bounds (raft-lab explore --help)
raft-lab catch FILE        count the flaws that your scenarios catch (raft-lab catch --help)
raft-lab check-codes FILE  check the completion codes of a class (raft-lab check-codes --help)
";

const PORTABLE_USAGE: &str = "\
raft-lab incident FILE…    see why a real cluster lost its leader (raft-lab incident --help)
raft-lab plan              simulate a cluster that you plan (raft-lab plan --help)
raft-lab trace FILE…       find the first mistake in the log of your own Raft (raft-lab trace --help)
raft-lab try -- PROGRAM    try your own Raft under simulated faults (raft-lab try --help)
raft-lab adapter LANGUAGE  print what your program needs for that
";

/// Parses the arguments.
///
/// # Errors
///
/// What is invalid, and what is valid instead.
pub(crate) fn parse(words: &[String]) -> Result<Subcommand, String> {
    let words: Vec<&str> = words.iter().map(String::as_str).collect();
    match words.as_slice() {
        ["run", words @ ..] => parse_run(words),
        ["swarm", words @ ..] => parse_swarm(words),
        ["experiment", words @ ..] => parse_experiment(words),
        ["explore", words @ ..] => parse_explore(words),
        ["catch", words @ ..] => parse_catch(words),
        ["check-codes", words @ ..] => parse_check_codes(words),
        words => parse_portable(words, USAGE).map(Subcommand::Portable),
    }
}

/// Parses the arguments of a command that also runs in Node.js.
///
/// # Errors
///
/// What is invalid, and what is valid instead: these commands, and those in `others`.
pub(crate) fn parse_portable(words: &[&str], others: &str) -> Result<Portable, String> {
    match words {
        ["trace", words @ ..] => parse_trace(words),
        ["incident", words @ ..] => parse_incident(words),
        ["plan", words @ ..] => parse_plan(words),
        ["try", words @ ..] => parse_try(words),
        ["adapter", words @ ..] => parse_adapter(words),
        ["help" | "--help" | "-h"] => Ok(Portable::Help(format!("{others}{PORTABLE_USAGE}"))),
        [] => Err(format!("no command given. Commands:\n{others}{PORTABLE_USAGE}")),
        [word, ..] => Err(format!("unknown command `{word}`. Commands:\n{others}{PORTABLE_USAGE}")),
    }
}

/// The command that prints a help text.
fn help(text: String) -> Subcommand {
    Subcommand::Portable(Portable::Help(text))
}

fn parse_run(words: &[&str]) -> Result<Subcommand, String> {
    let mut options = run::Options::default();
    let mut words = Arguments::new(words);
    while let Some(word) = words.next()? {
        match word {
            Argument::Plain(file) => options.files.push(file.to_owned()),
            Argument::Option("--why") => options.why = true,
            Argument::Option("--all") => (options.why, options.all) = (true, true),
            Argument::Option("--json") => options.json = true,
            Argument::Option("--answer") => options.answers.push(words.value("--answer")?.to_owned()),
            Argument::Option("--help" | "-h") => return Ok(help(run::help())),
            Argument::Option(other) => {
                return Err(format!(
                    "unknown option `{other}`: `run` takes --why, --all, --json, --answer and --help"
                ));
            }
        }
    }
    if options.files.is_empty() {
        return Err("`run` needs a FILE, or `-` for standard input, as in \
                    `raft-lab run log-figure-8`"
            .to_owned());
    }
    Ok(Subcommand::Run(options))
}

fn parse_swarm(words: &[&str]) -> Result<Subcommand, String> {
    let (mut seeds, mut from, mut seconds, mut target) = (None, None, None, Target::NoFlaw);
    let mut words = Arguments::new(words);
    while let Some(word) = words.next()? {
        match word {
            Argument::Option("--seeds") => seeds = Some(words.number("--seeds", 1..=1_000_000_000)?),
            Argument::Option("--from") => from = Some(words.number("--from", 0..=u64::MAX)?),
            Argument::Option("--seconds") => seconds = Some(words.number("--seconds", 1..=3_600)?),
            Argument::Option(option @ ("--flaw" | "--flaws")) => {
                if target != Target::NoFlaw {
                    return Err("use either --flaw NAME once, or --flaws".to_owned());
                }
                target = if option == "--flaws" {
                    Target::EveryFlaw
                } else {
                    Target::Flaw(flaw(words.value(option)?)?)
                };
            }
            Argument::Option("--help" | "-h") => return Ok(help(swarm::HELP.to_owned())),
            Argument::Option(other) | Argument::Plain(other) => {
                return Err(format!(
                    "unknown argument `{other}`: `swarm` takes --seeds N, --from SEED, --seconds S, \
                     --flaw NAME, --flaws and --help"
                ));
            }
        }
    }
    if target == Target::EveryFlaw && from.is_some() {
        return Err("--from does not work with --flaws, which always starts with the first seed; \
                    use it with --flaw NAME"
            .to_owned());
    }
    let (seeds, from) = (seeds.unwrap_or(target.seeds()), from.unwrap_or(1));
    match from.checked_add(seeds - 1) {
        Some(_) => Ok(Subcommand::Swarm(swarm::Options { target, seeds, from, seconds })),
        None => {
            Err(format!("{seeds} seeds are too many with --from {from}: the highest seed is {}", u64::MAX))
        }
    }
}

fn parse_experiment(words: &[&str]) -> Result<Subcommand, String> {
    let (mut names, mut trials, mut csv) = (Vec::new(), Survey::TRIALS, false);
    let mut words = Arguments::new(words);
    while let Some(word) = words.next()? {
        match word {
            Argument::Plain(name) => names.push(name),
            Argument::Option("--trials") => trials = words.number("--trials", 1..=100_000)?,
            Argument::Option("--csv") => csv = true,
            Argument::Option("--help" | "-h") => return Ok(help(experiment::help())),
            Argument::Option(other) => {
                return Err(format!(
                    "unknown option `{other}`: `experiment` takes --trials N, --csv and --help"
                ));
            }
        }
    }
    let known = Question::ALL.map(Question::name).join(", ");
    let (name, file) = match names[..] {
        [name] => (name, None),
        [name, file] => (name, Some(file.to_owned())),
        _ => return Err(format!("`experiment` needs a NAME and takes one FILE. Names: {known}")),
    };
    let question =
        Question::named(name).ok_or_else(|| format!("unknown experiment `{name}`. Names: {known}"))?;
    Ok(Subcommand::Experiment(experiment::Options { question, file, trials, csv }))
}

fn parse_explore(words: &[&str]) -> Result<Subcommand, String> {
    let mut options = explore::Options { file: None, timeouts: 2, requests: 1, crashes: 0 };
    let mut words = Arguments::new(words);
    while let Some(word) = words.next()? {
        let mut count = |name| words.number(name, 0..=9).map(|count| count as u8);
        match word {
            Argument::Plain(file) if options.file.is_none() => options.file = Some(file.to_owned()),
            Argument::Option("--timeouts") => options.timeouts = count("--timeouts")?,
            Argument::Option("--requests") => options.requests = count("--requests")?,
            Argument::Option("--crashes") => options.crashes = count("--crashes")?,
            Argument::Option("--help" | "-h") => return Ok(help(explore::HELP.to_owned())),
            Argument::Option(other) | Argument::Plain(other) => {
                return Err(format!(
                    "unknown argument `{other}`: `explore` takes one FILE, --timeouts N, --requests N, --crashes N \
                     and --help"
                ));
            }
        }
    }
    Ok(Subcommand::Explore(options))
}

fn parse_trace(words: &[&str]) -> Result<Portable, String> {
    let mut options = trace::Options::default();
    let mut words = Arguments::new(words);
    while let Some(word) = words.next()? {
        match word {
            Argument::Plain(file) => options.files.push(file.to_owned()),
            Argument::Option("--json") => options.json = true,
            Argument::Option("--fields") => {
                let names = words.value("--fields")?;
                options.names = ::trace::Names::parse(names).map_err(|why| format!("--fields: {why}"))?;
            }
            Argument::Option("--help" | "-h") => return Ok(Portable::Help(trace::HELP.to_owned())),
            Argument::Option(other) => {
                return Err(format!(
                    "unknown option `{other}`: `trace` takes --json, --fields NAMES and --help"
                ));
            }
        }
    }
    if options.files.is_empty() {
        return Err(
            "`trace` needs a FILE, or `-` for standard input, as in `raft-lab trace test.log`".to_owned()
        );
    }
    Ok(Portable::Trace(options))
}

fn parse_incident(words: &[&str]) -> Result<Portable, String> {
    let mut options = incident::Options::default();
    let mut words = Arguments::new(words);
    while let Some(word) = words.next()? {
        match word {
            Argument::Plain(file) => options.files.push(file.to_owned()),
            Argument::Option("--json") => options.json = true,
            Argument::Option("--svg") => options.svg = Some(words.value("--svg")?.to_owned()),
            Argument::Option("--invent-names") => options.invents_names = true,
            Argument::Option("--region") => options.region = Some(words.number("--region", 0..=u64::MAX)?),
            Argument::Option("--help" | "-h") => return Ok(Portable::Help(incident::HELP.to_owned())),
            Argument::Option(other) => {
                return Err(format!(
                    "unknown option `{other}`: `incident` takes --json, --svg FILE, --invent-names, --region N and --help"
                ));
            }
        }
    }
    if options.files.is_empty() {
        return Err(
            "`incident` needs a FILE, or `-` for standard input, as in `raft-lab incident etcd-*.log`"
                .to_owned(),
        );
    }
    Ok(Portable::Incident(options))
}

fn parse_plan(words: &[&str]) -> Result<Portable, String> {
    let mut options = plan::Options::default();
    let mut words = Arguments::new(words);
    while let Some(word) = words.next()? {
        match word {
            Argument::Option("--json") => options.json = true,
            Argument::Option("--svg") => options.svg = Some(words.value("--svg")?.to_owned()),
            Argument::Option("--scenario") => options.scenario = Some(words.value("--scenario")?.to_owned()),
            Argument::Option("--help" | "-h") => return Ok(Portable::Help(plan::help())),
            Argument::Option(other) | Argument::Plain(other) => {
                let field =
                    FormField::ALL.into_iter().find(|field| other.strip_prefix("--") == Some(field.name()));
                let field = field.ok_or_else(|| {
                    format!("unknown argument `{other}`: `raft-lab plan --help` lists the options")
                })?;
                options.form = options.form.with(field, words.value(other)?);
            }
        }
    }
    Ok(Portable::Plan(options))
}

fn parse_try(words: &[&str]) -> Result<Portable, String> {
    // Everything after `--` or the name of the program is the program's.
    let own = words.iter().position(|word| *word == "--").unwrap_or(words.len());
    let program: Vec<String> = words[own..].iter().skip(1).map(|word| (*word).to_owned()).collect();
    let all = FAULTS.map(|(name, _)| name);
    let mut options =
        r#try::Options { program, servers: 3, seeds: 200, from: 1, seconds: 10, faults: None, fields: None };
    let mut words = Arguments::new(&words[..own]);
    while let Some(word) = words.next()? {
        match word {
            Argument::Option("--servers") => options.servers = words.number("--servers", 1..=9)? as u8,
            Argument::Option("--seeds") => options.seeds = words.number("--seeds", 1..=1_000_000_000)?,
            Argument::Option("--from") => options.from = words.number("--from", 0..=1_000_000_000)?,
            Argument::Option("--seconds") => options.seconds = words.number("--seconds", 1..=3_600)?,
            Argument::Option("--faults") => {
                let named = |name: &str| {
                    let known = all.iter().copied().find(|known| *known == name);
                    known
                        .ok_or_else(|| format!("unknown fault `{name}`. Faults: {}, or none", all.join(", ")))
                };
                let names = words.value("--faults")?.split(',').filter(|name| *name != "none");
                options.faults = Some(names.map(named).collect::<Result<_, _>>()?);
            }
            Argument::Option("--fields") => {
                let fields = words.value("--fields")?;
                let is_pair = |pair: &str| pair.split_once('=').is_some_and(|(field, _)| !field.is_empty());
                if !fields.split(',').all(is_pair) {
                    return Err(format!(
                        "--fields needs pairs such as currentTerm=term,votedFor=vote, not `{fields}`"
                    ));
                }
                options.fields = Some(fields.to_owned());
            }
            Argument::Option("--help" | "-h") => return Ok(Portable::Help(r#try::HELP.to_owned())),
            Argument::Option(other) => {
                return Err(format!(
                    "unknown option `{other}`: `try` takes --servers N, --seeds N, --from SEED, --seconds S, \
                     --faults NAMES, --fields NAMES and --help"
                ));
            }
            Argument::Plain(other) => {
                return Err(format!("write `--` before your program, as in `raft-lab try -- {other}`"));
            }
        }
    }
    if options.program.is_empty() {
        return Err("`try` needs your program, as in `raft-lab try -- python3 my_raft.py`".to_owned());
    }
    Ok(Portable::Try(options))
}

fn parse_adapter(words: &[&str]) -> Result<Portable, String> {
    let known = ADAPTERS.map(|(name, _)| name);
    let adapter = known.into_iter().find(|name| words == [*name]);
    adapter.map(Portable::Adapter).ok_or_else(|| {
        format!(
            "`adapter` needs a language, as in `raft-lab adapter python`. Languages: {}",
            known.join(", ")
        )
    })
}

fn parse_catch(words: &[&str]) -> Result<Subcommand, String> {
    let (mut files, mut json, mut number) = (Vec::new(), false, None);
    let mut words = Arguments::new(words);
    while let Some(word) = words.next()? {
        match word {
            Argument::Plain(file) => files.push(file),
            Argument::Option("--json") => json = true,
            Argument::Option("--for") => {
                let text = words.value("--for")?;
                let read = Number::typed(text);
                number =
                    Some(read.ok_or_else(|| format!("`--for` takes a number or a user name, not `{text}`"))?);
            }
            Argument::Option("--help" | "-h") => return Ok(help(catch::help())),
            Argument::Option(other) => {
                return Err(format!(
                    "unknown option `{other}`: `catch` takes --json, --for NUMBER and --help"
                ));
            }
        }
    }
    let [file] = files[..] else {
        return Err(
            "`catch` needs one FILE, or `-` for standard input, as in `raft-lab catch tests.raft`".to_owned()
        );
    };
    Ok(Subcommand::Catch(catch::Options { file: file.to_owned(), json, number }))
}

fn parse_check_codes(words: &[&str]) -> Result<Subcommand, String> {
    let (mut tables, mut options) = (Vec::new(), check_codes::Options::default());
    let mut words = Arguments::new(words);
    while let Some(word) = words.next()? {
        match word {
            Argument::Plain(file) if file.ends_with(".raft") => options.scenarios.push(file.to_owned()),
            Argument::Plain(file) => tables.push(file),
            Argument::Option("--grades") => options.grades = true,
            Argument::Option("--table") => options.table = true,
            Argument::Option("--help" | "-h") => return Ok(help(check_codes::HELP.to_owned())),
            Argument::Option(other) => {
                return Err(format!(
                    "unknown option `{other}`: `check-codes` takes --grades, --table and --help"
                ));
            }
        }
    }
    let [file] = tables[..] else {
        return Err("`check-codes` needs one FILE, or `-` for standard input, as in \
                    `raft-lab check-codes class.csv`. Your own scenarios end with `.raft`"
            .to_owned());
    };
    options.file = file.to_owned();
    Ok(Subcommand::CheckCodes(options))
}

fn flaw(name: &str) -> Result<Flaw, String> {
    Flaw::named(name).ok_or_else(|| {
        let names = Flaw::ALL.map(Flaw::name).join(", ");
        format!("unknown flaw `{name}`. Flaws: {names}")
    })
}

/// The arguments of a command, with `--option=value` split.
struct Arguments<'a> {
    rest: std::slice::Iter<'a, &'a str>,
    /// An option's `=value` that was not read yet.
    value: Option<(&'a str, &'a str)>,
    /// Whether `--` was read. Everything after it is a file name.
    only_plain: bool,
}

enum Argument<'a> {
    Option(&'a str),
    Plain(&'a str),
}

impl<'a> Arguments<'a> {
    fn new(words: &'a [&'a str]) -> Arguments<'a> {
        Arguments { rest: words.iter(), value: None, only_plain: false }
    }

    fn next(&mut self) -> Result<Option<Argument<'a>>, String> {
        if let Some((option, value)) = self.value.take() {
            return Err(format!("`{option}` takes no value, but got `{value}`"));
        }
        Ok(match self.rest.next().copied() {
            Some("--") if !self.only_plain => {
                self.only_plain = true;
                return self.next();
            }
            Some(word) if !self.only_plain && word.len() > 1 && word.starts_with('-') => {
                let (option, value) = word.split_once('=').map_or((word, None), |(o, v)| (o, Some((o, v))));
                self.value = value;
                Some(Argument::Option(option))
            }
            word => word.map(Argument::Plain),
        })
    }

    /// The value of the last option: after `=`, or the next argument.
    fn value(&mut self, option: &str) -> Result<&'a str, String> {
        let value = self.value.take().map(|(_, value)| value).or_else(|| self.rest.next().copied());
        value.ok_or_else(|| format!("`{option}` needs a value"))
    }

    fn number(&mut self, option: &str, range: RangeInclusive<u64>) -> Result<u64, String> {
        let word = self.value(option)?;
        word.parse().ok().filter(|number| range.contains(number)).ok_or_else(|| {
            let (first, last) = range.into_inner();
            format!("`{option}` takes a whole number from {first} to {last}, but got `{word}`")
        })
    }
}

#[cfg(test)]
mod tests {
    use super::{Portable, Subcommand, parse};
    use crate::run;
    use crate::swarm::{self, Target};
    use raft::Flaw;

    fn parsed(line: &str) -> Result<Subcommand, String> {
        parse(&line.split_whitespace().map(str::to_owned).collect::<Vec<_>>())
    }

    #[test]
    fn run_takes_files_and_options() {
        let check = |line: &str, files: &[&str], [why, all, json]: [bool; 3]| {
            let files = files.iter().map(|file| (*file).to_owned()).collect();
            assert_eq!(
                parsed(line),
                Ok(Subcommand::Run(run::Options { files, why, all, json, answers: Vec::new() })),
                "{line}"
            );
        };
        check("run a.raft", &["a.raft"], [false, false, false]);
        check("run --why a.raft -", &["a.raft", "-"], [true, false, false]);
        check("run a.raft --all", &["a.raft"], [true, true, false]);
        check("run --json -- --why --", &["--why", "--"], [false, false, true]);
    }

    #[test]
    fn run_takes_answers_in_order() {
        let Ok(Subcommand::Run(options)) = parsed("run --answer yes a.raft --answer=-3") else { panic!() };
        assert_eq!(options.answers, ["yes", "-3"]);
    }

    #[test]
    fn swarm_has_a_default_for_everything() {
        let check = |line: &str, target, seeds, from, seconds| {
            let options = swarm::Options { target, seeds, from, seconds };
            assert_eq!(parsed(line), Ok(Subcommand::Swarm(options)), "{line}");
        };
        check("swarm", Target::NoFlaw, 2_000, 1, None);
        check("swarm --seeds 7 --from=0 --seconds=3", Target::NoFlaw, 7, 0, Some(3));
        check("swarm --flaw vote-twice", Target::Flaw(Flaw::VoteTwice), 500, 1, None);
        check("swarm --flaws --seeds 9", Target::EveryFlaw, 9, 1, None);
        check("swarm --from 18446744073709551615 --seeds 1", Target::NoFlaw, 1, u64::MAX, None);
    }

    #[test]
    fn help_works_in_every_position() {
        for line in [
            "help",
            "--help",
            "-h",
            "run --help",
            "run a.raft -h",
            "swarm --help",
            "experiment --help",
            "explore --help",
            "trace --help",
            "catch --help",
            "check-codes -h",
        ] {
            assert!(matches!(parsed(line), Ok(Subcommand::Portable(Portable::Help(_)))), "{line}");
        }
    }

    #[test]
    fn an_invalid_argument_is_named_with_the_valid_ones() {
        let check = |line: &str, words: &[&str]| {
            let problem = parsed(line).expect_err(line);
            for word in words {
                assert!(problem.contains(word), "{line}: {problem}");
            }
        };
        check("", &["raft-lab run", "raft-lab swarm"]);
        check("walk", &["`walk`", "raft-lab run"]);
        check("run", &["FILE", "`-`"]);
        check("run --wy a.raft", &["`--wy`", "--why"]);
        check("run --why=yes a.raft", &["`--why`", "`yes`"]);
        check("experiment", &["NAME", "takeover", "message-loss"]);
        check("experiment figure-16", &["`figure-16`", "takeover"]);
        check("experiment takeover a.raft b.raft", &["one FILE"]);
        check("experiment takeover --trials 0", &["`--trials`", "from 1"]);
        check("explore --steps 3", &["`--steps`", "--timeouts"]);
        check("explore --crashes 10", &["`--crashes`", "from 0 to 9"]);
        check("explore a.raft b.raft", &["`b.raft`", "one FILE"]);
        check("trace", &["FILE", "`-`"]);
        check("catch", &["one FILE", "`-`"]);
        check("catch a.raft --for a!b", &["`--for`", "`a!b`"]);
        check("catch a.raft --why", &["`--why`", "--json"]);
        check("trace --why a.log", &["`--why`", "--json", "--fields"]);
        check("trace --fields sever=node a.log", &["“sever”", "server, time"]);
        check("check-codes", &["FILE", "`-`"]);
        check("check-codes a.csv b.csv", &["one FILE"]);
        check("check-codes a.raft", &["one FILE", ".raft"]);
        check("check-codes a.csv --tabel", &["`--tabel`", "--table"]);
        check("swarm 7", &["`7`", "--seeds"]);
        check("swarm --seeds", &["`--seeds`", "value"]);
        check("swarm --seeds 0", &["`--seeds`", "`0`", "from 1"]);
        check("swarm --seeds -1", &["`--seeds`", "`-1`"]);
        check("swarm --seconds 3601", &["3600", "`3601`"]);
        check("swarm --flaw sloth", &["`sloth`", "vote-twice"]);
        check("swarm --flaw vote-twice --flaws", &["--flaw NAME once", "--flaws"]);
        check("swarm --flaws --from 2", &["--flaws", "--from"]);
        check("swarm --from 18446744073709551615", &["2000 seeds", "18446744073709551615"]);
    }
}
