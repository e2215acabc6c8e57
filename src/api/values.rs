//! Conditions and named values, which text on the host page can use.

use player::broken;
use player::servers::membership;
use raft::LogIndex;
use scenario::Condition;
use sim::Key;

use crate::features::Page;
use crate::features::prelude::*;
use crate::text::{decimal, only_in_docs};

/// A parsed value name, such as `leader` or `S3 role`, which can be evaluated at the current moment.
#[derive(Clone, Copy, Debug)]
pub enum NamedValue {
    /// A value of the whole run.
    Whole(fn(&Page) -> String),
    /// A value of a server, or of the leader if none is named.
    Server(Option<ServerId>, fn(&Host) -> String),
    /// The value of a key in a server's state machine, or in the leader's if no server is named.
    Key(Option<ServerId>, Key),
}

/// A value that can be read from a `T`: the value's name, the function that reads it, and its description in the reference docs.
type Named<T> = (&'static str, fn(&T) -> String, &'static str);

const fn named<T>(name: &'static str, about: &'static str, read: fn(&T) -> String) -> Named<T> {
    (name, read, only_in_docs(about))
}

/// The values of the whole run.
pub const WHOLE: &[Named<Page>] = &[
    named(
        "leader",
        "the leader, `S3` or `none`; if there are several, the one with the highest term",
        |page| text::server(page.player.world().leader()),
    ),
    named("term", "the highest term of any server", |page| page.player.world().highest_term().to_string()),
    named("time", "the virtual time in seconds: `2.4 s`", |page| {
        format!("{} s", decimal(page.player.world().now().as_micros() / 1_000))
    }),
    named("commit", "the highest commit index of a running server", |page| {
        page.player.world().highest_commit().to_string()
    }),
    named("servers", "the number of servers", |page| page.player.world().hosts().len().to_string()),
    named("running", "the number of running servers", |page| {
        page.player.world().hosts().iter().filter_map(Host::server).count().to_string()
    }),
    // In a joint configuration, this is the majority of the new voters.
    named("majority", "the number of voters in a majority", |page| {
        raft::majority(membership(page.player.world()).voters).to_string()
    }),
    named("messages", "the number of messages in flight", |page| {
        page.player.world().flights().count().to_string()
    }),
    named("requests", "the number of client requests", |page| {
        page.player.run.operations().count().to_string()
    }),
    named("answered", "the number of answered requests", |page| {
        page.player.run.operations().answered().to_string()
    }),
    named("events", "the number of events", |page| page.player.world().events().to_string()),
    named("violations", "the number of broken guarantees", |page| {
        broken(page.player.run.judges().violations()).len().to_string()
    }),
    named("seed", "the seed of the run", |page| page.player.seed().to_string()),
    named("speed", "the playback speed: `1/50`, also for `auto`", |page| {
        page.player.speed().ratio().to_string()
    }),
    named("branch", "the name of the current branch", |page| page.player.run.branch().name().to_owned()),
    named("scenario", "the title of the scenario, or `none`", |page| {
        page.player.scenario_title().unwrap_or(NONE).to_owned()
    }),
    named("line", "the line number of the scenario's current statement, or `none`", |page| {
        let line = page.player.run.director().line();
        line.map_or(NONE.to_owned(), |line| page.player.line_for_hosts(line.number).to_string())
    }),
    named("goals", "the number of scenario goals reached: `1 of 2`", |page| {
        let goals = page.player.run.director().goals();
        format!("{} of {}", goals.iter().filter(|goal| goal.reached).count(), goals.len())
    }),
];

/// The values of one server. To read a value, write its name after a server's name or after `leader`, as in `S3 role`.
pub const SERVER: &[Named<Host>] = &[
    named("role", "`follower`, `candidate`, `leader`, `crashed` …", |host| host.status().name().to_owned()),
    named("term", "its term", |host| host.term().to_string()),
    named("commit", "its commit index", |host| index(host, raft::State::commit_index)),
    named("applied", "the index of the last applied entry", |host| index(host, raft::State::last_applied)),
    named("log", "the index of the last entry in its log", |host| host.log().last_index().to_string()),
    named("vote", "the server it voted for in its current term, or `none`", |host| text::server(host.vote())),
];

/// Reads a volatile index, such as the commit index. A crashed server reports 0.
fn index(host: &Host, of: fn(&raft::State) -> LogIndex) -> String {
    host.server().map_or(LogIndex::ZERO, |server| of(server.state())).to_string()
}

