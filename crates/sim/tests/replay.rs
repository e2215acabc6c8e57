//! Tests trace replay. A trace of the built-in Raft must show no mistakes. If a flaw (a deliberate bug) is on, the replay must find
//! the first wrong decision.

use raft::{
    AppendOutcome, Body, Dice, Flaw, InstallOutcome, LogIndex, Message, Reason, Role, ServerId, ServerSet,
    Term, Time,
};
use sim::{
    Action, ClusterAction, Event, EventKind, Letter, LinkAction, Links, MessageId, Mistake, Operation,
    Packet, Report, Says, Seen, SeenLog, SeenRole, Sent, ServerAction, Setting, Setup, Told, Trace, World,
};

/// Logs what the servers of a world do, as another implementation would.
#[derive(Default)]
struct TraceRecorder {
    reports: Vec<Report>,
    /// The ids that the world gave to the messages, in the order of the trace.
    sent: Vec<MessageId>,
}

impl TraceRecorder {
    fn note(&mut self, world: &World, happened: &[Event]) {
        for event in happened {
            match &event.kind {
                EventKind::Sent { id, packet: Packet::Raft(message), .. } => {
                    self.sent.push(*id);
                    self.report(event.at, message.from, Told::Send(letter(message)), Seen::default());
                }
                EventKind::Arrived { id, packet: Packet::Raft(message) } => {
                    let number =
                        self.sent.iter().position(|sent| sent == id).expect("it was sent") as u64 + 1;
                    let sent = |report: &&mut Report| matches!(report.told, Told::Send(_));
                    let report = self.reports.iter_mut().filter(sent).nth(number as usize - 1);
                    if let Some(Report { told: Told::Send(letter), .. }) = report {
                        letter.arrives = Some(event.at);
                    }
                    let grants = happened.iter().find_map(|event| grants(event, message.to));
                    let told = Told::Handle { message: MessageId(number), grants };
                    self.report(event.at, message.to, told, seen(world, message.to));
                }
                EventKind::Explained { server, reason: Reason::Started { .. } } => {
                    self.report(event.at, *server, Told::Start, seen(world, *server));
                }
                _ => {}
            }
        }
        // Events other than messages and starts may also have changed the state of any server, so report each state that differs
        // from the last report.
        if let Some(event) = happened.last() {
            for host in world.hosts().iter().filter(|host| host.server().is_some()) {
                let after = seen(world, host.id());
                let last = self
                    .reports
                    .iter()
                    .rev()
                    .find(|report| report.server == host.id() && report.after != Seen::default());
                if last.is_none_or(|last| last.after != after) {
                    self.report(event.at, host.id(), Told::Change, after);
                }
            }
        }
    }

    fn report(&mut self, at: Time, server: ServerId, told: Told, after: Seen) {
        let line = self.reports.len() as u32 + 1;
        self.reports.push(Report::new(at, line, server, told, after));
    }
}

fn grants(event: &Event, server: ServerId) -> Option<bool> {
    match event.kind {
        EventKind::Explained { server: whose, reason } if whose == server => match reason {
            Reason::GrantedVote { .. } | Reason::MatchedLeader { .. } | Reason::AppendedEntries { .. } => {
                Some(true)
            }
            Reason::RefusedVote { .. }
            | Reason::RefusedMismatch { .. }
            | Reason::RefusedStaleLeader { .. } => Some(false),
            _ => None,
        },
        _ => None,
    }
}

