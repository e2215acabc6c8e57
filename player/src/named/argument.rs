//! The annotations that illustrate a lesson step. There are four kinds: outlines around groups of servers, a comparison, the values of a
//! key, and extra ("ghost") rows below the logs. The author chooses the annotations, and all counts and signs are computed from the run.

use language::{lesson_line, tr, translated};
use raft::{Entry, LogIndex, Reason, Refusal, ServerId, ServerSet, Term};
use scenario::Symbol;
use scenario::focus::{self, Actor, COUNT, Compared, Half, Keyword, Label, Mark, Members};
use sim::{Host, Key, Moment, Operation, World};

use super::Named;
use crate::marks::Marks;
use crate::names::{key_name, label, operation_in};
use crate::servers::{all_servers, has_entry, membership, sides};
use crate::{Player, text};

/// The most outlines that one step draws. More would be hard to tell apart.
const MAX_GROUPS: usize = 3;
const MAX_GHOSTS: usize = 2;

/// The annotations that illustrate one lesson step.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Argument {
    /// The outlines around servers.
    pub groups: Vec<Group>,
    /// A comparison of two log cells or two terms.
    pub comparison: Option<Comparison>,
    /// The value of a key on each server.
    pub values: Option<Values>,
    /// The extra rows below the servers' logs.
    pub ghosts: Vec<Ghost>,
}

/// An outline around servers.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Group {
    /// The servers inside the outline.
    pub servers: ServerSet,
    /// The servers that the label counts. For one list of a joint configuration, the outline has the whole list, and these are fewer.
    pub counted: ServerSet,
    /// Whether the group is a majority, which the label's sign shows. `None` if the label has no sign, or while a question is open.
    pub is_majority: Option<bool>,
    /// The group's translated label, followed by a shorter form if there is one.
    pub words: Vec<String>,
    /// The number of voters in the group and the total number of voters, which are drawn as dots.
    pub dots: Option<(u32, u32)>,
    /// The index of the entry that the group's servers store, if the group is defined by an entry.
    pub entry: Option<u64>,
}

/// Two log entries or two terms, with a sign such as `<` between them.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Comparison {
    /// The two sides, in the order in which the `# focus` comment names them.
    pub sides: [Side; 2],
    /// How the first side relates to the second.
    pub relation: Relation,
    /// The translated label: the author's text, or else a default that says which entries are compared.
    pub label: Option<String>,
}

/// One side of a comparison.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Side {
    /// The server whose log entry or current term is on this side of the comparison.
    pub server: ServerId,
    /// The index of the compared entry; `None` if the server's current term is compared.
    pub index: Option<u64>,
    /// The term that determines this side's color.
    pub term: Term,
    /// The text to show, such as *term 2*.
    pub words: String,
}

/// The sign of a comparison.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Relation {
    /// One side is behind the other, or both are equal.
    Ordered(std::cmp::Ordering),
    /// Two entries don't match. Their order doesn't matter (§5.3).
    Different,
    /// The sign is hidden, because a question is open.
    Hidden,
}

/// The value of a key on each running server.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Values {
    /// The key, translated.
    pub key: String,
    /// The servers whose values are highlighted.
    pub named: ServerSet,
    /// One value for each running server.
    pub all: Vec<Value>,
}

/// The value on one server.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Value {
    /// The server that stores the value.
    pub server: ServerId,
    /// The key and its value, such as *x = 2* or *seat: Ana*.
    pub words: String,
    /// The value alone, without the key.
    pub short: String,
}

/// An extra row below the logs. It shows either the log that a server should end up with, or entries that were deleted.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Ghost {
    /// The translated heading of the row.
    pub name: String,
    /// The servers that the row is about.
    pub servers: ServerSet,
    /// Whether the row shows deleted entries rather than a target log.
    pub is_deleted: bool,
    /// The row's entries, in index order.
    pub cells: Vec<GhostCell>,
}

/// An entry in a `Ghost` row.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct GhostCell {
    /// The entry's log index, which determines its column.
    pub index: u64,
    /// The term in which the entry was created.
    pub term: Term,
    /// The label of the entry's command; empty if there is none.
    pub label: String,
    /// In a row that shows the log that a server should end up with: whether the server already has this entry. Always false in a row of
    /// deleted entries.
    pub is_matched: bool,
}

