//! Notices when a source file changes. It compares the times of the files, which works alike on all systems and in shared folders.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::thread;
use std::time::{Duration, SystemTime};

/// The source files, each with the time of its last change.
#[derive(Default, PartialEq, Eq, Debug)]
pub struct Sources(BTreeMap<PathBuf, Option<SystemTime>>);

impl Sources {
    /// Those below a root that `Trunk.toml` watches.
    pub fn below(root: &Path) -> Sources {
        let list = include_str!("../../../Trunk.toml")
            .split_once("watch = [")
            .and_then(|(_, rest)| rest.split(']').next());
        let mut sources = Sources::default();
        list.unwrap_or_default().split('"').skip(1).step_by(2).for_each(|path| sources.add(root.join(path)));
        sources
    }

    fn add(&mut self, path: PathBuf) {
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        // Editors, Python and cargo leave files of their own.
        if name.starts_with(['.', '#']) || name.ends_with('~') || name == "__pycache__" || name == "target" {
            return;
        }
        match fs::symlink_metadata(&path) {
            Ok(file) if file.is_dir() => {
                fs::read_dir(path).into_iter().flatten().flatten().for_each(|entry| self.add(entry.path()))
            }
            Ok(file) => _ = self.0.insert(path, file.modified().ok()),
            Err(_) => {}
        }
    }

    /// Returns once the files differ from these.
    pub fn wait_for_change(&self, root: &Path) {
        while *self == Sources::below(root) {
            thread::sleep(Duration::from_millis(400));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_new_changed_or_deleted_source_is_a_change_and_an_editors_own_file_is_none() {
        let root = std::env::temp_dir().join(format!("raft-watch-{}", std::process::id()));
        fs::create_dir_all(root.join("scenarios")).unwrap();
        let changes = |act: &dyn Fn() -> std::io::Result<()>| {
            let before = Sources::below(&root);
            act().unwrap();
            before != Sources::below(&root)
        };
        let lesson = root.join("scenarios/a.raft");
        assert!(changes(&|| fs::write(&lesson, "")));
        assert!(changes(
            &|| fs::File::create(&lesson)?.set_modified(SystemTime::now() - Duration::from_secs(60))
        ));
        assert!(!changes(&|| fs::write(root.join("scenarios/.a.raft.swp"), "")));
        assert!(changes(&|| fs::remove_dir_all(&root)));
    }
}
