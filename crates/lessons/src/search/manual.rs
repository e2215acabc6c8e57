//! Finds sections of the manual, with the engine that finds lessons. The site provides their text.

use super::index::{Document, Index};
use super::terms::Term;
use crate::Lesson;

const MAX_RESULTS: usize = 5;
const MAX_EXCERPT_CHARACTERS: usize = 170;

/// A section of the manual.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Section {
    /// Its address. That of a page's beginning has no `#`.
    pub address: String,
    /// The title of its page.
    pub page: String,
    /// Its heading.
    pub heading: String,
    /// Its text. In a result, this is an excerpt.
    pub text: String,
}

/// The sections of the manual, ready to be searched.
pub struct Manual {
    index: Index,
    sections: Vec<Section>,
}

impl Default for Manual {
    fn default() -> Manual {
        Manual { index: Index::new(), sections: Vec::new() }
    }
}

impl Manual {
    /// Adds a section.
    pub fn add(&mut self, section: Section) {
        // The beginning of a page is the best place to start.
        let heading = if section.address.contains('#') { 8 } else { 24 };
        let fields = &[(heading, &*section.heading), (1, &section.page)];
        self.index.add(&Document { title: &section.heading, fields, body: &section.text });
        self.sections.push(section);
    }

    /// The few sections that fit a query best.
    #[must_use]
    pub fn search(&self, query: &str) -> Vec<Section> {
        self.found(query).take(MAX_RESULTS).map(|section| self.excerpt(section, query)).collect()
    }

    /// What to show with the lessons that a query has found: a section that answers it better than they do, and the others.
    #[must_use]
    pub fn search_beside(&self, query: &str, lessons: &[&Lesson]) -> (Option<Section>, Vec<Section>) {
        let words_of = |text: &str| {
            Vec::from_iter(self.index.terms(text).into_iter().filter(|term| matches!(term, Term::Word(_))))
        };
        let words = words_of(query);
        let among = |text: &str| -> Vec<Term> {
            let terms = self.index.vocabulary.reread(text);
            words.iter().copied().filter(|word| terms.contains(word)).collect()
        };
        let taught: Vec<_> = lessons
            .iter()
            .map(|lesson| among(&[lesson.text(), lesson.subject(), &lesson.questions_of_others()].join("\n")))
            .collect();
        let Some(of_best) = taught.first() else { return (None, self.search(query)) };
        let untaught: Vec<_> =
            words.iter().filter(|word| !taught.iter().any(|own| own.contains(word))).collect();
        // The pages about the playground itself have all of Raft's words, too.
        let adds_something = |section: &&Section| {
            section.is_about_raft()
                || !words.is_empty() && among(&[&*section.page, &section.heading].join("\n")) == words
                || !untaught.is_empty()
                    && among(&[&*section.heading, &section.text].join("\n"))
                        .iter()
                        .any(|word| untaught.contains(&word))
        };
        let mut found = self
            .found(query)
            .filter(adds_something)
            .take(MAX_RESULTS)
            .map(|section| self.excerpt(section, query))
            .peekable();
        let best = found.next_if(|section| {
            let named = among(&section.heading);
            let asks_the_same = section.heading.ends_with('?')
                && named == words
                && words_of(&section.heading).len() < 2 * words.len();
            asks_the_same || words.len() < 2 * named.len() && named.iter().any(|word| !of_best.contains(word))
        });
        (best, found.collect())
    }

    fn found(&self, query: &str) -> impl Iterator<Item = &Section> {
        self.index.find(query).into_iter().map(|at| &self.sections[at])
    }

    fn excerpt(&self, section: &Section, query: &str) -> Section {
        let wanted = self.index.terms(query);
        let hits = |sentence: &str| {
            let terms = self.index.vocabulary.reread(sentence);
            wanted.iter().filter(|term| terms.contains(term)).count()
        };
        // If the heading fits, the section's first sentence says what it is.
        let is_named = 0 < hits(&section.heading);
        let start = if is_named { 0 } else { best_sentence(&section.text, hits) };
        Section { text: shortened(&section.text[start..]), ..section.clone() }
    }
}

