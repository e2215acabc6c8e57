//! Saves a picture as a file. The scripts in `www/picture` build the file from the elements as the browser has laid them out.

mod pdf;

use js_sys::{Array, Function, Object, Promise, Reflect, Uint8Array};
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::JsFuture;
use web_sys::{Blob, BlobPropertyBag, CustomEvent, CustomEventInit, Element, HtmlElement};
use yew::Html;

use super::file::save_blob;
use super::{create, find};
use crate::effect::{Picture, PictureFormat, SideEffect};
use language::translatable;

/// The event that asks JavaScript to save a picture. `www/element/playground-run.js` listens for it.
const EVENT: &str = "raft-playground-save-picture";

const NOT_THERE: &str = "There is no picture to save. Open it first";
const NOT_SAVED: &str =
    translatable("The picture could not be created. Reload the page and try again, or save it as SVG");

/// The side effect that saves a picture as the page shows it.
pub(crate) fn save_picture(Picture { selector, name, form }: Picture) -> SideEffect {
    SideEffect::of_part(move |root, notify| match find(&root, selector) {
        Some(shown) => {
            let saved = save(&root, &shown, &name, form);
            yew::platform::spawn_local(async move {
                if saved.await.is_err() {
                    notify.emit(NOT_SAVED);
                }
            });
        }
        None => notify.emit(NOT_THERE),
    })
}

/// The side effect that saves an *offprint*: a picture that is rendered off-screen on a white background, only to be saved.
pub(crate) fn save_offprint(content: Html, name: String, form: PictureFormat) -> SideEffect {
    if form == PictureFormat::Pdf {
        offprint(content, name, form, save_pdf)
    } else {
        save_as_image(content, name, form)
    }
}

/// Saves an off-screen picture as SVG or PNG. Calling this function instead of `save_offprint` keeps the PDF writer out of
/// the caller's lazy chunk.
pub(crate) fn save_as_image(content: Html, name: String, form: PictureFormat) -> SideEffect {
    offprint(content, name, form, |_, _| Ok(()))
}

/// The side effect that renders `content` off-screen and saves it. `finish` receives the file name and the result of `save`.
fn offprint(
    content: Html,
    name: String,
    form: PictureFormat,
    finish: fn(&str, &JsValue) -> Result<(), JsValue>,
) -> SideEffect {
    SideEffect::of_part(move |root, notify| {
        // Render the picture in a new element outside the playground's layout. Inside that layout, the styles depend on the visitor's
        // screen, so the saved picture would too.
        let Some(place) =
            create::<Element>("div").filter(|place| root.get_root_node().append_child(place).is_ok())
        else {
            return notify.emit(NOT_SAVED);
        };
        place.set_class_name("offprint");
        let props = yew::html::ChildrenProps { children: content.clone() };
        let drawn = yew::Renderer::<Offprint>::with_root_and_props(place.clone(), props).render();
        let saved = save(&root, &place, &name, form);
        let name = name.clone();
        yew::platform::spawn_local(async move {
            if saved.await.and_then(|result| finish(&name, &result)).is_err() {
                notify.emit(NOT_SAVED);
            }
            drawn.destroy();
            place.remove();
        });
    })
}

#[yew::component]
fn Offprint(props: &yew::html::ChildrenProps) -> Html {
    props.children.clone()
}

/// Asks JavaScript to save the picture as SVG or PNG. For a PDF, JavaScript returns the bitmaps of the pages instead (`Bitmaps` in
/// `www/picture/bitmaps.js`).
fn save(root: &HtmlElement, picture: &Element, name: &str, form: PictureFormat) -> JsFuture {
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
    JsFuture::from(saved)
}

fn save_pdf(name: &str, bitmaps: &JsValue) -> Result<(), JsValue> {
    let field = |object: &JsValue, key: &str| Reflect::get(object, &key.into());
    let title = field(bitmaps, "title")?.as_string().unwrap_or_default();
    let page = |page: JsValue| {
        let number = |key: &str| field(&page, key).map(|value| value.as_f64().unwrap_or_default());
        Ok(pdf::Page {
            size: [number("width")? as f32, number("height")? as f32],
            resolution: [number("columns")? as i32, number("rows")? as i32],
            pixels: Uint8Array::from(field(&page, "pixels")?).to_vec(),
            description: field(&page, "description")?.as_string().unwrap_or_default(),
        })
    };
    let pages =
        Array::from(&field(bitmaps, "pages")?).iter().map(page).collect::<Result<Vec<_>, JsValue>>()?;
    let bytes = Uint8Array::from(&pdf::write(&title, &pages)[..]);
    let options = BlobPropertyBag::new();
    options.set_type("application/pdf");
    let file = Blob::new_with_u8_array_sequence_and_options(&Array::of1(&bytes), &options)?;
    save_blob(&format!("{name}.pdf"), &file);
    Ok(())
}
