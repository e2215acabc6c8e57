//! Notices for the visitor. They answer what the visitor did last, so they go with the next thing that is done.

use crate::Player;
use crate::refusal::Unavailable;

/// A notice for the visitor.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Notice {
    /// Identifies it when it is dismissed.
    pub id: u64,
    /// Its text.
    pub text: String,
    /// Whether it reports a failure.
    pub is_error: bool,
    until: Until,
}

/// How long a notice stays unless the visitor dismisses it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Until {
    /// With the next thing that the visitor does.
    NextDeed,
    /// The same, but an error in what was typed stays until it is corrected.
    Corrected(Unavailable),
    /// It stays, such as a notice about a wrong setting in the address.
    Dismissed,
}

/// The end of a notice about a run that was made with another version.
pub(crate) const MAY_DIFFER: &str = "so this run may differ";

const MAX_NOTICES: usize = 6;

/// The notices that are shown.
#[derive(Default)]
pub struct Notices {
    list: Vec<Notice>,
    /// The number of notices so far.
    told: u64,
}

impl Notices {
    /// The notices, oldest first.
    pub fn list(&self) -> &[Notice] {
        &self.list
    }

    /// The number of notices so far.
    pub fn told(&self) -> u64 {
        self.told
    }

    /// The latest one, if there were that many before it.
    pub fn since(&self, told: u64) -> Option<&Notice> {
        self.list.last().filter(|notice| told < notice.id)
    }

    /// Drops those after the first ones, which were about a dialog.
    pub fn drop_since(&mut self, told: u64) {
        self.list.retain(|notice| notice.id <= told);
    }

    /// Drops the one about a run that may differ, because another one says more.
    pub(crate) fn drop_doubts(&mut self) {
        self.list.retain(|notice| !notice.text.ends_with(MAY_DIFFER));
    }

    /// Drops all of them.
    pub fn clear(&mut self) {
        self.list.clear();
    }

    /// Drops one.
    pub fn dismiss(&mut self, id: u64) {
        self.list.retain(|notice| notice.id != id);
    }
}

impl Player {
    /// Reports a failure.
    pub fn notify(&mut self, text: String) {
        self.note(text, true, Until::NextDeed);
    }

    /// Reports a success or a new state.
    pub fn inform(&mut self, text: &str) {
        self.note(text.to_owned(), false, Until::NextDeed);
    }

    /// Tells why something is not available.
    pub fn refuse(&mut self, why: Unavailable) {
        self.note(why.sentence(), true, Until::Corrected(why));
    }

    fn note(&mut self, text: String, is_error: bool, until: Until) {
        self.notices.list.retain(|notice| notice.text != text);
        if self.notices.list.len() == MAX_NOTICES {
            self.notices.list.remove(0);
        }
        self.notices.told += 1;
        self.notices.list.push(Notice { id: self.notices.told, text, is_error, until });
    }

    /// Shows what the sender of a link has written. The visitor may want to read it again after trying something.
    pub(crate) fn pass_on(&mut self, text: String) {
        self.note(text, false, Until::Dismissed);
    }

    /// Reports a wrong setting, which stays wrong whatever the visitor does.
    pub fn warn(&mut self, text: String) {
        self.note(text, true, Until::Dismissed);
    }

    /// The visitor has done something, so the notices up to this number go, unless they are still true.
    pub fn drop_notices(&mut self, told: u64) {
        let is_request_wrong = self.request.error().is_some();
        self.notices.list.retain(|notice| match notice.until {
            Until::Corrected(Unavailable::Request) if is_request_wrong => true,
            Until::NextDeed | Until::Corrected(_) => told < notice.id,
            Until::Dismissed => true,
        });
    }
}
