use super::*;

fn found(words: &str) -> Vec<&'static str> {
    search(words).into_iter().map(|lesson| lesson.name).collect()
}

/// Installs the translations of the lessons, with the keys that `xtask/language/catalog.mjs` makes.
fn install_chinese() {
    let po = include_str!("../../../../po/zh-Hans.po").replace("\\\"", "\"");
    let mut texts = Vec::new();
    for entry in po.split("\n\n").filter(|entry| entry.contains("\nmsgctxt \"lesson\"")) {
        let mut servers = String::new();
        let [english, chinese] = ["msgid \"", "msgstr \""].map(|start| {
            let text = entry.lines().find_map(|line| line.strip_prefix(start)?.strip_suffix('"'));
            let mut text = text.unwrap_or_default().to_owned();
            for (at, _) in text.clone().match_indices('S') {
                let Some(digit) = text[at + 1..].chars().next().filter(char::is_ascii_digit) else {
                    continue;
                };
                servers.extend((!servers.contains(digit)).then_some(digit));
                let hole = char::from(0x10 + servers.find(digit).expect("it was added") as u8);
                text.replace_range(at + 1..at + 2, &hole.to_string());
            }
            text
        });
        texts.extend((!chinese.is_empty()).then(|| (format!("#{english}"), chinese)));
    }
    language::install_texts(&texts.iter().map(|(key, text)| (&**key, &**text)).collect::<Vec<_>>());
    assert_eq!(lesson_line("S2 voted for itself").find("voted"), None);
}

/// Checks that four in five questions have an answer among their first three results. Any reworded lesson shifts the ranks a
/// little, so no single question must.
fn assert_most_are_answered(questions: &str) {
    let (mut all, mut missed) = (0, Vec::new());
    for line in terms::lines(questions) {
        let (question, answers) = line.split_once('\t').expect(line);
        let answers: Vec<&str> = answers.split(',').collect();
        assert!(answers.iter().all(|name| Lesson::named(name).is_some()), "{line}");
        let found = found(question);
        all += 1;
        if !found.iter().take(3).any(|name| answers.contains(name)) {
            missed.push(format!("{question}: {found:?}"));
        }
    }
    assert!(5 * missed.len() <= all, "{} of {all} are missed:\n{}", missed.len(), missed.join("\n"));
}

#[test]
fn most_questions_find_their_lesson_among_the_first_three() {
    assert_most_are_answered(include_str!("questions.tsv"));
}

#[test]
fn most_questions_find_their_lesson_on_the_chinese_page_too() {
    install_chinese();
    assert_most_are_answered(include_str!("questions.tsv"));
}

#[test]
fn a_lesson_is_found_by_what_happens_in_it() {
    for (question, answer) in [
        ("commit index stuck at entry from earlier term", "log-figure-8"),
        ("why not elect the highest id", "safety-lost-ticket"),
    ] {
        let found = found(question);
        assert!(found.iter().take(3).any(|name| *name == answer), "{question}: {found:?}");
    }
}

#[test]
fn the_first_questions_of_a_newcomer_find_the_story() {
    for question in ["what is consensus", "What is Raft?", "how does raft work", "什么是共识", "raft是什么"]
    {
        assert_eq!(found(question)[0], "story-6-raft", "{question}");
    }
}

#[test]
fn a_lesson_is_first_for_its_name_and_among_the_first_three_for_its_title() {
    for lesson in LESSONS {
        assert_eq!(found(lesson.name)[0], lesson.name);
        let found = found(lesson.title());
        assert!(found.iter().take(3).any(|name| *name == lesson.name), "{}: {found:?}", lesson.name);
    }
}

#[test]
fn each_question_that_people_ask_finds_its_answer_first() {
    for asked in ASKED {
        assert_eq!(found(asked.text)[0], asked.lesson, "{}", asked.text);
    }
}

#[test]
fn a_figure_or_a_section_of_the_paper_finds_its_lessons() {
    for words in ["Figure 8", "raft figure 8 explained"] {
        assert_eq!(found(words)[0], "log-figure-8", "{words}");
    }
    assert!(search("§7").iter().take(4).all(|lesson| lesson.topic == "Snapshots (§7)"), "{:?}", found("§7"));
    assert!(search("5.4.2").iter().all(|lesson| lesson.text().contains("5.4.2")));
}

#[test]
fn an_unknown_word_changes_nothing() {
    assert_eq!(found("lease drift xylophone"), found("drift of a lease"));
    assert_eq!(found("xylophone"), [""; 0]);
}

#[test]
fn a_question_finds_something_while_it_is_typed() {
    for question in ["elections that time out", "领导者崩溃了怎么办"] {
        for (end, _) in question.char_indices() {
            assert!(!found(&question[..end]).is_empty(), "{}", &question[..end]);
        }
    }
    assert_eq!(found(" ").len(), LESSONS.len());
}

#[test]
fn a_language_that_is_installed_later_is_searched_too() {
    assert_eq!(found("鹦鹉"), [""; 0]);
    language::install_texts(&[("#The first election", "鹦鹉")]);
    assert_eq!(found("鹦鹉"), ["election-first"]);
}

#[test]
#[ignore = "slow"]
fn no_query_causes_a_panic() {
    for query in ["'", "a'", "'s", "1.", "§", "é'é", "ＲＡＦＴ", "🦀 aB", "\0", "。", &"aB1.".repeat(500)]
    {
        assert!(found(query).len() <= MAX_RESULTS);
    }
}

#[test]
fn every_lesson_has_other_words_in_both_languages() {
    for lesson in LESSONS {
        let (english, chinese) = lesson.subject().split_once(" | ").expect(lesson.name);
        assert!(english.is_ascii() && chinese.contains(language::is_wide), "{}", lesson.name);
    }
}

#[test]
fn every_lesson_has_symptoms_in_both_languages() {
    for lesson in LESSONS {
        let (english, chinese) = lesson.symptoms().split_once(" | ").expect(lesson.name);
        assert!(english.is_ascii() && chinese.contains(language::is_wide), "{}", lesson.name);
        assert!((2..=4).contains(&english.split(';').count()), "{}", lesson.name);
    }
}

#[test]
fn all_other_words_and_symptoms_belong_to_a_lesson() {
    let lines = terms::lines(SUBJECTS).chain(terms::lines(SYMPTOMS));
    let names = lines.map(|line| line.split_once(": ").expect(line).0);
    let unknown: Vec<_> = names.filter(|name| LESSONS.iter().all(|lesson| lesson.name != *name)).collect();
    assert_eq!(unknown, [""; 0]);
}

#[test]
fn a_search_for_a_place_to_enter_logs_is_told_from_one_about_logs() {
    for phrase in ["enter my own logs", "Can these logs occur?", "输入自己的日志"] {
        assert!(asks_for_own_logs(phrase), "{phrase}");
    }
    assert!(!asks_for_own_logs("log compaction") && !asks_for_own_logs("my own term"));
}
