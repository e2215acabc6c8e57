//! The name of a branch: a button to switch to it, and an input to rename it.

use sim::BranchId;
use web_sys::HtmlInputElement;

use crate::control::icon;
use crate::features::branches;
use crate::features::prelude::*;
use crate::features::shared::draw;
use crate::ui::spoken;

#[derive(PartialEq, Properties)]
pub(super) struct LabelProps {
    pub(super) branch: BranchId,
    pub(super) name: String,
    /// Whether this is the current branch.
    pub(super) is_shown: bool,
    pub(super) on: Callback<Command>,
}

/// The name of a branch, with buttons to switch to the branch and to rename it.
#[component]
pub(super) fn Label(props: &LabelProps) -> Html {
    let LabelProps { branch, name, is_shown, on } = props;
    let is_edited = use_state_eq(|| false);
    let field = use_node_ref();
    let input = field.clone();
    use_effect_with(*is_edited, move |_| {
        if let Some(input) = input.cast::<HtmlInputElement>() {
            // This only fails for elements that cannot have the focus.
            let _ = input.focus();
            input.select();
        }
    });
    if *is_edited {
        return edit(props, field, is_edited.setter());
    }
    let go_to = Command::Branches(branches::Command::GoTo(*branch, None));
    let dot = if *is_shown { "◉" } else { "○" };
    let full_name = text::full_name(*branch, name);
    html! {
        <p class="label">
            <button type="button" class="plain" data-control={go_to.id()} title={full_name.clone()}
                aria-label={spoken(&tr!("Switch to branch {full_name}"))} aria-pressed={is_shown.to_string()}
                onclick={click(&go_to, on)}>
                { dot }<b>{ text::letter(*branch) }</b><span>{ name }</span>
            </button>
            <button type="button" class="plain" data-control="rename-branch" title={translated("Rename this branch")}
                aria-label={translated("Rename this branch")} onclick={move |_| is_edited.set(true)}>
                { draw::icon(icon::PENCIL) }
            </button>
        </p>
    }
}

/// Draws the input field for renaming a branch. Enter accepts the new name, and Escape discards it.
fn edit(props: &LabelProps, field: NodeRef, is_edited: UseStateSetter<bool>) -> Html {
    let LabelProps { branch, name, on, .. } = props;
    let (branch, input, is_open) = (*branch, field.clone(), is_edited.clone());
    let accept = on.reform(move |event: Event| {
        event.prevent_default();
        let name = input.cast::<HtmlInputElement>().map(|input| input.value()).unwrap_or_default();
        is_open.set(false);
        branches::Command::Rename(branch, name).into()
    });
    let (before, written) = (name.clone(), field.clone());
    let onkeydown = move |event: KeyboardEvent| {
        if event.key() == "Escape" {
            event.prevent_default();
            // Removing the input fires a blur event, which accepts the name, so restore the old name first.
            if let Some(field) = written.cast::<HtmlInputElement>() {
                field.set_value(&before);
            }
            is_edited.set(false);
        }
    };
    html! {
        <form class="label" onsubmit={accept.reform(Event::from)}>
            <input ref={field} aria-label={translated("Branch name")} value={name.clone()}
                maxlength={sim::Branch::LONGEST_NAME.to_string()} {onkeydown} onblur={accept.reform(Event::from)} />
        </form>
    }
}
