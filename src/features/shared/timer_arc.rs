//! The remaining part of a time, as an arc around a server.

use raft::Timer;

use crate::features::prelude::*;
use crate::features::shared::pace::SteadyPace;
use crate::ui::point::{Vector, px, translate};
use crate::ui::{Movement, moving};

/// The remaining part of a time.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) enum Left {
    /// The arc stands still.
    Thousandths(u64),
    /// The browser animates the whole arc, between these two times of the document timeline.
    Runs([f64; 2]),
}

/// A time that runs out on the clock of a server: what is left of it, and all of it.
#[derive(Clone, Copy)]
pub(crate) struct Remaining {
    pub(crate) left: Duration,
    pub(crate) all: Duration,
}

impl Remaining {
    /// The remaining part, in thousandths.
    pub(crate) fn part(self) -> u64 {
        /// About a pixel of the arc.
        const STEP: u64 = 4;
        self.left.as_micros() * (1_000 / STEP) / self.all.as_micros().max(1) * STEP
    }

    /// The remaining part for the arc: an animation during steady playback, otherwise a fixed value.
    pub(crate) fn on(self, host: &Host, now: Time, pace: Option<SteadyPace>) -> Left {
        let Some(pace) = pace else {
            return Left::Thousandths(self.part());
        };
        let real = |local: Duration| local.as_micros() * 1_000 / u64::from(host.clock_rate().get());
        let end = now.as_micros() + real(self.left);
        Left::Runs([end.saturating_sub(real(self.all)), end].map(|at| pace.moment_ms(at)))
    }
}

/// What is left of the election timeout, by the server's own clock. For a paused server this does not count.
pub(crate) fn timeout(world: &World, host: &Host) -> Option<Remaining> {
    // A trace doesn't tell when timers expire.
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
    // More than all of it is left after the clock was set back.
    Some(Remaining { left: until.since(now).min(all), all })
}

/// The remaining part of a time, as an arc around a server that starts at the top. A browser can't shorten a line by itself,
/// but it can turn one. So both halves of the arc turn, each until it has disappeared behind the edge of its own side.
pub(crate) fn arc(class: Classes, at: Vector, r: f64, left: Left, key: u8) -> Html {
    // Each half starts a little before its side and ends before the other one. So no gap is seen between them, and nothing
    // of a half that has disappeared.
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
