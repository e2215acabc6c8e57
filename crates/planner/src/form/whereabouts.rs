//! Reads the members, the clients and the ping of a form together, because each can say where the others are.

use std::sync::{Arc, OnceLock};

use super::{FormField, PlanForm};
use crate::blueprint::{Blueprint, Reading, pairs_below};
use crate::meaning::Meaning;
use crate::pairs::{self, Comment, Pair};
use crate::place::{Place, distinct};
use crate::placement::Placement;
use crate::times::exact;
use crate::{ping, regions, sites};

/// What the numbers in a column that we don't understand may be.
const ANSWERS: [&str; 6] = [
    "Round trips in ms",
    "Round trips in µs",
    "Round trips in seconds",
    "One-way times in ms",
    "One-way times in µs",
    "One-way times in seconds",
];

/// What the field *ping* has.
#[derive(Clone)]
pub(crate) enum RoundTrips {
    /// Their order says what they connect.
    Plain(Vec<u64>),
    Named(Vec<Pair>),
}

/// The result of reading the field *ping*. It is kept, because a plan needs it many times, and a long ping has thousands of lines.
#[derive(Clone, Default)]
pub(super) struct ReadPing(Arc<OnceLock<Result<(RoundTrips, Reading), String>>>);

impl PlanForm {
    /// Whether the names of the members say where they are. Beside a ping, neither the example nor a single name does.
    #[must_use]
    pub fn has_named_members(&self) -> bool {
        let are_own =
            !self.entered(FormField::Members).trim().is_empty() && self.names(FormField::Members).len() > 1;
        self.count().is_none() && (are_own || !self.has_ping())
    }

    pub(crate) fn has_ping(&self) -> bool {
        !self.value(FormField::Ping).is_empty()
    }

    fn places(&self, field: FormField) -> Vec<Place> {
        self.names(field).into_iter().take(PlanForm::MOST_MEMBERS).map(Place::named).collect()
    }

    /// The places of the members and the clients. If only the ping has names, each of them has one member.
    pub(crate) fn placement(&self) -> Placement {
        let members = if self.has_named_members() || !self.has_ping() {
            self.places(FormField::Members)
        } else if let Ok(RoundTrips::Named(pairs)) = self.round_trips(&mut Reading::new()) {
            distinct(&pairs.into_iter().flat_map(|pair| pair.ends).collect::<Vec<_>>(), Place::eq)
        } else {
            Vec::new()
        };
        Placement { members, clients: self.places(FormField::Clients) }
    }

    pub(crate) fn round_trips(&self, reading: &mut Reading) -> Result<RoundTrips, String> {
        let (round_trips, notes) = self.ping.0.get_or_init(|| self.read_ping()).clone()?;
        reading.extend(notes);
        Ok(round_trips)
    }

    fn read_ping(&self) -> Result<(RoundTrips, Reading), String> {
        // Errors name a line, so empty lines at the start must stay.
        let text = self.entered(FormField::Ping);
        let known = [self.places(FormField::Members), self.places(FormField::Clients)].concat();
        let is_known =
            |pair: &Pair| pair.ends.iter().all(|end| known.iter().any(|place| place.shares_site(end)));
        let mut of_plain = Reading::new();
        let mut of_named = Reading::new();
        let plain = ping::round_trips(text, &mut of_plain);
        // `less than 5 ms` has two words and a time, too.
        let is_meant = |named: &Result<Vec<Pair>, String>| {
            plain.is_err() || named.as_ref().is_ok_and(|pairs| pairs.iter().any(is_known))
        };
        let comments = Comment::all(text);
        let reader = pairs::Reader {
            comments: &comments,
            known: &known,
            has_named_members: self.has_named_members(),
            reading: &mut of_named,
        };
        Ok(match reader.read(text).filter(is_meant) {
            Some(named) => (RoundTrips::Named(named?), of_named),
            None => {
                let times = plain?;
                // `ping` prints its own units, whatever a comment says.
                if !ping::lines(text).any(|(_, line)| ping::is_output(line)) {
                    comments.iter().try_for_each(|comment| comment.check(Meaning::default()))?;
                }
                (RoundTrips::Plain(times), of_plain)
            }
        })
    }

