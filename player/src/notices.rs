//! Notices for the visitor. They answer what the visitor did last, so the next action removes them.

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
    /// Until the visitor's next action.
    NextAction,
    /// Until the next action, or until a notice says how the run differs from that of another version.
    Compared,
    /// Until the next action, but an error in what was typed stays until it is corrected.
    Corrected(Unavailable),
    /// It stays, such as a notice about a wrong setting in the address.
    Dismissed,
}

const MAX_NOTICES: usize = 6;

/// The notices that are shown.
#[derive(Default)]
pub struct Notices {
    list: Vec<Notice>,
    /// The number of notices so far.
    count: u64,
}

impl Notices {
    /// The notices, oldest first.
    pub fn list(&self) -> &[Notice] {
        &self.list
    }

    /// The number of notices so far.
    pub fn count(&self) -> u64 {
        self.count
    }

    /// The latest notice, if it came after the first `count` notices.
    pub fn since(&self, count: u64) -> Option<&Notice> {
        self.list.last().filter(|notice| count < notice.id)
    }

    /// Drops the notices after the first `count`, such as those about a dialog.
    pub fn drop_since(&mut self, count: u64) {
        self.list.retain(|notice| notice.id <= count);
    }

    /// Drops the notice about a run that may differ, because another one says more.
    pub(crate) fn drop_version_warning(&mut self) {
        self.list.retain(|notice| notice.until != Until::Compared);
    }

    /// Drops all notices.
    pub fn clear(&mut self) {
        self.list.clear();
    }

    /// Drops the notice with this id.
    pub fn dismiss(&mut self, id: u64) {
        self.list.retain(|notice| notice.id != id);
    }
}

impl Player {
    /// Reports a failure.
    pub fn notify(&mut self, text: String) {
        self.push_notice(text, true, Until::NextAction);
    }

    /// Reports a success or a new state.
    pub fn inform(&mut self, text: &str) {
        self.push_notice(text.to_owned(), false, Until::NextAction);
    }

    /// Says that a run of another version may differ, unless a comparison says more.
    pub(crate) fn warn_of_version(&mut self, text: String) {
        self.push_notice(text, false, Until::Compared);
    }

    /// Reports why something is not available.
    pub fn refuse(&mut self, why: Unavailable) {
        if why == Unavailable::Request {
            self.request.note_refusal();
        }
        self.push_notice(why.sentence(), true, Until::Corrected(why));
    }

    fn push_notice(&mut self, text: String, is_error: bool, until: Until) {
        self.notices.list.retain(|notice| notice.text != text);
        if self.notices.list.len() == MAX_NOTICES {
            self.notices.list.remove(0);
        }
        self.notices.count += 1;
        self.notices.list.push(Notice { id: self.notices.count, text, is_error, until });
    }

    /// Shows what the sender of a link has written. The visitor may want to read it again after trying something.
    pub(crate) fn show_sender_note(&mut self, text: String) {
        self.push_notice(text, false, Until::Dismissed);
    }

    /// Reports a wrong setting, which stays wrong whatever the visitor does.
    pub fn warn(&mut self, text: String) {
        self.push_notice(text, true, Until::Dismissed);
    }

    /// Drops the first `count` notices after an action of the visitor, unless they are still true.
    pub fn drop_notices(&mut self, count: u64) {
        let is_request_wrong = self.request.error().is_some();
        self.notices.list.retain(|notice| match notice.until {
            Until::Corrected(Unavailable::Request) if is_request_wrong => true,
            Until::NextAction | Until::Compared | Until::Corrected(_) => count < notice.id,
            Until::Dismissed => true,
        });
    }
}
