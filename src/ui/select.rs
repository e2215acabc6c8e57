//! A menu with one selected item.

use language::translated;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

use crate::platform::focus;
use crate::ui::use_stored;

#[derive(PartialEq, Properties)]
pub(crate) struct SelectProps {
    /// The value of the `data-menu` attribute, for scripts and style sheets.
    pub(crate) id: &'static str,
    pub(crate) label: AttrValue,
    /// A tooltip, if the label is not enough.
    #[prop_or_default]
    pub(crate) help: Option<&'static str>,
    pub(crate) names: Vec<String>,
    /// The index of the selected item.
    pub(crate) chosen: usize,
    /// Called with the new index.
    pub(crate) on: Callback<usize>,
}

/// A menu with one selected item.
#[component]
pub(crate) fn Select(SelectProps { id, label, help, names, chosen, on }: &SelectProps) -> Html {
    let node = use_node_ref();
    let (menu, chosen) = (node.clone(), *chosen);
    // Once the visitor has used a `<select>`, it ignores its options' `selected` attributes, so set the index directly.
    use_effect(move || {
        if let Some(menu) = menu.cast::<HtmlSelectElement>() {
            menu.set_selected_index(chosen as i32);
        }
    });
    // After a choice with the pointer the focus returns to the playground. Keyboard users stay in the menu.
    let by_pointer = use_stored(|| false);
    let [pressed, typed, chosen_by_pointer] = [(); 3].map(|()| by_pointer.clone());
    let onpointerdown = move |_: PointerEvent| pressed.set(true);
    let onkeydown = move |event: KeyboardEvent| {
        // The visitor may have opened the menu with the pointer and closed it without choosing. If so, return the focus to the playground.
        let is_closed = |menu: &HtmlSelectElement| !menu.matches(":open").unwrap_or(true);
        if typed.replace(false) && !["Tab", "Shift"].contains(&&*event.key()) {
            event.target_dyn_into().filter(is_closed).inspect(|menu| focus::return_to_root(menu));
        }
    };
    let onchange = on.reform(move |event: Event| {
        let menu: HtmlSelectElement = event.target_unchecked_into();
        if chosen_by_pointer.get() {
            focus::return_to_root(&menu);
        }
        usize::try_from(menu.selected_index()).unwrap_or(0)
    });
    html! {
        <select ref={node} data-menu={*id} aria-label={translated(label).to_owned()} title={translated(help.unwrap_or(label)).to_owned()}
            {onpointerdown} {onkeydown} {onchange}>
            for (index, name) in names.iter().enumerate() {
                <option selected={index == chosen}>{ name }</option>
            }
        </select>
    }
}
