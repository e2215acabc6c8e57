//! Finds a product's settings in a command line, YAML, HCL, JSON, environment variables or its log.

use crate::blueprint::Reading;
use crate::product::{Product, Timeouts};
use crate::times::{exact, micros};

/// The settings that are read: etcd's two, and that of Consul, Nomad and Vault.
const TIMEOUTS: [&str; 3] = ["heartbeat-interval", "election-timeout", "raft-multiplier"];

/// The words of a text.
struct Words<'a>(Vec<&'a str>);

/// The text without its comments: `#`, `//` and `;` to the end of the line, and `/* … */`.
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
    }
    kept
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
        Words(text.split(is_between).filter(|word| !word.is_empty()).collect())
    }

    fn get(&self, at: usize) -> &'a str {
        self.0.get(at).copied().unwrap_or_default()
    }

    /// The position of the last value of a setting, which is the one that counts.
    fn position(&self, name: &str) -> Option<usize> {
        let at = self.0.iter().rposition(|word| is_named(word, name))?;
        let is = |at: Option<usize>, key| at.is_some_and(|at| is_named(self.get(at), key));
        // In a list, `name` and `value` may stand in either order. Without dashes between its items, the first one shows which.
        let begins_with_value = self.0.iter().find(|word| ["name", "value"].contains(word)) == Some(&"value");
        let has_value_before = is(at.checked_sub(1), "name") && is(at.checked_sub(3), "value");
        Some(match is(Some(at + 1), "value") {
            has_value_after if has_value_before && (begins_with_value || !has_value_after) => at - 2,
            true => at + 2,
            false => at + 1,
        })
    }

    /// A setting of etcd in milliseconds. The log of etcd 3.3 has only the first word of its name.
    fn milliseconds(&self, name: &str, max: u64) -> Result<Option<u64>, String> {
        let is_logged =
            |at: &usize| name.split('-').next() == Some(self.get(at - 1)) && self.get(*at).ends_with("ms");
        let Some(at) = self.position(name).or_else(|| (1..self.0.len()).rfind(is_logged)) else {
            return Ok(None);
        };
        let text =
            [self.get(at), Some(self.get(at + 1)).filter(|unit| *unit == "s").unwrap_or_default()].concat();
        let time = micros(&text).filter(|time| time % 1_000 == 0 && (1..=max).contains(&(time / 1_000)));
        time.map(|time| Some(time / 1_000))
            .ok_or(format!("{name} is “{text}”: write milliseconds from 1 to {max}"))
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

    fn multiplier(&self, product: Product) -> Result<Option<u64>, String> {
        let max = product.max_election() / 1_000;
        let read = |at| match self.get(at).parse() {
            Ok(0) if product == Product::Nomad => Ok(1),
            Ok(times) if (1..=max).contains(&times) => Ok(times),
            _ => Err(format!(
                "the multiplier is “{}”: {} takes a whole number from 1 to {max}",
                self.get(at),
                product.name()
            )),
        };
        self.position("multiplier").map(read).transpose()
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
            return Err("with this storage, Vault runs no Raft of its own: choose Consul".to_owned());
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
                Err(format!("“{word}” is no setting. Did you mean {}?", name.replace("raft-", "raft_")))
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
        take("kubernetesVersion", format!("{} is not taken: add the version of etcd itself", words.get(at)));
    }
    let disabled = words.switch("raft_prevote_disabled")?.map(|is_disabled| !is_disabled);
    if let Some(is_on) = words.switch("pre-vote")?.or(disabled) {
        timeouts.pre_vote = is_on;
        take("Pre-Vote", (if is_on { "on" } else { "off" }).to_owned());
    }
    if product.runs_etcd() {
        for (name, max, setting) in [
            ("heartbeat-interval", 10_000, &mut timeouts.heartbeat),
            ("election-timeout", product.max_election(), &mut timeouts.election),
        ] {
            if let Some(time) = words.milliseconds(name, max)? {
                *setting = time;
                take(name, exact(1_000 * time));
            }
        }
    } else if let Some(times) = words.multiplier(product)? {
        (timeouts.heartbeat, timeouts.election) = (100 * times, 1_000 * times);
        take("multiplier", times.to_string());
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
        reading.push(["flags".to_owned(), "the defaults, because comments don't count".to_owned()]);
    }
    for name in ["replicaCount", "replicas", "bootstrap_expect"] {
        let ignored = |at| {
            [name.to_owned(), format!("{} is not taken: the members are those that you chose", words.get(at))]
        };
        reading.extend(words.position(name).map(ignored));
    }
    Ok(timeouts)
}
