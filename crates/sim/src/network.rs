//! The links between servers and clients, and the messages in flight.
//!
//! The network never resends a lost message: Raft does that itself.
//!
//! Links exist before their servers do, so that a setting for all links includes servers that are added later.
//!
//! Faults and latencies use separate random number generators. Losing a message therefore doesn't change when other messages arrive,
//! so runs with and without loss can be compared. Loss, reordering and duplication share one generator.

use raft::{ClientId, Dice, Duration, ServerId, Time};

use crate::interception::Rules;
use crate::{Endpoint, Flight, Links, MessageId, Permille, Setup, Span, purpose};

/// The link that carries one server's messages to another.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Link {
    /// Whether the link drops all messages.
    pub cut: bool,
    /// The link's own latency, if it differs from the default.
    pub latency: Option<Span>,
    /// The probability that a message is lost.
    pub loss: Permille,
    /// The probability that a message is delivered twice.
    pub duplication: Permille,
    /// The probability that a message takes up to four times as long, so that later ones overtake it.
    pub reordering: Permille,
    /// The latest arrival time of any message sent on the link. Only tracked if [`Setup::in_order`] is on.
    last_arrival: Time,
    latency_dice: Dice,
    /// The random number generator for faults. It is separate from `latency_dice`, so that losing some messages does not change when
    /// the other messages arrive.
    fault_dice: Dice,
}

/// The messages in flight, and the links that carry them.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) struct Network {
    seed: u64,
    /// Oldest first.
    flights: Vec<(MessageId, Flight)>,
    /// The links between all servers, including servers that may be added later. Each link has its own random number generators, so
    /// that traffic on one link does not affect another link.
    links: Vec<Link>,
    /// The sender, receiver and random number generator of each link between a client and a server. A link is added when it is first
    /// used.
    client_links: Vec<(Endpoint, Endpoint, Dice)>,
    pub(crate) rules: Rules,
    sent: u64,
}

impl Network {
    pub(crate) fn new(seed: u64) -> Network {
        let ids = || Links::ALL.from.iter();
        let links = ids().flat_map(|from| ids().map(move |to| Link::new(seed, from, to))).collect();
        Network {
            seed,
            flights: Vec::new(),
            links,
            client_links: Vec::new(),
            rules: Rules::default(),
            sent: 0,
        }
    }

    /// Reseeds all random number generators.
    pub(crate) fn reroll(&mut self, seed: u64) {
        let fresh = Network::new(seed).links;
        for (link, Link { latency_dice, fault_dice, .. }) in self.links.iter_mut().zip(fresh) {
            (link.latency_dice, link.fault_dice) = (latency_dice, fault_dice);
        }
        self.seed = seed;
        self.client_links.clear();
    }

    pub(crate) fn flights(&self) -> impl Iterator<Item = (MessageId, &Flight)> {
        self.flights.iter().map(|(id, flight)| (*id, flight))
    }

    pub(crate) fn flight(&self, id: MessageId) -> Option<&Flight> {
        self.position(id).map(|position| &self.flights[position].1)
    }

    pub(crate) fn flight_mut(&mut self, id: MessageId) -> Option<&mut Flight> {
        self.position(id).map(|position| &mut self.flights[position].1)
    }

    pub(crate) fn link(&self, from: ServerId, to: ServerId) -> &Link {
        &self.links[server_index(from) * usize::from(Setup::MAX_SERVERS) + server_index(to)]
    }

    pub(crate) fn link_mut(&mut self, from: ServerId, to: ServerId) -> &mut Link {
        &mut self.links[server_index(from) * usize::from(Setup::MAX_SERVERS) + server_index(to)]
    }

    /// Adds a message in flight.
    pub(crate) fn send(&mut self, flight: Flight) -> MessageId {
        self.sent += 1;
        let id = MessageId(self.sent);
        self.flights.push((id, flight));
        id
    }

    /// The latency of the next message between a client and a server.
    pub(crate) fn roll_client_latency(&mut self, from: Endpoint, to: Endpoint, latency: Span) -> Duration {
        let known = self.client_links.iter().position(|link| (link.0, link.1) == (from, to));
        let index = known.unwrap_or_else(|| {
            let dice = Dice::keyed(self.seed, &[purpose::LINK, dice_key(from), dice_key(to)]);
            self.client_links.push((from, to, dice));
            self.client_links.len() - 1
        });
        latency.roll(&mut self.client_links[index].2)
    }

    /// Removes a message that was delivered or lost.
    pub(crate) fn take(&mut self, id: MessageId) -> Option<Flight> {
        self.position(id).map(|position| self.flights.remove(position).1)
    }

    fn position(&self, id: MessageId) -> Option<usize> {
        self.flights.binary_search_by_key(&id, |(flying, _)| *flying).ok()
    }
}

impl Link {
    fn new(seed: u64, from: ServerId, to: ServerId) -> Link {
        let dice = |purpose| {
            Dice::keyed(seed, &[purpose, dice_key(Endpoint::Server(from)), dice_key(Endpoint::Server(to))])
        };
        Link {
            cut: false,
            latency: None,
            loss: Permille::ZERO,
            duplication: Permille::ZERO,
            reordering: Permille::ZERO,
            last_arrival: Time::ZERO,
            latency_dice: dice(purpose::LINK),
            fault_dice: dice(purpose::FAULT),
        }
    }

    /// The latency of the next message.
    pub(crate) fn roll_latency(&mut self, usual: Span) -> Duration {
        let latency = self.latency.unwrap_or(usual);
        let travels = latency.roll(&mut self.latency_dice);
        if self.happens(self.reordering) {
            let longer = Span { min: latency.max, max: Duration::from_micros(3 * latency.max.as_micros()) };
            return Duration::from_micros(
                travels.as_micros() + longer.roll(&mut self.fault_dice).as_micros(),
            );
        }
        travels
    }

    /// Delays an arrival time so that the message overtakes no earlier one.
    pub(crate) fn in_order_arrival(&mut self, arrives: Time) -> Time {
        self.last_arrival = self.last_arrival.max(arrives);
        self.last_arrival
    }

    /// Whether a fault with this probability affects the next message.
    pub(crate) fn happens(&mut self, probability: Permille) -> bool {
        probability != Permille::ZERO && self.fault_dice.below(1_000) < u64::from(probability.get())
    }
}

/// The number that identifies an endpoint when a link's random number generator is seeded.
fn dice_key(endpoint: Endpoint) -> u64 {
    match endpoint {
        Endpoint::Server(server) => server.number().into(),
        Endpoint::Client(ClientId(client)) => 1_000 + u64::from(client),
    }
}

fn server_index(server: ServerId) -> usize {
    usize::from(server.number()) - 1
}
