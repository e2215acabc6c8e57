//! The runs that are being read: one for each Raft group, and for each program whose output is in the log.

use std::collections::BTreeMap;
use std::ops::{Deref, DerefMut};

use crate::output::remark::Remarks;
use crate::runs::draft::Draft;

/// The runs that are being read, one of which is the current one.
pub(crate) struct GroupDrafts {
    /// There is at least one.
    drafts: Vec<Draft>,
    current: usize,
    /// The position of the first draft of each source and group. It is empty until the next switch if the drafts have changed.
    positions: BTreeMap<(String, Option<String>), usize>,
}

impl Default for GroupDrafts {
    fn default() -> GroupDrafts {
        GroupDrafts { drafts: vec![Draft::default()], current: 0, positions: BTreeMap::new() }
    }
}

impl Deref for GroupDrafts {
    type Target = Draft;

    fn deref(&self) -> &Draft {
        &self.drafts[self.current]
    }
}

impl DerefMut for GroupDrafts {
    fn deref_mut(&mut self) -> &mut Draft {
        &mut self.drafts[self.current]
    }
}

impl GroupDrafts {
    /// Continues with the run of this group.
    pub(crate) fn switch_to(&mut self, source: &str, group: Option<String>) {
        if self.source == source && self.group == group {
            return;
        }
        if self.is_empty() && self.group.is_none() {
            (self.source, self.group) = (source.to_owned(), group);
            self.positions.clear();
            return;
        }
        if self.positions.is_empty() {
            for (position, draft) in self.drafts.iter().enumerate() {
                self.positions.entry((draft.source.clone(), draft.group.clone())).or_insert(position);
            }
        }
        self.current = *self.positions.entry((source.to_owned(), group.clone())).or_insert_with(|| {
            // Other programs have tests of their own.
            let known = self.drafts.iter().find(|draft| draft.source == source);
            let mut new = known.map_or_else(Draft::default, Draft::sibling);
            (new.source, new.group) = (source.to_owned(), group);
            self.drafts.push(new);
            self.drafts.len() - 1
        });
    }

    /// Takes all runs of a source, named after their groups if there are several.
    pub(crate) fn take(&mut self, source: Option<&str>) -> Vec<Draft> {
        let drafts = std::mem::take(self).drafts;
        let is_taken = |draft: &Draft| source.is_none_or(|source| draft.source == source);
        let (mut taken, rest): (Vec<Draft>, Vec<Draft>) = drafts.into_iter().partition(is_taken);
        if !rest.is_empty() {
            *self = GroupDrafts { drafts: rest, ..GroupDrafts::default() };
        }
        let mut unread = Remarks::default();
        taken.iter_mut().for_each(|draft| unread.extend(&std::mem::take(&mut draft.unread)));
        taken.iter_mut().for_each(|draft| draft.remarks.extend(&unread));
        if 1 < taken.iter().filter(|draft| !draft.is_empty()).count() {
            for draft in &mut taken {
                let names: Vec<String> =
                    [draft.name.take(), draft.group.clone()].into_iter().flatten().collect();
                draft.name = Some(names.join(", ")).filter(|name| !name.is_empty());
            }
        }
        taken
    }

    /// Adds a run, and continues with it.
    pub(crate) fn add(&mut self, draft: Draft) {
        if self.is_empty() && self.drafts.len() == 1 {
            self.drafts.clear();
        }
        self.drafts.push(draft);
        self.positions.clear();
        self.current = self.drafts.len() - 1;
    }
}
