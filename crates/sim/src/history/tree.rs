//! The branches of a history, and how they are connected.

use std::fmt;

use super::{Moment, TimedAction};

/// Identifies a branch of a history. Later branches have higher numbers.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct BranchId(pub u32);

/// One timeline of a history. Acting in the past opens a new branch.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Branch {
    id: BranchId,
    name: String,
    parent: Option<BranchId>,
    fork: Moment,
    end: Moment,
    actions: Vec<TimedAction>,
}

impl Branch {
    /// The maximum length of a name, in characters.
    pub const LONGEST_NAME: usize = 80;

    /// The branch's id.
    #[must_use]
    pub fn id(&self) -> BranchId {
        self.id
    }

    /// The branch's name, or an empty string if it has none.
    #[must_use]
    pub fn name(&self) -> &str {
        &self.name
    }

    /// The branch that this branch split off from. `None` for the first branch.
    #[must_use]
    pub fn parent(&self) -> Option<BranchId> {
        self.parent
    }

    /// The moment when the branch split off from its parent. For the first branch, the start of the history.
    #[must_use]
    pub fn fork(&self) -> Moment {
        self.fork
    }

    /// The latest moment that the branch has reached.
    #[must_use]
    pub fn end(&self) -> Moment {
        self.end
    }

    /// The actions applied since the branch split off from its parent.
    #[must_use]
    pub fn actions(&self) -> &[TimedAction] {
        &self.actions
    }
}

/// All branches of a history. There is always at least one.
#[derive(Clone, Debug)]
pub(super) struct Tree {
    /// Ordered by id.
    branches: Vec<Branch>,
    last_id: BranchId,
}

/// The path from the start of a history to the end of a branch. Each element is a branch on the path, with the event count at which
/// the path leaves that branch.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Path(Vec<(BranchId, u64)>);

impl Tree {
    pub(super) fn new(begin: Moment) -> (Tree, BranchId) {
        let id = BranchId(1);
        let first =
            Branch { id, name: String::new(), parent: None, fork: begin, end: begin, actions: Vec::new() };
        (Tree { branches: vec![first], last_id: id }, id)
    }

    pub(super) fn branches(&self) -> &[Branch] {
        &self.branches
    }

    pub(super) fn branch(&self, id: BranchId) -> Result<&Branch, BranchError> {
        self.index(id).map(|index| &self.branches[index])
    }

    /// The path to the end of a branch.
    pub(super) fn path(&self, id: BranchId) -> Path {
        let mut path = Vec::new();
        let (mut next, mut until) = (Some(id), u64::MAX);
        while let Some(branch) = next.and_then(|id| self.branch(id).ok()) {
            path.push((branch.id, until));
            (next, until) = (branch.parent, branch.fork.events);
        }
        path.reverse();
        Path(path)
    }

    /// All actions from the start of the history to the end of a branch.
    pub(super) fn actions(&self, id: BranchId) -> Vec<TimedAction> {
        let mut actions = Vec::new();
        for (id, until) in self.path(id).0 {
            let branch = self.branch(id).expect("a path goes along branches");
            actions.extend(branch.actions.iter().take_while(|timed| timed.moment.events < until).cloned());
        }
        actions
    }

    pub(super) fn actions_in_all(&self) -> usize {
        self.branches.iter().map(|branch| branch.actions.len()).sum()
    }

    pub(super) fn fork(&mut self, parent: BranchId, fork: Moment) -> BranchId {
        let id = BranchId(self.last_id.0 + 1);
        self.last_id = id;
        let (name, parent, actions) = (String::new(), Some(parent), Vec::new());
        self.branches.push(Branch { id, name, parent, fork, end: fork, actions });
        id
    }

    pub(super) fn record(&mut self, id: BranchId, timed: TimedAction) {
        self.branch_mut(id).actions.push(timed);
    }

    pub(super) fn extend(&mut self, id: BranchId, end: Moment) {
        let branch = self.branch_mut(id);
        branch.end = branch.end.max(end);
    }

