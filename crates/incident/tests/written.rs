//! Writes the logs of invented servers, in the words of each product and with the prefixes of each supervisor.

use incident::{Incident, Millis, Naming};
use raft::Dice;

use crate::recordings::{LogFiles, logs};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Product {
    Etcd,
    /// etcd up to 3.4, which logs text.
    OldEtcd,
    K3s,
    Consul,
    Nomad,
    Vault,
    Rqlite,
    Tikv,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Supervisor {
    None,
    Systemd,
    /// It names a unit only by its description.
    OldSystemd,
    Compose,
    Kubernetes,
}

pub(crate) const SUPERVISORS: [Supervisor; 5] = [
    Supervisor::None,
    Supervisor::Systemd,
    Supervisor::OldSystemd,
    Supervisor::Compose,
    Supervisor::Kubernetes,
];

pub(crate) fn pick<T: Copy>(dice: &mut Dice, choices: &[T]) -> T {
    choices[dice.below(choices.len() as u64) as usize]
}

/// The log of the server `box-N`. Its ID in etcd is `aNaNaNaNaNaNaNaN`.
pub(crate) struct Log {
    pub(crate) product: Product,
    pub(crate) supervisor: Supervisor,
    number: u64,
    /// The time since 10:00.
    pub(crate) now: Millis,
    pub(crate) text: String,
}

pub(crate) fn etcd_id(number: u64) -> String {
    format!("a{number}").repeat(8)
}

impl Log {
    pub(crate) fn new(product: Product, supervisor: Supervisor, number: u64) -> Log {
        Log { product, supervisor, number, now: 0, text: String::new() }
    }

    pub(crate) fn wait(&mut self, time: Millis) -> &mut Log {
        self.now += time;
        self
    }

    fn clock(&self) -> String {
        format!("10:{:02}:{:02}", self.now / 60_000, self.now / 1_000 % 60)
    }

    /// The name of the program, and the description of its unit.
    fn unit(&self) -> (&'static str, &'static str) {
        match self.product {
            Product::Etcd | Product::OldEtcd => ("etcd", "etcd - highly-available key value store"),
            Product::K3s => ("k3s", "Lightweight Kubernetes"),
            Product::Consul => ("consul", "\"HashiCorp Consul - A service mesh solution\""),
            Product::Nomad => ("nomad", "Nomad"),
            Product::Vault => ("vault", "\"HashiCorp Vault - A tool for managing secrets\""),
            Product::Rqlite => ("rqlite", "rqlite"),
            Product::Tikv => ("tikv", "tikv service"),
        }
    }

    /// Output without a time or a level.
    pub(crate) fn print(&mut self, line: &str) -> &mut Log {
        let host = format!("box-{}", self.number);
        let prefix = match self.supervisor {
            Supervisor::None => String::new(),
            Supervisor::Systemd | Supervisor::OldSystemd => {
                format!("Mar 04 {} {host} {}[41]: ", self.clock(), self.unit().0)
            }
            Supervisor::Compose => format!("{host}  | "),
            Supervisor::Kubernetes => format!("[pod/{host}/server] "),
        };
        self.text += &format!("{prefix}{line}\n");
        self
    }

    /// In the message, `<ID>` stands for the server's own ID. In JSON, fields may follow it after `","`.
    pub(crate) fn log(&mut self, level: &str, message: &str) -> &mut Log {
        let message = message.replace("<ID>", &etcd_id(self.number));
        let time = format!("{}.{:03}", self.clock(), self.now % 1_000);
        let upper = level.to_uppercase();
        let line = match self.product {
            Product::Etcd | Product::K3s => {
                format!(
                    r#"{{"level":"{level}","ts":"2026-03-04T{time}Z","caller":"etcdserver/a.go:1","msg":"{message}"}}"#
                )
            }
            Product::OldEtcd => {
                format!("2026-03-04 {time}000 {} | {message}", &upper.replace("FATAL", "C")[..1])
            }
            Product::Consul | Product::Nomad | Product::Vault => {
                format!("2026-03-04T{time}Z [{upper}] {message}")
            }
            Product::Rqlite => {
                let (logger, message) = message.split_once(": ").expect("a logger");
                format!("[{logger}] 2026/03/04 {} {message}", self.clock())
            }
            Product::Tikv => format!("[2026/03/04 {time} +00:00] [{upper}] [a.rs:1] {message}"),
        };
        self.print(&line).wait(7)
    }

    pub(crate) fn info(&mut self, message: &str) -> &mut Log {
        self.log("info", message)
    }

    fn has_systemd(&self) -> bool {
        matches!(self.supervisor, Supervisor::Systemd | Supervisor::OldSystemd)
    }

    pub(crate) fn systemd(&mut self, message: &str) -> &mut Log {
        if self.has_systemd() {
            let (name, description) = self.unit();
            let title = match self.supervisor {
                Supervisor::Systemd => format!("{name}.service - {description}"),
                _ => description.to_owned(),
            };
            let message = message.replace("<UNIT>", &format!("{name}.service")).replace("<TITLE>", &title);
            self.text += &format!("Mar 04 {} box-{} systemd[1]: {message}\n", self.clock(), self.number);
        }
        self
    }

    /// Whether the supervisor logs an exit.
    pub(crate) fn shows_exits(&self) -> bool {
        self.has_systemd() || self.supervisor == Supervisor::Compose
    }

    pub(crate) fn raft(&mut self, message: &str) -> &mut Log {
        let logger = match self.product {
            Product::Consul => "agent.server.raft",
            Product::Nomad => "nomad.raft",
            _ => "storage.raft",
        };
        let node = format!("\"Node at 192.0.2.{}:8300\"", self.number);
        self.info(&format!("{logger}: {}", message.replace("<NODE>", &node)))
    }

    /// A start in etcd's cluster with this ID. In term 0, the server has no data.
    pub(crate) fn start(&mut self, cluster: &str, term: u64) -> &mut Log {
        let verb = if term == 0 { "starting" } else { "restarting" };
        match self.product {
            Product::Etcd | Product::K3s => self
                .info(&format!(r#"{verb} local member","cluster-id":"{cluster}","local-member-id":"<ID>"#))
                .info(&format!("<ID> became follower at term {term}")),
            Product::OldEtcd => self
                .info(&format!("etcdserver: {verb} member <ID> in cluster {cluster}"))
                .info(&format!("raft: <ID> became follower at term {term}")),
            Product::Consul | Product::Nomad | Product::Vault => self
                .raft("initial configuration: index=9 servers=[]")
                .raft("entering follower state: follower=<NODE> leader-address= leader-id="),
            Product::Rqlite => {
                self.info("store: opening store with node ID one, listening on 192.0.2.1:4002")
            }
            Product::Tikv => self
                .info(r#"["Welcome to TiKV"]"#)
                .info(&format!(r#"["became follower at term {term}"] [raft_id=4] [region_id=2]"#)),
        }
    }

    /// etcd's line about its voters.
    pub(crate) fn configure(&mut self, voters: &[u64]) -> &mut Log {
        let decimal = |voter: &u64| u64::from_str_radix(&etcd_id(*voter), 16).unwrap().to_string();
        let voters: Vec<String> = voters.iter().map(decimal).collect();
        self.info(&format!("<ID> switched to configuration voters=({})", voters.join(" ")))
    }

    pub(crate) fn win(&mut self, term: u64) -> &mut Log {
        match self.product {
            Product::Etcd | Product::OldEtcd | Product::K3s => {
                self.info(&format!("<ID> became leader at term {term}"))
            }
            Product::Consul | Product::Nomad | Product::Vault => self
                .raft(&format!("election won: term={term} tally=2"))
                .raft("entering leader state: leader=<NODE>"),
            Product::Rqlite => self.info("store: this node (ID=one, addr=192.0.2.1:4002) is now Leader"),
            Product::Tikv => {
                self.info(&format!(r#"["became leader at term {term}"] [raft_id=4] [region_id=2]"#))
            }
        }
    }

    /// The operator tells the server to stop.
    pub(crate) fn request_stop(&mut self, signal: &str) -> &mut Log {
        self.systemd("Stopping <TITLE>...");
        match self.product {
            Product::Etcd => self.info(&format!(r#"received signal; shutting down","signal":"{signal}"#)),
            Product::OldEtcd => self.info(&format!("pkg/osutil: received {signal} signal, shutting down...")),
            Product::K3s => self,
            Product::Consul => self.info(&format!("agent: Caught: signal={signal}")),
            Product::Nomad => self.print(&format!("==> Caught signal: {signal}")),
            Product::Vault => self.print("==> Vault shutdown triggered"),
            Product::Rqlite => self.info(&format!("rqlited: received signal \"{signal}\", shutting down")),
            Product::Tikv => self.info(r#"["receive signal 15, stopping server..."]"#),
        }
    }

    /// The rest of an orderly shutdown, with the errors that are usual in it.
    pub(crate) fn shut_down(&mut self) -> &mut Log {
        match self.product {
            Product::Etcd => self
                .info("closing etcd server")
                .log(
                    "error",
                    r#"setting up serving from embedded etcd failed.","error":"http: Server closed"#,
                )
                .info("closed etcd server"),
            Product::OldEtcd => {
                self.info("etcdserver: skipped leadership transfer for single voting member cluster")
            }
            Product::K3s => {
                let time = self.clock();
                self.print(&format!(
                    "E0304 {time}.900000 41 leaderelection.go:1] the lock of the scheduler is gone"
                ))
                .print(&format!(r#"time="2026-03-04T{time}.950Z" level=fatal msg="context canceled""#))
                .wait(1_000)
            }
            Product::Consul => self
                .info("agent: Requesting shutdown")
                .info("agent.server: shutting down server")
                .log("error", r#"agent: Coordinate update error: error="No cluster leader""#)
                .info("agent: shutdown complete"),
            Product::Nomad => self
                .info("agent: requesting shutdown")
                .info("nomad: shutting down server")
                .log("error", r#"worker: failed to dequeue evaluation: error="eval broker disabled""#)
                .info("agent: shutdown complete"),
            Product::Vault => self
                .info("core: marked as sealed")
                .log("error", r#"core: unlocking HA lock failed: error="cannot find peer""#)
                .info("core: vault is sealed"),
            Product::Rqlite => self.info("rqlited: rqlite server stopped"),
            Product::Tikv => self.info(r#"["stop raft store thread"]"#),
        }
    }

    /// The supervisor's lines about an exit. A status above 128 is a signal.
    pub(crate) fn exit(&mut self, status: u8) -> &mut Log {
        if self.supervisor == Supervisor::Compose {
            self.text += &format!("box-{} exited with code {status}\n", self.number);
        }
        match status {
            0 => self.systemd("<UNIT>: Deactivated successfully."),
            130 => self.systemd("<UNIT>: Main process exited, code=killed, status=2/INT"),
            137 => self
                .systemd("<UNIT>: Main process exited, code=killed, status=9/KILL")
                .systemd("<UNIT>: Failed with result 'timeout'."),
            _ => self
                .systemd(&format!("<UNIT>: Main process exited, code=exited, status={status}/FAILURE"))
                .systemd("<UNIT>: Failed with result 'exit-code'."),
        }
    }

    /// A whole orderly stop, with any exit status that may follow it.
    pub(crate) fn stop(&mut self, dice: &mut Dice) -> &mut Log {
        self.request_stop(pick(dice, &["interrupt", "terminated"])).wait(pick(dice, &[0, 300, 4_000]));
        self.shut_down().exit(pick(dice, &[0, 1, 1, 130, 143])).systemd("Stopped <TITLE>.")
    }
}

pub(crate) fn answer(written: &[&Log]) -> Incident {
    let files: LogFiles =
        written.iter().map(|log| (format!("box-{}.log", log.number), log.text.clone())).collect();
    let logs = logs(&files);
    logs.incident(logs.group().expect("any text has a group"), Naming::Own)
}

/// Whether any finding has these words.
pub(crate) fn says(incident: &Incident, words: &str) -> bool {
    incident
        .insights
        .iter()
        .any(|one| [&one.headline, &one.detail, &one.advice].iter().any(|text| text.contains(words)))
}

/// Runs a case for each seed, and fails with the logs and the findings of the first ones that are answered wrongly.
pub(crate) fn check_seeds(
    seeds: u64,
    case: impl Fn(&mut Dice) -> (Vec<Log>, Box<dyn Fn(&Incident) -> bool>),
) {
    let report = |seed: u64| {
        let (logs, is_right) = case(&mut Dice::keyed(seed, &[]));
        let incident = answer(&logs.iter().collect::<Vec<_>>());
        let texts: String = logs.iter().map(|log| &*log.text).collect();
        let findings =
            incident.insights.iter().map(|one| format!("{:?}: {} {}\n", one.kind, one.headline, one.detail));
        (!is_right(&incident))
            .then(|| format!("seed {seed}: {}\n{}{texts}", incident.headline(), findings.collect::<String>()))
    };
    let wrong: Vec<String> = (0..seeds).filter_map(report).collect();
    assert!(wrong.is_empty(), "{} wrong answers:\n{}", wrong.len(), wrong[..wrong.len().min(3)].join("\n"));
}
