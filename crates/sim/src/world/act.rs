//! Checking and applying actions.

use raft::{Change, Duration, Input, Membership, Server, ServerId, ServerSet, Term, Time, translatable};

use super::World;
use super::placed::{MAX_PLACED, placed};
use crate::interception::Rules;
use crate::refused::require_change;
use crate::{
    Action, Client, ClusterAction, Endpoint, Event, EventKind, Flight, Host, Interception, Link, LinkAction,
    Links, LossCause, MessageAction, MessageId, MessagePattern, PlacedState, Refused, ServerAction, Setting,
    Setup,
};

impl World {
    /// Applies an action now.
    ///
    /// # Errors
    ///
    /// If the action is not possible now. Nothing has changed then.
    pub fn act(&mut self, action: Action, out: &mut Vec<Event>) -> Result<(), Refused> {
        self.check(&action)?;
        self.events += 1;
        self.record(EventKind::Acted(action.clone()), out);
        self.take_over();
        self.carry_out(action, out);
        self.skip_void_events();
        Ok(())
    }

    /// Checks whether an action is possible now.
    ///
    /// # Errors
    ///
    /// If the action is not possible now. The error says why.
    pub fn check(&self, action: &Action) -> Result<(), Refused> {
        match action {
            Action::Server(server, action) => self.check_server(*server, action),
            Action::Links(links, action) => self.check_link_action(*links, *action),
            Action::Message(id, action) => self.check_message(*id, *action),
            Action::Cluster(action) => self.check_cluster(action),
            Action::Set(setting) => self.check_setting(*setting, |setup| setup.set(*setting)),
        }
    }

    pub(super) fn carry_out(&mut self, action: Action, out: &mut Vec<Event>) {
        match action {
            Action::Server(server, action) => self.do_to_server(server, action, out),
            Action::Links(links, action) => self.each_link(links, |link| link.change(action)),
            Action::Message(id, action) => self.do_to_message(id, action, out),
            Action::Cluster(action) => self.do_to_cluster(action, out),
            Action::Set(setting) => self.set(setting),
        }
    }

    // ── Servers ──

    fn check_server(&self, server: ServerId, action: &ServerAction) -> Result<(), Refused> {
        self.existing(server)?.check(action, self.now)?;
        match *action {
            _ if self.has_guests() && action.needs_our_raft() => Err(Refused::Unfit(
                server,
                translatable("{server} runs your own Raft, but this only works with the built-in one"),
            )),
            ServerAction::Restore if self.backup.is_none() => Err(Refused::Unfit(
                server,
                translatable("{server} has no backup to start from: make one first"),
            )),
            ServerAction::MakeWitness if self.setup.safeguards && self.is_last_with_data(server) => {
                Err(Refused::Unfit(
                    server,
                    translatable(
                        "{server} is the last voter with data, and a witness can't lead: add another voter first",
                    ),
                ))
            }
            ServerAction::SetState(ref state) => self.check_state(server, state),
            ServerAction::Set(setting) => self.check_setting(setting, |setup| setup.set_own(server, setting)),
            _ => Ok(()),
        }
    }

    /// Whether `server` is the only voter that stores data, which means that all other voters are witnesses. It is enough if this holds in
    /// the server's own configuration or in the leader's.
    fn is_last_with_data(&self, server: ServerId) -> bool {
        let others = self.witnesses();
        let hosts = [Some(server), self.leader()].into_iter().flatten().filter_map(|id| self.host(id));
        hosts.map(|host| host.membership().voters.difference(others)).any(|voters| voters.iter().eq([server]))
    }

