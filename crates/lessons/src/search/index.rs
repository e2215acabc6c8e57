//! Ranks documents by [BM25F](https://en.wikipedia.org/wiki/Okapi_BM25), in integers.

use std::cmp::Reverse;

use super::terms::{Term, Vocabulary};

/// The weight of one occurrence in a body of the usual length.
const OCCURRENCE: u64 = 100;
/// The weight at which a term has half of its highest score: BM25's *k₁*.
const SATURATION: u64 = 7 * OCCURRENCE / 2;
/// The usual number of terms in a body. BM25 takes the average, but then a new document would change all others.
const USUAL_LENGTH: u64 = 250;
/// A result must have this share of the best one's score.
const MIN_PERCENT_OF_BEST: u64 = 45;

/// A text to be found.
pub(super) struct Document<'a> {
    /// Its title, as it is shown.
    pub title: &'a str,
    /// Short texts that say what it is about. A term in one of them counts as this many occurrences in the body.
    pub fields: &'a [(u64, &'a str)],
    pub body: &'a str,
}

struct Indexed {
    title: String,
    /// Sorted by the term.
    weights: Vec<(Term, u64)>,
}

/// Documents, numbered from 0 in the order in which they were added.
pub(super) struct Index {
    pub vocabulary: Vocabulary,
    documents: Vec<Indexed>,
}

impl Index {
    pub(super) fn new() -> Index {
        Index { vocabulary: Vocabulary::new(), documents: Vec::new() }
    }

    pub(super) fn document_count(&self) -> usize {
        self.documents.len()
    }

    pub(super) fn add(&mut self, document: &Document) {
        let body = self.vocabulary.learn(document.body);
        let occurrence =
            (OCCURRENCE * 4 * USUAL_LENGTH / (USUAL_LENGTH + 3 * body.len() as u64)).min(OCCURRENCE);
        let mut found: Vec<(Term, u64)> = body.into_iter().map(|term| (term, occurrence)).collect();
        for (occurrences, text) in document.fields {
            let mut terms = self.vocabulary.learn(text);
            terms.sort_unstable();
            terms.dedup();
            found.extend(terms.into_iter().map(|term| (term, occurrences * OCCURRENCE)));
        }
        found.sort_unstable();
        let same_terms = found.chunk_by(|one, next| one.0 == next.0);
        let weights =
            same_terms.map(|same| (same[0].0, same.iter().map(|(_, weight)| weight).sum())).collect();
        self.documents.push(Indexed { title: document.title.to_ascii_lowercase(), weights });
    }

    /// The terms of a query. Everything here is about Raft, so that word counts only if it is alone.
    pub(super) fn terms(&self, query: &str) -> Vec<Term> {
        let (mut terms, raft) = (self.vocabulary.query(query), self.vocabulary.query("Raft"));
        if terms != raft {
            terms.retain(|term| !raft.contains(term));
        }
        terms
    }

    /// The numbers of the documents that fit a query, the best first. Each needs only some of its terms.
    pub(super) fn find(&self, query: &str) -> Vec<usize> {
        let mut scores = vec![0; self.documents.len()];
        for term in self.terms(query) {
            let weights: Vec<u64> = self.documents.iter().map(|document| document.weight(term)).collect();
            let rarity = rarity(weights.iter().filter(|weight| 0 < **weight).count(), weights.len());
            for (score, weight) in scores.iter_mut().zip(weights) {
                *score += importance(term) * rarity * weight / (weight + SATURATION);
            }
        }
        // Of two titles that mean the same, such as *Quorum* and *Majority*, the one in the query's words is better.
        let query = query.trim().to_ascii_lowercase();
        for (score, Indexed { title, .. }) in scores.iter_mut().zip(&self.documents) {
            if query.ends_with(title) || title.starts_with(&query) {
                *score += *score / 4;
            }
        }
        let least = scores.iter().max().map_or(0, |best| best * MIN_PERCENT_OF_BEST / 100);
        let mut found: Vec<usize> = (0..scores.len()).filter(|at| least < scores[*at]).collect();
        found.sort_unstable_by_key(|at| (Reverse(scores[*at]), *at));
        found
    }
}

impl Indexed {
    fn weight(&self, term: Term) -> u64 {
        self.weights.binary_search_by_key(&term, |(term, _)| *term).map_or(0, |at| self.weights[at].1)
    }
}

/// A pair only adds to its two terms, and a character is only half of a word.
fn importance(term: Term) -> u64 {
    match term {
        Term::Word(_) => 10,
        Term::Pair(_) => 5,
        Term::Character(_) => 2,
    }
}

/// The inverse document frequency, in 256ths of a bit. The logarithm is linear between powers of two.
///
/// It has one bit more than BM25's, because *leader* and *log* matter although most texts have them.
fn rarity(having: usize, all: usize) -> u64 {
    let ratio = 256 * (2 * all as u64 + 2) / (2 * having as u64 + 1);
    let bits = ratio.ilog2() - 8;
    256 * u64::from(bits) + (ratio >> bits)
}
