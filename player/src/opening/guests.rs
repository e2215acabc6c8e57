//! Shows a run of the servers that a learner has implemented in *Write Raft* (the "guests"). Those servers run in a sandbox, and the
//! player only replays their log file. So the player doesn't carry out actions itself: it requests an action, and receives the log file
//! of a run that includes the action.

use experiment::Destination;
use raft::{ServerId, ServerSet, Time};
use sim::Mistake;

use super::log::{first_failure, mistakes, replay};
use crate::Player;
use crate::playback::Jump;
use crate::servers::all_servers;

impl Player {
    /// Shows the run that `log` records, at the time `at`, or else at the first wrong decision.
    ///
    /// # Errors
    ///
    /// If the log can't be read. The learner's code may have tampered with it.
    pub fn show_guests(&mut self, log: &str, at: Option<Time>, plays: bool) -> Result<(), String> {
        let file = trace::read(log.as_bytes()).map_err(|problem| problem.to_string())?;
        let mut run = replay("Your servers", &file.runs[0]);
        while run.step() {}
        let wrong = first_failure(&run).map(Destination::Moment);
        self.reopen(run);
        self.forget_replaced_run();
        self.reading.has_guests = true;
        let destination = at.map(Destination::Time).or(wrong).unwrap_or(Destination::End);
        self.start_jump(destination, Jump { keeps_playing: plays, ..Jump::default() });
        Ok(())
    }

    /// Highlights the entries at `indexes` in the logs of `servers`. If none of those servers exists, highlights the entries in all
    /// logs.
    pub fn mark_guests_entries(&mut self, servers: &[u32], indexes: &[u32]) {
        let all = all_servers(self.world());
        let named: ServerSet =
            all.iter().filter(|server| servers.contains(&u32::from(server.number()))).collect();
        let holders = if named.is_empty() { all } else { named };
        self.reading.guests_entries = indexes.iter().map(|index| (holders, u64::from(*index))).collect();
    }

    /// If one of the servers that the learner implemented has just made a mistake, that server and its mistake.
    pub fn mistaken_guest(&self) -> Option<(ServerId, Mistake)> {
        let (world, here) = (self.has_guests().then(|| self.world())?, self.run.moment());
        let harmless = || world.harmless_mistakes().iter().find(|made| made.at == here.at);
        let wrong = mistakes(&self.run).find(|wrong| wrong.moment == here);
        wrong
            .map(|wrong| (wrong.server, wrong.mistake))
            .or_else(|| harmless().map(|made| (made.server, made.mistake)))
    }
}

#[cfg(test)]
mod tests {
    use raft::LogIndex;
    use sim::{Action, ServerAction, Setup};

    use super::*;
    use crate::{Commits, Named, PlayerEvent};

    /// The log file of a cluster whose only server is S1. The playground's own Raft would commit S1's entry at once. In this log file, S1
    /// doesn't commit the entry, and later deletes it.
    const LOG: &str = r#"{"run":"a","servers":1}
        {"time":0,"server":1,"event":"start","state":"follower","currentTerm":0,"votedFor":null,"log":[],"commitIndex":0}
        {"time":1,"server":1,"state":"leader","currentTerm":1,"votedFor":1,"log":[],"commitIndex":0}
        {"time":2,"server":1,"state":"leader","currentTerm":1,"votedFor":1,"log":[1],"commitIndex":0}
        {"time":9,"server":1,"state":"leader","currentTerm":1,"votedFor":1,"log":[],"commitIndex":0}"#;

    #[test]
    fn a_logged_snapshot_counts_from_its_line_on() {
        let log = r#"{"time":0,"server":1,"state":"leader","currentTerm":1,"logStart":0,"log":[1,1,1],"commitIndex":2}
            {"time":2,"server":1,"state":"leader","currentTerm":1,"logStart":2,"log":[1],"commitIndex":2}
            {"time":9,"server":1,"state":"leader","currentTerm":1,"logStart":2,"log":[1,1],"commitIndex":2}"#;
        let mut player = Player::new(Setup::default());
        let ends = [1_500, 5_000].map(|at| {
            player.show_guests(log, Some(Time::from_micros(at)), false).unwrap();
            player.world().snapshot_index(&player.world().hosts()[0])
        });
        assert_eq!(ends, [LogIndex::ZERO, LogIndex(2)]);
    }

    #[test]
    fn the_entries_of_a_failure_are_marked_until_another_run_opens() {
        let mut player = Player::new(Setup::default());
        player.show_guests(LOG, None, false).unwrap();
        player.mark_guests_entries(&[1, 9], &[1]);
        assert_eq!(player.named().entries, [([ServerId::new(1)].into_iter().collect(), 1)]);
        player.show_guests(LOG, None, false).unwrap();
        assert_eq!(player.named(), Named::default());
    }

    #[test]
    fn a_candidate_with_a_majority_leads_only_if_its_log_says_so() {
        let vote =
            r#""event":"RequestVote","args":{"term":1,"candidateId":1,"lastLogIndex":0,"lastLogTerm":0}"#;
        let reply = r#""reply":{"term":1,"voteGranted":true},"currentTerm":1,"votedFor":1"#;
        let stays = format!(
            r#"{{"run":"a","servers":3}}
            {{"time":1,"server":1,"state":"candidate","currentTerm":1,"votedFor":1}}
            {{"time":2,"server":2,{vote},{reply},"state":"follower"}}
            {{"time":3,"server":1,"from":2,{vote},{reply},"state":"candidate"}}"#
        );
        let leads = format!("{stays}\n{}", r#"{"time":9,"server":1,"state":"leader","currentTerm":1}"#);
        let mut player = Player::new(Setup::default());
        let leaders = [stays, leads].map(|log| {
            player.show_guests(&log, Some(Time::from_micros(5_000)), false).unwrap();
            player.world().leader()
        });
        assert_eq!(leaders, [None, Some(ServerId::new(1))]);
    }

    #[test]
    fn a_learners_run_opens_at_its_mistake_shows_what_they_committed_and_is_not_acted_on() {
        let (mut player, server) = (Player::new(Setup::default()), ServerId::new(1));
        player.show_guests(LOG, None, false).unwrap();
        assert!(matches!(player.mistaken_guest(), Some((_, Mistake::RewroteOwnLog { .. }))));

        player.show_guests(LOG, Some(Time::from_micros(5_000)), false).unwrap();
        let leader = player.world().host(server).and_then(sim::Host::server).unwrap();
        assert_eq!(Commits::of(&player.run).known_to(leader), LogIndex::ZERO);

        player.act(Action::Server(server, ServerAction::Crash));
        assert!(player.world().is_replaying());
        assert!(
            matches!(player.events.last(), Some(PlayerEvent::GuestActionsRequested(asked)) if *asked == ["crash S1"])
        );
        assert!(player.show_guests("<img>", None, false).is_err());
    }
}
