//! Draws the time left on a timer or a lease as an arc around a server.

use raft::Timer;

use crate::features::prelude::*;
use crate::features::shared::pace::SteadyPace;
use crate::ui::point::{Vector, px, translate};
use crate::ui::{Movement, moving};

/// How much of the arc is left.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) enum Left {
    /// The arc isn't animated, and covers this many thousandths of the circle.
    Thousandths(u64),
    /// The browser animates the arc from full to empty, between these two times on the document timeline.
    Runs([f64; 2]),
}

/// A countdown on a server's own clock: the time that is left, and the total duration.
#[derive(Clone, Copy)]
pub(crate) struct Remaining {
    pub(crate) left: Duration,
    pub(crate) all: Duration,
}

impl Remaining {
    /// The fraction of the time that is left, in thousandths.
    pub(crate) fn part(self) -> u64 {
        /// The result is rounded down to a multiple of this, which is about one pixel of the arc.
        const STEP: u64 = 4;
        self.left.as_micros() * (1_000 / STEP) / self.all.as_micros().max(1) * STEP
    }

    /// Converts the countdown to an arc: an animation during steady playback, and otherwise a fixed length.
    pub(crate) fn on(self, host: &Host, now: Time, pace: Option<SteadyPace>) -> Left {
        let Some(pace) = pace else {
            return Left::Thousandths(self.part());
        };
        let real = |local: Duration| local.as_micros() * 1_000 / u64::from(host.clock_rate().get());
        let end = now.as_micros() + real(self.left);
        Left::Runs([end.saturating_sub(real(self.all)), end].map(|at| pace.moment_ms(at)))
    }
}

/// What is left of the election timeout, by the server's own clock. Returns `None` for a paused server.
pub(crate) fn timeout(world: &World, host: &Host) -> Option<Remaining> {
    // A replayed log file doesn't record when timers expire.
    if host.is_paused() || world.is_replaying() {
        return None;
    }
    let server = host.server()?;
    let Some((Timer::Election, ends)) = server.timer() else {
        return None;
    };
    let all = ends.since(server.timer_set());
    Some(Remaining { left: ends.since(host.local_time(world.now())).min(all), all })
}

/// What is left of a leader's lease, by the leader's own clock.
pub(crate) fn lease(world: &World, host: &Host) -> Option<Remaining> {
    let (state, leader) = host.leading()?;
    let now = host.local_time(world.now());
    let (until, all) = (leader.lease(state, now)?, state.config().lease());
    // Cap the time that is left, because it can exceed the lease's duration after the clock was set back.
    Some(Remaining { left: until.since(now).min(all), all })
}

/// Draws the remaining time as an arc around a server, starting at the top. A browser can't animate the length of a line by itself,
/// but it can animate a rotation. So the arc consists of two half circles, each clipped to its own side. Each half rotates until it
/// has left that side and is hidden.
pub(crate) fn arc(class: Classes, at: Vector, r: f64, left: Left, key: u8) -> Html {
    // Each half circle is clipped to one side of the circle. It starts slightly outside that side, so that no gap shows between the halves.
    // It ends slightly short of the side's edge, so that nothing remains visible once it has rotated away.
    let way = format!("M-.6 -{r}A{r} {r} 0 0 1 .6 {r}", r = px(r));
    let half = |degrees: f64, turned: [&'static str; 3]| {
        let movement = match left {
            Left::Thousandths(_) => None,
            Left::Runs([start, end]) => {
                let times = [start, f64::midpoint(start, end), end];
                Some(Movement(times.into_iter().zip(turned.map(AttrValue::Static)).collect()))
            }
        };
        moving(0, format!("rotate({})", px(degrees)), movement, html! { <path d={way.clone()} /> })
    };
    // The left half disappears first.
    let gone = match left {
        Left::Thousandths(part) => (1_000 - part) as f64 * 360.0 / 1_000.0,
        Left::Runs(_) => 0.0,
    };
    html! {
        <g {class} {key} transform={translate(at)}>
            <circle r={px(r)} />
            <svg x="-99" y="-99" width="99" height="198" viewBox="-99 -99 99 198">
                { half((180.0 - gone).max(0.0), ["rotate(180deg)", "rotate(0deg)", "rotate(0deg)"]) }
            </svg>
            <svg x="-.5" y="-99" width="99.5" height="198" viewBox="-.5 -99 99.5 198">
                { half((180.0 - gone).min(0.0), ["rotate(0deg)", "rotate(0deg)", "rotate(-180deg)"]) }
            </svg>
        </g>
    }
}
