//! The `logs` command: answers what exams ask about a few logs.

use std::fs;
use std::io::Read;

use clap::Args;
use exam::{Chance, Fate, NamedLogs, Round, Verdict};
use raft::ServerSet;
use serde_json::{Value, json};

use crate::run;
use crate::terminal::{Style, Terminal, sanitize};

/// The end of the help text.
const AFTER_HELP: &str = "\
It says whether the logs can occur, who can win the next election, and what can become of each entry
(docs/exam.md). A log is the terms of its entries:

  raft-lab logs '1 2 4' '1 2' '1 2' 1 '1 3'

With --json, the object has logs, which the page takes as ?logs=; verdict (possible, impossible or unknown);
history; proof {rule, cells, text}; candidates [{server, chance, voters}]; and entries [{index, term, fate}].
All of these count the servers from 1; names has what you called each.

The exit status is 0 if the logs can occur, 1 if they can't, if that is unknown or if they can't be read, and 2
for an invalid command.";

/// The options of `logs`.
#[derive(Args, Clone, Debug, PartialEq, Eq)]
#[command(after_help = AFTER_HELP)]
pub(crate) struct Options {
    /// The log of each server; `?` for an unknown one.
    #[arg(value_name = "LOG", required_unless_present = "file")]
    logs: Vec<String>,
    /// Read the logs from a file instead; `-` is standard input.
    #[arg(long, value_name = "FILE", conflicts_with = "logs")]
    file: Option<String>,
    /// Save the history, for `raft-lab run` or the page.
    #[arg(long, value_name = "FILE")]
    scenario: Option<String>,
    /// Print one JSON object.
    #[arg(long)]
    json: bool,
}

/// Prints the answers, and returns whether the logs can occur.
pub(crate) fn run(options: &Options, input: &mut dyn Read, terminal: &mut Terminal<'_>) -> bool {
    answer(options, input, terminal).inspect_err(|why| terminal.print_error(&sanitize(why))).unwrap_or(false)
}

fn read(file: &str, input: &mut dyn Read) -> Result<String, String> {
    let bytes =
        if file == "-" { run::read_bounded(input) } else { fs::File::open(file).and_then(run::read_bounded) };
    crate::files::text_of_any_length(&bytes.map_err(|why| format!("can't read this file: {why}"))?)
}

fn answer(options: &Options, input: &mut dyn Read, terminal: &mut Terminal<'_>) -> Result<bool, String> {
    let text = match &options.file {
        Some(file) => read(file, input).map_err(|why| format!("{file}: {why}"))?,
        None => options
            .logs
            .iter()
            .map(|log| if log.is_empty() { "-" } else { log })
            .collect::<Vec<_>>()
            .join("\n"),
    };
    let named = text.parse::<NamedLogs>().map_err(|why| why.to_string())?;
    named.remarks.iter().for_each(|remark| terminal.print_error(&sanitize(remark)));
    let verdict = named.logs.verdict();
    match options.json {
        true => terminal.print(&to_json(&named, &verdict).to_string()),
        false => print_text(&named, &verdict, terminal),
    }
    let Verdict::Possible(rounds) = verdict else { return Ok(false) };
    if let Some(file) = &options.scenario {
        fs::write(file, named.logs.history_script(&rounds))
            .map_err(|why| format!("{file}: can't write this file: {why}"))?;
        if let Some(legend) = named.legend() {
            terminal.print_error(&legend);
        }
    }
    Ok(true)
}

fn print_text(named: &NamedLogs, verdict: &Verdict, terminal: &mut Terminal<'_>) {
    let logs = &named.logs;
    terminal.print(&terminal.paint(Style::Title, "Your logs, as we read them"));
    named.lines().lines().for_each(|line| terminal.print(&format!("  {line}")));
    terminal.print(&format!("\n{}", terminal.paint(Style::Title, verdict.sentence())));
    match verdict {
        Verdict::Impossible(proof) => return terminal.print(&named.rename(&proof.explanation_for(logs))),
        Verdict::Possible(rounds) => {
            rounds.iter().for_each(|round| terminal.print(&format!("  {}", named.rename(&round.sentence()))))
        }
        Verdict::Unknown => {}
    }
    terminal.print(&format!("\n{}", terminal.paint(Style::Title, "Who can win the next election?")));
    for candidacy in logs.candidacies() {
        terminal.print(&format!("  {}", named.rename(&candidacy.sentence(logs))));
        candidacy
            .ballots
            .iter()
            .for_each(|ballot| terminal.print(&format!("    {}", named.rename(&ballot.sentence()))));
    }
    terminal.print(&format!("\n{}", terminal.paint(Style::Title, "What can become of each entry?")));
    logs.outlooks().iter().for_each(|outlook| {
        terminal.print(&format!("  {}: {}", named.rename(&outlook.name()), outlook.fate.sentence()))
    });
    terminal.print(&terminal.paint(Style::Dim, Fate::assumptions()));
}

fn to_json(NamedLogs { logs, names, .. }: &NamedLogs, verdict: &Verdict) -> Value {
    let numbers = |servers: ServerSet| servers.iter().map(raft::ServerId::number).collect::<Vec<_>>();
    let round = |round: &Round| {
        let copies: Vec<_> = round
            .copies
            .iter()
            .map(|(server, length)| json!({ "server": server.number(), "length": length }))
            .collect();
        json!({
            "term": round.term, "leader": round.leader.number(), "voters": numbers(round.voters), "adds": round.adds,
            "copies": copies, "text": round.sentence(),
        })
    };
    let (name, history, proof) = match verdict {
        Verdict::Possible(rounds) => ("possible", rounds.iter().map(round).collect(), Value::Null),
        Verdict::Unknown => ("unknown", Value::Null, Value::Null),
        Verdict::Impossible(proof) => {
            let cells: Vec<_> = proof
                .cells()
                .iter()
                .map(|cell| json!({ "server": cell.server.number(), "index": cell.index }))
                .collect();
            (
                "impossible",
                Value::Null,
                json!({ "rule": proof.rule(), "cells": cells, "text": proof.explanation_for(logs) }),
            )
        }
    };
    let (mut candidates, mut entries) = (Vec::new(), Vec::new());
    if proof.is_null() {
        for candidacy in logs.candidacies() {
            let chance = match candidacy.chance {
                Chance::Can => "can",
                Chance::Cannot => "cannot",
                Chance::Depends => "depends",
            };
            candidates.push(json!({ "server": candidacy.candidate.number(), "chance": chance, "voters": numbers(candidacy.voters()) }));
        }
        entries.extend(
            logs.entries()
                .into_iter()
                .map(|entry| json!({ "index": entry.0, "term": entry.1, "fate": logs.fate(entry).name() })),
        );
    }
    json!({ "logs": logs.to_string(), "names": names, "verdict": name, "history": history, "proof": proof, "candidates": candidates, "entries": entries })
}