    fn do_to_server(&mut self, server: ServerId, action: ServerAction, out: &mut Vec<Event>) {
        let (now, has_new_cluster) = (self.now, self.has_new_cluster());
        let (alone, witnesses) = ([server].into_iter().collect(), self.witnesses());
        let host = self.host_mut(server);
        let (was_running, before) = (host.server().is_some(), (host.is_preferred(), host.is_witness()));
        host.apply(&action, now, has_new_cluster);
        if before != (host.is_preferred(), host.is_witness()) {
            self.reconfigure_all();
        }
        match action {
            ServerAction::TimeOut => self.input(server, Input::TimeOut, out),
            ServerAction::Campaign => self.input(server, Input::Campaign, out),
            ServerAction::Restart => self.restart(server, out),
            ServerAction::Resume => self.resume(server, out),
            ServerAction::Compact => self.compact(server, out),
            ServerAction::SetDiskLatency(span) => self.speed_up_writes(server, span.max),
            ServerAction::Resign => self.input(server, Input::Resign, out),
            ServerAction::MakeWitness if was_running => self.restart(server, out),
            ServerAction::BackUp => self.back_up(server),
            ServerAction::Restore => self.restore_backup(alone, witnesses, out),
            ServerAction::SetState(state) => self.set_state(server, &state, out),
            ServerAction::ForceNewCluster => self.force_new_cluster(alone, witnesses, out),
            ServerAction::Set(setting) => {
                self.setup.set_own(server, setting);
                self.reconfigure(server);
            }
            // The action may have changed when the server's timers fire, for example by changing its clock.
            _ => self.schedule_work(server),
        }
    }

    // ── Links ──

    fn check_link_action(&self, links: Links, action: LinkAction) -> Result<(), Refused> {
        if let LinkAction::SetLatency(span) = action {
            span.validate().map_err(Refused::BadSetting)?;
        }
        self.check_links(links, |link| {
            let mut changed = link.clone();
            changed.change(action);
            changed != *link
        })
    }

    // ── Messages ──

    fn check_message(&self, id: MessageId, action: MessageAction) -> Result<(), Refused> {
        let flight = self.flight(id).ok_or(Refused::NotInFlight(id))?;
        match action {
            MessageAction::Drop | MessageAction::Duplicate => Ok(()),
            MessageAction::Hold if flight.held.is_some() => Err(Refused::IsHeld(id)),
            MessageAction::Hold => Ok(()),
            MessageAction::Release if flight.held.is_none() => Err(Refused::IsNotHeld(id)),
            MessageAction::Release => Ok(()),
            MessageAction::Delay(length) if Setup::LONGEST < length => Err(Refused::TooLong(length)),
            MessageAction::Delay(_) if flight.waits => Err(Refused::NotInFlight(id)),
            MessageAction::Delay(_) => Ok(()),
            MessageAction::Deliver => match flight.packet.to() {
                Endpoint::Server(server) => self.awake(server).map(|_| ()),
                Endpoint::Client(_) => Ok(()),
            },
        }
    }

    fn do_to_message(&mut self, id: MessageId, action: MessageAction, out: &mut Vec<Event>) {
        let now = self.now;
        match action {
            MessageAction::Drop => self.lose(id, LossCause::Dropped, out),
            MessageAction::Hold => self.change_flight(id, |flight| flight.held = Some(now)),
            MessageAction::Release => self.change_flight(id, |flight| flight.release(now)),
            MessageAction::Delay(length) => {
                self.change_flight(id, |flight| flight.delay(length));
            }
            MessageAction::Duplicate => self.duplicate(id, out),
            MessageAction::Deliver => self.deliver(id, out),
        }
    }

    // ── The cluster ──

