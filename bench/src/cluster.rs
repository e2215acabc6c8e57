//! Five servers of the core, without the simulation.

use std::collections::VecDeque;
use std::hint::black_box;

use harness::{CommandBytes, Load, SERVERS};
use raft::{
    ClientCommand, ClientId, Config, Effect, Input, Mark, Membership, Message, Recovered, Server, ServerId,
    ServerSet, Time,
};

const LEADER: usize = 0;

/// Five servers on instant disks.
///
/// Writes are not stored, because the servers keep their own logs. The `raft` crate does the same with
/// `MemStorage`.
pub struct OurCluster {
    load: Load,
    servers: Vec<Server>,
    disks: [InstantDisk; SERVERS as usize],
    /// The effects of the last step, including reasons.
    effects: Vec<Effect>,
    /// The number of reasons so far.
    explained: u64,
    proposed: u64,
    committed: u32,
}

#[derive(Clone, Copy, Default)]
struct InstantDisk {
    /// The last write on the disk.
    written: Mark,
    /// The last write that the server knows to be on the disk.
    acknowledged: Mark,
}

impl harness::Implementation for OurCluster {
    type Message = Message;

    fn start(load: Load, queue: &mut VecDeque<Message>) -> OurCluster {
        let max_in_flight = if load.batched { 1 } else { 256 };
        let config = Config { no_op: true, backtracking: true, max_in_flight, ..Config::default() };
        let members = ServerSet::first(SERVERS);
        let start = |id: ServerId| {
            Server::new(Time::ZERO, id, config, Recovered::empty(Membership::of(members)), id.number().into())
        };
        let mut cluster = OurCluster {
            load,
            servers: members.iter().map(start).collect(),
            disks: Default::default(),
            effects: Vec::new(),
            explained: 0,
            proposed: 0,
            committed: 0,
        };
        cluster.input(LEADER, Input::Campaign, queue);
        cluster.sync(LEADER, queue);
        cluster
    }

    fn propose(&mut self, commands: impl Iterator<Item = CommandBytes>, queue: &mut VecDeque<Message>) {
        for command in commands {
            self.proposed += 1;
            let (client, serial) = (ClientId(1), self.proposed);
            let command = ClientCommand { client, session: None, serial, bytes: command.into() };
            self.input(LEADER, Input::Propose(command), queue);
            if !self.load.batched {
                self.sync(LEADER, queue);
            }
        }
        self.sync(LEADER, queue);
    }

    fn receive(&mut self, message: Message, queue: &mut VecDeque<Message>) {
        let server = usize::from(message.to.number()) - 1;
        self.input(server, Input::Receive(message), queue);
        self.sync(server, queue);
    }

    fn committed(&self) -> u32 {
        self.committed
    }
}

impl OurCluster {
    fn input(&mut self, server: usize, input: Input, queue: &mut VecDeque<Message>) {
        self.servers[server].step(Time::ZERO, input, &mut self.effects);
        for effect in black_box(&self.effects) {
            match effect {
                Effect::Write { mark, .. } => self.disks[server].written = *mark,
                Effect::Send { message, after } => {
                    debug_assert!(*after <= self.disks[server].written, "it waits for no write");
                    queue.push_back(message.clone());
                }
                Effect::Apply { execute, .. } => self.committed += u32::from(*execute && server == LEADER),
                Effect::Explain(_) => self.explained += 1,
                Effect::Restore(_) | Effect::Answer { .. } => {}
            }
        }
        self.effects.clear();
    }

    /// Tells a server that its latest writes are durable.
    fn sync(&mut self, server: usize, queue: &mut VecDeque<Message>) {
        while self.disks[server].acknowledged < self.disks[server].written {
            self.disks[server].acknowledged = self.disks[server].written;
            self.input(server, Input::Durable(self.disks[server].acknowledged), queue);
        }
    }
}
