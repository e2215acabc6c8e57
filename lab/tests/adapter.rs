//! What `raft-lab adapter --save` does with files.

use std::fs;
use std::path::Path;

use crate::plan::lab;

fn save(language: &str, file: &Path) -> (Option<i32>, String, String) {
    lab(&["adapter", language, "--save", file.to_str().unwrap()])
}

#[test]
fn a_saved_adapter_equals_the_printed_one_and_can_be_saved_again() {
    let folder = tempfile::TempDir::with_prefix("my café").unwrap();
    for language in ["go", "go-plain", "python", "python-raft", "javascript", "java", "rust"] {
        let (file, printed) = (folder.path().join(language), lab(&["adapter", language]).1);
        assert_eq!(save(language, &file).0, Some(0));
        assert_eq!(fs::read_to_string(&file).unwrap(), printed);
        fs::write(&file, printed.replace('\n', "\r\n")).unwrap();
        assert_eq!(save(language, &file).0, Some(0));
    }
}

#[test]
fn a_file_with_other_content_is_never_replaced() {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("raft.py");
    for content in [&b"class Raft: pass\n"[..], b"\xff\xfe#\0"] {
        fs::write(&file, content).unwrap();
        let (status, _, errors) = save("python-raft", &file);
        assert!(status == Some(1) && errors.contains("Rename or delete it"), "{errors}");
        assert_eq!(fs::read(&file).unwrap(), content);
    }
}
