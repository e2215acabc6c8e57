//! Saving a picture of the page, with its styles inlined so that it needs no style sheet.

use js_sys::{Function, Promise};
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{
    Blob, CanvasRenderingContext2d, CssStyleDeclaration, Element, HtmlCanvasElement, HtmlElement,
    HtmlImageElement, ShadowRoot, Url, XmlSerializer,
};
use yew::Callback;

use crate::effect::{Download, Picture, PictureFormat, SideEffect};
use crate::platform::{document, file, window};

const NOT_THERE: &str = "There is no picture to save. Open it first";
const NOT_DRAWN: &str = "This browser could not create the picture. Save it as SVG instead";

/// The side effect that saves a picture.
pub(crate) fn save_picture(picture: Picture) -> SideEffect {
    SideEffect::SavePicture(save, picture)
}

/// Saves a picture inside `root`, or tells the visitor why that is not possible.
fn save(root: &HtmlElement, picture: &Picture, notify: Callback<&'static str>) {
    let Some((text, width, height)) = to_svg(root, picture.selector) else {
        return notify.emit(NOT_THERE);
    };
    let file = Download { name: picture.file_name(), kind: "image/svg+xml", text };
    match picture.form {
        PictureFormat::Svg => file::save(&file),
        PictureFormat::Png => {
            yew::platform::spawn_local(async move {
                match png(&file, width, height).await {
                    Ok(blob) => file::save_blob(&file.name, &blob),
                    Err(_) => notify.emit(NOT_DRAWN),
                }
            });
        }
    }
}

// ── SVG ──

/// Inherited properties, which are only written where they change.
const INHERITED: [&str; 14] = [
    "color",
    "fill",
    "fill-opacity",
    "stroke",
    "stroke-dasharray",
    "stroke-linecap",
    "stroke-linejoin",
    "stroke-opacity",
    "stroke-width",
    "paint-order",
    "font-family",
    "font-size",
    "font-weight",
    "text-anchor",
];
/// Properties that aren't inherited, which are only written where they differ from this value.
const NOT_INHERITED: [(&str, &str); 8] = [
    ("opacity", "1"),
    ("transform", "none"),
    ("dominant-baseline", "auto"),
    ("clip-path", "none"),
    ("mask", "none"),
    ("marker-start", "none"),
    ("marker-end", "none"),
    ("filter", "none"),
];
/// Attributes that only make sense on the page.
const PAGE_ONLY: [&str; 5] = ["class", "style", "tabindex", "role", "aria-pressed"];

/// A complete SVG file, and the width and height of the picture on the page.
fn to_svg(root: &HtmlElement, selector: &str) -> Option<(String, f64, f64)> {
    let shown = root.query_selector(selector).ok()??;
    let copy: Element = shown.clone_node_with_deep(true).ok()?.unchecked_into();
    let (inside, of_copy) = (shown.query_selector_all("*").ok()?, copy.query_selector_all("*").ok()?);
    for index in 0..inside.length() {
        let (element, copy): (Element, Element) =
            (inside.get(index)?.unchecked_into(), of_copy.get(index)?.unchecked_into());
        let parent = element.parent_element()?;
        inline_styles(&copy, &style(&element)?, Some(&style(&parent)?));
    }
    inline_styles(&copy, &style(&shown)?, None);
    let bounds = shown.get_bounding_client_rect();
    let (width, height) = (bounds.width(), bounds.height());
    // This only fails for invalid attribute names.
    let set = |element: &Element, name, value: &str| element.set_attribute(name, value).unwrap_or_default();
    for (name, length) in [("width", width), ("height", height)] {
        set(&copy, name, &(length.round() as u32).to_string());
    }
    if !copy.has_attribute("viewBox") {
        set(&copy, "viewBox", &format!("0 0 {} {}", width.round() as u32, height.round() as u32));
    }
    let background = document()?.create_element_ns(Some("http://www.w3.org/2000/svg"), "rect").ok()?;
    set(&background, "fill", &background_color(&shown)?);
    // The picture may extend beyond its own box.
    for (name, length) in [("x", "-100%"), ("y", "-100%"), ("width", "300%"), ("height", "300%")] {
        set(&background, name, length);
    }
    copy.insert_before(&background, copy.first_child().as_ref()).ok()?;
    let text = XmlSerializer::new().ok()?.serialize_to_string(&copy).ok()?;
    Some((text, width, height))
}

/// Inlines the styles of an element into its copy. Hidden elements are removed.
fn inline_styles(copy: &Element, style: &CssStyleDeclaration, parent: Option<&CssStyleDeclaration>) {
    let value = |style: &CssStyleDeclaration, name| style.get_property_value(name).unwrap_or_default();
    if value(style, "display") == "none" || value(style, "visibility") == "hidden" {
        copy.remove();
        return;
    }
    for name in PAGE_ONLY {
        let _ = copy.remove_attribute(name);
    }
    for name in INHERITED {
        let own = value(style, name);
        let differs = parent.is_none_or(|parent| value(parent, name) != own);
        put(copy, name, differs.then_some(own));
    }
    for (name, default) in NOT_INHERITED {
        let own = value(style, name);
        match (name, own == default || own.is_empty()) {
            // Some browsers do not treat the attribute as a style.
            ("transform", true) => {}
            (_, is_default) => put(copy, name, (!is_default).then_some(own)),
        }
    }
}

