//! Decides which question the *Why not?* panel answers, and which questions its menus offer.

use player::LogCell;
use raft::LogIndex;
use scenario::Question;
use sim::{Endpoint, Packet};

use crate::features::prelude::*;

/// The question to answer. This is the question that the visitor asked, or else a question about the selected entry, server or message.
pub(super) fn question(player: &Player) -> Question {
    let world = player.world();
    let question = match (player.inspection.asked, player.inspection.cell, player.selection()) {
        (Some(asked), ..) => Some(asked),
        (_, Some(LogCell { server, index: Some(index) }), _) => Some(Question::Commits(server, index)),
        (.., Some(Selected::Server(server))) => Some(of_server(world, server)),
        (.., Some(Selected::Message(id))) => world.flight(id).map(|sent| of_message(world, &sent.packet)),
        (.., None) => None,
    };
    question.unwrap_or_else(|| first(world))
}

/// The default question for each server and each client.
pub(crate) fn subjects(world: &World) -> Vec<Question> {
    let servers = world.hosts().iter().map(|host| of_server(world, host.id()));
    let clients = world.clients().iter().map(|client| Question::Answers(client.id()));
    servers.chain(clients).collect()
}

/// The questions to offer about the server or client that `question` is about. The result includes `question` itself.
pub(crate) fn questions_about_same_subject(world: &World, question: Question) -> Vec<Question> {
    /// The maximum number of uncommitted entries to offer questions about.
    const MAX_ENTRIES: u64 = 4;
    let Endpoint::Server(server) = subject(question) else {
        return vec![question];
    };
    let mut questions = vec![Question::Leads(server), Question::Stands(server)];
    if let Some(host) = world.host(server) {
        let last = host.log().last_index().0;
        let committed = host.server().map_or(0, |server| server.state().commit_index().0);
        let first = (committed + 1).max((last + 1).saturating_sub(MAX_ENTRIES)).max(1);
        questions.extend((first..=last).map(|index| Question::Commits(server, LogIndex(index))));
    }
    if !questions.contains(&question) {
        questions.push(question);
    }
    questions
}

/// The server or client that a question is about.
pub(super) fn subject(question: Question) -> Endpoint {
    match question {
        Question::Leads(id) | Question::Stands(id) | Question::Commits(id, _) => Endpoint::Server(id),
        Question::Answers(client) => Endpoint::Client(client),
    }
}

fn first(world: &World) -> Question {
    let follower = world.hosts().iter().find(|host| host.leading().is_none());
    Question::Leads(follower.or(world.hosts().first()).map_or(ServerId::new(1), Host::id))
}

/// The default question for a message. If a client sends or receives the message, the question is about that client. Otherwise, it is about
/// the receiving server.
fn of_message(world: &World, packet: &Packet) -> Question {
    match (packet.from(), packet.to()) {
        (Endpoint::Client(client), _) | (_, Endpoint::Client(client)) => Question::Answers(client),
        (_, Endpoint::Server(server)) => of_server(world, server),
    }
}

/// The default question for a server: why it isn't the leader. For a leader, the question is why its last entry (if any) isn't committed.
fn of_server(world: &World, server: ServerId) -> Question {
    let leader = world.host(server).filter(|host| host.leading().is_some());
    let last = leader.map(|host| host.log().last_index()).filter(|last| LogIndex::ZERO < *last);
    last.map_or(Question::Leads(server), |last| Question::Commits(server, last))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::features::shared::options::Options;
    use crate::features::{Page, logs, look, stage, time, why_not};

    fn until(page: &mut Page, done: impl Fn(&World) -> bool) {
        while !done(page.player.world()) {
            page.update(Command::Time(time::Command::NextEvent), &mut Vec::new());
        }
    }

    /// A cluster whose leader has just appended its first entry.
    fn led() -> Page {
        let mut page = Page::new(&Options { servers: 3, ..Options::default() }, 1, Vec::new());
        until(&mut page, |world| world.leader().is_some());
        page.update(Command::Stage(stage::Command::Send), &mut Vec::new());
        until(&mut page, |world| world.hosts().iter().any(|host| !host.log().is_empty()));
        page
    }

    fn look(page: &mut Page, action: impl Into<crate::features::Command>) -> Question {
        page.update(action, &mut Vec::new());
        super::question(&page.player)
    }

    #[test]
    fn the_question_follows_the_selection_until_the_visitor_asks_another_one() {
        let mut page = led();
        let leader = page.player.world().leader().unwrap();
        let follower = page.player.world().hosts().iter().map(Host::id).find(|id| *id != leader).unwrap();
        let choose = |server| look::Command::Select(server);
        assert_eq!(look(&mut page, choose(follower)), Question::Leads(follower));
        assert_eq!(look(&mut page, choose(leader)), Question::Commits(leader, LogIndex(1)));
        let cell = LogCell { server: follower, index: Some(LogIndex(1)) };
        assert_eq!(look(&mut page, logs::Command::Choose(cell)), Question::Commits(follower, LogIndex(1)));
        let asked = Question::Stands(follower);
        assert_eq!(look(&mut page, why_not::Command::Ask(asked)), asked);
        assert_eq!(look(&mut page, choose(follower)), Question::Leads(follower));
    }

    #[test]
    fn the_menus_offer_every_subject_with_its_questions() {
        let page = led();
        let leader = page.player.world().leader().unwrap();
        let subjects = subjects(page.player.world());
        assert_eq!(subjects.len(), 4, "three servers and a client: {subjects:?}");
        assert_eq!(subjects[3], Question::Answers(raft::ClientId(11)));
        let [leads, stands, commits] =
            [Question::Leads(leader), Question::Stands(leader), Question::Commits(leader, LogIndex(1))];
        assert_eq!(questions_about_same_subject(page.player.world(), leads), [leads, stands, commits]);
        assert_eq!(questions_about_same_subject(page.player.world(), subjects[3]), [subjects[3]]);
        let far = Question::Commits(leader, LogIndex(9));
        assert!(questions_about_same_subject(page.player.world(), far).contains(&far));
    }
}
