//! Turns the reports of the log into a trace: in order, with times, and with every message that was handled.

use raft::{Duration, ServerSet, Time};
use sim::{MessageId, Report, Told};

use crate::order::merge::{Handled, Merge, Merged};
use crate::order::missing_sends::add_sends;

/// The time between two events without times.
const STEP: Duration = Duration::from_millis(1);

/// Returns the reports in order, together with those for messages whose sending isn't in the log.
///
/// Before, the reports are in the order of the lines, and the id of a handled message is its position in `handled`.
pub(crate) async fn in_order(mut reports: Vec<Report>, handled: Vec<Handled>, is_timed: bool) -> Vec<Report> {
    pause_if_long(&reports).await;
    let merge = Merge::new(&reports, &handled, is_timed);
    pause_if_long(&reports).await;
    let Merged { order, mut partners } = merge.run();
    pause_if_long(&reports).await;
    set_times(&mut reports, &order, is_timed);
    let order = add_sends(&mut reports, handled, order, &mut partners);
    number_messages(&mut reports, &order, &partners);
    arrange(&mut reports, order);
    pause_if_long(&reports).await;
    reports
}

/// Pauses between the stages that finish a long run. For a short run, all stages together take only a part of a frame.
pub(crate) async fn pause_if_long(reports: &[Report]) {
    if 10_000 < reports.len() {
        pauses::pause().await;
    }
}

/// Replaces the times in the log by those since the beginning.
fn set_times(reports: &mut [Report], order: &[u32], is_timed: bool) {
    let Some(first) = order.first().map(|first| reports[*first as usize].at) else { return };
    let mut now = Time::ZERO;
    let mut line = reports[order[0] as usize].line;
    let line_counts = !is_timed && is_in_order(reports, order);
    for position in order {
        let report = &mut reports[*position as usize];
        if is_timed {
            report.clock = Time::ZERO + report.at.since(first);
            now = now.max(report.clock);
        } else {
            if line != report.line {
                now = now + STEP;
                line = report.line;
            }
            report.clock = if line_counts { now } else { Time::ZERO };
        }
        report.at = now;
    }
}

/// Whether the lines are in the order in which everything happened. They aren't if files were joined one after the other.
fn is_in_order(reports: &[Report], order: &[u32]) -> bool {
    let servers: ServerSet = reports.iter().map(|report| report.server).collect();
    let switches = reports.windows(2).filter(|pair| pair[0].server != pair[1].server).count();
    servers.len() as usize <= switches.max(1) && order.is_sorted()
}

/// Numbers the messages in the order in which they were sent, and notes when they arrive.
fn number_messages(reports: &mut [Report], order: &[u32], partners: &[u32]) {
    let mut ids = vec![0; reports.len()];
    let mut sent = 0;
    for position in order {
        let position = *position as usize;
        let partner = partners[position] as usize;
        let arrival = reports.get(partner).map(|report| report.at);
        match &mut reports[position].told {
            Told::Send(letter) => {
                sent += 1;
                ids[position] = sent;
                letter.arrives = arrival;
            }
            Told::Handle { message, .. } => *message = MessageId(ids[partner]),
            Told::Change | Told::Start => {}
        }
    }
}

/// Moves the reports into this order.
fn arrange(reports: &mut [Report], mut order: Vec<u32>) {
    for start in 0..order.len() {
        let mut position = start;
        loop {
            let source = std::mem::replace(&mut order[position], position as u32) as usize;
            if source == start {
                break;
            }
            reports.swap(position, source);
            position = source;
        }
    }
}
