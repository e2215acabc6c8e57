//! Finds a product's settings in a command line, YAML, HCL, JSON, environment variables or its log.

use std::collections::BTreeSet;

use crate::blueprint::Reading;
use crate::product::{Product, Timeouts};
use crate::times::{exact, micros};

/// The settings that are read: etcd's two, and that of Consul, Nomad and Vault.
const TIMEOUTS: [&str; 3] = ["heartbeat-interval", "election-timeout", "raft-multiplier"];

/// The words of a text, and the number of each one's line.
struct Words<'a>(Vec<&'a str>, Vec<usize>);

/// The text without its comments: `#`, `//` and `;` to the end of the line, and `/* … */`. A line that ends in `\` is joined
/// to the next.
fn without_comments(text: &str) -> String {
    let (mut kept, mut is_in_block) = (String::new(), false);
    for line in text.lines().filter(|line| !line.trim_start().starts_with(';')) {
        for word in line.split_whitespace() {
            is_in_block |= word.starts_with("/*");
            if is_in_block {
                is_in_block = !word.ends_with("*/");
            } else if word.starts_with('#') || word.starts_with("//") {
                break;
            } else {
                kept.extend([word, " "]);
            }
        }
        if kept.ends_with("\\ ") {
            kept.truncate(kept.len() - 2);
        } else {
            kept.push('\n');
        }
    }
    kept
}

/// Whether a line is a single command, in which a later flag overrides an earlier one.
fn is_one_command(line: &str) -> bool {
    let words: Vec<&str> = line.split_whitespace().skip_while(|word| !word.starts_with("--")).collect();
    let belongs = |pair: &[&str]| {
        !pair[0].ends_with([',', ';'])
            && (pair[1].starts_with("--") || pair[0].starts_with("--") && !pair[0].contains('='))
    };
    !words.is_empty()
        && words.windows(2).all(belongs)
        && words.iter().filter(|word| word.split('=').next() == Some("--name")).count() < 2
}

/// Whether a word is this name in any spelling, with any prefix: `ETCD_ELECTION_TIMEOUT`, `leaderElectionTimeout`.
fn is_named(word: &str, name: &str) -> bool {
    let letters = |text| {
        str::bytes(text).rev().filter(|sign| !b"-_".contains(sign)).map(|sign| sign.to_ascii_lowercase())
    };
    let mut word = letters(word);
    letters(name).all(|letter| word.next() == Some(letter))
}

/// The first two numbers of `v3.4.13-0`. An address has four.
fn version_in(word: &str) -> Option<(u32, u32)> {
    let mut numbers = word.trim_start_matches('v').split(['-', '+']).next()?.split('.').map(str::parse);
    Some((numbers.next()?.ok()?, numbers.next()?.ok()?)).filter(|_| numbers.count() < 2)
}

impl<'a> Words<'a> {
    fn of(text: &'a str) -> Words<'a> {
        let is_between = |sign: char| sign.is_whitespace() || "=:\"'“”,;{}[]\\".contains(sign);
        let words = text.lines().enumerate().flat_map(|(number, line)| {
            line.split(is_between).filter(|word| !word.is_empty()).map(move |word| (word, number))
        });
        let (words, lines) = words.unzip();
        Words(words, lines)
    }

    fn get(&self, at: usize) -> &'a str {
        self.0.get(at).copied().unwrap_or_default()
    }

    /// The position of each value of a setting.
    fn positions(&self, name: &str) -> Vec<usize> {
        let is = |at: Option<usize>, key| at.is_some_and(|at| is_named(self.get(at), key));
        // In a list, `name` and `value` may stand in either order. Without dashes between its items, the first one shows which.
        let begins_with_value = self.0.iter().find(|word| ["name", "value"].contains(word)) == Some(&"value");
        let value = |at: usize| {
            let has_value_before = is(at.checked_sub(1), "name") && is(at.checked_sub(3), "value");
            match is(Some(at + 1), "value") {
                has_value_after if has_value_before && (begins_with_value || !has_value_after) => at - 2,
                true => at + 2,
                false => at + 1,
            }
        };
        (0..self.0.len()).filter(|at| is_named(self.get(*at), name)).map(value).collect()
    }

