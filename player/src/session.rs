//! What a session keeps besides the run: the lines of its view.

use experiment::{Session, SessionError};

use crate::Player;
use crate::cue::{Cue, SessionSource};
use crate::playback::{Motion, Speed};
use crate::scene::Scene;
use crate::selection::Selected;
use crate::servers::all_of;

impl Player {
    /// The session as text, for links, files and reloads. `view` has the lines of those who show the player; see
    /// [`Cue::Reopened`].
    ///
    /// # Errors
    ///
    /// If the beginning of the run is no longer in memory.
    pub fn session_with(&self, mut view: Vec<String>) -> Result<String, SessionError> {
        view.extend(self.selected_server().map(|server| format!("select {}", server.number())));
        view.extend(self.is_playing().then(|| "plays".to_owned()));
        view.extend(self.lesson().map(|name| format!("lesson {name}")));
        view.extend(self.stop_here().map(|step| format!("step {step}")));
        view.extend(self.presents.then(|| "presents".to_owned()));
        view.extend((self.scene != Scene::Full).then(|| format!("scene {}", self.scene.name())));
        let text = Session::of(self.lesson_run(), view)?.to_string();
        if text.len() <= Session::MAX_BYTES { Ok(text) } else { Err(SessionError::TooLong) }
    }

    /// Unknown lines are ignored, because the view does not change the run.
    pub fn view_as(&mut self, lines: Vec<String>, source: SessionSource) {
        // A shared moment opens paused and with all tools, so that the receiver can see it.
        (self.selection, self.playback.motion) = (None, Motion::Paused);
        self.scene = if source.is_again() { self.scene } else { Scene::Full };
        self.presents &= !source.is_again();
        for line in &lines {
            match line.split_once(' ').unwrap_or((line, "")) {
                ("speed", speed) => self.set_speed(Speed::parse(speed).unwrap_or(self.speed())),
                ("select", number) => {
                    let server =
                        all_of(self.world()).iter().find(|server| server.number().to_string() == number);
                    self.selection = server.map(Selected::Server);
                }
                _ if !source.is_again() => {}
                ("lesson", name) => self.recognize(name),
                ("step", step) => self.read(step.parse().unwrap_or_default()),
                ("presents", _) => self.presents = true,
                ("plays", _) => self.playback.motion = Motion::Playing,
                ("scene", name) => self.scene = Scene::named(name).unwrap_or_default(),
                _ => {}
            }
        }
        self.cues.push(Cue::Reopened(source, lines));
    }
}
