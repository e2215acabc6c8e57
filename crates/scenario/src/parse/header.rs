//! Parses the setup: the lines before the first statement.

use language::translatable;
use raft::{Config, Flaw};
use sim::{Description, Setting, SettingKind, SettingUnit, Setup, SetupError};

use super::log::{self, LogParser};
use super::values;
use super::words::{Expected, Words};
use crate::names::{self, value_of};
use crate::{ScenarioError, Text};

/// The words that set several options at once.
const PRESETS: [&str; 3] = ["complete", "like-etcd", "like-hashicorp"];

/// The setup so far.
#[derive(Default)]
pub(super) struct Header {
    pub(super) title: Option<Text>,
    pub(super) setup: Setup,
    /// The setup keywords seen so far. Only keywords that may occur just once are recorded.
    seen: Vec<&'static str>,
    closed: bool,
    log: Option<Box<dyn LogParser>>,
    /// The line that made the setup invalid.
    broken: Option<(u32, SetupError)>,
}

impl Header {
    /// Parses a line of the setup. Returns `false` if the line doesn't belong to the setup.
    pub(super) fn read(&mut self, words: &mut Words<'_>) -> Result<bool, ScenarioError> {
        let word = words.peek();
        let only_here = match word.text {
            "title" => "title",
            "servers" => "servers",
            "seed" => "seed",
            "start" => "start",
            "trace" => "trace",
            "latency" | "disk" | "option" | "flaw" if !self.closed => return self.read_setting(words),
            _ => return Ok(false),
        };
        if self.closed {
            return Err(words.error(translatable("this belongs in the setup, before the first statement")));
        }
        if self.seen.contains(&only_here) {
            return Err(words.error(translatable("this is already set")));
        }
        words.next();
        match only_here {
            "trace" => {
                self.log = self.log.take().or_else(log::parser);
                let log =
                    self.log.as_mut().ok_or_else(|| words.error("the reader for logs hasn't loaded yet"))?;
                return log.read(words).map(|()| true);
            }
            "title" => self.title = Some(words.text()?),
            "servers" => {
                let max = Setup::MAX_SERVERS.into();
                self.setup.servers = words.number_from(1, max, translatable("the number of servers"))? as u8;
            }
            "seed" => self.setup.seed = words.number()?,
            _ => self.close(),
        }
        self.seen.push(only_here);
        Ok(true)
    }

    /// Ends the setup. Later settings change the running world.
    pub(super) fn close(&mut self) {
        self.closed = true;
    }

    /// If there were `trace` lines, adds the trace to the setup. Returns the error if that fails.
    pub(super) fn finish_log(&mut self) -> Option<ScenarioError> {
        self.log.take()?.finish(&mut self.setup, self.seen.contains(&"servers"))
    }

    /// The error if the setup is invalid.
    pub(super) fn check(&self) -> Option<ScenarioError> {
        let (line, error) = self.broken?;
        Some(Words::new(line, "").error(error.to_string()))
    }

    fn read_setting(&mut self, words: &mut Words<'_>) -> Result<bool, ScenarioError> {
        let line = words.line();
        let verb = words.peek().text;
        if matches!(verb, "latency" | "disk") && !words.second_begins_with_digit() {
            return Ok(false);
        }
        let named = |text: &str| values::looks_like_server(text) || value_of(&names::SERVERS, text).is_some();
        if matches!(verb, "option" | "flaw") && named(words.second()) {
            return self.read_own_setting(words);
        }
        words.next();
        if matches!(verb, "option" | "flaw") {
            words.note_expected(Expected::AnyServer);
        }
        match verb {
            "latency" => self.setup.latency = words.span()?,
            "disk" => self.setup.disk_latency = words.span()?,
            "option" if words.take("complete") => {
                self.setup.config = Config { flaws: self.setup.config.flaws, ..Config::complete() };
            }
            "option" if words.take("like-etcd") => self.setup.make_like_etcd(),
            "option" if words.take("like-hashicorp") => self.setup.make_like_hashicorp(),
            "option" => self.setup.set(words.option()?),
            _ => self.setup.set(words.flaw()?),
        }
        self.revalidate(line);
        Ok(true)
    }

    /// Parses a setting for individual servers. In the setup, servers can only be named by number, because there is no leader
    /// or follower yet.
    fn read_own_setting(&mut self, words: &mut Words<'_>) -> Result<bool, ScenarioError> {
        if !values::looks_like_server(words.second()) {
            return Ok(false);
        }
        let line = words.line();
        let is_flaw = words.next().text == "flaw";
        let servers = words.any_server_list()?;
        let setting = words.own_setting(if is_flaw { Words::flaw } else { Words::option })?;
        for server in servers.iter() {
            self.setup.set_own(server, setting);
        }
        self.revalidate(line);
        Ok(true)
    }

    /// Validates the setup after a line. A later line can make the setup valid again. For example, a very short
    /// `election-timeout` becomes valid once `heartbeat-interval` is shortened too.
    fn revalidate(&mut self, line: u32) {
        self.broken = match self.setup.validate() {
            Ok(()) => None,
            Err(error) => self.broken.filter(|(_, known)| *known == error).or(Some((line, error))),
        };
    }
}

impl Words<'_> {
    /// An option's name and its value.
    pub(super) fn option(&mut self) -> Result<Setting, ScenarioError> {
        let name = |kind: &SettingKind| kind.description().name;
        let Some(kind) = self.take_if(|word| SettingKind::ALL.iter().find(|kind| name(kind) == word)) else {
            if PRESETS.contains(&self.peek().text) {
                let word = self.next();
                return Err(self
                    .error_at(word, translatable("this belongs in the setup, before the first statement")));
            }
            let names: Vec<_> = PRESETS.into_iter().chain(SettingKind::ALL.iter().map(name)).collect();
            return Err(self.error(translatable("unknown option")).with_words(&names));
        };
        let Description { unit, can_be_off, .. } = *kind.description();
        let value = match unit {
            SettingUnit::Switch => return Ok(kind.switched(self.on_or_off()?)),
            _ if can_be_off && self.take("off") => return Ok(kind.with(None)),
            SettingUnit::Span => self.span()?.into(),
            SettingUnit::Duration => self.duration()?.into(),
            SettingUnit::Percent => self.thousandths()?.into(),
            SettingUnit::Count => self.small_number()?.into(),
        };
        Ok(kind.with(Some(value)))
    }

    /// A flaw's name, and whether it is on.
    pub(super) fn flaw(&mut self) -> Result<Setting, ScenarioError> {
        let flaw = self.take_if(Flaw::named);
        let flaw = flaw
            .ok_or_else(|| self.error(translatable("unknown flaw")).with_words(&Flaw::ALL.map(Flaw::name)))?;
        let on = self.at_end() || self.on_or_off()?;
        Ok(Setting::Flaw(flaw, on))
    }
}