    pub(super) fn shorten(&mut self, id: BranchId, end: Moment) {
        let branch = self.branch_mut(id);
        branch.end = branch.end.min(end);
        branch.actions.retain(|timed| timed.moment.events < end.events);
    }

    pub(super) fn rename(&mut self, id: BranchId, name: &str) -> Result<(), BranchError> {
        let index = self.index(id)?;
        self.branches[index].name = name.chars().take(Branch::LONGEST_NAME).collect();
        Ok(())
    }

    pub(super) fn delete(&mut self, id: BranchId) -> Result<(), BranchError> {
        let index = self.index(id)?;
        if let Some(child) = self.branches.iter().find(|branch| branch.parent == Some(id)) {
            return Err(BranchError::HasBranch { branch: id, child: child.id });
        }
        self.branches.remove(index);
        Ok(())
    }

    /// Moves the start of the history to `begin` on branch `root`, and drops all branches whose path doesn't include that moment.
    pub(super) fn begin_at(&mut self, root: BranchId, begin: Moment) {
        let passes = |branch: &Branch| self.path(branch.id).holds(root, begin.events);
        let passing: Vec<BranchId> =
            self.branches.iter().filter(|b| passes(b)).map(|branch| branch.id).collect();
        self.branches.retain(|branch| passing.contains(&branch.id));
        let root = self.branch_mut(root);
        root.parent = None;
        root.fork = begin;
        root.actions.retain(|timed| begin.events <= timed.moment.events);
    }

    fn branch_mut(&mut self, id: BranchId) -> &mut Branch {
        let index = self.index(id).expect("callers have checked that the branch exists");
        &mut self.branches[index]
    }

    fn index(&self, id: BranchId) -> Result<usize, BranchError> {
        let index = self.branches.binary_search_by_key(&id, |branch| branch.id);
        index.map_err(|_| BranchError::NoSuchBranch(id))
    }
}

impl Path {
    /// Whether `branch` is on this path, and the path doesn't leave `branch` before the event count reaches `events`.
    pub(super) fn holds(&self, branch: BranchId, events: u64) -> bool {
        self.0.iter().any(|&(along, until)| along == branch && events <= until)
    }

    /// The branch that the path is on when the event count is `events`. The moment of a fork belongs to the parent branch.
    pub(super) fn owner(&self, events: u64) -> BranchId {
        let owner = self.0.iter().find(|&&(_, until)| events <= until);
        owner.expect("the last branch of a path has no limit").0
    }

    /// Finds where two paths diverge. For `self` and for `other`, returns the first branch that is only on that path, or `None` if
    /// there is no such branch.
    pub(super) fn part(&self, other: &Path) -> [Option<BranchId>; 2] {
        let shared = self.0.iter().zip(&other.0).take_while(|(one, other)| one.0 == other.0).count();
        [self, other].map(|path| path.0.get(shared).map(|(branch, _)| *branch))
    }
}

/// Why an operation on a branch failed.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum BranchError {
    /// The branch does not exist, or was deleted.
    NoSuchBranch(BranchId),
    /// The cursor is on the branch, so it can't be deleted.
    CursorIsThere(BranchId),
    /// The branch can't be deleted, because another branch split off from it.
    HasBranch {
        /// The branch that was to be deleted.
        branch: BranchId,
        /// The branch that split off.
        child: BranchId,
    },
    /// The start of the history was dropped because there were too many actions. The history begins at this moment, and can't be
    /// replayed from the original start.
    BeginningForgotten(Moment),
}

impl fmt::Display for BranchError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            BranchError::NoSuchBranch(BranchId(id)) => write!(f, "there is no branch {id}"),
            BranchError::CursorIsThere(BranchId(id)) => {
                write!(f, "this is branch {id}: go to another one before you delete it")
            }
            BranchError::HasBranch { branch: BranchId(id), child: BranchId(child) } => {
                write!(f, "branch {child} split off from branch {id}: delete branch {child} first")
            }
            BranchError::BeginningForgotten(Moment { at, .. }) => write!(
                f,
                "there were too many actions, so everything before {at:?} was dropped: this history can't be replayed from the start"
            ),
        }
    }
}

impl std::error::Error for BranchError {}