impl Player {
    /// Computes the annotations for the current step. There are none while the reader has to decide in the role of a server, because
    /// the annotations would also reveal the state of other servers.
    pub(super) fn work_out_argument(&self) -> Argument {
        let mut argument = Argument::default();
        if self.current_line().is_none() || self.is_free() || self.deciding_as().is_some() {
            return argument;
        }
        let named = self.named();
        for (mark, label) in &named.marks {
            self.add_mark(&mut argument, mark, label.as_ref());
        }
        if named.marks.is_empty() {
            self.add_implied_groups(&mut argument, &named);
        }
        if argument == Argument::default() {
            self.add_news(&mut argument, &named);
        }
        argument.groups.truncate(MAX_GROUPS);
        argument.ghosts.truncate(MAX_GHOSTS);
        argument
    }

    fn add_mark(&self, argument: &mut Argument, mark: &Mark, label: Option<&Label>) {
        let world = self.world();
        let words = label.map(|label| lesson_line(&label.words));
        match mark {
            Mark::Group(group) => {
                let has_sign = label.is_some_and(|label| label.sign.is_some());
                argument.groups.extend(self.groups(group, words.as_deref().unwrap_or(COUNT), has_sign));
            }
            Mark::Comparison(compared, [one, other]) => {
                let both = one.host(world).zip(other.host(world));
                argument.comparison = both.map(|(one, other)| self.compare(*compared, [one, other], words));
            }
            Mark::Value(named, key) => {
                argument.values = Some(self.values(*key, Actor::servers(named, world)))
            }
            Mark::Ghost(actor, terms) => {
                argument.ghosts.extend(actor.host(world).map(|host| target(host, terms, words)))
            }
            Mark::Deleted(actors) => {
                let ever = Marks::since(&self.run, Moment { events: 0, ..self.run.moment() });
                argument.ghosts.extend(self.deleted(Actor::servers(actors, world), ever, words));
            }
        }
    }

    /// Adds the outlines around groups of servers that the lesson asks for indirectly, with a keyword in a `# focus` comment or with
    /// `show majorities`.
    fn add_implied_groups(&self, argument: &mut Argument, named: &Named) {
        let world = self.world();
        let mut add = |members, words: String, has_sign| {
            argument.groups.extend(self.groups(&focus::Group::new(members, None), &words, has_sign));
        };
        let counts_copies = [Keyword::Majority, Keyword::Committed, Keyword::Copies, Keyword::Stored]
            .into_iter()
            .any(|word| named.has(word));
        if named.has(Keyword::Split) {
            for first in sides(world).into_iter().filter_map(|side| side.iter().next()) {
                add(Members::Side(Actor::Server(first)), COUNT.to_owned(), true);
            }
        } else if let Some(&(owners, index)) = named.entries.last().filter(|_| counts_copies) {
            let owners = world.hosts().iter().filter(|host| owners.contains(host.id()));
            let term = owners.filter_map(|host| host.log().term_at(LogIndex(index))).max();
            add(Members::Holders(index, term), tr!("{} have entry {}", COUNT, index), false);
        } else if self.shows(Symbol::Majorities) && self.is_at_step() {
            let (term, index) = world.hosts().iter().map(|host| host.log().end()).max().unwrap_or_default();
            add(Members::Holders(index.0, Some(term)), tr!("{} have entry {}", COUNT, index), false);
            let candidates = world.hosts().iter().filter(|host| host.vote() == Some(host.id()));
            if let Some(candidate) = candidates.max_by_key(|host| host.term()) {
                add(Members::Voted(Actor::Server(candidate.id())), tr!("{} voted", COUNT), true);
            }
        }
    }

    /// Adds annotations for what has happened since the previous step, in the cases where a drawing is clearer than a text label. Deleted
    /// entries are drawn even if the step chooses its own annotations with a `# focus` comment, because the logs can't show entries that
    /// are gone.
    fn add_news(&self, argument: &mut Argument, named: &Named) {
        let world = self.world();
        let news = self.marks(&self.run);
        // Avoid showing the same events twice. `news` starts at the last sentence or question at an earlier moment of the run, so it can
        // include events that the previous step has already shown.
        let is_told = named.has_focus && (self.follows_verdict() || self.follows_sentence_here());
        if let Some(news) = news.filter(|_| !is_told && (self.has_taught_entries() || self.shows_logs())) {
            argument.ghosts = self.deleted(all_servers(world), news, None);
        }
        let is_at_step = self.is_at_step() || self.turning_point().is_some();
        if !named.leaves_choice_to_run()
            || !argument.ghosts.is_empty()
            || !is_at_step
            || !self.has_taught_entries()
        {
            return;
        }
        let refused = news.and_then(|news| refused_for_log(news, world));
        argument.comparison = refused.map(|both| self.compare(Compared::Last, both, None));
        if refused.is_none() {
            argument.groups = self.members();
        }
    }

