//! The form in which the visitor describes their cluster.

use std::collections::BTreeSet;
use std::sync::LazyLock;

use planner::{FormField, PlanForm, Product, other_regions, regions};

use super::{State, long_text};
use crate::features::plan;
use crate::features::prelude::*;
use crate::features::shared::draw::menu;
use crate::ui::input_value;

pub(super) fn form(state: &State, on: &Callback<Command>) -> Html {
    let form = &state.form;
    let enter = |field, text: &str| Command::from(plan::Command::Enter(field, text.to_owned()));
    let product = Product::ALL
        .into_iter()
        .find(|product| product.name().eq_ignore_ascii_case(form.value(FormField::Product)));
    let product = product.unwrap_or(Product::Etcd);
    let item = |product: Product| {
        let name = if product.is_measured() {
            product.name().to_owned()
        } else {
            format!("{} (not measured)", product.name())
        };
        (name, enter(FormField::Product, product.name()))
    };
    // If the members have no regions, the clients are assumed to be next to them, so the form doesn't ask where the clients are.
    let has_regions = form.has_named_members() && !state.is_without_times;
    let has_clients =
        form.value(FormField::Ping).is_empty() && (has_regions || !form.value(FormField::Clients).is_empty());
    html! {
        <div class="plan-form" role="group" aria-label="Your cluster">
            <h3>{ "What you run" }</h3>
            { menu("product", "Product", Product::ALL.map(item).into(), enter(FormField::Product, product.name()), on) }
            { error(state, FormField::Product) }
            { field(state, FormField::Flags, "Your flags or version, if any", &product.write(product.defaults()), on) }
            <h3>{ "Members" }</h3>
            { region_menus(state, FormField::Members, !form.has_named_members(), on) }
            { field(state, FormField::Members, "Or type cities, your own site names, or the number of members", FormField::Members.example(), on) }
            { field(state, FormField::Ping, "Round-trip times between sites, or ping output for each pair of members (1–2, 1–3, 2–3)", "oslo - rome: 40 ms\nrtt min/avg/max/mdev = …", on) }
            { answers(form, on) }
            if has_clients {
                <h3>{ "Clients" }</h3>
                { region_menus(state, FormField::Clients, false, on) }
                { error(state, FormField::Clients) }
            } else if has_regions {
                <h3>{ "Clients" }</h3>
                { field(state, FormField::Clients, "Their sites", "each site of a member", on) }
            }
            <h3>{ "A write to disk" }</h3>
            <div class="pair">
                { field(state, FormField::Disk, "Usually", FormField::Disk.example(), on) }
                { field(state, FormField::DiskTail, "Worst in 100", FormField::DiskTail.example(), on) }
            </div>
        </div>
    }
}

/// The regions for the menus: Azure's regions first, then all other regions in alphabetical order.
static REGIONS: LazyLock<Vec<&str>> =
    LazyLock::new(|| regions().chain(other_regions().collect::<BTreeSet<_>>()).collect());

/// Draws a region menu for each member or client. If the regions don't matter (`is_count`), shows only the number of members.
fn region_menus(state: &State, field: FormField, is_count: bool, on: &Callback<Command>) -> Html {
    let (noun, max) = if field == FormField::Members {
        ("member", PlanForm::MOST_MEMBERS)
    } else {
        ("region", PlanForm::MOST_CLIENTS)
    };
    let all = &*REGIONS;
    // The visitor may have entered a name that isn't an Azure region, such as a city or another cloud's region. The planner maps such a
    // name to an Azure region. Keep the entered name, so that the report can show this mapping.
    let mut list = state.form.list(field);
    for (region, entered) in list.iter_mut().zip(state.form.names(field)) {
        if !region.replace(' ', "").eq_ignore_ascii_case(&entered.replace(' ', "")) {
            *region = entered;
        }
    }
    let with = |change: &dyn Fn(&mut Vec<&str>)| {
        let mut changed = list.clone();
        change(&mut changed);
        plan::Command::Enter(field, if is_count { changed.len().to_string() } else { changed.join(", ") })
    };
    let row = |index: usize| {
        let mut items: Vec<(String, Command)> = all
            .iter()
            .map(|&region| (region.to_owned(), with(&|list| list[index] = region).into()))
            .collect();
        if !all.contains(&list[index]) {
            items.insert(0, (list[index].to_owned(), with(&|_| {}).into()));
        }
        menu(
            field.name(),
            if field == FormField::Members { "Region of a member" } else { "Region with clients" },
            items,
            with(&|_| {}),
            on,
        )
    };
    let count = |words: String, is_possible: bool, command: plan::Command| {
        let onclick = is_possible.then(|| click(command, on));
        html! { <button type="button" aria-disabled={(!is_possible).then_some("true")} {onclick}>{ words }</button> }
    };
    // The round-trip times that the visitor entered can imply more members than the form lists. So if the form is valid, take the number of
    // members from the computed plan (`forecast`).
    let number = state
        .forecast
        .as_ref()
        .filter(|_| state.error.is_none())
        .map_or(list.len(), |plan| plan.blueprint().members.len());
    let spread = if state.form.value(FormField::Ping).is_empty() {
        ", in one site"
    } else {
        ", spread over the sites"
    };
    html! {
        <>
            if is_count {
                <p>{ text::count(number as u64, "member", "members") }{ spread }</p>
            } else {
                <div class="pair">{ for (0..list.len().min(max)).map(row) }</div>
            }
            <div class="pair">
                { count(format!("Add a {noun}"), list.len() < max, with(&|list| list.push(list.first().copied().unwrap_or("East US")))) }
                { count(format!("Remove a {noun}"), 1 < list.len(), with(&|list| _ = list.pop())) }
            </div>
        </>
    }
}

fn field(
    state: &State,
    field: FormField,
    label: &'static str,
    example: &str,
    on: &Callback<Command>,
) -> Html {
    let oninput = on.reform(move |event| plan::Command::Enter(field, input_value(event)).into());
    let is_wrong = state.error.as_ref().is_some_and(|(wrong, _)| *wrong == field).to_string();
    html! {
        <div>
            <label>
                <span>{ label }</span>
                if matches!(field, FormField::Ping | FormField::Flags) {
                    { long_text::text_area(state, field, example, is_wrong, on) }
                } else {
                    <input value={state.form.entered(field).to_owned()} placeholder={example.to_owned()} autocomplete="off" spellcheck="false" aria-invalid={is_wrong} {oninput} />
                }
            </label>
            { long_text::folded_lines(state, field, on) }
            { error(state, field) }
        </div>
    }
}

/// A button for each answer to the question about a column that the planner doesn't understand.
fn answers(form: &PlanForm, on: &Callback<Command>) -> Html {
    let answers = form.answers();
    let button = |(label, ping): (&'static str, String)| {
        html! { <button type="button" onclick={click(plan::Command::Answer(ping), on)}>{ label }</button> }
    };
    html! {
        if !answers.is_empty() {
            <div class="pair" role="group" aria-label="What the column contains">{ for answers.into_iter().map(button) }</div>
        }
    }
}

fn error(state: &State, field: FormField) -> Html {
    html! {
        if let Some((_, why)) = state.error.as_ref().filter(|(wrong, _)| *wrong == field) {
            <p class="error" role="alert">{ why }</p>
        }
    }
}
