use std::collections::BTreeSet;

use proptest::prelude::*;
use proptest::{collection, option};
use serde_json::{Value, json};

use super::*;

const CODE: &str = "raft-playground write";
const OLD_FILE: &str = r"raft-progress 1
done basics-1-crash missed
shown basics-8-your-turn
path 30
review basics-1-crash 0 20816 1 0 218
catch vote-twice 2 servers 3\ncrash S1
";
const NEW_FILE: &str = r#"raft-progress 1
lines 10
done basics-1-crash missed
shown basics-8-your-turn
path 30
review basics-1-crash 0 20816 1 0 218
catch vote-twice 2 servers 3\ncrash S1
lesson log-figure-8
write {"others":["// 日志\n"],"savedAt":1798530765217,"solved":"return true;","task":"1","text":"return true;"}
write {"for":"4711","others":[],"task":"all","text":"// \\ud"}
"#;

/// Loads a progress file in a browser whose storage can hold `room` bytes.
fn load_with(room: usize, file: &str, stored: &mut Stored) -> Result<String, String> {
    LearningProgress::default().load(file, &stored.clone(), &mut |key, text| {
        let mut after = stored.clone();
        after.insert(key.to_owned(), text.to_owned());
        after.retain(|_, text| !text.is_empty());
        (after.values().map(String::len).sum::<usize>() <= room).then(|| *stored = after).is_some()
    })
}

fn loaded(file: &str, mut stored: Stored) -> Stored {
    load_with(usize::MAX, file, &mut stored).unwrap();
    stored
}

fn file_of(stored: &Stored) -> String {
    LearningProgress::default().file(stored, LearningProgress::student_of_file(None, stored).as_deref())
}

fn file_for(student: &str, stored: &Stored) -> String {
    LearningProgress::default().file(stored, Some(student))
}

#[test]
fn old_and_new_files_open_whole_and_a_reader_of_old_ones_ignores_the_new_lines() {
    assert_eq!(loaded(OLD_FILE, Stored::new())[LearningProgress::KEY], OLD_FILE);
    let saved = file_for("4711", &loaded(&NEW_FILE.replace('\n', "\r\n"), Stored::new()));
    assert_eq!(saved, NEW_FILE.replace("lines 10", "lines 11\nstudent 4711"));
    let mut old = LearningProgress::default();
    old.add(NEW_FILE);
    assert_eq!(old.text(), OLD_FILE);
}

#[test]
fn loading_says_what_was_new() {
    let mut stored = loaded(OLD_FILE, Stored::new());
    let mut load = || load_with(usize::MAX, NEW_FILE, &mut stored).unwrap();
    assert!(
        load()
            .starts_with("Added from the file: versions of code in Write Raft (3). If both devices had code")
    );
    assert!(load().contains("already had"));
}

#[test]
fn a_wrong_file_or_a_full_storage_changes_nothing() {
    let before = loaded("raft-progress 1\ndone election-first", Stored::new());
    for (room, file, why) in [
        (usize::MAX, "servers 3", "isn't a progress file"),
        (usize::MAX, &NEW_FILE[..NEW_FILE.find("crash S1").unwrap()], "incomplete at line 7"),
        (usize::MAX, &NEW_FILE.replace("\"task\":\"1\"", "task"), "incomplete at line 9"),
        (400, NEW_FILE, "full or blocked"),
    ] {
        let mut stored = before.clone();
        assert!(load_with(room, file, &mut stored).unwrap_err().contains(why), "{why}");
        assert_eq!(stored, before);
    }
}

#[test]
fn a_file_is_whole_without_its_last_newline_and_refused_if_it_is_cut_off_anywhere_else() {
    let loads = |file: &str| load_with(usize::MAX, file, &mut Stored::new()).is_ok();
    for file in [
        NEW_FILE,
        "raft-progress 1\nlines 3\ndone log-figure-8\n",
        "raft-progress 1\nlines 3\nlesson log-figure-8\n",
    ] {
        assert_eq!(loaded(file.trim_end(), Stored::new()), loaded(file, Stored::new()));
        for end in (0..file.len() - 1).filter(|end| file.is_char_boundary(*end)) {
            assert!(!loads(&file[..end]), "{}", &file[..end]);
        }
    }
    assert!(loads(OLD_FILE.trim_end()) && loads(&file_of(&Stored::new())));
}

