//! Assigns each server a position (a seat) in the ring. The servers on one side of a partition get adjacent seats, so that a single zigzag
//! line can separate them from the others.

use raft::{ServerId, ServerSet};

use super::layout::{Layout, Shape};

impl Layout {
    /// Reorders the servers so that each side of a partition is contiguous, while moving as few servers as possible.
    pub(crate) fn seated_by(self, sides: &[ServerSet]) -> Layout {
        // If the servers are in a row, they need no reordering. There, the servers on one side of a partition are joined by a band, and
        // that band can arc over the other servers.
        if self.shape == Shape::Row { self } else { self.grouped_by(sides) }
    }

    /// Like `seated_by`, but reorders the servers even if they are arranged in a row.
    pub(crate) fn grouped_by(mut self, sides: &[ServerSet]) -> Layout {
        let all: Vec<ServerId> = self.servers.iter().collect();
        let mut owners: Vec<ServerSet> = sides.iter().flat_map(|side| side.iter().map(|_| *side)).collect();
        if owners.len() != all.len() {
            return self;
        }
        let moves = |turn: &usize| {
            (0..all.len()).filter(|seat| !owners[(seat + turn) % all.len()].contains(all[*seat])).count()
        };
        let turns = if self.shape == Shape::Row { 1 } else { all.len() };
        let turn = (0..turns).min_by_key(moves).unwrap_or(0);
        owners.rotate_left(turn);
        let movers: Vec<usize> = (0..all.len()).filter(|seat| !owners[*seat].contains(all[*seat])).collect();
        let mut vacant = movers.clone();
        for mover in movers {
            if let Some(place) = vacant.iter().position(|seat| owners[*seat].contains(all[mover])) {
                self.seats[mover] = vacant.remove(place) as u8;
            }
        }
        self
    }

    /// The index of a server's position, counted clockwise from the top.
    pub(crate) fn seat(&self, server: ServerId) -> usize {
        let rank = self.servers.iter().take_while(|other| *other < server).count();
        self.seats.get(rank).map_or(0, |seat| usize::from(*seat))
    }

    /// The given servers, in the order in which they are drawn.
    pub(crate) fn in_order(&self, servers: ServerSet) -> Vec<ServerId> {
        let servers = servers.intersection(self.servers);
        (0..self.seats.len())
            .filter_map(|seat| servers.iter().find(|server| self.seat(*server) == seat))
            .collect()
    }
}
