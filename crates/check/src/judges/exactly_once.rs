//! Checks Exactly Once: "Each command is executed exactly once" (§8), across all sessions of its client
//! (thesis 6.3).

use raft::{Chunked, ClientCommand, ClientId, Command, Entry, LogIndex};

use super::witness::{Now, Sighting, Verdicts};
use crate::from_index::partition_point;
use crate::{Gap, Judges, Property, sorted};

/// The executed commands, by client.
#[derive(Clone, Default, Debug)]
pub(super) struct ExactlyOnce(Vec<(ClientId, Executed)>);

/// The executed commands of one client, sorted by serial number. Each item holds the serial number, the log index, and the server
/// and event that first executed the command.
#[derive(Clone, Default, Debug)]
struct Executed(Chunked<(u64, LogIndex, Sighting)>);

impl ExactlyOnce {
    /// Called when a server executes a command. Checks that the command was not already executed at another index. `is_new` means
    /// that no server has applied the entry's index before.
    ///
    /// A client never reuses a serial number, even in a new session, so this check also works across sessions.
    pub(super) fn on_execute(&mut self, entry: &Entry, is_new: bool, now: Now, verdicts: &mut Verdicts) {
        let Command::Client(ClientCommand { client, serial, .. }) = entry.command else {
            return;
        };
        let executed = sorted::entry(&mut self.0, client, Executed::default);
        match executed.find(serial) {
            Some((index, witness)) if index != entry.index => {
                let indexes = [index, entry.index];
                verdicts.broken(Property::ExactlyOnce, now, &[witness], entry.term, &indexes);
            }
            None if is_new => executed.add(serial, entry.index, now.witness, verdicts),
            _ => {}
        }
    }
}

impl Executed {
    fn find(&self, serial: u64) -> Option<(LogIndex, Sighting)> {
        let position = partition_point(&self.0, |(known, ..)| *known < serial);
        let (known, index, witness) = self.0.get(position)?;
        (*known == serial).then_some((*index, *witness))
    }

    /// Records an executed command. The list must stay sorted by serial number. So if a command with the same or a higher serial
    /// number is already in the list, this command isn't recorded, and the skipped check is reported as `Gap::LateCommand`.
    fn add(&mut self, serial: u64, index: LogIndex, witness: Sighting, verdicts: &mut Verdicts) {
        if self.0.last().is_some_and(|(last, ..)| serial <= *last) {
            return verdicts.skipped(Gap::LateCommand);
        }
        self.0.push((serial, index, witness));
        if Judges::MAX_COMMANDS < self.0.len() {
            self.0.drop_front(1);
            verdicts.skipped(Gap::OldCommands);
        }
    }
}