    fn check_cluster(&self, action: &ClusterAction) -> Result<(), Refused> {
        match *action {
            ClusterAction::SpreadTimers | ClusterAction::LineUpTimers => match self.timers().next() {
                Some(_) => Ok(()),
                None => Err(Refused::NoTimers),
            },
            ClusterAction::Partition(ref groups) => self.check_partition(groups),
            ClusterAction::Intercept(pattern, how) => self.check_rule(pattern, how),
            ClusterAction::StopIntercepting(pattern) => {
                let stands = match pattern {
                    None => !self.rules().is_empty(),
                    Some(pattern) => self.network.rules.get(pattern).is_some(),
                };
                if stands { Ok(()) } else { Err(Refused::NoSuchRule) }
            }
            ClusterAction::GiveUp(client) => {
                let waits = self.find_client(client).is_some_and(|client| client.call().is_some());
                if waits { Ok(()) } else { Err(Refused::ClientIsIdle(client)) }
            }
            ClusterAction::Request { client, via, operation } => {
                if !(1..=World::MAX_CLIENTS).contains(&client.0) && !Client::is_one_shot(client) {
                    return Err(Refused::NoSuchClient(client));
                }
                if self.find_client(client).is_some_and(|known| !known.accepts(operation)) {
                    return Err(Refused::ClientIsBusy(client));
                }
                via.map_or(Ok(()), |server| self.existing(server).map(|_| ()))
            }
            ClusterAction::ChangeMembership { via, change } => {
                self.asked(via)?;
                self.check_change(change)
            }
            ClusterAction::TransferLeadership { via, to } => {
                self.asked(via)?;
                self.existing(to).map(|_| ())
            }
            ClusterAction::FollowRaft => require_change(self.is_replaying()),
            ClusterAction::ForceNewCluster(voters) => {
                // A witness gets its data from the other voters, so the only requirement for a witness is that its disk has room.
                let with_data = voters.difference(self.witnesses());
                let sources = if with_data.is_empty() { voters } else { with_data };
                self.check_each(sources, &ServerAction::ForceNewCluster)?;
                voters
                    .iter()
                    .try_for_each(|server| self.existing(server)?.check(&ServerAction::Restore, self.now))
            }
            ClusterAction::Restore(voters) => self.check_each(voters, &ServerAction::Restore),
        }
    }

    fn check_each(&self, servers: ServerSet, action: &ServerAction) -> Result<(), Refused> {
        require_change(!servers.is_empty())?;
        servers.iter().try_for_each(|server| self.check_server(server, action))
    }

    /// Stops the servers that are to become the voters of a new cluster. Returns all servers that were witnesses before the call.
    fn prepare_each(&mut self, servers: ServerSet, action: &ServerAction) -> ServerSet {
        let (now, has_new_cluster, witnesses) = (self.now, self.has_new_cluster(), self.witnesses());
        servers.iter().for_each(|server| self.host_mut(server).apply(action, now, has_new_cluster));
        self.reconfigure_all();
        witnesses
    }

    fn do_to_cluster(&mut self, action: ClusterAction, out: &mut Vec<Event>) {
        match action {
            ClusterAction::SpreadTimers => self.set_timers(|position| position),
            ClusterAction::LineUpTimers => self.set_timers(|_| 0),
            ClusterAction::Partition(groups) => {
                for (from, to) in Links::ALL.iter() {
                    self.network.link_mut(from, to).cut = !together(&groups, from, to);
                }
            }
            ClusterAction::Intercept(pattern, how) => self.network.rules.set(pattern, how),
            ClusterAction::StopIntercepting(pattern) => self.network.rules.end(pattern),
            ClusterAction::GiveUp(client) => self.give_up(client, out),
            ClusterAction::Request { client, via, operation } => {
                self.request(client, via, operation, out);
            }
            ClusterAction::ChangeMembership { via, change } => {
                let cluster = self.asked(via).ok().and_then(|asked| self.host(asked)?.cluster());
                for server in self.newcomers(change).iter() {
                    self.hosts.push(Host::new(server, Membership::default(), self.setup.seed));
                    self.host_mut(server).cluster = None;
                    self.restart(server, out);
                }
                for server in added(change).iter() {
                    let host = self.host_mut(server);
                    host.cluster = host.cluster.or(cluster);
                }
                self.ask_server(via, Input::ChangeMembership(change), out);
            }
            ClusterAction::TransferLeadership { via, to } => {
                self.ask_server(via, Input::TransferLeadership(to), out);
            }
            ClusterAction::ForceNewCluster(voters) => {
                let witnesses = self.prepare_each(voters, &ServerAction::ForceNewCluster);
                self.force_new_cluster(voters, witnesses, out);
            }
            ClusterAction::Restore(voters) => {
                let witnesses = self.prepare_each(voters, &ServerAction::Restore);
                self.restore_backup(voters, witnesses, out);
            }
            // Nothing is left to do here, because `act` has already ended the replay. It does that before it carries out any action.
            ClusterAction::FollowRaft => {}
        }
    }

