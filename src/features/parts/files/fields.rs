//! Opens logs whose fields have nonstandard names, and runs that are spread over several files.

use player::{FileChunk, IncomingLog};
use trace::{FoundField, Names, Opened, Problem};

use super::{DIALOG, State};
use crate::features::files;
use crate::features::prelude::*;
use crate::features::shared::job::{Job, Progress};
use crate::ui::Select;

/// A log file with nonstandard field names. The visitor still has to say which standard name each field stands for.
pub(crate) struct UnmappedLog {
    files: Vec<FileChunk>,
    /// The fields that were found in the log. Each is paired with the standard field name that it stands for, if any.
    fields: Vec<(FoundField, Option<&'static str>)>,
    /// The error from the last attempt to open the log, or an empty string.
    problem: String,
}

/// The standard field names to which the visitor can map a log's fields. The entries of `Names::KNOWN` from `follower` onward are left out,
/// because they are field values, not field names.
fn known_fields() -> impl Iterator<Item = &'static str> {
    Names::KNOWN.into_iter().take_while(|name| *name != "follower")
}

impl UnmappedLog {
    fn names(&self) -> Names {
        let mut names = Names::default();
        for (field, known) in &self.fields {
            if let Some(known) = known.filter(|known| *known != field.name) {
                // This can't fail, because `known` is one of `Names::KNOWN` and `field.name` isn't empty.
                let _ = names.set(known, &field.name);
            }
        }
        names
    }
}

/// Files that were parsed with certain field names.
pub(super) struct Parsed {
    /// Its fields are empty, unless the visitor has mapped them.
    log: UnmappedLog,
    contents: Result<Contents, Problem>,
}

impl State {
    /// Opens files that were dropped together. Files that belong to the same run are merged.
    pub(super) fn open_files(&mut self, files: Vec<FileChunk>, player: &mut Player, screen: &mut Screen) {
        if !files.is_empty() {
            screen.close_dialog(player);
            let log = UnmappedLog { files, fields: Vec::new(), problem: String::new() };
            self.begin_parsing(log, self.names.clone(), player, screen);
        }
    }

    /// Small files open before this returns.
    fn begin_parsing(&mut self, log: UnmappedLog, names: Names, player: &mut Player, screen: &mut Screen) {
        self.parsing = Some(Job::new(async move |progress| Parsed {
            contents: read(&log.files, &names, progress).await,
            log,
        }));
        self.continue_parsing(player, screen);
        if self.parsing.is_some() {
            // The dialog would cover the progress.
            screen.close_dialog(player);
        }
    }

    pub(super) fn continue_parsing(&mut self, player: &mut Player, screen: &mut Screen) {
        let Some(Parsed { mut log, contents }) = Job::go_on(&mut self.parsing) else { return };
        let is_mapped = !log.fields.is_empty();
        match contents {
            Ok(contents) => {
                if is_mapped {
                    screen.close_dialog(player);
                    self.names = log.names();
                    screen.preferences.has_changed = true;
                }
                return open_contents(contents, player);
            }
            Err(problem) if is_mapped => log.problem = problem.to_string(),
            Err(Problem::NoEvents { fields, .. }) if !fields.is_empty() => log.fields = with_meanings(fields),
            Err(problem) => {
                return player.notify(format!("Can't open {}: {problem}", file_names(&log.files)));
            }
        }
        self.unmapped = Some(log);
        if !screen.has_dialog(DIALOG) {
            screen.open_dialog(DIALOG, player);
        }
    }

    pub(super) fn map_field(&mut self, index: usize, known: Option<&'static str>) {
        if let Some(unmapped) = &mut self.unmapped {
            let others = unmapped.fields.iter_mut().filter(|(_, other)| known.is_some() && *other == known);
            others.for_each(|(_, other)| *other = None);
            unmapped.fields[index].1 = known;
            unmapped.problem.clear();
        }
    }

    /// Opens the log with the field names that the visitor has assigned in the dialog. If that succeeds, the names are saved for later
    /// files.
    pub(super) fn open_with_names(&mut self, player: &mut Player, screen: &mut Screen) {
        let Some(unmapped) = self.unmapped.take() else { return };
        let names = unmapped.names();
        self.begin_parsing(unmapped, names, player, screen);
    }

