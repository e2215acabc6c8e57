//! Parses the command line. The flags of a command are the fields of `Options` in its module.

use clap::builder::PossibleValue;
use clap::error::{ContextKind, ContextValue, ErrorKind};
use clap::{Arg, ArgAction, Error, Subcommand};

use crate::{
    adapter, catch, check_codes, completions, experiment, explore, incident, judge, logs, new, plan, run,
    swarm, trace, r#try,
};

/// A command of the native program. The doc comment of each variant is its line in the help.
#[derive(Subcommand, Debug, PartialEq, Eq)]
pub(crate) enum Command {
    /// Run scenarios, and report whether their expectations held.
    Run(run::Options),
    /// Run random clusters under random faults.
    Swarm(swarm::Options),
    /// Measure something in many runs.
    Experiment(experiment::Options),
    /// Visit everything that can happen within bounds.
    Explore(explore::Options),
    /// Say whether some logs can occur, who can win, and which entries are safe.
    Logs(logs::Options),
    /// Count the flaws that your scenarios catch.
    Catch(catch::Options),
    /// Check the completion codes of a class.
    CheckCodes(check_codes::Options),
    #[command(flatten)]
    Portable(Portable),
    /// Print a script that completes commands and options in your shell.
    Completions(completions::Options),
}

/// A command that the npm package has, too.
#[derive(Subcommand, Debug, PartialEq, Eq)]
pub(crate) enum Portable {
    /// See why a real cluster lost its leader.
    Incident(incident::Options),
    /// Simulate a cluster that you plan.
    Plan(plan::Options),
    /// Find the first mistake in the log of your own Raft.
    Trace(trace::Options),
    /// Try your own Raft under simulated faults.
    Try(r#try::Options),
    /// Print or save the adapter that your program needs for `try`.
    Adapter(adapter::Options),
    /// Begin a Raft in Rust.
    New(new::Options),
    /// Test a file from Write Raft, as the page does.
    Judge(judge::Options),
}

/// Parses the arguments of the native program, without its name.
///
/// # Errors
///
/// If the command is invalid, or asks for the help or the version.
pub(crate) fn parse(args: &[String]) -> Result<Command, Error> {
    let command = parse_as(args)?;
    match &command {
        Command::Swarm(options) => options.validate(),
        Command::CheckCodes(options) => options.split_files().map(drop),
        _ => Ok(()),
    }
    .map_err(|message| Error::raw(ErrorKind::ValueValidation, message))?;
    Ok(command)
}

/// Parses the arguments of the program in the npm package, without its name.
///
/// # Errors
///
/// If the command is invalid, or asks for the help or the version.
#[cfg(any(test, target_arch = "wasm32"))]
pub(crate) fn parse_portable(args: &[String]) -> Result<Portable, Error> {
    parse_as(args)
}

fn parse_as<C: Subcommand>(args: &[String]) -> Result<C, Error> {
    let mut parser = parser::<C>();
    let matches = parser.try_get_matches_from_mut(args).map_err(|error| {
        let command = args.first().and_then(|name| parser.find_subcommand(name));
        with_tips(error, command.unwrap_or(&parser))
    })?;
    C::from_arg_matches(&matches)
}

/// The parser for a program with the commands `C`.
pub(crate) fn parser<C: Subcommand>() -> clap::Command {
    C::augment_subcommands(clap::Command::new("raft-lab"))
        .bin_name("raft-lab")
        .no_binary_name(true)
        .version(concat!(env!("CARGO_PKG_VERSION"), " (", env!("VERSION_DATE"), ")"))
        .about("Raft Playground in a terminal")
        .subcommand_required(true)
        .arg_required_else_help(true)
        .mut_subcommands(|command| command.mut_args(with_conventions))
}

/// Applies the rules that all options share.
fn with_conventions(arg: Arg) -> Arg {
    if arg.is_positional() {
        return arg;
    }
    // The word after an option is its value, as in `--answer -3` and `--flags --election-timeout=2500`.
    let takes_value = arg.get_action().takes_values();
    // The last of a repeated option wins, unless its values are collected. A second flaw is an error, because ignoring
    // the first would look like a hunt for both.
    let id = arg.get_id().clone();
    let last_wins = !matches!(arg.get_action(), ArgAction::Append) && id != "flaw" && id != "flaws";
    arg.allow_hyphen_values(takes_value).overrides_with_all(last_wins.then_some(id))
}

/// Adds what is valid to an error about an unknown or missing argument, unless clap has found a typo.
fn with_tips(mut error: Error, command: &clap::Command) -> Error {
    if error.get(ContextKind::SuggestedArg).or(error.get(ContextKind::SuggestedSubcommand)).is_some() {
        return error;
    }
    let operands = command.get_positionals().map(|operand| {
        let values = operand.get_possible_values();
        let values: Vec<&str> = values.iter().map(PossibleValue::get_name).collect();
        let values = if values.is_empty() { String::new() } else { format!(": {}", values.join(", ")) };
        format!("{operand}  {}{values}", operand.get_help().cloned().unwrap_or_default())
    });
    let tips: Vec<String> = match error.kind() {
        ErrorKind::MissingRequiredArgument => operands.collect(),
        ErrorKind::UnknownArgument => {
            let options: Vec<&str> = command.get_arguments().filter_map(Arg::get_long).collect();
            operands.chain([format!("the options are --{}", options.join(", --"))]).collect()
        }
        ErrorKind::InvalidSubcommand if command.has_subcommands() => {
            let names: Vec<&str> = command.get_subcommands().map(clap::Command::get_name).collect();
            vec![format!("the commands are {}", names.join(", "))]
        }
        _ => return error,
    };
    error
        .insert(ContextKind::Suggested, ContextValue::StyledStrs(tips.into_iter().map(Into::into).collect()));
    error
}

#[cfg(test)]
mod tests {
    use clap::Error;
    use clap::error::ErrorKind;
    use planner::FormField;
    use raft::Flaw;

