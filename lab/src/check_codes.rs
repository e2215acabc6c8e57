//! The `check-codes` command: replays the completion codes of a class.

use std::fmt::Display;
use std::fs::{self, File};
use std::io::Read;

use clap::Args;
use homework::{Assignment, Class, Past};

use crate::terminal::{Terminal, sanitize};

/// The texts that lessons had before, so that older codes stay valid.
const PAST_LESSONS: &str = include_str!("../../crates/homework/past-lessons.txt");

/// The end of the help text.
const AFTER_HELP: &str = "\
It replays each code (docs/homework.md). FILE is a table as a spreadsheet saves it (CSV or .xlsx), with the
students' numbers in one column, and codes anywhere in each row. Add your own scenarios if the class has done
some of them:
  raft-lab check-codes class.csv own.raft

With --grades, each right first answer is one point, and so is a solved task. A note says why a code earns no points.
If FILE has the students' names, --grades and --table add them as the last column.

The results go to standard output, with the same separator as in the file:
  row      the row in the file
  student  the student in the file
  number   the student's number in the code
  lesson   the name of the lesson
  result   `valid`, `unfinished`, `missing`, or what is wrong
  questions, right
           the number of questions, and how many first answers were right
  replies  what the lesson replies to each wrong answer
  same     other rows with the same code, or with the same actions at the same moments

A summary goes to standard error. It counts the codes by their results, and lists the wrong answers to each question.

The exit status is 0 if all codes are valid or unfinished, 1 if not, if there are none or if a file can't be read, and 2 for
an invalid command.";

/// The options of `check-codes`.
#[derive(Args, Debug, PartialEq, Eq)]
#[command(after_help = AFTER_HELP)]
pub(crate) struct Options {
    /// One table with the codes, and any of your own scenarios, which end with `.raft`; `-` reads standard input.
    #[arg(value_name = "FILE", required = true)]
    files: Vec<String>,
    /// Print a row for each student, with the points in each lesson, their total and a note.
    #[arg(long)]
    grades: bool,
    /// Print a row for each student, with a score such as `1 of 2` in each lesson, `missing` or `invalid`.
    #[arg(long)]
    table: bool,
    /// Name the lessons by their titles, for a table that people read.
    #[arg(long)]
    titles: bool,
    /// The link that the students have got, in quotes. The points then count what was set, and your own scenarios need no files.
    #[arg(long, value_name = "LINK", value_parser = Assignment::of_link)]
    homework: Option<Assignment>,
}

impl Options {
    /// The file with the codes, and the scenario files. They may come in any order.
    ///
    /// # Errors
    ///
    /// If there isn't exactly one file with codes.
    pub(crate) fn split_files(&self) -> Result<(&str, Vec<&str>), String> {
        let (scenarios, tables): (Vec<&str>, Vec<&str>) =
            self.files.iter().map(String::as_str).partition(|file| file.ends_with(".raft"));
        match tables[..] {
            [table] => Ok((table, scenarios)),
            _ => Err("`check-codes` needs one FILE, or `-` for standard input, as in \
                      `raft-lab check-codes class.csv`. Your own scenarios end with `.raft`"
                .to_owned()),
        }
    }
}

/// Checks all codes of a table, and returns whether they are valid.
pub(crate) fn run(options: &Options, input: &mut dyn Read, terminal: &mut Terminal<'_>) -> bool {
    match read(options, input) {
        Ok((table, texts)) => {
            let mut class = Class::check_with(&table, Past::new(&texts));
            if let Some(assignment) = &options.homework {
                class.set_assignment(assignment.clone());
            }
            if options.titles {
                class.show_titles(Past::new(&texts));
            }
            if options.grades {
                class.grade_lines().for_each(|line| terminal.print(&line));
            } else if options.table {
                class.point_lines().for_each(|line| terminal.print(&line));
            } else {
                class.lines().for_each(|line| terminal.print(&line));
            }
            terminal.print_error(&class.summary());
            if options.homework.is_some() {
                terminal.print_error(&class.completeness());
            } else if options.grades || options.table {
                terminal.print_error(&(class.completeness() + " Give the link with --homework."));
            }
            class.is_valid()
        }
        Err(problem) => {
            terminal.print_error(&problem);
            false
        }
    }
}

/// The table, and the texts of all scenarios that aren't in the program.
fn read(options: &Options, input: &mut dyn Read) -> Result<(Vec<u8>, String), String> {
    let (table_file, scenarios) = options.split_files()?;
    let mut table = Vec::new();
    let size = match table_file {
        "-" => input.read_to_end(&mut table),
        file => File::open(file).and_then(|mut file| file.read_to_end(&mut table)),
    };
    let unreadable =
        |file: &str, why: &dyn Display| format!("{}: can't read this file: {why}", sanitize(file));
    size.map_err(|why| unreadable(table_file, &why))?;
    let table = homework::table_of(table).map_err(|why| unreadable(table_file, &why))?;
    let mut texts = PAST_LESSONS.to_owned();
    texts.extend(options.homework.as_ref().map(Assignment::own_texts));
    for file in scenarios {
        let text = fs::read_to_string(file).map_err(|why| unreadable(file, &why))?;
        texts += &format!("=== own\n{text}\n");
    }
    Ok((table, texts))
}