    /// The header line that declares the field names at the top of a log.
    pub(super) fn names_line(&self) -> Option<String> {
        self.unmapped.as_ref().map(|unmapped| unmapped.names().line())
    }
}

fn open_contents((opened, problems): Contents, player: &mut Player) {
    player.open_log(IncomingLog::read(opened));
    problems.into_iter().for_each(|problem| player.notify(problem));
}

/// Pairs each field of a log with the standard field name that it probably stands for. The visitor reviews these guesses in the dialog.
fn with_meanings(fields: Vec<FoundField>) -> Vec<(FoundField, Option<&'static str>)> {
    let exact_match = |field: &FoundField| known_fields().find(|known| *known == field.name);
    let mut taken: Vec<&str> = fields.iter().filter_map(exact_match).collect();
    let meaning = |field: FoundField| {
        // Don't guess the meaning of fields that are nested in `args` or `reply`, because a name there means something different than at
        // the top level.
        let is_inner = field.name.starts_with("args.") || field.name.starts_with("reply.");
        let likely = field.likely.filter(|likely| !is_inner && !taken.contains(likely));
        taken.extend(likely);
        let meaning = exact_match(&field).or(likely);
        (field, meaning)
    };
    fields.into_iter().map(meaning).collect()
}

/// The name and content of each readable file, and an error message for each unreadable file.
type Contents = (Vec<(String, trace::File)>, Vec<String>);

/// Parses the files. Fails only if none of them can be read.
async fn read(files: &[FileChunk], names: &Names, progress: &Progress) -> Result<Contents, Problem> {
    let parts: Vec<(&str, &[u8])> = files.iter().map(|file| (&*file.name, &*file.bytes)).collect();
    let (mut opened, mut problems) = (Vec::new(), Vec::new());
    let pause = async |percent| progress.pause_at(percent).await;
    for Opened { names, file } in trace::read_files_with_pauses(&parts, names, pause).await {
        match file {
            Ok(file) => opened.push((names.join(", "), file)),
            Err(problem) => problems.push((names.join(", "), problem)),
        }
    }
    if opened.is_empty() && !problems.is_empty() {
        return Err(problems.remove(0).1);
    }
    let messages = problems.into_iter().map(|(name, problem)| format!("Can't open {name}: {problem}"));
    Ok((opened, messages.collect()))
}

fn file_names(files: &[FileChunk]) -> String {
    files.iter().map(|file| &*file.name).collect::<Vec<_>>().join(", ")
}