fn put(copy: &Element, name: &str, value: Option<String>) {
    // This only fails for invalid attribute names.
    let _ = match value {
        Some(value) => copy.set_attribute(name, &portable_color(&value)),
        None => copy.remove_attribute(name),
    };
}

/// A color in a form that every program understands. Not all of them support mixed colors.
fn portable_color(value: &str) -> String {
    let Some(numbers) = value.strip_prefix("color(srgb ").and_then(|rest| rest.strip_suffix(')')) else {
        return if value == "rgba(0, 0, 0, 0)" { "none".to_owned() } else { value.to_owned() };
    };
    let mut parts = numbers.split(' ').filter(|part| *part != "/").map(thousandths);
    let mut next = || parts.next();
    let [red, green, blue] = [(); 3].map(|()| (next().unwrap_or(0) * 255 + 500) / 1_000);
    match next() {
        Some(alpha @ ..1_000) => format!("rgba({red}, {green}, {blue}, 0.{alpha:03})"),
        _ => format!("rgb({red}, {green}, {blue})"),
    }
}

/// Parses a number from 0 to 1 as thousandths.
fn thousandths(number: &str) -> u32 {
    let (whole, part) = number.split_once('.').unwrap_or((number, ""));
    // A number in scientific notation is so small that it counts as zero.
    if number.contains('e') {
        return 0;
    }
    let part = part.bytes().chain(*b"000").take(3).fold(0, |sum, digit| sum * 10 + u32::from(digit - b'0'));
    if whole == "0" { part } else { 1_000 }
}

/// The background color of the picture.
fn background_color(shown: &Element) -> Option<String> {
    let mut next = Some(shown.clone());
    while let Some(element) = next {
        let color = portable_color(&style(&element)?.get_property_value("background-color").ok()?);
        if color != "none" {
            return Some(color);
        }
        let outside = || element.get_root_node().dyn_into::<ShadowRoot>().ok().map(|root| root.host());
        next = element.parent_element().or_else(outside);
    }
    Some("none".to_owned())
}

// ── PNG ──

/// The pixels of the file for each one of the page.
const SCALE: f64 = 2.0;
/// The largest size that every browser supports.
const MAX_PIXELS: f64 = 8_192.0;

async fn png(svg: &Download, width: f64, height: f64) -> Result<Blob, JsValue> {
    let scale = SCALE.min(MAX_PIXELS / width.max(height));
    let document = document().ok_or(JsValue::NULL)?;
    let image = HtmlImageElement::new()?;
    let address = Url::create_object_url_with_blob(&file::blob(svg).ok_or(JsValue::NULL)?)?;
    image.set_src(&address);
    let drawn = JsFuture::from(image.decode()).await;
    Url::revoke_object_url(&address)?;
    drawn?;
    let canvas: HtmlCanvasElement = document.create_element("canvas")?.unchecked_into();
    canvas.set_width((width * scale) as u32);
    canvas.set_height((height * scale) as u32);
    let context: CanvasRenderingContext2d = canvas.get_context("2d")?.ok_or(JsValue::NULL)?.unchecked_into();
    let [width, height] = [canvas.width(), canvas.height()].map(f64::from);
    context.draw_image_with_html_image_element_and_dw_and_dh(&image, 0.0, 0.0, width, height)?;
    let mut ask = |resolve: Function, _| {
        let given = Closure::once_into_js(move |blob: JsValue| resolve.call1(&JsValue::NULL, &blob));
        // If this fails, there is no callback and no file, and nothing waits for it.
        let _ = canvas.to_blob(given.unchecked_ref());
    };
    JsFuture::from(Promise::new(&mut ask)).await?.dyn_into()
}

fn style(element: &Element) -> Option<CssStyleDeclaration> {
    window()?.get_computed_style(element).ok()?
}

#[cfg(test)]
mod tests {
    use super::portable_color;

    #[test]
    fn colors_are_written_in_a_form_that_every_program_understands() {
        for (computed, written) in [
            ("rgb(1, 2, 3)", "rgb(1, 2, 3)"),
            ("rgba(0, 0, 0, 0)", "none"),
            ("color(srgb 0.5 0 1)", "rgb(128, 0, 255)"),
            ("color(srgb 0.2 1e-05 0.9999 / 0.35)", "rgba(51, 0, 255, 0.350)"),
            ("url(\"#hatch\")", "url(\"#hatch\")"),
        ] {
            assert_eq!(portable_color(computed), written);
        }
    }
}
