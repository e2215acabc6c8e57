//! Logs whose fields have other names, and several files of one run.

use player::{FilePart, IncomingLog};
use trace::{FoundField, Names, Opened, Problem};

use super::{DIALOG, State};
use crate::features::files;
use crate::features::prelude::*;
use crate::ui::Select;

/// A log whose fields aren't known yet.
pub(crate) struct Unknown {
    files: Vec<FilePart>,
    /// The fields, each with what the visitor says that it means.
    fields: Vec<(FoundField, Option<&'static str>)>,
    /// Why it still can't be opened.
    problem: String,
}

/// The fields of an event that can have another name. The rest of the known names are values.
fn known() -> impl Iterator<Item = &'static str> {
    Names::KNOWN.into_iter().take_while(|name| *name != "follower")
}

impl Unknown {
    fn names(&self) -> Names {
        let mut names = Names::default();
        for (field, known) in &self.fields {
            if let Some(known) = known.filter(|known| *known != field.name) {
                // The name is known, and the field has one.
                let _ = names.set(known, &field.name);
            }
        }
        names
    }
}

impl State {
    /// Opens files that were dropped together. Those that belong to one run become one.
    pub(super) fn open_files(&mut self, files: Vec<FilePart>, player: &mut Player, screen: &mut Screen) {
        if files.is_empty() {
            return;
        }
        screen.close_dialog(player);
        match read(&files, &self.names) {
            Ok(read) => open_read(read, player),
            Err(Problem::NoEvents { fields, .. }) if !fields.is_empty() => {
                self.unknown = Some(Unknown { files, fields: with_meanings(fields), problem: String::new() });
                screen.open_dialog(DIALOG, player);
            }
            Err(problem) => player.notify(format!("Can't open {}: {problem}", named(&files))),
        }
    }

    pub(super) fn say_field(&mut self, place: usize, known: Option<&'static str>) {
        if let Some(unknown) = &mut self.unknown {
            let others = unknown.fields.iter_mut().filter(|(_, other)| known.is_some() && *other == known);
            others.for_each(|(_, other)| *other = None);
            unknown.fields[place].1 = known;
            unknown.problem.clear();
        }
    }

    /// Opens the log with the names that the visitor has given, and remembers them.
    pub(super) fn open_with_names(&mut self, player: &mut Player, screen: &mut Screen) {
        let Some(unknown) = &mut self.unknown else { return };
        let names = unknown.names();
        match read(&unknown.files, &names) {
            Ok(read) => {
                screen.close_dialog(player);
                self.names = names;
                screen.preferences.has_changed = true;
                open_read(read, player);
            }
            Err(problem) => unknown.problem = problem.to_string(),
        }
    }

    /// The line that tells the names at the top of a log.
    pub(super) fn names_line(&self) -> Option<String> {
        self.unknown.as_ref().map(|unknown| unknown.names().line())
    }
}

fn open_read((opened, problems): Contents, player: &mut Player) {
    player.open_log(IncomingLog::read(opened));
    problems.into_iter().for_each(|problem| player.notify(problem));
}

/// The fields, each with what it probably means. The visitor checks that.
fn with_meanings(fields: Vec<FoundField>) -> Vec<(FoundField, Option<&'static str>)> {
    let state = |field: &FoundField| known().find(|known| *known == field.name);
    let mut taken: Vec<&str> = fields.iter().filter_map(state).collect();
    let means = |field: FoundField| {
        // Inside `args` and `reply`, the same words mean something else.
        let is_inner = field.name.starts_with("args.") || field.name.starts_with("reply.");
        let likely = field.likely.filter(|likely| !is_inner && !taken.contains(likely));
        taken.extend(likely);
        let means = state(&field).or(likely);
        (field, means)
    };
    fields.into_iter().map(means).collect()
}

/// What each file has, with its name, and why others can't be read.
type Contents = (Vec<(String, trace::File)>, Vec<String>);

/// What the files have that can be read, and why others can't. An error if none can.
fn read(files: &[FilePart], names: &Names) -> Result<Contents, Problem> {
    let parts: Vec<(&str, &[u8])> = files.iter().map(|file| (&*file.name, &*file.bytes)).collect();
    let (mut opened, mut problems) = (Vec::new(), Vec::new());
    for Opened { names, file } in trace::read_files(&parts, names) {
        match file {
            Ok(file) => opened.push((names.join(", "), file)),
            Err(problem) => problems.push((names.join(", "), problem)),
        }
    }
    if opened.is_empty() && !problems.is_empty() {
        return Err(problems.remove(0).1);
    }
    let told = problems.into_iter().map(|(name, problem)| format!("Can't open {name}: {problem}"));
    Ok((opened, told.collect()))
}

fn named(files: &[FilePart]) -> String {
    files.iter().map(|file| &*file.name).collect::<Vec<_>>().join(", ")
}