    /// One group for the voters, or in a joint configuration a tally of the running servers for each list. Returns no groups if every
    /// server is a voter anyway.
    fn members(&self) -> Vec<Group> {
        let members = membership(self.world());
        if members.is_joint() {
            // In a split network, running servers don't make a majority.
            let has_sign = sides(self.world()).is_empty();
            return self.groups(
                &focus::Group::new(Members::Running, None),
                &tr!("{} running", COUNT),
                has_sign,
            );
        }
        let servers = members.voters.intersection(all_servers(self.world()));
        let group = Group {
            servers,
            counted: servers,
            is_majority: None,
            words: vec![tr!("Members")],
            dots: None,
            entry: None,
        };
        Vec::from_iter((!servers.is_empty() && servers != all_servers(self.world())).then_some(group))
    }

    /// The outlines for a `# focus group` comment. A joint configuration needs two majorities (§6), so a count is drawn once for each list.
    fn groups(&self, group: &focus::Group, words: &str, has_sign: bool) -> Vec<Group> {
        if !words.contains(COUNT) || !group.count(self.world()).is_some_and(|count| count.among.is_joint()) {
            return Vec::from_iter(self.group(group, words, has_sign));
        }
        let tally = |half| {
            let mut list = group.clone();
            list.half = Some(half);
            let words = if self.waits_for_answer() { COUNT } else { words };
            self.group(&list, &words.replace(COUNT, &of_list(COUNT, Some(half))), has_sign)
        };
        [Half::Old, Half::New].into_iter().filter_map(tally).collect()
    }

    /// Builds the outline around a group of servers. `words` is the outline's label, in which [`COUNT`] is replaced by a count
    /// such as *2 of 5*. While a question is unanswered, the count and the sign for a majority are hidden.
    fn group(&self, group: &focus::Group, words: &str, has_sign: bool) -> Option<Group> {
        let count = group.count(self.world())?;
        let is_hidden = self.waits_for_answer();
        let is_counted = words.contains(COUNT);
        let counted =
            if is_counted || group.half == Some(Half::Old) { count.voters() } else { count.servers };
        let servers = if is_counted && group.half.is_some() { count.among.voters } else { counted };
        let dots = (count.voters().len(), count.among.voters.len());
        let share = tr!("{} of {}", dots.0, dots.1);
        let mut forms = match (is_counted, is_hidden) {
            (false, _) => vec![words.to_owned()],
            (true, false) => vec![words.replace(COUNT, &share), of_list(&share, group.half)],
            (true, true) => {
                vec![text::capitalize(words.replace(COUNT, "").trim_matches([' ', ':', ',', '：', '，']))]
            }
        };
        forms.retain(|words| !words.is_empty());
        forms.dedup();
        (!servers.is_empty()).then(|| Group {
            servers,
            counted,
            is_majority: (has_sign && !is_hidden).then(|| count.is_majority()),
            words: forms,
            dots: (is_counted && !is_hidden).then_some(dots),
            entry: if let Members::Holders(index, _) = group.members { Some(index) } else { None },
        })
    }

    /// Compares an entry, the last entries or the current terms of two servers. For last entries, the later term wins, and the log
    /// length only decides between equal terms (§5.4.1).
    fn compare(&self, compared: Compared, hosts: [&Host; 2], label: Option<String>) -> Comparison {
        let [one, other] = hosts;
        let of_term = |host: &Host, index, term: Term| Side {
            server: host.id(),
            index,
            term,
            words: tr!("term {term}"),
        };
        let (sides, relation) = match compared {
            Compared::Entry(index) => {
                let term_in = |host: &Host| host.log().term_at(LogIndex(index));
                let side = |host| match term_in(host) {
                    Some(term) => of_term(host, Some(index), term),
                    None => Side { words: tr!("no entry"), ..of_term(host, Some(index), Term::ZERO) },
                };
                let is_same = term_in(one) == term_in(other);
                (
                    hosts.map(side),
                    if is_same { Relation::Ordered(std::cmp::Ordering::Equal) } else { Relation::Different },
                )
            }
            Compared::Last => {
                let has_one_term = one.log().last_term() == other.log().last_term();
                let side = |host: &Host| {
                    let (term, index) = host.log().end();
                    let side = of_term(host, Some(index.0.max(1)), term);
                    match index {
                        LogIndex::ZERO => Side { words: tr!("no entry"), ..side },
                        _ if has_one_term => Side { words: tr!("entry {index}"), ..side },
                        _ => side,
                    }
                };
                (hosts.map(side), Relation::Ordered(one.log().end().cmp(&other.log().end())))
            }
            _ => (
                hosts.map(|host| of_term(host, None, host.term())),
                Relation::Ordered(one.term().cmp(&other.term())),
            ),
        };
        // Add a default label, because a reader could otherwise mistake an entry's term for the server's current term.
        let label = label.or_else(|| match compared {
            Compared::Entry(index) => Some(tr!("Entry {index} of each")),
            Compared::Last => Some(tr!("Last entry of each")),
            _ => None,
        });
        Comparison {
            sides,
            relation: if self.waits_for_answer() { Relation::Hidden } else { relation },
            label,
        }
    }