/// The keyword that reads a key from a server's state machine, as in `S3 value x`.
pub const VALUE: &str = "value";

const NONE: &str = "none";

impl NamedValue {
    /// Parses the name of a value: *leader*, *S3 role*, *leader value x*.
    ///
    /// # Errors
    ///
    /// Fails if the name is unknown. The message suggests the closest known name.
    pub fn parse(name: &str) -> Result<NamedValue, String> {
        let words: Vec<&str> = name.split_ascii_whitespace().collect();
        let server_id = match words.first() {
            Some(&"leader") if 1 < words.len() => Some(None),
            Some(word) => server(word).map(Some),
            None => None,
        };
        match (server_id, &words[..]) {
            (Some(server_id), [_, VALUE, key]) => match Key::new(key) {
                Ok(key) => Ok(NamedValue::Key(server_id, key)),
                Err(_) => Err(format!("“{}” is not a key. Use 1 to 8 letters or digits", text::short(key))),
            },
            (Some(server_id), [_, rest @ ..]) => find(SERVER, &rest.join(" "), &[VALUE], "value x")
                .map(|read| NamedValue::Server(server_id, read)),
            (_, [word]) => find(WHOLE, word, &[], "S3 role").map(NamedValue::Whole),
            _ => find(WHOLE, name, &[], "S3 role").map(NamedValue::Whole),
        }
    }

    /// The value at the current moment.
    pub fn read(self, page: &Page) -> String {
        let host = |server_id: Option<ServerId>| {
            page.player.world().host(server_id.or_else(|| page.player.world().leader())?)
        };
        let value = match self {
            NamedValue::Whole(read) => Some(read(page)),
            NamedValue::Server(server_id, read) => host(server_id).map(read),
            NamedValue::Key(server_id, key) => {
                host(server_id).and_then(|host| Some(host.key_value().get(key)?.to_string()))
            }
        };
        value.unwrap_or(NONE.to_owned())
    }
}

/// Whether a condition of the scenario language is true at the current moment.
///
/// # Errors
///
/// Fails if the condition is invalid. The message says what is wrong and where, and suggests the closest known word.
pub fn holds(condition: &str, page: &Page) -> Result<bool, String> {
    let condition = Condition::parse(condition.trim()).map_err(|error| error.to_string())?;
    // During a *Show me* demonstration, the visitor's own run is set aside. Check that run instead of the demonstration, so that the
    // visitor gets no credit for what was only shown.
    if let Some(own) = page.player.run_aside() {
        return Ok(own.holds(&condition));
    }
    let meant = Condition::parse(&page.player.follow_visitor(&condition.to_string()));
    Ok(page.player.run.holds(&meant.unwrap_or(condition)))
}

fn server(word: &str) -> Option<ServerId> {
    let number: u8 = word.strip_prefix('S')?.parse().ok()?;
    (1..=sim::Setup::MAX_SERVERS).contains(&number).then(|| ServerId::new(number))
}