impl Section {
    fn is_about_raft(&self) -> bool {
        !self.address.contains("manual/") || self.address.contains("manual/questions/")
    }
}

/// Where the first sentence with the most hits begins.
fn best_sentence(text: &str, hits: impl Fn(&str) -> usize) -> usize {
    let (mut best, mut most, mut start) = (0, 0, 0);
    for sentence in text.split_inclusive(". ").flat_map(|sentence| sentence.split_inclusive('。')) {
        let hits = hits(sentence);
        if most < hits {
            (best, most) = (start, hits);
        }
        start += sentence.len();
    }
    best
}

fn shortened(text: &str) -> String {
    let Some((end, _)) = text.char_indices().nth(MAX_EXCERPT_CHARACTERS) else { return text.to_owned() };
    let whole_words = text[..end].trim_end_matches(|letter: char| letter.is_ascii_graphic());
    format!("{} …", whole_words.trim_end())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn found(query: &str) -> Vec<String> {
        let mut manual = Manual::default();
        let long = format!("Copy the folder. Any web server works, such as nginx. {}", "Really. ".repeat(30));
        for (address, heading, text) in [
            ("glossary/#majority", "Majority", "More than half of the servers."),
            ("glossary/#quorum", "Quorum", "Enough servers to decide."),
            ("hosting/", "Hosting", &long),
        ] {
            let [address, page, heading, text] = [address, "Manual", heading, text].map(str::to_owned);
            manual.add(Section { address, page, heading, text });
        }
        manual.search(query).iter().map(|section| format!("{}: {}", section.heading, section.text)).collect()
    }

    #[test]
    fn a_heading_in_the_words_of_the_query_comes_before_its_synonym() {
        assert_eq!(
            found("what is a quorum"),
            ["Quorum: Enough servers to decide.", "Majority: More than half of the servers."]
        );
    }

    #[test]
    #[ignore = "slow"]
    fn each_question_of_the_manual_is_answered_first_and_a_reference_page_stays_out_of_a_learners_question() {
        let mut manual = Manual::default();
        let questions = include_str!("../../../../docs/questions.md");
        for (address, page) in [
            ("manual/questions/#", questions),
            ("manual/scenario-language/#", include_str!("../../../../docs/scenario-language.md")),
        ] {
            for (heading, text) in page.split("\n## ").filter_map(|section| section.split_once('\n')) {
                let [address, page, heading, text] = [address, "", heading, text].map(str::to_owned);
                manual.add(Section { address, page, heading, text });
            }
        }
        let first = |query| {
            let lessons = crate::search(query);
            let (best, others) = manual.search_beside(query, &lessons);
            if lessons.is_empty() { others.into_iter().next() } else { best }.map(|section| section.heading)
        };
        for question in
            questions.lines().filter_map(|line| line.strip_prefix("## ")).filter(|line| line.ends_with('?'))
        {
            assert_eq!(first(question).as_deref(), Some(question));
        }
        assert!(first("can the term number overflow").is_some_and(|heading| heading.contains("overflows")));
        assert!(first("alternatives to Raft").is_some_and(|heading| heading.contains("alternatives")));
        for asked in crate::ASKED {
            let (best, others) = manual.search_beside(asked.text, &crate::search(asked.text));
            assert!(best.is_none() && others.iter().all(Section::is_about_raft), "{}", asked.text);
        }
    }

    #[test]
    fn a_chinese_query_finds_an_english_section() {
        assert_eq!(found("什么是多数派")[0], "Majority: More than half of the servers.");
    }

    #[test]
    fn an_excerpt_begins_with_the_sentence_that_fits_and_ends_with_a_whole_word() {
        let [excerpt] = &found("nginx")[..] else { panic!("one section has it") };
        assert!(
            excerpt.starts_with("Hosting: Any web server") && excerpt.ends_with(" Really. …"),
            "{excerpt}"
        );
    }
}