    fn values(&self, key: Key, named: ServerSet) -> Values {
        let names = self.names();
        let is_hidden = self.hides_commits() && self.asks_about_now();
        let name = key_name(key);
        let writes_key = |entry: &Entry| matches!(operation_in(&entry.command), Some(Operation::Set { key: written, .. }) if written == key);
        let value = |host: &Host| {
            let (words, short) = match host.key_value().get(key) {
                _ if is_hidden => (format!("{name} = ?"), "?".to_owned()),
                Some(value) if let Some(short) = names.value(key, value) => (names.state(key, value), short),
                Some(value) => (format!("{name} = {value}"), value.to_string()),
                None if host.log().iter().any(writes_key) => {
                    (tr!("{} not applied yet", name), tr!("not yet"))
                }
                None => (tr!("no {}", name), tr!("none")),
            };
            Value { server: host.id(), words, short }
        };
        let running = self.world().hosts().iter().filter(|host| host.server().is_some());
        let all = running.map(value).collect();
        Values { key: name, named: if named.is_empty() { all_servers(self.world()) } else { named }, all }
    }

    /// Builds the rows that show deleted entries. Servers that have lost the same entries share a row.
    fn deleted(&self, servers: ServerSet, news: Marks<'_>, words: Option<String>) -> Vec<Ghost> {
        let cell = |entry: &Entry| GhostCell {
            index: entry.index.0,
            term: entry.term,
            label: label(entry, None, self.names()),
            is_matched: false,
        };
        let mut rows: Vec<Ghost> = Vec::new();
        for host in self.world().hosts().iter().filter(|host| servers.contains(host.id())) {
            let Some(deleted) = news.deleted(host) else { continue };
            let cells: Vec<GhostCell> = deleted.entries.iter().map(cell).collect();
            match rows.iter_mut().find(|row| row.cells == cells) {
                Some(row) => _ = row.servers.insert(host.id()),
                None => {
                    let servers = ServerSet::from_iter([host.id()]);
                    rows.push(Ghost { name: String::new(), servers, is_deleted: true, cells });
                }
            }
        }
        for row in &mut rows {
            row.name = words.clone().unwrap_or_else(|| match row.servers.len() {
                ..=2 => tr!("Deleted from {}", text::servers(row.servers)),
                many => tr!("Deleted from {many} servers"),
            });
        }
        rows
    }
}

/// A count such as *2 of 3*, with the list of a joint configuration that it refers to.
fn of_list(count: &str, half: Option<Half>) -> String {
    match half {
        Some(Half::Old) => tr!("{count} old"),
        Some(_) => tr!("{count} new"),
        None => count.to_owned(),
    }
}

/// Builds the row that shows the log that `host` should end up with.
fn target(host: &Host, terms: &[Term], words: Option<String>) -> Ghost {
    let cell = |(index, &term): (u64, &Term)| GhostCell {
        index,
        term,
        label: String::new(),
        is_matched: has_entry(host, (term, LogIndex(index))),
    };
    Ghost {
        name: words.unwrap_or_else(|| tr!("Goal for {}", host.id())),
        servers: ServerSet::from_iter([host.id()]),
        is_deleted: false,
        cells: (1..).zip(terms).map(cell).collect(),
    }
}

/// Finds a candidate and a server that has just refused to vote for it because the candidate's log was behind. Only returns the pair if
/// the candidate's log is still behind and the candidate hasn't become leader.
fn refused_for_log<'a>(news: Marks<'_>, world: &'a World) -> Option<[&'a Host; 2]> {
    world.hosts().iter().find_map(|voter| {
        let refusal = news.refusals(voter).into_iter().find(|refusal| {
            matches!(refusal.reason, Reason::RefusedVote { because: Refusal::LogBehind { .. }, .. })
        })?;
        let candidate = world.host(refusal.asker)?;
        (candidate.log().end() < voter.log().end() && candidate.leading().is_none())
            .then_some([candidate, voter])
    })
}