    fn position(&self, name: &str) -> Option<usize> {
        self.positions(name).pop()
    }

    /// The positions of further values after one, in its line: `1000,5000`, or `1 on two servers and 5 on the third`.
    fn further(&self, value: usize) -> impl Iterator<Item = usize> {
        let is_setting = |word: &str| {
            word.contains(['-', '_'])
                || ["heartbeat", "election", "timeout", "interval"].iter().any(|name| is_named(word, name))
        };
        let is_in_sentence =
            move |at: &usize| self.1.get(*at) == self.1.get(value) && !is_setting(self.get(*at));
        (value + 1..self.0.len()).take(12).take_while(is_in_sentence).filter(move |at| {
            let is_unit = |at| ["ms", "s"].contains(&self.get(at));
            (value + 1..*at).all(|between| is_unit(between) || self.get(between) == self.get(value))
                || ["and", "or", "but", "vs", "vs."].contains(&self.get(at - 1))
                || self.get(at - 1).ends_with(')')
                || self.get(*at).ends_with(')')
                    && self.get(at - 1).ends_with(|sign: char| sign.is_ascii_digit())
                || ["on", "for"].contains(&self.get(at + 1 + usize::from(is_unit(at + 1))))
        })
    }

    /// Whether one member's command line has a setting, and another's doesn't.
    fn is_on_some_members(&self, name: &str) -> bool {
        let lines_with = |is: &dyn Fn(&str) -> bool| -> BTreeSet<usize> {
            self.0.iter().zip(&self.1).filter(|(word, _)| is(word)).map(|(_, line)| *line).collect()
        };
        let (members, with) =
            (lines_with(&|word| word == "--name"), lines_with(&|word| is_named(word, name)));
        with.is_subset(&members) && with != members
    }

    /// The values of a setting at these positions. The last one must be valid; an earlier one may be a template's hole.
    fn values(
        &self,
        positions: &[usize],
        read: impl Fn(usize) -> Result<u64, String>,
    ) -> Result<Vec<u64>, String> {
        positions.last().map(|last| read(*last)).transpose()?;
        let all = positions
            .iter()
            .filter(|at| read(**at).is_ok())
            .flat_map(|at| [*at].into_iter().chain(self.further(*at)));
        Ok(all.filter_map(|at| read(at).ok()).collect())
    }

    /// The values of a setting of etcd, in milliseconds. The log of etcd 3.3 has only the first word of its name.
    fn milliseconds(&self, name: &str, max: u64) -> Result<Vec<u64>, String> {
        let is_logged =
            |at: &usize| name.split('-').next() == Some(self.get(at - 1)) && self.get(*at).ends_with("ms");
        let mut positions: Vec<usize> = (1..self.0.len()).filter(is_logged).collect();
        positions.extend(self.positions(name));
        self.values(&positions, |at| {
            let text = [
                self.get(at).trim_end_matches(')'),
                Some(self.get(at + 1)).filter(|unit| *unit == "s").unwrap_or_default(),
            ]
            .concat();
            let time = micros(&text).filter(|time| time % 1_000 == 0 && (1..=max).contains(&(time / 1_000)));
            time.map(|time| time / 1_000)
                .ok_or_else(|| format!("{name} is “{text}”: write milliseconds from 1 to {max}"))
        })
    }

    /// A switch, as Go and YAML spell it. A flag without a value is on.
    fn switch(&self, name: &str) -> Result<Option<bool>, String> {
        let read = |at| match &*self.get(at).to_lowercase() {
            "0" | "f" | "false" | "no" | "off" => Ok(false),
            "1" | "t" | "true" | "yes" | "on" | "" => Ok(true),
            flag if flag.starts_with('-') => Ok(true),
            _ => Err(format!("{name} is “{}”: write true or false", self.get(at))),
        };
        self.position(name).map(read).transpose()
    }