/// Finds a value by name. For an unknown name, the error suggests the closest known name. If none is close, the error lists the names in
/// `all` and `others`, and ends with `example`.
fn find<T>(
    all: &[Named<T>],
    name: &str,
    others: &[&'static str],
    example: &str,
) -> Result<fn(&T) -> String, String> {
    let found = all.iter().find(|(known, ..)| *known == name).map(|(_, read, _)| *read);
    found.ok_or_else(|| {
        let names = [all.iter().map(|(known, ..)| *known).collect(), others.to_vec()].concat();
        let choice = format!(". Use one of {}, or a value such as {example}", names.join(", "));
        text::unknown(name, "not a known value", &names, &choice)
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::features::shared::options::Options;
    use crate::features::{cluster, time};

    /// Three servers. S1 leads and has committed a request, and S3 has crashed.
    fn page() -> Page {
        let (options, _) = Options::parse("servers=3&paused");
        let mut page = Page::new(&options, 8, Vec::new());
        for line in ["elect S1", "request set x 7", "until all value x 7 and C1 answered", "crash S3"] {
            let request = player::HostRequest::read(line, true).expect(line);
            page.update(Command::Cluster(cluster::Command::CarryOut(request)), &mut Vec::new());
            while page.player.is_under_way() {
                page.update(Command::Time(time::Command::Pass(16_667)), &mut Vec::new());
            }
        }
        page
    }

    fn value(page: &Page, name: &str) -> String {
        NamedValue::parse(name).expect(name).read(page)
    }

    #[test]
    fn a_name_returns_the_current_value() {
        let page = page();
        for (name, expected) in [
            ("leader", "S1"),
            ("term", "1"),
            ("commit", "1"),
            ("servers", "3"),
            ("running", "2"),
            ("majority", "2"),
            ("requests", "1"),
            ("answered", "1"),
            ("violations", "0"),
            ("seed", "8"),
            ("speed", "1/50"),
            ("branch", "the first run"),
            ("scenario", "none"),
            ("line", "none"),
            ("goals", "0 of 0"),
            ("S1 role", "leader"),
            ("  leader   role ", "leader"),
            ("S2 role", "follower"),
            ("S3 role", "crashed"),
            ("S2 vote", "S1"),
            ("S2 commit", "1"),
            ("S3 commit", "0"),
            ("S1 log", "1"),
            ("S1 applied", "1"),
            ("leader term", "1"),
            ("S2 value x", "7"),
            ("S2 value y", "none"),
            ("S9 role", "none"),
        ] {
            assert_eq!(value(&page, name), expected, "{name}");
        }
        let time = value(&page, "time");
        assert!(time.starts_with("0.") && time.ends_with(" s"), "{time}");
        assert_eq!(value(&page, "events"), page.player.world().events().to_string());
    }

    #[test]
    fn every_name_is_parsed_and_unique() {
        let page = page();
        let server = page.player.world().host(ServerId::new(2)).expect("there are three");
        for (name, read, _) in WHOLE {
            assert_eq!(WHOLE.iter().filter(|(other, ..)| other == name).count(), 1, "{name}");
            assert_eq!(value(&page, name), read(&page), "{name}");
            assert_ne!(read(&page), "", "{name}");
        }
        for (name, read, _) in SERVER {
            assert_eq!(SERVER.iter().filter(|(other, ..)| other == name).count(), 1, "{name}");
            assert_eq!(value(&page, &format!("S2 {name}")), read(server), "{name}");
            assert_ne!(read(server), "", "{name}");
        }
    }

    #[test]
    fn an_unknown_name_is_reported_with_the_closest_one() {
        let check = |name: &str, expected: &str| {
            let error = NamedValue::parse(name).expect_err(name);
            assert!(error.contains(expected), "{error}");
        };
        check("leadr", "“leadr” is not a known value. Did you mean “leader”?");
        check("Term", "Did you mean “term”?");
        check("S3 rol", "“rol” is not a known value. Did you mean “role”?");
        check("leader comit", "Did you mean “commit”?");
        check("S3", "Use one of role, term, commit, applied, log, vote, value");
        check("", "Use one of leader, term, time");
        check("S10 role", "Use one of leader, term, time");
        check("S1 value much-too-long", "is not a key. Use 1 to 8 letters or digits");
        check(&"x".repeat(10_000), "…” is not a known value");
    }

    #[test]
    fn a_condition_is_true_or_false_and_an_error_has_a_position() {
        let page = page();
        for (condition, expected) in [
            ("S1 leads", true),
            ("a leader and not S2 leads", true),
            ("S2 leads", false),
            ("C1 answered", true),
            ("C2 answered", false),
            ("majority value x 7", true),
            ("no violation", true),
            (" S3 is crashed ", true),
        ] {
            assert_eq!(holds(condition, &page), Ok(expected), "{condition}");
        }
        let wrong = |condition| holds(condition, &page).expect_err(condition);
        let leeds = wrong("S1 leeds");
        assert!(leeds.starts_with("line 1, column 4: “leeds”: expected one of leads, is, term"), "{leeds}");
        assert!(leeds.ends_with("; did you mean “leads”?"), "{leeds}");
        assert!(wrong("").starts_with("line 1, column 1: expected a condition"));
        assert!(wrong("S1 leads or S2 leads").contains("conditions have no “or”"));
        assert!(wrong("S1 leads\ncrash S1").contains("expected the end of the line"));
    }

    #[test]
    fn earlier_reasons_count_as_for_a_statement_that_starts_here() {
        let mut page = page();
        let request = player::HostRequest::read("timeout S2", true).expect("it is one");
        page.update(Command::Cluster(cluster::Command::CarryOut(request)), &mut Vec::new());
        assert_eq!(holds("S2 said started-election", &page), Ok(true));
        assert_eq!(holds("S1 said started-election", &page), Ok(false));
    }
}
