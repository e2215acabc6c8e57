//! The data model of a figure: the author's choices (`Figure`, `Step`) and the data derived from the run (`Facts`).

use player::account::words::caption::about_cursor;
use player::decision::Decision;
use player::sight::Sight;

use super::captions::{self, Told};
use super::own_question::{OWN, OwnQuestion};
use super::pictures::Still;
use super::questions::{self, Question};
use super::recording::{REPLAY_PERCENT, Recording};
use crate::features::prelude::*;
use crate::features::shared::job::Progress;
use crate::features::stage::still::StillStep;

/// The author's choices for a figure: its title and its steps.
#[derive(Clone, PartialEq, Default, Debug)]
pub(super) struct Figure {
    /// The author's title. `None` uses the title that is proposed for the run.
    pub(super) title: Option<String>,
    /// The steps in chronological order.
    pub(super) steps: Vec<Step>,
    /// The removed steps, each with its former index. The most recently removed step is last.
    pub(super) removed: Vec<(usize, Step)>,
}

/// A moment of the run that the figure shows.
#[derive(Clone, PartialEq, Debug)]
pub(super) struct Step {
    pub(super) moment: Moment,
    /// The author's caption. `None` uses the proposed caption.
    pub(super) caption: Option<String>,
    /// If this step of the figure was taken from a step of the scenario, the index of the scenario's step in `Recording::stops`.
    pub(super) stop: Option<usize>,
    /// Identifies the quiz question that the author chose for this step. Text that the author typed for other questions is kept, in case
    /// the author switches back.
    pub(super) question: Option<String>,
    /// The author's own wordings for generated questions. Each pair has the question's key and the new text.
    pub(super) wordings: Vec<(String, String)>,
    pub(super) own: OwnQuestion,
    /// Whether the picture shows only one server's view of the cluster. That server is the one that just made a decision.
    pub(super) is_as_known: bool,
}

/// The data that is derived from the run for one step.
pub(super) struct Facts {
    pub(super) basis: Basis,
    pub(super) still: Still,
    pub(super) caption: String,
    /// The server that makes a decision at this moment, if any.
    pub(super) decider: Option<ServerId>,
    /// The proposed title for a figure that ends with this step.
    pub(super) title: String,
    /// A description of the actions between this step and the next. The reader needs to know them to answer a question.
    pub(super) premise: String,
    pub(super) questions: Vec<Question>,
}

/// Everything that a step's [`Facts`] depend on, besides the recording.
#[derive(PartialEq)]
pub(super) struct Basis {
    /// The moment and the proposed caption of the previous step.
    before: Option<(Moment, String)>,
    moment: Moment,
    stop: Option<usize>,
    is_as_known: bool,
    next: Option<Moment>,
}

impl Basis {
    pub(super) fn of(before: Option<&Facts>, step: &Step, next: Option<&Step>) -> Basis {
        Basis {
            before: before.map(|facts| (facts.basis.moment, facts.caption.clone())),
            moment: step.moment,
            stop: step.stop,
            is_as_known: step.is_as_known,
            next: next.map(|step| step.moment),
        }
    }
}

impl Step {
    pub(super) fn at(moment: Moment) -> Step {
        Step {
            moment,
            caption: None,
            stop: None,
            question: None,
            wordings: Vec::new(),
            own: OwnQuestion::default(),
            is_as_known: false,
        }
    }

    pub(super) fn caption<'a>(&'a self, facts: &'a Facts) -> &'a str {
        self.caption.as_ref().unwrap_or(&facts.caption)
    }

    /// The question that the author wrote from scratch, if the author chose it for this step instead of a generated question.
    pub(super) fn own_question(&self) -> Option<&OwnQuestion> {
        (self.question.as_deref() == Some(OWN)).then_some(&self.own)
    }

    /// The generated question that the author chose for this step, if any. A question is answered by the figure's next step, so this is
    /// also `None` if the author has edited the steps and the next step no longer answers the question.
    pub(super) fn ready_question<'a>(&self, facts: &'a Facts) -> Option<&'a Question> {
        facts.questions.iter().find(|question| Some(&question.key) == self.question.as_ref())
    }

    /// The author's own wording for the generated question that is chosen for this step, if any.
    pub(super) fn wording(&self) -> Option<&String> {
        self.wordings.iter().find(|(key, _)| Some(key) == self.question.as_ref()).map(|(_, words)| words)
    }

    /// Changes the wording of the question with this key.
    pub(super) fn reword_question(&mut self, key: &str, words: String) {
        if key == OWN {
            self.own.text = words;
        } else {
            self.wordings.retain(|(other, _)| other != key);
            self.wordings.push((key.to_owned(), words));
        }
    }

    /// The step's question as the reader will see it.
    pub(super) fn question(&self, facts: &Facts) -> Option<Question> {
        if let Some(own) = self.own_question() {
            return own.complete().ok();
        }
        let ready = self.ready_question(facts)?;
        let wording = self.wording().filter(|words| !words.trim().is_empty()).cloned();
        Some(Question { text: wording.unwrap_or_else(|| facts.with_premise(ready)), ..ready.clone() })
    }
}