    // ── Checks ──

    fn existing(&self, server: ServerId) -> Result<&Host, Refused> {
        self.host(server).ok_or(Refused::NoSuchServer(server))
    }

    fn awake(&self, server: ServerId) -> Result<&Server, Refused> {
        self.existing(server)?.awake()
    }

    /// The server that receives a request meant for the leader: `via` if it is given, and otherwise the current leader.
    fn asked(&self, via: Option<ServerId>) -> Result<ServerId, Refused> {
        let server = via.or_else(|| self.leader()).ok_or(Refused::NoLeader)?;
        self.awake(server).map(|_| server)
    }

    fn check_state(&self, server: ServerId, state: &PlacedState) -> Result<(), Refused> {
        let PlacedState { term, voted_for, ref log, snapshot, commit, membership } = *state;
        let named = membership.map_or(ServerSet::EMPTY, |membership| membership.all());
        for server in [server].into_iter().chain(voted_for).chain(named.iter()) {
            self.existing(server)?;
        }
        if MAX_PLACED < log.len() {
            return Err(Refused::LogTooLong(server));
        }
        let terms = || log.iter().copied().chain([term]);
        if !log.is_empty() && (log[0] == Term::ZERO || !terms().is_sorted()) {
            return Err(Refused::TermsOutOfOrder(server));
        }
        if (log.len() as u64) < snapshot.max(commit).0 {
            return Err(Refused::BeyondLog(server));
        }
        let can_be = |membership: Membership| {
            let Membership { voters, outgoing, learners } = membership;
            voters.union(outgoing).intersection(learners).is_empty()
                && !(membership.is_joint() && voters.is_empty())
        };
        if membership.is_none_or(can_be) { Ok(()) } else { Err(Refused::NoSuchMembership(server)) }
    }

    fn check_links(&self, links: Links, differs: impl Fn(&Link) -> bool) -> Result<(), Refused> {
        for servers in [links.from, links.to] {
            servers.iter().try_for_each(World::check_end)?;
        }
        require_change(links.iter().any(|(from, to)| differs(self.network.link(from, to))))
    }

    /// Checks that `server` can be an end of a link. The server need not exist yet, because links also exist for servers that may be
    /// added later.
    fn check_end(server: ServerId) -> Result<(), Refused> {
        if Links::ALL.from.contains(server) { Ok(()) } else { Err(Refused::NoSuchServer(server)) }
    }

    fn check_partition(&self, groups: &[ServerSet]) -> Result<(), Refused> {
        let mut named = ServerSet::EMPTY;
        for &group in groups {
            group.iter().try_for_each(World::check_end)?;
            if let Some(twice) = group.intersection(named).iter().next() {
                return Err(Refused::InTwoGroups(twice));
            }
            named = named.union(group);
        }
        let differs = |(from, to)| self.network.link(from, to).cut == together(groups, from, to);
        require_change(Links::ALL.iter().any(differs))
    }

