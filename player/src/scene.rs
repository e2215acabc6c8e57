//! What the page is about.

/// What the page is about.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub enum Scene {
    /// What Raft is for, and where to begin.
    Welcome,
    /// The list of lessons.
    Lessons,
    /// What there is for one kind of visitor.
    For(Audience),
    /// What the logs of a real cluster show.
    Incident,
    /// A cluster that is planned.
    Plan,
    /// Logs that the visitor has drawn.
    Exam,
    /// The steps of the run, as its author edits them.
    Figure,
    /// A lesson, or a cluster to play with.
    #[default]
    Frame,
}

/// Visitors who aren't new to Raft.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Audience {
    /// They have written Raft.
    Implementers,
    /// They run a cluster.
    Operators,
    /// They teach.
    Lecturers,
}

impl Audience {
    /// All of them, in the order of the start page.
    pub const ALL: [Audience; 3] = [Audience::Implementers, Audience::Operators, Audience::Lecturers];
}

impl Scene {
    /// Its name in a session.
    pub fn name(self) -> &'static str {
        match self {
            Scene::Welcome => "welcome",
            Scene::Lessons => "lessons",
            Scene::For(Audience::Implementers) => "implementers",
            Scene::For(Audience::Operators) => "operators",
            Scene::For(Audience::Lecturers) => "lecturers",
            Scene::Incident => "incident",
            Scene::Plan => "plan",
            Scene::Exam => "exam",
            Scene::Figure => "figure",
            Scene::Frame => "simple",
        }
    }

    /// The one with this name.
    pub fn named(name: &str) -> Option<Scene> {
        let others = [
            Scene::Welcome,
            Scene::Lessons,
            Scene::Incident,
            Scene::Plan,
            Scene::Exam,
            Scene::Figure,
            Scene::Frame,
        ];
        others.into_iter().chain(Audience::ALL.map(Scene::For)).find(|scene| scene.name() == name)
    }

    /// Whether it is something to read or to choose from, without our cluster.
    pub fn is_list(self) -> bool {
        !matches!(self, Scene::Welcome | Scene::Frame)
    }
}
