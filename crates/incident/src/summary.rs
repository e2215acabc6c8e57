//! A summary in Markdown, for a post-mortem or an issue.

use std::fmt::Write;

use crate::citations::Citation;
use crate::model::{Complaint, Incident};
use crate::plurals::times;
use crate::read::ClusterLogs;

const MAX_FINDINGS: usize = 20;
const MAX_QUOTES: usize = 8;

impl Incident {
    /// An insight, the other findings and the errors. With the logs, it quotes their lines.
    #[must_use]
    pub fn markdown(&self, insight: usize, logs: Option<&ClusterLogs>) -> String {
        let shown = &self.insights[insight];
        let mut text = format!(
            "### {}\n\n{}, {}\n",
            escape(&shown.headline),
            self.system,
            self.clock.span(shown.from, shown.to)
        );
        if let Some(caveat) = shown.caveat() {
            let _ = writeln!(text, "\n{}", escape(&caveat));
        }
        // Indented code can't be ended by what a line contains.
        let cited = |one: &Citation<'_>| format!("    {}\n      ({})", one.text, one.note);
        let [key, others] =
            self.citations(insight, logs).map(|all| all.iter().map(cited).collect::<Vec<_>>());
        if !key.is_empty() {
            let _ = writeln!(text, "\n{}", key.join("\n"));
        }
        for (label, sentences) in [("", &shown.detail), ("**Next:** ", &shown.advice)] {
            if !sentences.is_empty() {
                let _ = writeln!(text, "\n{label}{}", escape(sentences));
            }
        }
        let mut quotes: Vec<_> = shown.lines.iter().filter_map(|line| logs?.quote(*line)).collect();
        if MAX_QUOTES < quotes.len() {
            quotes.drain(MAX_QUOTES / 2..quotes.len() - MAX_QUOTES / 2);
        }
        let mut section = |title: &str, rows: Vec<String>| {
            if !rows.is_empty() {
                let _ = writeln!(text, "\n**{title}**\n\n{}", rows.join("\n"));
            }
        };
        section(
            "Lines",
            quotes
                .iter()
                .map(|quote| format!("    {}:{}: {}", quote.file, quote.number, quote.text))
                .collect(),
        );
        let findings = self.most_serious(MAX_FINDINGS).into_iter().map(|index| &self.insights[index]);
        let findings =
            findings.map(|finding| format!("- {} {}", self.moment(finding.from), escape(&finding.headline)));
        let title = match self.insights.len() {
            ..=MAX_FINDINGS => "All findings".to_owned(),
            number => format!("The {MAX_FINDINGS} most serious of {number} findings"),
        };
        section(&title, findings.filter(|_| 1 < self.insights.len()).collect());
        section(Complaint::TITLE, others);
        section("What was read", self.other_notes().map(|note| format!("- {}", escape(note))).collect());
        text
    }

    /// *error, 12 times, a and b, first at 10:05:00*
    #[must_use]
    pub fn occurrences(&self, complaint: &Complaint) -> String {
        let names: Vec<&str> = complaint.servers.iter().map(|server| &*self.members[*server].name).collect();
        let first = complaint.first.filter(|_| self.clock.has_times());
        let first = first.map(|at| {
            format!("{} {}", if complaint.count == 1 { "at" } else { "first at" }, self.moment(at))
        });
        let parts = [
            complaint.severity.name().to_owned(),
            times(complaint.count),
            formats::list(&names),
            first.unwrap_or_default(),
        ];
        parts.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join(", ")
    }
}

impl Complaint {
    /// The heading of their list.
    pub const TITLE: &str = "Other errors and warnings";
}

fn escape(text: &str) -> String {
    text.chars().flat_map(|c| "\\`*_[<".contains(c).then_some('\\').into_iter().chain([c])).collect()
}