impl Argument {
    /// The log indexes that the annotations refer to, each with the servers in whose logs that entry is highlighted.
    pub fn cells(&self) -> Vec<(ServerSet, u64)> {
        let of_groups = self.groups.iter().filter_map(|group| Some((group.counted, group.entry?)));
        let sides = self.comparison.iter().flat_map(|comparison| &comparison.sides);
        of_groups
            .chain(sides.filter_map(|side| Some((ServerSet::from_iter([side.server]), side.index?))))
            .collect()
    }

    /// The value that is shown beside a server, if any.
    pub fn value_of(&self, server: ServerId) -> Option<&Value> {
        self.values.as_ref()?.all.iter().find(|value| value.server == server)
    }

    /// How many rows the annotations add to the table of logs.
    pub fn rows_below_logs(&self) -> usize {
        self.ghosts.len() + usize::from(self.compares_cells())
    }

    /// Whether there is a comparison of two log cells, as opposed to two servers' terms.
    pub fn compares_cells(&self) -> bool {
        self.comparison.as_ref().is_some_and(|comparison| comparison.sides[0].index.is_some())
    }

    /// The servers that are in both groups. Empty unless there are exactly two groups.
    pub fn shared(&self) -> ServerSet {
        match &self.groups[..] {
            [one, other] => one.servers.intersection(other.servers),
            _ => ServerSet::EMPTY,
        }
    }

    /// Describes all annotations in sentences, for a reader who can't see them.
    pub fn in_words(&self) -> String {
        let mut sentences: Vec<String> = self.groups.iter().map(Group::in_words).collect();
        if !self.shared().is_empty() {
            sentences.push(tr!("{}: {}", tr!("In both"), text::servers(self.shared())));
        }
        sentences.extend(self.comparison.as_ref().map(Comparison::in_words));
        let values = self.values.iter().flat_map(|values| &values.all);
        sentences.extend(values.map(|value| tr!("{}: {}", value.server, value.words)));
        sentences.extend(self.ghosts.iter().map(Ghost::in_words));
        sentences.iter().map(|sentence| tr!("{}.", sentence)).collect::<Vec<_>>().join(language::gap())
    }
}

impl Group {
    fn in_words(&self) -> String {
        let servers = text::servers(self.servers);
        let group = self
            .words
            .first()
            .map_or_else(|| tr!("A group: {servers}"), |words| tr!("{}: {}", servers, words));
        match self.is_majority {
            Some(true) => tr!("{group}, which is a majority"),
            Some(false) => tr!("{group}, which is no majority"),
            None => group,
        }
    }
}

impl Relation {
    /// The sign to draw between the two sides. Set `is_reversed` if the sides are drawn in reverse order.
    pub fn sign(self, is_reversed: bool) -> &'static str {
        match self {
            Relation::Ordered(order) if order.is_eq() => "=",
            Relation::Ordered(order) if order.is_lt() != is_reversed => "<",
            Relation::Ordered(_) => ">",
            Relation::Different => "≠",
            Relation::Hidden => "?",
        }
    }
}

impl Comparison {
    fn in_words(&self) -> String {
        let [one, other] = self.sides.each_ref().map(|side| format!("{} ({})", side.server, side.words));
        let sentence = match self.relation {
            Relation::Ordered(order) if order.is_eq() => tr!("{one} is equal to {other}"),
            Relation::Ordered(order) if order.is_lt() => tr!("{one} is behind {other}"),
            Relation::Ordered(_) => tr!("{one} is ahead of {other}"),
            Relation::Different => tr!("{one} differs from {other}"),
            Relation::Hidden => tr!("Compare {one} with {other}"),
        };
        self.label.iter().fold(sentence, |sentence, label| tr!("{}: {}", sentence, label))
    }
}

impl Ghost {
    fn in_words(&self) -> String {
        let cell = |GhostCell { index, term, label, is_matched }: &GhostCell| {
            let mut parts = vec![tr!("entry {index}"), tr!("term {term}")];
            parts.extend((!label.is_empty()).then(|| label.clone()));
            let servers = text::servers(self.servers);
            if !self.is_deleted {
                parts.push(if *is_matched { tr!("{servers} has it") } else { tr!("{servers} lacks it") });
            }
            parts.join(translated(", "))
        };
        tr!("{}: {}", self.name, self.cells.iter().map(cell).collect::<Vec<_>>().join(translated("; ")))
    }
}
