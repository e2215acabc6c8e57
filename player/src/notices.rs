//! Notices for the visitor. Most notices respond to the visitor's latest action, so the next action removes them.

use sim::BranchId;

use crate::Player;
use crate::refusal::Unavailable;

/// A notice for the visitor.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Notice {
    /// The ID to pass to `Notices::dismiss`.
    pub id: u64,
    /// The message that the visitor reads.
    pub text: String,
    /// Whether the notice reports a failure.
    pub is_error: bool,
    /// A branch that the notice offers to compare with the current one.
    pub other_branch: Option<BranchId>,
    until: Until,
}

/// How long a notice stays unless the visitor dismisses it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Until {
    /// Until the visitor's next action.
    NextAction,
    /// Until the visitor's next action, or until a more specific notice replaces it. This is for the warning that a run from another
    /// version of the playground may differ.
    Compared,
    /// Until the next action. However, a notice about an invalid typed request stays until the request is corrected.
    Corrected(Unavailable),
    /// Until the visitor dismisses the notice. An example is a notice about an invalid setting in the URL.
    Dismissed,
}

const MAX_NOTICES: usize = 6;

/// The notices that are shown.
#[derive(Default)]
pub struct Notices {
    list: Vec<Notice>,
    /// How many notices have ever been added, which is also the ID of the latest notice.
    count: u64,
}

impl Notices {
    /// The notices, oldest first.
    pub fn list(&self) -> &[Notice] {
        &self.list
    }

    /// How many notices have ever been added, including those that are no longer shown.
    pub fn count(&self) -> u64 {
        self.count
    }

    /// The latest notice, if it came after the first `count` notices.
    pub fn since(&self, count: u64) -> Option<&Notice> {
        self.list.last().filter(|notice| count < notice.id)
    }

    /// Drops the notices whose ID is greater than `count`. For example, closing a dialog drops the notices that were added while it was
    /// open.
    pub fn drop_since(&mut self, count: u64) {
        self.list.retain(|notice| notice.id <= count);
    }

    /// Drops the general warning that the run may differ in this version. Call this when a more specific notice replaces the warning.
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

    /// Reports that the run has left `branch` for a new branch, and offers to compare the two.
    pub(crate) fn inform_of_branch(&mut self, text: &str, branch: BranchId) {
        self.inform(text);
        if let Some(notice) = self.notices.list.last_mut() {
            notice.other_branch = Some(branch);
        }
    }

    /// Warns that a run from another version of the playground may differ. `Notices::drop_version_warning` removes the warning if a
    /// more specific notice follows.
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
        self.notices.list.push(Notice { id: self.notices.count, text, is_error, other_branch: None, until });
    }

    /// Shows the note from the sender of a link. The note stays until it is dismissed, because the visitor may want to read it again
    /// after trying something.
    pub(crate) fn show_sender_note(&mut self, text: String) {
        self.push_notice(text, false, Until::Dismissed);
    }

    /// Reports an invalid setting. The notice stays until it is dismissed, because no action of the visitor can fix the setting.
    pub fn warn(&mut self, text: String) {
        self.push_notice(text, true, Until::Dismissed);
    }

    /// Call this after the visitor has acted. Drops the notices whose ID is at most `count`, unless they still apply.
    pub fn drop_notices(&mut self, count: u64) {
        let is_request_wrong = self.request.error().is_some();
        self.notices.list.retain(|notice| match notice.until {
            Until::Corrected(Unavailable::Request) if is_request_wrong => true,
            Until::NextAction | Until::Compared | Until::Corrected(_) => count < notice.id,
            Until::Dismissed => true,
        });
    }
}