    use super::{Command, Portable, parse, parse_portable, parser};
    use crate::swarm::Target;
    use crate::{run, r#try};

    fn split(line: &str) -> Vec<String> {
        line.split_whitespace().map(str::to_owned).collect()
    }

    fn parse_line(line: &str) -> Result<Command, Error> {
        parse(&split(line))
    }

    #[track_caller]
    fn valid(line: &str) -> Command {
        parse_line(line).unwrap_or_else(|error| panic!("{line}: {error}"))
    }

    /// Checks that a command is invalid, and that the error has all these parts.
    #[track_caller]
    fn check_error(line: &str, parts: &[&str]) {
        let error = parse_line(line).expect_err(line);
        assert!(error.use_stderr(), "{line}: {error}");
        for part in parts {
            assert!(error.to_string().contains(part), "{line}: no {part} in {error}");
        }
    }

    #[test]
    fn the_definitions_are_consistent() {
        parser::<Command>().debug_assert();
        parser::<Portable>().debug_assert();
    }

    #[test]
    fn run_takes_files_and_options() {
        let check = |line: &str, files: &[&str], flags: [bool; 3]| {
            let Command::Run(options) = valid(line) else { panic!("{line}") };
            assert_eq!(options.files, files, "{line}");
            assert_eq!([options.prints_events(), options.all, options.json], flags, "{line}");
            assert!(options.answers.is_empty(), "{line}");
        };
        check("run a.raft", &["a.raft"], [false, false, false]);
        check("run --why a.raft -", &["a.raft", "-"], [true, false, false]);
        check("run a.raft --all b.raft", &["a.raft", "b.raft"], [true, true, false]);
        check("run --json -- --why --", &["--why", "--"], [false, false, true]);
    }

    #[test]
    fn run_takes_answers_in_order_even_if_they_start_with_a_hyphen() {
        let line = "run --answer yes a.raft --answer=-3 --answer -4 --answer --why";
        let (files, answers) = (split("a.raft"), split("yes -3 -4 --why"));
        assert_eq!(valid(line), Command::Run(run::Options { files, answers, ..run::Options::default() }));
    }

    #[test]
    fn swarm_has_a_default_for_everything() {
        let check = |line: &str, target, seeds, from, seconds| {
            let Command::Swarm(options) = valid(line) else { panic!("{line}") };
            let found = (options.target(), options.seeds(), options.from, options.seconds);
            assert_eq!(found, (target, seeds, from, seconds), "{line}");
        };
        check("swarm", Target::NoFlaw, 2_000, 1, None);
        check("swarm --seeds 7 --from=0 --seconds=3", Target::NoFlaw, 7, 0, Some(3));
        check("swarm --flaw vote-twice", Target::Flaw(Flaw::VoteTwice), 500, 1, None);
        check("swarm --flaws --seeds 9", Target::EveryFlaw, 9, 1, None);
        check("swarm --from 18446744073709551615 --seeds 1", Target::NoFlaw, 1, u64::MAX, None);
    }

    #[test]
    fn try_passes_everything_after_two_hyphens_to_the_program() {
        let (program, faults) = (split("node --help -- -x"), Some(split("disks clocks")));
        let options = r#try::Options {
            program,
            servers: None,
            seeds: 200,
            from: 1,
            seconds: 10,
            faults,
            fields: None,
            no_shorten: false,
        };
        let line = "try --faults disks,clocks -- node --help -- -x";
        assert_eq!(valid(line), Command::Portable(Portable::Try(options)));
    }

    #[test]
    fn plan_has_an_option_for_each_field_of_the_form() {
        for field in FormField::ALL {
            let line = format!("plan --{} --election-timeout=2500", field.name());
            let Command::Portable(Portable::Plan(options)) = valid(&line) else { panic!("{line}") };
            assert_eq!(options.form().entered(field), "--election-timeout=2500");
        }
    }

    #[test]
    fn check_codes_takes_scenarios_before_and_after_the_table() {
        let Command::CheckCodes(options) = valid("check-codes a.raft - --table --grades b.raft") else {
            panic!()
        };
        assert_eq!(options.split_files(), Ok(("-", vec!["a.raft", "b.raft"])));
    }