    /// If the ping has a column that we don't understand, what its numbers may be: a label, and the ping with that answer in it.
    #[must_use]
    pub fn answers(&self) -> Vec<(&'static str, String)> {
        if !self.has_question() {
            return Vec::new();
        }
        let answer = |label: &'static str| {
            let answered = self.with_answer(&label.to_lowercase());
            answered.round_trips(&mut Reading::new()).ok()?;
            Some((label, answered.entered(FormField::Ping).to_owned()))
        };
        ANSWERS.into_iter().filter_map(answer).collect()
    }

    /// The plan as it was meant before the planner asked about unknown columns: their numbers were round trips in ms, unless
    /// some text said otherwise.
    #[must_use]
    pub fn as_stored_earlier(self) -> PlanForm {
        if self.has_question() {
            self.with_answer("read as they were when this plan was saved")
        } else {
            self
        }
    }

    /// Whether the ping has a column that we don't understand.
    #[must_use]
    pub fn has_question(&self) -> bool {
        self.round_trips(&mut Reading::new()).is_err_and(|why| why.ends_with(pairs::QUESTION))
    }

    fn with_answer(&self, answer: &str) -> PlanForm {
        let ping = format!("{}\n{} {answer}", self.entered(FormField::Ping).trim_end(), pairs::ANSWER);
        self.clone().with(FormField::Ping, ping)
    }

    pub(crate) fn put_in_sites(
        &self,
        blueprint: &mut Blueprint,
        reading: &mut Reading,
    ) -> Result<(), (FormField, String)> {
        if self.has_ping() {
            self.put_by_ping(blueprint, reading)
        } else {
            self.put_in_regions(blueprint, reading)
        }
    }

    fn put_in_regions(
        &self,
        blueprint: &mut Blueprint,
        reading: &mut Reading,
    ) -> Result<(), (FormField, String)> {
        let names = self.names(FormField::Members);
        if let Some(count) = self.count() {
            let apart = exact(sites::LOCAL_ROUND_TRIP);
            let taken = format!(
                "{count}, all in {}, {apart} apart. If they are further apart, name their places or paste a ping",
                names[0]
            );
            reading.push(["members".to_owned(), taken]);
        } else {
            sites::find(&names, reading)
                .and_then(|found| sites::check_apart(&names, &found))
                .map_err(|why| (FormField::Members, why))?;
        }
        sites::find(&self.names(FormField::Clients), reading).map_err(|why| (FormField::Clients, why))?;
        self.placement().by_regions(blueprint);
        Ok(())
    }

    fn put_by_ping(
        &self,
        blueprint: &mut Blueprint,
        reading: &mut Reading,
    ) -> Result<(), (FormField, String)> {
        let of_ping = |why| (FormField::Ping, why);
        let round_trips = self.round_trips(reading).map_err(of_ping)?;
        let placement = self.placement();
        self.check_members(&placement.members).map_err(|why| (FormField::Members, why))?;
        let placed = match round_trips {
            RoundTrips::Named(pairs) => placement.by_pairs(&pairs, blueprint, reading),
            RoundTrips::Plain(results) if self.has_named_members() => {
                placement.by_order(&results, blueprint, reading)
            }
            RoundTrips::Plain(results) => {
                let ignored = |client: &Place| {
                    [
                        format!("clients in {}", client.name),
                        "ignored: name the sites of the members, too".to_owned(),
                    ]
                };
                reading.extend(placement.clients.iter().map(ignored));
                blueprint.put_by_ping(&results, self.names(FormField::Members).len(), reading)
            }
        };
        let lost = |share| {
            [
                "lost packets".to_owned(),
                format!("up to {share} %, which is not simulated: expect worse results"),
            ]
        };
        reading.extend(ping::loss(self.value(FormField::Ping)).map(lost));
        placed.map_err(of_ping)
    }

    /// Refuses to guess how many members a place has.
    fn check_members(&self, members: &[Place]) -> Result<(), String> {
        const ADVICE: &str = "Name a place once for each member: Paris,Paris,London";
        // `2 in Paris`, but not `10.0.0.2`
        let is_several = |member: &&Place| {
            regions::has_count(&member.name) && member.name.contains([' ', '(', '*', '×', '='])
        };
        if let Some(member) = members.iter().find(is_several) {
            return Err(format!("“{}” may be several members. {ADVICE}", member.name));
        }
        let has_other_count = !members.is_empty() && self.count().is_some_and(|count| count != members.len());
        if has_other_count || members.len() > PlanForm::MOST_MEMBERS {
            return Err(format!(
                "the round trips name {} places, and don't say where the members are. {ADVICE}",
                members.len()
            ));
        }
        Ok(())
    }

    /// The form with names at its round trips, so that they mean the same for other members.
    pub(crate) fn with_named_round_trips(&self, blueprint: &Blueprint) -> PlanForm {
        if !self.has_ping() || matches!(self.round_trips(&mut Reading::new()), Ok(RoundTrips::Named(_))) {
            return self.clone();
        }
        let members = self.placement().members;
        let pair = |(one, two): (usize, usize)| Pair {
            ends: [members[one].clone(), members[two].clone()],
            time: blueprint.between(one, two),
        };
        self.clone()
            .with(FormField::Ping, pairs::write(&pairs_below(members.len()).map(pair).collect::<Vec<_>>()))
    }
}