    fn check_rule(&self, pattern: MessagePattern, how: Interception) -> Result<(), Refused> {
        for end in [pattern.from, pattern.to].into_iter().flatten() {
            match end {
                Endpoint::Server(server) => World::check_end(server)?,
                Endpoint::Client(client) if World::LOAD < client && !Client::is_one_shot(client) => {
                    return Err(Refused::NoSuchClient(client));
                }
                Endpoint::Client(_) => {}
            }
        }
        if let Interception::Delay(length) = how
            && Setup::LONGEST < length
        {
            return Err(Refused::TooLong(length));
        }
        let known = self.network.rules.get(pattern);
        if known.is_none() && Rules::MAX <= self.rules().len() {
            return Err(Refused::TooManyRules);
        }
        require_change(known != Some(how))
    }

    fn check_change(&self, change: Change) -> Result<(), Refused> {
        if let Change::Remove(server) | Change::Demote(server) = change {
            return self.existing(server).map(|_| ());
        }
        let there = self.hosts.len() as u8;
        for (number, server) in (there + 1..).zip(self.newcomers(change).iter()) {
            if server.number() != number || Setup::MAX_SERVERS < number {
                return Err(Refused::NotTheNextServer(server));
            }
        }
        Ok(())
    }

    /// The servers that a membership change would add and that don't exist yet.
    fn newcomers(&self, change: Change) -> ServerSet {
        added(change).difference(ServerSet::first(self.hosts.len() as u8))
    }

    fn check_setting(&self, setting: Setting, set: impl FnOnce(&mut Setup)) -> Result<(), Refused> {
        let mut next = self.setup.clone();
        set(&mut next);
        require_change(next != self.setup)?;
        next.validate().map_err(Refused::BadSetting)?;
        // The session settings affect how entries are applied, so they can only be changed before any server has stored an entry.
        // Otherwise, servers could apply the same entries differently, and their states would never agree again.
        let begun = || self.hosts.iter().any(|host| !host.is_blank());
        if matches!(setting, Setting::Sessions(_) | Setting::MaxSessions(_)) && begun() {
            return Err(Refused::TooLate);
        }
        Ok(())
    }

    // ── Effects ──

    pub(super) fn restart(&mut self, server: ServerId, out: &mut Vec<Event>) {
        if let Some(torn) = self.host_mut(server).disk_mut().discard_torn() {
            self.record(EventKind::CutOff { server, torn }, out);
        }
        let reason = self.start(server);
        self.record(EventKind::Explained { server, reason }, out);
    }

    /// Resumes a server. It handles completed disk writes and waiting messages first, then expired timers.
    fn resume(&mut self, server: ServerId, out: &mut Vec<Event>) {
        let now = self.now;
        if let Some(mark) = self.host_mut(server).unreported_write.take() {
            self.report_writes(server, mark, out);
        }
        let is_waiting_here =
            |flight: &Flight| flight.waits && flight.packet.to() == Endpoint::Server(server);
        let waiting: Vec<MessageId> =
            self.flights().filter(|(_, flight)| is_waiting_here(flight)).map(|(id, _)| id).collect();
        for id in waiting {
            self.change_flight(id, |flight| {
                flight.waits = false;
                flight.arrives = now;
            });
        }
        self.schedule_work(server);
    }

    /// The running servers that have an election timer.
    fn timers(&self) -> impl Iterator<Item = ServerId> {
        let ticks = |server: &Server| !server.is_leader() && server.deadline().is_some();
        self.hosts.iter().filter(move |host| host.server().is_some_and(ticks)).map(Host::id)
    }

    /// Sets the election timers of the `n` servers that have such a timer. The range from the shortest to the longest timeout is
    /// divided into `n - 1` equal steps. The `i`-th server, counting from 0, gets the shortest timeout plus `steps(i)` steps.
    fn set_timers(&mut self, steps: impl Fn(u64) -> u64) {
        let servers: Vec<ServerId> = self.timers().collect();
        let (min, max) = (self.setup.config.election_timeout_min, self.setup.config.election_timeout_max);
        let spread = max.as_micros() - min.as_micros();
        let last = (servers.len() as u64).saturating_sub(1).max(1);
        for (position, server) in (0..).zip(servers) {
            let timeout = Duration::from_micros(min.as_micros() + spread * steps(position) / last);
            let now = self.now;
            let host = self.host_mut(server);
            let local = host.local_time(now);
            if let Some(running) = host.server_mut() {
                running.set_election_timeout(local, timeout);
            }
            self.schedule_wake(server);
        }
    }

