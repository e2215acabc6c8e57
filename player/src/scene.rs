//! The top-level views of the page.

/// The top-level view that the page shows.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub enum Scene {
    /// The start page, which says what Raft is for and where to begin.
    Welcome,
    /// The list of lessons.
    Lessons,
    /// An overview of the features for one kind of visitor.
    For(Audience),
    /// The analysis of a real cluster's log files.
    Incident,
    /// The tool for planning a cluster.
    Plan,
    /// The *Draw your own logs* tool, in which the visitor enters the Raft log of each server.
    Exam,
    /// The editor in which an author edits the steps of a figure (a recorded run with captions).
    Figure,
    /// The main view, which shows the cluster during a lesson or free play.
    #[default]
    Frame,
}

/// Visitors who aren't new to Raft.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Audience {
    /// People who have implemented Raft.
    Implementers,
    /// People who operate a cluster.
    Operators,
    /// People who teach Raft.
    Lecturers,
}

impl Audience {
    /// All audiences, in the order in which the start page lists them.
    pub const ALL: [Audience; 3] = [Audience::Implementers, Audience::Operators, Audience::Lecturers];
}

impl Scene {
    /// The name under which a session stores this scene.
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

    /// The scene with this name, if any.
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

    /// Whether the scene only has content to read or choose from, and doesn't show the simulated cluster.
    pub fn is_list(self) -> bool {
        !matches!(self, Scene::Welcome | Scene::Frame)
    }
}