    fn multipliers(&self, product: Product) -> Result<Vec<u64>, String> {
        let max = product.max_election() / 1_000;
        let read = |at| match self.get(at).trim_end_matches(')').parse() {
            Ok(0) if product == Product::Nomad => Ok(1),
            Ok(times) if (1..=max).contains(&times) => Ok(times),
            _ => Err(format!(
                "the multiplier is “{}”: {} takes a whole number from 1 to {max}",
                self.get(at),
                product.name()
            )),
        };
        self.values(&self.positions("multiplier"), read)
    }

    /// The first two numbers of `Consul v1.7.3`, `etcd:3.4.13-0` or `"etcd-version":"3.4.16"`.
    fn version(&self, program: &str) -> Option<(u32, u32)> {
        (0..self.0.len()).rev().find_map(|at| {
            let word = self.get(at);
            let word = word
                .get(..word.len().saturating_sub("-version".len()))
                .filter(|_| is_named(word, "version"))
                .unwrap_or(word);
            let next = at + 1 + usize::from(self.get(at + 1).eq_ignore_ascii_case("version"));
            version_in(self.get(next)).filter(|_| is_named(word, program))
        })
    }

    /// A version without its program's name: at the very beginning, or as `imageTag: 3.4.13-0` or `version: 3.4.13`. Other
    /// programs have versions, too, so the first number must fit.
    fn unnamed_version(&self, product: Product) -> Option<(u32, u32)> {
        let is_labeled =
            |at: &usize| ["tag", "version"].iter().any(|label| is_named(self.get(at - 1), label));
        let mut versions = [0]
            .into_iter()
            .chain((1..self.0.len()).filter(is_labeled))
            .filter_map(|at| version_in(self.get(at)));
        versions.find(|(major, _)| *major == product.first_with_pre_vote().0)
    }

    /// Refuses what would otherwise be read as something else.
    fn check(&self, product: Product) -> Result<(), String> {
        let [of_etcd @ .., _] = TIMEOUTS;
        let count = |name| self.0.iter().filter(|word| is_named(word, name)).count();
        if 0 < count("etcdClusters") && of_etcd.into_iter().any(|name| 1 < count(name)) {
            return Err(
                "these are the settings of several clusters: paste those of one, such as main".to_owned()
            );
        }
        let storage = self.0.windows(2).find(|pair| pair[0] == "storage" && pair[1] == "consul");
        if product == Product::Vault && storage.is_some() {
            return Err("with Consul storage, Vault doesn't run Raft itself: choose Consul".to_owned());
        }
        // Real settings differ from ours in more letters.
        let is_mistyped = |word: &str| {
            let spelled = word.to_ascii_lowercase().replace('_', "-");
            let word = spelled.trim_start_matches('-').trim_start_matches("etcd-");
            // etcd has no other flag or variable that begins like one of these two.
            let is_flag = product.runs_etcd() && (spelled.starts_with("--") || spelled.starts_with("etcd-"));
            let begins_like = |name: &&str| is_flag && word.split('-').next() == name.split('-').next();
            if let Some(name) = of_etcd.into_iter().find(begins_like) {
                return (!is_named(word, name)).then_some(name);
            }
            let is_close =
                |name: &&str| word.len().abs_diff(name.len()) < 2 && word.get(..3) == name.get(..3);
            scenario::nearest(word, &[TIMEOUTS.into_iter().find(is_close)?])
                .filter(|name| !is_named(word, name))
        };
        match self.0.iter().find_map(|word| Some((word, is_mistyped(word)?))) {
            Some((word, name)) => {
                Err(format!("“{word}” is not a setting. Did you mean {}?", name.replace("raft-", "raft_")))
            }
            None => Ok(()),
        }
    }
}