fn letter(message: &Message) -> Letter {
    let says = match &message.body {
        Body::RequestVote(request) => Says::RequestVote {
            last_log_index: request.last_log_index,
            last_log_term: request.last_log_term,
            pre_vote: false,
        },
        Body::RequestVoteReply(reply) => Says::Vote { granted: reply.vote_granted, pre_vote: false },
        Body::AppendEntries(request) => Says::AppendEntries {
            prev_log_index: request.prev_log_index,
            prev_log_term: request.prev_log_term,
            entries: Sent::Terms(request.entries.iter().map(|entry| entry.term).collect()),
            leader_commit: request.leader_commit,
        },
        Body::AppendEntriesReply(reply) => match reply.outcome {
            AppendOutcome::Matches { match_index } => Says::Appended { success: true, last_new: match_index },
            AppendOutcome::Mismatch { prev_log_index, .. } => {
                Says::Appended { success: false, last_new: prev_log_index }
            }
            AppendOutcome::StaleTerm => Says::Appended { success: false, last_new: LogIndex::ZERO },
        },
        body => panic!("{body:?} doesn't occur here"),
    };
    Letter { to: message.to, term: message.term, says, arrives: None, partial: false }
}

fn seen(world: &World, server: ServerId) -> Seen {
    let Some(running) = world.server(server) else {
        return Seen::default();
    };
    let state = running.state();
    Seen {
        role: Some(match running.role() {
            Role::Follower(_) => SeenRole::Follower,
            Role::Candidate(_) => SeenRole::Candidate,
            Role::Leader(_) => SeenRole::Leader,
        }),
        term: Some(state.current_term()),
        voted_for: Some(state.voted_for()),
        log: Some(SeenLog::Terms(state.log().iter().map(|entry| entry.term).collect())),
        commit: Some(state.commit_index()),
        members: Some(state.membership()),
    }
}

/// The trace of a run under random faults.
fn trace(seed: u64, flaw: Option<Flaw>) -> Trace {
    let mut dice = Dice::new(seed);
    let mut setup = Setup { seed, servers: 3 + dice.below(3) as u8, ..Setup::default() };
    if let Some(flaw) = flaw {
        setup.set(Setting::Flaw(flaw, true));
    }
    let mut world = World::new(setup).expect("the defaults work");
    let (mut recorder, mut out) = (TraceRecorder::default(), Vec::new());
    for round in 1..=60 {
        let until = Time::from_micros(round * 100_000);
        while world.next_event_at().is_some_and(|at| at <= until) {
            world.step(&mut out);
            recorder.note(&world, &out);
            out.clear();
        }
        let action = act(&mut dice, &world);
        // A random action is sometimes impossible, so refusals are ignored.
        let _ = world.act(action, &mut out);
        recorder.note(&world, &out);
        out.clear();
    }
    Trace::new(recorder.reports)
}

fn act(dice: &mut Dice, world: &World) -> Action {
    let servers = world.hosts().len() as u64;
    let mut any = |_| ServerId::new(dice.below(servers) as u8 + 1);
    let (one, other) = (any(0), any(1));
    let links = Links { from: [one].into_iter().collect(), to: ServerSet::first(9), both_ways: true };
    match dice.below(12) {
        0 => Action::Server(one, ServerAction::CrashSynced),
        1..=3 => Action::Server(one, ServerAction::Restart),
        4 => Action::Server(one, ServerAction::Campaign),
        5 => Action::Links(links, LinkAction::Cut),
        6 | 7 => Action::Links(links, LinkAction::Heal),
        8 => Action::Cluster(ClusterAction::Partition(vec![[one, other].into_iter().collect()])),
        _ => {
            let operation = Operation::parse("set x 1").unwrap();
            Action::Cluster(ClusterAction::Request { client: World::VISITOR, via: None, operation })
        }
    }
}

/// The mistakes that a replay finds.
fn mistakes(trace: &Trace, servers: u8) -> Vec<(u32, ServerId, Mistake)> {
    let setup = Setup { servers, trace: Some(trace.clone()), ..Setup::default() };
    let mut world = World::new(setup).expect("the defaults work");
    let mut out = Vec::new();
    while world.step(&mut out) {}
    let mistook = |event: Event| match event.kind {
        EventKind::Mistook { server, line, mistake } => Some((line, server, mistake)),
        _ => None,
    };
    out.into_iter().filter_map(mistook).collect()
}

