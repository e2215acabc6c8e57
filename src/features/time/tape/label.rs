//! The name of a branch: a button to switch to it, and an input to rename it.

use sim::BranchId;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::control::icon;
use crate::features::shared::draw;
use crate::features::{Command, branches};
use crate::text;

#[derive(PartialEq, Properties)]
pub(super) struct LabelProps {
    pub(super) branch: BranchId,
    pub(super) name: String,
    /// Whether it is the current branch.
    pub(super) is_shown: bool,
    pub(super) on: Callback<Command>,
}

/// The name of a branch.
#[component]
pub(super) fn Label(props: &LabelProps) -> Html {
    let LabelProps { branch, name, is_shown, on } = props;
    let is_edited = use_state_eq(|| false);
    let field = use_node_ref();
    use_effect_with(*is_edited, {
        let field = field.clone();
        move |_| {
            if let Some(field) = field.cast::<HtmlInputElement>() {
                // This only fails for elements that cannot have the focus.
                let _ = field.focus();
                field.select();
            }
        }
    });
    if *is_edited {
        return edit(props, field, is_edited.setter());
    }
    let go_to = Command::Branches(branches::Command::GoTo(*branch, None));
    let dot = if *is_shown { "◉" } else { "○" };
    let full_name = text::full_name(*branch, name);
    let is_edited = is_edited.setter();
    html! {
        <p class="label">
            <button type="button" class="plain" data-control={go_to.id()} title={full_name.clone()}
                aria-label={format!("Switch to branch {full_name}")} aria-pressed={is_shown.to_string()}
                onclick={draw::click(&go_to, on)}>
                { dot }<b>{ text::letter(*branch) }</b><span>{ name }</span>
            </button>
            <button type="button" class="plain" data-control="rename-branch" title="Rename this branch"
                aria-label="Rename this branch" onclick={move |_| is_edited.set(true)}>
                { draw::icon(icon::PENCIL) }
            </button>
        </p>
    }
}

/// The input. Enter accepts the name, and Escape discards it.
fn edit(
    LabelProps { branch, name, on, .. }: &LabelProps,
    field: NodeRef,
    is_edited: UseStateSetter<bool>,
) -> Html {
    let take = {
        let (branch, field, is_edited, on) = (*branch, field.clone(), is_edited.clone(), on.clone());
        move || {
            let name = field.cast::<HtmlInputElement>().map(|field| field.value()).unwrap_or_default();
            is_edited.set(false);
            on.emit(Command::Branches(branches::Command::Rename(branch, name)));
        }
    };
    let onsubmit = {
        let take = take.clone();
        move |event: SubmitEvent| {
            event.prevent_default();
            take();
        }
    };
    let (before, written) = (name.clone(), field.clone());
    let onkeydown = move |event: KeyboardEvent| {
        if event.key() == "Escape" {
            event.prevent_default();
            // Removing the input also takes the focus away from it.
            if let Some(field) = written.cast::<HtmlInputElement>() {
                field.set_value(&before);
            }
            is_edited.set(false);
        }
    };
    html! {
        <form class="label" {onsubmit}>
            <input ref={field} aria-label="Branch name" value={name.clone()}
                maxlength={sim::Branch::LONGEST_NAME.to_string()} {onkeydown} onblur={move |_| take()} />
        </form>
    }
}