/// The dialog in which the visitor says what the fields mean.
pub(crate) fn fields(cx: &FeatureContext<State>, on: &Callback<Command>) -> Html {
    let Some(unmapped) = &cx.state.unmapped else { return Html::default() };
    let onclose = on.reform(|_: Event| Command::from(files::Command::CloseFields));
    let meanings = || [None].into_iter().chain(known_fields().map(Some));
    let row = |(index, (field, meaning)): (usize, &(FoundField, Option<&'static str>))| {
        let names: Vec<String> = meanings().map(|meaning| meaning.unwrap_or("–").to_owned()).collect();
        let chosen = meanings().position(|other| other == *meaning).unwrap_or(0);
        let on_choose =
            on.reform(move |chosen| files::Command::MapField(index, meanings().nth(chosen).flatten()).into());
        html! {
            <tr>
                <th scope="row"><code>{ &field.name }</code></th>
                <td><code>{ &field.example }</code></td>
                <td><Select id="field" label={format!("Meaning of {}", field.name)} {names} {chosen} on={on_choose} /></td>
            </tr>
        }
    };
    html! {
        <dialog class="share fields" aria-labelledby="fields-title" {onclose}>
            <div class="card-top">
                <h2 id="fields-title">{ "What do these fields mean?" }</h2>
                { button(files::Command::CloseFields, None, on) }
            </div>
            <p>{ format!("{} uses field names that the playground doesn't recognize. At a minimum, choose the \
                field that identifies the server.", file_names(&unmapped.files)) }</p>
            <div class="found">
                <table>
                    <thead><tr><th scope="col">{ "field" }</th><th scope="col">{ "example" }</th><th scope="col">{ "means" }</th></tr></thead>
                    <tbody>{ for unmapped.fields.iter().enumerate().map(row) }</tbody>
                </table>
            </div>
            <p class="error" role="alert">{ &unmapped.problem }</p>
            <p class="row">{ cx.view.button(files::Command::OpenWithNames, on) }</p>
            <p>{ "The playground remembers your choices. To share the log with other people, add this line at the top:" }</p>
            <p class="row"><code>{ cx.state.names_line() }</code>{ cx.view.button(files::Command::CopyNames, on) }</p>
        </dialog>
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::features::tests::{page, update};
    use crate::features::{Page, time};

    fn file(name: &str, text: &str) -> FileChunk {
        FileChunk { name: name.to_owned(), size: text.len() as u64, from: 0, bytes: text.as_bytes().to_vec() }
    }

    fn open(page: &mut Page, files: Vec<FileChunk>) {
        update(page, files::Command::OpenFiles(files));
        finish_opening(page);
    }

    fn finish_opening(page: &mut Page) {
        while page.player.percent_opened().is_some() || page.player.is_under_way() {
            update(page, time::Command::Pass(16_000));
        }
    }

    #[test]
    fn files_of_one_run_open_together() {
        let mut page = page("seed=1");
        let files = ["a", "b"].map(|server| {
            file(
                &format!("{server}.log"),
                &format!("{{\"server\":\"{server}\",\"time\":5,\"event\":\"start\",\"currentTerm\":0}}\n"),
            )
        });
        open(&mut page, files.to_vec());
        assert!(page.player.world().is_replaying());
        assert_eq!(page.player.world().hosts().len(), 2);
    }

    #[test]
    fn known_names_keep_their_meaning_and_each_meaning_is_suggested_once() {
        let log = r#"{"node":1,"epoch":2,"term":2,"log":[2],"args":{"entries":[2]}}"#;
        let Err(Problem::NoEvents { fields, .. }) = trace::read(log.as_bytes()) else {
            panic!("it has no server")
        };
        let unmapped =
            UnmappedLog { files: Vec::new(), fields: with_meanings(fields), problem: String::new() };
        assert_eq!(unmapped.names().line(), r#"{"fields":{"server":"node","currentTerm":"epoch"}}"#);
    }

    #[test]
    fn the_visitor_says_once_what_unknown_fields_mean() {
        let mut page = page("seed=1");
        let log = "{\"who\":1,\"epoch\":2}\n{\"who\":2,\"epoch\":2}\n";
        open(&mut page, vec![file("a.log", log)]);
        let index_of = |page: &Page, name: &str| {
            let unmapped = page.state::<State>().unmapped.as_ref().expect("the page asks");
            unmapped.fields.iter().position(|(field, _)| field.name == name).expect("it was found")
        };
        assert!(page.screen.has_any_dialog());
        let (who, epoch) = (index_of(&page, "who"), index_of(&page, "epoch"));
        update(&mut page, files::Command::MapField(epoch, Some("currentTerm")));
        update(&mut page, files::Command::OpenWithNames);
        assert!(page.screen.has_any_dialog(), "it needs a server");
        update(&mut page, files::Command::MapField(who, Some("server")));
        assert_eq!(
            page.state::<State>().names_line().as_deref(),
            Some(r#"{"fields":{"server":"who","currentTerm":"epoch"}}"#)
        );
        let out = update(&mut page, files::Command::OpenWithNames);
        let preferences = out.iter().find_map(|effect| {
            if let SideEffect::SavePreferences(text) = effect { Some(text.clone()) } else { None }
        });
        finish_opening(&mut page);
        assert!(page.player.world().is_replaying() && !page.screen.has_any_dialog());

        let mut next = crate::features::tests::page("seed=1");
        next.restore_preferences(&preferences.expect("the names are remembered"));
        open(&mut next, vec![file("b.log", log)]);
        assert!(next.player.world().is_replaying() && !next.screen.has_any_dialog());
    }
}
