//! Saving a picture as a file. `www/picture` makes the file from what the browser has laid out.

use js_sys::{Function, Object, Promise, Reflect};
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::JsFuture;
use web_sys::{CustomEvent, CustomEventInit, Element, HtmlElement};
use yew::{Callback, Html};

use super::{create, find};
use crate::effect::{Picture, PictureFormat, SideEffect};
use language::translatable;

/// `www/element/playground-run.js` listens for it.
const EVENT: &str = "raft-playground-save-picture";

const NOT_THERE: &str = "There is no picture to save. Open it first";
const NOT_SAVED: &str =
    translatable("The picture could not be created. Reload the page and try again, or save it as SVG");

/// The side effect that saves a picture as the page shows it.
pub(crate) fn save_picture(Picture { selector, name, form }: Picture) -> SideEffect {
    SideEffect::of_part(move |root, notify| match find(&root, selector) {
        Some(shown) => save(&root, &shown, &name, form, notify, || ()),
        None => notify.emit(NOT_THERE),
    })
}

/// The side effect that saves an *offprint*: a picture that is drawn only for its file, out of sight and on white.
pub(crate) fn save_offprint(content: Html, name: String, form: PictureFormat) -> SideEffect {
    SideEffect::of_part(move |root, notify| {
        // Outside the frame, whose styles depend on the screen.
        let Some(place) =
            create::<Element>("div").filter(|place| root.get_root_node().append_child(place).is_ok())
        else {
            return notify.emit(NOT_SAVED);
        };
        place.set_class_name("offprint");
        let props = yew::html::ChildrenProps { children: content.clone() };
        let drawn = yew::Renderer::<Offprint>::with_root_and_props(place.clone(), props).render();
        save(&root, &place.clone(), &name, form, notify, move || {
            drawn.destroy();
            place.remove();
        });
    })
}

#[yew::component]
fn Offprint(props: &yew::html::ChildrenProps) -> Html {
    props.children.clone()
}

fn save(
    root: &HtmlElement,
    picture: &Element,
    name: &str,
    form: PictureFormat,
    notify: Callback<&'static str>,
    clean_up: impl FnOnce() + 'static,
) {
    let saved = Promise::new(&mut |resolve: Function, _| {
        let (detail, init) = (Object::new(), CustomEventInit::new());
        let fields: [(&str, JsValue); 4] = [
            ("picture", picture.into()),
            ("name", name.into()),
            ("format", form.extension().into()),
            ("resolve", resolve.into()),
        ];
        // Setting a property of a plain object and dispatching a new event cannot fail.
        for (key, value) in fields {
            let _ = Reflect::set(&detail, &key.into(), &value);
        }
        init.set_detail(&detail);
        let _ = CustomEvent::new_with_event_init_dict(EVENT, &init).map(|event| root.dispatch_event(&event));
    });
    yew::platform::spawn_local(async move {
        if JsFuture::from(saved).await.is_err() {
            notify.emit(NOT_SAVED);
        }
        clean_up();
    });
}