impl Figure {
    pub(super) fn title<'a>(&'a self, facts: &'a [Facts]) -> &'a str {
        let own = self.title.as_deref().filter(|title| !title.trim().is_empty());
        own.or(facts.last().map(|last| &*last.title)).unwrap_or_default()
    }

    /// Derives the `Facts` of each step from the recording. Those in `known` are reused if they still hold, because deriving them replays
    /// a part of the run.
    pub(super) async fn facts(
        &self,
        mut known: Vec<Facts>,
        recording: &mut Recording,
        progress: &Progress,
    ) -> Vec<Facts> {
        let mut all: Vec<Facts> = Vec::new();
        for (index, step) in self.steps.iter().enumerate() {
            progress
                .pause_at(REPLAY_PERCENT + (100 - REPLAY_PERCENT) * index as u64 / self.steps.len() as u64)
                .await;
            let basis = Basis::of(all.last(), step, self.steps.get(index + 1));
            all.push(match known.iter().position(|facts| facts.basis == basis) {
                Some(place) => known.swap_remove(place),
                None => Facts::of(basis, recording),
            });
        }
        all
    }
}

impl Facts {
    pub(super) fn of(basis: Basis, recording: &mut Recording) -> Facts {
        /// A generated question starts by describing the actions that happen before the next step. This is the maximum number of sentences
        /// in that description. If more are needed, no generated questions are offered, because the reader could only guess the answer.
        const MAX_PREMISES: usize = 6;
        let Basis { moment, stop, is_as_known, next, .. } = basis;
        let before = basis.before.as_ref().map(|(moment, caption)| (*moment, &**caption));
        let previous = before.map(|(moment, _)| moment);
        let deeds = recording.deeds_between(moment, next.unwrap_or(moment));
        let coming = captions::sentences(deeds.iter().filter_map(|deed| deed.told.clone()));
        let sets_scene = previous.is_none() && moment == recording.opening;
        let decision = if sets_scene { None } else { recording.decision_at(moment) };
        let since = previous.unwrap_or(Moment { events: moment.events.saturating_sub(1), ..moment });
        let mut caption = proposed_caption(before, moment, decision.as_ref(), recording);
        let of_lesson = stop.and_then(|stop| recording.stops.get(stop)?.still.clone());
        let has_clients = recording.has_clients();

        let done = recording.deeds_between(recording.opening.min(moment), moment).iter();
        let actions: Vec<_> =
            done.filter(|deed| deed.told.is_some()).map(|deed| deed.timed.action.clone()).collect();
        let places = recording.places.clone();
        // The draft will need this hash, and seeking each step again would delay the first edit.
        recording.digest_at(moment);
        let player = recording.at(moment);
        let world = player.world().clone();
        let decider = decision.as_ref().map(|decision| decision.server);
        let viewer = if is_as_known { decider.and_then(|server| world.host(server)) } else { None };
        if let Some(host) = viewer {
            caption = caption + language::gap() + &tr!("The picture shows what {} knows.", host.id());
        }
        let sight = viewer.map(|host| Rc::new(Sight::of(host, decision.as_ref(), moment, player)));
        Facts {
            still: match of_lesson {
                Some(still) if sight.is_none() => still,
                _ => Still::of(player, Some(StillStep { since, sight, has_clients }), &places),
            },
            caption,
            decider,
            title: captions::title(&player.run, &actions),
            premise: if coming.is_empty() {
                tr!("Time passes.")
            } else {
                tr!("Coming up: {}", coming.join(language::gap()))
            },
            questions: match next {
                Some(next) if coming.len() <= MAX_PREMISES => {
                    questions::between(&world, &recording.at(next).run)
                }
                _ => Vec::new(),
            },
            basis,
        }
    }

    /// The default wording of a generated question: a description of the upcoming actions (`premise`), followed by the question itself.
    pub(super) fn with_premise(&self, question: &Question) -> String {
        [&self.premise, language::gap(), &question.text].concat()
    }
}

fn proposed_caption(
    before: Option<(Moment, &str)>,
    moment: Moment,
    decision: Option<&Decision>,
    recording: &mut Recording,
) -> String {
    let happened = match before {
        Some((previous, _)) => captions::sentences(between(previous, moment, recording)),
        None => recording.rules_off.clone(),
    };
    let picture = about_cursor(&recording.at(moment).run, decision);
    captions::caption(&happened, &picture, before.map_or("", |(_, caption)| caption))
}

/// Lists what happened between two steps, in chronological order: the actions, plus any leader changes and commits that have no step of
/// their own.
fn between(previous: Moment, moment: Moment, recording: &Recording) -> impl Iterator<Item = Told> {
    let skipped = recording
        .outcomes
        .iter()
        .filter(|outcome| outcome.is_lasting && previous < outcome.moment && outcome.moment < moment)
        .map(|outcome| (outcome.moment, Told::Other(outcome.sentence.clone())));
    let deeds = recording
        .deeds_between(previous, moment)
        .iter()
        .filter_map(|deed| Some((deed.timed.moment, deed.told.clone()?)));
    let mut all: Vec<_> = skipped.chain(deeds).collect();
    all.sort_by_key(|(moment, _)| *moment);
    all.into_iter().map(|(_, told)| told)
}
