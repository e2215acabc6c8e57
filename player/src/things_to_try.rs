//! The checklist of free play. The run says what has succeeded in it (`experiment::Feat`), and the list remembers that.

use experiment::{Feat, Feats};

/// The visitor's place in the list of things to try.
#[derive(Default)]
pub struct ThingsToTry {
    /// Those that have succeeded in this playground. The site has them in its stored progress instead.
    pub ticked: Feats,
    /// Those that had succeeded in the run when it was last looked at.
    pub seen: Feats,
    /// The one whose hint the visitor has opened.
    pub chosen: Option<Feat>,
}