fn servers_in(trace: &Trace) -> u8 {
    trace.reports().iter().map(|report| report.server.number()).max().unwrap_or(1)
}

#[test]
fn a_correct_run_has_no_mistakes() {
    check_correct(1..=40);
}

#[test]
#[ignore = "slow"]
fn a_thousand_correct_runs_have_no_mistakes() {
    check_correct(41..=1_000);
}

fn check_correct(seeds: std::ops::RangeInclusive<u64>) {
    for seed in seeds {
        let trace = trace(seed, None);
        let found = mistakes(&trace, servers_in(&trace));
        if let Some((line, server, mistake)) = found.first() {
            let before = &trace.reports()[(*line as usize).saturating_sub(12)..*line as usize];
            panic!("seed {seed}, line {line}, {server}: {mistake:?} after {before:#?}");
        }
    }
}

#[test]
fn a_logged_snapshot_and_its_reply_are_in_flight_as_what_they_are() {
    let [leader, follower] = [1, 2].map(ServerId::new);
    let (last_included_index, last_included_term) = (LogIndex(6), Term(1));
    let covers = InstallOutcome::Covers { match_index: last_included_index };
    for (own, outcome) in [(Term(1), covers), (Term(2), InstallOutcome::StaleTerm)] {
        let send = |to, term, says| {
            Told::Send(Letter { to, term, says, arrives: Some(Time::from_micros(4)), partial: false })
        };
        let told = [
            (follower, Told::Change),
            (
                leader,
                send(follower, Term(1), Says::InstallSnapshot { last_included_index, last_included_term }),
            ),
            (follower, Told::Handle { message: MessageId(1), grants: None }),
            (follower, send(leader, own, Says::Installed { last_included_index })),
        ];
        let reports = told.into_iter().zip(1..).map(|((server, told), line)| {
            let after = Seen { term: (server == follower).then_some(own), ..Seen::default() };
            Report::new(Time::from_micros(line.into()), line, server, told, after)
        });
        let trace = Some(Trace::new(reports.collect()));
        let mut world =
            World::new(Setup { servers: 3, trace, ..Setup::default() }).expect("the defaults work");
        let mut bodies = Vec::new();
        while world.step(&mut Vec::new()) {
            for (id, _) in world.flights() {
                let Some(Packet::Raft(message)) = world.logged_flight(id).map(|flight| &flight.packet) else {
                    panic!("{id:?}")
                };
                bodies.push(message.body.clone());
            }
        }
        let [Body::InstallSnapshot(request), Body::InstallSnapshotReply(reply)] = &bodies[..] else {
            panic!("{bodies:?}")
        };
        assert_eq!((request.meta.last_included_index, reply.outcome), (last_included_index, outcome));
    }
}

/// The flaws that are not tested here concern things that a trace doesn't show: disks, clients, snapshots and membership.
#[test]
fn the_first_wrong_decision_of_a_flaw_is_found() {
    let check = |flaw, seed, what: &str| {
        let trace = trace(seed, Some(flaw));
        let found = mistakes(&trace, servers_in(&trace));
        let name = found.first().map(|(_, _, mistake)| format!("{mistake:?}"));
        assert_eq!(name.as_deref().and_then(|name| name.split(' ').next()), Some(what), "{flaw:?}");
    };
    check(Flaw::VoteTwice, 1, "ForgotVote");
    check(Flaw::ForgetTerm, 1, "ForgotTerm");
    check(Flaw::SkipElectionRestriction, 1, "GrantedVote");
    check(Flaw::CompareLogByIndexOnly, 30, "GrantedVote");
    check(Flaw::CommitOldTerm, 1, "CommittedOldTerm");
    check(Flaw::CommitWithoutQuorum, 1, "CommittedWithoutMajority");
    check(Flaw::SkipConsistencyCheck, 9, "SkippedCheck");
    check(Flaw::TruncateOnStaleAppend, 1, "DeletedEntries");
    check(Flaw::CommitPastLastNewEntry, 3, "CommittedTooMuch");
}