/// The dialog in which the visitor says what the fields mean.
pub(crate) fn fields(cx: &FeatureContext<State>, on: &Callback<Command>) -> Html {
    let Some(unknown) = &cx.state.unknown else { return Html::default() };
    let onclose = on.reform(|_: Event| Command::from(files::Command::CloseFields));
    let meanings = || [None].into_iter().chain(known().map(Some));
    let row = |(place, (field, means)): (usize, &(FoundField, Option<&'static str>))| {
        let names: Vec<String> = meanings().map(|means| means.unwrap_or("–").to_owned()).collect();
        let chosen = meanings().position(|other| other == *means).unwrap_or(0);
        let say =
            on.reform(move |chosen| files::Command::SayField(place, meanings().nth(chosen).flatten()).into());
        html! {
            <tr>
                <th scope="row"><code>{ &field.name }</code></th>
                <td><code>{ &field.example }</code></td>
                <td><Select id="field" label={format!("Meaning of {}", field.name)} {names} {chosen} on={say} /></td>
            </tr>
        }
    };
    html! {
        <dialog class="share fields" aria-labelledby="fields-title" {onclose}>
            <div class="card-top">
                <h2 id="fields-title">{ "What do these fields mean?" }</h2>
                { button(files::Command::CloseFields, None, on) }
            </div>
            <p>{ format!("{} has fields with other names than the playground knows. Say at least which one is the server.", named(&unknown.files)) }</p>
            <div class="found">
                <table>
                    <thead><tr><th scope="col">{ "field" }</th><th scope="col">{ "example" }</th><th scope="col">{ "means" }</th></tr></thead>
                    <tbody>{ for unknown.fields.iter().enumerate().map(row) }</tbody>
                </table>
            </div>
            <p class="error" role="alert">{ &unknown.problem }</p>
            <p class="row">{ cx.view.button(files::Command::OpenWithNames, on) }</p>
            <p>{ "The playground remembers this. For others, put this line at the top of the log:" }</p>
            <p class="row"><code>{ cx.state.names_line() }</code>{ cx.view.button(files::Command::CopyNames, on) }</p>
        </dialog>
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::features::tests::{page, update};
    use crate::features::{Page, time};

    fn file(name: &str, text: &str) -> FilePart {
        FilePart { name: name.to_owned(), size: text.len() as u64, from: 0, bytes: text.as_bytes().to_vec() }
    }

    fn open(page: &mut Page, files: Vec<FilePart>) {
        update(page, files::Command::OpenFiles(files));
        arrive(page);
    }

    fn arrive(page: &mut Page) {
        while page.percent_opened().is_some() || page.is_under_way() {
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
        assert!(page.world().is_replaying());
        assert_eq!(page.world().hosts().len(), 2);
    }

    #[test]
    fn known_names_keep_their_meaning_and_each_meaning_is_suggested_once() {
        let log = r#"{"node":1,"epoch":2,"term":2,"log":[2],"args":{"entries":[2]}}"#;
        let Err(Problem::NoEvents { fields, .. }) = trace::read(log.as_bytes()) else {
            panic!("it has no server")
        };
        let unknown = Unknown { files: Vec::new(), fields: with_meanings(fields), problem: String::new() };
        assert_eq!(unknown.names().line(), r#"{"fields":{"server":"node","currentTerm":"epoch"}}"#);
    }

    #[test]
    fn the_visitor_says_once_what_unknown_fields_mean() {
        let mut page = page("seed=1");
        let log = "{\"who\":1,\"epoch\":2}\n{\"who\":2,\"epoch\":2}\n";
        open(&mut page, vec![file("a.log", log)]);
        let place = |page: &Page, name: &str| {
            let unknown = page.state::<State>().unknown.as_ref().expect("the page asks");
            unknown.fields.iter().position(|(field, _)| field.name == name).expect("it was found")
        };
        assert!(page.screen.has_any_dialog());
        let (who, epoch) = (place(&page, "who"), place(&page, "epoch"));
        update(&mut page, files::Command::SayField(epoch, Some("currentTerm")));
        update(&mut page, files::Command::OpenWithNames);
        assert!(page.screen.has_any_dialog(), "it needs a server");
        update(&mut page, files::Command::SayField(who, Some("server")));
        assert_eq!(
            page.state::<State>().names_line().as_deref(),
            Some(r#"{"fields":{"server":"who","currentTerm":"epoch"}}"#)
        );
        let out = update(&mut page, files::Command::OpenWithNames);
        let preferences = out.iter().find_map(|effect| {
            if let SideEffect::Remember(text) = effect { Some(text.clone()) } else { None }
        });
        arrive(&mut page);
        assert!(page.world().is_replaying() && !page.screen.has_any_dialog());

        let mut next = crate::features::tests::page("seed=1");
        next.restore_preferences(&preferences.expect("the names are remembered"));
        open(&mut next, vec![file("b.log", log)]);
        assert!(next.world().is_replaying() && !next.screen.has_any_dialog());
    }
}
