//! How much of the page is visible.

/// How much of the page is visible.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub enum Scene {
    /// What Raft is for, and where to begin.
    Welcome,
    /// The list of lessons.
    Lessons,
    /// A lesson, or a cluster to play with.
    Simple,
    /// All tools.
    #[default]
    Full,
}

impl Scene {
    const ALL: [Scene; 4] = [Scene::Welcome, Scene::Lessons, Scene::Simple, Scene::Full];

    /// Its name in a session and in the preferences.
    pub fn name(self) -> &'static str {
        match self {
            Scene::Welcome => "welcome",
            Scene::Lessons => "lessons",
            Scene::Simple => "simple",
            Scene::Full => "full",
        }
    }

    /// The one with this name.
    pub fn named(name: &str) -> Option<Scene> {
        Scene::ALL.into_iter().find(|scene| scene.name() == name)
    }
}