/// The product's defaults, changed by what the text says.
pub(crate) fn read(product: Product, text: &str, reading: &mut Reading) -> Result<Timeouts, String> {
    let (settings, rows_before) = (without_comments(text), reading.len());
    let (words, mut timeouts) = (Words::of(&settings), product.defaults());
    words.check(product)?;
    let mut take = |name: &str, value: String| reading.push([name.to_owned(), value]);
    if let Some(version @ (major, minor)) =
        words.version(product.program()).or(words.unnamed_version(product))
    {
        timeouts.pre_vote = product.first_with_pre_vote() <= version;
        take("version", format!("{} {major}.{minor}", product.program()));
    } else if let Some(at) = words.position("kubernetesVersion") {
        take("kubernetesVersion", format!("{} is ignored: add the version of etcd itself", words.get(at)));
    }
    let disabled = words.switch("raft_prevote_disabled")?.map(|is_disabled| !is_disabled);
    if let Some(is_on) = words.switch("pre-vote")?.or(disabled) {
        timeouts.pre_vote = is_on;
        take("Pre-Vote", (if is_on { "on" } else { "off" }).to_owned());
    }
    // The value for all members, and a remark if it has overridden another.
    let agreed = |name: &str, mut values: Vec<u64>, default: u64| {
        let Some(&last) = values.last() else { return Ok(None) };
        values.extend(words.is_on_some_members(name).then_some(default));
        let lines: Vec<_> = words.positions(name).into_iter().map(|at| words.1.get(at)).collect();
        let overrides = matches!(lines[..], [Some(first), .., Some(last)]
            if first == last && settings.lines().nth(*first).is_some_and(is_one_command));
        match values.into_iter().find(|value| *value != last) {
            None => Ok(Some((last, String::new()))),
            Some(other) if overrides => {
                Ok(Some((last, format!(", because it overrides {other} on the same command line"))))
            }
            Some(other) => Err(format!(
                "{name} is both {other} and {last}, but a plan gives all members the same timeouts. Make a plan for each value"
            )),
        }
    };
    if product.runs_etcd() {
        for (name, max, setting) in [
            ("heartbeat-interval", 10_000, &mut timeouts.heartbeat),
            ("election-timeout", product.max_election(), &mut timeouts.election),
        ] {
            if let Some((time, remark)) = agreed(name, words.milliseconds(name, max)?, *setting)? {
                *setting = time;
                take(name, exact(1_000 * time) + &remark);
            }
        }
    } else if let Some((times, remark)) =
        agreed("multiplier", words.multipliers(product)?, timeouts.election / 1_000)?
    {
        (timeouts.heartbeat, timeouts.election) = (100 * times, 1_000 * times);
        take("multiplier", times.to_string() + &remark);
    }
    let Timeouts { heartbeat, election, .. } = timeouts;
    if election < 5 * heartbeat {
        return Err(format!(
            "etcd needs an election-timeout ({election}) of at least five times the heartbeat-interval ({heartbeat})"
        ));
    }
    if rows_before == reading.len() && !text.is_empty() {
        let (all, names) = (
            Words::of(text),
            if product.runs_etcd() {
                &["heartbeat-interval", "election-timeout", "pre-vote"][..]
            } else {
                &["multiplier"]
            },
        );
        if names.iter().all(|name| all.position(name).is_none()) {
            return Err(format!(
                "nothing here changes the timing of {}. Write something like {}",
                product.name(),
                product.write(timeouts)
            ));
        }
        reading.push(["flags".to_owned(), "the defaults, because comments are ignored".to_owned()]);
    }
    for name in ["replicaCount", "replicas", "bootstrap_expect"] {
        let ignored = |at| {
            [
                name.to_owned(),
                format!("{} is ignored: the plan uses the members that you chose", words.get(at)),
            ]
        };
        reading.extend(words.position(name).map(ignored));
    }
    Ok(timeouts)
}