    fn set_state(&mut self, server: ServerId, state: &PlacedState, out: &mut Vec<Event>) {
        let (now, sessions) = (self.now, self.setup.config.sessions);
        let host = self.host_mut(server);
        let held = placed(state, host.first_membership(), sessions);
        host.disk_mut().replace(held, now);
        self.restart(server, out);
        self.step_server(server, out, |running, local, out| {
            running.set_commit_index(local, state.commit, out)
        });
    }

    fn each_link(&mut self, links: Links, change: impl Fn(&mut Link)) {
        for (from, to) in links.iter() {
            change(self.network.link_mut(from, to));
        }
    }

    /// Changes a message in flight and reschedules its arrival.
    pub(super) fn change_flight(&mut self, id: MessageId, change: impl FnOnce(&mut Flight)) {
        if let Some(flight) = self.network.flight_mut(id) {
            change(flight);
            let arrives = flight.arrives;
            self.schedule_arrival(arrives, id);
        }
    }

    fn ask_server(&mut self, via: Option<ServerId>, input: Input, out: &mut Vec<Event>) {
        if let Ok(server) = self.asked(via) {
            self.input(server, input, out);
        }
    }

    fn set(&mut self, setting: Setting) {
        self.setup.set(setting);
        self.reconfigure_all();
        if let Setting::LoadInterval(_) = setting {
            self.load_plan += 1;
            self.schedule_load();
        }
    }

    fn reconfigure_all(&mut self) {
        ServerSet::first(self.hosts.len() as u8).iter().for_each(|server| self.reconfigure(server));
    }

    pub(super) fn reconfigure(&mut self, server: ServerId) {
        let (now, config) = (self.now, self.config_of(server));
        let host = self.host_mut(server);
        let local = host.local_time(now);
        if let Some(running) = host.server_mut() {
            running.reconfigure(local, config);
        }
        self.schedule_work(server);
    }
}

impl Link {
    fn change(&mut self, action: LinkAction) {
        match action {
            LinkAction::Cut => self.cut = true,
            LinkAction::Heal => self.cut = false,
            LinkAction::SetLatency(span) => self.latency = Some(span),
            LinkAction::SetLoss(loss) => self.loss = loss,
            LinkAction::SetDuplication(duplication) => self.duplication = duplication,
            LinkAction::SetReordering(reordering) => self.reordering = reordering,
        }
    }
}

impl Flight {
    pub(super) fn delay(&mut self, length: Duration) {
        self.arrives = self.arrives + length;
    }

    /// Releases a held message, which then travels for the time that it had left when it was held.
    fn release(&mut self, now: Time) {
        if let Some(since) = self.held.take() {
            let stood = now.since(since);
            self.sent = self.sent + stood;
            self.arrives = (self.arrives + stood).max(now);
        }
    }
}

/// The servers that a membership change may add to the cluster.
fn added(change: Change) -> ServerSet {
    match change {
        Change::AddLearner(server) | Change::AddVoter(server) => [server].into_iter().collect(),
        Change::Replace(servers) => servers,
        Change::Reconfigure { voters, learners } => voters.union(learners),
        Change::Remove(_) | Change::Demote(_) => ServerSet::EMPTY,
    }
}

/// Whether two servers are in the same group. All servers that are in none of the `groups` count as one more group.
fn together(groups: &[ServerSet], one: ServerId, other: ServerId) -> bool {
    let group = |server| groups.iter().position(|group| group.contains(server));
    group(one) == group(other)
}
