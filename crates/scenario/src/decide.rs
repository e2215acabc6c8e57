//! Finds the answers to a scenario's questions.

use language::tr;
use raft::{LogIndex, ServerSet};
use sim::Host;

use crate::conditions::View;
use crate::could::{Lookahead, OutOfEvents};
use crate::print::List;
use crate::{Decision, Quantity, QuizAnswer, QuizQuestion, Servers, Traits, Who};

impl From<OutOfEvents> for String {
    fn from(OutOfEvents: OutOfEvents) -> String {
        tr!("the questions of this scenario take more than {} events to answer", Lookahead::MAX_EVENTS)
    }
}

impl View<'_> {
    /// The right answer to `question` in the current state of the world.
    ///
    /// # Errors
    ///
    /// If none or several of the choices are true, or if the question asks for one server but several servers match.
    pub(crate) fn answer(
        self,
        question: &QuizQuestion,
        lookahead: &mut Lookahead,
    ) -> Result<QuizAnswer, String> {
        Ok(match &question.decision.1 {
            Decision::Choice => self.choice(question)?,
            Decision::Condition(condition) if self.holds(condition) => QuizAnswer::Yes,
            Decision::Condition(_) => QuizAnswer::No,
            Decision::Number(quantity) => {
                self.quantity(quantity, lookahead)?.map_or(QuizAnswer::None, QuizAnswer::Number)
            }
            Decision::Server(traits) | Decision::Servers(traits) => {
                match self.with_traits(traits, lookahead)? {
                    ServerSet::EMPTY => QuizAnswer::None,
                    servers if question.accepts(QuizAnswer::Servers(servers)) => QuizAnswer::Servers(servers),
                    several => return Err(tr!("expected one server, but found {}", List(several))),
                }
            }
        })
    }

    fn choice(self, question: &QuizQuestion) -> Result<QuizAnswer, String> {
        let mut right = (0..).zip(&question.choices).filter(|(_, (condition, _))| self.holds(condition));
        match (right.next(), right.next()) {
            (Some((index, _)), None) => Ok(QuizAnswer::Choice(index)),
            (None, _) => Err(tr!("expected one of the choices to be true, but none is")),
            (Some((_, (one, _))), Some((_, (other, _)))) => {
                Err(tr!("expected only one of the choices to be true, but both are: {one}; {other}"))
            }
        }
    }

    fn quantity(self, quantity: &Quantity, lookahead: &mut Lookahead) -> Result<Option<i64>, OutOfEvents> {
        let host = |who: Who| who.find(self.world).ok().and_then(|id| self.world.host(id));
        let whole = |n: u64| i64::try_from(n).ok();
        Ok(match quantity {
            Quantity::Server(who, measure) => {
                host(*who).and_then(|host| self.measure(host, *measure)).and_then(whole)
            }
            Quantity::Value(who, key) => host(*who).and_then(|host| host.key_value().get(*key)),
            Quantity::Answer(client) => self.answered(*client),
            Quantity::Shared(servers) => self.shared(*servers).and_then(whole),
            Quantity::HowMany(traits) => Some(self.with_traits(traits, lookahead)?.len().into()),
            Quantity::CouldCrash => Some(lookahead.losses(self.world)?.into()),
        })
    }

    fn with_traits(self, traits: &Traits, lookahead: &mut Lookahead) -> Result<ServerSet, OutOfEvents> {
        let Traits::Are(facts) = traits else {
            return lookahead.winners(self.world);
        };
        let fits = |host: &&Host| facts.iter().all(|(not, fact)| self.is_true_of(host, *fact) != *not);
        Ok(self.world.hosts().iter().filter(fits).map(Host::id).collect())
    }

    /// The index of the last entry that the logs of all `servers` have in common.
    fn shared(self, servers: Servers) -> Option<u64> {
        let logs: Vec<_> =
            self.named(servers).iter().filter_map(|id| self.world.host(id)).map(Host::log).collect();
        // An entry that a snapshot replaced is committed, so it is the same everywhere.
        let is_shared = |index| {
            let mut terms = logs.iter().filter_map(|log| log.term_at(LogIndex(index)));
            let first = terms.next();
            terms.all(|term| Some(term) == first)
        };
        // Logs that share an entry share all entries before it (§5.3).
        let (mut shared, mut end) = (0, logs.iter().map(|log| log.last_index().0).min()? + 1);
        while shared + 1 < end {
            let middle = shared + (end - shared) / 2;
            if is_shared(middle) { shared = middle } else { end = middle }
        }
        Some(shared)
    }
}
