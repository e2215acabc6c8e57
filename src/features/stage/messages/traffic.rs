//! Recent traffic per link, for speeds at which the eye cannot follow a single message.

use raft::Time;
use sim::{Endpoint, Event, EventKind, Setup};

use crate::features::stage::geometry::Layout;

/// Recent traffic in each direction.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub(crate) struct Traffic {
    /// The traffic, indexed by sender and then by receiver. Index 0 stands for all clients.
    rates: [[Rate; ENDPOINTS]; ENDPOINTS],
    /// The current virtual time. The counts fade as time passes, and start again from zero after a jump back in time.
    pub(crate) now: Time,
}

/// The traffic in one direction, and when its latest message was sent.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
struct Rate {
    /// The weighted number of recent messages. A new message adds `MESSAGE_WEIGHT`.
    weight: u32,
    at: Time,
}

const ENDPOINTS: usize = Setup::MAX_SERVERS as usize + 1;
/// How long a sent message contributes to the traffic on its link, in microseconds. The contribution fades over this time.
const WINDOW_US: u64 = 200_000;
/// How much a newly sent message adds to `Rate::weight`, before it starts to fade.
const MESSAGE_WEIGHT: u32 = 256;

impl Traffic {
    /// Adds each message that was sent in `happened` to the traffic on its link.
    pub(crate) fn record(&mut self, happened: &[Event]) {
        for event in happened {
            if let EventKind::Sent { packet, .. } = &event.kind {
                let rate = &mut self.rates[index(packet.from())][index(packet.to())];
                *rate = Rate { weight: rate.weight(event.at).saturating_add(MESSAGE_WEIGHT), at: event.at };
            }
        }
    }

    /// How wide the traffic from `from` to `to` is drawn, on a scale of 0 (no traffic) to 4.
    pub(crate) fn flow_width(&self, from: Endpoint, to: Endpoint) -> u8 {
        match self.rates[index(from)][index(to)].weight(self.now) / (MESSAGE_WEIGHT / 2) {
            0 => 0,
            1..=4 => 1,
            5..=14 => 2,
            15..=44 => 3,
            _ => 4,
        }
    }

    /// The traffic between servers as an SVG path, in wedges that are wide at the sender and pointed at the receiver.
    pub(crate) fn flows(&self, layout: Layout) -> String {
        /// Half the width of a wedge is this constant times `flow_width`.
        const WIDTH_STEP: f64 = 2.3;
        let mut path = String::new();
        for from in layout.servers.iter() {
            for to in layout.servers.iter() {
                let width = self.flow_width(Endpoint::Server(from), Endpoint::Server(to));
                if 0 < width {
                    let way = layout.link(from, to).lane();
                    let aside = (way.control() - way.start).turned() * (WIDTH_STEP * f64::from(width));
                    let (there, back) = (way.control() + aside / 2.0, way.control() - aside / 2.0);
                    path +=
                        &format!("M{}Q{there} {}Q{back} {}z", way.start + aside, way.end, way.start - aside);
                }
            }
        }
        path
    }
}

impl Rate {
    /// The weight that remains at `now`, after fading.
    fn weight(self, now: Time) -> u32 {
        if now < self.at {
            return 0;
        }
        let passed = now.since(self.at).as_micros().min(WINDOW_US);
        (u64::from(self.weight) * (WINDOW_US - passed) / WINDOW_US) as u32
    }
}

fn index(end: Endpoint) -> usize {
    match end {
        Endpoint::Server(server) => usize::from(server.number()).min(ENDPOINTS - 1),
        Endpoint::Client(_) => 0,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::features::shared::options::Options;
    use crate::features::{Command, Page, time};

    #[test]
    fn traffic_from_the_leader_is_counted_and_fades() {
        let mut page = Page::new(&Options::default(), 1, Vec::new());
        let speed = player::Speed::parse("1").unwrap();
        page.update(Command::Time(time::Command::SetSpeed(speed)), &mut Vec::new());
        for _ in 0..60 {
            page.update(Command::Time(time::Command::Pass(20_000)), &mut Vec::new());
        }
        let leader = page.player.world().leader().expect("a second is enough");
        let flow_width = |page: &Page, from, to| {
            page.features.stage.traffic.flow_width(Endpoint::Server(from), Endpoint::Server(to))
        };
        let mut followers = page.player.world().hosts().iter().map(sim::Host::id).filter(|id| *id != leader);
        let (one, other) = (followers.next().unwrap(), followers.next().unwrap());
        assert!(0 < flow_width(&page, leader, one) && 0 < flow_width(&page, one, leader));
        assert_eq!(flow_width(&page, one, other), 0, "followers say nothing to each other");
        let mut traffic = page.features.stage.traffic.clone();
        traffic.now = page.player.world().now() + raft::Duration::from_micros(WINDOW_US);
        assert!(traffic.rates.as_flattened().iter().all(|rate| rate.weight(traffic.now) == 0));
    }
}