#[test]
fn half_a_character_does_not_cost_the_code_around_it() {
    let stored = Stored::from([(CODE.to_owned(), r#"{"1":{"text":"a\ud83d"},"2":{"text":"b"}}"#.to_owned())]);
    assert!(file_of(&stored).ends_with("write {\"task\":\"2\",\"text\":\"b\"}\n"));
}

/// Generates random contents for a browser's storage. The contents use only a few lessons, tasks and texts, so that two generated storages
/// often conflict.
fn a_browser() -> impl Strategy<Value = Stored> {
    let lines = "((done basics-(1-crash|2-majority)( missed)?|shown basics-8-your-turn|path [13]0|review off\
        |review basics-1-crash 0 [12] [16] [012] 250|catch (all|vote-twice) [0-3] [abc])\n){0,8}";
    let text = || option::of("[a-l\n\\\\]");
    let task = (text(), text(), option::of(0..3), collection::vec("[a-l]", 0..6)).prop_map(
        |(text, solved, saved_at, others)| {
            let mut task = json!({ "text": text, "solved": solved, "savedAt": saved_at, "others": others });
            task.as_object_mut().unwrap().retain(|_, value| !value.is_null());
            task
        },
    );
    let tasks =
        collection::btree_map("[12]", task, 0..3).prop_map(|tasks| Value::from_iter(tasks).to_string());
    let code = collection::btree_map("raft-playground write( 7)?", tasks, 0..3);
    (lines, code).prop_map(|(lines, mut stored)| {
        let mut progress = LearningProgress::default();
        progress.add(&lines);
        stored.insert(LearningProgress::KEY.to_owned(), progress.text());
        stored
    })
}

fn tasks(stored: &Stored) -> impl Iterator<Item = (String, Value)> {
    let of = |(key, text): (&String, &String)| -> Vec<_> {
        code::tasks(text).into_iter().map(|(name, task)| (format!("{key}/{name}"), task)).collect()
    };
    stored.iter().flat_map(of)
}

/// Everything that a learner has achieved or written. A merge must keep every item.
fn work(stored: &Stored) -> BTreeSet<String> {
    let mut work = BTreeSet::new();
    for line in stored[LearningProgress::KEY].lines() {
        match line.split(' ').collect::<Vec<_>>()[..] {
            ["done", lesson] => work.extend([format!("done {lesson}"), format!("right {lesson}")]),
            ["done", lesson, _] => work.extend([format!("done {lesson}")]),
            ["review", lesson, question, day, ..] => {
                work.extend(
                    (0..=day.parse().unwrap()).map(|day: u8| format!("{lesson} {question} since {day}")),
                );
            }
            ["catch", name, stars, text] => {
                work.extend((0..=stars.parse().unwrap()).map(|star: u8| format!("{name} star {star}")));
                work.insert(format!("{name} test {text}"));
            }
            ["path", _] => {}
            _ => work.extend([line.to_owned()]),
        }
    }
    for (name, task) in tasks(stored) {
        work.extend(code::texts(&task).map(|text| format!("{name} code {text}")));
        work.extend(task.get("solved").map(|_| format!("{name} solved")));
    }
    work
}

/// The parts of the progress for which a merge has to pick one side: the path through the course, the review dates and the current code.
fn choices(stored: &Stored) -> BTreeSet<String> {
    let lines = stored[LearningProgress::KEY].lines().filter(|line| !line.starts_with(record::PREFIX));
    let code = tasks(stored).map(|(name, task)| format!("{name} {} {}", task["text"], task["solved"]));
    lines.map(str::to_owned).chain(code).collect()
}

proptest! {
    #[test]
    #[ignore = "slow"]
    fn a_merge_loses_nothing_in_either_direction_and_a_second_one_changes_nothing(a in a_browser(), b in a_browser()) {
        let (in_a, in_b) = (loaded(&file_for("7", &b), a.clone()), loaded(&file_for("7", &a), b.clone()));
        prop_assert_eq!(work(&in_a), &work(&a) | &work(&b));
        prop_assert_eq!((work(&in_a), choices(&in_a)), (work(&in_b), choices(&in_b)));
        prop_assert_eq!(&loaded(&file_for("7", &b), in_a.clone()), &in_a);
        for (name, task) in tasks(&in_a) {
            let is_marked = |text: &str| task["notRun"].as_array().is_some_and(|texts| texts.contains(&text.into()));
            for text in code::texts(&task) {
                prop_assert_ne!(is_marked(text), work(&a).contains(&format!("{name} code {text}")));
            }
        }
    }
}

const HOMEWORK: &str = "raft-playground homework election-first log-figure-8 task-new-leader";

/// A browser's storage with the homework of student 4711. Each item of `lessons` holds the student's first answers in one lesson. The last
/// lesson is unfinished.
fn with_homework(lessons: &[String]) -> Stored {
    let (unfinished, finished) = lessons.split_last().unwrap();
    let code = |answers: &String| {
        let answers = answers.replace(';', ".").replace(' ', "_").replace(',', "-2c");
        let code = format!("raft1.lesson.4711.5f0c9b21.{answers}");
        let hash = lessons::hash(&code);
        format!("{code}.{:08x}", (hash ^ hash >> 32) as u32)
    };
    let codes: Vec<String> = finished.iter().map(code).collect();
    let student = json!({ "number": "4711", "codes": codes, "answers": unfinished });
    Stored::from([(HOMEWORK.to_owned(), json!({ "here": "4711", "students": [student] }).to_string())])
}

/// Every state in which a student can leave homework unfinished, given three lessons, two questions per lesson, and two possible
/// answers per question.
fn all_homework() -> Vec<Vec<String>> {
    let mut all = Vec::new();
    for count in 0..6 {
        for choices in 0..1 << count {
            let answer =
                |index: usize| if index < count { ["shown", "S1, S3"][choices >> index & 1] } else { "" };
            let lesson = |index: usize| format!("{};{}", answer(2 * index), answer(2 * index + 1));
            all.push((0..=count / 2).map(lesson).collect());
        }
    }
    all
}

#[test]
fn an_older_file_with_several_students_arrives_whole_with_fields_that_this_version_does_not_know() {
    let students = json!([
        { "number": "1", "codes": ["raft1.a", "raft1.b"], "answers": "?!;B", "later": [1] },
        { "number": "2", "codes": [], "answers": "shown" },
    ]);
    let homework = json!({ "here": "2", "students": students }).to_string();
    let lessons = &HOMEWORK["raft-playground homework ".len()..];
    let file =
        format!("raft-progress 1\nlines 3\nhomework {{\"lessons\":\"{lessons}\",\"stored\":{homework}}}\n");
    let mut stored = Stored::new();
    assert_eq!(
        load_with(usize::MAX, file.trim_end(), &mut stored).unwrap(),
        "Added from the file: homework (2)."
    );
    assert_eq!(stored[HOMEWORK], homework);
    for damaged in [&file[..file.len() - 5], &file.replace("\"codes\":[]", "\"codes\":7")] {
        assert!(load_with(usize::MAX, damaged, &mut Stored::new()).unwrap_err().contains("at line 3"));
    }
}

#[test]
fn a_file_continues_homework_but_never_replaces_a_first_answer() {
    let given = |lessons: &[String]| -> Vec<String> {
        let answers = lessons.iter().flat_map(|answers| answers.split(';'));
        answers.filter(|answer| !answer.is_empty()).map(str::to_owned).collect()
    };
    let all = all_homework();
    for theirs in &all {
        let file = file_of(&with_homework(theirs));
        for ours in &all {
            let mut stored = with_homework(ours);
            let news = load_with(usize::MAX, &file, &mut stored).unwrap();
            // Loading the file doesn't change the finished lessons. From the unfinished lesson onward, the file's answers are used if they
            // begin with the answers that were already given in this browser.
            let open = ours.len() - 1;
            let rest = theirs.get(open..).unwrap_or_default();
            let continues = !rest.is_empty() && given(rest).starts_with(&given(&ours[open..]));
            let expected = if continues { [&ours[..open], rest].concat() } else { ours.clone() };
            assert_eq!(stored[HOMEWORK], with_homework(&expected)[HOMEWORK], "{ours:?} loads {theirs:?}");
            let agrees = given(ours).iter().zip(given(theirs)).all(|(our, their)| *our == their);
            assert_eq!(news.contains("were kept"), !agrees, "{ours:?} loads {theirs:?}: {news}");
        }
    }
}

#[test]
fn a_file_has_only_the_homework_of_the_student_who_is_here_and_says_whose_it_is() {
    let browser = |here: [Value; 2]| {
        let work =
            |number| json!({ "number": number, "codes": [format!("code-of-{number}")], "answers": "" });
        let code = |number| json!({ "1": { "text": format!("code-of-{number}") } }).to_string();
        let [first, second] =
            here.map(|here| json!({ "here": here, "students": [work("ada"), work("bob")] }).to_string());
        Stored::from([
            (HOMEWORK.to_owned(), first),
            (format!("{HOMEWORK} more"), second),
            (format!("{CODE} ada"), code("ada")),
            (format!("{CODE} bob"), code("bob")),
        ])
    };
    let file = file_of(&browser([json!("ada"), Value::Null]));
    assert_eq!((file.matches("code-of-ada").count(), file.contains("bob")), (3, false), "{file}");
    assert!(load_with(usize::MAX, &file, &mut Stored::new()).unwrap().ends_with("is that of student ada."));
    for here in [[Value::Null, Value::Null], [json!("ada"), json!("bob")]] {
        assert_eq!(file_of(&browser(here)), "raft-progress 1\nlines 2\n");
    }
}

#[test]
fn a_chosen_path_wins_over_one_that_nobody_chose() {
    let [chosen, unchosen] =
        ["path 30\n", "done election-first\n"].map(|line| format!("raft-progress 1\n{line}"));
    for (first, second) in [(&chosen, &unchosen), (&unchosen, &chosen)] {
        assert!(loaded(second, loaded(first, Stored::new()))[LearningProgress::KEY].contains("\npath 30\n"));
    }
}
