//! Headlines for actions that change a setting of the network, a disk, a clock or Raft.

use language::tr;
use raft::Duration;
use sim::{Setting, SettingUnit, SettingValue, Span};

/// The headline for a changed option or flaw: *The heartbeat-interval option is now 20 ms*.
pub(super) fn headline(setting: Setting) -> String {
    match setting {
        Setting::Flaw(flaw, true) => tr!("The flaw {} is switched on", flaw.name()),
        Setting::Flaw(flaw, false) => tr!("The flaw {} is switched off", flaw.name()),
        Setting::LoadInterval(Some(interval)) => {
            tr!("A client now sends a request every {}", length(interval))
        }
        Setting::LoadInterval(None) => tr!("The automatic requests stop"),
        _ => of_option(setting).unwrap_or_default(),
    }
}

fn of_option(setting: Setting) -> Option<String> {
    let (kind, value) = setting.parts()?;
    let option = kind.description();
    let Some(SettingValue { min, max }) = value else {
        return Some(tr!("The {} option is switched off", option.name));
    };
    let value = match option.unit {
        SettingUnit::Switch => return Some(tr!("The {} option is switched on", option.name)),
        SettingUnit::Span | SettingUnit::Duration => micros(min, max),
        SettingUnit::Percent => percent(min),
        SettingUnit::Count => min.to_string(),
    };
    Some(tr!("The {} option is now {value}", option.name))
}

/// A range of durations: *0.5–20 ms*.
pub(super) fn span(Span { min, max }: Span) -> String {
    micros(min.as_micros(), max.as_micros())
}

fn length(length: Duration) -> String {
    span(Span { min: length, max: length })
}

fn micros(min: u64, max: u64) -> String {
    let start = if min == max { String::new() } else { thousandths(min) + "–" };
    format!("{start}{} ms", thousandths(max))
}

/// A number of thousandths as a percentage: 25 is *2.5%*.
pub(super) fn percent(permille: u64) -> String {
    thousandths(100 * permille) + "%"
}

/// Divides by 1,000, and leaves out zeros after the decimal point: 2,500 is *2.5*.
fn thousandths(count: u64) -> String {
    let number = format!("{}.{:03}", count / 1_000, count % 1_000);
    number.trim_end_matches('0').trim_end_matches('.').to_owned()
}