    #[test]
    fn the_last_of_a_repeated_option_wins() {
        for (repeated, once) in [
            ("run --why --why a.raft", "run --why a.raft"),
            ("swarm --seeds 2 --seeds 3", "swarm --seeds 3"),
            ("plan --disk 1ms --disk 2ms", "plan --disk 2ms"),
            ("try --faults disks,clocks --faults none -- a", "try --faults none -- a"),
        ] {
            assert_eq!(valid(repeated), valid(once));
        }
    }

    #[test]
    fn help_works_in_every_position() {
        let parser = parser::<Command>();
        let commands = parser.get_subcommands().map(clap::Command::get_name);
        let lines = commands
            .flat_map(|name| [format!("{name} --help"), format!("{name} -h"), format!("help {name}")]);
        for line in lines.chain(["help", "--help", "-h", "run a.raft -h"].map(str::to_owned)) {
            assert_eq!(parse_line(&line).expect_err(&line).kind(), ErrorKind::DisplayHelp, "{line}");
        }
    }

    #[test]
    fn the_npm_package_lists_and_accepts_only_its_own_commands() {
        let help = parse_portable(&split("--help")).expect_err("it is the help").to_string();
        let rows = help.lines().skip_while(|line| *line != "Commands:").skip(1);
        let names: Vec<&str> = rows.map_while(|row| row.split_whitespace().next()).collect();
        assert_eq!(names, ["incident", "plan", "trace", "try", "adapter", "new", "judge", "help"]);
        assert!(parse_portable(&split("run a.raft")).is_err_and(|error| error.use_stderr()));
        assert!(parse_portable(&split("trace a.log")).is_ok());
    }

    #[test]
    fn a_typo_gets_a_suggestion() {
        check_error("swram", &["'swram'", "similar", "'swarm'"]);
        check_error("run --jsno a.raft", &["'--jsno'", "similar", "'--json'"]);
        check_error("check-codes a.csv --tabel", &["'--tabel'", "similar", "'--table'"]);
        check_error("swarm --flaw vote-twise", &["similar", "'vote-twice'"]);
    }

    #[test]
    fn an_invalid_argument_is_named_with_the_valid_ones() {
        let check = check_error;
        check("", &["\n  run ", "\n  swarm "]);
        check("walk", &["'walk'", "run, swarm"]);
        check("run", &["FILE", "`-`"]);
        check("run --wy a.raft", &["'--wy'", "--why"]);
        check("run --why=yes a.raft", &["'--why'", "'yes'"]);
        check("experiment", &["NAME", "takeover", "message-loss"]);
        check("experiment figure-16", &["'figure-16'", "takeover"]);
        check("experiment takeover a.raft b.raft", &["'b.raft'", "<NAME> [FILE]"]);
        check("experiment takeover --trials 0", &["--trials", "1..=100000"]);
        check("explore --steps 3", &["'--steps'", "--timeouts"]);
        check("explore --crashes 10", &["--crashes", "0..=9"]);
        check("explore a.raft b.raft", &["'b.raft'", "[FILE]"]);
        check("trace", &["FILE", "`-`"]);
        check("catch", &["One file", "`-`"]);
        check("catch a.raft --for a!b", &["--for", "'a!b'"]);
        check("catch a.raft --why", &["'--why'", "--json"]);
        check("trace --why a.log", &["'--why'", "--json", "--fields"]);
        check("trace --fields sever=node a.log", &["“sever”", "server, time"]);
        check("incident", &["FILE", "`-`"]);
        check("check-codes", &["FILE", "`-`"]);
        check("check-codes a.csv b.csv", &["one FILE"]);
        check("check-codes a.raft", &["one FILE", ".raft"]);
        check("swarm 7", &["'7'", "--seeds"]);
        check("swarm --seeds", &["--seeds", "value"]);
        check("swarm --seeds 0", &["--seeds", "'0'", "1..="]);
        check("swarm --seeds -1", &["--seeds", "'-1'"]);
        check("swarm --seconds 3601", &["3600", "'3601'"]);
        check("swarm --flaw sloth", &["'sloth'", "vote-twice"]);
        check("swarm --flaw vote-twice --flaws", &["--flaw <NAME>", "--flaws"]);
        check("swarm --flaw vote-twice --flaw vote-twice", &["--flaw <NAME>", "multiple times"]);
        check("swarm --flaws --flaws", &["--flaws", "multiple times"]);
        check("swarm --flaws --from 2", &["--flaws", "--from"]);
        check("swarm --from 18446744073709551615", &["2000 seeds", "18446744073709551615"]);
        check("try", &["raft-lab try -- python3"]);
        check("try python3 a.py", &["'python3'", "after `--`"]);
        check("try --servers 10 -- a", &["--servers", "1..=9"]);
        check("try --faults disks,fire -- a", &["'fire'", "crashes", "none"]);
        check("try --fields term -- a", &["--fields", "currentTerm=term"]);
        check("adapter", &["python", "go-plain"]);
        check("adapter cobol", &["'cobol'", "python"]);
    }
}
